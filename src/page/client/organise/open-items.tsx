// What the body's earlier meetings have left open.

import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { MeetingData, MeetingSummary, OpenItem } from '../../../association/data.ts'
import { dayText } from '../kit/day-text.ts'
import { call, useAction, useLoaded } from './api.ts'
import { Fault, Form } from './controls.tsx'
import { t } from './texts.ts'
import type { DraftField } from '../kit/drafts/use-draft.ts'

/** A meeting that is typed up late takes nothing over from those held after it. `when` is empty until it is chosen. */
export const meetingsUpTo = (when: string, meetings: readonly MeetingSummary[]): MeetingSummary[] =>
  meetings.filter((one) => when === '' || one.when <= when)

export const leftOpenBy = (meetings: readonly MeetingSummary[], items: readonly OpenItem[]): OpenItem[] =>
  items.filter(({ meeting }) => meetings.some(({ id }) => id === meeting))

export type SkippedMatters = Readonly<Record<string, boolean>>

/** A tick for each item, set at first, and the matters that are ticked. */
export function openItemTicks(
  offered: readonly OpenItem[],
  [skipped, skip]: DraftField<SkippedMatters>,
): { ticks: JSX.Element[]; matters: string[] } {
  const ticks = offered.map(({ matter, reason, name, owner, due, meetingTitle }) => (
    <label key={matter} class="choice">
      <input
        type="checkbox"
        checked={!skipped[matter]}
        onChange={() => skip({ ...skipped, [matter]: !skipped[matter] })}
      />
      <span>
        <bdi>{t(`open.${reason}`, { title: name })}</bdi>{' '}
        <bdi class="hint">
          {[owner, due && dayText(due, t.language), meetingTitle].filter(Boolean).join(' · ')}
        </bdi>
      </span>
    </label>
  ))
  return { ticks, matters: offered.map(({ matter }) => matter).filter((matter) => !skipped[matter]) }
}

export function OpenItems({
  meeting,
  onChange,
}: {
  meeting: MeetingData
  onChange: () => Promise<void>
}): JSX.Element | null {
  const path = `/meetings/${meeting.id}/open-items` as const
  const { data, fault, reload } = useLoaded(path)
  const meetings = useLoaded('/meetings')
  const earlier = meetingsUpTo(meeting.when, meetings.data ?? [])
  const { ticks, matters } = openItemTicks(leftOpenBy(earlier, data ?? []), useState<SkippedMatters>({}))
  const action = useAction()
  const failure = fault ?? meetings.fault
  if (ticks.length === 0) return failure ? <Fault>{failure}</Fault> : null
  const takeUp = async (): Promise<void> => {
    await call('POST', path, { matters })
    await Promise.all([onChange(), reload()])
  }
  return (
    <section class="card stack">
      <h3>{t('open.title')}</h3>
      <Form action={action} submit={t('open.add')} onSubmit={takeUp} isPlain>
        {ticks}
      </Form>
    </section>
  )
}
