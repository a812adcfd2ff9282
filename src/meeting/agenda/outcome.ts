import type { Candidate, ItemOutcome } from './data.ts'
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

/** Whoever has declined their election holds no seat. */
export function lessDeclined(outcome: ItemOutcome, candidates: readonly Candidate[]): ItemOutcome {
  if (outcome.verdict !== 'elected') return outcome
  const declined = candidates.flatMap(({ name, accepts }) => (accepts === false ? [name] : []))
  const names = outcome.names.filter((name) => !declined.includes(name))
  return { verdict: names.length > 0 ? 'elected' : 'undecided', names }
}
