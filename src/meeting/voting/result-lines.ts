import type { Declaration, Election, Majority, Outcome, QuestionTerms } from '../assembly/data.ts'
import { type Base, outcomeLines, percent, ruleLines, turnoutLine } from './lines.ts'
import { listLines, type SystemLine, systemLine } from '../model/lines.ts'
import { countingLines, rankedLines } from './ranked-lines.ts'
import { isRanked } from './ranks.ts'
import { specialLines } from './special-lines.ts'
import { nameThresholdLines, sharesLines } from './threshold-lines.ts'
import { namesOn } from './marks.ts'

/** A majority's base, which is papers unless each name is voted on separately. */
function baseIn({ method }: Election, { base }: Majority): Base {
  if (method === 'each') return base
  return base === 'decided' ? 'marked' : base === 'cast' ? 'papers' : base
}

/** Returns the lines that announce a question's rule before voting starts. */
export function rulesOf(
  question: Pick<QuestionTerms, 'number' | 'majority' | 'election' | 'census' | 'barred'> & {
    electors: { size: number }
  },
  names: number,
): SystemLine[] {
  return [...majorityLines(question, names), ...specialLines(question)]
}

function majorityLines(question: Parameters<typeof rulesOf>[0], names: number): SystemLine[] {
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

type Decided = Pick<QuestionTerms, 'number' | 'kind' | 'majority' | 'election' | 'bloc'>

/** The lines that name those whom a carried motion has elected. */
export const blocLines = (
  { number = 0, bloc = [] }: Partial<Pick<QuestionTerms, 'number' | 'bloc'>>,
  { carried }: Outcome,
): SystemLine[] => (carried ? bloc.map((name) => systemLine('electedInBloc', { name, number })) : [])

/** Returns the lines that state a question's outcome and its arithmetic. */
export const resultLines = (
  question: Decided,
  answers: readonly string[],
  outcome: Outcome,
): SystemLine[] => [
  ...leastCastLines(question, outcome),
  ...leastSharesLines(question, outcome),
  ...decisionLines(question, answers, outcome),
  ...blocLines(question, outcome),
  ...(outcome.unread ? [systemLine('unread', { number: question.number, papers: outcome.unread })] : []),
]

const leastCastLines = ({ number }: Decided, { leastCast }: Outcome): SystemLine[] =>
  leastCast
    ? [
        systemLine('votesCast', {
          number,
          votes: leastCast.cast,
          needed: leastCast.needed,
          success: leastCast.met ? 'met' : 'missed',
        }),
      ]
    : []

const leastSharesLines = ({ number }: Decided, { leastShares }: Outcome): SystemLine[] =>
  leastShares
    ? [
        systemLine('sharesCast', {
          number,
          shares: leastShares.cast,
          limit: leastShares.needed,
          success: leastShares.met ? 'met' : 'missed',
        }),
      ]
    : []

function declaredLines(number: number, answers: readonly string[], declared: Declaration): SystemLine[] {
  const { result, winners = [], words } = declared
  return [
    systemLine('declared', { number, result }),
    ...(words ? [systemLine('declaredWords', { number, words })] : []),
    ...winners.map((index) =>
      result === 'elected'
        ? systemLine('electedInBloc', { name: answers[index] ?? '', number })
        : systemLine('declaredChosen', { answer: answers[index] ?? '', number }),
    ),
  ]
}

function decisionLines(question: Decided, answers: readonly string[], outcome: Outcome): SystemLine[] {
  const { election, majority, number } = question
  const { election: result, tied } = outcome
  if (outcome.assent) return [systemLine('assented', { number })]
  if (outcome.declared) return declaredLines(number, answers, outcome.declared)
  if (!election || !result) return outcomeLines(question, answers, outcome)
  const { elected, runOff, counts, drawn, withheld, ranked } = result
  const sums = [
    turnoutLine(number, outcome),
    ...sharesLines(answers, outcome),
    ...nameThresholdLines(number, answers, outcome),
  ]
  if (ranked)
    return [
      ...sums,
      systemLine(withheld ? 'countWithheld' : 'firstPreferences', { number }),
      ...(withheld ? [] : (ranked.points ?? [])).map((shares, n) =>
        systemLine('points', { answer: answers[n] ?? '', shares }),
      ),
      ...rankedLines(election, answers, ranked),
    ]
  const nameOf = (index: number): string => answers[index] ?? ''
  const lineOf = (code: 'elected' | 'drawn' | 'notElected', index: number): SystemLine => {
    const { yes = 0, of = 0, needed = 0 } = counts[index] ?? {}
    const shares = outcome.shares?.tally[index]
    if (shares)
      return systemLine(code === 'notElected' ? 'notElectedByShares' : 'electedByShares', {
        name: nameOf(index),
        yes,
        of,
        shares,
      })
    const share = { name: nameOf(index), yes, of, percent: percent(yes, of) }
    return majority
      ? systemLine(`${code}ByMajority`, { ...share, needed, base: baseIn(election, majority) })
      : systemLine(code, share)
  }
  const others = namesOn({ answers, election }).flatMap((_, index) =>
    elected.includes(index) ? [] : [index],
  )
  const empty = election.seats - elected.length
  return [
    ...sums,
    ...elected.map((index) => lineOf(drawn.includes(index) ? 'drawn' : 'elected', index)),
    ...others.map((index) =>
      withheld?.includes(index)
        ? systemLine('notElectedWithheld', { name: nameOf(index) })
        : lineOf('notElected', index),
    ),
    ...(result.stoodDown ?? []).map((index) => systemLine('stoodDown', { number, name: nameOf(index) })),
    ...listLines(runOff.map(nameOf), (people) => systemLine(tied ? 'lastSeatTied' : 'runOff', { people })),
    ...(result.reopened ? [systemLine('nominationsReopened')] : []),
    ...(empty > 0 ? [systemLine('seatsEmpty', { seats: empty })] : []),
  ]
}
