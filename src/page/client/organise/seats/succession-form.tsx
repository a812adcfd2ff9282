import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { Person } from '../../../../association/data.ts'
import type { ElectedGroup, Elections, Seat } from '../../../../association/members/seat-data.ts'
import {
  type Holder,
  keepsHeld,
  officeIf,
  otherHolders,
  proposeRows,
  type WinnerRow,
  wonSeats,
} from '../../../../association/members/succession.ts'
import { stampOf } from '../../../../hub/base-stamps.ts'
import { call, Refused, useAction, useLoaded } from '../api.ts'
import { Fault, Form } from '../controls.tsx'
import { t as memberText } from '../members/texts.ts'
import { PeopleField } from '../people-field.tsx'
import { KnownOffices, MoveWarnings, OfficeField, YearField } from './fields.tsx'
import { t, termText } from './texts.ts'

type Props = {
  elections: Elections
  group: ElectedGroup
  onOutdated: () => Promise<void>
  onSaved: () => Promise<void>
  onCancel: () => void
}

type RowChanges = Readonly<Record<string, Partial<WinnerRow>>>

/** A year that is typed also fills the empty ones below it, as most winners get the same term. */
function withChanges(proposed: readonly WinnerRow[], changes: RowChanges): WinnerRow[] {
  let typedYear: number | null = null
  return proposed.map((row) => {
    const own = changes[row.winner.key]
    // The year of a seat goes with its office.
    const heldYear = keepsHeld({ ...row, ...own }) ? row.due : null
    const changed = { ...row, due: heldYear ?? typedYear, ...own }
    if (changed.joins && own?.due !== undefined) typedYear = own.due
    return changed
  })
}

/** Lets a person say who takes whose seat in one group. */
export function SuccessionForm({ elections, group, onOutdated, onSaved, onCancel }: Props): JSX.Element {
  const action = useAction(memberText)
  const people = useLoaded('/people')
  const path = `/groups/${group.id}/seats` as const
  const { data: seats, fault, reload } = useLoaded(path)
  const [changes, setChanges] = useState<RowChanges>({})
  const [answers, setAnswers] = useState<Readonly<Record<number, boolean>>>({})
  if (!seats || !people.data) return <Fault>{fault ?? people.fault}</Fault>
  const members = people.data
  const rows = withChanges(proposeRows(elections, group, seats), changes)
  const holders = otherHolders(elections, group, seats, rows)
  const leaves = ({ seat, leaves: proposed }: Holder): boolean | null => answers[seat.member] ?? proposed
  const leaving = holders.filter(leaves).map(({ seat }) => seat.member)
  const won = wonSeats(seats, rows)
  const save = async (): Promise<void> => {
    const reduced = holders.filter((one) => !leaves(one) && one.office !== one.seat.office)
    const changes = {
      seats: [...won, ...reduced.map(({ seat, office }) => ({ ...seat, office }))],
      leaving,
      after: { meeting: elections.meeting, winners: elections.winners.map(({ key }) => key) },
    }
    try {
      await call('PUT', path, { ...changes, base: { seats: stampOf(seats) } })
    } catch (error) {
      if (!(error instanceof Refused && error.stored)) throw error
      // Every row follows from the seats, so a person has to see them anew.
      await Promise.all([reload(), onOutdated()])
      throw new Refused('seatsChanged')
    }
    await onSaved()
  }
  const cancel = (
    <button type="button" class="link" onClick={onCancel}>
      {memberText('cancel')}
    </button>
  )
  const submit = t('saveWith', { n: won.length + holders.length - leaving.length })
  return (
    <Form action={action} submit={submit} onSubmit={save} beside={cancel} isPinned>
      {elections.awaitsRunOff && <p class="caution">{t('runOff')}</p>}
      <MoveWarnings group={group.id} leaving={leaving.length} />
      <KnownOffices seats={seats} />
      <h3>{t('joins')}</h3>
      <ul class="card rows succession">
        {rows.map((row) => (
          <Winner
            key={row.winner.key}
            row={row}
            former={seats.find(({ member }) => member === row.member)}
            people={members}
            isOfficeEntered={changes[row.winner.key]?.office !== undefined}
            onChange={(some) =>
              setChanges({ ...changes, [row.winner.key]: { ...changes[row.winner.key], ...some } })
            }
          />
        ))}
      </ul>
      {holders.length > 0 && <h3>{t('leaves')}</h3>}
      <ul class="card rows succession">
        {holders.map((holder) => (
          <Leaver
            key={holder.seat.member}
            holder={holder}
            answer={leaves(holder)}
            onAnswer={(answer) => setAnswers({ ...answers, [holder.seat.member]: answer })}
          />
        ))}
      </ul>
    </Form>
  )
}

const nameWithFacts = (
  name: string,
  facts: readonly (string | false | undefined)[],
  id?: string,
): JSX.Element => (
  <span id={id}>
    <bdi>{name}</bdi>
    <bdi class="hint">{facts.filter(Boolean).join(' · ')}</bdi>
  </span>
)

type WinnerProps = {
  row: WinnerRow
  former: Seat | undefined
  people: readonly Person[]
  isOfficeEntered: boolean
  onChange: (some: Partial<WinnerRow>) => void
}

function Winner({ row, former, people, isOfficeEntered, onChange }: WinnerProps): JSX.Element {
  const { winner, member, joins, office, due, heldOffice } = row
  const [isMatching, setMatching] = useState(false)
  const before = former && t('before', { office: former.office || 'none' })
  const who = nameWithFacts(winner.name, [winner.title, before], `winner-${winner.item}-${member}`)
  return (
    <li>
      <label class="choice">
        <input
          type="checkbox"
          disabled={member === null}
          checked={joins}
          onChange={() => onChange({ joins: !joins })}
        />
        {who}
      </label>
      {joins && heldOffice !== '' && (
        <div class="row others" role="radiogroup" aria-labelledby={`winner-${winner.item}-${member}`}>
          {[true, false].map((keeps) => (
            <label key={keeps} class="choice">
              <input
                required
                type="radio"
                name={`keeps-${winner.key}`}
                checked={isOfficeEntered && keeps === keepsHeld(row)}
                onChange={() => onChange({ office: officeIf(row, keeps) })}
              />
              {t(keeps ? 'held.kept' : 'held.ended', { office: heldOffice })}
            </label>
          ))}
        </div>
      )}
      {joins && (
        <div class="seat-fields">
          <OfficeField value={office} onChange={(typed) => onChange({ office: typed })} />
          <YearField value={due} onChange={(year) => onChange({ due: year })} />
        </div>
      )}
      {winner.member === null && !isMatching && (
        <p class="hint">
          {t('unmatched')}{' '}
          <button type="button" class="link" onClick={() => setMatching(true)}>
            {t('match')}
          </button>
        </p>
      )}
      {isMatching && (
        <PeopleField
          isSingle
          isForFew
          label={t('match')}
          people={people}
          chosen={member === null ? [] : [member]}
          onChange={([chosen = null]) => onChange({ member: chosen, joins: chosen !== null })}
        />
      )}
    </li>
  )
}

type LeaverProps = { holder: Holder; answer: boolean | null; onAnswer: (leaves: boolean) => void }

function Leaver({
  holder: { seat, reason, successors, leaves },
  answer,
  onAnswer,
}: LeaverProps): JSX.Element {
  const facts = [
    termText(seat),
    successors.length > 0 && t('takenBy', { names: t.list(successors), n: successors.length }),
    reason !== 'continues' && reason !== 'replaced' && t(`reason.${reason}`),
  ]
  const who = nameWithFacts(seat.name, facts, `holder-${seat.member}`)
  if (leaves !== null)
    return (
      <li>
        <label class="choice">
          <input type="checkbox" checked={answer === true} onChange={() => onAnswer(!answer)} />
          {who}
        </label>
      </li>
    )
  return (
    <li>
      {who}
      <div class="row others" role="radiogroup" aria-labelledby={`holder-${seat.member}`}>
        {[false, true].map((value) => (
          <label key={value} class="choice">
            <input
              required
              type="radio"
              name={`leaves-${seat.member}`}
              checked={answer === value}
              onChange={() => onAnswer(value)}
            />
            {t(value ? 'answer.leaves' : 'answer.stays')}
          </label>
        ))}
      </div>
    </li>
  )
}
