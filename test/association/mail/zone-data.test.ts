import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { clockIn, readZone, shortNameOf } from '../../../src/secretariat/zone.ts'
import { openAssociation } from '../../support/association.ts'
import { runPlenum } from '../../support/server.ts'

const club = await openAssociation({ after })
const { sql, url } = club.db

test('members read the hour that was typed, also if the database has newer zone data', async () => {
  // In this database Tokyo has an hour more than in the runtime.
  await sql`
    create or replace function plenum.known_zone(zone text) returns text language sql stable
    as $$ select replace(nullif(zone, ''), 'Asia/Tokyo', 'Etc/GMT-10') $$`
  const [chair] = await club.addMembers([{ name: 'Aki Mori', email: 'aki@example.org' }])
  const plan = { when: '2099-03-14T00:30', zone: 'Asia/Tokyo', call: 'https://example.org/call' }
  const id = await club.schedule(chair, plan)
  const { text: letter } = await club.call('GET', `/meetings/${id}/invitations/preview/letter`)
  const page = await fetch(`${club.origin}/join/${id}/${(await club.keys(id)).get(chair)}`)
  for (const text of [letter, await page.text()]) {
    assert.match(text, /Saturday,? 14 March 2099 at 0?0:30 \(GMT\+10\)/)
    assert.match(text, /In UTC: Friday,? 13 March 2099 at 14:30/)
  }
  const { code, stdout } = await runPlenum(['check', '-origin', club.origin, '-dburl', url])
  assert.equal(code, 0)
  assert.match(stdout, /^but the zone data .* Asia\/Tokyo, so minutes would give 00:30 as 23:30/m)
})

test("a zone's clocks change at the right moment, and have their usual name", async () => {
  for (const [name, instant, clock, short] of [
    ['Europe/Berlin', '2024-03-31T00:59:59Z', '2024-03-31T01:59', 'CET'],
    ['Europe/Berlin', '2024-03-31T01:00:00Z', '2024-03-31T03:00', 'CEST'],
    ['Europe/Berlin', '1999-01-01T12:00:00Z', '1999-01-01T13:00', 'CET'],
    ['Europe/London', '2024-01-01T12:00:00Z', '2024-01-01T12:00', 'GMT'],
    ['UTC', '2024-01-01T12:00:00Z', '2024-01-01T12:00', 'UTC'],
    ['America/St_Johns', '2024-11-03T04:29:59Z', '2024-11-03T01:59', 'GMT-2:30'],
    ['America/St_Johns', '2024-11-03T04:30:00Z', '2024-11-03T01:00', 'GMT-3:30'],
  ] as const) {
    const [zone, at] = [await readZone(sql, name), new Date(instant)]
    assert.deepEqual(
      [clockIn(zone, at).toISOString().slice(0, 16), shortNameOf(zone, at, 'en-GB')],
      [clock, short],
    )
  }
})
