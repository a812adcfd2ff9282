// Compares items and votes with the agenda at the opening.

import type { MinutesFacts, MinutesItem, MinutesPoll } from './facts.ts'
import { pollsOnWhole } from './standings.ts'
import { isSameQuestion } from '../voting/asked.ts'
import { isLastBusiness } from '../voting/item-kinds.ts'
import { proposedText } from '../voting/words.ts'

export const isLate = ({ acts = [] }: MinutesItem): boolean => acts.some(({ type }) => type === 'added')

export const announcedWords = ({
  acts = [],
  title,
  moved,
  text,
}: MinutesItem): { title: string; text: string } =>
  acts.find((act) => act.type === 'reworded') ?? { title, text: moved ?? text }

/** Without their numbers, bullets and closing marks. */
const sentencesIn = (text: string): string[] =>
  text
    .replace(/^ *(?:\(?(?:\d{1,2}|[a-z])[.)]|[-*•])\s/gm, '')
    .split(/[.;](?:\s|$)|\n/)
    .map((sentence) => sentence.trim())
    .filter(Boolean)

/** Only whole sentences count, in their order: a part of one can say the opposite. */
export function isClauseOf(parent: MinutesItem, words: string): boolean {
  const linesOf = (text: string): string => `\n${sentencesIn(text).join('\n')}\n`
  return sentencesIn(words).length > 0 && linesOf(announcedWords(parent).text).includes(linesOf(words))
}

/** Whether a question goes beyond the announced items. One on a late item does not: that item is marked itself. */
function isBeyondAgenda(
  items: readonly MinutesItem[],
  { item: id, question, decision }: MinutesPoll,
  isOnWhole: boolean,
): boolean {
  if (!decision || decision.items) return false
  const announced = items.filter((one) => one.label !== '' && !isLate(one))
  const ownWords = (decision.wordings ?? [decision.text ?? '']).filter(Boolean)
  const staysWithin = (item: MinutesItem): boolean =>
    ownWords.length > 0
      ? ownWords.every((words) => isClauseOf(item, words))
      : isSameQuestion(announcedWords(item).title, question, null) || isClauseOf(item, question)
  if (id === null) return announced.length > 0 && !announced.some(staysWithin)
  const item = announced.find((one) => one.id === id)
  if (!item || item.kind === 'amendment') return false
  // An item without a text to decide announces only a subject, and "Any other business" not even that.
  if (proposedText(item) === undefined)
    return item.kind !== 'motion' && item.kind !== 'election' && isLastBusiness(item.title)
  const namesWords = decision.text !== undefined || decision.wordings !== undefined
  return namesWords && !isOnWhole && decision.text !== item.text && !staysWithin(item)
}

/** This is sealed with the facts, so that minutes which were signed without such marks never gain one. */
export function findUnannounced(
  meeting: Pick<MinutesFacts, 'items' | 'polls' | 'standings'>,
): Pick<MinutesFacts, 'unannounced'> {
  const { items, polls } = meeting
  const onWhole = pollsOnWhole(meeting)
  const unannounced = polls
    .filter((poll) => isBeyondAgenda(items, poll, onWhole.has(poll)))
    .map(({ id }) => id)
  return unannounced.length > 0 ? { unannounced } : {}
}
