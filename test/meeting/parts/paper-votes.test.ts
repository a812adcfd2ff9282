import assert from 'node:assert/strict'
import { test } from 'node:test'
import { makeSealKey } from '../../../src/meeting/parts/ballot/sealed.ts'
import { ask, enroll, toldOf } from '../../support/assembly.ts'
import { startSigning } from '../../support/decided-meeting.ts'
import type { Member } from '../../support/meeting-client.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { openNodes } from '../../support/nodes.ts'
import {
  checkerOf,
  draw,
  makePaper,
  post,
  secretPollOf,
  secretRules,
  stampOf,
} from '../../support/secret-vote.ts'
import { currentRuntime } from '../../support/server.ts'
import { graceHasPassed } from '../../support/server-timers.ts'
import { shortenPolls } from '../../support/short-polls.ts'
import { until } from '../../support/until.ts'
import { changeAt, leavesOf, signedAgain, verifyBoth } from '../../support/verifiers.ts'
import { recount } from '../../../src/meeting/minutes/recount.ts'
import { areTold } from '../../../src/page/client/meeting/member/results.ts'

const v1 = { protocols: ['plenum.v1'] }
const inHall = 'This vote is cast in the hall, not online'
const awaited = 'The votes in the hall are not confirmed yet'
const names = ['Ann', 'Ben', 'Cy']
const election = (method: string, seats = 1) => ({
  kind: 'election',
  answers: names,
  election: { method, seats },
})

async function give(member: Member, ...commands: object[]): Promise<void> {
  for (const command of commands) assert.equal(await ask(member, command), 'done', JSON.stringify(command))
}

/** A roll of twelve. The first five are online: the chair, two tellers, an usher and a member. */
async function openHall(sql, target, rules: object = {}) {
  const meeting = await createMeetingFixture(sql, target, 13, { allowrejoin: true })
  await enroll(sql, meeting, [...Array(12).keys()])
  const online = await Promise.all([0, 1, 2, 3, 4].map((index) => meeting.join(index, v1)))
  const [chair, teller, second, usher, member] = online as [Member, Member, Member, Member, Member]
  await give(
    chair,
    { type: 'rules', rules: { ...secretRules, ...rules } },
    ...['teller', 'teller', 'usher'].map((role, n) => ({ type: 'appoint', user: meeting.user(n + 1), role })),
  )
  return {
    ...{ meeting, online, chair, teller, second, usher, member },
    checkIn: (index: number, way: string | null) => ({ type: 'checkin', user: meeting.user(index), way }),
    put: async (question: string, terms: object = {}): Promise<number> => {
      await give(chair, { type: 'newpoll', kind: 'motion', question, minutes: 5, ...terms })
      return (await secretPollOf(chair, question)).id
    },
    /** One teller enters a count, and the other confirms it. */
    count: async (poll: number, count: object): Promise<void> => {
      await give(teller, { type: 'papercount', poll, ...count })
      await give(second, { type: 'confirmcount', poll, version: 1 })
    },
  }
}

const outcomeOf = async (member: Member, poll: number) =>
  (await member.next('pollend', ({ data }) => data.id === poll)).data.outcome ?? assert.fail()

/** Waits until the newest attendance that a member was told has these numbers. */
const counts = (member: Member, present: number, represented = 0) =>
  until(`${present} present and ${represented} represented`, () => {
    const told = member.frames.findLast((frame) => frame.type === 'assembly')?.data
    return told?.present === present && told.represented === represented
  })

test('votes in the hall are added to those cast online, and the minutes prove the sum', async (t) => {
  const { sql, plenum } = await startSigning(t)
  await shortenPolls(sql, 'Late?', 1)
  const { meeting, online, chair, teller, second, usher, member, checkIn, put, count } = await openHall(
    sql,
    plenum,
  )
  const vote = (index: number, answer: unknown) => ({ member: meeting.user(index), answer })
  const voteOnline = async (question: string, answers: unknown[]) => {
    for (const [n, vote] of answers.entries())
      await give(online[n] ?? chair, { type: 'vote', question, vote })
  }

  await t.test('an usher finds members by name or key, and checks them in; each counts once', async () => {
    assert.equal(await ask(member, checkIn(5, 'paper')), 'Permission denied')
    assert.equal(await ask(teller, { type: 'door', search: '' }), 'Permission denied')
    assert.equal(await ask(usher, checkIn(5, 'pigeon')), 'Invalid way')
    assert.notEqual(await ask(usher, checkIn(12, 'paper')), 'done')
    await give(usher, ...[5, 5, 6, 7].map((index) => checkIn(index, 'paper')), checkIn(4, 'device'))
    await give(
      chair,
      { type: 'mandate', principal: meeting.user(8), holder: meeting.user(5) },
      { type: 'open' },
    )
    await counts(chair, 8, 1)
    await toldOf(usher, 'hall', ({ checkedIn, onPaper }) => checkedIn === 4 && onPaper === 3)
    await give(chair, { type: 'absent' })
    assert.equal((await chair.next('absent')).data.count, 5)
    await toldOf(member, 'checkin', ({ way }) => way === 'device')
    const found = {
      count: 1,
      people: [{ id: meeting.user(6), name: meeting.name(6), way: 'paper', isOnline: false }],
    }
    for (const wanted of [{ key: meeting.key(6) }, { search: meeting.name(6).toUpperCase() }]) {
      await give(usher, { type: 'door', ...wanted })
      assert.deepEqual((await usher.next('door')).data, found)
    }
    await give(usher, { type: 'door', key: 'unknown' })
    assert.equal((await usher.next('door')).data.count, 0)
    assert.ok(!member.frames.some(({ type }) => type === 'hall'))
  })

  await t.test(
    'an open vote takes papers by name, and waits until somebody else has confirmed them',
    async () => {
      const poll = await put('Fee?')
      await voteOnline('Fee?', [0, 0, 1, 1, 1])
      assert.equal(await ask(chair, { type: 'endpoll' }), awaited)
      const told = await toldOf(teller, 'papercount', (one) => one.poll === poll)
      assert.deepEqual([told.form, told.size, told.people], ['votes', 4, 3])
      const enter = (count: object) => ask(teller, { type: 'papercount', poll, ...count })
      const confirm = (by: Member, version: number) => ask(by, { type: 'confirmcount', poll, version })
      const notOnPaper = 'Only those who vote on paper can be entered, once each'
      assert.equal(await enter({ votes: [vote(4, 0)] }), notOnPaper)
      assert.equal(await enter({ votes: [vote(5, 0), vote(5, 0)] }), notOnPaper)
      assert.equal(await enter({ votes: [vote(5, 3)] }), 'Invalid vote')
      assert.equal(await enter({ totals: { papers: 1, tally: [1, 0, 0] } }), 'Invalid votes')
      assert.equal(await confirm(second, 1), 'No count has been entered')
      assert.equal(await ask(member, { type: 'papercount', poll, votes: [] }), 'Permission denied')
      assert.equal(await enter({ votes: [vote(5, 1)] }), 'done')
      assert.equal(await enter({ votes: [vote(5, 0), vote(8, 0), vote(6, 2)] }), 'done')
      assert.equal(await confirm(teller, 2), 'A second teller or the chair confirms the count')
      assert.equal(await confirm(second, 1), 'The count has been changed meanwhile')
      assert.equal(await confirm(chair, 2), 'done')
      const { carried, tally, notVoted, hall } = await outcomeOf(member, poll)
      assert.deepEqual([carried, tally, notVoted], [true, [4, 3, 1], 1])
      assert.deepEqual(hall, { voters: 4, cast: 3, tally: [2, 0, 1], blank: 0 })
      assert.ok(!member.frames.some(({ type }) => type === 'papercount'))
    },
  )

  await t.test('nobody votes both ways by changing between paper and phone', async () => {
    const poll = await put('Boat?', { mode: 'hidden' })
    const yes = { type: 'vote', question: 'Boat?', vote: 0 }
    const phone = await meeting.join(5, v1)
    assert.equal(await ask(phone, yes), inHall)
    await give(member, yes)
    await give(usher, checkIn(5, 'device'), checkIn(4, 'paper'), checkIn(3, 'paper'))
    assert.equal(await ask(phone, yes), inHall)
    assert.equal(await ask(phone, { ...yes, for: meeting.user(8) }), inHall)
    assert.equal(await ask(usher, yes), inHall)
    assert.notEqual(await ask(teller, { type: 'papercount', poll, votes: [vote(4, 0)] }), 'done')
    await give(usher, { type: 'door', key: meeting.key(5) })
    assert.equal((await usher.next('door')).data.people[0]?.thisVote, 'paper')
    await count(poll, { votes: [vote(3, 1), vote(5, 1)] })
    assert.notEqual(await ask(teller, { type: 'papercount', poll, votes: [] }), 'done')
    await give(chair, { type: 'endpoll' })
    const { tally, hall } = await outcomeOf(chair, poll)
    assert.deepEqual([tally, hall?.voters], [[1, 2, 0], 5])
    assert.match(
      await ask(chair, { type: 'newpoll', kind: 'motion', mode: 'secret', question: 'Few?', minutes: 5 }),
      /5 voters with a device/,
    )
    await give(usher, checkIn(5, 'paper'), checkIn(4, 'device'), checkIn(3, null))
  })

  await t.test('a vote whose time is over takes no more online, and still waits for its papers', async () => {
    const poll = await put('Late?', { minutes: 1 })
    let answer = 0
    const change = () => ask(member, { type: 'vote', question: 'Late?', vote: answer++ % 2 })
    await until('the deadline', async () => (await change()) !== 'done')
    await count(poll, { votes: [vote(6, 2)] })
    const { data } = await chair.next('pollend', ({ data }) => data.id === poll)
    assert.deepEqual([data.ending, data.outcome?.abstain], ['time', 1])
  })

  /** Five vote online, in secret. `before` runs while the ballots are given out. */
  const secretly = async (
    question: string,
    terms,
    choices: unknown[],
    before: (poll: number) => Promise<void>,
  ) => {
    await give(chair, { type: 'newpoll', mode: 'secret', question, minutes: 5, fewAgree: true, ...terms })
    const checker = await checkerOf(meeting.id, await secretPollOf(chair, question))
    const { poll } = checker.vote
    const key = terms.seal && (await makeSealKey())
    if (key) await give(teller, { type: 'sealurn', poll, key: key.key })
    const papers = await Promise.all(online.map((one, n) => draw(one, checker, meeting.user(n))))
    const { blinded } = await makePaper(checker)
    assert.equal(await ask(member, { type: 'paper', poll, for: meeting.user(6), blinded }), inHall)
    await give(chair, { type: 'openurn' })
    await Promise.all(
      papers.map(async (write, n) =>
        stampOf(plenum, poll, await write(choices[n] as never, key && [key.key])),
      ),
    )
    assert.equal(await ask(chair, { type: 'endpoll' }), awaited)
    await before(poll)
    if (key) {
      await chair.next('poll', ({ data }) => data?.phase === 'closed')
      assert.equal((await post(plenum, `${poll}/key`, key)).status, 200)
    }
    return await outcomeOf(chair, poll)
  }

  await t.test(
    'a secret vote takes totals that its papers can have, and no more than its voters',
    async () => {
      const marks = [
        [1, 1, 0],
        [1, 1, 0],
        [1, 0, 1],
        [0, 1, 0],
        [1, 0, 0],
      ]
      const outcome = await secretly('Board', election('limited', 2), marks, async (poll) => {
        for (const [totals, answer] of [
          [{ papers: 5, tally: [0, 0, 5] }, 'These are 5 votes, but only 4 can be cast in the hall'],
          [{ papers: 1e15, tally: [0, 0, 1e15] }, /only 4 can be cast/],
          [{ papers: 4, tally: [0, -1, 5] }, 'A number of votes is a whole number, and not below 0'],
          [{ papers: 4, tally: [0, 1.5, 3] }, /a whole number/],
          [{ papers: 4, tally: [0, 0, 5] }, 'These totals cannot come from 4 papers'],
          [{ papers: 4, tally: [3, 3, 3] }, /cannot come from/],
          [{ papers: 4, tally: [1, 1, 1] }, /cannot come from/],
          [{ papers: 4, tally: [4, 4] }, /cannot come from/],
          [{ papers: 4, tally: [4, 0, 0], against: [0, 1, 0] }, /cannot come from/],
        ] as const)
          assert.match(await ask(teller, { type: 'papercount', poll, totals }), new RegExp(answer))
        await count(poll, { totals: { papers: 4, tally: [2, 0, 3], blank: 1 } })
      })
      assert.deepEqual([outcome.tally, outcome.election?.elected, outcome.blank], [[6, 3, 4], [0, 2], 1])
    },
  )

  await t.test('a sealed ballot box is opened only after the papers are confirmed', async () => {
    const terms = { ...election('each', 2), seal: 'tellers' }
    const totals = { papers: 3, tally: [0, 3, 1], against: [3, 0, 1] }
    const outcome = await secretly(
      'Auditors',
      terms,
      Array.from(online, () => [1, -1, 0]),
      (poll) => count(poll, { totals }),
    )
    assert.deepEqual(
      outcome.election?.counts.map((one) => [one?.yes, one?.no]),
      [
        [5, 3],
        [3, 5],
        [1, 1],
      ],
    )
  })

  await t.test('ranked papers are entered one by one, and lose their order', async () => {
    const ranks = [
      [1, 0, 0],
      [1, 0, 0],
      [1, 0, 0],
      [0, 1, 0],
      [0, 1, 0],
    ]
    await give(usher, checkIn(9, 'paper'), checkIn(10, 'paper'))
    const outcome = await secretly(
      'Chair',
      { ...election('scottish'), fewAgree: false },
      ranks,
      async (poll) => {
        assert.match(await ask(teller, { type: 'papercount', poll, rankings: [[1, 3, 0]] }), /without a gap/)
        await count(poll, {
          rankings: [
            [0, 2, 1],
            [0, 1, 0],
          ],
        })
      },
    )
    assert.deepEqual(
      [outcome.election?.elected, outcome.hall?.rankings],
      [
        [1],
        [
          [0, 1, 0],
          [0, 2, 1],
        ],
      ],
    )
  })

  await t.test(
    'a secret vote with few on paper starts only if the chair records that they agree',
    async () => {
      const motion = { type: 'newpoll', kind: 'motion', mode: 'secret', question: 'Few?', minutes: 5 }
      const few = /^Fewer than 5 people vote on paper/
      assert.match(await ask(chair, { ...motion, barred: [meeting.user(10)] }), few)
      // Four people with five votes.
      await give(usher, checkIn(10, null))
      assert.match(await ask(chair, motion), few)
      await give(usher, checkIn(9, null))
      const barred = [0, 1, 2, 3].map((index) => meeting.user(index))
      assert.match(await ask(chair, { ...motion, mode: 'hidden', manner: 'paper', barred }), few)
      const ranks = Array.from(online, (_, n) => (n < 3 ? [1, 2, 0] : [0, 1, 0]))
      const rankings = [
        [0, 1, 0],
        [0, 2, 1],
      ]
      const outcome = await secretly('Deputy', election('scottish'), ranks, (poll) =>
        count(poll, { rankings }),
      )
      assert.deepEqual(outcome.election?.elected, [1])
      assert.deepEqual(outcome.hall, {
        voters: 4,
        cast: 2,
        tally: [null, null, null],
        blank: null,
        isHidden: true,
      })
    },
  )

  await t.test(
    'nobody is put on paper alone during a secret vote, unless the chair records that',
    async () => {
      await give(usher, ...[5, 6, 7].map((index) => checkIn(index, 'device')))
      const terms = { kind: 'motion', fewAgree: false }
      await give(chair, { type: 'newpoll', mode: 'secret', question: 'Alone?', minutes: 5, ...terms })
      const checker = await checkerOf(meeting.id, await secretPollOf(chair, 'Alone?'))
      const { poll } = checker.vote
      const papers = await Promise.all(online.map((one, n) => draw(one, checker, meeting.user(n))))
      const [refusal, agreed] = [/^Fewer than 5 people would be on paper/, { fewAgree: true }]
      assert.match(await ask(usher, checkIn(9, 'paper')), refusal)
      assert.match(await ask(usher, { ...checkIn(6, 'paper'), ...agreed }), refusal)
      assert.match(await ask(chair, checkIn(6, 'paper')), refusal)
      await give(usher, { type: 'door', key: meeting.key(6) })
      assert.equal((await usher.next('door')).data.people[0]?.isFew, true)
      // A member who has drawn their ballot risks nothing, until a proxy gives them another vote.
      await give(usher, checkIn(4, 'paper'))
      await give(chair, { type: 'mandate', principal: meeting.user(11), holder: meeting.user(4) })
      await give(chair, { ...checkIn(6, 'paper'), ...agreed }, { type: 'openurn' })
      const { voters } = await toldOf(teller, 'papercount', (one) => one.poll === poll && one.size > 0)
      assert.deepEqual(voters, [{ member: meeting.user(6), name: meeting.name(6) }])
      await Promise.all(papers.map(async (write, n) => stampOf(plenum, poll, await write(n < 3 ? 0 : 1))))
      await count(poll, { totals: { papers: 1, tally: [0, 1, 0] } })
      const { tally, hall } = await outcomeOf(member, poll)
      assert.deepEqual([tally, hall?.voters, hall?.tally], [[3, 3, 0], 1, [null, null, null]])
      await give(chair, { type: 'tiebreak', poll, answer: 0 })
      assert.equal((await outcomeOf(member, poll)).hall?.blank, null)
      await give(chair, { type: 'mandate', principal: meeting.user(11), holder: null })
      await give(usher, checkIn(4, 'device'), ...[5, 7].map((index) => checkIn(index, 'paper')))
    },
  )

  await t.test('a show of hands takes no vote online, and its tie is decided like any other', async () => {
    const poll = await put('Break?', { manner: 'hands' })
    assert.equal(await ask(member, { type: 'vote', question: 'Break?', vote: 0 }), inHall)
    assert.match(
      await ask(teller, { type: 'papercount', poll, totals: { papers: 10, tally: [5, 5, 0] } }),
      /only 9/,
    )
    assert.equal(await ask(chair, { type: 'adopt', poll }), 'This question is decided by a vote')
    await count(poll, { totals: { papers: 9, tally: [4, 4, 1] } })
    assert.equal((await outcomeOf(chair, poll)).tied, true)
    await give(chair, { type: 'tiebreak', poll, answer: 0 })
  })

  await t.test(
    'a motion is adopted without objection, unless a voter objects or too few are there',
    async () => {
      const majority = { base: 'entitled', need: [9, 10], atLeast: true, tie: 'fails' }
      const tooMuch = {
        type: 'newpoll',
        kind: 'motion',
        question: 'Dissolve?',
        minutes: 5,
        manner: 'assent',
        majority,
      }
      assert.match(await ask(chair, tooMuch), /Too few are here/)
      const contested = await put('Sell?', { manner: 'assent' })
      assert.equal(
        await ask(await meeting.join(12, v1), { type: 'object', poll: contested }),
        'You may not vote on this question',
      )
      await give(member, { type: 'object', poll: contested })
      assert.equal((await chair.next('pollend', ({ data }) => data.id === contested)).data.outcome, null)
      const poll = await put('Agenda?', { manner: 'assent' })
      assert.equal(await ask(teller, { type: 'adopt', poll }), 'Permission denied')
      await give(chair, { type: 'adopt', poll })
      const { carried, assent, tally } = await outcomeOf(member, poll)
      assert.deepEqual([carried, assent, tally], [true, true, [0, 0, 0]])
    },
  )

  await give(chair, { type: 'finish' })
  const read = async (name: string) =>
    (await plenum.get(`/meeting/${meeting.id}/${meeting.key(0)}/${name}`)).body
  const file = JSON.parse(await read('minutes.json'))

  await t.test('the minutes show both parts, who counted, and who was in the hall', async () => {
    assert.match(await read('record'), /class="decision">.*adopted without objection/s)
    const text = await read('minutes.txt')
    for (const said of [
      /Yes\W+2\W+2\W+4/,
      /Ben\W+2\W+1\W+3/,
      `entered by ${meeting.name(1)} and confirmed by ${meeting.name(0)}`,
      `${meeting.name(6)} (on paper)`,
      'By show of hands.',
      'Adopted without objection.',
      '(in the hall, on paper)',
    ])
      assert.ok(typeof said === 'string' ? text.includes(said) : said.test(text), `${said} in ${text}`)
  })

  await t.test('the record tells every result as a member was sent it', () => {
    const results = member.frames.flatMap((frame) => (frame.type === 'pollend' ? [frame.data] : []))
    const texts = file.lines.flatMap(({ sender, text }) => (sender === null ? [text] : []))
    assert.ok(results.length > 12)
    for (const result of results) assert.ok(areTold([result], [], texts), result.question)
  })

  await t.test('where few were on paper, the minutes have only the sum, and who agreed', async () => {
    const text = await read('minutes.txt')
    assert.equal(text.match(/only\s+the\s+sum\s+of\s+all\s+votes/g)?.length, 4)
    assert.doesNotMatch(text, /Cy\W+1\W+3\W+4|No\W+2\W+1\W+3/)
    const { hall } = file.facts.polls.find(({ question }) => question === 'Alone?')
    assert.deepEqual(
      [hall.totals, hall.together],
      [undefined, { totals: { papers: 6, tally: [3, 3, 0], blank: 0 } }],
    )
    const deputy = file.facts.polls.find(({ question }) => question === 'Deputy')
    assert.deepEqual([deputy.hall.rankings, deputy.hall.together.rankings.length], [undefined, 7])
    const agreed = file.lines.flatMap(({ text }) => /were told .* and agree: (.*)/.exec(text)?.[1] ?? [])
    assert.deepEqual(agreed.slice(-2), [
      [5, 6, 7].map((index) => meeting.name(index)).join(', '),
      meeting.name(6),
    ])
  })

  await t.test(
    'the recount refuses a member who was on paper and drew a ballot, or too many papers',
    async () => {
      const board = file.facts.polls.find(({ question }) => question === 'Board')
      const { voters } = board.hall
      for (const changed of [voters.with(0, meeting.user(4)), voters.slice(1)]) {
        const [found] = await recount({ ...board, hall: { ...board.hall, voters: changed } }, file.facts)
        assert.match(found?.text ?? '', /the votes in the hall are not those of who could vote there/)
      }
    },
  )

  await t.test('both verifiers recompute the hall’s part, and find any change to it', async () => {
    const { status, texts } = await verifyBoth(file)
    assert.equal(status, 0, texts.join('\n'))
    for (const text of texts) assert.match(text, /adopted without objection/)
    const paths = leavesOf(file).filter(
      (path) => path[1] === 'polls' && (path.includes('hall') || path.includes('manner')),
    )
    for (const path of paths.filter((_, n) => n % 11 === 0)) {
      const changed = signedAgain(file, (copy) => changeAt(copy, path))
      assert.equal((await verifyBoth(changed, {}, path.join('.'))).status, 1, path.join('.'))
    }
  })
})

test('a guest who holds a proxy casts it on paper', async (t) => {
  const { sql, plenum } = await startSigning(t)
  const mandates = { ...secretRules.mandates, guests: true }
  const { meeting, chair, teller, usher, checkIn, put, count } = await openHall(sql, plenum, { mandates })
  const proxy = { type: 'mandate', principal: meeting.user(8), holder: meeting.user(12) }
  await give(chair, { type: 'open' })
  await chair.next('assembly', ({ data }) => data !== null && !data.forecast)
  await (await meeting.join(12, v1)).close()
  await give(chair, proxy)
  await give(usher, { type: 'door', key: meeting.key(12) }, checkIn(12, 'paper'))
  assert.equal((await usher.next('door')).data.people[0]?.name, meeting.name(12))
  const poll = await put('Fee?')
  const { voters } = await toldOf(teller, 'papercount')
  assert.deepEqual(voters, [{ member: meeting.user(8), name: meeting.name(8), by: meeting.name(12) }])
  await count(poll, { votes: [{ member: meeting.user(8), answer: 0 }] })
  await give(chair, { type: 'endpoll' })
  assert.deepEqual((await outcomeOf(chair, poll)).tally, [1, 0, 0])
})

test('check-ins and a count outlast a sleeping phone and the death of every node', async (t) => {
  const house = await openNodes(t, [currentRuntime(), currentRuntime()], { grace: 1 })
  const { sql } = house.fixture.db
  const { meeting, chair, teller, usher, member, checkIn, put } = await openHall(sql, house)
  await give(
    usher,
    checkIn(4, 'device'),
    checkIn(5, 'paper'),
    checkIn(6, 'paper'),
    checkIn(7, 'paper'),
    checkIn(7, null),
  )
  await give(chair, { type: 'open' })
  await member.reset()
  await graceHasPassed(sql, house)
  const poll = await put('Fee?')
  const told = await toldOf(teller, 'papercount', (one) => one.poll === poll)
  assert.equal(told.size, 2)
  await give(usher, checkIn(6, 'device'))
  await give(teller, { type: 'papercount', poll, votes: [{ member: meeting.user(6), answer: 1 }] })
  for (const node of house.nodes) await node.kill()
  for (const node of house.nodes.slice()) await house.restart(node)

  const [again, phone] = [await meeting.join(0, v1), await meeting.join(6, v1)]
  assert.equal((await toldOf(phone, 'checkin')).way, 'device')
  assert.equal(await ask(phone, { type: 'vote', question: 'Fee?', vote: 0 }), inHall)
  assert.deepEqual(await toldOf(again, 'hall'), { checkedIn: 3, onPaper: 1, few: [meeting.name(5)] })
  assert.equal((await toldOf(again, 'papercount')).entered?.name, meeting.name(1))
  await give(again, { type: 'confirmcount', poll, version: 1 }, { type: 'endpoll' })
  const { tally, electors, hall } = await outcomeOf(phone, poll)
  assert.deepEqual([tally, electors, hall?.voters], [[0, 1, 0], 7, 2])
})

test('a named Borda paper that leaves names out is counted as spoilt', async (t) => {
  const { sql, plenum } = await startSigning(t)
  const { meeting, online, chair, usher, checkIn, put, count } = await openHall(sql, plenum)
  await give(usher, checkIn(5, 'paper'), checkIn(6, 'paper'))
  await give(chair, { type: 'open' })
  const poll = await put('Chair', election('borda'))
  for (const member of online) await give(member, { type: 'vote', question: 'Chair', vote: [1, 2, 3] })
  await count(poll, { votes: [{ member: meeting.user(5), answer: [3, 2, 1] }], invalid: 1 })
  assert.deepEqual((await outcomeOf(chair, poll)).election.ranked.points.map(Number), [16, 12, 8])
  const file = JSON.parse((await plenum.get(`/meeting/${meeting.id}/${meeting.key(0)}/minutes.json`)).body)
  assert.deepEqual([file.facts.polls[0].hall.invalid, (await verifyBoth(file)).status], [1, 0])
})
