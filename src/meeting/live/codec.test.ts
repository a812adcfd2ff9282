import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ada, attendeeOf, away, credentialOf, eve, meetingOf, teaPoll } from '../../../test/support/view.ts'
import { reject } from '../../hub/rejection.ts'
import { meetingCodec as codec, joinAgain, RefusedElsewhere, explain } from './codec.ts'
import type { Job } from '../commands/jobs.ts'
import { rollState } from '../model/assembly.ts'

const onTheWay = (packed: unknown): unknown => JSON.parse(JSON.stringify(packed))

const jobs: { [Type in Job['type']]: Extract<Job, { type: Type }> } = {
  join: joinAgain(meetingOf(), ada, 7),
  screen: { ...joinAgain(meetingOf(), ada, 7), type: 'screen', credential: credentialOf(eve) },
  ended: { type: 'ended', subscriber: 7, member: 1, how: 'lost' },
  cast: { type: 'cast', poll: 5, ballots: [{ hash: 'ab', digest: 'cd', choice: null, body: '{}' }] },
  openUrn: { type: 'openUrn', poll: 5, opened: { key: 'B', opens: 'A', choices: [['ab', 'unread']] } },
  seal: { type: 'seal', line: 9, hash: 'ab', isSaid: true, address: null, changed: [7] },
  command: { type: 'command', subscriber: 7, member: 1, command: { type: 'say', text: 'Zoë 🎉' }, id: null },
  site: {
    type: 'site',
    site: { name: 'Assembly', state: 'open', admins: new Set([1]), banned: new Set(), keys: new Map() },
    fingerprint: 'new',
    revision: 3,
  },
}

test('each job either reaches another node unchanged or is not forwarded', () => {
  for (const job of Object.values(jobs))
    if (!codec.isForOwner(job)) assert.deepEqual(codec.jobFrom(onTheWay(codec.job(job))), job)
  assert.deepEqual(
    Object.values(jobs)
      .filter(codec.isForOwner)
      .map(({ type }) => type),
    ['site'],
  )
})

test('lines reach another node unchanged, even across midnight, without the data that only the owner needs', () => {
  const stamps = [
    ['2026-01-01', '23:59:58'],
    ['2026-01-01', '23:59:59'],
    ['2026-01-02', '23:59:59'],
  ] as const
  const lines = stamps.flatMap(([date, time], second) =>
    [1, -1, 1, 2].map((from, n) => {
      const id = 10 * second + n
      return { id, time, date, from, fromname: `Zoë ${from}`, color: `${from}`, message: `"line" ${id}` }
    }),
  )
  // Members get the same bytes at every node, so the order of the fields matters too.
  for (const fact of [{ type: 'said', lines, time: 't' }, { type: 'vanished' }] as const)
    assert.equal(JSON.stringify(codec.factFrom(onTheWay(codec.fact(fact)))), JSON.stringify(fact))
  assert.equal(codec.fact({ type: 'commandsDone', commands: [] }), null)
})

test('a command keeps its first origin, even when it is forwarded again', () => {
  const { command } = jobs
  const origin = { node: 2, n: 17 }
  const marked = codec.withOrigin(command, origin)
  assert.deepEqual(marked, { ...command, origin })
  assert.deepEqual(codec.withOrigin(codec.jobFrom(onTheWay(codec.job(marked))), { node: 3, n: 1 }), marked)
  const own = { ...command, id: 'mine' }
  assert.deepEqual(codec.withOrigin(codec.jobFrom(onTheWay(codec.job(own))), origin), { ...own, origin })
  assert.deepEqual(codec.withOrigin(jobs.ended, origin), jobs.ended)
})

test('an answer is sent without its job, which the receiving node already has', () => {
  const job = { ...jobs.command, id: 'mine' }
  const packed = codec.answer({ type: 'done', job, id: 'mine' })
  assert.deepEqual(packed, { type: 'done', id: 'mine' })
  assert.deepEqual(codec.answerTo(onTheWay(packed), job), { type: 'done', job, id: 'mine' })
  const rejection = { type: 'rejected', job, rejection: reject('There is no active poll') } as const
  assert.deepEqual(codec.answerTo(onTheWay(codec.answer(rejection)), job), rejection)
})

test('another node sees the meeting as its owner does; times are relative, because their clocks differ', () => {
  const meeting = meetingOf({
    attendees: [ada, away(attendeeOf(2), 60_000), eve],
    banned: [5],
    poll: teaPoll([[1, 0]], { endsAt: 100_000 }),
    lastLine: { id: 17, time: '2026-01-01 12:00:00+00' },
  })
  meeting.crowd.speakers.set(3, { count: 2, shownAt: 9 })
  const seen = codec.viewFrom(onTheWay(codec.view(meeting, 50_000)), 1000)
  const expected = structuredClone(meeting)
  Object.assign(expected.attendees.get(2) ?? {}, { presence: { type: 'away', until: 11_000 } })
  expected.awaited.until = 11_000
  if (expected.poll) expected.poll.endsAt = 51_000
  assert.deepEqual(seen, { ...expected, revision: 0 })
})

test('a refusal from another node is explained in the same words', () => {
  const refusal = codec.refusal('The record is full')
  assert.ok(refusal instanceof RefusedElsewhere)
  assert.equal(codec.explain(refusal), 'The record is full')
})

test('a chair is told which GRANT the roll lacks, but no other text from the database', () => {
  const text = 'The roll cannot be read: GRANT SELECT ON membership_meeting_members TO plenum'
  const told = (code: string): string => explain(Object.assign(new Error(text), { code }))
  assert.equal(told(rollState), text)
  assert.doesNotMatch(told('P0001'), /GRANT/)
})
