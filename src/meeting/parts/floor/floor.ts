import { isRejection } from '../../../hub/rejection.ts'
import type { Millis } from '../../../hub/telling.ts'
import { itemNow } from '../agenda/items.ts'
import { amendedMotion } from '../agenda/tree.ts'
import type { PartEvent } from '../../assembly/data.ts'
import { changeIn, type Part, type PartTelling, type WallAt } from '../../model/part.ts'
import type { MemberId } from '../../model/member.ts'
import type { InAssembly } from '../../model/view.ts'
import { isSleeper } from '../../voting/right.ts'
import { decideFloor, type InFloor } from './commands.ts'
import { floorDataIn } from './frames.ts'
import { floorCommands } from './protocol.ts'
import { applyToFloor, buildFloor, packFloor } from './state.ts'

/** Updates for raised hands are throttled to this interval. A chair's actions are sent at once. */
const tellEveryMs = 1000

function floorIn(meeting: InAssembly): InFloor {
  const { attendees, state, assembly } = meeting
  const item = itemNow(assembly.parts.agenda)
  return {
    attendees,
    state,
    floor: assembly.parts.floor,
    rules: assembly.rules.floor,
    item: item?.id ?? null,
    debate: amendedMotion(item) ?? item?.id,
    isAsleep: (member) => isSleeper(meeting, member),
  }
}

/** Derives the monotonic time from `wallAt`, the only clock that parts get. */
const nowBy = (wallAt: WallAt): Millis => wallAt() - wallAt(0)

/** Returns a lookup of the event for a member or a screen (null). Most share one event. */
function eventsIn(meeting: InAssembly, wallAt: WallAt): (member: MemberId | null) => PartEvent {
  const dataFor = floorDataIn(floorIn(meeting), nowBy(wallAt))
  const forAll = { type: 'floor', data: dataFor(null) } as const
  return (member) => {
    const data = dataFor(member)
    return data === forAll.data ? forAll : { type: 'floor', data }
  }
}

/** Sends everybody the floor's state. */
function tellFloor(meeting: InAssembly, wallAt: WallAt): PartTelling[] {
  const eventFor = eventsIn(meeting, wallAt)
  return [
    { to: 'screens', event: eventFor(null) },
    ...Array.from(meeting.attendees.keys(), (member) => ({ to: [member], event: eventFor(member) })),
  ]
}

/** The part of an assembly that manages the speaker, the queue and speaking times. */
export const floor: Part<'floor'> = {
  commands: floorCommands,
  decide(meeting, by, command, now) {
    const made = decideFloor(floorIn(meeting), by, command, now)
    if (isRejection(made)) return made
    const { lines, write, facts } = made
    return facts.length === 0 ? changeIn('floor', lines) : changeIn('floor', lines, write, ...facts)
  },
  build: buildFloor,
  pack: packFloor,
  apply({ assembly }, fact, now) {
    const { floor } = assembly.parts
    if (fact.type === 'part' && fact.part === 'floor') return applyToFloor(floor, fact.fact, now)
    if (fact.type === 'stateChanged') floor.news = 'urgent'
    // The queue depends on who is here or asleep, and its order on who has spoken on the item.
    const isSeen = ['joined', 'departed', 'gone', 'part'].includes(fact.type)
    if (isSeen && floor.requests.size > 0 && floor.news === 'none') floor.news = 'some'
  },
  due({ assembly }) {
    const { news, toldAt } = assembly.parts.floor
    if (news === 'none') return null
    return {
      at: news === 'urgent' ? -Infinity : toldAt + tellEveryMs,
      change: () => changeIn('floor', [], undefined, { type: 'floorTold' }),
    }
  },
  tell: (meeting, fact, wallAt) =>
    fact.type === 'part' && fact.part === 'floor' && fact.fact.type === 'floorTold'
      ? tellFloor(meeting, wallAt)
      : [],
  greet(meeting, wallAt) {
    const eventFor = eventsIn(meeting, wallAt)
    return (member) => [eventFor(member)]
  },
}
