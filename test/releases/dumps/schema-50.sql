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
    latest_birth date := day - make_interval(years => (
      select (y.rules ->> 'votingAge')::int from plenum.assembly y where y.meeting_id = meeting));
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
        'place', coalesce(d.place, ''), 'call', coalesce(d.call_url, ''),
        'agenda', (select coalesce(jsonb_agg(jsonb_build_array(label, title, encode(sha256(convert_to(text, 'UTF8')), 'base64')) order by position), '[]')
          from plenum.item where meeting_id = m.id and label <> '' and not proposed and state <> 'withdrawn'))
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
    body bytea NOT NULL,
    added_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE ONLY plenum.attachment ALTER COLUMN body SET STORAGE EXTERNAL;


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
    CONSTRAINT mail_server_one_check CHECK (one),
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
    CONSTRAINT office_role_check CHECK ((role = ANY (ARRAY['chair'::text, 'secretary'::text, 'teller'::text, 'checker'::text, 'usher'::text])))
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
    session text NOT NULL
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
	(1, 7, '2026-12-27 10:23:34.746297', 'Åsa', 'Hej'),
	(2, 7, '2026-12-27 10:23:34.77171', 'Åsa', 'Ça va ?');


--
-- Data for Name: sessions; Type: TABLE DATA; Schema: chat; Owner: -
--

INSERT INTO chat.sessions VALUES
	('7kBJStv5GysxsqEa', 'Åsa', 7);


--
-- Data for Name: acme; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: assembly; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.assembly VALUES
	(13, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 106, '2026-12-27 10:23:35.011301+00', '2026-12-27 10:23:35.068174+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', '{"attendance":[{"id":106,"isEntitled":true,"name":"Member 106","stays":[{"came":"2026-12-27T11:23:35+01:00","via":null,"went":null}]},{"id":107,"isEntitled":true,"name":"Member 107","stays":[{"came":"2026-12-27T11:23:35+01:00","via":null,"went":null}]},{"id":108,"isEntitled":true,"name":"Member 108","stays":[{"came":"2026-12-27T11:23:35+01:00","via":null,"went":null}]},{"id":109,"isEntitled":true,"name":"Member 109","stays":[{"came":"2026-12-27T11:23:35+01:00","via":null,"went":null}]},{"id":110,"isEntitled":true,"name":"Member 110","stays":[{"came":"2026-12-27T11:23:35+01:00","via":null,"went":null}]}],"chairs":["Member 106"],"entitled":6,"finished":null,"format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"other","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"planned","text":"Of last year","title":"Accounts"}],"key":null,"mandates":[{"ended":null,"given":"2026-12-27T11:23:35+01:00","holder":"Member 107","note":"By letter","principal":"Member 111","source":"chair"}],"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-27T11:23:34+01:00","timezone":"Europe/Paris"},"officers":[{"name":"Member 107","role":"secretary"}],"offices":[{"from":"2026-12-27T11:23:35+01:00","name":"Member 107","role":"secretary","to":null}],"opened":"2026-12-27T11:23:35+01:00","opening":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":106,"name":"Member 106"},"closes":"2026-12-27T11:28:35+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":1,"of":5,"tally":[4,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-27T11:23:35+01:00","ending":"ended","id":3,"item":null,"opened":"2026-12-27T11:23:35+01:00","present":6,"question":"Accept the accounts?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[4,1,0],"voters":5,"votes":[{"answer":0,"by":null,"id":106,"name":"Member 106"},{"answer":0,"by":null,"id":107,"name":"Member 107"},{"answer":0,"by":null,"id":108,"name":"Member 108"},{"answer":0,"by":null,"id":109,"name":"Member 109"},{"answer":1,"by":null,"id":110,"name":"Member 110"}]},{"answers":["Yes","No","Abstain"],"ballots":{"answers":["Yes","No","Abstain"],"ballots":[{"choice":1,"paper":"mrY_Glaf26bzh62u5jNopy2ShK7DZWtYF7cCKDZNETY1_xjA6iafwyHH98UIpNvf5Gme_ewc_2tVaZ9WWHQFbZfHtd5K6cVXzK8Rr8O_zEzT_CCPNEWJoTMs6J58wE-U3C2NgXjh8vS2pcac56R3Uade0iRZyKbYg_y8Ey7wU60S1JNPXl2iRA9knmJctMlNkowpXxmmNKkY98hycL3Hdkb1-Sf4-n9yGVY2aCJJC3iMQO4XFfi5xeneXrHrvVFcv7Q2d8MMxQ5x1oRlRPutROXGKK_3NBKkWUe2Ffs-t-WbyjmlBr139kU5cLt9h8ejjoTZDgcqBtSXsQmNrWI7NQ","pk":"BBsp9P8HeLJM5VVDXLTD8Q_VoaM9OHXmg7p7r5msUG09qzC3g0riMRk2dgPCWo-yYXhoqA-phh8vl1eq1fKcw5k","prefix":"FiIYVjp-hHcpm_HBE4rk14pc1KUf0Rts82oB9BPB4oA","signature":"fLQzBW7HIkeixQJ-31OhnS8JulHxm2iCMY0gONOCILdrhXhEUlU0P3ylDEjJTpTBBrhSWWxJn8kg3j-t2Mxs-Q","stamp":"1zUwduMlNBdcoynnBA2ZZATlgrrrx98o7KVf9WfyLaTpeFIu_sXK7zB-PADzChRePmjshCnLYeH2v7diCflqBA"},{"choice":0,"paper":"WWLhaXN9LoHgKb8wGQuiM9TWc8l2HCVv2L2HTenZWgqRmxrzQfgZeoK2iXbcXRMESEgmjnvzfyfZIHU4SJvvvK2c0aF6OIIX-9cyMs-JphNfD782VtH6Wrf30RBXbEuIblc2BuVaWl494oEBlqPXnwNi2F2SthKWrPTi_4v8I_mRmysuTV3P56WKdh8LK11_krB0LY1GW4nOZsTuBg6vr2vaS_bPkoLB4R0iOF6aJg0NIklroqueVTba-d6TGoW34Cuz5KYtbMp-Czgc0HCU2KTycmqoUwY2Q9vZuOcI2PDUru33smTaQ7cgUe6618R0GJTSaBViMr0luOg7tD-q8Q","pk":"BLdh29CLwBbVzaGCjgFqDlIZ0Z9JwKMzAer4UCnXwSyL_FLkUwjClJWh9os7wVrL8BZ3OTGR-lXXEqd7GvamzWg","prefix":"2EkvOI0cQQ6mtkixEbCvWT0vxO_rkBzfNU3H9bNnWqg","signature":"RKDkFlZICdwflkW7piPZkqcEMyNcQOaf0lBeSMiFPZCQCC1-9PdoNdoVI2b_EAhSLb8-yMEJ2rmSJAbZyyJWdQ","stamp":"S-ypIsCFCdgwx8UxxQ0q_hBTM9LY8smtkjYwVHHXya6pFr_uaRKpu_lgxblwkCSLR25Qhux3TSbKYtWxWSBTBA"},{"choice":0,"paper":"qdaPK1fPOeOX9wUCoJMfP6694gr9pPSm3DOfwQUl1q2rlT42iVLsevuvNm_GwYpoYi_yAbBdjjWwh_v9FtU25tksMPw5aL8ZioVs7uYz5r3zsovJvmWWS3mSgt4v-SC17A5KXuh0WaTyox_jJUg6vWYkZsrkjkEhzWc4kulig38NavPiVMM-zRDSDBA6IX4vNuX5qZQgrGXOYOxkniDXCQz2jHdanf7WngaMSfU_TruTEISfw4nlv8gI9ecLyx13r17IOIlo_lBF73kFePIlKi98zYJN-P4Abm9H1TBVMELLHeV6kFImmbATE2LzeBlhsnqD1UahTO6s3F-0z1390g","pk":"BJT6-5qlQ6yzfZx5N7XylCYSxAVZ06i4iO_9aP3u5QyTNO1uMEXnJnycDKbKiPK7QYQUqKJ0wSuseyNGaH0iTrY","prefix":"QsQW68CSGGLec_L_LwpidaNQgSVUpnUBxI_N08YNAqs","signature":"5M-Oz9LpkQHoP_InMLNiuUKGyHm4ueJHY8fAaFrCR7QpgBUxzDgUSaGdl9DStHPkpDLNCREKBxM5Wxu4jHcDHA","stamp":"rWIzSFR4zsdCJsM5Sl2-5K0i8UogXUa16-WoYbxxLHLxCQ0GdL3uzG_dsLJNZgVYDoAooz2yf328wSnnLrgNDQ"},{"choice":null,"paper":"D3t5HPl0lpiu-CsDaIzO5k0NEiUWmFM03aRRGg5yNS33bA92Z0_-fLOdmmk3L3lg4QhpUe7PBkO25ZSau1M90PoSeTGYdjD254yQ_4NvVMrXdPbGdv2oCbdRG73WWJK-S2AYtvEUJ8pLGk_hlKRcap1VISdodlo_srQSsZtmEy00dRLdZqrc82wJ8pGZGA_a7ELiQtaL1JgJICnhkgKBA6jkfH-VCAf9Na3bFV6N_KcZLPb8E-lMgGxepiu_Ah0mF_nudcNjDEIIE3p7QL131OaBuLOw3gT_jAgV7fr2C4e0rh-M8Lvem5UK-A9vXGz7ksnK752J4EZZfXj97KcU3w","pk":"BDl1HGYKKfdY8PP5K65BKBI7J981ymEiB1gGN2ZMHwEDTC1PP7WnDDJDgVz2qkhL-_G2edaBcqA6ixsRvGHnDMQ","prefix":"wfy_-gQAiAF5JdYSTu9w_MsTN_C7znPkIYCTsI3YR8U","signature":"F8tM74QWjLsmZaU3YlU_sLe-dAYgpXf681AOANfVZW6Vv_gEf8muL1nuLjq27hEe7wcoNhTXgypkVd3zeOOX4g","stamp":"Tl3hJGCtOFvNhNXIlmA_udERsX1zj2i1_U7bNY34nQ-EGWCgpKwsjRW57k34AQ7X4bV3p20kGB1SLmhT8rUrAQ"},{"choice":0,"paper":"Ajiof2XW3o3PucShUkR28crwgnU79AJ2kNwcIpz9hU2BVR34bph_E4ZDC9HvxWyBTK5GWJOWBRboalFAgkCBzrAnguckA05SA6fbpLcOibSsTOYO7ccZce19CdCDiieCPVNWhxvi05gW7ig0J1RfuaKqZ22nrCObQVs9BTKhczhokpR4xIGcPaCBudigGATmAbUX4S5LQ_43QkZ-_c_ELm6dQg8tkPEwEoBaV9UJBQEU9rt2ltRk3zz-fx54IxC6t4zu92lO483Z1uJkYPLYJGEym-1McpO-JlZ0CT1ugv3wQvD8-kBEYRi_wofnHf5oQCEIJrCbzkLln1a6MjHKqw","pk":"BLpujN6xZIZkZVibid0d6MGKJrK7FrNi5ROCE779XrthLyJYOzGiLceP80LSJyvRymidFCgKUo3JefwW1nKXnpE","prefix":"pCvv388_wBEONdx0WlKdKigdqF451t2iQ6P8mqS72yk","signature":"hupZgUpZpSBx_CbT0HckeNKBvANuVD0d7OYNNcUDa6wfTdWmBqSci4RAL4kwJC7WZS2B7soV3Iu_kinDaFhzMw","stamp":"NLfisHS1sX7qaknjJWeXNoXJNQQxt6M-3uyLqUG0RkGoAsZlXGlV4lBW58ywo-naCeBrFiWdYXmVCacMJRqTDA"},{"choice":1,"paper":"kK2P7QT0fmr18o5IlCqfXWqC_3W95cgNgATLgXWb8k21hJUKCl1pSPQS2ccuhh1_pWe7OuKjMH8od8WKhoLXALhVliKaR2_VYR9DVLn6HC8i7cP96jdNNx4qLHQJhPh1_xuPGDJKPxYdryN2VgNE6gT6GLy_OCfjhwhMxwP9b0uFWghRxukTdbFGSudj0J99QiCNJhNs3lbZrpl1LUztkCn0eM2APe7SeOqVvYSB4MgS6wEsEaIUttrtuuAroyJYJxxMi2Y3zegZzDD3JEBOG7_FZdmgkWmlVVptOdu14AUpzYhib9NhArHSSvjTW-Ky4Pz_YA7TzX0kEuzjneHtkg","pk":"BI10vo97zvOvbMAhKh-W4TPRxTYjlN9oWQ037gBBBrmPNWqV0Y5Dwk04SIgYSUBfKCSBRN2GtcxzCO1zkH9xZbc","prefix":"6-XWtFZU5qR2nUn7fucWw4_32NH73xn_D8FfWKtizUE","signature":"TjcfHyDSCcniIzqRUPTE0QNvn0AeKyTWf8s4Lcqa_rX1aSIvSfEvDdv1J4hFNUuknpmud_5yACYXpSEgAGqyUA","stamp":"l15RBUYiDIQncMtcNR8O8yPWbWa7gSCWoMbXb5ivBc1rmxjcWRow6zFgCI3sjbD_orv2myiZK8sv3nK7m6QODQ"}],"blank":1,"electors":6,"format":"plenum-ballots-1","key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAtHtYKbKiax8m4qZH2wvVuWFYo0-FU5pdwNG6MiOvUPL1YeREjzqCbfv-msqfkWA068poBRksiIpiHjQ9jLXiaMsct6Ta5P_LKGmdBklPKtA1Lih0wcmJ_oPkl7z36fRbhIftLhgB46dyq8ho4KSnJXMaREurWOBckkYvfnhxItUAD1hrE5bNZt9We83YnH2H-qErm9OCE9eu5_mR-2DKlCkusJzNQ639RYmacc1SWBTYkDwvw-6JYuUNrLRzN2iRyTrnMYIhwe3aYYjsOYMco-YLcKVyivDv6mEqylDVAssuo3UCZhEaSydPrALAMbe6iDtYRC3wL1u2xCFwk5kMWQIDAQAB","meeting":13,"papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"poll":4,"question":"Discharge the board?","stampKey":"MCowBQYDK2VwAyEAPicHM08w7NocxaAhtBbbZHyhelEHsmXKTVDnxuM2D7Q","tally":[3,2,0]},"by":{"id":106,"name":"Member 106"},"closes":"2026-12-27T11:28:37+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"secret","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":1,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-27T11:23:39+01:00","ending":"voted","id":4,"item":null,"opened":"2026-12-27T11:23:36+01:00","present":6,"question":"Discharge the board?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":6,"votes":null}],"previous":null,"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"5534659a97d0496ace62149cc3117cf450af89a38a51eb2531f63470372af312","isChanged":false,"line":70028},{"hash":"bf2431b5051c7453d696a72b7925befe461e26249f77c0cd50fed2a3d249d997","isChanged":false,"line":70029},{"hash":"856cf0b252c684da3ad111cf2a464bb38161e7b20aada3f0df832854f661f6c4","isChanged":false,"line":70032},{"hash":"28c7f26e04b8fd0378f70491d8d2188241097563d35dfb37b3d6551460bd5931","isChanged":false,"line":70051},{"hash":"fddfec05cef16c3be5132df562352b29ba19db859de9049933fdd0ca35bdc6d5","isChanged":false,"line":70068}],"version":1}', 0),
	(14, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 112, '2026-12-27 10:23:40.311794+00', '2026-12-27 10:23:40.363238+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0);


--
-- Data for Name: association; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: attachment; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: attendance; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.attendance VALUES
	(11, 101, '2026-12-27 10:23:34.077331+00', NULL, '2026-12-27 10:23:34.199332+00'),
	(11, 102, '2026-12-27 10:23:34.177134+00', NULL, '2026-12-27 10:23:34.199332+00'),
	(12, 103, '2026-12-27 10:23:34.436365+00', NULL, '2026-12-27 10:23:34.496686+00'),
	(12, 104, '2026-12-27 10:23:34.489154+00', NULL, '2026-12-27 10:23:34.496686+00'),
	(12, 105, '2026-12-27 10:23:34.52106+00', '2026-12-27 10:23:34.532314+00', '2026-12-27 10:23:34.52106+00'),
	(13, 106, '2026-12-27 10:23:34.91818+00', NULL, '2026-12-27 10:23:35.058734+00'),
	(13, 107, '2026-12-27 10:23:34.945268+00', NULL, '2026-12-27 10:23:35.058734+00'),
	(13, 108, '2026-12-27 10:23:34.957129+00', NULL, '2026-12-27 10:23:35.058734+00'),
	(13, 109, '2026-12-27 10:23:34.97919+00', NULL, '2026-12-27 10:23:35.058734+00'),
	(13, 110, '2026-12-27 10:23:35.001891+00', NULL, '2026-12-27 10:23:35.058734+00'),
	(14, 112, '2026-12-27 10:23:40.213839+00', NULL, '2026-12-27 10:23:40.358628+00'),
	(14, 113, '2026-12-27 10:23:40.250528+00', NULL, '2026-12-27 10:23:40.358628+00'),
	(14, 114, '2026-12-27 10:23:40.261996+00', NULL, '2026-12-27 10:23:40.358628+00'),
	(14, 115, '2026-12-27 10:23:40.283511+00', NULL, '2026-12-27 10:23:40.358628+00'),
	(14, 116, '2026-12-27 10:23:40.305314+00', NULL, '2026-12-27 10:23:40.358628+00');


--
-- Data for Name: ballot; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot VALUES
	(4, '\x006b0ca261f6e27dbc222b4be38a3ecbce72c486180d87c73f32c182cd9048c1', '\x7b22706b223a224242737039503848654c4a4d35565644584c544438515f566f614d394f48586d6737703772356d7355473039717a4333673072694d526b3264675043576f2d795958686f71412d70686838766c31657131664b6377356b222c22707265666978223a2246694959566a702d684863706d5f48424534726b31347063314b55663052747338326f4239425042346f41222c227061706572223a226d72595f476c61663236627a68363275356a4e6f70793253684b37445a577459463763434b445a4e455459315f786a41366961667779484839385549704e766635476d655f6577635f327456615a395757485146625a66487464354b366356587a4b385272384f5f7a457a545f4343504e45574a6f544d73364a353877452d553343324e67586a68387653327063616335365233556164653069525a794b6259675f79384579377755363053314a4e50586c32695241396b6e6d4a63744d6c4e6b6f777058786d6d4e4b6b5939386879634c3348646b62312d5366342d6e39794756593261434a4a4333694d514f34584666693578656e6558724872765646637637513264384d4d78513578316f526c52507574524f58474b4b5f334e424b6b575565324666732d742d5762796a6d6c42723133396b5535634c74396838656a6a6f545a446763714274535873516d4e725749374e51222c2263686f696365223a312c227369676e6174757265223a22664c517a42573748496b656978514a2d33314f686e53384a756c48786d3269434d5930674f4e4f43494c647268586845556c55305033796c44456a4a54705442427268535757784a6e386b67336a2d74324d78732d51227d', '\xd7353076e32534175ca329e7040d996404e582baebc7df28eca55ff567f22da4e978522efec5caef307e3c00f30a145e3e68ec8429cb61e1f6bfb76209f96a04'),
	(4, '\x456e61af57fb29d6feba7799f13f21bbcdef67eb6860018b56c5e9fe7abd749e', '\x7b22706b223a22424c64683239434c774262567a6147436a674671446c495a305a394a774b4d7a4165723455436e587753794c5f464c6b55776a436c4a5768396f73377756724c38425a334f5447522d6c5858457164374776616d7a5767222c22707265666978223a2232456b764f4930635151366d746b69784562437657543076784f5f726b427a664e55334839624e6e577167222c227061706572223a2257574c6861584e394c6f48674b623877475175694d39545763386c3248435676324c324854656e5a576771526d78727a5166675a656f4b326958626358524d455345676d6a6e767a6679665a49485534534a7676764b3263306146364f4949582d3963794d732d4a70684e664437383256744836577266333052425862457549626c633242755661576c3439346f45426c7150586e774e693246325374684b57725054695f347638495f6d526d797375545633503536574b6468384c4b31315f6b7242304c59314757346e4f5a7354754267367672327661535f62506b6f4c42345230694f4636614a67304e496b6c726f717565565462612d643654476f57333443757a354b5974624d702d437a676330484355324b5479636d716f557759325139765a754f63493250445572753333736d5461513763675565363631385230474a5453614256694d72306c754f673774442d713851222c2263686f696365223a302c227369676e6174757265223a22524b446b466c5a49436477666c6b57377069505a6b7163454d794e63514f6166306c4265534d6946505a43514343312d3950646f4e646f564932625f454168534c62382d794d454a32726d534a41625a79794a576451227d', '\x4beca922c08509d830c7c531c50d2afe105333d2d8f2c9ad9236305471d7c9aea916bfee6912a9bbf960c5b97090248b476e5086ec774d26ca62d5b159205304'),
	(4, '\x513b6e91115f7949371adc48448d85d716b753d1068ba57719eb94d3299f824b', '\x7b22706b223a22424a54362d35716c5136797a665a78354e3758796c4359537841565a30366934694f5f3961503375355179544e4f31754d45586e4a6e7963444b624b69504b3751595155714b4a307753757365794e4761483069547259222c22707265666978223a22517351573638435347474c65635f4c5f4c77706964614e5167535655706e554278495f4e3038594e417173222c227061706572223a22716461504b3166504f654f58397755436f4a4d6650363639346772397050536d33444f667751556c317132726c54343269564c73657675764e6d5f477759706f59695f79416242646a6a5777685f76394674553235746b734d507735614c385a696f56733775597a3572337a736f764a766d575753336d53677434762d5343313741354b58756830576154796f785f6a4a5567367657596b5a73726b6a6b45687a5763346b756c696733384e61765069564d4d2d7a52445344424136495834764e755835715a51677247584f594f786b6e69445843517a326a4864616e6637576e67614d5366555f547275544549536677346e6c763867493965634c79783133723137494f496c6f5f6c424637336b466550496c4b6939387a594a4e2d503441626d3948315442564d454c4c486556366b46496d6d62415445324c7a65426c68736e714431556168544f367333462d307a3133393067222c2263686f696365223a302c227369676e6174757265223a22354d2d4f7a394c706b51486f505f496e4d4c4e6975554b4779486d3475654a48593866416146724352375170674255787a446755536147646c3944537448506b70444c4e4352454b42784d35577875346a4863444841227d', '\xad6233485478cec74226c3394a5dbee4ad22f14a205d46b5ebe5a861bc712c72f1090d0674bdeecc6fddb0b24d6605580e8028a33db27f7dbcc129e72eb80d0d'),
	(4, '\x5bccca2fbad26f9902ba44e45a7a613b22d2b07186f5d972b41c97e5faf90938', '\x7b22706b223a2242446c314847594b4b666459385050354b3635424b4249374a393831796d4569423167474e325a4d48774544544331505037576e44444a4467567a32716b684c2d5f47326564614263714136697873527647486e444d51222c22707265666978223a227766795f2d675141694146354a645953547539775f4d73544e5f43377a6e506b4959435473493359523855222c227061706572223a224433743548506c306c7069752d43734461497a4f356b304e456955576d464d3033615252476735794e533333624139325a305f2d664c4f646d6d6b334c336c673451687055653750426b4f32355a536175314d3930506f5365544759646a4432353479515f344e76564d7258645062476476326f4362645247373357574a4b2d53324159747645554a38704c476b5f686c4b5263617031564953646f646c6f5f73725153735a746d4579303064524c645a7172633832774a3870475a47415f6137454c695174614c314a674a49436e686b674b4241366a6b66482d56434166394e6133624656364e5f4b635a4c506238452d6c4d674778657069755f4168306d465f6e7564634e6a4445494945337037514c3133314f6142754c4f773367545f6a416756376672324334653072682d4d384c76656d35554b2d41397658477a376b736e4b3735324a34455a5a66586a39374b63553377222c2263686f696365223a6e756c6c2c227369676e6174757265223a224638744d373451576a4c736d5a615533596c555f734c652d64415967705866363831414f414e66565a573656765f674566386d754c316e754c6a7132376845653777636f4e6854586779706b5664337a654f4f583467227d', '\x4e5de12460ad385bcd84d5c896603fb9d111b17d738f68b5fd4edb358df89d0f841960a0a4ac2c8d15b9ee4df8010ed7e1b577a76d24181d522e6853f2b52b01'),
	(4, '\x9a91324a47522b785b14d45560bbed520aa9e03ceb012782d54c87f1e7f3d4da', '\x7b22706b223a22424c70756a4e36785a495a6b5a56696269643064364d474b4a724b3746724e6935524f4345373739587274684c794a594f7a47694c63655038304c534a797652796d69644643674b556f334a65667757316e4b586e7045222c22707265666978223a22704376763338385f7742454f4e647830576c4b644b6967647146343531743269513650386d71533732796b222c227061706572223a22416a696f66325857336f335075635368556b523238637277676e553739414a326b4e776349707a3968553242565233346270685f45345a444339487678577942544b3547574a4f574252626f616c4641676b43427a72416e6775636b4130355341366662704c634f69625373544f594f3763635a63653139436443446969654350564e576878766930356757376967304a31526675614b715a32326e72434f625156733942544b68637a686f6b7052347849476350614342756469674741546d416255583453354c515f3433516b5a2d5f635f454c6d3664516738746b504577456f42615639554a42514555397274326c74526b337a7a2d667835344978433674347a7539326c4f3438335a31754a6b59504c594a4745796d2d314d63704f2d4a6c5a304354317567763377517644382d6b42455952695f776f666e4866356f514345494a7243627a6b4c6c6e3161364d6a484b7177222c2263686f696365223a302c227369676e6174757265223a226875705a6755705a705342785f4362543048636b654e4b4276414e7556443064374f594e4e635544613677665464576d42715363693452414c346b774a4337575a53324237736f563349755f6b696e446146687a4d77227d', '\x34b7e2b074b5b17eea6a49e32567973685c9350431b7a33edeec8ba941b44641a802c6655c6955e25056e7ccb0a3e9da09e06b16259d61799509a70c251a930c'),
	(4, '\xf3b30ea039931dbced98657d9e147cf8149adc8700f4649cb3e9f995b10cda51', '\x7b22706b223a2242493130766f39377a764f76624d41684b682d57345450527854596a6c4e396f575130333767424242726d504e57715630593544776b303453496759535542664b435342524e32477463787a434f317a6b4839785a6263222c22707265666978223a22362d585774465a55357152326e556e376675635777345f33324e483733786e5f44384666574b74697a5545222c227061706572223a226b4b325037515430666d7231386f35496c437166585771435f3357393563674e6741544c67585762386b3231684a554b436c317053505153326363756868315f705765374f754b6a4d48386f6438574b686f4c58414c68566c694b6152325f5659523944564c6e364843386937635039366a644e4e7834714c48514a685068315f78755047444a4b5078596472794e3256674e4536675436474c795f4f43666a6877684d78775039623075465767685278756b54646246475375646a304a39395169434e4a684e73336c625a72706c314c557a746b436e30654d324150653753654f715676595342344d6753367745734561495574747274757541726f794a594a78784d693259337a65675a7a4444334a45424f47375f465a646d676b576d6c565670744f647531344155707a59686962394e684172485353766a54572d4b7934507a5f594137547a58306b45757a6a6e6548746b67222c2263686f696365223a312c227369676e6174757265223a22546a63664879445343636e69497a71525550544530514e766e3041654b795457663873344c6371615f7258316153497653664576446476314a3468464e55756b6e706d75645f35794143595870534567414771795541227d', '\x975e510546220c842770cb5c351f0ef323d66d66bb812096a0c6d76f98af05cd6b9b18dc591a30eb3160088dec8db0ffa2bbf69b28992bcb2fde72bb9ba40e0d');


--
-- Data for Name: ballot_key; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot_key VALUES
	(4, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100b47b5829b2a26b1f26e2a647db0bd5b96158a34f85539a5dc0d1ba3223af50f2f561e4448f3a826dfbfe9aca9f916034ebca6805192c888a621e343d8cb5e268cb1cb7a4dae4ffcb28699d06494f2ad0352e2874c1c989fe83e497bcf7e9f45b8487ed2e1801e3a772abc868e0a4a725731a444bab58e05c92462f7e787122d5000f586b1396cd66df567bcdd89c7d87faa12b9bd38213d7aee7f991fb60ca94292eb09ccd43adfd45899a71cd525814d8903c2fc3ee8962e50dacb473376891c93ae7318221c1edda6188ec39831ca3e60b70a5728af0efea612aca50d502cb2ea3750266111a4b274fac02c031b7ba883b58442df02f5bb6c4217093990c590203010001', NULL, '\x302a300506032b65700321003e2707334f30ecda1cc5a021b416db647ca17a5107b265ca4d50e7c6e3360fb4', NULL),
	(5, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100a71b08771cce17b39fc5647c9c2f1d60c060bb97eca82686df2b840941df154bd0ea258938cc25dd72938f2cc42138bc04863cfae30cc87d85cbe07f54a7d39532447910a5cdfa0a18effca3859060075abfdaf90f6adb476a324076961317e4e17d6073cec6593937d0dc569fd4803b379071cc00213a66cab47a649f9bc7b907cf5a68e3b0e57c75e4834692e7083dde9458f3a78e9bed1ef46fdd605070399a014720b70a560a38ed615f48c07b26ad91a07a1ddc9a9ecae5e3546c3cb80f305186a17c18260dc24e8960e23998f95b9f0794c4c21a096860cf76056b778a1532e970d18eccd4ee65f03a6526c5b010eb3702a17e673fa57120d7bdd6ab750203010001', '\x308204bd020100300d06092a864886f70d0101010500048204a7308204a30201000282010100a71b08771cce17b39fc5647c9c2f1d60c060bb97eca82686df2b840941df154bd0ea258938cc25dd72938f2cc42138bc04863cfae30cc87d85cbe07f54a7d39532447910a5cdfa0a18effca3859060075abfdaf90f6adb476a324076961317e4e17d6073cec6593937d0dc569fd4803b379071cc00213a66cab47a649f9bc7b907cf5a68e3b0e57c75e4834692e7083dde9458f3a78e9bed1ef46fdd605070399a014720b70a560a38ed615f48c07b26ad91a07a1ddc9a9ecae5e3546c3cb80f305186a17c18260dc24e8960e23998f95b9f0794c4c21a096860cf76056b778a1532e970d18eccd4ee65f03a6526c5b010eb3702a17e673fa57120d7bdd6ab7502030100010282010026c7c808e693309e73cd7a42cdf7442cdc3086d09cf03012bc4f8bc29f3a1fa5daebbffecec2d7e5c2cd9a5c53fef6bcf19adaa389d641601a1124be401dfba524078e860dc895c6ca9f454508bde6ff45f100e72c8c0aac11e9ec1a693d309e223377d32071592b05784fee3d84f2266c00765c56ca5f549425dac2a7e4ddee4352a19ae356bd30134c4374804b5bd60e7d172161ecb84f6e01928bccb8a2a906161b50a5791010b430154786e8fadf3b43d36b12b8a48c2fbaf33470ac30eb98aa2d62eaeeb9965019f4d0184973c34d9642933675180442533b5dc1766133e23dc09be55a627e2e295f2b6b44484e1367eef3e150d8a7fe7cd7e71c6e168902818100e1c104f0ead7c43296477aa8c2e67551dd1654c53cca7fafc4e8dfea67045db41749fcef273258675512ca64f7aec5a20a2f19a39bf911428e8257bcc95b0cc2f28f3938b8073b4c4be3001920aa5310a08a67d82dca209c18ff1a8886303b6453453f074955302516f7abd2dd209e2b7a00f228ce7c3b4fdb36da45a3c2739902818100bd7e792069e5b0bb9a37e63cb48e58b3b07a5fdb44485101493f36d5c0dfa6e333760140af4724beaded9c3d77e9ac86be7ddab78d1dc1f5d6bb035d918242a74bc56830fbe2f51089161627594f8bfbf8dd746ed6ae35893a77ddec03b44b9b79efabd2d8741f48c1a30566ee40cfec4ff3aaef5f788454f6bf16dda33e203d02818100d7491d0f2ac5ace299117d55a6d7e395b802edc05262c235bad06188c5c9121b060296e4f23a3eb7fc17394fe42b95691bd122e03583e603d4a7544842b5438c3d887c072ce828926fe40059f61eb7ac298d13cec28bf961232d53fe520978fa09b7058e4b4ea3e51aec01bdcb06aa0fc7ff52efbb4a19bde3cd8185dbcf3a31028180696094c166c279b6c9fb3e09122b7abe6a6c9333df540be018389428e87a37576fbdb6d29ee68453996b62907847b54eb54e4dbbf738ce2d053db8906723b6274ca6b9db4ba819ba1951f3fdebd7a5b3f8e0462881301dcb737d472741a418cb9c52a10dbe9b4cee6be8594fb53ccba3d18e62c77d230b0c28af796ac5a5fdcd02818047eaebef7178fad088d45abe3482f94e3d6fb70099d429e99e006f3c6cecfd622288c1da050183941290c035e04f7ea09004747bddfcb0b457f76c52963c0f02e4038ce36c5b72193c9a6746c43c3ac25dca03c354d465f7ec00e99803aa9278b94e8afd533ff367611ede1817287c3b0ef006ae54c730ea0f69d269d1b23eb3', '\x302a300506032b65700321005d90d14383393bb819d9b7d95229e19480d9333c26e77998709333c4a9c8af9d', '\x302e020100300506032b65700422042053453be073bc8e3908159ff161830fffd8c84257eeaec1a9e6abae0aaea4ddbe');


--
-- Data for Name: ban; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ban VALUES
	(12, 105, 103, '2026-12-27 10:23:34.532314+00');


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
-- Data for Name: chat_command; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: check_in; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: cluster; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.cluster VALUES
	('5df60947-6902-4349-aa45-99cbf98986a4', '\x1877b4c8fd7745649262469138f4f7672395dc9510784f9e967de83afab6fb0f');


--
-- Data for Name: code_tries; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(11, 101, 'ask-1', '2026-12-27 10:23:34.199332+00'),
	(11, 101, 'ask-2', '2026-12-27 10:23:34.23569+00'),
	(11, 101, 'ask-3', '2026-12-27 10:23:34.289678+00'),
	(12, 103, 'ask-4', '2026-12-27 10:23:34.496686+00'),
	(12, 103, 'ask-5', '2026-12-27 10:23:34.532314+00'),
	(12, 103, 'ask-6', '2026-12-27 10:23:34.55951+00'),
	(12, 103, 'ask-7', '2026-12-27 10:23:34.57508+00'),
	(13, 106, 'ask-9', '2026-12-27 10:23:35.011301+00'),
	(13, 106, 'ask-10', '2026-12-27 10:23:35.045289+00'),
	(13, 106, 'ask-11', '2026-12-27 10:23:35.058734+00'),
	(13, 106, 'ask-12', '2026-12-27 10:23:35.11381+00'),
	(13, 106, 'ask-13', '2026-12-27 10:23:35.184203+00'),
	(13, 107, 'ask-14', '2026-12-27 10:23:35.216122+00'),
	(13, 106, 'ask-15', '2026-12-27 10:23:35.231721+00'),
	(13, 106, 'ask-16', '2026-12-27 10:23:35.2623+00'),
	(13, 106, 'ask-17', '2026-12-27 10:23:35.283355+00'),
	(13, 106, 'ask-18', '2026-12-27 10:23:35.310814+00'),
	(13, 107, 'ask-19', '2026-12-27 10:23:35.340595+00'),
	(13, 108, 'ask-20', '2026-12-27 10:23:35.355552+00'),
	(13, 109, 'ask-21', '2026-12-27 10:23:35.370539+00'),
	(13, 110, 'ask-22', '2026-12-27 10:23:35.385878+00'),
	(13, 106, 'ask-23', '2026-12-27 10:23:35.406173+00'),
	(13, 106, 'ask-24', '2026-12-27 10:23:36.54763+00'),
	(13, 106, 'ask-31', '2026-12-27 10:23:37.616944+00'),
	(13, 106, 'ask-32', '2026-12-27 10:23:39.859885+00'),
	(14, 112, 'ask-33', '2026-12-27 10:23:40.311794+00'),
	(14, 112, 'ask-34', '2026-12-27 10:23:40.342985+00'),
	(14, 112, 'ask-35', '2026-12-27 10:23:40.358628+00'),
	(14, 112, 'ask-36', '2026-12-27 10:23:40.396972+00'),
	(14, 112, 'ask-37', '2026-12-27 10:23:40.774941+00'),
	(14, 112, 'ask-44', '2026-12-27 10:23:42.222623+00');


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
	(1, 'plan', 13, '2026-12-27 10:23:44.286705+00', NULL);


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
	(13, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-27 10:23:35.045289+00', '[]', NULL, NULL, NULL),
	(14, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-27 10:23:40.342985+00', '[]', NULL, NULL, NULL);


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
	(13, 70055, 'papersKey', '{"number":2,"key":"f35e-13a5-f630-eec4-fb02-adea-e2ac-00cc"}'),
	(13, 70056, 'stampsKey', '{"number":2,"key":"c3f8-a114-b869-878b-d8c3-372f-c518-adaf"}'),
	(13, 70057, 'votesHeld', '{"people":[{"name":"Member 107","votes":1}]}'),
	(13, 70058, 'digest', '{"digest":"28c7-f26e-04b8-fd03-78f7-0491-d8d2-1882"}'),
	(13, 70059, 'urnOpened', '{"number":2,"papers":6}'),
	(13, 70060, 'pollEnded', '{}'),
	(13, 70061, 'tally', '{"answer":"Yes","votes":3}'),
	(13, 70062, 'tally', '{"answer":"No","votes":2}'),
	(13, 70063, 'tally', '{"answer":"Abstain","votes":0}'),
	(13, 70064, 'blanks', '{"number":2,"papers":1}'),
	(13, 70065, 'turnout', '{"number":2,"silent":0,"electors":6}'),
	(13, 70066, 'carried', '{"yes":3,"of":5,"percent":60,"needed":3,"base":"decided","abstain":0}'),
	(13, 70067, 'listRoot', '{"number":2,"root":"ad68-ad1a-8041-61bb-8e2c-b2f3-e487-9b61-4cf0-e1b4-e3d6-d69f-e0d6-e152-418e-e256","ballots":6,"papers":6}'),
	(13, 70068, 'voteFingerprint', '{"digest":"7971-2d8d-6c7c-ae0f-7743-ed51-e3a5-61b7"}'),
	(13, 70069, 'digest', '{"digest":"fddf-ec05-cef1-6c3b-e513-2df5-6235-2b29"}'),
	(13, 70070, 'minutesFingerprint', '{"digest":"41b3-a932-5f9d-ed34-238a-69fa-5339-277a"}'),
	(13, 70071, 'finished', '{}'),
	(13, 70072, 'digest', '{"digest":"0129-ec00-db63-70f2-d1aa-e60e-6258-421e"}'),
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
	(14, 70088, 'papersKey', '{"number":1,"key":"1066-9eeb-a48c-aa10-78f5-e282-3db1-29fb"}'),
	(14, 70089, 'stampsKey', '{"number":1,"key":"01e2-ef9a-8a8a-f5d9-1d68-1096-9ce4-a402"}'),
	(14, 70090, 'votesHeld', '{"people":[{"name":"Member 113","votes":1}]}'),
	(14, 70091, 'urnOpened', '{"number":1,"papers":6}');


--
-- Data for Name: link_log; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: link_log_said; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: mail_server; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: mandate; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.mandate OVERRIDING SYSTEM VALUE VALUES
	(1, 13, 111, 107, 'chair', 'By letter', 106, '2026-12-27 10:23:35.11381+00', NULL, NULL, false),
	(2, 14, 117, 113, 'chair', 'By letter', 112, '2026-12-27 10:23:40.396972+00', NULL, NULL, false);


--
-- Data for Name: member; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: migration; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.migration VALUES
	(1, '2026-12-27 10:23:33.511497+00'),
	(2, '2026-12-27 10:23:33.511497+00'),
	(3, '2026-12-27 10:23:33.511497+00'),
	(4, '2026-12-27 10:23:33.511497+00'),
	(5, '2026-12-27 10:23:33.511497+00'),
	(6, '2026-12-27 10:23:33.511497+00'),
	(7, '2026-12-27 10:23:33.511497+00'),
	(8, '2026-12-27 10:23:33.511497+00'),
	(9, '2026-12-27 10:23:33.511497+00'),
	(10, '2026-12-27 10:23:33.511497+00'),
	(11, '2026-12-27 10:23:33.511497+00'),
	(12, '2026-12-27 10:23:33.511497+00'),
	(13, '2026-12-27 10:23:33.511497+00'),
	(14, '2026-12-27 10:23:33.511497+00'),
	(15, '2026-12-27 10:23:33.511497+00'),
	(16, '2026-12-27 10:23:33.511497+00'),
	(17, '2026-12-27 10:23:33.511497+00'),
	(18, '2026-12-27 10:23:33.511497+00'),
	(19, '2026-12-27 10:23:33.511497+00'),
	(20, '2026-12-27 10:23:33.511497+00'),
	(21, '2026-12-27 10:23:33.511497+00'),
	(22, '2026-12-27 10:23:33.511497+00'),
	(23, '2026-12-27 10:23:33.511497+00'),
	(24, '2026-12-27 10:23:33.511497+00'),
	(25, '2026-12-27 10:23:33.511497+00'),
	(26, '2026-12-27 10:23:33.511497+00'),
	(27, '2026-12-27 10:23:33.511497+00'),
	(28, '2026-12-27 10:23:33.511497+00'),
	(29, '2026-12-27 10:23:33.511497+00'),
	(30, '2026-12-27 10:23:33.511497+00'),
	(31, '2026-12-27 10:23:33.511497+00'),
	(32, '2026-12-27 10:23:33.511497+00'),
	(33, '2026-12-27 10:23:33.511497+00'),
	(34, '2026-12-27 10:23:33.511497+00'),
	(35, '2026-12-27 10:23:33.511497+00'),
	(36, '2026-12-27 10:23:33.511497+00'),
	(37, '2026-12-27 10:23:33.511497+00'),
	(38, '2026-12-27 10:23:33.511497+00'),
	(39, '2026-12-27 10:23:33.511497+00'),
	(40, '2026-12-27 10:23:33.511497+00'),
	(41, '2026-12-27 10:23:33.511497+00'),
	(42, '2026-12-27 10:23:33.511497+00'),
	(43, '2026-12-27 10:23:33.511497+00'),
	(44, '2026-12-27 10:23:33.511497+00'),
	(45, '2026-12-27 10:23:33.511497+00'),
	(46, '2026-12-27 10:23:33.511497+00'),
	(47, '2026-12-27 10:23:33.511497+00'),
	(48, '2026-12-27 10:23:33.511497+00'),
	(49, '2026-12-27 10:23:33.511497+00'),
	(50, '2026-12-27 10:23:33.511497+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(13, 1, 70071, '{"attendance":[{"id":106,"isEntitled":true,"name":"Member 106","stays":[{"came":"2026-12-27T11:23:35+01:00","via":null,"went":null}]},{"id":107,"isEntitled":true,"name":"Member 107","stays":[{"came":"2026-12-27T11:23:35+01:00","via":null,"went":null}]},{"id":108,"isEntitled":true,"name":"Member 108","stays":[{"came":"2026-12-27T11:23:35+01:00","via":null,"went":null}]},{"id":109,"isEntitled":true,"name":"Member 109","stays":[{"came":"2026-12-27T11:23:35+01:00","via":null,"went":null}]},{"id":110,"isEntitled":true,"name":"Member 110","stays":[{"came":"2026-12-27T11:23:35+01:00","via":null,"went":null}]}],"chairs":["Member 106"],"entitled":6,"finished":"2026-12-27T11:23:39+01:00","format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"other","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"planned","text":"Of last year","title":"Accounts"}],"key":"MCowBQYDK2VwAyEAFDhPW_1dmSVmr8Zypd5DdwKO1M1Qrx54bO0p2I28op4","mandates":[{"ended":null,"given":"2026-12-27T11:23:35+01:00","holder":"Member 107","note":"By letter","principal":"Member 111","source":"chair"}],"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-27T11:23:34+01:00","timezone":"Europe/Paris"},"officers":[{"name":"Member 107","role":"secretary"}],"offices":[{"from":"2026-12-27T11:23:35+01:00","name":"Member 107","role":"secretary","to":null}],"opened":"2026-12-27T11:23:35+01:00","opening":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":106,"name":"Member 106"},"closes":"2026-12-27T11:28:35+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":1,"of":5,"tally":[4,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-27T11:23:35+01:00","ending":"ended","id":3,"item":null,"opened":"2026-12-27T11:23:35+01:00","present":6,"question":"Accept the accounts?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[4,1,0],"voters":5,"votes":[{"answer":0,"by":null,"id":106,"name":"Member 106"},{"answer":0,"by":null,"id":107,"name":"Member 107"},{"answer":0,"by":null,"id":108,"name":"Member 108"},{"answer":0,"by":null,"id":109,"name":"Member 109"},{"answer":1,"by":null,"id":110,"name":"Member 110"}]},{"answers":["Yes","No","Abstain"],"ballots":{"answers":["Yes","No","Abstain"],"ballots":[{"choice":1,"paper":"mrY_Glaf26bzh62u5jNopy2ShK7DZWtYF7cCKDZNETY1_xjA6iafwyHH98UIpNvf5Gme_ewc_2tVaZ9WWHQFbZfHtd5K6cVXzK8Rr8O_zEzT_CCPNEWJoTMs6J58wE-U3C2NgXjh8vS2pcac56R3Uade0iRZyKbYg_y8Ey7wU60S1JNPXl2iRA9knmJctMlNkowpXxmmNKkY98hycL3Hdkb1-Sf4-n9yGVY2aCJJC3iMQO4XFfi5xeneXrHrvVFcv7Q2d8MMxQ5x1oRlRPutROXGKK_3NBKkWUe2Ffs-t-WbyjmlBr139kU5cLt9h8ejjoTZDgcqBtSXsQmNrWI7NQ","pk":"BBsp9P8HeLJM5VVDXLTD8Q_VoaM9OHXmg7p7r5msUG09qzC3g0riMRk2dgPCWo-yYXhoqA-phh8vl1eq1fKcw5k","prefix":"FiIYVjp-hHcpm_HBE4rk14pc1KUf0Rts82oB9BPB4oA","signature":"fLQzBW7HIkeixQJ-31OhnS8JulHxm2iCMY0gONOCILdrhXhEUlU0P3ylDEjJTpTBBrhSWWxJn8kg3j-t2Mxs-Q","stamp":"1zUwduMlNBdcoynnBA2ZZATlgrrrx98o7KVf9WfyLaTpeFIu_sXK7zB-PADzChRePmjshCnLYeH2v7diCflqBA"},{"choice":0,"paper":"WWLhaXN9LoHgKb8wGQuiM9TWc8l2HCVv2L2HTenZWgqRmxrzQfgZeoK2iXbcXRMESEgmjnvzfyfZIHU4SJvvvK2c0aF6OIIX-9cyMs-JphNfD782VtH6Wrf30RBXbEuIblc2BuVaWl494oEBlqPXnwNi2F2SthKWrPTi_4v8I_mRmysuTV3P56WKdh8LK11_krB0LY1GW4nOZsTuBg6vr2vaS_bPkoLB4R0iOF6aJg0NIklroqueVTba-d6TGoW34Cuz5KYtbMp-Czgc0HCU2KTycmqoUwY2Q9vZuOcI2PDUru33smTaQ7cgUe6618R0GJTSaBViMr0luOg7tD-q8Q","pk":"BLdh29CLwBbVzaGCjgFqDlIZ0Z9JwKMzAer4UCnXwSyL_FLkUwjClJWh9os7wVrL8BZ3OTGR-lXXEqd7GvamzWg","prefix":"2EkvOI0cQQ6mtkixEbCvWT0vxO_rkBzfNU3H9bNnWqg","signature":"RKDkFlZICdwflkW7piPZkqcEMyNcQOaf0lBeSMiFPZCQCC1-9PdoNdoVI2b_EAhSLb8-yMEJ2rmSJAbZyyJWdQ","stamp":"S-ypIsCFCdgwx8UxxQ0q_hBTM9LY8smtkjYwVHHXya6pFr_uaRKpu_lgxblwkCSLR25Qhux3TSbKYtWxWSBTBA"},{"choice":0,"paper":"qdaPK1fPOeOX9wUCoJMfP6694gr9pPSm3DOfwQUl1q2rlT42iVLsevuvNm_GwYpoYi_yAbBdjjWwh_v9FtU25tksMPw5aL8ZioVs7uYz5r3zsovJvmWWS3mSgt4v-SC17A5KXuh0WaTyox_jJUg6vWYkZsrkjkEhzWc4kulig38NavPiVMM-zRDSDBA6IX4vNuX5qZQgrGXOYOxkniDXCQz2jHdanf7WngaMSfU_TruTEISfw4nlv8gI9ecLyx13r17IOIlo_lBF73kFePIlKi98zYJN-P4Abm9H1TBVMELLHeV6kFImmbATE2LzeBlhsnqD1UahTO6s3F-0z1390g","pk":"BJT6-5qlQ6yzfZx5N7XylCYSxAVZ06i4iO_9aP3u5QyTNO1uMEXnJnycDKbKiPK7QYQUqKJ0wSuseyNGaH0iTrY","prefix":"QsQW68CSGGLec_L_LwpidaNQgSVUpnUBxI_N08YNAqs","signature":"5M-Oz9LpkQHoP_InMLNiuUKGyHm4ueJHY8fAaFrCR7QpgBUxzDgUSaGdl9DStHPkpDLNCREKBxM5Wxu4jHcDHA","stamp":"rWIzSFR4zsdCJsM5Sl2-5K0i8UogXUa16-WoYbxxLHLxCQ0GdL3uzG_dsLJNZgVYDoAooz2yf328wSnnLrgNDQ"},{"choice":null,"paper":"D3t5HPl0lpiu-CsDaIzO5k0NEiUWmFM03aRRGg5yNS33bA92Z0_-fLOdmmk3L3lg4QhpUe7PBkO25ZSau1M90PoSeTGYdjD254yQ_4NvVMrXdPbGdv2oCbdRG73WWJK-S2AYtvEUJ8pLGk_hlKRcap1VISdodlo_srQSsZtmEy00dRLdZqrc82wJ8pGZGA_a7ELiQtaL1JgJICnhkgKBA6jkfH-VCAf9Na3bFV6N_KcZLPb8E-lMgGxepiu_Ah0mF_nudcNjDEIIE3p7QL131OaBuLOw3gT_jAgV7fr2C4e0rh-M8Lvem5UK-A9vXGz7ksnK752J4EZZfXj97KcU3w","pk":"BDl1HGYKKfdY8PP5K65BKBI7J981ymEiB1gGN2ZMHwEDTC1PP7WnDDJDgVz2qkhL-_G2edaBcqA6ixsRvGHnDMQ","prefix":"wfy_-gQAiAF5JdYSTu9w_MsTN_C7znPkIYCTsI3YR8U","signature":"F8tM74QWjLsmZaU3YlU_sLe-dAYgpXf681AOANfVZW6Vv_gEf8muL1nuLjq27hEe7wcoNhTXgypkVd3zeOOX4g","stamp":"Tl3hJGCtOFvNhNXIlmA_udERsX1zj2i1_U7bNY34nQ-EGWCgpKwsjRW57k34AQ7X4bV3p20kGB1SLmhT8rUrAQ"},{"choice":0,"paper":"Ajiof2XW3o3PucShUkR28crwgnU79AJ2kNwcIpz9hU2BVR34bph_E4ZDC9HvxWyBTK5GWJOWBRboalFAgkCBzrAnguckA05SA6fbpLcOibSsTOYO7ccZce19CdCDiieCPVNWhxvi05gW7ig0J1RfuaKqZ22nrCObQVs9BTKhczhokpR4xIGcPaCBudigGATmAbUX4S5LQ_43QkZ-_c_ELm6dQg8tkPEwEoBaV9UJBQEU9rt2ltRk3zz-fx54IxC6t4zu92lO483Z1uJkYPLYJGEym-1McpO-JlZ0CT1ugv3wQvD8-kBEYRi_wofnHf5oQCEIJrCbzkLln1a6MjHKqw","pk":"BLpujN6xZIZkZVibid0d6MGKJrK7FrNi5ROCE779XrthLyJYOzGiLceP80LSJyvRymidFCgKUo3JefwW1nKXnpE","prefix":"pCvv388_wBEONdx0WlKdKigdqF451t2iQ6P8mqS72yk","signature":"hupZgUpZpSBx_CbT0HckeNKBvANuVD0d7OYNNcUDa6wfTdWmBqSci4RAL4kwJC7WZS2B7soV3Iu_kinDaFhzMw","stamp":"NLfisHS1sX7qaknjJWeXNoXJNQQxt6M-3uyLqUG0RkGoAsZlXGlV4lBW58ywo-naCeBrFiWdYXmVCacMJRqTDA"},{"choice":1,"paper":"kK2P7QT0fmr18o5IlCqfXWqC_3W95cgNgATLgXWb8k21hJUKCl1pSPQS2ccuhh1_pWe7OuKjMH8od8WKhoLXALhVliKaR2_VYR9DVLn6HC8i7cP96jdNNx4qLHQJhPh1_xuPGDJKPxYdryN2VgNE6gT6GLy_OCfjhwhMxwP9b0uFWghRxukTdbFGSudj0J99QiCNJhNs3lbZrpl1LUztkCn0eM2APe7SeOqVvYSB4MgS6wEsEaIUttrtuuAroyJYJxxMi2Y3zegZzDD3JEBOG7_FZdmgkWmlVVptOdu14AUpzYhib9NhArHSSvjTW-Ky4Pz_YA7TzX0kEuzjneHtkg","pk":"BI10vo97zvOvbMAhKh-W4TPRxTYjlN9oWQ037gBBBrmPNWqV0Y5Dwk04SIgYSUBfKCSBRN2GtcxzCO1zkH9xZbc","prefix":"6-XWtFZU5qR2nUn7fucWw4_32NH73xn_D8FfWKtizUE","signature":"TjcfHyDSCcniIzqRUPTE0QNvn0AeKyTWf8s4Lcqa_rX1aSIvSfEvDdv1J4hFNUuknpmud_5yACYXpSEgAGqyUA","stamp":"l15RBUYiDIQncMtcNR8O8yPWbWa7gSCWoMbXb5ivBc1rmxjcWRow6zFgCI3sjbD_orv2myiZK8sv3nK7m6QODQ"}],"blank":1,"electors":6,"format":"plenum-ballots-1","key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAtHtYKbKiax8m4qZH2wvVuWFYo0-FU5pdwNG6MiOvUPL1YeREjzqCbfv-msqfkWA068poBRksiIpiHjQ9jLXiaMsct6Ta5P_LKGmdBklPKtA1Lih0wcmJ_oPkl7z36fRbhIftLhgB46dyq8ho4KSnJXMaREurWOBckkYvfnhxItUAD1hrE5bNZt9We83YnH2H-qErm9OCE9eu5_mR-2DKlCkusJzNQ639RYmacc1SWBTYkDwvw-6JYuUNrLRzN2iRyTrnMYIhwe3aYYjsOYMco-YLcKVyivDv6mEqylDVAssuo3UCZhEaSydPrALAMbe6iDtYRC3wL1u2xCFwk5kMWQIDAQAB","meeting":13,"papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"poll":4,"question":"Discharge the board?","stampKey":"MCowBQYDK2VwAyEAPicHM08w7NocxaAhtBbbZHyhelEHsmXKTVDnxuM2D7Q","tally":[3,2,0]},"by":{"id":106,"name":"Member 106"},"closes":"2026-12-27T11:28:37+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"secret","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":1,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-27T11:23:39+01:00","ending":"voted","id":4,"item":null,"opened":"2026-12-27T11:23:36+01:00","present":6,"question":"Discharge the board?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":6,"votes":null}],"previous":null,"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"5534659a97d0496ace62149cc3117cf450af89a38a51eb2531f63470372af312","isChanged":false,"line":70028},{"hash":"bf2431b5051c7453d696a72b7925befe461e26249f77c0cd50fed2a3d249d997","isChanged":false,"line":70029},{"hash":"856cf0b252c684da3ad111cf2a464bb38161e7b20aada3f0df832854f661f6c4","isChanged":false,"line":70032},{"hash":"28c7f26e04b8fd0378f70491d8d2188241097563d35dfb37b3d6551460bd5931","isChanged":false,"line":70051},{"hash":"fddfec05cef16c3be5132df562352b29ba19db859de9049933fdd0ca35bdc6d5","isChanged":false,"line":70068},{"hash":"0129ec00db6370f2d1aae60e6258421ef0759d8b69604e22be8a30b0f79ef251","isChanged":false,"line":70071}],"version":1}', 'MCowBQYDK2VwAyEAFDhPW_1dmSVmr8Zypd5DdwKO1M1Qrx54bO0p2I28op4', 'Y-2GeCE7uTDCejHznCS3gn_5Gb4gqVS-UUnZclcYlRH7FwVE6Jkf_qhNfgCHjNkLsQFo39e7JPWqp0O6G1xwCg', '2026-12-27 10:23:40.012781+00');


--
-- Data for Name: minutes_note; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes_note OVERRIDING SYSTEM VALUE VALUES
	(1, 13, 1, 'approval', 106, 'Member 106', '', 'MCowBQYDK2VwAyEAFDhPW_1dmSVmr8Zypd5DdwKO1M1Qrx54bO0p2I28op4', '8KcwDhwILmrngQGSAbV4g6KJC2UPShQgo1z2EYBHTzxsgh5Lz2nj2oHYsw0PXITvYKMRAtvUzNtz65Qw2xvrAw', '2026-12-27T11:23:40+01:00', NULL);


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
	(13, 107, 'Member 107', 'secretary', 106, '2026-12-27 10:23:35.195111+00', NULL);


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
	(4, 106, 106, '\x01ddd2666573ff724d95c9a6383e32a0945f6025af99ffcfdcf5f2f18b9c4e80719796bb2676b4fa742995b6f7e7341d6c608c3213fe99e3b594dc289e4685c17aeeb33d4bd517482149bde9e77b6050f402eba5fdcaa45a9f295868beec75e4b087c037d81cf81b00065330f629dc0fc1d199dece53c59469f630e012a1e83c6151871cb8d54300bff393814cd204586b89ca601b6458ca4e424854392e1f8d488c693c3bc7e8e81400c30d4cff3c5899ad0fa77f0fbe128d79e8477e015b5db46d3b95f04541440bfd5be4d79c2543def25dee2d856f956e127d58bca98f073c6acaaaca991c444bad42c13824677a57aeb0ae2677b5d412ef72167accaa59', '\xa994fca1ca343c3b2db7186815f4fe5a20f6a4e20eb7af026b5726d4573b199b455de35fc1048ab2004fa8feb41c0ddcf07bcceb01eb5dcd26e13431dba09fe086897c2587671a324c3f6a5730c2cde3ddba7cac7e7d5349da35d9addae7ba14d084dcbd88389d713303be8f1ebf69f55612de7d2c9607f107b60bf839b3f11e9e196f33d10e9c9d1a7566b41cd36f25eaeb1a0250cc27e2112b35f8d92397fc98d030e9485256c04fc2693c105887d0a61906279549110499d28f247a3b4ee0f637f58e2e75606d6a2b1ec337d02615db7b0d5fd074045853d2bf5437a9a255b616043e386feb0f725a8064e9e0ee8939a6ff87ceba529ab063080bda1c5cb2', NULL),
	(4, 107, 107, '\x69db9658f96baa12186ac24a718849d78fc5c57050558593d6f83e1c56ce0af185f2fe74e8ec72186d229aefabd62ea3ac48048e4e4fd59637af9f33fe6f0e0c52ca98e48f1acf403b51cd9faf816d77c3913632e79941f69b7f7d9ca2678980e81e9e2b18003ad4f05ff46d5a1adc990f4f9910ae3fe705c201ecf14e4e5c2de24bce3cfbc131e06041395e551082c01fd3064c4709c5bb691b8d76de9e55fbd08265b93a5bf834a89e5e297692bb19343b474ae03d7c53bbe4b84730f63416d71bcfff99f6abb56805296b6a11eb4b477bcaf6ef226e55ddf279ce6625968e917e1ebc9fbad7ec3d66990657530bcd83b58ef7122af802d2771615355fe0d0', '\x98aaf9ef506b41def548cf7d30a7b74f0212cc0f0d0cb03df19a0ac4ed568b8ebc7337b931fcb5ca25db5fe8cd1ad092f7764b246e5bf1cf65bff06db42a4aa0a727b1ce9b8b0f495ba3f72aed61896de4e2d3a0216972fd1fa9d2a648ab1b02400043d88181860afbc689e81b04640394af2887dad080d2867d6cd40db13f338e2eae7be9e29fb8015270c6e631a2dcc345effb0178407b550e8ce65b23162e2d7a7f97492c4a2c1b986fc82cd95f616e024e9dfc285434509c96fa65c983798f816aaaa318121690c41384dbc5fe5b965f0675cdb2623fe5511e04b96be3c866c1e1336d400cf1a486853e4db79e45944a25f7eed0c0633297fa3779c072dd', NULL),
	(4, 108, 108, '\xabca0a635a58d0afe8652d2d1878e2f912ca4a4ea526d73eb47b7c595ef388fb737fd219042af84827932836b287bae4797d8bf8c70cc0d01b74b432a66dcc496f7304dd44473ea983425723c7216dbcc0b016ac5e9ad80283408aed7f941771a3a62c105664cd3b2f207361f0218a6c320e046823bed62850ebe759c00520cb60fee7f1c31dc129ac86d73134d65d0253efec356cee2400796f68dba0a09690681f5e80a8526b5b3bb8b4f88f65ad8ec7dea660ffd185dc4ae50d8e6888e6e217367e6d8926b923365c1d3ebfba081301569d3a73e1e1df77090e12cde7a703bc2571538320dcb475f02ecdfac02b7c9ef180deaaff2cd32214baf0a7e82f24', '\x5af6bf7d2da8ac67f4cc895901a211ae47a51ac6b0a5ae175a4f2d280f4638eddbcc19d52e4a3b3d47bdf56f7af72e29a78959b1310bcc226aebb48f7c77e400bbdcade352b1e355392b11bcdf092c17d9db1957088b3483268a136c5eee7ebadd18e95ea42cca6423f5d2fc847fcbd4cb29a3f692eb59ce243d8658ea7412cebe96d15d82abd23b9f3e6f88e7d2ccfb38d7b149c4fb0f3012a465c3ace2af2c45044e5fb296cde307d218c5509e02e64afcd387bf2794fa52994f74b06857d93fc5a64e550dfc36df37627aa489fb6ea149f4f4064aacd22a7a608299aae7ae207752c3b73ef01a200410c851083c22ade57dd49c98e827fa9a1acd88a5fb2e', NULL),
	(4, 109, 109, '\x78a01d7c62d5950389c40ba6ded0b7e9f078f2d55119f5febbcefa3334d7afa7bdf40c000b848dfb7c24a59549564aa9973f2383721eb95bf48f0961a3ff1b7043f9eba27ba24e9bcc20c21db3291f33c40cd762e0a4c2ca19b265ac5c1c041676dfbfc68124536f67761a66e4ebbe91bb5dc96bb0f3012a9fab5abd4c191f6b8f71ab61104f5d20aefe93cafafca7fc7f3b09e950b73d2158d859fc5eec2c6235b0601c5b39db49a2b9a9701ebf0dbea72ace1b5a9f3e837a24afdd2b968997b125cbe784ff0eeae3309473904a9c7f8aa1dffb592bd77cc796a39645ceea787e70fae42dfebf728ea788def8d04bd6f55c65de6747cd0070eeaaf1179bcfa0', '\x8a49ec81f29ce1a2c7028e23c67a2fbd0f839568f5491cb13dd521c409100685fc7d75aa121c6f135a90201e160e9e8e53a113a11c5f228d12b0c18ef2bc811aa14c0fd6c687f1202c4213b49b8eb1efe15f135dc141aa791744cf898ee0e27a2f4642bae331120803d2330a90b6137c833053dd251480f31f2b5100c22a84f10c66d48e01e75e6e9a707cd9e4d7df20e4cf7debfc4baab2593945b5930ae8c4e2af11fa7b115978786852a5be1581af238e32af458d2157fcfe4654accef8916e186e52062dcccb0735d99a11a2d497e3fa11b545052560ad27c0214f3e94d09b3f5ea9bb88670c37c32481dc589655b29998fa0371ea25112844dd4a8e6271', NULL),
	(4, 110, 110, '\x9456ddb82081095c98b978eaa0db96e40fe26eab5f04d900927c5df2078428911e86984704c0c62d516531f1b8b5706dc57ac189399516255f67c73f2910b8d1d7e1ee3daa40151567e35a1ad80c131c451cbdc5a5d91ee37c7cb96b74daf4f89337bd0564c281af17209e739b17170306e5c0ee2e7a0ea9eabb5e01f725de05aa3c92697826ae02a149f1943f6abb760e7bb58d98ac16cba3693ab64c9ba71f0a3a42e866fb9287f74c2a50c1c4b87328efe7ac726feb45148c82721543ba5d6aec0a5d281bb49de29b561c06771f2adef24fce8b41729e5fee7ba43ed4321c1570dd17e6f4932aa4eb5911872c97c83d24f9c4bb95bda7db9dea28151e7225', '\x64f96479e988d5d13fab69b61a6fc474e29ee4e5dcb7a4c9100637a21ff573244f3f799cf1858b3b5a36153003a4ca3302bc00f8fde72ffaa92ae178ee8aa192eea67479a4b42adf67ba5abdae1fd77573a1ba8e848273db7364d8892ce0aa000d13f2892886a1df0d1d469fa215813b15ff4d5f3d1c199cb050ee465ebb98b6e351b9ef718124c4d24a2b3122794154ebd4d8af7875744c9bf1cd35dba63348e911321b0799b3b361b0d70aa706f513139363de70d71d88c58d089cf0250723baa62290870ff869f20811d5a099add5f6480fda7446e7aecdc8d573cf7e5824d1cd9cf3213761875453234f36ea36aaaadbb8de713a68039a4e1c4c5c8e8e71', NULL),
	(4, 111, 107, '\x55d08b96321b19e44f0364f3811a04583b3af392df270a783c272d8cd848954efcc1cf0dd273766c51f350e8c77fc3a4e90470c14d350f40cdd038e2d8b0139d52f8b434170301796228fff538e5f6292c7ccc9067bedc87e56b88a38572883f6e4fed49fe8c0f42bb4925036ec894fe98499366306863de42502fe4ab5059182631a70380004197814ed7c4c0893e3dd2081eea423ff629be7d6f29f5802c8363662a591a523a3043ba8bfcad33085107dde12befe26ef5ee3bf2a277474626506dd8476aa1e42f406a2b0b5c59fd6200d3ee13b48e193a30fe5c76cadd25a8a7f0ca5e1ab8329ca43c76b1bac78f582d80fcb87d419213d5c31e230489a865', '\x233e9d278bf52ac6c8cd5b2b217ebc2706421251b8ed5b6e1027ddaa350703fdc92e351dca4b1609afe0915c9761f0c2bcece1d164fc4cca573ed920b4f16e25d34538458f44fdc2fca2de4c2c02bdf6673e8a47225709f9765bd68ae73b24d7534a3393303ea32a485745b822fc9961b5c7718766a31ad0968135fa333984a4d7447260f2ac68970ead81bac276e2f929d5ae6a159336bae9a6d4dd4cfa50a4959856205e1ae1ea8e7eb52077f086e860ff35b3fc187c5120ce6dddc9fa60a1e5272764e2146b04483bc3e2e4c56ed9cca009510bf61914172a74880c083a08f84b8afb934f38f24f6d1bd9abaae17032bbf5accb904cb96b60e92cc406e019', NULL),
	(5, 112, 112, '\x4cd73258bdc2835560b54aae6f009c97eaa32dfe8b08a722b75866bbfa19436489a16796ce2eee58743c635f576ee05b6edc9a9ee88a3fa3be366bcf228512ce4b0aac12af1c855686704177321131e54e20a53684fc4dbb7b5acab23936e0ca7931b78052a38b7a6275a00a01642759d3f11b8b69408c1ee67cc45edb2e365db93d89e1b0bfc632599c285e77933f457b1396c4fc8730461d4087058a08732ab4b1999db9587b2c2b232b55776dedae7387802623e2ae15843bdac28cea3886ad60dc92244a08553dc8a83f36aeb99689f18a4aeab872e8abc5635bf9dd9ed6defa275f0fe7b0043a059bad1980f516d879f45f465505f91e6407c44536ce31', '\x4dbec6a5fae7db4b49d8c89ec29a027267d190747fbba677fbfd33f850f675e3a308976de64ce29c41d1e50a89936884f72081d022ff6e6fa0f09b39d3933c2519b11ee31f9c3dd674f5c3a790f6de650ff240bce542c2ea8125e3de7a07661aaaaddeaa331ce32cca962fe31358fc63ede943feda5a799873f89a79e8381e36d168a5e36fa1bb9141a3ff7b25eca247ea0e53dc057dea55f6455f00c19c1c27f87c8f1613e5aa9616de83d62e962fa71960c515c5e4cdb9133f3a625b7a39658d9d8193e286a3bcd800ab0dd432eb24967539b4a5f8ad4d5cf7aee941366c075a081aeafbc7750bda7640aed36b5a765baa9e2a3ae1f233cfddba4e1eb96bfb', NULL),
	(5, 113, 113, '\x739abb6b5b32beb4304627c2d6615270fea225d968aed6abd8e63653a452335c2f010c607b66f5b099ae8b569c63a4c03c07eef3b0fa2ddef6893575b83869052932337d3dc04e5029cb3345c7319e89a2325afdae0694076e841ca399738e5968ba70849805254ba633e6fe644feaf35c94e0cd94be08c9d428d297d570ebd2bdf30d36fe96dbff1c8b1207a1dbcc30e40795f8baac09398b1c0f1ea1558a0d41b4b909ebde89e3e6b84eeff0472649294387f1d9f5bb8b68f4fa31e3b9a96d83e7ea6cfb20ae1dfb9562d127f1a10c5b419fd52e4273d64af9b409aa2980a5b089b8218630392ced7e0e5449c49b8db5e4637ec995833e22fc7b63b0eab6b7', '\x9bb47fce4345d216c577db1c3ece011f16b7cf253665079a8c9493077d1d0a37e0d8c275a4febf86f034f2f247779535f03aa427c8ad200b0f3c0b732b75dd19d55d15a275c8d8c4489912c3a45828242646b037d3415414eca6c0ccd1525020d7a7d07b2b1681f4572464f6a9c797f57bfe67ce377696f0c93519228a72e47ae62212d017fca0b4e9185c237378d97a5ca040e9db8cf83372ccd15361957bfb2331b89ec2357f383ce9924b6ec9280b3e491ecec664b45b1f0802f82906445568fd7b5870f46c20bb0b92b3df12e28e6cf228deb8577f642d303f0954d3efe754ba087c4d3bb4b3eca3264af43fe2d5413d98bf7fc97d004bfdace5990e9fcb', NULL),
	(5, 114, 114, '\x9da8d00bc2ea099a9822447c8ffadb72355422073ce5bdf90bde00d7c345b7de2f94985af87bcadbb716e8c08f7aa4bdf884bdcf47f6085ef7028ecf52d68bfcc4ff872436261d2157efc27bc1ab57f37c626bc3e9a56577d6d262ab64546755a8cd3a38ace9b8f6cd1a088a80be69d1ecf7912f98dea85d5e9ac63306dfc31c3740a4b75872844351f9826f15c88e80f150253edad8789de7cf67af4b2e8f386f6aea0bea1e0fe6125e3b3ef6a32b8af12f0aae70c241ffd07b4b6a667553158c0fa22ba0cc4ae10c0bd4b4bd4396028085d9c05911ebb7bcfc5d9a3041e0b2859abfa483d6959101e12c893798e64f23ccc0247252292518c367f38bd0bc5b', '\x98f1e8bb37088a06ad82ce789b75aa86f67e61431e664429dd152ff1b1f7c6eb9a8d5375f3b02b7244137a7e0ba94eef724dd643dbd66880d3e1d4d3c03fde79e3e82f31a6d10a3bb1c4020a269bbb47b144f1089c581b6cbe9235efbe02402af0b8d29d770618f59e34934b748bdb8666b9c6b2591b3c4699829a57ad5b93f28b2fe241a51c26fe00bb12305389afbb0380c1fd4fb5c65125e9f19b1ee4c1f011055ab929504acd3c98fa077f3deb74f4212283a5c2e3e2caca6a9b11f9feb1ebfba62137145535b3ceaf7f8f49be8301c974dec89e90873069479df3fcd319c58ca829952a0bb3fbf95de3e1b816c021883470a5042557ada95c63ae534332', NULL),
	(5, 115, 115, '\x7030ca76292ca6fca4d422ed38778304d9c64b9aa47ae017cf0d499e5ff3b677a66988e28f56893472db93f5fede25654d4c2255929be2a03a7f77c071a6d85a3381df4e47fc0e227fb6a6875c97ced744d4b5fa8f878d9bf5c029116810104100b6088435ad124d7ca8829ff962161e3b2d26bfa4c33043ffc6056331b33eefc9951210ee57f4961484d70b6551571435b9e743ada93f0240ff265628571fb7dea439b49bc844f73cc84e4f771b2b350adae2932b4a16b12e028cdc3ff905c96dbac92a2f2f87c384ccab5bb545a92737f65c7589e472d62f4246a451d0b8f7d13183e4af6e5aabd7be0f4b9c994be98469e455dccdf5ccc2cc2061156630a3', '\x0bddb85329ef1b5c0ed52e24583836b2974c400a8f00e1c59cdc1831fecc3ac8f39ac27b75ddcac255263435530c8f008a0de9e7c6957e67a90171e90469a9926726c68923b0a774588a2c6d991f8efbc9f98d18eeefa5d50ccb25e5ce2ad47f17bc54da8c61f75c5d86e19251ad460e79a8056d6362864f0b58d3c4180185f2eab0e529bab93ee7b7e395ed765a1f6dbf644b099163383b43e687538c14b40889777c8c389996ecbd366f28874acb5b9574d20d3b875a70e043d32848dd0eb25522513c6e4b8699a59cdbc03a5fb9df1013ea5cff3a33c4836bfa8cbbd48d2e49bc30a0f7927aee10530fb0a3e9f995ad81cf158e331c980f601cb1b3a8dddb', NULL),
	(5, 116, 116, '\x4080537a15b580f3978588d8784bc8ccdb3c3088cec1b677510bf59aa1b66bd32406c844ee54b7528fe7a115391d9b0a6ae84420c4c8a2c4a5f4c0f8a5e03c4f14df26dd5b3d2cbacc90c69e11a0d55c352f8be46a15505bfe396179250a604f36192cdfe37608c3039b6ad051f59fc770d34a63fa546c86aaa255bfc995c75e5b3707873dae4cd03d0ec80a64e0ec93a9a1c5f3a7963c50c21cb386c0ebefd99a88601a2a6edfa286a673dd157add8d162b66afb045caec066fda5b18e68319e5672287c50fb8fdf4173adabf0418e3bdb2bd7454f04b54e4326d6f3875d9b6335efb32454704a274124af0af568c387227fc49a8e81c0a3049798ac97343b7', '\x29521abe0ff2f5b0e54a67d8823870a2bd000e7ee77d13d52f6adce3b9307ff80de3bfebdc4d07d5553468c47fa257d1f0f555a484753e7902d0c664c05066f44d79602d3a80508a1dbf13256649aaf6cae2b40c6625ae551ed63de637e785788783d0bbd560306b4146b044008a32b9b76b0f8c494e5a960642c7f711ae36b4d78b314dda165abb44acb10594af7695d67a17bdfafd2ce5eebe16568e500abb7e463eb3481046726374f05d81b6578d9a4b99a96a1dc6e81cd0ba0fb59c46c2e354aeb6e17d71e67c0e13f8cb46a92a2026f12e31c2e5b3beda688b008608f6289aa32db47415cd468855bb66eec9b510bf7f8c0cf84b041ed76ed3d78671b4', NULL),
	(5, 117, 113, '\xa4c3840eab04fc05882d83c30cdfb340bb713000fdffbee68c0316961e21651cb838decb088e03b0a8728cba3afdc6a5c4574a537338c9f397230b09fe148fb23be3a860a964a6f5a6ea68b1e265558993990d1e2d82b8761d6537610938c0aa32b97709c460459dac9364ab6344fb6122df2e13ca06f1fc26921c75e821779d84945c53bd9d8af9be93a4a89bfe7d661f1d146b3802a8770a2479c6a7916ac56638e9e862ab14ee92813aa1dc527a8992c69dfc8a24958b76944d4499d773048afa05c3158773bcf1df8331efc08d98bad3b7064e5afba05f24434d66614c4b90195a73da993db8342d26aed09bf8fc8a5dca2c8abb8d5c17341f945bd581a0', '\x4aa9f94d5af7cbc4fa36b900afd222cb77c1832303a56f27cab08075c24017d8efe920a5c9c5aacee0f6a54d76a0a86d94bdda150dc86d243cd5188b8ef540835bc439ae396b2664db5c3bcf7155c7a8b6bf21f125b38945d10fff4fad2fb804b531c9edee384d0597b16055a3882d8c7159a53d834d6f7b623472c0cf32b3f0890654e737d0a9941b049cd81793fdf110831ac9d62a2d689370e2c7bf056a40d076f07007a1b08dab1d39c9615bbbf2ed56afde1e715c6d575116016e72a285b859b8c2176c57538b6f3f5fb029d75aba3f4b14615c4439f5e235505090111372de41bd0584f200417059ba533fedce19078ca01bf13aae56543c00f0473afc', NULL);


--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 11, 'Tea, or “café”?', '{Tea,Café}', 101, '2026-12-27 10:23:34.23569+00', '2026-12-27 10:28:34.23569+00', '2026-12-27 10:23:34.274249+00', 'voted', 2, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 12, 'Tea, or “café”?', '{Tea,Café}', 103, '2026-12-27 10:23:34.55951+00', '2026-12-27 10:28:34.55951+00', NULL, NULL, NULL, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 13, 'Accept the accounts?', '{Yes,No,Abstain}', 106, '2026-12-27 10:23:35.283355+00', '2026-12-27 10:28:35.283355+00', '2026-12-27 10:23:35.406173+00', 'ended', 6, 1, 'motion', 'named', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 1, "of": 5, "yes": 4, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 1, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 1, "tiebreak": null}', NULL, NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL, NULL, NULL, NULL),
	(4, 13, 'Discharge the board?', '{Yes,No,Abstain}', 106, '2026-12-27 10:23:36.54763+00', '2026-12-27 10:28:37.616944+00', '2026-12-27 10:23:39.794015+00', 'voted', 6, 2, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 1, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 0, "tiebreak": null}', '2026-12-27 10:23:37.616944+00', NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL, NULL, NULL, NULL),
	(5, 14, 'Discharge the board?', '{Yes,No,Abstain}', 112, '2026-12-27 10:23:40.774941+00', '2026-12-27 10:28:42.222623+00', NULL, NULL, NULL, 1, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', NULL, '2026-12-27 10:23:42.222623+00', NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', 5, NULL, NULL, NULL, NULL, NULL);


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
-- Data for Name: request; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.request VALUES
	(13, 1, 107, NULL, 'speak', 'On the accounts', '2026-12-27 10:23:35.216122+00', '2026-12-27 10:23:35.231721+00', NULL, '2026-12-27 10:23:35.231721+00', '2026-12-27 10:23:35.2623+00', 106);


--
-- Data for Name: roll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.roll VALUES
	(13, 106, 'Member 106', false, NULL, NULL, 1.000000, false),
	(13, 107, 'Member 107', false, NULL, NULL, 1.000000, false),
	(13, 108, 'Member 108', false, NULL, NULL, 1.000000, false),
	(13, 109, 'Member 109', false, NULL, NULL, 1.000000, false),
	(13, 110, 'Member 110', false, NULL, NULL, 1.000000, false),
	(13, 111, 'Member 111', false, NULL, NULL, 1.000000, false),
	(14, 112, 'Member 112', false, NULL, NULL, 1.000000, false),
	(14, 113, 'Member 113', false, NULL, NULL, 1.000000, false),
	(14, 114, 'Member 114', false, NULL, NULL, 1.000000, false),
	(14, 115, 'Member 115', false, NULL, NULL, 1.000000, false),
	(14, 116, 'Member 116', false, NULL, NULL, 1.000000, false),
	(14, 117, 'Member 117', false, NULL, NULL, 1.000000, false);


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
	(13, 70028, '2026-12-27 10:23:35.058734+00', '\x5534659a97d0496ace62149cc3117cf450af89a38a51eb2531f63470372af312', NULL),
	(13, 70029, '2026-12-27 10:23:35.058735+00', '\xbf2431b5051c7453d696a72b7925befe461e26249f77c0cd50fed2a3d249d997', NULL),
	(13, 70032, '2026-12-27 10:23:35.095461+00', '\x856cf0b252c684da3ad111cf2a464bb38161e7b20aada3f0df832854f661f6c4', NULL),
	(13, 70051, '2026-12-27 10:23:35.406179+00', '\x28c7f26e04b8fd0378f70491d8d2188241097563d35dfb37b3d6551460bd5931', NULL),
	(13, 70068, '2026-12-27 10:23:39.794023+00', '\xfddfec05cef16c3be5132df562352b29ba19db859de9049933fdd0ca35bdc6d5', NULL),
	(13, 70071, '2026-12-27 10:23:39.859886+00', '\x0129ec00db6370f2d1aae60e6258421ef0759d8b69604e22be8a30b0f79ef251', NULL),
	(14, 70079, '2026-12-27 10:23:40.358628+00', '\xfbfbefecb6323ab1728e56ffa936a4456ca87effaeb3c7a25079dc989db54f87', NULL),
	(14, 70080, '2026-12-27 10:23:40.358629+00', '\x557caefc8797d8216f93553c9e193edc849a986d98ee2b76554cf3811ab6760b', NULL);


--
-- Data for Name: stay; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.stay VALUES
	(13, 106, NULL, '2026-12-27 10:23:35.011301+00', NULL),
	(13, 107, NULL, '2026-12-27 10:23:35.011301+00', NULL),
	(13, 108, NULL, '2026-12-27 10:23:35.011301+00', NULL),
	(13, 109, NULL, '2026-12-27 10:23:35.011301+00', NULL),
	(13, 110, NULL, '2026-12-27 10:23:35.011301+00', NULL),
	(14, 112, NULL, '2026-12-27 10:23:40.311794+00', NULL),
	(14, 113, NULL, '2026-12-27 10:23:40.311794+00', NULL),
	(14, 114, NULL, '2026-12-27 10:23:40.311794+00', NULL),
	(14, 115, NULL, '2026-12-27 10:23:40.311794+00', NULL),
	(14, 116, NULL, '2026-12-27 10:23:40.311794+00', NULL);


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
	(5, '\xb70969b59cc38765df980f9ccbffa281b6d515db28d791826a9ff0471939d1c1', '\x7b22706b223a22424e4a637575557662315273714b41374e6b733166656a4166587a5435334b4b494e62456b3153616e59364f554a7543343241444957536857627a4c4a636d424c626c556b64474c30303142524e543849426d4e6b5530222c22707265666978223a224e5853634d44516431433644623651786f745531505444566c7577357a687747534e475663647556614551222c227061706572223a2266336c30624a6c3373353938417645316e74786473474648724d4b454a5f6d756a645a774f3938557531635f4f71475947314e74584258426679455754345a4b6670776768784f71666e626f7a6d52644a6f6c7776354c5831324d6e566332497436434a734f34676f44793632546651776f5668533778627262307a4b796e5f63507939477036424f6c4b433638334350685f434732776f507632707057354f592d4948717371566c79797230526f7a76714c315f76465a4f37524b706b6c6c4244482d46346664577634777a39344752594e5643635973324b57744330514378594278507a4958414863766e516674574873554a5a66302d754369306f30424d467774766b355930455f57572d496a6e636863346e767976754548546657385f2d64453068773247725366564c754838515f494450307242793564465a666d6273466c615f66706e31624639345239716b56687a77222c2263686f696365223a312c227369676e6174757265223a224d53524e4f647055704d5077357364376e4c6137496a53676535585145476a4e34444d7574665a333232435430587073456837574e347630364e4a616f325079474d786d59667a3533645079703138333044397a7077227d'),
	(5, '\xed87afda7c1b47a3de49e62bae1ebf86c6efe0c392bedd4ef051896b78d374d3', '\x7b22706b223a22424247397461796d534153504830385a63735a685f452d32646c547250312d6b4c674b4641726e37355930332d4b74326c693333356f56363755513976644d4e52556a684e6367784b684545777755474138696e775534222c22707265666978223a22485276494a34684b716261756a477044436c6c694365636730554f57536673726b6155533543545271316b222c227061706572223a224a7a545f38716e634733757635586b39364e463079355769494247513072366a4858446175706b73702d575a38755634564c7446594c556d5a6548384d4c6637534e486f3877524f7a694554634a554f4557786c64326a456d4a482d4a706f6b4b794959487a3265317a4c61336453505a554b45683257624d433578434b65454177584a6a71793062327a376d317162435435592d717776713356784b4453492d4879627a7671714f694430344877686f355473355f49375047484d4d7831635f4533746b5566376e2d683175686749466745715a58337142755a494d6d47434a58353875614e4a616a5a37777938394c64753430716243395561424f6b36337066586656446962305849783756632d6b38634e614e6654366f6e727a646a4f2d5831754f336d6f70727151767779663073556c595f637a56317231475f584872736476354858316632755279444131455345745851222c2263686f696365223a302c227369676e6174757265223a225a2d4944376c4733444c384b3535333737506354592d4b5f6b6e586551477a503354476562617a6a68494f7947437a445f376652384c75695a792d6b7742553073726e7a44724966726e73614d6b6e39624d4c797951227d');


--
-- Data for Name: vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.vote VALUES
	(1, 101, 1, '2026-12-27 10:23:34.257466+00', NULL, NULL),
	(1, 102, 1, '2026-12-27 10:23:34.26582+00', NULL, NULL),
	(2, 103, 0, '2026-12-27 10:23:34.57508+00', NULL, NULL),
	(3, 106, 0, '2026-12-27 10:23:35.310814+00', NULL, NULL),
	(3, 107, 0, '2026-12-27 10:23:35.340595+00', NULL, NULL),
	(3, 108, 0, '2026-12-27 10:23:35.355552+00', NULL, NULL),
	(3, 109, 0, '2026-12-27 10:23:35.370539+00', NULL, NULL),
	(3, 110, 1, '2026-12-27 10:23:35.385878+00', NULL, NULL);


--
-- Data for Name: weight; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: wording; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: auth_user; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.auth_user VALUES
	(101, 'member-6e9f14f7-1', '', '', '', false),
	(102, 'member-6e9f14f7-2', '', '', '', false),
	(103, 'member-099f818d-1', '', '', '', false),
	(104, 'member-099f818d-2', '', '', '', false),
	(105, 'member-099f818d-3', '', '', '', false),
	(106, 'member-59453c7c-1', '', '', '', false),
	(107, 'member-59453c7c-2', '', '', '', false),
	(108, 'member-59453c7c-3', '', '', '', false),
	(109, 'member-59453c7c-4', '', '', '', false),
	(110, 'member-59453c7c-5', '', '', '', false),
	(111, 'member-59453c7c-6', '', '', '', false),
	(112, 'member-d57b7be6-1', '', '', '', false),
	(113, 'member-d57b7be6-2', '', '', '', false),
	(114, 'member-d57b7be6-3', '', '', '', false),
	(115, 'member-d57b7be6-4', '', '', '', false),
	(116, 'member-d57b7be6-5', '', '', '', false),
	(117, 'member-d57b7be6-6', '', '', '', false);


--
-- Data for Name: country; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.country VALUES
	('SE', 'Sweden');


--
-- Data for Name: membership_meeting; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meeting VALUES
	(11, 'Meeting', '2026-12-27 10:23:33.988+00', true, 1, 2, ''),
	(12, 'Meeting', '2026-12-27 10:23:34.386+00', true, 1, 1, ''),
	(13, 'Meeting', '2026-12-27 10:23:34.887+00', false, 1, 2, ''),
	(14, 'Meeting', '2026-12-27 10:23:40.182+00', false, 1, 1, '');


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
	(70001, '2026-12-27 10:23:34.077331+00', 'Member Member 101 joined the meeting', 11, NULL),
	(70002, '2026-12-27 10:23:34.177134+00', 'Member Member 102 joined the meeting', 11, NULL),
	(70003, '2026-12-27 10:23:34.199332+00', 'This meeting is now open', 11, NULL),
	(70004, '2026-12-27 10:23:34.199333+00', 'Anything sent from now on will be part of the permanent record', 11, NULL),
	(70005, '2026-12-27 10:23:34.229019+00', 'Grüße, 你好
=1+1', 11, 101),
	(70006, '2026-12-27 10:23:34.23569+00', 'A new poll has been posted for Tea, or “café”?', 11, NULL),
	(70007, '2026-12-27 10:23:34.247169+00', 'Grüße, 你好
=1+1', 11, 102),
	(70008, '2026-12-27 10:23:34.257466+00', 'Member 101 voted Café', 11, NULL),
	(70009, '2026-12-27 10:23:34.26582+00', 'Member 102 voted Café', 11, NULL),
	(70010, '2026-12-27 10:23:34.274249+00', 'All attendees have voted, poll has completed.', 11, NULL),
	(70011, '2026-12-27 10:23:34.27425+00', 'Answer "Tea": 0 votes', 11, NULL),
	(70012, '2026-12-27 10:23:34.274251+00', 'Answer "Café": 2 votes', 11, NULL),
	(70013, '2026-12-27 10:23:34.289678+00', 'This meeting is now finished', 11, NULL),
	(70014, '2026-12-27 10:23:34.436365+00', 'Member Member 103 joined the meeting', 12, NULL),
	(70015, '2026-12-27 10:23:34.489154+00', 'Member Member 104 joined the meeting', 12, NULL),
	(70016, '2026-12-27 10:23:34.496686+00', 'This meeting is now open', 12, NULL),
	(70017, '2026-12-27 10:23:34.496687+00', 'Anything sent from now on will be part of the permanent record', 12, NULL),
	(70018, '2026-12-27 10:23:34.52106+00', 'Member Member 105 joined the meeting', 12, NULL),
	(70019, '2026-12-27 10:23:34.532314+00', 'User Member 105 has been disconnected by Member 103', 12, NULL),
	(70020, '2026-12-27 10:23:34.55951+00', 'A new poll has been posted for Tea, or “café”?', 12, NULL),
	(70021, '2026-12-27 10:23:34.57508+00', 'Member 103 voted Tea', 12, NULL),
	(70022, '2026-12-27 10:23:34.683956+00', 'mark 92a1db2c-7ffd-4d58-84e6-2fa47ea351b0', 12, 103),
	(70023, '2026-12-27 10:23:34.91818+00', 'Member Member 106 joined the meeting', 13, NULL),
	(70024, '2026-12-27 10:23:34.945268+00', 'Member Member 107 joined the meeting', 13, NULL),
	(70025, '2026-12-27 10:23:34.957129+00', 'Member Member 108 joined the meeting', 13, NULL),
	(70026, '2026-12-27 10:23:34.97919+00', 'Member Member 109 joined the meeting', 13, NULL),
	(70027, '2026-12-27 10:23:35.001891+00', 'Member Member 110 joined the meeting', 13, NULL),
	(70028, '2026-12-27 10:23:35.058734+00', 'This meeting is now open', 13, NULL),
	(70029, '2026-12-27 10:23:35.058735+00', 'Anything sent from now on will be part of the permanent record', 13, NULL),
	(70030, '2026-12-27 10:23:35.095459+00', 'Members on the roll: 6', 13, NULL),
	(70031, '2026-12-27 10:23:35.09546+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70032, '2026-12-27 10:23:35.095461+00', 'Fingerprint of the rules and the roll: 957c-6509-f678-36b3-ab5e-b78a-ee64-9328', 13, NULL),
	(70033, '2026-12-27 10:23:35.11381+00', 'Member 111 gave Member 107 a proxy (recorded by Member 106: By letter)', 13, NULL),
	(70034, '2026-12-27 10:23:35.184203+00', 'Member 107 is secretary', 13, NULL),
	(70035, '2026-12-27 10:23:35.231721+00', 'Member 107 has the floor', 13, NULL),
	(70036, '2026-12-27 10:23:35.283355+00', 'A new poll has been posted for Accept the accounts?', 13, NULL),
	(70037, '2026-12-27 10:23:35.283356+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70038, '2026-12-27 10:23:35.283357+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70039, '2026-12-27 10:23:35.283358+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70040, '2026-12-27 10:23:35.310814+00', 'Member 106 voted Yes', 13, NULL),
	(70041, '2026-12-27 10:23:35.340595+00', 'Member 107 voted Yes', 13, NULL),
	(70042, '2026-12-27 10:23:35.355552+00', 'Member 108 voted Yes', 13, NULL),
	(70043, '2026-12-27 10:23:35.370539+00', 'Member 109 voted Yes', 13, NULL),
	(70044, '2026-12-27 10:23:35.385878+00', 'Member 110 voted No', 13, NULL),
	(70045, '2026-12-27 10:23:35.406173+00', 'Poll has completed', 13, NULL),
	(70046, '2026-12-27 10:23:35.406174+00', 'Answer "Yes": 4 votes', 13, NULL),
	(70047, '2026-12-27 10:23:35.406175+00', 'Answer "No": 1 vote', 13, NULL),
	(70048, '2026-12-27 10:23:35.406176+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70049, '2026-12-27 10:23:35.406177+00', 'Question 1: 1 of 6 did not vote', 13, NULL),
	(70050, '2026-12-27 10:23:35.406178+00', 'Carried: 4 of 5 (80.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70051, '2026-12-27 10:23:35.406179+00', 'Fingerprint of this vote: b7af-f248-5f1b-0f26-008f-cf01-a1f3-d46b', 13, NULL),
	(70052, '2026-12-27 10:23:36.54763+00', 'A new poll has been posted for Discharge the board?', 13, NULL),
	(70053, '2026-12-27 10:23:36.547631+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70054, '2026-12-27 10:23:36.547632+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70055, '2026-12-27 10:23:36.547633+00', 'Question 2 is a secret ballot; its papers are signed by key f35e-13a5-f630-eec4-fb02-adea-e2ac-00cc', 13, NULL),
	(70056, '2026-12-27 10:23:36.547634+00', 'Ballots of question 2 are stamped by key c3f8-a114-b869-878b-d8c3-372f-c518-adaf', 13, NULL),
	(70057, '2026-12-27 10:23:36.547635+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70058, '2026-12-27 10:23:36.558711+00', 'Digest up to here: 28c7-f26e-04b8-fd03-78f7-0491-d8d2-1882', 13, NULL),
	(70059, '2026-12-27 10:23:37.616944+00', 'The urn of question 2 is open; papers given out: 6', 13, NULL),
	(70060, '2026-12-27 10:23:39.794015+00', 'Poll has completed', 13, NULL),
	(70061, '2026-12-27 10:23:39.794016+00', 'Answer "Yes": 3 votes', 13, NULL),
	(70062, '2026-12-27 10:23:39.794017+00', 'Answer "No": 2 votes', 13, NULL),
	(70063, '2026-12-27 10:23:39.794018+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70064, '2026-12-27 10:23:39.794019+00', 'Question 2: blank papers: 1', 13, NULL),
	(70065, '2026-12-27 10:23:39.79402+00', 'Question 2: 0 of 6 did not vote', 13, NULL),
	(70066, '2026-12-27 10:23:39.794021+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70067, '2026-12-27 10:23:39.794022+00', 'The list of question 2 has the root ad68-ad1a-8041-61bb-8e2c-b2f3-e487-9b61-4cf0-e1b4-e3d6-d69f-e0d6-e152-418e-e256; ballots: 6, papers: 6', 13, NULL),
	(70068, '2026-12-27 10:23:39.794023+00', 'Fingerprint of this vote: 7971-2d8d-6c7c-ae0f-7743-ed51-e3a5-61b7', 13, NULL),
	(70069, '2026-12-27 10:23:39.854571+00', 'Digest up to here: fddf-ec05-cef1-6c3b-e513-2df5-6235-2b29', 13, NULL),
	(70070, '2026-12-27 10:23:39.859885+00', 'Fingerprint of the minutes: 41b3-a932-5f9d-ed34-238a-69fa-5339-277a', 13, NULL),
	(70071, '2026-12-27 10:23:39.859886+00', 'This meeting is now finished', 13, NULL),
	(70072, '2026-12-27 10:23:39.939177+00', 'Digest up to here: 0129-ec00-db63-70f2-d1aa-e60e-6258-421e', 13, NULL),
	(70073, '2026-12-27 10:23:39.939178+00', 'Minutes: …/meeting/13/KEY/minutes (KEY stands for your own key)', 13, NULL),
	(70074, '2026-12-27 10:23:40.213839+00', 'Member Member 112 joined the meeting', 14, NULL),
	(70075, '2026-12-27 10:23:40.250528+00', 'Member Member 113 joined the meeting', 14, NULL),
	(70076, '2026-12-27 10:23:40.261996+00', 'Member Member 114 joined the meeting', 14, NULL),
	(70077, '2026-12-27 10:23:40.283511+00', 'Member Member 115 joined the meeting', 14, NULL),
	(70078, '2026-12-27 10:23:40.305314+00', 'Member Member 116 joined the meeting', 14, NULL),
	(70079, '2026-12-27 10:23:40.358628+00', 'This meeting is now open', 14, NULL),
	(70080, '2026-12-27 10:23:40.358629+00', 'Anything sent from now on will be part of the permanent record', 14, NULL),
	(70081, '2026-12-27 10:23:40.387784+00', 'Members on the roll: 6', 14, NULL),
	(70082, '2026-12-27 10:23:40.387785+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70083, '2026-12-27 10:23:40.387786+00', 'Fingerprint of the rules and the roll: e04a-dacd-1f74-8dc5-0a49-eb20-7593-7c7e', 14, NULL),
	(70084, '2026-12-27 10:23:40.396972+00', 'Member 117 gave Member 113 a proxy (recorded by Member 112: By letter)', 14, NULL),
	(70092, '2026-12-27 10:23:44.271582+00', 'mark df3d6d32-7507-49bc-b74e-8272bed37878', 14, 112),
	(70085, '2026-12-27 10:23:40.774941+00', 'A new poll has been posted for Discharge the board?', 14, NULL),
	(70086, '2026-12-27 10:23:40.774942+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70087, '2026-12-27 10:23:40.774943+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 14, NULL),
	(70088, '2026-12-27 10:23:40.774944+00', 'Question 1 is a secret ballot; its papers are signed by key 1066-9eeb-a48c-aa10-78f5-e282-3db1-29fb', 14, NULL),
	(70089, '2026-12-27 10:23:40.774945+00', 'Ballots of question 1 are stamped by key 01e2-ef9a-8a8a-f5d9-1d68-1096-9ce4-a402', 14, NULL),
	(70090, '2026-12-27 10:23:40.774946+00', 'Votes held for others, to be cast on Plenum''s page: Member 113 1', 14, NULL),
	(70091, '2026-12-27 10:23:42.222623+00', 'The urn of question 1 is open; papers given out: 6', 14, NULL);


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
	(5003, 'kBa_7r_uTL9dQZg2wfj9WK1buJ0gU3x-z62jJNK3zft_PQGzcRuaiw', 11, 101, NULL, NULL, true),
	(5004, 'X8x_V0G6GgaHTqopByIY9Oih0HASWafE3QLeF3INuipZ51WgfLH0rw', 11, 102, NULL, NULL, true),
	(5005, 'CGe4TUC7kI48YUSEIzOztmQS7kHD4MsF7a7A-CWiAdTcOHqVD5PUqA', 12, 103, NULL, NULL, true),
	(5006, '_eOdUuV88Kly_nECbGis9BuiGPtZ4rn5ZftrsqHtIq2rKBAg3BhG9g', 12, 104, NULL, NULL, true),
	(5007, '06G__CKN8BRUQpAHiuMbkOy_0ajFsAQUXKEesWg24tTpbgqVXcFFEQ', 12, 105, NULL, NULL, false),
	(5008, 'mrpqUDIwAaGft5OPh8cVFME6RcMVxnUdVmHp82lt0jOVdTJ0zcUq9g', 13, 106, NULL, NULL, true),
	(5009, 'mE3ysI9RKkbI478e9Ss7mRi3RPPZkUZHYDbCOc24eY32ViJshS9Wkg', 13, 107, NULL, NULL, true),
	(5010, 'EpL1xovjoXvRMVKQqBAst5BZtfXO2DI2PoN59L3hzyd570vFKlCEzg', 13, 108, NULL, NULL, true),
	(5011, 'ltJdDdRFsftKck_q6-Gqu06AiS_208tuFsvRruP4f33L4me9AUG3cg', 13, 109, NULL, NULL, true),
	(5012, 'WMVyQXxqoM1P08RYOBBXrQ7x9c_qDnkN5wL_uXwOTGas2Oyiz-o1kQ', 13, 110, NULL, NULL, true),
	(5013, 'hh1Gqc6QTqCW3KhPeXg5zeVB0V-moGLGuUN417t72M5nwPirE98tkw', 13, 111, NULL, NULL, true),
	(5014, 'aYDHkreIIfqEeiyWVJprgx0pk13V73jTnaBsJHYB_tsn68VYdmTpEA', 14, 112, NULL, NULL, true),
	(5015, 'T4gQTZAbINFEQ0X2M5xNJuty-YdA69mBaOMOYqpgZILCCfbfiFM7TA', 14, 113, NULL, NULL, true),
	(5016, 'ZMPLwu48oBgCNywIquT8WhGe3JyavtfwLS2a0ce1IqHA-F9he623xw', 14, 114, NULL, NULL, true),
	(5017, 'caOUNJZZ0uq7I4ZZ828sKRbFA5yXJwsz0uILsHwlupwh4VJBV23-4A', 14, 115, NULL, NULL, true),
	(5018, 'JFCoeIMi2RzzXWlz_3UAbi4B9d7uFqH69Jy5B_CkCQwMg5UljGo_mQ', 14, 116, NULL, NULL, true),
	(5019, 'io3B57_ONJcg9QfiJNToXiVK8_bOTqHoQQCYzAJ3Gv0PQe9PHl0jNQ', 14, 117, NULL, NULL, true);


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


