import type { ISql } from 'postgres'
import { withoutDirections } from '../../../hub/text.ts'
import { scopeOf } from '../../../secretariat/keys/member-scope.ts'
import { entitledWithWeights } from '../../parts/shares/store.ts'
import type { LossCause } from '../../incidents/kinds.ts'
import type { MemberId } from '../../model/member.ts'

export type Person = Readonly<{ id: MemberId; name: string; cause: LossCause }>

/** `cause` is why they would have no vote in this meeting. */
export async function readPeople(
  sql: ISql,
  meeting: number,
  members: readonly MemberId[],
): Promise<Person[]> {
  const people = await sql<Person[]>`
    select id, case when l.member_id is null then '...' else fullname end as name,
      case when l.entitled is not true then case when l.is_voteless and not l.is_unlisted then 'voteless' else 'left' end
        when l.left_on < (select plenum.meeting_day(${meeting}::bigint)) then 'left'
        when id in (select member_id from (${entitledWithWeights(sql, meeting, scopeOf(members))}) invited) then 'terms' else 'uninvited' end cause
    from unnest(${members as number[]}::int[]) id left join plenum.member l on l.member_id = id left join membership_member on user_id = id
    order by 3, 2, 1`
  return people.map((one) => ({ ...one, name: withoutDirections(one.name) }))
}
