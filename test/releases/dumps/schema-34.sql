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
-- Name: association; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.association (
    one boolean DEFAULT true NOT NULL,
    name text DEFAULT ''::text NOT NULL,
    language text DEFAULT 'en'::text NOT NULL,
    zone text,
    url text,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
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
    CONSTRAINT check_in_way_check CHECK ((way = ANY (ARRAY['device'::text, 'paper'::text])))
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
-- Name: details; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.details (
    meeting_id bigint NOT NULL,
    association text DEFAULT ''::text NOT NULL,
    kind text DEFAULT ''::text NOT NULL,
    place text DEFAULT ''::text NOT NULL,
    timezone text DEFAULT ''::text NOT NULL,
    call_url text DEFAULT ''::text NOT NULL,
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
    refusal text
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
    done_at timestamp with time zone DEFAULT now() NOT NULL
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
    CONSTRAINT poll_check CHECK (((ended_at IS NULL) = (ending IS NULL))),
    CONSTRAINT poll_ending_check CHECK ((ending = ANY (ARRAY['voted'::text, 'time'::text, 'ended'::text, 'finished'::text, 'aborted'::text]))),
    CONSTRAINT poll_kind_check CHECK ((kind = ANY (ARRAY['plain'::text, 'motion'::text, 'choice'::text, 'election'::text]))),
    CONSTRAINT poll_manner_check CHECK ((manner = ANY (ARRAY['hands'::text, 'paper'::text, 'assent'::text]))),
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
    changed_by bigint,
    weight numeric(18,6) DEFAULT 1 NOT NULL,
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
	(1, 7, '2026-12-26 18:25:07.047286', 'Åsa', 'Hej'),
	(2, 7, '2026-12-26 18:25:07.07337', 'Åsa', 'Ça va ?');


--
-- Data for Name: sessions; Type: TABLE DATA; Schema: chat; Owner: -
--

INSERT INTO chat.sessions VALUES
	('CFhd0PfOUKQ-GvX_', 'Åsa', 7);


--
-- Data for Name: assembly; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.assembly VALUES
	(13, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 106, '2026-12-26 18:25:07.261111+00', '2026-12-26 18:25:07.312657+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', '{"attendance":[{"id":106,"isEntitled":true,"name":"Member 106","stays":[{"came":"2026-12-26T19:25:07+01:00","via":null,"went":null}]},{"id":107,"isEntitled":true,"name":"Member 107","stays":[{"came":"2026-12-26T19:25:07+01:00","via":null,"went":null}]},{"id":108,"isEntitled":true,"name":"Member 108","stays":[{"came":"2026-12-26T19:25:07+01:00","via":null,"went":null}]},{"id":109,"isEntitled":true,"name":"Member 109","stays":[{"came":"2026-12-26T19:25:07+01:00","via":null,"went":null}]},{"id":110,"isEntitled":true,"name":"Member 110","stays":[{"came":"2026-12-26T19:25:07+01:00","via":null,"went":null}]}],"chairs":["Member 106"],"entitled":6,"finished":null,"format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"other","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"planned","text":"Of last year","title":"Accounts"}],"key":null,"mandates":[{"ended":null,"given":"2026-12-26T19:25:07+01:00","holder":"Member 107","note":"By letter","principal":"Member 111","source":"chair"}],"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-26T19:25:07+01:00","timezone":"Europe/Paris"},"officers":[{"name":"Member 107","role":"secretary"}],"offices":[{"from":"2026-12-26T19:25:07+01:00","name":"Member 107","role":"secretary","to":null}],"opened":"2026-12-26T19:25:07+01:00","opening":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":106,"name":"Member 106"},"closes":"2026-12-26T19:30:07+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":1,"of":5,"tally":[4,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-26T19:25:07+01:00","ending":"ended","id":3,"item":null,"opened":"2026-12-26T19:25:07+01:00","present":6,"question":"Accept the accounts?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[4,1,0],"voters":5,"votes":[{"answer":0,"by":null,"id":106,"name":"Member 106"},{"answer":0,"by":null,"id":107,"name":"Member 107"},{"answer":0,"by":null,"id":108,"name":"Member 108"},{"answer":0,"by":null,"id":109,"name":"Member 109"},{"answer":1,"by":null,"id":110,"name":"Member 110"}]},{"answers":["Yes","No","Abstain"],"ballots":{"answers":["Yes","No","Abstain"],"ballots":[{"choice":1,"paper":"ad_U2V5i2FuD59lDa9F9aBEjnTBTsi5SaWVkbhFCoFyW_06HLvfTjLY6jAvORKT2AzeaK0tKgblD8Jy4-ERd2Qh2p4CRwa7wfBZ8-OS4H75lrgaScpursxdjvy13g6pZ5NGjecFUvj59nFsVeTGKA9IqMe1MXLlNUmUSTsklT0mVe8tTHZYKP0_452AWZcge1vXQ7bWQbGoxsx52nxOeATWEn2_VM_aMcAj_ukiCWXpqa0c0WKn3OO6eXV1Osc1ksTmmob0TOQtamtwRfdB5xJo5biVZpvnJjZCnx7FSr-rcnw8oyPvJ9kHm3_dLXExudIen-4-O1viZ-Fz_3fsRcw","pk":"BG7Zp93K959jxirEZ4Dh4ViJCyBI6huguDACfcMLjToc44EJ6IxTmZUYeLClM12KTSvjkv6hXOW631OcdQ1L-dM","prefix":"1Nf5EiJnEMYV8iSIzQHVGBkbNJJGQKzrWFmpBS9Ljfg","signature":"uMYY13VEAGeTwC4sDu8IvTdrY6bSL_kg3yeP2omZEDVf2eBWq0FDWxa3_B1rrYBQ9-iHiJytu5NSv-kanKhEIQ","stamp":"htnfVPLVF5XhhYtph3W2S88MO45CmRB7qVuxEEIx6MmmjNFq2rfDmPKD05nWP75qiyeLz-LXXmqt9aze9UZgBg"},{"choice":null,"paper":"jXPtpRbf90CPtTnuORBWEsfHeVn1vqIicz0fMnUANQVrwpUdCAic4p-Zaeu44c47htBRltuYpGcMdSggayKAQDRTvylwmxNrEfRBgTNfUroer5rASXy_tZdkJ_xTsCUOUzYb2U4sejyUzXA2RHJ-P9mxnNb9yMfEfb6pYIrjsB4Qm4oaolMpXfsf-xVwtEtLfzIGKJqefmqeHSIm5dZMCfN3H-GzLy-8HQkAMzm_d6WWd_NYNUgyBv4a7IyemEPhm2Gx8bh4qeGEw_gLmokvxXlZgjAF569cSnUUdoew231BISVvEyjWaFl0S4GrVL9nREKpDxScwHHDoOJ8o5X21A","pk":"BCHTlUMtxkWO5LkmB8rRqwlvoEnsW6L6FLPphtKLdOFzQGYB40VdJzrvJg74tBfYtJ5dqTSyBhCSyeNQfQ-34SA","prefix":"GfsSNHo6l_nCAQmlxg99loOdO6073xULvQoWvB5rs-Q","signature":"zUumgPczp0YK-DMt6eDKIzlPf5FF6ERPMH2jD0od_o4WkXb2X0HragyNloMs1Xu95x1-v-Uv2C6DrYjGw0GkbA","stamp":"Z-Ec1nx21ZFVHYsZlwdOkwsGa87z2YaysLMqoC9_n_-oKVkW_b95ZeIBdBlY4W9pqWGqhbOXX5W6VuryCdtGBw"},{"choice":0,"paper":"kr8_JrKNiiULvPI-ZhAupKhm-nP7RcEZNjotpl2bWS-JgNxujTY-RPTi2B3qSqbI3bUUtTrSjBrdaJy7fZdxhoxvDMTdoKJ4JuZTj1nEpwnH2i35sFbQ14LU3e5IV-G4VioI2bwD3KwMc0v8wFQS73xM92Iu7-hasGyzJ0sk7Lq28knvA7bg6-zUvwGU1gKbhgtuxnAmWGAPixxihKt-6dQTPnMiw7OJ699kgIASNMqNQy0Qvi_G9bNLLwb9-AOc4VB3edSne4Sb1yt4ZOIS9RFwF6u10kLDA4nMprz_IecDLYxXsPuFtqz_FMNSpvJiFkja-h_H1FF-moG8Wd44_Q","pk":"BJvL_NKkczJfYaz0kXFdLyWAigNTMickhBzjGszifWsXXjrVoQ-uhz_zYMfWXXqSgP-UVlyH4deOXZ9ApyIuPis","prefix":"LIMwIfUhtczU3ZyqhVA1PTCYTSBmg5s7hdKCj_5HzZI","signature":"6ba9Kt2sVEuYNf1j3I5zrXA-fRYo8A7XyyoB-JPO-PX35SYSJrmNkhjpQIBw62DshESpF9fsqsZcxOTuIEzrJQ","stamp":"zqj-MNNuUlB13hKIQboQv3FsL24hmB7IxAke6L6BLHnswEac_69fENj_BMn6G6T0vsF2ufKw5WCbz7-DGcvQCA"},{"choice":0,"paper":"OzKRwn_nwR_mHXu1Nf7YCjC5DTvB95D4LT_KOCbhy40jtE17T2CEPer4a8GxPN9EFS45DTFzZm-sv8FBasPubA9q4NQrCo8x_FTZzpxl2WpZzY-YmsTVyQeRz9QVgv01Edx7afFX21472je0nSGe6ii-UFyWRZABp3LHQzHi9qa4v2ae1Tar55XOqIMlBFE5vPWIDvg5ioRTAoC_roq28zLKPsUbZoq8hdq2cCdfdA6haniwGmcxkdkeDjL8eoipq9Tjtnr0_nn9qdydhQU9TnvAv9jOVQ2m9laEeq68iw6okZeP4dVNJomgfwXT68_JgX6UfZse-uipKlFQUmiN_w","pk":"BNRdbmSh0--XiDaqNnxl2H5PRp6p5GfllCjzw9uOiGg5Ke5EsnuMFOcco1KyWUEcXt27J37xBs5V5k4ldwdKpSk","prefix":"wEVOveTDUOH6Swg-FdKT-n_Flx50yLXAb_MBpH-EApE","signature":"_rgA5k5zpaec-Yy-uMFfHkRZ7ZtUKaFTCFUCSPb4w3cgkJsfBex86SNQSfDFx66mpzMed519FZKrvPcAQV6HQA","stamp":"O_ulAXQ-JrQOj7ZfADA3fmMkI9sm5YCclaomEp0B6gUB4Z3qMUyUztCeAtbw26sB2RRKPAYZMszN5PIsBKsfCQ"},{"choice":1,"paper":"Vciz1Yecj8JOoXiBuDUSb6YX_KLyOBYgJ5WTirO7hLQzTk8r2Q3eLCV1wq87SWmZEsWhpXMFJ4zzXmaP_3exjAEqKlSWzymGU7AnrGbPK0xYalFGWEqsXLYYpL69rUWRU_4TVD1eJBUyaYeZue7qBEMIH0RGg6OuGk9CCiX3V_uVh0qn1I-TLwnhPKs1NQxSD_HvgQmO54UsV-BsVzOlvbP9V7bSDpHUrV8t3d6Fel_MSFoBwEFFdLz4_5y2ctVAoGriw9vfTfqTO9g8dUJ4pVgZRV5nsNa0W7iQnvT0hG6nqw3GoxZMytVe8kPGIY0UNNEcNXJh-z7Z1Nbaj9FA-Q","pk":"BM2xI3xW_YWB4VTm__hE9SzgZyAlMG9RbWY6J77wN_KRAjHSSF_Ekt1aF64m14HOniESdMw2pxkiJpzYFd1zn9Q","prefix":"iSTxImw7XygRonA0eatVCvzC0KtAI7Xtftep4uzoohU","signature":"_CdPhSyL3qbD26mUufTgjBzOp-deinDYqrIw4vtuKZGD5WlFa0_DyAoBHBTXvE2yHMS6iYP3tOOm5uWj_jF67Q","stamp":"08nuhbt-D5ey27Tsbk823bP0nhURLwIKRoRAJ-jMeMRMHoQetNO2WMRpY1rESRHpsuZJqC7Yl5U3pfP9dJ-8Bg"},{"choice":0,"paper":"VSA2s-kuiDtGaLjs-IrWBbb_ISUzu-RbekQi3c5M119XUfoQMTMeCW9Sju_OglmGQnKNa0DF9ZmUinDKCGftW-pHZ7GfHHmloxgfPm9DZht487B2ekZQJioCahN2tRIh6pD96TTXnI4WmUnpbuXaBNyRlXGJqgc7ZUhyn0j0Kp_SpEz3OYftnoieuGyKvtQT3Jr0CjUhtVUBXytTAqL4PwG6Y24m5MHrh7Lw1zP-rwWjAGgLB9R5M7GtaIrzpKQs5HltAeQ1DOohaNjH6Pjepu77if_xNUmzOepvampQvtUdyqAAWIl--OLpTXoMUStPS7gA_je_HVQzB9wQfj_gjA","pk":"BGa2IcIZjIvvoPzjKqZ8TXT5-dNfb9MJIBy1hR3mM55kXf9k0A4lR68Dw3fa0zouiDjvzba0a7Rx-AzMdW7A6X4","prefix":"fpLBQWqlh50yiV-Zbswcl_WbHmKoVDjZomgqnin_PV4","signature":"aKrfPIej0PNYACYzoobxjRoR1itEMZ3PRm-YJn9IuNfwZc3GcLwXxM5p4uc40VD-Atml7ZLtxjRnwMnYMJSmxg","stamp":"HoPihqlsZJP0hrAxkdKNIvU3mu1Sr8QlZWKyAPSE108nXPBGYC_EHp0by1b3Wk2ipy1_qTmwXM9clH7mLlGsBw"}],"blank":1,"electors":6,"format":"plenum-ballots-1","key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAohYJSmh8U18SGj0DuSX-YKKbbbqoPRrlyzkEAwrEmdVT4JPeUpSSkI1oG0iMkWXdeAc3FkCCZszxwIVkjdHeAE8eS139P7unupquB9SsrwL09-QZmVIv-pDgfCzD-UmubjTFESniYLlL7XvWrjTPwgJEqawQf8lvmJztiD_GufayVm5de4w1hCSsNBrkz2yJ-3w7GnfoNTBrBe0aZ9_grtxz3cDB12L6WIMGq16HadjyrZChQujmBCmxTB12k1ZhB3Q319R5YBT6smZQSCmPzVZvcATG_fbGQ5pfEPfvF4ydWfEyvfeMQKSlnlfomDNgTqtJDf_J7lV8B_J96RQCBwIDAQAB","meeting":13,"papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"poll":4,"question":"Discharge the board?","stampKey":"MCowBQYDK2VwAyEA1H2TVAFxOsIObmkhDLWnOnSoqckZXyTcC3MvuSlOv_U","tally":[3,2,0]},"by":{"id":106,"name":"Member 106"},"closes":"2026-12-26T19:30:08+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"secret","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":1,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-26T19:25:10+01:00","ending":"voted","id":4,"item":null,"opened":"2026-12-26T19:25:07+01:00","present":6,"question":"Discharge the board?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":6,"votes":null}],"previous":null,"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"3b71c2a2745774cd2cbb1b5b29340217d77c7ff88c1893df1812e676e3da67ec","isChanged":false,"line":70028},{"hash":"6f0ee76cf9a13081b9968f86fbc3970d7df21635b151c51fb480b6ef226b5433","isChanged":false,"line":70029},{"hash":"40081d47f4b7260fae397af53147c88f05510883d30ff162d0d65cdf83a904ce","isChanged":false,"line":70051},{"hash":"d5d6187a52c636e68be55ee5343a13d69e5b332d72d6f3930a4eaae480bda690","isChanged":false,"line":70067}],"version":1}'),
	(14, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 112, '2026-12-26 18:25:10.748221+00', '2026-12-26 18:25:10.783777+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', NULL);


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
	(11, 101, '2026-12-26 18:25:06.55202+00', NULL, '2026-12-26 18:25:06.628234+00'),
	(11, 102, '2026-12-26 18:25:06.618332+00', NULL, '2026-12-26 18:25:06.628234+00'),
	(12, 103, '2026-12-26 18:25:06.792714+00', NULL, '2026-12-26 18:25:06.824402+00'),
	(12, 104, '2026-12-26 18:25:06.819628+00', NULL, '2026-12-26 18:25:06.824402+00'),
	(12, 105, '2026-12-26 18:25:06.84702+00', '2026-12-26 18:25:06.8519+00', '2026-12-26 18:25:06.84702+00'),
	(13, 106, '2026-12-26 18:25:07.178387+00', NULL, '2026-12-26 18:25:07.304868+00'),
	(13, 107, '2026-12-26 18:25:07.199311+00', NULL, '2026-12-26 18:25:07.304868+00'),
	(13, 108, '2026-12-26 18:25:07.211807+00', NULL, '2026-12-26 18:25:07.304868+00'),
	(13, 109, '2026-12-26 18:25:07.230258+00', NULL, '2026-12-26 18:25:07.304868+00'),
	(13, 110, '2026-12-26 18:25:07.252575+00', NULL, '2026-12-26 18:25:07.304868+00'),
	(14, 112, '2026-12-26 18:25:10.651477+00', NULL, '2026-12-26 18:25:10.779884+00'),
	(14, 113, '2026-12-26 18:25:10.687338+00', NULL, '2026-12-26 18:25:10.779884+00'),
	(14, 114, '2026-12-26 18:25:10.698892+00', NULL, '2026-12-26 18:25:10.779884+00'),
	(14, 115, '2026-12-26 18:25:10.720367+00', NULL, '2026-12-26 18:25:10.779884+00'),
	(14, 116, '2026-12-26 18:25:10.742518+00', NULL, '2026-12-26 18:25:10.779884+00');


--
-- Data for Name: ballot; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot VALUES
	(4, '\x1dc74cacca56ce225ec882a09c7a651980eab4831f21e0fd7e8c1d5d68cd8d97', '\x7b22706b223a224247375a7039334b3935396a786972455a3444683456694a43794249366875677544414366634d4c6a546f633434454a364978546d5a5559654c436c4d31324b5453766a6b763668584f573633314f636451314c2d644d222c22707265666978223a22314e663545694a6e454d5956386953497a51485647426b624e4a4a47514b7a7257466d704253394c6a6667222c227061706572223a2261645f55325635693246754435396c44613946396142456a6e544254736935536157566b626846436f4679575f3036484c7666546a4c59366a41764f524b5432417a65614b30744b67626c44384a79342d45526432516832703443527761377766425a382d4f53344837356c72676153637075727378646a767931336736705a354e476a65634655766a35396e4673566554474b413949714d65314d584c6c4e556d555354736b6c54306d5665387454485a594b50305f34353241575a636765317658513762575162476f78737835326e784f65415457456e325f564d5f614d63416a5f756b69435758707161306330574b6e334f4f36655856314f7363316b73546d6d6f6230544f5174616d74775266644235784a6f356269565a70766e4a6a5a436e78374653722d72636e77386f7950764a396b486d335f644c584578756449656e2d342d4f3176695a2d467a5f336673526377222c2263686f696365223a312c227369676e6174757265223a22754d59593133564541476554774334734475384976546472593662534c5f6b6733796550326f6d5a454456663265425771304644577861335f42317272594251392d6948694a797475354e53762d6b616e4b68454951227d', '\x86d9df54f2d51795e1858b698775b64bcf0c3b8e4299107ba95bb1104231e8c9a68cd16adab7c398f283d399d63fbe6a8b278bcfe2d75e6aadf5acdef5466006'),
	(4, '\x5a17a5c062c49d593c2ce5dd4d3e844a506dc4e3972cc6e6d818a9f22a0bbefd', '\x7b22706b223a22424348546c554d74786b574f354c6b6d4238725271776c766f456e7357364c36464c507068744b4c644f467a51475942343056644a7a72764a67373474426659744a3564715453794268435379654e5166512d33345341222c22707265666978223a22476673534e486f366c5f6e4341516d6c786739396c6f4f644f3630373378554c76516f5776423572732d51222c227061706572223a226a585074705262663930435074546e754f5242574573664865566e3176714969637a30664d6e55414e515672777055644341696334702d5a6165753434633437687442526c7475597047634d6453676761794b415144525476796c776d784e724566524267544e6655726f65723572415358795f745a646b4a5f78547343554f557a596232553473656a79557a58413252484a2d50396d786e4e6239794d6645666236705949726a734234516d346f616f6c4d70586673662d7856777445744c667a49474b4a7165666d71654853496d35645a4d43664e33482d477a4c792d3848516b414d7a6d5f64365757645f4e594e55677942763461374979656d4550686d3247783862683471654745775f674c6d6f6b7678586c5a676a414635363963536e5555646f6577323331424953567645796a5761466c3053344772564c396e52454b7044785363774848446f4f4a386f3558323141222c2263686f696365223a6e756c6c2c227369676e6174757265223a227a55756d6750637a7030594b2d444d743665444b497a6c5066354646364552504d48326a44306f645f6f34576b586232583048726167794e6c6f4d73315875393578312d762d55763243364472596a477730476b6241227d', '\x67e11cd67c76d591551d8b1997074e930b066bcef3d986b2b0b32aa02f7f9fffa8295916fdbf7965e201741958e16f69a961aa85b3975f95ba56eaf209db4607'),
	(4, '\x8b2ab80c157874bbfdfea065ccf99fc859423d070797235884f32dff8899c08e', '\x7b22706b223a22424a764c5f4e4b6b637a4a6659617a306b5846644c79574169674e544d69636b68427a6a47737a6966577358586a72566f512d75687a5f7a594d66575858715367502d55566c79483464654f585a394170794975506973222c22707265666978223a224c494d774966556874637a55335a797168564131505443595453426d6735733768644b436a5f35487a5a49222c227061706572223a226b72385f4a724b4e6969554c7650492d5a684175704b686d2d6e50375263455a4e6a6f74706c326257532d4a674e78756a54592d52505469324233715371624933625555745472536a427264614a7937665a6478686f7876444d54646f4b4a344a755a546a316e4570776e48326933357346625131344c5533653549562d473456696f4932627744334b774d63307638774651533733784d39324975372d68617347797a4a30736b374c7132386b6e7641376267362d7a557677475531674b6268677475786e416d5747415069787869684b742d36645154506e4d6977374f4a3639396b674941534e4d714e5179305176695f4739624e4c4c7762392d414f63345642336564536e65345362317974345a4f49533952467746367531306b4c4441346e4d70727a5f496563444c5978587350754674717a5f464d4e5370764a69466b6a612d685f483146462d6d6f4738576434345f51222c2263686f696365223a302c227369676e6174757265223a22366261394b743273564575594e66316a3349357a7258412d6652596f3841375879796f422d4a504f2d505833355359534a726d4e6b686a705149427736324473684553704639667371735a63784f547549457a724a51227d', '\xcea8fe30d36e525075de128841ba10bf716c2f6e21981ec8c4091ee8be812c79ecc0469cffaf5f10d8ff04c9fa1ba4f4bec176b9f2b0e5609bcfbf8319cbd008'),
	(4, '\x9793dc583926f4d8cf25d3351420f979e0d307c8615ba0ccf12e2b0ec9856d73', '\x7b22706b223a22424e5264626d5368302d2d58694461714e6e786c32483550527036703547666c6c436a7a7739754f694767354b653545736e754d464f63636f314b7957554563587432374a33377842733556356b346c6477644b70536b222c22707265666978223a227745564f76655444554f48365377672d46644b542d6e5f466c783530794c5841625f4d4270482d45417045222c227061706572223a224f7a4b52776e5f6e77525f6d485875314e663759436a433544547642393544344c545f4b4f4362687934306a74453137543243455065723461384778504e3945465334354454467a5a6d2d73763846426173507562413971344e5172436f38785f46545a7a70786c3257705a7a592d596d735456795165527a39515667763031456478376166465832313437326a65306e5347653669692d55467957525a414270334c48517a48693971613476326165315461723535584f71494d6c424645357650574944766735696f5254416f435f726f7132387a4c4b507355625a6f7138686471326343646664413668616e6977476d63786b646b65446a4c38656f69707139546a746e72305f6e6e397164796468515539546e764176396a4f5651326d396c6145657136386977366f6b5a65503464564e4a6f6d676677585436385f4a67583655665a73652d7569704b6c4651556d694e5f77222c2263686f696365223a302c227369676e6174757265223a225f726741356b357a706165632d59792d754d4666486b525a375a74554b6146544346554353506234773363676b4a73664265783836534e51536644467836366d707a4d6564353139465a4b7276506341515636485141227d', '\x3bfba501743e26b40e8fb65f0030377e632423db26e5809c95aa26129d01ea0501e19dea314c94ced09e02d6f0dbab01d9144a3c061932cccde4f22c04ab1f09'),
	(4, '\xccc027aea8e8c3e143eaf6460a4a70483a38d088fc62cb64a076bf97689ea738', '\x7b22706b223a22424d3278493378575f5957423456546d5f5f684539537a675a79416c4d473952625759364a3737774e5f4b52416a485353465f456b7431614636346d3134484f6e694553644d773270786b694a707a594664317a6e3951222c22707265666978223a2269535478496d7737587967526f6e41306561745643767a43304b7441493758746674657034757a6f6f6855222c227061706572223a225663697a315965636a384a4f6f58694275445553623659585f4b4c794f4259674a35575469724f37684c517a546b3872325133654c4356317771383753576d5a4573576870584d464a347a7a586d61505f3365786a4145714b6c53577a796d475537416e724762504b307859616c464757457173584c5959704c363972555752555f3454564431654a4255796159655a7565377142454d494830524767364f75476b394343695833565f75566830716e31492d544c776e68504b73314e517853445f487667516d4f35345573562d4273567a4f6c7662503956376253447048557256387433643646656c5f4d53466f4277454646644c7a345f357932637456416f47726977397666546671544f39673864554a347056675a5256356e734e6130573769516e7654306847366e717733476f785a4d79745665386b5047495930554e4e45634e584a682d7a375a314e62616a3946412d51222c2263686f696365223a312c227369676e6174757265223a225f4364506853794c3371624432366d55756654676a427a4f702d6465696e445971724977347674754b5a474435576c4661305f4479416f424842545876453279484d533669595033744f4f6d3575576a5f6a46363751227d', '\xd3c9ee85bb7e0f97b2dbb4ec6e4f36ddb3f49e15112f020a46844027e8cc78c44c1e841eb4d3b658c469635ac44911e9b2e649a82ed8979537a5f3fd749fbc06'),
	(4, '\xed4d17715bfa0535db3bf26b5a958c25a7c80100844c2c6a34ac4b7e5505a368', '\x7b22706b223a22424761324963495a6a4976766f507a6a4b715a38545854352d644e6662394d4a494279316852336d4d35356b5866396b3041346c5236384477336661307a6f7569446a767a626130613752782d417a4d64573741365834222c22707265666978223a2266704c425157716c6835307969562d5a627377636c5f5762486d4b6f56446a5a6f6d67716e696e5f505634222c227061706572223a2256534132732d6b7569447447614c6a732d4972574262625f4953557a752d5262656b51693363354d3131395855666f514d544d65435739536a755f4f676c6d47516e4b4e61304446395a6d55696e444b43476674572d70485a37476648486d6c6f786766506d39445a68743438374232656b5a514a696f4361684e327452496836704439365454586e4934576d556e7062755861424e79526c58474a716763375a5568796e306a304b705f5370457a334f5966746e6f69657547794b76745154334a7230436a5568745655425879745441714c34507747365932346d354d487268374c77317a502d7277576a4147674c423952354d3747746149727a704b517335486c7441655131444f6f68614e6a4836506a657075373769665f784e556d7a4f657076616d7051767455647971414157496c2d2d4f4c7054586f4d55537450533767415f6a655f4856517a42397751666a5f676a41222c2263686f696365223a302c227369676e6174757265223a22614b72665049656a30504e594143597a6f6f62786a526f52316974454d5a3350526d2d594a6e3949754e66775a633347634c7758784d3570347563343056442d41746d6c375a4c74786a526e774d6e594d4a536d7867227d', '\x1e83e286a96c6493f486b03191d28d22f5379aed52afc4256562b200f484d74f275cf046602fc41e9d1bcb56f75a4da2a72d7fa939b05ccf5c947ee62e51ac07');


--
-- Data for Name: ballot_key; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot_key VALUES
	(4, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100a216094a687c535f121a3d03b925fe60a29b6dbaa83d1ae5cb3904030ac499d553e093de529492908d681b488c9165dd78073716408266ccf1c085648dd1de004f1e4b5dfd3fbba7ba9aae07d4acaf02f4f7e41999522ffa90e07c2cc3f949ae6e34c51129e260b94bed7bd6ae34cfc20244a9ac107fc96f989ced883fc6b9f6b2566e5d7b8c358424ac341ae4cf6c89fb7c3b1a77e835306b05ed1a67dfe0aedc73ddc0c1d762fa588306ab5e8769d8f2ad90a142e8e60429b14c1d76935661077437d7d4796014fab2665048298fcd566f7004c6fdf6c6439a5f10f7ef178c9d59f132bdf78c40a4a59e57e89833604eab490dffc9ee557c07f27de91402070203010001', NULL, '\x302a300506032b6570032100d47d935401713ac20e6e69210cb5a73a74a8a9c9195f24dc0b732fb9294ebff5', NULL),
	(5, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100a6905c4dc3b9a7f5574197cc449db5618085099d828e2095abb5b4f97178c139d962496bf9e767aa72c0b3663b927e9f888f5b4172579b262abb99421fd9bc31aebf8adfac54815f83799f072bee0839a2294fefe9bddaf9b8c71c44943e54d250832ef98c6d594aad931d6d47b7990ccd632711775d8ee147945fe146c5fe2bdc5649b63f1df82cf432648dac94a14e132bc972f97e3158bde7b5cf7abb82e9bd8e011ace451fd05fe8cb4587b303086f35cba6e42282515027cabf127fac704443d15cfc64a8273971d3965608aa8bbaeda6ba4c309f3d971e43d98f92e2a72ac862db59f8300ab4bda1bff22d8b28ab6b5d1b733051a1edcb8d2398ceaba70203010001', '\x308204be020100300d06092a864886f70d0101010500048204a8308204a40201000282010100a6905c4dc3b9a7f5574197cc449db5618085099d828e2095abb5b4f97178c139d962496bf9e767aa72c0b3663b927e9f888f5b4172579b262abb99421fd9bc31aebf8adfac54815f83799f072bee0839a2294fefe9bddaf9b8c71c44943e54d250832ef98c6d594aad931d6d47b7990ccd632711775d8ee147945fe146c5fe2bdc5649b63f1df82cf432648dac94a14e132bc972f97e3158bde7b5cf7abb82e9bd8e011ace451fd05fe8cb4587b303086f35cba6e42282515027cabf127fac704443d15cfc64a8273971d3965608aa8bbaeda6ba4c309f3d971e43d98f92e2a72ac862db59f8300ab4bda1bff22d8b28ab6b5d1b733051a1edcb8d2398ceaba70203010001028201001dbb6626a179f9ffc2e81c0323fa6cdeaf34d03f14076fcc97be9343f59be30e02fe56f1d5c5974d2737bbae5392f6545ee98c1616258a35d969ec550fdf6b8708d4fb22ab1dd88c26a966983ea0ba4a2366b174b76a22f4f1a56527deb873a6a9258994951b0dd5d53f0e012c4c9b1edc68c718089124489560e86e8b961b250a35acad27ce9407cbc0891c60d92653d6d8e26b50320f8b3f44868388778697bba55ab00809b5ae29cb1304a60ea5f398eccec3c2a06ecfa45c69cddb98b220bf952410f07708942c36851f36702303708d7a7188dff31965a6a94c54f810368234623171d4e9cd81fd814ea271864f420abb34fab6e2aafd25de93d66ee71102818100dfc8ac79aa8806e3e31b2ed75769e9dac86550a8f22edfcf15a95ce7ab914186f02f853582723840642855fc04b5f5c014b890a95efc16fff4b356d59358d56999d0b7a29e4c733dca63e30d9ffa6aaa5f7eb18d233d8479fc04878b070f06dba20eba46d6f482092b08a52ba302208774c3f7c983a187e40ded6de56220049702818100be8ae737622f07964c11c65c9a0b1fdae7ac2c640a257e9c3aab2d4d5359532371fe7c7a645f181a1f10e4cf4aead84c53f58a31e38cbc37d94288a127368ede19cdef270f7addab9052d4d32ad105842a94c2cd16029662a5a86a30be9465f3e63bf992cb1c8c05f0e2bfacec1caf0225eca95409cc72470ac5ce101dd4237102818100d453ed020b81c137dc35e07dc59ce29c0963c7e264d780d755b03a4c3e07366b37dd7ec0c4a26729015f1c2660b9dd10811895797e7c25be7988e7ad017f5a0e363948e36cdb10c4e211604f7f28f4a7eeafa0fb4f22815dd476dfbc53d838239061f4f05de7e4b19a393bae699e0d0b3908ef442e36c75ee4b010838254eac50281807345d55bcc2a678ca5b89b28aa88d05cbe8b8acf7ad3f424cfd97f2ea89e018e1008c585c5f341c18bc9cca31bcfb7cb757fb67b380e8c4fbd4063281b71063d979ede6fe30d91cd9922835ebd28770dde34e124f18bdf2f0ec9347508d6fe56ef92990a1596cf9f487be539d81e02426a6f228194ebfab6bfedab1c54ef620102818100c903bd4daa48bac45312e329e53e3c00ab759b42c24fd419af9c00b7b29674b764a1bb494ba5cea239d9054b0a3de2654396c0f1d33a13a635f7b3d70c41c6f76186a6a48e29cb0433980410a5fe54a649252914eb56796dbc41cccee953f9259c6d22ff488e680e240eb03e79d8cdb448accdce9bb590446ccaad17fdf6a316', '\x302a300506032b6570032100a6a3dfd1e5a0819ec1ee45b75fe2ba532590f06fc3f022ae1492a25b5ba4c4e9', '\x302e020100300506032b657004220420dba2ef1357cd2ee8b3a3f9f1b7b4864051fe65c4e7f4331808e6d4c403997b1f');


--
-- Data for Name: ban; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ban VALUES
	(12, 105, 103, '2026-12-26 18:25:06.8519+00');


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
	('eb078d33-6ef0-40fa-98ca-84075e71f096', '\xb6b349e8a4e24021b1d540f42baa6ec8c322e2ecdbac420ea83fbd17f7b4717c');


--
-- Data for Name: code_tries; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(11, 101, 'ask-1', '2026-12-26 18:25:06.628234+00'),
	(11, 101, 'ask-2', '2026-12-26 18:25:06.66392+00'),
	(11, 101, 'ask-3', '2026-12-26 18:25:06.695756+00'),
	(12, 103, 'ask-4', '2026-12-26 18:25:06.824402+00'),
	(12, 103, 'ask-5', '2026-12-26 18:25:06.8519+00'),
	(12, 103, 'ask-6', '2026-12-26 18:25:06.867869+00'),
	(12, 103, 'ask-7', '2026-12-26 18:25:06.883304+00'),
	(13, 106, 'ask-9', '2026-12-26 18:25:07.261111+00'),
	(13, 106, 'ask-10', '2026-12-26 18:25:07.29119+00'),
	(13, 106, 'ask-11', '2026-12-26 18:25:07.304868+00'),
	(13, 106, 'ask-12', '2026-12-26 18:25:07.341015+00'),
	(13, 106, 'ask-13', '2026-12-26 18:25:07.351935+00'),
	(13, 107, 'ask-14', '2026-12-26 18:25:07.368819+00'),
	(13, 106, 'ask-15', '2026-12-26 18:25:07.386124+00'),
	(13, 106, 'ask-16', '2026-12-26 18:25:07.401632+00'),
	(13, 106, 'ask-17', '2026-12-26 18:25:07.419328+00'),
	(13, 106, 'ask-18', '2026-12-26 18:25:07.431466+00'),
	(13, 107, 'ask-19', '2026-12-26 18:25:07.447615+00'),
	(13, 108, 'ask-20', '2026-12-26 18:25:07.462954+00'),
	(13, 109, 'ask-21', '2026-12-26 18:25:07.478109+00'),
	(13, 110, 'ask-22', '2026-12-26 18:25:07.49398+00'),
	(13, 106, 'ask-23', '2026-12-26 18:25:07.512482+00'),
	(13, 106, 'ask-24', '2026-12-26 18:25:07.682543+00'),
	(13, 106, 'ask-31', '2026-12-26 18:25:08.177423+00'),
	(13, 106, 'ask-32', '2026-12-26 18:25:10.388347+00'),
	(14, 112, 'ask-33', '2026-12-26 18:25:10.748221+00'),
	(14, 112, 'ask-34', '2026-12-26 18:25:10.764138+00'),
	(14, 112, 'ask-35', '2026-12-26 18:25:10.779884+00'),
	(14, 112, 'ask-36', '2026-12-26 18:25:10.814065+00'),
	(14, 112, 'ask-37', '2026-12-26 18:25:10.995374+00'),
	(14, 112, 'ask-44', '2026-12-26 18:25:11.486418+00');


--
-- Data for Name: details; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: document; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.document OVERRIDING SYSTEM VALUE VALUES
	(1, 'plan', 13, '2026-12-26 18:25:13.533789+00', NULL);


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
-- Data for Name: invitation; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: invited_guest; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: item; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.item VALUES
	(13, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-26 18:25:07.29119+00', '[]', NULL, NULL),
	(14, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-26 18:25:10.764138+00', '[]', NULL, NULL);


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
	(13, 70052, 'digest', '{"digest":"4008-1d47-f4b7-260f-ae39-7af5-3147-c88f"}'),
	(13, 70053, 'pollOpened', '{"question":"Discharge the board?"}'),
	(13, 70054, 'census', '{"here":6,"entitled":6,"percent":100,"represented":1,"needed":3,"quorum":"met"}'),
	(13, 70055, 'byMajority', '{"number":2,"electors":6,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(13, 70056, 'papersKey', '{"number":2,"key":"185f-8f02-7f94-be33-9c25-566f-3dbf-2f34"}'),
	(13, 70057, 'stampsKey', '{"number":2,"key":"1114-d660-2478-f681-f8a3-1dfe-6c0d-fc52"}'),
	(13, 70058, 'votesHeld', '{"people":[{"name":"Member 107","votes":1}]}'),
	(13, 70059, 'urnOpened', '{"number":2,"papers":6}'),
	(13, 70060, 'pollEnded', '{}'),
	(13, 70061, 'tally', '{"answer":"Yes","votes":3}'),
	(13, 70062, 'tally', '{"answer":"No","votes":2}'),
	(13, 70063, 'tally', '{"answer":"Abstain","votes":0}'),
	(13, 70064, 'blanks', '{"number":2,"papers":1}'),
	(13, 70065, 'turnout', '{"number":2,"silent":0,"electors":6}'),
	(13, 70066, 'carried', '{"yes":3,"of":5,"percent":60,"needed":3,"base":"decided","abstain":0}'),
	(13, 70067, 'voteFingerprint', '{"digest":"66f5-0e01-f4a2-f26e-8a0e-22d2-80d1-4d95"}'),
	(13, 70068, 'minutesFingerprint', '{"digest":"1309-60cd-f598-d24e-dddd-c865-b26c-fe1c"}'),
	(13, 70069, 'finished', '{}'),
	(13, 70070, 'digest', '{"digest":"d5d6-187a-52c6-36e6-8be5-5ee5-343a-13d6"}'),
	(13, 70071, 'digest', '{"digest":"3b26-1726-c6a4-c24c-f2e1-aa46-2e78-ab3e"}'),
	(13, 70072, 'minutesAddress', '{"address":"…/meeting/13/KEY/minutes"}'),
	(14, 70073, 'joined', '{"name":"Member 112"}'),
	(14, 70074, 'joined', '{"name":"Member 113"}'),
	(14, 70075, 'joined', '{"name":"Member 114"}'),
	(14, 70076, 'joined', '{"name":"Member 115"}'),
	(14, 70077, 'joined', '{"name":"Member 116"}'),
	(14, 70078, 'opened', '{}'),
	(14, 70079, 'recording', '{}'),
	(14, 70080, 'roll', '{"entitled":6}'),
	(14, 70081, 'census', '{"here":5,"entitled":6,"percent":83.3,"represented":0,"needed":3,"quorum":"met"}'),
	(14, 70082, 'openingFingerprint', '{"digest":"e04a-dacd-1f74-8dc5-0a49-eb20-7593-7c7e"}'),
	(14, 70083, 'proxyNoted', '{"principal":"Member 117","holder":"Member 113","by":"Member 112","note":"By letter"}'),
	(14, 70084, 'pollOpened', '{"question":"Discharge the board?"}'),
	(14, 70085, 'census', '{"here":6,"entitled":6,"percent":100,"represented":1,"needed":3,"quorum":"met"}'),
	(14, 70086, 'byMajority', '{"number":1,"electors":6,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(14, 70087, 'papersKey', '{"number":1,"key":"44ba-870c-254a-aa66-2a11-24ed-4539-4d92"}'),
	(14, 70088, 'stampsKey', '{"number":1,"key":"cebf-c2b2-9399-bc62-6e4c-2c33-ee9b-4873"}'),
	(14, 70089, 'votesHeld', '{"people":[{"name":"Member 113","votes":1}]}'),
	(14, 70090, 'urnOpened', '{"number":1,"papers":6}');


--
-- Data for Name: link_log; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: mail_server; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: mandate; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.mandate OVERRIDING SYSTEM VALUE VALUES
	(1, 13, 111, 107, 'chair', 'By letter', 106, '2026-12-26 18:25:07.341015+00', NULL, NULL, false),
	(2, 14, 117, 113, 'chair', 'By letter', 112, '2026-12-26 18:25:10.814065+00', NULL, NULL, false);


--
-- Data for Name: member; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: migration; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.migration VALUES
	(1, '2026-12-26 18:25:06.179768+00'),
	(2, '2026-12-26 18:25:06.179768+00'),
	(3, '2026-12-26 18:25:06.179768+00'),
	(4, '2026-12-26 18:25:06.179768+00'),
	(5, '2026-12-26 18:25:06.179768+00'),
	(6, '2026-12-26 18:25:06.179768+00'),
	(7, '2026-12-26 18:25:06.179768+00'),
	(8, '2026-12-26 18:25:06.179768+00'),
	(9, '2026-12-26 18:25:06.179768+00'),
	(10, '2026-12-26 18:25:06.179768+00'),
	(11, '2026-12-26 18:25:06.179768+00'),
	(12, '2026-12-26 18:25:06.179768+00'),
	(13, '2026-12-26 18:25:06.179768+00'),
	(14, '2026-12-26 18:25:06.179768+00'),
	(15, '2026-12-26 18:25:06.179768+00'),
	(16, '2026-12-26 18:25:06.179768+00'),
	(17, '2026-12-26 18:25:06.179768+00'),
	(18, '2026-12-26 18:25:06.179768+00'),
	(19, '2026-12-26 18:25:06.179768+00'),
	(20, '2026-12-26 18:25:06.179768+00'),
	(21, '2026-12-26 18:25:06.179768+00'),
	(22, '2026-12-26 18:25:06.179768+00'),
	(23, '2026-12-26 18:25:06.179768+00'),
	(24, '2026-12-26 18:25:06.179768+00'),
	(25, '2026-12-26 18:25:06.179768+00'),
	(26, '2026-12-26 18:25:06.179768+00'),
	(27, '2026-12-26 18:25:06.179768+00'),
	(28, '2026-12-26 18:25:06.179768+00'),
	(29, '2026-12-26 18:25:06.179768+00'),
	(30, '2026-12-26 18:25:06.179768+00'),
	(31, '2026-12-26 18:25:06.179768+00'),
	(32, '2026-12-26 18:25:06.179768+00'),
	(33, '2026-12-26 18:25:06.179768+00'),
	(34, '2026-12-26 18:25:06.179768+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(13, 1, 70069, '{"attendance":[{"id":106,"isEntitled":true,"name":"Member 106","stays":[{"came":"2026-12-26T19:25:07+01:00","via":null,"went":null}]},{"id":107,"isEntitled":true,"name":"Member 107","stays":[{"came":"2026-12-26T19:25:07+01:00","via":null,"went":null}]},{"id":108,"isEntitled":true,"name":"Member 108","stays":[{"came":"2026-12-26T19:25:07+01:00","via":null,"went":null}]},{"id":109,"isEntitled":true,"name":"Member 109","stays":[{"came":"2026-12-26T19:25:07+01:00","via":null,"went":null}]},{"id":110,"isEntitled":true,"name":"Member 110","stays":[{"came":"2026-12-26T19:25:07+01:00","via":null,"went":null}]}],"chairs":["Member 106"],"entitled":6,"finished":"2026-12-26T19:25:10+01:00","format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"other","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"planned","text":"Of last year","title":"Accounts"}],"key":"MCowBQYDK2VwAyEA7Nh5JCDXna-8DnPxA3RFmyb5UKVItwJSZ4Og-NEezXs","mandates":[{"ended":null,"given":"2026-12-26T19:25:07+01:00","holder":"Member 107","note":"By letter","principal":"Member 111","source":"chair"}],"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-26T19:25:07+01:00","timezone":"Europe/Paris"},"officers":[{"name":"Member 107","role":"secretary"}],"offices":[{"from":"2026-12-26T19:25:07+01:00","name":"Member 107","role":"secretary","to":null}],"opened":"2026-12-26T19:25:07+01:00","opening":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":106,"name":"Member 106"},"closes":"2026-12-26T19:30:07+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":1,"of":5,"tally":[4,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-26T19:25:07+01:00","ending":"ended","id":3,"item":null,"opened":"2026-12-26T19:25:07+01:00","present":6,"question":"Accept the accounts?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[4,1,0],"voters":5,"votes":[{"answer":0,"by":null,"id":106,"name":"Member 106"},{"answer":0,"by":null,"id":107,"name":"Member 107"},{"answer":0,"by":null,"id":108,"name":"Member 108"},{"answer":0,"by":null,"id":109,"name":"Member 109"},{"answer":1,"by":null,"id":110,"name":"Member 110"}]},{"answers":["Yes","No","Abstain"],"ballots":{"answers":["Yes","No","Abstain"],"ballots":[{"choice":1,"paper":"ad_U2V5i2FuD59lDa9F9aBEjnTBTsi5SaWVkbhFCoFyW_06HLvfTjLY6jAvORKT2AzeaK0tKgblD8Jy4-ERd2Qh2p4CRwa7wfBZ8-OS4H75lrgaScpursxdjvy13g6pZ5NGjecFUvj59nFsVeTGKA9IqMe1MXLlNUmUSTsklT0mVe8tTHZYKP0_452AWZcge1vXQ7bWQbGoxsx52nxOeATWEn2_VM_aMcAj_ukiCWXpqa0c0WKn3OO6eXV1Osc1ksTmmob0TOQtamtwRfdB5xJo5biVZpvnJjZCnx7FSr-rcnw8oyPvJ9kHm3_dLXExudIen-4-O1viZ-Fz_3fsRcw","pk":"BG7Zp93K959jxirEZ4Dh4ViJCyBI6huguDACfcMLjToc44EJ6IxTmZUYeLClM12KTSvjkv6hXOW631OcdQ1L-dM","prefix":"1Nf5EiJnEMYV8iSIzQHVGBkbNJJGQKzrWFmpBS9Ljfg","signature":"uMYY13VEAGeTwC4sDu8IvTdrY6bSL_kg3yeP2omZEDVf2eBWq0FDWxa3_B1rrYBQ9-iHiJytu5NSv-kanKhEIQ","stamp":"htnfVPLVF5XhhYtph3W2S88MO45CmRB7qVuxEEIx6MmmjNFq2rfDmPKD05nWP75qiyeLz-LXXmqt9aze9UZgBg"},{"choice":null,"paper":"jXPtpRbf90CPtTnuORBWEsfHeVn1vqIicz0fMnUANQVrwpUdCAic4p-Zaeu44c47htBRltuYpGcMdSggayKAQDRTvylwmxNrEfRBgTNfUroer5rASXy_tZdkJ_xTsCUOUzYb2U4sejyUzXA2RHJ-P9mxnNb9yMfEfb6pYIrjsB4Qm4oaolMpXfsf-xVwtEtLfzIGKJqefmqeHSIm5dZMCfN3H-GzLy-8HQkAMzm_d6WWd_NYNUgyBv4a7IyemEPhm2Gx8bh4qeGEw_gLmokvxXlZgjAF569cSnUUdoew231BISVvEyjWaFl0S4GrVL9nREKpDxScwHHDoOJ8o5X21A","pk":"BCHTlUMtxkWO5LkmB8rRqwlvoEnsW6L6FLPphtKLdOFzQGYB40VdJzrvJg74tBfYtJ5dqTSyBhCSyeNQfQ-34SA","prefix":"GfsSNHo6l_nCAQmlxg99loOdO6073xULvQoWvB5rs-Q","signature":"zUumgPczp0YK-DMt6eDKIzlPf5FF6ERPMH2jD0od_o4WkXb2X0HragyNloMs1Xu95x1-v-Uv2C6DrYjGw0GkbA","stamp":"Z-Ec1nx21ZFVHYsZlwdOkwsGa87z2YaysLMqoC9_n_-oKVkW_b95ZeIBdBlY4W9pqWGqhbOXX5W6VuryCdtGBw"},{"choice":0,"paper":"kr8_JrKNiiULvPI-ZhAupKhm-nP7RcEZNjotpl2bWS-JgNxujTY-RPTi2B3qSqbI3bUUtTrSjBrdaJy7fZdxhoxvDMTdoKJ4JuZTj1nEpwnH2i35sFbQ14LU3e5IV-G4VioI2bwD3KwMc0v8wFQS73xM92Iu7-hasGyzJ0sk7Lq28knvA7bg6-zUvwGU1gKbhgtuxnAmWGAPixxihKt-6dQTPnMiw7OJ699kgIASNMqNQy0Qvi_G9bNLLwb9-AOc4VB3edSne4Sb1yt4ZOIS9RFwF6u10kLDA4nMprz_IecDLYxXsPuFtqz_FMNSpvJiFkja-h_H1FF-moG8Wd44_Q","pk":"BJvL_NKkczJfYaz0kXFdLyWAigNTMickhBzjGszifWsXXjrVoQ-uhz_zYMfWXXqSgP-UVlyH4deOXZ9ApyIuPis","prefix":"LIMwIfUhtczU3ZyqhVA1PTCYTSBmg5s7hdKCj_5HzZI","signature":"6ba9Kt2sVEuYNf1j3I5zrXA-fRYo8A7XyyoB-JPO-PX35SYSJrmNkhjpQIBw62DshESpF9fsqsZcxOTuIEzrJQ","stamp":"zqj-MNNuUlB13hKIQboQv3FsL24hmB7IxAke6L6BLHnswEac_69fENj_BMn6G6T0vsF2ufKw5WCbz7-DGcvQCA"},{"choice":0,"paper":"OzKRwn_nwR_mHXu1Nf7YCjC5DTvB95D4LT_KOCbhy40jtE17T2CEPer4a8GxPN9EFS45DTFzZm-sv8FBasPubA9q4NQrCo8x_FTZzpxl2WpZzY-YmsTVyQeRz9QVgv01Edx7afFX21472je0nSGe6ii-UFyWRZABp3LHQzHi9qa4v2ae1Tar55XOqIMlBFE5vPWIDvg5ioRTAoC_roq28zLKPsUbZoq8hdq2cCdfdA6haniwGmcxkdkeDjL8eoipq9Tjtnr0_nn9qdydhQU9TnvAv9jOVQ2m9laEeq68iw6okZeP4dVNJomgfwXT68_JgX6UfZse-uipKlFQUmiN_w","pk":"BNRdbmSh0--XiDaqNnxl2H5PRp6p5GfllCjzw9uOiGg5Ke5EsnuMFOcco1KyWUEcXt27J37xBs5V5k4ldwdKpSk","prefix":"wEVOveTDUOH6Swg-FdKT-n_Flx50yLXAb_MBpH-EApE","signature":"_rgA5k5zpaec-Yy-uMFfHkRZ7ZtUKaFTCFUCSPb4w3cgkJsfBex86SNQSfDFx66mpzMed519FZKrvPcAQV6HQA","stamp":"O_ulAXQ-JrQOj7ZfADA3fmMkI9sm5YCclaomEp0B6gUB4Z3qMUyUztCeAtbw26sB2RRKPAYZMszN5PIsBKsfCQ"},{"choice":1,"paper":"Vciz1Yecj8JOoXiBuDUSb6YX_KLyOBYgJ5WTirO7hLQzTk8r2Q3eLCV1wq87SWmZEsWhpXMFJ4zzXmaP_3exjAEqKlSWzymGU7AnrGbPK0xYalFGWEqsXLYYpL69rUWRU_4TVD1eJBUyaYeZue7qBEMIH0RGg6OuGk9CCiX3V_uVh0qn1I-TLwnhPKs1NQxSD_HvgQmO54UsV-BsVzOlvbP9V7bSDpHUrV8t3d6Fel_MSFoBwEFFdLz4_5y2ctVAoGriw9vfTfqTO9g8dUJ4pVgZRV5nsNa0W7iQnvT0hG6nqw3GoxZMytVe8kPGIY0UNNEcNXJh-z7Z1Nbaj9FA-Q","pk":"BM2xI3xW_YWB4VTm__hE9SzgZyAlMG9RbWY6J77wN_KRAjHSSF_Ekt1aF64m14HOniESdMw2pxkiJpzYFd1zn9Q","prefix":"iSTxImw7XygRonA0eatVCvzC0KtAI7Xtftep4uzoohU","signature":"_CdPhSyL3qbD26mUufTgjBzOp-deinDYqrIw4vtuKZGD5WlFa0_DyAoBHBTXvE2yHMS6iYP3tOOm5uWj_jF67Q","stamp":"08nuhbt-D5ey27Tsbk823bP0nhURLwIKRoRAJ-jMeMRMHoQetNO2WMRpY1rESRHpsuZJqC7Yl5U3pfP9dJ-8Bg"},{"choice":0,"paper":"VSA2s-kuiDtGaLjs-IrWBbb_ISUzu-RbekQi3c5M119XUfoQMTMeCW9Sju_OglmGQnKNa0DF9ZmUinDKCGftW-pHZ7GfHHmloxgfPm9DZht487B2ekZQJioCahN2tRIh6pD96TTXnI4WmUnpbuXaBNyRlXGJqgc7ZUhyn0j0Kp_SpEz3OYftnoieuGyKvtQT3Jr0CjUhtVUBXytTAqL4PwG6Y24m5MHrh7Lw1zP-rwWjAGgLB9R5M7GtaIrzpKQs5HltAeQ1DOohaNjH6Pjepu77if_xNUmzOepvampQvtUdyqAAWIl--OLpTXoMUStPS7gA_je_HVQzB9wQfj_gjA","pk":"BGa2IcIZjIvvoPzjKqZ8TXT5-dNfb9MJIBy1hR3mM55kXf9k0A4lR68Dw3fa0zouiDjvzba0a7Rx-AzMdW7A6X4","prefix":"fpLBQWqlh50yiV-Zbswcl_WbHmKoVDjZomgqnin_PV4","signature":"aKrfPIej0PNYACYzoobxjRoR1itEMZ3PRm-YJn9IuNfwZc3GcLwXxM5p4uc40VD-Atml7ZLtxjRnwMnYMJSmxg","stamp":"HoPihqlsZJP0hrAxkdKNIvU3mu1Sr8QlZWKyAPSE108nXPBGYC_EHp0by1b3Wk2ipy1_qTmwXM9clH7mLlGsBw"}],"blank":1,"electors":6,"format":"plenum-ballots-1","key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAohYJSmh8U18SGj0DuSX-YKKbbbqoPRrlyzkEAwrEmdVT4JPeUpSSkI1oG0iMkWXdeAc3FkCCZszxwIVkjdHeAE8eS139P7unupquB9SsrwL09-QZmVIv-pDgfCzD-UmubjTFESniYLlL7XvWrjTPwgJEqawQf8lvmJztiD_GufayVm5de4w1hCSsNBrkz2yJ-3w7GnfoNTBrBe0aZ9_grtxz3cDB12L6WIMGq16HadjyrZChQujmBCmxTB12k1ZhB3Q319R5YBT6smZQSCmPzVZvcATG_fbGQ5pfEPfvF4ydWfEyvfeMQKSlnlfomDNgTqtJDf_J7lV8B_J96RQCBwIDAQAB","meeting":13,"papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"poll":4,"question":"Discharge the board?","stampKey":"MCowBQYDK2VwAyEA1H2TVAFxOsIObmkhDLWnOnSoqckZXyTcC3MvuSlOv_U","tally":[3,2,0]},"by":{"id":106,"name":"Member 106"},"closes":"2026-12-26T19:30:08+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"secret","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":1,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-26T19:25:10+01:00","ending":"voted","id":4,"item":null,"opened":"2026-12-26T19:25:07+01:00","present":6,"question":"Discharge the board?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":6,"votes":null}],"previous":null,"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"3b71c2a2745774cd2cbb1b5b29340217d77c7ff88c1893df1812e676e3da67ec","isChanged":false,"line":70028},{"hash":"6f0ee76cf9a13081b9968f86fbc3970d7df21635b151c51fb480b6ef226b5433","isChanged":false,"line":70029},{"hash":"40081d47f4b7260fae397af53147c88f05510883d30ff162d0d65cdf83a904ce","isChanged":false,"line":70051},{"hash":"d5d6187a52c636e68be55ee5343a13d69e5b332d72d6f3930a4eaae480bda690","isChanged":false,"line":70067},{"hash":"3b261726c6a4c24cf2e1aa462e78ab3e70a0e839ace53fd3528e6baed7dddfcb","isChanged":false,"line":70069}],"version":1}', 'MCowBQYDK2VwAyEA7Nh5JCDXna-8DnPxA3RFmyb5UKVItwJSZ4Og-NEezXs', 'u419Y-OAH8YA1w6J1w7zOfZHuPWYknVqQfNox_P7r4dP8akyeBrUCZzbkDoByIg5QcCeydk-wRGwhQRpAzgFDg', '2026-12-26 18:25:10.518144+00');


--
-- Data for Name: minutes_note; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes_note OVERRIDING SYSTEM VALUE VALUES
	(1, 13, 1, 'approval', 106, 'Member 106', '', 'MCowBQYDK2VwAyEA7Nh5JCDXna-8DnPxA3RFmyb5UKVItwJSZ4Og-NEezXs', 'Y4iPTjO473v9XaeZNMZLdurF1NOSKT7GC1wg5mGR4CgpgPIATJ096-EXFSXu4S3mJf_SZwA6ZLwVRB9aO7sPDg', '2026-12-26T19:25:10+01:00');


--
-- Data for Name: node; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: office; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.office VALUES
	(13, 107, 'Member 107', 'secretary', 106, '2026-12-26 18:25:07.354261+00', NULL);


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
	(4, 106, 106, '\x06b424b3d31f30bd07089774b8bfab74c089dbda798a081e992994d835644db22ae6e8359bcedcff7abbd860df58fe081264f9a41accd384889f688a12c0ad1f12af7999ec587347f9beebc912e6258f58803d40b1c7106075e443ba401e68154702d86d23ce2d09c42c10510e890e30af12081bdb49d48f329b866663f0601bc30228c2a849c91bf2c870a8e4734eee10e7757bab4c16be62b82ac38bb2896c799f8497a9732338f5d28ee4dd5137b677630a0672cf73108ca6e576855a40c477fc83bccd0e5d8b60899c6bf20f0b84e0a42bd008db5451f5e0db51f8ba1f1c829a94a61ce2e3ad892e718ab8550636c952b87f645b47b4ef5c7366ddd9b336', '\x07c4d027ddb40f050315ec09902bae47d11ecf172803f8cc89776ffab161d78c16b307f12f18c4914d94680b74fbe38c2a6c204316f7286c258c6ce75a9c578aac5a4c72ce38fe976ee377d2534100bb297e0f5d37a7ed0d79b609156e4ac6383ae8727bdf13837066608870c624a14c8d0b8c6ee7cc7df60d8cad63cb2487630e9fc6d5be1198afd8d2b59350aabba323254a28775ef18db0509dadb0c756ef431f6ead2b29e7705eec6cf5bbe4a5a27489abc572fac8bf8be52a0a7c08d2cd1dfd3cd6fdb875c301f72ffe0300b84fd949fee709fd60edf88147209bf2dda32627723d84a866f5466cfee29f09e00d82df11bc6f06c7d8e7aae1f161d228fa', NULL),
	(4, 107, 107, '\x1a43d98849711d7a35216b862e255a565fac52e513ce64c23c0d67c0d751bbdcd3ba93133fda0e9166aab96123e291d08e5461ed76a0677302d9779caca57b318bc4f44f55e7d3e6c3c2e8f26d2405832bea427bac883b1cfb9b58e89bdf42a98333170b2a17c4500c377023ecd4f1a563b6de01267c9d9c1710b3557a2579c335cb43b197710e9445494a4f09ad9a8b6aa3bba9214a4d8e9fe6d86c3e820e07f7858fea2f3dcc290dbee5f1188fad0d59c95647ca90b24a37f7f8f9a54ef249a36b0d88fa7d109202d0d91ec3c97a7408877bb00344b54776dfb1963e4166fdc9e2eec1e740073b6f426372db4a48ba09bec8855d5c30aa833abbed33aa77c4', '\x666f761731d83a36c7fed0829185e75cb70e5d722eb79e5faba8399fd1795849c9fdb4e6489342e562fd99f7fbf606caa852a1ffe4d2858dae21647e8a10ae1a15743f621475cc8366847315ce3a2cd6dbee6e4567a2a4a37e9889e3fe8559b7747fea379de12727b1fa4b563ff308bdf20b9befa8776a4290a498ce0259cc162b03c82713c2c9fad1fd8c7a31d09e5819ddeb7c4852f7c79a2955f1d3e5456a801697ba0bc2a014c8ccdc1afe85335422ea5cf8e1858a81eb23b63fda7c8ce4e93c6d6e5d10ab2f167dc1122adeeb23877d7dfc9e370945d9f0270745d799f9cca3d419f3e36ab81d1dbb12909b8fd7f5bb20f58ffe84d048e8a21dbdf6454c', NULL),
	(4, 108, 108, '\x6c088bd2898f23ced9ea2b1f075a930fcaf23646f5975ddac252419f85232efc9fb904be382c3c17fa3508d89a46c9d6baf5b83454388b3eb03ffa7988a69b6afa1cea633b5658e12e6bb531f894fe0befe09f20606915222ce6c3e0da65e15153cfca51075286f74b59bdfe41bd666c042bbdc09ed1ebd72ba315f93a7f33655dd91541ed7bfae08bb1bc3dd13c82dc7b9401052736f43f509a87f33545aa59f75afdb063065e53ddde392d44068b90c662787b1eccd81a2779fea5f7b0751dea0f06c95792868a224437cbbb3b586b606df1e72853b57a8782b077f9fcbd61006861fa4e81af60183c9d20d8b73527c05e24a3895eab572167c8104eeae751', '\x631c27ea5c6b101c5b8f70aa8fa298d8b7b1799fa0bf288f57d253b413d879eafa2563cac83307d9ebe7df3517d299f99ff5e0f1df6301d78c80bd1991add0eab11d40aa7fadfc48c671b17c47743b4bebafd701d1364c6784db68c9bb7dd11fafb5e3a2f788c1e823f364439c9d1b1d8937897ea131b8884b4ababcd13c5220cb67f3d659da368daba18dcb192989873779d95e20a9dfb3c30c4c1a90f97d823e83b462c746da13c5a1a573c0a64a4271a067df0b7af1cb3cee2378aef1eb7b6441ac8f586a06df330e5f1ff407c25f8088fbdc2d06791f7a4abf0b14aa86c0042aa0e0574c0e684c3e616ed63e58d7b6083cf723ba2ac430814ca2bfb458fa', NULL),
	(4, 109, 109, '\x65a785b71c7955f0af42c5c7b7788ae4c071ce0165b81caf229f222aecc3d1d6d9b82fccdca7ba06deb7b4161fca11c03b16cc942803012170c36c841135e91189761581ef2cc04ab02287a498ae584830fc6e18f2564ebd0b4b5b39983249eb85a3d23f9060df15c565fffe088710da5b41c8d0d7c4f3536ad6c69a5b42243129d4bf6388fb398e1bfb22ad81ad2946d087aafbf00c72def5cb335fe8a577c467d6ce7f3b225df7a3ed6c966dc0ade59767f063e67688cb77e013834a33c6c59234dcac64ed0fa23df4c8d7b58514a70fe8181ee71b2912a04e0b9fbed0ed767aeb92951413fbdc1d783442e4e9c32ebf9d1a455526654ae0e5d272f5a3336e', '\x611653c7e78af1ec29b6202084a9eab4f82dbb1f9358259f599d739fc0936badc8f9d16f41a74b77dbd6238d25be3ed303c419983095589268c4d22997495db2a80976c39158b886c4aed7caabe72a589f8478d0b1f3cd0ec3f0c7ce36465118af371cf09e168baca55e27e47e59cc525c60b6fe2ffa2293a9e418b8ba6e28a63f4723a88136a7daf3931b186513c2c1b10854e7a1c778b7e44335dad0c01618636fc8b734fee4c695470640011a77d4c0ff307b9402904d30dddb0ab183271fb750585ef18fe730318598bcfb7c44e5aa61c521b871da6c9888b9962fed98ae388be341feecf5d16ed59df725c8bae908a7316cbc8a76d78bf3b40c794fb1c2', NULL),
	(4, 110, 110, '\x33d8c14a69255490efb7cd60117fee755fca3d0aa0002ce90b390dd73f80f943395328c6b14fbdf21bd384f587d42a58c9d86f5c0241024db0acfc869568b71221ff8b629859e9d84c578fa45c7ffe701a0a1865a8b3512fd7a956e9cdcf7f4b330a85a8c3abb137fba24320c2564de70eb914ae093f0780f1ecd4483cd73b3ed4c66056988a20bab5e326308b696fcda0d5352b15b6d5e2c22a1f0f28365562dbd5b85ebc2cd26b23c2f002ff329d400ac54448dc15375996ead3b989d70d29409c3570403aca7f0f91efdcbf6f1d8a885e8981fb89cebd016019c041e222d253dab4d735aeaa497ff4f79c3e3ad3aad81a223c98df71252fe49a62995def36', '\x12d0d0daba4b5dcce1591c2b44944e087c855245eb62f79eda1174c79895ac092d15378458c463ae59408f5a5d35adcfb0bdaa557a45ef87c6b48fca06dde1636d5c0552c452bab03482ebbb58e246f2b77d4b6002cca70e7d972636920534a847115f3a27e1374c1529867273870b2042f79fab7b85794bb8625b1e79feb036612cd7022315bb535e70abbd7dda25ca09d6fe4ecca09bb0f445a8a09d749c56df3cf54effb806b1d948c400a6aef80003fdc97a5bc28a521fc053479bda46c400daa752581132c86c80c02a427a657cbbddb7af8b4b398882414f3915f1d0d8cbabcf1e537d0fc221014265bb4b5e21e0cbd3214b37d7c52de70bcf6c8aa19c', NULL),
	(4, 111, 107, '\x2b7ba4c3f8bcfcb97f278ed82ed012b897ff7f47ea81b88d22538bfacfa7537873f6a585816b521067a8fa74cb12036c21d760c86a095bb37a924c0b0286fe42fdeff1dd13ccf5607c5d356e359b309cc47f0ac62fd13c470ee24d685bb82994f275f77de4c78810f6714b877b6bd1f90a0d9d746715f90d0002abab30790b49b9ea07376f4d013839d086979d31392afb813362e34fb71e7bf6ac4eb9008b98d210e0291cc7e2f130539ee10bda37091eb8f5e9f7d15ce6f84f4da617231c9fbcd990b29a2c31b3d2ce65eb8c7186bc9e7379915e76f6caf8ae2099d4d0ad49c3b7e73b1a684dfaea1a3e0d5cda08dc305b29620d721b3e186e7e048d5f6462', '\x7a25313e29c8ea0f7748af0dc84b483ec4fe905255045e5a99be74574774c7d3d523bb5e15a421006b46534e3c3179d958559c64568d4caf17cce9e4f67473028937e3b139cdbc1926fe649f252d3949a6204333bf872aa50737c313f3485f5da93221da86def533c427136cf198c1b19556b255de89fe3b4a0e69ef8d9e62629c9a309cc8104b05a985f8b06ef101f7d94c88e7c591fce9a399141eaed33452e69fc0ffee7a3e58abdbd0463c2a2fdf92694e28e0109492308f36390e4c354ad9ec9d8f3b9dce9aacdb056d58cf807bbb56214d1d9ca6a6cc9343389f058e4a4933aca8995b11ccdac472e5201a6853281e80ba7f4ec5b40814b68e6e275945', NULL),
	(5, 112, 112, '\x4fcb0d4c761ac884e54bcb649bb3f30f0036fcd63940e086556c6c63adf214bf428cfb51f69eaea6c4acab1c966af1db8f7b46a9a593bada2e9ad9e41fa60bba445c660624f308bd3e586968421757864fc844d9cc92726c9fde69813e3afc65218f94e95cd223d3f5d661df1195eef5757d279aa612872359deb554f3669d82fbfb59cc091e4b905b418881d507f59fb43e0e1ead0930a4960009b88c6b7ab49442ffdbe6e91165979f09b503ca1788b903b8cac685eac9228c255b1685043afc700347d657b4b4aae7c5759deb97eb9283f260b6331836d2708cef4e5c84efd9f7e3bb308a792b1ee7b53ce2f3a5846becca0300a0413693460484b696f847', '\x026e2a53b5f23e50a11fce9e63004a32257f808397401fa88c8711d926dd866bf3f80a9bfe8667d81737428c5f883a64ce0d95893ac05edefe3a4cee77ca37022e2dac5941f8b5928ed5c9e61d343b1d66ac784fb532fa5b583050fd1d570ad1709fd105273f856f590c145ca8c7467615b25f7058fe6cc42f6381de6b8f297fac6493766934533ee4a95591ca9f98c3e9e1d4d29f48d46dbc78e13760444b520d7ce3d21b86d930978c520340302e34c749ff21a504000dab6424521408c929ad1d5ce2b5e7819b25e7fdc44790aa2cd5cd9d0300331606086341170a18323dc46e39fce085ce7929befa329fe7749035a67a93187f697588f32891e125a775', NULL),
	(5, 113, 113, '\x8ea7b341728f9cf87a6b8f84a19cd4231cc2c28ee1148d5bc909e3ff431a1e2a41aa3b58f87045576359e5f38da38d324d8991ed04cf4daa19d57a709355d799766909a6581c99b7481cd362689e10e2d615abf05875386374645b3a8116a63a21fb1ddc80927b5ecf45f7b3c7247ab6ec878717abdc66b51db8bec8fa8cd15e92891c0d3eb51a353ad993eeedf6d6a0549cddb50eabe216e110683c707887336bd0d8b960429af955bc8e85981e42dc507c2d05dbf38124e5408db072b329f23590052777c5918245a62e1708c38b060a4f8c7dd222d7d722b35f5f3cd9a4b28da9c4d1f2f38ea10bea49c2bdb29376bb584119f947051040eb7a6ed32558ce', '\x0ac281f4c243c470133ef2bba0e9d4e3268a93504c3b83367ce6d3a89c095b9c39609d93dd702331df761240819be75b3451d2b10f1fa3a16ca8d5146f1d97a6dd57e0a08d3497702422ff09b8bbf734f794f25a98189999e4faef53a112e6ff93851834517b53a649cf7f41e7d371b53ad0702b2fb78772d02fe975aa1992291b332c73f98ccbc1fab9c0747fc4c1af2d1953e43f38d4ac2e66176f35aa79d7486ecb84314694bc562cf920674b5b7421e7ccce07cd3d33a81bd3c999007ce204f65f89d155aaa15873e40f4f3ef1b9d988b3364fc260c669c0ece49ea62576c700fc8516bc3a894f29a96b1e9fab82033d2678bcb53ec41c7aa62d7d7e9fb3', NULL),
	(5, 114, 114, '\x3add6f02c6014d3ba7226f308028f26770f10057b2eba8be8bf3382108374c1ac3551cc5a41d58d64400d4a151e79e3d1f7644602df2d58736dcbc560c90dc1473aeae4b2dcdc41ea25ef37f8adcf5a634cee99ffbec57dca554c0ce2dd3319ac5942f9cdccdb71b483f409ee0a543e89540f1bfe1d9a525877dac64b1af7003a1029b224886f1fa6e9fa1a0f84b3726599f5b19d44d03b60a22c21eaf46a8177a3dce3f50c3f33b2380d0d467b2b785b5bc260c4a29e90a9040193364c41d7ee2bf79e34fe7fa744f4f74daeaef4f4ab53648b3de9f6a3bfa7dca75546a75a8ecce8c6c358fce7bc7cb3c5199b95d6fc6836c18a4e304bfb2a159c2b07f21dd', '\x18f9617d1c73516069872821477cad1d6b781039c0665da338ce99a544c2dd026db432481102389ef79abbecfac1065269a932099a44fb535b235d70198b9e2847447e1e0f130c0dd33d785379a3f80617c8dd92e80e7396fbb64c509b5b0f53b01d5d2910285123cf92b3ec7fcac86556ec03ca5a804ad22f6f59991f8ee775c53ecf301de38247ed5f77f61fc00f0d36ef0f47c2fd81482b6226e1edf1a55dc1b82511b886f0dc330dcb3e8709b72d51966b8831b05facc832a29add32a0cbefbf9532680bbd0e52861552853eb25b39a910203a168ec4b101593b76974eb3f72e6b0358539df60e20f56fd25c10eb312b50413e83083b18e86bffd41e33cf', NULL),
	(5, 115, 115, '\x0f5e0e034a2a2ec8edcc2a394e44aeec274b62465c4375fc832cd0078d92f776729d68291fa2bdda3cbbbb829b97e13d2ab7fb53011b9cb1cc0920fc06736a15b1b20612d4ce0c5f21b338059d0065c6d3ccb6385d7151fec47b6145d8fe3264d133662834b2d8c7f712d0e5dddf7fb1aa12277fa2d11b50ec85b465dc6aaf67e6de467d98065d37c9f0300aec6d4867a480177aa8b87c4068792580ccac44066fc7506a9debef894122e3df0b168aba45e602d1f95242992c78717b4d79f4bed981d36013633925005df1010b97b985c8e15076068de6b4691e151d81cbfb253f7a472a7af6fcfbfe8bfc0d543224664bd23391c7bbc6a8dbd122f705ba8965', '\x28acf9eb5139aa1f5ad6d355c970a5ff7a5f0d8442676f81b53e82e6d9e380335e8398e74fe16e664b26fb0e01f6d93f0f246ba3bb14e58829cb51657281b9c9baeff2b08653e028678f11ce59cc3233aa1dfa38a1755a7d40274a5a09ce5a4f7c04b381ca7c146665f17588e9836cb32d9dadfc73b0dcc0bb968e586a450d75c6fd1a958d070528521d0e59fd1cd0380684909fbe9ad70aed7b82c26d10760247c8aa418e49b6d2f1bd1323eba0bd6a4c7c1421bc9f6ffb3de1454cc0a05935defb8d48c8f220dc0a739c8d579c58fe2a2bf1027e3c8b6101bc50662010311d628e804c5f1d340b8fb013cc209bbba6a6d9d57efffdde8649f0d67c51c51057', NULL),
	(5, 116, 116, '\x0b846fa3517ff2b034b26f22c03f24faac84ad51c8052180ee41dc8ada7c8d15e72fabe1ebea082f410dcfadce110f3b6fa8d0f187f7e55f92d813146ef478f0f77f86aabdb1fb2dddc1603c32d42afa0f9b2aab1d634a10ab0f4c14aee4f752cc84e69292c80109aa8412bc75fcd86f6982873e8f25b7df7d9e732620459d763b5df3a1ee93e085bb65475e3630727ffbffa615e7c6d2222de8ba4f23e42b46f6861367117f2f32e2af08fc061ac28c14027b6b27c72835302e601eb9435d5a12f097e370a987ae2e7ff2e92d566884aa45d21908d56b3bc9b339a66a440b2fc897d00013ba52e66684541b161a70c0df27e07f8aae29ca08cedd8a55ef6291', '\x7e16d3bb5c84c0d45cdd61d04039d1901e09414a320f12a839551edcf95016a230217398465bc845e05485706f28f8e8e9ae7dfb0027363416872dd96952ed8e64541fcb47bc4a457e8b4b7800e1b5c5c526e5b2dce805668a0c7fed80c5bb12910c05894a3348d34a1241b7824b6f190be233a84285537760c5bf76b869bb5e4d83023a133ab2f34acb4866f03abd898d304e3cf90b0c9aff7a3f3944fd80c7140bc44b6534a4c873238ece0591b056a17ca4ad09b28611d27b6d14c652375f92a149868b02c82349aa275fcdeb7166cd202b8db4e8e657ca8c81e38f4f1de90b67efe2bb68776dd30c5e292f1c45a91eb360b06dcba1e000f1d9156207ee48', NULL),
	(5, 117, 113, '\x3426701e78875fb82c2aa98ce6f9dbd675a14661a264c1883739c3f7338ecec2f78008ad958e28e8d96fd3e1871bca4738a979652aa1a4590255c7d8e4f64da339fe98da7d38b758e60a8ce6101d0659006a5d0036836e58311fb1ea768808300c39804b32447d954c4b4a638e66411074f687ed7ce1ff95434eb8527a73f5d6727806ece214dfbb08845a0ab6ac2530763316d5a432019e31119f7fe702551a7ffec1aebc33679739f05887a27cf5f26f78f4597e7711db246a898017258295d6662cb5c42ef185fcaa086a6866ab836b2cc22d0055a0daa6cde87615785492a81aefe0fd00f8d015ebc7720c7e302b6ef97d3d0a65f644d4e2756951e72ba7', '\x9a0505d084ad44c18e98468116f94673b10138bdb7c6df53bb9eafb54fe24efd15da53f3fa61f0e7df8dc20b0f3868967844ec1a179a4a45d638c6bdd348b8cd9ad8696136106fee31a3ec632271607b52a061ef52826fe42d5ea1f2e5e48344cffabe8bfcaff207d70d92e82ff88cfb39e96e43997d682bf2e881dbb94a784665e531001c21d8b68e805e9ed83a0af808400547187b464a3b4f86ef02d1deb6c2177f5aa28bbfe5967627a39c70ccd5b0e121c4f240799863c661c66d84d3cbe773d2ab6ad34e32d8a9f93eb111acf8995001baaca7140faf6e66ab2f64ce3d723c0d9d4ac919690320632a843d8e421fa6d145085e25aab2185fb54205116d', NULL);


--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 11, 'Tea, or “café”?', '{Tea,Café}', 101, '2026-12-26 18:25:06.66392+00', '2026-12-26 18:30:06.66392+00', '2026-12-26 18:25:06.687956+00', 'voted', 2, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL),
	(2, 12, 'Tea, or “café”?', '{Tea,Café}', 103, '2026-12-26 18:25:06.867869+00', '2026-12-26 18:30:06.867869+00', NULL, NULL, NULL, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL),
	(3, 13, 'Accept the accounts?', '{Yes,No,Abstain}', 106, '2026-12-26 18:25:07.419328+00', '2026-12-26 18:30:07.419328+00', '2026-12-26 18:25:07.512482+00', 'ended', 6, 1, 'motion', 'named', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 1, "of": 5, "yes": 4, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 1, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 1, "tiebreak": null}', NULL, NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL),
	(4, 13, 'Discharge the board?', '{Yes,No,Abstain}', 106, '2026-12-26 18:25:07.682543+00', '2026-12-26 18:30:08.177423+00', '2026-12-26 18:25:10.278186+00', 'voted', 6, 2, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 1, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 0, "tiebreak": null}', '2026-12-26 18:25:08.177423+00', NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL),
	(5, 14, 'Discharge the board?', '{Yes,No,Abstain}', 112, '2026-12-26 18:25:10.995374+00', '2026-12-26 18:30:11.486418+00', NULL, NULL, NULL, 1, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', NULL, '2026-12-26 18:25:11.486418+00', NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', 5, NULL, NULL);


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
	(13, 1, 107, NULL, 'speak', 'On the accounts', '2026-12-26 18:25:07.368819+00', '2026-12-26 18:25:07.386124+00', NULL, '2026-12-26 18:25:07.386124+00', '2026-12-26 18:25:07.401632+00', 106);


--
-- Data for Name: roll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.roll VALUES
	(13, 106, 'Member 106', false, NULL, NULL, 1.000000),
	(13, 107, 'Member 107', false, NULL, NULL, 1.000000),
	(13, 108, 'Member 108', false, NULL, NULL, 1.000000),
	(13, 109, 'Member 109', false, NULL, NULL, 1.000000),
	(13, 110, 'Member 110', false, NULL, NULL, 1.000000),
	(13, 111, 'Member 111', false, NULL, NULL, 1.000000),
	(14, 112, 'Member 112', false, NULL, NULL, 1.000000),
	(14, 113, 'Member 113', false, NULL, NULL, 1.000000),
	(14, 114, 'Member 114', false, NULL, NULL, 1.000000),
	(14, 115, 'Member 115', false, NULL, NULL, 1.000000),
	(14, 116, 'Member 116', false, NULL, NULL, 1.000000),
	(14, 117, 'Member 117', false, NULL, NULL, 1.000000);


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
	(13, 70028, '2026-12-26 18:25:07.304868+00', '\x3b71c2a2745774cd2cbb1b5b29340217d77c7ff88c1893df1812e676e3da67ec', NULL),
	(13, 70029, '2026-12-26 18:25:07.304869+00', '\x6f0ee76cf9a13081b9968f86fbc3970d7df21635b151c51fb480b6ef226b5433', NULL),
	(13, 70051, '2026-12-26 18:25:07.512488+00', '\x40081d47f4b7260fae397af53147c88f05510883d30ff162d0d65cdf83a904ce', NULL),
	(13, 70067, '2026-12-26 18:25:10.278193+00', '\xd5d6187a52c636e68be55ee5343a13d69e5b332d72d6f3930a4eaae480bda690', NULL),
	(13, 70069, '2026-12-26 18:25:10.388348+00', '\x3b261726c6a4c24cf2e1aa462e78ab3e70a0e839ace53fd3528e6baed7dddfcb', NULL),
	(14, 70078, '2026-12-26 18:25:10.779884+00', '\x15d86393c9689b69861b686cc542d74738e305a9d1b3797bc17d34dde280ada9', NULL),
	(14, 70079, '2026-12-26 18:25:10.779885+00', '\x9294c43f74069b5e93c4c033dba83a1e9992ae883c8054c6d7467a09738608af', NULL);


--
-- Data for Name: stay; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.stay VALUES
	(13, 106, NULL, '2026-12-26 18:25:07.261111+00', NULL),
	(13, 107, NULL, '2026-12-26 18:25:07.261111+00', NULL),
	(13, 108, NULL, '2026-12-26 18:25:07.261111+00', NULL),
	(13, 109, NULL, '2026-12-26 18:25:07.261111+00', NULL),
	(13, 110, NULL, '2026-12-26 18:25:07.261111+00', NULL),
	(14, 112, NULL, '2026-12-26 18:25:10.748221+00', NULL),
	(14, 113, NULL, '2026-12-26 18:25:10.748221+00', NULL),
	(14, 114, NULL, '2026-12-26 18:25:10.748221+00', NULL),
	(14, 115, NULL, '2026-12-26 18:25:10.748221+00', NULL),
	(14, 116, NULL, '2026-12-26 18:25:10.748221+00', NULL);


--
-- Data for Name: teller_key; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: urn; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.urn VALUES
	(5, '\x9131bc97e101b7b09b5e0a44166500b36437a9074cceab4488c9fe142f2d0583', '\x7b22706b223a22424a3577684a547a5476525768506f73342d6e4677516a6f6f55635341354e6332656b677344795279493230757845735634754c2d4d6b6734623534476d4151314b743276627562783669625f376f515f3957664e5230222c22707265666978223a2266734e6f4952556b6c5568715165784f414144356a65576570384272596f58395871314c5a6b32645f4f38222c227061706572223a2262376f6d62412d514137765879374f5944646842763847696953784a373038693262505959384b565633527743646158656a314d516a6c5452616a6b65706c4d534846786e6853534d50584d7748647a6b695734524742314136574855666f41464f5a6d646550613679716c30664e50726e755950554c6c644569357168616161664e6d5072367967546b54426e4b47467a49637064366e34765065614667434961486d646864725455622d44783336554461507636674854566a6451794a47346a303135674d4c56565866665f6f4c766e624d6b6831544664596b39643945466269675666576c6d6a6437524d64532d54656878446c475064687a4f4c4475326f5131712d4634693571775271615f4a4e2d664b4b6163463936783049556a5a387a7a4631657a4a4548674645394438784e435a725238346d6d467351674a45644c78505f6c50516a6273357573416e5239426767222c2263686f696365223a302c227369676e6174757265223a2258474e434a58756d533773364e524477664b6d356d4c4248335a76514731594e706245746b6b4a7a64796a63526f47386f6f5f5a6371676f6c7656664c74734a496f6c476443366e6b307a76707a39334e5730646c41227d'),
	(5, '\xdf7b74ff4799897f39f4979c488ff479cb7e483924261fa0ddae83b8a0d55093', '\x7b22706b223a2242433738635742597157444a4f44656358326d3768334638786f506d44355a584d4d5336466d4651444377466c6b6a576947776b764e6f725a4a49396e49414e56536b56596743764e456a39563566766f337749433945222c22707265666978223a22646f436d395576444136345a797738523845704953735746484c773162794a34394c34645f76655a6b436f222c227061706572223a225459327461316243435147644d5f71486f687139734b457a502d547774687558437930776a6d4a375053554a6f6d51396448395f79324f6a685a774b58653667765f4e67776e4d64776b583243724d69776c77434f59493869497273394558676b3838766b786a555367644d394954685f6b74394d49684363305658425245303165596b6a4d6e43506f674f69422d5f6f4d434b67494d677a66414b43653778765147717968687a2d79624162666c525573487a7937555261474742517278435a6d38367377453747767576596951644f637667463461307346766d5a63574f32506644736773424b496833546430515739766c384c6239483334494751644d414456765f63525932325479666a6a6166416e75384f65794643386a36454f6762736e367a47772d33374e51305a5756415f50586f4664634d663966385a61525068466b4a5069666a3251305953313831774c434777222c2263686f696365223a312c227369676e6174757265223a22427a595a556761753246593066753952306356466e4c684459394a6f544b49336237617555735a70546b756d73757266574562626e537a4750444677594e68735a515850755555596d44454574766b6c366f564b6677227d');


--
-- Data for Name: vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.vote VALUES
	(1, 101, 1, '2026-12-26 18:25:06.675513+00', NULL, NULL),
	(1, 102, 1, '2026-12-26 18:25:06.68169+00', NULL, NULL),
	(2, 103, 0, '2026-12-26 18:25:06.883304+00', NULL, NULL),
	(3, 106, 0, '2026-12-26 18:25:07.431466+00', NULL, NULL),
	(3, 107, 0, '2026-12-26 18:25:07.447615+00', NULL, NULL),
	(3, 108, 0, '2026-12-26 18:25:07.462954+00', NULL, NULL),
	(3, 109, 0, '2026-12-26 18:25:07.478109+00', NULL, NULL),
	(3, 110, 1, '2026-12-26 18:25:07.49398+00', NULL, NULL);


--
-- Data for Name: weight; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: auth_user; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.auth_user VALUES
	(101, 'member-0cc47631-1', '', '', '', false),
	(102, 'member-0cc47631-2', '', '', '', false),
	(103, 'member-27443168-1', '', '', '', false),
	(104, 'member-27443168-2', '', '', '', false),
	(105, 'member-27443168-3', '', '', '', false),
	(106, 'member-2a849170-1', '', '', '', false),
	(107, 'member-2a849170-2', '', '', '', false),
	(108, 'member-2a849170-3', '', '', '', false),
	(109, 'member-2a849170-4', '', '', '', false),
	(110, 'member-2a849170-5', '', '', '', false),
	(111, 'member-2a849170-6', '', '', '', false),
	(112, 'member-d32cfb7e-1', '', '', '', false),
	(113, 'member-d32cfb7e-2', '', '', '', false),
	(114, 'member-d32cfb7e-3', '', '', '', false),
	(115, 'member-d32cfb7e-4', '', '', '', false),
	(116, 'member-d32cfb7e-5', '', '', '', false),
	(117, 'member-d32cfb7e-6', '', '', '', false);


--
-- Data for Name: country; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.country VALUES
	('SE', 'Sweden');


--
-- Data for Name: membership_meeting; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meeting VALUES
	(11, 'Meeting', '2026-12-26 18:25:06.493+00', true, 1, 2, ''),
	(12, 'Meeting', '2026-12-26 18:25:06.768+00', true, 1, 1, ''),
	(13, 'Meeting', '2026-12-26 18:25:07.153+00', false, 1, 2, ''),
	(14, 'Meeting', '2026-12-26 18:25:10.623+00', false, 1, 1, '');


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
	(70001, '2026-12-26 18:25:06.55202+00', 'Member Member 101 joined the meeting', 11, NULL),
	(70002, '2026-12-26 18:25:06.618332+00', 'Member Member 102 joined the meeting', 11, NULL),
	(70003, '2026-12-26 18:25:06.628234+00', 'This meeting is now open', 11, NULL),
	(70004, '2026-12-26 18:25:06.628235+00', 'Anything sent from now on will be part of the permanent record', 11, NULL),
	(70005, '2026-12-26 18:25:06.658369+00', 'Grüße, 你好
=1+1', 11, 101),
	(70006, '2026-12-26 18:25:06.66392+00', 'A new poll has been posted for Tea, or “café”?', 11, NULL),
	(70007, '2026-12-26 18:25:06.670658+00', 'Grüße, 你好
=1+1', 11, 102),
	(70008, '2026-12-26 18:25:06.675513+00', 'Member 101 voted Café', 11, NULL),
	(70009, '2026-12-26 18:25:06.68169+00', 'Member 102 voted Café', 11, NULL),
	(70010, '2026-12-26 18:25:06.687956+00', 'All attendees have voted, poll has completed.', 11, NULL),
	(70011, '2026-12-26 18:25:06.687957+00', 'Answer "Tea": 0 votes', 11, NULL),
	(70012, '2026-12-26 18:25:06.687958+00', 'Answer "Café": 2 votes', 11, NULL),
	(70013, '2026-12-26 18:25:06.695756+00', 'This meeting is now finished', 11, NULL),
	(70014, '2026-12-26 18:25:06.792714+00', 'Member Member 103 joined the meeting', 12, NULL),
	(70015, '2026-12-26 18:25:06.819628+00', 'Member Member 104 joined the meeting', 12, NULL),
	(70016, '2026-12-26 18:25:06.824402+00', 'This meeting is now open', 12, NULL),
	(70017, '2026-12-26 18:25:06.824403+00', 'Anything sent from now on will be part of the permanent record', 12, NULL),
	(70018, '2026-12-26 18:25:06.84702+00', 'Member Member 105 joined the meeting', 12, NULL),
	(70019, '2026-12-26 18:25:06.8519+00', 'User Member 105 has been disconnected by Member 103', 12, NULL),
	(70020, '2026-12-26 18:25:06.867869+00', 'A new poll has been posted for Tea, or “café”?', 12, NULL),
	(70021, '2026-12-26 18:25:06.883304+00', 'Member 103 voted Tea', 12, NULL),
	(70022, '2026-12-26 18:25:06.989953+00', 'mark 7ce16412-e65b-4206-8272-31b8a31d15db', 12, 103),
	(70023, '2026-12-26 18:25:07.178387+00', 'Member Member 106 joined the meeting', 13, NULL),
	(70024, '2026-12-26 18:25:07.199311+00', 'Member Member 107 joined the meeting', 13, NULL),
	(70025, '2026-12-26 18:25:07.211807+00', 'Member Member 108 joined the meeting', 13, NULL),
	(70026, '2026-12-26 18:25:07.230258+00', 'Member Member 109 joined the meeting', 13, NULL),
	(70027, '2026-12-26 18:25:07.252575+00', 'Member Member 110 joined the meeting', 13, NULL),
	(70028, '2026-12-26 18:25:07.304868+00', 'This meeting is now open', 13, NULL),
	(70029, '2026-12-26 18:25:07.304869+00', 'Anything sent from now on will be part of the permanent record', 13, NULL),
	(70030, '2026-12-26 18:25:07.32929+00', 'Members on the roll: 6', 13, NULL),
	(70031, '2026-12-26 18:25:07.329291+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70032, '2026-12-26 18:25:07.329292+00', 'Fingerprint of the rules and the roll: 957c-6509-f678-36b3-ab5e-b78a-ee64-9328', 13, NULL),
	(70033, '2026-12-26 18:25:07.341015+00', 'Member 111 gave Member 107 a proxy (recorded by Member 106: By letter)', 13, NULL),
	(70034, '2026-12-26 18:25:07.351935+00', 'Member 107 is secretary', 13, NULL),
	(70035, '2026-12-26 18:25:07.386124+00', 'Member 107 has the floor', 13, NULL),
	(70036, '2026-12-26 18:25:07.419328+00', 'A new poll has been posted for Accept the accounts?', 13, NULL),
	(70037, '2026-12-26 18:25:07.419329+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70038, '2026-12-26 18:25:07.41933+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70039, '2026-12-26 18:25:07.419331+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70040, '2026-12-26 18:25:07.431466+00', 'Member 106 voted Yes', 13, NULL),
	(70041, '2026-12-26 18:25:07.447615+00', 'Member 107 voted Yes', 13, NULL),
	(70042, '2026-12-26 18:25:07.462954+00', 'Member 108 voted Yes', 13, NULL),
	(70043, '2026-12-26 18:25:07.478109+00', 'Member 109 voted Yes', 13, NULL),
	(70044, '2026-12-26 18:25:07.49398+00', 'Member 110 voted No', 13, NULL),
	(70045, '2026-12-26 18:25:07.512482+00', 'Poll has completed', 13, NULL),
	(70046, '2026-12-26 18:25:07.512483+00', 'Answer "Yes": 4 votes', 13, NULL),
	(70047, '2026-12-26 18:25:07.512484+00', 'Answer "No": 1 vote', 13, NULL),
	(70048, '2026-12-26 18:25:07.512485+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70049, '2026-12-26 18:25:07.512486+00', 'Question 1: 1 of 6 did not vote', 13, NULL),
	(70050, '2026-12-26 18:25:07.512487+00', 'Carried: 4 of 5 (80.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70051, '2026-12-26 18:25:07.512488+00', 'Fingerprint of this vote: b7af-f248-5f1b-0f26-008f-cf01-a1f3-d46b', 13, NULL),
	(70052, '2026-12-26 18:25:07.535071+00', 'Digest up to here: 4008-1d47-f4b7-260f-ae39-7af5-3147-c88f', 13, NULL),
	(70053, '2026-12-26 18:25:07.682543+00', 'A new poll has been posted for Discharge the board?', 13, NULL),
	(70054, '2026-12-26 18:25:07.682544+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70055, '2026-12-26 18:25:07.682545+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70056, '2026-12-26 18:25:07.682546+00', 'Question 2 is a secret ballot; its papers are signed by key 185f-8f02-7f94-be33-9c25-566f-3dbf-2f34', 13, NULL),
	(70057, '2026-12-26 18:25:07.682547+00', 'Ballots of question 2 are stamped by key 1114-d660-2478-f681-f8a3-1dfe-6c0d-fc52', 13, NULL),
	(70058, '2026-12-26 18:25:07.682548+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70059, '2026-12-26 18:25:08.177423+00', 'The urn of question 2 is open; papers given out: 6', 13, NULL),
	(70060, '2026-12-26 18:25:10.278186+00', 'Poll has completed', 13, NULL),
	(70061, '2026-12-26 18:25:10.278187+00', 'Answer "Yes": 3 votes', 13, NULL),
	(70062, '2026-12-26 18:25:10.278188+00', 'Answer "No": 2 votes', 13, NULL),
	(70063, '2026-12-26 18:25:10.278189+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70064, '2026-12-26 18:25:10.27819+00', 'Question 2: blank papers: 1', 13, NULL),
	(70065, '2026-12-26 18:25:10.278191+00', 'Question 2: 0 of 6 did not vote', 13, NULL),
	(70066, '2026-12-26 18:25:10.278192+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70067, '2026-12-26 18:25:10.278193+00', 'Fingerprint of this vote: 66f5-0e01-f4a2-f26e-8a0e-22d2-80d1-4d95', 13, NULL),
	(70068, '2026-12-26 18:25:10.388347+00', 'Fingerprint of the minutes: 1309-60cd-f598-d24e-dddd-c865-b26c-fe1c', 13, NULL),
	(70069, '2026-12-26 18:25:10.388348+00', 'This meeting is now finished', 13, NULL),
	(70070, '2026-12-26 18:25:10.464307+00', 'Digest up to here: d5d6-187a-52c6-36e6-8be5-5ee5-343a-13d6', 13, NULL),
	(70071, '2026-12-26 18:25:10.484911+00', 'Digest up to here: 3b26-1726-c6a4-c24c-f2e1-aa46-2e78-ab3e', 13, NULL),
	(70072, '2026-12-26 18:25:10.484912+00', 'Minutes: …/meeting/13/KEY/minutes (KEY stands for your own key)', 13, NULL),
	(70073, '2026-12-26 18:25:10.651477+00', 'Member Member 112 joined the meeting', 14, NULL),
	(70074, '2026-12-26 18:25:10.687338+00', 'Member Member 113 joined the meeting', 14, NULL),
	(70075, '2026-12-26 18:25:10.698892+00', 'Member Member 114 joined the meeting', 14, NULL),
	(70076, '2026-12-26 18:25:10.720367+00', 'Member Member 115 joined the meeting', 14, NULL),
	(70077, '2026-12-26 18:25:10.742518+00', 'Member Member 116 joined the meeting', 14, NULL),
	(70078, '2026-12-26 18:25:10.779884+00', 'This meeting is now open', 14, NULL),
	(70079, '2026-12-26 18:25:10.779885+00', 'Anything sent from now on will be part of the permanent record', 14, NULL),
	(70080, '2026-12-26 18:25:10.801473+00', 'Members on the roll: 6', 14, NULL),
	(70081, '2026-12-26 18:25:10.801474+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70082, '2026-12-26 18:25:10.801475+00', 'Fingerprint of the rules and the roll: e04a-dacd-1f74-8dc5-0a49-eb20-7593-7c7e', 14, NULL),
	(70083, '2026-12-26 18:25:10.814065+00', 'Member 117 gave Member 113 a proxy (recorded by Member 112: By letter)', 14, NULL),
	(70084, '2026-12-26 18:25:10.995374+00', 'A new poll has been posted for Discharge the board?', 14, NULL),
	(70085, '2026-12-26 18:25:10.995375+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70086, '2026-12-26 18:25:10.995376+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 14, NULL),
	(70087, '2026-12-26 18:25:10.995377+00', 'Question 1 is a secret ballot; its papers are signed by key 44ba-870c-254a-aa66-2a11-24ed-4539-4d92', 14, NULL),
	(70088, '2026-12-26 18:25:10.995378+00', 'Ballots of question 1 are stamped by key cebf-c2b2-9399-bc62-6e4c-2c33-ee9b-4873', 14, NULL),
	(70089, '2026-12-26 18:25:10.995379+00', 'Votes held for others, to be cast on Plenum''s page: Member 113 1', 14, NULL),
	(70090, '2026-12-26 18:25:11.486418+00', 'The urn of question 1 is open; papers given out: 6', 14, NULL),
	(70091, '2026-12-26 18:25:13.520182+00', 'mark 7750c6c3-9993-4f49-8a07-089cab91a322', 14, 112);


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
	(5003, 'qYc9YIyCHTBy81Xoia6ovWqsesgfnNP_kIX_vn4k6x8LpGO8wm2AOg', 11, 101, NULL, NULL, true),
	(5004, 'HWtP0aJXEuvmH6xZzTqeeo34vMoqfkuau8qz5jxNsb65KfInzx-OvA', 11, 102, NULL, NULL, true),
	(5005, 'W4GTU4C3NkjHAERrbhO4gWonccX-te9_mp4J07B8pfdKklrOIRLltA', 12, 103, NULL, NULL, true),
	(5006, 'j8rfwoB6OdAgNUVv1tJLVWbd2q4qdtUbv4wuqwdtMb1OCrx-yf8lCw', 12, 104, NULL, NULL, true),
	(5007, 'zpHvWYtc1zIz-IA2MPejhLjOlR78jIOvKiwpQWEINNtNhHwDb7XCJQ', 12, 105, NULL, NULL, false),
	(5008, 'g_hWOIqb1ho57FnieEtyr6OydqQUm65pjBLR_WCZ08xFk-2BJbpnwA', 13, 106, NULL, NULL, true),
	(5009, 'tt-rB9PjbpcH3NhZn9_U3PJNEEpYvb9jeCJltx0L880NGeloXEA8Bg', 13, 107, NULL, NULL, true),
	(5010, 'oHHp-gyEcKYICu8kX0wtgKRF4OGzsGW_N9m2srQ5CR9iI7bJq4WyHA', 13, 108, NULL, NULL, true),
	(5011, 'WW6npoJ9zadw-voi37d6tGGFtPqZ8nyNh3IgEboj5LcR3IZ49gck-A', 13, 109, NULL, NULL, true),
	(5012, 'jI3dy0ePR4vXjXcJBKx3_UqDch-KQr76PdeOXQbbSJrJdRs2Ao2Qqg', 13, 110, NULL, NULL, true),
	(5013, 'FZQqauCnFgxddAfAnWTEtaak50aqTKpiZzBIkNQBO3dPTY-bfOnw-w', 13, 111, NULL, NULL, true),
	(5014, 'b6dI52btf3levGdjsUs_Pl0fRBZ-TEEUKQr45CBVC3sA9DpN8dGdMg', 14, 112, NULL, NULL, true),
	(5015, 'APFykzjxdZdLEpT3KlEo8D_pvWPJzoNkdASCnzzVbIgofL6ER0ROVA', 14, 113, NULL, NULL, true),
	(5016, 'liho6uH3Bjb1lx_UnW0gpGXmScM-9CRwwCmLat6o_lMxS0zTIg8D8Q', 14, 114, NULL, NULL, true),
	(5017, 'i-VYyqHKvUyh74ZLb4iktDHuTNLPSFVvYzfiwtBdILHuwUqOy0bVuA', 14, 115, NULL, NULL, true),
	(5018, '29645_rHQkbg71nwhbNASkxiUWfb3L_lSsz1PWMhm6zkqN0NMXVB3w', 14, 116, NULL, NULL, true),
	(5019, 'yv9gi10qZ7xTD364XFi2vedCfVHb6FLvUDvwEA-kgJYDp9eAHA9fWA', 14, 117, NULL, NULL, true);


--
-- Name: message_id_sequence; Type: SEQUENCE SET; Schema: chat; Owner: -
--

SELECT pg_catalog.setval('chat.message_id_sequence', 2, true);


--
-- Name: attachment_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.attachment_id_seq', 1, false);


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
-- Name: weight weight_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.weight
    ADD CONSTRAINT weight_pkey PRIMARY KEY (meeting_id, member_id);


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


