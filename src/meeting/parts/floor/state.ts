import type { Millis } from '../../../hub/telling.ts'
import type { MemberId } from '../../model/member.ts'
import { isInHall } from './data.ts'
import type { FloorFact, StoredFloor } from './facts.ts'
import type { Floor, SpeakingTime } from './types.ts'

const nothing: StoredFloor = { requests: [], last: 0, speech: null, turns: [], isOpen: true, hands: null }

const timeOf = (leftMs: number | null, isPaused: boolean, now: Millis): SpeakingTime =>
  leftMs === null
    ? { type: 'unlimited' }
    : isPaused
      ? { type: 'paused', leftMs }
      : { type: 'running', until: now + leftMs }

/** The remaining milliseconds; negative once the time is up, null if there is no limit. */
export const leftOf = (time: SpeakingTime, now: Millis): number | null =>
  time.type === 'unlimited' ? null : time.type === 'paused' ? time.leftMs : Math.round(time.until - now)

function addTurns({ turns }: Pick<Floor, 'turns'>, user: MemberId, item: number | null, count = 1): void {
  const onItem = turns.get(item) ?? new Map<MemberId, number>()
  turns.set(item, onItem.set(user, (onItem.get(user) ?? 0) + count))
}

export function buildFloor(stored: StoredFloor = nothing, now: Millis): Floor {
  const { requests, last, speech, turns, isOpen, seconds = null, hands } = stored
  const floor: Floor = {
    requests: new Map(requests.map((request) => [request.number, request])),
    last,
    speech: speech && { request: speech.request, time: timeOf(speech.leftMs, speech.isPaused, now) },
    turns: new Map(),
    guests: new Map(stored.guests),
    isOpen,
    ...(seconds !== null && { seconds }),
    hands: hands && { question: hands.question, shown: new Map(hands.shown) },
    // Clients may have missed the last stored change.
    news: last > 0 || hands || !isOpen || seconds !== null ? 'some' : 'none',
    toldAt: -Infinity,
  }
  for (const [user, item, count] of turns) addTurns(floor, user, item, count)
  return floor
}

export const packFloor = (
  { requests, last, speech, turns, guests, isOpen, seconds, hands }: Floor,
  now: Millis,
): StoredFloor => ({
  requests: Array.from(requests.values()),
  last,
  speech: speech && {
    request: speech.request,
    leftMs: leftOf(speech.time, now),
    isPaused: speech.time.type === 'paused',
  },
  turns: Array.from(turns, ([item, users]) =>
    Array.from(users, ([user, count]): [number, number | null, number] => [user, item, count]),
  ).flat(),
  ...(guests.size > 0 && { guests: Array.from(guests) }),
  isOpen,
  ...(seconds !== undefined && { seconds }),
  hands: hands && { question: hands.question, shown: Array.from(hands.shown) },
})

/** Applies a fact to the floor. Chairs' actions are sent at once; raised hands are frequent and can wait. */
export function applyToFloor(floor: Floor, fact: FloorFact, now: Millis): void {
  if (fact.type === 'floorTold') return void Object.assign(floor, { news: 'none', toldAt: now })
  const canWait = fact.type === 'requested' || fact.type === 'withdrawn' || fact.type === 'handShown'
  if (!canWait || floor.news === 'none') floor.news = canWait ? 'some' : 'urgent'
  switch (fact.type) {
    case 'requested':
      floor.requests.set(fact.request.number, fact.request)
      if (isInHall(fact.request.user)) floor.guests.set(fact.request.name, fact.request.user)
      floor.last = Math.max(floor.last, fact.request.number)
      return
    case 'withdrawn':
      for (const number of fact.requests) floor.requests.delete(number)
      return
    case 'called': {
      const { request, item, leftMs } = fact
      floor.requests.delete(request.number)
      floor.last = Math.max(floor.last, request.number)
      floor.speech = { request, time: timeOf(leftMs, false, now) }
      if (request.kind !== 'order') addTurns(floor, request.user, item)
      return
    }
    case 'speechEnded':
      floor.speech = null
      return
    case 'timed':
      if (floor.speech) floor.speech.time = timeOf(fact.leftMs, fact.isPaused, now)
      return
    case 'listSet':
      floor.isOpen = fact.isOpen
      return
    case 'timeSet':
      floor.seconds = fact.seconds
      return
    case 'handsAsked':
      floor.hands = fact.question === null ? null : { question: fact.question, shown: new Map() }
      return
    case 'handShown':
      floor.hands?.shown.set(fact.user, fact.isYes)
  }
}
