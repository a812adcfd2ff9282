import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import type { TransactionSql } from 'postgres'
import { createDatabase } from '../support/database.ts'
import { createMeetingFixture, settle, shown, toldDuring } from '../support/meeting-fixture.ts'
import type { MeetingFixture } from '../support/meeting-fixture.ts'
import { type HeldTransaction, holdTransaction } from '../support/held-transaction.ts'
import type { Frame, Line, Member, PollState, Target } from '../support/meeting-client.ts'
import { playInTime, startCountdown } from '../support/in-time.ts'
import { startPlenum } from '../support/server.ts'
import { shortenPolls } from '../support/short-polls.ts'
import { meetingStatus } from '../support/status.ts'
import { until } from '../support/until.ts'

const db = await createDatabase()
// The server must wait for the locks held here, however slow the machine is.
const patient = `${db.url}&statement_timeout=120000`
const plenum = await startPlenum({ database: patient, grace: 3, poll: 0.5, flags: ['-rate', '0'] })
after(async () => {
  await plenum.stop()
  await db.drop()
})

const report = { question: 'Accept the report?', answers: ['Yes', 'No'], minutes: 10 }
const briefly = { question: 'Be brief?', minutes: 1 }
const briefSeconds = 20
await shortenPolls(db.sql, briefly.question, briefSeconds)
const posted = `A new poll has been posted for ${report.question}`
const allVoted = 'All attendees have voted, poll has completed.'
const completed = 'Poll has completed'
const aborted = 'The current poll has been aborted'
const noPoll = 'There is no active poll'
const tooSoon = 'This question was just asked, please word it differently or wait a moment'

/** Creates an open meeting that members may leave and rejoin. */
const openMeeting = (size: number, options: { admins?: number } = {}): Promise<MeetingFixture> =>
  createMeetingFixture(db.sql, plenum, size, { ...options, state: 1, allowrejoin: true })

const newPoll = (chair: Member, changes: object = {}): void =>
  chair.send({ type: 'newpoll', ...report, ...changes })

/** Posts a poll and waits until all of these members see it. */
async function post(
  chair: Member,
  others: Member[] = [],
  changes: Partial<typeof report> = {},
): Promise<void> {
  newPoll(chair, changes)
  for (const member of [chair, ...others]) await shown(member)
}

const vote = (member: Member, answer: unknown, question: unknown = report.question): void =>
  member.send({ type: 'vote', question, vote: answer })

async function ended(member: Member): Promise<void> {
  await member.next('poll', ({ data }) => data === null)
}

async function refused(member: Member): Promise<string> {
  return (await member.next('error')).msg
}

type StoredPoll = {
  id: number
  question: string
  answers: string[]
  ending: string | null
  votes: Record<string, number>
}

async function storedPolls(meeting: number, sql = db.sql): Promise<StoredPoll[]> {
  const rows = await sql<StoredPoll[]>`
    select id, question, answers, ending,
      (select coalesce(jsonb_object_agg(member_id, answer), '{}') from plenum.vote where poll_id = poll.id) votes
    from plenum.poll where meeting_id = ${meeting} order by id`
  return [...rows]
}

/** How the meeting's only poll ended; null while it is under way. */
async function ending(meeting: MeetingFixture, sql = db.sql): Promise<string | null | undefined> {
  const polls = await storedPolls(meeting.id, sql)
  assert.equal(polls.length, 1)
  return polls[0]?.ending
}

async function isAway(meeting: MeetingFixture, index: number): Promise<void> {
  await until('they are away', async () => {
    const status = await meetingStatus(plenum, meeting.id)
    return status?.disconnectedmembers.some(({ uid }) => uid === meeting.user(index)) ?? false
  })
}

const isEnding = (text: string): boolean => [allVoted, completed, aborted].includes(text)

/** Returns the record, starting at the line that ended a poll. */
async function result(meeting: MeetingFixture): Promise<string[]> {
  const texts = await meeting.texts()
  const first = texts.findIndex(isEnding)
  return first === -1 ? [] : texts.slice(first)
}

/** Splits frames into the lines of the record and the other frames. */
function sorted(frames: Frame[]): { others: Frame[]; lines: string[] } {
  return {
    others: frames.filter(({ type }) => type !== 'message'),
    lines: frames.flatMap((frame) => (frame.type === 'message' ? [frame.data.message] : [])),
  }
}

suite('polls', { concurrency: 8 }, () => {
  test('a poll ends when its time is up, and timers of earlier polls end nothing', async () => {
    const [timed, abortedFirst, votedFirst] = await Promise.all([
      openMeeting(2),
      openMeeting(2),
      openMeeting(2),
    ])
    const [abortingChair, abortingMember] = await abortedFirst.joinAll(0, 1)
    await post(abortingChair, [abortingMember], briefly)
    abortingChair.send({ type: 'abortpoll' })
    await ended(abortingMember)
    await post(abortingChair, [abortingMember], { question: 'Another one?' })

    const [votingChair, votingMember] = await votedFirst.joinAll(0, 1)
    await post(votingChair, [votingMember], briefly)
    vote(votingChair, 0, briefly.question)
    vote(votingMember, 0, briefly.question)
    await ended(votingMember)
    await post(votingChair, [votingMember], { question: 'Another one?' })

    const [chair, member] = await timed.joinAll(0, 1)
    await post(chair, [member], briefly)
    vote(member, 1, briefly.question)
    await member.line(completed, 45_000)
    await member.line('Answer "No": 1 vote')
    await ended(member)
    assert.deepEqual(await result(timed), [completed, 'Answer "Yes": 0 votes', 'Answer "No": 1 vote'])
    assert.equal(await ending(timed), 'time')
    const [length] = await db.sql<{ seconds: number }[]>`
      select extract(epoch from ended_at - opened_at)::float8 seconds from plenum.poll where meeting_id = ${timed.id}`
    const { seconds = 0 } = length ?? {}
    assert.ok(briefSeconds - seconds < 1, `it ended after ${seconds} s`)

    for (const [meeting, speaker] of [
      [abortedFirst, abortingChair],
      [votedFirst, votingChair],
    ] as const) {
      await settle(speaker)
      const [, second] = await storedPolls(meeting.id)
      assert.deepEqual([second?.question, second?.ending], ['Another one?', null])
      vote(speaker, 0, 'Another one?')
      await shown(speaker, ({ tally }) => tally[0] === 1)
    }
  })

  test('the question of a poll that has just ended is refused for ten seconds', async () => {
    const meeting = await openMeeting(2)
    const [chair, member] = await meeting.joinAll(0, 1)
    await post(chair, [member])
    const endedAt = performance.now()
    chair.send({ type: 'abortpoll' })
    await ended(chair)
    for (const question of [report.question, '  Accept \n the\treport? ']) {
      newPoll(chair, { question })
      assert.equal(await refused(chair), tooSoon)
    }
    assert.equal((await storedPolls(meeting.id)).length, 1)

    await until(
      'it is accepted',
      async () => {
        newPoll(chair)
        await settle(chair)
        if ((await storedPolls(meeting.id)).length === 2) return true
        assert.equal(await refused(chair), tooSoon)
        await wait(250)
        return false
      },
      15_000,
    )
    assert.ok(performance.now() - endedAt > 9900, 'it was accepted too early')
    assert.equal((await storedPolls(meeting.id)).at(-1)?.question, report.question)
  })

  test('a different question may be asked immediately; then both are refused, however their polls ended', async () => {
    const meeting = await openMeeting(2)
    const [chair, member] = await meeting.joinAll(0, 1)
    await post(chair, [member])
    chair.send({ type: 'abortpoll' })
    await ended(chair)
    const budget = 'Accept the budget?'
    await post(chair, [member], { question: budget })
    vote(chair, 0, budget)
    vote(member, 0, budget)
    await ended(chair)
    for (const question of [budget, report.question]) {
      newPoll(chair, { question })
      assert.equal(await refused(chair), tooSoon, question)
    }
  })

  test('a poll is shown with its question, its answers and no votes, and a line announces it', async () => {
    const meeting = await openMeeting(2)
    const [chair, member] = await meeting.joinAll(0, 1)
    const toMember = await toldDuring(chair, member, () => post(chair))
    const { question, answers } = report
    assert.deepEqual(sorted(toMember), {
      others: [{ type: 'poll', data: { question, answers, tally: [0, 0], voted: null } }],
      lines: [posted],
    })
    assert.deepEqual(
      chair.frames.findLast(({ type }) => type === 'poll'),
      {
        type: 'poll',
        data: { question, answers, tally: [0, 0], voted: [] },
      },
    )
    const [stored] = await db.sql`
      select question, answers, opened_by, ended_at, extract(epoch from closes_at - opened_at)::float8 seconds
      from plenum.poll where meeting_id = ${meeting.id}`
    assert.deepEqual(
      { ...stored },
      { question, answers, opened_by: meeting.user(0), ended_at: null, seconds: 600 },
    )
  })

  const faults: Record<string, [fault: string, changes: object, error: string][]> = {
    question: [
      ['empty', { question: '' }, 'Invalid or no question'],
      ['nothing but white space', { question: ' \t\n ' }, 'Invalid or no question'],
      ['nothing but control characters', { question: '\u0000\u0007' }, 'Invalid or no question'],
      ['missing', { question: undefined }, 'Invalid or no question'],
      ['null', { question: null }, 'Invalid or no question'],
      ['a number', { question: 5 }, 'Invalid or no question'],
      ['of 501 characters', { question: 'x'.repeat(501) }, 'Question too long, at most 500 characters'],
      [
        'of 501 characters outside the BMP',
        { question: '😀'.repeat(501) },
        'Question too long, at most 500 characters',
      ],
    ],
    answers: [
      ['missing', { answers: undefined }, 'Invalid or no answers'],
      ['null', { answers: null }, 'Invalid or no answers'],
      ['a text', { answers: 'Yes' }, 'Invalid or no answers'],
      ['an object', { answers: { 0: 'Yes', 1: 'No' } }, 'Invalid or no answers'],
      ['none', { answers: [] }, 'Too few answers, at least 2'],
      ['a single one', { answers: ['Yes'] }, 'Too few answers, at least 2'],
      ['six', { answers: ['1', '2', '3', '4', '5', '6'] }, 'Too many answers, at most 5'],
      ['the same twice', { answers: ['Yes', 'No', 'Yes'] }, 'The answers must be different'],
      ['the same as rendered', { answers: ['I  do\tso', ' I do so '] }, 'The answers must be different'],
      [
        'the same without control characters',
        { answers: ['Yes', 'Y\u0000es'] },
        'The answers must be different',
      ],
      ['an empty one', { answers: ['Yes', ''] }, 'Invalid or unparsable answer'],
      ['one of white space', { answers: ['Yes', ' \n '] }, 'Invalid or unparsable answer'],
      ['one that is a number', { answers: ['Yes', 1] }, 'Invalid or unparsable answer'],
      ['one that is null', { answers: ['Yes', null] }, 'Invalid or unparsable answer'],
      [
        'one of 201 characters',
        { answers: ['Yes', 'x'.repeat(201)] },
        'Answer too long, at most 200 characters',
      ],
    ],
    minutes: [
      ['0', { minutes: 0 }, 'Invalid or no minutes, from 1 to 120'],
      ['negative', { minutes: -1 }, 'Invalid or no minutes, from 1 to 120'],
      ['121', { minutes: 121 }, 'Invalid or no minutes, from 1 to 120'],
      ['huge', { minutes: 2e8 }, 'Invalid or no minutes, from 1 to 120'],
      ['a fraction below 1', { minutes: 0.9 }, 'Invalid or no minutes'],
      ['a fraction', { minutes: 1.5 }, 'Invalid or no minutes'],
      ['a text', { minutes: '5' }, 'Invalid or no minutes'],
      ['null, as of an empty field', { minutes: null }, 'Invalid or no minutes'],
      ['missing', { minutes: undefined }, 'Invalid or no minutes'],
      ['a list', { minutes: [5] }, 'Invalid or no minutes'],
      ['true', { minutes: true }, 'Invalid or no minutes'],
    ],
  }
  for (const [field, cases] of Object.entries(faults))
    test(`a poll with an invalid ${field} field is refused, and nobody else is notified`, async () => {
      const meeting = await openMeeting(2)
      const [chair, member] = await meeting.joinAll(0, 1)
      const told = await toldDuring(chair, member, async () => {
        for (const [fault, changes, error] of cases) {
          newPoll(chair, changes)
          assert.equal(await refused(chair), error, fault)
        }
      })
      assert.deepEqual(told, [])
      assert.deepEqual(await storedPolls(meeting.id), [])
    })

  const limits: [limit: string, changes: Partial<typeof report>][] = [
    ['one minute', { minutes: 1 }],
    ['120 minutes', { minutes: 120 }],
    ['two answers', { answers: ['1', '2'] }],
    ['five answers', { answers: ['1', '2', '3', '4', '5'] }],
    ['answers of one and of 200 characters', { answers: ['1', 'x'.repeat(200)] }],
    ['200 characters after folding', { answers: ['1', `  ${'x'.repeat(200)}  `] }],
    ['a question of one character', { question: '?' }],
    ['a question of 500 characters', { question: 'x'.repeat(500) }],
    ['a question of 500 characters outside the BMP', { question: '😀'.repeat(500) }],
  ]
  test('a poll at the limits is accepted', async () => {
    const meeting = await openMeeting(1)
    const [chair] = await meeting.joinAll(0)
    for (const [index, [limit, changes]] of limits.entries()) {
      const draft = { ...report, question: `Question ${index}?`, ...changes }
      newPoll(chair, draft)
      const { question, answers, tally } = await shown(chair)
      assert.equal(question, draft.question, limit)
      assert.deepEqual(
        answers,
        draft.answers.map((answer) => answer.trim()),
        limit,
      )
      assert.equal(tally.length, answers.length, 'the tally is as long as the answers')
      chair.send({ type: 'abortpoll' })
      await ended(chair)
    }
    const minutes = await db.sql<{ minutes: number }[]>`
      select distinct extract(epoch from closes_at - opened_at)::int / 60 minutes
      from plenum.poll where meeting_id = ${meeting.id} order by 1`
    assert.deepEqual(
      minutes.map((row) => row.minutes),
      [1, 10, 120],
    )
  })

  test('white space is collapsed, so that the text which the browser renders can be voted on', async () => {
    const meeting = await openMeeting(2)
    const [chair, member] = await meeting.joinAll(0, 1)
    const written = '  Tea  or\tcoffee,\n\n or\r\nwater? '
    const rendered = 'Tea or coffee, or water?'
    newPoll(chair, { question: written, answers: ['  Tea,\t please ', 'None \n of  these'] })
    const poll = await shown(member)
    assert.deepEqual([poll.question, poll.answers], [rendered, ['Tea, please', 'None of these']])
    await member.line(`A new poll has been posted for ${rendered}`)
    const [stored] = await storedPolls(meeting.id)
    assert.deepEqual([stored?.question, stored?.answers], [rendered, ['Tea, please', 'None of these']])

    vote(member, 1, rendered)
    await shown(member, ({ tally }) => tally[1] === 1)
    await member.line(`${meeting.name(1)} voted None of these`)
    vote(member, 0, written)
    await shown(member, ({ tally }) => tally[0] === 1)
    await member.line(`${meeting.name(1)} changed their vote to Tea, please`)
  })

  test('control characters and lone surrogates cause no problems', async () => {
    const meeting = await openMeeting(2)
    const [chair, member] = await meeting.joinAll(0, 1)
    chair.send(
      '{"type":"newpoll","question":"Fine\\u0000 \\u001b[31m\\ud83d?","answers":["\\u0007A","B"],"minutes":1}',
    )
    const { question, answers } = await shown(member)
    assert.deepEqual([question, answers], ['Fine [31m\ufffd?', ['A', 'B']])
    vote(member, 0, question)
    await member.line(`${meeting.name(1)} voted A`)
  })

  test('there is one poll at a time', async () => {
    const meeting = await openMeeting(2)
    const [chair, member] = await meeting.joinAll(0, 1)
    await post(chair, [member])
    const told = await toldDuring(chair, member, async () => {
      newPoll(chair, { question: 'Another one?' })
      assert.equal(await refused(chair), 'There is already an active poll')
    })
    assert.deepEqual(told, [])
    assert.deepEqual(
      (await storedPolls(meeting.id)).map(({ question }) => question),
      [report.question],
    )
    vote(member, 0)
    await shown(member, ({ tally }) => tally[0] === 1)
  })

  test('when two polls are posted at the same moment, one is accepted and the other refused', async () => {
    for (let round = 0; round < 5; round++) {
      const meeting = await openMeeting(3, { admins: 2 })
      const [first, second, member] = await meeting.joinAll(0, 1, 2)
      newPoll(first, { question: 'First?' })
      newPoll(second, { question: 'Second?' })
      const { question } = await shown(member)
      const [winner, loser] = question === 'First?' ? [first, second] : [second, first]
      assert.equal(await refused(loser), 'There is already an active poll')
      await settle(member, winner, loser)
      assert.ok(!winner.frames.some(({ type }) => type === 'error'))
      assert.deepEqual(
        (await storedPolls(meeting.id)).map((poll) => poll.question),
        [question],
      )
      assert.deepEqual(
        member.texts().filter((text) => text.startsWith('A new poll')),
        [`A new poll has been posted for ${question}`],
      )
    }
  })

  test('only an open meeting has polls', async () => {
    const meeting = await createMeetingFixture(db.sql, plenum, 2)
    const [chair, member] = await meeting.joinAll(0, 1)
    const refusePoll = async (): Promise<void> => {
      newPoll(chair)
      assert.equal(await refused(chair), 'Meeting is not open')
      vote(member, 0)
      assert.equal(await refused(member), noPoll)
    }
    assert.deepEqual(await toldDuring(chair, member, refusePoll), [{ type: 'error', msg: noPoll }], 'pending')
    chair.send({ type: 'open' })
    await post(chair, [member])
    chair.send({ type: 'abortpoll' })
    chair.send({ type: 'finish' })
    await member.line('This meeting is now finished')
    assert.deepEqual(
      await toldDuring(chair, member, refusePoll),
      [{ type: 'error', msg: noPoll }],
      'finished',
    )
    assert.equal((await storedPolls(meeting.id)).length, 1)
  })

  test('a first vote is stored, tallied and added to the record', async () => {
    const meeting = await openMeeting(3)
    const [chair, member, other] = await meeting.joinAll(0, 1, 2)
    await post(chair, [member, other])
    const told = await toldDuring(chair, other, async () => {
      vote(member, 1)
      await shown(other)
    })
    const { question, answers } = report
    assert.deepEqual(sorted(told), {
      others: [{ type: 'poll', data: { question, answers, tally: [0, 1], voted: null } }],
      lines: [`${meeting.name(1)} voted No`],
    })
    assert.deepEqual((await storedPolls(meeting.id))[0]?.votes, { [meeting.user(1)]: 1 })
    const line = (await meeting.record()).at(-2)
    assert.deepEqual([line?.text, line?.sender], [`${meeting.name(1)} voted No`, null])
  })

  test('a vote can be changed, and counts once', async () => {
    const meeting = await openMeeting(2)
    const [chair, member] = await meeting.joinAll(0, 1)
    await post(chair, [member])
    vote(member, 1)
    await shown(member, ({ tally }) => tally[1] === 1)
    const told = await toldDuring(chair, member, async () => {
      vote(member, 0)
      await shown(member)
    })
    const { question, answers } = report
    assert.deepEqual(sorted(told), {
      others: [{ type: 'poll', data: { question, answers, tally: [1, 0], voted: null } }],
      lines: [`${meeting.name(1)} changed their vote to Yes`],
    })
    assert.deepEqual((await storedPolls(meeting.id))[0]?.votes, { [meeting.user(1)]: 0 })
  })

  test('repeating the same vote changes nothing and is not announced', async () => {
    const meeting = await openMeeting(2)
    const [chair, member] = await meeting.joinAll(0, 1)
    await post(chair, [member])
    vote(member, 1)
    await shown(member, ({ tally }) => tally[1] === 1)
    const votes = (): Promise<object[]> => db.sql`
      select v.* from plenum.vote v join plenum.poll p on p.id = v.poll_id where p.meeting_id = ${meeting.id}`
    const before = await votes()
    const told = await toldDuring(chair, member, async () => {
      vote(member, 1)
      await settle(member)
      vote(member, 1)
      // A tally would be broadcast within a tenth of a second.
      await wait(200)
    })
    assert.deepEqual(told, [])
    assert.deepEqual(await votes(), before)
  })

  test('votes that are sent in one burst are applied in order', async () => {
    const meeting = await openMeeting(2)
    const [chair, member] = await meeting.joinAll(0, 1)
    await post(chair, [member])
    for (const answer of [0, 1, 1, 0, 1]) vote(member, answer)
    await settle(member)
    const name = meeting.name(1)
    assert.deepEqual(
      member.texts().filter((text) => text.startsWith(name) && / vote/.test(text)),
      [
        `${name} voted Yes`,
        `${name} changed their vote to No`,
        `${name} changed their vote to Yes`,
        `${name} changed their vote to No`,
      ],
    )
    await shown(chair, ({ tally }) => tally[0] === 0 && tally[1] === 1)
    assert.deepEqual((await storedPolls(meeting.id))[0]?.votes, { [meeting.user(1)]: 1 })
  })

  test('a vote without a poll, or for another question, is refused', async () => {
    const meeting = await openMeeting(2)
    const [chair, member] = await meeting.joinAll(0, 1)
    const told = await toldDuring(member, chair, async () => {
      vote(member, 0)
      assert.equal(await refused(member), noPoll)
    })
    assert.deepEqual(told, [])
    await post(chair, [member])
    const toldInPoll = await toldDuring(member, chair, async () => {
      for (const question of ['Accept the budget?', 'accept the report?', '']) {
        vote(member, 0, question)
        assert.equal(await refused(member), 'Vote for the wrong question received', question)
      }
      for (const question of [null, 5, ['Accept the report?']]) {
        vote(member, 0, question)
        assert.equal(await refused(member), 'Invalid or no question', String(question))
      }
      member.send({ type: 'vote', vote: 0 })
      assert.equal(await refused(member), 'Invalid or no question')
    })
    assert.deepEqual(toldInPoll, [])
    assert.deepEqual((await storedPolls(meeting.id))[0]?.votes, {})
  })

  test('a vote that is not the index of an answer is refused', async () => {
    const meeting = await openMeeting(2)
    const [chair, member] = await meeting.joinAll(0, 1)
    await post(chair, [member])
    const told = await toldDuring(member, chair, async () => {
      for (const answer of [
        0.9,
        -0.5,
        0.5,
        '0',
        '',
        undefined,
        null,
        true,
        [0],
        {},
        2,
        5,
        -1,
        1e308,
        2 ** 31,
        2 ** 32,
      ]) {
        vote(member, answer)
        assert.equal(await refused(member), 'Invalid vote', JSON.stringify(answer))
      }
      // JSON.parse turns this into Infinity.
      member.send(`{"type":"vote","question":${JSON.stringify(report.question)},"vote":1e999}`)
      assert.equal(await refused(member), 'Invalid vote')
    })
    assert.deepEqual(told, [])
    assert.deepEqual((await storedPolls(meeting.id))[0]?.votes, {})
  })

  test('admins are told who has voted, others are not', async () => {
    const meeting = await openMeeting(4, { admins: 2 })
    const [chair, deputy, member, other] = await meeting.joinAll(0, 1, 2, 3)
    await post(chair, [deputy, member, other])
    vote(member, 0)
    vote(deputy, 1)
    const voted = [meeting.user(1), meeting.user(2)]
    const both = ({ tally }: PollState): boolean => tally[0] === 1 && tally[1] === 1
    for (const admin of [chair, deputy]) {
      const poll = await shown(admin, both)
      assert.deepEqual(
        poll.voted?.toSorted((a, b) => a - b),
        voted,
      )
    }
    for (const one of [member, other]) {
      await shown(one, both)
      assert.ok(one.frames.every((frame) => frame.type !== 'poll' || (frame.data?.voted ?? null) === null))
    }
    // Members who join later see the same.
    await other.close()
    await chair.line(`Member ${meeting.name(3)} left the meeting`)
    const again = await meeting.join(3)
    const { question, answers } = report
    assert.deepEqual(await shown(again), { question, answers, tally: [1, 1], voted: null })
  })

  test('a member who joins during a poll receives null, then the current poll', async () => {
    const meeting = await openMeeting(4, { admins: 2 })
    const [chair, member] = await meeting.joinAll(0, 2)
    await post(chair, [member])
    vote(member, 1)
    await shown(chair, ({ tally }) => tally[1] === 1)
    const { question, answers } = report
    for (const [index, voted] of [
      [1, [meeting.user(2)]],
      [3, null],
    ] as const) {
      const joined = await meeting.join(index)
      assert.deepEqual(
        joined.frames.slice(0, 5).map(({ type }) => type),
        ['users', 'status', 'poll', 'poll', 'messages'],
      )
      assert.deepEqual(joined.frames.slice(2, 4), [
        { type: 'poll', data: null },
        { type: 'poll', data: { question, answers, tally: [0, 1], voted } },
      ])
    }
  })

  test('tallies for a burst of votes are broadcast about ten times a second, and the last one always is', async () => {
    const voters = 60
    const meeting = await openMeeting(voters + 2)
    const [chair, watcher] = await meeting.joinAll(0, 1)
    const members = await Promise.all(Array.from({ length: voters }, (_, index) => meeting.join(index + 2)))
    await post(chair, [watcher, ...members])

    const from = watcher.frames.length
    const begun = performance.now()
    // Votes are sent one at a time, so that none share a commit.
    for (const [index, member] of members.entries()) {
      vote(member, index % 2)
      await watcher.line(`${meeting.name(index + 2)} voted ${index % 2 === 0 ? 'Yes' : 'No'}`)
    }
    await shown(watcher, ({ tally }) => tally[0] === voters / 2 && tally[1] === voters / 2)
    const seconds = (performance.now() - begun) / 1000
    const sums = watcher.frames.slice(from).filter(({ type }) => type === 'poll').length
    assert.ok(sums <= 10 * seconds + 2, `${sums} sums in ${seconds} s`)
    const { voted } = await shown(chair, ({ tally }) => tally[0] === voters / 2 && tally[1] === voters / 2)
    assert.equal(new Set(voted).size, voters)

    // Votes are sent all at once, so that some share a commit.
    for (const member of members) vote(member, 0)
    await shown(watcher, ({ tally }) => tally[0] === voters && tally[1] === 0)
    // The end of the poll is broadcast instead of the last tally.
    vote(watcher, 1)
    vote(chair, 1)
    await ended(watcher)
    await settle(chair, watcher)
    await wait(200)
    assert.equal(watcher.frames.findLast((frame) => frame.type === 'poll')?.data, null)
    assert.deepEqual((await result(meeting)).slice(0, 3), [
      allVoted,
      `Answer "Yes": ${voters} votes`,
      'Answer "No": 2 votes',
    ])
    const [stored] = await storedPolls(meeting.id)
    assert.equal(Object.keys(stored?.votes ?? {}).length, voters + 2)
  })

  test('a poll ends as soon as all attendees have voted', async () => {
    const meeting = await openMeeting(3)
    const [chair, one, other] = await meeting.joinAll(0, 1, 2)
    await post(chair, [one, other], { answers: ['Yes', 'No', 'Abstain'] })
    vote(chair, 0)
    vote(one, 1)
    await settle(one, chair)
    assert.equal(await ending(meeting), null)
    const told = await toldDuring(chair, one, async () => {
      vote(other, 0)
      await ended(one)
    })
    assert.deepEqual(sorted(told).lines, [
      `${meeting.name(2)} voted Yes`,
      allVoted,
      'Answer "Yes": 2 votes',
      'Answer "No": 1 vote',
      'Answer "Abstain": 0 votes',
    ])
    assert.deepEqual(sorted(told).others.at(-1), { type: 'poll', data: null })
    assert.equal(await ending(meeting), 'voted')
    vote(one, 0)
    assert.equal(await refused(one), noPoll)
  })

  test('a poll also waits for a member who joins during it', async () => {
    const meeting = await openMeeting(3)
    const [chair, member] = await meeting.joinAll(0, 1)
    await post(chair, [member])
    vote(member, 0)
    await shown(chair, ({ tally }) => tally[0] === 1)
    const late = await meeting.join(2)
    vote(chair, 0)
    await settle(chair, late)
    assert.equal(await ending(meeting), null)
    vote(late, 1)
    await late.line('Answer "No": 1 vote')
    assert.equal(await ending(meeting), 'voted')
  })

  test('a poll waits for a member who is away for less than the grace time', async () => {
    const meeting = await openMeeting(3)
    const [chair, voter, missing] = await meeting.joinAll(0, 1, 2)
    await post(chair, [voter, missing])
    await missing.reset()
    await isAway(meeting, 2)
    vote(voter, 0)
    vote(chair, 0)
    await settle(chair, voter)
    assert.equal(await ending(meeting), null)
    const back = await meeting.join(2)
    vote(back, 1)
    await back.line(`${meeting.name(2)} voted No`)
    await back.line(allVoted)
    assert.ok(
      !back.texts().includes(`Member ${meeting.name(2)} left the meeting`),
      'they were back within the grace time',
    )
  })

  test('a poll does not wait for a member who has voted and is away for less than the grace time', async () => {
    const meeting = await openMeeting(2)
    const [chair, member] = await meeting.joinAll(0, 1)
    await post(chair, [member])
    vote(member, 1)
    await shown(chair, ({ tally }) => tally[1] === 1)
    await member.reset()
    await isAway(meeting, 1)
    vote(chair, 0)
    await chair.line('Answer "No": 1 vote')
    assert.ok(!chair.texts().includes(`Member ${meeting.name(1)} left the meeting`))
  })

  test('a poll ends when the last member yet to vote leaves; a member who left and rejoined may still vote', async () => {
    const meeting = await openMeeting(4)
    const [chair, voter, leaver, away] = await meeting.joinAll(0, 1, 2, 3)
    await post(chair, [voter, leaver, away])
    vote(leaver, 0)
    await leaver.line(`${meeting.name(2)} voted Yes`)
    await leaver.close()
    await chair.line(`Member ${meeting.name(2)} left the meeting`)
    const returned = await meeting.join(2)
    vote(returned, 1)
    await returned.line(`${meeting.name(2)} changed their vote to No`)
    await returned.close()
    vote(voter, 0)
    vote(chair, 0)
    await settle(chair, voter)
    assert.equal(await ending(meeting), null)

    await away.close()
    await chair.line(allVoted)
    await chair.line('Answer "No": 1 vote')
    const texts = chair.texts()
    assert.ok(
      texts.indexOf(`Member ${meeting.name(3)} left the meeting`) < texts.indexOf(allVoted),
      'the departure comes first',
    )
    assert.equal(await ending(meeting), 'voted')
    assert.deepEqual(await result(meeting), [allVoted, 'Answer "Yes": 2 votes', 'Answer "No": 1 vote'])
  })

  test('a poll ends when the last member yet to vote closes the connection', async () => {
    const meeting = await openMeeting(2)
    const [chair, member] = await meeting.joinAll(0, 1)
    await post(chair, [member])
    vote(chair, 0)
    await shown(chair, ({ tally }) => tally[0] === 1)
    await member.close()
    await ended(chair)
    assert.deepEqual((await meeting.texts()).slice(-4), [
      `Member ${meeting.name(1)} left the meeting`,
      allVoted,
      'Answer "Yes": 1 vote',
      'Answer "No": 0 votes',
    ])
  })

  test('a poll ends when the last member yet to vote is kicked, and the votes of kicked members are kept', async () => {
    const meeting = await openMeeting(4)
    const [chair, voter, kickedVoter, silent] = await meeting.joinAll(0, 1, 2, 3)
    await post(chair, [voter, kickedVoter, silent])
    vote(kickedVoter, 1)
    await shown(chair, ({ tally }) => tally[1] === 1)
    chair.send({ type: 'kick', user: meeting.user(2), canrejoin: false })
    await kickedVoter.next('disconnect')
    vote(voter, 0)
    vote(chair, 0)
    await settle(chair, voter)
    assert.equal(await ending(meeting), null)
    chair.send({ type: 'kick', user: meeting.user(3), canrejoin: true })
    await ended(chair)
    await chair.line('Answer "No": 1 vote')
    assert.deepEqual(await result(meeting), [allVoted, 'Answer "Yes": 2 votes', 'Answer "No": 1 vote'])
    assert.equal(await ending(meeting), 'voted')
  })

  test('a poll continues when nobody is left, and ends when those who join later have voted', async () => {
    const meeting = await openMeeting(3)
    const [chair, member] = await meeting.joinAll(0, 1)
    await post(chair, [member])
    vote(chair, 0)
    await shown(member, ({ tally }) => tally[0] === 1)
    // The member who has voted leaves first, so that only the last departure could end the poll.
    await chair.close()
    await member.line(`Member ${meeting.name(0)} left the meeting`)
    await member.close()
    const left = `Member ${meeting.name(1)} left the meeting`
    await until('nobody is in', async () => (await meeting.texts()).includes(left))
    const late = await meeting.join(2)
    assert.deepEqual((await shown(late)).tally, [1, 0])
    assert.equal(await ending(meeting), null)
    vote(late, 0)
    await late.line('Answer "Yes": 2 votes')
    assert.equal(await ending(meeting), 'voted')
  })

  test("a member's second connection takes over their vote", async () => {
    const meeting = await openMeeting(2)
    const [chair, member] = await meeting.joinAll(0, 1)
    await post(chair, [member])
    vote(member, 0)
    await shown(chair, ({ tally }) => tally[0] === 1)
    const second = await meeting.join(1)
    vote(second, 1)
    assert.deepEqual((await shown(chair, ({ tally }) => tally[1] === 1)).tally, [0, 1])
    vote(chair, 1)
    await chair.line('Answer "No": 2 votes')
    assert.deepEqual((await storedPolls(meeting.id))[0]?.votes, {
      [meeting.user(0)]: 1,
      [meeting.user(1)]: 1,
    })
  })

  test('an aborted poll has no result', async () => {
    const meeting = await openMeeting(2)
    const [chair, member] = await meeting.joinAll(0, 1)
    await post(chair, [member])
    vote(member, 0)
    await shown(chair, ({ tally }) => tally[0] === 1)
    const told = await toldDuring(chair, member, async () => {
      chair.send({ type: 'abortpoll' })
      await ended(member)
    })
    assert.deepEqual(sorted(told), { others: [{ type: 'poll', data: null }], lines: [aborted] })
    assert.equal(await ending(meeting), 'aborted')
    vote(member, 1)
    assert.equal(await refused(member), noPoll)
    chair.send({ type: 'abortpoll' })
    assert.equal(await refused(chair), noPoll)
    assert.deepEqual((await storedPolls(meeting.id))[0]?.votes, { [meeting.user(1)]: 0 })
  })

  test('finishing the meeting closes its poll first and announces the result', async () => {
    const meeting = await openMeeting(2)
    const [chair, member] = await meeting.joinAll(0, 1)
    await post(chair, [member])
    vote(member, 1)
    await shown(member, ({ tally }) => tally[1] === 1)
    const told = await toldDuring(chair, member, async () => chair.send({ type: 'finish' }))
    assert.deepEqual(sorted(told), {
      others: [
        { type: 'poll', data: null },
        { type: 'status', data: { isopen: false, isfinished: true } },
      ],
      lines: [completed, 'Answer "Yes": 0 votes', 'Answer "No": 1 vote', 'This meeting is now finished'],
    })
    assert.equal(await ending(meeting), 'finished')
  })

  test('a poll is stored before it is announced', async () => {
    const meeting = await openMeeting(2)
    const [chair, member] = await meeting.joinAll(0, 1)
    // An uncommitted poll in the same meeting, which the server's own poll has to wait for.
    const other = await holdTransaction(
      db.url,
      (tx) => tx`
        insert into plenum.poll (meeting_id, question, answers, opened_by, closes_at)
        values (${meeting.id}, 'Elsewhere?', '{Yes,No}', ${meeting.user(0)}, now() + interval '10 minutes')`,
    )
    await toldOnlyAfter([chair, member], other, () => newPoll(chair))
    await shown(member)
    await shown(chair)
    assert.deepEqual(
      (await storedPolls(meeting.id)).map(({ question }) => question),
      [report.question],
    )
  })

  const underWay = (meeting: MeetingFixture) => (tx: TransactionSql) =>
    tx`select from plenum.poll where meeting_id = ${meeting.id} and ended_at is null for update`

  test('a vote is stored before it is announced', async () => {
    const meeting = await openMeeting(3)
    const [chair, member] = await meeting.joinAll(0, 1)
    await post(chair, [member])
    await toldOnlyAfter([chair, member], await holdTransaction(db.url, underWay(meeting)), () =>
      vote(member, 1),
    )
    await shown(chair, ({ tally }) => tally[1] === 1)
    assert.deepEqual((await storedPolls(meeting.id))[0]?.votes, { [meeting.user(1)]: 1 })
  })

  test('the end of a poll is stored before it is announced', async () => {
    const meeting = await openMeeting(2)
    const [chair, member] = await meeting.joinAll(0, 1)
    await post(chair, [member])
    await toldOnlyAfter([chair, member], await holdTransaction(db.url, underWay(meeting)), () =>
      chair.send({ type: 'abortpoll' }),
    )
    await ended(member)
    assert.equal(await ending(meeting), 'aborted')
  })

  test('a poll and the state of the meeting end together', async () => {
    const meeting = await openMeeting(2)
    const [chair, member] = await meeting.joinAll(0, 1)
    await post(chair, [member])
    const held = await holdTransaction(
      db.url,
      (tx) => tx`select from membership_meeting where id = ${meeting.id} for update`,
    )
    await toldOnlyAfter([chair, member], held, async () => {
      chair.send({ type: 'finish' })
      await held.waitedFor()
      assert.equal(await ending(meeting), null)
      assert.deepEqual(await result(meeting), [])
    })
    await member.line('This meeting is now finished')
    assert.equal(await ending(meeting), 'finished')
  })

  test('a poll that was ended elsewhere accepts no votes, and does not end a second time', async () => {
    const meeting = await openMeeting(2)
    const [chair, member] = await meeting.joinAll(0, 1)
    await post(chair, [member])
    vote(member, 0)
    await shown(chair, ({ tally }) => tally[0] === 1)
    await db.sql`
      update plenum.poll set ended_at = now(), ending = 'time' where meeting_id = ${meeting.id}`
    vote(chair, 0)
    assert.equal(await refused(chair), noPoll)
    await ended(member)
    assert.deepEqual((await storedPolls(meeting.id))[0]?.votes, { [meeting.user(1)]: 0 })
    assert.equal(await ending(meeting), 'time')
    assert.deepEqual(await result(meeting), [], 'whoever ended it has said so')
    newPoll(chair, { question: 'Another one?' })
    await shown(member, ({ question }) => question === 'Another one?')
  })

  test('a poll that was ended elsewhere is neither aborted nor closed again', async () => {
    for (const [command, last] of [
      ['abortpoll', null],
      ['finish', 'This meeting is now finished'],
    ] as const) {
      const meeting = await openMeeting(2)
      const [chair, member] = await meeting.joinAll(0, 1)
      await post(chair, [member])
      const elsewhere = await holdTransaction(
        db.url,
        (tx) => tx`
          update plenum.poll set ended_at = now(), ending = 'time' where meeting_id = ${meeting.id}`,
      )
      chair.send({ type: command })
      await elsewhere.waitedFor()
      await elsewhere.commit()
      await ended(member)
      if (last) await member.line(last)
      else assert.equal(await refused(chair), noPoll)
      assert.deepEqual(await result(meeting), [])
      assert.equal(await ending(meeting), 'time')
    }
  })

  test('a poll that was posted elsewhere becomes the active poll', async () => {
    const meeting = await openMeeting(2)
    const [chair, member] = await meeting.joinAll(0, 1)
    await db.sql`
      insert into plenum.poll (meeting_id, question, answers, opened_by, closes_at)
      values (${meeting.id}, 'Elsewhere?', '{Yes,No}', ${meeting.user(0)}, now() + interval '10 minutes')`
    newPoll(chair)
    assert.equal(await refused(chair), 'There is already an active poll')
    await shown(member, ({ question }) => question === 'Elsewhere?')
    assert.ok(!(await meeting.texts()).includes(posted))
    vote(member, 0, 'Elsewhere?')
    await member.line(`${meeting.name(1)} voted Yes`)
  })

  test('a poll ends once, even if several things that would end it happen at the same moment', async () => {
    const rounds = 16
    await Promise.all(
      Array.from({ length: rounds }, async (_, round) => {
        const meeting = await openMeeting(4, { admins: 2 })
        const [chair, deputy, voter, watcher] = await meeting.joinAll(0, 1, 2, 3)
        await post(chair, [deputy, voter, watcher])
        vote(chair, 0)
        vote(deputy, 0)
        vote(watcher, 1)
        await settle(watcher, deputy, chair, voter)
        const causes = [
          () => vote(voter, 0),
          () => chair.send({ type: 'abortpoll' }),
          () => deputy.send({ type: 'finish' }),
        ]
        for (let index = 0; index < causes.length; index++) causes[(index + round) % causes.length]?.()
        await watcher.line('This meeting is now finished')
        await settle(watcher)
        await endedOnce(meeting, watcher.lines())
        const frames = watcher.frames.filter((frame) => frame.type === 'poll')
        assert.equal(frames.filter(({ data }) => data === null).length, 2, 'at entry and at the end')
        assert.equal(frames.at(-1)?.data, null)
      }),
    )
  })

  test('polls survive a server crash', async (t) => {
    const own = await createDatabase()
    const start = (grace = 3): ReturnType<typeof startPlenum> =>
      startPlenum({ database: own.url, grace, poll: 0.5, flags: ['-rate', '0'] })
    let current = await start()
    const target: Target = { socketUrl: (path) => current.socketUrl(path) }
    after(async () => {
      await current.stop()
      await own.drop()
    })
    /** Creates a meeting with a chair, a member, and a poll in which the chair has voted Yes. */
    const polling = async (): Promise<MeetingFixture> => {
      const meeting = await createMeetingFixture(own.sql, target, 3, { state: 1, allowrejoin: true })
      const [chair, member] = await meeting.joinAll(0, 1)
      await post(chair, [member])
      vote(chair, 0)
      await shown(member, ({ tally }) => tally[0] === 1)
      return meeting
    }
    const scene = await playInTime(24, async (pollSeconds) => {
      const [kept, overdue, timed, replaced, asked, deserted] = await Promise.all([
        polling(),
        polling(),
        polling(),
        polling(),
        polling(),
        polling(),
      ])
      const raced = await Promise.all(Array.from({ length: 8 }, polling))
      const admin = await asked.join(0)
      admin.send({ type: 'abortpoll' })
      await admin.line(aborted)
      await current.kill()

      const closeAt = async (seconds: number, ...meetings: MeetingFixture[]): Promise<unknown> =>
        await own.sql`
      update plenum.poll set closes_at = now() + ${seconds} * interval '1 second'
      where meeting_id = any(${meetings.map(({ id }) => id)}::int[])`
      // Make it count as just ended, however long the server takes to restart.
      await own.sql`update plenum.poll set ended_at = now() + interval '10 minutes' where meeting_id = ${asked.id}`
      await closeAt(-1, overdue)
      const isLate = startCountdown(pollSeconds)
      await closeAt(pollSeconds, replaced)
      await closeAt(pollSeconds + 1, timed, ...raced)
      const grace = pollSeconds / 4
      const isGraceOver = startCountdown(grace)
      current = await start(grace)
      const return_ = async (meeting: MeetingFixture): Promise<[Member, Member]> =>
        await Promise.all([meeting.join(0), meeting.join(1)])
      const pages = new Map<MeetingFixture, [Member, Member]>(
        await Promise.all(
          [kept, overdue, timed, replaced, asked, ...raced].map(
            async (meeting) => [meeting, await return_(meeting)] as const,
          ),
        ),
      )
      if (isGraceOver()) return null
      const pagesOf = (meeting: MeetingFixture): [Member, Member] => {
        const found = pages.get(meeting)
        assert.ok(found)
        return found
      }

      const [replacedChair, replacedMember] = pagesOf(replaced)
      replacedChair.send({ type: 'abortpoll' })
      await settle(replacedChair)
      if (isLate()) return null
      await replacedChair.line(aborted)
      await post(replacedChair, [replacedMember], { question: 'Another one?' })
      return { kept, overdue, timed, replaced, asked, deserted, raced, pagesOf, replacedChair }
    })
    const { kept, overdue, timed, replaced, asked, deserted, raced, pagesOf, replacedChair } = scene

    await t.test("a poll's votes still count, and can be changed", async () => {
      const [chair, member] = pagesOf(kept)
      const { question, answers } = report
      assert.deepEqual(await shown(chair), { question, answers, tally: [1, 0], voted: [kept.user(0)] })
      vote(chair, 1)
      await chair.line(`${kept.name(0)} changed their vote to No`)
      vote(member, 1)
      await member.line('Answer "No": 2 votes')
      assert.equal(await ending(kept, own.sql), 'voted')
    })

    await t.test('a poll whose time ran out meanwhile gets its result', async () => {
      const [chair, member] = pagesOf(overdue)
      await member.line('Answer "Yes": 1 vote')
      assert.deepEqual(await result(overdue), [completed, 'Answer "Yes": 1 vote', 'Answer "No": 0 votes'])
      assert.equal(await ending(overdue, own.sql), 'time')
      vote(chair, 0)
      assert.equal(await refused(chair), noPoll)
    })

    await t.test('the question of a poll that ended just before the crash is refused', async () => {
      const [chair] = pagesOf(asked)
      newPoll(chair)
      assert.equal(await refused(chair), tooSoon)
    })

    await t.test(
      'a poll goes on waiting for a member who does not reconnect within the grace time',
      async () => {
        const chair = await deserted.join(0)
        await chair.line(`Member ${deserted.name(1)} left the meeting`)
        await settle(chair)
        assert.ok(!(await deserted.texts()).includes(allVoted))
        vote(await deserted.join(1), 1)
        await chair.line(allVoted)
      },
    )

    await t.test('a poll ends once when its deadline and the last vote coincide', async () => {
      const [left] = await own.sql<{ ms: number }[]>`
        select extract(epoch from closes_at - now())::float8 * 1000 ms from plenum.poll
        where meeting_id = ${timed.id}`
      await Promise.all(
        raced.map(async (meeting, index) => {
          const [chair, member] = pagesOf(meeting)
          await wait((left?.ms ?? 0) + 4 * (index - 4))
          if (index % 2 === 0) chair.send({ type: 'abortpoll' })
          vote(member, 1)
          await ended(member) // the frame received on joining
          await ended(member)
          await settle(member)
          await endedOnce(meeting, member.lines(), own.sql)
        }),
      )
    })

    await t.test("a poll's timer resumes where it was", async () => {
      const [, member] = pagesOf(timed)
      await member.line('Answer "Yes": 1 vote', 15_000)
      assert.equal(await ending(timed, own.sql), 'time')
      const [late] = await own.sql<{ seconds: number }[]>`
        select extract(epoch from ended_at - closes_at)::float8 seconds from plenum.poll
        where meeting_id = ${timed.id}`
      assert.ok(late && late.seconds > -0.1, JSON.stringify(late))
    })

    await t.test('the timer of an aborted poll ends nothing', async () => {
      // It would have fired a second before the timer of the poll above.
      await settle(replacedChair)
      assert.deepEqual(
        (await storedPolls(replaced.id, own.sql)).map(({ ending }) => ending),
        ['aborted', null],
      )
    })
  })
})

/**
 * Runs `action`, whose commit has to wait for `held`, and checks that nothing is announced until `held` is
 * released.
 */
async function toldOnlyAfter(members: Member[], held: HeldTransaction, action: () => unknown): Promise<void> {
  const before = members.map(({ frames }) => frames.length)
  await action()
  await held.waitedFor()
  for (const member of members) await member.caughtUp()
  assert.deepEqual(
    members.map(({ frames }) => frames.length),
    before,
  )
  await held.rollback()
}

async function endedOnce(meeting: MeetingFixture, seen: Line[], sql = db.sql): Promise<void> {
  const stored = (await meeting.texts()).filter(isEnding)
  assert.equal(stored.length, 1, JSON.stringify(stored))
  assert.deepEqual(
    seen.filter(({ message }) => isEnding(message)).map(({ message }) => message),
    stored,
  )
  const how = await ending(meeting, sql)
  const lines = { voted: allVoted, time: completed, finished: completed, aborted }
  assert.equal(stored[0], lines[how as keyof typeof lines])
}
