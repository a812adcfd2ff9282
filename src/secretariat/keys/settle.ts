import type { ISql, PendingQuery, Row } from 'postgres'
import { newKeyInSql } from '../site-tables.ts'
import { invitedIn, isInScope, type MemberScope } from './member-scope.ts'
import { idsIn, type MemberSet, nobody, readMemberSet } from './member-set.ts'

// A key that its member may not use at present waits in plenum.suspended_key, and comes back with its id. Its row of
// plenum.invitation stays meanwhile, so a slip that is corrected ends no link, QR code or short code.

/** SQL for whether the link of invitation `i` went to another address than `email`. */
export const wentElsewhere = (sql: ISql, email: PendingQuery<Row[]>): PendingQuery<Row[]> =>
  sql`(i.address is not null and lower(i.address) is distinct from lower(${email}))`

/** SQL for a table of a meeting's suspended keys that their members' addresses allow to come back. */
const fitting = (sql: ISql, meeting: number): PendingQuery<Row[]> => sql`(
  select s.* from plenum.suspended_key s join plenum.member e using (member_id)
    left join plenum.invitation i on i.key_id = s.key_id
  where s.meeting_id = ${meeting} and not ${wentElsewhere(sql, sql`e.email`)})`

const keyHolders = (sql: ISql, meeting: number, scope: MemberScope): PendingQuery<Row[]> =>
  sql`select member_id from membership_membermeetingkey where meeting_id = ${meeting} and ${isInScope(sql, scope)}`

/** Of a member's keys the last one that went out is kept. So a link ends for good once a newer one has gone out. */
async function suspend(tx: ISql, meeting: number, members: MemberSet): Promise<void> {
  if (members.count === 0) return
  const hasGoneOut = () => tx`exists (select from plenum.invitation where key_id = excluded.key_id)`
  await tx`
    with taken as (
      delete from membership_membermeetingkey
      where meeting_id = ${meeting} and member_id in (${idsIn(tx, members)}) returning *)
    insert into plenum.suspended_key as known (meeting_id, member_id, key_id, key, allowrejoin)
    select meeting_id, member_id, id, key, allowrejoin from taken
    on conflict (meeting_id, member_id) do update set allowrejoin = excluded.allowrejoin,
      key_id = case when ${hasGoneOut()} then excluded.key_id else known.key_id end,
      key = case when ${hasGoneOut()} then excluded.key else known.key end`
}

/** Gives each of these members their suspended key, or else a new one. */
async function provide(tx: ISql, meeting: number, members: MemberSet, scope: MemberScope): Promise<void> {
  if (members.count === 0) return
  await tx`
    with back as (
      delete from plenum.suspended_key where meeting_id = ${meeting} and member_id in (
        select member_id from ${fitting(tx, meeting)} s intersect ${idsIn(tx, members)})
      returning *)
    insert into membership_membermeetingkey (id, key, meeting_id, member_id, allowrejoin)
    select key_id, key, meeting_id, member_id, allowrejoin from back`
  await tx`
    insert into membership_membermeetingkey (key, meeting_id, member_id, allowrejoin)
    select ${newKeyInSql(tx)}, ${meeting}, member,
      exists (select from plenum.suspended_key where meeting_id = ${meeting} and member_id = member and allowrejoin)
    from (${idsIn(tx, members)} except ${keyHolders(tx, meeting, scope)}) k (member)
    order by member`
}

/** Those whose keys have changed, under the log's word for it. */
type KeyChanges = Readonly<Record<'suspended' | 'replaced' | 'added', MemberSet>>

/**
 * Gives a key to every member who is invited, and replaces links that went to an address which is no longer the member's.
 * Who is not invited has theirs suspended, unless the meeting is open, which has fixed its voting list.
 */
export async function settleKeys(
  tx: ISql,
  meeting: number,
  isOpen: boolean,
  scope: MemberScope,
): Promise<KeyChanges> {
  const suspended = isOpen
    ? nobody
    : await readMemberSet(
        tx,
        tx`
          select member_id::int id from (${keyHolders(tx, meeting, scope)}) k
          except select member_id::int from ${invitedIn(tx, meeting, scope)} e
          except select member_id from plenum.invited_guest where meeting_id = ${meeting}`,
      )
  await suspend(tx, meeting, suspended)
  const added = await readMemberSet(
    tx,
    tx`
      select member_id::int id from ${invitedIn(tx, meeting, scope)} e except ${keyHolders(tx, meeting, scope)}`,
  )
  const replaced = await readMemberSet(
    tx,
    tx`
      select i.member_id id from (select * from plenum.invitation where ${isInScope(tx, scope)}) i join plenum.member e using (member_id)
        join membership_membermeetingkey k on k.id = i.key_id
      where i.meeting_id = ${meeting} and ${wentElsewhere(tx, tx`e.email`)}
      -- The address is the former one again, and the link that was made in between has not gone out.
      union select s.member_id from ${fitting(tx, meeting)} s join membership_membermeetingkey k using (meeting_id, member_id)
      where ${isInScope(tx, scope)} and not exists (select from plenum.invitation where key_id = k.id)`,
  )
  await suspend(tx, meeting, replaced)
  await provide(tx, meeting, added, scope)
  await provide(tx, meeting, replaced, scope)
  return { suspended, replaced, added }
}

/** SQL for the open meetings in which `settleKeys` may have work for these members, and perhaps others. */
export const mayNeedKeys = (sql: ISql, members: readonly number[]): PendingQuery<Row[]> => sql`
  select meeting_id from (
    select m.id meeting_id, member_id from membership_meeting m, plenum.member
    where m.state = 1 and m.allmembers and ${isInScope(sql, members)} and (entitled or is_voteless)
    union select m.id, member_id from membership_meeting m join membership_meeting_members on meeting_id = m.id
    where m.state = 1 and ${isInScope(sql, members)}
    union select meeting_id, member_id from membership_meeting_meetingadmins where ${isInScope(sql, members)}
    except select meeting_id, member_id from membership_membermeetingkey where ${isInScope(sql, members)}) keyless
  union select meeting_id from plenum.invitation i join plenum.member e using (member_id)
  where ${isInScope(sql, members)} and ${wentElsewhere(sql, sql`e.email`)}
  union select meeting_id from plenum.suspended_key where ${isInScope(sql, members)}`

/** Makes those whom `members` selects the ones that a meeting is for. It writes only those who come or go. */
export async function storeChosen(
  tx: ISql,
  meeting: number,
  members: PendingQuery<Row[]>,
  scope: MemberScope = null,
): Promise<void> {
  await tx`
    with wanted as (select member_id from (${members}) m where ${isInScope(tx, scope)}),
      chosen as (select member_id from membership_meeting_members where meeting_id = ${meeting} and ${isInScope(tx, scope)}),
      gone as (delete from membership_meeting_members where meeting_id = ${meeting} and member_id = any(array(table chosen except table wanted)))
    insert into membership_meeting_members (meeting_id, member_id) select ${meeting}, member_id from (table wanted except table chosen) come`
}

/** Gives a meeting that is for a group the group's present name and members. */
export async function followBody(tx: ISql, meeting: number, scope: MemberScope): Promise<void> {
  const [group] = await tx<{ id: number }[]>`
    update plenum.meeting_group set name = g.name from plenum.member_group g where meeting_id = ${meeting} and g.id = group_id returning g.id`
  if (!group) return
  const members = tx`select member_id from plenum.group_member where group_id = ${group.id}`
  await storeChosen(tx, meeting, members, scope)
}
