// A change settles the keys of its own members only. A pass over everybody must then find nothing left to do.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { noteAddress } from '../../src/association/invitations/links.ts'
import { readMembers } from '../../src/association/members/store.ts'
import { giveKeys } from '../../src/association/roll.ts'
import { makeLongVote } from '../support/long-vote.ts'
import { changeMember } from '../support/organisers.ts'
import { Random, seed } from '../support/random.ts'
import { sharedAssociation } from '../support/shared-association.ts'

test(`changes of single members leave all keys as a whole pass would (seed ${seed})`, async () => {
  const random = new Random(seed)
  const club = await sharedAssociation()
  const { sql } = club.db
  const people = ['Chair', 'Ada', 'Bo', 'Cy', 'Di'].map((name) => ({
    name,
    email: 'one@example.org',
    entitled: name !== 'Di',
  }))
  const [chair, ...others] = await club.addMembers(people)
  const group = await club.ok('POST', '/groups', { name: 'Crew', members: others })
  for (const phase of ['waiting', 'open'])
    for (const meeting of [{}, { group: group.id }, { members: others.slice(1) }])
      await makeLongVote(club, { chair, phase, meeting })

  const changes = [
    { entitled: true, left: null },
    { entitled: false, isVoteless: false },
    { entitled: false, isVoteless: true },
    { left: '2020-01-01' },
    { email: 'one@example.org' },
    { email: 'other@example.org' },
  ]
  const change = () => changeMember(club, random.pick(others), random.pick(changes))
  const regroup = () =>
    club.ok('PUT', `/groups/${group.id}`, { members: others.filter(() => random.chance(0.6)) })
  async function mailLinks(): Promise<void> {
    const keys = await sql`
      select id, email from membership_membermeetingkey join plenum.member using (member_id) where member_id = ${random.pick(others)}`
    for (const { id, email } of keys) await noteAddress(sql, [id], email)
  }
  async function sync(): Promise<void> {
    const staying = (await readMembers(sql)).filter(({ id }) => id === chair || random.chance(0.7))
    const members = [...staying, { name: `New ${random.below(1e9)}` }].map(({ name }, row) => ({
      row,
      name,
      entitled: true,
    }))
    const list = { members, answers: {}, keepsOthers: false }
    const { stamp } = await club.ok('POST', '/members/import', list)
    await club.ok('POST', '/members/import', { ...list, stamp })
  }
  const readKeys = () => sql`
    select meeting_id, member_id, key from membership_membermeetingkey
    union all select meeting_id, member_id, 'chosen' from membership_meeting_members
    union all select 0, user_id, paiduntil::text from membership_member order by 1, 2, 3`

  for (let step = 0; step < 50; step++) {
    const act = random.pick([change, change, change, regroup, mailLinks, sync])
    await act()
    const settled = [...(await readKeys())]
    await sql.begin((tx) => giveKeys(tx))
    assert.deepEqual([...(await readKeys())], settled, `step ${step}: ${act.name}`)
  }
})
