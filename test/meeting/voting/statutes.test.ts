import assert from 'node:assert/strict'
import { test } from 'node:test'
import { countCommand } from '../../../src/meeting/cli/count.ts'
import { ask, enroll, houseRules } from '../../support/assembly.ts'
import { askAll, v1 } from '../../support/desk-page.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { Random, seed } from '../../support/random.ts'
import { checkerOf, makePaper, secretPollOf, stampOf } from '../../support/secret-vote.ts'
import { openServerFixture } from '../../support/server-fixture.ts'
import { verifiedMinutes } from '../../support/verified.ts'
import { verify, verifyBoth } from '../../support/verifiers.ts'
import { recount } from '../../../src/meeting/minutes/recount.ts'

const half = { base: 'decided', need: [1, 2], atLeast: false, tie: 'fails' }
const byShares = { ...half, by: 'shares' }
const double = { ...half, and: { base: 'decided', need: [1, 2], atLeast: false, by: 'shares' } }
const delegates = ['30', '25', '10', '5', '5', '5', '5', '5', '5', '5']
const names = ['Ada', 'Bo', 'Cy']
const election = (method: string, seats = 1, more = {}) => ({
  kind: 'election',
  answers: names,
  election: { method, seats, ...more },
})

/** An open meeting in which everybody is there, with these shares. Member 0 is its chair. */
async function open(t, weights: string[], rules = {}) {
  const fixture = await openServerFixture(t, { grace: 3600, flags: ['-rate', '0'] })
  let plenum = await fixture.start()
  const target = { socketUrl: (path: string) => plenum.socketUrl(path) }
  const meeting = await createMeetingFixture(fixture.db.sql, target, weights.length, { allowrejoin: true })
  await enroll(fixture.db.sql, meeting, [...weights.keys()])
  const joinAll = () => Promise.all(weights.map((_, index) => meeting.join(index, v1)))
  const members = await joinAll()
  await askAll(
    members[0],
    {
      type: 'rules',
      rules: { ...houseRules, quorum: null, secretVotes: true, majorities: { ordinary: byShares }, ...rules },
    },
    { type: 'weights', weights: weights.map((weight, index) => ({ user: meeting.user(index), weight })) },
    { type: 'open' },
  )
  let asked = 0
  const tryToPut = (terms) =>
    ask(members[0], { type: 'newpoll', question: `Q${++asked}`, minutes: 5, ...terms })
  const put = async (terms) => {
    assert.equal(await tryToPut(terms), 'done', JSON.stringify(terms))
    return await secretPollOf(members[0], `Q${asked}`)
  }
  const resultOf = async ({ id }) => (await members[0].next('pollend', ({ data }) => data.id === id)).data
  return {
    ...{ meeting, members, tryToPut, put, resultOf, sql: fixture.db.sql, server: () => plenum },
    restart: async () => {
      await plenum.kill()
      plenum = await fixture.restart(plenum)
      members.splice(0, Infinity, ...(await joinAll()))
    },
    /** Holds an open vote. `votes` has each member's, or null. */
    hold: async (terms, votes) => {
      const poll = await put(terms)
      await Promise.all(
        votes.map(
          (vote, n) => vote === null || askAll(members[n], { type: 'vote', question: poll.question, vote }),
        ),
      )
      await ask(members[0], { type: 'endpoll', poll: poll.id })
      return await resultOf(poll)
    },
    /** Reopens the meeting, and edits a running question's row, which no fingerprint covers yet. Returns what both verifiers say. */
    tamper: async (terms, change) => {
      await askAll(members[0], { type: 'open' })
      const { id } = await put(terms)
      await fixture.db.sql`update plenum.poll set ${change} where id = ${id}`
      await askAll(members[0], { type: 'endpoll' }, { type: 'finish' })
      const { body } = await plenum.get(`/meeting/${meeting.id}/${meeting.key(0)}/minutes.json`)
      return (await verifyBoth(JSON.parse(body))).texts
    },
    finish: async () => {
      await askAll(members[0], { type: 'finish' })
      const found = await verifiedMinutes(plenum, meeting)
      return { ...found, words: found.text.replaceAll(/\s+/g, ' ') }
    },
  }
}

/** The two largest delegates against the other eight. */
const twoAgainstEight = (theirs: number[], others: number[]) =>
  delegates.map((_, n) => (n < 2 ? theirs : others))

test('every open method elects by shares, and with a double majority', async (t) => {
  const { hold, tryToPut, finish, server, meeting } = await open(t, delegates)
  for (const method of ['single', 'limited', 'approval', 'each', 'scottish', 'meek', 'schulze']) {
    const { outcome } = await hold(
      election(method),
      twoAgainstEight([1, 0, 0], method === 'each' ? [-1, 0, 0] : [0, 1, 0]),
    )
    assert.deepEqual(
      [outcome.election.elected, outcome.tally[0], outcome.shares.tally[0]],
      [[0], 2, '55'],
      method,
    )
  }
  const votes = twoAgainstEight([1, 0, 0], [0, 1, 0])
  const byHeads = await hold(election('limited', 1, { by: 'heads' }), votes)
  assert.deepEqual([byHeads.outcome.election.elected, byHeads.outcome.shares], [[1], undefined])
  const both = await hold({ ...election('single'), majority: double }, votes)
  const met = both.outcome.election.thresholds.map((its) => its.map((one) => one.met).join())
  assert.deepEqual([both.outcome.election.elected, met], [[], ['false,true', 'true,false', 'false,false']])
  assert.notEqual(await tryToPut({ ...election('limited', 1, { by: 'shares' }), majority: half }), 'done')

  const { minutes, words } = await finish()
  assert.match(words, /The most votes decide\. Votes are weighted by shares\./)
  assert.match(words, /Ada\W+2\W+55\W+Bo\W+8\W+45/)
  assert.match(
    words,
    /Bo: By heads: 8 of 10 for, at least 6 needed: met\. By shares: 45 of 100 for, more than 50 needed: not met\./,
  )
  const blt = await server().get(
    `/meeting/${meeting.id}/${meeting.key(0)}/ballots/${minutes.facts.polls[4].id}.blt`,
  )
  assert.match(blt.body, /^55 1 0$/m)
})

test('both verifiers count elections on any terms as the meeting did', async (t) => {
  const random = new Random(seed)
  const weights = ['0.5', '1.25', '0', '2', '2', '0.5', '3.000001']
  const showAll = { need: [1, 4], atLeast: true }
  const { members, meeting, put, resultOf, finish, server } = await open(t, weights, {
    elections: { method: 'single', order: 'name', showAll },
  })
  const [chair] = members
  await askAll(chair, { type: 'checkin', user: meeting.user(6), way: 'paper' })
  const methods = ['single', 'limited', 'approval', 'each', 'scottish', 'meek', 'schulze']
  const threshold = () => ({
    ...{
      base: random.pick(['decided', 'cast', 'present', 'entitled']),
      need: random.pick([
        [1, 2],
        [1, 3],
      ]),
    },
    ...{ atLeast: random.chance(0.3), ...(random.chance(0.6) && { by: 'shares' }) },
  })
  for (let n = 0; n < 35; n++) {
    const method = methods[n % methods.length]
    const [isRanked, seats] = [n % methods.length > 3, method === 'single' ? 1 : 1 + random.below(2)]
    const majority = { ...threshold(), tie: 'lot', ...(random.chance(0.5) && { and: threshold() }) }
    if (random.chance(0.2)) majority.leastCast = { persons: 7 }
    const more = {
      ...(method !== 'each' && random.chance(0.4) && { reopen: true }),
      ...(method === 'single' && random.chance(0.5) && { dropsLast: true }),
    }
    const terms = {
      ...election(method, seats, more),
      majority: isRanked || random.chance(0.3) ? null : majority,
    }
    const paper = () => {
      if (method === 'each') return names.map(() => random.pick([1, 1, -1, 0]))
      const [first, marked] = [
        random.below(3),
        random.below(4) && 1 + random.below({ single: 1, limited: seats }[method] ?? 3),
      ]
      return names
        .map((_, name) => ((name + first) % 3) + 1)
        .map((rank) => (rank > marked ? 0 : isRanked ? rank : 1))
    }
    const poll = await put(terms)
    await Promise.all(
      members.slice(0, 6).map((one) => askAll(one, { type: 'vote', question: poll.question, vote: paper() })),
    )
    await askAll(
      chair,
      {
        type: 'papercount',
        poll: poll.id,
        votes: random.chance(0.7) ? [{ member: meeting.user(6), answer: paper() }] : [],
      },
      { type: 'confirmcount', poll: poll.id, version: 1 },
    )
    const { outcome } = await resultOf(poll)
    for (const name of outcome.election.withheld ?? [])
      assert.equal(outcome.shares?.tally[name] ?? null, null)
    if (outcome.tied)
      await askAll(chair, { type: 'tiebreak', poll: poll.id, answer: outcome.election.runOff[0], by: 'lot' })
    else if (outcome.election.ranked?.stages.length) {
      const { body } = await server().get(`/meeting/${meeting.id}/${meeting.key(0)}/ballots/${poll.id}.blt`)
      const { text } = await countCommand.run(countCommand.parse(['a.blt', '-method', method]), {
        read: () => Buffer.from(body),
      })
      assert.ok(text.includes(outcome.election.ranked.stages[0].quota), text)
    }
  }
  await finish()
})

test('a secret election gives out one paper for each vote, online and in the hall', async (t) => {
  const held = await open(t, delegates)
  const { members, meeting, put, tryToPut, resultOf, server } = held
  const secret = (terms) => ({ ...terms, mode: 'secret' })
  assert.match(
    await tryToPut(secret(election('limited', 2))),
    /^Fewer than 5 members have the same number of papers/,
  )
  const fewSmall = [3, 4, 5, 6, 7].map((index) => meeting.user(index))
  assert.match(
    await tryToPut({ ...secret(election('single')), barred: fewSmall }),
    /^With these numbers of papers/,
  )
  assert.match(
    await tryToPut({ ...secret(election('single')), majority: double }),
    /heads cannot be counted$/,
  )
  await askAll(members[0], { type: 'checkin', user: meeting.user(9), way: 'paper' })
  assert.match(await tryToPut(secret(election('single'))), /all vote online or all in the hall$/)
  await askAll(members[0], { type: 'checkin', user: meeting.user(9), way: null })

  const poll = await put(secret(election('single')))
  const checker = await checkerOf(meeting.id, poll)
  const ballots = []
  for (const index of [9, 8, 7, 1, 0, 2, 3, 4, 5, 6]) {
    // The first five to draw would not hide the two largest.
    if (index === 2) assert.match(await ask(members[0], { type: 'openurn' }), /^With these numbers of papers/)
    if (index === 3) await held.restart()
    const [{ papers }] = (await members[index].next('votes', ({ data }) => data.poll === poll.id)).data.votes
    assert.equal(papers * 5, Number(delegates[index]))
    const made = await Promise.all(Array.from({ length: papers }, () => makePaper(checker)))
    const [blinded, ...more] = made.map((one) => one.blinded)
    const asked = { type: 'paper', poll: poll.id, for: meeting.user(index), blinded }
    assert.notEqual(await ask(members[index], { ...asked, more: [...more, blinded] }), 'done')
    await askAll(members[index], { ...asked, more })
    const { data } = await members[index].next('paper')
    for (const [n, signed] of [data.signed, ...(data.more ?? [])].entries())
      ballots.push(await (await made[n].unblind(signed))(index < 2 ? [1, 0, 0] : [0, 1, 0]))
  }
  assert.equal((await members[0].next('paper')).data.more.length, 5)
  await ask(members[0], { type: 'openurn' })
  await Promise.all(ballots.map((ballot) => stampOf(server(), poll.id, ballot)))
  const { outcome } = await resultOf(poll)
  assert.deepEqual(
    [outcome.election.elected, outcome.tally, outcome.shares.tally, outcome.electors],
    [[0], [11, 9, 0], ['55', '45', '0'], 20],
  )

  const { id } = await put({ ...election('limited', 2), manner: 'paper' })
  const totals = (papers: number) => ({
    type: 'papercount',
    poll: id,
    totals: { papers, tally: [11, 9, 19], blank: 0 },
  })
  assert.notEqual(await ask(members[0], totals(21)), 'done')
  await askAll(members[0], totals(20), { type: 'confirmcount', poll: id, version: 1 })
  assert.deepEqual((await resultOf({ id })).outcome.shares.tally, ['55', '45', '95'])

  const { minutes, words } = await held.finish()
  assert.match(words, /Members got one ballot for every 5 of their shares; .* 20 of 20 voted\./)
  const list = minutes.facts.polls[0].ballots
  assert.deepEqual(
    [list.format, list.papers.length, (await verify(list)).status],
    ['plenum-ballots-2', 20, 0],
  )
  assert.notEqual((await verify({ ...list, format: 'plenum-ballots-1' })).status, 0)
  const [edited] = structuredClone(minutes.facts.polls)
  edited.ballots.papers.push(list.papers[19])
  assert.equal((await recount(edited, minutes.facts))[0].ok, false)
})

const motion = { kind: 'motion' }
const byHeads = { majorities: { ordinary: { ...half, tie: 'chair' } } }
/** So many members vote for each answer, in turn; the others do not vote. */
const votesOf = (counts: number[], voteFor: (answer: number) => unknown = (answer) => answer) =>
  counts.flatMap((count, answer) => Array.from({ length: count }, () => voteFor(answer)))
const marksOf = (...counts: number[]) =>
  votesOf(counts, (answer) => counts.map((_, n) => Number(n === answer)))

test('a least number of votes, re-opened nominations, and dropping the last', async (t) => {
  const { hold, tryToPut, finish, tamper, sql } = await open(t, delegates, byHeads)
  const eight = { ...half, tie: 'chair', leastCast: { persons: 8 } }
  const decided = async (terms, votes) => {
    const { carried, tied, election, leastCast } = (await hold(terms, votes)).outcome
    return election ? [election.elected, election.runOff, election.reopened] : [carried, tied, leastCast.met]
  }
  assert.deepEqual(await decided({ ...motion, majority: eight }, votesOf([2, 1])), [false, false, false])
  assert.deepEqual(await decided({ ...motion, majority: eight }, votesOf([2, 2])), [false, false, false])
  assert.deepEqual(await decided({ ...motion, majority: eight }, votesOf([2, 1, 5])), [true, false, true])
  const fourFifths = { ...half, leastCast: [4, 5] }
  assert.deepEqual(await decided({ ...election('single'), majority: fourFifths }, marksOf(7, 0, 0)), [
    [],
    [],
    undefined,
  ])

  for (const method of ['limited', 'scottish', 'schulze']) {
    const ofEight = election(method, 1, { leastCast: { persons: 8 } })
    assert.deepEqual(await decided(ofEight, marksOf(6, 1, 0)), [[], [], undefined], method)
    assert.deepEqual(await decided(ofEight, marksOf(7, 1, 0)), [[0], [], undefined], method)
  }
  assert.equal(await tryToPut(election('limited', 1, { leastCast: [3, 2] })), 'Invalid election')

  const withReopen = (method: string, seats = 1) => ({
    ...election(method, seats, { reopen: true }),
    answers: ['Ada', 'Bo', 'Nobody'],
  })
  for (const method of ['single', 'limited', 'approval', 'scottish', 'meek', 'schulze'])
    assert.deepEqual(await decided(withReopen(method), marksOf(3, 1, 6)), [[], [], true], method)
  for (const method of ['limited', 'scottish', 'schulze'])
    assert.deepEqual(await decided(withReopen(method, 2), marksOf(5, 1, 4)), [[0], [], true], method)
  assert.deepEqual(await decided(withReopen('schulze', 2), marksOf(3, 1, 6)), [[], [], true])
  assert.deepEqual(await decided(withReopen('single'), marksOf(5, 0, 5)), [[], [], true])
  assert.deepEqual(await decided(withReopen('single'), marksOf(6, 1, 3)), [[0], [], undefined])
  for (const terms of [
    withReopen('each'),
    withReopen('limited', 3),
    election('limited', 1, { dropsLast: true }),
  ])
    assert.notEqual(await tryToPut(terms), 'done')

  const four = (more) => ({ ...election('single', 1, more), answers: [...names, 'Di'] })
  assert.deepEqual(await decided(four({}), marksOf(4, 3, 2, 1)), [[], [0, 1], undefined])
  assert.deepEqual(await decided(four({ dropsLast: true }), marksOf(4, 3, 2, 1)), [[], [0, 1, 2], undefined])
  assert.deepEqual(await decided(four({ dropsLast: true }), marksOf(4, 2, 2, 2)), [
    [],
    [0, 1, 2, 3],
    undefined,
  ])

  const { words, report } = await finish()
  assert.match(words, /Not decided: 2 for, 1 against\. Too few voted: 3, and the quorum was 8\./)
  assert.match(
    words,
    /Elected: Ada\. Too few votes to be elected: [^.]+\. One seat is empty\. The nominations are re-opened\./,
  )
  assert.match(words, /If nobody is elected, the last-placed candidate drops out/)
  assert.doesNotMatch(words + report, /lected[^.:]*: "?Nobody/)
  const changed = await tamper(four({ dropsLast: true }), sql`election = election - 'dropsLast'`)
  for (const text of changed) assert.match(text, /not those that the record has announced/)
})

test('a quorum of shares for one majority, a casting vote only, and the vote of one class', async (t) => {
  const { members, meeting, hold, put, resultOf, tryToPut, finish, restart, tamper, sql } = await open(
    t,
    delegates,
    {
      quorum: { at: 'opening', need: [1, 2], atLeast: true, persons: 5, represented: true },
      castingVoteOnly: true,
      majorities: { ...byHeads.majorities, statutes: { ...half, quorum: [1, 2], sharesQuorum: [3, 4] } },
    },
  )
  const vote = (index: number, question: string, more = {}) =>
    ask(members[index], { type: 'vote', question, vote: 0, ...more })
  const leave = async (index: number) => {
    await members[index].close(1000)
    const [{ name }] =
      await sql`select fullname as name from membership_member where user_id = ${meeting.user(index)}`
    await members[0].line(`Member ${name} left the meeting`)
  }
  await askAll(members[0], { type: 'mandate', principal: meeting.user(9), holder: meeting.user(0) })
  const seven = { name: 'Small clubs', members: [3, 4, 5, 6, 7, 8, 9].map((index) => meeting.user(index)) }
  const poll = await put({ ...motion, class: seven, majority: { ...half, base: 'entitled' } })
  await restart()
  assert.notEqual(await vote(1, poll.question), 'done')
  await leave(9)
  assert.notEqual(await vote(0, poll.question), 'done')
  assert.equal(await vote(0, poll.question, { for: meeting.user(9) }), 'done')
  for (const index of [3, 4, 5]) await vote(index, poll.question)
  await askAll(members[0], { type: 'endpoll' })
  const { outcome, census } = await resultOf(poll)
  assert.deepEqual([outcome.carried, outcome.of, outcome.electors, census.needed], [true, 7, 7, 5])

  await put({ ...motion, class: seven })
  await askAll(members[0], { type: 'abortpoll' })

  const tied = await hold(motion, [null, 0, 0, 1, 1])
  assert.deepEqual([tied.outcome.tied, tied.outcome.electors], [true, 9])
  await askAll(members[0], { type: 'tiebreak', poll: tied.id, answer: 0 })
  const ofAll = await hold({ ...motion, majority: { ...byShares, base: 'entitled' } }, [null, 0, 0, 0])
  assert.deepEqual([ofAll.outcome.carried, ofAll.outcome.shares.entitled], [true, '70'])

  const statutes = { ...motion, majority: 'statutes' }
  await leave(1)
  assert.equal((await hold(statutes, [null, null, 0])).census.quorate, true)
  await leave(2)
  assert.equal(await tryToPut(statutes), 'There is no quorum: too few shares count towards it')
  await hold({ ...statutes, anyway: true }, [null, null, null, 0])
  // The others do not make the quorum of a class, which needs no more people than it has.
  const three = { name: 'Large clubs', members: [0, 1, 2].map((index) => meeting.user(index)) }
  assert.match(await tryToPut({ ...motion, class: three }), /^There is no quorum.* 1 of 3 .* 3 /)
  await hold({ ...motion, class: { name: 'Two', members: seven.members.slice(0, 2) } }, [
    null,
    null,
    null,
    0,
    0,
  ])

  const { words } = await finish()
  assert.match(words, /Only the class “Small clubs” votes, with 7 members/)
  assert.match(words, /is in the chair, and has only a casting vote\./)
  assert.match(words, /There is no quorum: it requires at least 75 of the shares and 5 members\./)
  assert.match(
    words,
    /Its own quorum: at least half of all members on the voting list and at least three quarters of all shares\./,
  )
  const two = { name: 'Two', members: seven.members.slice(0, 2) }
  const changed = await tamper(
    { ...motion, class: two },
    sql`census = jsonb_set(census, '{class,members,0}', '0')`,
  )
  for (const text of changed) assert.match(text, /its quorum is not|somebody of another class had a vote/)
})
