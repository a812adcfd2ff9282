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
    untold integer DEFAULT 0 NOT NULL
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
    used_at timestamp with time zone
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
    record_after bigint DEFAULT 0 NOT NULL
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
    attended_at timestamp with time zone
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
    figures jsonb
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
    CONSTRAINT item_kind_check CHECK ((kind = ANY (ARRAY['report'::text, 'motion'::text, 'amendment'::text, 'election'::text, 'other'::text]))),
    CONSTRAINT item_state_check CHECK ((state = ANY (ARRAY['planned'::text, 'now'::text, 'done'::text, 'withdrawn'::text, 'postponed'::text])))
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
    incident jsonb NOT NULL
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
    listed_as text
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
    is_listed boolean DEFAULT false NOT NULL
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
    CONSTRAINT office_role_check CHECK ((role = ANY (ARRAY['chair'::text, 'secretary'::text, 'teller'::text, 'checker'::text, 'usher'::text])))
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
    office text,
    annulled jsonb,
    totals jsonb,
    held jsonb,
    advance jsonb,
    CONSTRAINT poll_check CHECK (((ended_at IS NULL) = (ending IS NULL))),
    CONSTRAINT poll_ending_check CHECK ((ending = ANY (ARRAY['voted'::text, 'time'::text, 'ended'::text, 'finished'::text, 'aborted'::text]))),
    CONSTRAINT poll_kind_check CHECK ((kind = ANY (ARRAY['plain'::text, 'motion'::text, 'choice'::text, 'election'::text]))),
    CONSTRAINT poll_manner_check CHECK ((manner = ANY (ARRAY['hands'::text, 'paper'::text, 'assent'::text]))),
    CONSTRAINT poll_mode_check CHECK ((mode = ANY (ARRAY['named'::text, 'hidden'::text, 'secret'::text]))),
    CONSTRAINT poll_office_check CHECK ((office = ANY (ARRAY['chair'::text, 'secretary'::text]))),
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
    CONSTRAINT provider_one_check CHECK (one)
);


--
-- Name: published_result; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.published_result (
    meeting_id bigint NOT NULL,
    code text NOT NULL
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
-- Name: told_loss; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.told_loss (
    meeting_id bigint NOT NULL,
    member_id bigint NOT NULL,
    questions integer NOT NULL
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
    tries integer DEFAULT 0 NOT NULL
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
-- Data for Name: activity; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.activity OVERRIDING SYSTEM VALUE VALUES
	(1, '2026-12-31 13:37:43.259561+00', 'organiser', 'Organiser', 'settingsChanged', NULL, NULL, NULL, NULL, NULL, NULL, 2, 0, 0),
	(22, '2026-12-31 13:37:55.927998+00', 'organiser', 'Olga', 'readingTokenMade', NULL, NULL, NULL, NULL, NULL, NULL, 1, 0, 0),
	(2, '2026-12-31 13:37:44.655875+00', 'command', '', 'imported', NULL, NULL, NULL, NULL, NULL, NULL, 8, 0, 0),
	(3, '2026-12-31 13:37:44.8379+00', 'organiser', 'Olga', 'meetingAdded', 1, 'Fees', NULL, NULL, NULL, NULL, 4, 0, 0),
	(4, '2026-12-31 13:37:45.935702+00', 'organiser', 'Olga', 'linksExported', 1, 'Fees', NULL, NULL, NULL, NULL, 0, 0, 0),
	(5, '2026-12-31 13:37:50.060348+00', 'organiser', 'Olga', 'resultPublished', 1, 'Fees', NULL, NULL, NULL, NULL, 0, 0, 0),
	(6, '2026-12-31 13:37:50.127374+00', 'organiser', 'Olga', 'meetingAdded', 2, 'Boat', NULL, NULL, NULL, NULL, 5, 0, 0),
	(23, '2026-12-31 13:37:58.237297+00', 'command', '', 'membersExported', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 0),
	(7, '2026-12-31 13:37:50.327688+00', 'organiser', 'Olga', 'planChanged', 2, 'Boat', NULL, NULL, NULL, NULL, 3, 0, 0),
	(8, '2026-12-31 13:37:50.509481+00', 'organiser', 'Olga', 'released', 2, 'Boat', NULL, NULL, NULL, NULL, 1, 0, 0),
	(9, '2026-12-31 13:37:50.667952+00', 'organiser', 'Olga', 'linksExported', 2, 'Boat', NULL, NULL, NULL, NULL, 0, 0, 0),
	(10, '2026-12-31 13:37:50.754406+00', 'organiser', 'Olga', 'voterStruck', 2, 'Boat', NULL, 8, NULL, 'Two years of fees unpaid', 1, 0, 0),
	(11, '2026-12-31 13:37:50.816473+00', 'organiser', 'Olga', 'withdrawalEntered', 2, 'Boat', NULL, NULL, NULL, 'She is in hospital', 1, 0, 0),
	(12, '2026-12-31 13:37:50.87556+00', 'organiser', 'Olga', 'noticeAdded', 2, 'Boat', NULL, NULL, NULL, NULL, 0, 0, 0),
	(13, '2026-12-31 13:37:51.144987+00', 'organiser', 'Olga', 'paperEntered', 2, 'Boat', NULL, 7, NULL, NULL, 0, 0, 0),
	(14, '2026-12-31 13:37:52.644672+00', 'organiser', 'Olga', 'passedOver', 2, 'Boat', NULL, NULL, 'Pia', 'She is getting divorced', 0, 0, 0),
	(15, '2026-12-31 13:37:52.749866+00', 'organiser', 'Olga', 'announced', 2, 'Boat', NULL, NULL, NULL, NULL, 0, 0, 0),
	(16, '2026-12-31 13:37:53.465749+00', 'organiser', 'Olga', 'resultPublished', 2, 'Boat', NULL, NULL, NULL, NULL, 0, 0, 0),
	(17, '2026-12-31 13:37:53.508632+00', 'organiser', 'Olga', 'meetingAdded', 3, 'Shed', NULL, NULL, NULL, NULL, 5, 0, 0),
	(18, '2026-12-31 13:37:53.689051+00', 'organiser', 'Olga', 'planChanged', 3, 'Shed', NULL, NULL, NULL, NULL, 4, 0, 0),
	(19, '2026-12-31 13:37:53.738288+00', 'organiser', 'Olga', 'released', 3, 'Shed', NULL, NULL, NULL, NULL, 1, 0, 0),
	(20, '2026-12-31 13:37:53.917597+00', 'organiser', 'Olga', 'paperEntered', 3, 'Shed', NULL, 7, NULL, NULL, 0, 0, 0),
	(21, '2026-12-31 13:37:55.883729+00', 'organiser', 'Olga', 'resultPublished', 3, 'Shed', NULL, NULL, NULL, NULL, 0, 0, 0);


--
-- Data for Name: activity_change; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.activity_change VALUES
	(7, 'long_vote', '2', NULL, 2, NULL, '{}', '{"terms": {"names": "shown", "isFinal": false, "holdDays": 7, "showsTotals": false, "endsWhenDecided": false}}'),
	(1, 'association', 'true', 'Rowing Club', NULL, NULL, '{"name": ""}', '{"name": "Rowing Club", "zone": "UTC"}'),
	(1, 'organiser', '1', 'Olga', NULL, NULL, '{"name": "Organiser"}', '{"name": "Olga"}'),
	(2, 'member', '1', NULL, NULL, 1, NULL, '{"email": "ada@example.org", "weight": 1.000000, "entitled": true, "joined_on": "2019-03-15", "is_unlisted": false, "is_voteless": false}'),
	(2, 'member', '2', NULL, NULL, 2, NULL, '{"email": "lind@example.org", "weight": 1.000000, "entitled": true, "joined_on": "1990-03-15", "is_unlisted": false, "is_voteless": false}'),
	(2, 'member', '3', NULL, NULL, 3, NULL, '{"email": "lind@example.org", "weight": 1.000000, "entitled": true, "joined_on": "2021-06-20", "is_unlisted": false, "is_voteless": false}'),
	(2, 'member', '4', NULL, NULL, 4, NULL, '{"email": "cy@example.org", "weight": 1.000000, "entitled": true, "joined_on": "2019-03-15", "is_unlisted": false, "is_voteless": false}'),
	(2, 'member', '5', NULL, NULL, 5, NULL, '{"email": "di@example.org", "weight": 1.000000, "entitled": true, "joined_on": "2019-03-15", "is_unlisted": false, "is_voteless": false}'),
	(2, 'member', '6', NULL, NULL, 6, NULL, '{"email": "ed@example.org", "weight": 1.000000, "entitled": true, "joined_on": "2019-03-15", "is_unlisted": false, "is_voteless": false}'),
	(2, 'member', '7', NULL, NULL, 7, NULL, '{"email": "fay@example.org", "weight": 1.000000, "entitled": true, "joined_on": "2019-03-15", "is_unlisted": false, "is_voteless": false}'),
	(2, 'member', '8', NULL, NULL, 8, NULL, '{"email": "gus@example.org", "weight": 1.000000, "entitled": true, "joined_on": "2019-03-15", "is_unlisted": false, "is_voteless": false}'),
	(3, 'assembly', '1', NULL, 1, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(3, 'membership_meeting', '1', 'Fees', 1, NULL, NULL, '{"name": "Fees", "allmembers": true, "dateandtime": "2099-03-14T20:00:00+01:00"}'),
	(10, 'roll', '2 8', NULL, 2, 8, '{"struck": false}', '{"struck": true}'),
	(3, 'details', '1', NULL, 1, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": "Rowing Club"}'),
	(3, 'membership_meeting_meetingadmins', '1 1', NULL, 1, 1, NULL, '{}'),
	(6, 'assembly', '2', NULL, 2, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(11, 'item', '2 2', 'Captain', 2, NULL, '{}', '{"withdrawals": {"at": "2026-12-31T13:37:50.816Z", "names": [2]}}'),
	(6, 'membership_meeting', '2', 'Boat', 2, NULL, NULL, '{"name": "Boat", "allmembers": true, "dateandtime": "2026-12-31T14:37:00+01:00"}'),
	(6, 'long_vote', '2', NULL, 2, NULL, NULL, '{"text": "", "until": "2027-01-07T14:37:00+01:00"}'),
	(6, 'details', '2', NULL, 2, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": "Rowing Club"}'),
	(6, 'membership_meeting_meetingadmins', '2 1', NULL, 2, 1, NULL, '{}'),
	(7, 'item', '2 1', 'Buy a boat?', 2, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}, "mover": "", "notes": "", "state": "planned", "title": "Buy a boat?", "position": 1, "proposed": false, "candidates": []}'),
	(7, 'item', '2 2', 'Captain', 2, NULL, NULL, '{"kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "barred": [], "answers": ["Pia", "Quin", "Rae"], "minutes": 1, "election": {"seats": 1, "method": "approval"}, "question": "Captain"}, "mover": "", "notes": "", "state": "planned", "title": "Captain", "position": 2, "proposed": false, "candidates": []}'),
	(18, 'item', '3 1', 'Paint the shed?', 3, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Paint the shed?"}, "mover": "", "notes": "", "state": "planned", "title": "Paint the shed?", "position": 1, "proposed": false, "candidates": []}'),
	(18, 'item', '3 2', 'Warden', 3, NULL, NULL, '{"kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "barred": [], "answers": ["Pia", "Quin"], "minutes": 1, "election": {"seats": 1, "method": "limited"}, "question": "Warden"}, "mover": "", "notes": "", "state": "planned", "title": "Warden", "position": 2, "proposed": false, "candidates": []}'),
	(18, 'item', '3 3', 'Cox', 3, NULL, NULL, '{"kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "barred": [], "answers": ["Pia", "Rae"], "minutes": 1, "election": {"seats": 1, "method": "approval"}, "question": "Cox"}, "mover": "", "notes": "", "state": "planned", "title": "Cox", "position": 3, "proposed": false, "candidates": []}'),
	(18, 'long_vote', '3', NULL, 3, NULL, '{}', '{"terms": {"names": "shown", "isFinal": false, "oneOffice": true, "showsTotals": false, "endsWhenDecided": false}}'),
	(8, 'item', '2 1', 'Buy a boat?', 2, NULL, '{"draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}}', '{"draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}}'),
	(17, 'assembly', '3', NULL, 3, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(17, 'membership_meeting', '3', 'Shed', 3, NULL, NULL, '{"name": "Shed", "allmembers": true, "dateandtime": "2026-12-31T14:37:00+01:00"}'),
	(17, 'long_vote', '3', NULL, 3, NULL, NULL, '{"text": "", "until": "2027-01-07T14:37:00+01:00"}'),
	(17, 'details', '3', NULL, 3, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": "Rowing Club"}'),
	(17, 'membership_meeting_meetingadmins', '3 1', NULL, 3, 1, NULL, '{}'),
	(19, 'item', '3 1', 'Paint the shed?', 3, NULL, '{"draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Paint the shed?"}}', '{"draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Paint the shed?"}}'),
	(22, 'api_token', '1', 'Website', NULL, NULL, NULL, '{"name": "Website", "may_write": false}');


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
	(1, 'Website', '8c13f958a3657568c1d7ada18d82910c67af72a76b0dd3d79715a03532243d26', false, 1, '2026-12-31 13:37:55.927998+00', '2026-12-31 13:37:56.036851+00');


--
-- Data for Name: apology; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: assembly; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.assembly VALUES
	(2, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2026-12-31 13:37:50.127374+00', '2026-12-31 13:37:50.509481+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 8, "represented": 0}', '{"format":"plenum-minutes-4","version":1,"previous":null,"key":null,"meeting":{"id":2,"name":"Boat","scheduled":"2026-12-31T14:37:00+01:00","timezone":"Europe/Paris"},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"long":{"text":"","terms":{"names":"shown","preset":null,"isFinal":false,"turnout":null,"holdDays":7,"majority":null,"showsTotals":false,"endsWhenDecided":false},"until":"2026-12-31T14:37:51+01:00","voted":{"members":5,"onPaper":1},"closed":"2026-12-31T14:37:51+01:00","ending":"time","incidents":[{"at":"2026-12-31T14:37:50+01:00","by":"Olga","name":"Gus Ek","type":"struck","vote":"none","member":8,"reason":"Two years of fees unpaid"},{"at":"2026-12-31T14:37:50+01:00","by":"Olga","item":2,"name":"Rae","type":"withdrew","answer":2,"reason":"She is in hospital","revote":"freely","question":"Captain"},{"at":"2026-12-31T14:37:50+01:00","by":"Olga","text":"Ed is ill, so ring Cy.","type":"notice"},{"at":"2026-12-31T14:37:51+01:00","by":"Olga","name":"Fay Gill","type":"paper","member":7,"receivedOn":"2026-12-31"},{"at":"2026-12-31T14:37:52+01:00","type":"counted","until":"2027-01-07T14:37:52+01:00"},{"at":"2026-12-31T14:37:52+01:00","by":"Olga","item":2,"lots":[],"name":"Pia","tied":[],"type":"passedOver","cause":"declined","isHeld":true,"reason":"She is getting divorced","question":"Captain","successors":["Quin"]},{"at":"2026-12-31T14:37:52+01:00","by":"Olga","type":"announced"}]},"namesakes":[{"id":2,"number":"#2"},{"id":3,"number":"#3"}],"links":[{"at":"2026-12-31T14:37:50+01:00","action":"exported","member":null,"organiser":"Olga"}],"opened":"2026-12-31T14:37:50+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":null,"source":"","version":1,"mandates":{"until":"end","allowed":false,"presence":"suspends","perHolder":1},"firstCall":null,"majorities":{"ordinary":{"tie":"fails","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"secretVotes":true,"latecomersVote":true},"opening":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":8,"represented":0},"roll":{"size":8,"hash":"c15279e95728d26dcb28c1849ee08a7c9ab1aaaef0f93ba22c7e3a54e60953cd"},"entitled":7,"chairs":["Ada Berg"],"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"","label":"1","moved":null,"mover":"","notes":"","state":"done","title":"Buy a boat?","parent":null,"isProposal":false},{"id":2,"kind":"election","text":"","label":"2","moved":null,"mover":"","notes":"","state":"done","title":"Captain","parent":null,"isProposal":false}],"rollChanges":[{"id":8,"name":"Gus Ek","isEntitled":false,"reason":"Two years of fees unpaid","at":"2026-12-31T14:37:50+01:00"}],"attendance":[],"mandates":[],"polls":[{"id":4,"question":"Buy a boat?","answers":["Yes","No","Abstain"],"ending":"time","opened":"2026-12-31T14:37:50+01:00","closes":"2026-12-31T14:37:51+01:00","ended":"2026-12-31T14:37:51+01:00","voters":5,"present":7,"by":{"id":1,"name":"Ada Berg"},"tally":[3,2,0],"item":1,"votes":[{"id":1,"name":"Ada Berg","answer":0,"by":null},{"id":3,"name":"Bo Lind","answer":0,"by":null},{"id":7,"name":"Fay Gill","answer":0,"by":null},{"id":4,"name":"Cy Holm","answer":1,"by":null},{"id":5,"name":"Di Nash","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"fails","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":2,"of":5,"yes":3,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[3,2,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":7,"notVoted":2,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Bo Lind","holder":null},{"id":4,"name":"Cy Holm","holder":null},{"id":5,"name":"Di Nash","holder":null},{"id":6,"name":"Ed Olsen","holder":null},{"id":7,"name":"Fay Gill","holder":null}],"standing":{"roll":{"size":7,"hash":"68f430b149b9e814081eb286509efb977cd17e964b6bf635187317bf2daf8742"},"proxies":[],"text":""},"superseded":[],"ballots":null},{"id":5,"question":"Captain","answers":["Pia","Quin","Rae"],"ending":"time","opened":"2026-12-31T14:37:50+01:00","closes":"2026-12-31T14:37:51+01:00","ended":"2026-12-31T14:37:51+01:00","voters":5,"present":7,"by":{"id":1,"name":"Ada Berg"},"tally":[5,3,0],"item":2,"votes":[{"id":1,"name":"Ada Berg","answer":[1,1,0],"by":null},{"id":3,"name":"Bo Lind","answer":[1,1,0],"by":null},{"id":4,"name":"Cy Holm","answer":[1,0,0],"by":null},{"id":5,"name":"Di Nash","answer":[1,0,0],"by":null},{"id":7,"name":"Fay Gill","answer":[1,1,0],"by":null}],"decision":{"number":2,"kind":"election","mode":"hidden","roles":null,"majority":null,"census":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":0,"of":5,"yes":5,"base":null,"need":null,"tied":false,"blank":0,"tally":[5,3,0],"needed":0,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"election":{"drawn":[],"counts":[{"no":0,"of":5,"yes":5,"needed":1},{"no":0,"of":5,"yes":3,"needed":1},{"no":0,"of":5,"yes":0,"needed":1}],"runOff":[],"elected":[0]},"electors":7,"notVoted":2,"tiebreak":null},"election":{"seats":1,"method":"approval","withdrawn":[2]},"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Bo Lind","holder":null},{"id":4,"name":"Cy Holm","holder":null},{"id":5,"name":"Di Nash","holder":null},{"id":6,"name":"Ed Olsen","holder":null},{"id":7,"name":"Fay Gill","holder":null}],"standing":{"roll":{"size":7,"hash":"68f430b149b9e814081eb286509efb977cd17e964b6bf635187317bf2daf8742"},"proxies":[],"text":""},"superseded":[],"ballots":null}],"seals":[{"line":83,"hash":"7cb2b10e18092428b29077fe51592d1a093fc58bbec88e1cc1bcd72fc6c9c7e8","isChanged":false},{"line":85,"hash":"9f3891536d9f85be26d9a668cf5a704cfa8ea9cd2686ef6a6296a44dcb174364","isChanged":false}]}', 0),
	(3, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2026-12-31 13:37:53.508632+00', '2026-12-31 13:37:53.738288+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 8, "represented": 0}', '{"format":"plenum-minutes-5","version":1,"previous":null,"key":null,"meeting":{"id":3,"name":"Shed","scheduled":"2026-12-31T14:37:00+01:00","timezone":"Europe/Paris"},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"long":{"text":"","terms":{"names":"shown","preset":null,"isFinal":false,"turnout":null,"majority":null,"oneOffice":true,"showsTotals":false,"endsWhenDecided":false},"until":"2026-12-31T14:37:53+01:00","voted":{"members":3,"onPaper":1},"closed":"2026-12-31T14:37:53+01:00","ending":"time","incidents":[{"at":"2026-12-31T14:37:53+01:00","by":"Olga","name":"Fay Gill","type":"paper","member":7,"receivedOn":"2026-12-31"},{"at":"2026-12-31T14:37:55+01:00","by":"Plenum","item":3,"lots":[],"name":"Pia","tied":[],"type":"passedOver","cause":"otherOffice","isHeld":true,"office":"Warden","reason":"","question":"Cox","successors":["Rae"]}]},"circumstances":{"uninvited":5},"namesakes":[{"id":2,"number":"#2"},{"id":3,"number":"#3"}],"opened":"2026-12-31T14:37:53+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":null,"source":"","version":1,"mandates":{"until":"end","allowed":false,"presence":"suspends","perHolder":1},"firstCall":null,"majorities":{"ordinary":{"tie":"fails","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"secretVotes":true,"latecomersVote":true},"opening":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":8,"represented":0},"roll":{"size":8,"hash":"c15279e95728d26dcb28c1849ee08a7c9ab1aaaef0f93ba22c7e3a54e60953cd"},"entitled":8,"chairs":["Ada Berg"],"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"","label":"1","moved":null,"mover":"","notes":"","state":"done","title":"Paint the shed?","parent":null,"isProposal":false},{"id":2,"kind":"election","text":"","label":"2","moved":null,"mover":"","notes":"","state":"done","title":"Warden","parent":null,"isProposal":false},{"id":3,"kind":"election","text":"","label":"3","moved":null,"mover":"","notes":"","state":"done","title":"Cox","parent":null,"isProposal":false}],"rollChanges":[],"attendance":[],"mandates":[],"polls":[{"id":6,"question":"Paint the shed?","answers":["Yes","No","Abstain"],"ending":"time","opened":"2026-12-31T14:37:53+01:00","closes":"2026-12-31T14:37:53+01:00","ended":"2026-12-31T14:37:53+01:00","voters":3,"present":8,"by":{"id":1,"name":"Ada Berg"},"tally":[2,1,0],"item":1,"votes":[{"id":1,"name":"Ada Berg","answer":0,"by":null},{"id":7,"name":"Fay Gill","answer":0,"by":null},{"id":3,"name":"Bo Lind","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"fails","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":8,"represented":0},"outcome":{"no":1,"of":3,"yes":2,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[2,1,0],"needed":2,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":8,"notVoted":5,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Bo Lind","holder":null},{"id":4,"name":"Cy Holm","holder":null},{"id":5,"name":"Di Nash","holder":null},{"id":6,"name":"Ed Olsen","holder":null},{"id":7,"name":"Fay Gill","holder":null},{"id":8,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":8,"hash":"c15279e95728d26dcb28c1849ee08a7c9ab1aaaef0f93ba22c7e3a54e60953cd"},"proxies":[],"text":""},"superseded":[],"ballots":null},{"id":7,"question":"Warden","answers":["Pia","Quin"],"ending":"time","opened":"2026-12-31T14:37:53+01:00","closes":"2026-12-31T14:37:53+01:00","ended":"2026-12-31T14:37:53+01:00","voters":3,"present":8,"by":{"id":1,"name":"Ada Berg"},"tally":[3,0],"item":2,"votes":[{"id":1,"name":"Ada Berg","answer":[1,0],"by":null},{"id":3,"name":"Bo Lind","answer":[1,0],"by":null},{"id":7,"name":"Fay Gill","answer":[1,0],"by":null}],"decision":{"number":2,"kind":"election","mode":"hidden","roles":null,"majority":null,"census":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":8,"represented":0},"outcome":{"no":0,"of":3,"yes":3,"base":null,"need":null,"tied":false,"blank":0,"tally":[3,0],"needed":0,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"election":{"drawn":[],"counts":[{"no":0,"of":3,"yes":3,"needed":1},{"no":0,"of":3,"yes":0,"needed":1}],"runOff":[],"elected":[0]},"electors":8,"notVoted":5,"tiebreak":null},"election":{"seats":1,"method":"limited"},"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Bo Lind","holder":null},{"id":4,"name":"Cy Holm","holder":null},{"id":5,"name":"Di Nash","holder":null},{"id":6,"name":"Ed Olsen","holder":null},{"id":7,"name":"Fay Gill","holder":null},{"id":8,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":8,"hash":"c15279e95728d26dcb28c1849ee08a7c9ab1aaaef0f93ba22c7e3a54e60953cd"},"proxies":[],"text":""},"superseded":[],"ballots":null},{"id":8,"question":"Cox","answers":["Pia","Rae"],"ending":"time","opened":"2026-12-31T14:37:53+01:00","closes":"2026-12-31T14:37:53+01:00","ended":"2026-12-31T14:37:53+01:00","voters":3,"present":8,"by":{"id":1,"name":"Ada Berg"},"tally":[3,2],"item":3,"votes":[{"id":1,"name":"Ada Berg","answer":[1,1],"by":null},{"id":3,"name":"Bo Lind","answer":[1,1],"by":null},{"id":7,"name":"Fay Gill","answer":[1,0],"by":null}],"decision":{"number":3,"kind":"election","mode":"hidden","roles":null,"majority":null,"census":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":8,"represented":0},"outcome":{"no":0,"of":3,"yes":3,"base":null,"need":null,"tied":false,"blank":0,"tally":[3,2],"needed":0,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"election":{"drawn":[],"counts":[{"no":0,"of":3,"yes":3,"needed":1},{"no":0,"of":3,"yes":2,"needed":1}],"runOff":[],"elected":[0]},"electors":8,"notVoted":5,"tiebreak":null},"election":{"seats":1,"method":"approval"},"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Bo Lind","holder":null},{"id":4,"name":"Cy Holm","holder":null},{"id":5,"name":"Di Nash","holder":null},{"id":6,"name":"Ed Olsen","holder":null},{"id":7,"name":"Fay Gill","holder":null},{"id":8,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":8,"hash":"c15279e95728d26dcb28c1849ee08a7c9ab1aaaef0f93ba22c7e3a54e60953cd"},"proxies":[],"text":""},"superseded":[],"ballots":null}],"seals":[{"line":116,"hash":"cdf93b071a70f779cd86686e27e78ec07a7e2f4e7e5088f94f770d8f58e87ca4","isChanged":false},{"line":118,"hash":"be65b6d7d59795cde6a822dd70ad465687662353474411859b50f3dae9fb5d75","isChanged":false}]}', 0),
	(1, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}', 1, '2026-12-31 13:37:45.611886+00', '2026-12-31 13:37:47.275671+00', true, '{"call": 1, "needed": 0, "present": 5, "quorate": true, "entitled": 8, "represented": 2}', '{"format":"plenum-minutes-3","version":1,"previous":null,"key":null,"meeting":{"id":1,"name":"Fees","scheduled":"2099-03-14T20:00:00+01:00","timezone":"Europe/Paris"},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"namesakes":[{"id":3,"number":"#3"}],"links":[{"at":"2026-12-31T14:37:45+01:00","action":"exported","member":null,"organiser":"Olga"}],"opened":"2026-12-31T14:37:47+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":null,"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"latecomersVote":true},"opening":{"call":1,"needed":0,"present":5,"quorate":true,"entitled":8,"represented":2},"roll":{"size":8,"hash":"c15279e95728d26dcb28c1849ee08a7c9ab1aaaef0f93ba22c7e3a54e60953cd"},"entitled":7,"chairs":["Ada Berg"],"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"The fee is 50 euros.","label":"1","moved":null,"mover":"","notes":"After this vote the treasurer thanked the meeting.","state":"done","title":"Fee","parent":null,"isProposal":false},{"id":2,"kind":"motion","text":"The shed is let to a member.","label":"2","moved":null,"mover":"","notes":"","state":"done","title":"Lease","parent":null,"isProposal":false}],"rollChanges":[{"id":6,"name":"Ed Olsen","isEntitled":false,"reason":"Ed has resigned","at":"2026-12-31T14:37:49+01:00"}],"attendance":[{"id":1,"name":"Ada Berg","isEntitled":true,"stays":[{"via":null,"came":"2026-12-31T14:37:45+01:00","went":null}]},{"id":3,"name":"Bo Lind","isEntitled":true,"stays":[{"via":null,"came":"2026-12-31T14:37:45+01:00","went":null}]},{"id":4,"name":"Cy Holm","isEntitled":true,"stays":[{"via":null,"came":"2026-12-31T14:37:45+01:00","went":null}]},{"id":5,"name":"Di Nash","isEntitled":true,"stays":[{"via":null,"came":"2026-12-31T14:37:45+01:00","went":null}]},{"id":6,"name":"Ed Olsen","isEntitled":false,"stays":[{"via":null,"came":"2026-12-31T14:37:45+01:00","went":null}]}],"mandates":[{"note":null,"ended":null,"given":"2026-12-31T14:37:46+01:00","holder":"Ada Berg","source":"chair","principal":"Fay Gill"},{"note":null,"ended":null,"given":"2026-12-31T14:37:46+01:00","holder":"Cy Holm","source":"chair","principal":"Gus Ek"}],"polls":[{"id":1,"question":"Raise the fee?","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2026-12-31T14:37:47+01:00","closes":"2026-12-31T14:42:47+01:00","ended":"2026-12-31T14:37:47+01:00","voters":7,"present":7,"by":{"id":1,"name":"Ada Berg"},"tally":[4,3,0],"item":1,"votes":[{"id":1,"name":"Ada Berg","answer":0,"by":null},{"id":4,"name":"Cy Holm","answer":0,"by":null},{"id":7,"name":"Fay Gill","answer":0,"by":"Ada Berg"},{"id":8,"name":"Gus Ek","answer":0,"by":"Cy Holm"},{"id":3,"name":"Bo Lind","answer":1,"by":null},{"id":5,"name":"Di Nash","answer":1,"by":null},{"id":6,"name":"Ed Olsen","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"named","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":5,"quorate":true,"entitled":8,"represented":2},"outcome":{"no":3,"of":7,"yes":4,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[4,3,0],"needed":4,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":7,"notVoted":0,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":3,"name":"Bo Lind","holder":null},{"id":4,"name":"Cy Holm","holder":null},{"id":5,"name":"Di Nash","holder":null},{"id":6,"name":"Ed Olsen","holder":null},{"id":7,"name":"Fay Gill","holder":"Ada Berg"},{"id":8,"name":"Gus Ek","holder":"Cy Holm"}],"standing":{"roll":{"size":8,"hash":"c15279e95728d26dcb28c1849ee08a7c9ab1aaaef0f93ba22c7e3a54e60953cd"},"proxies":[{"principal":"Fay Gill","holder":"Ada Berg","isBarred":false},{"principal":"Gus Ek","holder":"Cy Holm","isBarred":false}],"text":"The fee is 50 euros."},"superseded":[],"ballots":null},{"id":2,"question":"Let the shed?","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2026-12-31T14:37:47+01:00","closes":"2026-12-31T14:42:47+01:00","ended":"2026-12-31T14:37:48+01:00","voters":7,"present":7,"by":{"id":1,"name":"Ada Berg"},"tally":[4,3,0],"annulled":{"by":"Ada Berg","reason":"Di is the tenant"},"item":2,"votes":[{"id":1,"name":"Ada Berg","answer":0,"by":null},{"id":4,"name":"Cy Holm","answer":0,"by":null},{"id":7,"name":"Fay Gill","answer":0,"by":"Ada Berg"},{"id":8,"name":"Gus Ek","answer":0,"by":"Cy Holm"},{"id":3,"name":"Bo Lind","answer":1,"by":null},{"id":5,"name":"Di Nash","answer":1,"by":null},{"id":6,"name":"Ed Olsen","answer":1,"by":null}],"decision":{"number":2,"kind":"motion","mode":"named","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":5,"quorate":true,"entitled":8,"represented":2},"outcome":{"no":3,"of":7,"yes":4,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[4,3,0],"needed":4,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":7,"notVoted":0,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":3,"name":"Bo Lind","holder":null},{"id":4,"name":"Cy Holm","holder":null},{"id":5,"name":"Di Nash","holder":null},{"id":6,"name":"Ed Olsen","holder":null},{"id":7,"name":"Fay Gill","holder":"Ada Berg"},{"id":8,"name":"Gus Ek","holder":"Cy Holm"}],"standing":{"roll":{"size":8,"hash":"c15279e95728d26dcb28c1849ee08a7c9ab1aaaef0f93ba22c7e3a54e60953cd"},"proxies":[{"principal":"Fay Gill","holder":"Ada Berg","isBarred":false},{"principal":"Gus Ek","holder":"Cy Holm","isBarred":false}],"text":"The shed is let to a member."},"superseded":[],"ballots":null},{"id":3,"question":"Let the shed after all?","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2026-12-31T14:37:49+01:00","closes":"2026-12-31T14:42:49+01:00","ended":"2026-12-31T14:37:49+01:00","voters":5,"present":5,"by":{"id":1,"name":"Ada Berg"},"tally":[3,2,0],"item":2,"votes":[{"id":4,"name":"Cy Holm","answer":0,"by":null},{"id":7,"name":"Fay Gill","answer":0,"by":"Ada Berg"},{"id":8,"name":"Gus Ek","answer":0,"by":"Cy Holm"},{"id":1,"name":"Ada Berg","answer":1,"by":null},{"id":3,"name":"Bo Lind","answer":1,"by":null}],"decision":{"number":3,"kind":"motion","mode":"named","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":7,"represented":2},"outcome":{"no":2,"of":5,"yes":3,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[3,2,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":5,"notVoted":0,"tiebreak":null},"repeats":null,"barred":["Di Nash"]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":3,"name":"Bo Lind","holder":null},{"id":4,"name":"Cy Holm","holder":null},{"id":7,"name":"Fay Gill","holder":"Ada Berg"},{"id":8,"name":"Gus Ek","holder":"Cy Holm"}],"standing":{"roll":{"size":7,"hash":"843cd1a0c0b1bcb35d7f7183d3c72c75f0ced48aee6ff88046bf5e5d2cf84f16"},"proxies":[{"principal":"Fay Gill","holder":"Ada Berg","isBarred":false},{"principal":"Gus Ek","holder":"Cy Holm","isBarred":false}],"text":"The shed is let to a member."},"superseded":[],"ballots":null}],"seals":[{"line":8,"hash":"c068824cf539fb8994b98256854d4e51079815a824bc6568b6b6756427b9fd8b","isChanged":false},{"line":9,"hash":"732aa035a81e8f9d2c1461b77823613ef59d120eb3e7273fdea29cc36b5539ad","isChanged":false},{"line":13,"hash":"2da5b6960036e69e4b0839b462833a42ce4c3605e36487527b6e79302e103e96","isChanged":false},{"line":33,"hash":"51f00ebec7de84fda19a99b7e7581e3a4d8ab5ab9fff952afd44f7369a7f0c07","isChanged":false},{"line":54,"hash":"860ffed5bb2b90662b37f66bca2788c60368eb92f84cf1f7cfd813ad37ea786a","isChanged":false},{"line":57,"hash":"876eb5fbdd199bfc1d37c04dd8263d3c767fce70d7ac47272a7dd10976582a10","isChanged":false}]}', 0);


--
-- Data for Name: association; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.association VALUES
	(true, 'Rowing Club', 'en', 'UTC', 'http://127.0.0.1:31038', '2026-12-31 13:37:37.301018+00', false, '', '');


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
	(1, 1, '2026-12-31 13:37:45.160705+00', NULL, '2026-12-31 13:37:47.248595+00'),
	(1, 6, '2026-12-31 13:37:45.505678+00', NULL, '2026-12-31 13:37:47.248595+00'),
	(1, 5, '2026-12-31 13:37:45.505678+00', NULL, '2026-12-31 13:37:47.248595+00'),
	(1, 3, '2026-12-31 13:37:45.505678+00', NULL, '2026-12-31 13:37:47.248595+00'),
	(1, 4, '2026-12-31 13:37:45.505678+00', NULL, '2026-12-31 13:37:47.248595+00');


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



--
-- Data for Name: circumstances; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.circumstances VALUES
	(1, '{}'),
	(2, '{}'),
	(3, '{"uninvited": 5}');


--
-- Data for Name: cluster; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.cluster VALUES
	('06857dee-8abc-4ca2-b094-c7fd87701237', '\xd503ef117e35452cba5b8ba98a98cb84f29e4518ed24462f97a845f6330f71e3');


--
-- Data for Name: code_tries; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(1, 1, 'ask-1', '2026-12-31 13:37:45.611886+00'),
	(1, 1, 'ask-2', '2026-12-31 13:37:45.712943+00'),
	(1, 1, 'ask-3', '2026-12-31 13:37:45.795674+00'),
	(1, 1, 'ask-4', '2026-12-31 13:37:46.068916+00'),
	(1, 1, 'ask-5', '2026-12-31 13:37:46.095323+00'),
	(1, 1, 'ask-6', '2026-12-31 13:37:47.248595+00'),
	(1, 1, 'ask-7', '2026-12-31 13:37:47.37915+00'),
	(1, 1, 'ask-8', '2026-12-31 13:37:47.447256+00'),
	(1, 1, 'ask-9', '2026-12-31 13:37:47.520603+00'),
	(1, 4, 'ask-10', '2026-12-31 13:37:47.552037+00'),
	(1, 1, 'ask-11', '2026-12-31 13:37:47.569683+00'),
	(1, 4, 'ask-12', '2026-12-31 13:37:47.594867+00'),
	(1, 3, 'ask-13', '2026-12-31 13:37:47.634609+00'),
	(1, 5, 'ask-14', '2026-12-31 13:37:47.662187+00'),
	(1, 6, 'ask-15', '2026-12-31 13:37:47.678151+00'),
	(1, 1, 'ask-16', '2026-12-31 13:37:47.761002+00'),
	(1, 1, 'ask-17', '2026-12-31 13:37:47.812082+00'),
	(1, 1, 'ask-18', '2026-12-31 13:37:47.861607+00'),
	(1, 1, 'ask-19', '2026-12-31 13:37:47.891711+00'),
	(1, 4, 'ask-20', '2026-12-31 13:37:47.929471+00'),
	(1, 1, 'ask-21', '2026-12-31 13:37:47.95516+00'),
	(1, 4, 'ask-22', '2026-12-31 13:37:48.003481+00'),
	(1, 3, 'ask-23', '2026-12-31 13:37:48.033855+00'),
	(1, 5, 'ask-24', '2026-12-31 13:37:48.04679+00'),
	(1, 6, 'ask-25', '2026-12-31 13:37:48.067008+00'),
	(1, 1, 'ask-26', '2026-12-31 13:37:49.208142+00'),
	(1, 1, 'ask-27', '2026-12-31 13:37:49.254071+00'),
	(1, 1, 'ask-28', '2026-12-31 13:37:49.272588+00'),
	(1, 1, 'ask-29', '2026-12-31 13:37:49.285666+00'),
	(1, 4, 'ask-30', '2026-12-31 13:37:49.302901+00'),
	(1, 1, 'ask-31', '2026-12-31 13:37:49.316738+00'),
	(1, 4, 'ask-32', '2026-12-31 13:37:49.33257+00'),
	(1, 3, 'ask-33', '2026-12-31 13:37:49.347965+00'),
	(1, 1, 'ask-34', '2026-12-31 13:37:49.395318+00');


--
-- Data for Name: comment; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: decision; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.decision VALUES
	(1, 1, 0, '2026-12-31 13:37:47+00', '2026-12-31', 'Raise the fee?', 'The fee is 50 euros.', 'carried', '4–3', '{"de": "Angenommen: 4 dafür, 3 dagegen. Nötig: 4 von 7 Ja- und Nein-Stimmen.", "en": "Carried: 4 for, 3 against. It needed 4 of the 7 yes and no votes.", "es": "Aprobada: 4 a favor, 3 en contra. Se necesitaban 4 de 7 votos a favor o en contra.", "fr": "Adopté : 4 pour, 3 contre. Il fallait 4 voix sur 7 suffrages exprimés.", "sv": "Bifallet: 4 för, 3 emot. Det krävdes 4 av 7 ja- och nejröster."}', false, '''50'' ''euro'' ''euros'' ''fee'' ''fees'' ''is'' ''rais'' ''raise'' ''the''', '{"bars": [{"name": "Yes", "count": "4", "isOut": false, "hasWon": false}, {"name": "No", "count": "3", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "ee3d-1744-dd7d-2fde-d0b4-578d-d2da-fb01", "unit": "votes", "turnout": {"of": "attendance", "count": 7, "entitled": 8}, "hasRunOff": false}'),
	(1, 1, 1, '2026-12-31 13:37:47+00', '2026-12-31', 'Lease: Let the shed after all?', 'The shed is let to a member.', 'carried', '3–2', '{"de": "Angenommen: 3 dafür, 2 dagegen. Nötig: 3 von 5 Ja- und Nein-Stimmen.", "en": "Carried: 3 for, 2 against. It needed 3 of the 5 yes and no votes.", "es": "Aprobada: 3 a favor, 2 en contra. Se necesitaban 3 de 5 votos a favor o en contra.", "fr": "Adopté : 3 pour, 2 contre. Il fallait 3 voix sur 5 suffrages exprimés.", "sv": "Bifallet: 3 för, 2 emot. Det krävdes 3 av 5 ja- och nejröster."}', false, '''a'' ''after'' ''all'' ''fee'' ''fees'' ''is'' ''leas'' ''lease'' ''let'' ''member'' ''shed'' ''the'' ''to''', '{"bars": [{"name": "Yes", "count": "3", "isOut": false, "hasWon": false}, {"name": "No", "count": "2", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "ee3d-1744-dd7d-2fde-d0b4-578d-d2da-fb01", "unit": "votes", "turnout": {"of": "attendance", "count": 7, "entitled": 8}, "hasRunOff": false}'),
	(1, 1, 2, '2026-12-31 13:37:47+00', '2026-12-31', 'Fee', 'After this vote the treasurer thanked the meeting.', 'noted', '', '{"en": ""}', false, '''after'' ''fee'' ''meet'' ''meeting'' ''thank'' ''thanked'' ''the'' ''thi'' ''this'' ''treasur'' ''treasurer'' ''vote''', NULL),
	(2, 1, 0, '2026-12-31 13:37:51+00', '2026-12-31', 'Buy a boat?', '', 'carried', '3–2', '{"de": "Angenommen: 3 dafür, 2 dagegen. Nötig: 3 von 5 Ja- und Nein-Stimmen.", "en": "Carried: 3 for, 2 against. It needed 3 of the 5 yes and no votes.", "es": "Aprobada: 3 a favor, 2 en contra. Se necesitaban 3 de 5 votos a favor o en contra.", "fr": "Adopté : 3 pour, 2 contre. Il fallait 3 voix sur 5 suffrages exprimés.", "sv": "Bifallet: 3 för, 2 emot. Det krävdes 3 av 5 ja- och nejröster."}', false, '''a'' ''boat'' ''bui'' ''buy''', '{"bars": [{"name": "Yes", "count": "3", "isOut": false, "hasWon": false}, {"name": "No", "count": "2", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "2ce2-bb35-50cb-75ef-ab0d-e32e-16c8-7be7", "unit": "votes", "turnout": {"of": "voters", "count": 5, "entitled": 7}, "hasRunOff": false}'),
	(2, 1, 1, '2026-12-31 13:37:51+00', '2026-12-31', 'Captain', '', 'elected', '', '{"de": "Gewählt: Quin. Nach der Auszählung gewählt: Pia. Zurückgezogen und bei der Auszählung übergangen: Rae. Stimmzettel mit einem solchen Namen zählen weiter als abgegeben, ihre übrigen Kreuze gelten. Pia hat abgelehnt. Quin rückt nach.", "en": "Elected: Quin. The count had elected Pia. Withdrawn, and passed over in the count: Rae. Ballots with such a name still count as cast, and their other marks stand. Pia declined. Quin takes the seat.", "es": "Se elige a Quin. El recuento había elegido a Pia. Candidaturas retiradas y omitidas en el recuento: Rae. Las papeletas con uno de esos nombres siguen contando como emitidas, y sus demás marcas valen. Pia renunció. El puesto pasa a Quin.", "fr": "Élection de Quin. Le dépouillement avait élu Pia. Candidatures retirées et écartées du dépouillement : Rae. Les bulletins portant un tel nom restent exprimés, et leurs autres choix comptent. Pia a refusé. Le siège revient à Quin.", "sv": "Val av Quin. Vid räkningen valdes Pia. Har dragit sig ur och hoppas över i räkningen: Rae. Röstsedlar med ett sådant namn räknas ändå som avgivna, och deras övriga markeringar gäller. Pia har avböjt. Platsen går till Quin."}', false, '''boat'' ''captain'' ''pia'' ''quin'' ''rae''', '{"bars": [{"name": "Quin", "count": "3", "isOut": false, "hasWon": true}, {"name": "Pia", "count": "5", "isOut": true, "hasWon": false}, {"name": "Rae", "count": "0", "isOut": true, "hasWon": false}], "code": "2ce2-bb35-50cb-75ef-ab0d-e32e-16c8-7be7", "unit": "votes", "turnout": {"of": "voters", "count": 5, "entitled": 7}, "hasRunOff": false}'),
	(3, 1, 0, '2026-12-31 13:37:53+00', '2026-12-31', 'Paint the shed?', '', 'carried', '2–1', '{"de": "Angenommen: 2 dafür, 1 dagegen. Nötig: 2 von 3 Ja- und Nein-Stimmen.", "en": "Carried: 2 for, 1 against. It needed 2 of the 3 yes and no votes.", "es": "Aprobada: 2 a favor, 1 en contra. Se necesitaban 2 de 3 votos a favor o en contra.", "fr": "Adopté : 2 pour, 1 contre. Il fallait 2 voix sur 3 suffrages exprimés.", "sv": "Bifallet: 2 för, 1 emot. Det krävdes 2 av 3 ja- och nejröster."}', false, '''paint'' ''shed'' ''the''', '{"bars": [{"name": "Yes", "count": "2", "isOut": false, "hasWon": false}, {"name": "No", "count": "1", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "b798-77d8-4c43-34a3-5007-c31e-ed30-f597", "unit": "votes", "turnout": {"of": "voters", "count": 3, "entitled": 8}, "hasRunOff": false}'),
	(3, 1, 1, '2026-12-31 13:37:53+00', '2026-12-31', 'Warden', '', 'elected', '', '{"de": "Gewählt: Pia.", "en": "Elected: Pia.", "es": "Se elige a Pia.", "fr": "Élection de Pia.", "sv": "Val av Pia."}', false, '''pia'' ''quin'' ''shed'' ''warden''', '{"bars": [{"name": "Pia", "count": "3", "isOut": false, "hasWon": true}, {"name": "Quin", "count": "0", "isOut": false, "hasWon": false}], "code": "b798-77d8-4c43-34a3-5007-c31e-ed30-f597", "unit": "votes", "turnout": {"of": "voters", "count": 3, "entitled": 8}, "hasRunOff": false}'),
	(3, 1, 2, '2026-12-31 13:37:53+00', '2026-12-31', 'Cox', '', 'elected', '', '{"de": "Gewählt: Rae. Nach der Auszählung gewählt: Pia. Pia ist schon bei „Warden“ gewählt. Rae rückt nach.", "en": "Elected: Rae. The count had elected Pia. Pia was already elected in “Warden”. Rae takes the seat.", "es": "Se elige a Rae. El recuento había elegido a Pia. Pia ya obtuvo «Warden». El puesto pasa a Rae.", "fr": "Élection de Rae. Le dépouillement avait élu Pia. Pia a déjà obtenu « Warden ». Le siège revient à Rae.", "sv": "Val av Rae. Vid räkningen valdes Pia. Pia har redan valts i ”Warden”. Platsen går till Rae."}', false, '''cox'' ''pia'' ''rae'' ''shed''', '{"bars": [{"name": "Rae", "count": "2", "isOut": false, "hasWon": true}, {"name": "Pia", "count": "3", "isOut": true, "hasWon": false}], "code": "b798-77d8-4c43-34a3-5007-c31e-ed30-f597", "unit": "votes", "turnout": {"of": "voters", "count": 3, "entitled": 8}, "hasRunOff": false, "otherOffices": [{"name": "Pia", "office": "Warden"}]}');


--
-- Data for Name: delivery; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.delivery VALUES
	(1, 1, 0, 'link', '', '2026-12-31 13:37:45.935702+00'),
	(1, 2, 0, 'link', '', '2026-12-31 13:37:45.935702+00'),
	(1, 3, 0, 'link', '', '2026-12-31 13:37:45.935702+00'),
	(1, 4, 0, 'link', '', '2026-12-31 13:37:45.935702+00'),
	(1, 5, 0, 'link', '', '2026-12-31 13:37:45.935702+00'),
	(1, 6, 0, 'link', '', '2026-12-31 13:37:45.935702+00'),
	(1, 7, 0, 'link', '', '2026-12-31 13:37:45.935702+00'),
	(1, 8, 0, 'link', '', '2026-12-31 13:37:45.935702+00'),
	(2, 1, 0, 'link', '', '2026-12-31 13:37:50.667952+00'),
	(2, 2, 0, 'link', '', '2026-12-31 13:37:50.667952+00'),
	(2, 3, 0, 'link', '', '2026-12-31 13:37:50.667952+00'),
	(2, 4, 0, 'link', '', '2026-12-31 13:37:50.667952+00'),
	(2, 5, 0, 'link', '', '2026-12-31 13:37:50.667952+00'),
	(2, 6, 0, 'link', '', '2026-12-31 13:37:50.667952+00'),
	(2, 7, 0, 'link', '', '2026-12-31 13:37:50.667952+00'),
	(2, 8, 0, 'link', '', '2026-12-31 13:37:50.667952+00');


--
-- Data for Name: details; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.details VALUES
	(1, 'Rowing Club', '', '', 'UTC', '', '', NULL, '{}', false),
	(2, 'Rowing Club', '', '', 'UTC', '', '', NULL, '{}', false),
	(3, 'Rowing Club', '', '', 'UTC', '', '', NULL, '{}', false);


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
	(1, 3, NULL, false),
	(1, 4, NULL, false),
	(1, 5, NULL, false),
	(1, 6, NULL, false),
	(1, 7, 1, false),
	(1, 8, 4, false),
	(2, 1, NULL, false),
	(2, 3, NULL, false),
	(2, 4, NULL, false),
	(2, 5, NULL, false),
	(2, 6, NULL, false),
	(2, 7, 1, false),
	(2, 8, 4, false),
	(3, 1, NULL, false),
	(3, 3, NULL, false),
	(3, 4, NULL, false),
	(3, 7, 1, false),
	(3, 8, 4, false),
	(3, 5, NULL, true),
	(4, 1, NULL, false),
	(4, 2, NULL, false),
	(4, 3, NULL, false),
	(4, 4, NULL, false),
	(4, 5, NULL, false),
	(4, 6, NULL, false),
	(4, 7, NULL, false),
	(5, 1, NULL, false),
	(5, 2, NULL, false),
	(5, 3, NULL, false),
	(5, 4, NULL, false),
	(5, 5, NULL, false),
	(5, 6, NULL, false),
	(5, 7, NULL, false),
	(6, 1, NULL, false),
	(6, 2, NULL, false),
	(6, 3, NULL, false),
	(6, 4, NULL, false),
	(6, 5, NULL, false),
	(6, 6, NULL, false),
	(6, 7, NULL, false),
	(6, 8, NULL, false),
	(7, 1, NULL, false),
	(7, 2, NULL, false),
	(7, 3, NULL, false),
	(7, 4, NULL, false),
	(7, 5, NULL, false),
	(7, 6, NULL, false),
	(7, 7, NULL, false),
	(7, 8, NULL, false),
	(8, 1, NULL, false),
	(8, 2, NULL, false),
	(8, 3, NULL, false),
	(8, 4, NULL, false),
	(8, 5, NULL, false),
	(8, 6, NULL, false),
	(8, 7, NULL, false),
	(8, 8, NULL, false);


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
-- Data for Name: group_member; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: guest; Type: TABLE DATA; Schema: plenum; Owner: -
--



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
-- Data for Name: import_notice; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: inherited_group; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: invitation; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.invitation VALUES
	(2, 1, 2, NULL, '2026-12-31 13:37:45.935702+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'lind@example.org', false, 0, NULL, NULL, NULL, false),
	(7, 1, 7, NULL, '2026-12-31 13:37:45.935702+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'fay@example.org', false, 0, NULL, NULL, NULL, false),
	(8, 1, 8, NULL, '2026-12-31 13:37:45.935702+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'gus@example.org', false, 0, NULL, NULL, NULL, false),
	(1, 1, 1, NULL, '2026-12-31 13:37:45.935702+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ada@example.org', false, 0, NULL, NULL, NULL, false),
	(3, 1, 3, NULL, '2026-12-31 13:37:45.935702+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'lind@example.org', false, 0, NULL, NULL, NULL, false),
	(4, 1, 4, NULL, '2026-12-31 13:37:45.935702+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'cy@example.org', false, 0, NULL, NULL, NULL, false),
	(5, 1, 5, NULL, '2026-12-31 13:37:45.935702+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'di@example.org', false, 0, NULL, NULL, NULL, false),
	(6, 1, 6, NULL, '2026-12-31 13:37:45.935702+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ed@example.org', false, 0, NULL, NULL, NULL, false),
	(10, 2, 2, NULL, '2026-12-31 13:37:50.667952+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'lind@example.org', false, 0, NULL, NULL, NULL, false),
	(14, 2, 6, NULL, '2026-12-31 13:37:50.667952+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ed@example.org', false, 0, NULL, NULL, NULL, false),
	(15, 2, 7, NULL, '2026-12-31 13:37:50.667952+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'fay@example.org', false, 0, NULL, NULL, NULL, false),
	(16, 2, 8, NULL, '2026-12-31 13:37:50.667952+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'gus@example.org', false, 0, NULL, NULL, NULL, false),
	(9, 2, 1, NULL, '2026-12-31 13:37:50.667952+00', NULL, '2026-12-31 13:37:50.942704+00', NULL, NULL, NULL, NULL, false, 0, NULL, 'ada@example.org', false, 0, NULL, NULL, NULL, false),
	(11, 2, 3, NULL, '2026-12-31 13:37:50.667952+00', NULL, '2026-12-31 13:37:50.985237+00', NULL, NULL, NULL, NULL, false, 0, NULL, 'lind@example.org', false, 0, NULL, NULL, NULL, false),
	(12, 2, 4, NULL, '2026-12-31 13:37:50.667952+00', NULL, '2026-12-31 13:37:51.007524+00', NULL, NULL, NULL, NULL, false, 0, NULL, 'cy@example.org', false, 0, NULL, NULL, NULL, false),
	(13, 2, 5, NULL, '2026-12-31 13:37:50.667952+00', NULL, '2026-12-31 13:37:51.076775+00', NULL, NULL, NULL, NULL, false, 0, NULL, 'di@example.org', false, 0, NULL, NULL, NULL, false),
	(17, 3, 1, NULL, NULL, NULL, '2026-12-31 13:37:53.832159+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false),
	(19, 3, 3, NULL, NULL, NULL, '2026-12-31 13:37:53.866418+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false);


--
-- Data for Name: invited_guest; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: item; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.item VALUES
	(3, 1, 1, '1', 'motion', NULL, 'Paint the shed?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Paint the shed?"}', 'done', NULL, NULL, '', '2026-12-31 13:37:53.689051+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 2, 2, '2', 'election', NULL, 'Warden', '', '', NULL, false, '{"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Pia", "Quin"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "limited"}, "majority": null, "question": "Warden"}', 'done', NULL, NULL, '', '2026-12-31 13:37:53.689051+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 3, 3, '3', 'election', NULL, 'Cox', '', '', NULL, false, '{"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Pia", "Rae"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "approval"}, "majority": null, "question": "Cox"}', 'done', NULL, NULL, '', '2026-12-31 13:37:53.689051+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(1, 1, 1, '1', 'motion', NULL, 'Fee', 'The fee is 50 euros.', '', NULL, false, NULL, 'done', '2026-12-31 13:37:47.37915+00', '2026-12-31 13:37:47.812082+00', 'After this vote the treasurer thanked the meeting.', '2026-12-31 13:37:47.812082+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(1, 2, 2, '2', 'motion', NULL, 'Lease', 'The shed is let to a member.', '', NULL, false, NULL, 'done', '2026-12-31 13:37:47.812082+00', '2026-12-31 13:37:49.395318+00', '', '2026-12-31 13:37:49.395318+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}', 'done', NULL, NULL, '', '2026-12-31 13:37:50.327688+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 2, 2, '2', 'election', NULL, 'Captain', '', '', NULL, false, '{"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Pia", "Quin", "Rae"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "approval"}, "majority": null, "question": "Captain"}', 'done', NULL, NULL, '', '2026-12-31 13:37:50.327688+00', '[]', NULL, NULL, NULL, '{"at": "2026-12-31T13:37:50.816Z", "names": [2]}', NULL, NULL, NULL, NULL);


--
-- Data for Name: lease; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.lease VALUES
	('meetings', 1),
	('meeting 1', 1);


--
-- Data for Name: line; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.line VALUES
	(1, 1, 'joined', '{"name":"Ada Berg"}'),
	(1, 2, 'joined', '{"name":"Ed Olsen"}'),
	(1, 3, 'joined', '{"name":"Di Nash"}'),
	(1, 4, 'joined', '{"name":"Bo Lind"}'),
	(1, 5, 'joined', '{"name":"Cy Holm"}'),
	(1, 6, 'proxyRecorded', '{"principal":"Fay Gill","holder":"Ada Berg","by":"Ada Berg"}'),
	(1, 7, 'proxyRecorded', '{"principal":"Gus Ek","holder":"Cy Holm","by":"Ada Berg"}'),
	(1, 8, 'opened', '{}'),
	(1, 9, 'recording', '{}'),
	(1, 10, 'roll', '{"entitled":8}'),
	(1, 11, 'proxies', '{"people":[{"name":"Ada Berg","for":"Fay Gill"},{"name":"Cy Holm","for":"Gus Ek"}]}'),
	(1, 12, 'censusWaived', '{"here":7,"entitled":8,"percent":87.5,"represented":2,"waiver":"none"}'),
	(1, 13, 'openingFingerprint', '{"digest":"386c-f730-c7a7-1963-0d2c-a139-dad1-28b9"}'),
	(1, 14, 'itemBegun', '{"item":"1","title":"Fee"}'),
	(1, 15, 'organised', '{"at":"2026-12-31 13:37:45 UTC","actor":"organiser","by":"Olga","deed":"exported"}'),
	(1, 16, 'pollOpened', '{"question":"Raise the fee?"}'),
	(1, 17, 'censusWaived', '{"here":7,"entitled":8,"percent":87.5,"represented":2,"waiver":"none"}'),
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
	(1, 33, 'voteFingerprint', '{"digest":"62e8-5926-a1ee-4de9-a0eb-e8a5-1093-4a67"}'),
	(1, 34, 'digest', '{"digest":"51f0-0ebe-c7de-84fd-a19a-99b7-e758-1e3a"}'),
	(1, 35, 'itemClosed', '{"item":"1"}'),
	(1, 36, 'itemBegun', '{"item":"2","title":"Lease"}'),
	(1, 37, 'pollOpened', '{"question":"Let the shed?"}'),
	(1, 38, 'censusWaived', '{"here":7,"entitled":8,"percent":87.5,"represented":2,"waiver":"none"}'),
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
	(1, 54, 'voteFingerprint', '{"digest":"6d54-31b4-85e1-b676-72ce-7124-54bc-6941"}'),
	(1, 55, 'digest', '{"digest":"860f-fed5-bb2b-9066-2b37-f66b-ca27-88c6"}'),
	(1, 56, 'annulled', '{"number":2}'),
	(1, 57, 'annulledFor', '{"number":2,"by":"Ada Berg","reason":"Di is the tenant"}'),
	(1, 58, 'digest', '{"digest":"876e-b5fb-dd19-9bfc-1d37-c04d-d826-3d3c"}'),
	(1, 59, 'struck', '{"by":"Ada Berg","name":"Ed Olsen","reason":"Ed has resigned"}'),
	(1, 60, 'pollOpened', '{"question":"Let the shed after all?"}'),
	(1, 61, 'censusWaived', '{"here":6,"entitled":7,"percent":85.7,"represented":2,"waiver":"none"}'),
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
	(1, 76, 'voteFingerprint', '{"digest":"88cc-bf56-d7db-5439-23c3-3eff-48db-e085"}'),
	(1, 77, 'itemClosed', '{"item":"2"}'),
	(1, 78, 'minutesFingerprint', '{"digest":"b391-4f1e-0dab-1644-8f4c-1b77-3f5a-9b83"}'),
	(1, 79, 'finished', '{}'),
	(1, 80, 'digest', '{"digest":"fccb-e899-4889-09a7-1e72-ca1b-822e-93f7"}'),
	(1, 81, 'digest', '{"digest":"ee3d-1744-dd7d-2fde-d0b4-578d-d2da-fb01"}'),
	(1, 82, 'minutesAddress', '{"address":"…/meeting/1/KEY/minutes"}'),
	(2, 83, 'opened', '{}'),
	(2, 84, 'roll', '{"entitled":8}'),
	(2, 85, 'openingFingerprint', '{"digest":"3a3e-cc3e-e707-6f69-4e56-c455-29a2-ce25"}'),
	(2, 87, 'organised', '{"at":"2026-12-31 13:37:50 UTC","actor":"organiser","by":"Olga","deed":"exported"}'),
	(2, 88, 'pollOpened', '{"question":"Buy a boat?"}'),
	(2, 89, 'byMajority', '{"number":1,"electors":7,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(2, 90, 'pollEnded', '{}'),
	(2, 91, 'tally', '{"answer":"Yes","votes":3}'),
	(2, 92, 'tally', '{"answer":"No","votes":2}'),
	(2, 93, 'tally', '{"answer":"Abstain","votes":0}'),
	(2, 94, 'votesFor', '{"answer":"Yes","people":["Ada Berg","Bo Lind","Fay Gill"]}'),
	(2, 95, 'votesFor', '{"answer":"No","people":["Cy Holm","Di Nash"]}'),
	(2, 96, 'turnout', '{"number":1,"silent":2,"electors":7}'),
	(2, 97, 'carried', '{"yes":3,"of":5,"percent":60,"needed":3,"base":"decided","abstain":0}'),
	(2, 98, 'voteFingerprint', '{"digest":"0a7e-a8ac-40d3-2a93-656b-ca06-3424-6750"}'),
	(2, 99, 'pollOpened', '{"question":"Captain"}'),
	(2, 100, 'elects', '{"number":2,"seats":1,"names":3,"paper":"approval"}'),
	(2, 101, 'byMostVotes', '{"number":2,"electors":7}'),
	(2, 102, 'passedOver', '{"number":2,"place":3}'),
	(2, 103, 'pollEnded', '{}'),
	(2, 104, 'tally', '{"answer":"Pia","votes":5}'),
	(2, 105, 'tally', '{"answer":"Quin","votes":3}'),
	(2, 106, 'tally', '{"answer":"Rae","votes":0}'),
	(2, 107, 'votesFor', '{"answer":"Pia","people":["Ada Berg","Bo Lind","Cy Holm","Di Nash","Fay Gill"]}'),
	(2, 108, 'votesFor', '{"answer":"Quin","people":["Ada Berg","Bo Lind","Fay Gill"]}'),
	(2, 109, 'turnout', '{"number":2,"silent":2,"electors":7}'),
	(2, 110, 'elected', '{"name":"Pia","yes":5,"of":5,"percent":100}'),
	(2, 111, 'notElected', '{"name":"Quin","yes":3,"of":5,"percent":60}'),
	(2, 112, 'notElected', '{"name":"Rae","yes":0,"of":5,"percent":0}'),
	(2, 113, 'voteFingerprint', '{"digest":"7c2e-39ec-47ce-935c-d4f2-e6ae-6748-9d86"}'),
	(2, 86, 'struck', '{"by":"Olga","name":"Gus Ek","reason":"Two years of fees unpaid"}'),
	(2, 114, 'minutesFingerprint', '{"digest":"ddb7-a04a-7323-8fb1-d0a4-1d16-a367-b682"}'),
	(2, 115, 'finished', '{}'),
	(3, 116, 'opened', '{}'),
	(3, 117, 'roll', '{"entitled":8}'),
	(3, 118, 'openingFingerprint', '{"digest":"58ea-85fd-3764-b828-12a1-1a9f-1504-8b16"}'),
	(3, 119, 'pollOpened', '{"question":"Paint the shed?"}'),
	(3, 120, 'byMajority', '{"number":1,"electors":8,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(3, 121, 'pollEnded', '{}'),
	(3, 122, 'tally', '{"answer":"Yes","votes":2}'),
	(3, 123, 'tally', '{"answer":"No","votes":1}'),
	(3, 124, 'tally', '{"answer":"Abstain","votes":0}'),
	(3, 125, 'votesFor', '{"answer":"Yes","people":["Ada Berg","Fay Gill"]}'),
	(3, 126, 'votesFor', '{"answer":"No","people":["Bo Lind"]}'),
	(3, 127, 'turnout', '{"number":1,"silent":5,"electors":8}'),
	(3, 128, 'carried', '{"yes":2,"of":3,"percent":66.6,"needed":2,"base":"decided","abstain":0}'),
	(3, 129, 'voteFingerprint', '{"digest":"5729-dfc4-469a-7b84-7cf8-8ea3-5e29-9c20"}'),
	(3, 130, 'pollOpened', '{"question":"Warden"}'),
	(3, 131, 'elects', '{"number":2,"seats":1,"names":2,"paper":"limited"}'),
	(3, 132, 'byMostVotes', '{"number":2,"electors":8}'),
	(3, 133, 'pollEnded', '{}'),
	(3, 134, 'tally', '{"answer":"Pia","votes":3}'),
	(3, 135, 'tally', '{"answer":"Quin","votes":0}'),
	(3, 136, 'votesFor', '{"answer":"Pia","people":["Ada Berg","Bo Lind","Fay Gill"]}'),
	(3, 137, 'turnout', '{"number":2,"silent":5,"electors":8}'),
	(3, 138, 'elected', '{"name":"Pia","yes":3,"of":3,"percent":100}'),
	(3, 139, 'notElected', '{"name":"Quin","yes":0,"of":3,"percent":0}'),
	(3, 140, 'voteFingerprint', '{"digest":"79ae-30e7-4f67-afb1-fe8d-1005-ac42-6575"}'),
	(3, 141, 'pollOpened', '{"question":"Cox"}'),
	(3, 142, 'elects', '{"number":3,"seats":1,"names":2,"paper":"approval"}'),
	(3, 143, 'byMostVotes', '{"number":3,"electors":8}'),
	(3, 144, 'pollEnded', '{}'),
	(3, 145, 'tally', '{"answer":"Pia","votes":3}'),
	(3, 146, 'tally', '{"answer":"Rae","votes":2}'),
	(3, 147, 'votesFor', '{"answer":"Pia","people":["Ada Berg","Bo Lind","Fay Gill"]}'),
	(3, 148, 'votesFor', '{"answer":"Rae","people":["Ada Berg","Bo Lind"]}'),
	(3, 149, 'turnout', '{"number":3,"silent":5,"electors":8}'),
	(3, 150, 'elected', '{"name":"Pia","yes":3,"of":3,"percent":100}'),
	(3, 151, 'notElected', '{"name":"Rae","yes":2,"of":3,"percent":66.6}'),
	(3, 152, 'voteFingerprint', '{"digest":"106d-58b0-2177-08c1-d44c-c39b-aed6-0350"}'),
	(3, 153, 'minutesFingerprint', '{"digest":"d0dd-2896-b5f3-7b2f-5bad-885b-0fc8-4f88"}'),
	(3, 154, 'finished', '{}');


--
-- Data for Name: link_log; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.link_log OVERRIDING SYSTEM VALUE VALUES
	(10, 'exported', 1, NULL, 'Olga', '2026-12-31 13:37:45.935702+00', NULL),
	(20, 'exported', 2, NULL, 'Olga', '2026-12-31 13:37:50.667952+00', NULL);


--
-- Data for Name: link_log_said; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.link_log_said VALUES
	(1, 10),
	(2, 20),
	(3, 20);


--
-- Data for Name: link_request; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: list_link; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: long_backlog; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_backlog VALUES
	('1a36a3ac-b318-4e1b-9c3c-5fa4aeb52345', '2026-12-31 13:37:55.180859+00', '2026-12-31 13:37:55.180859+00');


--
-- Data for Name: long_clock; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_clock VALUES
	(true, '2026-12-31 13:37:55.178753+00');


--
-- Data for Name: long_form; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: long_incident; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_incident OVERRIDING SYSTEM VALUE VALUES
	(1, 2, '2026-12-31 13:37:50.754406+00', '{"by": "Olga", "name": "Gus Ek", "type": "struck", "vote": "none", "member": 8, "reason": "Two years of fees unpaid"}'),
	(2, 2, '2026-12-31 13:37:50.816473+00', '{"by": "Olga", "item": 2, "name": "Rae", "type": "withdrew", "answer": 2, "reason": "She is in hospital", "revote": "freely", "question": "Captain"}'),
	(3, 2, '2026-12-31 13:37:50.87556+00', '{"by": "Olga", "text": "Ed is ill, so ring Cy.", "type": "notice"}'),
	(4, 2, '2026-12-31 13:37:51.144987+00', '{"by": "Olga", "name": "Fay Gill", "type": "paper", "member": 7, "receivedOn": "2026-12-31"}'),
	(5, 2, '2026-12-31 13:37:52.507292+00', '{"type": "counted", "until": "2027-01-07T13:37:52.508Z"}'),
	(6, 2, '2026-12-31 13:37:52.644672+00', '{"by": "Olga", "item": 2, "lots": [], "name": "Pia", "tied": [], "type": "passedOver", "cause": "declined", "isHeld": true, "reason": "She is getting divorced", "question": "Captain", "successors": ["Quin"]}'),
	(7, 2, '2026-12-31 13:37:52.749866+00', '{"by": "Olga", "type": "announced"}'),
	(8, 3, '2026-12-31 13:37:53.917597+00', '{"by": "Olga", "name": "Fay Gill", "type": "paper", "member": 7, "receivedOn": "2026-12-31"}'),
	(9, 3, '2026-12-31 13:37:55.39186+00', '{"by": "Plenum", "item": 3, "lots": [], "name": "Pia", "tied": [], "type": "passedOver", "cause": "otherOffice", "isHeld": true, "office": "Warden", "reason": "", "question": "Cox", "successors": ["Rae"]}');


--
-- Data for Name: long_vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_vote VALUES
	(2, 'over', '2026-12-31 13:37:51.236955+00', NULL, '', '{"names": "shown", "preset": null, "isFinal": false, "turnout": null, "holdDays": 7, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2026-12-31 13:37:50.327688+00', false, '2026-12-31 13:37:50.509481+00', '2026-12-31 13:37:51.236955+00', 'time', NULL, 0, '{1}', '2027-01-07 13:37:52.508+00', '1d6d3c45-fcc8-429f-a9cb-b4fe9158a506', NULL, NULL),
	(3, 'over', '2026-12-31 13:37:53.982164+00', NULL, '', '{"names": "shown", "preset": null, "isFinal": false, "turnout": null, "majority": null, "oneOffice": true, "showsTotals": false, "endsWhenDecided": false}', '2026-12-31 13:37:53.689051+00', false, '2026-12-31 13:37:53.738288+00', '2026-12-31 13:37:53.982164+00', 'time', NULL, 0, '{1}', NULL, '91889e4f-f09f-4978-a00a-e70937132f94', NULL, NULL);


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
	(1, 1, 7, 1, 'chair', NULL, 1, '2026-12-31 13:37:46.068916+00', NULL, NULL, false, false, false),
	(2, 1, 8, 4, 'chair', NULL, 1, '2026-12-31 13:37:46.095323+00', NULL, NULL, false, false, false);


--
-- Data for Name: meeting_group; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: member; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.member VALUES
	(1, NULL, 'ada@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, '2019-03-15', NULL, NULL),
	(2, NULL, 'lind@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, '1990-03-15', NULL, NULL),
	(3, NULL, 'lind@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, '2021-06-20', NULL, NULL),
	(4, NULL, 'cy@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, '2019-03-15', NULL, NULL),
	(5, NULL, 'di@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, '2019-03-15', NULL, NULL),
	(6, NULL, 'ed@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, '2019-03-15', NULL, NULL),
	(7, NULL, 'fay@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, '2019-03-15', NULL, NULL),
	(8, NULL, 'gus@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, '2019-03-15', NULL, NULL);


--
-- Data for Name: member_group; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.member_group OVERRIDING SYSTEM VALUE VALUES
	(1, 'Board', NULL);


--
-- Data for Name: migration; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.migration VALUES
	(1, '2026-12-31 13:37:36.939823+00'),
	(2, '2026-12-31 13:37:36.939823+00'),
	(3, '2026-12-31 13:37:36.939823+00'),
	(4, '2026-12-31 13:37:36.939823+00'),
	(5, '2026-12-31 13:37:36.939823+00'),
	(6, '2026-12-31 13:37:36.939823+00'),
	(7, '2026-12-31 13:37:36.939823+00'),
	(8, '2026-12-31 13:37:36.939823+00'),
	(9, '2026-12-31 13:37:36.939823+00'),
	(10, '2026-12-31 13:37:36.939823+00'),
	(11, '2026-12-31 13:37:36.939823+00'),
	(12, '2026-12-31 13:37:36.939823+00'),
	(13, '2026-12-31 13:37:36.939823+00'),
	(14, '2026-12-31 13:37:36.939823+00'),
	(15, '2026-12-31 13:37:36.939823+00'),
	(16, '2026-12-31 13:37:36.939823+00'),
	(17, '2026-12-31 13:37:36.939823+00'),
	(18, '2026-12-31 13:37:36.939823+00'),
	(19, '2026-12-31 13:37:36.939823+00'),
	(20, '2026-12-31 13:37:36.939823+00'),
	(21, '2026-12-31 13:37:36.939823+00'),
	(22, '2026-12-31 13:37:36.939823+00'),
	(23, '2026-12-31 13:37:36.939823+00'),
	(24, '2026-12-31 13:37:36.939823+00'),
	(25, '2026-12-31 13:37:36.939823+00'),
	(26, '2026-12-31 13:37:36.939823+00'),
	(27, '2026-12-31 13:37:36.939823+00'),
	(28, '2026-12-31 13:37:36.939823+00'),
	(29, '2026-12-31 13:37:36.939823+00'),
	(30, '2026-12-31 13:37:36.939823+00'),
	(31, '2026-12-31 13:37:36.939823+00'),
	(32, '2026-12-31 13:37:36.939823+00'),
	(33, '2026-12-31 13:37:36.939823+00'),
	(34, '2026-12-31 13:37:36.939823+00'),
	(35, '2026-12-31 13:37:36.939823+00'),
	(36, '2026-12-31 13:37:36.939823+00'),
	(37, '2026-12-31 13:37:36.939823+00'),
	(38, '2026-12-31 13:37:36.939823+00'),
	(39, '2026-12-31 13:37:36.939823+00'),
	(40, '2026-12-31 13:37:36.939823+00'),
	(41, '2026-12-31 13:37:36.939823+00'),
	(42, '2026-12-31 13:37:36.939823+00'),
	(43, '2026-12-31 13:37:36.939823+00'),
	(44, '2026-12-31 13:37:36.939823+00'),
	(45, '2026-12-31 13:37:36.939823+00'),
	(46, '2026-12-31 13:37:36.939823+00'),
	(47, '2026-12-31 13:37:36.939823+00'),
	(48, '2026-12-31 13:37:36.939823+00'),
	(49, '2026-12-31 13:37:36.939823+00'),
	(50, '2026-12-31 13:37:36.939823+00'),
	(51, '2026-12-31 13:37:36.939823+00'),
	(52, '2026-12-31 13:37:36.939823+00'),
	(53, '2026-12-31 13:37:36.939823+00'),
	(54, '2026-12-31 13:37:36.939823+00'),
	(55, '2026-12-31 13:37:36.939823+00'),
	(56, '2026-12-31 13:37:36.939823+00'),
	(57, '2026-12-31 13:37:36.939823+00'),
	(58, '2026-12-31 13:37:36.939823+00'),
	(59, '2026-12-31 13:37:36.939823+00'),
	(60, '2026-12-31 13:37:36.939823+00'),
	(61, '2026-12-31 13:37:36.939823+00'),
	(62, '2026-12-31 13:37:36.939823+00'),
	(63, '2026-12-31 13:37:36.939823+00'),
	(64, '2026-12-31 13:37:36.939823+00'),
	(65, '2026-12-31 13:37:36.939823+00'),
	(66, '2026-12-31 13:37:36.939823+00'),
	(67, '2026-12-31 13:37:36.939823+00'),
	(68, '2026-12-31 13:37:36.939823+00'),
	(69, '2026-12-31 13:37:36.939823+00'),
	(70, '2026-12-31 13:37:36.939823+00'),
	(71, '2026-12-31 13:37:36.939823+00'),
	(72, '2026-12-31 13:37:36.939823+00'),
	(73, '2026-12-31 13:37:36.939823+00'),
	(74, '2026-12-31 13:37:36.939823+00'),
	(75, '2026-12-31 13:37:36.939823+00'),
	(76, '2026-12-31 13:37:36.939823+00'),
	(77, '2026-12-31 13:37:36.939823+00'),
	(78, '2026-12-31 13:37:36.939823+00'),
	(79, '2026-12-31 13:37:36.939823+00'),
	(80, '2026-12-31 13:37:36.939823+00'),
	(81, '2026-12-31 13:37:36.939823+00'),
	(82, '2026-12-31 13:37:36.939823+00'),
	(83, '2026-12-31 13:37:36.939823+00'),
	(84, '2026-12-31 13:37:36.939823+00'),
	(85, '2026-12-31 13:37:36.939823+00'),
	(86, '2026-12-31 13:37:36.939823+00'),
	(87, '2026-12-31 13:37:36.939823+00'),
	(88, '2026-12-31 13:37:36.939823+00'),
	(89, '2026-12-31 13:37:36.939823+00'),
	(90, '2026-12-31 13:37:36.939823+00'),
	(91, '2026-12-31 13:37:36.939823+00'),
	(92, '2026-12-31 13:37:36.939823+00'),
	(93, '2026-12-31 13:37:36.939823+00'),
	(94, '2026-12-31 13:37:36.939823+00'),
	(95, '2026-12-31 13:37:36.939823+00'),
	(96, '2026-12-31 13:37:36.939823+00'),
	(97, '2026-12-31 13:37:36.939823+00'),
	(98, '2026-12-31 13:37:36.939823+00'),
	(99, '2026-12-31 13:37:36.939823+00'),
	(100, '2026-12-31 13:37:36.939823+00'),
	(101, '2026-12-31 13:37:36.939823+00'),
	(102, '2026-12-31 13:37:36.939823+00'),
	(103, '2026-12-31 13:37:36.939823+00'),
	(104, '2026-12-31 13:37:36.939823+00'),
	(105, '2026-12-31 13:37:36.939823+00'),
	(106, '2026-12-31 13:37:36.939823+00'),
	(107, '2026-12-31 13:37:36.939823+00'),
	(108, '2026-12-31 13:37:36.939823+00'),
	(109, '2026-12-31 13:37:36.939823+00'),
	(110, '2026-12-31 13:37:36.939823+00'),
	(111, '2026-12-31 13:37:36.939823+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(1, 1, 79, '{"attendance":[{"id":1,"isEntitled":true,"name":"Ada Berg","stays":[{"came":"2026-12-31T14:37:45+01:00","via":null,"went":null}]},{"id":3,"isEntitled":true,"name":"Bo Lind","stays":[{"came":"2026-12-31T14:37:45+01:00","via":null,"went":null}]},{"id":4,"isEntitled":true,"name":"Cy Holm","stays":[{"came":"2026-12-31T14:37:45+01:00","via":null,"went":null}]},{"id":5,"isEntitled":true,"name":"Di Nash","stays":[{"came":"2026-12-31T14:37:45+01:00","via":null,"went":null}]},{"id":6,"isEntitled":false,"name":"Ed Olsen","stays":[{"came":"2026-12-31T14:37:45+01:00","via":null,"went":null}]}],"chairs":["Ada Berg"],"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"entitled":7,"finished":"2026-12-31T14:37:49+01:00","format":"plenum-minutes-3","items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"After this vote the treasurer thanked the meeting.","parent":null,"state":"done","text":"The fee is 50 euros.","title":"Fee"},{"id":2,"isProposal":false,"kind":"motion","label":"2","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"The shed is let to a member.","title":"Lease"}],"key":"MCowBQYDK2VwAyEAkSgUQwAas9KSSTn1TfoZf3IGzh90Zrj51W8SHc7nz7k","links":[{"action":"exported","at":"2026-12-31T14:37:45+01:00","member":null,"organiser":"Olga"}],"mandates":[{"ended":null,"given":"2026-12-31T14:37:46+01:00","holder":"Ada Berg","note":null,"principal":"Fay Gill","source":"chair"},{"ended":null,"given":"2026-12-31T14:37:46+01:00","holder":"Cy Holm","note":null,"principal":"Gus Ek","source":"chair"}],"meeting":{"id":1,"name":"Fees","scheduled":"2099-03-14T20:00:00+01:00","timezone":"Europe/Paris"},"namesakes":[{"id":3,"number":"#3"}],"officers":[],"offices":[],"opened":"2026-12-31T14:37:47+01:00","opening":{"call":1,"entitled":8,"needed":0,"present":5,"quorate":true,"represented":2},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":1,"name":"Ada Berg"},"closes":"2026-12-31T14:42:47+01:00","decision":{"barred":[],"census":{"call":1,"entitled":8,"needed":0,"present":5,"quorate":true,"represented":2},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":7,"minimum":null,"need":[1,2],"needed":4,"no":3,"notVoted":0,"of":7,"tally":[4,3,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":3,"name":"Bo Lind"},{"holder":null,"id":4,"name":"Cy Holm"},{"holder":null,"id":5,"name":"Di Nash"},{"holder":null,"id":6,"name":"Ed Olsen"},{"holder":"Ada Berg","id":7,"name":"Fay Gill"},{"holder":"Cy Holm","id":8,"name":"Gus Ek"}],"ended":"2026-12-31T14:37:47+01:00","ending":"voted","id":1,"item":1,"opened":"2026-12-31T14:37:47+01:00","present":7,"question":"Raise the fee?","standing":{"proxies":[{"holder":"Ada Berg","isBarred":false,"principal":"Fay Gill"},{"holder":"Cy Holm","isBarred":false,"principal":"Gus Ek"}],"roll":{"hash":"c15279e95728d26dcb28c1849ee08a7c9ab1aaaef0f93ba22c7e3a54e60953cd","size":8},"text":"The fee is 50 euros."},"superseded":[],"tally":[4,3,0],"voters":7,"votes":[{"answer":0,"by":null,"id":1,"name":"Ada Berg"},{"answer":0,"by":null,"id":4,"name":"Cy Holm"},{"answer":0,"by":"Ada Berg","id":7,"name":"Fay Gill"},{"answer":0,"by":"Cy Holm","id":8,"name":"Gus Ek"},{"answer":1,"by":null,"id":3,"name":"Bo Lind"},{"answer":1,"by":null,"id":5,"name":"Di Nash"},{"answer":1,"by":null,"id":6,"name":"Ed Olsen"}]},{"annulled":{"by":"Ada Berg","reason":"Di is the tenant"},"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":1,"name":"Ada Berg"},"closes":"2026-12-31T14:42:47+01:00","decision":{"barred":[],"census":{"call":1,"entitled":8,"needed":0,"present":5,"quorate":true,"represented":2},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":7,"minimum":null,"need":[1,2],"needed":4,"no":3,"notVoted":0,"of":7,"tally":[4,3,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":3,"name":"Bo Lind"},{"holder":null,"id":4,"name":"Cy Holm"},{"holder":null,"id":5,"name":"Di Nash"},{"holder":null,"id":6,"name":"Ed Olsen"},{"holder":"Ada Berg","id":7,"name":"Fay Gill"},{"holder":"Cy Holm","id":8,"name":"Gus Ek"}],"ended":"2026-12-31T14:37:48+01:00","ending":"voted","id":2,"item":2,"opened":"2026-12-31T14:37:47+01:00","present":7,"question":"Let the shed?","standing":{"proxies":[{"holder":"Ada Berg","isBarred":false,"principal":"Fay Gill"},{"holder":"Cy Holm","isBarred":false,"principal":"Gus Ek"}],"roll":{"hash":"c15279e95728d26dcb28c1849ee08a7c9ab1aaaef0f93ba22c7e3a54e60953cd","size":8},"text":"The shed is let to a member."},"superseded":[],"tally":[4,3,0],"voters":7,"votes":[{"answer":0,"by":null,"id":1,"name":"Ada Berg"},{"answer":0,"by":null,"id":4,"name":"Cy Holm"},{"answer":0,"by":"Ada Berg","id":7,"name":"Fay Gill"},{"answer":0,"by":"Cy Holm","id":8,"name":"Gus Ek"},{"answer":1,"by":null,"id":3,"name":"Bo Lind"},{"answer":1,"by":null,"id":5,"name":"Di Nash"},{"answer":1,"by":null,"id":6,"name":"Ed Olsen"}]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":1,"name":"Ada Berg"},"closes":"2026-12-31T14:42:49+01:00","decision":{"barred":["Di Nash"],"census":{"call":1,"entitled":7,"needed":0,"present":4,"quorate":true,"represented":2},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":3,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":5,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":3,"name":"Bo Lind"},{"holder":null,"id":4,"name":"Cy Holm"},{"holder":"Ada Berg","id":7,"name":"Fay Gill"},{"holder":"Cy Holm","id":8,"name":"Gus Ek"}],"ended":"2026-12-31T14:37:49+01:00","ending":"voted","id":3,"item":2,"opened":"2026-12-31T14:37:49+01:00","present":5,"question":"Let the shed after all?","standing":{"proxies":[{"holder":"Ada Berg","isBarred":false,"principal":"Fay Gill"},{"holder":"Cy Holm","isBarred":false,"principal":"Gus Ek"}],"roll":{"hash":"843cd1a0c0b1bcb35d7f7183d3c72c75f0ced48aee6ff88046bf5e5d2cf84f16","size":7},"text":"The shed is let to a member."},"superseded":[],"tally":[3,2,0],"voters":5,"votes":[{"answer":0,"by":null,"id":4,"name":"Cy Holm"},{"answer":0,"by":"Ada Berg","id":7,"name":"Fay Gill"},{"answer":0,"by":"Cy Holm","id":8,"name":"Gus Ek"},{"answer":1,"by":null,"id":1,"name":"Ada Berg"},{"answer":1,"by":null,"id":3,"name":"Bo Lind"}]}],"previous":null,"roll":{"hash":"c15279e95728d26dcb28c1849ee08a7c9ab1aaaef0f93ba22c7e3a54e60953cd","size":8},"rollChanges":[{"at":"2026-12-31T14:37:49+01:00","id":6,"isEntitled":false,"name":"Ed Olsen","reason":"Ed has resigned"}],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":null,"secondCall":null,"source":"","version":1},"seals":[{"hash":"c068824cf539fb8994b98256854d4e51079815a824bc6568b6b6756427b9fd8b","isChanged":false,"line":8},{"hash":"732aa035a81e8f9d2c1461b77823613ef59d120eb3e7273fdea29cc36b5539ad","isChanged":false,"line":9},{"hash":"2da5b6960036e69e4b0839b462833a42ce4c3605e36487527b6e79302e103e96","isChanged":false,"line":13},{"hash":"51f00ebec7de84fda19a99b7e7581e3a4d8ab5ab9fff952afd44f7369a7f0c07","isChanged":false,"line":33},{"hash":"860ffed5bb2b90662b37f66bca2788c60368eb92f84cf1f7cfd813ad37ea786a","isChanged":false,"line":54},{"hash":"876eb5fbdd199bfc1d37c04dd8263d3c767fce70d7ac47272a7dd10976582a10","isChanged":false,"line":57},{"hash":"fccbe899488909a71e72ca1b822e93f728834e162ea07dd7c13364ff2e6e338d","isChanged":false,"line":76},{"hash":"ee3d1744dd7d2fded0b4578dd2dafb0163ced268b1b8e811297ba40a8ebd92ab","isChanged":false,"line":79}],"version":1}', 'MCowBQYDK2VwAyEAkSgUQwAas9KSSTn1TfoZf3IGzh90Zrj51W8SHc7nz7k', 'Gva9SVHapoO2_ZObggVKni29vRrm9UJ0jhoTA_YyG9gKyA2FhuBZUcNL0MIQXbORypSpav1u423pu-E4g_EwAw', '2026-12-31 13:37:56.065692+00', true),
	(2, 1, 115, '{"attendance":[],"chairs":["Ada Berg"],"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"entitled":7,"finished":"2026-12-31T14:37:52+01:00","format":"plenum-minutes-4","items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Buy a boat?"},{"id":2,"isProposal":false,"kind":"election","label":"2","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Captain"}],"key":"MCowBQYDK2VwAyEAkSgUQwAas9KSSTn1TfoZf3IGzh90Zrj51W8SHc7nz7k","links":[{"action":"exported","at":"2026-12-31T14:37:50+01:00","member":null,"organiser":"Olga"}],"long":{"closed":"2026-12-31T14:37:51+01:00","ending":"time","incidents":[{"at":"2026-12-31T14:37:50+01:00","by":"Olga","member":8,"name":"Gus Ek","reason":"Two years of fees unpaid","type":"struck","vote":"none"},{"answer":2,"at":"2026-12-31T14:37:50+01:00","by":"Olga","item":2,"name":"Rae","question":"Captain","reason":"She is in hospital","revote":"freely","type":"withdrew"},{"at":"2026-12-31T14:37:50+01:00","by":"Olga","text":"Ed is ill, so ring Cy.","type":"notice"},{"at":"2026-12-31T14:37:51+01:00","by":"Olga","member":7,"name":"Fay Gill","receivedOn":"2026-12-31","type":"paper"},{"at":"2026-12-31T14:37:52+01:00","type":"counted","until":"2027-01-07T14:37:52+01:00"},{"at":"2026-12-31T14:37:52+01:00","by":"Olga","cause":"declined","isHeld":true,"item":2,"lots":[],"name":"Pia","question":"Captain","reason":"She is getting divorced","successors":["Quin"],"tied":[],"type":"passedOver"},{"at":"2026-12-31T14:37:52+01:00","by":"Olga","type":"announced"}],"terms":{"endsWhenDecided":false,"holdDays":7,"isFinal":false,"majority":null,"names":"shown","preset":null,"showsTotals":false,"turnout":null},"text":"","until":"2026-12-31T14:37:51+01:00","voted":{"members":5,"onPaper":1}},"mandates":[],"meeting":{"id":2,"name":"Boat","scheduled":"2026-12-31T14:37:00+01:00","timezone":"Europe/Paris"},"namesakes":[{"id":2,"number":"#2"},{"id":3,"number":"#3"}],"officers":[],"offices":[],"opened":"2026-12-31T14:37:50+01:00","opening":{"call":1,"entitled":8,"needed":0,"present":0,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":1,"name":"Ada Berg"},"closes":"2026-12-31T14:37:51+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":0,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"fails"},"mode":"hidden","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":7,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":2,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Bo Lind"},{"holder":null,"id":4,"name":"Cy Holm"},{"holder":null,"id":5,"name":"Di Nash"},{"holder":null,"id":6,"name":"Ed Olsen"},{"holder":null,"id":7,"name":"Fay Gill"}],"ended":"2026-12-31T14:37:51+01:00","ending":"time","id":4,"item":1,"opened":"2026-12-31T14:37:50+01:00","present":7,"question":"Buy a boat?","standing":{"proxies":[],"roll":{"hash":"68f430b149b9e814081eb286509efb977cd17e964b6bf635187317bf2daf8742","size":7},"text":""},"superseded":[],"tally":[3,2,0],"voters":5,"votes":[{"answer":0,"by":null,"id":1,"name":"Ada Berg"},{"answer":0,"by":null,"id":3,"name":"Bo Lind"},{"answer":0,"by":null,"id":7,"name":"Fay Gill"},{"answer":1,"by":null,"id":4,"name":"Cy Holm"},{"answer":1,"by":null,"id":5,"name":"Di Nash"}]},{"answers":["Pia","Quin","Rae"],"ballots":null,"by":{"id":1,"name":"Ada Berg"},"closes":"2026-12-31T14:37:51+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":0,"quorate":true,"represented":0},"election":{"method":"approval","seats":1,"withdrawn":[2]},"kind":"election","majority":null,"mode":"hidden","number":2,"outcome":{"abstain":0,"atLeast":false,"base":null,"blank":0,"carried":true,"election":{"counts":[{"needed":1,"no":0,"of":5,"yes":5},{"needed":1,"no":0,"of":5,"yes":3},{"needed":1,"no":0,"of":5,"yes":0}],"drawn":[],"elected":[0],"runOff":[]},"electors":7,"minimum":null,"need":null,"needed":0,"no":0,"notVoted":2,"of":5,"tally":[5,3,0],"tiebreak":null,"tied":false,"winner":null,"yes":5},"repeats":null,"roles":null},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Bo Lind"},{"holder":null,"id":4,"name":"Cy Holm"},{"holder":null,"id":5,"name":"Di Nash"},{"holder":null,"id":6,"name":"Ed Olsen"},{"holder":null,"id":7,"name":"Fay Gill"}],"ended":"2026-12-31T14:37:51+01:00","ending":"time","id":5,"item":2,"opened":"2026-12-31T14:37:50+01:00","present":7,"question":"Captain","standing":{"proxies":[],"roll":{"hash":"68f430b149b9e814081eb286509efb977cd17e964b6bf635187317bf2daf8742","size":7},"text":""},"superseded":[],"tally":[5,3,0],"voters":5,"votes":[{"answer":[1,1,0],"by":null,"id":1,"name":"Ada Berg"},{"answer":[1,1,0],"by":null,"id":3,"name":"Bo Lind"},{"answer":[1,0,0],"by":null,"id":4,"name":"Cy Holm"},{"answer":[1,0,0],"by":null,"id":5,"name":"Di Nash"},{"answer":[1,1,0],"by":null,"id":7,"name":"Fay Gill"}]}],"previous":null,"roll":{"hash":"c15279e95728d26dcb28c1849ee08a7c9ab1aaaef0f93ba22c7e3a54e60953cd","size":8},"rollChanges":[{"at":"2026-12-31T14:37:50+01:00","id":8,"isEntitled":false,"name":"Gus Ek","reason":"Two years of fees unpaid"}],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"fails"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":false,"perHolder":1,"presence":"suspends","until":"end"},"preset":null,"quorum":null,"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"7cb2b10e18092428b29077fe51592d1a093fc58bbec88e1cc1bcd72fc6c9c7e8","isChanged":false,"line":83},{"hash":"9f3891536d9f85be26d9a668cf5a704cfa8ea9cd2686ef6a6296a44dcb174364","isChanged":false,"line":85},{"hash":"2ce2bb3550cb75efab0de32e16c87be70c93b3c413c152b0de3cf1276afcb587","isChanged":false,"line":115}],"version":1}', 'MCowBQYDK2VwAyEAkSgUQwAas9KSSTn1TfoZf3IGzh90Zrj51W8SHc7nz7k', 't9EigVImsdSH8G3XARiWlZo1PRRXGc_sGlGIvGcEiv7g4Y3Dx_KtSjsHqHWNjRU4seE0DGHT0coeMRyVEtc8CA', '2026-12-31 13:37:56.065692+00', true),
	(3, 1, 154, '{"attendance":[],"chairs":["Ada Berg"],"circumstances":{"uninvited":5},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"entitled":8,"finished":"2026-12-31T14:37:55+01:00","format":"plenum-minutes-5","items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Paint the shed?"},{"id":2,"isProposal":false,"kind":"election","label":"2","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Warden"},{"id":3,"isProposal":false,"kind":"election","label":"3","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Cox"}],"key":"MCowBQYDK2VwAyEAkSgUQwAas9KSSTn1TfoZf3IGzh90Zrj51W8SHc7nz7k","long":{"closed":"2026-12-31T14:37:53+01:00","ending":"time","incidents":[{"at":"2026-12-31T14:37:53+01:00","by":"Olga","member":7,"name":"Fay Gill","receivedOn":"2026-12-31","type":"paper"},{"at":"2026-12-31T14:37:55+01:00","by":"Plenum","cause":"otherOffice","isHeld":true,"item":3,"lots":[],"name":"Pia","office":"Warden","question":"Cox","reason":"","successors":["Rae"],"tied":[],"type":"passedOver"}],"terms":{"endsWhenDecided":false,"isFinal":false,"majority":null,"names":"shown","oneOffice":true,"preset":null,"showsTotals":false,"turnout":null},"text":"","until":"2026-12-31T14:37:53+01:00","voted":{"members":3,"onPaper":1}},"mandates":[],"meeting":{"id":3,"name":"Shed","scheduled":"2026-12-31T14:37:00+01:00","timezone":"Europe/Paris"},"namesakes":[{"id":2,"number":"#2"},{"id":3,"number":"#3"}],"officers":[],"offices":[],"opened":"2026-12-31T14:37:53+01:00","opening":{"call":1,"entitled":8,"needed":0,"present":0,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":1,"name":"Ada Berg"},"closes":"2026-12-31T14:37:53+01:00","decision":{"barred":[],"census":{"call":1,"entitled":8,"needed":0,"present":0,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"fails"},"mode":"hidden","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":8,"minimum":null,"need":[1,2],"needed":2,"no":1,"notVoted":5,"of":3,"tally":[2,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":2},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Bo Lind"},{"holder":null,"id":4,"name":"Cy Holm"},{"holder":null,"id":5,"name":"Di Nash"},{"holder":null,"id":6,"name":"Ed Olsen"},{"holder":null,"id":7,"name":"Fay Gill"},{"holder":null,"id":8,"name":"Gus Ek"}],"ended":"2026-12-31T14:37:53+01:00","ending":"time","id":6,"item":1,"opened":"2026-12-31T14:37:53+01:00","present":8,"question":"Paint the shed?","standing":{"proxies":[],"roll":{"hash":"c15279e95728d26dcb28c1849ee08a7c9ab1aaaef0f93ba22c7e3a54e60953cd","size":8},"text":""},"superseded":[],"tally":[2,1,0],"voters":3,"votes":[{"answer":0,"by":null,"id":1,"name":"Ada Berg"},{"answer":0,"by":null,"id":7,"name":"Fay Gill"},{"answer":1,"by":null,"id":3,"name":"Bo Lind"}]},{"answers":["Pia","Quin"],"ballots":null,"by":{"id":1,"name":"Ada Berg"},"closes":"2026-12-31T14:37:53+01:00","decision":{"barred":[],"census":{"call":1,"entitled":8,"needed":0,"present":0,"quorate":true,"represented":0},"election":{"method":"limited","seats":1},"kind":"election","majority":null,"mode":"hidden","number":2,"outcome":{"abstain":0,"atLeast":false,"base":null,"blank":0,"carried":true,"election":{"counts":[{"needed":1,"no":0,"of":3,"yes":3},{"needed":1,"no":0,"of":3,"yes":0}],"drawn":[],"elected":[0],"runOff":[]},"electors":8,"minimum":null,"need":null,"needed":0,"no":0,"notVoted":5,"of":3,"tally":[3,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":null},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Bo Lind"},{"holder":null,"id":4,"name":"Cy Holm"},{"holder":null,"id":5,"name":"Di Nash"},{"holder":null,"id":6,"name":"Ed Olsen"},{"holder":null,"id":7,"name":"Fay Gill"},{"holder":null,"id":8,"name":"Gus Ek"}],"ended":"2026-12-31T14:37:53+01:00","ending":"time","id":7,"item":2,"opened":"2026-12-31T14:37:53+01:00","present":8,"question":"Warden","standing":{"proxies":[],"roll":{"hash":"c15279e95728d26dcb28c1849ee08a7c9ab1aaaef0f93ba22c7e3a54e60953cd","size":8},"text":""},"superseded":[],"tally":[3,0],"voters":3,"votes":[{"answer":[1,0],"by":null,"id":1,"name":"Ada Berg"},{"answer":[1,0],"by":null,"id":3,"name":"Bo Lind"},{"answer":[1,0],"by":null,"id":7,"name":"Fay Gill"}]},{"answers":["Pia","Rae"],"ballots":null,"by":{"id":1,"name":"Ada Berg"},"closes":"2026-12-31T14:37:53+01:00","decision":{"barred":[],"census":{"call":1,"entitled":8,"needed":0,"present":0,"quorate":true,"represented":0},"election":{"method":"approval","seats":1},"kind":"election","majority":null,"mode":"hidden","number":3,"outcome":{"abstain":0,"atLeast":false,"base":null,"blank":0,"carried":true,"election":{"counts":[{"needed":1,"no":0,"of":3,"yes":3},{"needed":1,"no":0,"of":3,"yes":2}],"drawn":[],"elected":[0],"runOff":[]},"electors":8,"minimum":null,"need":null,"needed":0,"no":0,"notVoted":5,"of":3,"tally":[3,2],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":null},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Bo Lind"},{"holder":null,"id":4,"name":"Cy Holm"},{"holder":null,"id":5,"name":"Di Nash"},{"holder":null,"id":6,"name":"Ed Olsen"},{"holder":null,"id":7,"name":"Fay Gill"},{"holder":null,"id":8,"name":"Gus Ek"}],"ended":"2026-12-31T14:37:53+01:00","ending":"time","id":8,"item":3,"opened":"2026-12-31T14:37:53+01:00","present":8,"question":"Cox","standing":{"proxies":[],"roll":{"hash":"c15279e95728d26dcb28c1849ee08a7c9ab1aaaef0f93ba22c7e3a54e60953cd","size":8},"text":""},"superseded":[],"tally":[3,2],"voters":3,"votes":[{"answer":[1,1],"by":null,"id":1,"name":"Ada Berg"},{"answer":[1,1],"by":null,"id":3,"name":"Bo Lind"},{"answer":[1,0],"by":null,"id":7,"name":"Fay Gill"}]}],"previous":null,"roll":{"hash":"c15279e95728d26dcb28c1849ee08a7c9ab1aaaef0f93ba22c7e3a54e60953cd","size":8},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"fails"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":false,"perHolder":1,"presence":"suspends","until":"end"},"preset":null,"quorum":null,"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"cdf93b071a70f779cd86686e27e78ec07a7e2f4e7e5088f94f770d8f58e87ca4","isChanged":false,"line":116},{"hash":"be65b6d7d59795cde6a822dd70ad465687662353474411859b50f3dae9fb5d75","isChanged":false,"line":118},{"hash":"b79877d84c4334a35007c31eed30f5974b09d35031b802e7551c7f5ed1dc1f81","isChanged":false,"line":154}],"version":1}', 'MCowBQYDK2VwAyEAkSgUQwAas9KSSTn1TfoZf3IGzh90Zrj51W8SHc7nz7k', 'm7zlY9oQzE_ZEW2XH2iK3RcceCtWD-ubPvvvqD0FyqXZ_S33aknBJ95-HUhpXXr0p0PCBCIoGp-P6dbsXBDVCA', '2026-12-31 13:37:56.065692+00', true);


--
-- Data for Name: minutes_note; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes_note OVERRIDING SYSTEM VALUE VALUES
	(1, 1, 1, 'approval', 1, 'Ada Berg', '', 'MCowBQYDK2VwAyEAkSgUQwAas9KSSTn1TfoZf3IGzh90Zrj51W8SHc7nz7k', 'CgHABB_OxWPFJqMhI75ikEB7a1lWTvaD8uJSNWpegpldx9jvxXAUWsQuclJnTNr777lTDSl-ewlCG42QTE0WDA', '2026-12-31T14:37:49+01:00', NULL),
	(2, 2, 1, 'approval', 1, 'Ada Berg', '', 'MCowBQYDK2VwAyEAkSgUQwAas9KSSTn1TfoZf3IGzh90Zrj51W8SHc7nz7k', 'mKh8pR3wEwbGrNSO1buvEQh3Ed2p5Wycqf4Z6PUiLBjDClUuhtpm2urArCiIAShHRPBYAbecxfD71uoD22igBw', '2026-12-31T14:37:53+01:00', NULL);


--
-- Data for Name: minutes_pass; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: node; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: notice; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.notice VALUES
	(1, 0, '{"call": "", "place": "", "terms": {"proxies": true, "perHolder": 2}, "title": "Fees", "agenda": [["1", "Fee", "iVYzXn7cq6E+w/04fOKYWC9A1w1gyaEG323y1vDZp0Y="], ["2", "Lease", "/X4cmkqlfqMHMk1I/6Cu4mVVPgfTzoXmUCqmvCpv9r0="]], "begins": 4077198000, "papers": []}', NULL),
	(2, 0, '{"call": "", "text": "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU=", "place": "", "terms": {"names": "shown", "holdDays": 7}, "title": "Boat", "until": 1799329020, "agenda": [["1", "Buy a boat?", "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU="], ["2", "Captain", "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU="]], "begins": 1798724220, "chairs": [1], "papers": [], "nominations": null}', NULL);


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
	('f35346585a9e7c57ab5449c8321039104380983cb842ae05ec7289caae84382f', '2026-12-31 14:37:37.301018+00');


--
-- Data for Name: organiser; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.organiser OVERRIDING SYSTEM VALUE VALUES
	(1, 'Olga', 'e558ded77a9f88aea032372baa6f559103f8d2af66d3d53c96703ccad7af1dee', '2026-12-31 13:37:37.301018+00', NULL, 'administrator', NULL, 0, NULL);


--
-- Data for Name: organiser_link; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: organiser_session; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.organiser_session VALUES
	('55134c1da97c0acd9257c1bb9ceba0e44f0ef46a5b1f111afca2b7123d29e290', 1, '2026-12-31 13:37:43.206386+00', '2027-01-30 13:37:43.206386+00', false);


--
-- Data for Name: paper; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 1, 'Raise the fee?', '{Yes,No,Abstain}', 1, '2026-12-31 13:37:47.447256+00', '2026-12-31 13:42:47.447256+00', '2026-12-31 13:37:47.684877+00', 'voted', 7, 1, 'motion', 'named', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 5, "quorate": true, "entitled": 8, "represented": 2}', '{"no": 3, "of": 7, "yes": 4, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 3, 0], "needed": 4, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "The fee is 50 euros.", "change": 0, "during": null, "mandates": [1, 2]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 1, 'Let the shed after all?', '{Yes,No,Abstain}', 1, '2026-12-31 13:37:49.272588+00', '2026-12-31 13:42:49.272588+00', '2026-12-31 13:37:49.352535+00', 'voted', 5, 3, 'motion', 'named', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 7, "represented": 2}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 5, "notVoted": 0, "tiebreak": null}', NULL, 2, NULL, NULL, NULL, NULL, false, '{"text": "The shed is let to a member.", "change": 1, "during": null, "mandates": [1, 2]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 1, 'Let the shed?', '{Yes,No,Abstain}', 1, '2026-12-31 13:37:47.861607+00', '2026-12-31 13:42:47.861607+00', '2026-12-31 13:37:48.080414+00', 'voted', 7, 2, 'motion', 'named', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 5, "quorate": true, "entitled": 8, "represented": 2}', '{"no": 3, "of": 7, "yes": 4, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 3, 0], "needed": 4, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 2, NULL, NULL, NULL, NULL, false, '{"text": "The shed is let to a member.", "change": 0, "during": null, "mandates": [1, 2]}', '[]', 5, NULL, NULL, NULL, NULL, '{"by": "Ada Berg", "reason": "Di is the tenant"}', NULL, NULL, NULL),
	(4, 2, 'Buy a boat?', '{Yes,No,Abstain}', 1, '2026-12-31 13:37:50.509481+00', '2026-12-31 13:37:51.236955+00', '2026-12-31 13:37:51.236955+00', 'time', 7, 1, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 7, "notVoted": 2, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 2, "during": null, "mandates": []}', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 2, 'Captain', '{Pia,Quin,Rae}', 1, '2026-12-31 13:37:50.509481+00', '2026-12-31 13:37:51.236955+00', '2026-12-31 13:37:51.236955+00', 'time', 7, 2, 'election', 'hidden', NULL, NULL, NULL, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 0, "of": 5, "yes": 5, "base": null, "need": null, "tied": false, "blank": 0, "tally": [5, 3, 0], "needed": 0, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "election": {"drawn": [], "counts": [{"no": 0, "of": 5, "yes": 5, "needed": 1}, {"no": 0, "of": 5, "yes": 3, "needed": 1}, {"no": 0, "of": 5, "yes": 0, "needed": 1}], "runOff": [], "elected": [0]}, "electors": 7, "notVoted": 2, "tiebreak": null}', NULL, 2, '{"seats": 1, "method": "approval", "withdrawn": [2]}', NULL, NULL, NULL, false, '{"text": "", "change": 2, "during": null, "mandates": []}', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(6, 3, 'Paint the shed?', '{Yes,No,Abstain}', 1, '2026-12-31 13:37:53.738288+00', '2026-12-31 13:37:53.982164+00', '2026-12-31 13:37:53.982164+00', 'time', 8, 1, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 8, "represented": 0}', '{"no": 1, "of": 3, "yes": 2, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [2, 1, 0], "needed": 2, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 8, "notVoted": 5, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": []}', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(7, 3, 'Warden', '{Pia,Quin}', 1, '2026-12-31 13:37:53.738288+00', '2026-12-31 13:37:53.982164+00', '2026-12-31 13:37:53.982164+00', 'time', 8, 2, 'election', 'hidden', NULL, NULL, NULL, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 8, "represented": 0}', '{"no": 0, "of": 3, "yes": 3, "base": null, "need": null, "tied": false, "blank": 0, "tally": [3, 0], "needed": 0, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "election": {"drawn": [], "counts": [{"no": 0, "of": 3, "yes": 3, "needed": 1}, {"no": 0, "of": 3, "yes": 0, "needed": 1}], "runOff": [], "elected": [0]}, "electors": 8, "notVoted": 5, "tiebreak": null}', NULL, 2, '{"seats": 1, "method": "limited"}', NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": []}', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(8, 3, 'Cox', '{Pia,Rae}', 1, '2026-12-31 13:37:53.738288+00', '2026-12-31 13:37:53.982164+00', '2026-12-31 13:37:53.982164+00', 'time', 8, 3, 'election', 'hidden', NULL, NULL, NULL, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 8, "represented": 0}', '{"no": 0, "of": 3, "yes": 3, "base": null, "need": null, "tied": false, "blank": 0, "tally": [3, 2], "needed": 0, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "election": {"drawn": [], "counts": [{"no": 0, "of": 3, "yes": 3, "needed": 1}, {"no": 0, "of": 3, "yes": 2, "needed": 1}], "runOff": [], "elected": [0]}, "electors": 8, "notVoted": 5, "tiebreak": null}', NULL, 3, '{"seats": 1, "method": "approval"}', NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": []}', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


--
-- Data for Name: post; Type: TABLE DATA; Schema: plenum; Owner: -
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
	(1, 'ee3d-1744-dd7d-2fde-d0b4-578d-d2da-fb01'),
	(2, '2ce2-bb35-50cb-75ef-ab0d-e32e-16c8-7be7'),
	(3, 'b798-77d8-4c43-34a3-5007-c31e-ed30-f597');


--
-- Data for Name: reading_pass; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.reading_pass VALUES
	('a2e967070a9cbbdd6d76e54f88aacaa0baa37857347592ae9e6a0ee295a4150c', 2, '55134c1da97c0acd9257c1bb9ceba0e44f0ef46a5b1f111afca2b7123d29e290', true, NULL, false),
	('0934e46e0d3bea31eea3fa63e4c580389b08f4a301a9c8b8b17f67e3cc368410', 3, '55134c1da97c0acd9257c1bb9ceba0e44f0ef46a5b1f111afca2b7123d29e290', true, NULL, false);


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
	(1, 3, 'Bo Lind', false, NULL, NULL, 1.000000, false, false),
	(1, 4, 'Cy Holm', false, NULL, NULL, 1.000000, false, false),
	(1, 5, 'Di Nash', false, NULL, NULL, 1.000000, false, false),
	(1, 7, 'Fay Gill', false, NULL, NULL, 1.000000, false, false),
	(1, 8, 'Gus Ek', false, NULL, NULL, 1.000000, false, false),
	(1, 6, 'Ed Olsen', true, 'Ed has resigned', 1, 1.000000, false, false),
	(2, 1, 'Ada Berg', false, NULL, NULL, 1.000000, false, false),
	(2, 2, 'Bo Lind', false, NULL, NULL, 1.000000, false, false),
	(2, 3, 'Bo Lind', false, NULL, NULL, 1.000000, false, false),
	(2, 4, 'Cy Holm', false, NULL, NULL, 1.000000, false, false),
	(2, 5, 'Di Nash', false, NULL, NULL, 1.000000, false, false),
	(2, 6, 'Ed Olsen', false, NULL, NULL, 1.000000, false, false),
	(2, 7, 'Fay Gill', false, NULL, NULL, 1.000000, false, false),
	(2, 8, 'Gus Ek', true, 'Two years of fees unpaid', 0, 1.000000, false, false),
	(3, 1, 'Ada Berg', false, NULL, NULL, 1.000000, false, false),
	(3, 2, 'Bo Lind', false, NULL, NULL, 1.000000, false, false),
	(3, 3, 'Bo Lind', false, NULL, NULL, 1.000000, false, false),
	(3, 4, 'Cy Holm', false, NULL, NULL, 1.000000, false, false),
	(3, 5, 'Di Nash', false, NULL, NULL, 1.000000, false, false),
	(3, 6, 'Ed Olsen', false, NULL, NULL, 1.000000, false, false),
	(3, 7, 'Fay Gill', false, NULL, NULL, 1.000000, false, false),
	(3, 8, 'Gus Ek', false, NULL, NULL, 1.000000, false, false);


--
-- Data for Name: roll_change; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.roll_change OVERRIDING SYSTEM VALUE VALUES
	(1, 1, 6, false, 'Ed has resigned', '2026-12-31 13:37:49.254071+00'),
	(2, 2, 8, false, 'Two years of fees unpaid', '2026-12-31 13:37:50.754406+00');


--
-- Data for Name: room; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: seal; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.seal VALUES
	(1, 8, '2026-12-31 13:37:47.248595+00', '\xc068824cf539fb8994b98256854d4e51079815a824bc6568b6b6756427b9fd8b', NULL),
	(1, 9, '2026-12-31 13:37:47.248596+00', '\x732aa035a81e8f9d2c1461b77823613ef59d120eb3e7273fdea29cc36b5539ad', NULL),
	(1, 13, '2026-12-31 13:37:47.34407+00', '\x2da5b6960036e69e4b0839b462833a42ce4c3605e36487527b6e79302e103e96', NULL),
	(1, 33, '2026-12-31 13:37:47.684883+00', '\x51f00ebec7de84fda19a99b7e7581e3a4d8ab5ab9fff952afd44f7369a7f0c07', NULL),
	(1, 54, '2026-12-31 13:37:48.08042+00', '\x860ffed5bb2b90662b37f66bca2788c60368eb92f84cf1f7cfd813ad37ea786a', NULL),
	(1, 57, '2026-12-31 13:37:49.208143+00', '\x876eb5fbdd199bfc1d37c04dd8263d3c767fce70d7ac47272a7dd10976582a10', NULL),
	(1, 76, '2026-12-31 13:37:49.352541+00', '\xfccbe899488909a71e72ca1b822e93f728834e162ea07dd7c13364ff2e6e338d', NULL),
	(1, 79, '2026-12-31 13:37:49.39532+00', '\xee3d1744dd7d2fded0b4578dd2dafb0163ced268b1b8e811297ba40a8ebd92ab', NULL),
	(2, 83, '2026-12-31 13:37:50.509482+00', '\x7cb2b10e18092428b29077fe51592d1a093fc58bbec88e1cc1bcd72fc6c9c7e8', NULL),
	(2, 85, '2026-12-31 13:37:50.509484+00', '\x9f3891536d9f85be26d9a668cf5a704cfa8ea9cd2686ef6a6296a44dcb174364', NULL),
	(2, 115, '2026-12-31 13:37:52.749868+00', '\x2ce2bb3550cb75efab0de32e16c87be70c93b3c413c152b0de3cf1276afcb587', NULL),
	(3, 116, '2026-12-31 13:37:53.738289+00', '\xcdf93b071a70f779cd86686e27e78ec07a7e2f4e7e5088f94f770d8f58e87ca4', NULL),
	(3, 118, '2026-12-31 13:37:53.738291+00', '\xbe65b6d7d59795cde6a822dd70ad465687662353474411859b50f3dae9fb5d75', NULL),
	(3, 154, '2026-12-31 13:37:55.391896+00', '\xb79877d84c4334a35007c31eed30f5974b09d35031b802e7551c7f5ed1dc1f81', NULL);


--
-- Data for Name: sent_plan; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.sent_plan OVERRIDING SYSTEM VALUE VALUES
	(1, 1, 'invitation', '{"text": "", "items": [{"id": 1, "text": "The fee is 50 euros.", "draft": null, "title": "Fee", "isMoved": false, "candidates": [], "isNominated": false}, {"id": 2, "text": "The shed is let to a member.", "draft": null, "title": "Lease", "isMoved": false, "candidates": [], "isNominated": false}], "opens": "2099-03-14T20:00:00+01:00", "place": "", "rules": {"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}, "terms": null, "title": "Fees", "until": null, "chairs": null, "papers": []}', '{"1": "1", "2": "1", "3": "1", "4": "1", "5": "1", "6": "1", "7": "1", "8": "1"}', 4);


--
-- Data for Name: shared_minutes; Type: TABLE DATA; Schema: plenum; Owner: -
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
	(1, 1, NULL, '2026-12-31 13:37:45.160705+00', NULL),
	(1, 3, NULL, '2026-12-31 13:37:45.505678+00', NULL),
	(1, 4, NULL, '2026-12-31 13:37:45.505678+00', NULL),
	(1, 5, NULL, '2026-12-31 13:37:45.505678+00', NULL),
	(1, 6, NULL, '2026-12-31 13:37:45.505678+00', NULL);


--
-- Data for Name: suspended_key; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: teller_key; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: told_loss; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: urn; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.vote VALUES
	(1, 7, 0, '2026-12-31 13:37:47.520603+00', 1, NULL),
	(1, 8, 0, '2026-12-31 13:37:47.552037+00', 4, NULL),
	(1, 1, 0, '2026-12-31 13:37:47.569683+00', NULL, NULL),
	(1, 4, 0, '2026-12-31 13:37:47.594867+00', NULL, NULL),
	(1, 3, 1, '2026-12-31 13:37:47.634609+00', NULL, NULL),
	(1, 5, 1, '2026-12-31 13:37:47.662187+00', NULL, NULL),
	(1, 6, 1, '2026-12-31 13:37:47.678151+00', NULL, NULL),
	(2, 7, 0, '2026-12-31 13:37:47.891711+00', 1, NULL),
	(2, 8, 0, '2026-12-31 13:37:47.929471+00', 4, NULL),
	(2, 1, 0, '2026-12-31 13:37:47.95516+00', NULL, NULL),
	(2, 4, 0, '2026-12-31 13:37:48.003481+00', NULL, NULL),
	(2, 3, 1, '2026-12-31 13:37:48.033855+00', NULL, NULL),
	(2, 5, 1, '2026-12-31 13:37:48.04679+00', NULL, NULL),
	(2, 6, 1, '2026-12-31 13:37:48.067008+00', NULL, NULL),
	(3, 7, 0, '2026-12-31 13:37:49.285666+00', 1, NULL),
	(3, 8, 0, '2026-12-31 13:37:49.302901+00', 4, NULL),
	(3, 1, 1, '2026-12-31 13:37:49.316738+00', NULL, NULL),
	(3, 4, 0, '2026-12-31 13:37:49.33257+00', NULL, NULL),
	(3, 3, 1, '2026-12-31 13:37:49.347965+00', NULL, NULL),
	(4, 1, 0, '2026-12-31 13:37:52.507292+00', NULL, NULL),
	(4, 3, 0, '2026-12-31 13:37:52.507292+00', NULL, NULL),
	(4, 4, 1, '2026-12-31 13:37:52.507292+00', NULL, NULL),
	(4, 5, 1, '2026-12-31 13:37:52.507292+00', NULL, NULL),
	(4, 7, 0, '2026-12-31 13:37:52.507292+00', NULL, NULL),
	(5, 1, NULL, '2026-12-31 13:37:52.507292+00', NULL, '{1,1,0}'),
	(5, 3, NULL, '2026-12-31 13:37:52.507292+00', NULL, '{1,1,0}'),
	(5, 4, NULL, '2026-12-31 13:37:52.507292+00', NULL, '{1,0,0}'),
	(5, 5, NULL, '2026-12-31 13:37:52.507292+00', NULL, '{1,0,0}'),
	(5, 7, NULL, '2026-12-31 13:37:52.507292+00', NULL, '{1,1,0}'),
	(6, 1, 0, '2026-12-31 13:37:55.39186+00', NULL, NULL),
	(6, 3, 1, '2026-12-31 13:37:55.39186+00', NULL, NULL),
	(6, 7, 0, '2026-12-31 13:37:55.39186+00', NULL, NULL),
	(7, 1, NULL, '2026-12-31 13:37:55.39186+00', NULL, '{1,0}'),
	(7, 3, NULL, '2026-12-31 13:37:55.39186+00', NULL, '{1,0}'),
	(7, 7, NULL, '2026-12-31 13:37:55.39186+00', NULL, '{1,0}'),
	(8, 1, NULL, '2026-12-31 13:37:55.39186+00', NULL, '{1,1}'),
	(8, 3, NULL, '2026-12-31 13:37:55.39186+00', NULL, '{1,1}'),
	(8, 7, NULL, '2026-12-31 13:37:55.39186+00', NULL, '{1,0}');


--
-- Data for Name: webhook; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.webhook VALUES
	(true, '-infinity', NULL, NULL, NULL, NULL);


--
-- Data for Name: webhook_event; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.webhook_event VALUES
	(1, 'result.announced', '2026-12-31 13:37:56.065692+00', NULL, 1),
	(2, 'result.announced', '2026-12-31 13:37:56.065692+00', NULL, 1),
	(3, 'result.announced', '2026-12-31 13:37:56.065692+00', NULL, 1);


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
	(2, 1, 1, '0', '2026-12-31 13:37:50.946+00', NULL, NULL, NULL, NULL, NULL),
	(2, 1, 2, '[1, 1, 0]', '2026-12-31 13:37:50.946+00', NULL, NULL, NULL, NULL, NULL),
	(2, 3, 1, '0', '2026-12-31 13:37:50.986+00', NULL, NULL, NULL, NULL, NULL),
	(2, 3, 2, '[1, 1, 0]', '2026-12-31 13:37:50.986+00', NULL, NULL, NULL, NULL, NULL),
	(2, 4, 1, '1', '2026-12-31 13:37:51.01+00', NULL, NULL, NULL, NULL, NULL),
	(2, 4, 2, '[1, 0, 0]', '2026-12-31 13:37:51.01+00', NULL, NULL, NULL, NULL, NULL),
	(2, 5, 1, '1', '2026-12-31 13:37:51.085+00', NULL, NULL, NULL, NULL, NULL),
	(2, 5, 2, '[1, 0, 0]', '2026-12-31 13:37:51.085+00', NULL, NULL, NULL, NULL, NULL),
	(2, 7, 1, '0', '2026-12-31 13:37:51.149+00', '2026-12-31', 'Olga', NULL, NULL, NULL),
	(2, 7, 2, '[1, 1, 0]', '2026-12-31 13:37:51.149+00', '2026-12-31', 'Olga', NULL, NULL, NULL),
	(3, 1, 1, '0', '2026-12-31 13:37:53.837+00', NULL, NULL, NULL, NULL, NULL),
	(3, 1, 2, '[1, 0]', '2026-12-31 13:37:53.837+00', NULL, NULL, NULL, NULL, NULL),
	(3, 1, 3, '[1, 1]', '2026-12-31 13:37:53.837+00', NULL, NULL, NULL, NULL, NULL),
	(3, 3, 1, '1', '2026-12-31 13:37:53.871+00', NULL, NULL, NULL, NULL, NULL),
	(3, 3, 2, '[1, 0]', '2026-12-31 13:37:53.871+00', NULL, NULL, NULL, NULL, NULL),
	(3, 3, 3, '[1, 1]', '2026-12-31 13:37:53.871+00', NULL, NULL, NULL, NULL, NULL),
	(3, 7, 1, '0', '2026-12-31 13:37:53.934+00', '2026-12-31', 'Olga', NULL, NULL, NULL),
	(3, 7, 2, '[1, 0]', '2026-12-31 13:37:53.934+00', '2026-12-31', 'Olga', NULL, NULL, NULL),
	(3, 7, 3, '[1, 0]', '2026-12-31 13:37:53.934+00', '2026-12-31', 'Olga', NULL, NULL, NULL);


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
	(8, '8', '', '', '', false);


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
	(2, 'Boat', '2026-12-31 13:37:00+00', true, 1, 3, ''),
	(3, 'Shed', '2026-12-31 13:37:00+00', true, 1, 3, '');


--
-- Data for Name: membership_meeting_meetingadmins; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meeting_meetingadmins VALUES
	(1, 1, 1),
	(2, 2, 1),
	(3, 3, 1);


--
-- Data for Name: membership_meeting_members; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: membership_meetingmessagelog; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meetingmessagelog VALUES
	(1, '2026-12-31 13:37:45.160705+00', 'Member Ada Berg joined the meeting', 1, NULL),
	(2, '2026-12-31 13:37:45.505678+00', 'Member Ed Olsen joined the meeting', 1, NULL),
	(3, '2026-12-31 13:37:45.505679+00', 'Member Di Nash joined the meeting', 1, NULL),
	(4, '2026-12-31 13:37:45.50568+00', 'Member Bo Lind joined the meeting', 1, NULL),
	(5, '2026-12-31 13:37:45.505681+00', 'Member Cy Holm joined the meeting', 1, NULL),
	(6, '2026-12-31 13:37:46.068916+00', 'Fay Gill gave Ada Berg a proxy (recorded by Ada Berg)', 1, NULL),
	(7, '2026-12-31 13:37:46.095323+00', 'Gus Ek gave Cy Holm a proxy (recorded by Ada Berg)', 1, NULL),
	(8, '2026-12-31 13:37:47.248595+00', 'This meeting is now open', 1, NULL),
	(9, '2026-12-31 13:37:47.248596+00', 'Anything sent from now on will be part of the permanent record', 1, NULL),
	(10, '2026-12-31 13:37:47.344067+00', 'Members on the roll: 8', 1, NULL),
	(11, '2026-12-31 13:37:47.344068+00', 'Proxies: Ada Berg (for Fay Gill), Cy Holm (for Gus Ek)', 1, NULL),
	(12, '2026-12-31 13:37:47.344069+00', 'Present or represented: 7 of 8 (87.5 %), 2 of them represented; no quorum is needed', 1, NULL),
	(13, '2026-12-31 13:37:47.34407+00', 'Fingerprint of the rules and the roll: 386c-f730-c7a7-1963-0d2c-a139-dad1-28b9', 1, NULL),
	(14, '2026-12-31 13:37:47.37915+00', 'Item 1: Fee', 1, NULL),
	(15, '2026-12-31 13:37:47.404364+00', 'Organisers'' log, 2026-12-31 13:37:45 UTC, organiser Olga: links exported', 1, NULL),
	(16, '2026-12-31 13:37:47.447256+00', 'A new poll has been posted for Raise the fee?', 1, NULL),
	(17, '2026-12-31 13:37:47.447257+00', 'Present or represented: 7 of 8 (87.5 %), 2 of them represented; no quorum is needed', 1, NULL),
	(18, '2026-12-31 13:37:47.447258+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 7', 1, NULL),
	(19, '2026-12-31 13:37:47.447259+00', 'Votes held for others, to be cast on Plenum''s page: Ada Berg 1, Cy Holm 1', 1, NULL),
	(20, '2026-12-31 13:37:47.520603+00', 'Ada Berg voted for Fay Gill: Yes', 1, NULL),
	(21, '2026-12-31 13:37:47.552037+00', 'Cy Holm voted for Gus Ek: Yes', 1, NULL),
	(22, '2026-12-31 13:37:47.569683+00', 'Ada Berg voted Yes', 1, NULL),
	(23, '2026-12-31 13:37:47.594867+00', 'Cy Holm voted Yes', 1, NULL),
	(24, '2026-12-31 13:37:47.634609+00', 'Bo Lind voted No', 1, NULL),
	(25, '2026-12-31 13:37:47.662187+00', 'Di Nash voted No', 1, NULL),
	(26, '2026-12-31 13:37:47.678151+00', 'Ed Olsen voted No', 1, NULL),
	(27, '2026-12-31 13:37:47.684877+00', 'All attendees have voted, poll has completed.', 1, NULL),
	(28, '2026-12-31 13:37:47.684878+00', 'Answer "Yes": 4 votes', 1, NULL),
	(29, '2026-12-31 13:37:47.684879+00', 'Answer "No": 3 votes', 1, NULL),
	(30, '2026-12-31 13:37:47.68488+00', 'Answer "Abstain": 0 votes', 1, NULL),
	(31, '2026-12-31 13:37:47.684881+00', 'Question 1: 0 of 7 did not vote', 1, NULL),
	(32, '2026-12-31 13:37:47.684882+00', 'Carried: 4 of 7 (57.1 %), 4 needed of the yes and no votes; abstentions: 0', 1, NULL),
	(33, '2026-12-31 13:37:47.684883+00', 'Fingerprint of this vote: 62e8-5926-a1ee-4de9-a0eb-e8a5-1093-4a67', 1, NULL),
	(34, '2026-12-31 13:37:47.799262+00', 'Digest up to here: 51f0-0ebe-c7de-84fd-a19a-99b7-e758-1e3a', 1, NULL),
	(35, '2026-12-31 13:37:47.812082+00', 'Item 1 is closed', 1, NULL),
	(36, '2026-12-31 13:37:47.812083+00', 'Item 2: Lease', 1, NULL),
	(37, '2026-12-31 13:37:47.861607+00', 'A new poll has been posted for Let the shed?', 1, NULL),
	(38, '2026-12-31 13:37:47.861608+00', 'Present or represented: 7 of 8 (87.5 %), 2 of them represented; no quorum is needed', 1, NULL),
	(39, '2026-12-31 13:37:47.861609+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 7', 1, NULL),
	(40, '2026-12-31 13:37:47.86161+00', 'Votes held for others, to be cast on Plenum''s page: Ada Berg 1, Cy Holm 1', 1, NULL),
	(41, '2026-12-31 13:37:47.891711+00', 'Ada Berg voted for Fay Gill: Yes', 1, NULL),
	(42, '2026-12-31 13:37:47.929471+00', 'Cy Holm voted for Gus Ek: Yes', 1, NULL),
	(43, '2026-12-31 13:37:47.95516+00', 'Ada Berg voted Yes', 1, NULL),
	(44, '2026-12-31 13:37:48.003481+00', 'Cy Holm voted Yes', 1, NULL),
	(45, '2026-12-31 13:37:48.033855+00', 'Bo Lind voted No', 1, NULL),
	(46, '2026-12-31 13:37:48.04679+00', 'Di Nash voted No', 1, NULL),
	(47, '2026-12-31 13:37:48.067008+00', 'Ed Olsen voted No', 1, NULL),
	(48, '2026-12-31 13:37:48.080414+00', 'All attendees have voted, poll has completed.', 1, NULL),
	(49, '2026-12-31 13:37:48.080415+00', 'Answer "Yes": 4 votes', 1, NULL),
	(50, '2026-12-31 13:37:48.080416+00', 'Answer "No": 3 votes', 1, NULL),
	(51, '2026-12-31 13:37:48.080417+00', 'Answer "Abstain": 0 votes', 1, NULL),
	(52, '2026-12-31 13:37:48.080418+00', 'Question 2: 0 of 7 did not vote', 1, NULL),
	(53, '2026-12-31 13:37:48.080419+00', 'Carried: 4 of 7 (57.1 %), 4 needed of the yes and no votes; abstentions: 0', 1, NULL),
	(54, '2026-12-31 13:37:48.08042+00', 'Fingerprint of this vote: 6d54-31b4-85e1-b676-72ce-7124-54bc-6941', 1, NULL),
	(55, '2026-12-31 13:37:48.113185+00', 'Digest up to here: 860f-fed5-bb2b-9066-2b37-f66b-ca27-88c6', 1, NULL),
	(56, '2026-12-31 13:37:49.208142+00', 'Question 2 is annulled', 1, NULL),
	(57, '2026-12-31 13:37:49.208143+00', 'Reason for annulling question 2, given by Ada Berg: Di is the tenant', 1, NULL),
	(58, '2026-12-31 13:37:49.249419+00', 'Digest up to here: 876e-b5fb-dd19-9bfc-1d37-c04d-d826-3d3c', 1, NULL),
	(59, '2026-12-31 13:37:49.254071+00', 'The roll was changed by Ada Berg: Ed Olsen may not vote any more (Ed has resigned)', 1, NULL),
	(60, '2026-12-31 13:37:49.272588+00', 'A new poll has been posted for Let the shed after all?', 1, NULL),
	(61, '2026-12-31 13:37:49.272589+00', 'Present or represented: 6 of 7 (85.7 %), 2 of them represented; no quorum is needed', 1, NULL),
	(62, '2026-12-31 13:37:49.27259+00', 'Question 3 needs more than 1/2 of the yes and no votes; may vote: 5', 1, NULL),
	(63, '2026-12-31 13:37:49.272591+00', 'Di Nash may not vote on question 3', 1, NULL),
	(64, '2026-12-31 13:37:49.272592+00', 'Votes held for others, to be cast on Plenum''s page: Ada Berg 1, Cy Holm 1', 1, NULL),
	(65, '2026-12-31 13:37:49.285666+00', 'Ada Berg voted for Fay Gill: Yes', 1, NULL),
	(66, '2026-12-31 13:37:49.302901+00', 'Cy Holm voted for Gus Ek: Yes', 1, NULL),
	(67, '2026-12-31 13:37:49.316738+00', 'Ada Berg voted No', 1, NULL),
	(68, '2026-12-31 13:37:49.33257+00', 'Cy Holm voted Yes', 1, NULL),
	(69, '2026-12-31 13:37:49.347965+00', 'Bo Lind voted No', 1, NULL),
	(70, '2026-12-31 13:37:49.352535+00', 'All attendees have voted, poll has completed.', 1, NULL),
	(71, '2026-12-31 13:37:49.352536+00', 'Answer "Yes": 3 votes', 1, NULL),
	(72, '2026-12-31 13:37:49.352537+00', 'Answer "No": 2 votes', 1, NULL),
	(73, '2026-12-31 13:37:49.352538+00', 'Answer "Abstain": 0 votes', 1, NULL),
	(74, '2026-12-31 13:37:49.352539+00', 'Question 3: 0 of 5 did not vote', 1, NULL),
	(75, '2026-12-31 13:37:49.35254+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 1, NULL),
	(76, '2026-12-31 13:37:49.352541+00', 'Fingerprint of this vote: 88cc-bf56-d7db-5439-23c3-3eff-48db-e085', 1, NULL),
	(77, '2026-12-31 13:37:49.395318+00', 'Item 2 is closed', 1, NULL),
	(78, '2026-12-31 13:37:49.395319+00', 'Fingerprint of the minutes: b391-4f1e-0dab-1644-8f4c-1b77-3f5a-9b83', 1, NULL),
	(79, '2026-12-31 13:37:49.39532+00', 'This meeting is now finished', 1, NULL),
	(80, '2026-12-31 13:37:49.559009+00', 'Digest up to here: fccb-e899-4889-09a7-1e72-ca1b-822e-93f7', 1, NULL),
	(81, '2026-12-31 13:37:49.621416+00', 'Digest up to here: ee3d-1744-dd7d-2fde-d0b4-578d-d2da-fb01', 1, NULL),
	(82, '2026-12-31 13:37:49.621417+00', 'Minutes: …/meeting/1/KEY/minutes (KEY stands for your own key)', 1, NULL),
	(83, '2026-12-31 13:37:50.509482+00', 'This meeting is now open', 2, NULL),
	(84, '2026-12-31 13:37:50.509483+00', 'Members on the roll: 8', 2, NULL),
	(85, '2026-12-31 13:37:50.509484+00', 'Fingerprint of the rules and the roll: 3a3e-cc3e-e707-6f69-4e56-c455-29a2-ce25', 2, NULL),
	(86, '2026-12-31 13:37:50.754407+00', 'The roll was changed by Olga: Gus Ek may not vote any more (Two years of fees unpaid)', 2, NULL),
	(87, '2026-12-31 13:37:52.507293+00', 'Organisers'' log, 2026-12-31 13:37:50 UTC, organiser Olga: links exported', 2, NULL),
	(88, '2026-12-31 13:37:52.507294+00', 'A new poll has been posted for Buy a boat?', 2, NULL),
	(89, '2026-12-31 13:37:52.507295+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 7', 2, NULL),
	(90, '2026-12-31 13:37:52.507296+00', 'Poll has completed', 2, NULL),
	(91, '2026-12-31 13:37:52.507297+00', 'Answer "Yes": 3 votes', 2, NULL),
	(92, '2026-12-31 13:37:52.507298+00', 'Answer "No": 2 votes', 2, NULL),
	(93, '2026-12-31 13:37:52.507299+00', 'Answer "Abstain": 0 votes', 2, NULL),
	(94, '2026-12-31 13:37:52.5073+00', 'Votes for Yes: Ada Berg, Bo Lind, Fay Gill', 2, NULL),
	(95, '2026-12-31 13:37:52.507301+00', 'Votes for No: Cy Holm, Di Nash', 2, NULL),
	(96, '2026-12-31 13:37:52.507302+00', 'Question 1: 2 of 7 did not vote', 2, NULL),
	(97, '2026-12-31 13:37:52.507303+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 2, NULL),
	(98, '2026-12-31 13:37:52.507304+00', 'Fingerprint of this vote: 0a7e-a8ac-40d3-2a93-656b-ca06-3424-6750', 2, NULL),
	(99, '2026-12-31 13:37:52.507305+00', 'A new poll has been posted for Captain', 2, NULL),
	(100, '2026-12-31 13:37:52.507306+00', 'Question 2 elects 1 of 3, with any number of names; votes are cast on Plenum''s page', 2, NULL),
	(101, '2026-12-31 13:37:52.507307+00', 'Question 2 is decided by the most votes; may vote: 7', 2, NULL),
	(102, '2026-12-31 13:37:52.507308+00', 'Question 2 has a rule: the count passes over name 3 of the ballot', 2, NULL),
	(103, '2026-12-31 13:37:52.507309+00', 'Poll has completed', 2, NULL),
	(104, '2026-12-31 13:37:52.50731+00', 'Answer "Pia": 5 votes', 2, NULL),
	(105, '2026-12-31 13:37:52.507311+00', 'Answer "Quin": 3 votes', 2, NULL),
	(106, '2026-12-31 13:37:52.507312+00', 'Answer "Rae": 0 votes', 2, NULL),
	(107, '2026-12-31 13:37:52.507313+00', 'Votes for Pia: Ada Berg, Bo Lind, Cy Holm, Di Nash, Fay Gill', 2, NULL),
	(108, '2026-12-31 13:37:52.507314+00', 'Votes for Quin: Ada Berg, Bo Lind, Fay Gill', 2, NULL),
	(109, '2026-12-31 13:37:52.507315+00', 'Question 2: 2 of 7 did not vote', 2, NULL),
	(110, '2026-12-31 13:37:52.507316+00', 'Elected: Pia, by 5 of 5 (100.0 %)', 2, NULL),
	(111, '2026-12-31 13:37:52.507317+00', 'Not elected: Quin, by 3 of 5 (60.0 %)', 2, NULL),
	(112, '2026-12-31 13:37:52.507318+00', 'Not elected: Rae, by 0 of 5 (0.0 %)', 2, NULL),
	(113, '2026-12-31 13:37:52.507319+00', 'Fingerprint of this vote: 7c2e-39ec-47ce-935c-d4f2-e6ae-6748-9d86', 2, NULL),
	(114, '2026-12-31 13:37:52.749867+00', 'Fingerprint of the minutes: ddb7-a04a-7323-8fb1-d0a4-1d16-a367-b682', 2, NULL),
	(115, '2026-12-31 13:37:52.749868+00', 'This meeting is now finished', 2, NULL),
	(116, '2026-12-31 13:37:53.738289+00', 'This meeting is now open', 3, NULL),
	(117, '2026-12-31 13:37:53.73829+00', 'Members on the roll: 8', 3, NULL),
	(118, '2026-12-31 13:37:53.738291+00', 'Fingerprint of the rules and the roll: 58ea-85fd-3764-b828-12a1-1a9f-1504-8b16', 3, NULL),
	(119, '2026-12-31 13:37:55.391861+00', 'A new poll has been posted for Paint the shed?', 3, NULL),
	(120, '2026-12-31 13:37:55.391862+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 8', 3, NULL),
	(121, '2026-12-31 13:37:55.391863+00', 'Poll has completed', 3, NULL),
	(122, '2026-12-31 13:37:55.391864+00', 'Answer "Yes": 2 votes', 3, NULL),
	(123, '2026-12-31 13:37:55.391865+00', 'Answer "No": 1 vote', 3, NULL),
	(124, '2026-12-31 13:37:55.391866+00', 'Answer "Abstain": 0 votes', 3, NULL),
	(125, '2026-12-31 13:37:55.391867+00', 'Votes for Yes: Ada Berg, Fay Gill', 3, NULL),
	(126, '2026-12-31 13:37:55.391868+00', 'Votes for No: Bo Lind', 3, NULL),
	(127, '2026-12-31 13:37:55.391869+00', 'Question 1: 5 of 8 did not vote', 3, NULL),
	(128, '2026-12-31 13:37:55.39187+00', 'Carried: 2 of 3 (66.6 %), 2 needed of the yes and no votes; abstentions: 0', 3, NULL),
	(129, '2026-12-31 13:37:55.391871+00', 'Fingerprint of this vote: 5729-dfc4-469a-7b84-7cf8-8ea3-5e29-9c20', 3, NULL),
	(130, '2026-12-31 13:37:55.391872+00', 'A new poll has been posted for Warden', 3, NULL),
	(131, '2026-12-31 13:37:55.391873+00', 'Question 2 elects 1 of 2, with up to one name for each seat; votes are cast on Plenum''s page', 3, NULL),
	(132, '2026-12-31 13:37:55.391874+00', 'Question 2 is decided by the most votes; may vote: 8', 3, NULL),
	(133, '2026-12-31 13:37:55.391875+00', 'Poll has completed', 3, NULL),
	(134, '2026-12-31 13:37:55.391876+00', 'Answer "Pia": 3 votes', 3, NULL),
	(135, '2026-12-31 13:37:55.391877+00', 'Answer "Quin": 0 votes', 3, NULL),
	(136, '2026-12-31 13:37:55.391878+00', 'Votes for Pia: Ada Berg, Bo Lind, Fay Gill', 3, NULL),
	(137, '2026-12-31 13:37:55.391879+00', 'Question 2: 5 of 8 did not vote', 3, NULL),
	(138, '2026-12-31 13:37:55.39188+00', 'Elected: Pia, by 3 of 3 (100.0 %)', 3, NULL),
	(139, '2026-12-31 13:37:55.391881+00', 'Not elected: Quin, by 0 of 3 (0.0 %)', 3, NULL),
	(140, '2026-12-31 13:37:55.391882+00', 'Fingerprint of this vote: 79ae-30e7-4f67-afb1-fe8d-1005-ac42-6575', 3, NULL),
	(141, '2026-12-31 13:37:55.391883+00', 'A new poll has been posted for Cox', 3, NULL),
	(142, '2026-12-31 13:37:55.391884+00', 'Question 3 elects 1 of 2, with any number of names; votes are cast on Plenum''s page', 3, NULL),
	(143, '2026-12-31 13:37:55.391885+00', 'Question 3 is decided by the most votes; may vote: 8', 3, NULL),
	(144, '2026-12-31 13:37:55.391886+00', 'Poll has completed', 3, NULL),
	(145, '2026-12-31 13:37:55.391887+00', 'Answer "Pia": 3 votes', 3, NULL),
	(146, '2026-12-31 13:37:55.391888+00', 'Answer "Rae": 2 votes', 3, NULL),
	(147, '2026-12-31 13:37:55.391889+00', 'Votes for Pia: Ada Berg, Bo Lind, Fay Gill', 3, NULL),
	(148, '2026-12-31 13:37:55.39189+00', 'Votes for Rae: Ada Berg, Bo Lind', 3, NULL),
	(149, '2026-12-31 13:37:55.391891+00', 'Question 3: 5 of 8 did not vote', 3, NULL),
	(150, '2026-12-31 13:37:55.391892+00', 'Elected: Pia, by 3 of 3 (100.0 %)', 3, NULL),
	(151, '2026-12-31 13:37:55.391893+00', 'Not elected: Rae, by 2 of 3 (66.6 %)', 3, NULL),
	(152, '2026-12-31 13:37:55.391894+00', 'Fingerprint of this vote: 106d-58b0-2177-08c1-d44c-c39b-aed6-0350', 3, NULL),
	(153, '2026-12-31 13:37:55.391895+00', 'Fingerprint of the minutes: d0dd-2896-b5f3-7b2f-5bad-885b-0fc8-4f88', 3, NULL),
	(154, '2026-12-31 13:37:55.391896+00', 'This meeting is now finished', 3, NULL);


--
-- Data for Name: membership_member; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_member VALUES
	(1, 'Ada Berg', 'ZZ', true, '9999-12-31', NULL, NULL, false),
	(2, 'Bo Lind', 'ZZ', true, '9999-12-31', NULL, NULL, false),
	(3, 'Bo Lind', 'ZZ', true, '9999-12-31', NULL, NULL, false),
	(4, 'Cy Holm', 'ZZ', true, '9999-12-31', NULL, NULL, false),
	(5, 'Di Nash', 'ZZ', true, '9999-12-31', NULL, NULL, false),
	(6, 'Ed Olsen', 'ZZ', true, '9999-12-31', NULL, NULL, false),
	(7, 'Fay Gill', 'ZZ', true, '9999-12-31', NULL, NULL, false),
	(8, 'Gus Ek', 'ZZ', true, '9999-12-31', NULL, NULL, false);


--
-- Data for Name: membership_membermeetingkey; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_membermeetingkey VALUES
	(2, 'Pxi8GCMYWSeobyO5OS54AXh3_cCTp3SSQT3FHh9y0bqoB9w_K7MG9g', 1, 2, NULL, NULL, false),
	(7, '0tudR2t_JjfvfwESa1iByeuVop1JbLECXs6HpaSuzRZ41kwU6Pelmg', 1, 7, NULL, NULL, false),
	(8, 'jPj5g67kyu6q3nTZyIi8ByMevDiYcA7szYgHH_YwhOplk5vvP9aokA', 1, 8, NULL, NULL, false),
	(1, 'BIqujKRJzge6V02xWWpvF3aeikSNInqJ5mj6EZgnKeSOQOYh9bnHrQ', 1, 1, NULL, NULL, true),
	(3, 'T_8dLXeAlMG9gc2BXa6hP8qouxf0I7iTDCSzV-iYQpjKTws1w40_7Q', 1, 3, NULL, NULL, true),
	(4, 'CBz14lL9cV8as1lhm3TawzoWfbHTvULzYYimPgDnH_HPJtppqvCZ1w', 1, 4, NULL, NULL, true),
	(5, 'SIilv2gaUr8RjSPquSyCmde2E4wO1cN3QULDGGyD2SBzkKYsqg4PFw', 1, 5, NULL, NULL, true),
	(6, 'E7D4tkcumefLsUF4-4_Dw0FnVt62MoSi6zlc6YXhezmw-ZJwkTsjLg', 1, 6, NULL, NULL, true),
	(9, '9Yu1c4eVolyx0SmC2iC_yU6FbCVIcNgr98ZsNc8XMVAg5ESjek7cdQ', 2, 1, NULL, NULL, false),
	(10, 'Pvy-qL_W2P9s5UZ3GKkpUCNNxxjamDlDHqgkVDIPgKSBBWvd5Sc8Iw', 2, 2, NULL, NULL, false),
	(11, 'z4WSO2a6QahI5kvVtymt9H1o2614LgPSCbv_8MvqMM0ALp_XYLMHhQ', 2, 3, NULL, NULL, false),
	(12, 'DXNRhikKnhh5DWSVd9psVYFU9KYWoiL-t_X9FCh9-EseqloOYxe1mQ', 2, 4, NULL, NULL, false),
	(13, '8K-ReVihI8NTU8VoSySDPKK8IvztI0dmRwBaFAaXyrXtJhNhrZ6ZRw', 2, 5, NULL, NULL, false),
	(14, 'xxIagmp_ajXNOsN3C89sV0bml-z_Z7dRG_g3NHYX35SjV464C0i_Jg', 2, 6, NULL, NULL, false),
	(15, 'lfB79ZbcWzKT3SPE3j0Mi30f5-KpHxGztDEdCOsmv1cj7dX5gqgKmQ', 2, 7, NULL, NULL, false),
	(16, 'Lx-vR5-JIu8Aj32o4r8UsuOj4FdC1kRMn2hdd_cBSXlFCszdREeYog', 2, 8, NULL, NULL, false),
	(17, 'ZZbto45iBryENvXwXoZ__YRWVLvEqP0CNyQ3eSTBTobS3TBJmpZJmg', 3, 1, NULL, NULL, false),
	(18, 'B58pXV3g5mLrmI8HCE3Y3poGj0M93uEwiht8Ri4-D7mrM9VT3K4u0g', 3, 2, NULL, NULL, false),
	(19, 'FkEpAjattbErTHIvwRi8FBNsuVko1hPOCyOLEh1wanXC_0cfXhDgtQ', 3, 3, NULL, NULL, false),
	(20, '_9SKzgzzY1nU0zQsQ2-2WllWi0zMUGj2tT49kwYFpZwwqFhgI4f3ag', 3, 4, NULL, NULL, false),
	(21, 'zp5hr8g26VXRGnGI1waR5BnlighpSwV_XdFzH9rsqJH6R57Sb6p3Vg', 3, 5, NULL, NULL, false),
	(22, 'IX9c3nYsemhLMFBreNGsUCM2sNaZ1_Ts35BAGMLgc2eTPzR7517lOg', 3, 6, NULL, NULL, false),
	(23, 'YPznNrFIfXAWLx4lTbuI2Um8scUUyV9pS4HG8rZEihAvjRNo2cRdpw', 3, 7, NULL, NULL, false),
	(24, 'WlKQrLNz7za1ZSdbpA1kqNVwTzsohQ5P7WRf8jy0-yp2021eO2XQiQ', 3, 8, NULL, NULL, false);


--
-- Name: activity_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.activity_id_seq', 23, true);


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
-- Name: document_number_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.document_number_seq', 1, false);


--
-- Name: link_log_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.link_log_id_seq', 29, true);


--
-- Name: link_request_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.link_request_id_seq', 1, false);


--
-- Name: long_incident_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.long_incident_id_seq', 9, true);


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

SELECT pg_catalog.setval('plenum.minutes_note_id_seq', 2, true);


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

SELECT pg_catalog.setval('plenum.poll_id_seq', 8, true);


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

SELECT pg_catalog.setval('plenum.sent_plan_id_seq', 1, true);


--
-- Name: auth_user_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.auth_user_id_seq', 8, true);


--
-- Name: membership_meeting_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_meeting_id_seq', 3, true);


--
-- Name: membership_meeting_meetingadmins_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_meeting_meetingadmins_id_seq', 3, true);


--
-- Name: membership_meeting_members_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_meeting_members_id_seq', 1, false);


--
-- Name: membership_meetingmessagelog_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_meetingmessagelog_id_seq', 154, true);


--
-- Name: membership_membermeetingkey_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_membermeetingkey_id_seq', 24, true);


--
-- Name: acme acme_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.acme
    ADD CONSTRAINT acme_pkey PRIMARY KEY (name);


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
-- Name: told_loss told_loss_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.told_loss
    ADD CONSTRAINT told_loss_pkey PRIMARY KEY (meeting_id, member_id);


--
-- Name: urn urn_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.urn
    ADD CONSTRAINT urn_pkey PRIMARY KEY (poll_id, hash);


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

CREATE UNIQUE INDEX identity_subject ON plenum.identity USING btree (subject, issuer, ((member_id IS NULL)));


--
-- Name: invitation_due; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX invitation_due ON plenum.invitation USING btree (due_at, key_id) WHERE (due_at IS NOT NULL);


--
-- Name: invitation_meeting; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX invitation_meeting ON plenum.invitation USING btree (meeting_id);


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
-- Name: mandate_valid; Type: INDEX; Schema: plenum; Owner: -
--

CREATE UNIQUE INDEX mandate_valid ON plenum.mandate USING btree (meeting_id, principal_id) WHERE (ended_at IS NULL);


--
-- Name: member_account; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX member_account ON plenum.member USING btree (lower((account COLLATE "C"))) WHERE (account IS NOT NULL);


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

CREATE TRIGGER note_delete AFTER DELETE ON plenum.assembly REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{changed_by,changed_at,roll_fixed_at,quorate,opening,closing,record_after}');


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

CREATE TRIGGER note_delete AFTER DELETE ON plenum.item REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,id}', '{started_at,ended_at,whole_at,label}');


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

CREATE TRIGGER note_delete AFTER DELETE ON plenum.mandate REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{granted_by,ended_by,unsaid,told_void}');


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

CREATE TRIGGER note_delete AFTER DELETE ON plenum.provider REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{one}', '{label,down_since}');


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

CREATE TRIGGER note_insert AFTER INSERT ON plenum.assembly REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{changed_by,changed_at,roll_fixed_at,quorate,opening,closing,record_after}');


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

CREATE TRIGGER note_insert AFTER INSERT ON plenum.item REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,id}', '{started_at,ended_at,whole_at,label}');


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

CREATE TRIGGER note_insert AFTER INSERT ON plenum.mandate REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{granted_by,ended_by,unsaid,told_void}');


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

CREATE TRIGGER note_insert AFTER INSERT ON plenum.provider REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{one}', '{label,down_since}');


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

CREATE TRIGGER note_update AFTER UPDATE ON plenum.assembly REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{changed_by,changed_at,roll_fixed_at,quorate,opening,closing,record_after}');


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

CREATE TRIGGER note_update AFTER UPDATE ON plenum.item REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,id}', '{started_at,ended_at,whole_at,label}');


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

CREATE TRIGGER note_update AFTER UPDATE ON plenum.mandate REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{granted_by,ended_by,unsaid,told_void}');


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

CREATE TRIGGER note_update AFTER UPDATE ON plenum.provider REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{one}', '{label,down_since}');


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


