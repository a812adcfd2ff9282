// An item that attaches earlier minutes, and moves their approval.

import type { TransactionSql } from 'postgres'
import { undated } from '../edge/text/undated.ts'
import { isRejection } from '../hub/rejection.ts'
import { attachMinutes, holdMeetingWrites, listDecisions, listUnapproved, planItems } from '../meeting/api.ts'
import { heldDayText, postTextsIn, readNotice, textsIn } from './invitations/notice.ts'
import { lockMeeting, pending } from './meetings.ts'
import { Refusal } from './refusal.ts'

export const agendaFull = (): Refusal => new Refusal(409, 'agendaFull', 'the agenda has no room for this')

/** Adds items to a meeting that has not been opened, and returns their ids. */
export async function addItems(...given: Parameters<typeof planItems>): Promise<number[]> {
  const added = await planItems(...given)
  if (!isRejection(added)) return added
  throw added.code === 'noMember'
    ? new Refusal(404, 'noMember', 'an item names somebody who is not invited')
    : agendaFull()
}

/** The motion that approves earlier minutes, if this meeting may put it. */
export async function approvalItem(
  tx: TransactionSql,
  meeting: number,
  earlier: number,
): Promise<{ kind: 'motion'; title: string; text: string }> {
  await holdMeetingWrites(tx, meeting)
  const state = await lockMeeting(tx, meeting)
  const { vote, language } = await readNotice(tx, meeting)
  if (state !== pending || vote)
    throw new Refusal(409, 'notPlanned', 'only a meeting that has not been opened takes minutes for approval')
  await lockMeeting(tx, earlier)
  if (!(await listUnapproved(tx)).includes(earlier))
    throw new Refusal(
      409,
      'notToApprove',
      'these minutes are not finished, or are approved, or are on an agenda already',
    )
  await listDecisions(tx, earlier)
  const held = await readNotice(tx, earlier)
  const p = postTextsIn(language)
  const day = await heldDayText(tx, held, textsIn(language))
  const values = { title: undated(held.title, day), day }
  return { kind: 'motion', title: p('approval.title', values), text: p('approval.text', values) }
}

export async function planApproval(tx: TransactionSql, meeting: number, earlier: number): Promise<void> {
  const item = await approvalItem(tx, meeting, earlier)
  await attachMinutes(tx, meeting, await addItems(tx, meeting, [item], 'first'), earlier)
}
