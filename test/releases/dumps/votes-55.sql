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
        || coalesce((select jsonb_build_object('until', extract(epoch from until)::bigint) from plenum.long_vote where meeting_id = m.id), '{}')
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
-- Name: acme; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.acme (
    name text NOT NULL,
    body text NOT NULL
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
    decryption text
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
    CONSTRAINT long_vote_ending_check CHECK ((ending = ANY (ARRAY['time'::text, 'decided'::text, 'calledOff'::text]))),
    CONSTRAINT long_vote_phase_check CHECK ((phase = ANY (ARRAY['draft'::text, 'waiting'::text, 'open'::text, 'interrupted'::text, 'counting'::text, 'over'::text])))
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
-- Name: written_vote; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.written_vote (
    meeting_id bigint NOT NULL,
    member_id bigint NOT NULL,
    item_id integer NOT NULL,
    choice jsonb NOT NULL,
    cast_at timestamp with time zone DEFAULT now() NOT NULL,
    received_on date,
    entered_by text,
    version text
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
-- Data for Name: advance_question; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.advance_question VALUES
	(4, '458bf0c7cb76e336b19fbecbdcb85343', '{"kind": "motion", "text": "The roof is mended for 40,000.", "roles": ["yes", "no", "abstain"], "title": "Roof", "answers": ["Yes", "No", "Abstain"], "question": null}'),
	(4, 'c422f64769b95c6f272a8e97a59ae176', '{"kind": "election", "text": "", "roles": null, "title": "Council", "answers": ["Ann", "Bo", "Cy"], "election": {"seats": 2, "method": "limited"}, "question": "Who sits on the council?"}');


--
-- Data for Name: assembly; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.assembly VALUES
	(1, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2026-12-28 11:56:13.768179+00', '2026-12-28 11:56:14.016332+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0),
	(2, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2026-12-28 11:56:14.248959+00', '2026-12-28 11:56:17.511691+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0),
	(3, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2026-12-28 11:56:19.206754+00', NULL, NULL, NULL, NULL, 0),
	(4, '{"call": 1, "preset": "fr-copro", "quorum": null, "source": "France, loi du 10 juillet 1965: article 17-1 A (postal votes; a yes to an amended motion counts as absent), 22 (votes are shares; three proxies), 24 (majority of the votes cast), 25 (majority of all shares), 26 (most owners and two thirds of all shares); décret du 17 mars 1967: article 9 bis (forms are due three clear days before), 14-1 (a form gives way to the owner or their proxy). Left out: the second votes of articles 25-1 and 26-1, which the chair puts; cutting an owner of more than half down to the others’ sum; more than three proxies within 10 % of the votes; charges of a part of the building; moving the last day for forms off a weekend or holiday; the owners’ addresses and lots in the attendance sheet.", "advance": {"days": 3, "form": "fr-copro", "quorum": true, "amended": "yesLapses", "byHolder": true, "otherNames": "stand", "replacedBy": "attending"}, "version": 1, "mandates": {"until": "end", "guests": true, "allowed": true, "presence": "suspends", "perHolder": 3}, "firstCall": null, "majorities": {"ordinary": {"by": "shares", "tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "article25": {"by": "shares", "tie": "fails", "base": "entitled", "need": [1, 2], "atLeast": false}, "article26": {"and": {"by": "shares", "base": "entitled", "need": [2, 3], "atLeast": true}, "tie": "fails", "base": "entitled", "need": [1, 2], "atLeast": false}}, "secondCall": null, "latecomersVote": true}', 1, '2026-12-28 11:56:19.945832+00', NULL, NULL, NULL, NULL, 0),
	(5, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true, "castingVoteOnly": true}', 0, '2026-12-28 11:56:20.393751+00', '2026-12-28 11:56:20.51921+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', '{"format":"plenum-minutes-3","version":1,"previous":null,"key":null,"meeting":{"id":5,"name":"Circular resolution","scheduled":"2026-12-28T12:56:00+01:00","timezone":"Europe/Paris"},"details":{"association":"","kind":"","place":"","timezone":"UTC"},"long":{"text":"","terms":{"names":"shown","preset":null,"isFinal":false,"turnout":null,"majority":null,"showsTotals":false,"endsWhenDecided":false},"until":"2026-12-28T12:56:20+01:00","voted":{"members":6,"onPaper":0},"closed":"2026-12-28T12:56:20+01:00","ending":"time","incidents":[]},"opened":"2026-12-28T12:56:20+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":{"at":"vote","need":[1,2],"atLeast":true,"represented":true},"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"latecomersVote":true,"castingVoteOnly":true},"opening":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":6,"represented":0},"roll":{"size":6,"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724"},"entitled":6,"chairs":["Ada Müller"],"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"","label":"1","moved":null,"mover":"","notes":"","state":"done","title":"Buy a boat?","parent":null,"isProposal":false}],"rollChanges":[],"attendance":[],"mandates":[],"polls":[{"id":1,"question":"Buy a boat?","answers":["Yes","No","Abstain"],"ending":"time","opened":"2026-12-28T12:56:20+01:00","closes":"2026-12-28T12:56:20+01:00","ended":"2026-12-28T12:56:20+01:00","voters":6,"present":6,"by":{"id":1,"name":"Ada Müller"},"tally":[3,3,0],"item":1,"votes":[{"id":2,"name":"Ben Ström","answer":0,"by":null},{"id":3,"name":"Cem Yılmaz","answer":0,"by":null},{"id":4,"name":"Dora Núñez","answer":0,"by":null},{"id":1,"name":"Ada Müller","answer":1,"by":null},{"id":5,"name":"Eva Lefèvre","answer":1,"by":null},{"id":6,"name":"Finn O’Neill","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":6,"represented":0},"outcome":{"no":3,"of":6,"yes":3,"base":"decided","need":[1,2],"tied":true,"blank":0,"tally":[3,3,0],"needed":4,"winner":null,"abstain":0,"atLeast":false,"carried":null,"minimum":null,"electors":6,"notVoted":0,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":1,"name":"Ada Müller","holder":null},{"id":2,"name":"Ben Ström","holder":null},{"id":3,"name":"Cem Yılmaz","holder":null},{"id":4,"name":"Dora Núñez","holder":null},{"id":5,"name":"Eva Lefèvre","holder":null},{"id":6,"name":"Finn O’Neill","holder":null}],"standing":{"roll":{"size":6,"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724"},"proxies":[],"text":""},"superseded":[],"ballots":null}],"seals":[{"line":8,"hash":"a82d6433f20ead236543c47fa8e424108d07db158b2184ae233316a10bdb382f","isChanged":false},{"line":10,"hash":"116e7228d649645baa0c535903de8356c3d25a8d7f601c5864ab272b6b54477a","isChanged":false}]}', 0),
	(6, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true, "castingVoteOnly": true}', 0, '2026-12-28 11:56:22.17975+00', '2026-12-28 11:56:22.255882+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0),
	(7, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true, "castingVoteOnly": true}', 0, '2026-12-28 11:56:22.352351+00', '2026-12-28 11:56:22.480097+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0);


--
-- Data for Name: association; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.association VALUES
	(true, '', 'en', NULL, 'http://127.0.0.1:20547', '2026-12-28 11:56:12.839836+00', false);


--
-- Data for Name: attachment; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.attachment OVERRIDING SYSTEM VALUE VALUES
	(1, 1, NULL, 'Statutes.pdf', '\x255044462d312e370a252053746174757465732e70646620310a000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff0a2525454f46', '2026-12-28 11:56:13.971707+00'),
	(2, 1, 1, 'Kostenübersicht.pdf', '\x255044462d312e370a25204b6f7374656ec3bc62657273696368742e70646620310a000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff0a2525454f46', '2026-12-28 11:56:13.993221+00'),
	(3, 4, NULL, 'Statutes.pdf', '\x255044462d312e370a252053746174757465732e70646620340a000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff0a2525454f46', '2026-12-28 11:56:20.120575+00'),
	(4, 4, 1, 'Kostenübersicht.pdf', '\x255044462d312e370a25204b6f7374656ec3bc62657273696368742e70646620340a000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff0a2525454f46', '2026-12-28 11:56:20.130922+00');


--
-- Data for Name: attendance; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.attendance VALUES
	(4, 1, '2026-12-28 11:56:19.85583+00', NULL, NULL);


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
-- Data for Name: chat_command; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: check_in; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: cluster; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.cluster VALUES
	('fe64c800-db6c-47f8-8eee-e15b5e00305e', '\x7d89fa6a20e448809aa0610efa4bf8b816ffaa69ad104f94926855282bd9e626');


--
-- Data for Name: code_tries; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(4, 1, 'ask-1', '2026-12-28 11:56:19.945832+00'),
	(4, 1, 'ask-2', '2026-12-28 11:56:19.992005+00'),
	(4, 1, 'ask-3', '2026-12-28 11:56:20.0237+00'),
	(4, 1, 'ask-4', '2026-12-28 11:56:20.08128+00');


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
	(5, '', '', '', 'UTC', '', '', NULL, '{}'),
	(6, '', '', '', 'UTC', '', '', NULL, '{}'),
	(7, '', '', '', 'UTC', '', '', NULL, '{}');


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
	(2, 'voting', 'Ed25519', 3, 2, 2, '{"version":1,"description":"","name":"Circular resolution","group":"Ed25519","public_key":"b892a1fee13581bba9962e6cc060795f96ca35f33b7c24340c32efb950f3bbd3","questions":[{"answers":["Yes","No","Abstain"],"blank":true,"min":1,"max":1,"question":"Discharge the board?"},{"type":"NonHomomorphic","value":{"answers":["Ann","Bo","Cy"],"question":"Treasurer"}}],"uuid":"Muc1W4QN7RVkgQ"}', 'JANQ2xQmZKZpkHPWAjRfXod9JQjANkfRMOhNSzveJpM', 1798458977, '1772965050510270406827848970810998565694113024555734312147109601565020713863', true, NULL, NULL),
	(3, 'keys', 'Ed25519', 3, 2, 2, NULL, NULL, NULL, NULL, false, NULL, NULL),
	(7, 'voting', 'Ed25519', 0, 0, 1, '{"version":1,"description":"","name":"Circular resolution","group":"Ed25519","public_key":"4fa421d454cbccdca40274707b452241c65ec2387124de9076d58af3ef7c1e2e","questions":[{"answers":["Yes","No","Abstain"],"blank":true,"min":1,"max":1,"question":"Buy a boat?"}],"uuid":"pz1yPpkLNTh6MV"}', '5HO9dutGymUqnBztN80vpiX3E2f8Rija66wf0kboekU', 1798458982, '4604028306886378367526304256212679909516337879484471678167683852662550358111', false, NULL, NULL);


--
-- Data for Name: election_credential; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.election_credential VALUES
	(2, '26dd6cafdd88779b178892c1483fb3734ca38df0cf917189e03b17624e407d6c', 'fmiuk-14ft8g-p23mi-zrHZ1h', NULL, 4, NULL, NULL, 0),
	(2, '5385baab25c0e3ba8f1377e43381366890118f31c196e3ece80846dcaf8a973b', 'KJeGa-FNgbES-ypjY5-dVsHoq', NULL, 5, NULL, NULL, 0),
	(2, 'ae477759c01045d44766f2da57fc420bfad9b254edb939d92ba857b1a69eac97', '2ZsCk-wHDiLX-reGFV-DjENyz', NULL, 6, NULL, NULL, 0),
	(2, '532f0677b59cfead50346d41a9866c7b1881fde991a4e0c5b7c4666ffbd92979', 'vA888-xr4tCT-kizxw-Pzcfwd', NULL, NULL, NULL, NULL, 0),
	(2, '8f364c195c1ababaf67a4d7a4108c3b1d8ca23d74203ccb9d159ff5ed97f1e9f', 'Y5hvK-ddGw3V-tVzsd-A39MBV', NULL, NULL, NULL, NULL, 0),
	(2, '9818b8e1f46ee00f2841c5fd5be6f6675f799dac45d438d51a884f96b89af4ab', 'KXpDe-ADMgwA-r6ZE5-CDYLGa', NULL, NULL, NULL, NULL, 0),
	(2, 'abc7845a9e3df6a4d323c66f65cc93baaa2ee09465a3571bc657f2370a6f0d83', 'uMPaU-T1kxqv-vy3wg-G1GPxp', NULL, NULL, NULL, NULL, 0),
	(2, '4a239755aa8412e639b57eb86ebdfb670a649ce9fc641df60e22d3b35e878a5f', 'VPbRi-wqhAWs-Gbjkn-wbqJdM', NULL, NULL, NULL, NULL, 0),
	(2, '69919df9d7d0c87d689ad98d5d47b8a11a1ff07484ad4c4fcd30ef5a946fd908', '8LbmU-sAPiUX-ow48Y-k93jpq', NULL, 1, 'oZ9OmQFLWkKzzuEXHRKiKR269IEoPAnLzWYCTQzvPsw', '2026-12-28 11:56:18.457542+00', 1),
	(2, 'ab4b4714bbc5b658240f6d84a8d342e31ab6d2152a7f4c83a38160f38928794a', '8BWhF-wV6wK8-muhtT-dYHaeu', NULL, 2, 'ytZy8M9AiYC6KL0lXzm6maPHGRQ2VrhTfdkC7GapEwQ', '2026-12-28 11:56:18.738306+00', 1),
	(2, '25cb26512d3a55d09c79fd38c000d9efcde33c3d705f271aa04c1af27c5e8d82', 'oikWw-AvCQn5-jxd1D-7KAxZW', NULL, 3, 'qPAH4Nyv500kOeNaNWRCCjORD8fdbXPCvwrVHLGBJLc', '2026-12-28 11:56:19.047715+00', 1),
	(7, 'af15a44abd507ba0c3dbf37dc78d7f0f4d6187c537447a498f63f3e9112267e7', 'PHQfu-qARWUS-EYoCY-CVXQLr', NULL, 6, NULL, NULL, 0),
	(7, '9c3a110acd17f15455e074959d8c5a89c38d100a5da17feb2d900646b0f6f066', 's9NjT-boMXJN-q8YsW-rwkCXg', NULL, NULL, NULL, NULL, 0),
	(7, 'd8916538a0b70379722fc3532665d19b5b8bb4952789a29c9a906f8384b3225d', 'LhYYR-9Jgf49-yUtf4-G1M3mv', NULL, NULL, NULL, NULL, 0),
	(7, '7a45f587b49e43aea8f89758629c442db27e6dc45734616ea651a7e8f0a84a6e', 'eZQyu-ofkP1t-5LYqw-qBcnBD', NULL, NULL, NULL, NULL, 0),
	(7, '1f7b0df9dd904a8559270567592f424714e10daf1174ff39e6454678aafce6df', 'LpENw-veSD4i-tYeRi-ju31tX', NULL, NULL, NULL, NULL, 0),
	(7, '934a6178f88b398e47dffe7a9804f9ba4984eb4998ce7d89c3c7414ebd2a76ea', '61Lv3-UTBfT8-fHrMu-QFuBvn', NULL, NULL, NULL, NULL, 0),
	(7, '14e4448dfbf440963f74ef72da9b67ef7323515e57670f3abc5db97b29799623', 'FPncY-2sKXnG-973cr-RCCKB2', NULL, 2, 'SoPmixx3G04IM8X+Ez0FlvC8edZ0HtiyfqpmTsZlWC0', '2026-12-28 11:56:22.858025+00', 1),
	(7, '0ac1ca34f301331362980251002ee6cd75fff7617c0002acbbd3b014fca6693b', '3KvHH-TcLyJ9-61DB8-LzK3BG', NULL, 3, '/o3u+4NfTkdlUivAFUFARi6xSVKJ619xDcl+iaT73fw', '2026-12-28 11:56:23.090567+00', 1),
	(7, 'ed178d3124e0d87389b3c876d4ec21f0c4cdc0842966bb600814b3ec65012df5', 'g5LYn-BQGGVf-j7hKJ-bS2ukv', NULL, 4, 'dUw/yeLrg0tHw8kAM7vv5QWvweNwgvnNiLclD39F78A', '2026-12-28 11:56:23.32982+00', 1),
	(7, 'a21ee3c09f2f39d3ba46100d5e84c18a57c1a1faff477f47977911bd4bbdce4a', 'qY9X4-e8xQSc-6pvHa-HJMAGJ', NULL, 5, 'b6jC5wIOqnXF7Qps+11yVGRXG/lY5owtRIFozl+XrMM', '2026-12-28 11:56:23.525423+00', 1),
	(7, 'a2925458ec0c748ef0a932d5e7e5305bbc71038fa21560d5300f0de8985cb6e5', 'GrLX6-WmMQEo-qSyfC-ZWtFY3', NULL, 1, 'RJKalvkP3Cnh2rJ8ZGa4yai+PxaZLEI1UOOxvVBnWI8', '2026-12-28 11:56:23.74018+00', 1);


--
-- Data for Name: election_event; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.election_event VALUES
	(2, 0, 'c33b955b1d8e189504631debad4ac882204b07968ceb32076a5079e48739336e', NULL, '\x42454c454e494f530000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303030343600313533313434343731343100303035373134002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b2276657273696f6e223a312c2274696d657374616d70223a2231373938343538393737227d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000323430333530646231343236363461363639393037336436303233343566356538373764323530386330333634376431333065383464346233626465323639332e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303035373400313533313434343731343100303136343032002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b2276657273696f6e223a312c226465736372697074696f6e223a22222c226e616d65223a2243697263756c6172207265736f6c7574696f6e222c2267726f7570223a2245643235353139222c227075626c69635f6b6579223a2262383932613166656531333538316262613939363265366363303630373935663936636133356633336237633234333430633332656662393530663362626433222c227175657374696f6e73223a5b7b22616e7377657273223a5b22596573222c224e6f222c224162737461696e225d2c22626c616e6b223a747275652c226d696e223a312c226d6178223a312c227175657374696f6e223a224469736368617267652074686520626f6172643f227d2c7b2274797065223a224e6f6e486f6d6f6d6f7270686963222c2276616c7565223a7b22616e7377657273223a5b22416e6e222c22426f222c224379225d2c227175657374696f6e223a22547265617375726572227d7d5d2c2275756964223a224d7563315734514e3752566b6751227d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000316166383363353937623839316562363437313766356563383633626639376632343463633232613664353161346238343563396662323464653135396530372e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030313132333700313533313434343731343100303137333133002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000005b5b2253696e676c65222c7b22706f6b223a7b226368616c6c656e6765223a22333337363530353738323234353038323631343938313536333538303039303630323634323431333539333936333932323731353839323734373332353235353931313633323235373135222c22726573706f6e7365223a2234373735393532313632303536393435313739323032373537353732363830353431393238303532343632353738363833383536373639343537393536303637323834393638363430393234227d2c227075626c69635f6b6579223a2238643966353965386331633134666363633438623861346364643435336235333235363833316537323261333366303931663865643266623032643133383832227d5d2c5b22506564657273656e222c7b227468726573686f6c64223a322c226365727473223a5b7b226d657373616765223a227b5c22636f6e746578745c223a7b5c2267726f75705c223a5c22456432353531395c222c5c2273697a655c223a332c5c227468726573686f6c645c223a322c5c22696e6465785c223a317d2c5c22766572696669636174696f6e5c223a5c22613737633638666537643436646639343162393838303463613263633334633762313637346636656334656133646566653131306436643534613761653731375c222c5c22656e6372797074696f6e5c223a5c22356563323366646463646539396234623135303465366630333239323931306336303138616137656638333464346438306263313438383034333531333039375c227d222c227369676e6174757265223a7b226368616c6c656e6765223a2233363730373332383534313836313736373438343233333836383031313037323534353134323930333136333439373037343638323131343632333435353630333230343932393338383833222c22726573706f6e7365223a22393435363735383637373733383938353438303338313831383639373531323233393232363430343930313039373837303236303238363435383236333634313737393330313731343831227d7d2c7b226d657373616765223a227b5c22636f6e746578745c223a7b5c2267726f75705c223a5c22456432353531395c222c5c2273697a655c223a332c5c227468726573686f6c645c223a322c5c22696e6465785c223a327d2c5c22766572696669636174696f6e5c223a5c22363463373938396364393939663735623761336165373936623735613036363736666466646132633232643233363463363165313230353165303434636334655c222c5c22656e6372797074696f6e5c223a5c22326333326166323930383066333462626465643866336532663731333937633362313737373162386163363963346234376535306530343761363332306662385c227d222c227369676e6174757265223a7b226368616c6c656e6765223a2234373637373731323832373235373331303332333437313132373036323131383934393939383935373336333335353436343439343839323631343536383939363435303037363636353739222c22726573706f6e7365223a2232303138313437383037383134343138383234303435343137303337353335313237323738373432323139333731303431303037393730363831363237313730343234353631343739313738227d7d2c7b226d657373616765223a227b5c22636f6e746578745c223a7b5c2267726f75705c223a5c22456432353531395c222c5c2273697a655c223a332c5c227468726573686f6c645c223a322c5c22696e6465785c223a337d2c5c22766572696669636174696f6e5c223a5c22393662626138373263346639313565363966663165373731346231333861666163376437613938303335343531323866643539376462633865393331663736375c222c5c22656e6372797074696f6e5c223a5c22343832303234633837333864333132393935623733363166646339373839646339313566623065306632636338356633643464663164353136306431636466325c227d222c227369676e6174757265223a7b226368616c6c656e6765223a2233343931353832373436333831393533343733303630313037323532363533363735313731353239333834323330343230323232313337313033323438353539313631323839373236323235222c22726573706f6e7365223a2235373237343732383130343138343032373231313032333730333835393830383631343735323339333732313734313933383534313532313435373633333130363733363937363734393233227d7d5d2c22636f656665787073223a5b7b226d657373616765223a227b5c22636f6566657870735c223a5b5c22653139383166356361316431366135373236646530303830366661653539663466353236393030356630363832336636303036376264623735396164643263615c222c5c22623165353438626438326365326163646136663531613161633061393632323062373234633565353162326436343163626566323437613930373833633531335c225d7d222c227369676e6174757265223a7b226368616c6c656e6765223a2233383430303338353135333835363034373538373738373038303838393831393833333435343930383631353732393134313431353234303033333335343437373438393832363931343031222c22726573706f6e7365223a22353638313639393731333032353133383031303132373733323238383833343737303037313138353133343139373436373434393632393333353837313734313834343934313732393633227d7d2c7b226d657373616765223a227b5c22636f6566657870735c223a5b5c22353565653566393130356363393939346539346233323962353039633435396234653531613736303431363365613131306666393437306432353533336638625c222c5c22326534346464373865383937623364356466393638303237646632353739623136333037313565346263653164373633626230366664323339386331393034365c225d7d222c227369676e6174757265223a7b226368616c6c656e6765223a22383236353134343330323832323138313634343839383431363838383438373839383635343639373434343535343534353230303334353433343239303331313734383038333632303038222c22726573706f6e7365223a2236393538343633353136353439323434353131333536393539363138353238353436313637373238323131373237323439363139353739343837383935373230363733343938393433333338227d7d2c7b226d657373616765223a227b5c22636f6566657870735c223a5b5c22323837613732313432363531646464326164363634393061643534386363366537613634653230393062363062653434373036626163363664366537633034625c222c5c22326136326664336535653265303836633034383631306633633631353563313866396236633830613333353039313436336566373934366635343137353862375c225d7d222c227369676e6174757265223a7b226368616c6c656e6765223a2235323738303534333833323330343132323536303839363436333038303935333631373737323133343434323235313233333439323033363234303339343736393138323534353438383838222c22726573706f6e7365223a2236393039333635373632363339373134323735323934353331383939313139363531393135343532393439313834323031333132343930323136303836343337393632363139313535333334227d7d5d2c227369676e617475726573223a5b7b226368616c6c656e6765223a223933333031333437303930393639303936363735363537383333343033303831313932333430373337323631353331343733343831333035373236343038353933333638333035313432222c22726573706f6e7365223a2231383331353439323137313438363338353135393635323939303930313431323234323832363936363230323434363732323335353035333732333035303630343535303131353336343032227d2c7b226368616c6c656e6765223a22383231313232393136363031333038323639333536383837313432343330373031393932393232353639383131313836383830323330343935383038323131313834363635393336333734222c22726573706f6e7365223a22363137383231373234323933323530363839343737313830323134373436383633353435383037353433373732353639333539393933313539313131343033313631353537303538303437227d2c7b226368616c6c656e6765223a2231383430313738303833383936393834343132353733383736373538323736393437303130373730333034333035383938383130353337373030383539323731383139373838393632363237222c22726573706f6e7365223a2232353837373430363730363833353130343836373334383538353534363036343238383132393338333030343033383338373138353131303930303736373038343639333737353936353337227d5d2c22766572696669636174696f6e5f6b657973223a5b7b22706f6b223a7b226368616c6c656e6765223a2236323237373832383931383932303834373837323137313938393337373037343730303834393430393336323335373031373631393633313333323736353031363630323031313136363332222c22726573706f6e7365223a2231333937393139333731393037393934303838343936363039383438383133393339323530333730363835303638313835343732333433363336383932343137343535363433303035303835227d2c227075626c69635f6b6579223a2230303030316139613335383534306533653337363061376364366461306339643662666563663332656565663434616564353333313635396262643938316631222c227369676e6174757265223a7b226368616c6c656e6765223a2236343935343639393034343738353735333335353637353738393038353134333434353832303634343530353534373530313638333533343839383635323730323030373833393933333235222c22726573706f6e7365223a2237313638393832353338303031323930353734383135363434303934333234343234333939343030393738333031373232353039353339303735323131393537363632363637363834393631227d7d2c7b22706f6b223a7b226368616c6c656e6765223a2233353632313530333835373134303134343139363436373731303738333434363439303837393030323238383237373933323235333933363034323837303033313130353432393235323734222c22726573706f6e7365223a22343235373030333237343734363433353434343938303836353731363536383739333837393730313137393639323738363436343537393435333532373433333237343934303137333831227d2c227075626c69635f6b6579223a2230636563313333366630616232313537633966376234646636356266653736643836366635313064336136336635316265393630316435306566363261363561222c227369676e6174757265223a7b226368616c6c656e6765223a2231343635353430393235393332363438363531383738363237313133353234323632323138343636343438363831383538333431373939333134393733363739353231363936393231353139222c22726573706f6e7365223a22313334323730333438353932363233303230303934313833323438353034323533343137353731393733343130313435313935393438343130323034323734313737333331393930333837227d7d2c7b22706f6b223a7b226368616c6c656e6765223a2236323336313636363938373133373032323135303432373136333834303033343036363237373032373835353839323335323632323232333032333432393131303237373835383438323931222c22726573706f6e7365223a22363934343930313536383630353336323732383339383931393433383039303137303037333338393831383734343831313937353530323933393936353932363037303534313237343438227d2c227075626c69635f6b6579223a2266666465613936623662313736363630396462366362333162373161623565383031663536316434343963356233386432653531626537373539653834366339222c227369676e6174757265223a7b226368616c6c656e6765223a22313235373032333133333434333630333737303833383939323930313231333331353138393539313937313836373733303130333035323734383235393936373433323838303634393534222c22726573706f6e7365223a2236353631353935333630323532313839313432373138313839343331333735333636383832383634323631303634343437363231343637333835323736383839303332303431373738313039227d7d5d7d5d5d0000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000303236303132393731643535663432656165333331623063613566613166386334323034376661633733363433313964363364356363636163643533363139632e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303133343200313533313434343731343100303137323235002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000005b2232356362323635313264336135356430396337396664333863303030643965666364653333633364373035663237316161303463316166323763356538643832222c2232366464366361666464383837373962313738383932633134383366623337333463613338646630636639313731383965303362313736323465343037643663222c2234613233393735356161383431326536333962353765623836656264666236373061363439636539666336343164663630653232643362333565383738613566222c2235333266303637376235396366656164353033343664343161393836366337623138383166646539393161346530633562376334363636666662643932393739222c2235333835626161623235633065336261386631333737653433333831333636383930313138663331633139366533656365383038343664636166386139373362222c2236393931396466396437643063383764363839616439386435643437623861313161316666303734383461643463346663643330656635613934366664393038222c2238663336346331393563316162616261663637613464376134313038633362316438636132336437343230336363623964313539666635656439376631653966222c2239383138623865316634366565303066323834316335666435626536663636373566373939646163343564343338643531613838346639366238396166346162222c2261623462343731346262633562363538323430663664383461386433343265333161623664323135326137663463383361333831363066333839323837393461222c2261626337383435613965336466366134643332336336366636356363393362616161326565303934363561333537316263363537663233373061366630643833222c2261653437373735396330313034356434343736366632646135376663343230626661643962323534656462393339643932626138353762316136396561633937225d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000313734623632663363643937326437346465613939663432303235343363616432326132346363633965636638323736326164373166643737633562363434632e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303033353600313533313434343731343100303137343330002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e223a2232343033353064623134323636346136363939303733643630323334356635653837376432353038633033363437643133306538346434623362646532363933222c227472757374656573223a2231616638336335393762383931656236343731376635656338363362663937663234346363323261366435316134623834356339666232346465313539653037222c2263726564656e7469616c73223a2230323630313239373164353566343265616533333162306361356661316638633432303437666163373336343331396436336435636363616364353336313963227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000633333623935356231643865313839353034363331646562616434616338383232303462303739363863656233323037366135303739653438373339333336652e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303031353000313533313434343731343100303137313135002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22686569676874223a302c2274797065223a225365747570222c227061796c6f6164223a2231373462363266336364393732643734646561393966343230323534336361643232613234636363396563663832373632616437316664373763356236343463227d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(2, 1, '35cf4f1c5b703616261aad692049b199dd6fa365a6854ba93e3c4d54ee1c285e', 'oZ9OmQFLWkKzzuEXHRKiKR269IEoPAnLzWYCTQzvPsw', '\x613139663465393930313462356134326233636565313137316431326132323931646261663438313238336330396362636436363032346430636566336563632e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303731323700313533313434343731343100303137343434002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a224d7563315734514e3752566b6751222c22656c656374696f6e5f68617368223a224a414e513278516d5a4b5a706b485057416a5266586f64394a516a414e6b66524d4f684e537a76654a704d222c2263726564656e7469616c223a2236393931396466396437643063383764363839616439386435643437623861313161316666303734383461643463346663643330656635613934366664393038222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2230373563616631393138313531373661613936316235646161346132373031633435376361396537353735613332363063353836346639376561623665616639222c2262657461223a2231333935373364653861663263313562303965343837326432303961643435333932303538666232353835326431373935313635376435353930326237333063227d2c7b22616c706861223a2262366339363638666534353431323664656164393531323761633561313665313933366433656633613934623432353138636266356666353566663037623862222c2262657461223a2262353738636135626233613161313839303332633333396230346166616562663939613535633765303061363436333837376237323933633630383835616334227d2c7b22616c706861223a2261646430303365333466383862363739626636346334353861663139366665313436396664656334666232353431316533323333663630323937343934663037222c2262657461223a2263343666626434376565353832663937366239643964343264623537386233333935356362393733303131643661353734396666616466326434616639343835227d2c7b22616c706861223a2239383136306135636435623131323036386161303562626533633261663166653930623233306465393536326165393365393963346137613462303365313135222c2262657461223a2237303662303637383332303137643737623066643833663730393165306439313239393532656431303338623966393737386466663937373064326165646133227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a2231313431353738373136393735343538363531323037303431353033373139333539303339353336383939343433333739323735353933393538313735343830343434353333313932363930222c22726573706f6e7365223a2231313931363132333533383332323130393230383439373537363433363731373131303032333830303530383934383433393533353532383532353538313536353731313631393734323738227d2c7b226368616c6c656e6765223a223130333337383030363534303533363631383835373538353030313835393033383230363231323432383030343936373931313134303539343638313835363735373430313232393239222c22726573706f6e7365223a2231333934373033333037393132383331373031323830353039353430303838393630323537313731303336393439373831333535373531383539313630343933363432353833323639383232227d5d2c5b7b226368616c6c656e6765223a2235313731383431333537393335383530343431333937393237393335393834343338353330333631383331383333363138303337363639313632333734323630373631323738313037393035222c22726573706f6e7365223a2234333336303534323531343837393833303134363433343631323535363632333635353438353638373237313738303737313434373730343432323231303032373133343332373532303736227d2c7b226368616c6c656e6765223a2233393333323831313931363635393739343131383438343836303330383131393837363534303138383332313230303436383134333430363939313938323239313633353733383937343031222c22726573706f6e7365223a2233353431333930383933373236323931303633323530393437323435333637383137363136343734383635353333373534313534333332393537303530323135313538383233353637353733227d5d2c5b7b226368616c6c656e6765223a2233383533363936313932393834393134303132343035333536303534303732333836333035333238393438313533363234323639323138313331353735343538363632323033343934303434222c22726573706f6e7365223a2234303033303838363638313032373633313736363330303631393632333334363338303933363734303838363238383933303933393332383431383930333931303438313138313238313431227d2c7b226368616c6c656e6765223a2234353032353331303731343933363935303836343632323432303331363839383633353330373832363835333532313130333331323835303039313832393339333632383436313133383438222c22726573706f6e7365223a2232323231393534393734353535363237363136393835363037353838383031363337323539343931383437353531323032393135343838373533313436333733323733353037313233363435227d5d2c5b7b226368616c6c656e6765223a223737353932363739383436383436343535323739323837353737373736333133333037323239333131373937333130313032323732383737343632333735373530333438303832343333222c22726573706f6e7365223a2232373035323637393036333931393137333837323230333232353935393038383539363630393030313434383936363230363638343236343636333035353432343636323035323837383931227d2c7b226368616c6c656e6765223a2235333231363932373432373635323337333234363335303138393739373636373633303138313739313638323837343337313536373436323838313133303633323632353034393035313331222c22726573706f6e7365223a2234373339353332323433333437333338383633373832363831373333333032353233303430383138343331303834383333313235323138313738363237313739313130313138373032353736227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a2235383234323535373738323537363831353831393336353734383239323233373136343334303938313832393037343832323932343639323838323334303638363837373638353235353931222c22726573706f6e7365223a2237313632383438393339363531373631393735393335393333363239303433393830393536343130373538333533303035303137393934303634353931323234343435333138353736383136227d2c7b226368616c6c656e6765223a2231313538373835323432313932343136373332383538303438353835323031353531343736313036313333333836363036363335333233313030383434363935343034363033393338353636222c22726573706f6e7365223a2231323231343236343239373334373532383934323233323033313933343336313136333932393133373738393935393038323631343631353632363034323531333038393534373633323536227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a2234333937323636393235393739303532353039323732303737323630373930383931373133353335393934303031343733373936333435383430333537323735353734373133313532363739222c22726573706f6e7365223a22353830363637343033373739373436323237303934373739313434333637343538343335363138363431313136323931383137313832393933353031333236303737303235353337333337227d2c7b226368616c6c656e6765223a2232323037363332343138373638393334323833333030343134363134313532303732393036393433363539373234333239353039363034333433323737393933383132363138343730353739222c22726573706f6e7365223a2235313630343335303535373234363930343739323337353339353130313337373532333139333732303435323936383136333531373739343339333434313631313338363138343031353938227d5d7d2c7b2263686f69636573223a7b22616c706861223a2261653237373363303733633463343462626135366564303732633439356430303634653465656530633663636535353935653963636634623561393966653266222c2262657461223a2266663563363034663336643134663736323862303631643437633464656364363232616130316335326365613761373063333531303830356363613939393934227d2c2270726f6f66223a7b226368616c6c656e6765223a2231323738383336383532363534323237343437363231363635383139363332343736393730333831323038313739323631303536303635333339363730363931353432343033363536343738222c22726573706f6e7365223a223833363030303433383934353838353235373334333930323631373038393733373735373738333438303232313531343534363236393831363330353630313136373731323630353930227d7d5d2c227369676e6174757265223a7b2268617368223a2277497579504f4c4977424461344a657562456150313335346a7a425666426f6c35657773596367492f4377222c2270726f6f66223a7b226368616c6c656e6765223a2234343335333439323134383436343331393734373730393634303532303435323130353336383237343939303131363839313230323230343936343936373430363239303130303733383636222c22726573706f6e7365223a2234363638323435393233383436343533303137393038393931393733383931303932383131393733353536333338383830363139313934323730333438333039363430353333303031343037227d7d7d0000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000333563663466316335623730333631363236316161643639323034396231393964643666613336356136383534626139336533633464353465653163323835652e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313434343731343100303137343135002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2263333362393535623164386531383935303436333164656261643461633838323230346230373936386365623332303736613530373965343837333933333665222c22686569676874223a312c2274797065223a2242616c6c6f74222c227061796c6f6164223a2261313966346539393031346235613432623363656531313731643132613232393164626166343831323833633039636263643636303234643063656633656363227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(2, 2, '1f06d2a1e98a47de9e339f814b8499a2eba0615b12effecfb5895d5d25cc3f88', 'ytZy8M9AiYC6KL0lXzm6maPHGRQ2VrhTfdkC7GapEwQ', '\x636164363732663063663430383938306261323862643235356633396261393961336337313931343336353662383533376464393032656336366139313330342e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303731323700313533313434343731343100303137303536002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a224d7563315734514e3752566b6751222c22656c656374696f6e5f68617368223a224a414e513278516d5a4b5a706b485057416a5266586f64394a516a414e6b66524d4f684e537a76654a704d222c2263726564656e7469616c223a2261623462343731346262633562363538323430663664383461386433343265333161623664323135326137663463383361333831363066333839323837393461222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2262643332376231393336343437396235363565386335636261613038316438653733313432376465663836636132396139323535326633623165346639356364222c2262657461223a2265303033653032376333666161653738653333363833393836353936643536383965373338353232363733636531666634636335643438376538396133393931227d2c7b22616c706861223a2230616437616166613333376562316335303861613966383465656136383332366233653838356261626566383536636464333432393333373533303465616434222c2262657461223a2239303136323030366563346266323237363735386564393731313337316338323531656665646661643263353665633263613564346536626435626133323733227d2c7b22616c706861223a2230396437646234613264656665393234646361336632363965346433646262663266383939323333303564666465616165376235363932616363316632363837222c2262657461223a2230323031316361336531353837666535353837313835343233373662323738306336376266303961666138613431616638343637636333333463653035613331227d2c7b22616c706861223a2231336639313439316565323661356266366231623466613965393164663437653966616131336339313933383437356235373565343961316564636339303933222c2262657461223a2237656662323135306538646566663837383637353865396136323033343234633230376137353437616331363634633831663935613866346334323732336137227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a223635353831303532373935373732353935303235363137383433303235393337343938333331333430313230353831373837333636393432383634323231383032383831393731343235222c22726573706f6e7365223a2231383838303437343136313933353333323835373736323433393834313134383932393830343637323433393130373031323530303731373132383036323830393137363634383633393432227d2c7b226368616c6c656e6765223a2235313936303036383930393235323232363333373133363030393737353930393832373539323635313334373237343932353532383333363436363535333430363430363235333233363437222c22726573706f6e7365223a2234323537383434373239343231363239373335313032363537373639353934353130313039333331303133313837373131363334303732363739313139303232393139393635303235333437227d5d2c5b7b226368616c6c656e6765223a2235333931383133353430303532363035363536333834383832393230313238333632333538373236383731363232353530343030363334363232313036363032343137363036323834333635222c22726573706f6e7365223a2234313330343535363335343935353332363036373933323836363531383638373330383238303931303032363034303237303334333832323135383036333133323735343832303931313437227d2c7b226368616c6c656e6765223a2234333735353330323538363133393636373137383338393234383634303032303231303434363536313035323131373934323035343431383738383935323535333739333835363333393536222c22726573706f6e7365223a2231313231393835393536303639333230333736343630353833313530333030323431313131383435383830353836363637303934393031353132393639373431313134363533383938383539227d5d2c5b7b226368616c6c656e6765223a22333536303930303134373537363738353730343936393533343233333537393437383530313731383131303933383332393736363634383334373235373439303939313134353037393835222c22726573706f6e7365223a2232303934383834343932373432363333373731323735373336313633333732343731353030393634333737343639383338373834343532303538313837323237343032313134383430323232227d2c7b226368616c6c656e6765223a2235343836393134373635353232313333393632363730353430343835303332393339393236363131383831343535383131383031373332333632343833333236303633393533303432383631222c22726573706f6e7365223a2234393630393731383539323632353631333833333939303430363437303630343238393933353238353038383734353933343337363232333836323632373935303934363136353330323036227d5d2c5b7b226368616c6c656e6765223a22333937323331323133393330393538303838363837313538313138323136313137393030393634333530393930313032343631353332303535383831393332313039313939333837323731222c22726573706f6e7365223a2231333236343136383939343331383637373333373231303033363937373532353736323231313438353139363038393831333937313933363430373635363431383931383837373332343532227d2c7b226368616c6c656e6765223a2233303337383732343234303832383234383236383931303734393231393838393437313130383236373938363136343432393136323431373137303031353132333436363139353532303635222c22726573706f6e7365223a2232313638303632313739343030383731373332343738333837353731323838383030333535343338353231353433383731313731343935383537333034343635343538393639343633363335227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a2234333739363839373031313130313831303935383737313534343538323531333433373934363931333235343236343634393930343636343837303733383434363235383038323233343438222c22726573706f6e7365223a223938383335303234343133313130373433363335303335353136383236313138393539313431383734343131353931313630323330343335383034373336313338303937343436383830227d2c7b226368616c6c656e6765223a2232333032373935323332323036313434303232383336353431383936393638393138303530303437303332353336313333373333353333363338363838393838373136343138383534333636222c22726573706f6e7365223a2233353834333335383734393833363934323439393536353437303033303731353335353434363833313038343530313835343533363238343539363836303831343532313430313437373331227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a2234313231353434323732353731323539333138333434393033323135393137323134333433393232383832363035313234343531363430313532323930303733353131333234393338333031222c22726573706f6e7365223a2232353739393839353230363336313734323737313034393131373834353836323831303633303039303938383838313730363139383736303235343133343435353138333834353736333837227d2c7b226368616c6c656e6765223a2236393832343731353337313138383836373137353139373738343437393638333636323336333933383530363134343932383631383036333837303633373836363232313137383235303835222c22726573706f6e7365223a2235343838393933323332323735333633333139343639363232323436383235393432393533363436343834383236373935393631323134373134353131313839323237393632383136373935227d5d7d2c7b2263686f69636573223a7b22616c706861223a2236623265363563613561396166386265373835373464356261346261363635383138666235366662373839616538643531663638643366393638376534663637222c2262657461223a2236323131396433346337643132396236366565613934633663623865373034613766333966393930323336316265386265356134353666353462366533343061227d2c2270726f6f66223a7b226368616c6c656e6765223a2233313638313734333830373739303739383134303935373039333936373934373134393234363438323031303738343632323734353933373630333939383336393032303931303932363331222c22726573706f6e7365223a2232313938393737373239373835363931393937303531343830383539383635313231353437383730383533343335333833373933353332303134353036373038313535353634343733303730227d7d5d2c227369676e6174757265223a7b2268617368223a2247665773794f347567727a3256395677315644415453676f4e746849464f596671535438666a2b66317167222c2270726f6f66223a7b226368616c6c656e6765223a2236373239393839353837333232343334303930323333333437313238363632343536313536383630323430303632333831333330343038363734363838333737323333343734383137383630222c22726573706f6e7365223a22373532333739343035303237343132363537333236323137353832353638333630323730303737353830323137313133313834393236323939333932323139383133323333323635303037227d7d7d0000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000316630366432613165393861343764653965333339663831346238343939613265626130363135623132656666656366623538393564356432356363336638382e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313434343731343100303137373431002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2233356366346631633562373033363136323631616164363932303439623139396464366661333635613638353462613933653363346435346565316332383565222c22686569676874223a322c2274797065223a2242616c6c6f74222c227061796c6f6164223a2263616436373266306366343038393830626132386264323535663339626139396133633731393134333635366238353337646439303265633636613931333034227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(2, 3, 'ab7a989709bd7bb596e38f82bb12502944122d9759b55fa1a1723152ffeed828', 'qPAH4Nyv500kOeNaNWRCCjORD8fdbXPCvwrVHLGBJLc', '\x613866303037653064636166653734643234333965333561333536343432306133333931306663376464366437336332626630616435316362313831323462372e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303731323600313533313434343731343100303137333131002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a224d7563315734514e3752566b6751222c22656c656374696f6e5f68617368223a224a414e513278516d5a4b5a706b485057416a5266586f64394a516a414e6b66524d4f684e537a76654a704d222c2263726564656e7469616c223a2232356362323635313264336135356430396337396664333863303030643965666364653333633364373035663237316161303463316166323763356538643832222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2230646361366231656131376164303365663966343339313334313765333633333662386434326130613165326637303561326235646364323662393733613537222c2262657461223a2232353962353135613561613639643939653132313565303764316239383731313837343666323265643536653566393266323535356134316632303837333663227d2c7b22616c706861223a2238336535303333393364346466663861636163626534636464366165313136366432326432346531346635636132313039663333626432383164336438623434222c2262657461223a2264666131366164356136626465653135306263343561313666396364656435633762303036363031613430646137333137313035386662356630386431623435227d2c7b22616c706861223a2231386336633139643833393339383432626438626239656436393565326135303137626664626465653736303862306338623931663839386431373336323661222c2262657461223a2263303965623862653633393336313966616266326534393837393138656130303032393632373636303661373437356232336236383562643037666330383261227d2c7b22616c706861223a2234623134383166356634646634323839653463306134386638643538626239316264323738306333396337656539363633316531616436346533303633393332222c2262657461223a2237633966346264306437313338343562663164663239373231653834373337393465613438356462643064333639666561366532666534623737396139373265227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a2236353837333633373131373734323537343238373830353835383234303934353737333736363438323931383538323133373934353537393239363231333439363637393432383931303038222c22726573706f6e7365223a2235383638333032353439333635393031383331333531373138333938393330303336333532383033353733303533363335373037303732343837303036383530333035343034323035373039227d2c7b226368616c6c656e6765223a2237323134383737343133383336343937333132313737333436393737303535333333373135363732373034363335303932373534303236363836323430383834363832353330393939353434222c22726573706f6e7365223a2236343231323837313235303131393237333538313937343233363630333439363838343633373231303138303837323632383633303632323438343333343831343939363033333739383936227d5d2c5b7b226368616c6c656e6765223a2234343035363338313932373637383131343332373030373938353034353430383037333437343635333836353134333239343437343033383730383739313130373737373332323933383337222c22726573706f6e7365223a2236323730353634303236353131343738353536333933313434353134393832393930353234383939363132353336363438343134323833333134393437363438333333383132353736323337227d2c7b226368616c6c656e6765223a2234353331363632353731343334343935303935343733313837323830373934303632313732333037363835383037363032353635303139303932383636323730373232353034323731333738222c22726573706f6e7365223a2234313133393634353032313935343736373337383735393736383732353938343134353038373533333330363231343037383837303538313237313330363930343836363033363638343132227d5d2c5b7b226368616c6c656e6765223a2236383832323532393639393738333935313239393935303730383934363436373135353935333839343231393632373236313231303630313435373232343239363938333839323030313231222c22726573706f6e7365223a22343631323430313339303833343439303439373438313833323637393531313339303934353035373231353230313736383133393236373135353433323731373135343132383331333734227d2c7b226368616c6c656e6765223a2234333130373836303832363236313737363232353234373136323036303437333531363933353637323132303039363731313739363333393934333731303234363936363438333636393030222c22726573706f6e7365223a2236343534333030393639373430373838383534383339393533373739333134323939363339323034363035333533363330343435323634363037313436383434393030343433313930313731227d5d2c5b7b226368616c6c656e6765223a2233383233323737313633353539313639313933353139323635373834333832363931303336303336333737393139353531303731333538343437393131343639353437383838353238333530222c22726573706f6e7365223a2234323336383730323237353535343339363037363134373735333332333331333935333337343331323230353733303338343434323134373736303234303239373933343434333735393533227d2c7b226368616c6c656e6765223a223831323535353932373534353732353735343037383334313131373430353431323636303539363635353732323131393832393534303135343932373632343537313230353133303631222c22726573706f6e7365223a2231323135373136313138393431393331323530303930363130393933343536363439353230393339393739363532343232383231333637313333343639363930323032353336323139313030227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a2234353934313338393030303137363332373232323434323332343831303636393736383931313637303837333535313032313931383932373738323135333638333530303737323330333537222c22726573706f6e7365223a2235373438353533383537333239383730323234353130313430373933393435323831373735393535353836313936393436343232383835323835393430343134373438323830363330323235227d2c7b226368616c6c656e6765223a223534333434343032343132353836323637323733383830373730383132353534313439323936363933323239333237383131323236323639373431343530343531393735333236343236222c22726573706f6e7365223a2231363936303134393431383937383737343134373039363737373932333839303237303935363636303430313539393939323934303338343939383832383336373432393234383639303437227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a22363634373834303931323237363438393039353037333536383131383134373930313335363037303034323834333332393930323535383130383533343530353434333833393439363535222c22726573706f6e7365223a2234383537343334333730343834313437353332373037393433353038343037383238343635363936353230383934303132313430373037373132353531353035333833383538303438303530227d2c7b226368616c6c656e6765223a2232393837383836383838353131323838353836383038303134343337353431373035343038393336313235373439383734333138343837343731313436393635353333313536323135343230222c22726573706f6e7365223a2236333635353237333136373431363731343737363539393432353836343434373535383933323831303732363631383731343432363634353033333732303433303132363734383532343933227d5d7d2c7b2263686f69636573223a7b22616c706861223a2263386262376562343366643331636331633532343735333432393732396538303339306438373665636331383038333033323665343764393566633534383763222c2262657461223a2238376237663663363735373039306661306562623262366635303766306162353865353065663131336639343639643735623433663266666263383161346463227d2c2270726f6f66223a7b226368616c6c656e6765223a22373238353438333930383930303835353431333233353437373537303133353731363438333134303534343031323130343231353539353234323738383833333334303639323439333138222c22726573706f6e7365223a2231323439383630303830313334313538313639363335333237343033363630363734373839383930363630363530333639323434383435343737313432343537323638333736373132313735227d7d5d2c227369676e6174757265223a7b2268617368223a223455764e495a5a6274564c2b547643506e35477261745662312f6d314d30687a74676751634f52652f6449222c2270726f6f66223a7b226368616c6c656e6765223a2234323135363332393536353632323431323336393532323936313832343634353433323035393630373031343936393230353734323337373535333438393737363237373334353133323437222c22726573706f6e7365223a22333330333939363539333134303035343737383234313435393233333236363732323836373739303036313239333134393532373733363833383332393039353738373930393936373037227d7d7d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000616237613938393730396264376262353936653338663832626231323530323934343132326439373539623535666131613137323331353266666565643832382e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313434343731343100303137323734002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2231663036643261316539386134376465396533333966383134623834393961326562613036313562313265666665636662353839356435643235636333663838222c22686569676874223a332c2274797065223a2242616c6c6f74222c227061796c6f6164223a2261386630303765306463616665373464323433396533356133353634343230613333393130666337646436643733633262663061643531636231383132346237227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(7, 0, 'f21e9015968127ab675c36274d37575552376744572b7b8efe2b7c738e1b42c2', NULL, '\x42454c454e494f530000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303030343600313533313434343731343600303035373231002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b2276657273696f6e223a312c2274696d657374616d70223a2231373938343538393832227d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000653437336264373665623436636136353261396331636564333763643266613632356637313336376663343632386461656261633166643234366538376134352e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303034333400313533313434343731343600303137363532002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b2276657273696f6e223a312c226465736372697074696f6e223a22222c226e616d65223a2243697263756c6172207265736f6c7574696f6e222c2267726f7570223a2245643235353139222c227075626c69635f6b6579223a2234666134323164343534636263636463613430323734373037623435323234316336356563323338373132346465393037366435386166336566376331653265222c227175657374696f6e73223a5b7b22616e7377657273223a5b22596573222c224e6f222c224162737461696e225d2c22626c616e6b223a747275652c226d696e223a312c226d6178223a312c227175657374696f6e223a22427579206120626f61743f227d5d2c2275756964223a22707a317950706b4c4e5468364d56227d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000633933353663383535353761626436366139623034393032663632616266636466303230636437336538613632656466376665336534643731306633333033632e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303034333300313533313434343731343600303137353031002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000005b5b2253696e676c65222c7b22706f6b223a7b226368616c6c656e6765223a2233343335333938393532393336373231363633303136343639313536373437363033333331343237393133343938373939333035353436313039333033333337373839323233373639303238222c22726573706f6e7365223a2234353139383336323936343136333932343430383536303238393731313835333031333532343037323637313638303030333536383136393936333638313730333730343235353331363130227d2c227075626c69635f6b6579223a2234666134323164343534636263636463613430323734373037623435323234316336356563323338373132346465393037366435386166336566376331653265227d5d5d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000623165656630396335373431306639303333653265323666363130633536643639326339313964333364336430393139663634356339636163323731356234332e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303133343200313533313434343731343600303137303437002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000005b2230616331636133346633303133333133363239383032353130303265653663643735666666373631376330303032616362626433623031346663613636393362222c2231346534343438646662663434303936336637346566373264613962363765663733323335313565353736373066336162633564623937623239373939363233222c2231663762306466396464393034613835353932373035363735393266343234373134653130646166313137346666333965363435343637386161666365366466222c2237613435663538376234396534336165613866383937353836323963343432646232376536646334353733343631366561363531613765386630613834613665222c2239333461363137386638386233393865343764666665376139383034663962613439383465623439393863653764383963336337343134656264326137366561222c2239633361313130616364313766313534353565303734393539643863356138396333386431303061356461313766656232643930303634366230663666303636222c2261323165653363303966326633396433626134363130306435653834633138613537633161316661666634373766343739373739313162643462626463653461222c2261323932353435386563306337343865663061393332643565376535333035626263373130333866613231353630643533303066306465383938356362366535222c2261663135613434616264353037626130633364626633376463373864376630663464363138376335333734343761343938663633663365393131323236376537222c2264383931363533386130623730333739373232666333353332363635643139623562386262343935323738396132396339613930366638333834623332323564222c2265643137386433313234653064383733383962336338373664346563323166306334636463303834323936366262363030383134623365633635303132646635225d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000613366613939656361363161383930313535616566333730343565386466373562343562623534353064656261653663336261376635393637333837313631302e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303033353600313533313434343731343600303137333537002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e223a2265343733626437366562343663613635326139633163656433376364326661363235663731333637666334363238646165626163316664323436653837613435222c227472757374656573223a2263393335366338353535376162643636613962303439303266363261626663646630323063643733653861363265646637666533653464373130663333303363222c2263726564656e7469616c73223a2262316565663039633537343130663930333365326532366636313063353664363932633931396433336433643039313966363435633963616332373135623433227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000663231653930313539363831323761623637356333363237346433373537353535323337363734343537326237623865666532623763373338653162343263322e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303031353000313533313434343731343600303136373136002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22686569676874223a302c2274797065223a225365747570222c227061796c6f6164223a2261336661393965636136316138393031353561656633373034356538646637356234356262353435306465626165366333626137663539363733383731363130227d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(7, 1, '409a6b8926fd56ce1bdb8c4b02113f465b97f99d3b5d0ae22fdb7a4aea6e9942', 'SoPmixx3G04IM8X+Ez0FlvC8edZ0HtiyfqpmTsZlWC0', '\x346138336536386231633737316234653038333363356665313333643035393666306263373964363734316564386232376561613636346563363635353832642e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303633363400313533313434343731343600303137323334002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a22707a317950706b4c4e5468364d56222c22656c656374696f6e5f68617368223a2235484f3964757447796d55716e427a744e383076706958334532663852696a6136367766306b626f656b55222c2263726564656e7469616c223a2231346534343438646662663434303936336637346566373264613962363765663733323335313565353736373066336162633564623937623239373939363233222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2238663963313661333332616638316661313766383265353035323730636463653564383964333031346239623131653731646536623363363634373061363135222c2262657461223a2234303236633838663839386331616663643932666563326638363136643737656339366366343361376536383433376137396430373762373933343736636137227d2c7b22616c706861223a2261323934613934613636646238396132643461613135383264346462313266343861623731653332653834336136626263626134636463666166353066343438222c2262657461223a2261373138323565313933643638346133303336643935393461363731646433613031653435303139396334373763346637363061393537626261656431386230227d2c7b22616c706861223a2266613432626234373533386330386133363130626361656434663233333932636138373337616163613061306134386662653337383236613135653366653265222c2262657461223a2234383935313336363136353562343363353535613337626434623939613463306230303262636434313335663535643130653564353663303837326233323639227d2c7b22616c706861223a2233643536643963623633376139653465323237623065333738366533386634353930343232353434313934343463643339353639316334386562323363303264222c2262657461223a2263326537366534633664303234366637623166623264343831663530336535336230643564323939323331306561623234316634313936633236383765376363227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a2236313734333930343832393230363736393137313931323335383131383938303631383933373433343737323833363736363031363639313334383633323230303937363930343335323732222c22726573706f6e7365223a2234393238343531393338373832343939383537343039393235363139343130303130343239343737383630333434363339343530303735303934303431313535333430313136393836383434227d2c7b226368616c6c656e6765223a2236313737343635313532323635363636363039383035333233343639353832343139353231363133393933343033353237393733373938313537313432373232393433393032363130303139222c22726573706f6e7365223a2231323338313536303934383634343936383032383838383538383233363931353530333639373235353339333933373535343237323033303535343239363830383033363533303538353037227d5d2c5b7b226368616c6c656e6765223a2235353334353633393338303630383435393933333434393636393931393937343139363834343137303833393638373536323338353131383534373137323732343538343737333033343834222c22726573706f6e7365223a2231383139303430393537393730333830343731303138373439363234353036313735323231333830383939343737303831383238353433373631373937383131323634343631313031363138227d2c7b226368616c6c656e6765223a22343233393637383739363134353739363133353638363331333136323537303730393039303936343737303133393633343730393638333638353437363838343732353431313438353537222c22726573706f6e7365223a2232313638343639343032313238383534303137313932373133353936313734363931393432333830303233323936333030373339303635353539373131333335313934333632353337393739227d5d2c5b7b226368616c6c656e6765223a2237303931313234373332383135323931363830323735343834373932343131323035383534353331343539363838323139353133333933333136303835393833353131323639313638333131222c22726573706f6e7365223a2235333339303338343633353430373033303130353232323335383939363835333638323930313930313831383032363839343432383034333039383531383936343039323232383330383635227d2c7b226368616c6c656e6765223a2234353434303333353236313634383136353936343439313839343939313732383930323433373937303534393739383133383234363339303433373534363534333433393230313333343232222c22726573706f6e7365223a2232343034333232303636323438393731303230313032393730353737383531343234313132313535363938313430393437393135323138313136313631313637343837333935323730353537227d5d2c5b7b226368616c6c656e6765223a2232303433363838353031313939373237313035353535313431363839343631303333383336303932323232343932343436383038373635383939383836313638373338353735373730383233222c22726573706f6e7365223a2239303031343730373931383535343837353038383033313037313330303738383130353832343436363431343334393136313533363939393531383238353530323039393933303038227d2c7b226368616c6c656e6765223a2232373433373330383536373136303931353234353136353837393133303631333334383734353739373030303831373933373638353832333739343437313832323738363437323330393139222c22726573706f6e7365223a2232313532363432343233313834343435373833343436323539333636363038343438353636323032393832303435303032383539313833373535343131363335373736303535343333383632227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a22323333373933353637323530353334313238333334343137313338313836313936343037393231373432353636383736323139333139393931323530383137353738353135363635373436222c22726573706f6e7365223a22363838323536343231323233333938343436393236383432363538303132393833323738393236383439333639313937323839383237333531343737393738393739383932383530343835227d2c7b226368616c6c656e6765223a2232373232333835303533383431393437303938303637323434353434393834323034353130333033343337383639333837343939313330383132373239393936313033383634393230343539222c22726573706f6e7365223a2231373233393739383831393636383537393232363736353631363632373433333737383530333735303930373634333031323332373338303239383837343231323137373635363332373337227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a2231313233383634373334303536313032303830333235313136393139313739343032343633313136323538353032333837303532343431333135353533323236373032363734303135393333222c22726573706f6e7365223a2236353738393637363532373136343635393935353439343935393132323036323531393333393836343937343132373335343933373135373633383535333830383437333135373933303637227d2c7b226368616c6c656e6765223a2236303633333034373732373634383133373532313232343139313135353437313939323631323836343033393431323234373430383230363530343233343433323537313838323230333436222c22726573706f6e7365223a22363339363335353731363636313338393131303136373431353033363335313333393833303430333038333337363730353632323939353438363332353930313135303931383531353234227d5d7d5d2c227369676e6174757265223a7b2268617368223a22654330534b305577524a7a703038507031515839726f6e7738664b457875577a6c48766b4e616c654c2f38222c2270726f6f66223a7b226368616c6c656e6765223a2235373235313438313130343436353238383338363936393930363031383134323530333230303539323731333834333932353238313932333439363339353737303235373031323537303032222c22726573706f6e7365223a22343030313639343939353035353430313737373637363935323336393934343835373837353135303832373438383330343033363931323034343637313033353931393138353333353230227d7d7d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000343039613662383932366664353663653162646238633462303231313366343635623937663939643362356430616532326664623761346165613665393934322e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313434343731343600303137373235002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2266323165393031353936383132376162363735633336323734643337353735353532333736373434353732623762386566653262376337333865316234326332222c22686569676874223a312c2274797065223a2242616c6c6f74222c227061796c6f6164223a2234613833653638623163373731623465303833336335666531333364303539366630626337396436373431656438623237656161363634656336363535383264227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(7, 2, '3cd16968f8150c1e2ecfa7b2b3c477609e701af830a8bf583f3df3864c26394a', '/o3u+4NfTkdlUivAFUFARi6xSVKJ619xDcl+iaT73fw', '\x666538646565666238333566346534373635353232626330313534313430343632656231343935323839656235663731306463393765383961346662646466632e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303633373200313533313434343731343600303137343631002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a22707a317950706b4c4e5468364d56222c22656c656374696f6e5f68617368223a2235484f3964757447796d55716e427a744e383076706958334532663852696a6136367766306b626f656b55222c2263726564656e7469616c223a2230616331636133346633303133333133363239383032353130303265653663643735666666373631376330303032616362626433623031346663613636393362222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2264653639396462623834656637643039633866653630366535363934666137323033646331373362393762326137323236373964666533313734366265633539222c2262657461223a2235333361306565643764363561633933633432623164346330323139333163653337376435346232333166396130353637643966323564613935336237646431227d2c7b22616c706861223a2232633336653531613331613137313461353838646438363535643162356565613065326133666666386662626232383239396461323633653264613236396564222c2262657461223a2239323433646530323431373766346366383661636266666566333935653431326533343062623930326364333064616332363261326161666635663264313634227d2c7b22616c706861223a2266383261323038383739393465326264666533396439663838303739636538653964376266326135613839323133373536386665313363326463336231623464222c2262657461223a2232666633303364313037336662363336383134313364643536346536323761373437396466396639663864363363623631376331633866613835656139303738227d2c7b22616c706861223a2235396564346435343239343930616630656265643234333439313761363461643837373733346535646634383662383732366662643861636436386436613561222c2262657461223a2261613138646464333638303832386432656466646263383366376631633339646639306139386632633237616636373738643834376563623234393038363764227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a2231393039383732373930333037383136323635363332303939323634363032363135323532313435353136323434383631303139383931333634303134313435353139373730303531383837222c22726573706f6e7365223a2236393833363130383938383835333433373832363530393638323333343633393435393132343534343137393735313337353434383233313030393830383530353436313830393530363638227d2c7b226368616c6c656e6765223a2234373334333837343631363632333632353434333430333935393237303138373436343734313132373936313238383334323333343038333837313539303339383435363634303938313630222c22726573706f6e7365223a2231313236323334333532323638303333353834333031333631343331303337313935303935333631393338303335323431383132353134393038343636373437303636363938303837303636227d5d2c5b7b226368616c6c656e6765223a2232363037313437353539363034393832303230353539323531313130363735363230333338313038323538383139373434303232363930353735323830363436373536353335363834353035222c22726573706f6e7365223a2236363030343431363731393630353930383431353433343536303630393239373836353839303334363932333932353639373934363733363031373430373735333739303532393539373939227d2c7b226368616c6c656e6765223a2231353239313636313336373434393237383131353339383130343733333037363938363035383736383038333539393534383633373137313134343237313238393533353739343338363534222c22726573706f6e7365223a2235353330333534323431333632373834333137313539373630353038343838373038373432383738333738363731303634343438373234393230303134313834333830303330353233303934227d5d2c5b7b226368616c6c656e6765223a22343039323935303333363732313134363030353531333439353230353538343532353930363931303630303738383538303139383637373935393331373338373137313430323732363931222c22726573706f6e7365223a2234353737393834373634393337383731373435303936353130363639303432343939363735383835383436373133333038383036333633383038323633343938323537353235393936383539227d2c7b226368616c6c656e6765223a2232363132393232393132343230383430313330333130323739323230393930383537393830373536313537343635393933363432383738373830363338383334313433333434313134333239222c22726573706f6e7365223a2234383337313739353534343036363138393734393834313637343438363035393739383438373030333437383239353536383738363238323837303534333532393232383032383539393636227d5d2c5b7b226368616c6c656e6765223a2234363038363338373930353636353535363935353835333934373930353730333639323930373738313032313030313035343332303432363439383634323939343039343036373731353436222c22726573706f6e7365223a2231393633313536393131353635393131313830393635363135373638353436343834343439373933303639383336353335363530303135323136363936353433363933383735353936333435227d2c7b226368616c6c656e6765223a2235393335313136363733363137333732323633363436303330363833393831313038313134363533313332393330373034343031363639393233343338383539393232363639353335343339222c22726573706f6e7365223a2231363935393738383137373539353839333832323139373836303735353335303935393633323331343732323938313939343831323032303832313231303833363035373331363531303237227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a2234373432323133393630313736393534393835333432363335373034303836363434373931373432383636353831363930343330343534393035393131343936323934343333343832333836222c22726573706f6e7365223a2231383732343139333332353834353931343639383337323238393135383538343735363931363435383538323239303830373731313238373930373031353134303336323638393239383836227d2c7b226368616c6c656e6765223a2233373235303239333136333632353930323437313434383736383238303339343639303136323434333035353633363130363833363231373131363436373237343630373632363338363637222c22726573706f6e7365223a2235303737343430313339393936313630313637303438393238363337323539373834333132393531323239343537333930393438353438373735383934333838323430303238373133363736227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a22343335343430333534343033393838343438343038343532393939303138363339343737393539363738323831333539353835353838303332353135393538333731323834383738343434222c22726573706f6e7365223a2231393538343031383236313931313239313633343035343337393736313032323435303030323236303736333236343131383938393239363234333434343639363236303831393833323934227d2c7b226368616c6c656e6765223a2232343936363837333734333034353038373736313530373130343438353330313532393039343633383236303330383736343936303337313035363136353632313334383038313133363131222c22726573706f6e7365223a2232303735353134343239323736383731383838323337353133393436383535373835303032303838363230343631323939393832373333393837393330313739323038303337353930393730227d5d7d5d2c227369676e6174757265223a7b2268617368223a2239576d72334458642b75464c36644b7337645176554756622b366341676a317a7a6b32396e726a6e6a676b222c2270726f6f66223a7b226368616c6c656e6765223a2234393638383831343733343838333435363039373233353535363633383433383337373232383834353937313830393530303635353138343533343130383137333536343333333139303731222c22726573706f6e7365223a2236373038313230333537383431393733363830343630383732323432303930393339343235393038363330363531343239353431313637353636383432333736353732383931323831383436227d7d7d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000336364313639363866383135306331653265636661376232623363343737363039653730316166383330613862663538336633646633383634633236333934612e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313434343731343600303137343331002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2234303961366238393236666435366365316264623863346230323131336634363562393766393964336235643061653232666462376134616561366539393432222c22686569676874223a322c2274797065223a2242616c6c6f74222c227061796c6f6164223a2266653864656566623833356634653437363535323262633031353431343034363265623134393532383965623566373130646339376538396134666264646663227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(7, 3, '2c54a2662cee3e940aebea2b5e9feed7319a0b36b084f281f75f54a63a6fd213', 'dUw/yeLrg0tHw8kAM7vv5QWvweNwgvnNiLclD39F78A', '\x373534633366633965326562383334623437633363393030333362626566653530356166633165333730383266396364383862373235306637663435656663302e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303633373100313533313434343731343600303137353233002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a22707a317950706b4c4e5468364d56222c22656c656374696f6e5f68617368223a2235484f3964757447796d55716e427a744e383076706958334532663852696a6136367766306b626f656b55222c2263726564656e7469616c223a2265643137386433313234653064383733383962336338373664346563323166306334636463303834323936366262363030383134623365633635303132646635222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2263396335356661636132326337646165616131653730656230343534396430646137366666643937633035333336613230643139613031666430626561653661222c2262657461223a2266643837663138636131623632363532333963323431643039653132393630376437636363613233393935303534343531303265383333626138663232313637227d2c7b22616c706861223a2266303431386666353165653932353061646237373965326538363831383436376136663034363766326231383762366135646537613634623566363633373265222c2262657461223a2266346137393133343031353535363533333464633636356362393562623164653735366662323562393034656666663833306566346333386633366431623538227d2c7b22616c706861223a2264626439376566343833396637326537336439326135356636653330336263393532333766366437633065336263666465326638393063653462313731343661222c2262657461223a2230636561666662333732303737356131373462613636356532656431626535333633313062303030373633653136383565353537383739363938323763373864227d2c7b22616c706861223a2234376231323730623235616262643164313465643130633633613035343739626463663133663562653935636138396139303936346531366462333166396333222c2262657461223a2264343862303764383962666238623632376139323464313531366263363134323838363366393538383063666130623132393739333332376364343063346433227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a2231393534333434383837333831373136353130383834393931313730393737323530373939333834313534383635313233393932363933313631303037343131373336393838393133313532222c22726573706f6e7365223a2231383435363139393030313335393930383332323739373038333833393834333532353531323436373535393335373735383930303237383734393031383137383933373437353536383731227d2c7b226368616c6c656e6765223a2236303333383539313938353637313138373139383431383338393438353936383936343232303431323631393630303336353234353530393338313435363230343637313232323632303032222c22726573706f6e7365223a22353935373236363132343734333839303237343537323339393532373134333430333133393831393638363439333539323835383239393839373431323533323139343630363439393237227d5d2c5b7b226368616c6c656e6765223a2233323438393538313536373035303037323930303431393731393834343630353032313838353130333332313330303735363930323232343634363435343639303936383036353936393839222c22726573706f6e7365223a2233303232373838353334363831373931303237373530323038363235363130343634353235323136343936343031343139353733303533333337363336323534303939313630363430343136227d2c7b226368616c6c656e6765223a2235343833363837393433373537373130303431353930303432303435343736383135343437303435383235363730313939373437343632353032313032313337353836303736353832343730222c22726573706f6e7365223a2237323132353532363631313736303133323535393833373730313933353936353433393131303237303938343039353038313735343538313630313035303238333530363531373039373738227d5d2c5b7b226368616c6c656e6765223a2231393736333833343437323733303535323734303636353435303137353236303137363332393836313433313636343234353838363933333830303237343533303936303131393930333533222c22726573706f6e7365223a2231313937393331313334323235333034343439333233313834373437333739383936383436353530373932353139373639343332373234343238313133353038303032323833303335383935227d2c7b226368616c6c656e6765223a2235333835373531363031303638363434383930303636383830363438353130303538343532333932343738343631313938323833323830313835383631363436383930313231343136363139222c22726573706f6e7365223a2234383437373035363635353937363333303235383230313631383434363336343934373038393536303938323633343435353934333239303934363630333936393438323830313339343235227d5d2c5b7b226368616c6c656e6765223a22323438323335383831383231323430393133313137303037343833363335303230313032363532323534333333303236383736363135333239373236393038373331313638303834363539222c22726573706f6e7365223a2236363839373731393530303330343031343433393330333139303037313932333032303332393535323335313530393231393738323438323732393632383432333339363133333235353138227d2c7b226368616c6c656e6765223a22353834303137333337353730343632373135333537373038363431393738353338343037323036303232393536373234373131313131333937373933323436313335393436393933383137222c22726573706f6e7365223a2236313136343834363236363635333538333331393031323335323130353230323134363932313334363534343638373137353731303739343033333631363630313538333638313233373239227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a2231353532393937323331363439313735373239373839363830363132393331353330313539353031303234343836313935363533353439383937323134323130343533373039373437343232222c22726573706f6e7365223a2232363834313737353630333938353139343633393932303239353936333933333133363839333530303836343430303231333333323034373035383639373833353831393431353935353835227d2c7b226368616c6c656e6765223a2236343231383634393136363530313334313631313435383332393238323539383931393034313434363333343636353332333534373039313137363430353235333832393731333230373738222c22726573706f6e7365223a2233343133353431343736393238383639343239353931333034333835383639323035383433383738383935383736373137383439383037353433303238363630313939303536303939323639227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a2231333236313534323635383635383834373836323036333734383032333130323139393932373131313039303033343330313134333639383335393535303234363130333532313231353434222c22726573706f6e7365223a2234363637303833353331383332363933373631373634383239353337333630333533353632313537333130373239343331333936323136393036383637373437333734333334383134303336227d2c7b226368616c6c656e6765223a2234393035303731373036303234303632393736383536323933313537353139323734323137373238303132353537303038313337313836313439323635363934373738303535353432393538222c22726573706f6e7365223a2233313235303032393235373637323735363739383835333537373134393835373338323132373939323239353131313138323939303832373438353536313438313536373730333933383837227d5d7d5d2c227369676e6174757265223a7b2268617368223a22727a4f435446356b6b47336b70622f396354636830615a777a6c714d35482b766a7074335a726c67315a55222c2270726f6f66223a7b226368616c6c656e6765223a2232353736393837333339323130323138363437393739373332393637393636363936323038303434363137353738393135393535363436373037333432303635373738363434323238303734222c22726573706f6e7365223a2236373432393433383835343033383031323032343833393732333931363634323934303039313637373731333233383137373334343839373033323334343531333133313334393138383132227d7d7d0000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000326335346132363632636565336539343061656265613262356539666565643733313961306233366230383466323831663735663534613633613666643231332e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313434343731343600303137373036002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2233636431363936386638313530633165326563666137623262336334373736303965373031616638333061386266353833663364663338363463323633393461222c22686569676874223a332c2274797065223a2242616c6c6f74222c227061796c6f6164223a2237353463336663396532656238333462343763336339303033336262656665353035616663316533373038326639636438386237323530663766343565666330227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(7, 4, '08cf408e89ba48759172c075b8b53a299e9a653944c7ce2b5622429da5bc2eab', 'b6jC5wIOqnXF7Qps+11yVGRXG/lY5owtRIFozl+XrMM', '\x366661386332653730323065616137356335656430613663666235643732353436343537316266393538653638633264343438313638636535663937616363332e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303633373000313533313434343731343600303137343534002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a22707a317950706b4c4e5468364d56222c22656c656374696f6e5f68617368223a2235484f3964757447796d55716e427a744e383076706958334532663852696a6136367766306b626f656b55222c2263726564656e7469616c223a2261323165653363303966326633396433626134363130306435653834633138613537633161316661666634373766343739373739313162643462626463653461222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2233373266326332623964643865386262313534343866613638346666633134623632393731653838343961373637306137643433336139613563316331623465222c2262657461223a2235633331663963313738393434333033316530636665653330343532633634626638343335653464323237663930303061633537363365656134356234353366227d2c7b22616c706861223a2232646265636331643866336531623435323164373134366438306361653537373139333639616239393638333963353435373130316361343232303030643739222c2262657461223a2236663162653662623365343666346632356630613433636638386365376663633465353034353832373562313162356438383264303066353263643534393339227d2c7b22616c706861223a2262646134353166313632633830613463663931306536366331363063373065323731636439356531313335363439353561313963376632366364666236613262222c2262657461223a2263363132653136343836383539633637663231376462336534336433363230626665656231616365333831623831373765313537633161356139393735373537227d2c7b22616c706861223a2238393661323937376366363163666561313835356330353538353330636538366362613861643233386133313364633562626265623932396137323234356436222c2262657461223a2237656539623264366237623731653265643237343933306466363034383561616336653735643061383462396439386530356634663731353138363964333861227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a2236343633353331333936333936333935363936353839393238303939343436363930373133343937393636353531383331393334323732343136343932393137393730323739303532343834222c22726573706f6e7365223a2236373436313534343635313036353531303536373534353236303332363033373432323633393232303731333439353039313130373433383036313831383031343333353735383831313638227d2c7b226368616c6c656e6765223a2233353534363732313534333838393935303739393535363238383832333532383232343033343234343633383438353432313835313135313132323638343034323830333838303239323833222c22726573706f6e7365223a2233393937353734333335363130343639373839303139353136383638373530323633343131363638313431303535393235363531383639373039313436343132303839323435393739393539227d5d2c5b7b226368616c6c656e6765223a2234323535343635343433303137343435303237393539303834343537323037323335353933393437353832323730363139323138343132353439303732323938303534323538303939343039222c22726573706f6e7365223a2234353535383530303835333734393731363935343735303737393639373937313436363233333839353638393834353639323630303238343736313132323332363534363531303238373439227d2c7b226368616c6c656e6765223a2236313731363336373832323439373438363334353336363936343537353634323036383839333237363735343834313838373739363135323839393839393138313538343937333634343039222c22726573706f6e7365223a22333231393130333339373039393136323031343037383631333039373339353431313132313732343433333637383138333230373130373930373132383535363139313630363831383931227d5d2c5b7b226368616c6c656e6765223a2236323539393734383631353138363730393839343239373338343136323133343137343236353635363037333132313332393735383738363130313935393432343233373838333237323937222c22726573706f6e7365223a22393630353537323733363739343531313437303039303232323533393638383230313334393937383839333437383430393230313133383734333031303936303236383436303933373136227d2c7b226368616c6c656e6765223a2235323230333532303735323631393038313438333230353730373437373933333034333939313736343838323131323034313832333934353836313637323734343530343930323235373734222c22726573706f6e7365223a2235353937373231363237303236383833353130383334323631313432383935333834363837313633343934393333363730373430383834323331363238303430303637343133363138303433227d5d2c5b7b226368616c6c656e6765223a2231393133323234333239353338353034363131353130343238383237323533323831313934333930373838333233363338303138343030333133353536393334383636363339333133373836222c22726573706f6e7365223a2237313032393532333932303837303134333333303333383737363833363936333638323333383138343238313435373230323038313835383330333837383632323735363034383636333732227d2c7b226368616c6c656e6765223a22343635333930393339353133343132363939363236373137363633393136333237393631393235353338393436313537383738333731343536323834333238373031333238333039363033222c22726573706f6e7365223a2234363638363839353834343739383437383636373833333539363032373739393831303130323135343839343933393438393437363334373939383732363839333831303535313037313434227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a2232383536323635393230393130373030353035303533383732393839373739383932303131333536303033373530303532373539353130323837373235303330373234383930303630373835222c22726573706f6e7365223a2234343431323431333738303234363234313231303038363933363039313038353336353539333133343639343438353039393132393636363636363737313037343233313530313330393937227d2c7b226368616c6c656e6765223a2234333430333634353230363230383534363035393336383631323130393338363039383131303130333134373635393633393339363335333434313733303931343533363134363530313837222c22726573706f6e7365223a2236303130333233313636353234353238333434343238343631343439363435333339333139303633303534373231353935383035303439313832333134373730383330333630353732343735227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a22323934383035383531313936363638383931373336333136323838333533383636313335303337333631393037383634383735303930363837323137343239383732393134333430383939222c22726573706f6e7365223a2236343430303839353938303737353934303137313132333737343730313733353430373030313432313939373332303132313334383236303835363234393134333532333935343638353834227d2c7b226368616c6c656e6765223a2235393136333232343835373931343333353534323533333632383830343732303238323735313633313931383738323734363936343731323130383433373734313937383437393238333435222c22726573706f6e7365223a2233323237303839333534313831343933363337353433333236383833383337353032383333343930373535333039383431313934303237373136333931313537363437393331323335343934227d5d7d5d2c227369676e6174757265223a7b2268617368223a226c684e716e635574316659724d6a466a35684b47786d327a4d365a613275564c6859515043553947653467222c2270726f6f66223a7b226368616c6c656e6765223a2235343438303437343437363430393833373038353337373632383531303339343735383638393734373035343231333930303231313938373531363534323932333238363438363933303337222c22726573706f6e7365223a2234343637363130333735363234323533353239313338373336343737363937313130343138393937393231313531323835363839383830393934383036363032393636353239393437323938227d7d7d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000303863663430386538396261343837353931373263303735623862353361323939653961363533393434633763653262353632323432396461356263326561622e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313434343731343600303137333537002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2232633534613236363263656533653934306165626561326235653966656564373331396130623336623038346632383166373566353461363361366664323133222c22686569676874223a342c2274797065223a2242616c6c6f74222c227061796c6f6164223a2236666138633265373032306561613735633565643061366366623564373235343634353731626639353865363863326434343831363863653566393761636333227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(7, 5, '342a8dfb260605eddd1d04da10a5a4a24c27649fcc2718ec6b44f9333add2e9e', 'RJKalvkP3Cnh2rJ8ZGa4yai+PxaZLEI1UOOxvVBnWI8', '\x343439323961393666393066646332396531646162323763363436366238633961386265336631363939326334323335353065336231626435303637353838662e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303633363700313533313434343731343600303137313734002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a22707a317950706b4c4e5468364d56222c22656c656374696f6e5f68617368223a2235484f3964757447796d55716e427a744e383076706958334532663852696a6136367766306b626f656b55222c2263726564656e7469616c223a2261323932353435386563306337343865663061393332643565376535333035626263373130333866613231353630643533303066306465383938356362366535222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2265346634633130386232353862343536636630333836313664396463383231633566663638646363613031373037333036343730626464396339626434373639222c2262657461223a2261323832393030373562303532623161623130633036313232303735303034633861336530306633303264653563353234333263386137356233636436356434227d2c7b22616c706861223a2261323032343166643132613263363662653036643536306366376438356533656365313965666433363034633961353836303439663965303561336136626636222c2262657461223a2261393166343736653438623936386134346533373730353435643161356335343034323031633838643938353135303962313534313532636539636133643532227d2c7b22616c706861223a2235343165623865353062623362666639396561393931643535636461323266346336666565653466646237383135316238363631616539623363366532303339222c2262657461223a2234343738333566613638393330653561383866653036323061346539313065373137616636646232666430353463353237333162643766313033373438626639227d2c7b22616c706861223a2262633930303961376438306661356161353730356638306663623165616338346430626566326366326364386630626132663432366362326437326365353635222c2262657461223a2231393932636435353539346337663336656638383437393163313436376633333434333262323833333237363530656161346235396134343863363935323834227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a223831383630363335323435313139393039323337393731343831323733333730353236363138363932303734333733373731343330313636373837363834393533343438333439313735222c22726573706f6e7365223a2232383931323331383335313435303932373939393131303535323430303431313131303036303736343439383132363934323736383833313332363631393530383638313234313734373935227d2c7b226368616c6c656e6765223a2234333130363432373032363839393030303636393836393837393132353230383035303938333436373434373134343739353538363634383038313838303939393930303636353139343233222c22726573706f6e7365223a2231393033373232303835313537363431383237313131343139383832313933333935323331323634353731323034333735363430313235333538313437373832363433393638363333383031227d5d2c5b7b226368616c6c656e6765223a2237303433373931343736363933313339363437353731363734303338373934383530313630373539373536343136373931323637383132303432303730353336393639393636393936313039222c22726573706f6e7365223a22353832393731343138323130313339323938313735373534303736383630303734303031333030303934333535373332313831313232383530393835383837393038373039353930343535227d2c7b226368616c6c656e6765223a2235393130353032393436333733333136323033323831373137353233303737353035353131393239333838383932303435313331303036373535343634313735303130303337383735313932222c22726573706f6e7365223a22363335303838373639383032393731323533343931323637313333323239373133363630333434383533383335383432363037343834343436353736353231333734363639343431393131227d5d2c5b7b226368616c6c656e6765223a2235313732313433333934353036393034363432373431393836303133353338393434343230323436363131343132343334373032313835353836393831353535353333353531303635343232222c22726573706f6e7365223a2235323631353431313731313237323936313239333038313836343036323230313034333637363738383439333639363437393634353236373932303434303932343137353530363634353838227d2c7b226368616c6c656e6765223a2236373934333730353036333033373039323738343532333036323438343338313139393036363138373535363831343739353836323035303134393932313031373139313635363733353333222c22726573706f6e7365223a2231313439333333343434383134303238373231363331393437383833353334323636303132353631363035313536383033333432373739373432383536373539343937313035383931343338227d5d2c5b7b226368616c6c656e6765223a2232373734313830313037303739353137333531313039343734373037303637333436343533323934323032323934343636393637363736353630343637373636333837383633333234323330222c22726573706f6e7365223a2232353335303839383132303732383730343136303533393430363337393836353631353539363736343238303134393130313030373830303239323834363838393639303332303737343131227d2c7b226368616c6c656e6765223a2235303338373132333237323635393839353035373237363331303336363935373234373132313839303035323133323032303839373031303231353437363836363431383336333636373131222c22726573706f6e7365223a2234303335383139383239343333353332393135383130303032353933313538353438383638343331333331343732363839323536303536373439373435363933383934333636323036393733227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a2237303034353836393835343230383738333434343133363830323035333434343232353633353831363033303634383732323631353833383038353531373138373434383136363637323033222c22726573706f6e7365223a2237323036393532363634363531373932373534333939343831323337363332393939383235303738313730383736323330393136343333393537373937353034373138323239363239363838227d2c7b226368616c6c656e6765223a2232323235373933303535313631303038353739303036383935333936393331313839383736343132353335303536363738383834303436323339323031333436353439353538303239343437222c22726573706f6e7365223a2236373133303339313835373036373538323736363931303332383531303731333838373735373833323037373739333734343938303837323232363631333538353334383039383334393531227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a2232333733363430373137343238313237303130373639303337393633393539353432303138393639373831323639323536333634313435393530393332343534353433313632393930313034222c22726573706f6e7365223a2233373730313735383937313137343636333838343632373930343930353331393537323038373834343139353430303530383332363235353634353736343938393535303934373931333730227d2c7b226368616c6c656e6765223a2236333139393933303933313337313433363137343039313039363339383037303533393238313231373933343530313637363137323535393339353433333239353332323939333030323836222c22726573706f6e7365223a2234393935373738393330323130363835313333373739383836333034363737353239303736383533373239323133383139333936393532353037393937373231343238393838333733373133227d5d7d5d2c227369676e6174757265223a7b2268617368223a2259414a59427551626e4f72503969554463306b44765a535566325243375734514f35466572457367547073222c2270726f6f66223a7b226368616c6c656e6765223a22333736383732393934383338303531393232363136313836373234383431363231383038333434343432363632323833373934393537383539383939343535333139393930363130303435222c22726573706f6e7365223a2233333134343139313630303432303434323834333230373839343136383831343730303836303234303232313735353538353532323238383137343734353430353135303436343332303032227d7d7d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000333432613864666232363036303565646464316430346461313061356134613234633237363439666363323731386563366234346639333333616464326539652e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313434343731343600303137363731002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2230386366343038653839626134383735393137326330373562386235336132393965396136353339343463376365326235363232343239646135626332656162222c22686569676874223a352c2274797065223a2242616c6c6f74222c227061796c6f6164223a2234343932396139366639306664633239653164616232376336343636623863396138626533663136393932633432333535306533623162643530363735383866227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000');


--
-- Data for Name: election_teller; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.election_teller VALUES
	(3, 3, 4, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":3},\"verification\":\"45cc94abff21645b5ced4dd52da277851d41feb6b2f170ee55bd66ba57ee175a\",\"encryption\":\"c07deaa5c8eb874829167a1c210396c2b0a193ae20bbff23307ec89531a87911\"}","signature":{"challenge":"5921703370374202037992889843156416332759964932272259147917349868497483217045","response":"2038948953660413655688356394045752339853621327945170370226302684053375907151"}}', NULL, NULL, NULL, NULL),
	(3, 1, 2, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":1},\"verification\":\"d5ae8c3f0a25f80cd31ee97c66456845adcf6a99a68973c26090b6c1fd6f9855\",\"encryption\":\"14b6861bae38b76f01f7da55a5ec8eceac0449443731f33b9adcf849ac5a6c3b\"}","signature":{"challenge":"2190724420641710828058176753607676784416696923023825594834070295507051672185","response":"1696800922233688969828976775591003177340489224482241146020044591416546052081"}}', '{"polynomial":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"cccf099428719cc1becfe5ab4f256097d1d89bc9222770e7ea58b19f2b01f16b\",\"beta\":\"7901f3ffae71963c36c471796f65750c39e8bbd739736e3a50a13a7915dadcf4\",\"data\":\"c267bf04232bae8944640606ef987f3266a8d7ad7dd77612e196bceaa13dcc4469a875caf3ed67e0d8b212401cf69a1dd4ed896a0b85b12a704a83ba659d283356c0ef0cd9a537c9cd1bd400ed7afe228887cf895488ac60e2166d8e2cde196e64d623fff2187e2cc8fc13b18326f751803b8d9bb8e4e3f251a3f50e12a70d77a68550b949182ef9346de79971ed20de24482ab87bf3365dc9d929bfaf40817f0df1d4cd3b7e2a14d8529e21139dba5f51fef3166d7053ee0160bfbe83afe916bee8b895a1e01b1b2f90d4706e9d68cd850ee2ab881b1bf0e36d2b57cd948f1c73ec7609b831693a7640cf84a799111f85309873d4d40789af45d0cd802751d4b865bf1ce7f319f9b4fcf51309577226c13b6924e90426a7790a486bbd32bd2fa3771697f517ca7079dd35e18c9b67d7b7f4f43845955c115209179fd4ae2557478d9b04eb506fcd5db2699fefd31f5b5fc50171147687b5077fb8f3f7bf03d14f30d0ee3e65d2fda74734941a2889db271cc09e7c5b4774251054229285878ee8f77521a96701e53e47d13dc1bcc47d0ada8f6c2fe244cb236b8fab598c21a7c309808368d208587659f3c22832bf2d77a4ccb7a3215d044e34c7069276324220c88a59232e7a6abf758db1ca0c1b21313017e2feeea911aeb3454d1820f625aeb935c5de82932123fce4968b92d6c405539d365f9dcfb21c704bed447d78a55a0ba458c5\"}","secrets":["{\"algorithm\":\"AES-GCM\",\"alpha\":\"1e46d17171d88d015c40c17fcb9e3b4a7d22395c0791c0ec739cc1dfe6ed9dbf\",\"beta\":\"543b180fe831645bb12ffc6c542e5ef282d4ccc6545f772f6244779a3ef501b8\",\"data\":\"ff44a3df3ac87bc5d065a00e2b400b4c2f1f9f26f76e5a04baa1a7f03bc03bcc909fd87ad12a0407e4e4c8d27938665fed705dbb846269d717b59a8ecab231cdcdea1a1b8b15dd0c1f36f9e21d948c54b5273f66288bd8551398a634b6d7ac84cbc4fce47c4b21afe8e2d6e1e27c138d45db407fdf2eb8d4a8846dc31a959432f2ff63a7c3d14978bc516fe6c7694196b56ca93d5fbb533468b1c2d5bb94865cf93bdf9879d061308f166f1838f2bed28bd11f9dd2efdb6a702fff481f96368acb97f96b2bec6e0367e3b947e0f7ac1f1969d3555c92c9c1a967563fd3ade7e9f48b6aed45a8529938eacf6f48b05e14534795d5b51cd9110f029ff67f8ddc56a9770cc919afa66c43826a88aebc041ad5f0275b6e35c501e2551324d70a7143cffd6d3b56d3a5160f5e0403759f458855ded429c0488edfaad16072f780ee2eb0f4e559f3d0735344d04b0525bee5782a7fe266a201de942e9f12e83d140f696148d4233fe6516b06fde9b0b45800d12d2ac880904069ff741de5cd7b478381bac76c81c5a6f5862f0a20f15c606a88dc93006248ea514fa96b12c2f934f643a0ef93c62c6822bdb552d4\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"9e34e388888054a59a7c8eb5bf5efb21983c5185396bd7dd7ae703d0a0a7c0ff\",\"beta\":\"86b22273d64e78e153943f6aee8ef32770df17be74396491b9678c0fb755daa3\",\"data\":\"062397be1ca452207479d74245a9e646403135ccdbd4f645bd61d41e7b6d8d0079c1037567c3aeeb3df86418ec316e74661a94c061a279bdf68527915f763a92505016db3f133090c35ea6cc345394d2c26b581dddc62ec08d2040c62db85b2ddb0eba02b830a2b0b7d79daf3964533b495f8418d8d4ea0b2f8f0baf1615a7a01a1b3940ad47990efb0b8885314f89e6c4beb31fc2b9952e56285e7d80b7082dbe93b4c120b105cbcf9b7d554eef4f3c0a27319dfe376642dabddb52fdf3dd7be1bceb7f8d11f312a121574f2e9d5b3b7078f1d85dd59f5a3b37cce766386537f94f2ca58a310ff4258ff1106d2ebb609f411e166784abf557cca284eeb03051618961414c1fa8f70297a900e9d2280d5aa4f4d8fde2e76c7311c8ba19e7161c4a6dac852474e844e56276e88a55825e0141ffa13f50fa52e3ac966dc84a3f5b929d8e406860537d2545ee30600613091593be0f355f8624fd6cc5bc5b440dfc1cb9fb5004afcd778bd8a4771ea061f3921d2343f36a4321ec51d545c49336bb97f47c84603d5d7b9da8bf99c8f228d6885bcc28f4ac5c90c03536e9019c12e3c7d40077def43e74462bef\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"6487e163fdaa45db934c8aba1f4d7148f0c0a76e7418942371a76571c34b0857\",\"beta\":\"480dcc892c911239367116f6439a9c7f5bc48cadf3c2058940e50db129b39dc7\",\"data\":\"4f44df0ef1ed43a9a82da04e8a6c7d474ff32c9239f83da3f5277f7476b372dcc5c16a71a376f2fd8103f085c17cc361c383fe4c61591eb7ec069c4ca057688b1ba3201f6dd731ed8852995ae4199dcc83a89d4404974d0305ed5608475437181662b03bee0a643f633e87b2deb0fc0140bc937957e91d93901c2e4c115191f9658012c6c63e86d0753e815a40933a5fd3f9210cbb2b0684d6974b4a5b4997dbefa11f7895ac2cbf422a5495ea64c7134a3a38d50dc322c2eb9f21770d7795a04d9ca19be6803c86e442fee7a7f985b817ac7e987581019383b137ccab4c5d0c9613b7e032377fea7a2872e5cd0c1d3e4bc946612554d938dcb42b070acc95f1acc220d94d278a40ec3501f175a58fa303be49618a20a56d9f76fb67d3d2d4e076aa84d28eb5984b8c26db7113c17f6587d7bb0bf16addc04e1a09d7d6bc25b708f4ed8f8c5300b071621ddda01e8569affccb7459d991bf699bc50a7f9fa37d8ca75109c3703dd40849d8588f69327a1458e538ad1ac84b7abf9a00dd7a952722c8a9f70a3481702557c7c2dd67c209023ba3278dbee75d7f5dd481f58c3accec4964175cf0c3202206a9\"}"],"coefexps":{"message":"{\"coefexps\":[\"0c163b3941c23bda48afec34a1a442b21a195ad14c6b19def204e1a07dabaf4a\",\"f306c2a374109b0e1b28e73279297aed44a6bf3acf76c419bd182cbe807b417d\"]}","signature":{"challenge":"4609084333984278600995745662006121539970968634251254725297887588872724932596","response":"2705138014527698677099648258334433703620192302160479357782553574049165106810"}},"signature":{"challenge":"1120853628157450537117451016692193396585382196036000878024268893890659968828","response":"6934756597258858980221915007580453579780618667925983388430150293595042662556"}}', NULL, NULL, NULL),
	(3, 2, 3, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":2},\"verification\":\"9d1517256b0886969e240136e1b4b4e1cd52256ce22e9273b8592e1c702cc1b9\",\"encryption\":\"b2ab6181db85e4ca534fe12011a9339ed751c64e4cba635d3fa6141e4d24a58c\"}","signature":{"challenge":"6811689613767837501089804880073866412055640092452029966663191153903771314655","response":"1673998492752876785598204184081945397403455474061277101256861992571807756675"}}', '{"polynomial":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"85d03ee139382d72b4af205ffa56baa1e790a8b4781db0be36c79647b8f99e93\",\"beta\":\"f3b61c3fcb8a32d4ffc258a2e06ac68ccfda9623e2e7f07d2bca066ec2069067\",\"data\":\"b486097c0436c801ea646a08ba62eb6b19e77a60102d5853ac723534ba7def5b49a3ea6f285ffdca0564873a6c8e02bedc4e2d1aa9a7432ae5e81d72b3228396260a7d2a410de4aa0d6908da5bf0a71135bcd31243fccda650e6d55d57d8583b4f0282eeb4d701f345a88f424bee939a0809dac09389a3312c4b3c92c70d52956e34bfa8883bef40d616972fee1e9a40b840809d1eb3f9c0dbcb62067367383acaaa258af4cd75a8ed53ec417a7864200f41d19f193fb2ab35cab9a6e20f1cf58c1ed4ca0af134cbb4a99ef91e22701b8728e19fa6281c63ce38e54efd22b6837cb13ec44492d11ba02a953ccd3d8488115dd95f54bb97fe07d5adddaf06a6fe3b3350973ec514a10250cb28fee5c62196536aebecb4cf6a246bee19d9294431ab0d6858b25d9c31e49d70d0b83a035938320183fb894eb778742b6467c1920edc1fe4ca4c8827c362784cc3bceed3962a5efd1f7ade255b6622b3f1727b6f68728e368e258468fe6b5d32f1ed3f0b3023efd9df1332ac1da589f08cc2d0ffd170cce2d8b15f2c14f81442bc4203f2cbe3f2959ccbc8815729d9f3ef2ca2b0eb0737c5399c17e2f9deb0e20745f5be38c2bfc8f66285efa97c81787a9e74f55ab71b9a19d4d2c784abbdab065a5c9a8e257b33fc67a2622c6c848e81b66ad55d7401fe151d9e2d60c4e7db06a29d2b2c2178af67bc12d49a0e6c8e34a4574108784748777b82\"}","secrets":["{\"algorithm\":\"AES-GCM\",\"alpha\":\"abf7560db49fda717254974b6d660aacb3ba9d67977ae4dfe7aba13d962b9b8f\",\"beta\":\"7e6e8a0e00041755da685ea5aa8d83880b658b8d8386dab286fd48f1200122dc\",\"data\":\"b6ab00b0c00fefed9cb16725c143ec0da5eb7d870dc1548f868e4463bb54076bbfd518ad63f8a7a29e410bd7e570f85e3f55baa13348d01b0a9335cce46f2eb8dd4d9e38abe03dbb2811847a9493aab38662861467c163394b8cd8c5574b669d846894a1e99e349331eb3f91ba74e652f30471efde23c78c69c1b4916e1127c6861e4155b5a4285d1df16d27bc41ec94e1a0ab27cf6fd1dd7954482400524e1ab294b336c13724122f8982807c03e82d09a7938ef02c14ca61e1f8751e2114fecf21632cd272143b690a11f3f94515e5a55a1dee7f402c4b538f26a73a294b9f049115482dff6760afe3535db618130fae7d3ff9836901c6dcd8c43031aed24befaef0c67755077c5b637d27887287392740211c3da32c11348289b0be86615fad6ee4af32cf19a390d000461fe52b64d52dda8eee2edc79ea0262287d9fa1692e1783ca5cc981385bdd0ab82cfc467f1f7d16d2d71bfa3c06892ea013ad96df940795ef856136751fa9bb1dce2eccde23842ab17881c82129dd22f82e4de35fadf9a5dc0b53da420b19b9c62a3aa1e294baa03a038c06a38d2393f38225390455d06291841b542d2bb8f4\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"ffad77d4b0dfc899c42eea82e0852f553743d78012caf87bdb9fc4226aba5132\",\"beta\":\"14d3e158400f9fa810126d6aee1968ea7d3e21d43a2086f0934d62f460f2bcf8\",\"data\":\"2c77dc4ec7f7ab35151ed7ccfe93449cdc1cd7f6bbdbc87b085cb85a8fa0063448c9761dd179929fa5babbe48e02cb044b5e68b1303a6f0f25a169e1bf6fcbe4664404b752091d3129722eb77724b6fe30fa89f8bc4a915ec785a37961b3e65daae78a4352becbc3b9965187fee6e9f1ca75f8ce5dd723c1e9a1a3e1b4d28efa4801ef5efcf22d79b3ea8ee67fd1d69b639fd3ea9cab218ef3395ce9dc32033c29fe63354c99cf141d90395239b02fc1bf69fb22a5a9c00e9f0cd290d45a961f2bc52a735561cfaca8d1f66beccc0422a61f832f09b54f9df1849279284766b121c204e390592cb6763a867736536841429954eb721ce4526ee0e95f510fdc4dc174a31e43392ae3c820dcf4f91356fc4b2479d01691858e85c8ca81b49d1b6cf48840e1c3622b3f1e3a8b8ae0f3bf0daf5d1307a707393a4d39a2f9e04a65b83774450f618d079a48ad9f4e431250f6e8ecbf246ef46cd353fb2e3587427d931681930b457af66af2d414c9dbf74b11c0f5dee1882daef71c66396454e2946219bde308b8f5572fc8775452615d06fe7b1a0c186ef8b17adf74ac01cb82a604286e1db2b7604a127611\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"13b3a358daf0b2fc24ec18ddfd6893dfae9ad0cb10bc5814946af2e5bb263e9a\",\"beta\":\"650ee2d90494bd6745a5ffefa8e5845659bd3121a9830a60d06b4805c387f32f\",\"data\":\"e3d329bfd224aab5012ab44be5c686813da7d6d3bc103b154daac555bc99a7d07306134beb7762e78bc2f30d33fc8898993a0ae77dc73eaedcbfea13afbee284e1fa52cfac395b30b6edac685eebebb136a79658535792900a6b7924a805a0d7582b2215c03e5446726c29ebfb65b9f7c4455ba67000571da095b760975c7121748c3ffa309be4d94e36d29fd580856c4ef2022fa0c05851cf9d1b2dd40a6e8e0ed2527413888481e41052aa9ca002d46fa5b7101ba77705bbe54a1ebf18465ada32e2d3e2bba0658b9b61be08750c3b208ebde5760b4f9fdd22780ac3cc7449b386f4ff564b7e1e1614adc4210bdcad92521ac5c110093f94ace9f9e6c6181ade416b8ff4c1f5b2b9e90c81f343e54ba71acfd433c37eb47bf1a3ec8d954cd71ad41ac9e3e7694c39acca58af530d2b380c3135d768ef6c151b21ab53928822473c442bb4b035c5b2f6344565c857d1a16ab831a814fbd173b2e32d9eb3fb97b5a6f828ec02bba5e9c9e075438f7160eba064ec03c9abf6d88696b65a1a9c895413691b4b39a9a7781320faecbc7658f81b827449ccc9687fd54129cc09ea7fffb7ed591384556bdd3d53\"}"],"coefexps":{"message":"{\"coefexps\":[\"a3f9b5bdbb6e878d0d6507a142e09b953e3f06853f6113d5cacaf7f92739a7e2\",\"d6d42eb9a05dc814f294b693529e8eca8dfe488fb397062257252f523e91b5f7\"]}","signature":{"challenge":"2648277526301239473581494477923255155272486760935130732375224306363142864285","response":"5943094333196772009876971689055266218637945385792493447125423178790640699993"}},"signature":{"challenge":"4644034952287737315082504794192132878495627089185260936780563441866006564162","response":"3321669783874495475601392258327907303652735488847007540206884959072102986493"}}', NULL, NULL, NULL),
	(2, 1, 2, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":1},\"verification\":\"a77c68fe7d46df941b98804ca2cc34c7b1674f6ec4ea3defe110d6d54a7ae717\",\"encryption\":\"5ec23fddcde99b4b1504e6f03292910c6018aa7ef834d4d80bc1488043513097\"}","signature":{"challenge":"3670732854186176748423386801107254514290316349707468211462345560320492938883","response":"945675867773898548038181869751223922640490109787026028645826364177930171481"}}', NULL, '{"private_key":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"7d82d791130528bd135a5694bea4277c29d35d1abdd7ac481377b17cd19a9f95\",\"beta\":\"909343125693fa5c2aab380d768ce6720465c8423a01a2ff447491b62679f855\",\"data\":\"715910ad5f270cb655363c3afdc3affa37932e9cca19afb0c11a2a114a2be632e251b30f70238ff8f900eb83d63107ca119881ed61f265d688e83027eca1b877c6c89ec5e8faf64cc0a3398f24273ff1711c7686b003c499d56189680227a4a3057ab713b6061e8ac00b30962277ccad4defa20276d22e56591f2640a585e93a64b3447f5d67217029666567a41a092202a6a8a406bde7141ed9763574f17ee93f6d8cfd3f34b4035784cf2632eb10f2f675a72b27fa28453b15befb14c79e3d4a0e93243fb69f070030d3f65bc06f4586aecf0dc5e9009461781bdba8b79eb074bf250462af7b1c7a55c4d6407780e77410199bf6043f0cc95bb9eb73399355265600a5e821a9e29e36952cea92fe0497fec1e99d63d0d618b2d12da293fe97f8843e662cc2bbb91b146cba71f110076cad30dccf1e6bce12b3958f95fe93a1971ecba3fdd38b430d46dd035768d0584c4995af09cf42729946a71e7198607ece7c42fd6349e5c6bb8686a3a05524ea8ca8085b803fba7b824f3213ee714cc55b11c6d2ea9f2f8134bb04fe6afe3f1816677dfc8cba51b8e0b7\"}","public_key":{"pok":{"challenge":"6227782891892084787217198937707470084940936235701761963133276501660201116632","response":"1397919371907994088496609848813939250370685068185472343636892417455643005085"},"public_key":"00001a9a358540e3e3760a7cd6da0c9d6bfecf32eeef44aed5331659bbd981f1","signature":{"challenge":"6495469904478575335567578908514344582064450554750168353489865270200783993325","response":"7168982538001290574815644094324424399400978301722509539075211957662667684961"}}}', NULL, NULL),
	(2, 2, 3, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":2},\"verification\":\"64c7989cd999f75b7a3ae796b75a06676fdfda2c22d2364c61e12051e044cc4e\",\"encryption\":\"2c32af29080f34bbded8f3e2f71397c3b17771b8ac69c4b47e50e047a6320fb8\"}","signature":{"challenge":"4767771282725731032347112706211894999895736335546449489261456899645007666579","response":"2018147807814418824045417037535127278742219371041007970681627170424561479178"}}', NULL, '{"private_key":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"96fb4d8c992fc22721bde66a0ea85c19cd6a6d87d88a782c0513eb3bbc052a10\",\"beta\":\"9c9287c1ffd00ba14be0697a3eabc375638e7584cbf695521c7d53781089777c\",\"data\":\"c9e218b44688f971701881d471e7ed68e5513d44a6be59e0d1d2f4798d987fa5e367b262226184c812281011ba2332d6d537df714c72a2c48544f5dca35db48fbf3f400e252ebbf0befc3c08c6402b6923011fce058e8655216bed470a9bdcafc789c7ebad42cdf74c39c0dffe9d9cc7f067ea356cd3017d20555cda8eb386f2039ba9ce91d6e6cf3bee0b2061ec32290c99ce09a0f3fc14e0cea91fdc9fbcea27e6fa5f49e8d239850d9060ebeed3f67def9570b012f0a9eb955f533ea57cf6d395894b7907555775c51aec1410d74cd86bd04c494fe8b592381827fd674237778d9dc981ebbcb7cc27add717c3121177a33526dfd4451721f029d5da48205ce29bdfe06297182efe3a4d3e402d45a4dc3249b5a1cfeff3c3d2edcb48d52a9b0ab28b6e1813e47748224c217fae5028cdf5e33b9fc8b2db22ba2feafb2709521bbd9c30e543c2c6636b4c7931c908313b7a228118775772c49b734fefd01977ca91fd77ddd564e101a1f79fb964821efd54ef747af3aa23d25a6f0772faa84ae937a539815d8c363a98b5b5bf379395973a367943f8\"}","public_key":{"pok":{"challenge":"3562150385714014419646771078344649087900228827793225393604287003110542925274","response":"425700327474643544498086571656879387970117969278646457945352743327494017381"},"public_key":"0cec1336f0ab2157c9f7b4df65bfe76d866f510d3a63f51be9601d50ef62a65a","signature":{"challenge":"1465540925932648651878627113524262218466448681858341799314973679521696921519","response":"134270348592623020094183248504253417571973410145195948410204274177331990387"}}}', NULL, NULL),
	(2, 3, 4, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":3},\"verification\":\"96bba872c4f915e69ff1e7714b138afac7d7a9803545128fd597dbc8e931f767\",\"encryption\":\"482024c8738d312995b7361fdc9789dc915fb0e0f2cc85f3d4df1d5160d1cdf2\"}","signature":{"challenge":"3491582746381953473060107252653675171529384230420222137103248559161289726225","response":"5727472810418402721102370385980861475239372174193854152145763310673697674923"}}', NULL, '{"private_key":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"a78f4c644d1cfbb6b28dabe594d12b2935058a07aa4ce0ba561a154de0b12159\",\"beta\":\"48cd4cf280d3af50fc683f01d64e422f14df0528501fcd4ba93e8b730894eb32\",\"data\":\"ea1652ed34772a66cffd9b55e9a9a1881a8bb9952d8038c0814bf4403135522a6d310a388b3efcd8d8e20466fbd0d489d2039f253d071a3e93b01551921b33c15d0fe4b8416d51a871cceaffb3f6a7f68c56e9438c3d1dc61fe275faad2fb82c0a4dfa1fdb681bcf238d6e19389fc4f99d8f748fa116fe5cad6b8002fa65598e9ebb22cc5eb4cf044bcc2a90ca90c7230bf3bcbdccdd8548dd52f2799d637ad69697b1b8dd3b0e7505d39a1e30bd7c10e94600541c989f41918a27c1e7c36012b4789255398a32f64b1db34e0092ef1c3ed68bd75260c1640962916a757396429fba4d65e6eed0896d324f7fba393ff1c03222bfe61b12261f2a3a9559f26ab8ae0a3f6da0b7139726343c36f1109873b28d1c8f34bdf8af0f9f638e3c8a50f35c646aea157c9818b7e640a566060698aae9b29ac05d3add120212ca87ffc538375938a13ed2618945a562f14fd4397ff63c24b42f7e0868017df14c26f011bb4a16d45112955aee15410bfb8569f305a2a585b7ea4898ab4da34a966c92c350e981006c9c3131907d57a459db4ce8c12859c344521efca7928f\"}","public_key":{"pok":{"challenge":"6236166698713702215042716384003406627702785589235262222302342911027785848291","response":"694490156860536272839891943809017007338981874481197550293996592607054127448"},"public_key":"ffdea96b6b1766609db6cb31b71ab5e801f561d449c5b38d2e51be7759e846c9","signature":{"challenge":"125702313344360377083899290121331518959197186773010305274825996743288064954","response":"6561595360252189142718189431375366882864261064447621467385276889032041778109"}}}', NULL, NULL);


--
-- Data for Name: elector; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.elector VALUES
	(1, 1, NULL, false),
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



--
-- Data for Name: invited_guest; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: item; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.item VALUES
	(1, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}', 'planned', NULL, NULL, '', '2026-12-28 11:56:13.922456+00', '[]', NULL, NULL, NULL),
	(1, 2, 2, '2', 'election', NULL, 'Board', '', '', NULL, false, '{"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "repeats": null, "election": {"seats": 2, "method": "limited"}, "majority": null, "question": "Board"}', 'planned', NULL, NULL, '', '2026-12-28 11:56:13.922456+00', '[]', NULL, NULL, NULL),
	(2, 1, 1, '1', 'motion', NULL, 'Discharge the board?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Discharge the board?"}', 'planned', NULL, NULL, '', '2026-12-28 11:56:14.328094+00', '[]', NULL, NULL, NULL),
	(2, 2, 2, '2', 'election', NULL, 'Treasurer', '', '', NULL, false, '{"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "scottish"}, "majority": null, "question": "Treasurer"}', 'planned', NULL, NULL, '', '2026-12-28 11:56:14.328094+00', '[]', NULL, NULL, NULL),
	(3, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Buy a boat?"}', 'planned', NULL, NULL, '', '2026-12-28 11:56:19.265343+00', '[]', NULL, NULL, NULL),
	(4, 1, 1, '1', 'motion', NULL, 'Roof', 'The roof is mended for 40,000.', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-28 11:56:20.0237+00', '[]', NULL, NULL, NULL),
	(4, 2, 2, '2', 'election', NULL, 'Council', '', '', NULL, false, '{"kind": "election", "answers": ["Ann", "Bo", "Cy"], "election": {"seats": 2, "method": "limited"}, "question": "Who sits on the council?"}', 'planned', NULL, NULL, '', '2026-12-28 11:56:20.08128+00', '[]', NULL, NULL, NULL),
	(5, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}', 'done', NULL, NULL, '', '2026-12-28 11:56:20.472559+00', '[]', NULL, NULL, NULL),
	(6, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}', 'planned', NULL, NULL, '', '2026-12-28 11:56:22.235936+00', '[]', NULL, NULL, NULL),
	(7, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}', 'planned', NULL, NULL, '', '2026-12-28 11:56:22.43527+00', '[]', NULL, NULL, NULL);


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
	(5, 12, 'byMajority', '{"number":1,"electors":6,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(5, 13, 'pollEnded', '{}'),
	(5, 14, 'tally', '{"answer":"Yes","votes":3}'),
	(5, 15, 'tally', '{"answer":"No","votes":3}'),
	(5, 16, 'tally', '{"answer":"Abstain","votes":0}'),
	(5, 17, 'votesFor', '{"answer":"Yes","people":["Ben Ström","Cem Yılmaz","Dora Núñez"]}'),
	(5, 18, 'votesFor', '{"answer":"No","people":["Ada Müller","Eva Lefèvre","Finn O’Neill"]}'),
	(5, 19, 'turnout', '{"number":1,"silent":0,"electors":6}'),
	(5, 20, 'tied', '{"yes":3,"no":3,"decider":"chair"}'),
	(5, 21, 'voteFingerprint', '{"digest":"3e08-5a0e-f3a9-65f8-74f2-3b88-4af4-7a61"}'),
	(5, 22, 'minutesFingerprint', '{"digest":"487f-26fc-8880-ab9e-82db-b847-88bb-12a0"}'),
	(5, 23, 'finished', '{}'),
	(6, 24, 'opened', '{}'),
	(6, 25, 'roll', '{"entitled":6}'),
	(6, 26, 'openingFingerprint', '{"digest":"5a89-4e0a-3449-3a1c-c6ec-16ac-4293-41f8"}'),
	(7, 27, 'opened', '{}'),
	(7, 28, 'roll', '{"entitled":6}'),
	(7, 29, 'openingFingerprint', '{"digest":"a5b5-96c8-150d-a12b-8d62-a702-e4bb-834b"}');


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
	(5, 0),
	(6, 0),
	(7, 0);


--
-- Data for Name: link_request; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: list_link; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: long_clock; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_clock VALUES
	(true, '2026-12-28 11:56:21.783309+00');


--
-- Data for Name: long_incident; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_incident OVERRIDING SYSTEM VALUE VALUES
	(1, 1, '2026-12-28 11:56:14.220989+00', '{"by": "Organiser", "name": "Dora Núñez", "type": "paper", "member": 4, "receivedOn": "2026-12-28"}');


--
-- Data for Name: long_vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_vote VALUES
	(1, 'open', '2027-01-04 11:56:00+00', NULL, '', '{"names": "shown", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2026-12-28 11:56:13.922456+00', false, '2026-12-28 11:56:14.016332+00', NULL, NULL, NULL),
	(2, 'open', '2027-01-04 11:56:00+00', NULL, '', '{"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2026-12-28 11:56:14.328094+00', false, '2026-12-28 11:56:17.511691+00', NULL, NULL, NULL),
	(3, 'waiting', '2027-01-04 11:56:00+00', NULL, '', '{"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2026-12-28 11:56:19.265343+00', false, NULL, NULL, NULL, NULL),
	(5, 'over', '2026-12-28 11:56:20.758156+00', NULL, '', '{"names": "shown", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2026-12-28 11:56:20.472559+00', false, '2026-12-28 11:56:20.51921+00', '2026-12-28 11:56:20.758156+00', 'time', NULL),
	(6, 'open', '2027-01-04 11:56:00+00', NULL, '', '{"names": "shown", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2026-12-28 11:56:22.235936+00', false, '2026-12-28 11:56:22.255882+00', NULL, NULL, NULL),
	(7, 'open', '2027-01-04 11:56:00+00', NULL, '', '{"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2026-12-28 11:56:22.43527+00', false, '2026-12-28 11:56:22.480097+00', NULL, NULL, NULL);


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
	(1, '2026-12-28 11:56:12.564736+00'),
	(2, '2026-12-28 11:56:12.564736+00'),
	(3, '2026-12-28 11:56:12.564736+00'),
	(4, '2026-12-28 11:56:12.564736+00'),
	(5, '2026-12-28 11:56:12.564736+00'),
	(6, '2026-12-28 11:56:12.564736+00'),
	(7, '2026-12-28 11:56:12.564736+00'),
	(8, '2026-12-28 11:56:12.564736+00'),
	(9, '2026-12-28 11:56:12.564736+00'),
	(10, '2026-12-28 11:56:12.564736+00'),
	(11, '2026-12-28 11:56:12.564736+00'),
	(12, '2026-12-28 11:56:12.564736+00'),
	(13, '2026-12-28 11:56:12.564736+00'),
	(14, '2026-12-28 11:56:12.564736+00'),
	(15, '2026-12-28 11:56:12.564736+00'),
	(16, '2026-12-28 11:56:12.564736+00'),
	(17, '2026-12-28 11:56:12.564736+00'),
	(18, '2026-12-28 11:56:12.564736+00'),
	(19, '2026-12-28 11:56:12.564736+00'),
	(20, '2026-12-28 11:56:12.564736+00'),
	(21, '2026-12-28 11:56:12.564736+00'),
	(22, '2026-12-28 11:56:12.564736+00'),
	(23, '2026-12-28 11:56:12.564736+00'),
	(24, '2026-12-28 11:56:12.564736+00'),
	(25, '2026-12-28 11:56:12.564736+00'),
	(26, '2026-12-28 11:56:12.564736+00'),
	(27, '2026-12-28 11:56:12.564736+00'),
	(28, '2026-12-28 11:56:12.564736+00'),
	(29, '2026-12-28 11:56:12.564736+00'),
	(30, '2026-12-28 11:56:12.564736+00'),
	(31, '2026-12-28 11:56:12.564736+00'),
	(32, '2026-12-28 11:56:12.564736+00'),
	(33, '2026-12-28 11:56:12.564736+00'),
	(34, '2026-12-28 11:56:12.564736+00'),
	(35, '2026-12-28 11:56:12.564736+00'),
	(36, '2026-12-28 11:56:12.564736+00'),
	(37, '2026-12-28 11:56:12.564736+00'),
	(38, '2026-12-28 11:56:12.564736+00'),
	(39, '2026-12-28 11:56:12.564736+00'),
	(40, '2026-12-28 11:56:12.564736+00'),
	(41, '2026-12-28 11:56:12.564736+00'),
	(42, '2026-12-28 11:56:12.564736+00'),
	(43, '2026-12-28 11:56:12.564736+00'),
	(44, '2026-12-28 11:56:12.564736+00'),
	(45, '2026-12-28 11:56:12.564736+00'),
	(46, '2026-12-28 11:56:12.564736+00'),
	(47, '2026-12-28 11:56:12.564736+00'),
	(48, '2026-12-28 11:56:12.564736+00'),
	(49, '2026-12-28 11:56:12.564736+00'),
	(50, '2026-12-28 11:56:12.564736+00'),
	(51, '2026-12-28 11:56:12.564736+00'),
	(52, '2026-12-28 11:56:12.564736+00'),
	(53, '2026-12-28 11:56:12.564736+00'),
	(54, '2026-12-28 11:56:12.564736+00'),
	(55, '2026-12-28 11:56:12.564736+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(5, 1, 23, '{"attendance":[],"chairs":["Ada Müller"],"details":{"association":"","kind":"","place":"","timezone":"UTC"},"entitled":6,"finished":"2026-12-28T12:56:21+01:00","format":"plenum-minutes-3","items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Buy a boat?"}],"key":"MCowBQYDK2VwAyEAzXVfcxAnHmSw0geVnC3T1Tn5t4jYedc6-8i0iYaQcQc","long":{"closed":"2026-12-28T12:56:20+01:00","ending":"time","incidents":[],"terms":{"endsWhenDecided":false,"isFinal":false,"majority":null,"names":"shown","preset":null,"showsTotals":false,"turnout":null},"text":"","until":"2026-12-28T12:56:20+01:00","voted":{"members":6,"onPaper":0}},"mandates":[],"meeting":{"id":5,"name":"Circular resolution","scheduled":"2026-12-28T12:56:00+01:00","timezone":"Europe/Paris"},"officers":[],"offices":[],"opened":"2026-12-28T12:56:20+01:00","opening":{"call":1,"entitled":6,"needed":0,"present":0,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":1,"name":"Ada Müller"},"closes":"2026-12-28T12:56:20+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":0,"present":0,"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"hidden","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":null,"electors":6,"minimum":null,"need":[1,2],"needed":4,"no":3,"notVoted":0,"of":6,"tally":[3,3,0],"tiebreak":null,"tied":true,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":1,"name":"Ada Müller"},{"holder":null,"id":2,"name":"Ben Ström"},{"holder":null,"id":3,"name":"Cem Yılmaz"},{"holder":null,"id":4,"name":"Dora Núñez"},{"holder":null,"id":5,"name":"Eva Lefèvre"},{"holder":null,"id":6,"name":"Finn O’Neill"}],"ended":"2026-12-28T12:56:20+01:00","ending":"time","id":1,"item":1,"opened":"2026-12-28T12:56:20+01:00","present":6,"question":"Buy a boat?","standing":{"proxies":[],"roll":{"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724","size":6},"text":""},"superseded":[],"tally":[3,3,0],"voters":6,"votes":[{"answer":0,"by":null,"id":2,"name":"Ben Ström"},{"answer":0,"by":null,"id":3,"name":"Cem Yılmaz"},{"answer":0,"by":null,"id":4,"name":"Dora Núñez"},{"answer":1,"by":null,"id":1,"name":"Ada Müller"},{"answer":1,"by":null,"id":5,"name":"Eva Lefèvre"},{"answer":1,"by":null,"id":6,"name":"Finn O’Neill"}]}],"previous":null,"roll":{"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724","size":6},"rollChanges":[],"rules":{"call":1,"castingVoteOnly":true,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"source":"","version":1},"seals":[{"hash":"a82d6433f20ead236543c47fa8e424108d07db158b2184ae233316a10bdb382f","isChanged":false,"line":8},{"hash":"116e7228d649645baa0c535903de8356c3d25a8d7f601c5864ab272b6b54477a","isChanged":false,"line":10},{"hash":"00239e24880e071ca96cd16fc43764a270340e70e897f8da796046a91b20b836","isChanged":false,"line":23}],"version":1}', 'MCowBQYDK2VwAyEAzXVfcxAnHmSw0geVnC3T1Tn5t4jYedc6-8i0iYaQcQc', 'z6_u-LwGT9bdX8buTzvGT_nKNBoUfr0TYRcEaK5WwCbCVSUcDkRdeyjeqgGs75kNpSXFMaF2j0XGHvxa8WfVBA', '2026-12-28 11:56:22.138647+00');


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
-- Data for Name: organiser; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.organiser OVERRIDING SYSTEM VALUE VALUES
	(1, 'Organiser', '5a28f452e2e179aaf414ea8537f6dcd7353c69b1393faeea8e6857802843b967', '2026-12-28 11:56:12.839836+00');


--
-- Data for Name: organiser_session; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.organiser_session VALUES
	('72c65a8f9031f47fca27c1c7ca79acb34f848a35c036c31a163b0acf10f23ee2', 1, '2026-12-28 11:56:13.681978+00', '2027-01-27 11:56:13.681978+00');


--
-- Data for Name: paper; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 5, 'Buy a boat?', '{Yes,No,Abstain}', 1, '2026-12-28 11:56:20.51921+00', '2026-12-28 11:56:20.758156+00', '2026-12-28 11:56:20.758156+00', 'time', 6, 1, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', '{"no": 3, "of": 6, "yes": 3, "base": "decided", "need": [1, 2], "tied": true, "blank": 0, "tally": [3, 3, 0], "needed": 4, "winner": null, "abstain": 0, "atLeast": false, "carried": null, "minimum": null, "electors": 6, "notVoted": 0, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": []}', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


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
	('116866c326670ed0e4ac81f79f5279798493a5438254acfdae25ae0b89ddb001', 1, '72c65a8f9031f47fca27c1c7ca79acb34f848a35c036c31a163b0acf10f23ee2', true),
	('a6c9ffb8d57c288be64f5cea43c6bfe0f8c143ea24526d267e07cf106622fe50', 2, '72c65a8f9031f47fca27c1c7ca79acb34f848a35c036c31a163b0acf10f23ee2', true),
	('9b59d5ebd67fcf7931f56f1a5f210e8d2df21959428253247a2fcbd7bacfc816', 3, '72c65a8f9031f47fca27c1c7ca79acb34f848a35c036c31a163b0acf10f23ee2', true),
	('d92a753fb2d840b487859fac9041b0336fa2030160fed5f11555390fd9cb1647', 4, '72c65a8f9031f47fca27c1c7ca79acb34f848a35c036c31a163b0acf10f23ee2', true),
	('8e434b4c69abb153e223b57a88fb20b75272ff7333137729b20894cc474fa8a8', 5, '72c65a8f9031f47fca27c1c7ca79acb34f848a35c036c31a163b0acf10f23ee2', true),
	('5e628baccd7f51ef292e5eb0935d057ee318248a9753a593fddb61cf144189b6', 6, '72c65a8f9031f47fca27c1c7ca79acb34f848a35c036c31a163b0acf10f23ee2', true),
	('fcadc9872dcb4c9e7bf6d9d7d8df908bbe11e2d8e7cb35fa496c554146e45be2', 7, '72c65a8f9031f47fca27c1c7ca79acb34f848a35c036c31a163b0acf10f23ee2', true);


--
-- Data for Name: reminded; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: request; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: roll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.roll VALUES
	(1, 1, 'Ada Müller', false, NULL, NULL, 1.000000, false),
	(1, 2, 'Ben Ström', false, NULL, NULL, 1.000000, false),
	(1, 3, 'Cem Yılmaz', false, NULL, NULL, 1.000000, false),
	(1, 4, 'Dora Núñez', false, NULL, NULL, 1.000000, false),
	(1, 5, 'Eva Lefèvre', false, NULL, NULL, 1.000000, false),
	(1, 6, 'Finn O’Neill', false, NULL, NULL, 1.000000, false),
	(2, 1, 'Ada Müller', false, NULL, NULL, 1.000000, false),
	(2, 2, 'Ben Ström', false, NULL, NULL, 1.000000, false),
	(2, 3, 'Cem Yılmaz', false, NULL, NULL, 1.000000, false),
	(2, 4, 'Dora Núñez', false, NULL, NULL, 1.000000, false),
	(2, 5, 'Eva Lefèvre', false, NULL, NULL, 1.000000, false),
	(2, 6, 'Finn O’Neill', false, NULL, NULL, 1.000000, false),
	(5, 1, 'Ada Müller', false, NULL, NULL, 1.000000, false),
	(5, 2, 'Ben Ström', false, NULL, NULL, 1.000000, false),
	(5, 3, 'Cem Yılmaz', false, NULL, NULL, 1.000000, false),
	(5, 4, 'Dora Núñez', false, NULL, NULL, 1.000000, false),
	(5, 5, 'Eva Lefèvre', false, NULL, NULL, 1.000000, false),
	(5, 6, 'Finn O’Neill', false, NULL, NULL, 1.000000, false),
	(6, 1, 'Ada Müller', false, NULL, NULL, 1.000000, false),
	(6, 2, 'Ben Ström', false, NULL, NULL, 1.000000, false),
	(6, 3, 'Cem Yılmaz', false, NULL, NULL, 1.000000, false),
	(6, 4, 'Dora Núñez', false, NULL, NULL, 1.000000, false),
	(6, 5, 'Eva Lefèvre', false, NULL, NULL, 1.000000, false),
	(6, 6, 'Finn O’Neill', false, NULL, NULL, 1.000000, false),
	(7, 1, 'Ada Müller', false, NULL, NULL, 1.000000, false),
	(7, 2, 'Ben Ström', false, NULL, NULL, 1.000000, false),
	(7, 3, 'Cem Yılmaz', false, NULL, NULL, 1.000000, false),
	(7, 4, 'Dora Núñez', false, NULL, NULL, 1.000000, false),
	(7, 5, 'Eva Lefèvre', false, NULL, NULL, 1.000000, false),
	(7, 6, 'Finn O’Neill', false, NULL, NULL, 1.000000, false);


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
	(1, 1, '2026-12-28 11:56:14.016333+00', '\x70999784b6b95e6b7e5370e25918e68f279db1a703f01043c10803f45c3efe4c', NULL),
	(1, 3, '2026-12-28 11:56:14.016335+00', '\x4d8f619c5a37f8d570bf6be84494c9fb99adb0a372cf886a6ccf55311aaaba1b', NULL),
	(2, 4, '2026-12-28 11:56:17.511692+00', '\x5992088e4cc699076072b8e9f634b7efe3b374c793e5f247eb6e8385f5c68d20', NULL),
	(2, 6, '2026-12-28 11:56:17.511694+00', '\x4bf8793bd9d114c151e81f78a57c1a7d885b77480820c9ee5ade9449ecae125d', NULL),
	(5, 8, '2026-12-28 11:56:20.519211+00', '\xa82d6433f20ead236543c47fa8e424108d07db158b2184ae233316a10bdb382f', NULL),
	(5, 10, '2026-12-28 11:56:20.519213+00', '\x116e7228d649645baa0c535903de8356c3d25a8d7f601c5864ab272b6b54477a', NULL),
	(5, 23, '2026-12-28 11:56:21.988069+00', '\x00239e24880e071ca96cd16fc43764a270340e70e897f8da796046a91b20b836', NULL),
	(6, 24, '2026-12-28 11:56:22.255883+00', '\xc520822dea001df8f4fbd2d1cf18a41c38f106eb2425486cafa5d8c30c59d476', NULL),
	(6, 26, '2026-12-28 11:56:22.255885+00', '\x928db549dbfb79fab3e8afadc2d209ba9c64feda5b1404d681bf3930355268b0', NULL),
	(7, 27, '2026-12-28 11:56:22.480098+00', '\x7c479c5bf4eda4bcb85b07479cb602f6eafbfe25f2b0f7d63c3f953f2c940dbf', NULL),
	(7, 29, '2026-12-28 11:56:22.4801+00', '\x7110585e406aaa8a1f91517b867c9f434ab68042a9b2e9a0c1a1790f0b47f5f6', NULL);


--
-- Data for Name: stay; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.stay VALUES
	(4, 1, NULL, '2026-12-28 11:56:19.85583+00', NULL);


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
	(1, 1, 1, '2026-12-28 11:56:21.988056+00', NULL, NULL),
	(1, 2, 0, '2026-12-28 11:56:21.988056+00', NULL, NULL),
	(1, 3, 0, '2026-12-28 11:56:21.988056+00', NULL, NULL),
	(1, 4, 0, '2026-12-28 11:56:21.988056+00', NULL, NULL),
	(1, 5, 1, '2026-12-28 11:56:21.988056+00', NULL, NULL),
	(1, 6, 1, '2026-12-28 11:56:21.988056+00', NULL, NULL);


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
	(1, 1, 1, '0', '2026-12-28 11:56:14.115131+00', NULL, NULL, NULL),
	(1, 1, 2, '[1, 1, 0]', '2026-12-28 11:56:14.115131+00', NULL, NULL, NULL),
	(1, 2, 1, '1', '2026-12-28 11:56:14.16015+00', NULL, NULL, NULL),
	(1, 2, 2, '[0, 0, 1]', '2026-12-28 11:56:14.16015+00', NULL, NULL, NULL),
	(1, 3, 1, '2', '2026-12-28 11:56:14.19453+00', NULL, NULL, NULL),
	(1, 3, 2, '[1, 0, 1]', '2026-12-28 11:56:14.19453+00', NULL, NULL, NULL),
	(1, 4, 1, '0', '2026-12-28 11:56:14.220989+00', '2026-12-28', 'Organiser', NULL),
	(1, 4, 2, '[1, 1, 0]', '2026-12-28 11:56:14.220989+00', '2026-12-28', 'Organiser', NULL),
	(4, 2, 1, '0', '2026-12-28 11:56:20.15121+00', NULL, NULL, '458bf0c7cb76e336b19fbecbdcb85343'),
	(4, 2, 2, '[1, 1, 0]', '2026-12-28 11:56:20.15121+00', NULL, NULL, 'c422f64769b95c6f272a8e97a59ae176'),
	(4, 3, 1, '1', '2026-12-28 11:56:20.322342+00', NULL, NULL, '458bf0c7cb76e336b19fbecbdcb85343'),
	(4, 3, 2, '[1, 0, 1]', '2026-12-28 11:56:20.322342+00', NULL, NULL, 'c422f64769b95c6f272a8e97a59ae176'),
	(4, 4, 1, '0', '2026-12-28 11:56:20.355773+00', '2026-12-28', 'Organiser', '458bf0c7cb76e336b19fbecbdcb85343'),
	(4, 4, 2, '[1, 1, 0]', '2026-12-28 11:56:20.355773+00', '2026-12-28', 'Organiser', 'c422f64769b95c6f272a8e97a59ae176'),
	(5, 2, 1, '0', '2026-12-28 11:56:20.60707+00', NULL, NULL, NULL),
	(5, 3, 1, '0', '2026-12-28 11:56:20.622955+00', NULL, NULL, NULL),
	(5, 4, 1, '0', '2026-12-28 11:56:20.645481+00', NULL, NULL, NULL),
	(5, 5, 1, '1', '2026-12-28 11:56:20.677585+00', NULL, NULL, NULL),
	(5, 6, 1, '1', '2026-12-28 11:56:20.709035+00', NULL, NULL, NULL),
	(5, 1, 1, '1', '2026-12-28 11:56:20.743203+00', NULL, NULL, NULL),
	(6, 2, 1, '0', '2026-12-28 11:56:22.279526+00', NULL, NULL, NULL),
	(6, 3, 1, '0', '2026-12-28 11:56:22.288653+00', NULL, NULL, NULL),
	(6, 4, 1, '0', '2026-12-28 11:56:22.298224+00', NULL, NULL, NULL),
	(6, 5, 1, '1', '2026-12-28 11:56:22.30915+00', NULL, NULL, NULL),
	(6, 6, 1, '1', '2026-12-28 11:56:22.327616+00', NULL, NULL, NULL),
	(6, 1, 1, '1', '2026-12-28 11:56:22.339777+00', NULL, NULL, NULL);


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
	(1, 'Circular resolution', '2026-12-28 11:56:00+00', true, 1, 1, ''),
	(2, 'Circular resolution', '2026-12-28 11:56:14.369707+00', true, 1, 1, ''),
	(3, 'Circular resolution', '2026-12-28 11:56:19.294235+00', true, 1, 0, ''),
	(4, 'Annual meeting', '2027-01-18 11:56:00+00', true, 1, 0, ''),
	(5, 'Circular resolution', '2026-12-28 11:56:00+00', true, 1, 3, ''),
	(6, 'Circular resolution', '2026-12-28 11:56:00+00', true, 1, 1, ''),
	(7, 'Circular resolution', '2026-12-28 11:56:22.464894+00', true, 1, 1, '');


--
-- Data for Name: membership_meeting_meetingadmins; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meeting_meetingadmins VALUES
	(1, 1, 1),
	(2, 2, 1),
	(3, 3, 1),
	(4, 4, 1),
	(5, 5, 1),
	(6, 6, 1),
	(7, 7, 1);


--
-- Data for Name: membership_meeting_members; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: membership_meetingmessagelog; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meetingmessagelog VALUES
	(1, '2026-12-28 11:56:14.016333+00', 'This meeting is now open', 1, NULL),
	(2, '2026-12-28 11:56:14.016334+00', 'Members on the roll: 6', 1, NULL),
	(3, '2026-12-28 11:56:14.016335+00', 'Fingerprint of the rules and the roll: 2e25-3412-a5da-5bf7-884c-c512-3008-9f0d', 1, NULL),
	(4, '2026-12-28 11:56:17.511692+00', 'This meeting is now open', 2, NULL),
	(5, '2026-12-28 11:56:17.511693+00', 'Members on the roll: 6', 2, NULL),
	(6, '2026-12-28 11:56:17.511694+00', 'Fingerprint of the rules and the roll: b625-0115-6872-c57b-5867-4fd9-fca1-acfd', 2, NULL),
	(7, '2026-12-28 11:56:19.85583+00', 'Member Ada Müller joined the meeting', 4, NULL),
	(8, '2026-12-28 11:56:20.519211+00', 'This meeting is now open', 5, NULL),
	(9, '2026-12-28 11:56:20.519212+00', 'Members on the roll: 6', 5, NULL),
	(10, '2026-12-28 11:56:20.519213+00', 'Fingerprint of the rules and the roll: 4ed9-0fa9-9baf-ce51-c405-e89a-ed8d-5103', 5, NULL),
	(11, '2026-12-28 11:56:21.988057+00', 'A new poll has been posted for Buy a boat?', 5, NULL),
	(12, '2026-12-28 11:56:21.988058+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 5, NULL),
	(13, '2026-12-28 11:56:21.988059+00', 'Poll has completed', 5, NULL),
	(14, '2026-12-28 11:56:21.98806+00', 'Answer "Yes": 3 votes', 5, NULL),
	(15, '2026-12-28 11:56:21.988061+00', 'Answer "No": 3 votes', 5, NULL),
	(16, '2026-12-28 11:56:21.988062+00', 'Answer "Abstain": 0 votes', 5, NULL),
	(17, '2026-12-28 11:56:21.988063+00', 'Votes for Yes: Ben Ström, Cem Yılmaz, Dora Núñez', 5, NULL),
	(18, '2026-12-28 11:56:21.988064+00', 'Votes for No: Ada Müller, Eva Lefèvre, Finn O’Neill', 5, NULL),
	(19, '2026-12-28 11:56:21.988065+00', 'Question 1: 0 of 6 did not vote', 5, NULL),
	(20, '2026-12-28 11:56:21.988066+00', 'Tied: 3 yes, 3 no; the chair decides', 5, NULL),
	(21, '2026-12-28 11:56:21.988067+00', 'Fingerprint of this vote: 3e08-5a0e-f3a9-65f8-74f2-3b88-4af4-7a61', 5, NULL),
	(22, '2026-12-28 11:56:21.988068+00', 'Fingerprint of the minutes: 487f-26fc-8880-ab9e-82db-b847-88bb-12a0', 5, NULL),
	(23, '2026-12-28 11:56:21.988069+00', 'This meeting is now finished', 5, NULL),
	(24, '2026-12-28 11:56:22.255883+00', 'This meeting is now open', 6, NULL),
	(25, '2026-12-28 11:56:22.255884+00', 'Members on the roll: 6', 6, NULL),
	(26, '2026-12-28 11:56:22.255885+00', 'Fingerprint of the rules and the roll: 5a89-4e0a-3449-3a1c-c6ec-16ac-4293-41f8', 6, NULL),
	(27, '2026-12-28 11:56:22.480098+00', 'This meeting is now open', 7, NULL),
	(28, '2026-12-28 11:56:22.480099+00', 'Members on the roll: 6', 7, NULL),
	(29, '2026-12-28 11:56:22.4801+00', 'Fingerprint of the rules and the roll: a5b5-96c8-150d-a12b-8d62-a702-e4bb-834b', 7, NULL);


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
	(1, 'GwB1u9tkDLNOv2FD0pCH8c0X9x7o--0aCgOTYVHSHU62XGjK52m7QA', 1, 1, NULL, NULL, false),
	(2, 'tdsFIv8v5C-vMtBWhsnnrLjKoL-wapdhpeS1rWHjTX-zR_t7l7ay1Q', 1, 2, NULL, NULL, false),
	(3, 'lmiXi5CxgpCEFMTaXp2kmA_qpuznTY2_C4mRJNPX3x9AYP6ueG6UWA', 1, 3, NULL, NULL, false),
	(4, 'TfYdPeeGS1zp5TKYaFcyWt6hh-lG2vXVQX_NqmE6ydt5HTfSMAozRg', 1, 4, NULL, NULL, false),
	(5, '1_8bDeMiiBRRGv9rs_YmH4q6vSwGEy8nO19xuzu_YLsC6zz4ZJgrUQ', 1, 5, NULL, NULL, false),
	(6, 'YyI8ytLl6ab0uK930KrPNxmEqFVOwWy4zXFjfyltCepnsdHB1n91JQ', 1, 6, NULL, NULL, false),
	(7, 'Sck02nK2RCiuTO3vJX5yDYXXjnwgfucQRKncoi752icsVl2UJE0lFg', 2, 1, NULL, NULL, false),
	(8, '0-xAKEgW-5STE-U5woqjSCYwPCk5VRan7ElYbpNp-PYhuKgeM1qIrw', 2, 2, NULL, NULL, false),
	(9, 'H7aKYt4o-wl1abnl6ue23-HoOiSqkAfK484DCDmgx2E4z7p1KBp98Q', 2, 3, NULL, NULL, false),
	(10, 'a6kUMWjqbFMfmEZF16ZDWWIZvxRmqlYWmytkN1cFQU85kwaAYGQxVA', 2, 4, NULL, NULL, false),
	(11, 's2Iy8CnK9V76XHbOp4poJocKTbPOeWuQUkpN8UDmAXTkcFFsuD0usw', 2, 5, NULL, NULL, false),
	(12, 'MB0HC_BaiNKH0hDBgFwH2lC0C7Uy2nIm5z-Gw2uyqWfVt1DNz7XHFg', 2, 6, NULL, NULL, false),
	(13, 'DtzrPPnLv92z8BW-U8BjVhtJ00QBhCQIbAMVsxVGnPvFY8jiCy6p_w', 3, 1, NULL, NULL, false),
	(14, 'c_C2_adVrnODKQIqhUVrsYiLLrK9BT0CIXYyzBfZqoB5xxiqHKpg7A', 3, 2, NULL, NULL, false),
	(15, 'CIUKkKKe45evmBHA6Qg5VT_NDA3p3RwPS9NG63_DaOAYnEkqpBs31A', 3, 3, NULL, NULL, false),
	(16, 'jNEO3yW7FvoeoMsTd4geE8-l6Kcyt26zzeTH2g2oseeO5V0cEFmnBQ', 3, 4, NULL, NULL, false),
	(17, 'ZjhZzF58sVGYMsgBStXtfbUaa88QFL6MflX_ffhJ-3OehJSWyUd-tQ', 3, 5, NULL, NULL, false),
	(18, 'j_EDJvg_BoVuxTu6bHkLcHUWaq46chFldfXblC9Hhtnqk1Y93Yk8AQ', 3, 6, NULL, NULL, false),
	(20, '6XjYQkm0oySAco11UZWZj4-8DMuNnqTjfHT8EOtROpjJznUwWZyubA', 4, 2, NULL, NULL, false),
	(21, 'CwPvRUbqrq48RQQmsm66GoibH9HuYwZD3lOJnpCdjuJZtszRyIh4hg', 4, 3, NULL, NULL, false),
	(22, 'k163Dol5PXYqiS3Vs4sFoMEvjUKvhVjafkIDPMvaF4KjHXAUpvmeGQ', 4, 4, NULL, NULL, false),
	(23, '0piIjlakM9hwC96sv6vGBgRPgIgCdIhXUD_G784Ax3wl2c-JJzW-hA', 4, 5, NULL, NULL, false),
	(24, 'a_xWHGX9rZnSdiSvsQjriQG_cj68KKkhTprfGM0L7wAmLGi3BVZ5Kw', 4, 6, NULL, NULL, false),
	(19, '__5Ux68ql1fzj-AgH85TGH-5lMAe4DR-D3AP42Y46AczzETcIwEd8A', 4, 1, NULL, NULL, true),
	(25, 'nraemOOUrd706oDPxJ-nsmjpiPmgzA4xp3v9IPQXzCxo415udcmCaA', 5, 1, NULL, NULL, false),
	(26, 'TIE0cqI8HXr1FQPgEypQrTKd66c-1J9fkq5sNZj9lFldswrHl4gTuA', 5, 2, NULL, NULL, false),
	(27, '3ASvie_RV_1BeU3oa6bawhaG1WZ1NQUNKWWt_-r5lYkoKTl7UJ-jzQ', 5, 3, NULL, NULL, false),
	(28, '1Q4_hyowC4OefvjpN-Jsvc9rqnDalskbuomhmqHBb4flUr8AiI_8jw', 5, 4, NULL, NULL, false),
	(29, 'Qifax8ZkHK_yPRp7-R58mJClE1l67Da4lWiIV6MTfK7pgw3aVTJIJQ', 5, 5, NULL, NULL, false),
	(30, 'uYD0M05u45i7gGHso-JYi_TrHux9v98_JuDUOlzwOrREbmGpy4bNQQ', 5, 6, NULL, NULL, false),
	(31, 'mH8tNdIolVLFFxtO7EvHxIImDENh_7OBe-RfRC4vB-kr-O66Cyvu0A', 6, 1, NULL, NULL, false),
	(32, '--3pXjdDQum7VRKxrrLKytBwNbNhBc0BQMJ7weTfI8fqf6GEOh7xMg', 6, 2, NULL, NULL, false),
	(33, '5bduIDaqJSDRRs5tTpk15ef6A2UQlDTDJM818v3yJQMbwBo6skJo0Q', 6, 3, NULL, NULL, false),
	(34, 'oULLlaSCK8kqYNPBJhGYQF_YRfvbTBQNHlBAz_8Fvkk0SZhp5Ml7Dw', 6, 4, NULL, NULL, false),
	(35, 'SYaSxxZUabj4nD524XcEP4dQFE3bUZuEbf01UeRUJSysXMNwzRxPIg', 6, 5, NULL, NULL, false),
	(36, 'Fc0TpfCwnS5ifHkkoIvu_9vX-Exql25QXof6lWwXrLwhciVKdmn68A', 6, 6, NULL, NULL, false),
	(37, 'qaLj3DAd_qJpY8aXmaVzjZrEgFUZpmM9uO0yR6QezNUBUzGHZXG3EQ', 7, 1, NULL, NULL, false),
	(38, 'ooqtuyemRZPDZG5oXzLoeK_DvBy41vx3Wfsr_2Yt3wBG3-zf8StzYQ', 7, 2, NULL, NULL, false),
	(39, 'n6PXgGqDNUMLJJhYQ5OgL5Em-k-bAv7jwawQUrywicaxse6dZ6IQfA', 7, 3, NULL, NULL, false),
	(40, 'H_86a3G10VBxqP0s06t4nnuVACEdGkd4X6fGNAEBHCLpaCKoKLFzPA', 7, 4, NULL, NULL, false),
	(41, 'Q7N6P6k44Y-EUfUITuMsWgbTPy0M8QiH7zOv9Fl8AINurQ6zIOsdDA', 7, 5, NULL, NULL, false),
	(42, 'QFRuguXqkRtC5H2F4fzIguGAIvnqi-wHlgoSJ6h4zLj1q2SWL1MDnA', 7, 6, NULL, NULL, false);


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

SELECT pg_catalog.setval('plenum.link_log_id_seq', 49, true);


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

SELECT pg_catalog.setval('plenum.organiser_id_seq', 1, true);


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

SELECT pg_catalog.setval('public.membership_meeting_id_seq', 7, true);


--
-- Name: membership_meeting_meetingadmins_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_meeting_meetingadmins_id_seq', 7, true);


--
-- Name: membership_meeting_members_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_meeting_members_id_seq', 1, false);


--
-- Name: membership_meetingmessagelog_id_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.membership_meetingmessagelog_id_seq', 29, true);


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
-- Name: long_incident_meeting; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX long_incident_meeting ON plenum.long_incident USING btree (meeting_id);


--
-- Name: long_vote_running; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX long_vote_running ON plenum.long_vote USING btree (until) WHERE (phase <> 'over'::text);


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


