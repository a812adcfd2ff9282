// A meeting's apologies, and the earlier minutes that it is to approve.

import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { MeetingData } from '../../../association/data.ts'
import { addressOf, call, inNewTab, useAction, useLoaded } from './api.ts'
import { Fault, Field, Form } from './controls.tsx'
import { meetingsUpTo } from './open-items.tsx'
import { PeopleField } from './people-field.tsx'
import { goTo } from './section.ts'
import { t } from './texts.ts'
import { timeOf } from './when.ts'

export function Apologies({ meeting }: { meeting: MeetingData }): JSX.Element {
  const path = `/meetings/${meeting.id}/apologies` as const
  const people = useLoaded('/people')
  const stored = useLoaded(path)
  // Only what was ticked here is sent, because members send their own meanwhile.
  const [changes, setChanges] = useState<ReadonlyMap<number, boolean>>(new Map())
  const action = useAction()
  if (!people.data || !stored.data) return <Fault>{people.fault ?? stored.fault}</Fault>
  const members = meeting.members && new Set(meeting.members)
  const invited = people.data.filter(({ id }) => members?.has(id) ?? true)
  const sent = new Set(stored.data.map(({ id }) => id))
  const chosen = invited.map(({ id }) => id).filter((id) => changes.get(id) ?? sent.has(id))
  const choose = (next: readonly number[]): void => {
    const toggled = [...next, ...chosen].filter((id) => next.includes(id) !== chosen.includes(id))
    setChanges(new Map([...changes, ...toggled.map((id) => [id, next.includes(id)] as const)]))
  }
  const save = async (): Promise<void> => {
    for (const [member, isSent] of changes)
      if (isSent !== sent.has(member)) await call('PUT', path, { member, isSent })
    goTo(`meeting/${meeting.id}`)
  }
  return (
    <Form action={action} submit={t('save')} onSubmit={save} isPinned>
      <PeopleField label={t('apologies')} people={invited} chosen={chosen} onChange={choose} />
    </Form>
  )
}

type ApprovalProps = { meeting: MeetingData; onChange: () => Promise<void> }

export function EarlierMinutes({ meeting, onChange }: ApprovalProps): JSX.Element | null {
  const { data, reload } = useLoaded('/unapproved')
  const [picked, pick] = useState(0)
  const action = useAction()
  const attached = meeting.agenda.filter(({ approves }) => approves)
  const offered = meeting.state === 'pending' ? meetingsUpTo(meeting.when, data ?? []) : []
  // The minutes of another body are never chosen unasked: all who are invited can read them.
  const chosen =
    offered.find(({ id }) => id === picked) ??
    offered.find(({ group }) => group !== null && group === meeting.group)
  if (attached.length + offered.length === 0) return null
  const attach = async (): Promise<void> => {
    if (chosen) await call('POST', `/meetings/${meeting.id}/approval`, { minutesOf: chosen.id })
    await Promise.all([onChange(), reload()])
  }
  return (
    <section class="card stack">
      <h3>{t('approval')}</h3>
      {attached.map(({ id, label, title, approves = 0 }) => (
        <a
          key={id}
          href={addressOf(`/meetings/${approves}/visit?to=minutes&form=short`)}
          dir="auto"
          {...inNewTab}
        >
          {label} {title}
        </a>
      ))}
      {offered.length > 0 && (
        <Form action={action} submit={t('approval.add')} onSubmit={attach} isPlain>
          <Field label={t('minutes')} hint={t('approval.about')}>
            <select
              required
              value={chosen?.id ?? ''}
              onChange={({ currentTarget }) => pick(Number(currentTarget.value))}
            >
              {!chosen && <option value="">–</option>}
              {offered.map((one) => (
                <option key={one.id} value={one.id}>{`${one.title}, ${timeOf(one, 'long')}`}</option>
              ))}
            </select>
          </Field>
        </Form>
      )}
    </section>
  )
}
