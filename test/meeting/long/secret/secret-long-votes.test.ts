// runner: deno
import { invert, mod } from '@noble/curves/abstract/modular.js'
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { request } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { gunzipSync } from 'node:zlib'
import { decryptionChallenge } from '../../../../src/belenios/decryption.ts'
import { shareIn } from '../../../../src/belenios/teller.ts'
import { verified } from '../../../../src/belenios/verified.ts'
import { withArchive } from '../../../../src/meeting/long/secret/outcome.ts'
import { findColumns } from '../../../../src/meeting/preparation/meeting-tables.ts'
import { verifyInWorker } from '../../../support/archive.ts'
import { openAssociation } from '../../../support/association.ts'
import { makeElection, tellersOf } from '../../../support/election.ts'
import { fetch } from '../../../support/fetch.ts'
import { answersOf, election, makeLongVote, motion } from '../../../support/long-vote.ts'
import { playInTime, startCountdown } from '../../../support/in-time.ts'
import { moveTime } from '../../../support/move-time.ts'
import { runPlenum, startPlenum } from '../../../support/server.ts'
import { until } from '../../../support/until.ts'
import { changeAt, leavesOf, verifyBoth } from '../../../support/verifiers.ts'

const [yes, no] = [0, 1]
const folder = mkdtempSync(join(tmpdir(), 'plenum-election-'))
let club, ada, ben, cem, dora, eva
const ends = []

before(async () => {
  club = await openAssociation({ after: (end) => ends.push(end) })
  const names = ['Ada', 'Ben', 'Cem', 'Dora', 'Eva']
  ;[ada, ben, cem, dora, eva] = await club.addMembers(names.map((name) => ({ name })))
})
after(() => Promise.all(ends.map((end) => end())))
after(() => rmSync(folder, { recursive: true }))

const make = (options = {}) => makeElection(club, { chair: ada, ...options })
const codeOf = ({ status, json }) => `${status} ${json?.code}`
const turnsIn = async (vote) => (await vote.desk()).secret.tellers.map(({ turn }) => turn)
const outcomesOf = async (vote) => (await vote.desk()).results.map(({ outcome }) => outcome)
const ranking = () => election('Chair', ['Ann', 'Bo', 'Cy'], 'scottish')

async function assertSound(people) {
  const { checks } = await assertMinutesHold(people)
  assert.deepEqual(
    checks.filter(({ ok }) => ok !== true),
    [],
  )
}

/** Both verifiers accept the minutes, which agree with the archive, and would not with any other total. */
async function assertMinutesHold(people) {
  const [{ json: minutes }, archive] = [await people.vote.minutes(), await people.archive()]
  const { status, texts } = await verifyBoth(minutes)
  assert.equal(status, 0, texts.join('\n'))
  const verdict = await verifyInWorker(archive, { code: null, digest: null })
  const last = (facts) => withArchive({ facts, checks: [] }, verdict).at(-1)
  assert.match(last(minutes.facts).text, /^The minutes name this archive, and have its result/)
  const paths = leavesOf(minutes.facts).filter((path) =>
    /^polls\.\d+\.(totals|answers|question)\b|^long\.(archive\.(hash|version|threshold)|voted\.members)/.test(
      path.join('.'),
    ),
  )
  for (const path of paths) {
    const facts = structuredClone(minutes.facts)
    changeAt(facts, path)
    assert.equal(last(facts).ok, false, path.join('.'))
  }
  return verdict
}

/** The secrets that the database has for an election. */
async function secretsOf({ id }) {
  const rows = await club.db.sql`
    select server_key secret from plenum.election where meeting_id = ${id}
    union all select secret from plenum.election_credential where meeting_id = ${id}
    union all select coalesce(polynomial, output) from plenum.election_teller where meeting_id = ${id}`
  return rows.flatMap(({ secret }) => secret ?? [])
}

test('with the key at the server, the last ballots are summed, and the archive verifies', async () => {
  const questions = [
    motion('Buy a boat?'),
    election('Board', ['Ann', 'Bo', 'Cy'], 'limited', 2),
    election('Auditors', ['Di', 'Ed'], 'each', 2),
  ]
  const people = await make({ questions })
  const { vote } = people
  const first = await people.cast(ada, no, [0, 0, 1], [-1, -1])
  const last = await people.cast(ada, yes, [1, 1, 0], [1, -1])
  const others = [await people.cast(ben, yes, [1, 0, 0], [1, 0]), await people.cast(cem, no)]
  assert.equal(codeOf(await vote.as(ada, 'ballot', first)), '409 ballotReplayed')
  assert.equal((await vote.as(ada, 'ballot', last)).json.secret.cast.code, last.tracker)
  assert.deepEqual(
    (await vote.as(eva, 'codes')).json.codes,
    [last, ...others].map(({ tracker }) => tracker).sort(),
  )
  assert.deepEqual(
    (await vote.desk()).voters.map(({ answered }) => answered),
    [3, 3, 3, 0, 0],
  )

  assert.equal((await vote.minutes()).json.facts.long.voted.members, 3)

  const late = await people.ballot(dora, [yes])
  const { secret } = await vote.end()
  const [boat, board, auditors] = await outcomesOf(vote)
  assert.deepEqual([boat.tally, boat.carried, boat.notVoted], [[2, 1, 0], true, 2])
  assert.deepEqual([board.tally, board.blank, board.election.elected], [[2, 1, 0], 1, [0, 1]])
  assert.deepEqual(
    [auditors.election.counts.map((one) => one.no), auditors.blank, auditors.election.elected],
    [[0, 1], 1, [0]],
  )
  assert.equal(codeOf(await vote.as(dora, 'ballot', late)), '409 voteOver')
  assert.equal((await vote.as(ada, 'ballot', last)).status, 200)
  assert.deepEqual(await secretsOf(vote), [])

  const file = join(folder, 'election.bel')
  writeFileSync(file, await people.archive())
  const { code, stdout } = await runPlenum([
    'verify',
    file,
    '--code',
    last.tracker,
    '--digest',
    secret.lastHash,
  ])
  assert.equal(code, 0, stdout)
  assert.match(stdout, /4 ballots are signed and proven valid; 3 count/)
  assert.match(stdout, /is that of the last event/)
  assert.ok((await vote.minutes()).text.includes(secret.lastHash))
  const minutes = join(folder, 'minutes.json')
  writeFileSync(minutes, (await vote.minutes()).text)
  const both = await runPlenum(['verify', minutes, '--archive', file, '--code', last.tracker])
  assert.equal(both.code, 0, both.stdout)
  assert.match(both.stdout, /^ok +the ballot .* counts.*\nok +The minutes name this archive/m)
  assert.equal((await runPlenum(['verify', minutes, '--archive', minutes])).code, 2)
  await assertMinutesHold(people)
})

test("only a valid ballot with the member's own credential is stored, and a final one stays", async () => {
  const [people, elsewhere] = [await make({ terms: { isFinal: true } }), await make()]
  const { vote } = people
  const [own, second] = [await people.ballot(ben, [yes]), await people.ballot(ben, [no])]
  const spoiled = JSON.parse(own.ballot)
  spoiled.answers = JSON.parse(second.ballot).answers
  for (const ballot of [
    '{}',
    'no JSON',
    JSON.stringify(spoiled),
    (await elsewhere.ballot(ben, [yes])).ballot,
  ])
    assert.equal(codeOf(await vote.as(ben, 'ballot', { ballot })), '422 badBallot')
  assert.equal(codeOf(await vote.as(cem, 'ballot', own)), '422 badBallot')
  assert.equal(codeOf(await vote.as(ben, 'ballot', { ballot: 7 })), '422 invalid')
  const headers = { 'content-length': 2 ** 20 + 1 }
  const large = request(`${club.origin}${await vote.pathOf(ben)}/vote.ballot`, {
    method: 'POST',
    headers,
    agent: false,
  })
  large.flushHeaders()
  assert.equal((await once(large, 'response'))[0].statusCode, 413)
  large.destroy()
  assert.equal(codeOf(await vote.at(vote.officers, 'ballot', own)), '403 notMember')
  const answers = answersOf([yes])
  assert.equal(codeOf(await vote.as(ben, 'answers', { answers })), '409 onlyEncrypted')
  const paper = { answers, member: ben, receivedOn: new Date().toISOString().slice(0, 10) }
  assert.equal(codeOf(await vote.at(vote.officers, 'paper', paper)), '409 onlyEncrypted')
  assert.equal(
    codeOf(await vote.at(vote.officers, 'abandon', { reason: 'Why not' })),
    '409 notWaitingForTellers',
  )
  assert.deepEqual((await vote.as(ben, 'codes')).json.codes, [])
  assert.equal((await vote.at(vote.officers, 'json')).json.secret.credential, null)

  assert.equal((await vote.as(ben, 'ballot', own)).json.secret.credential, null)
  assert.equal(codeOf(await vote.as(ben, 'ballot', second)), '409 voteFinal')
  assert.equal(codeOf(await vote.as(cem, 'ballot', own)), '409 ballotReplayed')
  assert.deepEqual((await vote.as(ben, 'codes')).json.codes, [own.tracker])
  assert.equal(
    codeOf(await (await makeLongVote(club, { chair: ada })).as(ben, 'ballot', own)),
    '409 noElection',
  )
})

test('a member has one ballot checked at a time and twenty in all, and a refusal keeps the last', async () => {
  const people = await make()
  const { vote } = people
  const [first, second] = [await people.ballot(ben, [yes]), await people.ballot(ben, [no])]
  const { replies, early } = await club.db.sql.begin(async (tx) => {
    // The ballot that is taken cannot be stored before this transaction ends.
    await tx`select from plenum.election_credential where meeting_id = ${vote.id} for update`
    const sent = [first, second].map((ballot) => vote.as(ben, 'ballot', ballot))
    return { replies: Promise.all(sent), early: await Promise.race(sent) }
  })
  assert.equal(codeOf(early), '503 electionBusy')
  const statuses = (await replies).map(({ status }) => status)
  assert.deepEqual(statuses.toSorted(), [200, 503])
  const again = statuses[0] === 503 ? first : second
  assert.equal((await vote.as(ben, 'ballot', again)).json.secret.cast.code, again.tracker)

  await club.db.sql`
    update plenum.election_credential set ballots = 19 where meeting_id = ${vote.id} and member_id = ${ben}`
  const last = await people.cast(ben, yes)
  assert.equal((await vote.as(ben, 'ballot', await people.ballot(ben, [no]))).json.code, 'tooManyBallots')
  assert.deepEqual((await vote.as(ben, 'codes')).json.codes, [last.tracker])
})

test('a ballot that was held up on its way does not replace a newer one', async () => {
  const people = await make()
  const { vote } = people
  const { ballot, tracker } = await people.ballot(ben, [yes])
  const newer = await people.cast(ben, no)
  assert.equal(codeOf(await vote.as(ben, 'ballot', { ballot, replaces: null })), '409 overtaken')
  const { json } = await vote.as(ben, 'ballot', { ballot, replaces: newer.tracker })
  assert.equal(json.secret.cast.code, tracker)
})

test('a page that asks again after the end is not told that its waiting ballot is late', async () => {
  const { vote, replies, late } = await playInTime(3, async (seconds) => {
    const people = await make()
    const { vote } = people
    const ballot = await people.ballot(ben, [yes])
    const isLate = startCountdown(seconds)
    // The ballot waits for this transaction when it is to be stored, and holds the vote's row meanwhile.
    await moveTime(club.db.sql, vote.id)`
    update plenum.long_vote set until = now() + make_interval(secs => ${seconds}) where meeting_id = ${vote.id}`
    return await club.db.sql.begin(async (tx) => {
      await tx`select from plenum.election_credential where meeting_id = ${vote.id} for update`
      const sent = [1, 2].map(() => vote.as(ben, 'ballot', ballot))
      await Promise.race(sent)
      if (isLate()) return null
      await tx`select pg_sleep_until(until) from plenum.long_vote where meeting_id = ${vote.id}`
      return { vote, replies: Promise.all(sent), late: await vote.as(ben, 'ballot', ballot) }
    })
  })
  assert.equal(codeOf(late), '503 electionBusy')
  assert.deepEqual((await replies).map(({ status }) => status).toSorted(), [200, 503])
  await vote.reaches('over')
  assert.deepEqual((await outcomesOf(vote))[0].tally, [1, 0, 0])
})

test('two of three tellers shuffle and decrypt rankings, and the third has lost the code', async () => {
  const people = await make({ keys: tellersOf([ben, cem, eva]), questions: [ranking(), motion('Boat?')] })
  const { vote } = people
  await people.step(ben, cem, eva, ben)
  assert.deepEqual(await turnsIn(vote), [null, 'polynomial', 'polynomial'])
  assert.equal(codeOf(await people.asTeller(ada)), '403 notTeller')
  assert.equal(codeOf(await people.asTeller(cem, { step: 'polynomial', text: '{}' })), '422 badStep')
  assert.equal(codeOf(await people.asTeller(cem, { step: 'key', text: '{}' })), '409 notYourTurn')

  // Eva drops out and is replaced. Then Cem loses his code, and makes another.
  await vote.desk('plan', { ...(await vote.desk()).plan, keys: tellersOf([ben, cem, dora]) })
  assert.deepEqual(await turnsIn(vote), [null, null, 'certificate'])
  await people.step(dora, ben)
  assert.equal((await people.asTeller(cem, await people.nextStep(cem, true))).status, 200)
  assert.deepEqual(await turnsIn(vote), ['polynomial', 'polynomial', 'polynomial'])
  await people.step(ben, cem, dora, ben, cem)
  const { phase, secret } = (await vote.as(eva, 'json')).json
  assert.deepEqual([phase, secret.stage, secret.credential], ['waiting', 'keys', null])
  await people.step(dora)
  await vote.begin()
  // He loses that one too, and now it is too late for another.
  assert.equal(codeOf(await people.asTeller(cem, await people.nextStep(cem, true))), '409 notYourTurn')

  await people.cast(ada, [1, 2, 0], yes)
  await people.cast(ben, [1, 0, 2], yes)
  await people.cast(cem, [0, 1, 0], no)
  const invalid = await people.ballot(dora, [null, yes], (numbers) => numbers.with(0, [9, 9, 9]))
  assert.equal((await vote.as(dora, 'ballot', invalid)).status, 200)
  await vote.timeUp()
  await people.reaches('shuffling')
  const slower = await people.nextStep(dora)
  await people.step(ben)
  assert.equal(codeOf(await people.asTeller(dora, slower)), '409 notYourTurn')
  await people.step(dora)
  assert.deepEqual(await turnsIn(vote), ['decryption', 'decryption', 'decryption'])
  const decryption = await people.nextStep(ben)
  assert.equal(codeOf(await people.asTeller(dora, decryption)), '422 badStep')
  for (let time = 0; time < 2; time++) assert.equal((await people.asTeller(ben, decryption)).status, 200)
  assert.equal(await vote.phase(), 'counting')
  await people.step(dora)
  await vote.reaches('over')
  const [chair, boat] = await outcomesOf(vote)
  assert.deepEqual([chair.tally, chair.unread, chair.election.elected], [[2, 1, 0], 1, [0]])
  assert.deepEqual(boat.tally, [3, 1, 0])
  assert.match(
    (await vote.minutes('minutes.txt')).text,
    /Key: .* the server and 2 of these tellers: Ben, Cem,? and Dora/,
  )
  assert.deepEqual(await secretsOf(vote), [])
  await assertSound(people)
})

test('no copy of a running election has a choice or a code, and one whose codes are lost is given up', async () => {
  const people = await make({ keys: tellersOf([ben, cem], 1) })
  const { vote } = people
  await people.step(ben, cem, ben, cem, ben, cem)
  await vote.begin()
  await people.cast(dora, yes)

  const file = join(folder, 'backup')
  assert.equal((await club.run('backup', file)).code, 0)
  const download = await fetch(`${club.origin}/organise/api/backup`, {
    method: 'POST',
    headers: { cookie: club.cookie, origin: club.origin },
  })
  assert.equal(download.status, 200)
  const [operators, organisers] = [readFileSync(file), await download.arrayBuffer()].map((one) =>
    gunzipSync(one).toString(),
  )
  const log = club.plenum.stderr.join('\n')
  const archive = Buffer.from(await people.archive()).toString()
  for (const code of people.codes.values())
    for (const text of [operators, log, archive]) assert.ok(!text.includes(code))
  for (const secret of await secretsOf(vote)) assert.ok(!log.includes(secret) && !archive.includes(secret))
  const [{ key }] = await club.db
    .sql`select server_key "key" from plenum.election where meeting_id = ${vote.id}`
  assert.deepEqual([operators.includes(key), organisers.includes(key)], [true, false])

  // Whatever Dora chooses, nothing changes but the archive and the row of her credential.
  const before = await rowsOf(vote)
  await people.cast(dora, no)
  const rows = await rowsOf(vote)
  assert.deepEqual(
    Object.keys(rows).filter((table) => rows[table] !== before[table]),
    ['plenum.election_credential', 'plenum.election_event'],
  )
  assert.deepEqual([rows['plenum.written_vote'], rows['plenum.poll']], [null, null])

  await vote.timeUp()
  await people.reaches('decrypting')
  assert.equal(codeOf(await vote.as(ben, 'abandon', { reason: 'Both codes are lost' })), '403 notOfficer')
  await vote.desk('abandon', { reason: 'Both codes are lost' })
  await vote.reaches('over')
  const { secret, results, incidents } = await vote.desk()
  assert.deepEqual(
    [secret.stage, results, incidents.map(({ type }) => type)],
    ['abandoned', [], ['abandoned']],
  )
  assert.deepEqual(await secretsOf(vote), [])
  assert.match((await vote.minutes('minutes')).text, /Both codes are lost/)
  await assertMinutesHold(people)
})

test('an election that is called off is never decrypted, and its keys are gone', async () => {
  const people = await make()
  const { vote } = people
  await vote.reaches('open')
  await people.cast(dora, yes)
  await vote.desk('calloff', { reason: 'A name is missing' })
  assert.deepEqual(await secretsOf(vote), [])
  await vote.reaches('over')
  const { secret, results, calledOff } = await vote.desk()
  assert.deepEqual([secret.stage, results, calledOff], ['abandoned', [], 'A name is missing'])
  await assertMinutesHold(people)
})

/** An election with one ballot, which either of two tellers can decrypt. */
async function awaitingDecryption() {
  const people = await make({ keys: tellersOf([ben, cem], 1) })
  await people.step(ben, cem, ben, cem, ben, cem)
  await people.vote.reaches('open')
  await people.cast(dora, yes)
  await people.vote.timeUp()
  await people.reaches('decrypting')
  return people
}

async function decryptWrongly(people, member) {
  const { index, turn } = (await people.asTeller(member)).json
  const { election: held } = await verified(await people.archive())
  const { generator, order } = held.group
  const place = { group: 'Ed25519', size: 2, threshold: 1, index }
  const share = await shareIn(place, people.codes.get(member), turn.output)
  const sent = JSON.parse((await people.nextStep(member)).text)
  const alpha = held.group.read(sent.decryption_factors[0][0]).power(invert(share, order))
  const [ofKey, ofAlpha] = [generator.power(5n), generator.power(7n)]
  const challenge = decryptionChallenge(held, String(generator.power(share)), [ofKey, ofAlpha])
  const response = mod(5n - share * challenge, order)
  sent.decryption_factors[0][0] = String(ofAlpha.over(alpha.power(response)).power(invert(challenge, order)))
  sent.decryption_proofs[0][0] = { challenge: String(challenge), response: String(response) }
  assert.equal(
    (await people.asTeller(member, { step: 'decryption', text: JSON.stringify(sent) })).status,
    200,
  )
}

test('after a wrong decryption another teller finishes the count, and the minutes say so', async () => {
  const people = await awaitingDecryption()
  const { vote } = people
  await decryptWrongly(people, ben)
  await people.reaches('decrypting')
  assert.deepEqual(await turnsIn(vote), [null, 'decryption'])
  await people.step(cem)
  await vote.reaches('over')
  assert.deepEqual((await outcomesOf(vote))[0].tally, [1, 0, 0])
  assert.match((await vote.minutes('minutes')).text, /The decryption by \W?Ben\W? gave no result/)
  await assertSound(people)
})

test('wrong decryptions end the vote once no teller is left', async () => {
  const people = await awaitingDecryption()
  const { vote } = people
  await decryptWrongly(people, ben)
  await people.reaches('decrypting')
  await decryptWrongly(people, cem)
  await vote.reaches('over')
  assert.deepEqual([(await vote.desk()).results, await secretsOf(vote)], [[], []])
  assert.match((await vote.minutes('minutes')).text, /decryption is wrong/)
})

/** By table, a hash of all rows that belong to a vote. */
async function rowsOf({ id }) {
  const { sql } = club.db
  const rows = {}
  for (const { table } of await findColumns(sql, 'meeting_id'))
    [{ hash: rows[table] }] = await sql`
      select md5(string_agg(t::text, '' order by t::text)) hash from ${sql(table)} t where meeting_id = ${id}`
  return rows
}

test('ballots that two nodes take at once form one chain, and a forgotten member gets a spare', async (t) => {
  const people = await make()
  const { vote } = people
  const [finn] = await club.addMembers([{ name: 'Finn' }])
  t.after(() => club.db.sql`update plenum.member set entitled = false where member_id = ${finn}`)
  assert.equal((await vote.as(finn, 'json')).json.secret.credential, null)
  const { secret, incidents } = await vote.desk('elector', { member: finn, reason: 'Joined in May' })
  assert.deepEqual([secret.sparesLeft, incidents.map(({ type }) => type)], [4, ['added', 'spare']])

  const other = await startPlenum({ database: club.db.url, origin: club.origin, ready: false })
  t.after(() => other.kill())
  await other.logged(({ event }) => event === 'started', 20_000)
  await until(
    'it has its database',
    async () => (await other.get(`${vote.officers}/vote.codes`)).status === 200,
  )
  const sent = []
  for (const member of [ada, ben, cem, dora, eva, finn])
    sent.push({ path: await vote.pathOf(member), body: JSON.stringify(await people.ballot(member, [yes])) })
  const replies = await Promise.all(
    sent.map(({ path, body }, at) =>
      fetch([club.plenum, other][at % 2].url(`${path}/vote.ballot`), { method: 'POST', body }),
    ),
  )
  assert.deepEqual(
    replies.map(({ status }) => status),
    Array(6).fill(200),
  )
  await vote.end()
  assert.deepEqual((await outcomesOf(vote))[0].tally, [6, 0, 0])
  await assertSound(people)
})

test('what cannot be secret is refused when it is planned, and again at the opening', async () => {
  const byShares = { majority: { base: 'decided', need: [1, 2], atLeast: false, tie: 'fails', by: 'shares' } }
  const vote = await makeLongVote(club, {
    ...{ chair: ada, phase: 'waiting', terms: { names: 'secret' } },
    ...{ questions: [motion('Roof?', byShares)], plan: { keys: { holders: 'server' } } },
  })
  const { plan } = await vote.desk()
  for (const [change, code] of [
    [{ keys: undefined }, 'noKeyHolders'],
    [{ keys: tellersOf([ben, cem]) }, 'badTellers'],
    [{ keys: tellersOf([ben, cem, cem]) }, 'badTellers'],
    [{ keys: tellersOf([ben, cem, 999_999]) }, 'badTellers'],
    [{ questions: [motion('Roof?', { barred: [ben] })] }, 'secretBarred'],
  ])
    assert.equal((await vote.at(vote.officers, 'plan', { ...plan, ...change })).json.code, code)
  assert.deepEqual((await vote.desk()).plan, plan)
  await club.db.sql`
    insert into plenum.weight (meeting_id, member_id, weight, changed_by) values (${vote.id}, ${ben}, 2, 0)`
  await vote.begin('draft')
  assert.equal((await vote.desk()).obstacle.code, 'secretFewWeighed')
})

const noTool = spawnSync('belenios-tool', ['--version']).status !== 0 && 'no belenios-tool here'

function assertToolAccepts(archive) {
  const cwd = mkdtempSync(join(folder, 'tool-'))
  writeFileSync(join(cwd, 'election.bel'), archive)
  const { status, stderr } = spawnSync('belenios-tool', ['election', 'verify'], { cwd, encoding: 'utf8' })
  assert.equal(status, 0, stderr)
  assert.match(stderr, /all checks passed/)
}

test(
  'belenios-tool accepts an election with tellers, a changed vote and a ranking',
  { skip: noTool },
  async () => {
    const people = await make({
      group: 'RFC-3526-2048',
      keys: tellersOf([ben, cem], 1),
      questions: [ranking()],
      signs: true,
    })
    for (let round = 0; round < 4; round++) await people.step(ben, cem)
    await people.vote.begin()
    await people.cast(ada, [0, 1, 0])
    await people.cast(ada, [1, 2, 0])
    await people.cast(ben, [1, 0, 0])
    await people.vote.timeUp()
    await people.reaches('shuffling')
    await people.step(cem, cem, cem)
    await people.reaches('done')
    assertToolAccepts(await people.archive())
  },
)

test(
  'unequal shares are summed in their common divisor, and belenios-tool accepts that',
  { skip: noTool },
  async () => {
    const owners = await club.addMembers(
      Array.from({ length: 25 }, (_, n) => ({ name: `Owner ${n}`, weight: n === 0 ? '7.5' : '2.5' })),
    )
    const majority = { base: 'decided', need: [1, 2], atLeast: false, tie: 'fails', by: 'shares' }
    const people = await make({ group: 'BELENIOS-2048', questions: [motion('Roof?', { majority })] })
    const { vote } = people
    assert.equal((await vote.desk()).secret.isWeighed, true)
    const [odd, usual] = await club.addMembers([
      { name: 'Odd', weight: '4' },
      { name: 'Usual', weight: '2.5' },
    ])
    assert.equal(
      codeOf(await vote.at(vote.officers, 'elector', { member: odd, reason: 'Late' })),
      '409 noSpare',
    )
    await vote.desk('elector', { member: usual, reason: 'Late' })
    await people.cast(owners[0], yes)
    await people.cast(usual, no)
    await people.cast(ada, no)
    await vote.end()
    const [{ shares, carried, tally }] = await outcomesOf(vote)
    assert.deepEqual(
      [shares.tally, shares.electors, tally, carried],
      [['7.5', '3.5', '0'], '75', [15, 7, 0], true],
    )
    await assertMinutesHold(people)
    assertToolAccepts(await people.archive())
  },
)
