// The one thread of a vote. It takes comments while the vote runs, and is no part of the minutes.

import type { ISql } from 'postgres'
import { isOneOf, type KeyHolder, keyHolders, type Officer, officers } from '../../../access/caller.ts'
import { withoutDirections } from '../../../hub/text.ts'
import { recordIncident } from '../../incidents/store.ts'
import { askForMail } from '../../../secretariat/post.ts'
import { type Comment, longLimits } from '../data.ts'
import { requireRunning } from '../phases.ts'
import { findElector, instantOf, type Vote, votersOf } from '../read.ts'
import { refused } from '../refused.ts'
import { phaseHas } from '../../voting/phase-kinds.ts'

/** More voters than these are mailed once a day instead of once an hour, to spare the mail account's limit. */
const fewVoters = 25

export const readComments = (sql: ISql, meeting: number): Promise<Comment[]> => sql<Comment[]>`
  select id, name, is_officer "isOfficer", text, tag, hidden, ${instantOf(sql, sql`written_at`)} "at"
  from plenum.comment where meeting_id = ${meeting} order by id`

export function requireTakesComments(vote: Vote): void {
  if (!vote.terms.hasComments) throw refused('noComments')
  requireRunning(vote)
}

/** Officers have an allowance of their own, so that they can still answer in a full thread. */
export async function addComment(
  tx: ISql,
  vote: Vote,
  author: KeyHolder | Officer,
  { text, tag }: { text: string; tag?: string | undefined },
): Promise<void> {
  const { meeting } = vote
  const isOfficer = isOneOf(author, officers)
  const id = isOneOf(author, keyHolders) ? author.id : null
  requireTakesComments(vote)
  if (!isOfficer && !(await findElector(tx, vote, author.id))) throw refused('noVote')
  const earlier = await tx<{ member: number | null; tag: string | null }[]>`
    select member_id member, tag from plenum.comment where meeting_id = ${meeting} and is_officer = ${isOfficer}`
  const own = earlier.filter(({ member }) => member === id)
  // The same request again.
  if (own.some((one) => one.tag === tag)) return
  if (earlier.length >= longLimits.comments) throw refused('threadFull')
  if (!isOfficer && own.length >= longLimits.commentsEach) throw refused('tooManyComments')
  // A comment joins the mail that is waiting, unless that may be written before this is committed.
  const [{ due }] = await tx<[{ due: string }]>`
    insert into plenum.comment (meeting_id, member_id, name, is_officer, text, tag, mail_at)
    select ${meeting}::bigint, ${id}::bigint, ${withoutDirections(author.name)}, ${isOfficer}, ${text}, ${tag ?? null}::text,
      case when max(mail_at) > clock_timestamp() + interval '1 minute' then max(mail_at)
        else greatest(date_trunc('second', now()) + interval '5 minutes', max(mail_at) + (
          select case when count(*) > ${fewVoters} then interval '24 hours' else interval '1 hour' end from ${votersOf(tx, vote)} v)) end
    from plenum.comment where meeting_id = ${meeting}
    returning ${instantOf(tx, tx`mail_at`)} due`
  for (const whom of ['voters', 'chairs'] as const)
    await askForMail(tx, meeting, whom, { kind: 'comments', due })
}

/** Deletes a comment's text, and leaves who hid it and why. That stays possible when the minutes can no longer say so. */
export async function hideComment(
  tx: ISql,
  { meeting, phase }: Vote,
  id: number,
  hidden: NonNullable<Comment['hidden']>,
): Promise<void> {
  const [comment] = await tx<{ member: number | null; name: string; hidden: unknown }[]>`
    select member_id member, name, hidden from plenum.comment where meeting_id = ${meeting} and id = ${id}`
  if (!comment) throw refused('noSuchComment')
  if (comment.hidden) return
  await tx`update plenum.comment set text = '', hidden = ${JSON.stringify(hidden)}::text::jsonb where id = ${id}`
  if (phaseHas(phase, 'awaitsCount'))
    await recordIncident(tx, meeting, {
      type: 'commentHidden',
      member: comment.member,
      name: comment.name,
      ...hidden,
    })
}
