import { judge } from '../../../../counting/majority.ts'
import { millionths } from '../../../../counting/shares.ts'
import { membersIn, quorumFor, sharesCounted } from '../../../../meeting/voting/needed.ts'
import type { Assembly, Majority } from '../../live/assembly/protocol.ts'
import type { Draft } from '../../live/protocol.ts'

/**
 * Whether a yes from all who are here might miss a majority, or its own quorum. The page does not know who of a class is
 * here, nor the shares of those who are barred, and then assumes the least.
 */
export function mightAllMiss(majority: Majority, assembly: Assembly, terms: Draft): boolean {
  const { present, represented, presentAlone, entitled, shares, rules } = assembly
  const leftOut = terms.class ? Infinity : (terms.barred?.length ?? 0) + (rules.castingVoteOnly ? 1 : 0)
  const voters = Math.max(1, present + represented - leftOut)
  const here = terms.class ? 1 : present + (presentAlone ? 0 : represented)
  const amounts = {
    heads: { yes: BigInt(voters), entitled: BigInt(entitled) },
    shares: {
      yes: shares && leftOut === 0 ? sharesCounted({ shares }) : 1n,
      entitled: millionths(shares?.entitled ?? String(entitled)),
    },
  }
  const { carried } = judge(majority, (by) => ({
    ...amounts[by],
    electors: amounts[by].yes,
    no: 0n,
    silent: 0n,
  }))
  const areEnough = !majority.leastCast || voters >= membersIn(majority.leastCast, entitled)
  return !carried || !areEnough || !quorumFor(majority, { ...assembly, quorate: true }, here).quorate
}
