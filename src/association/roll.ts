import type { ISql, PendingQuery, Row } from 'postgres'
import type { Actor } from '../secretariat/keys/log.ts'
import type { SomeParticulars } from './list/types.ts'
import { lockRoll } from '../secretariat/keys/roll-lock.ts'
import { isInScope, scopeOf } from '../secretariat/keys/member-scope.ts'
import { mayNeedKeys } from '../secretariat/keys/settle.ts'
import { groupUses, settleMeeting } from '../meeting/api.ts'
import { fieldList, storedFields } from './member-sql.ts'
import { noMember, Refusal } from './refusal.ts'

export { lockRoll }

/** The site's members must have a country. ISO 3166 leaves this code to its users. */
export const noCountry = 'ZZ'

export type NewMember = Readonly<{
  name: string
  number?: string | null
  email?: string | null
  account?: string | null | undefined
  entitled?: boolean
  /** Is invited, though not `entitled`. */
  isVoteless?: boolean | undefined
  /** As YYYY-MM-DD. */
  leftOn?: string | null
  /** A decimal, with a point. */
  weight?: string
}> &
  SomeParticulars

/** Stores new members and returns their ids, in order. Call `giveKeys` before the commit. */
export async function addMembers(tx: ISql, members: readonly NewMember[]): Promise<number[]> {
  const given = members.map((one) => ({
    ...one,
    left: one.leftOn,
    weight: one.weight ?? '1',
    entitled: one.entitled ?? true,
  }))
  const filled = storedFields.filter(({ name }) => name === 'weight' || given.some((one) => one[name]))
  const added = await tx<{ id: number }[]>`
    with given as materialized (
      select nextval(pg_get_serial_sequence('auth_user', 'id'))::int id, m.*, "left" left_on
      from json_to_recordset(${JSON.stringify(given)}::text::json)
        as m (name text, entitled boolean, "isVoteless" boolean, ${fieldList(tx, 'record')})),
    users as (insert into auth_user (id, username) select id, id::text from given),
    people as (
      insert into membership_member (user_id, fullname, country_id, paiduntil)
      select id, name, ${noCountry}, ${paidUntil(tx)} from given)
    insert into plenum.member (member_id, entitled, is_voteless, ${fieldList(tx, 'columns', filled)})
    select id, entitled, coalesce("isVoteless" and not entitled, false), ${fieldList(tx, 'values', filled)} from given g
    returning member_id id`
  return added.map(({ id }) => id).sort((one, other) => one - other)
}

/** SQL for whether a row of `plenum.member` has not left by this day. `plenum.invited` asks the same. */
export const isMemberOn = (sql: ISql, day: PendingQuery<Row[]>): PendingQuery<Row[]> =>
  sql`((entitled or (is_voteless and not is_unlisted)) and coalesce(left_on >= ${day}, true))`

/** The meeting door counts a member who is paid up on the day of the meeting. */
const paidUntil = (sql: ISql) => sql`case when entitled then coalesce(left_on, date '9999-12-31') end`

/** What a transaction has changed, if that is only some members or one meeting. */
type Changed = Readonly<{ members?: readonly number[]; meeting?: number }>

/**
 * Brings the site's tables in line with `plenum.member`: who is entitled, and who has a key to each meeting that is not
 * finished (`settleMeeting`). Call it in every transaction that changes members or meetings.
 */
export async function giveKeys(tx: ISql, organiser: Actor = null, changed: Changed = {}): Promise<void> {
  const scope = changed.members ? scopeOf(changed.members) : null
  await lockRoll(tx)
  await tx`
    update membership_member p set paiduntil = ${paidUntil(tx)} from plenum.member m
    where m.member_id = p.user_id and ${isInScope(tx, scope)} and p.paiduntil is distinct from ${paidUntil(tx)}`
  const meetings = await tx<{ id: number; state: number; follows: boolean }[]>`
    select id, state, state = 0 and exists (select from ${groupUses(tx)} u where meeting_id = m.id and group_id is not null) follows
    from membership_meeting m where state < 2 and ${changed.meeting === undefined ? tx`true` : tx`id = ${changed.meeting}`}
      and ${scope ? tx`(state = 0 or id in (${mayNeedKeys(tx, scope)}))` : tx`true`} order by id`
  for (const { id: meeting, state, follows } of meetings) {
    const title = await settleMeeting(tx, meeting, { isOpen: state > 0, follows, organiser, scope })
    if (title !== null)
      throw new Refusal(409, 'groupTooLarge', `a group would be too large for the question "${title}"`, {
        title,
      })
  }
}

/** Refuses a list with an id that is nobody's, which would otherwise be left out unseen. */
export async function requireKnownMembers(tx: ISql, ids: readonly number[]): Promise<void> {
  const unknown = await tx`select unnest(${ids}::int[]) except select user_id from membership_member limit 1`
  if (unknown.count > 0) throw noMember()
}
