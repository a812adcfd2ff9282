// What lets a request or a mail of one member read only that member's rows.

import { keyIndex } from '../../secretariat/site-tables.ts'

export const memberLookups = `
  do $$ begin if exists (select from plenum.association) then ${keyIndex}; end if; end $$;
  drop function plenum.invited(bigint);
  create function plenum.invited(meeting bigint, only_member bigint default null)
  returns table (member_id bigint, name text, is_voteless boolean)
  language plpgsql stable set plan_cache_mode = force_custom_plan as $$
  declare
    day date := plenum.meeting_day(meeting);
    latest_birth date := day - make_interval(years => plenum.voting_age(meeting));
    latest_joining date := day - plenum.member_days(meeting);
    chosen integer[];
  begin
    if latest_birth is null and latest_joining is null then
      return query select e.member_id, e.name, false from plenum.entitled(meeting, only_member) e;
    else
      return query select e.member_id, e.name, coalesce(l.born_on > latest_birth or l.joined_on > latest_joining, false)
        from plenum.entitled(meeting, only_member) e
          left join plenum.member l on l.member_id = e.member_id and (only_member is null or l.member_id = only_member);
    end if;
    if not (select m.allmembers from membership_meeting m where m.id = meeting) then
      chosen := array(select c.member_id from membership_meeting_members c
        where c.meeting_id = meeting and (only_member is null or c.member_id = only_member));
    end if;
    return query select p.user_id::bigint, p.fullname::text, true
      from plenum.member l join membership_member p on p.user_id = l.member_id
      where l.is_voteless and not l.entitled and not l.is_unlisted and coalesce(l.left_on >= day, true)
        and (chosen is null or l.member_id in (select unnest(chosen))) and (only_member is null or l.member_id = only_member);
    if chosen is not null and meeting in (select v.meeting_id from plenum.long_vote v union all select g.meeting_id from plenum.meeting_group g) then
      return query select p.user_id::bigint, p.fullname::text, true
        from membership_meeting_meetingadmins a join plenum.member l on l.member_id = a.member_id
          join membership_member p on p.user_id = l.member_id
        where a.meeting_id = meeting and a.member_id <> all(chosen) and (only_member is null or a.member_id = only_member)
          and (l.entitled or (l.is_voteless and not l.is_unlisted)) and coalesce(l.left_on >= day, true);
    end if;
  end $$`
