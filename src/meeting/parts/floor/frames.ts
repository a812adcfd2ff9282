import type { Millis } from '../../../hub/telling.ts'
import type { MemberId } from '../../model/member.ts'
import { earlierRequests, type InFloor, waitingIn } from './commands.ts'
import type { FloorData, RequestKind } from './data.ts'
import { defaultFloor } from './rules.ts'
import { leftOf } from './state.ts'

/** Only this many waiting speakers are named, because everybody gets the list and everybody may be on it. */
const maxNamed = 20

const noOne = { yourPlace: null, yourKinds: [], yourHand: null } satisfies Partial<FloorData>

/**
 * Returns a lookup of the floor data for a member or a screen (null). Those who neither wait nor showed a hand share
 * one object, which is encoded once.
 */
export function floorDataIn(meeting: InFloor, now: Millis): (member: MemberId | null) => FloorData {
  const { floor, rules = defaultFloor, state } = meeting
  const isOpen = state === 'open'
  const waiting = isOpen ? waitingIn(meeting) : []
  const leftOver = new Set(earlierRequests(meeting))
  const earlier = waiting.filter(({ number }) => leftOver.has(number)).length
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
    queue: waiting.slice(0, maxNamed),
    waiting: waiting.length,
    ...(earlier > 0 && { earlier }),
    open: floor.isOpen,
    called: isOpen && rules.mode === 'called',
    hands: hands && { question: hands.question, yes, no: shown.length - yes },
    ...noOne,
  }
  const places = new Map<MemberId, { yourPlace: number; yourKinds: RequestKind[] }>()
  for (const [index, { user, kind }] of waiting.entries()) {
    const known = places.get(user)
    if (known) known.yourKinds.push(kind)
    else places.set(user, { yourPlace: index + 1, yourKinds: [kind] })
  }
  return (member) => {
    const place = member === null ? undefined : places.get(member)
    const hand = member === null ? undefined : hands?.shown.get(member)
    return place || hand !== undefined ? { ...forAll, ...place, yourHand: hand ?? null } : forAll
  }
}
