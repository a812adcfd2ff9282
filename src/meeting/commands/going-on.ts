// A chair goes on with a question although some people are absent, and says which of them have gone.

import { mayHaveGone, missingPersons, silentOutsideHall } from '../assembly/missing.ts'
import { without } from '../assembly/unsure-quorum.ts'
import { both, type Change, change } from '../model/change.ts'
import { depart, leftLine } from '../model/departure.ts'
import { listLines, systemLine } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import { type Poll, questionOf } from '../model/poll.ts'
import type { Finding } from '../model/question.ts'
import { type Attendee, type InAssembly, isInAssembly, type Meeting, type Person } from '../model/view.ts'
import { checkOut } from '../parts/hall/door.ts'
import { offeredInHall } from '../parts/hall/gone.ts'
import { hasArrived } from '../voting/census.ts'
import { findingOf } from '../voting/final-attendance.ts'
import { nameIn } from '../voting/names.ts'
import { awaitedSleepers, lostVoters, sleepingVoters, stopAwaiting } from '../voting/sleepers.ts'

const namesOf = (meeting: Meeting, people: readonly MemberId[]): string[] =>
  people.map((id) => meeting.departed.get(id)?.name ?? nameIn(meeting, id) ?? '')

/** Marks those of the `missing` who are `gone`, unless they are connected. `number` is the question's, if there is one. */
function markGone(
  meeting: Meeting,
  by: Person,
  missing: readonly MemberId[],
  { gone = [], number }: { gone?: readonly MemberId[] | undefined; number?: number | undefined },
): Change {
  const ticked = new Set(gone)
  const members = missing.filter((person) => ticked.has(person) && mayHaveGone(meeting, person))
  if (members.length === 0) return change({ lines: [] })
  const marked = change({
    lines: listLines(namesOf(meeting, members), (people) =>
      number === undefined
        ? systemLine('markedGoneBetween', { by: by.name, people })
        : systemLine('markedGone', { number, by: by.name, people }),
    ),
    acts: members.map((member) => ({ kind: 'markedGone', member })),
  })
  // The order in which they went could be that of their ballots.
  const held = members
    .toSorted((one, other) => one - other)
    .flatMap((id) => meeting.attendees.get(id) ?? [])
    .filter((attendee) => hasArrived(attendee) && attendee.presence.type === 'away')
  const departed = depart(
    held.map((attendee) => ({ attendee, told: null, lost: false })),
    held.map(leftLine),
  )
  return [marked, departed, stopAwaiting(meeting, members), checkOut(meeting, members)]
    .filter((one) => one !== null)
    .reduce(both)
}

const skip = (meeting: Meeting, by: Person, number: number, sleepers: readonly MemberId[]): Change =>
  change({
    lines: listLines(namesOf(meeting, sleepers), (people) =>
      systemLine('notAwaited', { number, by: by.name, people }),
    ),
  })

export const markGoneBetween = (meeting: Meeting, by: Person, gone?: readonly MemberId[]): Change =>
  markGone(meeting, by, lostVoters(meeting), { gone })

/** The meeting without the attendees whom a chair marks as gone as a question starts. */
export function withoutMarked(meeting: Meeting, gone: readonly MemberId[] = []): Meeting {
  const marked = lostVoters(meeting).filter((person) => gone.includes(person) && mayHaveGone(meeting, person))
  const leaving = marked.flatMap((person) => meeting.attendees.get(person) ?? [])
  return leaving.length > 0 ? without(meeting, leaving) : meeting
}

/** For the start of a question in which latecomers have no vote. */
export function startWithoutSleepers(
  meeting: Meeting,
  by: Person,
  number: number,
  gone?: readonly MemberId[],
): Change {
  const skipped = skip(meeting, by, number, sleepingVoters(meeting))
  return both(skipped, markGone(meeting, by, lostVoters(meeting), { gone, number }))
}

/** A chair's answer on those who gave no sign. Without `gone` nobody has been asked. */
export function findMissing(meeting: Meeting, by: Attendee, gone?: readonly MemberId[]): Finding | undefined {
  const question = questionOf(meeting.poll)
  if (!gone || !question || !isInAssembly(meeting)) return undefined
  const offered = silentOutsideHall(meeting, question)
  return findingOf(meeting, question, by, { about: 'missing', offered, gone })
}

/** For the end of an open vote, and the opening of a ballot box. A plain poll has no number, and its lines name all who voted. */
export function goOnWithoutAbsent(
  meeting: Meeting,
  by: Person,
  poll: Poll,
  gone?: readonly MemberId[],
): Change {
  const missing = Array.from(missingPersons(meeting).keys())
  if (poll.kind === 'plain' || !isInAssembly(meeting)) return markGone(meeting, by, missing, { gone })
  const skipped = skip(meeting, by, poll.number, awaitedSleepers(meeting, poll))
  const offered = Array.from(new Set([...missing, ...silentOutsideHall(meeting, poll)]))
  return both(skipped, markGone(meeting, by, offered, { gone, number: poll.number }))
}

/** For the confirmation of the hall's count. */
export function markGoneInHall(meeting: InAssembly, by: Person, gone?: readonly MemberId[]): Change {
  const question = questionOf(meeting.poll)
  const offered = question ? offeredInHall(meeting, question) : []
  return markGone(meeting, by, offered, { gone, number: question?.number })
}
