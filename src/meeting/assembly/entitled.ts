import { rollState } from '../model/assembly.ts'

/** With `only_member`, the function reads only that member's rows. A plan that was kept from another call would read all. */
export const entitledByMember = `
  drop function plenum.entitled(bigint);
  create function plenum.entitled(meeting bigint, only_member bigint default null) returns table (member_id bigint, name text)
  language plpgsql stable set plan_cache_mode = force_custom_plan as $$
  declare
    day date := plenum.meeting_day(meeting);
  begin
    if (select m.allmembers from membership_meeting m where m.id = meeting) then
      return query select p.user_id::bigint, p.fullname::text from membership_member p
        where p.paiduntil >= day and (only_member is null or p.user_id = only_member);
      return;
    end if;
    if not has_table_privilege('membership_meeting_members', 'SELECT') then
      raise exception 'The roll cannot be read: GRANT SELECT ON membership_meeting_members TO %', quote_ident(current_user)
        using errcode = '${rollState}';
    end if;
    return query select p.user_id::bigint, p.fullname::text
      from membership_member p join membership_meeting_members l on l.member_id = p.user_id
      where l.meeting_id = meeting and p.paiduntil >= day and (only_member is null or p.user_id = only_member);
  end $$`
