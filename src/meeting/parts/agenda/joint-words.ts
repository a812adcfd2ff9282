// The words of a vote on several sub-items. Pages and the verifier import this file.

import { proposedText, type PutWords } from '../../voting/words.ts'
import { isMadeFrom } from './standing/titles.ts'

type WordedItem = { label: string; kind: string; title: string; text: string }

const numberedTitle = ({ label, title }: WordedItem): string => `${label} ${title}`

/** A motion puts them all. In a choice each is one answer, and further answers resolve nothing. Sealed minutes depend on this form. */
export function jointWords(
  { kind, answers }: { kind?: string; answers: readonly string[] },
  items: readonly WordedItem[],
): PutWords {
  if (kind === 'choice')
    return { wordings: answers.map((_, n) => proposedText(items[n]) ?? items[n]?.title ?? '') }
  const lines = items.map((item) => [numberedTitle(item), proposedText(item)].filter(Boolean).join(': '))
  return { text: lines.join('\n') }
}

/** A joint motion for reading: a title that only repeats the words after it is left out. */
export const withoutRepeatedTitles = (text: string, items: readonly WordedItem[]): string =>
  items
    .filter((item) => isMadeFrom(item.title, item.text))
    .reduce((words, item) => words.replace(`${numberedTitle(item)}: `, `${item.label} `), text)

/** Whether a vote names other words than these. */
export const differsFrom = (words: PutWords, { text, wordings }: PutWords): boolean =>
  (text !== undefined && text !== words.text) ||
  wordings?.some((one, n) => one !== words.wordings?.[n]) === true

/** An election has its candidates, an amendment changes its motion, and approved minutes get a note: each needs its own vote. A task needs none. */
export const canBeJoined = ({
  kind,
  approves,
  isTask,
}: {
  kind: string
  isTask?: boolean
  approves?: unknown
}): boolean => kind !== 'election' && kind !== 'amendment' && approves === undefined && !isTask

/** Whether a vote on several items has carried the one at this place. Null if it has decided nothing. */
export function carriesPlace(
  { kind, carried, winner }: { kind: string; carried: boolean | null; winner: number | null },
  place: number,
): boolean | null {
  if (kind !== 'choice') return carried
  return carried ? winner === place : null
}
