// Stores and reads the incidents of a long vote, or of the time before a meeting.

import type { ISql, PendingQuery, Row } from 'postgres'
import {
  type Audience,
  type Happening,
  holdsAmong,
  type Incident,
  type IncidentType,
  kindOf,
  type NewIncident,
  typesWhere,
} from './kinds.ts'
import type { Period } from './outages.ts'
import { readLeavers } from '../../secretariat/departed.ts'
import { tellFormerAddressesOfLoss } from '../../secretariat/newer-links.ts'
import { askForMail, type Post, readUnmailed } from '../../secretariat/post.ts'
import { isSeatChange, type RefilledSeats, refilledSeats, type SeatChange } from '../voting/seats.ts'

export function concernedBy(incident: Happening): readonly number[] {
  const { member, members } = incident as { member?: number | null; members?: readonly number[] }
  return members ?? (typeof member === 'number' ? [member] : [])
}

/** Such a step only clears the way for the next ones, whose mails say how the seats end up. */
const isInterim = (incident: Happening): boolean =>
  incident.type === 'reinstated' && incident.isRedone === true

const audiencesOf = (incident: Happening): readonly Audience[] =>
  'isHeld' in incident || 'isBeforeOpening' in incident || isInterim(incident)
    ? []
    : (kindOf(incident.type).mailed ?? [])

/** Two kinds are told by repeating the invitation, which has the link and the period. */
function postOf({ type }: Happening, id: number, audience: Audience): Post {
  if (type === 'extended') return { kind: 'extension' }
  if (type === 'added') return { kind: 'added' }
  return { kind: 'incident', id, reader: audience === 'chairs' ? 'officer' : 'member' }
}

/** The member whom an incident strikes off, unless they keep another entry. */
function struckBy(incident: Happening): number | null {
  if (incident.type === 'struck') return incident.hasOtherEntry ? null : incident.member
  if (incident.type === 'substituted') return incident.member
  return incident.type === 'rightChanged' && !incident.isEntitled ? incident.member : null
}

/**
 * The only way to record an incident. The notice on the page, the mails, the officers' list, the hold and the line in the
 * minutes all follow from it. The caller holds the meeting's lock (`holdMeetingWrites`).
 */
export async function recordIncident(
  tx: ISql,
  meeting: number,
  { ids: given, ...incident }: NewIncident,
): Promise<void> {
  const struck = struckBy(incident)
  const wasMember = struck !== null && (await readLeavers(tx, meeting, [struck])).length === 0
  const ids: NewIncident['ids'] = wasMember ? { ...given, wasMember } : given
  const [{ id }] = await tx<[{ id: number }]>`
    insert into plenum.long_incident (meeting_id, incident, ids)
    values (${meeting}, ${JSON.stringify(incident)}::text::jsonb, ${ids ? JSON.stringify(ids) : null}::text::jsonb)
    returning id`
  for (const audience of audiencesOf(incident))
    await askForMail(
      tx,
      meeting,
      audience === 'concerned' ? concernedBy(incident) : audience,
      postOf(incident, id, audience),
    )
  if (struck !== null) await tellFormerAddressesOfLoss(tx, meeting, struck)
}

async function readWhere(sql: ISql, meeting: number, condition: PendingQuery<Row[]>): Promise<Incident[]> {
  const rows = await sql<{ incident: Happening; at: Date }[]>`
    select incident, happened_at "at" from plenum.long_incident where meeting_id = ${meeting} and (${condition}) order by id`
  return rows.map(({ incident, at }) => ({ ...incident, at: new Date(at).toISOString() }))
}

const isOf = (sql: ISql, types: IncidentType[]): PendingQuery<Row[]> =>
  sql`incident ->> 'type' = any(${types}::text[])`

/** All incidents, or those of one type. The oldest comes first. */
export async function readIncidents<Type extends IncidentType>(
  sql: ISql,
  meeting: number,
  type?: Type,
): Promise<Extract<Incident, { type: Type }>[]> {
  return (await readWhere(sql, meeting, type ? isOf(sql, [type]) : sql`true`)) as Extract<
    Incident,
    { type: Type }
  >[]
}

export const readIncidentsOf = (sql: ISql, meeting: number, types: IncidentType[]): Promise<Incident[]> =>
  readWhere(sql, meeting, isOf(sql, types))

export const readSeatChanges = async (sql: ISql, meeting: number): Promise<SeatChange[]> =>
  (await readWhere(sql, meeting, isOf(sql, ['passedOver', 'reinstated']))) as SeatChange[]

export const readRefilledSeats = async (
  sql: ISql,
  meeting: number,
  incident: Happening,
): Promise<RefilledSeats | null> =>
  isSeatChange(incident) ? refilledSeats(incident.item, await readSeatChanges(sql, meeting)) : null

export const readIncident = async (sql: ISql, meeting: number, id: number): Promise<Incident | undefined> =>
  (await readWhere(sql, meeting, sql`id = ${id}`))[0]

export async function readHolds(sql: ISql, meeting: number, period: Period): Promise<Incident[]> {
  const types = typesWhere(({ holds, lifts }) => (holds ?? lifts) !== undefined)
  return holdsAmong(await readWhere(sql, meeting, isOf(sql, types)), period)
}

/**
 * SQL for whether an incident tells of votes in advance that this member has all replaced or taken back since. The
 * answers to a deleted item have a negative id, which an earlier incident does not name.
 */
const isOvertaken = (sql: ISql, member: number): PendingQuery<Row[]> => sql`
  ${isOf(sql, ['advanceLapsed', 'advanceChanged', 'advanceRestored'])} and ids -> 'items' is not null and not exists (
    select from plenum.written_vote v where v.meeting_id = long_incident.meeting_id and member_id = ${member}
      and (ids -> 'items' @> to_jsonb(item_id) or item_id < 0) and (fate is not null or cast_at <= happened_at))`

/** What a member's page shows. Of the `members` that an incident concerns, the others are given as 0. */
export async function readNotices(sql: ISql, meeting: number, member: number): Promise<Incident[]> {
  const types = typesWhere((one) => one.shown !== undefined)
  const shown = await readWhere(sql, meeting, sql`${isOf(sql, types)} and not (${isOvertaken(sql, member)})`)
  return shown
    .filter((one) => kindOf(one.type).shown === 'all' || concernedBy(one).includes(member))
    .map((one) => ({
      ...one,
      ...('members' in one && { members: concernedBy(one).map((id) => (id === member ? id : 0)) }),
    }))
}

/** The members who have to be told of each incident, and whom no mail reaches. Officers see all incidents anyway. */
export async function readUntold(
  sql: ISql,
  meeting: number,
): Promise<{ incident: Incident; names: string[] }[]> {
  const types = typesWhere(({ mailed }) => mailed !== undefined)
  const rows = await sql<{ id: number; incident: Happening; at: Date }[]>`
    select id, incident, happened_at "at" from plenum.long_incident where meeting_id = ${meeting} and ${isOf(sql, types)} order by id`
  const untold = []
  for (const { id, incident, at } of rows) {
    const names: string[] = []
    for (const audience of audiencesOf(incident)) {
      if (audience === 'chairs') continue
      const whom = audience === 'concerned' ? concernedBy(incident) : audience
      const found = await readUnmailed(sql, meeting, whom, postOf(incident, id, audience), new Date(at))
      names.push(...found.filter((name) => !names.includes(name)))
    }
    if (names.length > 0) untold.push({ incident: { ...incident, at: new Date(at).toISOString() }, names })
  }
  return untold
}

/** SQL for why long vote `v` was called off, and whether it had opened; null if it was not. */
export const callingOff = (sql: ISql): PendingQuery<Row[]> => sql`(
  select json_build_object('reason', incident ->> 'reason', 'hadOpened', v.opened_at is not null) from plenum.long_incident
  where v.ending = 'calledOff' and meeting_id = v.meeting_id and incident ->> 'type' = 'calledOff')`

/** SQL for whether a vote has an incident of one of these types. */
export const hasIncident = (
  sql: ISql,
  meeting: PendingQuery<Row[]>,
  types: readonly IncidentType[],
): PendingQuery<Row[]> => sql`exists (
  select from plenum.long_incident where meeting_id = ${meeting} and incident ->> 'type' = any(${[...types]}::text[]))`
