import assert from 'node:assert/strict'
import { test } from 'node:test'
import { noticesOf } from './notices.ts'
import type { Frame, Line, Poll, Welcome } from './protocol.ts'
import { isFinal, retryDelay } from './protocol.ts'
import { look } from '../kit/talk/reading.ts'
import * as states from './state.ts'
import type { State } from './state.ts'

const ada = { id: 117, name: 'Ada', color: '4' }
const ben = { id: 120, name: 'Ben', color: '7' }
const now = 1_773_514_931_123

const line = (id: number, message: string, from = ben): Line => ({
  id,
  time: '19:02:11',
  date: '2026-03-14',
  from: from.id,
  fromname: from.name,
  color: from.color,
  message,
})

const poll = (id: number, more: Partial<Poll> = {}): Poll => ({
  id,
  question: `Question ${id}?`,
  answers: ['Yes', 'No'],
  tally: [0, 0],
  voted: null,
  closesAt: now + 60_000,
  now,
  ...more,
})

const welcome = (more: Partial<Welcome> = {}): Frame => ({
  type: 'welcome',
  data: {
    now,
    timezone: 'Europe/Paris',
    utcOffset: 3600,
    you: ada,
    meeting: { id: 11, name: 'Assembly', state: 'open', admins: [117] },
    vote: null,
    result: null,
    rememberedSeconds: 3600,
    limits: {
      message: 10_000,
      question: 500,
      answer: 200,
      answers: 5,
      minutes: 120,
      burst: 20,
      perSecond: 5,
    },
    ...more,
  },
})

const dayOf = (instant: number): string => new Date(instant).toISOString().slice(0, 10)
const take = (state: State, ...frames: Frame[]): State =>
  frames.reduce((before, frame) => states.receive(before, frame, now, dayOf), state)
const fresh = (): State => states.firstState({ queue: [], refusals: [], seen: null, looking: true })
const entry = (current: Poll | null, more: Partial<Welcome> = {}, lines: Line[] = []): Frame[] => [
  welcome(more),
  { type: 'users', data: { users: [ada, ben] } },
  { type: 'poll', data: null },
  ...(current ? [{ type: 'poll', data: current } as const] : []),
  { type: 'messages', data: lines },
]
const lose = (state: State): State => states.disconnected(state, 1006, now + 1000, false)

test('a join delivers who is present, the messages so far, and the member’s own vote', () => {
  const state = take(fresh(), ...entry(poll(8, { tally: [0, 1] }), { vote: 1 }, [line(1, 'Hello')]))
  assert.equal(state.phase.type, 'in')
  assert.deepEqual([...state.people.keys()], [117, 120])
  assert.equal(states.ownVote(state), 1)
  assert.equal(states.isChair(state), true)
  assert.equal(state.log.last, 1)
})

test('a line that arrives twice is shown once, and the log continues after a gap in the ids', () => {
  const state = take(fresh(), ...entry(null, {}, [line(1, 'a'), line(5, 'b')]))
  const after = take(state, { type: 'messages', data: [line(1, 'a'), line(5, 'b'), line(9, 'c')] })
  assert.deepEqual(
    after.log.chunks.flatMap(({ lines }) => lines.map(({ id }) => id)),
    [1, 5, 9],
  )
  assert.equal(take(after, { type: 'message', data: line(9, 'c') }).log, after.log)
})

test('during a rejoin the poll stays as it was, and is not treated as new afterwards', () => {
  const inside = take(fresh(), ...entry(poll(8)))
  const frames = entry(poll(8, { tally: [3, 0] }), { vote: 0 })
  let state = lose(inside)
  for (const frame of frames) {
    const next = take(state, frame)
    assert.equal(next.poll?.id, 8, frame.type)
    assert.deepEqual(noticesOf(state, next), [])
    state = next
  }
  assert.deepEqual(state.poll?.tally, [3, 0])
  // After a database outage: the frames of a join, without a welcome.
  const anew = take(state, { type: 'poll', data: null }, { type: 'poll', data: poll(8) })
  assert.equal(states.ownVote(anew), 0)
  assert.deepEqual(noticesOf(state, anew), [])
})

test('a new poll is announced, and has no vote yet', () => {
  const state = take(fresh(), ...entry(poll(8), { vote: 1 }))
  const next = take(
    state,
    { type: 'pollend', data: { id: 8, question: 'q', answers: ['a', 'b'], tally: [0, 1], ending: 'time' } },
    { type: 'poll', data: null },
    { type: 'poll', data: poll(9) },
  )
  assert.equal(states.ownVote(next), null)
  assert.deepEqual(
    noticesOf(state, next).map(({ type }) => type),
    ['pollBegan', 'pollEnded'],
  )
})

test('a command stays queued until it is answered, and is resent with its id after a lost connection', () => {
  let state = take(fresh(), ...entry(null))
  state = states.command(state, 'one', { type: 'message', message: 'Hello' }, now)
  state = lose({ ...state, queue: state.queue.map((one) => ({ ...one, onWire: true, sentAt: now })) })
  assert.deepEqual(
    state.queue.map(({ id, onWire, asks }) => ({ id, onWire, asks })),
    [{ id: 'one', onWire: false, asks: false }],
  )
  state = take(state, ...entry(null), { type: 'ack', data: { id: 'one', now } })
  assert.deepEqual(state.queue, [])
})

test('a vote is shown as cast when it is acknowledged, and dropped when its poll is over', () => {
  let state = take(fresh(), ...entry(poll(8)))
  const vote = { type: 'vote', poll: 8, question: 'Question 8?', vote: 1 } as const
  state = states.command(state, 'v', vote, now)
  assert.equal(states.ownVote(state), null)
  assert.equal(states.pendingVote(state), 1)
  const cast = take(state, { type: 'ack', data: { id: 'v', now } })
  assert.equal(states.ownVote(cast), 1)
  assert.equal(states.pendingVote(cast), null)
  assert.equal(take(lose(state), ...entry(poll(8))).queue.length, 1)
})

test('an unsent vote that is too late is reported; for a sent one the server decides whether it counted', () => {
  const vote = { type: 'vote', poll: 8, question: 'Question 8?', vote: 1 } as const
  const ended: Frame = {
    type: 'pollend',
    data: { id: 8, question: 'Question 8?', answers: ['Yes', 'No'], tally: [0, 1], ending: 'voted' },
  }
  const unsent = states.command(take(fresh(), ...entry(poll(8))), 'v', vote, now)
  for (const frames of [entry(poll(9)), entry(null), [ended, { type: 'poll', data: null } as const]]) {
    const late = take(lose(unsent), ...frames)
    assert.deepEqual(late.queue, [])
    assert.equal(late.refusals[0]?.code, 'tooLate')
  }
  // The last vote: the end of the poll arrives before the vote's acknowledgement.
  const sent = {
    ...unsent,
    queue: unsent.queue.map((one) => ({ ...one, onWire: true, sentAt: now })),
  }
  const over = take(sent, ended, { type: 'poll', data: null })
  assert.equal(over.queue.length, 1)
  const answered = take(over, { type: 'ack', data: { id: 'v', now } })
  assert.deepEqual([answered.queue, answered.refusals], [[], []])
  assert.equal(take(lose(over), ...entry(null)).queue.length, 1)
})

test('the refusal to open an urn goes once the urn is open', () => {
  const papers = poll(8, { phase: 'papers' })
  const asked = states.command(take(fresh(), ...entry(papers)), 'one', { type: 'openurn', poll: 8 }, now)
  const refused = take(asked, { type: 'error', msg: 'Too few', id: 'one' }, { type: 'poll', data: papers })
  assert.equal(refused.refusals.length, 1)
  assert.deepEqual(take(refused, { type: 'poll', data: poll(8, { phase: 'urn' }) }).refusals, [])
})

test('a refusal names the refused command; a retryable command waits', () => {
  let state = take(fresh(), ...entry(null))
  state = states.command(state, 'one', { type: 'message', message: 'Hello' }, now)
  const later = take(state, { type: 'error', msg: 'busy', id: 'one', again: true })
  assert.ok((later.queue[0]?.waitUntil ?? 0) > now)
  assert.deepEqual(later.refusals, [])
  const refused = take(state, { type: 'error', msg: 'Permission denied', id: 'one' })
  assert.deepEqual(refused.queue, [])
  assert.deepEqual(
    refused.refusals.map(({ text, command }) => ({ text, command })),
    [{ text: 'Permission denied', command: { type: 'message', message: 'Hello' } }],
  )
  assert.equal(take(state, { type: 'error', msg: 'Invalid JSON' }).queue.length, 1)
})

test('the unread mark moves to where the reader stopped looking, and stays put while they look', () => {
  let state = take(fresh(), ...entry(null, {}, [line(1, 'a'), line(2, 'b')]))
  assert.deepEqual([state.seen, state.unseen], [null, 0])
  state = look(state, false)
  state = take(state, { type: 'message', data: line(3, 'c') }, { type: 'message', data: line(4, 'd', ada) })
  assert.deepEqual([state.seen, state.unseen], [2, 1])
  state = look(state, true)
  assert.deepEqual([state.seen, state.unseen], [2, 0])
  assert.equal(look(state, false).seen, 4)
})

test('after a reload, lines that arrived meanwhile are new; on the first visit none are', () => {
  const lines = [line(1, 'a'), line(2, 'b'), line(3, 'c')]
  const again = states.firstState({ queue: [], refusals: [], seen: 1, looking: false })
  assert.equal(take(again, ...entry(null, {}, lines)).unseen, 2)
  const first = states.firstState({ queue: [], refusals: [], seen: null, looking: false })
  assert.equal(take(first, ...entry(null, {}, lines)).unseen, 0)
})

test('earlier lines go before the log, once; those not seen before a reload are unread, and none is announced', () => {
  const earlier = (more: boolean, ...ids: number[]): Frame => ({
    type: 'earlier',
    data: { lines: ids.map((id) => line(id, 'a')), more },
  })
  const reloaded = states.firstState({ queue: [], refusals: [], seen: 3, looking: false })
  const newest = take(reloaded, ...entry(null).toSpliced(-1, 0, earlier(true, 5, 6)))
  assert.deepEqual([newest.phase.type, newest.log.last, newest.unseen, newest.hasEarlier], ['in', 6, 2, true])
  const all = take(newest, earlier(true, 3, 4), earlier(false, 1, 2), earlier(true, 3, 4))
  assert.deepEqual(
    all.log.chunks.flatMap(({ lines }) => lines.map(({ id }) => id)),
    [1, 2, 3, 4, 5, 6],
  )
  assert.deepEqual([all.log.last, all.log.count, all.unseen, all.hasEarlier], [6, 6, 3, false])
  assert.deepEqual(noticesOf(newest, all), [])
  assert.equal(take(newest, earlier(false)).hasEarlier, false)
})

test('a poll is counted down by the page’s own clock, whatever the server’s clock says', () => {
  let state = take(fresh(), ...entry(null))
  // The page is one second old.
  const hear = (steady: number, more: Partial<Poll>): number => {
    state = states.receive(state, { type: 'poll', data: poll(8, more) }, steady, dayOf)
    return state.pollEndsAt - steady
  }
  assert.equal(hear(1000, {}), 60_000)
  assert.equal(hear(11_000, { now: now + 10_000 }), 50_000)
  assert.equal(hear(13_000, { now: now + 11_900 }), 48_000, 'what was delayed makes it no longer')
  assert.equal(hear(13_900, { now: now + 13_000 }), 47_000, 'and what was delayed less is right')
  const hour = 3_600_000
  assert.equal(hear(14_900, { now: now + 14_000 + hour, closesAt: now + 60_000 + hour }), 46_000)
  assert.equal(hear(15_900, { now: now + 15_000 - hour, closesAt: now + 60_000 - hour }), 45_000)
  // The chair extends the poll by ten minutes.
  assert.equal(hear(16_000, { now: now + 16_000, closesAt: now + 660_000 }), 644_000)
})

test('a poll keeps counting down while the page’s clock is stopped during a sleep', () => {
  let state = states.receive(fresh(), welcome(), 1000, dayOf)
  for (const frame of entry(poll(8)).slice(1)) state = states.receive(state, frame, 1000, dayOf)
  assert.equal(state.pollEndsAt, 61_000)
  assert.equal(states.afterWake(state, 6000, now + 5000).pollEndsAt, 61_000, 'it has gone on')
  const awake = states.afterWake(state, 6000, now + 35_000)
  assert.equal(awake.pollEndsAt, 31_000)
  assert.equal(states.momentAt(awake, 6000).server, now + 35_000)
})

test('the close code decides whether the page reconnects', () => {
  const state = take(fresh(), ...entry(null))
  for (const code of [1006, 1012, 4000, 4001])
    assert.equal(states.disconnected(state, code, now, false).phase.type, 'waiting')
  const ended = states.disconnected(
    take(state, { type: 'disconnect', data: line(-1, 'kicked') }),
    4505,
    now,
    false,
  )
  assert.deepEqual(ended.phase, { type: 'ended', code: 4505, text: 'kicked' })
  assert.equal(
    states.disconnected({ ...state, phase: { type: 'left' } }, 1000, now, false).phase.type,
    'left',
  )
  assert.equal(isFinal(4499) || isFinal(5000), false)
})

test('the delay between reconnection attempts grows, up to about ten seconds', () => {
  const delays = Array.from({ length: 8 }, (_, attempt) => retryDelay(attempt, () => 0.5))
  assert.deepEqual(
    delays,
    delays.toSorted((a, b) => a - b),
  )
  assert.equal(delays[0], 1000)
  assert.equal(delays.at(-1), 10_000)
  assert.ok(retryDelay(0, () => 0) >= 750 && retryDelay(20, () => 1) <= 12_500)
})

test('an unknown frame and an unknown field change nothing', () => {
  const state = take(fresh(), ...entry(null))
  assert.equal(take(state, { type: 'later', data: 1 } as unknown as Frame), state)
})

test('only chairs know whose vote is missing', () => {
  const missing = (voted: number[] | null) =>
    states.missingVoters(take(fresh(), ...entry(poll(8, { voted }))))
  assert.deepEqual(missing([117]), [ben])
  assert.equal(missing(null), null)
})

test('refused messages are never lost, however many there are', () => {
  let state = take(fresh(), ...entry(null))
  for (let n = 0; n < 20; n++) {
    state = states.command(state, `m${n}`, { type: 'message', message: `line ${n}` }, now)
    state = states.command(state, `k${n}`, { type: 'kick', user: n, canrejoin: true }, now)
    for (const id of [`m${n}`, `k${n}`]) state = take(state, { type: 'error', msg: 'refused', id })
  }
  const of = (type: string) => state.refusals.filter(({ command }) => command?.type === type).length
  assert.deepEqual([state.queue.length, of('message'), of('kick')], [0, 20, 3])
  const reloaded = states.firstState({ ...state, queue: [], looking: true })
  assert.equal(reloaded.refusals, state.refusals)
})

test('the refusal of a discarded command is ignored', () => {
  const state = take(fresh(), ...entry(null))
  for (const again of [true, false])
    assert.equal(take(state, { type: 'error', msg: 'busy', id: 'gone', again }), state)
})

test('a command that does not get through is reported once', () => {
  let state = states.command(take(fresh(), ...entry(null)), 'm', { type: 'message', message: 'Hello' }, now)
  const told: number[] = []
  for (let n = 0; n < 5; n++) {
    const next = take(state, { type: 'error', msg: 'busy', id: 'm', again: true })
    told.push(noticesOf(state, next).filter(({ type }) => type === 'trouble').length)
    state = next
  }
  assert.deepEqual(told, [0, 0, 1, 0, 0])
})

test('in an assembly a member is asked for each vote they hold, and each vote is sent separately', () => {
  const vote = (of: number, answer: number | null) =>
    ({ for: of, name: '', state: answer === null ? 'open' : 'cast', answer }) as const
  const question = poll(8, { number: 1, kind: 'motion', mode: 'named' })
  const held = {
    principal: 130,
    principalName: 'Eve',
    holder: 117,
    holderName: 'Ada',
    source: 'self',
  } as const
  const asked = take(
    fresh(),
    ...entry(question),
    { type: 'mandates', data: [{ ...held, counts: true }] },
    { type: 'votes', data: { poll: 8, votes: [vote(117, null), vote(130, null)] } },
  )
  assert.equal(states.isAsked(asked), true)
  const cast = { type: 'vote', poll: 8, question: question.question, vote: 1 } as const
  const both = states.command(
    states.command(asked, 'own', cast, now),
    'for',
    { ...cast, vote: 0, for: 130 },
    now,
  )
  assert.deepEqual([states.pendingVote(both), states.pendingVote(both, 130)], [1, 0])
  // A queued vote is replaced by a later one for the same member.
  const changed = states.command(both, 'again', { ...cast, for: 130 }, now)
  assert.deepEqual(
    changed.queue.map(({ id }) => id),
    ['own', 'again'],
  )
  const done = take(both, { type: 'votes', data: { poll: 8, votes: [vote(117, 1), vote(130, 0)] } })
  assert.equal(states.isAsked(done), false)
  // A member without a vote is not asked, and a member who rejoins without a proxy holds none.
  assert.equal(states.isAsked(take(asked, { type: 'votes', data: { poll: 8, votes: [] } })), false)
  assert.deepEqual(take(asked, ...entry(question)).mandates, [])
})
