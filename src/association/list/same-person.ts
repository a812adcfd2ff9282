// One person in several rows is one member. Some programs export a row for each membership or group.
import { addressKey } from '../../secretariat/mail-address.ts'
import { accountKey } from './accounts.ts'
import { groupsIn, groupsText } from './groups.ts'
import { nameKey } from './known-rows.ts'
import { ListError, type Note } from './remark.ts'
import type { Listed, ListSource } from './types.ts'

type Person = Pick<Listed, 'name' | 'number' | 'email' | 'account' | 'born'>

const addressOf = ({ email }: Person): string => (email ? addressKey(email) : '')
const nameOf = ({ name }: Person): string => nameKey(name.normalize('NFKC').replaceAll('.', ' ').trim())
const accountOf = ({ account }: Person): string => accountKey(account)

/** A list without names gives each member their account or address as one. */
export const isNamedByAddress = (person: Person): boolean =>
  person.name.includes('@') && addressKey(person.name) === addressOf(person)
const isNameless = (person: Person): boolean => person.name === person.account || isNamedByAddress(person)

export const nameAndAddressKey = (person: Person): string => `${nameOf(person)}\n${addressOf(person)}`

const distinguishers: readonly ((person: Person) => string | null | undefined)[] = [
  ({ number }) => number,
  ({ born }) => born,
  accountOf,
  (person) => (isNameless(person) ? null : nameOf(person)),
]

const areToldApart = (one: Person, other: Person): boolean =>
  distinguishers.some((valueOf) => valueOf(one) && valueOf(other) && valueOf(one) !== valueOf(other))

/** Finds who has the same account or address as somebody, and no other name, number, account or date of birth. */
export class PersonIndex<Holder extends { member: Person }> {
  readonly #holders = new Map<string, Holder>()

  /** A whole list may share one address, so all but its first holder are filed by their name too. */
  #keysOf(person: Person): string[] {
    const keys = [accountOf(person), addressOf(person)].filter(Boolean)
    const taken = keys.filter((key) => this.#holders.has(key))
    return [...keys, ...taken.map((key) => `${key}\n${nameOf(person)}\n${person.born ?? ''}`)]
  }

  add(holder: Holder, person: Person = holder.member): void {
    for (const key of this.#keysOf(person)) if (!this.#holders.has(key)) this.#holders.set(key, holder)
  }

  find(person: Person): Holder | undefined {
    return this.#keysOf(person)
      .map((key) => this.#holders.get(key))
      .find((holder) => holder && !areToldApart(holder.member, person))
  }
}

const dayMs = 86_400_000

/** A membership that follows another without a gap began with that one. */
function withRenewals(member: Listed, memberships: readonly Listed[]): Listed {
  let { joined } = member
  if (!joined) return member
  for (const one of memberships.toSorted((a, b) => (b.joined ?? '').localeCompare(a.joined ?? '')))
    if (one.joined && one.left && one.joined < joined && Date.parse(one.left) + dayMs >= Date.parse(joined))
      joined = one.joined
  return { ...member, joined }
}

/** A vote ranks above membership without one, and that above having left. */
const rankOf = ({ entitled, isVoteless }: Listed): number => (entitled ? 2 : Number(isVoteless === true))

/** Two running memberships give the groups of both, the earlier day of joining and the later last day. */
const ofBoth = ({ groups, joined, left }: Listed, later: Listed): Partial<Listed> => ({
  ...(groups && { groups: groupsText([groups, later.groups].flatMap(groupsIn)) }),
  ...(joined && joined <= (later.joined ?? joined) && { joined }),
  ...(later.left && (!left || left > later.left) && { left }),
})

export const personalFields = [
  'number',
  'email',
  'account',
  'born',
  'street',
  'postcode',
  'town',
  'country',
] as const

function joinRows(earlier: Listed, later: Listed): Listed {
  const isLaterInForce = rankOf(later) >= Math.max(1, rankOf(earlier))
  const [inForce, other] = isLaterInForce ? [later, earlier] : [earlier, later]
  const missing = personalFields.filter((field) => !inForce[field] && other[field])
  return {
    ...inForce,
    ...Object.fromEntries(missing.map((field) => [field, other[field]])),
    ...(isLaterInForce && rankOf(earlier) === rankOf(later) && ofBoth(earlier, later)),
    // Another spelling, or a second address, must not replace a link that was sent.
    ...(earlier.account && { account: earlier.account }),
    ...(earlier.email && rankOf(earlier) >= rankOf(later) && { email: earlier.email }),
    name: isNameless(earlier) && !isNameless(later) ? later.name : earlier.name,
    row: earlier.row,
  }
}

function checkSameNumber(earlier: Listed, later: Listed): void {
  if (earlier.name !== later.name || addressOf(earlier) !== addressOf(later) || later.weight !== undefined)
    throw new ListError('numberTwice', { first: earlier.row, second: later.row, number: later.number ?? '' })
}

/** Rows with shares stay apart: nothing tells a copy from an owner's second flat. */
function needsIndex(listed: readonly Listed[]): boolean {
  if (listed.every(({ number }) => number) || listed.some(({ weight }) => weight)) return false
  const keys = [...listed.map(accountOf), ...listed.map(addressOf)].filter(Boolean)
  return new Set(keys).size < keys.length
}

type JoinedRows = { member: Listed; rows?: Listed[] }

/** A column that is not imported may be all that tells "Sr." from "Jr.". */
function indexBySuffix({ sheet: { rows }, layout }: ListSource): (member: Listed) => PersonIndex<JoinedRows> {
  const column = rows[layout.header ?? -1]?.findIndex((heading) => /suffix/i.test(heading)) ?? -1
  const indexes = new Map<string, PersonIndex<JoinedRows>>()
  return ({ row }) => {
    const suffix = nameOf({ name: rows[row - 1]?.[column] ?? '' })
    const index = indexes.get(suffix) ?? new PersonIndex<JoinedRows>()
    indexes.set(suffix, index)
    return index
  }
}

/** @throws ListError if two people have one number */
export function onePerPerson(listed: readonly Listed[], source: ListSource, note: Note): Listed[] {
  const people: JoinedRows[] = []
  const byNumber = new Map<string, JoinedRows>()
  const indexOf = !source.sheet.isOwn && needsIndex(listed) ? indexBySuffix(source) : null
  for (const member of listed) {
    const index = indexOf?.(member)
    const numbered = byNumber.get(member.number ?? '')
    if (numbered) checkSameNumber(numbered.rows?.find(({ number }) => number) ?? numbered.member, member)
    const earlier = numbered ?? index?.find(member)
    const person = earlier ?? { member }
    if (earlier) {
      note('joined', member.row)
      earlier.rows ??= [earlier.member]
      earlier.rows.push(member)
      earlier.member = joinRows(earlier.member, member)
    } else people.push(person)
    if (member.number) byNumber.set(member.number, person)
    index?.add(person, member)
  }
  return people.map(({ member, rows }) =>
    rows ? { ...withRenewals(member, rows), joinedRows: rows } : member,
  )
}

function sharingKey(members: readonly Listed[], keyOf: (member: Listed) => string): Listed[] {
  const keys = members.map(keyOf)
  const counts = new Map<string | undefined, number>()
  for (const key of keys) counts.set(key, (counts.get(key) ?? 0) + 1)
  return members.filter((_, at) => counts.get(keys[at]) !== 1)
}

/** Notes the members who resemble each other, and returns those who may be a copy. */
export function noteLookalikes(members: readonly Listed[], note: Note): Set<Listed> {
  const namesakes = sharingKey(members, ({ name }) => name.toLowerCase())
  const doubles = new Set(sharingKey(namesakes, nameAndAddressKey))
  for (const member of namesakes) note(doubles.has(member) ? 'doubles' : 'namesakes', member.row)
  const sharingAccount = sharingKey(
    members.filter(({ account }) => account),
    accountOf,
  )
  for (const { row } of sharingAccount) note('sharedAccount', row)
  return new Set([...doubles, ...sharingAccount])
}
