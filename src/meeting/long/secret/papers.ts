// From an election's result back to papers that `decide()` counts. The count and the check of its minutes both use this.

import type { Result } from '../../../belenios/decryption.ts'
import type { Read } from '../../model/secret.ts'
import { isChoice } from '../../voting/method.ts'
import { dealMarks } from '../../voting/pooled.ts'
import { isRanked } from '../../voting/ranks.ts'
import { type Asked, partsOf } from './questions.ts'

/** So many equal papers. Where weights differ, a member has one paper for each unit of theirs. */
export type Pile = Readonly<{ choice: Read; times: number }>

/**
 * The papers of each question. `cast` is the weight of all ballots that count. Rankings are the decrypted ones, and one
 * that could not have been cast is `unread`. Of other questions only sums are known: their papers are made up so that
 * they have these sums, and must not be shown as anybody's.
 */
export function pilesIn(questions: readonly Asked[], result: Result, cast: number): Pile[][] {
  const rest = [...result]
  return questions.map((asked) => pilesOf(asked, rest.splice(0, partsOf(asked).length), cast))
}

const isBlank = (choice: Read): boolean =>
  choice === null || (typeof choice === 'object' && choice.every((mark) => mark === 0))

/** Takes up to `count` blank papers away. */
export function withoutBlanks(piles: readonly Pile[], count: number): Pile[] {
  let left = count
  return piles.flatMap(({ choice, times }) => {
    const taken = isBlank(choice) ? Math.min(left, times) : 0
    left -= taken
    return taken < times ? [{ choice, times: times - taken }] : []
  })
}

function pilesOf(asked: Asked, parts: Result, cast: number): Pile[] {
  const { answers, election } = asked
  if (isRanked(election?.method))
    return (parts[0] as number[][]).map((ranks) => ({
      choice: isChoice(asked, ranks) ? ranks : 'unread',
      times: 1,
    }))
  const sums = (parts as bigint[][]).map((part) => part.map(Number))
  const withBlank = (piles: Pile[]): Pile[] => {
    const times = piles.reduce((left, pile) => left - pile.times, cast)
    return [...piles, { choice: election ? answers.map(() => 0) : null, times }].filter(
      (pile) => pile.times > 0,
    )
  }
  if (election?.method !== 'each') {
    const [blank = 0, ...yes] = sums[0] ?? []
    if (!election) return withBlank(yes.map((times, choice) => ({ choice, times })))
    return withBlank(
      dealt(
        yes.map((count) => [count, 0]),
        cast - blank,
      ),
    )
  }
  const [names, [blank = 0] = []] = [sums.slice(0, -1), sums.at(-1)]
  const marks = names.map(([yes = 0, no = 0]) => yes + no)
  // A ballot can lie about being blank, so that number is kept within what the marks allow.
  const most = marks.reduce((sum, one) => sum + one, 0)
  return withBlank(dealt(names, Math.min(most, Math.max(cast - blank, ...marks))))
}

function dealt(names: readonly (readonly number[])[], papers: number): Pile[] {
  const column = (at: number): bigint[] => names.map((name) => BigInt(name[at] ?? 0))
  return dealMarks(column(0), column(1), BigInt(papers)).map(([choice, times]) => ({
    choice,
    times: Number(times),
  }))
}
