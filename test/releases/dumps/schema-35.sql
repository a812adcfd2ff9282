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
	(1, 7, '2026-12-26 20:55:02.421322', 'Åsa', 'Hej'),
	(2, 7, '2026-12-26 20:55:02.432152', 'Åsa', 'Ça va ?');


--
-- Data for Name: sessions; Type: TABLE DATA; Schema: chat; Owner: -
--

INSERT INTO chat.sessions VALUES
	('Ehyh-53RXc8_8Dve', 'Åsa', 7);


--
-- Data for Name: assembly; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.assembly VALUES
	(13, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 106, '2026-12-26 20:55:02.611575+00', '2026-12-26 20:55:02.649721+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', '{"attendance":[{"id":106,"isEntitled":true,"name":"Member 106","stays":[{"came":"2026-12-26T21:55:02+01:00","via":null,"went":null}]},{"id":107,"isEntitled":true,"name":"Member 107","stays":[{"came":"2026-12-26T21:55:02+01:00","via":null,"went":null}]},{"id":108,"isEntitled":true,"name":"Member 108","stays":[{"came":"2026-12-26T21:55:02+01:00","via":null,"went":null}]},{"id":109,"isEntitled":true,"name":"Member 109","stays":[{"came":"2026-12-26T21:55:02+01:00","via":null,"went":null}]},{"id":110,"isEntitled":true,"name":"Member 110","stays":[{"came":"2026-12-26T21:55:02+01:00","via":null,"went":null}]}],"chairs":["Member 106"],"entitled":6,"finished":null,"format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"other","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"planned","text":"Of last year","title":"Accounts"}],"key":null,"mandates":[{"ended":null,"given":"2026-12-26T21:55:02+01:00","holder":"Member 107","note":"By letter","principal":"Member 111","source":"chair"}],"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-26T21:55:02+01:00","timezone":"Europe/Paris"},"officers":[{"name":"Member 107","role":"secretary"}],"offices":[{"from":"2026-12-26T21:55:02+01:00","name":"Member 107","role":"secretary","to":null}],"opened":"2026-12-26T21:55:02+01:00","opening":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":106,"name":"Member 106"},"closes":"2026-12-26T22:00:02+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":1,"of":5,"tally":[4,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-26T21:55:02+01:00","ending":"ended","id":3,"item":null,"opened":"2026-12-26T21:55:02+01:00","present":6,"question":"Accept the accounts?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[4,1,0],"voters":5,"votes":[{"answer":0,"by":null,"id":106,"name":"Member 106"},{"answer":0,"by":null,"id":107,"name":"Member 107"},{"answer":0,"by":null,"id":108,"name":"Member 108"},{"answer":0,"by":null,"id":109,"name":"Member 109"},{"answer":1,"by":null,"id":110,"name":"Member 110"}]},{"answers":["Yes","No","Abstain"],"ballots":{"answers":["Yes","No","Abstain"],"ballots":[{"choice":0,"paper":"aTeHA_Zv2RWTzYD1L6aJtaM_5CtH9EwriDAoE5xVoilZDYScmBMyWFj4jhzeePZR09fU9UKQ3ffk8QjcTqK1Aycs0PDK6sdMqqDIkdeKevaAmBhCoL9lBsPE9aqsg-FexwWxTezy0BR3amVNmdLJUsXL5ghqY-a9P584sOJN8W7xTQ0stOLH8ZquCOXTKl96caGM_0jJ0pqL5MdmYi6Bkm7AL2Im2mieYsMyqfTCTJQD-lGypmqkxhB555zG8oxTPtipNu3FBFEL2i1nuNwGHoMIUbAnRulZfsSS4HMIzaVNZ0Ib6Mn9eEZdprn_KfeVMNiR5RDyj2k_8qHz5NJUJg","pk":"BHt0_f1MtlKosYKGoxWXzQdOIQTdbDbW2hzRilXutRmg3QcbaNXQujPbvFL4Ok5TKhphJ7Gn3FWu7SetuXcNilw","prefix":"-EP1MBRLqP9sCmMsZcyflSS7b1-XtxkDWV6HqKaz9Ls","signature":"wB932xn4J8g6mfzz9truamAcCQZcEl8YZHgQdgzhJMvFlmevIXCR6KxhTWfmM3uqQY9oYBGV4VLrBx-QR4b5zQ","stamp":"12U3wDbMG_L9apPHPcn9Seu6AJZ9aMQ4Q3-7TKjoX3iwhKMUNZJBEsw6Iqad_kYzAYpb6XwTsLCOdbOyfCaeAA"},{"choice":0,"paper":"L_K8j-UiYZuvFyJnutSwhaoGV9JzHOcqyygEO_Y6wDdGTolaRsf7cfxQUP4n8uVKqgMlGA6GIfVJI7RjdOZP6bJnI8YoR9l5CDvhDxli_CTuk_Xr1RcvWQkUhGxVqc2qNs2d_ZovjzcGJwoCGEoUcCZF-Zd5JPmrbdoa36g5ni6IPwoGvRD1y4WkCOMEkaICW6KsjFQJFcc4ahfz2o2IqblCZ-aEJB_kVRyWVEHCPKUYjhwCnCxYGwktCXeO4TRUK-1x7BdsWrlQuSKzvrl7FML8cKHsct1bj-2H6C9mqZiFAc3NrVrOrWUkZ1mIdzHPbGY4YEXPhnpKGbb-GHtnyA","pk":"BGfvUOvEXNZH7gZ87LwgOx0JXteTkR1ioMcYr6vMDRoJ4WnlWj9tjAwnEhRtm-kfTQvEhDIMbYK3cnbTRJeSHyw","prefix":"HWR0zo17H74-6OVqhnY4siFbdrjpns9zJlD8Tb_01ho","signature":"QbDfknma9Rqmx-WirKV4VRaJ7N5LNxBQJdS73LCegaFuHMb-Bt9A6tzOn-q2BSWA_YFKIp7fBRo0WLwyxukZ5A","stamp":"zn61kw4VWKxVXZjq_CzNzTVbo4C1TCoo8chQCZ6_9YRgFE5tZXy2j_ngD0joV9xy_t6gltTybq6pOaXZQD4rBA"},{"choice":1,"paper":"lTw0RG_kc0nOQxrjmjOMvAPqFXF3s8yZBUV_9ZXOOzKbmqdXxCuxrHjhtyoKmfm_XWY3tGL1kMWjvlSQIJnOy--mewuQh2mpdEAEqm7o1hL9gSEwkO5uHf7rMuqg7T4Zkp6GmqrZG0qL3guI-acqrSVPo2-E3V9XDILmRGXDfHsTtDHzz3ml4jCk19MCYuq8gdbTsHE8fIh7zpMRqcyx8W7Vv5JvbfGRSMzukYKS9dzHpmPbhPxHppB-XZ6TwoUCaF_J8ouwYyylxJ3p6nc4nVxZtqHxipnsGRVAxGXJeWlJPrvqo9ZtDYRneprY0rxblw023FomuqdIBvRPuoDO6g","pk":"BIHvcDrBv11rWi8iTFSuHrN-RIDYhOmxhIexYCPh10n_PFqDIkK4_p-vkgmMSc58slgno7-oPckNrxVFuQa-0KQ","prefix":"v9pqvMqzyvHdoG29YolFO31Ff9j5Q-3mOFV_0_Lti0c","signature":"QMBeCN8LNXEgaEuQ0yshiM1hcFbrBilYRw3S8CgLTz0Fi4m3PyD0CpF6tlw9oSvznrmHATibK3Xlol7BEvc5CA","stamp":"IsO_ZOjiOMnqVytGQqt_rmTbWFeS9l9PYPnhlWksFKCrRevItyS95rmaf6iPluahiOIiqgyYC0KAYRiHUu83CA"},{"choice":1,"paper":"A2Fd4EbZ5zuDyWx1MfJv6_qwkGSkvqGURPLC6UwuRmeCpva5a4InWLcmeyw-v56Ym2NjDM617sZCP9zGhLOMmeLM7qCKUrDdpIdY8wCawYgjZJ613ZGBWFxDDq6clGN0N5D-XvhxLHPW6ITFSK38A_3-38L9hZbkelXcs4H5mAasq_exP-iZ5_P6t4g8jruH9ZI4smoB34M-f0SjpqEMtJEENvFe5ZTG7CR4v1XrcilhrW2Oe8qoEFPNvPFcyBhFqUkJvwZjt6Wha0IBo7IuHtsCOF2FQnfyqEasNd-XHvt0V7qiM2BuQefDdHhR2Fc1H8uuR39SXXSC_7tURcDwsg","pk":"BP6MUfCOnTsiFBPrXFFM_SqFkByrb2VY29RgJadEPjDrPyIJJUo4GzzCoySHrpRLbedpj-yLlaeqwRSh30IhtfQ","prefix":"td4N1LZ_dmOHNSruIsw7p_kIEOjMGYhcoWbV8QPioKI","signature":"aPBNeBogATYpl68bYbR27zPdq7ZkZloy6JVCyUfQwKct9QR67ywkpZ-8QAjQqGB8eYnuizKcKU7n8nqp0uhVgg","stamp":"Y2Dyprs0ZuU6p-bu1Rm9o_uZNkI-ZCqkCeeAHIAzmNFcaUTCW-J4A8GK9jnH1fyuQej-fSl3hF6XObvpDB7bBw"},{"choice":0,"paper":"mmYmvWaR4ELBpGUJXlb8FT1kyDQEMq5UsoGBona4S0fuCqV9UO-a7jOf_LHObBWlp4QbJ8L65i0mKZeS7hRmGv3rT9o4aa0CgxbPvg7jeUfVzC7BTqjeqik3H5eNYA6H_jk5bwmJZ8zADwCNhC3p6IyvIz-56HLdbeR8FfU8QVp-5WurhMI66qTZmNBX3FI89VntHEnfjgGKQKU7SOzqyXzwCo7m3QeIc1vbWLcX3JBLayv98tadCTzUSuxoVR4mnPhZ2aNstCgfbK4eAeMI-eEcroeesD4GByKU9I-Po4_glD244h5p6oE2PFQsmazJZZBL6TxbTAAWo1g_RI2F1w","pk":"BOl5ft8awfOqmiQpHZKk874f7auB2r2IXvhnv8OdUAUK-2Jc48bjlRoCck7xn1z8F0fNUmIKYtCHhtwrqKqsTQk","prefix":"qJzec5hcL-j5wZ70fscVUzzSGz5zLO3y_cN7JxovSkc","signature":"iacgYyCE2IVJWwNB8EA9wYQbtOvKJFuxwEkB0JREJ7i6QgFzAGVAa2Jx8pgoYEZKYV3ueMIvlrolhMpdIVxOmw","stamp":"22iFP1rnStYhA6fuR5DIJSS5dQ4MbsjWZeqB8RWIMaRr_AL-JVyDcg5t_JRlMv_RI2YXYZ5VWEUp3RFs43lMCQ"},{"choice":null,"paper":"Gys1Wjy161laV2wXgvUrSeabUdxK9tbpr5AmcyEa04z472ddvyi18kMi80WlbH-gpDITtpZLeAl4RxOBmPTX_ZqAEXE3CfDhxjQ5rkKXnaZr3zhsL16dHThACCdjCZo4zgXuE1TJ3dlr5KW_1xI34efeY_d9A52RaL-IQJ5_SsIDyHCSY1LSIrvHzUjZ3iCybujvBN8uxMxNwCcA71Z9JKtDuwFp_3sy8w_jjZXV-Lm4e3_GgOQzOrJ7w-oYJ5FoIGidU_uPHV1FswXDLNY8uVjVn8j0JpFsRS1P8n-KoLirxaTMQGpBoDFnXP5HpjEDOc9CmVEG65shmB9hQFANiQ","pk":"BD9Ma2LFRGWOm42-9DYSQ3-exRuIXHHQ10vjKQyLhwmufA_syAVdJftqLBn45iBWZ1dVFJD84V7xuWdf1w_UW40","prefix":"r4xlN4h4STt7DRS5Dv4_pmu37uc8iPoIjYfWyD-l5v4","signature":"JD0FJ1L7PGp0lgvEQMGZ9TVk05il53vHSLvBOM3-GsHlWjg6YK54zoxte9sqFz4Xb8aYwOjgo0_skRsb42-t3Q","stamp":"YXAGPzrkRAnTfKtJWi2zlcg-8UPzWrEPa5sFNFLlrRraarDJh-VdnAtHHGxpWvdNSR9m1yOvFC02VO7tHCyLCA"}],"blank":1,"electors":6,"format":"plenum-ballots-1","key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAr5wOKgJl4U1Lc4lc-vfsyPvaH1AE01ZMVZAE9cBmexe4lpKTK-ya49DLqqzjWD8vVc3ZJioIAoXWfOIp0w2HASmmSZdEBhanckit5-N2RlK3KB1Zw2s4cZ4UcGKyHvfq5xLvBf8wX_XZkiafuBLxfAeiq17PrOdDl6rWD8hNkZCO4leZbWEkO-VSSJujdyN4eVtQjlJhXwPmEvW06YwRpS07XJw90IFYxLrFOpvIzKHqXr5T9rDwv6za8B1u77zqtNLzEIpIPgXflCVNDoBDA1GdqcSJZnxbWdSjIhyWMGkLm9sR7mx5-ovIkrUSvkoIV8_c8x-SX2Etnc-3b_zBxwIDAQAB","meeting":13,"papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"poll":4,"question":"Discharge the board?","stampKey":"MCowBQYDK2VwAyEANdfvqZFxI0fDD1t8ZBNxFQz_WwIfMo1xOrTJHc3jQOc","tally":[3,2,0]},"by":{"id":106,"name":"Member 106"},"closes":"2026-12-26T22:00:03+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"secret","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":1,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-26T21:55:05+01:00","ending":"voted","id":4,"item":null,"opened":"2026-12-26T21:55:03+01:00","present":6,"question":"Discharge the board?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":6,"votes":null}],"previous":null,"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"24a2588fde0eae8fcc26313f8a9c9eb09bf9e8075340d1eeb63c3ab5121658f8","isChanged":false,"line":70028},{"hash":"7a56089086cafe53d11b9219ea0afafaeb2c76686a98bb30afd4d63f36f04a2f","isChanged":false,"line":70029},{"hash":"d4db53d1792aa796a8a089a87b164fbd1f011134ddf444df94c3703b74fdf840","isChanged":false,"line":70051},{"hash":"caee20c47ba3253c4648e278d03b5d57c2cadd26640e7f3a749c01d6ae60ca8b","isChanged":false,"line":70068}],"version":1}'),
	(14, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 112, '2026-12-26 20:55:05.976511+00', '2026-12-26 20:55:06.00952+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', NULL);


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
	(11, 101, '2026-12-26 20:55:02.000549+00', NULL, '2026-12-26 20:55:02.071303+00'),
	(11, 102, '2026-12-26 20:55:02.062573+00', NULL, '2026-12-26 20:55:02.071303+00'),
	(12, 103, '2026-12-26 20:55:02.199365+00', NULL, '2026-12-26 20:55:02.225268+00'),
	(12, 104, '2026-12-26 20:55:02.221199+00', NULL, '2026-12-26 20:55:02.225268+00'),
	(12, 105, '2026-12-26 20:55:02.243301+00', '2026-12-26 20:55:02.247245+00', '2026-12-26 20:55:02.243301+00'),
	(13, 106, '2026-12-26 20:55:02.527315+00', NULL, '2026-12-26 20:55:02.642684+00'),
	(13, 107, '2026-12-26 20:55:02.541983+00', NULL, '2026-12-26 20:55:02.642684+00'),
	(13, 108, '2026-12-26 20:55:02.562291+00', NULL, '2026-12-26 20:55:02.642684+00'),
	(13, 109, '2026-12-26 20:55:02.583624+00', NULL, '2026-12-26 20:55:02.642684+00'),
	(13, 110, '2026-12-26 20:55:02.60529+00', NULL, '2026-12-26 20:55:02.642684+00'),
	(14, 112, '2026-12-26 20:55:05.893239+00', NULL, '2026-12-26 20:55:06.007132+00'),
	(14, 113, '2026-12-26 20:55:05.908545+00', NULL, '2026-12-26 20:55:06.007132+00'),
	(14, 114, '2026-12-26 20:55:05.929004+00', NULL, '2026-12-26 20:55:06.007132+00'),
	(14, 115, '2026-12-26 20:55:05.951298+00', NULL, '2026-12-26 20:55:06.007132+00'),
	(14, 116, '2026-12-26 20:55:05.973312+00', NULL, '2026-12-26 20:55:06.007132+00');


--
-- Data for Name: ballot; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot VALUES
	(4, '\x184802d1bd7b1dc0f000b831a44903d90ae6fb833f2533cca548231fa3d5e340', '\x7b22706b223a22424874305f66314d746c4b6f73594b476f7857587a51644f495154646244625732687a52696c587574526d6733516362614e5851756a506276464c344f6b35544b6870684a37476e33465775375365747558634e696c77222c22707265666978223a222d4550314d42524c71503973436d4d735a6379666c53533762312d5874786b4457563648714b617a394c73222c227061706572223a2261546548415f5a76325257547a5944314c36614a74614d5f35437448394577726944416f453578566f696c5a445953636d424d7957466a346a687a6565505a523039665539554b513366666b38516a6354714b31417963733050444b3673644d717144496b64654b657661416d4268436f4c396c4273504539617173672d46657877577854657a7930425233616d564e6d644c4a5573584c35676871592d613950353834734f4a4e3857377854513073744f4c48385a7175434f58544b6c39366361474d5f306a4a3070714c354d646d596936426b6d37414c32496d326d696559734d7971665443544a51442d6c4779706d716b7868423535357a47386f7854507469704e7533464246454c3269316e754e7747486f4d495562416e52756c5a6673535334484d497a61564e5a304962364d6e3965455a6470726e5f4b6665564d4e6952355244796a326b5f3871487a354e4a554a67222c2263686f696365223a302c227369676e6174757265223a227742393332786e344a3867366d667a7a39747275616d416343515a63456c38595a48675164677a684a4d76466c6d657649584352364b78685457666d4d3375715159396f5942475634564c7242782d51523462357a51227d', '\xd76537c036cc1bf2fd6a93c73dc9fd49ebba00967d68c438437fbb4ca8e85f78b084a31435924112cc3a22a69dfe4633018a5be97c13b0b08e75b3b27c269e00'),
	(4, '\x259f004cfef87a15be81bd28a875b99a842b0868846369410f8a6f4b164c0c32', '\x7b22706b223a2242476676554f7645584e5a4837675a38374c77674f78304a587465546b5231696f4d63597236764d44526f4a34576e6c576a39746a41776e456852746d2d6b66545176456844494d62594b33636e6254524a6553487977222c22707265666978223a22485752307a6f31374837342d364f5671686e59347369466264726a706e73397a4a6c443854625f3031686f222c227061706572223a224c5f4b386a2d5569595a757646794a6e7574537768616f4756394a7a484f6371797967454f5f593677446447546f6c6152736637636678515550346e3875564b71674d6c474136474966564a4937526a644f5a5036624a6e4938596f52396c354344766844786c695f4354756b5f58723152637657516b5568477856716332714e7332645f5a6f766a7a63474a776f4347456f5563435a462d5a64354a506d7262646f61333667356e69364950776f47765244317934576b434f4d456b61494357364b736a46514a466363346168667a326f324971626c435a2d61454a425f6b5652795756454843504b55596a6877436e43785947776b744358654f345452554b2d31783742647357726c5175534b7a76726c37464d4c38634b4873637431626a2d32483643396d715a69464163334e7256724f7257556b5a316d49647a48506247593459455850686e704b4762622d4748746e7941222c2263686f696365223a302c227369676e6174757265223a22516244666b6e6d613952716d782d5769724b56345652614a374e354c4e7842514a645337334c436567614675484d622d4274394136747a4f6e2d7132425357415f59464b4970376642526f30574c777978756b5a3541227d', '\xce7eb5930e1558ac555d98eafc2ccdcd355ba380b54c2a28f1c850099ebff58460144e6d657cb68ff9e00f48e857dc72fedea096d4f26eaea939a5d9403e2b04'),
	(4, '\x58e5f4cfa79e6ad724c4e2db09c78605a849b032286878fde99ede4c2334a730', '\x7b22706b223a22424948766344724276313172576938695446537548724e2d52494459684f6d78684965785943506831306e5f50467144496b4b345f702d766b676d4d53633538736c676e6f372d6f50636b4e727856467551612d304b51222c22707265666978223a2276397071764d717a797648646f473239596f6c464f33314666396a35512d336d4f46565f305f4c74693063222c227061706572223a226c54773052475f6b63306e4f5178726a6d6a4f4d76415071465846337338795a4255565f395a584f4f7a4b626d7164587843757872486a6874796f4b6d666d5f5857593374474c316b4d576a766c5351494a6e4f792d2d6d6577755168326d7064454145716d376f31684c39675345776b4f3575486637724d7571673754345a6b7036476d71725a4730714c336775492d616371725356506f322d453356395844494c6d52475844664873547444487a7a336d6c346a436b31394d43597571386764625473484538664968377a704d52716379783857375676354a7662664752534d7a756b594b5339647a48706d5062685078487070422d585a3654776f554361465f4a386f75775979796c784a3370366e63346e56785a7471487869706e73475256417847584a65576c4a507276716f395a744459526e65707259307278626c77303233466f6d7571644942765250756f444f3667222c2263686f696365223a312c227369676e6174757265223a22514d4265434e384c4e5845676145755130797368694d31686346627242696c59527733533843674c547a304669346d335079443043704636746c77396f53767a6e726d48415469624b33586c6f6c3742457663354341227d', '\x22c3bf64e8e238c9ea572b4642ab7fae64db585792f65f4f60f9e195692c14a0ab45ebc8b724bde6b99a7fa88f96e6a188e222aa0c980b428061188752ef3708'),
	(4, '\x9e9d951ee53e7e4da376310f678cf511504d807f895f87cb91a8ce4a7b7190ba', '\x7b22706b223a224250364d5566434f6e547369464250725846464d5f5371466b42797262325659323952674a616445506a44725079494a4a556f34477a7a436f7953487270524c626564706a2d794c6c6165717752536833304968746651222c22707265666978223a227464344e314c5a5f646d4f484e53727549737737705f6b49454f6a4d475968636f576256385150696f4b49222c227061706572223a22413246643445625a357a7544795778314d664a76365f71776b47536b7671475552504c4336557775526d6543707661356134496e574c636d6579772d763536596d324e6a444d363137735a4350397a47684c4f4d6d654c4d3771434b5572446470496459387743617759676a5a4a3631335a474257467844447136636c474e304e35442d587668784c48505736495446534b3338415f332d33384c39685a626b656c5863733448356d416173715f6578502d695a355f5036743467386a727548395a4934736d6f4233344d2d6630536a7071454d744a45454e764665355a5447374352347631587263696c687257324f6538716f4546504e765046637942684671556b4a76775a6a74365768613049426f374975487473434f463246516e6679714561734e642d5848767430563771694d3242755165664464486852324663314838757552333953585853435f377455526344777367222c2263686f696365223a312c227369676e6174757265223a226150424e65426f67415459706c36386259625232377a506471375a6b5a6c6f79364a564379556651774b6374395152363779776b705a2d3851416a517147423865596e75697a4b634b55376e386e7170307568566767227d', '\x6360f2a6bb3466e53aa7e6eed519bda3fb9936423e642aa409e7801c803398d15c6944c25be27803c18af639c7d5fcae41e8fe7d2977845e9739bbe90c1edb07'),
	(4, '\xc938d2070f92ffde45f02314b4520e94158d0c6db4b81ca6c38f28124bace861', '\x7b22706b223a22424f6c356674386177664f716d695170485a4b6b3837346637617542327232495876686e76384f645541554b2d324a633438626a6c526f43636b37786e317a384630664e556d494b5974434868747772714b717354516b222c22707265666978223a22714a7a65633568634c2d6a35775a373066736356557a7a53477a357a4c4f33795f634e374a786f76536b63222c227061706572223a226d6d596d7657615234454c427047554a586c62384654316b794451454d713555736f47426f6e61345330667543715639554f2d61376a4f665f4c484f6242576c703451624a384c363569306d4b5a65533768526d4776337254396f3461613043677862507667376a655566567a43374254716a6571696b334835654e594136485f6a6b3562776d4a5a387a414477434e6843337036497976497a2d3536484c6462655238466655385156702d35577572684d49363671545a6d4e42583346493839566e7448456e666a67474b514b5537534f7a7179587a77436f376d3351654963317662574c6358334a424c617976393874616443547a555375786f5652346d6e50685a32614e7374436766624b346541654d492d654563726f65657344344742794b5539492d506f345f676c44323434683570366f4532504651736d617a4a5a5a424c36547862544141576f31675f524932463177222c2263686f696365223a302c227369676e6174757265223a2269616367597943453249564a57774e423845413977595162744f764b4a46757877456b42304a52454a3769365167467a4147564161324a783870676f59455a4b59563375654d49766c726f6c684d70644956784f6d77227d', '\xdb68853f5ae74ad62103a7ee4790c82524b9750e0c6ec8d665ea81f1158831a46bfc02fe255c83720e6dfc946532ffd1236617619e55584529dd116ce3794c09'),
	(4, '\xe015bcec16e4b3983963f64671fe6bc0d7cb76eb0ca1f93cb686a1cd1c3403ec', '\x7b22706b223a224244394d61324c465247574f6d34322d3944595351332d6578527549584848513130766a4b51794c68776d7566415f73794156644a6674714c426e34356942575a316456464a4438345637787557646631775f55573430222c22707265666978223a227234786c4e34683453547437445253354476345f706d75333775633869506f496a59665779442d6c357634222c227061706572223a2247797331576a793136316c615632775867765572536561625564784b397462707235416d6379456130347a343732646476796931386b4d693830576c62482d677044495474705a4c65416c3452784f426d5054585f5a71414558453343664468786a5135726b4b586e615a72337a68734c313664485468414343646a435a6f347a6758754531544a33646c72354b575f3178493334656665595f643941353252614c2d49514a355f537349447948435359314c53497276487a556a5a3369437962756a76424e3875784d784e7743634137315a394a4b7444757746705f33737938775f6a6a5a58562d4c6d3465335f47674f517a4f724a37772d6f594a35466f49476964555f755048563146737758444c4e593875566a566e386a304a70467352533150386e2d4b6f4c69727861544d514770426f44466e58503548706a45444f6339436d564547363573686d4239685146414e6951222c2263686f696365223a6e756c6c2c227369676e6174757265223a224a4430464a314c37504770306c677645514d475a3954566b3035696c35337648534c76424f4d332d4773486c576a6736594b35347a6f787465397371467a345862386159774f6a676f305f736b52736234322d743351227d', '\x6170063f3ae44409d37cab495a2db395c83ef143f35ab10f6b9b053452e5ad1ada6ab0c987e55d9c0b471c6c695af74d491f66d723af142d3654eeed1c2c8b08');


--
-- Data for Name: ballot_key; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot_key VALUES
	(4, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100af9c0e2a0265e14d4b73895cfaf7ecc8fbda1f5004d3564c559004f5c0667b17b89692932bec9ae3d0cbaaace3583f2f55cdd9262a080285d67ce229d30d870129a64997440616a77248ade7e3764652b7281d59c36b38719e147062b21ef7eae712ef05ff305ff5d992269fb812f17c07a2ab5ecface74397aad60fc84d91908ee257996d61243be552489ba3772378795b508e52615f03e612f5b4e98c11a52d3b5c9c3dd08158c4bac53a9bc8cca1ea5ebe53f6b0f0bfacdaf01d6eefbceab4d2f3108a483e05df94254d0e804303519da9c489667c5b59d4a3221c9630690b9bdb11ee6c79fa8bc892b512be4a0857cfdcf31f925f612d9dcfb76ffcc1c70203010001', NULL, '\x302a300506032b657003210035d7efa991712347c30f5b7c641371150cff5b021f328d713ab4c91dcde340e7', NULL),
	(5, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100b6c22db0701f59907a30a1a5ce61a98134b325762170b29daa6e89411a99626073f2229700dc24b9428284c0f07dd923c19e6c8bef8f9c4b3bfe8ea7fa032736bd92bb97ba7281154f5ce42522449db7b4f31d9fd4568e055d96943d8103a1735141be29fcc510ca1f613750427c5630367d2a8b2b47ab0ebb2e0ca0cad6b6a372f07d301308c7810ff1bbbecf9912022dfee8b92de323fcecf757c3ce404ed6402052aa67c3fef1f137cdf647346307e17ed8e5f6c162586d69f70293a2a1af8b41c658d3489fc11deb684d77adbf866c25917f1491af48b31e33f01c351ec3a75cf1dd192753ebee11a86314844e77574131f63ba52e520586734426798a390203010001', '\x308204bd020100300d06092a864886f70d0101010500048204a7308204a30201000282010100b6c22db0701f59907a30a1a5ce61a98134b325762170b29daa6e89411a99626073f2229700dc24b9428284c0f07dd923c19e6c8bef8f9c4b3bfe8ea7fa032736bd92bb97ba7281154f5ce42522449db7b4f31d9fd4568e055d96943d8103a1735141be29fcc510ca1f613750427c5630367d2a8b2b47ab0ebb2e0ca0cad6b6a372f07d301308c7810ff1bbbecf9912022dfee8b92de323fcecf757c3ce404ed6402052aa67c3fef1f137cdf647346307e17ed8e5f6c162586d69f70293a2a1af8b41c658d3489fc11deb684d77adbf866c25917f1491af48b31e33f01c351ec3a75cf1dd192753ebee11a86314844e77574131f63ba52e520586734426798a390203010001028201000af03b50d49d23bcb07b89a9455d760a3c2fbebdbfc9a17f2b4cbb5d50acbe851c5b71338d831f95910403d31271cdd5c4886961c4c0592fed92d251fe7642da15659b61bcf08e864a7e3a4f78aa17b07f9d8f77d9fb263beefa8cbbd3a5767bd2f0b6e38773fa09c6f00821ff20b6fde2bd02175b4b4a5332e3d230ab8347620e04b406b1d7033ba3471d54ac43b6b1a07dd422716ab0100e27a6bf9aa9f6bea2c6c8d8818a853f1055a1a65fe683aecf509a13a68c8892ca061246c4f791973dbbd8ffec9a5bfd2157ad031497f1238013a5dc8469bc071994b6bb395ad3237c0b72f153185fb1e0a754287a7e15309f8ade3cc6ffb4ff82e69e7eaff0a00102818100edaa79224db7407a2631b7669fbe18567c301e05a5b79ee60f3ae126bf362b15c08b721354b5db2ee83c6a6f81ceab961970e547d0f87e2f1d07cdfb07086c235ac32e130036d94f8b290e8754d6cf9397c9279c7c0b36516e6644253f6825fc49b6daf19f0ce040849bb53745eae75c666277059f3a5c2e1772f3df3fa3780102818100c4db5ee89c83be64e4acf3e10a55efb21410fe919fa81c7457e5d8eaf528654dbab764ed759a577a7d02703851e2ebcc4db077a1a18bfdd26871483424414852d558ca9b481a519ef170207cd650c55e032db88cfbc6b2581d25d25cb91909ba33fb5366f47618ce13c9a19a634ce69e5e51b5409c1fe5bcf2fec0157aa3d23902818100c13009373124fc6c4e0fab9ce7cc85cc0736b5b0b17c08d5c91b7b591ba4d470e20a77b7eeebc436e4dff7449ca77a22909b8c444c413190ea7025a71f98610e7c009bbb26396f7b910ad69c7b0201c95f604baa8fca2d6513f05d0449fe46a244e9361fa1c1bda7b4233db2a84ac1b6022397cc221a3643e11bb7d088d240010281802e2f89c4e973bf67cc7f0778f503d488e34c596db117b0155bca016a9eba2b8a61144609b05dd5c8572c0b482b6e22047cf5ba1ba1db4661e73f2cc18f000207ed2637e2d6b7d60e8476da286fdfe36e7b306eec24e62951a3050ca5d4879b50a48182bfd4fb2036b94dc52c83bfb71bd0e53ab13deffde6a6dc3e14cc014381028180496af920db1599f60a615204332cb7ec471e2f6677963ce9136d9f3b839bf4f63ce759703af08df49540d6d00ce3131d413184be155c0bf132eb98e9ec17f5e529b0fb61e92267ad78160717b31fc3605df1472c541441796f2d261a2ad8e2df93aad211407c6d76aa81a4f21d19b0f0a412ace5b150ccfe044fb8d7ccb6d5c4', '\x302a300506032b6570032100ff4b3f008b207325c14a85b46b32047d32d23f4d213932bdf74221132b18bc33', '\x302e020100300506032b65700422042090400ae9d30b2aa177b90ff5ce03b8ed2f3403c3a44d40104e7b42118714a576');


--
-- Data for Name: ban; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ban VALUES
	(12, 105, 103, '2026-12-26 20:55:02.247245+00');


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
	('12503f83-5433-40ab-bdb4-a1e897bbfe27', '\x7dd330f9c7af4a0880b01bae208cb26eea819cd6a30b4d9ca9e969c329851016');


--
-- Data for Name: code_tries; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(11, 101, 'ask-1', '2026-12-26 20:55:02.071303+00'),
	(11, 101, 'ask-2', '2026-12-26 20:55:02.089626+00'),
	(11, 101, 'ask-3', '2026-12-26 20:55:02.118315+00'),
	(12, 103, 'ask-4', '2026-12-26 20:55:02.225268+00'),
	(12, 103, 'ask-5', '2026-12-26 20:55:02.247245+00'),
	(12, 103, 'ask-6', '2026-12-26 20:55:02.262746+00'),
	(12, 103, 'ask-7', '2026-12-26 20:55:02.278106+00'),
	(13, 106, 'ask-9', '2026-12-26 20:55:02.611575+00'),
	(13, 106, 'ask-10', '2026-12-26 20:55:02.627917+00'),
	(13, 106, 'ask-11', '2026-12-26 20:55:02.642684+00'),
	(13, 106, 'ask-12', '2026-12-26 20:55:02.668798+00'),
	(13, 106, 'ask-13', '2026-12-26 20:55:02.673744+00'),
	(13, 107, 'ask-14', '2026-12-26 20:55:02.689906+00'),
	(13, 106, 'ask-15', '2026-12-26 20:55:02.705894+00'),
	(13, 106, 'ask-16', '2026-12-26 20:55:02.720413+00'),
	(13, 106, 'ask-17', '2026-12-26 20:55:02.738059+00'),
	(13, 106, 'ask-18', '2026-12-26 20:55:02.751328+00'),
	(13, 107, 'ask-19', '2026-12-26 20:55:02.767242+00'),
	(13, 108, 'ask-20', '2026-12-26 20:55:02.781167+00'),
	(13, 109, 'ask-21', '2026-12-26 20:55:02.796506+00'),
	(13, 110, 'ask-22', '2026-12-26 20:55:02.811931+00'),
	(13, 106, 'ask-23', '2026-12-26 20:55:02.8285+00'),
	(13, 106, 'ask-24', '2026-12-26 20:55:03.154751+00'),
	(13, 106, 'ask-31', '2026-12-26 20:55:03.553399+00'),
	(13, 106, 'ask-32', '2026-12-26 20:55:05.713511+00'),
	(14, 112, 'ask-33', '2026-12-26 20:55:05.976511+00'),
	(14, 112, 'ask-34', '2026-12-26 20:55:05.992453+00'),
	(14, 112, 'ask-35', '2026-12-26 20:55:06.007132+00'),
	(14, 112, 'ask-36', '2026-12-26 20:55:06.023781+00'),
	(14, 112, 'ask-37', '2026-12-26 20:55:06.286066+00'),
	(14, 112, 'ask-44', '2026-12-26 20:55:06.707712+00');


--
-- Data for Name: details; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: document; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.document OVERRIDING SYSTEM VALUE VALUES
	(1, 'plan', 13, '2026-12-26 20:55:08.748177+00', NULL);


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
	(13, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-26 20:55:02.627917+00', '[]', NULL, NULL, NULL),
	(14, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-26 20:55:05.992453+00', '[]', NULL, NULL, NULL);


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
	(13, 70055, 'papersKey', '{"number":2,"key":"e779-aee2-b655-263b-67dc-3562-d4c0-474f"}'),
	(13, 70056, 'stampsKey', '{"number":2,"key":"2dfb-99de-689b-7280-cf18-bc5c-b201-4cdf"}'),
	(13, 70057, 'votesHeld', '{"people":[{"name":"Member 107","votes":1}]}'),
	(13, 70058, 'digest', '{"digest":"d4db-53d1-792a-a796-a8a0-89a8-7b16-4fbd"}'),
	(13, 70059, 'urnOpened', '{"number":2,"papers":6}'),
	(13, 70060, 'pollEnded', '{}'),
	(13, 70061, 'tally', '{"answer":"Yes","votes":3}'),
	(13, 70062, 'tally', '{"answer":"No","votes":2}'),
	(13, 70063, 'tally', '{"answer":"Abstain","votes":0}'),
	(13, 70064, 'blanks', '{"number":2,"papers":1}'),
	(13, 70065, 'turnout', '{"number":2,"silent":0,"electors":6}'),
	(13, 70066, 'carried', '{"yes":3,"of":5,"percent":60,"needed":3,"base":"decided","abstain":0}'),
	(13, 70067, 'listRoot', '{"number":2,"root":"aed5-5f07-6847-6b09-4306-c284-9a32-b0e1-e5be-4398-209c-a713-9a5e-c01d-4529-5d0c","ballots":6,"papers":6}'),
	(13, 70068, 'voteFingerprint', '{"digest":"efe2-49ab-92b5-abbc-c40b-ea5c-4941-eb37"}'),
	(13, 70069, 'minutesFingerprint', '{"digest":"31c0-707c-68d5-7d54-65c8-5d65-478f-cb8c"}'),
	(13, 70070, 'finished', '{}'),
	(13, 70071, 'digest', '{"digest":"caee-20c4-7ba3-253c-4648-e278-d03b-5d57"}'),
	(13, 70072, 'digest', '{"digest":"3da2-fc05-3ab3-5f8b-886b-c599-d448-167d"}'),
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
	(14, 70088, 'papersKey', '{"number":1,"key":"3c28-44f5-bbf7-475a-1e9e-5cfd-a2f8-c994"}'),
	(14, 70089, 'stampsKey', '{"number":1,"key":"198f-9785-8bd8-dc5a-c22e-60b0-491b-aa30"}'),
	(14, 70090, 'votesHeld', '{"people":[{"name":"Member 113","votes":1}]}'),
	(14, 70091, 'urnOpened', '{"number":1,"papers":6}');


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
	(1, 13, 111, 107, 'chair', 'By letter', 106, '2026-12-26 20:55:02.668798+00', NULL, NULL, false),
	(2, 14, 117, 113, 'chair', 'By letter', 112, '2026-12-26 20:55:06.023781+00', NULL, NULL, false);


--
-- Data for Name: member; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: migration; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.migration VALUES
	(1, '2026-12-26 20:55:01.730084+00'),
	(2, '2026-12-26 20:55:01.730084+00'),
	(3, '2026-12-26 20:55:01.730084+00'),
	(4, '2026-12-26 20:55:01.730084+00'),
	(5, '2026-12-26 20:55:01.730084+00'),
	(6, '2026-12-26 20:55:01.730084+00'),
	(7, '2026-12-26 20:55:01.730084+00'),
	(8, '2026-12-26 20:55:01.730084+00'),
	(9, '2026-12-26 20:55:01.730084+00'),
	(10, '2026-12-26 20:55:01.730084+00'),
	(11, '2026-12-26 20:55:01.730084+00'),
	(12, '2026-12-26 20:55:01.730084+00'),
	(13, '2026-12-26 20:55:01.730084+00'),
	(14, '2026-12-26 20:55:01.730084+00'),
	(15, '2026-12-26 20:55:01.730084+00'),
	(16, '2026-12-26 20:55:01.730084+00'),
	(17, '2026-12-26 20:55:01.730084+00'),
	(18, '2026-12-26 20:55:01.730084+00'),
	(19, '2026-12-26 20:55:01.730084+00'),
	(20, '2026-12-26 20:55:01.730084+00'),
	(21, '2026-12-26 20:55:01.730084+00'),
	(22, '2026-12-26 20:55:01.730084+00'),
	(23, '2026-12-26 20:55:01.730084+00'),
	(24, '2026-12-26 20:55:01.730084+00'),
	(25, '2026-12-26 20:55:01.730084+00'),
	(26, '2026-12-26 20:55:01.730084+00'),
	(27, '2026-12-26 20:55:01.730084+00'),
	(28, '2026-12-26 20:55:01.730084+00'),
	(29, '2026-12-26 20:55:01.730084+00'),
	(30, '2026-12-26 20:55:01.730084+00'),
	(31, '2026-12-26 20:55:01.730084+00'),
	(32, '2026-12-26 20:55:01.730084+00'),
	(33, '2026-12-26 20:55:01.730084+00'),
	(34, '2026-12-26 20:55:01.730084+00'),
	(35, '2026-12-26 20:55:01.730084+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(13, 1, 70070, '{"attendance":[{"id":106,"isEntitled":true,"name":"Member 106","stays":[{"came":"2026-12-26T21:55:02+01:00","via":null,"went":null}]},{"id":107,"isEntitled":true,"name":"Member 107","stays":[{"came":"2026-12-26T21:55:02+01:00","via":null,"went":null}]},{"id":108,"isEntitled":true,"name":"Member 108","stays":[{"came":"2026-12-26T21:55:02+01:00","via":null,"went":null}]},{"id":109,"isEntitled":true,"name":"Member 109","stays":[{"came":"2026-12-26T21:55:02+01:00","via":null,"went":null}]},{"id":110,"isEntitled":true,"name":"Member 110","stays":[{"came":"2026-12-26T21:55:02+01:00","via":null,"went":null}]}],"chairs":["Member 106"],"entitled":6,"finished":"2026-12-26T21:55:05+01:00","format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"other","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"planned","text":"Of last year","title":"Accounts"}],"key":"MCowBQYDK2VwAyEANws8qMNamvolGDa4Xyx2Zyjo8S3Xtvg-Aj4FH3Omf1o","mandates":[{"ended":null,"given":"2026-12-26T21:55:02+01:00","holder":"Member 107","note":"By letter","principal":"Member 111","source":"chair"}],"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-26T21:55:02+01:00","timezone":"Europe/Paris"},"officers":[{"name":"Member 107","role":"secretary"}],"offices":[{"from":"2026-12-26T21:55:02+01:00","name":"Member 107","role":"secretary","to":null}],"opened":"2026-12-26T21:55:02+01:00","opening":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":106,"name":"Member 106"},"closes":"2026-12-26T22:00:02+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":1,"of":5,"tally":[4,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-26T21:55:02+01:00","ending":"ended","id":3,"item":null,"opened":"2026-12-26T21:55:02+01:00","present":6,"question":"Accept the accounts?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[4,1,0],"voters":5,"votes":[{"answer":0,"by":null,"id":106,"name":"Member 106"},{"answer":0,"by":null,"id":107,"name":"Member 107"},{"answer":0,"by":null,"id":108,"name":"Member 108"},{"answer":0,"by":null,"id":109,"name":"Member 109"},{"answer":1,"by":null,"id":110,"name":"Member 110"}]},{"answers":["Yes","No","Abstain"],"ballots":{"answers":["Yes","No","Abstain"],"ballots":[{"choice":0,"paper":"aTeHA_Zv2RWTzYD1L6aJtaM_5CtH9EwriDAoE5xVoilZDYScmBMyWFj4jhzeePZR09fU9UKQ3ffk8QjcTqK1Aycs0PDK6sdMqqDIkdeKevaAmBhCoL9lBsPE9aqsg-FexwWxTezy0BR3amVNmdLJUsXL5ghqY-a9P584sOJN8W7xTQ0stOLH8ZquCOXTKl96caGM_0jJ0pqL5MdmYi6Bkm7AL2Im2mieYsMyqfTCTJQD-lGypmqkxhB555zG8oxTPtipNu3FBFEL2i1nuNwGHoMIUbAnRulZfsSS4HMIzaVNZ0Ib6Mn9eEZdprn_KfeVMNiR5RDyj2k_8qHz5NJUJg","pk":"BHt0_f1MtlKosYKGoxWXzQdOIQTdbDbW2hzRilXutRmg3QcbaNXQujPbvFL4Ok5TKhphJ7Gn3FWu7SetuXcNilw","prefix":"-EP1MBRLqP9sCmMsZcyflSS7b1-XtxkDWV6HqKaz9Ls","signature":"wB932xn4J8g6mfzz9truamAcCQZcEl8YZHgQdgzhJMvFlmevIXCR6KxhTWfmM3uqQY9oYBGV4VLrBx-QR4b5zQ","stamp":"12U3wDbMG_L9apPHPcn9Seu6AJZ9aMQ4Q3-7TKjoX3iwhKMUNZJBEsw6Iqad_kYzAYpb6XwTsLCOdbOyfCaeAA"},{"choice":0,"paper":"L_K8j-UiYZuvFyJnutSwhaoGV9JzHOcqyygEO_Y6wDdGTolaRsf7cfxQUP4n8uVKqgMlGA6GIfVJI7RjdOZP6bJnI8YoR9l5CDvhDxli_CTuk_Xr1RcvWQkUhGxVqc2qNs2d_ZovjzcGJwoCGEoUcCZF-Zd5JPmrbdoa36g5ni6IPwoGvRD1y4WkCOMEkaICW6KsjFQJFcc4ahfz2o2IqblCZ-aEJB_kVRyWVEHCPKUYjhwCnCxYGwktCXeO4TRUK-1x7BdsWrlQuSKzvrl7FML8cKHsct1bj-2H6C9mqZiFAc3NrVrOrWUkZ1mIdzHPbGY4YEXPhnpKGbb-GHtnyA","pk":"BGfvUOvEXNZH7gZ87LwgOx0JXteTkR1ioMcYr6vMDRoJ4WnlWj9tjAwnEhRtm-kfTQvEhDIMbYK3cnbTRJeSHyw","prefix":"HWR0zo17H74-6OVqhnY4siFbdrjpns9zJlD8Tb_01ho","signature":"QbDfknma9Rqmx-WirKV4VRaJ7N5LNxBQJdS73LCegaFuHMb-Bt9A6tzOn-q2BSWA_YFKIp7fBRo0WLwyxukZ5A","stamp":"zn61kw4VWKxVXZjq_CzNzTVbo4C1TCoo8chQCZ6_9YRgFE5tZXy2j_ngD0joV9xy_t6gltTybq6pOaXZQD4rBA"},{"choice":1,"paper":"lTw0RG_kc0nOQxrjmjOMvAPqFXF3s8yZBUV_9ZXOOzKbmqdXxCuxrHjhtyoKmfm_XWY3tGL1kMWjvlSQIJnOy--mewuQh2mpdEAEqm7o1hL9gSEwkO5uHf7rMuqg7T4Zkp6GmqrZG0qL3guI-acqrSVPo2-E3V9XDILmRGXDfHsTtDHzz3ml4jCk19MCYuq8gdbTsHE8fIh7zpMRqcyx8W7Vv5JvbfGRSMzukYKS9dzHpmPbhPxHppB-XZ6TwoUCaF_J8ouwYyylxJ3p6nc4nVxZtqHxipnsGRVAxGXJeWlJPrvqo9ZtDYRneprY0rxblw023FomuqdIBvRPuoDO6g","pk":"BIHvcDrBv11rWi8iTFSuHrN-RIDYhOmxhIexYCPh10n_PFqDIkK4_p-vkgmMSc58slgno7-oPckNrxVFuQa-0KQ","prefix":"v9pqvMqzyvHdoG29YolFO31Ff9j5Q-3mOFV_0_Lti0c","signature":"QMBeCN8LNXEgaEuQ0yshiM1hcFbrBilYRw3S8CgLTz0Fi4m3PyD0CpF6tlw9oSvznrmHATibK3Xlol7BEvc5CA","stamp":"IsO_ZOjiOMnqVytGQqt_rmTbWFeS9l9PYPnhlWksFKCrRevItyS95rmaf6iPluahiOIiqgyYC0KAYRiHUu83CA"},{"choice":1,"paper":"A2Fd4EbZ5zuDyWx1MfJv6_qwkGSkvqGURPLC6UwuRmeCpva5a4InWLcmeyw-v56Ym2NjDM617sZCP9zGhLOMmeLM7qCKUrDdpIdY8wCawYgjZJ613ZGBWFxDDq6clGN0N5D-XvhxLHPW6ITFSK38A_3-38L9hZbkelXcs4H5mAasq_exP-iZ5_P6t4g8jruH9ZI4smoB34M-f0SjpqEMtJEENvFe5ZTG7CR4v1XrcilhrW2Oe8qoEFPNvPFcyBhFqUkJvwZjt6Wha0IBo7IuHtsCOF2FQnfyqEasNd-XHvt0V7qiM2BuQefDdHhR2Fc1H8uuR39SXXSC_7tURcDwsg","pk":"BP6MUfCOnTsiFBPrXFFM_SqFkByrb2VY29RgJadEPjDrPyIJJUo4GzzCoySHrpRLbedpj-yLlaeqwRSh30IhtfQ","prefix":"td4N1LZ_dmOHNSruIsw7p_kIEOjMGYhcoWbV8QPioKI","signature":"aPBNeBogATYpl68bYbR27zPdq7ZkZloy6JVCyUfQwKct9QR67ywkpZ-8QAjQqGB8eYnuizKcKU7n8nqp0uhVgg","stamp":"Y2Dyprs0ZuU6p-bu1Rm9o_uZNkI-ZCqkCeeAHIAzmNFcaUTCW-J4A8GK9jnH1fyuQej-fSl3hF6XObvpDB7bBw"},{"choice":0,"paper":"mmYmvWaR4ELBpGUJXlb8FT1kyDQEMq5UsoGBona4S0fuCqV9UO-a7jOf_LHObBWlp4QbJ8L65i0mKZeS7hRmGv3rT9o4aa0CgxbPvg7jeUfVzC7BTqjeqik3H5eNYA6H_jk5bwmJZ8zADwCNhC3p6IyvIz-56HLdbeR8FfU8QVp-5WurhMI66qTZmNBX3FI89VntHEnfjgGKQKU7SOzqyXzwCo7m3QeIc1vbWLcX3JBLayv98tadCTzUSuxoVR4mnPhZ2aNstCgfbK4eAeMI-eEcroeesD4GByKU9I-Po4_glD244h5p6oE2PFQsmazJZZBL6TxbTAAWo1g_RI2F1w","pk":"BOl5ft8awfOqmiQpHZKk874f7auB2r2IXvhnv8OdUAUK-2Jc48bjlRoCck7xn1z8F0fNUmIKYtCHhtwrqKqsTQk","prefix":"qJzec5hcL-j5wZ70fscVUzzSGz5zLO3y_cN7JxovSkc","signature":"iacgYyCE2IVJWwNB8EA9wYQbtOvKJFuxwEkB0JREJ7i6QgFzAGVAa2Jx8pgoYEZKYV3ueMIvlrolhMpdIVxOmw","stamp":"22iFP1rnStYhA6fuR5DIJSS5dQ4MbsjWZeqB8RWIMaRr_AL-JVyDcg5t_JRlMv_RI2YXYZ5VWEUp3RFs43lMCQ"},{"choice":null,"paper":"Gys1Wjy161laV2wXgvUrSeabUdxK9tbpr5AmcyEa04z472ddvyi18kMi80WlbH-gpDITtpZLeAl4RxOBmPTX_ZqAEXE3CfDhxjQ5rkKXnaZr3zhsL16dHThACCdjCZo4zgXuE1TJ3dlr5KW_1xI34efeY_d9A52RaL-IQJ5_SsIDyHCSY1LSIrvHzUjZ3iCybujvBN8uxMxNwCcA71Z9JKtDuwFp_3sy8w_jjZXV-Lm4e3_GgOQzOrJ7w-oYJ5FoIGidU_uPHV1FswXDLNY8uVjVn8j0JpFsRS1P8n-KoLirxaTMQGpBoDFnXP5HpjEDOc9CmVEG65shmB9hQFANiQ","pk":"BD9Ma2LFRGWOm42-9DYSQ3-exRuIXHHQ10vjKQyLhwmufA_syAVdJftqLBn45iBWZ1dVFJD84V7xuWdf1w_UW40","prefix":"r4xlN4h4STt7DRS5Dv4_pmu37uc8iPoIjYfWyD-l5v4","signature":"JD0FJ1L7PGp0lgvEQMGZ9TVk05il53vHSLvBOM3-GsHlWjg6YK54zoxte9sqFz4Xb8aYwOjgo0_skRsb42-t3Q","stamp":"YXAGPzrkRAnTfKtJWi2zlcg-8UPzWrEPa5sFNFLlrRraarDJh-VdnAtHHGxpWvdNSR9m1yOvFC02VO7tHCyLCA"}],"blank":1,"electors":6,"format":"plenum-ballots-1","key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAr5wOKgJl4U1Lc4lc-vfsyPvaH1AE01ZMVZAE9cBmexe4lpKTK-ya49DLqqzjWD8vVc3ZJioIAoXWfOIp0w2HASmmSZdEBhanckit5-N2RlK3KB1Zw2s4cZ4UcGKyHvfq5xLvBf8wX_XZkiafuBLxfAeiq17PrOdDl6rWD8hNkZCO4leZbWEkO-VSSJujdyN4eVtQjlJhXwPmEvW06YwRpS07XJw90IFYxLrFOpvIzKHqXr5T9rDwv6za8B1u77zqtNLzEIpIPgXflCVNDoBDA1GdqcSJZnxbWdSjIhyWMGkLm9sR7mx5-ovIkrUSvkoIV8_c8x-SX2Etnc-3b_zBxwIDAQAB","meeting":13,"papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"poll":4,"question":"Discharge the board?","stampKey":"MCowBQYDK2VwAyEANdfvqZFxI0fDD1t8ZBNxFQz_WwIfMo1xOrTJHc3jQOc","tally":[3,2,0]},"by":{"id":106,"name":"Member 106"},"closes":"2026-12-26T22:00:03+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"secret","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":1,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-26T21:55:05+01:00","ending":"voted","id":4,"item":null,"opened":"2026-12-26T21:55:03+01:00","present":6,"question":"Discharge the board?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":6,"votes":null}],"previous":null,"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"24a2588fde0eae8fcc26313f8a9c9eb09bf9e8075340d1eeb63c3ab5121658f8","isChanged":false,"line":70028},{"hash":"7a56089086cafe53d11b9219ea0afafaeb2c76686a98bb30afd4d63f36f04a2f","isChanged":false,"line":70029},{"hash":"d4db53d1792aa796a8a089a87b164fbd1f011134ddf444df94c3703b74fdf840","isChanged":false,"line":70051},{"hash":"caee20c47ba3253c4648e278d03b5d57c2cadd26640e7f3a749c01d6ae60ca8b","isChanged":false,"line":70068},{"hash":"3da2fc053ab35f8b886bc599d448167d1ba73e6d2298ab9650764bea6d7f6b8b","isChanged":false,"line":70070}],"version":1}', 'MCowBQYDK2VwAyEANws8qMNamvolGDa4Xyx2Zyjo8S3Xtvg-Aj4FH3Omf1o', '-gfDnaCJCJNwP68i1qTZ22yCGXsebeZboUfLfyc1wnVXOBNrrP8htALLyC9PJSPFKK1afmg5yJP20clQ9f9xDQ', '2026-12-26 20:55:05.803148+00');


--
-- Data for Name: minutes_note; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes_note OVERRIDING SYSTEM VALUE VALUES
	(1, 13, 1, 'approval', 106, 'Member 106', '', 'MCowBQYDK2VwAyEANws8qMNamvolGDa4Xyx2Zyjo8S3Xtvg-Aj4FH3Omf1o', 'FuxSjHBj3Y4osr1AMtQB_C68InsJZCdOIBr1WrO7I4uPm4w8rWNrhZ5d_MjkJXO461fjTArWh3Bsj6DQF-sYDA', '2026-12-26T21:55:05+01:00');


--
-- Data for Name: node; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: office; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.office VALUES
	(13, 107, 'Member 107', 'secretary', 106, '2026-12-26 20:55:02.675075+00', NULL);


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
	(4, 106, 106, '\x164bd62cb8f9d65ad1465eae59be5ac99376e87e3d97d414e97c75343174078a033a4c12fba86e04e52710dd81e378c7f7937d61a715afff88d375c7be3f4cd9cb31063432d54e1106ec8108274dbcf5c0c9da4207a5b4df9c212f695c1c5fa1d9a7ba54dd5666f146ebc3097ad63efa30d36beaa33072b5001cbf19448750995c46d25fc162095c584821eba86a6c077a03d2022b4374f1d316f1ce7cbfad49c812878d213e500e1405861c8171cda014e11af2bba5ddfb6ab83f86608442bd2f5b2a54e6f3f76f75a9552bdc9028014b1d488bdeeeb20a1cf4e5d43d2c08fb85e28d804bb30349c98f219afa0a8b381414a203ec57df992efbe1320d1fe242', '\x38ba389692150348972445103146fe08f74e79b863739fad7bf43667844608c4c73068839aa73e38f2afe6b289debbb7401481d1648db99e46ecafc5973f71375557a39220f7fd422f7f54e073a896b7b59b8cca0840e65d4be35aac08cb1aeb7da87ca5864fd851a7fd12a6c89c7dbd3d2031c9091a6d9695ce31242642bf3ce4923ee5bd2c02d4255e29d54303473325474da2cf28782e37b2b2d0bf1ae6f77e94f040dcb3920b112486478e8b788aab03aaa8fa256600268c13111130958b18e879f59f6554c3b32cc4c6a43ec70fd3193bcd2a552e7c3c12329170d6a1b68e35328c1945242954c8f2060eb11df332366af00ff218becdc921c6d7ec2f53', NULL),
	(4, 107, 107, '\x6fee232ab10607719d81dff32fa78cb402a8da641b419e1d55417eb1ba0dcf7b64001f07e68ce5a48211fa2a3191867a4392dbf80ac4255c92029d4736ef86e486be1a0f5c06621518a1cc7626dcbbf300d3c2a6d2155618600e86c6e539ef643bd3f91af56a73d770458d31cfd64b7ff4b97ba1377de1f180546854f23720b344a8262ba71e8ebae5cae7997cc2c1ff566986433b6a17b135ef5432c28a4debc0ec49162cbd5c57423f7836e75e2349924f6ca4170b8b4adb36e1207c55d817633e2b4c2d74d78c173f59d18904aaaa2121cc0f9a1bece69091aac53b7bb552631ca690063630d629a7bebfcec91d72a8cd76b0381d4176df27d4423ea4d62c', '\x2a4b19b6152816fafaf89d09bf346bc2b113e966faa1373b0f3b824292c6842903147e3cc5939a1973774bd99c385c045533e7a1a7321019bdd70271c7f4ea11d94aa6deea6e543a30a46110e3727938861b9f068065cb76b1d6ba2c89d2e975543fb5b112015c8c54e30d5ee5328a608534cea99031d6e581ebae313161aa0c6369552bf0a36ee38009789c1acc27b5a861e7039417cd57f0ccd8bb049b8f71927be07b6d428504afaead3d7af6fa7ad1d1a4bc5a4b73da50384e4dc0bdc637e5a78aaa1030c545c5c1b53a8b63a093b44e88b93807404c4c3c61a11e8d828c8482aa932a2536b1fb4384dd15a14c49d3080ec66aacb061493517848812a289', NULL),
	(4, 108, 108, '\x532e6732500dde98332513c49425d9edf61b300b367f725b4670fa9a7c5539cdc5c4543f506b3f15b8e643a19a6ba057ace5933c6d4be76caeb75a21ff793e75fe3cd7b2e024b26c292568e9796e4af8cfe07440d48daa93565ac0635cd644f075e9031ed2bc6d1a399ff66c6c9003c1642d9e6f8c1d2bd093f83d81ca4d7346696510da3c2cb236e2cda6b1e054e649babcf65e78aaa0ecc1ce1b0766b6ef0c206457570b58c30f0b5faff342a79a5982beff4399dfac7eb08f958b095fa70b50a6411f1340a13c0e0be1c71d0350a9076f4df554e3fbd7e50c5ce9e79bf50d0f03e8495a2ee1d4d1140c9ae4a8099e8612a826508975e09fed0c00b289b2f7', '\x4a0a669351c86f68e19224ef3e9183bf4c2fb85eef3786bb3e8de090d3e1bb8dfce2c244bd0979acf9ae1f8d58f4dc49e320aaee93f95d69649d22b98a66296f6ce9d646b7d98445c37469859a9bdb179480c6f5a47f8593d9ddd0d72d0fbc01d449de853eb041d2f7876f8e045f82db9f473a55f168f88c0c7744fc274ea854136b214555cd4e7642732649163b954ebfb6ea03faf70fe3295815e6385ab2e6f83e7d084077068094cab961f7a6739aa2bc11635cfe5caf3a2957e5099186b268282353af7aaa52abb28d36787a8b9556386bdb85dc3f65f5a0a0a92a3fb57c2878670eb97a6c97de7918943309877c33fba9713d72c3005106af61fd5c2103', NULL),
	(4, 109, 109, '\x582633dfff41a7971b98212a7369c96cbaeb2dcb599b6b11e838dbf579b703fda4111b984fed3d005d8497bf25bd409c63a90a1e3bd413371e18b8aec8c19512ecc757df17c5ea8033134c61a01edd0a82929ef172051d5608eaebf042cf2ad303b325dcf88fce6cf87bc1f540efee44d81140efc5ae6caa73c5d07b04ff1e16069cacc140045199005347b709dd50ce18ef5777e53e80925deb59218197795a2cf31cf119d69ca2f6a8581e431e69ec27a75b5a486f325f4b3af1bf3638bf690096a48dd114798d7ba5f212425d2aaa29d67992b97b2ea8fd32e3a451156e6802b1be502826f06c98517528ac96bbe8e28cacbc2b4e8becd25af710433c2651', '\x731e1b61ae091bbe411afb89832b5170d361c0513988f3bb47332a626e3fcbbf96c198e285e361c5d5640c6f3997809e130ee4e78755e42abe6a65e68a311af66523695ffc84408a0ffcb46f7de5f3829310baf7d0fcab4f9e7873fdc7ad5502d564b77e3b5503cb693670d93c1c260773f9eea3d41cb678a6a0489767bed2a97ce29f168ff53916aab667a09aa5f7a67787d7f1030ad6d65ab338b4d5716b887ea09bf090f80f42d6b87164f2bc904db91d2f018c2895d3b237d4c8632ec56423261ca3a8bbacb083a38f7f230ecd74da9c669b3326ac52fbe2ebb86f5333b613239b7d8a710a3d8c97aa064bff0cc2eee1bf47cd41ee02fb8c020a5bcddcd1', NULL),
	(4, 110, 110, '\x839c9c5b7cb529c4fa5f639453498a24391d61289df918311c2a7b5b483c98fea0bb1ba4b9bba0ba06fdc7b546c954ab57beda18e7d7cef801d1a0bc13173bca6bf72776102efdb72af338b6450d159faafd8995cc8ef1ce5d07f8ee0098c76e63fe9ffcd9e7c393a8d66f4810348990d7bffd2f0d973bec8437fc5eab6eba900dc93ebb32dce77429c0b6751cb78b96b2b987e6ba1cd6e25cbb6f33a5b2643ec5749c06f7491f848ceac619dfdb7261d935b74c2b620ab38ff05b20e71720dc1558d0d230a4a10a497f3a005ce12cec6b31d9d451185bac67afaef3a758cb6042c72d5bee5a528bd3b7a1fc611c31fba4fa56924bc560a0918c0be4af0dddf9', '\x6bbad7561f640ba342767a0ba3cdcd481e4593a5f09d177c00dcb14d1079f6c082b4c497c66864379421fa4159c420435c16d29a958bfcb9810c0cd7f6d12e64ff020d84a17fb9a8538b5a4a68136f5e729f8fb8f635a3402ca4080efa4c5ca40d88107f0a13e90a950757f03e71896f72bb2ad81ec40d0423b7049e2eb4a03f16b38bceef9b37c3e8e1c9a664a00afa87e87da747ffd77727106fbd4f20044e17919dc68113e9f3a15f549a5cc50a40d5f603f2b436d26db26de1035a0a5f2a6d5d2c3cad1bd7265bfae33651d6f754c7aa78dcddf8e70d0dcecfbba84cf2de38a7947a4204f2d1e140254fc1d2bc928504f8322dafc54f8a38ff354170479d', NULL),
	(4, 111, 107, '\x900acd8ff122b52153645f7f721679618664ea58d706f7d7f501e0ae5acf04af15d07dce5ad1087a2ecd8265fcda42ab290607129c9b17ca48086105a9d74572abb8d1b1a1e947e75a8a835cb79e7d42cabaff4e27257446957e0414a6f75a8f00a26710ac615323de2ea4321ad1d32b7af6be58d6f9e399aff4fbefffdaca1e8d41c93f19d160dde6d6cb1c9f8eabc31697cd3323ccdff6c2b51125dbe4089aa2382ebfa6e1cab323f8bccb86ed9dcec053ee983081a946a90ac7076ee023cd098bff7ffc60fb497318c4df8a4356ce4259f07c64357a414d315035c362f31476f12510129cf1cc034792ed3d165a96465df97670cbf2b0a18bfaac0e61a486', '\x7e1a507abab0f6f05990e2d6c45ed582b2e8837a030af7cdec076c930ec04104b93540c893cfb46e9adabcba63f76bfd593503c011b4e104565e1b39ffc2c215e9e64e64171b32b234bba6f788900cc7da7a87104a774a03dfff782412fc77286252ab939561871d4a0d5798b809a268a5728a86285835d751e077e8da9e6ea25e704409e04404a3162ce45ada366d49ebefe373f8e3bd82a5cf052768a4449f1047deb301a2fddceb6b53097b6ddc70852ebef3895d38e50a88df1edd30a922fc29e7c0d40526d6b88ac2f51ac6a99bca4aeaa7f926c2ee37aba973fe908cf1df43f41e7212f9d8db226d540ea588b6ff38501a6d789d692195e64b4a6cca8f', NULL),
	(5, 112, 112, '\x65f9fc269a9d59f7872951492f86a28d165f98b182d7eca717cb9248c4aab44ed5d8e31e3ddcc417c576a6c9cc852941f0060eebb04c9a189555a26fe9de32e9f9507706264a2a003c7c506f3bf06315766dfd586ede70bf99385685e49c9be89f428aadb857a23894c80ba3b1ef30148e8c81afeda4a94bc09445cc014a6fdd80e96412d8b5dcfc382e7691b46c7d2d2c48a87d7e87ff89e380a29673c8c288b5417a0c9a9196737a192b948178afda7dfdcc611a97dbe51a691fa7f826139923d6bcfaa723d4ed3e816017097d1c20712842fa405f1edb16bdf927fba9d52f0ecb5e4276c4d88c7f4d96c1d5b4b4c12a58a9e813034d122a304d80dd3d326a', '\x2177eabbaad525a0e744fc41c0a23ac81e18135942adcc00eb10dcb9c0fb5adfdeed9467ef7e262de80de24e4c1c02b197a5d2296147bf44fbf2e68a6f292d787724cb63dab01f18e4dd3dda4e9f2067703df0cff66eafc86994a4436771bfb30bef0b909c64d8f51d6d0af983bb0586d6b34ec489aac72ede5260fbf98016338e08619d690b32d6878d15404e1aad732fb93148e35df4bd819ecfd60430a240313ac487b5ed28067eae3830ddc1a25f9e3d2898132d3b984b95a5373557bf18841453af3e5995691e16b105abd355cf5fbe3bcd4efbc91ae85bba78f9c9dab1464a7f46838ba983e76c301f443c8913a2577a8fac90e48f388a521eeb6f78d1', NULL),
	(5, 113, 113, '\x64a68a77edc8c9288e27c5c1deb4243a26c25d9282f779a6f066d7e505e9840465532f0cad9ab1a814116c7994be456456a20e976fdabdb8cf44fc36c0817b0fa2cab490ebb2de2a11d6fe4ea9f5ddeceebd098df3288614bd4a89fb70c503371dc0822098c9d4df5de3c0bf71de36a33c837ecc9a3eb9041919c10ea397fb641db7cee424ebb423d697a87069f99b494717dc21dd936e2f4e1a0aca1343c38bcb6c9b9f8fb2e6d5df627272806604d25e17a064c77e3cf7c2093df95c8ad92f67103fd1f9265c0990b7caecbb239eac33b0cf8f378b2b469c77548661947719370e2d563d543ede37f2e9a80b915bc355dc42104a54087c8493aa30ff6b3934', '\x21c9517a47583dd6c637cf9270166f78b643e137d746d3b452ff0588ffac70c489327d9c6d6a70c8f36da72952cea1ae5bd6581155c710a8750c222bb4d280c72f82a6a56067d3b2ba051477020db5a97bc50eb4923e34a49d3efb11bf719af893273da0545277719b329da35b59d3d41d39d2b19a51a0b88bc52e97653f2a3d8b4f0a02e34cb551aebca6da4686174cb4fe1759c44b7b08f140ef05650468be93e054023b3ac6f2c9e93c2999b6cf46a9a2002d4582195941f9448b953ee5e19bb3913eda6bd299479ba5813b1a07ce3d224a4bfd3f620eeb07966347f885ead8fe2c92e78e01d40cb39d6bfce19d42fdb81483271100b9b6a3d6cfce4db38f', NULL),
	(5, 114, 114, '\x0ca07fe2e9db748767a482d39eb70f271cf23e1583917779eb68414ecf9d5ac2b9349b357a1cda610d2d9b9b96e6bc7572b7a74761292580a0ad0bfb8deaf53dc6cc4fde6d514a3f2d448d4766e995eed5343a1c8bd4ee350a39e9bf7a3d18083cc5fb56ec1c8d6315d69a37bf24c25be12476e5be38b9d9b3f24b182659ddf9017fa16b23bac72788b441c0b4796dbb5672f78dd91cfbd56422386e3fc35747f8446f0850a3e9bc88d096f7f1b3a552e842a1fda24a3dfded87839452a14ea95699e2cb2c0ea40d9e25f9255d7bed41dcd3f6d47a80314e2cf33050a0e2dc4c56452314773c783194a2ad75577bb5368d83597e6ccc14889fba25ef6213e248', '\x216938588ea81200e96c9026a9620de1206dfce74dccf931b70e8dedb31d28dab1cdb263ec36c6a15d3a5a3bc43084d4d5af561023b2269b4659ed1b33d4b59bbe3d1beb9828084a46104149945eb18f990c6ff610c24102ff73782f44512b3038fa52c37d9ce2858efc7c1a633814b14678aac59684da234f2b0d0d83d43e20abc0d4fe341e67656c74e983064014a33c891d67a5a1910a3a2187ce15f63c2afefeec9649fcbb5370afc32ac58209d365c7c5ad9748925077dada5495712302d877268a02894ab59ec509afa45bbc87abc4274dc0ef9a2c5619db676b9720f93c3f542808a003efb314aa51751f08bfddfcc0919a93d9a83a91ae5181b22a81', NULL),
	(5, 115, 115, '\x0fd1fbb6e4a9afa5e42154a957ce4cad18eb7dff8cd721fd774adab603073756eff69940087b422ad9c75037d6d2ed6bb0cfad6d135e574a3c3b134af752c153e21fe4e340ed246ceec05c6356b620b19d3450a1a945bb464ed8a0f4371125c455b3538d3941a7df9c31789aad1a611148414006a1e18069c5d88c2ed6e224f7b76bcba8b2e6689185dc4c3f5831b78f8e450e6120a177c1a2aabd3d2b56647db22672898324712c28adcd0cbd80f464b8ff70519752dc2fc2272144e40d41259137daf453d1cfbfab5c931d0027c3959a3fbb0be9e1577818d85022cf6e716723668798b0464fb5f261cc4f1b1514220908788248658c27eba61ae40f9fc541', '\x3a5119b13a852eba611eada8b7a07d7a317b118f3644f618840a414b896d6acbd1370ab40d38bc2d9e3312f19d024dfb4023b39bb5d2e9ee6738b3cb4cdd184f23f1c5ab124eb286543fb6d4f91274fabe43c1363ce5ba8b9e5a564d2dc09a31661ef01d0f0c20917bc455f554ce932cbebbdb1ac0242d8b892ac4cbfe831484130732c09f34783d63562bd4861f2ce0d37747003dcecb26e3269ec08e8e23ab3b1f6d9303bd7b742bbd8644f884e7e5a1d6b83f287e690527d969503bc50eb60c8ea6c42a940a510baf175c9bc47bd9e81535d341f9f3dd2ab9f0f6098991fc96eec7e16d8493642ae4267a1ff37df83a18993234ec75aadfa908a6b6006159', NULL),
	(5, 116, 116, '\xa2672858c60af5fb7c8c82e262177ed830f562e5207f5f60f841b868e02e24d15a7d9bc39b3f6e513cd70b93c52ce4963f4dd01e46db90b5eeeea18b19ef09cc60debdd856eac217020863ecdb47adaa3a052969e38eb3316f6c6bf8c9a232fa4816572475ee55637c624d7562c41344035e38ae80a1baaa984351418b5712a26f67418f5894de9a87c8b35ca75aa0479a9f509d2f889071d6fddc5ebd6d6b25e1fd060a15b406900e314d9bcb0828f5f070a675c398fac5547e967f7541c54aea160a6f66d1b59458d846ef4b94d36342a9813edb26cf8e6c2d51f066082f6c0bced6aa55139226fa784f7e00800ecb6b8a5f40861691fe2081878da71387ec', '\x93bf3ad9e8e7f8ea1fdd50be44c377877b648a32b4b35387e67c43a7a61037dd77fe7f7dd74d514842200b889dcbae5183d00b21d5c467bfd6d63c6184049eeba0a31ac6d0760330ccfb0adaae8edba4e7fa8295990b6f6e15c846e8e81ae55bd64834f5becb1e398d95fd3e4f6fe53177428a630197b0e74a84c4147284cb193b0a718e162ec97678286cabc918b2e409efb6a051f5a1da1a53b54d026418163491e4d100b4b1bddc3a5c3d9e8e43f8946e8b7d26a42ffd312885e038e5a36246734f042eddf0d90ce4c4a1dec6d5fe393eaa548980a356d5b0a35eef251f79090ccf60feadd7d11de66acd6dfa262ca7b98886c2ae21ff877be896a7d6f4d1', NULL),
	(5, 117, 113, '\x534e6266daf1b0da4ea3c1db893398ad706e5672d759e90bdcdda79201b1e8dcb45ff69c1a13b3c6786a908a440726be41b3429c42df21674b95d804377bb2e3020d2f32c774a1476e0444bf0c08c8a423975e124c8a1bd92538ba5c1f844ebc767db27c613b723156d7214662666b30273233c8ebe210a8415d536ad94990c599b486790864c38ee98eb1a79b76d765007afb0f65aa3eaae804a05e3794de85554ccb550fd86edd90eb125600cb50a944675d0de6211e62054626ab5629b43ee8b09ecad9c49ffb8055e87d24e0c9febca4e173ca76c2fe04b2afe02efd340fc9304587245233994284f7f4b1531c33f6b862549b14311feb0401be3adcb066', '\x4660ab4c40fd0e28542f6ca871e99b1c80f64e802d68bc8b6805a6ce555daa0396208e60666d981b710d159cad88819522be1d12586c78b0e2472079a75e4cdf65fc9cc137d16470a30801cd1a8456a8961f310d848140aade5b7a0ce5a832ed2873ba097d69de20da9fcbe227d4858771c7a55dfb2f640c7c8caf5713885589c884681d9b186eec2a109969e45bba0828b951d42d7aca4cd50752323474fe8b0cf54313e5e540a4b49fcf7606fca499dc982d774521cd8142b8b084c4f50767b71d56aa9be63ba058e412bd45186b8ec843ce6f968fc2c50a4bafc25b6af98ff714caddcb0e1ba54bb58be064c1ce97f60723df066e81323977b3771bb7e7f3', NULL);


--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 11, 'Tea, or “café”?', '{Tea,Café}', 101, '2026-12-26 20:55:02.089626+00', '2026-12-26 21:00:02.089626+00', '2026-12-26 20:55:02.111327+00', 'voted', 2, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL),
	(2, 12, 'Tea, or “café”?', '{Tea,Café}', 103, '2026-12-26 20:55:02.262746+00', '2026-12-26 21:00:02.262746+00', NULL, NULL, NULL, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL),
	(3, 13, 'Accept the accounts?', '{Yes,No,Abstain}', 106, '2026-12-26 20:55:02.738059+00', '2026-12-26 21:00:02.738059+00', '2026-12-26 20:55:02.8285+00', 'ended', 6, 1, 'motion', 'named', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 1, "of": 5, "yes": 4, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 1, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 1, "tiebreak": null}', NULL, NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL),
	(4, 13, 'Discharge the board?', '{Yes,No,Abstain}', 106, '2026-12-26 20:55:03.154751+00', '2026-12-26 21:00:03.553399+00', '2026-12-26 20:55:05.620372+00', 'voted', 6, 2, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 1, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 0, "tiebreak": null}', '2026-12-26 20:55:03.553399+00', NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL),
	(5, 14, 'Discharge the board?', '{Yes,No,Abstain}', 112, '2026-12-26 20:55:06.286066+00', '2026-12-26 21:00:06.707712+00', NULL, NULL, NULL, 1, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', NULL, '2026-12-26 20:55:06.707712+00', NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', 5, NULL, NULL);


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
	(13, 1, 107, NULL, 'speak', 'On the accounts', '2026-12-26 20:55:02.689906+00', '2026-12-26 20:55:02.705894+00', NULL, '2026-12-26 20:55:02.705894+00', '2026-12-26 20:55:02.720413+00', 106);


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
	(13, 70028, '2026-12-26 20:55:02.642684+00', '\x24a2588fde0eae8fcc26313f8a9c9eb09bf9e8075340d1eeb63c3ab5121658f8', NULL),
	(13, 70029, '2026-12-26 20:55:02.642685+00', '\x7a56089086cafe53d11b9219ea0afafaeb2c76686a98bb30afd4d63f36f04a2f', NULL),
	(13, 70051, '2026-12-26 20:55:02.828506+00', '\xd4db53d1792aa796a8a089a87b164fbd1f011134ddf444df94c3703b74fdf840', NULL),
	(13, 70068, '2026-12-26 20:55:05.62038+00', '\xcaee20c47ba3253c4648e278d03b5d57c2cadd26640e7f3a749c01d6ae60ca8b', NULL),
	(13, 70070, '2026-12-26 20:55:05.713512+00', '\x3da2fc053ab35f8b886bc599d448167d1ba73e6d2298ab9650764bea6d7f6b8b', NULL),
	(14, 70079, '2026-12-26 20:55:06.007132+00', '\x76ecc0baa7773b7b2c974f165ff9c797101e5f2bfc38a4c580ca53a947d695fe', NULL),
	(14, 70080, '2026-12-26 20:55:06.007133+00', '\xeda546430a641f7c4fb6bfee52f632d1937ebca078288b066344b24adffd1dc1', NULL);


--
-- Data for Name: stay; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.stay VALUES
	(13, 106, NULL, '2026-12-26 20:55:02.611575+00', NULL),
	(13, 107, NULL, '2026-12-26 20:55:02.611575+00', NULL),
	(13, 108, NULL, '2026-12-26 20:55:02.611575+00', NULL),
	(13, 109, NULL, '2026-12-26 20:55:02.611575+00', NULL),
	(13, 110, NULL, '2026-12-26 20:55:02.611575+00', NULL),
	(14, 112, NULL, '2026-12-26 20:55:05.976511+00', NULL),
	(14, 113, NULL, '2026-12-26 20:55:05.976511+00', NULL),
	(14, 114, NULL, '2026-12-26 20:55:05.976511+00', NULL),
	(14, 115, NULL, '2026-12-26 20:55:05.976511+00', NULL),
	(14, 116, NULL, '2026-12-26 20:55:05.976511+00', NULL);


--
-- Data for Name: teller_key; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: urn; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.urn VALUES
	(5, '\x48bee5a72c322f5ad0957f4e8d4cd949d943b43245cd32613ef90494f2a93220', '\x7b22706b223a2242483442326b5a4e656c7062366533486448386a4943614f71646f4e51494f615934684b6e5f6b34576c446b4839674f487541364a596f4a444a73663764563376473266676977354f6d797a5052785f48596f4e54556f222c22707265666978223a226c476a5a5377475a4351486f5a734431444a735f344d733777485f4a54736b4e56465839694f422d417873222c227061706572223a224846507955346242582d6b4b566c357074466f7a695633324b793450496e334559356f61345347507456316846455a505363635f6a474d6342324539436c4a7a774c7549754f4b346c456731514357734459593631764b6431355a6754444b454b514b33557a56772d7954574d49317a4b356c64546254495a73374c55427068523374795f49754c384c4334356d6b646f626570782d665155575166316238496a76483273654f7633737730355a46536a487852497035735668317978356950524275522d6e682d79674d6c4e557a6d41443756636442746f72567742767979316442626e42446c4d7a6d6a6c4d676f4d4c786c732d6e774649744b667049367373582d646b674a576255372d425f6776664a704572764c77554856662d734d326873553263523771556d335347756e545a345330794263595851773071517931445f37764a4d596a6337637744794178794a4f6767222c2263686f696365223a302c227369676e6174757265223a22556e6b6b736f3478336d71475861697561613278306b554f6d495f5f6269565a466d444c5f55536e46527978706b336e5668496f45314c435f34795678587579563648623973734f4b393836595f5f614e364b773077227d'),
	(5, '\xe53f59fd12324a6c8e95f1ff1df2a7493645f3d921acb99b1f753f9daf3c6814', '\x7b22706b223a224249776c70564577484930663768704b735f655f4b65556d6d777635366b42624e6b465a4f4c4661597655563131672d41414a4a6475716e786e4771794679346e6f367576415549364b695a4c5f754a746d4d6b394a49222c22707265666978223a224369324c49536b4c5f4d766e6a767450415070685a756a367334307557654f4c6665666848563264523373222c227061706572223a22577a515136734344415737496a6862446c584d49707a73573446456f7432524c5339523359476d43356348374f586159566145335952626f4778542d776e7762774d4f4a4d37634943415242494c6f77474259474464785a50696b524353317434437765534d4e6b436b5337307672786f767047463473574476574d75504a7158416e3956656a39567a4a2d7258756f5430435a6a4c6b695439575f4c67666b664b67735346647457664c483950625351676f6e5a4c3331316c50464b7174385a713942324532457958547236454574737074595a464668414c584a73676877446a5a6e354a396d4238674f2d584766496d5f62646b68454a55777151555a533367357664772d35413535734464634d53516e64707748344d376d386b51732d50567942753552707673524d704474614a3250584e773959365266585a4a6874463756356d73714c5a54736b686d49616f7743453941222c2263686f696365223a312c227369676e6174757265223a2274537431784635506541354749767830455f2d3332584b634a554b36366a4751515f66656a415471393374527231315a4d42706467346e51596b5575384b5a71614642357876414969693950794d7050516374375177227d');


--
-- Data for Name: vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.vote VALUES
	(1, 101, 1, '2026-12-26 20:55:02.100503+00', NULL, NULL),
	(1, 102, 1, '2026-12-26 20:55:02.105716+00', NULL, NULL),
	(2, 103, 0, '2026-12-26 20:55:02.278106+00', NULL, NULL),
	(3, 106, 0, '2026-12-26 20:55:02.751328+00', NULL, NULL),
	(3, 107, 0, '2026-12-26 20:55:02.767242+00', NULL, NULL),
	(3, 108, 0, '2026-12-26 20:55:02.781167+00', NULL, NULL),
	(3, 109, 0, '2026-12-26 20:55:02.796506+00', NULL, NULL),
	(3, 110, 1, '2026-12-26 20:55:02.811931+00', NULL, NULL);


--
-- Data for Name: weight; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: auth_user; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.auth_user VALUES
	(101, 'member-23b16a0d-1', '', '', '', false),
	(102, 'member-23b16a0d-2', '', '', '', false),
	(103, 'member-84e39eea-1', '', '', '', false),
	(104, 'member-84e39eea-2', '', '', '', false),
	(105, 'member-84e39eea-3', '', '', '', false),
	(106, 'member-3f75f22c-1', '', '', '', false),
	(107, 'member-3f75f22c-2', '', '', '', false),
	(108, 'member-3f75f22c-3', '', '', '', false),
	(109, 'member-3f75f22c-4', '', '', '', false),
	(110, 'member-3f75f22c-5', '', '', '', false),
	(111, 'member-3f75f22c-6', '', '', '', false),
	(112, 'member-efb6497c-1', '', '', '', false),
	(113, 'member-efb6497c-2', '', '', '', false),
	(114, 'member-efb6497c-3', '', '', '', false),
	(115, 'member-efb6497c-4', '', '', '', false),
	(116, 'member-efb6497c-5', '', '', '', false),
	(117, 'member-efb6497c-6', '', '', '', false);


--
-- Data for Name: country; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.country VALUES
	('SE', 'Sweden');


--
-- Data for Name: membership_meeting; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meeting VALUES
	(11, 'Meeting', '2026-12-26 20:55:01.948+00', true, 1, 2, ''),
	(12, 'Meeting', '2026-12-26 20:55:02.18+00', true, 1, 1, ''),
	(13, 'Meeting', '2026-12-26 20:55:02.508+00', false, 1, 2, ''),
	(14, 'Meeting', '2026-12-26 20:55:05.875+00', false, 1, 1, '');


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
	(70001, '2026-12-26 20:55:02.000549+00', 'Member Member 101 joined the meeting', 11, NULL),
	(70002, '2026-12-26 20:55:02.062573+00', 'Member Member 102 joined the meeting', 11, NULL),
	(70003, '2026-12-26 20:55:02.071303+00', 'This meeting is now open', 11, NULL),
	(70004, '2026-12-26 20:55:02.071304+00', 'Anything sent from now on will be part of the permanent record', 11, NULL),
	(70005, '2026-12-26 20:55:02.085534+00', 'Grüße, 你好
=1+1', 11, 101),
	(70006, '2026-12-26 20:55:02.089626+00', 'A new poll has been posted for Tea, or “café”?', 11, NULL),
	(70007, '2026-12-26 20:55:02.094819+00', 'Grüße, 你好
=1+1', 11, 102),
	(70008, '2026-12-26 20:55:02.100503+00', 'Member 101 voted Café', 11, NULL),
	(70009, '2026-12-26 20:55:02.105716+00', 'Member 102 voted Café', 11, NULL),
	(70010, '2026-12-26 20:55:02.111327+00', 'All attendees have voted, poll has completed.', 11, NULL),
	(70011, '2026-12-26 20:55:02.111328+00', 'Answer "Tea": 0 votes', 11, NULL),
	(70012, '2026-12-26 20:55:02.111329+00', 'Answer "Café": 2 votes', 11, NULL),
	(70013, '2026-12-26 20:55:02.118315+00', 'This meeting is now finished', 11, NULL),
	(70014, '2026-12-26 20:55:02.199365+00', 'Member Member 103 joined the meeting', 12, NULL),
	(70015, '2026-12-26 20:55:02.221199+00', 'Member Member 104 joined the meeting', 12, NULL),
	(70016, '2026-12-26 20:55:02.225268+00', 'This meeting is now open', 12, NULL),
	(70017, '2026-12-26 20:55:02.225269+00', 'Anything sent from now on will be part of the permanent record', 12, NULL),
	(70018, '2026-12-26 20:55:02.243301+00', 'Member Member 105 joined the meeting', 12, NULL),
	(70019, '2026-12-26 20:55:02.247245+00', 'User Member 105 has been disconnected by Member 103', 12, NULL),
	(70020, '2026-12-26 20:55:02.262746+00', 'A new poll has been posted for Tea, or “café”?', 12, NULL),
	(70021, '2026-12-26 20:55:02.278106+00', 'Member 103 voted Tea', 12, NULL),
	(70022, '2026-12-26 20:55:02.382435+00', 'mark ce56404b-82d3-41ce-a08e-ef250c6e4bbe', 12, 103),
	(70023, '2026-12-26 20:55:02.527315+00', 'Member Member 106 joined the meeting', 13, NULL),
	(70024, '2026-12-26 20:55:02.541983+00', 'Member Member 107 joined the meeting', 13, NULL),
	(70025, '2026-12-26 20:55:02.562291+00', 'Member Member 108 joined the meeting', 13, NULL),
	(70026, '2026-12-26 20:55:02.583624+00', 'Member Member 109 joined the meeting', 13, NULL),
	(70027, '2026-12-26 20:55:02.60529+00', 'Member Member 110 joined the meeting', 13, NULL),
	(70028, '2026-12-26 20:55:02.642684+00', 'This meeting is now open', 13, NULL),
	(70029, '2026-12-26 20:55:02.642685+00', 'Anything sent from now on will be part of the permanent record', 13, NULL),
	(70030, '2026-12-26 20:55:02.660917+00', 'Members on the roll: 6', 13, NULL),
	(70031, '2026-12-26 20:55:02.660918+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70032, '2026-12-26 20:55:02.660919+00', 'Fingerprint of the rules and the roll: 957c-6509-f678-36b3-ab5e-b78a-ee64-9328', 13, NULL),
	(70033, '2026-12-26 20:55:02.668798+00', 'Member 111 gave Member 107 a proxy (recorded by Member 106: By letter)', 13, NULL),
	(70034, '2026-12-26 20:55:02.673744+00', 'Member 107 is secretary', 13, NULL),
	(70035, '2026-12-26 20:55:02.705894+00', 'Member 107 has the floor', 13, NULL),
	(70036, '2026-12-26 20:55:02.738059+00', 'A new poll has been posted for Accept the accounts?', 13, NULL),
	(70037, '2026-12-26 20:55:02.73806+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70038, '2026-12-26 20:55:02.738061+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70039, '2026-12-26 20:55:02.738062+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70040, '2026-12-26 20:55:02.751328+00', 'Member 106 voted Yes', 13, NULL),
	(70041, '2026-12-26 20:55:02.767242+00', 'Member 107 voted Yes', 13, NULL),
	(70042, '2026-12-26 20:55:02.781167+00', 'Member 108 voted Yes', 13, NULL),
	(70043, '2026-12-26 20:55:02.796506+00', 'Member 109 voted Yes', 13, NULL),
	(70044, '2026-12-26 20:55:02.811931+00', 'Member 110 voted No', 13, NULL),
	(70045, '2026-12-26 20:55:02.8285+00', 'Poll has completed', 13, NULL),
	(70046, '2026-12-26 20:55:02.828501+00', 'Answer "Yes": 4 votes', 13, NULL),
	(70047, '2026-12-26 20:55:02.828502+00', 'Answer "No": 1 vote', 13, NULL),
	(70048, '2026-12-26 20:55:02.828503+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70049, '2026-12-26 20:55:02.828504+00', 'Question 1: 1 of 6 did not vote', 13, NULL),
	(70050, '2026-12-26 20:55:02.828505+00', 'Carried: 4 of 5 (80.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70051, '2026-12-26 20:55:02.828506+00', 'Fingerprint of this vote: b7af-f248-5f1b-0f26-008f-cf01-a1f3-d46b', 13, NULL),
	(70052, '2026-12-26 20:55:03.154751+00', 'A new poll has been posted for Discharge the board?', 13, NULL),
	(70053, '2026-12-26 20:55:03.154752+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70054, '2026-12-26 20:55:03.154753+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70055, '2026-12-26 20:55:03.154754+00', 'Question 2 is a secret ballot; its papers are signed by key e779-aee2-b655-263b-67dc-3562-d4c0-474f', 13, NULL),
	(70056, '2026-12-26 20:55:03.154755+00', 'Ballots of question 2 are stamped by key 2dfb-99de-689b-7280-cf18-bc5c-b201-4cdf', 13, NULL),
	(70057, '2026-12-26 20:55:03.154756+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70058, '2026-12-26 20:55:03.162618+00', 'Digest up to here: d4db-53d1-792a-a796-a8a0-89a8-7b16-4fbd', 13, NULL),
	(70059, '2026-12-26 20:55:03.553399+00', 'The urn of question 2 is open; papers given out: 6', 13, NULL),
	(70060, '2026-12-26 20:55:05.620372+00', 'Poll has completed', 13, NULL),
	(70061, '2026-12-26 20:55:05.620373+00', 'Answer "Yes": 3 votes', 13, NULL),
	(70062, '2026-12-26 20:55:05.620374+00', 'Answer "No": 2 votes', 13, NULL),
	(70063, '2026-12-26 20:55:05.620375+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70064, '2026-12-26 20:55:05.620376+00', 'Question 2: blank papers: 1', 13, NULL),
	(70065, '2026-12-26 20:55:05.620377+00', 'Question 2: 0 of 6 did not vote', 13, NULL),
	(70066, '2026-12-26 20:55:05.620378+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70067, '2026-12-26 20:55:05.620379+00', 'The list of question 2 has the root aed5-5f07-6847-6b09-4306-c284-9a32-b0e1-e5be-4398-209c-a713-9a5e-c01d-4529-5d0c; ballots: 6, papers: 6', 13, NULL),
	(70068, '2026-12-26 20:55:05.62038+00', 'Fingerprint of this vote: efe2-49ab-92b5-abbc-c40b-ea5c-4941-eb37', 13, NULL),
	(70069, '2026-12-26 20:55:05.713511+00', 'Fingerprint of the minutes: 31c0-707c-68d5-7d54-65c8-5d65-478f-cb8c', 13, NULL),
	(70070, '2026-12-26 20:55:05.713512+00', 'This meeting is now finished', 13, NULL),
	(70071, '2026-12-26 20:55:05.767212+00', 'Digest up to here: caee-20c4-7ba3-253c-4648-e278-d03b-5d57', 13, NULL),
	(70072, '2026-12-26 20:55:05.784997+00', 'Digest up to here: 3da2-fc05-3ab3-5f8b-886b-c599-d448-167d', 13, NULL),
	(70073, '2026-12-26 20:55:05.784998+00', 'Minutes: …/meeting/13/KEY/minutes (KEY stands for your own key)', 13, NULL),
	(70074, '2026-12-26 20:55:05.893239+00', 'Member Member 112 joined the meeting', 14, NULL),
	(70075, '2026-12-26 20:55:05.908545+00', 'Member Member 113 joined the meeting', 14, NULL),
	(70076, '2026-12-26 20:55:05.929004+00', 'Member Member 114 joined the meeting', 14, NULL),
	(70077, '2026-12-26 20:55:05.951298+00', 'Member Member 115 joined the meeting', 14, NULL),
	(70078, '2026-12-26 20:55:05.973312+00', 'Member Member 116 joined the meeting', 14, NULL),
	(70079, '2026-12-26 20:55:06.007132+00', 'This meeting is now open', 14, NULL),
	(70080, '2026-12-26 20:55:06.007133+00', 'Anything sent from now on will be part of the permanent record', 14, NULL),
	(70081, '2026-12-26 20:55:06.017085+00', 'Members on the roll: 6', 14, NULL),
	(70082, '2026-12-26 20:55:06.017086+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70083, '2026-12-26 20:55:06.017087+00', 'Fingerprint of the rules and the roll: e04a-dacd-1f74-8dc5-0a49-eb20-7593-7c7e', 14, NULL),
	(70084, '2026-12-26 20:55:06.023781+00', 'Member 117 gave Member 113 a proxy (recorded by Member 112: By letter)', 14, NULL),
	(70091, '2026-12-26 20:55:06.707712+00', 'The urn of question 1 is open; papers given out: 6', 14, NULL),
	(70085, '2026-12-26 20:55:06.286066+00', 'A new poll has been posted for Discharge the board?', 14, NULL),
	(70086, '2026-12-26 20:55:06.286067+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70087, '2026-12-26 20:55:06.286068+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 14, NULL),
	(70088, '2026-12-26 20:55:06.286069+00', 'Question 1 is a secret ballot; its papers are signed by key 3c28-44f5-bbf7-475a-1e9e-5cfd-a2f8-c994', 14, NULL),
	(70089, '2026-12-26 20:55:06.28607+00', 'Ballots of question 1 are stamped by key 198f-9785-8bd8-dc5a-c22e-60b0-491b-aa30', 14, NULL),
	(70090, '2026-12-26 20:55:06.286071+00', 'Votes held for others, to be cast on Plenum''s page: Member 113 1', 14, NULL),
	(70092, '2026-12-26 20:55:08.740741+00', 'mark 093c9a70-6353-4fb3-b46d-27e07087c527', 14, 112);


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
	(5003, 'LEJIPDanLxnBQiC0sys2smtzvfcnOsNUH-A1xuU1BDU90YmXb2Ty7Q', 11, 101, NULL, NULL, true),
	(5004, 'lKzRWai-9UKhXe5RgpQM77en19Y1EahxhKiwfTPa-CKIhXjvHPkC-w', 11, 102, NULL, NULL, true),
	(5005, 'XJ8HoNEMcy63-y-OHFggHYqb_BzBCMn335Y6ERg9_qSHrNpkDCxOqg', 12, 103, NULL, NULL, true),
	(5006, 'Rg97n0R7zqA6bweYuFkbvLGFHp4hVjgQ1DxVwjMLwr88WxaV9n_y-g', 12, 104, NULL, NULL, true),
	(5007, '7eKjPPUL4dUl5aYoxAXn_iZKT4qWaGvY63iVhYuHvGk0dcgdHoNYkw', 12, 105, NULL, NULL, false),
	(5008, 'VRSZ7qGX92MEyrhkld2PnyQ_Re-kYh472w51Vza1-ncx2O2Rxbx42g', 13, 106, NULL, NULL, true),
	(5009, '9UKOta9SJMFSupfhgrGconfK1rVYTWxeksOz6VLnPY_nKIzLBVh9vQ', 13, 107, NULL, NULL, true),
	(5010, 'tTq2X2U8paJac4wSfUAtGcZj-fxZkCcNPwMkPSMMVHjjQsF1ZRYGxw', 13, 108, NULL, NULL, true),
	(5011, '5M45pN9v1Q6sK4EAFlvIsHr57dh4QOZ5HHYt375PRif0PMQc7KWSHQ', 13, 109, NULL, NULL, true),
	(5012, 'JEhbkZTpMY_U3CovkeZ-bmwloRfbB5AMEtZi43XWIvhQmJyrl52fyw', 13, 110, NULL, NULL, true),
	(5013, 'vd0dTZValwjU-bDaAhJaM8nYJ1DUGchtXO4FlsPVG7iT3gKBCWV-jg', 13, 111, NULL, NULL, true),
	(5014, '5o7Ly5wX8GzPGizwHa_1JN5ZkbWOAApw9xrzYdoPEaxIQ7JTTbKWQQ', 14, 112, NULL, NULL, true),
	(5015, 'eCGzjWtp1ZlMBST8jckwqJN2eXxotKNSbBEF03q9_vYzS3tH7_-vdQ', 14, 113, NULL, NULL, true),
	(5016, '-YPs08Vw30VLoGCZv56jpVDTbIJuWZk9hlw_av6fmIECHUFmQEW0-A', 14, 114, NULL, NULL, true),
	(5017, '3zfqjdrW_IRqzECU8R4D2qHW9JxvGYIlysQvf_tH1GS1J8YklvCFWw', 14, 115, NULL, NULL, true),
	(5018, 'AQNaMFyKW3R_xvhjxj3Cz19sIlUW5nf_59qMP2SgoQRQ9uHMS4sZ_g', 14, 116, NULL, NULL, true),
	(5019, 'Iw3LnTYn0RygPT9JIkukLNIeHsxaBNujFSEM9hqlhXheuZOeYWpfiw', 14, 117, NULL, NULL, true);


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


