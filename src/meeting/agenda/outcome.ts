import type { ItemOutcome } from './data.ts'
import type { Count } from './types.ts'

/**
 * What an item has come to after one more count. An election keeps whoever was elected before and is not on this paper:
 * a run-off fills the seats that were left, whereas a repeat replaces the result.
 */
export function outcomeAfter(
  before: ItemOutcome | undefined,
  { kind, answers, carried, winner, elected }: Count,
): ItemOutcome {
  const namesOf = (indexes: readonly number[]): string[] => indexes.flatMap((index) => answers[index] ?? [])
  if (kind === 'election') {
    const earlier = before?.verdict === 'elected' ? before.names : []
    const names = [...earlier.filter((name) => !answers.includes(name)), ...namesOf(elected ?? [])]
    return { verdict: names.length > 0 ? 'elected' : 'undecided', names }
  }
  if (carried === null) return { verdict: 'tied', names: [] }
  if (kind === 'motion') return { verdict: carried ? 'carried' : 'rejected', names: [] }
  return carried && winner !== null
    ? { verdict: 'chosen', names: namesOf([winner]) }
    : { verdict: 'undecided', names: [] }
}
