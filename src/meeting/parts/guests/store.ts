import type { PartStore } from '../../store/part-store.ts'

/** Every meeting runs this query, and one without rules needs no right to read who has paid: so it asks `plenum.invited`. */
export const guestsStore: PartStore<'guests'> = {
  stored: (sql) => sql`coalesce((
    select (select json_agg(json_build_array(p.user_id, p.fullname) order by p.user_id)
      from membership_membermeetingkey k join membership_member p on p.user_id = k.member_id
      where k.meeting_id = m.id and case when g.roll_fixed_at is null
        then k.member_id not in (select member_id from plenum.invited(m.id))
        else not exists (select from plenum.roll r where r.meeting_id = m.id and r.member_id = k.member_id) end)
    from plenum.assembly g where g.meeting_id = m.id and g.rules #>> '{mandates,guests}' = 'true'),
    (select json_agg(json_build_array(p.user_id, p.fullname) order by p.user_id)
      from plenum.invited_guest g join membership_member p on p.user_id = g.member_id where g.meeting_id = m.id), '[]')`,
  write: () => Promise.resolve(),
}
