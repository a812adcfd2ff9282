import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { moreThanHalf } from '../../../../src/meeting/voting/needed.ts'
import { holdersOf } from '../../../../src/meeting/voting/seats.ts'
import { ask, toldOf } from '../../../support/assembly.ts'
import { openAssociation } from '../../../support/association.ts'
import { makeElection, tellersOf } from '../../../support/election.ts'
import { election, inHours, type LongVote, makeLongVote } from '../../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../../support/mail-server.ts'
import { connect } from '../../../support/meeting-client.ts'
import { moveTime } from '../../../support/move-time.ts'
import { presenceFolder } from '../../../support/presence-client.ts'
import { backUp, restore } from '../../../support/restore.ts'
import { allRoutes, fillPath } from '../../../support/routes.ts'
import { until } from '../../../support/until.ts'
import { signedAgain, testKey, verifyBoth } from '../../../support/verifiers.ts'

const key = join(await presenceFolder(), 'key.pem')
await writeFile(key, testKey, { mode: 0o600 })
const flags = ['-signkey', key]
const club = await openAssociation({ after }, flags, trustingMail)
const smtp = await openMailServer({ after })
await club.ok('PUT', '/association', { name: 'Rowing Club', language: 'en', zone: 'UTC', organiser: 'Olga' })
await club.ok('PUT', '/mail', smtp.settings)
const members = await club.addMembers([
  ...['Ada', 'Bo', 'Cy', 'Di', 'Ed', 'Fay', 'Gus', 'Hal', 'Ike'].map((name) => ({ name })),
  { name: 'Jo', email: 'jo@example.org' },
])
const [ada, bo, cy, di] = members
const names = ['Pia', 'Quin', 'Rae', 'Sam']
const reason = 'Wrote to us'
const board = election('Board', names, 'approval', 2)

/** A ballot from the initials of the names that it marks, or ranks in this order. */
const marks = (initials: string): number[] => names.map(([initial]) => Number(initials.includes(initial)))
const ranks = (initials: string): number[] => names.map(([initial]) => initials.indexOf(initial) + 1)

const pass = (vote: LongVote, name: string, item = 1) =>
  vote.desk('passover', { item, name, reason, cause: 'declined' })
const refusal = async (vote: LongVote, route: string, body: object): Promise<string> =>
  (await vote.at(vote.officers, route, body)).json.code
const holders = ({ results }, item = 1): string[] =>
  holdersOf(names, results[item - 1].outcome, results[item - 1].passings)
const mailed = (words: RegExp) =>
  until(
    `a mail says ${words}`,
    () => smtp.received.some(({ text }) => words.test(text.replaceAll(/\s+/g, ' '))),
    30_000,
  )

async function held(question = board, ballots = ['PQR', 'PQ', 'P'].map(marks)): Promise<LongVote> {
  const vote = await makeLongVote(club, { chair: ada, questions: [question], terms: { holdDays: 7 } })
  for (const [n, ballot] of ballots.entries()) await vote.cast(members[n], ballot)
  await vote.timeUp()
  await vote.reaches('counted')
  return vote
}

async function verified(vote: LongVote, words: RegExp) {
  const { json } = await vote.minutes()
  const { status, texts } = await verifyBoth(json)
  assert.equal(status, 0, texts.join('\n'))
  for (const text of texts) assert.match(text, words)
  return json
}

/** Asks every route that takes a member's key. A new one has to refuse, or be added here once it is known to show no result. */
async function assertHidden(vote: LongVote): Promise<void> {
  const open = /^(|vote|teller|check|hall|teller\.json|vote\.(json|codes|signatures))$/
  const telling = new RegExp(`"outcome"|"tally":\\[\\d|passedOver|${reason}`)
  const [own, { results }] = [await vote.pathOf(bo), await vote.desk()]
  const poll = String(results![0].poll)
  const values = { meeting: String(vote.id), key: vote.keys.get(bo)!, poll, file: `${poll}.blt` }
  const routes = (await allRoutes()).everyones.filter(({ path }) => /^\/meeting.*:key/.test(path))
  assert.ok(routes.length > 50)
  for (const { method, path } of routes) {
    const address = fillPath(path, values)
    const { status, text, json } = await club.request(
      method,
      address,
      { origin: club.origin },
      method === 'POST' ? {} : undefined,
    )
    assert.ok(
      open.test(address.slice(own.length + 1)) || (status >= 400 && status < 500),
      `${method} ${path}: ${status}`,
    )
    if (json || status !== 200) assert.doesNotMatch(text, telling, path)
  }
  const socket = await connect(club.plenum, `/ws${own}/0`, { protocols: ['plenum.v1'] })
  await socket.next('messages')
  assert.doesNotMatch(JSON.stringify(socket.frames), telling)
  const { sql } = club.db
  assert.equal(
    (await sql`select from plenum.post where meeting_id = ${vote.id} and kind = 'result'`).count,
    0,
  )
  assert.equal(
    (
      await sql`
    select from plenum.post p join plenum.long_incident i on p.occurrence = i.id || ' member'
    where p.meeting_id = ${vote.id} and incident ->> 'type' = 'passedOver'`
    ).count,
    0,
  )
  assert.equal((await sql`select from plenum.minutes where meeting_id = ${vote.id}`).count, 0)
}

test('only officers see a held result, none can undo it, and the announcement signs and mails it', async () => {
  const vote = await held()
  assert.deepEqual((await vote.desk('successor', { item: 1, name: 'Pia' })).successor?.successors, ['Rae'])
  assert.deepEqual(holders(await vote.desk()), ['Pia', 'Quin'])
  for (let n = 0; n < 2; n++) assert.deepEqual(holders(await pass(vote, 'Pia')), ['Quin', 'Rae'])
  assert.match((await vote.minutes('minutes.txt')).text, /Quin and Rae/)
  await assertHidden(vote)
  const body = { reason, until: `${inHours(9)}:00Z`, member: bo, entitled: false, item: 1, answer: 0 }
  for (const route of ['calloff', 'extension', 'elector', 'withdrawal', 'count'])
    assert.equal((await vote.at(vote.officers, route, body)).status, 409, route)
  assert.equal((await club.call('DELETE', `/meetings/${vote.id}`)).status, 409)
  for (const route of ['announce', 'successor', 'passover', 'reinstate', 'report'])
    assert.equal((await vote.as(bo, route, {})).json.code, 'notOfficer')
  for (let n = 0; n < 2; n++) await vote.desk('announce', {})
  await vote.reaches('over')
  assert.deepEqual(holders((await vote.as(bo, 'json')).json), ['Quin', 'Rae'])
  assert.equal((await club.request('GET', `${await vote.pathOf(bo)}/record`, {})).status, 200)
  await mailed(/Quin and Rae.*had elected Pia and Quin.*Pia declined/)
  const { facts, notes } = await verified(vote, /held by "Quin", "Rae"/)
  assert.deepEqual([facts.polls[0].decision.outcome.election.elected, notes], [[0, 1], []])
})

test('tellers count a secret result without seeing it, and its last day announces it', async () => {
  const voters = await makeElection(club, {
    chair: ada,
    keys: tellersOf([bo, cy, di]),
    questions: [board],
    terms: { holdDays: 1 },
  })
  const { vote } = voters
  for (let round = 0; round < 3; round++) await voters.step(bo, cy, di)
  await vote.begin()
  for (const [n, ballot] of ['PQR', 'PQ'].entries()) await voters.cast(members[n], marks(ballot))
  await vote.timeUp()
  await voters.reaches('decrypting')
  assert.equal(await refusal(vote, 'announce', {}), 'notCounted')
  const archive = async (): Promise<number> =>
    (await club.request('GET', `${await vote.pathOf(bo)}/election.bel`, {})).status
  assert.equal(await archive(), 200)
  await voters.step(bo, cy)
  await vote.reaches('counted')
  await pass(vote, 'Quin')
  await assertHidden(vote)
  await moveTime(
    club.db.sql,
    vote.id,
  )`update plenum.long_vote set held_until = now() where meeting_id = ${vote.id}`
  await vote.reaches('over')
  assert.equal(await archive(), 200)
  assert.equal(
    (await verified(vote, /held by "Pia", "Rae"/)).facts.long.incidents.at(-1).type,
    'announcedByClock',
  )
})

test('a hold needs a last day and the whole period, and a vote that is called off is not held', async () => {
  for (const terms of [{ holdDays: 61 }, { holdDays: 1, isFinal: true, endsWhenDecided: true }])
    await assert.rejects(makeLongVote(club, { chair: ada, terms }), /holdDays/)
  const vote = await makeLongVote(club, { chair: ada, questions: [board], terms: { holdDays: 1 } })
  assert.equal(await refusal(vote, 'successor', { item: 1, name: 'Pia' }), 'notCounted')
  await vote.desk('calloff', { reason })
  await vote.reaches('over')
})

test('after the signing, each method passes a seat on by its rule, in supplements that both verifiers compute', async () => {
  const cases: [terms: object, ballots: string, seated: string, more?: object][] = [
    [{ method: 'approval', seats: 2 }, 'PQS PQS PQR P', 'QS'],
    [{ method: 'approval', seats: 1 }, 'PQ PQ P P', '', { majority: moreThanHalf }],
    [{ method: 'approval', seats: 1, reopen: true }, 'PQ P PS', ''],
    [{ method: 'approval', seats: 1, openTie: true }, 'PQ PR', ''],
    [{ method: 'approval', seats: 2, openTie: true }, 'PQ PR', 'QR'],
    // Counting again without Pia would put Rae before Quin.
    [{ method: 'borda', seats: 1 }, 'QPRS QPRS PRQS PRQS PRQS', 'Q'],
    [{ method: 'borda', seats: 1, reopen: true }, 'PSQR', ''],
    // One of two who are tied steps down.
    [{ method: 'borda', seats: 1, openTie: true }, 'PQRS QPRS', 'Q'],
    [{ method: 'schulze', seats: 2 }, 'PQSR PQSR RPQS', 'QS'],
    [{ method: 'scottish', seats: 1, reopen: true }, 'PS PS PS Q', ''],
    // A plain recount without Pia would exclude Quin, and elect Rae and Sam.
    [{ method: 'scottish', seats: 2 }, 'PR PR PS PS Q Q RS SQ PR', 'QR'],
    [{ method: 'meek', seats: 2 }, 'PR PR PS PS Q Q RS SQ PR', 'QR'],
  ]
  const questions = cases.map(([terms, , , more], n) =>
    election(`Office ${n}`, names, '', 1, { election: terms, ...more }),
  )
  const vote = await makeLongVote(club, { chair: ada, questions })
  for (const [n, member] of members.slice(0, 9).entries())
    await vote.cast(
      member,
      ...cases.map(([terms, ballots]) => {
        const ballot = ballots.split(' ')[n]
        return ballot ? (terms['method'] === 'approval' ? marks : ranks)(ballot) : null
      }),
    )
  assert.deepEqual(holders(await vote.end(), 11), ['Pia', 'Quin'])
  const signed = (await vote.minutes()).json
  for (const [n, [, , seated]] of cases.entries())
    assert.equal(
      holders(await pass(vote, 'Pia', n + 1), n + 1)
        .map(([initial]) => initial)
        .join(''),
      seated,
      `case ${n}`,
    )
  await mailed(/Office 0”, Pia declined.*in their place: Sam/)
  const sent = { item: 1, name: 'Sam', reason, cause: 'ineligible' }
  assert.equal(await refusal(vote, 'passover', { ...sent, name: 'Rae' }), 'noSeat')
  assert.equal(await refusal(vote, 'passover', { ...sent, seen: 0 }), 'seatsChanged')
  assert.equal(await refusal(vote, 'passover', { ...sent, reason: ' ' }), 'noReason')
  assert.deepEqual(holders(await vote.desk('passover', sent)), ['Quin', 'Rae'])
  assert.equal(await refusal(vote, 'reinstate', { ...sent, name: 'Pia' }), 'seatsChanged')
  for (let n = 0; n < 2; n++) assert.deepEqual(holders(await vote.desk('reinstate', sent)), ['Quin', 'Sam'])

  const file = await verified(vote, /"Office 0": after passing over, the seats are held by "Quin", "Sam"/)
  assert.deepEqual([file.facts, file.signature], [signed.facts, signed.signature])
  assert.match((await vote.minutes('minutes.txt')).text, /A supplement by Olga[^]*Quin and Sam/)
  assert.match(
    (await vote.minutes('minutes.questions.csv')).text,
    /"Pia",4,"passed over"[^]*"Sam",2,"successor"/,
  )
  const listed = () =>
    club.db
      .sql`select from plenum.decision where meeting_id = ${vote.id} and place = 0 and result ->> 'en' like 'Elected: Quin and Sam%'`
  await until('the list of decisions has the successor', async () => (await listed()).count === 1)
  for (const change of [{ successors: ['Rae'] }, { name: 'Sam' }, { lots: ['Quin'] }, { item: 99 }])
    for (const note of [1, 5, 8])
      assert.equal(
        (await verifyBoth(signedAgain(file, ({ notes }) => Object.assign(notes[note].incident, change))))
          .status,
        1,
      )
  file.notes[0].incident.reason = 'Another'
  assert.equal((await verifyBoth(file)).status, 1)
})

test('a result is reported before any other business and the close', async () => {
  const [vote, meeting] = [await held(), await club.schedule(bo)]
  const chair = await club.join(meeting, bo)
  for (const title of ['Welcome', 'Any other business', 'Close'])
    assert.equal(await ask(chair, { type: 'item', title }), 'done')
  assert.equal((await vote.desk('report', { meeting, title: 'Result' })).reports[0].label, '2')
  const items = await club.db
    .sql`select label, title from plenum.item where meeting_id = ${meeting} order by position`
  assert.deepEqual(
    items.map(({ label, title }) => `${label} ${title}`),
    ['1 Welcome', '2 Result', '3 Any other business', '4 Close'],
  )
})

test("a meeting's chair announces the result, the minutes cite its code, and a declined seat has a runner-up", async () => {
  const [vote, meeting] = [await held(), await club.schedule(bo)]
  const item = { meeting, title: 'The election' }
  for (const body of [item, {}]) assert.equal((await vote.as(ada, 'report', body)).json.code, 'notOrganiser')
  assert.equal(await refusal(vote, 'report', { ...item, meeting: vote.id }), 'noComingMeeting')
  for (let n = 0; n < 2; n++) assert.equal((await vote.desk('report', item)).reports.length, 1)
  const keys = await club.keys(meeting)
  const report = async (member: number, origin = club.origin) =>
    (await club.request('POST', `/meeting/${meeting}/${keys.get(member)}/item.report`, { origin })).json
  assert.equal((await report(bo)).code, 'nothingToReport')
  const chair = await club.join(meeting, bo)
  const give = async (...commands: object[]): Promise<void> => {
    for (const command of commands) assert.equal(await ask(chair, command), 'done')
  }
  await give({ type: 'open' }, { type: 'goto', item: 1 })
  assert.equal((await report(cy)).code, 'notOfficer')
  assert.equal((await report(bo, 'https://other.example')).code, 'otherOrigin')
  assert.equal(await vote.phase(), 'counted')
  const { text } = await report(bo)
  assert.match(text, /Board\nElected: Pia and Quin/)
  assert.match(text, /^Pia \d+, Quin \d+, .*^\d+ of \d+ voted$/ms)
  assert.equal((await report(bo)).text, text)

  await give(
    { type: 'newpoll', ...election('Auditor', names, 'scottish').draft, minutes: 5, anyway: true, item: 1 },
    { type: 'vote', question: 'Auditor', vote: ranks('PS') },
  )
  await chair.next('pollend')
  await give({ type: 'accept', item: 1, name: 'Pia', accepts: false })
  const { items } = await toldOf(chair, 'agenda', (told) =>
    told.items.some(({ candidates }) => candidates?.length),
  )
  assert.deepEqual(
    items[0].candidates?.filter(({ isNext }) => isNext).map(({ name }) => name),
    ['Sam'],
  )

  await give({ type: 'finish' })
  const { json } = await club.request('GET', `/meeting/${meeting}/${keys.get(cy)}/minutes.json`, {})
  assert.equal((await verifyBoth(json)).status, 0)
  const [{ code }, ...others] = json.facts.incidents
  assert.equal((await club.ok('GET', `/meetings/${await club.schedule(bo, { copyOf: meeting })}`)).items, 0)
  assert.ok(text.endsWith(code))
  assert.deepEqual(
    others.map(({ type, name }) => `${type} ${name}`),
    ['candidacyEnded Pia'],
  )
  assert.equal((await verifyBoth((await vote.minutes()).json, { digest: code })).status, 0)
})

test('neither taking a step back nor a restore draws a lot anew, and a supplement needs the key', async () => {
  const vote = await held(election('Chair', names, 'schulze'), [ranks('P'), [1, 2, 2, 2]])
  const { successor } = await vote.desk('successor', { item: 1, name: 'Pia' })
  assert.deepEqual([successor?.tied, successor?.byLot], [names.slice(1), true])
  const file = await backUp(club)
  const drawn = holders(await pass(vote, 'Pia'))
  assert.equal(drawn.length, 1)
  await restore(club, file, { flags, args: ['-real'] })
  club.cookie = await club.signIn()
  Object.assign(vote, { officers: (await club.ok('POST', `/meetings/${vote.id}/pass`)).path })
  assert.equal((await vote.as(bo, 'json')).json.notices.at(-1).type, 'restoredResult')
  for (let n = 0; n < 5; n++) {
    if (n > 0) await vote.desk('reinstate', { item: 1, name: 'Pia', reason })
    assert.deepEqual(holders(await pass(vote, 'Pia')), drawn)
  }
  await vote.desk('announce', {})
  await vote.reaches('over')
  await verified(vote, new RegExp(`held by "${drawn[0]}"`))
  await club.plenum.kill()
  await club.start()
  assert.equal(await refusal(vote, 'reinstate', { item: 1, name: 'Pia', reason }), 'noSupplement')
})
