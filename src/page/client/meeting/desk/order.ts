import { hasLostToRival, isHeading, isLeftUndecided, type Item } from '../../live/assembly/items.ts'
import { shownTitle } from '../../ballot/shown-title.ts'
import {
  amendedMotion,
  ancestorsOf,
  descendantsOf,
  isAmendment,
} from '../../../../meeting/parts/agenda/tree.ts'
import {
  clausesOf,
  motionsAbove,
  relationOf,
  wholeOf,
} from '../../../../meeting/parts/agenda/standing/relations.ts'
import { isRewritten } from '../../../../meeting/parts/agenda/standing/wording.ts'
import type { Result } from '../../live/protocol.ts'

// In which order an agenda is dealt with.

type Agenda = readonly Item[]

export const itemNow = (agenda: Agenda): Item | undefined => agenda.find(({ state }) => state === 'now')

export const itemWith = (agenda: Agenda, id: number | null | undefined): Item | undefined =>
  agenda.find((item) => item.id === id)

export const nameOf = (item: Item): string => `${item.label} ${shownTitle(item)}`.trim()

const isDropped = ({ state }: Item): boolean => state === 'withdrawn' || state === 'postponed'

/** A motion's amendments that have had no vote, members' that nobody has taken up among them. */
export const openAmendments = (agenda: Agenda, motion: Item): Item[] =>
  agenda.filter((item) => amendedMotion(item) === motion.id && !item.voted && !isDropped(item))

export const isSettled = (agenda: Agenda, item: Item): boolean => item.voted || hasLostToRival(agenda, item)

/** Whether the item's words are put after those of its clauses. */
export const hasClauses = (agenda: Agenda, item: Item): boolean =>
  clausesOf(agenda, item).some(({ proposed }) => !proposed)

/** The sub-items that are put in its place: an election's offices, or the motions under one that is only their heading. */
function partsOf(agenda: Agenda, item: Item): Item[] {
  const isPutItself = !item.separately && (!isHeading(item) || hasClauses(agenda, item))
  const below = isPutItself ? [] : descendantsOf(agenda, item.id)
  return below.filter((one) => one.kind === item.kind && !one.proposed && !isDropped(one))
}

/** Whether a motion has no text, and the further decisions under it are taken. Only the chair knows if it proposes anything itself. */
export function mayBeHeading(agenda: Agenda, item: Item): boolean {
  if (item.kind !== 'motion' || item.text !== '' || item.voted || hasClauses(agenda, item)) return false
  const further = agenda
    .filter((one) => one.parent === item.id && !one.proposed && !isDropped(one))
    .filter(
      (one) =>
        (one.kind === 'motion' || one.kind === 'election') && relationOf(agenda, one) === 'independent',
    )
  return further.length > 0 && further.every(({ voted }) => voted)
}

const awaitsVote = (agenda: Agenda, item: Item): boolean =>
  (item.kind === 'motion' || item.kind === 'election') &&
  !item.separately &&
  !isSettled(agenda, item) &&
  !partsOf(agenda, item).some(({ voted }) => voted)

/** A heading whose sub-items were all decided from above is dealt with too. */
function isAhead(agenda: Agenda, item: Item): boolean {
  if (isAmendment(item) || item.isTask || item.state !== 'planned' || item.proposed) return false
  if (hasLostToRival(agenda, item) || (wholeOf(agenda, item) && isRewritten(agenda, item))) return false
  const subItems = descendantsOf(agenda, item.id).filter((one) => !isAmendment(one))
  const below = subItems.filter((one) => !isDropped(one))
  // An item is closed with its last sub-item, and so stays planned if that one is dropped.
  const mayBeOver =
    subItems.some(isDropped) && (item.separately || [item, ...below].some(({ voted }) => voted))
  if (item.parent === null && !mayBeOver) return true
  const isOpenBelow = (below.length === 0 && !item.separately) || below.some((one) => !isSettled(agenda, one))
  return !item.voted && (isOpenBelow || awaitsVote(agenda, item))
}

export const nextClauseOf = (agenda: Agenda, motion: Item): Item | undefined =>
  clausesOf(agenda, motion).find((clause) => isAhead(agenda, clause))

/** The sub-item that comes before this item's own vote, or in its place. */
export const nextPartOf = (agenda: Agenda, item: Item): Item | undefined =>
  partsOf(agenda, item).some((one) => isAhead(agenda, one))
    ? itemAfter(agenda, item)
    : nextClauseOf(agenda, item)

/** The motions that stay undecided, though clauses of them were put, if the meeting goes from `now` to `next`. */
export function wholesLeft(agenda: Agenda, now: Item | undefined, next: Item): Item[] {
  const within = [next, ...ancestorsOf(agenda, next)]
  return [...(now ? [now] : []), ...ancestorsOf(agenda, now)].filter(
    (item) => isHalfDecided(agenda, item) && !within.includes(item),
  )
}

/** Whether an election is still to be held. A heading leaves that to its sub-items. */
export const awaitsElection = (agenda: Agenda, item: Item | undefined): item is Item =>
  item?.kind === 'election' && !item.voted && partsOf(agenda, item).length === 0

export const isHalfDecided = (agenda: Agenda, item: Item): boolean =>
  isLeftUndecided(agenda, item) && hasClauses(agenda, item)

/** The item that follows `now`. An amendment or the last clause leads back to its motion, and the last item to those that were skipped. */
export function itemAfter(agenda: Agenda, now: Item | undefined): Item | undefined {
  const motion = itemWith(agenda, amendedMotion(now))
  if (motion && !motion.voted && !isDropped(motion)) {
    const other = openAmendments(agenda, motion).find((item) => item !== now)
    return motion.amended ? motion : (other ?? motion)
  }
  const whole = now && wholeOf(agenda, motion ?? now)
  if (whole && awaitsVote(agenda, whole) && !isDropped(whole)) return nextClauseOf(agenda, whole) ?? whole
  const above = ancestorsOf(agenda, now)
  const isToCome = (item: Item): boolean =>
    isAhead(agenda, item) && !above.includes(item) && !motionsAbove(agenda, item).some((one) => one === now)
  // A sub-item of an amendment's motion may stand before that amendment.
  const from = motion ?? now
  const next = agenda.slice(from ? agenda.indexOf(from) + 1 : 0).find(isToCome)
  // Offices that are elected at one press, or whose seats are declined, are dealt with out of their order.
  const isOffice = (item: Item | undefined): boolean =>
    item?.kind === 'election' && item.parent !== null && item.parent === now?.parent
  const passed = isOffice(now) && !isOffice(next) && agenda.find((item) => isOffice(item) && isToCome(item))
  if (passed) return passed
  const left = above.filter((item) => item.state === 'planned' && !ancestorsOf(agenda, next).includes(item))
  return left.find((item) => awaitsVote(agenda, item)) ?? next ?? agenda.find(isToCome)
}

/** Where a result leads on to from its item. The agenda hears of it a moment later, so it is worked in here. */
export function itemAfterResult(agenda: Agenda, { item, items, purpose, outcome }: Result): Item | undefined {
  const decided = items ?? [item]
  const verdict = outcome?.carried ? 'carried' : 'rejected'
  const known = agenda.map((one): Item =>
    decided.includes(one.id) ? { ...one, voted: true, outcome: { verdict, names: [] } } : one,
  )
  const now = itemWith(known, item)
  return now && items && purpose === 'clause' ? nextClauseOf(known, now) : itemAfter(known, now)
}

/** The items that were never begun, and those that were there to be decided and were not. */
export const leftOpen = (agenda: Agenda): Item[] =>
  agenda.filter((item) => {
    const { proposed, voted, outcome } = item
    if (isAmendment(item) || proposed || isDropped(item)) return false
    // A clause is left open with its motion.
    if (item.followUp?.status || wholeOf(agenda, item) || hasLostToRival(agenda, item)) return false
    if (outcome && voted) return outcome.verdict === 'tied' || outcome.verdict === 'undecided'
    if (mayBeHeading(agenda, item) && item.state !== 'planned') return false
    const isBegun = descendantsOf(agenda, item.id).some(({ state }) => state === 'now' || state === 'done')
    return awaitsVote(agenda, item) || (!voted && !isBegun && !item.notes && isAhead(agenda, item))
  })
