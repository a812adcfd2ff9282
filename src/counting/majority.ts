/** A share, as numerator and denominator. With `atLeast`, reaching it is enough; otherwise it must be exceeded. */
type Share = Readonly<{ need: readonly [number, number]; atLeast: boolean }>

/** Each vote counts once, or with its weight. */
export type Measure = 'heads' | 'shares'

/** A share of `base`, by default in heads. */
type Threshold = Share & Readonly<{ base: 'decided' | 'cast' | 'present' | 'entitled'; by?: Measure }>

/** One or two thresholds, of which the first can be tied. `minimum` is a share of all entitled members who must vote yes. */
export type Majority = Threshold &
  Readonly<{
    and?: Threshold | undefined
    tie: 'fails' | 'chair' | 'lot'
    minimum?: Share | null | undefined
  }>

/** The totals against which votes are counted. */
export type Basis = Readonly<{ electors: bigint; entitled: bigint }>

/** The votes on one proposal, in one measure. `silent` are abstentions and blank papers. */
export type Votes = Basis & Readonly<{ yes: bigint; no: bigint; silent: bigint }>

function leastOf(of: bigint, { need, atLeast }: Share): bigint {
  const [part, whole] = [of * BigInt(need[0]), BigInt(need[1])]
  return atLeast ? (part + whole - 1n) / whole : part / whole + 1n
}

/** The smallest number that reaches this share of `of`. */
export const neededOf = (of: number, share: Share): number => Number(leastOf(BigInt(of), share))

/** How a proposal has fared at a threshold. The amounts are in its measure. */
export type Fared = Required<Threshold> & Readonly<{ yes: bigint; of: bigint; needed: bigint; met: boolean }>

/** No votes suffice if the base is zero. */
function faredAt({ base, need, atLeast, by = 'heads' }: Threshold, votes: Votes): Fared {
  const { yes, no, silent, electors, entitled } = votes
  const of = { decided: yes + no, cast: yes + no + silent, present: electors, entitled }[base]
  const needed = leastOf(of, { need, atLeast })
  return { by, base, need, atLeast, yes, of, needed, met: of > 0n && yes >= needed }
}

/** `of` and `needed` are heads. `needed` is 0 if shares decide. */
export type Decided = {
  /** Null while a tie awaits a decision. */
  carried: boolean | null
  tied: boolean
  of: number
  needed: number
  minimum: { needed: number; met: boolean } | null
  thresholds: Fared[]
}

/**
 * What is a tie. `deciding`: one more vote would carry or elect. `level`: the votes are equal, however far they are
 * from the majority. Nothing is decided by `level`; it serves to check the outcomes of `plenum-minutes-1`.
 */
export type Ties = 'deciding' | 'level'

/** Whether the votes are exactly the share of those cast that the first threshold has to exceed, and all else is met. */
export function lacksOneVote({
  thresholds: [first, ...others],
  minimum,
}: Pick<Decided, 'thresholds' | 'minimum'>): boolean {
  if (first?.base !== 'decided' && first?.base !== 'cast') return false
  const isOnIt = first.yes * BigInt(first.need[1]) === first.of * BigInt(first.need[0])
  return isOnIt && others.every(({ met }) => met) && minimum?.met !== false
}

/**
 * Decides a proposal by its majority; without one, any vote for it is enough. If more than half is required, exactly
 * half is a tie: the chair or a lot breaks it if the rules say so, and otherwise the proposal fails. Where abstentions
 * count, they weigh as a no does, in a tie too: otherwise a member could help a motion by voting against it.
 */
export function judge(
  majority: Majority | null,
  votesIn: (measure: Measure) => Votes,
  ties: Ties = 'deciding',
): Decided {
  const heads = votesIn('heads')
  if (!majority) {
    const of = Number(heads.yes + heads.no)
    return { carried: heads.yes > 0n, tied: false, of, needed: 1, minimum: null, thresholds: [] }
  }
  const { base, need, by = 'heads', and, tie } = majority
  const first = faredAt(majority, votesIn(by))
  const thresholds = and ? [first, faredAt(and, votesIn(and.by ?? 'heads'))] : [first]
  const least = majority.minimum && faredAt({ ...majority.minimum, base: 'entitled' }, heads)
  const minimum = least ? { needed: Number(least.needed), met: least.met } : null
  const isCarried = thresholds.every(({ met }) => met) && minimum?.met !== false
  const isEven =
    ties === 'level'
      ? heads.yes === heads.no && (base === 'decided' || base === 'cast') && minimum?.met !== false
      : lacksOneVote({ thresholds, minimum })
  const tied = !isCarried && isEven && need[0] * 2 === need[1] && first.yes > 0n && tie !== 'fails'
  return {
    carried: tied ? null : isCarried,
    tied,
    of: Number(faredAt(majority, heads).of),
    needed: by === 'heads' ? Number(first.needed) : 0,
    minimum,
    thresholds,
  }
}
