import type { Outcome, Tiebreak } from './data.ts'
import type { Question } from './question.ts'
import { neededOf } from './needed.ts'
import type { Majority } from './rules.ts'

type Counted = Pick<Outcome, 'yes' | 'no' | 'abstain' | 'blank'>

/** The totals against which votes are counted. */
export type Basis = Readonly<{ electors: number; entitled: number }>

/** Returns the size of a majority's base. */
function baseOf(base: Majority['base'], { yes, no, abstain, blank }: Counted, basis: Basis): number {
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

type Decided = Pick<Outcome, 'carried' | 'tied' | 'of' | 'needed' | 'minimum'>

/** Whether the yes votes suffice. They never do if the base is zero. */
const isEnough = (yes: number, of: number, needed: number): boolean => of > 0 && yes >= needed

/** Returns the additional minimum among all entitled members, and whether it is met. */
function minimumOf(majority: Majority | null, yes: number, { entitled }: Basis): Outcome['minimum'] {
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
  counted: Counted,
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

/** Decides between several answers, by plurality or by a required majority. In a tie no answer wins. */
function decideChoice(
  majority: Majority | null,
  tally: readonly number[],
  counted: Counted,
  basis: Basis,
): Decided & Pick<Outcome, 'winner'> {
  const of = baseOf(majority?.base ?? 'decided', counted, basis)
  const leaders = tally.flatMap((votes, answer) => (votes === counted.yes && votes > 0 ? [answer] : []))
  const needed = majority ? neededOf(of, majority) : Math.max(1, counted.yes)
  const [leader = null] = leaders
  const minimum = minimumOf(majority, counted.yes, basis)
  const carried = leaders.length === 1 && isEnough(counted.yes, of, needed) && (minimum?.met ?? true)
  return { carried, tied: false, of, needed, minimum, winner: carried ? leader : null }
}

/** The fields needed to decide a question. */
export type DecidingTerms = Pick<Question, 'roles' | 'majority' | 'census'> &
  Readonly<{ barred: { length: number }; electors: { size: number } }>

/** Decides a question. `tally` holds the votes per answer, and `blank` counts a secret ballot's blank papers. */
export function outcomeOf(
  question: DecidingTerms,
  tally: readonly number[],
  blank = 0,
  ties: Ties = 'deciding',
): Outcome {
  const { roles, majority, census, barred, electors } = question
  const all = tally.reduce((sum, votes) => sum + votes, 0)
  const sum = (role: string): number =>
    tally.reduce((sum, votes, answer) => (roles?.[answer] === role ? sum + votes : sum), 0)
  const max = Math.max(0, ...tally)
  const counted = roles
    ? { yes: sum('yes'), no: sum('no'), abstain: sum('abstain'), blank }
    : { yes: max, no: all - max, abstain: 0, blank }
  const basis = { electors: electors.size, entitled: census.entitled - barred.length }
  const decided =
    roles && majority
      ? { ...decideMotion(majority, counted, basis, ties), winner: null }
      : decideChoice(majority, tally, counted, basis)
  return {
    ...decided,
    ...counted,
    tally: Array.from(tally),
    notVoted: electors.size - all - blank,
    electors: electors.size,
    base: majority?.base ?? null,
    need: majority?.need ?? null,
    atLeast: majority?.atLeast ?? false,
    tiebreak: null,
  }
}

/** Adds unreadable papers to an outcome: their voters have voted, but the papers do not count. */
export const withUnread = (outcome: Outcome, unread: number): Outcome =>
  unread === 0 ? outcome : { ...outcome, notVoted: outcome.notVoted - unread, unread }

/** The outcome after a tie has been broken. */
export const breakTie = (
  outcome: Outcome,
  { roles }: Pick<Question, 'roles'>,
  tiebreak: Tiebreak,
): Outcome => ({
  ...outcome,
  carried: roles?.[tiebreak.answer] === 'yes',
  tiebreak,
})
