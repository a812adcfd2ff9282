import type { Candidate, ItemOutcome } from './data.ts'
import type { Count, Item } from './types.ts'
import { type Verdict, verdictOf } from '../../voting/verdict.ts'
import { isProposal, putsOtherWords } from '../../voting/words.ts'
import { carriesPlace } from './joint-words.ts'
import type { VoteStanding } from './standing/data.ts'
import { wordingOf } from './standing/wording.ts'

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

/** The counts that fill seats. One without a quorum leaves the declaration that it repeats, if that had one. */
export function standingElections(counts: readonly Count[] = []): Count[] {
  const elections = standing(counts).filter(({ kind, bloc }) => kind === 'election' || bloc)
  const yields = ({ lacks, repeats }: Count): boolean =>
    lacks !== undefined && elections.some((one) => one.poll === repeats && one.declared && !one.lacks)
  return elections.filter((count) => !yields(count))
}

/** The count that stands for an item. An election can have several, and so has none here. */
export const decidingCount = ({ counts, decidedBy: poll }: Item): Count | undefined =>
  counts?.find((count) => count.poll === poll)

export const isCarried = ({ decidedBy: poll, outcome }: Item): boolean =>
  poll !== undefined && (outcome?.verdict === 'carried' || outcome?.verdict === 'chosen')

/** A vote on several items, as if it had been on this one alone. */
function asOwnCount({ id }: Pick<Item, 'id'>, count: Count): Count {
  const carried = count.items?.includes(id) ? carriesPlace(count, count.items.indexOf(id)) : null
  return carried === null ? count : { ...count, kind: 'motion', carried, winner: null }
}

function wordsDecided(item: Item, count: Count): Pick<ItemOutcome, 'words'> {
  const { purpose, items, wordings, winner, text, question, kind } = count
  if (!purpose || items) return {}
  const words = kind === 'motion' ? text || question : wordings?.[winner ?? -1]
  return words && (wordings || words !== wordingOf(item)) ? { words } : {}
}

/** Whether a count is the last, or has elected somebody who was on none of the `later` papers. */
const stillCounts = (count: Count, later: readonly Count[]): boolean =>
  later.length === 0 ||
  electedBy(count).some((name) => later.every(({ bloc, answers }) => !(bloc ?? answers).includes(name)))

function outcomeOfAll(
  item: Pick<Item, 'id'>,
  deciding: readonly Count[],
  verdict: ItemOutcome['verdict'],
): ItemOutcome {
  const outcome = deciding
    .map((count) => asOwnCount(item, count))
    .reduce<ItemOutcome>(outcomeAfter, { verdict, names: [] })
  if (deciding.some((count, n) => count.lacks === 'quorum' && stillCounts(count, deciding.slice(n + 1))))
    outcome.lacksQuorum = true
  if (deciding.at(-1)?.declared?.result === 'accepted')
    return { ...outcome, isDeclared: true, isAccepted: true }
  return deciding.some(({ declared }) => declared) ? { ...outcome, isDeclared: true } : outcome
}

/** What an item has come to. `counts` are those that concern it, and `stands` is the one of them that stands. */
export function outcomeOf(
  item: Item,
  counts: readonly Count[],
  stands: VoteStanding | undefined,
): ItemOutcome {
  const count = counts.find(({ poll }) => poll === stands?.poll)
  const valid = standing(counts)
  const elections = standingElections(counts)
  if (elections.length > 0 && !(count && isProposal(item))) return outcomeOfAll(item, elections, 'voted')
  if (!count) {
    const amongSubItems = valid.filter(({ wordings, items }) => wordings && !items?.includes(item.id))
    const without = counts.at(-1)?.isStopped ? 'undecided' : 'annulled'
    return outcomeOfAll(item, amongSubItems.slice(-1), valid.length > 0 ? 'voted' : without)
  }
  const outcome = outcomeOfAll(item, [count], 'voted')
  return {
    ...outcome,
    ...(count.lacks === 'turnout' && { verdict: 'undecided' }),
    ...wordsDecided(item, count),
    ...(outcome.verdict === 'disposed' && count.declared?.words && { how: count.declared.words }),
    ...(stands?.whole && { whole: stands.whole }),
  }
}

/** Whether a count changes the motion of this amendment, as long as it stands. */
export const carriesAmendment = ({ text }: Item, count: Count): boolean =>
  count.carried === true && count.purpose !== 'side' && !putsOtherWords(count, text)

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

/** What a question that decides no item has come to. */
export function outcomeOfSideVote(count: Count): ItemOutcome {
  const { item, kind, text, wordings, winner, declared } = count
  const outcome = outcomeOfAll({ id: item }, [count], 'voted')
  const words = kind === 'motion' ? text : wordings?.[winner ?? -1]
  return {
    ...outcome,
    ...(count.lacks === 'turnout' && { verdict: 'undecided' }),
    ...(words && { words }),
    ...(outcome.verdict === 'disposed' && declared?.words && { how: declared.words }),
  }
}
