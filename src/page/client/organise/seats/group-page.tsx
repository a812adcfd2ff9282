import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { GroupData } from '../../../../association/data.ts'
import { isDueBy, type Seat, type SeatFields, seatLimits } from '../../../../association/members/seat-data.ts'
import { addressOf, call, inNewTab, Refused, useAction, useLoaded } from '../api.ts'
import { Asking, Fault, Field, Form } from '../controls.tsx'
import { t as memberText } from '../members/texts.ts'
import { PeopleField } from '../people-field.tsx'
import { useRole } from '../role.ts'
import { saveChanges } from '../save-changes.ts'
import { dayOf } from '../when.ts'
import { KnownOffices, MoveWarnings, OfficeField, YearField } from './fields.tsx'
import { t } from './texts.ts'

const firstRows = 100

/** A group as a table of its seats. */
export function GroupPage({ id }: { id: number }): JSX.Element {
  const groups = useLoaded('/groups')
  const { data: seats, fault, reload } = useLoaded(`/groups/${id}/seats`)
  const [edited, edit] = useState<Seat | 'new' | null>(null)
  const [showsAll, showAll] = useState(false)
  const mayEdit = useRole() !== 'groupOrganiser'
  const group = groups.data?.find((one) => one.id === id)
  if (!group || !seats) return <Fault>{fault ?? groups.fault}</Fault>
  const close = (): Promise<void> => reload().then(() => edit(null))
  if (edited)
    return <SeatForm group={group} seats={seats} seat={edited === 'new' ? null : edited} onDone={close} />
  const shown = showsAll ? seats : seats.slice(0, firstRows)
  return (
    <section class="stack">
      <div>
        <h2 dir="auto">{group.name}</h2>
        <p class="hint">
          {t('count', { n: seats.length })} {group.isBoard && t('isBoard')}
        </p>
      </div>
      {seats.length > 0 && (
        <table class="seat-table">
          <thead>
            <tr>
              {(['office', 'name', 'since', 'due'] as const).map((column) => (
                <th key={column}>{t(column)}</th>
              ))}
              <th>
                <span class="hidden">{t('change')}</span>
              </th>
            </tr>
          </thead>
          <tbody>
            {shown.map((seat) => (
              <SeatRow key={seat.member} seat={seat} onEdit={mayEdit ? () => edit(seat) : null} />
            ))}
          </tbody>
        </table>
      )}
      <div class="row others">
        {shown.length < seats.length && (
          <button type="button" onClick={() => showAll(true)}>
            {t('showAll')}
          </button>
        )}
        {mayEdit && (
          <button type="button" onClick={() => edit('new')}>
            {t('add')}
          </button>
        )}
        <a href={addressOf(`/groups/${id}/seats/print`)} {...inNewTab}>
          {t('print')}
        </a>
        {mayEdit && <a href={`#group/${id}/change`}>{t('changeGroup')}</a>}
      </div>
    </section>
  )
}

function SeatRow({ seat, onEdit }: { seat: Seat; onEdit: (() => void) | null }): JSX.Element {
  const { office, name, since, due, electedIn } = seat
  return (
    <tr>
      <td dir="auto">{office}</td>
      <th scope="row" dir="auto">
        {name}
      </th>
      <td data-label={t('since')}>{since && dayOf(since)}</td>
      <td data-label={t('due')}>{isDueBy(seat, new Date().getFullYear()) ? <mark>{due}</mark> : due}</td>
      <td>
        {onEdit && electedIn !== null && (
          <a href={addressOf(`/meetings/${electedIn}/visit?to=minutes&form=short`)}>{t('minutes')}</a>
        )}
        {onEdit && (
          <button type="button" class="link" aria-label={`${t('change')}: ${name}`} onClick={onEdit}>
            {t('change')}
          </button>
        )}
      </td>
    </tr>
  )
}

type FormProps = { group: GroupData; seats: readonly Seat[]; seat: Seat | null; onDone: () => Promise<void> }

/** Corrects or ends a seat. Without one it adds a member. */
function SeatForm({ group, seats, seat, onDone }: FormProps): JSX.Element {
  const action = useAction(memberText)
  const people = useLoaded('/people')
  const [chosen, choose] = useState<readonly number[]>(seat ? [seat.member] : [])
  const [fields, setFields] = useState<SeatFields>(seat ?? { office: '', since: null, due: null })
  if (!people.data) return <Fault>{people.fault}</Fault>
  const { office, since, due } = fields
  const path = `/groups/${group.id}/seats` as const
  const save = async (): Promise<void> => {
    const [member] = chosen
    if (member === undefined) throw new Refused('nobody')
    await saveChanges({
      seen: seat ?? {},
      values: { office, since, due },
      describe: (theirs) => ({
        office: [t('office'), theirs.office],
        since: [t('since'), theirs.since && dayOf(theirs.since)],
        due: [t('dueField'), theirs.due],
      }),
      send: (changes) => call('PUT', path, { seats: [{ ...changes, member, joins: !seat }] }),
    })
    await onDone()
  }
  const seated = new Set(seats.map(({ member }) => member))
  const beside = (
    <>
      <button type="button" onClick={() => void onDone()}>
        {memberText('cancel')}
      </button>
      {seat && (
        <Asking
          label={t('remove')}
          title={seat.name}
          yes={t('remove')}
          onYes={() => call('PUT', path, { leaving: [seat.member] }).then(onDone)}
        >
          <p>{t('remove.about', { group: group.name })}</p>
          <MoveWarnings group={group.id} leaving={1} />
        </Asking>
      )}
    </>
  )
  return (
    <Form action={action} submit={memberText('save')} onSubmit={save} beside={beside}>
      <h2 dir="auto">{`${group.name}: ${seat?.name ?? t('add')}`}</h2>
      {!seat && (
        <>
          <MoveWarnings group={group.id} leaving={0} />
          <PeopleField
            isSingle
            isForFew
            label={t('who')}
            people={people.data.filter(({ id }) => !seated.has(id))}
            chosen={chosen}
            onChange={choose}
          />
        </>
      )}
      <KnownOffices seats={seats} />
      <OfficeField
        value={office}
        hint={t('office.hint')}
        onChange={(typed) => setFields({ ...fields, office: typed })}
      />
      <div class="pair">
        <Field label={t('since')}>
          <input
            type="date"
            min={`${seatLimits.firstYear}-01-01`}
            max={`${seatLimits.lastYear}-12-31`}
            value={since ?? ''}
            onInput={({ currentTarget }) => setFields({ ...fields, since: currentTarget.value || null })}
          />
        </Field>
        <YearField value={due} onChange={(year) => setFields({ ...fields, due: year })} />
      </div>
    </Form>
  )
}
