import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sayAllStayed } from '../support/overnight.ts'
import { RealMeeting } from '../support/real-meeting.ts'
import { voteFlags } from './running-votes.ts'
import { type DumpAge, dumpsOf, leftBy, upgrade } from './saved-votes.ts'

export function testOpenMeetings(age: DumpAge): void {
  for (const name of dumpsOf('clauses', age))
    test(`${name}: a motion is resolved with the clauses that were carried before the upgrade`, async (t) => {
      const club = await upgrade(t, name, voteFlags)
      const meeting = Object.assign(new RealMeeting(club, {}), { id: leftBy(name).meeting })
      // The organiser's commands are in the dump, and would be taken for repeated ones.
      const { members } = await club.ok('GET', '/members')
      meeting.desk = await club.join(meeting.id, members.find((one) => one.name === 'Ada Berg').id)
      await meeting.desk.next('agenda')
      await sayAllStayed(meeting.desk)
      await meeting.hands('Pond', [5, 2, 0], { purpose: 'motion' })
      const { short, facts } = await meeting.finish()
      assert.deepEqual(
        facts.standings.votes.map(({ whole }) => whole),
        ['included', 'included', undefined],
      )
      assert.match(short, /Resolved: We dig a pond\.\s+We borrow 20,000\.\s+We stock it\./)
    })
}
