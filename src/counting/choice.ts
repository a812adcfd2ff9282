import { type Basis, baseOf, isEnough, type Majority, minimumOf, neededOf, type Votes } from './majority.ts'
import { addUp, type Decision, type Method } from './method.ts'

/** Decides between several answers, by plurality or by a required majority. In a tie no answer wins. */
export function decideChoice(
  majority: Majority | null,
  tally: readonly number[],
  votes: Votes,
  basis: Basis,
): Decision {
  const { yes, no, abstain } = votes
  const of = baseOf(majority?.base ?? 'decided', votes, basis)
  const leaders = tally.flatMap((its, answer) => (its === yes && its > 0 ? [answer] : []))
  const needed = majority ? neededOf(of, majority) : Math.max(1, yes)
  const [leader = null] = leaders
  const minimum = minimumOf(majority, yes, basis)
  const carried = leaders.length === 1 && isEnough(yes, of, needed) && (minimum?.met ?? true)
  return { carried, tied: false, yes, no, abstain, of, needed, minimum, winner: carried ? leader : null }
}

/** One of several answers. The leading answer's votes are `yes`, and all others `no`. */
export const choice: Method<number | null> = {
  read: ({ answers }, input) =>
    input === null || (typeof input === 'number' && Number.isInteger(input) && input >= 0 && input < answers)
      ? { paper: input }
      : { fault: 'form' },
  count: addUp,
  decide({ majority }, { yes: tally, papers, blank }, basis) {
    const yes = Math.max(0, ...tally)
    return decideChoice(majority, tally, { yes, no: papers - blank - yes, abstain: 0, blank }, basis)
  },
}
