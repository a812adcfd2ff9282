// Tells the reader what members could not know from the agenda at the opening.

import type { MinutesItem } from '../../minutes/facts.ts'
import { ancestorsOf } from '../../parts/agenda/tree.ts'
import { proposedText } from '../../voting/words.ts'
import { type Block, lines, written } from './block.ts'
import { isPutIn } from './joint.ts'
import { subjectOf, type Vote } from './votes.ts'
import type { MinutesTexts } from './wording.ts'

const isLate = ({ acts = [] }: MinutesItem): boolean => acts.some(({ type }) => type === 'added')

const announcedWords = ({ acts = [], title, moved, text }: MinutesItem): { title: string; text: string } =>
  acts.find((act) => act.type === 'reworded') ?? { title, text: moved ?? text }

/** Without their numbers, bullets and closing marks. */
const sentencesIn = (text: string): string[] =>
  text
    .replace(/^ *(?:\(?(?:\d{1,2}|[a-z])[.)]|[-*•])\s/gm, '')
    .split(/[.;](?:\s|$)|\n/)
    .map((sentence) => sentence.trim())
    .filter(Boolean)

/** Only whole sentences count, in their order: a part of one can say the opposite. */
function isClauseOf(parent: MinutesItem, words: string): boolean {
  const linesOf = (text: string): string => `\n${sentencesIn(text).join('\n')}\n`
  return sentencesIn(words).length > 0 && linesOf(announcedWords(parent).text).includes(linesOf(words))
}

/** A late sub-item needs no notice if it decides nothing, as a task or a report, or only a clause of an announced motion. */
function lateTexts(
  items: readonly MinutesItem[],
  item: MinutesItem,
  votes: readonly Vote[],
  t: MinutesTexts,
): string[] {
  const above = ancestorsOf(items, item)
  const own = votes.filter(({ poll }) => poll.item === item.id && poll.decision)
  const decides =
    item.kind === 'motion' ||
    item.kind === 'election' ||
    own.length > 0 ||
    votes.some((vote) => isPutIn(vote, item))
  if (above.length > 0 && !decides) return []
  const announced = above.find((one) => !isLate(one))
  if (!announced) return [t('late.item')]
  // Without a text, it is the question that is decided.
  const putsOwnWords = (vote: Vote): boolean =>
    vote.isOnWhole && (proposedText(item) !== undefined || subjectOf(vote) === item.title)
  const isClause =
    announced.kind === 'motion' &&
    isClauseOf(announced, proposedText(item) ?? item.title) &&
    own.every((vote) => putsOwnWords(vote) || vote.poll.annulled || !vote.poll.decision?.outcome)
  return isClause ? [] : [t('late.subItem', { label: announced.label })]
}

export function announcement(
  items: readonly MinutesItem[],
  item: MinutesItem,
  votes: readonly Vote[],
  t: MinutesTexts,
): Block[] {
  if (isLate(item)) return lines(lateTexts(items, item, votes, t))
  const { title, text } = announcedWords(item)
  return [
    ...([item.title, item.movedTitle].includes(title) ? [] : written(t('late.title'), title)),
    ...([item.text, item.moved].includes(text) ? [] : written(t('late.text'), text)),
  ]
}
