// A check-in that was undone as a mistake stays in the facts. This decides what the documents make of it.

import { isNameless } from '../voting/secrecy.ts'
import type { Attendee, MinutesFacts, MinutesPoll, Stay } from './facts.ts'

type Facts = Pick<MinutesFacts, 'attendance' | 'polls'>
type Elector = Required<MinutesPoll>['electors'][number]

export type UndoneCheckIn = Readonly<{
  attendee: Attendee
  stay: Stay
  by: string
  /** The decided questions that counted somebody only because of it, each with those members. */
  questions: readonly { poll: MinutesPoll; electors: Elector[] }[]
  /** The decided questions in its time, each with the members whose votes it took from a device to the tellers. */
  keptOffline: readonly { poll: MinutesPoll; electors: Elector[] }[]
  /** Whether one of their votes was counted, or may have been among the hall's totals. */
  hasVoted: boolean
}>

const overlaps = ({ came, went }: Stay, { opened, ended }: MinutesPoll): boolean =>
  (ended === null || Date.parse(came) <= Date.parse(ended)) &&
  (went === null || Date.parse(went) >= Date.parse(opened))

const electorsOf = ({ electors = [] }: MinutesPoll, attendee: Attendee): Elector[] =>
  electors.filter(({ id, holder }) => id === attendee.id || holder === attendee.name)

const wasThereAnyway = ({ stays }: Attendee, poll: MinutesPoll): boolean =>
  stays.some((other) => !other.undone && overlaps(other, poll))

const isInHall = ({ hall, decision, advance }: MinutesPoll, member: number): boolean =>
  !advance?.voters.includes(member) && Boolean(decision?.manner ?? hall?.voters.includes(member))

/** How many votes the hall had only through check-ins that were undone before its count. */
function countUndoneInHall(mistaken: readonly Attendee[], poll: MinutesPoll): number {
  const members = mistaken
    .filter((one) => one.stays.some(({ undone }) => undone?.beforeCountOf === poll.id))
    .filter((one) => !wasThereAnyway(one, poll))
    .flatMap((one) => electorsOf(poll, one).map(({ id }) => id))
  return new Set(members.filter((member) => isInHall(poll, member))).size
}

/** Totals name nobody. A vote is surely not among them only if it was undone before they were confirmed, and they leave room for all such. */
function mayBeInTotals(
  poll: MinutesPoll,
  member: number,
  stay: Stay,
  mistaken: readonly Attendee[],
): boolean {
  const { id, hall, decision } = poll
  const sums = decision?.outcome?.hall
  if (!hall || !sums || !(hall.totals ?? hall.rankings ?? hall.together)) return false
  if (!isInHall(poll, member)) return false
  if (stay.undone?.beforeCountOf !== id) return true
  return sums.cast + (hall.invalid ?? 0) > sums.voters - countUndoneInHall(mistaken, poll)
}

function hasVotedIn(
  poll: MinutesPoll,
  electors: readonly Elector[],
  { name }: Attendee,
  stay: Stay,
  mistaken: readonly Attendee[],
): boolean {
  const { votes, ballots, advance } = poll
  // A holder whose proxy has come back may have cast it.
  const isCast = ({ id }: Elector): boolean =>
    (votes?.some((vote) => vote.id === id && vote.by === null) === true && !advance?.voters.includes(id)) ||
    ballots?.papers.some((paper) => paper.id === id) === true ||
    mayBeInTotals(poll, id, stay, mistaken)
  return electors.some(isCast) || votes?.some(({ by }) => by === name) === true
}

/** Somebody with a device could not cast a vote that stayed with the tellers. One that came back unused may have come too late. */
function keptOfflineIn(poll: MinutesPoll, attendee: Attendee, stay: Stay): Elector[] {
  const isOnPaperAnyway = attendee.stays.some(
    (other) => !other.undone && other.hall === 'paper' && overlaps(other, poll),
  )
  if (stay.hall !== 'paper' || isOnPaperAnyway || !wasThereAnyway(attendee, poll)) return []
  const wasReleased = stay.undone?.beforeCountOf === poll.id && !isNameless(poll.decision ?? {})
  return electorsOf(poll, attendee).filter(
    ({ id }) =>
      poll.hall?.voters.includes(id) === true || (wasReleased && poll.votes?.every((vote) => vote.id !== id)),
  )
}

function undoneOf(
  polls: readonly MinutesPoll[],
  attendee: Attendee,
  stay: Stay,
  by: string,
  mistaken: readonly Attendee[],
): UndoneCheckIn {
  const during = polls.filter((poll) => poll.decision?.outcome && overlaps(stay, poll))
  const questions = during
    .filter((poll) => !wasThereAnyway(attendee, poll))
    .map((poll) => ({ poll, electors: electorsOf(poll, attendee) }))
  const keptOffline = during.map((poll) => ({ poll, electors: keptOfflineIn(poll, attendee, stay) }))
  const hasVoted = questions.some(({ poll, electors }) =>
    hasVotedIn(poll, electors, attendee, stay, mistaken),
  )
  return { attendee, stay, by, questions, keptOffline, hasVoted }
}

export function undoneCheckIns({ attendance, polls }: Facts): UndoneCheckIn[] {
  const mistaken = attendance.filter(({ stays }) => stays.some(({ undone }) => undone))
  return mistaken.flatMap((attendee) =>
    attendee.stays.flatMap((stay) =>
      stay.undone ? undoneOf(polls, attendee, stay, stay.undone.by, mistaken) : [],
    ),
  )
}

/** The attendance without the check-ins that were mistakes. Somebody whose vote was counted stays present. */
export function presentIn(facts: Facts): Attendee[] {
  const struck = new Set(undoneCheckIns(facts).flatMap(({ stay, hasVoted }) => (hasVoted ? [] : stay)))
  if (struck.size === 0) return facts.attendance
  return facts.attendance
    .map((one) => ({ ...one, stays: one.stays.filter((stay) => !struck.has(stay)) }))
    .filter(({ stays }) => stays.length > 0)
}

/**
 * How many people were counted as present at this moment by mistake, and are not listed for it. Times are in whole seconds,
 * so the electors of a `poll` that opened then decide on a stay that ended in that second.
 */
export function countMistakenAt(facts: Facts, moment: string, poll?: MinutesPoll): number {
  const at = Date.parse(moment)
  function covers({ came, went }: Stay, attendee: Attendee): boolean {
    const end = went === null ? Infinity : Date.parse(went)
    if (end === at && poll?.electors) return electorsOf(poll, attendee).length > 0
    return Date.parse(came) <= at && end >= at
  }
  const there = (all: readonly Attendee[]): number =>
    all.filter((one) => one.stays.some((stay) => covers(stay, one))).length
  return there(facts.attendance) - there(presentIn(facts))
}
