import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { findGroup, groupsIn } from '../../../../association/list/groups.ts'
import { groupLimits } from '../../../../secretariat/group-data.ts'
import { LimitedInput } from '../../kit/limited.tsx'
import { call, Refused, useAction, useLoaded } from '../api.ts'
import { isUnnamedBoard } from '../board-name.ts'
import { Asking, Fault, Field, Form } from '../controls.tsx'
import { LostVoteBox } from '../lost-vote-box.tsx'
import { namesWith, PeopleField } from '../people-field.tsx'
import { goTo } from '../section.ts'
import { DischargeWarning } from './discharge-warning.tsx'
import { t } from './texts.ts'
import { saveChanges, useFields } from '../save-changes.ts'

export function GroupLinks(): JSX.Element {
  const { data: groups, fault } = useLoaded('/groups')
  return (
    <nav class="row others group-links" aria-label={t('role.groups')}>
      <strong>{t('role.groups')}</strong>
      {groups
        ?.filter((one) => !isUnnamedBoard(one))
        .map(({ id, name, members }) => (
          <a key={id} href={`#group/${id}`}>
            <bdi>{name}</bdi>&nbsp;({t.number(members.length)})
          </a>
        ))}
      <a href="#group/new">{t('group.new')}</a>
      {groups?.some(isUnnamedBoard) && <a href="#board">{t('board.ask')}</a>}
      <Fault>{fault}</Fault>
    </nav>
  )
}

type FormProps = { id: number; onDone: () => void; onCancel?: () => void }

/** Names a group and its members. It makes a new one unless a group has this `id`. */
export function GroupForm({ id, onDone, onCancel = onDone }: FormProps): JSX.Element {
  const action = useAction(t)
  const people = useLoaded('/people')
  const groups = useLoaded('/groups')
  const [becomesBoard, setBecomesBoard] = useState(false)
  const known = groups.data?.find((one) => one.id === id)
  const form = useFields({ name: known?.name ?? '', members: known?.members ?? [] })
  if (!people.data || !groups.data) return <Fault>{people.fault ?? groups.fault}</Fault>
  const { name, members } = form.values
  const { usedBy = [], listedAs, isBoard } = known ?? {}
  const save = async (): Promise<void> => {
    if (groupsIn(name)[0] !== name.trim()) throw new Refused('groupName')
    // An empty board is not shown, so its name must not seem taken.
    const takesItsName = findGroup(groups.data?.filter(isUnnamedBoard) ?? [], name.trim()) !== undefined
    const board = (becomesBoard || takesItsName) && { isBoard: true as const }
    if (!known) await call('POST', '/groups', { ...form.values, ...board })
    else
      await saveChanges({
        ...form,
        describe: (theirs) => ({
          name: [t('group.name'), theirs.name],
          members: [t('group.members'), namesWith(theirs.members, people.data ?? [])],
        }),
        send: (changes) => call('PUT', `/groups/${id}`, { ...changes, ...board }),
      })
    onDone()
  }
  const remove = (): Promise<void> => call('DELETE', `/groups/${id}`).then(() => goTo('members'))
  const beside = (
    <>
      <button type="button" onClick={onCancel}>
        {t('cancel')}
      </button>
      {known && !isBoard && (
        <Asking label={t('group.delete')} title={known.name} yes={t('group.delete')} onYes={remove}>
          <p>{t('group.deleteAbout')}</p>
        </Asking>
      )}
    </>
  )
  const box = known && (
    <LostVoteBox group={id} n={form.seen.members.filter((one) => !members.includes(one)).length} />
  )
  return (
    <Form action={action} submit={t('save')} onSubmit={save} beside={beside} above={box}>
      <Field
        label={t('group.name')}
        hint={[isBoard && t('board.about'), listedAs && t('group.listed')].filter(Boolean).join(' ')}
      >
        <LimitedInput
          required
          dir="auto"
          limit={groupLimits.name}
          value={name}
          onInput={({ currentTarget }) => form.change({ name: currentTarget.value })}
        />
      </Field>
      {usedBy.length > 0 && <p class="caution">{t('group.usedBy', { titles: t.list(usedBy) })}</p>}
      {(isBoard || becomesBoard) && <DischargeWarning />}
      <PeopleField
        label={t('group.members')}
        people={people.data}
        chosen={members}
        onChange={(chosen) => form.change({ members: chosen })}
      />
      {!isBoard && (
        <label class="choice">
          <input type="checkbox" checked={becomesBoard} onChange={() => setBecomesBoard(!becomesBoard)} />
          {t('board.make')}
        </label>
      )}
    </Form>
  )
}
