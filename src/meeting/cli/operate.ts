import type { ISql, Sql } from 'postgres'
import { commandLine, recordAct } from '../../secretariat/activity/record.ts'
import type { MemberId } from '../model/member.ts'
import type { MeetingState } from '../model/view.ts'
import { withoutDirections } from '../../hub/text.ts'
import { storeBan } from '../store/changes.ts'
import { setAllowRejoin } from '../store/credentials.ts'
import { recordLetBack } from '../store/officers-acts.ts'
import { stateOf } from '../store/states.ts'

/** The actor id of bans from the command line. No member has this id. */
const operatorId = 0

export type Candidate = {
  id: MemberId
  name: string
  banned: boolean
  allowRejoin: boolean
  present: boolean
}

/** A meeting as listed for the operator; `people` are its attendees. */
export type ListedMeeting = {
  id: number
  name: string
  state: MeetingState
  /** The meeting's time as YYYY-MM-DD HH:MM, in the database session's time zone. */
  at: string
  people: { id: MemberId; name: string; admin: boolean }[]
}

/** The number of finished meetings to list. */
const closedListed = 10

/** Lists unfinished web meetings and the most recent finished ones, each with its attendees. */
export async function listMeetings(sql: Sql): Promise<ListedMeeting[]> {
  const rows = await sql<
    { id: number; name: string; state: number; at: string; people: ListedMeeting['people'] | null }[]
  >`
    select m.id, m.name, m.state::int, to_char(m.dateandtime, 'YYYY-MM-DD HH24:MI') as at,
      (select json_agg(json_build_object('id', p.user_id, 'name', p.fullname, 'admin', exists (
            select from membership_meeting_meetingadmins a
            where a.meeting_id = m.id and a.member_id = p.user_id)) order by p.fullname, p.user_id)
        from plenum.attendance t join membership_member p on p.user_id = t.member_id
        where t.meeting_id = m.id and t.left_at is null) people
    from (
      select *, row_number() over (partition by state = 3 order by dateandtime desc, id desc) n
      from membership_meeting where meetingtype = 1) m
    where m.state <> 3 or m.n <= ${closedListed}
    order by m.dateandtime, m.id`
  return rows.map(({ name, state, people, ...row }) => ({
    ...row,
    name: withoutDirections(name),
    state: stateOf(state),
    people: (people ?? []).map((one) => ({ ...one, name: withoutDirections(one.name) })),
  }))
}

/** Finds a web meeting; null if there is none with that id. */
export async function findMeeting(
  sql: ISql,
  meeting: number,
): Promise<{ name: string; state: MeetingState; isLong: boolean } | null> {
  const [row] = await sql<{ name: string; state: number; isLong: boolean }[]>`
    select name, state::int, exists (select from plenum.long_vote where meeting_id = m.id) "isLong"
    from membership_meeting m where id = ${meeting} and meetingtype = 1`
  return row ? { ...row, name: withoutDirections(row.name), state: stateOf(row.state) } : null
}

/** Lists those who have a key to the meeting or are banned from it. */
export async function listMembers(sql: Sql, meeting: number): Promise<Candidate[]> {
  const rows = await sql<Candidate[]>`
    select p.user_id id, p.fullname as name, coalesce(k.allowrejoin, false) "allowRejoin",
      exists (select from plenum.ban b where b.meeting_id = ${meeting} and b.member_id = p.user_id) banned,
      exists (select from plenum.attendance t
        where t.meeting_id = ${meeting} and t.member_id = p.user_id and t.left_at is null) present
    from membership_member p
      left join membership_membermeetingkey k on k.meeting_id = ${meeting} and k.member_id = p.user_id
    where k.id is not null
      or exists (select from plenum.ban b where b.meeting_id = ${meeting} and b.member_id = p.user_id)
    order by p.fullname, p.user_id`
  return rows.map((row) => ({ ...row, name: withoutDirections(row.name) }))
}

/** Lifts a member's ban. Returns false if they were not banned. */
export async function deleteBan(sql: Sql, meeting: number, member: MemberId): Promise<boolean> {
  return await sql.begin(async (tx) => {
    const { count } = await tx`
      delete from plenum.ban where meeting_id = ${meeting} and member_id = ${member}`
    if (count === 0) {
      await tx`
        select plenum.require_rows('plenum.ban', 0, count(*)) from plenum.ban
        where meeting_id = ${meeting} and member_id = ${member}`
      return false
    }
    await recordLetBack(tx, meeting, member)
    await recordAct(tx, { actor: commandLine, act: 'admitted', meeting, member }, () =>
      setAllowRejoin(tx, meeting, [member], true),
    )
    return true
  })
}

/**
 * Bans a member. The serving process disconnects them at its next poll (see `followSite`). Returns false if
 * they were already banned.
 */
export async function insertOperatorsBan(sql: Sql, meeting: number, member: MemberId): Promise<boolean> {
  return await sql.begin(async (tx) => {
    const isNew = await storeBan(tx, meeting, member, operatorId)
    await recordAct(tx, { actor: commandLine, act: 'banned', meeting, member }, () =>
      setAllowRejoin(tx, meeting, [member], false),
    )
    return isNew
  })
}

/** Allows a member to join a meeting that began without them. The permission is checked at each join. */
export async function allowJoin(sql: Sql, meeting: number, member: MemberId): Promise<void> {
  await sql.begin((tx) =>
    recordAct(tx, { actor: commandLine, act: 'admitted', meeting, member }, () =>
      setAllowRejoin(tx, meeting, [member], true),
    ),
  )
}
