import { judge, type Measure, type Votes } from './majority.ts'
import { addUp, type Method } from './method.ts'

/**
 * One of several answers. The leading answer's votes are `yes`, and all others `no`. The first threshold's measure says
 * which one leads, and in a tie no answer wins.
 */
export const choice: Method<number | null> = {
  read: ({ answers }, input) =>
    input === null || (typeof input === 'number' && Number.isInteger(input) && input >= 0 && input < answers)
      ? { paper: input }
      : { fault: 'form' },
  count: addUp,
  decide({ majority }, counts) {
    const tally = counts[majority?.by ?? 'heads'].yes
    const leaders = tally.flatMap((own, answer) => (tally.every((other) => other <= own) ? [answer] : []))
    const [leader = 0] = leaders
    const votesIn = (measure: Measure): Votes => {
      const { papers, blank, ...count } = counts[measure]
      const yes = count.yes[leader] ?? 0n
      return { ...count, yes, no: papers - blank - yes, silent: blank }
    }
    const { of, needed, minimum, thresholds, ...decided } = judge(majority, votesIn)
    const carried = decided.carried === true && leaders.length === 1
    const [yes, no] = [Number(votesIn('heads').yes), Number(votesIn('heads').no)]
    return {
      ...{ carried, tied: false, yes, no, abstain: 0, of, needed: majority ? needed : Math.max(1, yes) },
      ...{ minimum, thresholds, winner: carried ? leader : null },
    }
  },
}
