import { finalCensus } from '../../../meeting/voting/verdict.ts'
import type { Item } from '../live/assembly/items.ts'
import type { Result } from '../live/protocol.ts'

/** A vote without a quorum leaves an earlier one standing, which the item's outcome then goes by. */
export function isOutranked(result: Result, agenda: readonly Item[]): boolean {
  const { census, purpose, item, items, outcome, repeats } = result
  if (finalCensus(census, outcome)?.quorate !== false || purpose === 'side') return false
  const id = items ? items[outcome?.winner ?? 0] : item
  const { verdict, isDeclared, lacksQuorum } = agenda.find((one) => one.id === id)?.outcome ?? {}
  if (!purpose) return Boolean(repeats && isDeclared && !lacksQuorum)
  if (outcome?.carried === null) return false
  return verdict === 'voted' || verdict === (outcome?.carried ? 'rejected' : 'carried')
}
