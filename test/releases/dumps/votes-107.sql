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
    joined_by date;
    chosen integer[];
  begin
    -- Nobody votes before their day of joining.
    if latest_joining is null and exists (select from plenum.member l
        where l.joined_on > day and (only_member is null or l.member_id = only_member)) then
      joined_by := greatest(day, (select now() at time zone coalesce(a.zone, current_setting('TimeZone')) from plenum.association a)::date);
    end if;
    if latest_birth is null and latest_joining is null and joined_by is null then
      return query select e.member_id, e.name, false from plenum.entitled(meeting, only_member) e;
    else
      return query select e.member_id, e.name, coalesce(l.born_on > latest_birth or l.joined_on > latest_joining
          or nullif(l.joined_on, l.legacy_joined_on) > joined_by, false)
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
-- Name: apology; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.apology (
    meeting_id bigint NOT NULL,
    member_id bigint NOT NULL,
    sent_at timestamp with time zone DEFAULT now() NOT NULL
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
    words tsvector NOT NULL,
    figures jsonb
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
    at_table boolean DEFAULT false NOT NULL,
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
-- Name: import_column; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.import_column (
    heading text NOT NULL,
    choice jsonb NOT NULL,
    used_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: import_notice; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.import_notice (
    kind text NOT NULL,
    since timestamp with time zone DEFAULT now() NOT NULL,
    reason text DEFAULT ''::text NOT NULL,
    members bigint[] DEFAULT '{}'::bigint[] NOT NULL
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
    seconder text,
    approves bigint,
    moved_title text,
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
    to_chair boolean DEFAULT false NOT NULL,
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
    legacy_joined_on date,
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
-- Name: published_result; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.published_result (
    meeting_id bigint NOT NULL,
    code text NOT NULL
);


--
-- Name: reading_pass; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.reading_pass (
    hash text NOT NULL,
    meeting_id bigint NOT NULL,
    session text NOT NULL,
    may_act boolean DEFAULT false NOT NULL,
    member_id integer,
    may_edit boolean DEFAULT false NOT NULL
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
-- Name: told_loss; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.told_loss (
    meeting_id bigint NOT NULL,
    member_id bigint NOT NULL,
    questions integer NOT NULL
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
	(1, '2026-12-29 14:13:22.173133+00', 'organiser', 'Organiser', 'meetingAdded', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 5, 0, 0),
	(2, '2026-12-29 14:13:22.49703+00', 'organiser', 'Organiser', 'planChanged', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 3, 0, 0),
	(3, '2026-12-29 14:13:22.895353+00', 'organiser', 'Organiser', 'papersChanged', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 1, 0, 0),
	(4, '2026-12-29 14:13:22.985315+00', 'organiser', 'Organiser', 'papersChanged', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 1, 0, 0),
	(5, '2026-12-29 14:13:23.076229+00', 'organiser', 'Organiser', 'released', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 1, 0, 0),
	(6, '2026-12-29 14:13:23.678872+00', 'organiser', 'Organiser', 'paperEntered', 1, 'Circular resolution', NULL, 4, NULL, NULL, 0, 0, 0),
	(7, '2026-12-29 14:13:23.827514+00', 'organiser', 'Organiser', 'meetingAdded', 2, 'Circular resolution', NULL, NULL, NULL, NULL, 5, 0, 0),
	(8, '2026-12-29 14:13:24.059167+00', 'organiser', 'Organiser', 'planChanged', 2, 'Circular resolution', NULL, NULL, NULL, NULL, 3, 0, 0),
	(9, '2026-12-29 14:13:24.297205+00', 'organiser', 'Organiser', 'released', 2, 'Circular resolution', NULL, NULL, NULL, NULL, 0, 0, 0),
	(10, '2026-12-29 14:13:28.184028+00', 'organiser', 'Organiser', 'meetingAdded', 3, 'Circular resolution', NULL, NULL, NULL, NULL, 5, 0, 0),
	(11, '2026-12-29 14:13:28.367143+00', 'organiser', 'Organiser', 'planChanged', 3, 'Circular resolution', NULL, NULL, NULL, NULL, 2, 0, 0),
	(12, '2026-12-29 14:13:28.504946+00', 'organiser', 'Organiser', 'released', 3, 'Circular resolution', NULL, NULL, NULL, NULL, 0, 0, 0),
	(13, '2026-12-29 14:13:29.368744+00', 'organiser', 'Organiser', 'meetingAdded', 4, 'Annual meeting', NULL, NULL, NULL, NULL, 4, 0, 0),
	(14, '2026-12-29 14:13:30.312204+00', 'organiser', 'Organiser', 'papersChanged', 4, 'Annual meeting', NULL, NULL, NULL, NULL, 1, 0, 0),
	(15, '2026-12-29 14:13:30.571736+00', 'organiser', 'Organiser', 'papersChanged', 4, 'Annual meeting', NULL, NULL, NULL, NULL, 1, 0, 0),
	(16, '2026-12-29 14:13:31.01429+00', 'organiser', 'Organiser', 'paperEntered', 4, 'Annual meeting', NULL, 4, NULL, NULL, 0, 0, 0),
	(17, '2026-12-29 14:13:31.185069+00', 'organiser', 'Organiser', 'meetingAdded', 5, 'Circular resolution', NULL, NULL, NULL, NULL, 5, 0, 0),
	(18, '2026-12-29 14:13:31.341752+00', 'organiser', 'Organiser', 'planChanged', 5, 'Circular resolution', NULL, NULL, NULL, NULL, 2, 0, 0),
	(19, '2026-12-29 14:13:31.405445+00', 'organiser', 'Organiser', 'released', 5, 'Circular resolution', NULL, NULL, NULL, NULL, 1, 0, 0);


--
-- Data for Name: activity_change; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.activity_change VALUES
	(1, 'assembly', '1', NULL, 1, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(7, 'assembly', '2', NULL, 2, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(1, 'membership_meeting', '1', 'Circular resolution', 1, NULL, NULL, '{"name": "Circular resolution", "allmembers": true, "dateandtime": "2026-12-29T15:13:00+01:00"}'),
	(1, 'long_vote', '1', NULL, 1, NULL, NULL, '{"text": "", "until": "2027-01-05T15:13:00+01:00"}'),
	(1, 'details', '1', NULL, 1, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": ""}'),
	(1, 'membership_meeting_meetingadmins', '1 1', NULL, 1, 1, NULL, '{}'),
	(2, 'item', '1 1', 'Buy a boat?', 1, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}, "mover": "", "notes": "", "state": "planned", "title": "Buy a boat?", "position": 1, "proposed": false, "candidates": []}'),
	(2, 'item', '1 2', 'Board', 1, NULL, NULL, '{"kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "election": {"seats": 2, "method": "limited"}, "question": "Board"}, "mover": "", "notes": "", "state": "planned", "title": "Board", "position": 2, "proposed": false, "candidates": []}'),
	(7, 'membership_meeting', '2', 'Circular resolution', 2, NULL, NULL, '{"name": "Circular resolution", "allmembers": true, "dateandtime": "2026-12-30T15:13:00+01:00"}'),
	(2, 'long_vote', '1', NULL, 1, NULL, '{}', '{"terms": {"names": "shown", "isFinal": false, "showsTotals": false, "endsWhenDecided": false}}'),
	(3, 'attachment', '1', 'Statutes.pdf', 1, NULL, NULL, '{"name": "Statutes.pdf", "bytes": 288, "sha256": "e58cb46fde2ff3c6cd357c84c7c536fb6da591dbab19c48aac0af9e123773c70", "is_late": false, "added_at": "2026-12-29T15:13:22.917305+01:00", "meeting_id": 1, "is_filed_later": false}'),
	(4, 'attachment', '2', 'Kostenübersicht.pdf', 1, NULL, NULL, '{"name": "Kostenübersicht.pdf", "bytes": 296, "sha256": "faedc9202fe2f2121132eac699b0d4750e14d6c0c35aefe89a77dd53b2ff9d80", "is_late": false, "item_id": 1, "added_at": "2026-12-29T15:13:23.00413+01:00", "meeting_id": 1, "is_filed_later": false}'),
	(7, 'long_vote', '2', NULL, 2, NULL, NULL, '{"text": "", "until": "2027-01-05T15:13:00+01:00"}'),
	(13, 'assembly', '4', NULL, 4, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(13, 'membership_meeting', '4', 'Annual meeting', 4, NULL, NULL, '{"name": "Annual meeting", "allmembers": true, "dateandtime": "2027-01-19T15:13:00+01:00"}'),
	(7, 'details', '2', NULL, 2, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": ""}'),
	(7, 'membership_meeting_meetingadmins', '2 1', NULL, 2, 1, NULL, '{}'),
	(10, 'assembly', '3', NULL, 3, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(13, 'details', '4', NULL, 4, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": ""}'),
	(10, 'membership_meeting', '3', 'Circular resolution', 3, NULL, NULL, '{"name": "Circular resolution", "allmembers": true, "dateandtime": "2026-12-30T15:13:00+01:00"}'),
	(13, 'membership_meeting_meetingadmins', '4 1', NULL, 4, 1, NULL, '{}'),
	(10, 'long_vote', '3', NULL, 3, NULL, NULL, '{"text": "", "until": "2027-01-05T15:13:00+01:00"}'),
	(10, 'details', '3', NULL, 3, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": ""}'),
	(10, 'membership_meeting_meetingadmins', '3 1', NULL, 3, 1, NULL, '{}'),
	(11, 'item', '3 1', 'Buy a boat?', 3, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}, "mover": "", "notes": "", "state": "planned", "title": "Buy a boat?", "position": 1, "proposed": false, "candidates": []}'),
	(11, 'long_vote', '3', NULL, 3, NULL, '{}', '{"terms": {"names": "secret", "isFinal": false, "showsTotals": false, "endsWhenDecided": false}}'),
	(14, 'attachment', '3', 'Statutes.pdf', 4, NULL, NULL, '{"name": "Statutes.pdf", "bytes": 288, "sha256": "872e4c3c8d81ecd689770d2830a148d7e7bc5fa1cd9aa340a0eb679ddf1d2771", "is_late": false, "added_at": "2026-12-29T15:13:30.366638+01:00", "meeting_id": 4, "is_filed_later": false}'),
	(15, 'attachment', '4', 'Kostenübersicht.pdf', 4, NULL, NULL, '{"name": "Kostenübersicht.pdf", "bytes": 296, "sha256": "fda54751ad8e8f1044c440f983d513394332ad6996088b4d6b9175b569df3610", "is_late": false, "item_id": 1, "added_at": "2026-12-29T15:13:30.592628+01:00", "meeting_id": 4, "is_filed_later": false}'),
	(5, 'item', '1 1', 'Buy a boat?', 1, NULL, '{"draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}}', '{"draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}}'),
	(8, 'item', '2 1', 'Discharge the board?', 2, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Discharge the board?"}, "mover": "", "notes": "", "state": "planned", "title": "Discharge the board?", "position": 1, "proposed": false, "candidates": []}'),
	(8, 'item', '2 2', 'Treasurer', 2, NULL, NULL, '{"kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "election": {"seats": 1, "method": "scottish"}, "question": "Treasurer"}, "mover": "", "notes": "", "state": "planned", "title": "Treasurer", "position": 2, "proposed": false, "candidates": []}'),
	(8, 'long_vote', '2', NULL, 2, NULL, '{}', '{"terms": {"names": "secret", "isFinal": false, "showsTotals": false, "endsWhenDecided": false}}'),
	(17, 'assembly', '5', NULL, 5, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(17, 'membership_meeting', '5', 'Circular resolution', 5, NULL, NULL, '{"name": "Circular resolution", "allmembers": true, "dateandtime": "2026-12-29T15:13:00+01:00"}'),
	(17, 'long_vote', '5', NULL, 5, NULL, NULL, '{"text": "", "until": "2027-01-05T15:13:00+01:00"}'),
	(17, 'details', '5', NULL, 5, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": ""}'),
	(17, 'membership_meeting_meetingadmins', '5 1', NULL, 5, 1, NULL, '{}'),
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
-- Data for Name: apology; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: assembly; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.assembly VALUES
	(1, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2026-12-29 14:13:22.173133+00', '2026-12-29 14:13:23.076229+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0),
	(2, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2026-12-29 14:13:23.827514+00', '2026-12-29 14:13:27.156231+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0),
	(3, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2026-12-29 14:13:28.184028+00', NULL, NULL, NULL, NULL, 0),
	(4, '{"call": 1, "preset": "fr-copro", "quorum": null, "source": "France, loi du 10 juillet 1965: article 17-1 A (postal votes; a yes to an amended motion counts as absent), 22 (votes are shares; three proxies), 24 (majority of the votes cast), 25 (majority of all shares), 26 (most owners and two thirds of all shares); décret du 17 mars 1967: article 9 bis (forms are due three clear days before), 14-1 (a form gives way to the owner or their proxy). Left out: the second votes of articles 25-1 and 26-1, which the chair puts; cutting an owner of more than half down to the others’ sum; more than three proxies within 10 % of the votes; charges of a part of the building; moving the last day for forms off a weekend or holiday; the owners’ addresses and lots in the attendance sheet.", "advance": {"days": 3, "form": "fr-copro", "quorum": true, "amended": "yesLapses", "byHolder": true, "otherNames": "stand", "replacedBy": "attending"}, "version": 1, "mandates": {"until": "end", "guests": true, "allowed": true, "presence": "suspends", "perHolder": 3}, "elections": {"order": "name", "method": "each"}, "firstCall": null, "majorities": {"ordinary": {"by": "shares", "tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "article25": {"by": "shares", "tie": "fails", "base": "entitled", "need": [1, 2], "atLeast": false}, "article26": {"and": {"by": "shares", "base": "entitled", "need": [2, 3], "atLeast": true}, "tie": "fails", "base": "entitled", "need": [1, 2], "atLeast": false}, "toBeElected": {"by": "shares", "tie": "fails", "base": "entitled", "need": [1, 2], "atLeast": false}}, "noticeDays": 21, "secondCall": null, "signatures": ["chair", "secretary", "teller", "teller"], "latecomersVote": true}', 1, '2026-12-29 14:13:29.805978+00', NULL, NULL, NULL, NULL, 0),
	(5, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true, "castingVoteOnly": true}', 0, '2026-12-29 14:13:31.185069+00', '2026-12-29 14:13:31.405445+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', '{"format":"plenum-minutes-4","version":1,"previous":null,"key":null,"meeting":{"id":5,"name":"Circular resolution","scheduled":"2026-12-29T15:13:00+01:00","timezone":"Europe/Paris"},"details":{"association":"","kind":"","place":"","timezone":"UTC"},"long":{"text":"","terms":{"names":"shown","preset":null,"isFinal":false,"turnout":null,"majority":null,"showsTotals":false,"endsWhenDecided":false},"until":"2026-12-29T15:13:32+01:00","voted":{"members":5,"onPaper":0},"closed":"2026-12-29T15:13:32+01:00","ending":"time","incidents":[],"isChairLeftOut":true},"opened":"2026-12-29T15:13:31+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":{"at":"vote","need":[1,2],"atLeast":true,"represented":true},"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"latecomersVote":true,"castingVoteOnly":true},"opening":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":6,"represented":0},"roll":{"size":6,"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724"},"entitled":6,"chairs":["Ada Müller"],"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"","label":"1","moved":null,"mover":"","notes":"","state":"done","title":"Buy a boat?","parent":null,"isProposal":false}],"rollChanges":[],"attendance":[],"mandates":[],"polls":[{"id":1,"question":"Buy a boat?","answers":["Yes","No","Abstain"],"ending":"time","opened":"2026-12-29T15:13:31+01:00","closes":"2026-12-29T15:13:32+01:00","ended":"2026-12-29T15:13:32+01:00","voters":5,"present":5,"by":{"id":1,"name":"Ada Müller"},"tally":[3,2,0],"item":1,"votes":[{"id":2,"name":"Ben Ström","answer":0,"by":null},{"id":3,"name":"Cem Yılmaz","answer":0,"by":null},{"id":4,"name":"Dora Núñez","answer":0,"by":null},{"id":5,"name":"Eva Lefèvre","answer":1,"by":null},{"id":6,"name":"Finn O’Neill","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":6,"presiding":{"name":"Ada Müller","member":1},"represented":0},"outcome":{"no":2,"of":5,"yes":3,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[3,2,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":5,"notVoted":0,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":2,"name":"Ben Ström","holder":null},{"id":3,"name":"Cem Yılmaz","holder":null},{"id":4,"name":"Dora Núñez","holder":null},{"id":5,"name":"Eva Lefèvre","holder":null},{"id":6,"name":"Finn O’Neill","holder":null}],"standing":{"roll":{"size":6,"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724"},"proxies":[],"text":""},"superseded":[],"ballots":null}],"seals":[{"line":8,"hash":"9b049668239a0977fef9f7ad9e42dfbb45ac939b446496d14649fce5c82a10b6","isChanged":false},{"line":10,"hash":"66f392a0df63ef7ef51a41cb14dfd18908682e9cdb4931e6ab79df1faf9668cb","isChanged":false}]}', 0);


--
-- Data for Name: association; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.association VALUES
	(true, '', 'en', NULL, 'http://127.0.0.1:20357', '2026-12-29 14:13:20.499952+00', false);


--
-- Data for Name: attachment; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.attachment OVERRIDING SYSTEM VALUE VALUES
	(1, 1, NULL, 'Statutes.pdf', 'e58cb46fde2ff3c6cd357c84c7c536fb6da591dbab19c48aac0af9e123773c70', '2026-12-29 14:13:22.917305+00', 288, false, false),
	(2, 1, 1, 'Kostenübersicht.pdf', 'faedc9202fe2f2121132eac699b0d4750e14d6c0c35aefe89a77dd53b2ff9d80', '2026-12-29 14:13:23.00413+00', 296, false, false),
	(3, 4, NULL, 'Statutes.pdf', '872e4c3c8d81ecd689770d2830a148d7e7bc5fa1cd9aa340a0eb679ddf1d2771', '2026-12-29 14:13:30.366638+00', 288, false, false),
	(4, 4, 1, 'Kostenübersicht.pdf', 'fda54751ad8e8f1044c440f983d513394332ad6996088b4d6b9175b569df3610', '2026-12-29 14:13:30.592628+00', 296, false, false);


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
	(4, 1, '2026-12-29 14:13:29.618287+00', NULL, NULL);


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
	('cc76e3e1-f00b-4eec-b8a2-0b3494f4e9e7', '\x10d9c09505924ace837b1c3f3907d753bf41a4b8ddd241d68e063dddfbf289cd');


--
-- Data for Name: code_tries; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(4, 1, 'ask-45', '2026-12-29 14:13:29.805978+00'),
	(4, 1, 'ask-46', '2026-12-29 14:13:29.907296+00'),
	(4, 1, 'ask-47', '2026-12-29 14:13:30.011429+00'),
	(4, 1, 'ask-48', '2026-12-29 14:13:30.179492+00');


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

INSERT INTO plenum.details VALUES
	(1, '', '', '', 'UTC', '', '', NULL, '{}', false),
	(2, '', '', '', 'UTC', '', '', NULL, '{}', false),
	(3, '', '', '', 'UTC', '', '', NULL, '{}', false),
	(4, '', '', '', 'UTC', '', '', NULL, '{}', false),
	(5, '', '', '', 'UTC', '', '', NULL, '{}', false);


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
	(2, 'voting', 'Ed25519', 3, 2, 2, '{"version":1,"description":"","name":"Circular resolution","group":"Ed25519","public_key":"707e3ae61f5cb25365827460de0ea29583f3af963d86b975fab9ab1d1b74dfd2","questions":[{"answers":["Yes","No","Abstain"],"blank":true,"min":1,"max":1,"question":"Discharge the board?"},{"type":"NonHomomorphic","value":{"answers":["Ann","Bo","Cy"],"question":"Treasurer"}}],"uuid":"4EJhHZRrwdDosT"}', '6XwztWsL5J6lwUBnuALIBdxpiaQO/UrSFd6lNJF2BDk', 1798553607, '5530310505693544041452559436987125444023548837266310549550404043180732439172', true, NULL, NULL, NULL, '5e7e8c29-c78c-4079-b667-3c4dc3acdc10', '4EJhHZRrwdDosT', '{"pok":{"challenge":"5075036444531681041667954179391249052432794258729079377407822228032954714816","response":"4981181591235193519886724291566549945629465587301832804956522895827207716177"},"public_key":"23bd4c68b3808b8257d7cbf3f8ea1aac375f4b46301d2baa92b3654670799fd3"}', NULL, NULL, NULL, '[["Single",{"pok":{"challenge":"5075036444531681041667954179391249052432794258729079377407822228032954714816","response":"4981181591235193519886724291566549945629465587301832804956522895827207716177"},"public_key":"23bd4c68b3808b8257d7cbf3f8ea1aac375f4b46301d2baa92b3654670799fd3"}],["Pedersen",{"threshold":2,"certs":[{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":1},\"verification\":\"7e2502e398d6d9f4f80115d3fa746422179afd01b0362c78198f9101145cb44f\",\"encryption\":\"245bdab645b3a1de6c7be0eeee610a8ab9e9a1a3ac5bca3e52717ebbf3b8f083\"}","signature":{"challenge":"950554347367909268633871204910480526375165975560681448405000766861048398162","response":"5029863343085786189005950839934880886211606486879083078730667027213502699262"}},{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":2},\"verification\":\"dbbf43121ee96e68503fb0d926cabac1886d9db2c3212de8c858e30cf0e79f9a\",\"encryption\":\"8d019d66c80a7c3834b4640f6247d83433e0569823b229bd82059655669e6061\"}","signature":{"challenge":"312551913824681162948109522050739640875400244782652406880028593058679300037","response":"4954023292849982618439764004143915945133052293291922137037634161676717111601"}},{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":3},\"verification\":\"e328cd90dd6851d7a72cc540c546d1d0d3bf99ff4fb4397a2b4676674db87b2e\",\"encryption\":\"0eb1749c0e6f23b9ca50255213f78bc81899399e61f04bcdfaa7409c85f5baa4\"}","signature":{"challenge":"4330188853093467193680094236909326519014357151908406444324050285461339995749","response":"1208598099220623144814806485059215661097434573154953573002897990683786698466"}}],"coefexps":[{"message":"{\"coefexps\":[\"2bd4e2fcad4c280daf26a1b6b9a756f7314ea16057ba35b11e62998d63a3c730\",\"ad3481770dde0d73a4dfb7ed3f0569ad54008d7e4e4d3369fe825c8ff9c3b13c\"]}","signature":{"challenge":"2151755424548005902523952210815933781785093071653870240443735006330526027482","response":"4983456689129420075233201250361090147472587612699843076567088151907444684583"}},{"message":"{\"coefexps\":[\"5726fae7eb88ab0019156ba0b5e7474f11192a8dc3017822861e43f2acd18ffc\",\"9caebb7b77b46368fbb814ee0e4d69e80f89cb0596b4491f87a9b4692e8d38f5\"]}","signature":{"challenge":"4056797597947509675133843102526783385618578818849941140235618280062385541597","response":"3389146602797129031179360977191145360344918869845128646544410544025213498978"}},{"message":"{\"coefexps\":[\"6cf473ca30c2238e2f02433d2d3d5f4ce52ab5390756ca7ea43caf18d9e3c1fb\",\"6a9d00903f2e15faf29d77cdcfd3d2a0120f673953ff83be8976793ba7c085fe\"]}","signature":{"challenge":"6173930421149169547948878224663458171929882340315104096478762883319650507351","response":"3534201580336721806255889308031846696823020597469506479910304538543611476525"}}],"signatures":[{"challenge":"2233041539757366096022304401215125906087694913456737562334864402359743171406","response":"2607931110946054729954893826481382899702568722648128955573650269706626514221"},{"challenge":"7190816477384178241368340026210548159481097534236683935952212053303691239021","response":"3658767666386828244591628452003284634288035776602993855650445684834965638959"},{"challenge":"4597909632052335198056003277119321620551244640920560362768955714873063950609","response":"4696640692710589363908223682767983941905147502628506790184546177886436978678"}],"verification_keys":[{"pok":{"challenge":"4657533454996569583205162699951527796439172572790163647283467845736119520606","response":"6339437812580819168017734432435873662256658338746249194792701308435951494923"},"public_key":"40882ca2fed5d20dcff15223dd172e54d043a0f20a6e9bb4563bbdf567cbe299","signature":{"challenge":"4522052743098348467872083029206418979026082188718436398853645117452111910334","response":"5287561776815049574246838524662619188835620337572177538059653012932209886564"}},{"pok":{"challenge":"5217799234104145410344205696492201170216852491147840776985139059874032937880","response":"6109403685397686942431017904649878355762209124493986516959736512376372945008"},"public_key":"b27faea6f365271f89196de361a23d9127b3255312d6bcee1c336b6b1340e75e","signature":{"challenge":"2362687842462537374110340233463026527485846589150722822332831590909313420036","response":"4064763643692687513787054880501290515267924969865618161588755870999254694864"}},{"pok":{"challenge":"6790279657109828852622003944043490113259107934669193132605757507314431462927","response":"3385507944813545449463126522326782409124058780656984113978300839001929029765"},"public_key":"8f63287d86b54976fbcaf567d6835f56666d3deb57ae44abd74fc2ef463f48fa","signature":{"challenge":"1111276479921364469913295038953039106740543355206885636753843503038569463515","response":"875015426846892976230657819920465450841434296178867481605632752116675768718"}}]}]]', false, NULL, NULL, NULL, NULL, NULL, 0, '2026-12-29 14:13:26.335562+00'),
	(3, 'keys', 'Ed25519', 3, 2, 2, NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, '0894b806-6f2e-40f4-9807-f38968598886', NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, 'polynomial 2  2026-12-29T14:13:28.487Z', '2026-12-29 14:13:28.974079+00', '2026-12-29 14:43:28.974079+00', 0, '2026-12-29 14:13:29.345585+00');


--
-- Data for Name: election_credential; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.election_credential VALUES
	(2, '3b26b3bcd9845751ea94ce4706a62204b5d49b2ada64d6bb1790443dc0138d14', 'wjLxC-tsvXEF-Hkfh1-Cyug9i', NULL, NULL, NULL, NULL, 0),
	(2, '790b18072cb3e08faf8bd226bd5655909ff6d2db61aa8f7645381d7242ba634a', 'aUuoS-pLFSsA-MSqwG-9N4EvB', NULL, NULL, NULL, NULL, 0),
	(2, 'b0237ba6d9be27b284e672dcdada51d473000ef744b59ac03a19579b047cbd6d', 'DbYQz-psAg6y-ArzrX-Pw4nYc', NULL, NULL, NULL, NULL, 0),
	(2, '013b8af89a89bc1cc64ef82aa2a6170b5445c7882277d619a11abdc06bed170f', 'spKXQ-zRYNpT-tyCwW-kiaUNM', NULL, NULL, NULL, NULL, 0),
	(2, '6febf97c5705e00ea9fca4b386c25fbb4363d6f8642fea4f98fcd286ff980414', 'sjwQZ-C19MiX-GY9ae-Lef4FM', NULL, NULL, NULL, NULL, 0),
	(2, 'a3c71f4a92155c454b9afa0dfe5d704fc4163ecf7ea488f21ce3d5cd986de6a2', 'TE6Ew-rTDATe-xe47M-tYJBdv', NULL, 4, NULL, NULL, 0),
	(2, '9cf7e0f777c3cb8a7fdc8dcfeb07569745b36917d36f27d572245b78cd160ef6', 'rqifp-4zhUDn-DVb67-QeqB2c', NULL, 5, NULL, NULL, 0),
	(2, '8c5a89c56fddfa597763aeee87a23ffc79448dbc04bf2d07eccea161f3ee6b58', 'K7fvR-jD8yJQ-Smdpx-wo2Yvs', NULL, 6, NULL, NULL, 0),
	(2, 'd82ec795a31aaae3bb4fda62aa0f0b72c5ec450d800890b6cd6080c607537cd5', 'BnGcq-CViFLx-dKQeH-4qGiHB', NULL, 1, '32rTaa3A8vRC8uqDpKT05KfuIpA7XPdSsYRpa1c+LFw', '2026-12-29 14:13:27.678+00', 1),
	(2, 'ed9b27cb214a247c6cbbbdb06d334e9efa41f652f31e8c46ce2ea91163dee91f', 'V5NHN-GZKNoV-Z7216-miHeRh', NULL, 2, 'mEd3RcM9RplhJnG9PKPquZWscgttXz2W7E0LG8U9U2E', '2026-12-29 14:13:27.775+00', 1),
	(2, '9713a5ee9aade259e7eebaab04b6c7690ab7c0a4e15de706f5be6d5556c99f66', 'xsiVP-CtTx2H-hzgH6-gsCYEM', NULL, 3, 'A6lT++TaHV069VcpLkFa5nqcYivog0b8g1m7PAiGSGg', '2026-12-29 14:13:27.998+00', 1);


--
-- Data for Name: election_event; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.election_event VALUES
	(2, 0, '7ac889cd9d4d9910c34150e34f704d1651e4076931ea7bd9c8eea4f0481eb726', NULL, '\x42454c454e494f530000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303030343600313533313437343030303700303035373131002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b2276657273696f6e223a312c2274696d657374616d70223a2231373938353533363037227d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000653937633333623536623062653439656135633134303637623830326338303564633639383961343065666434616432313564656135333439313736303433392e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303035373400313533313437343030303700303137313234002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b2276657273696f6e223a312c226465736372697074696f6e223a22222c226e616d65223a2243697263756c6172207265736f6c7574696f6e222c2267726f7570223a2245643235353139222c227075626c69635f6b6579223a2237303765336165363166356362323533363538323734363064653065613239353833663361663936336438366239373566616239616231643162373464666432222c227175657374696f6e73223a5b7b22616e7377657273223a5b22596573222c224e6f222c224162737461696e225d2c22626c616e6b223a747275652c226d696e223a312c226d6178223a312c227175657374696f6e223a224469736368617267652074686520626f6172643f227d2c7b2274797065223a224e6f6e486f6d6f6d6f7270686963222c2276616c7565223a7b22616e7377657273223a5b22416e6e222c22426f222c224379225d2c227175657374696f6e223a22547265617375726572227d7d5d2c2275756964223a2234454a68485a52727764446f7354227d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000343430343333643930386439653035396339623939393165353462333337333631303131613466646437343662346332646139323534313138383630613462392e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030313132353000313533313437343030303700303136353431002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000005b5b2253696e676c65222c7b22706f6b223a7b226368616c6c656e6765223a2235303735303336343434353331363831303431363637393534313739333931323439303532343332373934323538373239303739333737343037383232323238303332393534373134383136222c22726573706f6e7365223a2234393831313831353931323335313933353139383836373234323931353636353439393435363239343635353837333031383332383034393536353232383935383237323037373136313737227d2c227075626c69635f6b6579223a2232336264346336386233383038623832353764376362663366386561316161633337356634623436333031643262616139326233363534363730373939666433227d5d2c5b22506564657273656e222c7b227468726573686f6c64223a322c226365727473223a5b7b226d657373616765223a227b5c22636f6e746578745c223a7b5c2267726f75705c223a5c22456432353531395c222c5c2273697a655c223a332c5c227468726573686f6c645c223a322c5c22696e6465785c223a317d2c5c22766572696669636174696f6e5c223a5c22376532353032653339386436643966346638303131356433666137343634323231373961666430316230333632633738313938663931303131343563623434665c222c5c22656e6372797074696f6e5c223a5c22323435626461623634356233613164653663376265306565656536313061386162396539613161336163356263613365353237313765626266336238663038335c227d222c227369676e6174757265223a7b226368616c6c656e6765223a22393530353534333437333637393039323638363333383731323034393130343830353236333735313635393735353630363831343438343035303030373636383631303438333938313632222c22726573706f6e7365223a2235303239383633333433303835373836313839303035393530383339393334383830383836323131363036343836383739303833303738373330363637303237323133353032363939323632227d7d2c7b226d657373616765223a227b5c22636f6e746578745c223a7b5c2267726f75705c223a5c22456432353531395c222c5c2273697a655c223a332c5c227468726573686f6c645c223a322c5c22696e6465785c223a327d2c5c22766572696669636174696f6e5c223a5c22646262663433313231656539366536383530336662306439323663616261633138383664396462326333323132646538633835386533306366306537396639615c222c5c22656e6372797074696f6e5c223a5c22386430313964363663383061376333383334623436343066363234376438333433336530353639383233623232396264383230353936353536363965363036315c227d222c227369676e6174757265223a7b226368616c6c656e6765223a22333132353531393133383234363831313632393438313039353232303530373339363430383735343030323434373832363532343036383830303238353933303538363739333030303337222c22726573706f6e7365223a2234393534303233323932383439393832363138343339373634303034313433393135393435313333303532323933323931393232313337303337363334313631363736373137313131363031227d7d2c7b226d657373616765223a227b5c22636f6e746578745c223a7b5c2267726f75705c223a5c22456432353531395c222c5c2273697a655c223a332c5c227468726573686f6c645c223a322c5c22696e6465785c223a337d2c5c22766572696669636174696f6e5c223a5c22653332386364393064643638353164376137326363353430633534366431643064336266393966663466623433393761326234363736363734646238376232655c222c5c22656e6372797074696f6e5c223a5c22306562313734396330653666323362396361353032353532313366373862633831383939333939653631663034626364666161373430396338356635626161345c227d222c227369676e6174757265223a7b226368616c6c656e6765223a2234333330313838383533303933343637313933363830303934323336393039333236353139303134333537313531393038343036343434333234303530323835343631333339393935373439222c22726573706f6e7365223a2231323038353938303939323230363233313434383134383036343835303539323135363631303937343334353733313534393533353733303032383937393930363833373836363938343636227d7d5d2c22636f656665787073223a5b7b226d657373616765223a227b5c22636f6566657870735c223a5b5c22326264346532666361643463323830646166323661316236623961373536663733313465613136303537626133356231316536323939386436336133633733305c222c5c22616433343831373730646465306437336134646662376564336630353639616435343030386437653465346433333639666538323563386666396333623133635c225d7d222c227369676e6174757265223a7b226368616c6c656e6765223a2232313531373535343234353438303035393032353233393532323130383135393333373831373835303933303731363533383730323430343433373335303036333330353236303237343832222c22726573706f6e7365223a2234393833343536363839313239343230303735323333323031323530333631303930313437343732353837363132363939383433303736353637303838313531393037343434363834353833227d7d2c7b226d657373616765223a227b5c22636f6566657870735c223a5b5c22353732366661653765623838616230303139313536626130623565373437346631313139326138646333303137383232383631653433663261636431386666635c222c5c22396361656262376237376234363336386662623831346565306534643639653830663839636230353936623434393166383761396234363932653864333866355c225d7d222c227369676e6174757265223a7b226368616c6c656e6765223a2234303536373937353937393437353039363735313333383433313032353236373833333835363138353738383138383439393431313430323335363138323830303632333835353431353937222c22726573706f6e7365223a2233333839313436363032373937313239303331313739333630393737313931313435333630333434393138383639383435313238363436353434343130353434303235323133343938393738227d7d2c7b226d657373616765223a227b5c22636f6566657870735c223a5b5c22366366343733636133306332323338653266303234333364326433643566346365353261623533393037353663613765613433636166313864396533633166625c222c5c22366139643030393033663265313566616632396437376364636664336432613031323066363733393533666638336265383937363739336261376330383566655c225d7d222c227369676e6174757265223a7b226368616c6c656e6765223a2236313733393330343231313439313639353437393438383738323234363633343538313731393239383832333430333135313034303936343738373632383833333139363530353037333531222c22726573706f6e7365223a2233353334323031353830333336373231383036323535383839333038303331383436363936383233303230353937343639353036343739393130333034353338353433363131343736353235227d7d5d2c227369676e617475726573223a5b7b226368616c6c656e6765223a2232323333303431353339373537333636303936303232333034343031323135313235393036303837363934393133343536373337353632333334383634343032333539373433313731343036222c22726573706f6e7365223a2232363037393331313130393436303534373239393534383933383236343831333832383939373032353638373232363438313238393535353733363530323639373036363236353134323231227d2c7b226368616c6c656e6765223a2237313930383136343737333834313738323431333638333430303236323130353438313539343831303937353334323336363833393335393532323132303533333033363931323339303231222c22726573706f6e7365223a2233363538373637363636333836383238323434353931363238343532303033323834363334323838303335373736363032393933383535363530343435363834383334393635363338393539227d2c7b226368616c6c656e6765223a2234353937393039363332303532333335313938303536303033323737313139333231363230353531323434363430393230353630333632373638393535373134383733303633393530363039222c22726573706f6e7365223a2234363936363430363932373130353839333633393038323233363832373637393833393431393035313437353032363238353036373930313834353436313737383836343336393738363738227d5d2c22766572696669636174696f6e5f6b657973223a5b7b22706f6b223a7b226368616c6c656e6765223a2234363537353333343534393936353639353833323035313632363939393531353237373936343339313732353732373930313633363437323833343637383435373336313139353230363036222c22726573706f6e7365223a2236333339343337383132353830383139313638303137373334343332343335383733363632323536363538333338373436323439313934373932373031333038343335393531343934393233227d2c227075626c69635f6b6579223a2234303838326361326665643564323064636666313532323364643137326535346430343361306632306136653962623435363362626466353637636265323939222c227369676e6174757265223a7b226368616c6c656e6765223a2234353232303532373433303938333438343637383732303833303239323036343138393739303236303832313838373138343336333938383533363435313137343532313131393130333334222c22726573706f6e7365223a2235323837353631373736383135303439353734323436383338353234363632363139313838383335363230333337353732313737353338303539363533303132393332323039383836353634227d7d2c7b22706f6b223a7b226368616c6c656e6765223a2235323137373939323334313034313435343130333434323035363936343932323031313730323136383532343931313437383430373736393835313339303539383734303332393337383830222c22726573706f6e7365223a2236313039343033363835333937363836393432343331303137393034363439383738333535373632323039313234343933393836353136393539373336353132333736333732393435303038227d2c227075626c69635f6b6579223a2262323766616561366633363532373166383931393664653336316132336439313237623332353533313264366263656531633333366236623133343065373565222c227369676e6174757265223a7b226368616c6c656e6765223a2232333632363837383432343632353337333734313130333430323333343633303236353237343835383436353839313530373232383232333332383331353930393039333133343230303336222c22726573706f6e7365223a2234303634373633363433363932363837353133373837303534383830353031323930353135323637393234393639383635363138313631353838373535383730393939323534363934383634227d7d2c7b22706f6b223a7b226368616c6c656e6765223a2236373930323739363537313039383238383532363232303033393434303433343930313133323539313037393334363639313933313332363035373537353037333134343331343632393237222c22726573706f6e7365223a2233333835353037393434383133353435343439343633313236353232333236373832343039313234303538373830363536393834313133393738333030383339303031393239303239373635227d2c227075626c69635f6b6579223a2238663633323837643836623534393736666263616635363764363833356635363636366433646562353761653434616264373466633265663436336634386661222c227369676e6174757265223a7b226368616c6c656e6765223a2231313131323736343739393231333634343639393133323935303338393533303339313036373430353433333535323036383835363336373533383433353033303338353639343633353135222c22726573706f6e7365223a22383735303135343236383436383932393736323330363537383139393230343635343530383431343334323936313738383637343831363035363332373532313136363735373638373138227d7d5d7d5d5d0000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000646535666433633534393736656131346664316137326536323139333732653033363163626264356462383933353337316365356462366465646433383831322e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303133343200313533313437343030303700303137343231002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000005b2230313362386166383961383962633163633634656638326161326136313730623534343563373838323237376436313961313161626463303662656431373066222c2233623236623362636439383435373531656139346365343730366136323230346235643439623261646136346436626231373930343433646330313338643134222c2236666562663937633537303565303065613966636134623338366332356662623433363364366638363432666561346639386663643238366666393830343134222c2237393062313830373263623365303866616638626432323662643536353539303966663664326462363161613866373634353338316437323432626136333461222c2238633561383963353666646466613539373736336165656538376132336666633739343438646263303462663264303765636365613136316633656536623538222c2239373133613565653961616465323539653765656261616230346236633736393061623763306134653135646537303666356265366435353536633939663636222c2239636637653066373737633363623861376664633864636665623037353639373435623336393137643336663237643537323234356237386364313630656636222c2261336337316634613932313535633435346239616661306466653564373034666334313633656366376561343838663231636533643563643938366465366132222c2262303233376261366439626532376232383465363732646364616461353164343733303030656637343462353961633033613139353739623034376362643664222c2264383265633739356133316161616533626234666461363261613066306237326335656334353064383030383930623663643630383063363037353337636435222c2265643962323763623231346132343763366362626264623036643333346539656661343166363532663331653863343663653265613931313633646565393166225d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000653432303037393932613133376432393735303265373961663963376536356234643437376434613638643735393438383361633331333236656465616164612e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303033353600313533313437343030303700303137313435002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e223a2265393763333362353662306265343965613563313430363762383032633830356463363938396134306566643461643231356465613533343931373630343339222c227472757374656573223a2234343034333364393038643965303539633962393939316535346233333733363130313161346664643734366234633264613932353431313838363061346239222c2263726564656e7469616c73223a2264653566643363353439373665613134666431613732653632313933373265303336316362626435646238393335333731636535646236646564643338383132227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000376163383839636439643464393931306333343135306533346637303464313635316534303736393331656137626439633865656134663034383165623732362e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303031353000313533313437343030303700303137333337002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22686569676874223a302c2274797065223a225365747570222c227061796c6f6164223a2265343230303739393261313337643239373530326537396166396337653635623464343737643461363864373539343838336163333133323665646561616461227d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(2, 1, '3b67f8d0fde2aac6ce8d60b7ce4a443218795663123d6f44fb545c74d04f7b8a', '32rTaa3A8vRC8uqDpKT05KfuIpA7XPdSsYRpa1c+LFw', '\x646636616433363961646330663266343432663265613833613461346634653461376565323239303362356366373532623138343639366235373365326335632e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303731333300313533313437343030303700303137353030002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a2234454a68485a52727764446f7354222c22656c656374696f6e5f68617368223a223658777a7457734c354a366c7755426e75414c49426478706961514f2f5572534664366c4e4a463242446b222c2263726564656e7469616c223a2264383265633739356133316161616533626234666461363261613066306237326335656334353064383030383930623663643630383063363037353337636435222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2234633866376632333335653664313963623934643261663266666530303435363836653966636362346332386436636165326462393334386533633934316535222c2262657461223a2232336136393139386533643936303935353336323462366466396636663631383631336330333134656666623736326136306461303063613433353337306131227d2c7b22616c706861223a2230396437383837376530306331336331623931346663616565353961633039323865636635316462643436373434636532333031313464656336363934643833222c2262657461223a2232353630316364623235646263313463363530323132353035633761633630346636343435623833393834306464663833316162323138313333376137326130227d2c7b22616c706861223a2232313761353833323739333864363361333162653366303065393866363965616664343261363735353433363165393130303035336437366639396366373430222c2262657461223a2236623535373335326463663335366536316139653139366138366562643331353635333834633835393761316435623262663666343464633937643933353566227d2c7b22616c706861223a2234303562323336633866393465333366336137643039363831323266303238313733333834383831613335633830643365373431613334643638323737623562222c2262657461223a2237396539326466656130393865623061653065343139323063656561393662393565393930303438633338656263663962616135333438623331383964396236227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a2231383239353133333433313937383433373136393630383938303133323938313935333838333636343038393037353234303035323939353633313432363338303530363930373434383739222c22726573706f6e7365223a2233333831333939383839373231303439313733383035363136353239323431393537383532393132373737353331363432363930333533383935383437323935373032353935373434383030227d2c7b226368616c6c656e6765223a2231333038383631313831363835353538303633303033353832373938383131333230363634373333373431343935373335333632353936373230373833373636373230383433313434393731222c22726573706f6e7365223a2237313931333638363936363431393635313135373639323633363536363832363336343334313832383936393031373132353636323538373736333930383039383539363532383535383139227d5d2c5b7b226368616c6c656e6765223a2236353731393435383033383734333335373534383535363438373639323534383838313432323831393239373337393736303736393334303738343039373634313133383934343134343633222c22726573706f6e7365223a2232383535383336303533323236333736343531333136393139313535333337363237303237333034383631353837393132343135333932323837323738363939343233373234313438333630227d2c7b226368616c6c656e6765223a22353138303138393534333433353839333733363636353735353835353536343738373635303735363238383230393132303138343636393839343238313636313739363334333530393836222c22726573706f6e7365223a2236323139333833333236363437323733333032343531363534323434313932353737323632333631313735303438343238333334343532313635303231363239373839393635323536353237227d5d2c5b7b226368616c6c656e6765223a2235313031393830383031323133373031343837323330383630303634393832313232343335323636313234323030313934383430333333363638383733363935373639313734373337313438222c22726573706f6e7365223a2235343338373839353838313736343138313630333131353237393537323238353338383538313830393532363531313731323836313235353230303333393834333334333539343235313336227d2c7b226368616c6c656e6765223a2234383131323334363032373030303739353039383535343834333639313334363632333933353936383638383933383834303538383630323234383130383432383338303739343236343233222c22726573706f6e7365223a2231393730353834333032343236363137323332313339353536383239333034363439323931343639313139353339333331373833373836313935373734373932313634393732313239353337227d5d2c5b7b226368616c6c656e6765223a22363135343932323938393533373238393335333835343737373238393432333239343238363833303631303538303636313535353939373532353432313837323331313334393131383233222c22726573706f6e7365223a2232363031373634343439323438353430343937393635383038363936303339313831343035363031313438363038393733343933393133383438303239303538333736333435373436313230227d2c7b226368616c6c656e6765223a2231303233313638353934333037373133303233393834393033303933323137363233363332383938383034363433353830343834353534343135363535343639323230393635303834393334222c22726573706f6e7365223a2231343531353239363137373136373735313339353635333231363135363034383430363634383630363831313132353236373238313137343936343734363735313030343639323636393237227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a2231343236393030333736363133323131393339343132383638323334323735393437353638303734313339323536343233383039343339303236363438363337313835333632363531373938222c22726573706f6e7365223a2234353032373836313038383435383735343736323535383934333139383539383135393632333531373231343737363837353333353837313235343533363832363935353738303633343332227d2c7b226368616c6c656e6765223a2236373137313735363632313832343730383736303236363537373330343039333739353334363936383531363130383034383237363431333938363933363933363133353438393538303937222c22726573706f6e7365223a2236303536343337303936303238323432373837393436313434363539333436343834333632313835373939383639373231343531383333393638363339353533363737393837333139333033227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a2232363735313231333833393633373730393837303134383539303734313334363735313734393533343131383837383139333933313931363430303135373138323330353838353033343436222c22726573706f6e7365223a2236363939373539323837323036373934343830393936353336343133303739383432373338343232343137343333313535313935313730333437353334373930393433313734323739363834227d2c7b226368616c6c656e6765223a2235373737353638323231393837323932323137353935363632323534303035373438353131313139373739393636313534303532313132343739303832323631323131323030333930383238222c22726573706f6e7365223a2233373633313533313138313434303537393935323132383037343334333034383231363238373030373939303135363638323634393335313630363438363034303135303838333137343736227d5d7d2c7b2263686f69636573223a7b22616c706861223a2238376331363737636434393530383062386666353863643732613433656633333532376638303930323339313965346137306265373634643434636235343861222c2262657461223a2266336265633466616139656534623062366133646531646638303965656330633538316534326562623238353839613234623133326466333239623332333334227d2c2270726f6f66223a7b226368616c6c656e6765223a2232343538313738303139313339343630333937313438393631393832323931383834353332323336313238313333323734353335363737393936363239353139363632303434323536393435222c22726573706f6e7365223a2235313437323530383330353636323335313437323639363130303031393436343936343131363338343438343034353134323232343839303437363938373235313333323534383137363238227d7d5d2c227369676e6174757265223a7b2268617368223a2261616e367078327350714a492b6873495a45466a43584636426d6c5265616171366b506c38543970706741222c2270726f6f66223a7b226368616c6c656e6765223a22363737363836373234323531383932343134343131313039353731333532323833353135383730373433313333333738333235323732323639363930333337343334363138333130353332222c22726573706f6e7365223a2231323838383738323535383136313235333335343330333338343736363735323433323434303332323430303331393837373331333335363033343137393839353033323030303734333730227d7d7d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000336236376638643066646532616163366365386436306237636534613434333231383739353636333132336436663434666235343563373464303466376238612e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313437343030303700303137353537002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2237616338383963643964346439393130633334313530653334663730346431363531653430373639333165613762643963386565613466303438316562373236222c22686569676874223a312c2274797065223a2242616c6c6f74222c227061796c6f6164223a2264663661643336396164633066326634343266326561383361346134663465346137656532323930336235636637353262313834363936623537336532633563227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(2, 2, '56c543fadc087b201994dbf3d59043d370b3162f2522a0f2da483e3a66c36ff1', 'mEd3RcM9RplhJnG9PKPquZWscgttXz2W7E0LG8U9U2E', '\x393834373737343563333364343639393631323637316264336361336561623939356163373230623664356633643936656334643062316263353364353336312e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303731333100313533313437343030303700303137313331002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a2234454a68485a52727764446f7354222c22656c656374696f6e5f68617368223a223658777a7457734c354a366c7755426e75414c49426478706961514f2f5572534664366c4e4a463242446b222c2263726564656e7469616c223a2265643962323763623231346132343763366362626264623036643333346539656661343166363532663331653863343663653265613931313633646565393166222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2237303536666636306663316234626437386638373739373434336338363166316238356339653237616364363433356436373861313562373831316465333330222c2262657461223a2265303832326463326664646463663564313463336633336565363664336264333162363534626163303164306136646564366237383165303662316238633664227d2c7b22616c706861223a2262373139306236353639356139653639636437366362343063623338323665366136316463313933323366343566326233646236376330636465663739326533222c2262657461223a2230626538383937353563643162616632613266313532383933326463636131616264396461383732643739643333353838616335323864383431346364653832227d2c7b22616c706861223a2230396461663638663134383930616536346139326639613931633166616661376433383535396662353036326438653739663738613234383263373636303366222c2262657461223a2239346339656664396266396365376638626332626164353133353536653863653939396365636163326662353934343633643438316438623335323261353061227d2c7b22616c706861223a2233653230323964383864623939633636376166646232323031613638656631326334396664343335396634396636653063356431316639666230646661323834222c2262657461223a2266643536646166386433313835356463303163343835393565306533616237393238393735346236383865386136366636303162663830633165333330623030227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a2233363138353331373035333033343630343031383838303239333637393236393939303639323137363630363031383330323438323139353535333336333037383637343031303538333635222c22726573706f6e7365223a22393732363837303034303531373037383334383535393636353533333832323837333835343231363438323738343332323431373633303533343238303936393436363238313230373330227d2c7b226368616c6c656e6765223a2232303035313537343635393932373538303636333832313739303637353936333139373530353139393434353736363238373738313037323336373636373733333233323834393937313531222c22726573706f6e7365223a2237313131373739363535333531383039363635393237353531353430393936373834373936343232353432333039393239323830313332343337373331313731393938343430313237383435227d5d2c5b7b226368616c6c656e6765223a2236373337313533343739383536373233343739363937383138373937363438323131353332383239303731323139393337333833363332343531353338303738373032373735393934313834222c22726573706f6e7365223a2233353236343237353737353435373432373330323037313932363039333932313835363439353132373037313739373438323432383939313135323835373733343833393534363133323534227d2c7b226368616c6c656e6765223a2236343037383635333332343638363235303834303236323332393035363437353136323238363837383437353930353832323732323437313337333230363135383034303530343534343232222c22726573706f6e7365223a2235313735353834303239343235393739373535363736393932353839333630393635333237343530313735383035333435363131343335333036373030343533343136373933303033333330227d5d2c5b7b226368616c6c656e6765223a2236313035353234313336393737343636313832313339353230363938353237343434373337383632363038373530323039363136343132373538363934353036373337343732373731343932222c22726573706f6e7365223a2231313232393334383333363630333930363238323731383633343533333033353438363232323831393837353431363335333634343730353335383736393833393539373235353337313437227d2c7b226368616c6c656e6765223a2233313639313437383933343937333332353030353232313234393935373833353337363839393834363738303734333239373736363032363339363138373433393733393539343835393134222c22726573706f6e7365223a223339313732353837343633313430343034393237393837343038323035393831323432313736363032383535343135363439323434333336333237373331303535373032303939313638227d5d2c5b7b226368616c6c656e6765223a2234303234393930353237343636333533363830313537343539313238343638323637383136363033393633393437323337313636303933373939343332383938393734313937373336303131222c22726573706f6e7365223a2231383639363832303734393330383433373634393331383835313835373539393233313837363139353038313130353030313037393735393736303832323531343032323532393739313839227d2c7b226368616c6c656e6765223a2231343736363331343137333735333632333531393335323033393036363139393237333233333438353934333131323739333433323430363137323830353530353532383033383238333336222c22726573706f6e7365223a2233303939393036323135383132393236303538373738343539333537393932313233393934333339353035313532383936353037393438373835313637343134393530313337313230343732227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a22393838323330383332373932343831303932373539353939363734313736353330343431393836323435383634353233303937383734343532363539323835383932373434353230303437222c22726573706f6e7365223a2235303634383934383136333237363234363936383237313336313437333837323630313938383135373436393632383239353838363930373732303838393036373437373933353137333931227d2c7b226368616c6c656e6765223a2233313438393239353330323634383530363136323636383439323039383338353030393139363630363534313634343634323232353234323034393330303031323336333133373231383836222c22726573706f6e7365223a2232353834323934323233323934313334333131373639353632343330303030313231333731323239353036303039333836383836313034353737333933333931393033373534373236373136227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a2236353430353239313738343537303835353034363631383133353030363632393332323234363231353235373431393031323834353333383130363034303937303836313830383438383137222c22726573706f6e7365223a2237323138363633373034323338353834363733323036353439333431303132313438333737313334363938303137333531313539383332393433363831363834303833323534343938333835227d2c7b226368616c6c656e6765223a2231353439313338323830353330353438313434343534353932373438353932313433313034393738333532393537333334343231303237333737393233383132393735343130393338363338222c22726573706f6e7365223a2235313637353733313239333834323234343637343638383631333032333633363732333439303536353831303239333731333733323632373634373035353938383633363535373837373239227d5d7d2c7b2263686f69636573223a7b22616c706861223a2231326663613066386130343535393830326461383732646433633238623835346435663462623931663333626465343533636133323431396337343665333462222c2262657461223a2266333632613364633139353361613736643133663533303239666134343338363165323166346531363633366338623832326532613933356139383861393663227d2c2270726f6f66223a7b226368616c6c656e6765223a2234323033363434373939323030313131343334383839383739333835383732373431373838323939383631303032373936343733333738363636333837343930313731393335313331323230222c22726573706f6e7365223a2231393438343438363838363834373630353735333139353135383430333934363434363637343330363335363633393339393938303533313336333637363231393739363133323432383831227d7d5d2c227369676e6174757265223a7b2268617368223a22565a5142376579353168556a51634544315a774c744d6166334f532b31525449584e35366c78644f55766f222c2270726f6f66223a7b226368616c6c656e6765223a22343132383434323131343833363438323437343338383431303036353131353238303632363532343239323837363039303434343034353537313734333831353433363238373932303131222c22726573706f6e7365223a2234323331333733323432393038373231363636373634333537353539303833353339343135303038363335373936313433383332333338303930353030313136343737383638393230393933227d7d7d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000353663353433666164633038376232303139393464626633643539303433643337306233313632663235323261306632646134383365336136366333366666312e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313437343030303700303137333035002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2233623637663864306664653261616336636538643630623763653461343433323138373935363633313233643666343466623534356337346430346637623861222c22686569676874223a322c2274797065223a2242616c6c6f74222c227061796c6f6164223a2239383437373734356333336434363939363132363731626433636133656162393935616337323062366435663364393665633464306231626335336435333631227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(2, 3, '40f3b8b7b1a9501c7a03e873d7c5f91b6da50088d7f7014cb244d3531280b4b7', 'A6lT++TaHV069VcpLkFa5nqcYivog0b8g1m7PAiGSGg', '\x303361393533666265346461316435643361663535373239326534313561653637613963363232626538383334366663383335396262336330383836343836382e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303731333000313533313437343030303700303137313433002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a2234454a68485a52727764446f7354222c22656c656374696f6e5f68617368223a223658777a7457734c354a366c7755426e75414c49426478706961514f2f5572534664366c4e4a463242446b222c2263726564656e7469616c223a2239373133613565653961616465323539653765656261616230346236633736393061623763306134653135646537303666356265366435353536633939663636222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2239373831373139343739363837303930666365616634336466633236666532366566613163386139376561383931623265366330633036303735303164353530222c2262657461223a2230353931336138376231306531663132663030336637643034396534626664393061313739613230303730656338376566353530396230313561616565323639227d2c7b22616c706861223a2235396238326134366239623038623130623065363563636534396334663263343665366462393366663065306663653566303139653831343862396261663038222c2262657461223a2239653739656631626138336633653839653331616133656233313739373763333236336434386339376630326566646635366664373334346662663037376234227d2c7b22616c706861223a2261613935383663666566386639653666393235613833326162616534343163663934323939613439343363626565616235343433626262386335353761613565222c2262657461223a2233316366323937393165333433373362656562653736353561313337363030353864636534393362376537363861303362356435313536623336303138636363227d2c7b22616c706861223a2262326633303663626630396362646534386430613664336134376661323566316464336639356632353932613865346166323835373833326431653162636563222c2262657461223a2231383135323366663230663965306431666434363261306233393335386133336634363339373039656664363735653964313030326438623038313434313364227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a2233313639393532393633333139333237373238343534333937363737303639373137353135313038353638363438393937333836323638363434373636333430383234353635393938383630222c22726573706f6e7365223a2232343138313635333231383032333538393038333239323433363239303437343434363338353139393739393036363632363930383834363031303135333231393535373730353939383039227d2c7b226368616c6c656e6765223a2231313735303438343637303838303937313030313231373330353237363034383932303338373038383936333232323931313934343230373837303632363834363931303134363530353739222c22726573706f6e7365223a2231383230323736383635323230383931343038393639363739363934383036353733383539383031373839383530313135363638393130353234313133353336353730343730343831353938227d5d2c5b7b226368616c6c656e6765223a2236333532313731323831363330373038363133373333373334303537393930313635333834303135333431303131323233333234333630343238323530363636333938353032323536333739222c22726573706f6e7365223a2231393732363039353136383631343538373336343836313939313537343330383133313636373634373636353133343531373630383132343130333539303432343133363033313232353334227d2c7b226368616c6c656e6765223a2234333831323536373132373137303638373533313133393038343836323232393436323531353036323233373639323738353733303437383439383235333837363839333936373639383836222c22726573706f6e7365223a2232363234393235313236343736343531383633393732313731383731383233353132373336333735383236363535313836323437353436313835323130333337323138393037373131383030227d5d2c5b7b226368616c6c656e6765223a2234303334383537383238363136303339313735323433383732333031323839303138393635333931313332363132313435393433363934353535303730313635343138313431323639373634222c22726573706f6e7365223a2233383030383432373837373537363731333232363535333436373931323237393535323439323133363530383638343935393837333635373237343433353138353238373931383230383538227d2c7b226368616c6c656e6765223a223138393330373939353734303734333937323630363033363131383738393631363130343737323234333030393535363731303636373934303036393237353830373731343230383436222c22726573706f6e7365223a2233333937363937393137393633363137393939363039373339343038343836383937363033393736323537353733303035303439323532383539303330323833353536363530313137393032227d5d2c5b7b226368616c6c656e6765223a2234353938363837323530333636343137343832303434323033303037373630313637363534353832363039363531363033303139353630323435373134393132353737343432303134303136222c22726573706f6e7365223a2235363335313938363939323332303938313131323538303134393439373437383032313535343530303932373537313234333739353434353332323034343435373938323332383732343433227d2c7b226368616c6c656e6765223a2233313435323831313036383532343933373336303938383337303738353536303031393234313331313330353832373639373038343434333536393235303637383538313131383139373237222c22726573706f6e7365223a2234333330303539393938393032393032333934303335343037373432323638353131353036373832333838353730343239333732303337333733333835323538333236363131313932373034227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a22363838313034313930333336333430353239303038313439363036353336313636393235323235333434333335323737313233343634373231323531353534393536303134353138323731222c22726573706f6e7365223a2232303530313438303636353137323031313832383730323236363933323038333831303232343332323034393934333133363536323036393439303630383633393635393838393434363133227d2c7b226368616c6c656e6765223a2233373036303834323332333339313438363737363939303835333936333433303536333434303434323736373934323732333730303430393535323738383037313331373136383636363136222c22726573706f6e7365223a22363039353537353030343538353539333033363437353932353632373530333136363232333138333637333735353634353639383539303935343133343435343435313536373936313530227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a2236363738353837353730333235383938393433383838383831363332313137343730393033343330323234363238393631363939353537323039333539303939313533363839323336343339222c22726573706f6e7365223a2233383739363837323836323136313539343534313732393033373335373832373736303434343735343331373037303230313339373433393133313639343339363934373636313433353839227d2c7b226368616c6c656e6765223a2235353131333938373039323938303430363235323633353438333339323537303531323239373839383532393538323336393237333238353333323030313237373935343730313032323630222c22726573706f6e7365223a22353735383436363838353236343433323833323632363738333135313332393934373536313338353034373035363238333938383737323439373434343633303834343236363531373031227d5d7d2c7b2263686f69636573223a7b22616c706861223a2231366136373034373966626133313464643932636138636436336536353037313065313637313934613834646135323937333539323037353833393439396230222c2262657461223a2233366333343939353765353134323661323538316563396231613161306335623434623336383838356632623735346130346165366165383331326534333432227d2c2270726f6f66223a7b226368616c6c656e6765223a22383039363838393235393334373031303539383839363836313036333437343532383032343639313033373330363937383237343730313231353935353539353032303033383136323339222c22726573706f6e7365223a2236363538383131323535323537353830303335303639373030333637393037313630353931383430373637353138363232393733343137383436363731373230313037393138393238323737227d7d5d2c227369676e6174757265223a7b2268617368223a2233707075574a3469697035464462715949575031754d737966614138305a6d676736455256575436674173222c2270726f6f66223a7b226368616c6c656e6765223a2233353739383138383239363632333831393732313137323138373332313338373435383133323732363832383634363232353033313434393531333030393734383032343939373836313536222c22726573706f6e7365223a2233363132373632363334303330333535353432333937393636333837343538313437323038323936303234353530353730383631353838343732393537393130313038303934343133373338227d7d7d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000343066336238623762316139353031633761303365383733643763356639316236646135303038386437663730313463623234346433353331323830623462372e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313437343030303700303137323235002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2235366335343366616463303837623230313939346462663364353930343364333730623331363266323532326130663264613438336533613636633336666631222c22686569676874223a332c2274797065223a2242616c6c6f74222c227061796c6f6164223a2230336139353366626534646131643564336166353537323932653431356165363761396336323262653838333436666338333539626233633038383634383638227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000');


--
-- Data for Name: election_teller; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.election_teller VALUES
	(3, 3, 4, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":3},\"verification\":\"9ec8fc14c3b4b57e811a0a864cd38450e6117c65d7678f9568729cc3c4e42ffb\",\"encryption\":\"5cd2deb9e2c9cd720581daaa3679520f613eb975aa0f2cdaaba0ea9749319376\"}","signature":{"challenge":"2344222669479819117395970197573018891521551766249727323980238875030165853884","response":"6894269542959817395590367822188783387886367823214645498244664386302223561975"}}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(3, 1, 2, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":1},\"verification\":\"e5482b634b18c21609366b31fa1ef5b8451ad55f62fc68928b9069ae8da6d21a\",\"encryption\":\"c5710b8c0295e635277238478df37b23ddda580e4626180689419df1b2e54f11\"}","signature":{"challenge":"3777510754969017022360121123554367428968936102265443814625311669972812772314","response":"793809038293141760653725511119959870170330431373146835389763734951187165319"}}', '{"polynomial":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"3ee9c43a4b47ecf06e9482da6c6896340c43a07067792904365fa09a062e663d\",\"beta\":\"87680788738d4804550c2c9315b2c86bd32737b6c62c6727009891435020daf0\",\"data\":\"1392962273988039171028fbacb657d050a73ff1ce1b1bf5e35df5cf824787803cfa9ab314fb0fc7f0ecd7897ce8f5d64e39d2e9c88f9080fade913412650aaa1522ff0b9eafa39070d036587b717cdca4b6054e68a3ba5c9afa38e1b0b59114be550bd01afe9ebee89000156f7c026f3cc6acbbc2b1501e73aee381b2cfdf7dbacf2ce947df168a0aed34dc261ef5b65cab0bc5aa7f0900cbe4d6fa8af9375fc5ea610a359d523e6e53d03e02cc7b117d39f5d112fcbb405f809b4db002c03c82833a7ff3176d026a54acafffa0257b8be512975e00943209ae0e5976a59b0fe7c53fb477c1f9e4911726adabd1f1ea7e808157b3bc646ad674934bcf0a496383795cf80cde3b1d3960bf8bbb8f731fefa30bcf6660636066b2d03a328aa6c21e1d9b5ffd511bae5029e082a9149fa4741042391510db3ef6de35058ff57958f3eab14c9db4fd6d09b84ca07c8d5ef102a452dddb8038848a9858eb7630578c7640cef270681f4aa5ad129c5a2e6a452057a2e318532993f7b810fced94314cf89d1237f361098ed64cba70c3c603825e71377b5778c44feaa8be0b70a93f4cd3b7773760f0b82eb007f2b6ebfee2cbe7854a1305cace84a3828e66ae4e128cee504d935a0b72623caf5f731a25adb2e155bf3d5cd6840a9287b843c2da66620c597776dfe0304568610c41438953481bf0276ce22ffc042f174649dc9fbd0c0c4696012d63\"}","secrets":["{\"algorithm\":\"AES-GCM\",\"alpha\":\"bb634690fe25166378b3f6243465f6c271c7f2efaad7687492c22bd20426f8d2\",\"beta\":\"85365947c9a582842e9816c4c514e42768864cb2a3c9d23dfe11b7b2d6af7eb9\",\"data\":\"c82cd8aa278c5755bf70e34679b3c81440dc8d409fbaec1c61f57cf5ef913da97022d7249cf8e3953c753320aef0fcb02b5f8dd3e831ffbb753f012ffc7040c8c55ec88fb59da8da59cb83cf4d8c2eb962f9ddf3fc88a71003d3be2f0af36fb40b8aa9a0ec29595ddddd585c5189cec10825c933728b884d20ff5b522ccc88a6787984ad2e9954bf510f5ee9bc6d819bd3c50de322047cd32f03f61752c6e77b2b6b69a53e673e4b9bef4c01f8f51c285d02f3fad3a8d0d1dd4a20cf2191e7ac56b36093e7b6f6a29b846fe32fa55de15c48da83356bfb49fad2d5b5b0b835d49b3d57ca408aa557a9d376d9f1bedc6b3d0e26982a24339ab0569c14fd35d5f1c286ace07001bdd1b0b84fd2a35700871976d648d96217e8152471b601ff14c84d56f626f0d9b303125d4dfd68c52e6d22ba472afe257e465ef12001c49323d18de9bc40f442ec7525a98e6c6f5ce4311eee2b91f26dd04253b7b667712b93e73e420a72141895261f92338502819ded3339ec390359ea316907dc6ba4e89932e315558df0dd36ea5d4847a82dee575e6a6830d1f19298ed42c21bd1b19f0e9f961850871a955c146427\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"00471a57addafd4e7b4bc1dce25841718e56f0a24dd86005920600ad63f7878c\",\"beta\":\"25cb8f8aa9a129b5e0fb7e09b5edeec4bddb015adc46a63ab30fa5fe94ace495\",\"data\":\"83cb68dff3255c91efa65ed7d0ab529196811b90f49620708ce38d59cd1bacffe6471d0baa5f509ff7661862e1a134a18828da69a218720e541ad42447d7526cf7bd213ff37aed80acf69386cf6ddd851ad43d39eef728b50ad4c6d8e03f466d85f92ba2708df148247d4678ed4687839045cab6617343e8bceada083c8099ea93074ef4e7a9c6375513e3a3f5348cc429af613cfb6fd21b3c19d4eba27b7568a2633500f6acf6fc9609d5c191d657726e02448076a382812d182192e33bdb6e43a126465a42409cc8e41ab0cfcf09d5c85809c8d56d863e8223451024d02d7eb9d4745d0b296ef48a8203e07bcefc7ecd09701046b46aebef48f0bb7d9e1cc0b47f30a7c55c91c559e62f0558372c803011bd678d03fd8fbafc0ac270243ba907ecb305285882b6e30d59980499c18efe79afaa8f11310ff9f172f2213220f8d5c3b8c007283aab603a3cb5d32e4d8fd3b09dee89f7ad098f333d6e9fc6b2eae1f25e76eaf79a78a6e70e818566ef33d3e6257ccbe21df0f1dfb4cb8c6ef41d0533f7403d49e69ca3e3a9cf7b28a34f655efde84694d094c9a57f8922ee3fd083d245a2a8884e7487ce55\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"7494e0756c754fc5354d0cb3a0ec795a15512b39da47dd45fce5f0b93fc7d67a\",\"beta\":\"b8f461ebc4c6f579070f51c03de6896822559f9d861a1e3d9170ca7691eb0d05\",\"data\":\"383287f9a92d722690c4ed59182c73c7987a1e6297c4e9533c3c8a2fbce4c7472ef92fdfb43c7a90bb92e9b6b8d7c405def069f08b332f05a7b4596c8275ee8a8ad8de0ebe167ebc6c70af398cb71301ed0ae37146b523a7f623bc350f9dc22243faa5d8055b8a72a9d6db929734e5bc5b426b63c95d06a08c3c02dfccabba405c71102f2e2c120bf9f6b4bcdc98cd43641aff7d1b724b436630b5f864f483be354d6e678ccce69400eb8574420050d610e33ce3c084e432840fb5ae511f05026ec6e580bde9991c65528755a4b4eb9ca48b29d6dd4d1e6c7b131c6a5300d6d42473500539de59132211af23ca99eb4e070ff0ea8fc22e16a64aa0b3af9fafa787df161e23ed5219d9b075a6d4113a930653e129dc12a17e87a8ae6236b71fa6b78ee81ff15a16036e74f476960334834398d3f56a988581b4df8a882960eaff79b9cefb3fe932f51ea8b3f502e6839543fdcd702de8648854f45388ea761f099be9500c12e070496aaa7625477140a3cfb985bb58dee3c58e6f4138a3fdaec3d8ef0a953fe840a73e88be3e5299c65a84b4132de35ab7418f7758ead0c0f33b09ef29f6c14271\"}"],"coefexps":{"message":"{\"coefexps\":[\"df339b9240470ec5e8379ad3bcbabe3853224ad5ba1d54a9e8ddbf068314233c\",\"53d3cd1e1c9a66ed6d882d0bbf0332167e04e9d43eac7a30937e83b6f1d11ae9\"]}","signature":{"challenge":"2733912558587905569124890215539463988576210793307752429869319284587353015552","response":"5484405522210537105583903781323738958966210860505470228531947468383347604774"}},"signature":{"challenge":"1603006450257166925492292966720486450310358888576786572601162034712834882659","response":"4377879253277247545652314968131893881896171799642228598373337173353464762757"}}', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(3, 2, 3, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":2},\"verification\":\"3673b4a199b58a7f8efc7ab13ee288aa244ce5e62e29e8c0726c767b345cf35f\",\"encryption\":\"11862b799d95bc1311ac090933e640aeeee3cae33b395d9259b3a3c5822f2367\"}","signature":{"challenge":"2275620767307839460581483134021516351556572793347061939475098637864809274245","response":"2118584311421889388332939502861427109756838018290702029319138169845424341387"}}', '{"polynomial":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"8fe9fbcbc599a08062dadca81d6ca08df0965e863e0f0102d0254a8ba06033e6\",\"beta\":\"7580706da95bf89b6a40fd2b7b27ee6651c7d0c12b804292294753ca8a90bcf3\",\"data\":\"76f79f9cb661071ac8c2fde6f28a625ee8a720f7e97f7968e06a40c14e5daa7143b495ab035ad618aaa4b960ddb86ab999173555fbf77d7e0b693288708a5120b0e5b899bb9c6971aa7813fb059b6cc190f6812d780ea74ab2108c5eeaaeb78d6fa32609cd7b448006aa787f5e471794df82f0f7c23a50c952218a1aa786235dcb071ebea72899a9ea2c24827da4cec2e2293f292bcfefacf81842290c346f1f115a1a1b60b9dec2d8d341373f61e2ff1aa04dc910182ae62a99cd93ae59c3d7f5fae86142cbbb658851aea1ecc27a18394559cf97b8211c9eba70d92ed114a526e28e38c5e055d91922b4d0496855c72e1a9682866597dd6f650a9f4d535cd9d6ec2946f5b55334ef2c8d712e27172411c53b6105d263cbd26624e46f63ec67702389525460f06a41a895be8202ac15805a5d3fb420894e9164a7f30a173bd705dc68687763b3a9aa6ab98edf5b876284a102f63f0f8ed61416a8e299f9b7621c56bec10ef6da83d68fe903df1f8efe0740c5f3a4f937a5d8dab29363e41a0a92a75aaf32c5a366e35dfebcfdf58bd7f726a4a09a91493a55f2784e8c2116aac0d57164b65e0b8ef93064cba76d49f58df2b085b454a9297715282170601fe528bebafb5b795a33dccdf1a2602eb6ebef7797d3643791a4b19004e2216fa3dd799e1ac347589220f41e6f529529898c35a4209e511229223bdd819a234e053e66f77f\"}","secrets":["{\"algorithm\":\"AES-GCM\",\"alpha\":\"0a61b165b3b344e6760b8a04da93b2510a1a3514fcb7783a3b0ef7869ce2cea3\",\"beta\":\"23d8ffb309b07b6667b10b70393a83f5f432eb4dbe94d9331660bb592bd2866d\",\"data\":\"bf89a4258cc9edeaa8af9be59ba13715c9a27ee5400d455525a83cde00eb93c77b4f4233360c152503b5ebea51e6d48d6d296ddfa286e41bcf29b2bcdda47547b3e664069a1938e59c8914638406ba1205d195df96cbc6c3d5273f8bc898c18dc4042a81ba70655ad75236d6160074bb2e497cc72a0120a041ebec054016e90edae71c608016bc829828e5d3343cc818a1f45b66b30186cfbd94f3e83874e3d94a0e09f9fdc3ff09c4fff8914d56ee786abcb533d951ad2db45856665612b3d06d350c0526a45dde05a0ca5d34d746918a3332d717e9832a8513296bd974a3eeeac3f490ee29ab3135e1202f389cdfc723e2de2bbe322247fdb53356cc761adfcc4309f3eb1fe70bebdb7966439ee8b91ecc46aea97830837ab49d3637429df9250c0050590700efb39d87a33ae1ec5de3f29f5896088049980bcf995120aa097af6775bb9bdef4568fec1a72f61e5879a439b1e7908f3a7de96fbbf320f609739e3684a4d0f72a617e313d51721e8dc5a1a8f7b307942936c161ee808b76a156b6992aea476679b25b4a43053c75a8017a4583c7ea77946e780bfd09a1c9a2aa1af5d522fcba7968cb7\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"9b42632050e1546cf8522474b29f3b61931512ac887c1442aaf253a69e4fdd90\",\"beta\":\"56e0638c1be138ab520b9bcf161a65de643580821ec2a048d5d5262c11d0d88d\",\"data\":\"9dae2c663f7041807e9997755b1388a6d0ce46e77aeb647edcae6400cf7bfe1a75c8ac73311099098629cf272430d402e1701209e0a46f37fd68c4a57e44f7045212b65de6d1d5d099b793d56ccd521a1fd146fc4d0999334ff40f5265574dd0403220b800568508b8ca0e1b706306202ebf30cf067d138ebb486d63c8c93c508b33173b0729a3017d3f34f967de3011994aaedfb1cba1c8d4df5dca6677d138c1faf2411f913d5f3d6ecd102a455dfdb50710977bb4858d1f2db09d1b41a80ce2a7c6c4974319dd1a316a15d664cad9614467bca5313fcc79420850bb34d1f5045f7c9e71fd141c497cd4172cd955a7fe0b37a691bbdf9881798d74d2ef26458de5fa8b9b3e0827d8cb3af0a69e0e263b70cc93002d513ffb40e9bf7d34e2b79aaa7fdecdbc1051ce743f3261992da92644d76d2bba138a3ed889b16bf99f1ecc21622cd6c1744aa5c671c9914fdc98357708874a5108ae5a6bdd3796a551d3d23d4262073b0deddd7ff861d8c1a9484b9ceefb3dc6b9ea46c718888ce8cfdb6116c24bb259b8132915b5b3ba7240ff05126f5ac56a267da211d250966da6f9b8850e8a59b2ae6cf23c\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"e50092f1b8b182cc2d904dca3ffceb909438125d979498de53a7d68811890ad9\",\"beta\":\"105830d47387c4d3b03bc0817194b4b65ab1dd618301469398628135b94e26e7\",\"data\":\"673c008de62ac3fe065a5068793bd03acd98c2520ee4846833766ccdd293662b02629f01226b6eacca86c087824cb89620fa2c1ce40bc08d77f1697a1e7449af1816e2141e69aed7953848757587030892ac073aeb2bf7fd9d68ec49770584caa91a07382df36cc8bd5735a65134eef6235ac1df74df08c2da20e7645e88db3e284ed888d37d081dc95edc1ee7716beff21a31ce020fa7660e01da356ab13676bcecbd6e4cf5d5669e154186ce63e1fb28b04d4bdd1da1685ac5783f29af43946d39bcfb37fe6b96d63e039350baeec0786b12ab827323a2f500becc884d2c5a3dc6e14a8886e3a579fce28e210e92db85c0596afb3ce530457287097cfc477ce0cc86a888b2fb27b03677a8f3c40e010340638707afbd6804b22ced2ebd2e787128f80fdb9d4628575d356965654914f0217ef1d34b6ad9da661f70d134514c0c1507e9f6602c40d511fa54521a771d59993740f241a2e30506750e4e5d24f79c748c908c756ec4fa0a3482a62df221c17f41c93b17331e22eecdff2f8947af18c976fcf16c0e840b57582a61a5c65b9544009dc46da9e218717e6919cbd5da7d00c244dba3ca63b531e3\"}"],"coefexps":{"message":"{\"coefexps\":[\"2422bee4e2f760635f13c503b3aaa4ce16322b8ebf12bce63bf6ab7d356448ff\",\"52e37a63712768bd76cf2b01cc62142269bd003ac8dfde6237d38ff6c032ccde\"]}","signature":{"challenge":"5283226526859849606317807793016969761964977261879899666055677227626076798229","response":"6395564030926410196777736468004651615770808190466142235058785963674837798923"}},"signature":{"challenge":"4034926643712613722264377924167867163730237962762840513469392398151910107674","response":"3519749537581883389109106171608689385043998232720034390233803342260426157895"}}', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(2, 1, 2, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":1},\"verification\":\"7e2502e398d6d9f4f80115d3fa746422179afd01b0362c78198f9101145cb44f\",\"encryption\":\"245bdab645b3a1de6c7be0eeee610a8ab9e9a1a3ac5bca3e52717ebbf3b8f083\"}","signature":{"challenge":"950554347367909268633871204910480526375165975560681448405000766861048398162","response":"5029863343085786189005950839934880886211606486879083078730667027213502699262"}}', NULL, '{"private_key":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"3a333e66c0b4a7a52ff83eb948895b5ba2fbdd5e0249f29bfc97ee16ff0c68f6\",\"beta\":\"c5fd41bf4c310cdc8a18e5678d6560c459ec9c106d33cb7a7ebf2fed993e08da\",\"data\":\"7ce6a75ec5af2da2fa4342726c13fbfb68e538d6f3d09285973504588a4036ba09011030f8790d327aa59e9566cefa49cb647f7c6f6e15d84c18087122fd3dce7a1d26c08b3917b9ea501a1864d7d771f42add89b897cb8eb13843dd5bbce27f8017ba2acb0f389e43e751f68e58762be89062381b74d0f80874942319b701c1a2d1fdb77f182f45b1a28b41ff83af33da52323389229e38f3a9f46467be1c396427a0ee80f269246a5ea8950f4d36ea8d3cdf742d7853ab2191d2e11284bc9a11ec64af8bf8a43b747df09edb438b8b06677d4cbb7f5aa0aafefc9a4bd0a84a3cc4e9aa241a7dea5b7d051fa282b6155d184a4ab8854b412ff4082258f9d1803fdf49ab048db38d37d34327ae51e31cbdcd92eed4b5cd16b9dccd937934f210cd7e0f709b88aebff6e2af935f86eac19be2bb29aa332ea9f4f7eb87b909c7a0b8fa3f7056cc1a0c487db7966fa814dd2deb06d1ce03a8acf724741ede422adbbbdaf6d2aee68616c8692ee19c2e0f8c65721e7e66d3b57cde2f53ad0d349916f2d20a31ba00ed19a91fa4e3292d7a0b459138ac97a3714d9966\"}","public_key":{"pok":{"challenge":"4657533454996569583205162699951527796439172572790163647283467845736119520606","response":"6339437812580819168017734432435873662256658338746249194792701308435951494923"},"public_key":"40882ca2fed5d20dcff15223dd172e54d043a0f20a6e9bb4563bbdf567cbe299","signature":{"challenge":"4522052743098348467872083029206418979026082188718436398853645117452111910334","response":"5287561776815049574246838524662619188835620337572177538059653012932209886564"}}}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(2, 2, 3, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":2},\"verification\":\"dbbf43121ee96e68503fb0d926cabac1886d9db2c3212de8c858e30cf0e79f9a\",\"encryption\":\"8d019d66c80a7c3834b4640f6247d83433e0569823b229bd82059655669e6061\"}","signature":{"challenge":"312551913824681162948109522050739640875400244782652406880028593058679300037","response":"4954023292849982618439764004143915945133052293291922137037634161676717111601"}}', NULL, '{"private_key":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"248c6f1cb418d49f06febb1f3de46426a3d43ac575e28fd462f39984d214a7a3\",\"beta\":\"c1a84180852ec297657156d79e71285e7ec7629ce17e2cc59de921a4b6e4f513\",\"data\":\"af2a5c459b33c08df33f94622388f2a2236143e2d2f2af1129cb30b6ef7d360c3c4fedecd1c2fef3d09e86aa4818e5affcfdbc89494e4247d56e01cef2c2389ae5d06025a7688c82f6ed56a881cb6b4294308ac918117367a122e01c1bfc56d7f50ddc9ec5dec9686d72d607060b4f9003fb1ec3011652cbc211dc2fbcd593f933629b4206323743a3e1192c93a5acb736a47711a38299ae4aaf7d58fcf3569bc75d86cb1beae69a1f6e3908f0cee05c35aa9afccc7164377922d38e46844e383cf02856bb4d38d7831a67d27d1b7f4adc7e9c1d7962900fd90c32227ee273498e657fd3d272d8e78f3baefee29d6f82e8b852555128e1df8c6e945d4d619833f4bebac5f8eb0dbbe4fcc47e0ff8399d95df647a03ca523d819f838487c276290ecb62bea0af0584791c1b03b183b46cab88004948ad8568fb458aa55230c43f6feba8548869dc3c680e08428fbd321c3a6776be4501a5490c75e29d4f088a0f0e85de21af629486ecbbb17e31de3439193588f77c217f518052ec8d68656bcac4b69091e945b7c93fd8d60e9602c49b93d9aaa49f215204a7\"}","public_key":{"pok":{"challenge":"5217799234104145410344205696492201170216852491147840776985139059874032937880","response":"6109403685397686942431017904649878355762209124493986516959736512376372945008"},"public_key":"b27faea6f365271f89196de361a23d9127b3255312d6bcee1c336b6b1340e75e","signature":{"challenge":"2362687842462537374110340233463026527485846589150722822332831590909313420036","response":"4064763643692687513787054880501290515267924969865618161588755870999254694864"}}}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(2, 3, 4, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":3},\"verification\":\"e328cd90dd6851d7a72cc540c546d1d0d3bf99ff4fb4397a2b4676674db87b2e\",\"encryption\":\"0eb1749c0e6f23b9ca50255213f78bc81899399e61f04bcdfaa7409c85f5baa4\"}","signature":{"challenge":"4330188853093467193680094236909326519014357151908406444324050285461339995749","response":"1208598099220623144814806485059215661097434573154953573002897990683786698466"}}', NULL, '{"private_key":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"57be8fe60eaacb4c7c1701eca93ee8c694bcd1351f1cefae0ded16868931fcc6\",\"beta\":\"c5dac10f59cd10a0f465352df741b8b11464052bcc0eba137f2f56c80891d1cb\",\"data\":\"346ac40c2e87c22b07911138c566f31bfe632f331b4d17fd1bc87034bb5dbe478af95cacc2eda119139de4443190d40361b28d6fe441bb784265576e7abc04daba63acd8021db3a8fc9e3e6325efe4143624b110e7cc61951c759a71d1588127f073c853eae84d93fad3d6f9d987a5e92178dab39c018d2db6e429bd8ed98828abd356e05bb978cf172106e745ee65080131308aeb36c04671d0a773135df9bf3c79dc6c4ac7b3bf4fc5cb0be974c876fdc03eb5b301ebfe4a48f636f124b96f44b8d43c45ade9ff30a6020713b41f931a8aa9eba957196b9608777176a5eae43413829572a0a77d202a7c89dc12eb041dff09cbc096db57a48f6ba89a319e0519f40542bcdf7665fb30d3642740907ca94389d37e89b5f87e6b59dac24b0cbee2b810f44e36a4885801a22cbc56a4eb9010891ab265279bfb7a9c72772950870d519472d9ed9c384445c756701044b9b080fb627b1a9c87039c25228d9431c6bc117a96362f1c4273ca29ab62c5bb0fb9aab8435242d3d286a3474d9f4aa24b484f3ce80b016d5e993608453cc28b4200e79621672f2c1f539c\"}","public_key":{"pok":{"challenge":"6790279657109828852622003944043490113259107934669193132605757507314431462927","response":"3385507944813545449463126522326782409124058780656984113978300839001929029765"},"public_key":"8f63287d86b54976fbcaf567d6835f56666d3deb57ae44abd74fc2ef463f48fa","signature":{"challenge":"1111276479921364469913295038953039106740543355206885636753843503038569463515","response":"875015426846892976230657819920465450841434296178867481605632752116675768718"}}}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL);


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
-- Data for Name: import_column; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: import_notice; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: inherited_group; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: invitation; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.invitation VALUES
	(1, 1, 1, NULL, NULL, NULL, '2026-12-29 14:13:23.394192+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(2, 1, 2, NULL, NULL, NULL, '2026-12-29 14:13:23.526317+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(3, 1, 3, NULL, NULL, NULL, '2026-12-29 14:13:23.589502+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(8, 2, 2, NULL, NULL, NULL, '2026-12-29 14:13:24.577579+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(9, 2, 3, NULL, NULL, NULL, '2026-12-29 14:13:24.901751+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(10, 2, 4, NULL, NULL, NULL, '2026-12-29 14:13:25.036889+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(7, 2, 1, NULL, NULL, NULL, '2026-12-29 14:13:27.677856+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(14, 3, 2, NULL, NULL, NULL, '2026-12-29 14:13:28.703451+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(15, 3, 3, NULL, NULL, NULL, '2026-12-29 14:13:28.839209+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(16, 3, 4, NULL, NULL, NULL, '2026-12-29 14:13:28.963299+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(20, 4, 2, NULL, NULL, NULL, '2026-12-29 14:13:30.64361+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(21, 4, 3, NULL, NULL, NULL, '2026-12-29 14:13:30.925289+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(26, 5, 2, NULL, NULL, NULL, '2026-12-29 14:13:31.841959+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(27, 5, 3, NULL, NULL, NULL, '2026-12-29 14:13:31.944715+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(28, 5, 4, NULL, NULL, NULL, '2026-12-29 14:13:31.999338+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(29, 5, 5, NULL, NULL, NULL, '2026-12-29 14:13:32.085909+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(30, 5, 6, NULL, NULL, NULL, '2026-12-29 14:13:32.165167+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL),
	(25, 5, 1, NULL, NULL, NULL, '2026-12-29 14:13:32.198704+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL);


--
-- Data for Name: invited_guest; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: item; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.item VALUES
	(1, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}', 'planned', NULL, NULL, '', '2026-12-29 14:13:22.49703+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(1, 2, 2, '2', 'election', NULL, 'Board', '', '', NULL, false, '{"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "repeats": null, "election": {"seats": 2, "method": "limited"}, "majority": null, "question": "Board"}', 'planned', NULL, NULL, '', '2026-12-29 14:13:22.49703+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 1, 1, '1', 'motion', NULL, 'Discharge the board?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Discharge the board?"}', 'planned', NULL, NULL, '', '2026-12-29 14:13:24.059167+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 2, 2, '2', 'election', NULL, 'Treasurer', '', '', NULL, false, '{"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "scottish"}, "majority": null, "question": "Treasurer"}', 'planned', NULL, NULL, '', '2026-12-29 14:13:24.059167+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Buy a boat?"}', 'planned', NULL, NULL, '', '2026-12-29 14:13:28.367143+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 1, 1, '1', 'motion', NULL, 'Roof', 'The roof is mended for 40,000.', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-29 14:13:30.011429+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 2, 2, '2', 'election', NULL, 'Council', '', '', NULL, false, '{"kind": "election", "answers": ["Ann", "Bo", "Cy"], "election": {"seats": 2, "method": "limited"}, "question": "Who sits on the council?"}', 'planned', NULL, NULL, '', '2026-12-29 14:13:30.179492+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}', 'done', NULL, NULL, '', '2026-12-29 14:13:31.341752+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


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
	(5, 23, 'minutesFingerprint', '{"digest":"b991-0cd1-19d1-dbe5-7f6e-62a1-ee1a-01d0"}'),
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
	('e885d6cc-ca92-4a44-a9f5-1136755268e0', '2026-12-29 14:13:33.413783+00', '2026-12-29 14:13:33.413783+00');


--
-- Data for Name: long_clock; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_clock VALUES
	(true, '2026-12-29 14:13:33.413022+00');


--
-- Data for Name: long_form; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: long_incident; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_incident OVERRIDING SYSTEM VALUE VALUES
	(1, 1, '2026-12-29 14:13:23.678872+00', '{"by": "Organiser", "name": "Dora Núñez", "type": "paper", "member": 4, "receivedOn": "2026-12-29"}');


--
-- Data for Name: long_vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_vote VALUES
	(1, 'open', '2027-01-05 14:13:00+00', NULL, '', '{"names": "shown", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2026-12-29 14:13:22.49703+00', false, '2026-12-29 14:13:23.076229+00', NULL, NULL, NULL, 0, '{1}', NULL, '265100e6-ffa8-4b74-9342-3e0765c74630', NULL, NULL),
	(2, 'open', '2027-01-05 14:13:00+00', NULL, '', '{"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2026-12-29 14:13:24.059167+00', false, '2026-12-29 14:13:27.156231+00', NULL, NULL, NULL, 0, '{1}', NULL, 'b3fe5d97-819e-4850-8e38-537bc83900de', NULL, NULL),
	(3, 'waiting', '2027-01-05 14:13:00+00', NULL, '', '{"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2026-12-29 14:13:28.367143+00', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'fd80e5f1-13de-4931-8532-9fdf52005305', NULL, NULL),
	(5, 'over', '2026-12-29 14:13:32.227936+00', NULL, '', '{"names": "shown", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2026-12-29 14:13:31.341752+00', false, '2026-12-29 14:13:31.405445+00', '2026-12-29 14:13:32.227936+00', 'time', NULL, 1, '{1}', NULL, '1a457591-d345-4a64-969d-ec4b5a48497d', NULL, NULL);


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
	(1, NULL, 'member0@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL),
	(2, NULL, 'member1@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL),
	(3, NULL, 'member2@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL),
	(4, NULL, 'member3@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL),
	(5, NULL, 'member4@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL),
	(6, NULL, 'member5@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);


--
-- Data for Name: member_group; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.member_group OVERRIDING SYSTEM VALUE VALUES
	(1, 'Board', NULL);


--
-- Data for Name: migration; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.migration VALUES
	(1, '2026-12-29 14:13:20.138792+00'),
	(2, '2026-12-29 14:13:20.138792+00'),
	(3, '2026-12-29 14:13:20.138792+00'),
	(4, '2026-12-29 14:13:20.138792+00'),
	(5, '2026-12-29 14:13:20.138792+00'),
	(6, '2026-12-29 14:13:20.138792+00'),
	(7, '2026-12-29 14:13:20.138792+00'),
	(8, '2026-12-29 14:13:20.138792+00'),
	(9, '2026-12-29 14:13:20.138792+00'),
	(10, '2026-12-29 14:13:20.138792+00'),
	(11, '2026-12-29 14:13:20.138792+00'),
	(12, '2026-12-29 14:13:20.138792+00'),
	(13, '2026-12-29 14:13:20.138792+00'),
	(14, '2026-12-29 14:13:20.138792+00'),
	(15, '2026-12-29 14:13:20.138792+00'),
	(16, '2026-12-29 14:13:20.138792+00'),
	(17, '2026-12-29 14:13:20.138792+00'),
	(18, '2026-12-29 14:13:20.138792+00'),
	(19, '2026-12-29 14:13:20.138792+00'),
	(20, '2026-12-29 14:13:20.138792+00'),
	(21, '2026-12-29 14:13:20.138792+00'),
	(22, '2026-12-29 14:13:20.138792+00'),
	(23, '2026-12-29 14:13:20.138792+00'),
	(24, '2026-12-29 14:13:20.138792+00'),
	(25, '2026-12-29 14:13:20.138792+00'),
	(26, '2026-12-29 14:13:20.138792+00'),
	(27, '2026-12-29 14:13:20.138792+00'),
	(28, '2026-12-29 14:13:20.138792+00'),
	(29, '2026-12-29 14:13:20.138792+00'),
	(30, '2026-12-29 14:13:20.138792+00'),
	(31, '2026-12-29 14:13:20.138792+00'),
	(32, '2026-12-29 14:13:20.138792+00'),
	(33, '2026-12-29 14:13:20.138792+00'),
	(34, '2026-12-29 14:13:20.138792+00'),
	(35, '2026-12-29 14:13:20.138792+00'),
	(36, '2026-12-29 14:13:20.138792+00'),
	(37, '2026-12-29 14:13:20.138792+00'),
	(38, '2026-12-29 14:13:20.138792+00'),
	(39, '2026-12-29 14:13:20.138792+00'),
	(40, '2026-12-29 14:13:20.138792+00'),
	(41, '2026-12-29 14:13:20.138792+00'),
	(42, '2026-12-29 14:13:20.138792+00'),
	(43, '2026-12-29 14:13:20.138792+00'),
	(44, '2026-12-29 14:13:20.138792+00'),
	(45, '2026-12-29 14:13:20.138792+00'),
	(46, '2026-12-29 14:13:20.138792+00'),
	(47, '2026-12-29 14:13:20.138792+00'),
	(48, '2026-12-29 14:13:20.138792+00'),
	(49, '2026-12-29 14:13:20.138792+00'),
	(50, '2026-12-29 14:13:20.138792+00'),
	(51, '2026-12-29 14:13:20.138792+00'),
	(52, '2026-12-29 14:13:20.138792+00'),
	(53, '2026-12-29 14:13:20.138792+00'),
	(54, '2026-12-29 14:13:20.138792+00'),
	(55, '2026-12-29 14:13:20.138792+00'),
	(56, '2026-12-29 14:13:20.138792+00'),
	(57, '2026-12-29 14:13:20.138792+00'),
	(58, '2026-12-29 14:13:20.138792+00'),
	(59, '2026-12-29 14:13:20.138792+00'),
	(60, '2026-12-29 14:13:20.138792+00'),
	(61, '2026-12-29 14:13:20.138792+00'),
	(62, '2026-12-29 14:13:20.138792+00'),
	(63, '2026-12-29 14:13:20.138792+00'),
	(64, '2026-12-29 14:13:20.138792+00'),
	(65, '2026-12-29 14:13:20.138792+00'),
	(66, '2026-12-29 14:13:20.138792+00'),
	(67, '2026-12-29 14:13:20.138792+00'),
	(68, '2026-12-29 14:13:20.138792+00'),
	(69, '2026-12-29 14:13:20.138792+00'),
	(70, '2026-12-29 14:13:20.138792+00'),
	(71, '2026-12-29 14:13:20.138792+00'),
	(72, '2026-12-29 14:13:20.138792+00'),
	(73, '2026-12-29 14:13:20.138792+00'),
	(74, '2026-12-29 14:13:20.138792+00'),
	(75, '2026-12-29 14:13:20.138792+00'),
	(76, '2026-12-29 14:13:20.138792+00'),
	(77, '2026-12-29 14:13:20.138792+00'),
	(78, '2026-12-29 14:13:20.138792+00'),
	(79, '2026-12-29 14:13:20.138792+00'),
	(80, '2026-12-29 14:13:20.138792+00'),
	(81, '2026-12-29 14:13:20.138792+00'),
	(82, '2026-12-29 14:13:20.138792+00'),
	(83, '2026-12-29 14:13:20.138792+00'),
	(84, '2026-12-29 14:13:20.138792+00'),
	(85, '2026-12-29 14:13:20.138792+00'),
	(86, '2026-12-29 14:13:20.138792+00'),
	(87, '2026-12-29 14:13:20.138792+00'),
	(88, '2026-12-29 14:13:20.138792+00'),
	(89, '2026-12-29 14:13:20.138792+00'),
	(90, '2026-12-29 14:13:20.138792+00'),
	(91, '2026-12-29 14:13:20.138792+00'),
	(92, '2026-12-29 14:13:20.138792+00'),
	(93, '2026-12-29 14:13:20.138792+00'),
	(94, '2026-12-29 14:13:20.138792+00'),
	(95, '2026-12-29 14:13:20.138792+00'),
	(96, '2026-12-29 14:13:20.138792+00'),
	(97, '2026-12-29 14:13:20.138792+00'),
	(98, '2026-12-29 14:13:20.138792+00'),
	(99, '2026-12-29 14:13:20.138792+00'),
	(100, '2026-12-29 14:13:20.138792+00'),
	(101, '2026-12-29 14:13:20.138792+00'),
	(102, '2026-12-29 14:13:20.138792+00'),
	(103, '2026-12-29 14:13:20.138792+00'),
	(104, '2026-12-29 14:13:20.138792+00'),
	(105, '2026-12-29 14:13:20.138792+00'),
	(106, '2026-12-29 14:13:20.138792+00'),
	(107, '2026-12-29 14:13:20.138792+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(5, 1, 24, '{"attendance":[],"chairs":["Ada Müller"],"details":{"association":"","kind":"","place":"","timezone":"UTC"},"entitled":6,"finished":"2026-12-29T15:13:33+01:00","format":"plenum-minutes-4","items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Buy a boat?"}],"key":"MCowBQYDK2VwAyEAM8tiqBU7klz2GqQO8V_9MCr_NO4rCEtsr50-rGEdMss","long":{"closed":"2026-12-29T15:13:32+01:00","ending":"time","incidents":[],"isChairLeftOut":true,"terms":{"endsWhenDecided":false,"isFinal":false,"majority":null,"names":"shown","preset":null,"showsTotals":false,"turnout":null},"text":"","until":"2026-12-29T15:13:32+01:00","voted":{"members":5,"onPaper":0}},"mandates":[],"meeting":{"id":5,"name":"Circular resolution","scheduled":"2026-12-29T15:13:00+01:00","timezone":"Europe/Paris"},"officers":[],"offices":[],"opened":"2026-12-29T15:13:31+01:00","opening":{"call":1,"entitled":6,"needed":0,"present":0,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":1,"name":"Ada Müller"},"closes":"2026-12-29T15:13:32+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":0,"present":0,"presiding":{"member":1,"name":"Ada Müller"},"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"hidden","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":5,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":2,"name":"Ben Ström"},{"holder":null,"id":3,"name":"Cem Yılmaz"},{"holder":null,"id":4,"name":"Dora Núñez"},{"holder":null,"id":5,"name":"Eva Lefèvre"},{"holder":null,"id":6,"name":"Finn O’Neill"}],"ended":"2026-12-29T15:13:32+01:00","ending":"time","id":1,"item":1,"opened":"2026-12-29T15:13:31+01:00","present":5,"question":"Buy a boat?","standing":{"proxies":[],"roll":{"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":5,"votes":[{"answer":0,"by":null,"id":2,"name":"Ben Ström"},{"answer":0,"by":null,"id":3,"name":"Cem Yılmaz"},{"answer":0,"by":null,"id":4,"name":"Dora Núñez"},{"answer":1,"by":null,"id":5,"name":"Eva Lefèvre"},{"answer":1,"by":null,"id":6,"name":"Finn O’Neill"}]}],"previous":null,"roll":{"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724","size":6},"rollChanges":[],"rules":{"call":1,"castingVoteOnly":true,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"source":"","version":1},"seals":[{"hash":"9b049668239a0977fef9f7ad9e42dfbb45ac939b446496d14649fce5c82a10b6","isChanged":false,"line":8},{"hash":"66f392a0df63ef7ef51a41cb14dfd18908682e9cdb4931e6ab79df1faf9668cb","isChanged":false,"line":10},{"hash":"0ed3f12b903de18c8cc7790cbf0063f533ba7b5ef09fa5d191becc8ab0a4bde3","isChanged":false,"line":24}],"version":1}', 'MCowBQYDK2VwAyEAM8tiqBU7klz2GqQO8V_9MCr_NO4rCEtsr50-rGEdMss', 'NdXuwFMxAcJwMZCHAK25CIfgHNmiLmKK489mVrjVrZVBipj-7_nWIqcPVvUyk0cRkI3L7Go0jC1Rh2owAz0TAw', '2026-12-29 14:13:34.023229+00', false);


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
	(1, 'Organiser', 'e8f375be3d0008663e6a287f04be9890fabcf7f0cad7c26914e5c8093820d008', '2026-12-29 14:13:20.499952+00', NULL, 'administrator', NULL, 0);


--
-- Data for Name: organiser_link; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: organiser_session; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.organiser_session VALUES
	('1223fc8b47a7553718348d12f4bdabc33d35be03a87a8918f982348c14a9da2d', 1, '2026-12-29 14:13:22.097561+00', '2027-01-28 14:13:22.097561+00');


--
-- Data for Name: paper; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 5, 'Buy a boat?', '{Yes,No,Abstain}', 1, '2026-12-29 14:13:31.405445+00', '2026-12-29 14:13:32.227936+00', '2026-12-29 14:13:32.227936+00', 'time', 5, 1, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "presiding": {"name": "Ada Müller", "member": 1}, "represented": 0}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 5, "notVoted": 0, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": []}', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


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
-- Data for Name: published_result; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: reading_pass; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.reading_pass VALUES
	('b269aa7b9b15f95160871f481b37466c4b388ca4e8fdece39703de599ff9293b', 1, '1223fc8b47a7553718348d12f4bdabc33d35be03a87a8918f982348c14a9da2d', true, NULL, false),
	('03eb1e11a76c180f0a6d8fad253769c887fa63c5e19667915c3982a0cc3538d1', 2, '1223fc8b47a7553718348d12f4bdabc33d35be03a87a8918f982348c14a9da2d', true, NULL, false),
	('1ee9f056350cad792bb2fcb1316562b0a0ec16c44ff95fdafb20495d928e0b71', 3, '1223fc8b47a7553718348d12f4bdabc33d35be03a87a8918f982348c14a9da2d', true, NULL, false),
	('b02a667b0769598afd6024a5ecc85044bf6c64b17c07585fabe513b20e5cb31b', 4, '1223fc8b47a7553718348d12f4bdabc33d35be03a87a8918f982348c14a9da2d', true, NULL, false),
	('fa06c04b482d8e91decd14215e309913c3dbac48f59c9edee54d8579aab352bd', 5, '1223fc8b47a7553718348d12f4bdabc33d35be03a87a8918f982348c14a9da2d', true, NULL, false);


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
	(1, 1, '2026-12-29 14:13:23.07623+00', '\xc929a234e1e71c91c61dcbd67919e94a0ea5aaba586aea52814e0936fff66902', NULL),
	(1, 3, '2026-12-29 14:13:23.076232+00', '\x7975dc68db3543446c999c59343bc643f8fd29492b3de5ca13dd28c64f2fb7ab', NULL),
	(2, 4, '2026-12-29 14:13:27.156232+00', '\xfab2c46946530ededb121c5a805fe96c6aa43cb66fc85f395e8be421f585c3bc', NULL),
	(2, 6, '2026-12-29 14:13:27.156234+00', '\xd0191be4e976e2c721de2848ea90f1e1d1759086f454eba78f58c121067d3422', NULL),
	(5, 8, '2026-12-29 14:13:31.405446+00', '\x9b049668239a0977fef9f7ad9e42dfbb45ac939b446496d14649fce5c82a10b6', NULL),
	(5, 10, '2026-12-29 14:13:31.405448+00', '\x66f392a0df63ef7ef51a41cb14dfd18908682e9cdb4931e6ab79df1faf9668cb', NULL),
	(5, 24, '2026-12-29 14:13:33.626438+00', '\x0ed3f12b903de18c8cc7790cbf0063f533ba7b5ef09fa5d191becc8ab0a4bde3', NULL);


--
-- Data for Name: sent_plan; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.sent_plan OVERRIDING SYSTEM VALUE VALUES
	(1, 2, 'invitation', '{"text": "", "items": [{"id": 1, "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Discharge the board?"}, "title": "Discharge the board?", "isMoved": false, "candidates": [], "isNominated": false}, {"id": 2, "text": "", "draft": {"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "scottish"}, "majority": null, "question": "Treasurer"}, "title": "Treasurer", "isMoved": false, "candidates": [], "isNominated": false}], "opens": "2026-12-29T15:13:24.262137+01:00", "place": "", "rules": {"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}, "terms": {"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}, "title": "Circular resolution", "until": "2027-01-05T15:13:00+01:00", "chairs": [1], "papers": []}', '{"1": "1", "2": "1", "3": "1", "4": "1", "5": "1", "6": "1"}', 9),
	(2, 3, 'invitation', '{"text": "", "items": [{"id": 1, "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Buy a boat?"}, "title": "Buy a boat?", "isMoved": false, "candidates": [], "isNominated": false}], "opens": "2026-12-29T15:13:28.487101+01:00", "place": "", "rules": {"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}, "terms": {"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}, "title": "Circular resolution", "until": "2027-01-05T15:13:00+01:00", "chairs": [1], "papers": []}', '{"1": "1", "2": "1", "3": "1", "4": "1", "5": "1", "6": "1"}', 12);


--
-- Data for Name: shared_minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: stay; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.stay VALUES
	(4, 1, NULL, '2026-12-29 14:13:29.618287+00', NULL);


--
-- Data for Name: suspended_key; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: teller_key; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: told_loss; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: urn; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.vote VALUES
	(1, 2, 0, '2026-12-29 14:13:33.626424+00', NULL, NULL),
	(1, 3, 0, '2026-12-29 14:13:33.626424+00', NULL, NULL),
	(1, 4, 0, '2026-12-29 14:13:33.626424+00', NULL, NULL),
	(1, 5, 1, '2026-12-29 14:13:33.626424+00', NULL, NULL),
	(1, 6, 1, '2026-12-29 14:13:33.626424+00', NULL, NULL);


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
	(1, 1, 1, '0', '2026-12-29 14:13:23.417+00', NULL, NULL, NULL, NULL, NULL),
	(1, 1, 2, '[1, 1, 0]', '2026-12-29 14:13:23.417+00', NULL, NULL, NULL, NULL, NULL),
	(1, 2, 1, '1', '2026-12-29 14:13:23.534+00', NULL, NULL, NULL, NULL, NULL),
	(1, 2, 2, '[0, 0, 1]', '2026-12-29 14:13:23.534+00', NULL, NULL, NULL, NULL, NULL),
	(1, 3, 1, '2', '2026-12-29 14:13:23.601+00', NULL, NULL, NULL, NULL, NULL),
	(1, 3, 2, '[1, 0, 1]', '2026-12-29 14:13:23.601+00', NULL, NULL, NULL, NULL, NULL),
	(1, 4, 1, '0', '2026-12-29 14:13:23.686+00', '2026-12-29', 'Organiser', NULL, NULL, NULL),
	(1, 4, 2, '[1, 1, 0]', '2026-12-29 14:13:23.686+00', '2026-12-29', 'Organiser', NULL, NULL, NULL),
	(4, 2, 1, '0', '2026-12-29 14:13:30.655+00', NULL, NULL, '7f9f319ad94678ce4d9c5d8c26663d44', NULL, NULL),
	(4, 2, 2, '[1, 1, 0]', '2026-12-29 14:13:30.655+00', NULL, NULL, '89f125ae2f183986851861b2ed304040', NULL, NULL),
	(4, 3, 1, '1', '2026-12-29 14:13:30.942+00', NULL, NULL, '7f9f319ad94678ce4d9c5d8c26663d44', NULL, NULL),
	(4, 3, 2, '[1, 0, 1]', '2026-12-29 14:13:30.942+00', NULL, NULL, '89f125ae2f183986851861b2ed304040', NULL, NULL),
	(4, 4, 1, '0', '2026-12-29 14:13:31.018+00', '2026-12-29', 'Organiser', '7f9f319ad94678ce4d9c5d8c26663d44', NULL, NULL),
	(4, 4, 2, '[1, 1, 0]', '2026-12-29 14:13:31.018+00', '2026-12-29', 'Organiser', '89f125ae2f183986851861b2ed304040', NULL, NULL),
	(5, 2, 1, '0', '2026-12-29 14:13:31.864+00', NULL, NULL, NULL, NULL, NULL),
	(5, 3, 1, '0', '2026-12-29 14:13:31.957+00', NULL, NULL, NULL, NULL, NULL),
	(5, 4, 1, '0', '2026-12-29 14:13:32.007+00', NULL, NULL, NULL, NULL, NULL),
	(5, 5, 1, '1', '2026-12-29 14:13:32.098+00', NULL, NULL, NULL, NULL, NULL),
	(5, 6, 1, '1', '2026-12-29 14:13:32.167+00', NULL, NULL, NULL, NULL, NULL),
	(5, 1, 1, '1', '2026-12-29 14:13:32.204+00', NULL, NULL, NULL, NULL, NULL);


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
	(1, 'Circular resolution', '2026-12-29 14:13:00+00', true, 1, 1, ''),
	(2, 'Circular resolution', '2026-12-29 14:13:24.262137+00', true, 1, 1, ''),
	(3, 'Circular resolution', '2026-12-29 14:13:28.487101+00', true, 1, 0, ''),
	(4, 'Annual meeting', '2027-01-19 14:13:00+00', true, 1, 0, ''),
	(5, 'Circular resolution', '2026-12-29 14:13:00+00', true, 1, 3, '');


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
	(1, '2026-12-29 14:13:23.07623+00', 'This meeting is now open', 1, NULL),
	(2, '2026-12-29 14:13:23.076231+00', 'Members on the roll: 6', 1, NULL),
	(3, '2026-12-29 14:13:23.076232+00', 'Fingerprint of the rules and the roll: 2e25-3412-a5da-5bf7-884c-c512-3008-9f0d', 1, NULL),
	(4, '2026-12-29 14:13:27.156232+00', 'This meeting is now open', 2, NULL),
	(5, '2026-12-29 14:13:27.156233+00', 'Members on the roll: 6', 2, NULL),
	(6, '2026-12-29 14:13:27.156234+00', 'Fingerprint of the rules and the roll: b625-0115-6872-c57b-5867-4fd9-fca1-acfd', 2, NULL),
	(7, '2026-12-29 14:13:29.618287+00', 'Member Ada Müller joined the meeting', 4, NULL),
	(8, '2026-12-29 14:13:31.405446+00', 'This meeting is now open', 5, NULL),
	(9, '2026-12-29 14:13:31.405447+00', 'Members on the roll: 6', 5, NULL),
	(10, '2026-12-29 14:13:31.405448+00', 'Fingerprint of the rules and the roll: 4ed9-0fa9-9baf-ce51-c405-e89a-ed8d-5103', 5, NULL),
	(11, '2026-12-29 14:13:33.626425+00', 'A new poll has been posted for Buy a boat?', 5, NULL),
	(12, '2026-12-29 14:13:33.626426+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 5', 5, NULL),
	(13, '2026-12-29 14:13:33.626427+00', 'Question 1 has a rule: Ada Müller is in the chair, and has only a casting vote', 5, NULL),
	(14, '2026-12-29 14:13:33.626428+00', 'Poll has completed', 5, NULL),
	(15, '2026-12-29 14:13:33.626429+00', 'Answer "Yes": 3 votes', 5, NULL),
	(16, '2026-12-29 14:13:33.62643+00', 'Answer "No": 2 votes', 5, NULL),
	(17, '2026-12-29 14:13:33.626431+00', 'Answer "Abstain": 0 votes', 5, NULL),
	(18, '2026-12-29 14:13:33.626432+00', 'Votes for Yes: Ben Ström, Cem Yılmaz, Dora Núñez', 5, NULL),
	(19, '2026-12-29 14:13:33.626433+00', 'Votes for No: Eva Lefèvre, Finn O’Neill', 5, NULL),
	(20, '2026-12-29 14:13:33.626434+00', 'Question 1: 0 of 5 did not vote', 5, NULL),
	(21, '2026-12-29 14:13:33.626435+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 5, NULL),
	(22, '2026-12-29 14:13:33.626436+00', 'Fingerprint of this vote: 0f70-6173-1238-3aab-1efc-72c6-5f9c-af2b', 5, NULL),
	(23, '2026-12-29 14:13:33.626437+00', 'Fingerprint of the minutes: b991-0cd1-19d1-dbe5-7f6e-62a1-ee1a-01d0', 5, NULL),
	(24, '2026-12-29 14:13:33.626438+00', 'This meeting is now finished', 5, NULL);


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
	(1, 'v_BQ7KOHUAHPef_UYL8AwzoFMBWpjRxu2zcmJ4AsMsyX3h5ps8deSw', 1, 1, NULL, NULL, false),
	(2, 'TdHnJcjz3EpySPfMd8GKsUYJ_1ti9InKS0ykDa0EKpTRuacN7VCUGA', 1, 2, NULL, NULL, false),
	(3, 'G4bpw1pBMskWHT2wVItndB5OZPigO4dW-MYvLndO1EQzVueOWs3dHA', 1, 3, NULL, NULL, false),
	(4, 'DMylhfLi_IXn293fFjF_eCZMjGIFb2uaZQY-346MhVDjQbKGFvo04A', 1, 4, NULL, NULL, false),
	(5, '65M1B_EioFT6yCry_BPm6SABYsO5dEJHi2LEAXDm31CTkaYgZVprQQ', 1, 5, NULL, NULL, false),
	(6, 'uSUsbyuRZa44RPMhhS0E9QitOEVt_91A89Bpg-0BHXzIrjLrAMhSgg', 1, 6, NULL, NULL, false),
	(7, '136JUE-xtFZcu3ezBG5wETRmLMs2EuJctR4QUV-zkv1fMczC28X-ag', 2, 1, NULL, NULL, false),
	(8, 'hNImgJ3rWIVMpwep7ZN4ghkMCp-QaolpX0Hs9AHGHjcqzucoYKWOBQ', 2, 2, NULL, NULL, false),
	(9, 'NyctbJb9qmjRIonXp12pWSbb3UQN5G9wOxA6ZS3UhjK78-eiXdMyJA', 2, 3, NULL, NULL, false),
	(10, '6oTjXmhPJYin7Jz_xuW_6DYZSqwHVPJAer06v5ckPz4seA48p2gBpg', 2, 4, NULL, NULL, false),
	(11, 'rR0hgPqeHeCSdpIkP-H3ua1TYljKL-oeHGp_97pWk9QUQyfWABxe3A', 2, 5, NULL, NULL, false),
	(12, 'rEC3tKn2FVNKjwqBTKRdvM4-W5A6Pl0lmiUrLLwkXNgTVmUSZfMnHg', 2, 6, NULL, NULL, false),
	(13, '8yrdsTe2ynYOF30tzJ4YWmBBJ_y-pKJM5IdTegLzVkQQ5WFTXkYs4A', 3, 1, NULL, NULL, false),
	(14, 'UdsZXvMQ7U2z4FLirwPc8n3X88N0fCH1CnFL0gg04tzkQLD9XnsZLg', 3, 2, NULL, NULL, false),
	(15, 'gSZq_g9tl1QplqTpyE06JOS-yPOvGKuvIre6PZdwqYZYh_E4WVIHYQ', 3, 3, NULL, NULL, false),
	(16, 'l9aw8XtHVcPi3YF-UcN0R2phqDrlvJ0N1gGB-yrHtLp2cIGND7Cacw', 3, 4, NULL, NULL, false),
	(17, 'cttm80-5SLFoC6JXf4lRWhoXI3gzW-Yz-sZhqQZJwYHnbPX4TZKrHQ', 3, 5, NULL, NULL, false),
	(18, 'BoaDGtzEuh3oJt8sz_YlY8r7DnuomZXNt_AHX0tdqOiqS2VHJzuaSA', 3, 6, NULL, NULL, false),
	(20, 'M_tZUZnK7lY6w2-5LexZuM1EDa-kRRg_0uXxxapKA4sUkENTYR-aGw', 4, 2, NULL, NULL, false),
	(21, 'KSq_I3aQ7MawUFP5-wUkNJvy9EycjH4CMTbSj2NYJosEM7cjUNR3Lg', 4, 3, NULL, NULL, false),
	(22, 'r-d0MIWNCggEwP-d6gbTyuBuJWDq3IDRhtIfw7XlUzbuO6cp4ofj2w', 4, 4, NULL, NULL, false),
	(23, 'TOWakd5npNiQdY0pC1nv9RHgSLH7Zut_eMyJvhVLkqL9qqg6dl6QvA', 4, 5, NULL, NULL, false),
	(24, 'I-GXbCNoLdIQKE_AZdwrS1dlNPuizc_aOSauUCwxYqKgvrpGYWKuAQ', 4, 6, NULL, NULL, false),
	(19, 'BoL_FjMMu7HXOlQMYVtBKPWvhOoqMpsohMacwgDrg1fS7vTcp8GDSw', 4, 1, NULL, NULL, true),
	(25, 'uZS0LXtP0sKCFO_6Po70KN-78Bl1Bbi9fZA2wm3T1XOaozQdUcq2AQ', 5, 1, NULL, NULL, false),
	(26, 'gPHhzqBab-hx7FuDoTwiN6B7xvtxCJKWR-VWJnY8OxbpCaVUwnhcLg', 5, 2, NULL, NULL, false),
	(27, 'lEwqAUHdI7ORyFAbPVIAxFKN-MxQn-sbut4ICLGaJ5IAAp-fSN0OZA', 5, 3, NULL, NULL, false),
	(28, 'ov1coqmHA3oHLI3JhGw4rTcVUfigqxo90NrmAqWTWxSsg6AWUUXSWQ', 5, 4, NULL, NULL, false),
	(29, '5LMoDTAL_bqebVkxLtdz3Diz-RdW4c1MePl6WIbr8wyV7SajoEHiRA', 5, 5, NULL, NULL, false),
	(30, '_49VsCRnfRWt5dUo_fyKTDa2WRr7PMnNzdNo_9J6PNngnMQsa3xexg', 5, 6, NULL, NULL, false);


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
-- Name: apology apology_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.apology
    ADD CONSTRAINT apology_pkey PRIMARY KEY (meeting_id, member_id);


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
-- Name: import_column import_column_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.import_column
    ADD CONSTRAINT import_column_pkey PRIMARY KEY (heading);


--
-- Name: import_notice import_notice_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.import_notice
    ADD CONSTRAINT import_notice_pkey PRIMARY KEY (kind);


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
-- Name: published_result published_result_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.published_result
    ADD CONSTRAINT published_result_pkey PRIMARY KEY (meeting_id);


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
-- Name: told_loss told_loss_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.told_loss
    ADD CONSTRAINT told_loss_pkey PRIMARY KEY (meeting_id, member_id);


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
-- Name: item_approves; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX item_approves ON plenum.item USING btree (approves) WHERE (approves IS NOT NULL);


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


