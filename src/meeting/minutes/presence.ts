// A check-in that was undone as a mistake stays in the facts. This decides what the documents make of it.

import type { Attendee, MinutesFacts, MinutesPoll, Stay } from './facts.ts'

type Facts = Pick<MinutesFacts, 'attendance' | 'polls'>
type Elector = Required<MinutesPoll>['electors'][number]

export type UndoneCheckIn = Readonly<{
  attendee: Attendee
  stay: Stay
  by: string
  /** The decided questions that counted somebody only because of it, each with those members. */
  questions: readonly { poll: MinutesPoll; electors: Elector[] }[]
  /** Whether one of their votes was counted, or may have been among the hall's totals. */
  hasVoted: boolean
}>

const overlaps = ({ came, went }: Stay, { opened, ended }: MinutesPoll): boolean =>
  (ended === null || Date.parse(came) <= Date.parse(ended)) &&
  (went === null || Date.parse(went) >= Date.parse(opened))

/** Totals name nobody. A vote is surely not among them only if it was undone before they were confirmed, and they leave room. */
function mayBeInTotals({ id, hall, decision, advance }: MinutesPoll, member: number, stay: Stay): boolean {
  const sums = decision?.outcome?.hall
  if (!hall || !sums || !(hall.totals ?? hall.rankings ?? hall.together)) return false
  if (advance?.voters.includes(member) || !(decision.manner ?? hall.voters.includes(member))) return false
  return stay.undone?.beforeCountOf !== id || sums.cast + (hall.invalid ?? 0) >= sums.voters
}

function hasVotedIn(
  poll: MinutesPoll,
  electors: readonly Elector[],
  { name }: Attendee,
  stay: Stay,
): boolean {
  const { votes, ballots, advance } = poll
  const isCast = ({ id }: Elector): boolean =>
    (votes?.some((vote) => vote.id === id) === true && !advance?.voters.includes(id)) ||
    ballots?.papers.some((paper) => paper.id === id) === true ||
    mayBeInTotals(poll, id, stay)
  return electors.some(isCast) || votes?.some(({ by }) => by === name) === true
}

function undoneOf(polls: readonly MinutesPoll[], attendee: Attendee, stay: Stay, by: string): UndoneCheckIn {
  const isTheirs = ({ id, holder }: Elector): boolean => id === attendee.id || holder === attendee.name
  const wasThereAnyway = (poll: MinutesPoll): boolean =>
    attendee.stays.some((other) => !other.undone && overlaps(other, poll))
  const questions = polls
    .filter((poll) => poll.decision?.outcome && overlaps(stay, poll) && !wasThereAnyway(poll))
    .map((poll) => ({ poll, electors: poll.electors?.filter(isTheirs) ?? [] }))
  const hasVoted = questions.some(({ poll, electors }) => hasVotedIn(poll, electors, attendee, stay))
  return { attendee, stay, by, questions, hasVoted }
}

export const undoneCheckIns = ({ attendance, polls }: Facts): UndoneCheckIn[] =>
  attendance.flatMap((attendee) =>
    attendee.stays.flatMap((stay) => (stay.undone ? undoneOf(polls, attendee, stay, stay.undone.by) : [])),
  )

/** The attendance without the check-ins that were mistakes. Somebody whose vote was counted stays present. */
export function presentIn(facts: Facts): Attendee[] {
  const struck = new Set(undoneCheckIns(facts).flatMap(({ stay, hasVoted }) => (hasVoted ? [] : stay)))
  if (struck.size === 0) return facts.attendance
  return facts.attendance
    .map((one) => ({ ...one, stays: one.stays.filter((stay) => !struck.has(stay)) }))
    .filter(({ stays }) => stays.length > 0)
}

/** How many people were counted as present at this moment by mistake, and are not listed for it. */
export function countMistakenAt(facts: Facts, moment: string): number {
  const at = Date.parse(moment)
  const covers = ({ came, went }: Stay): boolean =>
    Date.parse(came) <= at && (went === null || Date.parse(went) >= at)
  const there = (all: readonly Attendee[]): number => all.filter(({ stays }) => stays.some(covers)).length
  return there(facts.attendance) - there(presentIn(facts))
}
