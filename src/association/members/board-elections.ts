// Reads the elections for the board from the list of decisions.

import type { ISql } from 'postgres'
import { groupOfMeeting } from '../../access/group-scope.ts'
import { decisionName, isBoardOffice } from '../../meeting/api.ts'
import type { Figures } from '../../secretariat/result-data.ts'
import type { OfficeHolder, Succession } from '../data.ts'
import { isMemberOn } from '../roll.ts'
import { today } from '../settings.ts'
import { readBoard, readBoardGroup } from './groups.ts'
import { type BoardElection, planSuccession, type Seat } from './succession.ts'

type Row = { meeting: number; title: string; office: string; figures: Figures; isDue: boolean }

/**
 * The elections by all members, and those of `meeting`, the oldest first. One is due for so many `days`, unless an
 * organiser has changed the board since.
 */
export async function readBoardElections(
  sql: ISql,
  days: number,
  meeting = 0,
): Promise<(BoardElection & { title: string })[]> {
  const { id: board } = await readBoardGroup(sql)
  const rows = await sql<Row[]>`
    select m.id meeting, m.name title, ${decisionName(sql)} office, d.figures,
      case when m.id = ${meeting} then true when n.made_at < now() - make_interval(days => ${days}) then false
        else not exists (select from plenum.activity a join plenum.activity_change c on c.activity_id = a.id
          where a.done_at > n.made_at and a.act = 'groupChanged' and c.subject = 'group_member' and c.key like ${`${board} %`}) end "isDue"
    from plenum.decision d join plenum.minutes n using (meeting_id, version) join membership_meeting m on m.id = meeting_id
    where d.verdict = 'elected' and d.figures is not null and (m.id = ${meeting} or ${groupOfMeeting(sql, sql`m.id`)} is null)
    order by d.decided_at, m.id, d.place`
  return rows
    .filter(({ office }) => isBoardOffice(office))
    .map(({ figures: { bars, hasRunOff }, ...election }) => ({
      ...election,
      hasRunOff,
      winners: bars.flatMap(({ name, hasWon }) => (hasWon ? name : [])),
      losers: bars.flatMap(({ name, hasWon }) => (hasWon ? [] : name)),
    }))
}

/** An election that long ago is still entered together with a new one. */
const dueDays = 90

/** The minutes have names, so one that several members share is left to the organiser. */
export async function readSuccession(sql: ISql, meeting: number): Promise<Succession> {
  const { winners, leaving } = planSuccession(await readBoardElections(sql, dueDays, meeting))
  const board = new Set((await readBoard(sql)).map(({ id }) => id))
  const named = await sql<{ id: number; name: string }[]>`
    select min(user_id) id, fullname as name from membership_member join plenum.member on member_id = user_id
    where fullname = any(${[...winners, ...leaving].map(({ name }) => name)}::text[]) and ${isMemberOn(sql, today(sql))}
    group by fullname having count(*) = 1`
  const asMember = ({ name, office }: Seat): OfficeHolder[] =>
    named.flatMap((one) => (one.name === name ? { ...one, office } : []))
  return {
    earlier: winners
      .filter((one) => one.meeting !== meeting)
      .flatMap(asMember)
      .filter(({ id }) => !board.has(id)),
    leaving: leaving.flatMap(asMember).filter(({ id }) => board.has(id)),
  }
}
