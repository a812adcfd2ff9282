import assert from 'node:assert/strict'
import { test } from 'node:test'
import { houseRules } from '../../../../test/support/assembly.ts'
import { assemblyWith, attendeeOf, bob, eve } from '../../../../test/support/view.ts'
import { isRejection } from '../../../hub/rejection.ts'
import type { Attendee } from '../../model/view.ts'
import { decideFloor, type InFloor, waitingIn } from './commands.ts'
import { floorDataIn } from './frames.ts'
import { defaultFloor, type FloorRules } from './rules.ts'
import { silenceOf } from './silence.ts'
import { applyToFloor, buildFloor, packFloor } from './state.ts'
import type { FloorCommand } from './types.ts'
import { goTo, motion, open, restart, testMeetings } from '../../../../test/support/meeting-rows.ts'

const ada = attendeeOf(1, { admin: false })
const chair = attendeeOf(9, { name: 'Cleo', admin: true })
const people = [ada, bob, eve, chair]

/** A meeting in which only the floor matters, with a manual clock. */
class Evening {
  readonly meeting: InFloor
  now = 1000

  constructor(rules: Partial<FloorRules> = {}) {
    this.meeting = {
      state: 'open',
      attendees: new Map(people.map((one) => [one.id, one])),
      floor: buildFloor(undefined, this.now),
      item: null,
      rules: { mode: 'free', quietFirst: false, seconds: {}, ...rules },
    }
  }

  /** Returns the command's record lines, or the reason for its refusal. */
  do(by: Attendee, command: FloorCommand): string[] | string {
    const made = decideFloor(this.meeting, by, command, this.now)
    if (isRejection(made)) return made.text
    for (const fact of made.facts) applyToFloor(this.meeting.floor, fact, this.now)
    return made.lines.map(({ text }) => text)
  }

  raise(
    by: Attendee,
    kind: 'speak' | 'order' | 'reply' | 'question' = 'speak',
    note = '',
  ): string[] | string {
    return this.do(by, { type: 'raise', kind, note })
  }

  call(user: number | null = null): string[] | string {
    return this.do(chair, { type: 'call', user })
  }

  get order(): string {
    return waitingIn(this.meeting)
      .map(({ name, kind }) => `${name} ${kind}`)
      .join(', ')
  }
}

test('points of order come first, then replies to the speaker, then all others in the order of their requests', () => {
  const evening = new Evening()
  assert.deepEqual(evening.raise(ada), [])
  assert.equal(evening.raise(ada), 'You have asked already')
  assert.equal(evening.raise(bob, 'reply'), 'Nobody has the floor')
  assert.deepEqual(evening.call(), ['Ada has the floor'])
  assert.equal(evening.call(), 'There is nobody on the list')
  evening.raise(eve, 'question')
  evening.raise(chair)
  evening.raise(bob, 'reply')
  assert.deepEqual(evening.raise(eve, 'order', 'the vote'), ['Eve raised a point of order: the vote'])
  assert.equal(evening.order, 'Eve order, Bob reply, Eve question, Cleo speak')
  // The chair is free to call others.
  assert.deepEqual(evening.call(chair.id), ['Cleo has the floor'])
  assert.equal(evening.order, 'Eve order, Bob reply, Eve question')
})

test('under some rules those who have spoken least come first; a point of order does not count as a speech', () => {
  const evening = new Evening({ quietFirst: true })
  evening.raise(bob, 'order')
  evening.call()
  evening.raise(ada)
  evening.call()
  evening.do(chair, { type: 'endSpeech' })
  evening.raise(ada)
  evening.raise(eve)
  evening.raise(bob)
  assert.equal(evening.order, 'Eve speak, Bob speak, Ada speak')
  evening.meeting.item = 2
  assert.equal(evening.order, 'Ada speak, Eve speak, Bob speak', 'each item begins anew')
})

test('a closed list still accepts points of order, and people whom the chair adds', () => {
  const evening = new Evening()
  evening.do(chair, { type: 'setList', isOpen: false })
  assert.equal(evening.raise(ada), 'The list of speakers is closed')
  assert.deepEqual(evening.raise(ada, 'order'), ['Ada raised a point of order'])
  assert.deepEqual(evening.do(chair, { type: 'enqueue', user: bob.id, kind: 'speak' }), [])
  assert.equal(evening.do(chair, { type: 'enqueue', user: 77, kind: 'speak' }), 'There is no such member')
  assert.equal(evening.order, 'Ada order, Bob speak')
})

test('a hand can be lowered by its owner and by chairs', () => {
  const evening = new Evening()
  evening.raise(ada)
  evening.raise(ada, 'question')
  assert.equal(evening.do(bob, { type: 'lower', user: ada.id, kind: null }), 'Permission denied')
  evening.do(ada, { type: 'lower', user: null, kind: 'speak' })
  assert.equal(evening.order, 'Ada question')
  evening.do(chair, { type: 'lower', user: ada.id, kind: null })
  assert.equal(evening.order, '')
  assert.deepEqual(evening.do(ada, { type: 'lower', user: null, kind: null }), [])
})

test('a speech has a timer, which stops during a pause and continues after a restart', () => {
  const evening = new Evening({ seconds: { speak: 60 } })
  const { meeting } = evening
  const left = (): number | null | undefined => floorDataIn(meeting, evening.now)(null).speaker?.left
  assert.equal(evening.do(chair, { type: 'pause', isPaused: true }), 'Nobody has the floor')
  evening.raise(ada)
  evening.call()
  evening.now += 20_000
  assert.equal(left(), 40_000)
  evening.do(chair, { type: 'pause', isPaused: true })
  evening.now += 500_000
  assert.equal(left(), 40_000)
  const stored = packFloor(meeting.floor, evening.now)
  evening.now = 5
  meeting.floor = buildFloor(stored, evening.now)
  assert.equal(meeting.floor.news, 'some', 'clients may not have been told yet')
  evening.do(chair, { type: 'pause', isPaused: false })
  evening.now += 41_000
  assert.equal(left(), -1000, 'nobody is cut off')
  assert.equal(evening.do(bob, { type: 'endSpeech' }), 'Permission denied')
  assert.deepEqual(evening.do(ada, { type: 'endSpeech' }), [])
  evening.raise(bob, 'question')
  evening.call()
  assert.equal(left(), null)
  assert.equal(evening.do(chair, { type: 'pause', isPaused: true }), 'This speech has no time limit')
})

test('a member who loses the connection keeps their place, but is not listed meanwhile', () => {
  const evening = new Evening()
  const { meeting } = evening
  for (const one of [ada, bob, eve]) evening.raise(one)
  meeting.attendees.delete(ada.id)
  assert.equal(evening.order, 'Bob speak, Eve speak')
  assert.equal(floorDataIn(meeting, 0)(eve.id).yourPlace, 2)
  meeting.attendees.set(ada.id, ada)
  assert.equal(evening.order, 'Ada speak, Bob speak, Eve speak')
})

test('a member whose phone is asleep stays in the queue that pages show, and can be called', () => {
  const evening = new Evening()
  const { meeting } = evening
  for (const one of [ada, bob, eve]) evening.raise(one)
  assert.equal(floorDataIn(meeting, 0)(eve.id).withSleepers, undefined)
  for (const { id } of [ada, bob]) meeting.attendees.delete(id)
  meeting.isAsleep = (member) => member === ada.id
  const dataFor = floorDataIn(meeting, 0)
  const seen = ({ queue, yourPlace }) => [queue.map(({ name }) => name).join(), yourPlace]
  assert.deepEqual([dataFor(eve.id), dataFor(eve.id).withSleepers, dataFor(null).withSleepers].map(seen), [
    ['Eve', 1],
    ['Ada,Eve', 2],
    ['Ada,Eve', null],
  ])
  assert.deepEqual(evening.call(ada.id), ['Ada has the floor'])
})

test('a show of hands counts each hand once', () => {
  const evening = new Evening()
  const show = (by: Attendee, isYes: boolean) => evening.do(by, { type: 'showHand', isYes })
  assert.equal(show(ada, true), 'Nobody asks for a show of hands')
  assert.equal(evening.do(ada, { type: 'askHands', question: 'A break?' }), 'Permission denied')
  assert.deepEqual(evening.do(chair, { type: 'askHands', question: 'A break?' }), [])
  show(ada, true)
  show(ada, false)
  show(bob, true)
  const { hands, yourHand } = floorDataIn(evening.meeting, 0)(ada.id)
  assert.deepEqual([hands, yourHand], [{ question: 'A break?', yes: 1, no: 1 }, false])
  evening.do(chair, { type: 'askHands', question: null })
  assert.equal(floorDataIn(evening.meeting, 0)(ada.id).hands, null)
})

test('everybody is sent the first twenty in the queue, and their own place', () => {
  const evening = new Evening()
  const many = Array.from({ length: 50 }, (_, index) => attendeeOf(100 + index, { name: `N${index}` }))
  for (const one of many) {
    evening.meeting.attendees.set(one.id, one)
    evening.raise(one)
  }
  const tell = floorDataIn(evening.meeting, 0)
  assert.deepEqual([tell(null).queue.length, tell(null).waiting], [20, 50])
  assert.deepEqual([tell(149).yourPlace, tell(149).yourKinds], [50, ['speak']])
  assert.equal(tell(ada.id), tell(null), 'one object for all who do not wait')
})

test('outside an open meeting the floor cannot be requested, and nothing of it is shown', () => {
  const evening = new Evening()
  evening.raise(ada)
  evening.call()
  evening.meeting.state = 'finished'
  assert.equal(evening.raise(bob), 'Meeting is not open')
  assert.equal(floorDataIn(evening.meeting, 0)(null).speaker, null)
})

test('if speakers are called, only the speaker, chairs and secretaries can write in an open meeting', () => {
  const evening = new Evening()
  evening.raise(ada)
  evening.call()
  const assembly = assemblyWith({
    rules: { ...houseRules, floor: { ...defaultFloor, mode: 'called' } },
    parts: { office: [{ user: bob.id, name: bob.name, role: 'secretary' }] },
  })
  assembly.parts.floor = evening.meeting.floor
  const silent = 'Raise your hand: only who has the floor may write now'
  assert.deepEqual(
    people.map((one) => silenceOf({ assembly, state: 'open' }, one, 'Hear, hear')?.text),
    [undefined, undefined, silent, undefined],
  )
  assert.equal(silenceOf({ assembly, state: 'open' }, eve, 'Hand!'), null)
  assert.equal(silenceOf({ assembly, state: 'pending' }, eve, 'Hello'), null)
})

const lowerEarlier = { type: 'lower', earlier: true }

testMeetings(
  'a chair clears the hands of earlier items, and no others',
  [motion('Roof'), motion('Fees'), open, goTo(1), { type: 'raise', as: 2 }],
  [
    [lowerEarlier, { raised: [2] }],
    [restart, lowerEarlier, { raised: [2] }],
    [{ type: 'amend', item: 1, text: 'We tile.' }, goTo(3), lowerEarlier, { raised: [2] }],
    [goTo(2), { type: 'raise', as: 3 }, lowerEarlier, { raised: [3] }],
    [{ type: 'raise', as: 3, kind: 'order' }, goTo(2), lowerEarlier, { raised: [3] }],
    [goTo(2), (meeting) => meeting.go(2, 'lost'), lowerEarlier, { raised: [] }],
    [goTo(2), { ...lowerEarlier, as: 3 }, 'notPermitted'],
  ],
  ({ meeting }) => ({
    raised: Array.from(meeting.view.assembly.parts.floor.requests.values(), ({ user }) => user),
  }),
)
