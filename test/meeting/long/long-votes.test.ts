import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { everybody } from '../../../src/meeting/long/data.ts'
import { longPresets } from '../../../src/meeting/long/presets.ts'
import { openAssociation } from '../../support/association.ts'
import { answersOf, election, inHours, LongVote, makeLongVote, motion } from '../../support/long-vote.ts'
import { connect } from '../../support/meeting-client.ts'
import { until } from '../../support/until.ts'
import { verifyBoth } from '../../support/verifiers.ts'

const [yes, no, abstain] = [0, 1, 2]
let club, ada, ben, cem, dora, eva
const ends = []

before(async () => {
  club = await openAssociation({ after: (end) => ends.push(end) })
  const names = ['Ada', 'Ben', 'Cem', 'Dora', 'Eva']
  ;[ada, ben, cem, dora, eva] = await club.addMembers(names.map((name) => ({ name })))
})
after(() => Promise.all(ends.map((end) => end())))

const make = (options = {}) => makeLongVote(club, { chair: ada, ...options })
const codeOf = ({ status, json }) => `${status} ${json?.code}`
const send = (vote, member, ...choices) => vote.as(member, 'answers', { answers: answersOf(choices) })
const today = () => new Date().toISOString().slice(0, 10)

test('several questions are open together, and the clock opens and ends them', async () => {
  const questions = [motion('Buy a boat?'), election('Board', ['Ann', 'Bo', 'Cy'], 'limited', 2)]
  const vote = await make({ questions, phase: 'waiting' })
  assert.equal(codeOf(await send(vote, ben, yes)), '409 notOpenYet')
  await vote.begin()
  await vote.cast(ada, yes, [1, 1, 0])
  await vote.cast(ben, no, [1, 0, 1])
  await vote.cast(ben, yes)
  await vote.cast(cem, null, [1, 1, 0])
  const { json } = await vote.as(ben, 'json')
  assert.deepEqual(
    json.answers.map(({ choice }) => choice),
    [yes, [1, 0, 1]],
  )
  const desk = await vote.desk()
  assert.deepEqual([desk.totals, desk.results], [null, null])
  assert.deepEqual(
    desk.voters.map(({ answered }) => answered),
    [2, 2, 1, 0, 0],
  )
  const { results } = await vote.end()
  assert.deepEqual([results[0].outcome.tally, results[0].outcome.carried], [[2, 0, 0], true])
  assert.deepEqual(results[1].outcome.election.elected, [0, 1])
  assert.equal(codeOf(await send(vote, dora, yes)), '409 voteOver')
  assert.deepEqual((await vote.as(dora, 'json')).json.results, results)
  const minutes = await club.db.sql`select from plenum.minutes where meeting_id = ${vote.id}`
  assert.equal(minutes.length, 1)
})

test('answers are stored all or none, and a final one stays', async () => {
  const questions = [motion('One'), motion('Two', { barred: [cem] })]
  const vote = await make({ questions, terms: { isFinal: true } })
  assert.equal(codeOf(await send(vote, ben, yes, 3)), '422 invalid')
  assert.equal(codeOf(await send(vote, ben, yes, [1, 0, 0])), '422 invalid')
  assert.equal(codeOf(await send(vote, ben, yes, no, yes)), '422 unknownQuestion')
  assert.equal(codeOf(await send(vote, cem, yes, yes)), '403 barredFromQuestion')
  assert.deepEqual(
    await club.db.sql`select from plenum.written_vote where meeting_id = ${vote.id}`.then(
      (rows) => rows.length,
    ),
    0,
  )
  const first = await send(vote, ben, yes)
  assert.deepEqual((await send(vote, ben, yes)).json.answers, first.json.answers)
  assert.equal(codeOf(await send(vote, ben, no, no)), '409 voteFinal')
  await vote.cast(ben, yes, no)
})

test('a request that arrives late does not undo a newer answer', async () => {
  const vote = await make()
  const change = (choice, replaces) => vote.as(ben, 'answers', { answers: [{ item: 1, choice, replaces }] })
  const [first] = (await change(yes, null)).json.answers
  assert.deepEqual((await change(yes, null)).json.answers, [first])
  const [second] = (await change(no, first.at)).json.answers
  assert.equal(second.choice, no)
  assert.equal(codeOf(await change(yes, null)), '409 overtaken')
  assert.equal(codeOf(await change(abstain, first.at)), '409 overtaken')
  assert.equal(codeOf(await change(abstain, 'noon')), '422 invalid')
  assert.deepEqual((await vote.as(ben, 'json')).json.answers, [second])
})

test('it ends once it is decided, and not before', async () => {
  const terms = { isFinal: true, endsWhenDecided: true }
  const most = { base: 'entitled', need: [1, 2], atLeast: false, tie: 'fails' }
  const vote = await make({ terms: { ...terms, majority: most } })
  for (const [member, choice] of [
    [ada, yes],
    [ben, yes],
    [cem, no],
    [dora, yes],
  ])
    await vote.cast(member, choice)
  await vote.reaches('over')
  const [{ outcome }] = (await vote.desk()).results
  assert.deepEqual([outcome.carried, outcome.notVoted], [true, 1])

  const circular = await make({ terms: { ...terms, majority: everybody } })
  await circular.cast(ben, abstain)
  await circular.reaches('over')
  assert.equal((await circular.desk()).results[0].outcome.carried, false)
})

for (const preset of ['de-club', 'de-weg'])
  test(`under ${preset} a motion needs the yes of every member`, async () => {
    const carried = async (last) => {
      const vote = await make({ terms: longPresets[preset].terms })
      for (const member of [ada, ben, cem, dora]) await vote.cast(member, yes)
      await (last === null ? vote.timeUp() : vote.cast(eva, last))
      await vote.reaches('over')
      return (await vote.desk()).results[0].outcome.carried
    }
    assert.deepEqual(await Promise.all([yes, no, abstain, null].map(carried)), [true, false, false, false])
  })

test("only a member's own link votes, and only officers run the vote", async () => {
  const [vote, other] = [await make(), await make({ phase: 'draft' })]
  const body = { answers: answersOf([yes]) }
  const foreign = (await other.pathOf(ben)).replace(`/${other.id}/`, `/${vote.id}/`)
  assert.equal((await vote.at(foreign, 'answers', body)).status, 404)
  assert.equal((await vote.at(other.officers.replace(`/${other.id}/`, `/${vote.id}/`), 'desk')).status, 404)
  assert.equal(codeOf(await vote.at(vote.officers, 'answers', body)), '403 notMember')
  const visit = await club.call('GET', `/meetings/${vote.id}/visit?to=vote`)
  const preview = new URL(visit.headers.get('location')).pathname.replace(/\/vote$/, '')
  assert.equal((await vote.at(preview, 'json')).json.you.id, 0)
  for (const path of [preview, await vote.pathOf(ben)]) {
    assert.equal(codeOf(await vote.at(path, 'desk')), '403 notOfficer')
    for (const name of ['plan', 'release', 'paper', 'elector', 'extension', 'count'])
      assert.equal(codeOf(await vote.at(path, name, {})), '403 notOfficer', name)
  }
  assert.equal((await vote.as(ada, 'desk')).status, 200)
  assert.deepEqual((await other.as(ben, 'json')).json.questions, [])

  const from = async (headers) =>
    await club.request('POST', `${await vote.pathOf(ben)}/vote.answers`, headers, body)
  assert.equal(codeOf(await from({ origin: 'https://elsewhere.example' })), '403 otherOrigin')
  assert.equal(codeOf(await from({ origin: 'null', 'content-type': 'text/plain' })), '403 otherOrigin')
  assert.deepEqual((await vote.as(ben, 'json')).json.answers, [])
  assert.equal((await from({ origin: 'null', 'content-type': 'application/json' })).status, 200)
})

test('a suspended link neither reads nor votes', async () => {
  const vote = await make({ phase: 'waiting' })
  const path = await vote.pathOf(eva)
  const meeting = await club.ok('GET', `/meetings/${vote.id}`)
  await club.ok('PUT', `/meetings/${vote.id}`, { ...meeting, chairs: [ada], members: [ben] })
  await vote.begin()
  assert.equal((await vote.at(path, 'json')).status, 404)
  assert.equal((await vote.at(path, 'answers', { answers: answersOf([yes]) })).status, 404)
})

test('a plan is checked, and fixed at the opening', async () => {
  const vote = await make({ phase: 'draft' })
  const { plan } = await vote.desk()
  const tryPlan = async (change) => await vote.at(vote.officers, 'plan', { ...plan, ...change })
  assert.deepEqual((await tryPlan({})).json.plan, plan)
  const twice = await tryPlan({ questions: [motion('A'), motion(' A ')] })
  assert.deepEqual([twice.json.code, twice.json.values], ['sameQuestion', { place: 1 }])
  assert.equal(codeOf(await tryPlan({ questions: [motion('A', { manner: 'hands' })] })), '422 invalid')
  assert.equal(
    codeOf(await tryPlan({ questions: [motion('A', { majority: 'none' })] })),
    '422 invalidMajority',
  )
  assert.equal(codeOf(await tryPlan({ text: 'x'.repeat(10_001) })), '422 tooLong')
  const many = Array.from({ length: 51 }, (_, n) => motion(`Q${n}`))
  assert.equal(codeOf(await tryPlan({ questions: many })), '422 tooManyQuestions')
  assert.equal(codeOf(await tryPlan({ terms: { ...plan.terms, endsWhenDecided: true } })), '422 invalid')
  assert.equal((await tryPlan({ questions: [] })).json.obstacle.code, 'noQuestions')
  assert.equal(codeOf(await vote.at(vote.officers, 'release', {})), '409 noQuestions')
  await tryPlan({})
  await vote.desk('release', {})
  await vote.begin()
  assert.equal(codeOf(await tryPlan({})), '409 voteOpened')
})

test('a vote counts once, on paper or online, and a forgotten member can be added', async () => {
  const vote = await make()
  const paper = (member, choice, receivedOn = today()) =>
    vote.at(vote.officers, 'paper', { member, receivedOn, answers: answersOf([choice]) })
  await vote.cast(ada, yes)
  assert.equal(codeOf(await paper(ada, yes)), '409 votedOtherWay')
  assert.equal(codeOf(await paper(ben, no, '2999-01-01')), '422 notReceivedInTime')
  await paper(ben, no)
  await paper(cem, no)
  await vote.cast(cem, yes)

  const [finn] = await club.addMembers([{ name: 'Finn' }])
  assert.equal(codeOf(await send(vote, finn, yes)), '403 noVote')
  assert.deepEqual((await vote.desk()).unlisted, [{ id: finn, name: 'Finn' }])
  await vote.desk('elector', { member: finn, reason: 'Joined in May' })
  await vote.cast(finn, abstain)

  const { until: first } = await vote.desk()
  assert.equal(
    codeOf(await vote.at(vote.officers, 'extension', { until: `${inHours(1)}:00Z` })),
    '422 notLater',
  )
  assert.notEqual((await vote.desk('extension', { until: `${inHours(400)}:00Z` })).until, first)
  const { results, incidents } = await vote.end()
  assert.deepEqual([results[0].outcome.tally, results[0].outcome.electors], [[2, 1, 1], 6])
  assert.deepEqual(
    incidents.map(({ type }) => type),
    ['paper', 'paper', 'paperReplaced', 'added', 'extended'],
  )
  assert.equal(
    codeOf(await vote.at(vote.officers, 'extension', { until: `${inHours(500)}:00Z` })),
    '409 voteOver',
  )
})

test('members stand or accept, and the lot orders the names', async () => {
  const nominees = [ben, cem].map((member) => ({ member, name: 'x' }))
  const question = {
    ...election('Council', undefined, 'limited', 2),
    nominees: [...nominees, { member: null, name: 'Dora' }],
  }
  const empty = { ...election('Auditor', undefined), nominees: [] }
  const plan = { nominationsUntil: `${inHours(12)}:00Z` }
  const vote = await make({ questions: [question, empty], plan, phase: 'waiting' })
  const stale = (await vote.desk()).plan
  const stand = (member, stands, statement = '') =>
    vote.as(member, 'candidacy', { item: 1, stands, statement })
  assert.equal(codeOf(await stand(ben, true, 'x'.repeat(10_001))), '422 tooLong')
  await stand(ben, true, '<b>For boats</b>')
  await stand(dora, true)
  await stand(eva, true)
  await stand(eva, false)
  await vote.desk('plan', stale)
  await vote.begin()
  const [council, ...others] = (await vote.as(ada, 'json')).json.questions
  assert.deepEqual([council.answers.toSorted(), others], [['Ben', 'Dora', 'Dora *'], []])
  assert.deepEqual(
    council.nominees.map(({ name }) => name),
    council.answers,
  )
  assert.equal(council.nominees.find(({ member }) => member === ben).statement, '<b>For boats</b>')
  assert.equal(codeOf(await stand(cem, true)), '409 noNominations')
})

test('the end is a time in its zone, also across a change to summer time', async () => {
  const times = {
    chairs: [ada],
    zone: 'Europe/Berlin',
    when: '2099-03-20T12:00',
    title: 'T',
    place: '',
    call: '',
    members: null,
  }
  const skipped = await club.call('POST', '/meetings', { ...times, until: '2099-03-29T02:30' })
  assert.deepEqual([skipped.status, skipped.json.error], [400, 'noSuchTime'])
  assert.equal(
    (await club.call('POST', '/meetings', { ...times, until: '2099-03-19T12:00' })).json.error,
    'badEnd',
  )
  const vote = await make({ meeting: { ...times, until: '2099-04-03T12:00' }, phase: 'draft' })
  const desk = await vote.desk()
  assert.deepEqual([desk.opens, desk.until], ['2099-03-20T11:00:00.000Z', '2099-04-03T10:00:00.000Z'])
})

test('`schedule -until` makes one, with newpoll and vote over the websocket', async () => {
  await club.db.sql`update plenum.association set zone = 'UTC'`
  const { code, stdout, stderr } = await club.run(
    'schedule',
    'Board',
    inHours(2),
    'Ada',
    '-until',
    inHours(48),
  )
  assert.equal(code, 0, stderr)
  const id = Number(stdout.trim())
  const vote = new LongVote(club, id, (await club.ok('POST', `/meetings/${id}/pass`)).path)
  assert.match((await club.run('mandate', String(id), 'Ben', 'Ada')).stderr, /members cast their own votes/)
  const [chair, member] = [await club.join(id, ada), await club.join(id, ben)]
  let n = 0
  const ask = async (who, command) => {
    const id = `c${++n}`
    who.send({ ...command, id })
    const find = () => who.frames.find((frame) => (frame.id ?? frame.data?.id) === id)
    await until('an answer', () => find() !== undefined)
    const answer = find()
    return answer.code ?? answer.type
  }
  assert.equal(await ask(member, { type: 'newpoll', kind: 'motion', question: 'Mine?' }), 'notPermitted')
  assert.equal(await ask(chair, { type: 'newpoll', kind: 'motion', question: 'Boat?' }), 'ack')
  assert.equal(await ask(chair, { type: 'newpoll', question: 'Colour?', answers: ['Red', 'Blue'] }), 'ack')
  assert.equal(
    await ask(chair, { type: 'newpoll', kind: 'motion', question: 'S', mode: 'secret' }),
    'notSecret',
  )
  assert.equal(await ask(member, { type: 'vote', question: 'Boat?', vote: yes }), 'notOpenYet')
  await vote.begin()
  await member.next('poll', ({ data }) => data?.question === 'Colour?')
  assert.equal(await ask(chair, { type: 'newpoll', kind: 'motion', question: 'Late?' }), 'voteOpened')
  assert.equal(await ask(chair, { type: 'finish' }), 'noSitting')
  assert.equal(await ask(member, { type: 'vote', question: 'Colour?', vote: 1 }), 'ack')
  assert.equal(await ask(member, { type: 'vote', question: 'Boat?', vote: no }), 'ack')
  const stock = await connect(club.plenum, `/ws${await vote.pathOf(cem)}/0`)
  await stock.next('messages')
  stock.send({ type: 'vote', question: 'Boat?', vote: no })
  await until('the vote is stored', async () => (await vote.as(cem, 'json')).json.answers.length === 1)
  const { results } = await vote.end()
  assert.deepEqual(
    results.map(({ outcome }) => outcome.tally),
    [
      [0, 2, 0],
      [0, 1],
    ],
  )
  assert.deepEqual((await member.next('pollend')).data.tally, [0, 2, 0])
})

test('a vote that is called off counts nothing, and its minutes say who did it and why', async () => {
  const reason = 'The price is <b>wrong</b>'
  const [draft, ended] = [await make({ phase: 'draft' }), await make()]
  assert.equal(codeOf(await draft.at(draft.officers, 'calloff', { reason })), '409 notOpenYet')
  await ended.timeUp()
  assert.equal(codeOf(await ended.at(ended.officers, 'calloff', { reason })), '409 voteOver')
  for (const names of ['shown', 'totals']) {
    const questions = [motion('Buy a boat?'), election('Board', ['Ann', 'Bo'])]
    const vote = await make({ questions, terms: { names } })
    await vote.cast(ben, no, [0, 1])
    assert.equal(codeOf(await vote.as(ben, 'calloff', { reason })), '403 notOfficer')
    assert.equal(codeOf(await vote.at(vote.officers, 'calloff', { reason: ' ' })), '422 noReason')
    for (const _ of [1, 2]) assert.equal((await vote.as(ada, 'calloff', { reason })).status, 200)
    assert.equal(codeOf(await send(vote, cem, yes)), '409 voteOver')
    await vote.reaches('over')
    const { results, calledOff } = (await vote.as(cem, 'json')).json
    assert.deepEqual([results, calledOff], [[], reason])
    const { json: minutes } = await vote.minutes()
    const { status, texts } = await verifyBoth(minutes)
    assert.equal(status, 0, texts.join('\n'))
    const { long, polls } = minutes.facts
    assert.deepEqual(
      [long.ending, long.incidents.map(({ type, by }) => [type, by])],
      ['calledOff', [['calledOff', 'Ada']]],
    )
    for (const { ending, tally, votes, totals, decision } of polls)
      assert.deepEqual(
        [ending, tally, votes ?? [], totals, decision.outcome],
        ['aborted', null, [], undefined, null],
      )
    assert.match(
      (await vote.minutes('minutes')).text,
      /It was called off on .*Ada called the vote off, for this reason: “The price is &#60;b&#62;wrong/s,
    )
  }
})

test('after an outage at the closing time nothing is counted until an officer has chosen', async () => {
  const [counted, extended, later] = [await make(), await make(), await make()]
  for (const vote of [counted, extended, later]) await vote.cast(ben, yes)
  await club.plenum.kill()
  await club.db
    .sql`update plenum.long_vote set opened_at = opened_at - interval '1 minute' where phase = 'open'`
  await club.db.sql`update plenum.long_clock set seen_at = seen_at - interval '1 minute'`
  await Promise.all([counted.timeUp(), extended.timeUp()])
  await club.start()
  await Promise.all([counted.reaches('interrupted'), extended.reaches('interrupted')])
  assert.equal(await later.phase(), 'open')
  assert.equal(codeOf(await send(counted, cem, no)), '409 voteOver')
  assert.equal(codeOf(await later.at(later.officers, 'count', {})), '409 notInterrupted')

  await counted.desk('count', {})
  await counted.reaches('over')
  const { incidents, results } = await counted.desk()
  assert.deepEqual(
    [incidents.map(({ type }) => type), results[0].outcome.tally],
    [
      ['outage', 'countedAnyway'],
      [1, 0, 0],
    ],
  )
  await extended.desk('extension', { until: `${inHours(24)}:00Z` })
  await extended.cast(cem, no)
  assert.deepEqual((await extended.end()).results[0].outcome.tally, [1, 1, 0])
})
