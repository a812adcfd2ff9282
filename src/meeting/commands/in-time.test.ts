import assert from 'node:assert/strict'
import { test } from 'node:test'
import { meetingOf, teaPoll } from '../../../test/support/view.ts'
import { decideRun } from './batch.ts'
import { isUrgent, markInTime } from './in-time.ts'
import type { CommandJob } from './jobs.ts'

const poll = { ...teaPoll(), endsAt: 60_000 }
const meeting = meetingOf({ poll })
const command = { type: 'vote', question: poll.question, poll: null, answer: 0 } as const

test('a vote that reaches the owner after the deadline counts only if it was received before the deadline', () => {
  const job: CommandJob = { type: 'command', subscriber: 101, member: 1, command, id: 'a' }
  const timing = { graceMs: 0, closeAfterMs: 0, joinWindowMs: null }
  const answerTo = (receivedAt: number) =>
    decideRun(meeting, [markInTime(job, meeting, () => receivedAt)], 70_000, timing).answers[0]?.type
  assert.deepEqual([59_999, 60_000].map(answerTo), ['done', 'rejected'])
})

test('only a vote cast shortly before the deadline waits for an absent owner', () => {
  const times = [0, 50_000, 60_000]
  assert.deepEqual(
    times.map((now) => isUrgent(command, meeting, now)),
    [false, true, false],
  )
  assert.equal(isUrgent({ type: 'say' }, meeting, 50_000), false)
})
