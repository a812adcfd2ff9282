export const groupTables = `
  alter table plenum.member add joined_on date;
  -- The first is the board. listed_as: its name in the imported list that made it.
  create table plenum.member_group (
    id integer generated always as identity primary key,
    name text not null unique,
    listed_as text
  );
  insert into plenum.member_group (name) select case (select language from plenum.association)
    when 'de' then 'Vorstand' when 'fr' then 'Conseil' when 'es' then 'Junta directiva' when 'sv' then 'Styrelse' else 'Board' end;
  create table plenum.group_member (
    group_id integer not null references plenum.member_group on delete cascade,
    member_id integer not null,
    primary key (member_id, group_id)
  );
  create index group_member_group on plenum.group_member (group_id);
  insert into plenum.group_member select 1, member_id from plenum.board;
  drop table plenum.board;
  -- The group that a meeting or vote is for. Its name and membership_meeting_members follow the group until the opening.
  create table plenum.meeting_group (
    meeting_id bigint primary key,
    group_id integer references plenum.member_group on delete set null,
    name text not null
  );
  create or replace function plenum.invited(meeting bigint) returns table (member_id bigint, name text, is_voteless boolean)
  language plpgsql stable as $$
  declare
    day date := plenum.meeting_day(meeting);
    latest_birth date := day - make_interval(years => plenum.voting_age(meeting));
    latest_joining date := day - plenum.member_days(meeting);
    chosen integer[];
  begin
    if latest_birth is null and latest_joining is null then
      return query select e.member_id, e.name, false from plenum.entitled(meeting) e;
    else
      return query select e.member_id, e.name, coalesce(l.born_on > latest_birth or l.joined_on > latest_joining, false)
        from plenum.entitled(meeting) e left join plenum.member l on l.member_id = e.member_id;
    end if;
    if not (select m.allmembers from membership_meeting m where m.id = meeting) then
      chosen := array(select c.member_id from membership_meeting_members c where c.meeting_id = meeting);
    end if;
    return query select p.user_id::bigint, p.fullname::text, true
      from plenum.member l join membership_member p on p.user_id = l.member_id
      where l.is_voteless and not l.entitled and not l.is_unlisted and coalesce(l.left_on >= day, true)
        and (chosen is null or l.member_id in (select unnest(chosen)));
    if chosen is not null and meeting in (select v.meeting_id from plenum.long_vote v union all select g.meeting_id from plenum.meeting_group g) then
      return query select p.user_id::bigint, p.fullname::text, true
        from membership_meeting_meetingadmins a join plenum.member l on l.member_id = a.member_id
          join membership_member p on p.user_id = l.member_id
        where a.meeting_id = meeting and a.member_id <> all(chosen)
          and (l.entitled or (l.is_voteless and not l.is_unlisted)) and coalesce(l.left_on >= day, true);
    end if;
  end $$`

export const importTables = `
  -- How the column of this heading was last read on the page.
  create table plenum.import_column (
    heading text primary key,
    choice jsonb not null,
    used_at timestamptz not null default now()
  );
  -- The members whose number an import from a site has found to be their id there.
  create table plenum.site_member (
    member_id integer primary key references plenum.member on delete cascade,
    number text not null
  );
  -- What organisers should know about imports by the command.
  create table plenum.import_notice (
    kind text primary key,
    since timestamptz not null default now(),
    reason text not null default '',
    members bigint[] not null default '{}'
  );
  -- Earlier releases stored a year or month of joining as its last day, and let such a member vote.
  -- While joined_on is still that day, it only counts for a length of membership.
  alter table plenum.member add legacy_joined_on date;
  update plenum.member set legacy_joined_on = joined_on where joined_on >= current_date - 1;
  create or replace function plenum.invited(meeting bigint, only_member bigint default null)
  returns table (member_id bigint, name text, is_voteless boolean)
  language plpgsql stable set plan_cache_mode = force_custom_plan as $$
  declare
    day date := plenum.meeting_day(meeting);
    latest_birth date := day - make_interval(years => plenum.voting_age(meeting));
    latest_joining date := day - plenum.member_days(meeting);
    joined_by date;
    chosen integer[];
  begin
    -- Nobody votes before their day of joining.
    if latest_joining is null and exists (select from plenum.member l
        where l.joined_on > day and (only_member is null or l.member_id = only_member)) then
      joined_by := greatest(day, (select now() at time zone coalesce(a.zone, current_setting('TimeZone')) from plenum.association a)::date);
    end if;
    if latest_birth is null and latest_joining is null and joined_by is null then
      return query select e.member_id, e.name, false from plenum.entitled(meeting, only_member) e;
    else
      return query select e.member_id, e.name, coalesce(l.born_on > latest_birth or l.joined_on > latest_joining
          or nullif(l.joined_on, l.legacy_joined_on) > joined_by, false)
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

export const accountColumn = `
  -- Their name or id at the provider by which they sign in.
  alter table plenum.member add account text;
  create index member_account on plenum.member (lower(account collate "C")) where account is not null`

export const leftOutTable = `
  -- The captions and sums of the last imported file.
  create table plenum.import_left_out (
    checksum bigint primary key,
    is_caption boolean not null
  )`

export const boardColumn = `
  -- Set for the one group that runs the association.
  alter table plenum.member_group add is_board boolean not null default false;
  update plenum.member_group set is_board = true where id = 1;
  create unique index member_group_board on plenum.member_group (is_board) where is_board`

export const namesakeTable = `
  -- Two members who look like one person, and of whom an organiser has said that they are two.
  create table plenum.namesake (
    member_id integer not null references plenum.member on delete cascade,
    other_id integer not null references plenum.member on delete cascade,
    primary key (member_id, other_id)
  )`

export const seatTables = `
  -- A member's office and term. The row stays while the member is outside the group, and is hidden.
  -- elected_in is no "meeting_id", because erasing a meeting deletes the rows that have one.
  create table plenum.seat (
    group_id integer not null references plenum.member_group on delete cascade,
    member_id integer not null,
    office text,
    held_since date,
    due_year integer,
    elected_in integer,
    primary key (member_id, group_id)
  );
  select plenum.watch_table('plenum.seat', '{group_id,member_id}', '{elected_in}');
  -- An organiser has updated this group after a meeting's elections, which then had these winners.
  create table plenum.seating (
    meeting_id bigint not null,
    group_id integer not null references plenum.member_group on delete cascade,
    winners jsonb not null,
    primary key (meeting_id, group_id)
  )`

export const officesColumn = `
  -- All offices that its seats have had, in the order in which they were first entered.
  alter table plenum.member_group add offices text[] not null default '{}';
  select plenum.watch_table('plenum.member_group', '{id}', '{listed_as,offices}');
  with entered as (
    select s.group_id, trim(part) office, min(c.activity_id) first_entry
    from plenum.seat s cross join unnest(string_to_array(s.office, ',')) part
      left join plenum.activity_change c
        on c.subject = 'seat' and split_part(c.key, ' ', 1) = s.group_id::text and c.after ->> 'office' = s.office
    where trim(part) <> '' group by 1, 2)
  update plenum.member_group g
  set offices = array(select office from entered where group_id = g.id order by first_entry, lower(office))`
