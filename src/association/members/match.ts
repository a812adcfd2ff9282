import { addressKey, keptSpelling } from '../../secretariat/mail-address.ts'
import { accountKey, bareAccount, withoutRemark } from '../list/accounts.ts'
import { particularsIn } from '../list/particulars.ts'
import type { Listed, Particulars, Meaning } from '../list/types.ts'
import { type KnownGroup, regrouping } from '../list/groups.ts'
import { isNamedByAddress } from '../list/same-person.ts'
import { type Pair, shareRows, takeDuplicates, takeNamesakes } from './duplicates.ts'
import type { AreTwoPeople, RecordUses } from './twins.ts'

/** A member as the association has them. */
export type Member = Readonly<{
  id: number
  number: string | null
  name: string
  email: string | null
  account?: string | null | undefined
  entitled: boolean
  left: string | null
  weight: string
  /** They have no vote, and are a member all the same. Without this, who has no vote has left. */
  isVoteless?: boolean | undefined
}> &
  Partial<Particulars>

/** `isUnlisted`: they are not invited only because a list lacked them, so they are as before with the next that has them. */
export type Known = Member & Readonly<{ isUnlisted?: boolean }>

/** Whether somebody is invited to meetings, up to their last day. */
export const isInvited = (one: Pick<Known, 'entitled' | 'isVoteless' | 'isUnlisted'>): boolean =>
  one.entitled || (one.isVoteless === true && one.isUnlisted !== true)

/** The one choice that `entitled` and `isVoteless` store. */
export function statusOf(one: Parameters<typeof isInvited>[0]): Meaning {
  if (one.entitled) return 'votes'
  return isInvited(one) ? 'voteless' : 'left'
}

export const storedStatus = (status: Meaning): { entitled: boolean; isVoteless: boolean } => ({
  entitled: status === 'votes',
  isVoteless: status === 'voteless',
})

/** For a doubtful row, by its number: whether it is the member whom it resembles. */
export type Answers = Readonly<Record<string, boolean>>

/** A row that shares only its `sign` with a member. `isSame` is null until somebody has said. */
export type Doubt = Readonly<{
  listed: Listed
  member: Member
  sign: 'number' | 'name' | 'email' | 'account'
  isSame: boolean | null
}>

/** `duplicateOf`: the record is gone, but the person stays a member by the one with this id. */
export type Change = Readonly<{ before: Known; after: Known; duplicateOf?: number | undefined }>

/**
 * What an import does. `gone` are no longer invited; `freed` only give up a number or an account that somebody else has now. `voteless` had
 * no vote, for a reason that the list has no column for.
 */
export type Plan = Readonly<{
  added: Listed[]
  changed: Change[]
  gone: Change[]
  freed: Change[]
  voteless: Member[]
  /** Those whom the list has as members, and whose stored last day has passed. The list has no column to change it. */
  leavers: Member[]
  /** The ids of the unlisted whom this list has again, with a vote or without. */
  relisted: number[]
  /** The further records of those who stay stored twice. */
  twins: Member[]
  doubts: Doubt[]
  unchanged: number
}>

type Person = Pick<Listed, 'name' | 'number' | 'email' | 'account'>

/** "Berg, Anna" is "Anna Berg". */
const wordsOf = ({ name }: Person): string[] =>
  name
    .toLowerCase()
    .replaceAll('’', "'")
    .split(/[\s,]+/)
    .sort()
const nameOf = (person: Person): string => wordsOf(person).join(' ')
const emailOf = ({ email }: Person): string => (email ? addressKey(email) : '')

/** Spreadsheets drop the zeros in front of a number. */
const digitsOf = ({ number }: Person): string => number?.replace(/^0+(?=.)/, '') ?? ''

const isRenumbered = (listed: Listed, member: Member): boolean =>
  Boolean(listed.number && member.number) && digitsOf(listed) !== digitsOf(member)

const accountOf = ({ account }: Person): string => accountKey(account)

function sharedAccounts(list: readonly Listed[]): Set<string> {
  const seen = new Set<string>()
  const shared = new Set<string>()
  for (const account of list.map(accountOf)) (seen.has(account) ? shared : seen).add(account)
  return shared
}

/** A list without names gives each member their account as one. */
const isNamedByAccount = (person: Person): boolean => accountKey(person.name) === accountOf(person)

/** Earlier releases took an account with a bullet or a remark for a name. */
const accountInName = ({ name }: Person): string => bareAccount(withoutRemark(name))

const accountOrBulletOf = (person: Person): string =>
  accountOf(person) ||
  (person.email || accountInName(person) === person.name ? '' : accountKey(accountInName(person)))

/** A row without a name leaves the member the one that they have. */
function keepsName(listed: Listed, before: Member): boolean {
  if (isNamedByAccount(listed)) return accountKey(accountInName(before)) !== accountOrBulletOf(before)
  return isNamedByAddress(listed) && !isNamedByAddress(before)
}

/** Another number or another account may be a namesake's. */
const mayBeNamesake = (listed: Listed, member: Member): boolean =>
  isRenumbered(listed, member) ||
  (Boolean(listed.account && member.account) && accountOf(listed) !== accountOf(member))

/** Compares a list with the members. With `keepsOthers` the list is an addition, and nobody is gone. */
export function planImport(
  members: readonly Known[],
  list: readonly Listed[],
  {
    answers,
    keepsOthers,
    today,
    groups = [],
    fromSite,
    joinsTwins = false,
    areTwoPeople = () => false,
    uses = new Map(),
  }: Readonly<{
    answers: Answers
    keepsOthers: boolean
    today: string
    groups?: KnownGroup[]
    /** The members whose number is their id at the site that the list comes from. */
    fromSite?: ReadonlySet<number> | undefined
    joinsTwins?: boolean
    areTwoPeople?: AreTwoPeople
    uses?: RecordUses
  }>,
): Plan {
  const [rows, others] = [new Set(list), new Set(members)]
  let pairs: Pair[] = []
  const doubts: Doubt[] = []
  const strangers: Listed[] = []

  /** Pairs the rows and members that are left and have one key, in their order. `doubtOf` says why a pair must be asked about. */
  function pair(
    keyOf: (person: Person) => string,
    doubtOf: (listed: Listed, member: Member, rivals: number) => Doubt['sign'] | 'apart' | null,
  ): void {
    if (others.size === 0 || rows.size === 0) return
    const waiting = new Map<string, Member[]>()
    for (const member of [...others].reverse()) {
      const key = keyOf(member)
      if (key !== '' && !waiting.get(key)?.push(member)) waiting.set(key, [member])
    }
    for (const listed of rows) {
      const alike = waiting.get(keyOf(listed)) ?? []
      const member = alike.at(-1)
      const sign = member ? doubtOf(listed, member, alike.length - 1) : 'apart'
      if (!member || sign === 'apart') continue
      alike.pop()
      rows.delete(listed)
      const isSame = sign === null ? true : (answers[listed.row] ?? null)
      if (sign !== null) doubts.push({ listed, member, sign, isSame })
      if (isSame !== false) others.delete(member)
      if (isSame === true) pairs.push({ listed, member })
      if (isSame === false) strangers.push(listed)
    }
  }

  // An account that several rows have is no sign of who somebody is.
  const shared = sharedAccounts(list)
  const isAlike = (listed: Listed, member: Member): boolean =>
    (accountOf(listed) !== '' && accountOf(listed) === accountOf(member) && !shared.has(accountOf(listed))) ||
    nameOf(listed) === nameOf(member) ||
    (emailOf(listed) !== '' &&
      emailOf(listed) === emailOf(member) &&
      wordsOf(listed).some((word) => wordsOf(member).includes(word)))
  const numberOf = ({ number }: Person): string => number ?? ''
  // A column that merely counts the rows gives each number to somebody else after the first change.
  pair(numberOf, (listed, member) => (nameOf(listed) === nameOf(member) ? null : 'apart'))
  pair(digitsOf, (listed, member) => (nameOf(listed) === nameOf(member) ? null : 'apart'))
  pair(accountOrBulletOf, (listed, member) =>
    !isRenumbered(listed, member) &&
    (nameOf(listed) === nameOf(member) || [listed, member].some(isNamedByAccount))
      ? null
      : 'apart',
  )
  pair(
    (person) => `${nameOf(person)}\n${emailOf(person)}`,
    (listed, member) => (mayBeNamesake(listed, member) ? 'name' : null),
  )
  // A list without names may have named a member by their address before.
  pair(emailOf, (listed, member) =>
    isNamedByAccount(listed) && isNamedByAddress(member) && !mayBeNamesake(listed, member) ? null : 'apart',
  )
  pair(emailOf, (listed, member, rivals) =>
    isNamedByAddress(listed) && rivals === 0 && !mayBeNamesake(listed, member) ? null : 'apart',
  )
  // A record that is not invited loses nothing, and must not return.
  const mayJoin = (record: Known): boolean => joinsTwins || !isInvited(record)
  const { duplicates, claims } = takeDuplicates(pairs, others, { mayJoin, areTwoPeople, uses })
  pairs = shareRows(pairs, [...claims, ...takeNamesakes(pairs, others)], others)
  pair(numberOf, (listed, member) =>
    isAlike(listed, member) || (fromSite?.has(member.id) && answers[listed.row] !== false) ? null : 'number',
  )
  pair(nameOf, (listed, member, rivals) =>
    listed.email === undefined && rivals === 0 && !mayBeNamesake(listed, member) ? null : 'name',
  )
  pair(emailOf, (listed, member) => (isRenumbered(listed, member) || keepsOthers ? 'apart' : 'email'))
  pair(accountOf, (listed) => (shared.has(accountOf(listed)) ? 'apart' : 'account'))

  const numbers = new Set(list.map(numberOf))
  const accounts = new Set(list.map(accountOf))
  function free(member: Member): Member {
    const rest = member.account && accounts.has(accountOf(member)) ? { ...member, account: null } : member
    return member.number !== null && numbers.has(member.number) ? { ...rest, number: null } : rest
  }
  const regrouped = regrouping(groups, list)
  const changes = pairs.map(({ listed, member: before, groups: ofAll }) => {
    const member = free(ofAll ? { ...before, groups: ofAll } : before)
    return { before, after: updated(member, regrouped(listed, member.groups), before, today) }
  })
  const changed = changes.filter(({ before, after }) => JSON.stringify(before) !== JSON.stringify(after))
  const isGone = (member: Known): boolean => isInvited(member) && !keepsOthers
  return {
    added: [...rows, ...strangers].map((one) => regrouped(one)).sort((a, b) => a.row - b.row),
    changed,
    gone: [...others, ...duplicates.keys()].filter(isGone).map((before) => ({
      before,
      after: { ...free(before), entitled: false, isUnlisted: true },
      ...(duplicates.has(before) && { duplicateOf: duplicates.get(before)?.member.id }),
    })),
    freed: [...others, ...duplicates.keys()]
      .filter((one) => !isGone(one) && free(one) !== one)
      .map((before) => ({ before, after: free(before) })),
    voteless: changes
      .filter(({ after }, at) => !after.entitled && pairs[at]?.listed.entitled)
      .map(({ after }) => after),
    leavers: pairs
      .filter(
        ({ listed, member }) =>
          isInvited(listed) && listed.left === undefined && (member.left ?? today) < today,
      )
      .map(({ member }) => member),
    relisted: pairs.flatMap(({ member }) => (member.isUnlisted ? member.id : [])),
    twins: claims.flatMap(({ member, isTwin }) => (isTwin ? member : [])),
    doubts: doubts.sort((a, b) => a.listed.row - b.listed.row),
    unchanged: changes.length - changed.length,
  }
}

/** What the list has no column for stays as it is, and so do the zeros that a spreadsheet has dropped. */
function updated(member: Known, listed: Listed, before: Member, today: string): Known {
  const { name, number, email = member.email, weight = member.weight, left = member.left } = listed
  const { entitled, isVoteless } = standingOf(member, listed, left, today)
  const isShortened =
    member.number !== null &&
    digitsOf(listed) === digitsOf(before) &&
    member.number.length > (number?.length ?? 0)
  const { joined } = member
  const keepsJoining =
    listed.isJoiningVague &&
    listed.joined === today &&
    joined?.startsWith(today.slice(0, 4)) &&
    joined < today
  return {
    ...member,
    ...particularsIn(listed),
    ...(keepsJoining && { joined }),
    ...(listed.account !== undefined && { account: listed.account }),
    name: keepsName(listed, before) ? before.name : name,
    number: isShortened ? member.number : (number ?? member.number),
    email: keptSpelling(member.email, email),
    weight,
    entitled,
    left,
    ...(isVoteless !== (member.isVoteless === true) && { isVoteless }),
    ...(isVoteless && member.isUnlisted && { isUnlisted: false }),
  }
}

function standingOf(
  member: Known,
  listed: Listed,
  left: string | null,
  today: string,
): { entitled: boolean; isVoteless: boolean } {
  const isVoteless = member.isVoteless === true
  const hadLeft = member.left !== null && member.left < today
  // A last day that has passed decides by itself, for as long as it stands.
  if (hadLeft && left === member.left) return { entitled: member.entitled, isVoteless }
  if (!listed.isPresumed) return { entitled: listed.entitled, isVoteless: listed.isVoteless === true }
  return { entitled: !isVoteless && (member.entitled || hadLeft || member.isUnlisted === true), isVoteless }
}
