import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openAssociation } from '../support/association.ts'
import { PlayedMeeting } from '../support/played-meeting.ts'
import { memberNames } from '../support/real-meeting.ts'
import { startPlenum } from '../support/server.ts'
import {
  amendment,
  first,
  motion,
  motionWith,
  narrow,
  put,
  rival,
  second,
  voters,
  wide,
} from '../support/short-meetings.ts'

const flags = ['-rate', '0', '-bus', 'postgres']

test('another node knows a motion’s terms, amendment and clauses, and puts the whole after a takeover', async (t) => {
  const club = await openAssociation(t, flags)
  const names = memberNames(voters)
  const members = await club.addMembers(names.map((name) => ({ name })))
  const ids = Object.fromEntries(names.map((name, n) => [name, members[n]]))
  const pond = motionWith(['We dig.', 'We borrow.', 'We pay.', 'We plant.', 'We dig deep.'])
  const meeting = await PlayedMeeting.begin(club, ids, 'Spring', pond)
  const other = await startPlenum({ database: club.db.url, flags })
  t.after(() => other.kill())
  await meeting.connect(other)
  await meeting.play(
    { type: 'terms', item: motion, majority: 'twoThirds' },
    put([amendment], narrow),
    put([first], narrow),
  )

  await club.plenum.kill()
  await meeting.play(put([second], wide), put([motion], wide), put([first], wide), put([rival], wide))
  await club.start(flags)
  await meeting.connect()
  const { short } = await meeting.finish()
  assert.deepEqual(short.replaceAll(/\s+/g, ' ').match(/Resolved: \D*/g), ['Resolved: We dig deep. We pay. '])
})
