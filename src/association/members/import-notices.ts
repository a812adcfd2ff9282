// Nobody watches an import on a timer, so the command leaves notices for the organisers' first page.
import type { ISql } from 'postgres'
import type { ImportNoticeKind } from './data.ts'

export type ImportNotice = Readonly<{
  kind: ImportNoticeKind
  since: string
  /** Whoever has typed the command may still be correcting it. */
  isRecent: boolean
  reason: string
  names: string[]
}>

export const readImportNotices = async (sql: ISql): Promise<ImportNotice[]> =>
  await sql<ImportNotice[]>`
    select kind, to_json(since) since, since > now() - interval '15 minutes' "isRecent", reason,
      to_json(array(select fullname from plenum.member join membership_member on user_id = member_id
        where member_id = any(members) order by 1)) as names
    from plenum.import_notice`

/** A notice that is repeated keeps its time, and so is mailed once. */
export async function leaveImportNotice(sql: ISql, kind: ImportNoticeKind, reason: string): Promise<void> {
  await sql`
    insert into plenum.import_notice (kind, reason) values (${kind}, ${reason})
    on conflict (kind) do update set reason = excluded.reason`
}

export async function clearImportNotices(sql: ISql, ...kinds: ImportNoticeKind[]): Promise<void> {
  await sql`delete from plenum.import_notice where kind = any(${kinds}::text[])`
}

/** `fields` is empty for the membership of a group. */
type LoggedChange = Readonly<{
  member: number
  row: string
  fields: string[]
  isByHand: boolean
  isNow: boolean
}>

/** The members of whom the last import has changed a value that was last set by hand. `history` has the oldest first. */
function findUndone(history: readonly LoggedChange[]): number[] {
  const setByHand = new Map<string, boolean>()
  const undone = new Set<number>()
  for (const { member, row, fields, isByHand, isNow } of history)
    for (const field of row.startsWith('group_member') ? [''] : fields) {
      if (isNow && setByHand.get(`${row} ${field}`)) undone.add(member)
      setByHand.set(`${row} ${field}`, isByHand)
    }
  return [...undone]
}

/** Call it in the import's transaction, after its entry in the activity log is finished. Returns the members' ids. */
export async function noteUndoneCorrections(tx: ISql): Promise<number[]> {
  const history = await tx<LoggedChange[]>`
    with by_hand as materialized (select id from plenum.activity where actor_type = 'organiser' and act <> 'imported')
    select member::float8, subject || ' ' || key "row", activity_id in (select id from by_hand) "isByHand",
      activity_id = current_setting('plenum.entry')::bigint "isNow",
      to_json(array(select field from jsonb_object_keys(coalesce(before, '{}') || coalesce(after, '{}')) field
        where field <> 'email' or lower(before ->> field) is distinct from lower(after ->> field))) fields
    from plenum.activity_change
    where subject in ('member', 'membership_member', 'group_member') and member = any(array(
      select member from plenum.activity_change where activity_id = any(array(select id from by_hand))
      intersect select member from plenum.activity_change where activity_id = current_setting('plenum.entry')::bigint))
    order by activity_id`
  const members = findUndone(history)
  if (members.length > 0)
    await tx`
      insert into plenum.import_notice as n (kind, members) values ('importUndid', ${members}::bigint[])
      on conflict (kind) do update set since = now(), members = array(select distinct unnest(n.members || excluded.members))`
  return members
}
