// A form that arrives on the last day is in time, but nobody can have entered it by the deadline.

import type { ISql } from 'postgres'
import { hasQuestion } from './put.ts'
import type { Vote } from './read.ts'

/** Adds whether somebody whose form was printed or exported has a question left to answer. A link that was only shown has no form. */
export async function withFormsOut(sql: ISql, vote: Vote): Promise<Vote & { hasFormsOut: boolean }> {
  const { meeting, terms } = vote
  if (terms.names === 'secret') return { ...vote, hasFormsOut: false }
  const isUnanswered = sql`q.id not in (
    select item_id from plenum.written_vote where meeting_id = ${meeting} and member_id = given.member_id)`
  const out = await sql`
    select from plenum.long_vote v, (
      (select member_id from plenum.delivery where meeting_id = ${meeting} and way = 'letter'
      union select member_id from plenum.invitation where meeting_id = ${meeting} and (printed_at is not null
        or (exported_at is not null and exists (select from plenum.link_log where meeting_id = ${meeting} and action = 'exported'))))
      intersect select member_id from plenum.roll where meeting_id = ${meeting} and not struck) given
    where v.meeting_id = ${meeting} and ${hasQuestion(sql, sql`given.member_id`, isUnanswered)} limit 1`
  return { ...vote, hasFormsOut: out.length > 0 }
}
