import type { ISql } from 'postgres'
import type { Person } from '../data.ts'
import { lockRoll } from '../roll.ts'

/** The members whom the desk bars from the vote on the board's discharge. */
export const readBoard = async (sql: ISql): Promise<Person[]> =>
  await sql<Person[]>`
    select user_id id, fullname as name, number
    from plenum.board join plenum.member using (member_id) join membership_member on user_id = member_id
    order by fullname, user_id`

export async function storeBoard(tx: ISql, members: readonly number[]): Promise<void> {
  await lockRoll(tx)
  await tx`delete from plenum.board`
  await tx`
    insert into plenum.board select member_id from plenum.member where member_id = any(${members as number[]}::int[])`
}
