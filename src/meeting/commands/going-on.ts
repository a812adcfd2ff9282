// A chair goes on with a question although some people are absent, and says which of them have gone.

import { mayHaveGone, missingPersons } from '../assembly/missing.ts'
import { both, type Change, change } from '../model/change.ts'
import { type LineDraft, listLines, systemLine } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import type { Poll } from '../model/poll.ts'
import type { Meeting, Person } from '../model/view.ts'
import { checkOut } from '../parts/hall/door.ts'
import { nameIn } from '../voting/names.ts'
import { awaitedSleepers, sleepingVoters, stopAwaiting } from '../voting/sleepers.ts'

/** The chair's list. A command without one marks every sleeper that it skips, and checks nobody out. */
type Gone = readonly MemberId[] | undefined

/** `number` is the question's. `missing` are all whom the desk names, and `sleepers` those who are not checked in. */
type Skipped = Readonly<{ number: number; sleepers: MemberId[]; missing: MemberId[] }>

function goOn(meeting: Meeting, by: Person, { number, sleepers, missing }: Skipped, gone: Gone): Change {
  function linesOn(code: 'notAwaited' | 'markedGone', members: MemberId[]): LineDraft[] {
    const names = members.map((id) => meeting.departed.get(id)?.name ?? nameIn(meeting, id) ?? '')
    return listLines(names, (people) => systemLine(code, { number, by: by.name, people }))
  }
  const skipped = change({ lines: linesOn('notAwaited', sleepers) })
  if (!gone) return both(skipped, stopAwaiting(meeting, sleepers))

  const ticked = new Set(gone)
  const members = missing.filter((person) => ticked.has(person) && mayHaveGone(meeting, person))
  if (members.length === 0) return skipped
  const marked = change({
    lines: linesOn('markedGone', members),
    acts: members.map((member) => ({ kind: 'markedGone', member })),
  })
  return [skipped, marked, stopAwaiting(meeting, members), checkOut(meeting, members)]
    .filter((one) => one !== null)
    .reduce(both)
}

/** For the start of a question in which latecomers have no vote. */
export function startWithoutSleepers(meeting: Meeting, by: Person, number: number, gone: Gone): Change {
  const sleepers = sleepingVoters(meeting)
  return goOn(meeting, by, { number, sleepers, missing: sleepers }, gone)
}

/** For the end of an open vote, and the opening of a ballot box. */
export function goOnWithoutAbsent(meeting: Meeting, by: Person, poll: Poll, gone: Gone): Change {
  const missing = Array.from(missingPersons(meeting).keys())
  return goOn(meeting, by, { number: poll.number, sleepers: awaitedSleepers(meeting, poll), missing }, gone)
}
