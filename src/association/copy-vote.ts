import type { ISql } from 'postgres'
import { copyVotePlan, keepRunOffs, readRunOffs } from '../secretariat/copy-vote.ts'
import { acceptanceEnd } from '../secretariat/long-votes.ts'
import { maxVoteDays } from '../secretariat/limits.ts'
import { createMeeting, type Plan, readMeeting } from './meetings.ts'
import { Refusal } from './refusal.ts'
import { isMemberOn, lockRoll } from './roll.ts'
import { followGroups } from '../secretariat/groups.ts'

/** The time for new nominations, where an election is copied after its count. */
const nominationDays = 7
const runOffDays = 7

/**
 * Makes a draft that is like another long vote, and returns its id. It runs for as many days, from now at the earliest.
 * Nobody who was struck off is among its chosen members.
 */
export async function copyVote(tx: ISql, id: number, changes: Partial<Plan> = {}): Promise<number> {
  await lockRoll(tx)
  const { title, zone, members, group } = await readMeeting(tx, id)
  const [source] = await tx<
    (Required<Pick<Plan, 'when' | 'until' | 'chairs'>> & { wasHeld: boolean; struck: number[] })[]
  >`
    select to_char(opens at time zone zone, 'YYYY-MM-DD"T"HH24:MI') "when", was_held "wasHeld",
      to_char((opens + days * interval '1 day') at time zone zone, 'YYYY-MM-DD"T"HH24:MI') "until",
      to_json(array(select member_id from membership_meeting_meetingadmins a join plenum.member using (member_id)
        where meeting_id = m.id and ${isMemberOn(tx, tx`(opens at time zone zone)::date`)} order by a.id)) chairs,
      to_json(array(select member_id from plenum.roll
        where meeting_id = m.id and (struck_too_late or (struck and reason is not null)))) struck
    from membership_meeting m join plenum.long_vote l on l.meeting_id = m.id, plenum.known_zone(${zone}) zone,
      coalesce(l.ending <> 'calledOff', false) was_held,
      coalesce(l.opened_at, greatest(m.dateandtime, ${acceptanceEnd(tx)})) opened,
      greatest(opened, now() + make_interval(days => case when was_held and l.nominations_until is not null
        then ${nominationDays}::int + coalesce((l.terms ->> 'acceptDays')::int, 0) else 0 end)) opens,
      least(greatest(1, round(extract(epoch from l.until - opened) / 86400)::int), ${maxVoteDays - 1}) days
    where m.id = ${id}`
  if (!source) throw new Refusal(409, 'notLong', 'this is no vote without a meeting')
  const { wasHeld, struck, ...plan } = source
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
  await copyVotePlan(tx, id, copy, wasHeld)
  await followGroups(tx, copy)
  await tx`
    update plenum.wording w set opening = source.opening, closing = source.closing
    from plenum.wording source where source.meeting_id = ${id} and w.meeting_id = ${copy}`
  return copy
}

/**
 * Returns the id of a vote's run-off, and makes its draft unless there is one. It goes to those on the same voting list, so
 * that nobody can win it by enrolling friends.
 */
export async function makeRunOff(tx: ISql, id: number, title?: string): Promise<number> {
  await lockRoll(tx)
  const source = await readMeeting(tx, id)
  const items = await readRunOffs(tx, id)
  if (items.length === 0)
    throw new Refusal(409, 'noRunOff', 'no announced result of this vote calls for a run-off')
  const [{ known, ...plan }] = await tx<
    [Pick<Plan, 'when' | 'until' | 'members'> & { known: number | null }]
  >`
    select (select max(meeting_id)::int from plenum.long_vote where run_off_of = ${id} and ending is distinct from 'calledOff') known,
      to_char(now() at time zone zone, 'YYYY-MM-DD"T"HH24:MI') "when",
      to_char((now() + make_interval(days => ${runOffDays}::int)) at time zone zone, 'YYYY-MM-DD"T"HH24:MI') "until",
      to_json(array(select member_id from plenum.roll where meeting_id = ${id} and not struck and not struck_too_late)) members
    from plenum.known_zone(${source.zone}) zone`
  if (known !== null) return known
  const copy = await copyVote(tx, id, { ...plan, title: title ?? source.title, group: null })
  await keepRunOffs(tx, id, copy, items)
  return copy
}
