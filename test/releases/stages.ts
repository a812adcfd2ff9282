import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { prepareMeeting, printedVersion } from '../support/advance.ts'
import type { Association } from '../support/association.ts'
import { type Electorate, makeElection, tellersOf } from '../support/election.ts'
import { election, inHours, LongVote, makeLongVote, motion } from '../support/long-vote.ts'
import { moveTime } from '../support/move-time.ts'
import { login, password, startWebdav } from '../support/offsite.ts'
import { presenceFolder } from '../support/presence-client.ts'
import { runPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'
import { type Access, accessTo, accessWithCodes, readMinutes } from './running-votes.ts'

// An association with a vote at each point where one can wait. stages.test.ts expects the same answers in the dumps of
// all releases, so add votes here and change none.

const [yes, no] = [0, 1]
const candidates = ['Ann', 'Bo', 'Cy']

/** Each of these tellers takes their next step, as soon as it is due. */
export async function takeTurns(people: Electorate, ...tellers: number[]): Promise<void> {
  for (const teller of tellers) {
    await until(
      "it is the teller's turn",
      async () => Boolean((await people.asTeller(teller)).json.turn),
      60_000,
    )
    await people.step(teller)
  }
}

/** The course of a secret vote whose tellers sign. Each function leads from the point before it to that of its name. */
export const signedCourse: Record<string, (people: Electorate, members: number[]) => Promise<void>> = {
  keys: (people, [, ben, cem, dora]) => takeTurns(people, ben, cem, dora, ben),
  signingSetup: (people, [, ben, cem, dora]) => takeTurns(people, cem, dora, ben, cem, dora, ben),
  async ready(people, [, , cem, dora]) {
    await takeTurns(people, cem, dora)
    await people.reaches('ready')
  },
  async voting(people, [ada, ben]) {
    await people.vote.begin()
    await people.cast(ada, yes, [1, 2, 0])
    await people.cast(ben, no, [0, 0, 1])
  },
  async tallying(people, [, , cem]) {
    await people.cast(cem, yes, [1, 0, 2])
    await people.vote.timeUp()
  },
  signingTally: (people, [, ben]) => takeTurns(people, ben),
  shuffling: (people, [, ben, , dora]) => takeTurns(people, dora, ben),
  decrypting: (people, [, ben, , dora]) => takeTurns(people, dora, ben),
  finishing: (people, [, , , dora]) => takeTurns(people, dora),
  done: (people) => people.vote.reaches('over'),
}

/** The server leaves these stages by itself. A trigger keeps it from that, as a crash at that moment would. */
const passingStages = ['tallying', 'finishing'] as const

async function signedVote(club: Association, members: number[], point: string): Promise<Electorate> {
  const [ada, ben, cem, dora] = members
  const { sql } = club.db
  const people = await makeElection(club, {
    chair: ada,
    signs: true,
    keys: tellersOf([ben, cem, dora]),
    questions: [motion('Discharge the board?'), election('Treasurer', candidates, 'scottish')],
  })
  const { id } = people.vote
  await moveTime(
    sql,
    id,
  )`update membership_meeting set dateandtime = now() + interval '1 day' where id = ${id}`
  const stage = passingStages.find((one) => one === point)
  if (stage)
    await sql.unsafe(`
      create or replace function stay() returns trigger language plpgsql as $$ begin raise 'stay'; end $$;
      create trigger stay_${stage} before update on plenum.election for each row
        when (old.meeting_id = ${id} and old.stage = '${stage}' and new.stage <> old.stage) execute function stay()`)
  for (const [reached, goOn] of Object.entries(signedCourse)) {
    await goOn(people, members)
    if (reached === point) break
  }
  if (stage) await people.reaches(stage)
  return people
}

async function signedVotes(club: Association, members: number[]): Promise<object> {
  const signed: Record<string, object> = {}
  for (const point of Object.keys(signedCourse)) {
    const people = await signedVote(club, members, point)
    const minutes = point === 'done' ? await readMinutes(people.vote, members[0]) : undefined
    signed[point] = { ...(await accessWithCodes(people)), minutes }
  }
  return signed
}

async function abandonedVote(club: Association, members: number[]): Promise<object> {
  const { vote } = await signedVote(club, members, 'signingTally')
  await vote.desk('abandon', { reason: 'Two tellers have lost their codes' })
  await vote.reaches('over')
  return { ...(await accessTo(vote)), minutes: await readMinutes(vote, members[0]) }
}

async function heldCount(club: Association, [ada, ben, cem]: number[]): Promise<Access> {
  const vote = await makeLongVote(club, { chair: ada })
  for (const member of [ada, ben]) await vote.cast(member, yes)
  await vote.cast(cem, no)
  await vote.wasDown({ left: 1, down: 100 })
  await vote.timeUp()
  await vote.reaches('interrupted')
  return await accessTo(vote)
}

/** Ann has won and declined. */
async function heldResult(club: Association, [ada, ben]: number[]): Promise<Access> {
  const questions = [election('Chair', candidates, 'approval')]
  const vote = await makeLongVote(club, { chair: ada, questions, terms: { holdDays: 7 } })
  await vote.cast(ada, [1, 1, 0])
  await vote.cast(ben, [1, 0, 0])
  await vote.timeUp()
  await vote.reaches('counted')
  await vote.desk('passover', { item: 1, name: 'Ann', cause: 'declined', reason: 'Moves away' })
  return await accessTo(vote)
}

/** Ben is seconded and has accepted. Cem is only nominated. */
async function nominations(club: Association, [ada, ben, cem, dora, eva]: number[]): Promise<Access> {
  const vote = await makeLongVote(club, {
    chair: ada,
    phase: 'waiting',
    terms: { seconders: 1 },
    questions: [{ ...election('Secretary'), nominees: [] }],
    plan: { nominationsUntil: `${inHours(12)}:00Z` },
  })
  await vote.nominate(ben, dora, eva)
  await vote.stand(ben, 'I write fast.')
  await vote.nominate(cem, dora)
  return await accessTo(vote)
}

/** Ann and Bo have tied, and Ada has voted for Bo in the run-off. */
async function runOff(club: Association, [ada, ben]: number[]): Promise<object> {
  const terms = { election: { method: 'limited', seats: 1, openTie: true } }
  const first = await makeLongVote(club, {
    chair: ada,
    questions: [election('Cox', candidates, 'limited', 1, terms)],
  })
  await first.cast(ada, [0, 1, 0])
  await first.cast(ben, [1, 0, 0])
  await first.end()
  const { id } = await club.ok('POST', `/meetings/${first.id}/runoff`, {})
  const second = new LongVote(club, id, (await club.ok('POST', `/meetings/${id}/pass`)).path)
  await second.desk('release', {})
  await second.cast(ada, [0, 1])
  return {
    ...(await accessTo(second)),
    first: { ...(await accessTo(first)), minutes: await readMinutes(first, ada) },
  }
}

/** One form was printed before the motion was reworded, and one after. */
async function printedForms(club: Association, [ada, ben, cem]: number[]): Promise<object> {
  const { vote, give } = await prepareMeeting(club, {
    chair: ada,
    advance: { amended: 'lapse' },
    meeting: { zone: 'UTC', when: inHours(21 * 24) },
  })
  const outdated = await printedVersion(vote, ben)
  await give({ type: 'item', item: 1, text: 'The roof is mended for 90,000.' })
  return { ...(await accessTo(vote)), outdated, present: await printedVersion(vote, cem) }
}

async function groupVote(club: Association, [ada, ben, cem, dora]: number[]): Promise<Access> {
  await club.ok('PUT', '/board', { members: [ada, ben] })
  const { id: group } = await club.ok('POST', '/groups', { name: 'Auditors', members: [cem, dora] })
  const vote = await makeLongVote(club, { chair: ada, meeting: { group } })
  await vote.cast(cem, yes)
  return await accessTo(vote)
}

/** Sets up a place on this machine, and returns the key of its backups. */
async function offsitePlace(club: Association): Promise<string> {
  const place = await startWebdav()
  const typed = join(await presenceFolder(), 'password')
  await writeFile(typed, `${password}\n`)
  const args = ['offsite', place.url, '-user', login, '-dburl', club.db.url]
  const { code, stdout, stderr } = await runPlenum(args, { redirect: `< '${typed}'`, env: place.env })
  await place.stop()
  assert.equal(code, 0, stderr)
  return /AGE-SECRET-KEY-\w+/.exec(stdout)![0]
}

/** Fills an empty association, stops its server, and returns what its people have in hand. */
export async function startStages(club: Association): Promise<object> {
  await club.ok('PUT', '/association', {
    name: 'Rowing Club',
    language: 'en',
    zone: 'UTC',
    organiser: 'Olga',
  })
  const members = await club.addMembers(['Ada', 'Ben', 'Cem', 'Dora', 'Eva'].map((name) => ({ name })))
  const { link } = await club.ok('POST', '/organisers', { name: 'Kim' })
  const left = {
    members,
    organisers: [
      { name: 'Olga', link: club.link, cookie: club.cookie },
      { name: 'Kim', link, cookie: await club.signIn(link) },
    ],
    // This comes first, because its outage would hold every open vote.
    heldCount: await heldCount(club, members),
    heldResult: await heldResult(club, members),
    nominations: await nominations(club, members),
    runOff: await runOff(club, members),
    forms: await printedForms(club, members),
    groupVote: await groupVote(club, members),
    abandoned: await abandonedVote(club, members),
    signed: await signedVotes(club, members),
  }
  await club.plenum.stop()
  await club.db.sql`drop function stay cascade`
  return { ...left, offsiteKey: await offsitePlace(club) }
}
