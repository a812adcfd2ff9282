import type { ISql } from 'postgres'
import { Conflict } from '../../../hub/room-rules.ts'
import { withoutDirections } from '../../../hub/text.ts'
import type { Namesake } from './data.ts'
import type { HallTypes } from './types.ts'
import type { MemberId } from '../../model/member.ts'
import type { PartStore } from '../../store/part-store.ts'

export const hallStore: PartStore<'hall'> = {
  stored: (sql) => sql`coalesce((
    select json_agg(json_build_array(c.member_id, c.way) order by c.member_id)
    from plenum.check_in c where c.meeting_id = m.id and c.went is null), '[]')`,

  async write(tx, meeting, write) {
    if ('poll' in write) {
      const { count } = await tx`
        update plenum.poll set hall = ${JSON.stringify(write.vote)}::text::jsonb
        where id = ${write.poll} and ended_at is null`
      if (count === 0) throw new Conflict('the poll was ended elsewhere')
      return
    }
    if ('gone' in write) {
      // The time of the transaction is also that of a break which it begins or ends.
      const { count } = await tx`
        update plenum.check_in set went = greatest(came, now())
        where meeting_id = ${meeting} and member_id = any(${write.gone}::bigint[]) and went is null`
      await tx`select plenum.require_rows('plenum.check_in', ${count}, ${write.gone.length})`
      return
    }
    if ('mistaken' in write) return await undoCheckIn(tx, meeting, write)
    const { member, way, by } = write
    const ended = await tx<{ isOld: boolean | null }[]>`
      update plenum.check_in set went = clock_timestamp()
      where meeting_id = ${meeting} and member_id = ${member} and went is null
      returning came < (select silence_noted_at from plenum.assembly where meeting_id = ${meeting}) "isOld"`
    // After a change of the way the new stay begins exactly where the last one ends, so that both can be undone together.
    // An arrival has the time of its transaction, by which `displacedStore` finds the proxy that it has ended.
    // To renew a check-in from before six silent hours is an arrival.
    const came = ended.some(({ isOld }) => !isOld)
      ? tx`(select max(went) from plenum.check_in where meeting_id = ${meeting} and member_id = ${member})`
      : tx`now()`
    const { count } = way
      ? await tx`
          insert into plenum.check_in (meeting_id, member_id, way, checked_by, came)
          values (${meeting}, ${member}, ${way}, ${by}, ${came})`
      : ended
    await tx`select plenum.require_rows('plenum.check_in', ${count}, 1)`
    // Whoever has been let in at the door need not wait in the lobby too.
    if (way)
      await tx`
        update membership_membermeetingkey set allowrejoin = true
        where meeting_id = ${meeting} and member_id = ${member} and not allowrejoin`
  },
}

/** Ends and marks the stays since a member's last arrival. */
async function undoCheckIn(
  tx: ISql,
  meeting: number,
  { mistaken, by, beforeCountOf }: Extract<HallTypes['write'], { mistaken: MemberId }>,
): Promise<void> {
  await tx`
    with stays as (select came, went from plenum.check_in where meeting_id = ${meeting} and member_id = ${mistaken})
    update plenum.check_in
    set went = coalesce(went, clock_timestamp()), undone_by = ${by}, undone_before = ${beforeCountOf}::bigint
    where meeting_id = ${meeting} and member_id = ${mistaken} and undone_by is null
      and came >= (select max(came) from stays s where not exists (select from stays where went = s.came))`
}

/** Whether somebody else has recorded a member as present, or has undone every check-in of theirs. */
export async function readCheckIn(
  sql: ISql,
  meeting: number,
  member: MemberId,
): Promise<'present' | 'undone' | null> {
  const [{ state }] = await sql<[{ state: 'present' | 'undone' | null }]>`
    select case when bool_or(undone_by is null and checked_by <> member_id) then 'present'
      when every(undone_by is not null) then 'undone' end state
    from plenum.check_in where meeting_id = ${meeting} and member_id = ${member}`
  return state
}

/** Whose key to the meeting this is, or whose printed code. */
export async function ownersOfKey(sql: ISql, meeting: number, key: string): Promise<MemberId[]> {
  const rows = await sql<{ member: MemberId }[]>`
    select k.member_id member from membership_membermeetingkey k
    where k.meeting_id = ${meeting}
      and (k.key = ${key} or k.id in (select i.key_id from plenum.invitation i where i.code = ${key}))`
  return rows.map(({ member }) => member)
}

/** Those of the roll and of the invited who share their name with another of them. */
export async function readNamesakes(sql: ISql, meeting: number): Promise<Namesake[]> {
  const rows = await sql<Namesake[]>`
    select id, coalesce(e.number, '#' || id) number from (
      select id, count(*) over (partition by lower(coalesce(r.name, p.fullname))) alike
      from (select member_id id, name from plenum.roll where meeting_id = ${meeting}) r
        full join (select member_id::bigint id from membership_membermeetingkey where meeting_id = ${meeting}) k using (id)
        left join membership_member p on p.user_id = id) named
      left join plenum.member e on e.member_id = id
    where alike > 1 order by id`
  return rows.map(({ id, number }) => ({ id, number: withoutDirections(number) }))
}
