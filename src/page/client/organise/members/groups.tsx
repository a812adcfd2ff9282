import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { GroupData } from '../../../../association/data.ts'
import { groupsIn } from '../../../../association/list/groups.ts'
import { boardGroup, groupLimits } from '../../../../secretariat/group-data.ts'
import { LimitedInput } from '../../kit/limited.tsx'
import { call, Refused, useAction, useLoaded } from '../api.ts'
import { Asking, Fault, Field, Form } from '../controls.tsx'
import { PeopleField } from '../people-field.tsx'
import { DischargeWarning } from './discharge-warning.tsx'
import { t } from './texts.ts'
import { reconcile, useSeen } from '../../kit/reconcile.tsx'

export function GroupLinks(): JSX.Element {
  const { data: groups, fault } = useLoaded('/groups')
  return (
    <nav class="row others group-links" aria-label={t('role.groups')}>
      <strong>{t('role.groups')}</strong>
      {groups?.map(({ id, name, members }) => (
        <a key={id} href={`#group/${id}`}>
          <bdi>{name}</bdi>&nbsp;({t.number(members.length)})
        </a>
      ))}
      <a href="#group/new">{t('group.new')}</a>
      <Fault>{fault}</Fault>
    </nav>
  )
}

/** Names a group and its members. It makes a new one unless a group has this `id`. */
export function GroupForm({ id, onDone }: { id: number; onDone: () => void }): JSX.Element {
  const action = useAction(t)
  const people = useLoaded('/people')
  const groups = useLoaded('/groups')
  const [edited, edit] = useState<Partial<GroupData>>({})
  const known = groups.data?.find((one) => one.id === id)
  const seen = useSeen(known, edited)
  if (!people.data || !groups.data) return <Fault>{people.fault ?? groups.fault}</Fault>
  const { name = '', members = [], usedBy = [], listedAs } = { ...known, ...edited }
  const save = async (): Promise<void> => {
    if (groupsIn(name)[0] !== name.trim()) throw new Refused('groupName')
    const stored = known && (await call('GET', '/groups')).find((one) => one.id === id)
    const merged = stored ? await reconcile(seen, edited, stored) : edited
    if (!merged) return
    await call(known ? 'PUT' : 'POST', known ? `/groups/${id}` : '/groups', merged)
    onDone()
  }
  const remove = (): Promise<void> => call('DELETE', `/groups/${id}`).then(onDone)
  const beside = (
    <>
      <button type="button" onClick={onDone}>
        {t('cancel')}
      </button>
      {known && id !== boardGroup && (
        <Asking label={t('group.delete')} title={known.name} yes={t('group.delete')} onYes={remove}>
          <p>{t('group.deleteAbout')}</p>
        </Asking>
      )}
    </>
  )
  return (
    <Form action={action} submit={t('save')} onSubmit={save} beside={beside}>
      <Field
        label={t('group.name')}
        hint={listedAs ? t('group.listed') : id === boardGroup ? t('board.about') : ''}
      >
        <LimitedInput
          required
          dir="auto"
          limit={groupLimits.name}
          value={name}
          onInput={({ currentTarget }) => edit({ ...edited, name: currentTarget.value })}
        />
      </Field>
      {usedBy.length > 0 && <p class="caution">{t('group.usedBy', { titles: t.list(usedBy) })}</p>}
      {id === boardGroup && <DischargeWarning />}
      <PeopleField
        label={t('group.members')}
        people={people.data}
        chosen={members}
        onChange={(chosen) => edit({ ...edited, members: chosen })}
      />
    </Form>
  )
}
