// What the activity log says about a meeting's voters and organisers. It is stored at the end, for the minutes.

import type { ISql } from 'postgres'
import { answeringOrganiser, concernsMeeting } from '../../../secretariat/activity/token-actor.ts'
import { withoutDirections } from '../../../hub/text.ts'
import { readAddressKeys } from '../../../secretariat/mail-address.ts'
import { countUnreached } from '../../../secretariat/post.ts'
import { readUntold } from '../../incidents/store.ts'
import { type Circumstances, lookBackDays, type MinutesFacts } from '../../minutes/facts.ts'
import { groupUses } from '../../preparation/groups.ts'
import { isBoardsDischarge } from '../../voting/item-kinds.ts'
import { boardGroup } from '../../../secretariat/group-data.ts'
import { countNeverInvited } from './uninvited.ts'
import { readSignInFacts } from './sign-ins.ts'

/** The columns of a member that decide whether they vote. */
const rightColumns = ['entitled', 'is_voteless', 'is_unlisted', 'left_on', 'joined_on', 'born_on']

type Counts = Omit<
  Required<Circumstances>,
  | 'untold'
  | 'unreached'
  | 'uninvited'
  | 'issuers'
  | 'namesakes'
  | 'minuteTakers'
  | 'formerBoard'
  | 'renamed'
  | 'signIn'
>

async function countCircumstances(tx: ISql, meeting: number): Promise<Counts> {
  const keyOf = await readAddressKeys(
    tx,
    tx`select email from plenum.organiser union all select email from plenum.member
      union all select after ->> 'email' from plenum.activity_change where subject = 'member' and before is not null`,
  )
  const [counts] = await tx<[Counts]>`
    with opening as (select roll_fixed_at as at from plenum.assembly where meeting_id = ${meeting}),
    entries as materialized (
      select a.*, done_at <= at is_before from plenum.activity a, opening where done_at > at - make_interval(days => ${lookBackDays})),
    changes as materialized (
      select c.*, e.is_before from entries e join plenum.activity_change c on c.activity_id = e.id
      where subject in ('member', 'group_member', 'weight') and coalesce(c.meeting = ${meeting}, true)),
    voters as materialized (select member_id member from plenum.roll where meeting_id = ${meeting} and not struck),
    -- The first list of members is no change of it.
    rights as materialized (
      select distinct member from changes where is_before and activity_id > (
          select coalesce(min(id), 0) from (select id, act from plenum.activity where act in ('imported', 'memberAdded') order by id limit 1) one
          where act = 'imported' and not exists (select from plenum.activity_change where activity_id = one.id and before is not null))
        and case subject when 'member' then before is null or (before || after) ?| ${rightColumns}::text[] or before || after = '{}'
          when 'group_member' then split_part(key, ' ', 1) in (select group_id from ${groupUses(tx)} u where meeting_id = ${meeting}) end),
    outside as materialized (select member from rights except select member from voters),
    at_organisers as materialized (
      select member, address from (
        select member_id member, ${keyOf(tx`email`)} address from plenum.member
        union select member, ${keyOf(tx`after ->> 'email'`)} from changes where subject = 'member' and before is not null) addresses
      where address in (select ${keyOf(tx`email`)} from plenum.organiser) and member in (select member from voters))
    select
      (select count(*)::int from (select member from rights intersect select member from voters) m) admitted,
      (select count(*)::int from outside where (select allmembers from membership_meeting where id = ${meeting})
        or member in (select member_id from membership_meeting_members where meeting_id = ${meeting})
        or member in (select member from changes where subject = 'group_member')) excluded,
      to_json(array(select fullname from membership_member where user_id in (
        select member from outside intersect select member from changes where not is_before
        intersect (select member_id from plenum.invited(${meeting}::bigint) where not is_voteless and exists (select from outside)
          union select member_id from plenum.group_member join plenum.meeting_group using (group_id) join plenum.member using (member_id)
            where meeting_id = ${meeting} and entitled)
        except select member_id from plenum.roll_change where meeting_id = ${meeting}) order by 1)) returned,
      (select count(*)::int from (select member from changes where is_before and (before ? 'weight' or subject = 'weight')
        intersect select member from voters) m) reweighed,
      (select count(*)::int from (select member from changes where subject = 'member' and before is not null
        and lower(before ->> 'email') is distinct from lower(after ->> 'email') intersect select member from voters) m) readdressed,
      (select count(*)::int from plenum.minutes where meeting_id = ${meeting}
        and not exists (select from plenum.long_vote where meeting_id = ${meeting})) reopened,
      (select count(distinct member)::int from at_organisers) "atOrganisers",
      (select count(distinct address)::int from at_organisers) "organisersAddresses",
      (select count(*)::int from entries e where act = 'meetingChanged' and meeting = ${meeting} and exists (select from plenum.activity_change
        where activity_id = e.id and (subject in ('membership_meeting_members', 'meeting_group') or before ? 'allmembers'))) relisted,
      (select count(*)::int from entries e where act = 'mailServerChanged' and exists (select from plenum.activity_change
        where activity_id = e.id and subject = 'mail_server' and before ?| '{host,port,username}')) "mailChanges",
      (select count(*)::int from entries where act = 'mailServerRemoved' and changes > 0) "mailRemovals"`
  return counts
}

/** For each organiser who has acted here, whoever else was shown the link with which they did. */
const readIssuers = (sql: ISql, meeting: number): Promise<Required<Circumstances>['issuers']> => sql<
  Required<Circumstances>['issuers']
>`
  select distinct own.name, issue.actor as by, issue.act = 'organiserRelinked' "isReplaced"
  from plenum.activity a, lateral (select ${answeringOrganiser(sql)} as name) own, lateral (
    select i.* from plenum.activity i join plenum.activity_change c on c.activity_id = i.id
    where i.act in ('organiserAdded', 'organiserInvited', 'organiserRelinked', 'organiserLinkMailed') and i.id < a.id
      and c.subject = 'organiser' and c.label = own.name and i.actor <> own.name order by i.id desc limit 1) issue
  where ${concernsMeeting(sql, meeting)} and issue.actor_type = 'organiser' order by 1, 2, 3`

type MinuteTakers = Required<Circumstances>['minuteTakers']

/** The table's page is opened with a chair's link, so the record has that name for whatever an organiser enters. */
async function readMinuteTakers(sql: ISql, meeting: number): Promise<MinuteTakers> {
  const shown = await sql<MinuteTakers>`
    select distinct fullname as name, organiser as by
    from plenum.link_log join plenum.details using (meeting_id)
      join membership_meeting_meetingadmins using (meeting_id, member_id) join membership_member on user_id = member_id
    where meeting_id = ${meeting} and at_table and action = 'shown' and organiser is not null order by 1, 2`
  return shown.flatMap(({ name, by }) => (name === by ? [] : { name: withoutDirections(name), by }))
}

/** A discharge bars only the present board, so these voters may have decided on their own. */
async function readFormerBoard(sql: ISql, meeting: number): Promise<string[]> {
  const items = await sql<{ title: string }[]>`
    select title from plenum.item where meeting_id = ${meeting} and state <> 'withdrawn'`
  if (!items.some(({ title }) => isBoardsDischarge(title))) return []
  const former = await sql<{ name: string }[]>`
    select name from plenum.roll where meeting_id = ${meeting} and not struck and member_id in (
      select c.member from plenum.activity a join plenum.activity_change c on c.activity_id = a.id, plenum.assembly s
      where s.meeting_id = ${meeting} and done_at > roll_fixed_at - make_interval(days => ${lookBackDays})
        and subject = 'group_member' and key like ${`${boardGroup} %`} and after is null)
    order by name`
  return former.map(({ name }) => withoutDirections(name))
}

type LaterNames = Required<Circumstances>['renamed']

/** Each other name that somebody on the voting list has had since the opening. */
async function readLaterNames(sql: ISql, meeting: number): Promise<LaterNames> {
  const names = await sql<LaterNames>`
    select r.name, c.after ->> 'fullname' later
    from plenum.assembly s join plenum.activity a on a.done_at >= s.roll_fixed_at
      join plenum.activity_change c on c.activity_id = a.id and c.subject = 'membership_member'
      join plenum.roll r on r.meeting_id = s.meeting_id and r.member_id = c.member
    where s.meeting_id = ${meeting} and c.after ->> 'fullname' <> r.name
    group by 1, 2 order by 1, min(a.id)`
  return names.map(({ name, later }) => ({ name: withoutDirections(name), later: withoutDirections(later) }))
}

const bareName = (name: string): string =>
  name
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]|\p{Default_Ignorable_Code_Point}/gu, '')

/** Those of these names that read like that of an older organiser, or of one who was removed shortly before. */
async function readNamesakes(sql: ISql, meeting: number, names: readonly string[]): Promise<string[]> {
  const organisers = await sql<{ name: string }[]>`
    select id::int, name from plenum.organiser
    union select key::int, before ->> 'name' from plenum.activity a join plenum.activity_change on activity_id = a.id, plenum.assembly
    where act = 'organiserRemoved' and subject = 'organiser' and after is null and before ? 'name'
      and meeting_id = ${meeting} and done_at > roll_fixed_at - make_interval(days => ${lookBackDays}) order by 1`
  return [...new Set(names)].filter((name) => {
    const [, ...later] = organisers.filter((one) => bareName(one.name) === bareName(name))
    return later.some((one) => one.name === name)
  })
}

/** The notices that no mail has carried: of this meeting's incidents, and of changed addresses and organisers. */
async function countUntold(sql: ISql, meeting: number): Promise<number> {
  const [{ untold }] = await sql<[{ untold: number }]>`
    select coalesce(sum(untold), 0)::int untold from plenum.activity, plenum.assembly
    where meeting_id = ${meeting} and done_at > roll_fixed_at - make_interval(days => ${lookBackDays})`
  return (await readUntold(sql, meeting)).reduce((sum, { names }) => sum + names.length, untold)
}

/** Call it in the transaction that finishes a meeting or vote. A site's database has none of this. */
export async function storeCircumstances(tx: ISql, meeting: number): Promise<void> {
  const [isOwn] = await tx`select from plenum.association`
  const counts = isOwn && (await countCircumstances(tx, meeting))
  if (!counts) return
  const issuers = [...(await readIssuers(tx, meeting))]
  const all: Circumstances = {
    ...counts,
    returned: counts.returned.map(withoutDirections),
    issuers,
    namesakes: await readNamesakes(
      tx,
      meeting,
      issuers.map(({ name }) => name),
    ),
    minuteTakers: await readMinuteTakers(tx, meeting),
    formerBoard: await readFormerBoard(tx, meeting),
    renamed: await readLaterNames(tx, meeting),
    untold: counts.mailRemovals > 0 ? await countUntold(tx, meeting) : 0,
    unreached: await countUnreached(tx, meeting),
    uninvited: await countNeverInvited(tx, meeting),
    ...(await readSignInFacts(tx, meeting)),
  }
  const facts = Object.fromEntries(
    Object.entries(all).filter(([, value]) => (Array.isArray(value) ? value.length : value) !== 0),
  )
  await tx`
    insert into plenum.circumstances (meeting_id, facts) values (${meeting}, ${JSON.stringify(facts)}::text::jsonb)
    on conflict (meeting_id) do update set facts = excluded.facts`
}

export async function readCircumstances(
  sql: ISql,
  meeting: number,
): Promise<Pick<MinutesFacts, 'circumstances'>> {
  const [row] = await sql<
    { facts: Circumstances }[]
  >`select facts from plenum.circumstances where meeting_id = ${meeting} and facts <> '{}'`
  return row ? { circumstances: row.facts } : {}
}
