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
	(1, 7, '2026-12-29 01:54:20.66887', 'Åsa', 'Hej'),
	(2, 7, '2026-12-29 01:54:20.697388', 'Åsa', 'Ça va ?');


--
-- Data for Name: sessions; Type: TABLE DATA; Schema: chat; Owner: -
--

INSERT INTO chat.sessions VALUES
	('Zg94Tyn3PI7oHuFV', 'Åsa', 7);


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
	(13, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 106, '2026-12-29 01:54:20.924069+00', '2026-12-29 01:54:21.00673+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', '{"format":"plenum-minutes-2","version":1,"previous":null,"key":null,"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-29T02:54:20+01:00","timezone":"Europe/Paris"},"opened":"2026-12-29T02:54:20+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":{"at":"vote","need":[1,2],"atLeast":true,"represented":true},"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false}},"secondCall":null,"secretVotes":true,"latecomersVote":true},"opening":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":0},"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"entitled":6,"chairs":["Member 106"],"offices":[{"name":"Member 107","role":"secretary","from":"2026-12-29T02:54:21+01:00","to":null}],"officers":[{"name":"Member 107","role":"secretary"}],"items":[{"id":1,"kind":"other","text":"Of last year","label":"1","moved":null,"mover":"","notes":"","state":"planned","title":"Accounts","parent":null,"isProposal":false}],"rollChanges":[],"attendance":[{"id":106,"name":"Member 106","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T02:54:20+01:00","went":null}]},{"id":107,"name":"Member 107","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T02:54:20+01:00","went":null}]},{"id":108,"name":"Member 108","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T02:54:20+01:00","went":null}]},{"id":109,"name":"Member 109","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T02:54:20+01:00","went":null}]},{"id":110,"name":"Member 110","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T02:54:20+01:00","went":null}]}],"mandates":[{"principal":"Member 111","holder":"Member 107","source":"chair","note":"By letter","given":"2026-12-29T02:54:21+01:00","ended":null}],"polls":[{"id":3,"question":"Accept the accounts?","answers":["Yes","No","Abstain"],"ending":"ended","opened":"2026-12-29T02:54:21+01:00","closes":"2026-12-29T02:59:21+01:00","ended":"2026-12-29T02:54:21+01:00","voters":5,"present":6,"by":{"id":106,"name":"Member 106"},"tally":[4,1,0],"item":null,"votes":[{"id":106,"name":"Member 106","answer":0,"by":null},{"id":107,"name":"Member 107","answer":0,"by":null},{"id":108,"name":"Member 108","answer":0,"by":null},{"id":109,"name":"Member 109","answer":0,"by":null},{"id":110,"name":"Member 110","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"named","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":1},"outcome":{"no":1,"of":5,"yes":4,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[4,1,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":1,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":106,"name":"Member 106","holder":null},{"id":107,"name":"Member 107","holder":null},{"id":108,"name":"Member 108","holder":null},{"id":109,"name":"Member 109","holder":null},{"id":110,"name":"Member 110","holder":null},{"id":111,"name":"Member 111","holder":"Member 107"}],"standing":{"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"proxies":[{"principal":"Member 111","holder":"Member 107","isBarred":false}],"text":""},"superseded":[],"ballots":null},{"id":4,"question":"Discharge the board?","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2026-12-29T02:54:22+01:00","closes":"2026-12-29T02:59:22+01:00","ended":"2026-12-29T02:54:24+01:00","voters":6,"present":6,"by":{"id":106,"name":"Member 106"},"tally":[3,2,0],"item":null,"votes":null,"decision":{"number":2,"kind":"motion","mode":"secret","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":1},"outcome":{"no":2,"of":5,"yes":3,"base":"decided","need":[1,2],"tied":false,"blank":1,"tally":[3,2,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":0,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":106,"name":"Member 106","holder":null},{"id":107,"name":"Member 107","holder":null},{"id":108,"name":"Member 108","holder":null},{"id":109,"name":"Member 109","holder":null},{"id":110,"name":"Member 110","holder":null},{"id":111,"name":"Member 111","holder":"Member 107"}],"standing":{"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"proxies":[{"principal":"Member 111","holder":"Member 107","isBarred":false}],"text":""},"superseded":[],"ballots":{"format":"plenum-ballots-1","meeting":13,"poll":4,"question":"Discharge the board?","answers":["Yes","No","Abstain"],"electors":6,"key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAzsH2XJeZFEcWIuH-175buLXq_L_ebl83rFFUYYUGywAAXwMDzkTLNj0lG4QXoky7vfD7JOhDyh3eMeSIPjjlw6Pciu4hM4N4h-vYyWIfktAF70tebMuLXoe-Ikuxkp-EVs4xxq1oCvgTh-pG6SWq0F5wj3Oo8jYqdKOgLR0s1UWO-rdH2zuIEoirlUOI8cd8k9uvtGIruK8Lde2SIAFca2b4LeQ9Kc84ICrPNbHC8zN7kUU12SqTyDbAav9Nk7rp09wlu89L8MpmnNYCwqmkNe0LxsBdEgkf8bAffX5qUpQy9JoTW4o_7Dv3pA4We0wziCKaHUqImLZ7e7FX_60atwIDAQAB","stampKey":"MCowBQYDK2VwAyEApB_9MdNNRrINaoYgMduj_3wdzwKoiPfkdgbLT6M3_S8","papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"tally":[3,2,0],"blank":1,"ballots":[{"pk":"BMpq8bMcM5Sh-hnmuYxyGUXiZYSadSBAIpiuE4vQZ0DnhBXyArRjQTjToQmaNUOMD-34QRIcHo7kgzvmMAEaDFI","prefix":"UpG7kFpXA5GFGDGuJJRsdMFDNBjZrq0lBJtXBmqeCvQ","paper":"cvn4B3_1-IT-X35SbHJUBjJ6bajlHASnngsQxI1jt3AUGNmLQsmY85apdA7BxAh41q9whqvNNjRWNQq-xloSRzbQrLiUX_VuCGS8BOjc5GBKNQjqodPAYYKVFL5LCDCcGJZZsGveBSmtuSdylBIWXZu2JW-mjqyC3rgkEZG0-Uj_L8--R5ZEprT6aCErymE8fjqrEiWmgjHvfsMmicfpmyoGOEoykIgQdEtVBVFDGe0_7_LvMADegQgnLu13ubEFZP-yAY7eY3YVb69yX5es2ioR18UksJ9yoAvPRKE-MjuXpdEDO8fw3299Fd24rjebcmxyQkBnIsyp4B5mgC8Zig","choice":0,"signature":"rKGMoFjzMD037xooRjsZzkkMSsp2mWDfC9A1iSqAZtekdvTxfR46CbWaimubdGQvj7FIVWZx_7yW1nYH0WsAyA","stamp":"WxdipV6ae_xFcpXs-qto7K0TSU1pnUQw1jaW3beVOe9zdHd_S3-OaGOgPx2ihTnVAJJfg--iRxR0RYpQo6OBDw"},{"pk":"BJYirnGXhg10FTVoqGpSekb8owU1xnEJmblFHKaeLpNRQCg34zg3ffTbamX9fQjYZ4xb09NHRZnUt9x2GJZAXDA","prefix":"LtrNq9rWzcsu9h2xjDIBgMeqZuyzsIiKpqizNQ14IlU","paper":"ZZz35YELo5v09x6GexOIZG2-61utiUJ56At6sWjXm8Y1a1qamQuPSZKpijm9w0kHBWeimXkHBGYT-voATgyrgQYTwb1nuXkRJFQRb7bFnAyGH_ZLASGYfWaV-P-upoRjRM3wCR_aM1G5WmrgRR-3re3N_wua5LTFnjpdMn8LsURQmV8XAxG8uNyFM_tBCITmOaTuc_r1HzF1scnlA_vbY6LNjS63bFo3eiVWOME5VW_w9kdROrZce7zIfqsV0gleP_N2CWh84-5L3vxFlWYdYbaYJFaQ6-aVL-_NKN82DW6Kb3gOsnU5Abv1x-YPVTAHlNzRnlZUwKaXkF_VHR2MJA","choice":0,"signature":"jKNiP1fhayZvODnLpSttA8nWLUaRZVC_MFgWIxEC3CoWhrv71mSCvAyywU_c6i04ZzurqsDNDI3yfZq5kVTCqg","stamp":"5vtZc22UkjegXz24LxDNxKG2EeHUz85K0gItoLiAroK7wU2-HTFjDDUluoyY2ZGauMdJr_pmWEkRUKeJQBX2BQ"},{"pk":"BMVX43WVOQhPaE8FFnap4YcGu3EmYxMTe2rxpiqwK7koVlqfA-tsanDZ2w5rWWWjfK60WNecv9z5kzVDAWom3CA","prefix":"4LwrPxkJvSL-ZhTj4MM1yNW5cMFqqtTazH-YeTKtCRs","paper":"maBvn_Jk-O4xtRntaKRpPIvinE8dDY2K8qN__5LfOLoWbwVQxnkMnJ0ytoezaNgC-t0vC-FXYiXF98CA7ufmE7Zeavg0FgJPRNF1SWx0m4TW0r_nv1VhZWbKxs5sXS8_2GtB9f4T6U4JjG1zlfM-yFR9ETxjPig2KpRRTuBWikouaUe_8qV-8yVYhZdrWHvdhV-0XMHK_4mXlpjtu4x7omRgpwTTKhP3j9zKgvd5U0r0li081cLz68NncnQ8RUYXljGUvVc8chrmhwho6wNWFfXpoNYinL6593JIjjhl_tmjDk7_JDhGa6IoV68n6t6MYYj7iv8IL_EN1DexoVvUiw","choice":1,"signature":"X-Qqc1uoD-gVF6M9Hn3HeA9NAOmsqaa9zZzjJs4Ar7kLEAgRUgHXu8oDfgIn00ptE9hTwJ1wC1JDsx6XfVEqPA","stamp":"nFBUiRoTet1Y-6_F4pT3afdqNETObZHlt4QNuEJdhDqhS6B5rVhR0aTEIkDiyOuxSA8HllaomAT_JUopfEmAAQ"},{"pk":"BFS9U13V9pYyhxtQopBljnI4jzYU1Rl5QUlswKm25-ASdTCR7wCxJQtJYUG00-ZcE2almPnV7AFaFwO1EZPdGPI","prefix":"TRoZIcnD3nLm_qQVh7psd9kfttZ4mtqljdyp9DHWERs","paper":"ChJxneyuKPhOrFMlX6PLosEljGdiDouYr0FVHTdUvPpqeuN4G_BKoptl7zUt9Qi4mTs6bO9ZeZ7avdDgrMQLja81UoqCoxWpNg0qDu90dTQEL7Mc0-KdmwNcmj3wuGw1TgthyTvh3Fa7LmkrIImvVwapBy4w7ItwTy8jannEP8VKgecQGffzASHapkscjkC1isZzHLJOnM_DDu5NFfHl9xhUvW7IukM0xcT0C7MLMs37fzceApwvK0E2dSG5GliDRcHOv2qHc75wvrxeC_Uw2gO3vHdk3_Jr1b0lcpYaAXXoLmlGS367T11CInAjsfDgcKJ25eICZa-CZ-SGlzHzZQ","choice":1,"signature":"l7CBo_FjhPih-lllgJlWwAt2LoMtDJt09VOSAWMPCIPQ3bGZXt3yMtZFEWgDAET9SHyHA7830_7BwOIUvqY1cA","stamp":"hMkgCHmGbVPaVzNfw7rQ2rsiue7TxgNFhx-O-e2TmReM7Afhz_cNHUwQLqt0-snk3uD0X8fUjDICMIAUdH5gAA"},{"pk":"BEoVh9JZkgB0aI7Udmj_x1bWVY8fIJYEr8o2HIRNgVnvb5Go4DIoVRjRAnUD9FTKhbJzA8S5rECjCKC__9rf8kg","prefix":"gzjwf0hFM2t-4D_xj2vEIz_dqR4ERnaDjdQMwjQYyL0","paper":"u2V6EKNyBDXPeLOEWqEZe0pMen6-62s7_TeEQKhk3uikGuEB32R8xl06R9jRN7EsPspjtMp5cBCiof9e7IchCR9RzEuX1emqPdS0rBUvPQoVfn87f2Tn0NS55OH0moFhF0Ysu_2B6Haytiw09bn3QkmU92StNWOCoBhVMnKYvPMMxi5DA3GYIX5AUge-0VF5peLo6g1juwO4NacGhqoM8x5iLdislWbpZiTva3vcdroLBSJgLzRxdEn-J9bMWzMJXatDRL-b6j7lnGnggUJN6Fy83Do-6MucyBs052IgRpSjhnQmdRYeMOqtMbiVwKvP55VXN8kcz5lU7aK_UjsHQg","choice":0,"signature":"veysoYW7K9znthOTXLI5q7kSS64cTCRQF9APlu6tJhnOr8AybH1qbeiNbCGbQ3PAbFAPWj1pCUOth1QJxYuuiQ","stamp":"EM1m9qr50oWmxT3xDxsB6sPsNawUjELZRRMP9EzDiT6JrBZ0wox7Xnay-xMkqdGdYkYIdWSJU5e_D96zZuB0CQ"},{"pk":"BNFx-DJvzRY1SCqkpfEnkz8qmcW7DRLs672Wa1eveUDy5Qk-lDRYPR8w6Yb7GAGg9ZeDVsWeq3zEF3dqtZNi4GQ","prefix":"ferIMAHIJKTJbh-uDkAi9HKKBRgntxSKduoN0AmqrTw","paper":"AFt1FPx1NXtkyWvITsFY45q2DPE6Q7L9y2gQO9xya3JtAMmgdhWfBDtdSnadwdsFflYRd_NwGKLsdFWPD3FY8c0OdXuF_F_tTt27Fipjnea08-1nQOx7Z84YOHVVL2AnL2OR5DTgtPJ-I8DVB7r-TjNaRSB3rMw1XqImRCzJcZlSUDclS1U-3J5X-wvdSemLW2MAOupuPNHjiEOmDpISxM6Ecv_lyTS05dNib6ajKvIn4YKxe1P8taDkqbgar-oGC50PFHgQ5wTYqZmCvy7qD5Fs7wKggTHNfIZW3z4QSmBgtUhbnW0v8MWspwJ-O9SYpujp04NbMbrPx4Fn7JIz9Q","choice":null,"signature":"ZgvDkuhUJo_cup6dChB-0ay2a616aBDNHciMkmmaELiJ8fS4MhBt8vxqf3a7LdDqDONM-Jz9Ni8_Rq3fMDROGg","stamp":"E04ouJMEhpzOaCr6sgmoZjAQBIOXwVBubeNPEULtUdsOPj5fqKfRinVHpHjZIj0IJIDTfOZHGDPR-nczZsrsBw"}]}}],"seals":[{"line":70028,"hash":"6108e03886eb086d9b3df16ce683d1f452caecde1a19571b6f1f01fd823706a7","isChanged":false},{"line":70029,"hash":"f021f83fd2b89a5e61f881613905c3dfe389c5abc7399993041df4730d436b2f","isChanged":false},{"line":70051,"hash":"7232aa0639e5a4c12d71e10fea06c8b635b597d6d0cc2d04b68af5f569aa2c14","isChanged":false},{"line":70068,"hash":"247622f84edf99ed8a8cde3e42c9d709b1acb63d5e50c4a5d24e1de96647f7d3","isChanged":false}]}', 0),
	(14, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 112, '2026-12-29 01:54:24.903211+00', '2026-12-29 01:54:24.942782+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0);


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
	(11, 101, '2026-12-29 01:54:20.048022+00', NULL, '2026-12-29 01:54:20.157935+00'),
	(11, 102, '2026-12-29 01:54:20.136151+00', NULL, '2026-12-29 01:54:20.157935+00'),
	(12, 103, '2026-12-29 01:54:20.391221+00', NULL, '2026-12-29 01:54:20.443573+00'),
	(12, 104, '2026-12-29 01:54:20.430381+00', NULL, '2026-12-29 01:54:20.443573+00'),
	(12, 105, '2026-12-29 01:54:20.461779+00', '2026-12-29 01:54:20.467818+00', '2026-12-29 01:54:20.461779+00'),
	(13, 106, '2026-12-29 01:54:20.83262+00', NULL, '2026-12-29 01:54:20.995874+00'),
	(13, 107, '2026-12-29 01:54:20.856734+00', NULL, '2026-12-29 01:54:20.995874+00'),
	(13, 108, '2026-12-29 01:54:20.88132+00', NULL, '2026-12-29 01:54:20.995874+00'),
	(13, 109, '2026-12-29 01:54:20.895012+00', NULL, '2026-12-29 01:54:20.995874+00'),
	(13, 110, '2026-12-29 01:54:20.916651+00', NULL, '2026-12-29 01:54:20.995874+00'),
	(14, 112, '2026-12-29 01:54:24.818246+00', NULL, '2026-12-29 01:54:24.936264+00'),
	(14, 113, '2026-12-29 01:54:24.846319+00', NULL, '2026-12-29 01:54:24.936264+00'),
	(14, 114, '2026-12-29 01:54:24.855149+00', NULL, '2026-12-29 01:54:24.936264+00'),
	(14, 115, '2026-12-29 01:54:24.877288+00', NULL, '2026-12-29 01:54:24.936264+00'),
	(14, 116, '2026-12-29 01:54:24.897716+00', NULL, '2026-12-29 01:54:24.936264+00');


--
-- Data for Name: ballot; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot VALUES
	(4, '\x554753dfcec2cfe21b9a44684036fdd66c350309ededbdffb6976a43097131d1', '\x7b22706b223a22424d707138624d634d3553682d686e6d75597879475558695a5953616453424149706975453476515a30446e684258794172526a51546a546f516d614e554f4d442d333451524963486f376b677a766d4d414561444649222c22707265666978223a22557047376b46705841354746474447754a4a5273644d46444e426a5a7271306c424a7458426d7165437651222c227061706572223a2263766e3442335f312d49542d5833355362484a55426a4a3662616a6c4841536e6e6773517849316a74334155474e6d4c51736d59383561706441374278416834317139776871764e4e6a52574e51712d786c6f53527a6251724c6955585f567543475338424f6a633547424b4e516a716f64504159594b56464c354c43444363474a5a5a7347766542536d74755364796c424957585a75324a572d6d6a7179433372676b455a47302d556a5f4c382d2d52355a457072543661434572796d4538666a71724569576d676a487666734d6d696366706d796f474f456f796b49675164457456425646444765305f375f4c764d4144656751676e4c753133756245465a502d794159376559335956623639795835657332696f523138556b734a39796f417650524b452d4d6a7558706445444f3866773332393946643234726a6562636d7879516b426e497379703442356d6743385a6967222c2263686f696365223a302c227369676e6174757265223a22724b474d6f466a7a4d44303337786f6f526a735a7a6b6b4d537370326d57446643394131695371415a74656b647654786652343643625761696d7562644751766a37464956575a785f377957316e5948305773417941227d', '\x5b1762a55e9a7bfc457295ecfaab68ecad13494d699d4430d63696ddb79539ef7374777f4b7f8e6863a03f1da28539d500925f83efa2471474458a50a3a3810f'),
	(4, '\x678a65a6389fef7c59d8cf86609656fa3dd72b7570d0cee2cca74b196a6ab8ff', '\x7b22706b223a22424a5969726e4758686731304654566f71477053656b62386f775531786e454a6d626c46484b61654c704e5251436733347a673366665462616d583966516a595a34786230394e48525a6e5574397832474a5a41584441222c22707265666978223a224c74724e713972577a637375396832786a444942674d65715a75797a7349694b7071697a4e513134496c55222c227061706572223a225a5a7a333559454c6f3576303978364765784f495a47322d3631757469554a353641743673576a586d385931613171616d517550535a4b70696a6d3977306b48425765696d586b48424759542d766f4154677972675159547762316e75586b524a465152623762466e417947485f5a4c41534759665761562d502d75706f526a524d337743525f614d314735576d726752522d337265334e5f777561354c54466e6a70644d6e384c735552516d56385841784738754e79464d5f74424349546d4f615475635f7231487a463173636e6c415f766259364c4e6a53363362466f33656956574f4d453556575f77396b64524f725a6365377a496671735630676c65505f4e3243576838342d354c337678466c575964596261594a466151362d61564c2d5f4e4b4e38324457364b6233674f736e553541627631782d5950565441486c4e7a526e6c5a55774b61586b465f564852324d4a41222c2263686f696365223a302c227369676e6174757265223a226a4b4e695031666861795a764f446e4c7053747441386e574c5561525a56435f4d4667574978454333436f5768727637316d53437641797977555f63366930345a7a75727173444e44493379665a71356b5654437167227d', '\xe6fb59736d949237a05f3db82f10cdc4a1b611e1d4cfce4ad2022da0b880ae82bbc14dbe1d31630c3525ba8c98d9919ab8c749affa6658491150a7894015f605'),
	(4, '\x763e44915a2c7e40fe5c5db52cfff49c2413c3e9f542bc8c7ac77764f9bb05c1', '\x7b22706b223a22424d5658343357564f51685061453846466e6170345963477533456d59784d5465327278706971774b376b6f566c7166412d7473616e445a327735725757576a664b3630574e656376397a356b7a564441576f6d334341222c22707265666978223a22344c777250786b4a76534c2d5a68546a344d4d31794e5735634d4671717454617a482d5965544b74435273222c227061706572223a226d6142766e5f4a6b2d4f347874526e74614b5270504976696e4538644459324b38714e5f5f354c664f4c6f5762775651786e6b4d6e4a3079746f657a614e67432d743076432d465859695846393843413775666d45375a656176673046674a50524e4631535778306d34545730725f6e763156685a57624b787335735853385f32477442396634543655344a6a47317a6c664d2d794652394554786a506967324b70525254754257696b6f756155655f3871562d38795659685a64725748766468562d30584d484b5f346d586c706a74753478376f6d5267707754544b6850336a397a4b67766435553072306c69303831634c7a36384e6e636e5138525559586c6a4755765663386368726d6877686f36774e57466658706f4e59696e4c363539334a496a6a686c5f746d6a446b375f4a4468476136496f5636386e3674364d59596a37697638494c5f454e314465786f5676556977222c2263686f696365223a312c227369676e6174757265223a22582d51716331756f442d675646364d39486e33486541394e414f6d73716161397a5a7a6a4a73344172376b4c454167525567485875386f446667496e3030707445396854774a317743314a4473783658665645715041227d', '\x9c5054891a137add58fbafc5e294f769f76a3444ce6d91e5b7840db8425d843aa14ba079ad5851d1a4c42240e2c8ebb1480f079656a89804ff254a297c498001'),
	(4, '\xe3c91553a1da8dd8782d17a76167b4dad414097727fcbfbcf6df12459030a284', '\x7b22706b223a22424653395531335639705979687874516f70426c6a6e49346a7a595531526c3551556c73774b6d32352d415364544352377743784a51744a59554730302d5a634532616c6d506e563741466146774f31455a5064475049222c22707265666978223a2254526f5a49636e44336e4c6d5f7151566837707364396b6674745a346d74716c6a64797039444857455273222c227061706572223a2243684a786e6579754b50684f72464d6c5836504c6f73456c6a476469446f755972304656485464557650707165754e34475f424b6f70746c377a5574395169346d547336624f395a655a376176644467724d514c6a613831556f71436f7857704e67307144753930645451454c374d63302d4b646d774e636d6a3377754777315467746879547668334661374c6d6b7249496d765677617042793477374974775479386a616e6e455038564b676563514766667a41534861706b73636a6b433169735a7a484c4a4f6e4d5f444475354e4666486c3978685576573749756b4d307863543043374d4c4d733337667a6365417077764b30453264534735476c69445263484f763271486337357776727865435f557732674f337648646b335f4a723162306c637059614158586f4c6d6c475333363754313143496e416a73664467634b4a32356549435a612d435a2d53476c7a487a5a51222c2263686f696365223a312c227369676e6174757265223a226c3743426f5f466a685069682d6c6c6c674a6c57774174324c6f4d74444a743039564f5341574d50434950513362475a587433794d745a4645576744414554395348794841373833305f3742774f4955767159316341227d', '\x84c9200879866d53da57335fc3bad0dabb22b9eed3c60345871f8ef9ed9399178cec07e1cff70d1d4c102eab74fac9e4dee0f45fc7d48c3202308014747e6000'),
	(4, '\xfcb7a1b8e5118552615c1c3e0ae6435bf58e77f7ccc25539dd0ed31362734152', '\x7b22706b223a2242456f5668394a5a6b67423061493755646d6a5f7831625756593866494a594572386f324849524e67566e766235476f3444496f56526a52416e55443946544b68624a7a413853357245436a434b435f5f397266386b67222c22707265666978223a22677a6a77663068464d32742d34445f786a327645497a5f6471523445526e61446a64514d776a5159794c30222c227061706572223a2275325636454b4e7942445850654c4f455771455a6530704d656e362d363273375f546545514b686b3375696b4775454233325238786c303652396a524e3745735073706a744d7035634243696f66396537496368435239527a45755831656d71506453307242557650516f56666e38376632546e304e5335354f48306d6f466846305973755f3242364861797469773039626e33516b6d55393253744e574f436f4268564d6e4b5976504d4d7869354441334759495835415567652d3056463570654c6f3667316a75774f344e61634768716f4d387835694c6469736c5762705a6954766133766364726f4c42534a674c7a527864456e2d4a39624d577a4d4a58617444524c2d62366a376c6e476e6767554a4e3646793833446f2d364d756379427330353249675270536a686e516d645259654d4f71744d626956774b7650353556584e386b637a356c5537614b5f556a73485167222c2263686f696365223a302c227369676e6174757265223a22766579736f5957374b397a6e74684f54584c493571376b535336346354435251463941506c7536744a686e4f72384179624831716265694e624347625133504162464150576a317043554f746831514a785975756951227d', '\x10cd66f6aaf9d285a6c53df10f1b01eac3ec35ac148c42d945130ff44cc3893e89ac1674c28c7b5e76b2fb1324a9d19d6246087564895397bf0fdeb366e07409'),
	(4, '\xfce4059198c97df4b4a608bcc5014115691503a4f08bd0bfa7013907178e934f', '\x7b22706b223a22424e46782d444a767a5259315343716b7066456e6b7a38716d63573744524c7336373257613165766555447935516b2d6c445259505238773659623747414767395a65445673576571337a4546336471745a4e69344751222c22707265666978223a22666572494d4148494a4b544a62682d75446b416939484b4b4252676e7478534b64756f4e30416d71725477222c227061706572223a2241467431465078314e58746b7957764954734659343571324450453651374c39793267514f39787961334a74414d6d676468576642447464536e616477647346666c5952645f4e77474b4c7364465750443346593863304f645875465f465f74547432374669706a6e656130382d316e514f78375a3834594f4856564c32416e4c324f523544546774504a2d493844564237722d546a4e6152534233724d77315871496d52437a4a635a6c535544636c5331552d334a35582d77766453656d4c57324d414f757075504e486a69454f6d44704953784d364563765f6c7954533035644e696236616a4b76496e34594b78653150387461446b71626761722d6f47433530504648675135775459715a6d43767937714435467337774b676754484e66495a57337a3451536d4267745568626e573076384d577370774a2d4f39535970756a7030344e624d6272507834466e374a497a3951222c2263686f696365223a6e756c6c2c227369676e6174757265223a225a6776446b7568554a6f5f63757036644368422d30617932613631366142444e4863694d6b6d6d61454c694a386653344d68427438767871663361374c644471444f4e4d2d4a7a394e69385f527133664d44524f4767227d', '\x134e28b89304869cce682afab209a8663010048397c1506e6de34f1142ed51db0e3e3e5fa8a7d18a7547a478d9223d082480d37ce6471833d1fa773366caec07');


--
-- Data for Name: ballot_key; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot_key VALUES
	(4, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100cec1f65c979914471622e1fed7be5bb8b5eafcbfde6e5f37ac5154618506cb00005f0303ce44cb363d251b8417a24cbbbdf0fb24e843ca1dde31e4883e38e5c3a3dc8aee2133837887ebd8c9621f92d005ef4b5e6ccb8b5e87be224bb1929f8456ce31c6ad680af81387ea46e925aad05e708f73a8f2362a74a3a02d1d2cd5458efab747db3b881288ab954388f1c77c93dbafb4622bb8af0b75ed9220015c6b66f82de43d29cf38202acf35b1c2f3337b914535d92a93c836c06aff4d93bae9d3dc25bbcf4bf0ca669cd602c2a9a435ed0bc6c05d12091ff1b01f7d7e6a529432f49a135b8a3fec3bf7a40e167b4c3388229a1d4a8898b67b7bb157ffad1ab70203010001', NULL, '\x302a300506032b6570032100a41ffd31d34d46b20d6a862031dba3ff7c1dcf02a888f7e47606cb4fa337fd2f', NULL),
	(5, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100a63a66da886e8198d259a233ee0347200ae4da59b7365613a2bd5814802d5b3b54137a5998c36301e783ce63828ff69200e19f8a9e48cd7f3be7e5b194d7b76b13608d8d2341633a346b4adab2c27bb6daae4bc689ca4826f257e3e5d9ab3d82e3cefa76cab4a7584c8dfc7dec9ccd3ee48b7ca0f618ee5cd253b1b9e77cb223fd612b471266bf869f4dd2919c4d44ae78d637c369505fde0c7dc9fb0b30c1b6dd3269489cf38c2235a8fd7368723e1341583021528834057792587f0e0f93cc1c06bc27e4d51e6ce385ef163533a0740cf7ab320412adced46d0aae2d184ab9e48910bfa601075689152da9db9f59c65b0b8a79fad3428670d6df24d7da803f0203010001', '\x308204bd020100300d06092a864886f70d0101010500048204a7308204a30201000282010100a63a66da886e8198d259a233ee0347200ae4da59b7365613a2bd5814802d5b3b54137a5998c36301e783ce63828ff69200e19f8a9e48cd7f3be7e5b194d7b76b13608d8d2341633a346b4adab2c27bb6daae4bc689ca4826f257e3e5d9ab3d82e3cefa76cab4a7584c8dfc7dec9ccd3ee48b7ca0f618ee5cd253b1b9e77cb223fd612b471266bf869f4dd2919c4d44ae78d637c369505fde0c7dc9fb0b30c1b6dd3269489cf38c2235a8fd7368723e1341583021528834057792587f0e0f93cc1c06bc27e4d51e6ce385ef163533a0740cf7ab320412adced46d0aae2d184ab9e48910bfa601075689152da9db9f59c65b0b8a79fad3428670d6df24d7da803f020301000102820100430d10bafac8747f33ee52f6d67dbcfd68578ada20848af10db689a66f539c56d0a1b0bb1e5b45ff19277a237aa15e88e3511f5d375ecf8190a5086a7acb0ee1e2a5924389a2910783e8797fc116a0f78fbb39b6a293154a9c7ba6626b4c5f1a029155478099a15d05384ace72988753e4b57d36a23e493be8dd38b5eff1c51b07400b4579d1c290ac77b2da71e48269ed58abf937b1aaf8338a9d861441009fb571629b441b5c1662b2247d0408004c01d29e9c46ab3522fc5fd875ab8d2a22532917b21fd316f113b4c8df53973fcb939eb4dbba6366d0673f5ec3e15cb0da628ac76a3340e35f3f19bc168a0d3c3e8c267c8400e5cc0062c2da04baab873902818100e1761fb6d549e56cddb97a3cb864cf5dbf8e1146b39e0be003f7633943777db433654ecc829062a21d458e10c0691c46decaa1f4699eb53a664589195ec67f4759f9289649fa64c213b64502d891d753824f299fd2ea5ba052566bf8aceb7fc0951f5f39b1051148d985ea79d714bb8a06b2f48dbb59042ee12bcdf842fcf41902818100bcbe5cfc6221d4a3b69f920aacc996745440cad326e2392b46cf2090d96e14a762f78fef60f3fbd19de91123c10dd21ab02edf0855ef2358891161a1275a7eb40348ef82cb08e907a187319b32ed64e8dd5647aaa1c558226497df1997bd7bc5e138f45dee7c45b164a78b0a30ddf983895c488624293947c8941813f907621702818100baa1b77af76fe6348a0e013bc63fdccff3c33c55d4559deae01da6cb3e27e9ac8366f7259f66b9df0c70093ba0aae1b760b14803347325fda3af27e0126e29e9fc769dbc5a9ca54f6a55d52697f391d514e746c3802a739270d60d269aad8ee0f21038195f899c573b88f921c682e90346ac5878027f9b50db2011add275e5f10281806e6e8f27581f6533d8a16aa8764a888e4dd18f1a96509c94769caff8304f99240ae2c043961d8b042d79757ecef0d032af4ced500a3f9e15aa351243612c30a0109ff70b36d262ce05337dd1c9ad5e7265369b3df9e2e65b51320ee601836b4cef270ccb7cc3175fe07daafb6e76220c552d3a7dc9e098d428468604019bd147028180111148e5666931b6734a1a706f0205c585cf0ac63b198e3021ff6e1df9ebabccc524864b8a29684174445fa929a71e7c24826990794f60c59b9e4709a45cb270fff286e3f1e4430e1a14c121894ded9c43203d1563306e2b99f3f45c1216f0f1eb5a420421e38a35fdce53acf55aecc19e7447d886f0a125ea98d8777cd10a7e', '\x302a300506032b65700321009af54cbfcf916c6b181aa10c7f0a080a91183c8572cc14f755cbbdfda1d4622d', '\x302e020100300506032b6570042204202570c6f8c288291a5e01281e76765d120c9c090e7d8229e3c4760fdaaaeb1217');


--
-- Data for Name: ban; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ban VALUES
	(12, 105, 103, '2026-12-29 01:54:20.467818+00');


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
	('2450118a-eb9f-47aa-bf85-a7e226138504', '\x772479bacedc439ca9b09c32f22ddadfff971c2200c84bd5aedd6b1fa0162673');


--
-- Data for Name: code_tries; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(11, 101, 'ask-1', '2026-12-29 01:54:20.157935+00'),
	(11, 101, 'ask-2', '2026-12-29 01:54:20.189523+00'),
	(11, 101, 'ask-3', '2026-12-29 01:54:20.256007+00'),
	(12, 103, 'ask-4', '2026-12-29 01:54:20.443573+00'),
	(12, 103, 'ask-5', '2026-12-29 01:54:20.467818+00'),
	(12, 103, 'ask-6', '2026-12-29 01:54:20.484495+00'),
	(12, 103, 'ask-7', '2026-12-29 01:54:20.499349+00'),
	(13, 106, 'ask-9', '2026-12-29 01:54:20.924069+00'),
	(13, 106, 'ask-10', '2026-12-29 01:54:20.962503+00'),
	(13, 106, 'ask-11', '2026-12-29 01:54:20.995874+00'),
	(13, 106, 'ask-12', '2026-12-29 01:54:21.085106+00'),
	(13, 106, 'ask-13', '2026-12-29 01:54:21.108046+00'),
	(13, 107, 'ask-14', '2026-12-29 01:54:21.139575+00'),
	(13, 106, 'ask-15', '2026-12-29 01:54:21.158194+00'),
	(13, 106, 'ask-16', '2026-12-29 01:54:21.177641+00'),
	(13, 106, 'ask-17', '2026-12-29 01:54:21.216905+00'),
	(13, 106, 'ask-18', '2026-12-29 01:54:21.246093+00'),
	(13, 107, 'ask-19', '2026-12-29 01:54:21.263899+00'),
	(13, 108, 'ask-20', '2026-12-29 01:54:21.274989+00'),
	(13, 109, 'ask-21', '2026-12-29 01:54:21.322941+00'),
	(13, 110, 'ask-22', '2026-12-29 01:54:21.352204+00'),
	(13, 106, 'ask-23', '2026-12-29 01:54:21.36706+00'),
	(13, 106, 'ask-24', '2026-12-29 01:54:22.045113+00'),
	(13, 106, 'ask-31', '2026-12-29 01:54:22.227329+00'),
	(13, 106, 'ask-32', '2026-12-29 01:54:24.496673+00'),
	(14, 112, 'ask-33', '2026-12-29 01:54:24.903211+00'),
	(14, 112, 'ask-34', '2026-12-29 01:54:24.920345+00'),
	(14, 112, 'ask-35', '2026-12-29 01:54:24.936264+00'),
	(14, 112, 'ask-36', '2026-12-29 01:54:24.97548+00'),
	(14, 112, 'ask-37', '2026-12-29 01:54:25.157495+00'),
	(14, 112, 'ask-44', '2026-12-29 01:54:25.323809+00');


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
	(1, 'plan', 13, '2026-12-29 01:54:27.415227+00', NULL);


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
	(13, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-29 01:54:20.962503+00', '[]', NULL, NULL, NULL, NULL, NULL),
	(14, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-29 01:54:24.920345+00', '[]', NULL, NULL, NULL, NULL, NULL);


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
	(13, 70052, 'digest', '{"digest":"7232-aa06-39e5-a4c1-2d71-e10f-ea06-c8b6"}'),
	(13, 70053, 'pollOpened', '{"question":"Discharge the board?"}'),
	(13, 70054, 'census', '{"here":6,"entitled":6,"percent":100,"represented":1,"needed":3,"quorum":"met"}'),
	(13, 70055, 'byMajority', '{"number":2,"electors":6,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(13, 70056, 'papersKey', '{"number":2,"key":"041f-49c5-86c0-0177-78c8-c15c-0d9e-57a1"}'),
	(13, 70057, 'stampsKey', '{"number":2,"key":"c89c-5027-0a5e-6356-0b4a-73a0-7c41-659d"}'),
	(13, 70058, 'votesHeld', '{"people":[{"name":"Member 107","votes":1}]}'),
	(13, 70059, 'urnOpened', '{"number":2,"papers":6}'),
	(13, 70060, 'pollEnded', '{}'),
	(13, 70061, 'tally', '{"answer":"Yes","votes":3}'),
	(13, 70062, 'tally', '{"answer":"No","votes":2}'),
	(13, 70063, 'tally', '{"answer":"Abstain","votes":0}'),
	(13, 70064, 'blanks', '{"number":2,"papers":1}'),
	(13, 70065, 'turnout', '{"number":2,"silent":0,"electors":6}'),
	(13, 70066, 'carried', '{"yes":3,"of":5,"percent":60,"needed":3,"base":"decided","abstain":0}'),
	(13, 70067, 'listRoot', '{"number":2,"root":"d32a-00d7-f17d-669a-743a-f102-68a0-20ad-1eb5-2889-9c68-fbaa-1c49-4c06-4e24-d89d","ballots":6,"papers":6}'),
	(13, 70068, 'voteFingerprint', '{"digest":"aa7a-92e6-f564-8e7f-361d-9018-d1f7-a9ce"}'),
	(13, 70069, 'minutesFingerprint', '{"digest":"4f90-37d1-a02e-84f9-ff98-88c7-8b75-c6f0"}'),
	(13, 70070, 'finished', '{}'),
	(13, 70071, 'digest', '{"digest":"2476-22f8-4edf-99ed-8a8c-de3e-42c9-d709"}'),
	(13, 70072, 'digest', '{"digest":"45bc-9dc8-a264-8ce5-d80b-0284-abae-82f6"}'),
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
	(14, 70088, 'papersKey', '{"number":1,"key":"7c89-1342-24c4-fd60-b992-91ca-ae86-75d2"}'),
	(14, 70089, 'stampsKey', '{"number":1,"key":"ce85-21a6-af1a-32b4-5b9d-7093-7ed7-0961"}'),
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
	(1, 13, 111, 107, 'chair', 'By letter', 106, '2026-12-29 01:54:21.085106+00', NULL, NULL, false, false),
	(2, 14, 117, 113, 'chair', 'By letter', 112, '2026-12-29 01:54:24.97548+00', NULL, NULL, false, false);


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
	(1, '2026-12-29 01:54:19.49959+00'),
	(2, '2026-12-29 01:54:19.49959+00'),
	(3, '2026-12-29 01:54:19.49959+00'),
	(4, '2026-12-29 01:54:19.49959+00'),
	(5, '2026-12-29 01:54:19.49959+00'),
	(6, '2026-12-29 01:54:19.49959+00'),
	(7, '2026-12-29 01:54:19.49959+00'),
	(8, '2026-12-29 01:54:19.49959+00'),
	(9, '2026-12-29 01:54:19.49959+00'),
	(10, '2026-12-29 01:54:19.49959+00'),
	(11, '2026-12-29 01:54:19.49959+00'),
	(12, '2026-12-29 01:54:19.49959+00'),
	(13, '2026-12-29 01:54:19.49959+00'),
	(14, '2026-12-29 01:54:19.49959+00'),
	(15, '2026-12-29 01:54:19.49959+00'),
	(16, '2026-12-29 01:54:19.49959+00'),
	(17, '2026-12-29 01:54:19.49959+00'),
	(18, '2026-12-29 01:54:19.49959+00'),
	(19, '2026-12-29 01:54:19.49959+00'),
	(20, '2026-12-29 01:54:19.49959+00'),
	(21, '2026-12-29 01:54:19.49959+00'),
	(22, '2026-12-29 01:54:19.49959+00'),
	(23, '2026-12-29 01:54:19.49959+00'),
	(24, '2026-12-29 01:54:19.49959+00'),
	(25, '2026-12-29 01:54:19.49959+00'),
	(26, '2026-12-29 01:54:19.49959+00'),
	(27, '2026-12-29 01:54:19.49959+00'),
	(28, '2026-12-29 01:54:19.49959+00'),
	(29, '2026-12-29 01:54:19.49959+00'),
	(30, '2026-12-29 01:54:19.49959+00'),
	(31, '2026-12-29 01:54:19.49959+00'),
	(32, '2026-12-29 01:54:19.49959+00'),
	(33, '2026-12-29 01:54:19.49959+00'),
	(34, '2026-12-29 01:54:19.49959+00'),
	(35, '2026-12-29 01:54:19.49959+00'),
	(36, '2026-12-29 01:54:19.49959+00'),
	(37, '2026-12-29 01:54:19.49959+00'),
	(38, '2026-12-29 01:54:19.49959+00'),
	(39, '2026-12-29 01:54:19.49959+00'),
	(40, '2026-12-29 01:54:19.49959+00'),
	(41, '2026-12-29 01:54:19.49959+00'),
	(42, '2026-12-29 01:54:19.49959+00'),
	(43, '2026-12-29 01:54:19.49959+00'),
	(44, '2026-12-29 01:54:19.49959+00'),
	(45, '2026-12-29 01:54:19.49959+00'),
	(46, '2026-12-29 01:54:19.49959+00'),
	(47, '2026-12-29 01:54:19.49959+00'),
	(48, '2026-12-29 01:54:19.49959+00'),
	(49, '2026-12-29 01:54:19.49959+00'),
	(50, '2026-12-29 01:54:19.49959+00'),
	(51, '2026-12-29 01:54:19.49959+00'),
	(52, '2026-12-29 01:54:19.49959+00'),
	(53, '2026-12-29 01:54:19.49959+00'),
	(54, '2026-12-29 01:54:19.49959+00'),
	(55, '2026-12-29 01:54:19.49959+00'),
	(56, '2026-12-29 01:54:19.49959+00'),
	(57, '2026-12-29 01:54:19.49959+00'),
	(58, '2026-12-29 01:54:19.49959+00'),
	(59, '2026-12-29 01:54:19.49959+00'),
	(60, '2026-12-29 01:54:19.49959+00'),
	(61, '2026-12-29 01:54:19.49959+00'),
	(62, '2026-12-29 01:54:19.49959+00'),
	(63, '2026-12-29 01:54:19.49959+00'),
	(64, '2026-12-29 01:54:19.49959+00'),
	(65, '2026-12-29 01:54:19.49959+00'),
	(66, '2026-12-29 01:54:19.49959+00'),
	(67, '2026-12-29 01:54:19.49959+00'),
	(68, '2026-12-29 01:54:19.49959+00'),
	(69, '2026-12-29 01:54:19.49959+00'),
	(70, '2026-12-29 01:54:19.49959+00'),
	(71, '2026-12-29 01:54:19.49959+00'),
	(72, '2026-12-29 01:54:19.49959+00'),
	(73, '2026-12-29 01:54:19.49959+00'),
	(74, '2026-12-29 01:54:19.49959+00'),
	(75, '2026-12-29 01:54:19.49959+00'),
	(76, '2026-12-29 01:54:19.49959+00'),
	(77, '2026-12-29 01:54:19.49959+00'),
	(78, '2026-12-29 01:54:19.49959+00'),
	(79, '2026-12-29 01:54:19.49959+00'),
	(80, '2026-12-29 01:54:19.49959+00'),
	(81, '2026-12-29 01:54:19.49959+00'),
	(82, '2026-12-29 01:54:19.49959+00'),
	(83, '2026-12-29 01:54:19.49959+00'),
	(84, '2026-12-29 01:54:19.49959+00'),
	(85, '2026-12-29 01:54:19.49959+00'),
	(86, '2026-12-29 01:54:19.49959+00'),
	(87, '2026-12-29 01:54:19.49959+00'),
	(88, '2026-12-29 01:54:19.49959+00'),
	(89, '2026-12-29 01:54:19.49959+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(13, 1, 70070, '{"attendance":[{"id":106,"isEntitled":true,"name":"Member 106","stays":[{"came":"2026-12-29T02:54:20+01:00","via":null,"went":null}]},{"id":107,"isEntitled":true,"name":"Member 107","stays":[{"came":"2026-12-29T02:54:20+01:00","via":null,"went":null}]},{"id":108,"isEntitled":true,"name":"Member 108","stays":[{"came":"2026-12-29T02:54:20+01:00","via":null,"went":null}]},{"id":109,"isEntitled":true,"name":"Member 109","stays":[{"came":"2026-12-29T02:54:20+01:00","via":null,"went":null}]},{"id":110,"isEntitled":true,"name":"Member 110","stays":[{"came":"2026-12-29T02:54:20+01:00","via":null,"went":null}]}],"chairs":["Member 106"],"entitled":6,"finished":"2026-12-29T02:54:24+01:00","format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"other","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"planned","text":"Of last year","title":"Accounts"}],"key":"MCowBQYDK2VwAyEAncTHj3sXEbmn4plDggZeFHIZptsAGUZ_Wex_cE2ZVjY","mandates":[{"ended":null,"given":"2026-12-29T02:54:21+01:00","holder":"Member 107","note":"By letter","principal":"Member 111","source":"chair"}],"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-29T02:54:20+01:00","timezone":"Europe/Paris"},"officers":[{"name":"Member 107","role":"secretary"}],"offices":[{"from":"2026-12-29T02:54:21+01:00","name":"Member 107","role":"secretary","to":null}],"opened":"2026-12-29T02:54:20+01:00","opening":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":106,"name":"Member 106"},"closes":"2026-12-29T02:59:21+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":1,"of":5,"tally":[4,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-29T02:54:21+01:00","ending":"ended","id":3,"item":null,"opened":"2026-12-29T02:54:21+01:00","present":6,"question":"Accept the accounts?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[4,1,0],"voters":5,"votes":[{"answer":0,"by":null,"id":106,"name":"Member 106"},{"answer":0,"by":null,"id":107,"name":"Member 107"},{"answer":0,"by":null,"id":108,"name":"Member 108"},{"answer":0,"by":null,"id":109,"name":"Member 109"},{"answer":1,"by":null,"id":110,"name":"Member 110"}]},{"answers":["Yes","No","Abstain"],"ballots":{"answers":["Yes","No","Abstain"],"ballots":[{"choice":0,"paper":"cvn4B3_1-IT-X35SbHJUBjJ6bajlHASnngsQxI1jt3AUGNmLQsmY85apdA7BxAh41q9whqvNNjRWNQq-xloSRzbQrLiUX_VuCGS8BOjc5GBKNQjqodPAYYKVFL5LCDCcGJZZsGveBSmtuSdylBIWXZu2JW-mjqyC3rgkEZG0-Uj_L8--R5ZEprT6aCErymE8fjqrEiWmgjHvfsMmicfpmyoGOEoykIgQdEtVBVFDGe0_7_LvMADegQgnLu13ubEFZP-yAY7eY3YVb69yX5es2ioR18UksJ9yoAvPRKE-MjuXpdEDO8fw3299Fd24rjebcmxyQkBnIsyp4B5mgC8Zig","pk":"BMpq8bMcM5Sh-hnmuYxyGUXiZYSadSBAIpiuE4vQZ0DnhBXyArRjQTjToQmaNUOMD-34QRIcHo7kgzvmMAEaDFI","prefix":"UpG7kFpXA5GFGDGuJJRsdMFDNBjZrq0lBJtXBmqeCvQ","signature":"rKGMoFjzMD037xooRjsZzkkMSsp2mWDfC9A1iSqAZtekdvTxfR46CbWaimubdGQvj7FIVWZx_7yW1nYH0WsAyA","stamp":"WxdipV6ae_xFcpXs-qto7K0TSU1pnUQw1jaW3beVOe9zdHd_S3-OaGOgPx2ihTnVAJJfg--iRxR0RYpQo6OBDw"},{"choice":0,"paper":"ZZz35YELo5v09x6GexOIZG2-61utiUJ56At6sWjXm8Y1a1qamQuPSZKpijm9w0kHBWeimXkHBGYT-voATgyrgQYTwb1nuXkRJFQRb7bFnAyGH_ZLASGYfWaV-P-upoRjRM3wCR_aM1G5WmrgRR-3re3N_wua5LTFnjpdMn8LsURQmV8XAxG8uNyFM_tBCITmOaTuc_r1HzF1scnlA_vbY6LNjS63bFo3eiVWOME5VW_w9kdROrZce7zIfqsV0gleP_N2CWh84-5L3vxFlWYdYbaYJFaQ6-aVL-_NKN82DW6Kb3gOsnU5Abv1x-YPVTAHlNzRnlZUwKaXkF_VHR2MJA","pk":"BJYirnGXhg10FTVoqGpSekb8owU1xnEJmblFHKaeLpNRQCg34zg3ffTbamX9fQjYZ4xb09NHRZnUt9x2GJZAXDA","prefix":"LtrNq9rWzcsu9h2xjDIBgMeqZuyzsIiKpqizNQ14IlU","signature":"jKNiP1fhayZvODnLpSttA8nWLUaRZVC_MFgWIxEC3CoWhrv71mSCvAyywU_c6i04ZzurqsDNDI3yfZq5kVTCqg","stamp":"5vtZc22UkjegXz24LxDNxKG2EeHUz85K0gItoLiAroK7wU2-HTFjDDUluoyY2ZGauMdJr_pmWEkRUKeJQBX2BQ"},{"choice":1,"paper":"maBvn_Jk-O4xtRntaKRpPIvinE8dDY2K8qN__5LfOLoWbwVQxnkMnJ0ytoezaNgC-t0vC-FXYiXF98CA7ufmE7Zeavg0FgJPRNF1SWx0m4TW0r_nv1VhZWbKxs5sXS8_2GtB9f4T6U4JjG1zlfM-yFR9ETxjPig2KpRRTuBWikouaUe_8qV-8yVYhZdrWHvdhV-0XMHK_4mXlpjtu4x7omRgpwTTKhP3j9zKgvd5U0r0li081cLz68NncnQ8RUYXljGUvVc8chrmhwho6wNWFfXpoNYinL6593JIjjhl_tmjDk7_JDhGa6IoV68n6t6MYYj7iv8IL_EN1DexoVvUiw","pk":"BMVX43WVOQhPaE8FFnap4YcGu3EmYxMTe2rxpiqwK7koVlqfA-tsanDZ2w5rWWWjfK60WNecv9z5kzVDAWom3CA","prefix":"4LwrPxkJvSL-ZhTj4MM1yNW5cMFqqtTazH-YeTKtCRs","signature":"X-Qqc1uoD-gVF6M9Hn3HeA9NAOmsqaa9zZzjJs4Ar7kLEAgRUgHXu8oDfgIn00ptE9hTwJ1wC1JDsx6XfVEqPA","stamp":"nFBUiRoTet1Y-6_F4pT3afdqNETObZHlt4QNuEJdhDqhS6B5rVhR0aTEIkDiyOuxSA8HllaomAT_JUopfEmAAQ"},{"choice":1,"paper":"ChJxneyuKPhOrFMlX6PLosEljGdiDouYr0FVHTdUvPpqeuN4G_BKoptl7zUt9Qi4mTs6bO9ZeZ7avdDgrMQLja81UoqCoxWpNg0qDu90dTQEL7Mc0-KdmwNcmj3wuGw1TgthyTvh3Fa7LmkrIImvVwapBy4w7ItwTy8jannEP8VKgecQGffzASHapkscjkC1isZzHLJOnM_DDu5NFfHl9xhUvW7IukM0xcT0C7MLMs37fzceApwvK0E2dSG5GliDRcHOv2qHc75wvrxeC_Uw2gO3vHdk3_Jr1b0lcpYaAXXoLmlGS367T11CInAjsfDgcKJ25eICZa-CZ-SGlzHzZQ","pk":"BFS9U13V9pYyhxtQopBljnI4jzYU1Rl5QUlswKm25-ASdTCR7wCxJQtJYUG00-ZcE2almPnV7AFaFwO1EZPdGPI","prefix":"TRoZIcnD3nLm_qQVh7psd9kfttZ4mtqljdyp9DHWERs","signature":"l7CBo_FjhPih-lllgJlWwAt2LoMtDJt09VOSAWMPCIPQ3bGZXt3yMtZFEWgDAET9SHyHA7830_7BwOIUvqY1cA","stamp":"hMkgCHmGbVPaVzNfw7rQ2rsiue7TxgNFhx-O-e2TmReM7Afhz_cNHUwQLqt0-snk3uD0X8fUjDICMIAUdH5gAA"},{"choice":0,"paper":"u2V6EKNyBDXPeLOEWqEZe0pMen6-62s7_TeEQKhk3uikGuEB32R8xl06R9jRN7EsPspjtMp5cBCiof9e7IchCR9RzEuX1emqPdS0rBUvPQoVfn87f2Tn0NS55OH0moFhF0Ysu_2B6Haytiw09bn3QkmU92StNWOCoBhVMnKYvPMMxi5DA3GYIX5AUge-0VF5peLo6g1juwO4NacGhqoM8x5iLdislWbpZiTva3vcdroLBSJgLzRxdEn-J9bMWzMJXatDRL-b6j7lnGnggUJN6Fy83Do-6MucyBs052IgRpSjhnQmdRYeMOqtMbiVwKvP55VXN8kcz5lU7aK_UjsHQg","pk":"BEoVh9JZkgB0aI7Udmj_x1bWVY8fIJYEr8o2HIRNgVnvb5Go4DIoVRjRAnUD9FTKhbJzA8S5rECjCKC__9rf8kg","prefix":"gzjwf0hFM2t-4D_xj2vEIz_dqR4ERnaDjdQMwjQYyL0","signature":"veysoYW7K9znthOTXLI5q7kSS64cTCRQF9APlu6tJhnOr8AybH1qbeiNbCGbQ3PAbFAPWj1pCUOth1QJxYuuiQ","stamp":"EM1m9qr50oWmxT3xDxsB6sPsNawUjELZRRMP9EzDiT6JrBZ0wox7Xnay-xMkqdGdYkYIdWSJU5e_D96zZuB0CQ"},{"choice":null,"paper":"AFt1FPx1NXtkyWvITsFY45q2DPE6Q7L9y2gQO9xya3JtAMmgdhWfBDtdSnadwdsFflYRd_NwGKLsdFWPD3FY8c0OdXuF_F_tTt27Fipjnea08-1nQOx7Z84YOHVVL2AnL2OR5DTgtPJ-I8DVB7r-TjNaRSB3rMw1XqImRCzJcZlSUDclS1U-3J5X-wvdSemLW2MAOupuPNHjiEOmDpISxM6Ecv_lyTS05dNib6ajKvIn4YKxe1P8taDkqbgar-oGC50PFHgQ5wTYqZmCvy7qD5Fs7wKggTHNfIZW3z4QSmBgtUhbnW0v8MWspwJ-O9SYpujp04NbMbrPx4Fn7JIz9Q","pk":"BNFx-DJvzRY1SCqkpfEnkz8qmcW7DRLs672Wa1eveUDy5Qk-lDRYPR8w6Yb7GAGg9ZeDVsWeq3zEF3dqtZNi4GQ","prefix":"ferIMAHIJKTJbh-uDkAi9HKKBRgntxSKduoN0AmqrTw","signature":"ZgvDkuhUJo_cup6dChB-0ay2a616aBDNHciMkmmaELiJ8fS4MhBt8vxqf3a7LdDqDONM-Jz9Ni8_Rq3fMDROGg","stamp":"E04ouJMEhpzOaCr6sgmoZjAQBIOXwVBubeNPEULtUdsOPj5fqKfRinVHpHjZIj0IJIDTfOZHGDPR-nczZsrsBw"}],"blank":1,"electors":6,"format":"plenum-ballots-1","key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAzsH2XJeZFEcWIuH-175buLXq_L_ebl83rFFUYYUGywAAXwMDzkTLNj0lG4QXoky7vfD7JOhDyh3eMeSIPjjlw6Pciu4hM4N4h-vYyWIfktAF70tebMuLXoe-Ikuxkp-EVs4xxq1oCvgTh-pG6SWq0F5wj3Oo8jYqdKOgLR0s1UWO-rdH2zuIEoirlUOI8cd8k9uvtGIruK8Lde2SIAFca2b4LeQ9Kc84ICrPNbHC8zN7kUU12SqTyDbAav9Nk7rp09wlu89L8MpmnNYCwqmkNe0LxsBdEgkf8bAffX5qUpQy9JoTW4o_7Dv3pA4We0wziCKaHUqImLZ7e7FX_60atwIDAQAB","meeting":13,"papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"poll":4,"question":"Discharge the board?","stampKey":"MCowBQYDK2VwAyEApB_9MdNNRrINaoYgMduj_3wdzwKoiPfkdgbLT6M3_S8","tally":[3,2,0]},"by":{"id":106,"name":"Member 106"},"closes":"2026-12-29T02:59:22+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"secret","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":1,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-29T02:54:24+01:00","ending":"voted","id":4,"item":null,"opened":"2026-12-29T02:54:22+01:00","present":6,"question":"Discharge the board?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":6,"votes":null}],"previous":null,"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"6108e03886eb086d9b3df16ce683d1f452caecde1a19571b6f1f01fd823706a7","isChanged":false,"line":70028},{"hash":"f021f83fd2b89a5e61f881613905c3dfe389c5abc7399993041df4730d436b2f","isChanged":false,"line":70029},{"hash":"7232aa0639e5a4c12d71e10fea06c8b635b597d6d0cc2d04b68af5f569aa2c14","isChanged":false,"line":70051},{"hash":"247622f84edf99ed8a8cde3e42c9d709b1acb63d5e50c4a5d24e1de96647f7d3","isChanged":false,"line":70068},{"hash":"45bc9dc8a2648ce5d80b0284abae82f60635cb5b216c1ee2467a0b4ba6beb875","isChanged":false,"line":70070}],"version":1}', 'MCowBQYDK2VwAyEAncTHj3sXEbmn4plDggZeFHIZptsAGUZ_Wex_cE2ZVjY', 'ynUdOQNO8sVWJlkSr-vvlLVQEG4vuEdH1L6hHnBDxMA_arSIlCT_wTz0UF_Fem0Xy2jE9mgNWQ8yJ3wIlHyABA', '2026-12-29 01:54:24.629131+00', false);


--
-- Data for Name: minutes_note; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes_note OVERRIDING SYSTEM VALUE VALUES
	(1, 13, 1, 'approval', 106, 'Member 106', '', 'MCowBQYDK2VwAyEAncTHj3sXEbmn4plDggZeFHIZptsAGUZ_Wex_cE2ZVjY', 'Q82tQd8-fjjzwQP2Mw37NzXrtXzhOw1x1G_8fwYhUma900U7ytQTwgvo34jdFtOGesvbEuHLKmbCOYJeW8dkAA', '2026-12-29T02:54:24+01:00', NULL);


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
	(13, 107, 'Member 107', 'secretary', 106, '2026-12-29 01:54:21.115047+00', NULL, NULL);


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
	(4, 106, 106, '\x0cee4d8e5bac63d795e1f09aff9b0504915405d5479285bbbb81d1ead10757f6d0a8d9ed50c61a5e8a9ca34670a34251c78e89dfda874ce84d1b4dc4c2d0fc3f86880f63e327e2c537eccd488360012f2b4f26c39d99a407193e0879c6df80570c26a06a88fe44f6d983414481f7c91540d8e7107a6331749a09860021aeaf0929cdc71a33601825ed7f33a5d31672218e38b27b4c01285e59cdf170c046bf521bc3fdcb06821ea394c2bf658f5c7c191db7bb170f80293dc6a169af24597fdbe7461700ade780b54c662d84d9a4ca1653b36b1a3eb427d02fec04a35ea07439c9fd5cd36d2f5a6182cb14cf152b0056182205833fdf52798765198cca6bc5e9', '\x65b4fc73592f5234050927f84c2e32615c248f13d9d0e371246a1bda8bf479a357fdb9849a7e9cb998fa141d733226f79d7512b80efec3e1e696c47b330ffb3cc46f3fb9a26eeb858507aac59c3e042584e0fd6a742783d496b42c689b3138b15aa532bb582775a478253589e2cb59a9a4f725d518a8183d3416f00ee377f6792b67dfb272ff61f931dd7fc81ee8c7f574782540cae14331c719ef1f8cd7fee2bef9c737fa02392cededd5755050d0edb9a4b28836aceac21d99bb4df5423f728df9e6e2c0b1ea8fd72dbd40220ed3d2373778ab9b867a64c31113d487687d66366319d9c69264483dfe217016257206b4832c3b007f85b8b41a4e0235ea65e7', NULL),
	(4, 107, 107, '\xa557eaf8e39e497721deb48d5e3bdf74d257a7e0aab453e916d192fa17dedd4341d91969d7cd029467825cc565f774ed5f292d47051a2f8cdc53c0d4e0c7714bd5ce58cfb262e7f6df0e710f2d2f0423483decb1e92ec7b1c7e399e8cc6689d68467d9b3f03df63984cff16bc0c636f79ca03024bc4164ed8e1f0ed6e2f089233cad60011606d2e8447c5e9dca09d30fdbccd022abd4fbbf04a36fa42d12974ee4c93320b57d26dccbe98766f6e2ff83a76be45718a0af8a86d8a34a4dee7f748c588838056ee7feaa1d243920ed3afc8889bc086b0c0b9c800f7a0da05a8b730926e2a8d99d09187a8d323134921e4ec68609ab9e092137df2914d10757b630', '\xa163c76ffd9b23495a72ab8c7f1199b833eefce56930af50429557c0c4460f3158373c1002577b354267e5cf88768b9853b9afa975176bceddd784c410b0691b3611c5cb17a530dd5eaecc3e99e6228700f5fc60d4a2693dbeeba20f3b9f2af2ec8b63eb954ccffba3809458bf2cbfabc02a198c624d4f137a5ccdca3dd7290bb0901245706fb7effa3607fc01d2fa078332764b8e695e1f86428d8454550ea4ac466f8d9587cb5bdedf6c2d25d2acfdf4a7c392b55b8abf516e12937b054b7985654668e029e84d5496a92d1db3cdc36a82d2edc4453ce7c47092877dc6d7f40f069b2f47a3b83082634fecf20b53e81ae22441e6d2d3abddec666d1b26aaef', NULL),
	(4, 108, 108, '\x6dfdad2da36c4d9ba731bd014a1f9d874f9d4b0c43fab9a3d3844c9369071f7922eb8a3e9f0f7cfc55e0dd997e8fcfa030f3c7bd5ebbbe0fe19871c82ed689d372fa09e3d5cde8492aaa4c721a361467336b167727d61b4dffa0846ebaf9a168ec0a6dc51803feccb38b606826037d9f345d797fec615658180bb3ccda32fd64289153bcafd7393bea20fc7624fabb718c3912e2b6559fe692deb6a9417b288c563365b5c7288ebf505ee77fec7f10246e65853c51bfd5388cb303e04786c340f08f51d13d6f1f736dc18480b6b5f7f6c07479d50790b83d03be4c103594566af3abcf0ef0e5223de58030a6fd0ea757e76b6334b0ced2d69e4b915811b231e1', '\x0c050259e8c7aed00b63d71b1b4551727bc156e60ccd2894a2824e75f4ae600a6d7c8950b250db871af0cd61f89728ba3886e233419a6998bd905b60f90a132b6b7147e3682c3a598d747936ddc8b32e00206babdb7fa845ba7ddbfb877062db0417c36fe946cdb4c329fb667971cbde19bb8f7e2be6965f78ff0abba76d8e5085fd00124eb3ea82168039cfb072f877235c7c72db394118fd610d38fa84faa53358bfbd2636ae24fffce25955cb4c89af99185fe1cef1b0607f2694abeebef2444212b88965488c79e19ef487608dc2869dd8f7702b101feb6ec5e8b9d402f0c04cbab89283226f510762246f704559c1e5dbd806116936dd8ebca864e92a20', NULL),
	(4, 109, 109, '\x9e1d42bdc468a6f67eb5928f012e34309457882581234e2e8fac6561059fe29e22f95fdafb4b180ec8763cb003a49c7b4a85bc1acf5a79421ab8eb62ebe7acb3053c149f3601006d53d680362488c1930e7450191e9299c6903198268eea24604ab0bb88816244137556811319e86676dede7a2a9f08776e42b2a16198bd5b6bd23f522d08913b11708b76f6529baf4ae6bb9a29ff1a17b054b52e6636548cc9f688a37a3495d0a4ac0983f7050073ac0e726b010885917c5feb65839ae3ceb2642081e839f54d845fba9bd48266557c452c52e32352e3fdc75ff0148e8e3db49e4bff47efc0622c3c9056507a27c7514a2195cbc358d1d2ace06db78389c342', '\x3e4a4b2abb20737c30b4d6418dbe89458979b3afe04b900aa7eadc03fea8e0e35ee866664de69fd41d81396a73f5a4c9c6ca77f4faad9a16e30f1cade48ed86183882af28deb3f3ff3b5911c923d334609f5ed9e51af9ff452a7ae0c2de6c242f10bb96434f5bf96ec20ca5bf9bd58293001a9fb902037b610f90439763bd47f5a2cfa5cbae24bbabf6b9b01a3c1aad505827bec16fb022b78c6b1e564900f40f2fa39973b8b7eed820728832ada06a4d27a1c02134d00fb86fe8b388d18263a7315386755de870be17d72250bf86c0a7a544463f786c48bd10cd72e2e250f279ed1701c1ec89425e9f351aefdbbd4709bf984dc9570f943ec424ad8d176f632', NULL),
	(4, 110, 110, '\x93ad8b78d1f7cb2f1c7756570afdbd8ad6d1af1bae6e6e49eaeb4bb8b9d856ef7c4b5f6d4ff3a4750125dab5c2f907103de40f307cc185d59d7765f4c62af48174cb581557d00f966b862cea2ddebe0f2acb100f6e0fc6a6f560fba99c5b5318602b432f3f0855a0d2cb709cb5fed15eea41247e2219ef14779def10208aa985c1f56bf8fd8df547de7082fa6f478a9874ea4a2a33e2ecd74c9816e51efd42a30f37538424bf04a3380e2541bb70cc95e112b3d6fef3e4a7f537c7bf554ab67851b88999471f611e82b78fe16ca60c3c79756e89b2275f66094aa927ab444d30f200607b7d213f5ce52b3cfbdc014efcd15940bf450c3586aa0591ee16d27793', '\x1835d2a81eb2d3f421c3cd7b0593313dc865061857436ef30e5aafec87b067d3bddc110d14173da5f21933065aafd898a4aa09e7694d7929d952d35a71d622db5654273f8f9c1651be84de24739d56362ba7fe3f832013ee573cd8d842f56a667dc399abec58695733cae85d8314876a0eefd73ff1d571592e236f0cc52a8245ce96da6f43e32f46269e2021ab6a67c2dca27a14182fc5ae6dea2f73fe0b1e63bf9c4658bae21dd1d21761d121f47ea534b6e5954e1f10651868c8d9e83080571e294bd8151eae611af0f4ad69281000cb319eb15fdb280fa5f910407cba70989034ef05fdb8fc2e321d81f8cf0bb2777fa41c7a6c4af6193d64e143452114e4', NULL),
	(4, 111, 107, '\xc597c54ac6a26edc240b2bea4927de1c7aa99b35687689ee47846ac5b18b83e140ca8b32df76201675ff25d853c1c412b45319bd1aa53e276f3390fa69f70caaf164f0afa1cb18f07bf1f36e640c3691ac4460b6e3f03947286c2c66094ea968331e27851b87afe05f3bcad75d78704c3fae650fd8bf75cf0ba02c3da75628504442589b9b59bb7085e32101ba58aee7786c763dc072bf027cb0a4527f87ef07fb808f02019c75883a7d5f26b4a0f4492fd851554de67a22a9e64e1384b0cc06ec03ba12bcdbd7a83d512b7c27a658927bc66f13b02f247bb5489b73f59b956f830b8cf2a33f45fb50846b3fcbeeb17b1a70dac8852eae9c72c1a23f0c46cb93', '\x30a26f41f5650f2d53250951ce36e376b729e02adbadc2d6b91e9c88397ff6e3a5ed378038b315217544a8f1ea3e3be8ab50d220b62ed86a0508177800146fca6f1eb6deca9c111b3ce90056dd64944e80fded71611a5e66a1b0c020b9ff2bedd2ffd680a69487f570ab65988181fc488836d9c6cb9814bd94e588179bf644a8d2264fd2ae1584443531bff16ad3806426d1c8675780bc54b696e2b7bdf663769f52c0b51709c2815d53b05455c8a648c5bfba7f3bb56c979c55b05b98e6982ad434697059df70d1f52d9f314cfa8824510fb0ca0d3304f000b0c0c65dd90c22576ea6ff660c596fe3d0cde3630b5c13e99eccaa794fddf2d3b6ef072570c74a', NULL),
	(5, 112, 112, '\x149ad8769fc761951d63fbac3fb03f723a97602a377d97c105ab7d78c6d7ec3d035ed86547e9ea38cf6b9c21c7363adffb00efafc8f481c481a253ff15243c3fb0f5107a7a186020092268b2d19a26d6e7a3c68d7fb5424089ea85f374c3f5221a7f559c0f2d3a36da8673b2ce59ded191db79e179d654e2866ad69386368871d99e18aa09249a2043acc4c98244cb2164c58bd0e0c644cb0c8f2a9c53387b8764362097fa14335b7f8d270ff3400b105940c20ca4eb6f2da350ca32dabf3862bbf20cce1c1e4175684409bebb1a89f1e7bce78143f0e7423cf3eb2390fc9de8d1da0c065a97a32dcda9ccd6d300c2c2fcb7d43dbea5c05c7ce63fb097a595da', '\x8a1e757e73f8b0e9fc27f7d4581247dc239aca7b92f7e4057909cbb3c0331f6d1e53199c39907130994b6a456dffa4cc703a2ec3479b67a8521b8de6b54eaeef17b0765ec710c401aa223d7e16859c22be3df8d372de52a96fd88fbb3af05f5d70bbafc903be1c5db184b8139378856f638e50d37bd3599f293b4d31b0aa55c3e120ee7870af969b30c707c66a7cfb0a2e02742cc5d0a646c6e36f17a4d78372024b190af7e876e41e59379b429b97d9dba7d5816d273148a74409e3a8256cd3b999b59b34953d5a3ed85c2371105fbb1df39282d5c91e7662e6b3e8ea2113368a3e83d6d38e74059e13f612bfb98c2286b46a3389bd8f022502b82ae1b649ce', NULL),
	(5, 113, 113, '\xa023da59bb582d09ba8ce1064bd22826a494cd3ac6a193963f4f68d485bb322e76b77b834a75a27c52b5bc842262904fef9e92c1f222f96cf04c7e6d770c6bab34efe23f6638c84fc93a4b2f9bab40852182f82110b89e6e5ea973b134e1c473dd5e78441dc9ac624adfaed6d2662d84c9aa81c4336d332eca3bdb35eb82958cc33a59d16610e0efb2b605ba8dcafd9a54305759c0632fbb6e64718d4d277456dc203b069b2fcaaab2be3e0c88c4e6b9e1e44c0a3b5e9fb3d2cc47bb80a1c493e68e22962068c8189a373a667fe01501bafc75ff31404036c50043128cbc72140b7484482025ff99a58e82c886a73da8ac681ce07257be3bb69855c057098e9c', '\x901935bf5593e424210870889a47334bacec5236a67d476010442d7b03bfd5754423d9acbadfa1ebab572e17609b0daf149d8ee953d884ef48155e9d7bd72db86a766ecc14f0e4867a842e8510d582800fe1ce157341c85caee9974ee9af88d3e6cf750c61295e52c8b0b8e15bf1ba0f7831a610c596e2828d03021469d716914485795b709faed5b994859876ec0d2fadbbb6a7207feca73f66d2182dde96d1f231f2655bd523d98bb45df84204c82e8682727660424d4d20b3045afdb2e549dc355b458cec44723a0744a44061c5f6399866604b5b63f2bddffe36bcce58f62c91a08802286397cd934d47f11fc8f00c75ff214e3a1c4c763091c837aef3cc', NULL),
	(5, 114, 114, '\x9b1216e50ad36d04c1547da168e42f085f22926b1e9f3c3cf2f8504113b3f4bc61bab5767cb0b55a295259c12abc38cb34f542214d41a8fc26c341ca3b450d6cad794ac7c6b551a84f920682f5bf6bb019d79d8c24442a11f102278e0b3f9abdbfbe0b4432b4a91b67d2e95544ce7d34593d30086fcb19ea40a4d55fc94adb345e4e8685e42bf3b62b716d10f13ae8d0fea273f89ffba0f18a02747249c7bfe6e3610002ba72d0b9bf00ed4331a9dce70226bccfda52a2189a51750453011ea842f9449a6fde25e3a0e7c195195aeac8e893dc91d44761d110959055b5c1b77a11ae5a541d8888fec20367c8f6caca943e4a3b7697ef2b6500880a224f338b15', '\x50d75bf8662af255ac2e7e0619eb422583af45bf90847e479be9b3116a09d34f8cf16ed09a5dcac51e30510955506ebf3f22e7e3607ff58c447c46ec9331d35ac10fb32cd3b5b494360f2791b5de86c183e4f2673a646b957b9b52185d3c9f13e9dd5c2d6176361229569b251119d894de534db381b50cb5332eb6d412092d84feea052cc08732af585dd63bfd9dd04f805c02e4dbf32f7fd96c70e2764a5e4ca6a4a785a3957db0d76a5de79a8e46236e4929613eed849eb45d96e7f7dd0cc55cd95e65508fd7592490e993e93de56296dc1ed77520435fe641c3b25066e47df3dda7f52e526bf270ce8749e8be7f0d8c67d612a77e0e7a56624eff60e66caf', NULL),
	(5, 115, 115, '\x6499a80a121bc72c97c840f9826cafdda4326a7526dff85e2c2dec493c1b333ef04995217a2723c5f6766110c62aaf26bc1294c95e84b306b534577adef7deaf3b563af08d30a0990afc661b2ba185f7365e4a270b5f8e93a8efafa3b902ef273f1abd7e991eeb4e34f8a52d8c9537f64065c369e699cc5098ad908ff7a2ca06ff5d9bbc174eff0f27f6923ed68abc66ad314821deb69144086d6d08a22ea5f8da5819834e0369ec4850fba2560b3bfe21455ae70efe26c201e188735b47d09588d92a2680c305a18c8bd58cd67806f5b514d4439e5b2d4745d5366ed760b782d6aa1c84b0745bcb45b866e08f40822e588462fabf64088534e8fb8c6111d0a3', '\x556e310d7753c02f15a6a3776e3920d8e79e510c7472e5b0dc4894e4c4716dad8b7ae2245d064408cb08e7c8b4e4e8f15c77c6d00ca6c9bd40f8eedffac4f4a308c745cd8f7ebe3d9b7c46fcfa6879aeeb0ba984cf838eb322feb069d05b7fc45ff621a7b2907f09539bf1a08fac2444bf678819ffb4f2f88517def3ff9dadf75c835111b561b6498777cfdf5a2f3f294e7b7dd4c12230f1403d47f6dabcb23a6d19f529ce40dbb53eb72c7fe3f1530feb9e86071d83520e856cc8b50e530eaf4af1c09341688b956e6fe4058c22efaf99561613001c8e09f104a17ef7e901c8edd4397d7fbebff87f8386b72459bcd4cec7454eb7c148659eb2cd781a10a13c', NULL),
	(5, 116, 116, '\x7ba731af426db279950053206e4260828f72beabdafae90e10d44b96bd1bab9c44dc663f9e6fa878fd7f9b7c07523e95ca2acc74860ed13ea15eeff21cc561bcc474222289d0c2471c9e9944cb8b06102b0823379ef87c6b08fe6016a9d37593a120f756b980c32446667e51d5986ec68c4661b6d77f08cf5b812b98facde24448ae196213d09e6b69be4a90bbdf27225b6f20c92336bb286cb2500d7acb3583fbabfa5c6ffc4a713fbd04868245756aa2a60c356c7ac79ac895f7acbf061a0f4ea94f193bcea476b8c8cf2e159a79f27ff8c22d26eeb5f4e4e5e626552b1e711b371d52d84627d80609d26fb074a9e6cb98706a3f95cf40ba9f35a8a8d8cb6b', '\x44e36d0c12b4ac29050d4ae04c4cc7831f3520bd2826d5313613d4431ad51f4425025350dd58f00bd40d6bae48f4aba3e4a3b412ac03c4e7268630d2191863f023ce37c15352ae93b9ec7f065747b2c39118564a14eeb10ef674f34010c7e8c6fec4780eca61fb87da2d5e7d8b42f1d6e0c3a159f648477acd911fc163af36526a48aa574990948bf6073c85b543376b435c6d30666c2f83ee0b72ab2d17304575f2a998b38dd0208e5a120caec9ba659dc7422ac3edd8c1bbd795fcead7c45ab2d7ce303865369836768bc662084582861b5071417103179a7664af69eac030474240c3ea3dc180e6c57fad1b374ec7fadb2848963a1e880c6e63974485a503', NULL),
	(5, 117, 113, '\x793277d0f6fd119bd1de19f9b53f0dd90ca0e7a0e579681986796d95b69bed558960c9f6690aa2bbd9d8ce083873ce0be40d34335ea638377e3f4a7ac86f1ce405e1261b53cc4997a86097644ffa35f7dcd1fc4492ab7c1d4553e6f1ee46e3cc4a35bc0830158fc0b507697533c56070e8b87b865358f1bddccc3fff5da80ec8eb1661a8ee00c7e0cbcf116f579919fb571632b6542ddd630994dde945cdef75effaf6007421942efdfb664f911e5f3bb48b60c47636b5de238b9de6797b43a302941444d253a547d1eafff90c60e7d52239c8d30e8597b7c0e60cb445e3cdd6ee895890ecc9dbed843cb7a71cabaab6e59db857e6a1d007bf8b3ad13eceda00', '\x8dce955a826cc8f024530eb1e8891864b9b663b0985127b1898e1ea851ee729e44b952224b70b89a910f9e0676265500c9b0e8a96a606c5bb1332794a9a1890f499df7bcbf5c9e28c098a936fde0387267db5f9b892fe50a62430ed990c704792f1d48fea28f184caa055a35f37efc79c939dfceefea05d067ec6dd0a7acae092ed7b12218a40813ec3794966ba4dda318552d7e47fe90d01c07b71707cfc21932371a98b94004e68758ce1fe004bc4be3dd3c8268e8bf207efc31738ae5cb311825fb6bfd120c3c6c042c0c62da60d77f76d4a4fbc75213c1b19b36170690ddb7b6e63a2a6c80d090d566fc10f4f083f93e28333dcfc85daed2d1fff516b30f', NULL);


--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 11, 'Tea, or “café”?', '{Tea,Café}', 101, '2026-12-29 01:54:20.189523+00', '2026-12-29 01:59:20.189523+00', '2026-12-29 01:54:20.23349+00', 'voted', 2, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 12, 'Tea, or “café”?', '{Tea,Café}', 103, '2026-12-29 01:54:20.484495+00', '2026-12-29 01:59:20.484495+00', NULL, NULL, NULL, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 13, 'Accept the accounts?', '{Yes,No,Abstain}', 106, '2026-12-29 01:54:21.216905+00', '2026-12-29 01:59:21.216905+00', '2026-12-29 01:54:21.36706+00', 'ended', 6, 1, 'motion', 'named', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 1, "of": 5, "yes": 4, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 1, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 1, "tiebreak": null}', NULL, NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 13, 'Discharge the board?', '{Yes,No,Abstain}', 106, '2026-12-29 01:54:22.045113+00', '2026-12-29 01:59:22.227329+00', '2026-12-29 01:54:24.384997+00', 'voted', 6, 2, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 1, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 0, "tiebreak": null}', '2026-12-29 01:54:22.227329+00', NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 14, 'Discharge the board?', '{Yes,No,Abstain}', 112, '2026-12-29 01:54:25.157495+00', '2026-12-29 01:59:25.323809+00', NULL, NULL, NULL, 1, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', NULL, '2026-12-29 01:54:25.323809+00', NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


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
	(13, 1, 107, NULL, 'speak', 'On the accounts', '2026-12-29 01:54:21.139575+00', '2026-12-29 01:54:21.158194+00', NULL, '2026-12-29 01:54:21.158194+00', '2026-12-29 01:54:21.177641+00', 106);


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
	(13, 70028, '2026-12-29 01:54:20.995874+00', '\x6108e03886eb086d9b3df16ce683d1f452caecde1a19571b6f1f01fd823706a7', NULL),
	(13, 70029, '2026-12-29 01:54:20.995875+00', '\xf021f83fd2b89a5e61f881613905c3dfe389c5abc7399993041df4730d436b2f', NULL),
	(13, 70051, '2026-12-29 01:54:21.367066+00', '\x7232aa0639e5a4c12d71e10fea06c8b635b597d6d0cc2d04b68af5f569aa2c14', NULL),
	(13, 70068, '2026-12-29 01:54:24.385005+00', '\x247622f84edf99ed8a8cde3e42c9d709b1acb63d5e50c4a5d24e1de96647f7d3', NULL),
	(13, 70070, '2026-12-29 01:54:24.496674+00', '\x45bc9dc8a2648ce5d80b0284abae82f60635cb5b216c1ee2467a0b4ba6beb875', NULL),
	(14, 70079, '2026-12-29 01:54:24.936264+00', '\x7e5ddf7af9a3be72c3a0ff6dab538097ac1a463108330d43ebd509a5bd928626', NULL),
	(14, 70080, '2026-12-29 01:54:24.936265+00', '\xc84070b77951424a464017d1c5127f7152e8284cee89c78849ec13ea9c47ac86', NULL);


--
-- Data for Name: shared_minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: stay; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.stay VALUES
	(13, 106, NULL, '2026-12-29 01:54:20.924069+00', NULL),
	(13, 107, NULL, '2026-12-29 01:54:20.924069+00', NULL),
	(13, 108, NULL, '2026-12-29 01:54:20.924069+00', NULL),
	(13, 109, NULL, '2026-12-29 01:54:20.924069+00', NULL),
	(13, 110, NULL, '2026-12-29 01:54:20.924069+00', NULL),
	(14, 112, NULL, '2026-12-29 01:54:24.903211+00', NULL),
	(14, 113, NULL, '2026-12-29 01:54:24.903211+00', NULL),
	(14, 114, NULL, '2026-12-29 01:54:24.903211+00', NULL),
	(14, 115, NULL, '2026-12-29 01:54:24.903211+00', NULL),
	(14, 116, NULL, '2026-12-29 01:54:24.903211+00', NULL);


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
	(5, '\x1179f82df015107311178382b9a9c6ea9633320d32b2f49c9852990b94da35a7', '\x7b22706b223a22424b6c57656d70394a374d4d4e6d377256737a64516f3966634651745a496e4f486f616f735247494a415f4b353952565a5a7a66793655466e72544c646762717376635069424b4f6966437a6c3847706f335252564e55222c22707265666978223a224d59784a52476265473357347471537461394c46766845714531324175664871717a4f714369614a5a5459222c227061706572223a22645a4566476b6a54585046644672302d736e585443735a785a5a7434497841763354773238354e72356a445676336d626279682d7335675f32652d50747262716d72444e416677556c6d78733343484e356f493141435f7153536b5a434b324d6a6b496153726b505431714d6862734b524644527a49504257523139374d3763506d674447414a34464f547464364f4c2d38796c7a4d456270567259436170454c3431796c78774536697a64783235784c6158314b496a37534d34676a435a56756d7430446b4177307038777945724c2d68775871776a47303753346234475f4e757a524f6e4b454d6b426d4e43474f42344f774d7535674e6274486e7a686c4d324b78317568434661624242474e3655666261786f7a44684c356d6a4e68376f6a593447766a6f7a516778553775583633724f3969786442414e5339364d575561714550504d67523769504b53652d7274754f7877222c2263686f696365223a312c227369676e6174757265223a226e595365436849446368494547764b396c424f48694b49376d3446583030795a3954504648786c4c564652377163722d56336350746c714a506c4244416a4e5f6748485a6f526c7846526b744467356963756f564167227d'),
	(5, '\xd36f1f21b45f39efdba04dd35a4a42f2e10737dad98fe544c993fbeb8ba6d32d', '\x7b22706b223a22424c5377504e3071514b5646427866643446484c31454770493361766e577a365a48614b634d747639305546773559444e75426c4b70645a4c4c4a646f7859314c664753586e6c765061325968313175484c373732696b222c22707265666978223a22624672345f724e61516350754d395132335f78314e5f6c6951676f644e436a4d6c6174447a344136584130222c227061706572223a226c694545694e3867544761497a3575394c546c585f3839436c576d69364f476536716c424541455f61756c4f6b48424e67466c516b65523443326a62447736305f344d496751704d53686966412d64595f7a395f4a782d59567842557361774f43784f65516e6c754d4973675a627a66525a704a755f4e38336a735f496b482d6248666638536752552d684759516b394a7935686a4753684d6d4333493378656d6b4e4b6a6b4350766e3843484777565461594d5a3468304d543777767856356d64474e37794c5336485f3030575635616c39783055357a57764c6b646e506731624468436f464c4d496770456f697438454950504a5739544e6d66335f4361526658456739614e42497136622d3734524c36743171306c5f356562493157434659674567495f45337856727072665772784a444f377a386543306f4b634f736f54515369534f4b4c5970595559366a6a5a71457241222c2263686f696365223a302c227369676e6174757265223a224b637135396732784c6a6a787635387a625f4b4d427a46774962436a69514d336a4834355965515a3159515f6f474b50633269473671524b323874324735696a7a4f6743694b51634536713445496b7859556d6a3941227d');


--
-- Data for Name: vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.vote VALUES
	(1, 101, 1, '2026-12-29 01:54:20.215914+00', NULL, NULL),
	(1, 102, 1, '2026-12-29 01:54:20.226747+00', NULL, NULL),
	(2, 103, 0, '2026-12-29 01:54:20.499349+00', NULL, NULL),
	(3, 106, 0, '2026-12-29 01:54:21.246093+00', NULL, NULL),
	(3, 107, 0, '2026-12-29 01:54:21.263899+00', NULL, NULL),
	(3, 108, 0, '2026-12-29 01:54:21.274989+00', NULL, NULL),
	(3, 109, 0, '2026-12-29 01:54:21.322941+00', NULL, NULL),
	(3, 110, 1, '2026-12-29 01:54:21.352204+00', NULL, NULL);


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
	(101, 'member-8eb76d38-1', '', '', '', false),
	(102, 'member-8eb76d38-2', '', '', '', false),
	(103, 'member-469f3fea-1', '', '', '', false),
	(104, 'member-469f3fea-2', '', '', '', false),
	(105, 'member-469f3fea-3', '', '', '', false),
	(106, 'member-11008c93-1', '', '', '', false),
	(107, 'member-11008c93-2', '', '', '', false),
	(108, 'member-11008c93-3', '', '', '', false),
	(109, 'member-11008c93-4', '', '', '', false),
	(110, 'member-11008c93-5', '', '', '', false),
	(111, 'member-11008c93-6', '', '', '', false),
	(112, 'member-e4859044-1', '', '', '', false),
	(113, 'member-e4859044-2', '', '', '', false),
	(114, 'member-e4859044-3', '', '', '', false),
	(115, 'member-e4859044-4', '', '', '', false),
	(116, 'member-e4859044-5', '', '', '', false),
	(117, 'member-e4859044-6', '', '', '', false);


--
-- Data for Name: country; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.country VALUES
	('SE', 'Sweden');


--
-- Data for Name: membership_meeting; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meeting VALUES
	(11, 'Meeting', '2026-12-29 01:54:19.973+00', true, 1, 2, ''),
	(12, 'Meeting', '2026-12-29 01:54:20.356+00', true, 1, 1, ''),
	(13, 'Meeting', '2026-12-29 01:54:20.803+00', false, 1, 2, ''),
	(14, 'Meeting', '2026-12-29 01:54:24.775+00', false, 1, 1, '');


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
	(70001, '2026-12-29 01:54:20.048022+00', 'Member Member 101 joined the meeting', 11, NULL),
	(70002, '2026-12-29 01:54:20.136151+00', 'Member Member 102 joined the meeting', 11, NULL),
	(70003, '2026-12-29 01:54:20.157935+00', 'This meeting is now open', 11, NULL),
	(70004, '2026-12-29 01:54:20.157936+00', 'Anything sent from now on will be part of the permanent record', 11, NULL),
	(70005, '2026-12-29 01:54:20.182345+00', 'Grüße, 你好
=1+1', 11, 101),
	(70006, '2026-12-29 01:54:20.189523+00', 'A new poll has been posted for Tea, or “café”?', 11, NULL),
	(70007, '2026-12-29 01:54:20.199953+00', 'Grüße, 你好
=1+1', 11, 102),
	(70008, '2026-12-29 01:54:20.215914+00', 'Member 101 voted Café', 11, NULL),
	(70009, '2026-12-29 01:54:20.226747+00', 'Member 102 voted Café', 11, NULL),
	(70010, '2026-12-29 01:54:20.23349+00', 'All attendees have voted, poll has completed.', 11, NULL),
	(70011, '2026-12-29 01:54:20.233491+00', 'Answer "Tea": 0 votes', 11, NULL),
	(70012, '2026-12-29 01:54:20.233492+00', 'Answer "Café": 2 votes', 11, NULL),
	(70013, '2026-12-29 01:54:20.256007+00', 'This meeting is now finished', 11, NULL),
	(70014, '2026-12-29 01:54:20.391221+00', 'Member Member 103 joined the meeting', 12, NULL),
	(70015, '2026-12-29 01:54:20.430381+00', 'Member Member 104 joined the meeting', 12, NULL),
	(70016, '2026-12-29 01:54:20.443573+00', 'This meeting is now open', 12, NULL),
	(70017, '2026-12-29 01:54:20.443574+00', 'Anything sent from now on will be part of the permanent record', 12, NULL),
	(70018, '2026-12-29 01:54:20.461779+00', 'Member Member 105 joined the meeting', 12, NULL),
	(70019, '2026-12-29 01:54:20.467818+00', 'User Member 105 has been disconnected by Member 103', 12, NULL),
	(70020, '2026-12-29 01:54:20.484495+00', 'A new poll has been posted for Tea, or “café”?', 12, NULL),
	(70021, '2026-12-29 01:54:20.499349+00', 'Member 103 voted Tea', 12, NULL),
	(70022, '2026-12-29 01:54:20.607365+00', 'mark b6e2dbdd-ae86-4b5d-bff3-af771266f2de', 12, 103),
	(70023, '2026-12-29 01:54:20.83262+00', 'Member Member 106 joined the meeting', 13, NULL),
	(70024, '2026-12-29 01:54:20.856734+00', 'Member Member 107 joined the meeting', 13, NULL),
	(70025, '2026-12-29 01:54:20.88132+00', 'Member Member 108 joined the meeting', 13, NULL),
	(70026, '2026-12-29 01:54:20.895012+00', 'Member Member 109 joined the meeting', 13, NULL),
	(70027, '2026-12-29 01:54:20.916651+00', 'Member Member 110 joined the meeting', 13, NULL),
	(70028, '2026-12-29 01:54:20.995874+00', 'This meeting is now open', 13, NULL),
	(70029, '2026-12-29 01:54:20.995875+00', 'Anything sent from now on will be part of the permanent record', 13, NULL),
	(70030, '2026-12-29 01:54:21.047525+00', 'Members on the roll: 6', 13, NULL),
	(70031, '2026-12-29 01:54:21.047526+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70032, '2026-12-29 01:54:21.047527+00', 'Fingerprint of the rules and the roll: 957c-6509-f678-36b3-ab5e-b78a-ee64-9328', 13, NULL),
	(70033, '2026-12-29 01:54:21.085106+00', 'Member 111 gave Member 107 a proxy (recorded by Member 106: By letter)', 13, NULL),
	(70034, '2026-12-29 01:54:21.108046+00', 'Member 107 is secretary', 13, NULL),
	(70035, '2026-12-29 01:54:21.158194+00', 'Member 107 has the floor', 13, NULL),
	(70036, '2026-12-29 01:54:21.216905+00', 'A new poll has been posted for Accept the accounts?', 13, NULL),
	(70037, '2026-12-29 01:54:21.216906+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70038, '2026-12-29 01:54:21.216907+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70039, '2026-12-29 01:54:21.216908+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70040, '2026-12-29 01:54:21.246093+00', 'Member 106 voted Yes', 13, NULL),
	(70041, '2026-12-29 01:54:21.263899+00', 'Member 107 voted Yes', 13, NULL),
	(70042, '2026-12-29 01:54:21.274989+00', 'Member 108 voted Yes', 13, NULL),
	(70043, '2026-12-29 01:54:21.322941+00', 'Member 109 voted Yes', 13, NULL),
	(70044, '2026-12-29 01:54:21.352204+00', 'Member 110 voted No', 13, NULL),
	(70045, '2026-12-29 01:54:21.36706+00', 'Poll has completed', 13, NULL),
	(70046, '2026-12-29 01:54:21.367061+00', 'Answer "Yes": 4 votes', 13, NULL),
	(70047, '2026-12-29 01:54:21.367062+00', 'Answer "No": 1 vote', 13, NULL),
	(70048, '2026-12-29 01:54:21.367063+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70049, '2026-12-29 01:54:21.367064+00', 'Question 1: 1 of 6 did not vote', 13, NULL),
	(70050, '2026-12-29 01:54:21.367065+00', 'Carried: 4 of 5 (80.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70051, '2026-12-29 01:54:21.367066+00', 'Fingerprint of this vote: b7af-f248-5f1b-0f26-008f-cf01-a1f3-d46b', 13, NULL),
	(70052, '2026-12-29 01:54:21.4124+00', 'Digest up to here: 7232-aa06-39e5-a4c1-2d71-e10f-ea06-c8b6', 13, NULL),
	(70053, '2026-12-29 01:54:22.045113+00', 'A new poll has been posted for Discharge the board?', 13, NULL),
	(70054, '2026-12-29 01:54:22.045114+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70055, '2026-12-29 01:54:22.045115+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70056, '2026-12-29 01:54:22.045116+00', 'Question 2 is a secret ballot; its papers are signed by key 041f-49c5-86c0-0177-78c8-c15c-0d9e-57a1', 13, NULL),
	(70057, '2026-12-29 01:54:22.045117+00', 'Ballots of question 2 are stamped by key c89c-5027-0a5e-6356-0b4a-73a0-7c41-659d', 13, NULL),
	(70058, '2026-12-29 01:54:22.045118+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70059, '2026-12-29 01:54:22.227329+00', 'The urn of question 2 is open; papers given out: 6', 13, NULL),
	(70060, '2026-12-29 01:54:24.384997+00', 'Poll has completed', 13, NULL),
	(70061, '2026-12-29 01:54:24.384998+00', 'Answer "Yes": 3 votes', 13, NULL),
	(70062, '2026-12-29 01:54:24.384999+00', 'Answer "No": 2 votes', 13, NULL),
	(70063, '2026-12-29 01:54:24.385+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70064, '2026-12-29 01:54:24.385001+00', 'Question 2: blank papers: 1', 13, NULL),
	(70065, '2026-12-29 01:54:24.385002+00', 'Question 2: 0 of 6 did not vote', 13, NULL),
	(70066, '2026-12-29 01:54:24.385003+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70067, '2026-12-29 01:54:24.385004+00', 'The list of question 2 has the root d32a-00d7-f17d-669a-743a-f102-68a0-20ad-1eb5-2889-9c68-fbaa-1c49-4c06-4e24-d89d; ballots: 6, papers: 6', 13, NULL),
	(70068, '2026-12-29 01:54:24.385005+00', 'Fingerprint of this vote: aa7a-92e6-f564-8e7f-361d-9018-d1f7-a9ce', 13, NULL),
	(70069, '2026-12-29 01:54:24.496673+00', 'Fingerprint of the minutes: 4f90-37d1-a02e-84f9-ff98-88c7-8b75-c6f0', 13, NULL),
	(70070, '2026-12-29 01:54:24.496674+00', 'This meeting is now finished', 13, NULL),
	(70071, '2026-12-29 01:54:24.572634+00', 'Digest up to here: 2476-22f8-4edf-99ed-8a8c-de3e-42c9-d709', 13, NULL),
	(70072, '2026-12-29 01:54:24.592783+00', 'Digest up to here: 45bc-9dc8-a264-8ce5-d80b-0284-abae-82f6', 13, NULL),
	(70073, '2026-12-29 01:54:24.592784+00', 'Minutes: …/meeting/13/KEY/minutes (KEY stands for your own key)', 13, NULL),
	(70074, '2026-12-29 01:54:24.818246+00', 'Member Member 112 joined the meeting', 14, NULL),
	(70075, '2026-12-29 01:54:24.846319+00', 'Member Member 113 joined the meeting', 14, NULL),
	(70076, '2026-12-29 01:54:24.855149+00', 'Member Member 114 joined the meeting', 14, NULL),
	(70077, '2026-12-29 01:54:24.877288+00', 'Member Member 115 joined the meeting', 14, NULL),
	(70078, '2026-12-29 01:54:24.897716+00', 'Member Member 116 joined the meeting', 14, NULL),
	(70079, '2026-12-29 01:54:24.936264+00', 'This meeting is now open', 14, NULL),
	(70080, '2026-12-29 01:54:24.936265+00', 'Anything sent from now on will be part of the permanent record', 14, NULL),
	(70081, '2026-12-29 01:54:24.961514+00', 'Members on the roll: 6', 14, NULL),
	(70082, '2026-12-29 01:54:24.961515+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70083, '2026-12-29 01:54:24.961516+00', 'Fingerprint of the rules and the roll: e04a-dacd-1f74-8dc5-0a49-eb20-7593-7c7e', 14, NULL),
	(70084, '2026-12-29 01:54:24.97548+00', 'Member 117 gave Member 113 a proxy (recorded by Member 112: By letter)', 14, NULL),
	(70091, '2026-12-29 01:54:25.323809+00', 'The urn of question 1 is open; papers given out: 6', 14, NULL),
	(70085, '2026-12-29 01:54:25.157495+00', 'A new poll has been posted for Discharge the board?', 14, NULL),
	(70086, '2026-12-29 01:54:25.157496+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70087, '2026-12-29 01:54:25.157497+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 14, NULL),
	(70088, '2026-12-29 01:54:25.157498+00', 'Question 1 is a secret ballot; its papers are signed by key 7c89-1342-24c4-fd60-b992-91ca-ae86-75d2', 14, NULL),
	(70089, '2026-12-29 01:54:25.157499+00', 'Ballots of question 1 are stamped by key ce85-21a6-af1a-32b4-5b9d-7093-7ed7-0961', 14, NULL),
	(70090, '2026-12-29 01:54:25.1575+00', 'Votes held for others, to be cast on Plenum''s page: Member 113 1', 14, NULL),
	(70092, '2026-12-29 01:54:27.377839+00', 'mark 14e6ff17-34a7-49bd-87ee-58938031a6e8', 14, 112);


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
	(5003, 'DE8KtzwYZAFxZUDNiwjMR6wwIczPuD8ZO2hoG3Qwf16ynGfJ0SlEZw', 11, 101, NULL, NULL, true),
	(5004, 'GJaQ2afIIWeyAXTIcrtequ4mLQ3CYy8aNFqVOqiiSAJaYUwjIrcWhg', 11, 102, NULL, NULL, true),
	(5005, 'y9_MvcDoaeLQfQkmm7ISFqhoIi2xW3Xye-WyO0hInQcTPqnrTZW97g', 12, 103, NULL, NULL, true),
	(5006, 'zgMqE2xyDmlupTto6v1trlsZzNLN2JlBpcX4olW_Cap7EsTyzzE1KA', 12, 104, NULL, NULL, true),
	(5007, 'TfUVV2NO3S9jzbkVmIJRUctfvnw2gkxdslxSMIancjIUFlmrjyO2bA', 12, 105, NULL, NULL, false),
	(5008, 'UsLgmhO437gVVT8c4d-Q0VluLWs8tdxix8tLAyQI-bS9k-RmwdnNlw', 13, 106, NULL, NULL, true),
	(5009, 'zqwQQssBAWXpCT0X_tgpJT9LFePoiX_7FJmzGzvUhx5Q0TwyKtLgiw', 13, 107, NULL, NULL, true),
	(5010, 'u2FKpULILEM1ZyfZVcmOXM9baRp_snTc2Ptq5gA4kDbJ0TFLrahReA', 13, 108, NULL, NULL, true),
	(5011, 'H--h8AGHpHBT05hmZH0HUwV4kJbMTdt-HZMRbPebINhjljsbPgINMQ', 13, 109, NULL, NULL, true),
	(5012, 'gUmokHwHFvgY3345Fh_5JVMXdVnS8YXgvC6hVzuu9QIhgmHDLVx8Pg', 13, 110, NULL, NULL, true),
	(5013, 'h2ZJfJHQQ0QCbbEmIi7CcFBmPw6cVKNwuvCbKZyoHAiqOZN1vRIi7A', 13, 111, NULL, NULL, true),
	(5014, 'cX7yGg78ecXHOgLJ30_uHc9ZrGs8naxdCnf9wE8JZQfmyMLyJEOaBg', 14, 112, NULL, NULL, true),
	(5015, '86bGZl6agvObzKToHuFYCI9EVqGBEYI2dUyhfiyBGPNfJBBAltqwiA', 14, 113, NULL, NULL, true),
	(5016, 'B2Pfc43exHArZ6iylc_UIgm925_WlrG6UFA8rIouR-wInRsc6FLUAA', 14, 114, NULL, NULL, true),
	(5017, 'GglMDC6KnFit1F97B32g2n2xNBgAJhw1WeJ-2uj5r7H6jvzWGKjvWg', 14, 115, NULL, NULL, true),
	(5018, 'zDIPkCAdXoyy0v4vc4Kgg-qhlyHneVLZp3-r917gWNwrDHMbFMMZIg', 14, 116, NULL, NULL, true),
	(5019, 'lLYGa5vc437lD5o_gZ1GiwWStcf5B2FoDvMqpE6uqeGSHnD2R_c70w', 14, 117, NULL, NULL, true);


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


