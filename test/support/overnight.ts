import assert from 'node:assert/strict'
import type { Sql } from 'postgres'
import { ask } from './assembly.ts'
import type { Member } from './meeting-client.ts'

const times = {
  membership_meetingmessagelog: ['t'],
  'plenum.assembly': ['roll_fixed_at', 'stayed_at', 'silent_since', 'silence_noted_at'],
  'plenum.item': ['started_at', 'ended_at'],
  'plenum.poll': ['opened_at', 'closes_at', 'ended_at'],
  'plenum.stay': ['came', 'went'],
  'plenum.check_in': ['came', 'went'],
  'plenum.adjournment': ['adjourned_at', 'resumed_at'],
}

/** Moves all that has happened in a meeting to the day before. Its server must be down. Seals cover times, so they go. */
export async function passNight(sql: Sql, meeting: number): Promise<void> {
  for (const [table, columns] of Object.entries(times))
    for (const column of columns)
      await sql`update ${sql(table)} set ${sql(column)} = ${sql(column)} - interval '24 hours' where meeting_id = ${meeting}`
  await sql`delete from plenum.seal where meeting_id = ${meeting}`
  await sql`delete from membership_meetingmessagelog where meeting_id = ${meeting} and message like 'Digest up to here: %'`
}

/** For an open meeting in a dump. Its chair is asked once the dump is six hours old. */
export async function sayAllStayed(desk: Member): Promise<void> {
  assert.match(await ask(desk, { type: 'wasadjourned', yes: false }), /^(done|Nothing is in doubt)$/)
}
