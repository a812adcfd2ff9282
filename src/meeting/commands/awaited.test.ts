import assert from 'node:assert/strict'
import { test } from 'node:test'
import { attendeeOf, away, meetingOf, teaPoll } from '../../../test/support/view.ts'
import { BatchLimit } from '../../hub/batch-limit.ts'
import { due, nextDue } from './due.ts'
import type { Fact } from '../model/facts.ts'
import { apply } from './view.ts'

const gone = (members: readonly number[], forMs: number): Fact => ({
  type: 'away',
  people: members.map((member) => ({ member, subscriber: 100 + member, told: null })),
  forMs,
})

test('away attendees are ordered by deadline, in whatever order they went away', () => {
  const meeting = meetingOf({ attendees: [1, 2, 3, 4, 5].map((id) => attendeeOf(id)) })
  const order = (): number[] => Array.from(meeting.awaited.away)
  apply(meeting, gone([3, 1], 10_000), 1000)
  apply(meeting, gone([5], 10_000), 2000)
  assert.deepEqual(order(), [3, 1, 5])
  // The database has refused their departure.
  apply(meeting, gone([4], 0), 3000)
  assert.deepEqual(order(), [4, 1, 3, 5])
  apply(meeting, gone([3], 10_000), 4000)
  assert.deepEqual(order(), [4, 1, 5, 3])
})

test('checking what is due touches only the attendees who are due and the next one, however many there are', () => {
  const members = Array.from({ length: 1000 }, (_, n) => attendeeOf(n + 1))
  const meeting = meetingOf({
    attendees: members.map((one) => (one.id > 500 ? away(one, 10_000 + one.id) : one)),
    poll: teaPoll(members.slice(1).map(({ id }) => [id, 0])),
  })
  let looks = 0
  const { attendees } = meeting
  // A scan of all attendees goes through this method or the next.
  attendees.get = (id) => {
    looks++
    return Map.prototype.get.call(attendees, id) as ReturnType<typeof attendees.get>
  }
  for (const all of ['values', 'keys', 'entries', 'forEach', Symbol.iterator] as const)
    Object.assign(attendees, { [all]: () => assert.fail('it looks at everybody') })
  assert.equal(due(meeting, 10_502, new Map(), new BatchLimit(), 0)?.names.length, 2)
  assert.equal(nextDue(meeting, new Map(), 0), 10_501)
  assert.equal(looks, 4)
})
