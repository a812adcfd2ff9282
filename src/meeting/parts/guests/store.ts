import type { PartStore } from '../../store/part-store.ts'

/** Every meeting runs this query, and one without rules needs no right to read who has paid: so it asks `plenum.invited`. */
export const guestsStore: PartStore<'guests'> = {
  stored: (sql) => sql`(coalesce((
    select (select json_agg(json_build_array(p.user_id, p.fullname) order by p.user_id)
      from membership_membermeetingkey k join membership_member p on p.user_id = k.member_id
      where k.meeting_id = m.id and case when g.roll_fixed_at is null
        then k.member_id not in (select member_id from plenum.invited(m.id))
        else not exists (select from plenum.roll r where r.meeting_id = m.id and r.member_id = k.member_id) end)
    from plenum.assembly g where g.meeting_id = m.id and g.rules #>> '{mandates,guests}' = 'true'),
    (select json_agg(json_build_array(p.user_id, p.fullname) order by p.user_id)
      from plenum.invited_guest g join membership_member p on p.user_id = g.member_id where g.meeting_id = m.id), '[]')::jsonb
    || coalesce((
      select (select jsonb_agg(jsonb_build_array(p.user_id, p.fullname, true) order by p.user_id)
        from membership_member p where p.user_id = any(array(
          select member_id::bigint from membership_membermeetingkey where meeting_id = m.id
          except select member_id from plenum.roll where meeting_id = m.id
          except select member_id from plenum.invited_guest where meeting_id = m.id)))
      from plenum.assembly g, plenum.association where g.meeting_id = m.id and g.roll_fixed_at is not null), '[]'))`,
  write: () => Promise.resolve(),
}
