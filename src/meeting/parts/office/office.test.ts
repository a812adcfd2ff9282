import assert from 'node:assert/strict'
import { test } from 'node:test'
import { houseRules } from '../../../../test/support/assembly.ts'
import { ada, assemblyWith, bob, meetingOf } from '../../../../test/support/view.ts'
import { isRejection } from '../../../hub/rejection.ts'
import { parseV1 } from '../../assembly/protocol.ts'
import type { Meeting } from '../../model/view.ts'
import { authorise, decide } from '../../commands/commands.ts'
import { apply } from '../../commands/view.ts'
import type { Officer } from './data.ts'

/** Ada, Bob and Eve attend; Dan is on the roll, but absent. */
const meetingWith = (office: Officer[]): Meeting =>
  meetingOf({ assembly: assemblyWith({ rules: houseRules, roll: [[4, 'Dan', false]], parts: { office } }) })

/** Returns the command's record lines, or the reason for its refusal. */
function appoint(meeting: Meeting, fields: object, by = ada): string[] | string {
  const parsed = parseV1('appoint', { role: 'teller', ...fields }) ?? assert.fail()
  if (isRejection(parsed)) return parsed.text
  const decided = authorise(by, parsed, meeting) ?? decide(meeting, by, parsed, 0)
  if (isRejection(decided)) return decided.text
  for (const fact of decided.facts) apply(meeting, fact, 0)
  return decided.write.lines.map(({ text }) => text)
}

test('a chair appoints and dismisses attendees and members on the roll', () => {
  const meeting = meetingWith([])
  assert.equal(appoint(meeting, { user: 2 }, bob), 'Permission denied')
  for (const [fields, expected] of [
    [{ user: 2 }, ['Bob is teller']],
    [{ user: 2 }, []],
    [{ user: 4 }, ['Dan is teller']],
    [{ user: 2, role: 'secretary' }, ['Bob is secretary']],
    [{ user: 2, appointed: false }, ['Bob is teller no more']],
    [{ user: 3, appointed: false }, []],
    [{ user: 9 }, 'There is no such member'],
    [{}, 'Invalid or no user'],
    [{ user: 2, role: 'treasurer' }, 'Invalid or no role'],
    [{ user: 2, appointed: 'yes' }, 'Invalid appointed'],
  ] as const)
    assert.deepEqual(appoint(meeting, fields), expected, JSON.stringify(fields))
  assert.deepEqual(meeting.assembly?.parts.office, [
    { user: 4, name: 'Dan', role: 'teller' },
    { user: 2, name: 'Bob', role: 'secretary' },
  ])
})

test('at most 50 people hold an office, and a dismissal makes room', () => {
  const meeting = meetingWith(
    Array.from({ length: 50 }, (_, n) => ({ user: 10 + n, name: 'Gil', role: 'teller' })),
  )
  assert.equal(appoint(meeting, { user: 2 }), 'Too many have an office, at most 50')
  assert.deepEqual(appoint(meeting, { user: 10, appointed: false }), ['Gil is teller no more'])
  assert.deepEqual(appoint(meeting, { user: 2 }), ['Bob is teller'])
})

test('a new chair replaces the others in one step, unless that takes the last desk away', () => {
  const meeting = meetingWith([
    { user: 1, name: 'Ada', role: 'chair', replaced: [] },
    { user: 1, name: 'Ada', role: 'teller' },
  ])
  meeting.assembly.admins = []
  const handOver = { user: 4, role: 'chair', replacesOthers: true, keepsDesk: true }
  for (const fields of [handOver, { user: 1, role: 'chair', appointed: false, keepsDesk: true }])
    assert.equal(appoint(meeting, fields), 'Nobody else who attends can run the meeting')
  meeting.attendees.set(2, { ...bob, admin: true })
  assert.deepEqual(appoint(meeting, handOver), ['Ada is chair no more', 'Dan is chair'])
})
