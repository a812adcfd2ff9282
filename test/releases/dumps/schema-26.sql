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
    opening jsonb,
    closing text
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
    CONSTRAINT office_role_check CHECK ((role = ANY (ARRAY['chair'::text, 'secretary'::text, 'teller'::text, 'checker'::text])))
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
	(1, 7, '2026-12-26 15:21:38.663538', 'Åsa', 'Hej'),
	(2, 7, '2026-12-26 15:21:38.687272', 'Åsa', 'Ça va ?');


--
-- Data for Name: sessions; Type: TABLE DATA; Schema: chat; Owner: -
--

INSERT INTO chat.sessions VALUES
	('RbmU44tYxhyPnJvC', 'Åsa', 7);


--
-- Data for Name: assembly; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.assembly VALUES
	(13, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 106, '2026-12-26 15:21:38.91386+00', '2026-12-26 15:21:38.972808+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', '{"attendance":[{"id":106,"isEntitled":true,"name":"Member 106","stays":[{"came":"2026-12-26T16:21:38+01:00","via":null,"went":null}]},{"id":107,"isEntitled":true,"name":"Member 107","stays":[{"came":"2026-12-26T16:21:38+01:00","via":null,"went":null}]},{"id":108,"isEntitled":true,"name":"Member 108","stays":[{"came":"2026-12-26T16:21:38+01:00","via":null,"went":null}]},{"id":109,"isEntitled":true,"name":"Member 109","stays":[{"came":"2026-12-26T16:21:38+01:00","via":null,"went":null}]},{"id":110,"isEntitled":true,"name":"Member 110","stays":[{"came":"2026-12-26T16:21:38+01:00","via":null,"went":null}]}],"chairs":["Member 106"],"entitled":6,"finished":null,"format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"other","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"planned","text":"Of last year","title":"Accounts"}],"key":null,"mandates":[{"ended":null,"given":"2026-12-26T16:21:39+01:00","holder":"Member 107","note":"By letter","principal":"Member 111","source":"chair"}],"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-26T16:21:38+01:00","timezone":"Europe/Paris"},"officers":[{"name":"Member 107","role":"secretary"}],"offices":[{"from":"2026-12-26T16:21:39+01:00","name":"Member 107","role":"secretary","to":null}],"opened":"2026-12-26T16:21:38+01:00","opening":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":106,"name":"Member 106"},"closes":"2026-12-26T16:26:39+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":1,"of":5,"tally":[4,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-26T16:21:39+01:00","ending":"ended","id":3,"item":null,"opened":"2026-12-26T16:21:39+01:00","present":6,"question":"Accept the accounts?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[4,1,0],"voters":5,"votes":[{"answer":0,"by":null,"id":106,"name":"Member 106"},{"answer":0,"by":null,"id":107,"name":"Member 107"},{"answer":0,"by":null,"id":108,"name":"Member 108"},{"answer":0,"by":null,"id":109,"name":"Member 109"},{"answer":1,"by":null,"id":110,"name":"Member 110"}]},{"answers":["Yes","No","Abstain"],"ballots":{"answers":["Yes","No","Abstain"],"ballots":[{"choice":0,"paper":"aUeuL2a3FkwelDrlQ7h1y5UeXWPJCV2Kok0NRqvr8KBsA5gy8sw_p6lUIgY1-lwFyzpKE48jGb4ETHAqzj3tY5ioiiaoHuViIEDsjPN-GQCniMRLta2jHSbofNSV8WXrM2voE0Rw_qPMTnpC9UmzihfS_K6xNNwYW9uiZeXGQpBHGcyGktSMdJN9HiImnBYNa2uI_tgeuDhN6GW_uDwo_b_-a4JgYQl4vVVY1RzeSnx4F5xHetVYkU8kPY0hMLQWIwL-YcCYbIJ8I-c66sdXpbGGHZBdCtOwkqEYEzUwZ9SKcvPDZ49wkqW8bOdOA4VFJcjNmrQuk6HLOzYCuZdnMQ","pk":"BMRsJbYXtq9seFRkrEbjzgstKVTGVcQC0SwiLGNhgI7oVa5sVwXh2Og_k4qXKp9Anw-crFAVKL3k-yPCet-0TGE","prefix":"ppTfRHzLAytzOVmlRB5Mkim_sMbGp1CmKuZ4YwCFsFQ","signature":"MM2qo4xSoesCVqKVV4eCNhHbnQbkFVe9iKwSzdMD2oYtuynTG_lUYW9e5E35zRrv39T4sxihKh8EI5l19uGVgQ","stamp":"yU-sEw38_a7E3fnHIyFlFbWIVJJ0Y3y30DRJ101dqbLcupw6plnBqqxmW7gpJNa1B4hdZ1knTnKl8wh6uMByCQ"},{"choice":1,"paper":"M5V8hTEvZ2T1U39P3ccz17goC_yBgV24lvF8ILLzbdBcd6xoiirsbDcAKhFyqnfFkkofA60Nhs92aR-1a5ZWrQQ-uFCcLS5dQT5BAnQO7mYkC-dRseYSVQmul1r4TKISPis0lGiG-t8D45Y8H6qAWNprHjcqyMdIP9M5PSHME4mncLqIiTaCjNOVA1digIgIapqMD6PvhbpC4saFT6WLbqkwStu1ov2TKveVqbsXpyJedKexck_Y26fnlr4OpcJAuT8jZYndinQJAH0pgXPAyZtiUyaD6c3fzmmxeUYUrsHjOyJp5_dgX34Tud1a5QfpydTAQASPSirTt0LgJrhK8A","pk":"BPns-GXezsWegSuOxulwkDxgwANtRydCHDe9PS4aAwUCa2z8rrm2fVT1mC8r0IzcOTotgYYomJWheK4uMFaSPQQ","prefix":"v7J8dQUIKfYeV4vHENz8Me-JO7RqOEVCDtYR6FQnCow","signature":"B6EMW-X_RSJ04TvYBK3gkDsFP2Tcfbbv-UZYBPX18l3XZ29uQk6Q56g736aDdofRooGeuqkHbAS6tGmGYYRcUQ","stamp":"J2Pwe2U36mZVBsfh4Xny9mbgtWg_oiVLt9EXx03oyIiFRik4j1ZwUaaO5THY4mKMEv6wDhC-NJ5A5TCuE1X0AA"},{"choice":0,"paper":"g-EtkDvgdI3DFu0RK89J3OJd2EKNIWY2BAF2x3qg0IjAa0sG_ePQHj0xLWkeLAlhUkFInzkeZlWHB3SDqQ0Ap1VDsQdle4uY76_J0KpzyProuXg20so77-luM4an0ZM7pPY6XrNa5CSiV1K4lwQh-M9j755j-5tg5EHedU9aar-cAJxjXjWceHaWu4jLpbdiqdBpqK1ltFBk6swftVxlSMicmUY03_gjRGtbTf36485ONrW5NZRvS8b3gTx55taSa16n442U6SKY8orMopZ6Ipdpywtuftd7AB5E9hmngpDI9dqfz4-KvyMjsF_yyWNFRwdgVPhGThJ5PIgeiNikHg","pk":"BHGBNU2CJ8pPlM-TlR_aj3lAUrHd4KwRedq5zXMDwvUKRi0-RFRz0mLE2W0Z5n0JlC-yJab1htGW13oZ5aM49Cc","prefix":"hXPD3m0Bc8WPU9F9aPlj0RcozxYlYaojJYaVFn5jcCI","signature":"MI5mBednlNvrHy-HMZ7uAFc3zsg2YeteZNDQ2i9Jyd_Dp0gw3SstuyoJtEb42A1eWkppJNJ_xcJ6wsxjRO2tVA","stamp":"Not7lHrMGrsL3ygVB82yb2Rz-7T7qe7Zt7bCybSecBSI-9TxNeIr1WEoYTDZ0uloUZl3JszJPPxPjNoTXhWoCA"},{"choice":1,"paper":"Ot2dl8LimQsXkQOvlHtu4cW7iapu8vb8HKTZVUzB7SkmKvFy_yA2je66n0wzmxrqv8uyiYVihS-URZqWmT0cZbYgd0k82T0-N4-_4Dh1l1AVTQXaK4g2zo9FvUNIpUHGQoOzxfsyZsaukYSYr1g8GrlhGc9zV1dlUZHWGbJ6YY7BclteXb2o_i-Enm_vbVr1DTVJWwvTQ5-TRubxOLPP_ljjS9jbmmZmRZfovNLnD23ZRcVEqTz8sNAG-81tQyVNSQj8W-gcHyFfvLhAgQRMNTwK1pQMTqX2CzsZMJwtIeJKcueCm9ZmyUoV_a0y7TmU9UJv-uBSxIy0UpTGl8elow","pk":"BClFYns2YWEZ0IwGcQ3IrP3aLwHcAi6nGXtkc3o7BoVN7HYUYUt0eZ1xQ1-kIhI8_cN_jbJR7B1NldUoQWYUMCY","prefix":"v_pLBfhEQ_SjwA-OAmkjzBfLfp7CEAt42udGD12JTNU","signature":"CQ8t7rdv9c9fBWRYAB48lgrtFKBDQeM2JBEv9pXyKlYB1NbIxQr1BGJe0VRcgmGYw-Y1nlvh2skpoApVe4A38w","stamp":"t11_KPoLHcdCBRx4j5xzJZJmcU7_8BigtjKI5NJHOGM9ZgQ0vwaPC6lTi0bolqboQtitsstAOmBPm2ga8eNrBw"},{"choice":null,"paper":"JbittOHnt-HTQE0mbsB_POeZBkf5B94VuZg3I5zuvBW4SfIcS0C8wyWQ8qrH_lyntq2Mb75V2t4ymaZdj9RInMmYCmTJGo_RQE3GDTho74Wa80sNoJTjUd2tRQpSrxMK87AI4uVnlkP_3VGcDydJl1sOCmvnbTem59iT9sEgk9LBh8xGtAIu2i3EXYZep4Q_wQQ9QVu7JEK_Krj7Ut1iRJQucGDyOFwNEVzzJVE1biyxcEH6uSWU9IR5r6SGqCH0axuvNqpY-ZUYjQNaQuTpz6u_2UMljoU0r8Njs2FerP985YFpAVOEJSH9leQpLZ5r0K3UHY5RLbbb0CyCAgTT1w","pk":"BAZPFxmZ1FZpPbv70uTpd6F7Ul1E1tS7RHDlYuIKjh40FnWQ1RWgPGjomcoRbZ9lKwJzdswKuWSumME1ZS_JAzI","prefix":"9dhyydv4KojqZSu78xn8u1JjJSwqS6KDc4xPGnCNIHM","signature":"FNfPLmHgRBfZCogACRtuJv34tdSKcMgsabIcy4rZEjfbiwsi-Pa8bxDtTVbe--JcWVS-4q_e30p8Q_FRD4GtLg","stamp":"tI4sJp8ZUTtK2CpX1M8JJCtkHiXTA8PuGOOtkem1CXU7HTtqlfYPDyFhgBVzM3sP6PiB-9s4YKEzi_R4HbeoAw"},{"choice":0,"paper":"pcTmvm0aJYVKgSqWZCLcrVOA_jX8KnlkuOQAWoA48B-8PkGkb7ytQMJDiwgiE_RoAiClAHivGe3zoxUn303A98oTBPuYrR0xSaCXxI2HI9PcometLJ50GEWtR_swC8PcEBcAgkaXxvK6TWgNlOaGpjXYGcMhaah7DNtapmmkC6wBL_ftA7deTYhSywvxCeJaJTnXcCVp33Dn6dykfTMdTkocRpG3YWvZpkyeZyoCrYon7QMDQ5LYtUMSVMNmP77eD4WjtDWqPp7ql4QLnCdrLsdjsCbT0Jx4AIg5NejWmo4sx6jZ2GqTKUorMLo_a0xfPLuCF7JPvv16n1SlVpWARg","pk":"BHZbPAvcsss5Otg60x78UG6mMwIJCZfboGA3Ufvj3tppMBdIdK93200S9qtLogXMurtap9xtWAbHmrLawE0eWgs","prefix":"abVp9S3mV8MqhrmxWjxUwYqyrFUuifJrHCAg1XQ4u1o","signature":"7r3AS1PUJRsAeqHYWqF4Zd-jE-dgjT_9EgsKNnTkAcZQXJ7J3vsHqXhkctoJb15lTmNFCi3bBglmufDR_nnhVw","stamp":"ikwcYCaipsF91BMtl4QXLIelEAYS7tlxoSbRHtMlMtqwNx46hXJaLZGBs6JXO1DR8xXTHVUl7I-Pj1as919gDA"}],"blank":1,"electors":6,"format":"plenum-ballots-1","key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEA4Gn71Gdz1JPZBxUuGdWqxyZxHzEnLCY_rN0Equr2-Sb21teDd99VMAgPYaYPnCuq14eeT4hY4oiTPWcD_ff1_53Ls45Uyfyzh6AVEf9XydnfzqEMutgwYyGdVZXtvJ5yrQyatCchn4ZgH6wKN8ls-bVfyaGIFiFz9k1nWscedcH9fsy1MuN8n0xfQO3gfXyijOHeb8plrCgvo3a5uO2OjW_fYZngEaaKWkUHEURNcLC5wr5w_OaUHZaxnS9bIfclO3pKu5Ws-I-pGuk9HkTwpAn_H-UbIqYfJg24dDO3gs5Yv6KNBvRPfm-l4GRF1E9PtPKvbbx5yUgVPReureo5PQIDAQAB","meeting":13,"papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"poll":4,"question":"Discharge the board?","stampKey":"MCowBQYDK2VwAyEAnQlaAOWhPowKXWg9X_ZU_Owx20Gs_jSWRkKe_wRZslc","tally":[3,2,0]},"by":{"id":106,"name":"Member 106"},"closes":"2026-12-26T16:26:39+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"secret","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":1,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-26T16:21:42+01:00","ending":"voted","id":4,"item":null,"opened":"2026-12-26T16:21:39+01:00","present":6,"question":"Discharge the board?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":6,"votes":null}],"previous":null,"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"be27eb6d01402516755e692d8d1258d5f5ced48f47a8c17e987c951698994d78","isChanged":false,"line":70028},{"hash":"150447ac1c7a9e83a72b06156028c341fc0e6ba60f550af86cc6b6691bb3cfed","isChanged":false,"line":70029},{"hash":"f1a902f23f7931c0003a3565aec83afb36ac4c2d4813e13334461d1cfd1622c5","isChanged":false,"line":70051},{"hash":"ce58211be2f90a88957ce2f1f51b39f5870c2af1e5834204d9bff02bc53f55a0","isChanged":false,"line":70067}],"version":1}'),
	(14, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 112, '2026-12-26 15:21:42.371315+00', '2026-12-26 15:21:42.407148+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', NULL);


--
-- Data for Name: attendance; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.attendance VALUES
	(11, 101, '2026-12-26 15:21:38.204143+00', NULL, '2026-12-26 15:21:38.25326+00'),
	(11, 102, '2026-12-26 15:21:38.245708+00', NULL, '2026-12-26 15:21:38.25326+00'),
	(12, 103, '2026-12-26 15:21:38.399107+00', NULL, '2026-12-26 15:21:38.441486+00'),
	(12, 104, '2026-12-26 15:21:38.433026+00', NULL, '2026-12-26 15:21:38.441486+00'),
	(12, 105, '2026-12-26 15:21:38.460915+00', '2026-12-26 15:21:38.469845+00', '2026-12-26 15:21:38.460915+00'),
	(13, 106, '2026-12-26 15:21:38.823163+00', NULL, '2026-12-26 15:21:38.960439+00'),
	(13, 107, '2026-12-26 15:21:38.840068+00', NULL, '2026-12-26 15:21:38.960439+00'),
	(13, 108, '2026-12-26 15:21:38.861199+00', NULL, '2026-12-26 15:21:38.960439+00'),
	(13, 109, '2026-12-26 15:21:38.88318+00', NULL, '2026-12-26 15:21:38.960439+00'),
	(13, 110, '2026-12-26 15:21:38.909141+00', NULL, '2026-12-26 15:21:38.960439+00'),
	(14, 112, '2026-12-26 15:21:42.290731+00', NULL, '2026-12-26 15:21:42.403214+00'),
	(14, 113, '2026-12-26 15:21:42.304943+00', NULL, '2026-12-26 15:21:42.403214+00'),
	(14, 114, '2026-12-26 15:21:42.324221+00', NULL, '2026-12-26 15:21:42.403214+00'),
	(14, 115, '2026-12-26 15:21:42.346575+00', NULL, '2026-12-26 15:21:42.403214+00'),
	(14, 116, '2026-12-26 15:21:42.368364+00', NULL, '2026-12-26 15:21:42.403214+00');


--
-- Data for Name: ballot; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot VALUES
	(4, '\x48bfc2c5e4755f879d895deccc583434c04ff7e072d1dbd0cfa8d5f2c74b57a0', '\x7b22706b223a22424d52734a625958747139736546526b7245626a7a6773744b56544756635143305377694c474e686749376f5661357356775868324f675f6b3471584b7039416e772d63724641564b4c336b2d79504365742d30544745222c22707265666978223a227070546652487a4c4179747a4f566d6c5242354d6b696d5f734d62477031436d4b755a3459774346734651222c227061706572223a22615565754c326133466b77656c44726c51376831793555655857504a4356324b6f6b304e52717672384b4273413567793873775f70366c55496759312d6c7746797a704b4534386a47623445544841717a6a33745935696f6969616f48755669494544736a504e2d4751436e694d524c7461326a4853626f664e5356385758724d32766f453052775f71504d546e704339556d7a696866535f4b36784e4e7759573975695a65584751704248476379476b74534d644a4e394869496d6e42594e613275495f7467657544684e3647575f7544776f5f625f2d61344a6759516c347656565931527a65536e783446357848657456596b55386b505930684d4c515749774c2d5963435962494a38492d63363673645870624747485a426443744f776b714559457a55775a39534b637650445a3439776b715738624f644f413456464a636a4e6d7251756b36484c4f7a5943755a646e4d51222c2263686f696365223a302c227369676e6174757265223a224d4d32716f3478536f65734356714b56563465434e6848626e51626b46566539694b77537a644d44326f597475796e54475f6c5559573965354533357a52727633395434737869684b68384549356c31397547566751227d', '\xc94fac130dfcfdaec4ddf9c723216515b588549274637cb7d03449d74d5da9b2dcba9c3aa659c1aaac665bb82924d6b507885d6759274e72a5f3087ab8c07209'),
	(4, '\x4c17838cda070e964cc154b1dde077af8a9d2b455d8a04966fa5b15d97a51148', '\x7b22706b223a2242506e732d4758657a7357656753754f78756c776b44786777414e745279644348446539505334614177554361327a3872726d32665654316d43387230497a634f546f746759596f6d4a5768654b34754d466153505151222c22707265666978223a2276374a38645155494b66596556347648454e7a384d652d4a4f3752714f455643447459523646516e436f77222c227061706572223a224d355638685445765a325431553339503363637a3137676f435f7942675632346c764638494c4c7a626442636436786f69697273624463414b684679716e66466b6b6f664136304e6873393261522d3161355a577251512d754643634c53356451543542416e514f376d596b432d64527365595356516d756c317234544b4953506973306c4769472d7438443435593848367141574e7072486a6371794d644950394d355053484d45346d6e634c7149695461436a4e4f5641316469674967496170714d4436507668627043347361465436574c62716b77537475316f7632544b7665567162735870794a65644b6578636b5f593236666e6c72344f70634a417554386a5a596e64696e514a4148307067585041795a746955796144366333667a6d6d78655559557273486a4f794a70355f646758333454756431613551667079645441514153505369725474304c674a72684b3841222c2263686f696365223a312c227369676e6174757265223a224236454d572d585f52534a3034547659424b33676b44734650325463666262762d555a5942505831386c33585a323975516b36513536673733366144646f66526f6f476575716b486241533674476d47595952635551227d', '\x2763f07b6537ea665506c7e1e179f2f666e0b5683fa2254bb7d117c74de8c888854629388f567051a68ee531d8e2628c12feb00e10be349e40e530ae1355f400'),
	(4, '\x9168dc5cb26b6f7ee2e26ed48064bf5a422ecd55f1c5c4e495b76b2daa0fb9be', '\x7b22706b223a22424847424e5532434a3870506c4d2d546c525f616a336c4155724864344b7752656471357a584d447776554b5269302d5246527a306d4c453257305a356e304a6c432d794a6162316874475731336f5a35614d34394363222c22707265666978223a2268585044336d3042633857505539463961506c6a3052636f7a78596c59616f6a4a596156466e356a634349222c227061706572223a22672d45746b44766764493344467530524b38394a334f4a6432454b4e49575932424146327833716730496a41613073475f655051486a30784c576b654c416c68556b46496e7a6b655a6c57484233534471513041703156447351646c6534755937365f4a304b707a7950726f7558673230736f37372d6c754d34616e305a4d377050593658724e613543536956314b346c7751682d4d396a3735356a2d357467354548656455396161722d63414a786a586a57636548615775346a4c7062646971644270714b316c7446426b367377667456786c534d69636d555930335f676a52477462546633363438354f4e7257354e5a52765338623367547835357461536131366e3434325536534b59386f724d6f705a364970647079777475667464374142354539686d6e67704449396471667a342d4b76794d6a73465f7979574e46527764675650684754684a3550496765694e696b4867222c2263686f696365223a302c227369676e6174757265223a224d49356d4265646e6c4e767248792d484d5a3775414663337a736732596574655a4e44513269394a79645f44703067773353737475796f4a7445623432413165576b70704a4e4a5f78634a367773786a524f32745641227d', '\x368b7b947acc1abb0bdf281507cdb26f6473fbb4fba9eed9b7b6c2c9b49e701488fbd4f135e22bd561286130d9d2e96851997726ccc93cfc4f8cda135e15a808'),
	(4, '\xb80c47b338fb5406027730e614b0cd0609af56f89b56840b89ef5ddea0b0b823', '\x7b22706b223a2242436c46596e73325957455a3049774763513349725033614c7748634169366e4758746b63336f37426f564e3748595559557430655a317851312d6b496849385f634e5f6a624a523742314e6c64556f515759554d4359222c22707265666978223a22765f704c42666845515f536a77412d4f416d6b6a7a42664c6670374345417434327564474431324a544e55222c227061706572223a224f7432646c384c696d5173586b514f766c487475346357376961707538766238484b545a56557a4237536b6d4b7646795f7941326a6536366e30777a6d787271763875796959566968532d55525a71576d5430635a62596764306b383254302d4e342d5f344468316c314156545158614b3467327a6f394676554e4970554847516f4f7a786673795a7361756b5953597231673847726c684763397a5631646c555a485747624a3659593742636c74655862326f5f692d456e6d5f76625672314454564a5777765451352d54527562784f4c50505f6c6a6a53396a626d6d5a6d525a666f764e4c6e4432335a5263564571547a38734e41472d3831745179564e53516a38572d676348794666764c68416751524d4e54774b3170514d54715832437a735a4d4a777449654a4b637565436d395a6d79556f565f61307937546d5539554a762d75425378497930557054476c38656c6f77222c2263686f696365223a312c227369676e6174757265223a2243513874377264763963396642575259414234386c677274464b424451654d324a424576397058794b6c5942314e62497851723142474a6530565263676d4759772d59316e6c766832736b706f417056653441333877227d', '\xb75d7f28fa0b1dc742051c788f9c73259266714efff018a0b63288e4d24738633d660434bf068f0ba9538b46e896a6e842d8adb2cb403a604f9b681af1e36b07'),
	(4, '\xd442d869b4e7941c91ec7764fc69f438565c139f24bb20a082cd13be1fb1bf44', '\x7b22706b223a2242415a5046786d5a31465a70506276373075547064364637556c3145317453375248446c5975494b6a683430466e57513152576750476a6f6d636f52625a396c4b774a7a6473774b755753756d4d45315a535f4a417a49222c22707265666978223a2239646879796476344b6f6a715a53753738786e3875314a6a4a53777153364b4463347850476e434e49484d222c227061706572223a224a626974744f486e742d48545145306d6273425f504f655a426b663542393456755a673349357a7576425734536649635330433877795751387172485f6c796e7471324d62373556327434796d615a646a3952496e4d6d59436d544a476f5f52514533474454686f373457613830734e6f4a546a556432745251705372784d4b383741493475566e6c6b505f335647634479644a6c31734f436d766e6254656d35396954397345676b394c4268387847744149753269334558595a657034515f77515139515675374a454b5f4b726a3755743169524a5175634744794f46774e45567a7a4a564531626979786345483675535755394952357236534771434830617875764e7170592d5a55596a514e61517554707a36755f32554d6c6a6f553072384e6a73324665725039383559467041564f454a5348396c6551704c5a3572304b3355485935524c62626230437943416754543177222c2263686f696365223a6e756c6c2c227369676e6174757265223a22464e66504c6d48675242665a436f6741435274754a7633347464534b634d6773616249637934725a456a6662697773692d50613862784474545662652d2d4a635756532d34715f6533307038515f4652443447744c67227d', '\xb48e2c269f19513b4ad82a57d4cf09242b641e25d303c3ee18e3ad91e9b509753b1d3b6a95f60f0f2161801573337b0fe8f881fbdb3860a1338bf4781db7a803'),
	(4, '\xe6fa8f565e3b29837a5aaf50d4617f5f7e3ed5ad4ba8e79804f33fba114b7b84', '\x7b22706b223a2242485a6250417663737373354f746736307837385547366d4d77494a435a66626f4741335566766a337470704d426449644b3933323030533971744c6f67584d7572746170397874574162486d724c6177453065576773222c22707265666978223a22616256703953336d56384d7168726d78576a7855775971797246557569664a72484341673158513475316f222c227061706572223a227063546d766d30614a59564b675371575a434c6372564f415f6a58384b6e6c6b754f5141576f413438422d38506b476b62377974514d4a4469776769455f526f4169436c414869764765337a6f78556e3330334139386f5442507559725230785361435878493248493950636f6d65744c4a353047455774525f73774338506345426341676b615878764b365457674e6c4f6147706a585947634d6861616837444e7461706d6d6b433677424c5f667441376465545968537977767843654a614a546e58634356703333446e3664796b66544d64546b6f63527047335957765a706b79655a796f4372596f6e37514d4451354c5974554d53564d4e6d503737654434576a74445771507037716c34514c6e4364724c73646a73436254304a7834414967354e656a576d6f347378366a5a324771544b556f724d4c6f5f61307866504c754346374a50767631366e31536c567057415267222c2263686f696365223a302c227369676e6174757265223a2237723341533150554a52734165714859577146345a642d6a452d64676a545f394567734b4e6e546b41635a51584a374a337673487158686b63746f4a6231356c546d4e464369336242676c6d756644525f6e6e685677227d', '\x8a4c1c6026a2a6c17dd4132d9784172c87a5100612eed971a126d11ed32532dab0371e3a85725a2d9181b3a2573b50d1f315d31d5525ec8f8f8f56acf75f600c');


--
-- Data for Name: ballot_key; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot_key VALUES
	(4, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100e069fbd46773d493d907152e19d5aac726711f31272c263facdd04aaeaf6f926f6d6d78377df5530080f61a60f9c2baad7879e4f8858e288933d6703fdf7f5ff9dcbb38e54c9fcb387a01511ff57c9d9dfcea10cbad83063219d5595edbc9e72ad0c9ab427219f86601fac0a37c96cf9b55fc9a188162173f64d675ac71e75c1fd7eccb532e37c9f4c5f40ede07d7ca28ce1de6fca65ac282fa376b9b8ed8e8d6fdf6199e011a68a5a450711444d70b0b9c2be70fce6941d96b19d2f5b21f7253b7a4abb95acf88fa91ae93d1e44f0a409ff1fe51b22a61f260db87433b782ce58bfa28d06f44f7e6fa5e06445d44f4fb4f2af6dbc79c948153d17aeadea393d0203010001', NULL, '\x302a300506032b65700321009d095a00e5a13e8c0a5d683d5ff654fcec31db41acfe349646429eff0459b257', NULL),
	(5, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100c2ce4dc9b6586df25dff9c30b4124f78ffcf07ca58479835ed7ef7ec8748659968e1b761ac7d0a0dfb37e1709ca3002e7857ca7de0055e78fc1fed47b70737715bfadb8a437986044edb90976de6a63b6519eba8e2e9665c8ef5f11abe466e59d667172ffc07fbdc0d180d1cce9c05d4f6988bdd90cac45b56cb56b701ab387bd5bc36c7d14bc0a4453d520aab2597258eae2e7ba4b7c23c0d36fdf578c538e923583aae83eadc8acf8796ab0dae2f991e974c28b5a9bef7a229b653f647c60766d4786464329d1a80c4152ca6650536a4f77e7ca8882ae1ad871c23e845ee9de9804e0662cfe4c1c1d1d3c79dfa727abbe8f978b2ffc6311826d2c9304dbe7d0203010001', '\x308204bd020100300d06092a864886f70d0101010500048204a7308204a30201000282010100c2ce4dc9b6586df25dff9c30b4124f78ffcf07ca58479835ed7ef7ec8748659968e1b761ac7d0a0dfb37e1709ca3002e7857ca7de0055e78fc1fed47b70737715bfadb8a437986044edb90976de6a63b6519eba8e2e9665c8ef5f11abe466e59d667172ffc07fbdc0d180d1cce9c05d4f6988bdd90cac45b56cb56b701ab387bd5bc36c7d14bc0a4453d520aab2597258eae2e7ba4b7c23c0d36fdf578c538e923583aae83eadc8acf8796ab0dae2f991e974c28b5a9bef7a229b653f647c60766d4786464329d1a80c4152ca6650536a4f77e7ca8882ae1ad871c23e845ee9de9804e0662cfe4c1c1d1d3c79dfa727abbe8f978b2ffc6311826d2c9304dbe7d0203010001028201000d9dd7dc46dee656828c04a4a1dd9ac8fed12a3ea7a38a27e62bd1bebfd3b2130252040708d9c24b690e864ca062436266d3df74a37a9f4323d51923ecb9a2d38d65f03fb948d95d868e91e187d37a0b479d437698b5244c1ecbb6f8932969faba6cc121ea9865ef831f208182e3ef2e16e0e1a6912c49d93197567e706dd702da5cfc674aa483979c9ffa90286c34449083127b79366236f334ffda9abe17d569f4d66b739a5058c2abf81ed3aedec6abea6fde53c19bcc12fe9425a08f1ba413eb3d07e1f265524ef7cea814ac1b0000579114cff08b36fd180cdb11450395946a8d8bbdd7366679defdc18625e04daa931b01c52e7d7c57a362213375bbb102818100e02206a7b9617d15a604056511e7828b7cb3b2ffb12515efbf78b23f5c62844f6af1d5789d0fb08703cd55cf39f30e96ce13a74596b333c71ccce6a31e81ae747fae2ab0876fe9d205fd85f715f2d904a62c26390dd859b0354a610b258e92db4c5f24d6024b1291c61f8c29822916cb6d5d787bc4f3e72419870b6bb193da9102818100de80d5977b7cec4ab7257cc15fae2c5405c9c0773ddd601ad765d656fedcf4f0f2c7b2435ac700290d004f9874b665224c216e414fa6a3fb859e9430d56c3f532eb828b0f8ba99cc440f0783e06a37d9b779239741bc9eb472fef562f08bbfc72d78742ecdfd262e0ca18f05c63323a63de64bfe5e1f055604cf5bbcb9c6a32d0281806b8a47f12ff483c4e05c2b8e7c11bdc459b80b19be10523f2f7aa4e3dbdaf52af9e04111d722510be71a1da3096602c8fee5d52b818c483ab029ec3bb606790332c4097d9bee699d38fc94cba23f5c3b6bd3e11f1cf282ce1633b2ee5b3dd65edc7d063a9ced1262d95207b95ed78235672b230517d2034481ef16debc5c79d10281803c198498042cfc0e3a660fca93b39219a7ee94e4207bb947c6c2a5209e7ac45688dd53d349a3d2f143a7bfd8283e5416ed856228960126edfb6b980f90b64a6c87840ac9b28584a15e08c938dfd710fae7c9fac912628663ab641e97f8ed6681c05076e165966947aaf5c09208b52b7dedde54cc8253d2b72759732808ee148902818100d707085cf8ef7dbbdf3d971b6ddced5bfb7f28cb10b481122c30dea528fdc85114e6680cc41d78d47f494bc9cf8e4fefa6e20e9d59c9e440de04a0cf84ccc4da562b57992d921d984f508022d6b5de393c98b809ca221d182cc57ec7acb77d5f8e107f4e756f76c6968921fa8a5ef663348dfaedad47dc1e6aecc46ec7d908ee', '\x302a300506032b65700321002c5beb5bc3c8de9ab57b8b5b2e394abe5d30fb930668bd806c458cb62d716bf2', '\x302e020100300506032b657004220420d1f8fbfa667a5219f6fad12d6509eae3a9624be042a981c8cc4e86603c20edb0');


--
-- Data for Name: ban; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ban VALUES
	(12, 105, 103, '2026-12-26 15:21:38.469845+00');


--
-- Data for Name: chat_command; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: cluster; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.cluster VALUES
	('49da42c8-5832-4507-bb75-b987026b03b0', '\xe52bdefe10b04847870f9d27bcf8892161cdd243bbc646afa1c6292d800e52db');


--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(11, 101, 'ask-1', '2026-12-26 15:21:38.25326+00'),
	(11, 101, 'ask-2', '2026-12-26 15:21:38.278884+00'),
	(11, 101, 'ask-3', '2026-12-26 15:21:38.303572+00'),
	(12, 103, 'ask-4', '2026-12-26 15:21:38.441486+00'),
	(12, 103, 'ask-5', '2026-12-26 15:21:38.469845+00'),
	(12, 103, 'ask-6', '2026-12-26 15:21:38.481765+00'),
	(12, 103, 'ask-7', '2026-12-26 15:21:38.49804+00'),
	(13, 106, 'ask-9', '2026-12-26 15:21:38.91386+00'),
	(13, 106, 'ask-10', '2026-12-26 15:21:38.935789+00'),
	(13, 106, 'ask-11', '2026-12-26 15:21:38.960439+00'),
	(13, 106, 'ask-12', '2026-12-26 15:21:39.002789+00'),
	(13, 106, 'ask-13', '2026-12-26 15:21:39.020333+00'),
	(13, 107, 'ask-14', '2026-12-26 15:21:39.038753+00'),
	(13, 106, 'ask-15', '2026-12-26 15:21:39.053663+00'),
	(13, 106, 'ask-16', '2026-12-26 15:21:39.088727+00'),
	(13, 106, 'ask-17', '2026-12-26 15:21:39.109911+00'),
	(13, 106, 'ask-18', '2026-12-26 15:21:39.123431+00'),
	(13, 107, 'ask-19', '2026-12-26 15:21:39.138198+00'),
	(13, 108, 'ask-20', '2026-12-26 15:21:39.153245+00'),
	(13, 109, 'ask-21', '2026-12-26 15:21:39.168458+00'),
	(13, 110, 'ask-22', '2026-12-26 15:21:39.185985+00'),
	(13, 106, 'ask-23', '2026-12-26 15:21:39.204585+00'),
	(13, 106, 'ask-24', '2026-12-26 15:21:39.401216+00'),
	(13, 106, 'ask-31', '2026-12-26 15:21:39.913299+00'),
	(13, 106, 'ask-32', '2026-12-26 15:21:42.07455+00'),
	(14, 112, 'ask-33', '2026-12-26 15:21:42.371315+00'),
	(14, 112, 'ask-34', '2026-12-26 15:21:42.38661+00'),
	(14, 112, 'ask-35', '2026-12-26 15:21:42.403214+00'),
	(14, 112, 'ask-36', '2026-12-26 15:21:42.447185+00'),
	(14, 112, 'ask-37', '2026-12-26 15:21:42.575648+00'),
	(14, 112, 'ask-44', '2026-12-26 15:21:43.117609+00');


--
-- Data for Name: document; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.document OVERRIDING SYSTEM VALUE VALUES
	(1, 'plan', 13, '2026-12-26 15:21:45.159946+00', NULL);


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
-- Data for Name: guest; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: hand; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: item; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.item VALUES
	(13, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-26 15:21:38.935789+00', '[]', NULL),
	(14, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-26 15:21:42.38661+00', '[]', NULL);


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
	(1, 13, 111, 107, 'chair', 'By letter', 106, '2026-12-26 15:21:39.002789+00', NULL, NULL, false),
	(2, 14, 117, 113, 'chair', 'By letter', 112, '2026-12-26 15:21:42.447185+00', NULL, NULL, false);


--
-- Data for Name: migration; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.migration VALUES
	(1, '2026-12-26 15:21:37.983646+00'),
	(2, '2026-12-26 15:21:37.983646+00'),
	(3, '2026-12-26 15:21:37.983646+00'),
	(4, '2026-12-26 15:21:37.983646+00'),
	(5, '2026-12-26 15:21:37.983646+00'),
	(6, '2026-12-26 15:21:37.983646+00'),
	(7, '2026-12-26 15:21:37.983646+00'),
	(8, '2026-12-26 15:21:37.983646+00'),
	(9, '2026-12-26 15:21:37.983646+00'),
	(10, '2026-12-26 15:21:37.983646+00'),
	(11, '2026-12-26 15:21:37.983646+00'),
	(12, '2026-12-26 15:21:37.983646+00'),
	(13, '2026-12-26 15:21:37.983646+00'),
	(14, '2026-12-26 15:21:37.983646+00'),
	(15, '2026-12-26 15:21:37.983646+00'),
	(16, '2026-12-26 15:21:37.983646+00'),
	(17, '2026-12-26 15:21:37.983646+00'),
	(18, '2026-12-26 15:21:37.983646+00'),
	(19, '2026-12-26 15:21:37.983646+00'),
	(20, '2026-12-26 15:21:37.983646+00'),
	(21, '2026-12-26 15:21:37.983646+00'),
	(22, '2026-12-26 15:21:37.983646+00'),
	(23, '2026-12-26 15:21:37.983646+00'),
	(24, '2026-12-26 15:21:37.983646+00'),
	(25, '2026-12-26 15:21:37.983646+00'),
	(26, '2026-12-26 15:21:37.983646+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(13, 1, 70069, '{"attendance":[{"id":106,"isEntitled":true,"name":"Member 106","stays":[{"came":"2026-12-26T16:21:38+01:00","via":null,"went":null}]},{"id":107,"isEntitled":true,"name":"Member 107","stays":[{"came":"2026-12-26T16:21:38+01:00","via":null,"went":null}]},{"id":108,"isEntitled":true,"name":"Member 108","stays":[{"came":"2026-12-26T16:21:38+01:00","via":null,"went":null}]},{"id":109,"isEntitled":true,"name":"Member 109","stays":[{"came":"2026-12-26T16:21:38+01:00","via":null,"went":null}]},{"id":110,"isEntitled":true,"name":"Member 110","stays":[{"came":"2026-12-26T16:21:38+01:00","via":null,"went":null}]}],"chairs":["Member 106"],"entitled":6,"finished":"2026-12-26T16:21:42+01:00","format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"other","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"planned","text":"Of last year","title":"Accounts"}],"key":"MCowBQYDK2VwAyEAwgWtKU8YpVdOlVrcmYPeIRNyOL0aXq_GvI4N74HqS80","mandates":[{"ended":null,"given":"2026-12-26T16:21:39+01:00","holder":"Member 107","note":"By letter","principal":"Member 111","source":"chair"}],"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-26T16:21:38+01:00","timezone":"Europe/Paris"},"officers":[{"name":"Member 107","role":"secretary"}],"offices":[{"from":"2026-12-26T16:21:39+01:00","name":"Member 107","role":"secretary","to":null}],"opened":"2026-12-26T16:21:38+01:00","opening":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":106,"name":"Member 106"},"closes":"2026-12-26T16:26:39+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":1,"of":5,"tally":[4,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-26T16:21:39+01:00","ending":"ended","id":3,"item":null,"opened":"2026-12-26T16:21:39+01:00","present":6,"question":"Accept the accounts?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[4,1,0],"voters":5,"votes":[{"answer":0,"by":null,"id":106,"name":"Member 106"},{"answer":0,"by":null,"id":107,"name":"Member 107"},{"answer":0,"by":null,"id":108,"name":"Member 108"},{"answer":0,"by":null,"id":109,"name":"Member 109"},{"answer":1,"by":null,"id":110,"name":"Member 110"}]},{"answers":["Yes","No","Abstain"],"ballots":{"answers":["Yes","No","Abstain"],"ballots":[{"choice":0,"paper":"aUeuL2a3FkwelDrlQ7h1y5UeXWPJCV2Kok0NRqvr8KBsA5gy8sw_p6lUIgY1-lwFyzpKE48jGb4ETHAqzj3tY5ioiiaoHuViIEDsjPN-GQCniMRLta2jHSbofNSV8WXrM2voE0Rw_qPMTnpC9UmzihfS_K6xNNwYW9uiZeXGQpBHGcyGktSMdJN9HiImnBYNa2uI_tgeuDhN6GW_uDwo_b_-a4JgYQl4vVVY1RzeSnx4F5xHetVYkU8kPY0hMLQWIwL-YcCYbIJ8I-c66sdXpbGGHZBdCtOwkqEYEzUwZ9SKcvPDZ49wkqW8bOdOA4VFJcjNmrQuk6HLOzYCuZdnMQ","pk":"BMRsJbYXtq9seFRkrEbjzgstKVTGVcQC0SwiLGNhgI7oVa5sVwXh2Og_k4qXKp9Anw-crFAVKL3k-yPCet-0TGE","prefix":"ppTfRHzLAytzOVmlRB5Mkim_sMbGp1CmKuZ4YwCFsFQ","signature":"MM2qo4xSoesCVqKVV4eCNhHbnQbkFVe9iKwSzdMD2oYtuynTG_lUYW9e5E35zRrv39T4sxihKh8EI5l19uGVgQ","stamp":"yU-sEw38_a7E3fnHIyFlFbWIVJJ0Y3y30DRJ101dqbLcupw6plnBqqxmW7gpJNa1B4hdZ1knTnKl8wh6uMByCQ"},{"choice":1,"paper":"M5V8hTEvZ2T1U39P3ccz17goC_yBgV24lvF8ILLzbdBcd6xoiirsbDcAKhFyqnfFkkofA60Nhs92aR-1a5ZWrQQ-uFCcLS5dQT5BAnQO7mYkC-dRseYSVQmul1r4TKISPis0lGiG-t8D45Y8H6qAWNprHjcqyMdIP9M5PSHME4mncLqIiTaCjNOVA1digIgIapqMD6PvhbpC4saFT6WLbqkwStu1ov2TKveVqbsXpyJedKexck_Y26fnlr4OpcJAuT8jZYndinQJAH0pgXPAyZtiUyaD6c3fzmmxeUYUrsHjOyJp5_dgX34Tud1a5QfpydTAQASPSirTt0LgJrhK8A","pk":"BPns-GXezsWegSuOxulwkDxgwANtRydCHDe9PS4aAwUCa2z8rrm2fVT1mC8r0IzcOTotgYYomJWheK4uMFaSPQQ","prefix":"v7J8dQUIKfYeV4vHENz8Me-JO7RqOEVCDtYR6FQnCow","signature":"B6EMW-X_RSJ04TvYBK3gkDsFP2Tcfbbv-UZYBPX18l3XZ29uQk6Q56g736aDdofRooGeuqkHbAS6tGmGYYRcUQ","stamp":"J2Pwe2U36mZVBsfh4Xny9mbgtWg_oiVLt9EXx03oyIiFRik4j1ZwUaaO5THY4mKMEv6wDhC-NJ5A5TCuE1X0AA"},{"choice":0,"paper":"g-EtkDvgdI3DFu0RK89J3OJd2EKNIWY2BAF2x3qg0IjAa0sG_ePQHj0xLWkeLAlhUkFInzkeZlWHB3SDqQ0Ap1VDsQdle4uY76_J0KpzyProuXg20so77-luM4an0ZM7pPY6XrNa5CSiV1K4lwQh-M9j755j-5tg5EHedU9aar-cAJxjXjWceHaWu4jLpbdiqdBpqK1ltFBk6swftVxlSMicmUY03_gjRGtbTf36485ONrW5NZRvS8b3gTx55taSa16n442U6SKY8orMopZ6Ipdpywtuftd7AB5E9hmngpDI9dqfz4-KvyMjsF_yyWNFRwdgVPhGThJ5PIgeiNikHg","pk":"BHGBNU2CJ8pPlM-TlR_aj3lAUrHd4KwRedq5zXMDwvUKRi0-RFRz0mLE2W0Z5n0JlC-yJab1htGW13oZ5aM49Cc","prefix":"hXPD3m0Bc8WPU9F9aPlj0RcozxYlYaojJYaVFn5jcCI","signature":"MI5mBednlNvrHy-HMZ7uAFc3zsg2YeteZNDQ2i9Jyd_Dp0gw3SstuyoJtEb42A1eWkppJNJ_xcJ6wsxjRO2tVA","stamp":"Not7lHrMGrsL3ygVB82yb2Rz-7T7qe7Zt7bCybSecBSI-9TxNeIr1WEoYTDZ0uloUZl3JszJPPxPjNoTXhWoCA"},{"choice":1,"paper":"Ot2dl8LimQsXkQOvlHtu4cW7iapu8vb8HKTZVUzB7SkmKvFy_yA2je66n0wzmxrqv8uyiYVihS-URZqWmT0cZbYgd0k82T0-N4-_4Dh1l1AVTQXaK4g2zo9FvUNIpUHGQoOzxfsyZsaukYSYr1g8GrlhGc9zV1dlUZHWGbJ6YY7BclteXb2o_i-Enm_vbVr1DTVJWwvTQ5-TRubxOLPP_ljjS9jbmmZmRZfovNLnD23ZRcVEqTz8sNAG-81tQyVNSQj8W-gcHyFfvLhAgQRMNTwK1pQMTqX2CzsZMJwtIeJKcueCm9ZmyUoV_a0y7TmU9UJv-uBSxIy0UpTGl8elow","pk":"BClFYns2YWEZ0IwGcQ3IrP3aLwHcAi6nGXtkc3o7BoVN7HYUYUt0eZ1xQ1-kIhI8_cN_jbJR7B1NldUoQWYUMCY","prefix":"v_pLBfhEQ_SjwA-OAmkjzBfLfp7CEAt42udGD12JTNU","signature":"CQ8t7rdv9c9fBWRYAB48lgrtFKBDQeM2JBEv9pXyKlYB1NbIxQr1BGJe0VRcgmGYw-Y1nlvh2skpoApVe4A38w","stamp":"t11_KPoLHcdCBRx4j5xzJZJmcU7_8BigtjKI5NJHOGM9ZgQ0vwaPC6lTi0bolqboQtitsstAOmBPm2ga8eNrBw"},{"choice":null,"paper":"JbittOHnt-HTQE0mbsB_POeZBkf5B94VuZg3I5zuvBW4SfIcS0C8wyWQ8qrH_lyntq2Mb75V2t4ymaZdj9RInMmYCmTJGo_RQE3GDTho74Wa80sNoJTjUd2tRQpSrxMK87AI4uVnlkP_3VGcDydJl1sOCmvnbTem59iT9sEgk9LBh8xGtAIu2i3EXYZep4Q_wQQ9QVu7JEK_Krj7Ut1iRJQucGDyOFwNEVzzJVE1biyxcEH6uSWU9IR5r6SGqCH0axuvNqpY-ZUYjQNaQuTpz6u_2UMljoU0r8Njs2FerP985YFpAVOEJSH9leQpLZ5r0K3UHY5RLbbb0CyCAgTT1w","pk":"BAZPFxmZ1FZpPbv70uTpd6F7Ul1E1tS7RHDlYuIKjh40FnWQ1RWgPGjomcoRbZ9lKwJzdswKuWSumME1ZS_JAzI","prefix":"9dhyydv4KojqZSu78xn8u1JjJSwqS6KDc4xPGnCNIHM","signature":"FNfPLmHgRBfZCogACRtuJv34tdSKcMgsabIcy4rZEjfbiwsi-Pa8bxDtTVbe--JcWVS-4q_e30p8Q_FRD4GtLg","stamp":"tI4sJp8ZUTtK2CpX1M8JJCtkHiXTA8PuGOOtkem1CXU7HTtqlfYPDyFhgBVzM3sP6PiB-9s4YKEzi_R4HbeoAw"},{"choice":0,"paper":"pcTmvm0aJYVKgSqWZCLcrVOA_jX8KnlkuOQAWoA48B-8PkGkb7ytQMJDiwgiE_RoAiClAHivGe3zoxUn303A98oTBPuYrR0xSaCXxI2HI9PcometLJ50GEWtR_swC8PcEBcAgkaXxvK6TWgNlOaGpjXYGcMhaah7DNtapmmkC6wBL_ftA7deTYhSywvxCeJaJTnXcCVp33Dn6dykfTMdTkocRpG3YWvZpkyeZyoCrYon7QMDQ5LYtUMSVMNmP77eD4WjtDWqPp7ql4QLnCdrLsdjsCbT0Jx4AIg5NejWmo4sx6jZ2GqTKUorMLo_a0xfPLuCF7JPvv16n1SlVpWARg","pk":"BHZbPAvcsss5Otg60x78UG6mMwIJCZfboGA3Ufvj3tppMBdIdK93200S9qtLogXMurtap9xtWAbHmrLawE0eWgs","prefix":"abVp9S3mV8MqhrmxWjxUwYqyrFUuifJrHCAg1XQ4u1o","signature":"7r3AS1PUJRsAeqHYWqF4Zd-jE-dgjT_9EgsKNnTkAcZQXJ7J3vsHqXhkctoJb15lTmNFCi3bBglmufDR_nnhVw","stamp":"ikwcYCaipsF91BMtl4QXLIelEAYS7tlxoSbRHtMlMtqwNx46hXJaLZGBs6JXO1DR8xXTHVUl7I-Pj1as919gDA"}],"blank":1,"electors":6,"format":"plenum-ballots-1","key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEA4Gn71Gdz1JPZBxUuGdWqxyZxHzEnLCY_rN0Equr2-Sb21teDd99VMAgPYaYPnCuq14eeT4hY4oiTPWcD_ff1_53Ls45Uyfyzh6AVEf9XydnfzqEMutgwYyGdVZXtvJ5yrQyatCchn4ZgH6wKN8ls-bVfyaGIFiFz9k1nWscedcH9fsy1MuN8n0xfQO3gfXyijOHeb8plrCgvo3a5uO2OjW_fYZngEaaKWkUHEURNcLC5wr5w_OaUHZaxnS9bIfclO3pKu5Ws-I-pGuk9HkTwpAn_H-UbIqYfJg24dDO3gs5Yv6KNBvRPfm-l4GRF1E9PtPKvbbx5yUgVPReureo5PQIDAQAB","meeting":13,"papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"poll":4,"question":"Discharge the board?","stampKey":"MCowBQYDK2VwAyEAnQlaAOWhPowKXWg9X_ZU_Owx20Gs_jSWRkKe_wRZslc","tally":[3,2,0]},"by":{"id":106,"name":"Member 106"},"closes":"2026-12-26T16:26:39+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"secret","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":1,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-26T16:21:42+01:00","ending":"voted","id":4,"item":null,"opened":"2026-12-26T16:21:39+01:00","present":6,"question":"Discharge the board?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":6,"votes":null}],"previous":null,"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"be27eb6d01402516755e692d8d1258d5f5ced48f47a8c17e987c951698994d78","isChanged":false,"line":70028},{"hash":"150447ac1c7a9e83a72b06156028c341fc0e6ba60f550af86cc6b6691bb3cfed","isChanged":false,"line":70029},{"hash":"f1a902f23f7931c0003a3565aec83afb36ac4c2d4813e13334461d1cfd1622c5","isChanged":false,"line":70051},{"hash":"ce58211be2f90a88957ce2f1f51b39f5870c2af1e5834204d9bff02bc53f55a0","isChanged":false,"line":70067},{"hash":"66708ac1a7a9dfce4876bf4062bc1d58df7032d2f76874fd43ccb3233f975cb0","isChanged":false,"line":70069}],"version":1}', 'MCowBQYDK2VwAyEAwgWtKU8YpVdOlVrcmYPeIRNyOL0aXq_GvI4N74HqS80', 'toGwSt-FaL7SEBRRE_bT6Ttit9xpR1sDNBVph5vh8FXdv679deu_PMrOpRLpkBu0nMN5Mkf5I8pM4w5a9CiPAw', '2026-12-26 15:21:42.182604+00');


--
-- Data for Name: minutes_note; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes_note OVERRIDING SYSTEM VALUE VALUES
	(1, 13, 1, 'approval', 106, 'Member 106', '', 'MCowBQYDK2VwAyEAwgWtKU8YpVdOlVrcmYPeIRNyOL0aXq_GvI4N74HqS80', 'usdwZDKV_6k38_G9uN3_U8RWA8e8C4QTOyhnfl9XYw_hU4CWAK_XYPsAo_WmfqAJxZcCd7fKAHan5Oa35BFwAA', '2026-12-26T16:21:42+01:00');


--
-- Data for Name: node; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: office; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.office VALUES
	(13, 107, 'Member 107', 'secretary', 106, '2026-12-26 15:21:39.023253+00', NULL);


--
-- Data for Name: paper; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.paper VALUES
	(4, 106, 106, '\x2c9a4ee10fa27225746edee1b5463e0d0f41dd0a1b5c038d79470fe2b39f90ad2909419e13f46c3777c5b6940e5faf86b67fe35d0388d76ca5a01eb536d46c9056625e753b192dd348fd7d9fbda029b7c2615e0831eaa563201ff0aa9a3b1b974335a127cd68e9c350566f97586b5b93bb9af3dd16c1eede77dc334d4b06d8c44ca377c32659bd5c06bdc2e96dcf3356c7990206c3d7d0f2362789b92977c32edc9f9ac8541ce9e63379d869a5b85d81f2aec59211ecff19a4ecdd470822d44544ec892bca8b1b5ec8a891774006a2e89d988cecc3b8730358f86bf7fb107e9f68cdcee7ac14f60b1d041c8a2425712ffc23f9e16b0d38639a37d83cfb343186', '\x2c4f3ff0b16bb4fb67b4fedfe0d0cf5280ccd7cf4f17b28efd90b6045484046d78965cb2ab02b900996fb5c6b8675a2f4a9a6dc8affb323f2bad24b5e782a1e600652db68a779735c9dc2156f4c39580c084edd27ddb47a601ab9254839f8ad40d4d0ca3e72c6b180dfc62355b9811ea4e77ee911df9a3df1da82cbe3ab0a8679bbfaa41a5fddd1f2c1cba782962196d0d0fdd6c8638dc7114ff89e9c4c0e60369318d3b4281d6519dccb375192b4e6e9991898c2263f3d80b06baa32952e2d2b107372f242f41478f95d9dea905b66ccab54ab0bb4bec5bb274e82de58cc66fc262d1d51fc5fa5bb4c2799a3d0d9c759a23d9244b4cae983e86c29afc38989a', NULL),
	(4, 107, 107, '\x2c9105e8409bfa7599fd4d23e07026ee67c6068c0bcd57ab527fa0fd509ff2a5c4a0571bcaf8a44e0ec1b520288e596cc9bcbf2ff8c8c63b312d8479e0a1df3c8c3fe6f410d69c692cac211ddec851cb183a305d03c267b5f8497b27c756fbd1b0941ccd9af7b31767ac024b51dcc00f9d9907f4330d888432002778ded78a47538b1245fd5fd188ee4348f8caf5ef44a1e2d9a9972e7de99589c077070a4c055be2f60b5ffc73ff21bbbbf6e7a7cd0708c9d1936c748e9ac66289b3dc75f6a242182226ce345cb6039cc6ef9f21be494008d0b347e655517a6bfa94521e3e5514c048e6614956245b0c3b292416509ebab4fdda8edf803b44ac659c75a45bef', '\xcb75a25f6527a94f0d620eb1e499bb7ce2f69ee9c3fe22cb958572dc363c62a6d4debaf2ecd2fd7e8f929ba957bd862839af511cfaa7ad4590681f0a6ff39bbd1691e7741dc4d5540849ddf8fb60859f1fefe5b5c7964185a04f0a4cb977cf31377fbeace4c31fc030e19a64c0137a1f082dcce1a53fb3afd60e184c51efa79b7795cc9b5245384da00efb34b0a305a3a30476feff0abbc1fea73f5cf7b877a5657b156b3229c0627e1017b10ed3f6e920f46023e6bc37f47a69af6d8246404d820a1a7e03c355fe4c6df6f9ca64ed0007ee6960876afebfcc3b4cef5ba83afedd9f6abc69917c582981caaf28581e939465e4c173e930dd3f2ad5d0d24052f0', NULL),
	(4, 108, 108, '\x4e999beb4dbb61774268c7991a1c088aa4de4dbee90454e6cf0602cf16ecd7bedf59ec510e7b3dddea2452f3ea1fab12a1ce83d5be4896d3112a24db0555710af17467935e1388c421a62e2616038991ae92ed16d5599b4d41a492e060bf98982be79d1af19c15e3fc3a9e8820c7b365e0434b8ee8cbc890fd52a73fa3f3de98e0c395d3d9b7c662f35a85e28cfbefeed062154c24e16a66101d63793b434fd5cbe41304968666d97367008ee7f26cf1b87a32b61ab5917d88492b99116195238ef69b186f980396a1d4abd25e982b8bd14958eaa963bc19812cd5458e233b95ad9edaf0b23276ba73d800b2a86cf7e9124e9ac7e64b592bd0cd60dea3841dab', '\x0c01d10eb4daea1e5991a24723b5c08021eb505e81a23226d1f5d8ff1d448577f5ae5231019394c3957f45cdc060cfd2113fbb93bd4b78ab56f5d1cacbbfb01c690cc05a848c8432d6606ed09f7eb74fb114fa1f0ee07f4a6fae3acd693ed60697d75808f9a606287729a7bf17ef2ce2db58c792495eecd86cd7a2a28ff8890bd3f276f83411de80b6e20cb93219afd8dcb161c3cb2740559a414b7565e776984e65c680bf54fa1b6a88fbf629b7d965b31dd5ced70106ea164def58c23c7ffd6758ad03668e6679e150fa68cec4799cfb5cfba37f9cb62903042908f0dcdbb79af5a38dd03e8d48ac15692e9dc5a4c5845453f7fe41c3c5f2e2c1ceb5f8fb5c', NULL),
	(4, 109, 109, '\xa76e43421746d52c3f6f57fee39c0fd071c2b3d4b5c8488713cb059c09154414b229613fbe53ae0972da33d63528cc0a737fe34963db240b10a36aa1322873b869a74e9af976f3a4be0785586f4385486207fb2377e0790e658972e770bb3377f79a2048cd11cb2e8ea0f2063a163128218c5439dc2124ab68ddaf967efc57ee38be5cd0730967f2499fadde56fd62d9901a3e02be552e56ffc650bda5452d27055fb449d33f9fe113cd6dce60eef045e5a55f9b5c708486819970c54a5f1487ae4d265a41eaa1ea9b69b40860ebf5509039340ea1081dcbee74a3db405629a7e46917f990fac62448961785877d41be801360d8a4fbac696ff0d7cd917894c1', '\x843fce5f121bb3c25f56f71d9bf0f8fe5e1c5fe2f2a48af7782f425e52bba6af19637d3838306057e6896b1434403500e7aa23656df322833af1e4e6618d3e28f2f524e529c318e18f2b40d91bf13c04d0155fd4b6137d0f6fb6f8bdd0404a7f9e17bf64b38fb0a3407af286c4a65050e2099c9143617e1e6cddd78ef7ed116818240f631e54dfae0fc8e762d3fda11c0006b37c42fd856dee080c004002373b38d7f4b152a2f40cc9cc8807b008563022bb094fd97a0fb4a7f874fc07076fa36f632125a181e5fd7d754bc6db8a3a342186a1d0f7649a7d2c0226815257ee4a2f36ee47274ba71166621c7010977e131084a530d2d386e4f1d3a10171a1c4d9', NULL),
	(4, 110, 110, '\x190f4cd4220a50c7ef65bd8304517e2d00b3d3115cb40f8e66b97fac84c2045c881047da36b18dfdee99a5e5d33e7fa859f8e58f3a82b753a60112eb57dbb1a6cd35d7b2cf5967787f4cc21f0d5d5ecce48801cbf9626575967781fef2089f217fe3e041acbaf76dcdfe831304e952654f72b2c5ffa88b8ae512cfa0922c98fc7423435e2e6230323c4ee4e82f23b27b9c3b0d707c7cc0816ba63824289e6a6b1f99b66cfb7ad7c5330fdfc99a05db525ecd958a4e1c4cc8b167304593e8a5384f66b9fd168d88fd84de45b5c5e2e6d5b1aee9f176128433829d2813c11e5f3a40a4a5aaf535f6773b428fbe0b17b541fc40ad2b5795d0b11fbe2bab3738ff5c', '\x22950d84f3cebce31bf8df7a511e3088345e964fe08d3c886dfd6be6e5d901a71064dbf9818a4e68ae4c4872e96a07a4b0f887cd451e2844b5e4cf6d42b6a60cca1168712b5b820b5d4ba855c2053b873c3d9da86613f169381f61e87bc3e3d2f633addac3c27ee3cba5bda140aa1108f43fc7a1c35e7449d0bf7b705f0814ca63281491a0cb40926290e75f7890b378e89e82844fbe462afaf2931298553793a6bcde07a6ccab4415fbe89a82e1b811c2657f4bcec066b0b08eee25ab2cfec953d23096477f4b6830124770ada9b58b7c74724efcffc7efa84c6992ae0aba8e500d9087b06d5342c890c6058fda37f3ff4d1689b89a56e7d8cd4100f8c91578', NULL),
	(4, 111, 107, '\x4a4a118276458d1b9df3fd16659d1d030cd7eb2a87229137c8b50fe1e34afa30573caca35f8c8911e114dfadf11bcdf8204624649b879fd14730270232c473bf1f22f25c60809377a7aa1c2de5c0ca247d18b83728a9ba03a3d61f96b6dc3e4bd21ce3ca80d2f848bba316b82e3b7078fb972d14617c93c09f72efabbcaeff464b7813534d0409ad6c0e2f5c036ee242d5fc21d9bf487b219f3eefbf7b832288c6f48069cff1ffd6eb44b8ee7365f18e180bc19db1b1b36c296b4f8fe78d327be9aac171898d2a5901c7d7cbdd8e50ccedef8af71291cd8c2b539647e5bc31260c7c8cb26821131509dcb42c9ed369150e03a55ece24d9c830acc9e7daa960e6', '\xbd734cd37c641ed9bf15827baaae5e7879c3f8c14c0b80d4202a55546466187d424bf7cc6d5551ff99e8fd6e7a0fbbabd18ffd70fd668ef50ff13ee855f12de94bbee7eac33f7cf2a15fa362b605ef0f64ccd41db275173fe76d7d87d1926f46643ee0b57ffa836d8bbfe28bad6b55ad11082b419dc05a79697228687ddb714babf5c6896e8602e5795f97e7ea3ab5fa5396c24c0b5c13c3f44d895a869376dceb16f2d808d449dc9109c614aae2208b9eb96d3f4d1699abee124b3b3c8c88eaac8c7e05f9927cb0d8447307ef6b246da7136491a6c56530bc47ee351db55f49f814f4b4489fddd09902a898cc806e738ca6ed3d67f15a7121153522e137e140', NULL),
	(5, 112, 112, '\x180bac2977073fc46a793694ec67d6f6d72a382c483b9517e60ffe9ab6b3f164551823e620a06c9ebc1b6df6bf5d0fdd3fb71206fc132eed1caf5fd06cc06a63aec3754994eac20aa6540a86ac4a9ab681ad69327f265b5f874e3558183c51249cc239a4037cd9523948facb6205ffaccad1d211f3cead2de3c971b6abf7f0d45ec6932bb5d4dddeabf6c379b495c600b386630466a857006d578887a856939d7c71cbbd24849519c82669e6b477bcd19d4edcb61646a653eabf049670160385a901e3c19a30b255cb40a1b95386bec2ff9ef0fbc0171ffaa81cc124c371192cb1238a158045d9d039862db368bd45044fb3fc858ffdc7dd2e4ab23d5008bb9b', '\x8866a2615a902f4fbaee9c458d1e85d29f383e61fc750fafe757357daf42f6d707be64f9723400bca4853924ff41c84f76b2ac0c010da68015ae58b4a4e2919e92c63ac8a0b15ddff40f860e27b080e53b031da0b6602054caeaff21cccb246276ccbc863d055cee140dff4eaf253a6f9c4d8a22976d5c555c72c04a85ab1b7b514890a18bc0ee7b1da0bf02c01277797867fbd354703736418ce676c27de508dbe41d00f611ea66771bedfcccb029ba9d756a53a14907bbeb4188d21a5e31074d7794021d931b256e211c4795804d68889e4adc4ac5874787ba64028e1a72506454cd5bf1228f5209a02fc8d1df0f8cb4570cb77bf6cefb30de7919a4e38927', NULL),
	(5, 113, 113, '\x0d326dea70faf4ed8490b13477e17ff8b93c11b32501b39e5a6af1cb3a2705137dbe2d0082f4dd6cc52c2a50f5cbf358f63f6db7181792bee19532a217c2bd57cbb0d427ef11955a6f3f83cfc637881b1a02812273938d5804e3d0bd08ca9b82546aa7359b8228bebb899a778ef13ffe9054aa75e7fa6209bb53d8549376812bfc190e245ccb6d9d532e4602d365cb1e02838b30e4a3748bb9e23c37d83fa879bd8034996a411d4a4cc12d4cca534bbddf22492ced1a5cbe036ca8482c7c19515aed04730a293797ff20bce05fc05b40043bbfea998302a56ef36541778e831c1deca5325147590e8c783b3e32b73ab32a929091fdafdb6adc1c807f3bc1283e', '\x783d8d8d54a8b4810b3d7632f15aefa50451179a6ac39d2575b04bf45e458eed3a569b4e708cf57cf613155347923edd3a402f3f3e84f2f815b0077d2fcd859b7329f11fe1d5c9f66fd221b42fc12dfd324ab2d3667d5276154ea1cce3719ad15dfab04aeb8c90dc3b212f9d28289d22677ac98fcd3dd41262fd981ba763260d7f9db3383643781440c920f5dc505f358a70cd7e18c0e4b9787b3babba80d51cdb2a92f4da50b1bb64af5b0f921ba6905a9c3a23e1eaa36422dc5afc269e44d47774dfe4a783139212bd78c840edfc2d9cc3bea7bec4c5bb1454cce21144da82ecd2ee73ddaa70c906adb77f487705e74792434706958ec8322dd8a038786639', NULL),
	(5, 114, 114, '\x21f9e89c373407ed1ddc8ac0430673aa0de23f37af36e7d487907add64e295f9c8d81f1c7d8ccdf2cd5ddb7d22ba5f9d65d627740a950803ceb16dd3bf4d132de5cb6c1119f44143394c95227e7f81c3cdb45ad7061021273c2ebd250e79e7fd54aa3e86787b47abd3b1e3a64ee0dc2c398de3ab4bc353bc7559f5cbfa567e2848a4a6c4045e37b5243eb688ecaf024d43e76439e4659a7a5aff83a15554cca38692601af65c2ca835c12f9945cd9e77a978b9b6be1392e535f1ff5af8ed487f79e241727b2e032b92c03f04c254172141e65c0a62d53ac49acd66fc31b8b393b21d5e37ad17dbda590b571450814de62aa0e99f8f546a607a47613459bab00e', '\x395d26a54c3ab6ae3ac3c6c34c8a440e599976f7fcb092fa14fdc92fd5d76d7d2fb3b1be014940fd0b2f46ae0b856b700b796c20f1f5f350bc1c3fac2701c20d60b7858a7f0c0ab16526fc89c893702789688f977076ec9be14312ce7174e452e2657e81a09f7f340d66bd660f44fd4a2a2fbc60fbd3aff8a9cd1adad0d1a5045ab152d0d971f401c7edf3dbb097cf9b688102bccd64f177a457f9862133f6761e010bb7199d57beeef6d887433dbf4065e628206b38905097c9dbf04e4a4d59b1d4f17a1d0f0ba8e7f9026aff79d234024cecc97b060113880c96061b8664fbd43d0c297195cb7a5f47609acef2baa87a77d79180fd60edc8e600e819daabfa', NULL),
	(5, 115, 115, '\xc1d6386bf3504f20e7132110146ec34b3a367e0e131529eda8d39d4123721cb8bd1edf92bb7de83962150639de13bdd7e47fd045fd786a41021de33c410d68fb0b434f65eb308500ed723d45e5f13a2555de8aad5ae81ea50242d01c28b9dd6aebdf31783a3b3934d9b32da88814df9d3427a195002c56987a6a7903c4ba1e51878d9c26fa0e4200359cb9f0fe2286460fa02ec6e6c62319c5688862789a6543ab91095f7bb5d327a695089eb1b6421783652878b9ff1cfc05efbb7572e3d2b1032db16e1474891a451a52ebb90268a5226f9eb8b19270ac1859b681a012cacaf36bbc6bc48c03e77bfc48e1cb6ca96e3d62df63851f2b220c234544f725e3fe', '\x58ff4c0134c1bef8f1469c821341f941a10c5bb25769427d8bbefb6f2976726f14fb9784d5ce4fe2b82eb5635833aedfbe9805b7acdb5102322fd163304781085c245c5a7679af3633696b3af82eb6833fc4620fcb3ed45d5123a174e75efd98cd253e12f18aa685aed4420ffd518f8c3c0ddd6f5c3e5837b7e2b6efa314fd2ebc2d05aef5ca16d0ec3deee219a4636afad978ba2de465042a8dc6131834f7daef7706a939b21c393b67bf2a5eb77bc10b3222930b3e60b3004c1731a1bb30c789760b196c4ea85be6944f8168961f8fd65a9df786af079b201847aac88ee50c8743341a021e120db392c0d2e4a2ae41c460b6d497a17ae20ec3b3909d6dcc15', NULL),
	(5, 116, 116, '\x3d4b8e9842799897bd02de31e5be4613031fb88454d4c8c99beb4cd2d8664176c48dc7771795b991bb1d16c86eb1274e87ff59699886f8f2c17787891536b608a1e8422865703d21c24ddcaaa7eedfedeb47eb8e863e1e4a19545b7d5f6bd522b94715d02ceadca000c55a526feab4bcd02ebfbc5ece85b856b0fc8eced84831a05d420a0c84e7ff8ae4d4b49d3e1243ba14eec46a9acbe1c5e94fc9f4ec5b3f5e7dda946bc88b3bb6a1ab844e7302f801764fd7021cb91868c71a4a8ada284a86e052c5fbfdd4921c5d9bde899f3c900ea8a4256db6dc9ea9bfe8de0943c06e5ac2c175d1c4f80cade05ee35939aff6ff6386bb8bcbb4737f1df2fa4a9213b4', '\x863f2053cfebd7b1b144b16afd42f60e8c2f3bec5296d7e33752489c0186632f152833762dd71a31cb43cd10f1d420ef7a42c3e679a3b5f7dd39e5edd82e2691c5a899118289fdd9c1b90134fe061f6370493bc4fe34634d33663af324336ea1e8736cedf1d64591154c6b472020c9196f0f06c82f5be70387acf26ac5d60103699f1dbc7bbe07cc1038f55decd81586b8ca5dabfbca880d73ddbbaf35dee7dfff8b4ba87159d9410fd08fff45bcf07d0c87ae2e8667513a4d7408e83f6ac10ad459c949c5817344c65a929661d9441884d5a0e10e33d2e6966d0d7f7db6aac3b3a487e875d639ca58277a3dceb73ee714303b06c08c3d7bf9eaa7341a6ff370', NULL),
	(5, 117, 113, '\xbd1e3ee24aea468e7e0c9f70d48bd1ca8e99f4fb605ee412685caaefa276cadc578dc763b621f709f3c159ca62a54ef48ba85bb31f1b4a60c2cad33629b14a2bd357d35a85bc12913486f95bba73ce2294e811f72cf5d5fb13240e75e5eacda082ea5806f2f1c53fec83c44b7b73df7f502d65edd987ccc71d9edfa5b2498243e113dbe56505a5cf9908c550ddfd85ed377d1fba5e00d21ff738141df43d998e8d539bc71b037ad8761724ae9a2f58f652242d646bab52601b900bd1c623ba9f7d25ba962495d43dbe56342bb9765783229d5482fefcefb63a4ef0628a2114b54f24c0c0e84ea30397c002db64cec7393b3458df6423d230a6582de475293e4b', '\x708f8f7c3adca30dd497e1e7537696540cfed79840738581fa093bd43b6c680e82d8d7cce699dad1ca8be3b71cfb51accd4bd855153aa8da748775796cd52534d7d09d38ef3c4bfae34336c0de9e5ca4c25a81198d8f4652261f24516a60d6fee9fab16799ba1d79e2f4add06419fc30070b1f9080988e8aa23f02bf2c2c2b68a26747143f51c87d7215072cd780ee9e000de1a14f89943320d8956c440bf7132a399f0395b34af7b3fdf1a7078dbbff4f0421527e8fa626af8247fe407eb8285b004f1c520e1dac0187c1823d17b099262c85f4243ac4170d6dd328046b8bf6e295fb5bd2dddb4e34abd4c1b19e4379f15e6bb2aa159c4942ff18c99473f9d5', NULL);


--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 11, 'Tea, or “café”?', '{Tea,Café}', 101, '2026-12-26 15:21:38.278884+00', '2026-12-26 15:26:38.278884+00', '2026-12-26 15:21:38.297866+00', 'voted', 2, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL),
	(2, 12, 'Tea, or “café”?', '{Tea,Café}', 103, '2026-12-26 15:21:38.481765+00', '2026-12-26 15:26:38.481765+00', NULL, NULL, NULL, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL),
	(3, 13, 'Accept the accounts?', '{Yes,No,Abstain}', 106, '2026-12-26 15:21:39.109911+00', '2026-12-26 15:26:39.109911+00', '2026-12-26 15:21:39.204585+00', 'ended', 6, 1, 'motion', 'named', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 1, "of": 5, "yes": 4, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 1, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 1, "tiebreak": null}', NULL, NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5),
	(4, 13, 'Discharge the board?', '{Yes,No,Abstain}', 106, '2026-12-26 15:21:39.401216+00', '2026-12-26 15:26:39.913299+00', '2026-12-26 15:21:42.013522+00', 'voted', 6, 2, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 1, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 0, "tiebreak": null}', '2026-12-26 15:21:39.913299+00', NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5),
	(5, 14, 'Discharge the board?', '{Yes,No,Abstain}', 112, '2026-12-26 15:21:42.575648+00', '2026-12-26 15:26:43.117609+00', NULL, NULL, NULL, 1, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', NULL, '2026-12-26 15:21:43.117609+00', NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', 5);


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
-- Data for Name: request; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.request VALUES
	(13, 1, 107, NULL, 'speak', 'On the accounts', '2026-12-26 15:21:39.038753+00', '2026-12-26 15:21:39.053663+00', NULL, '2026-12-26 15:21:39.053663+00', '2026-12-26 15:21:39.088727+00', 106);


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
-- Data for Name: roll_change; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: room; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: seal; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.seal VALUES
	(13, 70028, '2026-12-26 15:21:38.960439+00', '\xbe27eb6d01402516755e692d8d1258d5f5ced48f47a8c17e987c951698994d78', NULL),
	(13, 70029, '2026-12-26 15:21:38.96044+00', '\x150447ac1c7a9e83a72b06156028c341fc0e6ba60f550af86cc6b6691bb3cfed', NULL),
	(13, 70051, '2026-12-26 15:21:39.204591+00', '\xf1a902f23f7931c0003a3565aec83afb36ac4c2d4813e13334461d1cfd1622c5', NULL),
	(13, 70067, '2026-12-26 15:21:42.013529+00', '\xce58211be2f90a88957ce2f1f51b39f5870c2af1e5834204d9bff02bc53f55a0', NULL),
	(13, 70069, '2026-12-26 15:21:42.074551+00', '\x66708ac1a7a9dfce4876bf4062bc1d58df7032d2f76874fd43ccb3233f975cb0', NULL),
	(14, 70078, '2026-12-26 15:21:42.403214+00', '\x97e63aae33e71e20c701990cad5efd3319446b93d8caff5a9db241560568ce30', NULL),
	(14, 70079, '2026-12-26 15:21:42.403215+00', '\xd2429f5767edf0bf92a29a4985c3d89fa4d809c39131a97c5ab66742c7e8fbdc', NULL);


--
-- Data for Name: stay; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.stay VALUES
	(13, 106, NULL, '2026-12-26 15:21:38.91386+00', NULL),
	(13, 107, NULL, '2026-12-26 15:21:38.91386+00', NULL),
	(13, 108, NULL, '2026-12-26 15:21:38.91386+00', NULL),
	(13, 109, NULL, '2026-12-26 15:21:38.91386+00', NULL),
	(13, 110, NULL, '2026-12-26 15:21:38.91386+00', NULL),
	(14, 112, NULL, '2026-12-26 15:21:42.371315+00', NULL),
	(14, 113, NULL, '2026-12-26 15:21:42.371315+00', NULL),
	(14, 114, NULL, '2026-12-26 15:21:42.371315+00', NULL),
	(14, 115, NULL, '2026-12-26 15:21:42.371315+00', NULL),
	(14, 116, NULL, '2026-12-26 15:21:42.371315+00', NULL);


--
-- Data for Name: teller_key; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: urn; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.urn VALUES
	(5, '\x62e1d54f33a5343737539cd19a4899eb49b070a919c3fbd35431fcb5abb434b5', '\x7b22706b223a22424d43485a3133455346476a4563784a6d4a6d497a70756a5962384c6e3955387a53684b46774d3635536f7130514f3433667577496d527265646f4546447a6932704d6e51724743504b6b31696c6954443459736f6459222c22707265666978223a22646e6867395a75546c476148667855326337626570763376527332473272716c3061563256774b66523473222c227061706572223a22733257306f6446566a4f705f594a636c376d45373544374f755f32634a6e7169485f637a49534e6e714750494646567a74644e395a376958736e6147652d7148634b593939626c69735447474a357a514f467155396a5147797934336a634d2d44565a5a4846594b7a5f355751345861584253704b584a7152437a6b4d4c4d76366b763041526d476953483439446a684638482d394e644752694548395a5679655159326c3868474b6a2d2d436d6548397642676a594a754868587530497430784e6d6c7a494d466a564a784d746f6e5a67337a48583757493649795279667a45616741744570706779414b6a59495053717941734d63333862564b364f68396a72636747386c3941544c336367476a574956326f4f4d465343634944724c685946306b66483752354e7233595354635f3878433357493233316f48736d6a583073684a6b78304c7a4e6371306b686c493332575767222c2263686f696365223a312c227369676e6174757265223a225f532d645a754454563577326474647152354847316373756b5466495766336171444461474b6d504c54456e53574771663441757a4635353245345a464267686e496151345533546c777a4b68774a68614a67747a41227d'),
	(5, '\x64a6f935813c823fd548dd2f0e3113c882f732711ad83cfcc53cf898ea7ce87e', '\x7b22706b223a224245506c536e44424e4f6846575f41724b674842634f54505964734c3275347a457a776e4446573746424b332d6a593161645659456148334768704e546c4965457168685a417936594d6450646d51372d4f7967663030222c22707265666978223a225a623972334c50756d6257444a7156343755315a4c4433516378644c6b55774d6e61454b545a3939704434222c227061706572223a22626d37634b4a6179377534756b6c64575a4a727539526a594a4748566531364233387446353449724f61676473485f3642337a6b35314953373864536d4946513072653865772d784b4972445f346431756e6f71547139336b2d7868754b722d6947416e693154686e6f6e6866755647676a4b367164395a5a495a4c7730766b4c65435f2d6279344f34625531566d517950554c353956696946756f4635566c394c4c654d714a757747656977486e307a316d6638697a6f482d76616e4445704b322d47547275566970314976494338344b36444e39427a76657236724341624a55663464747771524a5f56314d467a5443504443546171624d62506f734651734846786d754771307a3757676b3153444e396252414b63507a4c573846564b53535f75666859707a454158476b3571774a48506c3830655432706564794c5750706742354d466e796c47775051784a624174317a41222c2263686f696365223a302c227369676e6174757265223a22526f49705257736e5972656e477966517056764e6c45454b786b357442594f57653851525343706e7169627769597557747a74385546424a5f497963743658476f31484a715f4179476f6376596441546850756a6641227d');


--
-- Data for Name: vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.vote VALUES
	(1, 101, 1, '2026-12-26 15:21:38.293176+00', NULL, NULL),
	(1, 102, 1, '2026-12-26 15:21:38.293176+00', NULL, NULL),
	(2, 103, 0, '2026-12-26 15:21:38.49804+00', NULL, NULL),
	(3, 106, 0, '2026-12-26 15:21:39.123431+00', NULL, NULL),
	(3, 107, 0, '2026-12-26 15:21:39.138198+00', NULL, NULL),
	(3, 108, 0, '2026-12-26 15:21:39.153245+00', NULL, NULL),
	(3, 109, 0, '2026-12-26 15:21:39.168458+00', NULL, NULL),
	(3, 110, 1, '2026-12-26 15:21:39.185985+00', NULL, NULL);


--
-- Data for Name: auth_user; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.auth_user VALUES
	(101, 'member-83c4bfb6-1', '', '', '', false),
	(102, 'member-83c4bfb6-2', '', '', '', false),
	(103, 'member-70a48572-1', '', '', '', false),
	(104, 'member-70a48572-2', '', '', '', false),
	(105, 'member-70a48572-3', '', '', '', false),
	(106, 'member-f9e69f5d-1', '', '', '', false),
	(107, 'member-f9e69f5d-2', '', '', '', false),
	(108, 'member-f9e69f5d-3', '', '', '', false),
	(109, 'member-f9e69f5d-4', '', '', '', false),
	(110, 'member-f9e69f5d-5', '', '', '', false),
	(111, 'member-f9e69f5d-6', '', '', '', false),
	(112, 'member-492f8dd8-1', '', '', '', false),
	(113, 'member-492f8dd8-2', '', '', '', false),
	(114, 'member-492f8dd8-3', '', '', '', false),
	(115, 'member-492f8dd8-4', '', '', '', false),
	(116, 'member-492f8dd8-5', '', '', '', false),
	(117, 'member-492f8dd8-6', '', '', '', false);


--
-- Data for Name: country; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.country VALUES
	('SE', 'Sweden');


--
-- Data for Name: membership_meeting; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meeting VALUES
	(11, 'Meeting', '2026-12-26 15:21:38.166+00', true, 1, 2, ''),
	(12, 'Meeting', '2026-12-26 15:21:38.379+00', true, 1, 1, ''),
	(13, 'Meeting', '2026-12-26 15:21:38.809+00', false, 1, 2, ''),
	(14, 'Meeting', '2026-12-26 15:21:42.273+00', false, 1, 1, '');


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
	(70001, '2026-12-26 15:21:38.204143+00', 'Member Member 101 joined the meeting', 11, NULL),
	(70002, '2026-12-26 15:21:38.245708+00', 'Member Member 102 joined the meeting', 11, NULL),
	(70003, '2026-12-26 15:21:38.25326+00', 'This meeting is now open', 11, NULL),
	(70004, '2026-12-26 15:21:38.253261+00', 'Anything sent from now on will be part of the permanent record', 11, NULL),
	(70005, '2026-12-26 15:21:38.270444+00', 'Grüße, 你好
=1+1', 11, 101),
	(70006, '2026-12-26 15:21:38.278884+00', 'A new poll has been posted for Tea, or “café”?', 11, NULL),
	(70007, '2026-12-26 15:21:38.285757+00', 'Grüße, 你好
=1+1', 11, 102),
	(70008, '2026-12-26 15:21:38.293176+00', 'Member 101 voted Café', 11, NULL),
	(70009, '2026-12-26 15:21:38.293177+00', 'Member 102 voted Café', 11, NULL),
	(70010, '2026-12-26 15:21:38.297866+00', 'All attendees have voted, poll has completed.', 11, NULL),
	(70011, '2026-12-26 15:21:38.297867+00', 'Answer "Tea": 0 votes', 11, NULL),
	(70012, '2026-12-26 15:21:38.297868+00', 'Answer "Café": 2 votes', 11, NULL),
	(70013, '2026-12-26 15:21:38.303572+00', 'This meeting is now finished', 11, NULL),
	(70014, '2026-12-26 15:21:38.399107+00', 'Member Member 103 joined the meeting', 12, NULL),
	(70015, '2026-12-26 15:21:38.433026+00', 'Member Member 104 joined the meeting', 12, NULL),
	(70016, '2026-12-26 15:21:38.441486+00', 'This meeting is now open', 12, NULL),
	(70017, '2026-12-26 15:21:38.441487+00', 'Anything sent from now on will be part of the permanent record', 12, NULL),
	(70018, '2026-12-26 15:21:38.460915+00', 'Member Member 105 joined the meeting', 12, NULL),
	(70019, '2026-12-26 15:21:38.469845+00', 'User Member 105 has been disconnected by Member 103', 12, NULL),
	(70020, '2026-12-26 15:21:38.481765+00', 'A new poll has been posted for Tea, or “café”?', 12, NULL),
	(70021, '2026-12-26 15:21:38.49804+00', 'Member 103 voted Tea', 12, NULL),
	(70022, '2026-12-26 15:21:38.603228+00', 'mark 4cd72061-83e7-4010-9d52-7a22af8ee602', 12, 103),
	(70023, '2026-12-26 15:21:38.823163+00', 'Member Member 106 joined the meeting', 13, NULL),
	(70024, '2026-12-26 15:21:38.840068+00', 'Member Member 107 joined the meeting', 13, NULL),
	(70025, '2026-12-26 15:21:38.861199+00', 'Member Member 108 joined the meeting', 13, NULL),
	(70026, '2026-12-26 15:21:38.88318+00', 'Member Member 109 joined the meeting', 13, NULL),
	(70027, '2026-12-26 15:21:38.909141+00', 'Member Member 110 joined the meeting', 13, NULL),
	(70028, '2026-12-26 15:21:38.960439+00', 'This meeting is now open', 13, NULL),
	(70029, '2026-12-26 15:21:38.96044+00', 'Anything sent from now on will be part of the permanent record', 13, NULL),
	(70030, '2026-12-26 15:21:38.995578+00', 'Members on the roll: 6', 13, NULL),
	(70031, '2026-12-26 15:21:38.995579+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70032, '2026-12-26 15:21:38.99558+00', 'Fingerprint of the rules and the roll: 957c-6509-f678-36b3-ab5e-b78a-ee64-9328', 13, NULL),
	(70033, '2026-12-26 15:21:39.002789+00', 'Member 111 gave Member 107 a proxy (recorded by Member 106: By letter)', 13, NULL),
	(70034, '2026-12-26 15:21:39.020333+00', 'Member 107 is secretary', 13, NULL),
	(70035, '2026-12-26 15:21:39.053663+00', 'Member 107 has the floor', 13, NULL),
	(70036, '2026-12-26 15:21:39.109911+00', 'A new poll has been posted for Accept the accounts?', 13, NULL),
	(70037, '2026-12-26 15:21:39.109912+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70038, '2026-12-26 15:21:39.109913+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70039, '2026-12-26 15:21:39.109914+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70040, '2026-12-26 15:21:39.123431+00', 'Member 106 voted Yes', 13, NULL),
	(70041, '2026-12-26 15:21:39.138198+00', 'Member 107 voted Yes', 13, NULL),
	(70042, '2026-12-26 15:21:39.153245+00', 'Member 108 voted Yes', 13, NULL),
	(70043, '2026-12-26 15:21:39.168458+00', 'Member 109 voted Yes', 13, NULL),
	(70044, '2026-12-26 15:21:39.185985+00', 'Member 110 voted No', 13, NULL),
	(70045, '2026-12-26 15:21:39.204585+00', 'Poll has completed', 13, NULL),
	(70046, '2026-12-26 15:21:39.204586+00', 'Answer "Yes": 4 votes', 13, NULL),
	(70047, '2026-12-26 15:21:39.204587+00', 'Answer "No": 1 vote', 13, NULL),
	(70048, '2026-12-26 15:21:39.204588+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70049, '2026-12-26 15:21:39.204589+00', 'Question 1: 1 of 6 did not vote', 13, NULL),
	(70050, '2026-12-26 15:21:39.20459+00', 'Carried: 4 of 5 (80.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70051, '2026-12-26 15:21:39.204591+00', 'Fingerprint of this vote: b7af-f248-5f1b-0f26-008f-cf01-a1f3-d46b', 13, NULL),
	(70052, '2026-12-26 15:21:39.233147+00', 'Digest up to here: f1a9-02f2-3f79-31c0-003a-3565-aec8-3afb', 13, NULL),
	(70053, '2026-12-26 15:21:39.401216+00', 'A new poll has been posted for Discharge the board?', 13, NULL),
	(70054, '2026-12-26 15:21:39.401217+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70055, '2026-12-26 15:21:39.401218+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70056, '2026-12-26 15:21:39.401219+00', 'Question 2 is a secret ballot; its papers are signed by key 7ffe-c477-7c40-c304-4802-a69a-c65e-4257', 13, NULL),
	(70057, '2026-12-26 15:21:39.40122+00', 'Ballots of question 2 are stamped by key caf5-e1d5-b499-7f79-994f-8708-2cfc-1bcc', 13, NULL),
	(70058, '2026-12-26 15:21:39.401221+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70059, '2026-12-26 15:21:39.913299+00', 'The urn of question 2 is open; papers given out: 6', 13, NULL),
	(70060, '2026-12-26 15:21:42.013522+00', 'Poll has completed', 13, NULL),
	(70061, '2026-12-26 15:21:42.013523+00', 'Answer "Yes": 3 votes', 13, NULL),
	(70062, '2026-12-26 15:21:42.013524+00', 'Answer "No": 2 votes', 13, NULL),
	(70063, '2026-12-26 15:21:42.013525+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70064, '2026-12-26 15:21:42.013526+00', 'Question 2: blank papers: 1', 13, NULL),
	(70065, '2026-12-26 15:21:42.013527+00', 'Question 2: 0 of 6 did not vote', 13, NULL),
	(70066, '2026-12-26 15:21:42.013528+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70067, '2026-12-26 15:21:42.013529+00', 'Fingerprint of this vote: 699f-fc0a-d264-f854-7111-b466-b706-2413', 13, NULL),
	(70068, '2026-12-26 15:21:42.07455+00', 'Fingerprint of the minutes: f50d-219c-dd1e-90b2-d3b0-038d-9ed6-5bb5', 13, NULL),
	(70069, '2026-12-26 15:21:42.074551+00', 'This meeting is now finished', 13, NULL),
	(70070, '2026-12-26 15:21:42.125247+00', 'Digest up to here: ce58-211b-e2f9-0a88-957c-e2f1-f51b-39f5', 13, NULL),
	(70071, '2026-12-26 15:21:42.136295+00', 'Digest up to here: 6670-8ac1-a7a9-dfce-4876-bf40-62bc-1d58', 13, NULL),
	(70072, '2026-12-26 15:21:42.136296+00', 'Minutes: …/meeting/13/KEY/minutes (KEY stands for your own key)', 13, NULL),
	(70073, '2026-12-26 15:21:42.290731+00', 'Member Member 112 joined the meeting', 14, NULL),
	(70074, '2026-12-26 15:21:42.304943+00', 'Member Member 113 joined the meeting', 14, NULL),
	(70075, '2026-12-26 15:21:42.324221+00', 'Member Member 114 joined the meeting', 14, NULL),
	(70076, '2026-12-26 15:21:42.346575+00', 'Member Member 115 joined the meeting', 14, NULL),
	(70077, '2026-12-26 15:21:42.368364+00', 'Member Member 116 joined the meeting', 14, NULL),
	(70078, '2026-12-26 15:21:42.403214+00', 'This meeting is now open', 14, NULL),
	(70079, '2026-12-26 15:21:42.403215+00', 'Anything sent from now on will be part of the permanent record', 14, NULL),
	(70080, '2026-12-26 15:21:42.419754+00', 'Members on the roll: 6', 14, NULL),
	(70081, '2026-12-26 15:21:42.419755+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70082, '2026-12-26 15:21:42.419756+00', 'Fingerprint of the rules and the roll: e04a-dacd-1f74-8dc5-0a49-eb20-7593-7c7e', 14, NULL),
	(70083, '2026-12-26 15:21:42.447185+00', 'Member 117 gave Member 113 a proxy (recorded by Member 112: By letter)', 14, NULL),
	(70084, '2026-12-26 15:21:42.575648+00', 'A new poll has been posted for Discharge the board?', 14, NULL),
	(70085, '2026-12-26 15:21:42.575649+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70086, '2026-12-26 15:21:42.57565+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 14, NULL),
	(70087, '2026-12-26 15:21:42.575651+00', 'Question 1 is a secret ballot; its papers are signed by key 8e3d-e004-01af-3410-40f2-0c69-5e3c-8f7b', 14, NULL),
	(70088, '2026-12-26 15:21:42.575652+00', 'Ballots of question 1 are stamped by key 22a5-5dac-25da-52d3-a963-8554-7579-dd75', 14, NULL),
	(70089, '2026-12-26 15:21:42.575653+00', 'Votes held for others, to be cast on Plenum''s page: Member 113 1', 14, NULL),
	(70090, '2026-12-26 15:21:43.117609+00', 'The urn of question 1 is open; papers given out: 6', 14, NULL),
	(70091, '2026-12-26 15:21:45.151186+00', 'mark 4637b8bd-d608-4f4e-9185-5226a2bea3bf', 14, 112);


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
	(5003, '2ZPyepL1qIvFoyQVAynHsPltExmbK62SM11rTlHRCLIU7dBWj_6FDg', 11, 101, NULL, NULL, true),
	(5004, '9iplcLqCkVM5Zrek7XDkXR764zzLv0okyqxXiUQZbEWY8IOrlya51g', 11, 102, NULL, NULL, true),
	(5005, 'bSk6hHhdTIVtJkufuSiJRrPgsAgUAWHxW_fO6RktwIxarUeRhXbaLw', 12, 103, NULL, NULL, true),
	(5006, 'EwaJ50RBi7GwYMz88EnK0yUKj18T9fIeCW7OTUhZicQ5qJ8Bnokbmg', 12, 104, NULL, NULL, true),
	(5007, 'Wwlk0VC5tDhxVjUxD546m45qjhVcz6nl9C6kLzyKpw0lSY_fjbznmw', 12, 105, NULL, NULL, false),
	(5008, 'cyT80TJHYK-gliF09fGNvp9wynCmjBFhqpGaqgNxhs25T_S89KAJ2Q', 13, 106, NULL, NULL, true),
	(5009, 'WFH6tUpoMvarIl4bkzK46kR3C9nXyYOJfNaokAVM7OSGbZVEsHvejA', 13, 107, NULL, NULL, true),
	(5010, 'FpVTuxeVl2DjvoYF4FxpzF3PsIdCZ_pBfhpW4jrLc7vPIG23soW-eA', 13, 108, NULL, NULL, true),
	(5011, 'hcG10A8EGsxm3t_t-uwqM1LgsX40S6ZJ23X5uQrTRUKqnRDIaUq2TQ', 13, 109, NULL, NULL, true),
	(5012, 'OFqcnsYkN-haEdo7t0_vJKc5-9bHGUEZWUCcNgteq1Xe1Nm2w0QCew', 13, 110, NULL, NULL, true),
	(5013, '1zjNsZukHxBpYi0hrU2c56o0GIP9LjKqsWaQw1JkVsnYi5MtCIIIyw', 13, 111, NULL, NULL, true),
	(5014, 'DjdM8hLviTPGX5sX1CuGgjQNKgyq75kz6JkFnG09ftICdAJ4OOVpcA', 14, 112, NULL, NULL, true),
	(5015, 'ulTaEBJsEvEibOrziOu-ejrWGmdC0KXGCnMgSlErN0HcJ35SwVVKVg', 14, 113, NULL, NULL, true),
	(5016, 'YdZ8DvX-7_TpgZOSZKe0SlF3YfOBiKFDkLdfgplP-95yzGCfL42Hlw', 14, 114, NULL, NULL, true),
	(5017, 'KKm7NnIFrRVK6cJa6EE0NM4fwo4MxuTMGI_nNhrJEhucO259s99mWw', 14, 115, NULL, NULL, true),
	(5018, 'UUKVXcD9gjUBIkblrR378_lTy2lnGGwA9aYhmS2HFVh8OuMZ6cEsvQ', 14, 116, NULL, NULL, true),
	(5019, '4yFStmMBxo8vPPolMyw9WkbmfRgJdjRjTj8TTzcVlMXEB6ySnNRKiA', 14, 117, NULL, NULL, true);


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

SELECT pg_catalog.setval('public.membership_meetingmessagelog_id_seq', 70091, true);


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


