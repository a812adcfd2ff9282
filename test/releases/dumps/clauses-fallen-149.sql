--
-- PostgreSQL database dump
--


-- Dumped from database version 18.6
-- Dumped by pg_dump version 18.6

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET transaction_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
-- Name: plenum; Type: SCHEMA; Schema: -; Owner: -
--

CREATE SCHEMA plenum;


--
-- Name: begin_lines(regclass, integer); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.begin_lines(log regclass, room integer) RETURNS bigint
    LANGUAGE plpgsql
    AS $$
  declare
    last bigint;
  begin
    perform pg_advisory_xact_lock(1349281136, room);
    execute format('select coalesce(max(message_id), 0) from %s', log) into last;
    return last;
  end $$;


--
-- Name: begin_reading(bigint, integer); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.begin_reading(expected bigint, meeting integer) RETURNS bigint
    LANGUAGE plpgsql
    AS $$
  declare
    reading bigint;
  begin
    perform plenum.fence(expected);
    perform pg_advisory_xact_lock(1349281135, meeting);
    insert into plenum.lease as known (door, epoch) values ('meeting ' || meeting, 1)
      on conflict (door) do update set epoch = known.epoch + 1
      returning known.epoch into reading;
    return reading;
  end $$;


--
-- Name: begin_reading(bigint, bigint); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.begin_reading(expected bigint, meeting bigint) RETURNS bigint
    LANGUAGE plpgsql
    AS $$
  declare
    reading bigint;
  begin
    perform plenum.fence(expected);
    perform pg_advisory_xact_lock(1349281135, (meeting % 2147483648)::integer);
    insert into plenum.lease as known (door, epoch) values ('meeting ' || meeting, 1)
      on conflict (door) do update set epoch = known.epoch + 1
      returning known.epoch into reading;
    return reading;
  end $$;


--
-- Name: claim_room(text, integer, boolean); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.claim_room(room text, claimant integer, forced boolean, OUT owner integer, OUT term bigint) RETURNS record
    LANGUAGE plpgsql
    AS $$
  begin
    insert into plenum.room (name, node) values (room, claimant) on conflict do nothing;
    select r.node, r.term into owner, term from plenum.room r where r.name = room for update;
    if owner = claimant or (not forced and plenum.node_lives(owner)) then
      return;
    end if;
    update plenum.room r set node = claimant, term = r.term + 1 where r.name = room
      returning r.node, r.term into owner, term;
  end $$;


--
-- Name: detach_papers(); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.detach_papers() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
  begin
    update plenum.attachment set item_id = null where meeting_id = old.meeting_id and item_id = old.id;
    return null;
  end $$;


--
-- Name: differing(jsonb, jsonb); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.differing(one jsonb, other jsonb) RETURNS jsonb
    LANGUAGE sql IMMUTABLE
    AS $$
    select coalesce(jsonb_object_agg(key, value), '{}') from jsonb_each(one) where value is distinct from other -> key
  $$;


--
-- Name: electorate(integer); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.electorate(poll integer) RETURNS integer
    LANGUAGE sql STABLE
    AS $$
    select case
      when (select o.number from plenum.poll o where o.id = poll) is not null
      then (select count(*)::integer from plenum.elector e where e.poll_id = poll and not e.barred)
      else (select count(*)::integer from (
        select a.member_id from plenum.attendance a join plenum.poll o on o.meeting_id = a.meeting_id
        where o.id = poll and a.left_at is null
        union
        select v.member_id from plenum.vote v where v.poll_id = poll) member)
      end
  $$;


--
-- Name: entitled(bigint, bigint); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.entitled(meeting bigint, only_member bigint DEFAULT NULL::bigint) RETURNS TABLE(member_id bigint, name text)
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_custom_plan'
    AS $$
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
        using errcode = 'PL005';
    end if;
    return query select p.user_id::bigint, p.fullname::text
      from membership_member p join membership_meeting_members l on l.member_id = p.user_id
      where l.meeting_id = meeting and p.paiduntil >= day and (only_member is null or p.user_id = only_member);
  end $$;


--
-- Name: fence(bigint); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.fence(expected bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
  begin
    perform pg_advisory_xact_lock_shared(1349281134, 2);
    if not exists (select from plenum.lease where door in ('meetings', 'unshared') and epoch = expected) then
      raise exception 'another Plenum process serves the meetings now' using errcode = 'PL001';
    end if;
    return true;
  end $$;


--
-- Name: fence(bigint, integer, bigint); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.fence(expected bigint, meeting integer, reading bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
  begin
    perform plenum.fence(expected);
    perform pg_advisory_xact_lock(1349281135, meeting);
    if not exists (select from plenum.lease where door = 'meeting ' || meeting and epoch = reading) then
      raise exception 'the meeting has been read anew since' using errcode = 'PL002';
    end if;
    return true;
  end $$;


--
-- Name: fence(bigint, bigint, bigint); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.fence(expected bigint, meeting bigint, reading bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
  begin
    perform plenum.fence(expected);
    -- Of two meetings with one lock the one waits for the other's commit, no more.
    perform pg_advisory_xact_lock(1349281135, (meeting % 2147483648)::integer);
    if not exists (select from plenum.lease where door = 'meeting ' || meeting and epoch = reading) then
      raise exception 'the meeting has been read anew since' using errcode = 'PL002';
    end if;
    return true;
  end $$;


--
-- Name: invited(bigint, bigint); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.invited(meeting bigint, only_member bigint DEFAULT NULL::bigint) RETURNS TABLE(member_id bigint, name text, is_voteless boolean)
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_custom_plan'
    AS $$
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
  end $$;


--
-- Name: known_zone(text); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.known_zone(zone text) RETURNS text
    LANGUAGE plpgsql STABLE
    AS $_$
  declare
    spelling text;
  begin
    if coalesce(zone, '') = '' then
      return null;
    end if;
    -- Trying such a name would take it for an abbreviation or an offset. The list is slow to read.
    if zone !~ '^(UTC$|[A-Za-z]+/)' then
      return (select name from pg_timezone_names where name = zone);
    end if;
    for spelling in
      select zone union all
      select case zone when former then present else former end
      from (values ('Africa/Asmera', 'Africa/Asmara'), ('America/Buenos_Aires', 'America/Argentina/Buenos_Aires'), ('America/Catamarca', 'America/Argentina/Catamarca'), ('America/Coral_Harbour', 'America/Atikokan'), ('America/Cordoba', 'America/Argentina/Cordoba'), ('America/Godthab', 'America/Nuuk'), ('America/Indianapolis', 'America/Indiana/Indianapolis'), ('America/Jujuy', 'America/Argentina/Jujuy'), ('America/Louisville', 'America/Kentucky/Louisville'), ('America/Mendoza', 'America/Argentina/Mendoza'), ('America/Montreal', 'America/Toronto'), ('America/Nipigon', 'America/Toronto'), ('America/Pangnirtung', 'America/Iqaluit'), ('America/Rainy_River', 'America/Winnipeg'), ('America/Santa_Isabel', 'America/Tijuana'), ('America/Thunder_Bay', 'America/Toronto'), ('America/Yellowknife', 'America/Edmonton'), ('Asia/Calcutta', 'Asia/Kolkata'), ('Asia/Choibalsan', 'Asia/Ulaanbaatar'), ('Asia/Katmandu', 'Asia/Kathmandu'), ('Asia/Rangoon', 'Asia/Yangon'), ('Asia/Saigon', 'Asia/Ho_Chi_Minh'), ('Atlantic/Faeroe', 'Atlantic/Faroe'), ('Australia/Currie', 'Australia/Hobart'), ('Europe/Kiev', 'Europe/Kyiv'), ('Europe/Uzhgorod', 'Europe/Kyiv'), ('Europe/Zaporozhye', 'Europe/Kyiv'), ('Pacific/Enderbury', 'Pacific/Kanton'), ('Pacific/Johnston', 'Pacific/Honolulu'), ('Pacific/Ponape', 'Pacific/Pohnpei'), ('Pacific/Truk', 'Pacific/Chuuk')) renamed (former, present)
      where zone in (former, present)
    loop
      begin
        perform now() at time zone spelling;
        return spelling;
      exception when invalid_parameter_value then
        continue;
      end;
    end loop;
    return null;
  end $_$;


--
-- Name: meeting_day(bigint); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.meeting_day(meeting bigint) RETURNS date
    LANGUAGE plpgsql STABLE
    AS $$
  begin
    return (
      select (m.dateandtime at time zone coalesce(plenum.known_zone(d.timezone), current_setting('timezone')))::date
      from membership_meeting m left join plenum.details d on d.meeting_id = m.id where m.id = meeting);
  end $$;


--
-- Name: member_days(bigint); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.member_days(meeting bigint) RETURNS integer
    LANGUAGE sql STABLE
    AS $$
    select (case when l.meeting_id is null then y.rules else l.terms end ->> 'memberDays')::int
    from plenum.assembly y left join plenum.long_vote l on l.meeting_id = y.meeting_id where y.meeting_id = meeting
  $$;


--
-- Name: node_lives(integer); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.node_lives(node integer) RETURNS boolean
    LANGUAGE sql
    AS $$
    select not pg_try_advisory_xact_lock_shared(1349281137, node)
  $$;


--
-- Name: note_changes(); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.note_changes() RETURNS trigger
    LANGUAGE plpgsql
    AS $_$
  declare
    keys text[] := tg_argv[0];
    side text;
  begin
    foreach side in array case tg_op when 'INSERT' then '{after}' when 'DELETE' then '{before}' else '{before,after}'::text[] end loop
      execute format($note$
        insert into plenum.activity_change (activity_id, subject, key, label, meeting, member, %1$I)
        select $1, $2, concat_ws(' ', image ->> $3[1], image ->> $3[2]),
          case when not image ? 'member_id' then coalesce(image ->> 'title', image ->> 'name') end,
          (image ->> case $2 when 'membership_meeting' then 'id' else 'meeting_id' end)::bigint,
          coalesce(image ->> 'member_id', image ->> 'user_id', image ->> 'principal_id')::bigint, image - $3
        from (select jsonb_strip_nulls(to_jsonb(r) - $4) image from rows_%1$s r offset 0) images
        on conflict (activity_id, subject, key) do update set after = excluded.after, label = excluded.label $note$, side)
      using current_setting('plenum.activity')::bigint, tg_table_name::text, keys, tg_argv[1]::text[];
    end loop;
    return null;
  end $_$;


--
-- Name: notice_of(bigint); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.notice_of(meeting bigint) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$
  begin
    return plenum.notice_without_chairs(meeting) || coalesce((
      select jsonb_build_object('chairs', array(select member_id from membership_meeting_meetingadmins where meeting_id = meeting order by 1))
      from plenum.long_vote where meeting_id = meeting), '{}');
  end $$;


--
-- Name: notice_without_chairs(bigint); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.notice_without_chairs(meeting bigint) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$
  begin
    return (
      select jsonb_build_object('title', m.name, 'begins', extract(epoch from m.dateandtime)::bigint,
        'place', coalesce(d.place, ''), 'call', coalesce(d.call_url, ''), 'terms', plenum.told_terms(m.id),
        'papers', (select coalesce(jsonb_agg(id order by id), '[]') from plenum.attachment where meeting_id = m.id),
        'agenda', (select coalesce(jsonb_agg(jsonb_build_array(label, title, encode(sha256(convert_to(text, 'UTF8')), 'base64')) order by position), '[]')
          from plenum.item where meeting_id = m.id and label <> '' and not proposed and state <> 'withdrawn'))
        || coalesce((select jsonb_build_object('until', extract(epoch from until)::bigint,
            'nominations', extract(epoch from nominations_until)::bigint, 'text', encode(sha256(convert_to(text, 'UTF8')), 'base64'))
          from plenum.long_vote where meeting_id = m.id), '{}')
      from membership_meeting m left join plenum.details d on d.meeting_id = m.id where m.id = meeting);
  end $$;


--
-- Name: presence_apply(integer, text, text[], text[], text[], text[], integer[], text[]); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.presence_apply(me integer, of_domain text, arrived_users text[], arrived_clients text[], gone_users text[], gone_clients text[], gone_nodes integer[], gone_why text[]) RETURNS TABLE(domain text, seq bigint, at timestamp with time zone, kind text, user_id text, client text, why text, link text)
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
  #variable_conflict use_column
  declare
    now_timeline integer := plenum.presence_timeline();
    last_seq bigint;
    gone record;
    were_deleted boolean[] := '{}';
  begin
    perform pg_advisory_xact_lock(1349281138, hashtext(of_domain));
    perform from plenum.presence_node n where n.number = me and n.timeline = now_timeline for key share;
    if not found then
      raise exception 'this process was taken for dead' using errcode = 'PL001';
    end if;
    select e.seq + case e.timeline when now_timeline then 0 else 1000000000 end into last_seq
    from plenum.presence_event e where e.domain = of_domain order by e.seq desc limit 1;
    for gone in select * from unnest(gone_users, gone_clients, gone_nodes) g (user_id, client, node) loop
      delete from plenum.presence p
      where p.domain = of_domain and p.user_id = gone.user_id and p.client = gone.client
        and p.node = gone.node
        -- What a process has that lives is its own.
        and (gone.node = me or not exists (
          select from plenum.presence_node n where n.number = gone.node and n.timeline = now_timeline));
      were_deleted := array_append(were_deleted, found);
    end loop;
    return query
      with inserted as (
        insert into plenum.presence as known (domain, user_id, client, node)
        select of_domain, a.user_id, a.client, me from unnest(arrived_users, arrived_clients) a (user_id, client)
        on conflict do nothing returning known.user_id, known.client),
      -- All rows of these people: those that stay, that come, and that have gone. OFFSET keeps a lookup from becoming a join.
      known (user_id, client, was_there, is_there, why) as (
        select p.user_id, p.client, true, true, null
        from (select distinct unnest(arrived_users || gone_users) id) u, lateral (
          select * from plenum.presence p where p.domain = of_domain and p.user_id = u.id offset 0) p
        union all
        select i.user_id, i.client, false, true, null from inserted i
        union all
        select g.user_id, g.client, true, false, g.why
        from unnest(gone_users, gone_clients, gone_why, were_deleted) g (user_id, client, why, was_deleted)
        where g.was_deleted),
      changes as (
        select k.user_id, k.client, bool_or(k.is_there) is_online, min(k.why) why from known k
        group by k.user_id, rollup (k.client) having bool_or(k.was_there) <> bool_or(k.is_there)),
      stored as (
        insert into plenum.presence_event (domain, seq, at, kind, user_id, client, why, timeline)
        -- userOnline, clientOnline, clientOffline, userOffline: so nobody is seen with a device while they are offline.
        select of_domain, coalesce(last_seq, 0) + row_number() over (
            order by c.is_online desc, (c.client is null) <> c.is_online, c.user_id, c.client),
          clock_timestamp(),
          case when c.client is null then 'user' else 'client' end || case when c.is_online then 'Online' else 'Offline' end,
          c.user_id, c.client, c.why, now_timeline
        from changes c returning *)
      select s.domain, s.seq, s.at, s.kind, s.user_id, s.client, s.why, null::text from stored s
      where plenum.require_rows('plenum.presence_event', (select count(*) from stored), (select count(*) from changes))
      order by s.seq;
    if cardinality(gone_users) > 0 then
      return query
        delete from plenum.presence_link l
        where l.domain = of_domain and (l.a_user = any(gone_users) or l.b_user = any(gone_users)) and (
          not exists (select from plenum.presence p where p.domain = of_domain and p.user_id = l.a_user
            and l.a_client in ('', p.client) offset 0)
          or not exists (select from plenum.presence p where p.domain = of_domain and p.user_id = l.b_user
            and l.b_client in ('', p.client) offset 0))
        returning of_domain, 0::bigint, now(), null::text, null::text, null::text, null::text, l.token;
    end if;
  end $$;


--
-- Name: presence_connect(text, text, text, text, text, text, text, text, text, integer, integer); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.presence_connect(of_domain text, new_token text, of_a_user text, of_a_client text, of_b_user text, of_b_client text, of_a_query text, of_b_query text, of_asker text, most_people integer, most_between integer) RETURNS text
    LANGUAGE plpgsql
    AS $$
  declare
    found_token text;
  begin
    -- Nobody goes meanwhile.
    perform pg_advisory_xact_lock(1349281138, hashtext(of_domain));
    if not exists (select from plenum.presence p where p.domain = of_domain and p.user_id = of_a_user
        and of_a_client in ('', p.client))
      or not exists (select from plenum.presence p where p.domain = of_domain and p.user_id = of_b_user
        and of_b_client in ('', p.client)) then
      return null;
    end if;
    update plenum.presence_link l set a_query = coalesce(of_a_query, l.a_query), b_query = coalesce(of_b_query, l.b_query),
      asker = case when l.asker = of_asker then of_asker end
    where (l.domain, l.a_user, l.a_client, l.b_user, l.b_client)
      = (of_domain, of_a_user, of_a_client, of_b_user, of_b_client) returning l.token into found_token;
    if found then
      return found_token;
    end if;
    -- People are counted, and not their devices: whoever has many must not use up what another one has for all.
    if (select count(*) from plenum.presence_link l
        where (l.domain, l.a_user, l.b_user) = (of_domain, of_a_user, of_b_user)) >= most_between
      or exists (
        select from (values (of_a_user, of_b_user), (of_b_user, of_a_user)) pair (one, other)
        where (select count(*) from (
          select l.b_user from plenum.presence_link l
          where l.domain = of_domain and l.a_user = one and l.b_user <> other
          union select l.a_user from plenum.presence_link l
          where l.domain = of_domain and l.b_user = one and l.a_user <> other) people) >= most_people)
    then
      return '';
    end if;
    insert into plenum.presence_link (token, domain, a_user, a_client, b_user, b_client, a_query, b_query, asker)
    values (new_token, of_domain, of_a_user, of_a_client, of_b_user, of_b_client,
      coalesce(of_a_query, 'null'), coalesce(of_b_query, 'null'), of_asker);
    return new_token;
  end $$;


--
-- Name: presence_leave(integer, interval); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.presence_leave(me integer, grace interval) RETURNS void
    LANGUAGE plpgsql
    AS $$
  begin
    delete from plenum.presence_node n where n.number = me;
    if found then
      update plenum.presence p set expires_at = now() + grace where p.node = me;
    end if;
  end $$;


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: presence; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.presence (
    domain text NOT NULL COLLATE pg_catalog."C",
    user_id text NOT NULL COLLATE pg_catalog."C",
    client text NOT NULL COLLATE pg_catalog."C",
    node integer NOT NULL,
    since timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone
);


--
-- Name: presence_sweep(integer, interval); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.presence_sweep(me integer, grace interval) RETURNS SETOF plenum.presence
    LANGUAGE plpgsql
    AS $$
  declare
    now_timeline integer := plenum.presence_timeline();
    dead record;
  begin
    update plenum.presence_node n set beat_at = now() where n.number = me and n.timeline = now_timeline;
    if not found then
      raise exception 'this process was taken for dead' using errcode = 'PL001';
    end if;
    -- Locks are lost and had again when the database restarts: hence two beats more.
    for dead in
      delete from plenum.presence_node n
      where n.number <> me and (n.timeline <> now_timeline or n.beat_at < now() - interval '2 seconds' and (
        n.member is null or n.beat_at < now() - interval '15 seconds' or not plenum.node_lives(n.member)))
      returning n.number, n.beat_at, n.timeline
    loop
      -- A statement of its own, which sees what the dead one has written last.
      update plenum.presence p
      set expires_at = case when dead.timeline <> now_timeline then now() + interval '60 seconds'
        else greatest(dead.beat_at + grace + interval '2 seconds', now() + grace - interval '2 seconds') end
      where p.node = dead.number;
    end loop;
    return query select p.* from plenum.presence p where p.expires_at <= now() order by p.expires_at limit 1000;
  end $$;


--
-- Name: presence_timeline(); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.presence_timeline() RETURNS integer
    LANGUAGE plpgsql
    AS $$
  begin
    return ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::integer;
  exception when object_not_in_prerequisite_state or feature_not_supported then
    return 0;
  end $$;


--
-- Name: require_lines(regclass, integer, bigint, bigint, text[]); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.require_lines(log regclass, in_room integer, after bigint, wanted bigint, ids text[]) RETURNS boolean
    LANGUAGE plpgsql
    AS $_$
  declare
    stored bigint;
  begin
    execute format('select count(*) from %s where room = $1 and message_id > $2', log)
      into stored using in_room, after;
    perform plenum.require_rows(log::text, stored, wanted);
    select count(*) into stored from plenum.chat_command where room = in_room and id = any(ids);
    return plenum.require_rows('plenum.chat_command', stored, cardinality(ids));
  end $_$;


--
-- Name: require_owner(text, integer); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.require_owner(room text, claimant integer) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
  begin
    -- It waits for a claim that is under way, and later ones wait for what this transaction reads.
    perform from plenum.room r where r.name = room and r.node = claimant for share;
    if not found then
      raise exception 'another node has this room now' using errcode = 'PL004';
    end if;
    return true;
  end $$;


--
-- Name: require_rows(text, bigint, bigint); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.require_rows(table_name text, stored bigint, wanted bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
  begin
    if stored < wanted then
      raise exception '%: a trigger or policy has left out rows, % of % are stored', table_name, stored, wanted
        using errcode = 'PL003', table = table_name;
    end if;
    return true;
  end $$;


--
-- Name: told_terms(bigint); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.told_terms(meeting bigint) RETURNS jsonb
    LANGUAGE sql STABLE
    AS $$
    select coalesce(jsonb_object_agg(key, jsonb_strip_nulls(value)), '{}')
    from plenum.assembly y left join plenum.long_vote l using (meeting_id), jsonb_each(case when l.phase is null
      then jsonb_build_object('motionDays', y.rules ->> 'motionDays', 'advance', y.rules -> 'advance',
        'proxies', y.rules #> '{mandates,allowed}', 'perHolder', y.rules #> '{mandates,perHolder}', 'guests', y.rules #> '{mandates,guests}')
      else (coalesce(l.terms, '{"names":"shown"}') - 'preset') || jsonb_build_object('castingVoteOnly', y.rules -> 'castingVoteOnly') end)
    where meeting_id = meeting and value not in ('null', 'false', '0')
  $$;


--
-- Name: voting_age(bigint); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.voting_age(meeting bigint) RETURNS integer
    LANGUAGE sql STABLE
    AS $$
    select (rules ->> 'votingAge')::int from plenum.assembly where meeting_id = meeting
  $$;


--
-- Name: watch_site_tables(); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.watch_site_tables() RETURNS void
    LANGUAGE plpgsql
    AS $$
  begin
    perform plenum.watch_table('membership_member', '{user_id}', '{paiduntil}', '{update}');
    perform plenum.watch_table('membership_meeting', '{id}', '{meetingtype,state,botname}');
    perform plenum.watch_table('membership_meeting_meetingadmins', '{meeting_id,member_id}', '{id}');
    perform plenum.watch_table('membership_meeting_members', '{meeting_id,member_id}', '{id}');
  end $$;


--
-- Name: watch_table(regclass, text[], text[], text[]); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.watch_table(watched regclass, keys text[], left_out text[] DEFAULT '{}'::text[], events text[] DEFAULT '{insert,update,delete}'::text[]) RETURNS void
    LANGUAGE plpgsql
    AS $_$
  declare
    event text;
  begin
    foreach event in array events loop
      execute format($watch$
        drop trigger if exists note_%1$s on %2$s;
        create trigger note_%1$s after %1$s on %2$s referencing %3$s %4$s for each statement
        when (current_setting('plenum.activity', true) <> '') execute function plenum.note_changes(%5$L, %6$L) $watch$,
        event, watched, case when event <> 'insert' then 'old table rows_before' end,
        case when event <> 'delete' then 'new table rows_after' end, keys, left_out);
    end loop;
  end $_$;


--
-- Name: without_text(jsonb, text); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.without_text(whole jsonb, gone text) RETURNS jsonb
    LANGUAGE plpgsql IMMUTABLE
    AS $$
  begin
    return case jsonb_typeof(whole)
      when 'object' then (select coalesce(jsonb_object_agg(key, plenum.without_text(value, gone)), '{}') from jsonb_each(whole))
      when 'array' then (select coalesce(jsonb_agg(plenum.without_text(value, gone)), '[]') from jsonb_array_elements(whole))
      else case when whole = to_jsonb(gone) then '"..."' else whole end end;
  end $$;


--
-- Name: acme; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.acme (
    name text NOT NULL,
    body text NOT NULL
);


--
-- Name: act; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.act (
    meeting_id bigint NOT NULL,
    id bigint NOT NULL,
    act jsonb NOT NULL,
    done_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: act_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.act ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.act_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: activity; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.activity (
    id bigint NOT NULL,
    done_at timestamp with time zone DEFAULT now() NOT NULL,
    actor_type text NOT NULL,
    actor text NOT NULL,
    act text NOT NULL,
    meeting bigint,
    title text,
    of_group integer,
    member bigint,
    name text,
    reason text,
    changes integer DEFAULT 0 NOT NULL,
    told integer DEFAULT 0 NOT NULL,
    untold integer DEFAULT 0 NOT NULL,
    actor_id bigint
);


--
-- Name: activity_change; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.activity_change (
    activity_id bigint NOT NULL,
    subject text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    label text,
    meeting bigint,
    member bigint,
    before jsonb,
    after jsonb
);


--
-- Name: activity_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.activity ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.activity_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: advance_form; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.advance_form (
    meeting_id bigint NOT NULL,
    code text NOT NULL,
    printed jsonb,
    printed_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: advance_question; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.advance_question (
    meeting_id bigint NOT NULL,
    version text NOT NULL,
    asked jsonb NOT NULL
);


--
-- Name: api_request; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.api_request (
    key text NOT NULL,
    body_hash text NOT NULL,
    meeting integer NOT NULL,
    mailed integer NOT NULL
);


--
-- Name: api_token; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.api_token (
    id integer NOT NULL,
    name text NOT NULL,
    hash text NOT NULL,
    may_write boolean NOT NULL,
    organiser_id integer,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    used_at timestamp with time zone,
    reads_groups boolean DEFAULT true NOT NULL,
    reads_members boolean DEFAULT false NOT NULL
);


--
-- Name: api_token_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.api_token ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.api_token_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: apology; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.apology (
    meeting_id bigint NOT NULL,
    member_id bigint NOT NULL,
    sent_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: assembly; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.assembly (
    meeting_id bigint NOT NULL,
    rules jsonb NOT NULL,
    changed_by bigint NOT NULL,
    changed_at timestamp with time zone DEFAULT now() NOT NULL,
    roll_fixed_at timestamp with time zone,
    quorate boolean,
    opening jsonb,
    closing text,
    record_after bigint DEFAULT 0 NOT NULL,
    opened_agenda jsonb
);


--
-- Name: association; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.association (
    one boolean DEFAULT true NOT NULL,
    name text DEFAULT ''::text NOT NULL,
    language text DEFAULT 'en'::text NOT NULL,
    zone text,
    url text,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    mails_only boolean DEFAULT false NOT NULL,
    privacy text DEFAULT ''::text NOT NULL,
    imprint text DEFAULT ''::text NOT NULL,
    postal_address text DEFAULT ''::text NOT NULL,
    CONSTRAINT association_one_check CHECK (one)
);


--
-- Name: attachment; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.attachment (
    id integer NOT NULL,
    meeting_id bigint NOT NULL,
    item_id integer,
    name text NOT NULL,
    sha256 text CONSTRAINT attachment_body_not_null NOT NULL,
    added_at timestamp with time zone DEFAULT now() NOT NULL,
    bytes integer NOT NULL,
    is_late boolean DEFAULT false NOT NULL,
    is_filed_later boolean DEFAULT false NOT NULL
);


--
-- Name: attachment_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.attachment ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.attachment_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: attachment_piece; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.attachment_piece (
    attachment_id integer NOT NULL,
    start integer NOT NULL,
    body bytea NOT NULL
);
ALTER TABLE ONLY plenum.attachment_piece ALTER COLUMN body SET STORAGE EXTERNAL;


--
-- Name: attendance; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.attendance (
    meeting_id bigint NOT NULL,
    member_id bigint NOT NULL,
    entered_at timestamp with time zone DEFAULT now() NOT NULL,
    left_at timestamp with time zone,
    attended_at timestamp with time zone,
    acted_at timestamp with time zone
);


--
-- Name: ballot; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.ballot (
    poll_id integer NOT NULL,
    hash bytea NOT NULL,
    body bytea NOT NULL,
    stamp bytea NOT NULL
);


--
-- Name: ballot_key; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.ballot_key (
    poll_id integer NOT NULL,
    public_key bytea NOT NULL,
    private_key bytea,
    stamp_public bytea NOT NULL,
    stamp_private bytea
);


--
-- Name: ban; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.ban (
    meeting_id bigint NOT NULL,
    member_id bigint NOT NULL,
    banned_by bigint NOT NULL,
    banned_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: booth; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.booth (
    meeting_id bigint NOT NULL,
    key_hash text NOT NULL
);


--
-- Name: booth_visit; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.booth_visit (
    id integer NOT NULL,
    meeting_id bigint NOT NULL,
    poll_id integer NOT NULL,
    member_id bigint NOT NULL,
    opened_by bigint NOT NULL,
    closed boolean DEFAULT false NOT NULL
);


--
-- Name: booth_visit_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.booth_visit ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.booth_visit_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: candidacy; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.candidacy (
    meeting_id bigint NOT NULL,
    member_id bigint NOT NULL,
    item_id integer NOT NULL,
    changed_at timestamp with time zone NOT NULL
);


--
-- Name: chat_command; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.chat_command (
    room integer NOT NULL,
    id text NOT NULL,
    done_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: check_in; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.check_in (
    meeting_id bigint NOT NULL,
    member_id bigint NOT NULL,
    way text NOT NULL,
    checked_by bigint NOT NULL,
    came timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    went timestamp with time zone,
    undone_by bigint,
    undone_before bigint,
    CONSTRAINT check_in_way_check CHECK ((way = ANY (ARRAY['device'::text, 'paper'::text, 'booth'::text])))
);


--
-- Name: circumstances; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.circumstances (
    meeting_id bigint NOT NULL,
    facts jsonb NOT NULL
);


--
-- Name: cluster; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.cluster (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    secret bytea DEFAULT (uuid_send(gen_random_uuid()) || uuid_send(gen_random_uuid())) NOT NULL
);


--
-- Name: code_tries; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.code_tries (
    one boolean DEFAULT true NOT NULL,
    minute timestamp with time zone NOT NULL,
    tries integer NOT NULL,
    CONSTRAINT code_tries_one_check CHECK (one)
);


--
-- Name: command; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.command (
    meeting_id bigint NOT NULL,
    member_id bigint NOT NULL,
    id text NOT NULL,
    done_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: comment; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.comment (
    id bigint NOT NULL,
    meeting_id bigint NOT NULL,
    member_id bigint,
    name text NOT NULL,
    is_officer boolean NOT NULL,
    text text NOT NULL,
    tag text,
    hidden jsonb,
    written_at timestamp with time zone DEFAULT now() NOT NULL,
    mail_at timestamp with time zone NOT NULL
);


--
-- Name: comment_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.comment ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.comment_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: count_demand; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.count_demand (
    id integer NOT NULL,
    meeting_id bigint NOT NULL,
    poll_id integer NOT NULL,
    member_id bigint,
    name text NOT NULL,
    recorded_by text,
    demanded_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: count_demand_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.count_demand ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.count_demand_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: decision; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.decision (
    meeting_id bigint NOT NULL,
    version integer NOT NULL,
    place integer NOT NULL,
    decided_at timestamp with time zone NOT NULL,
    day date NOT NULL,
    subject text NOT NULL,
    wording text NOT NULL,
    verdict text NOT NULL,
    score text NOT NULL,
    result jsonb NOT NULL,
    is_corrected boolean NOT NULL,
    words tsvector NOT NULL,
    figures jsonb,
    worded jsonb
);


--
-- Name: delivery; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.delivery (
    meeting_id bigint NOT NULL,
    member_id integer NOT NULL,
    version integer NOT NULL,
    way text NOT NULL,
    address text DEFAULT ''::text NOT NULL,
    sent_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT delivery_way_check CHECK ((way = ANY (ARRAY['mail'::text, 'letter'::text, 'link'::text])))
);


--
-- Name: details; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.details (
    meeting_id bigint NOT NULL,
    association text DEFAULT ''::text NOT NULL,
    kind text DEFAULT ''::text NOT NULL,
    place text DEFAULT ''::text NOT NULL,
    timezone text DEFAULT ''::text NOT NULL,
    call_url text DEFAULT ''::text NOT NULL,
    register text DEFAULT ''::text NOT NULL,
    convened jsonb,
    unseen text[] DEFAULT '{}'::text[] NOT NULL,
    at_table boolean DEFAULT false NOT NULL,
    typed_up_by text,
    CONSTRAINT details_call_url_check CHECK (((call_url = ''::text) OR (call_url ~* '^https?://'::text)))
);


--
-- Name: document; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.document (
    number bigint NOT NULL,
    id text NOT NULL,
    length bigint NOT NULL,
    accessed_at timestamp with time zone DEFAULT now() NOT NULL,
    quota_bytes bigint
)
WITH (fillfactor='80');


--
-- Name: document_key; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.document_key (
    document bigint NOT NULL,
    name bytea NOT NULL,
    value bytea NOT NULL,
    version bigint NOT NULL
);


--
-- Name: document_number_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.document ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.document_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: document_part; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.document_part (
    document bigint NOT NULL,
    at bigint NOT NULL,
    data bytea NOT NULL
);
ALTER TABLE ONLY plenum.document_part ALTER COLUMN data SET STORAGE EXTERNAL;


--
-- Name: document_session; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.document_session (
    document bigint NOT NULL,
    due_at timestamp with time zone,
    failures integer DEFAULT 0 NOT NULL
);


--
-- Name: document_token; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.document_token (
    hash text NOT NULL,
    document text NOT NULL,
    user_id text NOT NULL,
    permissions text NOT NULL,
    expires_at timestamp with time zone NOT NULL
);


--
-- Name: document_user; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.document_user (
    id text NOT NULL,
    permissions text NOT NULL,
    changed_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: elected; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.elected (
    meeting_id bigint NOT NULL,
    item_id integer NOT NULL,
    name text NOT NULL,
    born_on date,
    residence text NOT NULL
);


--
-- Name: election; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.election (
    meeting_id bigint NOT NULL,
    stage text NOT NULL,
    group_name text DEFAULT 'Ed25519'::text NOT NULL,
    tellers integer NOT NULL,
    threshold integer NOT NULL,
    attempt integer DEFAULT 1 NOT NULL,
    description text,
    fingerprint text,
    seconds bigint,
    server_key text,
    is_ranked boolean DEFAULT false NOT NULL,
    per_paper numeric,
    result text,
    codes text[],
    lot uuid DEFAULT gen_random_uuid() NOT NULL,
    uuid text,
    trustee text,
    statement text,
    setup_code text,
    basis text,
    trustees text,
    has_proofs boolean DEFAULT false NOT NULL,
    tally_event text,
    server_proofs text,
    round text,
    round_due timestamp with time zone,
    remind_at timestamp with time zone,
    reminders integer DEFAULT 0 NOT NULL,
    watched_at timestamp with time zone DEFAULT '-infinity'::timestamp with time zone NOT NULL,
    CONSTRAINT election_stage_check CHECK ((stage = ANY (ARRAY['keys'::text, 'ready'::text, 'voting'::text, 'tallying'::text, 'shuffling'::text, 'decrypting'::text, 'finishing'::text, 'done'::text, 'abandoned'::text])))
);


--
-- Name: election_credential; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.election_credential (
    meeting_id bigint NOT NULL,
    credential text NOT NULL,
    secret text,
    shares numeric,
    member_id bigint,
    code text,
    cast_at timestamp with time zone,
    ballots integer DEFAULT 0 NOT NULL
);


--
-- Name: election_event; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.election_event (
    meeting_id bigint NOT NULL,
    height integer NOT NULL,
    hash text NOT NULL,
    code text,
    bytes bytea NOT NULL
);


--
-- Name: election_teller; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.election_teller (
    meeting_id bigint NOT NULL,
    place integer NOT NULL,
    member_id bigint NOT NULL,
    certificate text,
    polynomial text,
    output text,
    shuffle text,
    decryption text,
    signs boolean DEFAULT false NOT NULL,
    setup text,
    tally text,
    shuffle_proof text,
    decryption_proof text,
    refusal text
);


--
-- Name: elector; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.elector (
    poll_id integer NOT NULL,
    member_id bigint NOT NULL,
    holder_id bigint,
    barred boolean DEFAULT false NOT NULL
);


--
-- Name: erased_meeting; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.erased_meeting (
    meeting bigint NOT NULL,
    title text NOT NULL,
    decided_at timestamp with time zone NOT NULL,
    day date NOT NULL,
    code text,
    erased_by text,
    body text,
    of_group integer,
    is_of_all boolean NOT NULL,
    is_shared boolean NOT NULL,
    readers integer[] NOT NULL,
    words tsvector NOT NULL
);


--
-- Name: erased_run_off; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.erased_run_off (
    meeting bigint NOT NULL,
    run_off_of bigint NOT NULL,
    title text NOT NULL,
    code text NOT NULL,
    contests jsonb NOT NULL,
    winners jsonb NOT NULL,
    repeated_in bigint
);


--
-- Name: floor; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.floor (
    meeting_id bigint NOT NULL,
    open boolean DEFAULT true NOT NULL,
    question text
);


--
-- Name: form_request; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.form_request (
    id text NOT NULL,
    made integer,
    meeting_id bigint,
    member_id bigint,
    done_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: former_identity; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.former_identity (
    subject text NOT NULL,
    issuer text NOT NULL,
    member_id integer NOT NULL,
    ended_at timestamp with time zone NOT NULL
);


--
-- Name: group_member; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.group_member (
    group_id integer NOT NULL,
    member_id integer NOT NULL
);


--
-- Name: guest; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.guest (
    meeting_id bigint NOT NULL,
    member_id bigint NOT NULL,
    name text NOT NULL
);


--
-- Name: hand; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.hand (
    meeting_id bigint NOT NULL,
    member_id bigint NOT NULL,
    yes boolean NOT NULL
);


--
-- Name: home_pass; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.home_pass (
    hash text NOT NULL,
    identity_id uuid NOT NULL,
    expires_at timestamp with time zone NOT NULL
);


--
-- Name: identity; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.identity (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    issuer text NOT NULL,
    subject text NOT NULL,
    member_id integer,
    organiser_id integer,
    way text NOT NULL,
    bound_on date DEFAULT CURRENT_DATE NOT NULL,
    client text,
    claim text,
    shown_as text NOT NULL,
    CONSTRAINT identity_check CHECK ((num_nonnulls(member_id, organiser_id) = 1)),
    CONSTRAINT identity_way_check CHECK ((way = ANY (ARRAY['account'::text, 'address'::text, 'connected'::text])))
);


--
-- Name: import_column; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.import_column (
    heading text NOT NULL,
    choice jsonb NOT NULL,
    used_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: import_left_out; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.import_left_out (
    checksum bigint NOT NULL,
    is_caption boolean NOT NULL
);


--
-- Name: import_notice; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.import_notice (
    kind text NOT NULL,
    since timestamp with time zone DEFAULT now() NOT NULL,
    reason text DEFAULT ''::text NOT NULL,
    members bigint[] DEFAULT '{}'::bigint[] NOT NULL
);


--
-- Name: inherited_group; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.inherited_group (
    meeting_id bigint NOT NULL,
    group_id integer NOT NULL
);


--
-- Name: invitation; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.invitation (
    key_id integer NOT NULL,
    meeting_id bigint NOT NULL,
    member_id integer NOT NULL,
    code text,
    exported_at timestamp with time zone,
    printed_at timestamp with time zone,
    used_at timestamp with time zone,
    sent_at timestamp with time zone,
    sent_to text,
    due_at timestamp with time zone,
    claim uuid,
    is_reminder boolean DEFAULT false NOT NULL,
    tries integer DEFAULT 0 NOT NULL,
    refusal text,
    address text,
    is_private boolean DEFAULT false NOT NULL,
    unconfirmed integer DEFAULT 0 NOT NULL,
    blocked_at timestamp with time zone,
    occasion text,
    minutes_sent integer,
    by_sign_in boolean DEFAULT false NOT NULL,
    minutes_first_sent_at timestamp with time zone,
    CONSTRAINT invitation_occasion_check CHECK ((occasion = ANY (ARRAY['change'::text, 'minutes'::text])))
);


--
-- Name: invited_guest; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.invited_guest (
    member_id integer NOT NULL,
    meeting_id bigint NOT NULL,
    email text
);


--
-- Name: item; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.item (
    meeting_id bigint NOT NULL,
    id integer NOT NULL,
    "position" integer NOT NULL,
    label text NOT NULL,
    kind text NOT NULL,
    parent_id integer,
    title text NOT NULL,
    text text DEFAULT ''::text NOT NULL,
    mover text DEFAULT ''::text NOT NULL,
    proposed_by bigint,
    proposed boolean DEFAULT false NOT NULL,
    draft jsonb,
    state text DEFAULT 'planned'::text NOT NULL,
    started_at timestamp with time zone,
    ended_at timestamp with time zone,
    notes text DEFAULT ''::text NOT NULL,
    whole_at timestamp with time zone DEFAULT now() NOT NULL,
    candidates jsonb DEFAULT '[]'::jsonb NOT NULL,
    moved_text text,
    original_text text,
    nominations_closed boolean,
    withdrawals jsonb,
    vote_id bigint,
    seconder text,
    approves bigint,
    moved_title text,
    is_task boolean,
    follow_up jsonb,
    followed_up_at timestamp with time zone,
    origin jsonb,
    relation text,
    separately boolean,
    CONSTRAINT item_kind_check CHECK ((kind = ANY (ARRAY['report'::text, 'motion'::text, 'amendment'::text, 'election'::text, 'other'::text]))),
    CONSTRAINT item_relation_check CHECK ((relation = ANY (ARRAY['clause'::text, 'rival'::text, 'independent'::text]))),
    CONSTRAINT item_state_check CHECK ((state = ANY (ARRAY['planned'::text, 'now'::text, 'done'::text, 'withdrawn'::text, 'postponed'::text])))
);


--
-- Name: item_act; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.item_act (
    meeting_id bigint NOT NULL,
    item_id integer NOT NULL,
    id bigint NOT NULL,
    member_id bigint,
    act jsonb NOT NULL,
    acted_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: item_act_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.item_act ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.item_act_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: lease; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.lease (
    door text NOT NULL,
    epoch bigint NOT NULL
);


--
-- Name: line; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.line (
    meeting_id bigint NOT NULL,
    line_id bigint NOT NULL,
    code text NOT NULL,
    "values" json NOT NULL
);


--
-- Name: link_log; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.link_log (
    id bigint NOT NULL,
    action text NOT NULL,
    meeting_id bigint,
    member_id bigint,
    organiser text,
    done_at timestamp with time zone DEFAULT now() NOT NULL,
    members integer
);


--
-- Name: link_log_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.link_log ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.link_log_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: link_log_said; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.link_log_said (
    meeting_id bigint NOT NULL,
    entry_id bigint NOT NULL
);


--
-- Name: link_request; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.link_request (
    id bigint NOT NULL,
    address text NOT NULL,
    caller text NOT NULL,
    asked_at timestamp with time zone DEFAULT now() NOT NULL,
    is_answered boolean DEFAULT false NOT NULL,
    is_organisers boolean DEFAULT false NOT NULL
);


--
-- Name: link_request_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.link_request ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.link_request_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: list_link; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.list_link (
    hash text NOT NULL,
    member_id integer NOT NULL,
    address text NOT NULL,
    expires_at timestamp with time zone NOT NULL
);


--
-- Name: lockout; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.lockout (
    member_id integer,
    organiser_id integer,
    account text NOT NULL,
    cause text NOT NULL,
    noted_on date DEFAULT CURRENT_DATE NOT NULL,
    CONSTRAINT lockout_check CHECK ((num_nonnulls(member_id, organiser_id) = 1))
);


--
-- Name: long_backlog; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.long_backlog (
    node uuid NOT NULL,
    oldest_at timestamp with time zone NOT NULL,
    seen_at timestamp with time zone NOT NULL
);


--
-- Name: long_clock; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.long_clock (
    one boolean DEFAULT true NOT NULL,
    seen_at timestamp with time zone NOT NULL,
    CONSTRAINT long_clock_one_check CHECK (one)
);


--
-- Name: long_form; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.long_form (
    meeting_id bigint NOT NULL,
    code text NOT NULL,
    versions jsonb NOT NULL
);


--
-- Name: long_incident; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.long_incident (
    id bigint NOT NULL,
    meeting_id bigint NOT NULL,
    happened_at timestamp with time zone DEFAULT now() NOT NULL,
    incident jsonb NOT NULL,
    ids jsonb
);


--
-- Name: long_incident_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.long_incident ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.long_incident_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: long_vote; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.long_vote (
    meeting_id bigint NOT NULL,
    phase text DEFAULT 'draft'::text NOT NULL,
    until timestamp with time zone NOT NULL,
    nominations_until timestamp with time zone,
    text text DEFAULT ''::text NOT NULL,
    terms jsonb,
    planned_at timestamp with time zone DEFAULT now() NOT NULL,
    has_news boolean DEFAULT false NOT NULL,
    opened_at timestamp with time zone,
    closed_at timestamp with time zone,
    ending text,
    secret jsonb,
    chair_id bigint,
    in_charge bigint[],
    held_until timestamp with time zone,
    seat_lot uuid DEFAULT gen_random_uuid() NOT NULL,
    run_off_of bigint,
    made_as text,
    CONSTRAINT long_vote_ending_check CHECK ((ending = ANY (ARRAY['time'::text, 'decided'::text, 'calledOff'::text]))),
    CONSTRAINT long_vote_made_as_check CHECK ((made_as = ANY (ARRAY['board'::text, 'members'::text, 'election'::text]))),
    CONSTRAINT long_vote_phase_check CHECK ((phase = ANY (ARRAY['draft'::text, 'waiting'::text, 'open'::text, 'collecting'::text, 'interrupted'::text, 'counting'::text, 'counted'::text, 'over'::text])))
);


--
-- Name: mail_refusal; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.mail_refusal (
    queue text NOT NULL,
    id bigint NOT NULL,
    key_id integer,
    address integer NOT NULL,
    pattern text NOT NULL
);


--
-- Name: mail_sent; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.mail_sent (
    claim uuid NOT NULL,
    sent_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: mail_server; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.mail_server (
    one boolean DEFAULT true NOT NULL,
    sender text NOT NULL,
    host text NOT NULL,
    port integer NOT NULL,
    security text NOT NULL,
    username text NOT NULL,
    password text NOT NULL,
    per_hour integer NOT NULL,
    next_at timestamp with time zone DEFAULT now() NOT NULL,
    trouble jsonb,
    warn_at timestamp with time zone,
    lane integer DEFAULT 0 NOT NULL,
    per_day integer,
    limited_at timestamp with time zone,
    doubted integer[] DEFAULT '{}'::integer[] NOT NULL,
    offsite_warn_at timestamp with time zone,
    CONSTRAINT mail_server_one_check CHECK (one),
    CONSTRAINT mail_server_per_day_check CHECK ((per_day > 0)),
    CONSTRAINT mail_server_per_hour_check CHECK ((per_hour > 0)),
    CONSTRAINT mail_server_security_check CHECK ((security = ANY (ARRAY['starttls'::text, 'tls'::text, 'none'::text])))
);


--
-- Name: mandate; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.mandate (
    id bigint NOT NULL,
    meeting_id bigint NOT NULL,
    principal_id bigint NOT NULL,
    holder_id bigint NOT NULL,
    source text NOT NULL,
    note text,
    granted_by bigint NOT NULL,
    granted_at timestamp with time zone DEFAULT now() NOT NULL,
    ended_by bigint,
    ended_at timestamp with time zone,
    unsaid boolean DEFAULT false NOT NULL,
    told_void boolean DEFAULT false NOT NULL,
    to_chair boolean DEFAULT false NOT NULL,
    is_exception boolean DEFAULT false NOT NULL,
    is_resting boolean DEFAULT false NOT NULL,
    CONSTRAINT mandate_source_check CHECK ((source = ANY (ARRAY['self'::text, 'chair'::text, 'operator'::text])))
);


--
-- Name: mandate_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.mandate ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.mandate_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: meeting_group; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.meeting_group (
    meeting_id bigint NOT NULL,
    group_id integer,
    name text NOT NULL
);


--
-- Name: member; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.member (
    member_id integer NOT NULL,
    number text,
    email text,
    entitled boolean DEFAULT true NOT NULL,
    left_on date,
    weight numeric(18,6) DEFAULT 1 NOT NULL,
    is_unlisted boolean DEFAULT false NOT NULL,
    born_on date,
    street text,
    postcode text,
    town text,
    country text,
    is_voteless boolean DEFAULT false NOT NULL,
    joined_on date,
    legacy_joined_on date,
    account text,
    CONSTRAINT member_weight_check CHECK ((weight >= (0)::numeric))
);


--
-- Name: member_group; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.member_group (
    id integer NOT NULL,
    name text NOT NULL,
    listed_as text,
    is_board boolean DEFAULT false NOT NULL
);


--
-- Name: member_group_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.member_group ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.member_group_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: migration; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.migration (
    version integer NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: minutes; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.minutes (
    meeting_id bigint NOT NULL,
    version integer NOT NULL,
    line_id bigint NOT NULL,
    facts text NOT NULL,
    key text,
    signature text,
    made_at timestamp with time zone DEFAULT now() NOT NULL,
    is_listed boolean DEFAULT false NOT NULL,
    rewording text,
    was_approved_in_full boolean DEFAULT false NOT NULL,
    rereading text,
    CONSTRAINT minutes_rereading_check CHECK ((rereading = ANY (ARRAY['possible'::text, 'found'::text]))),
    CONSTRAINT minutes_rewording_check CHECK ((rewording = ANY (ARRAY['possible'::text, 'found'::text])))
);


--
-- Name: minutes_note; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.minutes_note (
    id bigint NOT NULL,
    meeting_id bigint NOT NULL,
    version integer NOT NULL,
    kind text NOT NULL,
    member_id bigint NOT NULL,
    name text NOT NULL,
    text text NOT NULL,
    key text,
    signature text,
    added text NOT NULL,
    written jsonb,
    made_at timestamp with time zone DEFAULT clock_timestamp(),
    CONSTRAINT minutes_note_kind_check CHECK ((kind = ANY (ARRAY['correction'::text, 'approval'::text, 'writeup'::text, 'supplement'::text])))
);


--
-- Name: minutes_note_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.minutes_note ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.minutes_note_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: minutes_pass; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.minutes_pass (
    hash text NOT NULL,
    meeting_id bigint NOT NULL,
    expires_at timestamp with time zone NOT NULL
);


--
-- Name: namesake; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.namesake (
    member_id integer NOT NULL,
    other_id integer NOT NULL
);


--
-- Name: node; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.node (
    number integer NOT NULL,
    name text NOT NULL,
    started_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: node_number_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.node ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.node_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: notice; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.notice (
    meeting_id bigint NOT NULL,
    version integer NOT NULL,
    told jsonb NOT NULL,
    uid text
);


--
-- Name: office; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.office (
    meeting_id bigint NOT NULL,
    member_id bigint NOT NULL,
    name text NOT NULL,
    role text NOT NULL,
    appointed_by bigint NOT NULL,
    from_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    to_at timestamp with time zone,
    replaced jsonb,
    CONSTRAINT office_role_check CHECK ((role = ANY (ARRAY['chair'::text, 'secretary'::text, 'teller'::text, 'checker'::text, 'usher'::text, 'signer'::text])))
);


--
-- Name: offsite; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.offsite (
    one boolean DEFAULT true NOT NULL,
    url text NOT NULL,
    region text,
    login text NOT NULL,
    password text NOT NULL,
    recipient text NOT NULL,
    copied_at timestamp with time zone,
    activity text,
    next_at timestamp with time zone DEFAULT now() NOT NULL,
    failure text,
    milestone text,
    inventory jsonb DEFAULT '{}'::jsonb NOT NULL,
    CONSTRAINT offsite_one_check CHECK (one)
);


--
-- Name: operator_link; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.operator_link (
    hash text NOT NULL,
    expires_at timestamp with time zone NOT NULL
);


--
-- Name: organiser; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.organiser (
    id integer NOT NULL,
    name text NOT NULL,
    link_hash text NOT NULL,
    linked_at timestamp with time zone DEFAULT now() NOT NULL,
    email text,
    role text DEFAULT 'administrator'::text NOT NULL,
    group_id integer,
    seen_activity bigint DEFAULT 0 NOT NULL,
    account text,
    CONSTRAINT organiser_role_check CHECK ((role = ANY (ARRAY['administrator'::text, 'organiser'::text, 'groupOrganiser'::text])))
);


--
-- Name: organiser_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.organiser ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.organiser_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: organiser_link; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.organiser_link (
    hash text CONSTRAINT organiser_link_hash_not_null1 NOT NULL,
    organiser_id integer NOT NULL,
    address text NOT NULL,
    expires_at timestamp with time zone NOT NULL
);


--
-- Name: organiser_session; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.organiser_session (
    hash text NOT NULL,
    organiser_id integer NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    by_sign_in boolean DEFAULT false NOT NULL
);


--
-- Name: paper; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.paper (
    poll_id integer NOT NULL,
    member_id bigint NOT NULL,
    drawn_by bigint NOT NULL,
    blinded bytea NOT NULL,
    signed bytea NOT NULL,
    countersigned jsonb
);


--
-- Name: poll; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.poll (
    id integer NOT NULL,
    meeting_id bigint NOT NULL,
    question text NOT NULL,
    answers text[] NOT NULL,
    opened_by bigint NOT NULL,
    opened_at timestamp with time zone DEFAULT now() NOT NULL,
    closes_at timestamp with time zone NOT NULL,
    ended_at timestamp with time zone,
    ending text,
    present integer,
    number integer,
    kind text DEFAULT 'plain'::text NOT NULL,
    mode text DEFAULT 'named'::text NOT NULL,
    roles text[],
    majority jsonb,
    repeats integer,
    census jsonb,
    outcome jsonb,
    urn_opened_at timestamp with time zone,
    item_id integer,
    election jsonb,
    seal text,
    urn_closed_at timestamp with time zone,
    signers jsonb,
    last_call boolean DEFAULT false NOT NULL,
    standing jsonb,
    superseded jsonb DEFAULT '[]'::jsonb NOT NULL,
    minutes integer,
    manner text,
    hall jsonb,
    bloc text[],
    office jsonb,
    annulled jsonb,
    totals jsonb,
    held jsonb,
    advance jsonb,
    text text,
    wordings text[],
    items integer[],
    declared jsonb,
    demands_closed_at timestamp with time zone,
    hall_totals boolean,
    purpose text,
    subjects jsonb,
    correction text,
    CONSTRAINT poll_check CHECK (((ended_at IS NULL) = (ending IS NULL))),
    CONSTRAINT poll_ending_check CHECK ((ending = ANY (ARRAY['voted'::text, 'time'::text, 'ended'::text, 'finished'::text, 'aborted'::text]))),
    CONSTRAINT poll_kind_check CHECK ((kind = ANY (ARRAY['plain'::text, 'motion'::text, 'choice'::text, 'election'::text]))),
    CONSTRAINT poll_manner_check CHECK ((manner = ANY (ARRAY['hands'::text, 'paper'::text, 'assent'::text, 'declared'::text]))),
    CONSTRAINT poll_mode_check CHECK ((mode = ANY (ARRAY['named'::text, 'hidden'::text, 'secret'::text]))),
    CONSTRAINT poll_purpose_check CHECK ((purpose = ANY (ARRAY['motion'::text, 'clause'::text, 'amendment'::text, 'choice'::text, 'side'::text]))),
    CONSTRAINT poll_seal_check CHECK ((seal = 'tellers'::text))
);


--
-- Name: poll_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.poll ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.poll_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: post; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.post (
    id bigint NOT NULL,
    meeting_id bigint,
    member_id integer,
    kind text NOT NULL,
    occurrence text,
    details jsonb NOT NULL,
    is_bulk boolean DEFAULT false NOT NULL,
    due_at timestamp with time zone,
    claim uuid,
    tries integer DEFAULT 0 NOT NULL,
    unconfirmed integer DEFAULT 0 NOT NULL,
    blocked_at timestamp with time zone,
    refusal text,
    sent_at timestamp with time zone,
    organiser_id integer
);


--
-- Name: post_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.post ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.post_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: postal_count; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.postal_count (
    meeting_id bigint NOT NULL,
    version integer NOT NULL,
    envelopes integer NOT NULL,
    counts jsonb,
    entered_by text NOT NULL,
    entered_by_chair bigint,
    is_confirmed boolean DEFAULT false NOT NULL,
    is_shared boolean DEFAULT false NOT NULL
);


--
-- Name: postal_slip; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.postal_slip (
    meeting_id bigint NOT NULL,
    member_id bigint NOT NULL,
    is_opened boolean DEFAULT false NOT NULL
);


--
-- Name: presence_cutoff; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.presence_cutoff (
    domain text NOT NULL COLLATE pg_catalog."C",
    user_id text NOT NULL COLLATE pg_catalog."C",
    client text NOT NULL COLLATE pg_catalog."C",
    at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: presence_event; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.presence_event (
    domain text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    at timestamp with time zone NOT NULL,
    kind text NOT NULL,
    user_id text NOT NULL COLLATE pg_catalog."C",
    client text COLLATE pg_catalog."C",
    why text,
    timeline integer DEFAULT plenum.presence_timeline() NOT NULL
);


--
-- Name: presence_link; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.presence_link (
    token text NOT NULL,
    domain text NOT NULL COLLATE pg_catalog."C",
    a_user text NOT NULL COLLATE pg_catalog."C",
    a_client text NOT NULL COLLATE pg_catalog."C",
    b_user text NOT NULL COLLATE pg_catalog."C",
    b_client text NOT NULL COLLATE pg_catalog."C",
    a_query text NOT NULL,
    b_query text NOT NULL,
    asker text,
    CONSTRAINT presence_link_check CHECK ((ROW(a_user, a_client) < ROW(b_user, b_client)))
);


--
-- Name: presence_node; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.presence_node (
    number integer NOT NULL,
    member integer,
    beat_at timestamp with time zone DEFAULT now() NOT NULL,
    timeline integer DEFAULT plenum.presence_timeline() NOT NULL
)
WITH (fillfactor='50');


--
-- Name: presence_node_number_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.presence_node ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.presence_node_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: presence_posted; Type: TABLE; Schema: plenum; Owner: -
--

CREATE UNLOGGED TABLE plenum.presence_posted (
    name bytea NOT NULL,
    sealed text NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: presence_reader; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.presence_reader (
    domain text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    holder text,
    held_until timestamp with time zone
);


--
-- Name: presence_session; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.presence_session (
    id bigint NOT NULL,
    domain text NOT NULL COLLATE pg_catalog."C",
    user_id text NOT NULL COLLATE pg_catalog."C",
    client text NOT NULL COLLATE pg_catalog."C",
    hash text NOT NULL,
    domestic_hash text NOT NULL,
    old_hash text,
    old_domestic_hash text,
    salt text,
    remember boolean NOT NULL,
    login_at timestamp with time zone DEFAULT now() NOT NULL,
    renewed_at timestamp with time zone DEFAULT now() NOT NULL,
    active_at timestamp with time zone DEFAULT now() NOT NULL,
    ended_at timestamp with time zone
);


--
-- Name: presence_session_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.presence_session ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.presence_session_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: provider; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.provider (
    one boolean DEFAULT true NOT NULL,
    issuer text NOT NULL,
    label text NOT NULL,
    claim text NOT NULL,
    is_only_way boolean NOT NULL,
    down_since timestamp with time zone,
    down_cause text,
    evidence text DEFAULT 'probe'::text NOT NULL,
    is_provoked boolean DEFAULT false NOT NULL,
    flooded_at timestamp with time zone,
    usual_faults jsonb,
    client text,
    CONSTRAINT provider_evidence_check CHECK ((evidence = ANY (ARRAY['probe'::text, 'signIn'::text, 'refuted'::text]))),
    CONSTRAINT provider_one_check CHECK (one)
);


--
-- Name: published_result; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.published_result (
    meeting_id bigint NOT NULL,
    code text NOT NULL,
    has_words boolean DEFAULT false NOT NULL
);


--
-- Name: reading_pass; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.reading_pass (
    hash text NOT NULL,
    meeting_id bigint NOT NULL,
    session text NOT NULL,
    may_act boolean DEFAULT false NOT NULL,
    member_id integer,
    may_edit boolean DEFAULT false NOT NULL
);


--
-- Name: reminded; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.reminded (
    meeting_id bigint NOT NULL
);


--
-- Name: request; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.request (
    meeting_id bigint NOT NULL,
    number integer NOT NULL,
    member_id bigint NOT NULL,
    item_id integer,
    kind text NOT NULL,
    note text NOT NULL,
    asked_at timestamp with time zone DEFAULT now() NOT NULL,
    called_at timestamp with time zone,
    left_ms integer,
    running_since timestamp with time zone,
    ended_at timestamp with time zone,
    ended_by bigint,
    CONSTRAINT request_kind_check CHECK ((kind = ANY (ARRAY['speak'::text, 'order'::text, 'reply'::text, 'question'::text])))
);


--
-- Name: restore; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.restore (
    lost_since timestamp with time zone NOT NULL,
    is_copy boolean NOT NULL,
    takeover_url text,
    real_at timestamp with time zone,
    is_reviewed boolean DEFAULT false NOT NULL
);


--
-- Name: roll; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.roll (
    meeting_id bigint NOT NULL,
    member_id bigint NOT NULL,
    name text NOT NULL,
    struck boolean DEFAULT false NOT NULL,
    reason text,
    changed_by bigint,
    weight numeric(18,6) DEFAULT 1 NOT NULL,
    is_voteless boolean DEFAULT false NOT NULL,
    struck_too_late boolean DEFAULT false NOT NULL,
    CONSTRAINT roll_weight_check CHECK ((weight >= (0)::numeric))
);


--
-- Name: roll_change; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.roll_change (
    id bigint NOT NULL,
    meeting_id bigint NOT NULL,
    member_id bigint NOT NULL,
    entitled boolean NOT NULL,
    reason text NOT NULL,
    changed_at timestamp with time zone DEFAULT now()
);


--
-- Name: roll_change_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.roll_change ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.roll_change_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: room; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.room (
    name text NOT NULL,
    node integer NOT NULL,
    term bigint DEFAULT 1 NOT NULL
);


--
-- Name: seal; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.seal (
    meeting_id bigint NOT NULL,
    line_id bigint NOT NULL,
    t timestamp with time zone NOT NULL,
    hash bytea NOT NULL,
    changed_at timestamp with time zone
);


--
-- Name: sent_plan; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.sent_plan (
    id bigint NOT NULL,
    meeting_id bigint NOT NULL,
    since text NOT NULL,
    plan jsonb NOT NULL,
    voters jsonb NOT NULL,
    last_entry bigint NOT NULL,
    is_difference boolean DEFAULT false NOT NULL,
    is_links_only boolean DEFAULT false NOT NULL,
    kept_at timestamp with time zone,
    CONSTRAINT sent_plan_since_check CHECK ((since = ANY (ARRAY['invitation'::text, 'source'::text])))
);


--
-- Name: sent_plan_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.sent_plan ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.sent_plan_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: shared_minutes; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.shared_minutes (
    meeting_id bigint NOT NULL
);


--
-- Name: short_outage; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.short_outage (
    meeting_id bigint NOT NULL,
    since timestamp with time zone NOT NULL,
    until timestamp with time zone NOT NULL
);


--
-- Name: sign_in; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.sign_in (
    member_id integer NOT NULL,
    day date NOT NULL,
    account text NOT NULL,
    times integer DEFAULT 1 NOT NULL
);


--
-- Name: site_member; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.site_member (
    member_id integer NOT NULL,
    number text NOT NULL
);


--
-- Name: stay; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.stay (
    meeting_id bigint NOT NULL,
    member_id bigint NOT NULL,
    via text,
    came timestamp with time zone DEFAULT now() NOT NULL,
    went timestamp with time zone
);


--
-- Name: suspended_key; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.suspended_key (
    meeting_id bigint NOT NULL,
    member_id integer NOT NULL,
    key_id integer NOT NULL,
    key text NOT NULL,
    allowrejoin boolean NOT NULL
);


--
-- Name: teller_key; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.teller_key (
    poll_id integer NOT NULL,
    member_id bigint NOT NULL,
    name text NOT NULL,
    public_key text NOT NULL,
    private_key text,
    signing_key text
);


--
-- Name: timed_note; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.timed_note (
    meeting_id bigint NOT NULL,
    id integer NOT NULL,
    item_id integer,
    text text NOT NULL,
    hands jsonb,
    noted_by text NOT NULL,
    noted_at timestamp with time zone DEFAULT now() NOT NULL,
    corrected_by text,
    after_item integer,
    after_poll bigint
);


--
-- Name: told_loss; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.told_loss (
    meeting_id bigint NOT NULL,
    member_id bigint NOT NULL,
    questions integer NOT NULL
);


--
-- Name: unswept_activity; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.unswept_activity (
    one boolean DEFAULT true NOT NULL,
    CONSTRAINT unswept_activity_one_check CHECK (one)
);


--
-- Name: urn; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.urn (
    poll_id integer NOT NULL,
    hash bytea NOT NULL,
    body bytea NOT NULL
);


--
-- Name: visitor; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.visitor (
    meeting_id bigint NOT NULL,
    name text NOT NULL,
    came timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);


--
-- Name: vote; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.vote (
    poll_id integer NOT NULL,
    member_id bigint NOT NULL,
    answer integer,
    cast_at timestamp with time zone DEFAULT now() NOT NULL,
    by_id bigint,
    choices smallint[],
    CONSTRAINT vote_choice_check CHECK (((answer IS NULL) <> (choices IS NULL)))
);


--
-- Name: webhook; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.webhook (
    one boolean DEFAULT true NOT NULL,
    since timestamp with time zone DEFAULT now() NOT NULL,
    groups_since timestamp with time zone,
    failing_since timestamp with time zone,
    failed_at timestamp with time zone,
    failure text,
    CONSTRAINT webhook_one_check CHECK (one)
);


--
-- Name: webhook_event; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.webhook_event (
    meeting_id bigint NOT NULL,
    type text NOT NULL,
    happened_at timestamp with time zone NOT NULL,
    due_at timestamp with time zone DEFAULT now(),
    tries integer DEFAULT 0 NOT NULL,
    incident_id bigint
);


--
-- Name: weight; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.weight (
    meeting_id bigint NOT NULL,
    member_id bigint NOT NULL,
    weight numeric(18,6) NOT NULL,
    changed_by bigint NOT NULL,
    CONSTRAINT weight_weight_check CHECK ((weight >= (0)::numeric))
);


--
-- Name: wording; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.wording (
    meeting_id bigint NOT NULL,
    opening text DEFAULT ''::text NOT NULL,
    closing text DEFAULT ''::text NOT NULL,
    signature text DEFAULT ''::text NOT NULL
);


--
-- Name: written_vote; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.written_vote (
    meeting_id bigint NOT NULL,
    member_id bigint NOT NULL,
    item_id integer NOT NULL,
    choice jsonb,
    cast_at timestamp with time zone DEFAULT now() NOT NULL,
    received_on date,
    entered_by text,
    version text,
    fate text,
    tag text
);


--
-- Name: auth_user; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.auth_user (
    id integer NOT NULL,
    username character varying(150) NOT NULL,
    first_name character varying(150) DEFAULT ''::character varying NOT NULL,
    last_name character varying(150) DEFAULT ''::character varying NOT NULL,
    email character varying(254) DEFAULT ''::character varying NOT NULL,
    is_superuser boolean DEFAULT false NOT NULL
);


--
-- Name: auth_user_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.auth_user ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.auth_user_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: country; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.country (
    iso character(2) NOT NULL,
    printable_name character varying(80) NOT NULL
);


--
-- Name: membership_meeting; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.membership_meeting (
    id integer NOT NULL,
    name character varying(100) NOT NULL,
    dateandtime timestamp with time zone NOT NULL,
    allmembers boolean NOT NULL,
    meetingtype integer DEFAULT 0 NOT NULL,
    state integer DEFAULT 0 NOT NULL,
    botname character varying(50) DEFAULT ''::character varying NOT NULL
);


--
-- Name: membership_meeting_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.membership_meeting ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.membership_meeting_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: membership_meeting_meetingadmins; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.membership_meeting_meetingadmins (
    id integer NOT NULL,
    meeting_id integer NOT NULL,
    member_id integer NOT NULL
);


--
-- Name: membership_meeting_meetingadmins_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.membership_meeting_meetingadmins ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.membership_meeting_meetingadmins_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: membership_meeting_members; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.membership_meeting_members (
    id integer NOT NULL,
    meeting_id integer NOT NULL,
    member_id integer NOT NULL
);


--
-- Name: membership_meeting_members_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.membership_meeting_members ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.membership_meeting_members_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: membership_meetingmessagelog; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.membership_meetingmessagelog (
    id integer NOT NULL,
    t timestamp with time zone NOT NULL,
    message text NOT NULL,
    meeting_id integer NOT NULL,
    sender_id integer
);


--
-- Name: membership_meetingmessagelog_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.membership_meetingmessagelog ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.membership_meetingmessagelog_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: membership_member; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.membership_member (
    user_id integer NOT NULL,
    fullname character varying(500) NOT NULL,
    country_id character(2) NOT NULL,
    listed boolean DEFAULT true NOT NULL,
    paiduntil date,
    membersince date,
    expiry_warning_sent timestamp with time zone,
    country_exception boolean DEFAULT false NOT NULL
);


--
-- Name: membership_membermeetingkey; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.membership_membermeetingkey (
    id integer NOT NULL,
    key character varying(100) NOT NULL,
    meeting_id integer NOT NULL,
    member_id integer NOT NULL,
    proxyname character varying(200),
    proxyaccesskey character varying(100),
    allowrejoin boolean DEFAULT false NOT NULL
);


--
-- Name: membership_membermeetingkey_id_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.membership_membermeetingkey ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.membership_membermeetingkey_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Data for Name: acme; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: act; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: activity; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.activity OVERRIDING SYSTEM VALUE VALUES
	(20, '2026-12-31 13:39:35.687497+00', 'organiser', 'Olga', 'paperEntered', 3, 'Shed', NULL, 6, NULL, NULL, 0, 0, 0, 1),
	(1, '2026-12-31 13:39:13.327094+00', 'organiser', 'Organiser', 'settingsChanged', NULL, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 1),
	(2, '2026-12-31 13:39:15.677319+00', 'command', '', 'imported', NULL, NULL, NULL, NULL, NULL, NULL, 7, 0, 0, NULL),
	(3, '2026-12-31 13:39:16.067419+00', 'organiser', 'Olga', 'meetingAdded', 1, 'Fees', NULL, NULL, NULL, NULL, 4, 0, 0, 1),
	(4, '2026-12-31 13:39:17.955716+00', 'organiser', 'Olga', 'linksExported', 1, 'Fees', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(21, '2026-12-31 13:39:39.846433+00', 'organiser', 'Olga', 'resultPublished', 3, 'Shed', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(5, '2026-12-31 13:39:26.636794+00', 'organiser', 'Olga', 'resultPublished', 1, 'Fees', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(6, '2026-12-31 13:39:26.738392+00', 'organiser', 'Olga', 'meetingAdded', 2, 'Boat', NULL, NULL, NULL, NULL, 5, 0, 0, 1),
	(7, '2026-12-31 13:39:27.036295+00', 'organiser', 'Olga', 'planChanged', 2, 'Boat', NULL, NULL, NULL, NULL, 3, 0, 0, 1),
	(8, '2026-12-31 13:39:27.572724+00', 'organiser', 'Olga', 'released', 2, 'Boat', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(22, '2026-12-31 13:39:39.930803+00', 'organiser', 'Olga', 'meetingAdded', 4, 'Assembly', NULL, NULL, NULL, NULL, 4, 0, 0, 1),
	(9, '2026-12-31 13:39:28.29424+00', 'organiser', 'Olga', 'linksExported', 2, 'Boat', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(10, '2026-12-31 13:39:28.602982+00', 'organiser', 'Olga', 'voterStruck', 2, 'Boat', NULL, 7, NULL, 'Two years of fees unpaid', 1, 0, 0, 1),
	(23, '2026-12-31 13:39:40.042523+00', 'organiser', 'Olga', 'deskOpened', 4, 'Assembly', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(11, '2026-12-31 13:39:29.11786+00', 'organiser', 'Olga', 'withdrawalEntered', 2, 'Boat', NULL, NULL, 'Rae', 'She is in hospital', 1, 0, 0, 1),
	(12, '2026-12-31 13:39:29.340977+00', 'organiser', 'Olga', 'noticeAdded', 2, 'Boat', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(34, '2026-12-31 13:39:46.305684+00', 'organiser', 'Olga', 'resultPublished', 4, 'Assembly', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(13, '2026-12-31 13:39:30.081211+00', 'organiser', 'Olga', 'paperEntered', 2, 'Boat', NULL, 6, NULL, NULL, 0, 0, 0, 1),
	(24, '2026-12-31 13:39:40.248627+00', 'organiser', 'Olga', 'prepared', 4, 'Assembly', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(14, '2026-12-31 13:39:32.307376+00', 'organiser', 'Olga', 'passedOver', 2, 'Boat', NULL, NULL, 'Pia', 'She is getting divorced', 0, 0, 0, 1),
	(15, '2026-12-31 13:39:32.526287+00', 'organiser', 'Olga', 'announced', 2, 'Boat', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(16, '2026-12-31 13:39:34.372742+00', 'organiser', 'Olga', 'resultPublished', 2, 'Boat', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(17, '2026-12-31 13:39:34.462012+00', 'organiser', 'Olga', 'meetingAdded', 3, 'Shed', NULL, NULL, NULL, NULL, 5, 0, 0, 1),
	(25, '2026-12-31 13:39:40.681201+00', 'organiser', 'Olga', 'prepared', 4, 'Assembly', NULL, NULL, NULL, NULL, 14, 0, 0, 1),
	(18, '2026-12-31 13:39:34.748366+00', 'organiser', 'Olga', 'planChanged', 3, 'Shed', NULL, NULL, NULL, NULL, 4, 0, 0, 1),
	(19, '2026-12-31 13:39:34.999235+00', 'organiser', 'Olga', 'released', 3, 'Shed', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(35, '2026-12-31 13:39:46.380592+00', 'organiser', 'Olga', 'readingTokenMade', NULL, NULL, NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(26, '2026-12-31 13:39:40.813933+00', 'organiser', 'Olga', 'linksExported', 4, 'Assembly', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(36, '2026-12-31 13:39:54.004585+00', 'command', '', 'membersExported', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, NULL),
	(37, '2027-01-01 21:13:02.082978+00', 'organiser', 'Olga', 'meetingAdded', 5, 'Annual meeting', NULL, NULL, NULL, NULL, 4, 0, 0, 1),
	(38, '2027-01-01 21:13:02.375899+00', 'organiser', 'Olga', 'deskOpened', 5, 'Annual meeting', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(47, '2027-01-01 21:13:06.739504+00', 'organiser', 'Olga', 'deskOpened', 6, 'Annual meeting', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(39, '2027-01-01 21:13:02.690305+00', 'organiser', 'Olga', 'prepared', 5, 'Annual meeting', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(40, '2027-01-01 21:13:02.799459+00', 'organiser', 'Olga', 'prepared', 5, 'Annual meeting', NULL, NULL, NULL, NULL, 3, 0, 0, 1),
	(41, '2027-01-01 21:13:03.060096+00', 'organiser', 'Olga', 'linksExported', 5, 'Annual meeting', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(48, '2027-01-01 21:13:06.950891+00', 'organiser', 'Olga', 'prepared', 6, 'Annual meeting', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(55, '2027-01-01 21:13:10.615653+00', 'organiser', 'Olga', 'meetingAdded', 7, 'Annual meeting', NULL, NULL, NULL, NULL, 4, 0, 0, 1),
	(49, '2027-01-01 21:13:07.101991+00', 'organiser', 'Olga', 'prepared', 6, 'Annual meeting', NULL, NULL, NULL, NULL, 3, 0, 0, 1),
	(50, '2027-01-01 21:13:07.235689+00', 'organiser', 'Olga', 'linksExported', 6, 'Annual meeting', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(46, '2027-01-01 21:13:06.489763+00', 'organiser', 'Olga', 'meetingAdded', 6, 'Annual meeting', NULL, NULL, NULL, NULL, 4, 0, 0, 1),
	(56, '2027-01-01 21:13:10.843189+00', 'organiser', 'Olga', 'deskOpened', 7, 'Annual meeting', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(57, '2027-01-01 21:13:10.961212+00', 'organiser', 'Olga', 'prepared', 7, 'Annual meeting', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(68, '2027-01-01 21:13:14.349622+00', 'organiser', 'Olga', 'linksExported', 8, 'Annual meeting', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(65, '2027-01-01 21:13:13.804311+00', 'organiser', 'Olga', 'deskOpened', 8, 'Annual meeting', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(58, '2027-01-01 21:13:11.014116+00', 'organiser', 'Olga', 'prepared', 7, 'Annual meeting', NULL, NULL, NULL, NULL, 3, 0, 0, 1),
	(59, '2027-01-01 21:13:11.082421+00', 'organiser', 'Olga', 'linksExported', 7, 'Annual meeting', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(66, '2027-01-01 21:13:14.067727+00', 'organiser', 'Olga', 'prepared', 8, 'Annual meeting', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(64, '2027-01-01 21:13:13.519824+00', 'organiser', 'Olga', 'meetingAdded', 8, 'Annual meeting', NULL, NULL, NULL, NULL, 4, 0, 0, 1),
	(67, '2027-01-01 21:13:14.175738+00', 'organiser', 'Olga', 'prepared', 8, 'Annual meeting', NULL, NULL, NULL, NULL, 3, 0, 0, 1),
	(74, '2027-01-01 21:13:18.219668+00', 'organiser', 'Olga', 'deskOpened', 9, 'Annual meeting', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(73, '2027-01-01 21:13:17.942171+00', 'organiser', 'Olga', 'meetingAdded', 9, 'Annual meeting', NULL, NULL, NULL, NULL, 4, 0, 0, 1),
	(76, '2027-01-01 21:13:18.605764+00', 'organiser', 'Olga', 'prepared', 9, 'Annual meeting', NULL, NULL, NULL, NULL, 3, 0, 0, 1),
	(75, '2027-01-01 21:13:18.469259+00', 'organiser', 'Olga', 'prepared', 9, 'Annual meeting', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(77, '2027-01-01 21:13:18.698725+00', 'organiser', 'Olga', 'linksExported', 9, 'Annual meeting', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(82, '2027-01-01 21:13:21.304131+00', 'organiser', 'Olga', 'meetingAdded', 10, 'Annual meeting', NULL, NULL, NULL, NULL, 4, 0, 0, 1),
	(83, '2027-01-01 21:13:21.565763+00', 'organiser', 'Olga', 'deskOpened', 10, 'Annual meeting', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(84, '2027-01-01 21:13:21.791061+00', 'organiser', 'Olga', 'prepared', 10, 'Annual meeting', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(85, '2027-01-01 21:13:21.886651+00', 'organiser', 'Olga', 'prepared', 10, 'Annual meeting', NULL, NULL, NULL, NULL, 3, 0, 0, 1),
	(86, '2027-01-01 21:13:22.005669+00', 'organiser', 'Olga', 'linksExported', 10, 'Annual meeting', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(91, '2027-01-01 21:13:25.054957+00', 'organiser', 'Olga', 'meetingAdded', 11, 'Annual meeting', NULL, NULL, NULL, NULL, 4, 0, 0, 1),
	(92, '2027-01-01 21:13:25.330326+00', 'organiser', 'Olga', 'deskOpened', 11, 'Annual meeting', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(93, '2027-01-01 21:13:25.5555+00', 'organiser', 'Olga', 'prepared', 11, 'Annual meeting', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(94, '2027-01-01 21:13:25.648801+00', 'organiser', 'Olga', 'prepared', 11, 'Annual meeting', NULL, NULL, NULL, NULL, 3, 0, 0, 1),
	(95, '2027-01-01 21:13:25.794638+00', 'organiser', 'Olga', 'linksExported', 11, 'Annual meeting', NULL, NULL, NULL, NULL, 0, 0, 0, 1);


--
-- Data for Name: activity_change; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.activity_change VALUES
	(7, 'long_vote', '2', NULL, 2, NULL, '{}', '{"terms": {"names": "shown", "isFinal": false, "holdDays": 7, "showsTotals": false, "endsWhenDecided": false}}'),
	(1, 'association', 'true', 'Rowing Club', NULL, NULL, '{"name": ""}', '{"name": "Rowing Club", "zone": "UTC"}'),
	(1, 'organiser', '1', 'Olga', NULL, NULL, '{"name": "Organiser"}', '{"name": "Olga"}'),
	(2, 'member', '1', NULL, NULL, 1, NULL, '{"email": "ada@example.org", "weight": 1.000000, "entitled": true, "joined_on": "2019-03-15", "is_unlisted": false, "is_voteless": false}'),
	(2, 'member', '2', NULL, NULL, 2, NULL, '{"email": "lind@example.org", "weight": 1.000000, "entitled": true, "joined_on": "1990-03-15", "is_unlisted": false, "is_voteless": false}'),
	(2, 'member', '3', NULL, NULL, 3, NULL, '{"email": "cy@example.org", "weight": 1.000000, "entitled": true, "joined_on": "2019-03-15", "is_unlisted": false, "is_voteless": false}'),
	(2, 'member', '4', NULL, NULL, 4, NULL, '{"email": "di@example.org", "weight": 1.000000, "entitled": true, "joined_on": "2019-03-15", "is_unlisted": false, "is_voteless": false}'),
	(2, 'member', '5', NULL, NULL, 5, NULL, '{"email": "ed@example.org", "weight": 1.000000, "entitled": true, "joined_on": "2019-03-15", "is_unlisted": false, "is_voteless": false}'),
	(2, 'member', '6', NULL, NULL, 6, NULL, '{"email": "fay@example.org", "weight": 1.000000, "entitled": true, "joined_on": "2019-03-15", "is_unlisted": false, "is_voteless": false}'),
	(2, 'member', '7', NULL, NULL, 7, NULL, '{"email": "gus@example.org", "weight": 1.000000, "entitled": true, "joined_on": "2019-03-15", "is_unlisted": false, "is_voteless": false}'),
	(3, 'assembly', '1', NULL, 1, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(3, 'membership_meeting', '1', 'Fees', 1, NULL, NULL, '{"name": "Fees", "allmembers": true, "dateandtime": "2099-03-14T20:00:00+01:00"}'),
	(18, 'item', '3 1', 'Paint the shed?', 3, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Paint the shed?"}, "mover": "", "notes": "", "state": "planned", "title": "Paint the shed?", "position": 1, "proposed": false, "candidates": []}'),
	(3, 'details', '1', NULL, 1, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": "Rowing Club"}'),
	(3, 'membership_meeting_meetingadmins', '1 1', NULL, 1, 1, NULL, '{}'),
	(6, 'assembly', '2', NULL, 2, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(18, 'item', '3 2', 'Warden', 3, NULL, NULL, '{"kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "barred": [], "answers": ["Pia", "Quin"], "minutes": 1, "election": {"seats": 1, "method": "limited"}, "question": "Warden"}, "mover": "", "notes": "", "state": "planned", "title": "Warden", "position": 2, "proposed": false, "candidates": []}'),
	(18, 'item', '3 3', 'Cox', 3, NULL, NULL, '{"kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "barred": [], "answers": ["Pia", "Rae"], "minutes": 1, "election": {"seats": 1, "method": "approval"}, "question": "Cox"}, "mover": "", "notes": "", "state": "planned", "title": "Cox", "position": 3, "proposed": false, "candidates": []}'),
	(6, 'membership_meeting', '2', 'Boat', 2, NULL, NULL, '{"name": "Boat", "allmembers": true, "dateandtime": "2026-12-31T14:39:00+01:00"}'),
	(6, 'long_vote', '2', NULL, 2, NULL, NULL, '{"text": "", "until": "2027-01-07T14:39:00+01:00"}'),
	(18, 'long_vote', '3', NULL, 3, NULL, '{}', '{"terms": {"names": "shown", "isFinal": false, "oneOffice": true, "showsTotals": false, "endsWhenDecided": false}}'),
	(6, 'details', '2', NULL, 2, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": "Rowing Club"}'),
	(6, 'membership_meeting_meetingadmins', '2 1', NULL, 2, 1, NULL, '{}'),
	(7, 'item', '2 1', 'Buy a boat?', 2, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}, "mover": "", "notes": "", "state": "planned", "title": "Buy a boat?", "position": 1, "proposed": false, "candidates": []}'),
	(7, 'item', '2 2', 'Captain', 2, NULL, NULL, '{"kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "barred": [], "answers": ["Pia", "Quin", "Rae"], "minutes": 1, "election": {"seats": 1, "method": "approval"}, "question": "Captain"}, "mover": "", "notes": "", "state": "planned", "title": "Captain", "position": 2, "proposed": false, "candidates": []}'),
	(35, 'api_token', '1', 'Website', NULL, NULL, NULL, '{"name": "Website", "may_write": false, "reads_groups": true, "reads_members": false}'),
	(25, 'item', '4 7', 'Society', 4, NULL, NULL, '{"kind": "motion", "text": "We are a society.", "mover": "", "notes": "", "state": "planned", "title": "Society", "position": 7, "proposed": false, "parent_id": 5, "candidates": []}'),
	(25, 'item', '4 8', 'Membership application of Kim Lark', 4, NULL, NULL, '{"kind": "motion", "text": "The application is refused.", "mover": "", "notes": "", "state": "planned", "title": "Membership application of Kim Lark", "position": 8, "proposed": false, "candidates": []}'),
	(25, 'item', '4 9', 'Gate', 4, NULL, NULL, '{"kind": "motion", "text": "The gate is locked at night.", "mover": "", "notes": "", "state": "planned", "title": "Gate", "position": 9, "proposed": false, "candidates": []}'),
	(25, 'item', '4 10', 'Hens', 4, NULL, NULL, '{"kind": "motion", "text": "Hens are allowed.", "mover": "", "notes": "", "state": "planned", "title": "Hens", "position": 10, "proposed": false, "candidates": []}'),
	(25, 'item', '4 11', 'Juniors', 4, NULL, NULL, '{"kind": "report", "text": "", "mover": "", "notes": "", "state": "planned", "title": "Juniors", "position": 11, "proposed": false, "candidates": []}'),
	(25, 'item', '4 12', 'Budget', 4, NULL, NULL, '{"kind": "motion", "text": "The juniors get 300 euros.", "mover": "", "notes": "", "state": "planned", "title": "Budget", "position": 12, "proposed": false, "parent_id": 11, "candidates": []}'),
	(25, 'item', '4 13', 'Seniors', 4, NULL, NULL, '{"kind": "report", "text": "", "mover": "", "notes": "", "state": "planned", "title": "Seniors", "position": 13, "proposed": false, "candidates": []}'),
	(25, 'item', '4 14', 'Budget', 4, NULL, NULL, '{"kind": "motion", "text": "The seniors get 900 euros.", "mover": "", "notes": "", "state": "planned", "title": "Budget", "position": 14, "proposed": false, "parent_id": 13, "candidates": []}'),
	(8, 'item', '2 1', 'Buy a boat?', 2, NULL, '{"draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}}', '{"draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}}'),
	(22, 'details', '4', NULL, 4, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": "Rowing Club"}'),
	(10, 'roll', '2 7', NULL, 2, 7, '{"struck": false}', '{"struck": true}'),
	(22, 'membership_meeting_meetingadmins', '4 1', NULL, 4, 1, NULL, '{}'),
	(11, 'item', '2 2', 'Captain', 2, NULL, '{}', '{"withdrawals": {"at": "2026-12-31T13:39:29.131Z", "names": [2]}}'),
	(17, 'assembly', '3', NULL, 3, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(24, 'assembly', '4', NULL, 4, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}', '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "latecomersVote": true}}'),
	(17, 'membership_meeting', '3', 'Shed', 3, NULL, NULL, '{"name": "Shed", "allmembers": true, "dateandtime": "2026-12-31T14:39:00+01:00"}'),
	(17, 'long_vote', '3', NULL, 3, NULL, NULL, '{"text": "", "until": "2027-01-07T14:39:00+01:00"}'),
	(17, 'details', '3', NULL, 3, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": "Rowing Club"}'),
	(17, 'membership_meeting_meetingadmins', '3 1', NULL, 3, 1, NULL, '{}'),
	(22, 'assembly', '4', NULL, 4, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(22, 'membership_meeting', '4', 'Assembly', 4, NULL, NULL, '{"name": "Assembly", "allmembers": true, "dateandtime": "2099-03-14T20:00:00+01:00"}'),
	(25, 'item', '4 1', 'Statutes', 4, NULL, NULL, '{"kind": "motion", "text": "The statutes are replaced.", "mover": "", "notes": "", "state": "planned", "title": "Statutes", "position": 1, "proposed": false, "candidates": []}'),
	(25, 'item', '4 2', 'Clause 1', 4, NULL, NULL, '{"kind": "motion", "text": "Members pay yearly.", "draft": {"majority": "statutes", "question": ""}, "mover": "", "notes": "", "state": "planned", "title": "Clause 1", "position": 2, "proposed": false, "parent_id": 1, "candidates": []}'),
	(25, 'item', '4 3', 'Clause 2', 4, NULL, NULL, '{"kind": "motion", "text": "The board has five seats.", "draft": {"majority": "statutes", "question": ""}, "mover": "", "notes": "", "state": "planned", "title": "Clause 2", "position": 3, "proposed": false, "parent_id": 1, "candidates": []}'),
	(25, 'item', '4 4', 'Party', 4, NULL, NULL, '{"kind": "motion", "text": "Up to 2,000 euros are spent on a party.", "mover": "", "notes": "", "state": "planned", "title": "Party", "position": 4, "proposed": false, "candidates": []}'),
	(25, 'item', '4 5', 'Name', 4, NULL, NULL, '{"kind": "report", "text": "", "mover": "", "notes": "", "state": "planned", "title": "Name", "position": 5, "proposed": false, "candidates": []}'),
	(25, 'item', '4 6', 'Club', 4, NULL, NULL, '{"kind": "motion", "text": "We are a club.", "mover": "", "notes": "", "state": "planned", "title": "Club", "position": 6, "proposed": false, "parent_id": 5, "candidates": []}'),
	(19, 'item', '3 1', 'Paint the shed?', 3, NULL, '{"draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Paint the shed?"}}', '{"draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Paint the shed?"}}'),
	(37, 'assembly', '5', NULL, 5, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(64, 'membership_meeting_meetingadmins', '8 1', NULL, 8, 1, NULL, '{}'),
	(37, 'membership_meeting', '5', 'Annual meeting', 5, NULL, NULL, '{"name": "Annual meeting", "allmembers": true, "dateandtime": "2099-03-14T19:00:00+01:00"}'),
	(37, 'details', '5', NULL, 5, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "Europe/Berlin", "association": "Rowing Club"}'),
	(37, 'membership_meeting_meetingadmins', '5 1', NULL, 5, 1, NULL, '{}'),
	(49, 'item', '6 3', 'Day', 6, NULL, NULL, '{"kind": "motion", "text": "It is due in May.", "mover": "", "notes": "", "state": "planned", "title": "Day", "position": 3, "proposed": false, "parent_id": 1, "candidates": []}'),
	(48, 'assembly', '6', NULL, 6, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}', '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "latecomersVote": true}}'),
	(39, 'assembly', '5', NULL, 5, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}', '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "latecomersVote": true}}'),
	(40, 'item', '5 1', 'Fee', 5, NULL, NULL, '{"kind": "motion", "text": "The fee is 50.", "mover": "", "notes": "", "state": "planned", "title": "Fee", "position": 1, "proposed": false, "candidates": []}'),
	(40, 'item', '5 2', 'Lower fee', 5, NULL, NULL, '{"kind": "motion", "text": "The fee is 40.", "mover": "", "notes": "", "state": "planned", "title": "Lower fee", "position": 2, "proposed": false, "parent_id": 1, "candidates": []}'),
	(40, 'item', '5 3', 'Day', 5, NULL, NULL, '{"kind": "motion", "text": "It is due in May.", "mover": "", "notes": "", "state": "planned", "title": "Day", "position": 3, "proposed": false, "parent_id": 1, "candidates": []}'),
	(46, 'assembly', '6', NULL, 6, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(46, 'membership_meeting', '6', 'Annual meeting', 6, NULL, NULL, '{"name": "Annual meeting", "allmembers": true, "dateandtime": "2099-03-14T19:00:00+01:00"}'),
	(49, 'item', '6 1', 'Fee', 6, NULL, NULL, '{"kind": "motion", "text": "The fee is 50.", "mover": "", "notes": "", "state": "planned", "title": "Fee", "position": 1, "proposed": false, "candidates": []}'),
	(46, 'details', '6', NULL, 6, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "Europe/Berlin", "association": "Rowing Club"}'),
	(46, 'membership_meeting_meetingadmins', '6 1', NULL, 6, 1, NULL, '{}'),
	(49, 'item', '6 2', 'Lower fee', 6, NULL, NULL, '{"kind": "motion", "text": "The fee is 40.", "mover": "", "notes": "", "state": "planned", "title": "Lower fee", "position": 2, "proposed": false, "parent_id": 1, "candidates": []}'),
	(55, 'assembly', '7', NULL, 7, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(55, 'membership_meeting', '7', 'Annual meeting', 7, NULL, NULL, '{"name": "Annual meeting", "allmembers": true, "dateandtime": "2099-03-14T19:00:00+01:00"}'),
	(64, 'membership_meeting', '8', 'Annual meeting', 8, NULL, NULL, '{"name": "Annual meeting", "allmembers": true, "dateandtime": "2099-03-14T19:00:00+01:00"}'),
	(58, 'item', '7 1', 'Fee', 7, NULL, NULL, '{"kind": "motion", "text": "The fee is 50.", "mover": "", "notes": "", "state": "planned", "title": "Fee", "position": 1, "proposed": false, "candidates": []}'),
	(55, 'details', '7', NULL, 7, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "Europe/Berlin", "association": "Rowing Club"}'),
	(55, 'membership_meeting_meetingadmins', '7 1', NULL, 7, 1, NULL, '{}'),
	(58, 'item', '7 2', 'Lower fee', 7, NULL, NULL, '{"kind": "motion", "text": "The fee is 40.", "mover": "", "notes": "", "state": "planned", "title": "Lower fee", "position": 2, "proposed": false, "relation": "clause", "parent_id": 1, "candidates": []}'),
	(64, 'assembly', '8', NULL, 8, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(64, 'details', '8', NULL, 8, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "Europe/Berlin", "association": "Rowing Club"}'),
	(57, 'assembly', '7', NULL, 7, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}', '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "latecomersVote": true}}'),
	(91, 'assembly', '11', NULL, 11, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(91, 'membership_meeting', '11', 'Annual meeting', 11, NULL, NULL, '{"name": "Annual meeting", "allmembers": true, "dateandtime": "2099-03-14T19:00:00+01:00"}'),
	(91, 'details', '11', NULL, 11, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "Europe/Berlin", "association": "Rowing Club"}'),
	(91, 'membership_meeting_meetingadmins', '11 1', NULL, 11, 1, NULL, '{}'),
	(93, 'assembly', '11', NULL, 11, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}', '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "latecomersVote": true}}'),
	(58, 'item', '7 3', 'Day', 7, NULL, NULL, '{"kind": "motion", "text": "It is due in May.", "mover": "", "notes": "", "state": "planned", "title": "Day", "position": 3, "proposed": false, "parent_id": 1, "candidates": []}'),
	(66, 'assembly', '8', NULL, 8, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}', '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "latecomersVote": true}}'),
	(73, 'assembly', '9', NULL, 9, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(73, 'membership_meeting', '9', 'Annual meeting', 9, NULL, NULL, '{"name": "Annual meeting", "allmembers": true, "dateandtime": "2099-03-14T19:00:00+01:00"}'),
	(84, 'assembly', '10', NULL, 10, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}', '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "latecomersVote": true}}'),
	(76, 'item', '9 1', 'Fee', 9, NULL, NULL, '{"kind": "motion", "text": "The fee is 50.", "mover": "", "notes": "", "state": "planned", "title": "Fee", "position": 1, "proposed": false, "candidates": []}'),
	(73, 'details', '9', NULL, 9, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "Europe/Berlin", "association": "Rowing Club"}'),
	(73, 'membership_meeting_meetingadmins', '9 1', NULL, 9, 1, NULL, '{}'),
	(76, 'item', '9 2', 'Lower fee', 9, NULL, NULL, '{"kind": "motion", "text": "The fee is 40.", "mover": "", "notes": "", "state": "planned", "title": "Lower fee", "position": 2, "proposed": false, "parent_id": 1, "candidates": []}'),
	(76, 'item', '9 3', 'Day', 9, NULL, NULL, '{"kind": "motion", "text": "It is due in May.", "mover": "", "notes": "", "state": "planned", "title": "Day", "position": 3, "proposed": false, "parent_id": 1, "candidates": []}'),
	(82, 'assembly', '10', NULL, 10, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(82, 'membership_meeting', '10', 'Annual meeting', 10, NULL, NULL, '{"name": "Annual meeting", "allmembers": true, "dateandtime": "2099-03-14T19:00:00+01:00"}'),
	(85, 'item', '10 1', 'Fee', 10, NULL, NULL, '{"kind": "motion", "text": "The fee is 50.", "mover": "", "notes": "", "state": "planned", "title": "Fee", "position": 1, "proposed": false, "candidates": []}'),
	(82, 'details', '10', NULL, 10, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "Europe/Berlin", "association": "Rowing Club"}'),
	(82, 'membership_meeting_meetingadmins', '10 1', NULL, 10, 1, NULL, '{}'),
	(85, 'item', '10 2', 'Lower fee', 10, NULL, NULL, '{"kind": "motion", "text": "The fee is 40.", "mover": "", "notes": "", "state": "planned", "title": "Lower fee", "position": 2, "proposed": false, "parent_id": 1, "candidates": []}'),
	(85, 'item', '10 3', 'Day', 10, NULL, NULL, '{"kind": "motion", "text": "It is due in May.", "mover": "", "notes": "", "state": "planned", "title": "Day", "position": 3, "proposed": false, "parent_id": 1, "candidates": []}'),
	(94, 'item', '11 1', 'Fee', 11, NULL, NULL, '{"kind": "motion", "text": "The fee is 50.", "mover": "", "notes": "", "state": "planned", "title": "Fee", "position": 1, "proposed": false, "candidates": []}'),
	(94, 'item', '11 2', 'Lower fee', 11, NULL, NULL, '{"kind": "motion", "text": "The fee is 40.", "mover": "", "notes": "", "state": "planned", "title": "Lower fee", "position": 2, "proposed": false, "parent_id": 1, "candidates": []}'),
	(94, 'item', '11 3', 'Day', 11, NULL, NULL, '{"kind": "motion", "text": "It is due in May.", "mover": "", "notes": "", "state": "planned", "title": "Day", "position": 3, "proposed": false, "parent_id": 1, "candidates": []}'),
	(67, 'item', '8 1', 'Fee', 8, NULL, NULL, '{"kind": "motion", "text": "The fee is 50.", "mover": "", "notes": "", "state": "planned", "title": "Fee", "position": 1, "proposed": false, "candidates": []}'),
	(67, 'item', '8 2', 'Lower fee', 8, NULL, NULL, '{"kind": "motion", "text": "The fee is 40.", "mover": "", "notes": "", "state": "planned", "title": "Lower fee", "position": 2, "proposed": false, "parent_id": 1, "candidates": []}'),
	(67, 'item', '8 3', 'Day', 8, NULL, NULL, '{"kind": "motion", "text": "It is due in May.", "mover": "", "notes": "", "state": "planned", "title": "Day", "position": 3, "proposed": false, "parent_id": 1, "candidates": []}'),
	(75, 'assembly', '9', NULL, 9, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}', '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "latecomersVote": true}}');


--
-- Data for Name: advance_form; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: advance_question; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: api_request; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: api_token; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.api_token OVERRIDING SYSTEM VALUE VALUES
	(1, 'Website', 'a68f841c1fa313ba9969ef9af10bb02206c8d06af7a560157cffb578487f35d2', false, 1, '2026-12-31 13:39:46.380592+00', '2026-12-31 13:39:46.56784+00', true, false);


--
-- Data for Name: apology; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: assembly; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.assembly VALUES
	(1, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}', 1, '2026-12-31 13:39:17.450994+00', '2026-12-31 13:39:21.104226+00', true, '{"call": 1, "needed": 0, "present": 5, "quorate": true, "entitled": 7, "represented": 2}', '{"format":"plenum-minutes-3","version":1,"previous":null,"key":null,"meeting":{"id":1,"name":"Fees","scheduled":"2099-03-14T20:00:00+01:00","timezone":"Europe/Paris"},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"chairs":["Ada Berg"],"incidents":[{"at":"2026-12-31T14:39:19+01:00","by":"Ada Berg","how":"entered","name":"Fay Gill","type":"proxyRecorded","holder":"Ada Berg","member":6,"isBeforeOpening":true},{"at":"2026-12-31T14:39:19+01:00","by":"Ada Berg","how":"entered","name":"Gus Ek","type":"proxyRecorded","holder":"Cy Holm","member":7,"isBeforeOpening":true},{"at":"2026-12-31T14:39:23+01:00","by":"Ada Berg","name":"Ed Olsen","type":"rightChanged","member":5,"reason":"Ed has resigned","isEntitled":false},{"at":"2026-12-31T14:39:23+01:00","by":"Ada Berg","type":"putDiffers","what":"voters","after":"everybody except Di Nash","before":"everybody","number":3}],"circumstances":{"touched":{"named":[{"at":"2026-12-31T14:39:19+01:00","by":"Ada Berg","kind":"proxyEntered","name":"Fay Gill","holder":"Ada Berg","member":6},{"at":"2026-12-31T14:39:19+01:00","by":"Ada Berg","kind":"proxyEntered","name":"Gus Ek","holder":"Cy Holm","member":7}]}},"links":[{"at":"2026-12-31T14:39:17+01:00","action":"exported","member":null,"organiser":"Olga"}],"opened":"2026-12-31T14:39:21+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":null,"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"latecomersVote":true},"opening":{"call":1,"needed":0,"present":5,"quorate":true,"entitled":7,"represented":2},"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"entitled":6,"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"The fee is 50 euros.","label":"1","moved":null,"mover":"","notes":"After this vote the treasurer thanked the meeting.","state":"done","title":"Fee","parent":null,"isProposal":false},{"id":2,"kind":"motion","text":"The shed is let to a member.","label":"2","moved":null,"mover":"","notes":"","state":"done","title":"Lease","parent":null,"isProposal":false}],"rollChanges":[{"id":5,"name":"Ed Olsen","isEntitled":false,"reason":"Ed has resigned","at":"2026-12-31T14:39:23+01:00"}],"attendance":[{"id":1,"name":"Ada Berg","isEntitled":true,"stays":[{"via":null,"came":"2026-12-31T14:39:16+01:00","went":null}]},{"id":2,"name":"Bo Lind","isEntitled":true,"stays":[{"via":null,"came":"2026-12-31T14:39:17+01:00","went":null}]},{"id":3,"name":"Cy Holm","isEntitled":true,"stays":[{"via":null,"came":"2026-12-31T14:39:17+01:00","went":null}]},{"id":4,"name":"Di Nash","isEntitled":true,"stays":[{"via":null,"came":"2026-12-31T14:39:17+01:00","went":null}]},{"id":5,"name":"Ed Olsen","isEntitled":false,"stays":[{"via":null,"came":"2026-12-31T14:39:17+01:00","went":null}]}],"mandates":[{"note":null,"ended":null,"given":"2026-12-31T14:39:19+01:00","holder":"Ada Berg","source":"chair","principal":"Fay Gill"},{"note":null,"ended":null,"given":"2026-12-31T14:39:19+01:00","holder":"Cy Holm","source":"chair","principal":"Gus Ek"}],"polls":[{"id":1,"question":"Raise the fee?","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2026-12-31T14:39:21+01:00","closes":"2026-12-31T14:44:21+01:00","ended":"2026-12-31T14:39:21+01:00","voters":7,"present":7,"by":{"id":1,"name":"Ada Berg"},"tally":[4,3,0],"item":1,"votes":[{"id":1,"name":"Ada Berg","answer":0,"by":null},{"id":3,"name":"Cy Holm","answer":0,"by":null},{"id":6,"name":"Fay Gill","answer":0,"by":"Ada Berg"},{"id":7,"name":"Gus Ek","answer":0,"by":"Cy Holm"},{"id":2,"name":"Bo Lind","answer":1,"by":null},{"id":4,"name":"Di Nash","answer":1,"by":null},{"id":5,"name":"Ed Olsen","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"named","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":5,"quorate":true,"entitled":7,"represented":2},"outcome":{"no":3,"of":7,"yes":4,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[4,3,0],"needed":4,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":7,"notVoted":0,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":"Ada Berg"},{"id":7,"name":"Gus Ek","holder":"Cy Holm"}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[{"principal":"Fay Gill","holder":"Ada Berg","isBarred":false},{"principal":"Gus Ek","holder":"Cy Holm","isBarred":false}],"text":"The fee is 50 euros."},"superseded":[],"ballots":null},{"id":2,"question":"Let the shed?","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2026-12-31T14:39:22+01:00","closes":"2026-12-31T14:44:22+01:00","ended":"2026-12-31T14:39:22+01:00","voters":7,"present":7,"by":{"id":1,"name":"Ada Berg"},"tally":[4,3,0],"annulled":{"by":"Ada Berg","reason":"Di is the tenant"},"item":2,"votes":[{"id":1,"name":"Ada Berg","answer":0,"by":null},{"id":3,"name":"Cy Holm","answer":0,"by":null},{"id":6,"name":"Fay Gill","answer":0,"by":"Ada Berg"},{"id":7,"name":"Gus Ek","answer":0,"by":"Cy Holm"},{"id":2,"name":"Bo Lind","answer":1,"by":null},{"id":4,"name":"Di Nash","answer":1,"by":null},{"id":5,"name":"Ed Olsen","answer":1,"by":null}],"decision":{"number":2,"kind":"motion","mode":"named","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":5,"quorate":true,"entitled":7,"represented":2},"outcome":{"no":3,"of":7,"yes":4,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[4,3,0],"needed":4,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":7,"notVoted":0,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":"Ada Berg"},{"id":7,"name":"Gus Ek","holder":"Cy Holm"}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[{"principal":"Fay Gill","holder":"Ada Berg","isBarred":false},{"principal":"Gus Ek","holder":"Cy Holm","isBarred":false}],"text":"The shed is let to a member."},"superseded":[],"ballots":null},{"id":3,"question":"Let the shed after all?","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2026-12-31T14:39:23+01:00","closes":"2026-12-31T14:44:23+01:00","ended":"2026-12-31T14:39:24+01:00","voters":5,"present":5,"by":{"id":1,"name":"Ada Berg"},"tally":[3,2,0],"item":2,"votes":[{"id":3,"name":"Cy Holm","answer":0,"by":null},{"id":6,"name":"Fay Gill","answer":0,"by":"Ada Berg"},{"id":7,"name":"Gus Ek","answer":0,"by":"Cy Holm"},{"id":1,"name":"Ada Berg","answer":1,"by":null},{"id":2,"name":"Bo Lind","answer":1,"by":null}],"decision":{"number":3,"kind":"motion","mode":"named","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":6,"represented":2},"outcome":{"no":2,"of":5,"yes":3,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[3,2,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":5,"notVoted":0,"tiebreak":null},"repeats":null,"barred":["Di Nash"]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":6,"name":"Fay Gill","holder":"Ada Berg"},{"id":7,"name":"Gus Ek","holder":"Cy Holm"}],"standing":{"roll":{"size":6,"hash":"8818e87dbf611cf4e43493e3d0d19ae1d64df490ce43ba66bf90be9c28568025"},"proxies":[{"principal":"Fay Gill","holder":"Ada Berg","isBarred":false},{"principal":"Gus Ek","holder":"Cy Holm","isBarred":false}],"text":"The shed is let to a member."},"superseded":[],"ballots":null}],"seals":[{"line":8,"hash":"4876d6932cadaf2d4f0973e763feff6421772d406b2053eee783974eafbea58f","isChanged":false},{"line":9,"hash":"5405fad5f6940c21326fd4403d78933b1e482fc2791e5fdf01bbbde8b173b217","isChanged":false},{"line":13,"hash":"db6391b7cfb8acb6bfbace6a9e352dac720a959699089d321169bc0f88fe0e0d","isChanged":false},{"line":33,"hash":"ce982ac9cc3bfa17f744bf560b0fcabbaf4b44c616ccea5ee5936de6e141a0d2","isChanged":false},{"line":54,"hash":"377818e5e913111f792b0609ef41bdab70aff1cd0c295759f29c8bdc54ae006f","isChanged":false},{"line":57,"hash":"033ec51b3b7c14ad473239f163c1eb9a1bfe247aa9d741eaf123c921463cd5d1","isChanged":false},{"line":76,"hash":"4fe69a93655bdca7e280e52aeb22d92bb96545a61ccf4ad51a7de9b7731d81be","isChanged":false}]}', 0, '[{"id": 1, "kind": "motion", "text": "The fee is 50 euros.", "draft": null, "title": "Fee", "candidates": []}, {"id": 2, "kind": "motion", "text": "The shed is let to a member.", "draft": null, "title": "Lease", "candidates": []}]'),
	(4, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}', -2000000010, '2026-12-31 13:39:40.248627+00', '2026-12-31 13:39:41.500356+00', true, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', '{"format":"plenum-minutes-6","version":1,"previous":null,"key":null,"meeting":{"id":4,"name":"Assembly","scheduled":"2099-03-14T20:00:00+01:00","timezone":"Europe/Paris"},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"chairs":["Ada Berg"],"clerks":["Olga"],"taken":[2,3,1,4,15,5,8,9,10,12,14],"incidents":[{"at":"2026-12-31T14:39:41+01:00","by":"Olga","type":"putDiffers","what":"majority","after":"more than 1/2","before":"at least 2/3","number":1},{"at":"2026-12-31T14:39:41+01:00","by":"Olga","type":"putDiffers","what":"majority","after":"more than 1/2","before":"at least 2/3","number":2}],"timedNotes":[{"id":1,"item":4,"text":"After this vote there was a recess.","at":"2026-12-31T14:39:43+01:00","by":"Olga","afterItem":4,"afterPoll":13}],"links":[{"at":"2026-12-31T14:39:40+01:00","action":"exported","member":null,"organiser":"Olga"}],"opened":"2026-12-31T14:39:41+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":null,"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"latecomersVote":true},"opening":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"entitled":7,"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"The statutes are replaced.","label":"1","moved":null,"mover":"","notes":"","state":"done","title":"Statutes","parent":null,"isProposal":false},{"id":2,"kind":"motion","text":"Members pay yearly.","label":"1.1","moved":null,"mover":"","notes":"","state":"done","title":"Clause 1","parent":1,"isProposal":false},{"id":3,"kind":"motion","text":"The board has five seats.","label":"1.2","moved":null,"mover":"","notes":"","state":"done","title":"Clause 2","parent":1,"isProposal":false},{"id":4,"kind":"motion","text":"Up to 1,500 euros are spent on a party.","label":"2","moved":"Up to 2,000 euros are spent on a party.","mover":"","notes":"","state":"done","title":"Party","parent":null,"isProposal":false},{"id":15,"kind":"amendment","text":"Up to 1,500 euros are spent on a party.","label":"2.1","moved":null,"mover":"Cy","notes":"","state":"done","title":"Less","parent":4,"original":"Up to 2,000 euros are spent on a party.","isProposal":false},{"id":5,"kind":"report","text":"","label":"3","moved":null,"mover":"","notes":"","state":"done","title":"Name","parent":null,"isProposal":false},{"id":6,"kind":"motion","text":"We are a club.","label":"3.1","moved":null,"mover":"","notes":"","state":"done","title":"Club","parent":5,"isProposal":false},{"id":7,"kind":"motion","text":"We are a society.","label":"3.2","moved":null,"mover":"","notes":"","state":"done","title":"Society","parent":5,"isProposal":false},{"id":8,"kind":"motion","text":"The application is refused.","label":"4","moved":null,"mover":"","notes":"","state":"done","title":"Membership application of Kim Lark","parent":null,"isProposal":false},{"id":9,"kind":"motion","text":"The gate is locked at night.","label":"5","moved":null,"mover":"","notes":"","state":"done","title":"Gate","parent":null,"isProposal":false},{"id":10,"kind":"motion","text":"Hens are allowed.","label":"6","moved":null,"mover":"","notes":"","state":"done","title":"Hens","parent":null,"isProposal":false},{"id":11,"kind":"report","text":"","label":"7","moved":null,"mover":"","notes":"","state":"done","title":"Juniors","parent":null,"isProposal":false},{"id":12,"kind":"motion","text":"The juniors get 300 euros.","label":"7.1","moved":null,"mover":"","notes":"","state":"done","title":"Budget","parent":11,"isProposal":false},{"id":13,"kind":"report","text":"","label":"8","moved":null,"mover":"","notes":"","state":"done","title":"Seniors","parent":null,"isProposal":false},{"id":14,"kind":"motion","text":"The seniors get 900 euros.","label":"8.1","moved":null,"mover":"","notes":"","state":"done","title":"Budget","parent":13,"isProposal":false}],"rollChanges":[],"attendance":[{"id":1,"name":"Ada Berg","isEntitled":true,"stays":[{"via":null,"came":"2026-12-31T14:39:41+01:00","hall":"paper","went":null}]},{"id":2,"name":"Bo Lind","isEntitled":true,"stays":[{"via":null,"came":"2026-12-31T14:39:41+01:00","hall":"paper","went":null}]},{"id":3,"name":"Cy Holm","isEntitled":true,"stays":[{"via":null,"came":"2026-12-31T14:39:41+01:00","hall":"paper","went":null}]},{"id":4,"name":"Di Nash","isEntitled":true,"stays":[{"via":null,"came":"2026-12-31T14:39:41+01:00","hall":"paper","went":null}]},{"id":5,"name":"Ed Olsen","isEntitled":true,"stays":[{"via":null,"came":"2026-12-31T14:39:41+01:00","hall":"paper","went":null}]},{"id":6,"name":"Fay Gill","isEntitled":true,"stays":[{"via":null,"came":"2026-12-31T14:39:41+01:00","hall":"paper","went":null}]},{"id":7,"name":"Gus Ek","isEntitled":true,"stays":[{"via":null,"came":"2026-12-31T14:39:41+01:00","hall":"paper","went":null}]}],"mandates":[],"polls":[{"id":9,"question":"Clause 1","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2026-12-31T14:39:41+01:00","closes":"2026-12-31T14:44:41+01:00","ended":"2026-12-31T14:39:41+01:00","voters":7,"present":7,"by":{"id":-2000000010,"name":"Olga"},"tally":[6,1,0],"item":2,"votes":[],"decision":{"number":1,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":1,"of":7,"yes":6,"base":"decided","hall":{"cast":7,"blank":0,"tally":[6,1,0],"voters":7},"need":[1,2],"tied":false,"blank":0,"tally":[6,1,0],"needed":4,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":7,"notVoted":0,"tiebreak":null},"manner":"hands","text":"Members pay yearly.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"Members pay yearly."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[6,1,0],"papers":7},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":10,"question":"Clause 2","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2026-12-31T14:39:41+01:00","closes":"2026-12-31T14:44:41+01:00","ended":"2026-12-31T14:39:42+01:00","voters":7,"present":7,"by":{"id":-2000000010,"name":"Olga"},"tally":[5,2,0],"item":3,"votes":[],"decision":{"number":2,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":2,"of":7,"yes":5,"base":"decided","hall":{"cast":7,"blank":0,"tally":[5,2,0],"voters":7},"need":[1,2],"tied":false,"blank":0,"tally":[5,2,0],"needed":4,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":7,"notVoted":0,"tiebreak":null},"manner":"hands","text":"The board has five seats.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The board has five seats."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[5,2,0],"papers":7},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":11,"question":"Statutes","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2026-12-31T14:39:42+01:00","closes":"2026-12-31T14:44:42+01:00","ended":"2026-12-31T14:39:42+01:00","voters":7,"present":7,"by":{"id":-2000000010,"name":"Olga"},"tally":[4,3,0],"item":1,"votes":[],"decision":{"number":3,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true},"census":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":3,"of":7,"yes":4,"base":"decided","hall":{"cast":7,"blank":0,"tally":[4,3,0],"voters":7},"need":[2,3],"tied":false,"blank":0,"tally":[4,3,0],"needed":5,"winner":null,"abstain":0,"atLeast":true,"carried":false,"minimum":null,"electors":7,"notVoted":0,"tiebreak":null},"manner":"hands","text":"The statutes are replaced.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The statutes are replaced."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[4,3,0],"papers":7},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":12,"question":"Less","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2026-12-31T14:39:42+01:00","closes":"2026-12-31T14:44:42+01:00","ended":"2026-12-31T14:39:42+01:00","voters":7,"present":7,"by":{"id":-2000000010,"name":"Olga"},"tally":[5,1,1],"item":15,"votes":[],"decision":{"number":4,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":1,"of":6,"yes":5,"base":"decided","hall":{"cast":7,"blank":0,"tally":[5,1,1],"voters":7},"need":[1,2],"tied":false,"blank":0,"tally":[5,1,1],"needed":4,"winner":null,"abstain":1,"atLeast":false,"carried":true,"minimum":null,"electors":7,"notVoted":0,"tiebreak":null},"manner":"hands","text":"Up to 1,500 euros are spent on a party.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"Up to 1,500 euros are spent on a party."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[5,1,1],"papers":7},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":13,"question":"Party","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2026-12-31T14:39:42+01:00","closes":"2026-12-31T14:44:42+01:00","ended":"2026-12-31T14:39:43+01:00","voters":7,"present":7,"by":{"id":-2000000010,"name":"Olga"},"tally":[6,1,0],"item":4,"votes":[],"decision":{"number":5,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":1,"of":7,"yes":6,"base":"decided","hall":{"cast":7,"blank":0,"tally":[6,1,0],"voters":7},"need":[1,2],"tied":false,"blank":0,"tally":[6,1,0],"needed":4,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":7,"notVoted":0,"tiebreak":null},"manner":"hands","text":"Up to 1,500 euros are spent on a party.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"Up to 1,500 euros are spent on a party."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[6,1,0],"papers":7},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":14,"question":"Name","answers":["Club","Society"],"ending":"voted","opened":"2026-12-31T14:39:43+01:00","closes":"2026-12-31T14:44:43+01:00","ended":"2026-12-31T14:39:43+01:00","voters":7,"present":7,"by":{"id":-2000000010,"name":"Olga"},"tally":[2,5],"item":5,"votes":[],"decision":{"number":6,"kind":"choice","mode":"hidden","roles":null,"majority":null,"census":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":2,"of":7,"yes":5,"base":null,"hall":{"cast":7,"blank":0,"tally":[2,5],"voters":7},"need":null,"tied":false,"blank":0,"tally":[2,5],"needed":5,"winner":1,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":7,"notVoted":0,"tiebreak":null},"manner":"hands","wordings":["We are a club.","We are a society."],"items":[6,7],"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":""},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[2,5],"papers":7},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":15,"question":"Membership application of Kim Lark","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2026-12-31T14:39:43+01:00","closes":"2026-12-31T14:44:43+01:00","ended":"2026-12-31T14:39:43+01:00","voters":0,"present":7,"by":{"id":-2000000010,"name":"Olga"},"tally":[null,null,null],"item":8,"votes":[],"decision":{"number":7,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":0,"of":0,"yes":0,"base":null,"need":null,"tied":false,"blank":0,"tally":[null,null,null],"needed":0,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"declared":{"words":"unanimously","result":"carried"},"electors":7,"notVoted":0,"tiebreak":null},"manner":"declared","text":"The application is refused.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The application is refused."},"superseded":[],"ballots":null},{"id":16,"question":"Gate","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2026-12-31T14:39:43+01:00","closes":"2026-12-31T14:44:43+01:00","ended":"2026-12-31T14:39:43+01:00","voters":7,"present":7,"by":{"id":-2000000010,"name":"Olga"},"tally":[3,4,0],"item":9,"votes":[],"decision":{"number":8,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":4,"of":7,"yes":3,"base":"decided","hall":{"cast":7,"blank":0,"tally":[3,4,0],"voters":7},"need":[1,2],"tied":false,"blank":0,"tally":[3,4,0],"needed":4,"winner":null,"abstain":0,"atLeast":false,"carried":false,"minimum":null,"electors":7,"notVoted":0,"tiebreak":null},"manner":"hands","text":"The gate is locked at night.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The gate is locked at night."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[3,4,0],"papers":7},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":17,"question":"Gate, once more","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2026-12-31T14:39:43+01:00","closes":"2026-12-31T14:44:43+01:00","ended":"2026-12-31T14:39:43+01:00","voters":7,"present":7,"by":{"id":-2000000010,"name":"Olga"},"tally":[5,2,0],"item":9,"votes":[],"decision":{"number":9,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":2,"of":7,"yes":5,"base":"decided","hall":{"cast":7,"blank":0,"tally":[5,2,0],"voters":7},"need":[1,2],"tied":false,"blank":0,"tally":[5,2,0],"needed":4,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":7,"notVoted":0,"tiebreak":null},"manner":"hands","text":"The gate is locked at night.","repeats":16,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The gate is locked at night."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[5,2,0],"papers":7},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":18,"question":"Hens","answers":["Yes","No","Abstain"],"ending":"aborted","opened":"2026-12-31T14:39:43+01:00","closes":"2026-12-31T14:44:43+01:00","ended":"2026-12-31T14:39:43+01:00","voters":0,"present":7,"by":{"id":-2000000010,"name":"Olga"},"tally":null,"item":10,"votes":null,"decision":{"number":10,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"outcome":null,"manner":"hands","text":"Hens are allowed.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"Hens are allowed."},"superseded":[],"ballots":null},{"id":19,"question":"Budget","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2026-12-31T14:39:44+01:00","closes":"2026-12-31T14:44:44+01:00","ended":"2026-12-31T14:39:44+01:00","voters":0,"present":7,"by":{"id":-2000000010,"name":"Olga"},"tally":[null,null,null],"item":12,"votes":[],"decision":{"number":11,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":0,"of":0,"yes":0,"base":null,"need":null,"tied":false,"blank":0,"tally":[null,null,null],"needed":0,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"declared":{"result":"carried"},"electors":7,"notVoted":0,"tiebreak":null},"manner":"declared","text":"The juniors get 300 euros.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The juniors get 300 euros."},"superseded":[],"ballots":null},{"id":20,"question":"Budget","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2026-12-31T14:39:44+01:00","closes":"2026-12-31T14:44:44+01:00","ended":"2026-12-31T14:39:44+01:00","voters":0,"present":7,"by":{"id":-2000000010,"name":"Olga"},"tally":[null,null,null],"item":14,"votes":[],"decision":{"number":12,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":0,"of":0,"yes":0,"base":null,"need":null,"tied":false,"blank":0,"tally":[null,null,null],"needed":0,"winner":null,"abstain":0,"atLeast":false,"carried":false,"minimum":null,"declared":{"result":"rejected"},"electors":7,"notVoted":0,"tiebreak":null},"manner":"declared","text":"The seniors get 900 euros.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The seniors get 900 euros."},"superseded":[],"ballots":null}],"seals":[{"line":163,"hash":"ec391cb3589dc6bd4bd598fc92e27aca33f2c660ed6e8fc95dd536ba0dcfd5ff","isChanged":false},{"line":164,"hash":"c38b29148381a7fa92011565744f7171e7b91883a4770c49b404b11933b84b96","isChanged":false},{"line":181,"hash":"0d19b47a68c26815b5821acac467c7d36d9a2078887febfb30345b7d9adf9483","isChanged":false},{"line":196,"hash":"6cd37e6a3fe9dde44c40e57a5f7067dafd54733778ad96c39ca847778491ff21","isChanged":false},{"line":211,"hash":"e6c1fa5f5ea56f10d3e4085c88855c03963e67a0f698ed56c0fb5a5d4583e2c0","isChanged":false},{"line":227,"hash":"0e9a3241ac9ee7083f497fb26942fe29819e7b66e4548a6d3dffc9fd061f0cba","isChanged":false},{"line":243,"hash":"0156d10b7c62a969690bd83a041848a2e2266a51778824283773cd91ea376edb","isChanged":false},{"line":260,"hash":"75c6b69ac98d6da5379586316c62ad9075de19ea1e3ccbd21d537f0e7a837c37","isChanged":false},{"line":271,"hash":"303025f46051e477bf059f5006e9cf1edcb271d3bddb25e2a49ed32944ec80ba","isChanged":false},{"line":286,"hash":"524e85a77fe92c05efc8fb0220de51bc7b630b9f2d57a715a0a3ea135d88e2aa","isChanged":false},{"line":300,"hash":"0c98869994b31d3386bc4e491d33d9a632cdb88e220899460caf0b8b97a3fdb3","isChanged":false},{"line":318,"hash":"2afb2d98cc7499810e855ee6ba9db4d02cf50cd23d2f485f28b06e498712d437","isChanged":false},{"line":328,"hash":"ffbad4342c57d6dadad464affd8e820643dcba21e83894fde4cf32f0dbfcedeb","isChanged":false}]}', 0, '[{"id": 1, "kind": "motion", "text": "The statutes are replaced.", "draft": null, "title": "Statutes", "candidates": []}, {"id": 2, "kind": "motion", "text": "Members pay yearly.", "draft": {"majority": "statutes", "question": ""}, "title": "Clause 1", "candidates": []}, {"id": 3, "kind": "motion", "text": "The board has five seats.", "draft": {"majority": "statutes", "question": ""}, "title": "Clause 2", "candidates": []}, {"id": 4, "kind": "motion", "text": "Up to 2,000 euros are spent on a party.", "draft": null, "title": "Party", "candidates": []}, {"id": 5, "kind": "report", "text": "", "draft": null, "title": "Name", "candidates": []}, {"id": 6, "kind": "motion", "text": "We are a club.", "draft": null, "title": "Club", "candidates": []}, {"id": 7, "kind": "motion", "text": "We are a society.", "draft": null, "title": "Society", "candidates": []}, {"id": 8, "kind": "motion", "text": "The application is refused.", "draft": null, "title": "Membership application of Kim Lark", "candidates": []}, {"id": 9, "kind": "motion", "text": "The gate is locked at night.", "draft": null, "title": "Gate", "candidates": []}, {"id": 10, "kind": "motion", "text": "Hens are allowed.", "draft": null, "title": "Hens", "candidates": []}, {"id": 11, "kind": "report", "text": "", "draft": null, "title": "Juniors", "candidates": []}, {"id": 12, "kind": "motion", "text": "The juniors get 300 euros.", "draft": null, "title": "Budget", "candidates": []}, {"id": 13, "kind": "report", "text": "", "draft": null, "title": "Seniors", "candidates": []}, {"id": 14, "kind": "motion", "text": "The seniors get 900 euros.", "draft": null, "title": "Budget", "candidates": []}]'),
	(2, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2026-12-31 13:39:26.738392+00', '2026-12-31 13:39:27.572724+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 7, "represented": 0}', '{"format":"plenum-minutes-4","version":1,"previous":null,"key":null,"meeting":{"id":2,"name":"Boat","scheduled":"2026-12-31T14:39:00+01:00","timezone":"Europe/Paris"},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"chairs":["Ada Berg"],"long":{"text":"","terms":{"names":"shown","preset":null,"isFinal":false,"turnout":null,"holdDays":7,"majority":null,"showsTotals":false,"endsWhenDecided":false},"until":"2026-12-31T14:39:30+01:00","voted":{"members":5,"onPaper":1},"closed":"2026-12-31T14:39:30+01:00","ending":"time","incidents":[{"at":"2026-12-31T14:39:28+01:00","by":"Olga","name":"Gus Ek","type":"struck","vote":"none","member":7,"reason":"Two years of fees unpaid"},{"at":"2026-12-31T14:39:29+01:00","by":"Olga","item":2,"name":"Rae","type":"withdrew","answer":2,"reason":"She is in hospital","revote":"freely","question":"Captain"},{"at":"2026-12-31T14:39:29+01:00","by":"Olga","text":"Ed is ill, so ring Cy.","type":"notice"},{"at":"2026-12-31T14:39:30+01:00","by":"Olga","name":"Fay Gill","type":"paper","member":6,"receivedOn":"2026-12-31"},{"at":"2026-12-31T14:39:31+01:00","type":"counted","until":"2027-01-07T14:39:31+01:00"},{"at":"2026-12-31T14:39:32+01:00","by":"Olga","item":2,"lots":[],"name":"Pia","tied":[],"type":"passedOver","cause":"declined","isHeld":true,"reason":"She is getting divorced","question":"Captain","successors":["Quin"]},{"at":"2026-12-31T14:39:32+01:00","by":"Olga","type":"announced"}]},"links":[{"at":"2026-12-31T14:39:28+01:00","action":"exported","member":null,"organiser":"Olga"}],"opened":"2026-12-31T14:39:27+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":null,"source":"","version":1,"mandates":{"until":"end","allowed":false,"presence":"suspends","perHolder":1},"firstCall":null,"majorities":{"ordinary":{"tie":"fails","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"secretVotes":true,"latecomersVote":true},"opening":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":7,"represented":0},"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"entitled":6,"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"","label":"1","moved":null,"mover":"","notes":"","state":"done","title":"Buy a boat?","parent":null,"isProposal":false},{"id":2,"kind":"election","text":"","label":"2","moved":null,"mover":"","notes":"","state":"done","title":"Captain","parent":null,"isProposal":false}],"rollChanges":[{"id":7,"name":"Gus Ek","isEntitled":false,"reason":"Two years of fees unpaid","at":"2026-12-31T14:39:28+01:00"}],"attendance":[],"mandates":[],"polls":[{"id":4,"question":"Buy a boat?","answers":["Yes","No","Abstain"],"ending":"time","opened":"2026-12-31T14:39:27+01:00","closes":"2026-12-31T14:39:30+01:00","ended":"2026-12-31T14:39:30+01:00","voters":5,"present":6,"by":{"id":1,"name":"Ada Berg"},"tally":[3,2,0],"item":1,"votes":[{"id":1,"name":"Ada Berg","answer":0,"by":null},{"id":2,"name":"Bo Lind","answer":0,"by":null},{"id":6,"name":"Fay Gill","answer":0,"by":null},{"id":3,"name":"Cy Holm","answer":1,"by":null},{"id":4,"name":"Di Nash","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"fails","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":6,"represented":0},"outcome":{"no":2,"of":5,"yes":3,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[3,2,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":1,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null}],"standing":{"roll":{"size":6,"hash":"514743c89e686d112d6744438d210a9461941763bd47479e6116c13901e0d958"},"proxies":[],"text":""},"superseded":[],"ballots":null},{"id":5,"question":"Captain","answers":["Pia","Quin","Rae"],"ending":"time","opened":"2026-12-31T14:39:27+01:00","closes":"2026-12-31T14:39:30+01:00","ended":"2026-12-31T14:39:30+01:00","voters":5,"present":6,"by":{"id":1,"name":"Ada Berg"},"tally":[5,3,0],"item":2,"votes":[{"id":1,"name":"Ada Berg","answer":[1,1,0],"by":null},{"id":2,"name":"Bo Lind","answer":[1,1,0],"by":null},{"id":3,"name":"Cy Holm","answer":[1,0,0],"by":null},{"id":4,"name":"Di Nash","answer":[1,0,0],"by":null},{"id":6,"name":"Fay Gill","answer":[1,1,0],"by":null}],"decision":{"number":2,"kind":"election","mode":"hidden","roles":null,"majority":null,"census":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":6,"represented":0},"outcome":{"no":0,"of":5,"yes":5,"base":null,"need":null,"tied":false,"blank":0,"tally":[5,3,0],"needed":0,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"election":{"drawn":[],"counts":[{"no":0,"of":5,"yes":5,"needed":1},{"no":0,"of":5,"yes":3,"needed":1},{"no":0,"of":5,"yes":0,"needed":1}],"runOff":[],"elected":[0]},"electors":6,"notVoted":1,"tiebreak":null},"election":{"seats":1,"method":"approval","withdrawn":[2]},"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null}],"standing":{"roll":{"size":6,"hash":"514743c89e686d112d6744438d210a9461941763bd47479e6116c13901e0d958"},"proxies":[],"text":""},"superseded":[],"ballots":null}],"seals":[{"line":83,"hash":"6d355a86aeeaa2739233ddb9f7dcaa0d1a8c84cebef6001e4b80c693429a95ec","isChanged":false},{"line":85,"hash":"6a8e8d89a6d7ac57ab48fd3602cde6b41fa641a5f2cdce6f3ec30264395c70f6","isChanged":false}]}', 0, '[{"id": 1, "kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Buy a boat?"}, "title": "Buy a boat?", "candidates": []}, {"id": 2, "kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Pia", "Quin", "Rae"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "approval"}, "majority": null, "question": "Captain"}, "title": "Captain", "candidates": []}]'),
	(3, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2026-12-31 13:39:34.462012+00', '2026-12-31 13:39:34.999235+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 7, "represented": 0}', '{"format":"plenum-minutes-5","version":1,"previous":null,"key":null,"meeting":{"id":3,"name":"Shed","scheduled":"2026-12-31T14:39:00+01:00","timezone":"Europe/Paris"},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"chairs":["Ada Berg"],"long":{"text":"","terms":{"names":"shown","preset":null,"isFinal":false,"turnout":null,"majority":null,"oneOffice":true,"showsTotals":false,"endsWhenDecided":false},"until":"2026-12-31T14:39:35+01:00","voted":{"members":3,"onPaper":1},"closed":"2026-12-31T14:39:35+01:00","ending":"time","incidents":[{"at":"2026-12-31T14:39:35+01:00","by":"Olga","name":"Fay Gill","type":"paper","member":6,"receivedOn":"2026-12-31"},{"at":"2026-12-31T14:39:37+01:00","by":"Plenum","item":3,"lots":[],"name":"Pia","tied":[],"type":"passedOver","cause":"otherOffice","isHeld":true,"office":"Warden","reason":"","question":"Cox","successors":["Rae"]}]},"circumstances":{"touched":{"named":[]},"uninvited":4},"opened":"2026-12-31T14:39:34+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":null,"source":"","version":1,"mandates":{"until":"end","allowed":false,"presence":"suspends","perHolder":1},"firstCall":null,"majorities":{"ordinary":{"tie":"fails","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"secretVotes":true,"latecomersVote":true},"opening":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":7,"represented":0},"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"entitled":7,"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"","label":"1","moved":null,"mover":"","notes":"","state":"done","title":"Paint the shed?","parent":null,"isProposal":false},{"id":2,"kind":"election","text":"","label":"2","moved":null,"mover":"","notes":"","state":"done","title":"Warden","parent":null,"isProposal":false},{"id":3,"kind":"election","text":"","label":"3","moved":null,"mover":"","notes":"","state":"done","title":"Cox","parent":null,"isProposal":false}],"rollChanges":[],"attendance":[],"mandates":[],"polls":[{"id":6,"question":"Paint the shed?","answers":["Yes","No","Abstain"],"ending":"time","opened":"2026-12-31T14:39:34+01:00","closes":"2026-12-31T14:39:35+01:00","ended":"2026-12-31T14:39:35+01:00","voters":3,"present":7,"by":{"id":1,"name":"Ada Berg"},"tally":[2,1,0],"item":1,"votes":[{"id":1,"name":"Ada Berg","answer":0,"by":null},{"id":6,"name":"Fay Gill","answer":0,"by":null},{"id":2,"name":"Bo Lind","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"fails","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":1,"of":3,"yes":2,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[2,1,0],"needed":2,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":7,"notVoted":4,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":""},"superseded":[],"ballots":null},{"id":7,"question":"Warden","answers":["Pia","Quin"],"ending":"time","opened":"2026-12-31T14:39:34+01:00","closes":"2026-12-31T14:39:35+01:00","ended":"2026-12-31T14:39:35+01:00","voters":3,"present":7,"by":{"id":1,"name":"Ada Berg"},"tally":[3,0],"item":2,"votes":[{"id":1,"name":"Ada Berg","answer":[1,0],"by":null},{"id":2,"name":"Bo Lind","answer":[1,0],"by":null},{"id":6,"name":"Fay Gill","answer":[1,0],"by":null}],"decision":{"number":2,"kind":"election","mode":"hidden","roles":null,"majority":null,"census":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":0,"of":3,"yes":3,"base":null,"need":null,"tied":false,"blank":0,"tally":[3,0],"needed":0,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"election":{"drawn":[],"counts":[{"no":0,"of":3,"yes":3,"needed":1},{"no":0,"of":3,"yes":0,"needed":1}],"runOff":[],"elected":[0]},"electors":7,"notVoted":4,"tiebreak":null},"election":{"seats":1,"method":"limited"},"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":""},"superseded":[],"ballots":null},{"id":8,"question":"Cox","answers":["Pia","Rae"],"ending":"time","opened":"2026-12-31T14:39:34+01:00","closes":"2026-12-31T14:39:35+01:00","ended":"2026-12-31T14:39:35+01:00","voters":3,"present":7,"by":{"id":1,"name":"Ada Berg"},"tally":[3,2],"item":3,"votes":[{"id":1,"name":"Ada Berg","answer":[1,1],"by":null},{"id":2,"name":"Bo Lind","answer":[1,1],"by":null},{"id":6,"name":"Fay Gill","answer":[1,0],"by":null}],"decision":{"number":3,"kind":"election","mode":"hidden","roles":null,"majority":null,"census":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":0,"of":3,"yes":3,"base":null,"need":null,"tied":false,"blank":0,"tally":[3,2],"needed":0,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"election":{"drawn":[],"counts":[{"no":0,"of":3,"yes":3,"needed":1},{"no":0,"of":3,"yes":2,"needed":1}],"runOff":[],"elected":[0]},"electors":7,"notVoted":4,"tiebreak":null},"election":{"seats":1,"method":"approval"},"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":""},"superseded":[],"ballots":null}],"seals":[{"line":116,"hash":"1fd0782e5fd1fadaa14d27fdaf72d33b98466587308cefeff318b371d898f860","isChanged":false},{"line":118,"hash":"6d6d1a5323a2cfeb33ccce50b06ed79b03184ffb169124d9338b46f7f01d3560","isChanged":false}]}', 0, '[{"id": 1, "kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Paint the shed?"}, "title": "Paint the shed?", "candidates": []}, {"id": 2, "kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Pia", "Quin"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "limited"}, "majority": null, "question": "Warden"}, "title": "Warden", "candidates": []}, {"id": 3, "kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Pia", "Rae"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "approval"}, "majority": null, "question": "Cox"}, "title": "Cox", "candidates": []}]'),
	(6, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}', -2000000010, '2027-01-01 21:13:06.950891+00', '2027-01-01 21:13:07.659164+00', true, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 7, "represented": 0}', '{"format":"plenum-minutes-2","edition":2,"version":1,"previous":null,"key":null,"meeting":{"id":6,"name":"Annual meeting","scheduled":"2099-03-14T19:00:00+01:00","timezone":"Europe/Paris"},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"Europe/Berlin"},"standings":{"votes":[{"poll":23,"purpose":"clause","items":[2,3],"whole":"failed"},{"poll":24,"purpose":"motion","items":[1]}],"undecided":[]},"links":[{"at":"2027-01-01T22:13:07+01:00","action":"exported","member":null,"organiser":"Olga"}],"opened":"2027-01-01T22:13:07+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":null,"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"latecomersVote":true},"opening":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":7,"represented":0},"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"entitled":7,"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"The fee is 50.","label":"1","moved":null,"mover":"","notes":"","state":"done","title":"Fee","parent":null,"isProposal":false},{"id":2,"kind":"motion","text":"The fee is 40.","label":"1.1","moved":null,"mover":"","notes":"","state":"done","title":"Lower fee","parent":1,"isProposal":false},{"id":3,"kind":"motion","text":"It is due in May.","label":"1.2","moved":null,"mover":"","notes":"","state":"done","title":"Day","parent":1,"isProposal":false}],"rollChanges":[],"attendance":[{"id":1,"name":"Ada Berg","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:07+01:00","hall":"paper","went":null}]},{"id":2,"name":"Bo Lind","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:07+01:00","hall":"paper","went":null}]},{"id":3,"name":"Cy Holm","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:07+01:00","hall":"paper","went":null}]},{"id":4,"name":"Di Nash","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:07+01:00","hall":"paper","went":null}]}],"mandates":[],"polls":[{"id":23,"question":"Both?","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-01T22:13:07+01:00","closes":"2027-01-01T22:18:07+01:00","ended":"2027-01-01T22:13:08+01:00","voters":4,"present":4,"by":{"id":-2000000010,"name":"Olga"},"tally":[3,1,0],"item":1,"votes":[],"decision":{"number":1,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":1,"of":4,"yes":3,"base":"decided","hall":{"cast":4,"blank":0,"tally":[3,1,0],"voters":4},"need":[1,2],"tied":false,"blank":0,"tally":[3,1,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":4,"notVoted":0,"tiebreak":null},"manner":"hands","text":"1.1 Lower fee: The fee is 40.\n1.2 Day: It is due in May.","items":[2,3],"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The fee is 50."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[3,1,0],"papers":4},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":24,"question":"Fee","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-01T22:13:08+01:00","closes":"2027-01-01T22:18:08+01:00","ended":"2027-01-01T22:13:08+01:00","voters":4,"present":4,"by":{"id":-2000000010,"name":"Olga"},"tally":[1,3,0],"item":1,"votes":[],"decision":{"number":2,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":3,"of":4,"yes":1,"base":"decided","hall":{"cast":4,"blank":0,"tally":[1,3,0],"voters":4},"need":[1,2],"tied":false,"blank":0,"tally":[1,3,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":false,"minimum":null,"electors":4,"notVoted":0,"tiebreak":null},"manner":"hands","text":"The fee is 50.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The fee is 50."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[1,3,0],"papers":4},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null}],"seals":[{"line":385,"hash":"5bcb1b961e8a771f164f2ba6dc832feb940b10cfbb2214886698bc8fa1061327","isChanged":false},{"line":386,"hash":"da581912e991174fa341c7a9471648558a2e308f9d111cdc6d7df0cac44b63c0","isChanged":false},{"line":404,"hash":"6272fa8ffed3f87b26e1fa671a893a3254014a773ea8410f009133c5932c2da0","isChanged":false},{"line":417,"hash":"e3708e6cb2733979478a6a8898753e3a6cf00e415bf9ac1000572ee6b0790a45","isChanged":false}],"chairs":["Ada Berg"],"clerks":["Olga"],"acts":[]}', 0, '[{"id": 1, "kind": "motion", "text": "The fee is 50.", "draft": null, "title": "Fee", "whole": "The fee is 50.\nThe fee is 40.\nIt is due in May.", "parent": null, "candidates": []}, {"id": 2, "kind": "motion", "text": "The fee is 40.", "draft": null, "title": "Lower fee", "whole": "The fee is 40.", "parent": 1, "candidates": []}, {"id": 3, "kind": "motion", "text": "It is due in May.", "draft": null, "title": "Day", "whole": "It is due in May.", "parent": 1, "candidates": []}]'),
	(5, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}', -2000000010, '2027-01-01 21:13:02.690305+00', '2027-01-01 21:13:03.461901+00', true, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 7, "represented": 0}', '{"format":"plenum-minutes-2","edition":2,"version":1,"previous":null,"key":null,"meeting":{"id":5,"name":"Annual meeting","scheduled":"2099-03-14T19:00:00+01:00","timezone":"Europe/Paris"},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"Europe/Berlin"},"standings":{"votes":[{"poll":21,"purpose":"clause","items":[2],"whole":"failed"},{"poll":22,"purpose":"motion","items":[1]}],"undecided":[]},"taken":[2,1],"links":[{"at":"2027-01-01T22:13:03+01:00","action":"exported","member":null,"organiser":"Olga"}],"opened":"2027-01-01T22:13:03+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":null,"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"latecomersVote":true},"opening":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":7,"represented":0},"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"entitled":7,"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"The fee is 50.","label":"1","moved":null,"mover":"","notes":"","state":"done","title":"Fee","parent":null,"isProposal":false},{"id":2,"kind":"motion","text":"The fee is 40.","label":"1.1","moved":null,"mover":"","notes":"","state":"done","title":"Lower fee","parent":1,"isProposal":false},{"id":3,"kind":"motion","text":"It is due in May.","label":"1.2","moved":null,"mover":"","notes":"","state":"planned","title":"Day","parent":1,"isProposal":false}],"rollChanges":[],"attendance":[{"id":1,"name":"Ada Berg","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:03+01:00","hall":"paper","went":null}]},{"id":2,"name":"Bo Lind","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:03+01:00","hall":"paper","went":null}]},{"id":3,"name":"Cy Holm","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:03+01:00","hall":"paper","went":null}]},{"id":4,"name":"Di Nash","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:03+01:00","hall":"paper","went":null}]}],"mandates":[],"polls":[{"id":21,"question":"Lower fee","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-01T22:13:03+01:00","closes":"2027-01-01T22:18:03+01:00","ended":"2027-01-01T22:13:03+01:00","voters":4,"present":4,"by":{"id":-2000000010,"name":"Olga"},"tally":[3,1,0],"item":2,"votes":[],"decision":{"number":1,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":1,"of":4,"yes":3,"base":"decided","hall":{"cast":4,"blank":0,"tally":[3,1,0],"voters":4},"need":[1,2],"tied":false,"blank":0,"tally":[3,1,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":4,"notVoted":0,"tiebreak":null},"manner":"hands","text":"The fee is 40.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The fee is 40."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[3,1,0],"papers":4},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":22,"question":"Fee","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-01T22:13:04+01:00","closes":"2027-01-01T22:18:04+01:00","ended":"2027-01-01T22:13:04+01:00","voters":4,"present":4,"by":{"id":-2000000010,"name":"Olga"},"tally":[1,3,0],"item":1,"votes":[],"decision":{"number":2,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":3,"of":4,"yes":1,"base":"decided","hall":{"cast":4,"blank":0,"tally":[1,3,0],"voters":4},"need":[1,2],"tied":false,"blank":0,"tally":[1,3,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":false,"minimum":null,"electors":4,"notVoted":0,"tiebreak":null},"manner":"hands","text":"The fee is 50.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The fee is 50."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[1,3,0],"papers":4},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null}],"seals":[{"line":340,"hash":"844e16aa07313d6e1ad81f0b2d932b16cc7f216be719909bfff39a8b86102e9b","isChanged":false},{"line":341,"hash":"d1822395ab4a9a39e98c74dba05a7cfc04774f434bb135c2c6cfa3e5d725d1d8","isChanged":false},{"line":344,"hash":"7ccfaaecebe1c228b577c3f36434abe8885aff1a1cecb6c55fa2f66bf86c3f92","isChanged":false},{"line":358,"hash":"034b300385d348e126f4dcc3c42dff9380c2f3ee1dc84bd213fe897a01d9be0e","isChanged":false},{"line":373,"hash":"da9556b5a5be39c31d732821f7ca7b1fea43148b5947bd2e9841445b02e09ca6","isChanged":false}],"chairs":["Ada Berg"],"clerks":["Olga"],"acts":[]}', 0, '[{"id": 1, "kind": "motion", "text": "The fee is 50.", "draft": null, "title": "Fee", "whole": "The fee is 50.\nThe fee is 40.\nIt is due in May.", "parent": null, "candidates": []}, {"id": 2, "kind": "motion", "text": "The fee is 40.", "draft": null, "title": "Lower fee", "whole": "The fee is 40.", "parent": 1, "candidates": []}, {"id": 3, "kind": "motion", "text": "It is due in May.", "draft": null, "title": "Day", "whole": "It is due in May.", "parent": 1, "candidates": []}]'),
	(8, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}', -2000000010, '2027-01-01 21:13:14.067727+00', '2027-01-01 21:13:14.797569+00', true, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 7, "represented": 0}', '{"format":"plenum-minutes-2","edition":2,"version":1,"previous":null,"key":null,"meeting":{"id":8,"name":"Annual meeting","scheduled":"2099-03-14T19:00:00+01:00","timezone":"Europe/Paris"},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"Europe/Berlin"},"standings":{"votes":[{"poll":27,"purpose":"clause","items":[2],"whole":"failed"},{"poll":28,"purpose":"motion","items":[1]}],"undecided":[]},"taken":[2,1],"links":[{"at":"2027-01-01T22:13:14+01:00","action":"exported","member":null,"organiser":"Olga"}],"opened":"2027-01-01T22:13:14+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":null,"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"latecomersVote":true},"opening":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":7,"represented":0},"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"entitled":7,"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"The fee is 50.","label":"1","moved":null,"mover":"","notes":"","state":"done","title":"Fee","parent":null,"isProposal":false},{"id":2,"kind":"motion","text":"The fee is 40.","label":"1.1","moved":null,"mover":"","notes":"","state":"done","title":"Lower fee","parent":1,"isProposal":false},{"id":3,"kind":"motion","text":"It is due in May.","label":"1.2","moved":null,"mover":"","notes":"","state":"planned","title":"Day","parent":1,"isProposal":false}],"rollChanges":[],"attendance":[{"id":1,"name":"Ada Berg","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:14+01:00","hall":"paper","went":null}]},{"id":2,"name":"Bo Lind","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:14+01:00","hall":"paper","went":null}]},{"id":3,"name":"Cy Holm","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:14+01:00","hall":"paper","went":null}]},{"id":4,"name":"Di Nash","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:14+01:00","hall":"paper","went":null}]}],"mandates":[],"polls":[{"id":27,"question":"Lower fee","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-01T22:13:15+01:00","closes":"2027-01-01T22:18:15+01:00","ended":"2027-01-01T22:13:15+01:00","voters":4,"present":4,"by":{"id":-2000000010,"name":"Olga"},"tally":[3,1,0],"item":2,"votes":[],"decision":{"number":1,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":1,"of":4,"yes":3,"base":"decided","hall":{"cast":4,"blank":0,"tally":[3,1,0],"voters":4},"need":[1,2],"tied":false,"blank":0,"tally":[3,1,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":4,"notVoted":0,"tiebreak":null},"manner":"hands","purpose":"clause","subjects":[{"id":2,"title":"Lower fee","headings":["Fee"]}],"text":"The fee is 40.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The fee is 40."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[3,1,0],"papers":4},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":28,"question":"Fee","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-01T22:13:15+01:00","closes":"2027-01-01T22:18:15+01:00","ended":"2027-01-01T22:13:15+01:00","voters":4,"present":4,"by":{"id":-2000000010,"name":"Olga"},"tally":[1,3,0],"item":1,"votes":[],"decision":{"number":2,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":3,"of":4,"yes":1,"base":"decided","hall":{"cast":4,"blank":0,"tally":[1,3,0],"voters":4},"need":[1,2],"tied":false,"blank":0,"tally":[1,3,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":false,"minimum":null,"electors":4,"notVoted":0,"tiebreak":null},"manner":"hands","text":"The fee is 50.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The fee is 50."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[1,3,0],"papers":4},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null}],"seals":[{"line":474,"hash":"5e012f575da84c5e72eb542d305afd550b3b5cd862ce1b024e012788dee32c8f","isChanged":false},{"line":475,"hash":"4eae65948122182f367735d6e6684111e1d528161e559104c8abf878fb820294","isChanged":false},{"line":478,"hash":"8199d89bbbe4943b96f6c24bf911b30f7d560e83c9cbcd6c271fc7766ff696b8","isChanged":false},{"line":493,"hash":"87fa49e69cafb7636f841329be05e528c7f1b24de038ddf8cc3a513a35064c82","isChanged":false},{"line":508,"hash":"4c8f516c1f838e00afb8cd18afecd6f23e6928de6352ea731d0dff2dd404034a","isChanged":false}],"chairs":["Ada Berg"],"clerks":["Olga"],"acts":[]}', 0, '[{"id": 1, "kind": "motion", "text": "The fee is 50.", "draft": null, "title": "Fee", "whole": "The fee is 50.\nThe fee is 40.\nIt is due in May.", "parent": null, "candidates": []}, {"id": 2, "kind": "motion", "text": "The fee is 40.", "draft": null, "title": "Lower fee", "whole": "The fee is 40.", "parent": 1, "candidates": []}, {"id": 3, "kind": "motion", "text": "It is due in May.", "draft": null, "title": "Day", "whole": "It is due in May.", "parent": 1, "candidates": []}]'),
	(7, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}', -2000000010, '2027-01-01 21:13:10.961212+00', '2027-01-01 21:13:11.391512+00', true, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 7, "represented": 0}', '{"format":"plenum-minutes-2","edition":2,"version":1,"previous":null,"key":null,"meeting":{"id":7,"name":"Annual meeting","scheduled":"2099-03-14T19:00:00+01:00","timezone":"Europe/Paris"},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"Europe/Berlin"},"standings":{"votes":[{"poll":25,"purpose":"clause","items":[2],"whole":"failed"},{"poll":26,"purpose":"motion","items":[1]}],"undecided":[]},"taken":[2,1],"links":[{"at":"2027-01-01T22:13:11+01:00","action":"exported","member":null,"organiser":"Olga"}],"opened":"2027-01-01T22:13:11+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":null,"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"latecomersVote":true},"opening":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":7,"represented":0},"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"entitled":7,"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"The fee is 50.","label":"1","moved":null,"mover":"","notes":"","state":"done","title":"Fee","parent":null,"isProposal":false},{"id":2,"kind":"motion","text":"The fee is 40.","label":"1.1","moved":null,"mover":"","notes":"","state":"done","title":"Lower fee","parent":1,"relation":"clause","isProposal":false},{"id":3,"kind":"motion","text":"It is due in May.","label":"1.2","moved":null,"mover":"","notes":"","state":"planned","title":"Day","parent":1,"isProposal":false}],"rollChanges":[],"attendance":[{"id":1,"name":"Ada Berg","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:11+01:00","hall":"paper","went":null}]},{"id":2,"name":"Bo Lind","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:11+01:00","hall":"paper","went":null}]},{"id":3,"name":"Cy Holm","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:11+01:00","hall":"paper","went":null}]},{"id":4,"name":"Di Nash","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:11+01:00","hall":"paper","went":null}]}],"mandates":[],"polls":[{"id":25,"question":"Lower fee","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-01T22:13:11+01:00","closes":"2027-01-01T22:18:11+01:00","ended":"2027-01-01T22:13:11+01:00","voters":4,"present":4,"by":{"id":-2000000010,"name":"Olga"},"tally":[3,1,0],"item":2,"votes":[],"decision":{"number":1,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":1,"of":4,"yes":3,"base":"decided","hall":{"cast":4,"blank":0,"tally":[3,1,0],"voters":4},"need":[1,2],"tied":false,"blank":0,"tally":[3,1,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":4,"notVoted":0,"tiebreak":null},"manner":"hands","text":"The fee is 40.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The fee is 40."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[3,1,0],"papers":4},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":26,"question":"Fee","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-01T22:13:12+01:00","closes":"2027-01-01T22:18:12+01:00","ended":"2027-01-01T22:13:12+01:00","voters":4,"present":4,"by":{"id":-2000000010,"name":"Olga"},"tally":[1,3,0],"item":1,"votes":[],"decision":{"number":2,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":3,"of":4,"yes":1,"base":"decided","hall":{"cast":4,"blank":0,"tally":[1,3,0],"voters":4},"need":[1,2],"tied":false,"blank":0,"tally":[1,3,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":false,"minimum":null,"electors":4,"notVoted":0,"tiebreak":null},"manner":"hands","text":"The fee is 50.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The fee is 50."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[1,3,0],"papers":4},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null}],"seals":[{"line":429,"hash":"a5a4d00cbc46f7b51448fe62fbbc9439510c5c1641b51a1921a9939782b4609f","isChanged":false},{"line":430,"hash":"e2478443e8b2518d8b363ae827d2d14e0d168db92db2a56e0d7f894205366284","isChanged":false},{"line":433,"hash":"c22cf249c06b68363305c705bb05f3e51183ab6c445821a337cc511da1f38767","isChanged":false},{"line":447,"hash":"0e93ae4b81c4f0edba3a56af87c0ccaca1022c8153b18f5888b2b75bf2fb8fee","isChanged":false},{"line":462,"hash":"9d99f1092f2bb2e25cee4480012769bc2b2e0e033e578b3766b8d38151d85455","isChanged":false}],"chairs":["Ada Berg"],"clerks":["Olga"],"acts":[]}', 0, '[{"id": 1, "kind": "motion", "text": "The fee is 50.", "draft": null, "title": "Fee", "whole": "The fee is 50.\nThe fee is 40.\nIt is due in May.", "parent": null, "candidates": []}, {"id": 2, "kind": "motion", "text": "The fee is 40.", "draft": null, "title": "Lower fee", "whole": "The fee is 40.", "parent": 1, "relation": "clause", "candidates": []}, {"id": 3, "kind": "motion", "text": "It is due in May.", "draft": null, "title": "Day", "whole": "It is due in May.", "parent": 1, "candidates": []}]'),
	(10, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}', -2000000010, '2027-01-01 21:13:21.791061+00', '2027-01-01 21:13:22.479628+00', true, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 7, "represented": 0}', '{"format":"plenum-minutes-2","edition":2,"version":1,"previous":null,"key":null,"meeting":{"id":10,"name":"Annual meeting","scheduled":"2099-03-14T19:00:00+01:00","timezone":"Europe/Paris"},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"Europe/Berlin"},"standings":{"votes":[{"poll":31,"purpose":"clause","items":[2],"replacedBy":32,"whole":"failed"},{"poll":32,"purpose":"clause","items":[2],"whole":"failed"},{"poll":33,"purpose":"motion","items":[1]}],"undecided":[]},"taken":[2,1],"links":[{"at":"2027-01-01T22:13:22+01:00","action":"exported","member":null,"organiser":"Olga"}],"opened":"2027-01-01T22:13:22+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":null,"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"latecomersVote":true},"opening":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":7,"represented":0},"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"entitled":7,"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"The fee is 50.","label":"1","moved":null,"mover":"","notes":"","state":"done","title":"Fee","parent":null,"isProposal":false},{"id":2,"kind":"motion","text":"The fee is 40.","label":"1.1","moved":null,"mover":"","notes":"","state":"done","title":"Lower fee","parent":1,"isProposal":false},{"id":3,"kind":"motion","text":"It is due in May.","label":"1.2","moved":null,"mover":"","notes":"","state":"planned","title":"Day","parent":1,"isProposal":false}],"rollChanges":[],"attendance":[{"id":1,"name":"Ada Berg","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:22+01:00","hall":"paper","went":null}]},{"id":2,"name":"Bo Lind","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:22+01:00","hall":"paper","went":null}]},{"id":3,"name":"Cy Holm","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:22+01:00","hall":"paper","went":null}]},{"id":4,"name":"Di Nash","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:22+01:00","hall":"paper","went":null}]}],"mandates":[],"polls":[{"id":31,"question":"Lower fee","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-01T22:13:22+01:00","closes":"2027-01-01T22:18:22+01:00","ended":"2027-01-01T22:13:22+01:00","voters":4,"present":4,"by":{"id":-2000000010,"name":"Olga"},"tally":[3,1,0],"item":2,"votes":[],"decision":{"number":1,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":1,"of":4,"yes":3,"base":"decided","hall":{"cast":4,"blank":0,"tally":[3,1,0],"voters":4},"need":[1,2],"tied":false,"blank":0,"tally":[3,1,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":4,"notVoted":0,"tiebreak":null},"manner":"hands","text":"The fee is 40.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The fee is 40."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[3,1,0],"papers":4},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":32,"question":"The fee is 40.","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-01T22:13:22+01:00","closes":"2027-01-01T22:18:22+01:00","ended":"2027-01-01T22:13:23+01:00","voters":4,"present":4,"by":{"id":-2000000010,"name":"Olga"},"tally":[1,3,0],"item":2,"votes":[],"decision":{"number":2,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":3,"of":4,"yes":1,"base":"decided","hall":{"cast":4,"blank":0,"tally":[1,3,0],"voters":4},"need":[1,2],"tied":false,"blank":0,"tally":[1,3,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":false,"minimum":null,"electors":4,"notVoted":0,"tiebreak":null},"manner":"hands","text":"The fee is 40.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The fee is 40."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[1,3,0],"papers":4},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":33,"question":"Fee","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-01T22:13:23+01:00","closes":"2027-01-01T22:18:23+01:00","ended":"2027-01-01T22:13:23+01:00","voters":4,"present":4,"by":{"id":-2000000010,"name":"Olga"},"tally":[1,3,0],"item":1,"votes":[],"decision":{"number":3,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":3,"of":4,"yes":1,"base":"decided","hall":{"cast":4,"blank":0,"tally":[1,3,0],"voters":4},"need":[1,2],"tied":false,"blank":0,"tally":[1,3,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":false,"minimum":null,"electors":4,"notVoted":0,"tiebreak":null},"manner":"hands","text":"The fee is 50.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The fee is 50."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[1,3,0],"papers":4},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null}],"seals":[{"line":565,"hash":"9a0b6ce7870cf90296a8a88a2f47b9f116a0b63f736fa22d3254d69012430951","isChanged":false},{"line":566,"hash":"61a4982dd1c9b5999543ef00ced492c06e14810ac9c8c91d2a5ee4b4191f2f5f","isChanged":false},{"line":569,"hash":"b5e1127f30b2ded407504b2632be597fd7d9e57d81d73730556cbd23c195ee68","isChanged":false},{"line":583,"hash":"7355c95992d66c0fab0654be464bb94bd18b50ddd7bed443f94e3376b717b2b9","isChanged":false},{"line":596,"hash":"d6025ae56751844e7e5ac7f2758943fff7afc389e7787cb34f806ce38fa85d2c","isChanged":false},{"line":611,"hash":"b362450d95e4bc9a27884716e38779059a1bdf6e71019ceedeca414a4bf0b135","isChanged":false}],"chairs":["Ada Berg"],"clerks":["Olga"],"acts":[{"kind":"reversed","by":"Olga","byId":-2000000010,"at":"2027-01-01T22:13:22+01:00","former":31,"polls":[32],"boxedAt":[32]}]}', 0, '[{"id": 1, "kind": "motion", "text": "The fee is 50.", "draft": null, "title": "Fee", "whole": "The fee is 50.\nThe fee is 40.\nIt is due in May.", "parent": null, "candidates": []}, {"id": 2, "kind": "motion", "text": "The fee is 40.", "draft": null, "title": "Lower fee", "whole": "The fee is 40.", "parent": 1, "candidates": []}, {"id": 3, "kind": "motion", "text": "It is due in May.", "draft": null, "title": "Day", "whole": "It is due in May.", "parent": 1, "candidates": []}]'),
	(9, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}', -2000000010, '2027-01-01 21:13:18.469259+00', '2027-01-01 21:13:19.082717+00', true, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 7, "represented": 0}', '{"format":"plenum-minutes-2","edition":2,"version":1,"previous":null,"key":null,"meeting":{"id":9,"name":"Annual meeting","scheduled":"2099-03-14T19:00:00+01:00","timezone":"Europe/Paris"},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"Europe/Berlin"},"standings":{"votes":[{"poll":29,"purpose":"clause","items":[2],"whole":"failed"},{"poll":30,"purpose":"motion","items":[1]}],"undecided":[]},"taken":[2,1],"links":[{"at":"2027-01-01T22:13:18+01:00","action":"exported","member":null,"organiser":"Olga"}],"opened":"2027-01-01T22:13:19+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":null,"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"latecomersVote":true},"opening":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":7,"represented":0},"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"entitled":7,"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"The fee is 50.","label":"1","moved":null,"mover":"","notes":"","state":"done","title":"Fee","parent":null,"isProposal":false},{"id":2,"kind":"motion","text":"The fee is 40.","label":"1.1","moved":null,"mover":"","notes":"","state":"done","title":"Lower fee","parent":1,"isProposal":false},{"id":3,"kind":"motion","text":"It is due in May.","label":"1.2","moved":null,"mover":"","notes":"","state":"planned","title":"Day","parent":1,"isProposal":false}],"rollChanges":[],"attendance":[{"id":1,"name":"Ada Berg","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:18+01:00","hall":"paper","went":null}]},{"id":2,"name":"Bo Lind","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:18+01:00","hall":"paper","went":null}]},{"id":3,"name":"Cy Holm","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:18+01:00","hall":"paper","went":null}]},{"id":4,"name":"Di Nash","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:19+01:00","hall":"paper","went":null}]}],"mandates":[],"polls":[{"id":29,"question":"Lower fee","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-01T22:13:19+01:00","closes":"2027-01-01T22:18:19+01:00","ended":"2027-01-01T22:13:19+01:00","voters":4,"present":4,"by":{"id":-2000000010,"name":"Olga"},"tally":[1,3,0],"item":2,"votes":[],"decision":{"number":1,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":3,"of":4,"yes":1,"base":"decided","hall":{"cast":4,"blank":0,"tally":[1,3,0],"voters":4},"need":[1,2],"tied":false,"blank":0,"tally":[1,3,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":false,"minimum":null,"electors":4,"notVoted":0,"tiebreak":null},"manner":"hands","text":"The fee is 40.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The fee is 40."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[1,3,0],"papers":4},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":30,"question":"Fee","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-01T22:13:19+01:00","closes":"2027-01-01T22:18:19+01:00","ended":"2027-01-01T22:13:19+01:00","voters":4,"present":4,"by":{"id":-2000000010,"name":"Olga"},"tally":[1,3,0],"item":1,"votes":[],"decision":{"number":2,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":3,"of":4,"yes":1,"base":"decided","hall":{"cast":4,"blank":0,"tally":[1,3,0],"voters":4},"need":[1,2],"tied":false,"blank":0,"tally":[1,3,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":false,"minimum":null,"electors":4,"notVoted":0,"tiebreak":null},"manner":"hands","text":"The fee is 50.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The fee is 50."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[1,3,0],"papers":4},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null}],"seals":[{"line":520,"hash":"e0b846ca4c6984415acba20611ae7064428cfc51b0ebabe0f13bea78c7fbad8e","isChanged":false},{"line":521,"hash":"8fff9310c08c9a268e41f3895da4061a65ed4c25202452265e0c9b26a4ff5543","isChanged":false},{"line":525,"hash":"ca5ad3b0d290f5e2da087355762135146bd0cefb7cc9a5dd58d8d450db828868","isChanged":false},{"line":538,"hash":"7f21848037ffd9c4b7947578979c19014ba096dcb20da19d961b1b227a0b485b","isChanged":false},{"line":553,"hash":"a4deaa3be25844fdecd765cb2f35fddc25e7d164b75570218cd3a43dff0d37c3","isChanged":false}],"chairs":["Ada Berg"],"clerks":["Olga"],"acts":[]}', 0, '[{"id": 1, "kind": "motion", "text": "The fee is 50.", "draft": null, "title": "Fee", "whole": "The fee is 50.\nThe fee is 40.\nIt is due in May.", "parent": null, "candidates": []}, {"id": 2, "kind": "motion", "text": "The fee is 40.", "draft": null, "title": "Lower fee", "whole": "The fee is 40.", "parent": 1, "candidates": []}, {"id": 3, "kind": "motion", "text": "It is due in May.", "draft": null, "title": "Day", "whole": "It is due in May.", "parent": 1, "candidates": []}]'),
	(11, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}', -2000000010, '2027-01-01 21:13:25.5555+00', '2027-01-01 21:13:26.233805+00', true, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 7, "represented": 0}', '{"format":"plenum-minutes-2","edition":2,"version":1,"previous":null,"key":null,"meeting":{"id":11,"name":"Annual meeting","scheduled":"2099-03-14T19:00:00+01:00","timezone":"Europe/Paris"},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"Europe/Berlin"},"standings":{"votes":[{"poll":34,"purpose":"clause","items":[2]},{"poll":35,"purpose":"motion","items":[1]}],"undecided":[]},"taken":[2,1],"links":[{"at":"2027-01-01T22:13:25+01:00","action":"exported","member":null,"organiser":"Olga"}],"opened":"2027-01-01T22:13:26+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":null,"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"latecomersVote":true},"opening":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":7,"represented":0},"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"entitled":7,"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"The fee is 50.","label":"1","moved":null,"mover":"","notes":"","state":"done","title":"Fee","parent":null,"isProposal":false},{"id":2,"kind":"motion","text":"The fee is 40.","label":"1.1","moved":null,"mover":"","notes":"","state":"done","title":"Lower fee","parent":1,"isProposal":false},{"id":3,"kind":"motion","text":"It is due in May.","label":"1.2","moved":null,"mover":"","notes":"","state":"planned","title":"Day","parent":1,"isProposal":false}],"rollChanges":[],"attendance":[{"id":1,"name":"Ada Berg","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:25+01:00","hall":"paper","went":null}]},{"id":2,"name":"Bo Lind","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:25+01:00","hall":"paper","went":null}]},{"id":3,"name":"Cy Holm","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:26+01:00","hall":"paper","went":null}]},{"id":4,"name":"Di Nash","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:13:26+01:00","hall":"paper","went":null}]}],"mandates":[],"polls":[{"id":34,"question":"Lower fee","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-01T22:13:26+01:00","closes":"2027-01-01T22:18:26+01:00","ended":"2027-01-01T22:13:26+01:00","voters":4,"present":4,"by":{"id":-2000000010,"name":"Olga"},"tally":[3,1,0],"item":2,"votes":[],"decision":{"number":1,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":1,"of":4,"yes":3,"base":"decided","hall":{"cast":4,"blank":0,"tally":[3,1,0],"voters":4},"need":[1,2],"tied":false,"blank":0,"tally":[3,1,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":4,"notVoted":0,"tiebreak":null},"manner":"hands","text":"The fee is 40.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The fee is 40."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[3,1,0],"papers":4},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":35,"question":"Fee","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-01T22:13:26+01:00","closes":"2027-01-01T22:18:26+01:00","ended":"2027-01-01T22:13:26+01:00","voters":4,"present":4,"by":{"id":-2000000010,"name":"Olga"},"tally":[3,1,0],"item":1,"votes":[],"decision":{"number":2,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":1,"of":4,"yes":3,"base":"decided","hall":{"cast":4,"blank":0,"tally":[3,1,0],"voters":4},"need":[1,2],"tied":false,"blank":0,"tally":[3,1,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":4,"notVoted":0,"tiebreak":null},"manner":"hands","text":"The fee is 50.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The fee is 50."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[3,1,0],"papers":4},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null}],"seals":[{"line":623,"hash":"63592605da073a81950c39c2500d7122e96722e3013f2520363ef20d71e56524","isChanged":false},{"line":624,"hash":"be1803a412400453e1462d9aa99d893ffe51a595d6b2b0c5e131226f121c9118","isChanged":false},{"line":628,"hash":"e9a3d3eb7bd952a6f68cee918bc2c6f100b4ea321c2205a4fff846aca9fc9b06","isChanged":false},{"line":641,"hash":"51b46a9208cbec7616012eefb9f85578bd85b42f10303a359ae103ddd250d617","isChanged":false},{"line":656,"hash":"e59ae481504a016fbdcf0e2e6f61b52bc7114afed41525ece79bfb839d3ea6f4","isChanged":false}],"chairs":["Ada Berg"],"clerks":["Olga"],"acts":[]}', 0, '[{"id": 1, "kind": "motion", "text": "The fee is 50.", "draft": null, "title": "Fee", "whole": "The fee is 50.\nThe fee is 40.\nIt is due in May.", "parent": null, "candidates": []}, {"id": 2, "kind": "motion", "text": "The fee is 40.", "draft": null, "title": "Lower fee", "whole": "The fee is 40.", "parent": 1, "candidates": []}, {"id": 3, "kind": "motion", "text": "It is due in May.", "draft": null, "title": "Day", "whole": "It is due in May.", "parent": 1, "candidates": []}]');


--
-- Data for Name: association; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.association VALUES
	(true, 'Rowing Club', 'en', 'UTC', 'http://127.0.0.1:28136', '2026-12-31 13:39:04.13802+00', false, '', '', '');


--
-- Data for Name: attachment; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: attachment_piece; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: attendance; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.attendance VALUES
	(1, 1, '2026-12-31 13:39:16.72429+00', NULL, '2026-12-31 13:39:21.035471+00', NULL),
	(1, 2, '2026-12-31 13:39:17.069183+00', NULL, '2026-12-31 13:39:21.035471+00', NULL),
	(1, 5, '2026-12-31 13:39:17.069183+00', NULL, '2026-12-31 13:39:21.035471+00', NULL),
	(1, 3, '2026-12-31 13:39:17.069183+00', NULL, '2026-12-31 13:39:21.035471+00', NULL),
	(1, 4, '2026-12-31 13:39:17.069183+00', NULL, '2026-12-31 13:39:21.035471+00', NULL),
	(4, -2000000010, '2026-12-31 13:39:40.204513+00', NULL, '2026-12-31 13:39:41.490966+00', '2026-12-31 13:39:44.249024+00'),
	(5, -2000000010, '2027-01-01 21:13:02.614416+00', NULL, '2027-01-01 21:13:03.429508+00', '2027-01-01 21:13:04.367215+00'),
	(6, -2000000010, '2027-01-01 21:13:06.90248+00', NULL, '2027-01-01 21:13:07.632479+00', '2027-01-01 21:13:08.413684+00'),
	(7, -2000000010, '2027-01-01 21:13:10.93645+00', NULL, '2027-01-01 21:13:11.364976+00', '2027-01-01 21:13:12.175828+00'),
	(8, -2000000010, '2027-01-01 21:13:14.012238+00', NULL, '2027-01-01 21:13:14.776711+00', '2027-01-01 21:13:15.734469+00'),
	(9, -2000000010, '2027-01-01 21:13:18.414602+00', NULL, '2027-01-01 21:13:19.062781+00', '2027-01-01 21:13:19.732257+00'),
	(10, -2000000010, '2027-01-01 21:13:21.726555+00', NULL, '2027-01-01 21:13:22.445778+00', '2027-01-01 21:13:23.335475+00'),
	(11, -2000000010, '2027-01-01 21:13:25.499806+00', NULL, '2027-01-01 21:13:26.180254+00', '2027-01-01 21:13:27.064344+00');


--
-- Data for Name: ballot; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: ballot_key; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: ban; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: booth; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: booth_visit; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: candidacy; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: chat_command; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: check_in; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.check_in VALUES
	(4, 1, 'paper', -2000000010, '2026-12-31 13:39:41.129866+00', NULL, NULL, NULL),
	(4, 2, 'paper', -2000000010, '2026-12-31 13:39:41.209326+00', NULL, NULL, NULL),
	(4, 3, 'paper', -2000000010, '2026-12-31 13:39:41.258646+00', NULL, NULL, NULL),
	(4, 4, 'paper', -2000000010, '2026-12-31 13:39:41.30916+00', NULL, NULL, NULL),
	(4, 5, 'paper', -2000000010, '2026-12-31 13:39:41.343648+00', NULL, NULL, NULL),
	(4, 6, 'paper', -2000000010, '2026-12-31 13:39:41.389991+00', NULL, NULL, NULL),
	(4, 7, 'paper', -2000000010, '2026-12-31 13:39:41.43955+00', NULL, NULL, NULL),
	(5, 1, 'paper', -2000000010, '2027-01-01 21:13:03.18425+00', NULL, NULL, NULL),
	(5, 2, 'paper', -2000000010, '2027-01-01 21:13:03.250252+00', NULL, NULL, NULL),
	(5, 3, 'paper', -2000000010, '2027-01-01 21:13:03.30821+00', NULL, NULL, NULL),
	(5, 4, 'paper', -2000000010, '2027-01-01 21:13:03.379391+00', NULL, NULL, NULL),
	(6, 1, 'paper', -2000000010, '2027-01-01 21:13:07.498993+00', NULL, NULL, NULL),
	(6, 2, 'paper', -2000000010, '2027-01-01 21:13:07.515962+00', NULL, NULL, NULL),
	(6, 3, 'paper', -2000000010, '2027-01-01 21:13:07.566406+00', NULL, NULL, NULL),
	(6, 4, 'paper', -2000000010, '2027-01-01 21:13:07.596692+00', NULL, NULL, NULL),
	(7, 1, 'paper', -2000000010, '2027-01-01 21:13:11.208865+00', NULL, NULL, NULL),
	(7, 2, 'paper', -2000000010, '2027-01-01 21:13:11.250951+00', NULL, NULL, NULL),
	(7, 3, 'paper', -2000000010, '2027-01-01 21:13:11.283016+00', NULL, NULL, NULL),
	(7, 4, 'paper', -2000000010, '2027-01-01 21:13:11.317778+00', NULL, NULL, NULL),
	(8, 1, 'paper', -2000000010, '2027-01-01 21:13:14.579944+00', NULL, NULL, NULL),
	(8, 2, 'paper', -2000000010, '2027-01-01 21:13:14.637271+00', NULL, NULL, NULL),
	(8, 3, 'paper', -2000000010, '2027-01-01 21:13:14.685829+00', NULL, NULL, NULL),
	(8, 4, 'paper', -2000000010, '2027-01-01 21:13:14.729844+00', NULL, NULL, NULL),
	(9, 1, 'paper', -2000000010, '2027-01-01 21:13:18.830384+00', NULL, NULL, NULL),
	(9, 2, 'paper', -2000000010, '2027-01-01 21:13:18.905775+00', NULL, NULL, NULL),
	(9, 3, 'paper', -2000000010, '2027-01-01 21:13:18.986304+00', NULL, NULL, NULL),
	(9, 4, 'paper', -2000000010, '2027-01-01 21:13:19.028999+00', NULL, NULL, NULL),
	(10, 1, 'paper', -2000000010, '2027-01-01 21:13:22.146146+00', NULL, NULL, NULL),
	(10, 2, 'paper', -2000000010, '2027-01-01 21:13:22.179024+00', NULL, NULL, NULL),
	(10, 3, 'paper', -2000000010, '2027-01-01 21:13:22.234285+00', NULL, NULL, NULL),
	(10, 4, 'paper', -2000000010, '2027-01-01 21:13:22.38636+00', NULL, NULL, NULL),
	(11, 1, 'paper', -2000000010, '2027-01-01 21:13:25.944525+00', NULL, NULL, NULL),
	(11, 2, 'paper', -2000000010, '2027-01-01 21:13:25.998313+00', NULL, NULL, NULL),
	(11, 3, 'paper', -2000000010, '2027-01-01 21:13:26.050524+00', NULL, NULL, NULL),
	(11, 4, 'paper', -2000000010, '2027-01-01 21:13:26.115079+00', NULL, NULL, NULL);


--
-- Data for Name: circumstances; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.circumstances VALUES
	(1, '{"touched": {"named": [{"at": "2026-12-31T14:39:19+01:00", "by": "Ada Berg", "kind": "proxyEntered", "name": "Fay Gill", "holder": "Ada Berg", "member": 6}, {"at": "2026-12-31T14:39:19+01:00", "by": "Ada Berg", "kind": "proxyEntered", "name": "Gus Ek", "holder": "Cy Holm", "member": 7}]}}'),
	(2, '{}'),
	(3, '{"touched": {"named": []}, "uninvited": 4}'),
	(4, '{}'),
	(5, '{}'),
	(6, '{}'),
	(7, '{}'),
	(8, '{}'),
	(9, '{}'),
	(10, '{}'),
	(11, '{}');


--
-- Data for Name: cluster; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.cluster VALUES
	('84993bbd-ca51-4285-a363-578e77294739', '\x91e307c46d50447d8ff89fa719d9ac2507ce9708f40f4adc8f52ae6a2ba552f3');


--
-- Data for Name: code_tries; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(5, -2000000010, 'ask-1', '2027-01-01 21:13:02.690305+00'),
	(5, -2000000010, 'ask-2', '2027-01-01 21:13:02.799459+00'),
	(5, -2000000010, 'ask-3', '2027-01-01 21:13:03.18425+00'),
	(5, -2000000010, 'ask-4', '2027-01-01 21:13:03.250252+00'),
	(5, -2000000010, 'ask-5', '2027-01-01 21:13:03.30821+00'),
	(5, -2000000010, 'ask-6', '2027-01-01 21:13:03.379391+00'),
	(5, -2000000010, 'ask-7', '2027-01-01 21:13:03.429508+00'),
	(5, -2000000010, 'ask-8', '2027-01-01 21:13:03.716747+00'),
	(5, -2000000010, 'ask-9', '2027-01-01 21:13:03.771993+00'),
	(5, -2000000010, 'ask-10', '2027-01-01 21:13:03.892014+00'),
	(5, -2000000010, 'ask-11', '2027-01-01 21:13:03.908105+00'),
	(5, -2000000010, 'ask-12', '2027-01-01 21:13:04.065775+00'),
	(5, -2000000010, 'ask-13', '2027-01-01 21:13:04.136419+00'),
	(5, -2000000010, 'ask-14', '2027-01-01 21:13:04.210283+00'),
	(5, -2000000010, 'ask-15', '2027-01-01 21:13:04.245577+00'),
	(5, -2000000010, 'ask-16', '2027-01-01 21:13:04.354341+00'),
	(6, -2000000010, 'ask-17', '2027-01-01 21:13:06.950891+00'),
	(6, -2000000010, 'ask-18', '2027-01-01 21:13:07.101991+00'),
	(6, -2000000010, 'ask-19', '2027-01-01 21:13:07.498993+00'),
	(6, -2000000010, 'ask-20', '2027-01-01 21:13:07.515962+00'),
	(6, -2000000010, 'ask-21', '2027-01-01 21:13:07.566406+00'),
	(6, -2000000010, 'ask-22', '2027-01-01 21:13:07.596692+00'),
	(6, -2000000010, 'ask-23', '2027-01-01 21:13:07.632479+00'),
	(6, -2000000010, 'ask-24', '2027-01-01 21:13:07.886937+00'),
	(6, -2000000010, 'ask-25', '2027-01-01 21:13:07.962396+00'),
	(6, -2000000010, 'ask-26', '2027-01-01 21:13:08.066547+00'),
	(6, -2000000010, 'ask-27', '2027-01-01 21:13:08.117792+00'),
	(6, -2000000010, 'ask-28', '2027-01-01 21:13:08.228124+00'),
	(6, -2000000010, 'ask-29', '2027-01-01 21:13:08.288861+00'),
	(6, -2000000010, 'ask-30', '2027-01-01 21:13:08.309267+00'),
	(6, -2000000010, 'ask-31', '2027-01-01 21:13:08.408497+00'),
	(7, -2000000010, 'ask-32', '2027-01-01 21:13:10.961212+00'),
	(7, -2000000010, 'ask-33', '2027-01-01 21:13:11.014116+00'),
	(7, -2000000010, 'ask-34', '2027-01-01 21:13:11.208865+00'),
	(7, -2000000010, 'ask-35', '2027-01-01 21:13:11.250951+00'),
	(7, -2000000010, 'ask-36', '2027-01-01 21:13:11.283016+00'),
	(7, -2000000010, 'ask-37', '2027-01-01 21:13:11.317778+00'),
	(7, -2000000010, 'ask-38', '2027-01-01 21:13:11.364976+00'),
	(7, -2000000010, 'ask-39', '2027-01-01 21:13:11.637174+00'),
	(7, -2000000010, 'ask-40', '2027-01-01 21:13:11.717016+00'),
	(7, -2000000010, 'ask-41', '2027-01-01 21:13:11.811871+00'),
	(7, -2000000010, 'ask-42', '2027-01-01 21:13:11.826884+00'),
	(7, -2000000010, 'ask-43', '2027-01-01 21:13:11.923258+00'),
	(7, -2000000010, 'ask-44', '2027-01-01 21:13:12.007365+00'),
	(7, -2000000010, 'ask-45', '2027-01-01 21:13:12.090272+00'),
	(7, -2000000010, 'ask-46', '2027-01-01 21:13:12.103014+00'),
	(7, -2000000010, 'ask-47', '2027-01-01 21:13:12.169764+00'),
	(8, -2000000010, 'ask-48', '2027-01-01 21:13:14.067727+00'),
	(8, -2000000010, 'ask-49', '2027-01-01 21:13:14.175738+00'),
	(8, -2000000010, 'ask-50', '2027-01-01 21:13:14.579944+00'),
	(8, -2000000010, 'ask-51', '2027-01-01 21:13:14.637271+00'),
	(8, -2000000010, 'ask-52', '2027-01-01 21:13:14.685829+00'),
	(8, -2000000010, 'ask-53', '2027-01-01 21:13:14.729844+00'),
	(8, -2000000010, 'ask-54', '2027-01-01 21:13:14.776711+00'),
	(8, -2000000010, 'ask-55', '2027-01-01 21:13:15.090505+00'),
	(8, -2000000010, 'ask-56', '2027-01-01 21:13:15.146983+00'),
	(8, -2000000010, 'ask-57', '2027-01-01 21:13:15.204344+00'),
	(8, -2000000010, 'ask-58', '2027-01-01 21:13:15.241772+00'),
	(8, -2000000010, 'ask-59', '2027-01-01 21:13:15.350835+00'),
	(8, -2000000010, 'ask-60', '2027-01-01 21:13:15.468396+00'),
	(8, -2000000010, 'ask-61', '2027-01-01 21:13:15.607804+00'),
	(8, -2000000010, 'ask-62', '2027-01-01 21:13:15.629527+00'),
	(8, -2000000010, 'ask-63', '2027-01-01 21:13:15.729843+00'),
	(9, -2000000010, 'ask-64', '2027-01-01 21:13:18.469259+00'),
	(9, -2000000010, 'ask-65', '2027-01-01 21:13:18.605764+00'),
	(9, -2000000010, 'ask-66', '2027-01-01 21:13:18.830384+00'),
	(9, -2000000010, 'ask-67', '2027-01-01 21:13:18.905775+00'),
	(9, -2000000010, 'ask-68', '2027-01-01 21:13:18.986304+00'),
	(9, -2000000010, 'ask-69', '2027-01-01 21:13:19.028999+00'),
	(9, -2000000010, 'ask-70', '2027-01-01 21:13:19.062781+00'),
	(9, -2000000010, 'ask-71', '2027-01-01 21:13:19.338977+00'),
	(9, -2000000010, 'ask-72', '2027-01-01 21:13:19.367109+00'),
	(9, -2000000010, 'ask-73', '2027-01-01 21:13:19.421222+00'),
	(9, -2000000010, 'ask-74', '2027-01-01 21:13:19.434565+00'),
	(9, -2000000010, 'ask-75', '2027-01-01 21:13:19.533689+00'),
	(9, -2000000010, 'ask-76', '2027-01-01 21:13:19.569119+00'),
	(9, -2000000010, 'ask-77', '2027-01-01 21:13:19.615017+00'),
	(9, -2000000010, 'ask-78', '2027-01-01 21:13:19.634745+00'),
	(9, -2000000010, 'ask-79', '2027-01-01 21:13:19.723944+00'),
	(10, -2000000010, 'ask-80', '2027-01-01 21:13:21.791061+00'),
	(10, -2000000010, 'ask-81', '2027-01-01 21:13:21.886651+00'),
	(10, -2000000010, 'ask-82', '2027-01-01 21:13:22.146146+00'),
	(10, -2000000010, 'ask-83', '2027-01-01 21:13:22.179024+00'),
	(10, -2000000010, 'ask-84', '2027-01-01 21:13:22.234285+00'),
	(10, -2000000010, 'ask-85', '2027-01-01 21:13:22.38636+00'),
	(10, -2000000010, 'ask-86', '2027-01-01 21:13:22.445778+00'),
	(10, -2000000010, 'ask-87', '2027-01-01 21:13:22.668173+00'),
	(10, -2000000010, 'ask-88', '2027-01-01 21:13:22.720666+00'),
	(10, -2000000010, 'ask-89', '2027-01-01 21:13:22.764568+00'),
	(10, -2000000010, 'ask-90', '2027-01-01 21:13:22.802961+00'),
	(10, -2000000010, 'ask-91', '2027-01-01 21:13:22.90682+00'),
	(10, -2000000010, 'ask-92', '2027-01-01 21:13:22.972379+00'),
	(10, -2000000010, 'ask-93', '2027-01-01 21:13:23.022054+00'),
	(10, -2000000010, 'ask-94', '2027-01-01 21:13:23.139463+00'),
	(10, -2000000010, 'ask-95', '2027-01-01 21:13:23.188242+00'),
	(10, -2000000010, 'ask-96', '2027-01-01 21:13:23.247125+00'),
	(10, -2000000010, 'ask-97', '2027-01-01 21:13:23.265071+00'),
	(10, -2000000010, 'ask-98', '2027-01-01 21:13:23.330574+00'),
	(11, -2000000010, 'ask-99', '2027-01-01 21:13:25.5555+00'),
	(11, -2000000010, 'ask-100', '2027-01-01 21:13:25.648801+00'),
	(11, -2000000010, 'ask-101', '2027-01-01 21:13:25.944525+00'),
	(11, -2000000010, 'ask-102', '2027-01-01 21:13:25.998313+00'),
	(11, -2000000010, 'ask-103', '2027-01-01 21:13:26.050524+00'),
	(11, -2000000010, 'ask-104', '2027-01-01 21:13:26.115079+00'),
	(11, -2000000010, 'ask-105', '2027-01-01 21:13:26.180254+00'),
	(11, -2000000010, 'ask-106', '2027-01-01 21:13:26.583747+00'),
	(11, -2000000010, 'ask-107', '2027-01-01 21:13:26.63187+00'),
	(11, -2000000010, 'ask-108', '2027-01-01 21:13:26.684178+00'),
	(11, -2000000010, 'ask-109', '2027-01-01 21:13:26.71778+00'),
	(11, -2000000010, 'ask-110', '2027-01-01 21:13:26.79286+00'),
	(11, -2000000010, 'ask-111', '2027-01-01 21:13:26.832077+00'),
	(11, -2000000010, 'ask-112', '2027-01-01 21:13:26.914325+00'),
	(11, -2000000010, 'ask-113', '2027-01-01 21:13:26.941684+00'),
	(11, -2000000010, 'ask-114', '2027-01-01 21:13:27.063009+00');


--
-- Data for Name: comment; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: count_demand; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: decision; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.decision VALUES
	(2, 1, 0, '2026-12-31 13:39:30+00', '2026-12-31', 'Buy a boat?', '', 'carried', '3–2', '{"de": "Angenommen: 3 dafür, 2 dagegen. Nötig: 3 von 5 Ja- und Nein-Stimmen.", "en": "Carried: 3 for, 2 against. It needed 3 of the 5 yes and no votes.", "es": "Aprobada: 3 a favor, 2 en contra. Se necesitaban 3 de 5 votos a favor o en contra.", "fr": "Adopté : 3 pour, 2 contre. Il fallait 3 voix sur 5 suffrages exprimés.", "sv": "Bifallet: 3 för, 2 emot. Det krävdes 3 av 5 ja- och nejröster."}', false, '''a'' ''boat'' ''bui'' ''buy''', '{"bars": [{"name": "Yes", "count": "3", "isOut": false, "hasWon": false}, {"name": "No", "count": "2", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "061c-cc8a-d1c2-8e52-1698-5b8c-8f62-dbb8", "unit": "votes", "turnout": {"of": "voters", "count": 5, "entitled": 6}, "hasRunOff": false}', '{"name": "Buy a boat?", "poll": 4, "member": {"de": {"words": "", "figures": "3 dafür, 2 dagegen", "outcome": "Angenommen", "remarks": [], "warnings": [{"lead": "Zwei Stimmen hätten dieses Ergebnis ändern können.", "detail": "Während der Abstimmung hat Olga das Stimmrecht von Gus Ek gestrichen. Als Grund wurde angegeben: „Two years of fees unpaid“. Olga hat die Papierantwort von Fay Gill eingetragen."}]}, "en": {"words": "", "figures": "3 for, 2 against", "outcome": "Carried", "remarks": [], "warnings": [{"lead": "Two votes could have changed this result.", "detail": "During the vote Olga took the right to vote from Gus Ek. The reason given was: “Two years of fees unpaid”. Olga entered the paper answer of Fay Gill."}]}, "es": {"words": "", "figures": "3 a favor, 2 en contra", "outcome": "Aprobada", "remarks": [], "warnings": [{"lead": "Dos votos podrían haber cambiado este resultado.", "detail": "Durante la votación, Olga retiró el derecho de voto a Gus Ek. El motivo indicado fue: «Two years of fees unpaid». Olga anotó la respuesta en papel de Fay Gill."}]}, "fr": {"words": "", "figures": "3 pour, 2 contre", "outcome": "Adopté", "remarks": [], "warnings": [{"lead": "Deux voix auraient pu changer ce résultat.", "detail": "Pendant le vote, Olga a retiré le droit de vote à Gus Ek. Le motif donné était : « Two years of fees unpaid ». Olga a saisi la réponse sur papier pour Fay Gill."}]}, "sv": {"words": "", "figures": "3 för, 2 emot", "outcome": "Bifallet", "remarks": [], "warnings": [{"lead": "Två röster hade kunnat ändra det här resultatet.", "detail": "Under omröstningen tog Olga bort rösträtten för Gus Ek. Som skäl angavs: ”Two years of fees unpaid”. Olga förde in papperssvaret från Fay Gill."}]}}, "public": {"de": {"words": "", "figures": "3 dafür, 2 dagegen", "outcome": "Angenommen", "remarks": [], "warnings": [{"lead": "Zwei Stimmen hätten dieses Ergebnis ändern können.", "detail": ""}]}, "en": {"words": "", "figures": "3 for, 2 against", "outcome": "Carried", "remarks": [], "warnings": [{"lead": "Two votes could have changed this result.", "detail": ""}]}, "es": {"words": "", "figures": "3 a favor, 2 en contra", "outcome": "Aprobada", "remarks": [], "warnings": [{"lead": "Dos votos podrían haber cambiado este resultado.", "detail": ""}]}, "fr": {"words": "", "figures": "3 pour, 2 contre", "outcome": "Adopté", "remarks": [], "warnings": [{"lead": "Deux voix auraient pu changer ce résultat.", "detail": ""}]}, "sv": {"words": "", "figures": "3 för, 2 emot", "outcome": "Bifallet", "remarks": [], "warnings": [{"lead": "Två röster hade kunnat ändra det här resultatet.", "detail": ""}]}}}'),
	(2, 1, 1, '2026-12-31 13:39:30+00', '2026-12-31', 'Captain', '', 'elected', '', '{"de": "Gewählt: Quin. Nach der Auszählung gewählt: Pia. Zurückgezogen und bei der Auszählung übergangen: Rae. Stimmzettel mit einem solchen Namen zählen weiter als abgegeben, ihre übrigen Kreuze gelten. Pia hat abgelehnt. Quin rückt nach.", "en": "Elected: Quin. The count had elected Pia. Withdrawn, and passed over in the count: Rae. Ballots with such a name still count as cast, and their other marks stand. Pia declined. Quin takes the seat.", "es": "Se elige a Quin. El recuento había elegido a Pia. Candidaturas retiradas y omitidas en el recuento: Rae. Las papeletas con uno de esos nombres siguen contando como emitidas, y sus demás marcas valen. Pia renunció. El puesto pasa a Quin.", "fr": "Élection de Quin. Le dépouillement avait élu Pia. Candidatures retirées et écartées du dépouillement : Rae. Les bulletins portant un tel nom restent exprimés, et leurs autres choix comptent. Pia a refusé. Le siège revient à Quin.", "sv": "Val av Quin. Vid räkningen valdes Pia. Har dragit sig ur och hoppas över i räkningen: Rae. Röstsedlar med ett sådant namn räknas ändå som avgivna, och deras övriga markeringar gäller. Pia har avböjt. Platsen går till Quin."}', false, '''boat'' ''captain'' ''pia'' ''quin'' ''rae''', '{"bars": [{"name": "Quin", "count": "3", "isOut": false, "hasWon": true}, {"name": "Pia", "count": "5", "isOut": true, "hasWon": false}, {"name": "Rae", "count": "0", "isOut": true, "hasWon": false}], "code": "061c-cc8a-d1c2-8e52-1698-5b8c-8f62-dbb8", "unit": "votes", "turnout": {"of": "voters", "count": 5, "entitled": 6}, "hasRunOff": false}', '{"name": "Captain", "poll": 5, "member": {"de": {"words": "", "figures": "Pia 5, Quin 3, Rae 0", "outcome": "Gewählt: Quin", "remarks": ["Nach der Auszählung gewählt: Pia.", "Zurückgezogen und bei der Auszählung übergangen: Rae. Stimmzettel mit einem solchen Namen zählen weiter als abgegeben, ihre übrigen Kreuze gelten.", "Pia hat abgelehnt.", "Quin rückt nach.", "Olga hat das zu Pia festgehalten, mit der Begründung: „She is getting divorced“."], "warnings": [{"lead": "Zwei Stimmen hätten dieses Ergebnis ändern können.", "detail": "Während der Abstimmung hat Olga das Stimmrecht von Gus Ek gestrichen. Als Grund wurde angegeben: „Two years of fees unpaid“. Olga hat die Papierantwort von Fay Gill eingetragen."}, {"lead": "Die Kandidaturen weichen von den angekündigten ab.", "detail": "Rae hat die Kandidatur bei „Captain“ zurückgezogen; die Auszählung übergeht diesen Namen. Olga hat das eingetragen, mit dieser Begründung: „She is in hospital“."}]}, "en": {"words": "", "figures": "Pia 5, Quin 3, Rae 0", "outcome": "Elected: Quin", "remarks": ["The count had elected Pia.", "Withdrawn, and passed over in the count: Rae. Ballots with such a name still count as cast, and their other marks stand.", "Pia declined.", "Quin takes the seat.", "Olga recorded that of Pia, for this reason: “She is getting divorced”."], "warnings": [{"lead": "Two votes could have changed this result.", "detail": "During the vote Olga took the right to vote from Gus Ek. The reason given was: “Two years of fees unpaid”. Olga entered the paper answer of Fay Gill."}, {"lead": "The candidates differ from those who were announced.", "detail": "Rae withdrew from “Captain”, and the count passes over this name. Olga recorded this, for this reason: “She is in hospital”."}]}, "es": {"words": "", "figures": "Pia 5, Quin 3, Rae 0", "outcome": "Se elige a Quin", "remarks": ["El recuento había elegido a Pia.", "Candidaturas retiradas y omitidas en el recuento: Rae. Las papeletas con uno de esos nombres siguen contando como emitidas, y sus demás marcas valen.", "Pia renunció.", "El puesto pasa a Quin.", "Olga lo hizo constar sobre Pia, por este motivo: «She is getting divorced»."], "warnings": [{"lead": "Dos votos podrían haber cambiado este resultado.", "detail": "Durante la votación, Olga retiró el derecho de voto a Gus Ek. El motivo indicado fue: «Two years of fees unpaid». Olga anotó la respuesta en papel de Fay Gill."}, {"lead": "Las candidaturas difieren de las que se anunciaron.", "detail": "Rae retiró su candidatura a «Captain», y el recuento omite este nombre. Olga lo anotó, por este motivo: «She is in hospital»."}]}, "fr": {"words": "", "figures": "Pia 5, Quin 3, Rae 0", "outcome": "Résultat de l’élection : Quin", "remarks": ["Le dépouillement avait élu Pia.", "Candidatures retirées et écartées du dépouillement : Rae. Les bulletins portant un tel nom restent exprimés, et leurs autres choix comptent.", "Pia a refusé.", "Le siège revient à Quin.", "Olga l’a consigné pour Pia, avec ce motif : « She is getting divorced »."], "warnings": [{"lead": "Deux voix auraient pu changer ce résultat.", "detail": "Pendant le vote, Olga a retiré le droit de vote à Gus Ek. Le motif donné était : « Two years of fees unpaid ». Olga a saisi la réponse sur papier pour Fay Gill."}, {"lead": "Les candidatures diffèrent de celles qui ont été annoncées.", "detail": "Rae a retiré sa candidature à « Captain », et le dépouillement écarte ce nom. Olga l’a consigné, pour ce motif : « She is in hospital »."}]}, "sv": {"words": "", "figures": "Pia 5, Quin 3, Rae 0", "outcome": "Till uppdraget valdes Quin", "remarks": ["Vid räkningen valdes Pia.", "Har dragit sig ur och hoppas över i räkningen: Rae. Röstsedlar med ett sådant namn räknas ändå som avgivna, och deras övriga markeringar gäller.", "Pia har avböjt.", "Platsen går till Quin.", "Olga antecknade det om Pia, med motiveringen: ”She is getting divorced”."], "warnings": [{"lead": "Två röster hade kunnat ändra det här resultatet.", "detail": "Under omröstningen tog Olga bort rösträtten för Gus Ek. Som skäl angavs: ”Two years of fees unpaid”. Olga förde in papperssvaret från Fay Gill."}, {"lead": "Kandidaterna skiljer sig från dem som hade meddelats.", "detail": "Rae drog sig ur ”Captain”, och räkningen hoppar över namnet. Olga förde in detta, av detta skäl: ”She is in hospital”."}]}}, "public": {"de": {"words": "", "figures": "Pia 5, Quin 3, Rae 0", "outcome": "Gewählt: Quin", "remarks": ["Nach der Auszählung gewählt: Pia.", "Zurückgezogen und bei der Auszählung übergangen: Rae. Stimmzettel mit einem solchen Namen zählen weiter als abgegeben, ihre übrigen Kreuze gelten.", "Pia hat abgelehnt.", "Quin rückt nach."], "warnings": [{"lead": "Zwei Stimmen hätten dieses Ergebnis ändern können.", "detail": ""}, {"lead": "Die Kandidaturen weichen von den angekündigten ab.", "detail": ""}]}, "en": {"words": "", "figures": "Pia 5, Quin 3, Rae 0", "outcome": "Elected: Quin", "remarks": ["The count had elected Pia.", "Withdrawn, and passed over in the count: Rae. Ballots with such a name still count as cast, and their other marks stand.", "Pia declined.", "Quin takes the seat."], "warnings": [{"lead": "Two votes could have changed this result.", "detail": ""}, {"lead": "The candidates differ from those who were announced.", "detail": ""}]}, "es": {"words": "", "figures": "Pia 5, Quin 3, Rae 0", "outcome": "Se elige a Quin", "remarks": ["El recuento había elegido a Pia.", "Candidaturas retiradas y omitidas en el recuento: Rae. Las papeletas con uno de esos nombres siguen contando como emitidas, y sus demás marcas valen.", "Pia renunció.", "El puesto pasa a Quin."], "warnings": [{"lead": "Dos votos podrían haber cambiado este resultado.", "detail": ""}, {"lead": "Las candidaturas difieren de las que se anunciaron.", "detail": ""}]}, "fr": {"words": "", "figures": "Pia 5, Quin 3, Rae 0", "outcome": "Résultat de l’élection : Quin", "remarks": ["Le dépouillement avait élu Pia.", "Candidatures retirées et écartées du dépouillement : Rae. Les bulletins portant un tel nom restent exprimés, et leurs autres choix comptent.", "Pia a refusé.", "Le siège revient à Quin."], "warnings": [{"lead": "Deux voix auraient pu changer ce résultat.", "detail": ""}, {"lead": "Les candidatures diffèrent de celles qui ont été annoncées.", "detail": ""}]}, "sv": {"words": "", "figures": "Pia 5, Quin 3, Rae 0", "outcome": "Till uppdraget valdes Quin", "remarks": ["Vid räkningen valdes Pia.", "Har dragit sig ur och hoppas över i räkningen: Rae. Röstsedlar med ett sådant namn räknas ändå som avgivna, och deras övriga markeringar gäller.", "Pia har avböjt.", "Platsen går till Quin."], "warnings": [{"lead": "Två röster hade kunnat ändra det här resultatet.", "detail": ""}, {"lead": "Kandidaterna skiljer sig från dem som hade meddelats.", "detail": ""}]}}}'),
	(3, 1, 0, '2026-12-31 13:39:35+00', '2026-12-31', 'Paint the shed?', '', 'carried', '2–1', '{"de": "Angenommen: 2 dafür, 1 dagegen. Nötig: 2 von 3 Ja- und Nein-Stimmen.", "en": "Carried: 2 for, 1 against. It needed 2 of the 3 yes and no votes.", "es": "Aprobada: 2 a favor, 1 en contra. Se necesitaban 2 de 3 votos a favor o en contra.", "fr": "Adopté : 2 pour, 1 contre. Il fallait 2 voix sur 3 suffrages exprimés.", "sv": "Bifallet: 2 för, 1 emot. Det krävdes 2 av 3 ja- och nejröster."}', false, '''paint'' ''shed'' ''the''', '{"bars": [{"name": "Yes", "count": "2", "isOut": false, "hasWon": false}, {"name": "No", "count": "1", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "af5f-2949-5d9f-08a0-da0a-5e90-64e7-3594", "unit": "votes", "turnout": {"of": "voters", "count": 3, "entitled": 7}, "hasRunOff": false}', '{"name": "Paint the shed?", "poll": 6, "member": {"de": {"words": "", "figures": "2 dafür, 1 dagegen", "outcome": "Angenommen", "remarks": [], "warnings": [{"lead": "Eine Stimme hätte dieses Ergebnis ändern können.", "detail": "Olga hat die Papierantwort von Fay Gill eingetragen."}, {"lead": "Zu dieser Abstimmung ist keine Einladung verzeichnet.", "detail": ""}]}, "en": {"words": "", "figures": "2 for, 1 against", "outcome": "Carried", "remarks": [], "warnings": [{"lead": "One vote could have changed this result.", "detail": "Olga entered the paper answer of Fay Gill."}, {"lead": "No invitation to this vote is on record.", "detail": ""}]}, "es": {"words": "", "figures": "2 a favor, 1 en contra", "outcome": "Aprobada", "remarks": [], "warnings": [{"lead": "Un voto podría haber cambiado este resultado.", "detail": "Olga anotó la respuesta en papel de Fay Gill."}, {"lead": "No consta ninguna convocatoria a esta votación.", "detail": ""}]}, "fr": {"words": "", "figures": "2 pour, 1 contre", "outcome": "Adopté", "remarks": [], "warnings": [{"lead": "Une voix aurait pu changer ce résultat.", "detail": "Olga a saisi la réponse sur papier pour Fay Gill."}, {"lead": "Aucune convocation à ce vote n’est enregistrée.", "detail": ""}]}, "sv": {"words": "", "figures": "2 för, 1 emot", "outcome": "Bifallet", "remarks": [], "warnings": [{"lead": "En röst hade kunnat ändra det här resultatet.", "detail": "Olga förde in papperssvaret från Fay Gill."}, {"lead": "Ingen kallelse till den här omröstningen finns registrerad.", "detail": ""}]}}, "public": {"de": {"words": "", "figures": "2 dafür, 1 dagegen", "outcome": "Angenommen", "remarks": [], "warnings": [{"lead": "Eine Stimme hätte dieses Ergebnis ändern können.", "detail": ""}, {"lead": "Zu dieser Abstimmung ist keine Einladung verzeichnet.", "detail": ""}]}, "en": {"words": "", "figures": "2 for, 1 against", "outcome": "Carried", "remarks": [], "warnings": [{"lead": "One vote could have changed this result.", "detail": ""}, {"lead": "No invitation to this vote is on record.", "detail": ""}]}, "es": {"words": "", "figures": "2 a favor, 1 en contra", "outcome": "Aprobada", "remarks": [], "warnings": [{"lead": "Un voto podría haber cambiado este resultado.", "detail": ""}, {"lead": "No consta ninguna convocatoria a esta votación.", "detail": ""}]}, "fr": {"words": "", "figures": "2 pour, 1 contre", "outcome": "Adopté", "remarks": [], "warnings": [{"lead": "Une voix aurait pu changer ce résultat.", "detail": ""}, {"lead": "Aucune convocation à ce vote n’est enregistrée.", "detail": ""}]}, "sv": {"words": "", "figures": "2 för, 1 emot", "outcome": "Bifallet", "remarks": [], "warnings": [{"lead": "En röst hade kunnat ändra det här resultatet.", "detail": ""}, {"lead": "Ingen kallelse till den här omröstningen finns registrerad.", "detail": ""}]}}}'),
	(3, 1, 1, '2026-12-31 13:39:35+00', '2026-12-31', 'Warden', '', 'elected', '', '{"de": "Gewählt: Pia.", "en": "Elected: Pia.", "es": "Se elige a Pia.", "fr": "Élection de Pia.", "sv": "Val av Pia."}', false, '''pia'' ''quin'' ''shed'' ''warden''', '{"bars": [{"name": "Pia", "count": "3", "isOut": false, "hasWon": true}, {"name": "Quin", "count": "0", "isOut": false, "hasWon": false}], "code": "af5f-2949-5d9f-08a0-da0a-5e90-64e7-3594", "unit": "votes", "turnout": {"of": "voters", "count": 3, "entitled": 7}, "hasRunOff": false}', '{"name": "Warden", "poll": 7, "member": {"de": {"words": "", "figures": "Pia 3, Quin 0", "outcome": "Gewählt: Pia", "remarks": [], "warnings": [{"lead": "Zu dieser Abstimmung ist keine Einladung verzeichnet.", "detail": ""}]}, "en": {"words": "", "figures": "Pia 3, Quin 0", "outcome": "Elected: Pia", "remarks": [], "warnings": [{"lead": "No invitation to this vote is on record.", "detail": ""}]}, "es": {"words": "", "figures": "Pia 3, Quin 0", "outcome": "Se elige a Pia", "remarks": [], "warnings": [{"lead": "No consta ninguna convocatoria a esta votación.", "detail": ""}]}, "fr": {"words": "", "figures": "Pia 3, Quin 0", "outcome": "Résultat de l’élection : Pia", "remarks": [], "warnings": [{"lead": "Aucune convocation à ce vote n’est enregistrée.", "detail": ""}]}, "sv": {"words": "", "figures": "Pia 3, Quin 0", "outcome": "Till uppdraget valdes Pia", "remarks": [], "warnings": [{"lead": "Ingen kallelse till den här omröstningen finns registrerad.", "detail": ""}]}}, "public": {"de": {"words": "", "figures": "Pia 3, Quin 0", "outcome": "Gewählt: Pia", "remarks": [], "warnings": [{"lead": "Zu dieser Abstimmung ist keine Einladung verzeichnet.", "detail": ""}]}, "en": {"words": "", "figures": "Pia 3, Quin 0", "outcome": "Elected: Pia", "remarks": [], "warnings": [{"lead": "No invitation to this vote is on record.", "detail": ""}]}, "es": {"words": "", "figures": "Pia 3, Quin 0", "outcome": "Se elige a Pia", "remarks": [], "warnings": [{"lead": "No consta ninguna convocatoria a esta votación.", "detail": ""}]}, "fr": {"words": "", "figures": "Pia 3, Quin 0", "outcome": "Résultat de l’élection : Pia", "remarks": [], "warnings": [{"lead": "Aucune convocation à ce vote n’est enregistrée.", "detail": ""}]}, "sv": {"words": "", "figures": "Pia 3, Quin 0", "outcome": "Till uppdraget valdes Pia", "remarks": [], "warnings": [{"lead": "Ingen kallelse till den här omröstningen finns registrerad.", "detail": ""}]}}}'),
	(3, 1, 2, '2026-12-31 13:39:35+00', '2026-12-31', 'Cox', '', 'elected', '', '{"de": "Gewählt: Rae. Nach der Auszählung gewählt: Pia. Pia ist schon bei „Warden“ gewählt. Rae rückt nach.", "en": "Elected: Rae. The count had elected Pia. Pia was already elected in “Warden”. Rae takes the seat.", "es": "Se elige a Rae. El recuento había elegido a Pia. Pia ya obtuvo «Warden». El puesto pasa a Rae.", "fr": "Élection de Rae. Le dépouillement avait élu Pia. Pia a déjà obtenu « Warden ». Le siège revient à Rae.", "sv": "Val av Rae. Vid räkningen valdes Pia. Pia har redan valts i ”Warden”. Platsen går till Rae."}', false, '''cox'' ''pia'' ''rae'' ''shed''', '{"bars": [{"name": "Rae", "count": "2", "isOut": false, "hasWon": true}, {"name": "Pia", "count": "3", "isOut": true, "hasWon": false}], "code": "af5f-2949-5d9f-08a0-da0a-5e90-64e7-3594", "unit": "votes", "turnout": {"of": "voters", "count": 3, "entitled": 7}, "hasRunOff": false, "otherOffices": [{"name": "Pia", "office": "Warden"}]}', '{"name": "Cox", "poll": 8, "member": {"de": {"words": "", "figures": "Pia 3, Rae 2", "outcome": "Gewählt: Rae", "remarks": ["Nach der Auszählung gewählt: Pia.", "Pia ist schon bei „Warden“ gewählt.", "Rae rückt nach."], "warnings": [{"lead": "Eine Stimme hätte dieses Ergebnis ändern können.", "detail": "Olga hat die Papierantwort von Fay Gill eingetragen."}, {"lead": "Zu dieser Abstimmung ist keine Einladung verzeichnet.", "detail": ""}]}, "en": {"words": "", "figures": "Pia 3, Rae 2", "outcome": "Elected: Rae", "remarks": ["The count had elected Pia.", "Pia was already elected in “Warden”.", "Rae takes the seat."], "warnings": [{"lead": "One vote could have changed this result.", "detail": "Olga entered the paper answer of Fay Gill."}, {"lead": "No invitation to this vote is on record.", "detail": ""}]}, "es": {"words": "", "figures": "Pia 3, Rae 2", "outcome": "Se elige a Rae", "remarks": ["El recuento había elegido a Pia.", "Pia ya obtuvo «Warden».", "El puesto pasa a Rae."], "warnings": [{"lead": "Un voto podría haber cambiado este resultado.", "detail": "Olga anotó la respuesta en papel de Fay Gill."}, {"lead": "No consta ninguna convocatoria a esta votación.", "detail": ""}]}, "fr": {"words": "", "figures": "Pia 3, Rae 2", "outcome": "Résultat de l’élection : Rae", "remarks": ["Le dépouillement avait élu Pia.", "Pia a déjà obtenu « Warden ».", "Le siège revient à Rae."], "warnings": [{"lead": "Une voix aurait pu changer ce résultat.", "detail": "Olga a saisi la réponse sur papier pour Fay Gill."}, {"lead": "Aucune convocation à ce vote n’est enregistrée.", "detail": ""}]}, "sv": {"words": "", "figures": "Pia 3, Rae 2", "outcome": "Till uppdraget valdes Rae", "remarks": ["Vid räkningen valdes Pia.", "Pia har redan valts i ”Warden”.", "Platsen går till Rae."], "warnings": [{"lead": "En röst hade kunnat ändra det här resultatet.", "detail": "Olga förde in papperssvaret från Fay Gill."}, {"lead": "Ingen kallelse till den här omröstningen finns registrerad.", "detail": ""}]}}, "public": {"de": {"words": "", "figures": "Pia 3, Rae 2", "outcome": "Gewählt: Rae", "remarks": ["Nach der Auszählung gewählt: Pia.", "Pia ist schon bei „Warden“ gewählt.", "Rae rückt nach."], "warnings": [{"lead": "Eine Stimme hätte dieses Ergebnis ändern können.", "detail": ""}, {"lead": "Zu dieser Abstimmung ist keine Einladung verzeichnet.", "detail": ""}]}, "en": {"words": "", "figures": "Pia 3, Rae 2", "outcome": "Elected: Rae", "remarks": ["The count had elected Pia.", "Pia was already elected in “Warden”.", "Rae takes the seat."], "warnings": [{"lead": "One vote could have changed this result.", "detail": ""}, {"lead": "No invitation to this vote is on record.", "detail": ""}]}, "es": {"words": "", "figures": "Pia 3, Rae 2", "outcome": "Se elige a Rae", "remarks": ["El recuento había elegido a Pia.", "Pia ya obtuvo «Warden».", "El puesto pasa a Rae."], "warnings": [{"lead": "Un voto podría haber cambiado este resultado.", "detail": ""}, {"lead": "No consta ninguna convocatoria a esta votación.", "detail": ""}]}, "fr": {"words": "", "figures": "Pia 3, Rae 2", "outcome": "Résultat de l’élection : Rae", "remarks": ["Le dépouillement avait élu Pia.", "Pia a déjà obtenu « Warden ».", "Le siège revient à Rae."], "warnings": [{"lead": "Une voix aurait pu changer ce résultat.", "detail": ""}, {"lead": "Aucune convocation à ce vote n’est enregistrée.", "detail": ""}]}, "sv": {"words": "", "figures": "Pia 3, Rae 2", "outcome": "Till uppdraget valdes Rae", "remarks": ["Vid räkningen valdes Pia.", "Pia har redan valts i ”Warden”.", "Platsen går till Rae."], "warnings": [{"lead": "En röst hade kunnat ändra det här resultatet.", "detail": ""}, {"lead": "Ingen kallelse till den här omröstningen finns registrerad.", "detail": ""}]}}}'),
	(1, 1, 0, '2026-12-31 13:39:21+00', '2026-12-31', 'Raise the fee?', 'The fee is 50 euros.', 'carried', '4–3', '{"de": "Angenommen: 4 dafür, 3 dagegen. Nötig: 4 von 7 Ja- und Nein-Stimmen.", "en": "Carried: 4 for, 3 against. It needed 4 of the 7 yes and no votes.", "es": "Aprobada: 4 a favor, 3 en contra. Se necesitaban 4 de 7 votos a favor o en contra.", "fr": "Adopté : 4 pour, 3 contre. Il fallait 4 voix sur 7 suffrages exprimés.", "sv": "Bifallet: 4 för, 3 emot. Det krävdes 4 av 7 ja- och nejröster."}', false, '''50'' ''euro'' ''euros'' ''fee'' ''fees'' ''is'' ''rais'' ''raise'' ''the''', '{"bars": [{"name": "Yes", "count": "4", "isOut": false, "hasWon": false}, {"name": "No", "count": "3", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "c589-f295-b6d1-1694-cdfd-84dd-689b-4855", "unit": "votes", "turnout": {"of": "attendance", "count": 7, "entitled": 7}, "hasRunOff": false}', '{"name": "Raise the fee?", "poll": 1, "member": {"de": {"words": "The fee is 50 euros.", "figures": "4 dafür, 3 dagegen", "outcome": "Beschlossen", "remarks": [], "warnings": [{"lead": "Zwei Stimmen hätten dieses Ergebnis ändern können.", "detail": "Vor der Eröffnung hat Ada Berg sich selbst als Vertretung von Fay Gill eingetragen. Vor der Eröffnung hat Ada Berg Cy Holm als Vertretung von Gus Ek eingetragen."}]}, "en": {"words": "The fee is 50 euros.", "figures": "4 for, 3 against", "outcome": "Resolved", "remarks": [], "warnings": [{"lead": "Two votes could have changed this result.", "detail": "Before the opening Ada Berg recorded themselves as the proxy of Fay Gill. Before the opening Ada Berg recorded Cy Holm as the proxy of Gus Ek."}]}, "es": {"words": "The fee is 50 euros.", "figures": "4 a favor, 3 en contra", "outcome": "Acordado", "remarks": [], "warnings": [{"lead": "Dos votos podrían haber cambiado este resultado.", "detail": "Antes de la apertura, Ada Berg se registró como representante de Fay Gill. Antes de la apertura, Ada Berg registró a Cy Holm como representante de Gus Ek."}]}, "fr": {"words": "The fee is 50 euros.", "figures": "4 pour, 3 contre", "outcome": "Décidé", "remarks": [], "warnings": [{"lead": "Deux voix auraient pu changer ce résultat.", "detail": "Avant l’ouverture, Ada Berg a enregistré son propre nom comme mandataire pour Fay Gill. Avant l’ouverture, Ada Berg a enregistré Cy Holm comme mandataire pour Gus Ek."}]}, "sv": {"words": "The fee is 50 euros.", "figures": "4 för, 3 emot", "outcome": "Beslutat", "remarks": [], "warnings": [{"lead": "Två röster hade kunnat ändra det här resultatet.", "detail": "Före öppnandet registrerade Ada Berg sig själv som ombud för Fay Gill. Före öppnandet registrerade Ada Berg Cy Holm som ombud för Gus Ek."}]}}, "public": {"de": {"words": "The fee is 50 euros.", "figures": "4 dafür, 3 dagegen", "outcome": "Beschlossen", "remarks": [], "warnings": [{"lead": "Zwei Stimmen hätten dieses Ergebnis ändern können.", "detail": ""}]}, "en": {"words": "The fee is 50 euros.", "figures": "4 for, 3 against", "outcome": "Resolved", "remarks": [], "warnings": [{"lead": "Two votes could have changed this result.", "detail": ""}]}, "es": {"words": "The fee is 50 euros.", "figures": "4 a favor, 3 en contra", "outcome": "Acordado", "remarks": [], "warnings": [{"lead": "Dos votos podrían haber cambiado este resultado.", "detail": ""}]}, "fr": {"words": "The fee is 50 euros.", "figures": "4 pour, 3 contre", "outcome": "Décidé", "remarks": [], "warnings": [{"lead": "Deux voix auraient pu changer ce résultat.", "detail": ""}]}, "sv": {"words": "The fee is 50 euros.", "figures": "4 för, 3 emot", "outcome": "Beslutat", "remarks": [], "warnings": [{"lead": "Två röster hade kunnat ändra det här resultatet.", "detail": ""}]}}}'),
	(6, 1, 0, '2027-01-01 21:13:07+00', '2027-01-01', 'Fee', 'The fee is 50.', 'rejected', '1–3', '{"de": "Abgelehnt: 1 dafür, 3 dagegen. Nötig: 3 von 4 Ja- und Nein-Stimmen.", "en": "Rejected: 1 for, 3 against. It needed 3 of the 4 yes and no votes.", "es": "Rechazada: 1 a favor, 3 en contra. Se necesitaban 3 de 4 votos a favor o en contra.", "fr": "Rejeté : 1 pour, 3 contre. Il fallait 3 voix sur 4 suffrages exprimés.", "sv": "Avslaget: 1 för, 3 emot. Det krävdes 3 av 4 ja- och nejröster."}', false, '''50'' ''annual'' ''fee'' ''is'' ''meet'' ''meeting'' ''the''', '{"bars": [{"name": "Yes", "count": "1", "isOut": false, "hasWon": false}, {"name": "No", "count": "3", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "a4cb-bcea-27cc-32be-aafb-ec9e-1796-5d37", "unit": "votes", "turnout": {"of": "attendance", "count": 4, "entitled": 7}, "hasRunOff": false}', '{"name": "Fee", "poll": 24, "member": {"de": {"words": "The fee is 50.", "figures": "1 dafür, 3 dagegen", "outcome": "Abgelehnt", "remarks": [], "warnings": []}, "en": {"words": "The fee is 50.", "figures": "1 for, 3 against", "outcome": "Rejected", "remarks": [], "warnings": []}, "es": {"words": "The fee is 50.", "figures": "1 a favor, 3 en contra", "outcome": "Rechazada", "remarks": [], "warnings": []}, "fr": {"words": "The fee is 50.", "figures": "1 pour, 3 contre", "outcome": "Rejeté", "remarks": [], "warnings": []}, "sv": {"words": "The fee is 50.", "figures": "1 för, 3 emot", "outcome": "Avslaget", "remarks": [], "warnings": []}}, "public": {"de": {"words": "The fee is 50.", "figures": "1 dafür, 3 dagegen", "outcome": "Abgelehnt", "remarks": [], "warnings": []}, "en": {"words": "The fee is 50.", "figures": "1 for, 3 against", "outcome": "Rejected", "remarks": [], "warnings": []}, "es": {"words": "The fee is 50.", "figures": "1 a favor, 3 en contra", "outcome": "Rechazada", "remarks": [], "warnings": []}, "fr": {"words": "The fee is 50.", "figures": "1 pour, 3 contre", "outcome": "Rejeté", "remarks": [], "warnings": []}, "sv": {"words": "The fee is 50.", "figures": "1 för, 3 emot", "outcome": "Avslaget", "remarks": [], "warnings": []}}}'),
	(1, 1, 1, '2026-12-31 13:39:21+00', '2026-12-31', 'Lease: Let the shed after all?', 'The shed is let to a member.', 'carried', '3–2', '{"de": "Angenommen: 3 dafür, 2 dagegen. Nötig: 3 von 5 Ja- und Nein-Stimmen.", "en": "Carried: 3 for, 2 against. It needed 3 of the 5 yes and no votes.", "es": "Aprobada: 3 a favor, 2 en contra. Se necesitaban 3 de 5 votos a favor o en contra.", "fr": "Adopté : 3 pour, 2 contre. Il fallait 3 voix sur 5 suffrages exprimés.", "sv": "Bifallet: 3 för, 2 emot. Det krävdes 3 av 5 ja- och nejröster."}', false, '''a'' ''after'' ''all'' ''fee'' ''fees'' ''is'' ''leas'' ''lease'' ''let'' ''member'' ''shed'' ''the'' ''to''', '{"bars": [{"name": "Yes", "count": "3", "isOut": false, "hasWon": false}, {"name": "No", "count": "2", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "c589-f295-b6d1-1694-cdfd-84dd-689b-4855", "unit": "votes", "turnout": {"of": "attendance", "count": 7, "entitled": 7}, "hasRunOff": false}', '{"name": "Lease: Let the shed after all?", "poll": 3, "member": {"de": {"words": "The shed is let to a member.", "figures": "3 dafür, 2 dagegen", "outcome": "Beschlossen", "remarks": ["Hierbei nicht stimmberechtigt: Di Nash."], "warnings": [{"lead": "Drei Stimmen hätten dieses Ergebnis ändern können.", "detail": "Vor der Eröffnung hat Ada Berg sich selbst als Vertretung von Fay Gill eingetragen. Vor der Eröffnung hat Ada Berg Cy Holm als Vertretung von Gus Ek eingetragen. Während der Versammlung hat Ada Berg das Stimmrecht von Ed Olsen gestrichen. Als Grund wurde angegeben: „Ed has resigned“."}, {"lead": "Eine andere Abstimmung in derselben Sache wurde für ungültig erklärt.", "detail": ""}, {"lead": "Hier waren andere stimmberechtigt als angekündigt.", "detail": "Aus „everybody“ wurde „everybody except Di Nash“."}]}, "en": {"words": "The shed is let to a member.", "figures": "3 for, 2 against", "outcome": "Resolved", "remarks": ["Not allowed to vote on this: Di Nash."], "warnings": [{"lead": "Three votes could have changed this result.", "detail": "Before the opening Ada Berg recorded themselves as the proxy of Fay Gill. Before the opening Ada Berg recorded Cy Holm as the proxy of Gus Ek. During the meeting Ada Berg took the right to vote from Ed Olsen. The reason given was: “Ed has resigned”."}, {"lead": "Another vote on the same matter was annulled.", "detail": ""}, {"lead": "Who could vote on this differs from what was sent.", "detail": "“everybody” became “everybody except Di Nash”."}]}, "es": {"words": "The shed is let to a member.", "figures": "3 a favor, 2 en contra", "outcome": "Acordado", "remarks": ["Sin derecho a voto en este asunto: Di Nash."], "warnings": [{"lead": "Tres votos podrían haber cambiado este resultado.", "detail": "Antes de la apertura, Ada Berg se registró como representante de Fay Gill. Antes de la apertura, Ada Berg registró a Cy Holm como representante de Gus Ek. Durante la reunión, Ada Berg retiró el derecho de voto a Ed Olsen. El motivo indicado fue: «Ed has resigned»."}, {"lead": "Se anuló otra votación sobre el mismo asunto.", "detail": ""}, {"lead": "Quiénes podían votar sobre esto difiere de lo que se anunció.", "detail": "«everybody» pasó a ser «everybody except Di Nash»."}]}, "fr": {"words": "The shed is let to a member.", "figures": "3 pour, 2 contre", "outcome": "Décidé", "remarks": ["Sans droit de vote sur cette question : Di Nash."], "warnings": [{"lead": "Trois voix auraient pu changer ce résultat.", "detail": "Avant l’ouverture, Ada Berg a enregistré son propre nom comme mandataire pour Fay Gill. Avant l’ouverture, Ada Berg a enregistré Cy Holm comme mandataire pour Gus Ek. Pendant la réunion, Ada Berg a retiré le droit de vote à Ed Olsen. Le motif donné était : « Ed has resigned »."}, {"lead": "Un autre vote sur le même objet a été annulé.", "detail": ""}, {"lead": "Les personnes admises à voter diffèrent de ce qui a été annoncé.", "detail": "« everybody » est devenu « everybody except Di Nash »."}]}, "sv": {"words": "The shed is let to a member.", "figures": "3 för, 2 emot", "outcome": "Beslutat", "remarks": ["Fick inte rösta i frågan: Di Nash."], "warnings": [{"lead": "Tre röster hade kunnat ändra det här resultatet.", "detail": "Före öppnandet registrerade Ada Berg sig själv som ombud för Fay Gill. Före öppnandet registrerade Ada Berg Cy Holm som ombud för Gus Ek. Under mötet tog Ada Berg bort rösträtten för Ed Olsen. Som skäl angavs: ”Ed has resigned”."}, {"lead": "En annan omröstning i samma ärende ogiltigförklarades.", "detail": ""}, {"lead": "Andra fick rösta om detta än vad som hade meddelats.", "detail": "”everybody” blev ”everybody except Di Nash”."}]}}, "public": {"de": {"words": "The shed is let to a member.", "figures": "3 dafür, 2 dagegen", "outcome": "Beschlossen", "remarks": ["Ein Mitglied durfte hierüber nicht abstimmen."], "warnings": [{"lead": "Drei Stimmen hätten dieses Ergebnis ändern können.", "detail": ""}, {"lead": "Eine andere Abstimmung in derselben Sache wurde für ungültig erklärt.", "detail": ""}, {"lead": "Hier waren andere stimmberechtigt als angekündigt.", "detail": ""}]}, "en": {"words": "The shed is let to a member.", "figures": "3 for, 2 against", "outcome": "Resolved", "remarks": ["One member was not allowed to vote on this."], "warnings": [{"lead": "Three votes could have changed this result.", "detail": ""}, {"lead": "Another vote on the same matter was annulled.", "detail": ""}, {"lead": "Who could vote on this differs from what was sent.", "detail": ""}]}, "es": {"words": "The shed is let to a member.", "figures": "3 a favor, 2 en contra", "outcome": "Acordado", "remarks": ["Un miembro no podía votar sobre esto."], "warnings": [{"lead": "Tres votos podrían haber cambiado este resultado.", "detail": ""}, {"lead": "Se anuló otra votación sobre el mismo asunto.", "detail": ""}, {"lead": "Quiénes podían votar sobre esto difiere de lo que se anunció.", "detail": ""}]}, "fr": {"words": "The shed is let to a member.", "figures": "3 pour, 2 contre", "outcome": "Décidé", "remarks": ["1 membre n’avait pas le droit de voter sur ce point."], "warnings": [{"lead": "Trois voix auraient pu changer ce résultat.", "detail": ""}, {"lead": "Un autre vote sur le même objet a été annulé.", "detail": ""}, {"lead": "Les personnes admises à voter diffèrent de ce qui a été annoncé.", "detail": ""}]}, "sv": {"words": "The shed is let to a member.", "figures": "3 för, 2 emot", "outcome": "Beslutat", "remarks": ["En medlem fick inte rösta om detta."], "warnings": [{"lead": "Tre röster hade kunnat ändra det här resultatet.", "detail": ""}, {"lead": "En annan omröstning i samma ärende ogiltigförklarades.", "detail": ""}, {"lead": "Andra fick rösta om detta än vad som hade meddelats.", "detail": ""}]}}}'),
	(1, 1, 2, '2026-12-31 13:39:21+00', '2026-12-31', 'Fee', 'After this vote the treasurer thanked the meeting.', 'noted', '', '{"en": ""}', false, '''after'' ''fee'' ''meet'' ''meeting'' ''thank'' ''thanked'' ''the'' ''thi'' ''this'' ''treasur'' ''treasurer'' ''vote''', NULL, NULL),
	(4, 1, 0, '2026-12-31 13:39:41+00', '2026-12-31', 'Statutes', 'The statutes are replaced.', 'rejected', '4–3', '{"de": "Abgelehnt: 4 dafür, 3 dagegen. Nötig: 5 von 7 Ja- und Nein-Stimmen.", "en": "Rejected: 4 for, 3 against. It needed 5 of the 7 yes and no votes.", "es": "Rechazada: 4 a favor, 3 en contra. Se necesitaban 5 de 7 votos a favor o en contra.", "fr": "Rejeté : 4 pour, 3 contre. Il fallait 5 voix sur 7 suffrages exprimés.", "sv": "Avslaget: 4 för, 3 emot. Det krävdes 5 av 7 ja- och nejröster."}', false, '''ar'' ''are'' ''assembl'' ''assembly'' ''replac'' ''replaced'' ''statut'' ''statutes'' ''the''', '{"bars": [{"name": "Yes", "count": "4", "isOut": false, "hasWon": false}, {"name": "No", "count": "3", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "4d4a-f804-5817-d455-ec03-10ae-4f87-2904", "unit": "votes", "voided": 1, "turnout": {"of": "attendance", "count": 7, "entitled": 7}, "hasRunOff": false}', '{"name": "Statutes", "poll": 11, "member": {"de": {"words": "The statutes are replaced.", "figures": "4 dafür, 3 dagegen; nötig waren zwei Drittel", "outcome": "Abgelehnt", "remarks": [], "warnings": []}, "en": {"words": "The statutes are replaced.", "figures": "4 for, 3 against; two thirds were needed", "outcome": "Rejected", "remarks": [], "warnings": []}, "es": {"words": "The statutes are replaced.", "figures": "4 a favor, 3 en contra; se necesitaban dos tercios", "outcome": "Rechazada", "remarks": [], "warnings": []}, "fr": {"words": "The statutes are replaced.", "figures": "4 pour, 3 contre ; il fallait les deux tiers", "outcome": "Rejeté", "remarks": [], "warnings": []}, "sv": {"words": "The statutes are replaced.", "figures": "4 för, 3 emot; det krävdes två tredjedelar", "outcome": "Avslaget", "remarks": [], "warnings": []}}, "public": {"de": {"words": "The statutes are replaced.", "figures": "4 dafür, 3 dagegen; nötig waren zwei Drittel", "outcome": "Abgelehnt", "remarks": [], "warnings": []}, "en": {"words": "The statutes are replaced.", "figures": "4 for, 3 against; two thirds were needed", "outcome": "Rejected", "remarks": [], "warnings": []}, "es": {"words": "The statutes are replaced.", "figures": "4 a favor, 3 en contra; se necesitaban dos tercios", "outcome": "Rechazada", "remarks": [], "warnings": []}, "fr": {"words": "The statutes are replaced.", "figures": "4 pour, 3 contre ; il fallait les deux tiers", "outcome": "Rejeté", "remarks": [], "warnings": []}, "sv": {"words": "The statutes are replaced.", "figures": "4 för, 3 emot; det krävdes två tredjedelar", "outcome": "Avslaget", "remarks": [], "warnings": []}}}'),
	(4, 1, 1, '2026-12-31 13:39:41+00', '2026-12-31', 'Clause 1', 'Members pay yearly.', 'carried', '6–1', '{"de": "Angenommen: 6 dafür, 1 dagegen. Nötig: 4 von 7 Ja- und Nein-Stimmen.", "en": "Carried: 6 for, 1 against. It needed 4 of the 7 yes and no votes.", "es": "Aprobada: 6 a favor, 1 en contra. Se necesitaban 4 de 7 votos a favor o en contra.", "fr": "Adopté : 6 pour, 1 contre. Il fallait 4 voix sur 7 suffrages exprimés.", "sv": "Bifallet: 6 för, 1 emot. Det krävdes 4 av 7 ja- och nejröster."}', false, '''1'' ''assembl'' ''assembly'' ''claus'' ''clause'' ''member'' ''members'' ''pai'' ''pay'' ''yearli'' ''yearly''', '{"bars": [{"name": "Yes", "count": "6", "isOut": false, "hasWon": false}, {"name": "No", "count": "1", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "4d4a-f804-5817-d455-ec03-10ae-4f87-2904", "unit": "votes", "voided": 1, "turnout": {"of": "attendance", "count": 7, "entitled": 7}, "hasRunOff": false}', '{"name": "Clause 1", "poll": 9, "member": {"de": {"words": "Members pay yearly.", "figures": "6 dafür, 1 dagegen", "outcome": "Beschlossen", "remarks": [], "warnings": [{"lead": "Die Mehrheit oder andere Bedingungen weichen von den versandten ab.", "detail": "Aus „at least 2/3“ wurde „more than 1/2“."}]}, "en": {"words": "Members pay yearly.", "figures": "6 for, 1 against", "outcome": "Resolved", "remarks": [], "warnings": [{"lead": "The majority or other terms differ from what was sent.", "detail": "“at least 2/3” became “more than 1/2”."}]}, "es": {"words": "Members pay yearly.", "figures": "6 a favor, 1 en contra", "outcome": "Acordado", "remarks": [], "warnings": [{"lead": "La mayoría u otras condiciones difieren de lo que se envió.", "detail": "«at least 2/3» pasó a ser «more than 1/2»."}]}, "fr": {"words": "Members pay yearly.", "figures": "6 pour, 1 contre", "outcome": "Décidé", "remarks": [], "warnings": [{"lead": "La majorité ou d’autres modalités diffèrent de ce qui a été envoyé.", "detail": "« at least 2/3 » est devenu « more than 1/2 »."}]}, "sv": {"words": "Members pay yearly.", "figures": "6 för, 1 emot", "outcome": "Beslutat", "remarks": [], "warnings": [{"lead": "Majoriteten eller andra villkor skiljer sig från det som skickades ut.", "detail": "”at least 2/3” blev ”more than 1/2”."}]}}, "public": {"de": {"words": "Members pay yearly.", "figures": "6 dafür, 1 dagegen", "outcome": "Beschlossen", "remarks": [], "warnings": [{"lead": "Die Mehrheit oder andere Bedingungen weichen von den versandten ab.", "detail": ""}]}, "en": {"words": "Members pay yearly.", "figures": "6 for, 1 against", "outcome": "Resolved", "remarks": [], "warnings": [{"lead": "The majority or other terms differ from what was sent.", "detail": ""}]}, "es": {"words": "Members pay yearly.", "figures": "6 a favor, 1 en contra", "outcome": "Acordado", "remarks": [], "warnings": [{"lead": "La mayoría u otras condiciones difieren de lo que se envió.", "detail": ""}]}, "fr": {"words": "Members pay yearly.", "figures": "6 pour, 1 contre", "outcome": "Décidé", "remarks": [], "warnings": [{"lead": "La majorité ou d’autres modalités diffèrent de ce qui a été envoyé.", "detail": ""}]}, "sv": {"words": "Members pay yearly.", "figures": "6 för, 1 emot", "outcome": "Beslutat", "remarks": [], "warnings": [{"lead": "Majoriteten eller andra villkor skiljer sig från det som skickades ut.", "detail": ""}]}}}'),
	(4, 1, 2, '2026-12-31 13:39:41+00', '2026-12-31', 'Clause 2', 'The board has five seats.', 'carried', '5–2', '{"de": "Angenommen: 5 dafür, 2 dagegen. Nötig: 4 von 7 Ja- und Nein-Stimmen.", "en": "Carried: 5 for, 2 against. It needed 4 of the 7 yes and no votes.", "es": "Aprobada: 5 a favor, 2 en contra. Se necesitaban 4 de 7 votos a favor o en contra.", "fr": "Adopté : 5 pour, 2 contre. Il fallait 4 voix sur 7 suffrages exprimés.", "sv": "Bifallet: 5 för, 2 emot. Det krävdes 4 av 7 ja- och nejröster."}', false, '''2'' ''assembl'' ''assembly'' ''board'' ''claus'' ''clause'' ''five'' ''ha'' ''has'' ''seat'' ''seats'' ''the''', '{"bars": [{"name": "Yes", "count": "5", "isOut": false, "hasWon": false}, {"name": "No", "count": "2", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "4d4a-f804-5817-d455-ec03-10ae-4f87-2904", "unit": "votes", "voided": 1, "turnout": {"of": "attendance", "count": 7, "entitled": 7}, "hasRunOff": false}', '{"name": "Clause 2", "poll": 10, "member": {"de": {"words": "The board has five seats.", "figures": "5 dafür, 2 dagegen", "outcome": "Beschlossen", "remarks": [], "warnings": [{"lead": "Die Mehrheit oder andere Bedingungen weichen von den versandten ab.", "detail": "Aus „at least 2/3“ wurde „more than 1/2“."}]}, "en": {"words": "The board has five seats.", "figures": "5 for, 2 against", "outcome": "Resolved", "remarks": [], "warnings": [{"lead": "The majority or other terms differ from what was sent.", "detail": "“at least 2/3” became “more than 1/2”."}]}, "es": {"words": "The board has five seats.", "figures": "5 a favor, 2 en contra", "outcome": "Acordado", "remarks": [], "warnings": [{"lead": "La mayoría u otras condiciones difieren de lo que se envió.", "detail": "«at least 2/3» pasó a ser «more than 1/2»."}]}, "fr": {"words": "The board has five seats.", "figures": "5 pour, 2 contre", "outcome": "Décidé", "remarks": [], "warnings": [{"lead": "La majorité ou d’autres modalités diffèrent de ce qui a été envoyé.", "detail": "« at least 2/3 » est devenu « more than 1/2 »."}]}, "sv": {"words": "The board has five seats.", "figures": "5 för, 2 emot", "outcome": "Beslutat", "remarks": [], "warnings": [{"lead": "Majoriteten eller andra villkor skiljer sig från det som skickades ut.", "detail": "”at least 2/3” blev ”more than 1/2”."}]}}, "public": {"de": {"words": "The board has five seats.", "figures": "5 dafür, 2 dagegen", "outcome": "Beschlossen", "remarks": [], "warnings": [{"lead": "Die Mehrheit oder andere Bedingungen weichen von den versandten ab.", "detail": ""}]}, "en": {"words": "The board has five seats.", "figures": "5 for, 2 against", "outcome": "Resolved", "remarks": [], "warnings": [{"lead": "The majority or other terms differ from what was sent.", "detail": ""}]}, "es": {"words": "The board has five seats.", "figures": "5 a favor, 2 en contra", "outcome": "Acordado", "remarks": [], "warnings": [{"lead": "La mayoría u otras condiciones difieren de lo que se envió.", "detail": ""}]}, "fr": {"words": "The board has five seats.", "figures": "5 pour, 2 contre", "outcome": "Décidé", "remarks": [], "warnings": [{"lead": "La majorité ou d’autres modalités diffèrent de ce qui a été envoyé.", "detail": ""}]}, "sv": {"words": "The board has five seats.", "figures": "5 för, 2 emot", "outcome": "Beslutat", "remarks": [], "warnings": [{"lead": "Majoriteten eller andra villkor skiljer sig från det som skickades ut.", "detail": ""}]}}}'),
	(4, 1, 3, '2026-12-31 13:39:41+00', '2026-12-31', 'Party', 'Up to 1,500 euros are spent on a party.', 'carried', '6–1', '{"de": "Angenommen: 6 dafür, 1 dagegen. Nötig: 4 von 7 Ja- und Nein-Stimmen.", "en": "Carried: 6 for, 1 against. It needed 4 of the 7 yes and no votes.", "es": "Aprobada: 6 a favor, 1 en contra. Se necesitaban 4 de 7 votos a favor o en contra.", "fr": "Adopté : 6 pour, 1 contre. Il fallait 4 voix sur 7 suffrages exprimés.", "sv": "Bifallet: 6 för, 1 emot. Det krävdes 4 av 7 ja- och nejröster."}', false, '''1500'' ''a'' ''ar'' ''are'' ''assembl'' ''assembly'' ''euro'' ''euros'' ''on'' ''parti'' ''party'' ''spent'' ''to'' ''up''', '{"bars": [{"name": "Yes", "count": "6", "isOut": false, "hasWon": false}, {"name": "No", "count": "1", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "4d4a-f804-5817-d455-ec03-10ae-4f87-2904", "unit": "votes", "voided": 1, "turnout": {"of": "attendance", "count": 7, "entitled": 7}, "hasRunOff": false}', '{"name": "Party", "poll": 13, "member": {"de": {"words": "Up to 1,500 euros are spent on a party.", "figures": "6 dafür, 1 dagegen", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "Up to 1,500 euros are spent on a party.", "figures": "6 for, 1 against", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "Up to 1,500 euros are spent on a party.", "figures": "6 a favor, 1 en contra", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "Up to 1,500 euros are spent on a party.", "figures": "6 pour, 1 contre", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "Up to 1,500 euros are spent on a party.", "figures": "6 för, 1 emot", "outcome": "Beslutat", "remarks": [], "warnings": []}}, "public": {"de": {"words": "Up to 1,500 euros are spent on a party.", "figures": "6 dafür, 1 dagegen", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "Up to 1,500 euros are spent on a party.", "figures": "6 for, 1 against", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "Up to 1,500 euros are spent on a party.", "figures": "6 a favor, 1 en contra", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "Up to 1,500 euros are spent on a party.", "figures": "6 pour, 1 contre", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "Up to 1,500 euros are spent on a party.", "figures": "6 för, 1 emot", "outcome": "Beslutat", "remarks": [], "warnings": []}}}'),
	(4, 1, 4, '2026-12-31 13:39:41+00', '2026-12-31', 'Name', 'We are a society.', 'chosen', '', '{"de": "Gewählt: Society, mit 5 Stimmen.", "en": "Chosen: Society, with 5 votes.", "es": "Opción elegida: Society, con 5 votos.", "fr": "Choix retenu : Society, avec 5 voix.", "sv": "Valt: Society, med 5 röster."}', false, '''a'' ''ar'' ''are'' ''assembl'' ''assembly'' ''club'' ''name'' ''societi'' ''society'' ''we''', '{"bars": [{"name": "Club", "count": "2", "isOut": false, "hasWon": false}, {"name": "Society", "count": "5", "isOut": false, "hasWon": true}], "code": "4d4a-f804-5817-d455-ec03-10ae-4f87-2904", "unit": "votes", "voided": 1, "turnout": {"of": "attendance", "count": 7, "entitled": 7}, "hasRunOff": false}', '{"name": "Name", "poll": 14, "member": {"de": {"words": "We are a society.", "figures": "Society 5, Club 2", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "We are a society.", "figures": "Society 5, Club 2", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "We are a society.", "figures": "Society 5, Club 2", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "We are a society.", "figures": "Society 5, Club 2", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "We are a society.", "figures": "Society 5, Club 2", "outcome": "Beslutat", "remarks": [], "warnings": []}}, "public": {"de": {"words": "We are a society.", "figures": "Society 5, Club 2", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "We are a society.", "figures": "Society 5, Club 2", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "We are a society.", "figures": "Society 5, Club 2", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "We are a society.", "figures": "Society 5, Club 2", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "We are a society.", "figures": "Society 5, Club 2", "outcome": "Beslutat", "remarks": [], "warnings": []}}}'),
	(4, 1, 5, '2026-12-31 13:39:41+00', '2026-12-31', 'Membership application of Kim Lark', 'The application is refused.', 'carried', '', '{"de": "Angenommen. Von der Leitung ohne Auszählung festgestellt: „unanimously“.", "en": "Carried. Declared by the chair, without a count: “unanimously”.", "es": "Aprobada. Declarado por la presidencia, sin recuento: «unanimously».", "fr": "Adopté. Déclaré par la présidence, sans décompte : « unanimously ».", "sv": "Bifallet. Fastställt av ordföranden, utan rösträkning: ”unanimously”."}', false, '''applic'' ''application'' ''assembl'' ''assembly'' ''is'' ''kim'' ''lark'' ''membership'' ''of'' ''refus'' ''refused'' ''the''', '{"bars": [], "code": "4d4a-f804-5817-d455-ec03-10ae-4f87-2904", "unit": "votes", "voided": 1, "turnout": {"of": "attendance", "count": 7, "entitled": 7}, "hasRunOff": false, "isDeclared": true}', '{"name": "Membership application of Kim Lark", "poll": 15, "member": {"de": {"words": "The application is refused.", "figures": "Von der Leitung ohne Auszählung festgestellt: „unanimously“", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "The application is refused.", "figures": "Declared by the chair, without a count: “unanimously”", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "The application is refused.", "figures": "Declarado por la presidencia, sin recuento: «unanimously»", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "The application is refused.", "figures": "Constaté par la présidence, sans décompte : « unanimously »", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "The application is refused.", "figures": "Konstaterat av ordföranden, utan rösträkning: ”unanimously”", "outcome": "Beslutat", "remarks": [], "warnings": []}}, "public": {"de": {"words": "The application is refused.", "figures": "Von der Leitung ohne Auszählung festgestellt", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "The application is refused.", "figures": "Declared by the chair, without a count", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "The application is refused.", "figures": "Declarado por la presidencia, sin recuento", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "The application is refused.", "figures": "Constaté par la présidence, sans décompte", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "The application is refused.", "figures": "Konstaterat av ordföranden, utan rösträkning", "outcome": "Beslutat", "remarks": [], "warnings": []}}}'),
	(4, 1, 6, '2026-12-31 13:39:41+00', '2026-12-31', 'Gate', 'The gate is locked at night.', 'repeated', '', '{"de": "Abgelehnt: 3 dafür, 4 dagegen. Nötig: 4 von 7 Ja- und Nein-Stimmen. Erneut abgestimmt in Abstimmung 9.", "en": "Rejected: 3 for, 4 against. It needed 4 of the 7 yes and no votes. Voted on again in vote 9.", "es": "Rechazada: 3 a favor, 4 en contra. Se necesitaban 4 de 7 votos a favor o en contra. Se votó de nuevo en la votación 9.", "fr": "Rejeté : 3 pour, 4 contre. Il fallait 4 voix sur 7 suffrages exprimés. Remis aux voix lors du vote 9.", "sv": "Avslaget: 3 för, 4 emot. Det krävdes 4 av 7 ja- och nejröster. Togs om i omröstning 9."}', false, '''assembl'' ''assembly'' ''at'' ''gate'' ''is'' ''lock'' ''locked'' ''night'' ''the''', '{"bars": [{"name": "Yes", "count": "3", "isOut": false, "hasWon": false}, {"name": "No", "count": "4", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "4d4a-f804-5817-d455-ec03-10ae-4f87-2904", "unit": "votes", "voided": 1, "turnout": {"of": "attendance", "count": 7, "entitled": 7}, "hasRunOff": false}', '{"name": "Gate", "poll": 16, "member": {"de": {"words": "The gate is locked at night.", "figures": "3 dafür, 4 dagegen", "outcome": "Abgelehnt", "remarks": ["Darüber wurde erneut abgestimmt."], "warnings": []}, "en": {"words": "The gate is locked at night.", "figures": "3 for, 4 against", "outcome": "Rejected", "remarks": ["It was voted on again."], "warnings": []}, "es": {"words": "The gate is locked at night.", "figures": "3 a favor, 4 en contra", "outcome": "Rechazada", "remarks": ["Se votó de nuevo."], "warnings": []}, "fr": {"words": "The gate is locked at night.", "figures": "3 pour, 4 contre", "outcome": "Rejeté", "remarks": ["Un nouveau vote a eu lieu."], "warnings": []}, "sv": {"words": "The gate is locked at night.", "figures": "3 för, 4 emot", "outcome": "Avslaget", "remarks": ["Frågan togs till ny omröstning."], "warnings": []}}, "public": {"de": {"words": "The gate is locked at night.", "figures": "3 dafür, 4 dagegen", "outcome": "Abgelehnt", "remarks": ["Darüber wurde erneut abgestimmt."], "warnings": []}, "en": {"words": "The gate is locked at night.", "figures": "3 for, 4 against", "outcome": "Rejected", "remarks": ["It was voted on again."], "warnings": []}, "es": {"words": "The gate is locked at night.", "figures": "3 a favor, 4 en contra", "outcome": "Rechazada", "remarks": ["Se votó de nuevo."], "warnings": []}, "fr": {"words": "The gate is locked at night.", "figures": "3 pour, 4 contre", "outcome": "Rejeté", "remarks": ["Un nouveau vote a eu lieu."], "warnings": []}, "sv": {"words": "The gate is locked at night.", "figures": "3 för, 4 emot", "outcome": "Avslaget", "remarks": ["Frågan togs till ny omröstning."], "warnings": []}}}'),
	(4, 1, 7, '2026-12-31 13:39:41+00', '2026-12-31', 'Gate, once more', 'The gate is locked at night.', 'carried', '5–2', '{"de": "Angenommen: 5 dafür, 2 dagegen. Nötig: 4 von 7 Ja- und Nein-Stimmen.", "en": "Carried: 5 for, 2 against. It needed 4 of the 7 yes and no votes.", "es": "Aprobada: 5 a favor, 2 en contra. Se necesitaban 4 de 7 votos a favor o en contra.", "fr": "Adopté : 5 pour, 2 contre. Il fallait 4 voix sur 7 suffrages exprimés.", "sv": "Bifallet: 5 för, 2 emot. Det krävdes 4 av 7 ja- och nejröster."}', false, '''assembl'' ''assembly'' ''at'' ''gate'' ''is'' ''lock'' ''locked'' ''more'' ''night'' ''onc'' ''once'' ''the''', '{"bars": [{"name": "Yes", "count": "5", "isOut": false, "hasWon": false}, {"name": "No", "count": "2", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "4d4a-f804-5817-d455-ec03-10ae-4f87-2904", "unit": "votes", "voided": 1, "turnout": {"of": "attendance", "count": 7, "entitled": 7}, "hasRunOff": false}', '{"name": "Gate, once more", "poll": 17, "member": {"de": {"words": "The gate is locked at night.", "figures": "5 dafür, 2 dagegen", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "The gate is locked at night.", "figures": "5 for, 2 against", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "The gate is locked at night.", "figures": "5 a favor, 2 en contra", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "The gate is locked at night.", "figures": "5 pour, 2 contre", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "The gate is locked at night.", "figures": "5 för, 2 emot", "outcome": "Beslutat", "remarks": [], "warnings": []}}, "public": {"de": {"words": "The gate is locked at night.", "figures": "5 dafür, 2 dagegen", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "The gate is locked at night.", "figures": "5 for, 2 against", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "The gate is locked at night.", "figures": "5 a favor, 2 en contra", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "The gate is locked at night.", "figures": "5 pour, 2 contre", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "The gate is locked at night.", "figures": "5 för, 2 emot", "outcome": "Beslutat", "remarks": [], "warnings": []}}}'),
	(4, 1, 8, '2026-12-31 13:39:41+00', '2026-12-31', 'Budget', 'The juniors get 300 euros.', 'carried', '', '{"de": "Angenommen. Von der Leitung ohne Auszählung festgestellt.", "en": "Carried. Declared by the chair, without a count.", "es": "Aprobada. Declarado por la presidencia, sin recuento.", "fr": "Adopté. Déclaré par la présidence, sans décompte.", "sv": "Bifallet. Fastställt av ordföranden, utan rösträkning."}', false, '''300'' ''assembl'' ''assembly'' ''budget'' ''euro'' ''euros'' ''get'' ''junior'' ''juniors'' ''the''', '{"bars": [], "code": "4d4a-f804-5817-d455-ec03-10ae-4f87-2904", "unit": "votes", "voided": 1, "turnout": {"of": "attendance", "count": 7, "entitled": 7}, "hasRunOff": false, "isDeclared": true}', '{"name": "Budget", "poll": 19, "member": {"de": {"words": "The juniors get 300 euros.", "figures": "Von der Leitung ohne Auszählung festgestellt", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "The juniors get 300 euros.", "figures": "Declared by the chair, without a count", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "The juniors get 300 euros.", "figures": "Declarado por la presidencia, sin recuento", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "The juniors get 300 euros.", "figures": "Constaté par la présidence, sans décompte", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "The juniors get 300 euros.", "figures": "Konstaterat av ordföranden, utan rösträkning", "outcome": "Beslutat", "remarks": [], "warnings": []}}, "public": {"de": {"words": "The juniors get 300 euros.", "figures": "Von der Leitung ohne Auszählung festgestellt", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "The juniors get 300 euros.", "figures": "Declared by the chair, without a count", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "The juniors get 300 euros.", "figures": "Declarado por la presidencia, sin recuento", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "The juniors get 300 euros.", "figures": "Constaté par la présidence, sans décompte", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "The juniors get 300 euros.", "figures": "Konstaterat av ordföranden, utan rösträkning", "outcome": "Beslutat", "remarks": [], "warnings": []}}}'),
	(4, 1, 9, '2026-12-31 13:39:41+00', '2026-12-31', 'Budget', 'The seniors get 900 euros.', 'rejected', '', '{"de": "Abgelehnt. Von der Leitung ohne Auszählung festgestellt.", "en": "Rejected. Declared by the chair, without a count.", "es": "Rechazada. Declarado por la presidencia, sin recuento.", "fr": "Rejeté. Déclaré par la présidence, sans décompte.", "sv": "Avslaget. Fastställt av ordföranden, utan rösträkning."}', false, '''900'' ''assembl'' ''assembly'' ''budget'' ''euro'' ''euros'' ''get'' ''senior'' ''seniors'' ''the''', '{"bars": [], "code": "4d4a-f804-5817-d455-ec03-10ae-4f87-2904", "unit": "votes", "voided": 1, "turnout": {"of": "attendance", "count": 7, "entitled": 7}, "hasRunOff": false, "isDeclared": true}', '{"name": "Budget", "poll": 20, "member": {"de": {"words": "The seniors get 900 euros.", "figures": "Von der Leitung ohne Auszählung festgestellt", "outcome": "Abgelehnt", "remarks": [], "warnings": []}, "en": {"words": "The seniors get 900 euros.", "figures": "Declared by the chair, without a count", "outcome": "Rejected", "remarks": [], "warnings": []}, "es": {"words": "The seniors get 900 euros.", "figures": "Declarado por la presidencia, sin recuento", "outcome": "Rechazada", "remarks": [], "warnings": []}, "fr": {"words": "The seniors get 900 euros.", "figures": "Constaté par la présidence, sans décompte", "outcome": "Rejeté", "remarks": [], "warnings": []}, "sv": {"words": "The seniors get 900 euros.", "figures": "Konstaterat av ordföranden, utan rösträkning", "outcome": "Avslaget", "remarks": [], "warnings": []}}, "public": {"de": {"words": "The seniors get 900 euros.", "figures": "Von der Leitung ohne Auszählung festgestellt", "outcome": "Abgelehnt", "remarks": [], "warnings": []}, "en": {"words": "The seniors get 900 euros.", "figures": "Declared by the chair, without a count", "outcome": "Rejected", "remarks": [], "warnings": []}, "es": {"words": "The seniors get 900 euros.", "figures": "Declarado por la presidencia, sin recuento", "outcome": "Rechazada", "remarks": [], "warnings": []}, "fr": {"words": "The seniors get 900 euros.", "figures": "Constaté par la présidence, sans décompte", "outcome": "Rejeté", "remarks": [], "warnings": []}, "sv": {"words": "The seniors get 900 euros.", "figures": "Konstaterat av ordföranden, utan rösträkning", "outcome": "Avslaget", "remarks": [], "warnings": []}}}'),
	(4, 1, 10, '2026-12-31 13:39:41+00', '2026-12-31', '', 'After this vote there was a recess.', 'noted', '', '{"en": ""}', false, '''a'' ''after'' ''recess'' ''there'' ''thi'' ''this'' ''vote'' ''wa'' ''was''', NULL, NULL),
	(5, 1, 0, '2027-01-01 21:13:03+00', '2027-01-01', 'Fee', 'The fee is 50.', 'rejected', '1–3', '{"de": "Abgelehnt: 1 dafür, 3 dagegen. Nötig: 3 von 4 Ja- und Nein-Stimmen.", "en": "Rejected: 1 for, 3 against. It needed 3 of the 4 yes and no votes.", "es": "Rechazada: 1 a favor, 3 en contra. Se necesitaban 3 de 4 votos a favor o en contra.", "fr": "Rejeté : 1 pour, 3 contre. Il fallait 3 voix sur 4 suffrages exprimés.", "sv": "Avslaget: 1 för, 3 emot. Det krävdes 3 av 4 ja- och nejröster."}', false, '''50'' ''annual'' ''fee'' ''is'' ''meet'' ''meeting'' ''the''', '{"bars": [{"name": "Yes", "count": "1", "isOut": false, "hasWon": false}, {"name": "No", "count": "3", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "ba53-c485-ce23-1cce-9e17-dd50-0381-3a7a", "unit": "votes", "turnout": {"of": "attendance", "count": 4, "entitled": 7}, "hasRunOff": false}', '{"name": "Fee", "poll": 22, "member": {"de": {"words": "The fee is 50.", "figures": "1 dafür, 3 dagegen", "outcome": "Abgelehnt", "remarks": [], "warnings": []}, "en": {"words": "The fee is 50.", "figures": "1 for, 3 against", "outcome": "Rejected", "remarks": [], "warnings": []}, "es": {"words": "The fee is 50.", "figures": "1 a favor, 3 en contra", "outcome": "Rechazada", "remarks": [], "warnings": []}, "fr": {"words": "The fee is 50.", "figures": "1 pour, 3 contre", "outcome": "Rejeté", "remarks": [], "warnings": []}, "sv": {"words": "The fee is 50.", "figures": "1 för, 3 emot", "outcome": "Avslaget", "remarks": [], "warnings": []}}, "public": {"de": {"words": "The fee is 50.", "figures": "1 dafür, 3 dagegen", "outcome": "Abgelehnt", "remarks": [], "warnings": []}, "en": {"words": "The fee is 50.", "figures": "1 for, 3 against", "outcome": "Rejected", "remarks": [], "warnings": []}, "es": {"words": "The fee is 50.", "figures": "1 a favor, 3 en contra", "outcome": "Rechazada", "remarks": [], "warnings": []}, "fr": {"words": "The fee is 50.", "figures": "1 pour, 3 contre", "outcome": "Rejeté", "remarks": [], "warnings": []}, "sv": {"words": "The fee is 50.", "figures": "1 för, 3 emot", "outcome": "Avslaget", "remarks": [], "warnings": []}}}'),
	(8, 1, 0, '2027-01-01 21:13:14+00', '2027-01-01', 'Fee', 'The fee is 50.', 'rejected', '1–3', '{"de": "Abgelehnt: 1 dafür, 3 dagegen. Nötig: 3 von 4 Ja- und Nein-Stimmen.", "en": "Rejected: 1 for, 3 against. It needed 3 of the 4 yes and no votes.", "es": "Rechazada: 1 a favor, 3 en contra. Se necesitaban 3 de 4 votos a favor o en contra.", "fr": "Rejeté : 1 pour, 3 contre. Il fallait 3 voix sur 4 suffrages exprimés.", "sv": "Avslaget: 1 för, 3 emot. Det krävdes 3 av 4 ja- och nejröster."}', false, '''50'' ''annual'' ''fee'' ''is'' ''meet'' ''meeting'' ''the''', '{"bars": [{"name": "Yes", "count": "1", "isOut": false, "hasWon": false}, {"name": "No", "count": "3", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "eb8f-2ebb-9a9b-3889-0f59-390b-a32f-7563", "unit": "votes", "turnout": {"of": "attendance", "count": 4, "entitled": 7}, "hasRunOff": false}', '{"name": "Fee", "poll": 28, "member": {"de": {"words": "The fee is 50.", "figures": "1 dafür, 3 dagegen", "outcome": "Abgelehnt", "remarks": [], "warnings": []}, "en": {"words": "The fee is 50.", "figures": "1 for, 3 against", "outcome": "Rejected", "remarks": [], "warnings": []}, "es": {"words": "The fee is 50.", "figures": "1 a favor, 3 en contra", "outcome": "Rechazada", "remarks": [], "warnings": []}, "fr": {"words": "The fee is 50.", "figures": "1 pour, 3 contre", "outcome": "Rejeté", "remarks": [], "warnings": []}, "sv": {"words": "The fee is 50.", "figures": "1 för, 3 emot", "outcome": "Avslaget", "remarks": [], "warnings": []}}, "public": {"de": {"words": "The fee is 50.", "figures": "1 dafür, 3 dagegen", "outcome": "Abgelehnt", "remarks": [], "warnings": []}, "en": {"words": "The fee is 50.", "figures": "1 for, 3 against", "outcome": "Rejected", "remarks": [], "warnings": []}, "es": {"words": "The fee is 50.", "figures": "1 a favor, 3 en contra", "outcome": "Rechazada", "remarks": [], "warnings": []}, "fr": {"words": "The fee is 50.", "figures": "1 pour, 3 contre", "outcome": "Rejeté", "remarks": [], "warnings": []}, "sv": {"words": "The fee is 50.", "figures": "1 för, 3 emot", "outcome": "Avslaget", "remarks": [], "warnings": []}}}'),
	(7, 1, 0, '2027-01-01 21:13:11+00', '2027-01-01', 'Fee', 'The fee is 50.', 'rejected', '1–3', '{"de": "Abgelehnt: 1 dafür, 3 dagegen. Nötig: 3 von 4 Ja- und Nein-Stimmen.", "en": "Rejected: 1 for, 3 against. It needed 3 of the 4 yes and no votes.", "es": "Rechazada: 1 a favor, 3 en contra. Se necesitaban 3 de 4 votos a favor o en contra.", "fr": "Rejeté : 1 pour, 3 contre. Il fallait 3 voix sur 4 suffrages exprimés.", "sv": "Avslaget: 1 för, 3 emot. Det krävdes 3 av 4 ja- och nejröster."}', false, '''50'' ''annual'' ''fee'' ''is'' ''meet'' ''meeting'' ''the''', '{"bars": [{"name": "Yes", "count": "1", "isOut": false, "hasWon": false}, {"name": "No", "count": "3", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "8d66-7367-b1d7-cc3e-3355-0b33-7748-b13d", "unit": "votes", "turnout": {"of": "attendance", "count": 4, "entitled": 7}, "hasRunOff": false}', '{"name": "Fee", "poll": 26, "member": {"de": {"words": "The fee is 50.", "figures": "1 dafür, 3 dagegen", "outcome": "Abgelehnt", "remarks": [], "warnings": []}, "en": {"words": "The fee is 50.", "figures": "1 for, 3 against", "outcome": "Rejected", "remarks": [], "warnings": []}, "es": {"words": "The fee is 50.", "figures": "1 a favor, 3 en contra", "outcome": "Rechazada", "remarks": [], "warnings": []}, "fr": {"words": "The fee is 50.", "figures": "1 pour, 3 contre", "outcome": "Rejeté", "remarks": [], "warnings": []}, "sv": {"words": "The fee is 50.", "figures": "1 för, 3 emot", "outcome": "Avslaget", "remarks": [], "warnings": []}}, "public": {"de": {"words": "The fee is 50.", "figures": "1 dafür, 3 dagegen", "outcome": "Abgelehnt", "remarks": [], "warnings": []}, "en": {"words": "The fee is 50.", "figures": "1 for, 3 against", "outcome": "Rejected", "remarks": [], "warnings": []}, "es": {"words": "The fee is 50.", "figures": "1 a favor, 3 en contra", "outcome": "Rechazada", "remarks": [], "warnings": []}, "fr": {"words": "The fee is 50.", "figures": "1 pour, 3 contre", "outcome": "Rejeté", "remarks": [], "warnings": []}, "sv": {"words": "The fee is 50.", "figures": "1 för, 3 emot", "outcome": "Avslaget", "remarks": [], "warnings": []}}}'),
	(9, 1, 0, '2027-01-01 21:13:19+00', '2027-01-01', 'Fee', 'The fee is 50.', 'rejected', '1–3', '{"de": "Abgelehnt: 1 dafür, 3 dagegen. Nötig: 3 von 4 Ja- und Nein-Stimmen.", "en": "Rejected: 1 for, 3 against. It needed 3 of the 4 yes and no votes.", "es": "Rechazada: 1 a favor, 3 en contra. Se necesitaban 3 de 4 votos a favor o en contra.", "fr": "Rejeté : 1 pour, 3 contre. Il fallait 3 voix sur 4 suffrages exprimés.", "sv": "Avslaget: 1 för, 3 emot. Det krävdes 3 av 4 ja- och nejröster."}', false, '''50'' ''annual'' ''fee'' ''is'' ''meet'' ''meeting'' ''the''', '{"bars": [{"name": "Yes", "count": "1", "isOut": false, "hasWon": false}, {"name": "No", "count": "3", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "7afe-e2bd-2392-9ac0-09c3-4b81-15f8-38a3", "unit": "votes", "turnout": {"of": "attendance", "count": 4, "entitled": 7}, "hasRunOff": false}', '{"name": "Fee", "poll": 30, "member": {"de": {"words": "The fee is 50.", "figures": "1 dafür, 3 dagegen", "outcome": "Abgelehnt", "remarks": [], "warnings": []}, "en": {"words": "The fee is 50.", "figures": "1 for, 3 against", "outcome": "Rejected", "remarks": [], "warnings": []}, "es": {"words": "The fee is 50.", "figures": "1 a favor, 3 en contra", "outcome": "Rechazada", "remarks": [], "warnings": []}, "fr": {"words": "The fee is 50.", "figures": "1 pour, 3 contre", "outcome": "Rejeté", "remarks": [], "warnings": []}, "sv": {"words": "The fee is 50.", "figures": "1 för, 3 emot", "outcome": "Avslaget", "remarks": [], "warnings": []}}, "public": {"de": {"words": "The fee is 50.", "figures": "1 dafür, 3 dagegen", "outcome": "Abgelehnt", "remarks": [], "warnings": []}, "en": {"words": "The fee is 50.", "figures": "1 for, 3 against", "outcome": "Rejected", "remarks": [], "warnings": []}, "es": {"words": "The fee is 50.", "figures": "1 a favor, 3 en contra", "outcome": "Rechazada", "remarks": [], "warnings": []}, "fr": {"words": "The fee is 50.", "figures": "1 pour, 3 contre", "outcome": "Rejeté", "remarks": [], "warnings": []}, "sv": {"words": "The fee is 50.", "figures": "1 för, 3 emot", "outcome": "Avslaget", "remarks": [], "warnings": []}}}'),
	(10, 1, 0, '2027-01-01 21:13:22+00', '2027-01-01', 'Fee', 'The fee is 50.', 'rejected', '1–3', '{"de": "Abgelehnt: 1 dafür, 3 dagegen. Nötig: 3 von 4 Ja- und Nein-Stimmen.", "en": "Rejected: 1 for, 3 against. It needed 3 of the 4 yes and no votes.", "es": "Rechazada: 1 a favor, 3 en contra. Se necesitaban 3 de 4 votos a favor o en contra.", "fr": "Rejeté : 1 pour, 3 contre. Il fallait 3 voix sur 4 suffrages exprimés.", "sv": "Avslaget: 1 för, 3 emot. Det krävdes 3 av 4 ja- och nejröster."}', false, '''50'' ''annual'' ''fee'' ''is'' ''meet'' ''meeting'' ''the''', '{"bars": [{"name": "Yes", "count": "1", "isOut": false, "hasWon": false}, {"name": "No", "count": "3", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "db5f-b86a-d3f9-0390-130a-f45b-fa3b-8f6b", "unit": "votes", "turnout": {"of": "attendance", "count": 4, "entitled": 7}, "hasRunOff": false}', '{"name": "Fee", "poll": 33, "member": {"de": {"words": "The fee is 50.", "figures": "1 dafür, 3 dagegen", "outcome": "Abgelehnt", "remarks": [], "warnings": [{"lead": "Hierüber wurde erneut abgestimmt, nachdem eine erste Zählung anders ausgegangen war.", "detail": "Das geschah durch Olga."}]}, "en": {"words": "The fee is 50.", "figures": "1 for, 3 against", "outcome": "Rejected", "remarks": [], "warnings": [{"lead": "This was put again, after a first count had given another outcome.", "detail": "This was done by Olga."}]}, "es": {"words": "The fee is 50.", "figures": "1 a favor, 3 en contra", "outcome": "Rechazada", "remarks": [], "warnings": [{"lead": "Se volvió a votar, después de que un primer recuento diera otro resultado.", "detail": "Fue obra de Olga."}]}, "fr": {"words": "The fee is 50.", "figures": "1 pour, 3 contre", "outcome": "Rejeté", "remarks": [], "warnings": [{"lead": "La question a été remise aux voix, après un premier décompte dont l’issue était différente.", "detail": "Cela a été fait par Olga."}]}, "sv": {"words": "The fee is 50.", "figures": "1 för, 3 emot", "outcome": "Avslaget", "remarks": [], "warnings": [{"lead": "Frågan ställdes på nytt, efter att en första räkning hade gett ett annat utfall.", "detail": "Det gjordes av Olga."}]}}, "public": {"de": {"words": "The fee is 50.", "figures": "1 dafür, 3 dagegen", "outcome": "Abgelehnt", "remarks": [], "warnings": [{"lead": "Hierüber wurde erneut abgestimmt, nachdem eine erste Zählung anders ausgegangen war.", "detail": ""}]}, "en": {"words": "The fee is 50.", "figures": "1 for, 3 against", "outcome": "Rejected", "remarks": [], "warnings": [{"lead": "This was put again, after a first count had given another outcome.", "detail": ""}]}, "es": {"words": "The fee is 50.", "figures": "1 a favor, 3 en contra", "outcome": "Rechazada", "remarks": [], "warnings": [{"lead": "Se volvió a votar, después de que un primer recuento diera otro resultado.", "detail": ""}]}, "fr": {"words": "The fee is 50.", "figures": "1 pour, 3 contre", "outcome": "Rejeté", "remarks": [], "warnings": [{"lead": "La question a été remise aux voix, après un premier décompte dont l’issue était différente.", "detail": ""}]}, "sv": {"words": "The fee is 50.", "figures": "1 för, 3 emot", "outcome": "Avslaget", "remarks": [], "warnings": [{"lead": "Frågan ställdes på nytt, efter att en första räkning hade gett ett annat utfall.", "detail": ""}]}}}'),
	(11, 1, 0, '2027-01-01 21:13:26+00', '2027-01-01', 'Fee', 'The fee is 50.', 'carried', '3–1', '{"de": "Angenommen: 3 dafür, 1 dagegen. Nötig: 3 von 4 Ja- und Nein-Stimmen.", "en": "Carried: 3 for, 1 against. It needed 3 of the 4 yes and no votes.", "es": "Aprobada: 3 a favor, 1 en contra. Se necesitaban 3 de 4 votos a favor o en contra.", "fr": "Adopté : 3 pour, 1 contre. Il fallait 3 voix sur 4 suffrages exprimés.", "sv": "Bifallet: 3 för, 1 emot. Det krävdes 3 av 4 ja- och nejröster."}', false, '''50'' ''annual'' ''fee'' ''is'' ''meet'' ''meeting'' ''the''', '{"bars": [{"name": "Yes", "count": "3", "isOut": false, "hasWon": false}, {"name": "No", "count": "1", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "b9fe-3409-09d2-9840-12b2-d1d6-1e8c-d736", "unit": "votes", "turnout": {"of": "attendance", "count": 4, "entitled": 7}, "hasRunOff": false}', '{"name": "Fee", "poll": 35, "member": {"de": {"words": "The fee is 50.", "figures": "3 dafür, 1 dagegen", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "The fee is 50.", "figures": "3 for, 1 against", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "The fee is 50.", "figures": "3 a favor, 1 en contra", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "The fee is 50.", "figures": "3 pour, 1 contre", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "The fee is 50.", "figures": "3 för, 1 emot", "outcome": "Beslutat", "remarks": [], "warnings": []}}, "public": {"de": {"words": "The fee is 50.", "figures": "3 dafür, 1 dagegen", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "The fee is 50.", "figures": "3 for, 1 against", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "The fee is 50.", "figures": "3 a favor, 1 en contra", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "The fee is 50.", "figures": "3 pour, 1 contre", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "The fee is 50.", "figures": "3 för, 1 emot", "outcome": "Beslutat", "remarks": [], "warnings": []}}}'),
	(11, 1, 1, '2027-01-01 21:13:26+00', '2027-01-01', 'Lower fee', 'The fee is 40.', 'carried', '3–1', '{"de": "Angenommen: 3 dafür, 1 dagegen. Nötig: 3 von 4 Ja- und Nein-Stimmen.", "en": "Carried: 3 for, 1 against. It needed 3 of the 4 yes and no votes.", "es": "Aprobada: 3 a favor, 1 en contra. Se necesitaban 3 de 4 votos a favor o en contra.", "fr": "Adopté : 3 pour, 1 contre. Il fallait 3 voix sur 4 suffrages exprimés.", "sv": "Bifallet: 3 för, 1 emot. Det krävdes 3 av 4 ja- och nejröster."}', false, '''40'' ''annual'' ''fee'' ''is'' ''lower'' ''meet'' ''meeting'' ''the''', '{"bars": [{"name": "Yes", "count": "3", "isOut": false, "hasWon": false}, {"name": "No", "count": "1", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "b9fe-3409-09d2-9840-12b2-d1d6-1e8c-d736", "unit": "votes", "turnout": {"of": "attendance", "count": 4, "entitled": 7}, "hasRunOff": false}', '{"name": "Fee: Lower fee", "poll": 34, "member": {"de": {"words": "The fee is 40.", "figures": "3 dafür, 1 dagegen", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "The fee is 40.", "figures": "3 for, 1 against", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "The fee is 40.", "figures": "3 a favor, 1 en contra", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "The fee is 40.", "figures": "3 pour, 1 contre", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "The fee is 40.", "figures": "3 för, 1 emot", "outcome": "Beslutat", "remarks": [], "warnings": []}}, "public": {"de": {"words": "The fee is 40.", "figures": "3 dafür, 1 dagegen", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "The fee is 40.", "figures": "3 for, 1 against", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "The fee is 40.", "figures": "3 a favor, 1 en contra", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "The fee is 40.", "figures": "3 pour, 1 contre", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "The fee is 40.", "figures": "3 för, 1 emot", "outcome": "Beslutat", "remarks": [], "warnings": []}}}');


--
-- Data for Name: delivery; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.delivery VALUES
	(1, 1, 0, 'link', '', '2026-12-31 13:39:17.955716+00'),
	(1, 2, 0, 'link', '', '2026-12-31 13:39:17.955716+00'),
	(1, 3, 0, 'link', '', '2026-12-31 13:39:17.955716+00'),
	(1, 4, 0, 'link', '', '2026-12-31 13:39:17.955716+00'),
	(1, 5, 0, 'link', '', '2026-12-31 13:39:17.955716+00'),
	(1, 6, 0, 'link', '', '2026-12-31 13:39:17.955716+00'),
	(1, 7, 0, 'link', '', '2026-12-31 13:39:17.955716+00'),
	(2, 1, 0, 'link', '', '2026-12-31 13:39:28.29424+00'),
	(2, 2, 0, 'link', '', '2026-12-31 13:39:28.29424+00'),
	(2, 3, 0, 'link', '', '2026-12-31 13:39:28.29424+00'),
	(2, 4, 0, 'link', '', '2026-12-31 13:39:28.29424+00'),
	(2, 5, 0, 'link', '', '2026-12-31 13:39:28.29424+00'),
	(2, 6, 0, 'link', '', '2026-12-31 13:39:28.29424+00'),
	(2, 7, 0, 'link', '', '2026-12-31 13:39:28.29424+00'),
	(4, 1, 0, 'link', '', '2026-12-31 13:39:40.813933+00'),
	(4, 2, 0, 'link', '', '2026-12-31 13:39:40.813933+00'),
	(4, 3, 0, 'link', '', '2026-12-31 13:39:40.813933+00'),
	(4, 4, 0, 'link', '', '2026-12-31 13:39:40.813933+00'),
	(4, 5, 0, 'link', '', '2026-12-31 13:39:40.813933+00'),
	(4, 6, 0, 'link', '', '2026-12-31 13:39:40.813933+00'),
	(4, 7, 0, 'link', '', '2026-12-31 13:39:40.813933+00'),
	(5, 1, 0, 'link', '', '2027-01-01 21:13:03.060096+00'),
	(5, 2, 0, 'link', '', '2027-01-01 21:13:03.060096+00'),
	(5, 3, 0, 'link', '', '2027-01-01 21:13:03.060096+00'),
	(5, 4, 0, 'link', '', '2027-01-01 21:13:03.060096+00'),
	(5, 5, 0, 'link', '', '2027-01-01 21:13:03.060096+00'),
	(5, 6, 0, 'link', '', '2027-01-01 21:13:03.060096+00'),
	(5, 7, 0, 'link', '', '2027-01-01 21:13:03.060096+00'),
	(6, 1, 0, 'link', '', '2027-01-01 21:13:07.235689+00'),
	(6, 2, 0, 'link', '', '2027-01-01 21:13:07.235689+00'),
	(6, 3, 0, 'link', '', '2027-01-01 21:13:07.235689+00'),
	(6, 4, 0, 'link', '', '2027-01-01 21:13:07.235689+00'),
	(6, 5, 0, 'link', '', '2027-01-01 21:13:07.235689+00'),
	(6, 6, 0, 'link', '', '2027-01-01 21:13:07.235689+00'),
	(6, 7, 0, 'link', '', '2027-01-01 21:13:07.235689+00'),
	(7, 1, 0, 'link', '', '2027-01-01 21:13:11.082421+00'),
	(7, 2, 0, 'link', '', '2027-01-01 21:13:11.082421+00'),
	(7, 3, 0, 'link', '', '2027-01-01 21:13:11.082421+00'),
	(7, 4, 0, 'link', '', '2027-01-01 21:13:11.082421+00'),
	(7, 5, 0, 'link', '', '2027-01-01 21:13:11.082421+00'),
	(7, 6, 0, 'link', '', '2027-01-01 21:13:11.082421+00'),
	(7, 7, 0, 'link', '', '2027-01-01 21:13:11.082421+00'),
	(8, 1, 0, 'link', '', '2027-01-01 21:13:14.349622+00'),
	(8, 2, 0, 'link', '', '2027-01-01 21:13:14.349622+00'),
	(8, 3, 0, 'link', '', '2027-01-01 21:13:14.349622+00'),
	(8, 4, 0, 'link', '', '2027-01-01 21:13:14.349622+00'),
	(8, 5, 0, 'link', '', '2027-01-01 21:13:14.349622+00'),
	(8, 6, 0, 'link', '', '2027-01-01 21:13:14.349622+00'),
	(8, 7, 0, 'link', '', '2027-01-01 21:13:14.349622+00'),
	(9, 1, 0, 'link', '', '2027-01-01 21:13:18.698725+00'),
	(9, 2, 0, 'link', '', '2027-01-01 21:13:18.698725+00'),
	(9, 3, 0, 'link', '', '2027-01-01 21:13:18.698725+00'),
	(9, 4, 0, 'link', '', '2027-01-01 21:13:18.698725+00'),
	(9, 5, 0, 'link', '', '2027-01-01 21:13:18.698725+00'),
	(9, 6, 0, 'link', '', '2027-01-01 21:13:18.698725+00'),
	(9, 7, 0, 'link', '', '2027-01-01 21:13:18.698725+00'),
	(10, 1, 0, 'link', '', '2027-01-01 21:13:22.005669+00'),
	(10, 2, 0, 'link', '', '2027-01-01 21:13:22.005669+00'),
	(10, 3, 0, 'link', '', '2027-01-01 21:13:22.005669+00'),
	(10, 4, 0, 'link', '', '2027-01-01 21:13:22.005669+00'),
	(10, 5, 0, 'link', '', '2027-01-01 21:13:22.005669+00'),
	(10, 6, 0, 'link', '', '2027-01-01 21:13:22.005669+00'),
	(10, 7, 0, 'link', '', '2027-01-01 21:13:22.005669+00'),
	(11, 1, 0, 'link', '', '2027-01-01 21:13:25.794638+00'),
	(11, 2, 0, 'link', '', '2027-01-01 21:13:25.794638+00'),
	(11, 3, 0, 'link', '', '2027-01-01 21:13:25.794638+00'),
	(11, 4, 0, 'link', '', '2027-01-01 21:13:25.794638+00'),
	(11, 5, 0, 'link', '', '2027-01-01 21:13:25.794638+00'),
	(11, 6, 0, 'link', '', '2027-01-01 21:13:25.794638+00'),
	(11, 7, 0, 'link', '', '2027-01-01 21:13:25.794638+00');


--
-- Data for Name: details; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.details VALUES
	(1, 'Rowing Club', '', '', 'UTC', '', '', NULL, '{}', false, NULL),
	(2, 'Rowing Club', '', '', 'UTC', '', '', NULL, '{}', false, NULL),
	(3, 'Rowing Club', '', '', 'UTC', '', '', NULL, '{}', false, NULL),
	(4, 'Rowing Club', '', '', 'UTC', '', '', NULL, '{}', false, NULL),
	(5, 'Rowing Club', '', '', 'Europe/Berlin', '', '', NULL, '{}', false, NULL),
	(6, 'Rowing Club', '', '', 'Europe/Berlin', '', '', NULL, '{}', false, NULL),
	(7, 'Rowing Club', '', '', 'Europe/Berlin', '', '', NULL, '{}', false, NULL),
	(8, 'Rowing Club', '', '', 'Europe/Berlin', '', '', NULL, '{}', false, NULL),
	(9, 'Rowing Club', '', '', 'Europe/Berlin', '', '', NULL, '{}', false, NULL),
	(10, 'Rowing Club', '', '', 'Europe/Berlin', '', '', NULL, '{}', false, NULL),
	(11, 'Rowing Club', '', '', 'Europe/Berlin', '', '', NULL, '{}', false, NULL);


--
-- Data for Name: document; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: document_key; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: document_part; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: document_session; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: document_token; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: document_user; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: elected; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: election; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: election_credential; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: election_event; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: election_teller; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: elector; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.elector VALUES
	(1, 1, NULL, false),
	(1, 2, NULL, false),
	(1, 3, NULL, false),
	(1, 4, NULL, false),
	(1, 5, NULL, false),
	(1, 6, 1, false),
	(1, 7, 3, false),
	(2, 1, NULL, false),
	(2, 2, NULL, false),
	(2, 3, NULL, false),
	(2, 4, NULL, false),
	(2, 5, NULL, false),
	(2, 6, 1, false),
	(2, 7, 3, false),
	(3, 1, NULL, false),
	(3, 2, NULL, false),
	(3, 3, NULL, false),
	(3, 6, 1, false),
	(3, 7, 3, false),
	(3, 4, NULL, true),
	(4, 1, NULL, false),
	(4, 2, NULL, false),
	(4, 3, NULL, false),
	(4, 4, NULL, false),
	(4, 5, NULL, false),
	(4, 6, NULL, false),
	(5, 1, NULL, false),
	(5, 2, NULL, false),
	(5, 3, NULL, false),
	(5, 4, NULL, false),
	(5, 5, NULL, false),
	(5, 6, NULL, false),
	(6, 1, NULL, false),
	(6, 2, NULL, false),
	(6, 3, NULL, false),
	(6, 4, NULL, false),
	(6, 5, NULL, false),
	(6, 6, NULL, false),
	(6, 7, NULL, false),
	(7, 1, NULL, false),
	(7, 2, NULL, false),
	(7, 3, NULL, false),
	(7, 4, NULL, false),
	(7, 5, NULL, false),
	(7, 6, NULL, false),
	(7, 7, NULL, false),
	(8, 1, NULL, false),
	(8, 2, NULL, false),
	(8, 3, NULL, false),
	(8, 4, NULL, false),
	(8, 5, NULL, false),
	(8, 6, NULL, false),
	(8, 7, NULL, false),
	(9, 1, NULL, false),
	(9, 2, NULL, false),
	(9, 3, NULL, false),
	(9, 4, NULL, false),
	(9, 5, NULL, false),
	(9, 6, NULL, false),
	(9, 7, NULL, false),
	(10, 1, NULL, false),
	(10, 2, NULL, false),
	(10, 3, NULL, false),
	(10, 4, NULL, false),
	(10, 5, NULL, false),
	(10, 6, NULL, false),
	(10, 7, NULL, false),
	(11, 1, NULL, false),
	(11, 2, NULL, false),
	(11, 3, NULL, false),
	(11, 4, NULL, false),
	(11, 5, NULL, false),
	(11, 6, NULL, false),
	(11, 7, NULL, false),
	(12, 1, NULL, false),
	(12, 2, NULL, false),
	(12, 3, NULL, false),
	(12, 4, NULL, false),
	(12, 5, NULL, false),
	(12, 6, NULL, false),
	(12, 7, NULL, false),
	(13, 1, NULL, false),
	(13, 2, NULL, false),
	(13, 3, NULL, false),
	(13, 4, NULL, false),
	(13, 5, NULL, false),
	(13, 6, NULL, false),
	(13, 7, NULL, false),
	(14, 1, NULL, false),
	(14, 2, NULL, false),
	(14, 3, NULL, false),
	(14, 4, NULL, false),
	(14, 5, NULL, false),
	(14, 6, NULL, false),
	(14, 7, NULL, false),
	(15, 1, NULL, false),
	(15, 2, NULL, false),
	(15, 3, NULL, false),
	(15, 4, NULL, false),
	(15, 5, NULL, false),
	(15, 6, NULL, false),
	(15, 7, NULL, false),
	(16, 1, NULL, false),
	(16, 2, NULL, false),
	(16, 3, NULL, false),
	(16, 4, NULL, false),
	(16, 5, NULL, false),
	(16, 6, NULL, false),
	(16, 7, NULL, false),
	(17, 1, NULL, false),
	(17, 2, NULL, false),
	(17, 3, NULL, false),
	(17, 4, NULL, false),
	(17, 5, NULL, false),
	(17, 6, NULL, false),
	(17, 7, NULL, false),
	(18, 1, NULL, false),
	(18, 2, NULL, false),
	(18, 3, NULL, false),
	(18, 4, NULL, false),
	(18, 5, NULL, false),
	(18, 6, NULL, false),
	(18, 7, NULL, false),
	(19, 1, NULL, false),
	(19, 2, NULL, false),
	(19, 3, NULL, false),
	(19, 4, NULL, false),
	(19, 5, NULL, false),
	(19, 6, NULL, false),
	(19, 7, NULL, false),
	(20, 1, NULL, false),
	(20, 2, NULL, false),
	(20, 3, NULL, false),
	(20, 4, NULL, false),
	(20, 5, NULL, false),
	(20, 6, NULL, false),
	(20, 7, NULL, false),
	(21, 1, NULL, false),
	(21, 2, NULL, false),
	(21, 3, NULL, false),
	(21, 4, NULL, false),
	(22, 1, NULL, false),
	(22, 2, NULL, false),
	(22, 3, NULL, false),
	(22, 4, NULL, false),
	(23, 1, NULL, false),
	(23, 2, NULL, false),
	(23, 3, NULL, false),
	(23, 4, NULL, false),
	(24, 1, NULL, false),
	(24, 2, NULL, false),
	(24, 3, NULL, false),
	(24, 4, NULL, false),
	(25, 1, NULL, false),
	(25, 2, NULL, false),
	(25, 3, NULL, false),
	(25, 4, NULL, false),
	(26, 1, NULL, false),
	(26, 2, NULL, false),
	(26, 3, NULL, false),
	(26, 4, NULL, false),
	(27, 1, NULL, false),
	(27, 2, NULL, false),
	(27, 3, NULL, false),
	(27, 4, NULL, false),
	(28, 1, NULL, false),
	(28, 2, NULL, false),
	(28, 3, NULL, false),
	(28, 4, NULL, false),
	(29, 1, NULL, false),
	(29, 2, NULL, false),
	(29, 3, NULL, false),
	(29, 4, NULL, false),
	(30, 1, NULL, false),
	(30, 2, NULL, false),
	(30, 3, NULL, false),
	(30, 4, NULL, false),
	(32, 1, NULL, false),
	(32, 2, NULL, false),
	(32, 3, NULL, false),
	(32, 4, NULL, false),
	(35, 1, NULL, false),
	(35, 2, NULL, false),
	(35, 3, NULL, false),
	(35, 4, NULL, false),
	(31, 1, NULL, false),
	(31, 2, NULL, false),
	(31, 3, NULL, false),
	(31, 4, NULL, false),
	(33, 1, NULL, false),
	(33, 2, NULL, false),
	(33, 3, NULL, false),
	(33, 4, NULL, false),
	(34, 1, NULL, false),
	(34, 2, NULL, false),
	(34, 3, NULL, false),
	(34, 4, NULL, false);


--
-- Data for Name: erased_meeting; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: erased_run_off; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: floor; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: form_request; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: former_identity; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: group_member; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: guest; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.guest VALUES
	(4, -2000000010, 'Olga'),
	(5, -2000000010, 'Olga'),
	(6, -2000000010, 'Olga'),
	(7, -2000000010, 'Olga'),
	(8, -2000000010, 'Olga'),
	(9, -2000000010, 'Olga'),
	(10, -2000000010, 'Olga'),
	(11, -2000000010, 'Olga');


--
-- Data for Name: hand; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: home_pass; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: identity; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: import_column; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: import_left_out; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: import_notice; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: inherited_group; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: invitation; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.invitation VALUES
	(6, 1, 6, NULL, '2026-12-31 13:39:17.955716+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'fay@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(7, 1, 7, NULL, '2026-12-31 13:39:17.955716+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'gus@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(1, 1, 1, NULL, '2026-12-31 13:39:17.955716+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ada@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(2, 1, 2, NULL, '2026-12-31 13:39:17.955716+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'lind@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(3, 1, 3, NULL, '2026-12-31 13:39:17.955716+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'cy@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(4, 1, 4, NULL, '2026-12-31 13:39:17.955716+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'di@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(5, 1, 5, NULL, '2026-12-31 13:39:17.955716+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ed@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(12, 2, 5, NULL, '2026-12-31 13:39:28.29424+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ed@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(13, 2, 6, NULL, '2026-12-31 13:39:28.29424+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'fay@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(14, 2, 7, NULL, '2026-12-31 13:39:28.29424+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'gus@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(8, 2, 1, NULL, '2026-12-31 13:39:28.29424+00', NULL, '2026-12-31 13:39:29.647367+00', NULL, NULL, NULL, NULL, false, 0, NULL, 'ada@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(9, 2, 2, NULL, '2026-12-31 13:39:28.29424+00', NULL, '2026-12-31 13:39:29.7428+00', NULL, NULL, NULL, NULL, false, 0, NULL, 'lind@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(10, 2, 3, NULL, '2026-12-31 13:39:28.29424+00', NULL, '2026-12-31 13:39:29.861796+00', NULL, NULL, NULL, NULL, false, 0, NULL, 'cy@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(11, 2, 4, NULL, '2026-12-31 13:39:28.29424+00', NULL, '2026-12-31 13:39:29.975552+00', NULL, NULL, NULL, NULL, false, 0, NULL, 'di@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(15, 3, 1, NULL, NULL, NULL, '2026-12-31 13:39:35.518718+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(16, 3, 2, NULL, NULL, NULL, '2026-12-31 13:39:35.603726+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(22, 4, 1, NULL, '2026-12-31 13:39:40.813933+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ada@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(23, 4, 2, NULL, '2026-12-31 13:39:40.813933+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'lind@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(24, 4, 3, NULL, '2026-12-31 13:39:40.813933+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'cy@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(25, 4, 4, NULL, '2026-12-31 13:39:40.813933+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'di@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(26, 4, 5, NULL, '2026-12-31 13:39:40.813933+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ed@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(27, 4, 6, NULL, '2026-12-31 13:39:40.813933+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'fay@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(28, 4, 7, NULL, '2026-12-31 13:39:40.813933+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'gus@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(29, 5, 1, NULL, '2027-01-01 21:13:03.060096+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ada@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(30, 5, 2, NULL, '2027-01-01 21:13:03.060096+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'lind@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(31, 5, 3, NULL, '2027-01-01 21:13:03.060096+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'cy@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(32, 5, 4, NULL, '2027-01-01 21:13:03.060096+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'di@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(33, 5, 5, NULL, '2027-01-01 21:13:03.060096+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ed@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(34, 5, 6, NULL, '2027-01-01 21:13:03.060096+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'fay@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(35, 5, 7, NULL, '2027-01-01 21:13:03.060096+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'gus@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(36, 6, 1, NULL, '2027-01-01 21:13:07.235689+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ada@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(37, 6, 2, NULL, '2027-01-01 21:13:07.235689+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'lind@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(38, 6, 3, NULL, '2027-01-01 21:13:07.235689+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'cy@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(39, 6, 4, NULL, '2027-01-01 21:13:07.235689+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'di@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(40, 6, 5, NULL, '2027-01-01 21:13:07.235689+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ed@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(41, 6, 6, NULL, '2027-01-01 21:13:07.235689+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'fay@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(42, 6, 7, NULL, '2027-01-01 21:13:07.235689+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'gus@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(43, 7, 1, NULL, '2027-01-01 21:13:11.082421+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ada@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(44, 7, 2, NULL, '2027-01-01 21:13:11.082421+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'lind@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(45, 7, 3, NULL, '2027-01-01 21:13:11.082421+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'cy@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(46, 7, 4, NULL, '2027-01-01 21:13:11.082421+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'di@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(47, 7, 5, NULL, '2027-01-01 21:13:11.082421+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ed@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(48, 7, 6, NULL, '2027-01-01 21:13:11.082421+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'fay@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(49, 7, 7, NULL, '2027-01-01 21:13:11.082421+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'gus@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(50, 8, 1, NULL, '2027-01-01 21:13:14.349622+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ada@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(51, 8, 2, NULL, '2027-01-01 21:13:14.349622+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'lind@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(52, 8, 3, NULL, '2027-01-01 21:13:14.349622+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'cy@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(53, 8, 4, NULL, '2027-01-01 21:13:14.349622+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'di@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(54, 8, 5, NULL, '2027-01-01 21:13:14.349622+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ed@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(55, 8, 6, NULL, '2027-01-01 21:13:14.349622+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'fay@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(56, 8, 7, NULL, '2027-01-01 21:13:14.349622+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'gus@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(57, 9, 1, NULL, '2027-01-01 21:13:18.698725+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ada@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(58, 9, 2, NULL, '2027-01-01 21:13:18.698725+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'lind@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(59, 9, 3, NULL, '2027-01-01 21:13:18.698725+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'cy@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(60, 9, 4, NULL, '2027-01-01 21:13:18.698725+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'di@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(61, 9, 5, NULL, '2027-01-01 21:13:18.698725+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ed@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(62, 9, 6, NULL, '2027-01-01 21:13:18.698725+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'fay@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(63, 9, 7, NULL, '2027-01-01 21:13:18.698725+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'gus@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(64, 10, 1, NULL, '2027-01-01 21:13:22.005669+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ada@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(65, 10, 2, NULL, '2027-01-01 21:13:22.005669+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'lind@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(66, 10, 3, NULL, '2027-01-01 21:13:22.005669+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'cy@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(67, 10, 4, NULL, '2027-01-01 21:13:22.005669+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'di@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(68, 10, 5, NULL, '2027-01-01 21:13:22.005669+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ed@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(69, 10, 6, NULL, '2027-01-01 21:13:22.005669+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'fay@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(70, 10, 7, NULL, '2027-01-01 21:13:22.005669+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'gus@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(71, 11, 1, NULL, '2027-01-01 21:13:25.794638+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ada@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(72, 11, 2, NULL, '2027-01-01 21:13:25.794638+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'lind@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(73, 11, 3, NULL, '2027-01-01 21:13:25.794638+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'cy@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(74, 11, 4, NULL, '2027-01-01 21:13:25.794638+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'di@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(75, 11, 5, NULL, '2027-01-01 21:13:25.794638+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ed@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(76, 11, 6, NULL, '2027-01-01 21:13:25.794638+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'fay@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(77, 11, 7, NULL, '2027-01-01 21:13:25.794638+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'gus@example.org', false, 0, NULL, NULL, NULL, false, NULL);


--
-- Data for Name: invited_guest; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: item; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.item VALUES
	(3, 1, 1, '1', 'motion', NULL, 'Paint the shed?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Paint the shed?"}', 'done', NULL, NULL, '', '2026-12-31 13:39:34.748366+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 2, 2, '2', 'election', NULL, 'Warden', '', '', NULL, false, '{"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Pia", "Quin"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "limited"}, "majority": null, "question": "Warden"}', 'done', NULL, NULL, '', '2026-12-31 13:39:34.748366+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 3, 3, '3', 'election', NULL, 'Cox', '', '', NULL, false, '{"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Pia", "Rae"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "approval"}, "majority": null, "question": "Cox"}', 'done', NULL, NULL, '', '2026-12-31 13:39:34.748366+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(1, 1, 1, '1', 'motion', NULL, 'Fee', 'The fee is 50 euros.', '', NULL, false, NULL, 'done', '2026-12-31 13:39:21.281193+00', '2026-12-31 13:39:22.18437+00', 'After this vote the treasurer thanked the meeting.', '2026-12-31 13:39:22.18437+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(1, 2, 2, '2', 'motion', NULL, 'Lease', 'The shed is let to a member.', '', NULL, false, NULL, 'done', '2026-12-31 13:39:22.18437+00', '2026-12-31 13:39:24.130197+00', '', '2026-12-31 13:39:24.130197+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 13, 14, '8', 'report', NULL, 'Seniors', '', '', NULL, false, NULL, 'done', NULL, NULL, '', '2026-12-31 13:39:44.239031+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 15, 5, '2.1', 'amendment', 4, 'Less', 'Up to 1,500 euros are spent on a party.', 'Cy', NULL, false, NULL, 'done', '2026-12-31 13:39:42.511139+00', '2026-12-31 13:39:42.874963+00', '', '2026-12-31 13:39:42.874963+00', '[]', NULL, 'Up to 2,000 euros are spent on a party.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}', 'done', NULL, NULL, '', '2026-12-31 13:39:27.036295+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 2, 2, '2', 'election', NULL, 'Captain', '', '', NULL, false, '{"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Pia", "Quin", "Rae"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "approval"}, "majority": null, "question": "Captain"}', 'done', NULL, NULL, '', '2026-12-31 13:39:27.036295+00', '[]', NULL, NULL, NULL, '{"at": "2026-12-31T13:39:29.131Z", "names": [2]}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 1, 1, '1', 'motion', NULL, 'Statutes', 'The statutes are replaced.', '', NULL, false, NULL, 'done', '2026-12-31 13:39:42.139666+00', '2026-12-31 13:39:42.388534+00', '', '2026-12-31 13:39:42.388534+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 2, 2, '1.1', 'motion', 1, 'Clause 1', 'Members pay yearly.', '', NULL, false, '{"majority": "statutes", "question": ""}', 'done', '2026-12-31 13:39:41.596877+00', '2026-12-31 13:39:41.925496+00', '', '2026-12-31 13:39:41.925496+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 3, 3, '1.2', 'motion', 1, 'Clause 2', 'The board has five seats.', '', NULL, false, '{"majority": "statutes", "question": ""}', 'done', '2026-12-31 13:39:41.925496+00', '2026-12-31 13:39:42.139666+00', '', '2026-12-31 13:39:42.139666+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 4, 4, '2', 'motion', NULL, 'Party', 'Up to 1,500 euros are spent on a party.', '', NULL, false, NULL, 'done', '2026-12-31 13:39:42.388534+00', '2026-12-31 13:39:43.128154+00', '', '2026-12-31 13:39:43.128154+00', '[]', 'Up to 2,000 euros are spent on a party.', 'Up to 2,000 euros are spent on a party.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 5, 6, '3', 'report', NULL, 'Name', '', '', NULL, false, NULL, 'done', '2026-12-31 13:39:43.128154+00', '2026-12-31 13:39:43.351078+00', '', '2026-12-31 13:39:43.351078+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 6, 7, '3.1', 'motion', 5, 'Club', 'We are a club.', '', NULL, false, NULL, 'done', NULL, NULL, '', '2026-12-31 13:39:43.351078+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 7, 8, '3.2', 'motion', 5, 'Society', 'We are a society.', '', NULL, false, NULL, 'done', NULL, NULL, '', '2026-12-31 13:39:43.351078+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 8, 9, '4', 'motion', NULL, 'Membership application of Kim Lark', 'The application is refused.', '', NULL, false, NULL, 'done', '2026-12-31 13:39:43.351078+00', '2026-12-31 13:39:43.525173+00', '', '2026-12-31 13:39:43.525173+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 9, 10, '5', 'motion', NULL, 'Gate', 'The gate is locked at night.', '', NULL, false, NULL, 'done', '2026-12-31 13:39:43.525173+00', '2026-12-31 13:39:43.859666+00', '', '2026-12-31 13:39:43.859666+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 14, 15, '8.1', 'motion', 13, 'Budget', 'The seniors get 900 euros.', '', NULL, false, NULL, 'done', '2026-12-31 13:39:44.122281+00', '2026-12-31 13:39:44.239031+00', '', '2026-12-31 13:39:44.239031+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 10, 11, '6', 'motion', NULL, 'Hens', 'Hens are allowed.', '', NULL, false, NULL, 'done', '2026-12-31 13:39:43.859666+00', '2026-12-31 13:39:43.937144+00', '', '2026-12-31 13:39:43.937144+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 11, 12, '7', 'report', NULL, 'Juniors', '', '', NULL, false, NULL, 'done', NULL, NULL, '', '2026-12-31 13:39:44.122281+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 12, 13, '7.1', 'motion', 11, 'Budget', 'The juniors get 300 euros.', '', NULL, false, NULL, 'done', '2026-12-31 13:39:43.937144+00', '2026-12-31 13:39:44.122281+00', '', '2026-12-31 13:39:44.122281+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(7, 1, 1, '1', 'motion', NULL, 'Fee', 'The fee is 50.', '', NULL, false, NULL, 'done', '2027-01-01 21:13:11.923258+00', '2027-01-01 21:13:12.169764+00', '', '2027-01-01 21:13:12.169764+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(7, 3, 3, '1.2', 'motion', 1, 'Day', 'It is due in May.', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2027-01-01 21:13:11.014116+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(7, 2, 2, '1.1', 'motion', 1, 'Lower fee', 'The fee is 40.', '', NULL, false, NULL, 'done', '2027-01-01 21:13:11.637174+00', '2027-01-01 21:13:11.923258+00', '', '2027-01-01 21:13:11.923258+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'clause', NULL),
	(9, 3, 3, '1.2', 'motion', 1, 'Day', 'It is due in May.', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2027-01-01 21:13:18.605764+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(6, 1, 1, '1', 'motion', NULL, 'Fee', 'The fee is 50.', '', NULL, false, NULL, 'done', '2027-01-01 21:13:07.886937+00', '2027-01-01 21:13:08.408497+00', '', '2027-01-01 21:13:08.408497+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(6, 2, 2, '1.1', 'motion', 1, 'Lower fee', 'The fee is 40.', '', NULL, false, NULL, 'done', NULL, NULL, '', '2027-01-01 21:13:08.408497+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(6, 3, 3, '1.2', 'motion', 1, 'Day', 'It is due in May.', '', NULL, false, NULL, 'done', NULL, NULL, '', '2027-01-01 21:13:08.408497+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 3, 3, '1.2', 'motion', 1, 'Day', 'It is due in May.', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2027-01-01 21:13:02.799459+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 2, 2, '1.1', 'motion', 1, 'Lower fee', 'The fee is 40.', '', NULL, false, NULL, 'done', '2027-01-01 21:13:03.716747+00', '2027-01-01 21:13:04.065775+00', '', '2027-01-01 21:13:04.065775+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 1, 1, '1', 'motion', NULL, 'Fee', 'The fee is 50.', '', NULL, false, NULL, 'done', '2027-01-01 21:13:04.065775+00', '2027-01-01 21:13:04.354341+00', '', '2027-01-01 21:13:04.354341+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9, 2, 2, '1.1', 'motion', 1, 'Lower fee', 'The fee is 40.', '', NULL, false, NULL, 'done', '2027-01-01 21:13:19.338977+00', '2027-01-01 21:13:19.533689+00', '', '2027-01-01 21:13:19.533689+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9, 1, 1, '1', 'motion', NULL, 'Fee', 'The fee is 50.', '', NULL, false, NULL, 'done', '2027-01-01 21:13:19.533689+00', '2027-01-01 21:13:19.723944+00', '', '2027-01-01 21:13:19.723944+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(8, 2, 2, '1.1', 'motion', 1, 'Lower fee', 'The fee is 40.', '', NULL, false, NULL, 'done', '2027-01-01 21:13:15.090505+00', '2027-01-01 21:13:15.350835+00', '', '2027-01-01 21:13:15.350835+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(8, 3, 3, '1.2', 'motion', 1, 'Day', 'It is due in May.', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2027-01-01 21:13:14.175738+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(10, 1, 1, '1', 'motion', NULL, 'Fee', 'The fee is 50.', '', NULL, false, NULL, 'done', '2027-01-01 21:13:23.139463+00', '2027-01-01 21:13:23.330574+00', '', '2027-01-01 21:13:23.330574+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(8, 1, 1, '1', 'motion', NULL, 'Fee', 'The fee is 50.', '', NULL, false, NULL, 'done', '2027-01-01 21:13:15.350835+00', '2027-01-01 21:13:15.729843+00', '', '2027-01-01 21:13:15.729843+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(10, 2, 2, '1.1', 'motion', 1, 'Lower fee', 'The fee is 40.', '', NULL, false, NULL, 'done', '2027-01-01 21:13:22.668173+00', '2027-01-01 21:13:23.139463+00', '', '2027-01-01 21:13:23.139463+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(10, 3, 3, '1.2', 'motion', 1, 'Day', 'It is due in May.', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2027-01-01 21:13:21.886651+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(11, 1, 1, '1', 'motion', NULL, 'Fee', 'The fee is 50.', '', NULL, false, NULL, 'done', '2027-01-01 21:13:26.79286+00', '2027-01-01 21:13:27.063009+00', '', '2027-01-01 21:13:27.063009+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(11, 2, 2, '1.1', 'motion', 1, 'Lower fee', 'The fee is 40.', '', NULL, false, NULL, 'done', '2027-01-01 21:13:26.583747+00', '2027-01-01 21:13:26.79286+00', '', '2027-01-01 21:13:26.79286+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(11, 3, 3, '1.2', 'motion', 1, 'Day', 'It is due in May.', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2027-01-01 21:13:25.648801+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


--
-- Data for Name: item_act; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.item_act OVERRIDING SYSTEM VALUE VALUES
	(4, 15, 1, NULL, '{"by": "Olga", "type": "added"}', '2026-12-31 13:39:42.428238+00'),
	(4, 4, 2, NULL, '{"by": "Olga", "text": "Up to 2,000 euros are spent on a party.", "type": "reworded", "title": "Party"}', '2026-12-31 13:39:42.825151+00');


--
-- Data for Name: lease; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.lease VALUES
	('meetings', 2),
	('meeting 1', 2),
	('meeting 4', 2),
	('meeting 5', 1),
	('meeting 6', 1),
	('meeting 7', 1),
	('meeting 8', 1),
	('meeting 9', 1),
	('meeting 10', 1),
	('meeting 11', 1);


--
-- Data for Name: line; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.line VALUES
	(1, 1, 'joined', '{"name":"Ada Berg"}'),
	(1, 2, 'joined', '{"name":"Bo Lind"}'),
	(1, 3, 'joined', '{"name":"Ed Olsen"}'),
	(1, 4, 'joined', '{"name":"Cy Holm"}'),
	(1, 5, 'joined', '{"name":"Di Nash"}'),
	(1, 6, 'proxyRecorded', '{"principal":"Fay Gill","holder":"Ada Berg","by":"Ada Berg"}'),
	(1, 7, 'proxyRecorded', '{"principal":"Gus Ek","holder":"Cy Holm","by":"Ada Berg"}'),
	(1, 8, 'opened', '{}'),
	(1, 9, 'recording', '{}'),
	(1, 10, 'roll', '{"entitled":7}'),
	(1, 11, 'proxies', '{"people":[{"name":"Ada Berg","for":"Fay Gill"},{"name":"Cy Holm","for":"Gus Ek"}]}'),
	(1, 12, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":2,"waiver":"none"}'),
	(1, 13, 'openingFingerprint', '{"digest":"91fe-8470-c3c0-636b-ba47-47be-5f7f-a2e8"}'),
	(1, 14, 'itemBegun', '{"item":"1","title":"Fee"}'),
	(1, 15, 'organised', '{"at":"2026-12-31 13:39:17 UTC","actor":"organiser","by":"Olga","deed":"exported"}'),
	(1, 16, 'pollOpened', '{"question":"Raise the fee?"}'),
	(1, 17, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":2,"waiver":"none"}'),
	(1, 18, 'byMajority', '{"number":1,"electors":7,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(1, 19, 'votesHeld', '{"people":[{"name":"Ada Berg","votes":1},{"name":"Cy Holm","votes":1}]}'),
	(1, 20, 'votedFor', '{"name":"Ada Berg","principal":"Fay Gill","answer":"Yes"}'),
	(1, 21, 'votedFor', '{"name":"Cy Holm","principal":"Gus Ek","answer":"Yes"}'),
	(1, 22, 'voted', '{"name":"Ada Berg","answer":"Yes"}'),
	(1, 23, 'voted', '{"name":"Cy Holm","answer":"Yes"}'),
	(1, 24, 'voted', '{"name":"Bo Lind","answer":"No"}'),
	(1, 25, 'voted', '{"name":"Di Nash","answer":"No"}'),
	(1, 26, 'voted', '{"name":"Ed Olsen","answer":"No"}'),
	(1, 27, 'allVoted', '{}'),
	(1, 28, 'tally', '{"answer":"Yes","votes":4}'),
	(1, 29, 'tally', '{"answer":"No","votes":3}'),
	(1, 30, 'tally', '{"answer":"Abstain","votes":0}'),
	(1, 31, 'turnout', '{"number":1,"silent":0,"electors":7}'),
	(1, 32, 'carried', '{"yes":4,"of":7,"percent":57.1,"needed":4,"base":"decided","abstain":0}'),
	(1, 33, 'voteFingerprint', '{"digest":"6b9d-07dd-ea87-bac0-a2ca-5922-97e1-f7e8"}'),
	(1, 34, 'digest', '{"digest":"ce98-2ac9-cc3b-fa17-f744-bf56-0b0f-cabb"}'),
	(1, 35, 'itemClosed', '{"item":"1"}'),
	(1, 36, 'itemBegun', '{"item":"2","title":"Lease"}'),
	(1, 37, 'pollOpened', '{"question":"Let the shed?"}'),
	(1, 38, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":2,"waiver":"none"}'),
	(1, 39, 'byMajority', '{"number":2,"electors":7,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(1, 40, 'votesHeld', '{"people":[{"name":"Ada Berg","votes":1},{"name":"Cy Holm","votes":1}]}'),
	(1, 41, 'votedFor', '{"name":"Ada Berg","principal":"Fay Gill","answer":"Yes"}'),
	(1, 42, 'votedFor', '{"name":"Cy Holm","principal":"Gus Ek","answer":"Yes"}'),
	(1, 43, 'voted', '{"name":"Ada Berg","answer":"Yes"}'),
	(1, 44, 'voted', '{"name":"Cy Holm","answer":"Yes"}'),
	(1, 45, 'voted', '{"name":"Bo Lind","answer":"No"}'),
	(1, 46, 'voted', '{"name":"Di Nash","answer":"No"}'),
	(1, 47, 'voted', '{"name":"Ed Olsen","answer":"No"}'),
	(1, 48, 'allVoted', '{}'),
	(1, 49, 'tally', '{"answer":"Yes","votes":4}'),
	(1, 50, 'tally', '{"answer":"No","votes":3}'),
	(1, 51, 'tally', '{"answer":"Abstain","votes":0}'),
	(1, 52, 'turnout', '{"number":2,"silent":0,"electors":7}'),
	(1, 53, 'carried', '{"yes":4,"of":7,"percent":57.1,"needed":4,"base":"decided","abstain":0}'),
	(1, 54, 'voteFingerprint', '{"digest":"52ac-3052-b4bf-0937-a5e5-71d7-50aa-b3bc"}'),
	(1, 55, 'digest', '{"digest":"3778-18e5-e913-111f-792b-0609-ef41-bdab"}'),
	(1, 56, 'annulled', '{"number":2}'),
	(1, 57, 'annulledFor', '{"number":2,"by":"Ada Berg","reason":"Di is the tenant"}'),
	(1, 58, 'digest', '{"digest":"033e-c51b-3b7c-14ad-4732-39f1-63c1-eb9a"}'),
	(1, 59, 'struck', '{"by":"Ada Berg","name":"Ed Olsen","reason":"Ed has resigned"}'),
	(1, 60, 'pollOpened', '{"question":"Let the shed after all?"}'),
	(1, 61, 'censusWaived', '{"here":6,"entitled":6,"percent":100,"represented":2,"waiver":"none"}'),
	(1, 62, 'byMajority', '{"number":3,"electors":5,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(1, 63, 'barred', '{"name":"Di Nash","number":3}'),
	(1, 64, 'votesHeld', '{"people":[{"name":"Ada Berg","votes":1},{"name":"Cy Holm","votes":1}]}'),
	(1, 65, 'votedFor', '{"name":"Ada Berg","principal":"Fay Gill","answer":"Yes"}'),
	(1, 66, 'votedFor', '{"name":"Cy Holm","principal":"Gus Ek","answer":"Yes"}'),
	(1, 67, 'voted', '{"name":"Ada Berg","answer":"No"}'),
	(1, 68, 'voted', '{"name":"Cy Holm","answer":"Yes"}'),
	(1, 69, 'voted', '{"name":"Bo Lind","answer":"No"}'),
	(1, 70, 'allVoted', '{}'),
	(1, 71, 'tally', '{"answer":"Yes","votes":3}'),
	(1, 72, 'tally', '{"answer":"No","votes":2}'),
	(1, 73, 'tally', '{"answer":"Abstain","votes":0}'),
	(1, 74, 'turnout', '{"number":3,"silent":0,"electors":5}'),
	(1, 75, 'carried', '{"yes":3,"of":5,"percent":60,"needed":3,"base":"decided","abstain":0}'),
	(1, 76, 'voteFingerprint', '{"digest":"b742-306e-88cd-0642-bff5-5c3c-ca65-2791"}'),
	(1, 77, 'itemClosed', '{"item":"2"}'),
	(1, 78, 'minutesFingerprint', '{"digest":"3d88-d69e-e825-1be9-c06c-b364-0991-431c"}'),
	(1, 79, 'finished', '{}'),
	(1, 80, 'digest', '{"digest":"4fe6-9a93-655b-dca7-e280-e52a-eb22-d92b"}'),
	(1, 81, 'digest', '{"digest":"c589-f295-b6d1-1694-cdfd-84dd-689b-4855"}'),
	(1, 82, 'minutesAddress', '{"address":"…/meeting/1/KEY/minutes"}'),
	(2, 83, 'opened', '{}'),
	(2, 84, 'roll', '{"entitled":7}'),
	(2, 85, 'openingFingerprint', '{"digest":"e6da-0da2-03bd-02a3-3ea4-3d82-d5d6-f19d"}'),
	(4, 156, 'checkedInOnPaper', '{"name":"Ada Berg","by":"Olga"}'),
	(4, 159, 'checkedInOnPaper', '{"name":"Di Nash","by":"Olga"}'),
	(4, 161, 'checkedInOnPaper', '{"name":"Fay Gill","by":"Olga"}'),
	(4, 168, 'itemBegun', '{"item":"1.1","title":"Clause 1"}'),
	(4, 189, 'hallCounted', '{"number":2,"papers":7,"voters":7,"name":"Olga","by":"Olga"}'),
	(4, 199, 'digest', '{"digest":"6cd3-7e6a-3fe9-dde4-4c40-e57a-5f70-67da"}'),
	(4, 204, 'hallCounted', '{"number":3,"papers":7,"voters":7,"name":"Olga","by":"Olga"}'),
	(4, 214, 'digest', '{"digest":"e6c1-fa5f-5ea5-6f10-d3e4-085c-8885-5c03"}'),
	(4, 215, 'itemBegun', '{"item":"2.1","title":"Less"}'),
	(4, 229, 'digest', '{"digest":"0e9a-3241-ac9e-e708-3f49-7fb2-6942-fe29"}'),
	(4, 246, 'itemClosed', '{"item":"2"}'),
	(4, 247, 'itemBegun', '{"item":"3","title":"Name"}'),
	(4, 254, 'hallCounted', '{"number":6,"papers":7,"voters":7,"name":"Olga","by":"Olga"}'),
	(4, 261, 'itemClosed', '{"item":"3"}'),
	(4, 262, 'itemBegun', '{"item":"4","title":"Membership application of Kim Lark"}'),
	(4, 279, 'hallCounted', '{"number":8,"papers":7,"voters":7,"name":"Olga","by":"Olga"}'),
	(4, 304, 'pollOpened', '{"question":"Hens"}'),
	(4, 305, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 306, 'byMajority', '{"number":10,"electors":7,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(4, 307, 'heldInHall', '{"number":10,"manner":"hands"}'),
	(4, 326, 'pollEnded', '{}'),
	(4, 327, 'declared', '{"number":12,"result":"rejected"}'),
	(4, 328, 'voteFingerprint', '{"digest":"92f4-28b9-92af-8c7a-f807-c203-131f-a963"}'),
	(4, 333, 'digest', '{"digest":"4d4a-f804-5817-d455-ec03-10ae-4f87-2904"}'),
	(4, 334, 'minutesAddress', '{"address":"…/meeting/4/KEY/minutes"}'),
	(2, 86, 'struck', '{"by":"Olga","name":"Gus Ek","reason":"Two years of fees unpaid"}'),
	(4, 157, 'checkedInOnPaper', '{"name":"Bo Lind","by":"Olga"}'),
	(4, 170, 'pollOpened', '{"question":"Clause 1"}'),
	(4, 171, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 172, 'byMajority', '{"number":1,"electors":7,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(4, 173, 'heldInHall', '{"number":1,"manner":"hands"}'),
	(4, 175, 'pollEnded', '{}'),
	(4, 176, 'tally', '{"answer":"Yes","votes":6}'),
	(4, 177, 'tally', '{"answer":"No","votes":1}'),
	(4, 178, 'tally', '{"answer":"Abstain","votes":0}'),
	(4, 179, 'turnout', '{"number":1,"silent":0,"electors":7}'),
	(4, 180, 'carried', '{"yes":6,"of":7,"percent":85.7,"needed":4,"base":"decided","abstain":0}'),
	(4, 181, 'voteFingerprint', '{"digest":"9640-d14f-7749-710a-cef4-336c-a4dc-b04e"}'),
	(4, 182, 'itemClosed', '{"item":"1.1"}'),
	(4, 183, 'itemBegun', '{"item":"1.2","title":"Clause 2"}'),
	(4, 200, 'pollOpened', '{"question":"Statutes"}'),
	(4, 201, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 202, 'byMajority', '{"number":3,"electors":7,"bound":"atLeast","numerator":2,"denominator":3,"base":"decided"}'),
	(4, 203, 'heldInHall', '{"number":3,"manner":"hands"}'),
	(4, 228, 'itemAmended', '{"item":"2"}'),
	(4, 232, 'pollOpened', '{"question":"Party"}'),
	(4, 233, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 234, 'byMajority', '{"number":5,"electors":7,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(4, 235, 'heldInHall', '{"number":5,"manner":"hands"}'),
	(4, 237, 'pollEnded', '{}'),
	(4, 238, 'tally', '{"answer":"Yes","votes":6}'),
	(4, 239, 'tally', '{"answer":"No","votes":1}'),
	(4, 240, 'tally', '{"answer":"Abstain","votes":0}'),
	(4, 241, 'turnout', '{"number":5,"silent":0,"electors":7}'),
	(4, 242, 'carried', '{"yes":6,"of":7,"percent":85.7,"needed":4,"base":"decided","abstain":0}'),
	(4, 243, 'voteFingerprint', '{"digest":"f6d8-5df4-3f36-c51f-9f93-f484-9368-e00e"}'),
	(4, 255, 'pollEnded', '{}'),
	(4, 256, 'tally', '{"answer":"Club","votes":2}'),
	(4, 257, 'tally', '{"answer":"Society","votes":5}'),
	(4, 258, 'turnout', '{"number":6,"silent":0,"electors":7}'),
	(4, 259, 'chosenByMost', '{"answer":"Society"}'),
	(4, 260, 'voteFingerprint', '{"digest":"900d-7628-50fd-c9ff-62bc-fa45-b0cc-f1b6"}'),
	(4, 268, 'pollEnded', '{}'),
	(4, 269, 'declared', '{"number":7,"result":"carried"}'),
	(4, 270, 'declaredWords', '{"number":7,"words":"unanimously"}'),
	(4, 271, 'voteFingerprint', '{"digest":"03b4-cf60-5f08-21a4-fcb0-7d79-65c1-b057"}'),
	(4, 275, 'pollOpened', '{"question":"Gate"}'),
	(4, 276, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 277, 'byMajority', '{"number":8,"electors":7,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(4, 278, 'heldInHall', '{"number":8,"manner":"hands"}'),
	(4, 301, 'digest', '{"digest":"0c98-8699-94b3-1d33-86bc-4e49-1d33-d9a6"}'),
	(4, 316, 'pollEnded', '{}'),
	(4, 317, 'declared', '{"number":11,"result":"carried"}'),
	(4, 318, 'voteFingerprint', '{"digest":"4434-173c-e069-bc5f-f883-5d29-d498-c99d"}'),
	(2, 87, 'organised', '{"at":"2026-12-31 13:39:28 UTC","actor":"organiser","by":"Olga","deed":"exported"}'),
	(2, 88, 'pollOpened', '{"question":"Buy a boat?"}'),
	(2, 89, 'byMajority', '{"number":1,"electors":6,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(2, 90, 'pollEnded', '{}'),
	(2, 91, 'tally', '{"answer":"Yes","votes":3}'),
	(2, 92, 'tally', '{"answer":"No","votes":2}'),
	(2, 93, 'tally', '{"answer":"Abstain","votes":0}'),
	(2, 94, 'votesFor', '{"answer":"Yes","people":["Ada Berg","Bo Lind","Fay Gill"]}'),
	(2, 95, 'votesFor', '{"answer":"No","people":["Cy Holm","Di Nash"]}'),
	(2, 96, 'turnout', '{"number":1,"silent":1,"electors":6}'),
	(2, 97, 'carried', '{"yes":3,"of":5,"percent":60,"needed":3,"base":"decided","abstain":0}'),
	(2, 98, 'voteFingerprint', '{"digest":"f2d2-5587-ff85-98bb-5fc9-ef3b-16d3-23df"}'),
	(2, 99, 'pollOpened', '{"question":"Captain"}'),
	(2, 100, 'elects', '{"number":2,"seats":1,"names":3,"paper":"approval"}'),
	(2, 101, 'byMostVotes', '{"number":2,"electors":6}'),
	(2, 102, 'passedOver', '{"number":2,"place":3}'),
	(2, 103, 'pollEnded', '{}'),
	(2, 104, 'tally', '{"answer":"Pia","votes":5}'),
	(2, 105, 'tally', '{"answer":"Quin","votes":3}'),
	(2, 106, 'tally', '{"answer":"Rae","votes":0}'),
	(2, 107, 'votesFor', '{"answer":"Pia","people":["Ada Berg","Bo Lind","Cy Holm","Di Nash","Fay Gill"]}'),
	(2, 108, 'votesFor', '{"answer":"Quin","people":["Ada Berg","Bo Lind","Fay Gill"]}'),
	(2, 109, 'turnout', '{"number":2,"silent":1,"electors":6}'),
	(2, 110, 'elected', '{"name":"Pia","yes":5,"of":5,"percent":100}'),
	(2, 111, 'notElected', '{"name":"Quin","yes":3,"of":5,"percent":60}'),
	(2, 112, 'notElected', '{"name":"Rae","yes":0,"of":5,"percent":0}'),
	(2, 113, 'voteFingerprint', '{"digest":"1098-be3d-47a3-1795-6acd-fbf8-82ec-9a46"}'),
	(3, 116, 'opened', '{}'),
	(3, 117, 'roll', '{"entitled":7}'),
	(3, 118, 'openingFingerprint', '{"digest":"3fe8-1e4d-a10c-ea74-a702-b54b-919f-accd"}'),
	(4, 155, 'joined', '{"name":"Olga"}'),
	(4, 158, 'checkedInOnPaper', '{"name":"Cy Holm","by":"Olga"}'),
	(4, 160, 'checkedInOnPaper', '{"name":"Ed Olsen","by":"Olga"}'),
	(4, 162, 'checkedInOnPaper', '{"name":"Gus Ek","by":"Olga"}'),
	(4, 190, 'pollEnded', '{}'),
	(4, 191, 'tally', '{"answer":"Yes","votes":5}'),
	(4, 192, 'tally', '{"answer":"No","votes":2}'),
	(4, 193, 'tally', '{"answer":"Abstain","votes":0}'),
	(4, 194, 'turnout', '{"number":2,"silent":0,"electors":7}'),
	(4, 195, 'carried', '{"yes":5,"of":7,"percent":71.4,"needed":4,"base":"decided","abstain":0}'),
	(4, 196, 'voteFingerprint', '{"digest":"03fb-159c-ea99-b837-7480-7903-032d-c8ff"}'),
	(4, 197, 'itemClosed', '{"item":"1.2"}'),
	(4, 198, 'itemBegun', '{"item":"1","title":"Statutes"}'),
	(4, 216, 'pollOpened', '{"question":"Less"}'),
	(4, 217, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 218, 'byMajority', '{"number":4,"electors":7,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(4, 219, 'heldInHall', '{"number":4,"manner":"hands"}'),
	(4, 221, 'pollEnded', '{}'),
	(4, 222, 'tally', '{"answer":"Yes","votes":5}'),
	(4, 223, 'tally', '{"answer":"No","votes":1}'),
	(4, 224, 'tally', '{"answer":"Abstain","votes":1}'),
	(4, 225, 'turnout', '{"number":4,"silent":0,"electors":7}'),
	(4, 226, 'carried', '{"yes":5,"of":6,"percent":83.3,"needed":4,"base":"decided","abstain":1}'),
	(4, 227, 'voteFingerprint', '{"digest":"9fa4-74bd-5f0b-c4ef-dad9-85e9-082a-aa2e"}'),
	(4, 230, 'itemClosed', '{"item":"2.1"}'),
	(4, 231, 'itemBegun', '{"item":"2","title":"Party"}'),
	(4, 244, 'digest', '{"digest":"0156-d10b-7c62-a969-690b-d83a-0418-48a2"}'),
	(4, 248, 'pollOpened', '{"question":"Name"}'),
	(4, 249, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 250, 'byMostVotes', '{"number":6,"electors":7}'),
	(4, 251, 'heldInHall', '{"number":6,"manner":"hands"}'),
	(4, 252, 'wordingPut', '{"number":6,"answer":"Club","words":"We are a club."}'),
	(4, 253, 'wordingPut', '{"number":6,"answer":"Society","words":"We are a society."}'),
	(4, 263, 'digest', '{"digest":"75c6-b69a-c98d-6da5-3795-8631-6c62-ad90"}'),
	(4, 274, 'digest', '{"digest":"3030-25f4-6051-e477-bf05-9f50-06e9-cf1e"}'),
	(4, 287, 'pollOpened', '{"question":"Gate, once more"}'),
	(4, 288, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 289, 'byMajority', '{"number":9,"electors":7,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(4, 290, 'heldInHall', '{"number":9,"manner":"hands"}'),
	(4, 291, 'repeats', '{"number":9,"earlier":8}'),
	(4, 293, 'hallCounted', '{"number":9,"papers":7,"voters":7,"name":"Olga","by":"Olga"}'),
	(4, 322, 'pollOpened', '{"question":"Budget"}'),
	(4, 323, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 324, 'byMajority', '{"number":12,"electors":7,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(4, 325, 'heldInHall', '{"number":12,"manner":"declared"}'),
	(4, 332, 'digest', '{"digest":"ffba-d434-2c57-d6da-dad4-64af-fd8e-8206"}'),
	(2, 114, 'minutesFingerprint', '{"digest":"f230-735d-0291-1d0b-6f30-6934-4643-a5b1"}'),
	(2, 115, 'finished', '{}'),
	(3, 119, 'pollOpened', '{"question":"Paint the shed?"}'),
	(3, 120, 'byMajority', '{"number":1,"electors":7,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(3, 121, 'pollEnded', '{}'),
	(3, 122, 'tally', '{"answer":"Yes","votes":2}'),
	(3, 123, 'tally', '{"answer":"No","votes":1}'),
	(3, 124, 'tally', '{"answer":"Abstain","votes":0}'),
	(3, 125, 'votesFor', '{"answer":"Yes","people":["Ada Berg","Fay Gill"]}'),
	(3, 126, 'votesFor', '{"answer":"No","people":["Bo Lind"]}'),
	(3, 127, 'turnout', '{"number":1,"silent":4,"electors":7}'),
	(3, 128, 'carried', '{"yes":2,"of":3,"percent":66.6,"needed":2,"base":"decided","abstain":0}'),
	(3, 129, 'voteFingerprint', '{"digest":"d3de-f196-cc8c-013f-7e99-b9a9-2b0c-ac81"}'),
	(3, 130, 'pollOpened', '{"question":"Warden"}'),
	(3, 131, 'elects', '{"number":2,"seats":1,"names":2,"paper":"limited"}'),
	(3, 132, 'byMostVotes', '{"number":2,"electors":7}'),
	(3, 133, 'pollEnded', '{}'),
	(3, 134, 'tally', '{"answer":"Pia","votes":3}'),
	(3, 135, 'tally', '{"answer":"Quin","votes":0}'),
	(3, 136, 'votesFor', '{"answer":"Pia","people":["Ada Berg","Bo Lind","Fay Gill"]}'),
	(3, 137, 'turnout', '{"number":2,"silent":4,"electors":7}'),
	(3, 138, 'elected', '{"name":"Pia","yes":3,"of":3,"percent":100}'),
	(3, 139, 'notElected', '{"name":"Quin","yes":0,"of":3,"percent":0}'),
	(3, 140, 'voteFingerprint', '{"digest":"dd60-ba54-612f-824a-0c61-83e8-e7fe-4349"}'),
	(3, 141, 'pollOpened', '{"question":"Cox"}'),
	(3, 142, 'elects', '{"number":3,"seats":1,"names":2,"paper":"approval"}'),
	(3, 143, 'byMostVotes', '{"number":3,"electors":7}'),
	(3, 144, 'pollEnded', '{}'),
	(3, 145, 'tally', '{"answer":"Pia","votes":3}'),
	(3, 146, 'tally', '{"answer":"Rae","votes":2}'),
	(3, 147, 'votesFor', '{"answer":"Pia","people":["Ada Berg","Bo Lind","Fay Gill"]}'),
	(3, 148, 'votesFor', '{"answer":"Rae","people":["Ada Berg","Bo Lind"]}'),
	(3, 149, 'turnout', '{"number":3,"silent":4,"electors":7}'),
	(3, 150, 'elected', '{"name":"Pia","yes":3,"of":3,"percent":100}'),
	(3, 151, 'notElected', '{"name":"Rae","yes":2,"of":3,"percent":66.6}'),
	(3, 152, 'voteFingerprint', '{"digest":"727d-4e3e-d6fa-110a-39e4-203f-8540-12a7"}'),
	(3, 153, 'minutesFingerprint', '{"digest":"c676-5081-51c8-aad4-519b-4ef2-7b43-9edb"}'),
	(3, 154, 'finished', '{}'),
	(4, 165, 'roll', '{"entitled":7}'),
	(4, 166, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 167, 'openingFingerprint', '{"digest":"0d67-09ee-7409-21ff-7393-4472-6540-a7f8"}'),
	(4, 169, 'organised', '{"at":"2026-12-31 13:39:40 UTC","actor":"organiser","by":"Olga","deed":"exported"}'),
	(4, 174, 'hallCounted', '{"number":1,"papers":7,"voters":7,"name":"Olga","by":"Olga"}'),
	(4, 185, 'pollOpened', '{"question":"Clause 2"}'),
	(4, 186, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 187, 'byMajority', '{"number":2,"electors":7,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(4, 188, 'heldInHall', '{"number":2,"manner":"hands"}'),
	(4, 205, 'pollEnded', '{}'),
	(4, 206, 'tally', '{"answer":"Yes","votes":4}'),
	(4, 207, 'tally', '{"answer":"No","votes":3}'),
	(4, 208, 'tally', '{"answer":"Abstain","votes":0}'),
	(4, 209, 'turnout', '{"number":3,"silent":0,"electors":7}'),
	(4, 210, 'notCarried', '{"yes":4,"of":7,"percent":57.1,"needed":5,"base":"decided","abstain":0}'),
	(4, 211, 'voteFingerprint', '{"digest":"5e6b-2b61-610c-24f3-3bd5-2087-7483-f125"}'),
	(4, 220, 'hallCounted', '{"number":4,"papers":7,"voters":7,"name":"Olga","by":"Olga"}'),
	(4, 245, 'noted', '{"number":1,"by":"Olga","note":"After this vote there was a recess."}'),
	(4, 264, 'pollOpened', '{"question":"Membership application of Kim Lark"}'),
	(4, 265, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 266, 'byMajority', '{"number":7,"electors":7,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(4, 267, 'heldInHall', '{"number":7,"manner":"declared"}'),
	(4, 294, 'pollEnded', '{}'),
	(4, 295, 'tally', '{"answer":"Yes","votes":5}'),
	(4, 296, 'tally', '{"answer":"No","votes":2}'),
	(4, 297, 'tally', '{"answer":"Abstain","votes":0}'),
	(4, 298, 'turnout', '{"number":9,"silent":0,"electors":7}'),
	(4, 299, 'carried', '{"yes":5,"of":7,"percent":71.4,"needed":4,"base":"decided","abstain":0}'),
	(4, 300, 'voteFingerprint', '{"digest":"661e-24a1-2241-063e-f196-0838-5160-6260"}'),
	(4, 310, 'itemClosed', '{"item":"6"}'),
	(4, 311, 'itemBegun', '{"item":"7.1","title":"Budget"}'),
	(4, 319, 'itemClosed', '{"item":"7.1"}'),
	(4, 320, 'itemBegun', '{"item":"8.1","title":"Budget"}'),
	(4, 329, 'itemClosed', '{"item":"8.1"}'),
	(4, 330, 'minutesFingerprint', '{"digest":"240b-633f-9642-e73a-1da2-a16e-bb10-8e5d"}'),
	(4, 331, 'finished', '{}'),
	(4, 163, 'opened', '{}'),
	(4, 164, 'recording', '{}'),
	(4, 184, 'digest', '{"digest":"0d19-b47a-68c2-6815-b582-1aca-c467-c7d3"}'),
	(4, 212, 'itemClosed', '{"item":"1"}'),
	(4, 213, 'itemBegun', '{"item":"2","title":"Party"}'),
	(4, 236, 'hallCounted', '{"number":5,"papers":7,"voters":7,"name":"Olga","by":"Olga"}'),
	(4, 272, 'itemClosed', '{"item":"4"}'),
	(4, 273, 'itemBegun', '{"item":"5","title":"Gate"}'),
	(4, 280, 'pollEnded', '{}'),
	(4, 281, 'tally', '{"answer":"Yes","votes":3}'),
	(4, 282, 'tally', '{"answer":"No","votes":4}'),
	(4, 283, 'tally', '{"answer":"Abstain","votes":0}'),
	(4, 284, 'turnout', '{"number":8,"silent":0,"electors":7}'),
	(4, 285, 'notCarried', '{"yes":3,"of":7,"percent":42.8,"needed":4,"base":"decided","abstain":0}'),
	(4, 286, 'voteFingerprint', '{"digest":"e0f5-17b0-ff83-1aae-cf6f-267f-5f13-e47a"}'),
	(4, 292, 'digest', '{"digest":"524e-85a7-7fe9-2c05-efc8-fb02-20de-51bc"}'),
	(4, 302, 'itemClosed', '{"item":"5"}'),
	(4, 303, 'itemBegun', '{"item":"6","title":"Hens"}'),
	(4, 308, 'pollAborted', '{}'),
	(4, 309, 'voteFingerprint', '{"digest":"6aff-411f-0c14-d61a-950a-53ba-673c-2f4b"}'),
	(4, 312, 'pollOpened', '{"question":"Budget"}'),
	(4, 313, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 314, 'byMajority', '{"number":11,"electors":7,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(4, 315, 'heldInHall', '{"number":11,"manner":"declared"}'),
	(6, 418, 'itemClosed', '{"item":"1"}'),
	(4, 321, 'digest', '{"digest":"2afb-2d98-cc74-9981-0e85-5ee6-ba9d-b4d0"}'),
	(5, 335, 'joined', '{"name":"Olga"}'),
	(5, 336, 'checkedInOnPaper', '{"name":"Ada Berg","by":"Olga"}'),
	(5, 337, 'checkedInOnPaper', '{"name":"Bo Lind","by":"Olga"}'),
	(5, 338, 'checkedInOnPaper', '{"name":"Cy Holm","by":"Olga"}'),
	(5, 339, 'checkedInOnPaper', '{"name":"Di Nash","by":"Olga"}'),
	(5, 340, 'opened', '{}'),
	(5, 341, 'recording', '{}'),
	(5, 342, 'roll', '{"entitled":7}'),
	(5, 343, 'censusWaived', '{"here":4,"entitled":7,"percent":57.1,"represented":0,"waiver":"none"}'),
	(5, 344, 'openingFingerprint', '{"digest":"d832-010b-80dd-8274-d581-8be0-aa36-c559"}'),
	(5, 345, 'organised', '{"at":"2027-01-01 21:13:03 UTC","actor":"organiser","by":"Olga","deed":"exported"}'),
	(5, 346, 'itemBegun', '{"item":"1.1","title":"Lower fee"}'),
	(5, 347, 'pollOpened', '{"question":"Lower fee"}'),
	(5, 348, 'censusWaived', '{"here":4,"entitled":7,"percent":57.1,"represented":0,"waiver":"none"}'),
	(5, 349, 'byMajority', '{"number":1,"electors":4,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(5, 350, 'heldInHall', '{"number":1,"manner":"hands"}'),
	(5, 351, 'hallCounted', '{"number":1,"papers":4,"voters":4,"name":"Olga","by":"Olga"}'),
	(5, 352, 'pollEnded', '{}'),
	(5, 353, 'tally', '{"answer":"Yes","votes":3}'),
	(5, 354, 'tally', '{"answer":"No","votes":1}'),
	(5, 355, 'tally', '{"answer":"Abstain","votes":0}'),
	(5, 356, 'turnout', '{"number":1,"silent":0,"electors":4}'),
	(5, 357, 'carried', '{"yes":3,"of":4,"percent":75,"needed":3,"base":"decided","abstain":0}'),
	(5, 358, 'voteFingerprint', '{"digest":"8b2d-7a67-46e3-267b-fa72-159b-92d3-e23e"}'),
	(5, 359, 'itemClosed', '{"item":"1.1"}'),
	(5, 360, 'itemBegun', '{"item":"1","title":"Fee"}'),
	(5, 361, 'digest', '{"digest":"034b-3003-85d3-48e1-26f4-dcc3-c42d-ff93"}'),
	(5, 362, 'pollOpened', '{"question":"Fee"}'),
	(5, 363, 'censusWaived', '{"here":4,"entitled":7,"percent":57.1,"represented":0,"waiver":"none"}'),
	(5, 364, 'byMajority', '{"number":2,"electors":4,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(5, 365, 'heldInHall', '{"number":2,"manner":"hands"}'),
	(5, 366, 'hallCounted', '{"number":2,"papers":4,"voters":4,"name":"Olga","by":"Olga"}'),
	(5, 367, 'pollEnded', '{}'),
	(5, 368, 'tally', '{"answer":"Yes","votes":1}'),
	(5, 369, 'tally', '{"answer":"No","votes":3}'),
	(5, 370, 'tally', '{"answer":"Abstain","votes":0}'),
	(5, 371, 'turnout', '{"number":2,"silent":0,"electors":4}'),
	(5, 372, 'notCarried', '{"yes":1,"of":4,"percent":25,"needed":3,"base":"decided","abstain":0}'),
	(5, 373, 'voteFingerprint', '{"digest":"4f13-df91-de42-4cc1-a4dd-ecce-f481-d113"}'),
	(5, 374, 'itemClosed', '{"item":"1"}'),
	(5, 375, 'minutesFingerprint', '{"digest":"cb27-4acb-3359-5cb3-064b-76e2-fb2b-bde5"}'),
	(5, 376, 'finished', '{}'),
	(5, 377, 'digest', '{"digest":"da95-56b5-a5be-39c3-1d73-2821-f7ca-7b1f"}'),
	(5, 378, 'digest', '{"digest":"ba53-c485-ce23-1cce-9e17-dd50-0381-3a7a"}'),
	(5, 379, 'minutesAddress', '{"address":"…/meeting/5/KEY/minutes"}'),
	(6, 380, 'joined', '{"name":"Olga"}'),
	(6, 381, 'checkedInOnPaper', '{"name":"Ada Berg","by":"Olga"}'),
	(6, 382, 'checkedInOnPaper', '{"name":"Bo Lind","by":"Olga"}'),
	(6, 383, 'checkedInOnPaper', '{"name":"Cy Holm","by":"Olga"}'),
	(6, 384, 'checkedInOnPaper', '{"name":"Di Nash","by":"Olga"}'),
	(6, 385, 'opened', '{}'),
	(6, 386, 'recording', '{}'),
	(6, 387, 'roll', '{"entitled":7}'),
	(6, 388, 'censusWaived', '{"here":4,"entitled":7,"percent":57.1,"represented":0,"waiver":"none"}'),
	(6, 389, 'openingFingerprint', '{"digest":"7e7d-5164-f8aa-e35c-919f-821a-f38c-20f6"}'),
	(6, 390, 'organised', '{"at":"2027-01-01 21:13:07 UTC","actor":"organiser","by":"Olga","deed":"exported"}'),
	(6, 391, 'itemBegun', '{"item":"1","title":"Fee"}'),
	(6, 392, 'pollOpened', '{"question":"Both?"}'),
	(6, 393, 'censusWaived', '{"here":4,"entitled":7,"percent":57.1,"represented":0,"waiver":"none"}'),
	(6, 394, 'byMajority', '{"number":1,"electors":4,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(6, 395, 'heldInHall', '{"number":1,"manner":"hands"}'),
	(6, 396, 'wordsPut', '{"number":1,"words":"1.1 Lower fee: The fee is 40. 1.2 Day: It is due in May."}'),
	(6, 397, 'hallCounted', '{"number":1,"papers":4,"voters":4,"name":"Olga","by":"Olga"}'),
	(6, 398, 'pollEnded', '{}'),
	(6, 399, 'tally', '{"answer":"Yes","votes":3}'),
	(6, 400, 'tally', '{"answer":"No","votes":1}'),
	(6, 401, 'tally', '{"answer":"Abstain","votes":0}'),
	(6, 402, 'turnout', '{"number":1,"silent":0,"electors":4}'),
	(6, 403, 'carried', '{"yes":3,"of":4,"percent":75,"needed":3,"base":"decided","abstain":0}'),
	(6, 404, 'voteFingerprint', '{"digest":"53c5-7eaa-e0b8-1f15-61d3-1582-2786-4421"}'),
	(6, 405, 'digest', '{"digest":"6272-fa8f-fed3-f87b-26e1-fa67-1a89-3a32"}'),
	(6, 406, 'pollOpened', '{"question":"Fee"}'),
	(6, 407, 'censusWaived', '{"here":4,"entitled":7,"percent":57.1,"represented":0,"waiver":"none"}'),
	(6, 408, 'byMajority', '{"number":2,"electors":4,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(6, 409, 'heldInHall', '{"number":2,"manner":"hands"}'),
	(6, 410, 'hallCounted', '{"number":2,"papers":4,"voters":4,"name":"Olga","by":"Olga"}'),
	(6, 411, 'pollEnded', '{}'),
	(6, 412, 'tally', '{"answer":"Yes","votes":1}'),
	(6, 413, 'tally', '{"answer":"No","votes":3}'),
	(6, 414, 'tally', '{"answer":"Abstain","votes":0}'),
	(6, 415, 'turnout', '{"number":2,"silent":0,"electors":4}'),
	(6, 416, 'notCarried', '{"yes":1,"of":4,"percent":25,"needed":3,"base":"decided","abstain":0}'),
	(6, 417, 'voteFingerprint', '{"digest":"9bcc-9153-96ed-25e0-1184-5fe4-853f-b0ca"}'),
	(6, 422, 'digest', '{"digest":"a4cb-bcea-27cc-32be-aafb-ec9e-1796-5d37"}'),
	(6, 423, 'minutesAddress', '{"address":"…/meeting/6/KEY/minutes"}'),
	(7, 429, 'opened', '{}'),
	(7, 430, 'recording', '{}'),
	(7, 441, 'pollEnded', '{}'),
	(7, 442, 'tally', '{"answer":"Yes","votes":3}'),
	(7, 443, 'tally', '{"answer":"No","votes":1}'),
	(7, 444, 'tally', '{"answer":"Abstain","votes":0}'),
	(7, 445, 'turnout', '{"number":1,"silent":0,"electors":4}'),
	(7, 446, 'carried', '{"yes":3,"of":4,"percent":75,"needed":3,"base":"decided","abstain":0}'),
	(7, 447, 'voteFingerprint', '{"digest":"290f-1e56-de63-1502-aa0f-30c0-9bc3-7d73"}'),
	(7, 456, 'pollEnded', '{}'),
	(7, 457, 'tally', '{"answer":"Yes","votes":1}'),
	(7, 458, 'tally', '{"answer":"No","votes":3}'),
	(7, 459, 'tally', '{"answer":"Abstain","votes":0}'),
	(7, 460, 'turnout', '{"number":2,"silent":0,"electors":4}'),
	(7, 461, 'notCarried', '{"yes":1,"of":4,"percent":25,"needed":3,"base":"decided","abstain":0}'),
	(7, 462, 'voteFingerprint', '{"digest":"afde-f638-5054-3618-60a3-0832-5205-579d"}'),
	(8, 476, 'roll', '{"entitled":7}'),
	(8, 477, 'censusWaived', '{"here":4,"entitled":7,"percent":57.1,"represented":0,"waiver":"none"}'),
	(8, 478, 'openingFingerprint', '{"digest":"7779-ac2f-4ecf-39b4-7b44-5df3-fbe4-fa07"}'),
	(8, 480, 'itemBegun', '{"item":"1.1","title":"Lower fee"}'),
	(8, 487, 'pollEnded', '{}'),
	(8, 488, 'tally', '{"answer":"Yes","votes":3}'),
	(8, 489, 'tally', '{"answer":"No","votes":1}'),
	(8, 490, 'tally', '{"answer":"Abstain","votes":0}'),
	(8, 491, 'turnout', '{"number":1,"silent":0,"electors":4}'),
	(8, 492, 'carried', '{"yes":3,"of":4,"percent":75,"needed":3,"base":"decided","abstain":0}'),
	(8, 493, 'voteFingerprint', '{"digest":"f8a2-1031-818b-08a5-9117-4b00-f20d-721f"}'),
	(8, 496, 'digest', '{"digest":"87fa-49e6-9caf-b763-6f84-1329-be05-e528"}'),
	(8, 512, 'digest', '{"digest":"4c8f-516c-1f83-8e00-afb8-cd18-afec-d6f2"}'),
	(9, 516, 'checkedInOnPaper', '{"name":"Ada Berg","by":"Olga"}'),
	(9, 525, 'organised', '{"at":"2027-01-01 21:13:18 UTC","actor":"organiser","by":"Olga","deed":"exported"}'),
	(10, 560, 'joined', '{"name":"Olga"}'),
	(10, 562, 'checkedInOnPaper', '{"name":"Bo Lind","by":"Olga"}'),
	(10, 567, 'roll', '{"entitled":7}'),
	(10, 568, 'censusWaived', '{"here":4,"entitled":7,"percent":57.1,"represented":0,"waiver":"none"}'),
	(10, 569, 'openingFingerprint', '{"digest":"6a4d-aa01-e7ca-b7d4-1f05-b355-b053-238e"}'),
	(10, 572, 'pollOpened', '{"question":"Lower fee"}'),
	(10, 573, 'censusWaived', '{"here":4,"entitled":7,"percent":57.1,"represented":0,"waiver":"none"}'),
	(10, 574, 'byMajority', '{"number":1,"electors":4,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(10, 575, 'heldInHall', '{"number":1,"manner":"hands"}'),
	(10, 599, 'digest', '{"digest":"d602-5ae5-6751-844e-7e5a-c7f2-7589-43ff"}'),
	(11, 650, 'pollEnded', '{}'),
	(11, 651, 'tally', '{"answer":"Yes","votes":3}'),
	(11, 652, 'tally', '{"answer":"No","votes":1}'),
	(11, 653, 'tally', '{"answer":"Abstain","votes":0}'),
	(11, 654, 'turnout', '{"number":2,"silent":0,"electors":4}'),
	(11, 655, 'carried', '{"yes":3,"of":4,"percent":75,"needed":3,"base":"decided","abstain":0}'),
	(11, 656, 'voteFingerprint', '{"digest":"018a-e830-b5d0-8f7d-022a-65dc-f4ce-51b1"}'),
	(6, 419, 'minutesFingerprint', '{"digest":"e8d1-fd01-0730-5568-d93e-797c-1816-9234"}'),
	(6, 420, 'finished', '{}'),
	(7, 428, 'checkedInOnPaper', '{"name":"Di Nash","by":"Olga"}'),
	(7, 463, 'itemClosed', '{"item":"1"}'),
	(7, 464, 'minutesFingerprint', '{"digest":"523e-94c3-4e77-ee77-84e7-de44-8727-878e"}'),
	(7, 465, 'finished', '{}'),
	(8, 470, 'checkedInOnPaper', '{"name":"Ada Berg","by":"Olga"}'),
	(9, 515, 'joined', '{"name":"Olga"}'),
	(9, 519, 'checkedInOnPaper', '{"name":"Di Nash","by":"Olga"}'),
	(9, 531, 'hallCounted', '{"number":1,"papers":4,"voters":4,"name":"Olga","by":"Olga"}'),
	(10, 577, 'pollEnded', '{}'),
	(10, 578, 'tally', '{"answer":"Yes","votes":3}'),
	(10, 579, 'tally', '{"answer":"No","votes":1}'),
	(10, 580, 'tally', '{"answer":"Abstain","votes":0}'),
	(10, 581, 'turnout', '{"number":1,"silent":0,"electors":4}'),
	(10, 582, 'carried', '{"yes":3,"of":4,"percent":75,"needed":3,"base":"decided","abstain":0}'),
	(10, 583, 'voteFingerprint', '{"digest":"08c4-915b-51be-7795-1d3b-6e7e-d3c5-f363"}'),
	(10, 616, 'digest', '{"digest":"db5f-b86a-d3f9-0390-130a-f45b-fa3b-8f6b"}'),
	(10, 617, 'minutesAddress', '{"address":"…/meeting/10/KEY/minutes"}'),
	(11, 618, 'joined', '{"name":"Olga"}'),
	(11, 619, 'checkedInOnPaper', '{"name":"Ada Berg","by":"Olga"}'),
	(11, 630, 'pollOpened', '{"question":"Lower fee"}'),
	(11, 631, 'censusWaived', '{"here":4,"entitled":7,"percent":57.1,"represented":0,"waiver":"none"}'),
	(11, 632, 'byMajority', '{"number":1,"electors":4,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(11, 633, 'heldInHall', '{"number":1,"manner":"hands"}'),
	(6, 421, 'digest', '{"digest":"e370-8e6c-b273-3979-478a-6a88-9875-3e3a"}'),
	(7, 424, 'joined', '{"name":"Olga"}'),
	(7, 425, 'checkedInOnPaper', '{"name":"Ada Berg","by":"Olga"}'),
	(7, 448, 'itemClosed', '{"item":"1.1"}'),
	(7, 449, 'itemBegun', '{"item":"1","title":"Fee"}'),
	(7, 467, 'digest', '{"digest":"8d66-7367-b1d7-cc3e-3355-0b33-7748-b13d"}'),
	(7, 468, 'minutesAddress', '{"address":"…/meeting/7/KEY/minutes"}'),
	(8, 509, 'itemClosed', '{"item":"1"}'),
	(8, 510, 'minutesFingerprint', '{"digest":"f26f-11ad-cd92-d6df-7eaa-b294-4ceb-ca52"}'),
	(8, 511, 'finished', '{}'),
	(9, 517, 'checkedInOnPaper', '{"name":"Bo Lind","by":"Olga"}'),
	(9, 527, 'pollOpened', '{"question":"Lower fee"}'),
	(9, 528, 'censusWaived', '{"here":4,"entitled":7,"percent":57.1,"represented":0,"waiver":"none"}'),
	(9, 529, 'byMajority', '{"number":1,"electors":4,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(9, 530, 'heldInHall', '{"number":1,"manner":"hands"}'),
	(9, 541, 'digest', '{"digest":"7f21-8480-37ff-d9c4-b794-7578-979c-1901"}'),
	(10, 589, 'hallCounted', '{"number":2,"papers":4,"voters":4,"name":"Olga","by":"Olga"}'),
	(11, 635, 'pollEnded', '{}'),
	(11, 636, 'tally', '{"answer":"Yes","votes":3}'),
	(11, 637, 'tally', '{"answer":"No","votes":1}'),
	(11, 638, 'tally', '{"answer":"Abstain","votes":0}'),
	(11, 639, 'turnout', '{"number":1,"silent":0,"electors":4}'),
	(11, 640, 'carried', '{"yes":3,"of":4,"percent":75,"needed":3,"base":"decided","abstain":0}'),
	(11, 641, 'voteFingerprint', '{"digest":"0868-3ce8-536e-6de3-61bf-2ffa-9bcc-b20e"}'),
	(11, 643, 'itemClosed', '{"item":"1.1"}'),
	(11, 644, 'itemBegun', '{"item":"1","title":"Fee"}'),
	(7, 426, 'checkedInOnPaper', '{"name":"Bo Lind","by":"Olga"}'),
	(7, 455, 'hallCounted', '{"number":2,"papers":4,"voters":4,"name":"Olga","by":"Olga"}'),
	(8, 472, 'checkedInOnPaper', '{"name":"Cy Holm","by":"Olga"}'),
	(8, 502, 'pollEnded', '{}'),
	(8, 503, 'tally', '{"answer":"Yes","votes":1}'),
	(8, 504, 'tally', '{"answer":"No","votes":3}'),
	(8, 505, 'tally', '{"answer":"Abstain","votes":0}'),
	(8, 506, 'turnout', '{"number":2,"silent":0,"electors":4}'),
	(8, 507, 'notCarried', '{"yes":1,"of":4,"percent":25,"needed":3,"base":"decided","abstain":0}'),
	(8, 508, 'voteFingerprint', '{"digest":"0463-747e-e297-6f33-57c8-e9e1-2bf1-3d1d"}'),
	(9, 522, 'roll', '{"entitled":7}'),
	(9, 523, 'censusWaived', '{"here":4,"entitled":7,"percent":57.1,"represented":0,"waiver":"none"}'),
	(9, 524, 'openingFingerprint', '{"digest":"de0b-fa60-9601-0653-27fc-b7cf-a951-0bfb"}'),
	(9, 546, 'hallCounted', '{"number":2,"papers":4,"voters":4,"name":"Olga","by":"Olga"}'),
	(9, 557, 'digest', '{"digest":"a4de-aa3b-e258-44fd-ecd7-65cb-2f35-fddc"}'),
	(10, 564, 'checkedInOnPaper', '{"name":"Di Nash","by":"Olga"}'),
	(10, 576, 'hallCounted', '{"number":1,"papers":4,"voters":4,"name":"Olga","by":"Olga"}'),
	(10, 584, 'digest', '{"digest":"7355-c959-92d6-6c0f-ab06-54be-464b-b94b"}'),
	(10, 615, 'digest', '{"digest":"b362-450d-95e4-bc9a-2788-4716-e387-7905"}'),
	(11, 622, 'checkedInOnPaper', '{"name":"Di Nash","by":"Olga"}'),
	(11, 642, 'digest', '{"digest":"51b4-6a92-08cb-ec76-1601-2eef-b9f8-5578"}'),
	(7, 427, 'checkedInOnPaper', '{"name":"Cy Holm","by":"Olga"}'),
	(7, 436, 'pollOpened', '{"question":"Lower fee"}'),
	(7, 437, 'censusWaived', '{"here":4,"entitled":7,"percent":57.1,"represented":0,"waiver":"none"}'),
	(7, 438, 'byMajority', '{"number":1,"electors":4,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(7, 439, 'heldInHall', '{"number":1,"manner":"hands"}'),
	(8, 501, 'hallCounted', '{"number":2,"papers":4,"voters":4,"name":"Olga","by":"Olga"}'),
	(9, 539, 'itemClosed', '{"item":"1.1"}'),
	(9, 540, 'itemBegun', '{"item":"1","title":"Fee"}'),
	(10, 570, 'itemBegun', '{"item":"1.1","title":"Lower fee"}'),
	(10, 590, 'pollEnded', '{}'),
	(10, 591, 'tally', '{"answer":"Yes","votes":1}'),
	(10, 592, 'tally', '{"answer":"No","votes":3}'),
	(10, 593, 'tally', '{"answer":"Abstain","votes":0}'),
	(10, 594, 'turnout', '{"number":2,"silent":0,"electors":4}'),
	(10, 595, 'notCarried', '{"yes":1,"of":4,"percent":25,"needed":3,"base":"decided","abstain":0}'),
	(10, 596, 'voteFingerprint', '{"digest":"52c8-4ab0-44b7-53bb-3e59-9b2f-a7a9-2212"}'),
	(10, 604, 'hallCounted', '{"number":3,"papers":4,"voters":4,"name":"Olga","by":"Olga"}'),
	(11, 628, 'organised', '{"at":"2027-01-01 21:13:25 UTC","actor":"organiser","by":"Olga","deed":"exported"}'),
	(7, 431, 'roll', '{"entitled":7}'),
	(7, 432, 'censusWaived', '{"here":4,"entitled":7,"percent":57.1,"represented":0,"waiver":"none"}'),
	(7, 433, 'openingFingerprint', '{"digest":"57d9-4c65-14aa-0a3d-5c82-624a-f011-b351"}'),
	(7, 435, 'itemBegun', '{"item":"1.1","title":"Lower fee"}'),
	(7, 450, 'digest', '{"digest":"0e93-ae4b-81c4-f0ed-ba3a-56af-87c0-ccac"}'),
	(7, 466, 'digest', '{"digest":"9d99-f109-2f2b-b2e2-5cee-4480-0127-69bc"}'),
	(8, 471, 'checkedInOnPaper', '{"name":"Bo Lind","by":"Olga"}'),
	(8, 486, 'hallCounted', '{"number":1,"papers":4,"voters":4,"name":"Olga","by":"Olga"}'),
	(8, 494, 'itemClosed', '{"item":"1.1"}'),
	(8, 495, 'itemBegun', '{"item":"1","title":"Fee"}'),
	(9, 520, 'opened', '{}'),
	(9, 521, 'recording', '{}'),
	(9, 526, 'itemBegun', '{"item":"1.1","title":"Lower fee"}'),
	(9, 547, 'pollEnded', '{}'),
	(9, 548, 'tally', '{"answer":"Yes","votes":1}'),
	(9, 549, 'tally', '{"answer":"No","votes":3}'),
	(9, 550, 'tally', '{"answer":"Abstain","votes":0}'),
	(9, 551, 'turnout', '{"number":2,"silent":0,"electors":4}'),
	(9, 552, 'notCarried', '{"yes":1,"of":4,"percent":25,"needed":3,"base":"decided","abstain":0}'),
	(9, 553, 'voteFingerprint', '{"digest":"30d2-e4d9-941b-e595-0113-0907-27d8-6858"}'),
	(10, 563, 'checkedInOnPaper', '{"name":"Cy Holm","by":"Olga"}'),
	(10, 600, 'pollOpened', '{"question":"Fee"}'),
	(10, 601, 'censusWaived', '{"here":4,"entitled":7,"percent":57.1,"represented":0,"waiver":"none"}'),
	(10, 602, 'byMajority', '{"number":3,"electors":4,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(10, 603, 'heldInHall', '{"number":3,"manner":"hands"}'),
	(10, 612, 'itemClosed', '{"item":"1"}'),
	(10, 613, 'minutesFingerprint', '{"digest":"bcbd-9df4-0d85-04c7-a48c-74d8-dfc0-1c6a"}'),
	(10, 614, 'finished', '{}'),
	(11, 621, 'checkedInOnPaper', '{"name":"Cy Holm","by":"Olga"}'),
	(11, 634, 'hallCounted', '{"number":1,"papers":4,"voters":4,"name":"Olga","by":"Olga"}'),
	(11, 649, 'hallCounted', '{"number":2,"papers":4,"voters":4,"name":"Olga","by":"Olga"}'),
	(11, 657, 'digest', '{"digest":"e59a-e481-504a-016f-bdcf-0e2e-6f61-b52b"}'),
	(7, 434, 'organised', '{"at":"2027-01-01 21:13:11 UTC","actor":"organiser","by":"Olga","deed":"exported"}'),
	(7, 440, 'hallCounted', '{"number":1,"papers":4,"voters":4,"name":"Olga","by":"Olga"}'),
	(8, 473, 'checkedInOnPaper', '{"name":"Di Nash","by":"Olga"}'),
	(8, 479, 'organised', '{"at":"2027-01-01 21:13:14 UTC","actor":"organiser","by":"Olga","deed":"exported"}'),
	(8, 497, 'pollOpened', '{"question":"Fee"}'),
	(8, 498, 'censusWaived', '{"here":4,"entitled":7,"percent":57.1,"represented":0,"waiver":"none"}'),
	(8, 499, 'byMajority', '{"number":2,"electors":4,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(8, 500, 'heldInHall', '{"number":2,"manner":"hands"}'),
	(8, 513, 'digest', '{"digest":"eb8f-2ebb-9a9b-3889-0f59-390b-a32f-7563"}'),
	(8, 514, 'minutesAddress', '{"address":"…/meeting/8/KEY/minutes"}'),
	(9, 558, 'digest', '{"digest":"7afe-e2bd-2392-9ac0-09c3-4b81-15f8-38a3"}'),
	(9, 559, 'minutesAddress', '{"address":"…/meeting/9/KEY/minutes"}'),
	(10, 571, 'organised', '{"at":"2027-01-01 21:13:22 UTC","actor":"organiser","by":"Olga","deed":"exported"}'),
	(11, 620, 'checkedInOnPaper', '{"name":"Bo Lind","by":"Olga"}'),
	(11, 623, 'opened', '{}'),
	(11, 624, 'recording', '{}'),
	(11, 625, 'roll', '{"entitled":7}'),
	(11, 626, 'censusWaived', '{"here":4,"entitled":7,"percent":57.1,"represented":0,"waiver":"none"}'),
	(11, 627, 'openingFingerprint', '{"digest":"9052-04ee-1f2d-6c5c-9e02-bbb0-5daa-4ca6"}'),
	(11, 645, 'pollOpened', '{"question":"Fee"}'),
	(11, 646, 'censusWaived', '{"here":4,"entitled":7,"percent":57.1,"represented":0,"waiver":"none"}'),
	(11, 647, 'byMajority', '{"number":2,"electors":4,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(11, 648, 'heldInHall', '{"number":2,"manner":"hands"}'),
	(11, 661, 'digest', '{"digest":"b9fe-3409-09d2-9840-12b2-d1d6-1e8c-d736"}'),
	(11, 662, 'minutesAddress', '{"address":"…/meeting/11/KEY/minutes"}'),
	(7, 451, 'pollOpened', '{"question":"Fee"}'),
	(7, 452, 'censusWaived', '{"here":4,"entitled":7,"percent":57.1,"represented":0,"waiver":"none"}'),
	(7, 453, 'byMajority', '{"number":2,"electors":4,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(7, 454, 'heldInHall', '{"number":2,"manner":"hands"}'),
	(8, 469, 'joined', '{"name":"Olga"}'),
	(8, 474, 'opened', '{}'),
	(8, 475, 'recording', '{}'),
	(8, 481, 'pollOpened', '{"question":"Lower fee"}'),
	(8, 482, 'censusWaived', '{"here":4,"entitled":7,"percent":57.1,"represented":0,"waiver":"none"}'),
	(8, 483, 'byMajority', '{"number":1,"electors":4,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(8, 484, 'heldInHall', '{"number":1,"manner":"hands"}'),
	(8, 485, 'wordsPut', '{"number":1,"words":"The fee is 40."}'),
	(9, 518, 'checkedInOnPaper', '{"name":"Cy Holm","by":"Olga"}'),
	(9, 532, 'pollEnded', '{}'),
	(9, 533, 'tally', '{"answer":"Yes","votes":1}'),
	(9, 534, 'tally', '{"answer":"No","votes":3}'),
	(9, 535, 'tally', '{"answer":"Abstain","votes":0}'),
	(9, 536, 'turnout', '{"number":1,"silent":0,"electors":4}'),
	(9, 537, 'notCarried', '{"yes":1,"of":4,"percent":25,"needed":3,"base":"decided","abstain":0}'),
	(9, 538, 'voteFingerprint', '{"digest":"379b-f045-c34a-8e41-5ae8-dce2-52d6-dd18"}'),
	(9, 542, 'pollOpened', '{"question":"Fee"}'),
	(9, 543, 'censusWaived', '{"here":4,"entitled":7,"percent":57.1,"represented":0,"waiver":"none"}'),
	(9, 544, 'byMajority', '{"number":2,"electors":4,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(9, 545, 'heldInHall', '{"number":2,"manner":"hands"}'),
	(9, 554, 'itemClosed', '{"item":"1"}'),
	(9, 555, 'minutesFingerprint', '{"digest":"8b05-fe78-3e55-1ae3-6845-364e-7fef-167d"}'),
	(9, 556, 'finished', '{}'),
	(10, 561, 'checkedInOnPaper', '{"name":"Ada Berg","by":"Olga"}'),
	(10, 565, 'opened', '{}'),
	(10, 566, 'recording', '{}'),
	(10, 585, 'pollOpened', '{"question":"The fee is 40."}'),
	(10, 586, 'censusWaived', '{"here":4,"entitled":7,"percent":57.1,"represented":0,"waiver":"none"}'),
	(10, 587, 'byMajority', '{"number":2,"electors":4,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(10, 588, 'heldInHall', '{"number":2,"manner":"hands"}'),
	(10, 597, 'itemClosed', '{"item":"1.1"}'),
	(10, 598, 'itemBegun', '{"item":"1","title":"Fee"}'),
	(10, 605, 'pollEnded', '{}'),
	(10, 606, 'tally', '{"answer":"Yes","votes":1}'),
	(10, 607, 'tally', '{"answer":"No","votes":3}'),
	(10, 608, 'tally', '{"answer":"Abstain","votes":0}'),
	(10, 609, 'turnout', '{"number":3,"silent":0,"electors":4}'),
	(10, 610, 'notCarried', '{"yes":1,"of":4,"percent":25,"needed":3,"base":"decided","abstain":0}'),
	(10, 611, 'voteFingerprint', '{"digest":"53f8-ad6e-3bc2-2147-ebae-8a21-df95-40e3"}'),
	(11, 629, 'itemBegun', '{"item":"1.1","title":"Lower fee"}'),
	(11, 658, 'itemClosed', '{"item":"1"}'),
	(11, 659, 'minutesFingerprint', '{"digest":"dceb-414c-5d0c-be8c-94dc-31c9-a5ba-6e1c"}'),
	(11, 660, 'finished', '{}');


--
-- Data for Name: link_log; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.link_log OVERRIDING SYSTEM VALUE VALUES
	(9, 'exported', 1, NULL, 'Olga', '2026-12-31 13:39:17.955716+00', NULL),
	(18, 'exported', 2, NULL, 'Olga', '2026-12-31 13:39:28.29424+00', NULL),
	(35, 'exported', 4, NULL, 'Olga', '2026-12-31 13:39:40.813933+00', NULL),
	(44, 'exported', 5, NULL, 'Olga', '2027-01-01 21:13:03.060096+00', NULL),
	(53, 'exported', 6, NULL, 'Olga', '2027-01-01 21:13:07.235689+00', NULL),
	(62, 'exported', 7, NULL, 'Olga', '2027-01-01 21:13:11.082421+00', NULL),
	(71, 'exported', 8, NULL, 'Olga', '2027-01-01 21:13:14.349622+00', NULL),
	(80, 'exported', 9, NULL, 'Olga', '2027-01-01 21:13:18.698725+00', NULL),
	(89, 'exported', 10, NULL, 'Olga', '2027-01-01 21:13:22.005669+00', NULL),
	(98, 'exported', 11, NULL, 'Olga', '2027-01-01 21:13:25.794638+00', NULL);


--
-- Data for Name: link_log_said; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.link_log_said VALUES
	(1, 9),
	(2, 18),
	(3, 18),
	(4, 35),
	(5, 44),
	(6, 53),
	(7, 62),
	(8, 71),
	(9, 80),
	(10, 89),
	(11, 98);


--
-- Data for Name: link_request; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: list_link; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: lockout; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: long_backlog; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_backlog VALUES
	('75e5f22f-38cf-4c7f-a82d-3718e8749d25', '2026-12-31 13:39:36.98041+00', '2026-12-31 13:39:36.98041+00');


--
-- Data for Name: long_clock; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_clock VALUES
	(true, '2027-01-01 21:13:25.288581+00');


--
-- Data for Name: long_form; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: long_incident; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_incident OVERRIDING SYSTEM VALUE VALUES
	(1, 1, '2026-12-31 13:39:19.825017+00', '{"by": "Ada Berg", "how": "entered", "name": "Fay Gill", "type": "proxyRecorded", "holder": "Ada Berg", "member": 6, "isBeforeOpening": true}', NULL),
	(2, 1, '2026-12-31 13:39:19.878579+00', '{"by": "Ada Berg", "how": "entered", "name": "Gus Ek", "type": "proxyRecorded", "holder": "Cy Holm", "member": 7, "isBeforeOpening": true}', NULL),
	(3, 1, '2026-12-31 13:39:23.857308+00', '{"by": "Ada Berg", "name": "Ed Olsen", "type": "rightChanged", "member": 5, "reason": "Ed has resigned", "isEntitled": false}', NULL),
	(4, 1, '2026-12-31 13:39:23.896161+00', '{"by": "Ada Berg", "type": "putDiffers", "what": "voters", "after": "everybody except Di Nash", "before": "everybody", "number": 3}', NULL),
	(5, 2, '2026-12-31 13:39:28.602982+00', '{"by": "Olga", "name": "Gus Ek", "type": "struck", "vote": "none", "member": 7, "reason": "Two years of fees unpaid"}', NULL),
	(6, 2, '2026-12-31 13:39:29.11786+00', '{"by": "Olga", "item": 2, "name": "Rae", "type": "withdrew", "answer": 2, "reason": "She is in hospital", "revote": "freely", "question": "Captain"}', NULL),
	(7, 2, '2026-12-31 13:39:29.340977+00', '{"by": "Olga", "text": "Ed is ill, so ring Cy.", "type": "notice"}', NULL),
	(8, 2, '2026-12-31 13:39:30.081211+00', '{"by": "Olga", "name": "Fay Gill", "type": "paper", "member": 6, "receivedOn": "2026-12-31"}', NULL),
	(9, 2, '2026-12-31 13:39:31.756145+00', '{"type": "counted", "until": "2027-01-07T13:39:31.798Z"}', NULL),
	(10, 2, '2026-12-31 13:39:32.307376+00', '{"by": "Olga", "item": 2, "lots": [], "name": "Pia", "tied": [], "type": "passedOver", "cause": "declined", "isHeld": true, "reason": "She is getting divorced", "question": "Captain", "successors": ["Quin"]}', NULL),
	(11, 2, '2026-12-31 13:39:32.526287+00', '{"by": "Olga", "type": "announced"}', NULL),
	(12, 3, '2026-12-31 13:39:35.687497+00', '{"by": "Olga", "name": "Fay Gill", "type": "paper", "member": 6, "receivedOn": "2026-12-31"}', NULL),
	(13, 3, '2026-12-31 13:39:37.184443+00', '{"by": "Plenum", "item": 3, "lots": [], "name": "Pia", "tied": [], "type": "passedOver", "cause": "otherOffice", "isHeld": true, "office": "Warden", "reason": "", "question": "Cox", "successors": ["Rae"]}', NULL),
	(14, 4, '2026-12-31 13:39:41.662458+00', '{"by": "Olga", "type": "putDiffers", "what": "majority", "after": "more than 1/2", "before": "at least 2/3", "number": 1}', NULL),
	(15, 4, '2026-12-31 13:39:41.961068+00', '{"by": "Olga", "type": "putDiffers", "what": "majority", "after": "more than 1/2", "before": "at least 2/3", "number": 2}', NULL);


--
-- Data for Name: long_vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_vote VALUES
	(2, 'over', '2026-12-31 13:39:30.328236+00', NULL, '', '{"names": "shown", "preset": null, "isFinal": false, "turnout": null, "holdDays": 7, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2026-12-31 13:39:27.036295+00', false, '2026-12-31 13:39:27.572724+00', '2026-12-31 13:39:30.328236+00', 'time', NULL, 0, '{1}', '2027-01-07 13:39:31.798+00', 'e6fef52e-0200-47ed-9f72-711159886eee', NULL, NULL),
	(3, 'over', '2026-12-31 13:39:35.772748+00', NULL, '', '{"names": "shown", "preset": null, "isFinal": false, "turnout": null, "majority": null, "oneOffice": true, "showsTotals": false, "endsWhenDecided": false}', '2026-12-31 13:39:34.748366+00', false, '2026-12-31 13:39:34.999235+00', '2026-12-31 13:39:35.772748+00', 'time', NULL, 0, '{1}', NULL, '874a750f-44bf-4174-9fce-1ff0a10127e6', NULL, NULL);


--
-- Data for Name: mail_refusal; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: mail_sent; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: mail_server; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: mandate; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.mandate OVERRIDING SYSTEM VALUE VALUES
	(1, 1, 6, 1, 'chair', NULL, 1, '2026-12-31 13:39:19.825017+00', NULL, NULL, false, false, false, false, false),
	(2, 1, 7, 3, 'chair', NULL, 1, '2026-12-31 13:39:19.878579+00', NULL, NULL, false, false, false, false, false);


--
-- Data for Name: meeting_group; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: member; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.member VALUES
	(1, NULL, 'ada@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, '2019-03-15', NULL, NULL),
	(2, NULL, 'lind@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, '1990-03-15', NULL, NULL),
	(3, NULL, 'cy@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, '2019-03-15', NULL, NULL),
	(4, NULL, 'di@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, '2019-03-15', NULL, NULL),
	(5, NULL, 'ed@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, '2019-03-15', NULL, NULL),
	(6, NULL, 'fay@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, '2019-03-15', NULL, NULL),
	(7, NULL, 'gus@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, '2019-03-15', NULL, NULL);


--
-- Data for Name: member_group; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.member_group OVERRIDING SYSTEM VALUE VALUES
	(1, 'Board', NULL, true);


--
-- Data for Name: migration; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.migration VALUES
	(1, '2026-12-31 13:39:03.423873+00'),
	(2, '2026-12-31 13:39:03.423873+00'),
	(3, '2026-12-31 13:39:03.423873+00'),
	(4, '2026-12-31 13:39:03.423873+00'),
	(5, '2026-12-31 13:39:03.423873+00'),
	(6, '2026-12-31 13:39:03.423873+00'),
	(7, '2026-12-31 13:39:03.423873+00'),
	(8, '2026-12-31 13:39:03.423873+00'),
	(9, '2026-12-31 13:39:03.423873+00'),
	(10, '2026-12-31 13:39:03.423873+00'),
	(11, '2026-12-31 13:39:03.423873+00'),
	(12, '2026-12-31 13:39:03.423873+00'),
	(13, '2026-12-31 13:39:03.423873+00'),
	(14, '2026-12-31 13:39:03.423873+00'),
	(15, '2026-12-31 13:39:03.423873+00'),
	(16, '2026-12-31 13:39:03.423873+00'),
	(17, '2026-12-31 13:39:03.423873+00'),
	(18, '2026-12-31 13:39:03.423873+00'),
	(19, '2026-12-31 13:39:03.423873+00'),
	(20, '2026-12-31 13:39:03.423873+00'),
	(21, '2026-12-31 13:39:03.423873+00'),
	(22, '2026-12-31 13:39:03.423873+00'),
	(23, '2026-12-31 13:39:03.423873+00'),
	(24, '2026-12-31 13:39:03.423873+00'),
	(25, '2026-12-31 13:39:03.423873+00'),
	(26, '2026-12-31 13:39:03.423873+00'),
	(27, '2026-12-31 13:39:03.423873+00'),
	(28, '2026-12-31 13:39:03.423873+00'),
	(29, '2026-12-31 13:39:03.423873+00'),
	(30, '2026-12-31 13:39:03.423873+00'),
	(31, '2026-12-31 13:39:03.423873+00'),
	(32, '2026-12-31 13:39:03.423873+00'),
	(33, '2026-12-31 13:39:03.423873+00'),
	(34, '2026-12-31 13:39:03.423873+00'),
	(35, '2026-12-31 13:39:03.423873+00'),
	(36, '2026-12-31 13:39:03.423873+00'),
	(37, '2026-12-31 13:39:03.423873+00'),
	(38, '2026-12-31 13:39:03.423873+00'),
	(39, '2026-12-31 13:39:03.423873+00'),
	(40, '2026-12-31 13:39:03.423873+00'),
	(41, '2026-12-31 13:39:03.423873+00'),
	(42, '2026-12-31 13:39:03.423873+00'),
	(43, '2026-12-31 13:39:03.423873+00'),
	(44, '2026-12-31 13:39:03.423873+00'),
	(45, '2026-12-31 13:39:03.423873+00'),
	(46, '2026-12-31 13:39:03.423873+00'),
	(47, '2026-12-31 13:39:03.423873+00'),
	(48, '2026-12-31 13:39:03.423873+00'),
	(49, '2026-12-31 13:39:03.423873+00'),
	(50, '2026-12-31 13:39:03.423873+00'),
	(51, '2026-12-31 13:39:03.423873+00'),
	(52, '2026-12-31 13:39:03.423873+00'),
	(53, '2026-12-31 13:39:03.423873+00'),
	(54, '2026-12-31 13:39:03.423873+00'),
	(55, '2026-12-31 13:39:03.423873+00'),
	(56, '2026-12-31 13:39:03.423873+00'),
	(57, '2026-12-31 13:39:03.423873+00'),
	(58, '2026-12-31 13:39:03.423873+00'),
	(59, '2026-12-31 13:39:03.423873+00'),
	(60, '2026-12-31 13:39:03.423873+00'),
	(61, '2026-12-31 13:39:03.423873+00'),
	(62, '2026-12-31 13:39:03.423873+00'),
	(63, '2026-12-31 13:39:03.423873+00'),
	(64, '2026-12-31 13:39:03.423873+00'),
	(65, '2026-12-31 13:39:03.423873+00'),
	(66, '2026-12-31 13:39:03.423873+00'),
	(67, '2026-12-31 13:39:03.423873+00'),
	(68, '2026-12-31 13:39:03.423873+00'),
	(69, '2026-12-31 13:39:03.423873+00'),
	(70, '2026-12-31 13:39:03.423873+00'),
	(71, '2026-12-31 13:39:03.423873+00'),
	(72, '2026-12-31 13:39:03.423873+00'),
	(73, '2026-12-31 13:39:03.423873+00'),
	(74, '2026-12-31 13:39:03.423873+00'),
	(75, '2026-12-31 13:39:03.423873+00'),
	(76, '2026-12-31 13:39:03.423873+00'),
	(77, '2026-12-31 13:39:03.423873+00'),
	(78, '2026-12-31 13:39:03.423873+00'),
	(79, '2026-12-31 13:39:03.423873+00'),
	(80, '2026-12-31 13:39:03.423873+00'),
	(81, '2026-12-31 13:39:03.423873+00'),
	(82, '2026-12-31 13:39:03.423873+00'),
	(83, '2026-12-31 13:39:03.423873+00'),
	(84, '2026-12-31 13:39:03.423873+00'),
	(85, '2026-12-31 13:39:03.423873+00'),
	(86, '2026-12-31 13:39:03.423873+00'),
	(87, '2026-12-31 13:39:03.423873+00'),
	(88, '2026-12-31 13:39:03.423873+00'),
	(89, '2026-12-31 13:39:03.423873+00'),
	(90, '2026-12-31 13:39:03.423873+00'),
	(91, '2026-12-31 13:39:03.423873+00'),
	(92, '2026-12-31 13:39:03.423873+00'),
	(93, '2026-12-31 13:39:03.423873+00'),
	(94, '2026-12-31 13:39:03.423873+00'),
	(95, '2026-12-31 13:39:03.423873+00'),
	(96, '2026-12-31 13:39:03.423873+00'),
	(97, '2026-12-31 13:39:03.423873+00'),
	(98, '2026-12-31 13:39:03.423873+00'),
	(99, '2026-12-31 13:39:03.423873+00'),
	(100, '2026-12-31 13:39:03.423873+00'),
	(101, '2026-12-31 13:39:03.423873+00'),
	(102, '2026-12-31 13:39:03.423873+00'),
	(103, '2026-12-31 13:39:03.423873+00'),
	(104, '2026-12-31 13:39:03.423873+00'),
	(105, '2026-12-31 13:39:03.423873+00'),
	(106, '2026-12-31 13:39:03.423873+00'),
	(107, '2026-12-31 13:39:03.423873+00'),
	(108, '2026-12-31 13:39:03.423873+00'),
	(109, '2026-12-31 13:39:03.423873+00'),
	(110, '2026-12-31 13:39:03.423873+00'),
	(111, '2026-12-31 13:39:03.423873+00'),
	(112, '2026-12-31 13:39:03.423873+00'),
	(113, '2026-12-31 13:39:03.423873+00'),
	(114, '2026-12-31 13:39:03.423873+00'),
	(115, '2026-12-31 13:39:03.423873+00'),
	(116, '2026-12-31 13:39:03.423873+00'),
	(117, '2026-12-31 13:39:03.423873+00'),
	(118, '2026-12-31 13:39:03.423873+00'),
	(119, '2026-12-31 13:39:03.423873+00'),
	(120, '2026-12-31 13:39:03.423873+00'),
	(121, '2026-12-31 13:39:03.423873+00'),
	(122, '2026-12-31 13:39:03.423873+00'),
	(123, '2026-12-31 13:39:03.423873+00'),
	(124, '2026-12-31 13:39:03.423873+00'),
	(125, '2026-12-31 13:39:03.423873+00'),
	(126, '2026-12-31 13:39:03.423873+00'),
	(127, '2026-12-31 13:39:03.423873+00'),
	(128, '2026-12-31 13:39:03.423873+00'),
	(129, '2026-12-31 13:39:03.423873+00'),
	(130, '2026-12-31 13:39:03.423873+00'),
	(131, '2026-12-31 13:39:03.423873+00'),
	(132, '2026-12-31 13:39:03.423873+00'),
	(133, '2026-12-31 13:39:03.423873+00'),
	(134, '2026-12-31 13:39:03.423873+00'),
	(135, '2026-12-31 13:39:03.423873+00'),
	(136, '2026-12-31 13:39:03.423873+00'),
	(137, '2027-01-01 21:12:54.659266+00'),
	(138, '2027-01-01 21:12:54.659266+00'),
	(139, '2027-01-01 21:12:54.659266+00'),
	(140, '2027-01-01 21:12:54.659266+00'),
	(141, '2027-01-01 21:12:54.659266+00'),
	(142, '2027-01-01 21:12:54.659266+00'),
	(143, '2027-01-01 21:12:54.659266+00'),
	(144, '2027-01-01 21:12:54.659266+00'),
	(145, '2027-01-01 21:12:54.659266+00'),
	(146, '2027-01-01 21:12:54.659266+00'),
	(147, '2027-01-01 21:12:54.659266+00'),
	(148, '2027-01-01 21:12:54.659266+00'),
	(149, '2027-01-01 21:12:54.659266+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(11, 1, 660, '{"acts":[],"attendance":[{"id":1,"isEntitled":true,"name":"Ada Berg","stays":[{"came":"2027-01-01T22:13:25+01:00","hall":"paper","via":null,"went":null}]},{"id":2,"isEntitled":true,"name":"Bo Lind","stays":[{"came":"2027-01-01T22:13:25+01:00","hall":"paper","via":null,"went":null}]},{"id":3,"isEntitled":true,"name":"Cy Holm","stays":[{"came":"2027-01-01T22:13:26+01:00","hall":"paper","via":null,"went":null}]},{"id":4,"isEntitled":true,"name":"Di Nash","stays":[{"came":"2027-01-01T22:13:26+01:00","hall":"paper","via":null,"went":null}]}],"chairs":["Ada Berg"],"clerks":["Olga"],"details":{"association":"Rowing Club","kind":"","place":"","timezone":"Europe/Berlin"},"edition":2,"entitled":7,"finished":"2027-01-01T22:13:27+01:00","format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"The fee is 50.","title":"Fee"},{"id":2,"isProposal":false,"kind":"motion","label":"1.1","moved":null,"mover":"","notes":"","parent":1,"state":"done","text":"The fee is 40.","title":"Lower fee"},{"id":3,"isProposal":false,"kind":"motion","label":"1.2","moved":null,"mover":"","notes":"","parent":1,"state":"planned","text":"It is due in May.","title":"Day"}],"key":"MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM","links":[{"action":"exported","at":"2027-01-01T22:13:25+01:00","member":null,"organiser":"Olga"}],"mandates":[],"meeting":{"id":11,"name":"Annual meeting","scheduled":"2099-03-14T19:00:00+01:00","timezone":"Europe/Paris"},"officers":[],"offices":[],"opened":"2027-01-01T22:13:26+01:00","opening":{"call":1,"entitled":7,"needed":0,"present":4,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-01T22:18:26+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":4,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":4,"hall":{"blank":0,"cast":4,"tally":[3,1,0],"voters":4},"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":0,"of":4,"tally":[3,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"],"text":"The fee is 40."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"}],"ended":"2027-01-01T22:13:26+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":4,"tally":[3,1,0]},"voters":[]},"id":34,"item":2,"opened":"2027-01-01T22:13:26+01:00","present":4,"question":"Lower fee","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The fee is 40."},"superseded":[],"tally":[3,1,0],"voters":4,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-01T22:18:26+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":4,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":4,"hall":{"blank":0,"cast":4,"tally":[3,1,0],"voters":4},"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":0,"of":4,"tally":[3,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"],"text":"The fee is 50."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"}],"ended":"2027-01-01T22:13:26+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":4,"tally":[3,1,0]},"voters":[]},"id":35,"item":1,"opened":"2027-01-01T22:13:26+01:00","present":4,"question":"Fee","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The fee is 50."},"superseded":[],"tally":[3,1,0],"voters":4,"votes":[]}],"previous":null,"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":null,"secondCall":null,"source":"","version":1},"seals":[{"hash":"63592605da073a81950c39c2500d7122e96722e3013f2520363ef20d71e56524","isChanged":false,"line":623},{"hash":"be1803a412400453e1462d9aa99d893ffe51a595d6b2b0c5e131226f121c9118","isChanged":false,"line":624},{"hash":"e9a3d3eb7bd952a6f68cee918bc2c6f100b4ea321c2205a4fff846aca9fc9b06","isChanged":false,"line":628},{"hash":"51b46a9208cbec7616012eefb9f85578bd85b42f10303a359ae103ddd250d617","isChanged":false,"line":641},{"hash":"e59ae481504a016fbdcf0e2e6f61b52bc7114afed41525ece79bfb839d3ea6f4","isChanged":false,"line":656},{"hash":"b9fe340909d2984012b2d1d61e8cd73621df4b763c7cfe859093618d631d316f","isChanged":false,"line":660}],"standings":{"undecided":[],"votes":[{"items":[2],"poll":34,"purpose":"clause"},{"items":[1],"poll":35,"purpose":"motion"}]},"taken":[2,1],"version":1}', 'MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM', 'vfOrYVBpvCOYQ0wvp2JmkXRerIv-c8IWP6_UnAqhiJfELqGxL9LpxPLC41qerIrX3VKxQnm3SJYHxzlrRooYBQ', '2027-01-01 21:13:27.918129+00', true, NULL, false, NULL),
	(2, 1, 115, '{"attendance":[],"chairs":["Ada Berg"],"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"entitled":6,"finished":"2026-12-31T14:39:32+01:00","format":"plenum-minutes-4","items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Buy a boat?"},{"id":2,"isProposal":false,"kind":"election","label":"2","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Captain"}],"key":"MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM","links":[{"action":"exported","at":"2026-12-31T14:39:28+01:00","member":null,"organiser":"Olga"}],"long":{"closed":"2026-12-31T14:39:30+01:00","ending":"time","incidents":[{"at":"2026-12-31T14:39:28+01:00","by":"Olga","member":7,"name":"Gus Ek","reason":"Two years of fees unpaid","type":"struck","vote":"none"},{"answer":2,"at":"2026-12-31T14:39:29+01:00","by":"Olga","item":2,"name":"Rae","question":"Captain","reason":"She is in hospital","revote":"freely","type":"withdrew"},{"at":"2026-12-31T14:39:29+01:00","by":"Olga","text":"Ed is ill, so ring Cy.","type":"notice"},{"at":"2026-12-31T14:39:30+01:00","by":"Olga","member":6,"name":"Fay Gill","receivedOn":"2026-12-31","type":"paper"},{"at":"2026-12-31T14:39:31+01:00","type":"counted","until":"2027-01-07T14:39:31+01:00"},{"at":"2026-12-31T14:39:32+01:00","by":"Olga","cause":"declined","isHeld":true,"item":2,"lots":[],"name":"Pia","question":"Captain","reason":"She is getting divorced","successors":["Quin"],"tied":[],"type":"passedOver"},{"at":"2026-12-31T14:39:32+01:00","by":"Olga","type":"announced"}],"terms":{"endsWhenDecided":false,"holdDays":7,"isFinal":false,"majority":null,"names":"shown","preset":null,"showsTotals":false,"turnout":null},"text":"","until":"2026-12-31T14:39:30+01:00","voted":{"members":5,"onPaper":1}},"mandates":[],"meeting":{"id":2,"name":"Boat","scheduled":"2026-12-31T14:39:00+01:00","timezone":"Europe/Paris"},"officers":[],"offices":[],"opened":"2026-12-31T14:39:27+01:00","opening":{"call":1,"entitled":7,"needed":0,"present":0,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":1,"name":"Ada Berg"},"closes":"2026-12-31T14:39:30+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":0,"present":0,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"fails"},"mode":"hidden","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":1,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"}],"ended":"2026-12-31T14:39:30+01:00","ending":"time","id":4,"item":1,"opened":"2026-12-31T14:39:27+01:00","present":6,"question":"Buy a boat?","standing":{"proxies":[],"roll":{"hash":"514743c89e686d112d6744438d210a9461941763bd47479e6116c13901e0d958","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":5,"votes":[{"answer":0,"by":null,"id":1,"name":"Ada Berg"},{"answer":0,"by":null,"id":2,"name":"Bo Lind"},{"answer":0,"by":null,"id":6,"name":"Fay Gill"},{"answer":1,"by":null,"id":3,"name":"Cy Holm"},{"answer":1,"by":null,"id":4,"name":"Di Nash"}]},{"answers":["Pia","Quin","Rae"],"ballots":null,"by":{"id":1,"name":"Ada Berg"},"closes":"2026-12-31T14:39:30+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":0,"present":0,"quorate":true,"represented":0},"election":{"method":"approval","seats":1,"withdrawn":[2]},"kind":"election","majority":null,"mode":"hidden","number":2,"outcome":{"abstain":0,"atLeast":false,"base":null,"blank":0,"carried":true,"election":{"counts":[{"needed":1,"no":0,"of":5,"yes":5},{"needed":1,"no":0,"of":5,"yes":3},{"needed":1,"no":0,"of":5,"yes":0}],"drawn":[],"elected":[0],"runOff":[]},"electors":6,"minimum":null,"need":null,"needed":0,"no":0,"notVoted":1,"of":5,"tally":[5,3,0],"tiebreak":null,"tied":false,"winner":null,"yes":5},"repeats":null,"roles":null},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"}],"ended":"2026-12-31T14:39:30+01:00","ending":"time","id":5,"item":2,"opened":"2026-12-31T14:39:27+01:00","present":6,"question":"Captain","standing":{"proxies":[],"roll":{"hash":"514743c89e686d112d6744438d210a9461941763bd47479e6116c13901e0d958","size":6},"text":""},"superseded":[],"tally":[5,3,0],"voters":5,"votes":[{"answer":[1,1,0],"by":null,"id":1,"name":"Ada Berg"},{"answer":[1,1,0],"by":null,"id":2,"name":"Bo Lind"},{"answer":[1,0,0],"by":null,"id":3,"name":"Cy Holm"},{"answer":[1,0,0],"by":null,"id":4,"name":"Di Nash"},{"answer":[1,1,0],"by":null,"id":6,"name":"Fay Gill"}]}],"previous":null,"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"rollChanges":[{"at":"2026-12-31T14:39:28+01:00","id":7,"isEntitled":false,"name":"Gus Ek","reason":"Two years of fees unpaid"}],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"fails"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":false,"perHolder":1,"presence":"suspends","until":"end"},"preset":null,"quorum":null,"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"6d355a86aeeaa2739233ddb9f7dcaa0d1a8c84cebef6001e4b80c693429a95ec","isChanged":false,"line":83},{"hash":"6a8e8d89a6d7ac57ab48fd3602cde6b41fa641a5f2cdce6f3ec30264395c70f6","isChanged":false,"line":85},{"hash":"061ccc8ad1c28e5216985b8c8f62dbb87ddfc1c4b520d314405d5c87c70d3038","isChanged":false,"line":115}],"version":1}', 'MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM', 'AP07vsXmmhO5yxDT3kpRaNccmnuo2jAzYq1zBLm1qWdsreAbZeEUu2SR3csRMi3MKZa5gUVEAYoO_8hrRGYUAA', '2026-12-31 13:39:46.634135+00', true, NULL, false, NULL),
	(3, 1, 154, '{"attendance":[],"chairs":["Ada Berg"],"circumstances":{"touched":{"named":[]},"uninvited":4},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"entitled":7,"finished":"2026-12-31T14:39:37+01:00","format":"plenum-minutes-5","items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Paint the shed?"},{"id":2,"isProposal":false,"kind":"election","label":"2","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Warden"},{"id":3,"isProposal":false,"kind":"election","label":"3","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Cox"}],"key":"MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM","long":{"closed":"2026-12-31T14:39:35+01:00","ending":"time","incidents":[{"at":"2026-12-31T14:39:35+01:00","by":"Olga","member":6,"name":"Fay Gill","receivedOn":"2026-12-31","type":"paper"},{"at":"2026-12-31T14:39:37+01:00","by":"Plenum","cause":"otherOffice","isHeld":true,"item":3,"lots":[],"name":"Pia","office":"Warden","question":"Cox","reason":"","successors":["Rae"],"tied":[],"type":"passedOver"}],"terms":{"endsWhenDecided":false,"isFinal":false,"majority":null,"names":"shown","oneOffice":true,"preset":null,"showsTotals":false,"turnout":null},"text":"","until":"2026-12-31T14:39:35+01:00","voted":{"members":3,"onPaper":1}},"mandates":[],"meeting":{"id":3,"name":"Shed","scheduled":"2026-12-31T14:39:00+01:00","timezone":"Europe/Paris"},"officers":[],"offices":[],"opened":"2026-12-31T14:39:34+01:00","opening":{"call":1,"entitled":7,"needed":0,"present":0,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":1,"name":"Ada Berg"},"closes":"2026-12-31T14:39:35+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":0,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"fails"},"mode":"hidden","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":7,"minimum":null,"need":[1,2],"needed":2,"no":1,"notVoted":4,"of":3,"tally":[2,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":2},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2026-12-31T14:39:35+01:00","ending":"time","id":6,"item":1,"opened":"2026-12-31T14:39:34+01:00","present":7,"question":"Paint the shed?","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":""},"superseded":[],"tally":[2,1,0],"voters":3,"votes":[{"answer":0,"by":null,"id":1,"name":"Ada Berg"},{"answer":0,"by":null,"id":6,"name":"Fay Gill"},{"answer":1,"by":null,"id":2,"name":"Bo Lind"}]},{"answers":["Pia","Quin"],"ballots":null,"by":{"id":1,"name":"Ada Berg"},"closes":"2026-12-31T14:39:35+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":0,"quorate":true,"represented":0},"election":{"method":"limited","seats":1},"kind":"election","majority":null,"mode":"hidden","number":2,"outcome":{"abstain":0,"atLeast":false,"base":null,"blank":0,"carried":true,"election":{"counts":[{"needed":1,"no":0,"of":3,"yes":3},{"needed":1,"no":0,"of":3,"yes":0}],"drawn":[],"elected":[0],"runOff":[]},"electors":7,"minimum":null,"need":null,"needed":0,"no":0,"notVoted":4,"of":3,"tally":[3,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":null},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2026-12-31T14:39:35+01:00","ending":"time","id":7,"item":2,"opened":"2026-12-31T14:39:34+01:00","present":7,"question":"Warden","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":""},"superseded":[],"tally":[3,0],"voters":3,"votes":[{"answer":[1,0],"by":null,"id":1,"name":"Ada Berg"},{"answer":[1,0],"by":null,"id":2,"name":"Bo Lind"},{"answer":[1,0],"by":null,"id":6,"name":"Fay Gill"}]},{"answers":["Pia","Rae"],"ballots":null,"by":{"id":1,"name":"Ada Berg"},"closes":"2026-12-31T14:39:35+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":0,"quorate":true,"represented":0},"election":{"method":"approval","seats":1},"kind":"election","majority":null,"mode":"hidden","number":3,"outcome":{"abstain":0,"atLeast":false,"base":null,"blank":0,"carried":true,"election":{"counts":[{"needed":1,"no":0,"of":3,"yes":3},{"needed":1,"no":0,"of":3,"yes":2}],"drawn":[],"elected":[0],"runOff":[]},"electors":7,"minimum":null,"need":null,"needed":0,"no":0,"notVoted":4,"of":3,"tally":[3,2],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":null},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2026-12-31T14:39:35+01:00","ending":"time","id":8,"item":3,"opened":"2026-12-31T14:39:34+01:00","present":7,"question":"Cox","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":""},"superseded":[],"tally":[3,2],"voters":3,"votes":[{"answer":[1,1],"by":null,"id":1,"name":"Ada Berg"},{"answer":[1,1],"by":null,"id":2,"name":"Bo Lind"},{"answer":[1,0],"by":null,"id":6,"name":"Fay Gill"}]}],"previous":null,"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"fails"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":false,"perHolder":1,"presence":"suspends","until":"end"},"preset":null,"quorum":null,"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"1fd0782e5fd1fadaa14d27fdaf72d33b98466587308cefeff318b371d898f860","isChanged":false,"line":116},{"hash":"6d6d1a5323a2cfeb33ccce50b06ed79b03184ffb169124d9338b46f7f01d3560","isChanged":false,"line":118},{"hash":"af5f29495d9f08a0da0a5e9064e73594d512ca08a5b8909511f133c3540275ec","isChanged":false,"line":154}],"version":1}', 'MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM', 'iTt9YqEyVrALP0lbARzGUhgzM6zdYtJKRO6PDAEoI0eI-GjxGVxe-HTVpXq9g0GOfp6jFepJtDKnjjC4cCqPBw', '2026-12-31 13:39:46.634135+00', true, NULL, false, NULL),
	(1, 1, 79, '{"attendance":[{"id":1,"isEntitled":true,"name":"Ada Berg","stays":[{"came":"2026-12-31T14:39:16+01:00","via":null,"went":null}]},{"id":2,"isEntitled":true,"name":"Bo Lind","stays":[{"came":"2026-12-31T14:39:17+01:00","via":null,"went":null}]},{"id":3,"isEntitled":true,"name":"Cy Holm","stays":[{"came":"2026-12-31T14:39:17+01:00","via":null,"went":null}]},{"id":4,"isEntitled":true,"name":"Di Nash","stays":[{"came":"2026-12-31T14:39:17+01:00","via":null,"went":null}]},{"id":5,"isEntitled":false,"name":"Ed Olsen","stays":[{"came":"2026-12-31T14:39:17+01:00","via":null,"went":null}]}],"chairs":["Ada Berg"],"circumstances":{"touched":{"named":[{"at":"2026-12-31T14:39:19+01:00","by":"Ada Berg","holder":"Ada Berg","kind":"proxyEntered","member":6,"name":"Fay Gill"},{"at":"2026-12-31T14:39:19+01:00","by":"Ada Berg","holder":"Cy Holm","kind":"proxyEntered","member":7,"name":"Gus Ek"}]}},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"entitled":6,"finished":"2026-12-31T14:39:24+01:00","format":"plenum-minutes-3","incidents":[{"at":"2026-12-31T14:39:19+01:00","by":"Ada Berg","holder":"Ada Berg","how":"entered","isBeforeOpening":true,"member":6,"name":"Fay Gill","type":"proxyRecorded"},{"at":"2026-12-31T14:39:19+01:00","by":"Ada Berg","holder":"Cy Holm","how":"entered","isBeforeOpening":true,"member":7,"name":"Gus Ek","type":"proxyRecorded"},{"at":"2026-12-31T14:39:23+01:00","by":"Ada Berg","isEntitled":false,"member":5,"name":"Ed Olsen","reason":"Ed has resigned","type":"rightChanged"},{"after":"everybody except Di Nash","at":"2026-12-31T14:39:23+01:00","before":"everybody","by":"Ada Berg","number":3,"type":"putDiffers","what":"voters"}],"items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"After this vote the treasurer thanked the meeting.","parent":null,"state":"done","text":"The fee is 50 euros.","title":"Fee"},{"id":2,"isProposal":false,"kind":"motion","label":"2","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"The shed is let to a member.","title":"Lease"}],"key":"MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM","links":[{"action":"exported","at":"2026-12-31T14:39:17+01:00","member":null,"organiser":"Olga"}],"mandates":[{"ended":null,"given":"2026-12-31T14:39:19+01:00","holder":"Ada Berg","note":null,"principal":"Fay Gill","source":"chair"},{"ended":null,"given":"2026-12-31T14:39:19+01:00","holder":"Cy Holm","note":null,"principal":"Gus Ek","source":"chair"}],"meeting":{"id":1,"name":"Fees","scheduled":"2099-03-14T20:00:00+01:00","timezone":"Europe/Paris"},"officers":[],"offices":[],"opened":"2026-12-31T14:39:21+01:00","opening":{"call":1,"entitled":7,"needed":0,"present":5,"quorate":true,"represented":2},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":1,"name":"Ada Berg"},"closes":"2026-12-31T14:44:21+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":5,"quorate":true,"represented":2},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":7,"minimum":null,"need":[1,2],"needed":4,"no":3,"notVoted":0,"of":7,"tally":[4,3,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":"Ada Berg","id":6,"name":"Fay Gill"},{"holder":"Cy Holm","id":7,"name":"Gus Ek"}],"ended":"2026-12-31T14:39:21+01:00","ending":"voted","id":1,"item":1,"opened":"2026-12-31T14:39:21+01:00","present":7,"question":"Raise the fee?","standing":{"proxies":[{"holder":"Ada Berg","isBarred":false,"principal":"Fay Gill"},{"holder":"Cy Holm","isBarred":false,"principal":"Gus Ek"}],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The fee is 50 euros."},"superseded":[],"tally":[4,3,0],"voters":7,"votes":[{"answer":0,"by":null,"id":1,"name":"Ada Berg"},{"answer":0,"by":null,"id":3,"name":"Cy Holm"},{"answer":0,"by":"Ada Berg","id":6,"name":"Fay Gill"},{"answer":0,"by":"Cy Holm","id":7,"name":"Gus Ek"},{"answer":1,"by":null,"id":2,"name":"Bo Lind"},{"answer":1,"by":null,"id":4,"name":"Di Nash"},{"answer":1,"by":null,"id":5,"name":"Ed Olsen"}]},{"annulled":{"by":"Ada Berg","reason":"Di is the tenant"},"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":1,"name":"Ada Berg"},"closes":"2026-12-31T14:44:22+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":5,"quorate":true,"represented":2},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":7,"minimum":null,"need":[1,2],"needed":4,"no":3,"notVoted":0,"of":7,"tally":[4,3,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":"Ada Berg","id":6,"name":"Fay Gill"},{"holder":"Cy Holm","id":7,"name":"Gus Ek"}],"ended":"2026-12-31T14:39:22+01:00","ending":"voted","id":2,"item":2,"opened":"2026-12-31T14:39:22+01:00","present":7,"question":"Let the shed?","standing":{"proxies":[{"holder":"Ada Berg","isBarred":false,"principal":"Fay Gill"},{"holder":"Cy Holm","isBarred":false,"principal":"Gus Ek"}],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The shed is let to a member."},"superseded":[],"tally":[4,3,0],"voters":7,"votes":[{"answer":0,"by":null,"id":1,"name":"Ada Berg"},{"answer":0,"by":null,"id":3,"name":"Cy Holm"},{"answer":0,"by":"Ada Berg","id":6,"name":"Fay Gill"},{"answer":0,"by":"Cy Holm","id":7,"name":"Gus Ek"},{"answer":1,"by":null,"id":2,"name":"Bo Lind"},{"answer":1,"by":null,"id":4,"name":"Di Nash"},{"answer":1,"by":null,"id":5,"name":"Ed Olsen"}]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":1,"name":"Ada Berg"},"closes":"2026-12-31T14:44:23+01:00","decision":{"barred":["Di Nash"],"census":{"call":1,"entitled":6,"needed":0,"present":4,"quorate":true,"represented":2},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":3,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":5,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":"Ada Berg","id":6,"name":"Fay Gill"},{"holder":"Cy Holm","id":7,"name":"Gus Ek"}],"ended":"2026-12-31T14:39:24+01:00","ending":"voted","id":3,"item":2,"opened":"2026-12-31T14:39:23+01:00","present":5,"question":"Let the shed after all?","standing":{"proxies":[{"holder":"Ada Berg","isBarred":false,"principal":"Fay Gill"},{"holder":"Cy Holm","isBarred":false,"principal":"Gus Ek"}],"roll":{"hash":"8818e87dbf611cf4e43493e3d0d19ae1d64df490ce43ba66bf90be9c28568025","size":6},"text":"The shed is let to a member."},"superseded":[],"tally":[3,2,0],"voters":5,"votes":[{"answer":0,"by":null,"id":3,"name":"Cy Holm"},{"answer":0,"by":"Ada Berg","id":6,"name":"Fay Gill"},{"answer":0,"by":"Cy Holm","id":7,"name":"Gus Ek"},{"answer":1,"by":null,"id":1,"name":"Ada Berg"},{"answer":1,"by":null,"id":2,"name":"Bo Lind"}]}],"previous":null,"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"rollChanges":[{"at":"2026-12-31T14:39:23+01:00","id":5,"isEntitled":false,"name":"Ed Olsen","reason":"Ed has resigned"}],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":null,"secondCall":null,"source":"","version":1},"seals":[{"hash":"4876d6932cadaf2d4f0973e763feff6421772d406b2053eee783974eafbea58f","isChanged":false,"line":8},{"hash":"5405fad5f6940c21326fd4403d78933b1e482fc2791e5fdf01bbbde8b173b217","isChanged":false,"line":9},{"hash":"db6391b7cfb8acb6bfbace6a9e352dac720a959699089d321169bc0f88fe0e0d","isChanged":false,"line":13},{"hash":"ce982ac9cc3bfa17f744bf560b0fcabbaf4b44c616ccea5ee5936de6e141a0d2","isChanged":false,"line":33},{"hash":"377818e5e913111f792b0609ef41bdab70aff1cd0c295759f29c8bdc54ae006f","isChanged":false,"line":54},{"hash":"033ec51b3b7c14ad473239f163c1eb9a1bfe247aa9d741eaf123c921463cd5d1","isChanged":false,"line":57},{"hash":"4fe69a93655bdca7e280e52aeb22d92bb96545a61ccf4ad51a7de9b7731d81be","isChanged":false,"line":76},{"hash":"c589f295b6d11694cdfd84dd689b485590d7713817d0d8ae36471249d12009f4","isChanged":false,"line":79}],"version":1}', 'MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM', 'xq_udDtoF8Mp74yLGSNNRMmfjQnJlUh-GJD9fNdwzWiu2T0oT1KoBGcCAIvF_6on8Hhq1LSqdhBs67-aK8jdCA', '2026-12-31 13:39:46.634135+00', true, NULL, false, NULL),
	(4, 1, 331, '{"attendance":[{"id":1,"isEntitled":true,"name":"Ada Berg","stays":[{"came":"2026-12-31T14:39:41+01:00","hall":"paper","via":null,"went":null}]},{"id":2,"isEntitled":true,"name":"Bo Lind","stays":[{"came":"2026-12-31T14:39:41+01:00","hall":"paper","via":null,"went":null}]},{"id":3,"isEntitled":true,"name":"Cy Holm","stays":[{"came":"2026-12-31T14:39:41+01:00","hall":"paper","via":null,"went":null}]},{"id":4,"isEntitled":true,"name":"Di Nash","stays":[{"came":"2026-12-31T14:39:41+01:00","hall":"paper","via":null,"went":null}]},{"id":5,"isEntitled":true,"name":"Ed Olsen","stays":[{"came":"2026-12-31T14:39:41+01:00","hall":"paper","via":null,"went":null}]},{"id":6,"isEntitled":true,"name":"Fay Gill","stays":[{"came":"2026-12-31T14:39:41+01:00","hall":"paper","via":null,"went":null}]},{"id":7,"isEntitled":true,"name":"Gus Ek","stays":[{"came":"2026-12-31T14:39:41+01:00","hall":"paper","via":null,"went":null}]}],"chairs":["Ada Berg"],"clerks":["Olga"],"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"entitled":7,"finished":"2026-12-31T14:39:44+01:00","format":"plenum-minutes-6","incidents":[{"after":"more than 1/2","at":"2026-12-31T14:39:41+01:00","before":"at least 2/3","by":"Olga","number":1,"type":"putDiffers","what":"majority"},{"after":"more than 1/2","at":"2026-12-31T14:39:41+01:00","before":"at least 2/3","by":"Olga","number":2,"type":"putDiffers","what":"majority"}],"items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"The statutes are replaced.","title":"Statutes"},{"id":2,"isProposal":false,"kind":"motion","label":"1.1","moved":null,"mover":"","notes":"","parent":1,"state":"done","text":"Members pay yearly.","title":"Clause 1"},{"id":3,"isProposal":false,"kind":"motion","label":"1.2","moved":null,"mover":"","notes":"","parent":1,"state":"done","text":"The board has five seats.","title":"Clause 2"},{"id":4,"isProposal":false,"kind":"motion","label":"2","moved":"Up to 2,000 euros are spent on a party.","mover":"","notes":"","parent":null,"state":"done","text":"Up to 1,500 euros are spent on a party.","title":"Party"},{"id":15,"isProposal":false,"kind":"amendment","label":"2.1","moved":null,"mover":"Cy","notes":"","original":"Up to 2,000 euros are spent on a party.","parent":4,"state":"done","text":"Up to 1,500 euros are spent on a party.","title":"Less"},{"id":5,"isProposal":false,"kind":"report","label":"3","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Name"},{"id":6,"isProposal":false,"kind":"motion","label":"3.1","moved":null,"mover":"","notes":"","parent":5,"state":"done","text":"We are a club.","title":"Club"},{"id":7,"isProposal":false,"kind":"motion","label":"3.2","moved":null,"mover":"","notes":"","parent":5,"state":"done","text":"We are a society.","title":"Society"},{"id":8,"isProposal":false,"kind":"motion","label":"4","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"The application is refused.","title":"Membership application of Kim Lark"},{"id":9,"isProposal":false,"kind":"motion","label":"5","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"The gate is locked at night.","title":"Gate"},{"id":10,"isProposal":false,"kind":"motion","label":"6","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"Hens are allowed.","title":"Hens"},{"id":11,"isProposal":false,"kind":"report","label":"7","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Juniors"},{"id":12,"isProposal":false,"kind":"motion","label":"7.1","moved":null,"mover":"","notes":"","parent":11,"state":"done","text":"The juniors get 300 euros.","title":"Budget"},{"id":13,"isProposal":false,"kind":"report","label":"8","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Seniors"},{"id":14,"isProposal":false,"kind":"motion","label":"8.1","moved":null,"mover":"","notes":"","parent":13,"state":"done","text":"The seniors get 900 euros.","title":"Budget"}],"key":"MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM","links":[{"action":"exported","at":"2026-12-31T14:39:40+01:00","member":null,"organiser":"Olga"}],"mandates":[],"meeting":{"id":4,"name":"Assembly","scheduled":"2099-03-14T20:00:00+01:00","timezone":"Europe/Paris"},"officers":[],"offices":[],"opened":"2026-12-31T14:39:41+01:00","opening":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2026-12-31T14:44:41+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":7,"hall":{"blank":0,"cast":7,"tally":[6,1,0],"voters":7},"minimum":null,"need":[1,2],"needed":4,"no":1,"notVoted":0,"of":7,"tally":[6,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":6},"repeats":null,"roles":["yes","no","abstain"],"text":"Members pay yearly."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2026-12-31T14:39:41+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":7,"tally":[6,1,0]},"voters":[]},"id":9,"item":2,"opened":"2026-12-31T14:39:41+01:00","present":7,"question":"Clause 1","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"Members pay yearly."},"superseded":[],"tally":[6,1,0],"voters":7,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2026-12-31T14:44:41+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":7,"hall":{"blank":0,"cast":7,"tally":[5,2,0],"voters":7},"minimum":null,"need":[1,2],"needed":4,"no":2,"notVoted":0,"of":7,"tally":[5,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":5},"repeats":null,"roles":["yes","no","abstain"],"text":"The board has five seats."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2026-12-31T14:39:42+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":7,"tally":[5,2,0]},"voters":[]},"id":10,"item":3,"opened":"2026-12-31T14:39:41+01:00","present":7,"question":"Clause 2","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The board has five seats."},"superseded":[],"tally":[5,2,0],"voters":7,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2026-12-31T14:44:42+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"},"manner":"hands","mode":"hidden","number":3,"outcome":{"abstain":0,"atLeast":true,"base":"decided","blank":0,"carried":false,"electors":7,"hall":{"blank":0,"cast":7,"tally":[4,3,0],"voters":7},"minimum":null,"need":[2,3],"needed":5,"no":3,"notVoted":0,"of":7,"tally":[4,3,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"],"text":"The statutes are replaced."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2026-12-31T14:39:42+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":7,"tally":[4,3,0]},"voters":[]},"id":11,"item":1,"opened":"2026-12-31T14:39:42+01:00","present":7,"question":"Statutes","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The statutes are replaced."},"superseded":[],"tally":[4,3,0],"voters":7,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2026-12-31T14:44:42+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":4,"outcome":{"abstain":1,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":7,"hall":{"blank":0,"cast":7,"tally":[5,1,1],"voters":7},"minimum":null,"need":[1,2],"needed":4,"no":1,"notVoted":0,"of":6,"tally":[5,1,1],"tiebreak":null,"tied":false,"winner":null,"yes":5},"repeats":null,"roles":["yes","no","abstain"],"text":"Up to 1,500 euros are spent on a party."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2026-12-31T14:39:42+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":7,"tally":[5,1,1]},"voters":[]},"id":12,"item":15,"opened":"2026-12-31T14:39:42+01:00","present":7,"question":"Less","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"Up to 1,500 euros are spent on a party."},"superseded":[],"tally":[5,1,1],"voters":7,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2026-12-31T14:44:42+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":5,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":7,"hall":{"blank":0,"cast":7,"tally":[6,1,0],"voters":7},"minimum":null,"need":[1,2],"needed":4,"no":1,"notVoted":0,"of":7,"tally":[6,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":6},"repeats":null,"roles":["yes","no","abstain"],"text":"Up to 1,500 euros are spent on a party."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2026-12-31T14:39:43+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":7,"tally":[6,1,0]},"voters":[]},"id":13,"item":4,"opened":"2026-12-31T14:39:42+01:00","present":7,"question":"Party","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"Up to 1,500 euros are spent on a party."},"superseded":[],"tally":[6,1,0],"voters":7,"votes":[]},{"answers":["Club","Society"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2026-12-31T14:44:43+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"items":[6,7],"kind":"choice","majority":null,"manner":"hands","mode":"hidden","number":6,"outcome":{"abstain":0,"atLeast":false,"base":null,"blank":0,"carried":true,"electors":7,"hall":{"blank":0,"cast":7,"tally":[2,5],"voters":7},"minimum":null,"need":null,"needed":5,"no":2,"notVoted":0,"of":7,"tally":[2,5],"tiebreak":null,"tied":false,"winner":1,"yes":5},"repeats":null,"roles":null,"wordings":["We are a club.","We are a society."]},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2026-12-31T14:39:43+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":7,"tally":[2,5]},"voters":[]},"id":14,"item":5,"opened":"2026-12-31T14:39:43+01:00","present":7,"question":"Name","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":""},"superseded":[],"tally":[2,5],"voters":7,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2026-12-31T14:44:43+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"declared","mode":"hidden","number":7,"outcome":{"abstain":0,"atLeast":false,"base":null,"blank":0,"carried":true,"declared":{"result":"carried","words":"unanimously"},"electors":7,"minimum":null,"need":null,"needed":0,"no":0,"notVoted":0,"of":0,"tally":[null,null,null],"tiebreak":null,"tied":false,"winner":null,"yes":0},"repeats":null,"roles":["yes","no","abstain"],"text":"The application is refused."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2026-12-31T14:39:43+01:00","ending":"voted","id":15,"item":8,"opened":"2026-12-31T14:39:43+01:00","present":7,"question":"Membership application of Kim Lark","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The application is refused."},"superseded":[],"tally":[null,null,null],"voters":0,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2026-12-31T14:44:43+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":8,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":false,"electors":7,"hall":{"blank":0,"cast":7,"tally":[3,4,0],"voters":7},"minimum":null,"need":[1,2],"needed":4,"no":4,"notVoted":0,"of":7,"tally":[3,4,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"],"text":"The gate is locked at night."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2026-12-31T14:39:43+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":7,"tally":[3,4,0]},"voters":[]},"id":16,"item":9,"opened":"2026-12-31T14:39:43+01:00","present":7,"question":"Gate","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The gate is locked at night."},"superseded":[],"tally":[3,4,0],"voters":7,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2026-12-31T14:44:43+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":9,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":7,"hall":{"blank":0,"cast":7,"tally":[5,2,0],"voters":7},"minimum":null,"need":[1,2],"needed":4,"no":2,"notVoted":0,"of":7,"tally":[5,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":5},"repeats":16,"roles":["yes","no","abstain"],"text":"The gate is locked at night."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2026-12-31T14:39:43+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":7,"tally":[5,2,0]},"voters":[]},"id":17,"item":9,"opened":"2026-12-31T14:39:43+01:00","present":7,"question":"Gate, once more","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The gate is locked at night."},"superseded":[],"tally":[5,2,0],"voters":7,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2026-12-31T14:44:43+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":10,"outcome":null,"repeats":null,"roles":["yes","no","abstain"],"text":"Hens are allowed."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2026-12-31T14:39:43+01:00","ending":"aborted","id":18,"item":10,"opened":"2026-12-31T14:39:43+01:00","present":7,"question":"Hens","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"Hens are allowed."},"superseded":[],"tally":null,"voters":0,"votes":null},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2026-12-31T14:44:44+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"declared","mode":"hidden","number":11,"outcome":{"abstain":0,"atLeast":false,"base":null,"blank":0,"carried":true,"declared":{"result":"carried"},"electors":7,"minimum":null,"need":null,"needed":0,"no":0,"notVoted":0,"of":0,"tally":[null,null,null],"tiebreak":null,"tied":false,"winner":null,"yes":0},"repeats":null,"roles":["yes","no","abstain"],"text":"The juniors get 300 euros."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2026-12-31T14:39:44+01:00","ending":"voted","id":19,"item":12,"opened":"2026-12-31T14:39:44+01:00","present":7,"question":"Budget","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The juniors get 300 euros."},"superseded":[],"tally":[null,null,null],"voters":0,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2026-12-31T14:44:44+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"declared","mode":"hidden","number":12,"outcome":{"abstain":0,"atLeast":false,"base":null,"blank":0,"carried":false,"declared":{"result":"rejected"},"electors":7,"minimum":null,"need":null,"needed":0,"no":0,"notVoted":0,"of":0,"tally":[null,null,null],"tiebreak":null,"tied":false,"winner":null,"yes":0},"repeats":null,"roles":["yes","no","abstain"],"text":"The seniors get 900 euros."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2026-12-31T14:39:44+01:00","ending":"voted","id":20,"item":14,"opened":"2026-12-31T14:39:44+01:00","present":7,"question":"Budget","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The seniors get 900 euros."},"superseded":[],"tally":[null,null,null],"voters":0,"votes":[]}],"previous":null,"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":null,"secondCall":null,"source":"","version":1},"seals":[{"hash":"ec391cb3589dc6bd4bd598fc92e27aca33f2c660ed6e8fc95dd536ba0dcfd5ff","isChanged":false,"line":163},{"hash":"c38b29148381a7fa92011565744f7171e7b91883a4770c49b404b11933b84b96","isChanged":false,"line":164},{"hash":"0d19b47a68c26815b5821acac467c7d36d9a2078887febfb30345b7d9adf9483","isChanged":false,"line":181},{"hash":"6cd37e6a3fe9dde44c40e57a5f7067dafd54733778ad96c39ca847778491ff21","isChanged":false,"line":196},{"hash":"e6c1fa5f5ea56f10d3e4085c88855c03963e67a0f698ed56c0fb5a5d4583e2c0","isChanged":false,"line":211},{"hash":"0e9a3241ac9ee7083f497fb26942fe29819e7b66e4548a6d3dffc9fd061f0cba","isChanged":false,"line":227},{"hash":"0156d10b7c62a969690bd83a041848a2e2266a51778824283773cd91ea376edb","isChanged":false,"line":243},{"hash":"75c6b69ac98d6da5379586316c62ad9075de19ea1e3ccbd21d537f0e7a837c37","isChanged":false,"line":260},{"hash":"303025f46051e477bf059f5006e9cf1edcb271d3bddb25e2a49ed32944ec80ba","isChanged":false,"line":271},{"hash":"524e85a77fe92c05efc8fb0220de51bc7b630b9f2d57a715a0a3ea135d88e2aa","isChanged":false,"line":286},{"hash":"0c98869994b31d3386bc4e491d33d9a632cdb88e220899460caf0b8b97a3fdb3","isChanged":false,"line":300},{"hash":"2afb2d98cc7499810e855ee6ba9db4d02cf50cd23d2f485f28b06e498712d437","isChanged":false,"line":318},{"hash":"ffbad4342c57d6dadad464affd8e820643dcba21e83894fde4cf32f0dbfcedeb","isChanged":false,"line":328},{"hash":"4d4af8045817d455ec0310ae4f872904282e7d9402826af3dfcbe345141246e9","isChanged":false,"line":331}],"taken":[2,3,1,4,15,5,8,9,10,12,14],"timedNotes":[{"afterItem":4,"afterPoll":13,"at":"2026-12-31T14:39:43+01:00","by":"Olga","id":1,"item":4,"text":"After this vote there was a recess."}],"version":1}', 'MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM', 'Qe6xPURzyla4-L9ZNcJwCFve2TlkYJjMhndnCUbz_wuSfhh0Y9l_u55_inNC_PT4eCaYYzZtNH3F6zB_SFe-Bw', '2026-12-31 13:39:46.634135+00', true, NULL, false, NULL),
	(5, 1, 376, '{"acts":[],"attendance":[{"id":1,"isEntitled":true,"name":"Ada Berg","stays":[{"came":"2027-01-01T22:13:03+01:00","hall":"paper","via":null,"went":null}]},{"id":2,"isEntitled":true,"name":"Bo Lind","stays":[{"came":"2027-01-01T22:13:03+01:00","hall":"paper","via":null,"went":null}]},{"id":3,"isEntitled":true,"name":"Cy Holm","stays":[{"came":"2027-01-01T22:13:03+01:00","hall":"paper","via":null,"went":null}]},{"id":4,"isEntitled":true,"name":"Di Nash","stays":[{"came":"2027-01-01T22:13:03+01:00","hall":"paper","via":null,"went":null}]}],"chairs":["Ada Berg"],"clerks":["Olga"],"details":{"association":"Rowing Club","kind":"","place":"","timezone":"Europe/Berlin"},"edition":2,"entitled":7,"finished":"2027-01-01T22:13:04+01:00","format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"The fee is 50.","title":"Fee"},{"id":2,"isProposal":false,"kind":"motion","label":"1.1","moved":null,"mover":"","notes":"","parent":1,"state":"done","text":"The fee is 40.","title":"Lower fee"},{"id":3,"isProposal":false,"kind":"motion","label":"1.2","moved":null,"mover":"","notes":"","parent":1,"state":"planned","text":"It is due in May.","title":"Day"}],"key":"MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM","links":[{"action":"exported","at":"2027-01-01T22:13:03+01:00","member":null,"organiser":"Olga"}],"mandates":[],"meeting":{"id":5,"name":"Annual meeting","scheduled":"2099-03-14T19:00:00+01:00","timezone":"Europe/Paris"},"officers":[],"offices":[],"opened":"2027-01-01T22:13:03+01:00","opening":{"call":1,"entitled":7,"needed":0,"present":4,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-01T22:18:03+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":4,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":4,"hall":{"blank":0,"cast":4,"tally":[3,1,0],"voters":4},"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":0,"of":4,"tally":[3,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"],"text":"The fee is 40."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"}],"ended":"2027-01-01T22:13:03+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":4,"tally":[3,1,0]},"voters":[]},"id":21,"item":2,"opened":"2027-01-01T22:13:03+01:00","present":4,"question":"Lower fee","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The fee is 40."},"superseded":[],"tally":[3,1,0],"voters":4,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-01T22:18:04+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":4,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":false,"electors":4,"hall":{"blank":0,"cast":4,"tally":[1,3,0],"voters":4},"minimum":null,"need":[1,2],"needed":3,"no":3,"notVoted":0,"of":4,"tally":[1,3,0],"tiebreak":null,"tied":false,"winner":null,"yes":1},"repeats":null,"roles":["yes","no","abstain"],"text":"The fee is 50."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"}],"ended":"2027-01-01T22:13:04+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":4,"tally":[1,3,0]},"voters":[]},"id":22,"item":1,"opened":"2027-01-01T22:13:04+01:00","present":4,"question":"Fee","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The fee is 50."},"superseded":[],"tally":[1,3,0],"voters":4,"votes":[]}],"previous":null,"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":null,"secondCall":null,"source":"","version":1},"seals":[{"hash":"844e16aa07313d6e1ad81f0b2d932b16cc7f216be719909bfff39a8b86102e9b","isChanged":false,"line":340},{"hash":"d1822395ab4a9a39e98c74dba05a7cfc04774f434bb135c2c6cfa3e5d725d1d8","isChanged":false,"line":341},{"hash":"7ccfaaecebe1c228b577c3f36434abe8885aff1a1cecb6c55fa2f66bf86c3f92","isChanged":false,"line":344},{"hash":"034b300385d348e126f4dcc3c42dff9380c2f3ee1dc84bd213fe897a01d9be0e","isChanged":false,"line":358},{"hash":"da9556b5a5be39c31d732821f7ca7b1fea43148b5947bd2e9841445b02e09ca6","isChanged":false,"line":373},{"hash":"ba53c485ce231cce9e17dd5003813a7aacd96dd0cdd59bcc785ee64b0c7a5ec9","isChanged":false,"line":376}],"standings":{"undecided":[],"votes":[{"items":[2],"poll":21,"purpose":"clause","whole":"failed"},{"items":[1],"poll":22,"purpose":"motion"}]},"taken":[2,1],"version":1}', 'MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM', '0bhBt5NpCkbu0zJ1KuXLBKwrU7y5EQJzHi7QgWmxDmbf0-7_nvVsuqAqfF5Oew_O4Y6fQxe1FfpOPPdf3C1SAg', '2027-01-01 21:13:05.361589+00', true, NULL, false, NULL),
	(6, 1, 420, '{"acts":[],"attendance":[{"id":1,"isEntitled":true,"name":"Ada Berg","stays":[{"came":"2027-01-01T22:13:07+01:00","hall":"paper","via":null,"went":null}]},{"id":2,"isEntitled":true,"name":"Bo Lind","stays":[{"came":"2027-01-01T22:13:07+01:00","hall":"paper","via":null,"went":null}]},{"id":3,"isEntitled":true,"name":"Cy Holm","stays":[{"came":"2027-01-01T22:13:07+01:00","hall":"paper","via":null,"went":null}]},{"id":4,"isEntitled":true,"name":"Di Nash","stays":[{"came":"2027-01-01T22:13:07+01:00","hall":"paper","via":null,"went":null}]}],"chairs":["Ada Berg"],"clerks":["Olga"],"details":{"association":"Rowing Club","kind":"","place":"","timezone":"Europe/Berlin"},"edition":2,"entitled":7,"finished":"2027-01-01T22:13:08+01:00","format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"The fee is 50.","title":"Fee"},{"id":2,"isProposal":false,"kind":"motion","label":"1.1","moved":null,"mover":"","notes":"","parent":1,"state":"done","text":"The fee is 40.","title":"Lower fee"},{"id":3,"isProposal":false,"kind":"motion","label":"1.2","moved":null,"mover":"","notes":"","parent":1,"state":"done","text":"It is due in May.","title":"Day"}],"key":"MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM","links":[{"action":"exported","at":"2027-01-01T22:13:07+01:00","member":null,"organiser":"Olga"}],"mandates":[],"meeting":{"id":6,"name":"Annual meeting","scheduled":"2099-03-14T19:00:00+01:00","timezone":"Europe/Paris"},"officers":[],"offices":[],"opened":"2027-01-01T22:13:07+01:00","opening":{"call":1,"entitled":7,"needed":0,"present":4,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-01T22:18:07+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":4,"quorate":true,"represented":0},"items":[2,3],"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":4,"hall":{"blank":0,"cast":4,"tally":[3,1,0],"voters":4},"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":0,"of":4,"tally":[3,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"],"text":"1.1 Lower fee: The fee is 40.\n1.2 Day: It is due in May."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"}],"ended":"2027-01-01T22:13:08+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":4,"tally":[3,1,0]},"voters":[]},"id":23,"item":1,"opened":"2027-01-01T22:13:07+01:00","present":4,"question":"Both?","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The fee is 50."},"superseded":[],"tally":[3,1,0],"voters":4,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-01T22:18:08+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":4,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":false,"electors":4,"hall":{"blank":0,"cast":4,"tally":[1,3,0],"voters":4},"minimum":null,"need":[1,2],"needed":3,"no":3,"notVoted":0,"of":4,"tally":[1,3,0],"tiebreak":null,"tied":false,"winner":null,"yes":1},"repeats":null,"roles":["yes","no","abstain"],"text":"The fee is 50."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"}],"ended":"2027-01-01T22:13:08+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":4,"tally":[1,3,0]},"voters":[]},"id":24,"item":1,"opened":"2027-01-01T22:13:08+01:00","present":4,"question":"Fee","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The fee is 50."},"superseded":[],"tally":[1,3,0],"voters":4,"votes":[]}],"previous":null,"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":null,"secondCall":null,"source":"","version":1},"seals":[{"hash":"5bcb1b961e8a771f164f2ba6dc832feb940b10cfbb2214886698bc8fa1061327","isChanged":false,"line":385},{"hash":"da581912e991174fa341c7a9471648558a2e308f9d111cdc6d7df0cac44b63c0","isChanged":false,"line":386},{"hash":"6272fa8ffed3f87b26e1fa671a893a3254014a773ea8410f009133c5932c2da0","isChanged":false,"line":404},{"hash":"e3708e6cb2733979478a6a8898753e3a6cf00e415bf9ac1000572ee6b0790a45","isChanged":false,"line":417},{"hash":"a4cbbcea27cc32beaafbec9e17965d376181ec92e65aa9db9402609603dc0314","isChanged":false,"line":420}],"standings":{"undecided":[],"votes":[{"items":[2,3],"poll":23,"purpose":"clause","whole":"failed"},{"items":[1],"poll":24,"purpose":"motion"}]},"version":1}', 'MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM', 'SLVw9_xkY6uTF7z6SEZUJUI8TKmLPHei3oNB-WtuTzvzayHO16tyiy5X5LWBZewHasv9bFsXkipz7plE5cOVCw', '2027-01-01 21:13:09.668723+00', true, NULL, false, NULL),
	(7, 1, 465, '{"acts":[],"attendance":[{"id":1,"isEntitled":true,"name":"Ada Berg","stays":[{"came":"2027-01-01T22:13:11+01:00","hall":"paper","via":null,"went":null}]},{"id":2,"isEntitled":true,"name":"Bo Lind","stays":[{"came":"2027-01-01T22:13:11+01:00","hall":"paper","via":null,"went":null}]},{"id":3,"isEntitled":true,"name":"Cy Holm","stays":[{"came":"2027-01-01T22:13:11+01:00","hall":"paper","via":null,"went":null}]},{"id":4,"isEntitled":true,"name":"Di Nash","stays":[{"came":"2027-01-01T22:13:11+01:00","hall":"paper","via":null,"went":null}]}],"chairs":["Ada Berg"],"clerks":["Olga"],"details":{"association":"Rowing Club","kind":"","place":"","timezone":"Europe/Berlin"},"edition":2,"entitled":7,"finished":"2027-01-01T22:13:12+01:00","format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"The fee is 50.","title":"Fee"},{"id":2,"isProposal":false,"kind":"motion","label":"1.1","moved":null,"mover":"","notes":"","parent":1,"relation":"clause","state":"done","text":"The fee is 40.","title":"Lower fee"},{"id":3,"isProposal":false,"kind":"motion","label":"1.2","moved":null,"mover":"","notes":"","parent":1,"state":"planned","text":"It is due in May.","title":"Day"}],"key":"MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM","links":[{"action":"exported","at":"2027-01-01T22:13:11+01:00","member":null,"organiser":"Olga"}],"mandates":[],"meeting":{"id":7,"name":"Annual meeting","scheduled":"2099-03-14T19:00:00+01:00","timezone":"Europe/Paris"},"officers":[],"offices":[],"opened":"2027-01-01T22:13:11+01:00","opening":{"call":1,"entitled":7,"needed":0,"present":4,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-01T22:18:11+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":4,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":4,"hall":{"blank":0,"cast":4,"tally":[3,1,0],"voters":4},"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":0,"of":4,"tally":[3,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"],"text":"The fee is 40."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"}],"ended":"2027-01-01T22:13:11+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":4,"tally":[3,1,0]},"voters":[]},"id":25,"item":2,"opened":"2027-01-01T22:13:11+01:00","present":4,"question":"Lower fee","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The fee is 40."},"superseded":[],"tally":[3,1,0],"voters":4,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-01T22:18:12+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":4,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":false,"electors":4,"hall":{"blank":0,"cast":4,"tally":[1,3,0],"voters":4},"minimum":null,"need":[1,2],"needed":3,"no":3,"notVoted":0,"of":4,"tally":[1,3,0],"tiebreak":null,"tied":false,"winner":null,"yes":1},"repeats":null,"roles":["yes","no","abstain"],"text":"The fee is 50."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"}],"ended":"2027-01-01T22:13:12+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":4,"tally":[1,3,0]},"voters":[]},"id":26,"item":1,"opened":"2027-01-01T22:13:12+01:00","present":4,"question":"Fee","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The fee is 50."},"superseded":[],"tally":[1,3,0],"voters":4,"votes":[]}],"previous":null,"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":null,"secondCall":null,"source":"","version":1},"seals":[{"hash":"a5a4d00cbc46f7b51448fe62fbbc9439510c5c1641b51a1921a9939782b4609f","isChanged":false,"line":429},{"hash":"e2478443e8b2518d8b363ae827d2d14e0d168db92db2a56e0d7f894205366284","isChanged":false,"line":430},{"hash":"c22cf249c06b68363305c705bb05f3e51183ab6c445821a337cc511da1f38767","isChanged":false,"line":433},{"hash":"0e93ae4b81c4f0edba3a56af87c0ccaca1022c8153b18f5888b2b75bf2fb8fee","isChanged":false,"line":447},{"hash":"9d99f1092f2bb2e25cee4480012769bc2b2e0e033e578b3766b8d38151d85455","isChanged":false,"line":462},{"hash":"8d667367b1d7cc3e33550b337748b13dd0b27396c71cbc3807ec7bae9b53222f","isChanged":false,"line":465}],"standings":{"undecided":[],"votes":[{"items":[2],"poll":25,"purpose":"clause","whole":"failed"},{"items":[1],"poll":26,"purpose":"motion"}]},"taken":[2,1],"version":1}', 'MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM', 'PLYwFqjOLBsmcv6sYak2uHEAddFifZDNNETdstCeTKdXl6MHlq5UcYC0r_EYcnyIprffCRxzcRU7X0iNmHHrDA', '2027-01-01 21:13:12.79376+00', true, NULL, false, NULL),
	(8, 1, 511, '{"acts":[],"attendance":[{"id":1,"isEntitled":true,"name":"Ada Berg","stays":[{"came":"2027-01-01T22:13:14+01:00","hall":"paper","via":null,"went":null}]},{"id":2,"isEntitled":true,"name":"Bo Lind","stays":[{"came":"2027-01-01T22:13:14+01:00","hall":"paper","via":null,"went":null}]},{"id":3,"isEntitled":true,"name":"Cy Holm","stays":[{"came":"2027-01-01T22:13:14+01:00","hall":"paper","via":null,"went":null}]},{"id":4,"isEntitled":true,"name":"Di Nash","stays":[{"came":"2027-01-01T22:13:14+01:00","hall":"paper","via":null,"went":null}]}],"chairs":["Ada Berg"],"clerks":["Olga"],"details":{"association":"Rowing Club","kind":"","place":"","timezone":"Europe/Berlin"},"edition":2,"entitled":7,"finished":"2027-01-01T22:13:15+01:00","format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"The fee is 50.","title":"Fee"},{"id":2,"isProposal":false,"kind":"motion","label":"1.1","moved":null,"mover":"","notes":"","parent":1,"state":"done","text":"The fee is 40.","title":"Lower fee"},{"id":3,"isProposal":false,"kind":"motion","label":"1.2","moved":null,"mover":"","notes":"","parent":1,"state":"planned","text":"It is due in May.","title":"Day"}],"key":"MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM","links":[{"action":"exported","at":"2027-01-01T22:13:14+01:00","member":null,"organiser":"Olga"}],"mandates":[],"meeting":{"id":8,"name":"Annual meeting","scheduled":"2099-03-14T19:00:00+01:00","timezone":"Europe/Paris"},"officers":[],"offices":[],"opened":"2027-01-01T22:13:14+01:00","opening":{"call":1,"entitled":7,"needed":0,"present":4,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-01T22:18:15+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":4,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":4,"hall":{"blank":0,"cast":4,"tally":[3,1,0],"voters":4},"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":0,"of":4,"tally":[3,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"purpose":"clause","repeats":null,"roles":["yes","no","abstain"],"subjects":[{"headings":["Fee"],"id":2,"title":"Lower fee"}],"text":"The fee is 40."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"}],"ended":"2027-01-01T22:13:15+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":4,"tally":[3,1,0]},"voters":[]},"id":27,"item":2,"opened":"2027-01-01T22:13:15+01:00","present":4,"question":"Lower fee","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The fee is 40."},"superseded":[],"tally":[3,1,0],"voters":4,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-01T22:18:15+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":4,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":false,"electors":4,"hall":{"blank":0,"cast":4,"tally":[1,3,0],"voters":4},"minimum":null,"need":[1,2],"needed":3,"no":3,"notVoted":0,"of":4,"tally":[1,3,0],"tiebreak":null,"tied":false,"winner":null,"yes":1},"repeats":null,"roles":["yes","no","abstain"],"text":"The fee is 50."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"}],"ended":"2027-01-01T22:13:15+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":4,"tally":[1,3,0]},"voters":[]},"id":28,"item":1,"opened":"2027-01-01T22:13:15+01:00","present":4,"question":"Fee","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The fee is 50."},"superseded":[],"tally":[1,3,0],"voters":4,"votes":[]}],"previous":null,"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":null,"secondCall":null,"source":"","version":1},"seals":[{"hash":"5e012f575da84c5e72eb542d305afd550b3b5cd862ce1b024e012788dee32c8f","isChanged":false,"line":474},{"hash":"4eae65948122182f367735d6e6684111e1d528161e559104c8abf878fb820294","isChanged":false,"line":475},{"hash":"8199d89bbbe4943b96f6c24bf911b30f7d560e83c9cbcd6c271fc7766ff696b8","isChanged":false,"line":478},{"hash":"87fa49e69cafb7636f841329be05e528c7f1b24de038ddf8cc3a513a35064c82","isChanged":false,"line":493},{"hash":"4c8f516c1f838e00afb8cd18afecd6f23e6928de6352ea731d0dff2dd404034a","isChanged":false,"line":508},{"hash":"eb8f2ebb9a9b38890f59390ba32f75631fceeb140ef5c0e9d76fa6662b23bf6b","isChanged":false,"line":511}],"standings":{"undecided":[],"votes":[{"items":[2],"poll":27,"purpose":"clause","whole":"failed"},{"items":[1],"poll":28,"purpose":"motion"}]},"taken":[2,1],"version":1}', 'MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM', 'MjjcXESYOt-xQ0TkwX4WDxeC7dizTXGNLe18HJuOyTBjqR-vN3h7uAyWHEs9KwlGMHNleA5eJhxO0gbWlkDSAA', '2027-01-01 21:13:17.006864+00', true, NULL, false, NULL),
	(9, 1, 556, '{"acts":[],"attendance":[{"id":1,"isEntitled":true,"name":"Ada Berg","stays":[{"came":"2027-01-01T22:13:18+01:00","hall":"paper","via":null,"went":null}]},{"id":2,"isEntitled":true,"name":"Bo Lind","stays":[{"came":"2027-01-01T22:13:18+01:00","hall":"paper","via":null,"went":null}]},{"id":3,"isEntitled":true,"name":"Cy Holm","stays":[{"came":"2027-01-01T22:13:18+01:00","hall":"paper","via":null,"went":null}]},{"id":4,"isEntitled":true,"name":"Di Nash","stays":[{"came":"2027-01-01T22:13:19+01:00","hall":"paper","via":null,"went":null}]}],"chairs":["Ada Berg"],"clerks":["Olga"],"details":{"association":"Rowing Club","kind":"","place":"","timezone":"Europe/Berlin"},"edition":2,"entitled":7,"finished":"2027-01-01T22:13:19+01:00","format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"The fee is 50.","title":"Fee"},{"id":2,"isProposal":false,"kind":"motion","label":"1.1","moved":null,"mover":"","notes":"","parent":1,"state":"done","text":"The fee is 40.","title":"Lower fee"},{"id":3,"isProposal":false,"kind":"motion","label":"1.2","moved":null,"mover":"","notes":"","parent":1,"state":"planned","text":"It is due in May.","title":"Day"}],"key":"MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM","links":[{"action":"exported","at":"2027-01-01T22:13:18+01:00","member":null,"organiser":"Olga"}],"mandates":[],"meeting":{"id":9,"name":"Annual meeting","scheduled":"2099-03-14T19:00:00+01:00","timezone":"Europe/Paris"},"officers":[],"offices":[],"opened":"2027-01-01T22:13:19+01:00","opening":{"call":1,"entitled":7,"needed":0,"present":4,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-01T22:18:19+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":4,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":false,"electors":4,"hall":{"blank":0,"cast":4,"tally":[1,3,0],"voters":4},"minimum":null,"need":[1,2],"needed":3,"no":3,"notVoted":0,"of":4,"tally":[1,3,0],"tiebreak":null,"tied":false,"winner":null,"yes":1},"repeats":null,"roles":["yes","no","abstain"],"text":"The fee is 40."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"}],"ended":"2027-01-01T22:13:19+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":4,"tally":[1,3,0]},"voters":[]},"id":29,"item":2,"opened":"2027-01-01T22:13:19+01:00","present":4,"question":"Lower fee","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The fee is 40."},"superseded":[],"tally":[1,3,0],"voters":4,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-01T22:18:19+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":4,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":false,"electors":4,"hall":{"blank":0,"cast":4,"tally":[1,3,0],"voters":4},"minimum":null,"need":[1,2],"needed":3,"no":3,"notVoted":0,"of":4,"tally":[1,3,0],"tiebreak":null,"tied":false,"winner":null,"yes":1},"repeats":null,"roles":["yes","no","abstain"],"text":"The fee is 50."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"}],"ended":"2027-01-01T22:13:19+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":4,"tally":[1,3,0]},"voters":[]},"id":30,"item":1,"opened":"2027-01-01T22:13:19+01:00","present":4,"question":"Fee","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The fee is 50."},"superseded":[],"tally":[1,3,0],"voters":4,"votes":[]}],"previous":null,"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":null,"secondCall":null,"source":"","version":1},"seals":[{"hash":"e0b846ca4c6984415acba20611ae7064428cfc51b0ebabe0f13bea78c7fbad8e","isChanged":false,"line":520},{"hash":"8fff9310c08c9a268e41f3895da4061a65ed4c25202452265e0c9b26a4ff5543","isChanged":false,"line":521},{"hash":"ca5ad3b0d290f5e2da087355762135146bd0cefb7cc9a5dd58d8d450db828868","isChanged":false,"line":525},{"hash":"7f21848037ffd9c4b7947578979c19014ba096dcb20da19d961b1b227a0b485b","isChanged":false,"line":538},{"hash":"a4deaa3be25844fdecd765cb2f35fddc25e7d164b75570218cd3a43dff0d37c3","isChanged":false,"line":553},{"hash":"7afee2bd23929ac009c34b8115f838a345ad2d599adf085407dedd5d4f6c5ea3","isChanged":false,"line":556}],"standings":{"undecided":[],"votes":[{"items":[2],"poll":29,"purpose":"clause","whole":"failed"},{"items":[1],"poll":30,"purpose":"motion"}]},"taken":[2,1],"version":1}', 'MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM', 'iihf9cQxsoUH8SUS52iNejs13dFi_QbtdAEwwBROCiEogVgMqOpp1iVA14zzD-7WxBTrmj6vIaY9qYQQ31bjDg', '2027-01-01 21:13:20.609877+00', true, NULL, false, NULL),
	(10, 1, 614, '{"acts":[{"at":"2027-01-01T22:13:22+01:00","boxedAt":[32],"by":"Olga","byId":-2000000010,"former":31,"kind":"reversed","polls":[32]}],"attendance":[{"id":1,"isEntitled":true,"name":"Ada Berg","stays":[{"came":"2027-01-01T22:13:22+01:00","hall":"paper","via":null,"went":null}]},{"id":2,"isEntitled":true,"name":"Bo Lind","stays":[{"came":"2027-01-01T22:13:22+01:00","hall":"paper","via":null,"went":null}]},{"id":3,"isEntitled":true,"name":"Cy Holm","stays":[{"came":"2027-01-01T22:13:22+01:00","hall":"paper","via":null,"went":null}]},{"id":4,"isEntitled":true,"name":"Di Nash","stays":[{"came":"2027-01-01T22:13:22+01:00","hall":"paper","via":null,"went":null}]}],"chairs":["Ada Berg"],"clerks":["Olga"],"details":{"association":"Rowing Club","kind":"","place":"","timezone":"Europe/Berlin"},"edition":2,"entitled":7,"finished":"2027-01-01T22:13:23+01:00","format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"The fee is 50.","title":"Fee"},{"id":2,"isProposal":false,"kind":"motion","label":"1.1","moved":null,"mover":"","notes":"","parent":1,"state":"done","text":"The fee is 40.","title":"Lower fee"},{"id":3,"isProposal":false,"kind":"motion","label":"1.2","moved":null,"mover":"","notes":"","parent":1,"state":"planned","text":"It is due in May.","title":"Day"}],"key":"MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM","links":[{"action":"exported","at":"2027-01-01T22:13:22+01:00","member":null,"organiser":"Olga"}],"mandates":[],"meeting":{"id":10,"name":"Annual meeting","scheduled":"2099-03-14T19:00:00+01:00","timezone":"Europe/Paris"},"officers":[],"offices":[],"opened":"2027-01-01T22:13:22+01:00","opening":{"call":1,"entitled":7,"needed":0,"present":4,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-01T22:18:22+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":4,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":4,"hall":{"blank":0,"cast":4,"tally":[3,1,0],"voters":4},"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":0,"of":4,"tally":[3,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"],"text":"The fee is 40."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"}],"ended":"2027-01-01T22:13:22+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":4,"tally":[3,1,0]},"voters":[]},"id":31,"item":2,"opened":"2027-01-01T22:13:22+01:00","present":4,"question":"Lower fee","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The fee is 40."},"superseded":[],"tally":[3,1,0],"voters":4,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-01T22:18:22+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":4,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":false,"electors":4,"hall":{"blank":0,"cast":4,"tally":[1,3,0],"voters":4},"minimum":null,"need":[1,2],"needed":3,"no":3,"notVoted":0,"of":4,"tally":[1,3,0],"tiebreak":null,"tied":false,"winner":null,"yes":1},"repeats":null,"roles":["yes","no","abstain"],"text":"The fee is 40."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"}],"ended":"2027-01-01T22:13:23+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":4,"tally":[1,3,0]},"voters":[]},"id":32,"item":2,"opened":"2027-01-01T22:13:22+01:00","present":4,"question":"The fee is 40.","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The fee is 40."},"superseded":[],"tally":[1,3,0],"voters":4,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-01T22:18:23+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":4,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":3,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":false,"electors":4,"hall":{"blank":0,"cast":4,"tally":[1,3,0],"voters":4},"minimum":null,"need":[1,2],"needed":3,"no":3,"notVoted":0,"of":4,"tally":[1,3,0],"tiebreak":null,"tied":false,"winner":null,"yes":1},"repeats":null,"roles":["yes","no","abstain"],"text":"The fee is 50."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"}],"ended":"2027-01-01T22:13:23+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":4,"tally":[1,3,0]},"voters":[]},"id":33,"item":1,"opened":"2027-01-01T22:13:23+01:00","present":4,"question":"Fee","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The fee is 50."},"superseded":[],"tally":[1,3,0],"voters":4,"votes":[]}],"previous":null,"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":null,"secondCall":null,"source":"","version":1},"seals":[{"hash":"9a0b6ce7870cf90296a8a88a2f47b9f116a0b63f736fa22d3254d69012430951","isChanged":false,"line":565},{"hash":"61a4982dd1c9b5999543ef00ced492c06e14810ac9c8c91d2a5ee4b4191f2f5f","isChanged":false,"line":566},{"hash":"b5e1127f30b2ded407504b2632be597fd7d9e57d81d73730556cbd23c195ee68","isChanged":false,"line":569},{"hash":"7355c95992d66c0fab0654be464bb94bd18b50ddd7bed443f94e3376b717b2b9","isChanged":false,"line":583},{"hash":"d6025ae56751844e7e5ac7f2758943fff7afc389e7787cb34f806ce38fa85d2c","isChanged":false,"line":596},{"hash":"b362450d95e4bc9a27884716e38779059a1bdf6e71019ceedeca414a4bf0b135","isChanged":false,"line":611},{"hash":"db5fb86ad3f90390130af45bfa3b8f6bb019ffcf9ab5be3ae185f3af55ee32ed","isChanged":false,"line":614}],"standings":{"undecided":[],"votes":[{"items":[2],"poll":31,"purpose":"clause","replacedBy":32,"whole":"failed"},{"items":[2],"poll":32,"purpose":"clause","whole":"failed"},{"items":[1],"poll":33,"purpose":"motion"}]},"taken":[2,1],"version":1}', 'MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM', '0eQ6bgyYWrUcy38S68GF4FsGesEFs2h1u48MQvT5FFKfdDUdNsXd1bqBekNasoO2mvUd6nboWLQB0ja204LECw', '2027-01-01 21:13:24.227675+00', true, NULL, false, NULL);


--
-- Data for Name: minutes_note; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes_note OVERRIDING SYSTEM VALUE VALUES
	(1, 1, 1, 'approval', 1, 'Ada Berg', '', 'MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM', 'pF9RphC0_jT1J92rwVqLpuGP1IkZIO1qaT-l1CkqHvZ8EIlZNl3FKhpu--S_sdRf7UC7KOm8Qk6E6KM7Aa3wDg', '2026-12-31T14:39:26+01:00', NULL, NULL),
	(2, 2, 1, 'approval', 1, 'Ada Berg', '', 'MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM', 'LYbvumGCSRktyvO8ynyJBfp1DLi96KtK4QGWglzEcpTx4m5GA9P1tkofTbHEVd3oo5wxhkzJwpOnMqaIPa6mCQ', '2026-12-31T14:39:33+01:00', NULL, NULL),
	(3, 4, 1, 'approval', 1, 'Ada Berg', '', 'MCowBQYDK2VwAyEAUxjFeS7Yf59YZYAYF7HrrC4K1zhapUCTKazl9JzibTM', 'C8wN0EDG2ybLt8pOOdQdBF6d8iVuBii9uXpE7XqAE3GSS9h5fF18ic_hRZBvKr7k3DW0SbS09uww0LvBhes0CA', '2026-12-31T14:39:45+01:00', NULL, NULL);


--
-- Data for Name: minutes_pass; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: namesake; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: node; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: notice; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.notice VALUES
	(1, 0, '{"call": "", "place": "", "terms": {"proxies": true, "perHolder": 2}, "title": "Fees", "agenda": [["1", "Fee", "iVYzXn7cq6E+w/04fOKYWC9A1w1gyaEG323y1vDZp0Y="], ["2", "Lease", "/X4cmkqlfqMHMk1I/6Cu4mVVPgfTzoXmUCqmvCpv9r0="]], "begins": 4077198000, "papers": []}', NULL),
	(2, 0, '{"call": "", "text": "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU=", "place": "", "terms": {"names": "shown", "holdDays": 7}, "title": "Boat", "until": 1799329140, "agenda": [["1", "Buy a boat?", "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU="], ["2", "Captain", "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU="]], "begins": 1798724340, "chairs": [1], "papers": [], "nominations": null}', NULL),
	(4, 0, '{"call": "", "place": "", "terms": {"proxies": true, "perHolder": 2}, "title": "Assembly", "agenda": [["1", "Statutes", "2GyOhYKI2z+jDenpHaH+VF7c6P7+aXC0XioVsVVlDK8="], ["1.1", "Clause 1", "kg3jF3nyUljsKk7hjX3pasdPqYoq8DBNfHvjK2p3DuQ="], ["1.2", "Clause 2", "iWz2sFwDlRizNn85aEgZfu+pvvVQ09twDpm4wtiXOsM="], ["2", "Party", "Ri7CQqBGaszasqYxoShUHmyv7bnekt/1pqYjxwHz8io="], ["3", "Name", "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU="], ["3.1", "Club", "KqPGSKrR2MoKLO0L7AuDi/PYFAR7EOqZj8SwbxqHXg4="], ["3.2", "Society", "ubD0YtxIH05MOzyqhI8MSERuvkkGaNtZWngsw8dfLu8="], ["4", "Membership application of Kim Lark", "hkYc8U/Ky+S5LPaTC6jMPFhGApFOsyrM/vGSgCSdzhQ="], ["5", "Gate", "pdCsH41Jy50PRaEFmQRC/HVlILvZQJiMzN9Esyq1bqo="], ["6", "Hens", "2YHuSFK0jwa8WO7TZgeZ4hHgkpwG04IJBusYc6OIX8c="], ["7", "Juniors", "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU="], ["7.1", "Budget", "gzltux4RRMtd9MME7ohJn+sJY80S/LunZqExplbudOQ="], ["8", "Seniors", "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU="], ["8.1", "Budget", "okUGzvisP42sDNOsUoQwn5rJo4b6D8WYCyhQuj9FXvc="]], "begins": 4077198000, "papers": []}', NULL),
	(5, 0, '{"call": "", "place": "", "terms": {"proxies": true, "perHolder": 2}, "title": "Annual meeting", "agenda": [["1", "Fee", "6ZbZjXOXBPMOG04UZxo7vKBKw7iHYJQ+XoYfZ2oBdro="], ["1.1", "Lower fee", "Ok+2KpIVI0aq326U9L6bf0UWZXv7q0wmKDPEsRuj798="], ["1.2", "Day", "6zFn4JBQm/cUYUn2pb6Ot7FS78ZkRNj4KbWHaYiLvWo="]], "begins": 4077194400, "papers": []}', NULL),
	(6, 0, '{"call": "", "place": "", "terms": {"proxies": true, "perHolder": 2}, "title": "Annual meeting", "agenda": [["1", "Fee", "6ZbZjXOXBPMOG04UZxo7vKBKw7iHYJQ+XoYfZ2oBdro="], ["1.1", "Lower fee", "Ok+2KpIVI0aq326U9L6bf0UWZXv7q0wmKDPEsRuj798="], ["1.2", "Day", "6zFn4JBQm/cUYUn2pb6Ot7FS78ZkRNj4KbWHaYiLvWo="]], "begins": 4077194400, "papers": []}', NULL),
	(7, 0, '{"call": "", "place": "", "terms": {"proxies": true, "perHolder": 2}, "title": "Annual meeting", "agenda": [["1", "Fee", "6ZbZjXOXBPMOG04UZxo7vKBKw7iHYJQ+XoYfZ2oBdro="], ["1.1", "Lower fee", "Ok+2KpIVI0aq326U9L6bf0UWZXv7q0wmKDPEsRuj798="], ["1.2", "Day", "6zFn4JBQm/cUYUn2pb6Ot7FS78ZkRNj4KbWHaYiLvWo="]], "begins": 4077194400, "papers": []}', NULL),
	(8, 0, '{"call": "", "place": "", "terms": {"proxies": true, "perHolder": 2}, "title": "Annual meeting", "agenda": [["1", "Fee", "6ZbZjXOXBPMOG04UZxo7vKBKw7iHYJQ+XoYfZ2oBdro="], ["1.1", "Lower fee", "Ok+2KpIVI0aq326U9L6bf0UWZXv7q0wmKDPEsRuj798="], ["1.2", "Day", "6zFn4JBQm/cUYUn2pb6Ot7FS78ZkRNj4KbWHaYiLvWo="]], "begins": 4077194400, "papers": []}', NULL),
	(9, 0, '{"call": "", "place": "", "terms": {"proxies": true, "perHolder": 2}, "title": "Annual meeting", "agenda": [["1", "Fee", "6ZbZjXOXBPMOG04UZxo7vKBKw7iHYJQ+XoYfZ2oBdro="], ["1.1", "Lower fee", "Ok+2KpIVI0aq326U9L6bf0UWZXv7q0wmKDPEsRuj798="], ["1.2", "Day", "6zFn4JBQm/cUYUn2pb6Ot7FS78ZkRNj4KbWHaYiLvWo="]], "begins": 4077194400, "papers": []}', NULL),
	(10, 0, '{"call": "", "place": "", "terms": {"proxies": true, "perHolder": 2}, "title": "Annual meeting", "agenda": [["1", "Fee", "6ZbZjXOXBPMOG04UZxo7vKBKw7iHYJQ+XoYfZ2oBdro="], ["1.1", "Lower fee", "Ok+2KpIVI0aq326U9L6bf0UWZXv7q0wmKDPEsRuj798="], ["1.2", "Day", "6zFn4JBQm/cUYUn2pb6Ot7FS78ZkRNj4KbWHaYiLvWo="]], "begins": 4077194400, "papers": []}', NULL),
	(11, 0, '{"call": "", "place": "", "terms": {"proxies": true, "perHolder": 2}, "title": "Annual meeting", "agenda": [["1", "Fee", "6ZbZjXOXBPMOG04UZxo7vKBKw7iHYJQ+XoYfZ2oBdro="], ["1.1", "Lower fee", "Ok+2KpIVI0aq326U9L6bf0UWZXv7q0wmKDPEsRuj798="], ["1.2", "Day", "6zFn4JBQm/cUYUn2pb6Ot7FS78ZkRNj4KbWHaYiLvWo="]], "begins": 4077194400, "papers": []}', NULL);


--
-- Data for Name: office; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: offsite; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: operator_link; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.operator_link VALUES
	('e70f5be080b4ce2f83889c8546c8d564f1bb513ae45cdda6aa31d099f0e9dbc2', '2026-12-31 14:39:04.13802+00');


--
-- Data for Name: organiser; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.organiser OVERRIDING SYSTEM VALUE VALUES
	(1, 'Olga', '6d7a4967f5b7fda294285098ca731cde573a59aea61ef412eadb165f4a7b5411', '2026-12-31 13:39:04.13802+00', NULL, 'administrator', NULL, 0, NULL);


--
-- Data for Name: organiser_link; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: organiser_session; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.organiser_session VALUES
	('fe74bfaf1de4420c3310f245ff9b8f5c379d590b8f49a156f6af5ecfd9e66499', 1, '2026-12-31 13:39:13.181583+00', '2027-01-30 13:39:13.181583+00', false),
	('5431d67c70fbff1d45862045aef43b5924c0eb6eb0eb6d535947b19db0bdb293', 1, '2027-01-01 21:12:55.467539+00', '2027-01-31 21:12:55.467539+00', false);


--
-- Data for Name: paper; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 1, 'Raise the fee?', '{Yes,No,Abstain}', 1, '2026-12-31 13:39:21.358143+00', '2026-12-31 13:44:21.358143+00', '2026-12-31 13:39:21.88411+00', 'voted', 7, 1, 'motion', 'named', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 5, "quorate": true, "entitled": 7, "represented": 2}', '{"no": 3, "of": 7, "yes": 4, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 3, 0], "needed": 4, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "The fee is 50 euros.", "change": 0, "during": null, "mandates": [1, 2]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 1, 'Let the shed after all?', '{Yes,No,Abstain}', 1, '2026-12-31 13:39:23.896161+00', '2026-12-31 13:44:23.896161+00', '2026-12-31 13:39:24.064198+00', 'voted', 5, 3, 'motion', 'named', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 6, "represented": 2}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 5, "notVoted": 0, "tiebreak": null}', NULL, 2, NULL, NULL, NULL, NULL, false, '{"text": "The shed is let to a member.", "change": 1, "during": null, "mandates": [1, 2]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 1, 'Let the shed?', '{Yes,No,Abstain}', 1, '2026-12-31 13:39:22.27388+00', '2026-12-31 13:44:22.27388+00', '2026-12-31 13:39:22.509851+00', 'voted', 7, 2, 'motion', 'named', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 5, "quorate": true, "entitled": 7, "represented": 2}', '{"no": 3, "of": 7, "yes": 4, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 3, 0], "needed": 4, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 2, NULL, NULL, NULL, NULL, false, '{"text": "The shed is let to a member.", "change": 0, "during": null, "mandates": [1, 2]}', '[]', 5, NULL, NULL, NULL, NULL, '{"by": "Ada Berg", "reason": "Di is the tenant"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 2, 'Buy a boat?', '{Yes,No,Abstain}', 1, '2026-12-31 13:39:27.572724+00', '2026-12-31 13:39:30.328236+00', '2026-12-31 13:39:30.328236+00', 'time', 6, 1, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 1, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 2, "during": null, "mandates": []}', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(19, 4, 'Budget', '{Yes,No,Abstain}', -2000000010, '2026-12-31 13:39:44.029196+00', '2026-12-31 13:44:44.029196+00', '2026-12-31 13:39:44.07404+00', 'voted', 7, 11, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 0, "of": 0, "yes": 0, "base": null, "need": null, "tied": false, "blank": 0, "tally": [null, null, null], "needed": 0, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "declared": {"result": "carried"}, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 12, NULL, NULL, NULL, NULL, false, '{"text": "The juniors get 300 euros.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'declared', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'The juniors get 300 euros.', NULL, NULL, '{"result": "carried"}', '2026-12-31 13:39:44.122281+00', NULL, NULL, NULL, NULL),
	(5, 2, 'Captain', '{Pia,Quin,Rae}', 1, '2026-12-31 13:39:27.572724+00', '2026-12-31 13:39:30.328236+00', '2026-12-31 13:39:30.328236+00', 'time', 6, 2, 'election', 'hidden', NULL, NULL, NULL, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', '{"no": 0, "of": 5, "yes": 5, "base": null, "need": null, "tied": false, "blank": 0, "tally": [5, 3, 0], "needed": 0, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "election": {"drawn": [], "counts": [{"no": 0, "of": 5, "yes": 5, "needed": 1}, {"no": 0, "of": 5, "yes": 3, "needed": 1}, {"no": 0, "of": 5, "yes": 0, "needed": 1}], "runOff": [], "elected": [0]}, "electors": 6, "notVoted": 1, "tiebreak": null}', NULL, 2, '{"seats": 1, "method": "approval", "withdrawn": [2]}', NULL, NULL, NULL, false, '{"text": "", "change": 2, "during": null, "mandates": []}', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(10, 4, 'Clause 2', '{Yes,No,Abstain}', -2000000010, '2026-12-31 13:39:41.961068+00', '2026-12-31 13:44:41.961068+00', '2026-12-31 13:39:42.041316+00', 'voted', 7, 2, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 2, "of": 7, "yes": 5, "base": "decided", "hall": {"cast": 7, "blank": 0, "tally": [5, 2, 0], "voters": 7}, "need": [1, 2], "tied": false, "blank": 0, "tally": [5, 2, 0], "needed": 4, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 3, NULL, NULL, NULL, NULL, false, '{"text": "The board has five seats.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [5, 2, 0], "papers": 7}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'The board has five seats.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(12, 4, 'Less', '{Yes,No,Abstain}', -2000000010, '2026-12-31 13:39:42.582547+00', '2026-12-31 13:44:42.582547+00', '2026-12-31 13:39:42.715697+00', 'voted', 7, 4, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 1, "of": 6, "yes": 5, "base": "decided", "hall": {"cast": 7, "blank": 0, "tally": [5, 1, 1], "voters": 7}, "need": [1, 2], "tied": false, "blank": 0, "tally": [5, 1, 1], "needed": 4, "winner": null, "abstain": 1, "atLeast": false, "carried": true, "minimum": null, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 15, NULL, NULL, NULL, NULL, false, '{"text": "Up to 1,500 euros are spent on a party.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [5, 1, 1], "papers": 7}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'Up to 1,500 euros are spent on a party.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(14, 4, 'Name', '{Club,Society}', -2000000010, '2026-12-31 13:39:43.180337+00', '2026-12-31 13:44:43.180337+00', '2026-12-31 13:39:43.272524+00', 'voted', 7, 6, 'choice', 'hidden', NULL, NULL, NULL, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 2, "of": 7, "yes": 5, "base": null, "hall": {"cast": 7, "blank": 0, "tally": [2, 5], "voters": 7}, "need": null, "tied": false, "blank": 0, "tally": [2, 5], "needed": 5, "winner": 1, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 5, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [2, 5], "papers": 7}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"We are a club.","We are a society."}', '{6,7}', NULL, NULL, NULL, NULL, NULL, NULL),
	(20, 4, 'Budget', '{Yes,No,Abstain}', -2000000010, '2026-12-31 13:39:44.14832+00', '2026-12-31 13:44:44.14832+00', '2026-12-31 13:39:44.191424+00', 'voted', 7, 12, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 0, "of": 0, "yes": 0, "base": null, "need": null, "tied": false, "blank": 0, "tally": [null, null, null], "needed": 0, "winner": null, "abstain": 0, "atLeast": false, "carried": false, "minimum": null, "declared": {"result": "rejected"}, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 14, NULL, NULL, NULL, NULL, false, '{"text": "The seniors get 900 euros.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'declared', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'The seniors get 900 euros.', NULL, NULL, '{"result": "rejected"}', NULL, NULL, NULL, NULL, NULL),
	(6, 3, 'Paint the shed?', '{Yes,No,Abstain}', 1, '2026-12-31 13:39:34.999235+00', '2026-12-31 13:39:35.772748+00', '2026-12-31 13:39:35.772748+00', 'time', 7, 1, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 1, "of": 3, "yes": 2, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [2, 1, 0], "needed": 2, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 7, "notVoted": 4, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": []}', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(7, 3, 'Warden', '{Pia,Quin}', 1, '2026-12-31 13:39:34.999235+00', '2026-12-31 13:39:35.772748+00', '2026-12-31 13:39:35.772748+00', 'time', 7, 2, 'election', 'hidden', NULL, NULL, NULL, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 0, "of": 3, "yes": 3, "base": null, "need": null, "tied": false, "blank": 0, "tally": [3, 0], "needed": 0, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "election": {"drawn": [], "counts": [{"no": 0, "of": 3, "yes": 3, "needed": 1}, {"no": 0, "of": 3, "yes": 0, "needed": 1}], "runOff": [], "elected": [0]}, "electors": 7, "notVoted": 4, "tiebreak": null}', NULL, 2, '{"seats": 1, "method": "limited"}', NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": []}', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(8, 3, 'Cox', '{Pia,Rae}', 1, '2026-12-31 13:39:34.999235+00', '2026-12-31 13:39:35.772748+00', '2026-12-31 13:39:35.772748+00', 'time', 7, 3, 'election', 'hidden', NULL, NULL, NULL, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 0, "of": 3, "yes": 3, "base": null, "need": null, "tied": false, "blank": 0, "tally": [3, 2], "needed": 0, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "election": {"drawn": [], "counts": [{"no": 0, "of": 3, "yes": 3, "needed": 1}, {"no": 0, "of": 3, "yes": 2, "needed": 1}], "runOff": [], "elected": [0]}, "electors": 7, "notVoted": 4, "tiebreak": null}', NULL, 3, '{"seats": 1, "method": "approval"}', NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": []}', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9, 4, 'Clause 1', '{Yes,No,Abstain}', -2000000010, '2026-12-31 13:39:41.662458+00', '2026-12-31 13:44:41.662458+00', '2026-12-31 13:39:41.851379+00', 'voted', 7, 1, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 1, "of": 7, "yes": 6, "base": "decided", "hall": {"cast": 7, "blank": 0, "tally": [6, 1, 0], "voters": 7}, "need": [1, 2], "tied": false, "blank": 0, "tally": [6, 1, 0], "needed": 4, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 2, NULL, NULL, NULL, NULL, false, '{"text": "Members pay yearly.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [6, 1, 0], "papers": 7}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'Members pay yearly.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(11, 4, 'Statutes', '{Yes,No,Abstain}', -2000000010, '2026-12-31 13:39:42.211833+00', '2026-12-31 13:44:42.211833+00', '2026-12-31 13:39:42.288749+00', 'voted', 7, 3, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}', NULL, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 3, "of": 7, "yes": 4, "base": "decided", "hall": {"cast": 7, "blank": 0, "tally": [4, 3, 0], "voters": 7}, "need": [2, 3], "tied": false, "blank": 0, "tally": [4, 3, 0], "needed": 5, "winner": null, "abstain": 0, "atLeast": true, "carried": false, "minimum": null, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "The statutes are replaced.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [4, 3, 0], "papers": 7}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'The statutes are replaced.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(15, 4, 'Membership application of Kim Lark', '{Yes,No,Abstain}', -2000000010, '2026-12-31 13:39:43.408869+00', '2026-12-31 13:44:43.408869+00', '2026-12-31 13:39:43.448352+00', 'voted', 7, 7, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 0, "of": 0, "yes": 0, "base": null, "need": null, "tied": false, "blank": 0, "tally": [null, null, null], "needed": 0, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "declared": {"words": "unanimously", "result": "carried"}, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 8, NULL, NULL, NULL, NULL, false, '{"text": "The application is refused.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'declared', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'The application is refused.', NULL, NULL, '{"words": "unanimously", "result": "carried"}', '2026-12-31 13:39:43.525173+00', NULL, NULL, NULL, NULL),
	(17, 4, 'Gate, once more', '{Yes,No,Abstain}', -2000000010, '2026-12-31 13:39:43.716463+00', '2026-12-31 13:44:43.716463+00', '2026-12-31 13:39:43.809981+00', 'voted', 7, 9, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', 16, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 2, "of": 7, "yes": 5, "base": "decided", "hall": {"cast": 7, "blank": 0, "tally": [5, 2, 0], "voters": 7}, "need": [1, 2], "tied": false, "blank": 0, "tally": [5, 2, 0], "needed": 4, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 9, NULL, NULL, NULL, NULL, false, '{"text": "The gate is locked at night.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [5, 2, 0], "papers": 7}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'The gate is locked at night.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(13, 4, 'Party', '{Yes,No,Abstain}', -2000000010, '2026-12-31 13:39:42.911892+00', '2026-12-31 13:44:42.911892+00', '2026-12-31 13:39:43.04289+00', 'voted', 7, 5, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 1, "of": 7, "yes": 6, "base": "decided", "hall": {"cast": 7, "blank": 0, "tally": [6, 1, 0], "voters": 7}, "need": [1, 2], "tied": false, "blank": 0, "tally": [6, 1, 0], "needed": 4, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 4, NULL, NULL, NULL, NULL, false, '{"text": "Up to 1,500 euros are spent on a party.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [6, 1, 0], "papers": 7}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'Up to 1,500 euros are spent on a party.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(18, 4, 'Hens', '{Yes,No,Abstain}', -2000000010, '2026-12-31 13:39:43.870965+00', '2026-12-31 13:44:43.870965+00', '2026-12-31 13:39:43.905629+00', 'aborted', 7, 10, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', NULL, NULL, 10, NULL, NULL, NULL, NULL, false, '{"text": "Hens are allowed.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'Hens are allowed.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(16, 4, 'Gate', '{Yes,No,Abstain}', -2000000010, '2026-12-31 13:39:43.575725+00', '2026-12-31 13:44:43.575725+00', '2026-12-31 13:39:43.668729+00', 'voted', 7, 8, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 4, "of": 7, "yes": 3, "base": "decided", "hall": {"cast": 7, "blank": 0, "tally": [3, 4, 0], "voters": 7}, "need": [1, 2], "tied": false, "blank": 0, "tally": [3, 4, 0], "needed": 4, "winner": null, "abstain": 0, "atLeast": false, "carried": false, "minimum": null, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 9, NULL, NULL, NULL, NULL, false, '{"text": "The gate is locked at night.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [3, 4, 0], "papers": 7}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'The gate is locked at night.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(22, 5, 'Fee', '{Yes,No,Abstain}', -2000000010, '2027-01-01 21:13:04.136419+00', '2027-01-01 21:18:04.136419+00', '2027-01-01 21:13:04.279722+00', 'voted', 4, 2, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 3, "of": 4, "yes": 1, "base": "decided", "hall": {"cast": 4, "blank": 0, "tally": [1, 3, 0], "voters": 4}, "need": [1, 2], "tied": false, "blank": 0, "tally": [1, 3, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": false, "minimum": null, "electors": 4, "notVoted": 0, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "The fee is 50.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [1, 3, 0], "papers": 4}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'The fee is 50.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(21, 5, 'Lower fee', '{Yes,No,Abstain}', -2000000010, '2027-01-01 21:13:03.771993+00', '2027-01-01 21:18:03.771993+00', '2027-01-01 21:13:03.934659+00', 'voted', 4, 1, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 1, "of": 4, "yes": 3, "base": "decided", "hall": {"cast": 4, "blank": 0, "tally": [3, 1, 0], "voters": 4}, "need": [1, 2], "tied": false, "blank": 0, "tally": [3, 1, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 4, "notVoted": 0, "tiebreak": null}', NULL, 2, NULL, NULL, NULL, NULL, false, '{"text": "The fee is 40.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [3, 1, 0], "papers": 4}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'The fee is 40.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(23, 6, 'Both?', '{Yes,No,Abstain}', -2000000010, '2027-01-01 21:13:07.962396+00', '2027-01-01 21:18:07.962396+00', '2027-01-01 21:13:08.143905+00', 'voted', 4, 1, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 1, "of": 4, "yes": 3, "base": "decided", "hall": {"cast": 4, "blank": 0, "tally": [3, 1, 0], "voters": 4}, "need": [1, 2], "tied": false, "blank": 0, "tally": [3, 1, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 4, "notVoted": 0, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "The fee is 50.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [3, 1, 0], "papers": 4}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, '1.1 Lower fee: The fee is 40.
1.2 Day: It is due in May.', NULL, '{2,3}', NULL, NULL, NULL, NULL, NULL, NULL),
	(31, 10, 'Lower fee', '{Yes,No,Abstain}', -2000000010, '2027-01-01 21:13:22.720666+00', '2027-01-01 21:18:22.720666+00', '2027-01-01 21:13:22.825794+00', 'voted', 4, 1, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 1, "of": 4, "yes": 3, "base": "decided", "hall": {"cast": 4, "blank": 0, "tally": [3, 1, 0], "voters": 4}, "need": [1, 2], "tied": false, "blank": 0, "tally": [3, 1, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 4, "notVoted": 0, "tiebreak": null}', NULL, 2, NULL, NULL, NULL, NULL, false, '{"text": "The fee is 40.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [3, 1, 0], "papers": 4}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'The fee is 40.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(34, 11, 'Lower fee', '{Yes,No,Abstain}', -2000000010, '2027-01-01 21:13:26.63187+00', '2027-01-01 21:18:26.63187+00', '2027-01-01 21:13:26.727859+00', 'voted', 4, 1, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 1, "of": 4, "yes": 3, "base": "decided", "hall": {"cast": 4, "blank": 0, "tally": [3, 1, 0], "voters": 4}, "need": [1, 2], "tied": false, "blank": 0, "tally": [3, 1, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 4, "notVoted": 0, "tiebreak": null}', NULL, 2, NULL, NULL, NULL, NULL, false, '{"text": "The fee is 40.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [3, 1, 0], "papers": 4}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'The fee is 40.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(24, 6, 'Fee', '{Yes,No,Abstain}', -2000000010, '2027-01-01 21:13:08.228124+00', '2027-01-01 21:18:08.228124+00', '2027-01-01 21:13:08.326853+00', 'voted', 4, 2, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 3, "of": 4, "yes": 1, "base": "decided", "hall": {"cast": 4, "blank": 0, "tally": [1, 3, 0], "voters": 4}, "need": [1, 2], "tied": false, "blank": 0, "tally": [1, 3, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": false, "minimum": null, "electors": 4, "notVoted": 0, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "The fee is 50.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [1, 3, 0], "papers": 4}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'The fee is 50.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(27, 8, 'Lower fee', '{Yes,No,Abstain}', -2000000010, '2027-01-01 21:13:15.146983+00', '2027-01-01 21:18:15.146983+00', '2027-01-01 21:13:15.261846+00', 'voted', 4, 1, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 1, "of": 4, "yes": 3, "base": "decided", "hall": {"cast": 4, "blank": 0, "tally": [3, 1, 0], "voters": 4}, "need": [1, 2], "tied": false, "blank": 0, "tally": [3, 1, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 4, "notVoted": 0, "tiebreak": null}', NULL, 2, NULL, NULL, NULL, NULL, false, '{"text": "The fee is 40.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [3, 1, 0], "papers": 4}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'The fee is 40.', NULL, NULL, NULL, NULL, NULL, 'clause', '[{"id": 2, "title": "Lower fee", "headings": ["Fee"]}]', NULL),
	(25, 7, 'Lower fee', '{Yes,No,Abstain}', -2000000010, '2027-01-01 21:13:11.717016+00', '2027-01-01 21:18:11.717016+00', '2027-01-01 21:13:11.851615+00', 'voted', 4, 1, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 1, "of": 4, "yes": 3, "base": "decided", "hall": {"cast": 4, "blank": 0, "tally": [3, 1, 0], "voters": 4}, "need": [1, 2], "tied": false, "blank": 0, "tally": [3, 1, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 4, "notVoted": 0, "tiebreak": null}', NULL, 2, NULL, NULL, NULL, NULL, false, '{"text": "The fee is 40.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [3, 1, 0], "papers": 4}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'The fee is 40.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(26, 7, 'Fee', '{Yes,No,Abstain}', -2000000010, '2027-01-01 21:13:12.007365+00', '2027-01-01 21:18:12.007365+00', '2027-01-01 21:13:12.113919+00', 'voted', 4, 2, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 3, "of": 4, "yes": 1, "base": "decided", "hall": {"cast": 4, "blank": 0, "tally": [1, 3, 0], "voters": 4}, "need": [1, 2], "tied": false, "blank": 0, "tally": [1, 3, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": false, "minimum": null, "electors": 4, "notVoted": 0, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "The fee is 50.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [1, 3, 0], "papers": 4}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'The fee is 50.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(33, 10, 'Fee', '{Yes,No,Abstain}', -2000000010, '2027-01-01 21:13:23.188242+00', '2027-01-01 21:18:23.188242+00', '2027-01-01 21:13:23.272386+00', 'voted', 4, 3, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 3, "of": 4, "yes": 1, "base": "decided", "hall": {"cast": 4, "blank": 0, "tally": [1, 3, 0], "voters": 4}, "need": [1, 2], "tied": false, "blank": 0, "tally": [1, 3, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": false, "minimum": null, "electors": 4, "notVoted": 0, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "The fee is 50.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [1, 3, 0], "papers": 4}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'The fee is 50.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(28, 8, 'Fee', '{Yes,No,Abstain}', -2000000010, '2027-01-01 21:13:15.468396+00', '2027-01-01 21:18:15.468396+00', '2027-01-01 21:13:15.640335+00', 'voted', 4, 2, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 3, "of": 4, "yes": 1, "base": "decided", "hall": {"cast": 4, "blank": 0, "tally": [1, 3, 0], "voters": 4}, "need": [1, 2], "tied": false, "blank": 0, "tally": [1, 3, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": false, "minimum": null, "electors": 4, "notVoted": 0, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "The fee is 50.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [1, 3, 0], "papers": 4}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'The fee is 50.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(30, 9, 'Fee', '{Yes,No,Abstain}', -2000000010, '2027-01-01 21:13:19.569119+00', '2027-01-01 21:18:19.569119+00', '2027-01-01 21:13:19.64768+00', 'voted', 4, 2, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 3, "of": 4, "yes": 1, "base": "decided", "hall": {"cast": 4, "blank": 0, "tally": [1, 3, 0], "voters": 4}, "need": [1, 2], "tied": false, "blank": 0, "tally": [1, 3, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": false, "minimum": null, "electors": 4, "notVoted": 0, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "The fee is 50.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [1, 3, 0], "papers": 4}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'The fee is 50.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(29, 9, 'Lower fee', '{Yes,No,Abstain}', -2000000010, '2027-01-01 21:13:19.367109+00', '2027-01-01 21:18:19.367109+00', '2027-01-01 21:13:19.440213+00', 'voted', 4, 1, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 3, "of": 4, "yes": 1, "base": "decided", "hall": {"cast": 4, "blank": 0, "tally": [1, 3, 0], "voters": 4}, "need": [1, 2], "tied": false, "blank": 0, "tally": [1, 3, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": false, "minimum": null, "electors": 4, "notVoted": 0, "tiebreak": null}', NULL, 2, NULL, NULL, NULL, NULL, false, '{"text": "The fee is 40.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [1, 3, 0], "papers": 4}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'The fee is 40.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(32, 10, 'The fee is 40.', '{Yes,No,Abstain}', -2000000010, '2027-01-01 21:13:22.90682+00', '2027-01-01 21:18:22.90682+00', '2027-01-01 21:13:23.041338+00', 'voted', 4, 2, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 3, "of": 4, "yes": 1, "base": "decided", "hall": {"cast": 4, "blank": 0, "tally": [1, 3, 0], "voters": 4}, "need": [1, 2], "tied": false, "blank": 0, "tally": [1, 3, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": false, "minimum": null, "electors": 4, "notVoted": 0, "tiebreak": null}', NULL, 2, NULL, NULL, NULL, NULL, false, '{"text": "The fee is 40.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [1, 3, 0], "papers": 4}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'The fee is 40.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(35, 11, 'Fee', '{Yes,No,Abstain}', -2000000010, '2027-01-01 21:13:26.832077+00', '2027-01-01 21:18:26.832077+00', '2027-01-01 21:13:26.962989+00', 'voted', 4, 2, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 1, "of": 4, "yes": 3, "base": "decided", "hall": {"cast": 4, "blank": 0, "tally": [3, 1, 0], "voters": 4}, "need": [1, 2], "tied": false, "blank": 0, "tally": [3, 1, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 4, "notVoted": 0, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "The fee is 50.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [3, 1, 0], "papers": 4}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'The fee is 50.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


--
-- Data for Name: post; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: postal_count; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: postal_slip; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: presence; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: presence_cutoff; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: presence_event; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: presence_link; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: presence_node; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: presence_posted; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: presence_reader; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: presence_session; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: provider; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: published_result; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.published_result VALUES
	(1, 'c589-f295-b6d1-1694-cdfd-84dd-689b-4855', true),
	(2, '061c-cc8a-d1c2-8e52-1698-5b8c-8f62-dbb8', true),
	(3, 'af5f-2949-5d9f-08a0-da0a-5e90-64e7-3594', true),
	(4, '4d4a-f804-5817-d455-ec03-10ae-4f87-2904', true);


--
-- Data for Name: reading_pass; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.reading_pass VALUES
	('567f63033689b5188af197d49965f33382b8b181ebc258836cca486bb17b8c63', 2, 'fe74bfaf1de4420c3310f245ff9b8f5c379d590b8f49a156f6af5ecfd9e66499', true, NULL, false),
	('817f2ce1c9b144d444695ed1683bb41733a297a952b0ddfce62a6a2f4fa0aecc', 3, 'fe74bfaf1de4420c3310f245ff9b8f5c379d590b8f49a156f6af5ecfd9e66499', true, NULL, false),
	('b1043fe6f218b630e6cc9f8024c7aa166362214b11497b2082ad98818590bb7d', 4, 'fe74bfaf1de4420c3310f245ff9b8f5c379d590b8f49a156f6af5ecfd9e66499', true, -2000000010, false),
	('4c498de0f2949279ea6f0320e069d810caebd0322599e1d6d8d3a8890cc9081f', 5, '5431d67c70fbff1d45862045aef43b5924c0eb6eb0eb6d535947b19db0bdb293', true, -2000000010, false),
	('47c12a25981a76cbb22648ba627e60feb0dde07f127ca2602fd2ab5cc8c11451', 5, '5431d67c70fbff1d45862045aef43b5924c0eb6eb0eb6d535947b19db0bdb293', true, NULL, false),
	('d8bac3da8715b67872f0ca945be0b37e4343613a75538227e7bbc3dbeb0f900b', 5, '5431d67c70fbff1d45862045aef43b5924c0eb6eb0eb6d535947b19db0bdb293', true, NULL, false),
	('edc61843f2506f14b9d93ec6804d0751feaa65d958671122c85c625bc519869e', 6, '5431d67c70fbff1d45862045aef43b5924c0eb6eb0eb6d535947b19db0bdb293', true, -2000000010, false),
	('53ccbbbbce03b6745c44cc441f06ca41f26e7f6d259ca2f2961b133d1a2ae6dd', 6, '5431d67c70fbff1d45862045aef43b5924c0eb6eb0eb6d535947b19db0bdb293', true, NULL, false),
	('d72154b598093e181d0d0662e5a9a959994faaad7d62e6fe51f6f5e8429169b5', 6, '5431d67c70fbff1d45862045aef43b5924c0eb6eb0eb6d535947b19db0bdb293', true, NULL, false),
	('114187c959818bf22cb54242ac1437028e3066d20df5b4e0bc43428888da4283', 7, '5431d67c70fbff1d45862045aef43b5924c0eb6eb0eb6d535947b19db0bdb293', true, -2000000010, false),
	('8662b5b8f1b38c24d5e634dc19ea4e329e85876914b1462b6a243c18e2e32071', 7, '5431d67c70fbff1d45862045aef43b5924c0eb6eb0eb6d535947b19db0bdb293', true, NULL, false),
	('1567aae15c9be7ca2bbe4d9531d89f8ede9e399b397d02bce81224729abc5694', 7, '5431d67c70fbff1d45862045aef43b5924c0eb6eb0eb6d535947b19db0bdb293', true, NULL, false),
	('f194f82b65f4e4446ba2b981788aeff6d6229a96993d2a725db9234a474bc713', 8, '5431d67c70fbff1d45862045aef43b5924c0eb6eb0eb6d535947b19db0bdb293', true, -2000000010, false),
	('96e1bab663abf216abd7181f3adbbe66ff3a5b4c88ddeacb0c3d3254aeb89dfc', 8, '5431d67c70fbff1d45862045aef43b5924c0eb6eb0eb6d535947b19db0bdb293', true, NULL, false),
	('573313aa11d699d8e8f7e27c520557f722848e0ceb785ddc9ec1bda8e685bc4c', 8, '5431d67c70fbff1d45862045aef43b5924c0eb6eb0eb6d535947b19db0bdb293', true, NULL, false),
	('54520c4db247206810899e0a4755acc1e7232952d659212c50f6b9d2f180b7c0', 9, '5431d67c70fbff1d45862045aef43b5924c0eb6eb0eb6d535947b19db0bdb293', true, -2000000010, false),
	('4d743d2a8f33aa134f5f3b7d07fd915b9d7717f1922bebce4c9c166daadfd4f8', 9, '5431d67c70fbff1d45862045aef43b5924c0eb6eb0eb6d535947b19db0bdb293', true, NULL, false),
	('601ddaf9f7325ef38193258c720e489e7688022ea3435a00c0b606c1640b7cda', 9, '5431d67c70fbff1d45862045aef43b5924c0eb6eb0eb6d535947b19db0bdb293', true, NULL, false),
	('e0b771fe23ba9830247f7cb48b10177c1c6cfcfac3d852dd64bc5bcc3df802bd', 10, '5431d67c70fbff1d45862045aef43b5924c0eb6eb0eb6d535947b19db0bdb293', true, -2000000010, false),
	('0057b08c7daa284f08602ff5a2660aebe14d24fd469a92b4c186c619ea484e60', 10, '5431d67c70fbff1d45862045aef43b5924c0eb6eb0eb6d535947b19db0bdb293', true, NULL, false),
	('0dfb79786b9e98c98f643f5511456c991b451ab5e761fd939100e58a5dc3f9fc', 10, '5431d67c70fbff1d45862045aef43b5924c0eb6eb0eb6d535947b19db0bdb293', true, NULL, false),
	('5004f85b9c6057c08bcaa7e4a0e5cc7374a5c2966349f7088e1cb4c895fa3963', 11, '5431d67c70fbff1d45862045aef43b5924c0eb6eb0eb6d535947b19db0bdb293', true, -2000000010, false),
	('ed607ba827b79a5f422507c6ac62aa1563e0becbb6b78ae8dfe4b1552095bb54', 11, '5431d67c70fbff1d45862045aef43b5924c0eb6eb0eb6d535947b19db0bdb293', true, NULL, false),
	('c308e563363aa71b2b92cec9b66d12c01671b4774c2e9f3acd6cbaa793d6b665', 11, '5431d67c70fbff1d45862045aef43b5924c0eb6eb0eb6d535947b19db0bdb293', true, NULL, false);


--
-- Data for Name: reminded; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: request; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: restore; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: roll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.roll VALUES
	(1, 1, 'Ada Berg', false, NULL, NULL, 1.000000, false, false),
	(1, 2, 'Bo Lind', false, NULL, NULL, 1.000000, false, false),
	(1, 3, 'Cy Holm', false, NULL, NULL, 1.000000, false, false),
	(1, 4, 'Di Nash', false, NULL, NULL, 1.000000, false, false),
	(1, 6, 'Fay Gill', false, NULL, NULL, 1.000000, false, false),
	(1, 7, 'Gus Ek', false, NULL, NULL, 1.000000, false, false),
	(1, 5, 'Ed Olsen', true, 'Ed has resigned', 1, 1.000000, false, false),
	(2, 1, 'Ada Berg', false, NULL, NULL, 1.000000, false, false),
	(2, 2, 'Bo Lind', false, NULL, NULL, 1.000000, false, false),
	(2, 3, 'Cy Holm', false, NULL, NULL, 1.000000, false, false),
	(2, 4, 'Di Nash', false, NULL, NULL, 1.000000, false, false),
	(2, 5, 'Ed Olsen', false, NULL, NULL, 1.000000, false, false),
	(2, 6, 'Fay Gill', false, NULL, NULL, 1.000000, false, false),
	(2, 7, 'Gus Ek', true, 'Two years of fees unpaid', 0, 1.000000, false, false),
	(3, 1, 'Ada Berg', false, NULL, NULL, 1.000000, false, false),
	(3, 2, 'Bo Lind', false, NULL, NULL, 1.000000, false, false),
	(3, 3, 'Cy Holm', false, NULL, NULL, 1.000000, false, false),
	(3, 4, 'Di Nash', false, NULL, NULL, 1.000000, false, false),
	(3, 5, 'Ed Olsen', false, NULL, NULL, 1.000000, false, false),
	(3, 6, 'Fay Gill', false, NULL, NULL, 1.000000, false, false),
	(3, 7, 'Gus Ek', false, NULL, NULL, 1.000000, false, false),
	(4, 1, 'Ada Berg', false, NULL, NULL, 1.000000, false, false),
	(4, 2, 'Bo Lind', false, NULL, NULL, 1.000000, false, false),
	(4, 3, 'Cy Holm', false, NULL, NULL, 1.000000, false, false),
	(4, 4, 'Di Nash', false, NULL, NULL, 1.000000, false, false),
	(4, 5, 'Ed Olsen', false, NULL, NULL, 1.000000, false, false),
	(4, 6, 'Fay Gill', false, NULL, NULL, 1.000000, false, false),
	(4, 7, 'Gus Ek', false, NULL, NULL, 1.000000, false, false),
	(5, 1, 'Ada Berg', false, NULL, NULL, 1.000000, false, false),
	(5, 2, 'Bo Lind', false, NULL, NULL, 1.000000, false, false),
	(5, 3, 'Cy Holm', false, NULL, NULL, 1.000000, false, false),
	(5, 4, 'Di Nash', false, NULL, NULL, 1.000000, false, false),
	(5, 5, 'Ed Olsen', false, NULL, NULL, 1.000000, false, false),
	(5, 6, 'Fay Gill', false, NULL, NULL, 1.000000, false, false),
	(5, 7, 'Gus Ek', false, NULL, NULL, 1.000000, false, false),
	(6, 1, 'Ada Berg', false, NULL, NULL, 1.000000, false, false),
	(6, 2, 'Bo Lind', false, NULL, NULL, 1.000000, false, false),
	(6, 3, 'Cy Holm', false, NULL, NULL, 1.000000, false, false),
	(6, 4, 'Di Nash', false, NULL, NULL, 1.000000, false, false),
	(6, 5, 'Ed Olsen', false, NULL, NULL, 1.000000, false, false),
	(6, 6, 'Fay Gill', false, NULL, NULL, 1.000000, false, false),
	(6, 7, 'Gus Ek', false, NULL, NULL, 1.000000, false, false),
	(7, 1, 'Ada Berg', false, NULL, NULL, 1.000000, false, false),
	(7, 2, 'Bo Lind', false, NULL, NULL, 1.000000, false, false),
	(7, 3, 'Cy Holm', false, NULL, NULL, 1.000000, false, false),
	(7, 4, 'Di Nash', false, NULL, NULL, 1.000000, false, false),
	(7, 5, 'Ed Olsen', false, NULL, NULL, 1.000000, false, false),
	(7, 6, 'Fay Gill', false, NULL, NULL, 1.000000, false, false),
	(7, 7, 'Gus Ek', false, NULL, NULL, 1.000000, false, false),
	(8, 1, 'Ada Berg', false, NULL, NULL, 1.000000, false, false),
	(8, 2, 'Bo Lind', false, NULL, NULL, 1.000000, false, false),
	(8, 3, 'Cy Holm', false, NULL, NULL, 1.000000, false, false),
	(8, 4, 'Di Nash', false, NULL, NULL, 1.000000, false, false),
	(8, 5, 'Ed Olsen', false, NULL, NULL, 1.000000, false, false),
	(8, 6, 'Fay Gill', false, NULL, NULL, 1.000000, false, false),
	(8, 7, 'Gus Ek', false, NULL, NULL, 1.000000, false, false),
	(9, 1, 'Ada Berg', false, NULL, NULL, 1.000000, false, false),
	(9, 2, 'Bo Lind', false, NULL, NULL, 1.000000, false, false),
	(9, 3, 'Cy Holm', false, NULL, NULL, 1.000000, false, false),
	(9, 4, 'Di Nash', false, NULL, NULL, 1.000000, false, false),
	(9, 5, 'Ed Olsen', false, NULL, NULL, 1.000000, false, false),
	(9, 6, 'Fay Gill', false, NULL, NULL, 1.000000, false, false),
	(9, 7, 'Gus Ek', false, NULL, NULL, 1.000000, false, false),
	(10, 1, 'Ada Berg', false, NULL, NULL, 1.000000, false, false),
	(10, 2, 'Bo Lind', false, NULL, NULL, 1.000000, false, false),
	(10, 3, 'Cy Holm', false, NULL, NULL, 1.000000, false, false),
	(10, 4, 'Di Nash', false, NULL, NULL, 1.000000, false, false),
	(10, 5, 'Ed Olsen', false, NULL, NULL, 1.000000, false, false),
	(10, 6, 'Fay Gill', false, NULL, NULL, 1.000000, false, false),
	(10, 7, 'Gus Ek', false, NULL, NULL, 1.000000, false, false),
	(11, 1, 'Ada Berg', false, NULL, NULL, 1.000000, false, false),
	(11, 2, 'Bo Lind', false, NULL, NULL, 1.000000, false, false),
	(11, 3, 'Cy Holm', false, NULL, NULL, 1.000000, false, false),
	(11, 4, 'Di Nash', false, NULL, NULL, 1.000000, false, false),
	(11, 5, 'Ed Olsen', false, NULL, NULL, 1.000000, false, false),
	(11, 6, 'Fay Gill', false, NULL, NULL, 1.000000, false, false),
	(11, 7, 'Gus Ek', false, NULL, NULL, 1.000000, false, false);


--
-- Data for Name: roll_change; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.roll_change OVERRIDING SYSTEM VALUE VALUES
	(1, 1, 5, false, 'Ed has resigned', '2026-12-31 13:39:23.857308+00'),
	(2, 2, 7, false, 'Two years of fees unpaid', '2026-12-31 13:39:28.602982+00');


--
-- Data for Name: room; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: seal; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.seal VALUES
	(1, 8, '2026-12-31 13:39:21.035471+00', '\x4876d6932cadaf2d4f0973e763feff6421772d406b2053eee783974eafbea58f', NULL),
	(1, 9, '2026-12-31 13:39:21.035472+00', '\x5405fad5f6940c21326fd4403d78933b1e482fc2791e5fdf01bbbde8b173b217', NULL),
	(1, 13, '2026-12-31 13:39:21.234322+00', '\xdb6391b7cfb8acb6bfbace6a9e352dac720a959699089d321169bc0f88fe0e0d', NULL),
	(1, 33, '2026-12-31 13:39:21.884116+00', '\xce982ac9cc3bfa17f744bf560b0fcabbaf4b44c616ccea5ee5936de6e141a0d2', NULL),
	(1, 54, '2026-12-31 13:39:22.509857+00', '\x377818e5e913111f792b0609ef41bdab70aff1cd0c295759f29c8bdc54ae006f', NULL),
	(1, 57, '2026-12-31 13:39:23.75982+00', '\x033ec51b3b7c14ad473239f163c1eb9a1bfe247aa9d741eaf123c921463cd5d1', NULL),
	(1, 76, '2026-12-31 13:39:24.064204+00', '\x4fe69a93655bdca7e280e52aeb22d92bb96545a61ccf4ad51a7de9b7731d81be', NULL),
	(1, 79, '2026-12-31 13:39:24.130199+00', '\xc589f295b6d11694cdfd84dd689b485590d7713817d0d8ae36471249d12009f4', NULL),
	(2, 83, '2026-12-31 13:39:27.572725+00', '\x6d355a86aeeaa2739233ddb9f7dcaa0d1a8c84cebef6001e4b80c693429a95ec', NULL),
	(2, 85, '2026-12-31 13:39:27.572727+00', '\x6a8e8d89a6d7ac57ab48fd3602cde6b41fa641a5f2cdce6f3ec30264395c70f6', NULL),
	(2, 115, '2026-12-31 13:39:32.526289+00', '\x061ccc8ad1c28e5216985b8c8f62dbb87ddfc1c4b520d314405d5c87c70d3038', NULL),
	(3, 116, '2026-12-31 13:39:34.999236+00', '\x1fd0782e5fd1fadaa14d27fdaf72d33b98466587308cefeff318b371d898f860', NULL),
	(3, 118, '2026-12-31 13:39:34.999238+00', '\x6d6d1a5323a2cfeb33ccce50b06ed79b03184ffb169124d9338b46f7f01d3560', NULL),
	(3, 154, '2026-12-31 13:39:37.184479+00', '\xaf5f29495d9f08a0da0a5e9064e73594d512ca08a5b8909511f133c3540275ec', NULL),
	(4, 163, '2026-12-31 13:39:41.490966+00', '\xec391cb3589dc6bd4bd598fc92e27aca33f2c660ed6e8fc95dd536ba0dcfd5ff', NULL),
	(4, 164, '2026-12-31 13:39:41.490967+00', '\xc38b29148381a7fa92011565744f7171e7b91883a4770c49b404b11933b84b96', NULL),
	(4, 181, '2026-12-31 13:39:41.851385+00', '\x0d19b47a68c26815b5821acac467c7d36d9a2078887febfb30345b7d9adf9483', NULL),
	(4, 196, '2026-12-31 13:39:42.041322+00', '\x6cd37e6a3fe9dde44c40e57a5f7067dafd54733778ad96c39ca847778491ff21', NULL),
	(4, 211, '2026-12-31 13:39:42.288755+00', '\xe6c1fa5f5ea56f10d3e4085c88855c03963e67a0f698ed56c0fb5a5d4583e2c0', NULL),
	(4, 227, '2026-12-31 13:39:42.715703+00', '\x0e9a3241ac9ee7083f497fb26942fe29819e7b66e4548a6d3dffc9fd061f0cba', NULL),
	(4, 243, '2026-12-31 13:39:43.042896+00', '\x0156d10b7c62a969690bd83a041848a2e2266a51778824283773cd91ea376edb', NULL),
	(4, 260, '2026-12-31 13:39:43.272529+00', '\x75c6b69ac98d6da5379586316c62ad9075de19ea1e3ccbd21d537f0e7a837c37', NULL),
	(4, 271, '2026-12-31 13:39:43.448355+00', '\x303025f46051e477bf059f5006e9cf1edcb271d3bddb25e2a49ed32944ec80ba', NULL),
	(4, 286, '2026-12-31 13:39:43.668735+00', '\x524e85a77fe92c05efc8fb0220de51bc7b630b9f2d57a715a0a3ea135d88e2aa', NULL),
	(4, 300, '2026-12-31 13:39:43.809987+00', '\x0c98869994b31d3386bc4e491d33d9a632cdb88e220899460caf0b8b97a3fdb3', NULL),
	(4, 318, '2026-12-31 13:39:44.074042+00', '\x2afb2d98cc7499810e855ee6ba9db4d02cf50cd23d2f485f28b06e498712d437', NULL),
	(4, 328, '2026-12-31 13:39:44.191426+00', '\xffbad4342c57d6dadad464affd8e820643dcba21e83894fde4cf32f0dbfcedeb', NULL),
	(4, 331, '2026-12-31 13:39:44.239033+00', '\x4d4af8045817d455ec0310ae4f872904282e7d9402826af3dfcbe345141246e9', NULL),
	(5, 340, '2027-01-01 21:13:03.429508+00', '\x844e16aa07313d6e1ad81f0b2d932b16cc7f216be719909bfff39a8b86102e9b', NULL),
	(5, 341, '2027-01-01 21:13:03.429509+00', '\xd1822395ab4a9a39e98c74dba05a7cfc04774f434bb135c2c6cfa3e5d725d1d8', NULL),
	(5, 344, '2027-01-01 21:13:03.655759+00', '\x7ccfaaecebe1c228b577c3f36434abe8885aff1a1cecb6c55fa2f66bf86c3f92', NULL),
	(5, 358, '2027-01-01 21:13:03.934665+00', '\x034b300385d348e126f4dcc3c42dff9380c2f3ee1dc84bd213fe897a01d9be0e', NULL),
	(5, 373, '2027-01-01 21:13:04.279728+00', '\xda9556b5a5be39c31d732821f7ca7b1fea43148b5947bd2e9841445b02e09ca6', NULL),
	(5, 376, '2027-01-01 21:13:04.354343+00', '\xba53c485ce231cce9e17dd5003813a7aacd96dd0cdd59bcc785ee64b0c7a5ec9', NULL),
	(6, 385, '2027-01-01 21:13:07.632479+00', '\x5bcb1b961e8a771f164f2ba6dc832feb940b10cfbb2214886698bc8fa1061327', NULL),
	(6, 386, '2027-01-01 21:13:07.63248+00', '\xda581912e991174fa341c7a9471648558a2e308f9d111cdc6d7df0cac44b63c0', NULL),
	(6, 404, '2027-01-01 21:13:08.143911+00', '\x6272fa8ffed3f87b26e1fa671a893a3254014a773ea8410f009133c5932c2da0', NULL),
	(6, 417, '2027-01-01 21:13:08.326859+00', '\xe3708e6cb2733979478a6a8898753e3a6cf00e415bf9ac1000572ee6b0790a45', NULL),
	(6, 420, '2027-01-01 21:13:08.408499+00', '\xa4cbbcea27cc32beaafbec9e17965d376181ec92e65aa9db9402609603dc0314', NULL),
	(7, 429, '2027-01-01 21:13:11.364976+00', '\xa5a4d00cbc46f7b51448fe62fbbc9439510c5c1641b51a1921a9939782b4609f', NULL),
	(7, 430, '2027-01-01 21:13:11.364977+00', '\xe2478443e8b2518d8b363ae827d2d14e0d168db92db2a56e0d7f894205366284', NULL),
	(7, 433, '2027-01-01 21:13:11.571841+00', '\xc22cf249c06b68363305c705bb05f3e51183ab6c445821a337cc511da1f38767', NULL),
	(7, 447, '2027-01-01 21:13:11.851621+00', '\x0e93ae4b81c4f0edba3a56af87c0ccaca1022c8153b18f5888b2b75bf2fb8fee', NULL),
	(7, 462, '2027-01-01 21:13:12.113925+00', '\x9d99f1092f2bb2e25cee4480012769bc2b2e0e033e578b3766b8d38151d85455', NULL),
	(7, 465, '2027-01-01 21:13:12.169766+00', '\x8d667367b1d7cc3e33550b337748b13dd0b27396c71cbc3807ec7bae9b53222f', NULL),
	(8, 474, '2027-01-01 21:13:14.776711+00', '\x5e012f575da84c5e72eb542d305afd550b3b5cd862ce1b024e012788dee32c8f', NULL),
	(8, 475, '2027-01-01 21:13:14.776712+00', '\x4eae65948122182f367735d6e6684111e1d528161e559104c8abf878fb820294', NULL),
	(8, 478, '2027-01-01 21:13:15.033752+00', '\x8199d89bbbe4943b96f6c24bf911b30f7d560e83c9cbcd6c271fc7766ff696b8', NULL),
	(8, 493, '2027-01-01 21:13:15.261852+00', '\x87fa49e69cafb7636f841329be05e528c7f1b24de038ddf8cc3a513a35064c82', NULL),
	(8, 508, '2027-01-01 21:13:15.640341+00', '\x4c8f516c1f838e00afb8cd18afecd6f23e6928de6352ea731d0dff2dd404034a', NULL),
	(8, 511, '2027-01-01 21:13:15.729845+00', '\xeb8f2ebb9a9b38890f59390ba32f75631fceeb140ef5c0e9d76fa6662b23bf6b', NULL),
	(9, 520, '2027-01-01 21:13:19.062781+00', '\xe0b846ca4c6984415acba20611ae7064428cfc51b0ebabe0f13bea78c7fbad8e', NULL),
	(9, 521, '2027-01-01 21:13:19.062782+00', '\x8fff9310c08c9a268e41f3895da4061a65ed4c25202452265e0c9b26a4ff5543', NULL),
	(9, 525, '2027-01-01 21:13:19.326641+00', '\xca5ad3b0d290f5e2da087355762135146bd0cefb7cc9a5dd58d8d450db828868', NULL),
	(9, 538, '2027-01-01 21:13:19.440219+00', '\x7f21848037ffd9c4b7947578979c19014ba096dcb20da19d961b1b227a0b485b', NULL),
	(9, 553, '2027-01-01 21:13:19.647686+00', '\xa4deaa3be25844fdecd765cb2f35fddc25e7d164b75570218cd3a43dff0d37c3', NULL),
	(9, 556, '2027-01-01 21:13:19.723946+00', '\x7afee2bd23929ac009c34b8115f838a345ad2d599adf085407dedd5d4f6c5ea3', NULL),
	(10, 565, '2027-01-01 21:13:22.445778+00', '\x9a0b6ce7870cf90296a8a88a2f47b9f116a0b63f736fa22d3254d69012430951', NULL),
	(10, 566, '2027-01-01 21:13:22.445779+00', '\x61a4982dd1c9b5999543ef00ced492c06e14810ac9c8c91d2a5ee4b4191f2f5f', NULL),
	(10, 569, '2027-01-01 21:13:22.615443+00', '\xb5e1127f30b2ded407504b2632be597fd7d9e57d81d73730556cbd23c195ee68', NULL),
	(10, 583, '2027-01-01 21:13:22.8258+00', '\x7355c95992d66c0fab0654be464bb94bd18b50ddd7bed443f94e3376b717b2b9', NULL),
	(10, 596, '2027-01-01 21:13:23.041344+00', '\xd6025ae56751844e7e5ac7f2758943fff7afc389e7787cb34f806ce38fa85d2c', NULL),
	(10, 611, '2027-01-01 21:13:23.272392+00', '\xb362450d95e4bc9a27884716e38779059a1bdf6e71019ceedeca414a4bf0b135', NULL),
	(10, 614, '2027-01-01 21:13:23.330576+00', '\xdb5fb86ad3f90390130af45bfa3b8f6bb019ffcf9ab5be3ae185f3af55ee32ed', NULL),
	(11, 623, '2027-01-01 21:13:26.180254+00', '\x63592605da073a81950c39c2500d7122e96722e3013f2520363ef20d71e56524', NULL),
	(11, 624, '2027-01-01 21:13:26.180255+00', '\xbe1803a412400453e1462d9aa99d893ffe51a595d6b2b0c5e131226f121c9118', NULL),
	(11, 628, '2027-01-01 21:13:26.560727+00', '\xe9a3d3eb7bd952a6f68cee918bc2c6f100b4ea321c2205a4fff846aca9fc9b06', NULL),
	(11, 641, '2027-01-01 21:13:26.727865+00', '\x51b46a9208cbec7616012eefb9f85578bd85b42f10303a359ae103ddd250d617', NULL),
	(11, 656, '2027-01-01 21:13:26.962995+00', '\xe59ae481504a016fbdcf0e2e6f61b52bc7114afed41525ece79bfb839d3ea6f4', NULL),
	(11, 660, '2027-01-01 21:13:27.063011+00', '\xb9fe340909d2984012b2d1d61e8cd73621df4b763c7cfe859093618d631d316f', NULL);


--
-- Data for Name: sent_plan; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.sent_plan OVERRIDING SYSTEM VALUE VALUES
	(1, 1, 'invitation', '{"text": "", "items": [{"id": 1, "text": "The fee is 50 euros.", "draft": null, "title": "Fee", "isMoved": false, "candidates": [], "isNominated": false}, {"id": 2, "text": "The shed is let to a member.", "draft": null, "title": "Lease", "isMoved": false, "candidates": [], "isNominated": false}], "opens": "2099-03-14T20:00:00+01:00", "place": "", "rules": {"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}, "terms": null, "title": "Fees", "until": null, "chairs": null, "papers": []}', '{"1": "1", "2": "1", "3": "1", "4": "1", "5": "1", "6": "1", "7": "1"}', 4, false, false, NULL),
	(2, 4, 'invitation', '{"text": "", "items": [{"id": 1, "text": "The statutes are replaced.", "draft": null, "title": "Statutes", "isMoved": false, "candidates": [], "isNominated": false}, {"id": 2, "text": "Members pay yearly.", "draft": {"majority": "statutes", "question": ""}, "title": "Clause 1", "isMoved": false, "candidates": [], "isNominated": false}, {"id": 3, "text": "The board has five seats.", "draft": {"majority": "statutes", "question": ""}, "title": "Clause 2", "isMoved": false, "candidates": [], "isNominated": false}, {"id": 4, "text": "Up to 2,000 euros are spent on a party.", "draft": null, "title": "Party", "isMoved": false, "candidates": [], "isNominated": false}, {"id": 5, "text": "", "draft": null, "title": "Name", "isMoved": false, "candidates": [], "isNominated": false}, {"id": 6, "text": "We are a club.", "draft": null, "title": "Club", "isMoved": false, "candidates": [], "isNominated": false}, {"id": 7, "text": "We are a society.", "draft": null, "title": "Society", "isMoved": false, "candidates": [], "isNominated": false}, {"id": 8, "text": "The application is refused.", "draft": null, "title": "Membership application of Kim Lark", "isMoved": false, "candidates": [], "isNominated": false}, {"id": 9, "text": "The gate is locked at night.", "draft": null, "title": "Gate", "isMoved": false, "candidates": [], "isNominated": false}, {"id": 10, "text": "Hens are allowed.", "draft": null, "title": "Hens", "isMoved": false, "candidates": [], "isNominated": false}, {"id": 11, "text": "", "draft": null, "title": "Juniors", "isMoved": false, "candidates": [], "isNominated": false}, {"id": 12, "text": "The juniors get 300 euros.", "draft": null, "title": "Budget", "isMoved": false, "candidates": [], "isNominated": false}, {"id": 13, "text": "", "draft": null, "title": "Seniors", "isMoved": false, "candidates": [], "isNominated": false}, {"id": 14, "text": "The seniors get 900 euros.", "draft": null, "title": "Budget", "isMoved": false, "candidates": [], "isNominated": false}], "opens": "2099-03-14T20:00:00+01:00", "place": "", "rules": {"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}, "terms": null, "title": "Assembly", "until": null, "chairs": null, "papers": []}', '{"1": "1", "2": "1", "3": "1", "4": "1", "5": "1", "6": "1", "7": "1"}', 26, false, false, NULL),
	(3, 5, 'invitation', '{"text": "", "items": [{"id": 1, "kind": "motion", "text": "The fee is 50.", "draft": null, "title": "Fee", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 2, "kind": "motion", "text": "The fee is 40.", "draft": null, "title": "Lower fee", "parent": 1, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 3, "kind": "motion", "text": "It is due in May.", "draft": null, "title": "Day", "parent": 1, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}], "opens": "2099-03-14T19:00:00+01:00", "place": "", "rules": {"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}, "terms": null, "title": "Annual meeting", "until": null, "chairs": null, "papers": []}', '{"1": "1", "2": "1", "3": "1", "4": "1", "5": "1", "6": "1", "7": "1"}', 41, false, true, '2027-01-01 21:13:03.060096+00'),
	(4, 6, 'invitation', '{"text": "", "items": [{"id": 1, "kind": "motion", "text": "The fee is 50.", "draft": null, "title": "Fee", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 2, "kind": "motion", "text": "The fee is 40.", "draft": null, "title": "Lower fee", "parent": 1, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 3, "kind": "motion", "text": "It is due in May.", "draft": null, "title": "Day", "parent": 1, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}], "opens": "2099-03-14T19:00:00+01:00", "place": "", "rules": {"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}, "terms": null, "title": "Annual meeting", "until": null, "chairs": null, "papers": []}', '{"1": "1", "2": "1", "3": "1", "4": "1", "5": "1", "6": "1", "7": "1"}', 50, false, true, '2027-01-01 21:13:07.235689+00'),
	(5, 7, 'invitation', '{"text": "", "items": [{"id": 1, "kind": "motion", "text": "The fee is 50.", "draft": null, "title": "Fee", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 2, "kind": "motion", "text": "The fee is 40.", "draft": null, "title": "Lower fee", "parent": 1, "isMoved": false, "relation": "clause", "candidates": [], "isNominated": false}, {"id": 3, "kind": "motion", "text": "It is due in May.", "draft": null, "title": "Day", "parent": 1, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}], "opens": "2099-03-14T19:00:00+01:00", "place": "", "rules": {"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}, "terms": null, "title": "Annual meeting", "until": null, "chairs": null, "papers": []}', '{"1": "1", "2": "1", "3": "1", "4": "1", "5": "1", "6": "1", "7": "1"}', 59, false, true, '2027-01-01 21:13:11.082421+00'),
	(6, 8, 'invitation', '{"text": "", "items": [{"id": 1, "kind": "motion", "text": "The fee is 50.", "draft": null, "title": "Fee", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 2, "kind": "motion", "text": "The fee is 40.", "draft": null, "title": "Lower fee", "parent": 1, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 3, "kind": "motion", "text": "It is due in May.", "draft": null, "title": "Day", "parent": 1, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}], "opens": "2099-03-14T19:00:00+01:00", "place": "", "rules": {"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}, "terms": null, "title": "Annual meeting", "until": null, "chairs": null, "papers": []}', '{"1": "1", "2": "1", "3": "1", "4": "1", "5": "1", "6": "1", "7": "1"}', 68, false, true, '2027-01-01 21:13:14.349622+00'),
	(7, 9, 'invitation', '{"text": "", "items": [{"id": 1, "kind": "motion", "text": "The fee is 50.", "draft": null, "title": "Fee", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 2, "kind": "motion", "text": "The fee is 40.", "draft": null, "title": "Lower fee", "parent": 1, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 3, "kind": "motion", "text": "It is due in May.", "draft": null, "title": "Day", "parent": 1, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}], "opens": "2099-03-14T19:00:00+01:00", "place": "", "rules": {"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}, "terms": null, "title": "Annual meeting", "until": null, "chairs": null, "papers": []}', '{"1": "1", "2": "1", "3": "1", "4": "1", "5": "1", "6": "1", "7": "1"}', 77, false, true, '2027-01-01 21:13:18.698725+00'),
	(8, 10, 'invitation', '{"text": "", "items": [{"id": 1, "kind": "motion", "text": "The fee is 50.", "draft": null, "title": "Fee", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 2, "kind": "motion", "text": "The fee is 40.", "draft": null, "title": "Lower fee", "parent": 1, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 3, "kind": "motion", "text": "It is due in May.", "draft": null, "title": "Day", "parent": 1, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}], "opens": "2099-03-14T19:00:00+01:00", "place": "", "rules": {"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}, "terms": null, "title": "Annual meeting", "until": null, "chairs": null, "papers": []}', '{"1": "1", "2": "1", "3": "1", "4": "1", "5": "1", "6": "1", "7": "1"}', 86, false, true, '2027-01-01 21:13:22.005669+00'),
	(9, 11, 'invitation', '{"text": "", "items": [{"id": 1, "kind": "motion", "text": "The fee is 50.", "draft": null, "title": "Fee", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 2, "kind": "motion", "text": "The fee is 40.", "draft": null, "title": "Lower fee", "parent": 1, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 3, "kind": "motion", "text": "It is due in May.", "draft": null, "title": "Day", "parent": 1, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}], "opens": "2099-03-14T19:00:00+01:00", "place": "", "rules": {"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}, "terms": null, "title": "Annual meeting", "until": null, "chairs": null, "papers": []}', '{"1": "1", "2": "1", "3": "1", "4": "1", "5": "1", "6": "1", "7": "1"}', 95, false, true, '2027-01-01 21:13:25.794638+00');


--
-- Data for Name: shared_minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: short_outage; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: sign_in; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: site_member; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: stay; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.stay VALUES
	(1, 1, NULL, '2026-12-31 13:39:16.72429+00', NULL),
	(1, 2, NULL, '2026-12-31 13:39:17.069183+00', NULL),
	(1, 3, NULL, '2026-12-31 13:39:17.069183+00', NULL),
	(1, 4, NULL, '2026-12-31 13:39:17.069183+00', NULL),
	(1, 5, NULL, '2026-12-31 13:39:17.069183+00', NULL),
	(4, -2000000010, NULL, '2026-12-31 13:39:40.204513+00', NULL),
	(5, -2000000010, NULL, '2027-01-01 21:13:02.614416+00', NULL),
	(6, -2000000010, NULL, '2027-01-01 21:13:06.90248+00', NULL),
	(7, -2000000010, NULL, '2027-01-01 21:13:10.93645+00', NULL),
	(8, -2000000010, NULL, '2027-01-01 21:13:14.012238+00', NULL),
	(9, -2000000010, NULL, '2027-01-01 21:13:18.414602+00', NULL),
	(10, -2000000010, NULL, '2027-01-01 21:13:21.726555+00', NULL),
	(11, -2000000010, NULL, '2027-01-01 21:13:25.499806+00', NULL);


--
-- Data for Name: suspended_key; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: teller_key; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: timed_note; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.timed_note VALUES
	(4, 1, 4, 'After this vote there was a recess.', NULL, 'Olga', '2026-12-31 13:39:43.08402+00', NULL, 4, 13);


--
-- Data for Name: told_loss; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: unswept_activity; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: urn; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: visitor; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.vote VALUES
	(1, 6, 0, '2026-12-31 13:39:21.607264+00', 1, NULL),
	(1, 7, 0, '2026-12-31 13:39:21.647938+00', 3, NULL),
	(1, 1, 0, '2026-12-31 13:39:21.687503+00', NULL, NULL),
	(1, 3, 0, '2026-12-31 13:39:21.724822+00', NULL, NULL),
	(1, 2, 1, '2026-12-31 13:39:21.755705+00', NULL, NULL),
	(1, 4, 1, '2026-12-31 13:39:21.789058+00', NULL, NULL),
	(1, 5, 1, '2026-12-31 13:39:21.856797+00', NULL, NULL),
	(2, 6, 0, '2026-12-31 13:39:22.320742+00', 1, NULL),
	(2, 7, 0, '2026-12-31 13:39:22.353+00', 3, NULL),
	(2, 1, 0, '2026-12-31 13:39:22.389219+00', NULL, NULL),
	(2, 3, 0, '2026-12-31 13:39:22.406322+00', NULL, NULL),
	(2, 2, 1, '2026-12-31 13:39:22.422781+00', NULL, NULL),
	(2, 4, 1, '2026-12-31 13:39:22.443706+00', NULL, NULL),
	(2, 5, 1, '2026-12-31 13:39:22.477336+00', NULL, NULL),
	(3, 6, 0, '2026-12-31 13:39:23.983056+00', 1, NULL),
	(3, 7, 0, '2026-12-31 13:39:24.003161+00', 3, NULL),
	(3, 1, 1, '2026-12-31 13:39:24.017917+00', NULL, NULL),
	(3, 3, 0, '2026-12-31 13:39:24.040293+00', NULL, NULL),
	(3, 2, 1, '2026-12-31 13:39:24.055237+00', NULL, NULL),
	(4, 1, 0, '2026-12-31 13:39:31.756145+00', NULL, NULL),
	(4, 2, 0, '2026-12-31 13:39:31.756145+00', NULL, NULL),
	(4, 3, 1, '2026-12-31 13:39:31.756145+00', NULL, NULL),
	(4, 4, 1, '2026-12-31 13:39:31.756145+00', NULL, NULL),
	(4, 6, 0, '2026-12-31 13:39:31.756145+00', NULL, NULL),
	(5, 1, NULL, '2026-12-31 13:39:31.756145+00', NULL, '{1,1,0}'),
	(5, 2, NULL, '2026-12-31 13:39:31.756145+00', NULL, '{1,1,0}'),
	(5, 3, NULL, '2026-12-31 13:39:31.756145+00', NULL, '{1,0,0}'),
	(5, 4, NULL, '2026-12-31 13:39:31.756145+00', NULL, '{1,0,0}'),
	(5, 6, NULL, '2026-12-31 13:39:31.756145+00', NULL, '{1,1,0}'),
	(6, 1, 0, '2026-12-31 13:39:37.184443+00', NULL, NULL),
	(6, 2, 1, '2026-12-31 13:39:37.184443+00', NULL, NULL),
	(6, 6, 0, '2026-12-31 13:39:37.184443+00', NULL, NULL),
	(7, 1, NULL, '2026-12-31 13:39:37.184443+00', NULL, '{1,0}'),
	(7, 2, NULL, '2026-12-31 13:39:37.184443+00', NULL, '{1,0}'),
	(7, 6, NULL, '2026-12-31 13:39:37.184443+00', NULL, '{1,0}'),
	(8, 1, NULL, '2026-12-31 13:39:37.184443+00', NULL, '{1,1}'),
	(8, 2, NULL, '2026-12-31 13:39:37.184443+00', NULL, '{1,1}'),
	(8, 6, NULL, '2026-12-31 13:39:37.184443+00', NULL, '{1,0}');


--
-- Data for Name: webhook; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.webhook VALUES
	(true, '-infinity', NULL, NULL, NULL, NULL);


--
-- Data for Name: webhook_event; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.webhook_event VALUES
	(2, 'notice.given', '2026-12-31 12:39:47.634135+00', NULL, 1, 6),
	(2, 'notice.given', '2026-12-31 12:39:48.634135+00', NULL, 1, 7),
	(1, 'result.announced', '2026-12-31 13:39:46.634135+00', NULL, 1, NULL),
	(2, 'result.announced', '2026-12-31 13:39:46.634135+00', NULL, 1, NULL),
	(3, 'result.announced', '2026-12-31 13:39:46.634135+00', NULL, 1, NULL),
	(4, 'result.announced', '2026-12-31 13:39:46.634135+00', NULL, 1, NULL);


--
-- Data for Name: weight; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: wording; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: written_vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.written_vote VALUES
	(2, 1, 1, '0', '2026-12-31 13:39:29.66+00', NULL, NULL, NULL, NULL, NULL),
	(2, 1, 2, '[1, 1, 0]', '2026-12-31 13:39:29.66+00', NULL, NULL, NULL, NULL, NULL),
	(2, 2, 1, '0', '2026-12-31 13:39:29.751+00', NULL, NULL, NULL, NULL, NULL),
	(2, 2, 2, '[1, 1, 0]', '2026-12-31 13:39:29.751+00', NULL, NULL, NULL, NULL, NULL),
	(2, 3, 1, '1', '2026-12-31 13:39:29.891+00', NULL, NULL, NULL, NULL, NULL),
	(2, 3, 2, '[1, 0, 0]', '2026-12-31 13:39:29.891+00', NULL, NULL, NULL, NULL, NULL),
	(2, 4, 1, '1', '2026-12-31 13:39:29.981+00', NULL, NULL, NULL, NULL, NULL),
	(2, 4, 2, '[1, 0, 0]', '2026-12-31 13:39:29.981+00', NULL, NULL, NULL, NULL, NULL),
	(2, 6, 1, '0', '2026-12-31 13:39:30.087+00', '2026-12-31', 'Olga', NULL, NULL, NULL),
	(2, 6, 2, '[1, 1, 0]', '2026-12-31 13:39:30.087+00', '2026-12-31', 'Olga', NULL, NULL, NULL),
	(3, 1, 1, '0', '2026-12-31 13:39:35.522+00', NULL, NULL, NULL, NULL, NULL),
	(3, 1, 2, '[1, 0]', '2026-12-31 13:39:35.522+00', NULL, NULL, NULL, NULL, NULL),
	(3, 1, 3, '[1, 1]', '2026-12-31 13:39:35.522+00', NULL, NULL, NULL, NULL, NULL),
	(3, 2, 1, '1', '2026-12-31 13:39:35.617+00', NULL, NULL, NULL, NULL, NULL),
	(3, 2, 2, '[1, 0]', '2026-12-31 13:39:35.617+00', NULL, NULL, NULL, NULL, NULL),
	(3, 2, 3, '[1, 1]', '2026-12-31 13:39:35.617+00', NULL, NULL, NULL, NULL, NULL),
	(3, 6, 1, '0', '2026-12-31 13:39:35.69+00', '2026-12-31', 'Olga', NULL, NULL, NULL),
	(3, 6, 2, '[1, 0]', '2026-12-31 13:39:35.69+00', '2026-12-31', 'Olga', NULL, NULL, NULL),
	(3, 6, 3, '[1, 0]', '2026-12-31 13:39:35.69+00', '2026-12-31', 'Olga', NULL, NULL, NULL);


--
-- Data for Name: auth_user; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.auth_user VALUES
	(1, '1', '', '', '', false),
	(2, '2', '', '', '', false),
	(3, '3', '', '', '', false),
	(4, '4', '', '', '', false),
	(5, '5', '', '', '', false),
	(6, '6', '', '', '', false),
	(7, '7', '', '', '', false),
	(-2000000010, '-2000000010', '', '', '', false);


--
-- Data for Name: country; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.country VALUES
	('ZZ', '');


--
-- Data for Name: membership_meeting; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meeting VALUES
	(1, 'Fees', '2099-03-14 19:00:00+00', true, 1, 2, ''),
	(2, 'Boat', '2026-12-31 13:39:00+00', true, 1, 3, ''),
	(3, 'Shed', '2026-12-31 13:39:00+00', true, 1, 3, ''),
	(4, 'Assembly', '2099-03-14 19:00:00+00', true, 1, 2, ''),
	(5, 'Annual meeting', '2099-03-14 18:00:00+00', true, 1, 2, ''),
	(6, 'Annual meeting', '2099-03-14 18:00:00+00', true, 1, 2, ''),
	(7, 'Annual meeting', '2099-03-14 18:00:00+00', true, 1, 2, ''),
	(8, 'Annual meeting', '2099-03-14 18:00:00+00', true, 1, 2, ''),
	(9, 'Annual meeting', '2099-03-14 18:00:00+00', true, 1, 2, ''),
	(10, 'Annual meeting', '2099-03-14 18:00:00+00', true, 1, 2, ''),
	(11, 'Annual meeting', '2099-03-14 18:00:00+00', true, 1, 2, '');


--
-- Data for Name: membership_meeting_meetingadmins; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meeting_meetingadmins VALUES
	(1, 1, 1),
	(2, 2, 1),
	(3, 3, 1),
	(4, 4, 1),
	(5, 5, 1),
	(6, 6, 1),
	(7, 7, 1),
	(8, 8, 1),
	(9, 9, 1),
	(10, 10, 1),
	(11, 11, 1);


--
-- Data for Name: membership_meeting_members; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: membership_meetingmessagelog; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meetingmessagelog VALUES
	(1, '2026-12-31 13:39:16.72429+00', 'Member Ada Berg joined the meeting', 1, NULL),
	(2, '2026-12-31 13:39:17.069183+00', 'Member Bo Lind joined the meeting', 1, NULL),
	(3, '2026-12-31 13:39:17.069184+00', 'Member Ed Olsen joined the meeting', 1, NULL),
	(4, '2026-12-31 13:39:17.069185+00', 'Member Cy Holm joined the meeting', 1, NULL),
	(5, '2026-12-31 13:39:17.069186+00', 'Member Di Nash joined the meeting', 1, NULL),
	(6, '2026-12-31 13:39:19.825017+00', 'Fay Gill gave Ada Berg a proxy (recorded by Ada Berg)', 1, NULL),
	(7, '2026-12-31 13:39:19.878579+00', 'Gus Ek gave Cy Holm a proxy (recorded by Ada Berg)', 1, NULL),
	(8, '2026-12-31 13:39:21.035471+00', 'This meeting is now open', 1, NULL),
	(9, '2026-12-31 13:39:21.035472+00', 'Anything sent from now on will be part of the permanent record', 1, NULL),
	(10, '2026-12-31 13:39:21.234319+00', 'Members on the roll: 7', 1, NULL),
	(11, '2026-12-31 13:39:21.23432+00', 'Proxies: Ada Berg (for Fay Gill), Cy Holm (for Gus Ek)', 1, NULL),
	(12, '2026-12-31 13:39:21.234321+00', 'Present or represented: 7 of 7 (100.0 %), 2 of them represented; no quorum is needed', 1, NULL),
	(13, '2026-12-31 13:39:21.234322+00', 'Fingerprint of the rules and the roll: 91fe-8470-c3c0-636b-ba47-47be-5f7f-a2e8', 1, NULL),
	(14, '2026-12-31 13:39:21.281193+00', 'Item 1: Fee', 1, NULL),
	(15, '2026-12-31 13:39:21.314844+00', 'Organisers'' log, 2026-12-31 13:39:17 UTC, organiser Olga: links exported', 1, NULL),
	(16, '2026-12-31 13:39:21.358143+00', 'A new poll has been posted for Raise the fee?', 1, NULL),
	(17, '2026-12-31 13:39:21.358144+00', 'Present or represented: 7 of 7 (100.0 %), 2 of them represented; no quorum is needed', 1, NULL),
	(18, '2026-12-31 13:39:21.358145+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 7', 1, NULL),
	(19, '2026-12-31 13:39:21.358146+00', 'Votes held for others, to be cast on Plenum''s page: Ada Berg 1, Cy Holm 1', 1, NULL),
	(20, '2026-12-31 13:39:21.607264+00', 'Ada Berg voted for Fay Gill: Yes', 1, NULL),
	(21, '2026-12-31 13:39:21.647938+00', 'Cy Holm voted for Gus Ek: Yes', 1, NULL),
	(22, '2026-12-31 13:39:21.687503+00', 'Ada Berg voted Yes', 1, NULL),
	(23, '2026-12-31 13:39:21.724822+00', 'Cy Holm voted Yes', 1, NULL),
	(24, '2026-12-31 13:39:21.755705+00', 'Bo Lind voted No', 1, NULL),
	(25, '2026-12-31 13:39:21.789058+00', 'Di Nash voted No', 1, NULL),
	(26, '2026-12-31 13:39:21.856797+00', 'Ed Olsen voted No', 1, NULL),
	(27, '2026-12-31 13:39:21.88411+00', 'All attendees have voted, poll has completed.', 1, NULL),
	(28, '2026-12-31 13:39:21.884111+00', 'Answer "Yes": 4 votes', 1, NULL),
	(29, '2026-12-31 13:39:21.884112+00', 'Answer "No": 3 votes', 1, NULL),
	(30, '2026-12-31 13:39:21.884113+00', 'Answer "Abstain": 0 votes', 1, NULL),
	(31, '2026-12-31 13:39:21.884114+00', 'Question 1: 0 of 7 did not vote', 1, NULL),
	(32, '2026-12-31 13:39:21.884115+00', 'Carried: 4 of 7 (57.1 %), 4 needed of the yes and no votes; abstentions: 0', 1, NULL),
	(33, '2026-12-31 13:39:21.884116+00', 'Fingerprint of this vote: 6b9d-07dd-ea87-bac0-a2ca-5922-97e1-f7e8', 1, NULL),
	(34, '2026-12-31 13:39:22.161208+00', 'Digest up to here: ce98-2ac9-cc3b-fa17-f744-bf56-0b0f-cabb', 1, NULL),
	(35, '2026-12-31 13:39:22.18437+00', 'Item 1 is closed', 1, NULL),
	(36, '2026-12-31 13:39:22.184371+00', 'Item 2: Lease', 1, NULL),
	(37, '2026-12-31 13:39:22.27388+00', 'A new poll has been posted for Let the shed?', 1, NULL),
	(38, '2026-12-31 13:39:22.273881+00', 'Present or represented: 7 of 7 (100.0 %), 2 of them represented; no quorum is needed', 1, NULL),
	(39, '2026-12-31 13:39:22.273882+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 7', 1, NULL),
	(40, '2026-12-31 13:39:22.273883+00', 'Votes held for others, to be cast on Plenum''s page: Ada Berg 1, Cy Holm 1', 1, NULL),
	(41, '2026-12-31 13:39:22.320742+00', 'Ada Berg voted for Fay Gill: Yes', 1, NULL),
	(42, '2026-12-31 13:39:22.353+00', 'Cy Holm voted for Gus Ek: Yes', 1, NULL),
	(43, '2026-12-31 13:39:22.389219+00', 'Ada Berg voted Yes', 1, NULL),
	(44, '2026-12-31 13:39:22.406322+00', 'Cy Holm voted Yes', 1, NULL),
	(45, '2026-12-31 13:39:22.422781+00', 'Bo Lind voted No', 1, NULL),
	(46, '2026-12-31 13:39:22.443706+00', 'Di Nash voted No', 1, NULL),
	(47, '2026-12-31 13:39:22.477336+00', 'Ed Olsen voted No', 1, NULL),
	(48, '2026-12-31 13:39:22.509851+00', 'All attendees have voted, poll has completed.', 1, NULL),
	(49, '2026-12-31 13:39:22.509852+00', 'Answer "Yes": 4 votes', 1, NULL),
	(50, '2026-12-31 13:39:22.509853+00', 'Answer "No": 3 votes', 1, NULL),
	(51, '2026-12-31 13:39:22.509854+00', 'Answer "Abstain": 0 votes', 1, NULL),
	(52, '2026-12-31 13:39:22.509855+00', 'Question 2: 0 of 7 did not vote', 1, NULL),
	(53, '2026-12-31 13:39:22.509856+00', 'Carried: 4 of 7 (57.1 %), 4 needed of the yes and no votes; abstentions: 0', 1, NULL),
	(54, '2026-12-31 13:39:22.509857+00', 'Fingerprint of this vote: 52ac-3052-b4bf-0937-a5e5-71d7-50aa-b3bc', 1, NULL),
	(55, '2026-12-31 13:39:22.669662+00', 'Digest up to here: 3778-18e5-e913-111f-792b-0609-ef41-bdab', 1, NULL),
	(56, '2026-12-31 13:39:23.759819+00', 'Question 2 is annulled', 1, NULL),
	(57, '2026-12-31 13:39:23.75982+00', 'Reason for annulling question 2, given by Ada Berg: Di is the tenant', 1, NULL),
	(58, '2026-12-31 13:39:23.835711+00', 'Digest up to here: 033e-c51b-3b7c-14ad-4732-39f1-63c1-eb9a', 1, NULL),
	(59, '2026-12-31 13:39:23.857308+00', 'The roll was changed by Ada Berg: Ed Olsen may not vote any more (Ed has resigned)', 1, NULL),
	(60, '2026-12-31 13:39:23.896161+00', 'A new poll has been posted for Let the shed after all?', 1, NULL),
	(61, '2026-12-31 13:39:23.896162+00', 'Present or represented: 6 of 6 (100.0 %), 2 of them represented; no quorum is needed', 1, NULL),
	(62, '2026-12-31 13:39:23.896163+00', 'Question 3 needs more than 1/2 of the yes and no votes; may vote: 5', 1, NULL),
	(63, '2026-12-31 13:39:23.896164+00', 'Di Nash may not vote on question 3', 1, NULL),
	(64, '2026-12-31 13:39:23.896165+00', 'Votes held for others, to be cast on Plenum''s page: Ada Berg 1, Cy Holm 1', 1, NULL),
	(65, '2026-12-31 13:39:23.983056+00', 'Ada Berg voted for Fay Gill: Yes', 1, NULL),
	(66, '2026-12-31 13:39:24.003161+00', 'Cy Holm voted for Gus Ek: Yes', 1, NULL),
	(67, '2026-12-31 13:39:24.017917+00', 'Ada Berg voted No', 1, NULL),
	(68, '2026-12-31 13:39:24.040293+00', 'Cy Holm voted Yes', 1, NULL),
	(69, '2026-12-31 13:39:24.055237+00', 'Bo Lind voted No', 1, NULL),
	(70, '2026-12-31 13:39:24.064198+00', 'All attendees have voted, poll has completed.', 1, NULL),
	(71, '2026-12-31 13:39:24.064199+00', 'Answer "Yes": 3 votes', 1, NULL),
	(72, '2026-12-31 13:39:24.0642+00', 'Answer "No": 2 votes', 1, NULL),
	(73, '2026-12-31 13:39:24.064201+00', 'Answer "Abstain": 0 votes', 1, NULL),
	(74, '2026-12-31 13:39:24.064202+00', 'Question 3: 0 of 5 did not vote', 1, NULL),
	(75, '2026-12-31 13:39:24.064203+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 1, NULL),
	(76, '2026-12-31 13:39:24.064204+00', 'Fingerprint of this vote: b742-306e-88cd-0642-bff5-5c3c-ca65-2791', 1, NULL),
	(77, '2026-12-31 13:39:24.130197+00', 'Item 2 is closed', 1, NULL),
	(78, '2026-12-31 13:39:24.130198+00', 'Fingerprint of the minutes: 3d88-d69e-e825-1be9-c06c-b364-0991-431c', 1, NULL),
	(79, '2026-12-31 13:39:24.130199+00', 'This meeting is now finished', 1, NULL),
	(80, '2026-12-31 13:39:24.810052+00', 'Digest up to here: 4fe6-9a93-655b-dca7-e280-e52a-eb22-d92b', 1, NULL),
	(81, '2026-12-31 13:39:24.935683+00', 'Digest up to here: c589-f295-b6d1-1694-cdfd-84dd-689b-4855', 1, NULL),
	(82, '2026-12-31 13:39:24.935684+00', 'Minutes: …/meeting/1/KEY/minutes (KEY stands for your own key)', 1, NULL),
	(83, '2026-12-31 13:39:27.572725+00', 'This meeting is now open', 2, NULL),
	(84, '2026-12-31 13:39:27.572726+00', 'Members on the roll: 7', 2, NULL),
	(85, '2026-12-31 13:39:27.572727+00', 'Fingerprint of the rules and the roll: e6da-0da2-03bd-02a3-3ea4-3d82-d5d6-f19d', 2, NULL),
	(86, '2026-12-31 13:39:28.602983+00', 'The roll was changed by Olga: Gus Ek may not vote any more (Two years of fees unpaid)', 2, NULL),
	(87, '2026-12-31 13:39:31.756146+00', 'Organisers'' log, 2026-12-31 13:39:28 UTC, organiser Olga: links exported', 2, NULL),
	(88, '2026-12-31 13:39:31.756147+00', 'A new poll has been posted for Buy a boat?', 2, NULL),
	(89, '2026-12-31 13:39:31.756148+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 2, NULL),
	(90, '2026-12-31 13:39:31.756149+00', 'Poll has completed', 2, NULL),
	(91, '2026-12-31 13:39:31.75615+00', 'Answer "Yes": 3 votes', 2, NULL),
	(92, '2026-12-31 13:39:31.756151+00', 'Answer "No": 2 votes', 2, NULL),
	(93, '2026-12-31 13:39:31.756152+00', 'Answer "Abstain": 0 votes', 2, NULL),
	(94, '2026-12-31 13:39:31.756153+00', 'Votes for Yes: Ada Berg, Bo Lind, Fay Gill', 2, NULL),
	(95, '2026-12-31 13:39:31.756154+00', 'Votes for No: Cy Holm, Di Nash', 2, NULL),
	(96, '2026-12-31 13:39:31.756155+00', 'Question 1: 1 of 6 did not vote', 2, NULL),
	(97, '2026-12-31 13:39:31.756156+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 2, NULL),
	(98, '2026-12-31 13:39:31.756157+00', 'Fingerprint of this vote: f2d2-5587-ff85-98bb-5fc9-ef3b-16d3-23df', 2, NULL),
	(99, '2026-12-31 13:39:31.756158+00', 'A new poll has been posted for Captain', 2, NULL),
	(100, '2026-12-31 13:39:31.756159+00', 'Question 2 elects 1 of 3, with any number of names; votes are cast on Plenum''s page', 2, NULL),
	(101, '2026-12-31 13:39:31.75616+00', 'Question 2 is decided by the most votes; may vote: 6', 2, NULL),
	(102, '2026-12-31 13:39:31.756161+00', 'Question 2 has a rule: the count passes over name 3 of the ballot', 2, NULL),
	(103, '2026-12-31 13:39:31.756162+00', 'Poll has completed', 2, NULL),
	(104, '2026-12-31 13:39:31.756163+00', 'Answer "Pia": 5 votes', 2, NULL),
	(105, '2026-12-31 13:39:31.756164+00', 'Answer "Quin": 3 votes', 2, NULL),
	(106, '2026-12-31 13:39:31.756165+00', 'Answer "Rae": 0 votes', 2, NULL),
	(107, '2026-12-31 13:39:31.756166+00', 'Votes for Pia: Ada Berg, Bo Lind, Cy Holm, Di Nash, Fay Gill', 2, NULL),
	(108, '2026-12-31 13:39:31.756167+00', 'Votes for Quin: Ada Berg, Bo Lind, Fay Gill', 2, NULL),
	(109, '2026-12-31 13:39:31.756168+00', 'Question 2: 1 of 6 did not vote', 2, NULL),
	(110, '2026-12-31 13:39:31.756169+00', 'Elected: Pia, by 5 of 5 (100.0 %)', 2, NULL),
	(111, '2026-12-31 13:39:31.75617+00', 'Not elected: Quin, by 3 of 5 (60.0 %)', 2, NULL),
	(112, '2026-12-31 13:39:31.756171+00', 'Not elected: Rae, by 0 of 5 (0.0 %)', 2, NULL),
	(113, '2026-12-31 13:39:31.756172+00', 'Fingerprint of this vote: 1098-be3d-47a3-1795-6acd-fbf8-82ec-9a46', 2, NULL),
	(116, '2026-12-31 13:39:34.999236+00', 'This meeting is now open', 3, NULL),
	(117, '2026-12-31 13:39:34.999237+00', 'Members on the roll: 7', 3, NULL),
	(118, '2026-12-31 13:39:34.999238+00', 'Fingerprint of the rules and the roll: 3fe8-1e4d-a10c-ea74-a702-b54b-919f-accd', 3, NULL),
	(155, '2026-12-31 13:39:40.204513+00', 'Member Olga joined the meeting', 4, NULL),
	(158, '2026-12-31 13:39:41.258646+00', 'Member Cy Holm was checked in by Olga, to vote on paper', 4, NULL),
	(160, '2026-12-31 13:39:41.343648+00', 'Member Ed Olsen was checked in by Olga, to vote on paper', 4, NULL),
	(162, '2026-12-31 13:39:41.43955+00', 'Member Gus Ek was checked in by Olga, to vote on paper', 4, NULL),
	(190, '2026-12-31 13:39:42.041316+00', 'Poll has completed', 4, NULL),
	(191, '2026-12-31 13:39:42.041317+00', 'Answer "Yes": 5 votes', 4, NULL),
	(192, '2026-12-31 13:39:42.041318+00', 'Answer "No": 2 votes', 4, NULL),
	(193, '2026-12-31 13:39:42.041319+00', 'Answer "Abstain": 0 votes', 4, NULL),
	(194, '2026-12-31 13:39:42.04132+00', 'Question 2: 0 of 7 did not vote', 4, NULL),
	(195, '2026-12-31 13:39:42.041321+00', 'Carried: 5 of 7 (71.4 %), 4 needed of the yes and no votes; abstentions: 0', 4, NULL),
	(196, '2026-12-31 13:39:42.041322+00', 'Fingerprint of this vote: 03fb-159c-ea99-b837-7480-7903-032d-c8ff', 4, NULL),
	(197, '2026-12-31 13:39:42.139666+00', 'Item 1.2 is closed', 4, NULL),
	(198, '2026-12-31 13:39:42.139667+00', 'Item 1: Statutes', 4, NULL),
	(216, '2026-12-31 13:39:42.582547+00', 'A new poll has been posted for Less', 4, NULL),
	(217, '2026-12-31 13:39:42.582548+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(218, '2026-12-31 13:39:42.582549+00', 'Question 4 needs more than 1/2 of the yes and no votes; may vote: 7', 4, NULL),
	(219, '2026-12-31 13:39:42.58255+00', 'Question 4 is decided by show of hands', 4, NULL),
	(221, '2026-12-31 13:39:42.715697+00', 'Poll has completed', 4, NULL),
	(222, '2026-12-31 13:39:42.715698+00', 'Answer "Yes": 5 votes', 4, NULL),
	(223, '2026-12-31 13:39:42.715699+00', 'Answer "No": 1 vote', 4, NULL),
	(224, '2026-12-31 13:39:42.7157+00', 'Answer "Abstain": 1 vote', 4, NULL),
	(225, '2026-12-31 13:39:42.715701+00', 'Question 4: 0 of 7 did not vote', 4, NULL),
	(226, '2026-12-31 13:39:42.715702+00', 'Carried: 5 of 6 (83.3 %), 4 needed of the yes and no votes; abstentions: 1', 4, NULL),
	(227, '2026-12-31 13:39:42.715703+00', 'Fingerprint of this vote: 9fa4-74bd-5f0b-c4ef-dad9-85e9-082a-aa2e', 4, NULL),
	(230, '2026-12-31 13:39:42.874963+00', 'Item 2.1 is closed', 4, NULL),
	(231, '2026-12-31 13:39:42.874964+00', 'Item 2: Party', 4, NULL),
	(244, '2026-12-31 13:39:43.07767+00', 'Digest up to here: 0156-d10b-7c62-a969-690b-d83a-0418-48a2', 4, NULL),
	(248, '2026-12-31 13:39:43.180337+00', 'A new poll has been posted for Name', 4, NULL),
	(249, '2026-12-31 13:39:43.180338+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(250, '2026-12-31 13:39:43.180339+00', 'Question 6 is decided by the most votes; may vote: 7', 4, NULL),
	(251, '2026-12-31 13:39:43.18034+00', 'Question 6 is decided by show of hands', 4, NULL),
	(252, '2026-12-31 13:39:43.180341+00', 'Question 6 has for "Club" these words: "We are a club."', 4, NULL),
	(253, '2026-12-31 13:39:43.180342+00', 'Question 6 has for "Society" these words: "We are a society."', 4, NULL),
	(263, '2026-12-31 13:39:43.38849+00', 'Digest up to here: 75c6-b69a-c98d-6da5-3795-8631-6c62-ad90', 4, NULL),
	(274, '2026-12-31 13:39:43.556823+00', 'Digest up to here: 3030-25f4-6051-e477-bf05-9f50-06e9-cf1e', 4, NULL),
	(287, '2026-12-31 13:39:43.716463+00', 'A new poll has been posted for Gate, once more', 4, NULL),
	(288, '2026-12-31 13:39:43.716464+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(289, '2026-12-31 13:39:43.716465+00', 'Question 9 needs more than 1/2 of the yes and no votes; may vote: 7', 4, NULL),
	(290, '2026-12-31 13:39:43.716466+00', 'Question 9 is decided by show of hands', 4, NULL),
	(291, '2026-12-31 13:39:43.716467+00', 'Question 9 is a new vote on question 8', 4, NULL),
	(293, '2026-12-31 13:39:43.785007+00', 'Question 9: votes in the hall: 7 of 7, entered by Olga, confirmed by Olga', 4, NULL),
	(322, '2026-12-31 13:39:44.14832+00', 'A new poll has been posted for Budget', 4, NULL),
	(323, '2026-12-31 13:39:44.148321+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(324, '2026-12-31 13:39:44.148322+00', 'Question 12 needs more than 1/2 of the yes and no votes; may vote: 7', 4, NULL),
	(325, '2026-12-31 13:39:44.148323+00', 'Question 12 is decided by a declaration of the chair', 4, NULL),
	(332, '2026-12-31 13:39:44.570112+00', 'Digest up to here: ffba-d434-2c57-d6da-dad4-64af-fd8e-8206', 4, NULL),
	(114, '2026-12-31 13:39:32.526288+00', 'Fingerprint of the minutes: f230-735d-0291-1d0b-6f30-6934-4643-a5b1', 2, NULL),
	(115, '2026-12-31 13:39:32.526289+00', 'This meeting is now finished', 2, NULL),
	(119, '2026-12-31 13:39:37.184444+00', 'A new poll has been posted for Paint the shed?', 3, NULL),
	(120, '2026-12-31 13:39:37.184445+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 7', 3, NULL),
	(121, '2026-12-31 13:39:37.184446+00', 'Poll has completed', 3, NULL),
	(122, '2026-12-31 13:39:37.184447+00', 'Answer "Yes": 2 votes', 3, NULL),
	(123, '2026-12-31 13:39:37.184448+00', 'Answer "No": 1 vote', 3, NULL),
	(124, '2026-12-31 13:39:37.184449+00', 'Answer "Abstain": 0 votes', 3, NULL),
	(125, '2026-12-31 13:39:37.18445+00', 'Votes for Yes: Ada Berg, Fay Gill', 3, NULL),
	(126, '2026-12-31 13:39:37.184451+00', 'Votes for No: Bo Lind', 3, NULL),
	(127, '2026-12-31 13:39:37.184452+00', 'Question 1: 4 of 7 did not vote', 3, NULL),
	(128, '2026-12-31 13:39:37.184453+00', 'Carried: 2 of 3 (66.6 %), 2 needed of the yes and no votes; abstentions: 0', 3, NULL),
	(129, '2026-12-31 13:39:37.184454+00', 'Fingerprint of this vote: d3de-f196-cc8c-013f-7e99-b9a9-2b0c-ac81', 3, NULL),
	(130, '2026-12-31 13:39:37.184455+00', 'A new poll has been posted for Warden', 3, NULL),
	(131, '2026-12-31 13:39:37.184456+00', 'Question 2 elects 1 of 2, with up to one name for each seat; votes are cast on Plenum''s page', 3, NULL),
	(132, '2026-12-31 13:39:37.184457+00', 'Question 2 is decided by the most votes; may vote: 7', 3, NULL),
	(133, '2026-12-31 13:39:37.184458+00', 'Poll has completed', 3, NULL),
	(134, '2026-12-31 13:39:37.184459+00', 'Answer "Pia": 3 votes', 3, NULL),
	(135, '2026-12-31 13:39:37.18446+00', 'Answer "Quin": 0 votes', 3, NULL),
	(136, '2026-12-31 13:39:37.184461+00', 'Votes for Pia: Ada Berg, Bo Lind, Fay Gill', 3, NULL),
	(137, '2026-12-31 13:39:37.184462+00', 'Question 2: 4 of 7 did not vote', 3, NULL),
	(138, '2026-12-31 13:39:37.184463+00', 'Elected: Pia, by 3 of 3 (100.0 %)', 3, NULL),
	(139, '2026-12-31 13:39:37.184464+00', 'Not elected: Quin, by 0 of 3 (0.0 %)', 3, NULL),
	(140, '2026-12-31 13:39:37.184465+00', 'Fingerprint of this vote: dd60-ba54-612f-824a-0c61-83e8-e7fe-4349', 3, NULL),
	(141, '2026-12-31 13:39:37.184466+00', 'A new poll has been posted for Cox', 3, NULL),
	(142, '2026-12-31 13:39:37.184467+00', 'Question 3 elects 1 of 2, with any number of names; votes are cast on Plenum''s page', 3, NULL),
	(143, '2026-12-31 13:39:37.184468+00', 'Question 3 is decided by the most votes; may vote: 7', 3, NULL),
	(144, '2026-12-31 13:39:37.184469+00', 'Poll has completed', 3, NULL),
	(145, '2026-12-31 13:39:37.18447+00', 'Answer "Pia": 3 votes', 3, NULL),
	(146, '2026-12-31 13:39:37.184471+00', 'Answer "Rae": 2 votes', 3, NULL),
	(147, '2026-12-31 13:39:37.184472+00', 'Votes for Pia: Ada Berg, Bo Lind, Fay Gill', 3, NULL),
	(148, '2026-12-31 13:39:37.184473+00', 'Votes for Rae: Ada Berg, Bo Lind', 3, NULL),
	(149, '2026-12-31 13:39:37.184474+00', 'Question 3: 4 of 7 did not vote', 3, NULL),
	(150, '2026-12-31 13:39:37.184475+00', 'Elected: Pia, by 3 of 3 (100.0 %)', 3, NULL),
	(151, '2026-12-31 13:39:37.184476+00', 'Not elected: Rae, by 2 of 3 (66.6 %)', 3, NULL),
	(152, '2026-12-31 13:39:37.184477+00', 'Fingerprint of this vote: 727d-4e3e-d6fa-110a-39e4-203f-8540-12a7', 3, NULL),
	(153, '2026-12-31 13:39:37.184478+00', 'Fingerprint of the minutes: c676-5081-51c8-aad4-519b-4ef2-7b43-9edb', 3, NULL),
	(154, '2026-12-31 13:39:37.184479+00', 'This meeting is now finished', 3, NULL),
	(165, '2026-12-31 13:39:41.553042+00', 'Members on the roll: 7', 4, NULL),
	(166, '2026-12-31 13:39:41.553043+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(167, '2026-12-31 13:39:41.553044+00', 'Fingerprint of the rules and the roll: 0d67-09ee-7409-21ff-7393-4472-6540-a7f8', 4, NULL),
	(169, '2026-12-31 13:39:41.651208+00', 'Organisers'' log, 2026-12-31 13:39:40 UTC, organiser Olga: links exported', 4, NULL),
	(174, '2026-12-31 13:39:41.841163+00', 'Question 1: votes in the hall: 7 of 7, entered by Olga, confirmed by Olga', 4, NULL),
	(185, '2026-12-31 13:39:41.961068+00', 'A new poll has been posted for Clause 2', 4, NULL),
	(186, '2026-12-31 13:39:41.961069+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(187, '2026-12-31 13:39:41.96107+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 7', 4, NULL),
	(188, '2026-12-31 13:39:41.961071+00', 'Question 2 is decided by show of hands', 4, NULL),
	(205, '2026-12-31 13:39:42.288749+00', 'Poll has completed', 4, NULL),
	(206, '2026-12-31 13:39:42.28875+00', 'Answer "Yes": 4 votes', 4, NULL),
	(207, '2026-12-31 13:39:42.288751+00', 'Answer "No": 3 votes', 4, NULL),
	(208, '2026-12-31 13:39:42.288752+00', 'Answer "Abstain": 0 votes', 4, NULL),
	(209, '2026-12-31 13:39:42.288753+00', 'Question 3: 0 of 7 did not vote', 4, NULL),
	(210, '2026-12-31 13:39:42.288754+00', 'Not carried: 4 of 7 (57.1 %), 5 needed of the yes and no votes; abstentions: 0', 4, NULL),
	(211, '2026-12-31 13:39:42.288755+00', 'Fingerprint of this vote: 5e6b-2b61-610c-24f3-3bd5-2087-7483-f125', 4, NULL),
	(220, '2026-12-31 13:39:42.704338+00', 'Question 4: votes in the hall: 7 of 7, entered by Olga, confirmed by Olga', 4, NULL),
	(245, '2026-12-31 13:39:43.08402+00', 'Note 1 for the minutes, by Olga: After this vote there was a recess.', 4, NULL),
	(264, '2026-12-31 13:39:43.408869+00', 'A new poll has been posted for Membership application of Kim Lark', 4, NULL),
	(265, '2026-12-31 13:39:43.40887+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(266, '2026-12-31 13:39:43.408871+00', 'Question 7 needs more than 1/2 of the yes and no votes; may vote: 7', 4, NULL),
	(267, '2026-12-31 13:39:43.408872+00', 'Question 7 is decided by a declaration of the chair', 4, NULL),
	(294, '2026-12-31 13:39:43.809981+00', 'Poll has completed', 4, NULL),
	(295, '2026-12-31 13:39:43.809982+00', 'Answer "Yes": 5 votes', 4, NULL),
	(296, '2026-12-31 13:39:43.809983+00', 'Answer "No": 2 votes', 4, NULL),
	(297, '2026-12-31 13:39:43.809984+00', 'Answer "Abstain": 0 votes', 4, NULL),
	(298, '2026-12-31 13:39:43.809985+00', 'Question 9: 0 of 7 did not vote', 4, NULL),
	(299, '2026-12-31 13:39:43.809986+00', 'Carried: 5 of 7 (71.4 %), 4 needed of the yes and no votes; abstentions: 0', 4, NULL),
	(300, '2026-12-31 13:39:43.809987+00', 'Fingerprint of this vote: 661e-24a1-2241-063e-f196-0838-5160-6260', 4, NULL),
	(310, '2026-12-31 13:39:43.937144+00', 'Item 6 is closed', 4, NULL),
	(311, '2026-12-31 13:39:43.937145+00', 'Item 7.1: Budget', 4, NULL),
	(319, '2026-12-31 13:39:44.122281+00', 'Item 7.1 is closed', 4, NULL),
	(320, '2026-12-31 13:39:44.122282+00', 'Item 8.1: Budget', 4, NULL),
	(329, '2026-12-31 13:39:44.239031+00', 'Item 8.1 is closed', 4, NULL),
	(330, '2026-12-31 13:39:44.239032+00', 'Fingerprint of the minutes: 240b-633f-9642-e73a-1da2-a16e-bb10-8e5d', 4, NULL),
	(331, '2026-12-31 13:39:44.239033+00', 'This meeting is now finished', 4, NULL),
	(156, '2026-12-31 13:39:41.129866+00', 'Member Ada Berg was checked in by Olga, to vote on paper', 4, NULL),
	(159, '2026-12-31 13:39:41.30916+00', 'Member Di Nash was checked in by Olga, to vote on paper', 4, NULL),
	(161, '2026-12-31 13:39:41.389991+00', 'Member Fay Gill was checked in by Olga, to vote on paper', 4, NULL),
	(168, '2026-12-31 13:39:41.596877+00', 'Item 1.1: Clause 1', 4, NULL),
	(189, '2026-12-31 13:39:42.020279+00', 'Question 2: votes in the hall: 7 of 7, entered by Olga, confirmed by Olga', 4, NULL),
	(199, '2026-12-31 13:39:42.188081+00', 'Digest up to here: 6cd3-7e6a-3fe9-dde4-4c40-e57a-5f70-67da', 4, NULL),
	(204, '2026-12-31 13:39:42.276282+00', 'Question 3: votes in the hall: 7 of 7, entered by Olga, confirmed by Olga', 4, NULL),
	(214, '2026-12-31 13:39:42.420981+00', 'Digest up to here: e6c1-fa5f-5ea5-6f10-d3e4-085c-8885-5c03', 4, NULL),
	(215, '2026-12-31 13:39:42.511139+00', 'Item 2.1: Less', 4, NULL),
	(229, '2026-12-31 13:39:42.860448+00', 'Digest up to here: 0e9a-3241-ac9e-e708-3f49-7fb2-6942-fe29', 4, NULL),
	(246, '2026-12-31 13:39:43.128154+00', 'Item 2 is closed', 4, NULL),
	(247, '2026-12-31 13:39:43.128155+00', 'Item 3: Name', 4, NULL),
	(254, '2026-12-31 13:39:43.256857+00', 'Question 6: votes in the hall: 7 of 7, entered by Olga, confirmed by Olga', 4, NULL),
	(261, '2026-12-31 13:39:43.351078+00', 'Item 3 is closed', 4, NULL),
	(262, '2026-12-31 13:39:43.351079+00', 'Item 4: Membership application of Kim Lark', 4, NULL),
	(279, '2026-12-31 13:39:43.609808+00', 'Question 8: votes in the hall: 7 of 7, entered by Olga, confirmed by Olga', 4, NULL),
	(304, '2026-12-31 13:39:43.870965+00', 'A new poll has been posted for Hens', 4, NULL),
	(305, '2026-12-31 13:39:43.870966+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(359, '2027-01-01 21:13:04.065775+00', 'Item 1.1 is closed', 5, NULL),
	(306, '2026-12-31 13:39:43.870967+00', 'Question 10 needs more than 1/2 of the yes and no votes; may vote: 7', 4, NULL),
	(307, '2026-12-31 13:39:43.870968+00', 'Question 10 is decided by show of hands', 4, NULL),
	(326, '2026-12-31 13:39:44.191424+00', 'Poll has completed', 4, NULL),
	(327, '2026-12-31 13:39:44.191425+00', 'Question 12 is declared without a count: rejected', 4, NULL),
	(328, '2026-12-31 13:39:44.191426+00', 'Fingerprint of this vote: 92f4-28b9-92af-8c7a-f807-c203-131f-a963', 4, NULL),
	(333, '2026-12-31 13:39:44.836844+00', 'Digest up to here: 4d4a-f804-5817-d455-ec03-10ae-4f87-2904', 4, NULL),
	(334, '2026-12-31 13:39:44.836845+00', 'Minutes: …/meeting/4/KEY/minutes (KEY stands for your own key)', 4, NULL),
	(157, '2026-12-31 13:39:41.209326+00', 'Member Bo Lind was checked in by Olga, to vote on paper', 4, NULL),
	(170, '2026-12-31 13:39:41.662458+00', 'A new poll has been posted for Clause 1', 4, NULL),
	(171, '2026-12-31 13:39:41.662459+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(172, '2026-12-31 13:39:41.66246+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 7', 4, NULL),
	(173, '2026-12-31 13:39:41.662461+00', 'Question 1 is decided by show of hands', 4, NULL),
	(175, '2026-12-31 13:39:41.851379+00', 'Poll has completed', 4, NULL),
	(176, '2026-12-31 13:39:41.85138+00', 'Answer "Yes": 6 votes', 4, NULL),
	(177, '2026-12-31 13:39:41.851381+00', 'Answer "No": 1 vote', 4, NULL),
	(178, '2026-12-31 13:39:41.851382+00', 'Answer "Abstain": 0 votes', 4, NULL),
	(179, '2026-12-31 13:39:41.851383+00', 'Question 1: 0 of 7 did not vote', 4, NULL),
	(180, '2026-12-31 13:39:41.851384+00', 'Carried: 6 of 7 (85.7 %), 4 needed of the yes and no votes; abstentions: 0', 4, NULL),
	(181, '2026-12-31 13:39:41.851385+00', 'Fingerprint of this vote: 9640-d14f-7749-710a-cef4-336c-a4dc-b04e', 4, NULL),
	(182, '2026-12-31 13:39:41.925496+00', 'Item 1.1 is closed', 4, NULL),
	(183, '2026-12-31 13:39:41.925497+00', 'Item 1.2: Clause 2', 4, NULL),
	(200, '2026-12-31 13:39:42.211833+00', 'A new poll has been posted for Statutes', 4, NULL),
	(201, '2026-12-31 13:39:42.211834+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(202, '2026-12-31 13:39:42.211835+00', 'Question 3 needs at least 2/3 of the yes and no votes; may vote: 7', 4, NULL),
	(203, '2026-12-31 13:39:42.211836+00', 'Question 3 is decided by show of hands', 4, NULL),
	(228, '2026-12-31 13:39:42.825151+00', 'The text of item 2 is confirmed as amended', 4, NULL),
	(232, '2026-12-31 13:39:42.911892+00', 'A new poll has been posted for Party', 4, NULL),
	(233, '2026-12-31 13:39:42.911893+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(234, '2026-12-31 13:39:42.911894+00', 'Question 5 needs more than 1/2 of the yes and no votes; may vote: 7', 4, NULL),
	(235, '2026-12-31 13:39:42.911895+00', 'Question 5 is decided by show of hands', 4, NULL),
	(237, '2026-12-31 13:39:43.04289+00', 'Poll has completed', 4, NULL),
	(238, '2026-12-31 13:39:43.042891+00', 'Answer "Yes": 6 votes', 4, NULL),
	(239, '2026-12-31 13:39:43.042892+00', 'Answer "No": 1 vote', 4, NULL),
	(240, '2026-12-31 13:39:43.042893+00', 'Answer "Abstain": 0 votes', 4, NULL),
	(241, '2026-12-31 13:39:43.042894+00', 'Question 5: 0 of 7 did not vote', 4, NULL),
	(242, '2026-12-31 13:39:43.042895+00', 'Carried: 6 of 7 (85.7 %), 4 needed of the yes and no votes; abstentions: 0', 4, NULL),
	(243, '2026-12-31 13:39:43.042896+00', 'Fingerprint of this vote: f6d8-5df4-3f36-c51f-9f93-f484-9368-e00e', 4, NULL),
	(255, '2026-12-31 13:39:43.272524+00', 'Poll has completed', 4, NULL),
	(256, '2026-12-31 13:39:43.272525+00', 'Answer "Club": 2 votes', 4, NULL),
	(257, '2026-12-31 13:39:43.272526+00', 'Answer "Society": 5 votes', 4, NULL),
	(258, '2026-12-31 13:39:43.272527+00', 'Question 6: 0 of 7 did not vote', 4, NULL),
	(259, '2026-12-31 13:39:43.272528+00', 'Chosen: Society, with the most votes', 4, NULL),
	(260, '2026-12-31 13:39:43.272529+00', 'Fingerprint of this vote: 900d-7628-50fd-c9ff-62bc-fa45-b0cc-f1b6', 4, NULL),
	(268, '2026-12-31 13:39:43.448352+00', 'Poll has completed', 4, NULL),
	(269, '2026-12-31 13:39:43.448353+00', 'Question 7 is declared without a count: carried', 4, NULL),
	(270, '2026-12-31 13:39:43.448354+00', 'Question 7: in the words of the chair: "unanimously"', 4, NULL),
	(271, '2026-12-31 13:39:43.448355+00', 'Fingerprint of this vote: 03b4-cf60-5f08-21a4-fcb0-7d79-65c1-b057', 4, NULL),
	(275, '2026-12-31 13:39:43.575725+00', 'A new poll has been posted for Gate', 4, NULL),
	(276, '2026-12-31 13:39:43.575726+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(277, '2026-12-31 13:39:43.575727+00', 'Question 8 needs more than 1/2 of the yes and no votes; may vote: 7', 4, NULL),
	(278, '2026-12-31 13:39:43.575728+00', 'Question 8 is decided by show of hands', 4, NULL),
	(301, '2026-12-31 13:39:43.851228+00', 'Digest up to here: 0c98-8699-94b3-1d33-86bc-4e49-1d33-d9a6', 4, NULL),
	(316, '2026-12-31 13:39:44.07404+00', 'Poll has completed', 4, NULL),
	(317, '2026-12-31 13:39:44.074041+00', 'Question 11 is declared without a count: carried', 4, NULL),
	(318, '2026-12-31 13:39:44.074042+00', 'Fingerprint of this vote: 4434-173c-e069-bc5f-f883-5d29-d498-c99d', 4, NULL),
	(163, '2026-12-31 13:39:41.490966+00', 'This meeting is now open', 4, NULL),
	(164, '2026-12-31 13:39:41.490967+00', 'Anything sent from now on will be part of the permanent record', 4, NULL),
	(184, '2026-12-31 13:39:41.947651+00', 'Digest up to here: 0d19-b47a-68c2-6815-b582-1aca-c467-c7d3', 4, NULL),
	(212, '2026-12-31 13:39:42.388534+00', 'Item 1 is closed', 4, NULL),
	(213, '2026-12-31 13:39:42.388535+00', 'Item 2: Party', 4, NULL),
	(236, '2026-12-31 13:39:43.010975+00', 'Question 5: votes in the hall: 7 of 7, entered by Olga, confirmed by Olga', 4, NULL),
	(272, '2026-12-31 13:39:43.525173+00', 'Item 4 is closed', 4, NULL),
	(273, '2026-12-31 13:39:43.525174+00', 'Item 5: Gate', 4, NULL),
	(280, '2026-12-31 13:39:43.668729+00', 'Poll has completed', 4, NULL),
	(281, '2026-12-31 13:39:43.66873+00', 'Answer "Yes": 3 votes', 4, NULL),
	(282, '2026-12-31 13:39:43.668731+00', 'Answer "No": 4 votes', 4, NULL),
	(283, '2026-12-31 13:39:43.668732+00', 'Answer "Abstain": 0 votes', 4, NULL),
	(284, '2026-12-31 13:39:43.668733+00', 'Question 8: 0 of 7 did not vote', 4, NULL),
	(285, '2026-12-31 13:39:43.668734+00', 'Not carried: 3 of 7 (42.8 %), 4 needed of the yes and no votes; abstentions: 0', 4, NULL),
	(286, '2026-12-31 13:39:43.668735+00', 'Fingerprint of this vote: e0f5-17b0-ff83-1aae-cf6f-267f-5f13-e47a', 4, NULL),
	(292, '2026-12-31 13:39:43.75211+00', 'Digest up to here: 524e-85a7-7fe9-2c05-efc8-fb02-20de-51bc', 4, NULL),
	(302, '2026-12-31 13:39:43.859666+00', 'Item 5 is closed', 4, NULL),
	(303, '2026-12-31 13:39:43.859667+00', 'Item 6: Hens', 4, NULL),
	(308, '2026-12-31 13:39:43.905629+00', 'The current poll has been aborted', 4, NULL),
	(309, '2026-12-31 13:39:43.90563+00', 'Fingerprint of this vote: 6aff-411f-0c14-d61a-950a-53ba-673c-2f4b', 4, NULL),
	(312, '2026-12-31 13:39:44.029196+00', 'A new poll has been posted for Budget', 4, NULL),
	(313, '2026-12-31 13:39:44.029197+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(314, '2026-12-31 13:39:44.029198+00', 'Question 11 needs more than 1/2 of the yes and no votes; may vote: 7', 4, NULL),
	(315, '2026-12-31 13:39:44.029199+00', 'Question 11 is decided by a declaration of the chair', 4, NULL),
	(321, '2026-12-31 13:39:44.138138+00', 'Digest up to here: 2afb-2d98-cc74-9981-0e85-5ee6-ba9d-b4d0', 4, NULL),
	(335, '2027-01-01 21:13:02.614416+00', 'Member Olga joined the meeting', 5, NULL),
	(336, '2027-01-01 21:13:03.18425+00', 'Member Ada Berg was checked in by Olga, to vote on paper', 5, NULL),
	(337, '2027-01-01 21:13:03.250252+00', 'Member Bo Lind was checked in by Olga, to vote on paper', 5, NULL),
	(338, '2027-01-01 21:13:03.30821+00', 'Member Cy Holm was checked in by Olga, to vote on paper', 5, NULL),
	(340, '2027-01-01 21:13:03.429508+00', 'This meeting is now open', 5, NULL),
	(339, '2027-01-01 21:13:03.379391+00', 'Member Di Nash was checked in by Olga, to vote on paper', 5, NULL),
	(346, '2027-01-01 21:13:03.716747+00', 'Item 1.1: Lower fee', 5, NULL),
	(361, '2027-01-01 21:13:04.11213+00', 'Digest up to here: 034b-3003-85d3-48e1-26f4-dcc3-c42d-ff93', 5, NULL),
	(382, '2027-01-01 21:13:07.515962+00', 'Member Bo Lind was checked in by Olga, to vote on paper', 6, NULL),
	(387, '2027-01-01 21:13:07.819239+00', 'Members on the roll: 7', 6, NULL),
	(388, '2027-01-01 21:13:07.81924+00', 'Present or represented: 4 of 7 (57.1 %), 0 of them represented; no quorum is needed', 6, NULL),
	(389, '2027-01-01 21:13:07.819241+00', 'Fingerprint of the rules and the roll: 7e7d-5164-f8aa-e35c-919f-821a-f38c-20f6', 6, NULL),
	(405, '2027-01-01 21:13:08.218288+00', 'Digest up to here: 6272-fa8f-fed3-f87b-26e1-fa67-1a89-3a32', 6, NULL),
	(431, '2027-01-01 21:13:11.571839+00', 'Members on the roll: 7', 7, NULL),
	(432, '2027-01-01 21:13:11.57184+00', 'Present or represented: 4 of 7 (57.1 %), 0 of them represented; no quorum is needed', 7, NULL),
	(433, '2027-01-01 21:13:11.571841+00', 'Fingerprint of the rules and the roll: 57d9-4c65-14aa-0a3d-5c82-624a-f011-b351', 7, NULL),
	(435, '2027-01-01 21:13:11.637174+00', 'Item 1.1: Lower fee', 7, NULL),
	(450, '2027-01-01 21:13:11.98928+00', 'Digest up to here: 0e93-ae4b-81c4-f0ed-ba3a-56af-87c0-ccac', 7, NULL),
	(466, '2027-01-01 21:13:12.607064+00', 'Digest up to here: 9d99-f109-2f2b-b2e2-5cee-4480-0127-69bc', 7, NULL),
	(471, '2027-01-01 21:13:14.637271+00', 'Member Bo Lind was checked in by Olga, to vote on paper', 8, NULL),
	(486, '2027-01-01 21:13:15.241772+00', 'Question 1: votes in the hall: 4 of 4, entered by Olga, confirmed by Olga', 8, NULL),
	(494, '2027-01-01 21:13:15.350835+00', 'Item 1.1 is closed', 8, NULL),
	(495, '2027-01-01 21:13:15.350836+00', 'Item 1: Fee', 8, NULL),
	(520, '2027-01-01 21:13:19.062781+00', 'This meeting is now open', 9, NULL),
	(521, '2027-01-01 21:13:19.062782+00', 'Anything sent from now on will be part of the permanent record', 9, NULL),
	(526, '2027-01-01 21:13:19.338977+00', 'Item 1.1: Lower fee', 9, NULL),
	(547, '2027-01-01 21:13:19.64768+00', 'Poll has completed', 9, NULL),
	(548, '2027-01-01 21:13:19.647681+00', 'Answer "Yes": 1 vote', 9, NULL),
	(549, '2027-01-01 21:13:19.647682+00', 'Answer "No": 3 votes', 9, NULL),
	(550, '2027-01-01 21:13:19.647683+00', 'Answer "Abstain": 0 votes', 9, NULL),
	(551, '2027-01-01 21:13:19.647684+00', 'Question 2: 0 of 4 did not vote', 9, NULL),
	(552, '2027-01-01 21:13:19.647685+00', 'Not carried: 1 of 4 (25.0 %), 3 needed of the yes and no votes; abstentions: 0', 9, NULL),
	(553, '2027-01-01 21:13:19.647686+00', 'Fingerprint of this vote: 30d2-e4d9-941b-e595-0113-0907-27d8-6858', 9, NULL),
	(563, '2027-01-01 21:13:22.234285+00', 'Member Cy Holm was checked in by Olga, to vote on paper', 10, NULL),
	(600, '2027-01-01 21:13:23.188242+00', 'A new poll has been posted for Fee', 10, NULL),
	(601, '2027-01-01 21:13:23.188243+00', 'Present or represented: 4 of 7 (57.1 %), 0 of them represented; no quorum is needed', 10, NULL),
	(602, '2027-01-01 21:13:23.188244+00', 'Question 3 needs more than 1/2 of the yes and no votes; may vote: 4', 10, NULL),
	(603, '2027-01-01 21:13:23.188245+00', 'Question 3 is decided by show of hands', 10, NULL),
	(612, '2027-01-01 21:13:23.330574+00', 'Item 1 is closed', 10, NULL),
	(613, '2027-01-01 21:13:23.330575+00', 'Fingerprint of the minutes: bcbd-9df4-0d85-04c7-a48c-74d8-dfc0-1c6a', 10, NULL),
	(614, '2027-01-01 21:13:23.330576+00', 'This meeting is now finished', 10, NULL),
	(621, '2027-01-01 21:13:26.050524+00', 'Member Cy Holm was checked in by Olga, to vote on paper', 11, NULL),
	(634, '2027-01-01 21:13:26.71778+00', 'Question 1: votes in the hall: 4 of 4, entered by Olga, confirmed by Olga', 11, NULL),
	(649, '2027-01-01 21:13:26.941684+00', 'Question 2: votes in the hall: 4 of 4, entered by Olga, confirmed by Olga', 11, NULL),
	(657, '2027-01-01 21:13:27.047709+00', 'Digest up to here: e59a-e481-504a-016f-bdcf-0e2e-6f61-b52b', 11, NULL),
	(341, '2027-01-01 21:13:03.429509+00', 'Anything sent from now on will be part of the permanent record', 5, NULL),
	(342, '2027-01-01 21:13:03.655757+00', 'Members on the roll: 7', 5, NULL),
	(343, '2027-01-01 21:13:03.655758+00', 'Present or represented: 4 of 7 (57.1 %), 0 of them represented; no quorum is needed', 5, NULL),
	(344, '2027-01-01 21:13:03.655759+00', 'Fingerprint of the rules and the roll: d832-010b-80dd-8274-d581-8be0-aa36-c559', 5, NULL),
	(351, '2027-01-01 21:13:03.908105+00', 'Question 1: votes in the hall: 4 of 4, entered by Olga, confirmed by Olga', 5, NULL),
	(367, '2027-01-01 21:13:04.279722+00', 'Poll has completed', 5, NULL),
	(368, '2027-01-01 21:13:04.279723+00', 'Answer "Yes": 1 vote', 5, NULL),
	(369, '2027-01-01 21:13:04.279724+00', 'Answer "No": 3 votes', 5, NULL),
	(370, '2027-01-01 21:13:04.279725+00', 'Answer "Abstain": 0 votes', 5, NULL),
	(371, '2027-01-01 21:13:04.279726+00', 'Question 2: 0 of 4 did not vote', 5, NULL),
	(372, '2027-01-01 21:13:04.279727+00', 'Not carried: 1 of 4 (25.0 %), 3 needed of the yes and no votes; abstentions: 0', 5, NULL),
	(373, '2027-01-01 21:13:04.279728+00', 'Fingerprint of this vote: 4f13-df91-de42-4cc1-a4dd-ecce-f481-d113', 5, NULL),
	(381, '2027-01-01 21:13:07.498993+00', 'Member Ada Berg was checked in by Olga, to vote on paper', 6, NULL),
	(410, '2027-01-01 21:13:08.309267+00', 'Question 2: votes in the hall: 4 of 4, entered by Olga, confirmed by Olga', 6, NULL),
	(434, '2027-01-01 21:13:11.619752+00', 'Organisers'' log, 2027-01-01 21:13:11 UTC, organiser Olga: links exported', 7, NULL),
	(440, '2027-01-01 21:13:11.826884+00', 'Question 1: votes in the hall: 4 of 4, entered by Olga, confirmed by Olga', 7, NULL),
	(451, '2027-01-01 21:13:12.007365+00', 'A new poll has been posted for Fee', 7, NULL),
	(452, '2027-01-01 21:13:12.007366+00', 'Present or represented: 4 of 7 (57.1 %), 0 of them represented; no quorum is needed', 7, NULL),
	(453, '2027-01-01 21:13:12.007367+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 4', 7, NULL),
	(454, '2027-01-01 21:13:12.007368+00', 'Question 2 is decided by show of hands', 7, NULL),
	(469, '2027-01-01 21:13:14.012238+00', 'Member Olga joined the meeting', 8, NULL),
	(473, '2027-01-01 21:13:14.729844+00', 'Member Di Nash was checked in by Olga, to vote on paper', 8, NULL),
	(474, '2027-01-01 21:13:14.776711+00', 'This meeting is now open', 8, NULL),
	(475, '2027-01-01 21:13:14.776712+00', 'Anything sent from now on will be part of the permanent record', 8, NULL),
	(479, '2027-01-01 21:13:15.07578+00', 'Organisers'' log, 2027-01-01 21:13:14 UTC, organiser Olga: links exported', 8, NULL),
	(481, '2027-01-01 21:13:15.146983+00', 'A new poll has been posted for Lower fee', 8, NULL),
	(482, '2027-01-01 21:13:15.146984+00', 'Present or represented: 4 of 7 (57.1 %), 0 of them represented; no quorum is needed', 8, NULL),
	(483, '2027-01-01 21:13:15.146985+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 4', 8, NULL),
	(484, '2027-01-01 21:13:15.146986+00', 'Question 1 is decided by show of hands', 8, NULL),
	(485, '2027-01-01 21:13:15.146987+00', 'Question 1 puts these words: "The fee is 40."', 8, NULL),
	(497, '2027-01-01 21:13:15.468396+00', 'A new poll has been posted for Fee', 8, NULL),
	(498, '2027-01-01 21:13:15.468397+00', 'Present or represented: 4 of 7 (57.1 %), 0 of them represented; no quorum is needed', 8, NULL),
	(499, '2027-01-01 21:13:15.468398+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 4', 8, NULL),
	(500, '2027-01-01 21:13:15.468399+00', 'Question 2 is decided by show of hands', 8, NULL),
	(513, '2027-01-01 21:13:16.92188+00', 'Digest up to here: eb8f-2ebb-9a9b-3889-0f59-390b-a32f-7563', 8, NULL),
	(514, '2027-01-01 21:13:16.921881+00', 'Minutes: …/meeting/8/KEY/minutes (KEY stands for your own key)', 8, NULL),
	(518, '2027-01-01 21:13:18.986304+00', 'Member Cy Holm was checked in by Olga, to vote on paper', 9, NULL),
	(532, '2027-01-01 21:13:19.440213+00', 'Poll has completed', 9, NULL),
	(533, '2027-01-01 21:13:19.440214+00', 'Answer "Yes": 1 vote', 9, NULL),
	(534, '2027-01-01 21:13:19.440215+00', 'Answer "No": 3 votes', 9, NULL),
	(535, '2027-01-01 21:13:19.440216+00', 'Answer "Abstain": 0 votes', 9, NULL),
	(536, '2027-01-01 21:13:19.440217+00', 'Question 1: 0 of 4 did not vote', 9, NULL),
	(537, '2027-01-01 21:13:19.440218+00', 'Not carried: 1 of 4 (25.0 %), 3 needed of the yes and no votes; abstentions: 0', 9, NULL),
	(538, '2027-01-01 21:13:19.440219+00', 'Fingerprint of this vote: 379b-f045-c34a-8e41-5ae8-dce2-52d6-dd18', 9, NULL),
	(542, '2027-01-01 21:13:19.569119+00', 'A new poll has been posted for Fee', 9, NULL),
	(543, '2027-01-01 21:13:19.56912+00', 'Present or represented: 4 of 7 (57.1 %), 0 of them represented; no quorum is needed', 9, NULL),
	(544, '2027-01-01 21:13:19.569121+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 4', 9, NULL),
	(545, '2027-01-01 21:13:19.569122+00', 'Question 2 is decided by show of hands', 9, NULL),
	(554, '2027-01-01 21:13:19.723944+00', 'Item 1 is closed', 9, NULL),
	(555, '2027-01-01 21:13:19.723945+00', 'Fingerprint of the minutes: 8b05-fe78-3e55-1ae3-6845-364e-7fef-167d', 9, NULL),
	(556, '2027-01-01 21:13:19.723946+00', 'This meeting is now finished', 9, NULL),
	(558, '2027-01-01 21:13:20.541075+00', 'Digest up to here: 7afe-e2bd-2392-9ac0-09c3-4b81-15f8-38a3', 9, NULL),
	(559, '2027-01-01 21:13:20.541076+00', 'Minutes: …/meeting/9/KEY/minutes (KEY stands for your own key)', 9, NULL),
	(561, '2027-01-01 21:13:22.146146+00', 'Member Ada Berg was checked in by Olga, to vote on paper', 10, NULL),
	(565, '2027-01-01 21:13:22.445778+00', 'This meeting is now open', 10, NULL),
	(566, '2027-01-01 21:13:22.445779+00', 'Anything sent from now on will be part of the permanent record', 10, NULL),
	(571, '2027-01-01 21:13:22.702642+00', 'Organisers'' log, 2027-01-01 21:13:22 UTC, organiser Olga: links exported', 10, NULL),
	(585, '2027-01-01 21:13:22.90682+00', 'A new poll has been posted for The fee is 40.', 10, NULL),
	(586, '2027-01-01 21:13:22.906821+00', 'Present or represented: 4 of 7 (57.1 %), 0 of them represented; no quorum is needed', 10, NULL),
	(587, '2027-01-01 21:13:22.906822+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 4', 10, NULL),
	(588, '2027-01-01 21:13:22.906823+00', 'Question 2 is decided by show of hands', 10, NULL),
	(597, '2027-01-01 21:13:23.139463+00', 'Item 1.1 is closed', 10, NULL),
	(598, '2027-01-01 21:13:23.139464+00', 'Item 1: Fee', 10, NULL),
	(605, '2027-01-01 21:13:23.272386+00', 'Poll has completed', 10, NULL),
	(606, '2027-01-01 21:13:23.272387+00', 'Answer "Yes": 1 vote', 10, NULL),
	(607, '2027-01-01 21:13:23.272388+00', 'Answer "No": 3 votes', 10, NULL),
	(608, '2027-01-01 21:13:23.272389+00', 'Answer "Abstain": 0 votes', 10, NULL),
	(609, '2027-01-01 21:13:23.27239+00', 'Question 3: 0 of 4 did not vote', 10, NULL),
	(610, '2027-01-01 21:13:23.272391+00', 'Not carried: 1 of 4 (25.0 %), 3 needed of the yes and no votes; abstentions: 0', 10, NULL),
	(611, '2027-01-01 21:13:23.272392+00', 'Fingerprint of this vote: 53f8-ad6e-3bc2-2147-ebae-8a21-df95-40e3', 10, NULL),
	(620, '2027-01-01 21:13:25.998313+00', 'Member Bo Lind was checked in by Olga, to vote on paper', 11, NULL),
	(623, '2027-01-01 21:13:26.180254+00', 'This meeting is now open', 11, NULL),
	(624, '2027-01-01 21:13:26.180255+00', 'Anything sent from now on will be part of the permanent record', 11, NULL),
	(625, '2027-01-01 21:13:26.494224+00', 'Members on the roll: 7', 11, NULL),
	(626, '2027-01-01 21:13:26.494225+00', 'Present or represented: 4 of 7 (57.1 %), 0 of them represented; no quorum is needed', 11, NULL),
	(627, '2027-01-01 21:13:26.494226+00', 'Fingerprint of the rules and the roll: 9052-04ee-1f2d-6c5c-9e02-bbb0-5daa-4ca6', 11, NULL),
	(629, '2027-01-01 21:13:26.583747+00', 'Item 1.1: Lower fee', 11, NULL),
	(645, '2027-01-01 21:13:26.832077+00', 'A new poll has been posted for Fee', 11, NULL),
	(646, '2027-01-01 21:13:26.832078+00', 'Present or represented: 4 of 7 (57.1 %), 0 of them represented; no quorum is needed', 11, NULL),
	(647, '2027-01-01 21:13:26.832079+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 4', 11, NULL),
	(345, '2027-01-01 21:13:03.694741+00', 'Organisers'' log, 2027-01-01 21:13:03 UTC, organiser Olga: links exported', 5, NULL),
	(347, '2027-01-01 21:13:03.771993+00', 'A new poll has been posted for Lower fee', 5, NULL),
	(348, '2027-01-01 21:13:03.771994+00', 'Present or represented: 4 of 7 (57.1 %), 0 of them represented; no quorum is needed', 5, NULL),
	(349, '2027-01-01 21:13:03.771995+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 4', 5, NULL),
	(350, '2027-01-01 21:13:03.771996+00', 'Question 1 is decided by show of hands', 5, NULL),
	(352, '2027-01-01 21:13:03.934659+00', 'Poll has completed', 5, NULL),
	(353, '2027-01-01 21:13:03.93466+00', 'Answer "Yes": 3 votes', 5, NULL),
	(354, '2027-01-01 21:13:03.934661+00', 'Answer "No": 1 vote', 5, NULL),
	(355, '2027-01-01 21:13:03.934662+00', 'Answer "Abstain": 0 votes', 5, NULL),
	(356, '2027-01-01 21:13:03.934663+00', 'Question 1: 0 of 4 did not vote', 5, NULL),
	(357, '2027-01-01 21:13:03.934664+00', 'Carried: 3 of 4 (75.0 %), 3 needed of the yes and no votes; abstentions: 0', 5, NULL),
	(358, '2027-01-01 21:13:03.934665+00', 'Fingerprint of this vote: 8b2d-7a67-46e3-267b-fa72-159b-92d3-e23e', 5, NULL),
	(362, '2027-01-01 21:13:04.136419+00', 'A new poll has been posted for Fee', 5, NULL),
	(363, '2027-01-01 21:13:04.13642+00', 'Present or represented: 4 of 7 (57.1 %), 0 of them represented; no quorum is needed', 5, NULL),
	(364, '2027-01-01 21:13:04.136421+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 4', 5, NULL),
	(365, '2027-01-01 21:13:04.136422+00', 'Question 2 is decided by show of hands', 5, NULL),
	(378, '2027-01-01 21:13:05.177101+00', 'Digest up to here: ba53-c485-ce23-1cce-9e17-dd50-0381-3a7a', 5, NULL),
	(379, '2027-01-01 21:13:05.177102+00', 'Minutes: …/meeting/5/KEY/minutes (KEY stands for your own key)', 5, NULL),
	(380, '2027-01-01 21:13:06.90248+00', 'Member Olga joined the meeting', 6, NULL),
	(383, '2027-01-01 21:13:07.566406+00', 'Member Cy Holm was checked in by Olga, to vote on paper', 6, NULL),
	(385, '2027-01-01 21:13:07.632479+00', 'This meeting is now open', 6, NULL),
	(386, '2027-01-01 21:13:07.63248+00', 'Anything sent from now on will be part of the permanent record', 6, NULL),
	(391, '2027-01-01 21:13:07.886937+00', 'Item 1: Fee', 6, NULL),
	(398, '2027-01-01 21:13:08.143905+00', 'Poll has completed', 6, NULL),
	(399, '2027-01-01 21:13:08.143906+00', 'Answer "Yes": 3 votes', 6, NULL),
	(400, '2027-01-01 21:13:08.143907+00', 'Answer "No": 1 vote', 6, NULL),
	(401, '2027-01-01 21:13:08.143908+00', 'Answer "Abstain": 0 votes', 6, NULL),
	(402, '2027-01-01 21:13:08.143909+00', 'Question 1: 0 of 4 did not vote', 6, NULL),
	(403, '2027-01-01 21:13:08.14391+00', 'Carried: 3 of 4 (75.0 %), 3 needed of the yes and no votes; abstentions: 0', 6, NULL),
	(404, '2027-01-01 21:13:08.143911+00', 'Fingerprint of this vote: 53c5-7eaa-e0b8-1f15-61d3-1582-2786-4421', 6, NULL),
	(411, '2027-01-01 21:13:08.326853+00', 'Poll has completed', 6, NULL),
	(412, '2027-01-01 21:13:08.326854+00', 'Answer "Yes": 1 vote', 6, NULL),
	(413, '2027-01-01 21:13:08.326855+00', 'Answer "No": 3 votes', 6, NULL),
	(414, '2027-01-01 21:13:08.326856+00', 'Answer "Abstain": 0 votes', 6, NULL),
	(415, '2027-01-01 21:13:08.326857+00', 'Question 2: 0 of 4 did not vote', 6, NULL),
	(416, '2027-01-01 21:13:08.326858+00', 'Not carried: 1 of 4 (25.0 %), 3 needed of the yes and no votes; abstentions: 0', 6, NULL),
	(417, '2027-01-01 21:13:08.326859+00', 'Fingerprint of this vote: 9bcc-9153-96ed-25e0-1184-5fe4-853f-b0ca', 6, NULL),
	(418, '2027-01-01 21:13:08.408497+00', 'Item 1 is closed', 6, NULL),
	(419, '2027-01-01 21:13:08.408498+00', 'Fingerprint of the minutes: e8d1-fd01-0730-5568-d93e-797c-1816-9234', 6, NULL),
	(420, '2027-01-01 21:13:08.408499+00', 'This meeting is now finished', 6, NULL),
	(421, '2027-01-01 21:13:09.300016+00', 'Digest up to here: e370-8e6c-b273-3979-478a-6a88-9875-3e3a', 6, NULL),
	(422, '2027-01-01 21:13:09.42551+00', 'Digest up to here: a4cb-bcea-27cc-32be-aafb-ec9e-1796-5d37', 6, NULL),
	(423, '2027-01-01 21:13:09.425511+00', 'Minutes: …/meeting/6/KEY/minutes (KEY stands for your own key)', 6, NULL),
	(424, '2027-01-01 21:13:10.93645+00', 'Member Olga joined the meeting', 7, NULL),
	(425, '2027-01-01 21:13:11.208865+00', 'Member Ada Berg was checked in by Olga, to vote on paper', 7, NULL),
	(428, '2027-01-01 21:13:11.317778+00', 'Member Di Nash was checked in by Olga, to vote on paper', 7, NULL),
	(429, '2027-01-01 21:13:11.364976+00', 'This meeting is now open', 7, NULL),
	(430, '2027-01-01 21:13:11.364977+00', 'Anything sent from now on will be part of the permanent record', 7, NULL),
	(441, '2027-01-01 21:13:11.851615+00', 'Poll has completed', 7, NULL),
	(442, '2027-01-01 21:13:11.851616+00', 'Answer "Yes": 3 votes', 7, NULL),
	(443, '2027-01-01 21:13:11.851617+00', 'Answer "No": 1 vote', 7, NULL),
	(444, '2027-01-01 21:13:11.851618+00', 'Answer "Abstain": 0 votes', 7, NULL),
	(445, '2027-01-01 21:13:11.851619+00', 'Question 1: 0 of 4 did not vote', 7, NULL),
	(446, '2027-01-01 21:13:11.85162+00', 'Carried: 3 of 4 (75.0 %), 3 needed of the yes and no votes; abstentions: 0', 7, NULL),
	(447, '2027-01-01 21:13:11.851621+00', 'Fingerprint of this vote: 290f-1e56-de63-1502-aa0f-30c0-9bc3-7d73', 7, NULL),
	(448, '2027-01-01 21:13:11.923258+00', 'Item 1.1 is closed', 7, NULL),
	(449, '2027-01-01 21:13:11.923259+00', 'Item 1: Fee', 7, NULL),
	(456, '2027-01-01 21:13:12.113919+00', 'Poll has completed', 7, NULL),
	(457, '2027-01-01 21:13:12.11392+00', 'Answer "Yes": 1 vote', 7, NULL),
	(458, '2027-01-01 21:13:12.113921+00', 'Answer "No": 3 votes', 7, NULL),
	(459, '2027-01-01 21:13:12.113922+00', 'Answer "Abstain": 0 votes', 7, NULL),
	(460, '2027-01-01 21:13:12.113923+00', 'Question 2: 0 of 4 did not vote', 7, NULL),
	(461, '2027-01-01 21:13:12.113924+00', 'Not carried: 1 of 4 (25.0 %), 3 needed of the yes and no votes; abstentions: 0', 7, NULL),
	(462, '2027-01-01 21:13:12.113925+00', 'Fingerprint of this vote: afde-f638-5054-3618-60a3-0832-5205-579d', 7, NULL),
	(463, '2027-01-01 21:13:12.169764+00', 'Item 1 is closed', 7, NULL),
	(464, '2027-01-01 21:13:12.169765+00', 'Fingerprint of the minutes: 523e-94c3-4e77-ee77-84e7-de44-8727-878e', 7, NULL),
	(465, '2027-01-01 21:13:12.169766+00', 'This meeting is now finished', 7, NULL),
	(467, '2027-01-01 21:13:12.703868+00', 'Digest up to here: 8d66-7367-b1d7-cc3e-3355-0b33-7748-b13d', 7, NULL),
	(468, '2027-01-01 21:13:12.703869+00', 'Minutes: …/meeting/7/KEY/minutes (KEY stands for your own key)', 7, NULL),
	(470, '2027-01-01 21:13:14.579944+00', 'Member Ada Berg was checked in by Olga, to vote on paper', 8, NULL),
	(476, '2027-01-01 21:13:15.03375+00', 'Members on the roll: 7', 8, NULL),
	(477, '2027-01-01 21:13:15.033751+00', 'Present or represented: 4 of 7 (57.1 %), 0 of them represented; no quorum is needed', 8, NULL),
	(478, '2027-01-01 21:13:15.033752+00', 'Fingerprint of the rules and the roll: 7779-ac2f-4ecf-39b4-7b44-5df3-fbe4-fa07', 8, NULL),
	(480, '2027-01-01 21:13:15.090505+00', 'Item 1.1: Lower fee', 8, NULL),
	(487, '2027-01-01 21:13:15.261846+00', 'Poll has completed', 8, NULL),
	(488, '2027-01-01 21:13:15.261847+00', 'Answer "Yes": 3 votes', 8, NULL),
	(489, '2027-01-01 21:13:15.261848+00', 'Answer "No": 1 vote', 8, NULL),
	(490, '2027-01-01 21:13:15.261849+00', 'Answer "Abstain": 0 votes', 8, NULL),
	(491, '2027-01-01 21:13:15.26185+00', 'Question 1: 0 of 4 did not vote', 8, NULL),
	(492, '2027-01-01 21:13:15.261851+00', 'Carried: 3 of 4 (75.0 %), 3 needed of the yes and no votes; abstentions: 0', 8, NULL),
	(493, '2027-01-01 21:13:15.261852+00', 'Fingerprint of this vote: f8a2-1031-818b-08a5-9117-4b00-f20d-721f', 8, NULL),
	(496, '2027-01-01 21:13:15.445768+00', 'Digest up to here: 87fa-49e6-9caf-b763-6f84-1329-be05-e528', 8, NULL),
	(509, '2027-01-01 21:13:15.729843+00', 'Item 1 is closed', 8, NULL),
	(510, '2027-01-01 21:13:15.729844+00', 'Fingerprint of the minutes: f26f-11ad-cd92-d6df-7eaa-b294-4ceb-ca52', 8, NULL),
	(511, '2027-01-01 21:13:15.729845+00', 'This meeting is now finished', 8, NULL),
	(512, '2027-01-01 21:13:16.790832+00', 'Digest up to here: 4c8f-516c-1f83-8e00-afb8-cd18-afec-d6f2', 8, NULL),
	(515, '2027-01-01 21:13:18.414602+00', 'Member Olga joined the meeting', 9, NULL),
	(360, '2027-01-01 21:13:04.065776+00', 'Item 1: Fee', 5, NULL),
	(374, '2027-01-01 21:13:04.354341+00', 'Item 1 is closed', 5, NULL),
	(375, '2027-01-01 21:13:04.354342+00', 'Fingerprint of the minutes: cb27-4acb-3359-5cb3-064b-76e2-fb2b-bde5', 5, NULL),
	(376, '2027-01-01 21:13:04.354343+00', 'This meeting is now finished', 5, NULL),
	(384, '2027-01-01 21:13:07.596692+00', 'Member Di Nash was checked in by Olga, to vote on paper', 6, NULL),
	(392, '2027-01-01 21:13:07.962396+00', 'A new poll has been posted for Both?', 6, NULL),
	(393, '2027-01-01 21:13:07.962397+00', 'Present or represented: 4 of 7 (57.1 %), 0 of them represented; no quorum is needed', 6, NULL),
	(394, '2027-01-01 21:13:07.962398+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 4', 6, NULL),
	(395, '2027-01-01 21:13:07.962399+00', 'Question 1 is decided by show of hands', 6, NULL),
	(396, '2027-01-01 21:13:07.9624+00', 'Question 1 puts these words: "1.1 Lower fee: The fee is 40. 1.2 Day: It is due in May."', 6, NULL),
	(397, '2027-01-01 21:13:08.117792+00', 'Question 1: votes in the hall: 4 of 4, entered by Olga, confirmed by Olga', 6, NULL),
	(406, '2027-01-01 21:13:08.228124+00', 'A new poll has been posted for Fee', 6, NULL),
	(407, '2027-01-01 21:13:08.228125+00', 'Present or represented: 4 of 7 (57.1 %), 0 of them represented; no quorum is needed', 6, NULL),
	(408, '2027-01-01 21:13:08.228126+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 4', 6, NULL),
	(409, '2027-01-01 21:13:08.228127+00', 'Question 2 is decided by show of hands', 6, NULL),
	(426, '2027-01-01 21:13:11.250951+00', 'Member Bo Lind was checked in by Olga, to vote on paper', 7, NULL),
	(455, '2027-01-01 21:13:12.103014+00', 'Question 2: votes in the hall: 4 of 4, entered by Olga, confirmed by Olga', 7, NULL),
	(472, '2027-01-01 21:13:14.685829+00', 'Member Cy Holm was checked in by Olga, to vote on paper', 8, NULL),
	(502, '2027-01-01 21:13:15.640335+00', 'Poll has completed', 8, NULL),
	(503, '2027-01-01 21:13:15.640336+00', 'Answer "Yes": 1 vote', 8, NULL),
	(504, '2027-01-01 21:13:15.640337+00', 'Answer "No": 3 votes', 8, NULL),
	(505, '2027-01-01 21:13:15.640338+00', 'Answer "Abstain": 0 votes', 8, NULL),
	(506, '2027-01-01 21:13:15.640339+00', 'Question 2: 0 of 4 did not vote', 8, NULL),
	(507, '2027-01-01 21:13:15.64034+00', 'Not carried: 1 of 4 (25.0 %), 3 needed of the yes and no votes; abstentions: 0', 8, NULL),
	(508, '2027-01-01 21:13:15.640341+00', 'Fingerprint of this vote: 0463-747e-e297-6f33-57c8-e9e1-2bf1-3d1d', 8, NULL),
	(522, '2027-01-01 21:13:19.300875+00', 'Members on the roll: 7', 9, NULL),
	(523, '2027-01-01 21:13:19.300876+00', 'Present or represented: 4 of 7 (57.1 %), 0 of them represented; no quorum is needed', 9, NULL),
	(524, '2027-01-01 21:13:19.300877+00', 'Fingerprint of the rules and the roll: de0b-fa60-9601-0653-27fc-b7cf-a951-0bfb', 9, NULL),
	(546, '2027-01-01 21:13:19.634745+00', 'Question 2: votes in the hall: 4 of 4, entered by Olga, confirmed by Olga', 9, NULL),
	(557, '2027-01-01 21:13:20.455788+00', 'Digest up to here: a4de-aa3b-e258-44fd-ecd7-65cb-2f35-fddc', 9, NULL),
	(564, '2027-01-01 21:13:22.38636+00', 'Member Di Nash was checked in by Olga, to vote on paper', 10, NULL),
	(576, '2027-01-01 21:13:22.802961+00', 'Question 1: votes in the hall: 4 of 4, entered by Olga, confirmed by Olga', 10, NULL),
	(584, '2027-01-01 21:13:22.887905+00', 'Digest up to here: 7355-c959-92d6-6c0f-ab06-54be-464b-b94b', 10, NULL),
	(615, '2027-01-01 21:13:24.036477+00', 'Digest up to here: b362-450d-95e4-bc9a-2788-4716-e387-7905', 10, NULL),
	(622, '2027-01-01 21:13:26.115079+00', 'Member Di Nash was checked in by Olga, to vote on paper', 11, NULL),
	(642, '2027-01-01 21:13:26.78487+00', 'Digest up to here: 51b4-6a92-08cb-ec76-1601-2eef-b9f8-5578', 11, NULL),
	(366, '2027-01-01 21:13:04.245577+00', 'Question 2: votes in the hall: 4 of 4, entered by Olga, confirmed by Olga', 5, NULL),
	(377, '2027-01-01 21:13:04.918405+00', 'Digest up to here: da95-56b5-a5be-39c3-1d73-2821-f7ca-7b1f', 5, NULL),
	(390, '2027-01-01 21:13:07.861806+00', 'Organisers'' log, 2027-01-01 21:13:07 UTC, organiser Olga: links exported', 6, NULL),
	(427, '2027-01-01 21:13:11.283016+00', 'Member Cy Holm was checked in by Olga, to vote on paper', 7, NULL),
	(436, '2027-01-01 21:13:11.717016+00', 'A new poll has been posted for Lower fee', 7, NULL),
	(437, '2027-01-01 21:13:11.717017+00', 'Present or represented: 4 of 7 (57.1 %), 0 of them represented; no quorum is needed', 7, NULL),
	(438, '2027-01-01 21:13:11.717018+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 4', 7, NULL),
	(439, '2027-01-01 21:13:11.717019+00', 'Question 1 is decided by show of hands', 7, NULL),
	(501, '2027-01-01 21:13:15.629527+00', 'Question 2: votes in the hall: 4 of 4, entered by Olga, confirmed by Olga', 8, NULL),
	(539, '2027-01-01 21:13:19.533689+00', 'Item 1.1 is closed', 9, NULL),
	(540, '2027-01-01 21:13:19.53369+00', 'Item 1: Fee', 9, NULL),
	(570, '2027-01-01 21:13:22.668173+00', 'Item 1.1: Lower fee', 10, NULL),
	(590, '2027-01-01 21:13:23.041338+00', 'Poll has completed', 10, NULL),
	(591, '2027-01-01 21:13:23.041339+00', 'Answer "Yes": 1 vote', 10, NULL),
	(592, '2027-01-01 21:13:23.04134+00', 'Answer "No": 3 votes', 10, NULL),
	(593, '2027-01-01 21:13:23.041341+00', 'Answer "Abstain": 0 votes', 10, NULL),
	(594, '2027-01-01 21:13:23.041342+00', 'Question 2: 0 of 4 did not vote', 10, NULL),
	(595, '2027-01-01 21:13:23.041343+00', 'Not carried: 1 of 4 (25.0 %), 3 needed of the yes and no votes; abstentions: 0', 10, NULL),
	(596, '2027-01-01 21:13:23.041344+00', 'Fingerprint of this vote: 52c8-4ab0-44b7-53bb-3e59-9b2f-a7a9-2212', 10, NULL),
	(604, '2027-01-01 21:13:23.265071+00', 'Question 3: votes in the hall: 4 of 4, entered by Olga, confirmed by Olga', 10, NULL),
	(628, '2027-01-01 21:13:26.560727+00', 'Organisers'' log, 2027-01-01 21:13:25 UTC, organiser Olga: links exported', 11, NULL),
	(516, '2027-01-01 21:13:18.830384+00', 'Member Ada Berg was checked in by Olga, to vote on paper', 9, NULL),
	(525, '2027-01-01 21:13:19.326641+00', 'Organisers'' log, 2027-01-01 21:13:18 UTC, organiser Olga: links exported', 9, NULL),
	(560, '2027-01-01 21:13:21.726555+00', 'Member Olga joined the meeting', 10, NULL),
	(562, '2027-01-01 21:13:22.179024+00', 'Member Bo Lind was checked in by Olga, to vote on paper', 10, NULL),
	(567, '2027-01-01 21:13:22.615441+00', 'Members on the roll: 7', 10, NULL),
	(568, '2027-01-01 21:13:22.615442+00', 'Present or represented: 4 of 7 (57.1 %), 0 of them represented; no quorum is needed', 10, NULL),
	(569, '2027-01-01 21:13:22.615443+00', 'Fingerprint of the rules and the roll: 6a4d-aa01-e7ca-b7d4-1f05-b355-b053-238e', 10, NULL),
	(572, '2027-01-01 21:13:22.720666+00', 'A new poll has been posted for Lower fee', 10, NULL),
	(573, '2027-01-01 21:13:22.720667+00', 'Present or represented: 4 of 7 (57.1 %), 0 of them represented; no quorum is needed', 10, NULL),
	(574, '2027-01-01 21:13:22.720668+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 4', 10, NULL),
	(575, '2027-01-01 21:13:22.720669+00', 'Question 1 is decided by show of hands', 10, NULL),
	(599, '2027-01-01 21:13:23.169645+00', 'Digest up to here: d602-5ae5-6751-844e-7e5a-c7f2-7589-43ff', 10, NULL),
	(650, '2027-01-01 21:13:26.962989+00', 'Poll has completed', 11, NULL),
	(651, '2027-01-01 21:13:26.96299+00', 'Answer "Yes": 3 votes', 11, NULL),
	(652, '2027-01-01 21:13:26.962991+00', 'Answer "No": 1 vote', 11, NULL),
	(653, '2027-01-01 21:13:26.962992+00', 'Answer "Abstain": 0 votes', 11, NULL),
	(654, '2027-01-01 21:13:26.962993+00', 'Question 2: 0 of 4 did not vote', 11, NULL),
	(655, '2027-01-01 21:13:26.962994+00', 'Carried: 3 of 4 (75.0 %), 3 needed of the yes and no votes; abstentions: 0', 11, NULL),
	(656, '2027-01-01 21:13:26.962995+00', 'Fingerprint of this vote: 018a-e830-b5d0-8f7d-022a-65dc-f4ce-51b1', 11, NULL),
	(517, '2027-01-01 21:13:18.905775+00', 'Member Bo Lind was checked in by Olga, to vote on paper', 9, NULL),
	(527, '2027-01-01 21:13:19.367109+00', 'A new poll has been posted for Lower fee', 9, NULL),
	(528, '2027-01-01 21:13:19.36711+00', 'Present or represented: 4 of 7 (57.1 %), 0 of them represented; no quorum is needed', 9, NULL),
	(529, '2027-01-01 21:13:19.367111+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 4', 9, NULL),
	(530, '2027-01-01 21:13:19.367112+00', 'Question 1 is decided by show of hands', 9, NULL),
	(541, '2027-01-01 21:13:19.561306+00', 'Digest up to here: 7f21-8480-37ff-d9c4-b794-7578-979c-1901', 9, NULL),
	(589, '2027-01-01 21:13:23.022054+00', 'Question 2: votes in the hall: 4 of 4, entered by Olga, confirmed by Olga', 10, NULL),
	(635, '2027-01-01 21:13:26.727859+00', 'Poll has completed', 11, NULL),
	(636, '2027-01-01 21:13:26.72786+00', 'Answer "Yes": 3 votes', 11, NULL),
	(637, '2027-01-01 21:13:26.727861+00', 'Answer "No": 1 vote', 11, NULL),
	(638, '2027-01-01 21:13:26.727862+00', 'Answer "Abstain": 0 votes', 11, NULL),
	(639, '2027-01-01 21:13:26.727863+00', 'Question 1: 0 of 4 did not vote', 11, NULL),
	(640, '2027-01-01 21:13:26.727864+00', 'Carried: 3 of 4 (75.0 %), 3 needed of the yes and no votes; abstentions: 0', 11, NULL),
	(641, '2027-01-01 21:13:26.727865+00', 'Fingerprint of this vote: 0868-3ce8-536e-6de3-61bf-2ffa-9bcc-b20e', 11, NULL),
	(643, '2027-01-01 21:13:26.79286+00', 'Item 1.1 is closed', 11, NULL),
	(644, '2027-01-01 21:13:26.792861+00', 'Item 1: Fee', 11, NULL),
	(519, '2027-01-01 21:13:19.028999+00', 'Member Di Nash was checked in by Olga, to vote on paper', 9, NULL),
	(531, '2027-01-01 21:13:19.434565+00', 'Question 1: votes in the hall: 4 of 4, entered by Olga, confirmed by Olga', 9, NULL),
	(577, '2027-01-01 21:13:22.825794+00', 'Poll has completed', 10, NULL),
	(578, '2027-01-01 21:13:22.825795+00', 'Answer "Yes": 3 votes', 10, NULL),
	(579, '2027-01-01 21:13:22.825796+00', 'Answer "No": 1 vote', 10, NULL),
	(580, '2027-01-01 21:13:22.825797+00', 'Answer "Abstain": 0 votes', 10, NULL),
	(581, '2027-01-01 21:13:22.825798+00', 'Question 1: 0 of 4 did not vote', 10, NULL),
	(582, '2027-01-01 21:13:22.825799+00', 'Carried: 3 of 4 (75.0 %), 3 needed of the yes and no votes; abstentions: 0', 10, NULL),
	(583, '2027-01-01 21:13:22.8258+00', 'Fingerprint of this vote: 08c4-915b-51be-7795-1d3b-6e7e-d3c5-f363', 10, NULL),
	(616, '2027-01-01 21:13:24.122301+00', 'Digest up to here: db5f-b86a-d3f9-0390-130a-f45b-fa3b-8f6b', 10, NULL),
	(617, '2027-01-01 21:13:24.122302+00', 'Minutes: …/meeting/10/KEY/minutes (KEY stands for your own key)', 10, NULL),
	(618, '2027-01-01 21:13:25.499806+00', 'Member Olga joined the meeting', 11, NULL),
	(619, '2027-01-01 21:13:25.944525+00', 'Member Ada Berg was checked in by Olga, to vote on paper', 11, NULL),
	(630, '2027-01-01 21:13:26.63187+00', 'A new poll has been posted for Lower fee', 11, NULL),
	(631, '2027-01-01 21:13:26.631871+00', 'Present or represented: 4 of 7 (57.1 %), 0 of them represented; no quorum is needed', 11, NULL),
	(632, '2027-01-01 21:13:26.631872+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 4', 11, NULL),
	(633, '2027-01-01 21:13:26.631873+00', 'Question 1 is decided by show of hands', 11, NULL),
	(648, '2027-01-01 21:13:26.83208+00', 'Question 2 is decided by show of hands', 11, NULL),
	(661, '2027-01-01 21:13:27.764095+00', 'Digest up to here: b9fe-3409-09d2-9840-12b2-d1d6-1e8c-d736', 11, NULL),
	(662, '2027-01-01 21:13:27.764096+00', 'Minutes: …/meeting/11/KEY/minutes (KEY stands for your own key)', 11, NULL),
	(658, '2027-01-01 21:13:27.063009+00', 'Item 1 is closed', 11, NULL),
	(659, '2027-01-01 21:13:27.06301+00', 'Fingerprint of the minutes: dceb-414c-5d0c-be8c-94dc-31c9-a5ba-6e1c', 11, NULL),
	(660, '2027-01-01 21:13:27.063011+00', 'This meeting is now finished', 11, NULL);


--
-- Data for Name: membership_member; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_member VALUES
	(1, 'Ada Berg', 'ZZ', true, '9999-12-31', NULL, NULL, false),
	(2, 'Bo Lind', 'ZZ', true, '9999-12-31', NULL, NULL, false),
	(3, 'Cy Holm', 'ZZ', true, '9999-12-31', NULL, NULL, false),
	(4, 'Di Nash', 'ZZ', true, '9999-12-31', NULL, NULL, false),
	(5, 'Ed Olsen', 'ZZ', true, '9999-12-31', NULL, NULL, false),
	(6, 'Fay Gill', 'ZZ', true, '9999-12-31', NULL, NULL, false),
	(7, 'Gus Ek', 'ZZ', true, '9999-12-31', NULL, NULL, false),
	(-2000000010, 'Olga', 'ZZ', true, NULL, NULL, NULL, false);


--
-- Data for Name: membership_membermeetingkey; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_membermeetingkey VALUES
	(6, '4bOp7KkCSf6YheJ_vT9mYiRoYQIINGRnDJByT-gg71xNb7w_HNCnjA', 1, 6, NULL, NULL, false),
	(7, 'GeoUWgslmi4kNG5y-soL2vf-322EBVpPPe7KncKRd80hUOLMCeFlhQ', 1, 7, NULL, NULL, false),
	(1, 'fQZSaR-ncWZHv2u_7cCAayza7quI9NN-WqMp27hVgYpHaGsnlR5EhA', 1, 1, NULL, NULL, true),
	(2, 'GrVnjBqiAdvIFzMlfEY4_8inZ7fJQjjBm5OZ0TSUuXnlmqqg5YbmKA', 1, 2, NULL, NULL, true),
	(3, 'ObmIdRSp4-NLwgq75BrkK7KOqVRNbzHstNRILQXZ4TcNgadPFEuuZA', 1, 3, NULL, NULL, true),
	(4, 'mZXfkq1TxBwfaS8l9ZJwPpaNaSRuS1SvJ7qlS_4hGf6umXE1k37D_g', 1, 4, NULL, NULL, true),
	(5, 'qyXxOaAoKxPVJ4n1qyyh7BnTd8ogOKi-bKGR4nLlVaDObHbzgPVbIg', 1, 5, NULL, NULL, true),
	(8, 'KgJmYQwybnUgZOxsHYP2aYylD84PTn7LtgWlmg_iEmte14u_gTlKzA', 2, 1, NULL, NULL, false),
	(9, 'T1mvb3skCgkJLPB28IMxN3Pbv8mZ5n-jl_q5ylU8uKBqB8VkQEKv6g', 2, 2, NULL, NULL, false),
	(10, 'J-ha6KYGQZRgLU5Hj6nLJ8nSCyQrooB-fm6dXSRvvzNmXIuIFCxOag', 2, 3, NULL, NULL, false),
	(11, 'f9osDzv5DwsD71XmWAWD0PZEFAT9m_jp__WzDZKVrh7US8ab9boS1A', 2, 4, NULL, NULL, false),
	(12, 'mRQBOHzrD9YpEQN5RxPejPn05baihNlgNER3Gd98UwEbM7nQ-GxaZg', 2, 5, NULL, NULL, false),
	(13, 'vX3YZYDhkwCn08m9WvogLRbeUaO817nM7dx2Omy55vRcsOj2zLtxMQ', 2, 6, NULL, NULL, false),
	(14, 'Qcrt7uqrU4o-vg-lYSBruJXYfrv-H3atlXXj8tz3d6QnaBd74f7JkQ', 2, 7, NULL, NULL, false),
	(15, 'FVFVWVkoGH8UULPc-aujJ4K8KS17xQ84yvOqlZ0P0TRGbj9NBCgzhQ', 3, 1, NULL, NULL, false),
	(16, '-v6nas7rZQeqIZYtgu7-53qt4hjyMaWAR115YuTlaQklOocldJwIAw', 3, 2, NULL, NULL, false),
	(17, 'C91-bgTHYPaZYJ9W6mA0EymM0agG3Z-ehhvA2k7w0gx8CrEzJigS5Q', 3, 3, NULL, NULL, false),
	(18, '95f5ROJfjOh2PNRLaiCscN0NPPB-cHsTMGdZxYrsEmsyQ5m4J2e5Wg', 3, 4, NULL, NULL, false),
	(19, 'Lv9QQSgttRLC7dyM4o_Cl1Jq7p80CqWcb7GgfZK8JV6LbDCzqBlcyg', 3, 5, NULL, NULL, false),
	(20, 'bCOtZBsd5Fixb5ts1HyknBi_zTdb-3zs-fiXaDZaRffYH3vLAeUAVw', 3, 6, NULL, NULL, false),
	(21, 'fBBnpHhRgJZFWEUf_kKIdUmD9gNJ-dDEVb0Ij2Kpgvw_DkZEAKR_dg', 3, 7, NULL, NULL, false),
	(22, 'OLXZGQo_XnRE0AyVTtah5JAjA7unrc5w_NMmTKH9WLtfbrko7kKJuw', 4, 1, NULL, NULL, true),
	(23, 'TPnEl7xqZxvzXeoh-VlmWJmPycBqe5Za5YuX8KjgH4EUiVr4E_KOnQ', 4, 2, NULL, NULL, true),
	(24, 'n3vqT2L1FtDZW30upj3_BdjErdvnzb-x0WgroCCQ0XMkY9Bstv-vAw', 4, 3, NULL, NULL, true),
	(25, 'oF48R6z4k3KpjyZvCNy2rg-8ps_ydNRHAI8gv1vM_8A_1NP36D47Bw', 4, 4, NULL, NULL, true),
	(26, 'cr-6C4PHQQBOZRZgb9FeYjUUbRS7MNHG20Q7ajN8WIQBHX0DnMbs4Q', 4, 5, NULL, NULL, true),
	(27, 'w8mlTqXIr4_t57MzdOS8rRZ8H1iezsBcarIsaLp3u_enN1tsnpaOIQ', 4, 6, NULL, NULL, true),
	(28, 'TpO42BVsmyWGrQCi3vQwCtMxNlZuIm3yC_t5e8mzSTb8iJdm1FU34g', 4, 7, NULL, NULL, true),
	(33, 'z5tlPGrE-Sp-jAVXSvZkzikSgjePdnjlJ_btk6z39ujYrjNUN974_A', 5, 5, NULL, NULL, false),
	(34, 'fdjj_BW81o4UoYzNQ06ZKQDgFoWtn9FUGl1M2qp6GIYOwPuQUMJ49g', 5, 6, NULL, NULL, false),
	(35, 'CqzLcRsSQzP6j05TQqDUryJsH8xBCJ5z_se6NpZUbYh2TnYxl9vwLw', 5, 7, NULL, NULL, false),
	(29, 'BM2Uv4HjN_MFKOkaUxle0Hb5dwRMRLu2YLvJbqqakORhow3fDee4EA', 5, 1, NULL, NULL, true),
	(30, 'f_mdxgpJvliSny7-OGPI80TappuIYl0CQvTk8RNFfOWAe_J9ViiXfQ', 5, 2, NULL, NULL, true),
	(31, '5V68zD9DLwyz2wNbzgsZ_Qd5xZCumAxFVan8Oc9gkQ8ZNBUjyjtlJw', 5, 3, NULL, NULL, true),
	(32, '0Ma5w9dTTgOaRc1l_eWTd-i4LMOKx13SQ28SRqTrK--NHve-24fCIQ', 5, 4, NULL, NULL, true),
	(40, '4v9SaofeTWGWa0XHvuv-79rmu--zmXybG-Y1OIT-34lHfLc_Ff6EoA', 6, 5, NULL, NULL, false),
	(41, 'w3_a1jUk55dsZ_l8wCpSfl69Y0BvJpFm2-HORcW3RNfMZ3LpRD2lRg', 6, 6, NULL, NULL, false),
	(42, 'd_8dWNKx5qB8YCLXfp6yybPxPEjzcZzNRA1QV4_KrLk9vrjMXlY5hA', 6, 7, NULL, NULL, false),
	(36, 'IhwUK13xueEZzn8hpXFwPvs2y84VXCX0_I1UeDHI2ULDXVnaTqMizQ', 6, 1, NULL, NULL, true),
	(37, 'jABShxaETxDCwXMJ2nzZXU_588ESKavjsBsLB4Tkaa17DeFW68brBA', 6, 2, NULL, NULL, true),
	(38, '-wJhj8a5EQZwFsqkorY41kTqL5RFZHWtw2TdGhYfiDGyvvlbroWheA', 6, 3, NULL, NULL, true),
	(39, 'ZjtBKlsoR9oEPcwTSZo8HGaYy84R6dpRqgRffmUQ1CYur2uebQVP4Q', 6, 4, NULL, NULL, true),
	(47, '3yyNjL1_ayPMGcujAT7vfyrQ59StHarO3Sx0oIEEENz2dn7gtXHRMw', 7, 5, NULL, NULL, false),
	(48, '5XhcrGUezTjX9oUihyEz2OGQJ9wvt-_k9TaNslC8y2VQHy8RXWKybQ', 7, 6, NULL, NULL, false),
	(49, 'WHoSq9xw6Xw5oWhbbIZHcjzPL4GEcH8ZcUYpAYdf-3iMXTtlBCVNWw', 7, 7, NULL, NULL, false),
	(43, 'H9db1j19_sdlMDrZ6tbfuek9xGisPCoM_e5h8oKMkWHxw0TpXpM16A', 7, 1, NULL, NULL, true),
	(44, 'oD4GJXIARdrqwYosN89oRhkimC9lwWei_Bx5bVeCYntM2zU5i8_M0g', 7, 2, NULL, NULL, true),
	(45, 'H8tQzvXZYhx1WCgy3ySQ-XpUy4ILHvhDfTAGDRLntWMSNStoDx40kQ', 7, 3, NULL, NULL, true),
	(46, 'pyIVYZbaXFPwSVTZRxZ4TisOBMBMfkBZTZrS6RQZkRdsKIkocgDXWw', 7, 4, NULL, NULL, true),
	(54, 'tOTLz3gbqBxLt9jV5ArnjalUhFjYj6GBAkrlGaoJh6EuAq4vdLVhHg', 8, 5, NULL, NULL, false),
	(55, 'k0GKisdOC2OkLnd_WQAMzKvigw0EH_HUCrvJOO8OcWMZ1P2NaOwZug', 8, 6, NULL, NULL, false),
	(56, 'YimRb31MdKXCWalrW9LJC3fpGCcROIBsctO7NE80YUjzSIwJUNTaKg', 8, 7, NULL, NULL, false),
	(50, 'x1qJ7DRSd_vlG7_-h6LyDXvIv8_-0yDmivgfGzoWZvYRoZ5DdGeKBQ', 8, 1, NULL, NULL, true),
	(51, 'F96I6o9K7K5fh4SwYeP0r4tZXVeV7s5csvQrzmFYfw-maRZoIVuTog', 8, 2, NULL, NULL, true),
	(52, 'ZGnIvd02XNexhZYmVXu18rCx4OVBp2ckE97g2eveC__jyE13-Ej7ug', 8, 3, NULL, NULL, true),
	(53, 'P3LdR3Q8axdnicJHjrFrUediI1HKrUcb8ez9lvrnfydA2qfJYqf1Cw', 8, 4, NULL, NULL, true),
	(61, 'bTRQITLWSSkVhKWQ4utjlokzKM7fFlT09ngypaaEmYZ_oWFazH7VEw', 9, 5, NULL, NULL, false),
	(62, 'eVr77dw7LXEPt4-boESZwo4etUxNulr0ZyhYMKr1AtySG-7o2etn2w', 9, 6, NULL, NULL, false),
	(63, '-95ty7164IKrod2QYDcxioK1gANYKj5S8fhWbz--QCqqHPtGAGmZ2w', 9, 7, NULL, NULL, false),
	(57, 'VYO8tBUE931v-vT21keEybMdI9Y7VIcm64ZUBR81Ua_mvjhCYGuMrQ', 9, 1, NULL, NULL, true),
	(58, '58pTZT7AboNjEE2kjv84dmZP9e8wtApf3awSG-obIku4QreE-syeyQ', 9, 2, NULL, NULL, true),
	(59, 'Idd5l7v_xW6Xn8_iKeK5Ey5QzyoAm-ScCD8j-_UgUEUQxXDG36q25A', 9, 3, NULL, NULL, true),
	(60, 'RfWT9P2Y4ji3alLqCye4aMi1duWj4J3S9rinjEBy5jduGi_LBbqFYQ', 9, 4, NULL, NULL, true),
	(68, 'oCoS2i69uy5StHIFuGIp_0JXhPhZTa6iDeLvvbwuueHgxtXagkdL2w', 10, 5, NULL, NULL, false),
	(69, 'S9wQylST6_8nju2U1yOt7SnIEWANHgExUYjXFvDIc23LTstfh880yw', 10, 6, NULL, NULL, false),
	(70, 'yr4m47Lj1Ftbj8Ln3S796D-k_v97SrA-oTa94bc-AdE0nKhvybMdGg', 10, 7, NULL, NULL, false),
	(64, 'yYHfJ52pZ2xLMoMBwvSwXn2nR8i9DeBHlhknIVBYP-qCaLPkWWFrqA', 10, 1, NULL, NULL, true),
	(65, '5CGJlBmZc1iSGX6h1gBxBTzxA0wCzpL97HCjIzJdxZ1AWtQk4Gygpg', 10, 2, NULL, NULL, true),
	(66, 'LqhX3y8iQZ0fZk7iD9J-dAPRL0935MsyURYsuGWcAg-zNSD0UKfM6A', 10, 3, NULL, NULL, true),
	(67, 'eZNX11axKJMKG3wqohFXeChJ1RV7vzsNbE38K9ak5aMcBW9OuDh9LA', 10, 4, NULL, NULL, true),
	(75, 'PyIGqqYGTKoi-a-xtQ2EprB-o08D9AmOGRAmVwn2oOOUHuu2CtE2Kg', 11, 5, NULL, NULL, false),
	(76, 'SIZxKFeKsVHwbnjsWtFqCz64urV81Lvf7v8iABg4rTLtm-1OiwofhQ', 11, 6, NULL, NULL, false),
	(77, 'BeNVd3rdUhi1YPiOTnCP1nUZx4wy-ea2h8254VH1RfbD56-KjaiXtQ', 11, 7, NULL, NULL, false),
	(71, 'eoQUySk0lHyKTPuL3yAGqpTe48mtYDbZpexuj2uvR140LZ6aPSDUxA', 11, 1, NULL, NULL, true),
	(72, 'J5GYjy5ervGeVDXNjtyuFXqcKiH3p6pLXoafS50z-uMvQaM_AKudhw', 11, 2, NULL, NULL, true),
	(73, 'SVRbxdQCi0_Ezh0A1Mpn06FsC9nL3JZSHDohO9N3sbLZic9cxFUZXg', 11, 3, NULL, NULL, true),
	(74, 'mswv2N1aM_ZgzniWktDuQAi1wkgu5jnXPPNU3iLMQyn16L1k2yo4Ew', 11, 4, NULL, NULL, true);


--
-- Name: act_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.act_id_seq', 1, false);


--
-- Name: activity_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.activity_id_seq', 99, true);


--
-- Name: api_token_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.api_token_id_seq', 1, true);


--
-- Name: attachment_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.attachment_id_seq', 1, false);


--
-- Name: booth_visit_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.booth_visit_id_seq', 1, false);


--
-- Name: comment_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.comment_id_seq', 1, false);


--
-- Name: count_demand_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.count_demand_id_seq', 1, false);


--
-- Name: document_number_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.document_number_seq', 1, false);


--
-- Name: item_act_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.item_act_id_seq', 2, true);


--
-- Name: link_log_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.link_log_id_seq', 98, true);


--
-- Name: link_request_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.link_request_id_seq', 1, false);


--
-- Name: long_incident_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.long_incident_id_seq', 15, true);


--
-- Name: mandate_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.mandate_id_seq', 2, true);


--
-- Name: member_group_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.member_group_id_seq', 1, true);


--
-- Name: minutes_note_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.minutes_note_id_seq', 3, true);


--
-- Name: node_number_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.node_number_seq', 1, false);


--
-- Name: organiser_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.organiser_id_seq', 1, true);


--
-- Name: poll_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.poll_id_seq', 35, true);


--
-- Name: post_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.post_id_seq', 1, false);


--
-- Name: presence_node_number_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.presence_node_number_seq', 1, false);


--
-- Name: presence_session_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.presence_session_id_seq', 1, false);


--
-- Name: roll_change_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.roll_change_id_seq', 2, true);


--
-- Name: sent_plan_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.sent_plan_id_seq', 9, true);


--
-- Name: auth_user_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.auth_user_id_seq', 7, true);


--
-- Name: membership_meeting_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_meeting_id_seq', 11, true);


--
-- Name: membership_meeting_meetingadmins_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_meeting_meetingadmins_id_seq', 11, true);


--
-- Name: membership_meeting_members_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_meeting_members_id_seq', 1, false);


--
-- Name: membership_meetingmessagelog_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_meetingmessagelog_id_seq', 662, true);


--
-- Name: membership_membermeetingkey_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_membermeetingkey_id_seq', 77, true);


--
-- Name: acme acme_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.acme
    ADD CONSTRAINT acme_pkey PRIMARY KEY (name);


--
-- Name: act act_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.act
    ADD CONSTRAINT act_pkey PRIMARY KEY (meeting_id, id);


--
-- Name: activity_change activity_change_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.activity_change
    ADD CONSTRAINT activity_change_pkey PRIMARY KEY (activity_id, subject, key);


--
-- Name: activity activity_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.activity
    ADD CONSTRAINT activity_pkey PRIMARY KEY (id);


--
-- Name: advance_form advance_form_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.advance_form
    ADD CONSTRAINT advance_form_pkey PRIMARY KEY (meeting_id, code);


--
-- Name: advance_question advance_question_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.advance_question
    ADD CONSTRAINT advance_question_pkey PRIMARY KEY (meeting_id, version);


--
-- Name: api_request api_request_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.api_request
    ADD CONSTRAINT api_request_pkey PRIMARY KEY (key);


--
-- Name: api_token api_token_hash_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.api_token
    ADD CONSTRAINT api_token_hash_key UNIQUE (hash);


--
-- Name: api_token api_token_name_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.api_token
    ADD CONSTRAINT api_token_name_key UNIQUE (name);


--
-- Name: api_token api_token_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.api_token
    ADD CONSTRAINT api_token_pkey PRIMARY KEY (id);


--
-- Name: apology apology_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.apology
    ADD CONSTRAINT apology_pkey PRIMARY KEY (meeting_id, member_id);


--
-- Name: assembly assembly_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.assembly
    ADD CONSTRAINT assembly_pkey PRIMARY KEY (meeting_id);


--
-- Name: association association_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.association
    ADD CONSTRAINT association_pkey PRIMARY KEY (one);


--
-- Name: attachment_piece attachment_piece_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.attachment_piece
    ADD CONSTRAINT attachment_piece_pkey PRIMARY KEY (attachment_id, start);


--
-- Name: attachment attachment_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.attachment
    ADD CONSTRAINT attachment_pkey PRIMARY KEY (id);


--
-- Name: attendance attendance_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.attendance
    ADD CONSTRAINT attendance_pkey PRIMARY KEY (meeting_id, member_id);


--
-- Name: ballot_key ballot_key_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.ballot_key
    ADD CONSTRAINT ballot_key_pkey PRIMARY KEY (poll_id);


--
-- Name: ballot ballot_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.ballot
    ADD CONSTRAINT ballot_pkey PRIMARY KEY (poll_id, hash);


--
-- Name: ban ban_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.ban
    ADD CONSTRAINT ban_pkey PRIMARY KEY (meeting_id, member_id);


--
-- Name: booth booth_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.booth
    ADD CONSTRAINT booth_pkey PRIMARY KEY (meeting_id);


--
-- Name: booth_visit booth_visit_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.booth_visit
    ADD CONSTRAINT booth_visit_pkey PRIMARY KEY (id);


--
-- Name: candidacy candidacy_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.candidacy
    ADD CONSTRAINT candidacy_pkey PRIMARY KEY (meeting_id, member_id, item_id);


--
-- Name: chat_command chat_command_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.chat_command
    ADD CONSTRAINT chat_command_pkey PRIMARY KEY (room, id);


--
-- Name: check_in check_in_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.check_in
    ADD CONSTRAINT check_in_pkey PRIMARY KEY (meeting_id, member_id, came);


--
-- Name: circumstances circumstances_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.circumstances
    ADD CONSTRAINT circumstances_pkey PRIMARY KEY (meeting_id);


--
-- Name: code_tries code_tries_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.code_tries
    ADD CONSTRAINT code_tries_pkey PRIMARY KEY (one);


--
-- Name: command command_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.command
    ADD CONSTRAINT command_pkey PRIMARY KEY (meeting_id, member_id, id);


--
-- Name: comment comment_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.comment
    ADD CONSTRAINT comment_pkey PRIMARY KEY (id);


--
-- Name: count_demand count_demand_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.count_demand
    ADD CONSTRAINT count_demand_pkey PRIMARY KEY (id);


--
-- Name: decision decision_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.decision
    ADD CONSTRAINT decision_pkey PRIMARY KEY (meeting_id, place);


--
-- Name: delivery delivery_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.delivery
    ADD CONSTRAINT delivery_pkey PRIMARY KEY (meeting_id, member_id, version, way, address);


--
-- Name: details details_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.details
    ADD CONSTRAINT details_pkey PRIMARY KEY (meeting_id);


--
-- Name: document document_id_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.document
    ADD CONSTRAINT document_id_key UNIQUE (id);


--
-- Name: document_key document_key_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.document_key
    ADD CONSTRAINT document_key_pkey PRIMARY KEY (document, name);


--
-- Name: document_part document_part_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.document_part
    ADD CONSTRAINT document_part_pkey PRIMARY KEY (document, at);


--
-- Name: document document_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.document
    ADD CONSTRAINT document_pkey PRIMARY KEY (number);


--
-- Name: document_session document_session_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.document_session
    ADD CONSTRAINT document_session_pkey PRIMARY KEY (document);


--
-- Name: document_token document_token_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.document_token
    ADD CONSTRAINT document_token_pkey PRIMARY KEY (hash);


--
-- Name: document_user document_user_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.document_user
    ADD CONSTRAINT document_user_pkey PRIMARY KEY (id);


--
-- Name: elected elected_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.elected
    ADD CONSTRAINT elected_pkey PRIMARY KEY (meeting_id, item_id, name);


--
-- Name: election_credential election_credential_meeting_id_member_id_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.election_credential
    ADD CONSTRAINT election_credential_meeting_id_member_id_key UNIQUE (meeting_id, member_id);


--
-- Name: election_credential election_credential_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.election_credential
    ADD CONSTRAINT election_credential_pkey PRIMARY KEY (meeting_id, credential);


--
-- Name: election_event election_event_meeting_id_code_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.election_event
    ADD CONSTRAINT election_event_meeting_id_code_key UNIQUE (meeting_id, code);


--
-- Name: election_event election_event_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.election_event
    ADD CONSTRAINT election_event_pkey PRIMARY KEY (meeting_id, height);


--
-- Name: election election_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.election
    ADD CONSTRAINT election_pkey PRIMARY KEY (meeting_id);


--
-- Name: election_teller election_teller_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.election_teller
    ADD CONSTRAINT election_teller_pkey PRIMARY KEY (meeting_id, place);


--
-- Name: elector elector_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.elector
    ADD CONSTRAINT elector_pkey PRIMARY KEY (poll_id, member_id);


--
-- Name: erased_meeting erased_meeting_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.erased_meeting
    ADD CONSTRAINT erased_meeting_pkey PRIMARY KEY (meeting);


--
-- Name: erased_run_off erased_run_off_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.erased_run_off
    ADD CONSTRAINT erased_run_off_pkey PRIMARY KEY (meeting);


--
-- Name: floor floor_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.floor
    ADD CONSTRAINT floor_pkey PRIMARY KEY (meeting_id);


--
-- Name: form_request form_request_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.form_request
    ADD CONSTRAINT form_request_pkey PRIMARY KEY (id);


--
-- Name: former_identity former_identity_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.former_identity
    ADD CONSTRAINT former_identity_pkey PRIMARY KEY (subject, issuer, member_id);


--
-- Name: group_member group_member_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.group_member
    ADD CONSTRAINT group_member_pkey PRIMARY KEY (member_id, group_id);


--
-- Name: guest guest_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.guest
    ADD CONSTRAINT guest_pkey PRIMARY KEY (meeting_id, member_id);


--
-- Name: hand hand_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.hand
    ADD CONSTRAINT hand_pkey PRIMARY KEY (meeting_id, member_id);


--
-- Name: home_pass home_pass_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.home_pass
    ADD CONSTRAINT home_pass_pkey PRIMARY KEY (hash);


--
-- Name: identity identity_member_id_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.identity
    ADD CONSTRAINT identity_member_id_key UNIQUE (member_id);


--
-- Name: identity identity_organiser_id_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.identity
    ADD CONSTRAINT identity_organiser_id_key UNIQUE (organiser_id);


--
-- Name: identity identity_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.identity
    ADD CONSTRAINT identity_pkey PRIMARY KEY (id);


--
-- Name: import_column import_column_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.import_column
    ADD CONSTRAINT import_column_pkey PRIMARY KEY (heading);


--
-- Name: import_left_out import_left_out_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.import_left_out
    ADD CONSTRAINT import_left_out_pkey PRIMARY KEY (checksum);


--
-- Name: import_notice import_notice_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.import_notice
    ADD CONSTRAINT import_notice_pkey PRIMARY KEY (kind);


--
-- Name: inherited_group inherited_group_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.inherited_group
    ADD CONSTRAINT inherited_group_pkey PRIMARY KEY (meeting_id);


--
-- Name: invitation invitation_code_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.invitation
    ADD CONSTRAINT invitation_code_key UNIQUE (code);


--
-- Name: invitation invitation_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.invitation
    ADD CONSTRAINT invitation_pkey PRIMARY KEY (key_id);


--
-- Name: invited_guest invited_guest_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.invited_guest
    ADD CONSTRAINT invited_guest_pkey PRIMARY KEY (member_id);


--
-- Name: item_act item_act_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.item_act
    ADD CONSTRAINT item_act_pkey PRIMARY KEY (meeting_id, item_id, id);


--
-- Name: item item_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.item
    ADD CONSTRAINT item_pkey PRIMARY KEY (meeting_id, id);


--
-- Name: lease lease_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.lease
    ADD CONSTRAINT lease_pkey PRIMARY KEY (door);


--
-- Name: line line_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.line
    ADD CONSTRAINT line_pkey PRIMARY KEY (meeting_id, line_id);


--
-- Name: link_log link_log_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.link_log
    ADD CONSTRAINT link_log_pkey PRIMARY KEY (id);


--
-- Name: link_log_said link_log_said_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.link_log_said
    ADD CONSTRAINT link_log_said_pkey PRIMARY KEY (meeting_id);


--
-- Name: link_request link_request_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.link_request
    ADD CONSTRAINT link_request_pkey PRIMARY KEY (id);


--
-- Name: list_link list_link_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.list_link
    ADD CONSTRAINT list_link_pkey PRIMARY KEY (hash);


--
-- Name: lockout lockout_member_id_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.lockout
    ADD CONSTRAINT lockout_member_id_key UNIQUE (member_id);


--
-- Name: lockout lockout_organiser_id_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.lockout
    ADD CONSTRAINT lockout_organiser_id_key UNIQUE (organiser_id);


--
-- Name: long_backlog long_backlog_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.long_backlog
    ADD CONSTRAINT long_backlog_pkey PRIMARY KEY (node);


--
-- Name: long_clock long_clock_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.long_clock
    ADD CONSTRAINT long_clock_pkey PRIMARY KEY (one);


--
-- Name: long_form long_form_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.long_form
    ADD CONSTRAINT long_form_pkey PRIMARY KEY (meeting_id, code);


--
-- Name: long_incident long_incident_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.long_incident
    ADD CONSTRAINT long_incident_pkey PRIMARY KEY (id);


--
-- Name: long_vote long_vote_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.long_vote
    ADD CONSTRAINT long_vote_pkey PRIMARY KEY (meeting_id);


--
-- Name: mail_refusal mail_refusal_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.mail_refusal
    ADD CONSTRAINT mail_refusal_pkey PRIMARY KEY (queue, id);


--
-- Name: mail_sent mail_sent_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.mail_sent
    ADD CONSTRAINT mail_sent_pkey PRIMARY KEY (claim);


--
-- Name: mail_server mail_server_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.mail_server
    ADD CONSTRAINT mail_server_pkey PRIMARY KEY (one);


--
-- Name: mandate mandate_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.mandate
    ADD CONSTRAINT mandate_pkey PRIMARY KEY (id);


--
-- Name: meeting_group meeting_group_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.meeting_group
    ADD CONSTRAINT meeting_group_pkey PRIMARY KEY (meeting_id);


--
-- Name: member_group member_group_name_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.member_group
    ADD CONSTRAINT member_group_name_key UNIQUE (name);


--
-- Name: member_group member_group_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.member_group
    ADD CONSTRAINT member_group_pkey PRIMARY KEY (id);


--
-- Name: member member_number_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.member
    ADD CONSTRAINT member_number_key UNIQUE (number) DEFERRABLE INITIALLY DEFERRED;


--
-- Name: member member_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.member
    ADD CONSTRAINT member_pkey PRIMARY KEY (member_id);


--
-- Name: migration migration_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.migration
    ADD CONSTRAINT migration_pkey PRIMARY KEY (version);


--
-- Name: minutes_note minutes_note_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.minutes_note
    ADD CONSTRAINT minutes_note_pkey PRIMARY KEY (id);


--
-- Name: minutes_pass minutes_pass_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.minutes_pass
    ADD CONSTRAINT minutes_pass_pkey PRIMARY KEY (hash);


--
-- Name: minutes minutes_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.minutes
    ADD CONSTRAINT minutes_pkey PRIMARY KEY (meeting_id, version);


--
-- Name: namesake namesake_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.namesake
    ADD CONSTRAINT namesake_pkey PRIMARY KEY (member_id, other_id);


--
-- Name: node node_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.node
    ADD CONSTRAINT node_pkey PRIMARY KEY (number);


--
-- Name: notice notice_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.notice
    ADD CONSTRAINT notice_pkey PRIMARY KEY (meeting_id, version);


--
-- Name: offsite offsite_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.offsite
    ADD CONSTRAINT offsite_pkey PRIMARY KEY (one);


--
-- Name: operator_link operator_link_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.operator_link
    ADD CONSTRAINT operator_link_pkey PRIMARY KEY (hash);


--
-- Name: organiser organiser_link_hash_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.organiser
    ADD CONSTRAINT organiser_link_hash_key UNIQUE (link_hash);


--
-- Name: organiser_link organiser_link_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.organiser_link
    ADD CONSTRAINT organiser_link_pkey PRIMARY KEY (hash);


--
-- Name: organiser organiser_name_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.organiser
    ADD CONSTRAINT organiser_name_key UNIQUE (name);


--
-- Name: organiser organiser_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.organiser
    ADD CONSTRAINT organiser_pkey PRIMARY KEY (id);


--
-- Name: organiser_session organiser_session_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.organiser_session
    ADD CONSTRAINT organiser_session_pkey PRIMARY KEY (hash);


--
-- Name: paper paper_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.paper
    ADD CONSTRAINT paper_pkey PRIMARY KEY (poll_id, member_id);


--
-- Name: poll poll_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.poll
    ADD CONSTRAINT poll_pkey PRIMARY KEY (id);


--
-- Name: post post_meeting_id_member_id_kind_occurrence_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.post
    ADD CONSTRAINT post_meeting_id_member_id_kind_occurrence_key UNIQUE (meeting_id, member_id, kind, occurrence);


--
-- Name: post post_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.post
    ADD CONSTRAINT post_pkey PRIMARY KEY (id);


--
-- Name: postal_count postal_count_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.postal_count
    ADD CONSTRAINT postal_count_pkey PRIMARY KEY (meeting_id);


--
-- Name: postal_slip postal_slip_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.postal_slip
    ADD CONSTRAINT postal_slip_pkey PRIMARY KEY (meeting_id, member_id);


--
-- Name: presence_cutoff presence_cutoff_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.presence_cutoff
    ADD CONSTRAINT presence_cutoff_pkey PRIMARY KEY (domain, user_id, client);


--
-- Name: presence_event presence_event_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.presence_event
    ADD CONSTRAINT presence_event_pkey PRIMARY KEY (domain, seq);


--
-- Name: presence_link presence_link_domain_a_user_a_client_b_user_b_client_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.presence_link
    ADD CONSTRAINT presence_link_domain_a_user_a_client_b_user_b_client_key UNIQUE (domain, a_user, a_client, b_user, b_client);


--
-- Name: presence_link presence_link_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.presence_link
    ADD CONSTRAINT presence_link_pkey PRIMARY KEY (token);


--
-- Name: presence_node presence_node_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.presence_node
    ADD CONSTRAINT presence_node_pkey PRIMARY KEY (number);


--
-- Name: presence presence_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.presence
    ADD CONSTRAINT presence_pkey PRIMARY KEY (domain, user_id, client, node);


--
-- Name: presence_reader presence_reader_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.presence_reader
    ADD CONSTRAINT presence_reader_pkey PRIMARY KEY (domain);


--
-- Name: presence_session presence_session_hash_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.presence_session
    ADD CONSTRAINT presence_session_hash_key UNIQUE (hash);


--
-- Name: presence_session presence_session_old_hash_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.presence_session
    ADD CONSTRAINT presence_session_old_hash_key UNIQUE (old_hash);


--
-- Name: presence_session presence_session_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.presence_session
    ADD CONSTRAINT presence_session_pkey PRIMARY KEY (id);


--
-- Name: provider provider_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.provider
    ADD CONSTRAINT provider_pkey PRIMARY KEY (one);


--
-- Name: published_result published_result_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.published_result
    ADD CONSTRAINT published_result_pkey PRIMARY KEY (meeting_id);


--
-- Name: reading_pass reading_pass_meeting_id_member_id_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.reading_pass
    ADD CONSTRAINT reading_pass_meeting_id_member_id_key UNIQUE (meeting_id, member_id);


--
-- Name: reading_pass reading_pass_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.reading_pass
    ADD CONSTRAINT reading_pass_pkey PRIMARY KEY (hash);


--
-- Name: reminded reminded_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.reminded
    ADD CONSTRAINT reminded_pkey PRIMARY KEY (meeting_id);


--
-- Name: request request_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.request
    ADD CONSTRAINT request_pkey PRIMARY KEY (meeting_id, number);


--
-- Name: roll_change roll_change_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.roll_change
    ADD CONSTRAINT roll_change_pkey PRIMARY KEY (id);


--
-- Name: roll roll_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.roll
    ADD CONSTRAINT roll_pkey PRIMARY KEY (meeting_id, member_id);


--
-- Name: room room_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.room
    ADD CONSTRAINT room_pkey PRIMARY KEY (name);


--
-- Name: seal seal_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.seal
    ADD CONSTRAINT seal_pkey PRIMARY KEY (meeting_id, line_id);


--
-- Name: sent_plan sent_plan_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.sent_plan
    ADD CONSTRAINT sent_plan_pkey PRIMARY KEY (id);


--
-- Name: shared_minutes shared_minutes_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.shared_minutes
    ADD CONSTRAINT shared_minutes_pkey PRIMARY KEY (meeting_id);


--
-- Name: short_outage short_outage_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.short_outage
    ADD CONSTRAINT short_outage_pkey PRIMARY KEY (meeting_id, since);


--
-- Name: sign_in sign_in_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.sign_in
    ADD CONSTRAINT sign_in_pkey PRIMARY KEY (member_id, day, account);


--
-- Name: site_member site_member_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.site_member
    ADD CONSTRAINT site_member_pkey PRIMARY KEY (member_id);


--
-- Name: stay stay_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.stay
    ADD CONSTRAINT stay_pkey PRIMARY KEY (meeting_id, member_id, came);


--
-- Name: suspended_key suspended_key_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.suspended_key
    ADD CONSTRAINT suspended_key_pkey PRIMARY KEY (meeting_id, member_id);


--
-- Name: teller_key teller_key_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.teller_key
    ADD CONSTRAINT teller_key_pkey PRIMARY KEY (poll_id, member_id);


--
-- Name: timed_note timed_note_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.timed_note
    ADD CONSTRAINT timed_note_pkey PRIMARY KEY (meeting_id, id);


--
-- Name: told_loss told_loss_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.told_loss
    ADD CONSTRAINT told_loss_pkey PRIMARY KEY (meeting_id, member_id);


--
-- Name: unswept_activity unswept_activity_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.unswept_activity
    ADD CONSTRAINT unswept_activity_pkey PRIMARY KEY (one);


--
-- Name: urn urn_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.urn
    ADD CONSTRAINT urn_pkey PRIMARY KEY (poll_id, hash);


--
-- Name: visitor visitor_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.visitor
    ADD CONSTRAINT visitor_pkey PRIMARY KEY (meeting_id, name);


--
-- Name: vote vote_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.vote
    ADD CONSTRAINT vote_pkey PRIMARY KEY (poll_id, member_id);


--
-- Name: webhook_event webhook_event_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.webhook_event
    ADD CONSTRAINT webhook_event_pkey PRIMARY KEY (meeting_id, type, happened_at);


--
-- Name: webhook webhook_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.webhook
    ADD CONSTRAINT webhook_pkey PRIMARY KEY (one);


--
-- Name: weight weight_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.weight
    ADD CONSTRAINT weight_pkey PRIMARY KEY (meeting_id, member_id);


--
-- Name: wording wording_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.wording
    ADD CONSTRAINT wording_pkey PRIMARY KEY (meeting_id);


--
-- Name: written_vote written_vote_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.written_vote
    ADD CONSTRAINT written_vote_pkey PRIMARY KEY (meeting_id, member_id, item_id);


--
-- Name: auth_user auth_user_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.auth_user
    ADD CONSTRAINT auth_user_pkey PRIMARY KEY (id);


--
-- Name: auth_user auth_user_username_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.auth_user
    ADD CONSTRAINT auth_user_username_key UNIQUE (username);


--
-- Name: country country_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.country
    ADD CONSTRAINT country_pkey PRIMARY KEY (iso);


--
-- Name: membership_meeting_meetingadmins membership_meeting_meetingadmins_meeting_id_member_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.membership_meeting_meetingadmins
    ADD CONSTRAINT membership_meeting_meetingadmins_meeting_id_member_id_key UNIQUE (meeting_id, member_id);


--
-- Name: membership_meeting_meetingadmins membership_meeting_meetingadmins_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.membership_meeting_meetingadmins
    ADD CONSTRAINT membership_meeting_meetingadmins_pkey PRIMARY KEY (id);


--
-- Name: membership_meeting_members membership_meeting_members_meeting_id_member_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.membership_meeting_members
    ADD CONSTRAINT membership_meeting_members_meeting_id_member_id_key UNIQUE (meeting_id, member_id);


--
-- Name: membership_meeting_members membership_meeting_members_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.membership_meeting_members
    ADD CONSTRAINT membership_meeting_members_pkey PRIMARY KEY (id);


--
-- Name: membership_meeting membership_meeting_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.membership_meeting
    ADD CONSTRAINT membership_meeting_pkey PRIMARY KEY (id);


--
-- Name: membership_meetingmessagelog membership_meetingmessagelog_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.membership_meetingmessagelog
    ADD CONSTRAINT membership_meetingmessagelog_pkey PRIMARY KEY (id);


--
-- Name: membership_member membership_member_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.membership_member
    ADD CONSTRAINT membership_member_pkey PRIMARY KEY (user_id);


--
-- Name: membership_membermeetingkey membership_membermeetingkey_member_id_meeting_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.membership_membermeetingkey
    ADD CONSTRAINT membership_membermeetingkey_member_id_meeting_id_key UNIQUE (member_id, meeting_id);


--
-- Name: membership_membermeetingkey membership_membermeetingkey_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.membership_membermeetingkey
    ADD CONSTRAINT membership_membermeetingkey_pkey PRIMARY KEY (id);


--
-- Name: activity_act; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX activity_act ON plenum.activity USING btree (act, id);


--
-- Name: activity_actor; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX activity_actor ON plenum.activity USING btree (actor_type, actor, id);


--
-- Name: activity_change_member; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX activity_change_member ON plenum.activity_change USING btree (member, activity_id) WHERE (member IS NOT NULL);


--
-- Name: activity_group; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX activity_group ON plenum.activity USING btree (of_group, id) WHERE (of_group IS NOT NULL);


--
-- Name: activity_meeting; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX activity_meeting ON plenum.activity USING btree (meeting, id) WHERE (meeting IS NOT NULL);


--
-- Name: activity_member; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX activity_member ON plenum.activity USING btree (member, id) WHERE (member IS NOT NULL);


--
-- Name: attachment_meeting; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX attachment_meeting ON plenum.attachment USING btree (meeting_id);


--
-- Name: attendance_present; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX attendance_present ON plenum.attendance USING btree (meeting_id) WHERE (left_at IS NULL);


--
-- Name: booth_visit_poll; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX booth_visit_poll ON plenum.booth_visit USING btree (poll_id);


--
-- Name: chat_command_done; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX chat_command_done ON plenum.chat_command USING btree (done_at);


--
-- Name: check_in_present; Type: INDEX; Schema: plenum; Owner: -
--

CREATE UNIQUE INDEX check_in_present ON plenum.check_in USING btree (meeting_id, member_id) WHERE (went IS NULL);


--
-- Name: comment_meeting; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX comment_meeting ON plenum.comment USING btree (meeting_id);


--
-- Name: count_demand_poll; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX count_demand_poll ON plenum.count_demand USING btree (poll_id);


--
-- Name: decision_order; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX decision_order ON plenum.decision USING btree (decided_at DESC, meeting_id DESC, place);


--
-- Name: decision_words; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX decision_words ON plenum.decision USING gin (words) WITH (fastupdate=off);


--
-- Name: document_accessed; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX document_accessed ON plenum.document USING btree (accessed_at);


--
-- Name: document_session_due; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX document_session_due ON plenum.document_session USING btree (due_at);


--
-- Name: document_token_expires; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX document_token_expires ON plenum.document_token USING btree (expires_at);


--
-- Name: document_token_user; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX document_token_user ON plenum.document_token USING btree (user_id);


--
-- Name: group_member_group; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX group_member_group ON plenum.group_member USING btree (group_id);


--
-- Name: identity_subject; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX identity_subject ON plenum.identity USING btree (subject, issuer);


--
-- Name: invitation_due; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX invitation_due ON plenum.invitation USING btree (due_at, key_id) WHERE (due_at IS NOT NULL);


--
-- Name: invitation_meeting; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX invitation_meeting ON plenum.invitation USING btree (meeting_id);


--
-- Name: invitation_member; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX invitation_member ON plenum.invitation USING btree (member_id);


--
-- Name: invited_guest_meeting; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX invited_guest_meeting ON plenum.invited_guest USING btree (meeting_id);


--
-- Name: item_approves; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX item_approves ON plenum.item USING btree (approves) WHERE (approves IS NOT NULL);


--
-- Name: link_log_backup; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX link_log_backup ON plenum.link_log USING btree (done_at) WHERE (action = 'backup'::text);


--
-- Name: link_log_meeting; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX link_log_meeting ON plenum.link_log USING btree (meeting_id);


--
-- Name: long_incident_type; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX long_incident_type ON plenum.long_incident USING btree (meeting_id, ((incident ->> 'type'::text)));


--
-- Name: long_vote_running; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX long_vote_running ON plenum.long_vote USING btree (until) WHERE (phase <> 'over'::text);


--
-- Name: mail_sent_time; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX mail_sent_time ON plenum.mail_sent USING btree (sent_at);


--
-- Name: mandate_resting; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX mandate_resting ON plenum.mandate USING btree (meeting_id) WHERE is_resting;


--
-- Name: mandate_valid; Type: INDEX; Schema: plenum; Owner: -
--

CREATE UNIQUE INDEX mandate_valid ON plenum.mandate USING btree (meeting_id, principal_id) WHERE (ended_at IS NULL);


--
-- Name: member_account; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX member_account ON plenum.member USING btree (lower((account COLLATE "C"))) WHERE (account IS NOT NULL);


--
-- Name: member_group_board; Type: INDEX; Schema: plenum; Owner: -
--

CREATE UNIQUE INDEX member_group_board ON plenum.member_group USING btree (is_board) WHERE is_board;


--
-- Name: minutes_made; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX minutes_made ON plenum.minutes USING btree (made_at);


--
-- Name: minutes_unlisted; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX minutes_unlisted ON plenum.minutes USING btree (meeting_id) WHERE (NOT is_listed);


--
-- Name: office_held; Type: INDEX; Schema: plenum; Owner: -
--

CREATE UNIQUE INDEX office_held ON plenum.office USING btree (meeting_id, member_id, role) WHERE (to_at IS NULL);


--
-- Name: poll_meeting; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX poll_meeting ON plenum.poll USING btree (meeting_id, ended_at);


--
-- Name: poll_number; Type: INDEX; Schema: plenum; Owner: -
--

CREATE UNIQUE INDEX poll_number ON plenum.poll USING btree (meeting_id, number) WHERE (number IS NOT NULL);


--
-- Name: poll_under_way; Type: INDEX; Schema: plenum; Owner: -
--

CREATE UNIQUE INDEX poll_under_way ON plenum.poll USING btree (meeting_id) WHERE (ended_at IS NULL);


--
-- Name: post_due; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX post_due ON plenum.post USING btree (is_bulk, due_at, id) WHERE (due_at IS NOT NULL);


--
-- Name: post_organiser; Type: INDEX; Schema: plenum; Owner: -
--

CREATE UNIQUE INDEX post_organiser ON plenum.post USING btree (organiser_id, occurrence) WHERE (organiser_id IS NOT NULL);


--
-- Name: presence_cutoff_at; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX presence_cutoff_at ON plenum.presence_cutoff USING btree (at);


--
-- Name: presence_event_at; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX presence_event_at ON plenum.presence_event USING btree (at);


--
-- Name: presence_expires; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX presence_expires ON plenum.presence USING btree (expires_at) WHERE (expires_at IS NOT NULL);


--
-- Name: presence_link_b; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX presence_link_b ON plenum.presence_link USING btree (domain, b_user);


--
-- Name: presence_session_ended; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX presence_session_ended ON plenum.presence_session USING btree (ended_at) WHERE (ended_at IS NOT NULL);


--
-- Name: presence_session_user; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX presence_session_user ON plenum.presence_session USING btree (domain, user_id);


--
-- Name: request_open; Type: INDEX; Schema: plenum; Owner: -
--

CREATE UNIQUE INDEX request_open ON plenum.request USING btree (meeting_id, member_id, kind) WHERE (ended_at IS NULL);


--
-- Name: request_speech; Type: INDEX; Schema: plenum; Owner: -
--

CREATE UNIQUE INDEX request_speech ON plenum.request USING btree (meeting_id) WHERE ((called_at IS NOT NULL) AND (ended_at IS NULL));


--
-- Name: roll_change_meeting; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX roll_change_meeting ON plenum.roll_change USING btree (meeting_id);


--
-- Name: room_node; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX room_node ON plenum.room USING btree (node);


--
-- Name: sent_plan_meeting; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX sent_plan_meeting ON plenum.sent_plan USING btree (meeting_id, id);


--
-- Name: webhook_event_due; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX webhook_event_due ON plenum.webhook_event USING btree (due_at) WHERE (due_at IS NOT NULL);


--
-- Name: membership__meeting_84cc48_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX membership__meeting_84cc48_idx ON public.membership_meetingmessagelog USING btree (meeting_id, t);


--
-- Name: membership_meeting_meetingadmins_meeting_id; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX membership_meeting_meetingadmins_meeting_id ON public.membership_meeting_meetingadmins USING btree (meeting_id);


--
-- Name: membership_meeting_meetingadmins_member_id; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX membership_meeting_meetingadmins_member_id ON public.membership_meeting_meetingadmins USING btree (member_id);


--
-- Name: membership_meetingmessagelog_sender_id; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX membership_meetingmessagelog_sender_id ON public.membership_meetingmessagelog USING btree (sender_id);


--
-- Name: membership_membermeetingkey_key; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX membership_membermeetingkey_key ON public.membership_membermeetingkey USING btree (key);


--
-- Name: membership_membermeetingkey_meeting_id; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX membership_membermeetingkey_meeting_id ON public.membership_membermeetingkey USING btree (meeting_id);


--
-- Name: membership_membermeetingkey_member_id; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX membership_membermeetingkey_member_id ON public.membership_membermeetingkey USING btree (member_id);


--
-- Name: item detach_papers; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER detach_papers AFTER DELETE ON plenum.item FOR EACH ROW EXECUTE FUNCTION plenum.detach_papers();


--
-- Name: api_token note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.api_token REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{hash,organiser_id,created_at,used_at}');


--
-- Name: assembly note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.assembly REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{changed_by,changed_at,roll_fixed_at,quorate,opening,closing,record_after,opened_agenda}');


--
-- Name: association note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.association REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{one}', '{}');


--
-- Name: attachment note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.attachment REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{}');


--
-- Name: details note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.details REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{unseen}');


--
-- Name: group_member note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.group_member REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{group_id,member_id}', '{}');


--
-- Name: item note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.item REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,id}', '{started_at,ended_at,whole_at,label,is_task,follow_up,followed_up_at,origin}');


--
-- Name: long_vote note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.long_vote REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{secret,seat_lot,phase,ending,planned_at,opened_at,closed_at,has_news,chair_id,in_charge}');


--
-- Name: mail_server note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.mail_server REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{one}', '{password,next_at,trouble,warn_at,offsite_warn_at,lane,limited_at,doubted}');


--
-- Name: mandate note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.mandate REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{granted_by,ended_by,unsaid,told_void,is_exception,is_resting}');


--
-- Name: meeting_group note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.meeting_group REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{group_id}');


--
-- Name: member note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.member REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{member_id}', '{}');


--
-- Name: member_group note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.member_group REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{listed_as}');


--
-- Name: organiser note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.organiser REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{link_hash,seen_activity}');


--
-- Name: provider note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.provider REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{one}', '{label,down_since,down_cause,evidence,is_provoked,flooded_at,usual_faults}');


--
-- Name: weight note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.weight REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{changed_by}');


--
-- Name: wording note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.wording REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{}');


--
-- Name: api_token note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.api_token REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{hash,organiser_id,created_at,used_at}');


--
-- Name: assembly note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.assembly REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{changed_by,changed_at,roll_fixed_at,quorate,opening,closing,record_after,opened_agenda}');


--
-- Name: association note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.association REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{one}', '{}');


--
-- Name: attachment note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.attachment REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{}');


--
-- Name: details note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.details REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{unseen}');


--
-- Name: group_member note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.group_member REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{group_id,member_id}', '{}');


--
-- Name: item note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.item REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,id}', '{started_at,ended_at,whole_at,label,is_task,follow_up,followed_up_at,origin}');


--
-- Name: long_vote note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.long_vote REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{secret,seat_lot,phase,ending,planned_at,opened_at,closed_at,has_news,chair_id,in_charge}');


--
-- Name: mail_server note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.mail_server REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{one}', '{password,next_at,trouble,warn_at,offsite_warn_at,lane,limited_at,doubted}');


--
-- Name: mandate note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.mandate REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{granted_by,ended_by,unsaid,told_void,is_exception,is_resting}');


--
-- Name: meeting_group note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.meeting_group REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{group_id}');


--
-- Name: member note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.member REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{member_id}', '{}');


--
-- Name: member_group note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.member_group REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{listed_as}');


--
-- Name: organiser note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.organiser REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{link_hash,seen_activity}');


--
-- Name: provider note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.provider REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{one}', '{label,down_since,down_cause,evidence,is_provoked,flooded_at,usual_faults}');


--
-- Name: weight note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.weight REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{changed_by}');


--
-- Name: wording note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.wording REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{}');


--
-- Name: api_token note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.api_token REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{hash,organiser_id,created_at,used_at}');


--
-- Name: assembly note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.assembly REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{changed_by,changed_at,roll_fixed_at,quorate,opening,closing,record_after,opened_agenda}');


--
-- Name: association note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.association REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{one}', '{}');


--
-- Name: attachment note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.attachment REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{}');


--
-- Name: details note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.details REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{unseen}');


--
-- Name: group_member note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.group_member REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{group_id,member_id}', '{}');


--
-- Name: item note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.item REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,id}', '{started_at,ended_at,whole_at,label,is_task,follow_up,followed_up_at,origin}');


--
-- Name: long_vote note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.long_vote REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{secret,seat_lot,phase,ending,planned_at,opened_at,closed_at,has_news,chair_id,in_charge}');


--
-- Name: mail_server note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.mail_server REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{one}', '{password,next_at,trouble,warn_at,offsite_warn_at,lane,limited_at,doubted}');


--
-- Name: mandate note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.mandate REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{granted_by,ended_by,unsaid,told_void,is_exception,is_resting}');


--
-- Name: meeting_group note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.meeting_group REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{group_id}');


--
-- Name: member note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.member REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{member_id}', '{}');


--
-- Name: member_group note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.member_group REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{listed_as}');


--
-- Name: organiser note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.organiser REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{link_hash,seen_activity}');


--
-- Name: provider note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.provider REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{one}', '{label,down_since,down_cause,evidence,is_provoked,flooded_at,usual_faults}');


--
-- Name: roll note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.roll REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{changed_by,reason,struck_too_late}');


--
-- Name: weight note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.weight REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{changed_by}');


--
-- Name: wording note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.wording REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{}');


--
-- Name: membership_meeting note_delete; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON public.membership_meeting REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{meetingtype,state,botname}');


--
-- Name: membership_meeting_meetingadmins note_delete; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON public.membership_meeting_meetingadmins REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{id}');


--
-- Name: membership_meeting_members note_delete; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON public.membership_meeting_members REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{id}');


--
-- Name: membership_meeting note_insert; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON public.membership_meeting REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{meetingtype,state,botname}');


--
-- Name: membership_meeting_meetingadmins note_insert; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON public.membership_meeting_meetingadmins REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{id}');


--
-- Name: membership_meeting_members note_insert; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON public.membership_meeting_members REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{id}');


--
-- Name: membership_meeting note_update; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON public.membership_meeting REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{meetingtype,state,botname}');


--
-- Name: membership_meeting_meetingadmins note_update; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON public.membership_meeting_meetingadmins REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{id}');


--
-- Name: membership_meeting_members note_update; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON public.membership_meeting_members REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{id}');


--
-- Name: membership_member note_update; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON public.membership_member REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{user_id}', '{paiduntil}');


--
-- Name: api_token api_token_organiser_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.api_token
    ADD CONSTRAINT api_token_organiser_id_fkey FOREIGN KEY (organiser_id) REFERENCES plenum.organiser(id) ON DELETE CASCADE;


--
-- Name: attachment_piece attachment_piece_attachment_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.attachment_piece
    ADD CONSTRAINT attachment_piece_attachment_id_fkey FOREIGN KEY (attachment_id) REFERENCES plenum.attachment(id) ON DELETE CASCADE;


--
-- Name: ballot_key ballot_key_poll_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.ballot_key
    ADD CONSTRAINT ballot_key_poll_id_fkey FOREIGN KEY (poll_id) REFERENCES plenum.poll(id) ON DELETE CASCADE;


--
-- Name: ballot ballot_poll_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.ballot
    ADD CONSTRAINT ballot_poll_id_fkey FOREIGN KEY (poll_id) REFERENCES plenum.poll(id) ON DELETE CASCADE;


--
-- Name: booth_visit booth_visit_poll_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.booth_visit
    ADD CONSTRAINT booth_visit_poll_id_fkey FOREIGN KEY (poll_id) REFERENCES plenum.poll(id) ON DELETE CASCADE;


--
-- Name: count_demand count_demand_poll_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.count_demand
    ADD CONSTRAINT count_demand_poll_id_fkey FOREIGN KEY (poll_id) REFERENCES plenum.poll(id) ON DELETE CASCADE;


--
-- Name: decision decision_meeting_id_version_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.decision
    ADD CONSTRAINT decision_meeting_id_version_fkey FOREIGN KEY (meeting_id, version) REFERENCES plenum.minutes(meeting_id, version) ON DELETE CASCADE;


--
-- Name: document_key document_key_document_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.document_key
    ADD CONSTRAINT document_key_document_fkey FOREIGN KEY (document) REFERENCES plenum.document(number) ON DELETE CASCADE;


--
-- Name: document_part document_part_document_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.document_part
    ADD CONSTRAINT document_part_document_fkey FOREIGN KEY (document) REFERENCES plenum.document(number) ON DELETE CASCADE;


--
-- Name: document_session document_session_document_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.document_session
    ADD CONSTRAINT document_session_document_fkey FOREIGN KEY (document) REFERENCES plenum.document(number) ON DELETE CASCADE;


--
-- Name: elector elector_poll_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.elector
    ADD CONSTRAINT elector_poll_id_fkey FOREIGN KEY (poll_id) REFERENCES plenum.poll(id) ON DELETE CASCADE;


--
-- Name: group_member group_member_group_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.group_member
    ADD CONSTRAINT group_member_group_id_fkey FOREIGN KEY (group_id) REFERENCES plenum.member_group(id) ON DELETE CASCADE;


--
-- Name: home_pass home_pass_identity_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.home_pass
    ADD CONSTRAINT home_pass_identity_id_fkey FOREIGN KEY (identity_id) REFERENCES plenum.identity(id) ON DELETE CASCADE;


--
-- Name: identity identity_organiser_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.identity
    ADD CONSTRAINT identity_organiser_id_fkey FOREIGN KEY (organiser_id) REFERENCES plenum.organiser(id) ON DELETE CASCADE;


--
-- Name: inherited_group inherited_group_group_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.inherited_group
    ADD CONSTRAINT inherited_group_group_id_fkey FOREIGN KEY (group_id) REFERENCES plenum.member_group(id) ON DELETE CASCADE;


--
-- Name: lockout lockout_organiser_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.lockout
    ADD CONSTRAINT lockout_organiser_id_fkey FOREIGN KEY (organiser_id) REFERENCES plenum.organiser(id) ON DELETE CASCADE;


--
-- Name: meeting_group meeting_group_group_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.meeting_group
    ADD CONSTRAINT meeting_group_group_id_fkey FOREIGN KEY (group_id) REFERENCES plenum.member_group(id) ON DELETE SET NULL;


--
-- Name: minutes_pass minutes_pass_meeting_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.minutes_pass
    ADD CONSTRAINT minutes_pass_meeting_id_fkey FOREIGN KEY (meeting_id) REFERENCES plenum.shared_minutes(meeting_id) ON DELETE CASCADE;


--
-- Name: namesake namesake_member_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.namesake
    ADD CONSTRAINT namesake_member_id_fkey FOREIGN KEY (member_id) REFERENCES plenum.member(member_id) ON DELETE CASCADE;


--
-- Name: namesake namesake_other_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.namesake
    ADD CONSTRAINT namesake_other_id_fkey FOREIGN KEY (other_id) REFERENCES plenum.member(member_id) ON DELETE CASCADE;


--
-- Name: organiser organiser_group_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.organiser
    ADD CONSTRAINT organiser_group_id_fkey FOREIGN KEY (group_id) REFERENCES plenum.member_group(id) ON DELETE SET NULL;


--
-- Name: organiser_link organiser_link_organiser_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.organiser_link
    ADD CONSTRAINT organiser_link_organiser_id_fkey FOREIGN KEY (organiser_id) REFERENCES plenum.organiser(id) ON DELETE CASCADE;


--
-- Name: organiser_session organiser_session_organiser_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.organiser_session
    ADD CONSTRAINT organiser_session_organiser_id_fkey FOREIGN KEY (organiser_id) REFERENCES plenum.organiser(id) ON DELETE CASCADE;


--
-- Name: paper paper_poll_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.paper
    ADD CONSTRAINT paper_poll_id_fkey FOREIGN KEY (poll_id) REFERENCES plenum.poll(id) ON DELETE CASCADE;


--
-- Name: post post_organiser_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.post
    ADD CONSTRAINT post_organiser_id_fkey FOREIGN KEY (organiser_id) REFERENCES plenum.organiser(id) ON DELETE CASCADE;


--
-- Name: reading_pass reading_pass_session_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.reading_pass
    ADD CONSTRAINT reading_pass_session_fkey FOREIGN KEY (session) REFERENCES plenum.organiser_session(hash) ON DELETE CASCADE;


--
-- Name: site_member site_member_member_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.site_member
    ADD CONSTRAINT site_member_member_id_fkey FOREIGN KEY (member_id) REFERENCES plenum.member(member_id) ON DELETE CASCADE;


--
-- Name: teller_key teller_key_poll_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.teller_key
    ADD CONSTRAINT teller_key_poll_id_fkey FOREIGN KEY (poll_id) REFERENCES plenum.poll(id) ON DELETE CASCADE;


--
-- Name: urn urn_poll_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.urn
    ADD CONSTRAINT urn_poll_id_fkey FOREIGN KEY (poll_id) REFERENCES plenum.poll(id) ON DELETE CASCADE;


--
-- Name: vote vote_poll_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.vote
    ADD CONSTRAINT vote_poll_id_fkey FOREIGN KEY (poll_id) REFERENCES plenum.poll(id) ON DELETE CASCADE;


--
-- Name: membership_meeting_meetingadmins membership_meeting_meetingadmins_meeting_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.membership_meeting_meetingadmins
    ADD CONSTRAINT membership_meeting_meetingadmins_meeting_id_fkey FOREIGN KEY (meeting_id) REFERENCES public.membership_meeting(id) DEFERRABLE INITIALLY DEFERRED;


--
-- Name: membership_meeting_meetingadmins membership_meeting_meetingadmins_member_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.membership_meeting_meetingadmins
    ADD CONSTRAINT membership_meeting_meetingadmins_member_id_fkey FOREIGN KEY (member_id) REFERENCES public.membership_member(user_id) DEFERRABLE INITIALLY DEFERRED;


--
-- Name: membership_meeting_members membership_meeting_members_meeting_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.membership_meeting_members
    ADD CONSTRAINT membership_meeting_members_meeting_id_fkey FOREIGN KEY (meeting_id) REFERENCES public.membership_meeting(id) DEFERRABLE INITIALLY DEFERRED;


--
-- Name: membership_meeting_members membership_meeting_members_member_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.membership_meeting_members
    ADD CONSTRAINT membership_meeting_members_member_id_fkey FOREIGN KEY (member_id) REFERENCES public.membership_member(user_id) DEFERRABLE INITIALLY DEFERRED;


--
-- Name: membership_meetingmessagelog membership_meetingmessagelog_meeting_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.membership_meetingmessagelog
    ADD CONSTRAINT membership_meetingmessagelog_meeting_id_fkey FOREIGN KEY (meeting_id) REFERENCES public.membership_meeting(id) DEFERRABLE INITIALLY DEFERRED;


--
-- Name: membership_meetingmessagelog membership_meetingmessagelog_sender_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.membership_meetingmessagelog
    ADD CONSTRAINT membership_meetingmessagelog_sender_id_fkey FOREIGN KEY (sender_id) REFERENCES public.membership_member(user_id) DEFERRABLE INITIALLY DEFERRED;


--
-- Name: membership_member membership_member_country_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.membership_member
    ADD CONSTRAINT membership_member_country_id_fkey FOREIGN KEY (country_id) REFERENCES public.country(iso) DEFERRABLE INITIALLY DEFERRED;


--
-- Name: membership_member membership_member_user_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.membership_member
    ADD CONSTRAINT membership_member_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.auth_user(id) DEFERRABLE INITIALLY DEFERRED;


--
-- Name: membership_membermeetingkey membership_membermeetingkey_meeting_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.membership_membermeetingkey
    ADD CONSTRAINT membership_membermeetingkey_meeting_id_fkey FOREIGN KEY (meeting_id) REFERENCES public.membership_meeting(id) DEFERRABLE INITIALLY DEFERRED;


--
-- Name: membership_membermeetingkey membership_membermeetingkey_member_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.membership_membermeetingkey
    ADD CONSTRAINT membership_membermeetingkey_member_id_fkey FOREIGN KEY (member_id) REFERENCES public.membership_member(user_id) DEFERRABLE INITIALLY DEFERRED;


--
-- PostgreSQL database dump complete
--


