import assert from 'node:assert/strict'
import { test } from 'node:test'
import { adoptedText } from '../../../../documents/minutes/decisions.ts'
import { votesOf } from '../../../../documents/minutes/votes.ts'
import { approvedMinutes } from '../../../../minutes/approvals.ts'
import { votesOnWhole } from './guess-whole.ts'

const motion = { kind: 'motion', title: 'Travel', text: 'Clause 1: 200 euros. Clause 2: by train.' }

test('of votes that name no words, only those that put the motion get its text', () => {
  // A question begins with + if it was carried.
  for (const [questions, expected] of [
    [['+Adopt it?'], [0]],
    [
      ['-Adopt it?', '+Adopt it?'],
      [0, 1],
    ],
    [['-Travel: do you agree?', '+A better proposal'], [0]],
    [['+Travel – stimmen Sie zu?', '-A break?'], [0]],
    [['+Vote in secret?', '-Travel'], [1]],
    [['-Adopt it?', '+A better proposal'], [0]],
    [['+Adopt it?', '+Thank the board?'], [0]],
    [['+The money', '-The train'], []],
    [['+Clause 1', '+Clause 2'], []],
  ] as const) {
    const votes = questions.map((one, poll) => ({
      poll,
      question: one.slice(1),
      carried: one[0] === '+',
      repeats: null,
    }))
    assert.deepEqual(
      votesOnWhole(motion, votes).map(({ poll }) => poll),
      expected,
      questions.join(),
    )
  }
})

/** Minutes of one item, whose votes name no words. A question begins with + if it was carried, and with ! if it is annulled. */
function storedFacts(item: object, questions: readonly string[]): never {
  const polls = questions.map((one, id) => ({
    id,
    item: 1,
    question: one.slice(1),
    decision: {
      kind: 'motion',
      number: id + 1,
      repeats: null,
      census: { quorate: true },
      outcome: { carried: one[0] === '+' },
    },
    ...(one[0] === '!' && { annulled: { by: 'Ada', reason: 'Miscounted' } }),
  }))
  return { polls, items: [{ id: 1, ...item }] } as never
}

test('a side question does not inherit the motion when the vote on that is annulled', () => {
  for (const [questions, expected] of [
    [['!Travel: do you agree?', '+A break?'], []],
    [['!Adopt it?', '+A break?', '-Adopt it?'], []],
    [['!Adopt it?', '+A break?', '+Adopt it?'], [2]],
    [['!Travel', '+Travel'], [1]],
    [['!Adpot it?', '+Adopt it?'], [1]],
  ] as const) {
    const resolving = votesOf(storedFacts(motion, questions)).filter((vote) => adoptedText(vote) !== '')
    assert.deepEqual(
      resolving.map(({ poll }) => poll.id),
      expected,
      questions.join(),
    )
  }
})

test('minutes stay approved when a further question under their item fails', () => {
  const item = { kind: 'motion', title: 'The last minutes', text: '', approves: { meeting: 7 } }
  assert.deepEqual(approvedMinutes(storedFacts(item, ['+Approve them?', '-Publish them?'])), [
    { meeting: 7, question: 'Approve them?' },
  ])
})
