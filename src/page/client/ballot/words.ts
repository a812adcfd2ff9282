// The words that stand beside a question and its outcome.

import type { MotionOutcome } from '../../../meeting/documents/decision/outcome-word.ts'
import { recommendationOf } from '../../../meeting/parts/agenda/data.ts'
import { jointWords, withoutRepeatedTitles } from '../../../meeting/parts/agenda/joint-words.ts'
import { asAmended, isOvertaken } from '../../../meeting/parts/agenda/standing/amended.ts'
import { changeSameWords } from '../../../meeting/parts/agenda/standing/edits.ts'
import { hasNumbers } from '../../../meeting/parts/agenda/standing/paragraphs.ts'
import { numberedText, withUnconfirmed } from '../../../meeting/parts/agenda/standing/work-in.ts'
import { besideCarried, carriedAmendments } from '../../../meeting/parts/agenda/standing/wording.ts'
import { amendedMotion } from '../../../meeting/parts/agenda/tree.ts'
import { type PutWords, textToShow } from '../../../meeting/voting/words.ts'
import { mergeText } from '../kit/merge-text.ts'
import { type Item, type ShownWords, textBelow, withText } from '../live/assembly/items.ts'
import { fold } from '../live/prepared.ts'
import type { Result } from '../live/protocol.ts'
import { t } from './texts.ts'

export type Asked = PutWords & { question: string; answers: readonly string[]; item?: number | null }

/** An item's recommendation without its reason; empty if it has none. */
export function briefRecommendation(item: Item): string {
  const values = recommendationOf({ ...item, recommendedFor: '' })
  return values ? t('recommendation', values) : ''
}

/** A vote on several items, with the recommendation of each under its words. */
function withRecommendations(vote: Asked, agenda: readonly Item[]): Asked {
  let { text } = vote
  for (const item of agenda.filter(({ id, recommends }) => recommends && vote.items?.includes(id))) {
    const { text: entry = '' } = jointWords({ answers: [] }, [item])
    text = text?.replace(entry, () => `${entry}\n(${briefRecommendation(item)})`)
  }
  return text === undefined ? vote : { ...vote, text }
}

/** The text that stands under a question, unless the question has all of it. */
export const wordsAsPut = (vote: Asked, agenda: readonly Item[]): ShownWords =>
  wordsOf(withRecommendations(vote, agenda), agenda)

function wordsOf(vote: Asked, agenda: readonly Item[]): ShownWords {
  const item = agenda.find(({ id }) => id === vote.item)
  const put = textToShow(vote, item)
  const words = vote.items ? { text: withoutRepeatedTitles(put.text, agenda) } : put
  return fold(words.text) === vote.question ? { text: '' } : words
}

/** A motion is debated with its carried amendments, also while the chair has yet to confirm the text. */
export function asDebated(agenda: readonly Item[], item: Item): Item {
  if (!item.amended) return item
  const { text, numbers = '' } = numberedText(agenda, item)
  return { ...withText(item, text), numbers, unconfirmed: [] }
}

/** An open amendment is shown in its motion as that is now. If its paragraph has changed, it is shown as it was moved. */
export function wordsNow(agenda: readonly Item[], item: Item): ShownWords {
  const motion = agenda.find(({ id }) => id === amendedMotion(item))
  if (!motion || !item.original || item.voted || item.state === 'withdrawn') return textBelow(item)
  const present = numberedText(agenda, motion)
  const amendment = besideCarried(agenda, motion, item)
  const text = asAmended(present.text, amendment)
  if (text === null) return item
  return hasNumbers(present)
    ? { ...item, present: { ...present, carried: amendment.carried } }
    : { text, original: present.text }
}

/** Null if the same words have changed in both. */
const withChangedWords = (present: string, { original, text }: Item): string | null =>
  !original || changeSameWords(original, text, present) ? null : mergeText(original, text, present)

/**
 * 0.10.0 put an amendment into a paragraph whose other sentences had changed. A vote that it began keeps those words on its
 * ballot, and the chair words the result. Null for any other vote.
 */
function wordsInChangedParagraph(agenda: readonly Item[], item: Item): ShownWords | null {
  const motion = agenda.find(({ id }) => id === amendedMotion(item))
  if (!motion || item.outcome?.verdict === 'carried') return null
  const { text: present, toWord } = withUnconfirmed(agenda, motion)
  const original = toWord.reduce((words, one) => withChangedWords(words, one) ?? words, present)
  if (original === present && !isOvertaken(present, besideCarried(agenda, motion, item))) return null
  const text = withChangedWords(original, item)
  return text === null ? null : { text, original, numbers: numberedText(agenda, motion, original).numbers }
}

/** The text that voters see under a question. */
export function wordsBelow(vote: Asked, agenda: readonly Item[]): ShownWords {
  const words = wordsAsPut(vote, agenda)
  const item = agenda.find((one) => one === words)
  if (item?.kind !== 'amendment') return words
  return wordsInChangedParagraph(agenda, item) ?? wordsNow(agenda, { ...item, voted: false })
}

/** The whole text of an amendment would hide its change in a long motion, and lack what another amendment has changed. */
function isTextMisleading(agenda: readonly Item[], item: Item | undefined): boolean {
  const motion = agenda.find(({ id }) => id === amendedMotion(item))
  if (!motion || !item?.original) return false
  const isMissing = (one: Item): boolean => one !== item && one.original === item.original
  return (
    hasNumbers({ text: item.original, numbers: item.numbers }) ||
    carriedAmendments(agenda, motion).some(isMissing)
  )
}

/** The words that a vote has decided on, unless its question has them all. */
export function decidedWords(result: Result, agenda: readonly Item[]): string {
  const { question, outcome, annulled, text = '', wordings } = result
  const item = agenda.find(({ id }) => id === result.item)
  if (!outcome || annulled || isTextMisleading(agenda, item)) return ''
  const words = wordings?.[outcome.winner ?? -1] ?? (text && wordsOf(result, agenda).text)
  return fold(words) === question ? '' : words
}

/** What it is that a vote on these words of an item carries or rejects. */
export function putAs({ kind, title, approves, outcome }: Item, words: string): MotionOutcome['on'] {
  if (outcome?.whole) return 'clause'
  if (kind === 'amendment') return 'step'
  if (approves !== undefined || (kind === 'report' && words === title)) return 'approval'
  return words === title ? 'title' : 'motion'
}
