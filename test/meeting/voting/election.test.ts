import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Choice, Election, Outcome } from '../../../src/meeting/assembly/data.ts'
import { checkBallots } from '../../../src/meeting/parts/ballot/published.ts'
import { checkMinutes } from '../../../src/meeting/minutes/verify.ts'
import { ask, enroll } from '../../support/assembly.ts'
import type { Member } from '../../support/meeting-client.ts'
import { createMeetingFixture, shown } from '../../support/meeting-fixture.ts'
import { checkerOf, draw, post, secretPollOf, secretRules } from '../../support/secret-vote.ts'
import { openServerFixture } from '../../support/server-fixture.ts'

const v1 = { protocols: ['plenum.v1'] }
const names = ['Ann', 'Ben', 'Cy', 'Dan', 'Eve']
const board = {
  ...{ type: 'newpoll', kind: 'election', question: 'The board?', answers: names, minutes: 5 },
  election: { method: 'limited', seats: 3 },
}

/** A ballot paper with names marked by their initials; a lower-case initial means no. */
const paper = (marked: string, answers = names): Choice =>
  answers.map(([letter = '']) =>
    marked.includes(letter) ? 1 : marked.includes(letter.toLowerCase()) ? -1 : 0,
  )

type Ended = { ending: string; outcome: Outcome; election: Election }

async function endOf(member: Member, question: string): Promise<Ended> {
  const { data } = await member.next('pollend', ({ data }) => data.question === question)
  return data as unknown as Ended
}

test('three of five are elected: a crash, a tie for the last seat, a hidden run-off, a drawing of lots, and a secret election', async (t) => {
  const fixture = await openServerFixture(t, { grace: 3600, flags: ['-rate', '0'] })
  const { sql } = fixture.db
  let plenum = await fixture.start()
  const target = { socketUrl: (path: string) => plenum.socketUrl(path) }
  const meeting = await createMeetingFixture(sql, target, 7, { allowrejoin: true })
  await enroll(sql, meeting, [0, 1, 2, 3, 4, 5])
  const joinAll = () => Promise.all([0, 1, 2, 3, 4, 5].map((index) => meeting.join(index, v1)))
  let members = await joinAll()
  const stock = await meeting.join(6)
  const chairOf = ([chair]: Member[]): Member => chair ?? assert.fail()
  let chair = chairOf(members)
  assert.equal(await ask(chair, { type: 'rules', rules: secretRules }), 'done')
  assert.equal(await ask(chair, { type: 'open' }), 'done')
  const vote = async (question: string, papers: readonly Choice[], from = 0): Promise<void> => {
    for (const [index, vote] of papers.entries())
      assert.equal(
        await ask(members[from + index] ?? assert.fail(), { type: 'vote', question, vote }),
        'done',
      )
  }

  // Invalid elections are refused, and the site's page gets a notice.
  for (const [election, refusal] of [
    [{ method: 'limited', seats: 6 }, 'There are fewer names than seats'],
    [{ method: 'single', seats: 2 }, 'Invalid election'],
    [undefined, 'Invalid election'],
  ] as const)
    assert.equal(await ask(chair, { ...board, election }), refusal)
  const many = Array.from({ length: 31 }, (_, n) => `Member ${n}`)
  assert.equal(await ask(chair, { ...board, answers: many }), 'Too many answers, at most 30')
  assert.equal(await ask(chair, board), 'done')
  assert.deepEqual((await shown(stock)).answers, ['Where do I vote?'])
  await stock.line(
    "Question 1 elects 3 of 5, with up to one name for each seat; votes are cast on Plenum's page",
  )

  // Excess or malformed marks are refused. Half have voted when the server dies.
  for (const [choice, refusal] of [
    [0, 'This is an election: open this meeting on the page of Plenum to vote'],
    [paper('ABCD'), 'Too many names are marked, at most 3'],
    [paper('aB'), 'Invalid vote'],
    [[1, 0], 'Invalid vote'],
  ] as const)
    assert.equal(await ask(chair, { type: 'vote', question: board.question, vote: choice }), refusal)
  await vote(
    board.question,
    ['E', 'ABC', 'ABD'].map((marked) => paper(marked)),
  )
  await vote(board.question, [paper('ABC')])
  await stock.line(`${meeting.name(0)} changed their vote to Ann, Ben, Cy`)
  await plenum.kill()
  plenum = await fixture.restart(plenum)
  members = await joinAll()
  chair = chairOf(members)
  const { data: votes } = await chair.next('votes')
  assert.deepEqual(votes.votes[0]?.answer, paper('ABC'))
  await vote(
    board.question,
    ['ABD', 'A', ''].map((marked) => paper(marked)),
    3,
  )
  const first = await endOf(chair, board.question)
  assert.deepEqual(
    [first.ending, first.outcome.tally, first.outcome.blank, first.outcome.carried, first.outcome.tied],
    ['voted', [5, 4, 2, 2, 0], 1, false, true],
  )
  assert.deepEqual(
    [first.outcome.election?.elected, first.outcome.election?.runOff],
    [
      [0, 1],
      [2, 3],
    ],
  )
  const said = await meeting.texts()
  for (const line of [
    'Elected: Ann, by 5 of 5 (100.0 %)',
    'Not elected: Cy, by 2 of 5 (40.0 %)',
    'Equal votes for the last seat, which nobody has: Cy, Dan',
    'Seats that nobody has: 1',
  ])
    assert.ok(said.includes(line), line)

  // The run-off is hidden and ends with half of the votes for each, so lots are drawn and the result is typed
  // in.
  const runOff = {
    ...{ ...board, question: 'Run-off?', answers: ['Cy', 'Dan'], mode: 'hidden' },
    ...{ election: { method: 'single', seats: 1 }, repeats: (first as unknown as { id: number }).id },
  }
  assert.equal(await ask(chair, runOff), 'done')
  await vote(
    runOff.question,
    ['C', 'D', 'C', 'D', 'C', 'D'].map((marked) => paper(marked, runOff.answers)),
  )
  const second = await endOf(chair, runOff.question)
  assert.deepEqual([second.outcome.tied, second.outcome.election?.runOff], [true, [0, 1]])
  const { id } = second as unknown as { id: number }
  const lot = { type: 'tiebreak', poll: id, answer: 1, by: 'lot' }
  assert.equal(await ask(chair, { ...lot, by: 'chair' }), 'By the rules the lot decides this tie')
  assert.equal(await ask(chair, { ...lot, answer: 2 }), 'Invalid vote')
  assert.equal(await ask(chair, lot), 'done')
  assert.equal(await ask(chair, lot), 'This question is not tied')
  const drawn = await endOf(chair, runOff.question)
  assert.deepEqual([drawn.outcome.carried, drawn.outcome.election?.drawn], [true, [1]])
  const voters = [0, 2, 4].map((index) => meeting.name(index)).join(', ')
  assert.ok((await meeting.texts()).includes(`Votes for Cy: ${voters}`))
  assert.ok((await meeting.texts()).includes(`${meeting.name(0)} decided the tie by lot: Dan`))

  // A secret election with a separate vote on each name.
  const each = { ...board, question: 'Auditors?', mode: 'secret', election: { method: 'each', seats: 2 } }
  assert.equal(await ask(chair, each), 'done')
  const checker = await checkerOf(meeting.id, await secretPollOf(chair, each.question))
  const papers = []
  for (const [index, member] of members.entries())
    papers.push(await draw(member, checker, meeting.user(index)))
  assert.equal(await ask(chair, { type: 'openurn' }), 'done')
  const { poll } = checker.vote
  assert.equal((await post(plenum, poll, (await papers[0]?.(0)) ?? {})).text, 'Invalid ballot')
  const marked = ['ABc', 'Ab', 'AC', 'aC', 'Ac', ''].map((one) => paper(one))
  const stamps = await Promise.all(
    papers.map(async (cast, n) => (await post(plenum, poll, await cast(marked[n] ?? null))).text),
  )
  assert.ok(
    stamps.every((stamp) => stamp.includes('stamp')),
    stamps.join(),
  )
  const third = await endOf(chair, each.question)
  assert.deepEqual(third.outcome.election, {
    ...{ elected: [0], drawn: [], runOff: [] },
    counts: [
      { yes: 4, no: 1, of: 5, needed: 3 },
      { yes: 1, no: 1, of: 2, needed: 2 },
      { yes: 2, no: 2, of: 4, needed: 3 },
      { yes: 0, no: 0, of: 0, needed: 1 },
      { yes: 0, no: 0, of: 0, needed: 1 },
    ],
  })
  const list = await plenum.get(`/meeting/${meeting.id}/${meeting.key(1)}/ballots/${poll}.json`)
  const checked = await checkBallots(list.body)
  assert.deepEqual(
    checked?.checks.filter(({ ok }) => !ok),
    [],
  )
  assert.deepEqual(checked?.list?.against, [1, 1, 2, 0, 0])

  // All three are in the record, and reach a member who joins after a restart.
  await plenum.kill()
  plenum = await fixture.restart(plenum)
  const back = await meeting.join(1, v1)
  const { result } = (await back.next('welcome')).data
  assert.deepEqual((result as unknown as Ended | null)?.outcome, third.outcome)
  const page = await plenum.get(`/meeting/${meeting.id}/${meeting.key(1)}/record`)
  assert.match(page.body, /Elected by lot: <bdi lang="">Dan<\/bdi>, 3 votes of 6 \(50%\)/)

  // The minutes have them too, and the verifier gets the same counts.
  assert.equal(await ask(await meeting.join(0, v1), { type: 'finish' }), 'done')
  const minutes = await plenum.get(`/meeting/${meeting.id}/${meeting.key(1)}/minutes.json`)
  const checks = await checkMinutes(JSON.parse(minutes.body) as object, null)
  assert.deepEqual(
    checks?.filter(({ ok }) => ok === false),
    [],
  )
})
