import { markings } from '../../counting/marks.ts'
import type { Choice, Election } from '../assembly/data.ts'
import { isRanked, rankingText } from './ranks.ts'

export { markedIn } from '../../counting/marks.ts'

/** What an unranked name may mean. */
export const unrankedReadings = ['last', 'no-opinion'] as const

/** The maximum number of names on a ballot paper. */
export const maxNames = 30

/** Returns the maximum number of marks on a paper with this many names. */
export const maxMarks = ({ method, seats }: Election, names: number): number =>
  isRanked(method) ? names : markings[method].maxMarks({ answers: names, seats })

/** The answers that are people: all but the one for re-opening the nominations. */
export const namesOn = ({
  answers,
  election,
}: {
  answers: readonly string[]
  election?: Election | undefined
}): readonly string[] => (election?.reopen ? answers.slice(0, -1) : answers)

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
