import type { ISql, PendingQuery, Row } from 'postgres'
import { maxNamed } from './log.ts'

/** Members whom one statement has found for the next. They may be a whole voting list, so the server parses only the `first` ids. */
export type MemberSet = Readonly<{ count: number; first: readonly number[]; arrayLiteral: string }>

export const nobody: MemberSet = { count: 0, first: [], arrayLiteral: '{}' }

/** `members` is a query with the column `id`. */
export async function readMemberSet(sql: ISql, members: PendingQuery<Row[]>): Promise<MemberSet> {
  const [found] = await sql<[MemberSet]>`
    select cardinality(ids) "count", ids[1:${maxNamed}] "first", ids::text "arrayLiteral"
    from (select coalesce(array_agg(id::int order by id), '{}') ids from (${members}) members) found`
  return found
}

/** SQL for a query of their ids. */
export const idsIn = (sql: ISql, { arrayLiteral }: MemberSet): PendingQuery<Row[]> =>
  sql`select unnest(${arrayLiteral}::text::int[])`
