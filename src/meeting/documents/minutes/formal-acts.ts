// An appointment, the statement of due convening and the close, as they stand under an item.

import type { MinutesFacts, MinutesItem } from '../../minutes/facts.ts'
import { heldOf } from '../../minutes/restated/held.ts'
import type { Role } from '../../parts/office/data.ts'
import type { Wording } from './wording.ts'

export type FormalAct = Readonly<
  { afterPoll?: number | undefined } & (
    | { type: 'appointed'; role: Role; names: readonly string[] }
    | { type: 'convened' | 'finished' }
  )
>

/** Those who were appointed to one role between two votes share a sentence. */
export function formalActsOn(facts: MinutesFacts, { id }: MinutesItem): FormalAct[] {
  const { offices = [], convenedDuring } = facts
  // An usher's is no office of the meeting.
  const terms = offices.filter(({ role, during }) => during?.item === id && role !== 'usher')
  const groups = Map.groupBy(terms, ({ role, during }) => `${role} ${during?.afterPoll}`)
  const appointments = Array.from(groups.values()).flatMap((group): FormalAct[] => {
    const [first] = group
    const names = [...new Set(group.map(({ name }) => name))]
    return first ? [{ type: 'appointed', role: first.role, names, afterPoll: first.during?.afterPoll }] : []
  })
  if (convenedDuring?.item !== id) return appointments
  return [...appointments, { type: 'convened', afterPoll: convenedDuring.afterPoll }]
}

export function formalActText(act: FormalAct, facts: MinutesFacts, { t, times }: Wording): string {
  if (act.type === 'appointed')
    return t('formal.appointed', { role: act.role, n: act.names.length, names: t.list(act.names) })
  if (act.type === 'convened') return t('formal.convened')
  // The head has the time that an officer has given instead.
  const { finished } = facts
  return finished === null || heldOf(facts).isStated
    ? t('formal.closed')
    : t('formal.closedAt', { time: times.short(finished) })
}
