// Nobody watches an import on a timer, so the command leaves notices for the organisers' first page.
import type { ISql } from 'postgres'
import { isReplaced, type LoggedChange, readLoggedChanges } from '../../activity/changes.ts'
import { nominatedMembers } from '../../meeting/api.ts'
import type { ImportNoticeKind } from './data.ts'
import type { Plan } from './match.ts'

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

/** Leaves a notice about these columns, or takes it away if there are none. */
export const setImportNotice = (
  sql: ISql,
  kind: ImportNoticeKind,
  columns: readonly string[],
): Promise<void> =>
  columns.length > 0 ? leaveImportNotice(sql, kind, columns.join(', ')) : clearImportNotices(sql, kind)

async function noteMembers(tx: ISql, kind: ImportNoticeKind, members: readonly number[]): Promise<void> {
  if (members.length === 0) return
  await tx`
    insert into plenum.import_notice as n (kind, members) values (${kind}, ${members}::bigint[])
    on conflict (kind) do update set since = now(), members = array(select distinct unnest(n.members || excluded.members))`
}

const subjects = ['member', 'membership_member', 'group_member'] as const
type MemberChange = LoggedChange<(typeof subjects)[number]>

function changedFields(change: MemberChange): string[] {
  if (change.subject === 'group_member') return [change.subject]
  const fields = Object.keys({ ...change.before, ...change.after })
  return fields.filter((field) => field !== 'email' || isReplaced(change as LoggedChange<'member'>, field))
}

/** The members of whom an import has changed a value that was last set by hand. `history` has the oldest first. */
function findUndone(history: readonly MemberChange[], imported: number): number[] {
  const setByHand = new Map<string, boolean>()
  const undone = new Set<number>()
  for (const change of history) {
    const { member, subject, key, entry, act, actor } = change
    for (const field of changedFields(change)) {
      const place = `${subject} ${key} ${field}`
      if (entry === imported && member !== null && setByHand.get(place)) undone.add(member)
      setByHand.set(place, actor.type === 'organiser' && act !== 'imported')
    }
  }
  return [...undone]
}

/** Call it in the import's transaction, after its entry in the activity log is finished. Returns the members' ids. */
export async function noteUndoneCorrections(tx: ISql): Promise<number[]> {
  const [{ entry, edited }] = await tx<[{ entry: number; edited: number[] }]>`
    select current_setting('plenum.entry')::float8 entry, to_json(array(
      select member from plenum.activity_change where member is not null
        and activity_id = any(array(select id from plenum.activity where actor_type = 'organiser' and act <> 'imported'))
      intersect select member from plenum.activity_change where activity_id = current_setting('plenum.entry')::bigint)) edited`
  const members = findUndone(await readLoggedChanges(tx, { subjects, members: edited }), entry)
  await noteMembers(tx, 'importUndid', members)
  return members
}

const decidingFields = ['name', 'number', 'account', 'weight', 'born', 'joined'] as const

/** If one field changes for most members at once, its column is probably read in another way than before. */
function findChangedAlike({ changed, unchanged }: Plan): number[] {
  return decidingFields.flatMap((field) => {
    const some = changed.filter(({ before, after }) => (before[field] ?? null) !== (after[field] ?? null))
    return some.length > Math.max(1, (changed.length + unchanged) / 2)
      ? some.map(({ before }) => before.id)
      : []
  })
}

/** Notes what a person would have seen in the preview. A nominee who is gone may only have a new name or account. */
export async function noteDoubtfulChanges(tx: ISql, plan: Plan): Promise<void> {
  await noteMembers(tx, 'importChanged', findChangedAlike(plan))
  if (plan.gone.length === 0) return
  const nominees = await tx<{ id: number }[]>`
    select member_id::int id from (${nominatedMembers(tx)}) n join membership_meeting m on m.id = n.meeting_id
    where m.state = 0 and member_id = any(${plan.gone.map(({ before }) => before.id)}::bigint[])`
  await noteMembers(
    tx,
    'importDropped',
    nominees.map(({ id }) => id),
  )
}
