import type { Enrolled, Roll } from '../model/assembly.ts'
import { type Decimal, inShares, millionths, oneShare } from '../../counting/shares.ts'
import type { MemberId } from '../model/member.ts'
import { nameSearch, plain } from '../../edge/text/search-text.ts'

/** A `Roll` as plain data: member, name, whether they are struck off, their weight, by default 1, `isVoteless` and `place`. */
export type PackedRoll = [
  member: MemberId,
  name: string,
  struck: boolean,
  weight?: Decimal,
  isVoteless?: boolean,
  place?: MemberId,
][]

export const enrolled = (name: string, struck: boolean, weight: Decimal = '1'): Enrolled => ({
  ...{ name, struck },
  ...(weight !== '1' && { weight: millionths(weight) }),
})

export const rollOf = (people: PackedRoll): Roll =>
  new Map(
    people.map(([member, name, struck, weight, isVoteless, place]) => [
      member,
      {
        ...enrolled(name, struck, weight),
        ...(isVoteless && { isVoteless }),
        ...(place !== undefined && { place }),
      },
    ]),
  )

export const packRoll = (roll: Roll): PackedRoll =>
  Array.from(roll, ([member, { name, struck, weight, isVoteless = false, place }]) => {
    const shares = inShares(weight ?? oneShare)
    if (place !== undefined) return [member, name, struck, shares, isVoteless, place]
    if (isVoteless) return [member, name, struck, shares, true]
    return weight === undefined ? [member, name, struck] : [member, name, struck, shares]
  })

/** A place is known by the member who first had it. At most one member has its vote. */
export const placeOf = (roll: Roll, member: MemberId): MemberId => roll.get(member)?.place ?? member

/** Whoever has the vote of this member's place. */
export function occupantOf(roll: Roll, member: MemberId): Enrolled | undefined {
  const place = placeOf(roll, member)
  for (const [other, one] of roll) if (!one.struck && (one.place ?? other) === place) return one
  return undefined
}

/** As much of a roll as says who has a vote. */
export type Entitlements = ReadonlyMap<MemberId, Readonly<{ struck: boolean }>>

export const isEntitled = (roll: Entitlements, member: MemberId): boolean =>
  roll.get(member)?.struck === false

/** Whether this member was invited without a vote, and has none. */
export const isVoteless = (roll: Roll | null, member: MemberId): boolean =>
  roll?.get(member)?.isVoteless === true && !isEntitled(roll, member)

/** Whether another member has the vote of this one's place. */
export const isReplaced = (roll: Roll | null, member: MemberId): boolean =>
  roll?.get(member)?.struck === true && occupantOf(roll, member) !== undefined

/** Yields the members who may vote. */
export function* entitledBy(roll: Roll): Generator<MemberId> {
  for (const [member, { struck }] of roll) if (!struck) yield member
}

/** Maximum number of search results; a longer search text finds the others. */
const maxFound = 100

/**
 * Searches the members whom a chair can name: those on the roll, and present or former attendees. `count` is
 * the number with `search` in their name; `people` lists the first matches, in the `order` of their names. With `isWeighed`,
 * those on the roll have their weight.
 */
export function findMembers(
  roll: Roll | null,
  others: Iterable<readonly [MemberId, { name: string }]>,
  search: string,
  isWeighed = false,
  order = (name: string): string => name,
): { count: number; people: { id: MemberId; name: string; weight?: Decimal }[] } {
  const fits = nameSearch(search)
  const found = Array.from(new Map([...others, ...(roll ?? [])]), ([id, { name }]) => ({
    ...{ id, name },
  }))
    .filter(({ name }) => fits(name))
    .map((one) => ({ ...one, key: plain(order(one.name)) }))
  found.sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : a.id - b.id))
  const people = found.slice(0, maxFound).map(({ id, name }) => {
    const known = isWeighed && roll?.get(id)
    return { id, name, ...(known && { weight: inShares(known.weight ?? oneShare) }) }
  })
  return { count: found.length, people }
}

const searchLimits = { letters: 2, names: 10 }

/** A search by a member. It answers with a few names, and never with their shares. */
export function findFew(
  among: Parameters<typeof findMembers>[1],
  search: string,
): ReturnType<typeof findMembers> {
  const { count, people } = findMembers(
    null,
    plain(search).trim().length < searchLimits.letters ? [] : among,
    search,
  )
  return { count, people: people.slice(0, searchLimits.names) }
}
