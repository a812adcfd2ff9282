// Keeps the touched votes of the minutes small: the first members are named, and the others are counted.

import { sum } from '../../../counting/decimal.ts'
import { inShares, millionths } from '../../../counting/shares.ts'
import type { MemberId } from '../../model/member.ts'
import { changesByMember, type VoterAct } from './voter-acts.ts'

export const maxNamed = 200

type Counted = Readonly<{ act: VoterAct; count: number; weight: string }>

/** `compared` are the members whom the opening's incidents name. `concerned` are those of any other incident. */
type Known = Readonly<{
  compared: Readonly<Record<'right' | 'shares', ReadonlySet<MemberId>>>
  concerned: ReadonlySet<MemberId>
  weightOf: (member: MemberId) => string
}>

/** These concern only some questions, so a member is counted under another act if they have one. */
const isPartial = ({ kind }: VoterAct): boolean => kind === 'reweighed' || kind === 'regrouped'

const keyOf = ({ kind, by, items }: VoterAct): string => JSON.stringify([kind, by, items])

/** Small acts get the room first, so that a large import does not bury one edit. */
export function splitByRoom(
  acts: readonly VoterAct[],
  { compared, concerned, weightOf }: Known,
): { named: VoterAct[]; counted: Counted[] } {
  const sizes = new Map<number | undefined, number>()
  for (const { entry } of acts) sizes.set(entry, (sizes.get(entry) ?? 0) + 1)
  const sorted = acts.toSorted((one, other) => (sizes.get(one.entry) ?? 0) - (sizes.get(other.entry) ?? 0))
  const named: VoterAct[] = []
  const groups = new Map<string, [VoterAct, ...VoterAct[]]>()
  for (const [place, [member, own]] of [...changesByMember(sorted)].entries()) {
    const act = own.find((one) => !isPartial(one)) ?? own[0]
    if (place < maxNamed || concerned.has(member))
      named.push(...new Map(own.toReversed().map((one) => [keyOf(one), one])).values())
    else if (!act || compared.right.has(member) || (act.kind === 'reweighed' && compared.shares.has(member)))
      continue
    else if (!groups.get(keyOf(act))?.push(act)) groups.set(keyOf(act), [act])
  }
  const highest = ({ member, formerWeight = '0' }: VoterAct): bigint => {
    const [present, former] = [millionths(weightOf(member)), millionths(formerWeight)]
    return present > former ? present : former
  }
  const counted = Array.from(groups.values(), (group) => ({
    act: group.reduce((first, one) => ((one.time ?? 0) < (first.time ?? 0) ? one : first)),
    count: group.length,
    weight: inShares(sum(group.map(highest))),
  }))
  return { named, counted }
}

/** Keeps one digit. An exact weight could be found again in the totals, and show how its member voted. */
export function roundedUp(weight: string): string {
  const exact = millionths(weight)
  const unit = 10n ** BigInt(String(exact).length - 1)
  return inShares(((exact + unit - 1n) / unit) * unit)
}
