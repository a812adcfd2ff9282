import type { Rejection } from '../../../hub/rejection.ts'
import { type SystemLine, systemLine } from '../../model/lines.ts'
import type { InAssembly } from '../../model/view.ts'
import { refuse } from '../../model/rejections.ts'
import type { Candidate } from './data.ts'
import { itemData, itemOf, noItem, underVote } from './items.ts'
import { electedBy, standingElections } from './outcome.ts'
import type { Acceptance, Agenda, Item } from './types.ts'
import { namesOn } from '../../voting/marks.ts'
import { type Passed, seatHolders } from '../../voting/seats.ts'
import { successionOf } from '../../voting/succession.ts'

const notElected = refuse('notElected')

/** Who would take the seats that were declined in the last count. A tie is left to the meeting. */
function nextInLine(result: InAssembly['result'], candidates: readonly Candidate[]): string[] {
  const { outcome, census, majority = null, barred = [] } = result ?? {}
  if (!result || !outcome || outcome.declared || !census) return []
  const passed: Passed[] = []
  for (const { name } of candidates.filter(({ accepts }) => accepts === false)) {
    const found = successionOf({ ...result, outcome, census, majority, barred }, passed, name)
    if (found) passed.push({ ...found, name })
  }
  return seatHolders([], passed)
}

/** Whether somebody has declined, and others hold all the seats. Their own count may have had more than were prepared. */
function hasLostSeat(item: Item, name: string): boolean {
  const { seats = 1, outcome, candidates } = itemData(item)
  const elected =
    standingElections(item.counts)
      .map(electedBy)
      .findLast((names) => names.includes(name)) ?? []
  const isFull = (outcome?.names.length ?? 0) >= Math.max(seats, elected.length)
  return isFull && candidates.some((one) => one.name === name && one.accepts === false)
}

/** Records whether somebody who was elected accepts. An answer can be corrected, until the seat is filled again. */
export function recordAcceptance(
  { assembly, poll, result }: InAssembly,
  { item: id, name, accepts }: Acceptance,
): { agenda: Agenda; lines: SystemLine[] } | Rejection {
  const { agenda } = assembly.parts
  const item = itemOf(agenda, id)
  if (!item) return noItem
  if (item.outcome?.verdict !== 'elected' || !item.outcome.names.includes(name)) return notElected
  if (poll?.item === id) return underVote
  if (item.candidates.some((one) => one.name === name && one.accepts === accepts))
    return { agenda, lines: [] }
  if (hasLostSeat(item, name)) return notElected
  // An item with candidates takes no other names on its paper, so all who were on it become candidates.
  const paper = item.candidates.length === 0 && result?.item === id ? (result.bloc ?? namesOn(result)) : []
  const added = Array.from(new Set([...paper, name]))
    .filter((one) => !item.candidates.some((known) => known.name === one))
    .map((one): Candidate => ({ user: null, name: one, stands: true }))
  const answered = [...item.candidates, ...added].map((one) =>
    one.name === name ? { ...one, accepts } : one,
  )
  const next = result?.item === id ? nextInLine(result, answered) : []
  const candidates = answered.map((known): Candidate => {
    const { isNext: _, ...one } = known
    return next.includes(one.name) ? { ...one, isNext: true } : one
  })
  return {
    agenda: agenda.map((one) => (one === item ? { ...one, candidates } : one)),
    lines: [systemLine(accepts ? 'acceptsElection' : 'declinesElection', { name, item: item.label })],
  }
}
