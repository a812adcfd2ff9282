import type { ISql } from 'postgres'
import { isBanned } from '../../access/find-caller.ts'
import {
  incidentText,
  listDecisions,
  readIncident,
  readRefilledSeats,
  refilledText,
} from '../../meeting/api.ts'
import type { Memo } from '../../secretariat/memos.ts'
import type { Post } from '../../secretariat/post.ts'
import { type Notice, postTextsIn, readNotice } from '../invitations/notice.ts'
import { type Body, textOf } from './body.ts'
import { readMailedDecisions } from './decisions.ts'
import { wordingFor } from './news.ts'

/** What is still worth telling once the meeting is gone. */
async function lastingNews(sql: ISql, notice: Notice, post: Post): Promise<Body> {
  const p = postTextsIn(notice.language)
  if (post.kind === 'calledOff') return [p('calledOff', { title: notice.title, reason: post.reason })]
  if (post.kind === 'result') {
    // The clock may not have come to it yet.
    await listDecisions(sql, notice.id)
    return [
      post.abandoned ? incidentText(post.abandoned, wordingFor(notice)) : '',
      // One text goes to members and guests.
      ...(await readMailedDecisions(sql, notice, { isGuest: true })),
    ]
  }
  const incident = post.kind === 'incident' && (await readIncident(sql, notice.id, post.id))
  if (!incident) return []
  const wording = wordingFor(notice)
  return [
    incidentText(incident, wording),
    refilledText(await readRefilledSeats(sql, notice.id, incident), wording),
  ]
}

/** Puts the waiting notices of a meeting into words now, and without links, so that they go after it is erased. */
export async function keepWaitingNews(tx: ISql, meeting: number): Promise<void> {
  const notice = await readNotice(tx, meeting)
  const waiting = await tx<{ post: Post; ids: number[] }[]>`
    select details post, json_agg(id) ids from plenum.post k
    where meeting_id = ${meeting} and due_at is not null and (kind = 'incident' or not ${isBanned(tx)}) group by details`
  for (const { post, ids } of waiting) {
    const quote = textOf(await lastingNews(tx, notice, post)).trim()
    if (quote === '') continue
    const memo: Memo = { text: 'erasedNews', values: { title: notice.title }, quote }
    await tx`
      update plenum.post set meeting_id = null, kind = 'memo', occurrence = null, details = ${JSON.stringify({ kind: 'memo', ...memo })}::text::jsonb
      where id = any(${ids}::bigint[]) and due_at is not null`
  }
}

/** A guest's name and address are erased with the meeting, so the notices that outlast it take both along. */
export async function addressGuestsNews(tx: ISql, meeting: number): Promise<void> {
  await tx`
    update plenum.post p set member_id = null, details = details || jsonb_build_object('to', jsonb_build_object('name', fullname, 'address', g.email))
    from plenum.invited_guest g join membership_member on user_id = g.member_id
    where g.meeting_id = ${meeting} and g.email is not null and p.member_id = g.member_id
      and p.meeting_id is null and p.kind = 'memo' and p.due_at is not null`
}
