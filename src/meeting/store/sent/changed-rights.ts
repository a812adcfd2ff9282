// Finds who was given a vote or lost it, by comparing the voting list with the members as they were when touches begin to count.

import type { ISql } from 'postgres'
import { groupOfChange, type LoggedChange, readLoggedChanges } from '../../../activity/changes.ts'
import type { LoggedRow } from '../../../activity/columns.ts'
import type { MemberId } from '../../model/member.ts'
import { readFirstList, readRegroupings } from './first-list.ts'
import { touchStart } from './period.ts'
import { actOf, changesByMember, type VoterAct, type VotingList } from './voter-acts.ts'

/** The columns of a member that decide whether they vote. */
const rightColumns = ['entitled', 'left_on', 'joined_on', 'born_on'] as const
type Right = { [Column in (typeof rightColumns)[number]]?: LoggedRow<'member'>[Column] | undefined }

/** `body` is the group that the meeting is for. The days are YYYY-MM-DD. */
type Setting = Readonly<{
  since: number
  day: string
  latestBirth: string | null
  latestJoining: string
  isForAll: boolean
  body: number | null
}>

/** As `plenum.invited()` decides it for the members as they are now. */
const givesVote = (row: Right, { day, latestBirth, latestJoining }: Setting): boolean =>
  row.entitled === true &&
  (row.left_on ?? day) >= day &&
  (row.joined_on ?? latestJoining) <= latestJoining &&
  (latestBirth === null || (row.born_on ?? latestBirth) <= latestBirth)

/** A member's row before these edits, of which the oldest comes first. */
const rowBefore = (present: Right, edits: readonly LoggedChange<'member'>[]): Right =>
  edits.reduceRight<Right>((row, { before, after }) => {
    const altered = rightColumns.filter((column) => column in { ...before, ...after })
    return { ...row, ...Object.fromEntries(altered.map((column) => [column, before?.[column]])) }
  }, present)

async function readSetting(sql: ISql, meeting: number): Promise<Setting> {
  const [setting] = await sql<[Setting]>`
    select (extract(epoch from ${touchStart(sql, meeting)}) * 1000)::float8 since, to_json(day) as day,
      to_json((day - make_interval(years => plenum.voting_age(m.id)))::date) "latestBirth",
      to_json(coalesce(day - plenum.member_days(m.id), greatest(day, current_date))) "latestJoining",
      allmembers "isForAll", (select group_id from plenum.meeting_group where meeting_id = m.id) body
    from membership_meeting m, plenum.meeting_day(m.id) day where m.id = ${meeting}`
  return setting
}

type Present = Readonly<{ member: MemberId; right: Right; isChosen: boolean }>

const readPresent = (
  sql: ISql,
  meeting: number,
  { body }: Setting,
  members: MemberId[],
): Promise<Present[]> => sql<Present[]>`
  select member_id::int member,
    json_strip_nulls(json_build_object('entitled', entitled, 'left_on', left_on, 'joined_on', joined_on, 'born_on', born_on)) "right",
    exists (select from membership_meeting_members where meeting_id = ${meeting} and member_id = l.member_id)
      or exists (select from plenum.group_member where group_id = ${body} and member_id = l.member_id) "isChosen"
  from plenum.member l where member_id = any(${members}::bigint[])`

/** Changes of the groups that single questions name, as their class or as barred. */
async function readRegrouped(
  sql: ISql,
  meeting: number,
  { since }: Setting,
  end: number,
): Promise<VoterAct[]> {
  const uses = await sql<{ group: string; items: number[] }[]>`
    select one "group", json_agg(id order by id) items
    from plenum.item, unnest(array[draft #>> '{class,group}', draft #>> '{barredGroup,group}']) one
    where meeting_id = ${meeting} and one ~ '^[0-9]{1,9}$' group by one order by one`
  const changes = await readRegroupings(
    sql,
    uses.map(({ group }) => Number(group)),
  )
  return uses.flatMap(({ group, items }) => {
    const own = changes.filter(
      (one) => groupOfChange(one) === Number(group) && one.time >= since && one.time <= end,
    )
    // An even number of changes leaves a member where they were.
    return [...changesByMember(own).values()]
      .flatMap((all) => all.slice(all.length % 2 === 1 ? -1 : all.length))
      .flatMap((last) => actOf('regrouped', last).map((act) => ({ ...act, items })))
  })
}

/** `end` is the time at which the voting list was fixed. Whom the organiser chose to invite by name is no change of a right. */
export async function readChangedRights(
  sql: ISql,
  meeting: number,
  voters: VotingList,
  end: number,
): Promise<VoterAct[]> {
  const setting = await readSetting(sql, meeting)
  const ofMembers = { subjects: ['member'], since: touchStart(sql, meeting) } as const
  const added = changesByMember(
    await readLoggedChanges(sql, { ...ofMembers, fate: 'added', afterEntry: await readFirstList(sql) }),
  )
  const edited = changesByMember(await readLoggedChanges(sql, { ...ofMembers, altered: rightColumns }))
  const erased = changesByMember(await readLoggedChanges(sql, { ...ofMembers, fate: 'blanked' }))
  const regroupings = await readRegroupings(sql, setting.body === null ? [] : [setting.body])
  const moved = changesByMember(regroupings.filter(({ time }) => time >= setting.since))
  const members = [...new Set([added, edited, erased, moved].flatMap((changes) => [...changes.keys()]))]
  const rows = await readPresent(sql, meeting, setting, members)
  const present = new Map(rows.map((row) => [row.member, row]))

  const acts = members.flatMap((member) => {
    const [edits = [], moves = []] = [edited.get(member), moved.get(member)]
    const last = [...(added.get(member) ?? []), ...edits, ...(erased.get(member) ?? []), ...moves]
      .filter(({ time }) => time <= end)
      .sort((one, other) => one.entry - other.entry)
      .at(-1)
    const row = present.get(member)
    const wasChosen = moves[0]
      ? moves[0].before !== null
      : setting.isForAll || row?.isChosen === true || voters.has(member)
    // The log no longer says what was changed about somebody who is erased.
    const hadVote =
      !added.has(member) && wasChosen && (!row || givesVote(rowBefore(row.right, edits), setting))
    if (!last || hadVote === voters.has(member)) return []
    return actOf(hadVote ? 'taken' : 'given', last)
  })
  const regrouped = await readRegrouped(sql, meeting, setting, end)
  return [...acts, ...regrouped.filter(({ member }) => voters.has(member))]
}
