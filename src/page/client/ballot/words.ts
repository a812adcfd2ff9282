// The words that stand beside a question and its outcome.

import type { MotionOutcome } from '../../../meeting/documents/decision/outcome-word.ts'
import { withoutRepeatedTitles } from '../../../meeting/parts/agenda/joint-words.ts'
import { asAmended } from '../../../meeting/parts/agenda/standing/amended.ts'
import { wordingOf } from '../../../meeting/parts/agenda/standing/wording.ts'
import { amendedMotion } from '../../../meeting/parts/agenda/tree.ts'
import { type PutWords, textToShow } from '../../../meeting/voting/words.ts'
import type { Item } from '../live/assembly/items.ts'
import { fold } from '../live/prepared.ts'
import type { Result } from '../live/protocol.ts'

type Asked = PutWords & { question: string; answers: readonly string[]; item?: number | null }

type Words = Pick<Item, 'text' | 'original'>

/** An amendment is shown in the motion as it is now, which another may have changed since this one was moved. */
function wordsShown(vote: Asked, agenda: readonly Item[]): Words {
  const item = agenda.find(({ id }) => id === vote.item)
  const words = textToShow(vote, item)
  const motion = agenda.find(({ id }) => id === amendedMotion(item))
  const text = motion?.original !== undefined && asAmended(wordingOf(motion), words)
  if (text) return { text, original: wordingOf(motion) }
  return vote.items ? { text: withoutRepeatedTitles(words.text, agenda) } : words
}

/** The text that voters see under a question, unless the question has all of it. */
export function wordsBelow(vote: Asked, agenda: readonly Item[]): Words {
  const words = wordsShown(vote, agenda)
  return fold(words.text) === vote.question ? { text: '' } : words
}

/** The words that a vote has decided on, unless its question has them all. */
export function decidedWords(result: Result, agenda: readonly Item[]): string {
  const { question, outcome, annulled, text = '', wordings } = result
  if (!outcome || annulled) return ''
  const words = wordings?.[outcome.winner ?? -1] ?? (text && wordsShown(result, agenda).text)
  return fold(words) === question ? '' : words
}

/** What it is that a vote on these words of an item carries or rejects. */
export function putAs({ kind, title, approves, outcome }: Item, words: string): MotionOutcome['on'] {
  if (outcome?.whole) return 'clause'
  if (kind === 'amendment') return 'step'
  if (approves !== undefined || (kind === 'report' && words === title)) return 'approval'
  return words === title ? 'title' : 'motion'
}
