// Keeps the organiser of a group from naming anybody or anything outside it. `route()` checks the meeting in the path.

import type { ISql } from 'postgres'
import { coversMember, groupOfMeeting, isMeetingCovered, type Scope } from '../../access/group-scope.ts'
import { noMeeting, type Plan } from '../meetings.ts'
import { Refusal } from '../refusal.ts'

const outsideGroup = (): Refusal => new Refusal(403, 'outsideGroup', 'you organise only for your own group')

/** Another group's meeting looks like one that does not exist. */
export async function requireOwnMeeting(sql: ISql, scope: Scope, meeting: number | null): Promise<void> {
  if (meeting !== null && !(await isMeetingCovered(sql, scope, meeting))) throw noMeeting(meeting)
}

async function areCovered(sql: ISql, scope: Scope, members: readonly number[]): Promise<boolean> {
  const outsiders = await sql`
    select from unnest(${members as number[]}::int[]) asked where not (${coversMember(sql, scope, sql`asked`)}) limit 1`
  return outsiders.count === 0
}

export async function requireOwnMembers(sql: ISql, scope: Scope, members: readonly number[]): Promise<void> {
  if (!(await areCovered(sql, scope, members))) throw outsideGroup()
}

/** Whether a run-off or a copy that belongs to a group gains no voter from outside it by this plan. */
async function staysInherited(sql: ISql, meeting: number | null, { group, members }: Plan): Promise<boolean> {
  const [inherited] = await sql<{ group: number; listed: number[] }[]>`
    select group_id "group", to_json(array(select member_id from membership_meeting_members where meeting_id = i.meeting_id)) listed
    from plenum.inherited_group i where meeting_id = ${meeting}`
  if (!inherited || group || !members) return false
  const listed = new Set(inherited.listed)
  return await areCovered(
    sql,
    inherited,
    members.filter((member) => !listed.has(member)),
  )
}

/** Call it before a plan is stored. `meeting` is null for a new one. */
export async function admitPlan(tx: ISql, scope: Scope, meeting: number | null, plan: Plan): Promise<void> {
  const isInherited = await staysInherited(tx, meeting, plan)
  if (!isInherited) await tx`delete from plenum.inherited_group where meeting_id = ${meeting}`
  if (scope.group === undefined) return
  if (!isInherited && (!plan.group || plan.group !== scope.group)) throw outsideGroup()
  const invited = await tx<{ id: number }[]>`
    select member_id id from membership_membermeetingkey where meeting_id = ${meeting} and member_id = any(${plan.chairs}::int[])`
  await requireOwnMembers(
    tx,
    scope,
    plan.chairs.filter((chair) => invited.every(({ id }) => id !== chair)),
  )
}

export async function inheritGroup(tx: ISql, source: number, id: number): Promise<{ id: number }> {
  await tx`
    insert into plenum.inherited_group (meeting_id, group_id)
    select ${id}, group_id from (select ${groupOfMeeting(tx, tx`${source}`)} group_id) source
    where group_id is not null and not exists (select from plenum.meeting_group where meeting_id = ${id})
      -- A run-off that was there already may have been given to others since.
      and not exists (select from plenum.activity where meeting = ${id})
    on conflict do nothing`
  return { id }
}
