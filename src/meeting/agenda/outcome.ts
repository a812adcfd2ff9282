import type { Candidate, ItemOutcome } from './data.ts'
import type { Count } from './types.ts'
import { verdictOf } from '../voting/verdict.ts'

/**
 * What an item has come to after one more count. An election keeps whoever was elected before and is not on this paper:
 * a run-off fills the seats that were left, whereas a repeat replaces the result.
 */
export function outcomeAfter(
  before: ItemOutcome | undefined,
  { kind, answers, carried, winner, elected }: Count,
): ItemOutcome {
  const namesOf = (indexes: readonly number[]): string[] => indexes.flatMap((index) => answers[index] ?? [])
  const verdict = verdictOf({ kind }, { carried, winner, ...(elected && { election: { elected } }) })
  switch (verdict.type) {
    case 'elected': {
      const earlier = before?.verdict === 'elected' ? before.names : []
      const names = [...earlier.filter((name) => !answers.includes(name)), ...namesOf(verdict.names)]
      return { verdict: names.length > 0 ? 'elected' : 'undecided', names }
    }
    case 'chosen':
      return { verdict: 'chosen', names: namesOf([verdict.answer]) }
    case 'none':
      return { verdict: 'undecided', names: [] }
    case 'assented':
      return { verdict: 'carried', names: [] }
    case 'carried':
    case 'rejected':
    case 'tied':
      return { verdict: verdict.type, names: [] }
  }
}

/** Whoever has declined their election holds no seat. */
export function lessDeclined(outcome: ItemOutcome, candidates: readonly Candidate[]): ItemOutcome {
  if (outcome.verdict !== 'elected') return outcome
  const declined = candidates.flatMap(({ name, accepts }) => (accepts === false ? [name] : []))
  const names = outcome.names.filter((name) => !declined.includes(name))
  return { verdict: names.length > 0 ? 'elected' : 'undecided', names }
}
