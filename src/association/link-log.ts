import type { ISql } from 'postgres'

export type LinkUse = Readonly<{
  /** `exported`, `printed`, `mailed`, `shown`, `replaced` or `backup`. */
  action: string
  /** Null for all meetings. */
  meeting: number | null
  /** Null for all members. */
  member: number | null
  /** The organiser's name; null for the command line. */
  organiser: string | null
}>

/** Records that somebody has seen or replaced members' links. Commit it before they get the links. */
export async function logLinks(sql: ISql, { action, meeting, member, organiser }: LinkUse): Promise<void> {
  await sql`
    insert into plenum.link_log (action, meeting_id, member_id, organiser)
    values (${action}, ${meeting}, ${member}, ${organiser})`
}
