// The words that stand beside a question and its outcome.

import type { MotionOutcome } from '../../../meeting/documents/decision/outcome-word.ts'
import { recommendationOf } from '../../../meeting/parts/agenda/data.ts'
import { jointWords, withoutRepeatedTitles } from '../../../meeting/parts/agenda/joint-words.ts'
import { againstPresent, presentText, shownIn } from '../../../meeting/parts/agenda/standing/clashes.ts'
import { isNumbered, paragraphsOf } from '../../../meeting/parts/agenda/standing/passages.ts'
import { carriedAmendments } from '../../../meeting/parts/agenda/standing/wording.ts'
import { amendedMotion } from '../../../meeting/parts/agenda/tree.ts'
import { type PutWords, textToShow } from '../../../meeting/voting/words.ts'
import { type Item, type ShownWords, textBelow } from '../live/assembly/items.ts'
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

/** An amendment that is still open is shown in the motion as it is now, which another may have changed since. */
export function wordsNow(agenda: readonly Item[], item: Item): ShownWords {
  const motion = agenda.find(({ id }) => id === amendedMotion(item))
  if (!motion || !item.original || item.voted || item.state === 'withdrawn') return textBelow(item)
  const present = shownIn(presentText(agenda, motion), item)
  return {
    text: againstPresent(present, item),
    original: present,
    ...(present !== item.original && { own: item }),
  }
}

/** Whether an amendment would make a paragraph that neither its mover nor the meeting has seen. No part of that may be hidden. */
export function isMerged({ text, original = '', own }: ShownWords): boolean {
  if (!own) return false
  const seen = new Set(paragraphsOf(`${original}\n${own.text}`))
  return paragraphsOf(text).some((paragraph) => !seen.has(paragraph))
}

/** The text that voters see under a question. */
export function wordsBelow(vote: Asked, agenda: readonly Item[]): ShownWords {
  const words = wordsAsPut(vote, agenda)
  const item = agenda.find((one) => one === words)
  return item?.kind === 'amendment' ? wordsNow(agenda, { ...item, voted: false }) : words
}

/** The whole text of an amendment would hide its change in a long motion, and lack what another amendment has changed. */
function isTextMisleading(agenda: readonly Item[], item: Item | undefined): boolean {
  const motion = agenda.find(({ id }) => id === amendedMotion(item))
  if (!motion || !item?.original) return false
  const isMissing = (one: Item): boolean => one !== item && one.original === item.original
  return isNumbered(item.original) || carriedAmendments(agenda, motion).some(isMissing)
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
