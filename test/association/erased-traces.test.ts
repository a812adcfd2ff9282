// Every word that has to go begins with "Private", so that one search of all tables finds what an erasure has left.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { unsweptActivity } from '../../src/association/activity/schema.ts'
import { prepareMeeting } from '../support/advance.ts'
import { openAssociation } from '../support/association.ts'
import { election, inHours, makeLongVote, motion } from '../support/long-vote.ts'
import { changeMember } from '../support/sign-in.ts'
import { contents } from '../support/table-contents.ts'

async function traces(club, pattern = /Private\w+/gi): Promise<string[]> {
  const tables = Object.entries(await contents(club.db.sql, 'plenum', 'public'))
  const found = tables.flatMap(([table, rows]) =>
    (rows.match(pattern) ?? []).map((word) => `${table}: ${word}`),
  )
  return [...new Set(found)]
}

async function eraseMembers(club, ...members: number[]): Promise<void> {
  for (const member of members) {
    await changeMember(club, member, { entitled: false })
    await club.ok('DELETE', `/members/${member}`)
  }
}

/** Plans a motion and an election. Ada stays a member, and acts under a name that she then changes. */
async function planVotes(t) {
  const club = await openAssociation(t)
  const [ada, bo, officer, nominee] = await club.addMembers(
    ['Ada', 'Bo', 'Privateofficer', 'Privatenominee'].map((name) => ({ name, email: `${name}@example.org` })),
  )
  const expulsion = await makeLongVote(club, {
    chair: officer,
    meeting: { title: 'Spring vote' },
    plan: { text: 'Privateintroduction' },
    questions: [{ ...motion('Privatequestion?'), text: 'Privatereasons' }],
  })
  await club.ok('POST', `/meetings/${expulsion.id}/papers?name=Privatepaper.pdf`, Buffer.from('%PDF-'))
  assert.equal((await expulsion.as(officer, 'notice', { text: 'Privatenotice' })).status, 200)
  await expulsion.desk('calloff', { reason: 'Privatecause' })
  await changeMember(club, officer, { name: 'Privateofficer2' })
  const office = await makeLongVote(club, {
    chair: ada,
    phase: 'waiting',
    questions: [{ ...election('Treasurer'), nominees: [] }],
    plan: { nominationsUntil: `${inHours(12)}:00Z` },
  })
  await office.stand(nominee, 'I am Privatenominee, a Privatebaker.')
  await office.nominate(bo, officer)
  await office.stand(bo, 'Vote for Bo')
  const entry = { item: 1, act: 'accept', nominee: { member: ada }, receivedOn: inHours(0).slice(0, 10) }
  await office.desk('entry', entry)
  assert.equal((await office.as(ada, 'notice', { text: 'Hurry' })).status, 200)
  await changeMember(club, ada, { name: 'Ada Berg' })
  const draft = await makeLongVote(club, { chair: ada, phase: 'draft', meeting: { title: 'Privatedraft' } })
  async function erase(): Promise<void> {
    await eraseMembers(club, officer, nominee)
    for (const { id } of [expulsion, draft]) await club.ok('DELETE', `/meetings/${id}`)
  }
  return { club, erase }
}

async function assertOnlyActsStay(club): Promise<void> {
  assert.deepEqual(await traces(club), [])
  assert.ok((await traces(club, /Vote for Bo/g)).includes('plenum.activity_change: Vote for Bo'))
  const { entries } = await club.ok('GET', '/activity')
  assert.deepEqual(
    entries.filter(({ actor }) => actor.includes('link')).map(({ actor, title }) => [actor, title]),
    [
      ['Ada (with a member’s link)', 'Circular resolution'],
      ['An erased person (with a member’s link)', 'Spring vote'],
    ],
  )
  assert.ok(entries.every(({ more }) => more === 0))
}

test('no table keeps the texts of an erased vote, or the name and statement of an erased member', async (t) => {
  const { club, erase } = await planVotes(t)
  await erase()
  await assertOnlyActsStay(club)
})

test('the first start after the upgrade clears the log of earlier erasures', async (t) => {
  const { club, erase } = await planVotes(t)
  const { sql } = club.db
  await sql.unsafe(`
    create schema saved; create table saved.entries as table plenum.activity;
    create table saved.changes as table plenum.activity_change`)
  await erase()
  await club.plenum.stop()
  await sql.unsafe(`
    truncate plenum.activity, plenum.activity_change;
    insert into plenum.activity overriding system value table saved.entries;
    insert into plenum.activity_change table saved.changes;
    drop table plenum.unswept_activity; ${unsweptActivity}`)
  assert.ok((await traces(club)).includes('plenum.activity_change: Privatebaker'))
  await club.start([])
  await assertOnlyActsStay(club)
})

test('a planned meeting and the notice of an import lose an erased name, unless a namesake still has it', async (t) => {
  const club = await openAssociation(t)
  const [ada, gone, twin] = await club.addMembers(
    ['Ada', 'Privategone', 'Cy', 'Cy'].map((name) => ({ name })),
  )
  const { id, desk, give } = await prepareMeeting(club, { chair: ada })
  await give({ type: 'mandate', principal: gone, holder: ada })
  await give({ type: 'item', item: 1, mover: 'Cy', seconder: 'Privategone' })
  await club.db
    .sql`insert into plenum.import_notice (kind, reason) values ('importFailed', 'Is "Privategone" new?')`
  await eraseMembers(club, gone, twin)
  await desk.next('agenda', ({ data }) => data.items.some(({ seconder }) => seconder === ''))
  await give({ type: 'item', item: 1, title: 'New roof' })
  assert.deepEqual(await traces(club), [])
  assert.equal((await traces(club, /\.\.\. gave Ada a proxy/g)).length, 1)
  const [{ mover }] = await club.db.sql`select mover from plenum.item where meeting_id = ${id} and id = 1`
  assert.equal(mover, 'Cy')
})

test('erasing somebody who is named after a text takes that text out of no incident', async (t) => {
  const club = await openAssociation(t)
  const text = 'The boat costs nothing'
  const [chair, decoy] = await club.addMembers([{ name: 'Ada' }, { name: text }])
  const vote = await makeLongVote(club, { chair, phase: 'waiting' })
  const { incidents } = await vote.desk('notice', { text })
  await eraseMembers(club, decoy)
  assert.deepEqual((await vote.desk()).incidents, incidents)
})

test('the first start after the upgrade takes earlier erased names out of planned meetings', async (t) => {
  const club = await openAssociation(t)
  const { sql } = club.db
  const [ada, principal, officer] = await club.addMembers(
    ['Ada', 'Privateprincipal', 'Privateofficer'].map((name) => ({ name })),
  )
  const { give } = await prepareMeeting(club, { chair: ada })
  await give({ type: 'mandate', principal, holder: ada })
  const vote = await makeLongVote(club, { chair: officer, phase: 'waiting' })
  await vote.as(officer, 'notice', { text: 'Hurry' })
  const tables = ['plenum.activity', 'plenum.long_incident', 'plenum.line', 'membership_meetingmessagelog']
  await sql`create schema saved`
  for (const [n, table] of tables.entries()) await sql.unsafe(`create table saved.t${n} as table ${table}`)
  await eraseMembers(club, principal, officer)
  await club.plenum.stop()
  await sql.unsafe(`
    update plenum.activity a set actor = s.actor from saved.t0 s where s.id = a.id;
    update plenum.long_incident a set incident = s.incident from saved.t1 s where s.id = a.id;
    update plenum.line a set "values" = s."values" from saved.t2 s where s.line_id = a.line_id;
    update membership_meetingmessagelog a set message = s.message from saved.t3 s where s.id = a.id;
    drop table plenum.unswept_activity; ${unsweptActivity}`)
  assert.ok((await traces(club)).includes('plenum.line: Privateprincipal'))
  await club.start([])
  assert.deepEqual(await traces(club), [])
  assert.equal((await traces(club, /\.\.\. gave Ada a proxy/g)).length, 1)
})

test('an opening that was taken back keeps no erased name in its list of proxies', async (t) => {
  const club = await openAssociation(t)
  const [ada, principal] = await club.addMembers([{ name: 'Ada' }, { name: 'Privateprincipal' }])
  const { give } = await prepareMeeting(club, { chair: ada })
  await give({ type: 'mandate', principal, holder: ada })
  for (const type of ['open', 'unopen']) await give({ type })
  await eraseMembers(club, principal)
  assert.deepEqual(await traces(club), [])
})
