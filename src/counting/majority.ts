/** A share, as numerator and denominator. With `atLeast`, reaching it is enough; otherwise it must be exceeded. */
type Threshold = Readonly<{ need: readonly [number, number]; atLeast: boolean }>

/** A share of `base`. `minimum` is a share of all entitled members who must also vote yes. */
export type Majority = Threshold &
  Readonly<{
    base: 'decided' | 'cast' | 'present' | 'entitled'
    tie: 'fails' | 'chair' | 'lot'
    minimum?: Threshold | null | undefined
  }>

export type Votes = Readonly<{ yes: number; no: number; abstain: number; blank: number }>

/** The smallest number that reaches this share of `of`. */
export function neededOf(of: number, { need: [numerator, denominator], atLeast }: Threshold): number {
  const share = numerator * of
  return atLeast ? Math.ceil(share / denominator) : Math.floor(share / denominator) + 1
}

/** The totals against which votes are counted. */
export type Basis = Readonly<{ electors: number; entitled: number }>

/** Returns the size of a majority's base. */
export function baseOf(base: Majority['base'], { yes, no, abstain, blank }: Votes, basis: Basis): number {
  switch (base) {
    case 'decided':
      return yes + no
    case 'cast':
      return yes + no + abstain + blank
    case 'present':
      return basis.electors
    case 'entitled':
      return basis.entitled
  }
}

export type Decided = {
  /** Null while a tie awaits a decision. */
  carried: boolean | null
  tied: boolean
  of: number
  needed: number
  minimum: { needed: number; met: boolean } | null
}

/** Whether the yes votes suffice. They never do if the base is zero. */
export const isEnough = (yes: number, of: number, needed: number): boolean => of > 0 && yes >= needed

/** Returns the additional minimum among all entitled members, and whether it is met. */
export function minimumOf(majority: Majority | null, yes: number, { entitled }: Basis): Decided['minimum'] {
  if (!majority?.minimum) return null
  const needed = neededOf(entitled, majority.minimum)
  return { needed, met: isEnough(yes, entitled, needed) }
}

/**
 * What is a tie. `deciding`: one more vote would carry or elect. `level`: the votes are equal, however far they are
 * from the majority. Nothing is decided by `level`; it serves to check the outcomes of `plenum-minutes-1`.
 */
export type Ties = 'deciding' | 'level'

/** Whether the votes are exactly the share of those cast that the majority has to exceed. */
export const isOnThreshold = ({ base, need }: Majority, yes: number, of: number): boolean =>
  (base === 'decided' || base === 'cast') && yes * need[1] === of * need[0]

/**
 * Decides a motion by its required majority. If more than half is required, exactly half is a tie: the chair or a
 * lot breaks it if the rules say so, and otherwise the motion fails. Where abstentions count, they weigh as a no
 * does, in a tie too: otherwise a member could help a motion by voting against it.
 */
export function decideMotion(
  majority: Majority,
  counted: Votes,
  basis: Basis,
  ties: Ties = 'deciding',
): Decided {
  const { yes, no } = counted
  const { base, need, tie } = majority
  const of = baseOf(base, counted, basis)
  const needed = neededOf(of, majority)
  const minimum = minimumOf(majority, yes, basis)
  const hasMinimum = minimum?.met ?? true
  const isCarried = isEnough(yes, of, needed) && hasMinimum
  const isHalf = need[0] * 2 === need[1] && (base === 'decided' || base === 'cast')
  const isEven = ties === 'level' ? yes === no : isOnThreshold(majority, yes, of)
  const tied = !isCarried && isHalf && isEven && yes > 0 && tie !== 'fails' && hasMinimum
  return { carried: tied ? null : isCarried, tied, of, needed, minimum }
}
