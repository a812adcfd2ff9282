// Making the first list of members, or of a group, gives nobody a vote that they did not have.

import type { ISql } from 'postgres'
import {
  groupOfChange,
  type LoggedChange,
  readChangedMembers,
  readChangingEntries,
  readLoggedChanges,
} from '../../../activity/changes.ts'

type Entry = Pick<LoggedChange<'member'>, 'entry' | 'time' | 'act'>

/** A list that is typed by hand may take this long. */
const typingMs = 7 * 24 * 3_600_000

/** The entry with which a list is complete: its first import, or the last before anything is sent. `sendings` are their last entries. */
export function endOfFirstList(additions: readonly Entry[], sendings: readonly number[]): number {
  const [first] = additions
  if (!first) return 0
  const sent = Math.min(...sendings.filter((entry) => entry >= first.entry))
  const early = additions.filter(({ entry, time }) => entry <= sent && time - first.time <= typingMs)
  return (early.find(({ act }) => act === 'imported') ?? early.at(-1) ?? first).entry
}

const readSendings = async (sql: ISql): Promise<number[]> =>
  (await sql<{ entry: number }[]>`select distinct last_entry::float8 entry from plenum.sent_plan`).map(
    ({ entry }) => entry,
  )

/** Members who were added up to this entry are the first list. It is 0 if a member is older than the log. */
export async function readFirstList(sql: ISql): Promise<number> {
  const additions = { subjects: ['member'], fate: 'added' } as const
  const entries = await readChangingEntries(sql, additions)
  if (!entries[0]) return 0
  const first = await readChangedMembers(sql, { ...additions, entry: String(entries[0].entry) })
  const [{ oldest }] = await sql<
    [{ oldest: number }]
  >`select coalesce(min(member_id), 0)::float8 oldest from plenum.member`
  return first.some((member) => member <= oldest) ? endOfFirstList(entries, await readSendings(sql)) : 0
}

/** The changes of these groups that came after their first lists. */
export async function readRegroupings(
  sql: ISql,
  groups: readonly number[],
): Promise<LoggedChange<'group_member'>[]> {
  if (groups.length === 0) return []
  const all = await readLoggedChanges(sql, { subjects: ['group_member'] })
  const sendings = await readSendings(sql)
  const present = await sql<{ id: number; member: number }[]>`
    select group_id id, member_id::int member from plenum.group_member where group_id = any(${[...groups]}::int[])`
  return groups.flatMap((group) => {
    const changes = all.filter((one) => groupOfChange(one) === group)
    const additions = changes.filter(({ before }) => before === null)
    const added = new Set(additions.map(({ member }) => member))
    const members = [...present.filter(({ id }) => id === group), ...changes]
    const end = members.every(({ member }) => added.has(member)) ? endOfFirstList(additions, sendings) : 0
    return changes.filter(({ entry }) => entry > end)
  })
}
