import * as v from 'valibot'
import { parsed } from './archive.ts'
import type { Election } from './election.ts'
import { demand, paired } from './fault.ts'
import type { Ciphertext, Group } from './group.ts'
import { Pair } from './shapes.ts'
import { stepwise, type Work } from './work.ts'

/** For each question: of a summed one the sum for each answer, of a ranked one each ballot's ranking. */
export type Tally = readonly (readonly Pair[])[]

/** A ballot as it stands in the archive, with the weight of its credential. */
export type Ballot = Readonly<{ text: string; weight: bigint }>

export const weightOf = (ballots: readonly Ballot[]): bigint =>
  ballots.reduce((sum, { weight }) => sum + weight, 0n)

/** Reads ciphertexts that another check has found to lie in the group. */
export const restored = (group: Group, pairs: readonly Pair[]): Work<Ciphertext[]> =>
  stepwise(pairs, (pair) => {
    const [alpha, beta] = [group.restore(pair.alpha), group.restore(pair.beta)]
    demand(alpha && beta, 'a ciphertext is malformed')
    return { alpha, beta }
  })

const Choices = v.object({ answers: v.array(v.object({ choices: v.union([Pair, v.array(Pair)]) })) })

const pairOf = ({ alpha, beta }: Ciphertext): Pair => ({ alpha: alpha.toString(), beta: beta.toString() })

/** The encrypted tally of ballots whose proofs are checked elsewhere. */
export function* tallyOf({ group, questions }: Election, ballots: readonly Ballot[]): Work<Tally> {
  const nothing = { alpha: group.one, beta: group.one }
  const lists = questions.map((one): Ciphertext[] =>
    one.type === 'ranked'
      ? []
      : Array.from({ length: one.answers.length + Number(one.blank) }, () => nothing),
  )
  for (const { text, weight } of ballots)
    for (const [list, { choices }] of paired(lists, parsed(Choices, text, 'a ballot').answers, 'answers')) {
      const marks = yield* restored(group, [choices].flat())
      if (!Array.isArray(choices)) list.push(...marks)
      else
        for (const [at, [sum, { alpha, beta }]] of paired(list, marks, 'marks').entries())
          list[at] = { alpha: sum.alpha.times(alpha.power(weight)), beta: sum.beta.times(beta.power(weight)) }
    }
  const tally: Pair[][] = []
  for (const [{ type }, list] of paired(questions, lists, 'questions')) {
    const keyed = yield* stepwise(list, (one) => ({
      pair: pairOf(one),
      key: type === 'ranked' ? [one.alpha, one.beta].map((half) => group.ranked?.sortKey(half)).join() : '',
    }))
    keyed.sort((one, other) => Number(one.key > other.key) - Number(one.key < other.key))
    tally.push(keyed.map(({ pair }) => pair))
  }
  return tally
}

/** Checks that the encrypted tally is that of the ballots which count. */
export function* checkTally(election: Election, tally: Tally, ballots: readonly Ballot[]): Work {
  const expected = yield* tallyOf(election, ballots)
  for (const [at, [{ type }, given]] of paired(election.questions, tally, 'questions').entries()) {
    const [one, other] = [expected[at] ?? [], given].map((pairs) => {
      const texts = pairs.map((pair) => JSON.stringify([pair.alpha, pair.beta]))
      // The order of rankings decides nothing.
      return String(type === 'ranked' ? texts.sort() : texts)
    })
    demand(one === other, `the tally of question ${at + 1} is not that of the ballots`)
  }
}
