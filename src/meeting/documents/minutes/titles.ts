// The titles that may stand above a decision. A motion can fall after a decision under it, so this goes by the meeting's end.

import { isShortFor } from '../../../edge/text/shortened.ts'
import type { MinutesFacts, MinutesItem } from '../../minutes/facts.ts'
import type { ItemOutcome } from '../../parts/agenda/data.ts'
import { rivalsOf } from '../../parts/agenda/standing/relations.ts'
import { replacesTitle } from '../../parts/agenda/standing/titles.ts'
import { headingsOf, isTitledByWording, isTitleVoid, topicsOf } from '../../parts/agenda/standing/wording.ts'
import { amendedMotion, ancestorsOf } from '../../parts/agenda/tree.ts'
import { itemAsPut, standing, subjectOf, type Vote } from './votes.ts'
import type { MinutesTexts } from './wording.ts'

type DecidedItem = MinutesItem & { outcome?: ItemOutcome }

/** Here a motion that was put and not carried counts as rejected. */
function withOutcome(item: MinutesItem, votes: readonly Vote[]): DecidedItem {
  const puts = ({ poll, item: own, isOnWhole }: Vote): boolean =>
    isOnWhole ? own?.id === item.id : poll.decision?.items?.includes(item.id) === true
  const vote = standing(votes).findLast((one) => puts(one) && one.poll.decision?.outcome && !one.yieldsTo)
  if (!vote) return item
  const { outcome, text, purpose } = vote.poll.decision ?? {}
  const isCarried = vote.isOnWhole ? outcome?.carried : vote.carriedItems.some(({ id }) => id === item.id)
  const words = vote.isOnWhole && purpose && (text || subjectOf(vote))
  return {
    ...item,
    outcome: { verdict: isCarried ? 'carried' : 'rejected', names: [], ...(words && { words }) },
  }
}

/** The items on which it depends whether the titles of these are void, with their outcomes. */
function withRivals(
  { items }: MinutesFacts,
  own: readonly MinutesItem[],
  votes: readonly Vote[],
): DecidedItem[] {
  const related = own.flatMap((item) => [item, ...ancestorsOf(items, item), ...rivalsOf(items, item)])
  return [...new Set(related)].map((item) => withOutcome(item, votes))
}

export const hasVoidTitle = (facts: MinutesFacts, item: MinutesItem, votes: readonly Vote[]): boolean =>
  isTitledByWording(item) && isTitleVoid(withRivals(facts, [item], votes), withOutcome(item, votes))

export const hasLostToRival = ({ items }: MinutesFacts, item: MinutesItem, votes: readonly Vote[]): boolean =>
  rivalsOf(items, item).some((rival) => withOutcome(rival, votes).outcome?.verdict === 'carried')

/** The headings that name a decision on an item, from the top. Mere topics stay as they were when `vote` put it. */
export function headingsAbove(
  facts: MinutesFacts,
  item: MinutesItem,
  votes: readonly Vote[],
  vote?: Vote,
): string[] {
  const above = ancestorsOf(facts.items, item)
  const stored = vote?.poll.decision?.subjects?.find(({ id }) => id === item.id)?.headings
  const asPut = (one: DecidedItem): DecidedItem => (vote && stored ? itemAsPut(vote, one) : one)
  if (above.some(isTitledByWording)) return topicsOf(withRivals(facts, above, votes).map(asPut), item)
  return stored ?? headingsOf(facts.items, item)
}

/** Whether a vote has put a motion after a carried amendment, which may have outdated its title. */
export const isOnAmended = ({ item, isOnWhole }: Vote, votes: readonly Vote[]): boolean =>
  isOnWhole &&
  standing(votes).some((one) => amendedMotion(one.item) === item?.id && one.poll.decision?.outcome?.carried)

/** The question with which the chair has put an amended motion, unless it has that motion's title. */
export function questionOnAmended(item: MinutesItem, votes: readonly Vote[]): string {
  const vote = standing(votes).findLast((one) => one.item === item && isOnAmended(one, votes))
  if (!vote) return ''
  const asPut = itemAsPut(vote, item)
  const question = subjectOf({ poll: vote.poll, item: asPut })
  return question.toLowerCase().includes(asPut.title.toLowerCase()) || isShortFor(question, asPut.title)
    ? ''
    : question
}

/** A motion that was put or carried in other words is headed by those, and quotes its title. */
export function decidedTitle(
  facts: MinutesFacts,
  item: MinutesItem,
  votes: readonly Vote[],
  t: MinutesTexts,
): string {
  const { id, kind, title, text } = item
  const isRestated = facts.restated?.changes.some((one) => one.field === 'title' && one.id === id)
  const question = questionOnAmended(item, votes)
  if (question !== '') return t('reworded', { label: title, text: question })
  if (kind !== 'motion' || text !== '' || isRestated) return title
  const { verdict, words = '' } = withOutcome(item, votes).outcome ?? {}
  return verdict === 'carried' && replacesTitle(words, title)
    ? t('reworded', { label: title, text: words })
    : title
}
