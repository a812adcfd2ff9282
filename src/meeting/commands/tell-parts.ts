import type { Telling } from '../model/telling.ts'
import { isInAssembly, type Meeting, subscriberOf } from '../model/view.ts'
import { eventFrame } from './protocol.ts'
import type { Fact } from '../model/facts.ts'
import type { MemberId } from '../model/member.ts'
import type { PartEvent } from '../assembly/data.ts'
import type { WallAt } from '../model/part.ts'
import { packed } from '../parts/agenda/standing/packed.ts'
import { partNames, parts } from '../assembly/parts.ts'

/** Sends a frame to a member, if they are connected with `plenum.v1`. */
export function tellOne({ attendees }: Meeting, member: MemberId, frame: () => Buffer): Telling[] {
  const attendee = attendees.get(member)
  const subscriber = attendee ? subscriberOf(attendee) : null
  return subscriber === null ? [] : [{ type: 'one', subscriber, stock: null, v1: frame() }]
}

/** Encodes each event once. */
function encoder(dataOf = (event: PartEvent): PartEvent['data'] => event.data): (event: PartEvent) => Buffer {
  const frames = new Map<PartEvent, Buffer>()
  return (event) => {
    const frame = frames.get(event) ?? eventFrame(event.type, dataOf(event))
    frames.set(event, frame)
    return frame
  }
}

/** Returns a builder of the parts' frames for a joining member, or for a screen (null). */
export function greeterOfParts(
  meeting: Meeting,
  wallAt: WallAt,
): (member: MemberId | null, wantsChanges?: boolean) => Buffer[] {
  if (!isInAssembly(meeting)) return () => []
  const greeters = partNames.map((name) => parts[name].greet(meeting, wallAt))
  const whole = encoder()
  const withChanges = encoder((event) => (event.type === 'agenda' ? packed(event.data) : event.data))
  return (member, wantsChanges) =>
    greeters.flatMap((greet) => greet(member).map(wantsChanges ? withChanges : whole))
}

/** Returns the parts' events for a fact. A null fact means a reload, after which everybody gets the full state. */
export function tellParts(meeting: Meeting, fact: Fact | null, wallAt: WallAt): Telling[] {
  if (!isInAssembly(meeting)) return []
  if (!fact) {
    const greet = greeterOfParts(meeting, wallAt)
    const members = Array.from(meeting.attendees.keys())
    return [
      { type: 'all', to: 'screens', stock: null, v1: Buffer.concat(greet(null)) },
      ...members.flatMap((member) => tellOne(meeting, member, () => Buffer.concat(greet(member)))),
    ]
  }
  const encode = encoder()
  return partNames
    .flatMap((name) => parts[name].tell(meeting, fact, wallAt))
    .flatMap(({ to, event }): Telling[] =>
      typeof to === 'string'
        ? [{ type: 'all', to, stock: null, v1: encode(event) }]
        : to.flatMap((member) => tellOne(meeting, member, () => encode(event))),
    )
}
