// What the minutes say of tasks, and of other items that stay open.

import type { MinutesFacts, MinutesItem } from '../../minutes/facts.ts'
import { motionsAbove, rivalsOf } from '../../parts/agenda/standing/relations.ts'
import { descendantsOf } from '../../parts/agenda/tree.ts'
import { formatsOf } from '../record/formats.ts'
import { type Block, lines, withFullStop, written } from './block.ts'
import { isFirstReading, isLeftUndecided, itemsToReadAgain } from './decisions.ts'
import { isPutIn } from './joint.ts'
import { hasLostToRival } from './titles.ts'
import { standing, type Vote } from './votes.ts'
import type { MinutesTexts } from './wording.ts'

function ownerAndDay({ followUp }: MinutesItem, t: MinutesTexts): string {
  const { owner, due } = followUp ?? {}
  return [owner, due && t('open.due', { day: formatsOf(t).date(due) })].filter(Boolean).join(', ')
}

export function taskBlocks(task: MinutesItem, t: MinutesTexts): Block[] {
  const { title, text, notes, state, followUp } = task
  const status = state === 'withdrawn' ? 'dropped' : followUp?.status === 'done' ? 'done' : 'toDo'
  return [
    {
      type: 'text',
      label: t(`open.${status}`),
      pieces: [{ text: withFullStop(title), mark: 'same' }],
      aside: ownerAndDay(task, t),
    },
    ...written(t('notes'), [text, notes].filter(Boolean).join('\n')),
  ]
}

/** A second reading of other words shows those of the first. */
export function originBlocks({ origin, text }: MinutesItem, t: MinutesTexts): Block[] {
  if (!origin) return []
  const { meeting, carried } = origin
  return [
    ...lines([t(carried === undefined ? 'open.from' : 'open.secondFrom', { meeting })]),
    ...written(t('open.firstWords'), carried === text ? '' : (carried ?? '')),
  ]
}

/** Amendments and clauses fall with their motion. Other sub-items are decisions of their own. */
function hasDecisionBelow({ items }: MinutesFacts, { id }: MinutesItem, votes: readonly Vote[]): boolean {
  const below = descendantsOf(items, id).filter(({ kind }) => kind !== 'amendment')
  return votes.some(
    ({ item, isOnWhole, carriedItems, whole }) =>
      !whole && below.some((one) => (isOnWhole && one === item) || carriedItems.includes(one)),
  )
}

/** What became of an item that no vote has decided. */
function undecidedTexts(
  facts: MinutesFacts,
  item: MinutesItem,
  votes: readonly Vote[],
  t: MinutesTexts,
): string[] {
  const { id, state, label, kind } = item
  const isCountered = !item.wasHeading && rivalsOf(facts.items, item).length > 0
  if (state === 'withdrawn' && !isCountered && hasDecisionBelow(facts, item, votes))
    return [t('restWithdrawn')]
  if (state === 'withdrawn' && item.hasFallen)
    return [t(item.numbers === undefined ? 'overtaken.fell' : 'overtaken.paragraph')]
  // The form that names the next meeting leaves a follow-up. A plain postponement does not.
  if (state === 'postponed' && item.followUp) return [t('postponed.next')]
  if (state === 'postponed' || state === 'withdrawn') return [t(label === '' ? 'declined' : state)]
  const isForVote = kind === 'motion' || kind === 'amendment' || kind === 'election'
  if (facts.finished !== null && isLeftUndecided(facts, item)) return [t('notDecided')]
  if (facts.finished === null || !isForVote) return []
  const above = motionsAbove(facts.items, item)
  const isInWhole = ({ poll, item: voted, isOnWhole }: Vote): boolean =>
    isOnWhole && poll.decision?.purpose !== undefined && above.some((one) => one === voted)
  if (kind === 'motion' && votes.some(isInWhole)) return []
  const hadVote = standing(votes).some((vote) => vote.poll.item === id || isPutIn(vote, item))
  if (isCountered && !hadVote && hasLostToRival(facts, item, votes)) return [t('lostToRival')]
  const parts = descendantsOf(facts.items, id).filter((one) => one.kind === kind)
  const wasPut = (vote: Vote): boolean =>
    vote.poll.item === id ||
    parts.some((part) => part.id === vote.item?.id) ||
    (isPutIn(vote, item) && !vote.poll.annulled && Boolean(vote.poll.decision?.outcome))
  return votes.some(wasPut) ? [] : [t('noVote')]
}

/** Whether an item was put off, withdrawn or passed over, and who looks after it. */
export function fateBlocks(
  facts: MinutesFacts,
  item: MinutesItem,
  votes: readonly Vote[],
  t: MinutesTexts,
): Block[] {
  const isToReadAgain = votes.some(
    (vote) => (vote.item === item && isFirstReading(vote)) || itemsToReadAgain(vote).includes(item),
  )
  return [...lines(undecidedTexts(facts, item, votes, t)), ...followUpBlocks(item, isToReadAgain, t)]
}

/** `isToReadAgain`: a vote that needs a second meeting stands. */
function followUpBlocks(item: MinutesItem, isToReadAgain: boolean, t: MinutesTexts): Block[] {
  const status = item.followUp?.status
  const isOpen = isToReadAgain || status === 'open' || item.state === 'postponed'
  return [
    ...(isToReadAgain ? [{ type: 'lines', look: 'result', texts: [t('open.reading')] } satisfies Block] : []),
    ...lines(status === 'open' ? [t('open.stays', { title: item.title })] : []),
    ...lines(status === 'done' && !isOpen ? [t('open.closed')] : []),
    ...written(t('open.toDo'), isOpen ? ownerAndDay(item, t) : ''),
  ]
}
