// The words that stand beside a question and its outcome.

import type { MotionOutcome } from '../../../meeting/documents/decision/outcome-word.ts'
import { type PutWords, textToShow } from '../../../meeting/voting/words.ts'
import type { Item } from '../live/assembly/items.ts'
import { fold } from '../live/prepared.ts'
import type { Result } from '../live/protocol.ts'

type Asked = PutWords & { question: string; answers: readonly string[] }

/** The text that voters see under a question, unless the question has all of it. */
export function wordsBelow(vote: Asked, item: Item | undefined): Pick<Item, 'text' | 'original'> {
  const words = textToShow(vote, item)
  return fold(words.text) === vote.question ? { text: '' } : words
}

/** The words that a vote has decided on, unless its question has them all. */
export function decidedWords({ question, outcome, annulled, text = '', wordings }: Result): string {
  const words = outcome && !annulled ? (wordings?.[outcome.winner ?? -1] ?? text) : ''
  return fold(words) === question ? '' : words
}

/** What it is that a vote on these words of an item carries or rejects. */
export function putAs({ kind, title, approves, outcome }: Item, words: string): MotionOutcome['on'] {
  if (outcome?.whole) return 'clause'
  if (kind === 'amendment') return 'step'
  return approves !== undefined || (kind === 'report' && words === title) ? 'approval' : 'motion'
}
