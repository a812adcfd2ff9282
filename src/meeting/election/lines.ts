import type { Election, Majority, Method, Outcome } from '../assembly/data.ts'
import { bases, listLines, outcomeLines, partText, percent, ruleLines } from '../assembly/lines.ts'
import type { Question } from '../model/question.ts'
import { countingLines, rankedLines } from './ranked-lines.ts'
import { isRanked } from './ranks.ts'

/** The descriptions of the methods. Pages translate these phrases themselves. */
const papers: Readonly<Record<Method, string>> = {
  single: 'one name a paper',
  limited: 'up to one name for each seat',
  approval: 'any number of names',
  each: 'yes or no for each name',
}

/** The wording of a majority's base, which is papers unless each name is voted on separately. */
const baseText = ({ method }: Election, base: Majority['base']): string =>
  method !== 'each' && base === 'decided'
    ? 'the papers with a name'
    : method !== 'each' && base === 'cast'
      ? 'all papers'
      : bases[base]

/** Returns the lines that announce a question's rule before voting starts. */
export function rulesOf(
  question: Pick<Question, 'number' | 'majority' | 'election'> & { electors: { size: number } },
  names: number,
): string[] {
  const { number, election, majority, electors } = question
  if (!election) return ruleLines(question)
  const voters = `may vote: ${electors.size}`
  const { method, seats } = election
  const elects = (paper: string): string =>
    `Question ${number} elects ${seats} of ${names}, with ${paper}; votes are cast on Plenum's page`
  if (isRanked(method))
    return [
      elects('names in order of preference'),
      ...countingLines(number, { ...election, method }, electors.size),
    ]
  return [
    elects(papers[method]),
    majority
      ? `Question ${number} needs ${partText(majority)} of ${baseText(election, majority.base)}; ${voters}`
      : `Question ${number} is decided by the most votes; ${voters}`,
    ...ruleLines(question).slice(1),
  ]
}

type Decided = Pick<Question, 'number' | 'majority' | 'roles' | 'election'>

/** Returns the lines that state a question's outcome and its arithmetic. */
export const resultLines = (question: Decided, answers: readonly string[], outcome: Outcome): string[] => [
  ...decisionLines(question, answers, outcome),
  ...(outcome.unread
    ? [`Question ${question.number}: void ballots, which no key can open: ${outcome.unread}`]
    : []),
]

function decisionLines(question: Decided, answers: readonly string[], outcome: Outcome): string[] {
  const { election, majority, number } = question
  const { election: result, tied, notVoted, electors } = outcome
  if (!election || !result) return outcomeLines(question, answers, outcome)
  const { elected, runOff, counts, drawn, withheld, ranked } = result
  const turnout = `Question ${number}: ${notVoted} of ${electors} did not vote`
  if (ranked)
    return [
      turnout,
      `Question ${number}: ${withheld ? 'the numbers of the count are not shown' : 'the votes for each name are its first preferences'}`,
      ...rankedLines(election, answers, ranked),
    ]
  const sumOf = (name: number): string => {
    const { yes = 0, of = 0, needed = 0 } = counts[name] ?? {}
    const share = `${yes} of ${of} (${percent(yes, of)})`
    return majority ? `${share}, ${needed} needed of ${baseText(election, majority.base)}` : share
  }
  const others = answers.flatMap((_, name) => (elected.includes(name) ? [] : [name]))
  const empty = election.seats - elected.length
  const best = runOff.map((name) => answers[name] ?? '')
  return [
    turnout,
    ...elected.map(
      (name) => `${drawn.includes(name) ? 'Elected by lot' : 'Elected'}: ${answers[name]}, by ${sumOf(name)}`,
    ),
    ...others.map((name) =>
      withheld?.includes(name)
        ? `Not elected: ${answers[name]}; the votes are not shown`
        : `Not elected: ${answers[name]}, by ${sumOf(name)}`,
    ),
    ...listLines(
      tied ? 'Equal votes for the last seat, which nobody has: ' : 'The best, for a run-off: ',
      best,
    ),
    ...(empty > 0 ? [`Seats that nobody has: ${empty}`] : []),
  ]
}
