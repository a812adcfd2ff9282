import type { QuestionTerms } from '../assembly/data.ts'
import { type SystemLine, systemLine } from '../model/lines.ts'
import { leastCastIn } from './needed.ts'

/** Announces the terms that most questions lack. The minutes are checked against these lines. */
export function specialLines(
  question: Pick<QuestionTerms, 'number' | 'majority' | 'election' | 'census'> & {
    barred: { length: number }
  },
): SystemLine[] {
  const { number, election, census } = question
  const { perPaper } = census.shares ?? {}
  const { shares } = census.turnout ?? {}
  const { held = 0, changed = 0, leftOut = 0 } = census.advanceVotes ?? {}
  const needed = leastCastIn(question)
  return [
    ...(election?.by === 'shares' ? [systemLine('weighs', { number })] : []),
    ...(perPaper ? [systemLine('severalPapers', { number, shares: perPaper })] : []),
    ...(election?.reopen ? [systemLine('mayReopen', { number })] : []),
    ...(election?.dropsLast ? [systemLine('dropsLast', { number })] : []),
    ...(election?.openTie ? [systemLine('openTie', { number })] : []),
    ...(election?.withdrawn ?? []).map((name) => systemLine('passedOver', { number, place: name + 1 })),
    ...(needed === null ? [] : [systemLine('leastCast', { number, needed })]),
    ...(shares === undefined ? [] : [systemLine('leastShares', { number, shares })]),
    ...(census.class
      ? [systemLine('classVotes', { number, name: census.class.name, members: census.entitled })]
      : []),
    ...(census.presiding ? [systemLine('castingOnly', { number, name: census.presiding.name })] : []),
    ...(held > 0 ? [systemLine('advanceHeld', { number, votes: held })] : []),
    ...(changed > 0 ? [systemLine('advanceChanged', { number, votes: changed })] : []),
    ...(leftOut > 0 ? [systemLine('advanceLeftOut', { number, votes: leftOut })] : []),
  ]
}

/** Whether this is such a line of question `number`. */
export const isSpecialLine = (text: string, number: number): boolean =>
  text.startsWith(`Question ${number} has a rule: `)
