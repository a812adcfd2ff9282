import type { GroupData, Person } from '../../../../association/data.ts'
import { meetingStamp } from '../../../../association/meeting-stamp.ts'
import { planStamp } from '../../../../meeting/long/plan-stamp.ts'
import { call, reconcile, Refused, sendOnce } from '../hooks.ts'
import { changeNotice } from './change-notice.ts'
import { askDesk } from './desk.ts'
import { type Edited, editedOf, noticeOf, planOf } from './edited.ts'
import { firstFault } from './faults.ts'
import { mergeNominations } from './merge-nominations.ts'
import { describeVote } from './their-vote.ts'
import type { DraftHandle } from '../../kit/drafts/use-draft.ts'

const later = (one: string, other: string): string => (one > other ? one : other)

/** Keys differ at each reading, and nominees are merged one by one. */
function comparable(edited: Edited) {
  const { title, text, terms, keys, rules, chairs, questions } = edited
  const { zone, when, until, nominationsUntil, group, members } = edited
  return {
    ...{ title, text, terms, keys, rules, chairs },
    // These fields make sense only together.
    times: { zone, when, until, nominationsUntil },
    voters: { group, members },
    questions: questions.map(({ item, text, terms }) => ({ item, text, terms })),
  }
}

/** The server refuses a save if somebody has changed what these stamps were taken of. */
type Merged = Edited & { stamps?: Record<'meeting' | 'plan', number> }

/** The vote with what others have changed since the editing began. Null if it is not to be saved. */
export async function withOthersChanges(
  edited: Edited,
  people: readonly Person[],
  groups: readonly GroupData[],
): Promise<Merged | null> {
  const { id, seen } = edited
  if (id === null || !seen) return edited
  const [meeting, desk] = [await call('GET', `/meetings/${id}`), await askDesk(id, 'desk')]
  const stored = editedOf(meeting, desk)
  const typed = comparable(edited)
  const merged = await reconcile(
    comparable(seen),
    typed,
    comparable(stored),
    describeVote(stored, people, groups),
  )
  if (!merged) return null
  const { times, voters, ...fields } = merged
  const stamps = { meeting: meetingStamp(meeting), plan: planStamp(desk) }
  const whole = { ...edited, ...fields, ...times, ...voters, stamps }
  const chosen = merged.questions === typed.questions ? edited : stored
  const questions = chosen.questions.map((question) => {
    const [before, own, now] = [seen, edited, stored].map(
      (version) => version.questions.find(({ item }) => item === question.item)?.nominations,
    )
    return own && now
      ? { ...question, nominations: mergeNominations(before?.nominees ?? [], own, now.nominees) }
      : question
  })
  return { ...whole, questions }
}

/** Stores a vote at both doors, and returns its id. `onKnown` runs as soon as it has one, and before it can open. */
export async function storeVote(
  edited: Merged,
  draft: DraftHandle,
  onKnown: (id: number) => Promise<void>,
): Promise<number> {
  const fault = firstFault(edited)
  if (fault !== null) throw new Refused('worded', {}, fault)
  const notice = noticeOf(edited)
  if (edited.id === null) {
    const { rulesOf, madeAs } = edited
    const { id } = await sendOnce(draft, { ...notice, rulesOf, madeAs }, (body) =>
      call('POST', '/meetings', body),
    )
    await onKnown(id)
    await askDesk(id, 'plan', planOf(edited))
    return id
  }
  await onKnown(edited.id)
  // Earlier times are stored last: the clock would open the old questions, and the old nominations might outlast the vote.
  const path = `/meetings/${edited.id}` as const
  const known = await call('GET', path)
  const [when, until] = [later(known.when, notice.when), later(known.until ?? '', notice.until)]
  await call('PUT', path, { ...notice, when, until, baseStamp: edited.stamps?.meeting })
  await askDesk(edited.id, 'plan', { ...planOf(edited), baseStamp: edited.stamps?.plan })
  if (when !== notice.when || until !== notice.until)
    await changeNotice(edited.id, { when: notice.when, until: notice.until })
  return edited.id
}
