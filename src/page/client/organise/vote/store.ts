import { call, Refused } from '../hooks.ts'
import { askDesk } from './desk.ts'
import { type Edited, noticeOf, planOf } from './edited.ts'
import { firstFault } from './faults.ts'

const later = (one: string, other: string): string => (one > other ? one : other)

/** Stores a vote at both doors, and returns its id. `onKnown` runs as soon as it has one, and before it can open. */
export async function storeVote(edited: Edited, onKnown: (id: number) => Promise<void>): Promise<number> {
  const fault = firstFault(edited)
  if (fault !== null) throw new Refused('worded', {}, fault)
  const notice = noticeOf(edited)
  if (edited.id === null) {
    const { rulesOf, madeAs } = edited
    const { id } = await call('POST', '/meetings', { ...notice, rulesOf, madeAs })
    await onKnown(id)
    await askDesk(id, 'plan', planOf(edited))
    return id
  }
  await onKnown(edited.id)
  // Earlier times are stored last: the clock would open the old questions, and the old nominations might outlast the vote.
  const path = `/meetings/${edited.id}` as const
  const known = await call('GET', path)
  const [when, until] = [later(known.when, notice.when), later(known.until ?? '', notice.until)]
  await call('PUT', path, { ...notice, when, until })
  await askDesk(edited.id, 'plan', planOf(edited))
  if (when !== notice.when || until !== notice.until) await call('PUT', path, notice)
  return edited.id
}
