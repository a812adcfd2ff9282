import type { Millis } from '../../../hub/telling.ts'
import type { MemberId } from '../../model/member.ts'
import { earlierRequests, type InFloor, waitingIn } from './commands.ts'
import type { FloorData, QueueData, Request } from './data.ts'
import { defaultFloor } from './rules.ts'
import { leftOf } from './state.ts'

/** Only this many waiting speakers are named, because everybody gets the list and everybody may be on it. */
const maxNamed = 20

/** The queue as all see it, and as each of those in it does. */
type Queue = Readonly<{ forAll: QueueData; forWaiting: ReadonlyMap<MemberId | null, QueueData> }>

function queueOf(waiting: readonly Request[], leftOver: ReadonlySet<number>): Queue {
  const earlier = waiting.filter(({ number }) => leftOver.has(number)).length
  const forAll: QueueData = {
    queue: waiting.slice(0, maxNamed),
    waiting: waiting.length,
    ...(earlier > 0 && { earlier }),
    yourPlace: null,
    yourKinds: [],
  }
  const forWaiting = new Map<MemberId, QueueData>()
  for (const [index, { user, kind }] of waiting.entries()) {
    const known = forWaiting.get(user)
    if (known) known.yourKinds.push(kind)
    else forWaiting.set(user, { ...forAll, yourPlace: index + 1, yourKinds: [kind] })
  }
  return { forAll, forWaiting }
}

/**
 * Returns a lookup of the floor data for a member or a screen (null). Those who neither wait nor showed a hand share
 * one object, which is encoded once.
 */
export function floorDataIn(meeting: InFloor, now: Millis): (member: MemberId | null) => FloorData {
  const { floor, rules = defaultFloor, state } = meeting
  const isOpen = state === 'open'
  const leftOver = new Set(earlierRequests(meeting))
  const present = queueOf(isOpen ? waitingIn(meeting) : [], leftOver)
  const whole = queueOf(isOpen ? waitingIn(meeting, { withSleepers: true }) : [], leftOver)
  const hasSleepers = whole.forAll.waiting > present.forAll.waiting
  const speech = isOpen ? floor.speech : null
  const hands = isOpen ? floor.hands : null
  const shown = Array.from(hands?.shown.values() ?? [])
  const yes = shown.filter((isYes) => isYes).length
  const forAll: FloorData = {
    speaker: speech && {
      ...speech.request,
      left: leftOf(speech.time, now),
      paused: speech.time.type === 'paused',
    },
    ...present.forAll,
    ...(hasSleepers && { withSleepers: whole.forAll }),
    open: floor.isOpen,
    ...(floor.seconds !== undefined && { seconds: floor.seconds }),
    called: isOpen && rules.mode === 'called',
    hands: hands && { question: hands.question, yes, no: shown.length - yes },
    yourHand: null,
  }
  return (member) => {
    const own = whole.forWaiting.get(member)
    const hand = member === null ? undefined : hands?.shown.get(member)
    if (!own && hand === undefined) return forAll
    return {
      ...forAll,
      ...present.forWaiting.get(member),
      ...(hasSleepers && own && { withSleepers: own }),
      yourHand: hand ?? null,
    }
  }
}
