import type { Election, Majority, Outcome, QuestionTerms } from '../assembly/data.ts'
import { type Base, outcomeLines, percent, ruleLines, turnoutLine } from './lines.ts'
import { listLines, type SystemLine, systemLine } from '../model/lines.ts'
import { countingLines, rankedLines } from './ranked-lines.ts'
import { isRanked } from './ranks.ts'

/** A majority's base, which is papers unless each name is voted on separately. */
function baseIn({ method }: Election, { base }: Majority): Base {
  if (method === 'each') return base
  return base === 'decided' ? 'marked' : base === 'cast' ? 'papers' : base
}

/** Returns the lines that announce a question's rule before voting starts. */
export function rulesOf(
  question: Pick<QuestionTerms, 'number' | 'majority' | 'election'> & { electors: { size: number } },
  names: number,
): SystemLine[] {
  const { number, election, majority, electors } = question
  if (!election) return ruleLines(question)
  const { method, seats } = election
  if (isRanked(method))
    return [
      systemLine('elects', { number, seats, names, paper: 'ranked' }),
      ...countingLines(number, { ...election, method }, electors.size),
    ]
  return [
    systemLine('elects', { number, seats, names, paper: method }),
    ...ruleLines(question, majority ? baseIn(election, majority) : undefined),
  ]
}

type Decided = Pick<QuestionTerms, 'number' | 'kind' | 'majority' | 'election'>

/** Returns the lines that state a question's outcome and its arithmetic. */
export const resultLines = (
  question: Decided,
  answers: readonly string[],
  outcome: Outcome,
): SystemLine[] => [
  ...decisionLines(question, answers, outcome),
  ...(outcome.unread ? [systemLine('unread', { number: question.number, papers: outcome.unread })] : []),
]

function decisionLines(question: Decided, answers: readonly string[], outcome: Outcome): SystemLine[] {
  const { election, majority, number } = question
  const { election: result, tied } = outcome
  if (outcome.assent) return [systemLine('assented', { number })]
  if (!election || !result) return outcomeLines(question, answers, outcome)
  const { elected, runOff, counts, drawn, withheld, ranked } = result
  const turnout = turnoutLine(number, outcome)
  if (ranked)
    return [
      turnout,
      systemLine(withheld ? 'countWithheld' : 'firstPreferences', { number }),
      ...rankedLines(election, answers, ranked),
    ]
  const nameOf = (index: number): string => answers[index] ?? ''
  const lineOf = (code: 'elected' | 'drawn' | 'notElected', index: number): SystemLine => {
    const { yes = 0, of = 0, needed = 0 } = counts[index] ?? {}
    const share = { name: nameOf(index), yes, of, percent: percent(yes, of) }
    return majority
      ? systemLine(`${code}ByMajority`, { ...share, needed, base: baseIn(election, majority) })
      : systemLine(code, share)
  }
  const others = answers.flatMap((_, index) => (elected.includes(index) ? [] : [index]))
  const empty = election.seats - elected.length
  return [
    turnout,
    ...elected.map((index) => lineOf(drawn.includes(index) ? 'drawn' : 'elected', index)),
    ...others.map((index) =>
      withheld?.includes(index)
        ? systemLine('notElectedWithheld', { name: nameOf(index) })
        : lineOf('notElected', index),
    ),
    ...listLines(runOff.map(nameOf), (people) => systemLine(tied ? 'lastSeatTied' : 'runOff', { people })),
    ...(empty > 0 ? [systemLine('seatsEmpty', { seats: empty })] : []),
  ]
}
