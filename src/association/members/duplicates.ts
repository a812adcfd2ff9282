// Somebody whom a list had in two rows may be stored twice. If the records are joined, one stays, and the other is no longer invited.
import { particulars } from '../list/member-fields.ts'
import { nameAndAddressKey, PersonIndex } from '../list/same-person.ts'
import type { Listed } from '../list/types.ts'
import type { Known, Plan } from './match.ts'
import { type AreTwoPeople, groupsOfAll, hasOneVote, isBetterRecord, type RecordUses } from './twins.ts'

/** A row and its member. `groups` are those of all the member's records, if there are several. */
export type Pair = { listed: Listed; member: Known; groups?: string | null }

export type TwinOptions = Readonly<{
  /** Whether this record may be given up for its twin. */
  mayJoin: (record: Known) => boolean
  areTwoPeople: AreTwoPeople
  uses: RecordUses
}>

/** Another record that a pair's rows may mean. A twin stays even if no row is left for it. */
type Claim = Readonly<{ member: Known; pair: Pair; isTwin: boolean }>

/**
 * Takes the further records of paired members out of `unpaired`, and leaves the best in each pair.
 * Returns those that are joined with their pairs, and the claims of the others.
 */
export function takeDuplicates(
  pairs: readonly Pair[],
  unpaired: Set<Known>,
  { mayJoin, areTwoPeople, uses }: TwinOptions,
): { duplicates: Map<Known, Pair>; claims: Claim[] } {
  const duplicates = new Map<Known, Pair>()
  const claims: Claim[] = []
  if (unpaired.size === 0) return { duplicates, claims }
  const index = new PersonIndex<Pair>()
  const areAllNumbered = [...unpaired].every(({ number }) => number)
  for (const pair of pairs) if (!(areAllNumbered && pair.member.number)) index.add(pair)
  for (const record of unpaired) {
    const pair = index.find(record)
    if (!pair || !hasOneVote(pair.member) || !hasOneVote(record)) continue
    // A list with shares has a row for each record, but must not bring back a joined one in its twin's place.
    if (pair.listed.weight && !pair.member.isUnlisted) continue
    const [better, other] = isBetterRecord(record, pair.member, uses)
      ? [record, pair.member]
      : [pair.member, record]
    const isTwin = !areTwoPeople(better, other)
    unpaired.delete(record)
    pair.member = better
    if (isTwin && mayJoin(other)) {
      duplicates.set(other, pair)
      if (other.entitled && other.groups !== better.groups) pair.groups = groupsOfAll(pair, better, other)
    } else claims.push({ member: other, pair, isTwin })
  }
  return { duplicates, claims }
}

/**
 * Rows that only a name and an address have joined may be several members after all, as their stored numbers,
 * dates of birth or shares show. Takes those out of `unpaired`.
 */
export function takeNamesakes(pairs: readonly Pair[], unpaired: Set<Known>): Claim[] {
  const joined = new Map(
    pairs
      .filter(({ listed }) => listed.joinedRows && !(listed.number ?? listed.account ?? listed.born))
      .map((pair) => [nameAndAddressKey(pair.listed), pair]),
  )
  const claims: Claim[] = []
  for (const member of unpaired) {
    const pair = joined.get(nameAndAddressKey(member))
    if (!pair || member.isUnlisted) continue
    claims.push({ member, pair, isTwin: false })
    unpaired.delete(member)
  }
  return claims
}

/** The rows from which a listed member was joined. Only the first keeps a number that they share. */
function rowsOf(whole: Listed): Listed[] {
  const { joinedRows, name, isPresumed } = whole
  const numbered = joinedRows?.find(({ number }) => number)
  return (
    joinedRows?.map((own) => ({
      ...own,
      name: own.name ?? name,
      number: own === numbered ? own.number : undefined,
      isPresumed: own.isPresumed ?? (own.entitled && isPresumed),
    })) ?? [whole]
  )
}

const details = ['number', 'email', 'account', ...particulars] as const
const standing = ['entitled', 'isVoteless', 'left'] as const

/** Gives each record the row that says what is stored, or else most of that, or else the next one. */
function assignRows(rows: readonly Listed[], records: readonly Known[]): Map<Known, Listed> {
  const assigned = new Map<Known, Listed>()
  const free = new Set(rows)
  for (const fields of [[...details, ...standing], details, standing, []]) {
    const listed = fields.filter((field) => rows.some((row) => row[field] !== undefined))
    const keyOf = (one: Known | Listed): string => listed.map((field) => one[field] || '').join('\n')
    const waiting = new Map<string, Listed[]>()
    for (const row of [...free].reverse())
      if (!waiting.get(keyOf(row))?.push(row)) waiting.set(keyOf(row), [row])
    for (const record of records) {
      const row = assigned.has(record) ? undefined : waiting.get(keyOf(record))?.pop()
      if (!row) continue
      assigned.set(record, row)
      free.delete(row)
    }
  }
  return assigned
}

/** A twin without a row follows the list where both records agree. It loses its vote with the person, and gains none. */
function rowForTwin(twin: Known, main: Known, whole: Listed): Listed {
  const shared = (['name', 'email', 'account', 'left', ...particulars] as const).filter(
    (field) => twin[field] && twin[field] === main[field] && whole[field] !== undefined,
  )
  return {
    row: whole.row,
    name: twin.name,
    account: twin.account,
    ...Object.fromEntries(shared.map((field) => [field, whole[field]])),
    entitled: whole.entitled,
    isVoteless: whole.isVoteless,
    isPresumed: whole.entitled,
  }
}

/** Shares the rows of each pair among the records that claim them. A namesake who gets none returns to `unpaired`. */
export function shareRows(pairs: readonly Pair[], claims: readonly Claim[], unpaired: Set<Known>): Pair[] {
  const byPair = new Map<Pair, Claim[]>()
  for (const claim of claims) if (!byPair.get(claim.pair)?.push(claim)) byPair.set(claim.pair, [claim])
  return pairs.flatMap((pair) => {
    const further = byPair.get(pair)
    if (!further) return pair
    const all = [{ member: pair.member, isTwin: further.some(({ isTwin }) => isTwin) }, ...further]
    const assigned = assignRows(
      rowsOf(pair.listed),
      all.map(({ member }) => member),
    )
    const [main = pair.member] = assigned.keys()
    return all.flatMap(({ member, isTwin }) => {
      const listed = assigned.get(member) ?? (isTwin && rowForTwin(member, main, pair.listed))
      if (!listed) unpaired.add(member)
      return listed ? { listed, member } : []
    })
  })
}

/** The ids of each person's records that an import joins. The one that stays comes first. */
export function joinedRecords({ gone }: Pick<Plan, 'gone'>): number[][] {
  const byKept = new Map<number, number[]>()
  for (const { before, duplicateOf: kept } of gone)
    if (kept !== undefined) byKept.set(kept, [...(byKept.get(kept) ?? [kept]), before.id])
  return [...byKept.values()]
}
