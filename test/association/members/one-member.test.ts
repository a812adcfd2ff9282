import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ISql } from 'postgres'
import { findKeyOwner } from '../../../src/access/find-caller.ts'
import { countInvited, readHolders } from '../../../src/association/invitations/list.ts'
import { findElector, readVote } from '../../../src/meeting/long/read.ts'
import { makeLongVote } from '../../support/long-vote.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

async function countRowsRead(tx: ISql): Promise<number> {
  const [{ rows }] = await tx`
    select sum(pg_stat_get_xact_tuples_returned(oid))::int as rows from pg_class
    where relnamespace in ('public'::regnamespace, 'plenum'::regnamespace)`
  return rows
}

test("one member's link, ballot and mail read no rows of the other members", async () => {
  const club = await sharedAssociation()
  const { sql } = club.db
  const members = await club.addMembers(Array.from({ length: 2000 }, (_, n) => ({ name: `Member ${n}` })))
  const member = members.at(-1)
  const { id } = await makeLongVote(club, { chair: members[0], phase: 'waiting' })
  const key = (await club.keys(id)).get(member)
  const vote = await readVote(sql, id)
  await sql`analyze`
  const lookups = {
    link: (tx: ISql) => findKeyOwner(tx, id, key),
    ballot: (tx: ISql) => findElector(tx, vote, member),
    mail: async (tx: ISql) => (await readHolders(tx, id, { member })).find(({ hasVote }) => hasVote),
  }
  const tooMany: string[] = []
  await sql.begin(async (tx) => {
    for (const plans of ['force_custom_plan', 'force_generic_plan'])
      for (const [name, lookUp] of Object.entries(lookups)) {
        await tx`select set_config('plan_cache_mode', ${plans}, true)`
        const before = await countRowsRead(tx)
        assert.equal(Number((await lookUp(tx))?.id), member)
        const rows = (await countRowsRead(tx)) - before
        if (rows > 100) tooMany.push(`${name}, ${plans}: ${rows} rows`)
      }
  })
  assert.deepEqual(tooMany, [])
})

test('counting the invited reads each mail a few times, also before the planner knows that they wait', async () => {
  const club = await sharedAssociation()
  const { sql } = club.db
  const members = await club.addMembers(
    Array.from({ length: 1000 }, (_, n) => ({ name: `Member ${n}`, email: `member${n}@example.org` })),
  )
  const id = await club.schedule(members[0])
  await sql.begin(async (tx) => {
    await tx`
      insert into plenum.post (meeting_id, member_id, kind, details) select ${id}, member_id, 'opening', '{}' from plenum.member limit 100`
    await tx`analyze`
    await tx`
      insert into plenum.post (meeting_id, member_id, kind, details, due_at) select ${id}, member_id, 'result', '{}', now() from plenum.member`
    const before = await countRowsRead(tx)
    assert.equal((await countInvited(tx, id)).waiting, members.length)
    const rows = (await countRowsRead(tx)) - before
    assert.ok(rows < 50 * members.length, `${rows} rows`)
  })
})

test('asking whether one member is invited agrees with the whole list', async () => {
  const club = await sharedAssociation()
  const { sql } = club.db
  const members = await club.addMembers([
    { name: 'Ada' },
    { name: 'Bo' },
    { name: 'Cy', entitled: false, isVoteless: true },
    { name: 'Di', entitled: false },
    { name: 'Ed', joined: new Date().toISOString().slice(0, 10) },
  ])
  const [ada, bo, cy, , ed] = members
  for (const chosen of [null, [bo], [ada, cy, ed]])
    for (const terms of [{}, { memberDays: 28 }]) {
      const { id } = await makeLongVote(club, {
        chair: ada,
        terms,
        meeting: { members: chosen },
        phase: 'draft',
      })
      const all = await sql`select * from plenum.invited(${id}::bigint) order by 1`
      const each =
        await sql`select i.* from membership_member, plenum.invited(${id}::bigint, user_id) i order by 1`
      assert.ok(all.length >= 2)
      assert.deepEqual([...each], [...all])
    }
})

test('a change of one member of a group or a meeting writes no rows of the others', async () => {
  const club = await sharedAssociation()
  const [ada, bo, cy, di] = await club.addMembers(['Ada', 'Bo', 'Cy', 'Di'].map((name) => ({ name })))
  const { id: group } = await club.ok('POST', '/groups', { name: 'Crew', members: [ada, bo, cy] })
  const ofGroup = await club.schedule(ada, { group })
  const ofChosen = await club.schedule(ada, { members: [ada, bo, cy] })
  const versionsOf = async (member: number): Promise<string[]> => {
    const rows = await club.db.sql`
      select xmin::text from plenum.group_member where member_id = ${member}
      union all select xmin::text from membership_meeting_members where member_id = ${member} order by 1`
    return rows.map(({ xmin }) => xmin)
  }
  const change = async (id: number, fields: object): Promise<void> => {
    const meeting = await club.ok('GET', `/meetings/${id}`)
    await club.ok('PUT', `/meetings/${id}`, { ...meeting, chairs: [ada], ...fields })
  }
  const before = await versionsOf(bo)
  await club.ok('PUT', `/groups/${group}/seats`, { seats: [{ member: di }], leaving: [cy] })
  await change(ofGroup, { title: 'Renamed', members: null })
  await change(ofChosen, { members: [ada, bo, di] })
  assert.deepEqual(await versionsOf(bo), before)
  assert.deepEqual([before.length, (await versionsOf(cy)).length, (await versionsOf(di)).length], [3, 0, 3])
})
