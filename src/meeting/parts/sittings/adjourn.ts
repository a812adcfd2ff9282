import { isRejection, type Rejection } from '../../../hub/rejection.ts'
import type { Millis } from '../../../hub/telling.ts'
import { both, type Change } from '../../model/change.ts'
import type { Fact } from '../../model/facts.ts'
import { type SystemLine, systemLine } from '../../model/lines.ts'
import { changeIn } from '../../model/part.ts'
import { refuse } from '../../model/rejections.ts'
import { type Attendee, type InAssembly, isAdjourned, mayHaveAdjourned } from '../../model/view.ts'
import { longAsleep, stopAwaiting } from '../../voting/sleepers.ts'
import { isTypedUp } from '../details/typed-up.ts'
import { floor } from '../floor/floor.ts'
import { checkOut } from '../hall/door.ts'
import { lapseBy, longBreakMs } from './lapse.ts'
import { awaitReturn, comeBack, onPages } from './return.ts'
import type { SittingsTypes } from './types.ts'

/** A change that is stored as it is applied. */
export const stored = (write: SittingsTypes['write'], ...lines: SystemLine[]): Change =>
  changeIn('sittings', lines, write, write)

export const together = (...changes: (Change | null)[]): Change =>
  changes.filter((one) => one !== null).reduce(both)

export function endSpeech(meeting: InAssembly, by: Attendee, now: Millis): Change | null {
  const ended = floor.decide(meeting, by, { type: 'endSpeech' }, now)
  return isRejection(ended) ? null : ended
}

export function adjourn(meeting: InAssembly, by: Attendee, now: Millis): Change | Rejection {
  if (isAdjourned(meeting)) return refuse('adjourned')
  if (meeting.poll) return refuse('pollUnderWay')
  if (isTypedUp(meeting)) return refuse('noBreakInTyping')
  if (mayHaveAdjourned(meeting)) return refuse('longSilence')
  return together(
    stored({ type: 'adjourned' }, systemLine('adjourned', { by: by.name })),
    checkOut(meeting, meeting.assembly.parts.hall.keys()),
    awaitReturn(onPages(meeting)),
    endSpeech(meeting, by, now),
  )
}

export function watchBreak(meeting: InAssembly, whole: Fact, now: Millis): void {
  if (
    !isAdjourned(meeting) ||
    whole.type !== 'part' ||
    whole.part !== 'hall' ||
    whole.fact.type !== 'checkedIn'
  )
    return
  const { checkedInAt } = meeting.assembly.parts.sittings
  if (whole.fact.way) checkedInAt.set(whole.fact.member, now)
  else checkedInAt.delete(whole.fact.member)
}

export function resume(meeting: InAssembly, by: Attendee, now: Millis): Change | Rejection {
  const { adjournedAt, checkedInAt } = meeting.assembly.parts.sittings
  if (adjournedAt === null) return refuse('notAdjourned')
  const stale = Array.from(checkedInAt).flatMap(([member, at]) => (now - at > longBreakMs ? member : []))
  return together(
    checkOut(meeting, stale),
    lapseBy(meeting, adjournedAt, now),
    comeBack(meeting, by),
    stored({ type: 'resumed' }, systemLine('resumed', { by: by.name })),
    // Phones are locked in every break. Only a long one ends like the time before the opening.
    now - adjournedAt < longBreakMs ? null : stopAwaiting(meeting, longAsleep(meeting, now)),
  )
}
