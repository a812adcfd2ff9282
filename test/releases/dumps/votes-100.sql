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
-- Name: differing(jsonb, jsonb); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.differing(one jsonb, other jsonb) RETURNS jsonb
    LANGUAGE sql IMMUTABLE
    AS $$
    select coalesce(jsonb_object_agg(key, value), '{}') from jsonb_each(one) where value is distinct from other -> key
  $$;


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
-- Name: entitled(bigint, bigint); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.entitled(meeting bigint, only_member bigint DEFAULT NULL::bigint) RETURNS TABLE(member_id bigint, name text)
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_custom_plan'
    AS $$
  declare
    day date := plenum.meeting_day(meeting);
  begin
    if (select m.allmembers from membership_meeting m where m.id = meeting) then
      return query select p.user_id::bigint, p.fullname::text from membership_member p
        where p.paiduntil >= day and (only_member is null or p.user_id = only_member);
      return;
    end if;
    if not has_table_privilege('membership_meeting_members', 'SELECT') then
      raise exception 'The roll cannot be read: GRANT SELECT ON membership_meeting_members TO %', quote_ident(current_user)
        using errcode = 'PL005';
    end if;
    return query select p.user_id::bigint, p.fullname::text
      from membership_member p join membership_meeting_members l on l.member_id = p.user_id
      where l.meeting_id = meeting and p.paiduntil >= day and (only_member is null or p.user_id = only_member);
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
-- Name: invited(bigint, bigint); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.invited(meeting bigint, only_member bigint DEFAULT NULL::bigint) RETURNS TABLE(member_id bigint, name text, is_voteless boolean)
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_custom_plan'
    AS $$
  declare
    day date := plenum.meeting_day(meeting);
    latest_birth date := day - make_interval(years => plenum.voting_age(meeting));
    latest_joining date := day - plenum.member_days(meeting);
    chosen integer[];
  begin
    if latest_birth is null and latest_joining is null then
      return query select e.member_id, e.name, false from plenum.entitled(meeting, only_member) e;
    else
      return query select e.member_id, e.name, coalesce(l.born_on > latest_birth or l.joined_on > latest_joining, false)
        from plenum.entitled(meeting, only_member) e
          left join plenum.member l on l.member_id = e.member_id and (only_member is null or l.member_id = only_member);
    end if;
    if not (select m.allmembers from membership_meeting m where m.id = meeting) then
      chosen := array(select c.member_id from membership_meeting_members c
        where c.meeting_id = meeting and (only_member is null or c.member_id = only_member));
    end if;
    return query select p.user_id::bigint, p.fullname::text, true
      from plenum.member l join membership_member p on p.user_id = l.member_id
      where l.is_voteless and not l.entitled and not l.is_unlisted and coalesce(l.left_on >= day, true)
        and (chosen is null or l.member_id in (select unnest(chosen))) and (only_member is null or l.member_id = only_member);
    if chosen is not null and meeting in (select v.meeting_id from plenum.long_vote v union all select g.meeting_id from plenum.meeting_group g) then
      return query select p.user_id::bigint, p.fullname::text, true
        from membership_meeting_meetingadmins a join plenum.member l on l.member_id = a.member_id
          join membership_member p on p.user_id = l.member_id
        where a.meeting_id = meeting and a.member_id <> all(chosen) and (only_member is null or a.member_id = only_member)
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
-- Name: note_changes(); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.note_changes() RETURNS trigger
    LANGUAGE plpgsql
    AS $_$
  declare
    keys text[] := tg_argv[0];
    side text;
  begin
    foreach side in array case tg_op when 'INSERT' then '{after}' when 'DELETE' then '{before}' else '{before,after}'::text[] end loop
      execute format($note$
        insert into plenum.activity_change (activity_id, subject, key, label, meeting, member, %1$I)
        select $1, $2, concat_ws(' ', image ->> $3[1], image ->> $3[2]),
          case when not image ? 'member_id' then coalesce(image ->> 'title', image ->> 'name') end,
          (image ->> case $2 when 'membership_meeting' then 'id' else 'meeting_id' end)::bigint,
          coalesce(image ->> 'member_id', image ->> 'user_id', image ->> 'principal_id')::bigint, image - $3
        from (select jsonb_strip_nulls(to_jsonb(r) - $4) image from rows_%1$s r offset 0) images
        on conflict (activity_id, subject, key) do update set after = excluded.after, label = excluded.label $note$, side)
      using current_setting('plenum.activity')::bigint, tg_table_name::text, keys, tg_argv[1]::text[];
    end loop;
    return null;
  end $_$;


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
-- Name: watch_site_tables(); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.watch_site_tables() RETURNS void
    LANGUAGE plpgsql
    AS $$
  begin
    perform plenum.watch_table('membership_member', '{user_id}', '{paiduntil}', '{update}');
    perform plenum.watch_table('membership_meeting', '{id}', '{meetingtype,state,botname}');
    perform plenum.watch_table('membership_meeting_meetingadmins', '{meeting_id,member_id}', '{id}');
    perform plenum.watch_table('membership_meeting_members', '{meeting_id,member_id}', '{id}');
  end $$;


--
-- Name: watch_table(regclass, text[], text[], text[]); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.watch_table(watched regclass, keys text[], left_out text[] DEFAULT '{}'::text[], events text[] DEFAULT '{insert,update,delete}'::text[]) RETURNS void
    LANGUAGE plpgsql
    AS $_$
  declare
    event text;
  begin
    foreach event in array events loop
      execute format($watch$
        drop trigger if exists note_%1$s on %2$s;
        create trigger note_%1$s after %1$s on %2$s referencing %3$s %4$s for each statement
        when (current_setting('plenum.activity', true) <> '') execute function plenum.note_changes(%5$L, %6$L) $watch$,
        event, watched, case when event <> 'insert' then 'old table rows_before' end,
        case when event <> 'delete' then 'new table rows_after' end, keys, left_out);
    end loop;
  end $_$;


--
-- Name: without_text(jsonb, text); Type: FUNCTION; Schema: plenum; Owner: -
--

CREATE FUNCTION plenum.without_text(whole jsonb, gone text) RETURNS jsonb
    LANGUAGE plpgsql IMMUTABLE
    AS $$
  begin
    return case jsonb_typeof(whole)
      when 'object' then (select coalesce(jsonb_object_agg(key, plenum.without_text(value, gone)), '{}') from jsonb_each(whole))
      when 'array' then (select coalesce(jsonb_agg(plenum.without_text(value, gone)), '[]') from jsonb_array_elements(whole))
      else case when whole = to_jsonb(gone) then '"..."' else whole end end;
  end $$;


--
-- Name: acme; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.acme (
    name text NOT NULL,
    body text NOT NULL
);


--
-- Name: activity; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.activity (
    id bigint NOT NULL,
    done_at timestamp with time zone DEFAULT now() NOT NULL,
    actor_type text NOT NULL,
    actor text NOT NULL,
    act text NOT NULL,
    meeting bigint,
    title text,
    of_group integer,
    member bigint,
    name text,
    reason text,
    changes integer DEFAULT 0 NOT NULL,
    told integer DEFAULT 0 NOT NULL,
    untold integer DEFAULT 0 NOT NULL
);


--
-- Name: activity_change; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.activity_change (
    activity_id bigint NOT NULL,
    subject text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    label text,
    meeting bigint,
    member bigint,
    before jsonb,
    after jsonb
);


--
-- Name: activity_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.activity ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.activity_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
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
    is_late boolean DEFAULT false NOT NULL,
    is_filed_later boolean DEFAULT false NOT NULL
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
-- Name: circumstances; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.circumstances (
    meeting_id bigint NOT NULL,
    facts jsonb NOT NULL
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
    decryption_proof text,
    refusal text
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
-- Name: erased_meeting; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.erased_meeting (
    meeting bigint NOT NULL,
    title text NOT NULL,
    decided_at timestamp with time zone NOT NULL,
    day date NOT NULL,
    code text,
    erased_by text,
    body text,
    of_group integer,
    is_of_all boolean NOT NULL,
    is_shared boolean NOT NULL,
    readers integer[] NOT NULL,
    words tsvector NOT NULL
);


--
-- Name: erased_run_off; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.erased_run_off (
    meeting bigint NOT NULL,
    run_off_of bigint NOT NULL,
    title text NOT NULL,
    code text NOT NULL,
    contests jsonb NOT NULL,
    winners jsonb NOT NULL,
    repeated_in bigint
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
-- Name: inherited_group; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.inherited_group (
    meeting_id bigint NOT NULL,
    group_id integer NOT NULL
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
-- Name: long_form; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.long_form (
    meeting_id bigint NOT NULL,
    code text NOT NULL,
    versions jsonb NOT NULL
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
-- Name: mail_refusal; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.mail_refusal (
    queue text NOT NULL,
    id bigint NOT NULL,
    key_id integer,
    address integer NOT NULL,
    pattern text NOT NULL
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
    offsite_warn_at timestamp with time zone,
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
    milestone text,
    inventory jsonb DEFAULT '{}'::jsonb NOT NULL,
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
    email text,
    role text DEFAULT 'administrator'::text NOT NULL,
    group_id integer,
    seen_activity bigint DEFAULT 0 NOT NULL,
    CONSTRAINT organiser_role_check CHECK ((role = ANY (ARRAY['administrator'::text, 'organiser'::text, 'groupOrganiser'::text])))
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
    is_copy boolean NOT NULL,
    takeover_url text,
    real_at timestamp with time zone,
    is_reviewed boolean DEFAULT false NOT NULL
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
-- Name: sent_plan; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.sent_plan (
    id bigint NOT NULL,
    meeting_id bigint NOT NULL,
    since text NOT NULL,
    plan jsonb NOT NULL,
    voters jsonb NOT NULL,
    last_entry bigint NOT NULL,
    CONSTRAINT sent_plan_since_check CHECK ((since = ANY (ARRAY['invitation'::text, 'source'::text])))
);


--
-- Name: sent_plan_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.sent_plan ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.sent_plan_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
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
-- Data for Name: acme; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: activity; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.activity OVERRIDING SYSTEM VALUE VALUES
	(1, '2026-12-29 10:11:11.155562+00', 'organiser', 'Organiser', 'meetingAdded', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 5, 0, 0),
	(2, '2026-12-29 10:11:11.319602+00', 'organiser', 'Organiser', 'planChanged', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 3, 0, 0),
	(3, '2026-12-29 10:11:11.463462+00', 'organiser', 'Organiser', 'papersChanged', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 1, 0, 0),
	(4, '2026-12-29 10:11:11.517231+00', 'organiser', 'Organiser', 'papersChanged', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 1, 0, 0),
	(5, '2026-12-29 10:11:11.564269+00', 'organiser', 'Organiser', 'released', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 1, 0, 0),
	(6, '2026-12-29 10:11:11.877263+00', 'organiser', 'Organiser', 'paperEntered', 1, 'Circular resolution', NULL, 4, NULL, NULL, 0, 0, 0),
	(7, '2026-12-29 10:11:11.932234+00', 'organiser', 'Organiser', 'meetingAdded', 2, 'Circular resolution', NULL, NULL, NULL, NULL, 5, 0, 0),
	(8, '2026-12-29 10:11:12.101868+00', 'organiser', 'Organiser', 'planChanged', 2, 'Circular resolution', NULL, NULL, NULL, NULL, 3, 0, 0),
	(9, '2026-12-29 10:11:12.221927+00', 'organiser', 'Organiser', 'released', 2, 'Circular resolution', NULL, NULL, NULL, NULL, 0, 0, 0),
	(10, '2026-12-29 10:11:16.078214+00', 'organiser', 'Organiser', 'meetingAdded', 3, 'Circular resolution', NULL, NULL, NULL, NULL, 5, 0, 0),
	(11, '2026-12-29 10:11:16.169106+00', 'organiser', 'Organiser', 'planChanged', 3, 'Circular resolution', NULL, NULL, NULL, NULL, 2, 0, 0),
	(12, '2026-12-29 10:11:16.237485+00', 'organiser', 'Organiser', 'released', 3, 'Circular resolution', NULL, NULL, NULL, NULL, 0, 0, 0),
	(13, '2026-12-29 10:11:16.632561+00', 'organiser', 'Organiser', 'meetingAdded', 4, 'Annual meeting', NULL, NULL, NULL, NULL, 4, 0, 0),
	(14, '2026-12-29 10:11:16.935398+00', 'organiser', 'Organiser', 'papersChanged', 4, 'Annual meeting', NULL, NULL, NULL, NULL, 1, 0, 0),
	(15, '2026-12-29 10:11:16.961802+00', 'organiser', 'Organiser', 'papersChanged', 4, 'Annual meeting', NULL, NULL, NULL, NULL, 1, 0, 0),
	(16, '2026-12-29 10:11:17.116093+00', 'organiser', 'Organiser', 'paperEntered', 4, 'Annual meeting', NULL, 4, NULL, NULL, 0, 0, 0),
	(17, '2026-12-29 10:11:17.158678+00', 'organiser', 'Organiser', 'meetingAdded', 5, 'Circular resolution', NULL, NULL, NULL, NULL, 5, 0, 0),
	(18, '2026-12-29 10:11:17.209934+00', 'organiser', 'Organiser', 'planChanged', 5, 'Circular resolution', NULL, NULL, NULL, NULL, 2, 0, 0),
	(19, '2026-12-29 10:11:17.248738+00', 'organiser', 'Organiser', 'released', 5, 'Circular resolution', NULL, NULL, NULL, NULL, 1, 0, 0);


--
-- Data for Name: activity_change; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.activity_change VALUES
	(1, 'assembly', '1', NULL, 1, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(17, 'details', '5', NULL, 5, NULL, NULL, '{"kind": "", "place": "", "call_url": "", "register": "", "timezone": "UTC", "association": ""}'),
	(17, 'membership_meeting_meetingadmins', '5 1', NULL, 5, 1, NULL, '{}'),
	(1, 'membership_meeting', '1', 'Circular resolution', 1, NULL, NULL, '{"name": "Circular resolution", "allmembers": true, "dateandtime": "2026-12-29T11:11:00+01:00"}'),
	(1, 'long_vote', '1', NULL, 1, NULL, NULL, '{"text": "", "until": "2027-01-05T11:11:00+01:00"}'),
	(1, 'details', '1', NULL, 1, NULL, NULL, '{"kind": "", "place": "", "call_url": "", "register": "", "timezone": "UTC", "association": ""}'),
	(1, 'membership_meeting_meetingadmins', '1 1', NULL, 1, 1, NULL, '{}'),
	(2, 'item', '1 1', 'Buy a boat?', 1, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}, "mover": "", "notes": "", "state": "planned", "title": "Buy a boat?", "position": 1, "proposed": false, "candidates": []}'),
	(2, 'item', '1 2', 'Board', 1, NULL, NULL, '{"kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "election": {"seats": 2, "method": "limited"}, "question": "Board"}, "mover": "", "notes": "", "state": "planned", "title": "Board", "position": 2, "proposed": false, "candidates": []}'),
	(2, 'long_vote', '1', NULL, 1, NULL, '{}', '{"terms": {"names": "shown", "isFinal": false, "showsTotals": false, "endsWhenDecided": false}}'),
	(3, 'attachment', '1', 'Statutes.pdf', 1, NULL, NULL, '{"name": "Statutes.pdf", "bytes": 288, "sha256": "e58cb46fde2ff3c6cd357c84c7c536fb6da591dbab19c48aac0af9e123773c70", "is_late": false, "added_at": "2026-12-29T11:11:11.473793+01:00", "meeting_id": 1, "is_filed_later": false}'),
	(4, 'attachment', '2', 'Kostenübersicht.pdf', 1, NULL, NULL, '{"name": "Kostenübersicht.pdf", "bytes": 296, "sha256": "faedc9202fe2f2121132eac699b0d4750e14d6c0c35aefe89a77dd53b2ff9d80", "is_late": false, "item_id": 1, "added_at": "2026-12-29T11:11:11.529095+01:00", "meeting_id": 1, "is_filed_later": false}'),
	(15, 'attachment', '4', 'Kostenübersicht.pdf', 4, NULL, NULL, '{"name": "Kostenübersicht.pdf", "bytes": 296, "sha256": "fda54751ad8e8f1044c440f983d513394332ad6996088b4d6b9175b569df3610", "is_late": false, "item_id": 1, "added_at": "2026-12-29T11:11:16.965808+01:00", "meeting_id": 4, "is_filed_later": false}'),
	(11, 'long_vote', '3', NULL, 3, NULL, '{}', '{"terms": {"names": "secret", "isFinal": false, "showsTotals": false, "endsWhenDecided": false}}'),
	(7, 'details', '2', NULL, 2, NULL, NULL, '{"kind": "", "place": "", "call_url": "", "register": "", "timezone": "UTC", "association": ""}'),
	(7, 'membership_meeting_meetingadmins', '2 1', NULL, 2, 1, NULL, '{}'),
	(8, 'item', '2 1', 'Discharge the board?', 2, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Discharge the board?"}, "mover": "", "notes": "", "state": "planned", "title": "Discharge the board?", "position": 1, "proposed": false, "candidates": []}'),
	(8, 'item', '2 2', 'Treasurer', 2, NULL, NULL, '{"kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "election": {"seats": 1, "method": "scottish"}, "question": "Treasurer"}, "mover": "", "notes": "", "state": "planned", "title": "Treasurer", "position": 2, "proposed": false, "candidates": []}'),
	(5, 'item', '1 1', 'Buy a boat?', 1, NULL, '{"draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}}', '{"draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}}'),
	(7, 'assembly', '2', NULL, 2, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(7, 'membership_meeting', '2', 'Circular resolution', 2, NULL, NULL, '{"name": "Circular resolution", "allmembers": true, "dateandtime": "2026-12-30T11:11:00+01:00"}'),
	(13, 'assembly', '4', NULL, 4, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(7, 'long_vote', '2', NULL, 2, NULL, NULL, '{"text": "", "until": "2027-01-05T11:11:00+01:00"}'),
	(8, 'long_vote', '2', NULL, 2, NULL, '{}', '{"terms": {"names": "secret", "isFinal": false, "showsTotals": false, "endsWhenDecided": false}}'),
	(13, 'membership_meeting', '4', 'Annual meeting', 4, NULL, NULL, '{"name": "Annual meeting", "allmembers": true, "dateandtime": "2027-01-19T11:11:00+01:00"}'),
	(10, 'assembly', '3', NULL, 3, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(17, 'assembly', '5', NULL, 5, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(10, 'membership_meeting', '3', 'Circular resolution', 3, NULL, NULL, '{"name": "Circular resolution", "allmembers": true, "dateandtime": "2026-12-30T11:11:00+01:00"}'),
	(13, 'details', '4', NULL, 4, NULL, NULL, '{"kind": "", "place": "", "call_url": "", "register": "", "timezone": "UTC", "association": ""}'),
	(10, 'long_vote', '3', NULL, 3, NULL, NULL, '{"text": "", "until": "2027-01-05T11:11:00+01:00"}'),
	(13, 'membership_meeting_meetingadmins', '4 1', NULL, 4, 1, NULL, '{}'),
	(14, 'attachment', '3', 'Statutes.pdf', 4, NULL, NULL, '{"name": "Statutes.pdf", "bytes": 288, "sha256": "872e4c3c8d81ecd689770d2830a148d7e7bc5fa1cd9aa340a0eb679ddf1d2771", "is_late": false, "added_at": "2026-12-29T11:11:16.942106+01:00", "meeting_id": 4, "is_filed_later": false}'),
	(10, 'details', '3', NULL, 3, NULL, NULL, '{"kind": "", "place": "", "call_url": "", "register": "", "timezone": "UTC", "association": ""}'),
	(10, 'membership_meeting_meetingadmins', '3 1', NULL, 3, 1, NULL, '{}'),
	(11, 'item', '3 1', 'Buy a boat?', 3, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}, "mover": "", "notes": "", "state": "planned", "title": "Buy a boat?", "position": 1, "proposed": false, "candidates": []}'),
	(17, 'membership_meeting', '5', 'Circular resolution', 5, NULL, NULL, '{"name": "Circular resolution", "allmembers": true, "dateandtime": "2026-12-29T11:11:00+01:00"}'),
	(17, 'long_vote', '5', NULL, 5, NULL, NULL, '{"text": "", "until": "2027-01-05T11:11:00+01:00"}'),
	(18, 'item', '5 1', 'Buy a boat?', 5, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}, "mover": "", "notes": "", "state": "planned", "title": "Buy a boat?", "position": 1, "proposed": false, "candidates": []}'),
	(18, 'long_vote', '5', NULL, 5, NULL, '{}', '{"terms": {"names": "shown", "isFinal": false, "showsTotals": false, "endsWhenDecided": false}}'),
	(19, 'item', '5 1', 'Buy a boat?', 5, NULL, '{"draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}}', '{"draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "majority": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}}');


--
-- Data for Name: advance_form; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: advance_question; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.advance_question VALUES
	(4, '7f9f319ad94678ce4d9c5d8c26663d44', '{"kind": "motion", "text": "The roof is mended for 40,000.", "needs": {"by": null, "majority": {"by": "shares", "tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}}, "roles": ["yes", "no", "abstain"], "terms": {"byHolder": true, "ifChanged": "yesLapses", "replacedBy": "attending"}, "title": "Roof", "papers": ["fda54751ad8e8f1044c440f983d513394332ad6996088b4d6b9175b569df3610"], "answers": ["Yes", "No", "Abstain"], "question": "Roof"}'),
	(4, '89f125ae2f183986851861b2ed304040', '{"kind": "election", "text": "", "needs": {"by": null, "majority": {"by": "shares", "tie": "fails", "base": "entitled", "need": [1, 2], "atLeast": false}}, "roles": null, "terms": {"byHolder": true, "ifChanged": "stand", "replacedBy": "attending"}, "title": "Council", "papers": [], "answers": ["Ann", "Bo", "Cy"], "election": {"seats": 2, "method": "limited"}, "question": "Who sits on the council?"}');


--
-- Data for Name: assembly; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.assembly VALUES
	(1, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2026-12-29 10:11:11.155562+00', '2026-12-29 10:11:11.564269+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0),
	(2, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2026-12-29 10:11:11.932234+00', '2026-12-29 10:11:15.255726+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0),
	(3, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2026-12-29 10:11:16.078214+00', NULL, NULL, NULL, NULL, 0),
	(5, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true, "castingVoteOnly": true}', 0, '2026-12-29 10:11:17.158678+00', '2026-12-29 10:11:17.248738+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', '{"format":"plenum-minutes-4","version":1,"previous":null,"key":null,"meeting":{"id":5,"name":"Circular resolution","scheduled":"2026-12-29T11:11:00+01:00","timezone":"Europe/Paris"},"details":{"association":"","kind":"","place":"","timezone":"UTC"},"long":{"text":"","terms":{"names":"shown","preset":null,"isFinal":false,"turnout":null,"majority":null,"showsTotals":false,"endsWhenDecided":false},"until":"2026-12-29T11:11:17+01:00","voted":{"members":5,"onPaper":0},"closed":"2026-12-29T11:11:17+01:00","ending":"time","incidents":[],"isChairLeftOut":true},"opened":"2026-12-29T11:11:17+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":{"at":"vote","need":[1,2],"atLeast":true,"represented":true},"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"latecomersVote":true,"castingVoteOnly":true},"opening":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":6,"represented":0},"roll":{"size":6,"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724"},"entitled":6,"chairs":["Ada Müller"],"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"","label":"1","moved":null,"mover":"","notes":"","state":"done","title":"Buy a boat?","parent":null,"isProposal":false}],"rollChanges":[],"attendance":[],"mandates":[],"polls":[{"id":1,"question":"Buy a boat?","answers":["Yes","No","Abstain"],"ending":"time","opened":"2026-12-29T11:11:17+01:00","closes":"2026-12-29T11:11:17+01:00","ended":"2026-12-29T11:11:17+01:00","voters":5,"present":5,"by":{"id":1,"name":"Ada Müller"},"tally":[3,2,0],"item":1,"votes":[{"id":2,"name":"Ben Ström","answer":0,"by":null},{"id":3,"name":"Cem Yılmaz","answer":0,"by":null},{"id":4,"name":"Dora Núñez","answer":0,"by":null},{"id":5,"name":"Eva Lefèvre","answer":1,"by":null},{"id":6,"name":"Finn O’Neill","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":6,"presiding":{"name":"Ada Müller","member":1},"represented":0},"outcome":{"no":2,"of":5,"yes":3,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[3,2,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":5,"notVoted":0,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":2,"name":"Ben Ström","holder":null},{"id":3,"name":"Cem Yılmaz","holder":null},{"id":4,"name":"Dora Núñez","holder":null},{"id":5,"name":"Eva Lefèvre","holder":null},{"id":6,"name":"Finn O’Neill","holder":null}],"standing":{"roll":{"size":6,"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724"},"proxies":[],"text":""},"superseded":[],"ballots":null}],"seals":[{"line":8,"hash":"d513e60c9939d856c97a95e1de2bc32f716e2c4e3bf368b08b9c315238566d1f","isChanged":false},{"line":10,"hash":"3f98fc7a04ad61b4ebf5ba4dde94650b56181e812429bfe15f5ee8ae49b6e036","isChanged":false}]}', 0),
	(4, '{"call": 1, "preset": "fr-copro", "quorum": null, "source": "France, loi du 10 juillet 1965: article 17-1 A (postal votes; a yes to an amended motion counts as absent), 22 (votes are shares; three proxies), 24 (majority of the votes cast), 25 (majority of all shares), 26 (most owners and two thirds of all shares); décret du 17 mars 1967: article 9 bis (forms are due three clear days before), 14-1 (a form gives way to the owner or their proxy). Left out: the second votes of articles 25-1 and 26-1, which the chair puts; cutting an owner of more than half down to the others’ sum; more than three proxies within 10 % of the votes; charges of a part of the building; moving the last day for forms off a weekend or holiday; the owners’ addresses and lots in the attendance sheet.", "advance": {"days": 3, "form": "fr-copro", "quorum": true, "amended": "yesLapses", "byHolder": true, "otherNames": "stand", "replacedBy": "attending"}, "version": 1, "mandates": {"until": "end", "guests": true, "allowed": true, "presence": "suspends", "perHolder": 3}, "elections": {"order": "name", "method": "each"}, "firstCall": null, "majorities": {"ordinary": {"by": "shares", "tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "article25": {"by": "shares", "tie": "fails", "base": "entitled", "need": [1, 2], "atLeast": false}, "article26": {"and": {"by": "shares", "base": "entitled", "need": [2, 3], "atLeast": true}, "tie": "fails", "base": "entitled", "need": [1, 2], "atLeast": false}, "toBeElected": {"by": "shares", "tie": "fails", "base": "entitled", "need": [1, 2], "atLeast": false}}, "noticeDays": 21, "secondCall": null, "signatures": ["chair", "secretary", "teller", "teller"], "latecomersVote": true}', 1, '2026-12-29 10:11:16.765204+00', NULL, NULL, NULL, NULL, 0);


--
-- Data for Name: association; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.association VALUES
	(true, '', 'en', NULL, 'http://127.0.0.1:24406', '2026-12-29 10:11:10.128836+00', false);


--
-- Data for Name: attachment; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.attachment OVERRIDING SYSTEM VALUE VALUES
	(1, 1, NULL, 'Statutes.pdf', 'e58cb46fde2ff3c6cd357c84c7c536fb6da591dbab19c48aac0af9e123773c70', '2026-12-29 10:11:11.473793+00', 288, false, false),
	(2, 1, 1, 'Kostenübersicht.pdf', 'faedc9202fe2f2121132eac699b0d4750e14d6c0c35aefe89a77dd53b2ff9d80', '2026-12-29 10:11:11.529095+00', 296, false, false),
	(3, 4, NULL, 'Statutes.pdf', '872e4c3c8d81ecd689770d2830a148d7e7bc5fa1cd9aa340a0eb679ddf1d2771', '2026-12-29 10:11:16.942106+00', 288, false, false),
	(4, 4, 1, 'Kostenübersicht.pdf', 'fda54751ad8e8f1044c440f983d513394332ad6996088b4d6b9175b569df3610', '2026-12-29 10:11:16.965808+00', 296, false, false);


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
	(4, 1, '2026-12-29 10:11:16.730686+00', NULL, NULL);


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
-- Data for Name: circumstances; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.circumstances VALUES
	(5, '{}');


--
-- Data for Name: cluster; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.cluster VALUES
	('ff3184c3-0b8a-4e74-bb3a-b30f39943f38', '\xfffa365d812541e98fae17f95438c07444110eca04824df4b60113a4f1044f7a');


--
-- Data for Name: code_tries; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(4, 1, 'ask-45', '2026-12-29 10:11:16.765204+00'),
	(4, 1, 'ask-46', '2026-12-29 10:11:16.797421+00'),
	(4, 1, 'ask-47', '2026-12-29 10:11:16.815126+00'),
	(4, 1, 'ask-48', '2026-12-29 10:11:16.865834+00');


--
-- Data for Name: comment; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: decision; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.decision VALUES
	(5, 1, 0, '2026-12-29 10:11:17+00', '2026-12-29', 'Buy a boat?', '', 'carried', '3–2', '{"de": "Angenommen: 3 dafür, 2 dagegen. Nötig: 3 von 5 Ja- und Nein-Stimmen.", "en": "Carried: 3 for, 2 against. It needed 3 of the 5 yes and no votes.", "es": "Aprobada: 3 a favor, 2 en contra. Se necesitaban 3 de 5 votos a favor o en contra.", "fr": "Adopté : 3 pour, 2 contre. Il fallait 3 voix sur 5 suffrages exprimés.", "sv": "Bifallet: 3 för, 2 emot. Det krävdes 3 av 5 ja- och nejröster."}', false, '''a'' ''boat'' ''buy'' ''circular'' ''resolut'' ''resolution''');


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
	(2, 'voting', 'Ed25519', 3, 2, 2, '{"version":1,"description":"","name":"Circular resolution","group":"Ed25519","public_key":"561152809aea7dcc6141bcb5f19863e6a649f38264ae4bf4380aa9f351012d92","questions":[{"answers":["Yes","No","Abstain"],"blank":true,"min":1,"max":1,"question":"Discharge the board?"},{"type":"NonHomomorphic","value":{"answers":["Ann","Bo","Cy"],"question":"Treasurer"}}],"uuid":"aAtQvhmmLd5SU4"}', 'olbNb/Rr2SgXwTCMpb3aSVMrizayTQl3wpe22qZXs8U', 1798539075, '5885450709293519932308279689730204885794952253665562599259546609035976024309', true, NULL, NULL, NULL, 'f0e9187d-2d5b-4ed3-9e6c-7d8549994e05', 'aAtQvhmmLd5SU4', '{"pok":{"challenge":"1797865983385208310836557974585879566386489648773999194991038132858736759690","response":"2537553373889981744042355973438088383741570412527749437790705469179629054453"},"public_key":"5e580cbbead4f8ae6507f8d05d62724fe180bfa9f3e2e6cb77e23d40c2356fbf"}', NULL, NULL, NULL, '[["Single",{"pok":{"challenge":"1797865983385208310836557974585879566386489648773999194991038132858736759690","response":"2537553373889981744042355973438088383741570412527749437790705469179629054453"},"public_key":"5e580cbbead4f8ae6507f8d05d62724fe180bfa9f3e2e6cb77e23d40c2356fbf"}],["Pedersen",{"threshold":2,"certs":[{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":1},\"verification\":\"33e1461e53d699358c5a8673ec9e8d0cd0cb74f28fb43fb718b3b0a07a13ecc9\",\"encryption\":\"cb18720af23564f30440ea8953b485014dbc356fd01650e87a259b7fcc9f1533\"}","signature":{"challenge":"5425502384673188282399891324287104758073690491469598447776381953391892548247","response":"6121083854653617923262193837135633162784180663695956190335222252422228568077"}},{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":2},\"verification\":\"fa6834c65f171018b81152f34a1c9ff4eb45c6453241bf6fbc10c475f363d4ec\",\"encryption\":\"dd9fafdbc583bd1da5c169fa9ca78c38cfe3a0d12a90d57e1b1ee955dc03b588\"}","signature":{"challenge":"45971662625751776402755611811525546322625351913655937587135473648355340639","response":"2297189344132851612450934090064135391406016587327528073723680670913449013543"}},{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":3},\"verification\":\"f5b7e6f884d0d700d6d927485c39001b7fcba3eec67291c119c26d2ce1fa810a\",\"encryption\":\"404997050e128e92daeafb2aae6b74a2c3e71813f3c822f3e0e1eeb8ee043f64\"}","signature":{"challenge":"3274733037654031246135607738292757867690022215809857931223384471139594242002","response":"6635516550713127458254238640215286980105243097787317155964621441509574832552"}}],"coefexps":[{"message":"{\"coefexps\":[\"d93a36d35a3318784f4dc88b6bd35e610093ab85ed26add45854be5b9655e144\",\"c50b3b6c8169e374ee075545a7dd96f17d4ce4ef2dafbcb45760a57c37755adc\"]}","signature":{"challenge":"645192936192496042541633521514170603806481998276680953344578032900641069611","response":"949665402958933373860058151729722788402988958633686158441458757807640145207"}},{"message":"{\"coefexps\":[\"23d9dc65915ce922380d107e020cf84440990a0415aea4dac58a4241edf5c5e2\",\"e0c488de9e834ca2c219fa3975958753fba23dba46c4600eeb04af932aec4430\"]}","signature":{"challenge":"2464005196780028487122636682525886319270736684348039194958310293592411104814","response":"3183002223250178353952534078496104661469579343568886600416216812602921500725"}},{"message":"{\"coefexps\":[\"6e72ea4d15a85a8a1e954938d7ab695424afc3cc27170242f3dbd095f59e558d\",\"ea749624bf134633545c870d83ac032d55308e562cd81aba716bdb803b1591fa\"]}","signature":{"challenge":"4767263643522683660817076765545518149787385899654655854965322788449856633950","response":"4460631526439004779620669181808629104196806430899622498418381396161462464712"}}],"signatures":[{"challenge":"5566445717342769000971548616375386868218178741556946056838863514634391477565","response":"3127750998679493389682576690811016984873103914968556671821768280550863451012"},{"challenge":"6609142584541154168322639583878989869205691984951897152990411315398895155593","response":"748294359685887152583030150844249401415249017946054990829611875533600719858"},{"challenge":"3911965514890425272933440303628898152818421715215435160025904781523271328853","response":"3960908706072407566070814144416128077185725581719021705392053573538276691386"}],"verification_keys":[{"pok":{"challenge":"6538286698707345157158718794708412397115904698306375898860731430526929897330","response":"5710443500105201052996736106974549296810311270611288179493883950571573215293"},"public_key":"506911fb7dfeb27fc54770f10c0669a59df1710a61a8076f6d5245827d691c32","signature":{"challenge":"3761806385126295571571684347268100349416718517454342803481749463213050469183","response":"3786836051837112519687072055922095533374206936932854477150818884463668515843"}},{"pok":{"challenge":"6712638055679078460627618760831779268538258082870729414996724420885926050962","response":"5419727920541919203195117534149479265067666587618375070134340461737999150250"},"public_key":"90baee38e28fac29db05f8d500f719eca0a49a09fce734a10ceb16fce2626c0c","signature":{"challenge":"884624076261236192805644813894537342110162708124163852586435557279149257811","response":"4640200567137832982949710626859809270266817880896580778407357195861865600268"}},{"pok":{"challenge":"5316149446974350517063175701360691093290021270124503963601297754046662525633","response":"6610104080657036305940108965459730267782258628813454878407940618640254337139"},"public_key":"3d67743754d2e7117de197be39c9fc3c0383a3a3eefcaf7fe5cadd884172b3ee","signature":{"challenge":"2318266430235163741597359790782546717789136854462049433418723297668913286903","response":"1559164456256627421816114501314083886825733185207958688357676371408870222792"}}]}]]', false, NULL, NULL, NULL, NULL, NULL, 0, '2026-12-29 10:11:13.71114+00'),
	(3, 'keys', 'Ed25519', 3, 2, 2, NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, '80b7910a-a746-4265-8b5e-1de2b05a6c6d', NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, 'polynomial 2  2026-12-29T10:11:16.230Z', '2026-12-29 10:11:16.410377+00', '2026-12-29 10:41:16.410377+00', 0, '2026-12-29 10:11:16.59971+00');


--
-- Data for Name: election_credential; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.election_credential VALUES
	(2, 'cd48b5e26c22162d10dc44d97051fbc8b0f7797b31d3c1a62132ce5cbcd8b185', 'R1PCN-aMiZru-YAaPD-k2cWKb', NULL, NULL, NULL, NULL, 0),
	(2, '1a5849c0fee5a16a504bb442bafb6fb3efc853050bf43fae935f1240ae96eda4', 'gfYmY-7TxLr8-fjcSv-X7wjDc', NULL, NULL, NULL, NULL, 0),
	(2, 'ed18ab3711eb35183081773bac02645621a0e0d6da41c9c5850e8e9938dafc00', '7d9cJ-XxEQvw-buocm-cMR3LN', NULL, NULL, NULL, NULL, 0),
	(2, 'b7fe339c57b46c0d5865e67128545c2544b143faed6711c2681866f4de9d80fc', 'x5u7p-EJP1xa-vp81s-zvc75y', NULL, NULL, NULL, NULL, 0),
	(2, 'b5bee8ee11eac1dfa893d593b67dbbb9cb9e2873206c932e48529ac3593f93d0', 'BG2w3-DmpqMX-bETjH-WNMA5B', NULL, NULL, NULL, NULL, 0),
	(2, '6aae1ff45252942d8854e0df8e707e28c0fbccecd23605827b3d5176d3e663db', 'bfhX4-CDXrCm-bFzD6-rbFVT2', NULL, 4, NULL, NULL, 0),
	(2, '4de07a0bb47684d8b8e815aa0ff986c346716433a3fcc5954e22d99356cf15d6', 'WScj9-PrQZCS-hETqe-Zs17vL', NULL, 5, NULL, NULL, 0),
	(2, '2262cc44dfb5aa52b741a2b9603a6a8a72aa1bfacbf2148e7aa3d275809ecbe9', 'P8VaT-PKGThT-wqFuj-hy6J37', NULL, 6, NULL, NULL, 0),
	(2, '81d20517ccac1f78e4d459badc59559211f142719ba9f51f94830bf68cb72261', 'BYWSF-Gd7Vaz-zfPzA-pmzkC9', NULL, 1, 'Z4bowtoA1DUSHc561+DpPwds9+vuDiQ1t5AtVWn+Oyw', '2026-12-29 10:11:15.759+00', 1),
	(2, 'f464588b64e5b15dfc4cabfa53de1661d60704c6eab4ba03ac0552db3ece9768', 'BUJ2C-nqB8V9-yw3Se-v71CQh', NULL, 2, 'MyIQOOuyZl6zvo4ioQenLDogxG98pcBXKSaGvA6jOA0', '2026-12-29 10:11:15.886+00', 1),
	(2, 'c315042b473e8d650fee07d830a80df29d176a89c00dd58b7c4e587a88a1acc0', 'EVVcN-ZTnrEd-5V3R3-tSF83w', NULL, 3, '2HReGFXFjLdy7zShU9xfrqZu2tYxIMdD9uMOK1kuMnE', '2026-12-29 10:11:15.999+00', 1);


--
-- Data for Name: election_event; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.election_event VALUES
	(2, 0, '07b5d582937995f78a23c7e2aa85550c0cf8c77046ce8b9798018a49da785bc0', NULL, '\x42454c454e494f530000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303030343600313533313437303335303300303035373131002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b2276657273696f6e223a312c2274696d657374616d70223a2231373938353339303735227d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000613235366364366666343662643932383137633133303863613562646461343935333262386233366232346430393737633239376236646161363537623363352e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303035373400313533313437303335303300303137333434002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b2276657273696f6e223a312c226465736372697074696f6e223a22222c226e616d65223a2243697263756c6172207265736f6c7574696f6e222c2267726f7570223a2245643235353139222c227075626c69635f6b6579223a2235363131353238303961656137646363363134316263623566313938363365366136343966333832363461653462663433383061613966333531303132643932222c227175657374696f6e73223a5b7b22616e7377657273223a5b22596573222c224e6f222c224162737461696e225d2c22626c616e6b223a747275652c226d696e223a312c226d6178223a312c227175657374696f6e223a224469736368617267652074686520626f6172643f227d2c7b2274797065223a224e6f6e486f6d6f6d6f7270686963222c2276616c7565223a7b22616e7377657273223a5b22416e6e222c22426f222c224379225d2c227175657374696f6e223a22547265617375726572227d7d5d2c2275756964223a226141745176686d6d4c6435535534227d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000373638306431613231326237623062633564366238636166623330316137633634336666633562306239313139373866336662306334616238373433376164652e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030313132343500313533313437303335303300303137353331002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000005b5b2253696e676c65222c7b22706f6b223a7b226368616c6c656e6765223a2231373937383635393833333835323038333130383336353537393734353835383739353636333836343839363438373733393939313934393931303338313332383538373336373539363930222c22726573706f6e7365223a2232353337353533333733383839393831373434303432333535393733343338303838333833373431353730343132353237373439343337373930373035343639313739363239303534343533227d2c227075626c69635f6b6579223a2235653538306362626561643466386165363530376638643035643632373234666531383062666139663365326536636237376532336434306332333536666266227d5d2c5b22506564657273656e222c7b227468726573686f6c64223a322c226365727473223a5b7b226d657373616765223a227b5c22636f6e746578745c223a7b5c2267726f75705c223a5c22456432353531395c222c5c2273697a655c223a332c5c227468726573686f6c645c223a322c5c22696e6465785c223a317d2c5c22766572696669636174696f6e5c223a5c22333365313436316535336436393933353863356138363733656339653864306364306362373466323866623433666237313862336230613037613133656363395c222c5c22656e6372797074696f6e5c223a5c22636231383732306166323335363466333034343065613839353362343835303134646263333536666430313635306538376132353962376663633966313533335c227d222c227369676e6174757265223a7b226368616c6c656e6765223a2235343235353032333834363733313838323832333939383931333234323837313034373538303733363930343931343639353938343437373736333831393533333931383932353438323437222c22726573706f6e7365223a2236313231303833383534363533363137393233323632313933383337313335363333313632373834313830363633363935393536313930333335323232323532343232323238353638303737227d7d2c7b226d657373616765223a227b5c22636f6e746578745c223a7b5c2267726f75705c223a5c22456432353531395c222c5c2273697a655c223a332c5c227468726573686f6c645c223a322c5c22696e6465785c223a327d2c5c22766572696669636174696f6e5c223a5c22666136383334633635663137313031386238313135326633346131633966663465623435633634353332343162663666626331306334373566333633643465635c222c5c22656e6372797074696f6e5c223a5c22646439666166646263353833626431646135633136396661396361373863333863666533613064313261393064353765316231656539353564633033623538385c227d222c227369676e6174757265223a7b226368616c6c656e6765223a223435393731363632363235373531373736343032373535363131383131353235353436333232363235333531393133363535393337353837313335343733363438333535333430363339222c22726573706f6e7365223a2232323937313839333434313332383531363132343530393334303930303634313335333931343036303136353837333237353238303733373233363830363730393133343439303133353433227d7d2c7b226d657373616765223a227b5c22636f6e746578745c223a7b5c2267726f75705c223a5c22456432353531395c222c5c2273697a655c223a332c5c227468726573686f6c645c223a322c5c22696e6465785c223a337d2c5c22766572696669636174696f6e5c223a5c22663562376536663838346430643730306436643932373438356333393030316237666362613365656336373239316331313963323664326365316661383130615c222c5c22656e6372797074696f6e5c223a5c22343034393937303530653132386539326461656166623261616536623734613263336537313831336633633832326633653065316565623865653034336636345c227d222c227369676e6174757265223a7b226368616c6c656e6765223a2233323734373333303337363534303331323436313335363037373338323932373537383637363930303232323135383039383537393331323233333834343731313339353934323432303032222c22726573706f6e7365223a2236363335353136353530373133313237343538323534323338363430323135323836393830313035323433303937373837333137313535393634363231343431353039353734383332353532227d7d5d2c22636f656665787073223a5b7b226d657373616765223a227b5c22636f6566657870735c223a5b5c22643933613336643335613333313837383466346463383862366264333565363130303933616238356564323661646434353835346265356239363535653134345c222c5c22633530623362366338313639653337346565303735353435613764643936663137643463653465663264616662636234353736306135376333373735356164635c225d7d222c227369676e6174757265223a7b226368616c6c656e6765223a22363435313932393336313932343936303432353431363333353231353134313730363033383036343831393938323736363830393533333434353738303332393030363431303639363131222c22726573706f6e7365223a22393439363635343032393538393333333733383630303538313531373239373232373838343032393838393538363333363836313538343431343538373537383037363430313435323037227d7d2c7b226d657373616765223a227b5c22636f6566657870735c223a5b5c22323364396463363539313563653932323338306431303765303230636638343434303939306130343135616561346461633538613432343165646635633565325c222c5c22653063343838646539653833346361326332313966613339373539353837353366626132336462613436633436303065656230346166393332616563343433305c225d7d222c227369676e6174757265223a7b226368616c6c656e6765223a2232343634303035313936373830303238343837313232363336363832353235383836333139323730373336363834333438303339313934393538333130323933353932343131313034383134222c22726573706f6e7365223a2233313833303032323233323530313738333533393532353334303738343936313034363631343639353739333433353638383836363030343136323136383132363032393231353030373235227d7d2c7b226d657373616765223a227b5c22636f6566657870735c223a5b5c22366537326561346431356138356138613165393534393338643761623639353432346166633363633237313730323432663364626430393566353965353538645c222c5c22656137343936323462663133343633333534356338373064383361633033326435353330386535363263643831616261373136626462383033623135393166615c225d7d222c227369676e6174757265223a7b226368616c6c656e6765223a2234373637323633363433353232363833363630383137303736373635353435353138313439373837333835383939363534363535383534393635333232373838343439383536363333393530222c22726573706f6e7365223a2234343630363331353236343339303034373739363230363639313831383038363239313034313936383036343330383939363232343938343138333831333936313631343632343634373132227d7d5d2c227369676e617475726573223a5b7b226368616c6c656e6765223a2235353636343435373137333432373639303030393731353438363136333735333836383638323138313738373431353536393436303536383338383633353134363334333931343737353635222c22726573706f6e7365223a2233313237373530393938363739343933333839363832353736363930383131303136393834383733313033393134393638353536363731383231373638323830353530383633343531303132227d2c7b226368616c6c656e6765223a2236363039313432353834353431313534313638333232363339353833383738393839383639323035363931393834393531383937313532393930343131333135333938383935313535353933222c22726573706f6e7365223a22373438323934333539363835383837313532353833303330313530383434323439343031343135323439303137393436303534393930383239363131383735353333363030373139383538227d2c7b226368616c6c656e6765223a2233393131393635353134383930343235323732393333343430333033363238383938313532383138343231373135323135343335313630303235393034373831353233323731333238383533222c22726573706f6e7365223a2233393630393038373036303732343037353636303730383134313434343136313238303737313835373235353831373139303231373035333932303533353733353338323736363931333836227d5d2c22766572696669636174696f6e5f6b657973223a5b7b22706f6b223a7b226368616c6c656e6765223a2236353338323836363938373037333435313537313538373138373934373038343132333937313135393034363938333036333735383938383630373331343330353236393239383937333330222c22726573706f6e7365223a2235373130343433353030313035323031303532393936373336313036393734353439323936383130333131323730363131323838313739343933383833393530353731353733323135323933227d2c227075626c69635f6b6579223a2235303639313166623764666562323766633534373730663130633036363961353964663137313061363161383037366636643532343538323764363931633332222c227369676e6174757265223a7b226368616c6c656e6765223a2233373631383036333835313236323935353731353731363834333437323638313030333439343136373138353137343534333432383033343831373439343633323133303530343639313833222c22726573706f6e7365223a2233373836383336303531383337313132353139363837303732303535393232303935353333333734323036393336393332383534343737313530383138383834343633363638353135383433227d7d2c7b22706f6b223a7b226368616c6c656e6765223a2236373132363338303535363739303738343630363237363138373630383331373739323638353338323538303832383730373239343134393936373234343230383835393236303530393632222c22726573706f6e7365223a2235343139373237393230353431393139323033313935313137353334313439343739323635303637363636353837363138333735303730313334333430343631373337393939313530323530227d2c227075626c69635f6b6579223a2239306261656533386532386661633239646230356638643530306637313965636130613439613039666365373334613130636562313666636532363236633063222c227369676e6174757265223a7b226368616c6c656e6765223a22383834363234303736323631323336313932383035363434383133383934353337333432313130313632373038313234313633383532353836343335353537323739313439323537383131222c22726573706f6e7365223a2234363430323030353637313337383332393832393439373130363236383539383039323730323636383137383830383936353830373738343037333537313935383631383635363030323638227d7d2c7b22706f6b223a7b226368616c6c656e6765223a2235333136313439343436393734333530353137303633313735373031333630363931303933323930303231323730313234353033393633363031323937373534303436363632353235363333222c22726573706f6e7365223a2236363130313034303830363537303336333035393430313038393635343539373330323637373832323538363238383133343534383738343037393430363138363430323534333337313339227d2c227075626c69635f6b6579223a2233643637373433373534643265373131376465313937626533396339666333633033383361336133656566636166376665356361646438383431373262336565222c227369676e6174757265223a7b226368616c6c656e6765223a2232333138323636343330323335313633373431353937333539373930373832353436373137373839313336383534343632303439343333343138373233323937363638393133323836393033222c22726573706f6e7365223a2231353539313634343536323536363237343231383136313134353031333134303833383836383235373333313835323037393538363838333537363736333731343038383730323232373932227d7d5d7d5d5d0000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000633837373761386236363034626430303230396232383264313131623266653038383832326339626136323537353566643965303534363136363534653430312e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303133343200313533313437303335303300303136353330002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000005b2231613538343963306665653561313661353034626234343262616662366662336566633835333035306266343366616539333566313234306165393665646134222c2232323632636334346466623561613532623734316132623936303361366138613732616131626661636266323134386537616133643237353830396563626539222c2234646530376130626234373638346438623865383135616130666639383663333436373136343333613366636335393534653232643939333536636631356436222c2236616165316666343532353239343264383835346530646638653730376532386330666263636563643233363035383237623364353137366433653636336462222c2238316432303531376363616331663738653464343539626164633539353539323131663134323731396261396635316639343833306266363863623732323631222c2262356265653865653131656163316466613839336435393362363764626262396362396532383733323036633933326534383532396163333539336639336430222c2262376665333339633537623436633064353836356536373132383534356332353434623134336661656436373131633236383138363666346465396438306663222c2263333135303432623437336538643635306665653037643833306138306466323964313736613839633030646435386237633465353837613838613161636330222c2263643438623565323663323231363264313064633434643937303531666263386230663737393762333164336331613632313332636535636263643862313835222c2265643138616233373131656233353138333038313737336261633032363435363231613065306436646134316339633538353065386539393338646166633030222c2266343634353838623634653562313564666334636162666135336465313636316436303730346336656162346261303361633035353264623365636539373638225d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000386466396665343030333533396363643334383932633064633030383034353934373961323637646638613166336433623334396538393531383130626565652e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303033353600313533313437303335303300303137313432002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e223a2261323536636436666634366264393238313763313330386361356264646134393533326238623336623234643039373763323937623664616136353762336335222c227472757374656573223a2237363830643161323132623762306263356436623863616662333031613763363433666663356230623931313937386633666230633461623837343337616465222c2263726564656e7469616c73223a2263383737376138623636303462643030323039623238326431313162326665303838383232633962613632353735356664396530353436313636353465343031227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000303762356435383239333739393566373861323363376532616138353535306330636638633737303436636538623937393830313861343964613738356263302e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303031353000313533313437303335303300303137323233002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22686569676874223a302c2274797065223a225365747570222c227061796c6f6164223a2238646639666534303033353339636364333438393263306463303038303435393437396132363764663861316633643362333439653839353138313062656565227d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(2, 1, '2622a259eb1541cf8e7e98fec696f3f956584f02756178f24bcf59f0413aa2f9', 'Z4bowtoA1DUSHc561+DpPwds9+vuDiQ1t5AtVWn+Oyw', '\x363738366538633264613030643433353132316463653761643765306539336630373663663765626565306532343335623739303264353536396665336232632e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303731333200313533313437303335303300303137343233002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a226141745176686d6d4c6435535534222c22656c656374696f6e5f68617368223a226f6c624e622f5272325367587754434d7062336153564d72697a617954516c337770653232715a58733855222c2263726564656e7469616c223a2238316432303531376363616331663738653464343539626164633539353539323131663134323731396261396635316639343833306266363863623732323631222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2234336339386163343132386236643639623535353664656537343331663765633166613533633261633835636131633465666431643236316432663831393337222c2262657461223a2233366334333962626332306638623365656430336331333639653561383264616131326132316666643837666539303630313538313037326236623037346633227d2c7b22616c706861223a2236353764623664393936663038383361386233336133353932313864656266633436376631316464653539616635393534386462333962376563323566663530222c2262657461223a2231636163333561376332323665666264646661633537613761396435626365323430343331323565643331356165646261343235366539333935376430343764227d2c7b22616c706861223a2236623039613961373563623162366566626230646631356464333166333738393735656435376631396138366366386133643138333466616234333963323631222c2262657461223a2232323730613964656562656539303462303638613236633130613063663536643430326439356239626262363930646332616436653230333730323365313438227d2c7b22616c706861223a2231376534646531363938376336353235626563303237633234666437396465636561336434333835306232363430653338663831373737363534313062656333222c2262657461223a2264303935333736326664653865393930616565336637653434373966633937323338373666396433386566666564393064383935383438333763343730386439227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a2231323532333239373932373533383832383338363135353639373633313430303331393335313635343031383033393737323636383935303939343832363832333131373835373834353538222c22726573706f6e7365223a2236353132333737373738373037323437393834303932303538333436343439323830393733303135363531383235393333323839333735333633313339353730323032393837343132373331227d2c7b226368616c6c656e6765223a2236363131373632353130393437323737343432363933303537343130393731303038323535393230343334313135373838353539373638343135383037393538363335323633363535363933222c22726573706f6e7365223a2234323139323631373935323531393833353433323633363336363430363637353532343032313939383436303538363430343630333631383937343030343330373936383434363139343934227d5d2c5b7b226368616c6c656e6765223a2234303835313237363438383339383033373737393839303134353639363939393632343135373536353235363334363532303133343833383230373934363936323035333237333233343632222c22726573706f6e7365223a2233303939323735313530303638333033313734393434343930353935373733393038323339313034353930303235383332383133373938333830383239373837323232393935323938383335227d2c7b226368616c6c656e6765223a2234363235323236333133303335323536333436313138313334353331343738363030323830333437343431363034363334303135373430343037393034323536303234333238323039373432222c22726573706f6e7365223a2233333731363638343232343531393431363436363138373835353336313735363335313238313331353539373030373130343833373930343537353134333337393536303535323133363635227d5d2c5b7b226368616c6c656e6765223a2232313436393033323934303735393936333338353232393631353633393939323430363531363633393834383439373336393935343739333339323131303832333931373137373837363630222c22726573706f6e7365223a2234393937363237313736393731383037333637383731373536353831363032383038333532303538323838343038373839343033353136343435353637313738383139373236393430393338227d2c7b226368616c6c656e6765223a2235343130343133313537383539373538313934373130343832333833313938383031343339333237313735323239343137373937383138333536363837393330373830343631303835393734222c22726573706f6e7365223a2233383233393938303934333230383237343138363539343939323032333437343939343638323230353838313437343130373534353037363736303236343334313837393632393634303836227d5d2c5b7b226368616c6c656e6765223a2233353330303637363436363333303939323538343138323138323332333932323430333434303635363632303937333635383238353639333134323531363832343937353334333431363931222c22726573706f6e7365223a22353131343832303132323335313039353437363233373038353236333932333132313036363437313138333031323830323232323131393034343132303133393534343239303334383938227d2c7b226368616c6c656e6765223a2234383531353238303839323537373733393231363438303330323631353932343533303932393036313533303938313434323634303634343632313836353730333237343230343433373831222c22726573706f6e7365223a2235363238323734383737353935303831373339393434353138363435333430323034323630353739343632323530333039333539363236303932313238313936313039343232303433303133227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a22333733333831323533373934303033343432343437313437333736393237303935323330373635363631353837313538303536383236313236393338383136373830343131383139363932222c22726573706f6e7365223a2234313435323637353931363032313634303730323238313237303131373534303439363338313337363839393239393733333431363438333331313337353737323438323733333535383637227d2c7b226368616c6c656e6765223a2233383735333538333935303930393831383930313136393139353338333030363237333830333339383137323838333432313437393733373530393031313530383233333430363239303436222c22726573706f6e7365223a22313536393438353535323234343031393532383037313436383234393733343337373534383230343231343734383730353033383430373032303336383537333534343933373034343531227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a22323934393335353930303435333337343236373338303436393335363534393838323332383235363032323634383738343034313439373135313731383338343233363438323736363536222c22726573706f6e7365223a2231303830373833303633313737363038363635373632303038323530393131343731393533363538343536343831313337343633333137353034353832353530393336363130333336343336227d2c7b226368616c6c656e6765223a2235323134303038393838303639303036323835323335393737393936363732333631333936353432323236343432373536303536313034353039303431303232313833363937353830323438222c22726573706f6e7365223a2231343237383634303532313735363632343038363733343739353936353034353931383238383234313537393533383232313533323633383936393238363835353431383932383330343937227d5d7d2c7b2263686f69636573223a7b22616c706861223a2237643139336638646430363363386636373936396432386136666464306531353263356531626332666536666335633165626236386464346564303535356433222c2262657461223a2262613235353537653931373839306162646666313736356334386636396565616639633139326266386463653937383230396566386364646631383739383432227d2c2270726f6f66223a7b226368616c6c656e6765223a2232363033353239383839323030353638363339333737383831323031323135363233343130313339303539353632363230343136363333373631353238303639353436343035313030343532222c22726573706f6e7365223a2234373130333339333135393038353536373533383233373038343331393637353634343231363630313438343631393939313836343437393936313437303137343330393433363537363430227d7d5d2c227369676e6174757265223a7b2268617368223a22634571685965716d446a646d53596b6d6564546d7a725148745a53596e54586f414b766c574b2b2b6b7249222c2270726f6f66223a7b226368616c6c656e6765223a2233333736383636393433303238343133393730343437333333313538313438323533303137323735333336353638333332353338363530343333383835303939313637393538333431393038222c22726573706f6e7365223a2234363937373030343032303635393437323637383039333935303237303639313635313639313936343738313636383438333838393230333433353339363836303131333637373736303733227d7d7d0000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000323632326132353965623135343163663865376539386665633639366633663935363538346630323735363137386632346263663539663034313361613266392e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313437303335303300303137333134002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2230376235643538323933373939356637386132336337653261613835353530633063663863373730343663653862393739383031386134396461373835626330222c22686569676874223a312c2274797065223a2242616c6c6f74222c227061796c6f6164223a2236373836653863326461303064343335313231646365376164376530653933663037366366376562656530653234333562373930326435353639666533623263227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(2, 2, '94fdfd7e9c532f84a7da2cfa81fd90fbebf8b46f42e61eea35b6759e170721e0', 'MyIQOOuyZl6zvo4ioQenLDogxG98pcBXKSaGvA6jOA0', '\x333332323130333865626232363635656233626538653232613130376137326333613230633436663763613563303537323932363836626330656133333830642e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303731323700313533313437303335303300303137303537002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a226141745176686d6d4c6435535534222c22656c656374696f6e5f68617368223a226f6c624e622f5272325367587754434d7062336153564d72697a617954516c337770653232715a58733855222c2263726564656e7469616c223a2266343634353838623634653562313564666334636162666135336465313636316436303730346336656162346261303361633035353264623365636539373638222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2236323262396230373234303037353035626535336462313265303334373036646561323037663362666634306262323837666562343863313833313466326435222c2262657461223a2266666261373935383162363439363936613632646365343036323965346439623961393264636532623363306134306431336336333437663032373163366238227d2c7b22616c706861223a2261613662343331326332616462343532323361616661313638326430376262316262663864666535383438353562396339323764363039386335343931366237222c2262657461223a2239363964383938633861623334333636656263333338646365653738396239383335393438393836666333623633376134353636653962623034633832336336227d2c7b22616c706861223a2239393366623637383937386432666436666361303263393862363966623666316439346639366132333563303637326332633661636432333964343563303633222c2262657461223a2232363362326531343837333531346266626439623039353830633637323830306665303730613636616164666234663833666464306266303236613262336438227d2c7b22616c706861223a2230343139666435303062346162343239313632393465353135666338316533633362303036626432383864646565313562646264343561313064653735383562222c2262657461223a2239626264343533303334386561356165336436346464373438613262316365393434343831323365646432366264643966313533326331656661373361633562227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a2234323435353837373933373836303438373137353232373437363631333634373131343635323931393335363131323136363039373132303739393934303636333931333731343733363633222c22726573706f6e7365223a2232313731333536343238323736373634323730313132393633393231373238373134313337303937363237303131313932363932363139343731333331363432343937313636393537303631227d2c7b226368616c6c656e6765223a2234373436343533303434363035343539343839383032373137323730373436343939383333363435313238343733363738393930303936303734383030373634333733313437313831373631222c22726573706f6e7365223a2231393732303230373038393838313933323134323832343336363736343732393735343739333630303531363438393036343336383731313635383735363235353530323333363030393535227d5d2c5b7b226368616c6c656e6765223a2231333938353637353238343432353632383636393531323439393537303738303634303331323930313637383530323534353735383939363031373139343938393237373731373531343434222c22726573706f6e7365223a22373038333631303232323233393435333333393032303831323537363032393233363637353536393331333533363939373432323431353538333534383433303836383737383331383239227d2c7b226368616c6c656e6765223a2231373734333637303135323834313738373731303039363834383233393239353234363632363531313331393432333632363934303034373332393738323633363635333731363336363132222c22726573706f6e7365223a2237303838303934373434343739313835313838393737363235333438353334353738363034393534393734383935373233333833353939303839383933313838313238363333303733333334227d5d2c5b7b226368616c6c656e6765223a22363032313238373534373836323436393235313934383631303430373035373837393534353739323433333534333830373730333732393936383437343931353135303336393937313831222c22726573706f6e7365223a22333230333736363237353838303938343831373237393737363439323733323234363234313833333936363636303936383639353535363239393132313532333339373637373436323737227d2c7b226368616c6c656e6765223a2236363139343633393234363032333332313239303532343934353136333433363533313238303437383034343536373934323236363336333130383537303030303737363430343138353031222c22726573706f6e7365223a223832313432363030323930323133383333333530353439303331343136353638383636373733333339333636343938393230343737313234363432373730323039383036333331323131227d5d2c5b7b226368616c6c656e6765223a2233333035373636323034373330393733343336323339333631343539313333373037323132353339323035393233373633323738343436333034363639333333333735303239303231323039222c22726573706f6e7365223a2234333737343830313433383136393231333434333639383733393032353239343838353238333031363831323937373332393130343034373939303331353335313036393037303037313133227d2c7b226368616c6c656e6765223a2237313638393435363935303734393331353732353839303031353037313135303834343434333134313132343237333836393830333635303331323739373838323936353133363034363636222c22726573706f6e7365223a2232363239383435373833303533323335343031353231363235313431353937323934343833393135343639323036383531383831363839333339323635313838353733343237323534393433227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a22343635393434353332303931373030353732363133383539313637373534313435333535383237343636383336323037323139383736353239303338373137323535303438363238303039222c22726573706f6e7365223a2234313333393037343538353736343230313134343433393539343331363837313231383135353938393937383733313437323632343237343439313539303034343930343137313334303638227d2c7b226368616c6c656e6765223a2235393731383930323839383132353437363938353937303239383530303334343630393130383435333230303734363635343839343238313038363433353335353930333031393034303033222c22726573706f6e7365223a2236303632333933353036303437313837363838373033343532383338383330373737323738353538393339343839363035373538303937393036303739363638313936323133373738303137227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a2235383530323631353038333938363836303332353631333433393531313538373939363137333436353033333233373430343439353035303135313539303337313431363439303030393734222c22726573706f6e7365223a2236303537373836393836343039363737353934363333383332353334303832363033393233303937343635383732303134353934383135373031313333333139393735353733373839353239227d2c7b226368616c6c656e6765223a2231343930313837393232373930383435393636393436393832353338303530333032313832383030353033353830333534363934303832313534393933353536373036383237303238343130222c22726573706f6e7365223a2231333935313838373036343235343036313535383736363233363235323533343232363833393231393636333530303435363532383834323133323137313734363537393136393238323434227d5d7d2c7b2263686f69636573223a7b22616c706861223a2233643565323166366263666531636232666233393336633832363464386661393930356138666266303135666561366362383535343962383765323838343530222c2262657461223a2237343735396366646266303230653132616264393332303335363538613766643864356335626166616566353833656533653035646334383035633731663334227d2c2270726f6f66223a7b226368616c6c656e6765223a22393133363439373839363737393031373534333432303031303539393135373034393431313338383035373133393631373931333731343334353337333331333039323338383530313839222c22726573706f6e7365223a2232353034343534303035343634323935383636353436323235343539373036393435363634313635343439353831363534323238363235303230363031303034333435353731383239373432227d7d5d2c227369676e6174757265223a7b2268617368223a224658416e32566c51336246775971544c2b377a35664749353037714332615a6b576a2b676f305970527673222c2270726f6f66223a7b226368616c6c656e6765223a2234363635343138343634313738373336363739313335373635393937373136353732333733343938313130303136353131333632383139343730363536383234303136303431353838353038222c22726573706f6e7365223a2233353034363431343139363738313035313433363134303631313639363334343738393537343232323737333138313132303237303031323233383336313637353139343734313632393230227d7d7d0000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000393466646664376539633533326638346137646132636661383166643930666265626638623436663432653631656561333562363735396531373037323165302e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313437303335303300303230303732002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2232363232613235396562313534316366386537653938666563363936663366393536353834663032373536313738663234626366353966303431336161326639222c22686569676874223a322c2274797065223a2242616c6c6f74222c227061796c6f6164223a2233333232313033386562623236363565623362653865323261313037613732633361323063343666376361356330353732393236383662633065613333383064227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(2, 3, '0e3bffd46e26353b744bd8aa95bd0df8fabf7e2b6a9593db217dcec1c9ad2b84', '2HReGFXFjLdy7zShU9xfrqZu2tYxIMdD9uMOK1kuMnE', '\x643837343565313835356335386362373732656633346131353364633566616561363665646164363331323063373433663665333065326235393265333237312e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303731323500313533313437303335303300303137323631002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a226141745176686d6d4c6435535534222c22656c656374696f6e5f68617368223a226f6c624e622f5272325367587754434d7062336153564d72697a617954516c337770653232715a58733855222c2263726564656e7469616c223a2263333135303432623437336538643635306665653037643833306138306466323964313736613839633030646435386237633465353837613838613161636330222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2236396233303637616134313166643433333734623930396432646563623933633238346639653830373132653965616264366566303162653762383035653862222c2262657461223a2264663434323163323465613865343832353632376237636439396463323631653635333835306432656138386635303566383266326633333234623639333466227d2c7b22616c706861223a2261316637386230363334396462333735393132613264663061303338306561346637653166316530616462643538346164386532623730376265346630333431222c2262657461223a2264633135626235353238383438633939666265363131633930663363623865336131636361653364313963363735353533303238373930323036396535613761227d2c7b22616c706861223a2266633836326132356233373961616332333966313933356266393230383665636334616532613562386463303063313062346161666335323563636563393766222c2262657461223a2231653934653961326661303964653661396339373037323962376462623964633363336161666662373530643439623263646161666464356130306633626334227d2c7b22616c706861223a2239306332303261386662613631383861303537356561386333613236313933333930313337303334303239336536333664306139623035316466626330363437222c2262657461223a2231363431623131656366616239303965636361346232663066343663343530613439323331366632393562386533666532633131306434396135663430303766227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a2232313039383739323837303534313831323238373930313430383136343034333738363935313033303833313436323533323930353232313132303331373834323332353437323634393630222c22726573706f6e7365223a2235363137393430343536343235393034363238343036383138333834363031373435333330393631323330313530353235313638303237313730323830323034313433383832333835343338227d2c7b226368616c6c656e6765223a2232393034353433383836313036343137333637373432363030303138393334303331393133313232373833313034373530383830303638383639323037323833393231313434313438313136222c22726573706f6e7365223a22313137303630323833323733333835323437303732373133343137383230373233353830383434323536363236383937373230383931353532373830383334383835353735393037323632227d5d2c5b7b226368616c6c656e6765223a2236353734363637393434383936323239343238313936393433353137303239333139373738363238333738393634303239393536353137313137353435383333323835343137373535393035222c22726573706f6e7365223a2234353230373739363335373131363031353833303633373336343136333637333330363535363038333635343336393131323131303139303431383236343036303138383535303535303338227d2c7b226368616c6c656e6765223a2234393438343039353234333339383430343435353938373635353931393730353231363035323035343037363738393437373730363032373537383334353030343238353935343235363738222c22726573706f6e7365223a2234313632343730343537323032383233323031363433313231363431373436353533323733343830393935303835353236353337383637373930353735363935343332393235303836313133227d5d2c5b7b226368616c6c656e6765223a2233383530343133373839303539303933363939333335343037373538343731383832373135383838353838343639343033393930393033383132303631393138343535333030313632353030222c22726573706f6e7365223a22353736323437353435383633373030373137353233383934303330303435303333363635393238363838303030313931373438343133313132343636343131343635363034333435353331227d2c7b226368616c6c656e6765223a2235313333383339393833393931323639363033313035373736363131333539383131303634343138313635353138313332373531383036313038303535313732353932393735333232383433222c22726573706f6e7365223a2235373034393439343336333533313232313233353134363135363633343430363834393231353736323433373136303338383932373733333339323438313536383339333938383535323631227d5d2c5b7b226368616c6c656e6765223a2232323138353833313537333131323839353738313732313039363733353232313038373337383838373932363539323638393932363533373437343539313134393938383634313239303237222c22726573706f6e7365223a2232393038323530313834363134353737313333333937363237373637343630313435323933373037323633313139373334333739313336353638353134333633363934383738343637363136227d2c7b226368616c6c656e6765223a2231383932303031313133343932313531353138343538303231333735353737313535343033393036353839373939373237393137323636373536323335353332363633373038313539333032222c22726573706f6e7365223a223733353039333837393836313133383831363137313733363834343830363035343335383639343230393431393434363233323335383133393235383535353631303135363137353535227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a2233363530323039303732313537343536303138333834323335333831373330343738313238303530383930343937353734393833393739303436383834323330313238373936333032383737222c22726573706f6e7365223a2234343737313031313130363431323631383438363339313239313030303632343337303336373931393237323735343037333835373832383630393335333630333230323235383130373335227d2c7b226368616c6c656e6765223a22323932303635333831363034373332373638383438363238323037363335323836383831303438323834373238313438343136373933353430343936313837373632353332323932343936222c22726573706f6e7365223a2234343632353232383039323637383138313330373132373333373835363439313639303531353831303638303432363835383135343133333538323532303236343938353435323336343630227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a22323735323931393438373534313338363634323939353735393239383334343234303130313734313830363636333836343330353035383633303635363331333235373832323231393034222c22726573706f6e7365223a2234343533333337383136393731373637323231313535363735313435313631343538363338353437353637363232343333363031303432393831363337393136313835353239343333393739227d2c7b226368616c6c656e6765223a22393330373335383339323839323835383835373738363936333730393435353733333133323338313632373735393438353234323732373336323533343032383035383931363339323337222c22726573706f6e7365223a2234313934363132353731313437383734393738343033373738363837373438373433363833313436383035363732383436323435373537323432353435303932353336313234303633393432227d5d7d2c7b2263686f69636573223a7b22616c706861223a2236343139623238633236663431626439356634653838653338313131316464323631316465396261323332313538353165633664666662356230323633663166222c2262657461223a2233393030343331643236663061306138376139333734346465633438653166616561373863353138336336393137663930383037616463333365636532353463227d2c2270726f6f66223a7b226368616c6c656e6765223a2232363936333336363439343831353735303736363030333439343534353230393533393638313436323336393837353531373235333238393638333835373035343135343739343239303833222c22726573706f6e7365223a22393138323034383433343435343836313937303333363539343137383932373636333435393938363136373032303735393538333233303532303535353735323934333835373430343737227d7d5d2c227369676e6174757265223a7b2268617368223a22696d5a755234794a6a4a36414c69446465316f5a7174357a555a532f555a44764d38554570756f6f52344d222c2270726f6f66223a7b226368616c6c656e6765223a22343231323535343931393731363237373737373330373430353534303632363330313031353839333738363137313432313336353731343935303930323838383730353531373636323139222c22726573706f6e7365223a2232313037313239373238373136353538303634333637393638313339333937343436313836393636373439303333313734373232343538323030303933353734303331363135313032303638227d7d7d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000306533626666643436653236333533623734346264386161393562643064663866616266376532623661393539336462323137646365633163396164326238342e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313437303335303300303230323637002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2239346664666437653963353332663834613764613263666138316664393066626562663862343666343265363165656133356236373539653137303732316530222c22686569676874223a332c2274797065223a2242616c6c6f74222c227061796c6f6164223a2264383734356531383535633538636237373265663334613135336463356661656136366564616436333132306337343366366533306532623539326533323731227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000');


--
-- Data for Name: election_teller; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.election_teller VALUES
	(3, 3, 4, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":3},\"verification\":\"7852cd04217d8feb7462aa48746e6a36cbc82cb17dd1679ab8aee8274a58a237\",\"encryption\":\"65c8f7fd04d207bc21d46cc8371b935b348ee00e1264085b6534b6ce26a0147b\"}","signature":{"challenge":"6811979656213911316200527809004658617665410303720906331388279736619190827611","response":"4712002204194838436448834446946935538653017004471412915314242891848249046803"}}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(3, 1, 2, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":1},\"verification\":\"0c4a2b90ae29c671eb4512182afd1b69aa982701d5cc9f14165d3c34fb3388b6\",\"encryption\":\"abc117edbe379e49cafb451c61dd9c34d5699b33f3c30e8329746f07d4a02388\"}","signature":{"challenge":"6960114987533995124626723464495330199477068547072241324839605537252658238739","response":"5610842276189636703478691439671977764042110893490237920886330386388641519183"}}', '{"polynomial":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"e1bfa2d67520a91265b23e9fa660fc532b007a2c269370c0cadacc31af04848b\",\"beta\":\"c4127cf6c5a9a4835448e4e8dacb150314c26da2bb57acf41a023cc181fbfcb5\",\"data\":\"5e0a71c91a34eb8300f139fac282f32d9837bf03d8e26b7750f67425b48b275eba288c87e4279312b3492dbd21e28e4883ba0292bcbe507689d40715b9153511f43adf7f715354f3c56a28520f2139d492fec8f0fb85bc58cb5209146f7ed51f5db0c658c6e1ff0a8b888940256596285b575a437c8c1ceb56dbb04726e46a17f8f6d298bb66153cb8998a7af10a840675129f2c7307e7d38e20290f45ca3c6fa202318730f81e3af7544dd029148cf9adbb42bc5fd95c8ff403d8d6296f2c5cfbca72ef3a3d7397739ee6735cbd149815ac72f304fd3df3d1416dfdc0e8baa15aa04165170ae2b8749f1957b8e417a7caf64947c6ff5a62397efe77f95d84fd3014180f98c4dacd523598af8e33f63b770fcb59e3d46b95a7e0a104278b2d78d365ee352fcc8e1dd253baf42b202b74c1c04680158b88cf45294fe86c7162c5687d8c3d95175d18e691cf2e5ecd6cfa938c6100c22c68f4e8b79e9599ff048053a8106ab45e50f3fdd9920d32d5980bf02bfecbb26f9997ed08c677c25fe33f0cbef65b6fc81f513fa2dee87d2c18de35aaf62e3697f844473e21397307ea32a437fa2212426c87fbf07658b5f5bbbecf5c19e5af489da642ee4400dfd4ae858b7bcad95bdf172e32c4411b312c718215f3de45c7effb9d0f8530b0eca08c3ae24658af011f854ba4e06e2f748dc56228ab29d243ad61b694600e3e766e2bad39ecf088\"}","secrets":["{\"algorithm\":\"AES-GCM\",\"alpha\":\"bfc7799f4f84e5648b54e7f27942cff3fffb40579d98b0ead1b9c84beda3f505\",\"beta\":\"bf14a4a1e239a229112c0d88ef32d2ae5fb843f8c3b6c3169c49990b153a1c27\",\"data\":\"d0e502fb26f8dc1d96947af4458d789c37a210f0daf9f04a91db2f06b08a46b11ba0563721a397e6e2e7a74a0e997232e56d9b3a1e6e14e1f327b12e25804048538bc21157364030b3587d93901b2630c0d7971f2e53f7fd42a7885b74b579023b00361118c896fca698379a18c44e59edd58bfe18aba7cc906253db419268759856597ee643a7f1aa9f2361588c8fb7a62b4e93ea5b8536a24f484795e67190bf715340473c8e064e85d97cc06c0bb17526588d3101caec58f0b24b0ad002f11b11eb081d68ef2826cb444ff2b94b269d1fc0a5b11c5017d656c2fbb21a22569d25b4ad1b1609b5c0a2dbd638fcb630f5bfddd919c8432680b253deb632dc04af1c8b28a57244380fc387a4daa92734812d521fd86a00b704f5d4373994bbc145ccf7acea2cd14f453e8de437983382d6d76bb63263733ca4565781a18be6665a1af0d1fd5d98748087e69adc61057a6292a7873a064cf22158a46b758189899bf9357c4492cd97b5676e207b1792a40ceda8a098171d430f0fc3bde94d4585fc9280a9aaf767d414be75768c2bb4bc68a8cd24c732521cb9e5f6744145d057b74c1729c6dd735be7e620\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"ed8d2c4eaf4c0f671fb2c33b9fcca1e14e34b72a9b4daf5b3fa85856aba3bc05\",\"beta\":\"f38725ba7d98a922ee0b5182ac903452b7774581ed5fc9f9dc85339e5ec8ea94\",\"data\":\"2c0f6e505878a744dffc918feff18869fe786764397cec3ce0a758964587c1d1e6debc6a7b5aafb23186d5c961701d676b8c66cded4a4ca825e9e43668f2df9ff5527c2be1f1c8a11b98a9b5c520fb1782605a51e18c7329c00fa656a766074d2aeeb136e7eec4d0ea2763cfa4f12839c74286bc93b0c567f2e784ae18debabbe07bf2862a07734e78bea75bfd99d2cc7d887ecdcb4a372f3579cf41e743a4591e00a5518e4612f56017202bb4ebf4ec4c9ebd849d6486d9253151bc152c6b96b81145ace899cd60d97f66ac192cfa51d25188dcb037621770761f3a9a18454064ca9cbf505ed2d23796c89ae72f1b837dbf48b256ee6ef266e575f4e037950682e1af94b70a8578458c344fc0b0877b9e6e4f54290acf0433b3628772f3089f12d72fd4c7a2d51a48016a8d7be1e8929d5287b11d8bda66c71245c35cc29882c5534ea4ba020b7166fc4ac42942c9420e0024215f8908429975308c4f5e5457252085fcf3b7039ea7e73124d351ac2b06f7bf0f8c15216bff63fc3e284ae34882d05d69d5975cb2ba2c7aae7c0d96d6d1bcea13239e1907ad93cc9d75336f13c79487ab6da1f277341217\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"f36bbcdcd08255e7936d5387169edbc937a433af216147356edef4074a825853\",\"beta\":\"35c49e6fccede0db375e1fe0778fe63869e5c221ecb8c1aff7f2cfa72c448426\",\"data\":\"a13dee33029f0851314e30d07a2fbaf866d1ba3f070303c9af99bc2f2ec9cde6c6e536ca06b44dfcbd2709542e1b53d60cb9370b40a33f4da909370e55617ac162ad04f2313bf70e73492d403d77e0e0696f233f698cef4e2ba4ccf647d0fee6e9e85307b27c03f95d58683628d01047eb10a2975f2069c5e4cb661546cbb082b386d5bafdb3e785884d49d8b011477b4aecc8e8cd72bb38036a42860186e6aed04a280ec004f617ac95b40f11b075d37b6b1ab9142300b31a468041a14e7993cf6692c97acd47d51a4b49bbfeb1887e93466bdd990f4bae992fd0ba7b22ea1abefa4914faa6e0159b75b37e60a9cd22332e2f61f4c30daf48c5d1c90d354dad9db7293a77aca67e25959da6d2de42761d0975d21b73767a58fdef49cdc866342f3d2bcca43804c950bf65f6014155a2674ff7665f1b15dca41790e96dcc63b16f87861df70fbc21cc1b3bd18560f1240115050516e2eab40c708eff218711bf8edcec12d6a7907170db8c2a0a51fd399595c62e094061f90ac3a9e3004a405314333dbc238dbae690a9bd26002c9b6296b305fe466256fd226d89192beff1448c0c6d4c2d959b7f840ede\"}"],"coefexps":{"message":"{\"coefexps\":[\"c2303ac17de9b42305b588b2fe960519882efb1a6c5d3d41e01565b34357a480\",\"d9c648a67e1e5f53de5a0456671e02f4cfb25e4c0a7fe5b7d923163be68d08a5\"]}","signature":{"challenge":"2042140723470182437844148800243657730705821994576790110557142027862166758993","response":"2951026854998631961808622073741826791150842471550017207957861417052875388661"}},"signature":{"challenge":"6446249412501345431622286666075018417979573435564707207473503844224686567878","response":"1688354590117560395892987425527358089468126720786867678410846825049299080003"}}', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(3, 2, 3, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":2},\"verification\":\"f6ee5df4b151869f624cd8955b8f70fdb9b7ef96094d4f13981f988449562b3d\",\"encryption\":\"cd1bed4cddf73633490e0f6e69f020dbf8dfd5a2e9fe3e5ff1effc686c5c0c80\"}","signature":{"challenge":"5532711162626143296446869287304222172710328773726491657573652497554756702876","response":"6466163738646822932616650431362455145592800174524091315194740242463717999238"}}', '{"polynomial":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"9fd3218011cbfb615fe30822e50d79fddd9e3e388bbb1130888bd4038fe82be3\",\"beta\":\"5ecb9020dbd0016cea7119f173cd9b496e006399a33ad4ba10f1c62f2f8ffe1d\",\"data\":\"af0dd022f5bd7ed4fc18f54b3f73513824d56dec853426f5afcca363c100f1a67a2c56064065287342e68c81782a8bb050cdf29f4acebf30e53cc1ae21dfcdefc0ccb70a8962309c771f7a879478fbe06157611c9ac1976ee685648f42ddc0bdb6a596405fc02f0614828cd8b453353d6508d6e52139a00425485f3e65eb5719a98e2fc31d9d7e504392f7112e308e700e0f5a75edb69d398402afed05a6bcde92bf1b5f53d653d222f82c5e15ace93edda723f5dcc7d24985760192df9ffa7131bf16ac2d61e415ad2298cfa402dae40ce158b4057995583824431e62d96c1fb424c8aac08114dac0ccc85a1e2801d458d681eb89474c6889f8931ff47865773df4cd69d949b7a416ae92e882d2c95fbbc25e01e60dcd56c51349212b9cd61d7144c1f4a7543fecd7457c43f14fd1169df234227149a329841980b31708b2ff2e08a0ff55b1286ded8429c965c4f0eb1437006e0435289ec5c878951acc49a10d349345ceaf95c2ae790899d04e596da8a941a7a7814274c6c5cba57cdc8a259b74467501a96eef2fdd7037a06e5ba9d60399e3d9ae31e0a18c0b05fe2cc8480a6f38b494b193bd8e35a713e4cefd121ddfda31b0fa5c5915b3fc3ff91972a5d6e88f5f8cfc5f2c6521451e637dfd1f307ee3c90ab7817026a7fad31f0f900eae751f571d0b0a079b16372c378440240034ff3b546103e1e39f7aed8df50f46276041c11dfc\"}","secrets":["{\"algorithm\":\"AES-GCM\",\"alpha\":\"9fe8b51be3d8ae04406644857ec7f9831fc852a610c7e671b664a6379d16bbda\",\"beta\":\"ed495bda6da23fac6b2bb22409cfef5fa34639754ba13a96f51f69065a7f358c\",\"data\":\"ce82e24ec5e78c8ec88da92fb91de82b5c1baa79a29ca68ff9344b3ff3ae2a2d0f222e9db680d178efb906f19c05be0436c970bf33be7666380c0ccf231ace3bee090b15ebe8c091598deb9d173fb14fc5b4ae3d7b66f8d9397efc630d3e041985b46796948a895e8ae561b0b08c82f13a4b1eddd93b152d89695a8c2ef03c5ba260e918fb23a898c679de1614b279e2d94a4156e54eea83428cda040b224c6f14c2fc51b8722edf4dabdd545910fb86fcd23aaaa13c921963a9342b927ac1f1ff41d486f73eb8e107f57b3aa89b6c803ad0276371ebc66d110ff21efc7380e311c3c3972d62322c8321375fa1dda8b7f71746b5498ff3e535862fe09637a89afa5c66f4adcc613644e162ff00dc177feb7725dbba54393064f1fff7b9db7f0ba6a3c0faef21e781081d7d8e888c02b291de161859ec73f5c003bee3b72cf8cbfd29639e28dce4706ec56b78f59b332cf79e7f63d7356137163e0afdbd39c6b421e4842262bc87c3231962467ce5fd4cb9bccd0e9510d1386fa1bf8eabd148e0337185a616253280b85f914037a6e2a7f833bec9f1f20db1319264efc23ec7261492b1b61afcffa2b04255\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"88dc2861ca4e044698f8e034f29f84b4e3f763de3bd6d00ffd1ec24624186f4f\",\"beta\":\"e481db36b1e4cd3bd6164a167b1acbf01dd9440fd55aaaddd1988e4f4f96c9a8\",\"data\":\"b0b5cb56d368811b4b619514976a9044910c96be9caae688c9781ba7ebeee592e7425b50925bc211cfcf22a0be8798eef56dc86f2ff10f6f6bbd1bd8be016c80f74bf73cde71021c9426439b9ce76d5270991466a569c6ae897aadaaf285335dd67444493a3e6f6c99713d34c5ca4e103f71d8a0559350fa01f996b8fe20a151afe7c54b84d4486d9c4505962a0312dbf5e49dfad70ffe5944e91a8030e3029326e28bf6cca47f6d702b9434fe271267a1d393080c466be7f12c9a95aedd900bf1db5607804ef98d17731a37ac886f45d4a0156feff42c0597faa58d05e03636cdab71cefe211fd145fb62661679fc285a39be70b2e77d563a60e19873d6071ae22ac189f79127ae46a308dc273fa000f8068f58f17ab5ffa4d7add64d0d122d22b3b800e5ad3db0a6de04f3e6e26818149ab0c458b02158ba704b3fc55fce2b1bc3f8b5bd458f7761b95390c700f0d18992d24adc9e815817727cda85450b5632238f33c80a46526dc4bfa61c079386931b5b9471ed0e1d8faa806ad9bf6ed292d26ef1c3e431ea2365ce05766cad69b3ac99809b0a16b9c6cd05785b43ab1bd8c46567f50d9525b45656\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"612042da60e81022903f54c5a57f3a8d22844bdbb01e6c47f0a856598a32762b\",\"beta\":\"045d305c3d2b0231324541eda868978033bd803333e78a60186d3262b1fa9f54\",\"data\":\"4cbbfea6aa4e08203b1ab1fecbb4441a26d4700542bba73a319c45cc4e63c4433830ac3eefc9ab5843e23391d35171870289ee08db9166b0c36d502cb96393ddc2456c64fec2bd3fa6a04c7e47129869c31c71fa50a745c6f3fcea29e0b1f5dd9ac0c793b8ec123a2ec2a15762c301c90f74621c9b1f754d1f85ca8031dc347c485b6fd0d97ef453937564368e86a1eb6eeaefe269487e7d10ff031e93a38adbf6b669e39e5a7668137d2ff42b3d750b14b2287208be907c12235621a54ca786025525d703336cf410df5ae5410354adc7830901c99dc2c7ad67723f5d245ae29559363877e38103827f9e13e304c55aeed9b962624a7f0052a57c0596f2ab1c8c771aa08c2b4a39a10e441d8db3dd00c3f7f63ca3372e4672d5692c1464bfb3a5d3ccdefb95af41e789bd9a6db662d1188b6f9ce4c173cf69a543c8540be33a04785a8d04b7b683ccf26aac2504fe848aaa7ad4abd80002f33987fda738597cabaf357e6d229addd4f2eff21d333acd9710177e06c1b36c70b4dc50813ab58573294ebea0c80145909411b60b8071fa8902404f1cfb74ae021a485deb565c1c830840d1b9a9560e64f93b\"}"],"coefexps":{"message":"{\"coefexps\":[\"277696c450a1fe88ea1c965c772a37dc509e6af858d2cd68be79752c99556612\",\"ed12906ffc665e9efe480cae230d43a583ffeb089e7bb623114aad481c18d4dd\"]}","signature":{"challenge":"5910792835209947912950788261925465704058444348988041531393133481858848356911","response":"817721818623627194963354893438774497767944894740554272223733192248315882184"}},"signature":{"challenge":"3589282185674555644493124084865756270693705994049170714648175653125660924799","response":"463604721754547027656174416568698598503096704142391867394692200554392077581"}}', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(2, 1, 2, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":1},\"verification\":\"33e1461e53d699358c5a8673ec9e8d0cd0cb74f28fb43fb718b3b0a07a13ecc9\",\"encryption\":\"cb18720af23564f30440ea8953b485014dbc356fd01650e87a259b7fcc9f1533\"}","signature":{"challenge":"5425502384673188282399891324287104758073690491469598447776381953391892548247","response":"6121083854653617923262193837135633162784180663695956190335222252422228568077"}}', NULL, '{"private_key":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"0fa73bd00bf5415452444025ebca12b081cee40388644a9e67a34b718cf533f4\",\"beta\":\"071a42516a3da3e48b8acc0da501222d81618a0423f0fd39cd6bf3e553b764a7\",\"data\":\"a67b249d09111a3e8a7c7f4cda4ee68a38ef177206b1323039a3b1f76db5118bc77cdc69c7bf8aab3e34ceae00e59e823a148f3c903a30f7e39dcc3326d646d2874ba3025b3a0cffe2b635e89e50324a3915d57cd0609adbfed303ba41188a81eb45847d128caa1f8313c62e049ccfa60c6f9a87567663119e456217facf000c149dd88a3126ed48a3b6f7bd172c661c336350b58b07c27d9ee6d5877f75baa0a7218b701c9b2b285f3af3644d7acfc006dd95d19291322eb6104b4430de40bd701210be4392befae0579e8fec1afef9c016243396f515e623bfdcdeaf897238c02b548fcb2f167c67b183c387662dbff007f1cb0a3b46c27155bb30522e943d39da672cb3bc1f38b6dd2caeb2696facca174a6b184746ab0830df57b5a325b45442620bf12b12825fcaa1349194948b562bc39c7e19ff0921629739efa17232402cbde3ecff188c073fbcf19b157285a6a969439fe9704875f533a80f09eaabbeefced43eaa000f4dc5f8d9d100564fa1f67fc737760a83e490f23ffbe591c110a721e3e078da1cf8082d7f177cf21d090bd2f4d657291ffb3b\"}","public_key":{"pok":{"challenge":"6538286698707345157158718794708412397115904698306375898860731430526929897330","response":"5710443500105201052996736106974549296810311270611288179493883950571573215293"},"public_key":"506911fb7dfeb27fc54770f10c0669a59df1710a61a8076f6d5245827d691c32","signature":{"challenge":"3761806385126295571571684347268100349416718517454342803481749463213050469183","response":"3786836051837112519687072055922095533374206936932854477150818884463668515843"}}}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(2, 2, 3, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":2},\"verification\":\"fa6834c65f171018b81152f34a1c9ff4eb45c6453241bf6fbc10c475f363d4ec\",\"encryption\":\"dd9fafdbc583bd1da5c169fa9ca78c38cfe3a0d12a90d57e1b1ee955dc03b588\"}","signature":{"challenge":"45971662625751776402755611811525546322625351913655937587135473648355340639","response":"2297189344132851612450934090064135391406016587327528073723680670913449013543"}}', NULL, '{"private_key":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"647207c995cd8f1c2d2c34ab3c53cd9af9596292e624359a80eb707212d8834f\",\"beta\":\"5c76ddfed91958e00e51e4d12c327c362cdd38fe835eddcc42f25e10bdf5ca27\",\"data\":\"3ae3d4d5fa88e3727db3e0a223287caf59ba4e6a756846d98c1e2e3bba58cd32cbac485bea0d1c81ff1d5d7f772fa25aecffd149cc1d64bd4a796b81df0c7e2131a4c0710d347503cf48f0b0fa35428c94e0cee72dc82a95622aa61997eef29e7758f961588d49b1c2e112b7d31427ceccb5e87c372790ea85917b125d58e5d7c6ee638ad9040eb4ff63cbdec8fb7d174a4a1cb426b9d16936f07a20d05d851fb0eb720ef0931bbe3bd127c90f9d6c0b4f9614888c3af416aeee3b9d18ba468a842b843e3f525b2098cce00cea1fcb11aff01bf54ea02f5a6fc7b4c5e1a1d105e851524c0827ed8692b41a984f1440dfc0a7bc7caabb931d2d6c099019bb18259079baeae1700b6de890b06765e22f30f4d36a9dfa8597f5c250f6cdf77c1dd27f574030b87f2f05d17c78b86a548e5f5d40a15ed1fa8cd3804cbd805346b2fbb7509a859ae8e6f6cd0fa26571a543021662fba5aaf1899a8b06458ecfb8e3d50342a39467a3d98115b68164eeae0123569657f6aac6e11d1bcb29c149bab68cdf2b558cedd8b57bd9dfad9017d724a399d2219a605da1f0a4\"}","public_key":{"pok":{"challenge":"6712638055679078460627618760831779268538258082870729414996724420885926050962","response":"5419727920541919203195117534149479265067666587618375070134340461737999150250"},"public_key":"90baee38e28fac29db05f8d500f719eca0a49a09fce734a10ceb16fce2626c0c","signature":{"challenge":"884624076261236192805644813894537342110162708124163852586435557279149257811","response":"4640200567137832982949710626859809270266817880896580778407357195861865600268"}}}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(2, 3, 4, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":3},\"verification\":\"f5b7e6f884d0d700d6d927485c39001b7fcba3eec67291c119c26d2ce1fa810a\",\"encryption\":\"404997050e128e92daeafb2aae6b74a2c3e71813f3c822f3e0e1eeb8ee043f64\"}","signature":{"challenge":"3274733037654031246135607738292757867690022215809857931223384471139594242002","response":"6635516550713127458254238640215286980105243097787317155964621441509574832552"}}', NULL, '{"private_key":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"1f14609af41cc469de5e3126470b36c9cf77ba044517317f9979aa2f3c95dd1d\",\"beta\":\"26df13cf8c5b39e863f98963dc7933ee54a4e826f0539415c84183a6c7047562\",\"data\":\"c3b7e6dc458ec71ca82a3338a2960cf040442cd1afeb90d9c92bb6e6e588d28f8ae9c87253d76bc6f1398c7b087fdf53cc269b9e2724d789238acd9bf78d7784db11e278e4595d9e35113c6f29fad82f3c50248ff68a213facc55ea40403f8bc98496621687c67300229cade300b74dd27b7e04da413b8909da8c1aecb13611df12af98d1bfed1f01c3989b69b78d8a376fe25dde7a9d1fc880751ee33b9a0db32f0722ac318e81da9b80f7a6b42d87e20af6c705a8b6b4750d08dd2ec95c2635e5fc75683752206062937570380379a9081bf4ed65fc7285d76cf9078eb4663b124eeef1ef47f35cb4fb1e663b5c6a5ed246d6b1075353ad70ef1a7dfa426a1e506320ba71a9a99297b518eaa1aaab9f702a1c751c7b23605f27f5ebcec2ef7badd5891f13523778c8490a63fd5f021eff53880b724d33414e8ae18baee6c7bfeede8238eb31d6171fa8a143a2f582fd95a1060bb9922b781ea369f9d0b007fc2d7200d40264ca00f5eaf05640ff29061f899f22a70076cfb30066be4a92098a6f94a03d1ec17e1e5b347fb28603d0ecb9e178c611aba\"}","public_key":{"pok":{"challenge":"5316149446974350517063175701360691093290021270124503963601297754046662525633","response":"6610104080657036305940108965459730267782258628813454878407940618640254337139"},"public_key":"3d67743754d2e7117de197be39c9fc3c0383a3a3eefcaf7fe5cadd884172b3ee","signature":{"challenge":"2318266430235163741597359790782546717789136854462049433418723297668913286903","response":"1559164456256627421816114501314083886825733185207958688357676371408870222792"}}}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL);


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
-- Data for Name: erased_meeting; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: erased_run_off; Type: TABLE DATA; Schema: plenum; Owner: -
--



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
-- Data for Name: inherited_group; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: invitation; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.invitation VALUES
	(1, 1, 1, NULL, NULL, NULL, '2026-12-29 10:11:11.729769+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(2, 1, 2, NULL, NULL, NULL, '2026-12-29 10:11:11.790108+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(3, 1, 3, NULL, NULL, NULL, '2026-12-29 10:11:11.846448+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(8, 2, 2, NULL, NULL, NULL, '2026-12-29 10:11:12.472805+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(9, 2, 3, NULL, NULL, NULL, '2026-12-29 10:11:12.818387+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(10, 2, 4, NULL, NULL, NULL, '2026-12-29 10:11:12.89881+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(7, 2, 1, NULL, NULL, NULL, '2026-12-29 10:11:15.757772+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(14, 3, 2, NULL, NULL, NULL, '2026-12-29 10:11:16.320431+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(15, 3, 3, NULL, NULL, NULL, '2026-12-29 10:11:16.366798+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(16, 3, 4, NULL, NULL, NULL, '2026-12-29 10:11:16.404582+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(20, 4, 2, NULL, NULL, NULL, '2026-12-29 10:11:16.996733+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(21, 4, 3, NULL, NULL, NULL, '2026-12-29 10:11:17.086714+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(26, 5, 2, NULL, NULL, NULL, '2026-12-29 10:11:17.305225+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(27, 5, 3, NULL, NULL, NULL, '2026-12-29 10:11:17.31679+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(28, 5, 4, NULL, NULL, NULL, '2026-12-29 10:11:17.330084+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(29, 5, 5, NULL, NULL, NULL, '2026-12-29 10:11:17.343869+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(30, 5, 6, NULL, NULL, NULL, '2026-12-29 10:11:17.364038+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(25, 5, 1, NULL, NULL, NULL, '2026-12-29 10:11:17.376374+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL);


--
-- Data for Name: invited_guest; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: item; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.item VALUES
	(1, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}', 'planned', NULL, NULL, '', '2026-12-29 10:11:11.319602+00', '[]', NULL, NULL, NULL, NULL, NULL),
	(1, 2, 2, '2', 'election', NULL, 'Board', '', '', NULL, false, '{"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "repeats": null, "election": {"seats": 2, "method": "limited"}, "majority": null, "question": "Board"}', 'planned', NULL, NULL, '', '2026-12-29 10:11:11.319602+00', '[]', NULL, NULL, NULL, NULL, NULL),
	(2, 1, 1, '1', 'motion', NULL, 'Discharge the board?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Discharge the board?"}', 'planned', NULL, NULL, '', '2026-12-29 10:11:12.101868+00', '[]', NULL, NULL, NULL, NULL, NULL),
	(2, 2, 2, '2', 'election', NULL, 'Treasurer', '', '', NULL, false, '{"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "scottish"}, "majority": null, "question": "Treasurer"}', 'planned', NULL, NULL, '', '2026-12-29 10:11:12.101868+00', '[]', NULL, NULL, NULL, NULL, NULL),
	(3, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Buy a boat?"}', 'planned', NULL, NULL, '', '2026-12-29 10:11:16.169106+00', '[]', NULL, NULL, NULL, NULL, NULL),
	(4, 1, 1, '1', 'motion', NULL, 'Roof', 'The roof is mended for 40,000.', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-29 10:11:16.815126+00', '[]', NULL, NULL, NULL, NULL, NULL),
	(4, 2, 2, '2', 'election', NULL, 'Council', '', '', NULL, false, '{"kind": "election", "answers": ["Ann", "Bo", "Cy"], "election": {"seats": 2, "method": "limited"}, "question": "Who sits on the council?"}', 'planned', NULL, NULL, '', '2026-12-29 10:11:16.865834+00', '[]', NULL, NULL, NULL, NULL, NULL),
	(5, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}', 'done', NULL, NULL, '', '2026-12-29 10:11:17.209934+00', '[]', NULL, NULL, NULL, NULL, NULL);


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
	(5, 23, 'minutesFingerprint', '{"digest":"a791-b481-e4cb-7b8e-8228-0448-0966-6079"}'),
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
	('5ba518dd-ebd4-4cc8-a40f-a20057dc72ea', '2026-12-29 10:11:18.509343+00', '2026-12-29 10:11:18.509343+00');


--
-- Data for Name: long_clock; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_clock VALUES
	(true, '2026-12-29 10:11:18.508995+00');


--
-- Data for Name: long_form; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: long_incident; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_incident OVERRIDING SYSTEM VALUE VALUES
	(1, 1, '2026-12-29 10:11:11.877263+00', '{"by": "Organiser", "name": "Dora Núñez", "type": "paper", "member": 4, "receivedOn": "2026-12-29"}');


--
-- Data for Name: long_vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_vote VALUES
	(1, 'open', '2027-01-05 10:11:00+00', NULL, '', '{"names": "shown", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2026-12-29 10:11:11.319602+00', false, '2026-12-29 10:11:11.564269+00', NULL, NULL, NULL, 0, '{1}', NULL, 'd1dd8b98-fdcf-4277-98a1-29ceabc36c56', NULL, NULL),
	(2, 'open', '2027-01-05 10:11:00+00', NULL, '', '{"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2026-12-29 10:11:12.101868+00', false, '2026-12-29 10:11:15.255726+00', NULL, NULL, NULL, 0, '{1}', NULL, '5a0c70fe-7079-4a0c-bf77-4ca83d40f5b7', NULL, NULL),
	(3, 'waiting', '2027-01-05 10:11:00+00', NULL, '', '{"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2026-12-29 10:11:16.169106+00', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'f9b1a8d1-3b47-408b-9d39-03316e71e504', NULL, NULL),
	(5, 'over', '2026-12-29 10:11:17.382257+00', NULL, '', '{"names": "shown", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2026-12-29 10:11:17.209934+00', false, '2026-12-29 10:11:17.248738+00', '2026-12-29 10:11:17.382257+00', 'time', NULL, 1, '{1}', NULL, '7a9c1228-07f1-406c-971d-0b337b71b887', NULL, NULL);


--
-- Data for Name: mail_refusal; Type: TABLE DATA; Schema: plenum; Owner: -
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



--
-- Data for Name: meeting_group; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: member; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.member VALUES
	(1, NULL, 'member0@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, NULL),
	(2, NULL, 'member1@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, NULL),
	(3, NULL, 'member2@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, NULL),
	(4, NULL, 'member3@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, NULL),
	(5, NULL, 'member4@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, NULL),
	(6, NULL, 'member5@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, NULL);


--
-- Data for Name: member_group; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.member_group OVERRIDING SYSTEM VALUE VALUES
	(1, 'Board', NULL);


--
-- Data for Name: migration; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.migration VALUES
	(1, '2026-12-29 10:11:09.690683+00'),
	(2, '2026-12-29 10:11:09.690683+00'),
	(3, '2026-12-29 10:11:09.690683+00'),
	(4, '2026-12-29 10:11:09.690683+00'),
	(5, '2026-12-29 10:11:09.690683+00'),
	(6, '2026-12-29 10:11:09.690683+00'),
	(7, '2026-12-29 10:11:09.690683+00'),
	(8, '2026-12-29 10:11:09.690683+00'),
	(9, '2026-12-29 10:11:09.690683+00'),
	(10, '2026-12-29 10:11:09.690683+00'),
	(11, '2026-12-29 10:11:09.690683+00'),
	(12, '2026-12-29 10:11:09.690683+00'),
	(13, '2026-12-29 10:11:09.690683+00'),
	(14, '2026-12-29 10:11:09.690683+00'),
	(15, '2026-12-29 10:11:09.690683+00'),
	(16, '2026-12-29 10:11:09.690683+00'),
	(17, '2026-12-29 10:11:09.690683+00'),
	(18, '2026-12-29 10:11:09.690683+00'),
	(19, '2026-12-29 10:11:09.690683+00'),
	(20, '2026-12-29 10:11:09.690683+00'),
	(21, '2026-12-29 10:11:09.690683+00'),
	(22, '2026-12-29 10:11:09.690683+00'),
	(23, '2026-12-29 10:11:09.690683+00'),
	(24, '2026-12-29 10:11:09.690683+00'),
	(25, '2026-12-29 10:11:09.690683+00'),
	(26, '2026-12-29 10:11:09.690683+00'),
	(27, '2026-12-29 10:11:09.690683+00'),
	(28, '2026-12-29 10:11:09.690683+00'),
	(29, '2026-12-29 10:11:09.690683+00'),
	(30, '2026-12-29 10:11:09.690683+00'),
	(31, '2026-12-29 10:11:09.690683+00'),
	(32, '2026-12-29 10:11:09.690683+00'),
	(33, '2026-12-29 10:11:09.690683+00'),
	(34, '2026-12-29 10:11:09.690683+00'),
	(35, '2026-12-29 10:11:09.690683+00'),
	(36, '2026-12-29 10:11:09.690683+00'),
	(37, '2026-12-29 10:11:09.690683+00'),
	(38, '2026-12-29 10:11:09.690683+00'),
	(39, '2026-12-29 10:11:09.690683+00'),
	(40, '2026-12-29 10:11:09.690683+00'),
	(41, '2026-12-29 10:11:09.690683+00'),
	(42, '2026-12-29 10:11:09.690683+00'),
	(43, '2026-12-29 10:11:09.690683+00'),
	(44, '2026-12-29 10:11:09.690683+00'),
	(45, '2026-12-29 10:11:09.690683+00'),
	(46, '2026-12-29 10:11:09.690683+00'),
	(47, '2026-12-29 10:11:09.690683+00'),
	(48, '2026-12-29 10:11:09.690683+00'),
	(49, '2026-12-29 10:11:09.690683+00'),
	(50, '2026-12-29 10:11:09.690683+00'),
	(51, '2026-12-29 10:11:09.690683+00'),
	(52, '2026-12-29 10:11:09.690683+00'),
	(53, '2026-12-29 10:11:09.690683+00'),
	(54, '2026-12-29 10:11:09.690683+00'),
	(55, '2026-12-29 10:11:09.690683+00'),
	(56, '2026-12-29 10:11:09.690683+00'),
	(57, '2026-12-29 10:11:09.690683+00'),
	(58, '2026-12-29 10:11:09.690683+00'),
	(59, '2026-12-29 10:11:09.690683+00'),
	(60, '2026-12-29 10:11:09.690683+00'),
	(61, '2026-12-29 10:11:09.690683+00'),
	(62, '2026-12-29 10:11:09.690683+00'),
	(63, '2026-12-29 10:11:09.690683+00'),
	(64, '2026-12-29 10:11:09.690683+00'),
	(65, '2026-12-29 10:11:09.690683+00'),
	(66, '2026-12-29 10:11:09.690683+00'),
	(67, '2026-12-29 10:11:09.690683+00'),
	(68, '2026-12-29 10:11:09.690683+00'),
	(69, '2026-12-29 10:11:09.690683+00'),
	(70, '2026-12-29 10:11:09.690683+00'),
	(71, '2026-12-29 10:11:09.690683+00'),
	(72, '2026-12-29 10:11:09.690683+00'),
	(73, '2026-12-29 10:11:09.690683+00'),
	(74, '2026-12-29 10:11:09.690683+00'),
	(75, '2026-12-29 10:11:09.690683+00'),
	(76, '2026-12-29 10:11:09.690683+00'),
	(77, '2026-12-29 10:11:09.690683+00'),
	(78, '2026-12-29 10:11:09.690683+00'),
	(79, '2026-12-29 10:11:09.690683+00'),
	(80, '2026-12-29 10:11:09.690683+00'),
	(81, '2026-12-29 10:11:09.690683+00'),
	(82, '2026-12-29 10:11:09.690683+00'),
	(83, '2026-12-29 10:11:09.690683+00'),
	(84, '2026-12-29 10:11:09.690683+00'),
	(85, '2026-12-29 10:11:09.690683+00'),
	(86, '2026-12-29 10:11:09.690683+00'),
	(87, '2026-12-29 10:11:09.690683+00'),
	(88, '2026-12-29 10:11:09.690683+00'),
	(89, '2026-12-29 10:11:09.690683+00'),
	(90, '2026-12-29 10:11:09.690683+00'),
	(91, '2026-12-29 10:11:09.690683+00'),
	(92, '2026-12-29 10:11:09.690683+00'),
	(93, '2026-12-29 10:11:09.690683+00'),
	(94, '2026-12-29 10:11:09.690683+00'),
	(95, '2026-12-29 10:11:09.690683+00'),
	(96, '2026-12-29 10:11:09.690683+00'),
	(97, '2026-12-29 10:11:09.690683+00'),
	(98, '2026-12-29 10:11:09.690683+00'),
	(99, '2026-12-29 10:11:09.690683+00'),
	(100, '2026-12-29 10:11:09.690683+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(5, 1, 24, '{"attendance":[],"chairs":["Ada Müller"],"details":{"association":"","kind":"","place":"","timezone":"UTC"},"entitled":6,"finished":"2026-12-29T11:11:18+01:00","format":"plenum-minutes-4","items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Buy a boat?"}],"key":"MCowBQYDK2VwAyEA0tL5YDTMasFVfUfPodTQWFeOtmsusKC3w5qFtknR3X8","long":{"closed":"2026-12-29T11:11:17+01:00","ending":"time","incidents":[],"isChairLeftOut":true,"terms":{"endsWhenDecided":false,"isFinal":false,"majority":null,"names":"shown","preset":null,"showsTotals":false,"turnout":null},"text":"","until":"2026-12-29T11:11:17+01:00","voted":{"members":5,"onPaper":0}},"mandates":[],"meeting":{"id":5,"name":"Circular resolution","scheduled":"2026-12-29T11:11:00+01:00","timezone":"Europe/Paris"},"officers":[],"offices":[],"opened":"2026-12-29T11:11:17+01:00","opening":{"call":1,"entitled":6,"needed":0,"present":0,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":1,"name":"Ada Müller"},"closes":"2026-12-29T11:11:17+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":0,"present":0,"presiding":{"member":1,"name":"Ada Müller"},"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"hidden","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":5,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":2,"name":"Ben Ström"},{"holder":null,"id":3,"name":"Cem Yılmaz"},{"holder":null,"id":4,"name":"Dora Núñez"},{"holder":null,"id":5,"name":"Eva Lefèvre"},{"holder":null,"id":6,"name":"Finn O’Neill"}],"ended":"2026-12-29T11:11:17+01:00","ending":"time","id":1,"item":1,"opened":"2026-12-29T11:11:17+01:00","present":5,"question":"Buy a boat?","standing":{"proxies":[],"roll":{"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":5,"votes":[{"answer":0,"by":null,"id":2,"name":"Ben Ström"},{"answer":0,"by":null,"id":3,"name":"Cem Yılmaz"},{"answer":0,"by":null,"id":4,"name":"Dora Núñez"},{"answer":1,"by":null,"id":5,"name":"Eva Lefèvre"},{"answer":1,"by":null,"id":6,"name":"Finn O’Neill"}]}],"previous":null,"roll":{"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724","size":6},"rollChanges":[],"rules":{"call":1,"castingVoteOnly":true,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"source":"","version":1},"seals":[{"hash":"d513e60c9939d856c97a95e1de2bc32f716e2c4e3bf368b08b9c315238566d1f","isChanged":false,"line":8},{"hash":"3f98fc7a04ad61b4ebf5ba4dde94650b56181e812429bfe15f5ee8ae49b6e036","isChanged":false,"line":10},{"hash":"bebd5258582cf1444e4a1efa35f23e3018abb3c59f18beb7bab04f4e123ee868","isChanged":false,"line":24}],"version":1}', 'MCowBQYDK2VwAyEA0tL5YDTMasFVfUfPodTQWFeOtmsusKC3w5qFtknR3X8', '8IJIN-g1V2fAk9AJm0o2m6FENvZLGok5o6FxhtlmslcNRtSaQHniVijHTe-4mSj5YTNXbhLu9AJnSilX7N1gBg', '2026-12-29 10:11:18.869467+00', true);


--
-- Data for Name: minutes_note; Type: TABLE DATA; Schema: plenum; Owner: -
--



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



--
-- Data for Name: offsite; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: organiser; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.organiser OVERRIDING SYSTEM VALUE VALUES
	(1, 'Organiser', 'fc3a02204c23cb1411887fe01fdd71367cca8df2effbf4dcad87ed7ca3d2eaf8', '2026-12-29 10:11:10.128836+00', NULL, 'administrator', NULL, 0);


--
-- Data for Name: organiser_link; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: organiser_session; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.organiser_session VALUES
	('9ed03d29fbba823a2b1a7745333ff46a6f94d3ff478ab89a1ca31c25ca9ce4f3', 1, '2026-12-29 10:11:11.111655+00', '2027-01-28 10:11:11.111655+00');


--
-- Data for Name: paper; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 5, 'Buy a boat?', '{Yes,No,Abstain}', 1, '2026-12-29 10:11:17.248738+00', '2026-12-29 10:11:17.382257+00', '2026-12-29 10:11:17.382257+00', 'time', 5, 1, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "presiding": {"name": "Ada Müller", "member": 1}, "represented": 0}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 5, "notVoted": 0, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": []}', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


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
	('bfd9d606d1d571a41c7f6dec6a9c9630f14b74c996a0a6cd2cdbdfebab4845ec', 1, '9ed03d29fbba823a2b1a7745333ff46a6f94d3ff478ab89a1ca31c25ca9ce4f3', true, NULL),
	('393c229e1f71c77658ae6badc8b2f8a74e5c0c2c670bd8ee4deb9f63de38f476', 2, '9ed03d29fbba823a2b1a7745333ff46a6f94d3ff478ab89a1ca31c25ca9ce4f3', true, NULL),
	('30ee2ebb53e19b4e360993cef912ec8372de048904a00f32cf67561df6125d2b', 3, '9ed03d29fbba823a2b1a7745333ff46a6f94d3ff478ab89a1ca31c25ca9ce4f3', true, NULL),
	('3f2255da29c441a7b4bacc0a0779188c3150193dbbd2068f070dd462fdec1037', 4, '9ed03d29fbba823a2b1a7745333ff46a6f94d3ff478ab89a1ca31c25ca9ce4f3', true, NULL),
	('31ca5bde3d4e4204c7a7f6890a6329d43e36830eedc25c47ce5d2d81141a3874', 5, '9ed03d29fbba823a2b1a7745333ff46a6f94d3ff478ab89a1ca31c25ca9ce4f3', true, NULL);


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
	(1, 1, '2026-12-29 10:11:11.56427+00', '\x0301313c3c3d4221b20d96d464d6cd4db7a704c87e914bd36e5d533f95712bc5', NULL),
	(1, 3, '2026-12-29 10:11:11.564272+00', '\xb5f25c2905bedb9929d9f8125e2e3f5bcc7d0d7eb8c50fa1c3e5edf094d9e49e', NULL),
	(2, 4, '2026-12-29 10:11:15.255727+00', '\xd1ee9b092551be01583467672ed1913f531e731e63ebf77f343f00a83c8d5d00', NULL),
	(2, 6, '2026-12-29 10:11:15.255729+00', '\x6ad90056d4cda197ff23eaa597ca5b1e4aaf34cb53cf007e609aa74dfa8fcf6e', NULL),
	(5, 8, '2026-12-29 10:11:17.248739+00', '\xd513e60c9939d856c97a95e1de2bc32f716e2c4e3bf368b08b9c315238566d1f', NULL),
	(5, 10, '2026-12-29 10:11:17.248741+00', '\x3f98fc7a04ad61b4ebf5ba4dde94650b56181e812429bfe15f5ee8ae49b6e036', NULL),
	(5, 24, '2026-12-29 10:11:18.712536+00', '\xbebd5258582cf1444e4a1efa35f23e3018abb3c59f18beb7bab04f4e123ee868', NULL);


--
-- Data for Name: sent_plan; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.sent_plan OVERRIDING SYSTEM VALUE VALUES
	(1, 2, 'invitation', '{"text": "", "items": [{"id": 1, "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Discharge the board?"}, "title": "Discharge the board?", "isMoved": false, "candidates": [], "isNominated": false}, {"id": 2, "text": "", "draft": {"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "scottish"}, "majority": null, "question": "Treasurer"}, "title": "Treasurer", "isMoved": false, "candidates": [], "isNominated": false}], "opens": "2026-12-29T11:11:12.204005+01:00", "place": "", "rules": {"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}, "terms": {"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}, "title": "Circular resolution", "until": "2027-01-05T11:11:00+01:00", "papers": []}', '{"1": "1", "2": "1", "3": "1", "4": "1", "5": "1", "6": "1"}', 9),
	(2, 3, 'invitation', '{"text": "", "items": [{"id": 1, "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Buy a boat?"}, "title": "Buy a boat?", "isMoved": false, "candidates": [], "isNominated": false}], "opens": "2026-12-29T11:11:16.230648+01:00", "place": "", "rules": {"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}, "terms": {"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}, "title": "Circular resolution", "until": "2027-01-05T11:11:00+01:00", "papers": []}', '{"1": "1", "2": "1", "3": "1", "4": "1", "5": "1", "6": "1"}', 12);


--
-- Data for Name: shared_minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: stay; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.stay VALUES
	(4, 1, NULL, '2026-12-29 10:11:16.730686+00', NULL);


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
	(1, 2, 0, '2026-12-29 10:11:18.712522+00', NULL, NULL),
	(1, 3, 0, '2026-12-29 10:11:18.712522+00', NULL, NULL),
	(1, 4, 0, '2026-12-29 10:11:18.712522+00', NULL, NULL),
	(1, 5, 1, '2026-12-29 10:11:18.712522+00', NULL, NULL),
	(1, 6, 1, '2026-12-29 10:11:18.712522+00', NULL, NULL);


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
	(1, 1, 1, '0', '2026-12-29 10:11:11.737+00', NULL, NULL, NULL, NULL, NULL),
	(1, 1, 2, '[1, 1, 0]', '2026-12-29 10:11:11.737+00', NULL, NULL, NULL, NULL, NULL),
	(1, 2, 1, '1', '2026-12-29 10:11:11.802+00', NULL, NULL, NULL, NULL, NULL),
	(1, 2, 2, '[0, 0, 1]', '2026-12-29 10:11:11.802+00', NULL, NULL, NULL, NULL, NULL),
	(1, 3, 1, '2', '2026-12-29 10:11:11.848+00', NULL, NULL, NULL, NULL, NULL),
	(1, 3, 2, '[1, 0, 1]', '2026-12-29 10:11:11.848+00', NULL, NULL, NULL, NULL, NULL),
	(1, 4, 1, '0', '2026-12-29 10:11:11.878+00', '2026-12-29', 'Organiser', NULL, NULL, NULL),
	(1, 4, 2, '[1, 1, 0]', '2026-12-29 10:11:11.878+00', '2026-12-29', 'Organiser', NULL, NULL, NULL),
	(4, 2, 1, '0', '2026-12-29 10:11:17+00', NULL, NULL, '7f9f319ad94678ce4d9c5d8c26663d44', NULL, NULL),
	(4, 2, 2, '[1, 1, 0]', '2026-12-29 10:11:17+00', NULL, NULL, '89f125ae2f183986851861b2ed304040', NULL, NULL),
	(4, 3, 1, '1', '2026-12-29 10:11:17.088+00', NULL, NULL, '7f9f319ad94678ce4d9c5d8c26663d44', NULL, NULL),
	(4, 3, 2, '[1, 0, 1]', '2026-12-29 10:11:17.088+00', NULL, NULL, '89f125ae2f183986851861b2ed304040', NULL, NULL),
	(4, 4, 1, '0', '2026-12-29 10:11:17.117+00', '2026-12-29', 'Organiser', '7f9f319ad94678ce4d9c5d8c26663d44', NULL, NULL),
	(4, 4, 2, '[1, 1, 0]', '2026-12-29 10:11:17.117+00', '2026-12-29', 'Organiser', '89f125ae2f183986851861b2ed304040', NULL, NULL),
	(5, 2, 1, '0', '2026-12-29 10:11:17.306+00', NULL, NULL, NULL, NULL, NULL),
	(5, 3, 1, '0', '2026-12-29 10:11:17.317+00', NULL, NULL, NULL, NULL, NULL),
	(5, 4, 1, '0', '2026-12-29 10:11:17.33+00', NULL, NULL, NULL, NULL, NULL),
	(5, 5, 1, '1', '2026-12-29 10:11:17.348+00', NULL, NULL, NULL, NULL, NULL),
	(5, 6, 1, '1', '2026-12-29 10:11:17.364+00', NULL, NULL, NULL, NULL, NULL),
	(5, 1, 1, '1', '2026-12-29 10:11:17.377+00', NULL, NULL, NULL, NULL, NULL);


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
	(1, 'Circular resolution', '2026-12-29 10:11:00+00', true, 1, 1, ''),
	(2, 'Circular resolution', '2026-12-29 10:11:12.204005+00', true, 1, 1, ''),
	(3, 'Circular resolution', '2026-12-29 10:11:16.230648+00', true, 1, 0, ''),
	(4, 'Annual meeting', '2027-01-19 10:11:00+00', true, 1, 0, ''),
	(5, 'Circular resolution', '2026-12-29 10:11:00+00', true, 1, 3, '');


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
	(1, '2026-12-29 10:11:11.56427+00', 'This meeting is now open', 1, NULL),
	(2, '2026-12-29 10:11:11.564271+00', 'Members on the roll: 6', 1, NULL),
	(3, '2026-12-29 10:11:11.564272+00', 'Fingerprint of the rules and the roll: 2e25-3412-a5da-5bf7-884c-c512-3008-9f0d', 1, NULL),
	(4, '2026-12-29 10:11:15.255727+00', 'This meeting is now open', 2, NULL),
	(5, '2026-12-29 10:11:15.255728+00', 'Members on the roll: 6', 2, NULL),
	(6, '2026-12-29 10:11:15.255729+00', 'Fingerprint of the rules and the roll: b625-0115-6872-c57b-5867-4fd9-fca1-acfd', 2, NULL),
	(7, '2026-12-29 10:11:16.730686+00', 'Member Ada Müller joined the meeting', 4, NULL),
	(8, '2026-12-29 10:11:17.248739+00', 'This meeting is now open', 5, NULL),
	(9, '2026-12-29 10:11:17.24874+00', 'Members on the roll: 6', 5, NULL),
	(10, '2026-12-29 10:11:17.248741+00', 'Fingerprint of the rules and the roll: 4ed9-0fa9-9baf-ce51-c405-e89a-ed8d-5103', 5, NULL),
	(11, '2026-12-29 10:11:18.712523+00', 'A new poll has been posted for Buy a boat?', 5, NULL),
	(12, '2026-12-29 10:11:18.712524+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 5', 5, NULL),
	(13, '2026-12-29 10:11:18.712525+00', 'Question 1 has a rule: Ada Müller is in the chair, and has only a casting vote', 5, NULL),
	(14, '2026-12-29 10:11:18.712526+00', 'Poll has completed', 5, NULL),
	(15, '2026-12-29 10:11:18.712527+00', 'Answer "Yes": 3 votes', 5, NULL),
	(16, '2026-12-29 10:11:18.712528+00', 'Answer "No": 2 votes', 5, NULL),
	(17, '2026-12-29 10:11:18.712529+00', 'Answer "Abstain": 0 votes', 5, NULL),
	(18, '2026-12-29 10:11:18.71253+00', 'Votes for Yes: Ben Ström, Cem Yılmaz, Dora Núñez', 5, NULL),
	(19, '2026-12-29 10:11:18.712531+00', 'Votes for No: Eva Lefèvre, Finn O’Neill', 5, NULL),
	(20, '2026-12-29 10:11:18.712532+00', 'Question 1: 0 of 5 did not vote', 5, NULL),
	(21, '2026-12-29 10:11:18.712533+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 5, NULL),
	(22, '2026-12-29 10:11:18.712534+00', 'Fingerprint of this vote: 0f70-6173-1238-3aab-1efc-72c6-5f9c-af2b', 5, NULL),
	(23, '2026-12-29 10:11:18.712535+00', 'Fingerprint of the minutes: a791-b481-e4cb-7b8e-8228-0448-0966-6079', 5, NULL),
	(24, '2026-12-29 10:11:18.712536+00', 'This meeting is now finished', 5, NULL);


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
	(1, '91tKTLrpsUsXMfgGjcOZvCq9pUxaoI0mczVN1NylQmaQjNcsS3WTGA', 1, 1, NULL, NULL, false),
	(2, 'HmdzdQTyhep1CbAuVMUbtKh4W2Xe5uRZ3gxn6bpkj_xq7aHaijDT3g', 1, 2, NULL, NULL, false),
	(3, '1ij9ywbTDQb3eBwQLEEQ7_LpxEw8r-dIgRSrOCumcUr6jkPdhIo3bw', 1, 3, NULL, NULL, false),
	(4, 'E4HXqqy5MFX2vakpV37-l7F0ffAzdqrKL1Oj8rTW3pYXjhBwBxiw4g', 1, 4, NULL, NULL, false),
	(5, '1RfKnAAFpB4IAXKorPsL6AZZC_d6qWtp_8gICqHH-ECN5O3pz6wWfg', 1, 5, NULL, NULL, false),
	(6, 'tHo-968yw_NvFd9a17us5nW7R6jg8mZNOqn_85oDib_8a53PiQHj4Q', 1, 6, NULL, NULL, false),
	(7, '8ixJ-oFWg9y_-Iyw97hSqKE_uPRStnKOO7PHjxsHVAajqZ9UcrTaKQ', 2, 1, NULL, NULL, false),
	(8, 'XcuzySDmZ40OxCovowWEY_8HUCPRbz-lG0RnGYqAvVIlgsIND0_CLQ', 2, 2, NULL, NULL, false),
	(9, '_rvzc5--ukeA4KBHATXnRvn8nUg4Z5r_AsX0sBM0vYkZP9qxJk-XDA', 2, 3, NULL, NULL, false),
	(10, 'YbszvgHXQvBFwoZkKY3pbHRxV7YQiwoQ1ItisRrw1wCYdGjNk25kfw', 2, 4, NULL, NULL, false),
	(11, 'JZBRgMKbNiLZadBxEI13nL5K9fO2ozhrXBkfUiAZQLMs1JjiaErOzA', 2, 5, NULL, NULL, false),
	(12, 'iGsRmvgBXyzrmwjvqJxHs4fWo9X-4cbTR-qOxSp1XKPi7YL1CgD6cw', 2, 6, NULL, NULL, false),
	(13, 'puPgpmWWiim3ZnP1GE7yeVPdgIWuTwnPdhiTcfMsIZer2ooUsmxtJw', 3, 1, NULL, NULL, false),
	(14, '3DWueHwocC0aMUG5ps289ljv9YRkpKaSzpYVF-IlDSN_TI-m65Ni3w', 3, 2, NULL, NULL, false),
	(15, 'XTDomufbjSk60J3aE11z-yhF7SmrTG-2nmanChvuXCeV3TXcrN84og', 3, 3, NULL, NULL, false),
	(16, 'WzU-fBTiF7Eh4D6HhMSyq1tw2Az-N0NYXANj9leQti8JcyLRpaQdWQ', 3, 4, NULL, NULL, false),
	(17, 'Ljh79Gs2X5lur5j-timTRVLywEH1acv-Y2P4_mbxZDEisiuILRPD4A', 3, 5, NULL, NULL, false),
	(18, 'TONsd-7VpS9uHYubjciJrqFm68fMuJV6CgBWQpe4NvtQTj592moKhg', 3, 6, NULL, NULL, false),
	(20, 'DO-66fK6f7wlytCtJiefVxt4QOhj9q3yMUlqCnFUbngBf0SQ36vdGA', 4, 2, NULL, NULL, false),
	(21, '5h5NVKPL9tRxiH4zw_IQb3mm8LY_ec5jtYXMKo46d7nhZSa-chzWCw', 4, 3, NULL, NULL, false),
	(22, 'xvJ4Q0iOgenQSuJKqmBHAhWcQoU5LFZyUqpyOOfFiXHDF3NAxVVvqQ', 4, 4, NULL, NULL, false),
	(23, 'wVRR_bBpJ84fiy4-E0Pt2nbi_QLPzXVp8fVDwyi27PWaMEOGlG6xyg', 4, 5, NULL, NULL, false),
	(24, 'THG30u3lqGiiT3xt7RpBGvU9RTltjdD14VwmiNBC6cx04VW1BJjOjA', 4, 6, NULL, NULL, false),
	(19, '5WpBWWjPdJMQ_p0mQrs8BtUfXpW7truGn0SsQZpz6YviSiu_T_VloA', 4, 1, NULL, NULL, true),
	(25, 'P50eIcnuFoTK_RCKvd9njb5hTQjKNWdgDNKjrUGB9Id734OxCyPVnw', 5, 1, NULL, NULL, false),
	(26, 'MD9Fyab0ir3VrpjZm9RePGROCNxwdOpzamtWWwjqtysFE6nbGG_WYw', 5, 2, NULL, NULL, false),
	(27, 'j2D16r-rg4k0tnukNGDV3oEO5_czWX5qPiNR1XJeOHCbwUk9vKb5yA', 5, 3, NULL, NULL, false),
	(28, 'Jdd3FHmkygXV62tleoSlBxiD8kEUmj-MhGvIswZ3D3OmIVdXOiOx4g', 5, 4, NULL, NULL, false),
	(29, 'zC4EZi09Q2ukpV3CgeNr7eOid9uPexe4GI7wgvnNZ5mEKkXYrovkPQ', 5, 5, NULL, NULL, false),
	(30, 'XZTGxEqNRw0204pkvkfDJ-20hRZaiV35pNGoetSdEihZElNfcfyesQ', 5, 6, NULL, NULL, false);


--
-- Name: activity_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.activity_id_seq', 19, true);


--
-- Name: attachment_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.attachment_id_seq', 4, true);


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
-- Name: member_group_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.member_group_id_seq', 1, true);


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
-- Name: sent_plan_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.sent_plan_id_seq', 2, true);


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
-- Name: activity_change activity_change_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.activity_change
    ADD CONSTRAINT activity_change_pkey PRIMARY KEY (activity_id, subject, key);


--
-- Name: activity activity_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.activity
    ADD CONSTRAINT activity_pkey PRIMARY KEY (id);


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
-- Name: circumstances circumstances_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.circumstances
    ADD CONSTRAINT circumstances_pkey PRIMARY KEY (meeting_id);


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
-- Name: erased_meeting erased_meeting_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.erased_meeting
    ADD CONSTRAINT erased_meeting_pkey PRIMARY KEY (meeting);


--
-- Name: erased_run_off erased_run_off_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.erased_run_off
    ADD CONSTRAINT erased_run_off_pkey PRIMARY KEY (meeting);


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
-- Name: inherited_group inherited_group_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.inherited_group
    ADD CONSTRAINT inherited_group_pkey PRIMARY KEY (meeting_id);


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
-- Name: long_form long_form_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.long_form
    ADD CONSTRAINT long_form_pkey PRIMARY KEY (meeting_id, code);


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
-- Name: mail_refusal mail_refusal_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.mail_refusal
    ADD CONSTRAINT mail_refusal_pkey PRIMARY KEY (queue, id);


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
-- Name: sent_plan sent_plan_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.sent_plan
    ADD CONSTRAINT sent_plan_pkey PRIMARY KEY (id);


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
-- Name: activity_act; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX activity_act ON plenum.activity USING btree (act, id);


--
-- Name: activity_actor; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX activity_actor ON plenum.activity USING btree (actor_type, actor, id);


--
-- Name: activity_change_member; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX activity_change_member ON plenum.activity_change USING btree (member, activity_id) WHERE (member IS NOT NULL);


--
-- Name: activity_group; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX activity_group ON plenum.activity USING btree (of_group, id) WHERE (of_group IS NOT NULL);


--
-- Name: activity_meeting; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX activity_meeting ON plenum.activity USING btree (meeting, id) WHERE (meeting IS NOT NULL);


--
-- Name: activity_member; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX activity_member ON plenum.activity USING btree (member, id) WHERE (member IS NOT NULL);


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
-- Name: sent_plan_meeting; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX sent_plan_meeting ON plenum.sent_plan USING btree (meeting_id, id);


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
-- Name: membership_membermeetingkey_key; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX membership_membermeetingkey_key ON public.membership_membermeetingkey USING btree (key);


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
-- Name: assembly note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.assembly REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{changed_by,changed_at,roll_fixed_at,quorate,opening,closing,record_after}');


--
-- Name: association note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.association REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{one}', '{}');


--
-- Name: attachment note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.attachment REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{}');


--
-- Name: details note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.details REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{unseen}');


--
-- Name: group_member note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.group_member REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{group_id,member_id}', '{}');


--
-- Name: item note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.item REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,id}', '{started_at,ended_at,whole_at,label}');


--
-- Name: long_vote note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.long_vote REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{secret,seat_lot,phase,ending,planned_at,opened_at,closed_at,has_news,chair_id,in_charge}');


--
-- Name: mail_server note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.mail_server REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{one}', '{password,next_at,trouble,warn_at,offsite_warn_at,lane,limited_at,doubted}');


--
-- Name: mandate note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.mandate REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{granted_by,ended_by,unsaid,told_void}');


--
-- Name: meeting_group note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.meeting_group REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{group_id}');


--
-- Name: member note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.member REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{member_id}', '{}');


--
-- Name: member_group note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.member_group REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{listed_as}');


--
-- Name: organiser note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.organiser REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{link_hash,seen_activity}');


--
-- Name: weight note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.weight REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{changed_by}');


--
-- Name: wording note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.wording REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{}');


--
-- Name: assembly note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.assembly REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{changed_by,changed_at,roll_fixed_at,quorate,opening,closing,record_after}');


--
-- Name: association note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.association REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{one}', '{}');


--
-- Name: attachment note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.attachment REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{}');


--
-- Name: details note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.details REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{unseen}');


--
-- Name: group_member note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.group_member REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{group_id,member_id}', '{}');


--
-- Name: item note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.item REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,id}', '{started_at,ended_at,whole_at,label}');


--
-- Name: long_vote note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.long_vote REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{secret,seat_lot,phase,ending,planned_at,opened_at,closed_at,has_news,chair_id,in_charge}');


--
-- Name: mail_server note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.mail_server REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{one}', '{password,next_at,trouble,warn_at,offsite_warn_at,lane,limited_at,doubted}');


--
-- Name: mandate note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.mandate REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{granted_by,ended_by,unsaid,told_void}');


--
-- Name: meeting_group note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.meeting_group REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{group_id}');


--
-- Name: member note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.member REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{member_id}', '{}');


--
-- Name: member_group note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.member_group REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{listed_as}');


--
-- Name: organiser note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.organiser REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{link_hash,seen_activity}');


--
-- Name: weight note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.weight REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{changed_by}');


--
-- Name: wording note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.wording REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{}');


--
-- Name: assembly note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.assembly REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{changed_by,changed_at,roll_fixed_at,quorate,opening,closing,record_after}');


--
-- Name: association note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.association REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{one}', '{}');


--
-- Name: attachment note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.attachment REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{}');


--
-- Name: details note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.details REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{unseen}');


--
-- Name: group_member note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.group_member REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{group_id,member_id}', '{}');


--
-- Name: item note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.item REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,id}', '{started_at,ended_at,whole_at,label}');


--
-- Name: long_vote note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.long_vote REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{secret,seat_lot,phase,ending,planned_at,opened_at,closed_at,has_news,chair_id,in_charge}');


--
-- Name: mail_server note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.mail_server REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{one}', '{password,next_at,trouble,warn_at,offsite_warn_at,lane,limited_at,doubted}');


--
-- Name: mandate note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.mandate REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{granted_by,ended_by,unsaid,told_void}');


--
-- Name: meeting_group note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.meeting_group REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{group_id}');


--
-- Name: member note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.member REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{member_id}', '{}');


--
-- Name: member_group note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.member_group REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{listed_as}');


--
-- Name: organiser note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.organiser REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{link_hash,seen_activity}');


--
-- Name: roll note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.roll REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{changed_by,reason,struck_too_late}');


--
-- Name: weight note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.weight REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{changed_by}');


--
-- Name: wording note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.wording REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{}');


--
-- Name: membership_meeting note_delete; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON public.membership_meeting REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{meetingtype,state,botname}');


--
-- Name: membership_meeting_meetingadmins note_delete; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON public.membership_meeting_meetingadmins REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{id}');


--
-- Name: membership_meeting_members note_delete; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON public.membership_meeting_members REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{id}');


--
-- Name: membership_meeting note_insert; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON public.membership_meeting REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{meetingtype,state,botname}');


--
-- Name: membership_meeting_meetingadmins note_insert; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON public.membership_meeting_meetingadmins REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{id}');


--
-- Name: membership_meeting_members note_insert; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON public.membership_meeting_members REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{id}');


--
-- Name: membership_meeting note_update; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON public.membership_meeting REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{meetingtype,state,botname}');


--
-- Name: membership_meeting_meetingadmins note_update; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON public.membership_meeting_meetingadmins REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{id}');


--
-- Name: membership_meeting_members note_update; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON public.membership_meeting_members REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{id}');


--
-- Name: membership_member note_update; Type: TRIGGER; Schema: public; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON public.membership_member REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{user_id}', '{paiduntil}');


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
-- Name: inherited_group inherited_group_group_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.inherited_group
    ADD CONSTRAINT inherited_group_group_id_fkey FOREIGN KEY (group_id) REFERENCES plenum.member_group(id) ON DELETE CASCADE;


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
-- Name: organiser organiser_group_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.organiser
    ADD CONSTRAINT organiser_group_id_fkey FOREIGN KEY (group_id) REFERENCES plenum.member_group(id) ON DELETE SET NULL;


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


