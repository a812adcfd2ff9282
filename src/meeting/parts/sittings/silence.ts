// A chair may forget to adjourn. After six hours without business, nothing is decided until a chair has said whether the
// meeting was adjourned.

import * as v from 'valibot'
import type { Rejection } from '../../../hub/rejection.ts'
import type { Millis } from '../../../hub/telling.ts'
import type { PartEvent } from '../../assembly/data.ts'
import type { Change } from '../../model/change.ts'
import type { Fact } from '../../model/facts.ts'
import { idField } from '../../model/fields.ts'
import type { LineCode } from '../../model/line-codes.ts'
import { systemLine } from '../../model/lines.ts'
import type { Due, WallAt } from '../../model/part.ts'
import { invalid, missing, refuse } from '../../model/rejections.ts'
import type { Attendee, InAssembly } from '../../model/view.ts'
import { longAsleep, stopAwaiting } from '../../voting/sleepers.ts'
import { isTypedUp } from '../details/typed-up.ts'
import { checkOut } from '../hall/door.ts'
import { endSpeech, stored, together } from './adjourn.ts'
import { lapseBy, longBreakMs } from './lapse.ts'
import { awaitReturn, comeBack, onPages } from './return.ts'

export const WasAdjournedFields = v.object({
  yes: v.boolean(missing('yes')),
  minutes: v.optional(v.pipe(idField(invalid('minutes')), v.minValue(0, invalid('minutes'))), 0),
})

const linesOfBusiness: readonly (LineCode | undefined)[] = ['itemBegun', 'itemClosed', 'floorGiven']

/** The store finds the same moments in the tables. */
function isBusiness(whole: Fact): boolean {
  if (whole.type === 'said') return whole.lines.some(({ code }) => linesOfBusiness.includes(code))
  if (whole.type === 'assembly') return whole.fact.type === 'rollRead' && whole.fact.isFixed
  if (whole.type !== 'part') return whole.type === 'pollOpened' || whole.type === 'pollEnded'
  return whole.part === 'sittings' && (whole.fact.type === 'resumed' || whole.fact.type === 'stayed')
}

export function watchSilence(meeting: InAssembly, whole: Fact, now: Millis): void {
  const state = meeting.assembly.parts.sittings
  if (isBusiness(whole)) state.activeAt = now
  if (state.silentSince === null) return
  if (whole.type === 'joined') {
    const opened = whole.people.flatMap(({ id, entry }) => (entry === 'opened' ? id : []))
    state.arrived = Array.from(new Set([...state.arrived, ...opened]))
  }
  if (whole.type === 'part' && whole.part === 'hall' && whole.fact.type === 'checkedIn') {
    const { member, way } = whole.fact
    state.doubted = state.doubted.filter((one) => one !== member)
    // This check-in can grow old too.
    if (way !== null) state.activeAt ??= now
  }
}

export function silenceDue(meeting: InAssembly): Due | null {
  const { activeAt } = meeting.assembly.parts.sittings
  if (activeAt === null || isTypedUp(meeting)) return null
  return { at: activeAt + longBreakMs, change: () => stored({ type: 'fellSilent' }) }
}

/** Yes adjourns and resumes at once, for all but those who have come since. */
export function answerSilence(
  meeting: InAssembly,
  by: Attendee,
  { yes, minutes }: v.InferOutput<typeof WasAdjournedFields>,
  now: Millis,
): Change | Rejection {
  const { doubted, arrived, silentSince } = meeting.assembly.parts.sittings
  if (silentSince === null) return refuse('noSilence')
  if (!yes) return stored({ type: 'stayed' }, systemLine('statedStayed', { by: by.name }))
  if (meeting.poll) return refuse('pollUnderWay')
  const adjournedAt = silentSince + minutes * 60_000
  if (adjournedAt > now) return refuse('invalid', { field: 'minutes' })
  const kept = new Set([...arrived, by.id])
  const stated = { by: by.name, minutes }
  return together(
    comeBack(meeting, by),
    checkOut(meeting, doubted),
    stored({ type: 'adjourned', stated }, systemLine('statedAdjourned', stated)),
    awaitReturn(onPages(meeting).filter((member) => !kept.has(member))),
    endSpeech(meeting, by, now),
    lapseBy(meeting, adjournedAt, now),
    stored({ type: 'resumed' }, systemLine('resumed', { by: by.name })),
    stopAwaiting(meeting, longAsleep(meeting, now)),
  )
}

export function silenceEvent(meeting: InAssembly, wallAt: WallAt): PartEvent {
  const { doubted, silentSince } = meeting.assembly.parts.sittings
  if (silentSince === null) return { type: 'silence', data: null }
  return { type: 'silence', data: { since: Math.round(wallAt(silentSince)), checkedIn: doubted.length } }
}
