import type { ISql, PendingQuery, Row } from 'postgres'
import { hashOf } from '../edge/tokens/secret.ts'

// The association door gives an organiser a pass, and the meeting door accepts it in place of a member's key.

/** `name` is the organiser's. Without `mayAct` the pass only opens documents. */
export type Pass = Readonly<{ name: string; mayAct: boolean }>

/** Returns null unless this is a pass to this meeting, and its organiser is still signed in. */
export async function findPass(sql: ISql, meeting: number, secret: string): Promise<Pass | null> {
  const [pass = null] = await sql<Pass[]>`
    select p.may_act "mayAct", o.name from plenum.reading_pass p join plenum.organiser_session s on s.hash = p.session
      join plenum.organiser o on o.id = s.organiser_id
    where p.hash = ${hashOf(secret)} and p.meeting_id = ${meeting} and s.expires_at > now()`
  return pass
}

/** A pass to a desk begins with this, so that other unknown keys cost no second query. */
export const deskPrefix = 'desk-'

/** SQL for a table of the passes that open a desk now. `key` is the hash of the secret. */
export const deskPasses = (sql: ISql): PendingQuery<Row[]> => sql`(
  select p.meeting_id meeting, p.member_id member, p.hash as key, o.name
  from plenum.reading_pass p join plenum.organiser_session s on s.hash = p.session join plenum.organiser o on o.id = s.organiser_id
  where p.member_id is not null and s.expires_at > now() and not (select mails_only from plenum.association)
    and (select state from membership_meeting where id = p.meeting_id) = 0)`
