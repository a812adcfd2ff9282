// A member takes back all that they have answered in advance, online or on a form.

import type { ISql } from 'postgres'
import { dropReceipts } from '../../../secretariat/post.ts'
import type { MemberId } from '../../model/member.ts'
import type { StoredAnswer } from '../data.ts'
import { mailReceipt } from '../mails.ts'
import { isBefore, requireOpen } from '../phases.ts'
import { instantOf, type Vote } from '../read.ts'
import { refused } from '../refused.ts'
import { watchReplacement } from '../replaced-answers.ts'

/**
 * Lapsed answers go too, or undoing a change would bring them back. An answer that is newer than `seenAt` refuses the
 * request, so that one which the network has held up cannot undo a later vote.
 */
export async function takeBackAnswers(
  tx: ISql,
  vote: Vote,
  member: MemberId,
  seenAt: string | undefined,
  waitedMs: number,
): Promise<void> {
  if (vote.kind !== 'advance') throw refused('onlyInAdvance')
  requireOpen(vote, waitedMs)
  const taken = await tx<Pick<StoredAnswer, 'at' | 'way'>[]>`
    delete from plenum.written_vote where meeting_id = ${vote.meeting} and member_id = ${member}
    returning ${instantOf(tx, tx`cast_at`)} "at", case when received_on is null then 'online' else 'paper' end way`
  if (taken.length === 0) return
  if (seenAt !== undefined && taken.some(({ at }) => isBefore(seenAt, at))) throw refused('overtaken')
  await tx`
    insert into plenum.taken_back values (${vote.meeting}, ${member}, ${vote.now}::text::timestamptz)
    on conflict (meeting_id, member_id) do update set taken_at = excluded.taken_at`
  await watchReplacement(tx, vote, member, taken)
  await dropReceipts(tx, vote.meeting, member)
  await mailReceipt(tx, vote, member, [])
}

/** Refuses answers that were sent before the member took their vote back, and which a phone sends again once it can. */
export async function requireNotTakenBack(
  tx: ISql,
  vote: Vote,
  member: MemberId,
  seenAt: string | undefined,
): Promise<void> {
  if (vote.kind !== 'advance' || seenAt === undefined) return
  const [later] = await tx`
    select from plenum.taken_back
    where meeting_id = ${vote.meeting} and member_id = ${member} and taken_at > ${seenAt}::text::timestamptz`
  if (later) throw refused('overtaken')
}

/**
 * A form that had arrived by the day of a take-back was taken back too, whether it had been entered or not. A form has
 * no time of day, so on that day what the member did online goes first, as their online answer does.
 */
export async function requireLaterForm(
  tx: ISql,
  vote: Vote,
  member: MemberId,
  receivedOn: string,
): Promise<void> {
  const [later] = await tx`
    select from plenum.taken_back where meeting_id = ${vote.meeting} and member_id = ${member}
      and (taken_at at time zone ${vote.zone})::date >= ${receivedOn}::text::date`
  if (later) throw refused('formTakenBack')
}
