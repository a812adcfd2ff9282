import assert from 'node:assert/strict'
import { compareSizes, type Pages } from '../compare-sizes.ts'
import type { Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import type { Stage } from '../stage.ts'
import { openClub } from './long-vote.ts'

/** Every hundredth entry has changed a member, and each meeting and member has as many entries at any size. */
async function prepare(stage: Stage, entries: number): Promise<Pages> {
  const club = await openClub(stage)
  const { sql } = club.db
  await sql`
    insert into plenum.activity (actor_type, actor, act, meeting, changes)
    select 'organiser', case when n <= 100 then 'Former' else 'Organiser ' || n % 5 end, 'imported', n / 100, (n % 100 = 0)::int
    from generate_series(1, ${entries}::int) n`
  await sql`
    insert into plenum.activity_change (activity_id, subject, key, member, before, after)
    select id, 'member', id / 1000, id / 1000, '{"town":"Lund"}', '{"town":"Ulm"}' from plenum.activity where changes > 0`
  await sql`vacuum analyze`
  const page = (query: string) => async () =>
    assert.ok((await club.ok('GET', `/activity?${query}`)).entries.length > 0)
  return {
    'the first page': () => Promise.all([page('')(), club.ok('GET', '/activity/actors')]),
    'an old page': page('before=150'),
    "a former organiser's entries": page('actor=organiser:Former'),
    "a meeting's entries": page('meeting=1'),
    "a member's entries": page('member=0'),
  }
}

export const activity: Scenario = {
  name: 'activity',
  about: 'pages of the activity log, with a million entries and with a tenth of them',
  async play(stage) {
    const small = await prepare(stage, sized(100_000, 200))
    return await compareSizes(small, await prepare(stage, sized(1_000_000, 300)), 'entries')
  },
}
