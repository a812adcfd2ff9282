import type { ISql } from 'postgres'
import { commentCount, phaseHas, phasesWith, countTurnout } from '../../meeting/api.ts'
import type { MeetingSummary } from '../data.ts'
import { countInvited } from '../invitations/list.ts'
import { listMeetings, open } from '../meetings.ts'
import type { UnderWay } from './data.ts'

export async function listUnfinished(sql: ISql): Promise<MeetingSummary[]> {
  const rows = await sql<{ id: number }[]>`
    select id from membership_meeting where state <= ${open} union select meeting_id::int from plenum.long_vote where phase not in ${phasesWith(sql, 'isFinished')}`
  return await listMeetings(
    sql,
    rows.map(({ id }) => id),
  )
}

export const takesInvitations = ({ phase, state }: MeetingSummary): boolean =>
  phase ? phaseHas(phase, 'invites') : state === 'pending'

/** What ends or begins next comes first, and drafts come last. */
export async function readUnderWay(sql: ISql): Promise<UnderWay[]> {
  const all: UnderWay[] = []
  for (const one of await listUnfinished(sql)) {
    const { id } = one
    const { voters, voted } = await countTurnout(sql, id)
    const [more] = await sql<[Pick<UnderWay, 'isForAll' | 'comments'>]>`
      select (select allmembers from membership_meeting where id = ${id}) "isForAll", ${commentCount(sql, sql`${id}`)} comments`
    all.push({
      ...one,
      voters,
      voted,
      ...more,
      counts: takesInvitations(one) ? await countInvited(sql, id) : null,
    })
  }
  const rank = ({ phase, when, until }: UnderWay): string =>
    `${Number(phaseHas(phase, 'isHidden'))}${phaseHas(phase, 'isScheduled') ? when : (until ?? when)}`
  return all.sort((a, b) => rank(a).localeCompare(rank(b)))
}
