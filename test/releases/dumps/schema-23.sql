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
    day date;
    everybody boolean;
  begin
    select m.dateandtime::date, m.allmembers into day, everybody from membership_meeting m where m.id = meeting;
    if everybody then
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
-- Name: node_lives(integer); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.node_lives(node integer) RETURNS boolean
    LANGUAGE sql
    AS $$
    select not pg_try_advisory_xact_lock_shared(1349281137, node)
  $$;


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
-- Name: assembly; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.assembly (
    meeting_id bigint NOT NULL,
    rules jsonb NOT NULL,
    changed_by bigint NOT NULL,
    changed_at timestamp with time zone DEFAULT now() NOT NULL,
    roll_fixed_at timestamp with time zone,
    quorate boolean,
    opening jsonb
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
-- Name: chat_command; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.chat_command (
    room integer NOT NULL,
    id text NOT NULL,
    done_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: cluster; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.cluster (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    secret bytea DEFAULT (uuid_send(gen_random_uuid()) || uuid_send(gen_random_uuid())) NOT NULL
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
-- Name: hand; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.hand (
    meeting_id bigint NOT NULL,
    member_id bigint NOT NULL,
    yes boolean NOT NULL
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
    CONSTRAINT minutes_note_kind_check CHECK ((kind = ANY (ARRAY['correction'::text, 'approval'::text])))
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
    CONSTRAINT office_role_check CHECK ((role = ANY (ARRAY['secretary'::text, 'teller'::text, 'checker'::text])))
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
    CONSTRAINT poll_check CHECK (((ended_at IS NULL) = (ending IS NULL))),
    CONSTRAINT poll_ending_check CHECK ((ending = ANY (ARRAY['voted'::text, 'time'::text, 'ended'::text, 'finished'::text, 'aborted'::text]))),
    CONSTRAINT poll_kind_check CHECK ((kind = ANY (ARRAY['plain'::text, 'motion'::text, 'choice'::text, 'election'::text]))),
    CONSTRAINT poll_mode_check CHECK ((mode = ANY (ARRAY['named'::text, 'hidden'::text, 'secret'::text]))),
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
    changed_by bigint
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
	(1, 7, '2026-12-26 13:59:49.979823', 'Åsa', 'Hej'),
	(2, 7, '2026-12-26 13:59:50.018423', 'Åsa', 'Ça va ?');


--
-- Data for Name: sessions; Type: TABLE DATA; Schema: chat; Owner: -
--

INSERT INTO chat.sessions VALUES
	('FSmNTs4TCG1SgYBU', 'Åsa', 7);


--
-- Data for Name: assembly; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.assembly VALUES
	(13, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 106, '2026-12-26 13:59:50.676735+00', '2026-12-26 13:59:50.833519+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}'),
	(14, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 112, '2026-12-26 14:00:16.840767+00', '2026-12-26 14:00:16.889515+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}');


--
-- Data for Name: attendance; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.attendance VALUES
	(11, 101, '2026-12-26 13:59:48.375271+00', NULL, '2026-12-26 13:59:48.683904+00'),
	(11, 102, '2026-12-26 13:59:48.65229+00', NULL, '2026-12-26 13:59:48.683904+00'),
	(12, 103, '2026-12-26 13:59:49.320725+00', NULL, '2026-12-26 13:59:49.499915+00'),
	(12, 104, '2026-12-26 13:59:49.443423+00', NULL, '2026-12-26 13:59:49.499915+00'),
	(12, 105, '2026-12-26 13:59:49.558665+00', '2026-12-26 13:59:49.597487+00', '2026-12-26 13:59:49.558665+00'),
	(13, 106, '2026-12-26 13:59:50.49477+00', NULL, '2026-12-26 13:59:50.765977+00'),
	(13, 107, '2026-12-26 13:59:50.582475+00', NULL, '2026-12-26 13:59:50.765977+00'),
	(13, 108, '2026-12-26 13:59:50.600213+00', NULL, '2026-12-26 13:59:50.765977+00'),
	(13, 109, '2026-12-26 13:59:50.622881+00', NULL, '2026-12-26 13:59:50.765977+00'),
	(13, 110, '2026-12-26 13:59:50.652728+00', NULL, '2026-12-26 13:59:50.765977+00'),
	(14, 112, '2026-12-26 14:00:16.725068+00', NULL, '2026-12-26 14:00:16.885936+00'),
	(14, 113, '2026-12-26 14:00:16.768389+00', NULL, '2026-12-26 14:00:16.885936+00'),
	(14, 114, '2026-12-26 14:00:16.780796+00', NULL, '2026-12-26 14:00:16.885936+00'),
	(14, 115, '2026-12-26 14:00:16.807752+00', NULL, '2026-12-26 14:00:16.885936+00'),
	(14, 116, '2026-12-26 14:00:16.831867+00', NULL, '2026-12-26 14:00:16.885936+00');


--
-- Data for Name: ballot; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot VALUES
	(4, '\x1f544a0710912914ebb6569506e6b97b93bdbea8cbbb9ced70f14e708e501bbd', '\x7b22706b223a22424255325f4d336d444647316c6d393134566470525f326979514d4735566d417953665f6f357879566464345f5f4d6e493033484b52564c5a444230594c5241314c7030747a4344794d6f766b745363676a5f4e336530222c22707265666978223a22625548367777416730315a6b632d4c3731355a38392d646a4f796e54564f7a75384d754c546634484d5249222c227061706572223a224b474850653456323261326e484e514379736256516d7a77794d555844677a696e636876675f78347159483454704e444461324d7367352d634b366234516c365051657347346a5f45662d4f73774d63464469676e2d79597a5a543045385957765732566547564a474a505948416f4339395737523654524c4c4e61576a78726a556630596f4c6861344a36626b4f45616b684a327a7947656b6637322d42636335506f42444f334573475749675f33713451627978675a5659306f4a5278476578524d454e4c3371367532487377454f32443932726c5044707a7a74793848566f435850724c6c412d6876355a42734f6d584b4e52594147507949727356416f5941506a715a63473344644a3930617a472d346b78375633783947646d755f56636e45517465307a31394e593062715850625f6149456c326b494a6b2d736a376c4938454361466778364a49615069675570723651222c2263686f696365223a312c227369676e6174757265223a22364248576d645a696f5951447375466f65664e50536a6777756256796a62664f5a344a654a4f4649636f42613554534a69335531355f46466e364c794c62614a486c4d5f716f453066346f56677358795f4f686e6277227d', '\x4ee2ea2de93e858a7d14fddb399216ffad854bbfb2c4a82176a503f74719551f094dfa1c9b9fedb7ce92a7a5339d1304b92973769c858736105ad6650bc3ff0d'),
	(4, '\x3966fd441448e18debd437735759ec22bc7f92c24941e206fa05c2af2c99ef2c', '\x7b22706b223a22424e7878546d4b427556673539707a7150484e66585f48345f3765584a2d594a586b46764a515f6632475079514c4c366b50586b5a474e3258647342747a306e4254486c4757305642475a4d4b34346a484b3075754e51222c22707265666978223a226e6439524b52634463626444657037582d4d7359757965384d505151574c65434e5f435273796f766f6141222c227061706572223a224630566d505168465355444a4a4b5047634e7a5246307a7753756b3859664476594854794d4363615f754a466e777843634d4b6b4a4459395039565f79304b62557a39374f306d417072486b5078304652544e5f39544c36663769776f39504a426f453749503669707433674b4b4f797a46764466786e6561556868725177675137385a6154617161786d4635664c75563347373376495645536958775774487531415650725a5f7147456a786a32436748576f69423043613734356767354d65594c37727852554754344d454e686d49386d31524d6752414a66785851584d525649587a374f44546b6f764c78333279556a6e594c384170426b6256596c377551697a523575452d2d4e37534e4150506d4363707a66685f6f4865564d474a44314a7a774e674c484d3169617942726156312d3837595f6947624d6468453463656758574a4e396d4a5a6f57665141314e41684c77222c2263686f696365223a6e756c6c2c227369676e6174757265223a224c505a37447459534f7465492d3078584b49316b676f3656745979534f386155776844734d737a754f3447303044703564724e42706443595056615954734d42774d496b525a43736248794532715743584167475041227d', '\xc2248a9a59e5f94bfb79baf9d0d77d82483358ef1961b1e3d962d4af54e081dbf5c79911f25df08e831003650d9b17fff6b3705b8d3fd2ecfbc0b12b620c0105'),
	(4, '\x467083bca334118d830f3ae5989738469f9dd068ef4964b4a656325ac9a0c766', '\x7b22706b223a22424c4e315555486263366a34374f4f6e475932435a42376658464345596f4776557a4f724876576a7266454e4c4c4b7753503248775737556633413058705872516339704d7a395157554e4e736761566a54306a577277222c22707265666978223a222d792d5a75774376547041634143435531444b7274477a6f794c447248636a2d51316558714739724b6c51222c227061706572223a22623175395532535530784273492d30696f4365566857526749306a7644346e525765594c5a6b6b596f39337739534278746a47554b796258596a4a4c61756e7456484148684553672d48565162786f5a384c44433653736c6d6c4f5a4b4a464b53476735593974696576426f6d426e553847465a6162485331486943633075614f586c596a44446f39684471443662303174553538325f4478316a446c756d504f776b30385f65424c4e584a2d2d4b6d444579334c48665f58355a5662395443684f6e525a35433143774230344d6943476762666f7776386d7665493937437178544e794d2d2d6757464f616f7865395a785851316a79524d6a6356354f59534c72313263345776755275706163794a4631583544716d37394c7a544a58516a49457151474575726d6e6c70657564376b4b2d534e4f4e325968356d33736954433745655f41386a6b4a4d39746e5a524e6369343251222c2263686f696365223a302c227369676e6174757265223a226d6e74574a6b7069646b79646b464b49355842445a364b7a587651436632704559365773696270563139425369624a7878756a504348584a4f3845624349454a6841323144644638424e2d75664f6531784650704841227d', '\x537eabf520c03083fbc7aac910a1348dcaa0a9b0259f6dda87e81bb768ba7c6dd48b17d54417f430d9c6d5709aebbb9829b0ea0b753dac182b92b411a9fa3806'),
	(4, '\x5150f90b647e80f4c4f58c98f8662436db9f8690b565103c9e9c0de1267c7886', '\x7b22706b223a22424c4348667363564d4d3761486a4434787746566f4e433453456d4a523052594c4d4957376a32364d7a636a7867584a563744394770507a6c4b6d2d71646a75642d77397350796a2d58786536396e3442434363493159222c22707265666978223a2249595f636f4662476a3270394d4f7132776866483877537766507277327349454b6e556933426c506d6777222c227061706572223a22687a617858645267425458482d65486b32623851526b334b6a4d787769437669314a4f4d6e74727732672d4959776b772d4b34305774695751597646535f4d444d572d39316347344c6e654b7972645a5f775f57514d37615f596b4b414c63454f43487147494650787570774e4c2d377445573336544c62385a7651576a673030656d387266797146384d324168787a51526f52656e357945326447626b3037684d2d506d36376d5973484366725a6954644d76315a562d393672362d45674366713649425a7a58577a61537857785430494c354d367977323230687a75555f747839514744612d68614b6f6c7259536f5751354a57467a3376494c4f767873694b4c586546727a795846444b62664d5f494c357475364969634a374870546359664632324c6a716554364944624b3673436b366b555353417657336a2d4b3148496a4e7658476f38707257304b413056554a377551222c2263686f696365223a302c227369676e6174757265223a22324c4b485454466d5455653362346e7654705f52636a70476f3932666f566b43464469702d6f6255526355722d4a43494c775054396f38592d7630377a4b3372396c786630596b6b67734f4d766a6a6775336d476c41227d', '\x11bad7dbc5fd2147bf5a1aecfea693bf6a4c07a7d00979c02e3973da41fcd6709c9e79819ae76b37a0d0eccaa7583a767504af922a6a2f948c25077d5a17710c'),
	(4, '\x7c9a89e4f777c6f55d0e8a9f1995e2753f55c5dc6a5ddf38b5573e2e83903f24', '\x7b22706b223a224242477551477a776c50744c4b3337386b30766e6c333057732d6d4e4d784a2d526d586f5f714f335a7859514b42364672375a61717339696764514d686e65616a2d5362327a5a5741753633575756387355374e417941222c22707265666978223a226d4f645f584a423452697863634c39586d4e65395f6b4c48625434362d336e484439786f3838414c536a6f222c227061706572223a2258675f3359314b5373393547484c4e346f5f36737a767a5a304b4e67354958426d6155534d5834303451676c6b3262744e487a62576a335f725249427739515938416d506a4275506c434a7934526d6a4a3048705f362d78506b44426354375954627a63755f5769665f394f334244482d5046764e635479466555615f6e6f4e4f3651376d52586e6e5f6a33693463436263447a5448335a2d716a34476c44645f76394b31437077755f32716173514e72763346734a3572486d483761775463633230315236614c4b6a436153496d4765344d616a416f45797447784d4c6261416c6c4561565750666c2d526a484161575a48674872656352714857464f4830757369474c4457414972613939566c7732485a424e6f54576d336a7a425f38373242366e65783556576f59326e58504e41557574557678563730675962737073646677416931546c6945706c4352504b6f5a61644867222c2263686f696365223a312c227369676e6174757265223a22486f37734b417852703041535f6e4e4f33576147395f7764684e7a6d6676764b684f514c384a37306e796a36306e5759745348483670303847706e764d344d586b7a4f4c64374c736d77347671674b2d716e6e6d3941227d', '\xbf6c560a5622e5f1c287d7bceca3f882ef9cd7e26a2dbae6ed191ca6a199e8aa06e5ce8d3dea0a68a2c4b6724d39d72eddff7af6656513067543db244ddb7a01'),
	(4, '\x8a070a78156ab7154cba5053d66454b9401cc7f9d72bac0996afd63360a8edad', '\x7b22706b223a224244766d3965744c504453647532355a76725f5177434f58564f586e30557830582d624a393249536e5a445a54435a61704f6d7047304b423778334938617579356f2d64593276656a594b72415f326151673934396b45222c22707265666978223a22524f54337a5557704372576136653532724b436d5f3477665834614b52704b365a73306a33756c41386859222c227061706572223a2263526a6956334c466d616355486c5374466466335f30576f5a753232344f53457934394c5a78457971634d596f4f6b6b6347495a63385864734a57356b70644a7a493853335a6637317362706e613063774f4838495932686f717734465745644148737670792d356c47774d466f4d5733334666425561564846496470764232584b42376e687742626c30775f4c3265683371692d32785a576a345a3970587678746b4f4336696f66367a446969314f433333346569746d426c515f49422d42744e677755796c5a33746947574a31426466384a6873672d6a4b4a5a365a6b72534c786870725a5441437a6f58354a576d466769366175536d734a5675667a346962644a774e34773233515f685977365f6f4935756c72783736335368436c46616d55517235487a315172613369754c712d4a5044787562506f5f695154385a6b5a4d4a5a78585a72656b4c66437a304359496f6451222c2263686f696365223a302c227369676e6174757265223a226f32776d493448664b6a57563841786a68564167457972797a593963514b6b474f77396b45577a45764b66765a473034766a6f765a483268524d355948723350473370656e7070483743715f4c3443484f334c434451227d', '\x3d3d8dfddc3a45ab9930221214d67f3d0680cad27835b9f4b6c2e4f310be40a642c087980f7c7b3abad738634cfdaf342f8132225c657c82a7a8d62dc3cc380a');


--
-- Data for Name: ballot_key; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot_key VALUES
	(4, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100a820dcdf437ded736229154ba784e3050116ff85faa7110891236431cba80a942b952d3ca6077671d9a8675bf17096d2b0c34cfa764b1a3ed53a857e3227d0b6eecc2bae53121f03019725276e013ad879d121f14c680273b993f1c4118671e26f835778735c9996b11221753fd46f8127cd550f870505d3cfc742825bc557fc0160c343e112df82fe5c043fa3a5ac5323a9649c9011c049aa5848502979aa96fa093f3125c82c0289b23cdebc22211723031733b90152212c809d13f111396a8ae92ac201b88f555e1445c38c7d717fa3468e946a32914f709f19d862f80c962dac093392b5db12916847ea7c9efef784dd31596ee6d3f3f674572eda79c9830203010001', NULL, '\x302a300506032b65700321005aa886cd446e2bd8d76a54a003a31676167bfcbc364ff04d25a623c2654a167f', NULL),
	(5, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100e3358a66b472276796fb9ca3a54652dc99857d84bfeeec4f73d37569ff111a66897a113236d54fa895772293458bdb5f3a3eaacca78d151433f816d6f1eb958d08a34f4de9b9fdf62502ae94ac9e6e3348d75b9feba7b7d0e97a2cc81596697c4c73cf04721da350a7c58cf714b3819409475f741b0dbc6c1aefacb84255d01ef7b0a28c2cbdfd73f8b6573a4c2eac31fdf1ad8ddd9432f50ad7abbca5a6aabe4e31c8d0e765a512872d7541a28a768801f5d282f8889038e8fbaaeb4d8d22e40f471870c4d022f8cd4c6814e52faf88b621e59c39177c96f055ca53c24ea52dced9374983d39b4a4368e4ccdccce70c5594680adc2378700a9a4eb7c23d1d370203010001', '\x308204bf020100300d06092a864886f70d0101010500048204a9308204a50201000282010100e3358a66b472276796fb9ca3a54652dc99857d84bfeeec4f73d37569ff111a66897a113236d54fa895772293458bdb5f3a3eaacca78d151433f816d6f1eb958d08a34f4de9b9fdf62502ae94ac9e6e3348d75b9feba7b7d0e97a2cc81596697c4c73cf04721da350a7c58cf714b3819409475f741b0dbc6c1aefacb84255d01ef7b0a28c2cbdfd73f8b6573a4c2eac31fdf1ad8ddd9432f50ad7abbca5a6aabe4e31c8d0e765a512872d7541a28a768801f5d282f8889038e8fbaaeb4d8d22e40f471870c4d022f8cd4c6814e52faf88b621e59c39177c96f055ca53c24ea52dced9374983d39b4a4368e4ccdccce70c5594680adc2378700a9a4eb7c23d1d3702030100010282010013f820b1e62a224c7878a4cbbd3af10d7270c91761c71dfdddb0382198c968089b0c9f764a5b7524dbfe1c8bd510f5b6e8e7991b639e82bbc3d58a2c5a16da8e0ab44fc40946cf8b52b569a2a78945263cc0b0ccdd69603e7c46c0a8d53ce30889afa40240055ad53be9a0fa1657b08bd244f39ec0c1f44d8c10849dad36dd93b0c4f4b2ea907a193f252e28b7916f2bc0d39d6b955a86fa8fa1bc7aaf7225f0520b4d0b5f8f705c993e0b640be5437ec662784eadae48e9a4297fa564b042262b1fb7f8cad6252c8c09d4300fcadcf28b47c8bf97eb24e541166c27763143f06f39c20a2fc6ff26b89a7cb2fccd9bd0a53b48e4f9982a3ec7094fe4da5fb00102818100fa4d6b0133eebb2066d59c32dc787b3b57d232e16e2b18691494cd0bc036ad07cceca7a113c0f6e2cb41ca9dbb4f6725abcd5d964e728abc954f574c129e0741af7f2c087c9348516838a7c69d70e16d9649479476391adf53f7e39fa06af98db6ff7318fef6cead23758786d3a8456b719e9db21a3e22252949ec059653b9d102818100e8618d3cc84da12ee46fc8a2343d00bba076500ae3c2dde04a563e2390f4bac23d32ae66bbb231eb0a61814d88f343d3acdbb701bb49a3b60e8e4a6d42814afe3a8aa15cc792e5e9796a7f27b40f4e38a019263c5a91b92a8b7e06162952dd53dd162791dc46cd6d22bdcb9ba867cdcb82b801cd44de0e2966a4b322121c208702818100944e30bbaab8a5d961f4e932dd9ce96f54eeafc51050aa8b006dd63c432c62437ff12cb56d0de57aa5721b0a704470da4a3c495a58aad7773b84a235e9c60688ade24d05ce423a143a0b6fa567fdcd23f06b04e57b53049014a1891638a789aba525205e4c1b9283d5c1ba86717c7f7d54f9e577f4c2a1daa0e732d870a4b5310281810082fe128eb3dec6c0573708231f4d4fef74399d4f362aafc5f241814fad33b75f2cfe37bf6388c488d8d633fc4ff9c93f364eb86fba727d5d700117c5555aeaba3aa7d0e42b000ca83ab024b36dd5bee33ea44ea070f17a2e986956e7012e5be31d5a92bdaf2d1e39a9fed11a92a8c9223232a5995f7bc901df817214ff9e695b02818100cd4ea6293b80e777f838b1e45b85d0f7ea0179ba128a88b40e6e73be9635b5de308ea5fb7acf55e9b2494b21c6633d4c497f505ef265b400d0ecbec38e8a7b6f005cdbcb96fff302f08983e66e663eeab7b3cf482b538ef02813fcbf226c680125b39ccd7cd3ee06bdbeb3a2200bad526e666738ce091d897f5373a85b49311f', '\x302a300506032b6570032100585cb6def2ff055137e262b5ac992dea61f4784ac43495657c585de6e6230ceb', '\x302e020100300506032b657004220420e0608c2c93da37a77bea38756cccfdca0380db7871acc3d9c8f038bb825cd923');


--
-- Data for Name: ban; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ban VALUES
	(12, 105, 103, '2026-12-26 13:59:49.597487+00');


--
-- Data for Name: chat_command; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: cluster; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.cluster VALUES
	('910a8e1e-e950-41ef-9ca4-5f4ec886336f', '\x2260990a8d0c4e4c8f758578e142b2381689d6bc23bf446bbdf601e1d4e69e94');


--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(11, 101, 'ask-1', '2026-12-26 13:59:48.683904+00'),
	(11, 101, 'ask-2', '2026-12-26 13:59:48.775772+00'),
	(11, 101, 'ask-3', '2026-12-26 13:59:48.907302+00'),
	(12, 103, 'ask-4', '2026-12-26 13:59:49.499915+00'),
	(12, 103, 'ask-5', '2026-12-26 13:59:49.597487+00'),
	(12, 103, 'ask-6', '2026-12-26 13:59:49.692211+00'),
	(12, 103, 'ask-7', '2026-12-26 13:59:49.718897+00'),
	(13, 106, 'ask-9', '2026-12-26 13:59:50.676735+00'),
	(13, 106, 'ask-10', '2026-12-26 13:59:50.726242+00'),
	(13, 106, 'ask-11', '2026-12-26 13:59:50.765977+00'),
	(13, 106, 'ask-12', '2026-12-26 13:59:50.900355+00'),
	(13, 106, 'ask-13', '2026-12-26 13:59:50.91745+00'),
	(13, 107, 'ask-14', '2026-12-26 13:59:50.929331+00'),
	(13, 106, 'ask-15', '2026-12-26 13:59:50.948731+00'),
	(13, 106, 'ask-16', '2026-12-26 13:59:50.964329+00'),
	(13, 106, 'ask-17', '2026-12-26 13:59:50.977858+00'),
	(13, 106, 'ask-18', '2026-12-26 13:59:50.994698+00'),
	(13, 107, 'ask-19', '2026-12-26 13:59:51.023833+00'),
	(13, 108, 'ask-20', '2026-12-26 13:59:51.033408+00'),
	(13, 109, 'ask-21', '2026-12-26 13:59:51.052802+00'),
	(13, 110, 'ask-22', '2026-12-26 13:59:51.069024+00'),
	(13, 106, 'ask-23', '2026-12-26 13:59:51.085857+00'),
	(13, 106, 'ask-24', '2026-12-26 13:59:52.138124+00'),
	(13, 106, 'ask-31', '2026-12-26 14:00:16.412714+00'),
	(14, 112, 'ask-32', '2026-12-26 14:00:16.840767+00'),
	(14, 112, 'ask-33', '2026-12-26 14:00:16.857299+00'),
	(14, 112, 'ask-34', '2026-12-26 14:00:16.885936+00'),
	(14, 112, 'ask-35', '2026-12-26 14:00:16.908785+00'),
	(14, 112, 'ask-36', '2026-12-26 14:00:17.412932+00');


--
-- Data for Name: document; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.document OVERRIDING SYSTEM VALUE VALUES
	(1, 'plan', 13, '2026-12-26 14:00:34.060545+00', NULL);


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
-- Data for Name: hand; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: item; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.item VALUES
	(13, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-26 13:59:50.726242+00', '[]'),
	(14, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-26 14:00:16.857299+00', '[]');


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
-- Data for Name: mandate; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.mandate OVERRIDING SYSTEM VALUE VALUES
	(1, 13, 111, 107, 'chair', 'By letter', 106, '2026-12-26 13:59:50.900355+00', NULL, NULL, false),
	(2, 14, 117, 113, 'chair', 'By letter', 112, '2026-12-26 14:00:16.908785+00', NULL, NULL, false);


--
-- Data for Name: migration; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.migration VALUES
	(1, '2026-12-26 13:59:47.532422+00'),
	(2, '2026-12-26 13:59:47.532422+00'),
	(3, '2026-12-26 13:59:47.532422+00'),
	(4, '2026-12-26 13:59:47.532422+00'),
	(5, '2026-12-26 13:59:47.532422+00'),
	(6, '2026-12-26 13:59:47.532422+00'),
	(7, '2026-12-26 13:59:47.532422+00'),
	(8, '2026-12-26 13:59:47.532422+00'),
	(9, '2026-12-26 13:59:47.532422+00'),
	(10, '2026-12-26 13:59:47.532422+00'),
	(11, '2026-12-26 13:59:47.532422+00'),
	(12, '2026-12-26 13:59:47.532422+00'),
	(13, '2026-12-26 13:59:47.532422+00'),
	(14, '2026-12-26 13:59:47.532422+00'),
	(15, '2026-12-26 13:59:47.532422+00'),
	(16, '2026-12-26 13:59:47.532422+00'),
	(17, '2026-12-26 13:59:47.532422+00'),
	(18, '2026-12-26 13:59:47.532422+00'),
	(19, '2026-12-26 13:59:47.532422+00'),
	(20, '2026-12-26 13:59:47.532422+00'),
	(21, '2026-12-26 13:59:47.532422+00'),
	(22, '2026-12-26 13:59:47.532422+00'),
	(23, '2026-12-26 13:59:47.532422+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(13, 1, 70063, '{"attendance":[{"id":106,"isEntitled":true,"name":"Member 106","stays":[{"came":"2026-12-26T14:59:50+01:00","via":null,"went":null}]},{"id":107,"isEntitled":true,"name":"Member 107","stays":[{"came":"2026-12-26T14:59:50+01:00","via":null,"went":null}]},{"id":108,"isEntitled":true,"name":"Member 108","stays":[{"came":"2026-12-26T14:59:50+01:00","via":null,"went":null}]},{"id":109,"isEntitled":true,"name":"Member 109","stays":[{"came":"2026-12-26T14:59:50+01:00","via":null,"went":null}]},{"id":110,"isEntitled":true,"name":"Member 110","stays":[{"came":"2026-12-26T14:59:50+01:00","via":null,"went":null}]}],"chairs":["Member 106"],"entitled":6,"finished":"2026-12-26T15:00:16+01:00","format":"plenum-minutes-1","items":[{"id":1,"kind":"other","label":"1","mover":"","notes":"","state":"planned","text":"Of last year","title":"Accounts"}],"key":"MCowBQYDK2VwAyEAOd2EvZUiK7pVUTvmmhBazESeTGs3I5rWTfvIURlctKE","mandates":[{"ended":null,"given":"2026-12-26T14:59:50+01:00","holder":"Member 107","note":"By letter","principal":"Member 111","source":"chair"}],"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-26T14:59:50+01:00","timezone":"Europe/Paris"},"officers":[{"name":"Member 107","role":"secretary"}],"opened":"2026-12-26T14:59:50+01:00","opening":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":106,"name":"Member 106"},"closes":"2026-12-26T15:04:50+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":1,"of":5,"tally":[4,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"ended":"2026-12-26T14:59:51+01:00","ending":"ended","id":3,"item":null,"opened":"2026-12-26T14:59:50+01:00","present":6,"question":"Accept the accounts?","tally":[4,1,0],"voters":5,"votes":[{"answer":0,"by":null,"name":"Member 106"},{"answer":0,"by":null,"name":"Member 107"},{"answer":0,"by":null,"name":"Member 108"},{"answer":0,"by":null,"name":"Member 109"},{"answer":1,"by":null,"name":"Member 110"}]},{"answers":["Yes","No","Abstain"],"ballots":{"answers":["Yes","No","Abstain"],"ballots":[{"choice":1,"paper":"KGHPe4V22a2nHNQCysbVQmzwyMUXDgzinchvg_x4qYH4TpNDDa2Msg5-cK6b4Ql6PQesG4j_Ef-OswMcFDign-yYzZT0E8YWvW2VeGVJGJPYHAoC99W7R6TRLLNaWjxrjUf0YoLha4J6bkOEakhJ2zyGekf72-Bcc5PoBDO3EsGWIg_3q4QbyxgZVY0oJRxGexRMENL3q6u2HswEO2D92rlPDpzzty8HVoCXPrLlA-hv5ZBsOmXKNRYAGPyIrsVAoYAPjqZcG3DdJ90azG-4kx7V3x9Gdmu_VcnEQte0z19NY0bqXPb_aIEl2kIJk-sj7lI8ECaFgx6JIaPigUpr6Q","pk":"BBU2_M3mDFG1lm914VdpR_2iyQMG5VmAySf_o5xyVdd4__MnI03HKRVLZDB0YLRA1Lp0tzCDyMovktScgj_N3e0","prefix":"bUH6wwAg01Zkc-L715Z89-djOynTVOzu8MuLTf4HMRI","signature":"6BHWmdZioYQDsuFoefNPSjgwubVyjbfOZ4JeJOFIcoBa5TSJi3U15_FFn6LyLbaJHlM_qoE0f4oVgsXy_Ohnbw","stamp":"TuLqLek-hYp9FP3bOZIW_62FS7-yxKghdqUD90cZVR8JTfocm5_tt86Sp6UznRMEuSlzdpyFhzYQWtZlC8P_DQ"},{"choice":null,"paper":"F0VmPQhFSUDJJKPGcNzRF0zwSuk8YfDvYHTyMCca_uJFnwxCcMKkJDY9P9V_y0KbUz97O0mAprHkPx0FRTN_9TL6f7iwo9PJBoE7IP6ipt3gKKOyzFvDfxneaUhhrQwgQ78ZaTaqaxmF5fLuV3G73vIVESiXwWtHu1AVPrZ_qGEjxj2CgHWoiB0Ca745gg5MeYL7rxRUGT4MENhmI8m1RMgRAJfxXQXMRVIXz7ODTkovLx32yUjnYL8ApBkbVYl7uQizR5uE--N7SNAPPmCcpzfh_oHeVMGJD1JzwNgLHM1iayBraV1-87Y_iGbMdhE4cegXWJN9mJZoWfQA1NAhLw","pk":"BNxxTmKBuVg59pzqPHNfX_H4_7eXJ-YJXkFvJQ_f2GPyQLL6kPXkZGN2XdsBtz0nBTHlGW0VBGZMK44jHK0uuNQ","prefix":"nd9RKRcDcbdDep7X-MsYuye8MPQQWLeCN_CRsyovoaA","signature":"LPZ7DtYSOteI-0xXKI1kgo6VtYySO8aUwhDsMszuO4G00Dp5drNBpdCYPVaYTsMBwMIkRZCsbHyE2qWCXAgGPA","stamp":"wiSKmlnl-Uv7ebr50Nd9gkgzWO8ZYbHj2WLUr1Tggdv1x5kR8l3wjoMQA2UNmxf_9rNwW40_0uz7wLErYgwBBQ"},{"choice":0,"paper":"b1u9U2SU0xBsI-0ioCeVhWRgI0jvD4nRWeYLZkkYo93w9SBxtjGUKybXYjJLauntVHAHhESg-HVQbxoZ8LDC6SslmlOZKJFKSGg5Y9tievBomBnU8GFZabHS1HiCc0uaOXlYjDDo9hDqD6b01tU582_Dx1jDlumPOwk08_eBLNXJ--KmDEy3LHf_X5ZVb9TChOnRZ5C1CwB04MiCGgbfowv8mveI97CqxTNyM--gWFOaoxe9ZxXQ1jyRMjcV5OYSLr12c4WvuRupacyJF1X5Dqm79LzTJXQjIEqQGEurmnlpeud7kK-SNON2Yh5m3siTC7Ee_A8jkJM9tnZRNci42Q","pk":"BLN1UUHbc6j47OOnGY2CZB7fXFCEYoGvUzOrHvWjrfENLLKwSP2HwW7Uf3A0XpXrQc9pMz9QWUNNsgaVjT0jWrw","prefix":"-y-ZuwCvTpAcACCU1DKrtGzoyLDrHcj-Q1eXqG9rKlQ","signature":"mntWJkpidkydkFKI5XBDZ6KzXvQCf2pEY6WsibpV19BSibJxxujPCHXJO8EbCIEJhA21DdF8BN-ufOe1xFPpHA","stamp":"U36r9SDAMIP7x6rJEKE0jcqgqbAln23ah-gbt2i6fG3UixfVRBf0MNnG1XCa67uYKbDqC3U9rBgrkrQRqfo4Bg"},{"choice":0,"paper":"hzaxXdRgBTXH-eHk2b8QRk3KjMxwiCvi1JOMntrw2g-IYwkw-K40WtiWQYvFS_MDMW-91cG4LneKyrdZ_w_WQM7a_YkKALcEOCHqGIFPxupwNL-7tEW36TLb8ZvQWjg00em8rfyqF8M2AhxzQRoRen5yE2dGbk07hM-Pm67mYsHCfrZiTdMv1ZV-96r6-EgCfq6IBZzXWzaSxWxT0IL5M6yw220hzuU_tx9QGDa-haKolrYSoWQ5JWFz3vILOvxsiKLXeFrzyXFDKbfM_IL5tu6IicJ7HpTcYfF22LjqeT6IDbK6sCk6kUSSAvW3j-K1HIjNvXGo8prW0KA0VUJ7uQ","pk":"BLCHfscVMM7aHjD4xwFVoNC4SEmJR0RYLMIW7j26MzcjxgXJV7D9GpPzlKm-qdjud-w9sPyj-Xxe69n4BCCcI1Y","prefix":"IY_coFbGj2p9MOq2whfH8wSwfPrw2sIEKnUi3BlPmgw","signature":"2LKHTTFmTUe3b4nvTp_RcjpGo92foVkCFDip-obURcUr-JCILwPT9o8Y-v07zK3r9lxf0YkkgsOMvjjgu3mGlA","stamp":"EbrX28X9IUe_Whrs_qaTv2pMB6fQCXnALjlz2kH81nCcnnmBmudrN6DQ7MqnWDp2dQSvkipqL5SMJQd9WhdxDA"},{"choice":1,"paper":"Xg_3Y1KSs95GHLN4o_6szvzZ0KNg5IXBmaUSMX404Qglk2btNHzbWj3_rRIBw9QY8AmPjBuPlCJy4RmjJ0Hp_6-xPkDBcT7YTbzcu_Wif_9O3BDH-PFvNcTyFeUa_noNO6Q7mRXnn_j3i4cCbcDzTH3Z-qj4GlDd_v9K1Cpwu_2qasQNrv3FsJ5rHmH7awTcc201R6aLKjCaSImGe4MajAoEytGxMLbaAllEaVWPfl-RjHAaWZHgHrecRqHWFOH0usiGLDWAIra99Vlw2HZBNoTWm3jzB_872B6nex5VWoY2nXPNAUutUvxV70gYbspsdfwAi1TliEplCRPKoZadHg","pk":"BBGuQGzwlPtLK378k0vnl30Ws-mNMxJ-RmXo_qO3ZxYQKB6Fr7Zaqs9igdQMhneaj-Sb2zZWAu63WWV8sU7NAyA","prefix":"mOd_XJB4RixccL9XmNe9_kLHbT46-3nHD9xo88ALSjo","signature":"Ho7sKAxRp0AS_nNO3WaG9_wdhNzmfvvKhOQL8J70nyj60nWYtSHH6p08GpnvM4MXkzOLd7Lsmw4vqgK-qnnm9A","stamp":"v2xWClYi5fHCh9e87KP4gu-c1-JqLbrm7RkcpqGZ6KoG5c6NPeoKaKLEtnJNOdcu3f969mVlEwZ1Q9skTdt6AQ"},{"choice":0,"paper":"cRjiV3LFmacUHlStFdf3_0WoZu224OSEy49LZxEyqcMYoOkkcGIZc8XdsJW5kpdJzI8S3Zf71sbpna0cwOH8IY2hoqw4FWEdAHsvpy-5lGwMFoMW33FfBUaVHFIdpvB2XKB7nhwBbl0w_L2eh3qi-2xZWj4Z9pXvxtkOC6iof6zDii1OC334eitmBlQ_IB-BtNgwUylZ3tiGWJ1Bdf8Jhsg-jKJZ6ZkrSLxhprZTACzoX5JWmFgi6auSmsJVufz4ibdJwN4w23Q_hYw6_oI5ulrx763ShClFamUQr5Hz1Qra3iuLq-JPDxubPo_iQT8ZkZMJZxXZrekLfCz0CYIodQ","pk":"BDvm9etLPDSdu25Zvr_QwCOXVOXn0Ux0X-bJ92ISnZDZTCZapOmpG0KB7x3I8auy5o-dY2vejYKrA_2aQg949kE","prefix":"ROT3zUWpCrWa6e52rKCm_4wfX4aKRpK6Zs0j3ulA8hY","signature":"o2wmI4HfKjWV8AxjhVAgEyryzY9cQKkGOw9kEWzEvKfvZG04vjovZH2hRM5YHr3PG3penppH7Cq_L4CHO3LCDQ","stamp":"PT2N_dw6RauZMCISFNZ_PQaAytJ4Nbn0tsLk8xC-QKZCwIeYD3x7OrrXOGNM_a80L4EyIlxlfIKnqNYtw8w4Cg"}],"blank":1,"electors":6,"format":"plenum-ballots-1","key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAqCDc30N97XNiKRVLp4TjBQEW_4X6pxEIkSNkMcuoCpQrlS08pgd2cdmoZ1vxcJbSsMNM-nZLGj7VOoV-MifQtu7MK65TEh8DAZclJ24BOth50SHxTGgCc7mT8cQRhnHib4NXeHNcmZaxEiF1P9RvgSfNVQ-HBQXTz8dCglvFV_wBYMND4RLfgv5cBD-jpaxTI6lknJARwEmqWEhQKXmqlvoJPzElyCwCibI83rwiIRcjAxczuQFSISyAnRPxETlqiukqwgG4j1VeFEXDjH1xf6NGjpRqMpFPcJ8Z2GL4DJYtrAkzkrXbEpFoR-p8nv73hN0xWW7m0_P2dFcu2nnJgwIDAQAB","meeting":13,"papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"poll":4,"question":"Discharge the board?","stampKey":"MCowBQYDK2VwAyEAWqiGzURuK9jXalSgA6MWdhZ7_Lw2T_BNJaYjwmVKFn8","tally":[3,2,0]},"by":{"id":106,"name":"Member 106"},"closes":"2026-12-26T15:05:03+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"secret","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":1,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"ended":"2026-12-26T15:00:16+01:00","ending":"voted","id":4,"item":null,"opened":"2026-12-26T14:59:52+01:00","present":6,"question":"Discharge the board?","tally":[3,2,0],"voters":6,"votes":null}],"previous":null,"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"bd206584b7a080454c069540a19fda53c9cc905fc084885e7a4ba8417fae2eb9","isChanged":false,"line":70028},{"hash":"d5aec35f53dd9a85027e921a2fa4f7169d40dcad0b249b142acb48a3855f3897","isChanged":false,"line":70029},{"hash":"3c5b6ae937c93a6e8a4ae614098510b7cd0df0c7a97455f1ddb4953555c85c90","isChanged":false,"line":70049},{"hash":"13f8ed224fc7080c5907df152ce5d0153003a80b4fa72aef0a8444ddd10a3ab2","isChanged":false,"line":70062},{"hash":"5143840197ba02bd1422ad22b68d97b0a798c0b725f513938dcbd1c67b83eab0","isChanged":false,"line":70063}],"version":1}', 'MCowBQYDK2VwAyEAOd2EvZUiK7pVUTvmmhBazESeTGs3I5rWTfvIURlctKE', 'q0CksGCnRm6H5i5Ow_CrcdS_CmYK0hiWusH-AX28FGMYyi-WMFQ3idnpRQdMt7BrSHUZJtwOLqDXZFIn8RkPDw', '2026-12-26 14:00:16.513884+00');


--
-- Data for Name: minutes_note; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes_note OVERRIDING SYSTEM VALUE VALUES
	(1, 13, 1, 'approval', 106, 'Member 106', '', 'MCowBQYDK2VwAyEAOd2EvZUiK7pVUTvmmhBazESeTGs3I5rWTfvIURlctKE', 'DUU1SVjkzceK7YR7V0kBzjN-Zu-iuLySDlV19UyYeJX9aqv33u88Y0gwd64GGhhSYQb_PO-q9lrjpMxso9NMBA', '2026-12-26T15:00:16+01:00');


--
-- Data for Name: node; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: office; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.office VALUES
	(13, 107, 'Member 107', 'secretary', 106, '2026-12-26 13:59:50.920789+00', NULL);


--
-- Data for Name: paper; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.paper VALUES
	(4, 106, 106, '\x7851511fc242c889f236601b2e8d55c9c8cf7a4b43daedf350af12aaba9bc40d826d4ced6e62a64968a882806e650bb9f30c6fd36b61e153ceaea543785642e23462eeda8e6358f67421351f2e83aaa12f1d8ef373133e2853d94c8d4f01905ed080f69daf4bf4b4dd32733e3bb171bc06b3731576eaec824fe53e0693e1924b94517200fc7a386894e3f2d918e807a884008f9208672fccc70c07b6c11eaabcdc35c15de03b79a3f4ab8f3d67ee4787a9fb6d91b43e4a3aacf0f47317cc1b622f61647646a6e847a3b2ae04dfb7ea8fc690ea2e4c01adba4f44a2a1dbf7e0e3c2b1d29f047bf90e2c625feb3339cf88cbe755093e952a93de2cfaec4deaa74e', '\x336def6595b7b4c7fc7f14c2eb18d0b038e4aae0c08dd8aa88db886d1d787e1935dd5d4b3d5d7f27120cd4a3c257e6a754d2feabeffc32ccb7306de87b25eec23e2c6cd4c6bdcc26f3f3fb8c23ac460d8808ed50bffdf1e8ab519a39202dc9165234f1b12e3d3b3491b0f0e8c5d423dca9ee5e7dd3f350bf28621547b570e7c569f6473b27d600541e72c5880390c963c71cf3e312c28bb2cef5293f933ceef54e63411ee42f6a4963289bfcd5db50f8093ba4b08e9bdb9221b844d18926ff7fe8d2fdea8d075bb821f6a70bc6553bbb73aa69acf4c3fecaf6925ae85dd51a488ee609d4f5e8ebef1057eea7d77744537eb14ef6d4a669159bd1728310c0728a', NULL),
	(4, 107, 107, '\x7de3bd0b99b498ef4a9c391d8f3f7fd471896939790481601f6166ecdfe4ea55daed3ef6f0c7eddd396cb12c2601a9ebec7675b8f4115c0c0f9665b983ef224c9cd15f8e1e26fdad95638ce82954e720391a8054a94edc2030f73429f4500bda203920aa2f1a66bd847be5160f9dd0dc7c85dfc178b07c1213ee2d31ddff7bd1d822346b17d554131bb95e1bcf03070c30684a93bd2753e782a178551d0f5300202a4c67d444119de06651b8f34525a628ace6b293b4cb4e4ca86d0cee1e0b80a1851cca09d47782b05ce0e23db447c3e28908b9f51498dd5a4862d52cf5025df1d499085436d32973eacc403c46aaaa416e0194f40747543e9dbfb47c3be6db', '\x80b8006b9408632e6d4f1cb7d21fcc747d228ee8d1f4ab12694a2a49c773647a88b0901c48e4734da37b64646f50a5217932ca7e12ec6b11b172e116144efbef97a83abac0ab368b3e6947920a21c46de8185e5c9e7720ec43d776a6c01a12bed8c6fc74a675010551cfc136a9b1359dcf6bfe61fdce0bdc5ae884db8a8abecd170c85335fee9f7c3c02a5bedded052dc9b1cc67b13e7037ea141e5f2596e38c5b5ce0247516f51035332abc70856cccb1a075e71d20a9c2e2aaf451e62d4db7f08b572d82926cc7ab9d6727099fdb720abd338306147dac9c8c119b1971a91ac14cd94a07f71a569a0f9308c13362761a016199221fe6a0679510e7a155d01a', NULL),
	(4, 108, 108, '\x36515ddb8de0ecab69a223f138c333a966372aa3e6db2090527db21fa34bcd739c17ace1157d97e664ce67aca6d61d2534b6b7dad46454f2cd220768526e20d1699a804b017697fa1b5cafc836b40aad848af4871cbc89847c75ae24629b485a32a24585c086667707a1be2cd753f8fe61dee88b152dc1e8ff1f19f003753ebd51febcb63da413d1d9417bb7c788df0dbe31944d58f65cd3e47e7df79fce1e34afa02214b21edfacbd242a20314b25630a615ff5635a10edac1806891c2d3a93837703fb763798e7129b74c9b5547ad76d4c19afff0d3d13b0d908051661e1ab98c468d2df3bad37c93cbd9370c6cb3d61f0d3c7ab27a5a962439380ee5b659f', '\x8c533f056c885ddc418940ef9d640599eadd7309732be1f721722b17243d094407591acec0f85ef86e345bd47376366a5e8a6f5dfaa87f9c61b817ea47f2b2cd533d3a8c9349df8baa4bd8996877b571eae651b9a3fdd62ab65e6793ee5fb6f7618a5195c846b855dbc290e36d6e902413a052182698ebd2c9e82b4c09820ab83af652dd5c7409f623c39a80dd2ea7782d2a8dcedba7df90130b670c5a0d6030fea406f6ce1001844cd1d58930acaafab6c621cf29c6fff1b4b4cfcc5aad45d59ee191fe777a6e0fab2fd036e5f7ec20730db122b5330c95a6db7efa6095b749169fdbfdca3f128bad5d7839850a35b3255a5f89fd155ac49aec8614f4c98ae4', NULL),
	(4, 109, 109, '\x922bd392625ea383a5e3708686260d2c4574270eb3acd77c06b3deca8dabbad3b7b4e2b4ea064a5632463025a51c7dc63f729236489a7abf7356a99d94c10f7c5d64b213f9e64aaf200cbf52bad788684d116b8f88c18ed187fa963c6ca6ac1020959f86db1873aff9ded8cffa04db895d8ccb25acbd98cd1cef16c3a034fea67a44f558f2e57cf0a7c0a8fbbac3548f7ec63780ec19387be5fc181a021beead70243827e64a2b8011d7a4aa7b002fc634041963977b783585bd68becbd6b7d5b81142180e164ed2387a824535f00b85fecccffce31979a943d5413d97fe8fb3f721d7916e30d64c0ec30c6fcee3eecc04e6a2c24712b9221f026a8bca435e50', '\x36b9a294c912215f6313ad943627ec905810be0b79d11f5076bc39034adbf1d72f96990a63f6ef71c2502d75afef02d0289636cf14c41344921b93442f20e5624ac8f8a5bda841f8aaf2bd0d9b462257f4b5658cfda34839db3b8eb97e9e4a3a62923d066c1fe252e27ce54ffd8e30b4ac3e9ce76d367d259a2b8b19c45d5b02351d42ebb3e41aad43215cfd69ddf5dcd4d387acfe94f65b761e7bfe153769dd509ad4edbbbc0bfb69b5cccae30e7e249ce0a38fb0cfa2638ab5247c8c87bc64bf70057173088134f6f087379f36fce505bbb7ed531d7b17afdb469602de66ee1f09128159cf1e35de3867ca33ba7c939b23e2ce1e42c11b2dcd7fed3454f319', NULL),
	(4, 110, 110, '\x150f93fe762ff3d8163bc4c09790585fdfe25c9e926446a509f6ede6429a08de12d1b951f460b3de636a0763779fed00e2df46bffb775cf86dc04bf316f8b38fdbbb342aff7778d9a4f548b4dc47f38dc87f8b4c7c6e67b29fcf09c45b8adbd4d986b0434426f19482740b2294be824ee484588b379b6670df673d498a0aab5754b4e2eb9d3768295b124b2256076bc47b24da2ff309eba8f565ca53d3e03cd59e4811e81e4c45ed76d9fffd14e319cf13509b4c03a74eaf7490f069d9b6a2cb0678035e8c731ad246086719891bcfb6b0c528d055e15a7672cf71e06cc0a6cc84505b9c534355ec8d47c91590bcd4b3e9536d2654b46943b044abfc909d76d3', '\xa2956ffa12a1cf84ea0c22e43835b921221dd83401431290faec3eefd75c5d99992b2688e28642ac854f881a68b95ba6047b1b0c5b040d125edd36ffea420316369fd4380152d260e9bd4a7c401b23bd0a93815e6857cfa9b4fb33b0fc40a386493883de8a3407690f2ee31d15694f8377c87b3bcee34122cd837fb6202ac7312bb3f8d9dc0c4fcb145f58d475e8005946841ab95fc1530cda96feed157f90059ac1f85860e670b2ba71d4f1880f2a2a75de5ab2b9b89642b4389ce742a20f6f1f9d025846a7097a51d7ae5be65f820ff333e48482ba238a137884c820c3443231decd6c567b10b801cd4a8d7609b17707f6747868680dd4eea89e17f80bbdff', NULL),
	(4, 111, 107, '\x5f3b7e750a07e5bafe3f5aac2282282d45d370924231356d1db1894a52f44c5b2234d8009df000d6270c5af0a2f075c28ab0e9662b2202f71b17cb0b19b43fa43874229250f2aa72e6f3f88c255a3a6bdafe3203d703855480467b210827eea0316fbc529a0ac533cd92672c1062587edc395143ab9d8a7e194f5dfe1187735a9ba988d3e5da9709a6b04d8e2a0ef04735a6634d0120c33c28f7fb24bca37196dfedb4543d2dfa49019cb02770d8fb401ab92f316728f1dce5a236c6ec6615fbed659b226e41c5d12df415e2490013a9783e5d02bac8ce9f3f14fb21ac8214eed6e5ff6594569b15c9252a3af89c62f8449a30503d912d58d34450076cda8bc6', '\x2876239a44e9d4ee1a68e57a75da75de28cdc98adebcc1eed93eaed614df1654bdf4f211484f29407748155207882d492d39b0cd34b30ba1cc224710d455ab7e40cfd36bb2788317d252111aba0ad27e01a33c593b50f4491ba60e5898db2b22852f4f197fb1e0f8f71a9b0c33e564b271701e0fc50b51f4153fcb4a370dde53969ce07429649d83ff819eea7f681aa86d83b3162245712ca0121e6f80990b560484f683358cd8dca64f4600e3b8c81f6bf6e2fec679e19ad1df1e8bb415fdcc42fe955a3d4afe4354033d0a93b102fee4969f18659470fe6a3395ba38f0ce5c4b37b0fa2ce4f8ac85fe673999af3930bd35b7345b8e17d0f1f193e2d5cbdc10', NULL),
	(5, 112, 112, '\x01f5314e25bf0816beabc0178d889e85b72bca18ac8f6213b84c14764e13aad74c9d70e7ec20703e5d71614a9c3d9516407983117fef5ef9610e117b6c3329d168ca1e534e679de8b24dec174d06fb7275503129ffdd5ca3e72750e055e1094cae6519ea75e4ca201ecb6349b2da7f6b5ca06290688533000ddb628c5c6fe7a065c631c6ed5a85a36c533ef41a111be44d87671560766cb7f90ccd5b64011801a242f2712015f4215c2c90ac44ea4edd36d6b235628d87cf1602642da2b08379db457b6edafb48633f403404093d060cf08bc1b7a43a7b10700359427ea9274e1503d2c17c1a8b6df3104796846dbfc1dd7c292a25b584a8e6396eb7fffbc330', '\xc408aed8ad105ee469e0515385fb27da08a7947adf536a32316f62a33a4f1eb8a7fec1ee07bf6eff32e7528bb5eb013343a7d80be68889c64ccb0f58116e46d1fdd716f49a458d874abc589fe6d1869b0b8598677ebcdb0e41bef946377c42b5eacc1ba1d642f5b6a7095f0beba6084b4cade98b1180a07f5c79a8e2c4d874414a5a089e51d8ff10b398b8f24e1df7c3a84ba0a7dc1b1b38fa75d7bbeff5722a09abee4118816840e5fa9e6784e4db6505ea63edab9a6a05816df74dc73bd2c2b32c2771a70e4bdc03d81b58789714863b294769add4b2683f56390186ba4c452395eb813cb0c6e0b09185fa78137602760e1218647cc1962e7ba4d5f160fb43', NULL),
	(5, 113, 113, '\xc30f9371576bcd0304c56f342174ce3081e6433eef65ab68db42aa2e9fddadf09923c2dca33095e1ce58a144d93eb4ead68df50693dad49381fe279d488b4a4e1bdeddaee3b31925dd6a3fdbb60bf88a120fac08a209fec2c3bfcd48df8d678a40dad2b8a724ab227ff40fada0e2cd491d0eb200c41e5ed578d7293c50c04a4a36658d2269de0989e78bcf7279ad69fffb10131ea8f98d41714445e38a41be288281b44f533e004d67254e214148a1a84de217647eddb845727c4efe2f2eb88770552a3b781eeb60a8dbb282657a146978c31ac1285fc677c917cb2abb0813478fbff3a6ea384f00112d5aa1db8318ebd1536dc6608eb5d27f8c0cc7f8c6d10a', '\xcb976c6227dcc68f452ac717ff6af6b2f1690c7bc2ea9ad75df4f6feb834a5696bfe4d71c51238ee76ae48ebc1226f72262c836a8e57c535b546d9aa7c03b327c1133d234e1145451a92514b18d8a4cd23fa9920fb6815e00c7e12b11ddb9558436112e26c7d6aa6c2d4a0d6584f092ba3fd983441f2552651a3be45ffd71862ca5e2a1b34b487759c5deff7ca4f0ed39210ef0245c911fb29e1165ff6a0d4fab155f26a19a6921dae65297eae5f9a67bfade706da9eab70aa20882be350547af0788a463426da00543601bc673eb1f24964e7d3e47ecffb7230c8b5fee10659e3b364010127355a56511e57b92cec1424739cabcb8a4498f3f0d4c9c0e27218', NULL),
	(5, 114, 114, '\xb8a2cb5882479bc68b8cb299bf95ed81ccf5b2eb8052a6a251684edfe75906db54eb4c4b63f357f0631e70f46ebe7755c7524892c76a7e3450d1122dac6f699ff0e7f2eee925f4c3b5ae2096735d317fd16f4b8744968a0d6e64478ce8703131a21db284757cc3bdc8969ce66ecdab2191a11bb326451adc6aeaeaef901d5f8e1e35fb6d4d533cd6ec27d1386154fa0aabb33be8785f70299a8c34f4b7e60d46984d5026b2785f9ddadba0a95ec08c2a554c6593d34dd9005b80266295d8d04053545edbd2f1396b0472c01e9d111c7419c6d5278ac18fb7b982006908b391cc01826635349b8ca04a4b7f2e17852ed857072fd587677df87a90ed2feb580ec6', '\x15f07f6762035825b3b030e2648310f5a101b1ab5f80d4fa0d0ed9f9c12342ef9dc0933e5c6fbc47a804232b3e33498f14c54e56fe95caca93402852be5573c246361d8e24a18b5622280a7e85122607e6d738c7c74faae88ca5a57db3243a149bf8176df7f8a2179923ded8ca705e33572b03da73bfa737d309641be246ff041c2eb7ca37d815ca46a1985afbbbc0d0f49e79e2c6eb4aa022767e398f3ec432360f817762b6a89b0ceb13eef7e7a6ae74f2b3e9a3ff5c403408112c8828266d9f99062a2880eb9739d8ea811add0111c1cb5378791acc42305e6597b96bb82d09ce997eb4642bc0cc22405847ce3d460eb7c57c62ea0b12fd0ba40441d293b4', NULL),
	(5, 115, 115, '\x4dcc13e6020a54d76cd23ca6a70a989ea0f68ac10822233aa40428e764b9e73c057fa92945b0c0b085eeb94b510791ff0b744eb23b56742cbdcced8893d958194473857b134d7fb2a61453f3cd661ac4db414cbeb1666ba69588abb30f0f5a2eaef98766427dd55ca4d4a2e6e770e2e62af5c53b43e1e2f55d82548649fa182d8c5752ec8ff4fef6be794d114140da03ecd1a131329df307f57fcf8cb078be3b56760288da32030fb86b879a7530645412db814cf70cff93a2e0a6ad92ccf4ba3dc08099eebd170220f526b12c1cd8317ce048a85ccbc4bfdb58ad10908e199d1e37a415852d01cf1be5743606ad5f6141228f7a0415685768e6e009d6ec00bc', '\xbd806fcfc44fb46a0af7705d992d3dceb3f2aaad16548acb67dfc065f9466cca5937b24e065575c97919e40072af142498c4e98d220dbd6d2994264bd2ea6cafd7111e98b187c0d0d85bb1a11c1478d0c9ed53f78da5ba027f26b20d19cf2a2369642cf8adcb803576e9a24c0672862d6734d1ba8a77c154757bcba28204549ea333525242331cbedf3ce0434679cab96808c9b9a4a9fd55edd90fe36c4cef4c851070cd9c9339a337486515bf5cf9ae85f3249ac1d7d52bafbe8d4ccc2f48395fab0e7976c806ebe867307415fc028625370b40602b1679f3482edd5cf5c84acb63cf34af14921552b1974bfeb88150c8d389d7fb4c7cf57419d456cedde888', NULL),
	(5, 116, 116, '\x6201d8c17d7d80e7bc7e3bce4108716351ed73b105653617f7dee86f8297b89203d1f2f901064015687e0f47ff6b45abdf9853439df300f905eb4ef63b8224d2ca37e13fa633d571301576b2658f0fd752cd31ddf03492788860fa405f1cc3b7df839a4da37b2c6234e0fecaf601ff6e976b296bc36aa372bdba1994fffb4ce05932fc07e4a47a9e15ce326eb2ea9ede4b2be80cc5c1e14f79f51f6bcc024058fe876091ff460a185f9030ce3bd7c4c249ff61c5b50d932fccaa211f9892a0b16a4aa69ccba3f3a7d578c5345383bc6a62cd647ced0609ec64e2409f910a84e914358cc9c02f00897d8da9e529e74041f324de7a312f41f2a5026c4e11948af7', '\xc720829b1e5ff56d1e5e64ea5126fa542d127b3b9a6ddd1cf94c9ee829e98b9b9c1cc33b8dc5e89615513c68e9d815b39f06227f7359183f03630272bb29e71fcf27962e5a9df3b1d9b53d86dec41c7e9e7d35c8ebe5da60b190da5e684d007d6dade47168d0cb40447eb48d51ec88f4dfdd4b3309d7070c47b20ef7ee70226e816ee552d2ffaf009c3d06378adea5812643dd60f132d9682ef3f1d553d8b52fac55d81d1d511edbd316ac2d9727067210d795a8ba849223d3c6580a8fed7d225de335effaacef07677dedfddc3cc1c35a4c8897f56ec0f09f2d18d029f7ab493fc6569031dda8d8151f6375eb49b025ec53893f4825ee6aa1689f5daff48dbf', NULL),
	(5, 117, 113, '\x94de1c6347defb6dbb6c2446f7b725738671535a275fda07dcb46d5c5035570622f909ab8720b8da1e8529b838022fb1a92433b573c3bacb130e8afa62a8eac6e5808402e0e403ac5aa04e757125445970aa1f3a6ec77f16c47283590b1a8d757f425f32521ae7784d065119cba52369a9140667fa75c24119b3a5b0f5656c56d2d7b6d3c264be2f50472b6b5e5f2f9b4ba8d4d6ff449709646a3ac12824d76de884d06e281cb6b3a6a6875ce26de61be5bc976b04d95cbda3d36a165a08e7f94cc24177dcfe07a7facbd1d5b3a9a0bea3e282194f3d4ef3a0fb83fdff5d0f68e83dc82e122d51bd4c9eb549136c979082807c9101188dfdc6d768f3f5c42445', '\x3ad6dc5a2c7989838d46dbeeb6f4260b944ce61d2ca2a13a7d01b5c70caf7857dbca5894b74a71d623d9afdf20b109eb1e3fb2ef0190217787ca19d5e616f06e47b623cfa644ad5a520a878b836a2212dc34a67e58aa171defed32638db793950d4a4958c6d893083df654f3f9e60dcef4249f82a3a0affa1c3b5ccfa47c4bb5af3ebe3c4986174b686b15b088cad3982b9c34adb2e340c4a28376ae261c429f78d9f8c6404e14911e5d8c1e477e84540fdf4227a93d1f79236fddd8e86971712ca0b4732ea0d987f8eb7394a20b042a0f41922e2edd8a6c96e2b73df0630cb72651ed77bb41b8f817c332b6ecc98e7a88c16f6d2d1622094c0fd4438c333890', NULL);


--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 11, 'Tea, or “café”?', '{Tea,Café}', 101, '2026-12-26 13:59:48.775772+00', '2026-12-26 14:04:48.775772+00', '2026-12-26 13:59:48.890226+00', 'voted', 2, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false),
	(2, 12, 'Tea, or “café”?', '{Tea,Café}', 103, '2026-12-26 13:59:49.692211+00', '2026-12-26 14:04:49.692211+00', NULL, NULL, NULL, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false),
	(3, 13, 'Accept the accounts?', '{Yes,No,Abstain}', 106, '2026-12-26 13:59:50.977858+00', '2026-12-26 14:04:50.977858+00', '2026-12-26 13:59:51.085857+00', 'ended', 6, 1, 'motion', 'named', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 1, "of": 5, "yes": 4, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 1, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 1, "tiebreak": null}', NULL, NULL, NULL, NULL, NULL, NULL, false),
	(4, 13, 'Discharge the board?', '{Yes,No,Abstain}', 106, '2026-12-26 13:59:52.138124+00', '2026-12-26 14:05:03.907659+00', '2026-12-26 14:00:16.353253+00', 'voted', 6, 2, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 1, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 0, "tiebreak": null}', '2026-12-26 14:00:03.907659+00', NULL, NULL, NULL, NULL, NULL, false),
	(5, 14, 'Discharge the board?', '{Yes,No,Abstain}', 112, '2026-12-26 14:00:17.412932+00', '2026-12-26 14:05:29.923807+00', NULL, NULL, NULL, 1, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', NULL, '2026-12-26 14:00:29.923807+00', NULL, NULL, NULL, NULL, NULL, false);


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
-- Data for Name: presence_reader; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: presence_session; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: request; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.request VALUES
	(13, 1, 107, NULL, 'speak', 'On the accounts', '2026-12-26 13:59:50.929331+00', '2026-12-26 13:59:50.948731+00', NULL, '2026-12-26 13:59:50.948731+00', '2026-12-26 13:59:50.964329+00', 106);


--
-- Data for Name: roll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.roll VALUES
	(13, 106, 'Member 106', false, NULL, NULL),
	(13, 107, 'Member 107', false, NULL, NULL),
	(13, 108, 'Member 108', false, NULL, NULL),
	(13, 109, 'Member 109', false, NULL, NULL),
	(13, 110, 'Member 110', false, NULL, NULL),
	(13, 111, 'Member 111', false, NULL, NULL),
	(14, 112, 'Member 112', false, NULL, NULL),
	(14, 113, 'Member 113', false, NULL, NULL),
	(14, 114, 'Member 114', false, NULL, NULL),
	(14, 115, 'Member 115', false, NULL, NULL),
	(14, 116, 'Member 116', false, NULL, NULL),
	(14, 117, 'Member 117', false, NULL, NULL);


--
-- Data for Name: room; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: seal; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.seal VALUES
	(13, 70028, '2026-12-26 13:59:50.765977+00', '\xbd206584b7a080454c069540a19fda53c9cc905fc084885e7a4ba8417fae2eb9', NULL),
	(13, 70029, '2026-12-26 13:59:50.765978+00', '\xd5aec35f53dd9a85027e921a2fa4f7169d40dcad0b249b142acb48a3855f3897', NULL),
	(13, 70049, '2026-12-26 13:59:51.085862+00', '\x3c5b6ae937c93a6e8a4ae614098510b7cd0df0c7a97455f1ddb4953555c85c90', NULL),
	(13, 70062, '2026-12-26 14:00:16.353258+00', '\x13f8ed224fc7080c5907df152ce5d0153003a80b4fa72aef0a8444ddd10a3ab2', NULL),
	(13, 70063, '2026-12-26 14:00:16.412714+00', '\x5143840197ba02bd1422ad22b68d97b0a798c0b725f513938dcbd1c67b83eab0', NULL),
	(14, 70072, '2026-12-26 14:00:16.885936+00', '\x76d9e9bbef8ec6fc3f67172640476dd084002bb196bf5690e3b69830821d59a5', NULL),
	(14, 70073, '2026-12-26 14:00:16.885937+00', '\xba2593b4b8cc15e0bcbf314c085327279c1d01697f2f086a04b8c1a062ccdc52', NULL),
	(14, 70075, '2026-12-26 14:00:16.899676+00', '\xd21bedcab1e61b76f4555ff6d5b322b1ce2d273c19a73a900a491ddc2192a3c9', NULL);


--
-- Data for Name: stay; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.stay VALUES
	(13, 106, NULL, '2026-12-26 13:59:50.676735+00', NULL),
	(13, 107, NULL, '2026-12-26 13:59:50.676735+00', NULL),
	(13, 108, NULL, '2026-12-26 13:59:50.676735+00', NULL),
	(13, 109, NULL, '2026-12-26 13:59:50.676735+00', NULL),
	(13, 110, NULL, '2026-12-26 13:59:50.676735+00', NULL),
	(14, 112, NULL, '2026-12-26 14:00:16.840767+00', NULL),
	(14, 113, NULL, '2026-12-26 14:00:16.840767+00', NULL),
	(14, 114, NULL, '2026-12-26 14:00:16.840767+00', NULL),
	(14, 115, NULL, '2026-12-26 14:00:16.840767+00', NULL),
	(14, 116, NULL, '2026-12-26 14:00:16.840767+00', NULL);


--
-- Data for Name: teller_key; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: urn; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.urn VALUES
	(5, '\xa4b4cf0ba66e403518732437bb5a439d190463d4d2317bca9514fbe3a3dcb1b7', '\x7b22706b223a2242435a6f774231314b424c423247557a5a5f4969395977303637597a434b507a7246736e4158663652324851734b7267694d3974633036614d4e33617861685a426d46777155684a6b49384744596f617a747a6c354773222c22707265666978223a2251374b475f4a7a61503264724d337541524371734c736a6f4c44753963667673515941324a70476b6e5f30222c227061706572223a22793152754a5841726d62676f4267576672765574315f396c6b7847324d30564258455a4144674d7a573436586167637a515572743965353563716b4e6b6a6e62766e345530632d64393756557946474d6e4f31422d796e784154505348364877395f6e33634c6b355555557337566b7632474547687a53364b5139376f53356c5a2d514834746b697450634a7746436d72354d526d574735694e756837355044437244794f55443645686c7276616978377547654939346f354f64663136684350324b536c33365a5834496152467747676f654b51556356586e7a674d59426568724259473752384466427159673548655539466e523531725a5737616a3072727236416b6e427633527a6275593635773841676f624f7a626d5f3666544a435f36586844705a386a6d446b5a75656a756e77664a5339734d646e4f344c6d7538786b4c6268496f425f755048694233624e575f7941222c2263686f696365223a302c227369676e6174757265223a22542d596c442d5f384934665246617a38364c487a577637384e6f7168724d48414b6a356b4c6a63564456436b343961317864303879614c794d647864706a67517172316d30554570662d74757a6c7732416737503567227d'),
	(5, '\x9a750ec2e747b83aa6f3f19530bd25d666a4f3d98be7b0ae797836c51330a6b1', '\x7b22706b223a22424e5a5462364650596f4f4461754e7463387a462d77585537682d725a476e6a416238776c5936474c4864797666414c326737785939777775796f657972735375444133447a35316b4a554a4c36797653463752343759222c22707265666978223a224d77786b4b33644a374f6a48684354545f5257356e4a70514554324650484e5876673362774b79694a7577222c227061706572223a224850485a2d344f56594b5674723250557657584b377731423170326e7a50425470427258366d436a544632754371466d684a74596f7565526b75386e70626c35565f42586b4d326f456241754e746a31696f4e4634696d71444a54457348576f326562326f6573494f48527a326137707531386b4172374439515331594f533541775f57437876775061794f6b61794b557076344e51487172755f474e48324d3543315944375770557470524b67576346673468577854674264496c787a556f6c55696c657134317a3739436e4a4b4139774334416d685f2d5331626e3368717457544e77336c533335727770445f423336427272434c36723634454f3342555642316a635572375051755464746747364a514c4e6d5347766c65317a376765306c6b7862573053344e376a46327a46434d44595150714a6f756b6d6a5968516c493258575456666c6979454a43785639715f525051222c2263686f696365223a312c227369676e6174757265223a22495f6c33476e507a446f4966346d6b57774b786c45435a6871325f42537661546b6355623361325869634b356253383975627253476f594f567676542d795467424d622d4953676a4f4158647a7157564839736f6277227d');


--
-- Data for Name: vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.vote VALUES
	(1, 101, 1, '2026-12-26 13:59:48.85179+00', NULL, NULL),
	(1, 102, 1, '2026-12-26 13:59:48.881995+00', NULL, NULL),
	(2, 103, 0, '2026-12-26 13:59:49.718897+00', NULL, NULL),
	(3, 106, 0, '2026-12-26 13:59:50.994698+00', NULL, NULL),
	(3, 107, 0, '2026-12-26 13:59:51.023833+00', NULL, NULL),
	(3, 108, 0, '2026-12-26 13:59:51.033408+00', NULL, NULL),
	(3, 109, 0, '2026-12-26 13:59:51.052802+00', NULL, NULL),
	(3, 110, 1, '2026-12-26 13:59:51.069024+00', NULL, NULL);


--
-- Data for Name: auth_user; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.auth_user VALUES
	(101, 'member-370db9ab-1', '', '', '', false),
	(102, 'member-370db9ab-2', '', '', '', false),
	(103, 'member-c14c48b3-1', '', '', '', false),
	(104, 'member-c14c48b3-2', '', '', '', false),
	(105, 'member-c14c48b3-3', '', '', '', false),
	(106, 'member-c6b2e931-1', '', '', '', false),
	(107, 'member-c6b2e931-2', '', '', '', false),
	(108, 'member-c6b2e931-3', '', '', '', false),
	(109, 'member-c6b2e931-4', '', '', '', false),
	(110, 'member-c6b2e931-5', '', '', '', false),
	(111, 'member-c6b2e931-6', '', '', '', false),
	(112, 'member-b9c176c1-1', '', '', '', false),
	(113, 'member-b9c176c1-2', '', '', '', false),
	(114, 'member-b9c176c1-3', '', '', '', false),
	(115, 'member-b9c176c1-4', '', '', '', false),
	(116, 'member-b9c176c1-5', '', '', '', false),
	(117, 'member-b9c176c1-6', '', '', '', false);


--
-- Data for Name: country; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.country VALUES
	('SE', 'Sweden');


--
-- Data for Name: membership_meeting; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meeting VALUES
	(11, 'Meeting', '2026-12-26 13:59:48.203+00', true, 1, 2, ''),
	(12, 'Meeting', '2026-12-26 13:59:49.247+00', true, 1, 1, ''),
	(13, 'Meeting', '2026-12-26 13:59:50.432+00', false, 1, 2, ''),
	(14, 'Meeting', '2026-12-26 14:00:16.693+00', false, 1, 1, '');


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
	(70001, '2026-12-26 13:59:48.375271+00', 'Member Member 101 joined the meeting', 11, NULL),
	(70002, '2026-12-26 13:59:48.65229+00', 'Member Member 102 joined the meeting', 11, NULL),
	(70003, '2026-12-26 13:59:48.683904+00', 'This meeting is now open', 11, NULL),
	(70004, '2026-12-26 13:59:48.683905+00', 'Anything sent from now on will be part of the permanent record', 11, NULL),
	(70005, '2026-12-26 13:59:48.754491+00', 'Grüße, 你好
=1+1', 11, 101),
	(70006, '2026-12-26 13:59:48.775772+00', 'A new poll has been posted for Tea, or “café”?', 11, NULL),
	(70007, '2026-12-26 13:59:48.810689+00', 'Grüße, 你好
=1+1', 11, 102),
	(70008, '2026-12-26 13:59:48.85179+00', 'Member 101 voted Café', 11, NULL),
	(70009, '2026-12-26 13:59:48.881995+00', 'Member 102 voted Café', 11, NULL),
	(70010, '2026-12-26 13:59:48.890226+00', 'All attendees have voted, poll has completed.', 11, NULL),
	(70011, '2026-12-26 13:59:48.890227+00', 'Answer "Tea": 0 votes', 11, NULL),
	(70012, '2026-12-26 13:59:48.890228+00', 'Answer "Café": 2 votes', 11, NULL),
	(70013, '2026-12-26 13:59:48.907302+00', 'This meeting is now finished', 11, NULL),
	(70014, '2026-12-26 13:59:49.320725+00', 'Member Member 103 joined the meeting', 12, NULL),
	(70015, '2026-12-26 13:59:49.443423+00', 'Member Member 104 joined the meeting', 12, NULL),
	(70016, '2026-12-26 13:59:49.499915+00', 'This meeting is now open', 12, NULL),
	(70017, '2026-12-26 13:59:49.499916+00', 'Anything sent from now on will be part of the permanent record', 12, NULL),
	(70018, '2026-12-26 13:59:49.558665+00', 'Member Member 105 joined the meeting', 12, NULL),
	(70019, '2026-12-26 13:59:49.597487+00', 'User Member 105 has been disconnected by Member 103', 12, NULL),
	(70020, '2026-12-26 13:59:49.692211+00', 'A new poll has been posted for Tea, or “café”?', 12, NULL),
	(70021, '2026-12-26 13:59:49.718897+00', 'Member 103 voted Tea', 12, NULL),
	(70022, '2026-12-26 13:59:49.827935+00', 'mark 65bf0f9c-9758-469e-bb5d-682a47b578b7', 12, 103),
	(70023, '2026-12-26 13:59:50.49477+00', 'Member Member 106 joined the meeting', 13, NULL),
	(70024, '2026-12-26 13:59:50.582475+00', 'Member Member 107 joined the meeting', 13, NULL),
	(70025, '2026-12-26 13:59:50.600213+00', 'Member Member 108 joined the meeting', 13, NULL),
	(70026, '2026-12-26 13:59:50.622881+00', 'Member Member 109 joined the meeting', 13, NULL),
	(70027, '2026-12-26 13:59:50.652728+00', 'Member Member 110 joined the meeting', 13, NULL),
	(70028, '2026-12-26 13:59:50.765977+00', 'This meeting is now open', 13, NULL),
	(70029, '2026-12-26 13:59:50.765978+00', 'Anything sent from now on will be part of the permanent record', 13, NULL),
	(70030, '2026-12-26 13:59:50.889513+00', 'Members on the roll: 6', 13, NULL),
	(70031, '2026-12-26 13:59:50.889514+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70032, '2026-12-26 13:59:50.900355+00', 'Member 111 gave Member 107 a proxy (recorded by Member 106: By letter)', 13, NULL),
	(70033, '2026-12-26 13:59:50.91745+00', 'Member 107 is secretary', 13, NULL),
	(70034, '2026-12-26 13:59:50.948731+00', 'Member 107 has the floor', 13, NULL),
	(70035, '2026-12-26 13:59:50.977858+00', 'A new poll has been posted for Accept the accounts?', 13, NULL),
	(70036, '2026-12-26 13:59:50.977859+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70037, '2026-12-26 13:59:50.97786+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70038, '2026-12-26 13:59:50.977861+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70039, '2026-12-26 13:59:50.994698+00', 'Member 106 voted Yes', 13, NULL),
	(70040, '2026-12-26 13:59:51.023833+00', 'Member 107 voted Yes', 13, NULL),
	(70041, '2026-12-26 13:59:51.033408+00', 'Member 108 voted Yes', 13, NULL),
	(70042, '2026-12-26 13:59:51.052802+00', 'Member 109 voted Yes', 13, NULL),
	(70043, '2026-12-26 13:59:51.069024+00', 'Member 110 voted No', 13, NULL),
	(70044, '2026-12-26 13:59:51.085857+00', 'Poll has completed', 13, NULL),
	(70045, '2026-12-26 13:59:51.085858+00', 'Answer "Yes": 4 votes', 13, NULL),
	(70046, '2026-12-26 13:59:51.085859+00', 'Answer "No": 1 vote', 13, NULL),
	(70047, '2026-12-26 13:59:51.08586+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70048, '2026-12-26 13:59:51.085861+00', 'Question 1: 1 of 6 did not vote', 13, NULL),
	(70049, '2026-12-26 13:59:51.085862+00', 'Carried: 4 of 5 (80.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70050, '2026-12-26 13:59:52.138124+00', 'A new poll has been posted for Discharge the board?', 13, NULL),
	(70051, '2026-12-26 13:59:52.138125+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70052, '2026-12-26 13:59:52.138126+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70053, '2026-12-26 13:59:52.138127+00', 'Question 2 is a secret ballot; its papers are signed by key 6b3a-aaa6-4542-cb4e-c98d-5a5a-2e60-46b7', 13, NULL),
	(70054, '2026-12-26 13:59:52.138128+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70055, '2026-12-26 13:59:52.188758+00', 'Digest up to here: 3c5b-6ae9-37c9-3a6e-8a4a-e614-0985-10b7', 13, NULL),
	(70056, '2026-12-26 14:00:03.907659+00', 'The urn of question 2 is open; papers given out: 6', 13, NULL),
	(70057, '2026-12-26 14:00:16.353253+00', 'Poll has completed', 13, NULL),
	(70058, '2026-12-26 14:00:16.353254+00', 'Answer "Yes": 3 votes', 13, NULL),
	(70059, '2026-12-26 14:00:16.353255+00', 'Answer "No": 2 votes', 13, NULL),
	(70060, '2026-12-26 14:00:16.353256+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70061, '2026-12-26 14:00:16.353257+00', 'Question 2: 0 of 6 did not vote', 13, NULL),
	(70062, '2026-12-26 14:00:16.353258+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70063, '2026-12-26 14:00:16.412714+00', 'This meeting is now finished', 13, NULL),
	(70064, '2026-12-26 14:00:16.440024+00', 'Digest up to here: 13f8-ed22-4fc7-080c-5907-df15-2ce5-d015', 13, NULL),
	(70065, '2026-12-26 14:00:16.479833+00', 'Digest up to here: 5143-8401-97ba-02bd-1422-ad22-b68d-97b0', 13, NULL),
	(70066, '2026-12-26 14:00:16.479834+00', 'Minutes: …/meeting/13/KEY/minutes (KEY stands for your own key)', 13, NULL),
	(70067, '2026-12-26 14:00:16.725068+00', 'Member Member 112 joined the meeting', 14, NULL),
	(70068, '2026-12-26 14:00:16.768389+00', 'Member Member 113 joined the meeting', 14, NULL),
	(70069, '2026-12-26 14:00:16.780796+00', 'Member Member 114 joined the meeting', 14, NULL),
	(70070, '2026-12-26 14:00:16.807752+00', 'Member Member 115 joined the meeting', 14, NULL),
	(70071, '2026-12-26 14:00:16.831867+00', 'Member Member 116 joined the meeting', 14, NULL),
	(70072, '2026-12-26 14:00:16.885936+00', 'This meeting is now open', 14, NULL),
	(70073, '2026-12-26 14:00:16.885937+00', 'Anything sent from now on will be part of the permanent record', 14, NULL),
	(70074, '2026-12-26 14:00:16.899675+00', 'Members on the roll: 6', 14, NULL),
	(70075, '2026-12-26 14:00:16.899676+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70076, '2026-12-26 14:00:16.908785+00', 'Member 117 gave Member 113 a proxy (recorded by Member 112: By letter)', 14, NULL),
	(70077, '2026-12-26 14:00:17.412932+00', 'A new poll has been posted for Discharge the board?', 14, NULL),
	(70078, '2026-12-26 14:00:17.412933+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70079, '2026-12-26 14:00:17.412934+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 14, NULL),
	(70080, '2026-12-26 14:00:17.412935+00', 'Question 1 is a secret ballot; its papers are signed by key fcf5-e0d4-22b4-4220-401f-4852-fef3-b0c2', 14, NULL),
	(70081, '2026-12-26 14:00:17.412936+00', 'Votes held for others, to be cast on Plenum''s page: Member 113 1', 14, NULL),
	(70082, '2026-12-26 14:00:29.923807+00', 'The urn of question 1 is open; papers given out: 6', 14, NULL),
	(70083, '2026-12-26 14:00:34.014643+00', 'mark de02e487-19b3-4c08-aee2-efbebb7c70ab', 14, 112);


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
	(5003, '1k0ANW3L0nClcfNur6Agwvh_GzNQjoamraZ1YkWhfTTieQoy37hcgQ', 11, 101, NULL, NULL, true),
	(5004, 'aQW-BDTHmpjphV9DTJmTNbRvUm3d0UgR15_SudaWPGNu9tU3cNfJ9w', 11, 102, NULL, NULL, true),
	(5005, 'VDYAVXHIl00beVz0mDzSHZUb_8OP365wtGjo7iEwcIM0EpB70SWOxQ', 12, 103, NULL, NULL, true),
	(5006, '6eu2g7ao34HsQ2Q-OgvzrTePNh8McRnfM5SMwWERYdC-TQuT4vhXQQ', 12, 104, NULL, NULL, true),
	(5007, 'u1v3dvEmXONCG4Pilex2qjPA5ql5hdULOzeJelZU9wGPldeHoFXY0g', 12, 105, NULL, NULL, false),
	(5008, 'vhOXRpSpOymL638roN78hKxrzZLLjP8DT3klg3UXGYAe0ImKTfF_rg', 13, 106, NULL, NULL, true),
	(5009, 'cxi_3REpzgI6tMGzBv0ulqZT33HI83NDWv59R-mpdVbxq9QmKyilow', 13, 107, NULL, NULL, true),
	(5010, 'WaPimqVKbezyJjvpynrYk7A_Ebhc_pyopqtjRo2PKJ8UWxzLytlBlw', 13, 108, NULL, NULL, true),
	(5011, '9DyInyhiYMfkrBrI5n6_nJ7rXQWVeGimNoJ_W_uui69xFGK3Q6hzSA', 13, 109, NULL, NULL, true),
	(5012, 'E_kgJ-bOQigJnFY7GQQKq01_rGIfm8nIVo7Bv1rcqPK4GcCMODwyFg', 13, 110, NULL, NULL, true),
	(5013, 'gVOif5uqrdeFFijwOhovg_9uDET7VfekLOhzcOjQAwUagNBikzArUg', 13, 111, NULL, NULL, true),
	(5014, 'kkLlVAfmm8ANIIxEUWC1pqIEuKGFctZp14NCxe3scpaVSP8CENiCzQ', 14, 112, NULL, NULL, true),
	(5015, '-tN1keDoo1C65ovqif4au7prMdOmLr9AVXs2yJIDEEH9vc3WVGworg', 14, 113, NULL, NULL, true),
	(5016, 'wOajvQlz7c7cdIWRBTQMWJ_2YQTw7fxKXcHKjzlKIDA9c9l9FSI1rA', 14, 114, NULL, NULL, true),
	(5017, 'scL8NWq8M9hwNifz3jNOuHaQfh_7ncsN2zdPBp-HDdmT0hu7aq0_MA', 14, 115, NULL, NULL, true),
	(5018, 'dbhNNZzn4g7y8D4TWrv6vMA6EzpkNSKINbfZFa7XF2qyn6tVSpkQ8Q', 14, 116, NULL, NULL, true),
	(5019, 'YZxZO7r4y-lvp6Id5F9J3V-xRaiYsozmxrwUIA5msW2ppJY7oLWzew', 14, 117, NULL, NULL, true);


--
-- Name: message_id_sequence; Type: SEQUENCE SET; Schema: chat; Owner: -
--

SELECT pg_catalog.setval('chat.message_id_sequence', 2, true);


--
-- Name: document_number_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.document_number_seq', 1, true);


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

SELECT pg_catalog.setval('public.membership_meetingmessagelog_id_seq', 70083, true);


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
-- Name: assembly assembly_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.assembly
    ADD CONSTRAINT assembly_pkey PRIMARY KEY (meeting_id);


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
-- Name: chat_command chat_command_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.chat_command
    ADD CONSTRAINT chat_command_pkey PRIMARY KEY (room, id);


--
-- Name: command command_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.command
    ADD CONSTRAINT command_pkey PRIMARY KEY (meeting_id, member_id, id);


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
-- Name: hand hand_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.hand
    ADD CONSTRAINT hand_pkey PRIMARY KEY (meeting_id, member_id);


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
-- Name: mandate mandate_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.mandate
    ADD CONSTRAINT mandate_pkey PRIMARY KEY (id);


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
-- Name: request request_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.request
    ADD CONSTRAINT request_pkey PRIMARY KEY (meeting_id, number);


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
-- Name: attendance_present; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX attendance_present ON plenum.attendance USING btree (meeting_id) WHERE (left_at IS NULL);


--
-- Name: chat_command_done; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX chat_command_done ON plenum.chat_command USING btree (done_at);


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
-- Name: paper paper_poll_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.paper
    ADD CONSTRAINT paper_poll_id_fkey FOREIGN KEY (poll_id) REFERENCES plenum.poll(id) ON DELETE CASCADE;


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


