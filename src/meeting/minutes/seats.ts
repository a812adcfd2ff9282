// Checks who has taken the seats of winners who were passed over.

import { printable } from '../../edge/text/printable.ts'
import type { Happening } from '../incidents/kinds.ts'
import { holdersOf, isSeatChange, passingsOn } from '../voting/seats.ts'
import { type Counted, successionOf, withoutSeat } from '../voting/succession.ts'
import { canonical } from './canonical.ts'

/** Whether each change on an item follows from its count, and who holds its seats. Null if it has had no change. */
export function checkSeats(
  counted: Counted,
  item: number | null,
  incidents: readonly Happening[],
): [ok: boolean, text: string] | null {
  const changes = incidents.filter(isSeatChange).filter((one) => one.item === item)
  if (changes.length === 0) return null
  const isRight = changes.every((one, n) => {
    const earlier = passingsOn(item, changes.slice(0, n))
    if (one.type === 'reinstated') return earlier.at(-1)?.name === one.name
    const { name, successors, tied, lots, runOff } = one
    const found = one.hadNoSeat
      ? withoutSeat(counted, earlier, name)
      : successionOf(counted, earlier, name, (_, k) => lots[k], one)
    if (!found) return false
    // Earlier releases offered no run-off among the rest.
    if (runOff && canonical(runOff) !== canonical(found.runOff ?? null)) return false
    return canonical([found.successors, found.tied, found.lots]) === canonical([successors, tied, lots])
  })
  if (!isRight) return [false, 'a seat was not passed on by the rule']
  const names = holdersOf(counted.answers, counted.outcome, passingsOn(item, changes))
  return [
    true,
    `after passing over, the seats are held by ${names.map((name) => printable(name)).join(', ') || 'nobody'}`,
  ]
}
