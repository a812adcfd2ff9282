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
-- Name: chat; Type: SCHEMA; Schema: -; Owner: -
--

CREATE SCHEMA chat;


--
-- Name: plenum; Type: SCHEMA; Schema: -; Owner: -
--

CREATE SCHEMA plenum;


--
-- Name: new_message(integer, timestamp with time zone, text, text); Type: FUNCTION; Schema: chat; Owner: -
--

CREATE FUNCTION chat.new_message(room integer, message_time timestamp with time zone, message_user text, message text) RETURNS void
    LANGUAGE plpgsql
    AS $$
  declare
    id integer;
  begin
    perform pg_advisory_xact_lock(1349281136, new_message.room);
    insert into "chat".log (room, "time", "user", message)
    values (new_message.room, message_time at time zone 'UTC', message_user, new_message.message)
    returning message_id into id;
    perform pg_notify('nodejschat', id::text);
  end $$;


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
-- Name: entitled(bigint); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.entitled(meeting bigint) RETURNS TABLE(member_id bigint, name text)
    LANGUAGE plpgsql STABLE
    AS $$
  declare
    day date := plenum.meeting_day(meeting);
  begin
    if (select m.allmembers from membership_meeting m where m.id = meeting) then
      return query select p.user_id::bigint, p.fullname::text from membership_member p where p.paiduntil >= day;
      return;
    end if;
    if not has_table_privilege('membership_meeting_members', 'SELECT') then
      raise exception 'The roll cannot be read: GRANT SELECT ON membership_meeting_members TO %', quote_ident(current_user)
        using errcode = 'PL005';
    end if;
    return query select p.user_id::bigint, p.fullname::text
      from membership_member p join membership_meeting_members l on l.member_id = p.user_id
      where l.meeting_id = meeting and p.paiduntil >= day;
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
-- Name: invited(bigint); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.invited(meeting bigint) RETURNS TABLE(member_id bigint, name text, is_voteless boolean)
    LANGUAGE plpgsql STABLE
    AS $$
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
-- Name: log; Type: TABLE; Schema: chat; Owner: -
--

CREATE TABLE chat.log (
    message_id integer NOT NULL,
    room integer NOT NULL,
    "time" timestamp without time zone NOT NULL,
    "user" text NOT NULL,
    message text NOT NULL
);


--
-- Name: message_id_sequence; Type: SEQUENCE; Schema: chat; Owner: -
--

CREATE SEQUENCE chat.message_id_sequence
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


--
-- Name: message_id_sequence; Type: SEQUENCE OWNED BY; Schema: chat; Owner: -
--

ALTER SEQUENCE chat.message_id_sequence OWNED BY chat.log.message_id;


--
-- Name: sessions; Type: TABLE; Schema: chat; Owner: -
--

CREATE TABLE chat.sessions (
    key text NOT NULL,
    "user" text NOT NULL,
    room integer NOT NULL
);


--
-- Name: acme; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.acme (
    name text NOT NULL,
    body text NOT NULL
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
    is_late boolean DEFAULT false NOT NULL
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
    words tsvector NOT NULL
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
    decryption_proof text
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
    CONSTRAINT offsite_one_check CHECK (one)
);


--
-- Name: organiser; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.organiser (
    id integer NOT NULL,
    name text NOT NULL,
    link_hash text NOT NULL,
    linked_at timestamp with time zone DEFAULT now() NOT NULL,
    email text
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
    expires_at timestamp with time zone NOT NULL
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
-- Name: reading_pass; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.reading_pass (
    hash text NOT NULL,
    meeting_id bigint NOT NULL,
    session text NOT NULL,
    may_act boolean DEFAULT false NOT NULL,
    member_id integer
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
    is_copy boolean NOT NULL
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
-- Name: shared_minutes; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.shared_minutes (
    meeting_id bigint NOT NULL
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
-- Name: log message_id; Type: DEFAULT; Schema: chat; Owner: -
--

ALTER TABLE ONLY chat.log ALTER COLUMN message_id SET DEFAULT nextval('chat.message_id_sequence'::regclass);


--
-- Data for Name: log; Type: TABLE DATA; Schema: chat; Owner: -
--

INSERT INTO chat.log VALUES
	(1, 7, '2026-12-29 01:33:39.579325', 'Åsa', 'Hej'),
	(2, 7, '2026-12-29 01:33:39.590011', 'Åsa', 'Ça va ?');


--
-- Data for Name: sessions; Type: TABLE DATA; Schema: chat; Owner: -
--

INSERT INTO chat.sessions VALUES
	('gcfHc9ooIPVubrrP', 'Åsa', 7);


--
-- Data for Name: acme; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: advance_form; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: advance_question; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: assembly; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.assembly VALUES
	(13, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 106, '2026-12-29 01:33:39.757988+00', '2026-12-29 01:33:39.808371+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', '{"format":"plenum-minutes-2","version":1,"previous":null,"key":null,"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-29T02:33:39+01:00","timezone":"Europe/Paris"},"opened":"2026-12-29T02:33:39+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":{"at":"vote","need":[1,2],"atLeast":true,"represented":true},"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false}},"secondCall":null,"secretVotes":true,"latecomersVote":true},"opening":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":0},"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"entitled":6,"chairs":["Member 106"],"offices":[{"name":"Member 107","role":"secretary","from":"2026-12-29T02:33:39+01:00","to":null}],"officers":[{"name":"Member 107","role":"secretary"}],"items":[{"id":1,"kind":"other","text":"Of last year","label":"1","moved":null,"mover":"","notes":"","state":"planned","title":"Accounts","parent":null,"isProposal":false}],"rollChanges":[],"attendance":[{"id":106,"name":"Member 106","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T02:33:39+01:00","went":null}]},{"id":107,"name":"Member 107","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T02:33:39+01:00","went":null}]},{"id":108,"name":"Member 108","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T02:33:39+01:00","went":null}]},{"id":109,"name":"Member 109","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T02:33:39+01:00","went":null}]},{"id":110,"name":"Member 110","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T02:33:39+01:00","went":null}]}],"mandates":[{"principal":"Member 111","holder":"Member 107","source":"chair","note":"By letter","given":"2026-12-29T02:33:39+01:00","ended":null}],"polls":[{"id":3,"question":"Accept the accounts?","answers":["Yes","No","Abstain"],"ending":"ended","opened":"2026-12-29T02:33:39+01:00","closes":"2026-12-29T02:38:39+01:00","ended":"2026-12-29T02:33:40+01:00","voters":5,"present":6,"by":{"id":106,"name":"Member 106"},"tally":[4,1,0],"item":null,"votes":[{"id":106,"name":"Member 106","answer":0,"by":null},{"id":107,"name":"Member 107","answer":0,"by":null},{"id":108,"name":"Member 108","answer":0,"by":null},{"id":109,"name":"Member 109","answer":0,"by":null},{"id":110,"name":"Member 110","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"named","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":1},"outcome":{"no":1,"of":5,"yes":4,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[4,1,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":1,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":106,"name":"Member 106","holder":null},{"id":107,"name":"Member 107","holder":null},{"id":108,"name":"Member 108","holder":null},{"id":109,"name":"Member 109","holder":null},{"id":110,"name":"Member 110","holder":null},{"id":111,"name":"Member 111","holder":"Member 107"}],"standing":{"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"proxies":[{"principal":"Member 111","holder":"Member 107","isBarred":false}],"text":""},"superseded":[],"ballots":null},{"id":4,"question":"Discharge the board?","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2026-12-29T02:33:40+01:00","closes":"2026-12-29T02:38:40+01:00","ended":"2026-12-29T02:33:42+01:00","voters":6,"present":6,"by":{"id":106,"name":"Member 106"},"tally":[3,2,0],"item":null,"votes":null,"decision":{"number":2,"kind":"motion","mode":"secret","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":1},"outcome":{"no":2,"of":5,"yes":3,"base":"decided","need":[1,2],"tied":false,"blank":1,"tally":[3,2,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":0,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":106,"name":"Member 106","holder":null},{"id":107,"name":"Member 107","holder":null},{"id":108,"name":"Member 108","holder":null},{"id":109,"name":"Member 109","holder":null},{"id":110,"name":"Member 110","holder":null},{"id":111,"name":"Member 111","holder":"Member 107"}],"standing":{"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"proxies":[{"principal":"Member 111","holder":"Member 107","isBarred":false}],"text":""},"superseded":[],"ballots":{"format":"plenum-ballots-1","meeting":13,"poll":4,"question":"Discharge the board?","answers":["Yes","No","Abstain"],"electors":6,"key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEApcymOiqdGJ0xV8PNPil0IOeWfBbUswW-aV0OZpKgnqy-g8LdDicO1-lPExVzSVLGcnAoDYiaRhwY0n2D2KQfEo-jqT5CKNK4MDHakrPoWspuYknn_ygBL76wsmAI5TuUw0VTnRV9Yx184Jk1r1tpoERCVeBGUGEdF4snK5x_HC4qZd1CgceKJUyjmR90Ic1sKC_ZiyuFuFcxxNFW0vBB8iry-lH4doHwsqU_9VcuNNfoV3SvY8rbErILaluNkElrVQbJkLgpmEqe8fCAOcglfZzoxj3pzRcjqfppmSV948rATia3LEdqpImdOWV4d9wI5nnFmcZszCH2SHrN6aPV0QIDAQAB","stampKey":"MCowBQYDK2VwAyEAapWSDaw96m79ivoXBK0AoF9Y5ffE_NuDL_zr3Gh7esc","papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"tally":[3,2,0],"blank":1,"ballots":[{"pk":"BP8Z7RvzIp7S8QcO3RIw2luYvpNGF4isk-nVuZFMcdBugPoSIFL0jSkoAm7j7xGR3TS-tP1wfh-6izUNxl2c520","prefix":"EXh7y6QuQXNeNCs1SpNfh5gkkiij2t-r_BsSV3lVspo","paper":"IRKNs-5g4E5nKgyKEZuLjJfMBUxMALnYltgujLr3HN9F4n1yT48DVuCUSg_F_YlNXwgX6K9GwobaHdKkdPofUqWJJU5VUnBo7h6d4SoxTa2ZN_k537r9ZuirNmUbGJLU-HZxTqgjCNnWCgsw_orhePw3VBclus_JolvRLzTzmd0rwYixCBAm1mP3Qvc4BMhm7kbDmrgJ3sRAfuvpI-spLU0lclHDIdDcMXQHzsteOMTuTbktOH6Wb9sLV4sjMPjECvkdEen9qyV9lnweLhWqYwbtko0XdnrBuRZYfj9waRE_cFhDkAdDYH6l9xOT17dUm5oMqFmrSMzEOYeRFkGPrw","choice":0,"signature":"cLWC_YuMOJly1sNrtq_evoVGEMMRga-q9UhGNQbMiB_LFfpfeWkx8gqa0MIku12ep9rumg2ToMnABKlO96B_ng","stamp":"xSdbHrZ8YWfqh9mEtNkyZeddd2ea77negDxsJvYIx3oxAONw6B2aLYmpyagRdTsaHOzTa2pUFkLC8Kc_3UZbBA"},{"pk":"BHp0j8flUX8oxvF5QEBO33i66pSG7jdA4mKzc51kSySCpj6J8JexFjcUrnvaye3Kna4SOlb6stBc4R9JBOuFBA4","prefix":"xHbvZm54M-GYx-yH1UqxnX7doZ4Pgh1P9WwAaWkVOFA","paper":"TCyW5b3y-Nd9uvcVVd3ues5m21x2E87W_F5XJGAFfbemep-KLUrIOY5habd_ClCCFiGIBzuvYNlABuI60xp2c9DE8Qe9Pyf_kWKRMVu3jnL4-irwc_XD2ZV8bkAafdSUj-AIoGmaYoMlVI34keZ8BnjZr36TmiGDiMln8MB4kvV-TJCmLIZPu0hw8NvgR6d4Zq-YVcwhtM4DBBdfJpQopV5uoYMViLfpc16yJZmwWOzD_S0EVMDECkVKMPf1EJw86UwfxIhlKXJ8EpsyhwVhGBNcKv_r2d5uzdKoAS8KR6IdaswrHnqoN40iW3E-HfarUyvEaWU18RO3wgzMvbd3hw","choice":0,"signature":"pQW_coQzP9lNt-QmIgq0aaekdSNk0hFQGbOYB6snybZebRvsqizK_C4z-5ChTkziHfsR2oCe9_C0ZeLm8W09Og","stamp":"mdVvHCqSDV7a100TzhKpBxKwCzCRBcXnzjd7Htf7KvetRXeIsEHCG8mJjidK3d7F1hgWfTYoY1Xv9vG_dq4SAQ"},{"pk":"BMtzVZtmWl_4XIlSysM9KG5oPBM6deGPs45904h_kY0OOyqNaX7jGXaAwYea-RPFzCYKIygtm7yM1cy4wFBbOdo","prefix":"S_HwqTtlq17_Wch2TovUVkUpA1Q8Ed7KDZKTYMip8pU","paper":"QET06Me4YxX5m5cumbQoR9qFpRV6cNHVJkYz9O4_Duh7Jk2xHrp00_JDp5On2o64xhbh-c8NNphV7MunvlLBXtVQ01MlcQ2Wr4fDu6Ed_t1XCe4YP4T6kx_QyOaEQ-X6_kT3Q3n7R9dj15w9b1G32DH1IRDWI93WBb5nnQO3thOuj0AvggjRGkHKqLrNdGChidtM3aYfSaop_C3A6oolzDKWTVfcawLmwSsPwHZ8Yz-SaLN_-wxEbIR3MVIGCAxSdDMIaEJUcjpne6UIRXiyQN_q6tXcjcvyrWj-23xKZAcAbNLHq4fl-jMipRAo7V5rckPN0SzdQTgt_K4lT8cwNA","choice":0,"signature":"Pq1vdn0QjfGSFtt3fL9vnZR27r6Dx34yTWpVQpyjhZWdetrez7XY4HmLyiIB7kRaNzAsdGXUu4uZoP2TMkFxmw","stamp":"vgKWQO0Qhh0EmJ3Dlag0zaLIbT53fvoDILuVAgt-z9SiVI62eTQmGnziGEhp6HsZOkjV9pBNMHjIgOpWMinsDw"},{"pk":"BCU2IILHXIW8b6yOfShFGzsQ6ojpcXNiWIMLZ9PAq-oRABU6KLBm3fPu_ZrW2d6OGiXLW1FYdWQiGSnFx0m-Zq8","prefix":"7Y1TGkYubQ_wBVp4x52uMrENZMCLyckJulqG7UGUvZM","paper":"iVCI47q7iZGvhsndnv4h2a6IfqnApW1L9ny6L-1gXDvpNwSGiVvrSuc0t14wB75AlMd-XDHN3MgA8nWwoQAjtPDmIt7D8GKfl-o2FsEM4Cro7-cFiCUzAyZJ1nGg0OmBiUO5OIAWDR198VyYDty789kJYufrTPM1QQ6sAhGOGnq7PgeHKNYDULfzbfNI-BxaOvhIvOs0QXKioC6C7SCA0tUYspuDZxqDDCtqrL2soM1BkVL9negdIwmZXhvKGBABMSbiucg7d39UQhsRWo38zQraLLST_ezSn1_QOUT9co75kB5zefHLuKHx6OYQ4d5Pk0r4bit5msfKqYjJ6ryRGA","choice":1,"signature":"N6Rm_iXJNsTL6fheZjyBA6ryp-4ZiSPXVQmh6OVc18WwqMUihTxjwRcsA7Uik4Nvbb9Ekn69LNcJnhdV9JbIuw","stamp":"gAKvwvEAmkl9fQh_vx4OkTfZ_Rh0xOuZ_gSbxYt-irpSc0slY42r-NArEpxc4_PBXFFPhjm6zHxWLoHaSV8WCQ"},{"pk":"BP8PkCRL78wsVbfBQP_FUNzW2YQTeswITDPLK5ewib2JV4i-eRorQFOynS3a6Eo2ofWz0vPbAMxuUAyumVo-ji4","prefix":"BkMs3KNmGtJ1itY85IYJBfrbznFRtcdb1dCufiOU3rE","paper":"Iefcm9UvYr-3xXdf3QvYuaK7j0dyO4pGPNyr8LVgTD8L1MxIzDdT-jJz6Zy6iqgD5p_69DTPZeXVoPQOfGytTtPu_LcnfNAFcQ6OsVmQGpCgBoOdIEPzTw-_DyAo4Eo3oNRtF-kmshMM0Ej2Srs8ZNRgud74uhObwyt8djNQEEm7pf9wgrv_YY3mLmL_nglVJYIycpu2s8TcgjL-0WyjpRtBgCACPQXWvEj-oYWDGMP_07igJs1rjhS4Kz98hArp2eKOMXRVojSitq5IFP7gVT0ffudJq8EOvb8FOmSgn3kt56IZVbEd1kQPiWx7yG-hbHS2vb65Ihd_0D_GdEog1Q","choice":1,"signature":"yirHxJN3y7jZr-3u07C5SwGRu2rkvfuDkhIoNnT9ugevQxcmW62EnrP0hSd6bqN7o6Je12oXuoD4VJglhzRlvg","stamp":"-SRoGrqBrGrbJ9mobJaFDqwidms4ka_12Zo6AwSWPxr4wGW1d5J5M-l3n4Pu2cxEJtkY9MDX2IwGtiD8bQSpDw"},{"pk":"BK0n4KRd9C-t4F9cEkdWVoV31eqqKVyn61BCRk5Xq8GF_QPqWFi0-TZ65v46chP0gazC_bD146Zw0yaoesLY8Dg","prefix":"p1b6uUiWy1g2GIxIpoTrP7nwaWnJ37XyFXEysXZLs5E","paper":"iJKDbmSMzvr6CI1qe2qSeklxSSKnm3N_GnH0jRqbPkOrk-8qH4FFN_Fapw7POWMMP9h1ffgqBF3RADfTiJsw5UQdMdG5DdXp3kjyWcnKQdQnKZMFsUBvRKsYIHGk4kiY8eA7B3EfJmI7RjV1_NA1-cUNZVUnbB-w4nQ7r1aUSmuKvyDRiNzbhtR2BA34xHR1sKttTvgb5pTE6Qqbhe0Y3cLeUB9CCrpRtQG4WDyAv6mhasbVAaTdnfwkAPTYiwy5nzdfoYyWb4wS0bfZ5skKaI_teoSV-CqqbVhtLYRIfghrOcxGVhGYt25Oo9tUjMaMt0n0n7wTo5ZsJBGBpEAW8A","choice":null,"signature":"QSFr2iecz5gYNLD1roqNVV0TAbs06pcyGWyd2_c45CnXy--B_OagJWLUPYauFrm6TlOWu8fwIB2AvrvE1v4MWA","stamp":"nzLNePK4k3qhdmPRlbwWOScdsFx00ru5P7IPFz3pxgCUAqJXGApVNM52GVhbboSieCL8XE55UYNFzH1kXiv7AA"}]}}],"seals":[{"line":70028,"hash":"6cab20b3e897088a6babdb65ee4ffe8481fd5d44f5b0488248301f880adf9369","isChanged":false},{"line":70029,"hash":"aeffa92433a108dc0b49871733bd5487e0e476ff9e61b1ce8238dc6e40d1b553","isChanged":false},{"line":70051,"hash":"d0eff178a2fa3fe146b2a6292a4b270d7b46c8844f5c8a2ce386a690e0c615d4","isChanged":false},{"line":70068,"hash":"d3fddb26e3c443957e23881d9813e10df44546645d4fb94db9e72b78c258d886","isChanged":false}]}', 0),
	(14, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 112, '2026-12-29 01:33:42.99157+00', '2026-12-29 01:33:43.025739+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0);


--
-- Data for Name: association; Type: TABLE DATA; Schema: plenum; Owner: -
--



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
	(11, 101, '2026-12-29 01:33:39.155462+00', NULL, '2026-12-29 01:33:39.215006+00'),
	(11, 102, '2026-12-29 01:33:39.206917+00', NULL, '2026-12-29 01:33:39.215006+00'),
	(12, 103, '2026-12-29 01:33:39.35111+00', NULL, '2026-12-29 01:33:39.381958+00'),
	(12, 104, '2026-12-29 01:33:39.378433+00', NULL, '2026-12-29 01:33:39.381958+00'),
	(12, 105, '2026-12-29 01:33:39.40047+00', '2026-12-29 01:33:39.40511+00', '2026-12-29 01:33:39.40047+00'),
	(13, 106, '2026-12-29 01:33:39.673817+00', NULL, '2026-12-29 01:33:39.801665+00'),
	(13, 107, '2026-12-29 01:33:39.688292+00', NULL, '2026-12-29 01:33:39.801665+00'),
	(13, 108, '2026-12-29 01:33:39.710041+00', NULL, '2026-12-29 01:33:39.801665+00'),
	(13, 109, '2026-12-29 01:33:39.731018+00', NULL, '2026-12-29 01:33:39.801665+00'),
	(13, 110, '2026-12-29 01:33:39.752154+00', NULL, '2026-12-29 01:33:39.801665+00'),
	(14, 112, '2026-12-29 01:33:42.910871+00', NULL, '2026-12-29 01:33:43.021845+00'),
	(14, 113, '2026-12-29 01:33:42.926817+00', NULL, '2026-12-29 01:33:43.021845+00'),
	(14, 114, '2026-12-29 01:33:42.944733+00', NULL, '2026-12-29 01:33:43.021845+00'),
	(14, 115, '2026-12-29 01:33:42.967014+00', NULL, '2026-12-29 01:33:43.021845+00'),
	(14, 116, '2026-12-29 01:33:42.988545+00', NULL, '2026-12-29 01:33:43.021845+00');


--
-- Data for Name: ballot; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot VALUES
	(4, '\x18c71c15396c22e57554dae217b8a949e668c67ef8392471ffbc976866cfcbd3', '\x7b22706b223a224250385a3752767a497037533851634f33524977326c755976704e47463469736b2d6e56755a464d6364427567506f5349464c306a536b6f416d376a377847523354532d7450317766682d36697a554e786c3263353230222c22707265666978223a22455868377936517551584e654e43733153704e666835676b6b69696a32742d725f42735356336c5673706f222c227061706572223a2249524b4e732d35673445356e4b67794b455a754c6a4a664d4255784d414c6e596c7467756a4c7233484e3946346e3179543438445675435553675f465f596c4e58776758364b3947776f626148644b6b64506f665571574a4a553556556e426f3768366434536f785461325a4e5f6b35333772395a7569724e6d5562474a4c552d485a785471676a434e6e57436773775f6f7268655077335642636c75735f4a6f6c76524c7a547a6d643072775969784342416d316d503351766334424d686d376b62446d72674a3373524166757670492d73704c55306c636c4844496444634d5851487a7374654f4d547554626b744f4836576239734c5634736a4d506a4543766b6445656e39717956396c6e77654c685771597762746b6f3058646e724275525a59666a39776152455f634668446b4164445948366c39784f54313764556d356f4d71466d72534d7a454f596552466b47507277222c2263686f696365223a302c227369676e6174757265223a22634c57435f59754d4f4a6c7931734e7274715f65766f5647454d4d5267612d71395568474e51624d69425f4c4666706665576b7838677161304d496b75313265703972756d6732546f4d6e41424b6c4f3936425f6e67227d', '\xc5275b1eb67c6167ea87d984b4d93265e75d77679aefb9de803c6c26f608c77a3100e370e81d9a2d89a9c9a811753b1a1cecd36b6a541642c2f0a73fdd465b04'),
	(4, '\x4db4e82e4578a90cd4b18884418293ddc118d9073c381830f7862927950d13d1', '\x7b22706b223a22424870306a38666c5558386f787646355145424f3333693636705347376a6441346d4b7a6335316b53795343706a364a384a6578466a6355726e76617965334b6e6134534f6c6236737442633452394a424f7546424134222c22707265666978223a22784862765a6d35344d2d4759782d7948315571786e5837646f5a3450676831503957774161576b564f4641222c227061706572223a2254437957356233792d4e643975766356566433756573356d32317832453837575f4635584a4741466662656d65702d4b4c5572494f5935686162645f436c434346694749427a7576594e6c41427549363078703263394445385165395079665f6b574b524d5675336a6e4c342d697277635f5844325a5638626b4161666453556a2d41496f476d61596f4d6c564933346b655a38426e6a5a723336546d694744694d6c6e384d42346b76562d544a436d4c495a5075306877384e7667523664345a712d5956637768744d3444424264664a70516f705635756f594d56694c6670633136794a5a6d77574f7a445f533045564d4445436b564b4d506631454a7738365577667849686c4b584a38457073796877566847424e634b765f72326435757a644b6f4153384b5236496461737772486e716f4e3430695733452d48666172557976456157553138524f3377677a4d766264336877222c2263686f696365223a302c227369676e6174757265223a227051575f636f517a50396c4e742d516d496771306161656b64534e6b3068465147624f594236736e79625a656252767371697a4b5f43347a2d354368546b7a6948667352326f4365395f43305a654c6d385730394f67227d', '\x99d56f1c2a920d5edad74d13ce12a90712b00b309105c5e7ce377b1ed7fb2af7ad457788b041c21bc9898e274adddec5d618167d36286355eff6f1bf76ae1201'),
	(4, '\x989c3689b7607adf156ef4da28411ef32e7192d6b6ba8df71a6bd64c07562e1a', '\x7b22706b223a22424d747a565a746d576c5f3458496c5379734d394b47356f50424d3664654750733435393034685f6b59304f4f79714e6158376a47586141775965612d5250467a43594b497967746d37794d31637934774642624f646f222c22707265666978223a22535f48777154746c7131375f57636832546f7655566b5570413151384564374b445a4b54594d6970387055222c227061706572223a2251455430364d6534597858356d3563756d62516f5239714670525636634e48564a6b597a394f345f447568374a6b327848727030305f4a4470354f6e326f3634786862682d63384e4e706856374d756e766c4c425874565130314d6c6351325772346644753645645f74315843653459503454366b785f51794f6145512d58365f6b543351336e375239646a31357739623147333244483149524457493933574262356e6e514f3374684f756a30417667676a52476b484b714c724e644743686964744d3361596653616f705f433341366f6f6c7a444b575456666361774c6d7753735077485a38597a2d53614c4e5f2d777845624952334d5649474341785364444d4961454a55636a706e6536554952586979514e5f71367458636a63767972576a2d3233784b5a416341624e4c487134666c2d6a4d697052416f37563572636b504e30537a64515467745f4b346c543863774e41222c2263686f696365223a302c227369676e6174757265223a2250713176646e30516a66475346747433664c39766e5a52323772364478333479545770565170796a685a5764657472657a37585934486d4c79694942376b52614e7a4173644758557534755a6f5032544d6b46786d77227d', '\xbe029640ed10861d04989dc395a834cda2c86d3e777efa0320bb95020b7ecfd4a2548eb67934261a7ce2184869e87b193a48d5f6904d3078c880ea563229ec0f'),
	(4, '\xe5cf672dcc1d4079cedb44d18e671b46fbbe2caca1be90191de3433e6bc4901f', '\x7b22706b223a224243553249494c48584957386236794f66536846477a7351366f6a7063584e6957494d4c5a395041712d6f52414255364b4c426d336650755f5a72573264364f4769584c573146596457516947536e4678306d2d5a7138222c22707265666978223a2237593154476b597562515f7742567034783532754d72454e5a4d434c79636b4a756c714737554755765a4d222c227061706572223a226956434934377137695a477668736e646e7634683261364966716e417057314c396e79364c2d3167584476704e775347695676725375633074313477423735416c4d642d5844484e334d6741386e57776f51416a7450446d4974374438474b666c2d6f324673454d3443726f372d63466943557a41795a4a316e4767304f6d4269554f354f49415744523139385679594474793738396b4a5975667254504d31515136734168474f476e7137506765484b4e5944554c667a62664e492d4278614f766849764f733051584b696f4336433753434130745559737075445a78714444437471724c32736f4d31426b564c396e65676449776d5a5868764b474241424d536269756367376433395551687352576f33387a5172614c4c53545f657a536e315f514f555439636f37356b42357a6566484c754b4878364f5951346435506b307234626974356d73664b71596a4a367279524741222c2263686f696365223a312c227369676e6174757265223a224e36526d5f69584a4e73544c366668655a6a794241367279702d345a6953505856516d68364f566331385777714d55696854786a77526373413755696b344e76626239456b6e36394c4e634a6e686456394a62497577227d', '\x8002afc2f1009a497d7d087fbf1e0e9137d9fd1874c4eb99fe049bc58b7e8aba52734b25638dabf8d02b129c5ce3f3c15c514f8639bacc7c562e81da495f1609'),
	(4, '\xea7f6754e17f25e5ee8e9c05300291c71e28fbc73d99b5e62680df5c71bd0f1d', '\x7b22706b223a22425038506b43524c373877735662664251505f46554e7a5732595154657377495444504c4b3565776962324a5634692d65526f7251464f796e53336136456f326f66577a30765062414d7875554179756d566f2d6a6934222c22707265666978223a22426b4d73334b4e6d47744a31697459383549594a426672627a6e4652746364623164437566694f55337245222c227061706572223a22496566636d39557659722d33785864663351765975614b376a3064794f347047504e7972384c56675444384c314d78497a4464542d6a4a7a365a79366971674435705f36394454505a6558566f50514f66477974547450755f4c636e664e41466351364f73566d5147704367426f4f644945507a54772d5f4479416f34456f336f4e5274462d6b6d73684d4d30456a32537273385a4e52677564373475684f6277797438646a4e5145456d37706639776772765f5959336d4c6d4c5f6e676c564a5949796370753273385463676a4c2d3057796a70527442674341435051585776456a2d6f595744474d505f303769674a7331726a6853344b7a39386841727032654b4f4d5852566f6a53697471354946503767565430666675644a7138454f766238464f6d53676e336b743536495a56624564316b51506957783779472d6862485332766236354968645f30445f4764456f673151222c2263686f696365223a312c227369676e6174757265223a2279697248784a4e3379376a5a722d337530374335537747527532726b766675446b68496f4e6e5439756765765178636d573632456e7250306853643662714e376f364a6531326f58756f4434564a676c687a526c7667227d', '\xf924681aba81ac6adb27d9a86c96850eac22766b3891aff5d99a3a0304963f1af8c065b577927933e9779f83eed9cc4426d918f4c0d7d88c06b620fc6d04a90f'),
	(4, '\xf0960f6c4474e55d7095fb3f90551dc37839184d3136cbc597fc30b70b02d91e', '\x7b22706b223a22424b306e344b526439432d7434463963456b6457566f5633316571714b56796e36314243526b3558713847465f515071574669302d545a36357634366368503067617a435f62443134365a773079616f65734c59384467222c22707265666978223a2270316236755569577931673247497849706f547250376e7761576e4a333758794658457973585a4c733545222c227061706572223a22694a4b44626d534d7a7672364349317165327153656b6c7853534b6e6d334e5f476e48306a527162506b4f726b2d3871483446464e5f4661707737504f574d4d50396831666667714246335241446654694a7377355551644d64473544645870336b6a7957636e4b5164516e4b5a4d4673554276524b73594948476b346b695938654137423345664a6d4937526a56315f4e41312d63554e5a56556e62422d77346e513772316155536d754b76794452694e7a62687452324241333478485231734b74745476676235705445365171626865305933634c655542394343727052745147345744794176366d6861736256416154646e66776b41505459697779356e7a64666f597957623477533062665a35736b4b61495f74656f53562d437171625668744c595249666768724f637847566847597432354f6f3974556a4d614d74306e306e3777546f355a734a424742704541573841222c2263686f696365223a6e756c6c2c227369676e6174757265223a2251534672326965637a3567594e4c4431726f714e56563054416273303670637947577964325f633435436e58792d2d425f4f61674a574c555059617546726d36546c4f577538667749423241767276453176344d5741227d', '\x9f32cd78f2b8937aa17663d195bc1639271db05c74d2bbb93fb20f173de9c6009402a257180a5534ce7619585b6e84a27822fc5c4e79518345cc7d645e2bfb00');


--
-- Data for Name: ballot_key; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot_key VALUES
	(4, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100a5cca63a2a9d189d3157c3cd3e297420e7967c16d4b305be695d0e6692a09eacbe83c2dd0e270ed7e94f1315734952c67270280d889a461c18d27d83d8a41f128fa3a93e4228d2b83031da92b3e85aca6e6249e7ff28012fbeb0b26008e53b94c345539d157d631d7ce09935af5b69a0444255e04650611d178b272b9c7f1c2e2a65dd4281c78a254ca3991f7421cd6c282fd98b2b85b85731c4d156d2f041f22af2fa51f87681f0b2a53ff5572e34d7e85774af63cadb12b20b6a5b8d90496b5506c990b829984a9ef1f08039c8257d9ce8c63de9cd1723a9fa6999257de3cac04e26b72c476aa4899d39657877dc08e679c599c66ccc21f6487acde9a3d5d10203010001', NULL, '\x302a300506032b65700321006a95920dac3dea6efd8afa1704ad00a05f58e5f7c4fcdb832ffcebdc687b7ac7', NULL),
	(5, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100b21b3807a71eb04921eb00edc28efd12c3ed2105b53bf4e8cac724197312075dbf33f281fe8edbaf63c39f6de6cd7c93ac7584b005c17e4e3c4a7840c18b6e26a3f62f739c68519f5125f6edd85e84228f125bdb452fdd05bf10599ff5a7f636e547bf1ef8e0f95b1838a6310d0b6383a84a896893ecfdaa95a768e589b8cad6f681a17e1ff4ac94ad67690552321a802d4ffe807242663577e3ef6218246360d36d639a0ef094b21f6e6d3970520caef5e1c30b2c614bd1d2aa7458d024178a34b99a11595fe9fe0735762ec13f4653fc4118f396a728ca625a2d31cd2dff1a13b49eabe9119fe81734bc713110e4416e932b38e917275ec7d2de880dde8ddb0203010001', '\x308204bc020100300d06092a864886f70d0101010500048204a6308204a20201000282010100b21b3807a71eb04921eb00edc28efd12c3ed2105b53bf4e8cac724197312075dbf33f281fe8edbaf63c39f6de6cd7c93ac7584b005c17e4e3c4a7840c18b6e26a3f62f739c68519f5125f6edd85e84228f125bdb452fdd05bf10599ff5a7f636e547bf1ef8e0f95b1838a6310d0b6383a84a896893ecfdaa95a768e589b8cad6f681a17e1ff4ac94ad67690552321a802d4ffe807242663577e3ef6218246360d36d639a0ef094b21f6e6d3970520caef5e1c30b2c614bd1d2aa7458d024178a34b99a11595fe9fe0735762ec13f4653fc4118f396a728ca625a2d31cd2dff1a13b49eabe9119fe81734bc713110e4416e932b38e917275ec7d2de880dde8ddb020301000102820100480de5f586a14e3d4ff90477abf1f02572d950b63ff36129fabb64f9dcc94aec9cc975cf2c7e7c16f13bf7985d3afdaebaa3128aa9d175794e3fec757a379fd90715366e45b5186c654680270a1576cc8a68297c4479d0279e7c0d5e3ee27424124f1bdd7a5f7dd1e2332cdd04437abf8d4a965b9618d728f78172590686199cfff5cbb86bdf1206c88f696954308e11e3ee5670b2ba5b72ed8e36f3bdf4a15479e419cc76349cbcdd9e46e5f86b7673c84f1923700a1a96c8d2b29e59870e5aa4ac1a7bd76497e0eb88595e5be076d0c709b0947a5cd5feb1bd859d687684ea6ea13669d8b6404f2e3123796e79c3ec9244392258f0d3d6f80988c01d83637102818100d7ce41c6782df6f95015fbcfc92a9cf1881616fe3f904d8f51e7851da86c4e99c7d7a1d6d7ed44706970ea78cc6e0aa8f63e62ed1b7e91f7b7a3d2e8fe9b1cdd9ae0f71fd35951c7b12112e8c4dcc46e0f84a809a0545279e5ae9f3df6dbacdfb0d6e957caca2d7b2e62bd2d4246c46e37d0a1175113c6c6d20201544f6073ab02818100d3476f0c553663e76054251715f75e3ffa413973049d4e6e9740b7be3ee839b076bd92fc701c1abc97acf3451ea2e5c6263b71d20491d8860bc6787ccefa2f8e247f0983904418e3f273b792bc187b635609f1bd8113068ebf7962d9e81e06098da369bebe0717d7e9469e7584d42217410b82fc4a09f1f55f861820c10d1e910281803cc4517527661a033defd2c641a9042466e38179fa4011f6e7633ff287f8677199fa38121d1f2c8452cc7ed9a106e36d8c5928d60745eea84847931e14836cef61ab332afd024baae54fa0d976858bb24a205a88cb62b30eac042dc6eefa1085b46fefa8ceeb7b3f1262af4e4d394c1a9510e42b82a304f7fb2ea15d3234c09d02818000edaf6f3e709ebfc58c991d20db956e728b16d58a8fa668960192cd2339a207447e50c70b371466ffc3a2ce0af46c4e129cf0431c0208118ebbb08bdbdcfd9882508c9a27682533db3ce6f19e21fd68d257f8d7fc59390e27894105f41f2da79d17babf3bd68c2446c228b01b855321070825eb35e815481ec35817ccc162010281807f54e02404fe329d14fa0b2a31f241123c33e4757277ec3582781ffe0057c92f0562cf03ec258149d19cb2da87e830beaf0a647d03db77c9d66d33605851518d78f1479f36a206c4625022c1551af0e12dc4cf92aa82a75f9a7d8b263b4d88b3d9810618489fa9dcb3cc9e37448b304976165e26e21864006cbe855094b32151', '\x302a300506032b6570032100aa596b54e22b333a61882a5f895fea51c7e258a63bca7978afeac8a29452ede7', '\x302e020100300506032b657004220420a0cf2c0f80ea99d28024c04458d9c955d41901a5abdbac2972b1815ce77502c2');


--
-- Data for Name: ban; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ban VALUES
	(12, 105, 103, '2026-12-29 01:33:39.40511+00');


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
-- Data for Name: cluster; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.cluster VALUES
	('c36d14f6-f005-4809-b49b-611938d578db', '\x037cac1547ce41b28385dfa8baf2ce5745d0b8deda604588b0ac5ee6adc759ba');


--
-- Data for Name: code_tries; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(11, 101, 'ask-1', '2026-12-29 01:33:39.215006+00'),
	(11, 101, 'ask-2', '2026-12-29 01:33:39.233131+00'),
	(11, 101, 'ask-3', '2026-12-29 01:33:39.260857+00'),
	(12, 103, 'ask-4', '2026-12-29 01:33:39.381958+00'),
	(12, 103, 'ask-5', '2026-12-29 01:33:39.40511+00'),
	(12, 103, 'ask-6', '2026-12-29 01:33:39.420093+00'),
	(12, 103, 'ask-7', '2026-12-29 01:33:39.43563+00'),
	(13, 106, 'ask-9', '2026-12-29 01:33:39.757988+00'),
	(13, 106, 'ask-10', '2026-12-29 01:33:39.788187+00'),
	(13, 106, 'ask-11', '2026-12-29 01:33:39.801665+00'),
	(13, 106, 'ask-12', '2026-12-29 01:33:39.839374+00'),
	(13, 106, 'ask-13', '2026-12-29 01:33:39.847976+00'),
	(13, 107, 'ask-14', '2026-12-29 01:33:39.862804+00'),
	(13, 106, 'ask-15', '2026-12-29 01:33:39.877835+00'),
	(13, 106, 'ask-16', '2026-12-29 01:33:39.893067+00'),
	(13, 106, 'ask-17', '2026-12-29 01:33:39.913052+00'),
	(13, 106, 'ask-18', '2026-12-29 01:33:39.92404+00'),
	(13, 107, 'ask-19', '2026-12-29 01:33:39.93815+00'),
	(13, 108, 'ask-20', '2026-12-29 01:33:39.953726+00'),
	(13, 109, 'ask-21', '2026-12-29 01:33:39.970687+00'),
	(13, 110, 'ask-22', '2026-12-29 01:33:40.000267+00'),
	(13, 106, 'ask-23', '2026-12-29 01:33:40.018441+00'),
	(13, 106, 'ask-24', '2026-12-29 01:33:40.359251+00'),
	(13, 106, 'ask-31', '2026-12-29 01:33:40.526183+00'),
	(13, 106, 'ask-32', '2026-12-29 01:33:42.683596+00'),
	(14, 112, 'ask-33', '2026-12-29 01:33:42.99157+00'),
	(14, 112, 'ask-34', '2026-12-29 01:33:43.006559+00'),
	(14, 112, 'ask-35', '2026-12-29 01:33:43.021845+00'),
	(14, 112, 'ask-36', '2026-12-29 01:33:43.050414+00'),
	(14, 112, 'ask-37', '2026-12-29 01:33:43.205021+00'),
	(14, 112, 'ask-44', '2026-12-29 01:33:43.336327+00');


--
-- Data for Name: comment; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: decision; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: delivery; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: details; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: document; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.document OVERRIDING SYSTEM VALUE VALUES
	(1, 'plan', 13, '2026-12-29 01:33:45.383229+00', NULL);


--
-- Data for Name: document_key; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.document_key VALUES
	(1, '\x7469746c65', '\x506c616e', 1);


--
-- Data for Name: document_part; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.document_part VALUES
	(1, 0, '\x5a656963686e756e6720e29c8e');


--
-- Data for Name: document_session; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: document_token; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.document_token VALUES
	('2555f8b50fae29a12298176a6a5870887c000ed28293a12a8c5601facee56da7', 'plan', 'ann', 'r', '2999-12-31 00:00:00+00');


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
	(3, 106, NULL, false),
	(3, 107, NULL, false),
	(3, 108, NULL, false),
	(3, 109, NULL, false),
	(3, 110, NULL, false),
	(3, 111, 107, false),
	(4, 106, NULL, false),
	(4, 107, NULL, false),
	(4, 108, NULL, false),
	(4, 109, NULL, false),
	(4, 110, NULL, false),
	(4, 111, 107, false),
	(5, 112, NULL, false),
	(5, 113, NULL, false),
	(5, 114, NULL, false),
	(5, 115, NULL, false),
	(5, 116, NULL, false),
	(5, 117, 113, false);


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
-- Data for Name: invitation; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: invited_guest; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: item; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.item VALUES
	(13, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-29 01:33:39.788187+00', '[]', NULL, NULL, NULL, NULL, NULL),
	(14, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-29 01:33:43.006559+00', '[]', NULL, NULL, NULL, NULL, NULL);


--
-- Data for Name: lease; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.lease VALUES
	('meetings', 1),
	('meeting 11', 1),
	('meeting 12', 1),
	('meeting 13', 1),
	('meeting 14', 1);


--
-- Data for Name: line; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.line VALUES
	(11, 70001, 'joined', '{"name":"Member 101"}'),
	(11, 70002, 'joined', '{"name":"Member 102"}'),
	(11, 70003, 'opened', '{}'),
	(11, 70004, 'recording', '{}'),
	(11, 70006, 'pollOpened', '{"question":"Tea, or “café”?"}'),
	(11, 70008, 'voted', '{"name":"Member 101","answer":"Café"}'),
	(11, 70009, 'voted', '{"name":"Member 102","answer":"Café"}'),
	(11, 70010, 'allVoted', '{}'),
	(11, 70011, 'tally', '{"answer":"Tea","votes":0}'),
	(11, 70012, 'tally', '{"answer":"Café","votes":2}'),
	(11, 70013, 'finished', '{}'),
	(12, 70014, 'joined', '{"name":"Member 103"}'),
	(12, 70015, 'joined', '{"name":"Member 104"}'),
	(12, 70016, 'opened', '{}'),
	(12, 70017, 'recording', '{}'),
	(12, 70018, 'joined', '{"name":"Member 105"}'),
	(12, 70019, 'kicked', '{"name":"Member 105","by":"Member 103"}'),
	(12, 70020, 'pollOpened', '{"question":"Tea, or “café”?"}'),
	(12, 70021, 'voted', '{"name":"Member 103","answer":"Tea"}'),
	(13, 70023, 'joined', '{"name":"Member 106"}'),
	(13, 70024, 'joined', '{"name":"Member 107"}'),
	(13, 70025, 'joined', '{"name":"Member 108"}'),
	(13, 70026, 'joined', '{"name":"Member 109"}'),
	(13, 70027, 'joined', '{"name":"Member 110"}'),
	(13, 70028, 'opened', '{}'),
	(13, 70029, 'recording', '{}'),
	(13, 70030, 'roll', '{"entitled":6}'),
	(13, 70031, 'census', '{"here":5,"entitled":6,"percent":83.3,"represented":0,"needed":3,"quorum":"met"}'),
	(13, 70032, 'openingFingerprint', '{"digest":"957c-6509-f678-36b3-ab5e-b78a-ee64-9328"}'),
	(13, 70033, 'proxyNoted', '{"principal":"Member 111","holder":"Member 107","by":"Member 106","note":"By letter"}'),
	(13, 70034, 'appointed', '{"name":"Member 107","role":"secretary"}'),
	(13, 70035, 'floorGiven', '{"name":"Member 107"}'),
	(13, 70036, 'pollOpened', '{"question":"Accept the accounts?"}'),
	(13, 70037, 'census', '{"here":6,"entitled":6,"percent":100,"represented":1,"needed":3,"quorum":"met"}'),
	(13, 70038, 'byMajority', '{"number":1,"electors":6,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(13, 70039, 'votesHeld', '{"people":[{"name":"Member 107","votes":1}]}'),
	(13, 70040, 'voted', '{"name":"Member 106","answer":"Yes"}'),
	(13, 70041, 'voted', '{"name":"Member 107","answer":"Yes"}'),
	(13, 70042, 'voted', '{"name":"Member 108","answer":"Yes"}'),
	(13, 70043, 'voted', '{"name":"Member 109","answer":"Yes"}'),
	(13, 70044, 'voted', '{"name":"Member 110","answer":"No"}'),
	(13, 70045, 'pollEnded', '{}'),
	(13, 70046, 'tally', '{"answer":"Yes","votes":4}'),
	(13, 70047, 'tally', '{"answer":"No","votes":1}'),
	(13, 70048, 'tally', '{"answer":"Abstain","votes":0}'),
	(13, 70049, 'turnout', '{"number":1,"silent":1,"electors":6}'),
	(13, 70050, 'carried', '{"yes":4,"of":5,"percent":80,"needed":3,"base":"decided","abstain":0}'),
	(13, 70051, 'voteFingerprint', '{"digest":"b7af-f248-5f1b-0f26-008f-cf01-a1f3-d46b"}'),
	(13, 70052, 'digest', '{"digest":"d0ef-f178-a2fa-3fe1-46b2-a629-2a4b-270d"}'),
	(13, 70053, 'pollOpened', '{"question":"Discharge the board?"}'),
	(13, 70054, 'census', '{"here":6,"entitled":6,"percent":100,"represented":1,"needed":3,"quorum":"met"}'),
	(13, 70055, 'byMajority', '{"number":2,"electors":6,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(13, 70056, 'papersKey', '{"number":2,"key":"5016-f55b-59b8-5f79-af69-d893-a52f-4a99"}'),
	(13, 70057, 'stampsKey', '{"number":2,"key":"7888-ded8-d359-276e-7c7f-822d-bc5b-cbfe"}'),
	(13, 70058, 'votesHeld', '{"people":[{"name":"Member 107","votes":1}]}'),
	(13, 70059, 'urnOpened', '{"number":2,"papers":6}'),
	(13, 70060, 'pollEnded', '{}'),
	(13, 70061, 'tally', '{"answer":"Yes","votes":3}'),
	(13, 70062, 'tally', '{"answer":"No","votes":2}'),
	(13, 70063, 'tally', '{"answer":"Abstain","votes":0}'),
	(13, 70064, 'blanks', '{"number":2,"papers":1}'),
	(13, 70065, 'turnout', '{"number":2,"silent":0,"electors":6}'),
	(13, 70066, 'carried', '{"yes":3,"of":5,"percent":60,"needed":3,"base":"decided","abstain":0}'),
	(13, 70067, 'listRoot', '{"number":2,"root":"36c8-c9bd-256f-d2d9-21e0-bc39-ce73-5d99-b748-c3ec-12f4-afd1-daa2-154d-9fe8-6517","ballots":6,"papers":6}'),
	(13, 70068, 'voteFingerprint', '{"digest":"0b28-7b4b-9553-807f-cbbd-5199-edef-ec30"}'),
	(13, 70069, 'minutesFingerprint', '{"digest":"231b-210e-ed54-3d99-76b7-afec-b5ca-6ae2"}'),
	(13, 70070, 'finished', '{}'),
	(13, 70071, 'digest', '{"digest":"d3fd-db26-e3c4-4395-7e23-881d-9813-e10d"}'),
	(13, 70072, 'digest', '{"digest":"8096-5000-2480-0c15-b112-37c8-e032-1f29"}'),
	(13, 70073, 'minutesAddress', '{"address":"…/meeting/13/KEY/minutes"}'),
	(14, 70074, 'joined', '{"name":"Member 112"}'),
	(14, 70075, 'joined', '{"name":"Member 113"}'),
	(14, 70076, 'joined', '{"name":"Member 114"}'),
	(14, 70077, 'joined', '{"name":"Member 115"}'),
	(14, 70078, 'joined', '{"name":"Member 116"}'),
	(14, 70079, 'opened', '{}'),
	(14, 70080, 'recording', '{}'),
	(14, 70081, 'roll', '{"entitled":6}'),
	(14, 70082, 'census', '{"here":5,"entitled":6,"percent":83.3,"represented":0,"needed":3,"quorum":"met"}'),
	(14, 70083, 'openingFingerprint', '{"digest":"e04a-dacd-1f74-8dc5-0a49-eb20-7593-7c7e"}'),
	(14, 70084, 'proxyNoted', '{"principal":"Member 117","holder":"Member 113","by":"Member 112","note":"By letter"}'),
	(14, 70085, 'pollOpened', '{"question":"Discharge the board?"}'),
	(14, 70086, 'census', '{"here":6,"entitled":6,"percent":100,"represented":1,"needed":3,"quorum":"met"}'),
	(14, 70087, 'byMajority', '{"number":1,"electors":6,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(14, 70088, 'papersKey', '{"number":1,"key":"ad60-bb62-00cb-dfda-0bf3-74e2-54a8-92f2"}'),
	(14, 70089, 'stampsKey', '{"number":1,"key":"c3ae-45ff-dbb0-2922-b439-b5d0-8833-fc31"}'),
	(14, 70090, 'votesHeld', '{"people":[{"name":"Member 113","votes":1}]}'),
	(14, 70091, 'urnOpened', '{"number":1,"papers":6}');


--
-- Data for Name: link_log; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: link_log_said; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: link_request; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: list_link; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: long_backlog; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: long_clock; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: long_incident; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: long_vote; Type: TABLE DATA; Schema: plenum; Owner: -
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
	(1, 13, 111, 107, 'chair', 'By letter', 106, '2026-12-29 01:33:39.839374+00', NULL, NULL, false, false),
	(2, 14, 117, 113, 'chair', 'By letter', 112, '2026-12-29 01:33:43.050414+00', NULL, NULL, false, false);


--
-- Data for Name: meeting_group; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: member; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: member_group; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.member_group OVERRIDING SYSTEM VALUE VALUES
	(1, 'Board', NULL);


--
-- Data for Name: migration; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.migration VALUES
	(1, '2026-12-29 01:33:38.673733+00'),
	(2, '2026-12-29 01:33:38.673733+00'),
	(3, '2026-12-29 01:33:38.673733+00'),
	(4, '2026-12-29 01:33:38.673733+00'),
	(5, '2026-12-29 01:33:38.673733+00'),
	(6, '2026-12-29 01:33:38.673733+00'),
	(7, '2026-12-29 01:33:38.673733+00'),
	(8, '2026-12-29 01:33:38.673733+00'),
	(9, '2026-12-29 01:33:38.673733+00'),
	(10, '2026-12-29 01:33:38.673733+00'),
	(11, '2026-12-29 01:33:38.673733+00'),
	(12, '2026-12-29 01:33:38.673733+00'),
	(13, '2026-12-29 01:33:38.673733+00'),
	(14, '2026-12-29 01:33:38.673733+00'),
	(15, '2026-12-29 01:33:38.673733+00'),
	(16, '2026-12-29 01:33:38.673733+00'),
	(17, '2026-12-29 01:33:38.673733+00'),
	(18, '2026-12-29 01:33:38.673733+00'),
	(19, '2026-12-29 01:33:38.673733+00'),
	(20, '2026-12-29 01:33:38.673733+00'),
	(21, '2026-12-29 01:33:38.673733+00'),
	(22, '2026-12-29 01:33:38.673733+00'),
	(23, '2026-12-29 01:33:38.673733+00'),
	(24, '2026-12-29 01:33:38.673733+00'),
	(25, '2026-12-29 01:33:38.673733+00'),
	(26, '2026-12-29 01:33:38.673733+00'),
	(27, '2026-12-29 01:33:38.673733+00'),
	(28, '2026-12-29 01:33:38.673733+00'),
	(29, '2026-12-29 01:33:38.673733+00'),
	(30, '2026-12-29 01:33:38.673733+00'),
	(31, '2026-12-29 01:33:38.673733+00'),
	(32, '2026-12-29 01:33:38.673733+00'),
	(33, '2026-12-29 01:33:38.673733+00'),
	(34, '2026-12-29 01:33:38.673733+00'),
	(35, '2026-12-29 01:33:38.673733+00'),
	(36, '2026-12-29 01:33:38.673733+00'),
	(37, '2026-12-29 01:33:38.673733+00'),
	(38, '2026-12-29 01:33:38.673733+00'),
	(39, '2026-12-29 01:33:38.673733+00'),
	(40, '2026-12-29 01:33:38.673733+00'),
	(41, '2026-12-29 01:33:38.673733+00'),
	(42, '2026-12-29 01:33:38.673733+00'),
	(43, '2026-12-29 01:33:38.673733+00'),
	(44, '2026-12-29 01:33:38.673733+00'),
	(45, '2026-12-29 01:33:38.673733+00'),
	(46, '2026-12-29 01:33:38.673733+00'),
	(47, '2026-12-29 01:33:38.673733+00'),
	(48, '2026-12-29 01:33:38.673733+00'),
	(49, '2026-12-29 01:33:38.673733+00'),
	(50, '2026-12-29 01:33:38.673733+00'),
	(51, '2026-12-29 01:33:38.673733+00'),
	(52, '2026-12-29 01:33:38.673733+00'),
	(53, '2026-12-29 01:33:38.673733+00'),
	(54, '2026-12-29 01:33:38.673733+00'),
	(55, '2026-12-29 01:33:38.673733+00'),
	(56, '2026-12-29 01:33:38.673733+00'),
	(57, '2026-12-29 01:33:38.673733+00'),
	(58, '2026-12-29 01:33:38.673733+00'),
	(59, '2026-12-29 01:33:38.673733+00'),
	(60, '2026-12-29 01:33:38.673733+00'),
	(61, '2026-12-29 01:33:38.673733+00'),
	(62, '2026-12-29 01:33:38.673733+00'),
	(63, '2026-12-29 01:33:38.673733+00'),
	(64, '2026-12-29 01:33:38.673733+00'),
	(65, '2026-12-29 01:33:38.673733+00'),
	(66, '2026-12-29 01:33:38.673733+00'),
	(67, '2026-12-29 01:33:38.673733+00'),
	(68, '2026-12-29 01:33:38.673733+00'),
	(69, '2026-12-29 01:33:38.673733+00'),
	(70, '2026-12-29 01:33:38.673733+00'),
	(71, '2026-12-29 01:33:38.673733+00'),
	(72, '2026-12-29 01:33:38.673733+00'),
	(73, '2026-12-29 01:33:38.673733+00'),
	(74, '2026-12-29 01:33:38.673733+00'),
	(75, '2026-12-29 01:33:38.673733+00'),
	(76, '2026-12-29 01:33:38.673733+00'),
	(77, '2026-12-29 01:33:38.673733+00'),
	(78, '2026-12-29 01:33:38.673733+00'),
	(79, '2026-12-29 01:33:38.673733+00'),
	(80, '2026-12-29 01:33:38.673733+00'),
	(81, '2026-12-29 01:33:38.673733+00'),
	(82, '2026-12-29 01:33:38.673733+00'),
	(83, '2026-12-29 01:33:38.673733+00'),
	(84, '2026-12-29 01:33:38.673733+00'),
	(85, '2026-12-29 01:33:38.673733+00'),
	(86, '2026-12-29 01:33:38.673733+00'),
	(87, '2026-12-29 01:33:38.673733+00'),
	(88, '2026-12-29 01:33:38.673733+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(13, 1, 70070, '{"attendance":[{"id":106,"isEntitled":true,"name":"Member 106","stays":[{"came":"2026-12-29T02:33:39+01:00","via":null,"went":null}]},{"id":107,"isEntitled":true,"name":"Member 107","stays":[{"came":"2026-12-29T02:33:39+01:00","via":null,"went":null}]},{"id":108,"isEntitled":true,"name":"Member 108","stays":[{"came":"2026-12-29T02:33:39+01:00","via":null,"went":null}]},{"id":109,"isEntitled":true,"name":"Member 109","stays":[{"came":"2026-12-29T02:33:39+01:00","via":null,"went":null}]},{"id":110,"isEntitled":true,"name":"Member 110","stays":[{"came":"2026-12-29T02:33:39+01:00","via":null,"went":null}]}],"chairs":["Member 106"],"entitled":6,"finished":"2026-12-29T02:33:42+01:00","format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"other","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"planned","text":"Of last year","title":"Accounts"}],"key":"MCowBQYDK2VwAyEA-p493akRWeGyGcXL3wiBH1M93CHOFdgTPs8sLCzpsRU","mandates":[{"ended":null,"given":"2026-12-29T02:33:39+01:00","holder":"Member 107","note":"By letter","principal":"Member 111","source":"chair"}],"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-29T02:33:39+01:00","timezone":"Europe/Paris"},"officers":[{"name":"Member 107","role":"secretary"}],"offices":[{"from":"2026-12-29T02:33:39+01:00","name":"Member 107","role":"secretary","to":null}],"opened":"2026-12-29T02:33:39+01:00","opening":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":106,"name":"Member 106"},"closes":"2026-12-29T02:38:39+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":1,"of":5,"tally":[4,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-29T02:33:40+01:00","ending":"ended","id":3,"item":null,"opened":"2026-12-29T02:33:39+01:00","present":6,"question":"Accept the accounts?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[4,1,0],"voters":5,"votes":[{"answer":0,"by":null,"id":106,"name":"Member 106"},{"answer":0,"by":null,"id":107,"name":"Member 107"},{"answer":0,"by":null,"id":108,"name":"Member 108"},{"answer":0,"by":null,"id":109,"name":"Member 109"},{"answer":1,"by":null,"id":110,"name":"Member 110"}]},{"answers":["Yes","No","Abstain"],"ballots":{"answers":["Yes","No","Abstain"],"ballots":[{"choice":0,"paper":"IRKNs-5g4E5nKgyKEZuLjJfMBUxMALnYltgujLr3HN9F4n1yT48DVuCUSg_F_YlNXwgX6K9GwobaHdKkdPofUqWJJU5VUnBo7h6d4SoxTa2ZN_k537r9ZuirNmUbGJLU-HZxTqgjCNnWCgsw_orhePw3VBclus_JolvRLzTzmd0rwYixCBAm1mP3Qvc4BMhm7kbDmrgJ3sRAfuvpI-spLU0lclHDIdDcMXQHzsteOMTuTbktOH6Wb9sLV4sjMPjECvkdEen9qyV9lnweLhWqYwbtko0XdnrBuRZYfj9waRE_cFhDkAdDYH6l9xOT17dUm5oMqFmrSMzEOYeRFkGPrw","pk":"BP8Z7RvzIp7S8QcO3RIw2luYvpNGF4isk-nVuZFMcdBugPoSIFL0jSkoAm7j7xGR3TS-tP1wfh-6izUNxl2c520","prefix":"EXh7y6QuQXNeNCs1SpNfh5gkkiij2t-r_BsSV3lVspo","signature":"cLWC_YuMOJly1sNrtq_evoVGEMMRga-q9UhGNQbMiB_LFfpfeWkx8gqa0MIku12ep9rumg2ToMnABKlO96B_ng","stamp":"xSdbHrZ8YWfqh9mEtNkyZeddd2ea77negDxsJvYIx3oxAONw6B2aLYmpyagRdTsaHOzTa2pUFkLC8Kc_3UZbBA"},{"choice":0,"paper":"TCyW5b3y-Nd9uvcVVd3ues5m21x2E87W_F5XJGAFfbemep-KLUrIOY5habd_ClCCFiGIBzuvYNlABuI60xp2c9DE8Qe9Pyf_kWKRMVu3jnL4-irwc_XD2ZV8bkAafdSUj-AIoGmaYoMlVI34keZ8BnjZr36TmiGDiMln8MB4kvV-TJCmLIZPu0hw8NvgR6d4Zq-YVcwhtM4DBBdfJpQopV5uoYMViLfpc16yJZmwWOzD_S0EVMDECkVKMPf1EJw86UwfxIhlKXJ8EpsyhwVhGBNcKv_r2d5uzdKoAS8KR6IdaswrHnqoN40iW3E-HfarUyvEaWU18RO3wgzMvbd3hw","pk":"BHp0j8flUX8oxvF5QEBO33i66pSG7jdA4mKzc51kSySCpj6J8JexFjcUrnvaye3Kna4SOlb6stBc4R9JBOuFBA4","prefix":"xHbvZm54M-GYx-yH1UqxnX7doZ4Pgh1P9WwAaWkVOFA","signature":"pQW_coQzP9lNt-QmIgq0aaekdSNk0hFQGbOYB6snybZebRvsqizK_C4z-5ChTkziHfsR2oCe9_C0ZeLm8W09Og","stamp":"mdVvHCqSDV7a100TzhKpBxKwCzCRBcXnzjd7Htf7KvetRXeIsEHCG8mJjidK3d7F1hgWfTYoY1Xv9vG_dq4SAQ"},{"choice":0,"paper":"QET06Me4YxX5m5cumbQoR9qFpRV6cNHVJkYz9O4_Duh7Jk2xHrp00_JDp5On2o64xhbh-c8NNphV7MunvlLBXtVQ01MlcQ2Wr4fDu6Ed_t1XCe4YP4T6kx_QyOaEQ-X6_kT3Q3n7R9dj15w9b1G32DH1IRDWI93WBb5nnQO3thOuj0AvggjRGkHKqLrNdGChidtM3aYfSaop_C3A6oolzDKWTVfcawLmwSsPwHZ8Yz-SaLN_-wxEbIR3MVIGCAxSdDMIaEJUcjpne6UIRXiyQN_q6tXcjcvyrWj-23xKZAcAbNLHq4fl-jMipRAo7V5rckPN0SzdQTgt_K4lT8cwNA","pk":"BMtzVZtmWl_4XIlSysM9KG5oPBM6deGPs45904h_kY0OOyqNaX7jGXaAwYea-RPFzCYKIygtm7yM1cy4wFBbOdo","prefix":"S_HwqTtlq17_Wch2TovUVkUpA1Q8Ed7KDZKTYMip8pU","signature":"Pq1vdn0QjfGSFtt3fL9vnZR27r6Dx34yTWpVQpyjhZWdetrez7XY4HmLyiIB7kRaNzAsdGXUu4uZoP2TMkFxmw","stamp":"vgKWQO0Qhh0EmJ3Dlag0zaLIbT53fvoDILuVAgt-z9SiVI62eTQmGnziGEhp6HsZOkjV9pBNMHjIgOpWMinsDw"},{"choice":1,"paper":"iVCI47q7iZGvhsndnv4h2a6IfqnApW1L9ny6L-1gXDvpNwSGiVvrSuc0t14wB75AlMd-XDHN3MgA8nWwoQAjtPDmIt7D8GKfl-o2FsEM4Cro7-cFiCUzAyZJ1nGg0OmBiUO5OIAWDR198VyYDty789kJYufrTPM1QQ6sAhGOGnq7PgeHKNYDULfzbfNI-BxaOvhIvOs0QXKioC6C7SCA0tUYspuDZxqDDCtqrL2soM1BkVL9negdIwmZXhvKGBABMSbiucg7d39UQhsRWo38zQraLLST_ezSn1_QOUT9co75kB5zefHLuKHx6OYQ4d5Pk0r4bit5msfKqYjJ6ryRGA","pk":"BCU2IILHXIW8b6yOfShFGzsQ6ojpcXNiWIMLZ9PAq-oRABU6KLBm3fPu_ZrW2d6OGiXLW1FYdWQiGSnFx0m-Zq8","prefix":"7Y1TGkYubQ_wBVp4x52uMrENZMCLyckJulqG7UGUvZM","signature":"N6Rm_iXJNsTL6fheZjyBA6ryp-4ZiSPXVQmh6OVc18WwqMUihTxjwRcsA7Uik4Nvbb9Ekn69LNcJnhdV9JbIuw","stamp":"gAKvwvEAmkl9fQh_vx4OkTfZ_Rh0xOuZ_gSbxYt-irpSc0slY42r-NArEpxc4_PBXFFPhjm6zHxWLoHaSV8WCQ"},{"choice":1,"paper":"Iefcm9UvYr-3xXdf3QvYuaK7j0dyO4pGPNyr8LVgTD8L1MxIzDdT-jJz6Zy6iqgD5p_69DTPZeXVoPQOfGytTtPu_LcnfNAFcQ6OsVmQGpCgBoOdIEPzTw-_DyAo4Eo3oNRtF-kmshMM0Ej2Srs8ZNRgud74uhObwyt8djNQEEm7pf9wgrv_YY3mLmL_nglVJYIycpu2s8TcgjL-0WyjpRtBgCACPQXWvEj-oYWDGMP_07igJs1rjhS4Kz98hArp2eKOMXRVojSitq5IFP7gVT0ffudJq8EOvb8FOmSgn3kt56IZVbEd1kQPiWx7yG-hbHS2vb65Ihd_0D_GdEog1Q","pk":"BP8PkCRL78wsVbfBQP_FUNzW2YQTeswITDPLK5ewib2JV4i-eRorQFOynS3a6Eo2ofWz0vPbAMxuUAyumVo-ji4","prefix":"BkMs3KNmGtJ1itY85IYJBfrbznFRtcdb1dCufiOU3rE","signature":"yirHxJN3y7jZr-3u07C5SwGRu2rkvfuDkhIoNnT9ugevQxcmW62EnrP0hSd6bqN7o6Je12oXuoD4VJglhzRlvg","stamp":"-SRoGrqBrGrbJ9mobJaFDqwidms4ka_12Zo6AwSWPxr4wGW1d5J5M-l3n4Pu2cxEJtkY9MDX2IwGtiD8bQSpDw"},{"choice":null,"paper":"iJKDbmSMzvr6CI1qe2qSeklxSSKnm3N_GnH0jRqbPkOrk-8qH4FFN_Fapw7POWMMP9h1ffgqBF3RADfTiJsw5UQdMdG5DdXp3kjyWcnKQdQnKZMFsUBvRKsYIHGk4kiY8eA7B3EfJmI7RjV1_NA1-cUNZVUnbB-w4nQ7r1aUSmuKvyDRiNzbhtR2BA34xHR1sKttTvgb5pTE6Qqbhe0Y3cLeUB9CCrpRtQG4WDyAv6mhasbVAaTdnfwkAPTYiwy5nzdfoYyWb4wS0bfZ5skKaI_teoSV-CqqbVhtLYRIfghrOcxGVhGYt25Oo9tUjMaMt0n0n7wTo5ZsJBGBpEAW8A","pk":"BK0n4KRd9C-t4F9cEkdWVoV31eqqKVyn61BCRk5Xq8GF_QPqWFi0-TZ65v46chP0gazC_bD146Zw0yaoesLY8Dg","prefix":"p1b6uUiWy1g2GIxIpoTrP7nwaWnJ37XyFXEysXZLs5E","signature":"QSFr2iecz5gYNLD1roqNVV0TAbs06pcyGWyd2_c45CnXy--B_OagJWLUPYauFrm6TlOWu8fwIB2AvrvE1v4MWA","stamp":"nzLNePK4k3qhdmPRlbwWOScdsFx00ru5P7IPFz3pxgCUAqJXGApVNM52GVhbboSieCL8XE55UYNFzH1kXiv7AA"}],"blank":1,"electors":6,"format":"plenum-ballots-1","key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEApcymOiqdGJ0xV8PNPil0IOeWfBbUswW-aV0OZpKgnqy-g8LdDicO1-lPExVzSVLGcnAoDYiaRhwY0n2D2KQfEo-jqT5CKNK4MDHakrPoWspuYknn_ygBL76wsmAI5TuUw0VTnRV9Yx184Jk1r1tpoERCVeBGUGEdF4snK5x_HC4qZd1CgceKJUyjmR90Ic1sKC_ZiyuFuFcxxNFW0vBB8iry-lH4doHwsqU_9VcuNNfoV3SvY8rbErILaluNkElrVQbJkLgpmEqe8fCAOcglfZzoxj3pzRcjqfppmSV948rATia3LEdqpImdOWV4d9wI5nnFmcZszCH2SHrN6aPV0QIDAQAB","meeting":13,"papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"poll":4,"question":"Discharge the board?","stampKey":"MCowBQYDK2VwAyEAapWSDaw96m79ivoXBK0AoF9Y5ffE_NuDL_zr3Gh7esc","tally":[3,2,0]},"by":{"id":106,"name":"Member 106"},"closes":"2026-12-29T02:38:40+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"secret","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":1,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-29T02:33:42+01:00","ending":"voted","id":4,"item":null,"opened":"2026-12-29T02:33:40+01:00","present":6,"question":"Discharge the board?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":6,"votes":null}],"previous":null,"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"6cab20b3e897088a6babdb65ee4ffe8481fd5d44f5b0488248301f880adf9369","isChanged":false,"line":70028},{"hash":"aeffa92433a108dc0b49871733bd5487e0e476ff9e61b1ce8238dc6e40d1b553","isChanged":false,"line":70029},{"hash":"d0eff178a2fa3fe146b2a6292a4b270d7b46c8844f5c8a2ce386a690e0c615d4","isChanged":false,"line":70051},{"hash":"d3fddb26e3c443957e23881d9813e10df44546645d4fb94db9e72b78c258d886","isChanged":false,"line":70068},{"hash":"8096500024800c15b11237c8e0321f2901f0e568123e48ad6914e38dfe364096","isChanged":false,"line":70070}],"version":1}', 'MCowBQYDK2VwAyEA-p493akRWeGyGcXL3wiBH1M93CHOFdgTPs8sLCzpsRU', '-VxfdxNyqeA36hVfue7kVUP-eXwSQr8rQLlzzaRsr-1zwxBxHFHz9IVpheAZmJWlyKP8FS-JUPKSCWaaxvMaDw', '2026-12-29 01:33:42.809845+00', false);


--
-- Data for Name: minutes_note; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes_note OVERRIDING SYSTEM VALUE VALUES
	(1, 13, 1, 'approval', 106, 'Member 106', '', 'MCowBQYDK2VwAyEA-p493akRWeGyGcXL3wiBH1M93CHOFdgTPs8sLCzpsRU', '8igVOzU1GLCdabuAE6qO8yhclSHGkjwfJSn4eoxs0ah-VC-426VFo9D66qeLvc13iuk8b6bfZVWmbGLHcmF4AA', '2026-12-29T02:33:42+01:00', NULL);


--
-- Data for Name: minutes_pass; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: node; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: notice; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: office; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.office VALUES
	(13, 107, 'Member 107', 'secretary', 106, '2026-12-29 01:33:39.849619+00', NULL, NULL);


--
-- Data for Name: offsite; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: organiser; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: organiser_link; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: organiser_session; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: paper; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.paper VALUES
	(4, 106, 106, '\x536f49be37c69641d93aab23de60288dfa9649776df671c1ba3044c0af1f127b8720f679953931852a8d1be80afc54951eccf6bf0cb2506f452be788c30867163e5ec5caf12fa0fb59748321d8a5a008599cd7aa967ba31eb586fa4687780e3a2d391b3fbc3a06b73d946076271d2291e736c3b938c5996d9ae822fdfa72e617173aee7dcea3bfd6407d5724ae7b71b50cf12d3c691d3b41e2a6c31d58219eed43e7c3b64392cc1570a3864d9fa77704ef176baed4b830cb6f8313f2c1afa0434ced14d363def02054e6cdc75ea0bd45c48f66fe52a106de9e8e12f0e80549c661c351809f08cd4b4f22f33c1fd57038e2182ba161111da7b31449d36ef8c54d', '\x06162ac74e74fe99e707574207c56cae8ee702b1b6c9019d7c2c96ba571a964071a7de44927bceac63aae024d3fff30bcd055adce8094ae0745aeb0ab258a6db0d5a3323d5e848badb2cc3fcbdb89dbca2a961dfdd3ae23b79acac9b8e18f03a380a6ff4abc5d05efac34f9f11b5e385dad34a2f9e12cc7526035be40a8c48e1984a76d1d81498ea802754ff33a52e5f2e9c7746fa15bab73062120f6636646c7a0676a0a9ceb16d88692947c70fb9d244c4b476386d05a95a5c021501f89c18128385286ed574310ddac8f70b81ffb848e2e6b0fa896a72d8ad2ac5b24abc27a8aa893c796616ad82ef70f53138918db12fc520e67eeabaa2787088be468a3e', NULL),
	(4, 107, 107, '\x380254ec8862f2cb3c4f7b94deb7905c9079ec4be501f2562ea01bef6c549ed012bf3602c57977c8c7c9193833bc4a5fbc2bfe06b435240611941da8d0b704c8f531d647bfc89707fe696a288cd30ab6048808b6f2e86d3350f62271a0c5338ff9567c2464320f225527895e6ba2606591b788dd6a8963e745c0af4699787525e6e5c1297174d9919df8dcfaa76dd85e10da4c1a8ee4081f3e0c568f517770b414a71bd5f54c2f500bc7d5bca19e9de6769eeb188625f5c9ea1aae27e72d24b31220f0a7cf145dfbc29521e9e04e6df5cf989c6ce5833587492bb36e5af822fe54aff434ee251de548066d32442e0c6c96b91bbc40d9f9678386c1f99c514c8c', '\x087159dc284e30f62cc433142d77b4d2ee101bede2bd2c728ade04f4c4094f146b7d05381bd81cfb64aa241e2c45c353987a6eae0022b712acc8408f4765f0d0d3c027bcd4a5edf8933cf2c03098e8a103bb130a90f8732e6736ed1f8268508a4c79f90ac7f3b2c74835d3346a2e64231d4987da4b5159f8291f2a056273c87d4868a6b5eec82ca3c9902f0d946654b5ef43245690d04fef6e79f63b0a257fe5660f997cb9eb17fef044d948c79de16afdac0d4ae1088b01e3e955fa9536bb3a285dbbe33fd0d3ab6d0a86f5742460e782a3d0bc8b4cb62eb44e8edfb2b002b3332789007c3b7416f65976c536617f4150afacf5bdfb49522c3a785d39e0b385', NULL),
	(4, 108, 108, '\x9bead5b4883fd89a085cee6c64977840f01ae54187e85edb0b0d870f99131361cdbdcee7822a637a1b1be9115e2985d5f8c8c265ad55a2a3ba40080c9abea2c53ba1d6b6549d316aae4b90e92292defe0f3500958441f516e0cf69db4da338f154d0830319d28fc854f66681526db73c83fffc7302470ffc994393f4e008a0220135837ad99836921d61148ce40563f7dc35d1281f0f39477dec0ed6576ecfb5d84fca5fab8a4bcc7cb541d733cb56a14576d55aa9b65fd71be224281bb0de55949efb7856fe06113b6f52a5d68293f2610b484e528a0d5ac2de02e8199be0d07bb07b5dda44875edc9d9a5547cf02415728e529003bd8c47c26a07a113481b6', '\x99c22263983a159080ef612ab8f30faeb983ab0c8894e9aedb84d8418c2bad788c12b0a9fd6902479e077c2bb5b03992accbce8b6ee669a7aae336b90bd9f15fdf1d72b7c4c322cb145026f1e53a2f732f7d6468ece820b453b9207bb3a741b2a5855cff4707b4ac46008be8e8df57ad3f5c6e48358a94efa2dcc39fd85f324fe62c3708ce02a8bef6698af33e8f73a96f7f91b7477d0f8d186da5cf65bac06d77df819966bcd213aa806951fec0bd75645aceb76983d694cdab28f07ed487881e444d768cc631707a9e35c1cd6112ef50c924df1dffd38599db4928ce047800ae8a016646c3b25e7a07aad9007b7e25a505cf3dee2040cc8322f996e0f2a7f1', NULL),
	(4, 109, 109, '\x5d3c384505bd6f6475a29664ba6f906b7cac96ba0d3adef705931d006490231765019ff21b06ca4a65e7f63850fd8f1b9426e6dcb9e76ef73c438592e4409343caee38e9d016c4af15edb6ff35197f3f45caa49eab6bb28e6cd6608d2951a525e3ee3e430272d34768050bf4bc688de1a46b936402fef9f55e50bd38297dbd993b6efabaeee5d78462f03e1be2173d691b499e10c7eaef236ce8192963647a19b633ad9bfe5044bcbb02f879812a30944785ef132cec7c2ca88ccfd10a13e2cb0a459083859a9dfac486aa6351edaa267ba0f10f5b4ca64e46780bf6b066950ce79b962fce98ac53159a5d4a8907c83b8b7f23d62abbd33c459de87b595b487d', '\x10264df5c49f214ddf24ee46c23aa96f7f66f7559babfd76fca6b5485bdab6c3198290bd2cf42907a197019b6282643ad03c4f6aab2d5e0d965df68a4d3ea745fe25449fe6503afea59f91a232bac22057750c43aa570d62fce415a8118b43f78de3672df2ce66cebc7b93b939e1e779b1807445471c519229ae85993de9775cc5c9579820ed2faa120aa7a86103ebbed7892dfc6abc2be8cc35c05194f2f20acbe6b3fc04ac012e64c261a2b1ce612b1f58d687cc665ff497606b531db653d9dce0e96eb94f5cf4bed002c972d0a9356f955d0f3195e3f06d30da689bc4a79b070124f736e33c290ea4766465f7b3e453625042922056582dfecad4c00d8b3d', NULL),
	(4, 110, 110, '\x5f265a94355a485b1be0814949019a16bca99c93dc16627e00347d2c346eca444bbe4d5d7cf72d4eab670fdbab7580e3c33b20a5dd1f5ec24ee98e2d36a2a842075f2dbc0d8c57f21b40b0e400c3912896b327bdfd49c9b739c072de867a71363df9730621ca5529b07b04f7150bb55a4823d271cec9eed48f6c2092a31127e31dfdc562946b29a85d1a87b7fae2a85a3e288855de7d3e8e3252d36e8cd78855decbfa7fb523edfc21b39072e613c4a3f4ceba144fdf4d7f9a6d04fc7236a3e1e5d3c08ede6ba0fd2dd3c6f7a676520989cdc7efa05555be9c44121208d12ae83ac8558135000efc0a97f10075437e565945289633f3773f692262ef3a00c2ac', '\x57dd152d7b8edf21d604dd9de3103d40bedd94e21e0bef580f556ee34f24b1ff02939a6df49b8ceba45673174c683c8d0312ba1407bec90c466bf12df3fdde861c0edc0f20551b757183262be1a592b3c885fe9d63fbdda783869a1440776f0ebb501f9f596eea94bde5d082d390972e3e71b665337d01af67025d2be3a0ad7aff73f8c39e6f3812b4f2b60f69cf7b45537602228710d6536675415da8d0f9fc1024f409101d4d5f6e949c4ad91455b1be38fac81eeadf5d1e1aa23be7140d50f705db1410d16ef3f90957bb32675cb03317f8dc4abad4ee8684e8c8023ea7289a89acb70b5e948ede770589c90744ed73023c957d10b8a00379fa4c01b23367', NULL),
	(4, 111, 107, '\x3f554371c7bab67dd4103dd82383086309c1cf17ecbfc263ce428443411d60f1e20985a8dcbe3d42d4c68f3c125a4eefb736bf8ac6b19063af0dae442ddd691cbe4879e722f21b4f32720883a75c040d2b0bd0aab10d3a8df05757d75074eb67f8f291aa1a9cacaab6ab19b89b3a9ccf660ea38485c3866fab5d04915420128a2e6c528d6472201172e59b7fa3010a967be87233a1f97632facea354b549a9672be4169761d0f0617ab5d501df59efc1d5231e85a44650760661d6455a3d0eacc1baa8f38eb5f68c7e861bbc09937aff1fd71418e246fbb02ab9939a114b7ef4fa0870c8ff977af0fb82719977a7d4efbcb095bb2ecd0d696ca5bc7d22a38f68', '\x4238591fa5679cdea77229c2ea80c5de7415eaa1a885dea3c24180b22eec0c3fdf801f0b68e76a3afd29bfe3ca066a657794c69c2ed252dd1e8df20053911a453499d0833763eeba33d07f5767d3042f1e140f4192618ced08c029e8e1a6cdd6202f131a757edcade7e8a8f9ff79e9535b9e55c702a9ea91833ad07f84e87e0ac49dfd1ce1d02d1af0d0483bbe19ff8ae27b3b1db67405d9cac584ad6f7d1f0e7add0b00a1a35d1079179ab86bc205fa2970570fb8a3d806d7e3da16763d73c27951d2157df9646d972c5c6c09c6f917df846b20caf9c05b1d92cfd10ead27cbaf46666639318f8c989f0e8c4c9a8654d484e80a2838804a54b4e35cf2f8496e', NULL),
	(5, 112, 112, '\xa8df6359a499492d5f24640dd4ce8e7d375a3489b0492a4c0c1bacece436a2ab02e50d46beb08a73d96493bcb356691d61f5218f6f18d0dc67c7c8dd5947a9e0ac5d68619ad27e6f511dac44e4514fa09f2060b75113b3b6c4bc17f6bf253696d29490bae5c0b0e5204623e71d8580ab6d55b9fa8b3fb47f4eb683390f501196910f2316d6b3671f316f33680a45082f18135c0f4822bbcc559bed69d2dd8e8c6fcc4dce226f5a2a8065cd1c41fb6bbb1b694e53adde64d0b0c2342ee32277220ac654f2d07d6e3dc4ddf4c11234c161353ed06ebee1037e182fcbcee57cacbd99fcd0f6fcda0891d9f203c41bdea1a0482cb0cd9681baf35f148b0da1d98e4a', '\x1880610572cdcef3d9f4dba268cb87b3de4dfdc4fdb09027eb032d995d02f1cb1f5900bcf039706a2701cad3782b75aeb493c7ea181968a6b436a875b1bd40dfb3040c51cf60e79c06bc09b5c391ab6c4537acd7c99d309861d1a470e3ee3ad09cf45205a8e2b113f933ce0bbd46a93c972a198331b5ffdba019d9e5297a135e87193784eb500f69efafb458b82941d3b52c343403bbc022416cba9cb1344a314bbaa4a99bdedca69b5664fe3f6880114b25d719a0d3fa1fa1445f3d920fa1ab63c1c1d4d7f53bd4bd33401e1a8687df71c18debd83dc30ad6e4a46a372de3303f11c0378c04498fa52348d03c14cb53b22958fdd143f3d5d28f92f5ecd81191', NULL),
	(5, 113, 113, '\x1b228eacb87acdcf06eb88dc73acf6b9e3a74f87554a7d8f5375f815d190cc1143371c30a04697ac23e42bfa9f664f2895053430549642137def56471e312fa7fd09e7d727c6c41913a7b6beaa5a193b94f7fd5cfa0b076ac16e795c435154958c9327bc89d19a36c4a8547081b5571614d70ba0f33f0dc36ed29cb09895a2b860ccf3a2b13b5b8b0a18b541653ccbd9d4eb3939fec77e0893273200e29024688ba50363521128f9d73032f1f59ad239f64724174a5fde53a8eee9af0dd723a15e0a3c3a8c4b5fe59b1c57504ec69df76a31999105dc0168bdbe5887746ec773b3d0a8af95adaa541aa8c31688453d5d83642fa2f2e8770af20a2edcf73ce71a', '\xa7f0f11b172aa3330d837b23a4e98af8c881263210ef492cac1fa61e932235dc3815532ee2da1d288a663d8853a013a3bf786f06711a703fac26fc19b2e9bdb6477f71ecbbec51228b29f251a4ae79ea220fe22c00ce4f3153e759507625d8fb7599d37c6057efc4a130b365de09e494c082b2c7ec453fe8e592d7b1128f6706a6c26f61627559edb5398235d500317ced8a380c8017d1f965ddab670ec27255d4b3de0de07b748cb0abdfb8948597974d5102bd753e379adaea26a16a67b4f42b40b7da5f5f1382b7799f9118e09ab59119656cc97965dde55bbc630a11cae508f205410326384914a0f9107f79d2b4aa5ff15d65c36ca0e1ede032924b58e7', NULL),
	(5, 114, 114, '\x7a75887b18b1e5cfec1f2661a66129d55d1ac5dd31c5672b1a253738590503f08e2652868258dcc8398986bddb26dd18932f774a821ea67f76b8df5dc29ed2b04ce026ee30caef24cf9edda3021138b695de5c0aee52885b0a456f00f0c3d73123c9bf1c5c8ec97a6b579dd0ff0b8f4792b46563a7e24deeae7700e4dd8224e22b53a962d4eaf4a9a0da03aaf50461dc65fb7344eeaedf6f60f86f9fa24395b5ada4b4c24178d3997cb635b1698fc696af80c5c00e82ac74dbdedaadcb06993826b33a92ee38f4cc16047cfb451da6e44e5cea00e24e80cba2a686d13bcc912f57bdcda8e8a1cf2ac8f458cad06bda1a77c48c0fd7b6a17ce383bb62571029b8', '\xac61bdb0a461ac5ee2c5d3c55c51258d957ff3fb89990413637a521e916511710891087278fcf08f19e1265350c81e1614406a85b7da4179987557c6df61809c09a371f4f993a2c8e3d6d73e23b295be39b0e0d4811bf90025bb0a488559bce02618779a2ed25dca57f4823e902865c0bef8c5da41c55dc0fa46c9b1cc9aceae3e2cd0231ec92c43ee5963a061b9376af0f815039c0f0a93ece3de486871f0d1c12a30c55909b49e0ffd33785e1422dba2c0b28d05d9fdfa87f3335942d6015aa24cf9571cc7c0805de8634d7529d79154b30dab18f3fed8b7932ecb4bd7606573008a8290082d5d2a30cb692ab061ef463906e66894860bb5c544774779a6df', NULL),
	(5, 115, 115, '\x263448fad6a9fb6efcac9d6473246f4558b4e1b858acd74070776eaf41cd1b740955a7be2e6dc48e77adf6bbb64fd858c4f713ea49ddff89d485cada147ef5b4b5a29ec0ab58d34abef7b936bbc15064da7170b7632407a3c44f0981631a35dd0a1ff901daad429dff17d7f2ba8e7d7580839f381663b2d34a7ca4a14823a1aeebfe7f292e7af2d8f8670de48ec9a2da7570553900e9e0184e7864831de71b4e411e023d866c55b1f91669285486ca3d3f90fe62c25785a2d21857b7e2c686e61de5da7861e9622d360587ec01ce79669d92b3243b611f8fdb73ad85ebc3b1c1dc090a4cad6bbe04c5339ee62db0ca11c83c69c2a50adab31c9cc10de3b83649', '\x5b9964acffd7a865574b29867e6c285c2f358f8c11a48c0cb7ec0001e56081960e84b6589f0af6c91e57dc6deb53f53fea6808a427bb898d642ce55c30332995be68b7ddb2ac57d1a8b379f1c8d8be9764f1aa537c6367083f222614b38d06baaaae691af391f2f9caa21d426de1b55d76fd6ff2db5da4a1a1fff737642393d530b355806cc0792cfdac1c074e99cad20929e385c2d50ee4b6b0e5cc1adb8202389c3d5db52893e2ca9804c4d3a2b1538f3b732484ec79a277e762e5a8b58ffe6bec30dfe1041a59b1ca1ec5d58d09f1e2128c9f960a746a81546e902f9c62eb812eed2846964316a45b73d40e9da8ed11c812956335270f8f54c5b6e2af8b81', NULL),
	(5, 116, 116, '\x9f79f919ec8b0c4d02396ed980c0934a4cc82d1a837fc61c0704a553112c4fc7e696fc85d89f779e1d5a3dc010400d220be6a9b64875af9818470e6c442784a12110f4ae6561f9f9e7618e32cd039dd4dcc9d5d6118fc65a9902f3cfd75807a0a8f5fb8bae60f52cead32c4d2814103bb10e48d04fb6ae86476462c647743d4a29694aa5da6f39cf2a936330fc1fb94ff5c5f9a50b4035fbc45d7caef1e51c628ee075999ac183cb57da1068b7409eabb1e3df42e403b87fcba90540983d54d77fd309bcef6cd5c3a19ac1126217cafa71a6391d5b3d509047a32aeb4588e94c5b3d326b03069fa3b4849b3d7fa6c14b183f0012e397bc090ae88cad94350960', '\x1a60f11873b498d9781d11b0efdd3bc81bab1a0672f2512dc99b77cf11c44b3caf2503c22b1a0b83edf27d49989f47b81ac0a0e42b6bf7542986a7c92ce2f2b557d9a0d4957eb04c79e485de2c6bbd545ba15393d740101f43aa4e5b726c5925ed64ae88ecb2739e8579c8bacd99441dc6650e47382af5ce16456ba70f93c8188696462013c6478c85bc8e47d46ef34a80806d89db75d0cad25b5fc04717dd0ded2deb48180ada0c3c5f7fe9958a88bc5e05bcdd9e5d2750239857623c98a091bdf5f7bd8ab204dd6463bbcd6efa3fd0400b67fab0e71fa60ca2467bfb2b291a4f6e2a5a6d3b4d25156604b0db2c7678a74633ca892b189a440a54677fa4a346', NULL),
	(5, 117, 113, '\x6f8b550495b8e935481cdcd7a43e7489a1c3a29036daf89baf36cd9d6428238337511a32b2251e97adcaa8d5e51d8ab88e16f5000dcf6571657c74b416a1408a3fe355effa902fe2f6bc434fb0057b1a52c9b9892e8fef6f8ce311ccfaca565f3d57eae21866b344ecd654ba2280178c45c3b8ea8db26329913be099d5a13b3f82146ba9baa8a6aec3e961aca6d53d98439edb41cbd5ee95333ecfe51c60e6db931e0674d6fa99f451b9137cc53e15af47e66dc146057e1b9c82b4d74dd60352024f5eb3205d4a8fae221ee0bf0225de6c2e19b6f767aa6b9bb697517ba3a1f495fd6a1daa4e6eac5155b332fe35408faa0fed5c51420ce99f4de5c21a3f8550', '\x0efffc4ce4b7db6512aff42e47d8bef058bbec39a633922ef2590e41709e7b0e7d79ce81fe8fcd9261538465a109771de19963ac143e380e36ba89a25a22a75541242099c5d2c8580a67682152bdae610181a241b13c95cd288c4c4382414d3ddd95d761fbb3bf82f2fc26735f3bf3e27f9462f91023f8fbb49cb93ce15287286f0e27c881650524a8c882be126f29c043c3b0f5ebf5b97677690b5f570b2e21158abe9aaacae017b376a233df75a83be1fe9d70f4975a825a4b794c7fad70cbcf93d9d9ebb4c9dafdfd5bb48b23326d2e5f1055f1b611b0305825b25c94bd36f824b198e2d0937732442a9931079e9f7c01aef2cf2f43a3ea54245bdf5da202', NULL);


--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 11, 'Tea, or “café”?', '{Tea,Café}', 101, '2026-12-29 01:33:39.233131+00', '2026-12-29 01:38:39.233131+00', '2026-12-29 01:33:39.254747+00', 'voted', 2, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 12, 'Tea, or “café”?', '{Tea,Café}', 103, '2026-12-29 01:33:39.420093+00', '2026-12-29 01:38:39.420093+00', NULL, NULL, NULL, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 13, 'Accept the accounts?', '{Yes,No,Abstain}', 106, '2026-12-29 01:33:39.913052+00', '2026-12-29 01:38:39.913052+00', '2026-12-29 01:33:40.018441+00', 'ended', 6, 1, 'motion', 'named', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 1, "of": 5, "yes": 4, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 1, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 1, "tiebreak": null}', NULL, NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 13, 'Discharge the board?', '{Yes,No,Abstain}', 106, '2026-12-29 01:33:40.359251+00', '2026-12-29 01:38:40.526183+00', '2026-12-29 01:33:42.611056+00', 'voted', 6, 2, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 1, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 0, "tiebreak": null}', '2026-12-29 01:33:40.526183+00', NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 14, 'Discharge the board?', '{Yes,No,Abstain}', 112, '2026-12-29 01:33:43.205021+00', '2026-12-29 01:38:43.336327+00', NULL, NULL, NULL, 1, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', NULL, '2026-12-29 01:33:43.336327+00', NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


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
-- Data for Name: reading_pass; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: reminded; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: request; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.request VALUES
	(13, 1, 107, NULL, 'speak', 'On the accounts', '2026-12-29 01:33:39.862804+00', '2026-12-29 01:33:39.877835+00', NULL, '2026-12-29 01:33:39.877835+00', '2026-12-29 01:33:39.893067+00', 106);


--
-- Data for Name: restore; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: roll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.roll VALUES
	(13, 106, 'Member 106', false, NULL, NULL, 1.000000, false, false),
	(13, 107, 'Member 107', false, NULL, NULL, 1.000000, false, false),
	(13, 108, 'Member 108', false, NULL, NULL, 1.000000, false, false),
	(13, 109, 'Member 109', false, NULL, NULL, 1.000000, false, false),
	(13, 110, 'Member 110', false, NULL, NULL, 1.000000, false, false),
	(13, 111, 'Member 111', false, NULL, NULL, 1.000000, false, false),
	(14, 112, 'Member 112', false, NULL, NULL, 1.000000, false, false),
	(14, 113, 'Member 113', false, NULL, NULL, 1.000000, false, false),
	(14, 114, 'Member 114', false, NULL, NULL, 1.000000, false, false),
	(14, 115, 'Member 115', false, NULL, NULL, 1.000000, false, false),
	(14, 116, 'Member 116', false, NULL, NULL, 1.000000, false, false),
	(14, 117, 'Member 117', false, NULL, NULL, 1.000000, false, false);


--
-- Data for Name: roll_change; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: room; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: seal; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.seal VALUES
	(13, 70028, '2026-12-29 01:33:39.801665+00', '\x6cab20b3e897088a6babdb65ee4ffe8481fd5d44f5b0488248301f880adf9369', NULL),
	(13, 70029, '2026-12-29 01:33:39.801666+00', '\xaeffa92433a108dc0b49871733bd5487e0e476ff9e61b1ce8238dc6e40d1b553', NULL),
	(13, 70051, '2026-12-29 01:33:40.018447+00', '\xd0eff178a2fa3fe146b2a6292a4b270d7b46c8844f5c8a2ce386a690e0c615d4', NULL),
	(13, 70068, '2026-12-29 01:33:42.611064+00', '\xd3fddb26e3c443957e23881d9813e10df44546645d4fb94db9e72b78c258d886', NULL),
	(13, 70070, '2026-12-29 01:33:42.683597+00', '\x8096500024800c15b11237c8e0321f2901f0e568123e48ad6914e38dfe364096', NULL),
	(14, 70079, '2026-12-29 01:33:43.021845+00', '\xd3686c759d914774cd9651938c4acc3eecfb3e27ca059792cd18acf5ec6729fb', NULL),
	(14, 70080, '2026-12-29 01:33:43.021846+00', '\xf8bd11d39fe9ba9433fb5035fa6118505d2c2ab3eb462e1d62164b92dbfc7892', NULL),
	(14, 70083, '2026-12-29 01:33:43.044567+00', '\xbdda0d872121f9521fd20507c79cdfca45e4bbcf4ecc4d7204e810deefde0cee', NULL);


--
-- Data for Name: shared_minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: stay; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.stay VALUES
	(13, 106, NULL, '2026-12-29 01:33:39.757988+00', NULL),
	(13, 107, NULL, '2026-12-29 01:33:39.757988+00', NULL),
	(13, 108, NULL, '2026-12-29 01:33:39.757988+00', NULL),
	(13, 109, NULL, '2026-12-29 01:33:39.757988+00', NULL),
	(13, 110, NULL, '2026-12-29 01:33:39.757988+00', NULL),
	(14, 112, NULL, '2026-12-29 01:33:42.99157+00', NULL),
	(14, 113, NULL, '2026-12-29 01:33:42.99157+00', NULL),
	(14, 114, NULL, '2026-12-29 01:33:42.99157+00', NULL),
	(14, 115, NULL, '2026-12-29 01:33:42.99157+00', NULL),
	(14, 116, NULL, '2026-12-29 01:33:42.99157+00', NULL);


--
-- Data for Name: suspended_key; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: teller_key; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: urn; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.urn VALUES
	(5, '\x593197ec8e43a833d921e9437f15c10064c10dbf8d6282557e50a2b14f167385', '\x7b22706b223a22424274597652677a5a514f335735436d51764931375f4950456875653168712d5335594835484b6e44615078456b6854626c6b36534764626b5f4b7055534b4236474b7345365064594a6f516547614c58386474414c45222c22707265666978223a224a694c58746c75315849503137734f5755556b374b355438663631486a724439445f4e62467351656a5973222c227061706572223a22504956344668615369677649774c5646385646657654424c513146726248507a614131514f684e66486b7062485a7856694e7643554e616c4539654b35436a6d364a444f4a6432415a556645687054316752733458336f5a586a4c6e3641344c647677616d6d334b6c743270564a34325f53582d39547533535f6b484859676566687676555f55436a367867567274776f70385a372d2d766e4841336c6d48617551594e6534436b6934705f554438426f43556161636139466865754777786a536772555169505a4a354a546a2d545a48306a622d313153725a633733374b4a703364336c33534b6855736a71423852795a5269753362346e5065565f464b755f6a73547559744b766138676f4f5951554950734b513777766a2d7578595a454337794934746c79752d365258716846674350525f4d50325649375a3866554d705545634f466542596241757a43744e41556a354551222c2263686f696365223a302c227369676e6174757265223a225869583647724852746c4e6c4335714b7557756e47373661464c654c31473757544c5157567a6b6572755f6c4a686347775461684d6f376e6e33424b7870654754326e447458664c777372614841673231344c765677227d'),
	(5, '\xa13eee2cdb399402be5d580c0403df2244e4fd85992d24bc4247f013d80eb24a', '\x7b22706b223a22424371574f7756325031546d396638756331534f32443758487456416268555a39366a755a2d462d514e6c617174566f65797a59776247484d554254594f354a6530546564323331744863527561427443416e52376c51222c22707265666978223a22655f7a6a4257324f386f6e6a42424762596233626c32384f71326d7351694953707641437461714344476b222c227061706572223a22524e61374b3574376e756432684174304c694674354b6162417937793636783758782d364348555965724a6b4b78636d354855677646717168485a4d782d4c52514a5058527837796a48446433586857764b325f66506c7361754969427a6d6955543737634a674e566b786d505136774759773557455532423967494f6556366a686163436c4233674f6e43334b536d646575773473774d3836784231513663684b3955394a5362344b5336413747445150324a75544962464461514f48566f345077415a3654575155312d4d35366d6e566f495a473973787166586e464b646354454d323457383257675376424b6c36476642376b71467a41736d6654776c31564a616468535a70774e5932716c6d4552784d706e79325451784d476a634e4e57305a5f64706347346778593572685a4e674a4e4675547572754d6e4b6436574842456e476f624d30564f755a2d42437757414351222c2263686f696365223a312c227369676e6174757265223a2230344c48636558436f4b3644574b68613241536f78485046706271506679495f566942356438563371673647687273465565576c54617063383169774d6d39533078476e48505355614558326e664941425943434241227d');


--
-- Data for Name: vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.vote VALUES
	(1, 101, 1, '2026-12-29 01:33:39.244604+00', NULL, NULL),
	(1, 102, 1, '2026-12-29 01:33:39.249987+00', NULL, NULL),
	(2, 103, 0, '2026-12-29 01:33:39.43563+00', NULL, NULL),
	(3, 106, 0, '2026-12-29 01:33:39.92404+00', NULL, NULL),
	(3, 107, 0, '2026-12-29 01:33:39.93815+00', NULL, NULL),
	(3, 108, 0, '2026-12-29 01:33:39.953726+00', NULL, NULL),
	(3, 109, 0, '2026-12-29 01:33:39.970687+00', NULL, NULL),
	(3, 110, 1, '2026-12-29 01:33:40.000267+00', NULL, NULL);


--
-- Data for Name: weight; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: wording; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: written_vote; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: auth_user; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.auth_user VALUES
	(101, 'member-1c0b059f-1', '', '', '', false),
	(102, 'member-1c0b059f-2', '', '', '', false),
	(103, 'member-4bdf4b99-1', '', '', '', false),
	(104, 'member-4bdf4b99-2', '', '', '', false),
	(105, 'member-4bdf4b99-3', '', '', '', false),
	(106, 'member-3656168c-1', '', '', '', false),
	(107, 'member-3656168c-2', '', '', '', false),
	(108, 'member-3656168c-3', '', '', '', false),
	(109, 'member-3656168c-4', '', '', '', false),
	(110, 'member-3656168c-5', '', '', '', false),
	(111, 'member-3656168c-6', '', '', '', false),
	(112, 'member-01612357-1', '', '', '', false),
	(113, 'member-01612357-2', '', '', '', false),
	(114, 'member-01612357-3', '', '', '', false),
	(115, 'member-01612357-4', '', '', '', false),
	(116, 'member-01612357-5', '', '', '', false),
	(117, 'member-01612357-6', '', '', '', false);


--
-- Data for Name: country; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.country VALUES
	('SE', 'Sweden');


--
-- Data for Name: membership_meeting; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meeting VALUES
	(11, 'Meeting', '2026-12-29 01:33:39.105+00', true, 1, 2, ''),
	(12, 'Meeting', '2026-12-29 01:33:39.323+00', true, 1, 1, ''),
	(13, 'Meeting', '2026-12-29 01:33:39.657+00', false, 1, 2, ''),
	(14, 'Meeting', '2026-12-29 01:33:42.889+00', false, 1, 1, '');


--
-- Data for Name: membership_meeting_meetingadmins; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meeting_meetingadmins VALUES
	(1, 11, 101),
	(2, 12, 103),
	(3, 13, 106),
	(4, 14, 112);


--
-- Data for Name: membership_meeting_members; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meeting_members VALUES
	(1, 13, 106),
	(2, 13, 107),
	(3, 13, 108),
	(4, 13, 109),
	(5, 13, 110),
	(6, 13, 111),
	(7, 14, 112),
	(8, 14, 113),
	(9, 14, 114),
	(10, 14, 115),
	(11, 14, 116),
	(12, 14, 117);


--
-- Data for Name: membership_meetingmessagelog; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meetingmessagelog VALUES
	(70001, '2026-12-29 01:33:39.155462+00', 'Member Member 101 joined the meeting', 11, NULL),
	(70002, '2026-12-29 01:33:39.206917+00', 'Member Member 102 joined the meeting', 11, NULL),
	(70003, '2026-12-29 01:33:39.215006+00', 'This meeting is now open', 11, NULL),
	(70004, '2026-12-29 01:33:39.215007+00', 'Anything sent from now on will be part of the permanent record', 11, NULL),
	(70005, '2026-12-29 01:33:39.229189+00', 'Grüße, 你好
=1+1', 11, 101),
	(70006, '2026-12-29 01:33:39.233131+00', 'A new poll has been posted for Tea, or “café”?', 11, NULL),
	(70007, '2026-12-29 01:33:39.239141+00', 'Grüße, 你好
=1+1', 11, 102),
	(70008, '2026-12-29 01:33:39.244604+00', 'Member 101 voted Café', 11, NULL),
	(70009, '2026-12-29 01:33:39.249987+00', 'Member 102 voted Café', 11, NULL),
	(70010, '2026-12-29 01:33:39.254747+00', 'All attendees have voted, poll has completed.', 11, NULL),
	(70011, '2026-12-29 01:33:39.254748+00', 'Answer "Tea": 0 votes', 11, NULL),
	(70012, '2026-12-29 01:33:39.254749+00', 'Answer "Café": 2 votes', 11, NULL),
	(70013, '2026-12-29 01:33:39.260857+00', 'This meeting is now finished', 11, NULL),
	(70014, '2026-12-29 01:33:39.35111+00', 'Member Member 103 joined the meeting', 12, NULL),
	(70015, '2026-12-29 01:33:39.378433+00', 'Member Member 104 joined the meeting', 12, NULL),
	(70016, '2026-12-29 01:33:39.381958+00', 'This meeting is now open', 12, NULL),
	(70017, '2026-12-29 01:33:39.381959+00', 'Anything sent from now on will be part of the permanent record', 12, NULL),
	(70018, '2026-12-29 01:33:39.40047+00', 'Member Member 105 joined the meeting', 12, NULL),
	(70019, '2026-12-29 01:33:39.40511+00', 'User Member 105 has been disconnected by Member 103', 12, NULL),
	(70020, '2026-12-29 01:33:39.420093+00', 'A new poll has been posted for Tea, or “café”?', 12, NULL),
	(70021, '2026-12-29 01:33:39.43563+00', 'Member 103 voted Tea', 12, NULL),
	(70022, '2026-12-29 01:33:39.538693+00', 'mark 274abbb4-e1ac-497a-9eb2-b531932ca9ee', 12, 103),
	(70023, '2026-12-29 01:33:39.673817+00', 'Member Member 106 joined the meeting', 13, NULL),
	(70024, '2026-12-29 01:33:39.688292+00', 'Member Member 107 joined the meeting', 13, NULL),
	(70025, '2026-12-29 01:33:39.710041+00', 'Member Member 108 joined the meeting', 13, NULL),
	(70026, '2026-12-29 01:33:39.731018+00', 'Member Member 109 joined the meeting', 13, NULL),
	(70027, '2026-12-29 01:33:39.752154+00', 'Member Member 110 joined the meeting', 13, NULL),
	(70028, '2026-12-29 01:33:39.801665+00', 'This meeting is now open', 13, NULL),
	(70029, '2026-12-29 01:33:39.801666+00', 'Anything sent from now on will be part of the permanent record', 13, NULL),
	(70030, '2026-12-29 01:33:39.826433+00', 'Members on the roll: 6', 13, NULL),
	(70031, '2026-12-29 01:33:39.826434+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70032, '2026-12-29 01:33:39.826435+00', 'Fingerprint of the rules and the roll: 957c-6509-f678-36b3-ab5e-b78a-ee64-9328', 13, NULL),
	(70033, '2026-12-29 01:33:39.839374+00', 'Member 111 gave Member 107 a proxy (recorded by Member 106: By letter)', 13, NULL),
	(70034, '2026-12-29 01:33:39.847976+00', 'Member 107 is secretary', 13, NULL),
	(70035, '2026-12-29 01:33:39.877835+00', 'Member 107 has the floor', 13, NULL),
	(70036, '2026-12-29 01:33:39.913052+00', 'A new poll has been posted for Accept the accounts?', 13, NULL),
	(70037, '2026-12-29 01:33:39.913053+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70038, '2026-12-29 01:33:39.913054+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70039, '2026-12-29 01:33:39.913055+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70040, '2026-12-29 01:33:39.92404+00', 'Member 106 voted Yes', 13, NULL),
	(70041, '2026-12-29 01:33:39.93815+00', 'Member 107 voted Yes', 13, NULL),
	(70042, '2026-12-29 01:33:39.953726+00', 'Member 108 voted Yes', 13, NULL),
	(70043, '2026-12-29 01:33:39.970687+00', 'Member 109 voted Yes', 13, NULL),
	(70044, '2026-12-29 01:33:40.000267+00', 'Member 110 voted No', 13, NULL),
	(70045, '2026-12-29 01:33:40.018441+00', 'Poll has completed', 13, NULL),
	(70046, '2026-12-29 01:33:40.018442+00', 'Answer "Yes": 4 votes', 13, NULL),
	(70047, '2026-12-29 01:33:40.018443+00', 'Answer "No": 1 vote', 13, NULL),
	(70048, '2026-12-29 01:33:40.018444+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70049, '2026-12-29 01:33:40.018445+00', 'Question 1: 1 of 6 did not vote', 13, NULL),
	(70050, '2026-12-29 01:33:40.018446+00', 'Carried: 4 of 5 (80.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70051, '2026-12-29 01:33:40.018447+00', 'Fingerprint of this vote: b7af-f248-5f1b-0f26-008f-cf01-a1f3-d46b', 13, NULL),
	(70052, '2026-12-29 01:33:40.035619+00', 'Digest up to here: d0ef-f178-a2fa-3fe1-46b2-a629-2a4b-270d', 13, NULL),
	(70053, '2026-12-29 01:33:40.359251+00', 'A new poll has been posted for Discharge the board?', 13, NULL),
	(70054, '2026-12-29 01:33:40.359252+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70055, '2026-12-29 01:33:40.359253+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70056, '2026-12-29 01:33:40.359254+00', 'Question 2 is a secret ballot; its papers are signed by key 5016-f55b-59b8-5f79-af69-d893-a52f-4a99', 13, NULL),
	(70057, '2026-12-29 01:33:40.359255+00', 'Ballots of question 2 are stamped by key 7888-ded8-d359-276e-7c7f-822d-bc5b-cbfe', 13, NULL),
	(70058, '2026-12-29 01:33:40.359256+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70059, '2026-12-29 01:33:40.526183+00', 'The urn of question 2 is open; papers given out: 6', 13, NULL),
	(70060, '2026-12-29 01:33:42.611056+00', 'Poll has completed', 13, NULL),
	(70061, '2026-12-29 01:33:42.611057+00', 'Answer "Yes": 3 votes', 13, NULL),
	(70062, '2026-12-29 01:33:42.611058+00', 'Answer "No": 2 votes', 13, NULL),
	(70063, '2026-12-29 01:33:42.611059+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70064, '2026-12-29 01:33:42.61106+00', 'Question 2: blank papers: 1', 13, NULL),
	(70065, '2026-12-29 01:33:42.611061+00', 'Question 2: 0 of 6 did not vote', 13, NULL),
	(70066, '2026-12-29 01:33:42.611062+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70067, '2026-12-29 01:33:42.611063+00', 'The list of question 2 has the root 36c8-c9bd-256f-d2d9-21e0-bc39-ce73-5d99-b748-c3ec-12f4-afd1-daa2-154d-9fe8-6517; ballots: 6, papers: 6', 13, NULL),
	(70068, '2026-12-29 01:33:42.611064+00', 'Fingerprint of this vote: 0b28-7b4b-9553-807f-cbbd-5199-edef-ec30', 13, NULL),
	(70069, '2026-12-29 01:33:42.683596+00', 'Fingerprint of the minutes: 231b-210e-ed54-3d99-76b7-afec-b5ca-6ae2', 13, NULL),
	(70070, '2026-12-29 01:33:42.683597+00', 'This meeting is now finished', 13, NULL),
	(70071, '2026-12-29 01:33:42.764561+00', 'Digest up to here: d3fd-db26-e3c4-4395-7e23-881d-9813-e10d', 13, NULL),
	(70072, '2026-12-29 01:33:42.783227+00', 'Digest up to here: 8096-5000-2480-0c15-b112-37c8-e032-1f29', 13, NULL),
	(70073, '2026-12-29 01:33:42.783228+00', 'Minutes: …/meeting/13/KEY/minutes (KEY stands for your own key)', 13, NULL),
	(70074, '2026-12-29 01:33:42.910871+00', 'Member Member 112 joined the meeting', 14, NULL),
	(70075, '2026-12-29 01:33:42.926817+00', 'Member Member 113 joined the meeting', 14, NULL),
	(70076, '2026-12-29 01:33:42.944733+00', 'Member Member 114 joined the meeting', 14, NULL),
	(70077, '2026-12-29 01:33:42.967014+00', 'Member Member 115 joined the meeting', 14, NULL),
	(70078, '2026-12-29 01:33:42.988545+00', 'Member Member 116 joined the meeting', 14, NULL),
	(70079, '2026-12-29 01:33:43.021845+00', 'This meeting is now open', 14, NULL),
	(70080, '2026-12-29 01:33:43.021846+00', 'Anything sent from now on will be part of the permanent record', 14, NULL),
	(70081, '2026-12-29 01:33:43.044565+00', 'Members on the roll: 6', 14, NULL),
	(70082, '2026-12-29 01:33:43.044566+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70083, '2026-12-29 01:33:43.044567+00', 'Fingerprint of the rules and the roll: e04a-dacd-1f74-8dc5-0a49-eb20-7593-7c7e', 14, NULL),
	(70084, '2026-12-29 01:33:43.050414+00', 'Member 117 gave Member 113 a proxy (recorded by Member 112: By letter)', 14, NULL),
	(70092, '2026-12-29 01:33:45.371125+00', 'mark dca9ec7b-b187-4263-b56b-d4bab2add39a', 14, 112),
	(70085, '2026-12-29 01:33:43.205021+00', 'A new poll has been posted for Discharge the board?', 14, NULL),
	(70086, '2026-12-29 01:33:43.205022+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70087, '2026-12-29 01:33:43.205023+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 14, NULL),
	(70088, '2026-12-29 01:33:43.205024+00', 'Question 1 is a secret ballot; its papers are signed by key ad60-bb62-00cb-dfda-0bf3-74e2-54a8-92f2', 14, NULL),
	(70089, '2026-12-29 01:33:43.205025+00', 'Ballots of question 1 are stamped by key c3ae-45ff-dbb0-2922-b439-b5d0-8833-fc31', 14, NULL),
	(70090, '2026-12-29 01:33:43.205026+00', 'Votes held for others, to be cast on Plenum''s page: Member 113 1', 14, NULL),
	(70091, '2026-12-29 01:33:43.336327+00', 'The urn of question 1 is open; papers given out: 6', 14, NULL);


--
-- Data for Name: membership_member; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_member VALUES
	(101, 'Member 101', 'SE', true, NULL, NULL, NULL, false),
	(102, 'Member 102', 'SE', true, NULL, NULL, NULL, false),
	(103, 'Member 103', 'SE', true, NULL, NULL, NULL, false),
	(104, 'Member 104', 'SE', true, NULL, NULL, NULL, false),
	(105, 'Member 105', 'SE', true, NULL, NULL, NULL, false),
	(106, 'Member 106', 'SE', true, '2999-12-31', NULL, NULL, false),
	(107, 'Member 107', 'SE', true, '2999-12-31', NULL, NULL, false),
	(108, 'Member 108', 'SE', true, '2999-12-31', NULL, NULL, false),
	(109, 'Member 109', 'SE', true, '2999-12-31', NULL, NULL, false),
	(110, 'Member 110', 'SE', true, '2999-12-31', NULL, NULL, false),
	(111, 'Member 111', 'SE', true, '2999-12-31', NULL, NULL, false),
	(112, 'Member 112', 'SE', true, '2999-12-31', NULL, NULL, false),
	(113, 'Member 113', 'SE', true, '2999-12-31', NULL, NULL, false),
	(114, 'Member 114', 'SE', true, '2999-12-31', NULL, NULL, false),
	(115, 'Member 115', 'SE', true, '2999-12-31', NULL, NULL, false),
	(116, 'Member 116', 'SE', true, '2999-12-31', NULL, NULL, false),
	(117, 'Member 117', 'SE', true, '2999-12-31', NULL, NULL, false);


--
-- Data for Name: membership_membermeetingkey; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_membermeetingkey VALUES
	(5003, 'W4_gkmIngdb1uNzIilw80FKTWP8U_H5x-w3pPsDfttFYDTvJMN_VaQ', 11, 101, NULL, NULL, true),
	(5004, 'b30XKN1LCRWjZH5gOaJB3uB2PWNdFMOKJA8r8tM1gTMuHjp5B21YyA', 11, 102, NULL, NULL, true),
	(5005, 'XafrKk2C8pGpnORC7T2R9x3zB-SpJ5nc76rGNCPDn-QFxMBJnYrLtA', 12, 103, NULL, NULL, true),
	(5006, 'rn1JoO1NltmFe7vJgnL0SuOsaWWtTuPUJUIZ6GJpe_c603gEzFx_AA', 12, 104, NULL, NULL, true),
	(5007, 'XoK0opQFhGvTIzlfFxtKG5lfqrh5ElNATrHuJDvc9CnDv_FCUoA6BA', 12, 105, NULL, NULL, false),
	(5008, '8HpiVIsV7aQt9CCfWFPu3Uy6rKLTayM9zffQJyRTXIsrdnioYdne8A', 13, 106, NULL, NULL, true),
	(5009, 'SBGjwmwuHid8CU41v_UPH1LoSX32Fl-ShvEdRvyf__JIAu3Wg6QVsg', 13, 107, NULL, NULL, true),
	(5010, 'Q7qrJphYAlxWmlglGcRqX4_FD_A-nTdHpW6KyQu58NtNmKybe-xIFg', 13, 108, NULL, NULL, true),
	(5011, 'tJRBbyhe4kU0Ka2_3LTkA_WCgxtQVNFuaDOskJMoV2xx3rlpxQXW9A', 13, 109, NULL, NULL, true),
	(5012, 'uQ-f4s47iKESOj84ixn_cyS8p7ggrx-q3Q8CVSqwJ50c2zF76MI8fw', 13, 110, NULL, NULL, true),
	(5013, 'jA5ignf0YTqG4ifkYY2KslNILgi2ATvR4FQ2DonIhjq7sMSEBQlLZg', 13, 111, NULL, NULL, true),
	(5014, 'elSivvyBu1Ss3pdB3j5lae1JkyvQE864pwlDPM352wLSkglQPHeRlw', 14, 112, NULL, NULL, true),
	(5015, 'bEmq984oPRovtnpSwX4L2G6bSFjJmuLvaB8HjVcOFOtJPu7D7xF17Q', 14, 113, NULL, NULL, true),
	(5016, 'EJCFxR52whOIUTfBtqwMOYVKsqVin4yZCOa6kvJqx2Jid1nZ5KvqtQ', 14, 114, NULL, NULL, true),
	(5017, 'XYi6EOUKnXHx-DSj5Z6HOpU8jSGEk46vdAcUzi9ccxe4dAZG3l5RjQ', 14, 115, NULL, NULL, true),
	(5018, '5VR9EAVTPiyP0eQACUPpR2dc8abB1ZoHYa9KRbE0OixKqRwb4pj2KQ', 14, 116, NULL, NULL, true),
	(5019, 'eC0D5UT2y8CrP94Gd9BnKQg_T8pT46PTOsrzXsA3fngELEJnGb9UsQ', 14, 117, NULL, NULL, true);


--
-- Name: message_id_sequence; Type: SEQUENCE SET; Schema: chat; Owner: -
--

SELECT pg_catalog.setval('chat.message_id_sequence', 2, true);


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

SELECT pg_catalog.setval('plenum.document_number_seq', 1, true);


--
-- Name: link_log_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.link_log_id_seq', 1, false);


--
-- Name: link_request_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.link_request_id_seq', 1, false);


--
-- Name: long_incident_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.long_incident_id_seq', 1, false);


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

SELECT pg_catalog.setval('plenum.minutes_note_id_seq', 1, true);


--
-- Name: node_number_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.node_number_seq', 1, false);


--
-- Name: organiser_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.organiser_id_seq', 1, false);


--
-- Name: poll_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.poll_id_seq', 5, true);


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

SELECT pg_catalog.setval('plenum.roll_change_id_seq', 1, false);


--
-- Name: auth_user_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.auth_user_id_seq', 117, true);


--
-- Name: membership_meeting_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_meeting_id_seq', 14, true);


--
-- Name: membership_meeting_meetingadmins_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_meeting_meetingadmins_id_seq', 4, true);


--
-- Name: membership_meeting_members_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_meeting_members_id_seq', 12, true);


--
-- Name: membership_meetingmessagelog_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_meetingmessagelog_id_seq', 70092, true);


--
-- Name: membership_membermeetingkey_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_membermeetingkey_id_seq', 5019, true);


--
-- Name: log log_message_id_key; Type: CONSTRAINT; Schema: chat; Owner: -
--

ALTER TABLE ONLY chat.log
    ADD CONSTRAINT log_message_id_key UNIQUE (message_id);


--
-- Name: sessions sessions_key_key; Type: CONSTRAINT; Schema: chat; Owner: -
--

ALTER TABLE ONLY chat.sessions
    ADD CONSTRAINT sessions_key_key UNIQUE (key);


--
-- Name: acme acme_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.acme
    ADD CONSTRAINT acme_pkey PRIMARY KEY (name);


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
-- Name: shared_minutes shared_minutes_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.shared_minutes
    ADD CONSTRAINT shared_minutes_pkey PRIMARY KEY (meeting_id);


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
-- Name: log_room; Type: INDEX; Schema: chat; Owner: -
--

CREATE INDEX log_room ON chat.log USING btree (room, message_id);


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


