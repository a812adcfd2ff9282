import type { ISql } from 'postgres'
import { hasVoted, outdatedAdvance } from '../../meeting/api.ts'
import type { Entry } from './own-links.ts'

export type OwnVote = Pick<Entry, 'hasVoted' | 'outdated'>

/** Whether a member's written vote is stored, as their member page says it. */
export async function readOwnVote(sql: ISql, meeting: number, member: number): Promise<OwnVote> {
  const [own] = await sql<[OwnVote]>`
    select ${hasVoted(sql, sql`own.meeting`, sql`own.member`)} "hasVoted", ${outdatedAdvance(sql, sql`own.meeting`, sql`own.member`)} outdated
    from (select ${meeting}::bigint meeting, ${member}::bigint member) own`
  return own
}
