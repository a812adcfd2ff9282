// Two things at the same time end as one of their two orders would.
import assert from 'node:assert/strict'
import { beforeEach, test } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { replaceLink } from '../../src/association/invitations/links.ts'
import { holdMeetingWrites } from '../../src/meeting/api.ts'
import { lockRoll } from '../../src/secretariat/keys/roll-lock.ts'
import { ask } from '../support/assembly.ts'
import { somePlan } from '../support/association.ts'
import { makeElection } from '../support/election.ts'
import { holdTransaction } from '../support/held-transaction.ts'
import { answersOf, makeLongVote } from '../support/long-vote.ts'
import { openMailingClub } from '../support/mailing-club.ts'
import { pauseAt } from '../support/paused-write.ts'
import { tablesWithMeeting } from '../support/table-contents.ts'
import { until } from '../support/until.ts'

const { club, members, mails } = await openMailingClub(['-rate', '0'])
const [ada, bo, cy, di] = members
const { sql, url } = club.db
const yes = { answers: answersOf([0]) }

async function importList(...names: string[]): Promise<void> {
  const listed = names.map((name, row) => ({
    name,
    row,
    email: `${name.toLowerCase()}@example.org`,
    entitled: true,
  }))
  const list = { members: listed, answers: {}, keepsOthers: false }
  const { stamp } = await club.ok('POST', '/members/import', list)
  await club.ok('POST', '/members/import', { ...list, stamp })
}

const votersOf = async (meeting: number) =>
  (await sql`select member_id::int from plenum.roll where meeting_id = ${meeting} order by 1`.values()).flat()

const isUsed = async (meeting: number, member: number) =>
  (
    await sql`select from plenum.invitation where meeting_id = ${meeting} and member_id = ${member} and used_at is not null`
  ).length > 0

beforeEach(() => importList('Ada', 'Bo', 'Cy', 'Di', 'Ed'))

const openings = {
  async 'the clock opens a vote'(meeting = {}) {
    const vote = await makeLongVote(club, { chair: ada, meeting, phase: 'waiting' })
    return { id: vote.id, open: () => vote.begin() }
  },
  async 'an organiser opens a vote'(meeting = {}) {
    const vote = await makeLongVote(club, { chair: ada, meeting, phase: 'draft' })
    await sql`update membership_meeting set dateandtime = now() where id = ${vote.id}`
    return { id: vote.id, open: () => vote.desk('release', {}) }
  },
  async 'the chair opens a meeting'(meeting = {}) {
    const id = await club.schedule(ada, meeting)
    const chair = await club.join(id, ada)
    async function open() {
      assert.equal(await ask(chair, { type: 'open' }), 'done')
      await until('the list is fixed', async () => (await votersOf(id)).length > 0)
    }
    return { id, open }
  },
}

for (const [opening, prepare] of Object.entries(openings))
  test(`if ${opening} while an import drops a member, each voter has a link`, async () => {
    const { id, open } = await prepare()
    await mails()
    const pause = await pauseAt(club.db, 'insert on plenum.suspended_key')
    const imported = importList('Ada', 'Bo', 'Cy', 'Di')
    await pause.reached()
    await pause.resumeBeside(open())
    await imported
    assert.deepEqual([...(await club.keys(id)).keys()], [ada, bo, cy, di])
    assert.deepEqual(await votersOf(id), [ada, bo, cy, di])
  })

for (const [opening, prepare] of Object.entries(openings))
  test(`if ${opening} while its group changes, the list has the group's new members`, async () => {
    const { id: group } = await club.ok('POST', '/groups', { name: opening, members: [ada, bo, cy] })
    const { id, open } = await prepare({ group })
    await mails()
    const pause = await pauseAt(club.db, 'insert on plenum.suspended_key')
    const changed = club.ok('PUT', `/groups/${group}`, { members: [ada, bo, di] })
    await pause.reached()
    await pause.resumeBeside(open())
    await changed
    assert.deepEqual([...(await club.keys(id)).keys()], [ada, bo, di])
    assert.deepEqual(await votersOf(id), [ada, bo, di])
  })

test('answers that wait for one vote hold up no other vote', async () => {
  const locked = await makeLongVote(club, { chair: ada })
  const free = await makeLongVote(club, { chair: ada })
  const held = await holdTransaction(url, (tx) => holdMeetingWrites(tx, locked.id))
  const waiting = [ada, bo, cy].map((member) => locked.as(member, 'answers', yes))
  await held.waitedFor()
  try {
    await free.cast(bo, 0)
  } finally {
    await held.commit()
  }
  // Had the other vote waited for these, they would have given up first.
  for (const { status, text } of await Promise.all(waiting)) assert.equal(status, 200, text)
})

test('apologies that wait for one meeting hold up no minutes', async () => {
  const locked = await club.schedule(ada)
  const free = await makeLongVote(club, { chair: ada })
  const keys = await club.keys(locked)
  const held = await holdTransaction(url, (tx) => holdMeetingWrites(tx, locked))
  const waiting = [bo, cy].map((member) =>
    club.request(
      'POST',
      `/meeting/${locked}/${keys.get(member)}/apology`,
      { origin: club.origin },
      Buffer.from('sent=yes'),
    ),
  )
  await held.waitedFor()
  try {
    assert.equal((await free.minutes()).status, 200)
  } finally {
    await held.commit()
  }
  for (const { status, text } of await Promise.all(waiting)) assert.equal(status, 303, text)
})

/** Waits until the clock has done with all earlier counts, by having it count another vote. */
const afterCounts = async () => (await makeLongVote(club, { chair: ada })).end()

for (const table of ['seal', 'minutes'])
  test(`a vote that is erased just before its ${table} would be stored leaves no row`, async () => {
    const vote = await makeLongVote(club, { chair: ada })
    await mails()
    const pause = await pauseAt(club.db, `insert on plenum.${table}`)
    await vote.timeUp()
    await pause.reached()
    await pause.resumeBeside(club.ok('DELETE', `/meetings/${vote.id}`))
    await afterCounts()
    assert.deepEqual(await tablesWithMeeting(sql, vote.id), [])
  })

test('minutes that have waited for an erasure are not stored', async () => {
  const vote = await makeLongVote(club, { chair: ada })
  await mails()
  const sealing = await pauseAt(club.db, 'insert on plenum.seal')
  const erasing = await pauseAt(club.db, 'delete on plenum.assembly')
  await vote.timeUp()
  await sealing.reached()
  const erased = club.ok('DELETE', `/meetings/${vote.id}`)
  await erasing.reached()
  await sealing.resume()
  await erasing.resumeBeside(erased)
  await afterCounts()
  assert.deepEqual(await tablesWithMeeting(sql, vote.id), [])
})

const answering = {
  async 'an answer'() {
    const vote = await makeLongVote(club, { chair: ada })
    return { id: vote.id, send: () => vote.as(bo, 'answers', yes) }
  },
  async 'a secret ballot'() {
    const electorate = await makeElection(club, { chair: ada })
    const { ballot } = await electorate.ballot(bo, [0])
    return { id: electorate.vote.id, send: () => electorate.vote.as(bo, 'ballot', { ballot }) }
  },
}

for (const [answer, prepare] of Object.entries(answering))
  test(`${answer} is refused if its link is replaced while it waits`, async () => {
    const { id, send } = await prepare()
    await mails()
    const held = await holdTransaction(url, (tx) => replaceLink(tx, id, bo, 'Olga'))
    const sent = send()
    await held.waitedFor()
    await held.commit()
    assert.equal((await sent).status, 404)
    assert.equal(await isUsed(id, bo), false)
  })

test('a link that is replaced while its answer is being stored leaves the new one unused', async () => {
  const vote = await makeLongVote(club, { chair: ada })
  await mails()
  await sql`delete from plenum.invitation where meeting_id = ${vote.id}`
  const pause = await pauseAt(club.db, 'insert on plenum.written_vote')
  const cast = vote.cast(bo, 0)
  await pause.reached()
  await pause.resumeBeside(club.ok('POST', `/meetings/${vote.id}/invitations/replace`, { member: bo }))
  await cast
  assert.equal(await isUsed(vote.id, bo), false)
})

test('a request gives way to a transaction that takes the same locks in the other order', async () => {
  const id = await club.schedule(ada)
  let changed: Promise<unknown> | undefined
  await sql.begin(async (tx) => {
    await lockRoll(tx)
    changed = club.ok('PUT', `/meetings/${id}`, { ...somePlan, chairs: [ada], place: 'Boathouse' })
    const waiting = () =>
      tx`select from pg_locks where not granted and pg_backend_pid() = any(pg_blocking_pids(pid))`
    await until('the request waits for the list', async () => (await waiting()).length > 0)
    await holdMeetingWrites(tx, id)
  })
  await changed
  assert.equal((await club.ok('GET', `/meetings/${id}`)).place, 'Boathouse')
})

test('the mail sender waits for the list without a warning', async () => {
  const id = await club.schedule(ada)
  await mails()
  const held = await holdTransaction(url, lockRoll)
  await sql`
    insert into plenum.invitation (key_id, meeting_id, member_id, due_at)
    select id, meeting_id, member_id, now() from membership_membermeetingkey where meeting_id = ${id} and member_id = ${bo}`
  await held.waitedFor()
  // The lock lasts longer than one attempt.
  await wait(400)
  await held.commit()
  assert.match(await mails(), /^bo@example.org/)
  assert.deepEqual(
    club.plenum.logs.filter(({ event }) => event === 'mailQueueFailed'),
    [],
  )
})
