import type { Item } from '../../live/assembly/items.ts'

// In which order an agenda is dealt with.

type Agenda = readonly Item[]

export const itemNow = (agenda: Agenda): Item | undefined => agenda.find(({ state }) => state === 'now')

export const itemWith = (agenda: Agenda, id: number | null | undefined): Item | undefined =>
  agenda.find((item) => item.id === id)

export const nameOf = ({ label, title }: Item): string => `${label} ${title}`.trim()

const isDropped = ({ state }: Item): boolean => state === 'withdrawn' || state === 'postponed'

/** A motion's amendments that have had no vote, members' that nobody has taken up among them. */
export const openAmendments = (agenda: Agenda, motion: Item): Item[] =>
  agenda.filter((item) => item.parent === motion.id && !item.voted && !isDropped(item))

/** The item that follows `now`. An amendment leads back to its motion, and the last item to those that were skipped. */
export function itemAfter(agenda: Agenda, now: Item | undefined): Item | undefined {
  const motion = itemWith(agenda, now?.parent)
  if (motion && !motion.voted && !isDropped(motion)) {
    const other = openAmendments(agenda, motion).find((item) => item !== now)
    return motion.amended ? motion : (other ?? motion)
  }
  const isToCome = ({ parent, state, proposed }: Item): boolean =>
    parent === null && state === 'planned' && !proposed
  const at = now ? agenda.indexOf(now) : -1
  return agenda.find((item, index) => index > at && isToCome(item)) ?? agenda.find(isToCome)
}

/** The items that were never begun, and those that were there to be decided and were not. */
export const leftOpen = (agenda: Agenda): Item[] =>
  agenda.filter((item) => {
    const { parent, proposed, state, kind, voted, outcome } = item
    if (parent !== null || proposed || isDropped(item)) return false
    if (outcome && voted) return outcome.verdict === 'tied' || outcome.verdict === 'undecided'
    return !voted && (state === 'planned' || kind === 'motion' || kind === 'election')
  })
