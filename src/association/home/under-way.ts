import type { ISql } from 'postgres'
import { commentCount } from '../../meeting/api.ts'
import { hasVoted } from '../../secretariat/post.ts'
import type { MeetingSummary } from '../data.ts'
import { countInvited } from '../invitations/list.ts'
import { listMeetings, open } from '../meetings.ts'
import type { UnderWay } from './data.ts'

export async function listUnfinished(sql: ISql): Promise<MeetingSummary[]> {
  const rows = await sql<{ id: number }[]>`
    select id from membership_meeting where state <= ${open} union select meeting_id::int from plenum.long_vote where phase <> 'over'`
  return await listMeetings(
    sql,
    rows.map(({ id }) => id),
  )
}

/** What ends or begins next comes first, and drafts come last. */
export async function readUnderWay(sql: ISql): Promise<UnderWay[]> {
  const all: UnderWay[] = []
  for (const one of await listUnfinished(sql)) {
    const { id, phase, state } = one
    const [turnout] = await sql<[Omit<UnderWay, keyof MeetingSummary | 'counts'>]>`
      select count(*)::int voters, count(*) filter (where ${hasVoted(sql, sql`${id}`, sql`r.member_id`)})::int voted,
        (select allmembers from membership_meeting where id = ${id}) "isForAll", ${commentCount(sql, sql`${id}`)} comments
      from plenum.roll r where meeting_id = ${id} and not struck`
    const invites = phase ? phase === 'waiting' || phase === 'open' : state === 'pending'
    all.push({ ...one, ...turnout, counts: invites ? await countInvited(sql, id) : null })
  }
  const rank = ({ phase, when, until }: UnderWay): string =>
    `${Number(phase === 'draft')}${phase === 'waiting' ? when : (until ?? when)}`
  return all.sort((a, b) => rank(a).localeCompare(rank(b)))
}
