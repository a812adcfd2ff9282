// Which votes an act can have affected.

import type { MinutesFacts, MinutesItem, MinutesPoll } from '../../../minutes/facts.ts'
import { announcedWords } from '../../../minutes/announced-words.ts'
import { allClausesOf } from '../../../parts/agenda/standing/relations.ts'
import { amendedMotion, ancestorsOf } from '../../../parts/agenda/tree.ts'
import { needsWeights } from '../../../voting/needed.ts'
import type { Touch } from './touch.ts'

/** The items whose words a poll puts. An amendment is no part of its motion. */
export function itemsOf({ items }: MinutesFacts, { item, decision }: MinutesPoll): MinutesItem[] {
  const own = items.filter(({ id }) => id === item || decision?.items?.includes(id))
  // Only a vote that names its purpose includes its clauses, and none did before 0.6.0.
  const clauses =
    decision?.purpose === 'motion' && !decision.items ? own.flatMap((one) => allClausesOf(items, one)) : []
  return [
    ...own.flatMap((one) => (one.kind === 'amendment' ? one : [one, ...ancestorsOf(items, one)])),
    ...clauses,
  ]
}

/** Incidents name an item by the title that it had then. */
export const titlesOf = (facts: MinutesFacts, poll: MinutesPoll): string[] => [
  poll.question,
  ...itemsOf(facts, poll).flatMap((item) => [item.title, announcedWords(item).title]),
]

/** Whether `other` has put the same item as `poll`, an amendment to it, or the same question outside the agenda. */
export function isOnSameMatter({ items }: MinutesFacts, poll: MinutesPoll, other: MinutesPoll): boolean {
  const idsOf = ({ item, decision }: MinutesPoll): readonly number[] =>
    decision?.items ?? (item === null ? [] : [item])
  if (poll.item === null || other.item === null) return poll.question === other.question
  const own = new Set<number | null>(idsOf(poll))
  return idsOf(other).some((id) => own.has(id) || own.has(amendedMotion(items.find((one) => one.id === id))))
}

export const usesWeights = ({ decision }: MinutesPoll): boolean =>
  decision !== undefined && (needsWeights(decision) || decision.census.shares?.quorum !== undefined)

/** Whether a touch came in time for this poll, and concerns its question. */
export function reaching(facts: MinutesFacts, poll: MinutesPoll): (touch: Touch) => boolean {
  const ids = itemsOf(facts, poll).map(({ id }) => id)
  const ownTitles = titlesOf(facts, poll)
  const end = facts.long || !poll.ended ? Infinity : Date.parse(poll.ended)
  const inAdvance = new Set(poll.advance?.voters)
  const isWeighed = usesWeights(poll)
  return ({ kind, member = NaN, at, items, titles, number }) =>
    (at === undefined || end === Infinity || Date.parse(at) <= end) &&
    (items?.some((id) => ids.includes(id)) ?? true) &&
    (titles?.some((title) => ownTitles.includes(title)) ?? true) &&
    (number === undefined || number === poll.decision?.number) &&
    (kind !== 'reweighed' || isWeighed) &&
    (kind !== 'paper' || facts.long !== undefined || inAdvance.has(member)) &&
    (kind !== 'advanceDropped' || !inAdvance.has(member))
}
