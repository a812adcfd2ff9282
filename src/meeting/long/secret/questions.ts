// How the questions of a vote stand in its election, and how a choice is written for them. A ballot answers all
// questions, so one that a member leaves out is a blank paper. Pages import this file.

import type { Question } from '../../../belenios/election.ts'
import type { Statement } from '../../../belenios/signed/statements.ts'
import type { Choice, Election, Majority, QuestionTerms } from '../../assembly/data.ts'
import { maxMarks } from '../../voting/marks.ts'
import { ofAll } from '../../voting/needed.ts'
import type { LongTerms } from '../data.ts'
import { isRanked } from '../../voting/ranks.ts'

export type Asked = Readonly<{
  item: number
  question: string
  answers: readonly string[]
  election?: Election | undefined
}>

/**
 * The election's questions for one of the vote. Yes or no on each name takes one for each name, and a last one that
 * counts the blank papers. No proof ties that one to the others, and it decides nothing.
 */
export function partsOf({ question, answers, election }: Asked): Question[] {
  if (isRanked(election?.method)) return [{ type: 'ranked', question, answers }]
  if (election?.method !== 'each') {
    const max = election ? maxMarks(election, answers.length) : 1
    return [{ type: 'summed', question, answers, blank: true, min: 1, max }]
  }
  const optional = { type: 'summed', blank: false, min: 0, max: 1 } as const
  return [
    ...answers.map((name) => ({ ...optional, question: `${question}: ${name}`, answers: ['Yes', 'No'] })),
    { ...optional, question, answers: ['Blank'] },
  ]
}

/** The election's questions, in their order. */
export const electionQuestions = (questions: readonly Asked[]): Question[] => questions.flatMap(partsOf)

type Worded = Statement['ballot']['questions'][number]

export type Decided = Omit<Asked, 'item'> &
  Pick<QuestionTerms, 'kind' | 'roles' | 'majority'> & { text: string }

/** In a secret vote nobody is present, and no chair decides a tie. */
const inEffect = (majority: Majority | null): Majority | null =>
  ofAll(majority?.tie === 'chair' ? { ...majority, tie: 'fails' } : majority)

const asOpened = ({ withdrawn: _withdrawn, ...election }: Election): Election => election

/** What tellers sign of a vote. It leaves out what may change while the vote runs: its end, and who has withdrawn. */
export const wordingOf = (
  { text, terms }: Readonly<{ text: string; terms: LongTerms }>,
  questions: readonly Decided[],
): Statement['ballot'] => ({
  text,
  questions: questions.map(({ question, text, answers, kind, roles, majority, election }) => ({
    question,
    text,
    answers: [...answers],
    kind,
    roles,
    majority: inEffect(majority),
    ...(election && { election: asOpened(election) }),
  })),
  leastBallots: terms.leastBallots ?? 0,
  turnout: terms.turnout,
  ...(terms.oneOffice && { oneOffice: true }),
  ...(terms.byPost && { byPost: true }),
})

/** What tellers sign of the papers. One that is `added` after the opening is an incident instead. */
export const signedPapers = (
  papers: readonly { name: string; sha256: string; added?: unknown }[],
): Statement['papers'] => papers.flatMap(({ name, sha256, added }) => (added ? [] : { name, sha256 }))

/** Whether an election has exactly these questions, with their answers in this order. */
export function isPutIn(worded: readonly Worded[], questions: readonly Question[]): boolean {
  const fields = ['type', 'question', 'answers', 'blank', 'min', 'max']
  const asked = worded.map((one) => ({ ...one, item: 0 }) as Asked)
  return JSON.stringify(electionQuestions(asked), fields) === JSON.stringify(questions, fields)
}

function marksFor({ answers, election }: Asked, choice: Choice | undefined): (number[] | null)[] {
  const marks = answers.map((_, at) =>
    typeof choice === 'number' ? Number(choice === at) : (choice?.[at] ?? 0),
  )
  const isBlank = marks.every((mark) => mark === 0)
  if (election?.method !== 'each') return [isBlank ? null : marks]
  return [...marks.map((mark) => [Number(mark === 1), Number(mark === -1)]), [Number(isBlank)]]
}

/** What a ballot encrypts: a number for each answer of each of the election's questions, or null for a blank paper. */
export const plaintextOf = (
  questions: readonly Asked[],
  answers: readonly Readonly<{ item: number; choice: Choice }>[],
): (number[] | null)[] =>
  questions.flatMap((asked) => marksFor(asked, answers.find(({ item }) => item === asked.item)?.choice))
