import type { ISql, PendingQuery, Row } from 'postgres'
import { printable } from '../../edge/text/printable.ts'
import { nominatedMembers } from '../../meeting/api.ts'
import type { Touched } from '../data.ts'
import { wentElsewhere } from '../../secretariat/keys/settle.ts'
import { type Actor, logMembers } from '../../secretariat/keys/log.ts'
import { isInScope, scopeOf } from '../../secretariat/keys/member-scope.ts'
import { isInvited } from './match.ts'
import { findEndingBindings } from '../sign-in/bindings.ts'

// What changing members does to the meetings that are not finished.

/** A member as they are about to be. */
type Changed = Readonly<{
  id: number
  name: string
  email: string | null
  account?: string | null | undefined
  entitled: boolean
  isVoteless?: boolean | undefined
  isUnlisted?: boolean
  left: string | null
  weight: string
}>

/** The planner cannot see how few members a JSON list has, and would read the keys of all. */
const keysOf = (sql: ISql, changed: readonly Changed[]): PendingQuery<Row[]> =>
  sql`(select * from membership_membermeetingkey where ${isInScope(sql, scopeOf(changed.map(({ id }) => id)))})`

/** Foresees what `giveKeys` will do to links that have gone out, to chairs, and to nominees. */
export async function touchedBy(sql: ISql, changed: readonly Changed[]): Promise<Touched[]> {
  const given = changed.map((one) => ({
    id: one.id,
    email: one.email,
    invited: isInvited(one),
    left: one.left,
    weight: one.weight,
  }))
  const unbound = await findEndingBindings(sql, changed)
  const all = await sql<Required<Touched>[]>`
    with coming as materialized (
      select id, name, state, case when state = 0 then plenum.meeting_day(id) end as day from membership_meeting where state < 2),
    nominated as materialized (
      select meeting_id, member_id from (${nominatedMembers(sql)}) n
      where meeting_id in (select id from coming)),
    held as materialized (
      select m.id, m.name, g.id member, m.state = 0 and not (g.invited and coalesce(g."left" >= m.day, true)) is_lost,
        m.state = 0 and g.weight <> (select weight from plenum.member where member_id = g.id) is_reweighed,
        num_nonnulls(i.sent_at, i.printed_at, i.exported_at, i.used_at) > 0 is_out, ${wentElsewhere(sql, sql`g.email`)}
          or (i.by_sign_in and g.id = any(${unbound}::int[])) is_misdirected
      from json_to_recordset(${JSON.stringify(given)}::text::json) as g (id int, email text, invited boolean, "left" date, weight numeric)
        join ${keysOf(sql, changed)} k on k.member_id = g.id join coming m on m.id = k.meeting_id
        left join plenum.invitation i on i.key_id = k.id)
    select h.name meeting, count(*) filter (where is_lost and is_out)::int suspended,
      count(*) filter (where is_misdirected and not is_lost)::int replaced,
      count(*) filter (where is_reweighed and is_out)::int reweighed,
      coalesce(json_agg((select fullname from membership_member where user_id = h.member) order by a.id)
        filter (where is_lost and a.id is not null), '[]') chairs,
      coalesce(json_agg((select fullname from membership_member where user_id = h.member) order by h.member)
        filter (where is_lost and (h.id, h.member) in (table nominated)), '[]') nominees
    from held h left join membership_meeting_meetingadmins a on a.meeting_id = h.id and a.member_id = h.member
    where is_lost or is_misdirected or is_reweighed group by h.id, h.name order by h.id`
  return all
    .filter(
      ({ suspended, replaced, reweighed, chairs, nominees }) =>
        suspended + replaced + reweighed + chairs.length + nominees.length > 0,
    )
    .map(({ reweighed, nominees, ...one }) => ({
      ...one,
      ...(reweighed > 0 && { reweighed }),
      ...(nominees.length > 0 && { nominees }),
    }))
}

/** The same for a terminal. */
export const touchedLines = (touched: readonly Touched[]): string[] =>
  touched.flatMap(({ meeting, suspended, replaced, reweighed, chairs, nominees = [] }) =>
    [
      ...chairs.map((name) => `${printable(name)} can no longer chair it`),
      ...nominees.map(
        (name) =>
          `${printable(name)} is nominated, and can no longer stand; if only their name or account is new, give it to their former entry before the opening, and import again`,
      ),
      ...(suspended > 0
        ? [`sent links that stop working, until the member is invited again: ${suspended}`]
        : []),
      ...(replaced > 0 ? [`links that went to a former address, and are replaced: ${replaced}`] : []),
      ...(reweighed
        ? [`shares that change after the invitation, and whose totals can show who voted how: ${reweighed}`]
        : []),
    ].map((line) => `meeting ${printable(meeting)}: ${line}`),
  )

/** Logs new names, addresses, accounts and shares of those who are invited. Call it before they are stored. */
export async function logChanges(tx: ISql, changed: readonly Changed[], organiser: Actor): Promise<void> {
  const found = await tx<
    {
      meeting: number
      action: 'renamed' | 'readdressed' | 'accountChanged' | 'reweighed'
      members: number[]
    }[]
  >`
    select k.meeting_id meeting, c.action, json_agg(g.id order by g.id) members
    from json_to_recordset(${JSON.stringify(changed)}::text::json) as g (id int, name text, email text, account text, weight numeric)
      join plenum.member e on e.member_id = g.id join membership_member p on p.user_id = g.id
      join ${keysOf(tx, changed)} k on k.member_id = g.id join membership_meeting m on m.id = k.meeting_id
      cross join lateral (values ('renamed', g.name <> p.fullname),
        ('readdressed', lower(g.email) is distinct from lower(e.email)),
        ('accountChanged', lower(g.account collate "C") is distinct from lower(e.account collate "C")),
        -- The opening has fixed the shares.
        ('reweighed', g.weight <> e.weight and m.state = 0)) c (action, is_done)
    where c.is_done and m.state < 3 group by 1, 2 order by 1, 2`
  for (const { meeting, action, members } of found)
    await logMembers(tx, { action, meeting, organiser }, members)
}
