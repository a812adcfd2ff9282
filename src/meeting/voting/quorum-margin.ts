// Whether some members could have made or broken the quorum of a meeting.

import { boundOf, inShares, millionths } from '../../counting/shares.ts'
import type { Census, Majority, Rules } from '../assembly/data.ts'
import { censusOf, countedIn } from './census.ts'
import { rulesOfClass } from './franchise.ts'
import { type Amount, withListed } from './margin.ts'
import { quorumFor } from './needed.ts'

/** The touched members who may have counted for the quorum, those who stayed away, and those who were taken off the list. */
export type QuorumStakes = Readonly<Record<'attending' | 'absent' | 'unlisted', Amount>>

/** `opening` is the census at the opening. */
type Setting = Readonly<{ rules: Rules; majority: Majority | null; census: Census; opening: Census | null }>

/** The census with `unlisted` on the voting list, and `coming` more present. The latter may be negative. */
function recounted(rules: Rules, before: Census, unlisted: Amount, coming: Amount): Census {
  const { shares, members, ...census } = withListed(before, unlisted)
  const { by, need, atLeast = true } = rules.quorum ?? {}
  const { quorum: _, ...held } = shares ?? { entitled: '0', present: '0', represented: '0' }
  const here = [held.present, census.presentAlone ? '0' : held.represented, shares?.advance ?? '0']
  const present = here.reduce((all, part) => all + millionths(part), coming.shares)
  const bound =
    by === 'shares' && need && rules.call === 1 && boundOf(millionths(held.entitled), need, atLeast)
  return censusOf(
    rules,
    {
      entitled: census.entitled,
      ...(members !== undefined && { members: members + Number(unlisted.heads) }),
      present: Math.max(0, countedIn(census) + Number(coming.heads)),
      represented: 0,
      ...(shares && {
        shares: {
          entitled: held.entitled,
          present: inShares(present > 0n ? present : 0n),
          represented: '0',
          ...(bound && { quorum: bound }),
        },
      }),
    },
    false,
  )
}

export function couldQuorumDiffer(setting: Setting, { attending, absent, unlisted }: QuorumStakes): boolean {
  const { majority, census, opening } = setting
  const rules = census.class ? rulesOfClass(setting.rules, census.entitled) : setting.rules
  const coming = census.quorate
    ? { heads: -attending.heads, shares: -attending.shares }
    : { heads: absent.heads + unlisted.heads, shares: absent.shares + unlisted.shares }
  const other = recounted(rules, census, unlisted, coming)
  const holdsSinceOpening =
    rules.quorum?.at === 'opening' && opening !== null && recounted(rules, opening, unlisted, coming).quorate
  const quorate = other.quorate || holdsSinceOpening
  return quorumFor(majority, { ...other, quorate }, countedIn(other)).quorate !== census.quorate
}
