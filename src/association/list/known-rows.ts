// A guess about a list depends on all its rows, so one new row could change what the others mean. Each such guess is
// therefore tried on the rows of members who are stored, and gives way to a reading that agrees better with them.
import { accountKey, bareAccount } from './accounts.ts'
import { addressIn, cleaned } from './cells.ts'
import { groupsIn } from './groups.ts'
import type { KnownRow, Sheet, StoredMember, StoredSample } from './types.ts'
import { roleOf } from './words.ts'

/** Returns the reading that agrees with the most known rows. The guess wins a tie. */
export function pickAgreeing<Reading>(
  rows: readonly KnownRow[],
  [guess, ...rivals]: readonly [guess: Reading, ...rivals: Reading[]],
  agrees: (reading: Reading, row: KnownRow) => boolean,
): Reading {
  if (rivals.length === 0) return guess
  const countAgreeing = (reading: Reading): number => rows.filter((row) => agrees(reading, row)).length
  let best = { reading: guess, count: countAgreeing(guess) }
  for (const reading of rivals) {
    if (best.count === rows.length) break
    const count = countAgreeing(reading)
    if (count > best.count) best = { reading, count }
  }
  return best.reading
}

export const knownRowsOf = ({ known }: Sheet): KnownRow[] => [...(known?.values() ?? [])]

export const isInGroup = ({ groups }: StoredMember, name: string): boolean =>
  groupsIn(groups?.toLowerCase()).includes(name.toLowerCase())

const wordsOf = (name: string): string[] => name.toLowerCase().split(/[\s,]+/)

/** It is the same for "Berg, Anna" and "Anna Berg". */
export const nameKey = (name: string): string => wordsOf(name).sort().join(' ')

type MemberIndex = ReadonlyMap<string, StoredMember | null>

/** A key that several members share tells nothing. */
function indexBy(members: readonly StoredMember[], keyOf: (member: StoredMember) => string): MemberIndex {
  const index = new Map<string, StoredMember | null>()
  for (const member of members) {
    const key = keyOf(member)
    if (key !== '') index.set(key, index.has(key) ? null : member)
  }
  return index
}

/** A name may be spread over cells. This many of a row are tried together. */
const maxNameCells = 4

/** Every selection of the parts, each before the selections that it contains. */
const joinedParts = (parts: readonly string[]): string[] =>
  parts.reduce<string[]>((joined, part) => [...joined.map((one) => `${one} ${part}`), ...joined, part], [])

/** Returns a function that finds the member of a row by an address, a name or an account, in whichever column. */
function memberFinder(members: readonly StoredMember[]): (line: readonly string[]) => StoredMember | null {
  const byAddress = indexBy(members, ({ email }) => email?.toLowerCase() ?? '')
  const byAccount = indexBy(members, ({ account }) => accountKey(account))
  const byName = indexBy(members, ({ name }) => nameKey(name))
  const nameWords = new Set(members.flatMap(({ name }) => wordsOf(name)))
  const isPartOfName = (cell: string): boolean =>
    nameWords.has(cell) || (/[ ,]/.test(cell) && wordsOf(cell).every((word) => nameWords.has(word)))
  return (line) => {
    const parts: string[] = []
    let accountOwner: StoredMember | null | undefined
    for (const written of line) {
      if (/^[\d ./-]*$/.test(written)) continue
      const cell = cleaned(written).toLowerCase()
      const addressed = cell.includes('@') && byAddress.get(addressIn(cell) ?? '')
      if (addressed) return addressed
      if (parts.length < maxNameCells && isPartOfName(cell)) parts.push(cell)
      if (byAccount.size > 0) accountOwner ??= byAccount.get(bareAccount(cell))
    }
    const named = joinedParts(parts).map((name) => byName.get(nameKey(name)))
    return named.find(Boolean) ?? accountOwner ?? null
  }
}

/** Finds the rows of stored members, before anything is guessed about the sheet. */
export function withKnownRows(sheet: Sheet, { members, leftOut }: StoredSample): Sheet {
  if (sheet.isOwn || members.length === 0) return sheet
  // Somebody who is called "Member" or "Name" is what a misread list has left behind.
  const findMember = memberFinder(
    members.filter(({ name }) => name.includes(' ') || roleOf(name)?.role !== 'name'),
  )
  const known = new Map<number, KnownRow>()
  for (const [at, line] of sheet.rows.entries()) {
    const member = findMember(line)
    if (member) known.set(at, { at, line, member })
  }
  // A login can be the word of its heading. The member's own row is then the later one.
  const [first, ...later] = known.values()
  const isHeading = first?.line.map(cleaned).every((cell) => cell === '' || roleOf(cell))
  if (first && isHeading && later.some(({ member }) => member === first.member)) known.delete(first.at)
  return { ...sheet, known, leftOut }
}
