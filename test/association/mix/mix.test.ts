// The seed chooses the requests and their delays, but not which of them wins. Every order has to pass.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { personalTables } from '../../../src/association/erase.ts'
import { ask } from '../../support/assembly.ts'
import { openAssociation, type Reply, somePlan } from '../../support/association.ts'
import { isLong } from '../../support/long-form.ts'
import { answersOf, type LongVote, makeLongVote } from '../../support/long-vote.ts'
import { Random, seed } from '../../support/random.ts'
import { tablesWithMeeting } from '../../support/table-contents.ts'
import { until } from '../../support/until.ts'
import { verifyBoth } from '../../support/verifiers.ts'

const rounds = isLong ? 60 : 4
const random = new Random(seed)
const club = await openAssociation({ after }, ['-rate', '0'])
const { sql } = club.db
await club.ok('PUT', '/association', { name: 'Rowers', language: 'en', zone: 'UTC', organiser: 'Olga' })
const listed = Array.from({ length: 40 }, (_, row) => ({
  name: `Rower ${row}`,
  number: `${row}`,
  row,
  entitled: true,
}))
const [chair, ...members] = await club.addMembers(listed)

/** A request may lose against another, but it never fails. */
function expect({ status, text }: Reply, ...statuses: number[]): boolean {
  assert.ok(statuses.includes(status), `${status} ${text}`)
  return status === 200
}

/** Draws the delay at once, so that the order of the replies does not change the later choices. */
function within(ms: number, act: () => Promise<unknown>): () => Promise<unknown> {
  const delay = random.below(ms)
  return () => wait(delay).then(act)
}

const together = (...acts: (() => Promise<unknown>)[]) => Promise.all(acts.map((act) => act()))

/** Previews a list that lacks some members, and returns the request that imports it. */
async function previewImport() {
  const list = {
    members: listed.filter(({ row }) => row === 0 || random.chance(0.8)),
    answers: {},
    keepsOthers: false,
  }
  const { stamp } = await club.ok('POST', '/members/import', list)
  return async () => expect(await club.call('POST', '/members/import', { ...list, stamp }), 200, 409)
}

async function sendTwice(path: string, body?: unknown): Promise<number> {
  const headers = { origin: club.origin, cookie: club.cookie, 'idempotency-key': randomUUID() }
  const send = () => club.request('POST', `/organise/api${path}`, headers, body)
  const [one, other] = await Promise.all([send(), send()])
  for (const reply of [one, other]) expect(reply, 200)
  assert.deepEqual(one.json, other.json, `${path} acts once`)
  return one.json.id
}

const votersOf = async (meeting: number): Promise<number[]> =>
  (await sql`select member_id::int from plenum.roll where meeting_id = ${meeting} order by 1`.values()).flat()

async function checkLinks(meeting: number): Promise<void> {
  const keys = await club.keys(meeting)
  for (const voter of await votersOf(meeting)) {
    assert.ok(keys.has(voter), `voter ${voter} of meeting ${meeting} has a link`)
    expect(await club.request('GET', `/meeting/${meeting}/${keys.get(voter)}/documents.json`, {}), 200)
  }
}

/** Opens a vote by hand, a vote by the clock and a meeting, each beside an import. */
async function openAll() {
  const byHand = await makeLongVote(club, { chair, phase: 'draft' })
  await sql`update membership_meeting set dateandtime = now() where id = ${byHand.id}`
  const byClock = await makeLongVote(club, { chair, phase: 'waiting' })
  const meeting = await club.schedule(chair)
  const desk = await club.join(meeting, chair)
  const openings = [
    () => Promise.all([byHand.desk('release', {}), byHand.desk('release', {})]),
    () => byClock.begin(),
    async () => assert.equal(await ask(desk, { type: 'open' }), 'done'),
  ]
  for (const open of random.shuffled(openings))
    await together(within(60, open), within(60, await previewImport()))
  await until('the meeting has its list', async () => (await votersOf(meeting)).length > 0)
  for (const id of [byHand.id, byClock.id, meeting]) await checkLinks(id)
  return { votes: [byHand, byClock], meeting, desk }
}

/** The chair never votes, so no vote ends early. Each member keeps to one choice, so any acknowledged answer is the last. */
async function answersTo(vote: LongVote, acknowledged: Map<number, number>) {
  const keys = await club.keys(vote.id)
  const voters = await votersOf(vote.id)
  return members.flatMap((member) => {
    const [choice, isTwice, isReplaced] = [random.below(3), random.chance(0.3), random.chance(0.15)]
    async function answer() {
      const reply = await vote.at(`/meeting/${vote.id}/${keys.get(member)}`, 'answers', {
        answers: answersOf([choice]),
      })
      if (expect(reply, 200, 409, ...(isReplaced ? [404] : []))) acknowledged.set(member, choice)
    }
    const acts = [
      within(1000, () => together(answer, ...(isTwice ? [answer] : []))),
      ...(isReplaced
        ? [within(1000, () => sendTwice(`/meetings/${vote.id}/invitations/replace`, { member }))]
        : []),
    ]
    return voters.includes(member) ? acts : []
  })
}

async function checkMinutes(vote: LongVote, acknowledged: Map<number, number>): Promise<void> {
  const { json } = await vote.minutes()
  const { status, texts } = await verifyBoth(json)
  assert.equal(status, 0, texts.join('\n'))
  const tally = [0, 1, 2].map((n) => [...acknowledged.values()].filter((choice) => choice === n).length)
  assert.deepEqual(json.facts.polls[0].decision.outcome.tally, tally)
}

/** Tries until it is allowed, which for a vote is the moment of its count. */
const erase = (path: string) => () =>
  until(`${path} is erased`, async () => expect(await club.call('DELETE', path), 200, 409), 30_000)

test('whatever arrives together, voters have links, counts are exact, and repeats and erasures leave nothing', async (t) => {
  const [erasedMeetings, erasedMembers]: number[][] = [[], []]
  let made: Record<'meetings' | 'members', number[]> = { meetings: [], members: [] }
  let answers = 0
  for (let round = 0; round < rounds; round++) {
    const { votes, meeting, desk } = await openAll()
    const [kept, doomed] = random.shuffled(votes)
    const acknowledged = new Map<number, number>()
    const earlier = made
    made = { meetings: [meeting, kept.id], members: [] }
    const visitor = {
      name: `Visitor ${round}`,
      number: null,
      email: null,
      left: null,
      weight: '1',
      entitled: false,
    }
    await together(
      ...(await answersTo(kept, acknowledged)),
      ...(await answersTo(doomed, new Map())),
      within(1000, await previewImport()),
      within(1000, async () => made.members.push(await sendTwice('/members', visitor))),
      within(1000, async () =>
        made.meetings.push(await sendTwice('/meetings', { ...somePlan, chairs: [chair] })),
      ),
      within(1000, async () => made.meetings.push(await sendTwice(`/meetings/${kept.id}/copy`))),
      ...earlier.meetings.map((id) => within(1000, erase(`/meetings/${id}`))),
      ...earlier.members.map((id) => within(1000, erase(`/members/${id}`))),
    )
    for (const id of [kept.id, doomed.id, meeting]) await checkLinks(id)
    await together(
      within(100, () => kept.end()),
      within(100, () => doomed.timeUp().then(erase(`/meetings/${doomed.id}`))),
      within(100, async () => assert.equal(await ask(desk, { type: 'finish' }), 'done')),
      within(100, await previewImport()),
    )
    await desk.close()
    await checkMinutes(kept, acknowledged)
    answers += acknowledged.size
    erasedMeetings.push(doomed.id, ...earlier.meetings)
    erasedMembers.push(...earlier.members)
  }
  t.diagnostic(`${answers} answers were counted`)
  assert.ok(answers > rounds * 10)
  const left = await sql`select id from membership_meeting`
  assert.deepEqual(new Set(left.map(({ id }) => id)), new Set(made.meetings))
  for (const id of erasedMeetings) assert.deepEqual(await tablesWithMeeting(sql, id), [], `meeting ${id}`)
  for (const table of personalTables)
    assert.equal(
      (await sql`select from ${sql(table)} where member_id in ${sql(erasedMembers)}`).length,
      0,
      table,
    )
  assert.deepEqual(
    club.plenum.logs.filter(({ level }) => level === 'error'),
    [],
  )
})
