// Finds the votes at which a delegate was present, while a substitute had their place.

import type { MinutesFacts, MinutesPoll, Stay, Substitution } from '../facts.ts'

type Facts = Pick<MinutesFacts, 'polls' | 'attendance' | 'rollChanges'>

const substitutionsOf = ({ rollChanges }: Facts, member: number): Substitution[] =>
  rollChanges.filter(
    (change): change is Substitution =>
      change.replaces !== undefined && [change.id, change.replaces.id].includes(member),
  )

/** Whether a member had a place of their own before any substitution. */
export const isDelegate = (facts: Facts, member: number): boolean =>
  substitutionsOf(facts, member)[0]?.replaces.id === member

/** Times are whole seconds, so whoever left in the second in which a poll was put has left before it. */
const isDuring = ({ came, went, undone }: Stay, { opened, ended }: MinutesPoll): boolean =>
  !undone &&
  Date.parse(came) < Date.parse(ended ?? opened) &&
  (went === null || Date.parse(went) > Date.parse(opened))

/** The polls that a delegate has sat through without a vote, since the substitution that came after this poll. */
export function pollsSatOut(facts: Facts, delegate: number, afterPoll = 0): number[] {
  if (!isDelegate(facts, delegate)) return []
  const changes = substitutionsOf(facts, delegate).map(({ replaces }) => ({ afterPoll: 0, ...replaces }))
  const { stays = [] } = facts.attendance.find(({ id }) => id === delegate) ?? {}
  return facts.polls.flatMap((poll) => {
    const last = changes.findLast((change) => change.afterPoll < poll.id)
    const only = poll.decision?.census.class
    const isTaken = last?.id === delegate && last.afterPoll === afterPoll
    const hasVote = !only || only.places?.includes(delegate) === true
    return isTaken && hasVote && stays.some((stay) => isDuring(stay, poll)) ? poll.id : []
  })
}
