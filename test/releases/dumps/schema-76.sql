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
    chosen integer[];
  begin
    if latest_birth is null then
      return query select e.member_id, e.name, false from plenum.entitled(meeting) e;
    else
      return query select e.member_id, e.name, coalesce(l.born_on > latest_birth, false)
        from plenum.entitled(meeting) e left join plenum.member l on l.member_id = e.member_id;
    end if;
    if not (select m.allmembers from membership_meeting m where m.id = meeting) then
      chosen := array(select c.member_id from membership_meeting_members c where c.meeting_id = meeting);
    end if;
    return query select p.user_id::bigint, p.fullname::text, true
      from plenum.member l join membership_member p on p.user_id = l.member_id
      where l.is_voteless and not l.entitled and not l.is_unlisted and coalesce(l.left_on >= day, true)
        and (chosen is null or l.member_id in (select unnest(chosen)));
    if chosen is not null and exists (select from plenum.long_vote v where v.meeting_id = meeting) then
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
-- Name: board; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.board (
    member_id integer NOT NULL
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
    is_answered boolean DEFAULT false NOT NULL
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
    CONSTRAINT long_vote_ending_check CHECK ((ending = ANY (ARRAY['time'::text, 'decided'::text, 'calledOff'::text]))),
    CONSTRAINT long_vote_phase_check CHECK ((phase = ANY (ARRAY['draft'::text, 'waiting'::text, 'open'::text, 'collecting'::text, 'interrupted'::text, 'counting'::text, 'over'::text])))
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
    CONSTRAINT member_weight_check CHECK ((weight >= (0)::numeric))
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
    made_at timestamp with time zone DEFAULT now() NOT NULL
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
    CONSTRAINT minutes_note_kind_check CHECK ((kind = ANY (ARRAY['correction'::text, 'approval'::text, 'writeup'::text])))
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
    linked_at timestamp with time zone DEFAULT now() NOT NULL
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
    member_id integer NOT NULL,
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
    sent_at timestamp with time zone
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
    may_act boolean DEFAULT false NOT NULL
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
	(1, 7, '2026-12-28 20:31:22.204032', 'Åsa', 'Hej'),
	(2, 7, '2026-12-28 20:31:22.216122', 'Åsa', 'Ça va ?');


--
-- Data for Name: sessions; Type: TABLE DATA; Schema: chat; Owner: -
--

INSERT INTO chat.sessions VALUES
	('lppjLoQI4sjwitvc', 'Åsa', 7);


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
	(13, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 106, '2026-12-28 20:31:22.409414+00', '2026-12-28 20:31:22.479388+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', '{"format":"plenum-minutes-2","version":1,"previous":null,"key":null,"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-28T21:31:22+01:00","timezone":"Europe/Paris"},"opened":"2026-12-28T21:31:22+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":{"at":"vote","need":[1,2],"atLeast":true,"represented":true},"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false}},"secondCall":null,"secretVotes":true,"latecomersVote":true},"opening":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":0},"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"entitled":6,"chairs":["Member 106"],"offices":[{"name":"Member 107","role":"secretary","from":"2026-12-28T21:31:22+01:00","to":null}],"officers":[{"name":"Member 107","role":"secretary"}],"items":[{"id":1,"kind":"other","text":"Of last year","label":"1","moved":null,"mover":"","notes":"","state":"planned","title":"Accounts","parent":null,"isProposal":false}],"rollChanges":[],"attendance":[{"id":106,"name":"Member 106","isEntitled":true,"stays":[{"via":null,"came":"2026-12-28T21:31:22+01:00","went":null}]},{"id":107,"name":"Member 107","isEntitled":true,"stays":[{"via":null,"came":"2026-12-28T21:31:22+01:00","went":null}]},{"id":108,"name":"Member 108","isEntitled":true,"stays":[{"via":null,"came":"2026-12-28T21:31:22+01:00","went":null}]},{"id":109,"name":"Member 109","isEntitled":true,"stays":[{"via":null,"came":"2026-12-28T21:31:22+01:00","went":null}]},{"id":110,"name":"Member 110","isEntitled":true,"stays":[{"via":null,"came":"2026-12-28T21:31:22+01:00","went":null}]}],"mandates":[{"principal":"Member 111","holder":"Member 107","source":"chair","note":"By letter","given":"2026-12-28T21:31:22+01:00","ended":null}],"polls":[{"id":3,"question":"Accept the accounts?","answers":["Yes","No","Abstain"],"ending":"ended","opened":"2026-12-28T21:31:22+01:00","closes":"2026-12-28T21:36:22+01:00","ended":"2026-12-28T21:31:22+01:00","voters":5,"present":6,"by":{"id":106,"name":"Member 106"},"tally":[4,1,0],"item":null,"votes":[{"id":106,"name":"Member 106","answer":0,"by":null},{"id":107,"name":"Member 107","answer":0,"by":null},{"id":108,"name":"Member 108","answer":0,"by":null},{"id":109,"name":"Member 109","answer":0,"by":null},{"id":110,"name":"Member 110","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"named","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":1},"outcome":{"no":1,"of":5,"yes":4,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[4,1,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":1,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":106,"name":"Member 106","holder":null},{"id":107,"name":"Member 107","holder":null},{"id":108,"name":"Member 108","holder":null},{"id":109,"name":"Member 109","holder":null},{"id":110,"name":"Member 110","holder":null},{"id":111,"name":"Member 111","holder":"Member 107"}],"standing":{"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"proxies":[{"principal":"Member 111","holder":"Member 107","isBarred":false}],"text":""},"superseded":[],"ballots":null},{"id":4,"question":"Discharge the board?","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2026-12-28T21:31:22+01:00","closes":"2026-12-28T21:36:23+01:00","ended":"2026-12-28T21:31:25+01:00","voters":6,"present":6,"by":{"id":106,"name":"Member 106"},"tally":[3,2,0],"item":null,"votes":null,"decision":{"number":2,"kind":"motion","mode":"secret","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":1},"outcome":{"no":2,"of":5,"yes":3,"base":"decided","need":[1,2],"tied":false,"blank":1,"tally":[3,2,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":0,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":106,"name":"Member 106","holder":null},{"id":107,"name":"Member 107","holder":null},{"id":108,"name":"Member 108","holder":null},{"id":109,"name":"Member 109","holder":null},{"id":110,"name":"Member 110","holder":null},{"id":111,"name":"Member 111","holder":"Member 107"}],"standing":{"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"proxies":[{"principal":"Member 111","holder":"Member 107","isBarred":false}],"text":""},"superseded":[],"ballots":{"format":"plenum-ballots-1","meeting":13,"poll":4,"question":"Discharge the board?","answers":["Yes","No","Abstain"],"electors":6,"key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAz3Ga6q74jfK3Gs9d0iyuZxTR2Tcf8mS9CZgxiCW0FCq-5IHPxmSvASkHOg18NZfH0-lLUmtHp47HZeAUWKYZjb7NUpFpVt39rLUTUpdv7Zh-bmo1As-jEGZVQW5HzUzgK96ArKODzDn-tiic9uVlASVjQrHc9GXaC824UDF5Bcln_vv9v3aiVIcitpGGDl8gT-Mzh5Xhyz6Ac6WmDxYgRw2doC8iQJFbZ3JOKIGsE8-v3oxzqMfhXYv7xBULvlOGQVRrz9FzSW8rNyUHcXZREsTiXNK5OB5hvIe-tI750xRG_xzZfixi6F0pjX19Py7dDgKOKphghsiUEWttbFByMQIDAQAB","stampKey":"MCowBQYDK2VwAyEAEvrb_-LjfrULcVut6AlGYhsjionbi0e-Dq4uSvvP68c","papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"tally":[3,2,0],"blank":1,"ballots":[{"pk":"BEu5fOmqSAP6_yCY974jYsR8SZz90MqG_fhbNVWSaWd6_VbI3c2uh6pxVHLhju3jUlQJ2uEnQPLAfgkDqs_4Rds","prefix":"1vAdF6kvUanQcQ2Wspflm5_8Npu73PobGtcbMLB-uHM","paper":"P3B5W8qs7HPnzsbifn1HblhNS5dLZ-ySmtu4ZdEB0oZEO8vuWoeclDxvXaPkKcneg9-0D5GdFkvKmegK1XP-KZAy4TtdMtF2RDCF65v5XKuPrrRDoTvU0aXXoFMSdZZmns6K3mGspNO-IZq_JpX5v7FAWICusuKCuTaJZslCfbiRdhhO1lvvKZL168mFRnPIFaQ9FpFF-Q6OTbATOzN2VDR_lw7Qb7DMhBLLnSWIiNA0rGqmBPT8lZVoUEvHzPnqSj6VpQx0vlkP2djOF48TJjdxXHKvUSWCy_4N7cZde5q9bCf_MzAuRsR9bQJb57HhIUhd617EAkKW5kr4BC-2Wg","choice":1,"signature":"2FlbkUrqxXniZAo4rEi2bHR8jPnY3zO0eIkVWlbOO8WwXVx8bcI4cZjAp-S_8WiQEHl2Xpv86gm3VTseFFU4QQ","stamp":"lErVeGvoQMfv4ybnqvvrt8fNyyw3A8aMDuOyOyoZ_0hCAQS7N1vWNnW374wH30CFOcbk5n8PGakKmeOORQi-Bg"},{"pk":"BIlyNoXpQNld-ZfxuUvDgC6BVTji932pbPHYIOpKqloJxcFK4yKlyHjKqc4DxedY58yxeArH0knPsXCNEvZTbSQ","prefix":"aAI3kLOes1grA84ptpmILzqMgE9inzdRJzDde2Zsx3c","paper":"He-czVz4r564Ml4SYW_esXYEzq4pXwtBWKFYwr8P7kbXG0x8FiBAvcUdDffeR1_3HfDvjrdKU4sY2kRIsm_-qfnTSlzyKGXoQJtH14mMdpruCajCGbZwuIl-3wOO5W7Du73R82IglNnVzlNq1yHL7njyhOPK7P9WFhCYD0BxQOFLBHazkN5UUJ8bnLJpeSgKsnlhufNW1fKjVi2M8ZM5l_sEe1R6L0CiiL0QsMfmxyQtoOmfTJGnUgXKGyHQ25OOrCwqTpZdBPon6SUXZB-IjgfFG4Jll_Uy9LoB_txzGGTERIl82apkh9wbdpNO9-OF7IUyvda5MVKHf0iXUL_3Pw","choice":0,"signature":"is3hsS1g37RoQ_TsJa_R-eXLViJD7d02H41n_VYV5GaHvClSxDMsT57nB4G4KddqV1PWY8fKsAUvEVm-5-JVmg","stamp":"Dl9MH3BQsy8-TjpK7M2D_r-nKnOHPf7K3qWMEUgXHkpA5Kj41N6BRp96cTwkqEdAXZeGK26m-fMgxcMRTbUOAw"},{"pk":"BNH8k4X2wmOgsJzG9xW_qyRUwdSJct63ok8Tcx8TABAro3vzEHWHLOIg52ZhDkZWUfMx-Z9G_Nb1Po_UlvXl7lk","prefix":"_yG645I0uUH0Mx--w7tWSNL4Lr0n2GINL4YIfQ9NQHU","paper":"vKUaYptLquuWSYTvYe9ciGGp0gq7OCmzd4QXJK9njcvx0VqrInTmUropnTxHVNjbBZwoURCVdfdhqDp2Tg95KUx_JdHyT6jHXhPNd1xKkQ1oUVMRktbf-ZsgbTNdY9LBcOKprGZeyNrvtcO_fSMadWCGmX6XcruSLfAbec-FzzNEUlkAd-lhETxACszevkBhSDBfqffCmK2umf8oMLm9N59XyWwGcqb6T3MDEudP_jxSZt9yXlGC1D1kBDcBizxiZnFg4uhJjPinjMRnnWPZ9sAjUeaSAAjlJ0Ru8bgJjFuFgG5xB1wLnurFkcWYZkgMiyYs_hgTyfDFrkSBVvUODw","choice":0,"signature":"PJ6N6p4XJC5cL3tYQAQyk3r082YkIbTqR7LKPH_32Fk5it8MTF33Cy0JMJUhK0YqD4QfWXouVqjjXX1VEWsuRw","stamp":"PsBvMPF_9yYU6Zx76wJTDhHb6HfNm-MW7sUNlrmnyBzsKQavssnBjrLCQvS01_O1f--ql9oCIzwbZnFsFPbyCg"},{"pk":"BL9BNm5iNq0FE_t5Px11y1a3brS6zkuQoyk2WvKsXPg1DwKCXBLbSZCsrsPlEctSXrpciHTZxnYJ9-htkAChwQw","prefix":"ckY38xm2v6TuOkal2B_xq2XUU9zszYfPpJotSPZRGfQ","paper":"KMxJR5oLSqpqKFKNjlahnqum2wnrT1KFUMAGkgHiJQ61fRWNYZwnneqxBQqHmFG2E3BHfFJb5Sn6xUYoP6v5N2N49VdNE4VGwHPCnHzN_M-frJN-KKZ-XEWVwGNr2TXsXOqBCAOBZXAvfJpXE1n1TdsU-k8Hl8G1Ut8dOXjwCXcJMZTbskJvH_ZCKOszvSVMgyLuX4WPFDSt3RiOl3Inww14OuyDk0tCaGndHK0I-aDJ81tjMuJ8s02o59D7dS0Bzlz_UhmFoiCp-1XIygz5Y9y12FIxtqdviZAIf1uRC5rKwUcWOs9Ly4hek5JboeLVWE0Kx7IDEzgNofegwOLqDg","choice":0,"signature":"6dL4vSsvHx42ctZX-hgNrmSAxyy87xJ0QSdHrUQLWVUlXlVYLY1dL4Ay2ZxuuF5tZkGu8cCN7d37jq1QTVWzZA","stamp":"ezWqik0TtcRdpbJ1_GqWqq-q9N0a6y82vCYKaUkVA4yoCJRMOKSPeh5Wjw-TFyDm-XDWBZql-QefID89Rl3UBA"},{"pk":"BCkWFWW72zjw_ezOHoIo0WtX1pqOdqv7iCPZ54ZO--NlhM4U-JNFJgGbty6bbiB3FSnu4xBa4Y_8Fieo5Oz8Jn0","prefix":"m6QnpqmdEBrJjt0i2ozCvwMRQofvzNStuEm3BvOM9yk","paper":"gepsZXy6XZpHTm2mMWjCTyrgDmrFQTZKRymgB-4JGi-4SMquc29JsZTmP6z6YTG6lRJlfS5DLbKWaaLWhAYa09w4PqefbZIjE_Imt2mBHGSF0Xv4m9-S3QmcazBlUapHFsSEEmhPbPqraNfvjliQWKlchKvhLxP-kHDuR8hmiO2h7qkYG2MbMqux9Dg5CFmG_QPeyeYwY2KRx7KWLz2Pf5s6V8FvRCG9YVwi60eH90scyWcxCnHC9yo2YtY30z_huzsVTnrGt2PpbqFuhuLMh-xYAJTtiIu-osaLBTw_fYqMj81_KRBBFYEG5l77ND0grcUSNTvVMZFhdQv5mbG0ww","choice":1,"signature":"lIe_Yo1f-hbc1pj9zX56R8g7gJ0SoeJ8NRIGD_k_Q6wmbgLEJNamRWNMpeXiIUvbZCA0UIgUJ-CXpLgkLMd8Zw","stamp":"7XMbnhOr69Fx5EtI1-NTi6AHz5Os7mQQcE-ozvEtRNtTAOv_hK9ua9CyYZQa6CcpfaWWzOFk6Uj-qMS5ldidBA"},{"pk":"BE4gs4PfF4srSfVAD88FWApm_WiotKjdovE5T9K-mEq-wF2ltZgYYRLeG6wsYs4CqGDtSAXSW3z4FKa959DQlnA","prefix":"HHLX5D7SNjRnkklsxVKpttXWNsDjxoyTYM7RzWUXzHE","paper":"kqu0bLrahl_p43T_BrEbqCt5fEtlPrzBWlMxFap2Vs5-FHk7_idtMoX_TRU-N1pvmFwj18tbspxcj03k8tPAplmSthUgwhXy3l21-UqoFZLvUfjg5dFLhmrkolu3xQF90YXtwumULqxV6yUZ5TP5s-ktaWmQhRdMaOISm_pyRITGwXVluCaQ5x9siLubO46ujnbYLra8YvBXs5Kkw2iTuPDZ5bAciSoJUNmHDM1kZ3pQMaD3kDheSSg__AYrfB-xXwD0PHBZRmIN0m1Jt_7D6vAqOLMFE0t-h9NA2Utz04DEcTPlM32tIrfAPatLQKUSpYTxYbAyXQW6WyJXMjrlsw","choice":null,"signature":"f714-RNqqaD4623z-ueXvJjD53mF56LjzOxZ0j1fI269heqkxkFdDg0eWsXKviIr76wEoMTlRDu0W5dakLo-fw","stamp":"vzlVsvPMinruajVr80_l3gFXD6VysvTKgHrgSKOOamDQSMtls6OYvVdVpewB_zxAFbbBu3hwIAzLfQOw-tpfCQ"}]}}],"seals":[{"line":70028,"hash":"d4179649b5c9453ce7aacabd13bf225a8419be2a9f4e020f125a38b52b3a8c2c","isChanged":false},{"line":70029,"hash":"df3f3be47b15b4613150898fe0a111c4cfe56865cd72ad77c25530b3db8670f4","isChanged":false},{"line":70051,"hash":"f9f932c69fa5f57400418c667680c44f425a27d584acb481af6c46e99fb8dcc2","isChanged":false},{"line":70068,"hash":"cee76200b8c9452455b5bad72cad54f3a2c01358129ce899a5ec7e985b0ce19e","isChanged":false}]}', 0),
	(14, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 112, '2026-12-28 20:31:25.625477+00', '2026-12-28 20:31:25.665759+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0);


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
	(11, 101, '2026-12-28 20:31:21.695376+00', NULL, '2026-12-28 20:31:21.771236+00'),
	(11, 102, '2026-12-28 20:31:21.760596+00', NULL, '2026-12-28 20:31:21.771236+00'),
	(12, 103, '2026-12-28 20:31:21.951786+00', NULL, '2026-12-28 20:31:21.986858+00'),
	(12, 104, '2026-12-28 20:31:21.981707+00', NULL, '2026-12-28 20:31:21.986858+00'),
	(12, 105, '2026-12-28 20:31:22.006504+00', '2026-12-28 20:31:22.012112+00', '2026-12-28 20:31:22.006504+00'),
	(13, 106, '2026-12-28 20:31:22.328877+00', NULL, '2026-12-28 20:31:22.469991+00'),
	(13, 107, '2026-12-28 20:31:22.349033+00', NULL, '2026-12-28 20:31:22.469991+00'),
	(13, 108, '2026-12-28 20:31:22.359835+00', NULL, '2026-12-28 20:31:22.469991+00'),
	(13, 109, '2026-12-28 20:31:22.381266+00', NULL, '2026-12-28 20:31:22.469991+00'),
	(13, 110, '2026-12-28 20:31:22.402348+00', NULL, '2026-12-28 20:31:22.469991+00'),
	(14, 112, '2026-12-28 20:31:25.539809+00', NULL, '2026-12-28 20:31:25.656961+00'),
	(14, 113, '2026-12-28 20:31:25.566006+00', NULL, '2026-12-28 20:31:25.656961+00'),
	(14, 114, '2026-12-28 20:31:25.578017+00', NULL, '2026-12-28 20:31:25.656961+00'),
	(14, 115, '2026-12-28 20:31:25.597502+00', NULL, '2026-12-28 20:31:25.656961+00'),
	(14, 116, '2026-12-28 20:31:25.620489+00', NULL, '2026-12-28 20:31:25.656961+00');


--
-- Data for Name: ballot; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot VALUES
	(4, '\x040c76357943b56e762c16301837a47d0bad5bf6d403c05571e2a828ccd1453f', '\x7b22706b223a2242457535664f6d71534150365f7943593937346a59735238535a7a39304d71475f6668624e565753615764365f566249336332756836707856484c686a75336a556c514a3275456e51504c4166676b4471735f34526473222c22707265666978223a223176416446366b7655616e51635132577370666c6d355f384e70753733506f62477463624d4c422d75484d222c227061706572223a2250334235573871733748506e7a736269666e3148626c684e5335644c5a2d79536d7475345a644542306f5a454f387675576f65636c4478765861506b4b636e6567392d3044354764466b764b6d65674b3158502d4b5a4179345474644d7446325244434636357635584b7550727252446f547655306158586f464d53645a5a6d6e73364b336d4773704e4f2d495a715f4a705835763746415749437573754b437554614a5a736c43666269526468684f316c76764b5a4c3136386d46526e504946615139467046462d51364f546241544f7a4e325644525f6c7737516237444d68424c4c6e535749694e41307247716d425054386c5a566f554576487a506e71536a365670517830766c6b5032646a4f463438544a6a647858484b7655535743795f344e37635a64653571396243665f4d7a41755273523962514a62353748684955686436313745416b4b57356b723442432d325767222c2263686f696365223a312c227369676e6174757265223a2232466c626b55727178586e695a416f3472456932624852386a506e59337a4f3065496b56576c624f4f3857775856783862634934635a6a41702d535f3857695145486c325870763836676d3356547365464655345151227d', '\x944ad5786be840c7efe326e7aafbebb7c7cdcb2c3703c68c0ee3b23b2a19ff48420104bb375bd63675b7ef8c07df408539c6e4e67f0f19a90a99e38e4508be06'),
	(4, '\x49714cd993abed1a1d3adbc81f82ac4b9b37430d046c75d4b4cc0c6ab6723427', '\x7b22706b223a2242496c794e6f5870514e6c642d5a6678755576446743364256546a693933327062504859494f704b716c6f4a7863464b34794b6c79486a4b71633444786564593538797865417248306b6e507358434e45765a54625351222c22707265666978223a22614149336b4c4f65733167724138347074706d494c7a714d674539696e7a64524a7a446465325a73783363222c227061706572223a2248652d637a567a34723536344d6c345359575f65735859457a71347058777442574b465977723850376b62584730783846694241766355644466666552315f33486644766a72644b55347359326b5249736d5f2d71666e54536c7a794b47586f514a744831346d4d6470727543616a4347625a7775496c2d33774f4f3557374475373352383249676c4e6e567a6c4e713179484c376e6a79684f504b375039574668435944304278514f464c4248617a6b4e3555554a38626e4c4a706553674b736e6c6875664e5731664b6a5669324d385a4d356c5f7345653152364c304369694c3051734d666d787951746f4f6d66544a476e5567584b4779485132354f4f7243777154705a6442506f6e365355585a422d496a67664647344a6c6c5f5579394c6f425f74787a4747544552496c383261706b6839776264704e4f392d4f4637495579766461354d564b4866306958554c5f335077222c2263686f696365223a302c227369676e6174757265223a2269733368735331673337526f515f54734a615f522d65584c56694a44376430324834316e5f5659563547614876436c5378444d735435376e423447344b646471563150575938664b7341557645566d2d352d4a566d67227d', '\x0e5f4c1f7050b32f3e4e3a4aeccd83febfa72a73873dfecadea58c1148171e4a40e4a8f8d4de81469f7a713c24a847405d97862b6ea6f9f320c5c3114db50e03'),
	(4, '\x4b78e352dfb197407a045f05f4875ced8802c9fe5ff8490925c5abdd8c4f9934', '\x7b22706b223a22424e48386b345832776d4f67734a7a473978575f717952557764534a637436336f6b385463783854414241726f33767a454857484c4f496735325a68446b5a5755664d782d5a39475f4e6231506f5f556c76586c376c6b222c22707265666978223a225f79473634354930755548304d782d2d77377457534e4c344c72306e3247494e4c3459496651394e514855222c227061706572223a22764b55615970744c71757557535954765965396369474770306771374f436d7a643451584a4b396e6a63767830567172496e546d55726f706e547848564e6a62425a776f555243566466646871447032546739354b55785f4a64487954366a485868504e6431784b6b51316f55564d526b7462662d5a736762544e6459394c42634f4b7072475a65794e727674634f5f66534d61645743476d583658637275534c66416265632d467a7a4e45556c6b41642d6c684554784143737a65766b426853444266716666436d4b32756d66386f4d4c6d394e353958795777476371623654334d44457564505f6a78535a743979586c47433144316b42446342697a78695a6e46673475684a6a50696e6a4d526e6e57505a3973416a5565615341416a6c4a3052753862674a6a467546674735784231774c6e7572466b6357595a6b674d697959735f68675479664446726b53425676554f4477222c2263686f696365223a302c227369676e6174757265223a22504a364e367034584a4335634c337459514151796b3372303832596b4962547152374c4b50485f3332466b356974384d544633334379304a4d4a55684b3059714434516657586f7556716a6a58583156455773755277227d', '\x3ec06f30f17ff72614e99c7beb02530e11dbe877cd9be316eec50d96b9a7c81cec2906afb2c9c18eb2c242f4b4d7f3b57fefaa97da02233c1b66716c14f6f20a'),
	(4, '\x5fb233732b3eac809eff8af6818dd33bab629bbf632fb7dc2076f5557eb0f0f7', '\x7b22706b223a22424c39424e6d35694e713046455f74355078313179316133627253367a6b75516f796b3257764b735850673144774b4358424c62535a43737273506c45637453587270636948545a786e594a392d68746b414368775177222c22707265666978223a22636b593338786d32763654754f6b616c32425f787132585555397a737a596650704a6f7453505a52476651222c227061706572223a224b4d784a52356f4c537170714b464b4e6a6c61686e71756d32776e7254314b46554d41476b6748694a5136316652574e595a776e6e657178425171486d4647324533424866464a6235536e367855596f503676354e324e343956644e45345647774850436e487a4e5f4d2d66724a4e2d4b4b5a2d5845575677474e7232545873584f714243414f425a584176664a705845316e31546473552d6b38486c384731557438644f586a774358634a4d5a5462736b4a76485f5a434b4f737a7653564d67794c7558345750464453743352694f6c33496e777731344f7579446b30744361476e64484b30492d61444a3831746a4d754a387330326f35394437645330427a6c7a5f55686d466f6943702d31584979677a35593979313246497874716476695a4149663175524335724b775563574f73394c793468656b354a626f654c565745304b78374944457a674e6f666567774f4c714467222c2263686f696365223a302c227369676e6174757265223a2236644c34765373764878343263745a582d68674e726d53417879793837784a30515364487255514c5756556c586c56594c5931644c344179325a7875754635745a6b47753863434e376433376a7131515456577a5a41227d', '\x7b35aa8a4d13b5c45da5b275fc6a96aaafaaf4dd1aeb2f36bc260a694915038ca808944c38a48f7a1e568f0f931720e6f970d6059aa5f9079f203f3d465dd404'),
	(4, '\x821cc6171678891367fe0f31ceaad7f6ea98a1529bcf0702031cd18e6048e921', '\x7b22706b223a2242436b5746575737327a6a775f657a4f486f496f305774583170714f647176376943505a35345a4f2d2d4e6c684d34552d4a4e464a674762747936626269423346536e753478426134595f384669656f354f7a384a6e30222c22707265666978223a226d36516e70716d644542724a6a743069326f7a4376774d52516f66767a4e537475456d3342764f4d39796b222c227061706572223a22676570735a587936585a7048546d326d4d576a4354797267446d724651545a4b52796d67422d344a47692d34534d71756332394a735a546d50367a36595447366c524a6c665335444c624b5761614c57684159613039773450716566625a496a455f496d74326d4248475346305876346d392d5333516d63617a426c5561704846735345456d685062507172614e66766a6c6951574b6c63684b76684c78502d6b4844755238686d694f326837716b5947324d624d7175783944673543466d475f5150657965597759324b5278374b574c7a325066357336563846765243473959567769363065483930736379576378436e484339796f3259745933307a5f68757a7356546e7247743250706271467568754c4d682d7859414a54746949752d6f73614c4254775f6659714d6a38315f4b52424246594547356c37374e443067726355534e5476564d5a4668645176356d6247307777222c2263686f696365223a312c227369676e6174757265223a226c49655f596f31662d68626331706a397a58353652386737674a30536f654a384e524947445f6b5f5136776d62674c454a4e616d52574e4d70655869495576625a434130554967554a2d4358704c676b4c4d64385a77227d', '\xed731b9e13abebd171e44b48d7e3538ba007cf93acee6410704fa8cef12d44db5300ebff84af6e6bd0b261941ae827297da596cce164e948fea8c4b995d89d04'),
	(4, '\xc4f1a00b72b342595b785a85f28757748978042a650cdad0ae8a2ece7b9d0a7d', '\x7b22706b223a2242453467733450664634737253665641443838465741706d5f57696f744b6a646f76453554394b2d6d45712d7746326c745a675959524c654736777359733443714744745341585357337a34464b6139353944516c6e41222c22707265666978223a2248484c58354437534e6a526e6b6b6c7378564b70747458574e73446a786f7954594d37527a5755587a4845222c227061706572223a226b717530624c7261686c5f703433545f42724562714374356645746c50727a42576c4d78466170325673352d46486b375f6964744d6f585f5452552d4e3170766d46776a31387462737078636a30336b38745041706c6d537468556777685879336c32312d55716f465a4c7655666a673564464c686d726b6f6c7533785146393059587477756d554c7178563679555a35545035732d6b7461576d516852644d614f49536d5f7079524954477758566c7543615135783973694c75624f3436756a6e62594c7261385976425873354b6b773269547550445a3562416369536f4a554e6d48444d316b5a3370514d6144336b4468655353675f5f41597266422d78587744305048425a526d494e306d314a745f3744367641714f4c4d464530742d68394e413255747a303444456354506c4d333274497266415061744c514b555370595478596241795851573657794a584d6a726c7377222c2263686f696365223a6e756c6c2c227369676e6174757265223a22663731342d524e71716144343632337a2d756558764a6a4435336d4635364c6a7a4f785a306a3166493236396865716b786b4664446730655773584b76694972373677456f4d546c52447530573564616b4c6f2d6677227d', '\xbf3955b2f3cc8a7aee6a356bf34fe5de01570fa572b2f4ca807ae048a38e6a60d048cb65b3a398bd5755a5ec01ff3c4015b6c1bb7870200ccb7d03b0fada5f09');


--
-- Data for Name: ballot_key; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot_key VALUES
	(4, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100cf719aeaaef88df2b71acf5dd22cae6714d1d9371ff264bd0998318825b4142abee481cfc664af0129073a0d7c3597c7d3e94b526b47a78ec765e01458a6198dbecd52916956ddfdacb51352976fed987e6e6a3502cfa3106655416e47cd4ce02bde80aca383cc39feb6289cf6e56501256342b1dcf465da0bcdb850317905c967fefbfdbf76a2548722b691860e5f204fe3338795e1cb3e8073a5a60f1620470d9da02f2240915b67724e2881ac13cfafde8c73a8c7e15d8bfbc4150bbe538641546bcfd173496f2b37250771765112c4e25cd2b9381e61bc87beb48ef9d31446ff1cd97e2c62e85d298d7d7d3f2edd0e028e2a986086c894116b6d6c5072310203010001', NULL, '\x302a300506032b657003210012fadbffe2e37eb50b715bade80946621b238a89db8b47be0eae2e4afbcfebc7', NULL),
	(5, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100e01926ff3ff22cb683d47a544ff4ae2ebac08cfed1eda3e84f062237409750944ed7d7182c9d13b62f2871063ef728b1dd9c9774a62e48b3fb4c8e931d15da3d3e4496f08c3617ff82a2714b23700ec8fe887ef5e01d1b2f7447acaa9827e764e3c02375c80945bd3664786258615d8139b6e0c7f0202259622accb591c41df4e0df4fb8aa7038c4eba0d2e12e460707ee57802fc001726a02f86eda6a9127e76dd7e1eaff19d0eaca33dadca0a12cc6b8e6c9be3ccc1f97a1274c72f807acb294eb8bf451eebd44f88b151067e17c109715323b0b37300d2f5bb39a2061714cf08460e2d66868ce95fbd20b503087f08cb6c8579521ac938ef23b899a53dc870203010001', '\x308204bd020100300d06092a864886f70d0101010500048204a7308204a30201000282010100e01926ff3ff22cb683d47a544ff4ae2ebac08cfed1eda3e84f062237409750944ed7d7182c9d13b62f2871063ef728b1dd9c9774a62e48b3fb4c8e931d15da3d3e4496f08c3617ff82a2714b23700ec8fe887ef5e01d1b2f7447acaa9827e764e3c02375c80945bd3664786258615d8139b6e0c7f0202259622accb591c41df4e0df4fb8aa7038c4eba0d2e12e460707ee57802fc001726a02f86eda6a9127e76dd7e1eaff19d0eaca33dadca0a12cc6b8e6c9be3ccc1f97a1274c72f807acb294eb8bf451eebd44f88b151067e17c109715323b0b37300d2f5bb39a2061714cf08460e2d66868ce95fbd20b503087f08cb6c8579521ac938ef23b899a53dc8702030100010282010069ace2bb5e33bccb0a8a916f1dcf33ae3c899d5372ba3ddf48188bdd033bf7972040df20fab4cdbd4d2aa475be0e7e25b5ebe86ded0989663a1c4565714343493b0a4c253df12a4ae696e496faac968448a7243b9d060cb249829d154b3012097ceeb7aa0c7cf6e27d7a4e5c8df1c80eaea12309959e09a49dcab202f32c88b4f56a4a580f579b856c459296730506e2b4ff610bfd05d36dd399706ea6c262204b6e2c155daab611da388054793d27a6028fc48d50b78b41fe4d920ea048e9ba21971234fb590b9cdd44fc58e090a88c4615aaa35845dff8da92d87cfd27adfa3f500eb354f5235fe51c245552bfd0875fe08468d0f58fc4cb9b6ef3dd8f3ced02818100fdb503b01829b1f265c34a8f966142bbbb8f708f93f548d777f54d261118ac62fd69cad453c8e94f168b5e5f420102b09d35dec8ae199a547bb2d8eaedb74e21568c94a6ae1e10cc4296f08eef0b34efb76a3000a6963b6372cb7d9342b4bafea5aa340e1d270352331121ac0da816041f89673b4c714e57ec6698545f28128302818100e21fa2466d70ef82913d1f3fe3f314e40dd1c5ee8f1cc797cb6926ea035aadd9df17385ae84418a9be83d6dc1454412bdcfe967fc55a852670655c198384ddd3e2f6ce48546563a38cdf5bae004b4525226f2651cfbefe7d572003771739346a6bc9061b2a7ad82f2abdc7ac92f3f8cec5a377bd0c75c395725327c9d15c1ead02818020ba26fda2404eaa1c22730dceb2412f8264607ac4f5512e2a55445c72bc2210aaebe8b43712a5b6040c7a62035baa032a647696a08ec0efc0fd332a2afc0862188e0de6ea730a6baef35598ba915184d2be29ef0b8e399efc81ef72fd99debd56957c1d8df9285e8423e39a1430e89623934ff3c04aa57686123df83446310d0281806b4fd3f5546eea5bae8db14ce2e333a0df2614a71867f21909c1c763fb5f876e043fc2d0f1b58f76cf2146507f9d54a87a62a00dd71d145f9fab9abfc8f8bf45954ac7aeefce8630d1e4166047677153243a57972fde566c2972d9f224a55348c60a4ac98da96afb476f7559630c41a1ef8d9a7faf701bf7ca9fc81c312d64a902818100aa04cfe4cfa7bfd9b4f0c23363b22f8b8ca46f5f208b495a6fdd191198b96f2b05ade90dd250c6219b42f1cb14021f6c16a7665db1a12f5fdc30e9ffebf6c1f876b0bb89d4572ca0705e458a9e02676568b16986a0fa71d648c5adbe8d9a81eae3e7f678298e938d24a3d39a61b85ed58febfbb1db47bae2788172d8041497cf', '\x302a300506032b657003210096125ed66211f8b1a52d8bbc4d333439510e664725f5c890224004fda399f9e4', '\x302e020100300506032b65700422042079485731dc6ce9188ccfa88bf47e21bd2addc48550a17c0ed0458b5d7cd5ad12');


--
-- Data for Name: ban; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ban VALUES
	(12, 105, 103, '2026-12-28 20:31:22.012112+00');


--
-- Data for Name: board; Type: TABLE DATA; Schema: plenum; Owner: -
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
-- Data for Name: cluster; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.cluster VALUES
	('a3b7fbe0-0226-480b-a50b-41578760bf90', '\xcb6a5dc15c5b4df4bf8326ef396f8516ef7d7c60456c49d6b718ce17de3635c6');


--
-- Data for Name: code_tries; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(11, 101, 'ask-1', '2026-12-28 20:31:21.771236+00'),
	(11, 101, 'ask-2', '2026-12-28 20:31:21.805421+00'),
	(11, 101, 'ask-3', '2026-12-28 20:31:21.850331+00'),
	(12, 103, 'ask-4', '2026-12-28 20:31:21.986858+00'),
	(12, 103, 'ask-5', '2026-12-28 20:31:22.012112+00'),
	(12, 103, 'ask-6', '2026-12-28 20:31:22.026658+00'),
	(12, 103, 'ask-7', '2026-12-28 20:31:22.041595+00'),
	(13, 106, 'ask-9', '2026-12-28 20:31:22.409414+00'),
	(13, 106, 'ask-10', '2026-12-28 20:31:22.440557+00'),
	(13, 106, 'ask-11', '2026-12-28 20:31:22.469991+00'),
	(13, 106, 'ask-12', '2026-12-28 20:31:22.524658+00'),
	(13, 106, 'ask-13', '2026-12-28 20:31:22.537274+00'),
	(13, 107, 'ask-14', '2026-12-28 20:31:22.552777+00'),
	(13, 106, 'ask-15', '2026-12-28 20:31:22.568726+00'),
	(13, 106, 'ask-16', '2026-12-28 20:31:22.583452+00'),
	(13, 106, 'ask-17', '2026-12-28 20:31:22.604919+00'),
	(13, 106, 'ask-18', '2026-12-28 20:31:22.63046+00'),
	(13, 107, 'ask-19', '2026-12-28 20:31:22.64638+00'),
	(13, 108, 'ask-20', '2026-12-28 20:31:22.662825+00'),
	(13, 109, 'ask-21', '2026-12-28 20:31:22.678641+00'),
	(13, 110, 'ask-22', '2026-12-28 20:31:22.693655+00'),
	(13, 106, 'ask-23', '2026-12-28 20:31:22.712716+00'),
	(13, 106, 'ask-24', '2026-12-28 20:31:22.950398+00'),
	(13, 106, 'ask-31', '2026-12-28 20:31:23.111771+00'),
	(13, 106, 'ask-32', '2026-12-28 20:31:25.281659+00'),
	(14, 112, 'ask-33', '2026-12-28 20:31:25.625477+00'),
	(14, 112, 'ask-34', '2026-12-28 20:31:25.641282+00'),
	(14, 112, 'ask-35', '2026-12-28 20:31:25.656961+00'),
	(14, 112, 'ask-36', '2026-12-28 20:31:25.697097+00'),
	(14, 112, 'ask-37', '2026-12-28 20:31:25.929289+00'),
	(14, 112, 'ask-44', '2026-12-28 20:31:26.067533+00');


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
	(1, 'plan', 13, '2026-12-28 20:31:28.114288+00', NULL);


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
	(13, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-28 20:31:22.440557+00', '[]', NULL, NULL, NULL, NULL),
	(14, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-28 20:31:25.641282+00', '[]', NULL, NULL, NULL, NULL);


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
	(13, 70052, 'pollOpened', '{"question":"Discharge the board?"}'),
	(13, 70053, 'census', '{"here":6,"entitled":6,"percent":100,"represented":1,"needed":3,"quorum":"met"}'),
	(13, 70054, 'byMajority', '{"number":2,"electors":6,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(13, 70055, 'papersKey', '{"number":2,"key":"1a5e-3ca5-74ca-2e8a-ff16-05c0-680e-bc53"}'),
	(13, 70056, 'stampsKey', '{"number":2,"key":"5650-4c7a-1278-a5ae-fe07-f477-973d-0d3b"}'),
	(13, 70057, 'votesHeld', '{"people":[{"name":"Member 107","votes":1}]}'),
	(13, 70058, 'digest', '{"digest":"f9f9-32c6-9fa5-f574-0041-8c66-7680-c44f"}'),
	(13, 70059, 'urnOpened', '{"number":2,"papers":6}'),
	(13, 70060, 'pollEnded', '{}'),
	(13, 70061, 'tally', '{"answer":"Yes","votes":3}'),
	(13, 70062, 'tally', '{"answer":"No","votes":2}'),
	(13, 70063, 'tally', '{"answer":"Abstain","votes":0}'),
	(13, 70064, 'blanks', '{"number":2,"papers":1}'),
	(13, 70065, 'turnout', '{"number":2,"silent":0,"electors":6}'),
	(13, 70066, 'carried', '{"yes":3,"of":5,"percent":60,"needed":3,"base":"decided","abstain":0}'),
	(13, 70067, 'listRoot', '{"number":2,"root":"7806-518a-a117-7a75-eff4-d6f9-6bfb-ad97-26b3-0658-b897-b5ba-8a52-b327-1b2d-4ae9","ballots":6,"papers":6}'),
	(13, 70068, 'voteFingerprint', '{"digest":"c8b4-3a73-ede9-3311-bc29-13f7-1509-4bb1"}'),
	(13, 70069, 'minutesFingerprint', '{"digest":"5491-a528-b3dd-647a-adda-8651-5c4a-8a66"}'),
	(13, 70070, 'finished', '{}'),
	(13, 70071, 'digest', '{"digest":"cee7-6200-b8c9-4524-55b5-bad7-2cad-54f3"}'),
	(13, 70072, 'digest', '{"digest":"e943-8f92-4094-e453-5f0b-d959-ad1d-e805"}'),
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
	(14, 70088, 'papersKey', '{"number":1,"key":"cca8-ca9f-c44a-135c-4aa4-dd8b-d438-7c79"}'),
	(14, 70089, 'stampsKey', '{"number":1,"key":"8eb5-3729-e2dc-dd00-72c4-8495-0fbf-40a6"}'),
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
	(1, 13, 111, 107, 'chair', 'By letter', 106, '2026-12-28 20:31:22.524658+00', NULL, NULL, false),
	(2, 14, 117, 113, 'chair', 'By letter', 112, '2026-12-28 20:31:25.697097+00', NULL, NULL, false);


--
-- Data for Name: member; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: migration; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.migration VALUES
	(1, '2026-12-28 20:31:21.18436+00'),
	(2, '2026-12-28 20:31:21.18436+00'),
	(3, '2026-12-28 20:31:21.18436+00'),
	(4, '2026-12-28 20:31:21.18436+00'),
	(5, '2026-12-28 20:31:21.18436+00'),
	(6, '2026-12-28 20:31:21.18436+00'),
	(7, '2026-12-28 20:31:21.18436+00'),
	(8, '2026-12-28 20:31:21.18436+00'),
	(9, '2026-12-28 20:31:21.18436+00'),
	(10, '2026-12-28 20:31:21.18436+00'),
	(11, '2026-12-28 20:31:21.18436+00'),
	(12, '2026-12-28 20:31:21.18436+00'),
	(13, '2026-12-28 20:31:21.18436+00'),
	(14, '2026-12-28 20:31:21.18436+00'),
	(15, '2026-12-28 20:31:21.18436+00'),
	(16, '2026-12-28 20:31:21.18436+00'),
	(17, '2026-12-28 20:31:21.18436+00'),
	(18, '2026-12-28 20:31:21.18436+00'),
	(19, '2026-12-28 20:31:21.18436+00'),
	(20, '2026-12-28 20:31:21.18436+00'),
	(21, '2026-12-28 20:31:21.18436+00'),
	(22, '2026-12-28 20:31:21.18436+00'),
	(23, '2026-12-28 20:31:21.18436+00'),
	(24, '2026-12-28 20:31:21.18436+00'),
	(25, '2026-12-28 20:31:21.18436+00'),
	(26, '2026-12-28 20:31:21.18436+00'),
	(27, '2026-12-28 20:31:21.18436+00'),
	(28, '2026-12-28 20:31:21.18436+00'),
	(29, '2026-12-28 20:31:21.18436+00'),
	(30, '2026-12-28 20:31:21.18436+00'),
	(31, '2026-12-28 20:31:21.18436+00'),
	(32, '2026-12-28 20:31:21.18436+00'),
	(33, '2026-12-28 20:31:21.18436+00'),
	(34, '2026-12-28 20:31:21.18436+00'),
	(35, '2026-12-28 20:31:21.18436+00'),
	(36, '2026-12-28 20:31:21.18436+00'),
	(37, '2026-12-28 20:31:21.18436+00'),
	(38, '2026-12-28 20:31:21.18436+00'),
	(39, '2026-12-28 20:31:21.18436+00'),
	(40, '2026-12-28 20:31:21.18436+00'),
	(41, '2026-12-28 20:31:21.18436+00'),
	(42, '2026-12-28 20:31:21.18436+00'),
	(43, '2026-12-28 20:31:21.18436+00'),
	(44, '2026-12-28 20:31:21.18436+00'),
	(45, '2026-12-28 20:31:21.18436+00'),
	(46, '2026-12-28 20:31:21.18436+00'),
	(47, '2026-12-28 20:31:21.18436+00'),
	(48, '2026-12-28 20:31:21.18436+00'),
	(49, '2026-12-28 20:31:21.18436+00'),
	(50, '2026-12-28 20:31:21.18436+00'),
	(51, '2026-12-28 20:31:21.18436+00'),
	(52, '2026-12-28 20:31:21.18436+00'),
	(53, '2026-12-28 20:31:21.18436+00'),
	(54, '2026-12-28 20:31:21.18436+00'),
	(55, '2026-12-28 20:31:21.18436+00'),
	(56, '2026-12-28 20:31:21.18436+00'),
	(57, '2026-12-28 20:31:21.18436+00'),
	(58, '2026-12-28 20:31:21.18436+00'),
	(59, '2026-12-28 20:31:21.18436+00'),
	(60, '2026-12-28 20:31:21.18436+00'),
	(61, '2026-12-28 20:31:21.18436+00'),
	(62, '2026-12-28 20:31:21.18436+00'),
	(63, '2026-12-28 20:31:21.18436+00'),
	(64, '2026-12-28 20:31:21.18436+00'),
	(65, '2026-12-28 20:31:21.18436+00'),
	(66, '2026-12-28 20:31:21.18436+00'),
	(67, '2026-12-28 20:31:21.18436+00'),
	(68, '2026-12-28 20:31:21.18436+00'),
	(69, '2026-12-28 20:31:21.18436+00'),
	(70, '2026-12-28 20:31:21.18436+00'),
	(71, '2026-12-28 20:31:21.18436+00'),
	(72, '2026-12-28 20:31:21.18436+00'),
	(73, '2026-12-28 20:31:21.18436+00'),
	(74, '2026-12-28 20:31:21.18436+00'),
	(75, '2026-12-28 20:31:21.18436+00'),
	(76, '2026-12-28 20:31:21.18436+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(13, 1, 70070, '{"attendance":[{"id":106,"isEntitled":true,"name":"Member 106","stays":[{"came":"2026-12-28T21:31:22+01:00","via":null,"went":null}]},{"id":107,"isEntitled":true,"name":"Member 107","stays":[{"came":"2026-12-28T21:31:22+01:00","via":null,"went":null}]},{"id":108,"isEntitled":true,"name":"Member 108","stays":[{"came":"2026-12-28T21:31:22+01:00","via":null,"went":null}]},{"id":109,"isEntitled":true,"name":"Member 109","stays":[{"came":"2026-12-28T21:31:22+01:00","via":null,"went":null}]},{"id":110,"isEntitled":true,"name":"Member 110","stays":[{"came":"2026-12-28T21:31:22+01:00","via":null,"went":null}]}],"chairs":["Member 106"],"entitled":6,"finished":"2026-12-28T21:31:25+01:00","format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"other","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"planned","text":"Of last year","title":"Accounts"}],"key":"MCowBQYDK2VwAyEA6FKzYPH3fdueRfzcjivvhWaTKc7pkHvvdniD1yu5fPM","mandates":[{"ended":null,"given":"2026-12-28T21:31:22+01:00","holder":"Member 107","note":"By letter","principal":"Member 111","source":"chair"}],"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-28T21:31:22+01:00","timezone":"Europe/Paris"},"officers":[{"name":"Member 107","role":"secretary"}],"offices":[{"from":"2026-12-28T21:31:22+01:00","name":"Member 107","role":"secretary","to":null}],"opened":"2026-12-28T21:31:22+01:00","opening":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":106,"name":"Member 106"},"closes":"2026-12-28T21:36:22+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":1,"of":5,"tally":[4,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-28T21:31:22+01:00","ending":"ended","id":3,"item":null,"opened":"2026-12-28T21:31:22+01:00","present":6,"question":"Accept the accounts?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[4,1,0],"voters":5,"votes":[{"answer":0,"by":null,"id":106,"name":"Member 106"},{"answer":0,"by":null,"id":107,"name":"Member 107"},{"answer":0,"by":null,"id":108,"name":"Member 108"},{"answer":0,"by":null,"id":109,"name":"Member 109"},{"answer":1,"by":null,"id":110,"name":"Member 110"}]},{"answers":["Yes","No","Abstain"],"ballots":{"answers":["Yes","No","Abstain"],"ballots":[{"choice":1,"paper":"P3B5W8qs7HPnzsbifn1HblhNS5dLZ-ySmtu4ZdEB0oZEO8vuWoeclDxvXaPkKcneg9-0D5GdFkvKmegK1XP-KZAy4TtdMtF2RDCF65v5XKuPrrRDoTvU0aXXoFMSdZZmns6K3mGspNO-IZq_JpX5v7FAWICusuKCuTaJZslCfbiRdhhO1lvvKZL168mFRnPIFaQ9FpFF-Q6OTbATOzN2VDR_lw7Qb7DMhBLLnSWIiNA0rGqmBPT8lZVoUEvHzPnqSj6VpQx0vlkP2djOF48TJjdxXHKvUSWCy_4N7cZde5q9bCf_MzAuRsR9bQJb57HhIUhd617EAkKW5kr4BC-2Wg","pk":"BEu5fOmqSAP6_yCY974jYsR8SZz90MqG_fhbNVWSaWd6_VbI3c2uh6pxVHLhju3jUlQJ2uEnQPLAfgkDqs_4Rds","prefix":"1vAdF6kvUanQcQ2Wspflm5_8Npu73PobGtcbMLB-uHM","signature":"2FlbkUrqxXniZAo4rEi2bHR8jPnY3zO0eIkVWlbOO8WwXVx8bcI4cZjAp-S_8WiQEHl2Xpv86gm3VTseFFU4QQ","stamp":"lErVeGvoQMfv4ybnqvvrt8fNyyw3A8aMDuOyOyoZ_0hCAQS7N1vWNnW374wH30CFOcbk5n8PGakKmeOORQi-Bg"},{"choice":0,"paper":"He-czVz4r564Ml4SYW_esXYEzq4pXwtBWKFYwr8P7kbXG0x8FiBAvcUdDffeR1_3HfDvjrdKU4sY2kRIsm_-qfnTSlzyKGXoQJtH14mMdpruCajCGbZwuIl-3wOO5W7Du73R82IglNnVzlNq1yHL7njyhOPK7P9WFhCYD0BxQOFLBHazkN5UUJ8bnLJpeSgKsnlhufNW1fKjVi2M8ZM5l_sEe1R6L0CiiL0QsMfmxyQtoOmfTJGnUgXKGyHQ25OOrCwqTpZdBPon6SUXZB-IjgfFG4Jll_Uy9LoB_txzGGTERIl82apkh9wbdpNO9-OF7IUyvda5MVKHf0iXUL_3Pw","pk":"BIlyNoXpQNld-ZfxuUvDgC6BVTji932pbPHYIOpKqloJxcFK4yKlyHjKqc4DxedY58yxeArH0knPsXCNEvZTbSQ","prefix":"aAI3kLOes1grA84ptpmILzqMgE9inzdRJzDde2Zsx3c","signature":"is3hsS1g37RoQ_TsJa_R-eXLViJD7d02H41n_VYV5GaHvClSxDMsT57nB4G4KddqV1PWY8fKsAUvEVm-5-JVmg","stamp":"Dl9MH3BQsy8-TjpK7M2D_r-nKnOHPf7K3qWMEUgXHkpA5Kj41N6BRp96cTwkqEdAXZeGK26m-fMgxcMRTbUOAw"},{"choice":0,"paper":"vKUaYptLquuWSYTvYe9ciGGp0gq7OCmzd4QXJK9njcvx0VqrInTmUropnTxHVNjbBZwoURCVdfdhqDp2Tg95KUx_JdHyT6jHXhPNd1xKkQ1oUVMRktbf-ZsgbTNdY9LBcOKprGZeyNrvtcO_fSMadWCGmX6XcruSLfAbec-FzzNEUlkAd-lhETxACszevkBhSDBfqffCmK2umf8oMLm9N59XyWwGcqb6T3MDEudP_jxSZt9yXlGC1D1kBDcBizxiZnFg4uhJjPinjMRnnWPZ9sAjUeaSAAjlJ0Ru8bgJjFuFgG5xB1wLnurFkcWYZkgMiyYs_hgTyfDFrkSBVvUODw","pk":"BNH8k4X2wmOgsJzG9xW_qyRUwdSJct63ok8Tcx8TABAro3vzEHWHLOIg52ZhDkZWUfMx-Z9G_Nb1Po_UlvXl7lk","prefix":"_yG645I0uUH0Mx--w7tWSNL4Lr0n2GINL4YIfQ9NQHU","signature":"PJ6N6p4XJC5cL3tYQAQyk3r082YkIbTqR7LKPH_32Fk5it8MTF33Cy0JMJUhK0YqD4QfWXouVqjjXX1VEWsuRw","stamp":"PsBvMPF_9yYU6Zx76wJTDhHb6HfNm-MW7sUNlrmnyBzsKQavssnBjrLCQvS01_O1f--ql9oCIzwbZnFsFPbyCg"},{"choice":0,"paper":"KMxJR5oLSqpqKFKNjlahnqum2wnrT1KFUMAGkgHiJQ61fRWNYZwnneqxBQqHmFG2E3BHfFJb5Sn6xUYoP6v5N2N49VdNE4VGwHPCnHzN_M-frJN-KKZ-XEWVwGNr2TXsXOqBCAOBZXAvfJpXE1n1TdsU-k8Hl8G1Ut8dOXjwCXcJMZTbskJvH_ZCKOszvSVMgyLuX4WPFDSt3RiOl3Inww14OuyDk0tCaGndHK0I-aDJ81tjMuJ8s02o59D7dS0Bzlz_UhmFoiCp-1XIygz5Y9y12FIxtqdviZAIf1uRC5rKwUcWOs9Ly4hek5JboeLVWE0Kx7IDEzgNofegwOLqDg","pk":"BL9BNm5iNq0FE_t5Px11y1a3brS6zkuQoyk2WvKsXPg1DwKCXBLbSZCsrsPlEctSXrpciHTZxnYJ9-htkAChwQw","prefix":"ckY38xm2v6TuOkal2B_xq2XUU9zszYfPpJotSPZRGfQ","signature":"6dL4vSsvHx42ctZX-hgNrmSAxyy87xJ0QSdHrUQLWVUlXlVYLY1dL4Ay2ZxuuF5tZkGu8cCN7d37jq1QTVWzZA","stamp":"ezWqik0TtcRdpbJ1_GqWqq-q9N0a6y82vCYKaUkVA4yoCJRMOKSPeh5Wjw-TFyDm-XDWBZql-QefID89Rl3UBA"},{"choice":1,"paper":"gepsZXy6XZpHTm2mMWjCTyrgDmrFQTZKRymgB-4JGi-4SMquc29JsZTmP6z6YTG6lRJlfS5DLbKWaaLWhAYa09w4PqefbZIjE_Imt2mBHGSF0Xv4m9-S3QmcazBlUapHFsSEEmhPbPqraNfvjliQWKlchKvhLxP-kHDuR8hmiO2h7qkYG2MbMqux9Dg5CFmG_QPeyeYwY2KRx7KWLz2Pf5s6V8FvRCG9YVwi60eH90scyWcxCnHC9yo2YtY30z_huzsVTnrGt2PpbqFuhuLMh-xYAJTtiIu-osaLBTw_fYqMj81_KRBBFYEG5l77ND0grcUSNTvVMZFhdQv5mbG0ww","pk":"BCkWFWW72zjw_ezOHoIo0WtX1pqOdqv7iCPZ54ZO--NlhM4U-JNFJgGbty6bbiB3FSnu4xBa4Y_8Fieo5Oz8Jn0","prefix":"m6QnpqmdEBrJjt0i2ozCvwMRQofvzNStuEm3BvOM9yk","signature":"lIe_Yo1f-hbc1pj9zX56R8g7gJ0SoeJ8NRIGD_k_Q6wmbgLEJNamRWNMpeXiIUvbZCA0UIgUJ-CXpLgkLMd8Zw","stamp":"7XMbnhOr69Fx5EtI1-NTi6AHz5Os7mQQcE-ozvEtRNtTAOv_hK9ua9CyYZQa6CcpfaWWzOFk6Uj-qMS5ldidBA"},{"choice":null,"paper":"kqu0bLrahl_p43T_BrEbqCt5fEtlPrzBWlMxFap2Vs5-FHk7_idtMoX_TRU-N1pvmFwj18tbspxcj03k8tPAplmSthUgwhXy3l21-UqoFZLvUfjg5dFLhmrkolu3xQF90YXtwumULqxV6yUZ5TP5s-ktaWmQhRdMaOISm_pyRITGwXVluCaQ5x9siLubO46ujnbYLra8YvBXs5Kkw2iTuPDZ5bAciSoJUNmHDM1kZ3pQMaD3kDheSSg__AYrfB-xXwD0PHBZRmIN0m1Jt_7D6vAqOLMFE0t-h9NA2Utz04DEcTPlM32tIrfAPatLQKUSpYTxYbAyXQW6WyJXMjrlsw","pk":"BE4gs4PfF4srSfVAD88FWApm_WiotKjdovE5T9K-mEq-wF2ltZgYYRLeG6wsYs4CqGDtSAXSW3z4FKa959DQlnA","prefix":"HHLX5D7SNjRnkklsxVKpttXWNsDjxoyTYM7RzWUXzHE","signature":"f714-RNqqaD4623z-ueXvJjD53mF56LjzOxZ0j1fI269heqkxkFdDg0eWsXKviIr76wEoMTlRDu0W5dakLo-fw","stamp":"vzlVsvPMinruajVr80_l3gFXD6VysvTKgHrgSKOOamDQSMtls6OYvVdVpewB_zxAFbbBu3hwIAzLfQOw-tpfCQ"}],"blank":1,"electors":6,"format":"plenum-ballots-1","key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAz3Ga6q74jfK3Gs9d0iyuZxTR2Tcf8mS9CZgxiCW0FCq-5IHPxmSvASkHOg18NZfH0-lLUmtHp47HZeAUWKYZjb7NUpFpVt39rLUTUpdv7Zh-bmo1As-jEGZVQW5HzUzgK96ArKODzDn-tiic9uVlASVjQrHc9GXaC824UDF5Bcln_vv9v3aiVIcitpGGDl8gT-Mzh5Xhyz6Ac6WmDxYgRw2doC8iQJFbZ3JOKIGsE8-v3oxzqMfhXYv7xBULvlOGQVRrz9FzSW8rNyUHcXZREsTiXNK5OB5hvIe-tI750xRG_xzZfixi6F0pjX19Py7dDgKOKphghsiUEWttbFByMQIDAQAB","meeting":13,"papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"poll":4,"question":"Discharge the board?","stampKey":"MCowBQYDK2VwAyEAEvrb_-LjfrULcVut6AlGYhsjionbi0e-Dq4uSvvP68c","tally":[3,2,0]},"by":{"id":106,"name":"Member 106"},"closes":"2026-12-28T21:36:23+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"secret","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":1,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-28T21:31:25+01:00","ending":"voted","id":4,"item":null,"opened":"2026-12-28T21:31:22+01:00","present":6,"question":"Discharge the board?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":6,"votes":null}],"previous":null,"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"d4179649b5c9453ce7aacabd13bf225a8419be2a9f4e020f125a38b52b3a8c2c","isChanged":false,"line":70028},{"hash":"df3f3be47b15b4613150898fe0a111c4cfe56865cd72ad77c25530b3db8670f4","isChanged":false,"line":70029},{"hash":"f9f932c69fa5f57400418c667680c44f425a27d584acb481af6c46e99fb8dcc2","isChanged":false,"line":70051},{"hash":"cee76200b8c9452455b5bad72cad54f3a2c01358129ce899a5ec7e985b0ce19e","isChanged":false,"line":70068},{"hash":"e9438f924094e4535f0bd959ad1de805dff2920ef9dd449300adcc53a3507080","isChanged":false,"line":70070}],"version":1}', 'MCowBQYDK2VwAyEA6FKzYPH3fdueRfzcjivvhWaTKc7pkHvvdniD1yu5fPM', 'pwWyxDMg8xPauFf672TIvkFjOn-VfH7ixf4Qktaz-J353zIJAPCo-pT8UZzl1PoPJ0se_5IJWnQWscmnrpWfDw', '2026-12-28 20:31:25.414209+00');


--
-- Data for Name: minutes_note; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes_note OVERRIDING SYSTEM VALUE VALUES
	(1, 13, 1, 'approval', 106, 'Member 106', '', 'MCowBQYDK2VwAyEA6FKzYPH3fdueRfzcjivvhWaTKc7pkHvvdniD1yu5fPM', '-BoIsJ2YaECej5mbO6sqYhS8R1nDI5pFvZx3iu944pksbLBeyMKPoEChjvSSCSJtPqIGqR-hmfzsO74rKvHRAg', '2026-12-28T21:31:25+01:00', NULL);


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
	(13, 107, 'Member 107', 'secretary', 106, '2026-12-28 20:31:22.539706+00', NULL, NULL);


--
-- Data for Name: offsite; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: organiser; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: organiser_session; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: paper; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.paper VALUES
	(4, 106, 106, '\x4b730e8ed3edab0aa81146e23c7dcef7b3f287eaa6d1bda1f3cfe695a0a386f17d974e68f47afc48722e027bcb66e3416ffeb2f25e1fb92c4604ed189076e13a8ff23e7f39623b45d49ee9d77c97ef48fa8e4f9c3ddf705f41e48ea1d5c734d1cf444bd275f702d7e91c5948a3b118bc62ab3ff51df95e70d77fc6da4afd347d33d019ce0c305f4c6f936ebdbbdcb161cc0cad70183739d9c51c02410cda42fe416f408abfd3c1f232bafb2453e9103079b0558d054cee041275a4f28c9a8ccab1e5a5f055f9a500cda44719ebda40d180fce77058383d491a1fe51575b0441e60e28aab21287fa0f434a8fe411b0fc4e0f7c1edb02a817ea91810e2c7a4caa2', '\x78fc0df7ffb08f139af39a60c415d0417321f17fd99b9be6255936e35eeb4539d7c04692187afeb0a1789a83df6ce4a763d6ac848a679311b7eed60b14dfd416c4608c7f74e46ab588f021398f6f661793676b57097a684498dff0dcb5f99ea92eb42365cfe7f02b606138fd4d0f325781c875c0a7f9a1a17037740bed4b84af6f4eafed9c448deaa16b6c2597c0159ee45bd9d4db35ff23870e04731f6e3898ffed3c9674ad9847e8da1e5a857f442183cd00954efb54a9818f82c2bf42af4104505a9d4c075b0df920f126b9d2b383ab6035e74c52e62aba3d4b720e47fe5be3a4130517800498ea2fed8830fcb89b2612b399d2ba9cc35f4ef07dce827869', NULL),
	(4, 107, 107, '\xbc9f5f36d02d16bb480c5e8b6406a94e5a6130b18530e6292abfd13894f2a0d7c1b4d7b2235ab582fbb27fefe9cb2b25d08d447bd663379b6e3a4fc1e8a8ebb61d566e0775d2bbd5acbc72b1763b3b1539a19835ff30d949a77f9b4bf662086d602a80782497d39ae272c300d59c55da4362d89247558a2a1d1b28ecb64ab6f41a892bd2e360bbab046c4d3b2f31034254294831f77666e3c4227e65f19294108c4d9b799a2059e79a1a83e1b3dc0066008eb8c2778954d38c3a4a83ef8aa41d7846f5de36edadbc1550fc835486e0e07f4d2730ef914fc30ab94eb33518e3f6a5d626b64dc8c4c7cd6b201a61d503d5e2b0e559760d24e27afa3d830bf2fcc1', '\x513b1e32b25b929bc54825aefe79590433db4affe0c28e6bc9f91a47968f7eee9e439a41cd553c8a153381c5793d1695efc85400a4c2f26eef77fa2810d51f18667c10a519aac1c922c3d2b2b9e57ad87dedd71bf71c50c2a6ac4844f0c5320b3da145ef399d841b7974d17feba033aea1802a3ad2392aef8e9129cb658f3fac15a7e1a8d37337a177624348a688d19f681e1278439239c2d7417c05391fee848b8ad618ca1f5d9a04095d3273765c7c896813a141341481b2d392057e153b450d0cbe3cc64e26aab6733040ec7e2fdbe0ac8f735ad24f6350936905db111c47c292ba28f0636f267873b6218162a19cf6dce2cfd1ad6afc611febea04eaa705', NULL),
	(4, 108, 108, '\x45ca45256d303a38daca36242d8e62eef2a418c85fe788ebe5c17d311b86654b23cff1d2a945bc8ff25d8d32f3f91740ba1b081bfb231d088b4dc51f041d3cbe769c3eb24d664c41a242651b3c680acc3a0896b418f3b440cb52230dbda1b31bfef16b1333f5615cc49e8e788fe4b0c4f9289005a46125c5c1ce3e3b28e135f6195f42545bf58bc4cb4eb1ab02af2e7718929a2a9471dfd7ccd7d0fabba969bf9687cb98bab61d83664e2d831fe73880aa428981764f86978c2920917616e95f8d7347e88dd79a2b5fe659e7fb24c2bc8306ee4e48e0e526d4eea1d477b67e1cc90df5f3c79fd64ee03acaadccc3d0a859465c7fef1e3316e81321f072d155d5', '\xcd043191964cb7e7b873875f7526dfba1df8f82820f45131b0008b7e389b0d885990ffe62921b8155b217f3ed6f25c4f62ef58d861db3dc6b8b73d54ac03aceb8fd40c9e8a66872d3507318670f452ded589168f232ad74280171de0d2b038c95bcd8a2ea17a835ceb93b8541353fdc64da384906fbdb9a0b71765c8ced83770f260cfe2bdacd7ab3176a1d6465aa400b3a7f16cab135c5ace1100cee48a78596cf75aa66a9919836246f6c1742f9fa0f51d740f2e6aa91ad143c47ed8882a8e42b338559391cd55ae99fe3b8567b007e3d27805c79efa516d2b9fcc45ed117b0d7b8f9007e922bf3902d42cf91758faa9496300772291399699e491d779e243', NULL),
	(4, 109, 109, '\xaef7153370518573ce28b35a3f9804a8657093f0158acb1989a5d020bd9004d509dcadb9f9d7f555d61640135a80fe9492c655c885706e71ded50ba705daf7f14b897e10c1fe8a107f159b19ed823853a5af10d6908117d2fce0c6460b04baadb285756b37606228c63d065130bea146cf3e3ce5681ef31c955dfe5f38bf18505e4d7de34b7bb5a163e966d761b929de4989df4358d1e9a6346231f25a7fba95584d599207c8174657a29787e399aa09ff809e83a3a74fa79bf97c0f1b980cb552c1f640f48ff9d521d1c039b7dc9985eeed5e564094c4c3d3a3fdf6389613aaef924ed6b1a70fc893fdbfd58b79f7a493a1ef152870d207d4462dd7347c448f', '\x79747dbcd298486e5c8ac137808a446b2827a039a226fcea1c2409a478e1318ef763b1ed41f60a2bf85453f08b152afb9382d08a37a68e1aa1972025ecb57887a8dc15eb6d36d4a2acde9d50179f29adf7976f7f8f37b5793aa3f8118a1cc7deb7325b87da34eb00495ffa027a0a4a010ed1ad8a715c91ab151e632630bdc8f6bf632e2830d1e400f9ad42da4c79583a02132ef1c0392efec2f058f27c225a518d1a6f0cb0c6f1a6bb2f231b51f70f145f214b2ddc763a23bf74b82f16b8bc0fd6aedd3a378d6691d77df06c43f54353036b14abb48465d155d160d25460ea528861ff91d6561f1251372e2b8e382fa191079897d930430f5e6b6c01bc285574', NULL),
	(4, 110, 110, '\xb27552534cdaa0012cae9d44650bc09790a4c484990d9dd46be0b4fcc222d1a60df271ca0d850c525291d762f4ea26602834fafb357b067be7331ce8eee595c05b31f734bd17b894ad1290a3331bc009eb2bc5778835397bbda2c907d247f91d979d7c20e8de52f8e5259c6a1a88502879adc04b1ce08fad6cc9da2cb115798cc9e60b46797afab951f5774806214049d39712e1ab775db04c4f60fc228f8644aeb793a36ec1af542ceca52314eec592208463b8769b4b23d6123e2f41862785b6a19336c4b955361bddc2928a8a1c92052f015d3ac2fbf70976332a5a8499089229383d5ef49e7bbda303218bcd5a30bf67591375544376c6f81075c0201310', '\x70d133a6fe32c6da06a3f7739ab183d71e363e2c21ebea14738d558f7c48b9c25227f4f04bdad6553fd6e54ad6e238c4c7f4ec354a446a1bfa462ed66d0c587800d1f6f385d5dc4fc2e9b935de77b8803e6aefe665aaada58c3a49a6312a614dcfcb4863469f994f8c40981fc7163af2990919f63332238eb555a150d3906d296735d39b83bf93118f8c8ac9dd454efa9046bb316a5a73105e3362835655511f59aab4a1a8ff2dae8f834347d3a30010a82822e4376912014df8d490bb5d770efbd033a13d0b0c0eaaace5e134f4926a1dc80e12df1a59effcec49f0fbc990df4a2155fd5f220dbb3641ee468c86d0ceffc7c90319f2919e32dc090b200d700b', NULL),
	(4, 111, 107, '\x491eecf7a16cf88855373f9463d6f35d8bbb40a67e58322270cfc3c70ccc6c33318bb6e6f9f0cf7727c9d0c7655eee3f559577e5317c38e36c86118fc0174e82de8c922b68ab83856c8aff030ba904f0945d713a1dd77336549b96b74f458e17e7aab7ce37fae57c80135217a500083912976bd87d37cac1ab10a112538c06c4bdd1e6f8dcb040b616a158763c1fef4997f4eeb6353b919c3c86c726337b47c88b20c1fd5cc4f8f95eefab4ad7a08a9025bf2c33809ca127dc487ee174d9c24f5f4c7ae251f931660c18fc15fbacfb1c2a90505c5fe1068c423be5e0e64cc1d1a6c70b9e8bb213feac875c461cf6787cc6d757890b6278ba013745ce7a3dc333', '\x974f834020e323cf360258806b67fbaafd3f6296109e6098bd8e89c4b2deebef758c0b58fa48045c0d6508dd042dfdebf66c1ed457e73eabbc8e584cafaecf521a1e98c35bad53f0ac828c2cce1cbfa74341123a848916e251eb52392ca611decf32ccae60d82216843404164d3d52a89f12be2bb5fa073a8594a410e1b8b42bb349d39fbbabe7da838216b37a9184f9ec1e9933e0844f2024d263b6a34b768933938a6b4309df18e195842608f15fd803ee97fc23bcc5cde69ac311d7d41d28beed60cb58a3fd119fafe89b82167099bc88f4f80bdfecfbb754e7c08e52cf30241d7d69e4b5e6693d429e6dad6ccdb59c489b86b8960c9bd45c68bb14b77ac4', NULL),
	(5, 112, 112, '\x2ed5580faa31df3a117439b74c4b0e90ecb4e308285fa686f76af8b3284fd5591b8b6609bff2477dfd355c9177e89b8ae5b003d284644b5dadf9eb69dd648736dfd6290ab6cc53ff4f2cbbc27e02c2b0b43784d85ef50b5fe2609cef6fcb33c2ae6f6e5e8fa0919e46fc09d86b2f225a6e65a9ca93ccc14f06296594823e461f945e320e4ce075733f757f53e7c1fbee8110924f453567a75109e1435ebd0c223fb1b6dbb5985cdf412e3db0da867174aeabc93613b8f1e142a9183ecdeb0563a7e9dd552828d32ec8d15ae9582f94e72c068aa01cbf976863dbfa30b0e6a8c160f2f967db5230f879ac73e4dc002b233a305ccbaf571a2cfe9c09a3ab1cd838', '\x48ae5316d1d071ec5513ca1557c3a84a8f8020f0a27f455123af9277352b989ed7ff278c42201eee7498fbc6898a1c83b5b38e07dcc363d36ea6b52ca6a5b4d62bbbea87357adf9d0eb12c1dca21105651910de5cad9f240dd8d6525c8bc437f4156118a4aad68443d404896124d6ae1140f4708f004e398943e8881023ab4d3a926f9aff2beac0627e05ae0cb884c51d5eeb5089e802f276266caa5e0f4a78bf03ab4020de888eb6ce52bddce9f6102fb598045193cc6d1e0b195d19c0befa0c8da5efbe6894706f9dc957f333bd2a891c72866e66948f3665bb22501f69d68be7c03c9e92088a87f7236e48698cafd84469ee4d5395dc33847dd4ffc7bbf0e', NULL),
	(5, 113, 113, '\x1daf43694db14766a7f5d2cd768b0209d1b9099abf5fa9c06f2bd093a7dfe1df7c34b88d0e41772b5ecf62d3bd9307d55d9722a20b189b81c4ec33c080ba08053f1287b3914ddd7a4f5303eaad425d349d1a58cca96f1bcb2ee8e5d59040bde38f9f0cbc189177f211b10189cf8a04bd0c6feb7e1cfc309d2903160aca74e34b2c110f811f11cb05eab94bc5c8b4fcf40f90f4e578c0b64a73de8dbe66cd89e89ba01dd2279db09026dc35383573ecf8537731f32b880a7d4ee8377f8c94dbb95cdb97b7d5c0abcaf9917698301c1f2fe196e2f28245370f176e9c44138ebf354d49f2d9b8c285114ee66cc59242bda3dbd5080c4844ffae466a2d38fcd2ce7c', '\x6876bf8a2e2dd20dc5faec0c0b9c93e020b2fd9f8681dd3d5c521d6b6d2bf875a9dfb8c5551270c0d70dc399e96a3dc130a07959eb14572761d895636eb847df2ac80448e1b0ba569f061f33ba7ae5e89811310adc1e80637a199b7ba0c62f1e30859127f28415de58aba4ed1e1c27990d311d97f26aa288e9c9398619d682fd373cbaa928087935bec4b8c22b9506c3e30e1668a01d71e358aebac8723d2c407250f7ea62fa0926701517ca74b3ebaab4afb22f95e66324186fb79bde533f924baf9f62c6801db3deac29460ccde801ad041de732233dd9efce7f19cf2c43bd3a888f7fb3a4feaaac82b1e067fb258fa9da2b805aa1824ba8e1ab727c619136', NULL),
	(5, 114, 114, '\xd52344c19c62fe201c939768628b91fbe4a8c9304d6baabde08ee64e14a2f3b77547d98fa1de69489a3307ad59b0ac6cda61c3661d41ee63a67bec484de1b5218272b6fd0eba8b2f7409a51b98a89e8a4c9b65f64e181236a83cdea3580df358c1061eda94190386c1452130bbedfa627c022f01d843185f7fecc34ae8a28ba7a70a3f7f9d527cad0cb8c5ec7547cffebbb2d95b31a1d91c1db2f9a517b3dfba76db14a0e93727978994c7654300809fb0235ccfa101aec588811e6ff7673db4c12de60b80f16b0ad55df7a335b32273a0047b70748bfaafa99d36a02016d0ca67cfaf176698e0fae0617738d3d3dbdae5db6966936d5ff6bfe27cac69d1ade6', '\xa6c3d5cf8addfca228d9ec80d1fb8dda338a2bdedc86468b9956b2a3fd1ca862d1d5883449535162314d3e63c4f574885e92438e49fd47e49ffac906482f9867e759195267aec88be2a8fd6652533936ad5922153bc1df2c79d79b699ca16a97f5f67195725fbec86f8daa690ef249996396f724bd9adb2bad2e90c58e5216f90ac89ef1567407dd5d34482ca74c0d727bc3894e7a69ccb0f64636f5da353efffc253c90852df436974595f0e496c512434088a2958546aedc1fd25eab0a3e74cb8bf688377dc14773086a75c706a15730024d0ded9666ff932d7cd9d8a89f8ed93b3ef41fdd9aec80bedd16fc11158a923fe56078f2533f87ee69010fc52ea1', NULL),
	(5, 115, 115, '\x7174cc4dfcd19b09df6ed4707674f91be9afd1da3ede1fc04d435fb5b6e63a4ff0fd150952530a1aded956a003f69beb0b39c835dd5edfc61705df91adc72590bab00e2327b455044b99c898152870977cb3a33717fceeeb8bd155ba627a5b3e579f801ab5dbced3baf62df5e150a804012a36b89f935f01c92e90f0cf477666f31bc6eb03f2c6d90012bfeedf6e5584420a33d9d32707f3b243060389c16383d34802c8c6a01d664dabff4f3e92fe0d8aca430b97e11127572d72aa75d510db3b2605b3a415ff2bb51041ed2feb0bce3e007980aaa56646d3983a841deb93e6e1ce82a0c54a1261c5c6a9ed34af55d58873f0ef49dbc9d52e0f30aba74e7386', '\x6e0715e754e0cd4ed95fba3582f0cb5e00e89435b0218b6a330b7dde1d6291a897c8444a22920aa24f55e41dbc8d6231d45a2b9846f94cff93d9f92d91f9cd954e97b4f3d0647a6f7697a449b643e13acd180738eb098e2ce7dd524b7ac9bc2a23e576ccaff4481411954e13def99621d9f901e944844b995e7562c9e70c0eda5a68f3d12d0c56728108d6cf735daf0b2fef3b73818019b3f79403ebf81ca3583c7f71a37eb7569d8b5091e1dd3a6fa26a90288540fefac3e06e9ff2dde1f6c25ff0875fe0a297fd45fa855b14ee553fda0b8fe845f44c04274b040313e1de6d73e081f5700670a331f52b5e0162e8153ee6733e81ebdaba5cc82f0f548d7510', NULL),
	(5, 116, 116, '\x0b8745b57b37c3c17fd15e20d16034ce21d676f1cc89c2442548a461f8b36a1e65c44565fa60d593e737ebc18ec0f504936494b073932bb9722b253d98150cf470fe5b94bae5c29afbee9c1b7fad6dfd6e6212122f445f8a1fef09f4db9321792c5f8ee2eb08a88e7f4340124edc3eb963d78adb5a6e483ce2b8a0ad9449dd41239a9c986bba061bafd62b8e4b98ff94ce2970fe49b5d1f1ad0ac6ecee9d9e0ae3d99f7207223e32e78f56c1388b070d60d2ce34574cfa68aa9a29191a7062b59ef598364a22bc2351ae7628a70d0a1bfd7e8eae758c1ee78b63ca81e0500ee568f97bc6ae07799fabf9627011d219153af0e7b85d1e4716699ac5d2c4bbad94', '\xb6fd3d4e38e19454fdb82a6ab445963f37efb077589bb46bf4c330ca2b828876910dc22b541ba747c222dad94e45c605034cf1265e437dbcabd2d8671f9b1180590b435c5a207f3fce1be8fc40ed246566538e25bc645983e73c5e528b132f1c7eb66b2d43770480734697bf4897d45e6816adccc72c18b676c9d120895f24daf870d1f54ebfff21b43266470a66f4ccd8e67b08fab01810d8ea38e7fb888d8094534af7e5b36db11ee6f5b5a1402f10af9d01b4b375ade05240739446a9cf81ab813bd7fa02b38b0fc43c4b843004d0994191af21b8358306bb27c44a571bbe279bab8e20b0324e4a46242093a770591bd9de5ea6ed76c35d0db86fdab4a536', NULL),
	(5, 117, 113, '\xcc4ab70f9d481ca64eb93eac33192f27eef531a5bfcec7561288b75c3397d035146ea5df1e8842253e52eb6f4cb024b236a6e8d6c006a43e952402877bf1346081ec95c3d3d2d5f571168362e2748cccfd74918b90ac785bb5416954d8608cbd6471bf656cf372f09a13124381e606ff2d66ad173795785f24eeee0217408bccc4fc6da7988cfba963500fde0e98cbd7e107d11c00fdcd81dd647b686c025bb60da73d127f15e5b8d9958532fa1b1cf98a02e7e27692cdf482dcea3e4415919fb6428086d3f16bc9aae6462bcf97453151ada5e0750783ce80e37a70ce1dbd2e39f99307ab8ea10febba76d6fa4284aea80685dfbd910f1e8068593468b57943', '\xbc4bdd5b28918701f7dfbc30df018a5a3e4d016c8821406cb9976d0fb1d9a456d1245503a8392f856abc5ae44a6950da914930dbdf7f03119717de9b72f5c2ae4a5707c681468f9b365652d255413cea02f6f44760cb914c9fbc8fb068cb769aaea0948093ce1cfea171cd4623d4e392013c5db8d89661696ceb031199de871d6908d0870ebed5c7a64367433e5f2a7189a14e371a872edec22dd02af554cf89473e7ae75902c1e8fa802a0531cf7d1f1f8456827e19f787ca12fb602c47528d3d23fc752be28c93e3de67119a671681bcd6a447fba98f5ac8523ab5e0de44891904f16634c2f3b6c5d1ba3283654a0210fba0beb5ec7e5f9eb8608b02b9ea42', NULL);


--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 11, 'Tea, or “café”?', '{Tea,Café}', 101, '2026-12-28 20:31:21.805421+00', '2026-12-28 20:36:21.805421+00', '2026-12-28 20:31:21.842345+00', 'voted', 2, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 12, 'Tea, or “café”?', '{Tea,Café}', 103, '2026-12-28 20:31:22.026658+00', '2026-12-28 20:36:22.026658+00', NULL, NULL, NULL, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 13, 'Accept the accounts?', '{Yes,No,Abstain}', 106, '2026-12-28 20:31:22.604919+00', '2026-12-28 20:36:22.604919+00', '2026-12-28 20:31:22.712716+00', 'ended', 6, 1, 'motion', 'named', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 1, "of": 5, "yes": 4, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 1, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 1, "tiebreak": null}', NULL, NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 13, 'Discharge the board?', '{Yes,No,Abstain}', 106, '2026-12-28 20:31:22.950398+00', '2026-12-28 20:36:23.111771+00', '2026-12-28 20:31:25.197555+00', 'voted', 6, 2, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 1, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 0, "tiebreak": null}', '2026-12-28 20:31:23.111771+00', NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 14, 'Discharge the board?', '{Yes,No,Abstain}', 112, '2026-12-28 20:31:25.929289+00', '2026-12-28 20:36:26.067533+00', NULL, NULL, NULL, 1, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', NULL, '2026-12-28 20:31:26.067533+00', NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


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
	(13, 1, 107, NULL, 'speak', 'On the accounts', '2026-12-28 20:31:22.552777+00', '2026-12-28 20:31:22.568726+00', NULL, '2026-12-28 20:31:22.568726+00', '2026-12-28 20:31:22.583452+00', 106);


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
	(13, 70028, '2026-12-28 20:31:22.469991+00', '\xd4179649b5c9453ce7aacabd13bf225a8419be2a9f4e020f125a38b52b3a8c2c', NULL),
	(13, 70029, '2026-12-28 20:31:22.469992+00', '\xdf3f3be47b15b4613150898fe0a111c4cfe56865cd72ad77c25530b3db8670f4', NULL),
	(13, 70051, '2026-12-28 20:31:22.712722+00', '\xf9f932c69fa5f57400418c667680c44f425a27d584acb481af6c46e99fb8dcc2', NULL),
	(13, 70068, '2026-12-28 20:31:25.197563+00', '\xcee76200b8c9452455b5bad72cad54f3a2c01358129ce899a5ec7e985b0ce19e', NULL),
	(13, 70070, '2026-12-28 20:31:25.28166+00', '\xe9438f924094e4535f0bd959ad1de805dff2920ef9dd449300adcc53a3507080', NULL),
	(14, 70079, '2026-12-28 20:31:25.656961+00', '\x6155fb7fc934dc1fc632439edc0ed8a0cf684bacde9d97c353e5a78dce3fdf59', NULL),
	(14, 70080, '2026-12-28 20:31:25.656962+00', '\xaa53a701ad3bdc84b89fcd073884f74805fe9b88821c1e3f0cfafb0b51563685', NULL),
	(14, 70083, '2026-12-28 20:31:25.687532+00', '\x292ab1ed87c7c2457484d0fac6c85fda985b94cb6c0bb7d8f32a74651218f7be', NULL);


--
-- Data for Name: stay; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.stay VALUES
	(13, 106, NULL, '2026-12-28 20:31:22.409414+00', NULL),
	(13, 107, NULL, '2026-12-28 20:31:22.409414+00', NULL),
	(13, 108, NULL, '2026-12-28 20:31:22.409414+00', NULL),
	(13, 109, NULL, '2026-12-28 20:31:22.409414+00', NULL),
	(13, 110, NULL, '2026-12-28 20:31:22.409414+00', NULL),
	(14, 112, NULL, '2026-12-28 20:31:25.625477+00', NULL),
	(14, 113, NULL, '2026-12-28 20:31:25.625477+00', NULL),
	(14, 114, NULL, '2026-12-28 20:31:25.625477+00', NULL),
	(14, 115, NULL, '2026-12-28 20:31:25.625477+00', NULL),
	(14, 116, NULL, '2026-12-28 20:31:25.625477+00', NULL);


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
	(5, '\x391a3a775a4a5f96b32ec1fab97039c616bc9a1388f89afed586e982c536a00f', '\x7b22706b223a22424b30766d4e696973636f567835744e4368686d4870796b39785953356245506c72543731687976457a353438797a4d62696d7378704571515f76397a693631646b693853695a6632474b6641486c7a623430454a6f38222c22707265666978223a22756f54477065685562434a564967646f3664336e70596d6a5545717671344646434e70676e4d31434e5155222c227061706572223a227a4b6541657450334c595372787549503776686a4d635f78684c6b58564f69614452675f7a594c3677305358686f7332716a79437a6b694b6275784842634951386d757365352d5149722d5f5478507a6579313130617a674561535847584957397956527a304e67377456765f4a5575324864766c6253736e6b38484b70546d516c704b5737553438716c42766c5f6d7a4877516c2d4c457357794976516b415174584e7a63506e69533262524f386844785f386168397036506c344e536d4d503153623773304b314f79713068425f4b45304270624e6c39554d4d49706c454863587767502d67796a7067632d5059774b336c7861476c76654142655636314a754559655938764b77717a714e305672664c37696d636e5f424b473933595f616a316d4f6535624151483932377a596b2d4867427853644e357053443431664b706751747762302d3146434c564873385253627067222c2263686f696365223a302c227369676e6174757265223a224f2d3936624f50414f716a357a4572546c62417431582d7077786e504d472d68322d30533148384c32336e6b71345a744c355264455a576265324338594a5536664d58545536314d6f65514f43354f775533624e2d77227d'),
	(5, '\xf2a52123cec2fc866d421bc19df3f1ec841eeae7e16f906c0c77cf12d6c0cad3', '\x7b22706b223a224244695355476264774a64394b2d4d4c55383567737a4e34584930596142743777694c766c586b686d63666a6b487a665a48755a4f7358444d587a6c704e5231355671456f4d3971767a4265674d5a395a5a6d67416f34222c22707265666978223a22674163703966466f435a716950415579784d53304b315559456774356e6a6746436a573379743168454245222c227061706572223a22676e317164364b6f62776d6730496e52724f64494476364933426463696d3749636e66416b696d687969476143757930755446776d79325a6f36506c733034734158495a31615f564f666a5a384d62755f6379656576744e423667583466782d556672396968536a48333962586d61352d4e5a45554d513868472d71626e535a496c396b323731673746654e4341685a68756851735533356b63635866384c514d6c32546947646d2d4b7152306c5857552d4e6254614c34747a736e504e355a7363742d6553697763664e5354464b39764e3731466535322d674c635342396a62376657314172597433537656463736644575622d3951544f687761754f376d6f364e416b4d7135704f67414d4d5943364953784c75464b65593535514b66766348736b64506a54306c5847397a612d326b4d6858734d584c6b6f6a6c6e6471787667767550586a6848574c36556971697a706b5751222c2263686f696365223a312c227369676e6174757265223a2244623953313573485a6b5455717663363658322d73796152345767585a4358692d707672426550564d5031456d4d576e66586c587652365f78644f724c556c4463756b473846362d53726a616933326d445478786e77227d');


--
-- Data for Name: vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.vote VALUES
	(1, 101, 1, '2026-12-28 20:31:21.830415+00', NULL, NULL),
	(1, 102, 1, '2026-12-28 20:31:21.836598+00', NULL, NULL),
	(2, 103, 0, '2026-12-28 20:31:22.041595+00', NULL, NULL),
	(3, 106, 0, '2026-12-28 20:31:22.63046+00', NULL, NULL),
	(3, 107, 0, '2026-12-28 20:31:22.64638+00', NULL, NULL),
	(3, 108, 0, '2026-12-28 20:31:22.662825+00', NULL, NULL),
	(3, 109, 0, '2026-12-28 20:31:22.678641+00', NULL, NULL),
	(3, 110, 1, '2026-12-28 20:31:22.693655+00', NULL, NULL);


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
	(101, 'member-fa8ccda3-1', '', '', '', false),
	(102, 'member-fa8ccda3-2', '', '', '', false),
	(103, 'member-1f243546-1', '', '', '', false),
	(104, 'member-1f243546-2', '', '', '', false),
	(105, 'member-1f243546-3', '', '', '', false),
	(106, 'member-9fb958c7-1', '', '', '', false),
	(107, 'member-9fb958c7-2', '', '', '', false),
	(108, 'member-9fb958c7-3', '', '', '', false),
	(109, 'member-9fb958c7-4', '', '', '', false),
	(110, 'member-9fb958c7-5', '', '', '', false),
	(111, 'member-9fb958c7-6', '', '', '', false),
	(112, 'member-6ca05218-1', '', '', '', false),
	(113, 'member-6ca05218-2', '', '', '', false),
	(114, 'member-6ca05218-3', '', '', '', false),
	(115, 'member-6ca05218-4', '', '', '', false),
	(116, 'member-6ca05218-5', '', '', '', false),
	(117, 'member-6ca05218-6', '', '', '', false);


--
-- Data for Name: country; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.country VALUES
	('SE', 'Sweden');


--
-- Data for Name: membership_meeting; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meeting VALUES
	(11, 'Meeting', '2026-12-28 20:31:21.636+00', true, 1, 2, ''),
	(12, 'Meeting', '2026-12-28 20:31:21.921+00', true, 1, 1, ''),
	(13, 'Meeting', '2026-12-28 20:31:22.305+00', false, 1, 2, ''),
	(14, 'Meeting', '2026-12-28 20:31:25.504+00', false, 1, 1, '');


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
	(70001, '2026-12-28 20:31:21.695376+00', 'Member Member 101 joined the meeting', 11, NULL),
	(70002, '2026-12-28 20:31:21.760596+00', 'Member Member 102 joined the meeting', 11, NULL),
	(70003, '2026-12-28 20:31:21.771236+00', 'This meeting is now open', 11, NULL),
	(70004, '2026-12-28 20:31:21.771237+00', 'Anything sent from now on will be part of the permanent record', 11, NULL),
	(70005, '2026-12-28 20:31:21.800065+00', 'Grüße, 你好
=1+1', 11, 101),
	(70006, '2026-12-28 20:31:21.805421+00', 'A new poll has been posted for Tea, or “café”?', 11, NULL),
	(70007, '2026-12-28 20:31:21.813152+00', 'Grüße, 你好
=1+1', 11, 102),
	(70008, '2026-12-28 20:31:21.830415+00', 'Member 101 voted Café', 11, NULL),
	(70009, '2026-12-28 20:31:21.836598+00', 'Member 102 voted Café', 11, NULL),
	(70010, '2026-12-28 20:31:21.842345+00', 'All attendees have voted, poll has completed.', 11, NULL),
	(70011, '2026-12-28 20:31:21.842346+00', 'Answer "Tea": 0 votes', 11, NULL),
	(70012, '2026-12-28 20:31:21.842347+00', 'Answer "Café": 2 votes', 11, NULL),
	(70013, '2026-12-28 20:31:21.850331+00', 'This meeting is now finished', 11, NULL),
	(70014, '2026-12-28 20:31:21.951786+00', 'Member Member 103 joined the meeting', 12, NULL),
	(70015, '2026-12-28 20:31:21.981707+00', 'Member Member 104 joined the meeting', 12, NULL),
	(70016, '2026-12-28 20:31:21.986858+00', 'This meeting is now open', 12, NULL),
	(70017, '2026-12-28 20:31:21.986859+00', 'Anything sent from now on will be part of the permanent record', 12, NULL),
	(70018, '2026-12-28 20:31:22.006504+00', 'Member Member 105 joined the meeting', 12, NULL),
	(70019, '2026-12-28 20:31:22.012112+00', 'User Member 105 has been disconnected by Member 103', 12, NULL),
	(70020, '2026-12-28 20:31:22.026658+00', 'A new poll has been posted for Tea, or “café”?', 12, NULL),
	(70021, '2026-12-28 20:31:22.041595+00', 'Member 103 voted Tea', 12, NULL),
	(70022, '2026-12-28 20:31:22.147832+00', 'mark a4107aea-c194-4a1e-b096-e8c51ee06d69', 12, 103),
	(70023, '2026-12-28 20:31:22.328877+00', 'Member Member 106 joined the meeting', 13, NULL),
	(70024, '2026-12-28 20:31:22.349033+00', 'Member Member 107 joined the meeting', 13, NULL),
	(70025, '2026-12-28 20:31:22.359835+00', 'Member Member 108 joined the meeting', 13, NULL),
	(70026, '2026-12-28 20:31:22.381266+00', 'Member Member 109 joined the meeting', 13, NULL),
	(70027, '2026-12-28 20:31:22.402348+00', 'Member Member 110 joined the meeting', 13, NULL),
	(70028, '2026-12-28 20:31:22.469991+00', 'This meeting is now open', 13, NULL),
	(70029, '2026-12-28 20:31:22.469992+00', 'Anything sent from now on will be part of the permanent record', 13, NULL),
	(70030, '2026-12-28 20:31:22.508053+00', 'Members on the roll: 6', 13, NULL),
	(70031, '2026-12-28 20:31:22.508054+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70032, '2026-12-28 20:31:22.508055+00', 'Fingerprint of the rules and the roll: 957c-6509-f678-36b3-ab5e-b78a-ee64-9328', 13, NULL),
	(70033, '2026-12-28 20:31:22.524658+00', 'Member 111 gave Member 107 a proxy (recorded by Member 106: By letter)', 13, NULL),
	(70034, '2026-12-28 20:31:22.537274+00', 'Member 107 is secretary', 13, NULL),
	(70035, '2026-12-28 20:31:22.568726+00', 'Member 107 has the floor', 13, NULL),
	(70036, '2026-12-28 20:31:22.604919+00', 'A new poll has been posted for Accept the accounts?', 13, NULL),
	(70037, '2026-12-28 20:31:22.60492+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70038, '2026-12-28 20:31:22.604921+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70039, '2026-12-28 20:31:22.604922+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70040, '2026-12-28 20:31:22.63046+00', 'Member 106 voted Yes', 13, NULL),
	(70041, '2026-12-28 20:31:22.64638+00', 'Member 107 voted Yes', 13, NULL),
	(70042, '2026-12-28 20:31:22.662825+00', 'Member 108 voted Yes', 13, NULL),
	(70043, '2026-12-28 20:31:22.678641+00', 'Member 109 voted Yes', 13, NULL),
	(70044, '2026-12-28 20:31:22.693655+00', 'Member 110 voted No', 13, NULL),
	(70045, '2026-12-28 20:31:22.712716+00', 'Poll has completed', 13, NULL),
	(70046, '2026-12-28 20:31:22.712717+00', 'Answer "Yes": 4 votes', 13, NULL),
	(70047, '2026-12-28 20:31:22.712718+00', 'Answer "No": 1 vote', 13, NULL),
	(70048, '2026-12-28 20:31:22.712719+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70049, '2026-12-28 20:31:22.71272+00', 'Question 1: 1 of 6 did not vote', 13, NULL),
	(70050, '2026-12-28 20:31:22.712721+00', 'Carried: 4 of 5 (80.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70051, '2026-12-28 20:31:22.712722+00', 'Fingerprint of this vote: b7af-f248-5f1b-0f26-008f-cf01-a1f3-d46b', 13, NULL),
	(70052, '2026-12-28 20:31:22.950398+00', 'A new poll has been posted for Discharge the board?', 13, NULL),
	(70053, '2026-12-28 20:31:22.950399+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70054, '2026-12-28 20:31:22.9504+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70055, '2026-12-28 20:31:22.950401+00', 'Question 2 is a secret ballot; its papers are signed by key 1a5e-3ca5-74ca-2e8a-ff16-05c0-680e-bc53', 13, NULL),
	(70056, '2026-12-28 20:31:22.950402+00', 'Ballots of question 2 are stamped by key 5650-4c7a-1278-a5ae-fe07-f477-973d-0d3b', 13, NULL),
	(70057, '2026-12-28 20:31:22.950403+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70058, '2026-12-28 20:31:22.958194+00', 'Digest up to here: f9f9-32c6-9fa5-f574-0041-8c66-7680-c44f', 13, NULL),
	(70059, '2026-12-28 20:31:23.111771+00', 'The urn of question 2 is open; papers given out: 6', 13, NULL),
	(70060, '2026-12-28 20:31:25.197555+00', 'Poll has completed', 13, NULL),
	(70061, '2026-12-28 20:31:25.197556+00', 'Answer "Yes": 3 votes', 13, NULL),
	(70062, '2026-12-28 20:31:25.197557+00', 'Answer "No": 2 votes', 13, NULL),
	(70063, '2026-12-28 20:31:25.197558+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70064, '2026-12-28 20:31:25.197559+00', 'Question 2: blank papers: 1', 13, NULL),
	(70065, '2026-12-28 20:31:25.19756+00', 'Question 2: 0 of 6 did not vote', 13, NULL),
	(70066, '2026-12-28 20:31:25.197561+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70067, '2026-12-28 20:31:25.197562+00', 'The list of question 2 has the root 7806-518a-a117-7a75-eff4-d6f9-6bfb-ad97-26b3-0658-b897-b5ba-8a52-b327-1b2d-4ae9; ballots: 6, papers: 6', 13, NULL),
	(70068, '2026-12-28 20:31:25.197563+00', 'Fingerprint of this vote: c8b4-3a73-ede9-3311-bc29-13f7-1509-4bb1', 13, NULL),
	(70069, '2026-12-28 20:31:25.281659+00', 'Fingerprint of the minutes: 5491-a528-b3dd-647a-adda-8651-5c4a-8a66', 13, NULL),
	(70070, '2026-12-28 20:31:25.28166+00', 'This meeting is now finished', 13, NULL),
	(70071, '2026-12-28 20:31:25.368098+00', 'Digest up to here: cee7-6200-b8c9-4524-55b5-bad7-2cad-54f3', 13, NULL),
	(70072, '2026-12-28 20:31:25.383996+00', 'Digest up to here: e943-8f92-4094-e453-5f0b-d959-ad1d-e805', 13, NULL),
	(70073, '2026-12-28 20:31:25.383997+00', 'Minutes: …/meeting/13/KEY/minutes (KEY stands for your own key)', 13, NULL),
	(70074, '2026-12-28 20:31:25.539809+00', 'Member Member 112 joined the meeting', 14, NULL),
	(70075, '2026-12-28 20:31:25.566006+00', 'Member Member 113 joined the meeting', 14, NULL),
	(70076, '2026-12-28 20:31:25.578017+00', 'Member Member 114 joined the meeting', 14, NULL),
	(70077, '2026-12-28 20:31:25.597502+00', 'Member Member 115 joined the meeting', 14, NULL),
	(70078, '2026-12-28 20:31:25.620489+00', 'Member Member 116 joined the meeting', 14, NULL),
	(70079, '2026-12-28 20:31:25.656961+00', 'This meeting is now open', 14, NULL),
	(70080, '2026-12-28 20:31:25.656962+00', 'Anything sent from now on will be part of the permanent record', 14, NULL),
	(70081, '2026-12-28 20:31:25.68753+00', 'Members on the roll: 6', 14, NULL),
	(70082, '2026-12-28 20:31:25.687531+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70083, '2026-12-28 20:31:25.687532+00', 'Fingerprint of the rules and the roll: e04a-dacd-1f74-8dc5-0a49-eb20-7593-7c7e', 14, NULL),
	(70084, '2026-12-28 20:31:25.697097+00', 'Member 117 gave Member 113 a proxy (recorded by Member 112: By letter)', 14, NULL),
	(70091, '2026-12-28 20:31:26.067533+00', 'The urn of question 1 is open; papers given out: 6', 14, NULL),
	(70085, '2026-12-28 20:31:25.929289+00', 'A new poll has been posted for Discharge the board?', 14, NULL),
	(70086, '2026-12-28 20:31:25.92929+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70087, '2026-12-28 20:31:25.929291+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 14, NULL),
	(70088, '2026-12-28 20:31:25.929292+00', 'Question 1 is a secret ballot; its papers are signed by key cca8-ca9f-c44a-135c-4aa4-dd8b-d438-7c79', 14, NULL),
	(70089, '2026-12-28 20:31:25.929293+00', 'Ballots of question 1 are stamped by key 8eb5-3729-e2dc-dd00-72c4-8495-0fbf-40a6', 14, NULL),
	(70090, '2026-12-28 20:31:25.929294+00', 'Votes held for others, to be cast on Plenum''s page: Member 113 1', 14, NULL),
	(70092, '2026-12-28 20:31:28.102707+00', 'mark 9da01a96-59ca-4f2d-9746-4a8dc3ccbac0', 14, 112);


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
	(5003, 'sd3WRyaxXgTo89qubY-WlPHLSm-pRLOJuETbZk1So9IF5uzbDE9hZg', 11, 101, NULL, NULL, true),
	(5004, '8zel1f4CSSRDgKp7eOW97H0TA_x2jgMR3NjFdzh9sc_S5NwBDQ3ffw', 11, 102, NULL, NULL, true),
	(5005, 'YzVCn0kB8bXnzP9ImQ3Hqn2l3gfzOIdblj-hGtlEvKNlgffEyKdq1w', 12, 103, NULL, NULL, true),
	(5006, 'n1-t8jKy583gDDVyLLKWv0w84g5MisyJQYClZE9UQRy-UxXtFqVVFw', 12, 104, NULL, NULL, true),
	(5007, 'fXHg1-qEHXrO0JgJ4MQ8vVtdWyh4DJwSit56yCJVhZM5jQok2jW1Yg', 12, 105, NULL, NULL, false),
	(5008, 'Kmxj2AG3vsoxE8WHXYULRiNmUd1n4jYZvxhM72ceyrVrHyRFllTYmw', 13, 106, NULL, NULL, true),
	(5009, 'luH8ifi9WWErVkgolcPPxa-1VwH1LdMvL1Kq6E4Aofm2KA6q_h3jIg', 13, 107, NULL, NULL, true),
	(5010, 'Io851ZIdRce8e6KqFo9q9z_jGO-iSVqms9HRTcmcZA2dXSjzR1SKCA', 13, 108, NULL, NULL, true),
	(5011, 'AwTdrrFNTeaE_w7iS1Ax2LSQ_dsxUwgJ12RNDynvGEaVgoL0v85lew', 13, 109, NULL, NULL, true),
	(5012, 'm2wMiP2P-ywtnnckOr7U-cM-jqfSK63Ory1qVNRHaaIkOk2uGkERpA', 13, 110, NULL, NULL, true),
	(5013, 'o2OKqQG61QplHND8D-SfTZMDCExIj8LGDIsq7M6EIAIb9CJtwYDAZQ', 13, 111, NULL, NULL, true),
	(5014, 'z0jTt7ZA4N58GzR839tZeiwXqAb6OAuvHBFKzbCsn2hwuja7K-J5CQ', 14, 112, NULL, NULL, true),
	(5015, 'mnkFwIdJWLmRN4xlr-YgG1ZThvyYFSwwMk1c2MFSR3Bb27UKhbAkgQ', 14, 113, NULL, NULL, true),
	(5016, 'nCucIKOG3ZfTd8g0pLTps5L1HnB5tW-ZdyQhtRAijFLOklGoDt06Cw', 14, 114, NULL, NULL, true),
	(5017, 'gk-QWG-OZFRA3ewiIVAdruWL3qj3CaMO5j6A1ROQblwpA_blN5IA0w', 14, 115, NULL, NULL, true),
	(5018, 'e27pxly3llwNaGtczCT5zEWnrTriXKF9Ed6v-4X6hnT20_fPA9kwDQ', 14, 116, NULL, NULL, true),
	(5019, 'tMjby6WiA85C_rM0QSqne0t2dOjvb4F0EfPpnnWuQsNQ7CGjVCmjoQ', 14, 117, NULL, NULL, true);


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
-- Name: board board_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.board
    ADD CONSTRAINT board_pkey PRIMARY KEY (member_id);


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


