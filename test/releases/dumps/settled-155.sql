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
    was_heading boolean,
    attached_at timestamp with time zone,
    background text,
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
    tag text,
    is_fate_inherited boolean DEFAULT false NOT NULL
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

INSERT INTO plenum.act OVERRIDING SYSTEM VALUE VALUES
	(1, 1, '{"by": "Ada Berg", "byId": 1, "kind": "annulled", "former": 2}', '2027-01-02 07:52:03.641969+00'),
	(4, 2, '{"by": "Olga", "byId": -2000000010, "kind": "stoppedUnseen", "former": 18}', '2027-01-02 07:52:21.219665+00');


--
-- Data for Name: activity; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.activity OVERRIDING SYSTEM VALUE VALUES
	(20, '2027-01-02 07:52:15.490035+00', 'organiser', 'Olga', 'paperEntered', 3, 'Shed', NULL, 6, NULL, NULL, 0, 0, 0, 1),
	(1, '2027-01-02 07:51:56.745102+00', 'organiser', 'Organiser', 'settingsChanged', NULL, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 1),
	(2, '2027-01-02 07:51:57.136787+00', 'command', '', 'imported', NULL, NULL, NULL, NULL, NULL, NULL, 7, 0, 0, NULL),
	(3, '2027-01-02 07:51:57.405536+00', 'organiser', 'Olga', 'meetingAdded', 1, 'Fees', NULL, NULL, NULL, NULL, 4, 0, 0, 1),
	(4, '2027-01-02 07:51:58.787679+00', 'organiser', 'Olga', 'linksExported', 1, 'Fees', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(21, '2027-01-02 07:52:17.702697+00', 'organiser', 'Olga', 'resultPublished', 3, 'Shed', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(5, '2027-01-02 07:52:08.849819+00', 'organiser', 'Olga', 'resultPublished', 1, 'Fees', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(6, '2027-01-02 07:52:08.98924+00', 'organiser', 'Olga', 'meetingAdded', 2, 'Boat', NULL, NULL, NULL, NULL, 5, 0, 0, 1),
	(7, '2027-01-02 07:52:09.181003+00', 'organiser', 'Olga', 'planChanged', 2, 'Boat', NULL, NULL, NULL, NULL, 3, 0, 0, 1),
	(8, '2027-01-02 07:52:09.519188+00', 'organiser', 'Olga', 'released', 2, 'Boat', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(22, '2027-01-02 07:52:17.743726+00', 'organiser', 'Olga', 'meetingAdded', 4, 'Assembly', NULL, NULL, NULL, NULL, 4, 0, 0, 1),
	(9, '2027-01-02 07:52:10.220989+00', 'organiser', 'Olga', 'linksExported', 2, 'Boat', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(10, '2027-01-02 07:52:10.301088+00', 'organiser', 'Olga', 'voterStruck', 2, 'Boat', NULL, 7, NULL, 'Two years of fees unpaid', 1, 0, 0, 1),
	(23, '2027-01-02 07:52:17.944572+00', 'organiser', 'Olga', 'deskOpened', 4, 'Assembly', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(11, '2027-01-02 07:52:10.56212+00', 'organiser', 'Olga', 'withdrawalEntered', 2, 'Boat', NULL, NULL, 'Rae', 'She is in hospital', 1, 0, 0, 1),
	(12, '2027-01-02 07:52:10.715921+00', 'organiser', 'Olga', 'noticeAdded', 2, 'Boat', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(34, '2027-01-02 07:52:24.770301+00', 'organiser', 'Olga', 'resultPublished', 4, 'Assembly', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(13, '2027-01-02 07:52:11.233124+00', 'organiser', 'Olga', 'paperEntered', 2, 'Boat', NULL, 6, NULL, NULL, 0, 0, 0, 1),
	(24, '2027-01-02 07:52:18.131515+00', 'organiser', 'Olga', 'prepared', 4, 'Assembly', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(14, '2027-01-02 07:52:12.379357+00', 'organiser', 'Olga', 'passedOver', 2, 'Boat', NULL, NULL, 'Pia', 'She is getting divorced', 0, 0, 0, 1),
	(15, '2027-01-02 07:52:12.525179+00', 'organiser', 'Olga', 'announced', 2, 'Boat', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(16, '2027-01-02 07:52:14.358814+00', 'organiser', 'Olga', 'resultPublished', 2, 'Boat', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(17, '2027-01-02 07:52:14.425354+00', 'organiser', 'Olga', 'meetingAdded', 3, 'Shed', NULL, NULL, NULL, NULL, 5, 0, 0, 1),
	(25, '2027-01-02 07:52:18.232494+00', 'organiser', 'Olga', 'prepared', 4, 'Assembly', NULL, NULL, NULL, NULL, 14, 0, 0, 1),
	(18, '2027-01-02 07:52:14.584086+00', 'organiser', 'Olga', 'planChanged', 3, 'Shed', NULL, NULL, NULL, NULL, 4, 0, 0, 1),
	(19, '2027-01-02 07:52:14.842529+00', 'organiser', 'Olga', 'released', 3, 'Shed', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(35, '2027-01-02 07:52:24.875556+00', 'organiser', 'Olga', 'meetingAdded', 5, 'Harbour', NULL, NULL, NULL, NULL, 4, 0, 0, 1),
	(26, '2027-01-02 07:52:18.563815+00', 'organiser', 'Olga', 'linksExported', 4, 'Assembly', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(36, '2027-01-02 07:52:25.123849+00', 'organiser', 'Olga', 'deskOpened', 5, 'Harbour', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(37, '2027-01-02 07:52:25.37171+00', 'organiser', 'Olga', 'prepared', 5, 'Harbour', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(38, '2027-01-02 07:52:25.473076+00', 'organiser', 'Olga', 'prepared', 5, 'Harbour', NULL, NULL, NULL, NULL, 9, 0, 0, 1),
	(39, '2027-01-02 07:52:25.538712+00', 'organiser', 'Olga', 'linksExported', 5, 'Harbour', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(59, '2027-01-02 07:52:35.63059+00', 'organiser', 'Olga', 'resultPublished', 6, 'Stores', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(46, '2027-01-02 07:52:30.353421+00', 'chair', 'Ada Berg', 'minutesEdited', 5, 'Harbour', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(47, '2027-01-02 07:52:31.758038+00', 'organiser', 'Olga', 'resultPublished', 5, 'Harbour', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(48, '2027-01-02 07:52:31.77441+00', 'organiser', 'Olga', 'meetingAdded', 6, 'Stores', NULL, NULL, NULL, NULL, 4, 0, 0, 1),
	(49, '2027-01-02 07:52:32.025887+00', 'organiser', 'Olga', 'deskOpened', 6, 'Stores', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(50, '2027-01-02 07:52:32.246062+00', 'organiser', 'Olga', 'prepared', 6, 'Stores', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(60, '2027-01-02 07:52:35.670268+00', 'organiser', 'Olga', 'readingTokenMade', NULL, NULL, NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(51, '2027-01-02 07:52:32.323468+00', 'organiser', 'Olga', 'prepared', 6, 'Stores', NULL, NULL, NULL, NULL, 2, 0, 0, 1),
	(52, '2027-01-02 07:52:32.405226+00', 'organiser', 'Olga', 'linksExported', 6, 'Stores', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(61, '2027-01-02 07:52:40.989661+00', 'command', '', 'membersExported', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, NULL),
	(58, '2027-01-02 07:52:34.598244+00', 'chair', 'Ada Berg', 'minutesEdited', 6, 'Stores', NULL, NULL, NULL, NULL, 0, 0, 0, 1);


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
	(11, 'item', '2 2', 'Captain', 2, NULL, '{}', '{"withdrawals": {"at": "2027-01-02T07:52:10.568Z", "names": [2]}}'),
	(3, 'details', '1', NULL, 1, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": "Rowing Club"}'),
	(3, 'membership_meeting_meetingadmins', '1 1', NULL, 1, 1, NULL, '{}'),
	(6, 'assembly', '2', NULL, 2, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(6, 'membership_meeting', '2', 'Boat', 2, NULL, NULL, '{"name": "Boat", "allmembers": true, "dateandtime": "2027-01-02T08:52:00+01:00"}'),
	(6, 'long_vote', '2', NULL, 2, NULL, NULL, '{"text": "", "until": "2027-01-09T08:52:00+01:00"}'),
	(6, 'details', '2', NULL, 2, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": "Rowing Club"}'),
	(6, 'membership_meeting_meetingadmins', '2 1', NULL, 2, 1, NULL, '{}'),
	(7, 'item', '2 1', 'Buy a boat?', 2, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}, "mover": "", "notes": "", "state": "planned", "title": "Buy a boat?", "position": 1, "proposed": false, "candidates": []}'),
	(7, 'item', '2 2', 'Captain', 2, NULL, NULL, '{"kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "barred": [], "answers": ["Pia", "Quin", "Rae"], "minutes": 1, "election": {"seats": 1, "method": "approval"}, "question": "Captain"}, "mover": "", "notes": "", "state": "planned", "title": "Captain", "position": 2, "proposed": false, "candidates": []}'),
	(17, 'assembly', '3', NULL, 3, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(17, 'membership_meeting', '3', 'Shed', 3, NULL, NULL, '{"name": "Shed", "allmembers": true, "dateandtime": "2027-01-02T08:52:00+01:00"}'),
	(17, 'long_vote', '3', NULL, 3, NULL, NULL, '{"text": "", "until": "2027-01-09T08:52:00+01:00"}'),
	(51, 'item', '6 1', 'We buy rope for £30', 6, NULL, NULL, '{"kind": "motion", "text": "", "mover": "", "notes": "", "state": "planned", "title": "We buy rope for £30", "position": 1, "proposed": false, "candidates": []}'),
	(17, 'details', '3', NULL, 3, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": "Rowing Club"}'),
	(17, 'membership_meeting_meetingadmins', '3 1', NULL, 3, 1, NULL, '{}'),
	(51, 'item', '6 2', 'Buoys', 6, NULL, NULL, '{"kind": "motion", "text": "We buy two buoys.", "mover": "", "notes": "", "state": "planned", "title": "Buoys", "position": 2, "proposed": false, "background": "The old ones leak.", "candidates": []}'),
	(8, 'item', '2 1', 'Buy a boat?', 2, NULL, '{"draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}}', '{"draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}}'),
	(10, 'roll', '2 7', NULL, 2, 7, '{"struck": false}', '{"struck": true}'),
	(18, 'item', '3 1', 'Paint the shed?', 3, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Paint the shed?"}, "mover": "", "notes": "", "state": "planned", "title": "Paint the shed?", "position": 1, "proposed": false, "candidates": []}'),
	(18, 'item', '3 2', 'Warden', 3, NULL, NULL, '{"kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "barred": [], "answers": ["Pia", "Quin"], "minutes": 1, "election": {"seats": 1, "method": "limited"}, "question": "Warden"}, "mover": "", "notes": "", "state": "planned", "title": "Warden", "position": 2, "proposed": false, "candidates": []}'),
	(18, 'item', '3 3', 'Cox', 3, NULL, NULL, '{"kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "barred": [], "answers": ["Pia", "Rae"], "minutes": 1, "election": {"seats": 1, "method": "approval"}, "question": "Cox"}, "mover": "", "notes": "", "state": "planned", "title": "Cox", "position": 3, "proposed": false, "candidates": []}'),
	(25, 'item', '4 5', 'Name', 4, NULL, NULL, '{"kind": "report", "text": "", "mover": "", "notes": "", "state": "planned", "title": "Name", "position": 5, "proposed": false, "candidates": []}'),
	(18, 'long_vote', '3', NULL, 3, NULL, '{}', '{"terms": {"names": "shown", "isFinal": false, "oneOffice": true, "showsTotals": false, "endsWhenDecided": false}}'),
	(24, 'assembly', '4', NULL, 4, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}', '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "latecomersVote": true}}'),
	(25, 'item', '4 1', 'Statutes', 4, NULL, NULL, '{"kind": "motion", "text": "The statutes are replaced.", "mover": "", "notes": "", "state": "planned", "title": "Statutes", "position": 1, "proposed": false, "candidates": []}'),
	(25, 'item', '4 2', 'Clause 1', 4, NULL, NULL, '{"kind": "motion", "text": "Members pay yearly.", "mover": "", "notes": "", "state": "planned", "title": "Clause 1", "position": 2, "proposed": false, "parent_id": 1, "candidates": []}'),
	(25, 'item', '4 3', 'Clause 2', 4, NULL, NULL, '{"kind": "motion", "text": "The board has five seats.", "mover": "", "notes": "", "state": "planned", "title": "Clause 2", "position": 3, "proposed": false, "parent_id": 1, "candidates": []}'),
	(25, 'item', '4 4', 'Party', 4, NULL, NULL, '{"kind": "motion", "text": "Up to 2,000 euros are spent on a party.", "mover": "", "notes": "", "state": "planned", "title": "Party", "position": 4, "proposed": false, "candidates": []}'),
	(25, 'item', '4 6', 'Club', 4, NULL, NULL, '{"kind": "motion", "text": "We are a club.", "mover": "", "notes": "", "state": "planned", "title": "Club", "position": 6, "proposed": false, "parent_id": 5, "candidates": []}'),
	(25, 'item', '4 7', 'Society', 4, NULL, NULL, '{"kind": "motion", "text": "We are a society.", "mover": "", "notes": "", "state": "planned", "title": "Society", "position": 7, "proposed": false, "parent_id": 5, "candidates": []}'),
	(25, 'item', '4 8', 'Membership application of Kim Lark', 4, NULL, NULL, '{"kind": "motion", "text": "The application is refused.", "mover": "", "notes": "", "state": "planned", "title": "Membership application of Kim Lark", "position": 8, "proposed": false, "candidates": []}'),
	(25, 'item', '4 9', 'Gate', 4, NULL, NULL, '{"kind": "motion", "text": "The gate is locked at night.", "mover": "", "notes": "", "state": "planned", "title": "Gate", "position": 9, "proposed": false, "candidates": []}'),
	(25, 'item', '4 10', 'Hens', 4, NULL, NULL, '{"kind": "motion", "text": "Hens are allowed.", "mover": "", "notes": "", "state": "planned", "title": "Hens", "position": 10, "proposed": false, "candidates": []}'),
	(25, 'item', '4 11', 'Juniors', 4, NULL, NULL, '{"kind": "report", "text": "", "mover": "", "notes": "", "state": "planned", "title": "Juniors", "position": 11, "proposed": false, "candidates": []}'),
	(25, 'item', '4 12', 'Budget', 4, NULL, NULL, '{"kind": "motion", "text": "The juniors get 300 euros.", "mover": "", "notes": "", "state": "planned", "title": "Budget", "position": 12, "proposed": false, "parent_id": 11, "candidates": []}'),
	(19, 'item', '3 1', 'Paint the shed?', 3, NULL, '{"draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Paint the shed?"}}', '{"draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Paint the shed?"}}'),
	(22, 'assembly', '4', NULL, 4, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(22, 'membership_meeting', '4', 'Assembly', 4, NULL, NULL, '{"name": "Assembly", "allmembers": true, "dateandtime": "2099-03-14T20:00:00+01:00"}'),
	(48, 'assembly', '6', NULL, 6, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(22, 'details', '4', NULL, 4, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": "Rowing Club"}'),
	(22, 'membership_meeting_meetingadmins', '4 1', NULL, 4, 1, NULL, '{}'),
	(48, 'details', '6', NULL, 6, NULL, NULL, '{"kind": "", "place": "", "at_table": true, "call_url": "", "register": "", "timezone": "UTC", "association": "Rowing Club"}'),
	(37, 'assembly', '5', NULL, 5, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}', '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "latecomersVote": true}}'),
	(48, 'membership_meeting', '6', 'Stores', 6, NULL, NULL, '{"name": "Stores", "allmembers": true, "dateandtime": "2099-03-14T20:00:00+01:00"}'),
	(48, 'membership_meeting_meetingadmins', '6 1', NULL, 6, 1, NULL, '{}'),
	(25, 'item', '4 13', 'Seniors', 4, NULL, NULL, '{"kind": "report", "text": "", "mover": "", "notes": "", "state": "planned", "title": "Seniors", "position": 13, "proposed": false, "candidates": []}'),
	(25, 'item', '4 14', 'Budget', 4, NULL, NULL, '{"kind": "motion", "text": "The seniors get 900 euros.", "mover": "", "notes": "", "state": "planned", "title": "Budget", "position": 14, "proposed": false, "parent_id": 13, "candidates": []}'),
	(35, 'assembly', '5', NULL, 5, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(35, 'membership_meeting', '5', 'Harbour', 5, NULL, NULL, '{"name": "Harbour", "allmembers": true, "dateandtime": "2099-03-14T20:00:00+01:00"}'),
	(35, 'details', '5', NULL, 5, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": "Rowing Club"}'),
	(35, 'membership_meeting_meetingadmins', '5 1', NULL, 5, 1, NULL, '{}'),
	(50, 'assembly', '6', NULL, 6, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}', '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "latecomersVote": true}}'),
	(38, 'item', '5 1', 'Jetty', 5, NULL, NULL, '{"kind": "motion", "text": "We build a jetty.", "mover": "", "notes": "", "state": "planned", "title": "Jetty", "position": 1, "proposed": false, "candidates": []}'),
	(38, 'item', '5 2', 'Oak', 5, NULL, NULL, '{"kind": "motion", "text": "It is made of oak.", "mover": "", "notes": "", "state": "planned", "title": "Oak", "position": 2, "proposed": false, "relation": "clause", "parent_id": 1, "candidates": []}'),
	(38, 'item', '5 3', 'Lamps', 5, NULL, NULL, '{"kind": "motion", "text": "It has lamps.", "mover": "", "notes": "", "state": "planned", "title": "Lamps", "position": 3, "proposed": false, "relation": "clause", "parent_id": 1, "candidates": []}'),
	(38, 'item', '5 4', 'Sauna', 5, NULL, NULL, '{"kind": "motion", "text": "We build a sauna.", "mover": "", "notes": "", "state": "planned", "title": "Sauna", "position": 4, "proposed": false, "candidates": []}'),
	(38, 'item', '5 5', 'Stove', 5, NULL, NULL, '{"kind": "motion", "text": "It burns wood.", "mover": "", "notes": "", "state": "planned", "title": "Stove", "position": 5, "proposed": false, "relation": "clause", "parent_id": 4, "candidates": []}'),
	(38, 'item', '5 6', 'Survey', 5, NULL, NULL, '{"kind": "motion", "text": "The shore is surveyed.", "mover": "", "notes": "", "state": "planned", "title": "Survey", "position": 6, "proposed": false, "relation": "independent", "parent_id": 4, "candidates": []}'),
	(38, 'item', '5 7', 'Oars', 5, NULL, NULL, '{"kind": "report", "text": "", "mover": "", "notes": "", "state": "planned", "title": "Oars", "position": 7, "proposed": false, "candidates": []}'),
	(38, 'item', '5 8', 'Red', 5, NULL, NULL, '{"kind": "motion", "text": "The oars are red.", "mover": "", "notes": "", "state": "planned", "title": "Red", "position": 8, "proposed": false, "relation": "rival", "parent_id": 7, "candidates": []}'),
	(38, 'item', '5 9', 'Blue', 5, NULL, NULL, '{"kind": "motion", "text": "The oars are blue.", "mover": "", "notes": "", "state": "planned", "title": "Blue", "position": 9, "proposed": false, "relation": "rival", "parent_id": 7, "candidates": []}'),
	(60, 'api_token', '1', 'Website', NULL, NULL, NULL, '{"name": "Website", "may_write": false, "reads_groups": true, "reads_members": false}');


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
	(1, 'Website', '8c43496c57d19ddfae49676c5a2653d67076be2869708a963dc6405514333350', false, 1, '2027-01-02 07:52:35.670268+00', '2027-01-02 07:52:35.829347+00', true, false);


--
-- Data for Name: apology; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: assembly; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.assembly VALUES
	(1, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}', 1, '2027-01-02 07:51:58.263567+00', '2027-01-02 07:52:00.280514+00', true, '{"call": 1, "needed": 0, "present": 5, "quorate": true, "entitled": 7, "represented": 2}', '{"format":"plenum-minutes-3","edition":3,"version":1,"previous":null,"key":null,"meeting":{"id":1,"name":"Fees","scheduled":"2099-03-14T20:00:00+01:00","timezone":"Europe/Paris"},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"standings":{"votes":[{"poll":1,"purpose":"motion","items":[1]},{"poll":3,"purpose":"motion","items":[2]}],"undecided":[]},"incidents":[{"at":"2027-01-02T08:51:58+01:00","by":"Ada Berg","how":"entered","name":"Fay Gill","type":"proxyRecorded","holder":"Ada Berg","member":6,"isBeforeOpening":true},{"at":"2027-01-02T08:51:59+01:00","by":"Ada Berg","how":"entered","name":"Gus Ek","type":"proxyRecorded","holder":"Cy Holm","member":7,"isBeforeOpening":true},{"at":"2027-01-02T08:52:03+01:00","by":"Ada Berg","name":"Ed Olsen","type":"rightChanged","member":5,"reason":"Ed has resigned","isEntitled":false},{"at":"2027-01-02T08:52:03+01:00","by":"Ada Berg","type":"putDiffers","what":"voters","after":"everybody except Di Nash","before":"everybody","number":3}],"circumstances":{"touched":{"named":[{"at":"2027-01-02T08:51:58+01:00","by":"Ada Berg","byId":1,"kind":"proxyEntered","name":"Fay Gill","holder":"Ada Berg","member":6},{"at":"2027-01-02T08:51:59+01:00","by":"Ada Berg","byId":1,"kind":"proxyEntered","name":"Gus Ek","holder":"Cy Holm","member":7}]}},"links":[{"at":"2027-01-02T08:51:58+01:00","action":"exported","member":null,"organiser":"Olga"}],"opened":"2027-01-02T08:52:00+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":null,"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"latecomersVote":true},"opening":{"call":1,"needed":0,"present":5,"quorate":true,"entitled":7,"represented":2},"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"entitled":6,"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"The fee is 50 euros.","label":"1","moved":null,"mover":"","notes":"After this vote the treasurer thanked the meeting.","state":"done","title":"Fee","parent":null,"isProposal":false},{"id":2,"kind":"motion","text":"The shed is let to a member.","label":"2","moved":null,"mover":"","notes":"","state":"done","title":"Lease","parent":null,"isProposal":false}],"rollChanges":[{"id":5,"name":"Ed Olsen","isEntitled":false,"reason":"Ed has resigned","at":"2027-01-02T08:52:03+01:00"}],"attendance":[{"id":1,"name":"Ada Berg","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:51:57+01:00","went":null}]},{"id":2,"name":"Bo Lind","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:51:58+01:00","went":null}]},{"id":3,"name":"Cy Holm","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:51:58+01:00","went":null}]},{"id":4,"name":"Di Nash","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:51:58+01:00","went":null}]},{"id":5,"name":"Ed Olsen","isEntitled":false,"stays":[{"via":null,"came":"2027-01-02T08:51:58+01:00","went":null}]}],"mandates":[{"note":null,"ended":null,"given":"2027-01-02T08:51:58+01:00","holder":"Ada Berg","source":"chair","holderId":1,"principal":"Fay Gill","principalId":6},{"note":null,"ended":null,"given":"2027-01-02T08:51:59+01:00","holder":"Cy Holm","source":"chair","holderId":3,"principal":"Gus Ek","principalId":7}],"polls":[{"id":1,"question":"Raise the fee?","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-02T08:52:00+01:00","closes":"2027-01-02T08:57:00+01:00","ended":"2027-01-02T08:52:01+01:00","voters":7,"present":7,"by":{"id":1,"name":"Ada Berg"},"tally":[4,3,0],"item":1,"votes":[{"id":1,"name":"Ada Berg","answer":0,"by":null},{"id":3,"name":"Cy Holm","answer":0,"by":null},{"id":6,"name":"Fay Gill","answer":0,"by":"Ada Berg"},{"id":7,"name":"Gus Ek","answer":0,"by":"Cy Holm"},{"id":2,"name":"Bo Lind","answer":1,"by":null},{"id":4,"name":"Di Nash","answer":1,"by":null},{"id":5,"name":"Ed Olsen","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"named","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":5,"quorate":true,"entitled":7,"represented":2},"outcome":{"no":3,"of":7,"yes":4,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[4,3,0],"needed":4,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":7,"notVoted":0,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":"Ada Berg"},{"id":7,"name":"Gus Ek","holder":"Cy Holm"}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[{"principal":"Fay Gill","holder":"Ada Berg","isBarred":false},{"principal":"Gus Ek","holder":"Cy Holm","isBarred":false}],"text":"The fee is 50 euros."},"superseded":[],"ballots":null},{"id":2,"question":"Let the shed?","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-02T08:52:01+01:00","closes":"2027-01-02T08:57:01+01:00","ended":"2027-01-02T08:52:02+01:00","voters":7,"present":7,"by":{"id":1,"name":"Ada Berg"},"tally":[4,3,0],"annulled":{"by":"Ada Berg","reason":"Di is the tenant"},"item":2,"votes":[{"id":1,"name":"Ada Berg","answer":0,"by":null},{"id":3,"name":"Cy Holm","answer":0,"by":null},{"id":6,"name":"Fay Gill","answer":0,"by":"Ada Berg"},{"id":7,"name":"Gus Ek","answer":0,"by":"Cy Holm"},{"id":2,"name":"Bo Lind","answer":1,"by":null},{"id":4,"name":"Di Nash","answer":1,"by":null},{"id":5,"name":"Ed Olsen","answer":1,"by":null}],"decision":{"number":2,"kind":"motion","mode":"named","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":5,"quorate":true,"entitled":7,"represented":2},"outcome":{"no":3,"of":7,"yes":4,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[4,3,0],"needed":4,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":7,"notVoted":0,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":"Ada Berg"},{"id":7,"name":"Gus Ek","holder":"Cy Holm"}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[{"principal":"Fay Gill","holder":"Ada Berg","isBarred":false},{"principal":"Gus Ek","holder":"Cy Holm","isBarred":false}],"text":"The shed is let to a member."},"superseded":[],"ballots":null},{"id":3,"question":"Let the shed after all?","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-02T08:52:03+01:00","closes":"2027-01-02T08:57:03+01:00","ended":"2027-01-02T08:52:04+01:00","voters":5,"present":5,"by":{"id":1,"name":"Ada Berg"},"tally":[3,2,0],"item":2,"votes":[{"id":3,"name":"Cy Holm","answer":0,"by":null},{"id":6,"name":"Fay Gill","answer":0,"by":"Ada Berg"},{"id":7,"name":"Gus Ek","answer":0,"by":"Cy Holm"},{"id":1,"name":"Ada Berg","answer":1,"by":null},{"id":2,"name":"Bo Lind","answer":1,"by":null}],"decision":{"number":3,"kind":"motion","mode":"named","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":4,"quorate":true,"entitled":6,"represented":2},"outcome":{"no":2,"of":5,"yes":3,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[3,2,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":5,"notVoted":0,"tiebreak":null},"repeats":null,"barred":["Di Nash"]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":6,"name":"Fay Gill","holder":"Ada Berg"},{"id":7,"name":"Gus Ek","holder":"Cy Holm"}],"standing":{"roll":{"size":6,"hash":"8818e87dbf611cf4e43493e3d0d19ae1d64df490ce43ba66bf90be9c28568025"},"proxies":[{"principal":"Fay Gill","holder":"Ada Berg","isBarred":false},{"principal":"Gus Ek","holder":"Cy Holm","isBarred":false}],"text":"The shed is let to a member."},"superseded":[],"ballots":null}],"seals":[{"line":8,"hash":"b12bbaa7020694376c4347dc963a10ec2d2f2ca18bf2f89c6c5eade4e594624f","isChanged":false},{"line":9,"hash":"ec0e4623fd63132f1fac41aa7f9e01f9edd1021d2811922bdc26f9fb949b5318","isChanged":false},{"line":13,"hash":"182e8b73e1d5182a56ad8d8a1610be0d3fb16b62b7ceed6f007266f1c597e66a","isChanged":false},{"line":33,"hash":"5f1076d0363d90619d8ff3bd5f7578094daf089b443a8ed48945521187139025","isChanged":false},{"line":54,"hash":"d7588ba8d4dfb8f0c03c4005c32e971af8c788c4bfadffcdefc0ac007e10de54","isChanged":false},{"line":57,"hash":"f63cd48b36d812d71b1463911d55de8fcd9967fe7744f903b01fc78ffe91004b","isChanged":false},{"line":76,"hash":"0b9297a16472c541e99c05e742aa8a084b281eeb76d1d3028b931cc9f478cc86","isChanged":false}],"chairs":["Ada Berg"],"acts":[{"isBeforeOpening":true,"at":"2027-01-02T08:51:58+01:00","by":"Ada Berg","byId":1,"kind":"proxyEntered","member":6,"name":"Fay Gill","holder":"Ada Berg","incident":0,"toldAt":[1,3]},{"isBeforeOpening":true,"at":"2027-01-02T08:51:59+01:00","by":"Ada Berg","byId":1,"kind":"proxyEntered","member":7,"name":"Gus Ek","holder":"Cy Holm","incident":1,"toldAt":[1,3]},{"afterPoll":2,"at":"2027-01-02T08:52:03+01:00","by":"Ada Berg","byId":1,"reason":"Ed has resigned","kind":"taken","member":5,"name":"Ed Olsen","before":"1","after":null,"incident":2,"boxedAt":[3]},{"afterPoll":2,"duringPoll":3,"polls":[3],"at":"2027-01-02T08:52:03+01:00","by":"Ada Berg","kind":"voters","incident":3,"boxedAt":[3]},{"by":"Ada Berg","byId":1,"kind":"repeatedAlike","former":2,"at":"2027-01-02T08:52:03+01:00","polls":[3]}]}', 0, '[{"id": 1, "kind": "motion", "text": "The fee is 50 euros.", "draft": null, "title": "Fee", "whole": "The fee is 50 euros.", "parent": null, "candidates": []}, {"id": 2, "kind": "motion", "text": "The shed is let to a member.", "draft": null, "title": "Lease", "whole": "The shed is let to a member.", "parent": null, "candidates": []}]'),
	(5, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}', -2000000010, '2027-01-02 07:52:25.37171+00', '2027-01-02 07:52:26.016296+00', true, '{"call": 1, "needed": 0, "present": 6, "quorate": true, "entitled": 7, "represented": 0}', '{"format":"plenum-minutes-2","edition":3,"version":1,"previous":null,"key":null,"meeting":{"id":5,"name":"Harbour","scheduled":"2099-03-14T20:00:00+01:00","timezone":"Europe/Paris"},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"standings":{"votes":[{"poll":21,"purpose":"clause","items":[2],"whole":"included"},{"poll":22,"purpose":"clause","items":[3],"whole":"included"},{"poll":23,"purpose":"motion","items":[1]},{"poll":24,"purpose":"clause","items":[5],"whole":"failed"},{"poll":25,"purpose":"motion","items":[6]},{"poll":26,"purpose":"motion","items":[4]},{"poll":27,"purpose":"choice","items":[8,9]}],"undecided":[]},"taken":[2,3,1,5,6,4,7],"links":[{"at":"2027-01-02T08:52:25+01:00","action":"exported","member":null,"organiser":"Olga"}],"opened":"2027-01-02T08:52:25+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":null,"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"latecomersVote":true},"opening":{"call":1,"needed":0,"present":6,"quorate":true,"entitled":7,"represented":0},"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"entitled":7,"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"We build a jetty.","label":"1","moved":null,"mover":"","notes":"","state":"done","title":"Jetty","parent":null,"isProposal":false},{"id":2,"kind":"motion","text":"It is made of oak.","label":"1.1","moved":null,"mover":"","notes":"","state":"done","title":"Oak","parent":1,"relation":"clause","isProposal":false},{"id":3,"kind":"motion","text":"It has lamps.","label":"1.2","moved":null,"mover":"","notes":"","state":"done","title":"Lamps","parent":1,"relation":"clause","isProposal":false},{"id":4,"kind":"motion","text":"We build a sauna.","label":"2","moved":null,"mover":"","notes":"","state":"done","title":"Sauna","parent":null,"isProposal":false},{"id":5,"kind":"motion","text":"It burns wood.","label":"2.1","moved":null,"mover":"","notes":"","state":"done","title":"Stove","parent":4,"relation":"clause","isProposal":false},{"id":6,"kind":"motion","text":"The shore is surveyed.","label":"2.2","moved":null,"mover":"","notes":"","state":"done","title":"Survey","parent":4,"relation":"independent","isProposal":false},{"id":7,"kind":"report","text":"","label":"3","moved":null,"mover":"","notes":"","state":"done","title":"Oars","parent":null,"isProposal":false},{"id":8,"kind":"motion","text":"The oars are red.","label":"3.1","moved":null,"mover":"","notes":"","state":"done","title":"Red","parent":7,"relation":"rival","isProposal":false},{"id":9,"kind":"motion","text":"The oars are blue.","label":"3.2","moved":null,"mover":"","notes":"","state":"done","title":"Blue","parent":7,"relation":"rival","isProposal":false}],"rollChanges":[],"attendance":[{"id":1,"name":"Ada Berg","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:52:25+01:00","hall":"paper","went":null}]},{"id":2,"name":"Bo Lind","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:52:25+01:00","hall":"paper","went":null}]},{"id":3,"name":"Cy Holm","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:52:25+01:00","hall":"paper","went":null}]},{"id":4,"name":"Di Nash","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:52:25+01:00","hall":"paper","went":null}]},{"id":5,"name":"Ed Olsen","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:52:25+01:00","hall":"paper","went":null}]},{"id":6,"name":"Fay Gill","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:52:25+01:00","hall":"paper","went":null}]}],"mandates":[],"polls":[{"id":21,"question":"Oak","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-02T08:52:26+01:00","closes":"2027-01-02T08:57:26+01:00","ended":"2027-01-02T08:52:26+01:00","voters":6,"present":6,"by":{"id":-2000000010,"name":"Olga"},"tally":[5,1,0],"item":2,"votes":[],"decision":{"number":1,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":6,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":1,"of":6,"yes":5,"base":"decided","hall":{"cast":6,"blank":0,"tally":[5,1,0],"voters":6},"need":[1,2],"tied":false,"blank":0,"tally":[5,1,0],"needed":4,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":0,"tiebreak":null},"manner":"hands","purpose":"clause","subjects":[{"id":2,"title":"Oak","headings":["Jetty"]}],"text":"It is made of oak.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"It is made of oak."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[5,1,0],"papers":6},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":22,"question":"Lamps","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-02T08:52:26+01:00","closes":"2027-01-02T08:57:26+01:00","ended":"2027-01-02T08:52:26+01:00","voters":6,"present":6,"by":{"id":-2000000010,"name":"Olga"},"tally":[2,4,0],"item":3,"votes":[],"decision":{"number":2,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":6,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":4,"of":6,"yes":2,"base":"decided","hall":{"cast":6,"blank":0,"tally":[2,4,0],"voters":6},"need":[1,2],"tied":false,"blank":0,"tally":[2,4,0],"needed":4,"winner":null,"abstain":0,"atLeast":false,"carried":false,"minimum":null,"electors":6,"notVoted":0,"tiebreak":null},"manner":"hands","purpose":"clause","subjects":[{"id":3,"title":"Lamps","headings":["Jetty"]}],"text":"It has lamps.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"It has lamps."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[2,4,0],"papers":6},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":23,"question":"Jetty","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-02T08:52:26+01:00","closes":"2027-01-02T08:57:26+01:00","ended":"2027-01-02T08:52:26+01:00","voters":6,"present":6,"by":{"id":-2000000010,"name":"Olga"},"tally":[4,1,1],"item":1,"votes":[],"decision":{"number":3,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":6,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":1,"of":5,"yes":4,"base":"decided","hall":{"cast":6,"blank":0,"tally":[4,1,1],"voters":6},"need":[1,2],"tied":false,"blank":0,"tally":[4,1,1],"needed":3,"winner":null,"abstain":1,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":0,"tiebreak":null},"manner":"hands","purpose":"motion","subjects":[{"id":1,"title":"Jetty","headings":[]}],"text":"We build a jetty.\nIt is made of oak.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"We build a jetty."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[4,1,1],"papers":6},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":24,"question":"Stove","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-02T08:52:27+01:00","closes":"2027-01-02T08:57:27+01:00","ended":"2027-01-02T08:52:27+01:00","voters":6,"present":6,"by":{"id":-2000000010,"name":"Olga"},"tally":[4,2,0],"item":5,"votes":[],"decision":{"number":4,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":6,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":2,"of":6,"yes":4,"base":"decided","hall":{"cast":6,"blank":0,"tally":[4,2,0],"voters":6},"need":[1,2],"tied":false,"blank":0,"tally":[4,2,0],"needed":4,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":0,"tiebreak":null},"manner":"hands","purpose":"clause","subjects":[{"id":5,"title":"Stove","headings":["Sauna"]}],"text":"It burns wood.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"It burns wood."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[4,2,0],"papers":6},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":25,"question":"Survey","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-02T08:52:27+01:00","closes":"2027-01-02T08:57:27+01:00","ended":"2027-01-02T08:52:27+01:00","voters":6,"present":6,"by":{"id":-2000000010,"name":"Olga"},"tally":[6,0,0],"item":6,"votes":[],"decision":{"number":5,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":6,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":0,"of":6,"yes":6,"base":"decided","hall":{"cast":6,"blank":0,"tally":[6,0,0],"voters":6},"need":[1,2],"tied":false,"blank":0,"tally":[6,0,0],"needed":4,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":0,"tiebreak":null},"manner":"hands","purpose":"motion","subjects":[{"id":6,"title":"Survey","headings":["Sauna"]}],"text":"The shore is surveyed.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The shore is surveyed."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[6,0,0],"papers":6},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":26,"question":"Sauna","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-02T08:52:27+01:00","closes":"2027-01-02T08:57:27+01:00","ended":"2027-01-02T08:52:27+01:00","voters":6,"present":6,"by":{"id":-2000000010,"name":"Olga"},"tally":[2,4,0],"item":4,"votes":[],"decision":{"number":6,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":6,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":4,"of":6,"yes":2,"base":"decided","hall":{"cast":6,"blank":0,"tally":[2,4,0],"voters":6},"need":[1,2],"tied":false,"blank":0,"tally":[2,4,0],"needed":4,"winner":null,"abstain":0,"atLeast":false,"carried":false,"minimum":null,"electors":6,"notVoted":0,"tiebreak":null},"manner":"hands","purpose":"motion","subjects":[{"id":4,"title":"Sauna","headings":[]}],"text":"We build a sauna.\nIt burns wood.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"We build a sauna."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[2,4,0],"papers":6},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":27,"question":"Oars","answers":["Red","Blue"],"ending":"voted","opened":"2027-01-02T08:52:27+01:00","closes":"2027-01-02T08:57:27+01:00","ended":"2027-01-02T08:52:27+01:00","voters":6,"present":6,"by":{"id":-2000000010,"name":"Olga"},"tally":[2,4],"item":7,"votes":[],"decision":{"number":7,"kind":"choice","mode":"hidden","roles":null,"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":6,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":2,"of":6,"yes":4,"base":"decided","hall":{"cast":6,"blank":0,"tally":[2,4],"voters":6},"need":[1,2],"tied":false,"blank":0,"tally":[2,4],"needed":4,"winner":1,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":0,"tiebreak":null},"manner":"hands","purpose":"choice","subjects":[{"id":8,"title":"Red","headings":["Oars"]},{"id":9,"title":"Blue","headings":["Oars"]}],"wordings":["The oars are red.","The oars are blue."],"items":[8,9],"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":""},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[2,4],"papers":6},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null}],"seals":[{"line":342,"hash":"20bfbe74d5a054ce1e65c692723127c74143a21443f9083a3d31e2825a27deb6","isChanged":false},{"line":343,"hash":"63852dd2b898978098ca898f66db0062e13189305ed4c1f184ef33511ebc87c7","isChanged":false},{"line":346,"hash":"4d0bf744bd344ab02f1e0b70c76bd9c0251bdb48625fcfa1036d57f2713f102a","isChanged":false},{"line":361,"hash":"1e8056e8cb605e38591e88d211af25b7ab761ead39a4a1e89fb458dba9b21707","isChanged":false},{"line":377,"hash":"16f6460d79ee72ea5653be148eb96fca32650f1f94da52eb1692872976ad2b93","isChanged":false},{"line":393,"hash":"4045cc98c300616b13ddb5cdb64f0287493c42aef9993d86653780dad7a78833","isChanged":false},{"line":409,"hash":"3e86ccf8756cc06f745d98431250397d81a5215edda4018f67272942a0331260","isChanged":false},{"line":425,"hash":"75e3563ec7a302327946e070851ee715bf0b67ee6dba8d3e21f0379ec60d652c","isChanged":false},{"line":441,"hash":"73bc6bb5ea52027ad0e6acdaa8fcd841ec1ad89da8ca7f0e47c008f36113706b","isChanged":false},{"line":457,"hash":"98964c77dbcfc2ddeeecd3a822510920159c05c5a756688c528ebd3cc134ca4b","isChanged":false}],"chairs":["Ada Berg"],"clerks":["Olga"],"acts":[]}', 0, '[{"id": 1, "kind": "motion", "text": "We build a jetty.", "draft": null, "title": "Jetty", "whole": "We build a jetty.\nIt is made of oak.\nIt has lamps.", "parent": null, "candidates": []}, {"id": 2, "kind": "motion", "text": "It is made of oak.", "draft": null, "title": "Oak", "whole": "It is made of oak.", "parent": 1, "relation": "clause", "candidates": []}, {"id": 3, "kind": "motion", "text": "It has lamps.", "draft": null, "title": "Lamps", "whole": "It has lamps.", "parent": 1, "relation": "clause", "candidates": []}, {"id": 4, "kind": "motion", "text": "We build a sauna.", "draft": null, "title": "Sauna", "whole": "We build a sauna.\nIt burns wood.", "parent": null, "candidates": []}, {"id": 5, "kind": "motion", "text": "It burns wood.", "draft": null, "title": "Stove", "whole": "It burns wood.", "parent": 4, "relation": "clause", "candidates": []}, {"id": 6, "kind": "motion", "text": "The shore is surveyed.", "draft": null, "title": "Survey", "whole": "The shore is surveyed.", "parent": 4, "relation": "independent", "candidates": []}, {"id": 7, "kind": "report", "text": "", "draft": null, "title": "Oars", "whole": "Oars", "parent": null, "candidates": []}, {"id": 8, "kind": "motion", "text": "The oars are red.", "draft": null, "title": "Red", "whole": "The oars are red.", "parent": 7, "relation": "rival", "candidates": []}, {"id": 9, "kind": "motion", "text": "The oars are blue.", "draft": null, "title": "Blue", "whole": "The oars are blue.", "parent": 7, "relation": "rival", "candidates": []}]'),
	(2, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2027-01-02 07:52:08.98924+00', '2027-01-02 07:52:09.519188+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 7, "represented": 0}', '{"format":"plenum-minutes-4","edition":3,"version":1,"previous":null,"key":null,"meeting":{"id":2,"name":"Boat","scheduled":"2027-01-02T08:52:00+01:00","timezone":"Europe/Paris"},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"long":{"text":"","terms":{"names":"shown","preset":null,"isFinal":false,"turnout":null,"holdDays":7,"majority":null,"showsTotals":false,"endsWhenDecided":false},"until":"2027-01-02T08:52:11+01:00","voted":{"members":5,"onPaper":1},"closed":"2027-01-02T08:52:11+01:00","ending":"time","incidents":[{"at":"2027-01-02T08:52:10+01:00","by":"Olga","name":"Gus Ek","type":"struck","vote":"none","member":7,"reason":"Two years of fees unpaid"},{"at":"2027-01-02T08:52:10+01:00","by":"Olga","item":2,"name":"Rae","type":"withdrew","answer":2,"reason":"She is in hospital","revote":"freely","question":"Captain"},{"at":"2027-01-02T08:52:10+01:00","by":"Olga","text":"Ed is ill, so ring Cy.","type":"notice"},{"at":"2027-01-02T08:52:11+01:00","by":"Olga","name":"Fay Gill","type":"paper","member":6,"receivedOn":"2027-01-02"},{"at":"2027-01-02T08:52:11+01:00","type":"counted","until":"2027-01-09T08:52:11+01:00"},{"at":"2027-01-02T08:52:12+01:00","by":"Olga","item":2,"lots":[],"name":"Pia","tied":[],"type":"passedOver","cause":"declined","isHeld":true,"reason":"She is getting divorced","question":"Captain","successors":["Quin"]},{"at":"2027-01-02T08:52:12+01:00","by":"Olga","type":"announced"}]},"links":[{"at":"2027-01-02T08:52:10+01:00","action":"exported","member":null,"organiser":"Olga"}],"opened":"2027-01-02T08:52:09+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":null,"source":"","version":1,"mandates":{"until":"end","allowed":false,"presence":"suspends","perHolder":1},"firstCall":null,"majorities":{"ordinary":{"tie":"fails","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"secretVotes":true,"latecomersVote":true},"opening":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":7,"represented":0},"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"entitled":6,"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"","label":"1","moved":null,"mover":"","notes":"","state":"done","title":"Buy a boat?","parent":null,"isProposal":false},{"id":2,"kind":"election","text":"","label":"2","moved":null,"mover":"","notes":"","state":"done","title":"Captain","parent":null,"isProposal":false}],"rollChanges":[{"id":7,"name":"Gus Ek","isEntitled":false,"reason":"Two years of fees unpaid","at":"2027-01-02T08:52:10+01:00"}],"attendance":[],"mandates":[],"polls":[{"id":4,"question":"Buy a boat?","answers":["Yes","No","Abstain"],"ending":"time","opened":"2027-01-02T08:52:09+01:00","closes":"2027-01-02T08:52:11+01:00","ended":"2027-01-02T08:52:11+01:00","voters":5,"present":6,"by":{"id":1,"name":"Ada Berg"},"tally":[3,2,0],"item":1,"votes":[{"id":1,"name":"Ada Berg","answer":0,"by":null},{"id":2,"name":"Bo Lind","answer":0,"by":null},{"id":6,"name":"Fay Gill","answer":0,"by":null},{"id":3,"name":"Cy Holm","answer":1,"by":null},{"id":4,"name":"Di Nash","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"fails","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":6,"represented":0},"outcome":{"no":2,"of":5,"yes":3,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[3,2,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":1,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null}],"standing":{"roll":{"size":6,"hash":"514743c89e686d112d6744438d210a9461941763bd47479e6116c13901e0d958"},"proxies":[],"text":""},"superseded":[],"ballots":null},{"id":5,"question":"Captain","answers":["Pia","Quin","Rae"],"ending":"time","opened":"2027-01-02T08:52:09+01:00","closes":"2027-01-02T08:52:11+01:00","ended":"2027-01-02T08:52:11+01:00","voters":5,"present":6,"by":{"id":1,"name":"Ada Berg"},"tally":[5,3,0],"item":2,"votes":[{"id":1,"name":"Ada Berg","answer":[1,1,0],"by":null},{"id":2,"name":"Bo Lind","answer":[1,1,0],"by":null},{"id":3,"name":"Cy Holm","answer":[1,0,0],"by":null},{"id":4,"name":"Di Nash","answer":[1,0,0],"by":null},{"id":6,"name":"Fay Gill","answer":[1,1,0],"by":null}],"decision":{"number":2,"kind":"election","mode":"hidden","roles":null,"majority":null,"census":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":6,"represented":0},"outcome":{"no":0,"of":5,"yes":5,"base":null,"need":null,"tied":false,"blank":0,"tally":[5,3,0],"needed":0,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"election":{"drawn":[],"counts":[{"no":0,"of":5,"yes":5,"needed":1},{"no":0,"of":5,"yes":3,"needed":1},{"no":0,"of":5,"yes":0,"needed":1}],"runOff":[],"elected":[0]},"electors":6,"notVoted":1,"tiebreak":null},"election":{"seats":1,"method":"approval","withdrawn":[2]},"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null}],"standing":{"roll":{"size":6,"hash":"514743c89e686d112d6744438d210a9461941763bd47479e6116c13901e0d958"},"proxies":[],"text":""},"superseded":[],"ballots":null}],"seals":[{"line":83,"hash":"412813af12b230eb1bb36e7f430f1935a3b62201796c25df5eb8f73d74b73ccb","isChanged":false},{"line":85,"hash":"560664d92beb32e47e2ae2ab6dc3da065e4eac831ae9e416e9291041d210694c","isChanged":false}],"chairs":["Ada Berg"],"acts":[{"at":"2027-01-02T08:52:10+01:00","by":"Olga","byId":-10,"reason":"Two years of fees unpaid","kind":"taken","member":7,"name":"Gus Ek","before":"1","after":null,"incident":0,"boxedAt":[4],"toldAt":[5]},{"items":[2],"at":"2027-01-02T08:52:10+01:00","by":"Olga","byId":-10,"reason":"She is in hospital","kind":"candidates","incident":1,"boxedAt":[5]},{"at":"2027-01-02T08:52:11+01:00","by":"Olga","byId":-10,"kind":"paper","member":6,"name":"Fay Gill","incident":3,"toldAt":[4,5]}]}', 0, '[{"id": 1, "kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Buy a boat?"}, "title": "Buy a boat?", "whole": "Buy a boat?", "parent": null, "candidates": []}, {"id": 2, "kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Pia", "Quin", "Rae"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "approval"}, "majority": null, "question": "Captain"}, "title": "Captain", "whole": "Captain", "parent": null, "candidates": []}]'),
	(4, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}', -2000000010, '2027-01-02 07:52:18.131515+00', '2027-01-02 07:52:18.897517+00', true, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', '{"format":"plenum-minutes-6","edition":3,"version":1,"previous":null,"key":null,"meeting":{"id":4,"name":"Assembly","scheduled":"2099-03-14T20:00:00+01:00","timezone":"Europe/Paris"},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"standings":{"votes":[{"poll":9,"purpose":"clause","items":[2],"whole":"failed"},{"poll":10,"purpose":"clause","items":[3],"whole":"failed"},{"poll":11,"purpose":"motion","items":[1]},{"poll":12,"purpose":"amendment","items":[15]},{"poll":13,"purpose":"motion","items":[4]},{"poll":14,"purpose":"choice","items":[6,7]},{"poll":15,"purpose":"motion","items":[8]},{"poll":16,"purpose":"motion","items":[9],"replacedBy":17},{"poll":17,"purpose":"motion","items":[9]},{"poll":19,"purpose":"motion","items":[12]},{"poll":20,"purpose":"motion","items":[14]}],"undecided":[]},"taken":[2,3,1,4,15,5,8,9,10,12,14],"incidents":[{"at":"2027-01-02T08:52:19+01:00","by":"Olga","type":"putDiffers","what":"majority","after":"more than 1/2","before":"at least 2/3","number":1},{"at":"2027-01-02T08:52:19+01:00","by":"Olga","type":"putDiffers","what":"majority","after":"more than 1/2","before":"at least 2/3","number":2}],"timedNotes":[{"id":1,"item":4,"text":"After this vote there was a recess.","at":"2027-01-02T08:52:20+01:00","by":"Olga","afterItem":4,"afterPoll":13}],"links":[{"at":"2027-01-02T08:52:18+01:00","action":"exported","member":null,"organiser":"Olga"}],"opened":"2027-01-02T08:52:18+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":null,"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"latecomersVote":true},"opening":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"entitled":7,"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"The statutes are replaced.","label":"1","moved":null,"mover":"","notes":"","state":"done","title":"Statutes","parent":null,"isProposal":false},{"id":2,"kind":"motion","text":"Members pay yearly.","label":"1.1","moved":null,"mover":"","notes":"","state":"done","title":"Clause 1","parent":1,"isProposal":false},{"id":3,"kind":"motion","text":"The board has five seats.","label":"1.2","moved":null,"mover":"","notes":"","state":"done","title":"Clause 2","parent":1,"isProposal":false},{"id":4,"kind":"motion","text":"Up to 1,500 euros are spent on a party.","label":"2","moved":"Up to 2,000 euros are spent on a party.","mover":"","notes":"","state":"done","title":"Party","parent":null,"isProposal":false},{"id":15,"kind":"amendment","text":"Up to 1,500 euros are spent on a party.","label":"2.1","moved":null,"mover":"Cy","notes":"","state":"done","title":"Less","parent":4,"original":"Up to 2,000 euros are spent on a party.","isProposal":false},{"id":5,"kind":"report","text":"","label":"3","moved":null,"mover":"","notes":"","state":"done","title":"Name","parent":null,"isProposal":false},{"id":6,"kind":"motion","text":"We are a club.","label":"3.1","moved":null,"mover":"","notes":"","state":"done","title":"Club","parent":5,"isProposal":false},{"id":7,"kind":"motion","text":"We are a society.","label":"3.2","moved":null,"mover":"","notes":"","state":"done","title":"Society","parent":5,"isProposal":false},{"id":8,"kind":"motion","text":"The application is refused.","label":"4","moved":null,"mover":"","notes":"","state":"done","title":"Membership application of Kim Lark","parent":null,"isProposal":false},{"id":9,"kind":"motion","text":"The gate is locked at night.","label":"5","moved":null,"mover":"","notes":"","state":"done","title":"Gate","parent":null,"isProposal":false},{"id":10,"kind":"motion","text":"Hens are allowed.","label":"6","moved":null,"mover":"","notes":"","state":"done","title":"Hens","parent":null,"isProposal":false},{"id":11,"kind":"report","text":"","label":"7","moved":null,"mover":"","notes":"","state":"done","title":"Juniors","parent":null,"isProposal":false},{"id":12,"kind":"motion","text":"The juniors get 300 euros.","label":"7.1","moved":null,"mover":"","notes":"","state":"done","title":"Budget","parent":11,"isProposal":false},{"id":13,"kind":"report","text":"","label":"8","moved":null,"mover":"","notes":"","state":"done","title":"Seniors","parent":null,"isProposal":false},{"id":14,"kind":"motion","text":"The seniors get 900 euros.","label":"8.1","moved":null,"mover":"","notes":"","state":"done","title":"Budget","parent":13,"isProposal":false}],"rollChanges":[],"attendance":[{"id":1,"name":"Ada Berg","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:52:18+01:00","hall":"paper","went":null}]},{"id":2,"name":"Bo Lind","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:52:18+01:00","hall":"paper","went":null}]},{"id":3,"name":"Cy Holm","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:52:18+01:00","hall":"paper","went":null}]},{"id":4,"name":"Di Nash","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:52:18+01:00","hall":"paper","went":null}]},{"id":5,"name":"Ed Olsen","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:52:18+01:00","hall":"paper","went":null}]},{"id":6,"name":"Fay Gill","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:52:18+01:00","hall":"paper","went":null}]},{"id":7,"name":"Gus Ek","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:52:18+01:00","hall":"paper","went":null}]}],"mandates":[],"polls":[{"id":9,"question":"Clause 1","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-02T08:52:19+01:00","closes":"2027-01-02T08:57:19+01:00","ended":"2027-01-02T08:52:19+01:00","voters":7,"present":7,"by":{"id":-2000000010,"name":"Olga"},"tally":[6,1,0],"item":2,"votes":[],"decision":{"number":1,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":1,"of":7,"yes":6,"base":"decided","hall":{"cast":7,"blank":0,"tally":[6,1,0],"voters":7},"need":[1,2],"tied":false,"blank":0,"tally":[6,1,0],"needed":4,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":7,"notVoted":0,"tiebreak":null},"manner":"hands","text":"Members pay yearly.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"Members pay yearly."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[6,1,0],"papers":7},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":10,"question":"Clause 2","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-02T08:52:19+01:00","closes":"2027-01-02T08:57:19+01:00","ended":"2027-01-02T08:52:19+01:00","voters":7,"present":7,"by":{"id":-2000000010,"name":"Olga"},"tally":[5,2,0],"item":3,"votes":[],"decision":{"number":2,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":2,"of":7,"yes":5,"base":"decided","hall":{"cast":7,"blank":0,"tally":[5,2,0],"voters":7},"need":[1,2],"tied":false,"blank":0,"tally":[5,2,0],"needed":4,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":7,"notVoted":0,"tiebreak":null},"manner":"hands","text":"The board has five seats.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The board has five seats."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[5,2,0],"papers":7},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":11,"question":"Statutes","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-02T08:52:19+01:00","closes":"2027-01-02T08:57:19+01:00","ended":"2027-01-02T08:52:19+01:00","voters":7,"present":7,"by":{"id":-2000000010,"name":"Olga"},"tally":[4,3,0],"item":1,"votes":[],"decision":{"number":3,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true},"census":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":3,"of":7,"yes":4,"base":"decided","hall":{"cast":7,"blank":0,"tally":[4,3,0],"voters":7},"need":[2,3],"tied":false,"blank":0,"tally":[4,3,0],"needed":5,"winner":null,"abstain":0,"atLeast":true,"carried":false,"minimum":null,"electors":7,"notVoted":0,"tiebreak":null},"manner":"hands","text":"The statutes are replaced.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The statutes are replaced."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[4,3,0],"papers":7},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":12,"question":"Less","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-02T08:52:19+01:00","closes":"2027-01-02T08:57:19+01:00","ended":"2027-01-02T08:52:19+01:00","voters":7,"present":7,"by":{"id":-2000000010,"name":"Olga"},"tally":[5,1,1],"item":15,"votes":[],"decision":{"number":4,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":1,"of":6,"yes":5,"base":"decided","hall":{"cast":7,"blank":0,"tally":[5,1,1],"voters":7},"need":[1,2],"tied":false,"blank":0,"tally":[5,1,1],"needed":4,"winner":null,"abstain":1,"atLeast":false,"carried":true,"minimum":null,"electors":7,"notVoted":0,"tiebreak":null},"manner":"hands","text":"Up to 1,500 euros are spent on a party.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"Up to 1,500 euros are spent on a party."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[5,1,1],"papers":7},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":13,"question":"Party","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-02T08:52:19+01:00","closes":"2027-01-02T08:57:19+01:00","ended":"2027-01-02T08:52:20+01:00","voters":7,"present":7,"by":{"id":-2000000010,"name":"Olga"},"tally":[6,1,0],"item":4,"votes":[],"decision":{"number":5,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":1,"of":7,"yes":6,"base":"decided","hall":{"cast":7,"blank":0,"tally":[6,1,0],"voters":7},"need":[1,2],"tied":false,"blank":0,"tally":[6,1,0],"needed":4,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":7,"notVoted":0,"tiebreak":null},"manner":"hands","text":"Up to 1,500 euros are spent on a party.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"Up to 1,500 euros are spent on a party."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[6,1,0],"papers":7},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":14,"question":"Name","answers":["Club","Society"],"ending":"voted","opened":"2027-01-02T08:52:20+01:00","closes":"2027-01-02T08:57:20+01:00","ended":"2027-01-02T08:52:20+01:00","voters":7,"present":7,"by":{"id":-2000000010,"name":"Olga"},"tally":[2,5],"item":5,"votes":[],"decision":{"number":6,"kind":"choice","mode":"hidden","roles":null,"majority":null,"census":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":2,"of":7,"yes":5,"base":null,"hall":{"cast":7,"blank":0,"tally":[2,5],"voters":7},"need":null,"tied":false,"blank":0,"tally":[2,5],"needed":5,"winner":1,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":7,"notVoted":0,"tiebreak":null},"manner":"hands","wordings":["We are a club.","We are a society."],"items":[6,7],"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":""},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[2,5],"papers":7},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":15,"question":"Membership application of Kim Lark","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-02T08:52:20+01:00","closes":"2027-01-02T08:57:20+01:00","ended":"2027-01-02T08:52:20+01:00","voters":0,"present":7,"by":{"id":-2000000010,"name":"Olga"},"tally":[null,null,null],"item":8,"votes":[],"decision":{"number":7,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":0,"of":0,"yes":0,"base":null,"need":null,"tied":false,"blank":0,"tally":[null,null,null],"needed":0,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"declared":{"words":"unanimously","result":"carried"},"electors":7,"notVoted":0,"tiebreak":null},"manner":"declared","text":"The application is refused.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The application is refused."},"superseded":[],"ballots":null},{"id":16,"question":"Gate","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-02T08:52:20+01:00","closes":"2027-01-02T08:57:20+01:00","ended":"2027-01-02T08:52:20+01:00","voters":7,"present":7,"by":{"id":-2000000010,"name":"Olga"},"tally":[3,4,0],"item":9,"votes":[],"decision":{"number":8,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":4,"of":7,"yes":3,"base":"decided","hall":{"cast":7,"blank":0,"tally":[3,4,0],"voters":7},"need":[1,2],"tied":false,"blank":0,"tally":[3,4,0],"needed":4,"winner":null,"abstain":0,"atLeast":false,"carried":false,"minimum":null,"electors":7,"notVoted":0,"tiebreak":null},"manner":"hands","text":"The gate is locked at night.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The gate is locked at night."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[3,4,0],"papers":7},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":17,"question":"Gate, once more","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-02T08:52:20+01:00","closes":"2027-01-02T08:57:20+01:00","ended":"2027-01-02T08:52:21+01:00","voters":7,"present":7,"by":{"id":-2000000010,"name":"Olga"},"tally":[5,2,0],"item":9,"votes":[],"decision":{"number":9,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":2,"of":7,"yes":5,"base":"decided","hall":{"cast":7,"blank":0,"tally":[5,2,0],"voters":7},"need":[1,2],"tied":false,"blank":0,"tally":[5,2,0],"needed":4,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":7,"notVoted":0,"tiebreak":null},"manner":"hands","text":"The gate is locked at night.","repeats":16,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The gate is locked at night."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[5,2,0],"papers":7},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":18,"question":"Hens","answers":["Yes","No","Abstain"],"ending":"aborted","opened":"2027-01-02T08:52:21+01:00","closes":"2027-01-02T08:57:21+01:00","ended":"2027-01-02T08:52:21+01:00","voters":0,"present":7,"by":{"id":-2000000010,"name":"Olga"},"tally":null,"item":10,"votes":null,"decision":{"number":10,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"outcome":null,"manner":"hands","text":"Hens are allowed.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"Hens are allowed."},"superseded":[],"ballots":null},{"id":19,"question":"Budget","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-02T08:52:21+01:00","closes":"2027-01-02T08:57:21+01:00","ended":"2027-01-02T08:52:21+01:00","voters":0,"present":7,"by":{"id":-2000000010,"name":"Olga"},"tally":[null,null,null],"item":12,"votes":[],"decision":{"number":11,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":0,"of":0,"yes":0,"base":null,"need":null,"tied":false,"blank":0,"tally":[null,null,null],"needed":0,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"declared":{"result":"carried"},"electors":7,"notVoted":0,"tiebreak":null},"manner":"declared","text":"The juniors get 300 euros.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The juniors get 300 euros."},"superseded":[],"ballots":null},{"id":20,"question":"Budget","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-02T08:52:21+01:00","closes":"2027-01-02T08:57:21+01:00","ended":"2027-01-02T08:52:21+01:00","voters":0,"present":7,"by":{"id":-2000000010,"name":"Olga"},"tally":[null,null,null],"item":14,"votes":[],"decision":{"number":12,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":7,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":0,"of":0,"yes":0,"base":null,"need":null,"tied":false,"blank":0,"tally":[null,null,null],"needed":0,"winner":null,"abstain":0,"atLeast":false,"carried":false,"minimum":null,"declared":{"result":"rejected"},"electors":7,"notVoted":0,"tiebreak":null},"manner":"declared","text":"The seniors get 900 euros.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"The seniors get 900 euros."},"superseded":[],"ballots":null}],"seals":[{"line":163,"hash":"3532e745f9a38566d2e0baa5ee1ea8e68cc89aabeb1f4bb04c9b0b39f085f827","isChanged":false},{"line":164,"hash":"4f89f62bb2c96acf75fcf3881b3d8184a29f63c4469c36137651479544bc3c09","isChanged":false},{"line":181,"hash":"e99413ccca52bdd49e39a867fdc8f5eebacb3861d03dd65540c603e1b3d6d47a","isChanged":false},{"line":196,"hash":"90896c0b59af05ee3a0efac54cd3be0ffd3ee7c61776c71448046b2a1ae2a79c","isChanged":false},{"line":211,"hash":"3f3126a7cbd661de70ceacb25fb75e7e6e081c18889fb73b8504e89040bf39e2","isChanged":false},{"line":227,"hash":"22774d3d07be3750032e139fd31628d333ee47e7d59252b448fd9961b8408df9","isChanged":false},{"line":243,"hash":"7e041b65fa797852bf43c1dc5157b98efdc19169afaecee911cb8fbc047a7ff1","isChanged":false},{"line":260,"hash":"7a6a9b00370255f9ee70bcb5c281c18a9a9b1134807f71c792f602d4f59e43db","isChanged":false},{"line":271,"hash":"dae3f15e59fcb2a3fd79d5fb7f251e1956cc87763b56c1a15742e019d45b2699","isChanged":false},{"line":286,"hash":"9cc62f31d52f9af32c03dd1f784a22774f3b2a5a61c847193efe4c526e47ab82","isChanged":false},{"line":300,"hash":"15157c2790ba98f79a1aa5653056f099afb4b852d520b41b229f306076ee990b","isChanged":false},{"line":318,"hash":"1213eb91f98991394a1690d86aea1a70c8b9fad00bd3d567dd799cb2c55c06c9","isChanged":false}],"chairs":["Ada Berg"],"clerks":["Olga"],"acts":[{"duringPoll":9,"polls":[9],"at":"2027-01-02T08:52:19+01:00","by":"Olga","kind":"terms","incident":0,"boxedAt":[9]},{"afterPoll":9,"duringPoll":10,"polls":[10],"at":"2027-01-02T08:52:19+01:00","by":"Olga","kind":"terms","incident":1,"boxedAt":[10]},{"kind":"reversed","by":"Olga","byId":-2000000010,"at":"2027-01-02T08:52:20+01:00","former":16,"polls":[17],"boxedAt":[17]},{"by":"Olga","byId":-2000000010,"kind":"stoppedUnseen","former":18,"at":"2027-01-02T08:52:21+01:00","polls":[18]}]}', 0, '[{"id": 1, "kind": "motion", "text": "The statutes are replaced.", "draft": null, "title": "Statutes", "whole": "The statutes are replaced.\nMembers pay yearly.\nThe board has five seats.", "parent": null, "candidates": []}, {"id": 2, "kind": "motion", "text": "Members pay yearly.", "draft": null, "title": "Clause 1", "whole": "Members pay yearly.", "parent": 1, "candidates": []}, {"id": 3, "kind": "motion", "text": "The board has five seats.", "draft": null, "title": "Clause 2", "whole": "The board has five seats.", "parent": 1, "candidates": []}, {"id": 4, "kind": "motion", "text": "Up to 2,000 euros are spent on a party.", "draft": null, "title": "Party", "whole": "Up to 2,000 euros are spent on a party.", "parent": null, "candidates": []}, {"id": 5, "kind": "report", "text": "", "draft": null, "title": "Name", "whole": "Name", "parent": null, "candidates": []}, {"id": 6, "kind": "motion", "text": "We are a club.", "draft": null, "title": "Club", "whole": "We are a club.", "parent": 5, "candidates": []}, {"id": 7, "kind": "motion", "text": "We are a society.", "draft": null, "title": "Society", "whole": "We are a society.", "parent": 5, "candidates": []}, {"id": 8, "kind": "motion", "text": "The application is refused.", "draft": null, "title": "Membership application of Kim Lark", "whole": "The application is refused.", "parent": null, "candidates": []}, {"id": 9, "kind": "motion", "text": "The gate is locked at night.", "draft": null, "title": "Gate", "whole": "The gate is locked at night.", "parent": null, "candidates": []}, {"id": 10, "kind": "motion", "text": "Hens are allowed.", "draft": null, "title": "Hens", "whole": "Hens are allowed.", "parent": null, "candidates": []}, {"id": 11, "kind": "report", "text": "", "draft": null, "title": "Juniors", "whole": "Juniors", "parent": null, "candidates": []}, {"id": 12, "kind": "motion", "text": "The juniors get 300 euros.", "draft": null, "title": "Budget", "whole": "The juniors get 300 euros.", "parent": 11, "candidates": []}, {"id": 13, "kind": "report", "text": "", "draft": null, "title": "Seniors", "whole": "Seniors", "parent": null, "candidates": []}, {"id": 14, "kind": "motion", "text": "The seniors get 900 euros.", "draft": null, "title": "Budget", "whole": "The seniors get 900 euros.", "parent": 13, "candidates": []}]'),
	(6, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}', -2000000010, '2027-01-02 07:52:32.246062+00', '2027-01-02 07:52:32.716768+00', true, '{"call": 1, "needed": 0, "present": 5, "quorate": true, "entitled": 7, "represented": 0}', '{"format":"plenum-minutes-2","edition":3,"version":1,"previous":null,"key":null,"meeting":{"id":6,"name":"Stores","scheduled":"2099-03-14T20:00:00+01:00","timezone":"Europe/Paris"},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"standings":{"votes":[{"poll":28,"purpose":"motion","items":[1]},{"poll":29,"purpose":"motion","items":[2]}],"undecided":[]},"links":[{"at":"2027-01-02T08:52:32+01:00","action":"exported","member":null,"organiser":"Olga"}],"opened":"2027-01-02T08:52:32+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":null,"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"latecomersVote":true},"opening":{"call":1,"needed":0,"present":5,"quorate":true,"entitled":7,"represented":0},"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"entitled":7,"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"","label":"1","moved":null,"mover":"","notes":"","state":"done","title":"We buy rope for £30","parent":null,"isProposal":false},{"id":2,"kind":"motion","text":"We buy two buoys.","label":"2","moved":null,"mover":"","notes":"","state":"done","title":"Buoys","parent":null,"background":"The old ones leak.","isProposal":false}],"rollChanges":[],"attendance":[{"id":1,"name":"Ada Berg","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:52:32+01:00","hall":"paper","went":null}]},{"id":2,"name":"Bo Lind","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:52:32+01:00","hall":"paper","went":null}]},{"id":3,"name":"Cy Holm","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:52:32+01:00","hall":"paper","went":null}]},{"id":4,"name":"Di Nash","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:52:32+01:00","hall":"paper","went":null}]},{"id":5,"name":"Ed Olsen","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:52:32+01:00","hall":"paper","went":null}]}],"mandates":[],"polls":[{"id":28,"question":"We buy rope for £30","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-02T08:52:32+01:00","closes":"2027-01-02T08:57:32+01:00","ended":"2027-01-02T08:52:33+01:00","voters":5,"present":5,"by":{"id":-2000000010,"name":"Olga"},"tally":[4,1,0],"item":1,"votes":[],"decision":{"number":1,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":5,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":1,"of":5,"yes":4,"base":"decided","hall":{"cast":5,"blank":0,"tally":[4,1,0],"voters":5},"need":[1,2],"tied":false,"blank":0,"tally":[4,1,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":5,"notVoted":0,"tiebreak":null},"manner":"hands","purpose":"motion","subjects":[{"id":1,"title":"We buy rope for £30","headings":[]}],"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":""},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[4,1,0],"papers":5},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null},{"id":29,"question":"Buoys","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-02T08:52:33+01:00","closes":"2027-01-02T08:57:33+01:00","ended":"2027-01-02T08:52:33+01:00","voters":5,"present":5,"by":{"id":-2000000010,"name":"Olga"},"tally":[4,1,0],"item":2,"votes":[],"decision":{"number":2,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":5,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":1,"of":5,"yes":4,"base":"decided","hall":{"cast":5,"blank":0,"tally":[4,1,0],"voters":5},"need":[1,2],"tied":false,"blank":0,"tally":[4,1,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":5,"notVoted":0,"tiebreak":null},"manner":"hands","purpose":"motion","subjects":[{"id":2,"title":"Buoys","headings":[]}],"text":"We buy two buoys.","repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":"We buy two buoys."},"superseded":[],"hall":{"voters":[],"totals":{"blank":0,"tally":[4,1,0],"papers":5},"enteredBy":"Olga","confirmedBy":"Olga"},"ballots":null}],"seals":[{"line":470,"hash":"c3b155dccea1b9a79cc0873d722ea4de9dc8a37b5c90d663c537f5caf280fa83","isChanged":false},{"line":471,"hash":"293c24947a07e03661b1e56f7254517a3b79b58c184ced5cd60ed58953ee1f29","isChanged":false},{"line":488,"hash":"2a9c693b53ce08ee15ceae8f8654e935c97173e547f107bf4cda96c787838fb2","isChanged":false},{"line":504,"hash":"b8490b2621628bfb5f61dc60ed82cbc54f889456860e5d3af681adafbee9fc0a","isChanged":false}],"chairs":["Ada Berg"],"clerks":["Olga"],"acts":[]}', 0, '[{"id": 1, "kind": "motion", "text": "", "draft": null, "title": "We buy rope for £30", "whole": "We buy rope for £30", "parent": null, "candidates": []}, {"id": 2, "kind": "motion", "text": "We buy two buoys.", "draft": null, "title": "Buoys", "whole": "We buy two buoys.", "parent": null, "candidates": []}]'),
	(3, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2027-01-02 07:52:14.425354+00', '2027-01-02 07:52:14.842529+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 7, "represented": 0}', '{"format":"plenum-minutes-5","edition":3,"version":1,"previous":null,"key":null,"meeting":{"id":3,"name":"Shed","scheduled":"2027-01-02T08:52:00+01:00","timezone":"Europe/Paris"},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"long":{"text":"","terms":{"names":"shown","preset":null,"isFinal":false,"turnout":null,"majority":null,"oneOffice":true,"showsTotals":false,"endsWhenDecided":false},"until":"2027-01-02T08:52:15+01:00","voted":{"members":3,"onPaper":1},"closed":"2027-01-02T08:52:15+01:00","ending":"time","incidents":[{"at":"2027-01-02T08:52:15+01:00","by":"Olga","name":"Fay Gill","type":"paper","member":6,"receivedOn":"2027-01-02"},{"at":"2027-01-02T08:52:15+01:00","by":"Plenum","item":3,"lots":[],"name":"Pia","tied":[],"type":"passedOver","cause":"otherOffice","isHeld":true,"office":"Warden","reason":"","question":"Cox","successors":["Rae"]}]},"circumstances":{"touched":{"named":[]},"uninvited":4},"opened":"2027-01-02T08:52:14+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":null,"source":"","version":1,"mandates":{"until":"end","allowed":false,"presence":"suspends","perHolder":1},"firstCall":null,"majorities":{"ordinary":{"tie":"fails","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"secretVotes":true,"latecomersVote":true},"opening":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":7,"represented":0},"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"entitled":7,"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"","label":"1","moved":null,"mover":"","notes":"","state":"done","title":"Paint the shed?","parent":null,"isProposal":false},{"id":2,"kind":"election","text":"","label":"2","moved":null,"mover":"","notes":"","state":"done","title":"Warden","parent":null,"isProposal":false},{"id":3,"kind":"election","text":"","label":"3","moved":null,"mover":"","notes":"","state":"done","title":"Cox","parent":null,"isProposal":false}],"rollChanges":[],"attendance":[],"mandates":[],"polls":[{"id":6,"question":"Paint the shed?","answers":["Yes","No","Abstain"],"ending":"time","opened":"2027-01-02T08:52:14+01:00","closes":"2027-01-02T08:52:15+01:00","ended":"2027-01-02T08:52:15+01:00","voters":3,"present":7,"by":{"id":1,"name":"Ada Berg"},"tally":[2,1,0],"item":1,"votes":[{"id":1,"name":"Ada Berg","answer":0,"by":null},{"id":6,"name":"Fay Gill","answer":0,"by":null},{"id":2,"name":"Bo Lind","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"fails","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":1,"of":3,"yes":2,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[2,1,0],"needed":2,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":7,"notVoted":4,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":""},"superseded":[],"ballots":null},{"id":7,"question":"Warden","answers":["Pia","Quin"],"ending":"time","opened":"2027-01-02T08:52:14+01:00","closes":"2027-01-02T08:52:15+01:00","ended":"2027-01-02T08:52:15+01:00","voters":3,"present":7,"by":{"id":1,"name":"Ada Berg"},"tally":[3,0],"item":2,"votes":[{"id":1,"name":"Ada Berg","answer":[1,0],"by":null},{"id":2,"name":"Bo Lind","answer":[1,0],"by":null},{"id":6,"name":"Fay Gill","answer":[1,0],"by":null}],"decision":{"number":2,"kind":"election","mode":"hidden","roles":null,"majority":null,"census":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":0,"of":3,"yes":3,"base":null,"need":null,"tied":false,"blank":0,"tally":[3,0],"needed":0,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"election":{"drawn":[],"counts":[{"no":0,"of":3,"yes":3,"needed":1},{"no":0,"of":3,"yes":0,"needed":1}],"runOff":[],"elected":[0]},"electors":7,"notVoted":4,"tiebreak":null},"election":{"seats":1,"method":"limited"},"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":""},"superseded":[],"ballots":null},{"id":8,"question":"Cox","answers":["Pia","Rae"],"ending":"time","opened":"2027-01-02T08:52:14+01:00","closes":"2027-01-02T08:52:15+01:00","ended":"2027-01-02T08:52:15+01:00","voters":3,"present":7,"by":{"id":1,"name":"Ada Berg"},"tally":[3,2],"item":3,"votes":[{"id":1,"name":"Ada Berg","answer":[1,1],"by":null},{"id":2,"name":"Bo Lind","answer":[1,1],"by":null},{"id":6,"name":"Fay Gill","answer":[1,0],"by":null}],"decision":{"number":3,"kind":"election","mode":"hidden","roles":null,"majority":null,"census":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":7,"represented":0},"outcome":{"no":0,"of":3,"yes":3,"base":null,"need":null,"tied":false,"blank":0,"tally":[3,2],"needed":0,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"election":{"drawn":[],"counts":[{"no":0,"of":3,"yes":3,"needed":1},{"no":0,"of":3,"yes":2,"needed":1}],"runOff":[],"elected":[0]},"electors":7,"notVoted":4,"tiebreak":null},"election":{"seats":1,"method":"approval"},"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Berg","holder":null},{"id":2,"name":"Bo Lind","holder":null},{"id":3,"name":"Cy Holm","holder":null},{"id":4,"name":"Di Nash","holder":null},{"id":5,"name":"Ed Olsen","holder":null},{"id":6,"name":"Fay Gill","holder":null},{"id":7,"name":"Gus Ek","holder":null}],"standing":{"roll":{"size":7,"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998"},"proxies":[],"text":""},"superseded":[],"ballots":null}],"seals":[{"line":116,"hash":"09855470f5dd17285b90efe4375b54fc0e31f64e6bbd5f43e439b7d1d823a019","isChanged":false},{"line":118,"hash":"1cf7e76d691bb9396681225fbafd56c27a6bb73aed6cb2c348565e9c4419208f","isChanged":false}],"chairs":["Ada Berg"],"acts":[{"kind":"noneInvited","boxedAt":[6,7,8]},{"at":"2027-01-02T08:52:15+01:00","by":"Olga","byId":-10,"kind":"paper","member":6,"name":"Fay Gill","incident":0,"toldAt":[6,8]}]}', 0, '[{"id": 1, "kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Paint the shed?"}, "title": "Paint the shed?", "whole": "Paint the shed?", "parent": null, "candidates": []}, {"id": 2, "kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Pia", "Quin"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "limited"}, "majority": null, "question": "Warden"}, "title": "Warden", "whole": "Warden", "parent": null, "candidates": []}, {"id": 3, "kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Pia", "Rae"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "approval"}, "majority": null, "question": "Cox"}, "title": "Cox", "whole": "Cox", "parent": null, "candidates": []}]');


--
-- Data for Name: association; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.association VALUES
	(true, 'Rowing Club', 'en', 'UTC', 'http://127.0.0.1:22491', '2027-01-02 07:50:23.034792+00', false, '', '', '');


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
	(1, 1, '2027-01-02 07:51:57.835792+00', NULL, '2027-01-02 07:52:00.224651+00', NULL),
	(1, 3, '2027-01-02 07:51:58.159849+00', NULL, '2027-01-02 07:52:00.224651+00', NULL),
	(1, 2, '2027-01-02 07:51:58.159849+00', NULL, '2027-01-02 07:52:00.224651+00', NULL),
	(1, 4, '2027-01-02 07:51:58.159849+00', NULL, '2027-01-02 07:52:00.224651+00', NULL),
	(1, 5, '2027-01-02 07:51:58.159849+00', NULL, '2027-01-02 07:52:00.224651+00', NULL),
	(4, -2000000010, '2027-01-02 07:52:18.068167+00', NULL, '2027-01-02 07:52:18.88589+00', '2027-01-02 07:52:21.609548+00'),
	(5, -2000000010, '2027-01-02 07:52:25.258604+00', NULL, '2027-01-02 07:52:25.98681+00', '2027-01-02 07:52:27.952954+00'),
	(6, -2000000010, '2027-01-02 07:52:32.186577+00', NULL, '2027-01-02 07:52:32.695892+00', '2027-01-02 07:52:33.260771+00');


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
	(4, 1, 'paper', -2000000010, '2027-01-02 07:52:18.665901+00', NULL, NULL, NULL),
	(4, 2, 'paper', -2000000010, '2027-01-02 07:52:18.700166+00', NULL, NULL, NULL),
	(4, 3, 'paper', -2000000010, '2027-01-02 07:52:18.736892+00', NULL, NULL, NULL),
	(4, 4, 'paper', -2000000010, '2027-01-02 07:52:18.771669+00', NULL, NULL, NULL),
	(4, 5, 'paper', -2000000010, '2027-01-02 07:52:18.814306+00', NULL, NULL, NULL),
	(4, 6, 'paper', -2000000010, '2027-01-02 07:52:18.833428+00', NULL, NULL, NULL),
	(4, 7, 'paper', -2000000010, '2027-01-02 07:52:18.86389+00', NULL, NULL, NULL),
	(5, 1, 'paper', -2000000010, '2027-01-02 07:52:25.68371+00', NULL, NULL, NULL),
	(5, 2, 'paper', -2000000010, '2027-01-02 07:52:25.721394+00', NULL, NULL, NULL),
	(5, 3, 'paper', -2000000010, '2027-01-02 07:52:25.763746+00', NULL, NULL, NULL),
	(5, 4, 'paper', -2000000010, '2027-01-02 07:52:25.830474+00', NULL, NULL, NULL),
	(5, 5, 'paper', -2000000010, '2027-01-02 07:52:25.846631+00', NULL, NULL, NULL),
	(5, 6, 'paper', -2000000010, '2027-01-02 07:52:25.891992+00', NULL, NULL, NULL),
	(6, 1, 'paper', -2000000010, '2027-01-02 07:52:32.497537+00', NULL, NULL, NULL),
	(6, 2, 'paper', -2000000010, '2027-01-02 07:52:32.519579+00', NULL, NULL, NULL),
	(6, 3, 'paper', -2000000010, '2027-01-02 07:52:32.558914+00', NULL, NULL, NULL),
	(6, 4, 'paper', -2000000010, '2027-01-02 07:52:32.594707+00', NULL, NULL, NULL),
	(6, 5, 'paper', -2000000010, '2027-01-02 07:52:32.655577+00', NULL, NULL, NULL);


--
-- Data for Name: circumstances; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.circumstances VALUES
	(1, '{"touched": {"named": [{"at": "2027-01-02T08:51:58+01:00", "by": "Ada Berg", "byId": 1, "kind": "proxyEntered", "name": "Fay Gill", "holder": "Ada Berg", "member": 6}, {"at": "2027-01-02T08:51:59+01:00", "by": "Ada Berg", "byId": 1, "kind": "proxyEntered", "name": "Gus Ek", "holder": "Cy Holm", "member": 7}]}}'),
	(2, '{}'),
	(3, '{"touched": {"named": []}, "uninvited": 4}'),
	(4, '{}'),
	(5, '{}'),
	(6, '{}');


--
-- Data for Name: cluster; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.cluster VALUES
	('84dede14-aea3-4792-99ea-d9cfbcbcbc04', '\x32a34767dada41f59b0614ce293d0961b1ae214bb3474333a7d5b2d048afa7c4');


--
-- Data for Name: code_tries; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(1, 1, 'ask-71', '2027-01-02 07:51:58.263567+00'),
	(1, 1, 'ask-72', '2027-01-02 07:51:58.598817+00'),
	(1, 1, 'ask-73', '2027-01-02 07:51:58.67204+00'),
	(1, 1, 'ask-74', '2027-01-02 07:51:58.992319+00'),
	(1, 1, 'ask-75', '2027-01-02 07:51:59.077082+00'),
	(1, 1, 'ask-76', '2027-01-02 07:52:00.224651+00'),
	(1, 1, 'ask-77', '2027-01-02 07:52:00.579891+00'),
	(1, 1, 'ask-78', '2027-01-02 07:52:00.853758+00'),
	(1, 1, 'ask-79', '2027-01-02 07:52:01.260807+00'),
	(1, 3, 'ask-80', '2027-01-02 07:52:01.307945+00'),
	(1, 1, 'ask-81', '2027-01-02 07:52:01.326107+00'),
	(1, 3, 'ask-82', '2027-01-02 07:52:01.347885+00'),
	(1, 2, 'ask-83', '2027-01-02 07:52:01.392948+00'),
	(1, 4, 'ask-84', '2027-01-02 07:52:01.431092+00'),
	(1, 5, 'ask-85', '2027-01-02 07:52:01.475256+00'),
	(1, 1, 'ask-86', '2027-01-02 07:52:01.789755+00'),
	(1, 1, 'ask-87', '2027-01-02 07:52:01.864029+00'),
	(1, 1, 'ask-88', '2027-01-02 07:52:01.951157+00'),
	(1, 1, 'ask-89', '2027-01-02 07:52:02.040515+00'),
	(1, 3, 'ask-90', '2027-01-02 07:52:02.079438+00'),
	(1, 1, 'ask-91', '2027-01-02 07:52:02.140609+00'),
	(1, 3, 'ask-92', '2027-01-02 07:52:02.185466+00'),
	(1, 2, 'ask-93', '2027-01-02 07:52:02.263443+00'),
	(1, 4, 'ask-94', '2027-01-02 07:52:02.315586+00'),
	(1, 5, 'ask-95', '2027-01-02 07:52:02.375666+00'),
	(1, 1, 'ask-96', '2027-01-02 07:52:03.641969+00'),
	(1, 1, 'ask-97', '2027-01-02 07:52:03.694775+00'),
	(1, 1, 'ask-98', '2027-01-02 07:52:03.799428+00'),
	(1, 1, 'ask-99', '2027-01-02 07:52:03.894684+00'),
	(1, 3, 'ask-100', '2027-01-02 07:52:03.912443+00'),
	(1, 1, 'ask-101', '2027-01-02 07:52:03.960029+00'),
	(1, 3, 'ask-102', '2027-01-02 07:52:04.015257+00'),
	(1, 2, 'ask-103', '2027-01-02 07:52:04.031509+00'),
	(1, 1, 'ask-104', '2027-01-02 07:52:04.140652+00'),
	(4, -2000000010, 'ask-105', '2027-01-02 07:52:18.131515+00'),
	(4, -2000000010, 'ask-106', '2027-01-02 07:52:18.232494+00'),
	(4, -2000000010, 'ask-107', '2027-01-02 07:52:18.665901+00'),
	(4, -2000000010, 'ask-108', '2027-01-02 07:52:18.700166+00'),
	(4, -2000000010, 'ask-109', '2027-01-02 07:52:18.736892+00'),
	(4, -2000000010, 'ask-110', '2027-01-02 07:52:18.771669+00'),
	(4, -2000000010, 'ask-111', '2027-01-02 07:52:18.814306+00'),
	(4, -2000000010, 'ask-112', '2027-01-02 07:52:18.833428+00'),
	(4, -2000000010, 'ask-113', '2027-01-02 07:52:18.86389+00'),
	(4, -2000000010, 'ask-114', '2027-01-02 07:52:18.88589+00'),
	(4, -2000000010, 'ask-115', '2027-01-02 07:52:19.127365+00'),
	(4, -2000000010, 'ask-116', '2027-01-02 07:52:19.196121+00'),
	(4, -2000000010, 'ask-117', '2027-01-02 07:52:19.285023+00'),
	(4, -2000000010, 'ask-118', '2027-01-02 07:52:19.320331+00'),
	(4, -2000000010, 'ask-119', '2027-01-02 07:52:19.399384+00'),
	(4, -2000000010, 'ask-120', '2027-01-02 07:52:19.434404+00'),
	(4, -2000000010, 'ask-121', '2027-01-02 07:52:19.478112+00'),
	(4, -2000000010, 'ask-122', '2027-01-02 07:52:19.486831+00'),
	(4, -2000000010, 'ask-123', '2027-01-02 07:52:19.522338+00'),
	(4, -2000000010, 'ask-124', '2027-01-02 07:52:19.541502+00'),
	(4, -2000000010, 'ask-125', '2027-01-02 07:52:19.584418+00'),
	(4, -2000000010, 'ask-126', '2027-01-02 07:52:19.602499+00'),
	(4, -2000000010, 'ask-127', '2027-01-02 07:52:19.636504+00'),
	(4, -2000000010, 'ask-128', '2027-01-02 07:52:19.683382+00'),
	(4, -2000000010, 'ask-129', '2027-01-02 07:52:19.717396+00'),
	(4, -2000000010, 'ask-130', '2027-01-02 07:52:19.75572+00'),
	(4, -2000000010, 'ask-131', '2027-01-02 07:52:19.802564+00'),
	(4, -2000000010, 'ask-132', '2027-01-02 07:52:19.841778+00'),
	(4, -2000000010, 'ask-133', '2027-01-02 07:52:19.920164+00'),
	(4, -2000000010, 'ask-134', '2027-01-02 07:52:19.95107+00'),
	(4, -2000000010, 'ask-135', '2027-01-02 07:52:19.973355+00'),
	(4, -2000000010, 'ask-136', '2027-01-02 07:52:20.020031+00'),
	(4, -2000000010, 'ask-137', '2027-01-02 07:52:20.038859+00'),
	(4, -2000000010, 'ask-138', '2027-01-02 07:52:20.088721+00'),
	(4, -2000000010, 'ask-139', '2027-01-02 07:52:20.129216+00'),
	(4, -2000000010, 'ask-140', '2027-01-02 07:52:20.174926+00'),
	(4, -2000000010, 'ask-141', '2027-01-02 07:52:20.265636+00'),
	(4, -2000000010, 'ask-142', '2027-01-02 07:52:20.304933+00'),
	(4, -2000000010, 'ask-143', '2027-01-02 07:52:20.459221+00'),
	(4, -2000000010, 'ask-144', '2027-01-02 07:52:20.530826+00'),
	(4, -2000000010, 'ask-145', '2027-01-02 07:52:20.705127+00'),
	(4, -2000000010, 'ask-146', '2027-01-02 07:52:20.78162+00'),
	(4, -2000000010, 'ask-147', '2027-01-02 07:52:20.851405+00'),
	(4, -2000000010, 'ask-148', '2027-01-02 07:52:20.880568+00'),
	(4, -2000000010, 'ask-149', '2027-01-02 07:52:20.986713+00'),
	(4, -2000000010, 'ask-150', '2027-01-02 07:52:21.03528+00'),
	(4, -2000000010, 'ask-151', '2027-01-02 07:52:21.052821+00'),
	(4, -2000000010, 'ask-152', '2027-01-02 07:52:21.133226+00'),
	(4, -2000000010, 'ask-153', '2027-01-02 07:52:21.185452+00'),
	(4, -2000000010, 'ask-154', '2027-01-02 07:52:21.219665+00'),
	(4, -2000000010, 'ask-155', '2027-01-02 07:52:21.296946+00'),
	(4, -2000000010, 'ask-156', '2027-01-02 07:52:21.34139+00'),
	(4, -2000000010, 'ask-157', '2027-01-02 07:52:21.457855+00'),
	(4, -2000000010, 'ask-158', '2027-01-02 07:52:21.532823+00'),
	(4, -2000000010, 'ask-159', '2027-01-02 07:52:21.607994+00'),
	(5, -2000000010, 'ask-160', '2027-01-02 07:52:25.37171+00'),
	(5, -2000000010, 'ask-161', '2027-01-02 07:52:25.473076+00'),
	(5, -2000000010, 'ask-162', '2027-01-02 07:52:25.68371+00'),
	(5, -2000000010, 'ask-163', '2027-01-02 07:52:25.721394+00'),
	(5, -2000000010, 'ask-164', '2027-01-02 07:52:25.763746+00'),
	(5, -2000000010, 'ask-165', '2027-01-02 07:52:25.830474+00'),
	(5, -2000000010, 'ask-166', '2027-01-02 07:52:25.846631+00'),
	(5, -2000000010, 'ask-167', '2027-01-02 07:52:25.891992+00'),
	(5, -2000000010, 'ask-168', '2027-01-02 07:52:25.98681+00'),
	(5, -2000000010, 'ask-169', '2027-01-02 07:52:26.292907+00'),
	(5, -2000000010, 'ask-170', '2027-01-02 07:52:26.346726+00'),
	(5, -2000000010, 'ask-171', '2027-01-02 07:52:26.450825+00'),
	(5, -2000000010, 'ask-172', '2027-01-02 07:52:26.466078+00'),
	(5, -2000000010, 'ask-173', '2027-01-02 07:52:26.52746+00'),
	(5, -2000000010, 'ask-174', '2027-01-02 07:52:26.565133+00'),
	(5, -2000000010, 'ask-175', '2027-01-02 07:52:26.606496+00'),
	(5, -2000000010, 'ask-176', '2027-01-02 07:52:26.63974+00'),
	(5, -2000000010, 'ask-177', '2027-01-02 07:52:26.734596+00'),
	(5, -2000000010, 'ask-178', '2027-01-02 07:52:26.795863+00'),
	(5, -2000000010, 'ask-179', '2027-01-02 07:52:26.85931+00'),
	(5, -2000000010, 'ask-180', '2027-01-02 07:52:26.897466+00'),
	(5, -2000000010, 'ask-181', '2027-01-02 07:52:26.996266+00'),
	(5, -2000000010, 'ask-182', '2027-01-02 07:52:27.055254+00'),
	(5, -2000000010, 'ask-183', '2027-01-02 07:52:27.121871+00'),
	(5, -2000000010, 'ask-184', '2027-01-02 07:52:27.143473+00'),
	(5, -2000000010, 'ask-185', '2027-01-02 07:52:27.231909+00'),
	(5, -2000000010, 'ask-186', '2027-01-02 07:52:27.297418+00'),
	(5, -2000000010, 'ask-187', '2027-01-02 07:52:27.332002+00'),
	(5, -2000000010, 'ask-188', '2027-01-02 07:52:27.400872+00'),
	(5, -2000000010, 'ask-189', '2027-01-02 07:52:27.500073+00'),
	(5, -2000000010, 'ask-190', '2027-01-02 07:52:27.544739+00'),
	(5, -2000000010, 'ask-191', '2027-01-02 07:52:27.620952+00'),
	(5, -2000000010, 'ask-192', '2027-01-02 07:52:27.655312+00'),
	(5, -2000000010, 'ask-193', '2027-01-02 07:52:27.713955+00'),
	(5, -2000000010, 'ask-194', '2027-01-02 07:52:27.790553+00'),
	(5, -2000000010, 'ask-195', '2027-01-02 07:52:27.872244+00'),
	(5, -2000000010, 'ask-196', '2027-01-02 07:52:27.891216+00'),
	(5, -2000000010, 'ask-197', '2027-01-02 07:52:27.946499+00'),
	(6, -2000000010, 'ask-198', '2027-01-02 07:52:32.246062+00'),
	(6, -2000000010, 'ask-199', '2027-01-02 07:52:32.323468+00'),
	(6, -2000000010, 'ask-200', '2027-01-02 07:52:32.497537+00'),
	(6, -2000000010, 'ask-201', '2027-01-02 07:52:32.519579+00'),
	(6, -2000000010, 'ask-202', '2027-01-02 07:52:32.558914+00'),
	(6, -2000000010, 'ask-203', '2027-01-02 07:52:32.594707+00'),
	(6, -2000000010, 'ask-204', '2027-01-02 07:52:32.655577+00'),
	(6, -2000000010, 'ask-205', '2027-01-02 07:52:32.695892+00'),
	(6, -2000000010, 'ask-206', '2027-01-02 07:52:32.884261+00'),
	(6, -2000000010, 'ask-207', '2027-01-02 07:52:32.923346+00'),
	(6, -2000000010, 'ask-212', '2027-01-02 07:52:33.137223+00'),
	(6, -2000000010, 'ask-208', '2027-01-02 07:52:32.9717+00'),
	(6, -2000000010, 'ask-214', '2027-01-02 07:52:33.258943+00'),
	(6, -2000000010, 'ask-209', '2027-01-02 07:52:33.016354+00'),
	(6, -2000000010, 'ask-210', '2027-01-02 07:52:33.082103+00'),
	(6, -2000000010, 'ask-211', '2027-01-02 07:52:33.099863+00'),
	(6, -2000000010, 'ask-213', '2027-01-02 07:52:33.157949+00');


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
	(1, 1, 0, '2027-01-02 07:52:00+00', '2027-01-02', 'Raise the fee?', 'The fee is 50 euros.', 'carried', '4–3', '{"de": "Angenommen: 4 dafür, 3 dagegen. Nötig: 4 von 7 Ja- und Nein-Stimmen.", "en": "Carried: 4 for, 3 against. It needed 4 of the 7 yes and no votes.", "es": "Aprobada: 4 a favor, 3 en contra. Se necesitaban 4 de 7 votos a favor o en contra.", "fr": "Adopté : 4 pour, 3 contre. Il fallait 4 voix sur 7 suffrages exprimés.", "sv": "Bifallet: 4 för, 3 emot. Det krävdes 4 av 7 ja- och nejröster."}', false, '''50'' ''euro'' ''euros'' ''fee'' ''fees'' ''is'' ''rais'' ''raise'' ''the''', '{"bars": [{"name": "Yes", "count": "4", "isOut": false, "hasWon": false}, {"name": "No", "count": "3", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "64a1-ab60-f61b-a77e-9308-4473-1db7-e216", "unit": "votes", "turnout": {"of": "attendance", "count": 7, "entitled": 7}, "hasRunOff": false}', '{"name": "Raise the fee?", "poll": 1, "member": {"de": {"words": "The fee is 50 euros.", "figures": "4 dafür, 3 dagegen", "outcome": "Beschlossen", "remarks": ["Vor der Eröffnung hat Ada Berg sich selbst als Vertretung von Fay Gill eingetragen.", "Vor der Eröffnung hat Ada Berg Cy Holm als Vertretung von Gus Ek eingetragen."], "warnings": []}, "en": {"words": "The fee is 50 euros.", "figures": "4 for, 3 against", "outcome": "Resolved", "remarks": ["Before the opening Ada Berg recorded themselves as the proxy of Fay Gill.", "Before the opening Ada Berg recorded Cy Holm as the proxy of Gus Ek."], "warnings": []}, "es": {"words": "The fee is 50 euros.", "figures": "4 a favor, 3 en contra", "outcome": "Acordado", "remarks": ["Antes de la apertura, Ada Berg se registró como representante de Fay Gill.", "Antes de la apertura, Ada Berg registró a Cy Holm como representante de Gus Ek."], "warnings": []}, "fr": {"words": "The fee is 50 euros.", "figures": "4 pour, 3 contre", "outcome": "Décidé", "remarks": ["Avant l’ouverture, Ada Berg a enregistré son propre nom comme mandataire pour Fay Gill.", "Avant l’ouverture, Ada Berg a enregistré Cy Holm comme mandataire pour Gus Ek."], "warnings": []}, "sv": {"words": "The fee is 50 euros.", "figures": "4 för, 3 emot", "outcome": "Beslutat", "remarks": ["Före öppnandet registrerade Ada Berg sig själv som ombud för Fay Gill.", "Före öppnandet registrerade Ada Berg Cy Holm som ombud för Gus Ek."], "warnings": []}}, "public": {"de": {"words": "The fee is 50 euros.", "figures": "4 dafür, 3 dagegen", "outcome": "Beschlossen", "remarks": ["Vor der Eröffnung hat eine verantwortliche Person sich selbst als Vertretung von einem Mitglied eingetragen.", "Vor der Eröffnung hat eine verantwortliche Person eine Vollmacht von einem Mitglied eingetragen."], "warnings": []}, "en": {"words": "The fee is 50 euros.", "figures": "4 for, 3 against", "outcome": "Resolved", "remarks": ["Before the opening an officer recorded themselves as the proxy of one member.", "Before the opening an officer recorded a proxy for one member."], "warnings": []}, "es": {"words": "The fee is 50 euros.", "figures": "4 a favor, 3 en contra", "outcome": "Acordado", "remarks": ["Antes de la apertura, una persona responsable se registró como representante de un miembro.", "Antes de la apertura, una persona responsable registró una delegación de voto de un miembro."], "warnings": []}, "fr": {"words": "The fee is 50 euros.", "figures": "4 pour, 3 contre", "outcome": "Décidé", "remarks": ["Avant l’ouverture, une personne responsable a enregistré son propre nom comme mandataire pour un membre.", "Avant l’ouverture, une personne responsable a enregistré une procuration pour un membre."], "warnings": []}, "sv": {"words": "The fee is 50 euros.", "figures": "4 för, 3 emot", "outcome": "Beslutat", "remarks": ["Före öppnandet registrerade en funktionär sig själv som ombud för en medlem.", "Före öppnandet registrerade en funktionär en fullmakt från en medlem."], "warnings": []}}, "shared": {"member": {"de": {"warnings": [], "divisions": [], "sentences": ["Vor der Eröffnung hat Ada Berg sich selbst als Vertretung von Fay Gill eingetragen.", "Vor der Eröffnung hat Ada Berg Cy Holm als Vertretung von Gus Ek eingetragen."]}, "en": {"warnings": [], "divisions": [], "sentences": ["Before the opening Ada Berg recorded themselves as the proxy of Fay Gill.", "Before the opening Ada Berg recorded Cy Holm as the proxy of Gus Ek."]}, "es": {"warnings": [], "divisions": [], "sentences": ["Antes de la apertura, Ada Berg se registró como representante de Fay Gill.", "Antes de la apertura, Ada Berg registró a Cy Holm como representante de Gus Ek."]}, "fr": {"warnings": [], "divisions": [], "sentences": ["Avant l’ouverture, Ada Berg a enregistré son propre nom comme mandataire pour Fay Gill.", "Avant l’ouverture, Ada Berg a enregistré Cy Holm comme mandataire pour Gus Ek."]}, "sv": {"warnings": [], "divisions": [], "sentences": ["Före öppnandet registrerade Ada Berg sig själv som ombud för Fay Gill.", "Före öppnandet registrerade Ada Berg Cy Holm som ombud för Gus Ek."]}}, "public": {"de": {"warnings": [], "divisions": [], "sentences": ["Vor der Eröffnung hat eine verantwortliche Person sich selbst als Vertretung von einem Mitglied eingetragen.", "Vor der Eröffnung hat eine verantwortliche Person eine Vollmacht von einem Mitglied eingetragen."]}, "en": {"warnings": [], "divisions": [], "sentences": ["Before the opening an officer recorded themselves as the proxy of one member.", "Before the opening an officer recorded a proxy for one member."]}, "es": {"warnings": [], "divisions": [], "sentences": ["Antes de la apertura, una persona responsable se registró como representante de un miembro.", "Antes de la apertura, una persona responsable registró una delegación de voto de un miembro."]}, "fr": {"warnings": [], "divisions": [], "sentences": ["Avant l’ouverture, une personne responsable a enregistré son propre nom comme mandataire pour un membre.", "Avant l’ouverture, une personne responsable a enregistré une procuration pour un membre."]}, "sv": {"warnings": [], "divisions": [], "sentences": ["Före öppnandet registrerade en funktionär sig själv som ombud för en medlem.", "Före öppnandet registrerade en funktionär en fullmakt från en medlem."]}}}, "actRemarks": {"de": "Vor der Eröffnung hat Ada Berg sich selbst als Vertretung von Fay Gill eingetragen. Vor der Eröffnung hat Ada Berg Cy Holm als Vertretung von Gus Ek eingetragen.", "en": "Before the opening Ada Berg recorded themselves as the proxy of Fay Gill. Before the opening Ada Berg recorded Cy Holm as the proxy of Gus Ek.", "es": "Antes de la apertura, Ada Berg se registró como representante de Fay Gill. Antes de la apertura, Ada Berg registró a Cy Holm como representante de Gus Ek.", "fr": "Avant l’ouverture, Ada Berg a enregistré son propre nom comme mandataire pour Fay Gill. Avant l’ouverture, Ada Berg a enregistré Cy Holm comme mandataire pour Gus Ek.", "sv": "Före öppnandet registrerade Ada Berg sig själv som ombud för Fay Gill. Före öppnandet registrerade Ada Berg Cy Holm som ombud för Gus Ek."}}'),
	(1, 1, 1, '2027-01-02 07:52:00+00', '2027-01-02', 'Lease: Let the shed after all?', 'The shed is let to a member.', 'carried', '3–2', '{"de": "Angenommen: 3 dafür, 2 dagegen. Nötig: 3 von 5 Ja- und Nein-Stimmen.", "en": "Carried: 3 for, 2 against. It needed 3 of the 5 yes and no votes.", "es": "Aprobada: 3 a favor, 2 en contra. Se necesitaban 3 de 5 votos a favor o en contra.", "fr": "Adopté : 3 pour, 2 contre. Il fallait 3 voix sur 5 suffrages exprimés.", "sv": "Bifallet: 3 för, 2 emot. Det krävdes 3 av 5 ja- och nejröster."}', false, '''a'' ''after'' ''all'' ''fee'' ''fees'' ''is'' ''leas'' ''lease'' ''let'' ''member'' ''shed'' ''the'' ''to''', '{"bars": [{"name": "Yes", "count": "3", "isOut": false, "hasWon": false}, {"name": "No", "count": "2", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "64a1-ab60-f61b-a77e-9308-4473-1db7-e216", "unit": "votes", "turnout": {"of": "attendance", "count": 7, "entitled": 7}, "hasRunOff": false}', '{"name": "Lease: Let the shed after all?", "poll": 3, "member": {"de": {"words": "The shed is let to a member.", "figures": "3 dafür, 2 dagegen", "outcome": "Beschlossen", "remarks": ["Hierbei nicht stimmberechtigt: Di Nash.", "Vor der Eröffnung hat Ada Berg sich selbst als Vertretung von Fay Gill eingetragen.", "Vor der Eröffnung hat Ada Berg Cy Holm als Vertretung von Gus Ek eingetragen."], "warnings": [{"lead": "Einem Mitglied wurde nach der Einladung die Stimme entzogen.", "detail": "Während der Versammlung hat Ada Berg das Stimmrecht von Ed Olsen gestrichen. Als Grund wurde angegeben: „Ed has resigned“."}, {"lead": "Hier waren andere stimmberechtigt als angekündigt.", "detail": "Aus „everybody“ wurde „everybody except Di Nash“."}]}, "en": {"words": "The shed is let to a member.", "figures": "3 for, 2 against", "outcome": "Resolved", "remarks": ["Not allowed to vote on this: Di Nash.", "Before the opening Ada Berg recorded themselves as the proxy of Fay Gill.", "Before the opening Ada Berg recorded Cy Holm as the proxy of Gus Ek."], "warnings": [{"lead": "One member’s vote was taken away after the invitation.", "detail": "During the meeting Ada Berg took the right to vote from Ed Olsen. The reason given was: “Ed has resigned”."}, {"lead": "Who could vote on this differs from what was sent.", "detail": "“everybody” became “everybody except Di Nash”."}]}, "es": {"words": "The shed is let to a member.", "figures": "3 a favor, 2 en contra", "outcome": "Acordado", "remarks": ["Sin derecho a voto en este asunto: Di Nash.", "Antes de la apertura, Ada Berg se registró como representante de Fay Gill.", "Antes de la apertura, Ada Berg registró a Cy Holm como representante de Gus Ek."], "warnings": [{"lead": "Tras la convocatoria se privó del voto a un miembro.", "detail": "Durante la reunión, Ada Berg retiró el derecho de voto a Ed Olsen. El motivo indicado fue: «Ed has resigned»."}, {"lead": "Quiénes podían votar sobre esto difiere de lo que se anunció.", "detail": "«everybody» pasó a ser «everybody except Di Nash»."}]}, "fr": {"words": "The shed is let to a member.", "figures": "3 pour, 2 contre", "outcome": "Décidé", "remarks": ["Sans droit de vote sur cette question : Di Nash.", "Avant l’ouverture, Ada Berg a enregistré son propre nom comme mandataire pour Fay Gill.", "Avant l’ouverture, Ada Berg a enregistré Cy Holm comme mandataire pour Gus Ek."], "warnings": [{"lead": "Un membre a été privé de vote après la convocation.", "detail": "Pendant la réunion, Ada Berg a retiré le droit de vote à Ed Olsen. Le motif donné était : « Ed has resigned »."}, {"lead": "Les personnes admises à voter diffèrent de ce qui a été annoncé.", "detail": "« everybody » est devenu « everybody except Di Nash »."}]}, "sv": {"words": "The shed is let to a member.", "figures": "3 för, 2 emot", "outcome": "Beslutat", "remarks": ["Fick inte rösta i frågan: Di Nash.", "Före öppnandet registrerade Ada Berg sig själv som ombud för Fay Gill.", "Före öppnandet registrerade Ada Berg Cy Holm som ombud för Gus Ek."], "warnings": [{"lead": "En medlem fråntogs sin röst efter kallelsen.", "detail": "Under mötet tog Ada Berg bort rösträtten för Ed Olsen. Som skäl angavs: ”Ed has resigned”."}, {"lead": "Andra fick rösta om detta än vad som hade meddelats.", "detail": "”everybody” blev ”everybody except Di Nash”."}]}}, "public": {"de": {"words": "The shed is let to a member.", "figures": "3 dafür, 2 dagegen", "outcome": "Beschlossen", "remarks": ["Ein Mitglied durfte hierüber nicht abstimmen.", "Vor der Eröffnung hat eine verantwortliche Person sich selbst als Vertretung von einem Mitglied eingetragen.", "Vor der Eröffnung hat eine verantwortliche Person eine Vollmacht von einem Mitglied eingetragen."], "warnings": [{"lead": "Einem Mitglied wurde nach der Einladung die Stimme entzogen.", "detail": ""}, {"lead": "Hier waren andere stimmberechtigt als angekündigt.", "detail": ""}]}, "en": {"words": "The shed is let to a member.", "figures": "3 for, 2 against", "outcome": "Resolved", "remarks": ["One member was not allowed to vote on this.", "Before the opening an officer recorded themselves as the proxy of one member.", "Before the opening an officer recorded a proxy for one member."], "warnings": [{"lead": "One member’s vote was taken away after the invitation.", "detail": ""}, {"lead": "Who could vote on this differs from what was sent.", "detail": ""}]}, "es": {"words": "The shed is let to a member.", "figures": "3 a favor, 2 en contra", "outcome": "Acordado", "remarks": ["Un miembro no podía votar sobre esto.", "Antes de la apertura, una persona responsable se registró como representante de un miembro.", "Antes de la apertura, una persona responsable registró una delegación de voto de un miembro."], "warnings": [{"lead": "Tras la convocatoria se privó del voto a un miembro.", "detail": ""}, {"lead": "Quiénes podían votar sobre esto difiere de lo que se anunció.", "detail": ""}]}, "fr": {"words": "The shed is let to a member.", "figures": "3 pour, 2 contre", "outcome": "Décidé", "remarks": ["1 membre n’avait pas le droit de voter sur ce point.", "Avant l’ouverture, une personne responsable a enregistré son propre nom comme mandataire pour un membre.", "Avant l’ouverture, une personne responsable a enregistré une procuration pour un membre."], "warnings": [{"lead": "Un membre a été privé de vote après la convocation.", "detail": ""}, {"lead": "Les personnes admises à voter diffèrent de ce qui a été annoncé.", "detail": ""}]}, "sv": {"words": "The shed is let to a member.", "figures": "3 för, 2 emot", "outcome": "Beslutat", "remarks": ["En medlem fick inte rösta om detta.", "Före öppnandet registrerade en funktionär sig själv som ombud för en medlem.", "Före öppnandet registrerade en funktionär en fullmakt från en medlem."], "warnings": [{"lead": "En medlem fråntogs sin röst efter kallelsen.", "detail": ""}, {"lead": "Andra fick rösta om detta än vad som hade meddelats.", "detail": ""}]}}, "actRemarks": {"de": "Vor der Eröffnung hat Ada Berg sich selbst als Vertretung von Fay Gill eingetragen. Vor der Eröffnung hat Ada Berg Cy Holm als Vertretung von Gus Ek eingetragen.", "en": "Before the opening Ada Berg recorded themselves as the proxy of Fay Gill. Before the opening Ada Berg recorded Cy Holm as the proxy of Gus Ek.", "es": "Antes de la apertura, Ada Berg se registró como representante de Fay Gill. Antes de la apertura, Ada Berg registró a Cy Holm como representante de Gus Ek.", "fr": "Avant l’ouverture, Ada Berg a enregistré son propre nom comme mandataire pour Fay Gill. Avant l’ouverture, Ada Berg a enregistré Cy Holm comme mandataire pour Gus Ek.", "sv": "Före öppnandet registrerade Ada Berg sig själv som ombud för Fay Gill. Före öppnandet registrerade Ada Berg Cy Holm som ombud för Gus Ek."}}'),
	(1, 1, 2, '2027-01-02 07:52:00+00', '2027-01-02', 'Fee', 'After this vote the treasurer thanked the meeting.', 'noted', '', '{"en": ""}', false, '''after'' ''fee'' ''meet'' ''meeting'' ''thank'' ''thanked'' ''the'' ''thi'' ''this'' ''treasur'' ''treasurer'' ''vote''', NULL, NULL),
	(2, 1, 0, '2027-01-02 07:52:11+00', '2027-01-02', 'Buy a boat?', '', 'carried', '3–2', '{"de": "Angenommen: 3 dafür, 2 dagegen. Nötig: 3 von 5 Ja- und Nein-Stimmen.", "en": "Carried: 3 for, 2 against. It needed 3 of the 5 yes and no votes.", "es": "Aprobada: 3 a favor, 2 en contra. Se necesitaban 3 de 5 votos a favor o en contra.", "fr": "Adopté : 3 pour, 2 contre. Il fallait 3 voix sur 5 suffrages exprimés.", "sv": "Bifallet: 3 för, 2 emot. Det krävdes 3 av 5 ja- och nejröster."}', false, '''a'' ''boat'' ''bui'' ''buy''', '{"bars": [{"name": "Yes", "count": "3", "isOut": false, "hasWon": false}, {"name": "No", "count": "2", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "80d4-b294-640e-1548-7cf4-1067-b906-1243", "unit": "votes", "turnout": {"of": "voters", "count": 5, "entitled": 6}, "hasRunOff": false}', '{"name": "Buy a boat?", "poll": 4, "member": {"de": {"words": "", "figures": "3 dafür, 2 dagegen", "outcome": "Angenommen", "remarks": ["Olga hat die Papierantwort von Fay Gill eingetragen."], "warnings": [{"lead": "Einem Mitglied wurde nach der Einladung die Stimme entzogen.", "detail": "Während der Abstimmung hat Olga das Stimmrecht von Gus Ek gestrichen. Als Grund wurde angegeben: „Two years of fees unpaid“."}]}, "en": {"words": "", "figures": "3 for, 2 against", "outcome": "Carried", "remarks": ["Olga entered the paper answer of Fay Gill."], "warnings": [{"lead": "One member’s vote was taken away after the invitation.", "detail": "During the vote Olga took the right to vote from Gus Ek. The reason given was: “Two years of fees unpaid”."}]}, "es": {"words": "", "figures": "3 a favor, 2 en contra", "outcome": "Aprobada", "remarks": ["Olga anotó la respuesta en papel de Fay Gill."], "warnings": [{"lead": "Tras la convocatoria se privó del voto a un miembro.", "detail": "Durante la votación, Olga retiró el derecho de voto a Gus Ek. El motivo indicado fue: «Two years of fees unpaid»."}]}, "fr": {"words": "", "figures": "3 pour, 2 contre", "outcome": "Adopté", "remarks": ["Olga a saisi la réponse sur papier pour Fay Gill."], "warnings": [{"lead": "Un membre a été privé de vote après la convocation.", "detail": "Pendant le vote, Olga a retiré le droit de vote à Gus Ek. Le motif donné était : « Two years of fees unpaid »."}]}, "sv": {"words": "", "figures": "3 för, 2 emot", "outcome": "Bifallet", "remarks": ["Olga förde in papperssvaret från Fay Gill."], "warnings": [{"lead": "En medlem fråntogs sin röst efter kallelsen.", "detail": "Under omröstningen tog Olga bort rösträtten för Gus Ek. Som skäl angavs: ”Two years of fees unpaid”."}]}}, "public": {"de": {"words": "", "figures": "3 dafür, 2 dagegen", "outcome": "Angenommen", "remarks": ["Eine verantwortliche Person hat die Papierantwort von einem Mitglied eingetragen."], "warnings": [{"lead": "Einem Mitglied wurde nach der Einladung die Stimme entzogen.", "detail": ""}]}, "en": {"words": "", "figures": "3 for, 2 against", "outcome": "Carried", "remarks": ["An officer entered the paper answer of one member."], "warnings": [{"lead": "One member’s vote was taken away after the invitation.", "detail": ""}]}, "es": {"words": "", "figures": "3 a favor, 2 en contra", "outcome": "Aprobada", "remarks": ["Una persona responsable anotó la respuesta en papel de un miembro."], "warnings": [{"lead": "Tras la convocatoria se privó del voto a un miembro.", "detail": ""}]}, "fr": {"words": "", "figures": "3 pour, 2 contre", "outcome": "Adopté", "remarks": ["Une personne responsable a saisi la réponse sur papier pour un membre."], "warnings": [{"lead": "Un membre a été privé de vote après la convocation.", "detail": ""}]}, "sv": {"words": "", "figures": "3 för, 2 emot", "outcome": "Bifallet", "remarks": ["En funktionär förde in papperssvaret från en medlem."], "warnings": [{"lead": "En medlem fråntogs sin röst efter kallelsen.", "detail": ""}]}}, "shared": {"member": {"de": {"warnings": [], "divisions": [], "sentences": ["Olga hat die Papierantwort von Fay Gill eingetragen."]}, "en": {"warnings": [], "divisions": [], "sentences": ["Olga entered the paper answer of Fay Gill."]}, "es": {"warnings": [], "divisions": [], "sentences": ["Olga anotó la respuesta en papel de Fay Gill."]}, "fr": {"warnings": [], "divisions": [], "sentences": ["Olga a saisi la réponse sur papier pour Fay Gill."]}, "sv": {"warnings": [], "divisions": [], "sentences": ["Olga förde in papperssvaret från Fay Gill."]}}, "public": {"de": {"warnings": [], "divisions": [], "sentences": ["Eine verantwortliche Person hat die Papierantwort von einem Mitglied eingetragen."]}, "en": {"warnings": [], "divisions": [], "sentences": ["An officer entered the paper answer of one member."]}, "es": {"warnings": [], "divisions": [], "sentences": ["Una persona responsable anotó la respuesta en papel de un miembro."]}, "fr": {"warnings": [], "divisions": [], "sentences": ["Une personne responsable a saisi la réponse sur papier pour un membre."]}, "sv": {"warnings": [], "divisions": [], "sentences": ["En funktionär förde in papperssvaret från en medlem."]}}}, "actRemarks": {"de": "Olga hat die Papierantwort von Fay Gill eingetragen.", "en": "Olga entered the paper answer of Fay Gill.", "es": "Olga anotó la respuesta en papel de Fay Gill.", "fr": "Olga a saisi la réponse sur papier pour Fay Gill.", "sv": "Olga förde in papperssvaret från Fay Gill."}}'),
	(2, 1, 1, '2027-01-02 07:52:11+00', '2027-01-02', 'Captain', '', 'elected', '', '{"de": "Gewählt: Quin. Nach der Auszählung gewählt: Pia. Zurückgezogen und bei der Auszählung übergangen: Rae. Stimmzettel mit einem solchen Namen zählen weiter als abgegeben, ihre übrigen Kreuze gelten. Pia hat abgelehnt. Quin rückt nach.", "en": "Elected: Quin. The count had elected Pia. Withdrawn, and passed over in the count: Rae. Ballots with such a name still count as cast, and their other marks stand. Pia declined. Quin takes the seat.", "es": "Se elige a Quin. El recuento había elegido a Pia. Candidaturas retiradas y omitidas en el recuento: Rae. Las papeletas con uno de esos nombres siguen contando como emitidas, y sus demás marcas valen. Pia renunció. El puesto pasa a Quin.", "fr": "Élection de Quin. Le dépouillement avait élu Pia. Candidatures retirées et écartées du dépouillement : Rae. Les bulletins portant un tel nom restent exprimés, et leurs autres choix comptent. Pia a refusé. Le siège revient à Quin.", "sv": "Val av Quin. Vid räkningen valdes Pia. Har dragit sig ur och hoppas över i räkningen: Rae. Röstsedlar med ett sådant namn räknas ändå som avgivna, och deras övriga markeringar gäller. Pia har avböjt. Platsen går till Quin."}', false, '''boat'' ''captain'' ''pia'' ''quin'' ''rae''', '{"bars": [{"name": "Quin", "count": "3", "isOut": false, "hasWon": true}, {"name": "Pia", "count": "5", "isOut": true, "hasWon": false}, {"name": "Rae", "count": "0", "isOut": true, "hasWon": false}], "code": "80d4-b294-640e-1548-7cf4-1067-b906-1243", "unit": "votes", "turnout": {"of": "voters", "count": 5, "entitled": 6}, "hasRunOff": false}', '{"name": "Captain", "poll": 5, "member": {"de": {"words": "", "figures": "Pia 5, Quin 3, Rae 0", "outcome": "Gewählt: Quin", "remarks": ["Nach der Auszählung gewählt: Pia.", "Zurückgezogen und bei der Auszählung übergangen: Rae. Stimmzettel mit einem solchen Namen zählen weiter als abgegeben, ihre übrigen Kreuze gelten.", "Pia hat abgelehnt.", "Quin rückt nach.", "Olga hat das zu Pia festgehalten, mit der Begründung: „She is getting divorced“.", "Während der Abstimmung hat Olga das Stimmrecht von Gus Ek gestrichen. Als Grund wurde angegeben: „Two years of fees unpaid“.", "Olga hat die Papierantwort von Fay Gill eingetragen."], "warnings": [{"lead": "Die Kandidaturen weichen von den angekündigten ab.", "detail": "Rae hat die Kandidatur bei „Captain“ zurückgezogen; die Auszählung übergeht diesen Namen. Olga hat das eingetragen, mit dieser Begründung: „She is in hospital“."}]}, "en": {"words": "", "figures": "Pia 5, Quin 3, Rae 0", "outcome": "Elected: Quin", "remarks": ["The count had elected Pia.", "Withdrawn, and passed over in the count: Rae. Ballots with such a name still count as cast, and their other marks stand.", "Pia declined.", "Quin takes the seat.", "Olga recorded that of Pia, for this reason: “She is getting divorced”.", "During the vote Olga took the right to vote from Gus Ek. The reason given was: “Two years of fees unpaid”.", "Olga entered the paper answer of Fay Gill."], "warnings": [{"lead": "The candidates differ from those who were announced.", "detail": "Rae withdrew from “Captain”, and the count passes over this name. Olga recorded this, for this reason: “She is in hospital”."}]}, "es": {"words": "", "figures": "Pia 5, Quin 3, Rae 0", "outcome": "Se elige a Quin", "remarks": ["El recuento había elegido a Pia.", "Candidaturas retiradas y omitidas en el recuento: Rae. Las papeletas con uno de esos nombres siguen contando como emitidas, y sus demás marcas valen.", "Pia renunció.", "El puesto pasa a Quin.", "Olga lo hizo constar sobre Pia, por este motivo: «She is getting divorced».", "Durante la votación, Olga retiró el derecho de voto a Gus Ek. El motivo indicado fue: «Two years of fees unpaid».", "Olga anotó la respuesta en papel de Fay Gill."], "warnings": [{"lead": "Las candidaturas difieren de las que se anunciaron.", "detail": "Rae retiró su candidatura a «Captain», y el recuento omite este nombre. Olga lo anotó, por este motivo: «She is in hospital»."}]}, "fr": {"words": "", "figures": "Pia 5, Quin 3, Rae 0", "outcome": "Résultat de l’élection : Quin", "remarks": ["Le dépouillement avait élu Pia.", "Candidatures retirées et écartées du dépouillement : Rae. Les bulletins portant un tel nom restent exprimés, et leurs autres choix comptent.", "Pia a refusé.", "Le siège revient à Quin.", "Olga l’a consigné pour Pia, avec ce motif : « She is getting divorced ».", "Pendant le vote, Olga a retiré le droit de vote à Gus Ek. Le motif donné était : « Two years of fees unpaid ».", "Olga a saisi la réponse sur papier pour Fay Gill."], "warnings": [{"lead": "Les candidatures diffèrent de celles qui ont été annoncées.", "detail": "Rae a retiré sa candidature à « Captain », et le dépouillement écarte ce nom. Olga l’a consigné, pour ce motif : « She is in hospital »."}]}, "sv": {"words": "", "figures": "Pia 5, Quin 3, Rae 0", "outcome": "Till uppdraget valdes Quin", "remarks": ["Vid räkningen valdes Pia.", "Har dragit sig ur och hoppas över i räkningen: Rae. Röstsedlar med ett sådant namn räknas ändå som avgivna, och deras övriga markeringar gäller.", "Pia har avböjt.", "Platsen går till Quin.", "Olga antecknade det om Pia, med motiveringen: ”She is getting divorced”.", "Under omröstningen tog Olga bort rösträtten för Gus Ek. Som skäl angavs: ”Two years of fees unpaid”.", "Olga förde in papperssvaret från Fay Gill."], "warnings": [{"lead": "Kandidaterna skiljer sig från dem som hade meddelats.", "detail": "Rae drog sig ur ”Captain”, och räkningen hoppar över namnet. Olga förde in detta, av detta skäl: ”She is in hospital”."}]}}, "public": {"de": {"words": "", "figures": "Pia 5, Quin 3, Rae 0", "outcome": "Gewählt: Quin", "remarks": ["Nach der Auszählung gewählt: Pia.", "Zurückgezogen und bei der Auszählung übergangen: Rae. Stimmzettel mit einem solchen Namen zählen weiter als abgegeben, ihre übrigen Kreuze gelten.", "Pia hat abgelehnt.", "Quin rückt nach.", "Während der Abstimmung hat eine verantwortliche Person das Stimmrecht von einem Mitglied gestrichen.", "Eine verantwortliche Person hat die Papierantwort von einem Mitglied eingetragen."], "warnings": [{"lead": "Die Kandidaturen weichen von den angekündigten ab.", "detail": ""}]}, "en": {"words": "", "figures": "Pia 5, Quin 3, Rae 0", "outcome": "Elected: Quin", "remarks": ["The count had elected Pia.", "Withdrawn, and passed over in the count: Rae. Ballots with such a name still count as cast, and their other marks stand.", "Pia declined.", "Quin takes the seat.", "During the vote an officer took the right to vote from one member.", "An officer entered the paper answer of one member."], "warnings": [{"lead": "The candidates differ from those who were announced.", "detail": ""}]}, "es": {"words": "", "figures": "Pia 5, Quin 3, Rae 0", "outcome": "Se elige a Quin", "remarks": ["El recuento había elegido a Pia.", "Candidaturas retiradas y omitidas en el recuento: Rae. Las papeletas con uno de esos nombres siguen contando como emitidas, y sus demás marcas valen.", "Pia renunció.", "El puesto pasa a Quin.", "Durante la votación, una persona responsable retiró el derecho de voto a un miembro.", "Una persona responsable anotó la respuesta en papel de un miembro."], "warnings": [{"lead": "Las candidaturas difieren de las que se anunciaron.", "detail": ""}]}, "fr": {"words": "", "figures": "Pia 5, Quin 3, Rae 0", "outcome": "Résultat de l’élection : Quin", "remarks": ["Le dépouillement avait élu Pia.", "Candidatures retirées et écartées du dépouillement : Rae. Les bulletins portant un tel nom restent exprimés, et leurs autres choix comptent.", "Pia a refusé.", "Le siège revient à Quin.", "Pendant le vote, une personne responsable a retiré le droit de vote à un membre.", "Une personne responsable a saisi la réponse sur papier pour un membre."], "warnings": [{"lead": "Les candidatures diffèrent de celles qui ont été annoncées.", "detail": ""}]}, "sv": {"words": "", "figures": "Pia 5, Quin 3, Rae 0", "outcome": "Till uppdraget valdes Quin", "remarks": ["Vid räkningen valdes Pia.", "Har dragit sig ur och hoppas över i räkningen: Rae. Röstsedlar med ett sådant namn räknas ändå som avgivna, och deras övriga markeringar gäller.", "Pia har avböjt.", "Platsen går till Quin.", "Under omröstningen tog en funktionär bort rösträtten för en medlem.", "En funktionär förde in papperssvaret från en medlem."], "warnings": [{"lead": "Kandidaterna skiljer sig från dem som hade meddelats.", "detail": ""}]}}, "actRemarks": {"de": "Während der Abstimmung hat Olga das Stimmrecht von Gus Ek gestrichen. Als Grund wurde angegeben: „Two years of fees unpaid“. Olga hat die Papierantwort von Fay Gill eingetragen.", "en": "During the vote Olga took the right to vote from Gus Ek. The reason given was: “Two years of fees unpaid”. Olga entered the paper answer of Fay Gill.", "es": "Durante la votación, Olga retiró el derecho de voto a Gus Ek. El motivo indicado fue: «Two years of fees unpaid». Olga anotó la respuesta en papel de Fay Gill.", "fr": "Pendant le vote, Olga a retiré le droit de vote à Gus Ek. Le motif donné était : « Two years of fees unpaid ». Olga a saisi la réponse sur papier pour Fay Gill.", "sv": "Under omröstningen tog Olga bort rösträtten för Gus Ek. Som skäl angavs: ”Two years of fees unpaid”. Olga förde in papperssvaret från Fay Gill."}}'),
	(3, 1, 0, '2027-01-02 07:52:15+00', '2027-01-02', 'Paint the shed?', '', 'carried', '2–1', '{"de": "Angenommen: 2 dafür, 1 dagegen. Nötig: 2 von 3 Ja- und Nein-Stimmen.", "en": "Carried: 2 for, 1 against. It needed 2 of the 3 yes and no votes.", "es": "Aprobada: 2 a favor, 1 en contra. Se necesitaban 2 de 3 votos a favor o en contra.", "fr": "Adopté : 2 pour, 1 contre. Il fallait 2 voix sur 3 suffrages exprimés.", "sv": "Bifallet: 2 för, 1 emot. Det krävdes 2 av 3 ja- och nejröster."}', false, '''paint'' ''shed'' ''the''', '{"bars": [{"name": "Yes", "count": "2", "isOut": false, "hasWon": false}, {"name": "No", "count": "1", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "c72b-d1e0-83c4-90cd-7319-4bfa-3ba6-ea08", "unit": "votes", "turnout": {"of": "voters", "count": 3, "entitled": 7}, "hasRunOff": false}', '{"name": "Paint the shed?", "poll": 6, "member": {"de": {"words": "", "figures": "2 dafür, 1 dagegen", "outcome": "Angenommen", "remarks": ["Olga hat die Papierantwort von Fay Gill eingetragen."], "warnings": [{"lead": "Zu dieser Abstimmung ist keine Einladung verzeichnet.", "detail": ""}]}, "en": {"words": "", "figures": "2 for, 1 against", "outcome": "Carried", "remarks": ["Olga entered the paper answer of Fay Gill."], "warnings": [{"lead": "No invitation to this vote is on record.", "detail": ""}]}, "es": {"words": "", "figures": "2 a favor, 1 en contra", "outcome": "Aprobada", "remarks": ["Olga anotó la respuesta en papel de Fay Gill."], "warnings": [{"lead": "No consta ninguna convocatoria a esta votación.", "detail": ""}]}, "fr": {"words": "", "figures": "2 pour, 1 contre", "outcome": "Adopté", "remarks": ["Olga a saisi la réponse sur papier pour Fay Gill."], "warnings": [{"lead": "Aucune convocation à ce vote n’est enregistrée.", "detail": ""}]}, "sv": {"words": "", "figures": "2 för, 1 emot", "outcome": "Bifallet", "remarks": ["Olga förde in papperssvaret från Fay Gill."], "warnings": [{"lead": "Ingen kallelse till den här omröstningen finns registrerad.", "detail": ""}]}}, "public": {"de": {"words": "", "figures": "2 dafür, 1 dagegen", "outcome": "Angenommen", "remarks": ["Eine verantwortliche Person hat die Papierantwort von einem Mitglied eingetragen."], "warnings": [{"lead": "Zu dieser Abstimmung ist keine Einladung verzeichnet.", "detail": ""}]}, "en": {"words": "", "figures": "2 for, 1 against", "outcome": "Carried", "remarks": ["An officer entered the paper answer of one member."], "warnings": [{"lead": "No invitation to this vote is on record.", "detail": ""}]}, "es": {"words": "", "figures": "2 a favor, 1 en contra", "outcome": "Aprobada", "remarks": ["Una persona responsable anotó la respuesta en papel de un miembro."], "warnings": [{"lead": "No consta ninguna convocatoria a esta votación.", "detail": ""}]}, "fr": {"words": "", "figures": "2 pour, 1 contre", "outcome": "Adopté", "remarks": ["Une personne responsable a saisi la réponse sur papier pour un membre."], "warnings": [{"lead": "Aucune convocation à ce vote n’est enregistrée.", "detail": ""}]}, "sv": {"words": "", "figures": "2 för, 1 emot", "outcome": "Bifallet", "remarks": ["En funktionär förde in papperssvaret från en medlem."], "warnings": [{"lead": "Ingen kallelse till den här omröstningen finns registrerad.", "detail": ""}]}}, "shared": {"member": {"de": {"warnings": [{"lead": "Zu dieser Abstimmung ist keine Einladung verzeichnet.", "detail": ""}], "divisions": [], "sentences": []}, "en": {"warnings": [{"lead": "No invitation to this vote is on record.", "detail": ""}], "divisions": [], "sentences": []}, "es": {"warnings": [{"lead": "No consta ninguna convocatoria a esta votación.", "detail": ""}], "divisions": [], "sentences": []}, "fr": {"warnings": [{"lead": "Aucune convocation à ce vote n’est enregistrée.", "detail": ""}], "divisions": [], "sentences": []}, "sv": {"warnings": [{"lead": "Ingen kallelse till den här omröstningen finns registrerad.", "detail": ""}], "divisions": [], "sentences": []}}, "public": {"de": {"warnings": [{"lead": "Zu dieser Abstimmung ist keine Einladung verzeichnet.", "detail": ""}], "divisions": [], "sentences": []}, "en": {"warnings": [{"lead": "No invitation to this vote is on record.", "detail": ""}], "divisions": [], "sentences": []}, "es": {"warnings": [{"lead": "No consta ninguna convocatoria a esta votación.", "detail": ""}], "divisions": [], "sentences": []}, "fr": {"warnings": [{"lead": "Aucune convocation à ce vote n’est enregistrée.", "detail": ""}], "divisions": [], "sentences": []}, "sv": {"warnings": [{"lead": "Ingen kallelse till den här omröstningen finns registrerad.", "detail": ""}], "divisions": [], "sentences": []}}}, "actRemarks": {"de": "Olga hat die Papierantwort von Fay Gill eingetragen.", "en": "Olga entered the paper answer of Fay Gill.", "es": "Olga anotó la respuesta en papel de Fay Gill.", "fr": "Olga a saisi la réponse sur papier pour Fay Gill.", "sv": "Olga förde in papperssvaret från Fay Gill."}}'),
	(3, 1, 1, '2027-01-02 07:52:15+00', '2027-01-02', 'Warden', '', 'elected', '', '{"de": "Gewählt: Pia.", "en": "Elected: Pia.", "es": "Se elige a Pia.", "fr": "Élection de Pia.", "sv": "Val av Pia."}', false, '''pia'' ''quin'' ''shed'' ''warden''', '{"bars": [{"name": "Pia", "count": "3", "isOut": false, "hasWon": true}, {"name": "Quin", "count": "0", "isOut": false, "hasWon": false}], "code": "c72b-d1e0-83c4-90cd-7319-4bfa-3ba6-ea08", "unit": "votes", "turnout": {"of": "voters", "count": 3, "entitled": 7}, "hasRunOff": false}', '{"name": "Warden", "poll": 7, "member": {"de": {"words": "", "figures": "Pia 3, Quin 0", "outcome": "Gewählt: Pia", "remarks": [], "warnings": [{"lead": "Zu dieser Abstimmung ist keine Einladung verzeichnet.", "detail": ""}]}, "en": {"words": "", "figures": "Pia 3, Quin 0", "outcome": "Elected: Pia", "remarks": [], "warnings": [{"lead": "No invitation to this vote is on record.", "detail": ""}]}, "es": {"words": "", "figures": "Pia 3, Quin 0", "outcome": "Se elige a Pia", "remarks": [], "warnings": [{"lead": "No consta ninguna convocatoria a esta votación.", "detail": ""}]}, "fr": {"words": "", "figures": "Pia 3, Quin 0", "outcome": "Résultat de l’élection : Pia", "remarks": [], "warnings": [{"lead": "Aucune convocation à ce vote n’est enregistrée.", "detail": ""}]}, "sv": {"words": "", "figures": "Pia 3, Quin 0", "outcome": "Till uppdraget valdes Pia", "remarks": [], "warnings": [{"lead": "Ingen kallelse till den här omröstningen finns registrerad.", "detail": ""}]}}, "public": {"de": {"words": "", "figures": "Pia 3, Quin 0", "outcome": "Gewählt: Pia", "remarks": [], "warnings": [{"lead": "Zu dieser Abstimmung ist keine Einladung verzeichnet.", "detail": ""}]}, "en": {"words": "", "figures": "Pia 3, Quin 0", "outcome": "Elected: Pia", "remarks": [], "warnings": [{"lead": "No invitation to this vote is on record.", "detail": ""}]}, "es": {"words": "", "figures": "Pia 3, Quin 0", "outcome": "Se elige a Pia", "remarks": [], "warnings": [{"lead": "No consta ninguna convocatoria a esta votación.", "detail": ""}]}, "fr": {"words": "", "figures": "Pia 3, Quin 0", "outcome": "Résultat de l’élection : Pia", "remarks": [], "warnings": [{"lead": "Aucune convocation à ce vote n’est enregistrée.", "detail": ""}]}, "sv": {"words": "", "figures": "Pia 3, Quin 0", "outcome": "Till uppdraget valdes Pia", "remarks": [], "warnings": [{"lead": "Ingen kallelse till den här omröstningen finns registrerad.", "detail": ""}]}}}'),
	(3, 1, 2, '2027-01-02 07:52:15+00', '2027-01-02', 'Cox', '', 'elected', '', '{"de": "Gewählt: Rae. Nach der Auszählung gewählt: Pia. Pia ist schon bei „Warden“ gewählt. Rae rückt nach.", "en": "Elected: Rae. The count had elected Pia. Pia was already elected in “Warden”. Rae takes the seat.", "es": "Se elige a Rae. El recuento había elegido a Pia. Pia ya obtuvo «Warden». El puesto pasa a Rae.", "fr": "Élection de Rae. Le dépouillement avait élu Pia. Pia a déjà obtenu « Warden ». Le siège revient à Rae.", "sv": "Val av Rae. Vid räkningen valdes Pia. Pia har redan valts i ”Warden”. Platsen går till Rae."}', false, '''cox'' ''pia'' ''rae'' ''shed''', '{"bars": [{"name": "Rae", "count": "2", "isOut": false, "hasWon": true}, {"name": "Pia", "count": "3", "isOut": true, "hasWon": false}], "code": "c72b-d1e0-83c4-90cd-7319-4bfa-3ba6-ea08", "unit": "votes", "turnout": {"of": "voters", "count": 3, "entitled": 7}, "hasRunOff": false, "otherOffices": [{"name": "Pia", "office": "Warden"}]}', '{"name": "Cox", "poll": 8, "member": {"de": {"words": "", "figures": "Pia 3, Rae 2", "outcome": "Gewählt: Rae", "remarks": ["Nach der Auszählung gewählt: Pia.", "Pia ist schon bei „Warden“ gewählt.", "Rae rückt nach.", "Olga hat die Papierantwort von Fay Gill eingetragen."], "warnings": [{"lead": "Zu dieser Abstimmung ist keine Einladung verzeichnet.", "detail": ""}]}, "en": {"words": "", "figures": "Pia 3, Rae 2", "outcome": "Elected: Rae", "remarks": ["The count had elected Pia.", "Pia was already elected in “Warden”.", "Rae takes the seat.", "Olga entered the paper answer of Fay Gill."], "warnings": [{"lead": "No invitation to this vote is on record.", "detail": ""}]}, "es": {"words": "", "figures": "Pia 3, Rae 2", "outcome": "Se elige a Rae", "remarks": ["El recuento había elegido a Pia.", "Pia ya obtuvo «Warden».", "El puesto pasa a Rae.", "Olga anotó la respuesta en papel de Fay Gill."], "warnings": [{"lead": "No consta ninguna convocatoria a esta votación.", "detail": ""}]}, "fr": {"words": "", "figures": "Pia 3, Rae 2", "outcome": "Résultat de l’élection : Rae", "remarks": ["Le dépouillement avait élu Pia.", "Pia a déjà obtenu « Warden ».", "Le siège revient à Rae.", "Olga a saisi la réponse sur papier pour Fay Gill."], "warnings": [{"lead": "Aucune convocation à ce vote n’est enregistrée.", "detail": ""}]}, "sv": {"words": "", "figures": "Pia 3, Rae 2", "outcome": "Till uppdraget valdes Rae", "remarks": ["Vid räkningen valdes Pia.", "Pia har redan valts i ”Warden”.", "Platsen går till Rae.", "Olga förde in papperssvaret från Fay Gill."], "warnings": [{"lead": "Ingen kallelse till den här omröstningen finns registrerad.", "detail": ""}]}}, "public": {"de": {"words": "", "figures": "Pia 3, Rae 2", "outcome": "Gewählt: Rae", "remarks": ["Nach der Auszählung gewählt: Pia.", "Pia ist schon bei „Warden“ gewählt.", "Rae rückt nach.", "Eine verantwortliche Person hat die Papierantwort von einem Mitglied eingetragen."], "warnings": [{"lead": "Zu dieser Abstimmung ist keine Einladung verzeichnet.", "detail": ""}]}, "en": {"words": "", "figures": "Pia 3, Rae 2", "outcome": "Elected: Rae", "remarks": ["The count had elected Pia.", "Pia was already elected in “Warden”.", "Rae takes the seat.", "An officer entered the paper answer of one member."], "warnings": [{"lead": "No invitation to this vote is on record.", "detail": ""}]}, "es": {"words": "", "figures": "Pia 3, Rae 2", "outcome": "Se elige a Rae", "remarks": ["El recuento había elegido a Pia.", "Pia ya obtuvo «Warden».", "El puesto pasa a Rae.", "Una persona responsable anotó la respuesta en papel de un miembro."], "warnings": [{"lead": "No consta ninguna convocatoria a esta votación.", "detail": ""}]}, "fr": {"words": "", "figures": "Pia 3, Rae 2", "outcome": "Résultat de l’élection : Rae", "remarks": ["Le dépouillement avait élu Pia.", "Pia a déjà obtenu « Warden ».", "Le siège revient à Rae.", "Une personne responsable a saisi la réponse sur papier pour un membre."], "warnings": [{"lead": "Aucune convocation à ce vote n’est enregistrée.", "detail": ""}]}, "sv": {"words": "", "figures": "Pia 3, Rae 2", "outcome": "Till uppdraget valdes Rae", "remarks": ["Vid räkningen valdes Pia.", "Pia har redan valts i ”Warden”.", "Platsen går till Rae.", "En funktionär förde in papperssvaret från en medlem."], "warnings": [{"lead": "Ingen kallelse till den här omröstningen finns registrerad.", "detail": ""}]}}, "actRemarks": {"de": "Olga hat die Papierantwort von Fay Gill eingetragen.", "en": "Olga entered the paper answer of Fay Gill.", "es": "Olga anotó la respuesta en papel de Fay Gill.", "fr": "Olga a saisi la réponse sur papier pour Fay Gill.", "sv": "Olga förde in papperssvaret från Fay Gill."}}'),
	(4, 1, 0, '2027-01-02 07:52:18+00', '2027-01-02', 'Statutes', 'The statutes are replaced.', 'rejected', '4–3', '{"de": "Abgelehnt: 4 dafür, 3 dagegen. Nötig: 5 von 7 Ja- und Nein-Stimmen.", "en": "Rejected: 4 for, 3 against. It needed 5 of the 7 yes and no votes.", "es": "Rechazada: 4 a favor, 3 en contra. Se necesitaban 5 de 7 votos a favor o en contra.", "fr": "Rejeté : 4 pour, 3 contre. Il fallait 5 voix sur 7 suffrages exprimés.", "sv": "Avslaget: 4 för, 3 emot. Det krävdes 5 av 7 ja- och nejröster."}', false, '''ar'' ''are'' ''assembl'' ''assembly'' ''replac'' ''replaced'' ''statut'' ''statutes'' ''the''', '{"bars": [{"name": "Yes", "count": "4", "isOut": false, "hasWon": false}, {"name": "No", "count": "3", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "01e5-00a1-cd2a-5a3f-682e-5287-a4e4-660b", "unit": "votes", "voided": 1, "turnout": {"of": "attendance", "count": 7, "entitled": 7}, "hasRunOff": false}', '{"name": "Statutes", "poll": 11, "member": {"de": {"words": "The statutes are replaced.", "figures": "4 dafür, 3 dagegen; nötig waren zwei Drittel", "outcome": "Abgelehnt", "remarks": [], "warnings": [{"lead": "Die Mehrheit oder andere Bedingungen weichen von den versandten ab.", "detail": "Aus „at least 2/3“ wurde „more than 1/2“."}]}, "en": {"words": "The statutes are replaced.", "figures": "4 for, 3 against; two thirds were needed", "outcome": "Rejected", "remarks": [], "warnings": [{"lead": "The majority or other terms differ from what was sent.", "detail": "“at least 2/3” became “more than 1/2”."}]}, "es": {"words": "The statutes are replaced.", "figures": "4 a favor, 3 en contra; se necesitaban dos tercios", "outcome": "Rechazada", "remarks": [], "warnings": [{"lead": "La mayoría u otras condiciones difieren de lo que se envió.", "detail": "«at least 2/3» pasó a ser «more than 1/2»."}]}, "fr": {"words": "The statutes are replaced.", "figures": "4 pour, 3 contre ; il fallait les deux tiers", "outcome": "Rejeté", "remarks": [], "warnings": [{"lead": "La majorité ou d’autres modalités diffèrent de ce qui a été envoyé.", "detail": "« at least 2/3 » est devenu « more than 1/2 »."}]}, "sv": {"words": "The statutes are replaced.", "figures": "4 för, 3 emot; det krävdes två tredjedelar", "outcome": "Avslaget", "remarks": [], "warnings": [{"lead": "Majoriteten eller andra villkor skiljer sig från det som skickades ut.", "detail": "”at least 2/3” blev ”more than 1/2”."}]}}, "public": {"de": {"words": "The statutes are replaced.", "figures": "4 dafür, 3 dagegen; nötig waren zwei Drittel", "outcome": "Abgelehnt", "remarks": [], "warnings": [{"lead": "Die Mehrheit oder andere Bedingungen weichen von den versandten ab.", "detail": ""}]}, "en": {"words": "The statutes are replaced.", "figures": "4 for, 3 against; two thirds were needed", "outcome": "Rejected", "remarks": [], "warnings": [{"lead": "The majority or other terms differ from what was sent.", "detail": ""}]}, "es": {"words": "The statutes are replaced.", "figures": "4 a favor, 3 en contra; se necesitaban dos tercios", "outcome": "Rechazada", "remarks": [], "warnings": [{"lead": "La mayoría u otras condiciones difieren de lo que se envió.", "detail": ""}]}, "fr": {"words": "The statutes are replaced.", "figures": "4 pour, 3 contre ; il fallait les deux tiers", "outcome": "Rejeté", "remarks": [], "warnings": [{"lead": "La majorité ou d’autres modalités diffèrent de ce qui a été envoyé.", "detail": ""}]}, "sv": {"words": "The statutes are replaced.", "figures": "4 för, 3 emot; det krävdes två tredjedelar", "outcome": "Avslaget", "remarks": [], "warnings": [{"lead": "Majoriteten eller andra villkor skiljer sig från det som skickades ut.", "detail": ""}]}}, "shared": {"member": {"de": {"warnings": [], "divisions": [], "sentences": []}, "en": {"warnings": [], "divisions": [], "sentences": []}, "es": {"warnings": [], "divisions": [], "sentences": []}, "fr": {"warnings": [], "divisions": [], "sentences": []}, "sv": {"warnings": [], "divisions": [], "sentences": []}}, "public": {"de": {"warnings": [], "divisions": [], "sentences": []}, "en": {"warnings": [], "divisions": [], "sentences": []}, "es": {"warnings": [], "divisions": [], "sentences": []}, "fr": {"warnings": [], "divisions": [], "sentences": []}, "sv": {"warnings": [], "divisions": [], "sentences": []}}}}'),
	(4, 1, 1, '2027-01-02 07:52:18+00', '2027-01-02', 'Party', 'Up to 1,500 euros are spent on a party.', 'carried', '6–1', '{"de": "Angenommen: 6 dafür, 1 dagegen. Nötig: 4 von 7 Ja- und Nein-Stimmen.", "en": "Carried: 6 for, 1 against. It needed 4 of the 7 yes and no votes.", "es": "Aprobada: 6 a favor, 1 en contra. Se necesitaban 4 de 7 votos a favor o en contra.", "fr": "Adopté : 6 pour, 1 contre. Il fallait 4 voix sur 7 suffrages exprimés.", "sv": "Bifallet: 6 för, 1 emot. Det krävdes 4 av 7 ja- och nejröster."}', false, '''1500'' ''a'' ''ar'' ''are'' ''assembl'' ''assembly'' ''euro'' ''euros'' ''on'' ''parti'' ''party'' ''spent'' ''to'' ''up''', '{"bars": [{"name": "Yes", "count": "6", "isOut": false, "hasWon": false}, {"name": "No", "count": "1", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "01e5-00a1-cd2a-5a3f-682e-5287-a4e4-660b", "unit": "votes", "voided": 1, "turnout": {"of": "attendance", "count": 7, "entitled": 7}, "hasRunOff": false}', '{"name": "Party", "poll": 13, "member": {"de": {"words": "Up to 1,500 euros are spent on a party.", "figures": "6 dafür, 1 dagegen", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "Up to 1,500 euros are spent on a party.", "figures": "6 for, 1 against", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "Up to 1,500 euros are spent on a party.", "figures": "6 a favor, 1 en contra", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "Up to 1,500 euros are spent on a party.", "figures": "6 pour, 1 contre", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "Up to 1,500 euros are spent on a party.", "figures": "6 för, 1 emot", "outcome": "Beslutat", "remarks": [], "warnings": []}}, "public": {"de": {"words": "Up to 1,500 euros are spent on a party.", "figures": "6 dafür, 1 dagegen", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "Up to 1,500 euros are spent on a party.", "figures": "6 for, 1 against", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "Up to 1,500 euros are spent on a party.", "figures": "6 a favor, 1 en contra", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "Up to 1,500 euros are spent on a party.", "figures": "6 pour, 1 contre", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "Up to 1,500 euros are spent on a party.", "figures": "6 för, 1 emot", "outcome": "Beslutat", "remarks": [], "warnings": []}}}'),
	(4, 1, 2, '2027-01-02 07:52:18+00', '2027-01-02', 'Name', 'We are a society.', 'chosen', '', '{"de": "Gewählt: Society, mit 5 Stimmen.", "en": "Chosen: Society, with 5 votes.", "es": "Opción elegida: Society, con 5 votos.", "fr": "Choix retenu : Society, avec 5 voix.", "sv": "Valt: Society, med 5 röster."}', false, '''a'' ''ar'' ''are'' ''assembl'' ''assembly'' ''club'' ''name'' ''societi'' ''society'' ''we''', '{"bars": [{"name": "Club", "count": "2", "isOut": false, "hasWon": false}, {"name": "Society", "count": "5", "isOut": false, "hasWon": true}], "code": "01e5-00a1-cd2a-5a3f-682e-5287-a4e4-660b", "unit": "votes", "voided": 1, "turnout": {"of": "attendance", "count": 7, "entitled": 7}, "hasRunOff": false}', '{"name": "Name", "poll": 14, "member": {"de": {"words": "We are a society.", "figures": "Society 5, Club 2", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "We are a society.", "figures": "Society 5, Club 2", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "We are a society.", "figures": "Society 5, Club 2", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "We are a society.", "figures": "Society 5, Club 2", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "We are a society.", "figures": "Society 5, Club 2", "outcome": "Beslutat", "remarks": [], "warnings": []}}, "public": {"de": {"words": "We are a society.", "figures": "Society 5, Club 2", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "We are a society.", "figures": "Society 5, Club 2", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "We are a society.", "figures": "Society 5, Club 2", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "We are a society.", "figures": "Society 5, Club 2", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "We are a society.", "figures": "Society 5, Club 2", "outcome": "Beslutat", "remarks": [], "warnings": []}}}'),
	(4, 1, 3, '2027-01-02 07:52:18+00', '2027-01-02', 'Membership application of Kim Lark', 'The application is refused.', 'carried', '', '{"de": "Angenommen. Von der Leitung ohne Auszählung festgestellt: „unanimously“.", "en": "Carried. Declared by the chair, without a count: “unanimously”.", "es": "Aprobada. Declarado por la presidencia, sin recuento: «unanimously».", "fr": "Adopté. Déclaré par la présidence, sans décompte : « unanimously ».", "sv": "Bifallet. Fastställt av ordföranden, utan rösträkning: ”unanimously”."}', false, '''applic'' ''application'' ''assembl'' ''assembly'' ''is'' ''kim'' ''lark'' ''membership'' ''of'' ''refus'' ''refused'' ''the''', '{"bars": [], "code": "01e5-00a1-cd2a-5a3f-682e-5287-a4e4-660b", "unit": "votes", "voided": 1, "turnout": {"of": "attendance", "count": 7, "entitled": 7}, "hasRunOff": false, "isDeclared": true}', '{"name": "Membership application of Kim Lark", "poll": 15, "member": {"de": {"words": "The application is refused.", "figures": "Von der Leitung ohne Auszählung festgestellt: „unanimously“", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "The application is refused.", "figures": "Declared by the chair, without a count: “unanimously”", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "The application is refused.", "figures": "Declarado por la presidencia, sin recuento: «unanimously»", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "The application is refused.", "figures": "Constaté par la présidence, sans décompte : « unanimously »", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "The application is refused.", "figures": "Konstaterat av ordföranden, utan rösträkning: ”unanimously”", "outcome": "Beslutat", "remarks": [], "warnings": []}}, "public": {"de": {"words": "The application is refused.", "figures": "Von der Leitung ohne Auszählung festgestellt", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "The application is refused.", "figures": "Declared by the chair, without a count", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "The application is refused.", "figures": "Declarado por la presidencia, sin recuento", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "The application is refused.", "figures": "Constaté par la présidence, sans décompte", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "The application is refused.", "figures": "Konstaterat av ordföranden, utan rösträkning", "outcome": "Beslutat", "remarks": [], "warnings": []}}}'),
	(4, 1, 4, '2027-01-02 07:52:18+00', '2027-01-02', 'Gate', 'The gate is locked at night.', 'repeated', '', '{"de": "Abgelehnt: 3 dafür, 4 dagegen. Nötig: 4 von 7 Ja- und Nein-Stimmen. Erneut abgestimmt in Abstimmung 9.", "en": "Rejected: 3 for, 4 against. It needed 4 of the 7 yes and no votes. Voted on again in vote 9.", "es": "Rechazada: 3 a favor, 4 en contra. Se necesitaban 4 de 7 votos a favor o en contra. Se votó de nuevo en la votación 9.", "fr": "Rejeté : 3 pour, 4 contre. Il fallait 4 voix sur 7 suffrages exprimés. Remis aux voix lors du vote 9.", "sv": "Avslaget: 3 för, 4 emot. Det krävdes 4 av 7 ja- och nejröster. Togs om i omröstning 9."}', false, '''assembl'' ''assembly'' ''at'' ''gate'' ''is'' ''lock'' ''locked'' ''night'' ''the''', '{"bars": [{"name": "Yes", "count": "3", "isOut": false, "hasWon": false}, {"name": "No", "count": "4", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "01e5-00a1-cd2a-5a3f-682e-5287-a4e4-660b", "unit": "votes", "voided": 1, "turnout": {"of": "attendance", "count": 7, "entitled": 7}, "hasRunOff": false}', '{"name": "Gate", "poll": 16, "member": {"de": {"words": "The gate is locked at night.", "figures": "3 dafür, 4 dagegen", "outcome": "Abgelehnt", "remarks": ["Darüber wurde erneut abgestimmt."], "warnings": []}, "en": {"words": "The gate is locked at night.", "figures": "3 for, 4 against", "outcome": "Rejected", "remarks": ["It was voted on again."], "warnings": []}, "es": {"words": "The gate is locked at night.", "figures": "3 a favor, 4 en contra", "outcome": "Rechazada", "remarks": ["Se votó de nuevo."], "warnings": []}, "fr": {"words": "The gate is locked at night.", "figures": "3 pour, 4 contre", "outcome": "Rejeté", "remarks": ["Un nouveau vote a eu lieu."], "warnings": []}, "sv": {"words": "The gate is locked at night.", "figures": "3 för, 4 emot", "outcome": "Avslaget", "remarks": ["Frågan togs till ny omröstning."], "warnings": []}}, "public": {"de": {"words": "The gate is locked at night.", "figures": "3 dafür, 4 dagegen", "outcome": "Abgelehnt", "remarks": ["Darüber wurde erneut abgestimmt."], "warnings": []}, "en": {"words": "The gate is locked at night.", "figures": "3 for, 4 against", "outcome": "Rejected", "remarks": ["It was voted on again."], "warnings": []}, "es": {"words": "The gate is locked at night.", "figures": "3 a favor, 4 en contra", "outcome": "Rechazada", "remarks": ["Se votó de nuevo."], "warnings": []}, "fr": {"words": "The gate is locked at night.", "figures": "3 pour, 4 contre", "outcome": "Rejeté", "remarks": ["Un nouveau vote a eu lieu."], "warnings": []}, "sv": {"words": "The gate is locked at night.", "figures": "3 för, 4 emot", "outcome": "Avslaget", "remarks": ["Frågan togs till ny omröstning."], "warnings": []}}}'),
	(4, 1, 5, '2027-01-02 07:52:18+00', '2027-01-02', 'Gate, once more', 'The gate is locked at night.', 'carried', '5–2', '{"de": "Angenommen: 5 dafür, 2 dagegen. Nötig: 4 von 7 Ja- und Nein-Stimmen.", "en": "Carried: 5 for, 2 against. It needed 4 of the 7 yes and no votes.", "es": "Aprobada: 5 a favor, 2 en contra. Se necesitaban 4 de 7 votos a favor o en contra.", "fr": "Adopté : 5 pour, 2 contre. Il fallait 4 voix sur 7 suffrages exprimés.", "sv": "Bifallet: 5 för, 2 emot. Det krävdes 4 av 7 ja- och nejröster."}', false, '''assembl'' ''assembly'' ''at'' ''gate'' ''is'' ''lock'' ''locked'' ''more'' ''night'' ''onc'' ''once'' ''the''', '{"bars": [{"name": "Yes", "count": "5", "isOut": false, "hasWon": false}, {"name": "No", "count": "2", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "01e5-00a1-cd2a-5a3f-682e-5287-a4e4-660b", "unit": "votes", "voided": 1, "turnout": {"of": "attendance", "count": 7, "entitled": 7}, "hasRunOff": false}', '{"name": "Gate, once more", "poll": 17, "member": {"de": {"words": "The gate is locked at night.", "figures": "5 dafür, 2 dagegen", "outcome": "Beschlossen", "remarks": [], "warnings": [{"lead": "Hierüber wurde erneut abgestimmt, nachdem eine erste Zählung anders ausgegangen war.", "detail": "Das geschah durch Olga."}]}, "en": {"words": "The gate is locked at night.", "figures": "5 for, 2 against", "outcome": "Resolved", "remarks": [], "warnings": [{"lead": "This was put again, after a first count had given another outcome.", "detail": "This was done by Olga."}]}, "es": {"words": "The gate is locked at night.", "figures": "5 a favor, 2 en contra", "outcome": "Acordado", "remarks": [], "warnings": [{"lead": "Se volvió a votar, después de que un primer recuento diera otro resultado.", "detail": "Fue obra de Olga."}]}, "fr": {"words": "The gate is locked at night.", "figures": "5 pour, 2 contre", "outcome": "Décidé", "remarks": [], "warnings": [{"lead": "La question a été remise aux voix, après un premier décompte dont l’issue était différente.", "detail": "Cela a été fait par Olga."}]}, "sv": {"words": "The gate is locked at night.", "figures": "5 för, 2 emot", "outcome": "Beslutat", "remarks": [], "warnings": [{"lead": "Frågan ställdes på nytt, efter att en första räkning hade gett ett annat utfall.", "detail": "Det gjordes av Olga."}]}}, "public": {"de": {"words": "The gate is locked at night.", "figures": "5 dafür, 2 dagegen", "outcome": "Beschlossen", "remarks": [], "warnings": [{"lead": "Hierüber wurde erneut abgestimmt, nachdem eine erste Zählung anders ausgegangen war.", "detail": ""}]}, "en": {"words": "The gate is locked at night.", "figures": "5 for, 2 against", "outcome": "Resolved", "remarks": [], "warnings": [{"lead": "This was put again, after a first count had given another outcome.", "detail": ""}]}, "es": {"words": "The gate is locked at night.", "figures": "5 a favor, 2 en contra", "outcome": "Acordado", "remarks": [], "warnings": [{"lead": "Se volvió a votar, después de que un primer recuento diera otro resultado.", "detail": ""}]}, "fr": {"words": "The gate is locked at night.", "figures": "5 pour, 2 contre", "outcome": "Décidé", "remarks": [], "warnings": [{"lead": "La question a été remise aux voix, après un premier décompte dont l’issue était différente.", "detail": ""}]}, "sv": {"words": "The gate is locked at night.", "figures": "5 för, 2 emot", "outcome": "Beslutat", "remarks": [], "warnings": [{"lead": "Frågan ställdes på nytt, efter att en första räkning hade gett ett annat utfall.", "detail": ""}]}}}'),
	(4, 1, 6, '2027-01-02 07:52:18+00', '2027-01-02', 'Budget', 'The juniors get 300 euros.', 'carried', '', '{"de": "Angenommen. Von der Leitung ohne Auszählung festgestellt.", "en": "Carried. Declared by the chair, without a count.", "es": "Aprobada. Declarado por la presidencia, sin recuento.", "fr": "Adopté. Déclaré par la présidence, sans décompte.", "sv": "Bifallet. Fastställt av ordföranden, utan rösträkning."}', false, '''300'' ''assembl'' ''assembly'' ''budget'' ''euro'' ''euros'' ''get'' ''junior'' ''juniors'' ''the''', '{"bars": [], "code": "01e5-00a1-cd2a-5a3f-682e-5287-a4e4-660b", "unit": "votes", "voided": 1, "turnout": {"of": "attendance", "count": 7, "entitled": 7}, "hasRunOff": false, "isDeclared": true}', '{"name": "Juniors: Budget", "poll": 19, "member": {"de": {"words": "The juniors get 300 euros.", "figures": "Zustimmung ohne Auszählung", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "The juniors get 300 euros.", "figures": "Agreed without a count", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "The juniors get 300 euros.", "figures": "Acordado sin recuento", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "The juniors get 300 euros.", "figures": "Accord sans décompte", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "The juniors get 300 euros.", "figures": "Bifall utan rösträkning", "outcome": "Beslutat", "remarks": [], "warnings": []}}, "public": {"de": {"words": "The juniors get 300 euros.", "figures": "Zustimmung ohne Auszählung", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "The juniors get 300 euros.", "figures": "Agreed without a count", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "The juniors get 300 euros.", "figures": "Acordado sin recuento", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "The juniors get 300 euros.", "figures": "Accord sans décompte", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "The juniors get 300 euros.", "figures": "Bifall utan rösträkning", "outcome": "Beslutat", "remarks": [], "warnings": []}}}'),
	(4, 1, 7, '2027-01-02 07:52:18+00', '2027-01-02', 'Budget', 'The seniors get 900 euros.', 'rejected', '', '{"de": "Abgelehnt. Von der Leitung ohne Auszählung festgestellt.", "en": "Rejected. Declared by the chair, without a count.", "es": "Rechazada. Declarado por la presidencia, sin recuento.", "fr": "Rejeté. Déclaré par la présidence, sans décompte.", "sv": "Avslaget. Fastställt av ordföranden, utan rösträkning."}', false, '''900'' ''assembl'' ''assembly'' ''budget'' ''euro'' ''euros'' ''get'' ''senior'' ''seniors'' ''the''', '{"bars": [], "code": "01e5-00a1-cd2a-5a3f-682e-5287-a4e4-660b", "unit": "votes", "voided": 1, "turnout": {"of": "attendance", "count": 7, "entitled": 7}, "hasRunOff": false, "isDeclared": true}', '{"name": "Seniors: Budget", "poll": 20, "member": {"de": {"words": "The seniors get 900 euros.", "figures": "Von der Leitung ohne Auszählung festgestellt", "outcome": "Abgelehnt", "remarks": [], "warnings": []}, "en": {"words": "The seniors get 900 euros.", "figures": "Declared by the chair, without a count", "outcome": "Rejected", "remarks": [], "warnings": []}, "es": {"words": "The seniors get 900 euros.", "figures": "Declarado por la presidencia, sin recuento", "outcome": "Rechazada", "remarks": [], "warnings": []}, "fr": {"words": "The seniors get 900 euros.", "figures": "Constaté par la présidence, sans décompte", "outcome": "Rejeté", "remarks": [], "warnings": []}, "sv": {"words": "The seniors get 900 euros.", "figures": "Konstaterat av ordföranden, utan rösträkning", "outcome": "Avslaget", "remarks": [], "warnings": []}}, "public": {"de": {"words": "The seniors get 900 euros.", "figures": "Von der Leitung ohne Auszählung festgestellt", "outcome": "Abgelehnt", "remarks": [], "warnings": []}, "en": {"words": "The seniors get 900 euros.", "figures": "Declared by the chair, without a count", "outcome": "Rejected", "remarks": [], "warnings": []}, "es": {"words": "The seniors get 900 euros.", "figures": "Declarado por la presidencia, sin recuento", "outcome": "Rechazada", "remarks": [], "warnings": []}, "fr": {"words": "The seniors get 900 euros.", "figures": "Constaté par la présidence, sans décompte", "outcome": "Rejeté", "remarks": [], "warnings": []}, "sv": {"words": "The seniors get 900 euros.", "figures": "Konstaterat av ordföranden, utan rösträkning", "outcome": "Avslaget", "remarks": [], "warnings": []}}}'),
	(4, 1, 8, '2027-01-02 07:52:18+00', '2027-01-02', '', 'After this vote there was a recess.', 'noted', '', '{"en": ""}', false, '''a'' ''after'' ''recess'' ''there'' ''thi'' ''this'' ''vote'' ''wa'' ''was''', NULL, NULL),
	(5, 1, 0, '2027-01-02 07:52:25+00', '2027-01-02', 'Jetty', 'We build a jetty.
It is made of oak.', 'carried', '4–1', '{"de": "Angenommen: 4 dafür, 1 dagegen, 1 Enthaltung. Nötig: 3 von 5 Ja- und Nein-Stimmen. Berichtigung von Ada Berg, 2. Januar 2027: „The jetty is the one at the north shore.“", "en": "Carried: 4 for, 1 against, 1 abstention. It needed 3 of the 5 yes and no votes. Correction by Ada Berg, 2 January 2027: “The jetty is the one at the north shore.”", "es": "Aprobada: 4 a favor, 1 en contra, 1 abstención. Se necesitaban 3 de 5 votos a favor o en contra. Corrección de Ada Berg, 2 de enero de 2027: «The jetty is the one at the north shore.»", "fr": "Adopté : 4 pour, 1 contre, 1 abstention. Il fallait 3 voix sur 5 suffrages exprimés. Rectification par Ada Berg, le 2 janvier 2027 : « The jetty is the one at the north shore. »", "sv": "Bifallet: 4 för, 1 emot, 1 avstod. Det krävdes 3 av 5 ja- och nejröster. Rättelse av Ada Berg, 2 januari 2027: ”The jetty is the one at the north shore.”"}', true, '''a'' ''build'' ''harbour'' ''is'' ''it'' ''jetti'' ''jetty'' ''made'' ''oak'' ''of'' ''we''', '{"bars": [{"name": "Yes", "count": "4", "isOut": false, "hasWon": false}, {"name": "No", "count": "1", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "1", "isOut": false, "hasWon": false}], "code": "2228-8bfc-6a94-7b35-62bf-3539-e054-11cf", "unit": "votes", "turnout": null, "hasRunOff": false}', '{"name": "Jetty", "poll": 23, "member": {"de": {"words": "We build a jetty.\nIt is made of oak.", "figures": "4 dafür, 1 dagegen, 1 Enthaltung", "outcome": "Beschlossen", "remarks": ["Berichtigung von Ada Berg, 2. Januar 2027: „The jetty is the one at the north shore.“"], "warnings": []}, "en": {"words": "We build a jetty.\nIt is made of oak.", "figures": "4 for, 1 against, 1 abstained", "outcome": "Resolved", "remarks": ["Correction by Ada Berg, 2 January 2027: “The jetty is the one at the north shore.”"], "warnings": []}, "es": {"words": "We build a jetty.\nIt is made of oak.", "figures": "4 a favor, 1 en contra, 1 abstención", "outcome": "Acordado", "remarks": ["Corrección de Ada Berg, 2 de enero de 2027: «The jetty is the one at the north shore.»"], "warnings": []}, "fr": {"words": "We build a jetty.\nIt is made of oak.", "figures": "4 pour, 1 contre, 1 abstention", "outcome": "Décidé", "remarks": ["Rectification par Ada Berg, le 2 janvier 2027 : « The jetty is the one at the north shore. »"], "warnings": []}, "sv": {"words": "We build a jetty.\nIt is made of oak.", "figures": "4 för, 1 emot, 1 avstod", "outcome": "Beslutat", "remarks": ["Rättelse av Ada Berg, 2 januari 2027: ”The jetty is the one at the north shore.”"], "warnings": []}}, "public": {"de": {"words": "We build a jetty.\nIt is made of oak.", "figures": "4 dafür, 1 dagegen, 1 Enthaltung", "outcome": "Beschlossen", "remarks": ["Das Protokoll enthält eine Berichtigung zu diesem Beschluss."], "warnings": []}, "en": {"words": "We build a jetty.\nIt is made of oak.", "figures": "4 for, 1 against, 1 abstained", "outcome": "Resolved", "remarks": ["The minutes have a correction to this decision."], "warnings": []}, "es": {"words": "We build a jetty.\nIt is made of oak.", "figures": "4 a favor, 1 en contra, 1 abstención", "outcome": "Acordado", "remarks": ["El acta contiene una corrección de este acuerdo."], "warnings": []}, "fr": {"words": "We build a jetty.\nIt is made of oak.", "figures": "4 pour, 1 contre, 1 abstention", "outcome": "Décidé", "remarks": ["Le procès-verbal contient une rectification de cette décision."], "warnings": []}, "sv": {"words": "We build a jetty.\nIt is made of oak.", "figures": "4 för, 1 emot, 1 avstod", "outcome": "Beslutat", "remarks": ["Protokollet har en rättelse till detta beslut."], "warnings": []}}, "shared": {"member": {"de": {"warnings": [], "divisions": [], "sentences": []}, "en": {"warnings": [], "divisions": [], "sentences": []}, "es": {"warnings": [], "divisions": [], "sentences": []}, "fr": {"warnings": [], "divisions": [], "sentences": []}, "sv": {"warnings": [], "divisions": [], "sentences": []}}, "public": {"de": {"warnings": [], "divisions": [], "sentences": []}, "en": {"warnings": [], "divisions": [], "sentences": []}, "es": {"warnings": [], "divisions": [], "sentences": []}, "fr": {"warnings": [], "divisions": [], "sentences": []}, "sv": {"warnings": [], "divisions": [], "sentences": []}}}}'),
	(5, 1, 1, '2027-01-02 07:52:25+00', '2027-01-02', 'Sauna', 'We build a sauna.
It burns wood.', 'rejected', '2–4', '{"de": "Abgelehnt: 2 dafür, 4 dagegen. Nötig: 4 von 6 Ja- und Nein-Stimmen.", "en": "Rejected: 2 for, 4 against. It needed 4 of the 6 yes and no votes.", "es": "Rechazada: 2 a favor, 4 en contra. Se necesitaban 4 de 6 votos a favor o en contra.", "fr": "Rejeté : 2 pour, 4 contre. Il fallait 4 voix sur 6 suffrages exprimés.", "sv": "Avslaget: 2 för, 4 emot. Det krävdes 4 av 6 ja- och nejröster."}', false, '''a'' ''build'' ''burn'' ''burns'' ''harbour'' ''it'' ''sauna'' ''we'' ''wood''', '{"bars": [{"name": "Yes", "count": "2", "isOut": false, "hasWon": false}, {"name": "No", "count": "4", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "2228-8bfc-6a94-7b35-62bf-3539-e054-11cf", "unit": "votes", "turnout": null, "hasRunOff": false}', '{"name": "Sauna", "poll": 26, "member": {"de": {"words": "We build a sauna.\nIt burns wood.", "figures": "2 dafür, 4 dagegen", "outcome": "Abgelehnt", "remarks": [], "warnings": []}, "en": {"words": "We build a sauna.\nIt burns wood.", "figures": "2 for, 4 against", "outcome": "Rejected", "remarks": [], "warnings": []}, "es": {"words": "We build a sauna.\nIt burns wood.", "figures": "2 a favor, 4 en contra", "outcome": "Rechazada", "remarks": [], "warnings": []}, "fr": {"words": "We build a sauna.\nIt burns wood.", "figures": "2 pour, 4 contre", "outcome": "Rejeté", "remarks": [], "warnings": []}, "sv": {"words": "We build a sauna.\nIt burns wood.", "figures": "2 för, 4 emot", "outcome": "Avslaget", "remarks": [], "warnings": []}}, "public": {"de": {"words": "We build a sauna.\nIt burns wood.", "figures": "2 dafür, 4 dagegen", "outcome": "Abgelehnt", "remarks": [], "warnings": []}, "en": {"words": "We build a sauna.\nIt burns wood.", "figures": "2 for, 4 against", "outcome": "Rejected", "remarks": [], "warnings": []}, "es": {"words": "We build a sauna.\nIt burns wood.", "figures": "2 a favor, 4 en contra", "outcome": "Rechazada", "remarks": [], "warnings": []}, "fr": {"words": "We build a sauna.\nIt burns wood.", "figures": "2 pour, 4 contre", "outcome": "Rejeté", "remarks": [], "warnings": []}, "sv": {"words": "We build a sauna.\nIt burns wood.", "figures": "2 för, 4 emot", "outcome": "Avslaget", "remarks": [], "warnings": []}}}'),
	(6, 1, 0, '2027-01-02 07:52:32+00', '2027-01-02', 'We buy rope for £80', '', 'carried', '4–1', '{"de": "Angenommen: 4 dafür, 1 dagegen. Nötig: 3 von 5 Ja- und Nein-Stimmen. Wortlaut am 2. Januar 2027 von Ada Berg berichtigt. Früherer Wortlaut: „We buy rope for £30“", "en": "Carried: 4 for, 1 against. It needed 3 of the 5 yes and no votes. Wording corrected by Ada Berg on 2 January 2027. Earlier wording: “We buy rope for £30”", "es": "Aprobada: 4 a favor, 1 en contra. Se necesitaban 3 de 5 votos a favor o en contra. Redacción corregida por Ada Berg el 2 de enero de 2027. Redacción anterior: «We buy rope for £30»", "fr": "Adopté : 4 pour, 1 contre. Il fallait 3 voix sur 5 suffrages exprimés. Libellé rectifié par Ada Berg le 2 janvier 2027. Libellé antérieur : « We buy rope for £30 »", "sv": "Bifallet: 4 för, 1 emot. Det krävdes 3 av 5 ja- och nejröster. Lydelsen rättades av Ada Berg den 2 januari 2027. Tidigare lydelse: ”We buy rope for £30”"}', false, '''80'' ''bui'' ''buy'' ''for'' ''rope'' ''store'' ''stores'' ''we''', '{"bars": [{"name": "Yes", "count": "4", "isOut": false, "hasWon": false}, {"name": "No", "count": "1", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "02e5-06dd-a9c3-4eab-01a8-ba97-71e7-1949", "unit": "votes", "turnout": {"of": "attendance", "count": 5, "entitled": 7}, "hasRunOff": false}', '{"name": "We buy rope for £80", "poll": 28, "member": {"de": {"words": "", "figures": "4 dafür, 1 dagegen", "outcome": "Beschlossen", "remarks": ["Wortlaut am 2. Januar 2027 von Ada Berg berichtigt.", "Früherer Wortlaut: „We buy rope for £30“"], "warnings": []}, "en": {"words": "", "figures": "4 for, 1 against", "outcome": "Resolved", "remarks": ["Wording corrected by Ada Berg on 2 January 2027.", "Earlier wording: “We buy rope for £30”"], "warnings": []}, "es": {"words": "", "figures": "4 a favor, 1 en contra", "outcome": "Acordado", "remarks": ["Redacción corregida por Ada Berg el 2 de enero de 2027.", "Redacción anterior: «We buy rope for £30»"], "warnings": []}, "fr": {"words": "", "figures": "4 pour, 1 contre", "outcome": "Décidé", "remarks": ["Libellé rectifié par Ada Berg le 2 janvier 2027.", "Libellé antérieur : « We buy rope for £30 »"], "warnings": []}, "sv": {"words": "", "figures": "4 för, 1 emot", "outcome": "Beslutat", "remarks": ["Lydelsen rättades av Ada Berg den 2 januari 2027.", "Tidigare lydelse: ”We buy rope for £30”"], "warnings": []}}, "public": {"de": {"words": "", "figures": "4 dafür, 1 dagegen", "outcome": "Beschlossen", "remarks": ["Wortlaut am 2. Januar 2027 berichtigt.", "Früherer Wortlaut: „We buy rope for £30“"], "warnings": []}, "en": {"words": "", "figures": "4 for, 1 against", "outcome": "Resolved", "remarks": ["Wording corrected on 2 January 2027.", "Earlier wording: “We buy rope for £30”"], "warnings": []}, "es": {"words": "", "figures": "4 a favor, 1 en contra", "outcome": "Acordado", "remarks": ["Redacción corregida el 2 de enero de 2027.", "Redacción anterior: «We buy rope for £30»"], "warnings": []}, "fr": {"words": "", "figures": "4 pour, 1 contre", "outcome": "Décidé", "remarks": ["Libellé rectifié le 2 janvier 2027.", "Libellé antérieur : « We buy rope for £30 »"], "warnings": []}, "sv": {"words": "", "figures": "4 för, 1 emot", "outcome": "Beslutat", "remarks": ["Lydelsen rättades den 2 januari 2027.", "Tidigare lydelse: ”We buy rope for £30”"], "warnings": []}}, "shared": {"member": {"de": {"warnings": [], "divisions": [], "sentences": []}, "en": {"warnings": [], "divisions": [], "sentences": []}, "es": {"warnings": [], "divisions": [], "sentences": []}, "fr": {"warnings": [], "divisions": [], "sentences": []}, "sv": {"warnings": [], "divisions": [], "sentences": []}}, "public": {"de": {"warnings": [], "divisions": [], "sentences": []}, "en": {"warnings": [], "divisions": [], "sentences": []}, "es": {"warnings": [], "divisions": [], "sentences": []}, "fr": {"warnings": [], "divisions": [], "sentences": []}, "sv": {"warnings": [], "divisions": [], "sentences": []}}}}'),
	(6, 1, 1, '2027-01-02 07:52:32+00', '2027-01-02', 'Buoys', 'We buy two buoys.', 'carried', '4–1', '{"de": "Angenommen: 4 dafür, 1 dagegen. Nötig: 3 von 5 Ja- und Nein-Stimmen.", "en": "Carried: 4 for, 1 against. It needed 3 of the 5 yes and no votes.", "es": "Aprobada: 4 a favor, 1 en contra. Se necesitaban 3 de 5 votos a favor o en contra.", "fr": "Adopté : 4 pour, 1 contre. Il fallait 3 voix sur 5 suffrages exprimés.", "sv": "Bifallet: 4 för, 1 emot. Det krävdes 3 av 5 ja- och nejröster."}', false, '''bui'' ''buoi'' ''buoys'' ''buy'' ''store'' ''stores'' ''two'' ''we''', '{"bars": [{"name": "Yes", "count": "4", "isOut": false, "hasWon": false}, {"name": "No", "count": "1", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "02e5-06dd-a9c3-4eab-01a8-ba97-71e7-1949", "unit": "votes", "turnout": {"of": "attendance", "count": 5, "entitled": 7}, "hasRunOff": false}', '{"name": "Buoys", "poll": 29, "member": {"de": {"words": "We buy two buoys.", "figures": "4 dafür, 1 dagegen", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "We buy two buoys.", "figures": "4 for, 1 against", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "We buy two buoys.", "figures": "4 a favor, 1 en contra", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "We buy two buoys.", "figures": "4 pour, 1 contre", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "We buy two buoys.", "figures": "4 för, 1 emot", "outcome": "Beslutat", "remarks": [], "warnings": []}}, "public": {"de": {"words": "We buy two buoys.", "figures": "4 dafür, 1 dagegen", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "We buy two buoys.", "figures": "4 for, 1 against", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "We buy two buoys.", "figures": "4 a favor, 1 en contra", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "We buy two buoys.", "figures": "4 pour, 1 contre", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "We buy two buoys.", "figures": "4 för, 1 emot", "outcome": "Beslutat", "remarks": [], "warnings": []}}}'),
	(5, 1, 2, '2027-01-02 07:52:25+00', '2027-01-02', 'Survey', 'The shore is surveyed.', 'carried', '6–0', '{"de": "Angenommen: 6 dafür, 0 dagegen. Nötig: 4 von 6 Ja- und Nein-Stimmen.", "en": "Carried: 6 for, 0 against. It needed 4 of the 6 yes and no votes.", "es": "Aprobada: 6 a favor, 0 en contra. Se necesitaban 4 de 6 votos a favor o en contra.", "fr": "Adopté : 6 pour, 0 contre. Il fallait 4 voix sur 6 suffrages exprimés.", "sv": "Bifallet: 6 för, 0 emot. Det krävdes 4 av 6 ja- och nejröster."}', false, '''harbour'' ''is'' ''sauna'' ''shore'' ''survei'' ''survey'' ''surveyed'' ''the''', '{"bars": [{"name": "Yes", "count": "6", "isOut": false, "hasWon": false}, {"name": "No", "count": "0", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "2228-8bfc-6a94-7b35-62bf-3539-e054-11cf", "unit": "votes", "turnout": null, "hasRunOff": false}', '{"name": "Sauna: Survey", "poll": 25, "member": {"de": {"words": "The shore is surveyed.", "figures": "6 dafür, 0 dagegen", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "The shore is surveyed.", "figures": "6 for, 0 against", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "The shore is surveyed.", "figures": "6 a favor, 0 en contra", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "The shore is surveyed.", "figures": "6 pour, 0 contre", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "The shore is surveyed.", "figures": "6 för, 0 emot", "outcome": "Beslutat", "remarks": [], "warnings": []}}, "public": {"de": {"words": "The shore is surveyed.", "figures": "6 dafür, 0 dagegen", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "The shore is surveyed.", "figures": "6 for, 0 against", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "The shore is surveyed.", "figures": "6 a favor, 0 en contra", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "The shore is surveyed.", "figures": "6 pour, 0 contre", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "The shore is surveyed.", "figures": "6 för, 0 emot", "outcome": "Beslutat", "remarks": [], "warnings": []}}}'),
	(5, 1, 3, '2027-01-02 07:52:25+00', '2027-01-02', 'Oars', 'The oars are blue.', 'chosen', '', '{"de": "Gewählt: Blue, mit 4 Stimmen. Nötig: 4 von 6 abgegebenen Stimmen.", "en": "Chosen: Blue, with 4 votes. It needed 4 of the 6 votes cast.", "es": "Opción elegida: Blue, con 4 votos. Se necesitaban 4 de 6 votos emitidos.", "fr": "Choix retenu : Blue, avec 4 voix. Il fallait 4 voix sur 6 votants.", "sv": "Valt: Blue, med 4 röster. Det krävdes 4 av 6 avgivna röster."}', false, '''ar'' ''are'' ''blue'' ''harbour'' ''oar'' ''oars'' ''red'' ''the''', '{"bars": [{"name": "Red", "count": "2", "isOut": false, "hasWon": false}, {"name": "Blue", "count": "4", "isOut": false, "hasWon": true}], "code": "2228-8bfc-6a94-7b35-62bf-3539-e054-11cf", "unit": "votes", "turnout": null, "hasRunOff": false}', '{"name": "Oars", "poll": 27, "member": {"de": {"words": "The oars are blue.", "figures": "Blue 4, Red 2", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "The oars are blue.", "figures": "Blue 4, Red 2", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "The oars are blue.", "figures": "Blue 4, Red 2", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "The oars are blue.", "figures": "Blue 4, Red 2", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "The oars are blue.", "figures": "Blue 4, Red 2", "outcome": "Beslutat", "remarks": [], "warnings": []}}, "public": {"de": {"words": "The oars are blue.", "figures": "Blue 4, Red 2", "outcome": "Beschlossen", "remarks": [], "warnings": []}, "en": {"words": "The oars are blue.", "figures": "Blue 4, Red 2", "outcome": "Resolved", "remarks": [], "warnings": []}, "es": {"words": "The oars are blue.", "figures": "Blue 4, Red 2", "outcome": "Acordado", "remarks": [], "warnings": []}, "fr": {"words": "The oars are blue.", "figures": "Blue 4, Red 2", "outcome": "Décidé", "remarks": [], "warnings": []}, "sv": {"words": "The oars are blue.", "figures": "Blue 4, Red 2", "outcome": "Beslutat", "remarks": [], "warnings": []}}}'),
	(5, 1, 4, '2027-01-02 07:52:25+00', '2027-01-02', '', 'Order the timber', 'noted', '', '{"en": ""}', false, '''order'' ''the'' ''timber''', NULL, NULL),
	(5, 1, 5, '2027-01-02 07:52:25+00', '2027-01-02', '', 'The jetty is the one at the north shore.', 'noted', '', '{"en": ""}', false, '''at'' ''is'' ''jetti'' ''jetty'' ''north'' ''on'' ''one'' ''shore'' ''the''', NULL, NULL);


--
-- Data for Name: delivery; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.delivery VALUES
	(1, 1, 0, 'link', '', '2027-01-02 07:51:58.787679+00'),
	(1, 2, 0, 'link', '', '2027-01-02 07:51:58.787679+00'),
	(1, 3, 0, 'link', '', '2027-01-02 07:51:58.787679+00'),
	(1, 4, 0, 'link', '', '2027-01-02 07:51:58.787679+00'),
	(1, 5, 0, 'link', '', '2027-01-02 07:51:58.787679+00'),
	(1, 6, 0, 'link', '', '2027-01-02 07:51:58.787679+00'),
	(1, 7, 0, 'link', '', '2027-01-02 07:51:58.787679+00'),
	(2, 1, 0, 'link', '', '2027-01-02 07:52:10.220989+00'),
	(2, 2, 0, 'link', '', '2027-01-02 07:52:10.220989+00'),
	(2, 3, 0, 'link', '', '2027-01-02 07:52:10.220989+00'),
	(2, 4, 0, 'link', '', '2027-01-02 07:52:10.220989+00'),
	(2, 5, 0, 'link', '', '2027-01-02 07:52:10.220989+00'),
	(2, 6, 0, 'link', '', '2027-01-02 07:52:10.220989+00'),
	(2, 7, 0, 'link', '', '2027-01-02 07:52:10.220989+00'),
	(4, 1, 0, 'link', '', '2027-01-02 07:52:18.563815+00'),
	(4, 2, 0, 'link', '', '2027-01-02 07:52:18.563815+00'),
	(4, 3, 0, 'link', '', '2027-01-02 07:52:18.563815+00'),
	(4, 4, 0, 'link', '', '2027-01-02 07:52:18.563815+00'),
	(4, 5, 0, 'link', '', '2027-01-02 07:52:18.563815+00'),
	(4, 6, 0, 'link', '', '2027-01-02 07:52:18.563815+00'),
	(4, 7, 0, 'link', '', '2027-01-02 07:52:18.563815+00'),
	(5, 1, 0, 'link', '', '2027-01-02 07:52:25.538712+00'),
	(5, 2, 0, 'link', '', '2027-01-02 07:52:25.538712+00'),
	(5, 3, 0, 'link', '', '2027-01-02 07:52:25.538712+00'),
	(5, 4, 0, 'link', '', '2027-01-02 07:52:25.538712+00'),
	(5, 5, 0, 'link', '', '2027-01-02 07:52:25.538712+00'),
	(5, 6, 0, 'link', '', '2027-01-02 07:52:25.538712+00'),
	(5, 7, 0, 'link', '', '2027-01-02 07:52:25.538712+00'),
	(6, 1, 0, 'link', '', '2027-01-02 07:52:32.405226+00'),
	(6, 2, 0, 'link', '', '2027-01-02 07:52:32.405226+00'),
	(6, 3, 0, 'link', '', '2027-01-02 07:52:32.405226+00'),
	(6, 4, 0, 'link', '', '2027-01-02 07:52:32.405226+00'),
	(6, 5, 0, 'link', '', '2027-01-02 07:52:32.405226+00'),
	(6, 6, 0, 'link', '', '2027-01-02 07:52:32.405226+00'),
	(6, 7, 0, 'link', '', '2027-01-02 07:52:32.405226+00');


--
-- Data for Name: details; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.details VALUES
	(1, 'Rowing Club', '', '', 'UTC', '', '', NULL, '{}', false, NULL),
	(2, 'Rowing Club', '', '', 'UTC', '', '', NULL, '{}', false, NULL),
	(3, 'Rowing Club', '', '', 'UTC', '', '', NULL, '{}', false, NULL),
	(4, 'Rowing Club', '', '', 'UTC', '', '', NULL, '{}', false, NULL),
	(5, 'Rowing Club', '', '', 'UTC', '', '', NULL, '{}', false, NULL),
	(6, 'Rowing Club', '', '', 'UTC', '', '', NULL, '{}', true, NULL);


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
	(21, 5, NULL, false),
	(21, 6, NULL, false),
	(22, 1, NULL, false),
	(22, 2, NULL, false),
	(22, 3, NULL, false),
	(22, 4, NULL, false),
	(22, 5, NULL, false),
	(22, 6, NULL, false),
	(23, 1, NULL, false),
	(23, 2, NULL, false),
	(23, 3, NULL, false),
	(23, 4, NULL, false),
	(23, 5, NULL, false),
	(23, 6, NULL, false),
	(24, 1, NULL, false),
	(24, 2, NULL, false),
	(24, 3, NULL, false),
	(24, 4, NULL, false),
	(24, 5, NULL, false),
	(24, 6, NULL, false),
	(25, 1, NULL, false),
	(25, 2, NULL, false),
	(25, 3, NULL, false),
	(25, 4, NULL, false),
	(25, 5, NULL, false),
	(25, 6, NULL, false),
	(27, 1, NULL, false),
	(27, 2, NULL, false),
	(27, 3, NULL, false),
	(27, 4, NULL, false),
	(27, 5, NULL, false),
	(27, 6, NULL, false),
	(29, 1, NULL, false),
	(29, 2, NULL, false),
	(29, 3, NULL, false),
	(29, 4, NULL, false),
	(29, 5, NULL, false),
	(26, 1, NULL, false),
	(26, 2, NULL, false),
	(26, 3, NULL, false),
	(26, 4, NULL, false),
	(26, 5, NULL, false),
	(26, 6, NULL, false),
	(28, 1, NULL, false),
	(28, 2, NULL, false),
	(28, 3, NULL, false),
	(28, 4, NULL, false),
	(28, 5, NULL, false);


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
	(6, -2000000010, 'Olga');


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
	(6, 1, 6, NULL, '2027-01-02 07:51:58.787679+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'fay@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(7, 1, 7, NULL, '2027-01-02 07:51:58.787679+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'gus@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(1, 1, 1, NULL, '2027-01-02 07:51:58.787679+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ada@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(2, 1, 2, NULL, '2027-01-02 07:51:58.787679+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'lind@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(3, 1, 3, NULL, '2027-01-02 07:51:58.787679+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'cy@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(4, 1, 4, NULL, '2027-01-02 07:51:58.787679+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'di@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(5, 1, 5, NULL, '2027-01-02 07:51:58.787679+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ed@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(12, 2, 5, NULL, '2027-01-02 07:52:10.220989+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ed@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(13, 2, 6, NULL, '2027-01-02 07:52:10.220989+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'fay@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(14, 2, 7, NULL, '2027-01-02 07:52:10.220989+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'gus@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(8, 2, 1, NULL, '2027-01-02 07:52:10.220989+00', NULL, '2027-01-02 07:52:10.941474+00', NULL, NULL, NULL, NULL, false, 0, NULL, 'ada@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(9, 2, 2, NULL, '2027-01-02 07:52:10.220989+00', NULL, '2027-01-02 07:52:11.031123+00', NULL, NULL, NULL, NULL, false, 0, NULL, 'lind@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(10, 2, 3, NULL, '2027-01-02 07:52:10.220989+00', NULL, '2027-01-02 07:52:11.087758+00', NULL, NULL, NULL, NULL, false, 0, NULL, 'cy@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(11, 2, 4, NULL, '2027-01-02 07:52:10.220989+00', NULL, '2027-01-02 07:52:11.136765+00', NULL, NULL, NULL, NULL, false, 0, NULL, 'di@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(15, 3, 1, NULL, NULL, NULL, '2027-01-02 07:52:15.365517+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(16, 3, 2, NULL, NULL, NULL, '2027-01-02 07:52:15.438337+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(22, 4, 1, NULL, '2027-01-02 07:52:18.563815+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ada@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(23, 4, 2, NULL, '2027-01-02 07:52:18.563815+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'lind@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(24, 4, 3, NULL, '2027-01-02 07:52:18.563815+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'cy@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(25, 4, 4, NULL, '2027-01-02 07:52:18.563815+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'di@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(26, 4, 5, NULL, '2027-01-02 07:52:18.563815+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ed@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(27, 4, 6, NULL, '2027-01-02 07:52:18.563815+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'fay@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(28, 4, 7, NULL, '2027-01-02 07:52:18.563815+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'gus@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(29, 5, 1, NULL, '2027-01-02 07:52:25.538712+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ada@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(30, 5, 2, NULL, '2027-01-02 07:52:25.538712+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'lind@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(31, 5, 3, NULL, '2027-01-02 07:52:25.538712+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'cy@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(32, 5, 4, NULL, '2027-01-02 07:52:25.538712+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'di@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(33, 5, 5, NULL, '2027-01-02 07:52:25.538712+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ed@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(34, 5, 6, NULL, '2027-01-02 07:52:25.538712+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'fay@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(35, 5, 7, NULL, '2027-01-02 07:52:25.538712+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'gus@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(36, 6, 1, NULL, '2027-01-02 07:52:32.405226+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ada@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(37, 6, 2, NULL, '2027-01-02 07:52:32.405226+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'lind@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(38, 6, 3, NULL, '2027-01-02 07:52:32.405226+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'cy@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(39, 6, 4, NULL, '2027-01-02 07:52:32.405226+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'di@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(40, 6, 5, NULL, '2027-01-02 07:52:32.405226+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'ed@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(41, 6, 6, NULL, '2027-01-02 07:52:32.405226+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'fay@example.org', false, 0, NULL, NULL, NULL, false, NULL),
	(42, 6, 7, NULL, '2027-01-02 07:52:32.405226+00', NULL, NULL, NULL, NULL, NULL, NULL, false, 0, NULL, 'gus@example.org', false, 0, NULL, NULL, NULL, false, NULL);


--
-- Data for Name: invited_guest; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: item; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.item VALUES
	(3, 1, 1, '1', 'motion', NULL, 'Paint the shed?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Paint the shed?"}', 'done', NULL, NULL, '', '2027-01-02 07:52:14.584086+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 2, 2, '2', 'election', NULL, 'Warden', '', '', NULL, false, '{"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Pia", "Quin"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "limited"}, "majority": null, "question": "Warden"}', 'done', NULL, NULL, '', '2027-01-02 07:52:14.584086+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 3, 3, '3', 'election', NULL, 'Cox', '', '', NULL, false, '{"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Pia", "Rae"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "approval"}, "majority": null, "question": "Cox"}', 'done', NULL, NULL, '', '2027-01-02 07:52:14.584086+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(1, 1, 1, '1', 'motion', NULL, 'Fee', 'The fee is 50 euros.', '', NULL, false, NULL, 'done', '2027-01-02 07:52:00.579891+00', '2027-01-02 07:52:01.864029+00', 'After this vote the treasurer thanked the meeting.', '2027-01-02 07:52:01.864029+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(1, 2, 2, '2', 'motion', NULL, 'Lease', 'The shed is let to a member.', '', NULL, false, NULL, 'done', '2027-01-02 07:52:01.864029+00', '2027-01-02 07:52:04.140652+00', '', '2027-01-02 07:52:04.140652+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 15, 5, '2.1', 'amendment', 4, 'Less', 'Up to 1,500 euros are spent on a party.', 'Cy', NULL, false, NULL, 'done', '2027-01-02 07:52:19.717396+00', '2027-01-02 07:52:19.95107+00', '', '2027-01-02 07:52:19.95107+00', '[]', NULL, 'Up to 2,000 euros are spent on a party.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}', 'done', NULL, NULL, '', '2027-01-02 07:52:09.181003+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 2, 2, '2', 'election', NULL, 'Captain', '', '', NULL, false, '{"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Pia", "Quin", "Rae"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "approval"}, "majority": null, "question": "Captain"}', 'done', NULL, NULL, '', '2027-01-02 07:52:09.181003+00', '[]', NULL, NULL, NULL, '{"at": "2027-01-02T07:52:10.568Z", "names": [2]}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 1, 1, '1', 'motion', NULL, 'Statutes', 'The statutes are replaced.', '', NULL, false, NULL, 'done', '2027-01-02 07:52:19.522338+00', '2027-01-02 07:52:19.636504+00', '', '2027-01-02 07:52:19.636504+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 2, 2, '1.1', 'motion', 1, 'Clause 1', 'Members pay yearly.', '', NULL, false, NULL, 'done', '2027-01-02 07:52:19.127365+00', '2027-01-02 07:52:19.399384+00', '', '2027-01-02 07:52:19.399384+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 3, 3, '1.2', 'motion', 1, 'Clause 2', 'The board has five seats.', '', NULL, false, NULL, 'done', '2027-01-02 07:52:19.399384+00', '2027-01-02 07:52:19.522338+00', '', '2027-01-02 07:52:19.522338+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 4, 4, '2', 'motion', NULL, 'Party', 'Up to 1,500 euros are spent on a party.', '', NULL, false, NULL, 'done', '2027-01-02 07:52:19.636504+00', '2027-01-02 07:52:20.129216+00', '', '2027-01-02 07:52:20.129216+00', '[]', 'Up to 2,000 euros are spent on a party.', 'Up to 2,000 euros are spent on a party.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 5, 6, '3', 'report', NULL, 'Name', '', '', NULL, false, NULL, 'done', '2027-01-02 07:52:20.129216+00', '2027-01-02 07:52:20.459221+00', '', '2027-01-02 07:52:20.459221+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 6, 7, '3.1', 'motion', 5, 'Club', 'We are a club.', '', NULL, false, NULL, 'done', NULL, NULL, '', '2027-01-02 07:52:20.459221+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 7, 8, '3.2', 'motion', 5, 'Society', 'We are a society.', '', NULL, false, NULL, 'done', NULL, NULL, '', '2027-01-02 07:52:20.459221+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 8, 9, '4', 'motion', NULL, 'Membership application of Kim Lark', 'The application is refused.', '', NULL, false, NULL, 'done', '2027-01-02 07:52:20.459221+00', '2027-01-02 07:52:20.705127+00', '', '2027-01-02 07:52:20.705127+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 9, 10, '5', 'motion', NULL, 'Gate', 'The gate is locked at night.', '', NULL, false, NULL, 'done', '2027-01-02 07:52:20.705127+00', '2027-01-02 07:52:21.133226+00', '', '2027-01-02 07:52:21.133226+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 10, 11, '6', 'motion', NULL, 'Hens', 'Hens are allowed.', '', NULL, false, NULL, 'done', '2027-01-02 07:52:21.133226+00', '2027-01-02 07:52:21.296946+00', '', '2027-01-02 07:52:21.296946+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 13, 14, '8', 'report', NULL, 'Seniors', '', '', NULL, false, NULL, 'done', NULL, NULL, '', '2027-01-02 07:52:21.607994+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 14, 15, '8.1', 'motion', 13, 'Budget', 'The seniors get 900 euros.', '', NULL, false, NULL, 'done', '2027-01-02 07:52:21.457855+00', '2027-01-02 07:52:21.607994+00', '', '2027-01-02 07:52:21.607994+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 12, 13, '7.1', 'motion', 11, 'Budget', 'The juniors get 300 euros.', '', NULL, false, NULL, 'done', '2027-01-02 07:52:21.296946+00', '2027-01-02 07:52:21.457855+00', '', '2027-01-02 07:52:21.457855+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(6, 1, 1, '1', 'motion', NULL, 'We buy rope for £30', '', '', NULL, false, NULL, 'done', '2027-01-02 07:52:32.884261+00', '2027-01-02 07:52:33.082103+00', '', '2027-01-02 07:52:33.082103+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(6, 2, 2, '2', 'motion', NULL, 'Buoys', 'We buy two buoys.', '', NULL, false, NULL, 'done', '2027-01-02 07:52:33.082103+00', '2027-01-02 07:52:33.258943+00', '', '2027-01-02 07:52:33.258943+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'The old ones leak.'),
	(5, 1, 1, '1', 'motion', NULL, 'Jetty', 'We build a jetty.', '', NULL, false, NULL, 'done', '2027-01-02 07:52:26.734596+00', '2027-01-02 07:52:26.996266+00', '', '2027-01-02 07:52:26.996266+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 2, 2, '1.1', 'motion', 1, 'Oak', 'It is made of oak.', '', NULL, false, NULL, 'done', '2027-01-02 07:52:26.292907+00', '2027-01-02 07:52:26.52746+00', '', '2027-01-02 07:52:26.52746+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'clause', NULL, NULL, NULL, NULL),
	(5, 3, 3, '1.2', 'motion', 1, 'Lamps', 'It has lamps.', '', NULL, false, NULL, 'done', '2027-01-02 07:52:26.52746+00', '2027-01-02 07:52:26.734596+00', '', '2027-01-02 07:52:26.734596+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'clause', NULL, NULL, NULL, NULL),
	(5, 4, 4, '2', 'motion', NULL, 'Sauna', 'We build a sauna.', '', NULL, false, NULL, 'done', '2027-01-02 07:52:27.500073+00', '2027-01-02 07:52:27.713955+00', '', '2027-01-02 07:52:27.713955+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 5, 5, '2.1', 'motion', 4, 'Stove', 'It burns wood.', '', NULL, false, NULL, 'done', '2027-01-02 07:52:26.996266+00', '2027-01-02 07:52:27.231909+00', '', '2027-01-02 07:52:27.231909+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'clause', NULL, NULL, NULL, NULL),
	(5, 6, 6, '2.2', 'motion', 4, 'Survey', 'The shore is surveyed.', '', NULL, false, NULL, 'done', '2027-01-02 07:52:27.231909+00', '2027-01-02 07:52:27.500073+00', '', '2027-01-02 07:52:27.500073+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'independent', NULL, NULL, NULL, NULL),
	(4, 11, 12, '7', 'report', NULL, 'Juniors', '', '', NULL, false, NULL, 'done', NULL, NULL, '', '2027-01-02 07:52:21.457855+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 7, 7, '3', 'report', NULL, 'Oars', '', '', NULL, false, NULL, 'done', '2027-01-02 07:52:27.713955+00', '2027-01-02 07:52:27.946499+00', '', '2027-01-02 07:52:27.946499+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 8, 8, '3.1', 'motion', 7, 'Red', 'The oars are red.', '', NULL, false, NULL, 'done', NULL, NULL, '', '2027-01-02 07:52:27.946499+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'rival', NULL, NULL, NULL, NULL),
	(5, 9, 9, '3.2', 'motion', 7, 'Blue', 'The oars are blue.', '', NULL, false, NULL, 'done', NULL, NULL, '', '2027-01-02 07:52:27.946499+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'rival', NULL, NULL, NULL, NULL);


--
-- Data for Name: item_act; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.item_act OVERRIDING SYSTEM VALUE VALUES
	(4, 15, 1, NULL, '{"by": "Olga", "type": "added"}', '2027-01-02 07:52:19.683382+00'),
	(4, 4, 2, NULL, '{"by": "Olga", "text": "Up to 2,000 euros are spent on a party.", "type": "reworded", "title": "Party"}', '2027-01-02 07:52:19.920164+00');


--
-- Data for Name: lease; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.lease VALUES
	('meetings', 1),
	('meeting 1', 1),
	('meeting 4', 1),
	('meeting 5', 1),
	('meeting 6', 1);


--
-- Data for Name: line; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.line VALUES
	(1, 1, 'joined', '{"name":"Ada Berg"}'),
	(1, 2, 'joined', '{"name":"Cy Holm"}'),
	(1, 3, 'joined', '{"name":"Bo Lind"}'),
	(1, 4, 'joined', '{"name":"Di Nash"}'),
	(1, 5, 'joined', '{"name":"Ed Olsen"}'),
	(1, 6, 'proxyRecorded', '{"principal":"Fay Gill","holder":"Ada Berg","by":"Ada Berg"}'),
	(1, 7, 'proxyRecorded', '{"principal":"Gus Ek","holder":"Cy Holm","by":"Ada Berg"}'),
	(1, 8, 'opened', '{}'),
	(1, 9, 'recording', '{}'),
	(1, 10, 'roll', '{"entitled":7}'),
	(1, 11, 'proxies', '{"people":[{"name":"Ada Berg","for":"Fay Gill"},{"name":"Cy Holm","for":"Gus Ek"}]}'),
	(1, 12, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":2,"waiver":"none"}'),
	(1, 13, 'openingFingerprint', '{"digest":"91fe-8470-c3c0-636b-ba47-47be-5f7f-a2e8"}'),
	(1, 14, 'itemBegun', '{"item":"1","title":"Fee"}'),
	(1, 15, 'organised', '{"at":"2027-01-02 07:51:58 UTC","actor":"organiser","by":"Olga","deed":"exported"}'),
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
	(1, 34, 'digest', '{"digest":"5f10-76d0-363d-9061-9d8f-f3bd-5f75-7809"}'),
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
	(1, 55, 'digest', '{"digest":"d758-8ba8-d4df-b8f0-c03c-4005-c32e-971a"}'),
	(1, 56, 'annulled', '{"number":2}'),
	(1, 57, 'annulledFor', '{"number":2,"by":"Ada Berg","reason":"Di is the tenant"}'),
	(1, 58, 'digest', '{"digest":"f63c-d48b-36d8-12d7-1b14-6391-1d55-de8f"}'),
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
	(1, 78, 'minutesFingerprint', '{"digest":"d3d4-14af-a93f-dca6-e034-8a55-efde-bf23"}'),
	(1, 79, 'finished', '{}'),
	(1, 80, 'digest', '{"digest":"0b92-97a1-6472-c541-e99c-05e7-42aa-8a08"}'),
	(1, 81, 'digest', '{"digest":"64a1-ab60-f61b-a77e-9308-4473-1db7-e216"}'),
	(1, 82, 'minutesAddress', '{"address":"…/meeting/1/KEY/minutes"}'),
	(2, 83, 'opened', '{}'),
	(2, 84, 'roll', '{"entitled":7}'),
	(2, 85, 'openingFingerprint', '{"digest":"e6da-0da2-03bd-02a3-3ea4-3d82-d5d6-f19d"}'),
	(2, 86, 'struck', '{"by":"Olga","name":"Gus Ek","reason":"Two years of fees unpaid"}'),
	(4, 159, 'checkedInOnPaper', '{"name":"Di Nash","by":"Olga"}'),
	(4, 189, 'hallCounted', '{"number":2,"papers":7,"voters":7,"name":"Olga","by":"Olga"}'),
	(4, 200, 'pollOpened', '{"question":"Statutes"}'),
	(4, 201, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 202, 'byMajority', '{"number":3,"electors":7,"bound":"atLeast","numerator":2,"denominator":3,"base":"decided"}'),
	(4, 203, 'heldInHall', '{"number":3,"manner":"hands"}'),
	(4, 205, 'pollEnded', '{}'),
	(4, 206, 'tally', '{"answer":"Yes","votes":4}'),
	(4, 207, 'tally', '{"answer":"No","votes":3}'),
	(4, 208, 'tally', '{"answer":"Abstain","votes":0}'),
	(4, 209, 'turnout', '{"number":3,"silent":0,"electors":7}'),
	(4, 210, 'notCarried', '{"yes":4,"of":7,"percent":57.1,"needed":5,"base":"decided","abstain":0}'),
	(4, 211, 'voteFingerprint', '{"digest":"5e6b-2b61-610c-24f3-3bd5-2087-7483-f125"}'),
	(4, 215, 'itemBegun', '{"item":"2.1","title":"Less"}'),
	(4, 221, 'pollEnded', '{}'),
	(4, 222, 'tally', '{"answer":"Yes","votes":5}'),
	(4, 223, 'tally', '{"answer":"No","votes":1}'),
	(4, 224, 'tally', '{"answer":"Abstain","votes":1}'),
	(4, 225, 'turnout', '{"number":4,"silent":0,"electors":7}'),
	(4, 226, 'carried', '{"yes":5,"of":6,"percent":83.3,"needed":4,"base":"decided","abstain":1}'),
	(4, 227, 'voteFingerprint', '{"digest":"9fa4-74bd-5f0b-c4ef-dad9-85e9-082a-aa2e"}'),
	(4, 246, 'itemClosed', '{"item":"2"}'),
	(4, 247, 'itemBegun', '{"item":"3","title":"Name"}'),
	(4, 292, 'digest', '{"digest":"9cc6-2f31-d52f-9af3-2c03-dd1f-784a-2277"}'),
	(4, 294, 'pollEnded', '{}'),
	(4, 295, 'tally', '{"answer":"Yes","votes":5}'),
	(4, 296, 'tally', '{"answer":"No","votes":2}'),
	(4, 297, 'tally', '{"answer":"Abstain","votes":0}'),
	(4, 298, 'turnout', '{"number":9,"silent":0,"electors":7}'),
	(4, 299, 'carried', '{"yes":5,"of":7,"percent":71.4,"needed":4,"base":"decided","abstain":0}'),
	(4, 300, 'voteFingerprint', '{"digest":"661e-24a1-2241-063e-f196-0838-5160-6260"}'),
	(4, 316, 'pollEnded', '{}'),
	(4, 317, 'declared', '{"number":11,"result":"carried"}'),
	(4, 318, 'voteFingerprint', '{"digest":"4434-173c-e069-bc5f-f883-5d29-d498-c99d"}'),
	(5, 340, 'checkedInOnPaper', '{"name":"Ed Olsen","by":"Olga"}'),
	(5, 342, 'opened', '{}'),
	(5, 343, 'recording', '{}'),
	(5, 344, 'roll', '{"entitled":7}'),
	(5, 345, 'censusWaived', '{"here":6,"entitled":7,"percent":85.7,"represented":0,"waiver":"none"}'),
	(5, 346, 'openingFingerprint', '{"digest":"3b9a-5fe6-f925-fb2b-c1da-d47d-4cdc-d3f0"}'),
	(5, 386, 'hallCounted', '{"number":3,"papers":6,"voters":6,"name":"Olga","by":"Olga"}'),
	(5, 397, 'pollOpened', '{"question":"Stove"}'),
	(5, 398, 'censusWaived', '{"here":6,"entitled":7,"percent":85.7,"represented":0,"waiver":"none"}'),
	(5, 399, 'byMajority', '{"number":4,"electors":6,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(5, 400, 'heldInHall', '{"number":4,"manner":"hands"}'),
	(5, 401, 'wordsPut', '{"number":4,"words":"It burns wood."}'),
	(5, 410, 'itemClosed', '{"item":"2.1"}'),
	(5, 411, 'itemBegun', '{"item":"2.2","title":"Survey"}'),
	(5, 426, 'digest', '{"digest":"75e3-563e-c7a3-0232-7946-e070-851e-e715"}'),
	(5, 435, 'pollEnded', '{}'),
	(5, 436, 'tally', '{"answer":"Yes","votes":2}'),
	(5, 437, 'tally', '{"answer":"No","votes":4}'),
	(5, 438, 'tally', '{"answer":"Abstain","votes":0}'),
	(5, 439, 'turnout', '{"number":6,"silent":0,"electors":6}'),
	(5, 440, 'notCarried', '{"yes":2,"of":6,"percent":33.3,"needed":4,"base":"decided","abstain":0}'),
	(5, 441, 'voteFingerprint', '{"digest":"e1a1-4ed3-d2bb-b07d-30ff-1037-9124-5838"}'),
	(6, 466, 'checkedInOnPaper', '{"name":"Bo Lind","by":"Olga"}'),
	(6, 470, 'opened', '{}'),
	(6, 471, 'recording', '{}'),
	(6, 476, 'organised', '{"at":"2027-01-02 07:52:32 UTC","actor":"organiser","by":"Olga","deed":"exported"}'),
	(6, 482, 'pollEnded', '{}'),
	(6, 483, 'tally', '{"answer":"Yes","votes":4}'),
	(6, 484, 'tally', '{"answer":"No","votes":1}'),
	(6, 485, 'tally', '{"answer":"Abstain","votes":0}'),
	(6, 486, 'turnout', '{"number":1,"silent":0,"electors":5}'),
	(6, 487, 'carried', '{"yes":4,"of":5,"percent":80,"needed":3,"base":"decided","abstain":0}'),
	(6, 488, 'voteFingerprint', '{"digest":"cc86-9830-f4a3-497d-6511-0810-8ccc-83a0"}'),
	(6, 498, 'pollEnded', '{}'),
	(6, 499, 'tally', '{"answer":"Yes","votes":4}'),
	(6, 500, 'tally', '{"answer":"No","votes":1}'),
	(6, 501, 'tally', '{"answer":"Abstain","votes":0}'),
	(6, 502, 'turnout', '{"number":2,"silent":0,"electors":5}'),
	(6, 503, 'carried', '{"yes":4,"of":5,"percent":80,"needed":3,"base":"decided","abstain":0}'),
	(6, 504, 'voteFingerprint', '{"digest":"3e7d-c62e-3578-cd92-d7a3-606d-7ad1-4ecc"}'),
	(2, 87, 'organised', '{"at":"2027-01-02 07:52:10 UTC","actor":"organiser","by":"Olga","deed":"exported"}'),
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
	(3, 153, 'minutesFingerprint', '{"digest":"a7b2-2237-555e-015c-a1ca-3fd5-cff3-b2f2"}'),
	(3, 154, 'finished', '{}'),
	(4, 163, 'opened', '{}'),
	(4, 164, 'recording', '{}'),
	(4, 165, 'roll', '{"entitled":7}'),
	(4, 166, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 167, 'openingFingerprint', '{"digest":"0d67-09ee-7409-21ff-7393-4472-6540-a7f8"}'),
	(4, 204, 'hallCounted', '{"number":3,"papers":7,"voters":7,"name":"Olga","by":"Olga"}'),
	(4, 214, 'digest', '{"digest":"3f31-26a7-cbd6-61de-70ce-acb2-5fb7-5e7e"}'),
	(4, 220, 'hallCounted', '{"number":4,"papers":7,"voters":7,"name":"Olga","by":"Olga"}'),
	(4, 229, 'digest', '{"digest":"2277-4d3d-07be-3750-032e-139f-d316-28d3"}'),
	(4, 237, 'pollEnded', '{}'),
	(4, 238, 'tally', '{"answer":"Yes","votes":6}'),
	(4, 239, 'tally', '{"answer":"No","votes":1}'),
	(4, 240, 'tally', '{"answer":"Abstain","votes":0}'),
	(4, 241, 'turnout', '{"number":5,"silent":0,"electors":7}'),
	(4, 242, 'carried', '{"yes":6,"of":7,"percent":85.7,"needed":4,"base":"decided","abstain":0}'),
	(4, 243, 'voteFingerprint', '{"digest":"f6d8-5df4-3f36-c51f-9f93-f484-9368-e00e"}'),
	(4, 261, 'digest', '{"digest":"7a6a-9b00-3702-55f9-ee70-bcb5-c281-c18a"}'),
	(4, 303, 'digest', '{"digest":"1515-7c27-90ba-98f7-9a1a-a565-3056-f099"}'),
	(4, 329, 'itemClosed', '{"item":"8.1"}'),
	(4, 330, 'minutesFingerprint', '{"digest":"b59a-51c7-5779-1dfd-16aa-84c5-1f84-8c86"}'),
	(4, 331, 'finished', '{}'),
	(5, 335, 'joined', '{"name":"Olga"}'),
	(2, 114, 'minutesFingerprint', '{"digest":"3f23-df72-1138-8297-98f6-564d-85ba-c173"}'),
	(2, 115, 'finished', '{}'),
	(4, 156, 'checkedInOnPaper', '{"name":"Ada Berg","by":"Olga"}'),
	(4, 162, 'checkedInOnPaper', '{"name":"Gus Ek","by":"Olga"}'),
	(4, 168, 'organised', '{"at":"2027-01-02 07:52:18 UTC","actor":"organiser","by":"Olga","deed":"exported"}'),
	(4, 175, 'pollEnded', '{}'),
	(4, 176, 'tally', '{"answer":"Yes","votes":6}'),
	(4, 177, 'tally', '{"answer":"No","votes":1}'),
	(4, 178, 'tally', '{"answer":"Abstain","votes":0}'),
	(4, 179, 'turnout', '{"number":1,"silent":0,"electors":7}'),
	(4, 180, 'carried', '{"yes":6,"of":7,"percent":85.7,"needed":4,"base":"decided","abstain":0}'),
	(4, 181, 'voteFingerprint', '{"digest":"9640-d14f-7749-710a-cef4-336c-a4dc-b04e"}'),
	(4, 190, 'pollEnded', '{}'),
	(4, 191, 'tally', '{"answer":"Yes","votes":5}'),
	(4, 192, 'tally', '{"answer":"No","votes":2}'),
	(4, 193, 'tally', '{"answer":"Abstain","votes":0}'),
	(4, 194, 'turnout', '{"number":2,"silent":0,"electors":7}'),
	(4, 195, 'carried', '{"yes":5,"of":7,"percent":71.4,"needed":4,"base":"decided","abstain":0}'),
	(4, 196, 'voteFingerprint', '{"digest":"03fb-159c-ea99-b837-7480-7903-032d-c8ff"}'),
	(4, 216, 'pollOpened', '{"question":"Less"}'),
	(4, 217, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 218, 'byMajority', '{"number":4,"electors":7,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(4, 219, 'heldInHall', '{"number":4,"manner":"hands"}'),
	(4, 228, 'itemAmended', '{"item":"2"}'),
	(4, 255, 'pollEnded', '{}'),
	(4, 256, 'tally', '{"answer":"Club","votes":2}'),
	(4, 257, 'tally', '{"answer":"Society","votes":5}'),
	(4, 258, 'turnout', '{"number":6,"silent":0,"electors":7}'),
	(4, 259, 'chosenByMost', '{"answer":"Society"}'),
	(4, 260, 'voteFingerprint', '{"digest":"900d-7628-50fd-c9ff-62bc-fa45-b0cc-f1b6"}'),
	(4, 264, 'pollOpened', '{"question":"Membership application of Kim Lark"}'),
	(4, 265, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 266, 'byMajority', '{"number":7,"electors":7,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(4, 267, 'heldInHall', '{"number":7,"manner":"declared"}'),
	(4, 274, 'digest', '{"digest":"dae3-f15e-59fc-b2a3-fd79-d5fb-7f25-1e19"}'),
	(4, 304, 'pollOpened', '{"question":"Hens"}'),
	(4, 305, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 306, 'byMajority', '{"number":10,"electors":7,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(4, 307, 'heldInHall', '{"number":10,"manner":"hands"}'),
	(4, 312, 'pollOpened', '{"question":"Budget"}'),
	(4, 313, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 314, 'byMajority', '{"number":11,"electors":7,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(4, 315, 'heldInHall', '{"number":11,"manner":"declared"}'),
	(4, 319, 'itemClosed', '{"item":"7.1"}'),
	(4, 320, 'itemBegun', '{"item":"8.1","title":"Budget"}'),
	(4, 322, 'pollOpened', '{"question":"Budget"}'),
	(4, 323, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 324, 'byMajority', '{"number":12,"electors":7,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(4, 325, 'heldInHall', '{"number":12,"manner":"declared"}'),
	(5, 381, 'pollOpened', '{"question":"Jetty"}'),
	(5, 382, 'censusWaived', '{"here":6,"entitled":7,"percent":85.7,"represented":0,"waiver":"none"}'),
	(5, 383, 'byMajority', '{"number":3,"electors":6,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(5, 384, 'heldInHall', '{"number":3,"manner":"hands"}'),
	(5, 385, 'wordsPut', '{"number":3,"words":"We build a jetty. It is made of oak."}'),
	(5, 394, 'itemClosed', '{"item":"1"}'),
	(5, 395, 'itemBegun', '{"item":"2.1","title":"Stove"}'),
	(5, 413, 'pollOpened', '{"question":"Survey"}'),
	(5, 414, 'censusWaived', '{"here":6,"entitled":7,"percent":85.7,"represented":0,"waiver":"none"}'),
	(5, 415, 'byMajority', '{"number":5,"electors":6,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(5, 416, 'heldInHall', '{"number":5,"manner":"hands"}'),
	(5, 417, 'wordsPut', '{"number":5,"words":"The shore is surveyed."}'),
	(5, 427, 'itemClosed', '{"item":"2.2"}'),
	(5, 428, 'itemBegun', '{"item":"2","title":"Sauna"}'),
	(5, 442, 'itemClosed', '{"item":"2"}'),
	(5, 443, 'itemBegun', '{"item":"3","title":"Oars"}'),
	(5, 445, 'pollOpened', '{"question":"Oars"}'),
	(5, 446, 'censusWaived', '{"here":6,"entitled":7,"percent":85.7,"represented":0,"waiver":"none"}'),
	(5, 447, 'byMajority', '{"number":7,"electors":6,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(5, 448, 'heldInHall', '{"number":7,"manner":"hands"}'),
	(5, 449, 'wordingPut', '{"number":7,"answer":"Red","words":"The oars are red."}'),
	(5, 450, 'wordingPut', '{"number":7,"answer":"Blue","words":"The oars are blue."}'),
	(5, 459, 'itemClosed', '{"item":"3"}'),
	(5, 460, 'minutesFingerprint', '{"digest":"c17e-af73-5a7c-236d-17df-d609-0257-0c99"}'),
	(5, 461, 'finished', '{}'),
	(6, 469, 'checkedInOnPaper', '{"name":"Ed Olsen","by":"Olga"}'),
	(6, 492, 'pollOpened', '{"question":"Buoys"}'),
	(6, 493, 'censusWaived', '{"here":5,"entitled":7,"percent":71.4,"represented":0,"waiver":"none"}'),
	(6, 494, 'byMajority', '{"number":2,"electors":5,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(6, 495, 'heldInHall', '{"number":2,"manner":"hands"}'),
	(6, 496, 'wordsPut', '{"number":2,"words":"We buy two buoys."}'),
	(3, 116, 'opened', '{}'),
	(3, 117, 'roll', '{"entitled":7}'),
	(3, 118, 'openingFingerprint', '{"digest":"3fe8-1e4d-a10c-ea74-a702-b54b-919f-accd"}'),
	(4, 155, 'joined', '{"name":"Olga"}'),
	(4, 157, 'checkedInOnPaper', '{"name":"Bo Lind","by":"Olga"}'),
	(4, 161, 'checkedInOnPaper', '{"name":"Fay Gill","by":"Olga"}'),
	(4, 170, 'pollOpened', '{"question":"Clause 1"}'),
	(4, 171, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 172, 'byMajority', '{"number":1,"electors":7,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(4, 173, 'heldInHall', '{"number":1,"manner":"hands"}'),
	(4, 184, 'digest', '{"digest":"e994-13cc-ca52-bdd4-9e39-a867-fdc8-f5ee"}'),
	(4, 197, 'itemClosed', '{"item":"1.2"}'),
	(4, 198, 'itemBegun', '{"item":"1","title":"Statutes"}'),
	(4, 232, 'pollOpened', '{"question":"Party"}'),
	(4, 233, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 234, 'byMajority', '{"number":5,"electors":7,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(4, 235, 'heldInHall', '{"number":5,"manner":"hands"}'),
	(4, 244, 'noted', '{"number":1,"by":"Olga","note":"After this vote there was a recess."}'),
	(4, 248, 'pollOpened', '{"question":"Name"}'),
	(4, 249, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 250, 'byMostVotes', '{"number":6,"electors":7}'),
	(4, 251, 'heldInHall', '{"number":6,"manner":"hands"}'),
	(4, 252, 'wordingPut', '{"number":6,"answer":"Club","words":"We are a club."}'),
	(4, 253, 'wordingPut', '{"number":6,"answer":"Society","words":"We are a society."}'),
	(4, 262, 'itemClosed', '{"item":"3"}'),
	(4, 263, 'itemBegun', '{"item":"4","title":"Membership application of Kim Lark"}'),
	(4, 272, 'itemClosed', '{"item":"4"}'),
	(4, 273, 'itemBegun', '{"item":"5","title":"Gate"}'),
	(4, 279, 'hallCounted', '{"number":8,"papers":7,"voters":7,"name":"Olga","by":"Olga"}'),
	(4, 287, 'pollOpened', '{"question":"Gate, once more"}'),
	(4, 288, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 289, 'byMajority', '{"number":9,"electors":7,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(4, 290, 'heldInHall', '{"number":9,"manner":"hands"}'),
	(4, 291, 'repeats', '{"number":9,"earlier":8}'),
	(4, 293, 'hallCounted', '{"number":9,"papers":7,"voters":7,"name":"Olga","by":"Olga"}'),
	(4, 301, 'itemClosed', '{"item":"5"}'),
	(4, 302, 'itemBegun', '{"item":"6","title":"Hens"}'),
	(4, 308, 'pollAborted', '{}'),
	(4, 309, 'voteFingerprint', '{"digest":"6aff-411f-0c14-d61a-950a-53ba-673c-2f4b"}'),
	(4, 310, 'itemClosed', '{"item":"6"}'),
	(4, 311, 'itemBegun', '{"item":"7.1","title":"Budget"}'),
	(5, 339, 'checkedInOnPaper', '{"name":"Di Nash","by":"Olga"}'),
	(5, 348, 'itemBegun', '{"item":"1.1","title":"Oak"}'),
	(5, 362, 'digest', '{"digest":"1e80-56e8-cb60-5e38-591e-88d2-11af-25b7"}'),
	(5, 365, 'pollOpened', '{"question":"Lamps"}'),
	(5, 366, 'censusWaived', '{"here":6,"entitled":7,"percent":85.7,"represented":0,"waiver":"none"}'),
	(5, 367, 'byMajority', '{"number":2,"electors":6,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(5, 368, 'heldInHall', '{"number":2,"manner":"hands"}'),
	(5, 369, 'wordsPut', '{"number":2,"words":"It has lamps."}'),
	(5, 371, 'pollEnded', '{}'),
	(5, 372, 'tally', '{"answer":"Yes","votes":2}'),
	(5, 373, 'tally', '{"answer":"No","votes":4}'),
	(5, 374, 'tally', '{"answer":"Abstain","votes":0}'),
	(5, 375, 'turnout', '{"number":2,"silent":0,"electors":6}'),
	(5, 376, 'notCarried', '{"yes":2,"of":6,"percent":33.3,"needed":4,"base":"decided","abstain":0}'),
	(5, 377, 'voteFingerprint', '{"digest":"8634-e8fe-c343-d1cd-e696-9cfd-22a8-3bc2"}'),
	(5, 396, 'digest', '{"digest":"4045-cc98-c300-616b-13dd-b5cd-b64f-0287"}'),
	(5, 403, 'pollEnded', '{}'),
	(5, 404, 'tally', '{"answer":"Yes","votes":4}'),
	(5, 405, 'tally', '{"answer":"No","votes":2}'),
	(5, 406, 'tally', '{"answer":"Abstain","votes":0}'),
	(5, 407, 'turnout', '{"number":4,"silent":0,"electors":6}'),
	(5, 408, 'carried', '{"yes":4,"of":6,"percent":66.6,"needed":4,"base":"decided","abstain":0}'),
	(5, 409, 'voteFingerprint', '{"digest":"b7da-b93f-8d7b-08de-994f-f9b5-24be-0df3"}'),
	(5, 429, 'pollOpened', '{"question":"Sauna"}'),
	(5, 430, 'censusWaived', '{"here":6,"entitled":7,"percent":85.7,"represented":0,"waiver":"none"}'),
	(5, 431, 'byMajority', '{"number":6,"electors":6,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(5, 432, 'heldInHall', '{"number":6,"manner":"hands"}'),
	(5, 433, 'wordsPut', '{"number":6,"words":"We build a sauna. It burns wood."}'),
	(5, 451, 'hallCounted', '{"number":7,"papers":6,"voters":6,"name":"Olga","by":"Olga"}'),
	(6, 465, 'checkedInOnPaper', '{"name":"Ada Berg","by":"Olga"}'),
	(6, 489, 'digest', '{"digest":"2a9c-693b-53ce-08ee-15ce-ae8f-8654-e935"}'),
	(6, 506, 'itemClosed', '{"item":"2"}'),
	(6, 507, 'minutesFingerprint', '{"digest":"bddd-2ddf-6b78-3ac2-0dda-b1d4-302f-4d67"}'),
	(6, 508, 'finished', '{}'),
	(4, 158, 'checkedInOnPaper', '{"name":"Cy Holm","by":"Olga"}'),
	(4, 160, 'checkedInOnPaper', '{"name":"Ed Olsen","by":"Olga"}'),
	(4, 169, 'itemBegun', '{"item":"1.1","title":"Clause 1"}'),
	(4, 174, 'hallCounted', '{"number":1,"papers":7,"voters":7,"name":"Olga","by":"Olga"}'),
	(4, 182, 'itemClosed', '{"item":"1.1"}'),
	(4, 183, 'itemBegun', '{"item":"1.2","title":"Clause 2"}'),
	(4, 185, 'pollOpened', '{"question":"Clause 2"}'),
	(4, 186, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 187, 'byMajority', '{"number":2,"electors":7,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(4, 188, 'heldInHall', '{"number":2,"manner":"hands"}'),
	(4, 199, 'digest', '{"digest":"9089-6c0b-59af-05ee-3a0e-fac5-4cd3-be0f"}'),
	(4, 212, 'itemClosed', '{"item":"1"}'),
	(4, 213, 'itemBegun', '{"item":"2","title":"Party"}'),
	(4, 230, 'itemClosed', '{"item":"2.1"}'),
	(4, 231, 'itemBegun', '{"item":"2","title":"Party"}'),
	(4, 236, 'hallCounted', '{"number":5,"papers":7,"voters":7,"name":"Olga","by":"Olga"}'),
	(4, 245, 'digest', '{"digest":"7e04-1b65-fa79-7852-bf43-c1dc-5157-b98e"}'),
	(4, 254, 'hallCounted', '{"number":6,"papers":7,"voters":7,"name":"Olga","by":"Olga"}'),
	(4, 268, 'pollEnded', '{}'),
	(4, 269, 'declared', '{"number":7,"result":"carried"}'),
	(4, 270, 'declaredWords', '{"number":7,"words":"unanimously"}'),
	(4, 271, 'voteFingerprint', '{"digest":"03b4-cf60-5f08-21a4-fcb0-7d79-65c1-b057"}'),
	(4, 275, 'pollOpened', '{"question":"Gate"}'),
	(4, 276, 'censusWaived', '{"here":7,"entitled":7,"percent":100,"represented":0,"waiver":"none"}'),
	(4, 277, 'byMajority', '{"number":8,"electors":7,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(4, 278, 'heldInHall', '{"number":8,"manner":"hands"}'),
	(4, 280, 'pollEnded', '{}'),
	(4, 281, 'tally', '{"answer":"Yes","votes":3}'),
	(4, 282, 'tally', '{"answer":"No","votes":4}'),
	(4, 283, 'tally', '{"answer":"Abstain","votes":0}'),
	(4, 284, 'turnout', '{"number":8,"silent":0,"electors":7}'),
	(4, 285, 'notCarried', '{"yes":3,"of":7,"percent":42.8,"needed":4,"base":"decided","abstain":0}'),
	(4, 286, 'voteFingerprint', '{"digest":"e0f5-17b0-ff83-1aae-cf6f-267f-5f13-e47a"}'),
	(4, 321, 'digest', '{"digest":"1213-eb91-f989-9139-4a16-90d8-6aea-1a70"}'),
	(4, 326, 'pollEnded', '{}'),
	(4, 327, 'declared', '{"number":12,"result":"rejected"}'),
	(4, 328, 'voteFingerprint', '{"digest":"92f4-28b9-92af-8c7a-f807-c203-131f-a963"}'),
	(4, 332, 'digest', '{"digest":"3942-ca47-c206-195c-473d-3eb9-a670-63eb"}'),
	(4, 333, 'digest', '{"digest":"01e5-00a1-cd2a-5a3f-682e-5287-a4e4-660b"}'),
	(4, 334, 'minutesAddress', '{"address":"…/meeting/4/KEY/minutes"}'),
	(5, 336, 'checkedInOnPaper', '{"name":"Ada Berg","by":"Olga"}'),
	(5, 338, 'checkedInOnPaper', '{"name":"Cy Holm","by":"Olga"}'),
	(5, 349, 'pollOpened', '{"question":"Oak"}'),
	(5, 350, 'censusWaived', '{"here":6,"entitled":7,"percent":85.7,"represented":0,"waiver":"none"}'),
	(5, 351, 'byMajority', '{"number":1,"electors":6,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(5, 352, 'heldInHall', '{"number":1,"manner":"hands"}'),
	(5, 353, 'wordsPut', '{"number":1,"words":"It is made of oak."}'),
	(5, 354, 'hallCounted', '{"number":1,"papers":6,"voters":6,"name":"Olga","by":"Olga"}'),
	(5, 363, 'itemClosed', '{"item":"1.1"}'),
	(5, 364, 'itemBegun', '{"item":"1.2","title":"Lamps"}'),
	(5, 370, 'hallCounted', '{"number":2,"papers":6,"voters":6,"name":"Olga","by":"Olga"}'),
	(5, 380, 'digest', '{"digest":"16f6-460d-79ee-72ea-5653-be14-8eb9-6fca"}'),
	(5, 402, 'hallCounted', '{"number":4,"papers":6,"voters":6,"name":"Olga","by":"Olga"}'),
	(5, 418, 'hallCounted', '{"number":5,"papers":6,"voters":6,"name":"Olga","by":"Olga"}'),
	(5, 452, 'pollEnded', '{}'),
	(5, 453, 'tally', '{"answer":"Red","votes":2}'),
	(5, 454, 'tally', '{"answer":"Blue","votes":4}'),
	(5, 455, 'turnout', '{"number":7,"silent":0,"electors":6}'),
	(5, 456, 'chosen', '{"answer":"Blue","yes":4,"of":6,"percent":66.6,"needed":4,"base":"decided"}'),
	(5, 457, 'voteFingerprint', '{"digest":"5fb4-fb15-128c-f146-50f1-cf98-67a5-1dd3"}'),
	(5, 462, 'digest', '{"digest":"2228-8bfc-6a94-7b35-62bf-3539-e054-11cf"}'),
	(5, 463, 'minutesAddress', '{"address":"…/meeting/5/KEY/minutes"}'),
	(6, 464, 'joined', '{"name":"Olga"}'),
	(6, 468, 'checkedInOnPaper', '{"name":"Di Nash","by":"Olga"}'),
	(6, 475, 'itemBegun', '{"item":"1","title":"We buy rope for £30"}'),
	(6, 477, 'pollOpened', '{"question":"We buy rope for £30"}'),
	(6, 478, 'censusWaived', '{"here":5,"entitled":7,"percent":71.4,"represented":0,"waiver":"none"}'),
	(6, 479, 'byMajority', '{"number":1,"electors":5,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(6, 480, 'heldInHall', '{"number":1,"manner":"hands"}'),
	(5, 337, 'checkedInOnPaper', '{"name":"Bo Lind","by":"Olga"}'),
	(5, 341, 'checkedInOnPaper', '{"name":"Fay Gill","by":"Olga"}'),
	(5, 347, 'organised', '{"at":"2027-01-02 07:52:25 UTC","actor":"organiser","by":"Olga","deed":"exported"}'),
	(5, 355, 'pollEnded', '{}'),
	(5, 356, 'tally', '{"answer":"Yes","votes":5}'),
	(5, 357, 'tally', '{"answer":"No","votes":1}'),
	(5, 358, 'tally', '{"answer":"Abstain","votes":0}'),
	(5, 359, 'turnout', '{"number":1,"silent":0,"electors":6}'),
	(5, 360, 'carried', '{"yes":5,"of":6,"percent":83.3,"needed":4,"base":"decided","abstain":0}'),
	(5, 361, 'voteFingerprint', '{"digest":"3ba4-4afd-3ce3-f319-8f92-5063-29b6-f088"}'),
	(5, 378, 'itemClosed', '{"item":"1.2"}'),
	(5, 379, 'itemBegun', '{"item":"1","title":"Jetty"}'),
	(5, 387, 'pollEnded', '{}'),
	(5, 388, 'tally', '{"answer":"Yes","votes":4}'),
	(5, 389, 'tally', '{"answer":"No","votes":1}'),
	(5, 390, 'tally', '{"answer":"Abstain","votes":1}'),
	(5, 391, 'turnout', '{"number":3,"silent":0,"electors":6}'),
	(5, 392, 'carried', '{"yes":4,"of":5,"percent":80,"needed":3,"base":"decided","abstain":1}'),
	(5, 393, 'voteFingerprint', '{"digest":"2701-0a79-3342-fe80-b9ed-6620-57c4-1951"}'),
	(5, 412, 'digest', '{"digest":"3e86-ccf8-756c-c06f-745d-9843-1250-397d"}'),
	(5, 419, 'pollEnded', '{}'),
	(5, 420, 'tally', '{"answer":"Yes","votes":6}'),
	(5, 421, 'tally', '{"answer":"No","votes":0}'),
	(5, 422, 'tally', '{"answer":"Abstain","votes":0}'),
	(5, 423, 'turnout', '{"number":5,"silent":0,"electors":6}'),
	(5, 424, 'carried', '{"yes":6,"of":6,"percent":100,"needed":4,"base":"decided","abstain":0}'),
	(5, 425, 'voteFingerprint', '{"digest":"8681-80ae-aea8-e71d-10bc-7fce-d112-568e"}'),
	(5, 434, 'hallCounted', '{"number":6,"papers":6,"voters":6,"name":"Olga","by":"Olga"}'),
	(5, 444, 'digest', '{"digest":"73bc-6bb5-ea52-027a-d0e6-acda-a8fc-d841"}'),
	(5, 458, 'digest', '{"digest":"9896-4c77-dbcf-c2dd-eeec-d3a8-2251-0920"}'),
	(6, 467, 'checkedInOnPaper', '{"name":"Cy Holm","by":"Olga"}'),
	(6, 472, 'roll', '{"entitled":7}'),
	(6, 473, 'censusWaived', '{"here":5,"entitled":7,"percent":71.4,"represented":0,"waiver":"none"}'),
	(6, 474, 'openingFingerprint', '{"digest":"5ae8-f380-c23e-3009-5c6f-aad4-01b3-b522"}'),
	(6, 481, 'hallCounted', '{"number":1,"papers":5,"voters":5,"name":"Olga","by":"Olga"}'),
	(6, 490, 'itemClosed', '{"item":"1"}'),
	(6, 491, 'itemBegun', '{"item":"2","title":"Buoys"}'),
	(6, 497, 'hallCounted', '{"number":2,"papers":5,"voters":5,"name":"Olga","by":"Olga"}'),
	(6, 505, 'digest', '{"digest":"b849-0b26-2162-8bfb-5f61-dc60-ed82-cbc5"}'),
	(6, 509, 'digest', '{"digest":"02e5-06dd-a9c3-4eab-01a8-ba97-71e7-1949"}'),
	(6, 510, 'minutesAddress', '{"address":"…/meeting/6/KEY/minutes"}');


--
-- Data for Name: link_log; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.link_log OVERRIDING SYSTEM VALUE VALUES
	(9, 'exported', 1, NULL, 'Olga', '2027-01-02 07:51:58.787679+00', NULL),
	(18, 'exported', 2, NULL, 'Olga', '2027-01-02 07:52:10.220989+00', NULL),
	(35, 'exported', 4, NULL, 'Olga', '2027-01-02 07:52:18.563815+00', NULL),
	(44, 'exported', 5, NULL, 'Olga', '2027-01-02 07:52:25.538712+00', NULL),
	(53, 'exported', 6, NULL, 'Olga', '2027-01-02 07:52:32.405226+00', NULL);


--
-- Data for Name: link_log_said; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.link_log_said VALUES
	(1, 9),
	(2, 18),
	(3, 18),
	(4, 35),
	(5, 44),
	(6, 53);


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
	('9bdfd2e0-92ea-48ec-bf03-3feb580a8035', '2027-01-02 07:52:15.601785+00', '2027-01-02 07:52:15.601785+00');


--
-- Data for Name: long_clock; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_clock VALUES
	(true, '2027-01-02 07:52:15.599226+00');


--
-- Data for Name: long_form; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: long_incident; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_incident OVERRIDING SYSTEM VALUE VALUES
	(1, 1, '2027-01-02 07:51:58.992319+00', '{"by": "Ada Berg", "how": "entered", "name": "Fay Gill", "type": "proxyRecorded", "holder": "Ada Berg", "member": 6, "isBeforeOpening": true}', '{"byId": 1}'),
	(2, 1, '2027-01-02 07:51:59.077082+00', '{"by": "Ada Berg", "how": "entered", "name": "Gus Ek", "type": "proxyRecorded", "holder": "Cy Holm", "member": 7, "isBeforeOpening": true}', '{"byId": 1}'),
	(3, 1, '2027-01-02 07:52:03.694775+00', '{"by": "Ada Berg", "name": "Ed Olsen", "type": "rightChanged", "member": 5, "reason": "Ed has resigned", "isEntitled": false}', '{"byId": 1, "wasMember": true}'),
	(4, 1, '2027-01-02 07:52:03.799428+00', '{"by": "Ada Berg", "type": "putDiffers", "what": "voters", "after": "everybody except Di Nash", "before": "everybody", "number": 3}', NULL),
	(5, 2, '2027-01-02 07:52:10.301088+00', '{"by": "Olga", "name": "Gus Ek", "type": "struck", "vote": "none", "member": 7, "reason": "Two years of fees unpaid"}', '{"wasMember": true}'),
	(6, 2, '2027-01-02 07:52:10.56212+00', '{"by": "Olga", "item": 2, "name": "Rae", "type": "withdrew", "answer": 2, "reason": "She is in hospital", "revote": "freely", "question": "Captain"}', NULL),
	(7, 2, '2027-01-02 07:52:10.715921+00', '{"by": "Olga", "text": "Ed is ill, so ring Cy.", "type": "notice"}', NULL),
	(8, 2, '2027-01-02 07:52:11.233124+00', '{"by": "Olga", "name": "Fay Gill", "type": "paper", "member": 6, "receivedOn": "2027-01-02"}', NULL),
	(9, 2, '2027-01-02 07:52:11.800273+00', '{"type": "counted", "until": "2027-01-09T07:52:11.834Z"}', NULL),
	(10, 2, '2027-01-02 07:52:12.379357+00', '{"by": "Olga", "item": 2, "lots": [], "name": "Pia", "tied": [], "type": "passedOver", "cause": "declined", "isHeld": true, "reason": "She is getting divorced", "question": "Captain", "successors": ["Quin"]}', NULL),
	(11, 2, '2027-01-02 07:52:12.525179+00', '{"by": "Olga", "type": "announced"}', NULL),
	(12, 3, '2027-01-02 07:52:15.490035+00', '{"by": "Olga", "name": "Fay Gill", "type": "paper", "member": 6, "receivedOn": "2027-01-02"}', NULL),
	(13, 3, '2027-01-02 07:52:15.620593+00', '{"by": "Plenum", "item": 3, "lots": [], "name": "Pia", "tied": [], "type": "passedOver", "cause": "otherOffice", "isHeld": true, "office": "Warden", "reason": "", "question": "Cox", "successors": ["Rae"]}', NULL),
	(14, 4, '2027-01-02 07:52:19.196121+00', '{"by": "Olga", "type": "putDiffers", "what": "majority", "after": "more than 1/2", "before": "at least 2/3", "number": 1}', NULL),
	(15, 4, '2027-01-02 07:52:19.434404+00', '{"by": "Olga", "type": "putDiffers", "what": "majority", "after": "more than 1/2", "before": "at least 2/3", "number": 2}', NULL);


--
-- Data for Name: long_vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_vote VALUES
	(2, 'over', '2027-01-02 07:52:11.460948+00', NULL, '', '{"names": "shown", "preset": null, "isFinal": false, "turnout": null, "holdDays": 7, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2027-01-02 07:52:09.181003+00', false, '2027-01-02 07:52:09.519188+00', '2027-01-02 07:52:11.460948+00', 'time', NULL, 0, '{1}', '2027-01-09 07:52:11.834+00', '9ce53b8a-c086-4335-b424-ea1a99f0036f', NULL, NULL),
	(3, 'over', '2027-01-02 07:52:15.593224+00', NULL, '', '{"names": "shown", "preset": null, "isFinal": false, "turnout": null, "majority": null, "oneOffice": true, "showsTotals": false, "endsWhenDecided": false}', '2027-01-02 07:52:14.584086+00', false, '2027-01-02 07:52:14.842529+00', '2027-01-02 07:52:15.593224+00', 'time', NULL, 0, '{1}', NULL, 'c469371a-5cb5-44ce-92d5-71e8d001f772', NULL, NULL);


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
	(1, 1, 6, 1, 'chair', NULL, 1, '2027-01-02 07:51:58.992319+00', NULL, NULL, false, false, false, false, false),
	(2, 1, 7, 3, 'chair', NULL, 1, '2027-01-02 07:51:59.077082+00', NULL, NULL, false, false, false, false, false);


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
	(1, '2027-01-02 07:50:22.372731+00'),
	(2, '2027-01-02 07:50:22.372731+00'),
	(3, '2027-01-02 07:50:22.372731+00'),
	(4, '2027-01-02 07:50:22.372731+00'),
	(5, '2027-01-02 07:50:22.372731+00'),
	(6, '2027-01-02 07:50:22.372731+00'),
	(7, '2027-01-02 07:50:22.372731+00'),
	(8, '2027-01-02 07:50:22.372731+00'),
	(9, '2027-01-02 07:50:22.372731+00'),
	(10, '2027-01-02 07:50:22.372731+00'),
	(11, '2027-01-02 07:50:22.372731+00'),
	(12, '2027-01-02 07:50:22.372731+00'),
	(13, '2027-01-02 07:50:22.372731+00'),
	(14, '2027-01-02 07:50:22.372731+00'),
	(15, '2027-01-02 07:50:22.372731+00'),
	(16, '2027-01-02 07:50:22.372731+00'),
	(17, '2027-01-02 07:50:22.372731+00'),
	(18, '2027-01-02 07:50:22.372731+00'),
	(19, '2027-01-02 07:50:22.372731+00'),
	(20, '2027-01-02 07:50:22.372731+00'),
	(21, '2027-01-02 07:50:22.372731+00'),
	(22, '2027-01-02 07:50:22.372731+00'),
	(23, '2027-01-02 07:50:22.372731+00'),
	(24, '2027-01-02 07:50:22.372731+00'),
	(25, '2027-01-02 07:50:22.372731+00'),
	(26, '2027-01-02 07:50:22.372731+00'),
	(27, '2027-01-02 07:50:22.372731+00'),
	(28, '2027-01-02 07:50:22.372731+00'),
	(29, '2027-01-02 07:50:22.372731+00'),
	(30, '2027-01-02 07:50:22.372731+00'),
	(31, '2027-01-02 07:50:22.372731+00'),
	(32, '2027-01-02 07:50:22.372731+00'),
	(33, '2027-01-02 07:50:22.372731+00'),
	(34, '2027-01-02 07:50:22.372731+00'),
	(35, '2027-01-02 07:50:22.372731+00'),
	(36, '2027-01-02 07:50:22.372731+00'),
	(37, '2027-01-02 07:50:22.372731+00'),
	(38, '2027-01-02 07:50:22.372731+00'),
	(39, '2027-01-02 07:50:22.372731+00'),
	(40, '2027-01-02 07:50:22.372731+00'),
	(41, '2027-01-02 07:50:22.372731+00'),
	(42, '2027-01-02 07:50:22.372731+00'),
	(43, '2027-01-02 07:50:22.372731+00'),
	(44, '2027-01-02 07:50:22.372731+00'),
	(45, '2027-01-02 07:50:22.372731+00'),
	(46, '2027-01-02 07:50:22.372731+00'),
	(47, '2027-01-02 07:50:22.372731+00'),
	(48, '2027-01-02 07:50:22.372731+00'),
	(49, '2027-01-02 07:50:22.372731+00'),
	(50, '2027-01-02 07:50:22.372731+00'),
	(51, '2027-01-02 07:50:22.372731+00'),
	(52, '2027-01-02 07:50:22.372731+00'),
	(53, '2027-01-02 07:50:22.372731+00'),
	(54, '2027-01-02 07:50:22.372731+00'),
	(55, '2027-01-02 07:50:22.372731+00'),
	(56, '2027-01-02 07:50:22.372731+00'),
	(57, '2027-01-02 07:50:22.372731+00'),
	(58, '2027-01-02 07:50:22.372731+00'),
	(59, '2027-01-02 07:50:22.372731+00'),
	(60, '2027-01-02 07:50:22.372731+00'),
	(61, '2027-01-02 07:50:22.372731+00'),
	(62, '2027-01-02 07:50:22.372731+00'),
	(63, '2027-01-02 07:50:22.372731+00'),
	(64, '2027-01-02 07:50:22.372731+00'),
	(65, '2027-01-02 07:50:22.372731+00'),
	(66, '2027-01-02 07:50:22.372731+00'),
	(67, '2027-01-02 07:50:22.372731+00'),
	(68, '2027-01-02 07:50:22.372731+00'),
	(69, '2027-01-02 07:50:22.372731+00'),
	(70, '2027-01-02 07:50:22.372731+00'),
	(71, '2027-01-02 07:50:22.372731+00'),
	(72, '2027-01-02 07:50:22.372731+00'),
	(73, '2027-01-02 07:50:22.372731+00'),
	(74, '2027-01-02 07:50:22.372731+00'),
	(75, '2027-01-02 07:50:22.372731+00'),
	(76, '2027-01-02 07:50:22.372731+00'),
	(77, '2027-01-02 07:50:22.372731+00'),
	(78, '2027-01-02 07:50:22.372731+00'),
	(79, '2027-01-02 07:50:22.372731+00'),
	(80, '2027-01-02 07:50:22.372731+00'),
	(81, '2027-01-02 07:50:22.372731+00'),
	(82, '2027-01-02 07:50:22.372731+00'),
	(83, '2027-01-02 07:50:22.372731+00'),
	(84, '2027-01-02 07:50:22.372731+00'),
	(85, '2027-01-02 07:50:22.372731+00'),
	(86, '2027-01-02 07:50:22.372731+00'),
	(87, '2027-01-02 07:50:22.372731+00'),
	(88, '2027-01-02 07:50:22.372731+00'),
	(89, '2027-01-02 07:50:22.372731+00'),
	(90, '2027-01-02 07:50:22.372731+00'),
	(91, '2027-01-02 07:50:22.372731+00'),
	(92, '2027-01-02 07:50:22.372731+00'),
	(93, '2027-01-02 07:50:22.372731+00'),
	(94, '2027-01-02 07:50:22.372731+00'),
	(95, '2027-01-02 07:50:22.372731+00'),
	(96, '2027-01-02 07:50:22.372731+00'),
	(97, '2027-01-02 07:50:22.372731+00'),
	(98, '2027-01-02 07:50:22.372731+00'),
	(99, '2027-01-02 07:50:22.372731+00'),
	(100, '2027-01-02 07:50:22.372731+00'),
	(101, '2027-01-02 07:50:22.372731+00'),
	(102, '2027-01-02 07:50:22.372731+00'),
	(103, '2027-01-02 07:50:22.372731+00'),
	(104, '2027-01-02 07:50:22.372731+00'),
	(105, '2027-01-02 07:50:22.372731+00'),
	(106, '2027-01-02 07:50:22.372731+00'),
	(107, '2027-01-02 07:50:22.372731+00'),
	(108, '2027-01-02 07:50:22.372731+00'),
	(109, '2027-01-02 07:50:22.372731+00'),
	(110, '2027-01-02 07:50:22.372731+00'),
	(111, '2027-01-02 07:50:22.372731+00'),
	(112, '2027-01-02 07:50:22.372731+00'),
	(113, '2027-01-02 07:50:22.372731+00'),
	(114, '2027-01-02 07:50:22.372731+00'),
	(115, '2027-01-02 07:50:22.372731+00'),
	(116, '2027-01-02 07:50:22.372731+00'),
	(117, '2027-01-02 07:50:22.372731+00'),
	(118, '2027-01-02 07:50:22.372731+00'),
	(119, '2027-01-02 07:50:22.372731+00'),
	(120, '2027-01-02 07:50:22.372731+00'),
	(121, '2027-01-02 07:50:22.372731+00'),
	(122, '2027-01-02 07:50:22.372731+00'),
	(123, '2027-01-02 07:50:22.372731+00'),
	(124, '2027-01-02 07:50:22.372731+00'),
	(125, '2027-01-02 07:50:22.372731+00'),
	(126, '2027-01-02 07:50:22.372731+00'),
	(127, '2027-01-02 07:50:22.372731+00'),
	(128, '2027-01-02 07:50:22.372731+00'),
	(129, '2027-01-02 07:50:22.372731+00'),
	(130, '2027-01-02 07:50:22.372731+00'),
	(131, '2027-01-02 07:50:22.372731+00'),
	(132, '2027-01-02 07:50:22.372731+00'),
	(133, '2027-01-02 07:50:22.372731+00'),
	(134, '2027-01-02 07:50:22.372731+00'),
	(135, '2027-01-02 07:50:22.372731+00'),
	(136, '2027-01-02 07:50:22.372731+00'),
	(137, '2027-01-02 07:50:22.372731+00'),
	(138, '2027-01-02 07:50:22.372731+00'),
	(139, '2027-01-02 07:50:22.372731+00'),
	(140, '2027-01-02 07:50:22.372731+00'),
	(141, '2027-01-02 07:50:22.372731+00'),
	(142, '2027-01-02 07:50:22.372731+00'),
	(143, '2027-01-02 07:50:22.372731+00'),
	(144, '2027-01-02 07:50:22.372731+00'),
	(145, '2027-01-02 07:50:22.372731+00'),
	(146, '2027-01-02 07:50:22.372731+00'),
	(147, '2027-01-02 07:50:22.372731+00'),
	(148, '2027-01-02 07:50:22.372731+00'),
	(149, '2027-01-02 07:50:22.372731+00'),
	(150, '2027-01-02 07:50:22.372731+00'),
	(151, '2027-01-02 07:50:22.372731+00'),
	(152, '2027-01-02 07:50:22.372731+00'),
	(153, '2027-01-02 07:50:22.372731+00'),
	(154, '2027-01-02 07:50:22.372731+00'),
	(155, '2027-01-02 07:50:22.372731+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(1, 1, 79, '{"acts":[{"at":"2027-01-02T08:51:58+01:00","by":"Ada Berg","byId":1,"holder":"Ada Berg","incident":0,"isBeforeOpening":true,"kind":"proxyEntered","member":6,"name":"Fay Gill","toldAt":[1,3]},{"at":"2027-01-02T08:51:59+01:00","by":"Ada Berg","byId":1,"holder":"Cy Holm","incident":1,"isBeforeOpening":true,"kind":"proxyEntered","member":7,"name":"Gus Ek","toldAt":[1,3]},{"after":null,"afterPoll":2,"at":"2027-01-02T08:52:03+01:00","before":"1","boxedAt":[3],"by":"Ada Berg","byId":1,"incident":2,"kind":"taken","member":5,"name":"Ed Olsen","reason":"Ed has resigned"},{"afterPoll":2,"at":"2027-01-02T08:52:03+01:00","boxedAt":[3],"by":"Ada Berg","duringPoll":3,"incident":3,"kind":"voters","polls":[3]},{"at":"2027-01-02T08:52:03+01:00","by":"Ada Berg","byId":1,"former":2,"kind":"repeatedAlike","polls":[3]}],"attendance":[{"id":1,"isEntitled":true,"name":"Ada Berg","stays":[{"came":"2027-01-02T08:51:57+01:00","via":null,"went":null}]},{"id":2,"isEntitled":true,"name":"Bo Lind","stays":[{"came":"2027-01-02T08:51:58+01:00","via":null,"went":null}]},{"id":3,"isEntitled":true,"name":"Cy Holm","stays":[{"came":"2027-01-02T08:51:58+01:00","via":null,"went":null}]},{"id":4,"isEntitled":true,"name":"Di Nash","stays":[{"came":"2027-01-02T08:51:58+01:00","via":null,"went":null}]},{"id":5,"isEntitled":false,"name":"Ed Olsen","stays":[{"came":"2027-01-02T08:51:58+01:00","via":null,"went":null}]}],"chairs":["Ada Berg"],"circumstances":{"touched":{"named":[{"at":"2027-01-02T08:51:58+01:00","by":"Ada Berg","byId":1,"holder":"Ada Berg","kind":"proxyEntered","member":6,"name":"Fay Gill"},{"at":"2027-01-02T08:51:59+01:00","by":"Ada Berg","byId":1,"holder":"Cy Holm","kind":"proxyEntered","member":7,"name":"Gus Ek"}]}},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"edition":3,"entitled":6,"finished":"2027-01-02T08:52:04+01:00","format":"plenum-minutes-3","incidents":[{"at":"2027-01-02T08:51:58+01:00","by":"Ada Berg","holder":"Ada Berg","how":"entered","isBeforeOpening":true,"member":6,"name":"Fay Gill","type":"proxyRecorded"},{"at":"2027-01-02T08:51:59+01:00","by":"Ada Berg","holder":"Cy Holm","how":"entered","isBeforeOpening":true,"member":7,"name":"Gus Ek","type":"proxyRecorded"},{"at":"2027-01-02T08:52:03+01:00","by":"Ada Berg","isEntitled":false,"member":5,"name":"Ed Olsen","reason":"Ed has resigned","type":"rightChanged"},{"after":"everybody except Di Nash","at":"2027-01-02T08:52:03+01:00","before":"everybody","by":"Ada Berg","number":3,"type":"putDiffers","what":"voters"}],"items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"After this vote the treasurer thanked the meeting.","parent":null,"state":"done","text":"The fee is 50 euros.","title":"Fee"},{"id":2,"isProposal":false,"kind":"motion","label":"2","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"The shed is let to a member.","title":"Lease"}],"key":"MCowBQYDK2VwAyEAriWT02-o9Oxx7QMOaxsb4M1Ft9OulpN4xxGOr1QXWRg","links":[{"action":"exported","at":"2027-01-02T08:51:58+01:00","member":null,"organiser":"Olga"}],"mandates":[{"ended":null,"given":"2027-01-02T08:51:58+01:00","holder":"Ada Berg","holderId":1,"note":null,"principal":"Fay Gill","principalId":6,"source":"chair"},{"ended":null,"given":"2027-01-02T08:51:59+01:00","holder":"Cy Holm","holderId":3,"note":null,"principal":"Gus Ek","principalId":7,"source":"chair"}],"meeting":{"id":1,"name":"Fees","scheduled":"2099-03-14T20:00:00+01:00","timezone":"Europe/Paris"},"officers":[],"offices":[],"opened":"2027-01-02T08:52:00+01:00","opening":{"call":1,"entitled":7,"needed":0,"present":5,"quorate":true,"represented":2},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":1,"name":"Ada Berg"},"closes":"2027-01-02T08:57:00+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":5,"quorate":true,"represented":2},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":7,"minimum":null,"need":[1,2],"needed":4,"no":3,"notVoted":0,"of":7,"tally":[4,3,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":"Ada Berg","id":6,"name":"Fay Gill"},{"holder":"Cy Holm","id":7,"name":"Gus Ek"}],"ended":"2027-01-02T08:52:01+01:00","ending":"voted","id":1,"item":1,"opened":"2027-01-02T08:52:00+01:00","present":7,"question":"Raise the fee?","standing":{"proxies":[{"holder":"Ada Berg","isBarred":false,"principal":"Fay Gill"},{"holder":"Cy Holm","isBarred":false,"principal":"Gus Ek"}],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The fee is 50 euros."},"superseded":[],"tally":[4,3,0],"voters":7,"votes":[{"answer":0,"by":null,"id":1,"name":"Ada Berg"},{"answer":0,"by":null,"id":3,"name":"Cy Holm"},{"answer":0,"by":"Ada Berg","id":6,"name":"Fay Gill"},{"answer":0,"by":"Cy Holm","id":7,"name":"Gus Ek"},{"answer":1,"by":null,"id":2,"name":"Bo Lind"},{"answer":1,"by":null,"id":4,"name":"Di Nash"},{"answer":1,"by":null,"id":5,"name":"Ed Olsen"}]},{"annulled":{"by":"Ada Berg","reason":"Di is the tenant"},"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":1,"name":"Ada Berg"},"closes":"2027-01-02T08:57:01+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":5,"quorate":true,"represented":2},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":7,"minimum":null,"need":[1,2],"needed":4,"no":3,"notVoted":0,"of":7,"tally":[4,3,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":"Ada Berg","id":6,"name":"Fay Gill"},{"holder":"Cy Holm","id":7,"name":"Gus Ek"}],"ended":"2027-01-02T08:52:02+01:00","ending":"voted","id":2,"item":2,"opened":"2027-01-02T08:52:01+01:00","present":7,"question":"Let the shed?","standing":{"proxies":[{"holder":"Ada Berg","isBarred":false,"principal":"Fay Gill"},{"holder":"Cy Holm","isBarred":false,"principal":"Gus Ek"}],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The shed is let to a member."},"superseded":[],"tally":[4,3,0],"voters":7,"votes":[{"answer":0,"by":null,"id":1,"name":"Ada Berg"},{"answer":0,"by":null,"id":3,"name":"Cy Holm"},{"answer":0,"by":"Ada Berg","id":6,"name":"Fay Gill"},{"answer":0,"by":"Cy Holm","id":7,"name":"Gus Ek"},{"answer":1,"by":null,"id":2,"name":"Bo Lind"},{"answer":1,"by":null,"id":4,"name":"Di Nash"},{"answer":1,"by":null,"id":5,"name":"Ed Olsen"}]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":1,"name":"Ada Berg"},"closes":"2027-01-02T08:57:03+01:00","decision":{"barred":["Di Nash"],"census":{"call":1,"entitled":6,"needed":0,"present":4,"quorate":true,"represented":2},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":3,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":5,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":"Ada Berg","id":6,"name":"Fay Gill"},{"holder":"Cy Holm","id":7,"name":"Gus Ek"}],"ended":"2027-01-02T08:52:04+01:00","ending":"voted","id":3,"item":2,"opened":"2027-01-02T08:52:03+01:00","present":5,"question":"Let the shed after all?","standing":{"proxies":[{"holder":"Ada Berg","isBarred":false,"principal":"Fay Gill"},{"holder":"Cy Holm","isBarred":false,"principal":"Gus Ek"}],"roll":{"hash":"8818e87dbf611cf4e43493e3d0d19ae1d64df490ce43ba66bf90be9c28568025","size":6},"text":"The shed is let to a member."},"superseded":[],"tally":[3,2,0],"voters":5,"votes":[{"answer":0,"by":null,"id":3,"name":"Cy Holm"},{"answer":0,"by":"Ada Berg","id":6,"name":"Fay Gill"},{"answer":0,"by":"Cy Holm","id":7,"name":"Gus Ek"},{"answer":1,"by":null,"id":1,"name":"Ada Berg"},{"answer":1,"by":null,"id":2,"name":"Bo Lind"}]}],"previous":null,"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"rollChanges":[{"at":"2027-01-02T08:52:03+01:00","id":5,"isEntitled":false,"name":"Ed Olsen","reason":"Ed has resigned"}],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":null,"secondCall":null,"source":"","version":1},"seals":[{"hash":"b12bbaa7020694376c4347dc963a10ec2d2f2ca18bf2f89c6c5eade4e594624f","isChanged":false,"line":8},{"hash":"ec0e4623fd63132f1fac41aa7f9e01f9edd1021d2811922bdc26f9fb949b5318","isChanged":false,"line":9},{"hash":"182e8b73e1d5182a56ad8d8a1610be0d3fb16b62b7ceed6f007266f1c597e66a","isChanged":false,"line":13},{"hash":"5f1076d0363d90619d8ff3bd5f7578094daf089b443a8ed48945521187139025","isChanged":false,"line":33},{"hash":"d7588ba8d4dfb8f0c03c4005c32e971af8c788c4bfadffcdefc0ac007e10de54","isChanged":false,"line":54},{"hash":"f63cd48b36d812d71b1463911d55de8fcd9967fe7744f903b01fc78ffe91004b","isChanged":false,"line":57},{"hash":"0b9297a16472c541e99c05e742aa8a084b281eeb76d1d3028b931cc9f478cc86","isChanged":false,"line":76},{"hash":"64a1ab60f61ba77e930844731db7e2167493f68e9b7ce9af881f3b8835e0bee1","isChanged":false,"line":79}],"standings":{"undecided":[],"votes":[{"items":[1],"poll":1,"purpose":"motion"},{"items":[2],"poll":3,"purpose":"motion"}]},"version":1}', 'MCowBQYDK2VwAyEAriWT02-o9Oxx7QMOaxsb4M1Ft9OulpN4xxGOr1QXWRg', '7l_sBmt_m89ADgF7vjrGqDamlT_h0qRMLWGuuBZsmWh9VsfcJD2do5dXh6T-_k_QmRWv8xyxLsW5X_RUwsLXDg', '2027-01-02 07:52:35.869612+00', true, NULL, false, NULL),
	(2, 1, 115, '{"acts":[{"after":null,"at":"2027-01-02T08:52:10+01:00","before":"1","boxedAt":[4],"by":"Olga","byId":-10,"incident":0,"kind":"taken","member":7,"name":"Gus Ek","reason":"Two years of fees unpaid","toldAt":[5]},{"at":"2027-01-02T08:52:10+01:00","boxedAt":[5],"by":"Olga","byId":-10,"incident":1,"items":[2],"kind":"candidates","reason":"She is in hospital"},{"at":"2027-01-02T08:52:11+01:00","by":"Olga","byId":-10,"incident":3,"kind":"paper","member":6,"name":"Fay Gill","toldAt":[4,5]}],"attendance":[],"chairs":["Ada Berg"],"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"edition":3,"entitled":6,"finished":"2027-01-02T08:52:12+01:00","format":"plenum-minutes-4","items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Buy a boat?"},{"id":2,"isProposal":false,"kind":"election","label":"2","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Captain"}],"key":"MCowBQYDK2VwAyEAriWT02-o9Oxx7QMOaxsb4M1Ft9OulpN4xxGOr1QXWRg","links":[{"action":"exported","at":"2027-01-02T08:52:10+01:00","member":null,"organiser":"Olga"}],"long":{"closed":"2027-01-02T08:52:11+01:00","ending":"time","incidents":[{"at":"2027-01-02T08:52:10+01:00","by":"Olga","member":7,"name":"Gus Ek","reason":"Two years of fees unpaid","type":"struck","vote":"none"},{"answer":2,"at":"2027-01-02T08:52:10+01:00","by":"Olga","item":2,"name":"Rae","question":"Captain","reason":"She is in hospital","revote":"freely","type":"withdrew"},{"at":"2027-01-02T08:52:10+01:00","by":"Olga","text":"Ed is ill, so ring Cy.","type":"notice"},{"at":"2027-01-02T08:52:11+01:00","by":"Olga","member":6,"name":"Fay Gill","receivedOn":"2027-01-02","type":"paper"},{"at":"2027-01-02T08:52:11+01:00","type":"counted","until":"2027-01-09T08:52:11+01:00"},{"at":"2027-01-02T08:52:12+01:00","by":"Olga","cause":"declined","isHeld":true,"item":2,"lots":[],"name":"Pia","question":"Captain","reason":"She is getting divorced","successors":["Quin"],"tied":[],"type":"passedOver"},{"at":"2027-01-02T08:52:12+01:00","by":"Olga","type":"announced"}],"terms":{"endsWhenDecided":false,"holdDays":7,"isFinal":false,"majority":null,"names":"shown","preset":null,"showsTotals":false,"turnout":null},"text":"","until":"2027-01-02T08:52:11+01:00","voted":{"members":5,"onPaper":1}},"mandates":[],"meeting":{"id":2,"name":"Boat","scheduled":"2027-01-02T08:52:00+01:00","timezone":"Europe/Paris"},"officers":[],"offices":[],"opened":"2027-01-02T08:52:09+01:00","opening":{"call":1,"entitled":7,"needed":0,"present":0,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":1,"name":"Ada Berg"},"closes":"2027-01-02T08:52:11+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":0,"present":0,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"fails"},"mode":"hidden","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":1,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"}],"ended":"2027-01-02T08:52:11+01:00","ending":"time","id":4,"item":1,"opened":"2027-01-02T08:52:09+01:00","present":6,"question":"Buy a boat?","standing":{"proxies":[],"roll":{"hash":"514743c89e686d112d6744438d210a9461941763bd47479e6116c13901e0d958","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":5,"votes":[{"answer":0,"by":null,"id":1,"name":"Ada Berg"},{"answer":0,"by":null,"id":2,"name":"Bo Lind"},{"answer":0,"by":null,"id":6,"name":"Fay Gill"},{"answer":1,"by":null,"id":3,"name":"Cy Holm"},{"answer":1,"by":null,"id":4,"name":"Di Nash"}]},{"answers":["Pia","Quin","Rae"],"ballots":null,"by":{"id":1,"name":"Ada Berg"},"closes":"2027-01-02T08:52:11+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":0,"present":0,"quorate":true,"represented":0},"election":{"method":"approval","seats":1,"withdrawn":[2]},"kind":"election","majority":null,"mode":"hidden","number":2,"outcome":{"abstain":0,"atLeast":false,"base":null,"blank":0,"carried":true,"election":{"counts":[{"needed":1,"no":0,"of":5,"yes":5},{"needed":1,"no":0,"of":5,"yes":3},{"needed":1,"no":0,"of":5,"yes":0}],"drawn":[],"elected":[0],"runOff":[]},"electors":6,"minimum":null,"need":null,"needed":0,"no":0,"notVoted":1,"of":5,"tally":[5,3,0],"tiebreak":null,"tied":false,"winner":null,"yes":5},"repeats":null,"roles":null},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"}],"ended":"2027-01-02T08:52:11+01:00","ending":"time","id":5,"item":2,"opened":"2027-01-02T08:52:09+01:00","present":6,"question":"Captain","standing":{"proxies":[],"roll":{"hash":"514743c89e686d112d6744438d210a9461941763bd47479e6116c13901e0d958","size":6},"text":""},"superseded":[],"tally":[5,3,0],"voters":5,"votes":[{"answer":[1,1,0],"by":null,"id":1,"name":"Ada Berg"},{"answer":[1,1,0],"by":null,"id":2,"name":"Bo Lind"},{"answer":[1,0,0],"by":null,"id":3,"name":"Cy Holm"},{"answer":[1,0,0],"by":null,"id":4,"name":"Di Nash"},{"answer":[1,1,0],"by":null,"id":6,"name":"Fay Gill"}]}],"previous":null,"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"rollChanges":[{"at":"2027-01-02T08:52:10+01:00","id":7,"isEntitled":false,"name":"Gus Ek","reason":"Two years of fees unpaid"}],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"fails"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":false,"perHolder":1,"presence":"suspends","until":"end"},"preset":null,"quorum":null,"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"412813af12b230eb1bb36e7f430f1935a3b62201796c25df5eb8f73d74b73ccb","isChanged":false,"line":83},{"hash":"560664d92beb32e47e2ae2ab6dc3da065e4eac831ae9e416e9291041d210694c","isChanged":false,"line":85},{"hash":"80d4b294640e15487cf41067b90612437f4af5efbea1ccab4d77ac5f14a81d91","isChanged":false,"line":115}],"version":1}', 'MCowBQYDK2VwAyEAriWT02-o9Oxx7QMOaxsb4M1Ft9OulpN4xxGOr1QXWRg', 'cKmIqSoqjEsJUlRlISB3QQoyiy0jY9kHuBf8CIo-a10sCbhkUuE22Cyq4VOWMO8S4hrC-QFSJnGLWYbn6L8ZBw', '2027-01-02 07:52:35.869612+00', true, NULL, false, NULL),
	(3, 1, 154, '{"acts":[{"boxedAt":[6,7,8],"kind":"noneInvited"},{"at":"2027-01-02T08:52:15+01:00","by":"Olga","byId":-10,"incident":0,"kind":"paper","member":6,"name":"Fay Gill","toldAt":[6,8]}],"attendance":[],"chairs":["Ada Berg"],"circumstances":{"touched":{"named":[]},"uninvited":4},"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"edition":3,"entitled":7,"finished":"2027-01-02T08:52:15+01:00","format":"plenum-minutes-5","items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Paint the shed?"},{"id":2,"isProposal":false,"kind":"election","label":"2","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Warden"},{"id":3,"isProposal":false,"kind":"election","label":"3","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Cox"}],"key":"MCowBQYDK2VwAyEAriWT02-o9Oxx7QMOaxsb4M1Ft9OulpN4xxGOr1QXWRg","long":{"closed":"2027-01-02T08:52:15+01:00","ending":"time","incidents":[{"at":"2027-01-02T08:52:15+01:00","by":"Olga","member":6,"name":"Fay Gill","receivedOn":"2027-01-02","type":"paper"},{"at":"2027-01-02T08:52:15+01:00","by":"Plenum","cause":"otherOffice","isHeld":true,"item":3,"lots":[],"name":"Pia","office":"Warden","question":"Cox","reason":"","successors":["Rae"],"tied":[],"type":"passedOver"}],"terms":{"endsWhenDecided":false,"isFinal":false,"majority":null,"names":"shown","oneOffice":true,"preset":null,"showsTotals":false,"turnout":null},"text":"","until":"2027-01-02T08:52:15+01:00","voted":{"members":3,"onPaper":1}},"mandates":[],"meeting":{"id":3,"name":"Shed","scheduled":"2027-01-02T08:52:00+01:00","timezone":"Europe/Paris"},"officers":[],"offices":[],"opened":"2027-01-02T08:52:14+01:00","opening":{"call":1,"entitled":7,"needed":0,"present":0,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":1,"name":"Ada Berg"},"closes":"2027-01-02T08:52:15+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":0,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"fails"},"mode":"hidden","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":7,"minimum":null,"need":[1,2],"needed":2,"no":1,"notVoted":4,"of":3,"tally":[2,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":2},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2027-01-02T08:52:15+01:00","ending":"time","id":6,"item":1,"opened":"2027-01-02T08:52:14+01:00","present":7,"question":"Paint the shed?","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":""},"superseded":[],"tally":[2,1,0],"voters":3,"votes":[{"answer":0,"by":null,"id":1,"name":"Ada Berg"},{"answer":0,"by":null,"id":6,"name":"Fay Gill"},{"answer":1,"by":null,"id":2,"name":"Bo Lind"}]},{"answers":["Pia","Quin"],"ballots":null,"by":{"id":1,"name":"Ada Berg"},"closes":"2027-01-02T08:52:15+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":0,"quorate":true,"represented":0},"election":{"method":"limited","seats":1},"kind":"election","majority":null,"mode":"hidden","number":2,"outcome":{"abstain":0,"atLeast":false,"base":null,"blank":0,"carried":true,"election":{"counts":[{"needed":1,"no":0,"of":3,"yes":3},{"needed":1,"no":0,"of":3,"yes":0}],"drawn":[],"elected":[0],"runOff":[]},"electors":7,"minimum":null,"need":null,"needed":0,"no":0,"notVoted":4,"of":3,"tally":[3,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":null},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2027-01-02T08:52:15+01:00","ending":"time","id":7,"item":2,"opened":"2027-01-02T08:52:14+01:00","present":7,"question":"Warden","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":""},"superseded":[],"tally":[3,0],"voters":3,"votes":[{"answer":[1,0],"by":null,"id":1,"name":"Ada Berg"},{"answer":[1,0],"by":null,"id":2,"name":"Bo Lind"},{"answer":[1,0],"by":null,"id":6,"name":"Fay Gill"}]},{"answers":["Pia","Rae"],"ballots":null,"by":{"id":1,"name":"Ada Berg"},"closes":"2027-01-02T08:52:15+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":0,"quorate":true,"represented":0},"election":{"method":"approval","seats":1},"kind":"election","majority":null,"mode":"hidden","number":3,"outcome":{"abstain":0,"atLeast":false,"base":null,"blank":0,"carried":true,"election":{"counts":[{"needed":1,"no":0,"of":3,"yes":3},{"needed":1,"no":0,"of":3,"yes":2}],"drawn":[],"elected":[0],"runOff":[]},"electors":7,"minimum":null,"need":null,"needed":0,"no":0,"notVoted":4,"of":3,"tally":[3,2],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":null},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2027-01-02T08:52:15+01:00","ending":"time","id":8,"item":3,"opened":"2027-01-02T08:52:14+01:00","present":7,"question":"Cox","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":""},"superseded":[],"tally":[3,2],"voters":3,"votes":[{"answer":[1,1],"by":null,"id":1,"name":"Ada Berg"},{"answer":[1,1],"by":null,"id":2,"name":"Bo Lind"},{"answer":[1,0],"by":null,"id":6,"name":"Fay Gill"}]}],"previous":null,"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"fails"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":false,"perHolder":1,"presence":"suspends","until":"end"},"preset":null,"quorum":null,"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"09855470f5dd17285b90efe4375b54fc0e31f64e6bbd5f43e439b7d1d823a019","isChanged":false,"line":116},{"hash":"1cf7e76d691bb9396681225fbafd56c27a6bb73aed6cb2c348565e9c4419208f","isChanged":false,"line":118},{"hash":"c72bd1e083c490cd73194bfa3ba6ea088380952fa5e01d0c7ced93e888740c97","isChanged":false,"line":154}],"version":1}', 'MCowBQYDK2VwAyEAriWT02-o9Oxx7QMOaxsb4M1Ft9OulpN4xxGOr1QXWRg', 'yfafWiKpuMDTzMdP4XIXm81NBrBs5H8ogc1fh1QwNP6BPb6gbszzq7xZjLyMvVQmRrvcZ3Vvf2BIWw4lDVZfCg', '2027-01-02 07:52:35.869612+00', true, NULL, false, NULL),
	(4, 1, 331, '{"acts":[{"at":"2027-01-02T08:52:19+01:00","boxedAt":[9],"by":"Olga","duringPoll":9,"incident":0,"kind":"terms","polls":[9]},{"afterPoll":9,"at":"2027-01-02T08:52:19+01:00","boxedAt":[10],"by":"Olga","duringPoll":10,"incident":1,"kind":"terms","polls":[10]},{"at":"2027-01-02T08:52:20+01:00","boxedAt":[17],"by":"Olga","byId":-2000000010,"former":16,"kind":"reversed","polls":[17]},{"at":"2027-01-02T08:52:21+01:00","by":"Olga","byId":-2000000010,"former":18,"kind":"stoppedUnseen","polls":[18]}],"attendance":[{"id":1,"isEntitled":true,"name":"Ada Berg","stays":[{"came":"2027-01-02T08:52:18+01:00","hall":"paper","via":null,"went":null}]},{"id":2,"isEntitled":true,"name":"Bo Lind","stays":[{"came":"2027-01-02T08:52:18+01:00","hall":"paper","via":null,"went":null}]},{"id":3,"isEntitled":true,"name":"Cy Holm","stays":[{"came":"2027-01-02T08:52:18+01:00","hall":"paper","via":null,"went":null}]},{"id":4,"isEntitled":true,"name":"Di Nash","stays":[{"came":"2027-01-02T08:52:18+01:00","hall":"paper","via":null,"went":null}]},{"id":5,"isEntitled":true,"name":"Ed Olsen","stays":[{"came":"2027-01-02T08:52:18+01:00","hall":"paper","via":null,"went":null}]},{"id":6,"isEntitled":true,"name":"Fay Gill","stays":[{"came":"2027-01-02T08:52:18+01:00","hall":"paper","via":null,"went":null}]},{"id":7,"isEntitled":true,"name":"Gus Ek","stays":[{"came":"2027-01-02T08:52:18+01:00","hall":"paper","via":null,"went":null}]}],"chairs":["Ada Berg"],"clerks":["Olga"],"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"edition":3,"entitled":7,"finished":"2027-01-02T08:52:21+01:00","format":"plenum-minutes-6","incidents":[{"after":"more than 1/2","at":"2027-01-02T08:52:19+01:00","before":"at least 2/3","by":"Olga","number":1,"type":"putDiffers","what":"majority"},{"after":"more than 1/2","at":"2027-01-02T08:52:19+01:00","before":"at least 2/3","by":"Olga","number":2,"type":"putDiffers","what":"majority"}],"items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"The statutes are replaced.","title":"Statutes"},{"id":2,"isProposal":false,"kind":"motion","label":"1.1","moved":null,"mover":"","notes":"","parent":1,"state":"done","text":"Members pay yearly.","title":"Clause 1"},{"id":3,"isProposal":false,"kind":"motion","label":"1.2","moved":null,"mover":"","notes":"","parent":1,"state":"done","text":"The board has five seats.","title":"Clause 2"},{"id":4,"isProposal":false,"kind":"motion","label":"2","moved":"Up to 2,000 euros are spent on a party.","mover":"","notes":"","parent":null,"state":"done","text":"Up to 1,500 euros are spent on a party.","title":"Party"},{"id":15,"isProposal":false,"kind":"amendment","label":"2.1","moved":null,"mover":"Cy","notes":"","original":"Up to 2,000 euros are spent on a party.","parent":4,"state":"done","text":"Up to 1,500 euros are spent on a party.","title":"Less"},{"id":5,"isProposal":false,"kind":"report","label":"3","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Name"},{"id":6,"isProposal":false,"kind":"motion","label":"3.1","moved":null,"mover":"","notes":"","parent":5,"state":"done","text":"We are a club.","title":"Club"},{"id":7,"isProposal":false,"kind":"motion","label":"3.2","moved":null,"mover":"","notes":"","parent":5,"state":"done","text":"We are a society.","title":"Society"},{"id":8,"isProposal":false,"kind":"motion","label":"4","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"The application is refused.","title":"Membership application of Kim Lark"},{"id":9,"isProposal":false,"kind":"motion","label":"5","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"The gate is locked at night.","title":"Gate"},{"id":10,"isProposal":false,"kind":"motion","label":"6","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"Hens are allowed.","title":"Hens"},{"id":11,"isProposal":false,"kind":"report","label":"7","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Juniors"},{"id":12,"isProposal":false,"kind":"motion","label":"7.1","moved":null,"mover":"","notes":"","parent":11,"state":"done","text":"The juniors get 300 euros.","title":"Budget"},{"id":13,"isProposal":false,"kind":"report","label":"8","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Seniors"},{"id":14,"isProposal":false,"kind":"motion","label":"8.1","moved":null,"mover":"","notes":"","parent":13,"state":"done","text":"The seniors get 900 euros.","title":"Budget"}],"key":"MCowBQYDK2VwAyEAriWT02-o9Oxx7QMOaxsb4M1Ft9OulpN4xxGOr1QXWRg","links":[{"action":"exported","at":"2027-01-02T08:52:18+01:00","member":null,"organiser":"Olga"}],"mandates":[],"meeting":{"id":4,"name":"Assembly","scheduled":"2099-03-14T20:00:00+01:00","timezone":"Europe/Paris"},"officers":[],"offices":[],"opened":"2027-01-02T08:52:18+01:00","opening":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-02T08:57:19+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":7,"hall":{"blank":0,"cast":7,"tally":[6,1,0],"voters":7},"minimum":null,"need":[1,2],"needed":4,"no":1,"notVoted":0,"of":7,"tally":[6,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":6},"repeats":null,"roles":["yes","no","abstain"],"text":"Members pay yearly."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2027-01-02T08:52:19+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":7,"tally":[6,1,0]},"voters":[]},"id":9,"item":2,"opened":"2027-01-02T08:52:19+01:00","present":7,"question":"Clause 1","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"Members pay yearly."},"superseded":[],"tally":[6,1,0],"voters":7,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-02T08:57:19+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":7,"hall":{"blank":0,"cast":7,"tally":[5,2,0],"voters":7},"minimum":null,"need":[1,2],"needed":4,"no":2,"notVoted":0,"of":7,"tally":[5,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":5},"repeats":null,"roles":["yes","no","abstain"],"text":"The board has five seats."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2027-01-02T08:52:19+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":7,"tally":[5,2,0]},"voters":[]},"id":10,"item":3,"opened":"2027-01-02T08:52:19+01:00","present":7,"question":"Clause 2","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The board has five seats."},"superseded":[],"tally":[5,2,0],"voters":7,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-02T08:57:19+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"},"manner":"hands","mode":"hidden","number":3,"outcome":{"abstain":0,"atLeast":true,"base":"decided","blank":0,"carried":false,"electors":7,"hall":{"blank":0,"cast":7,"tally":[4,3,0],"voters":7},"minimum":null,"need":[2,3],"needed":5,"no":3,"notVoted":0,"of":7,"tally":[4,3,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"],"text":"The statutes are replaced."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2027-01-02T08:52:19+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":7,"tally":[4,3,0]},"voters":[]},"id":11,"item":1,"opened":"2027-01-02T08:52:19+01:00","present":7,"question":"Statutes","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The statutes are replaced."},"superseded":[],"tally":[4,3,0],"voters":7,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-02T08:57:19+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":4,"outcome":{"abstain":1,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":7,"hall":{"blank":0,"cast":7,"tally":[5,1,1],"voters":7},"minimum":null,"need":[1,2],"needed":4,"no":1,"notVoted":0,"of":6,"tally":[5,1,1],"tiebreak":null,"tied":false,"winner":null,"yes":5},"repeats":null,"roles":["yes","no","abstain"],"text":"Up to 1,500 euros are spent on a party."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2027-01-02T08:52:19+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":7,"tally":[5,1,1]},"voters":[]},"id":12,"item":15,"opened":"2027-01-02T08:52:19+01:00","present":7,"question":"Less","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"Up to 1,500 euros are spent on a party."},"superseded":[],"tally":[5,1,1],"voters":7,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-02T08:57:19+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":5,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":7,"hall":{"blank":0,"cast":7,"tally":[6,1,0],"voters":7},"minimum":null,"need":[1,2],"needed":4,"no":1,"notVoted":0,"of":7,"tally":[6,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":6},"repeats":null,"roles":["yes","no","abstain"],"text":"Up to 1,500 euros are spent on a party."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2027-01-02T08:52:20+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":7,"tally":[6,1,0]},"voters":[]},"id":13,"item":4,"opened":"2027-01-02T08:52:19+01:00","present":7,"question":"Party","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"Up to 1,500 euros are spent on a party."},"superseded":[],"tally":[6,1,0],"voters":7,"votes":[]},{"answers":["Club","Society"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-02T08:57:20+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"items":[6,7],"kind":"choice","majority":null,"manner":"hands","mode":"hidden","number":6,"outcome":{"abstain":0,"atLeast":false,"base":null,"blank":0,"carried":true,"electors":7,"hall":{"blank":0,"cast":7,"tally":[2,5],"voters":7},"minimum":null,"need":null,"needed":5,"no":2,"notVoted":0,"of":7,"tally":[2,5],"tiebreak":null,"tied":false,"winner":1,"yes":5},"repeats":null,"roles":null,"wordings":["We are a club.","We are a society."]},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2027-01-02T08:52:20+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":7,"tally":[2,5]},"voters":[]},"id":14,"item":5,"opened":"2027-01-02T08:52:20+01:00","present":7,"question":"Name","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":""},"superseded":[],"tally":[2,5],"voters":7,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-02T08:57:20+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"declared","mode":"hidden","number":7,"outcome":{"abstain":0,"atLeast":false,"base":null,"blank":0,"carried":true,"declared":{"result":"carried","words":"unanimously"},"electors":7,"minimum":null,"need":null,"needed":0,"no":0,"notVoted":0,"of":0,"tally":[null,null,null],"tiebreak":null,"tied":false,"winner":null,"yes":0},"repeats":null,"roles":["yes","no","abstain"],"text":"The application is refused."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2027-01-02T08:52:20+01:00","ending":"voted","id":15,"item":8,"opened":"2027-01-02T08:52:20+01:00","present":7,"question":"Membership application of Kim Lark","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The application is refused."},"superseded":[],"tally":[null,null,null],"voters":0,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-02T08:57:20+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":8,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":false,"electors":7,"hall":{"blank":0,"cast":7,"tally":[3,4,0],"voters":7},"minimum":null,"need":[1,2],"needed":4,"no":4,"notVoted":0,"of":7,"tally":[3,4,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"],"text":"The gate is locked at night."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2027-01-02T08:52:20+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":7,"tally":[3,4,0]},"voters":[]},"id":16,"item":9,"opened":"2027-01-02T08:52:20+01:00","present":7,"question":"Gate","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The gate is locked at night."},"superseded":[],"tally":[3,4,0],"voters":7,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-02T08:57:20+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":9,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":7,"hall":{"blank":0,"cast":7,"tally":[5,2,0],"voters":7},"minimum":null,"need":[1,2],"needed":4,"no":2,"notVoted":0,"of":7,"tally":[5,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":5},"repeats":16,"roles":["yes","no","abstain"],"text":"The gate is locked at night."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2027-01-02T08:52:21+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":7,"tally":[5,2,0]},"voters":[]},"id":17,"item":9,"opened":"2027-01-02T08:52:20+01:00","present":7,"question":"Gate, once more","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The gate is locked at night."},"superseded":[],"tally":[5,2,0],"voters":7,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-02T08:57:21+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":10,"outcome":null,"repeats":null,"roles":["yes","no","abstain"],"text":"Hens are allowed."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2027-01-02T08:52:21+01:00","ending":"aborted","id":18,"item":10,"opened":"2027-01-02T08:52:21+01:00","present":7,"question":"Hens","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"Hens are allowed."},"superseded":[],"tally":null,"voters":0,"votes":null},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-02T08:57:21+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"declared","mode":"hidden","number":11,"outcome":{"abstain":0,"atLeast":false,"base":null,"blank":0,"carried":true,"declared":{"result":"carried"},"electors":7,"minimum":null,"need":null,"needed":0,"no":0,"notVoted":0,"of":0,"tally":[null,null,null],"tiebreak":null,"tied":false,"winner":null,"yes":0},"repeats":null,"roles":["yes","no","abstain"],"text":"The juniors get 300 euros."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2027-01-02T08:52:21+01:00","ending":"voted","id":19,"item":12,"opened":"2027-01-02T08:52:21+01:00","present":7,"question":"Budget","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The juniors get 300 euros."},"superseded":[],"tally":[null,null,null],"voters":0,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-02T08:57:21+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":7,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"declared","mode":"hidden","number":12,"outcome":{"abstain":0,"atLeast":false,"base":null,"blank":0,"carried":false,"declared":{"result":"rejected"},"electors":7,"minimum":null,"need":null,"needed":0,"no":0,"notVoted":0,"of":0,"tally":[null,null,null],"tiebreak":null,"tied":false,"winner":null,"yes":0},"repeats":null,"roles":["yes","no","abstain"],"text":"The seniors get 900 euros."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"},{"holder":null,"id":7,"name":"Gus Ek"}],"ended":"2027-01-02T08:52:21+01:00","ending":"voted","id":20,"item":14,"opened":"2027-01-02T08:52:21+01:00","present":7,"question":"Budget","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The seniors get 900 euros."},"superseded":[],"tally":[null,null,null],"voters":0,"votes":[]}],"previous":null,"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":null,"secondCall":null,"source":"","version":1},"seals":[{"hash":"3532e745f9a38566d2e0baa5ee1ea8e68cc89aabeb1f4bb04c9b0b39f085f827","isChanged":false,"line":163},{"hash":"4f89f62bb2c96acf75fcf3881b3d8184a29f63c4469c36137651479544bc3c09","isChanged":false,"line":164},{"hash":"e99413ccca52bdd49e39a867fdc8f5eebacb3861d03dd65540c603e1b3d6d47a","isChanged":false,"line":181},{"hash":"90896c0b59af05ee3a0efac54cd3be0ffd3ee7c61776c71448046b2a1ae2a79c","isChanged":false,"line":196},{"hash":"3f3126a7cbd661de70ceacb25fb75e7e6e081c18889fb73b8504e89040bf39e2","isChanged":false,"line":211},{"hash":"22774d3d07be3750032e139fd31628d333ee47e7d59252b448fd9961b8408df9","isChanged":false,"line":227},{"hash":"7e041b65fa797852bf43c1dc5157b98efdc19169afaecee911cb8fbc047a7ff1","isChanged":false,"line":243},{"hash":"7a6a9b00370255f9ee70bcb5c281c18a9a9b1134807f71c792f602d4f59e43db","isChanged":false,"line":260},{"hash":"dae3f15e59fcb2a3fd79d5fb7f251e1956cc87763b56c1a15742e019d45b2699","isChanged":false,"line":271},{"hash":"9cc62f31d52f9af32c03dd1f784a22774f3b2a5a61c847193efe4c526e47ab82","isChanged":false,"line":286},{"hash":"15157c2790ba98f79a1aa5653056f099afb4b852d520b41b229f306076ee990b","isChanged":false,"line":300},{"hash":"1213eb91f98991394a1690d86aea1a70c8b9fad00bd3d567dd799cb2c55c06c9","isChanged":false,"line":318},{"hash":"3942ca47c206195c473d3eb9a67063ebe662c8eec4a3fbea3773b4ae67109d76","isChanged":false,"line":328},{"hash":"01e500a1cd2a5a3f682e5287a4e4660b49b255f5df9553219354eaed4d81d2ef","isChanged":false,"line":331}],"standings":{"undecided":[],"votes":[{"items":[2],"poll":9,"purpose":"clause","whole":"failed"},{"items":[3],"poll":10,"purpose":"clause","whole":"failed"},{"items":[1],"poll":11,"purpose":"motion"},{"items":[15],"poll":12,"purpose":"amendment"},{"items":[4],"poll":13,"purpose":"motion"},{"items":[6,7],"poll":14,"purpose":"choice"},{"items":[8],"poll":15,"purpose":"motion"},{"items":[9],"poll":16,"purpose":"motion","replacedBy":17},{"items":[9],"poll":17,"purpose":"motion"},{"items":[12],"poll":19,"purpose":"motion"},{"items":[14],"poll":20,"purpose":"motion"}]},"taken":[2,3,1,4,15,5,8,9,10,12,14],"timedNotes":[{"afterItem":4,"afterPoll":13,"at":"2027-01-02T08:52:20+01:00","by":"Olga","id":1,"item":4,"text":"After this vote there was a recess."}],"version":1}', 'MCowBQYDK2VwAyEAriWT02-o9Oxx7QMOaxsb4M1Ft9OulpN4xxGOr1QXWRg', 'Cyt8geP0rZK8AwyHj1YKqyUoOTIaKJ5OHgHlL4_2_m6xSr_WzpiT6zqVt_-SbqZ6Au-izXxIvy_eJWnjJ5FOAw', '2027-01-02 07:52:35.869612+00', true, NULL, false, NULL),
	(5, 1, 461, '{"acts":[],"attendance":[{"id":1,"isEntitled":true,"name":"Ada Berg","stays":[{"came":"2027-01-02T08:52:25+01:00","hall":"paper","via":null,"went":null}]},{"id":2,"isEntitled":true,"name":"Bo Lind","stays":[{"came":"2027-01-02T08:52:25+01:00","hall":"paper","via":null,"went":null}]},{"id":3,"isEntitled":true,"name":"Cy Holm","stays":[{"came":"2027-01-02T08:52:25+01:00","hall":"paper","via":null,"went":null}]},{"id":4,"isEntitled":true,"name":"Di Nash","stays":[{"came":"2027-01-02T08:52:25+01:00","hall":"paper","via":null,"went":null}]},{"id":5,"isEntitled":true,"name":"Ed Olsen","stays":[{"came":"2027-01-02T08:52:25+01:00","hall":"paper","via":null,"went":null}]},{"id":6,"isEntitled":true,"name":"Fay Gill","stays":[{"came":"2027-01-02T08:52:25+01:00","hall":"paper","via":null,"went":null}]}],"chairs":["Ada Berg"],"clerks":["Olga"],"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"edition":3,"entitled":7,"finished":"2027-01-02T08:52:27+01:00","format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"We build a jetty.","title":"Jetty"},{"id":2,"isProposal":false,"kind":"motion","label":"1.1","moved":null,"mover":"","notes":"","parent":1,"relation":"clause","state":"done","text":"It is made of oak.","title":"Oak"},{"id":3,"isProposal":false,"kind":"motion","label":"1.2","moved":null,"mover":"","notes":"","parent":1,"relation":"clause","state":"done","text":"It has lamps.","title":"Lamps"},{"id":4,"isProposal":false,"kind":"motion","label":"2","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"We build a sauna.","title":"Sauna"},{"id":5,"isProposal":false,"kind":"motion","label":"2.1","moved":null,"mover":"","notes":"","parent":4,"relation":"clause","state":"done","text":"It burns wood.","title":"Stove"},{"id":6,"isProposal":false,"kind":"motion","label":"2.2","moved":null,"mover":"","notes":"","parent":4,"relation":"independent","state":"done","text":"The shore is surveyed.","title":"Survey"},{"id":7,"isProposal":false,"kind":"report","label":"3","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Oars"},{"id":8,"isProposal":false,"kind":"motion","label":"3.1","moved":null,"mover":"","notes":"","parent":7,"relation":"rival","state":"done","text":"The oars are red.","title":"Red"},{"id":9,"isProposal":false,"kind":"motion","label":"3.2","moved":null,"mover":"","notes":"","parent":7,"relation":"rival","state":"done","text":"The oars are blue.","title":"Blue"}],"key":"MCowBQYDK2VwAyEAriWT02-o9Oxx7QMOaxsb4M1Ft9OulpN4xxGOr1QXWRg","links":[{"action":"exported","at":"2027-01-02T08:52:25+01:00","member":null,"organiser":"Olga"}],"mandates":[],"meeting":{"id":5,"name":"Harbour","scheduled":"2099-03-14T20:00:00+01:00","timezone":"Europe/Paris"},"officers":[],"offices":[],"opened":"2027-01-02T08:52:25+01:00","opening":{"call":1,"entitled":7,"needed":0,"present":6,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-02T08:57:26+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":6,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"hall":{"blank":0,"cast":6,"tally":[5,1,0],"voters":6},"minimum":null,"need":[1,2],"needed":4,"no":1,"notVoted":0,"of":6,"tally":[5,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":5},"purpose":"clause","repeats":null,"roles":["yes","no","abstain"],"subjects":[{"headings":["Jetty"],"id":2,"title":"Oak"}],"text":"It is made of oak."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"}],"ended":"2027-01-02T08:52:26+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":6,"tally":[5,1,0]},"voters":[]},"id":21,"item":2,"opened":"2027-01-02T08:52:26+01:00","present":6,"question":"Oak","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"It is made of oak."},"superseded":[],"tally":[5,1,0],"voters":6,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-02T08:57:26+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":6,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":false,"electors":6,"hall":{"blank":0,"cast":6,"tally":[2,4,0],"voters":6},"minimum":null,"need":[1,2],"needed":4,"no":4,"notVoted":0,"of":6,"tally":[2,4,0],"tiebreak":null,"tied":false,"winner":null,"yes":2},"purpose":"clause","repeats":null,"roles":["yes","no","abstain"],"subjects":[{"headings":["Jetty"],"id":3,"title":"Lamps"}],"text":"It has lamps."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"}],"ended":"2027-01-02T08:52:26+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":6,"tally":[2,4,0]},"voters":[]},"id":22,"item":3,"opened":"2027-01-02T08:52:26+01:00","present":6,"question":"Lamps","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"It has lamps."},"superseded":[],"tally":[2,4,0],"voters":6,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-02T08:57:26+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":6,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":3,"outcome":{"abstain":1,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"hall":{"blank":0,"cast":6,"tally":[4,1,1],"voters":6},"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":0,"of":5,"tally":[4,1,1],"tiebreak":null,"tied":false,"winner":null,"yes":4},"purpose":"motion","repeats":null,"roles":["yes","no","abstain"],"subjects":[{"headings":[],"id":1,"title":"Jetty"}],"text":"We build a jetty.\nIt is made of oak."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"}],"ended":"2027-01-02T08:52:26+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":6,"tally":[4,1,1]},"voters":[]},"id":23,"item":1,"opened":"2027-01-02T08:52:26+01:00","present":6,"question":"Jetty","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"We build a jetty."},"superseded":[],"tally":[4,1,1],"voters":6,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-02T08:57:27+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":6,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":4,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"hall":{"blank":0,"cast":6,"tally":[4,2,0],"voters":6},"minimum":null,"need":[1,2],"needed":4,"no":2,"notVoted":0,"of":6,"tally":[4,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"purpose":"clause","repeats":null,"roles":["yes","no","abstain"],"subjects":[{"headings":["Sauna"],"id":5,"title":"Stove"}],"text":"It burns wood."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"}],"ended":"2027-01-02T08:52:27+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":6,"tally":[4,2,0]},"voters":[]},"id":24,"item":5,"opened":"2027-01-02T08:52:27+01:00","present":6,"question":"Stove","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"It burns wood."},"superseded":[],"tally":[4,2,0],"voters":6,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-02T08:57:27+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":6,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":5,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"hall":{"blank":0,"cast":6,"tally":[6,0,0],"voters":6},"minimum":null,"need":[1,2],"needed":4,"no":0,"notVoted":0,"of":6,"tally":[6,0,0],"tiebreak":null,"tied":false,"winner":null,"yes":6},"purpose":"motion","repeats":null,"roles":["yes","no","abstain"],"subjects":[{"headings":["Sauna"],"id":6,"title":"Survey"}],"text":"The shore is surveyed."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"}],"ended":"2027-01-02T08:52:27+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":6,"tally":[6,0,0]},"voters":[]},"id":25,"item":6,"opened":"2027-01-02T08:52:27+01:00","present":6,"question":"Survey","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"The shore is surveyed."},"superseded":[],"tally":[6,0,0],"voters":6,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-02T08:57:27+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":6,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":6,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":false,"electors":6,"hall":{"blank":0,"cast":6,"tally":[2,4,0],"voters":6},"minimum":null,"need":[1,2],"needed":4,"no":4,"notVoted":0,"of":6,"tally":[2,4,0],"tiebreak":null,"tied":false,"winner":null,"yes":2},"purpose":"motion","repeats":null,"roles":["yes","no","abstain"],"subjects":[{"headings":[],"id":4,"title":"Sauna"}],"text":"We build a sauna.\nIt burns wood."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"}],"ended":"2027-01-02T08:52:27+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":6,"tally":[2,4,0]},"voters":[]},"id":26,"item":4,"opened":"2027-01-02T08:52:27+01:00","present":6,"question":"Sauna","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"We build a sauna."},"superseded":[],"tally":[2,4,0],"voters":6,"votes":[]},{"answers":["Red","Blue"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-02T08:57:27+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":6,"quorate":true,"represented":0},"items":[8,9],"kind":"choice","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":7,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"hall":{"blank":0,"cast":6,"tally":[2,4],"voters":6},"minimum":null,"need":[1,2],"needed":4,"no":2,"notVoted":0,"of":6,"tally":[2,4],"tiebreak":null,"tied":false,"winner":1,"yes":4},"purpose":"choice","repeats":null,"roles":null,"subjects":[{"headings":["Oars"],"id":8,"title":"Red"},{"headings":["Oars"],"id":9,"title":"Blue"}],"wordings":["The oars are red.","The oars are blue."]},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"},{"holder":null,"id":6,"name":"Fay Gill"}],"ended":"2027-01-02T08:52:27+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":6,"tally":[2,4]},"voters":[]},"id":27,"item":7,"opened":"2027-01-02T08:52:27+01:00","present":6,"question":"Oars","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":""},"superseded":[],"tally":[2,4],"voters":6,"votes":[]}],"previous":null,"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":null,"secondCall":null,"source":"","version":1},"seals":[{"hash":"20bfbe74d5a054ce1e65c692723127c74143a21443f9083a3d31e2825a27deb6","isChanged":false,"line":342},{"hash":"63852dd2b898978098ca898f66db0062e13189305ed4c1f184ef33511ebc87c7","isChanged":false,"line":343},{"hash":"4d0bf744bd344ab02f1e0b70c76bd9c0251bdb48625fcfa1036d57f2713f102a","isChanged":false,"line":346},{"hash":"1e8056e8cb605e38591e88d211af25b7ab761ead39a4a1e89fb458dba9b21707","isChanged":false,"line":361},{"hash":"16f6460d79ee72ea5653be148eb96fca32650f1f94da52eb1692872976ad2b93","isChanged":false,"line":377},{"hash":"4045cc98c300616b13ddb5cdb64f0287493c42aef9993d86653780dad7a78833","isChanged":false,"line":393},{"hash":"3e86ccf8756cc06f745d98431250397d81a5215edda4018f67272942a0331260","isChanged":false,"line":409},{"hash":"75e3563ec7a302327946e070851ee715bf0b67ee6dba8d3e21f0379ec60d652c","isChanged":false,"line":425},{"hash":"73bc6bb5ea52027ad0e6acdaa8fcd841ec1ad89da8ca7f0e47c008f36113706b","isChanged":false,"line":441},{"hash":"98964c77dbcfc2ddeeecd3a822510920159c05c5a756688c528ebd3cc134ca4b","isChanged":false,"line":457},{"hash":"22288bfc6a947b3562bf3539e05411cf971b5af656da3c29f7cb73e2ad82c8f6","isChanged":false,"line":461}],"standings":{"undecided":[],"votes":[{"items":[2],"poll":21,"purpose":"clause","whole":"included"},{"items":[3],"poll":22,"purpose":"clause","whole":"included"},{"items":[1],"poll":23,"purpose":"motion"},{"items":[5],"poll":24,"purpose":"clause","whole":"failed"},{"items":[6],"poll":25,"purpose":"motion"},{"items":[4],"poll":26,"purpose":"motion"},{"items":[8,9],"poll":27,"purpose":"choice"}]},"taken":[2,3,1,5,6,4,7],"version":1}', 'MCowBQYDK2VwAyEAriWT02-o9Oxx7QMOaxsb4M1Ft9OulpN4xxGOr1QXWRg', 'WvevNXh5qD173V_96mJ5knun2WgXSi5DDZI7b-v6EP89_wCcNgMrC-cRkq5MHTfD8S-oGbPG9xksxJtUQy6kDQ', '2027-01-02 07:52:35.869612+00', true, NULL, false, NULL),
	(6, 1, 508, '{"acts":[],"attendance":[{"id":1,"isEntitled":true,"name":"Ada Berg","stays":[{"came":"2027-01-02T08:52:32+01:00","hall":"paper","via":null,"went":null}]},{"id":2,"isEntitled":true,"name":"Bo Lind","stays":[{"came":"2027-01-02T08:52:32+01:00","hall":"paper","via":null,"went":null}]},{"id":3,"isEntitled":true,"name":"Cy Holm","stays":[{"came":"2027-01-02T08:52:32+01:00","hall":"paper","via":null,"went":null}]},{"id":4,"isEntitled":true,"name":"Di Nash","stays":[{"came":"2027-01-02T08:52:32+01:00","hall":"paper","via":null,"went":null}]},{"id":5,"isEntitled":true,"name":"Ed Olsen","stays":[{"came":"2027-01-02T08:52:32+01:00","hall":"paper","via":null,"went":null}]}],"chairs":["Ada Berg"],"clerks":["Olga"],"details":{"association":"Rowing Club","kind":"","place":"","timezone":"UTC"},"edition":3,"entitled":7,"finished":"2027-01-02T08:52:33+01:00","format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"We buy rope for £30"},{"background":"The old ones leak.","id":2,"isProposal":false,"kind":"motion","label":"2","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"We buy two buoys.","title":"Buoys"}],"key":"MCowBQYDK2VwAyEAriWT02-o9Oxx7QMOaxsb4M1Ft9OulpN4xxGOr1QXWRg","links":[{"action":"exported","at":"2027-01-02T08:52:32+01:00","member":null,"organiser":"Olga"}],"mandates":[],"meeting":{"id":6,"name":"Stores","scheduled":"2099-03-14T20:00:00+01:00","timezone":"Europe/Paris"},"officers":[],"offices":[],"opened":"2027-01-02T08:52:32+01:00","opening":{"call":1,"entitled":7,"needed":0,"present":5,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-02T08:57:32+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":5,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":5,"hall":{"blank":0,"cast":5,"tally":[4,1,0],"voters":5},"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":0,"of":5,"tally":[4,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"purpose":"motion","repeats":null,"roles":["yes","no","abstain"],"subjects":[{"headings":[],"id":1,"title":"We buy rope for £30"}]},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"}],"ended":"2027-01-02T08:52:33+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":5,"tally":[4,1,0]},"voters":[]},"id":28,"item":1,"opened":"2027-01-02T08:52:32+01:00","present":5,"question":"We buy rope for £30","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":""},"superseded":[],"tally":[4,1,0],"voters":5,"votes":[]},{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":-2000000010,"name":"Olga"},"closes":"2027-01-02T08:57:33+01:00","decision":{"barred":[],"census":{"call":1,"entitled":7,"needed":0,"present":5,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"manner":"hands","mode":"hidden","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":5,"hall":{"blank":0,"cast":5,"tally":[4,1,0],"voters":5},"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":0,"of":5,"tally":[4,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"purpose":"motion","repeats":null,"roles":["yes","no","abstain"],"subjects":[{"headings":[],"id":2,"title":"Buoys"}],"text":"We buy two buoys."},"electors":[{"holder":null,"id":1,"name":"Ada Berg"},{"holder":null,"id":2,"name":"Bo Lind"},{"holder":null,"id":3,"name":"Cy Holm"},{"holder":null,"id":4,"name":"Di Nash"},{"holder":null,"id":5,"name":"Ed Olsen"}],"ended":"2027-01-02T08:52:33+01:00","ending":"voted","hall":{"confirmedBy":"Olga","enteredBy":"Olga","totals":{"blank":0,"papers":5,"tally":[4,1,0]},"voters":[]},"id":29,"item":2,"opened":"2027-01-02T08:52:33+01:00","present":5,"question":"Buoys","standing":{"proxies":[],"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"text":"We buy two buoys."},"superseded":[],"tally":[4,1,0],"voters":5,"votes":[]}],"previous":null,"roll":{"hash":"563a8102ff500af726a4b4fa9ef70b67c524a0d46fde642e8ebc9b13a4c9f998","size":7},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":null,"secondCall":null,"source":"","version":1},"seals":[{"hash":"c3b155dccea1b9a79cc0873d722ea4de9dc8a37b5c90d663c537f5caf280fa83","isChanged":false,"line":470},{"hash":"293c24947a07e03661b1e56f7254517a3b79b58c184ced5cd60ed58953ee1f29","isChanged":false,"line":471},{"hash":"2a9c693b53ce08ee15ceae8f8654e935c97173e547f107bf4cda96c787838fb2","isChanged":false,"line":488},{"hash":"b8490b2621628bfb5f61dc60ed82cbc54f889456860e5d3af681adafbee9fc0a","isChanged":false,"line":504},{"hash":"02e506dda9c34eab01a8ba9771e71949b180215e7943df62a36227cd41196bc3","isChanged":false,"line":508}],"standings":{"undecided":[],"votes":[{"items":[1],"poll":28,"purpose":"motion"},{"items":[2],"poll":29,"purpose":"motion"}]},"version":1}', 'MCowBQYDK2VwAyEAriWT02-o9Oxx7QMOaxsb4M1Ft9OulpN4xxGOr1QXWRg', 'eeUVUmk2TIK6YulO2IXJ9mvk79w-_2-sqe-XJRnYpkQMsWZfYZC-eFMKZrabGTw8d3w9PviYLrnfZQ28DTJ4Dw', '2027-01-02 07:52:35.869612+00', true, NULL, false, NULL);


--
-- Data for Name: minutes_note; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes_note OVERRIDING SYSTEM VALUE VALUES
	(1, 1, 1, 'approval', 1, 'Ada Berg', '', 'MCowBQYDK2VwAyEAriWT02-o9Oxx7QMOaxsb4M1Ft9OulpN4xxGOr1QXWRg', 'm7A0Dc10P-QgVXSZQkUdxmUuB_xc5Wl5WLqeUnpFOiMFfY0yZ85hn8TyrqrcxDaR7p1pzLeL05XLbRME02S9Bw', '2027-01-02T08:52:08+01:00', NULL, '2027-01-02 07:52:08.344043+00'),
	(2, 2, 1, 'approval', 1, 'Ada Berg', '', 'MCowBQYDK2VwAyEAriWT02-o9Oxx7QMOaxsb4M1Ft9OulpN4xxGOr1QXWRg', 'UIq4-fhLYpi6u5UpVIhBB4jWvep4tledYT4Q2b1MFTpfSRzfSMPBICO_Lu7rMJx1QPsdGZu_4rHtCQmmgDbdAw', '2027-01-02T08:52:13+01:00', NULL, '2027-01-02 07:52:13.933649+00'),
	(3, 4, 1, 'approval', 1, 'Ada Berg', '', 'MCowBQYDK2VwAyEAriWT02-o9Oxx7QMOaxsb4M1Ft9OulpN4xxGOr1QXWRg', 'weSR444srfRirqVSAsVmBTf8mNE7BFffspYr8NBbBIX5LVbiTH3LbTdvXp4GP_D3n0S7ZpQcYqlxvcfUjNa9DA', '2027-01-02T08:52:24+01:00', NULL, '2027-01-02 07:52:24.050433+00'),
	(4, 5, 1, 'writeup', 1, 'Ada Berg', '', 'MCowBQYDK2VwAyEAriWT02-o9Oxx7QMOaxsb4M1Ft9OulpN4xxGOr1QXWRg', '4u1yj9Dg6g-iogM5p4nYV02mCOzlxR_gfz_Ji-_veDvKAgldH8fbva8Ll_R0GgAIec2AIc59ZzvMUEOWSFkRCA', '2027-01-02T08:52:30+01:00', '{"reports": [], "replaces": "a03e4233853fbbf84f39c38cb67336495a545a82e9b357c7622e5bb686ce2de6", "restated": [{"field": "place", "value": "The boathouse"}, {"id": 7, "name": "Gus Ek", "field": "presence", "value": "present"}, {"id": 3, "name": "Cy Holm", "field": "name", "value": "Cyril Holm"}, {"id": 23, "field": "correction", "value": "The jetty is the one at the north shore."}, {"id": 1000000, "field": "task", "under": 1, "value": "Order the timber"}, {"id": 1000000, "user": 5, "field": "owner", "under": 1, "value": "Ed Olsen"}]}', '2027-01-02 07:52:30.375372+00'),
	(5, 5, 1, 'approval', 1, 'Ada Berg', '', 'MCowBQYDK2VwAyEAriWT02-o9Oxx7QMOaxsb4M1Ft9OulpN4xxGOr1QXWRg', 'DKmX4l2yHWFDzseqoI2sE8lESN2g2hoCs8e_iUqeLeko_kanzmeJA71XsDzrFLTPLpqrkN38dxi9CLXF_f3jDg', '2027-01-02T08:52:31+01:00', NULL, '2027-01-02 07:52:31.190365+00'),
	(6, 6, 1, 'writeup', 1, 'Ada Berg', '', 'MCowBQYDK2VwAyEAriWT02-o9Oxx7QMOaxsb4M1Ft9OulpN4xxGOr1QXWRg', 'rL15jiVqKo2mKGQaIbt42k-ysiZ4MkZSQ7ptzAk4FD1T4KKIqu2NbnJ_VHiejAeKEyZfOH6CL5yR_k9zo1RyCA', '2027-01-02T08:52:34+01:00', '{"reports": [], "replaces": "28ec536dbfd0052feb987e202526f788e6e5fb844abab5dca11964629397ffac", "restated": [{"id": 28, "was": "We buy rope for £30", "field": "wording", "value": "We buy rope for £80", "isAfterSending": true}]}', '2027-01-02 07:52:34.627364+00'),
	(7, 6, 1, 'approval', 1, 'Ada Berg', '', 'MCowBQYDK2VwAyEAriWT02-o9Oxx7QMOaxsb4M1Ft9OulpN4xxGOr1QXWRg', 'rHlSwrEfCFIy0ChfNEIUJUAanZIzp1KYeJ8gIWmCQe1doDyl4mMTtBlgJVJgquVqtmV_DHWeQkCvjXhmIW9ZCw', '2027-01-02T08:52:35+01:00', NULL, '2027-01-02 07:52:35.12881+00');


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
	(2, 0, '{"call": "", "text": "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU=", "place": "", "terms": {"names": "shown", "holdDays": 7}, "title": "Boat", "until": 1799481120, "agenda": [["1", "Buy a boat?", "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU="], ["2", "Captain", "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU="]], "begins": 1798876320, "chairs": [1], "papers": [], "nominations": null}', NULL),
	(4, 0, '{"call": "", "place": "", "terms": {"proxies": true, "perHolder": 2}, "title": "Assembly", "agenda": [["1", "Statutes", "2GyOhYKI2z+jDenpHaH+VF7c6P7+aXC0XioVsVVlDK8="], ["1.1", "Clause 1", "kg3jF3nyUljsKk7hjX3pasdPqYoq8DBNfHvjK2p3DuQ="], ["1.2", "Clause 2", "iWz2sFwDlRizNn85aEgZfu+pvvVQ09twDpm4wtiXOsM="], ["2", "Party", "Ri7CQqBGaszasqYxoShUHmyv7bnekt/1pqYjxwHz8io="], ["3", "Name", "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU="], ["3.1", "Club", "KqPGSKrR2MoKLO0L7AuDi/PYFAR7EOqZj8SwbxqHXg4="], ["3.2", "Society", "ubD0YtxIH05MOzyqhI8MSERuvkkGaNtZWngsw8dfLu8="], ["4", "Membership application of Kim Lark", "hkYc8U/Ky+S5LPaTC6jMPFhGApFOsyrM/vGSgCSdzhQ="], ["5", "Gate", "pdCsH41Jy50PRaEFmQRC/HVlILvZQJiMzN9Esyq1bqo="], ["6", "Hens", "2YHuSFK0jwa8WO7TZgeZ4hHgkpwG04IJBusYc6OIX8c="], ["7", "Juniors", "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU="], ["7.1", "Budget", "gzltux4RRMtd9MME7ohJn+sJY80S/LunZqExplbudOQ="], ["8", "Seniors", "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU="], ["8.1", "Budget", "okUGzvisP42sDNOsUoQwn5rJo4b6D8WYCyhQuj9FXvc="]], "begins": 4077198000, "papers": []}', NULL),
	(5, 0, '{"call": "", "place": "", "terms": {"proxies": true, "perHolder": 2}, "title": "Harbour", "agenda": [["1", "Jetty", "J2kwbpxuCcr6EQcMVyNejDlYaMRqN0tw4Es7xptqamk="], ["1.1", "Oak", "9Z01wfELEqr/MbsslHCpgSGmPB7EwyxwdUTiO52bVfQ="], ["1.2", "Lamps", "RbNWebW1aeJ6MNfP5YcrSDuaHXNdVn/QxDb5uAWQks4="], ["2", "Sauna", "+/4Zkm3i450BT1EGolzxTu+0vr4cdl+yn3CBpUBBDLE="], ["2.1", "Stove", "NMPIdXS5NhWXFBPWIGdxcHruA4caY+mMmrA7Gvob7tc="], ["2.2", "Survey", "0AptTE4A+wNbQXj2MgvZgArKc3RgG+L5DlObw9S23rw="], ["3", "Oars", "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU="], ["3.1", "Red", "hCF4AHsqZK//Niqk9nclsNmo+mvKo5vko2ScU7oqp9A="], ["3.2", "Blue", "i9Mez6CrnD1Iy/mi8VQW+Qp1jU7tNn86ARCpKLMU5V4="]], "begins": 4077198000, "papers": []}', NULL),
	(6, 0, '{"call": "", "place": "", "terms": {"proxies": true, "perHolder": 2}, "title": "Stores", "agenda": [["1", "We buy rope for £30", "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU="], ["2", "Buoys", "TMLujZoK7J+NI+o7tXdi/+f/NHx1K/hCEz4Z7OsloD0="]], "begins": 4077198000, "papers": []}', NULL);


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
	('838ee7a5604f1960721112a2946b7ed35d423919f4fbbdaf9d5907d6750f411d', '2027-01-02 08:50:23.034792+00');


--
-- Data for Name: organiser; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.organiser OVERRIDING SYSTEM VALUE VALUES
	(1, 'Olga', 'a61348d60bb20fa6254f82d3b4d09c75816f59ac70f7013853d63e0e5ac8a48c', '2027-01-02 07:50:23.034792+00', NULL, 'administrator', NULL, 0, NULL);


--
-- Data for Name: organiser_link; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: organiser_session; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.organiser_session VALUES
	('14fbc61291212a459dc748138642da6805fce10b8c16f72f7f376df65a97230f', 1, '2027-01-02 07:51:56.69306+00', '2027-02-01 07:51:56.69306+00', false);


--
-- Data for Name: paper; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 1, 'Raise the fee?', '{Yes,No,Abstain}', 1, '2027-01-02 07:52:00.853758+00', '2027-01-02 07:57:00.853758+00', '2027-01-02 07:52:01.542339+00', 'voted', 7, 1, 'motion', 'named', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 5, "quorate": true, "entitled": 7, "represented": 2}', '{"no": 3, "of": 7, "yes": 4, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 3, 0], "needed": 4, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "The fee is 50 euros.", "change": 0, "during": null, "mandates": [1, 2]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 1, 'Let the shed after all?', '{Yes,No,Abstain}', 1, '2027-01-02 07:52:03.799428+00', '2027-01-02 07:57:03.799428+00', '2027-01-02 07:52:04.0455+00', 'voted', 5, 3, 'motion', 'named', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 4, "quorate": true, "entitled": 6, "represented": 2}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 5, "notVoted": 0, "tiebreak": null}', NULL, 2, NULL, NULL, NULL, NULL, false, '{"text": "The shed is let to a member.", "change": 1, "during": null, "mandates": [1, 2]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 1, 'Let the shed?', '{Yes,No,Abstain}', 1, '2027-01-02 07:52:01.951157+00', '2027-01-02 07:57:01.951157+00', '2027-01-02 07:52:02.410077+00', 'voted', 7, 2, 'motion', 'named', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 5, "quorate": true, "entitled": 7, "represented": 2}', '{"no": 3, "of": 7, "yes": 4, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 3, 0], "needed": 4, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 2, NULL, NULL, NULL, NULL, false, '{"text": "The shed is let to a member.", "change": 0, "during": null, "mandates": [1, 2]}', '[]', 5, NULL, NULL, NULL, NULL, '{"by": "Ada Berg", "reason": "Di is the tenant"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 2, 'Buy a boat?', '{Yes,No,Abstain}', 1, '2027-01-02 07:52:09.519188+00', '2027-01-02 07:52:11.460948+00', '2027-01-02 07:52:11.460948+00', 'time', 6, 1, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 1, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 2, "during": null, "mandates": []}', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(10, 4, 'Clause 2', '{Yes,No,Abstain}', -2000000010, '2027-01-02 07:52:19.434404+00', '2027-01-02 07:57:19.434404+00', '2027-01-02 07:52:19.493739+00', 'voted', 7, 2, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 2, "of": 7, "yes": 5, "base": "decided", "hall": {"cast": 7, "blank": 0, "tally": [5, 2, 0], "voters": 7}, "need": [1, 2], "tied": false, "blank": 0, "tally": [5, 2, 0], "needed": 4, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 3, NULL, NULL, NULL, NULL, false, '{"text": "The board has five seats.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [5, 2, 0], "papers": 7}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'The board has five seats.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(14, 4, 'Name', '{Club,Society}', -2000000010, '2027-01-02 07:52:20.174926+00', '2027-01-02 07:57:20.174926+00', '2027-01-02 07:52:20.348999+00', 'voted', 7, 6, 'choice', 'hidden', NULL, NULL, NULL, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 2, "of": 7, "yes": 5, "base": null, "hall": {"cast": 7, "blank": 0, "tally": [2, 5], "voters": 7}, "need": null, "tied": false, "blank": 0, "tally": [2, 5], "needed": 5, "winner": 1, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 5, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [2, 5], "papers": 7}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"We are a club.","We are a society."}', '{6,7}', NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 2, 'Captain', '{Pia,Quin,Rae}', 1, '2027-01-02 07:52:09.519188+00', '2027-01-02 07:52:11.460948+00', '2027-01-02 07:52:11.460948+00', 'time', 6, 2, 'election', 'hidden', NULL, NULL, NULL, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', '{"no": 0, "of": 5, "yes": 5, "base": null, "need": null, "tied": false, "blank": 0, "tally": [5, 3, 0], "needed": 0, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "election": {"drawn": [], "counts": [{"no": 0, "of": 5, "yes": 5, "needed": 1}, {"no": 0, "of": 5, "yes": 3, "needed": 1}, {"no": 0, "of": 5, "yes": 0, "needed": 1}], "runOff": [], "elected": [0]}, "electors": 6, "notVoted": 1, "tiebreak": null}', NULL, 2, '{"seats": 1, "method": "approval", "withdrawn": [2]}', NULL, NULL, NULL, false, '{"text": "", "change": 2, "during": null, "mandates": []}', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(6, 3, 'Paint the shed?', '{Yes,No,Abstain}', 1, '2027-01-02 07:52:14.842529+00', '2027-01-02 07:52:15.593224+00', '2027-01-02 07:52:15.593224+00', 'time', 7, 1, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 1, "of": 3, "yes": 2, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [2, 1, 0], "needed": 2, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 7, "notVoted": 4, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": []}', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(7, 3, 'Warden', '{Pia,Quin}', 1, '2027-01-02 07:52:14.842529+00', '2027-01-02 07:52:15.593224+00', '2027-01-02 07:52:15.593224+00', 'time', 7, 2, 'election', 'hidden', NULL, NULL, NULL, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 0, "of": 3, "yes": 3, "base": null, "need": null, "tied": false, "blank": 0, "tally": [3, 0], "needed": 0, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "election": {"drawn": [], "counts": [{"no": 0, "of": 3, "yes": 3, "needed": 1}, {"no": 0, "of": 3, "yes": 0, "needed": 1}], "runOff": [], "elected": [0]}, "electors": 7, "notVoted": 4, "tiebreak": null}', NULL, 2, '{"seats": 1, "method": "limited"}', NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": []}', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(8, 3, 'Cox', '{Pia,Rae}', 1, '2027-01-02 07:52:14.842529+00', '2027-01-02 07:52:15.593224+00', '2027-01-02 07:52:15.593224+00', 'time', 7, 3, 'election', 'hidden', NULL, NULL, NULL, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 0, "of": 3, "yes": 3, "base": null, "need": null, "tied": false, "blank": 0, "tally": [3, 2], "needed": 0, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "election": {"drawn": [], "counts": [{"no": 0, "of": 3, "yes": 3, "needed": 1}, {"no": 0, "of": 3, "yes": 2, "needed": 1}], "runOff": [], "elected": [0]}, "electors": 7, "notVoted": 4, "tiebreak": null}', NULL, 3, '{"seats": 1, "method": "approval"}', NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": []}', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9, 4, 'Clause 1', '{Yes,No,Abstain}', -2000000010, '2027-01-02 07:52:19.196121+00', '2027-01-02 07:57:19.196121+00', '2027-01-02 07:52:19.343395+00', 'voted', 7, 1, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 1, "of": 7, "yes": 6, "base": "decided", "hall": {"cast": 7, "blank": 0, "tally": [6, 1, 0], "voters": 7}, "need": [1, 2], "tied": false, "blank": 0, "tally": [6, 1, 0], "needed": 4, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 2, NULL, NULL, NULL, NULL, false, '{"text": "Members pay yearly.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [6, 1, 0], "papers": 7}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'Members pay yearly.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(11, 4, 'Statutes', '{Yes,No,Abstain}', -2000000010, '2027-01-02 07:52:19.541502+00', '2027-01-02 07:57:19.541502+00', '2027-01-02 07:52:19.607718+00', 'voted', 7, 3, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}', NULL, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 3, "of": 7, "yes": 4, "base": "decided", "hall": {"cast": 7, "blank": 0, "tally": [4, 3, 0], "voters": 7}, "need": [2, 3], "tied": false, "blank": 0, "tally": [4, 3, 0], "needed": 5, "winner": null, "abstain": 0, "atLeast": true, "carried": false, "minimum": null, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "The statutes are replaced.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [4, 3, 0], "papers": 7}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'The statutes are replaced.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(18, 4, 'Hens', '{Yes,No,Abstain}', -2000000010, '2027-01-02 07:52:21.185452+00', '2027-01-02 07:57:21.185452+00', '2027-01-02 07:52:21.219665+00', 'aborted', 7, 10, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', NULL, NULL, 10, NULL, NULL, NULL, NULL, false, '{"text": "Hens are allowed.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'Hens are allowed.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(12, 4, 'Less', '{Yes,No,Abstain}', -2000000010, '2027-01-02 07:52:19.75572+00', '2027-01-02 07:57:19.75572+00', '2027-01-02 07:52:19.862301+00', 'voted', 7, 4, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 1, "of": 6, "yes": 5, "base": "decided", "hall": {"cast": 7, "blank": 0, "tally": [5, 1, 1], "voters": 7}, "need": [1, 2], "tied": false, "blank": 0, "tally": [5, 1, 1], "needed": 4, "winner": null, "abstain": 1, "atLeast": false, "carried": true, "minimum": null, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 15, NULL, NULL, NULL, NULL, false, '{"text": "Up to 1,500 euros are spent on a party.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [5, 1, 1], "papers": 7}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'Up to 1,500 euros are spent on a party.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(17, 4, 'Gate, once more', '{Yes,No,Abstain}', -2000000010, '2027-01-02 07:52:20.986713+00', '2027-01-02 07:57:20.986713+00', '2027-01-02 07:52:21.068186+00', 'voted', 7, 9, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', 16, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 2, "of": 7, "yes": 5, "base": "decided", "hall": {"cast": 7, "blank": 0, "tally": [5, 2, 0], "voters": 7}, "need": [1, 2], "tied": false, "blank": 0, "tally": [5, 2, 0], "needed": 4, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 9, NULL, NULL, NULL, NULL, false, '{"text": "The gate is locked at night.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [5, 2, 0], "papers": 7}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'The gate is locked at night.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(19, 4, 'Budget', '{Yes,No,Abstain}', -2000000010, '2027-01-02 07:52:21.34139+00', '2027-01-02 07:57:21.34139+00', '2027-01-02 07:52:21.384419+00', 'voted', 7, 11, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 0, "of": 0, "yes": 0, "base": null, "need": null, "tied": false, "blank": 0, "tally": [null, null, null], "needed": 0, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "declared": {"result": "carried"}, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 12, NULL, NULL, NULL, NULL, false, '{"text": "The juniors get 300 euros.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'declared', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'The juniors get 300 euros.', NULL, NULL, '{"result": "carried"}', '2027-01-02 07:52:21.457855+00', NULL, NULL, NULL, NULL),
	(24, 5, 'Stove', '{Yes,No,Abstain}', -2000000010, '2027-01-02 07:52:27.055254+00', '2027-01-02 07:57:27.055254+00', '2027-01-02 07:52:27.148293+00', 'voted', 6, 4, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 6, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 2, "of": 6, "yes": 4, "base": "decided", "hall": {"cast": 6, "blank": 0, "tally": [4, 2, 0], "voters": 6}, "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 2, 0], "needed": 4, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 0, "tiebreak": null}', NULL, 5, NULL, NULL, NULL, NULL, false, '{"text": "It burns wood.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [4, 2, 0], "papers": 6}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'It burns wood.', NULL, NULL, NULL, NULL, NULL, 'clause', '[{"id": 5, "title": "Stove", "headings": ["Sauna"]}]', NULL),
	(13, 4, 'Party', '{Yes,No,Abstain}', -2000000010, '2027-01-02 07:52:19.973355+00', '2027-01-02 07:57:19.973355+00', '2027-01-02 07:52:20.052216+00', 'voted', 7, 5, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 1, "of": 7, "yes": 6, "base": "decided", "hall": {"cast": 7, "blank": 0, "tally": [6, 1, 0], "voters": 7}, "need": [1, 2], "tied": false, "blank": 0, "tally": [6, 1, 0], "needed": 4, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 4, NULL, NULL, NULL, NULL, false, '{"text": "Up to 1,500 euros are spent on a party.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [6, 1, 0], "papers": 7}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'Up to 1,500 euros are spent on a party.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(15, 4, 'Membership application of Kim Lark', '{Yes,No,Abstain}', -2000000010, '2027-01-02 07:52:20.530826+00', '2027-01-02 07:57:20.530826+00', '2027-01-02 07:52:20.656722+00', 'voted', 7, 7, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 0, "of": 0, "yes": 0, "base": null, "need": null, "tied": false, "blank": 0, "tally": [null, null, null], "needed": 0, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "declared": {"words": "unanimously", "result": "carried"}, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 8, NULL, NULL, NULL, NULL, false, '{"text": "The application is refused.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'declared', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'The application is refused.', NULL, NULL, '{"words": "unanimously", "result": "carried"}', '2027-01-02 07:52:20.705127+00', NULL, NULL, NULL, NULL),
	(16, 4, 'Gate', '{Yes,No,Abstain}', -2000000010, '2027-01-02 07:52:20.78162+00', '2027-01-02 07:57:20.78162+00', '2027-01-02 07:52:20.903191+00', 'voted', 7, 8, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 4, "of": 7, "yes": 3, "base": "decided", "hall": {"cast": 7, "blank": 0, "tally": [3, 4, 0], "voters": 7}, "need": [1, 2], "tied": false, "blank": 0, "tally": [3, 4, 0], "needed": 4, "winner": null, "abstain": 0, "atLeast": false, "carried": false, "minimum": null, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 9, NULL, NULL, NULL, NULL, false, '{"text": "The gate is locked at night.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [3, 4, 0], "papers": 7}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'The gate is locked at night.', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(20, 4, 'Budget', '{Yes,No,Abstain}', -2000000010, '2027-01-02 07:52:21.532823+00', '2027-01-02 07:57:21.532823+00', '2027-01-02 07:52:21.576042+00', 'voted', 7, 12, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 7, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 0, "of": 0, "yes": 0, "base": null, "need": null, "tied": false, "blank": 0, "tally": [null, null, null], "needed": 0, "winner": null, "abstain": 0, "atLeast": false, "carried": false, "minimum": null, "declared": {"result": "rejected"}, "electors": 7, "notVoted": 0, "tiebreak": null}', NULL, 14, NULL, NULL, NULL, NULL, false, '{"text": "The seniors get 900 euros.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'declared', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'The seniors get 900 euros.', NULL, NULL, '{"result": "rejected"}', NULL, NULL, NULL, NULL, NULL),
	(21, 5, 'Oak', '{Yes,No,Abstain}', -2000000010, '2027-01-02 07:52:26.346726+00', '2027-01-02 07:57:26.346726+00', '2027-01-02 07:52:26.481886+00', 'voted', 6, 1, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 6, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 1, "of": 6, "yes": 5, "base": "decided", "hall": {"cast": 6, "blank": 0, "tally": [5, 1, 0], "voters": 6}, "need": [1, 2], "tied": false, "blank": 0, "tally": [5, 1, 0], "needed": 4, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 0, "tiebreak": null}', NULL, 2, NULL, NULL, NULL, NULL, false, '{"text": "It is made of oak.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [5, 1, 0], "papers": 6}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'It is made of oak.', NULL, NULL, NULL, NULL, NULL, 'clause', '[{"id": 2, "title": "Oak", "headings": ["Jetty"]}]', NULL),
	(25, 5, 'Survey', '{Yes,No,Abstain}', -2000000010, '2027-01-02 07:52:27.297418+00', '2027-01-02 07:57:27.297418+00', '2027-01-02 07:52:27.427202+00', 'voted', 6, 5, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 6, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 0, "of": 6, "yes": 6, "base": "decided", "hall": {"cast": 6, "blank": 0, "tally": [6, 0, 0], "voters": 6}, "need": [1, 2], "tied": false, "blank": 0, "tally": [6, 0, 0], "needed": 4, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 0, "tiebreak": null}', NULL, 6, NULL, NULL, NULL, NULL, false, '{"text": "The shore is surveyed.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [6, 0, 0], "papers": 6}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'The shore is surveyed.', NULL, NULL, NULL, NULL, NULL, 'motion', '[{"id": 6, "title": "Survey", "headings": ["Sauna"]}]', NULL),
	(22, 5, 'Lamps', '{Yes,No,Abstain}', -2000000010, '2027-01-02 07:52:26.565133+00', '2027-01-02 07:57:26.565133+00', '2027-01-02 07:52:26.658618+00', 'voted', 6, 2, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 6, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 4, "of": 6, "yes": 2, "base": "decided", "hall": {"cast": 6, "blank": 0, "tally": [2, 4, 0], "voters": 6}, "need": [1, 2], "tied": false, "blank": 0, "tally": [2, 4, 0], "needed": 4, "winner": null, "abstain": 0, "atLeast": false, "carried": false, "minimum": null, "electors": 6, "notVoted": 0, "tiebreak": null}', NULL, 3, NULL, NULL, NULL, NULL, false, '{"text": "It has lamps.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [2, 4, 0], "papers": 6}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'It has lamps.', NULL, NULL, NULL, NULL, NULL, 'clause', '[{"id": 3, "title": "Lamps", "headings": ["Jetty"]}]', NULL),
	(23, 5, 'Jetty', '{Yes,No,Abstain}', -2000000010, '2027-01-02 07:52:26.795863+00', '2027-01-02 07:57:26.795863+00', '2027-01-02 07:52:26.921607+00', 'voted', 6, 3, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 6, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 1, "of": 5, "yes": 4, "base": "decided", "hall": {"cast": 6, "blank": 0, "tally": [4, 1, 1], "voters": 6}, "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 1, 1], "needed": 3, "winner": null, "abstain": 1, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 0, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "We build a jetty.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [4, 1, 1], "papers": 6}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'We build a jetty.
It is made of oak.', NULL, NULL, NULL, NULL, NULL, 'motion', '[{"id": 1, "title": "Jetty", "headings": []}]', NULL),
	(26, 5, 'Sauna', '{Yes,No,Abstain}', -2000000010, '2027-01-02 07:52:27.544739+00', '2027-01-02 07:57:27.544739+00', '2027-01-02 07:52:27.672734+00', 'voted', 6, 6, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 6, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 4, "of": 6, "yes": 2, "base": "decided", "hall": {"cast": 6, "blank": 0, "tally": [2, 4, 0], "voters": 6}, "need": [1, 2], "tied": false, "blank": 0, "tally": [2, 4, 0], "needed": 4, "winner": null, "abstain": 0, "atLeast": false, "carried": false, "minimum": null, "electors": 6, "notVoted": 0, "tiebreak": null}', NULL, 4, NULL, NULL, NULL, NULL, false, '{"text": "We build a sauna.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [2, 4, 0], "papers": 6}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'We build a sauna.
It burns wood.', NULL, NULL, NULL, NULL, NULL, 'motion', '[{"id": 4, "title": "Sauna", "headings": []}]', NULL),
	(27, 5, 'Oars', '{Red,Blue}', -2000000010, '2027-01-02 07:52:27.790553+00', '2027-01-02 07:57:27.790553+00', '2027-01-02 07:52:27.896702+00', 'voted', 6, 7, 'choice', 'hidden', NULL, '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 6, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 2, "of": 6, "yes": 4, "base": "decided", "hall": {"cast": 6, "blank": 0, "tally": [2, 4], "voters": 6}, "need": [1, 2], "tied": false, "blank": 0, "tally": [2, 4], "needed": 4, "winner": 1, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 0, "tiebreak": null}', NULL, 7, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [2, 4], "papers": 6}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"The oars are red.","The oars are blue."}', '{8,9}', NULL, NULL, NULL, 'choice', '[{"id": 8, "title": "Red", "headings": ["Oars"]}, {"id": 9, "title": "Blue", "headings": ["Oars"]}]', NULL),
	(28, 6, 'We buy rope for £30', '{Yes,No,Abstain}', -2000000010, '2027-01-02 07:52:32.923346+00', '2027-01-02 07:57:32.923346+00', '2027-01-02 07:52:33.02413+00', 'voted', 5, 1, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 5, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 1, "of": 5, "yes": 4, "base": "decided", "hall": {"cast": 5, "blank": 0, "tally": [4, 1, 0], "voters": 5}, "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 1, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 5, "notVoted": 0, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [4, 1, 0], "papers": 5}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'motion', '[{"id": 1, "title": "We buy rope for £30", "headings": []}]', NULL),
	(29, 6, 'Buoys', '{Yes,No,Abstain}', -2000000010, '2027-01-02 07:52:33.099863+00', '2027-01-02 07:57:33.099863+00', '2027-01-02 07:52:33.177762+00', 'voted', 5, 2, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 5, "quorate": true, "entitled": 7, "represented": 0}', '{"no": 1, "of": 5, "yes": 4, "base": "decided", "hall": {"cast": 5, "blank": 0, "tally": [4, 1, 0], "voters": 5}, "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 1, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 5, "notVoted": 0, "tiebreak": null}', NULL, 2, NULL, NULL, NULL, NULL, false, '{"text": "We buy two buoys.", "change": 0, "during": null, "mandates": []}', '[]', 5, 'hands', '{"count": {"totals": {"blank": 0, "tally": [4, 1, 0], "papers": 5}}, "voters": {}, "entered": {"name": "Olga", "member": -2000000010, "version": 1}, "confirmedBy": "Olga"}', NULL, NULL, NULL, NULL, NULL, NULL, 'We buy two buoys.', NULL, NULL, NULL, NULL, NULL, 'motion', '[{"id": 2, "title": "Buoys", "headings": []}]', NULL);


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
	(1, '64a1-ab60-f61b-a77e-9308-4473-1db7-e216', true),
	(2, '80d4-b294-640e-1548-7cf4-1067-b906-1243', true),
	(3, 'c72b-d1e0-83c4-90cd-7319-4bfa-3ba6-ea08', true),
	(4, '01e5-00a1-cd2a-5a3f-682e-5287-a4e4-660b', true),
	(5, '2228-8bfc-6a94-7b35-62bf-3539-e054-11cf', true),
	(6, '02e5-06dd-a9c3-4eab-01a8-ba97-71e7-1949', true);


--
-- Data for Name: reading_pass; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.reading_pass VALUES
	('918e0b40d6b36bdbd413f56449fbed0b1ad865f50a798b9f9cfbcd1ee00e4300', 2, '14fbc61291212a459dc748138642da6805fce10b8c16f72f7f376df65a97230f', true, NULL, false),
	('b2b93f2bc0ad7325fb99397e74f94369d572fe4b614bb0750fee540037ad4ce1', 3, '14fbc61291212a459dc748138642da6805fce10b8c16f72f7f376df65a97230f', true, NULL, false),
	('11a42a36dd894aeec5b3760cb08a33516a199d1bf8d62d42d4604d6f69333f7f', 4, '14fbc61291212a459dc748138642da6805fce10b8c16f72f7f376df65a97230f', true, -2000000010, false),
	('9e36dfb88c5fa8407ba676cc66e1a9a767a76a85b7ac6646816f054607be8d9a', 5, '14fbc61291212a459dc748138642da6805fce10b8c16f72f7f376df65a97230f', true, -2000000010, false),
	('d20d2663cd2aec5da0fa3429ac4f738efaa74bc2c04aff8ce95a8dcacae1da35', 5, '14fbc61291212a459dc748138642da6805fce10b8c16f72f7f376df65a97230f', true, NULL, false),
	('b5dca1659dce5f1a3578d938f3d261512835aca2e17539b8132453683a441181', 5, '14fbc61291212a459dc748138642da6805fce10b8c16f72f7f376df65a97230f', true, NULL, false),
	('ac2f40e44a6213d090d0eb6d957f1b698fb8dd9689731131c0ed4189fbd8be25', 6, '14fbc61291212a459dc748138642da6805fce10b8c16f72f7f376df65a97230f', true, -2000000010, false),
	('e472882fefe787ca4bff1c4ce054859fd5a10efa90bad67762858aaf1aff730e', 6, '14fbc61291212a459dc748138642da6805fce10b8c16f72f7f376df65a97230f', true, NULL, false),
	('0354b7d330fc0d14f2d76e18e3ef49c643f9729a208e02ef94ce1f38ba8adb52', 6, '14fbc61291212a459dc748138642da6805fce10b8c16f72f7f376df65a97230f', true, NULL, false);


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
	(6, 7, 'Gus Ek', false, NULL, NULL, 1.000000, false, false);


--
-- Data for Name: roll_change; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.roll_change OVERRIDING SYSTEM VALUE VALUES
	(1, 1, 5, false, 'Ed has resigned', '2027-01-02 07:52:03.694775+00'),
	(2, 2, 7, false, 'Two years of fees unpaid', '2027-01-02 07:52:10.301088+00');


--
-- Data for Name: room; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: seal; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.seal VALUES
	(1, 8, '2027-01-02 07:52:00.224651+00', '\xb12bbaa7020694376c4347dc963a10ec2d2f2ca18bf2f89c6c5eade4e594624f', NULL),
	(1, 9, '2027-01-02 07:52:00.224652+00', '\xec0e4623fd63132f1fac41aa7f9e01f9edd1021d2811922bdc26f9fb949b5318', NULL),
	(1, 13, '2027-01-02 07:52:00.550193+00', '\x182e8b73e1d5182a56ad8d8a1610be0d3fb16b62b7ceed6f007266f1c597e66a', NULL),
	(1, 33, '2027-01-02 07:52:01.542345+00', '\x5f1076d0363d90619d8ff3bd5f7578094daf089b443a8ed48945521187139025', NULL),
	(1, 54, '2027-01-02 07:52:02.410083+00', '\xd7588ba8d4dfb8f0c03c4005c32e971af8c788c4bfadffcdefc0ac007e10de54', NULL),
	(1, 57, '2027-01-02 07:52:03.64197+00', '\xf63cd48b36d812d71b1463911d55de8fcd9967fe7744f903b01fc78ffe91004b', NULL),
	(1, 76, '2027-01-02 07:52:04.045506+00', '\x0b9297a16472c541e99c05e742aa8a084b281eeb76d1d3028b931cc9f478cc86', NULL),
	(1, 79, '2027-01-02 07:52:04.140654+00', '\x64a1ab60f61ba77e930844731db7e2167493f68e9b7ce9af881f3b8835e0bee1', NULL),
	(2, 83, '2027-01-02 07:52:09.519189+00', '\x412813af12b230eb1bb36e7f430f1935a3b62201796c25df5eb8f73d74b73ccb', NULL),
	(2, 85, '2027-01-02 07:52:09.519191+00', '\x560664d92beb32e47e2ae2ab6dc3da065e4eac831ae9e416e9291041d210694c', NULL),
	(2, 115, '2027-01-02 07:52:12.525181+00', '\x80d4b294640e15487cf41067b90612437f4af5efbea1ccab4d77ac5f14a81d91', NULL),
	(3, 116, '2027-01-02 07:52:14.84253+00', '\x09855470f5dd17285b90efe4375b54fc0e31f64e6bbd5f43e439b7d1d823a019', NULL),
	(3, 118, '2027-01-02 07:52:14.842532+00', '\x1cf7e76d691bb9396681225fbafd56c27a6bb73aed6cb2c348565e9c4419208f', NULL),
	(3, 154, '2027-01-02 07:52:15.620629+00', '\xc72bd1e083c490cd73194bfa3ba6ea088380952fa5e01d0c7ced93e888740c97', NULL),
	(4, 163, '2027-01-02 07:52:18.88589+00', '\x3532e745f9a38566d2e0baa5ee1ea8e68cc89aabeb1f4bb04c9b0b39f085f827', NULL),
	(4, 164, '2027-01-02 07:52:18.885891+00', '\x4f89f62bb2c96acf75fcf3881b3d8184a29f63c4469c36137651479544bc3c09', NULL),
	(4, 181, '2027-01-02 07:52:19.343401+00', '\xe99413ccca52bdd49e39a867fdc8f5eebacb3861d03dd65540c603e1b3d6d47a', NULL),
	(4, 196, '2027-01-02 07:52:19.493745+00', '\x90896c0b59af05ee3a0efac54cd3be0ffd3ee7c61776c71448046b2a1ae2a79c', NULL),
	(4, 211, '2027-01-02 07:52:19.607724+00', '\x3f3126a7cbd661de70ceacb25fb75e7e6e081c18889fb73b8504e89040bf39e2', NULL),
	(4, 227, '2027-01-02 07:52:19.862307+00', '\x22774d3d07be3750032e139fd31628d333ee47e7d59252b448fd9961b8408df9', NULL),
	(4, 243, '2027-01-02 07:52:20.052222+00', '\x7e041b65fa797852bf43c1dc5157b98efdc19169afaecee911cb8fbc047a7ff1', NULL),
	(4, 260, '2027-01-02 07:52:20.349004+00', '\x7a6a9b00370255f9ee70bcb5c281c18a9a9b1134807f71c792f602d4f59e43db', NULL),
	(4, 271, '2027-01-02 07:52:20.656725+00', '\xdae3f15e59fcb2a3fd79d5fb7f251e1956cc87763b56c1a15742e019d45b2699', NULL),
	(4, 286, '2027-01-02 07:52:20.903197+00', '\x9cc62f31d52f9af32c03dd1f784a22774f3b2a5a61c847193efe4c526e47ab82', NULL),
	(4, 300, '2027-01-02 07:52:21.068192+00', '\x15157c2790ba98f79a1aa5653056f099afb4b852d520b41b229f306076ee990b', NULL),
	(4, 318, '2027-01-02 07:52:21.384421+00', '\x1213eb91f98991394a1690d86aea1a70c8b9fad00bd3d567dd799cb2c55c06c9', NULL),
	(4, 328, '2027-01-02 07:52:21.576044+00', '\x3942ca47c206195c473d3eb9a67063ebe662c8eec4a3fbea3773b4ae67109d76', NULL),
	(4, 331, '2027-01-02 07:52:21.607996+00', '\x01e500a1cd2a5a3f682e5287a4e4660b49b255f5df9553219354eaed4d81d2ef', NULL),
	(5, 342, '2027-01-02 07:52:25.98681+00', '\x20bfbe74d5a054ce1e65c692723127c74143a21443f9083a3d31e2825a27deb6', NULL),
	(5, 343, '2027-01-02 07:52:25.986811+00', '\x63852dd2b898978098ca898f66db0062e13189305ed4c1f184ef33511ebc87c7', NULL),
	(5, 346, '2027-01-02 07:52:26.170383+00', '\x4d0bf744bd344ab02f1e0b70c76bd9c0251bdb48625fcfa1036d57f2713f102a', NULL),
	(5, 361, '2027-01-02 07:52:26.481892+00', '\x1e8056e8cb605e38591e88d211af25b7ab761ead39a4a1e89fb458dba9b21707', NULL),
	(5, 377, '2027-01-02 07:52:26.658624+00', '\x16f6460d79ee72ea5653be148eb96fca32650f1f94da52eb1692872976ad2b93', NULL),
	(5, 393, '2027-01-02 07:52:26.921613+00', '\x4045cc98c300616b13ddb5cdb64f0287493c42aef9993d86653780dad7a78833', NULL),
	(5, 409, '2027-01-02 07:52:27.148299+00', '\x3e86ccf8756cc06f745d98431250397d81a5215edda4018f67272942a0331260', NULL),
	(5, 425, '2027-01-02 07:52:27.427208+00', '\x75e3563ec7a302327946e070851ee715bf0b67ee6dba8d3e21f0379ec60d652c', NULL),
	(5, 441, '2027-01-02 07:52:27.67274+00', '\x73bc6bb5ea52027ad0e6acdaa8fcd841ec1ad89da8ca7f0e47c008f36113706b', NULL),
	(5, 457, '2027-01-02 07:52:27.896707+00', '\x98964c77dbcfc2ddeeecd3a822510920159c05c5a756688c528ebd3cc134ca4b', NULL),
	(5, 461, '2027-01-02 07:52:27.946501+00', '\x22288bfc6a947b3562bf3539e05411cf971b5af656da3c29f7cb73e2ad82c8f6', NULL),
	(6, 470, '2027-01-02 07:52:32.695892+00', '\xc3b155dccea1b9a79cc0873d722ea4de9dc8a37b5c90d663c537f5caf280fa83', NULL),
	(6, 471, '2027-01-02 07:52:32.695893+00', '\x293c24947a07e03661b1e56f7254517a3b79b58c184ced5cd60ed58953ee1f29', NULL),
	(6, 488, '2027-01-02 07:52:33.024136+00', '\x2a9c693b53ce08ee15ceae8f8654e935c97173e547f107bf4cda96c787838fb2', NULL),
	(6, 504, '2027-01-02 07:52:33.177768+00', '\xb8490b2621628bfb5f61dc60ed82cbc54f889456860e5d3af681adafbee9fc0a', NULL),
	(6, 508, '2027-01-02 07:52:33.258945+00', '\x02e506dda9c34eab01a8ba9771e71949b180215e7943df62a36227cd41196bc3', NULL);


--
-- Data for Name: sent_plan; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.sent_plan OVERRIDING SYSTEM VALUE VALUES
	(1, 1, 'invitation', '{"text": "", "items": [{"id": 1, "kind": "motion", "text": "The fee is 50 euros.", "draft": null, "title": "Fee", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 2, "kind": "motion", "text": "The shed is let to a member.", "draft": null, "title": "Lease", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}], "opens": "2099-03-14T20:00:00+01:00", "place": "", "rules": {"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}, "terms": null, "title": "Fees", "until": null, "chairs": null, "papers": []}', '{"1": "1", "2": "1", "3": "1", "4": "1", "5": "1", "6": "1", "7": "1"}', 4, false, true, '2027-01-02 07:51:58.787679+00'),
	(2, 4, 'invitation', '{"text": "", "items": [{"id": 1, "kind": "motion", "text": "The statutes are replaced.", "draft": null, "title": "Statutes", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 2, "kind": "motion", "text": "Members pay yearly.", "draft": null, "title": "Clause 1", "parent": 1, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 3, "kind": "motion", "text": "The board has five seats.", "draft": null, "title": "Clause 2", "parent": 1, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 4, "kind": "motion", "text": "Up to 2,000 euros are spent on a party.", "draft": null, "title": "Party", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 5, "kind": "report", "text": "", "draft": null, "title": "Name", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 6, "kind": "motion", "text": "We are a club.", "draft": null, "title": "Club", "parent": 5, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 7, "kind": "motion", "text": "We are a society.", "draft": null, "title": "Society", "parent": 5, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 8, "kind": "motion", "text": "The application is refused.", "draft": null, "title": "Membership application of Kim Lark", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 9, "kind": "motion", "text": "The gate is locked at night.", "draft": null, "title": "Gate", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 10, "kind": "motion", "text": "Hens are allowed.", "draft": null, "title": "Hens", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 11, "kind": "report", "text": "", "draft": null, "title": "Juniors", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 12, "kind": "motion", "text": "The juniors get 300 euros.", "draft": null, "title": "Budget", "parent": 11, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 13, "kind": "report", "text": "", "draft": null, "title": "Seniors", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 14, "kind": "motion", "text": "The seniors get 900 euros.", "draft": null, "title": "Budget", "parent": 13, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}], "opens": "2099-03-14T20:00:00+01:00", "place": "", "rules": {"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}, "terms": null, "title": "Assembly", "until": null, "chairs": null, "papers": []}', '{"1": "1", "2": "1", "3": "1", "4": "1", "5": "1", "6": "1", "7": "1"}', 26, false, true, '2027-01-02 07:52:18.563815+00'),
	(3, 5, 'invitation', '{"text": "", "items": [{"id": 1, "kind": "motion", "text": "We build a jetty.", "draft": null, "title": "Jetty", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 2, "kind": "motion", "text": "It is made of oak.", "draft": null, "title": "Oak", "parent": 1, "isMoved": false, "relation": "clause", "candidates": [], "isNominated": false}, {"id": 3, "kind": "motion", "text": "It has lamps.", "draft": null, "title": "Lamps", "parent": 1, "isMoved": false, "relation": "clause", "candidates": [], "isNominated": false}, {"id": 4, "kind": "motion", "text": "We build a sauna.", "draft": null, "title": "Sauna", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 5, "kind": "motion", "text": "It burns wood.", "draft": null, "title": "Stove", "parent": 4, "isMoved": false, "relation": "clause", "candidates": [], "isNominated": false}, {"id": 6, "kind": "motion", "text": "The shore is surveyed.", "draft": null, "title": "Survey", "parent": 4, "isMoved": false, "relation": "independent", "candidates": [], "isNominated": false}, {"id": 7, "kind": "report", "text": "", "draft": null, "title": "Oars", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 8, "kind": "motion", "text": "The oars are red.", "draft": null, "title": "Red", "parent": 7, "isMoved": false, "relation": "rival", "candidates": [], "isNominated": false}, {"id": 9, "kind": "motion", "text": "The oars are blue.", "draft": null, "title": "Blue", "parent": 7, "isMoved": false, "relation": "rival", "candidates": [], "isNominated": false}], "opens": "2099-03-14T20:00:00+01:00", "place": "", "rules": {"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}, "terms": null, "title": "Harbour", "until": null, "chairs": null, "papers": []}', '{"1": "1", "2": "1", "3": "1", "4": "1", "5": "1", "6": "1", "7": "1"}', 39, false, true, '2027-01-02 07:52:25.538712+00'),
	(4, 6, 'invitation', '{"text": "", "items": [{"id": 1, "kind": "motion", "text": "", "draft": null, "title": "We buy rope for £30", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 2, "kind": "motion", "text": "We buy two buoys.", "draft": null, "title": "Buoys", "parent": null, "isMoved": false, "relation": null, "background": "The old ones leak.", "candidates": [], "isNominated": false}], "opens": "2099-03-14T20:00:00+01:00", "place": "", "rules": {"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true}, "terms": null, "title": "Stores", "until": null, "chairs": null, "papers": []}', '{"1": "1", "2": "1", "3": "1", "4": "1", "5": "1", "6": "1", "7": "1"}', 52, false, true, '2027-01-02 07:52:32.405226+00');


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
	(1, 1, NULL, '2027-01-02 07:51:57.835792+00', NULL),
	(1, 2, NULL, '2027-01-02 07:51:58.159849+00', NULL),
	(1, 3, NULL, '2027-01-02 07:51:58.159849+00', NULL),
	(1, 4, NULL, '2027-01-02 07:51:58.159849+00', NULL),
	(1, 5, NULL, '2027-01-02 07:51:58.159849+00', NULL),
	(4, -2000000010, NULL, '2027-01-02 07:52:18.068167+00', NULL),
	(5, -2000000010, NULL, '2027-01-02 07:52:25.258604+00', NULL),
	(6, -2000000010, NULL, '2027-01-02 07:52:32.186577+00', NULL);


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
	(4, 1, 4, 'After this vote there was a recess.', NULL, 'Olga', '2027-01-02 07:52:20.088721+00', NULL, 4, 13);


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
	(1, 6, 0, '2027-01-02 07:52:01.260807+00', 1, NULL),
	(1, 7, 0, '2027-01-02 07:52:01.307945+00', 3, NULL),
	(1, 1, 0, '2027-01-02 07:52:01.326107+00', NULL, NULL),
	(1, 3, 0, '2027-01-02 07:52:01.347885+00', NULL, NULL),
	(1, 2, 1, '2027-01-02 07:52:01.392948+00', NULL, NULL),
	(1, 4, 1, '2027-01-02 07:52:01.431092+00', NULL, NULL),
	(1, 5, 1, '2027-01-02 07:52:01.475256+00', NULL, NULL),
	(2, 6, 0, '2027-01-02 07:52:02.040515+00', 1, NULL),
	(2, 7, 0, '2027-01-02 07:52:02.079438+00', 3, NULL),
	(2, 1, 0, '2027-01-02 07:52:02.140609+00', NULL, NULL),
	(2, 3, 0, '2027-01-02 07:52:02.185466+00', NULL, NULL),
	(2, 2, 1, '2027-01-02 07:52:02.263443+00', NULL, NULL),
	(2, 4, 1, '2027-01-02 07:52:02.315586+00', NULL, NULL),
	(2, 5, 1, '2027-01-02 07:52:02.375666+00', NULL, NULL),
	(3, 6, 0, '2027-01-02 07:52:03.894684+00', 1, NULL),
	(3, 7, 0, '2027-01-02 07:52:03.912443+00', 3, NULL),
	(3, 1, 1, '2027-01-02 07:52:03.960029+00', NULL, NULL),
	(3, 3, 0, '2027-01-02 07:52:04.015257+00', NULL, NULL),
	(3, 2, 1, '2027-01-02 07:52:04.031509+00', NULL, NULL),
	(4, 1, 0, '2027-01-02 07:52:11.800273+00', NULL, NULL),
	(4, 2, 0, '2027-01-02 07:52:11.800273+00', NULL, NULL),
	(4, 3, 1, '2027-01-02 07:52:11.800273+00', NULL, NULL),
	(4, 4, 1, '2027-01-02 07:52:11.800273+00', NULL, NULL),
	(4, 6, 0, '2027-01-02 07:52:11.800273+00', NULL, NULL),
	(5, 1, NULL, '2027-01-02 07:52:11.800273+00', NULL, '{1,1,0}'),
	(5, 2, NULL, '2027-01-02 07:52:11.800273+00', NULL, '{1,1,0}'),
	(5, 3, NULL, '2027-01-02 07:52:11.800273+00', NULL, '{1,0,0}'),
	(5, 4, NULL, '2027-01-02 07:52:11.800273+00', NULL, '{1,0,0}'),
	(5, 6, NULL, '2027-01-02 07:52:11.800273+00', NULL, '{1,1,0}'),
	(6, 1, 0, '2027-01-02 07:52:15.620593+00', NULL, NULL),
	(6, 2, 1, '2027-01-02 07:52:15.620593+00', NULL, NULL),
	(6, 6, 0, '2027-01-02 07:52:15.620593+00', NULL, NULL),
	(7, 1, NULL, '2027-01-02 07:52:15.620593+00', NULL, '{1,0}'),
	(7, 2, NULL, '2027-01-02 07:52:15.620593+00', NULL, '{1,0}'),
	(7, 6, NULL, '2027-01-02 07:52:15.620593+00', NULL, '{1,0}'),
	(8, 1, NULL, '2027-01-02 07:52:15.620593+00', NULL, '{1,1}'),
	(8, 2, NULL, '2027-01-02 07:52:15.620593+00', NULL, '{1,1}'),
	(8, 6, NULL, '2027-01-02 07:52:15.620593+00', NULL, '{1,0}');


--
-- Data for Name: webhook; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.webhook VALUES
	(true, '-infinity', NULL, NULL, NULL, NULL);


--
-- Data for Name: webhook_event; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.webhook_event VALUES
	(2, 'notice.given', '2027-01-02 06:52:36.869612+00', NULL, 1, 6),
	(2, 'notice.given', '2027-01-02 06:52:37.869612+00', NULL, 1, 7),
	(1, 'result.announced', '2027-01-02 07:52:35.869612+00', NULL, 1, NULL),
	(2, 'result.announced', '2027-01-02 07:52:35.869612+00', NULL, 1, NULL),
	(3, 'result.announced', '2027-01-02 07:52:35.869612+00', NULL, 1, NULL),
	(4, 'result.announced', '2027-01-02 07:52:35.869612+00', NULL, 1, NULL),
	(5, 'result.announced', '2027-01-02 07:52:35.869612+00', NULL, 1, NULL),
	(6, 'result.announced', '2027-01-02 07:52:35.869612+00', NULL, 1, NULL);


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
	(2, 1, 1, '0', '2027-01-02 07:52:10.956+00', NULL, NULL, NULL, NULL, NULL, false),
	(2, 1, 2, '[1, 1, 0]', '2027-01-02 07:52:10.956+00', NULL, NULL, NULL, NULL, NULL, false),
	(2, 2, 1, '0', '2027-01-02 07:52:11.038+00', NULL, NULL, NULL, NULL, NULL, false),
	(2, 2, 2, '[1, 1, 0]', '2027-01-02 07:52:11.038+00', NULL, NULL, NULL, NULL, NULL, false),
	(2, 3, 1, '1', '2027-01-02 07:52:11.096+00', NULL, NULL, NULL, NULL, NULL, false),
	(2, 3, 2, '[1, 0, 0]', '2027-01-02 07:52:11.096+00', NULL, NULL, NULL, NULL, NULL, false),
	(2, 4, 1, '1', '2027-01-02 07:52:11.149+00', NULL, NULL, NULL, NULL, NULL, false),
	(2, 4, 2, '[1, 0, 0]', '2027-01-02 07:52:11.149+00', NULL, NULL, NULL, NULL, NULL, false),
	(2, 6, 1, '0', '2027-01-02 07:52:11.248+00', '2027-01-02', 'Olga', NULL, NULL, NULL, false),
	(2, 6, 2, '[1, 1, 0]', '2027-01-02 07:52:11.248+00', '2027-01-02', 'Olga', NULL, NULL, NULL, false),
	(3, 1, 1, '0', '2027-01-02 07:52:15.37+00', NULL, NULL, NULL, NULL, NULL, false),
	(3, 1, 2, '[1, 0]', '2027-01-02 07:52:15.37+00', NULL, NULL, NULL, NULL, NULL, false),
	(3, 1, 3, '[1, 1]', '2027-01-02 07:52:15.37+00', NULL, NULL, NULL, NULL, NULL, false),
	(3, 2, 1, '1', '2027-01-02 07:52:15.445+00', NULL, NULL, NULL, NULL, NULL, false),
	(3, 2, 2, '[1, 0]', '2027-01-02 07:52:15.445+00', NULL, NULL, NULL, NULL, NULL, false),
	(3, 2, 3, '[1, 1]', '2027-01-02 07:52:15.445+00', NULL, NULL, NULL, NULL, NULL, false),
	(3, 6, 1, '0', '2027-01-02 07:52:15.501+00', '2027-01-02', 'Olga', NULL, NULL, NULL, false),
	(3, 6, 2, '[1, 0]', '2027-01-02 07:52:15.501+00', '2027-01-02', 'Olga', NULL, NULL, NULL, false),
	(3, 6, 3, '[1, 0]', '2027-01-02 07:52:15.501+00', '2027-01-02', 'Olga', NULL, NULL, NULL, false);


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
	(2, 'Boat', '2027-01-02 07:52:00+00', true, 1, 3, ''),
	(3, 'Shed', '2027-01-02 07:52:00+00', true, 1, 3, ''),
	(4, 'Assembly', '2099-03-14 19:00:00+00', true, 1, 2, ''),
	(5, 'Harbour', '2099-03-14 19:00:00+00', true, 1, 2, ''),
	(6, 'Stores', '2099-03-14 19:00:00+00', true, 1, 2, '');


--
-- Data for Name: membership_meeting_meetingadmins; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meeting_meetingadmins VALUES
	(1, 1, 1),
	(2, 2, 1),
	(3, 3, 1),
	(4, 4, 1),
	(5, 5, 1),
	(6, 6, 1);


--
-- Data for Name: membership_meeting_members; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: membership_meetingmessagelog; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meetingmessagelog VALUES
	(1, '2027-01-02 07:51:57.835792+00', 'Member Ada Berg joined the meeting', 1, NULL),
	(2, '2027-01-02 07:51:58.159849+00', 'Member Cy Holm joined the meeting', 1, NULL),
	(3, '2027-01-02 07:51:58.15985+00', 'Member Bo Lind joined the meeting', 1, NULL),
	(4, '2027-01-02 07:51:58.159851+00', 'Member Di Nash joined the meeting', 1, NULL),
	(5, '2027-01-02 07:51:58.159852+00', 'Member Ed Olsen joined the meeting', 1, NULL),
	(6, '2027-01-02 07:51:58.992319+00', 'Fay Gill gave Ada Berg a proxy (recorded by Ada Berg)', 1, NULL),
	(7, '2027-01-02 07:51:59.077082+00', 'Gus Ek gave Cy Holm a proxy (recorded by Ada Berg)', 1, NULL),
	(8, '2027-01-02 07:52:00.224651+00', 'This meeting is now open', 1, NULL),
	(9, '2027-01-02 07:52:00.224652+00', 'Anything sent from now on will be part of the permanent record', 1, NULL),
	(10, '2027-01-02 07:52:00.55019+00', 'Members on the roll: 7', 1, NULL),
	(11, '2027-01-02 07:52:00.550191+00', 'Proxies: Ada Berg (for Fay Gill), Cy Holm (for Gus Ek)', 1, NULL),
	(12, '2027-01-02 07:52:00.550192+00', 'Present or represented: 7 of 7 (100.0 %), 2 of them represented; no quorum is needed', 1, NULL),
	(13, '2027-01-02 07:52:00.550193+00', 'Fingerprint of the rules and the roll: 91fe-8470-c3c0-636b-ba47-47be-5f7f-a2e8', 1, NULL),
	(14, '2027-01-02 07:52:00.579891+00', 'Item 1: Fee', 1, NULL),
	(15, '2027-01-02 07:52:00.600439+00', 'Organisers'' log, 2027-01-02 07:51:58 UTC, organiser Olga: links exported', 1, NULL),
	(16, '2027-01-02 07:52:00.853758+00', 'A new poll has been posted for Raise the fee?', 1, NULL),
	(17, '2027-01-02 07:52:00.853759+00', 'Present or represented: 7 of 7 (100.0 %), 2 of them represented; no quorum is needed', 1, NULL),
	(18, '2027-01-02 07:52:00.85376+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 7', 1, NULL),
	(19, '2027-01-02 07:52:00.853761+00', 'Votes held for others, to be cast on Plenum''s page: Ada Berg 1, Cy Holm 1', 1, NULL),
	(20, '2027-01-02 07:52:01.260807+00', 'Ada Berg voted for Fay Gill: Yes', 1, NULL),
	(21, '2027-01-02 07:52:01.307945+00', 'Cy Holm voted for Gus Ek: Yes', 1, NULL),
	(22, '2027-01-02 07:52:01.326107+00', 'Ada Berg voted Yes', 1, NULL),
	(23, '2027-01-02 07:52:01.347885+00', 'Cy Holm voted Yes', 1, NULL),
	(24, '2027-01-02 07:52:01.392948+00', 'Bo Lind voted No', 1, NULL),
	(25, '2027-01-02 07:52:01.431092+00', 'Di Nash voted No', 1, NULL),
	(26, '2027-01-02 07:52:01.475256+00', 'Ed Olsen voted No', 1, NULL),
	(27, '2027-01-02 07:52:01.542339+00', 'All attendees have voted, poll has completed.', 1, NULL),
	(28, '2027-01-02 07:52:01.54234+00', 'Answer "Yes": 4 votes', 1, NULL),
	(29, '2027-01-02 07:52:01.542341+00', 'Answer "No": 3 votes', 1, NULL),
	(30, '2027-01-02 07:52:01.542342+00', 'Answer "Abstain": 0 votes', 1, NULL),
	(31, '2027-01-02 07:52:01.542343+00', 'Question 1: 0 of 7 did not vote', 1, NULL),
	(32, '2027-01-02 07:52:01.542344+00', 'Carried: 4 of 7 (57.1 %), 4 needed of the yes and no votes; abstentions: 0', 1, NULL),
	(33, '2027-01-02 07:52:01.542345+00', 'Fingerprint of this vote: 6b9d-07dd-ea87-bac0-a2ca-5922-97e1-f7e8', 1, NULL),
	(34, '2027-01-02 07:52:01.828187+00', 'Digest up to here: 5f10-76d0-363d-9061-9d8f-f3bd-5f75-7809', 1, NULL),
	(35, '2027-01-02 07:52:01.864029+00', 'Item 1 is closed', 1, NULL),
	(36, '2027-01-02 07:52:01.86403+00', 'Item 2: Lease', 1, NULL),
	(37, '2027-01-02 07:52:01.951157+00', 'A new poll has been posted for Let the shed?', 1, NULL),
	(38, '2027-01-02 07:52:01.951158+00', 'Present or represented: 7 of 7 (100.0 %), 2 of them represented; no quorum is needed', 1, NULL),
	(39, '2027-01-02 07:52:01.951159+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 7', 1, NULL),
	(40, '2027-01-02 07:52:01.95116+00', 'Votes held for others, to be cast on Plenum''s page: Ada Berg 1, Cy Holm 1', 1, NULL),
	(41, '2027-01-02 07:52:02.040515+00', 'Ada Berg voted for Fay Gill: Yes', 1, NULL),
	(42, '2027-01-02 07:52:02.079438+00', 'Cy Holm voted for Gus Ek: Yes', 1, NULL),
	(43, '2027-01-02 07:52:02.140609+00', 'Ada Berg voted Yes', 1, NULL),
	(44, '2027-01-02 07:52:02.185466+00', 'Cy Holm voted Yes', 1, NULL),
	(45, '2027-01-02 07:52:02.263443+00', 'Bo Lind voted No', 1, NULL),
	(46, '2027-01-02 07:52:02.315586+00', 'Di Nash voted No', 1, NULL),
	(47, '2027-01-02 07:52:02.375666+00', 'Ed Olsen voted No', 1, NULL),
	(48, '2027-01-02 07:52:02.410077+00', 'All attendees have voted, poll has completed.', 1, NULL),
	(49, '2027-01-02 07:52:02.410078+00', 'Answer "Yes": 4 votes', 1, NULL),
	(50, '2027-01-02 07:52:02.410079+00', 'Answer "No": 3 votes', 1, NULL),
	(51, '2027-01-02 07:52:02.41008+00', 'Answer "Abstain": 0 votes', 1, NULL),
	(52, '2027-01-02 07:52:02.410081+00', 'Question 2: 0 of 7 did not vote', 1, NULL),
	(53, '2027-01-02 07:52:02.410082+00', 'Carried: 4 of 7 (57.1 %), 4 needed of the yes and no votes; abstentions: 0', 1, NULL),
	(54, '2027-01-02 07:52:02.410083+00', 'Fingerprint of this vote: 52ac-3052-b4bf-0937-a5e5-71d7-50aa-b3bc', 1, NULL),
	(55, '2027-01-02 07:52:02.516566+00', 'Digest up to here: d758-8ba8-d4df-b8f0-c03c-4005-c32e-971a', 1, NULL),
	(56, '2027-01-02 07:52:03.641969+00', 'Question 2 is annulled', 1, NULL),
	(57, '2027-01-02 07:52:03.64197+00', 'Reason for annulling question 2, given by Ada Berg: Di is the tenant', 1, NULL),
	(58, '2027-01-02 07:52:03.679216+00', 'Digest up to here: f63c-d48b-36d8-12d7-1b14-6391-1d55-de8f', 1, NULL),
	(59, '2027-01-02 07:52:03.694775+00', 'The roll was changed by Ada Berg: Ed Olsen may not vote any more (Ed has resigned)', 1, NULL),
	(60, '2027-01-02 07:52:03.799428+00', 'A new poll has been posted for Let the shed after all?', 1, NULL),
	(61, '2027-01-02 07:52:03.799429+00', 'Present or represented: 6 of 6 (100.0 %), 2 of them represented; no quorum is needed', 1, NULL),
	(62, '2027-01-02 07:52:03.79943+00', 'Question 3 needs more than 1/2 of the yes and no votes; may vote: 5', 1, NULL),
	(63, '2027-01-02 07:52:03.799431+00', 'Di Nash may not vote on question 3', 1, NULL),
	(64, '2027-01-02 07:52:03.799432+00', 'Votes held for others, to be cast on Plenum''s page: Ada Berg 1, Cy Holm 1', 1, NULL),
	(65, '2027-01-02 07:52:03.894684+00', 'Ada Berg voted for Fay Gill: Yes', 1, NULL),
	(66, '2027-01-02 07:52:03.912443+00', 'Cy Holm voted for Gus Ek: Yes', 1, NULL),
	(67, '2027-01-02 07:52:03.960029+00', 'Ada Berg voted No', 1, NULL),
	(68, '2027-01-02 07:52:04.015257+00', 'Cy Holm voted Yes', 1, NULL),
	(69, '2027-01-02 07:52:04.031509+00', 'Bo Lind voted No', 1, NULL),
	(70, '2027-01-02 07:52:04.0455+00', 'All attendees have voted, poll has completed.', 1, NULL),
	(71, '2027-01-02 07:52:04.045501+00', 'Answer "Yes": 3 votes', 1, NULL),
	(72, '2027-01-02 07:52:04.045502+00', 'Answer "No": 2 votes', 1, NULL),
	(73, '2027-01-02 07:52:04.045503+00', 'Answer "Abstain": 0 votes', 1, NULL),
	(74, '2027-01-02 07:52:04.045504+00', 'Question 3: 0 of 5 did not vote', 1, NULL),
	(75, '2027-01-02 07:52:04.045505+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 1, NULL),
	(76, '2027-01-02 07:52:04.045506+00', 'Fingerprint of this vote: b742-306e-88cd-0642-bff5-5c3c-ca65-2791', 1, NULL),
	(77, '2027-01-02 07:52:04.140652+00', 'Item 2 is closed', 1, NULL),
	(78, '2027-01-02 07:52:04.140653+00', 'Fingerprint of the minutes: d3d4-14af-a93f-dca6-e034-8a55-efde-bf23', 1, NULL),
	(79, '2027-01-02 07:52:04.140654+00', 'This meeting is now finished', 1, NULL),
	(80, '2027-01-02 07:52:06.65509+00', 'Digest up to here: 0b92-97a1-6472-c541-e99c-05e7-42aa-8a08', 1, NULL),
	(81, '2027-01-02 07:52:06.763545+00', 'Digest up to here: 64a1-ab60-f61b-a77e-9308-4473-1db7-e216', 1, NULL),
	(82, '2027-01-02 07:52:06.763546+00', 'Minutes: …/meeting/1/KEY/minutes (KEY stands for your own key)', 1, NULL),
	(83, '2027-01-02 07:52:09.519189+00', 'This meeting is now open', 2, NULL),
	(84, '2027-01-02 07:52:09.51919+00', 'Members on the roll: 7', 2, NULL),
	(85, '2027-01-02 07:52:09.519191+00', 'Fingerprint of the rules and the roll: e6da-0da2-03bd-02a3-3ea4-3d82-d5d6-f19d', 2, NULL),
	(86, '2027-01-02 07:52:10.301089+00', 'The roll was changed by Olga: Gus Ek may not vote any more (Two years of fees unpaid)', 2, NULL),
	(87, '2027-01-02 07:52:11.800274+00', 'Organisers'' log, 2027-01-02 07:52:10 UTC, organiser Olga: links exported', 2, NULL),
	(88, '2027-01-02 07:52:11.800275+00', 'A new poll has been posted for Buy a boat?', 2, NULL),
	(89, '2027-01-02 07:52:11.800276+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 2, NULL),
	(90, '2027-01-02 07:52:11.800277+00', 'Poll has completed', 2, NULL),
	(91, '2027-01-02 07:52:11.800278+00', 'Answer "Yes": 3 votes', 2, NULL),
	(92, '2027-01-02 07:52:11.800279+00', 'Answer "No": 2 votes', 2, NULL),
	(93, '2027-01-02 07:52:11.80028+00', 'Answer "Abstain": 0 votes', 2, NULL),
	(94, '2027-01-02 07:52:11.800281+00', 'Votes for Yes: Ada Berg, Bo Lind, Fay Gill', 2, NULL),
	(95, '2027-01-02 07:52:11.800282+00', 'Votes for No: Cy Holm, Di Nash', 2, NULL),
	(96, '2027-01-02 07:52:11.800283+00', 'Question 1: 1 of 6 did not vote', 2, NULL),
	(97, '2027-01-02 07:52:11.800284+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 2, NULL),
	(98, '2027-01-02 07:52:11.800285+00', 'Fingerprint of this vote: f2d2-5587-ff85-98bb-5fc9-ef3b-16d3-23df', 2, NULL),
	(99, '2027-01-02 07:52:11.800286+00', 'A new poll has been posted for Captain', 2, NULL),
	(100, '2027-01-02 07:52:11.800287+00', 'Question 2 elects 1 of 3, with any number of names; votes are cast on Plenum''s page', 2, NULL),
	(101, '2027-01-02 07:52:11.800288+00', 'Question 2 is decided by the most votes; may vote: 6', 2, NULL),
	(102, '2027-01-02 07:52:11.800289+00', 'Question 2 has a rule: the count passes over name 3 of the ballot', 2, NULL),
	(103, '2027-01-02 07:52:11.80029+00', 'Poll has completed', 2, NULL),
	(104, '2027-01-02 07:52:11.800291+00', 'Answer "Pia": 5 votes', 2, NULL),
	(105, '2027-01-02 07:52:11.800292+00', 'Answer "Quin": 3 votes', 2, NULL),
	(106, '2027-01-02 07:52:11.800293+00', 'Answer "Rae": 0 votes', 2, NULL),
	(107, '2027-01-02 07:52:11.800294+00', 'Votes for Pia: Ada Berg, Bo Lind, Cy Holm, Di Nash, Fay Gill', 2, NULL),
	(108, '2027-01-02 07:52:11.800295+00', 'Votes for Quin: Ada Berg, Bo Lind, Fay Gill', 2, NULL),
	(109, '2027-01-02 07:52:11.800296+00', 'Question 2: 1 of 6 did not vote', 2, NULL),
	(110, '2027-01-02 07:52:11.800297+00', 'Elected: Pia, by 5 of 5 (100.0 %)', 2, NULL),
	(111, '2027-01-02 07:52:11.800298+00', 'Not elected: Quin, by 3 of 5 (60.0 %)', 2, NULL),
	(112, '2027-01-02 07:52:11.800299+00', 'Not elected: Rae, by 0 of 5 (0.0 %)', 2, NULL),
	(113, '2027-01-02 07:52:11.8003+00', 'Fingerprint of this vote: 1098-be3d-47a3-1795-6acd-fbf8-82ec-9a46', 2, NULL),
	(119, '2027-01-02 07:52:15.620594+00', 'A new poll has been posted for Paint the shed?', 3, NULL),
	(120, '2027-01-02 07:52:15.620595+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 7', 3, NULL),
	(121, '2027-01-02 07:52:15.620596+00', 'Poll has completed', 3, NULL),
	(122, '2027-01-02 07:52:15.620597+00', 'Answer "Yes": 2 votes', 3, NULL),
	(123, '2027-01-02 07:52:15.620598+00', 'Answer "No": 1 vote', 3, NULL),
	(124, '2027-01-02 07:52:15.620599+00', 'Answer "Abstain": 0 votes', 3, NULL),
	(125, '2027-01-02 07:52:15.6206+00', 'Votes for Yes: Ada Berg, Fay Gill', 3, NULL),
	(126, '2027-01-02 07:52:15.620601+00', 'Votes for No: Bo Lind', 3, NULL),
	(127, '2027-01-02 07:52:15.620602+00', 'Question 1: 4 of 7 did not vote', 3, NULL),
	(128, '2027-01-02 07:52:15.620603+00', 'Carried: 2 of 3 (66.6 %), 2 needed of the yes and no votes; abstentions: 0', 3, NULL),
	(129, '2027-01-02 07:52:15.620604+00', 'Fingerprint of this vote: d3de-f196-cc8c-013f-7e99-b9a9-2b0c-ac81', 3, NULL),
	(130, '2027-01-02 07:52:15.620605+00', 'A new poll has been posted for Warden', 3, NULL),
	(131, '2027-01-02 07:52:15.620606+00', 'Question 2 elects 1 of 2, with up to one name for each seat; votes are cast on Plenum''s page', 3, NULL),
	(132, '2027-01-02 07:52:15.620607+00', 'Question 2 is decided by the most votes; may vote: 7', 3, NULL),
	(133, '2027-01-02 07:52:15.620608+00', 'Poll has completed', 3, NULL),
	(134, '2027-01-02 07:52:15.620609+00', 'Answer "Pia": 3 votes', 3, NULL),
	(135, '2027-01-02 07:52:15.62061+00', 'Answer "Quin": 0 votes', 3, NULL),
	(136, '2027-01-02 07:52:15.620611+00', 'Votes for Pia: Ada Berg, Bo Lind, Fay Gill', 3, NULL),
	(137, '2027-01-02 07:52:15.620612+00', 'Question 2: 4 of 7 did not vote', 3, NULL),
	(138, '2027-01-02 07:52:15.620613+00', 'Elected: Pia, by 3 of 3 (100.0 %)', 3, NULL),
	(139, '2027-01-02 07:52:15.620614+00', 'Not elected: Quin, by 0 of 3 (0.0 %)', 3, NULL),
	(140, '2027-01-02 07:52:15.620615+00', 'Fingerprint of this vote: dd60-ba54-612f-824a-0c61-83e8-e7fe-4349', 3, NULL),
	(141, '2027-01-02 07:52:15.620616+00', 'A new poll has been posted for Cox', 3, NULL),
	(142, '2027-01-02 07:52:15.620617+00', 'Question 3 elects 1 of 2, with any number of names; votes are cast on Plenum''s page', 3, NULL),
	(143, '2027-01-02 07:52:15.620618+00', 'Question 3 is decided by the most votes; may vote: 7', 3, NULL),
	(144, '2027-01-02 07:52:15.620619+00', 'Poll has completed', 3, NULL),
	(145, '2027-01-02 07:52:15.62062+00', 'Answer "Pia": 3 votes', 3, NULL),
	(146, '2027-01-02 07:52:15.620621+00', 'Answer "Rae": 2 votes', 3, NULL),
	(147, '2027-01-02 07:52:15.620622+00', 'Votes for Pia: Ada Berg, Bo Lind, Fay Gill', 3, NULL),
	(148, '2027-01-02 07:52:15.620623+00', 'Votes for Rae: Ada Berg, Bo Lind', 3, NULL),
	(149, '2027-01-02 07:52:15.620624+00', 'Question 3: 4 of 7 did not vote', 3, NULL),
	(150, '2027-01-02 07:52:15.620625+00', 'Elected: Pia, by 3 of 3 (100.0 %)', 3, NULL),
	(151, '2027-01-02 07:52:15.620626+00', 'Not elected: Rae, by 2 of 3 (66.6 %)', 3, NULL),
	(152, '2027-01-02 07:52:15.620627+00', 'Fingerprint of this vote: 727d-4e3e-d6fa-110a-39e4-203f-8540-12a7', 3, NULL),
	(153, '2027-01-02 07:52:15.620628+00', 'Fingerprint of the minutes: a7b2-2237-555e-015c-a1ca-3fd5-cff3-b2f2', 3, NULL),
	(154, '2027-01-02 07:52:15.620629+00', 'This meeting is now finished', 3, NULL),
	(163, '2027-01-02 07:52:18.88589+00', 'This meeting is now open', 4, NULL),
	(164, '2027-01-02 07:52:18.885891+00', 'Anything sent from now on will be part of the permanent record', 4, NULL),
	(165, '2027-01-02 07:52:19.02459+00', 'Members on the roll: 7', 4, NULL),
	(166, '2027-01-02 07:52:19.024591+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(167, '2027-01-02 07:52:19.024592+00', 'Fingerprint of the rules and the roll: 0d67-09ee-7409-21ff-7393-4472-6540-a7f8', 4, NULL),
	(204, '2027-01-02 07:52:19.602499+00', 'Question 3: votes in the hall: 7 of 7, entered by Olga, confirmed by Olga', 4, NULL),
	(214, '2027-01-02 07:52:19.662189+00', 'Digest up to here: 3f31-26a7-cbd6-61de-70ce-acb2-5fb7-5e7e', 4, NULL),
	(220, '2027-01-02 07:52:19.841778+00', 'Question 4: votes in the hall: 7 of 7, entered by Olga, confirmed by Olga', 4, NULL),
	(229, '2027-01-02 07:52:19.933783+00', 'Digest up to here: 2277-4d3d-07be-3750-032e-139f-d316-28d3', 4, NULL),
	(237, '2027-01-02 07:52:20.052216+00', 'Poll has completed', 4, NULL),
	(238, '2027-01-02 07:52:20.052217+00', 'Answer "Yes": 6 votes', 4, NULL),
	(239, '2027-01-02 07:52:20.052218+00', 'Answer "No": 1 vote', 4, NULL),
	(240, '2027-01-02 07:52:20.052219+00', 'Answer "Abstain": 0 votes', 4, NULL),
	(241, '2027-01-02 07:52:20.05222+00', 'Question 5: 0 of 7 did not vote', 4, NULL),
	(242, '2027-01-02 07:52:20.052221+00', 'Carried: 6 of 7 (85.7 %), 4 needed of the yes and no votes; abstentions: 0', 4, NULL),
	(243, '2027-01-02 07:52:20.052222+00', 'Fingerprint of this vote: f6d8-5df4-3f36-c51f-9f93-f484-9368-e00e', 4, NULL),
	(261, '2027-01-02 07:52:20.43211+00', 'Digest up to here: 7a6a-9b00-3702-55f9-ee70-bcb5-c281-c18a', 4, NULL),
	(303, '2027-01-02 07:52:21.167194+00', 'Digest up to here: 1515-7c27-90ba-98f7-9a1a-a565-3056-f099', 4, NULL),
	(329, '2027-01-02 07:52:21.607994+00', 'Item 8.1 is closed', 4, NULL),
	(330, '2027-01-02 07:52:21.607995+00', 'Fingerprint of the minutes: b59a-51c7-5779-1dfd-16aa-84c5-1f84-8c86', 4, NULL),
	(331, '2027-01-02 07:52:21.607996+00', 'This meeting is now finished', 4, NULL),
	(335, '2027-01-02 07:52:25.258604+00', 'Member Olga joined the meeting', 5, NULL),
	(337, '2027-01-02 07:52:25.721394+00', 'Member Bo Lind was checked in by Olga, to vote on paper', 5, NULL),
	(114, '2027-01-02 07:52:12.52518+00', 'Fingerprint of the minutes: 3f23-df72-1138-8297-98f6-564d-85ba-c173', 2, NULL),
	(115, '2027-01-02 07:52:12.525181+00', 'This meeting is now finished', 2, NULL),
	(156, '2027-01-02 07:52:18.665901+00', 'Member Ada Berg was checked in by Olga, to vote on paper', 4, NULL),
	(162, '2027-01-02 07:52:18.86389+00', 'Member Gus Ek was checked in by Olga, to vote on paper', 4, NULL),
	(168, '2027-01-02 07:52:19.107066+00', 'Organisers'' log, 2027-01-02 07:52:18 UTC, organiser Olga: links exported', 4, NULL),
	(175, '2027-01-02 07:52:19.343395+00', 'Poll has completed', 4, NULL),
	(176, '2027-01-02 07:52:19.343396+00', 'Answer "Yes": 6 votes', 4, NULL),
	(177, '2027-01-02 07:52:19.343397+00', 'Answer "No": 1 vote', 4, NULL),
	(178, '2027-01-02 07:52:19.343398+00', 'Answer "Abstain": 0 votes', 4, NULL),
	(179, '2027-01-02 07:52:19.343399+00', 'Question 1: 0 of 7 did not vote', 4, NULL),
	(180, '2027-01-02 07:52:19.3434+00', 'Carried: 6 of 7 (85.7 %), 4 needed of the yes and no votes; abstentions: 0', 4, NULL),
	(181, '2027-01-02 07:52:19.343401+00', 'Fingerprint of this vote: 9640-d14f-7749-710a-cef4-336c-a4dc-b04e', 4, NULL),
	(190, '2027-01-02 07:52:19.493739+00', 'Poll has completed', 4, NULL),
	(191, '2027-01-02 07:52:19.49374+00', 'Answer "Yes": 5 votes', 4, NULL),
	(192, '2027-01-02 07:52:19.493741+00', 'Answer "No": 2 votes', 4, NULL),
	(193, '2027-01-02 07:52:19.493742+00', 'Answer "Abstain": 0 votes', 4, NULL),
	(194, '2027-01-02 07:52:19.493743+00', 'Question 2: 0 of 7 did not vote', 4, NULL),
	(195, '2027-01-02 07:52:19.493744+00', 'Carried: 5 of 7 (71.4 %), 4 needed of the yes and no votes; abstentions: 0', 4, NULL),
	(196, '2027-01-02 07:52:19.493745+00', 'Fingerprint of this vote: 03fb-159c-ea99-b837-7480-7903-032d-c8ff', 4, NULL),
	(216, '2027-01-02 07:52:19.75572+00', 'A new poll has been posted for Less', 4, NULL),
	(217, '2027-01-02 07:52:19.755721+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(218, '2027-01-02 07:52:19.755722+00', 'Question 4 needs more than 1/2 of the yes and no votes; may vote: 7', 4, NULL),
	(219, '2027-01-02 07:52:19.755723+00', 'Question 4 is decided by show of hands', 4, NULL),
	(228, '2027-01-02 07:52:19.920164+00', 'The text of item 2 is confirmed as amended', 4, NULL),
	(255, '2027-01-02 07:52:20.348999+00', 'Poll has completed', 4, NULL),
	(256, '2027-01-02 07:52:20.349+00', 'Answer "Club": 2 votes', 4, NULL),
	(257, '2027-01-02 07:52:20.349001+00', 'Answer "Society": 5 votes', 4, NULL),
	(258, '2027-01-02 07:52:20.349002+00', 'Question 6: 0 of 7 did not vote', 4, NULL),
	(259, '2027-01-02 07:52:20.349003+00', 'Chosen: Society, with the most votes', 4, NULL),
	(260, '2027-01-02 07:52:20.349004+00', 'Fingerprint of this vote: 900d-7628-50fd-c9ff-62bc-fa45-b0cc-f1b6', 4, NULL),
	(264, '2027-01-02 07:52:20.530826+00', 'A new poll has been posted for Membership application of Kim Lark', 4, NULL),
	(265, '2027-01-02 07:52:20.530827+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(266, '2027-01-02 07:52:20.530828+00', 'Question 7 needs more than 1/2 of the yes and no votes; may vote: 7', 4, NULL),
	(267, '2027-01-02 07:52:20.530829+00', 'Question 7 is decided by a declaration of the chair', 4, NULL),
	(274, '2027-01-02 07:52:20.755267+00', 'Digest up to here: dae3-f15e-59fc-b2a3-fd79-d5fb-7f25-1e19', 4, NULL),
	(304, '2027-01-02 07:52:21.185452+00', 'A new poll has been posted for Hens', 4, NULL),
	(305, '2027-01-02 07:52:21.185453+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(306, '2027-01-02 07:52:21.185454+00', 'Question 10 needs more than 1/2 of the yes and no votes; may vote: 7', 4, NULL),
	(307, '2027-01-02 07:52:21.185455+00', 'Question 10 is decided by show of hands', 4, NULL),
	(312, '2027-01-02 07:52:21.34139+00', 'A new poll has been posted for Budget', 4, NULL),
	(313, '2027-01-02 07:52:21.341391+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(314, '2027-01-02 07:52:21.341392+00', 'Question 11 needs more than 1/2 of the yes and no votes; may vote: 7', 4, NULL),
	(315, '2027-01-02 07:52:21.341393+00', 'Question 11 is decided by a declaration of the chair', 4, NULL),
	(319, '2027-01-02 07:52:21.457855+00', 'Item 7.1 is closed', 4, NULL),
	(320, '2027-01-02 07:52:21.457856+00', 'Item 8.1: Budget', 4, NULL),
	(322, '2027-01-02 07:52:21.532823+00', 'A new poll has been posted for Budget', 4, NULL),
	(323, '2027-01-02 07:52:21.532824+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(324, '2027-01-02 07:52:21.532825+00', 'Question 12 needs more than 1/2 of the yes and no votes; may vote: 7', 4, NULL),
	(325, '2027-01-02 07:52:21.532826+00', 'Question 12 is decided by a declaration of the chair', 4, NULL),
	(381, '2027-01-02 07:52:26.795863+00', 'A new poll has been posted for Jetty', 5, NULL),
	(382, '2027-01-02 07:52:26.795864+00', 'Present or represented: 6 of 7 (85.7 %), 0 of them represented; no quorum is needed', 5, NULL),
	(383, '2027-01-02 07:52:26.795865+00', 'Question 3 needs more than 1/2 of the yes and no votes; may vote: 6', 5, NULL),
	(384, '2027-01-02 07:52:26.795866+00', 'Question 3 is decided by show of hands', 5, NULL),
	(385, '2027-01-02 07:52:26.795867+00', 'Question 3 puts these words: "We build a jetty. It is made of oak."', 5, NULL),
	(394, '2027-01-02 07:52:26.996266+00', 'Item 1 is closed', 5, NULL),
	(395, '2027-01-02 07:52:26.996267+00', 'Item 2.1: Stove', 5, NULL),
	(413, '2027-01-02 07:52:27.297418+00', 'A new poll has been posted for Survey', 5, NULL),
	(414, '2027-01-02 07:52:27.297419+00', 'Present or represented: 6 of 7 (85.7 %), 0 of them represented; no quorum is needed', 5, NULL),
	(415, '2027-01-02 07:52:27.29742+00', 'Question 5 needs more than 1/2 of the yes and no votes; may vote: 6', 5, NULL),
	(416, '2027-01-02 07:52:27.297421+00', 'Question 5 is decided by show of hands', 5, NULL),
	(417, '2027-01-02 07:52:27.297422+00', 'Question 5 puts these words: "The shore is surveyed."', 5, NULL),
	(427, '2027-01-02 07:52:27.500073+00', 'Item 2.2 is closed', 5, NULL),
	(428, '2027-01-02 07:52:27.500074+00', 'Item 2: Sauna', 5, NULL),
	(442, '2027-01-02 07:52:27.713955+00', 'Item 2 is closed', 5, NULL),
	(443, '2027-01-02 07:52:27.713956+00', 'Item 3: Oars', 5, NULL),
	(445, '2027-01-02 07:52:27.790553+00', 'A new poll has been posted for Oars', 5, NULL),
	(446, '2027-01-02 07:52:27.790554+00', 'Present or represented: 6 of 7 (85.7 %), 0 of them represented; no quorum is needed', 5, NULL),
	(447, '2027-01-02 07:52:27.790555+00', 'Question 7 needs more than 1/2 of the yes and no votes; may vote: 6', 5, NULL),
	(448, '2027-01-02 07:52:27.790556+00', 'Question 7 is decided by show of hands', 5, NULL),
	(449, '2027-01-02 07:52:27.790557+00', 'Question 7 has for "Red" these words: "The oars are red."', 5, NULL),
	(450, '2027-01-02 07:52:27.790558+00', 'Question 7 has for "Blue" these words: "The oars are blue."', 5, NULL),
	(459, '2027-01-02 07:52:27.946499+00', 'Item 3 is closed', 5, NULL),
	(460, '2027-01-02 07:52:27.9465+00', 'Fingerprint of the minutes: c17e-af73-5a7c-236d-17df-d609-0257-0c99', 5, NULL),
	(461, '2027-01-02 07:52:27.946501+00', 'This meeting is now finished', 5, NULL),
	(469, '2027-01-02 07:52:32.655577+00', 'Member Ed Olsen was checked in by Olga, to vote on paper', 6, NULL),
	(492, '2027-01-02 07:52:33.099863+00', 'A new poll has been posted for Buoys', 6, NULL),
	(493, '2027-01-02 07:52:33.099864+00', 'Present or represented: 5 of 7 (71.4 %), 0 of them represented; no quorum is needed', 6, NULL),
	(494, '2027-01-02 07:52:33.099865+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 5', 6, NULL),
	(495, '2027-01-02 07:52:33.099866+00', 'Question 2 is decided by show of hands', 6, NULL),
	(496, '2027-01-02 07:52:33.099867+00', 'Question 2 puts these words: "We buy two buoys."', 6, NULL),
	(497, '2027-01-02 07:52:33.157949+00', 'Question 2: votes in the hall: 5 of 5, entered by Olga, confirmed by Olga', 6, NULL),
	(505, '2027-01-02 07:52:33.245222+00', 'Digest up to here: b849-0b26-2162-8bfb-5f61-dc60-ed82-cbc5', 6, NULL),
	(116, '2027-01-02 07:52:14.84253+00', 'This meeting is now open', 3, NULL),
	(117, '2027-01-02 07:52:14.842531+00', 'Members on the roll: 7', 3, NULL),
	(118, '2027-01-02 07:52:14.842532+00', 'Fingerprint of the rules and the roll: 3fe8-1e4d-a10c-ea74-a702-b54b-919f-accd', 3, NULL),
	(155, '2027-01-02 07:52:18.068167+00', 'Member Olga joined the meeting', 4, NULL),
	(157, '2027-01-02 07:52:18.700166+00', 'Member Bo Lind was checked in by Olga, to vote on paper', 4, NULL),
	(161, '2027-01-02 07:52:18.833428+00', 'Member Fay Gill was checked in by Olga, to vote on paper', 4, NULL),
	(170, '2027-01-02 07:52:19.196121+00', 'A new poll has been posted for Clause 1', 4, NULL),
	(171, '2027-01-02 07:52:19.196122+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(172, '2027-01-02 07:52:19.196123+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 7', 4, NULL),
	(173, '2027-01-02 07:52:19.196124+00', 'Question 1 is decided by show of hands', 4, NULL),
	(184, '2027-01-02 07:52:19.41375+00', 'Digest up to here: e994-13cc-ca52-bdd4-9e39-a867-fdc8-f5ee', 4, NULL),
	(197, '2027-01-02 07:52:19.522338+00', 'Item 1.2 is closed', 4, NULL),
	(198, '2027-01-02 07:52:19.522339+00', 'Item 1: Statutes', 4, NULL),
	(232, '2027-01-02 07:52:19.973355+00', 'A new poll has been posted for Party', 4, NULL),
	(233, '2027-01-02 07:52:19.973356+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(234, '2027-01-02 07:52:19.973357+00', 'Question 5 needs more than 1/2 of the yes and no votes; may vote: 7', 4, NULL),
	(235, '2027-01-02 07:52:19.973358+00', 'Question 5 is decided by show of hands', 4, NULL),
	(244, '2027-01-02 07:52:20.088721+00', 'Note 1 for the minutes, by Olga: After this vote there was a recess.', 4, NULL),
	(248, '2027-01-02 07:52:20.174926+00', 'A new poll has been posted for Name', 4, NULL),
	(249, '2027-01-02 07:52:20.174927+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(250, '2027-01-02 07:52:20.174928+00', 'Question 6 is decided by the most votes; may vote: 7', 4, NULL),
	(251, '2027-01-02 07:52:20.174929+00', 'Question 6 is decided by show of hands', 4, NULL),
	(252, '2027-01-02 07:52:20.17493+00', 'Question 6 has for "Club" these words: "We are a club."', 4, NULL),
	(253, '2027-01-02 07:52:20.174931+00', 'Question 6 has for "Society" these words: "We are a society."', 4, NULL),
	(262, '2027-01-02 07:52:20.459221+00', 'Item 3 is closed', 4, NULL),
	(263, '2027-01-02 07:52:20.459222+00', 'Item 4: Membership application of Kim Lark', 4, NULL),
	(272, '2027-01-02 07:52:20.705127+00', 'Item 4 is closed', 4, NULL),
	(273, '2027-01-02 07:52:20.705128+00', 'Item 5: Gate', 4, NULL),
	(279, '2027-01-02 07:52:20.880568+00', 'Question 8: votes in the hall: 7 of 7, entered by Olga, confirmed by Olga', 4, NULL),
	(287, '2027-01-02 07:52:20.986713+00', 'A new poll has been posted for Gate, once more', 4, NULL),
	(288, '2027-01-02 07:52:20.986714+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(289, '2027-01-02 07:52:20.986715+00', 'Question 9 needs more than 1/2 of the yes and no votes; may vote: 7', 4, NULL),
	(290, '2027-01-02 07:52:20.986716+00', 'Question 9 is decided by show of hands', 4, NULL),
	(291, '2027-01-02 07:52:20.986717+00', 'Question 9 is a new vote on question 8', 4, NULL),
	(293, '2027-01-02 07:52:21.052821+00', 'Question 9: votes in the hall: 7 of 7, entered by Olga, confirmed by Olga', 4, NULL),
	(301, '2027-01-02 07:52:21.133226+00', 'Item 5 is closed', 4, NULL),
	(302, '2027-01-02 07:52:21.133227+00', 'Item 6: Hens', 4, NULL),
	(308, '2027-01-02 07:52:21.219665+00', 'The current poll has been aborted', 4, NULL),
	(309, '2027-01-02 07:52:21.219666+00', 'Fingerprint of this vote: 6aff-411f-0c14-d61a-950a-53ba-673c-2f4b', 4, NULL),
	(310, '2027-01-02 07:52:21.296946+00', 'Item 6 is closed', 4, NULL),
	(311, '2027-01-02 07:52:21.296947+00', 'Item 7.1: Budget', 4, NULL),
	(339, '2027-01-02 07:52:25.830474+00', 'Member Di Nash was checked in by Olga, to vote on paper', 5, NULL),
	(348, '2027-01-02 07:52:26.292907+00', 'Item 1.1: Oak', 5, NULL),
	(362, '2027-01-02 07:52:26.517644+00', 'Digest up to here: 1e80-56e8-cb60-5e38-591e-88d2-11af-25b7', 5, NULL),
	(365, '2027-01-02 07:52:26.565133+00', 'A new poll has been posted for Lamps', 5, NULL),
	(366, '2027-01-02 07:52:26.565134+00', 'Present or represented: 6 of 7 (85.7 %), 0 of them represented; no quorum is needed', 5, NULL),
	(367, '2027-01-02 07:52:26.565135+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 6', 5, NULL),
	(368, '2027-01-02 07:52:26.565136+00', 'Question 2 is decided by show of hands', 5, NULL),
	(369, '2027-01-02 07:52:26.565137+00', 'Question 2 puts these words: "It has lamps."', 5, NULL),
	(371, '2027-01-02 07:52:26.658618+00', 'Poll has completed', 5, NULL),
	(372, '2027-01-02 07:52:26.658619+00', 'Answer "Yes": 2 votes', 5, NULL),
	(373, '2027-01-02 07:52:26.65862+00', 'Answer "No": 4 votes', 5, NULL),
	(374, '2027-01-02 07:52:26.658621+00', 'Answer "Abstain": 0 votes', 5, NULL),
	(375, '2027-01-02 07:52:26.658622+00', 'Question 2: 0 of 6 did not vote', 5, NULL),
	(376, '2027-01-02 07:52:26.658623+00', 'Not carried: 2 of 6 (33.3 %), 4 needed of the yes and no votes; abstentions: 0', 5, NULL),
	(377, '2027-01-02 07:52:26.658624+00', 'Fingerprint of this vote: 8634-e8fe-c343-d1cd-e696-9cfd-22a8-3bc2', 5, NULL),
	(396, '2027-01-02 07:52:27.033589+00', 'Digest up to here: 4045-cc98-c300-616b-13dd-b5cd-b64f-0287', 5, NULL),
	(403, '2027-01-02 07:52:27.148293+00', 'Poll has completed', 5, NULL),
	(404, '2027-01-02 07:52:27.148294+00', 'Answer "Yes": 4 votes', 5, NULL),
	(405, '2027-01-02 07:52:27.148295+00', 'Answer "No": 2 votes', 5, NULL),
	(406, '2027-01-02 07:52:27.148296+00', 'Answer "Abstain": 0 votes', 5, NULL),
	(407, '2027-01-02 07:52:27.148297+00', 'Question 4: 0 of 6 did not vote', 5, NULL),
	(408, '2027-01-02 07:52:27.148298+00', 'Carried: 4 of 6 (66.6 %), 4 needed of the yes and no votes; abstentions: 0', 5, NULL),
	(409, '2027-01-02 07:52:27.148299+00', 'Fingerprint of this vote: b7da-b93f-8d7b-08de-994f-f9b5-24be-0df3', 5, NULL),
	(429, '2027-01-02 07:52:27.544739+00', 'A new poll has been posted for Sauna', 5, NULL),
	(430, '2027-01-02 07:52:27.54474+00', 'Present or represented: 6 of 7 (85.7 %), 0 of them represented; no quorum is needed', 5, NULL),
	(431, '2027-01-02 07:52:27.544741+00', 'Question 6 needs more than 1/2 of the yes and no votes; may vote: 6', 5, NULL),
	(432, '2027-01-02 07:52:27.544742+00', 'Question 6 is decided by show of hands', 5, NULL),
	(433, '2027-01-02 07:52:27.544743+00', 'Question 6 puts these words: "We build a sauna. It burns wood."', 5, NULL),
	(451, '2027-01-02 07:52:27.891216+00', 'Question 7: votes in the hall: 6 of 6, entered by Olga, confirmed by Olga', 5, NULL),
	(465, '2027-01-02 07:52:32.497537+00', 'Member Ada Berg was checked in by Olga, to vote on paper', 6, NULL),
	(489, '2027-01-02 07:52:33.063449+00', 'Digest up to here: 2a9c-693b-53ce-08ee-15ce-ae8f-8654-e935', 6, NULL),
	(506, '2027-01-02 07:52:33.258943+00', 'Item 2 is closed', 6, NULL),
	(507, '2027-01-02 07:52:33.258944+00', 'Fingerprint of the minutes: bddd-2ddf-6b78-3ac2-0dda-b1d4-302f-4d67', 6, NULL),
	(508, '2027-01-02 07:52:33.258945+00', 'This meeting is now finished', 6, NULL),
	(158, '2027-01-02 07:52:18.736892+00', 'Member Cy Holm was checked in by Olga, to vote on paper', 4, NULL),
	(160, '2027-01-02 07:52:18.814306+00', 'Member Ed Olsen was checked in by Olga, to vote on paper', 4, NULL),
	(169, '2027-01-02 07:52:19.127365+00', 'Item 1.1: Clause 1', 4, NULL),
	(174, '2027-01-02 07:52:19.320331+00', 'Question 1: votes in the hall: 7 of 7, entered by Olga, confirmed by Olga', 4, NULL),
	(182, '2027-01-02 07:52:19.399384+00', 'Item 1.1 is closed', 4, NULL),
	(183, '2027-01-02 07:52:19.399385+00', 'Item 1.2: Clause 2', 4, NULL),
	(185, '2027-01-02 07:52:19.434404+00', 'A new poll has been posted for Clause 2', 4, NULL),
	(186, '2027-01-02 07:52:19.434405+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(187, '2027-01-02 07:52:19.434406+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 7', 4, NULL),
	(188, '2027-01-02 07:52:19.434407+00', 'Question 2 is decided by show of hands', 4, NULL),
	(199, '2027-01-02 07:52:19.538284+00', 'Digest up to here: 9089-6c0b-59af-05ee-3a0e-fac5-4cd3-be0f', 4, NULL),
	(212, '2027-01-02 07:52:19.636504+00', 'Item 1 is closed', 4, NULL),
	(213, '2027-01-02 07:52:19.636505+00', 'Item 2: Party', 4, NULL),
	(230, '2027-01-02 07:52:19.95107+00', 'Item 2.1 is closed', 4, NULL),
	(231, '2027-01-02 07:52:19.951071+00', 'Item 2: Party', 4, NULL),
	(236, '2027-01-02 07:52:20.038859+00', 'Question 5: votes in the hall: 7 of 7, entered by Olga, confirmed by Olga', 4, NULL),
	(245, '2027-01-02 07:52:20.110132+00', 'Digest up to here: 7e04-1b65-fa79-7852-bf43-c1dc-5157-b98e', 4, NULL),
	(254, '2027-01-02 07:52:20.304933+00', 'Question 6: votes in the hall: 7 of 7, entered by Olga, confirmed by Olga', 4, NULL),
	(268, '2027-01-02 07:52:20.656722+00', 'Poll has completed', 4, NULL),
	(269, '2027-01-02 07:52:20.656723+00', 'Question 7 is declared without a count: carried', 4, NULL),
	(270, '2027-01-02 07:52:20.656724+00', 'Question 7: in the words of the chair: "unanimously"', 4, NULL),
	(271, '2027-01-02 07:52:20.656725+00', 'Fingerprint of this vote: 03b4-cf60-5f08-21a4-fcb0-7d79-65c1-b057', 4, NULL),
	(275, '2027-01-02 07:52:20.78162+00', 'A new poll has been posted for Gate', 4, NULL),
	(276, '2027-01-02 07:52:20.781621+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(277, '2027-01-02 07:52:20.781622+00', 'Question 8 needs more than 1/2 of the yes and no votes; may vote: 7', 4, NULL),
	(278, '2027-01-02 07:52:20.781623+00', 'Question 8 is decided by show of hands', 4, NULL),
	(280, '2027-01-02 07:52:20.903191+00', 'Poll has completed', 4, NULL),
	(281, '2027-01-02 07:52:20.903192+00', 'Answer "Yes": 3 votes', 4, NULL),
	(282, '2027-01-02 07:52:20.903193+00', 'Answer "No": 4 votes', 4, NULL),
	(283, '2027-01-02 07:52:20.903194+00', 'Answer "Abstain": 0 votes', 4, NULL),
	(284, '2027-01-02 07:52:20.903195+00', 'Question 8: 0 of 7 did not vote', 4, NULL),
	(285, '2027-01-02 07:52:20.903196+00', 'Not carried: 3 of 7 (42.8 %), 4 needed of the yes and no votes; abstentions: 0', 4, NULL),
	(286, '2027-01-02 07:52:20.903197+00', 'Fingerprint of this vote: e0f5-17b0-ff83-1aae-cf6f-267f-5f13-e47a', 4, NULL),
	(321, '2027-01-02 07:52:21.494297+00', 'Digest up to here: 1213-eb91-f989-9139-4a16-90d8-6aea-1a70', 4, NULL),
	(326, '2027-01-02 07:52:21.576042+00', 'Poll has completed', 4, NULL),
	(327, '2027-01-02 07:52:21.576043+00', 'Question 12 is declared without a count: rejected', 4, NULL),
	(328, '2027-01-02 07:52:21.576044+00', 'Fingerprint of this vote: 92f4-28b9-92af-8c7a-f807-c203-131f-a963', 4, NULL),
	(332, '2027-01-02 07:52:22.50264+00', 'Digest up to here: 3942-ca47-c206-195c-473d-3eb9-a670-63eb', 4, NULL),
	(333, '2027-01-02 07:52:22.604832+00', 'Digest up to here: 01e5-00a1-cd2a-5a3f-682e-5287-a4e4-660b', 4, NULL),
	(334, '2027-01-02 07:52:22.604833+00', 'Minutes: …/meeting/4/KEY/minutes (KEY stands for your own key)', 4, NULL),
	(336, '2027-01-02 07:52:25.68371+00', 'Member Ada Berg was checked in by Olga, to vote on paper', 5, NULL),
	(338, '2027-01-02 07:52:25.763746+00', 'Member Cy Holm was checked in by Olga, to vote on paper', 5, NULL),
	(349, '2027-01-02 07:52:26.346726+00', 'A new poll has been posted for Oak', 5, NULL),
	(350, '2027-01-02 07:52:26.346727+00', 'Present or represented: 6 of 7 (85.7 %), 0 of them represented; no quorum is needed', 5, NULL),
	(351, '2027-01-02 07:52:26.346728+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 5, NULL),
	(352, '2027-01-02 07:52:26.346729+00', 'Question 1 is decided by show of hands', 5, NULL),
	(353, '2027-01-02 07:52:26.34673+00', 'Question 1 puts these words: "It is made of oak."', 5, NULL),
	(354, '2027-01-02 07:52:26.466078+00', 'Question 1: votes in the hall: 6 of 6, entered by Olga, confirmed by Olga', 5, NULL),
	(363, '2027-01-02 07:52:26.52746+00', 'Item 1.1 is closed', 5, NULL),
	(364, '2027-01-02 07:52:26.527461+00', 'Item 1.2: Lamps', 5, NULL),
	(370, '2027-01-02 07:52:26.63974+00', 'Question 2: votes in the hall: 6 of 6, entered by Olga, confirmed by Olga', 5, NULL),
	(380, '2027-01-02 07:52:26.781988+00', 'Digest up to here: 16f6-460d-79ee-72ea-5653-be14-8eb9-6fca', 5, NULL),
	(402, '2027-01-02 07:52:27.143473+00', 'Question 4: votes in the hall: 6 of 6, entered by Olga, confirmed by Olga', 5, NULL),
	(418, '2027-01-02 07:52:27.400872+00', 'Question 5: votes in the hall: 6 of 6, entered by Olga, confirmed by Olga', 5, NULL),
	(452, '2027-01-02 07:52:27.896702+00', 'Poll has completed', 5, NULL),
	(453, '2027-01-02 07:52:27.896703+00', 'Answer "Red": 2 votes', 5, NULL),
	(454, '2027-01-02 07:52:27.896704+00', 'Answer "Blue": 4 votes', 5, NULL),
	(455, '2027-01-02 07:52:27.896705+00', 'Question 7: 0 of 6 did not vote', 5, NULL),
	(456, '2027-01-02 07:52:27.896706+00', 'Chosen: Blue, by 4 of 6 (66.6 %), 4 needed of the yes and no votes', 5, NULL),
	(457, '2027-01-02 07:52:27.896707+00', 'Fingerprint of this vote: 5fb4-fb15-128c-f146-50f1-cf98-67a5-1dd3', 5, NULL),
	(462, '2027-01-02 07:52:28.624849+00', 'Digest up to here: 2228-8bfc-6a94-7b35-62bf-3539-e054-11cf', 5, NULL),
	(463, '2027-01-02 07:52:28.62485+00', 'Minutes: …/meeting/5/KEY/minutes (KEY stands for your own key)', 5, NULL),
	(464, '2027-01-02 07:52:32.186577+00', 'Member Olga joined the meeting', 6, NULL),
	(468, '2027-01-02 07:52:32.594707+00', 'Member Di Nash was checked in by Olga, to vote on paper', 6, NULL),
	(475, '2027-01-02 07:52:32.884261+00', 'Item 1: We buy rope for £30', 6, NULL),
	(477, '2027-01-02 07:52:32.923346+00', 'A new poll has been posted for We buy rope for £30', 6, NULL),
	(478, '2027-01-02 07:52:32.923347+00', 'Present or represented: 5 of 7 (71.4 %), 0 of them represented; no quorum is needed', 6, NULL),
	(479, '2027-01-02 07:52:32.923348+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 5', 6, NULL),
	(480, '2027-01-02 07:52:32.923349+00', 'Question 1 is decided by show of hands', 6, NULL),
	(159, '2027-01-02 07:52:18.771669+00', 'Member Di Nash was checked in by Olga, to vote on paper', 4, NULL),
	(189, '2027-01-02 07:52:19.486831+00', 'Question 2: votes in the hall: 7 of 7, entered by Olga, confirmed by Olga', 4, NULL),
	(200, '2027-01-02 07:52:19.541502+00', 'A new poll has been posted for Statutes', 4, NULL),
	(201, '2027-01-02 07:52:19.541503+00', 'Present or represented: 7 of 7 (100.0 %), 0 of them represented; no quorum is needed', 4, NULL),
	(202, '2027-01-02 07:52:19.541504+00', 'Question 3 needs at least 2/3 of the yes and no votes; may vote: 7', 4, NULL),
	(203, '2027-01-02 07:52:19.541505+00', 'Question 3 is decided by show of hands', 4, NULL),
	(205, '2027-01-02 07:52:19.607718+00', 'Poll has completed', 4, NULL),
	(206, '2027-01-02 07:52:19.607719+00', 'Answer "Yes": 4 votes', 4, NULL),
	(207, '2027-01-02 07:52:19.60772+00', 'Answer "No": 3 votes', 4, NULL),
	(208, '2027-01-02 07:52:19.607721+00', 'Answer "Abstain": 0 votes', 4, NULL),
	(209, '2027-01-02 07:52:19.607722+00', 'Question 3: 0 of 7 did not vote', 4, NULL),
	(210, '2027-01-02 07:52:19.607723+00', 'Not carried: 4 of 7 (57.1 %), 5 needed of the yes and no votes; abstentions: 0', 4, NULL),
	(211, '2027-01-02 07:52:19.607724+00', 'Fingerprint of this vote: 5e6b-2b61-610c-24f3-3bd5-2087-7483-f125', 4, NULL),
	(215, '2027-01-02 07:52:19.717396+00', 'Item 2.1: Less', 4, NULL),
	(221, '2027-01-02 07:52:19.862301+00', 'Poll has completed', 4, NULL),
	(222, '2027-01-02 07:52:19.862302+00', 'Answer "Yes": 5 votes', 4, NULL),
	(223, '2027-01-02 07:52:19.862303+00', 'Answer "No": 1 vote', 4, NULL),
	(224, '2027-01-02 07:52:19.862304+00', 'Answer "Abstain": 1 vote', 4, NULL),
	(225, '2027-01-02 07:52:19.862305+00', 'Question 4: 0 of 7 did not vote', 4, NULL),
	(226, '2027-01-02 07:52:19.862306+00', 'Carried: 5 of 6 (83.3 %), 4 needed of the yes and no votes; abstentions: 1', 4, NULL),
	(227, '2027-01-02 07:52:19.862307+00', 'Fingerprint of this vote: 9fa4-74bd-5f0b-c4ef-dad9-85e9-082a-aa2e', 4, NULL),
	(246, '2027-01-02 07:52:20.129216+00', 'Item 2 is closed', 4, NULL),
	(247, '2027-01-02 07:52:20.129217+00', 'Item 3: Name', 4, NULL),
	(292, '2027-01-02 07:52:21.014631+00', 'Digest up to here: 9cc6-2f31-d52f-9af3-2c03-dd1f-784a-2277', 4, NULL),
	(294, '2027-01-02 07:52:21.068186+00', 'Poll has completed', 4, NULL),
	(295, '2027-01-02 07:52:21.068187+00', 'Answer "Yes": 5 votes', 4, NULL),
	(296, '2027-01-02 07:52:21.068188+00', 'Answer "No": 2 votes', 4, NULL),
	(297, '2027-01-02 07:52:21.068189+00', 'Answer "Abstain": 0 votes', 4, NULL),
	(298, '2027-01-02 07:52:21.06819+00', 'Question 9: 0 of 7 did not vote', 4, NULL),
	(299, '2027-01-02 07:52:21.068191+00', 'Carried: 5 of 7 (71.4 %), 4 needed of the yes and no votes; abstentions: 0', 4, NULL),
	(300, '2027-01-02 07:52:21.068192+00', 'Fingerprint of this vote: 661e-24a1-2241-063e-f196-0838-5160-6260', 4, NULL),
	(316, '2027-01-02 07:52:21.384419+00', 'Poll has completed', 4, NULL),
	(317, '2027-01-02 07:52:21.38442+00', 'Question 11 is declared without a count: carried', 4, NULL),
	(318, '2027-01-02 07:52:21.384421+00', 'Fingerprint of this vote: 4434-173c-e069-bc5f-f883-5d29-d498-c99d', 4, NULL),
	(340, '2027-01-02 07:52:25.846631+00', 'Member Ed Olsen was checked in by Olga, to vote on paper', 5, NULL),
	(342, '2027-01-02 07:52:25.98681+00', 'This meeting is now open', 5, NULL),
	(343, '2027-01-02 07:52:25.986811+00', 'Anything sent from now on will be part of the permanent record', 5, NULL),
	(344, '2027-01-02 07:52:26.170381+00', 'Members on the roll: 7', 5, NULL),
	(345, '2027-01-02 07:52:26.170382+00', 'Present or represented: 6 of 7 (85.7 %), 0 of them represented; no quorum is needed', 5, NULL),
	(346, '2027-01-02 07:52:26.170383+00', 'Fingerprint of the rules and the roll: 3b9a-5fe6-f925-fb2b-c1da-d47d-4cdc-d3f0', 5, NULL),
	(386, '2027-01-02 07:52:26.897466+00', 'Question 3: votes in the hall: 6 of 6, entered by Olga, confirmed by Olga', 5, NULL),
	(397, '2027-01-02 07:52:27.055254+00', 'A new poll has been posted for Stove', 5, NULL),
	(398, '2027-01-02 07:52:27.055255+00', 'Present or represented: 6 of 7 (85.7 %), 0 of them represented; no quorum is needed', 5, NULL),
	(399, '2027-01-02 07:52:27.055256+00', 'Question 4 needs more than 1/2 of the yes and no votes; may vote: 6', 5, NULL),
	(400, '2027-01-02 07:52:27.055257+00', 'Question 4 is decided by show of hands', 5, NULL),
	(401, '2027-01-02 07:52:27.055258+00', 'Question 4 puts these words: "It burns wood."', 5, NULL),
	(410, '2027-01-02 07:52:27.231909+00', 'Item 2.1 is closed', 5, NULL),
	(411, '2027-01-02 07:52:27.23191+00', 'Item 2.2: Survey', 5, NULL),
	(426, '2027-01-02 07:52:27.495758+00', 'Digest up to here: 75e3-563e-c7a3-0232-7946-e070-851e-e715', 5, NULL),
	(435, '2027-01-02 07:52:27.672734+00', 'Poll has completed', 5, NULL),
	(436, '2027-01-02 07:52:27.672735+00', 'Answer "Yes": 2 votes', 5, NULL),
	(437, '2027-01-02 07:52:27.672736+00', 'Answer "No": 4 votes', 5, NULL),
	(438, '2027-01-02 07:52:27.672737+00', 'Answer "Abstain": 0 votes', 5, NULL),
	(439, '2027-01-02 07:52:27.672738+00', 'Question 6: 0 of 6 did not vote', 5, NULL),
	(440, '2027-01-02 07:52:27.672739+00', 'Not carried: 2 of 6 (33.3 %), 4 needed of the yes and no votes; abstentions: 0', 5, NULL),
	(441, '2027-01-02 07:52:27.67274+00', 'Fingerprint of this vote: e1a1-4ed3-d2bb-b07d-30ff-1037-9124-5838', 5, NULL),
	(466, '2027-01-02 07:52:32.519579+00', 'Member Bo Lind was checked in by Olga, to vote on paper', 6, NULL),
	(470, '2027-01-02 07:52:32.695892+00', 'This meeting is now open', 6, NULL),
	(471, '2027-01-02 07:52:32.695893+00', 'Anything sent from now on will be part of the permanent record', 6, NULL),
	(476, '2027-01-02 07:52:32.915271+00', 'Organisers'' log, 2027-01-02 07:52:32 UTC, organiser Olga: links exported', 6, NULL),
	(482, '2027-01-02 07:52:33.02413+00', 'Poll has completed', 6, NULL),
	(483, '2027-01-02 07:52:33.024131+00', 'Answer "Yes": 4 votes', 6, NULL),
	(484, '2027-01-02 07:52:33.024132+00', 'Answer "No": 1 vote', 6, NULL),
	(485, '2027-01-02 07:52:33.024133+00', 'Answer "Abstain": 0 votes', 6, NULL),
	(486, '2027-01-02 07:52:33.024134+00', 'Question 1: 0 of 5 did not vote', 6, NULL),
	(487, '2027-01-02 07:52:33.024135+00', 'Carried: 4 of 5 (80.0 %), 3 needed of the yes and no votes; abstentions: 0', 6, NULL),
	(488, '2027-01-02 07:52:33.024136+00', 'Fingerprint of this vote: cc86-9830-f4a3-497d-6511-0810-8ccc-83a0', 6, NULL),
	(498, '2027-01-02 07:52:33.177762+00', 'Poll has completed', 6, NULL),
	(499, '2027-01-02 07:52:33.177763+00', 'Answer "Yes": 4 votes', 6, NULL),
	(500, '2027-01-02 07:52:33.177764+00', 'Answer "No": 1 vote', 6, NULL),
	(501, '2027-01-02 07:52:33.177765+00', 'Answer "Abstain": 0 votes', 6, NULL),
	(502, '2027-01-02 07:52:33.177766+00', 'Question 2: 0 of 5 did not vote', 6, NULL),
	(503, '2027-01-02 07:52:33.177767+00', 'Carried: 4 of 5 (80.0 %), 3 needed of the yes and no votes; abstentions: 0', 6, NULL),
	(504, '2027-01-02 07:52:33.177768+00', 'Fingerprint of this vote: 3e7d-c62e-3578-cd92-d7a3-606d-7ad1-4ecc', 6, NULL),
	(341, '2027-01-02 07:52:25.891992+00', 'Member Fay Gill was checked in by Olga, to vote on paper', 5, NULL),
	(347, '2027-01-02 07:52:26.231624+00', 'Organisers'' log, 2027-01-02 07:52:25 UTC, organiser Olga: links exported', 5, NULL),
	(355, '2027-01-02 07:52:26.481886+00', 'Poll has completed', 5, NULL),
	(356, '2027-01-02 07:52:26.481887+00', 'Answer "Yes": 5 votes', 5, NULL),
	(357, '2027-01-02 07:52:26.481888+00', 'Answer "No": 1 vote', 5, NULL),
	(358, '2027-01-02 07:52:26.481889+00', 'Answer "Abstain": 0 votes', 5, NULL),
	(359, '2027-01-02 07:52:26.48189+00', 'Question 1: 0 of 6 did not vote', 5, NULL),
	(360, '2027-01-02 07:52:26.481891+00', 'Carried: 5 of 6 (83.3 %), 4 needed of the yes and no votes; abstentions: 0', 5, NULL),
	(361, '2027-01-02 07:52:26.481892+00', 'Fingerprint of this vote: 3ba4-4afd-3ce3-f319-8f92-5063-29b6-f088', 5, NULL),
	(378, '2027-01-02 07:52:26.734596+00', 'Item 1.2 is closed', 5, NULL),
	(379, '2027-01-02 07:52:26.734597+00', 'Item 1: Jetty', 5, NULL),
	(387, '2027-01-02 07:52:26.921607+00', 'Poll has completed', 5, NULL),
	(388, '2027-01-02 07:52:26.921608+00', 'Answer "Yes": 4 votes', 5, NULL),
	(389, '2027-01-02 07:52:26.921609+00', 'Answer "No": 1 vote', 5, NULL),
	(390, '2027-01-02 07:52:26.92161+00', 'Answer "Abstain": 1 vote', 5, NULL),
	(391, '2027-01-02 07:52:26.921611+00', 'Question 3: 0 of 6 did not vote', 5, NULL),
	(392, '2027-01-02 07:52:26.921612+00', 'Carried: 4 of 5 (80.0 %), 3 needed of the yes and no votes; abstentions: 1', 5, NULL),
	(393, '2027-01-02 07:52:26.921613+00', 'Fingerprint of this vote: 2701-0a79-3342-fe80-b9ed-6620-57c4-1951', 5, NULL),
	(412, '2027-01-02 07:52:27.276883+00', 'Digest up to here: 3e86-ccf8-756c-c06f-745d-9843-1250-397d', 5, NULL),
	(419, '2027-01-02 07:52:27.427202+00', 'Poll has completed', 5, NULL),
	(420, '2027-01-02 07:52:27.427203+00', 'Answer "Yes": 6 votes', 5, NULL),
	(421, '2027-01-02 07:52:27.427204+00', 'Answer "No": 0 votes', 5, NULL),
	(422, '2027-01-02 07:52:27.427205+00', 'Answer "Abstain": 0 votes', 5, NULL),
	(423, '2027-01-02 07:52:27.427206+00', 'Question 5: 0 of 6 did not vote', 5, NULL),
	(424, '2027-01-02 07:52:27.427207+00', 'Carried: 6 of 6 (100.0 %), 4 needed of the yes and no votes; abstentions: 0', 5, NULL),
	(425, '2027-01-02 07:52:27.427208+00', 'Fingerprint of this vote: 8681-80ae-aea8-e71d-10bc-7fce-d112-568e', 5, NULL),
	(434, '2027-01-02 07:52:27.655312+00', 'Question 6: votes in the hall: 6 of 6, entered by Olga, confirmed by Olga', 5, NULL),
	(444, '2027-01-02 07:52:27.75163+00', 'Digest up to here: 73bc-6bb5-ea52-027a-d0e6-acda-a8fc-d841', 5, NULL),
	(458, '2027-01-02 07:52:27.93505+00', 'Digest up to here: 9896-4c77-dbcf-c2dd-eeec-d3a8-2251-0920', 5, NULL),
	(467, '2027-01-02 07:52:32.558914+00', 'Member Cy Holm was checked in by Olga, to vote on paper', 6, NULL),
	(472, '2027-01-02 07:52:32.821228+00', 'Members on the roll: 7', 6, NULL),
	(473, '2027-01-02 07:52:32.821229+00', 'Present or represented: 5 of 7 (71.4 %), 0 of them represented; no quorum is needed', 6, NULL),
	(474, '2027-01-02 07:52:32.82123+00', 'Fingerprint of the rules and the roll: 5ae8-f380-c23e-3009-5c6f-aad4-01b3-b522', 6, NULL),
	(481, '2027-01-02 07:52:33.016354+00', 'Question 1: votes in the hall: 5 of 5, entered by Olga, confirmed by Olga', 6, NULL),
	(490, '2027-01-02 07:52:33.082103+00', 'Item 1 is closed', 6, NULL),
	(491, '2027-01-02 07:52:33.082104+00', 'Item 2: Buoys', 6, NULL),
	(509, '2027-01-02 07:52:33.548505+00', 'Digest up to here: 02e5-06dd-a9c3-4eab-01a8-ba97-71e7-1949', 6, NULL),
	(510, '2027-01-02 07:52:33.548506+00', 'Minutes: …/meeting/6/KEY/minutes (KEY stands for your own key)', 6, NULL);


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
	(6, 'Ln2U-cTFeyyJyBsV8DgSoIj1OSh2YqXnooFp3i1qLpQxrYbHrS7eKg', 1, 6, NULL, NULL, false),
	(7, 'qYvmbGWHtTA9Vy7dJLw1tjyK8XVCuuotJnSsmzdXYg0ykVOQTld-mQ', 1, 7, NULL, NULL, false),
	(1, 'n7w4OBt7e7MgVVlT_X48eI-02TSpsHHuWAf8fMHLQncF9csIgqNLlg', 1, 1, NULL, NULL, true),
	(2, '1EKLz8kx3EgjYbdNhIgRkBkz1fHk2c_asDS97kKPPX0vrFKD4kOdzw', 1, 2, NULL, NULL, true),
	(3, 'arQyp7IkQ60CtsglzxrW5FmyReBuQcTGgAYG2CoPGkWH-VG3XJn1CA', 1, 3, NULL, NULL, true),
	(4, 'H_xYXnt5g3oGmVvj40kX4VsLX6VFm6CKRHuNHZdN5MsMwie45Kr5eg', 1, 4, NULL, NULL, true),
	(5, 'vqPc6igt-0Vyke3_TH98ljbOWhgTZ82un-EQLPbcugRRi3mgNAYjYA', 1, 5, NULL, NULL, true),
	(8, 'aBGAdvWvZUy8mG5HkuC9UwwVZxZJ784u8xfCHboIR699nGnH9ce50w', 2, 1, NULL, NULL, false),
	(9, '-0J-q5Z9qPp7vocEHGUueYQ7BmotAzamhfQuiHigwR4cr0JYLvu7jw', 2, 2, NULL, NULL, false),
	(10, 'erg9x0yV0bKMCr7gvmjmj9xh99Zakosc7ao5f_gPZt-kGspJ-0ff3g', 2, 3, NULL, NULL, false),
	(11, 'pMdHFDsEOfLLqk2LUIHySxky8JhKqib8-6sFSPQ-O2pZHemF9ttPLQ', 2, 4, NULL, NULL, false),
	(12, '6KVZyvYJkqsPE8_DJmtVY5G7mDahjsSd2hJC7nw27kKpQIYlsDxBQg', 2, 5, NULL, NULL, false),
	(13, 'AuBakiTsOesa_jaPQttDbe2By2JJwmWsCE_B1QQRA9l80md4PACjuA', 2, 6, NULL, NULL, false),
	(14, 'mTKm0Tu_aJd_5wjRqP53mKHtF4BurpAVtlpIVR04CZhOnxayMlmlbw', 2, 7, NULL, NULL, false),
	(15, '5DlDj-nqNfN8OuMhABrDI1FjhSihiJ9xJmVXnlJEhCFFuYAw-m62PQ', 3, 1, NULL, NULL, false),
	(16, 'A_hRVdM1n1AQD2i2PGX1Z3xVlNY60KNB-OVuwBdT_0ws-NzYN5wIAA', 3, 2, NULL, NULL, false),
	(17, 'nSuKaNCM6ZUPqTjDFZgSivCkAcldBP6yjnseQ2fNMyVfL4gHZ75VBw', 3, 3, NULL, NULL, false),
	(18, 'pGrYpE3F3IROqPUoNsFKKbrtBV0exXI2O59PMQcFbrb5vSm-e2togg', 3, 4, NULL, NULL, false),
	(19, 'XPUFeqtvCDgtdCGIKb3bDyrFk6ZRQVqxxHFaG9A0QudzwmIMTwlRNw', 3, 5, NULL, NULL, false),
	(20, 'RUZQJ7xCThYdwn5Hy7nT0tluf7mjSoXVUjvWWs-u9t0OlgLjvazy8w', 3, 6, NULL, NULL, false),
	(21, 'vZh8x8ozixI8-dFqCbTUJGio9vdoA-Wwh-8WtBxOaS8nAMjgcEmhSA', 3, 7, NULL, NULL, false),
	(22, 'hDPe9qOotfkHyUS8HS8lY1WS6HYyusRwIvg7ljYTAAdzdVuOHplVZg', 4, 1, NULL, NULL, true),
	(23, '_X_Pi9ANWBpLgsYlk4IpdE6DqA7xbWsRstv4h9Qzpaaba9HuIr0Emw', 4, 2, NULL, NULL, true),
	(24, 'I21xY7o8X0vjXBdG4s0cEkqRqwpCInret9LnYq8eqiIWh3ERqiizJw', 4, 3, NULL, NULL, true),
	(25, 'QYYHdvPNUkYizdYnljnoouY8iK01LaB3D4dIrB-JVc9RwYX7__BZkg', 4, 4, NULL, NULL, true),
	(26, 'iP9_pPIUUO48fbWjIJSajQRLnzn-yftvt6a0K2ZoWCVfs-Xnucb0rg', 4, 5, NULL, NULL, true),
	(27, 'gRV5-gKKeFpR55dDpKUeqXK2Wek1y6vyJl7D10fnUJNPZ5-A1KhD4w', 4, 6, NULL, NULL, true),
	(28, 'gSuDVVTw6Zhy_s2WiTM9hjdifIBx8J4L_6faXEzYAcG9ZKSj8Ih4Rw', 4, 7, NULL, NULL, true),
	(35, 'VMMa99zO355rWpZ6uRGflZekzrlzy0l-lHXhMkBi46MA-cek_Icxxw', 5, 7, NULL, NULL, false),
	(29, '5_16ZgVV0WbUdonTKLtDeCBnllnNhtEgW0sZaTWl8RFunL70xppsLw', 5, 1, NULL, NULL, true),
	(30, 'O9oloSTldVzI1qqErZvJTfiDlLr22LU0zyY-QWVYiZ4Zh4zl3EU4Yg', 5, 2, NULL, NULL, true),
	(31, 'BTqAzkElZED6sfdSRkwk1mTzbWQHG_1HmY4gr_4ZD3MA4Mppo4u-AQ', 5, 3, NULL, NULL, true),
	(32, 'ziZDdn4DXvYi6kB7E7VzMaKyrwcss0bvmgpid0_aw4O73zH9wAlvzw', 5, 4, NULL, NULL, true),
	(33, 'fg5Jzo_lHGQcyt-Sn6UtJrLcVdcXgcsx0gOl09iMxibs3HUlu0_L5Q', 5, 5, NULL, NULL, true),
	(34, '_tI_r-50YiQ4hDveG0jRF3vQzgkFz63kgy_vSr8Je8fnqhu_HojTbg', 5, 6, NULL, NULL, true),
	(41, 'dLnFI4Qnxl-Rs4LvkpULESSHPl2-iX3fJv3YVcjOoudJgbLy5P5qAQ', 6, 6, NULL, NULL, false),
	(42, 'Xdf0xjEt-V4GO9_1unZBAJEm-oFHHATm8z3xgN3jPL1B0X818Ghhtg', 6, 7, NULL, NULL, false),
	(36, 'EzFeRUpd9cjpqQxjHrvjHMwtWW9iJOvR_haAA0AK73jSz8qxx_GlgA', 6, 1, NULL, NULL, true),
	(37, 'vlnLt0wMypTsMeQ5xOjNaIgkJJZPUM0QebKS5N9GRQaXIIXyt6hZJA', 6, 2, NULL, NULL, true),
	(38, 'pZSdGea3xVYaB5NwBuGIW_sRsWDkwjGy0R35repHqIFjGpzYh-Xrcg', 6, 3, NULL, NULL, true),
	(39, 'QBA3R-4NDuD-wQ7e-xfiBF0fyTOS7-_tk6Ny7faFSdQSAjKi3XkTKQ', 6, 4, NULL, NULL, true),
	(40, 'HQ7UmzpHQQT0HuijNWhz2vVI9t06JxpZh8B0j4dq72TAYw_XN0BWqQ', 6, 5, NULL, NULL, true);


--
-- Name: act_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.act_id_seq', 2, true);


--
-- Name: activity_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.activity_id_seq', 61, true);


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

SELECT pg_catalog.setval('plenum.link_log_id_seq', 53, true);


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

SELECT pg_catalog.setval('plenum.minutes_note_id_seq', 7, true);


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

SELECT pg_catalog.setval('plenum.poll_id_seq', 29, true);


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

SELECT pg_catalog.setval('plenum.sent_plan_id_seq', 4, true);


--
-- Name: auth_user_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.auth_user_id_seq', 7, true);


--
-- Name: membership_meeting_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_meeting_id_seq', 6, true);


--
-- Name: membership_meeting_meetingadmins_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_meeting_meetingadmins_id_seq', 6, true);


--
-- Name: membership_meeting_members_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_meeting_members_id_seq', 1, false);


--
-- Name: membership_meetingmessagelog_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_meetingmessagelog_id_seq', 510, true);


--
-- Name: membership_membermeetingkey_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_membermeetingkey_id_seq', 42, true);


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


