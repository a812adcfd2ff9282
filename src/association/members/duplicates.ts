// Somebody whom a list had in two rows may be stored twice. One record stays, and the other is no longer invited.
import { groupsIn, groupsText } from '../list/groups.ts'
import { nameAndAddressKey, PersonIndex } from '../list/same-person.ts'
import type { Listed } from '../list/types.ts'
import type { Known, Plan } from './match.ts'

/** A row and its member. `groups` are those of all the member's records, if there are several. */
export type Pair = { listed: Listed; member: Known; groups?: string | null }

/** How much depends on each record, by its id. */
export type RecordUses = ReadonlyMap<number, number>

const rankOf = ({ entitled, isVoteless, isUnlisted }: Known): number =>
  entitled ? 3 : isUnlisted ? 0 : isVoteless ? 2 : 1

/** Takes the further records of paired members out of `unpaired`, leaves the best in each pair, and returns the others with their pairs. */
export function takeDuplicates(
  pairs: readonly Pair[],
  unpaired: Set<Known>,
  uses: RecordUses,
): Map<Known, Pair> {
  const duplicates = new Map<Known, Pair>()
  if (unpaired.size === 0) return duplicates
  const index = new PersonIndex<Pair>()
  const areAllNumbered = [...unpaired].every(({ number }) => number)
  for (const pair of pairs)
    if (!pair.listed.weight && !(areAllNumbered && pair.member.number)) index.add(pair)
  const useOf = ({ id }: Known): number => uses.get(id) ?? 0
  for (const record of unpaired) {
    const pair = index.find(record)
    if (!pair || pair.member.weight !== '1' || record.weight !== '1') continue
    const isBetter = (rankOf(record) - rankOf(pair.member) || useOf(record) - useOf(pair.member)) > 0
    if (record.entitled && pair.member.entitled && record.groups !== pair.member.groups)
      pair.groups = groupsText([pair.groups, pair.member.groups, record.groups].flatMap(groupsIn))
    unpaired.delete(record)
    duplicates.set(isBetter ? pair.member : record, pair)
    if (isBetter) pair.member = record
  }
  return duplicates
}

/**
 * Rows that were joined may be several members after all, as their stored numbers, dates of birth or shares show.
 * Takes those out of `unpaired`, and gives them the rows in their order.
 */
export function pairNamesakes(pairs: readonly Pair[], unpaired: Set<Known>): Pair[] {
  const joined = new Map(
    pairs
      .filter(({ listed }) => listed.joinedRows)
      .map((pair) => [nameAndAddressKey(pair.listed), { pair, whole: pair.listed, rowsTaken: 1 }]),
  )
  const further: Pair[] = []
  for (const member of unpaired) {
    const found = joined.get(nameAndAddressKey(member))
    if (!found?.whole.joinedRows?.[found.rowsTaken] || member.isUnlisted) continue
    found.pair.listed = singleRow(found.whole, 0)
    further.push({ listed: singleRow(found.whole, found.rowsTaken++), member })
    unpaired.delete(member)
  }
  return further
}

/** It says only whether the member votes, as the joined groups and dates may be the namesake's. */
function singleRow({ row, name, entitled, isPresumed, joinedRows }: Listed, at: number): Listed {
  const own = joinedRows?.[at] ?? { row, entitled }
  return { ...own, name, isPresumed: own.entitled && isPresumed }
}

/** The ids of each person's records that an import joins. The one that stays comes first. */
export function joinedRecords({ gone }: Plan): number[][] {
  const byKept = new Map<number, number[]>()
  for (const { before, duplicateOf: kept } of gone)
    if (kept !== undefined) byKept.set(kept, [...(byKept.get(kept) ?? [kept]), before.id])
  return [...byKept.values()]
}
