import type { Candidate, ItemOutcome } from './data.ts'
import type { Count, Item } from './types.ts'
import { type Verdict, verdictOf } from '../../voting/verdict.ts'
import { isProposal, putsOtherWords } from '../../voting/words.ts'
import { votesOnWhole } from '../../voting/item-votes.ts'

const decidedBy = ({ kind, bloc, carried, winner, elected, declared }: Count): Verdict =>
  verdictOf(
    { kind, bloc: bloc ?? undefined },
    { carried, winner, ...(declared && { declared }), ...(elected && { election: { elected } }) },
  )

/** Those whom one count has elected. */
export function electedBy(count: Count): readonly string[] {
  const verdict = decidedBy(count)
  if (verdict.type === 'bloc') return verdict.elected
  return verdict.type === 'elected' ? verdict.names.flatMap((index) => count.answers[index] ?? []) : []
}

export const standing = (counts: readonly Count[] = []): Count[] =>
  counts.filter(({ isAnnulled }) => !isAnnulled)

/** The counts that say what has become of an item. A side question does not. */
export function decidingCounts(item: Item, counts: readonly Count[]): Count[] {
  const elections = standing(counts).filter(({ kind, bloc }) => kind === 'election' || bloc)
  if (elections.length > 0 && !isProposal(item)) return elections
  const whole = votesOnWhole(item, counts)
  return standing(counts).filter((count) => whole.includes(count) || count.wordings)
}

/** What an item's counts, of which there is at least one, have come to. */
export function outcomeOf(item: Item, counts: readonly Count[]): ItemOutcome {
  const verdict = standing(counts).length > 0 ? 'voted' : 'annulled'
  const deciding = decidingCounts(item, counts)
  const outcome = deciding.reduce<ItemOutcome>(outcomeAfter, { verdict, names: [] })
  if (deciding.at(-1)?.declared?.result === 'accepted')
    return { ...outcome, isDeclared: true, isAccepted: true }
  return deciding.some(({ declared }) => declared) ? { ...outcome, isDeclared: true } : outcome
}

/** Whether a count changes the motion of this amendment. */
export const carriesAmendment = ({ text }: Item, count: Count): boolean =>
  count.carried === true && !putsOtherWords(count, text)

/**
 * What an item has come to after one more count. An election keeps whoever was elected before and is not on this paper:
 * a run-off fills the seats that were left, whereas a repeat replaces the result.
 */
function outcomeAfter(before: ItemOutcome, count: Count): ItemOutcome {
  const { answers, bloc } = count
  const verdict = decidedBy(count)
  switch (verdict.type) {
    case 'bloc':
    case 'elected': {
      const earlier = before.verdict === 'elected' ? before.names : []
      const names = [...earlier.filter((name) => !(bloc ?? answers).includes(name)), ...electedBy(count)]
      return { verdict: names.length > 0 ? 'elected' : 'undecided', names }
    }
    case 'chosen':
      return { verdict: 'chosen', names: answers.slice(verdict.answer, verdict.answer + 1) }
    case 'none':
      return { verdict: 'undecided', names: [] }
    case 'assented':
      return { verdict: 'carried', names: [] }
    case 'carried':
    case 'rejected':
    case 'tied':
    case 'disposed':
    case 'annulled':
      return { verdict: verdict.type, names: [] }
  }
}

/** Whoever has declined their election holds no seat. */
export function lessDeclined(outcome: ItemOutcome, candidates: readonly Candidate[]): ItemOutcome {
  if (outcome.verdict !== 'elected') return outcome
  const declined = candidates.flatMap(({ name, accepts }) => (accepts === false ? [name] : []))
  const names = outcome.names.filter((name) => !declined.includes(name))
  return { ...outcome, verdict: names.length > 0 ? 'elected' : 'undecided', names }
}
