import type { ISql } from 'postgres'
import {
  acceptanceEnd,
  citeSource,
  contestOf,
  copyVotePlan,
  followGroups,
  hasTellers,
  holdMeetingWrites,
  findRepetition,
  markAsRepetition,
  markAsRunOff,
  maxVoteDays,
  needsRunOff,
  readMadeRunOffs,
  readRunOffs,
  readVote,
  runOffFor,
  type RunOffItem,
} from '../meeting/api.ts'
import { createMeeting, type Plan, readMeeting } from './meetings.ts'
import { Refusal } from './refusal.ts'
import { isMemberOn, lockRoll } from './roll.ts'

/** The time for new nominations, where an election is copied after its count. */
const nominationDays = 7
const runOffDays = 7
/** Tellers make the key of a run-off in three rounds. */
const keyDays = 3

type Changes = Partial<Plan> & { days?: number; isRunOff?: boolean; runOffs?: readonly RunOffItem[] }

/**
 * Makes a draft that is like another long vote, and returns its id. It runs as long, from now at the earliest. Beyond
 * three days its end moves to the original's time of day, and less than two hours become a day.
 * Nobody who was struck off is among its chosen members.
 */
async function draftLike(
  tx: ISql,
  id: number,
  { days, isRunOff, runOffs, ...changes }: Changes = {},
): Promise<number> {
  await lockRoll(tx)
  const { title, zone, members, group } = await readMeeting(tx, id)
  const runOffLead = isRunOff ? ((await hasTellers(tx, id)) ? keyDays : 0) : null
  const acceptDays = (await readVote(tx, id))?.terms.acceptDays ?? 0
  const [source] = await tx<(Required<Pick<Plan, 'when' | 'until' | 'chairs'>> & { struck: number[] })[]>`
    select to_char(opens at time zone zone, 'YYYY-MM-DD"T"HH24:MI') "when",
      to_char((case when is_short then same_end else last_day + ends end) at time zone zone at time zone zone, 'YYYY-MM-DD"T"HH24:MI') "until",
      to_json(array(select member_id from membership_meeting_meetingadmins a join plenum.member using (member_id)
        where meeting_id = m.id and ${isMemberOn(tx, tx`(opens at time zone zone)::date`)} order by a.id)) chairs,
      to_json(array(select member_id from plenum.roll
        where meeting_id = m.id and (struck_too_late or (struck and reason is not null)))) struck
    from membership_meeting m join plenum.long_vote l on l.meeting_id = m.id, plenum.known_zone(${zone}) zone,
      coalesce(l.ending <> 'calledOff', false) was_held,
      coalesce(l.opened_at, greatest(m.dateandtime, ${acceptanceEnd(tx)})) opened,
      coalesce(${runOffLead}::int, case when was_held and l.nominations_until is not null
        then ${nominationDays + acceptDays}::int else 0 end) lead_days,
      greatest(opened, now(), case when lead_days > 0 then date_trunc('hour', now() + make_interval(days => lead_days, hours => 1), zone) end) opens,
      least((l.until at time zone zone) - (opened at time zone zone), make_interval(days => ${maxVoteDays - 1})) lasted,
      coalesce(${days === undefined} and lasted between '2 hours' and '3 days') is_short,
      coalesce((opens at time zone zone) + coalesce(make_interval(days => ${days ?? null}::int),
        case when lasted < '2 hours' then interval '1 day' else lasted end)) same_end,
      cast(l.until at time zone zone as time) ends,
      cast(same_end + interval '12 hours' - ends::interval as date) last_day
    where m.id = ${id}`
  if (!source) throw new Refusal(409, 'notLong', 'this is no vote without a meeting')
  const { struck, ...plan } = source
  const chosen = members && members.filter((member) => !struck.includes(member))
  const stillIn =
    await tx`select from plenum.group_member where group_id = ${group} and member_id = any(${struck}::int[])`
  const copy = await createMeeting(
    tx,
    {
      ...plan,
      title,
      zone,
      members: chosen,
      group: stillIn.count > 0 ? null : group,
      place: '',
      call: '',
      ...changes,
    },
    null,
    id,
  )
  await copyVotePlan(tx, id, copy, runOffs)
  await citeSource(tx, id, copy, runOffs !== undefined)
  if (!isRunOff) await followGroups(tx, copy)
  await tx`
    update plenum.wording w set opening = source.opening, closing = source.closing
    from plenum.wording source where source.meeting_id = ${id} and w.meeting_id = ${copy}`
  return copy
}

/** Returns the id of the copy. That of a run-off which has decided nothing takes its place, if its ties are still open. */
export async function copyVote(tx: ISql, id: number): Promise<number> {
  const [first] = await tx<{ id: number }[]>`
    select m.id from plenum.long_vote join membership_meeting m on m.id = run_off_of where meeting_id = ${id}`
  if (!first) return await draftLike(tx, id)
  await holdMeetingWrites(tx, first.id)
  const made = await readMadeRunOffs(tx, first.id)
  const own = made.filter(({ meeting }) => meeting === id)
  if (own.some(({ state }) => state === 'held')) return await draftLike(tx, id)
  const due = (await readRunOffs(tx, first.id)).map(contestOf)
  const kept = made.filter(({ isErased }) => !isErased)
  if (own.some((one) => runOffFor(kept, one.id) ?? !due.includes(contestOf(one))))
    throw new Refusal(
      409,
      'copiedRunOff',
      `these seats have a run-off, or have changed: ask vote ${first.id} for its run-off`,
    )
  const copy = await draftLike(tx, id, { isRunOff: true })
  const erased = own.map((one) => runOffFor(made, one.id)).find((one) => one?.isErased && !one.tie)
  await (erased ? markAsRepetition(tx, erased.meeting, copy) : markAsRunOff(tx, first.id, copy))
  return copy
}

/**
 * Returns the id of a vote's run-off, and makes a draft for the ties that have none. It goes to those on the same voting list, so
 * that nobody can win it by enrolling friends.
 */
export async function makeRunOff(tx: ISql, id: number, title?: string): Promise<number> {
  // Passing over takes this lock too. It comes before that of the list of members, as in erasing.
  await holdMeetingWrites(tx, id)
  const source = await readMeeting(tx, id)
  const made = await readMadeRunOffs(tx, id)
  const items = (await readRunOffs(tx, id)).filter((item) => needsRunOff(made, item))
  if (items.length > 0) {
    const copy = await draftRunOff(tx, id, title ?? source.title, items)
    await markAsRunOff(tx, id, copy)
    return copy
  }
  const valid = made.filter(({ state }) => state !== 'failed')
  const known = valid.find(({ isErased }) => !isErased) ?? valid[0]
  if (!known) throw new Refusal(409, 'noRunOff', 'no announced result of this vote calls for a run-off')
  if (!known.isErased) return known.meeting
  const repetition = await findRepetition(tx, known.meeting)
  if (repetition !== undefined) return repetition
  const settled = made.filter(({ meeting }) => meeting === known.meeting)
  const copy = await draftRunOff(tx, id, title ?? source.title, settled)
  await markAsRepetition(tx, known.meeting, copy)
  return copy
}

async function draftRunOff(
  tx: ISql,
  id: number,
  title: string,
  runOffs: readonly RunOffItem[],
): Promise<number> {
  const [{ members }] = await tx<[{ members: number[] }]>`
    select to_json(array(select member_id from plenum.roll where meeting_id = ${id} and not struck and not struck_too_late)) members`
  return await draftLike(tx, id, { members, title, group: null, days: runOffDays, isRunOff: true, runOffs })
}
