import assert from 'node:assert/strict'
import { test } from 'node:test'
import { open, put, rules } from '../../../test/support/meeting-rows.ts'
import { PureMeeting } from '../../../test/support/pure-meeting.ts'
import { RecordingSocket } from '../../../test/support/recording-socket.ts'
import { Replica } from '../../hub/replica.ts'
import { Tail } from '../../hub/tail.ts'
import { announcer } from './announce.ts'

const server = {
  version: '',
  timezone: 'UTC',
  utcOffset: 0,
  graceMs: 0,
  ratePerSecond: () => 5,
  wallClock: () => 0,
}

test('a member whose node has missed the start of a vote gets the ballot from the next owner', async () => {
  const meeting = new PureMeeting([
    [1, 'Ada', false],
    [2, 'Bob', false],
  ])
  for (const member of [1, 2]) meeting.come(member)
  for (const command of [rules({}), open, put()]) assert.equal(meeting.ask(1, command), 'done')
  // The next owner knows no connection of another node, until that node has its members join again.
  const { presence: _presence, ...bob } = meeting.view.attendees.get(2)
  meeting.view.attendees.get(2).presence = { type: 'away', until: Infinity }
  const deps = { clock: () => meeting.now, tail: new Tail(() => 0), fannedOut: () => undefined }
  const replica = new Replica(announcer(server), deps, meeting.view)
  const socket = new RecordingSocket()
  replica.subscribe({ socket, member: 2, format: 'v1', isScreen: false, audiences: [], behind: null }, 0)

  const people = [{ ...bob, subscriber: socket.id, previous: null, arrival: 'returned' }]
  replica.onFacts([{ type: 'joined', people }])
  await new Promise(setImmediate)
  const frames = socket.heard().map((text) => JSON.parse(text))
  assert.deepEqual(
    frames.find(({ type }) => type === 'votes')?.data.votes.map((vote) => [vote.for, vote.state]),
    [[2, 'open']],
  )
  assert.ok(frames.every(({ type }) => type !== 'welcome'))
})
