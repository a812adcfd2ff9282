import type { PartStore } from '../../store/part-store.ts'

/** A proxy and the check-in that has ended it have the time of one transaction, so this part needs no table. */
export const displacedStore: PartStore<'displaced'> = {
  stored: (sql) => sql`coalesce((
    select json_agg(json_strip_nulls(json_build_object(
      'principal', d.principal_id, 'holder', d.holder_id, 'toChair', nullif(d.to_chair, false))) order by d.principal_id)
    from (select distinct on (principal_id) * from plenum.mandate where meeting_id = m.id order by principal_id, id desc) d
      join plenum.check_in c on c.meeting_id = m.id and c.member_id = d.principal_id and c.came = d.ended_at
    where not exists (
        select went from plenum.check_in where meeting_id = m.id and member_id = c.member_id and went >= c.came
        except select came from plenum.check_in where meeting_id = m.id and member_id = c.member_id)
      and not exists (select from plenum.poll p where p.meeting_id = m.id and p.ended_at >= c.came)
      and not exists (
        select from plenum.attendance where meeting_id = m.id and member_id = c.member_id and entered_at > c.came)), '[]')`,
  write: () => Promise.resolve(),
}
