import assert from 'node:assert/strict'
import { test } from 'node:test'
import { countCommand } from '../../../src/meeting/cli/count.ts'
import { ask, enroll, houseRules } from '../../support/assembly.ts'
import { openAssembly, startSigning } from '../../support/decided-meeting.ts'
import { fetch } from '../../support/fetch.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { papersOf } from '../../support/ranked.ts'
import { secretPollOf } from '../../support/secret-vote.ts'
import { openServerFixture } from '../../support/server-fixture.ts'
import { changeAt, leavesOf, signedAgain, verify, verifyBoth } from '../../support/verifiers.ts'

const { checkList } = await import(new URL('../../../release/verify-ballots.mjs', import.meta.url).href)

const answers = ['Ann', 'Ben', 'Cy', 'Dan']
const terms = (method: string, seats = 1, more = {}) => ({
  kind: 'election',
  answers,
  election: { method, seats, ...more },
})
/** A vote for each of the papers, such as "2 AB, 1 C=D". */
const votes = (text: string): number[][] =>
  papersOf(text, answers.length).flatMap(({ paper, weight }) =>
    Array.from({ length: Number(weight) }, () => [...paper]),
  )

test('ranked elections are named, hidden, secret or sealed, and their minutes prove the count', async (t) => {
  const server = await startSigning(t)
  const { meeting, chair, give, vote, ballot, read, finish, path } = await openAssembly(server)
  const newpoll = { type: 'newpoll', question: 'Aborted', minutes: 5 }

  assert.equal(
    await ask(chair, { ...newpoll, ...terms('meek'), majority: 'ordinary' }),
    'A ranked election is decided by its count, and takes no majority',
  )
  assert.equal(
    await ask(chair, { ...newpoll, ...terms('meek', 1, { unranked: 'last' }) }),
    'This method has no choice of what an unranked name means',
  )
  await give(0, { ...newpoll, ...terms('scottish'), mode: 'hidden' })
  const { id: aborted } = await secretPollOf(chair, 'Aborted')
  for (const [ranks, answer] of [
    [[1, 1, 0, 0], 'In this election two names cannot have the same rank'],
    [[1, 3, 0, 0], 'The ranks must count from 1, without a gap'],
    [[1, -1, 0, 0], 'Invalid vote'],
    [[1, 2], 'Invalid vote'],
    [[2, 1, 0, 0], 'done'],
  ])
    assert.equal(await ask(chair, { type: 'vote', question: 'Aborted', vote: ranks }), answer)
  const statusOf = async (poll: number) => (await server.plenum.get(`${path}/ballots/${poll}.blt`)).status
  assert.equal(await statusOf(aborted), 404)
  await give(0, { type: 'abortpoll' }, { type: 'appoint', user: meeting.user(1), role: 'teller' })
  assert.equal(await statusOf(aborted), 404)

  // The quota is 3. Ann's surplus of 1 puts Cy ahead of Ben.
  await vote('Board', terms('scottish', 2), votes('4 AC, 1 B, 1 C'))
  // Dan has no first preference, and beats everybody.
  const chairs = await vote('Chair', { ...terms('schulze'), mode: 'hidden' }, votes('2 AD, 2 BD, 1 CD, 1 '))
  // If unranked names were last, Ann would win.
  await ballot('Auditor', terms('schulze', 1, { unranked: 'no-opinion' }), votes('3 A, 2 BAC=D'))
  const sealed = await ballot('Council', { ...terms('meek', 2), seal: 'tellers' }, [
    ...votes('3 AD, 1 B, 1 D'),
    [1, 1, 0, 0],
  ])
  const level = await vote('Treasurer', terms('schulze'), votes('1 A=B'))
  await give(0, { type: 'tiebreak', poll: level, answer: 1, by: 'lot' })
  const file = await finish()
  const polls = file.facts.polls.slice(1)

  await t.test('each method elects its winners', async () => {
    const outcomes = polls.map(({ decision }) => decision.outcome)
    assert.deepEqual(
      outcomes.map(({ election, blank, unread = 0 }) => [election.elected, election.drawn, blank, unread]),
      [
        [[0, 2], [], 0, 0],
        [[3], [], 1, 0],
        [[1], [], 0, 0],
        [[0, 3], [], 0, 1],
        [[1], [1], 0, 0],
      ],
    )
    assert.deepEqual(outcomes[0].election.ranked.stages[1].votes, [
      '3.00000',
      '1.00000',
      '2.00000',
      '0.00000',
    ])
    assert.doesNotMatch(JSON.stringify(file) + (await read('record.json')), /piles/)
  })

  await t.test('the record and the minutes state variant, rankings, stages and pairs', async () => {
    const said = await meeting.texts()
    for (const line of [
      'Question 2 is counted by the single transferable vote, Scottish rules of 2007; may vote: 6',
      `${meeting.name(0)} voted 1. Ann, 2. Cy`,
      `Ranking 1. Ann, 2. Dan: ${meeting.name(0)}, ${meeting.name(1)}`,
      'Question 4: a name without a rank is not compared with other names',
      'The count waits for a lot; whoever is drawn is elected: Ann, Ben',
    ])
      assert.ok(said.includes(line), line)
    const text = await read('minutes.txt')
    assert.match(text, /^Stage 2: the surplus of Ann is transferred\.$/m)
    assert.match(text, /^ {2}Cy +1\.00000 +2\.00000 /m)
    assert.match(text, /^ {2}\(1\) Dan +– +3 +3 +4$/m)
    assert.match(text, /^Vote 3: .*\n.+\n.* An unranked name is below all ranked names\./m)
    for (const language of ['de', 'fr', 'sv']) {
      const headers = { 'accept-language': language }
      const translated = await (await fetch(server.plenum.url(`${path}/minutes.txt`), { headers })).text()
      assert.match(translated, /Cy +1,00000 +2,00000/)
      assert.doesNotMatch(translated, /\b(ranks?|Ranking|Stage|tie|[Ee]lected|counted|names)\b/)
    }
    assert.match((await read('minutes.questions.csv')).replaceAll('"', ''), /,yes,,6,Dan,0,yes,/)
  })

  await t.test('the command that the minutes give counts the saved papers to the same result', async () => {
    const links = [...(await read('minutes')).matchAll(/href="(\S+\.blt)".*?>plenum count ([^<]+)/g)]
    assert.equal(links.length, polls.length)
    for (const [n, [, link = '', command = '']] of links.entries()) {
      const blt = Buffer.from(await read(link))
      const { text, status } = await countCommand.run(countCommand.parse([...command.split(' '), '-json']), {
        read: () => blt,
      })
      const { elected, stages, pairs } = JSON.parse(text)
      const { ranked } = polls[n].decision.outcome.election
      assert.deepEqual(
        [status, elected, stages, pairs ?? null],
        [
          0,
          ranked.elected.map((one) => one + 1).sort((a, b) => a - b),
          ranked.stages.map(({ votes }) => votes),
          ranked.pairs ?? null,
        ],
      )
    }
    const other = await createMeetingFixture(server.sql, server.plenum, 1)
    assert.equal(
      (await server.plenum.get(`/meeting/${other.id}/${other.key(0)}/ballots/${chairs}.blt`)).status,
      404,
    )
  })

  await t.test(
    'both verifiers count a list of ballots, whose signatures cover what unranked means',
    async () => {
      const list = JSON.parse(await read(`ballots/${sealed}.json`))
      for (const text of [(await verify(list)).text, checkList(JSON.stringify(list)).lines.join('\n')])
        assert.match(text, /Elected by the ranks \(meek\): "Ann", "Dan"$/m)
      const changed = structuredClone(polls[2].ballots)
      delete changed.election.unranked
      assert.deepEqual([(await verify(changed)).status, checkList(JSON.stringify(changed)).status], [1, 1])
    },
  )

  await t.test(
    'both verifiers count again, so no part of a count can be changed and signed again',
    async () => {
      assert.equal((await verifyBoth(file)).status, 0)
      // A record that is cut after its first line has no fingerprints, so only the count can object.
      const cut = (change) =>
        signedAgain(file, (copy) => {
          copy.facts.seals.length = 1
          copy.lines.length = copy.lines.findIndex(({ id }) => id === copy.facts.seals[0].line) + 1
          change(copy.facts.polls.slice(1))
        })
      assert.equal((await verifyBoth(cut(() => {}))).status, 0)
      for (const n of [0, 1, 4]) {
        const leaves = leavesOf(polls[n].decision.outcome.election, ['decision', 'outcome', 'election'])
        for (const at of new Map(leaves.map((at) => [at.join('.').replace(/\.\d+/g, ''), at])).values()) {
          const forged = cut((copies) => changeAt(copies[n], at))
          assert.equal((await verifyBoth(forged, {}, at.join('.'))).status, 1, at.join('.'))
        }
      }
      const laterRank = cut((copies) => (copies[0].votes[0].answer = [1, 2, 0, 0]))
      assert.equal((await verifyBoth(laterRank)).status, 1)
    },
  )
})

test('a Borda count takes only whole rankings, and three can tie for its last seat', async (t) => {
  const { meeting, chair, give, vote, ballot, read, finish } = await openAssembly(await startSigning(t))
  const newpoll = { type: 'newpoll', question: 'Aborted', minutes: 5 }
  assert.equal(await ask(chair, { ...newpoll, ...terms('borda', 1, { openTie: true }) }), 'Invalid election')
  await give(0, { ...newpoll, ...terms('borda') })
  assert.equal(
    await ask(chair, { type: 'vote', question: 'Aborted', vote: [1, 2, 3, 0] }),
    'In this election every name needs a rank',
  )
  await give(0, { type: 'abortpoll' }, { type: 'appoint', user: meeting.user(1), role: 'teller' })
  await vote('Chair', terms('borda'), votes('3 ABCD, 2 BCDA, 1 '))
  // The server cannot see that four of these are partial.
  await ballot('Auditor', { ...terms('borda'), seal: 'tellers' }, votes('2 DCBA, 4 C'))
  const poll = await vote('Board', terms('borda', 2), votes('1 ABCD, 1 ACDB, 1 ADBC'))
  await give(0, { type: 'tiebreak', poll, answer: 2, by: 'lot' })
  const file = await finish()
  const polls = file.facts.polls.slice(1)
  assert.deepEqual(
    polls.map(({ decision: { outcome } }) => [
      outcome.election.ranked.points.join(),
      outcome.election.elected,
      outcome.unread,
    ]),
    [
      ['14,17,12,7', [1], undefined],
      ['2,4,6,8', [3], 4],
      ['12,6,6,6', [0, 2], undefined],
    ],
  )
  assert.deepEqual(polls[2].superseded[0].election.runOff, [1, 2, 3])
  assert.match(await read('minutes.txt'), /Points\n[^A-Z]*Ben +17\n +Ann +14/)
  assert.deepEqual([file.facts.format, (await verifyBoth(file)).status], ['plenum-minutes-6', 0])
  const cut = (answer: number[]) =>
    signedAgain(file, (copy) => {
      copy.facts.seals.length = 1
      copy.lines.length = copy.lines.findIndex(({ id }) => id === copy.facts.seals[0].line) + 1
      copy.facts.polls[1].votes[0].answer = answer
    })
  for (const [answer, status] of [
    [[1, 2, 3, 4], 0],
    [[1, 2, 4, 3], 1],
    [[1, 2, 3, 0], 1],
  ])
    assert.equal((await verifyBoth(cut(answer))).status, status)
})

test('a count waits for its lots across restarts, and withholds its stages if the rules withhold votes', async (t) => {
  const fixture = await openServerFixture(t, { grace: 3600, flags: ['-rate', '0'] })
  let plenum = await fixture.start()
  const target = { socketUrl: (path: string) => plenum.socketUrl(path) }
  const meeting = await createMeetingFixture(fixture.db.sql, target, 3, { allowrejoin: true })
  await enroll(fixture.db.sql, meeting, [0, 1, 2])
  const join = () => Promise.all([0, 1, 2].map((index) => meeting.join(index, { protocols: ['plenum.v1'] })))
  let members = await join()
  const restart = async () => {
    await plenum.kill()
    plenum = await fixture.restart(plenum)
    members = await join()
  }
  const give = async (command, index = 0) => assert.equal(await ask(members[index], command), 'done')
  const elections = { method: 'scottish', order: 'name', showAll: false }
  await give({ type: 'rules', rules: { ...houseRules, elections } })
  await give({ type: 'open' })
  await give({ type: 'newpoll', question: 'Chair', minutes: 5, ...terms('scottish') })
  for (const [index, vote] of votes('1 A, 1 B, 1 C').entries()) {
    if (index === 2) await restart()
    await give({ type: 'vote', question: 'Chair', vote }, index)
  }
  const nextResult = async () => (await members[0].next('pollend')).data
  const { id: poll, outcome } = await nextResult()
  assert.deepEqual([outcome.tied, outcome.tally], [true, [1, 1, 1, null]])
  const { counts: _, ...election } = outcome.election
  assert.deepEqual(election, {
    ...{ elected: [], drawn: [], runOff: [0, 1, 2], withheld: [3] },
    ranked: { elected: [], stages: [], settled: [], tie: { for: 'exclusion', among: [0, 1, 2] } },
  })

  const lot = (answer: number) => ({ type: 'tiebreak', poll, answer, by: 'lot' })
  assert.equal(await ask(members[0], lot(3)), 'Invalid vote')
  await give(lot(0))
  assert.deepEqual((await nextResult()).outcome.election.runOff, [1, 2])
  await restart()
  await give(lot(2))
  const { tied, carried, election: last } = (await nextResult()).outcome
  assert.deepEqual([tied, carried, last.elected, last.drawn, last.ranked.stages], [false, true, [1], [], []])
  assert.equal(await ask(members[0], lot(1)), 'This question is not tied')
  const said = await meeting.texts()
  const from = said.indexOf(`${meeting.name(0)} decided the tie by lot: Cy`) + 1
  assert.deepEqual(said.slice(from, from + 5), [
    'A tie is settled by lot: Cy is excluded',
    'Elected: Ben, by the ranks',
    ...['Ann', 'Cy', 'Dan'].map((name) => `Not elected: ${name}`),
  ])

  await give({ type: 'finish' })
  const read = async (name: string) =>
    (await plenum.get(`/meeting/${meeting.id}/${meeting.key(0)}/${name}`)).body
  const { status, texts } = await verifyBoth(JSON.parse(await read('minutes.json')))
  assert.equal(status, 0, texts[0])
  assert.doesNotMatch(await read('minutes.txt'), /Stage|not valid/)
})
