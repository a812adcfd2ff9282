import * as v from 'valibot'
import { type Archive, Hash, parsed } from './archive.ts'
import type { Ballot } from './ballot.ts'
import type { Election } from './election.ts'
import { demand, paired } from './fault.ts'
import { type Ciphertext, pairText, sumOf } from './group.ts'
import { Count, Weight } from './shapes.ts'

/** For each question: of a summed one the sum for each answer, of a ranked one each ballot's ranking. */
export type Tally = readonly (readonly Ciphertext[])[]

export const weightOf = (ballots: readonly Ballot[]): bigint =>
  ballots.reduce((sum, { weight }) => sum + weight, 0n)

/** Reads the encrypted tally, and checks that it is that of the ballots which count. */
export function readTally(
  election: Election,
  { textOf }: Archive,
  payload: string | undefined,
  ballots: readonly Ballot[],
): Tally {
  const { group, shapes, questions } = election
  const Sized = v.object({ num_tallied: Count, total_weight: Weight, encrypted_tally: Hash })
  const sized = parsed(Sized, textOf(payload), 'the size of the tally')
  const weight = weightOf(ballots)
  demand(
    sized.num_tallied === ballots.length,
    `it counts ${sized.num_tallied} ballots, but ${ballots.length} count`,
  )
  demand(
    sized.total_weight === weight,
    `it has the weight ${sized.total_weight}, but the ballots have ${weight}`,
  )
  const tally = parsed(v.array(v.array(shapes.ciphertext)), textOf(sized.encrypted_tally), 'the tally')
  for (const [at, [question, given]] of paired(questions, tally, 'questions').entries()) {
    const weighted = (answer: number): Ciphertext[] =>
      ballots.map(({ choices, weight }) => {
        const { alpha, beta } = (choices[at] as Ciphertext[])[answer] as Ciphertext
        return { alpha: alpha.power(weight), beta: beta.power(weight) }
      })
    // The order of rankings decides nothing.
    const [expected, found] =
      question.type === 'ranked'
        ? [weighted(0), given].map((all) => all.map(pairText).sort())
        : [
            Array.from({ length: question.answers.length + Number(question.blank) }, (_, answer) =>
              sumOf(group, weighted(answer)),
            ),
            given,
          ].map((all) => all.map(pairText))
    demand(String(expected) === String(found), `the tally of question ${at + 1} is not that of the ballots`)
  }
  return tally
}
