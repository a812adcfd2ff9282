// Who has a vote in a question where not all on the roll do: one class of members, or all but the chair.

import type { Census, Rules } from '../assembly/data.ts'
import type { Assembly, Enrolled, Roll } from '../model/assembly.ts'
import type { MemberId } from '../model/member.ts'
import { censusOf } from './census.ts'
import { usesShares } from './needed.ts'
import { placeOf } from './roll.ts'
import { sharesIn } from './weights.ts'

/** The rules for a class of this size. It needs the meeting's quorum among its own members, at the vote. */
export const rulesOfClass = ({ quorum, quorumBase: _base, ...rules }: Rules, size: number): Rules => ({
  ...rules,
  quorum: quorum && {
    ...quorum,
    at: 'vote',
    ...(quorum.persons && { persons: Math.min(quorum.persons, size) }),
  },
})

/**
 * A class lists places, so a substitute votes in the delegate's classes. A substitute's own groups count for nothing, but
 * whoever picks them by name means them.
 */
export function rollOfClass(roll: Roll, only: { members: readonly MemberId[]; group?: number }): Roll {
  const chosen = new Set(only.members)
  const isIn = ([member, { place = member, isVoteless }]: [MemberId, Enrolled]): boolean =>
    chosen.has(place) || (only.group === undefined && isVoteless === true && chosen.has(member))
  return new Map(Array.from(roll).filter((entry) => !entry[1].struck && isIn(entry)))
}

/** A bar holds for the member whom it names, and for a substitute in their place. */
export const isBarredBy = (
  named: readonly MemberId[],
  [member, { place = member }]: [MemberId, Enrolled],
): boolean => named.includes(member) || named.includes(place)

/** A class as its census has it. `places` is there if a substitute has one of them. */
export function censusOfClass(name: string, roll: Roll): Required<Census>['class'] {
  const members = Array.from(roll.keys())
  const places = members.map((member) => placeOf(roll, member))
  return { name, members, ...(places.some((place, n) => place !== members[n]) && { places }) }
}

export type Counted = Assembly & { roll: Roll; census: Census }

/** The assembly as if it had only the roll of one class. */
export function classIn(assembly: Counted, roll: Roll): Counted {
  const among = (people: ReadonlySet<MemberId>): Set<MemberId> =>
    new Set(Array.from(people).filter((one) => roll.has(one)))
  const [present, represented] = [among(assembly.standings.present), among(assembly.standings.represented)]
  const advance = among(assembly.standings.advance)
  const rules = rulesOfClass(assembly.rules, roll.size)
  const narrowed = {
    ...assembly,
    rules,
    roll,
    standings: { ...assembly.standings, present, represented, advance },
  }
  const sums = {
    ...{ entitled: roll.size, present: present.size, represented: represented.size },
    ...(advance.size > 0 && { advance: advance.size }),
    ...(usesShares(rules) && { shares: sharesIn(roll, narrowed) }),
  }
  return { ...narrowed, census: censusOf(rules, sums, false) }
}

/** The assembly in which these members do not count for the quorum by their votes in advance. */
export function withoutAdvance(assembly: Counted, members: readonly MemberId[]): Counted {
  const { rules, roll, standings, recorded } = assembly
  const advance = new Set(standings.advance)
  for (const member of members) advance.delete(member)
  if (advance.size === standings.advance.size) return assembly
  const narrowed = { ...assembly, standings: { ...standings, advance } }
  const { entitled, present, represented, members: all, shares } = assembly.census
  const sums = {
    entitled,
    present,
    represented,
    ...(all !== undefined && { members: all }),
    ...(advance.size > 0 && { advance: advance.size }),
    ...(shares && { shares: sharesIn(roll, narrowed) }),
  }
  return { ...narrowed, census: censusOf(rules, sums, rules.quorum?.at === 'opening' && recorded === true) }
}

type Franchise = Readonly<{
  barred: readonly MemberId[]
  census?: Readonly<{ class?: Census['class'] | undefined; presiding?: { member: MemberId } }>
}>

/** Whether a question's terms give a member no vote of their own. Only the barred may not cast proxies either. */
export const isLeftOut = ({ barred, census }: Franchise, member: MemberId): boolean =>
  barred.includes(member) ||
  census?.presiding?.member === member ||
  census?.class?.members?.includes(member) === false
