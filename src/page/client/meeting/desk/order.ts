import type { Item } from '../../live/assembly/items.ts'
import {
  amendedMotion,
  ancestorsOf,
  descendantsOf,
  isAmendment,
} from '../../../../meeting/parts/agenda/tree.ts'

// In which order an agenda is dealt with.

type Agenda = readonly Item[]

export const itemNow = (agenda: Agenda): Item | undefined => agenda.find(({ state }) => state === 'now')

export const itemWith = (agenda: Agenda, id: number | null | undefined): Item | undefined =>
  agenda.find((item) => item.id === id)

export const nameOf = ({ label, title }: Item): string => `${label} ${title}`.trim()

const isDropped = ({ state }: Item): boolean => state === 'withdrawn' || state === 'postponed'

/** A motion's amendments that have had no vote, members' that nobody has taken up among them. */
export const openAmendments = (agenda: Agenda, motion: Item): Item[] =>
  agenda.filter((item) => amendedMotion(item) === motion.id && !item.voted && !isDropped(item))

/** The clauses of a motion, or the offices of an election. They are put in its place. */
const partsOf = (agenda: Agenda, item: Item): Item[] =>
  descendantsOf(agenda, item.id).filter((one) => one.kind === item.kind && !one.proposed && !isDropped(one))

const awaitsVote = (agenda: Agenda, item: Item): boolean =>
  (item.kind === 'motion' || item.kind === 'election') &&
  !item.voted &&
  !partsOf(agenda, item).some(({ voted }) => voted)

/** A heading whose sub-items were all decided from above is dealt with too. */
function isAhead(agenda: Agenda, item: Item): boolean {
  if (isAmendment(item) || item.isTask || item.state !== 'planned' || item.proposed) return false
  if (item.parent === null) return true
  const below = descendantsOf(agenda, item.id).filter((one) => !isAmendment(one) && !isDropped(one))
  return !item.voted && (below.length === 0 || awaitsVote(agenda, item) || below.some(({ voted }) => !voted))
}

export const nextPartOf = (agenda: Agenda, item: Item): Item | undefined =>
  partsOf(agenda, item).some((one) => isAhead(agenda, one)) ? itemAfter(agenda, item) : undefined

/** The item that follows `now`. An amendment leads back to its motion, and the last item to those that were skipped. */
export function itemAfter(agenda: Agenda, now: Item | undefined): Item | undefined {
  const motion = itemWith(agenda, amendedMotion(now))
  if (motion && !motion.voted && !isDropped(motion)) {
    const other = openAmendments(agenda, motion).find((item) => item !== now)
    return motion.amended ? motion : (other ?? motion)
  }
  const above = ancestorsOf(agenda, now)
  const isToCome = (item: Item): boolean => isAhead(agenda, item) && !above.includes(item)
  // A sub-item of an amendment's motion may stand before that amendment.
  const from = motion ?? now
  const next = agenda.slice(from ? agenda.indexOf(from) + 1 : 0).find(isToCome)
  const left = above.filter((item) => item.state === 'planned' && !ancestorsOf(agenda, next).includes(item))
  return left.find((item) => awaitsVote(agenda, item)) ?? next ?? agenda.find(isToCome)
}

/** The items that were never begun, and those that were there to be decided and were not. */
export const leftOpen = (agenda: Agenda): Item[] =>
  agenda.filter((item) => {
    const { proposed, voted, outcome } = item
    if (isAmendment(item) || proposed || isDropped(item)) return false
    if (item.followUp?.status) return false
    if (outcome && voted) return outcome.verdict === 'tied' || outcome.verdict === 'undecided'
    const isBegun = descendantsOf(agenda, item.id).some(({ state }) => state === 'now' || state === 'done')
    return awaitsVote(agenda, item) || (!voted && !isBegun && isAhead(agenda, item))
  })
