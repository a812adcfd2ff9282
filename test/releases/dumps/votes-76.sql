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
-- Data for Name: acme; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: advance_form; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: advance_question; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.advance_question VALUES
	(4, '7f9f319ad94678ce4d9c5d8c26663d44', '{"kind": "motion", "text": "The roof is mended for 40,000.", "needs": {"by": null, "majority": {"by": "shares", "tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}}, "roles": ["yes", "no", "abstain"], "terms": {"byHolder": true, "ifChanged": "yesLapses", "replacedBy": "attending"}, "title": "Roof", "papers": ["fda54751ad8e8f1044c440f983d513394332ad6996088b4d6b9175b569df3610"], "answers": ["Yes", "No", "Abstain"], "question": "Roof"}'),
	(4, 'c8915347ab1b733b7ac961a4f8e9672d', '{"kind": "election", "text": "", "needs": {"by": null, "majority": null}, "roles": null, "terms": {"byHolder": true, "ifChanged": "stand", "replacedBy": "attending"}, "title": "Council", "papers": [], "answers": ["Ann", "Bo", "Cy"], "election": {"seats": 2, "method": "limited"}, "question": "Who sits on the council?"}');


--
-- Data for Name: assembly; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.assembly VALUES
	(1, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2026-12-28 20:31:31.005632+00', '2026-12-28 20:31:31.176458+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0),
	(2, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2026-12-28 20:31:31.387473+00', '2026-12-28 20:31:34.611848+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0),
	(3, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2026-12-28 20:31:35.172203+00', NULL, NULL, NULL, NULL, 0),
	(4, '{"call": 1, "preset": "fr-copro", "quorum": null, "source": "France, loi du 10 juillet 1965: article 17-1 A (postal votes; a yes to an amended motion counts as absent), 22 (votes are shares; three proxies), 24 (majority of the votes cast), 25 (majority of all shares), 26 (most owners and two thirds of all shares); décret du 17 mars 1967: article 9 bis (forms are due three clear days before), 14-1 (a form gives way to the owner or their proxy). Left out: the second votes of articles 25-1 and 26-1, which the chair puts; cutting an owner of more than half down to the others’ sum; more than three proxies within 10 % of the votes; charges of a part of the building; moving the last day for forms off a weekend or holiday; the owners’ addresses and lots in the attendance sheet.", "advance": {"days": 3, "form": "fr-copro", "quorum": true, "amended": "yesLapses", "byHolder": true, "otherNames": "stand", "replacedBy": "attending"}, "version": 1, "mandates": {"until": "end", "guests": true, "allowed": true, "presence": "suspends", "perHolder": 3}, "firstCall": null, "majorities": {"ordinary": {"by": "shares", "tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "article25": {"by": "shares", "tie": "fails", "base": "entitled", "need": [1, 2], "atLeast": false}, "article26": {"and": {"by": "shares", "base": "entitled", "need": [2, 3], "atLeast": true}, "tie": "fails", "base": "entitled", "need": [1, 2], "atLeast": false}}, "secondCall": null, "latecomersVote": true}', 1, '2026-12-28 20:31:35.550297+00', NULL, NULL, NULL, NULL, 0),
	(5, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true, "castingVoteOnly": true}', 0, '2026-12-28 20:31:35.835524+00', '2026-12-28 20:31:35.88976+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', '{"format":"plenum-minutes-4","version":1,"previous":null,"key":null,"meeting":{"id":5,"name":"Circular resolution","scheduled":"2026-12-28T21:31:00+01:00","timezone":"Europe/Paris"},"details":{"association":"","kind":"","place":"","timezone":"UTC"},"long":{"text":"","terms":{"names":"shown","preset":null,"isFinal":false,"turnout":null,"majority":null,"showsTotals":false,"endsWhenDecided":false},"until":"2026-12-28T21:31:36+01:00","voted":{"members":5,"onPaper":0},"closed":"2026-12-28T21:31:36+01:00","ending":"time","incidents":[]},"opened":"2026-12-28T21:31:35+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":{"at":"vote","need":[1,2],"atLeast":true,"represented":true},"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"latecomersVote":true,"castingVoteOnly":true},"opening":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":6,"represented":0},"roll":{"size":6,"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724"},"entitled":6,"chairs":["Ada Müller"],"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"","label":"1","moved":null,"mover":"","notes":"","state":"done","title":"Buy a boat?","parent":null,"isProposal":false}],"rollChanges":[],"attendance":[],"mandates":[],"polls":[{"id":1,"question":"Buy a boat?","answers":["Yes","No","Abstain"],"ending":"time","opened":"2026-12-28T21:31:35+01:00","closes":"2026-12-28T21:31:36+01:00","ended":"2026-12-28T21:31:36+01:00","voters":5,"present":5,"by":{"id":1,"name":"Ada Müller"},"tally":[3,2,0],"item":1,"votes":[{"id":2,"name":"Ben Ström","answer":0,"by":null},{"id":3,"name":"Cem Yılmaz","answer":0,"by":null},{"id":4,"name":"Dora Núñez","answer":0,"by":null},{"id":5,"name":"Eva Lefèvre","answer":1,"by":null},{"id":6,"name":"Finn O’Neill","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":6,"presiding":{"name":"Ada Müller","member":1},"represented":0},"outcome":{"no":2,"of":5,"yes":3,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[3,2,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":5,"notVoted":0,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":2,"name":"Ben Ström","holder":null},{"id":3,"name":"Cem Yılmaz","holder":null},{"id":4,"name":"Dora Núñez","holder":null},{"id":5,"name":"Eva Lefèvre","holder":null},{"id":6,"name":"Finn O’Neill","holder":null}],"standing":{"roll":{"size":6,"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724"},"proxies":[],"text":""},"superseded":[],"ballots":null}],"seals":[{"line":8,"hash":"f5c1bc6ad98eaa48383983bf59b87f7c1c88a0cae6c2f9bfd9a3c0a67856e5b8","isChanged":false},{"line":10,"hash":"6ed8434287ff20eaf595f503462024aba30e11d076704a1f522223fe2fcf1c3c","isChanged":false}]}', 0);


--
-- Data for Name: association; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.association VALUES
	(true, '', 'en', NULL, 'http://127.0.0.1:30146', '2026-12-28 20:31:30.202902+00', false);


--
-- Data for Name: attachment; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.attachment OVERRIDING SYSTEM VALUE VALUES
	(1, 1, NULL, 'Statutes.pdf', 'e58cb46fde2ff3c6cd357c84c7c536fb6da591dbab19c48aac0af9e123773c70', '2026-12-28 20:31:31.142226+00', 288, false),
	(2, 1, 1, 'Kostenübersicht.pdf', 'faedc9202fe2f2121132eac699b0d4750e14d6c0c35aefe89a77dd53b2ff9d80', '2026-12-28 20:31:31.162855+00', 296, false),
	(3, 4, NULL, 'Statutes.pdf', '872e4c3c8d81ecd689770d2830a148d7e7bc5fa1cd9aa340a0eb679ddf1d2771', '2026-12-28 20:31:35.662171+00', 288, false),
	(4, 4, 1, 'Kostenübersicht.pdf', 'fda54751ad8e8f1044c440f983d513394332ad6996088b4d6b9175b569df3610', '2026-12-28 20:31:35.672208+00', 296, false);


--
-- Data for Name: attachment_piece; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.attachment_piece VALUES
	(1, 0, '\x255044462d312e370a252053746174757465732e70646620310a000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff0a2525454f46'),
	(2, 0, '\x255044462d312e370a25204b6f7374656ec3bc62657273696368742e70646620310a000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff0a2525454f46'),
	(3, 0, '\x255044462d312e370a252053746174757465732e70646620340a000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff0a2525454f46'),
	(4, 0, '\x255044462d312e370a25204b6f7374656ec3bc62657273696368742e70646620340a000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff0a2525454f46');


--
-- Data for Name: attendance; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.attendance VALUES
	(4, 1, '2026-12-28 20:31:35.516+00', NULL, NULL);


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
	('4fecb260-775f-4462-96be-c199625969e9', '\x09e7c51946bf469dadfd28d27f00efaf16e624dc767845d4b30b39626a33c1b6');


--
-- Data for Name: code_tries; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(4, 1, 'ask-45', '2026-12-28 20:31:35.550297+00'),
	(4, 1, 'ask-46', '2026-12-28 20:31:35.572625+00'),
	(4, 1, 'ask-47', '2026-12-28 20:31:35.590956+00'),
	(4, 1, 'ask-48', '2026-12-28 20:31:35.641221+00');


--
-- Data for Name: delivery; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: details; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.details VALUES
	(1, '', '', '', 'UTC', '', '', NULL, '{}'),
	(2, '', '', '', 'UTC', '', '', NULL, '{}'),
	(3, '', '', '', 'UTC', '', '', NULL, '{}'),
	(4, '', '', '', 'UTC', '', '', NULL, '{}'),
	(5, '', '', '', 'UTC', '', '', NULL, '{}');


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

INSERT INTO plenum.election VALUES
	(2, 'voting', 'Ed25519', 3, 2, 2, '{"version":1,"description":"","name":"Circular resolution","group":"Ed25519","public_key":"6368efc615371ec6841f047b7e77baf41a910df7f1ba0c1f48c5db570a4ca484","questions":[{"answers":["Yes","No","Abstain"],"blank":true,"min":1,"max":1,"question":"Discharge the board?"},{"type":"NonHomomorphic","value":{"answers":["Ann","Bo","Cy"],"question":"Treasurer"}}],"uuid":"2gmwaWYm4ETSHr"}', 'zsl+fCHhY7JYjjAnIuXdXOS9Qo1CypHBOp2lZ7F1yXQ', 1798489894, '1169743760345842966937305625689575994588547187264213222187174020611013740558', true, NULL, NULL, NULL, '06893675-16e0-4f03-b49e-e38801e5f755', '2gmwaWYm4ETSHr', '{"pok":{"challenge":"1890827928788497662828549282073420261232859828474553036505426406702093592556","response":"6210467359678476239003440709437745080006874393125748944545508385681541194703"},"public_key":"5c7a2255238256e16525bd971358fa2676547dc1b7980784045d3dcdca6b9629"}', NULL, NULL, NULL, '[["Single",{"pok":{"challenge":"1890827928788497662828549282073420261232859828474553036505426406702093592556","response":"6210467359678476239003440709437745080006874393125748944545508385681541194703"},"public_key":"5c7a2255238256e16525bd971358fa2676547dc1b7980784045d3dcdca6b9629"}],["Pedersen",{"threshold":2,"certs":[{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":1},\"verification\":\"15eca6f887ab43a0209cdf2d011426de7d7a017592362244dfa0c6919d55e831\",\"encryption\":\"0ed71175e3029b45c81154fc462ec11d4475e8309b50e1e3e5f39a90c20805ba\"}","signature":{"challenge":"5790247947712087960835386249193932339216071903835876609173653903910251162944","response":"5470223026039868529307720148529081304216332292968605641641591391025430299480"}},{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":2},\"verification\":\"539661c88bd5f8953c9da3e36c0bd3bd6141438a6548f7aee63f7863f8e73ab0\",\"encryption\":\"b2dac388825e5723d349c8b1772529959e24cb69defe9951984b5612fb1f9ab6\"}","signature":{"challenge":"5807301967216702815889445820073594752037830407963246395032607298480614980214","response":"4203095051312289423455210945851751340481873972754525860052151617266143024449"}},{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":3},\"verification\":\"34612826978a8e3b6c2471df44495ae981e410ccbe79a0da181d299536008a78\",\"encryption\":\"757fcf1dfab60732246b4d9b113710b79d4f81e757bb3c1e84bc8f0df37d6d62\"}","signature":{"challenge":"5874996112364704391574068582890110185569039869251248616182215195084262231237","response":"5560167497321145240729421681467093751608636959318609962119481030993609888250"}}],"coefexps":[{"message":"{\"coefexps\":[\"5ef841435c80d38555bd3cb23249274e2ab7528813f4f4cf996ced78abb9efca\",\"ad898559395d95e641cf313ec87558e494102246097c5d2cdc0c9fe0a81af64b\"]}","signature":{"challenge":"5608126807895223284189214498788714451781271236281135981514702361600539347574","response":"1463696275002207007302525928778282441951010599884924438652176204942631331269"}},{"message":"{\"coefexps\":[\"8a41254d6a34e12383b8779ad48a5cbf2a0eda41ead6225b81b9a14b261f83d1\",\"26938727542ee0b5532e9bc348bad59a68e3a3ed078f6fa2c002c68147ef2d11\"]}","signature":{"challenge":"5945918028769714629766147315937335058515496166778522273437109416301330279896","response":"5820917765278883197161302188871321078205548703015764204783686476561912765637"}},{"message":"{\"coefexps\":[\"fb997dd3e38300d50d48322a50d5d5f20ff95ddd3fe99e27c96c7beb38234b29\",\"edb7a26fa499ab6e47fc592c6776f04b5321cef02e30e45cfce18c2e25fcf385\"]}","signature":{"challenge":"1394190641164420130370201576358892810881867808616270686078838572248905401127","response":"5354489803270130980634518638376424965800393951475098462025175292368267172496"}}],"signatures":[{"challenge":"1791373505983874364322653714105250911115936609836017268647683921352978870669","response":"6556839537723130776360774272804585198313611344904231189664142117050973681661"},{"challenge":"6481620872311728017890984589013028428342906250818676269194433570353579943691","response":"6343026780031444541111081858317363082533657467187313008466736891511844171024"},{"challenge":"5707670387483145424911081322373823308187202680202072453414852529036546105703","response":"6965728514598832557876265835102818712783276392628222520209160241153243161996"}],"verification_keys":[{"pok":{"challenge":"2866248602962280536856083996529467025422348449898105007678171267893372156074","response":"6384978462286478612356542575768566935211071341737045308398395392122230562881"},"public_key":"da141bcbe28d8b0b235bf8b426b86a5f403335355065aa0e922c52fa49538f86","signature":{"challenge":"352170099357666004093985853948527816312704931411208430515274212302718555438","response":"2099676098292968051232334190368941200556180494494823138645787661998747472368"}},{"pok":{"challenge":"317431997407040257538086854334257801268608354029369922042513645198492733038","response":"5123239834067988900754985861720152660911711893280938490135353666582632153361"},"public_key":"b2b2338c3a29f06f9932b650e4cb9e77a7e8b033870191235563d6e83f7c5463","signature":{"challenge":"6785959811106172695878111023536116520126617736915382629133371930450860178692","response":"2656737340838588868207692649842556959295504008299505989329300515545095368860"}},{"pok":{"challenge":"3990705436694294778059719557262520269494880966329145808180095974672560882357","response":"6223414367885063600209781426664071165560806075080678703845939304855429179108"},"public_key":"aba788d9dea8a83af5c67068b2cccfd8c84618e562eeec81d6b37ccdf51bcf42","signature":{"challenge":"4529935966303102032012878021130799620292751423515250214296158723752786509851","response":"4302580874056197056590063856609289925836116050481125714828281214189009427718"}}]}]]', false, NULL, NULL, NULL, NULL, NULL, 0, '2026-12-28 20:31:32.230162+00'),
	(3, 'keys', 'Ed25519', 3, 2, 2, NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, '0a4fc508-dce4-4425-9e9e-16bc0effe75a', NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, 'polynomial 2  2026-12-28T20:31:35.240Z', '2026-12-28 20:31:35.343486+00', '2026-12-28 21:01:35.343486+00', 0, '2026-12-28 20:31:35.428481+00');


--
-- Data for Name: election_credential; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.election_credential VALUES
	(2, 'd8f55264fb00bcfe788df4547576d2cbaef1a7b2028ab58ecd203a5b2a2d0eea', 'wPN82-fY6nqM-aEXZj-AQ8RHp', NULL, NULL, NULL, NULL, 0),
	(2, '93a92a824dd8be878654ff71cb7d6c1b1747049a7147a53077eaaf5d62f2e456', 'XSnn5-uhExxh-enSHR-8enfts', NULL, NULL, NULL, NULL, 0),
	(2, 'c52e8af660ea451808a49085eca9eade5677a2fdf3edc98105b2b997ecc5e35a', 'KsgaG-PAhwtP-C5Da1-v6fCGD', NULL, NULL, NULL, NULL, 0),
	(2, '9c50164571cf81e5464a1e9e0714a9f3fbba1ef69f4d799d26f407cddc58a5e1', 'QrLxz-pi5TSA-Kdwdb-PrVj16', NULL, NULL, NULL, NULL, 0),
	(2, 'b1859b5ad4cbe4980b380d00c85ac3cf3b2499d72ad633794b706139df60923e', 'h9gfs-h1J2j5-ffb13-WtakCu', NULL, NULL, NULL, NULL, 0),
	(2, 'd0b30f62f277eceaeb6828743f92d87b7b5f2e8266949d2e90e17f5c59bd445c', 'nsXuo-GRppRx-pjgYz-wSeUv3', NULL, 4, NULL, NULL, 0),
	(2, 'e5bac3db8effd4a91454b73554c4766639ca6a047f6ed54893619ae4f32b3cfd', '9u5FM-XdMjvQ-UXnsD-WbynRT', NULL, 5, NULL, NULL, 0),
	(2, 'f5585f894f923d231e6c89c17c417865ad74c1b9c0898c39746d90202b8c9a76', 'CGHM6-Wh84fz-E2MCB-DnSRdQ', NULL, 6, NULL, NULL, 0),
	(2, '5308494bcbd4d4154ad7c03322a8db97aee16c3c7562e0ed49136584d0e9e370', 'j1nHJ-1mQxGV-meJiD-MFGWbz', NULL, 1, 'ggbqYM7KxMkSPliEVcvYQ9hiiGvGOuwBRaS7PqI4ees', '2026-12-28 20:31:34.980202+00', 1),
	(2, '25f31dec3f1cb81a2f256c393542ffb9c593adc4c727b9a8d3f16737421251a9', 'Gjfkn-qkwb8E-jv26U-4gTdUM', NULL, 2, 'G5AL4LZG1k6gbD3WPVxd72INMYPZik/Jz1Llxwgy8R0', '2026-12-28 20:31:35.062932+00', 1),
	(2, 'ad433b13d8009f55326ee5fa5e55bde82570f7f91f85eb068c7535d9697ec65f', 'v6RB9-DgJoTb-58qXJ-QNLNUE', NULL, 3, 'mnMwEU2cbunUawTffI2JRoASFzp6EqE3nF8fS7pSoxU', '2026-12-28 20:31:35.13223+00', 1);


--
-- Data for Name: election_event; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.election_event VALUES
	(2, 0, 'edb0544334d1b0a889c2073c40d1e85d879bba93870c4eba96792ff6dff362ff', NULL, '\x42454c454e494f530000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303030343600313533313435343334343600303035373231002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b2276657273696f6e223a312c2274696d657374616d70223a2231373938343839383934227d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000636563393765376332316531363362323538386533303237323265356464356365346264343238643432636139316331336139646135363762313735633937342e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303035373400313533313435343334343600303137323735002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b2276657273696f6e223a312c226465736372697074696f6e223a22222c226e616d65223a2243697263756c6172207265736f6c7574696f6e222c2267726f7570223a2245643235353139222c227075626c69635f6b6579223a2236333638656663363135333731656336383431663034376237653737626166343161393130646637663162613063316634386335646235373061346361343834222c227175657374696f6e73223a5b7b22616e7377657273223a5b22596573222c224e6f222c224162737461696e225d2c22626c616e6b223a747275652c226d696e223a312c226d6178223a312c227175657374696f6e223a224469736368617267652074686520626f6172643f227d2c7b2274797065223a224e6f6e486f6d6f6d6f7270686963222c2276616c7565223a7b22616e7377657273223a5b22416e6e222c22426f222c224379225d2c227175657374696f6e223a22547265617375726572227d7d5d2c2275756964223a2232676d776157596d344554534872227d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000623334356433626464363731326461383837643834306338303263623031363831316563623633393532356265633534336665626563633532636466366364362e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030313132353100313533313435343334343600303137353533002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000005b5b2253696e676c65222c7b22706f6b223a7b226368616c6c656e6765223a2231383930383237393238373838343937363632383238353439323832303733343230323631323332383539383238343734353533303336353035343236343036373032303933353932353536222c22726573706f6e7365223a2236323130343637333539363738343736323339303033343430373039343337373435303830303036383734333933313235373438393434353435353038333835363831353431313934373033227d2c227075626c69635f6b6579223a2235633761323235353233383235366531363532356264393731333538666132363736353437646331623739383037383430343564336463646361366239363239227d5d2c5b22506564657273656e222c7b227468726573686f6c64223a322c226365727473223a5b7b226d657373616765223a227b5c22636f6e746578745c223a7b5c2267726f75705c223a5c22456432353531395c222c5c2273697a655c223a332c5c227468726573686f6c645c223a322c5c22696e6465785c223a317d2c5c22766572696669636174696f6e5c223a5c22313565636136663838376162343361303230396364663264303131343236646537643761303137353932333632323434646661306336393139643535653833315c222c5c22656e6372797074696f6e5c223a5c22306564373131373565333032396234356338313135346663343632656331316434343735653833303962353065316533653566333961393063323038303562615c227d222c227369676e6174757265223a7b226368616c6c656e6765223a2235373930323437393437373132303837393630383335333836323439313933393332333339323136303731393033383335383736363039313733363533393033393130323531313632393434222c22726573706f6e7365223a2235343730323233303236303339383638353239333037373230313438353239303831333034323136333332323932393638363035363431363431353931333931303235343330323939343830227d7d2c7b226d657373616765223a227b5c22636f6e746578745c223a7b5c2267726f75705c223a5c22456432353531395c222c5c2273697a655c223a332c5c227468726573686f6c645c223a322c5c22696e6465785c223a327d2c5c22766572696669636174696f6e5c223a5c22353339363631633838626435663839353363396461336533366330626433626436313431343338613635343866376165653633663738363366386537336162305c222c5c22656e6372797074696f6e5c223a5c22623264616333383838323565353732336433343963386231373732353239393539653234636236396465666539393531393834623536313266623166396162365c227d222c227369676e6174757265223a7b226368616c6c656e6765223a2235383037333031393637323136373032383135383839343435383230303733353934373532303337383330343037393633323436333935303332363037323938343830363134393830323134222c22726573706f6e7365223a2234323033303935303531333132323839343233343535323130393435383531373531333430343831383733393732373534353235383630303532313531363137323636313433303234343439227d7d2c7b226d657373616765223a227b5c22636f6e746578745c223a7b5c2267726f75705c223a5c22456432353531395c222c5c2273697a655c223a332c5c227468726573686f6c645c223a322c5c22696e6465785c223a337d2c5c22766572696669636174696f6e5c223a5c22333436313238323639373861386533623663323437316466343434393561653938316534313063636265373961306461313831643239393533363030386137385c222c5c22656e6372797074696f6e5c223a5c22373537666366316466616236303733323234366234643962313133373130623739643466383165373537626233633165383462633866306466333764366436325c227d222c227369676e6174757265223a7b226368616c6c656e6765223a2235383734393936313132333634373034333931353734303638353832383930313130313835353639303339383639323531323438363136313832323135313935303834323632323331323337222c22726573706f6e7365223a2235353630313637343937333231313435323430373239343231363831343637303933373531363038363336393539333138363039393632313139343831303330393933363039383838323530227d7d5d2c22636f656665787073223a5b7b226d657373616765223a227b5c22636f6566657870735c223a5b5c22356566383431343335633830643338353535626433636232333234393237346532616237353238383133663466346366393936636564373861626239656663615c222c5c22616438393835353933393564393565363431636633313365633837353538653439343130323234363039376335643263646330633966653061383161663634625c225d7d222c227369676e6174757265223a7b226368616c6c656e6765223a2235363038313236383037383935323233323834313839323134343938373838373134343531373831323731323336323831313335393831353134373032333631363030353339333437353734222c22726573706f6e7365223a2231343633363936323735303032323037303037333032353235393238373738323832343431393531303130353939383834393234343338363532313736323034393432363331333331323639227d7d2c7b226d657373616765223a227b5c22636f6566657870735c223a5b5c22386134313235346436613334653132333833623837373961643438613563626632613065646134316561643632323562383162396131346232363166383364315c222c5c22323639333837323735343265653062353533326539626333343862616435396136386533613365643037386636666132633030326336383134376566326431315c225d7d222c227369676e6174757265223a7b226368616c6c656e6765223a2235393435393138303238373639373134363239373636313437333135393337333335303538353135343936313636373738353232323733343337313039343136333031333330323739383936222c22726573706f6e7365223a2235383230393137373635323738383833313937313631333032313838383731333231303738323035353438373033303135373634323034373833363836343736353631393132373635363337227d7d2c7b226d657373616765223a227b5c22636f6566657870735c223a5b5c22666239393764643365333833303064353064343833323261353064356435663230666639356464643366653939653237633936633762656233383233346232395c222c5c22656462376132366661343939616236653437666335393263363737366630346235333231636566303265333065343563666365313863326532356663663338355c225d7d222c227369676e6174757265223a7b226368616c6c656e6765223a2231333934313930363431313634343230313330333730323031353736333538383932383130383831383637383038363136323730363836303738383338353732323438393035343031313237222c22726573706f6e7365223a2235333534343839383033323730313330393830363334353138363338333736343234393635383030333933393531343735303938343632303235313735323932333638323637313732343936227d7d5d2c227369676e617475726573223a5b7b226368616c6c656e6765223a2231373931333733353035393833383734333634333232363533373134313035323530393131313135393336363039383336303137323638363437363833393231333532393738383730363639222c22726573706f6e7365223a2236353536383339353337373233313330373736333630373734323732383034353835313938333133363131333434393034323331313839363634313432313137303530393733363831363631227d2c7b226368616c6c656e6765223a2236343831363230383732333131373238303137383930393834353839303133303238343238333432393036323530383138363736323639313934343333353730333533353739393433363931222c22726573706f6e7365223a2236333433303236373830303331343434353431313131303831383538333137333633303832353333363537343637313837333133303038343636373336383931353131383434313731303234227d2c7b226368616c6c656e6765223a2235373037363730333837343833313435343234393131303831333232333733383233333038313837323032363830323032303732343533343134383532353239303336353436313035373033222c22726573706f6e7365223a2236393635373238353134353938383332353537383736323635383335313032383138373132373833323736333932363238323232353230323039313630323431313533323433313631393936227d5d2c22766572696669636174696f6e5f6b657973223a5b7b22706f6b223a7b226368616c6c656e6765223a2232383636323438363032393632323830353336383536303833393936353239343637303235343232333438343439383938313035303037363738313731323637383933333732313536303734222c22726573706f6e7365223a2236333834393738343632323836343738363132333536353432353735373638353636393335323131303731333431373337303435333038333938333935333932313232323330353632383831227d2c227075626c69635f6b6579223a2264613134316263626532386438623062323335626638623432366238366135663430333333353335353036356161306539323263353266613439353338663836222c227369676e6174757265223a7b226368616c6c656e6765223a22333532313730303939333537363636303034303933393835383533393438353237383136333132373034393331343131323038343330353135323734323132333032373138353535343338222c22726573706f6e7365223a2232303939363736303938323932393638303531323332333334313930333638393431323030353536313830343934343934383233313338363435373837363631393938373437343732333638227d7d2c7b22706f6b223a7b226368616c6c656e6765223a22333137343331393937343037303430323537353338303836383534333334323537383031323638363038333534303239333639393232303432353133363435313938343932373333303338222c22726573706f6e7365223a2235313233323339383334303637393838393030373534393835383631373230313532363630393131373131383933323830393338343930313335333533363636353832363332313533333631227d2c227075626c69635f6b6579223a2262326232333338633361323966303666393933326236353065346362396537376137653862303333383730313931323335353633643665383366376335343633222c227369676e6174757265223a7b226368616c6c656e6765223a2236373835393539383131313036313732363935383738313131303233353336313136353230313236363137373336393135333832363239313333333731393330343530383630313738363932222c22726573706f6e7365223a2232363536373337333430383338353838383638323037363932363439383432353536393539323935353034303038323939353035393839333239333030353135353435303935333638383630227d7d2c7b22706f6b223a7b226368616c6c656e6765223a2233393930373035343336363934323934373738303539373139353537323632353230323639343934383830393636333239313435383038313830303935393734363732353630383832333537222c22726573706f6e7365223a2236323233343134333637383835303633363030323039373831343236363634303731313635353630383036303735303830363738373033383435393339333034383535343239313739313038227d2c227075626c69635f6b6579223a2261626137383864396465613861383361663563363730363862326363636664386338343631386535363265656563383164366233376363646635316263663432222c227369676e6174757265223a7b226368616c6c656e6765223a2234353239393335393636333033313032303332303132383738303231313330373939363230323932373531343233353135323530323134323936313538373233373532373836353039383531222c22726573706f6e7365223a2234333032353830383734303536313937303536353930303633383536363039323839393235383336313136303530343831313235373134383238323831323134313839303039343237373138227d7d5d7d5d5d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000393164313633323838353539396535333966636230363562383132306237323032643362356366343063323963323038313966346662333035363430336531322e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303133343200313533313435343334343600303136353333002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000005b2232356633316465633366316362383161326632353663333933353432666662396335393361646334633732376239613864336631363733373432313235316139222c2235333038343934626362643464343135346164376330333332326138646239376165653136633363373536326530656434393133363538346430653965333730222c2239336139326138323464643862653837383635346666373163623764366331623137343730343961373134376135333037376561616635643632663265343536222c2239633530313634353731636638316535343634613165396530373134613966336662626131656636396634643739396432366634303763646463353861356531222c2261643433336231336438303039663535333236656535666135653535626465383235373066376639316638356562303638633735333564393639376563363566222c2262313835396235616434636265343938306233383064303063383561633363663362323439396437326164363333373934623730363133396466363039323365222c2263353265386166363630656134353138303861343930383565636139656164653536373761326664663365646339383130356232623939376563633565333561222c2264306233306636326632373765636561656236383238373433663932643837623762356632653832363639343964326539306531376635633539626434343563222c2264386635353236346662303062636665373838646634353437353736643263626165663161376232303238616235386563643230336135623261326430656561222c2265356261633364623865666664346139313435346237333535346334373636363339636136613034376636656435343839333631396165346633326233636664222c2266353538356638393466393233643233316536633839633137633431373836356164373463316239633038393863333937343664393032303262386339613736225d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000313930323433616530343033643332323536396133633833333139343163623331653436636438623134356665633631376663303135363362363036643461352e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303033353600313533313435343334343600303136363532002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e223a2263656339376537633231653136336232353838653330323732326535646435636534626434323864343263613931633133613964613536376231373563393734222c227472757374656573223a2262333435643362646436373132646138383764383430633830326362303136383131656362363339353235626563353433666562656363353263646636636436222c2263726564656e7469616c73223a2239316431363332383835353939653533396663623036356238313230623732303264336235636634306332396332303831396634666233303536343033653132227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000656462303534343333346431623061383839633230373363343064316538356438373962626139333837306334656261393637393266663664666633363266662e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303031353000313533313435343334343600303137353731002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22686569676874223a302c2274797065223a225365747570222c227061796c6f6164223a2231393032343361653034303364333232353639613363383333313934316362333165343663643862313435666563363137666330313536336236303664346135227d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(2, 1, '79060d23bda6928852828bf7ef7d86aaa6255287725af1f685b1a172ce6cbb26', 'ggbqYM7KxMkSPliEVcvYQ9hiiGvGOuwBRaS7PqI4ees', '\x383230366561363063656361633463393132336535383834353563626438343364383632383836626336336165633031343561346262336561323338373965622e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303731333300313533313435343334343600303137333436002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a2232676d776157596d344554534872222c22656c656374696f6e5f68617368223a227a736c2b6643486859374a596a6a416e49755864584f5339516f3143797048424f70326c5a374631795851222c2263726564656e7469616c223a2235333038343934626362643464343135346164376330333332326138646239376165653136633363373536326530656434393133363538346430653965333730222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2234616161626161323831663963633433393431353139613062393561303136363531303737396266383437643165653139306365333131303562363461616139222c2262657461223a2261653666623337636132373730616564323434336233313137636139383238356335373838303662666166363838643463353965346566323264346364313765227d2c7b22616c706861223a2261613834626637386264646332366665353234393665346133643735373161633166323463616333346466346538633063303339306130396661666637386238222c2262657461223a2234663666313336393033626239643366356564623232323835323166643664383663313666646338356235363966343538666265333763613466363031376634227d2c7b22616c706861223a2265633031366532613938323634373936366461323632363835313733363966343238636638653266373361316133323637353032333065333631353334323331222c2262657461223a2232636561326233633062386335613236366237336537353564656662623066386436396336396266656138643366653662653565376566633936353934376362227d2c7b22616c706861223a2233623438623936313363356136306633336364316263303866333836616163396639383433366464326132383162643531373437663961303861353337313036222c2262657461223a2235303734316631373061653131633466346663363364303033636662613833346334663536633934356664616438353465616439656564396131356565346132227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a2232303830393737363336353634343731353931383431373138363933333936303337333432323135383031383631393436343736313431323835353238363731333039323533353635353133222c22726573706f6e7365223a2232353734373338323131353936333330303639303638373831373330363933363233313132373637303139393531313230353539373636373135383231343630353632393330313534353438227d2c7b226368616c6c656e6765223a2235363531323837353533333532383339333434363131333330313938323333323330353837323230333438313632313231343938323436343235313331303935343336303832383034383538222c22726573706f6e7365223a2232343834383732343639303334383931393932373038363933343335363936323733373037323236323539393234353134343138313634333839343739393936323839343538383938313739227d5d2c5b7b226368616c6c656e6765223a2234363337393833313936363634313336383832323134303330333931323430303339363930353631303139333533323530303237373036343834343730333233353330393833353133343633222c22726573706f6e7365223a22313631353834353233383939383531333435353130323437303238343131363337383833333231303432343832383833363736373933393136303137343532353932353439323539383039227d2c7b226368616c6c656e6765223a2234313336323238373432313439333838363139373338303931323234383638373538373232313336323834353734343334313130373233323232373939383238343533343835393437363139222c22726573706f6e7365223a2232373331383433353433313632303733373534373734323432343738393832353130333735323736373632323538333535333937383933333032363231313238343136353635343036373530227d5d2c5b7b226368616c6c656e6765223a2235373439353234343638393739343531383930393536333330383132323535363732313639393634393431363236323031383736323838333533303331303539393639363038363638383634222c22726573706f6e7365223a2235333537373733373131363338363333343233313537323937363636393832323233393034393633313136323735373137333433343933353136303737393433353539303036333039393238227d2c7b226368616c6c656e6765223a2237303233323939343633303839393635323834383832373139313035353133393039313438323831373534343739393736323639323933333930353333313430333433393030313037323832222c22726573706f6e7365223a2231343037303237333934323535343931353233393039333431313934393139303436313538383736343330353633373338383236353238323739313237313838343538373432383533393630227d5d2c5b7b226368616c6c656e6765223a2235383334353130323638333438323032353133353338383132303632343530353233323833313239333839313532343938323037333931353338353431313238333334353235343733363633222c22726573706f6e7365223a2232343638313337323639393431323232353437393638363031363631323139323136393834363739393431323139383035333137393530373731323333303936363432303639393734363535227d2c7b226368616c6c656e6765223a2233353933313532383238383331353333393733303839353231313735313436373630393736313534393536363934323931393533323432383132383735343036313934303137303036373534222c22726573706f6e7365223a2236393732303337373531313735313638383837363439393935353738373238323336373838343735313134393033313131333231363638393934393439353236373534313139383036373836227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a2232373232373230323237333238363735323639343835363330373930383730353233353233373838313530383934393539393432373838303733313437343034383131343632373831323730222c22726573706f6e7365223a2231383736333731353430323131313632353834303532393537313231343130363533383237343532333732393530303433383838383830393331353839333235383031373832393936383933227d2c7b226368616c6c656e6765223a2237313439363735383137303631343537333438353630353236333036343334303336363230333437393439313630373638373134323937383931303338343536333138333939343839323735222c22726573706f6e7365223a2233313937323835333039303234313235363430363939353337353738343038383431373231333834383936393837323433333436383630313034303033353337313139363436393933363734227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a22343633373037363139323733303433353832393638383131373035333332333530303631353434303038303533373432313330343134373039343934343037303632343432343134393036222c22726573706f6e7365223a2233373938393232303934373239313033383434353131383730393137353932303632353134363930313934313739343436313430363133363535313836353932353336303539303438303533227d2c7b226368616c6c656e6765223a22383530313332313238393439353438343935313637313932383830373633363931333431313332333831303839393736373332393434393130383237343139313038383538373331383431222c22726573706f6e7365223a2236373330333938343132333630343530373733363433373631333730313634353338393839333333333036333732353836333337313533313531303938383331353638353332393736333233227d5d7d2c7b2263686f69636573223a7b22616c706861223a2265386533386334383938316536396364663337313934363230376563613938373365393538373737376231353837363834663565366232646636613064326132222c2262657461223a2237626636623332656163346365366662623033366130323063626132363039333932356163306438333339643832663331313761623933386463633763353432227d2c2270726f6f66223a7b226368616c6c656e6765223a2231313737333438393337323034393033363333373236383636353033303535383832363038323235373337393232393933303039343533323230383534363236353234353531323039313036222c22726573706f6e7365223a2232393638313138303236373138363832363233353633303832303636323030363431303434323534373130383137353136383830313930323732353230353831333938353631343537373137227d7d5d2c227369676e6174757265223a7b2268617368223a227045305a4374396a476548436f5149343064795675754c554d52482b31486675477638464b793071345738222c2270726f6f66223a7b226368616c6c656e6765223a2236353432303932353037383636343737303830333538373536383438333539303130303931393739393131393130323630323639333538303933383036373131333130373936363832363735222c22726573706f6e7365223a2235373733313432303034353430363837343333393136303136393034373632343232393537303439363735343935303633313931353434323436343536353139313937373131383337353134227d7d7d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000373930363064323362646136393238383532383238626637656637643836616161363235353238373732356166316636383562316131373263653663626232362e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313435343334343600303137333536002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2265646230353434333334643162306138383963323037336334306431653835643837396262613933383730633465626139363739326666366466663336326666222c22686569676874223a312c2274797065223a2242616c6c6f74222c227061796c6f6164223a2238323036656136306365636163346339313233653538383435356362643834336438363238383662633633616563303134356134626233656132333837396562227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(2, 2, '1eb49f6775bc9ae45e975348adff97320893de3fe13c4fd6679bfa0f36aa60f6', 'G5AL4LZG1k6gbD3WPVxd72INMYPZik/Jz1Llxwgy8R0', '\x316239303062653062363436643634656130366333646436336435633564656636323064333138336439386134666339636635326535633730383332663131642e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303731333400313533313435343334343600303137343137002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a2232676d776157596d344554534872222c22656c656374696f6e5f68617368223a227a736c2b6643486859374a596a6a416e49755864584f5339516f3143797048424f70326c5a374631795851222c2263726564656e7469616c223a2232356633316465633366316362383161326632353663333933353432666662396335393361646334633732376239613864336631363733373432313235316139222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2265363537613731363964323639346166333865656362376330373033666362656466336164336337373766376266666634343462313234353532663633356363222c2262657461223a2263616634363862336230646438326635303863623234626266353038643333336137303537313765666236303439353164643430306466393461613863356561227d2c7b22616c706861223a2230323232393234643864356166326237346536656561393931633430636130663835316234306462373063636561333762613862623136376639346434343830222c2262657461223a2231343331303536333763616530623132663836326637343231656436613561343339646361636338316638346566623864646238383262343738646633333766227d2c7b22616c706861223a2233366563666162626538363335303035343135313434313166313062656339316562623266343565393964313631333134643036613233323263356663356434222c2262657461223a2234366330326335333436383231306436346462326437306336613763653061323434386433646230373730386166646438363433353936663234613764316432227d2c7b22616c706861223a2234376638393030643966306431313832323538343438663438353638393061666533393333316365616539383039336134323234663933353163346536356130222c2262657461223a2235356666323630633331383261326334616631373137323732373636323631306132666134323731336664633865356662343334643434303931653965323631227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a2234373036313639343731373634363434353535333136383131393839363439343632323733393230363631303030333734353539303632343932333239343436343630313839383934383136222c22726573706f6e7365223a2231313236393638353236383836343535343038353135303738393838343631373035303831343234373335343239343638343030323437303237363239343238303231353735313534383433227d2c7b226368616c6c656e6765223a2235303231303031333038353136313630383031343532333335363833343531393836373433363131323230313935363136393539343831323638323637393132373839393339393333343239222c22726573706f6e7365223a2231393834353533333234303137383538313535373638303139313932373634343134393339353038323134383431303032343936353332343134343139333537353930383634363436393935227d5d2c5b7b226368616c6c656e6765223a2233343735383738393535373437383736363136303132363031393432373238303536333333303630343233323339343537393432373833313036353436333739313138343836343832363334222c22726573706f6e7365223a2233383337393834333539373037313030383630373431313539313037393636353836383235363738333835303133333031353831323639383332303630383039393233323335363138313239227d2c7b226368616c6c656e6765223a2232303637353334323231353034383534323937363532313739323639343437383133323835343330383039353030383533333433323232373436303030393138363531373737383231313338222c22726573706f6e7365223a2235323334333831323534373538313737393434393732313930383439333231393731353036313233393838353130313030383438303031333035303230323431323435383835333631383035227d5d2c5b7b226368616c6c656e6765223a2235393833313836313930323633303036303631303139303033323832373430303633333933353537393531383138353137323239313130313730393339343038363235383838393239343332222c22726573706f6e7365223a2235363334373538353938303938313031303032383537303935383532333031333733363937383038393739353230303634323034353430353734383532343838343133343531333635373036227d2c7b226368616c6c656e6765223a2234313831303637333532393039333739313335343635303633373132333633323038363636393433373533383231313736383938373731363534383737383831333939373331303735383136222c22726573706f6e7365223a2235363730313136313639323536303234343832393132303838323533303635333636343330393539393032323936323035393535303332303538313138313332303138303136363431303537227d5d2c5b7b226368616c6c656e6765223a2236313237303330363938393532303133373038363133373539363935363039363730323939393333363039353235343838313831343233373437323932313035373133333437333037323038222c22726573706f6e7365223a2235373230303837303935313433343837313839383337323333303834363637343239393637373231353932383231323331333139383430363835343634393937333838333633353834383636227d2c7b226368616c6c656e6765223a2234313334313339323239393838313735313430333032323235303537373536343738323634363730383834313636323935303835323135323135353837303331323834383338333135333531222c22726573706f6e7365223a2235343736353735363835303537313532353839383233393636313033383830373432383939343331353936343936373134323439393239353936333134363730373135363434313534313835227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a22313837303934373938353833303939323832393433343137343439363234363235313134363536343234323735363235383132343534333133363539333833303231353430393439363433222c22726573706f6e7365223a2232373733343434373839333435313735323133373234353838353135393339373233333530373931333636313737323434333639393836343231323439303438343133313132343538333236227d2c7b226368616c6c656e6765223a2232333634393632323734313230343139323837313438393933323431363933303030393537333533393531373133323038313238333433343434323033333939323330383936393731373132222c22726573706f6e7365223a2233393432343939383833333033373637373233383832303431343139343731383535383538393835343636383437343633343233363137353736323633393637343833363131303534313837227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a2233393738303634303133323935333830383736383838363039373539333731393937393730353135343333383931373131303633313330353737343339363530313235323733313838323933222c22726573706f6e7365223a2232373434373739353432343335303537323532363334313638383538343636383036343339313430393232393933393939393732353431363637313134303038333331343031383130363438227d2c7b226368616c6c656e6765223a22313932323533343738363734393538343039363630363638383031373035333837363538353339393137313533383132373238343632333933373434373039383339313435383530313237222c22726573706f6e7365223a2233303833363238313631313235303838333738303739313935323131393739303332383939333837393030323934383630363437363337303837303839333232353335363237313436393335227d5d7d2c7b2263686f69636573223a7b22616c706861223a2262303236396437336233313930306336323937653438376661383562663863313265653436316362316664613230316232383435336237613362656534623938222c2262657461223a2265633664643366646132636534353433353839333037363761303063656464386131303037643030633466323063363639306232313437633034666133653732227d2c2270726f6f66223a7b226368616c6c656e6765223a2235353139373337323330343134353131353332393036333939303538373435363532313238363537343932323639353030323331323833343234383732313032343433303632383437393038222c22726573706f6e7365223a2233363734323235373636323137333333313035343433373137333932343235383630363130323534363433363738373530393338333738373730353732323039363637353538353830383138227d7d5d2c227369676e6174757265223a7b2268617368223a227279575931726e7a41447173386f692f466c67464c752f2f57704d506c5271716232654837456264327555222c2270726f6f66223a7b226368616c6c656e6765223a2233313935353930393332343930323835383130303830323038393839353331333633343636383331353937343433373934383039333136303734353736303431303337343437363031363938222c22726573706f6e7365223a2234383437353439333234323037343632303535343136313436373636333231343130383137323738313035393533343431363637343036353532383632363436343434313033373330303838227d7d7d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000316562343966363737356263396165343565393735333438616466663937333230383933646533666531336334666436363739626661306633366161363066362e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313435343334343600303137373033002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2237393036306432336264613639323838353238323862663765663764383661616136323535323837373235616631663638356231613137326365366362623236222c22686569676874223a322c2274797065223a2242616c6c6f74222c227061796c6f6164223a2231623930306265306236343664363465613036633364643633643563356465663632306433313833643938613466633963663532653563373038333266313164227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(2, 3, '46bbee33bca600a04c49d8a0d41ab6580177882cbb376222d4a60e737b069bbd', 'mnMwEU2cbunUawTffI2JRoASFzp6EqE3nF8fS7pSoxU', '\x396137333330313134643963366565396434366230346466376338643839343638303132313733613761313261313337396335663166346262613532613331352e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303731333000313533313435343334343600303137303334002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a2232676d776157596d344554534872222c22656c656374696f6e5f68617368223a227a736c2b6643486859374a596a6a416e49755864584f5339516f3143797048424f70326c5a374631795851222c2263726564656e7469616c223a2261643433336231336438303039663535333236656535666135653535626465383235373066376639316638356562303638633735333564393639376563363566222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2230666131653366623130643034346237393763313538333833353535386530303934393964303465663032333231393166393762376633646262343563623437222c2262657461223a2234666464393062613264616130323836633465386439303430653933396534346261343833393239633766313931373431643439396632313730393364636164227d2c7b22616c706861223a2237623233313633613765333536613464363766383736303262623862633633323433636132383935386430366434333838613633646266303066653331333532222c2262657461223a2239636532306436353565353864613564616161303433643233353035666437626561396539353435323831316665336662646431616466363764376564653333227d2c7b22616c706861223a2234356334376238316561656535363039326232643561323361623233333434656634663364393436353161326432353537633938333637393662636231633738222c2262657461223a2238353663613435316636633663613865356365643632616431653937356638623262306661323765303863373831356364656530376363306264353433613062227d2c7b22616c706861223a2238316565643232376337643739343536343839306432353864656165346333353763343561373861386163366665393264623063393962653732303763623336222c2262657461223a2239643761623962616639623266656161653062396232353161633961623631353134326631356135316562366630373965393234353631353466643230386334227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a2237313035333838343832353833323237303734393534333932383731333731303336383535343036333036333231313933323331373531303934373939363731353436383438343331323536222c22726573706f6e7365223a2236363233393733323730323539323230393039393634333432323137333737303134363633373037393835393538333839343439373030333934353933353430313430343236313531323335227d2c7b226368616c6c656e6765223a2231343331393532353237333639363137313136363139323338313634363935313635353935333132393433343533303037373834313838393133373535363836323936343037383633363338222c22726573706f6e7365223a22313538383932363935303334323531303838353835353239363639323530373330373339313335313937393836313633373837323734323036343538383636373730383137303335313235227d5d2c5b7b226368616c6c656e6765223a2236353533323836303532323938313532363332313630393130333831373232383934393936383834373631313731383839383935393736333837353930373734383532303032373936363238222c22726573706f6e7365223a2234353333373435363736313235383634363738323139393831333334383633383031343730303234313838343535343430383735323532313039333637333837323638333836383438373937227d2c7b226368616c6c656e6765223a2234333137333632313437393535303136393836363336303837383635323334303438343834343432323436313332303234323031383034343133363330323930323439393830393731383532222c22726573706f6e7365223a2234393934313430333036303633383733393732333735373230343933333334363936343534383035373037393830303237333730303437303330393533333332343535313134383638313338227d5d2c5b7b226368616c6c656e6765223a2234333035373130363330353430353035333438343939373735393939353933313336313134313232323438313933393735363436373433383033313433383630303339353338393135303039222c22726573706f6e7365223a2233353933313135373137323438333139383530323738353731313133333432323338303238313130313134393435323531303539323735393439343139313439323232383236323836363130227d2c7b226368616c6c656e6765223a2231303535393434353932343038363631383333343138373735373834363632343230343938323135323334313533393030333030313137353032333234323831343632363639353435383331222c22726573706f6e7365223a2234333230323833333037393735363330393537313935343435363333393436363435313935383633343939373030363139333438383832313431303433303832333239363937333932333032227d5d2c5b7b226368616c6c656e6765223a2233363236363138353938383230333533303035323736363332353237303538313037383635313739303639353633323034303639343334373234343730353633323532323132393037303836222c22726573706f6e7365223a2237303835303532363936393232333539393938373239373132363730393332343431343932323533333033373536303336363133303833353337303933363336383932333230323033303332227d2c7b226368616c6c656e6765223a22333832353832393739303935333339353337333332383831393539343037323932343737393132373434373934373332333933383031383035303538353036333037373630373332333933222c22726573706f6e7365223a22333431343533303135383230393032353731373032383230343239353031383439373230303834353037393031373137393634313538363931303033333834303736303339373231303530227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a22373435343336393537363839373937353334313437373830393038323531373434393334373239363632323235363532353935373437323131313432363332323532363533313434393534222c22726573706f6e7365223a2235343131333830353532363334323732353839303738393133363036393437313431353436383034333132333235353935393036313239313436313031333332363438343939363731383936227d2c7b226368616c6c656e6765223a2234383034373931343236383336363935303038333836333939373231323839313937323534393438343233303035333334313439323036373232353835393233343533363637363137393130222c22726573706f6e7365223a2234353732343336333835363436303139323536363434323432393932373134313933393837393530333333333539323239313133323736323830303834313631363537373738383631363432227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a22393830343130353631393434383535313736363439353532313233333536393434303431313830383131333634313136313634363538373137303331383731313638373337333030353138222c22726573706f6e7365223a22353339303934373939333339383033303735343235343639363839333638363537303732333639333235393838363438373935303037393638343838353331373930383131333132333135227d2c7b226368616c6c656e6765223a2236393238353438393633303736343734393734303633313935343037323032333232313233393633333238363534353732363439363639343433353635323334373538323537303130333034222c22726573706f6e7365223a2235363238303036393537393738363838363336323537343732393338303630353136353137303733353431353332393533353331333430383239363036393235323238353634383736303938227d5d7d2c7b2263686f69636573223a7b22616c706861223a2262653864303836616534396162393337366266623434316531326638343536376635636236656535313863363563343830386535326363323538326662343739222c2262657461223a2231386364373865363963393738656132316436353130633039656463373131373835396530663834656437663065626432353639326536633738326163666134227d2c2270726f6f66223a7b226368616c6c656e6765223a2234373835393631373036383939323734373334393238373633383535393539373533353936333031383031303232373131303237373132333936343232333431303039343337363135353534222c22726573706f6e7365223a2233313336343432343339313438353837363933353438393736393032333332393635343334313531323239303739303036353834373436333538313530313338383534303636333336313738227d7d5d2c227369676e6174757265223a7b2268617368223a22674e7a657066734b74575677766c35465034344a4b703243727246366d79704879733849432b2f47683530222c2270726f6f66223a7b226368616c6c656e6765223a2232323838353631393833313037373435353235313238313936383736343635303831383838343635343539313431353030303532353836333439363639393732393731303331333234363935222c22726573706f6e7365223a2231313534353032333533363037383737393830363839323732383836393337343634343037393030333634323630393431303735383532363739383131363331313731323739353531353930227d7d7d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000343662626565333362636136303061303463343964386130643431616236353830313737383832636262333736323232643461363065373337623036396262642e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313435343334343600303137343432002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2231656234396636373735626339616534356539373533343861646666393733323038393364653366653133633466643636373962666130663336616136306636222c22686569676874223a332c2274797065223a2242616c6c6f74222c227061796c6f6164223a2239613733333031313464396336656539643436623034646637633864383934363830313231373361376131326131333739633566316634626261353261333135227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000');


--
-- Data for Name: election_teller; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.election_teller VALUES
	(3, 3, 4, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":3},\"verification\":\"8c7cfb32f8d1ac9cc421630db2b547d5c71a31f8818b051d12792057065de366\",\"encryption\":\"643cd9ecc342b7b729a7a94165426dfe484b7c4b83ab1217d4b97de6dff6dc24\"}","signature":{"challenge":"2477376876857654589628754256874749938091681319752882902040431472215078529178","response":"3466674363675705301455014302261018400198386857310866965223310206835985026362"}}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL),
	(3, 1, 2, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":1},\"verification\":\"bc9e010a28c669bbd1bf5c796750da472c47c052c90a091a0e3a1ce9f63c5e39\",\"encryption\":\"574693ead17e44dd1a2c64519806703c4b755e7efbf5d0f53622b32762ca76a1\"}","signature":{"challenge":"5579049376824609957970939118731559223996256090154908640556447367774997770271","response":"3972533133342696777908155381562280622182859983967298774592543661508837957948"}}', '{"polynomial":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"a318623f67f881feed440e6230119bb719e24614a9743815da4c160860ffbf64\",\"beta\":\"5dc8f445dd6e75aae0e755bcb848eb2c2b06d2ac5d7bafa95fb18c86f39cbe18\",\"data\":\"dc6a8c8dfb06576748c095b59a7916769d3e4b92f7828ba44dbed6efb54407be55464f6e5b4270657fb2b6013f6002c13edc0f1bbdd97fe183dc9aef3ef42dd314eb476411e39f380207b35d48f5e068b40bbd479f01524fff770f245905eeb8be32e38da58f9376a0d38ed8ece9fd9b1cdf473dc13d7de869b4fe06c6ef593fab0cbe0de920a8c6264491fe87d3b7f566f64d31d015d81d79e9dba6643d7dd2314d380d77690591df8e9bb05d770eea89d06f5b93ce12fca32df5d933868a8dd952b99c65e42a97e5983c6284c65184e09c3c4e77a3556011a97c0c8a5dfe53819d88082a0e223cd3d66386883986ee2572bb018351a4671952a681181b8aabb5746ee2f2c04ddabeec0d6665c9c06a889ce48b141147ad175a4dc6431c546bdc5d1edb335e4af86d827c4ccbb3e700d1b961fe9b5358b280ef4cf658fa5b5b08ca5b5875d6797d1cc3d69e50329ad3135e684f6bea7d283b721e8139c25281672a127d112aab25158803d2b39a0e688a458843c23ba931b49a2cadfa3e5ca2114840fc29f4e9d4ec035ddc5b8fec361899ee34022653264b1380dd2f5fde379e5e728352e631701bf0686453aada8f08f69e6eebe6bab031e49e4a42860b0b04b3bf5b769194bb93fddb98bcd3dd99a237f51130a5e885bd881de317fb177650734ee37cf1dfe1c85867825df3b9a4349e59b69f0ee78165870ff19a67486f8b9f1d284b\"}","secrets":["{\"algorithm\":\"AES-GCM\",\"alpha\":\"1551552dee7015acadf2dea05cf38a424597726b4a13b96b93044cfc0d88dd39\",\"beta\":\"59f7748f100a56ec57763aaca9e9a3e3a04f477f60d2c7c10ccc5443577aa1cf\",\"data\":\"42278497a2e907d36309acfc921a03e4e1651bc499eecdd4ff8b9fcba76a15b03ce9b9f50189481ac73e10a5da22ebcee91cf0b3a0b9cfcb723cb9590ace6eb5d20b694cbb85534e20f7c9f8a5c16466e757071ed99204334f29258bd9b7d934cc8d595833dcf8eb04bcd598dbcef7a5bf110f8c6e9ece213f189de05d1c5964e6e7fd13db3c6ee0a78d69dedc59123cae93b437d93b4104fc916220ac8fc1b4c7db3dc998192ffd6017cb165d97728aa54a0fbdf73cbbd6666ab20104c7cb22145b16ff6712bd15fdf95dbc905af922b5dec30bf45575e1e4da990e2b12cbcb037e47c1e2851d13af5159dc9e3216ba14b8dd1ce6934d3567db0ee8925ed56adad0d2e3a215d52f1f28a70a0b94d07e2425ec7ca9724c2337e1af32895f3d0839e1c8c627d56868c103ceced838a84683af2ac7f568d0560e84ff5d0fa695f7427a199d14515861ab283b0c1ff16c60ac8c502d9053d8b5be576efe0f951e91ebe9d9f94d2531e6e5f92b5d1e5ecb0873526c9166be92d0478fe99b416af1af80a3d0ae44456e2510451a1bdc380214a8881f367d71420ea6f42d14736a2ecc9147c9ac2ee95a25afa7b3\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"565314b31983c9b965ba82ee76cd46439a4189ef98c4ff8fdd3f446b18124bd5\",\"beta\":\"c595c31020264ee3a60024040db80f7650df48a6238c4af88dcd7ab8b8784d18\",\"data\":\"f4b0fcc42d1731d61400cb15cd0eeb824d3f86fb3b7d29f1f56cadf761c0239e7d9d6d5342e018cd75845746fc1e161d380cc0c5774278a9e2a458a32f8a74b43672e54d22eb186bd69b46ccf7b7cdb3117e4f0810798a01dd3f719be1b20b69134b0cdb96e7906fda77ecf4a9357f2054461bfd16879d34e6e2460c527d7dc3a87dfa3c78c19d6ec30179e98cda54255d4bac0f560ef383be161c27221baf6f804b6067cf3b4c4a676e55fd56b1d96f6848e8fcb79033bb2c86de533a222cdc900e5c9101cc0de9ed803242803648b381d38bb86d1067a3e77d5b00b9cfd493631d2481882657ea407192eff36706bef84316b1e47d5bc892006412ff1355b9b49059b5ceb4ea24de034a5a8126210255d86449eab6ff1f8584326cf4c0a9f106ee46875c7767661ec25701dd1d7448d83cb19b1ddb5bab3d3f06959038665b4456ecac7f1a8584766c8b3ed58080237423beb4c0a4e4218cc76966fd1d4aa7ba24d153237988e1bfdffb5fd100b0b8badb0e982e72c8dd3d5070a431e19d26d1f86f73c1720b1b546e50a16779f89da0be21f331222f54effd04b9f254331e9a8668c2034fa78fd0a3e2\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"3b1a55784472be97d73fa28eb632bc6d84fbdeb41eec6cf3220eda1517ac8d30\",\"beta\":\"30ef12e44ec4f1add4a915fe189d59931d9cd18c35ab106539e8d1c90fb0bbfe\",\"data\":\"65d53fabbd12386a15041c32b40dbb5630c6b8fb5e74a9ba47cfcf686e482c13bd7820c4328b3be23d83f22e61458cdb696d69df6e35490493fa1016ad58a621c3bb93ae1e2f021418e23a6b65150a89dfba9748148fff395526b86f9abf0bdaf8b1a1b1e479666a2d6e9a70a9860c3d76ff168cdb182e93e7da3fc25d01e81e9547da550ebf81b0ecf5559abaf92815afb46070b3c8e393a15f242a65bae07bc9d5de27bf95692027d731e1570e600b12844ebd33987dbc2818f0c659dd59c7e6750eef592f43f5c828d740f51fef713226e6a1baa082b00a0e9b255c41199cbaf1f049499eb1dfb2cb73ae9de5f88671bba04ece62104e48712ca559ddb481f4260e9b10bbee5676a34307fa081318837a170a4ba56c8278dd6d9cac4a5f482607533f7a9b799e7554d9f2c2b386a2edfc029c05beddfa1be0e727187959c64b92fe6d1db120469ee263b4e90a3b16c67738f1653a486b4eb1611a4e9aa330d25e31838c2993c76cebaeef98ef51cfbb0639b13c503db9c21ebe073874a5f759e1a7b7774eb511238e9cccb3f4f2af9748ef2b972cc09f453b318e2b8fd9b108bc9fe7b5083a7b680e16\"}"],"coefexps":{"message":"{\"coefexps\":[\"e5e1242f98e1bdf1007d72bc26659160b646c7dcfb7f25452e8c277078f00ea8\",\"e2d000b67ec260a41e8392e8738be68fe6a9e8f67af523853c2a82285840d780\"]}","signature":{"challenge":"969804502660390946303247588321777526222056629314517932838369174331998111513","response":"4586782596897989134119199311409308048236638292386020036269634606885994123435"}},"signature":{"challenge":"4405370359445450654019554360941388514791357383896993397211528857661776703350","response":"4201190263565244137840970379306814763998589720253302339110584733903717322558"}}', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL),
	(3, 2, 3, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":2},\"verification\":\"e69c30ee2024d63ba78bda6ac0f3cd24ccf361b37e80d388ee05b84c6b253d12\",\"encryption\":\"18043344e5aec5090ab252ff5121878d86855436c7cc37e50aab5a9713644ea5\"}","signature":{"challenge":"6035922369539106895606767227622679590548114594056068270572501844513897737770","response":"3976427569010586733745264036938042205335995441685378636150921543012685909984"}}', '{"polynomial":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"714bcf5130316ee93c63f08f1bc90fc0fa8dfc980c1468282c3effd294ff45af\",\"beta\":\"f8ad1573cc79021deb0a69e1200cac6d2037d5004bac6c7f84af49553c1df6e4\",\"data\":\"e4493c015625623ea73e90a6fe903de732a99e4887a5c8eb2c8ffc0db903fce001a10df721510144b284db34f27af973227f355f7f1809c8ce8090ab78a74c61e4eedb72ae4a0470b4640831cd4a58d11b15222880fd2f157339d2a4e0357565dc751f2c682ab1a0c9a67169f5627c205f8d4913616e156c2f49ed023a402cef1d28cdf82da657ad53f5655887f0e6e1d1cce92cb5cbf637c34ad996371b53ae659c20d615a9622402bb4cdd7e37e06eca7dd66fec6a8c18f340e0c4cb9e0eaae3afdaef3c35a7611369f1b21b774b5325a2ac939a2ed7475684296d9f18219d12d85ec2ae41d08add42804dfc599d0ef0020ed52b12bb5ef79273476b18e4b75d84b0012fa330b4a3be4841e32fbbd587e6bd7ba4e5ebd9e474b6ba6487d7168f84fc796b9dd39e4c0465b9419391d4dbd3dce6fb0725390654a348ecda318dcf65ecb8dad8311b1a2c4f15d2992d62378aa3421f9ff08019bf0f6ba315df29b52943fbc4c36f4fef68695f98177d0b1c65426d8498a2cd2b7030c7febd8f52e6db0c11f00ff5d2dc6270f0474001ddd4b0a3a631a18c61c4b91b2e263033bcd850af2eeac6e8205973732ec87c3feadf9449ec6eec62b773836907188b688d4094d53dcf9faba719334dfc4688660776fa4a52a749997f8674e0316ac2e3bb9c1a521ed89fe41d710e21a1c1ec5d31b2c06abfe62d5626aa152d2d73c93eae2e17561289c7\"}","secrets":["{\"algorithm\":\"AES-GCM\",\"alpha\":\"44e568f5669a455847b37b8ecc0812167ec382e0ee8b3ed2e4bc2dffec30a56d\",\"beta\":\"5a5b2c0524ada7f5884b528fb8d5c71a3882620c62332f07f150cea15895374a\",\"data\":\"3668ebd6bcb0f728e48826a2a81c39b84d127d37dee1a8c4c2c8ea7e5d616582c2278f9399988761c9152a58edb3087a57a710da4ea337104a1d0570dc2408a3848169919f41dfd4132ea3d786f48ed419b7cc42a1c82df87a1ecd7fd49bc72786a6d054819267a4da2a0880e9009d2e43a550b629457a1ad9d1fe22d3545d092e39c5d142408ec930401f4392e4f45c6e235389720cfef03e27e655e557c556238cf2c80937ebae943338976e365beb1c084fd324ebd311296caeaa520d093602d83660f9d1bd2f0cfca1680d6298c797c91cac7d5fa10b808601f5c3763dd23b8e2b40781cc515b9eac123e1269989d83b3696dedcdabcc23cd126f0ec26882ce309a35343e66a3744972b29fcd481d10c8ece848bb65216a25bf53dffafd310143af0948e5b07b5f3f34e41f6dedb3724d2178263dd1904ad0889cad8b84a4ddf782861ba995df8a16cd285d49d31ee5b2c4a837a741656f7c436228120fe64a1afd68d6661b1bf58382151e673f71d6faab020eeba1062cdb2d8948c9d163bb7e59369b71f86d699228f3d0bb40fa5419c9ad0842a529dd30a8bc4577c231221050535d3360f7fa77d\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"d6211fe921195607e3dd6b4b68c8c8588d7b0117b5205030acdbec819f0aa435\",\"beta\":\"481407871e0e6427bcdac424c1be239d01e1d4a3e0f56bd8fcb96249e78b643a\",\"data\":\"b1689134772e24654134535d51698fe24b7f531f5fc8370ed49d75d80840c9921644419aa442bcf04b530db562d02bf88cbd494adaa7a693fc1e40cd893a4d8dc7fe2edafb3f9d41cab99dab7c2f17c91ee9156be04a8753e40e18eae0a7f444a1fe03569a297c2a56b966c607c9ec88c4ccbd122108d08482f76e7b52220378a51f5ee0d11a3114c040da0ac616559cc0f907e18b08f5eb0f21776b1dc6192ae479304468cf17e5bef646ea56db97fcf4262d440fe3eec1597f51d65e028280c8900657f5b2ff7f9688b5e877cfe3ba7ac4a4e2f0e6efca73881f3b9a9905af481a8eea46009e5dff85f0bed965e5b496ffeead47ad90d5a4ce987aa519a146067d9697c1e86cc70c4b37c081e4106c41c1b572c7c2501d84404b4e4c106cb7b6b8ca5dcec6acea8fa79b432f048e38667876205761a56bc62c097e7078f54c77f926a5a6b497bbd1dd0768834e05c3f18af72bd3632568b2eeeb7eaece4cceff64a6299ffd46171699998c9b4b8f1735c518f9b11e55d0004799162caaf238f7659235cd2538158296d745e7cc23c89d734562a77ba315b20ce164ad356dc518ed827737eec611f8711f\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"8e437d1692d5c816c84fa387eac581fb25d8c298785c0f57699ffc906ae36703\",\"beta\":\"454ba8f5df39d7a2548ed7271e73d72a2b01a8f582b1f30d90e81f9900557149\",\"data\":\"b201cfbde7591d1b806f05cca3a4f7690a5708bd44f0a409fe4c249d26fdbe065f793fd395521f41efe487e5a99ee8d1233d66ef00324c9bcf60338847a80e0ff519acc56961517b987df32027885728226a3562e4ad7845cefe5c1c6f3ae94a057204e8562b4a25f238ec8278324dceafa1d6e28a88e4d060cd376135ca9fd5e74624d234d66c136442e9601e671669aa259e4fb17f77bd95d8a0340efc01ce5a2a9b34f32871850276241bf43b84b138dd693d37cb6e20d4bfb4306099f7b6d94109bb7fdee852f84b5e1ca7ed77b139eb27ccefdd7091fa25da8819dc56eaf6a42bf7f74d6541c306e7f06ff70fcf08c5f1279a297e79b6032d1faef13405cf60661fcd76999e1a63188c64247e2cfc3f24f91961ea41716da5b2124bc47afd34a0975e24b6742ea3e15a86094549062db800ed0427d49ccfa1fec7bd86f2f2b08b871a9f7fb2ecf111702b829b071751fea5a65602d64410a6311560a784e49efe72b02a6737b861ef228bbdedbe128bde987e57b82133679b76af2fb57916294a6183d9f515b80db4e1f97ac7ae5d13c80d9f184eaea2c40edae59c11d36607de7f7fed2c503ef8dc\"}"],"coefexps":{"message":"{\"coefexps\":[\"2757d490f7cad419e475c4d792a592714c6cd5be65eeb61dfc8951e833edf4de\",\"455f28153f8b59cecaf0f526f47aea36a4c1d495ee61b37f4c4f20d96ea3f7ac\"]}","signature":{"challenge":"7179809297166127927971451848601585297143930856479955400825886863734641561273","response":"6763923798243622952813777512641346391064013035471907933190106724351822869227"}},"signature":{"challenge":"6682376459222112456912027896992442853130842547767718392338204805179790789229","response":"1237254078550677857386981527903707015018497288124688463987797599468089585239"}}', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL),
	(2, 1, 2, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":1},\"verification\":\"15eca6f887ab43a0209cdf2d011426de7d7a017592362244dfa0c6919d55e831\",\"encryption\":\"0ed71175e3029b45c81154fc462ec11d4475e8309b50e1e3e5f39a90c20805ba\"}","signature":{"challenge":"5790247947712087960835386249193932339216071903835876609173653903910251162944","response":"5470223026039868529307720148529081304216332292968605641641591391025430299480"}}', NULL, '{"private_key":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"1a024b9693dacb6afef6b6de92ea64afa739ba621e50214f73d8fa5861f0ee7b\",\"beta\":\"6fb437ce826e02a242ee5b84268a20bbc449ae60528b075909155ca1ce508224\",\"data\":\"9bfaec60f58987e84281127ff2bf766c7ab8bbac4702d66db621d054e41ced5b93f5ee8219879979efa688b41cb65eb331c011cf74f5fa6a07fb2cbb74179c48f35eb2897201ce0278446735e66a8b84af6c7b54938813de37a15357285368ea2aa7face6ee4d820ce70f82f6e32d37d828270c7a1afd6670adff0b5f5c9050b80b5b7fdb4df6949421a06fa786819df41351257bab1218a6ac22b5ab07a9dce2fdef0b27a5c86e0ba095aec290f0cb5e46d7951f5183052418a16e376fb9c44dcbf0e65abc6a36faa4ef6cf69bb00c7fe2b7ef5448ad078f52b879cd8e847a87a1ca73413edc442af87bbcf1a63846a3eb889b74907b97a46ce9146cd21192736901d134d05b9ee484a400be875048ca45bb3cd843d695b187a0814b059d269026aef919e808b1b0b036bb6cf3a2b722df61a66d936bd63ce6a3b8b5b498b833d423529d24b807b044c3b1525c11e9347fe432037613879e31410915e90b7ebe1b01d93eb1a1464f286199329d7241d69f58bb5828641fe14271320ab013f874374ecd769e7325fea8ef8d72dc49f3545c6f22b6ca609385bac\"}","public_key":{"pok":{"challenge":"2866248602962280536856083996529467025422348449898105007678171267893372156074","response":"6384978462286478612356542575768566935211071341737045308398395392122230562881"},"public_key":"da141bcbe28d8b0b235bf8b426b86a5f403335355065aa0e922c52fa49538f86","signature":{"challenge":"352170099357666004093985853948527816312704931411208430515274212302718555438","response":"2099676098292968051232334190368941200556180494494823138645787661998747472368"}}}', NULL, NULL, false, NULL, NULL, NULL, NULL),
	(2, 2, 3, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":2},\"verification\":\"539661c88bd5f8953c9da3e36c0bd3bd6141438a6548f7aee63f7863f8e73ab0\",\"encryption\":\"b2dac388825e5723d349c8b1772529959e24cb69defe9951984b5612fb1f9ab6\"}","signature":{"challenge":"5807301967216702815889445820073594752037830407963246395032607298480614980214","response":"4203095051312289423455210945851751340481873972754525860052151617266143024449"}}', NULL, '{"private_key":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"f7a50247a1728254c77897cd8fa2def0618448750054adc1d0ba619a16789dbe\",\"beta\":\"4e7ece1e5a5ccb5caf5bbf3ce3732386dfaa5d8d7c7826c168b90fce37603443\",\"data\":\"56333e647646181d4aac99e138e998fff60cbb0a08012defbf18dbeb62feabef8551f1b308b7c5c999235f7af0208733821da2f29a01fae282fb6caa7492d504aa1b6a24990bc18f8bfdaf95b93d2f23f16216074e37c5d6a5ce467cc006a746c4296585aefb74c4db936dc9321a3b85eccf56fd12f53cf8716f2b05405f5c1ad1464e1f93776f6ffcf7e22fe56384fea06c08774e75b56912101fb329f6ced5dca23f5ef0713168809e03555b583c86ed75ac5bb14ad6c35fc7199b748531f98964eba2b50f7fa24d4f32e98cd05ebce1259c1d8ce1ba7644af32cd04eac2e677d207265d3f4d85a9b9b6001869c474725431149620bfabddbf17ed56b105165fc17d5605a1903e798ea31cff71f5193d0a78e1f814be4e4fa4ac9c4fdabe508914b0f6f63940f3546c18920dbd82defe26299e8821bde0c0dde6c66ddc255a34c27878588d51dbab7a80fcf1a8d924917b75231283227fd5c18c588ada7eedd1ed11bdee5c0ae200c9b9fe5aee23ddc0c1401955bafd40ca15dc79f056bcd721edb9734182db6c17e32699a92b9ebf74dcbcc8fb37de7cc5b7\"}","public_key":{"pok":{"challenge":"317431997407040257538086854334257801268608354029369922042513645198492733038","response":"5123239834067988900754985861720152660911711893280938490135353666582632153361"},"public_key":"b2b2338c3a29f06f9932b650e4cb9e77a7e8b033870191235563d6e83f7c5463","signature":{"challenge":"6785959811106172695878111023536116520126617736915382629133371930450860178692","response":"2656737340838588868207692649842556959295504008299505989329300515545095368860"}}}', NULL, NULL, false, NULL, NULL, NULL, NULL),
	(2, 3, 4, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":3},\"verification\":\"34612826978a8e3b6c2471df44495ae981e410ccbe79a0da181d299536008a78\",\"encryption\":\"757fcf1dfab60732246b4d9b113710b79d4f81e757bb3c1e84bc8f0df37d6d62\"}","signature":{"challenge":"5874996112364704391574068582890110185569039869251248616182215195084262231237","response":"5560167497321145240729421681467093751608636959318609962119481030993609888250"}}', NULL, '{"private_key":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"ba23f961f2a5096d16af67cceafc281c8d85a4e1ba3a0bee2d74d06187d7f040\",\"beta\":\"5843ca82d045f94493d31d144f5ea500ae6ae7fbce48cc383aef6468d1ff30ce\",\"data\":\"4af36b6709fb04a09695b48a6f9a6cf6e9fe2ada635d2f73f3d3038330602821f21376a37d58d0a636e3bbfa7e5eaf4777bd9c8cf9e51eaae50e185aba724752b86afde38f0665db4f33a11e478fdaec9c93ff7f4778f0fdc14b29a5988a68514193d68f3d32a7bf118fcb7ef6ce31bd5fe595682b909dacf7316b8af2f0f2ba9a8e8207d7e6590e5ceeb35ecdf9e136e7d753318d0b963704a260f84e24bf3c7f7868b23b604e653427df906a36967732b2966c60f5cbd52047b759d2f8959df968d2f33b9b7ddbbe8bfedd95b3a83aceb5eb2aef1950b971e901662339a6f7af78aa29f5f045c2061999460871f09be8b25f8fbff3cf68ac6b581953907f24b15310cf4264433bc3079e0014cec2664bb60d4cf3cc30fa3f246f4bbf28df34f03cdaec8f1ffcb0bc220b47d0fded8fb0972851d6d82367b9bd6f98211e3fad314b73863762eabbd7ed24a03bb2667dab0bd94be3c1a5b9972ade82cf50a92a4e9f2044dadd11fec52993dc623d3b0e7d91bbd35a87fd62cc4a469cd994ed67eee5a0509be1ec03110f929fb52c571620cf700ec6c1bd4d50df\"}","public_key":{"pok":{"challenge":"3990705436694294778059719557262520269494880966329145808180095974672560882357","response":"6223414367885063600209781426664071165560806075080678703845939304855429179108"},"public_key":"aba788d9dea8a83af5c67068b2cccfd8c84618e562eeec81d6b37ccdf51bcf42","signature":{"challenge":"4529935966303102032012878021130799620292751423515250214296158723752786509851","response":"4302580874056197056590063856609289925836116050481125714828281214189009427718"}}}', NULL, NULL, false, NULL, NULL, NULL, NULL);


--
-- Data for Name: elector; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.elector VALUES
	(1, 2, NULL, false),
	(1, 3, NULL, false),
	(1, 4, NULL, false),
	(1, 5, NULL, false),
	(1, 6, NULL, false);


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

INSERT INTO plenum.invitation VALUES
	(1, 1, 1, NULL, NULL, NULL, '2026-12-28 20:31:31.279156+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(2, 1, 2, NULL, NULL, NULL, '2026-12-28 20:31:31.308678+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(3, 1, 3, NULL, NULL, NULL, '2026-12-28 20:31:31.335495+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(8, 2, 2, NULL, NULL, NULL, '2026-12-28 20:31:31.588679+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(9, 2, 3, NULL, NULL, NULL, '2026-12-28 20:31:31.766313+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(10, 2, 4, NULL, NULL, NULL, '2026-12-28 20:31:31.806379+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(7, 2, 1, NULL, NULL, NULL, '2026-12-28 20:31:34.980202+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(14, 3, 2, NULL, NULL, NULL, '2026-12-28 20:31:35.281911+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(15, 3, 3, NULL, NULL, NULL, '2026-12-28 20:31:35.311043+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(16, 3, 4, NULL, NULL, NULL, '2026-12-28 20:31:35.340915+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(20, 4, 2, NULL, NULL, NULL, '2026-12-28 20:31:35.680456+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(21, 4, 3, NULL, NULL, NULL, '2026-12-28 20:31:35.756553+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(26, 5, 2, NULL, NULL, NULL, '2026-12-28 20:31:35.929837+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(27, 5, 3, NULL, NULL, NULL, '2026-12-28 20:31:35.942279+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(28, 5, 4, NULL, NULL, NULL, '2026-12-28 20:31:35.96693+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(29, 5, 5, NULL, NULL, NULL, '2026-12-28 20:31:35.980111+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(30, 5, 6, NULL, NULL, NULL, '2026-12-28 20:31:35.993221+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(25, 5, 1, NULL, NULL, NULL, '2026-12-28 20:31:36.009234+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL);


--
-- Data for Name: invited_guest; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: item; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.item VALUES
	(1, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}', 'planned', NULL, NULL, '', '2026-12-28 20:31:31.072603+00', '[]', NULL, NULL, NULL, NULL),
	(1, 2, 2, '2', 'election', NULL, 'Board', '', '', NULL, false, '{"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "repeats": null, "election": {"seats": 2, "method": "limited"}, "majority": null, "question": "Board"}', 'planned', NULL, NULL, '', '2026-12-28 20:31:31.072603+00', '[]', NULL, NULL, NULL, NULL),
	(2, 1, 1, '1', 'motion', NULL, 'Discharge the board?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Discharge the board?"}', 'planned', NULL, NULL, '', '2026-12-28 20:31:31.442647+00', '[]', NULL, NULL, NULL, NULL),
	(2, 2, 2, '2', 'election', NULL, 'Treasurer', '', '', NULL, false, '{"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "scottish"}, "majority": null, "question": "Treasurer"}', 'planned', NULL, NULL, '', '2026-12-28 20:31:31.442647+00', '[]', NULL, NULL, NULL, NULL),
	(3, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Buy a boat?"}', 'planned', NULL, NULL, '', '2026-12-28 20:31:35.217785+00', '[]', NULL, NULL, NULL, NULL),
	(4, 1, 1, '1', 'motion', NULL, 'Roof', 'The roof is mended for 40,000.', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-28 20:31:35.590956+00', '[]', NULL, NULL, NULL, NULL),
	(4, 2, 2, '2', 'election', NULL, 'Council', '', '', NULL, false, '{"kind": "election", "answers": ["Ann", "Bo", "Cy"], "election": {"seats": 2, "method": "limited"}, "question": "Who sits on the council?"}', 'planned', NULL, NULL, '', '2026-12-28 20:31:35.641221+00', '[]', NULL, NULL, NULL, NULL),
	(5, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}', 'done', NULL, NULL, '', '2026-12-28 20:31:35.869699+00', '[]', NULL, NULL, NULL, NULL);


--
-- Data for Name: lease; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.lease VALUES
	('meetings', 1),
	('meeting 4', 1);


--
-- Data for Name: line; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.line VALUES
	(1, 1, 'opened', '{}'),
	(1, 2, 'roll', '{"entitled":6}'),
	(1, 3, 'openingFingerprint', '{"digest":"2e25-3412-a5da-5bf7-884c-c512-3008-9f0d"}'),
	(2, 4, 'opened', '{}'),
	(2, 5, 'roll', '{"entitled":6}'),
	(2, 6, 'openingFingerprint', '{"digest":"b625-0115-6872-c57b-5867-4fd9-fca1-acfd"}'),
	(4, 7, 'joined', '{"name":"Ada Müller"}'),
	(5, 8, 'opened', '{}'),
	(5, 9, 'roll', '{"entitled":6}'),
	(5, 10, 'openingFingerprint', '{"digest":"4ed9-0fa9-9baf-ce51-c405-e89a-ed8d-5103"}'),
	(5, 11, 'pollOpened', '{"question":"Buy a boat?"}'),
	(5, 12, 'byMajority', '{"number":1,"electors":5,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(5, 13, 'castingOnly', '{"number":1,"name":"Ada Müller"}'),
	(5, 14, 'pollEnded', '{}'),
	(5, 15, 'tally', '{"answer":"Yes","votes":3}'),
	(5, 16, 'tally', '{"answer":"No","votes":2}'),
	(5, 17, 'tally', '{"answer":"Abstain","votes":0}'),
	(5, 18, 'votesFor', '{"answer":"Yes","people":["Ben Ström","Cem Yılmaz","Dora Núñez"]}'),
	(5, 19, 'votesFor', '{"answer":"No","people":["Eva Lefèvre","Finn O’Neill"]}'),
	(5, 20, 'turnout', '{"number":1,"silent":0,"electors":5}'),
	(5, 21, 'carried', '{"yes":3,"of":5,"percent":60,"needed":3,"base":"decided","abstain":0}'),
	(5, 22, 'voteFingerprint', '{"digest":"0f70-6173-1238-3aab-1efc-72c6-5f9c-af2b"}'),
	(5, 23, 'minutesFingerprint', '{"digest":"96f6-5ed8-7449-8622-b64d-2a52-0107-1cdc"}'),
	(5, 24, 'finished', '{}');


--
-- Data for Name: link_log; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: link_log_said; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.link_log_said VALUES
	(1, 0),
	(2, 0),
	(3, 0),
	(4, 0),
	(5, 0);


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
	('f582c41d-6fe2-474b-b8cf-69c74f9adac7', '2026-12-28 20:31:37.064487+00', '2026-12-28 20:31:37.064487+00');


--
-- Data for Name: long_clock; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_clock VALUES
	(true, '2026-12-28 20:31:37.063392+00');


--
-- Data for Name: long_incident; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_incident OVERRIDING SYSTEM VALUE VALUES
	(1, 1, '2026-12-28 20:31:31.356147+00', '{"by": "Organiser", "name": "Dora Núñez", "type": "paper", "member": 4, "receivedOn": "2026-12-28"}');


--
-- Data for Name: long_vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_vote VALUES
	(1, 'open', '2027-01-04 20:31:00+00', NULL, '', '{"names": "shown", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2026-12-28 20:31:31.072603+00', false, '2026-12-28 20:31:31.176458+00', NULL, NULL, NULL, 0, '{1}'),
	(2, 'open', '2027-01-04 20:31:00+00', NULL, '', '{"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2026-12-28 20:31:31.442647+00', false, '2026-12-28 20:31:34.611848+00', NULL, NULL, NULL, 0, '{1}'),
	(3, 'waiting', '2027-01-04 20:31:00+00', NULL, '', '{"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2026-12-28 20:31:35.217785+00', false, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 'over', '2026-12-28 20:31:36.018819+00', NULL, '', '{"names": "shown", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2026-12-28 20:31:35.869699+00', false, '2026-12-28 20:31:35.88976+00', '2026-12-28 20:31:36.018819+00', 'time', NULL, 1, '{1}');


--
-- Data for Name: mail_sent; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: mail_server; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: mandate; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: member; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.member VALUES
	(1, NULL, 'member0@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false),
	(2, NULL, 'member1@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false),
	(3, NULL, 'member2@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false),
	(4, NULL, 'member3@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false),
	(5, NULL, 'member4@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false),
	(6, NULL, 'member5@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false);


--
-- Data for Name: migration; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.migration VALUES
	(1, '2026-12-28 20:31:29.923574+00'),
	(2, '2026-12-28 20:31:29.923574+00'),
	(3, '2026-12-28 20:31:29.923574+00'),
	(4, '2026-12-28 20:31:29.923574+00'),
	(5, '2026-12-28 20:31:29.923574+00'),
	(6, '2026-12-28 20:31:29.923574+00'),
	(7, '2026-12-28 20:31:29.923574+00'),
	(8, '2026-12-28 20:31:29.923574+00'),
	(9, '2026-12-28 20:31:29.923574+00'),
	(10, '2026-12-28 20:31:29.923574+00'),
	(11, '2026-12-28 20:31:29.923574+00'),
	(12, '2026-12-28 20:31:29.923574+00'),
	(13, '2026-12-28 20:31:29.923574+00'),
	(14, '2026-12-28 20:31:29.923574+00'),
	(15, '2026-12-28 20:31:29.923574+00'),
	(16, '2026-12-28 20:31:29.923574+00'),
	(17, '2026-12-28 20:31:29.923574+00'),
	(18, '2026-12-28 20:31:29.923574+00'),
	(19, '2026-12-28 20:31:29.923574+00'),
	(20, '2026-12-28 20:31:29.923574+00'),
	(21, '2026-12-28 20:31:29.923574+00'),
	(22, '2026-12-28 20:31:29.923574+00'),
	(23, '2026-12-28 20:31:29.923574+00'),
	(24, '2026-12-28 20:31:29.923574+00'),
	(25, '2026-12-28 20:31:29.923574+00'),
	(26, '2026-12-28 20:31:29.923574+00'),
	(27, '2026-12-28 20:31:29.923574+00'),
	(28, '2026-12-28 20:31:29.923574+00'),
	(29, '2026-12-28 20:31:29.923574+00'),
	(30, '2026-12-28 20:31:29.923574+00'),
	(31, '2026-12-28 20:31:29.923574+00'),
	(32, '2026-12-28 20:31:29.923574+00'),
	(33, '2026-12-28 20:31:29.923574+00'),
	(34, '2026-12-28 20:31:29.923574+00'),
	(35, '2026-12-28 20:31:29.923574+00'),
	(36, '2026-12-28 20:31:29.923574+00'),
	(37, '2026-12-28 20:31:29.923574+00'),
	(38, '2026-12-28 20:31:29.923574+00'),
	(39, '2026-12-28 20:31:29.923574+00'),
	(40, '2026-12-28 20:31:29.923574+00'),
	(41, '2026-12-28 20:31:29.923574+00'),
	(42, '2026-12-28 20:31:29.923574+00'),
	(43, '2026-12-28 20:31:29.923574+00'),
	(44, '2026-12-28 20:31:29.923574+00'),
	(45, '2026-12-28 20:31:29.923574+00'),
	(46, '2026-12-28 20:31:29.923574+00'),
	(47, '2026-12-28 20:31:29.923574+00'),
	(48, '2026-12-28 20:31:29.923574+00'),
	(49, '2026-12-28 20:31:29.923574+00'),
	(50, '2026-12-28 20:31:29.923574+00'),
	(51, '2026-12-28 20:31:29.923574+00'),
	(52, '2026-12-28 20:31:29.923574+00'),
	(53, '2026-12-28 20:31:29.923574+00'),
	(54, '2026-12-28 20:31:29.923574+00'),
	(55, '2026-12-28 20:31:29.923574+00'),
	(56, '2026-12-28 20:31:29.923574+00'),
	(57, '2026-12-28 20:31:29.923574+00'),
	(58, '2026-12-28 20:31:29.923574+00'),
	(59, '2026-12-28 20:31:29.923574+00'),
	(60, '2026-12-28 20:31:29.923574+00'),
	(61, '2026-12-28 20:31:29.923574+00'),
	(62, '2026-12-28 20:31:29.923574+00'),
	(63, '2026-12-28 20:31:29.923574+00'),
	(64, '2026-12-28 20:31:29.923574+00'),
	(65, '2026-12-28 20:31:29.923574+00'),
	(66, '2026-12-28 20:31:29.923574+00'),
	(67, '2026-12-28 20:31:29.923574+00'),
	(68, '2026-12-28 20:31:29.923574+00'),
	(69, '2026-12-28 20:31:29.923574+00'),
	(70, '2026-12-28 20:31:29.923574+00'),
	(71, '2026-12-28 20:31:29.923574+00'),
	(72, '2026-12-28 20:31:29.923574+00'),
	(73, '2026-12-28 20:31:29.923574+00'),
	(74, '2026-12-28 20:31:29.923574+00'),
	(75, '2026-12-28 20:31:29.923574+00'),
	(76, '2026-12-28 20:31:29.923574+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(5, 1, 24, '{"attendance":[],"chairs":["Ada Müller"],"details":{"association":"","kind":"","place":"","timezone":"UTC"},"entitled":6,"finished":"2026-12-28T21:31:37+01:00","format":"plenum-minutes-4","items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Buy a boat?"}],"key":"MCowBQYDK2VwAyEAUZy3UIu2IkPuFRD0ux5SUThJRF0Y-rAoWKcJDuQ3ONk","long":{"closed":"2026-12-28T21:31:36+01:00","ending":"time","incidents":[],"terms":{"endsWhenDecided":false,"isFinal":false,"majority":null,"names":"shown","preset":null,"showsTotals":false,"turnout":null},"text":"","until":"2026-12-28T21:31:36+01:00","voted":{"members":5,"onPaper":0}},"mandates":[],"meeting":{"id":5,"name":"Circular resolution","scheduled":"2026-12-28T21:31:00+01:00","timezone":"Europe/Paris"},"officers":[],"offices":[],"opened":"2026-12-28T21:31:35+01:00","opening":{"call":1,"entitled":6,"needed":0,"present":0,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":1,"name":"Ada Müller"},"closes":"2026-12-28T21:31:36+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":0,"present":0,"presiding":{"member":1,"name":"Ada Müller"},"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"hidden","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":5,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":2,"name":"Ben Ström"},{"holder":null,"id":3,"name":"Cem Yılmaz"},{"holder":null,"id":4,"name":"Dora Núñez"},{"holder":null,"id":5,"name":"Eva Lefèvre"},{"holder":null,"id":6,"name":"Finn O’Neill"}],"ended":"2026-12-28T21:31:36+01:00","ending":"time","id":1,"item":1,"opened":"2026-12-28T21:31:35+01:00","present":5,"question":"Buy a boat?","standing":{"proxies":[],"roll":{"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":5,"votes":[{"answer":0,"by":null,"id":2,"name":"Ben Ström"},{"answer":0,"by":null,"id":3,"name":"Cem Yılmaz"},{"answer":0,"by":null,"id":4,"name":"Dora Núñez"},{"answer":1,"by":null,"id":5,"name":"Eva Lefèvre"},{"answer":1,"by":null,"id":6,"name":"Finn O’Neill"}]}],"previous":null,"roll":{"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724","size":6},"rollChanges":[],"rules":{"call":1,"castingVoteOnly":true,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"source":"","version":1},"seals":[{"hash":"f5c1bc6ad98eaa48383983bf59b87f7c1c88a0cae6c2f9bfd9a3c0a67856e5b8","isChanged":false,"line":8},{"hash":"6ed8434287ff20eaf595f503462024aba30e11d076704a1f522223fe2fcf1c3c","isChanged":false,"line":10},{"hash":"bd11eae6a7a78be3f59a006bb4bcfb631b3841eb12c7e69ebc52430fb5995565","isChanged":false,"line":24}],"version":1}', 'MCowBQYDK2VwAyEAUZy3UIu2IkPuFRD0ux5SUThJRF0Y-rAoWKcJDuQ3ONk', 'Hv4mpw6H-gSNEzY91C_FK25wVv6uXN6XoKaxlof9QupYtsAQDpxyInkF_T1KDZHeBo6M4aGYjrd4rKN8XXTLDA', '2026-12-28 20:31:37.418335+00');


--
-- Data for Name: minutes_note; Type: TABLE DATA; Schema: plenum; Owner: -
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



--
-- Data for Name: offsite; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: organiser; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.organiser OVERRIDING SYSTEM VALUE VALUES
	(1, 'Organiser', 'cc80ff51692f10de48d1a95ccf712bce17991e18c6a4c830770a48e127f7325d', '2026-12-28 20:31:30.306069+00');


--
-- Data for Name: organiser_session; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.organiser_session VALUES
	('25ff6183849cf7fa5ef7a3823b2673d15c4c94a72c93690c5ab8efb4d77fc90b', 1, '2026-12-28 20:31:30.976426+00', '2027-01-27 20:31:30.976426+00');


--
-- Data for Name: paper; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 5, 'Buy a boat?', '{Yes,No,Abstain}', 1, '2026-12-28 20:31:35.88976+00', '2026-12-28 20:31:36.018819+00', '2026-12-28 20:31:36.018819+00', 'time', 5, 1, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "presiding": {"name": "Ada Müller", "member": 1}, "represented": 0}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 5, "notVoted": 0, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": []}', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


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

INSERT INTO plenum.reading_pass VALUES
	('bcc7f0d795cfb8acff61473293f0248b0e97ceda639fe0f2eab635be804216fd', 1, '25ff6183849cf7fa5ef7a3823b2673d15c4c94a72c93690c5ab8efb4d77fc90b', true),
	('51e573f21dc46c7c2012b024a755108c6e7e2cd4efa1dffa6768c8b3071ea962', 2, '25ff6183849cf7fa5ef7a3823b2673d15c4c94a72c93690c5ab8efb4d77fc90b', true),
	('e89b02e95008d2571f05c9517de30af7255148b0485cb5c37766881a32d2e02b', 3, '25ff6183849cf7fa5ef7a3823b2673d15c4c94a72c93690c5ab8efb4d77fc90b', true),
	('2608b5a7ca90d8f5de0493dcc408087714552894c57661e8fa78b296bfc37671', 4, '25ff6183849cf7fa5ef7a3823b2673d15c4c94a72c93690c5ab8efb4d77fc90b', true),
	('ed5cd056852f63effa5048ba25ca1565eb39cbc9b665085f679972478bfede05', 5, '25ff6183849cf7fa5ef7a3823b2673d15c4c94a72c93690c5ab8efb4d77fc90b', true);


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
	(1, 1, 'Ada Müller', false, NULL, NULL, 1.000000, false, false),
	(1, 2, 'Ben Ström', false, NULL, NULL, 1.000000, false, false),
	(1, 3, 'Cem Yılmaz', false, NULL, NULL, 1.000000, false, false),
	(1, 4, 'Dora Núñez', false, NULL, NULL, 1.000000, false, false),
	(1, 5, 'Eva Lefèvre', false, NULL, NULL, 1.000000, false, false),
	(1, 6, 'Finn O’Neill', false, NULL, NULL, 1.000000, false, false),
	(2, 1, 'Ada Müller', false, NULL, NULL, 1.000000, false, false),
	(2, 2, 'Ben Ström', false, NULL, NULL, 1.000000, false, false),
	(2, 3, 'Cem Yılmaz', false, NULL, NULL, 1.000000, false, false),
	(2, 4, 'Dora Núñez', false, NULL, NULL, 1.000000, false, false),
	(2, 5, 'Eva Lefèvre', false, NULL, NULL, 1.000000, false, false),
	(2, 6, 'Finn O’Neill', false, NULL, NULL, 1.000000, false, false),
	(5, 1, 'Ada Müller', false, NULL, NULL, 1.000000, false, false),
	(5, 2, 'Ben Ström', false, NULL, NULL, 1.000000, false, false),
	(5, 3, 'Cem Yılmaz', false, NULL, NULL, 1.000000, false, false),
	(5, 4, 'Dora Núñez', false, NULL, NULL, 1.000000, false, false),
	(5, 5, 'Eva Lefèvre', false, NULL, NULL, 1.000000, false, false),
	(5, 6, 'Finn O’Neill', false, NULL, NULL, 1.000000, false, false);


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
	(1, 1, '2026-12-28 20:31:31.176459+00', '\x20dfcf1b41de18389ae4431fa614a012953fe6b16f657a10189b2d3f8b7d95dd', NULL),
	(1, 3, '2026-12-28 20:31:31.176461+00', '\x5fa22726997884914c5670d0455225e8f32c068c9fd0de874f5ac38b64555830', NULL),
	(2, 4, '2026-12-28 20:31:34.611849+00', '\x7fec48f9155341fce76bef904ca3b1d69c38e0c96d3bffe805520d5b564b60e6', NULL),
	(2, 6, '2026-12-28 20:31:34.611851+00', '\x7af9e69f6c2b0a17e7c7f3b62be68bc7a6caf5d51a10ec2d13538b15fd96c504', NULL),
	(5, 8, '2026-12-28 20:31:35.889761+00', '\xf5c1bc6ad98eaa48383983bf59b87f7c1c88a0cae6c2f9bfd9a3c0a67856e5b8', NULL),
	(5, 10, '2026-12-28 20:31:35.889763+00', '\x6ed8434287ff20eaf595f503462024aba30e11d076704a1f522223fe2fcf1c3c', NULL),
	(5, 24, '2026-12-28 20:31:37.267082+00', '\xbd11eae6a7a78be3f59a006bb4bcfb631b3841eb12c7e69ebc52430fb5995565', NULL);


--
-- Data for Name: stay; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.stay VALUES
	(4, 1, NULL, '2026-12-28 20:31:35.516+00', NULL);


--
-- Data for Name: suspended_key; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: teller_key; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: urn; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.vote VALUES
	(1, 2, 0, '2026-12-28 20:31:37.267068+00', NULL, NULL),
	(1, 3, 0, '2026-12-28 20:31:37.267068+00', NULL, NULL),
	(1, 4, 0, '2026-12-28 20:31:37.267068+00', NULL, NULL),
	(1, 5, 1, '2026-12-28 20:31:37.267068+00', NULL, NULL),
	(1, 6, 1, '2026-12-28 20:31:37.267068+00', NULL, NULL);


--
-- Data for Name: weight; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.weight VALUES
	(4, 1, 1.000000, 1),
	(4, 2, 10.000000, 1),
	(4, 3, 100.000000, 1),
	(4, 4, 1000.000000, 1),
	(4, 5, 10000.000000, 1),
	(4, 6, 100000.000000, 1);


--
-- Data for Name: wording; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: written_vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.written_vote VALUES
	(1, 1, 1, '0', '2026-12-28 20:31:31.279156+00', NULL, NULL, NULL, NULL, NULL),
	(1, 1, 2, '[1, 1, 0]', '2026-12-28 20:31:31.279156+00', NULL, NULL, NULL, NULL, NULL),
	(1, 2, 1, '1', '2026-12-28 20:31:31.308678+00', NULL, NULL, NULL, NULL, NULL),
	(1, 2, 2, '[0, 0, 1]', '2026-12-28 20:31:31.308678+00', NULL, NULL, NULL, NULL, NULL),
	(1, 3, 1, '2', '2026-12-28 20:31:31.335495+00', NULL, NULL, NULL, NULL, NULL),
	(1, 3, 2, '[1, 0, 1]', '2026-12-28 20:31:31.335495+00', NULL, NULL, NULL, NULL, NULL),
	(1, 4, 1, '0', '2026-12-28 20:31:31.356147+00', '2026-12-28', 'Organiser', NULL, NULL, NULL),
	(1, 4, 2, '[1, 1, 0]', '2026-12-28 20:31:31.356147+00', '2026-12-28', 'Organiser', NULL, NULL, NULL),
	(4, 2, 1, '0', '2026-12-28 20:31:35.680456+00', NULL, NULL, '7f9f319ad94678ce4d9c5d8c26663d44', NULL, NULL),
	(4, 2, 2, '[1, 1, 0]', '2026-12-28 20:31:35.680456+00', NULL, NULL, 'c8915347ab1b733b7ac961a4f8e9672d', NULL, NULL),
	(4, 3, 1, '1', '2026-12-28 20:31:35.756553+00', NULL, NULL, '7f9f319ad94678ce4d9c5d8c26663d44', NULL, NULL),
	(4, 3, 2, '[1, 0, 1]', '2026-12-28 20:31:35.756553+00', NULL, NULL, 'c8915347ab1b733b7ac961a4f8e9672d', NULL, NULL),
	(4, 4, 1, '0', '2026-12-28 20:31:35.775298+00', '2026-12-28', 'Organiser', '7f9f319ad94678ce4d9c5d8c26663d44', NULL, NULL),
	(4, 4, 2, '[1, 1, 0]', '2026-12-28 20:31:35.775298+00', '2026-12-28', 'Organiser', 'c8915347ab1b733b7ac961a4f8e9672d', NULL, NULL),
	(5, 2, 1, '0', '2026-12-28 20:31:35.929837+00', NULL, NULL, NULL, NULL, NULL),
	(5, 3, 1, '0', '2026-12-28 20:31:35.942279+00', NULL, NULL, NULL, NULL, NULL),
	(5, 4, 1, '0', '2026-12-28 20:31:35.96693+00', NULL, NULL, NULL, NULL, NULL),
	(5, 5, 1, '1', '2026-12-28 20:31:35.980111+00', NULL, NULL, NULL, NULL, NULL),
	(5, 6, 1, '1', '2026-12-28 20:31:35.993221+00', NULL, NULL, NULL, NULL, NULL),
	(5, 1, 1, '1', '2026-12-28 20:31:36.009234+00', NULL, NULL, NULL, NULL, NULL);


--
-- Data for Name: auth_user; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.auth_user VALUES
	(1, '1', '', '', '', false),
	(2, '2', '', '', '', false),
	(3, '3', '', '', '', false),
	(4, '4', '', '', '', false),
	(5, '5', '', '', '', false),
	(6, '6', '', '', '', false);


--
-- Data for Name: country; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.country VALUES
	('ZZ', '');


--
-- Data for Name: membership_meeting; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meeting VALUES
	(1, 'Circular resolution', '2026-12-28 20:31:00+00', true, 1, 1, ''),
	(2, 'Circular resolution', '2026-12-28 20:31:31.483626+00', true, 1, 1, ''),
	(3, 'Circular resolution', '2026-12-28 20:31:35.240317+00', true, 1, 0, ''),
	(4, 'Annual meeting', '2027-01-18 20:31:00+00', true, 1, 0, ''),
	(5, 'Circular resolution', '2026-12-28 20:31:00+00', true, 1, 3, '');


--
-- Data for Name: membership_meeting_meetingadmins; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meeting_meetingadmins VALUES
	(1, 1, 1),
	(2, 2, 1),
	(3, 3, 1),
	(4, 4, 1),
	(5, 5, 1);


--
-- Data for Name: membership_meeting_members; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: membership_meetingmessagelog; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meetingmessagelog VALUES
	(1, '2026-12-28 20:31:31.176459+00', 'This meeting is now open', 1, NULL),
	(2, '2026-12-28 20:31:31.17646+00', 'Members on the roll: 6', 1, NULL),
	(3, '2026-12-28 20:31:31.176461+00', 'Fingerprint of the rules and the roll: 2e25-3412-a5da-5bf7-884c-c512-3008-9f0d', 1, NULL),
	(4, '2026-12-28 20:31:34.611849+00', 'This meeting is now open', 2, NULL),
	(5, '2026-12-28 20:31:34.61185+00', 'Members on the roll: 6', 2, NULL),
	(6, '2026-12-28 20:31:34.611851+00', 'Fingerprint of the rules and the roll: b625-0115-6872-c57b-5867-4fd9-fca1-acfd', 2, NULL),
	(7, '2026-12-28 20:31:35.516+00', 'Member Ada Müller joined the meeting', 4, NULL),
	(8, '2026-12-28 20:31:35.889761+00', 'This meeting is now open', 5, NULL),
	(9, '2026-12-28 20:31:35.889762+00', 'Members on the roll: 6', 5, NULL),
	(10, '2026-12-28 20:31:35.889763+00', 'Fingerprint of the rules and the roll: 4ed9-0fa9-9baf-ce51-c405-e89a-ed8d-5103', 5, NULL),
	(11, '2026-12-28 20:31:37.267069+00', 'A new poll has been posted for Buy a boat?', 5, NULL),
	(12, '2026-12-28 20:31:37.26707+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 5', 5, NULL),
	(13, '2026-12-28 20:31:37.267071+00', 'Question 1 has a rule: Ada Müller is in the chair, and has only a casting vote', 5, NULL),
	(14, '2026-12-28 20:31:37.267072+00', 'Poll has completed', 5, NULL),
	(15, '2026-12-28 20:31:37.267073+00', 'Answer "Yes": 3 votes', 5, NULL),
	(16, '2026-12-28 20:31:37.267074+00', 'Answer "No": 2 votes', 5, NULL),
	(17, '2026-12-28 20:31:37.267075+00', 'Answer "Abstain": 0 votes', 5, NULL),
	(18, '2026-12-28 20:31:37.267076+00', 'Votes for Yes: Ben Ström, Cem Yılmaz, Dora Núñez', 5, NULL),
	(19, '2026-12-28 20:31:37.267077+00', 'Votes for No: Eva Lefèvre, Finn O’Neill', 5, NULL),
	(20, '2026-12-28 20:31:37.267078+00', 'Question 1: 0 of 5 did not vote', 5, NULL),
	(21, '2026-12-28 20:31:37.267079+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 5, NULL),
	(22, '2026-12-28 20:31:37.26708+00', 'Fingerprint of this vote: 0f70-6173-1238-3aab-1efc-72c6-5f9c-af2b', 5, NULL),
	(23, '2026-12-28 20:31:37.267081+00', 'Fingerprint of the minutes: 96f6-5ed8-7449-8622-b64d-2a52-0107-1cdc', 5, NULL),
	(24, '2026-12-28 20:31:37.267082+00', 'This meeting is now finished', 5, NULL);


--
-- Data for Name: membership_member; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_member VALUES
	(1, 'Ada Müller', 'ZZ', true, '9999-12-31', NULL, NULL, false),
	(2, 'Ben Ström', 'ZZ', true, '9999-12-31', NULL, NULL, false),
	(3, 'Cem Yılmaz', 'ZZ', true, '9999-12-31', NULL, NULL, false),
	(4, 'Dora Núñez', 'ZZ', true, '9999-12-31', NULL, NULL, false),
	(5, 'Eva Lefèvre', 'ZZ', true, '9999-12-31', NULL, NULL, false),
	(6, 'Finn O’Neill', 'ZZ', true, '9999-12-31', NULL, NULL, false);


--
-- Data for Name: membership_membermeetingkey; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_membermeetingkey VALUES
	(1, 'VUiavYRuX-p_zEWRvE80DCNjdwjyggke6JkeVhO30phHbZa--AEukw', 1, 1, NULL, NULL, false),
	(2, '1xhPfE5NfRryvsMKEfTKQu6xoB4XAREEFW7koM0XS_NgS_QyAU8l1g', 1, 2, NULL, NULL, false),
	(3, '0rNyFAMnHkoLpzNts-NfViv6_tD2YzXHiAUGBX35m354yoxS9FW5Xw', 1, 3, NULL, NULL, false),
	(4, 'BrwQqMim72X8msQ_XDHAzOiWqtTVrhvV3EWbEY_wff9QFUJsmB3DDw', 1, 4, NULL, NULL, false),
	(5, 'ejiDhFFJzvc_L7lJWvL3JAfQEV3yyB8hBUG710F-WYYzqKfEZ-tUHQ', 1, 5, NULL, NULL, false),
	(6, 'brDei87Uy-Cj1egGpADEo2jS20bTJqZ9PGZ6knTZtPfcPmOMg7DGoA', 1, 6, NULL, NULL, false),
	(7, 'RRWRWGhSSZNMQjaRiTj8w72QGP16ooi-1WiwPGLkFETrHzdH9n2KhQ', 2, 1, NULL, NULL, false),
	(8, '2sOkw5trCqfGSaquU_r0x5aj04n-SwUKHojPE6MwsUn-BfA3-LdHkg', 2, 2, NULL, NULL, false),
	(9, 'fPXifL5Qj_flHUDWkW8mw_s_7K8csFjy75df3jqAF2CJRfMdcrxkBw', 2, 3, NULL, NULL, false),
	(10, '7iJ7HudSkMWJQ1U4yIi85mfohgx4pTX768T9N3TmA2egtYMziySjrw', 2, 4, NULL, NULL, false),
	(11, 'vRgN_GIzCTzpCHtdKpd7_3FQE9wezTgQCdmf89NppKRC6W6URv1yVA', 2, 5, NULL, NULL, false),
	(12, '6nV4BOb02DolLvPscow-GU3PwLi9SWwuJfWaXi-n9y4VkIq-Bp_OdA', 2, 6, NULL, NULL, false),
	(13, 'SaMhwkvlylpAYI-Ihf8Jxhsh2Iz1maaqKn10HMOyB5ZmlxvWPOwd3Q', 3, 1, NULL, NULL, false),
	(14, 'IoNj259G8LDmY8-nouE7EQphknt8whvMEKNxXzcSK4W2u6ILRql-eQ', 3, 2, NULL, NULL, false),
	(15, 'qQ-GLqpWlcaU20mnWEE_2nBMtqyh9XebFV-bDReB7bm9d_PbGVCflQ', 3, 3, NULL, NULL, false),
	(16, 'VQ0GIvwFV5lzRHvV0Gxt92nC0Xa6EA5qG3aiaH_suw9fhrOn3WrAIQ', 3, 4, NULL, NULL, false),
	(17, '97X2rjcCwF0gxv5DjizclMzZlL7u-7bnbSmOngeK3Cg-jf9EjqSS6w', 3, 5, NULL, NULL, false),
	(18, 'U6-jSUI8uHFHg7-jL4gXRbb61Lrpj8cMG4zBRLYTb22AaQx8_w_ncw', 3, 6, NULL, NULL, false),
	(20, 'vZxu5Xf1fWE-Yhp3SJlNOFjdt_y_4RRYgUyhJssRKtJ4OCMpd4yU1g', 4, 2, NULL, NULL, false),
	(21, 'aUSc1LCAfWdu-xULv-VefrPE6U_vcUe6nDyPb-g4BslLW0EPJJtcGA', 4, 3, NULL, NULL, false),
	(22, 'q5od_9FpqzSIubSJVDl1Ecqbp2j0em-KLtHte7FV8OEKNZkbBrD4Cw', 4, 4, NULL, NULL, false),
	(23, 'UsJIjP7PzJGnDBbXRp_5Xh9wpYC37j7RdzoxWLeaPqtAzV1BQ6YGTQ', 4, 5, NULL, NULL, false),
	(24, 'aHwbTa5EmmG8P2eNvTPyIubRjuCWUAwc_XffHfkp1Vw8nUsHdRaIvg', 4, 6, NULL, NULL, false),
	(19, 'iWdMYFIZw_IxLTCOlxND1dGpEeBzsJX2gRNkMt9d_m3nHEeibWjeGw', 4, 1, NULL, NULL, true),
	(25, 'uWydMwIkIPkyi73AEIjwCJ27RZEHTeU31z07wVLAQT1VUNg_WuIivA', 5, 1, NULL, NULL, false),
	(26, 'ItVFXUTfaJzCwfWxvDD1tE0RbBGOUb8-GQCN4r8Plm_zYhI3tbSASQ', 5, 2, NULL, NULL, false),
	(27, 'XRqNa49fhy2P7BeSZ_36QisgjyscAkpSo98tvCMml-lnGQV-PWJrPg', 5, 3, NULL, NULL, false),
	(28, 'p499bVELu96ui0aiB-bAw65Z2ZEnbz-uNEpqy1k7id3VbWWBo1ma3A', 5, 4, NULL, NULL, false),
	(29, 'xd5wcZe0DkRelGGzjb2zVyBrUDRyk3BQcIy7aGuWFvk7bsviIo4D7g', 5, 5, NULL, NULL, false),
	(30, 'NybJwRuuMH9jNNLFt1-VgLPYLMzjwb8vMEI12CQHBoaM-4ezE6dG3A', 5, 6, NULL, NULL, false);


--
-- Name: attachment_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.attachment_id_seq', 4, true);


--
-- Name: booth_visit_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.booth_visit_id_seq', 1, false);


--
-- Name: document_number_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.document_number_seq', 1, false);


--
-- Name: link_log_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.link_log_id_seq', 35, true);


--
-- Name: link_request_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.link_request_id_seq', 1, false);


--
-- Name: long_incident_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.long_incident_id_seq', 1, true);


--
-- Name: mandate_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.mandate_id_seq', 1, false);


--
-- Name: minutes_note_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.minutes_note_id_seq', 1, false);


--
-- Name: node_number_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.node_number_seq', 1, false);


--
-- Name: organiser_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.organiser_id_seq', 2, true);


--
-- Name: poll_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.poll_id_seq', 1, true);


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

SELECT pg_catalog.setval('public.auth_user_id_seq', 6, true);


--
-- Name: membership_meeting_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_meeting_id_seq', 5, true);


--
-- Name: membership_meeting_meetingadmins_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_meeting_meetingadmins_id_seq', 5, true);


--
-- Name: membership_meeting_members_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_meeting_members_id_seq', 1, false);


--
-- Name: membership_meetingmessagelog_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_meetingmessagelog_id_seq', 24, true);


--
-- Name: membership_membermeetingkey_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_membermeetingkey_id_seq', 30, true);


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


