// Which items the body's next meeting is offered. Pages import this file.

import type { ItemData } from './data.ts'
import { rivalsOf } from './standing/relations.ts'

export type OpenReason = 'task' | 'postponed' | 'reading'

/** An amendment goes with its motion, and an item without a number was never on the agenda. */
export const canStayOpen = ({ label, kind, state }: ItemData): boolean =>
  label !== '' && kind !== 'amendment' && state !== 'withdrawn'

export const canBeReadAgain = ({ outcome, approves }: ItemData): boolean =>
  approves === undefined && (outcome?.verdict === 'carried' || outcome?.verdict === 'chosen')

/** Why this meeting has kept an item open; null if it has not. */
export function keptOpenAs(item: ItemData): OpenReason | null {
  const status = item.followUp?.status
  if (!canStayOpen(item)) return null
  if (item.isTask) return status === 'done' ? null : 'task'
  if (status === 'reading' && canBeReadAgain(item)) return 'reading'
  return status === 'open' || item.state === 'postponed' ? 'postponed' : null
}

function isDealtWith(item: ItemData, agenda: readonly ItemData[]): boolean {
  const { id, kind, state, voted, outcome, followUp } = item
  if (followUp?.status === 'done') return true
  if (rivalsOf(agenda, item).some((rival) => rival.outcome?.verdict === 'carried')) return true
  if (voted) return outcome?.verdict !== 'undecided' && outcome?.verdict !== 'tied'
  const isTakenInParts = agenda.some(
    (one) => one.parent === id && one.kind === kind && one.voted && !one.outcome?.whole,
  )
  return state === 'done' && (isTakenInParts || (kind !== 'motion' && kind !== 'election'))
}

/** What was taken up from an earlier meeting stays open without a word, until it is dealt with. */
export const isStillOpen = (item: ItemData, agenda: readonly ItemData[]): boolean =>
  keptOpenAs(item) !== null || (item.origin !== undefined && canStayOpen(item) && !isDealtWith(item, agenda))
