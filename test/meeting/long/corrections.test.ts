// What officers and candidates can correct while a vote runs.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { readBlt } from '../../../src/counting/blt.ts'
import { everybody } from '../../../src/meeting/long/data.ts'
import { withArchive } from '../../../src/meeting/long/secret/outcome.ts'
import { usualRules } from '../../../src/meeting/voting/usual-rules.ts'
import { prepareMeeting } from '../../support/advance.ts'
import { verifyInWorker } from '../../support/archive.ts'
import { openAssociation } from '../../support/association.ts'
import { makeElection, tellersOf } from '../../support/election.ts'
import { answersOf, election, inHours, LongVote, makeLongVote, motion } from '../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { moveTime } from '../../support/move-time.ts'
import { until } from '../../support/until.ts'
import { sealedAgain, signer, verifyBoth } from '../../support/verifiers.ts'

const club = await openAssociation({ after }, [], trustingMail)
const smtp = await openMailServer({ after })
await club.ok('PUT', '/association', { name: 'Rowing club', language: 'en', zone: 'UTC' })
await club.ok('PUT', '/mail', smtp.settings)
const members = await club.addMembers([
  { name: 'Ada' },
  { name: 'Bo', email: 'bo@example.org' },
  { name: 'Cy' },
  { name: 'Di' },
])
const [ada, bo, cy, di] = members
const [yes, no] = [0, 1]
const reason = 'A <slip>'
const day = (ago = 0) => inHours(-24 * ago).slice(0, 10)
const make = (options = {}) => makeLongVote(club, { chair: ada, meeting: { members }, ...options })
const makeSecret = (options = {}) => makeElection(club, { chair: ada, meeting: { members }, ...options })
const refusal = async (vote, route, body) => (await vote.at(vote.officers, route, body)).json.code
const answer = async (vote, member, ...choices) =>
  (await vote.as(member, 'answers', { answers: answersOf(choices) })).json
const paper = (member, choice, ago = 0) => ({ member, receivedOn: day(ago), answers: answersOf([choice]) })
const strike = (vote, member) => vote.desk('elector', { member, entitled: false, reason })
const idsOf = (people) => people.map(({ id }) => id)
const typesOf = (incidents) => incidents.map(({ type }) => type)
const mailed = (words: RegExp) =>
  until(`Bo is mailed ${words}`, () => smtp.received.some(({ text }) => words.test(text)), 30_000)
const change = (member, fields) =>
  club.ok('PUT', `/members/${member}`, {
    number: null,
    email: null,
    entitled: true,
    left: null,
    weight: '1',
    ...fields,
  })
const nominating = {
  phase: 'waiting',
  questions: [{ ...election('Chair'), nominees: [] }],
  plan: { nominationsUntil: `${inHours(2)}:00Z` },
}
const stand = async (vote, member, more = {}) =>
  (await vote.as(member, 'candidacy', { item: 1, stands: true, ...more })).json

/** The text of minutes that both verifiers accept. */
async function verified(vote): Promise<string> {
  const { status, texts } = await verifyBoth((await vote.minutes()).json)
  assert.equal(status, 0, texts.join('\n'))
  return (await vote.minutes('minutes')).text
}

async function assertNeedsIncident(vote, type): Promise<void> {
  const forged = sealedAgain((await vote.minutes()).json, ({ long }) => {
    long.incidents = long.incidents.filter((one) => one.type !== type)
  })
  assert.equal((await verifyBoth(forged)).status, 1)
}

async function assertArchive(people): Promise<void> {
  const verdict = await verifyInWorker(await people.archive(), { code: null, digest: null })
  const { ok, text } = withArchive(
    { facts: (await people.vote.minutes()).json.facts, checks: [] },
    verdict,
  ).at(-1)
  assert.ok(ok, text)
}

test('a notice reaches page, mail and minutes once, also before a meeting', async () => {
  const vote = await make()
  for (const _ of [1, 2]) await vote.desk('notice', { text: 'Read <boat> for goat' })
  assert.deepEqual(typesOf((await vote.as(bo, 'json')).json.notices), ['notice'])
  await mailed(/Read <boat> for goat/)
  await vote.end()
  assert.match(await verified(vote), /Read &#60;boat/)
  const { vote: advance } = await prepareMeeting(club, { chair: ada })
  await advance.desk('notice', { text: 'The roof is the north one' })
  await mailed(/the north one/)
  const { version } = (await advance.desk()).questions[0]
  await advance.desk('paper', { ...paper(cy, yes), answers: [{ item: 1, choice: yes, version }] })
  await advance.desk('paper', { ...paper(cy, null), reason })
  const { answers, notices } = (await advance.as(cy, 'json')).json
  assert.deepEqual([answers, typesOf(notices)], [[], ['notice', 'paperTakenBack']])
})

test('a paper entry that the network has held up does not undo its take-back', async () => {
  const vote = await make()
  const entry = { ...paper(cy, yes), takenBack: 0 }
  await vote.desk('paper', entry)
  await vote.desk('paper', { ...paper(cy, null), reason })
  assert.equal(await refusal(vote, 'paper', entry), 'overtaken')
  await vote.desk('paper', { ...entry, member: di })
  await vote.desk('paper', { ...entry, takenBack: 1 })
})

test('the minutes do not say that voters could respond to a withdrawal after the end', async () => {
  const vote = await make({ terms: { isFinal: true }, questions: [election('Chair', ['A', 'B'])] })
  await vote.wasDown({ left: -1, down: 2 })
  await vote.desk('withdrawal', { item: 1, answer: 0, reason })
  await vote.desk('count', { reason })
  await vote.reaches('over')
  const text = await verified(vote)
  assert.doesNotMatch(text, /once more/)
  assert.match(text, /Voting had ended/)
})

test('the result mail says why a count was given up', async () => {
  const people = await makeSecret({ keys: tellersOf([ada, cy, di]) })
  for (const _ of [1, 2, 3]) await people.step(ada, cy, di)
  await people.vote.reaches('open')
  await people.cast(bo, yes)
  await people.vote.timeUp()
  await until(
    'the count is given up',
    async () => !(await refusal(people.vote, 'abandon', { reason })),
    30_000,
  )
  await mailed(/is over.*abandoned the count, for this reason: “A <slip>”/s)
})

test('corrections need an officer, a running vote and words within the limits', async () => {
  const vote = await make({
    meeting: { members: [ada, cy] },
    questions: [election('Chair', ['A', 'B']), motion('Boat?')],
  })
  const acts = Object.entries({
    notice: { text: 'Typo' },
    paper: { ...paper(cy, null), reason },
    elector: { member: cy, entitled: false, reason },
    withdrawal: { item: 1, answer: 0, reason },
  })
  for (const [route, body] of acts) {
    assert.equal((await vote.as(cy, route, body)).json.code, 'notOfficer')
    for (const text of [undefined, ' ', 'x'.repeat(1001)])
      assert.equal((await vote.at(vote.officers, route, { ...body, text, reason: text })).status, 422, route)
  }
  for (const [item, answer] of [
    [1, 2],
    [1, -1],
    [1, 0.5],
    [2, 0],
  ])
    assert.equal(await refusal(vote, 'withdrawal', { item, answer, reason }), 'noSuchCandidate')
  assert.equal(await refusal(vote, 'paper', { ...paper(cy, [1, 0]), receivedOn: '0000-01-01' }), 'invalid')
  assert.equal(await refusal(vote, 'elector', { member: di, entitled: false, reason }), 'noVote')
  for (let n = 0; n < 10; n++) await vote.desk('notice', { text: `Notice ${n}` })
  assert.equal(await refusal(vote, 'notice', { text: 'One more' }), 'tooManyNotices')
  await vote.end()
  for (const [route, body] of acts) assert.equal(await refusal(vote, route, body), 'voteOver')
})

test('a paper is taken back, redated or confirmed online, and the table of papers says so', async () => {
  const vote = await make({ terms: { isFinal: true } })
  for (const member of [bo, cy, di]) await vote.desk('paper', paper(member, yes))
  await vote.desk('paper', { ...paper(bo, null), reason })
  await mailed(/took back the paper answer that was entered for Bo/)
  await vote.cast(bo, no)
  assert.equal((await vote.desk('paper', paper(cy, yes, 1))).incidents.at(-1).receivedOn, day(1))
  await vote.cast(di, yes)
  for (const choice of [no, null])
    assert.equal(await refusal(vote, 'paper', { ...paper(di, choice), reason }), 'votedOtherWay')
  assert.deepEqual((await vote.end()).results[0].outcome.tally, [2, 1, 0])
  assert.match(await verified(vote), /Afterwards.*Bo.*Taken back.*Cy.*Corrected.*Di.*answered online.*Cy/s)
})

test('a vote waits for paper until the officer’s word or its last day, and a hold still holds', async () => {
  const collecting = async (chair = ada) => {
    const vote = await make({ chair, terms: { paperDays: 2 }, meeting: { members: [ada, cy] } })
    await vote.timeUp()
    await vote.reaches('collecting')
    return vote
  }
  const vote = await collecting(bo)
  await mailed(/Enter them, then have the votes counted/)
  assert.equal((await answer(vote, cy, no)).code, 'voteOver')
  assert.equal(await refusal(vote, 'extension', { until: `${inHours(5)}:00Z` }), 'voteOver')
  assert.equal(await refusal(vote, 'paper', paper(cy, yes, -1)), 'notReceivedInTime')
  await vote.desk('paper', paper(cy, yes, 1))
  await vote.desk('count', {})
  await vote.reaches('over')
  assert.deepEqual((await vote.desk()).results[0].outcome.tally, [1, 0, 0])
  assert.match(await verified(vote), /up to 2 days after the end.*confirmed that all paper/s)

  const forgotten = await collecting()
  await moveTime(club.db.sql, forgotten.id)`
    update plenum.long_vote set until = now() - interval '48 hours' where meeting_id = ${forgotten.id}`
  await forgotten.reaches('over')

  const dark = await collecting()
  await dark.wasDown({ left: -50, down: 49 })
  await dark.reaches('interrupted')
})

test('a voter who is struck off is told, and leaves count and base until they are put back', async () => {
  const vote = await make({
    questions: [
      motion('Boat?'),
      motion('Oars?', { class: { name: 'Rowers', members: [bo, cy] } }),
      motion('Pay Bo?', { barred: [bo] }),
    ],
  })
  await vote.cast(bo, no, no)
  await vote.cast(di, yes)
  for (const member of [bo, bo, di]) await strike(vote, member)
  await mailed(/struck Bo off.*Their vote is not counted/s)
  assert.equal((await answer(vote, bo, yes)).code, 'noVote')
  assert.equal(await refusal(vote, 'elector', { member: cy, entitled: false, reason }), 'lastVoter')
  const { voters, struck, incidents } = await vote.desk('elector', { member: di, reason })
  assert.deepEqual(
    [idsOf(voters), idsOf(struck), typesOf(incidents)],
    [[ada, cy, di], [bo], ['struck', 'struck', 'putBack']],
  )
  assert.deepEqual(
    (await vote.end()).results.map(({ outcome }) => `${outcome.yes}:${outcome.no} of ${outcome.electors}`),
    ['1:0 of 3', '0:0 of 1', '0:0 of 3'],
  )
  await verified(vote)
  assert.equal((await vote.minutes()).json.facts.long.voted.members, 1)
  await assertNeedsIncident(vote, 'putBack')
})

test('a voter who has left is pointed out, and striking them off does not end the vote early', async () => {
  const [liv] = await club.addMembers([{ name: 'Liv' }])
  const vote = await make({
    meeting: { members: [ada, cy, liv] },
    terms: { majority: everybody, isFinal: true, endsWhenDecided: true, names: 'totals' },
  })
  await vote.cast(ada, yes)
  await change(liv, { name: 'Liv', left: day(90) })
  assert.deepEqual(idsOf((await vote.desk()).departed), [liv])
  assert.deepEqual((await strike(vote, liv)).departed, [])
  await vote.cast(cy, yes)
  const news = () => club.db.sql`select from plenum.long_vote where meeting_id = ${vote.id} and has_news`
  await until('the clock has seen the answer', async () => (await news()).length === 0)
  assert.equal(await vote.phase(), 'open')
  assert.equal((await vote.end()).results[0].outcome.carried, true)
  await verified(vote)
})

test('a chair who is struck off decides no tie', async () => {
  const vote = await make({
    rules: { ...usualRules, castingVoteOnly: true },
    terms: { majority: { base: 'decided', need: [1, 2], atLeast: false, tie: 'chair' } },
  })
  for (const member of [ada, cy, di]) await vote.cast(member, member === di ? no : yes)
  await strike(vote, ada)
  const { tally, tiebreak } = (await vote.end()).results[0].outcome
  assert.deepEqual([tally, tiebreak], [[1, 1, 0], null])
  await verified(vote)
})

test('a secret ballot stays when its voter is struck off, and nobody who is struck off casts one', async () => {
  const people = await makeSecret()
  const { vote } = people
  await people.cast(bo, yes)
  for (const member of [bo, cy, di]) {
    const { ballot } = await people.ballot(member, [no])
    await strike(vote, member)
    assert.equal((await vote.as(member, 'ballot', { ballot })).json.code, 'noVote')
  }
  await vote.desk('elector', { member: di, reason })
  for (const member of [ada, di]) await people.cast(member, yes)
  const { tally, electors } = (await vote.end()).results[0].outcome
  assert.deepEqual([tally, electors], [[3, 0, 0], 3])
  assert.match(await verified(vote), /struck Bo off.*cannot be taken out/)
  await assertArchive(people)
})

test('a secret vote gets its minutes if it is called off over a ballot that cannot be taken out', async () => {
  const people = await makeSecret()
  const { vote } = people
  await people.cast(bo, yes)
  await strike(vote, bo)
  await vote.desk('calloff', { reason })
  await vote.reaches('over')
  assert.match(await verified(vote), /struck Bo off.*cannot be taken out/)
  const file = (await vote.minutes()).json
  // This line would give away that the record was sealed again.
  for (const line of file.lines) if (line.text.startsWith('Digest up to here')) line.text = '-'
  const forged = sealedAgain(file, (facts) => {
    facts.key = signer.sign('').key
    facts.long.incidents.find(({ type }) => type === 'struck').vote = 'none'
  })
  for (const said of (await verifyBoth(forged)).texts) assert.match(said, /struck off could vote/)
})

test('an open vote gets its minutes if it is called off after voters were struck off', async () => {
  const vote = await make()
  await vote.cast(bo, yes)
  for (const member of [bo, cy]) await strike(vote, member)
  await vote.desk('calloff', { reason })
  await vote.reaches('over')
  assert.match(await verified(vote), /struck Bo off/)
})

test('the opening reads the candidates again', async () => {
  const standing = await club.addMembers([
    { name: 'Kai' },
    { name: 'Max Yung' },
    { name: 'Pat Roe', number: '9' },
    { name: 'Pat Roe', number: '2' },
  ])
  const [kai, max, nine, two] = standing
  const vote = await make({ ...nominating, meeting: { members: standing } })
  for (const member of standing) await stand(vote, member)
  await change(kai, { name: 'Kai', left: day(90) })
  await change(max, { name: 'Max Young' })
  await vote.begin()
  const [{ nominees }] = (await vote.end()).questions
  assert.deepEqual(Object.fromEntries(nominees.map(({ name, member }) => [name, member])), {
    'Max Young': max,
    'Pat Roe (9)': nine,
    'Pat Roe (2)': two,
  })
  assert.match(await verified(vote), /Kai stood in “Chair”, but/)
})

test('a candidacy that was held up replaces no newer one, and a withdrawal reopens final votes once', async () => {
  const vote = await make({ ...nominating, terms: { isFinal: true } })
  const [{ at }] = (await stand(vote, cy, { replaces: null })).candidacies
  await stand(vote, cy, { stands: false, replaces: at })
  assert.equal((await stand(vote, cy, { replaces: null })).code, 'overtaken')
  for (const member of [cy, di]) await stand(vote, member)
  await vote.begin()
  assert.equal((await stand(vote, cy, { stands: false, replaces: at })).code, 'overtaken')
  const [{ answers }] = (await vote.desk()).questions
  const only = (name) => answers.map((one) => Number(one === name))
  await vote.cast(ada, only('Cy'))
  await stand(vote, cy, { stands: false })
  await mailed(/Cy withdrew from “Chair”.*vote once more/s)
  assert.equal((await stand(vote, cy)).code, 'noNominations')
  await vote.cast(ada, only('Di'))
  assert.equal((await answer(vote, ada, only('Cy'))).code, 'voteFinal')
})

for (const names of ['shown', 'totals', 'secret'])
  test(`every method passes over a withdrawn name: ${names}`, async () => {
    const methods = ['single', 'limited', 'approval', 'each', 'scottish', 'meek', 'schulze']
    const options = {
      meeting: { members: [ada, cy, di] },
      terms: { names, isFinal: true },
      questions: methods.map((one) => election(one, ['W', 'A', 'B'], one)),
    }
    const people = names === 'secret' ? await makeSecret(options) : null
    const vote = people?.vote ?? (await make(options))
    const cast = (member, marks, ranks) =>
      (people ?? vote).cast(member, ...methods.map((_, n) => (n < 4 ? marks : ranks)))
    for (const member of [ada, cy, di]) await cast(member, [1, 0, 0], [1, 2, 0])
    for (const n of methods.keys()) await vote.desk('withdrawal', { item: n + 1, answer: 0, reason })
    for (const stands of [false, true]) await vote.desk('withdrawal', { item: 1, answer: 2, stands, reason })
    await cast(di, [0, 0, 1], [0, 0, 1])
    const { results } = await vote.end()
    assert.deepEqual(
      results.flatMap(({ outcome }) => outcome.election.elected),
      [2, 2, 2, 2, 1, 1, 1],
    )
    assert.match(await verified(vote), /passed over in the count: W/)
    assert.deepEqual(readBlt((await vote.minutes(`ballots/${results[4].poll}.blt`)).text).withdrawn, [0])
    await (people ? assertArchive(people) : assertNeedsIncident(vote, 'withdrew'))
  })

test('the others can tie once a name is withdrawn, by heads and by shares', async () => {
  const half = { base: 'decided', need: [1, 2], atLeast: false, tie: 'fails' }
  const questions = ['heads', 'shares'].map((by) =>
    election(by, ['W', 'A', 'B'], 'single', 1, { majority: { ...half, by } }),
  )
  const vote = await make({ questions })
  for (const [n, member] of members.entries())
    await vote.cast(member, ...questions.map(() => [0, 0, 0].with(n % 3, 1)))
  for (const item of [1, 2]) await vote.desk('withdrawal', { item, answer: 0, reason })
  for (const { outcome } of (await vote.end()).results)
    assert.deepEqual([outcome.tied, outcome.election.runOff], [true, [1, 2]])
  await verified(vote)
})

test('seats stay empty if too few names are left', async () => {
  const questions = ['approval', 'scottish', 'meek', 'schulze'].flatMap((one) =>
    [1, 2].map((n) => election(`${one} ${n}`, ['A', 'B'], one, 2)),
  )
  const vote = await make({ meeting: { members: [ada] }, questions })
  await vote.cast(ada, ...questions.map((_, n) => [1, n < 2 ? 1 : 2]))
  for (const n of questions.keys())
    for (const answer of [0, n % 2]) await vote.desk('withdrawal', { item: n + 1, answer, reason })
  assert.deepEqual(
    (await vote.end()).results.map(({ outcome }) => outcome.election.elected),
    questions.map((_, n) => (n % 2 ? [] : [1])),
  )
  await verified(vote)
})

test('being in charge gives a link, and no vote', async () => {
  const vote = await make({ meeting: { members: [bo, cy, di] } })
  assert.deepEqual(idsOf((await vote.as(ada, 'desk')).json.voters), [bo, cy, di])
  assert.equal((await answer(vote, ada, yes)).code, 'noVote')
  assert.equal((await club.ok('GET', `/meetings/${vote.id}`)).invited, 3)
})

async function copyOf(vote): Promise<LongVote> {
  const { id } = await club.ok('POST', `/meetings/${vote.id}/copy`, {})
  return new LongVote(club, id, (await club.ok('POST', `/meetings/${id}/pass`)).path)
}

test('a copy is a draft with the questions, terms, members, tellers and papers', async () => {
  const vote = await make({
    phase: 'draft',
    terms: { names: 'secret', isFinal: true },
    plan: { text: 'Why', keys: tellersOf([ada, cy, di]) },
  })
  await club.ok('POST', `/meetings/${vote.id}/papers?item=1&name=offer.pdf`, Buffer.from('%PDF-'))
  const essence = ({ phase, title, plan, voters, obstacle, secret, papers }) => [
    phase,
    title,
    plan,
    voters,
    obstacle,
    secret.stage,
    papers.map(({ item, name, bytes }) => [item, name, bytes]),
  ]
  assert.deepEqual(essence(await (await copyOf(vote)).desk()), essence(await vote.desk()))
  assert.equal((await (await copyOf(await make())).desk()).plan.questions[0].draft.majority, null)
  await assert.rejects(copyOf({ id: await club.schedule(ada) }), /notLong/)
})

test('the copy of a vote that was called off has no answers, and nobody who withdrew or was struck off', async () => {
  const vote = await make({
    ...nominating,
    questions: [...nominating.questions, election('Auditors', ['A', 'B'], 'limited', 2)],
  })
  for (const member of [cy, di]) await stand(vote, member)
  await vote.begin()
  await vote.cast(ada, [1, 0])
  await strike(vote, bo)
  await stand(vote, cy, { stands: false })
  await vote.desk('withdrawal', { item: 2, answer: 0, reason })
  await vote.desk('calloff', { reason })
  const copy = await copyOf(vote)
  const { phase, questions, voters } = await copy.desk('release', {})
  assert.deepEqual(
    [phase, questions.map(({ answers }) => answers), voters.map(({ answered }) => answered)],
    ['open', [['Di'], ['B']], [0, 0, 0]],
  )
  await copy.end()
  assert.deepEqual((await (await copyOf(copy)).desk()).questions[0].nominees, [])
})
