import type { Choice, Election, Marks } from '../assembly/data.ts'
import { faultIn, isRanked, rankedMethodNames, rankingText } from './ranks.ts'

export const methods = ['single', 'limited', 'approval', 'each'] as const

export const allMethods = [...methods, ...rankedMethodNames]

/** What an unranked name may mean. */
export const unrankedReadings = ['last', 'no-opinion'] as const

/** The maximum number of names on a ballot paper. */
export const maxNames = 30

/** Returns the maximum number of marks on a paper with this many names. */
export function maxMarks({ method, seats }: Election, names: number): number {
  if (method === 'single') return 1
  return method === 'limited' ? Math.min(seats, names) : names
}

/** Whether each name has a mark that is valid for the method. See `maxMarks` for the limit on their number. */
export const areMarks = ({ method }: Election, names: number, marks: Marks): boolean =>
  isRanked(method)
    ? faultIn(method, names, marks) === null
    : marks.length === names &&
      marks.every((mark) => mark === 0 || mark === 1 || (mark === -1 && method === 'each'))

/** How many names are marked. */
export const markedIn = (marks: Marks): number => marks.filter((mark) => mark !== 0).length

/** Whether a choice is valid. A blank ballot is null, except in an election, where it has marks too. */
export function isChoice(
  { answers, election }: { answers: readonly string[]; election?: Election },
  choice: Choice | null,
): boolean {
  const names = answers.length
  if (!election)
    return choice === null || (Number.isInteger(choice) && Number(choice) >= 0 && Number(choice) < names)
  if (choice === null || typeof choice === 'number') return false
  return areMarks(election, names, choice) && markedIn(choice) <= maxMarks(election, names)
}

/** The votes for and against each name, of which a ranked paper gives only its first preference, and the number of unmarked papers. */
export type Counted = { yes: number[]; no: number[]; papers: number; blank: number }

export function countMarks(names: number, choices: readonly (Choice | null)[]): Counted {
  const cast = choices.filter((choice) => typeof choice === 'object' && choice !== null)
  const count = (wanted: number): number[] =>
    Array.from({ length: names }, (_, name) => cast.filter((marks) => marks[name] === wanted).length)
  const blank = cast.filter((marks) => markedIn(marks) === 0).length
  return { yes: count(1), no: count(-1), papers: cast.length, blank }
}

/** Formats a choice for the record. Returns undefined if there is no such answer. */
export function choiceText(
  answers: readonly string[],
  choice: Choice,
  { method }: Partial<Election> = {},
): string | undefined {
  if (typeof choice === 'number') return answers[choice]
  const marked = choice.flatMap((mark, name) => (mark === 0 ? [] : [[answers[name], mark] as const]))
  if (marked.length === 0) return 'blank'
  if (isRanked(method)) return rankingText(answers, choice)
  return marked
    .map(([name, mark]) => (method === 'each' ? `${name} (${mark === 1 ? 'yes' : 'no'})` : name))
    .join(', ')
}
