// Members' motions before a meeting.
import type { ISql } from 'postgres'

export type WaitingMotion = Readonly<{
  meeting: number
  meetingTitle: string
  item: number
  title: string
  mover: string
}>

/** The motions and amendments that wait for an answer, in all meetings that have not been opened. */
export const readWaitingMotions = (sql: ISql): Promise<WaitingMotion[]> => sql<WaitingMotion[]>`
  select m.id meeting, m.name "meetingTitle", i.id item, i.title, i.mover
  from membership_meeting m join plenum.item i on i.meeting_id = m.id
  where m.state = 0 and i.proposed order by m.dateandtime, m.id, i.id`
