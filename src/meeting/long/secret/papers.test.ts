import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Random, seed } from '../../../../test/support/random.ts'
import { isChoice, layoutOf, methodOf } from '../../voting/method.ts'
import { pilesIn } from './papers.ts'
import { electionQuestions, plaintextOf } from './questions.ts'

const answers = ['Ada', 'Bo', 'Cy', 'Di']
const questions = [
  undefined,
  { method: 'single', seats: 1 },
  { method: 'each', seats: 2 },
  { method: 'limited', seats: 2 },
  { method: 'approval', seats: 2 },
].map((election, item) => ({ item, question: 'Who?', answers, election }))

const sumsOf = (asked, papers) => methodOf(asked).count(layoutOf(asked), papers)

function choiceFor(asked, random) {
  for (;;) {
    const choice = asked.election ? answers.map(() => random.below(3) - 1) : random.below(4)
    if (isChoice(asked, choice)) return choice
  }
}

test('the papers that are made from sums are valid, and count as those that were cast', () => {
  const random = new Random(seed)
  for (let round = 0; round < 200; round++) {
    const voters = Array.from({ length: random.below(8) }, () => ({
      weight: BigInt(1 + random.below(round % 2 ? 1000 : 1)),
      given: questions
        .filter(() => random.below(4) > 0)
        .map((asked) => ({ item: asked.item, choice: choiceFor(asked, random) })),
    }))
    const result = electionQuestions(questions).map(({ answers, blank }, at) => {
      const sum = (has) =>
        voters.reduce(
          (all, { weight, given }) => (has(plaintextOf(questions, given)[at]) ? all + weight : all),
          0n,
        )
      return [
        ...(blank ? [sum((marks) => !marks)] : []),
        ...answers.map((_, place) => sum((marks) => marks?.[place])),
      ]
    })
    const piles = pilesIn(questions, result, Number(voters.reduce((sum, { weight }) => sum + weight, 0n)))
    for (const asked of questions) {
      const made = piles[asked.item].map(({ choice, times }) => ({ paper: choice, weight: BigInt(times) }))
      const cast = voters.map(({ weight, given }) => ({
        paper: given.find(({ item }) => item === asked.item)?.choice ?? null,
        weight,
      }))
      assert.ok(made.every(({ paper }) => isChoice(asked, paper)))
      assert.deepEqual(sumsOf(asked, made), sumsOf(asked, cast))
    }
  }
})

test('a ballot that marks names and claims to be blank changes no sum of a name', () => {
  const asked = { ...questions[2], answers: ['Ada', 'Bo'] }
  const [piles] = pilesIn([asked], [[2n, 1n], [0n, 1n], [3n]], 3)
  const papers = piles.map(({ choice, times }) => ({ paper: choice, weight: BigInt(times) }))
  assert.deepEqual(sumsOf(asked, papers), { yes: [2n, 0n], no: [1n, 1n], papers: 3n, blank: 0n })
})

test('a ranking that could not have been cast is unread', () => {
  const asked = { item: 1, question: 'Who?', answers: ['Ada', 'Bo'], election: { method: 'meek', seats: 1 } }
  const [piles] = pilesIn(
    [asked],
    [
      [
        [2, 1],
        [0, 0],
        [1, 1],
        [200, 0],
      ],
    ],
    4,
  )
  assert.deepEqual(
    piles.map(({ choice }) => choice),
    [[2, 1], [0, 0], 'unread', 'unread'],
  )
})
