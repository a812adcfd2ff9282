import type { ISql } from 'postgres'
import {
  bodyOf,
  copyAgenda,
  copyRules,
  createDetails,
  giveUsualRules,
  hasAdvanceIncidents,
  hasLateTellers,
  losingAdvance,
  makeLong,
  type Rules,
  storePlace,
  storeZone,
  tellOfHandOver,
} from '../meeting/api.ts'
import { latecomers } from '../secretariat/keys/latecomers.ts'
import * as v from 'valibot'
import type { MeetingData, MeetingSummary } from './data.ts'
import { filledLine, Id, line, Zone } from './fields.ts'
import { type Actor, logLinks } from '../secretariat/keys/log.ts'
import { storeChosen } from '../secretariat/keys/settle.ts'
import { beginLog } from './link-log.ts'
import { storeEnd } from './long-votes.ts'
import { noGroup, Refusal } from './refusal.ts'
import { giveKeys, lockRoll, requireKnownMembers } from './roll.ts'
import { requireZone } from './settings.ts'

export const maxTitle = 100

/** Whether this is a day of the calendar, and a time of the clock. */
export const isWallTime = (text: string): boolean =>
  /^[12]\d{3}-\d\d-\d\dT\d\d:\d\d$/.test(text) &&
  !Number.isNaN(Date.parse(`${text}Z`)) &&
  new Date(`${text}Z`).toISOString().startsWith(text)

export const PlanFields = v.object({
  title: filledLine(maxTitle),
  when: v.pipe(v.string(), v.check(isWallTime)),
  /** Set for a vote without a meeting: when it ends. */
  until: v.exactOptional(v.nullable(v.pipe(v.string(), v.check(isWallTime)))),
  zone: Zone,
  place: line(200),
  call: v.pipe(
    line(2000),
    v.check((text) => text === '' || (/^https?:\/\/\S+$/i.test(text) && URL.canParse(text))),
  ),
  chairs: v.pipe(v.array(Id), v.minLength(1), v.maxLength(100)),
  /** Null for all members. A meeting's chairs are always among them; those in charge of a long vote need not be. */
  members: v.nullable(v.pipe(v.array(Id), v.maxLength(100_000))),
  /** A group takes the place of `members`. A chair who is not in it has no vote. */
  group: v.nullish(Id),
})

/** What an organiser decides about a meeting. */
export type Plan = v.InferOutput<typeof PlanFields>

/** The site's codes. */
export const [pending, open] = [0, 1]
const webMeeting = 1

export const noMeeting = (id: number): Refusal =>
  new Refusal(404, 'noMeeting', `there is no meeting ${id}: "plenum meetings" lists them`)

/** Returns a meeting's state, which cannot change until the transaction ends. */
export async function lockMeeting(tx: ISql, id: number): Promise<number> {
  const [row] = await tx<{ state: number }[]>`
    select state from membership_meeting where id = ${id}::bigint for no key update`
  if (!row) throw noMeeting(id)
  return row.state
}

/** Makes an assembly, with a key for everybody who is invited, and returns its id. `copyOf` lends its agenda, less the items `leavesOut`. */
export async function createMeeting(
  tx: ISql,
  plan: Plan,
  copyOf: number | null,
  rulesOf = copyOf,
  leavesOut: readonly number[] = [],
): Promise<number> {
  await lockRoll(tx)
  const [{ id }] = await tx<[{ id: number }]>`
    insert into membership_meeting (name, dateandtime, allmembers, meetingtype)
    values ('', now(), true, ${webMeeting}) returning id`
  await createDetails(tx, id)
  await giveUsualRules(tx, id)
  if (rulesOf !== null) {
    await lockMeeting(tx, rulesOf)
    await copyRules(tx, rulesOf, id)
    await tx`
      insert into plenum.wording (meeting_id, signature) select ${id}, signature from plenum.wording where meeting_id = ${rulesOf}`
  }
  if (copyOf !== null && !plan.until) {
    await lockMeeting(tx, copyOf)
    await copyAgenda(tx, copyOf, id, leavesOut)
  }
  if (plan.until) await makeLong(tx, id)
  await changeMeeting(tx, id, plan, null)
  await beginLog(tx, id)
  return id
}

/** Once a meeting is open, only its place, its video call and its chairs change. */
export async function changeMeeting(tx: ISql, id: number, plan: Plan, organiser: Actor): Promise<void> {
  await lockRoll(tx)
  const state = await lockMeeting(tx, id)
  if (state > open) throw new Refusal(409, 'over', 'the meeting is over')
  if (state === pending) await storeNotice(tx, id, plan)
  else if (!isSameNotice(await readMeeting(tx, id), plan))
    throw new Refusal(409, 'opened', 'the meeting is open: its title, time and members are fixed')
  await storePlace(tx, id, plan)
  await storeChairs(tx, id, plan.chairs, organiser)
}

export const isSameNotice = (known: MeetingData, { title, when, until, members, group }: Plan): boolean =>
  known.title === title &&
  (until ?? known.until) === known.until &&
  known.when === when &&
  (group
    ? group === known.group
    : String(known.members) === String(members?.toSorted((a, b) => a - b) ?? null))

/** Stores what the members are told beforehand, and who they are. Those of a group follow with `giveKeys`. */
async function storeNotice(
  tx: ISql,
  id: number,
  { title, when, until, zone, chairs, members, group }: Plan,
): Promise<void> {
  const known = await requireZone(tx, zone)
  const [{ exists }] = await tx<[{ exists: boolean }]>`
    update membership_meeting
    set name = ${title}, dateandtime = ${when}::text::timestamp at time zone ${known}, allmembers = ${members === null && !group}
    where id = ${id} returning dateandtime at time zone ${known} = ${when}::text::timestamp as exists`
  if (!exists) throw new Refusal(400, 'noSuchTime', `the clocks skip ${when} in ${zone}`)
  const isLong = await storeEnd(tx, id, until ?? null, known)
  await storeZone(tx, id, zone)
  await tx`delete from plenum.meeting_group where meeting_id = ${id}`
  if (group) {
    const { count } =
      await tx`insert into plenum.meeting_group select ${id}, id, name from plenum.member_group where id = ${group}`
    if (count === 0) throw noGroup()
  } else {
    if (members) await requireKnownMembers(tx, members)
    const chosen = members && !isLong ? [...members, ...chairs] : (members ?? [])
    const known = tx`select member_id from plenum.member intersect select unnest(${chosen}::int[])`
    await storeChosen(tx, id, known)
  }
}

/** Also gives everybody their key, because who is invited depends on who is in charge. */
export async function storeChairs(tx: ISql, id: number, chairs: number[], organiser: Actor): Promise<void> {
  const gone = await tx<{ member: number }[]>`
    delete from membership_meeting_meetingadmins where meeting_id = ${id} and member_id <> all(${chairs}::int[])
    returning member_id member`
  const come = await tx<{ member: number }[]>`
    insert into membership_meeting_meetingadmins (meeting_id, member_id)
    select ${id}, chair from unnest(${chairs}::int[]) with ordinality c(chair, n)
    where chair in (select user_id from membership_member) order by n
    on conflict do nothing returning member_id member`
  await giveKeys(tx, organiser, { meeting: id })
  const [without] = await tx<{ name: string }[]>`
    select coalesce(p.fullname, chair::text) as name
    from unnest(${chairs}::int[]) chair left join membership_member p on p.user_id = chair
    where not exists (select from membership_membermeetingkey where meeting_id = ${id} and member_id = chair)`
  if (without)
    throw new Refusal(
      409,
      'chairWithoutVote',
      'a chair has to be a member who is invited to the meeting, or one of its guests',
      without,
    )
  for (const { member } of gone) await logLinks(tx, { action: 'unchair', meeting: id, member, organiser })
  for (const { member } of come) await logLinks(tx, { action: 'chair', meeting: id, member, organiser })
  await tellOfHandOver(
    tx,
    id,
    come.map(({ member }) => member),
  )
}

/** All meetings, the latest first, or only these. */
export async function listMeetings(sql: ISql, only: number[] | null = null): Promise<MeetingSummary[]> {
  return await sql<MeetingSummary[]>`
    select m.id, m.name title, to_char(m.dateandtime at time zone coalesce(known, current_setting('timezone')), 'YYYY-MM-DD"T"HH24:MI') "when",
      case when known is null then current_setting('timezone') else d.timezone end zone,
      to_char(l.until at time zone coalesce(known, current_setting('timezone')), 'YYYY-MM-DD"T"HH24:MI') "until", l.phase,
      ${hasLateTellers(sql)} "hasLateTellers", ${bodyOf(sql, sql`m.id`)} body,
      (select group_id from plenum.meeting_group where meeting_id = m.id) "group",
      coalesce(d.place, '') place, coalesce(d.call_url, '') call,
      case m.state when ${pending} then 'pending' when ${open} then 'open' else 'over' end state,
      (select count(*)::int from membership_membermeetingkey where meeting_id = m.id)
        - (select count(*)::int from plenum.invited_guest where meeting_id = m.id)
        - (select count(*)::int from (${latecomers(sql, sql`m.id`)}) late)
        -- Those who are only in charge are not among the members whom it is for.
        - (select count(*)::int from membership_meeting_meetingadmins a join membership_membermeetingkey using (meeting_id, member_id)
            join plenum.member using (member_id)
          where meeting_id = m.id and not m.allmembers
            and not exists (select from membership_meeting_members where meeting_id = m.id and member_id = a.member_id)) invited,
      (select coalesce(json_agg(json_build_object('id', p.user_id, 'name', p.fullname, 'number', e.number) order by a.id), '[]')
        from membership_meeting_meetingadmins a join membership_membermeetingkey using (meeting_id, member_id)
          join membership_member p on p.user_id = a.member_id left join plenum.member e on e.member_id = a.member_id
        where a.meeting_id = m.id) chairs,
      (select count(*)::int from plenum.item where meeting_id = m.id and label <> '') items,
      case when m.state = ${pending} then coalesce(d.unseen, '{}') else '{}' end unseen, d.at_table is true "isAtTable",
      exists (select from plenum.seal where meeting_id = m.id) "hasMinutes"
    from membership_meeting m left join plenum.details d on d.meeting_id = m.id
      left join plenum.long_vote l on l.meeting_id = m.id
      -- The desk takes any zone that browsers know.
      cross join plenum.known_zone(d.timezone) known
    where ${only ? sql`m.id = any(${only}::int[])` : sql`true`}
    order by m.dateandtime desc, m.id desc`
}

type MoreRow = Omit<MeetingData, keyof MeetingSummary | 'takesAdvance'> & { rules: Rules | null }

export async function readMeeting(sql: ISql, id: number): Promise<MeetingData> {
  const [summary] = await listMeetings(sql, [id])
  const [more] = await sql<MoreRow[]>`
    select
      case when not m.allmembers then (select coalesce(json_agg(member_id order by member_id), '[]')
        from membership_meeting_members where meeting_id = m.id) end members,
      (select coalesce(json_agg(json_strip_nulls(json_build_object('id', id, 'label', label, 'title', title, 'approves', approves)) order by position), '[]')
        from plenum.item where meeting_id = m.id and label <> '') agenda,
      (select coalesce(json_agg(json_build_object('id', id, 'item', item_id, 'name', name, 'bytes', bytes, 'isFiledLater', is_filed_later) order by id), '[]')
        from plenum.attachment where meeting_id = m.id) papers,
      (select coalesce(json_agg(json_build_object('id', user_id, 'name', fullname, 'email', email) order by user_id), '[]')
        from plenum.invited_guest join membership_member on user_id = member_id where meeting_id = m.id) guests,
      (select rules from plenum.assembly where meeting_id = m.id) rules,
      (select count(*)::int from (${losingAdvance(sql)}) voters) "advanceVoters",
      (select count(*)::int from plenum.item where meeting_id = m.id and proposed and m.state = 0) motions,
      ${hasAdvanceIncidents(sql)} "hasAdvanceIncidents"
    from membership_meeting m where m.id = ${id}`
  if (!summary || !more) throw noMeeting(id)
  const { rules, ...lists } = more
  return { ...summary, ...lists, takesAdvance: summary.state === 'pending' && rules?.advance !== undefined }
}
