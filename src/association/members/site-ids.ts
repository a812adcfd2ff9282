// A number that came from a file, or was typed, may be a stranger's id at the site. So only confirmed ones are trusted.
import type { ISql } from 'postgres'
import type { Listed } from '../list/types.ts'

export async function readSiteMembers(sql: ISql): Promise<Set<number>> {
  const rows = await sql<
    { id: number }[]
  >`select member_id id from plenum.site_member join plenum.member using (member_id, number)`
  return new Set(rows.map(({ id }) => id))
}

/** Call it once the site's list is imported. */
export async function confirmSiteIds(tx: ISql, listed: readonly Listed[]): Promise<void> {
  await tx`
    insert into plenum.site_member as known (member_id, number)
    select member_id, number from plenum.member where number in (select unnest(${listed.flatMap(({ number }) => number ?? [])}::text[]))
    on conflict (member_id) do update set number = excluded.number where known.number <> excluded.number`
}
