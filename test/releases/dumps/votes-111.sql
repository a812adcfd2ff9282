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
-- Name: api_request; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.api_request (
    key text NOT NULL,
    body_hash text NOT NULL,
    meeting integer NOT NULL,
    mailed integer NOT NULL
);


--
-- Name: api_token; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.api_token (
    id integer NOT NULL,
    name text NOT NULL,
    hash text NOT NULL,
    may_write boolean NOT NULL,
    organiser_id integer,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    used_at timestamp with time zone
);


--
-- Name: api_token_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.api_token ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.api_token_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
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
    privacy text DEFAULT ''::text NOT NULL,
    imprint text DEFAULT ''::text NOT NULL,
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
-- Name: home_pass; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.home_pass (
    hash text NOT NULL,
    identity_id uuid NOT NULL,
    expires_at timestamp with time zone NOT NULL
);


--
-- Name: identity; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.identity (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    issuer text NOT NULL,
    subject text NOT NULL,
    member_id integer,
    organiser_id integer,
    way text NOT NULL,
    bound_on date DEFAULT CURRENT_DATE NOT NULL,
    CONSTRAINT identity_check CHECK ((num_nonnulls(member_id, organiser_id) = 1)),
    CONSTRAINT identity_way_check CHECK ((way = ANY (ARRAY['account'::text, 'address'::text, 'connected'::text])))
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
    by_sign_in boolean DEFAULT false NOT NULL,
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
    account text,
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
-- Name: operator_link; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.operator_link (
    hash text NOT NULL,
    expires_at timestamp with time zone NOT NULL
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
    account text,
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
    expires_at timestamp with time zone NOT NULL,
    by_sign_in boolean DEFAULT false NOT NULL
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
-- Name: provider; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.provider (
    one boolean DEFAULT true NOT NULL,
    issuer text NOT NULL,
    label text NOT NULL,
    claim text NOT NULL,
    is_only_way boolean NOT NULL,
    down_since timestamp with time zone,
    CONSTRAINT provider_one_check CHECK (one)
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
-- Name: sign_in; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.sign_in (
    member_id integer NOT NULL,
    day date NOT NULL,
    account text NOT NULL,
    times integer DEFAULT 1 NOT NULL
);


--
-- Name: site_member; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.site_member (
    member_id integer NOT NULL,
    number text NOT NULL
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
-- Name: webhook; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.webhook (
    one boolean DEFAULT true NOT NULL,
    since timestamp with time zone DEFAULT now() NOT NULL,
    groups_since timestamp with time zone,
    failing_since timestamp with time zone,
    failed_at timestamp with time zone,
    failure text,
    CONSTRAINT webhook_one_check CHECK (one)
);


--
-- Name: webhook_event; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.webhook_event (
    meeting_id bigint NOT NULL,
    type text NOT NULL,
    happened_at timestamp with time zone NOT NULL,
    due_at timestamp with time zone DEFAULT now(),
    tries integer DEFAULT 0 NOT NULL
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
	(1, '2026-12-29 21:52:22.05898+00', 'organiser', 'Organiser', 'meetingAdded', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 5, 0, 0),
	(2, '2026-12-29 21:52:22.137591+00', 'organiser', 'Organiser', 'planChanged', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 3, 0, 0),
	(3, '2026-12-29 21:52:22.223625+00', 'organiser', 'Organiser', 'papersChanged', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 1, 0, 0),
	(4, '2026-12-29 21:52:22.245884+00', 'organiser', 'Organiser', 'papersChanged', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 1, 0, 0),
	(5, '2026-12-29 21:52:22.277237+00', 'organiser', 'Organiser', 'released', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 1, 0, 0),
	(6, '2026-12-29 21:52:22.432829+00', 'organiser', 'Organiser', 'paperEntered', 1, 'Circular resolution', NULL, 4, NULL, NULL, 0, 0, 0),
	(7, '2026-12-29 21:52:22.469631+00', 'organiser', 'Organiser', 'meetingAdded', 2, 'Circular resolution', NULL, NULL, NULL, NULL, 5, 0, 0),
	(8, '2026-12-29 21:52:22.537468+00', 'organiser', 'Organiser', 'planChanged', 2, 'Circular resolution', NULL, NULL, NULL, NULL, 3, 0, 0),
	(9, '2026-12-29 21:52:22.586708+00', 'organiser', 'Organiser', 'released', 2, 'Circular resolution', NULL, NULL, NULL, NULL, 0, 0, 0),
	(10, '2026-12-29 21:52:26.01378+00', 'organiser', 'Organiser', 'meetingAdded', 3, 'Circular resolution', NULL, NULL, NULL, NULL, 5, 0, 0),
	(11, '2026-12-29 21:52:26.070274+00', 'organiser', 'Organiser', 'planChanged', 3, 'Circular resolution', NULL, NULL, NULL, NULL, 2, 0, 0),
	(12, '2026-12-29 21:52:26.120976+00', 'organiser', 'Organiser', 'released', 3, 'Circular resolution', NULL, NULL, NULL, NULL, 0, 0, 0),
	(13, '2026-12-29 21:52:26.314635+00', 'organiser', 'Organiser', 'meetingAdded', 4, 'Annual meeting', NULL, NULL, NULL, NULL, 4, 0, 0),
	(14, '2026-12-29 21:52:26.508649+00', 'organiser', 'Organiser', 'papersChanged', 4, 'Annual meeting', NULL, NULL, NULL, NULL, 1, 0, 0),
	(15, '2026-12-29 21:52:26.519067+00', 'organiser', 'Organiser', 'papersChanged', 4, 'Annual meeting', NULL, NULL, NULL, NULL, 1, 0, 0),
	(16, '2026-12-29 21:52:26.593261+00', 'organiser', 'Organiser', 'paperEntered', 4, 'Annual meeting', NULL, 4, NULL, NULL, 0, 0, 0),
	(17, '2026-12-29 21:52:26.63501+00', 'organiser', 'Organiser', 'meetingAdded', 5, 'Circular resolution', NULL, NULL, NULL, NULL, 5, 0, 0),
	(18, '2026-12-29 21:52:26.682321+00', 'organiser', 'Organiser', 'planChanged', 5, 'Circular resolution', NULL, NULL, NULL, NULL, 2, 0, 0),
	(19, '2026-12-29 21:52:26.709215+00', 'organiser', 'Organiser', 'released', 5, 'Circular resolution', NULL, NULL, NULL, NULL, 1, 0, 0);


--
-- Data for Name: activity_change; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.activity_change VALUES
	(1, 'assembly', '1', NULL, 1, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(7, 'assembly', '2', NULL, 2, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(1, 'membership_meeting', '1', 'Circular resolution', 1, NULL, NULL, '{"name": "Circular resolution", "allmembers": true, "dateandtime": "2026-12-29T22:52:00+01:00"}'),
	(1, 'long_vote', '1', NULL, 1, NULL, NULL, '{"text": "", "until": "2027-01-05T22:52:00+01:00"}'),
	(15, 'attachment', '4', 'Kostenübersicht.pdf', 4, NULL, NULL, '{"name": "Kostenübersicht.pdf", "bytes": 296, "sha256": "fda54751ad8e8f1044c440f983d513394332ad6996088b4d6b9175b569df3610", "is_late": false, "item_id": 1, "added_at": "2026-12-29T22:52:26.522261+01:00", "meeting_id": 4, "is_filed_later": false}'),
	(11, 'long_vote', '3', NULL, 3, NULL, '{}', '{"terms": {"names": "secret", "isFinal": false, "showsTotals": false, "endsWhenDecided": false}}'),
	(1, 'details', '1', NULL, 1, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": ""}'),
	(1, 'membership_meeting_meetingadmins', '1 1', NULL, 1, 1, NULL, '{}'),
	(2, 'item', '1 1', 'Buy a boat?', 1, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}, "mover": "", "notes": "", "state": "planned", "title": "Buy a boat?", "position": 1, "proposed": false, "candidates": []}'),
	(2, 'item', '1 2', 'Board', 1, NULL, NULL, '{"kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "election": {"seats": 2, "method": "limited"}, "question": "Board"}, "mover": "", "notes": "", "state": "planned", "title": "Board", "position": 2, "proposed": false, "candidates": []}'),
	(7, 'membership_meeting', '2', 'Circular resolution', 2, NULL, NULL, '{"name": "Circular resolution", "allmembers": true, "dateandtime": "2026-12-30T22:52:00+01:00"}'),
	(2, 'long_vote', '1', NULL, 1, NULL, '{}', '{"terms": {"names": "shown", "isFinal": false, "showsTotals": false, "endsWhenDecided": false}}'),
	(3, 'attachment', '1', 'Statutes.pdf', 1, NULL, NULL, '{"name": "Statutes.pdf", "bytes": 288, "sha256": "e58cb46fde2ff3c6cd357c84c7c536fb6da591dbab19c48aac0af9e123773c70", "is_late": false, "added_at": "2026-12-29T22:52:22.229881+01:00", "meeting_id": 1, "is_filed_later": false}'),
	(4, 'attachment', '2', 'Kostenübersicht.pdf', 1, NULL, NULL, '{"name": "Kostenübersicht.pdf", "bytes": 296, "sha256": "faedc9202fe2f2121132eac699b0d4750e14d6c0c35aefe89a77dd53b2ff9d80", "is_late": false, "item_id": 1, "added_at": "2026-12-29T22:52:22.252882+01:00", "meeting_id": 1, "is_filed_later": false}'),
	(10, 'membership_meeting', '3', 'Circular resolution', 3, NULL, NULL, '{"name": "Circular resolution", "allmembers": true, "dateandtime": "2026-12-30T22:52:00+01:00"}'),
	(7, 'long_vote', '2', NULL, 2, NULL, NULL, '{"text": "", "until": "2027-01-05T22:52:00+01:00"}'),
	(17, 'assembly', '5', NULL, 5, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(7, 'details', '2', NULL, 2, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": ""}'),
	(7, 'membership_meeting_meetingadmins', '2 1', NULL, 2, 1, NULL, '{}'),
	(8, 'item', '2 1', 'Discharge the board?', 2, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Discharge the board?"}, "mover": "", "notes": "", "state": "planned", "title": "Discharge the board?", "position": 1, "proposed": false, "candidates": []}'),
	(8, 'item', '2 2', 'Treasurer', 2, NULL, NULL, '{"kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "election": {"seats": 1, "method": "scottish"}, "question": "Treasurer"}, "mover": "", "notes": "", "state": "planned", "title": "Treasurer", "position": 2, "proposed": false, "candidates": []}'),
	(10, 'details', '3', NULL, 3, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": ""}'),
	(8, 'long_vote', '2', NULL, 2, NULL, '{}', '{"terms": {"names": "secret", "isFinal": false, "showsTotals": false, "endsWhenDecided": false}}'),
	(11, 'item', '3 1', 'Buy a boat?', 3, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}, "mover": "", "notes": "", "state": "planned", "title": "Buy a boat?", "position": 1, "proposed": false, "candidates": []}'),
	(10, 'assembly', '3', NULL, 3, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(5, 'item', '1 1', 'Buy a boat?', 1, NULL, '{"draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}}', '{"draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}}'),
	(10, 'long_vote', '3', NULL, 3, NULL, NULL, '{"text": "", "until": "2027-01-05T22:52:00+01:00"}'),
	(10, 'membership_meeting_meetingadmins', '3 1', NULL, 3, 1, NULL, '{}'),
	(13, 'assembly', '4', NULL, 4, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(13, 'membership_meeting', '4', 'Annual meeting', 4, NULL, NULL, '{"name": "Annual meeting", "allmembers": true, "dateandtime": "2027-01-19T22:52:00+01:00"}'),
	(13, 'details', '4', NULL, 4, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": ""}'),
	(13, 'membership_meeting_meetingadmins', '4 1', NULL, 4, 1, NULL, '{}'),
	(14, 'attachment', '3', 'Statutes.pdf', 4, NULL, NULL, '{"name": "Statutes.pdf", "bytes": 288, "sha256": "872e4c3c8d81ecd689770d2830a148d7e7bc5fa1cd9aa340a0eb679ddf1d2771", "is_late": false, "added_at": "2026-12-29T22:52:26.510712+01:00", "meeting_id": 4, "is_filed_later": false}'),
	(18, 'item', '5 1', 'Buy a boat?', 5, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}, "mover": "", "notes": "", "state": "planned", "title": "Buy a boat?", "position": 1, "proposed": false, "candidates": []}'),
	(18, 'long_vote', '5', NULL, 5, NULL, '{}', '{"terms": {"names": "shown", "isFinal": false, "showsTotals": false, "endsWhenDecided": false}}'),
	(17, 'membership_meeting', '5', 'Circular resolution', 5, NULL, NULL, '{"name": "Circular resolution", "allmembers": true, "dateandtime": "2026-12-29T22:52:00+01:00"}'),
	(17, 'long_vote', '5', NULL, 5, NULL, NULL, '{"text": "", "until": "2027-01-05T22:52:00+01:00"}'),
	(17, 'details', '5', NULL, 5, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": ""}'),
	(17, 'membership_meeting_meetingadmins', '5 1', NULL, 5, 1, NULL, '{}'),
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
-- Data for Name: api_request; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: api_token; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: apology; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: assembly; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.assembly VALUES
	(1, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2026-12-29 21:52:22.05898+00', '2026-12-29 21:52:22.277237+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0),
	(2, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2026-12-29 21:52:22.469631+00', '2026-12-29 21:52:25.674709+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0),
	(3, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2026-12-29 21:52:26.01378+00', NULL, NULL, NULL, NULL, 0),
	(5, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true, "castingVoteOnly": true}', 0, '2026-12-29 21:52:26.63501+00', '2026-12-29 21:52:26.709215+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', '{"format":"plenum-minutes-4","version":1,"previous":null,"key":null,"meeting":{"id":5,"name":"Circular resolution","scheduled":"2026-12-29T22:52:00+01:00","timezone":"Europe/Paris"},"details":{"association":"","kind":"","place":"","timezone":"UTC"},"long":{"text":"","terms":{"names":"shown","preset":null,"isFinal":false,"turnout":null,"majority":null,"showsTotals":false,"endsWhenDecided":false},"until":"2026-12-29T22:52:26+01:00","voted":{"members":5,"onPaper":0},"closed":"2026-12-29T22:52:26+01:00","ending":"time","incidents":[],"isChairLeftOut":true},"opened":"2026-12-29T22:52:26+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":{"at":"vote","need":[1,2],"atLeast":true,"represented":true},"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"latecomersVote":true,"castingVoteOnly":true},"opening":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":6,"represented":0},"roll":{"size":6,"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724"},"entitled":6,"chairs":["Ada Müller"],"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"","label":"1","moved":null,"mover":"","notes":"","state":"done","title":"Buy a boat?","parent":null,"isProposal":false}],"rollChanges":[],"attendance":[],"mandates":[],"polls":[{"id":1,"question":"Buy a boat?","answers":["Yes","No","Abstain"],"ending":"time","opened":"2026-12-29T22:52:26+01:00","closes":"2026-12-29T22:52:26+01:00","ended":"2026-12-29T22:52:26+01:00","voters":5,"present":5,"by":{"id":1,"name":"Ada Müller"},"tally":[3,2,0],"item":1,"votes":[{"id":2,"name":"Ben Ström","answer":0,"by":null},{"id":3,"name":"Cem Yılmaz","answer":0,"by":null},{"id":4,"name":"Dora Núñez","answer":0,"by":null},{"id":5,"name":"Eva Lefèvre","answer":1,"by":null},{"id":6,"name":"Finn O’Neill","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":6,"presiding":{"name":"Ada Müller","member":1},"represented":0},"outcome":{"no":2,"of":5,"yes":3,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[3,2,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":5,"notVoted":0,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":2,"name":"Ben Ström","holder":null},{"id":3,"name":"Cem Yılmaz","holder":null},{"id":4,"name":"Dora Núñez","holder":null},{"id":5,"name":"Eva Lefèvre","holder":null},{"id":6,"name":"Finn O’Neill","holder":null}],"standing":{"roll":{"size":6,"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724"},"proxies":[],"text":""},"superseded":[],"ballots":null}],"seals":[{"line":8,"hash":"876ff6a952177993b8cc323cf2d1c411723f5a97e8502e0c1e42f12531d1768d","isChanged":false},{"line":10,"hash":"b8e0a5eeae5881ada2527077cabc29156735f03ec95ddde9af291681e6158aab","isChanged":false}]}', 0),
	(4, '{"call": 1, "preset": "fr-copro", "quorum": null, "source": "France, loi du 10 juillet 1965: article 17-1 A (postal votes; a yes to an amended motion counts as absent), 22 (votes are shares; three proxies), 24 (majority of the votes cast), 25 (majority of all shares), 26 (most owners and two thirds of all shares); décret du 17 mars 1967: article 9 bis (forms are due three clear days before), 14-1 (a form gives way to the owner or their proxy). Left out: the second votes of articles 25-1 and 26-1, which the chair puts; cutting an owner of more than half down to the others’ sum; more than three proxies within 10 % of the votes; charges of a part of the building; moving the last day for forms off a weekend or holiday; the owners’ addresses and lots in the attendance sheet.", "advance": {"days": 3, "form": "fr-copro", "quorum": true, "amended": "yesLapses", "byHolder": true, "otherNames": "stand", "replacedBy": "attending"}, "version": 1, "mandates": {"until": "end", "guests": true, "allowed": true, "presence": "suspends", "perHolder": 3}, "elections": {"order": "name", "method": "each"}, "firstCall": null, "majorities": {"ordinary": {"by": "shares", "tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "article25": {"by": "shares", "tie": "fails", "base": "entitled", "need": [1, 2], "atLeast": false}, "article26": {"and": {"by": "shares", "base": "entitled", "need": [2, 3], "atLeast": true}, "tie": "fails", "base": "entitled", "need": [1, 2], "atLeast": false}, "toBeElected": {"by": "shares", "tie": "fails", "base": "entitled", "need": [1, 2], "atLeast": false}}, "noticeDays": 21, "secondCall": null, "signatures": ["chair", "secretary", "teller", "teller"], "latecomersVote": true}', 1, '2026-12-29 21:52:26.4018+00', NULL, NULL, NULL, NULL, 0);


--
-- Data for Name: association; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.association VALUES
	(true, '', 'en', NULL, 'http://127.0.0.1:23531', '2026-12-29 21:52:21.337819+00', false, '', '');


--
-- Data for Name: attachment; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.attachment OVERRIDING SYSTEM VALUE VALUES
	(1, 1, NULL, 'Statutes.pdf', 'e58cb46fde2ff3c6cd357c84c7c536fb6da591dbab19c48aac0af9e123773c70', '2026-12-29 21:52:22.229881+00', 288, false, false),
	(2, 1, 1, 'Kostenübersicht.pdf', 'faedc9202fe2f2121132eac699b0d4750e14d6c0c35aefe89a77dd53b2ff9d80', '2026-12-29 21:52:22.252882+00', 296, false, false),
	(3, 4, NULL, 'Statutes.pdf', '872e4c3c8d81ecd689770d2830a148d7e7bc5fa1cd9aa340a0eb679ddf1d2771', '2026-12-29 21:52:26.510712+00', 288, false, false),
	(4, 4, 1, 'Kostenübersicht.pdf', 'fda54751ad8e8f1044c440f983d513394332ad6996088b4d6b9175b569df3610', '2026-12-29 21:52:26.522261+00', 296, false, false);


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
	(4, 1, '2026-12-29 21:52:26.378387+00', NULL, NULL);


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
	('f3bbe804-6456-470a-9b94-567f29220320', '\xb1d4c58592474d34bdf7bb10168abe4c6f499b017cef4edbb2792cd0ebf0f80b');


--
-- Data for Name: code_tries; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(4, 1, 'ask-45', '2026-12-29 21:52:26.4018+00'),
	(4, 1, 'ask-46', '2026-12-29 21:52:26.424547+00'),
	(4, 1, 'ask-47', '2026-12-29 21:52:26.439849+00'),
	(4, 1, 'ask-48', '2026-12-29 21:52:26.480561+00');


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
	(2, 'voting', 'Ed25519', 3, 2, 2, '{"version":1,"description":"","name":"Circular resolution","group":"Ed25519","public_key":"05ad387ff53ef26002f61992c0bb2acdde45bd4f024a39de5d80c3009adaa04b","questions":[{"answers":["Yes","No","Abstain"],"blank":true,"min":1,"max":1,"question":"Discharge the board?"},{"type":"NonHomomorphic","value":{"answers":["Ann","Bo","Cy"],"question":"Treasurer"}}],"uuid":"qt1nUZfiDCmxq6"}', '4UwuZybOxmwsiv4okebCQM/jIucGT5ztHzmzATJucp8', 1798581145, '1345962881140030517447389950057856333024433877760669242453221572140938620798', true, NULL, NULL, NULL, '4c69a8d1-1489-4f21-9e15-8560de4eff8f', 'qt1nUZfiDCmxq6', '{"pok":{"challenge":"5097084338858597442281591559357179090839341915937200425930369195199192043732","response":"5645711431962421476899765057282289022951177857104948472633849901380035559446"},"public_key":"e9b65ebd2e91fcb7e78bbf7edcc2ac746fcba58cad180369fefdfeb3553e643b"}', NULL, NULL, NULL, '[["Single",{"pok":{"challenge":"5097084338858597442281591559357179090839341915937200425930369195199192043732","response":"5645711431962421476899765057282289022951177857104948472633849901380035559446"},"public_key":"e9b65ebd2e91fcb7e78bbf7edcc2ac746fcba58cad180369fefdfeb3553e643b"}],["Pedersen",{"threshold":2,"certs":[{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":1},\"verification\":\"08be234e23fd5126773761f56bd2c9ff5cd5f8cb0a97d4e949686f6f8ffbb341\",\"encryption\":\"4e955ebe4265de75246de69c9e96b3cb0d7dabb90e07fa0ee098277dbe42d86b\"}","signature":{"challenge":"6293585872817838848339637897191302418703328889744127371497516783933524846659","response":"5551836077714815916577825673948714445517761818084331351698791040758360057728"}},{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":2},\"verification\":\"f3650f87e890b42442c2c3f3b47a2cfc89e7e78d0aa384b0da5b0e861933854d\",\"encryption\":\"73e28471df8556406aaace4f8589f6f47f8bfc8b721c3bf418d3e580c496da3a\"}","signature":{"challenge":"4075755583970779215967605347234496177248759704443088735719422575191513442714","response":"3181053491244986133391773736834919391890021696602227173694377302330212117644"}},{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":3},\"verification\":\"fe4c952815168619add7102d53a4486827df3f888469b426c59d3a7cda9632ba\",\"encryption\":\"f66e2aeade1d88ec799d6b331abe7b010fd0c43e4d5f0c7740ebbec92f00b068\"}","signature":{"challenge":"4388049522835546100283314859911940319460137368262494293312749993126370936407","response":"6491725996614441258104644511056935912563001165631173196415393518984101883264"}}],"coefexps":[{"message":"{\"coefexps\":[\"4e615bcffa10d3c1d895f57158fc30a9ec58417e05a2305720e829be64c486cd\",\"c7e00ddf771d6b7320789241395650b9f50a38acdc9a2b99f8dbdaee30de528c\"]}","signature":{"challenge":"3775809589524689777582999498204653133014770049801876103973240124356373988404","response":"2957999724416355377758171110708052460526758450564627085858732164780880460243"}},{"message":"{\"coefexps\":[\"9c08ccec195b7b7b811508e5c3c633b29914c77b8f1b71a1342d999832d01ae7\",\"94bc74a11b30bc0513d0221c24c7ad884e511cebd85176f128807702657efee9\"]}","signature":{"challenge":"2019253433988810969327079724257844858452096597260620834877971327551948625177","response":"1819586275655192600477784426105978088397633145375489311240681363045000328483"}},{"message":"{\"coefexps\":[\"cc7e707bf381600ac787dce6ca20cbcbc1dc151c3826de970608cb0ee6d712f8\",\"a82c330dadd0ec648f815fd702eecf1b706fcb5406401874bb45f7b6a5125760\"]}","signature":{"challenge":"2018218672439807795506710003305898131410555918222536628405943167432583536006","response":"4857671949542661894645098308143483686620969206078096629348013018097359382473"}}],"signatures":[{"challenge":"4367249767646094932306089282904940216569759870500937483459985609536994100727","response":"3530817772126462137626928095323112697048400498484793695868173003788264915471"},{"challenge":"4465145256847092686665980136472419655091842421640949837226511118264066174966","response":"4888055503449660950319637136091769298596370947991472614794910629385983011102"},{"challenge":"2860248962062808697873303753821224525754763216433346735714144411134060996699","response":"5212974091804121189294524739203469248297411496792355191804521806562929778147"}],"verification_keys":[{"pok":{"challenge":"6448534825787023089182819287299722288688281123611542567440039744407653451342","response":"5476185212635064424647740798734831090233853304697628365789445965475077207693"},"public_key":"d9cb97822457d6324c475e108b259a3e7f69bce01fc54c9dd21b27462f6bd699","signature":{"challenge":"2825509086211660788377628983678309042918232269327341806915304974255494038881","response":"7163574302525655879036185276549602392815876440876747863461703213840348807755"}},{"pok":{"challenge":"5285338873188754979068438015402984832244842008182157673890864654094930372045","response":"2687529086229153963502596044370036038980756774759752564657981277658796819186"},"public_key":"cdc29bc59413925e4d12ab314b3283324afd81bbbf1591cb9f78a89899a70d7f","signature":{"challenge":"2125496197825128609829056305647259910306977169937759324164543445572541211213","response":"6184689575451456967301940441395394565970222823210888303686244662912068394453"}},{"pok":{"challenge":"3582854496861885558518429916290710861234884311034620443880269093123836354454","response":"2883709713647189484514167290763712265806774617305794322899673815093442399289"},"public_key":"00a948c91907c7727e0ab74c68f499fe6b887094fb46b5d53ff569fee24d52f7","signature":{"challenge":"4606273290568130593751942703914624158398856939100061083897063792730545247621","response":"1924690089943011876123395106573986028215829188431810285461605152210865539402"}}]}]]', false, NULL, NULL, NULL, NULL, NULL, 0, '2026-12-29 21:52:23.200391+00'),
	(3, 'keys', 'Ed25519', 3, 2, 2, NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, '18bd9aa9-77de-4b07-b85d-7e3a0fe93de2', NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, 'polynomial 2  2026-12-29T21:52:26.117Z', '2026-12-29 21:52:26.225918+00', '2026-12-29 22:22:26.225918+00', 0, '2026-12-29 21:52:26.3011+00');


--
-- Data for Name: election_credential; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.election_credential VALUES
	(2, '573f0838430fd9c7878b033c39ddac6a0b46c973b9c0706b6d86a96390969588', 'MYDBa-6XpxDa-dRkYi-DwgrXv', NULL, NULL, NULL, NULL, 0),
	(2, 'e0a0d8ba15a6d9186baacd728f70a2830628d288c066ddb553a528bdf55ff1a8', 'A36yq-15jcVZ-xJUTv-SNfipp', NULL, NULL, NULL, NULL, 0),
	(2, '1b104cd0b41b4466ad809f360d0a080b920f5afcea8c551715101007e1bc3cf5', '3scMk-CtuTiZ-zLoKD-btQDXQ', NULL, NULL, NULL, NULL, 0),
	(2, '5f5a091ce7d79b3ba8ba5b9ac40568d8a78bedf23b59f8452d49439ea0ba1b2d', '6yxKc-ZQd2E3-qPS3A-DPWrQe', NULL, NULL, NULL, NULL, 0),
	(2, '24d294775c244b7afd554ddcf276acf5ed1caa0852400a297e057a424d289cfc', 'SVr9d-GSvifr-Fkzf3-Sq9CTA', NULL, NULL, NULL, NULL, 0),
	(2, '2d69bc963607a09620195cd47f7b7b30a8184fa2bf96a75b39ce7e69b04c6a32', 'uYMDG-dWd6yA-N2ek8-4sa5Bb', NULL, 4, NULL, NULL, 0),
	(2, 'ed72d64d5e8963f873dc149befa2904ad1bda4a44012573896ae0741e317201d', 'ccePD-6Bur8H-8Nu61-PKKnom', NULL, 5, NULL, NULL, 0),
	(2, '119eea95a03edb5a70e846f9c322b812215557f49a465fe1ec89161a33f76785', 'SaHBM-GSxFJJ-kBQLT-u4FjpF', NULL, 6, NULL, NULL, 0),
	(2, 'f7247da3f863a0ec7b3440e4abf5fd252f129bb06f355bc764e347eb00ed4c17', 'YjJdN-jTmUp7-yS6gL-A1Z4Nb', NULL, 1, 'Z4HAvcrDqR8tR8SNDvIAc/DJePH84z067JcS3hD7DEo', '2026-12-29 21:52:25.89+00', 1),
	(2, '6b5f72001846a8eb6ef01b597e06bc2af9ffdbab65012f5cb81a9ea14f0c596f', 'WrXpu-57khX6-9H1uP-7XQAWS', NULL, 2, 'UujmZKu3n+h303NEnuM0jsTkxEqs+h1ivZprfsiJ/w4', '2026-12-29 21:52:25.939+00', 1),
	(2, '79fb641ceb24355dcc1933c7a8f1fc6cd9ad51e07962999524d4bb2881115d73', 'wXyf7-7vGk5Q-ZWw9G-rg7Kxh', NULL, 3, 'rTxo4miVNAKJkm0ah6o8cmW4Uardx9bcSavnNeq+yX4', '2026-12-29 21:52:25.984+00', 1);


--
-- Data for Name: election_event; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.election_event VALUES
	(2, 0, '90c174fddfb66c21d89b03d032b0a9f14529cacd45b15542b75047fd49069b47', NULL, '\x42454c454e494f530000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303030343600313533313530323536333100303035373131002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b2276657273696f6e223a312c2274696d657374616d70223a2231373938353831313435227d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000653134633265363732366365633636633263386166653238393165366332343063666533323265373036346639636564316633396233303133323665373239662e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303035373400313533313530323536333100303137333531002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b2276657273696f6e223a312c226465736372697074696f6e223a22222c226e616d65223a2243697263756c6172207265736f6c7574696f6e222c2267726f7570223a2245643235353139222c227075626c69635f6b6579223a2230356164333837666635336566323630303266363139393263306262326163646465343562643466303234613339646535643830633330303961646161303462222c227175657374696f6e73223a5b7b22616e7377657273223a5b22596573222c224e6f222c224162737461696e225d2c22626c616e6b223a747275652c226d696e223a312c226d6178223a312c227175657374696f6e223a224469736368617267652074686520626f6172643f227d2c7b2274797065223a224e6f6e486f6d6f6d6f7270686963222c2276616c7565223a7b22616e7377657273223a5b22416e6e222c22426f222c224379225d2c227175657374696f6e223a22547265617375726572227d7d5d2c2275756964223a227174316e555a666944436d787136227d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000633465366434373139663963326630313433383038656335336465396235353732333765633163353263616337336165373562393664366139666531393937382e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030313132353300313533313530323536333100303137333230002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000005b5b2253696e676c65222c7b22706f6b223a7b226368616c6c656e6765223a2235303937303834333338383538353937343432323831353931353539333537313739303930383339333431393135393337323030343235393330333639313935313939313932303433373332222c22726573706f6e7365223a2235363435373131343331393632343231343736383939373635303537323832323839303232393531313737383537313034393438343732363333383439393031333830303335353539343436227d2c227075626c69635f6b6579223a2265396236356562643265393166636237653738626266376564636332616337343666636261353863616431383033363966656664666562333535336536343362227d5d2c5b22506564657273656e222c7b227468726573686f6c64223a322c226365727473223a5b7b226d657373616765223a227b5c22636f6e746578745c223a7b5c2267726f75705c223a5c22456432353531395c222c5c2273697a655c223a332c5c227468726573686f6c645c223a322c5c22696e6465785c223a317d2c5c22766572696669636174696f6e5c223a5c22303862653233346532336664353132363737333736316635366264326339666635636435663863623061393764346539343936383666366638666662623334315c222c5c22656e6372797074696f6e5c223a5c22346539353565626534323635646537353234366465363963396539366233636230643764616262393065303766613065653039383237376462653432643836625c227d222c227369676e6174757265223a7b226368616c6c656e6765223a2236323933353835383732383137383338383438333339363337383937313931333032343138373033333238383839373434313237333731343937353136373833393333353234383436363539222c22726573706f6e7365223a2235353531383336303737373134383135393136353737383235363733393438373134343435353137373631383138303834333331333531363938373931303430373538333630303537373238227d7d2c7b226d657373616765223a227b5c22636f6e746578745c223a7b5c2267726f75705c223a5c22456432353531395c222c5c2273697a655c223a332c5c227468726573686f6c645c223a322c5c22696e6465785c223a327d2c5c22766572696669636174696f6e5c223a5c22663336353066383765383930623432343432633263336633623437613263666338396537653738643061613338346230646135623065383631393333383534645c222c5c22656e6372797074696f6e5c223a5c22373365323834373164663835353634303661616163653466383538396636663437663862666338623732316333626634313864336535383063343936646133615c227d222c227369676e6174757265223a7b226368616c6c656e6765223a2234303735373535353833393730373739323135393637363035333437323334343936313737323438373539373034343433303838373335373139343232353735313931353133343432373134222c22726573706f6e7365223a2233313831303533343931323434393836313333333931373733373336383334393139333931383930303231363936363032323237313733363934333737333032333330323132313137363434227d7d2c7b226d657373616765223a227b5c22636f6e746578745c223a7b5c2267726f75705c223a5c22456432353531395c222c5c2273697a655c223a332c5c227468726573686f6c645c223a322c5c22696e6465785c223a337d2c5c22766572696669636174696f6e5c223a5c22666534633935323831353136383631396164643731303264353361343438363832376466336638383834363962343236633539643361376364613936333262615c222c5c22656e6372797074696f6e5c223a5c22663636653261656164653164383865633739396436623333316162653762303130666430633433653464356630633737343065626265633932663030623036385c227d222c227369676e6174757265223a7b226368616c6c656e6765223a2234333838303439353232383335353436313030323833333134383539393131393430333139343630313337333638323632343934323933333132373439393933313236333730393336343037222c22726573706f6e7365223a2236343931373235393936363134343431323538313034363434353131303536393335393132353633303031313635363331313733313936343135333933353138393834313031383833323634227d7d5d2c22636f656665787073223a5b7b226d657373616765223a227b5c22636f6566657870735c223a5b5c22346536313562636666613130643363316438393566353731353866633330613965633538343137653035613233303537323065383239626536346334383663645c222c5c22633765303064646637373164366237333230373839323431333935363530623966353061333861636463396132623939663864626461656533306465353238635c225d7d222c227369676e6174757265223a7b226368616c6c656e6765223a2233373735383039353839353234363839373737353832393939343938323034363533313333303134373730303439383031383736313033393733323430313234333536333733393838343034222c22726573706f6e7365223a2232393537393939373234343136333535333737373538313731313130373038303532343630353236373538343530353634363237303835383538373332313634373830383830343630323433227d7d2c7b226d657373616765223a227b5c22636f6566657870735c223a5b5c22396330386363656331393562376237623831313530386535633363363333623239393134633737623866316237316131333432643939393833326430316165375c222c5c22393462633734613131623330626330353133643032323163323463376164383834653531316365626438353137366631323838303737303236353765666565395c225d7d222c227369676e6174757265223a7b226368616c6c656e6765223a2232303139323533343333393838383130393639333237303739373234323537383434383538343532303936353937323630363230383334383737393731333237353531393438363235313737222c22726573706f6e7365223a2231383139353836323735363535313932363030343737373834343236313035393738303838333937363333313435333735343839333131323430363831333633303435303030333238343833227d7d2c7b226d657373616765223a227b5c22636f6566657870735c223a5b5c22636337653730376266333831363030616337383764636536636132306362636263316463313531633338323664653937303630386362306565366437313266385c222c5c22613832633333306461646430656336343866383135666437303265656366316237303666636235343036343031383734626234356637623661353132353736305c225d7d222c227369676e6174757265223a7b226368616c6c656e6765223a2232303138323138363732343339383037373935353036373130303033333035383938313331343130353535393138323232353336363238343035393433313637343332353833353336303036222c22726573706f6e7365223a2234383537363731393439353432363631383934363435303938333038313433343833363836363230393639323036303738303936363239333438303133303138303937333539333832343733227d7d5d2c227369676e617475726573223a5b7b226368616c6c656e6765223a2234333637323439373637363436303934393332333036303839323832393034393430323136353639373539383730353030393337343833343539393835363039353336393934313030373237222c22726573706f6e7365223a2233353330383137373732313236343632313337363236393238303935333233313132363937303438343030343938343834373933363935383638313733303033373838323634393135343731227d2c7b226368616c6c656e6765223a2234343635313435323536383437303932363836363635393830313336343732343139363535303931383432343231363430393439383337323236353131313138323634303636313734393636222c22726573706f6e7365223a2234383838303535353033343439363630393530333139363337313336303931373639323938353936333730393437393931343732363134373934393130363239333835393833303131313032227d2c7b226368616c6c656e6765223a2232383630323438393632303632383038363937383733333033373533383231323234353235373534373633323136343333333436373335373134313434343131313334303630393936363939222c22726573706f6e7365223a2235323132393734303931383034313231313839323934353234373339323033343639323438323937343131343936373932333535313931383034353231383036353632393239373738313437227d5d2c22766572696669636174696f6e5f6b657973223a5b7b22706f6b223a7b226368616c6c656e6765223a2236343438353334383235373837303233303839313832383139323837323939373232323838363838323831313233363131353432353637343430303339373434343037363533343531333432222c22726573706f6e7365223a2235343736313835323132363335303634343234363437373430373938373334383331303930323333383533333034363937363238333635373839343435393635343735303737323037363933227d2c227075626c69635f6b6579223a2264396362393738323234353764363332346334373565313038623235396133653766363962636530316663353463396464323162323734363266366264363939222c227369676e6174757265223a7b226368616c6c656e6765223a2232383235353039303836323131363630373838333737363238393833363738333039303432393138323332323639333237333431383036393135333034393734323535343934303338383831222c22726573706f6e7365223a2237313633353734333032353235363535383739303336313835323736353439363032333932383135383736343430383736373437383633343631373033323133383430333438383037373535227d7d2c7b22706f6b223a7b226368616c6c656e6765223a2235323835333338383733313838373534393739303638343338303135343032393834383332323434383432303038313832313537363733383930383634363534303934393330333732303435222c22726573706f6e7365223a2232363837353239303836323239313533393633353032353936303434333730303336303338393830373536373734373539373532353634363537393831323737363538373936383139313836227d2c227075626c69635f6b6579223a2263646332396263353934313339323565346431326162333134623332383333323461666438316262626631353931636239663738613839383939613730643766222c227369676e6174757265223a7b226368616c6c656e6765223a2232313235343936313937383235313238363039383239303536333035363437323539393130333036393737313639393337373539333234313634353433343435353732353431323131323133222c22726573706f6e7365223a2236313834363839353735343531343536393637333031393430343431333935333934353635393730323232383233323130383838333033363836323434363632393132303638333934343533227d7d2c7b22706f6b223a7b226368616c6c656e6765223a2233353832383534343936383631383835353538353138343239393136323930373130383631323334383834333131303334363230343433383830323639303933313233383336333534343534222c22726573706f6e7365223a2232383833373039373133363437313839343834353134313637323930373633373132323635383036373734363137333035373934333232383939363733383135303933343432333939323839227d2c227075626c69635f6b6579223a2230306139343863393139303763373732376530616237346336386634393966653662383837303934666234366235643533666635363966656532346435326637222c227369676e6174757265223a7b226368616c6c656e6765223a2234363036323733323930353638313330353933373531393432373033393134363234313538333938383536393339313030303631303833383937303633373932373330353435323437363231222c22726573706f6e7365223a2231393234363930303839393433303131383736313233333935313036353733393836303238323135383239313838343331383130323835343631363035313532323130383635353339343032227d7d5d7d5d5d0000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000633834383737373363313233623930623763316434353461343962323866396264613537343066376562626164326433316639636437323432333335653034392e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303133343200313533313530323536333100303137323030002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000005b2231313965656139356130336564623561373065383436663963333232623831323231353535376634396134363566653165633839313631613333663736373835222c2231623130346364306234316234343636616438303966333630643061303830623932306635616663656138633535313731353130313030376531626333636635222c2232346432393437373563323434623761666435353464646366323736616366356564316361613038353234303061323937653035376134323464323839636663222c2232643639626339363336303761303936323031393563643437663762376233306138313834666132626639366137356233396365376536396230346336613332222c2235373366303833383433306664396337383738623033336333396464616336613062343663393733623963303730366236643836613936333930393639353838222c2235663561303931636537643739623362613862613562396163343035363864386137386265646632336235396638343532643439343339656130626131623264222c2236623566373230303138343661386562366566303162353937653036626332616639666664626162363530313266356362383161396561313466306335393666222c2237396662363431636562323433353564636331393333633761386631666336636439616435316530373936323939393532346434626232383831313135643733222c2265306130643862613135613664393138366261616364373238663730613238333036323864323838633036366464623535336135323862646635356666316138222c2265643732643634643565383936336638373364633134396265666132393034616431626461346134343031323537333839366165303734316533313732303164222c2266373234376461336638363361306563376233343430653461626635666432353266313239626230366633353562633736346533343765623030656434633137225d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000623035653661386561363937356531363237356236653136343531313834623064383337313937373536653632346134336334373062383336313838326637652e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303033353600313533313530323536333100303136353037002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e223a2265313463326536373236636563363663326338616665323839316536633234306366653332326537303634663963656431663339623330313332366537323966222c227472757374656573223a2263346536643437313966396332663031343338303865633533646539623535373233376563316335326361633733616537356239366436613966653139393738222c2263726564656e7469616c73223a2263383438373737336331323362393062376331643435346134396232386639626461353734306637656262616432643331663963643732343233333565303439227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000393063313734666464666236366332316438396230336430333262306139663134353239636163643435623135353432623735303437666434393036396234372e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303031353000313533313530323536333100303137333131002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22686569676874223a302c2274797065223a225365747570222c227061796c6f6164223a2262303565366138656136393735653136323735623665313634353131383462306438333731393737353665363234613433633437306238333631383832663765227d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(2, 1, 'fc3b0057dc7c058ca0273e500de1571e25b0510cada7ffd7d1f911522331ae85', 'Z4HAvcrDqR8tR8SNDvIAc/DJePH84z067JcS3hD7DEo', '\x363738316330626463616333613931663264343763343864306566323030373366306339373866316663653333643361656339373132646531306662306334612e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303731333100313533313530323536333100303137363130002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a227174316e555a666944436d787136222c22656c656374696f6e5f68617368223a22345577755a79624f786d77736976346f6b656243514d2f6a4975634754357a74487a6d7a41544a75637038222c2263726564656e7469616c223a2266373234376461336638363361306563376233343430653461626635666432353266313239626230366633353562633736346533343765623030656434633137222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2265326535366365666437343565633233323333616236306636636236313433313431623539646361373164643030373730353034393437313732333566656633222c2262657461223a2230653261373438633262326333656361313762346138306333313030366131366465633738613064653030313465663337653662356565633765326664623130227d2c7b22616c706861223a2232393238393562643636653138366639373437366365326531626464636263623862386133646230653466393733626164353961323638356131303663646661222c2262657461223a2232393733373437623836313032343763373433363832363062346261373239653833666562396139383064336530353861343339373338656634623835303533227d2c7b22616c706861223a2233323337373335656664653634333930646565616336313166663437626233386331353262643363313561363435393432343233643462363137376632303632222c2262657461223a2236363830326337333064353731613035363735363961306662626639656237383462633064326639326264626636353934333538363331666362396663323861227d2c7b22616c706861223a2263376163373462663062653334313564326432316534623137393935623630356236633166333663646334386135346238366265316432616337383331613531222c2262657461223a2239616531373536613663333533643236353732616663643839353661653231663431313232653465613930646439663232386335336235373737663834623561227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a22383532323835373036323132393133363838363531303631353038383039393138353535323230303838373131313433303730313739303630333237393330333331393833373238333934222c22726573706f6e7365223a2235363036373135363234313730343733313330303637313035373638323533373232333930373830343232303036393330373539353734323433373538393033353230313831313631303539227d2c7b226368616c6c656e6765223a2232313239313132323330383032343933343438333333333635393737373232303738393331343638303632363835313436373632333131363038353137393232313237393231363836303735222c22726573706f6e7365223a22333030313030393935353834353236363539373832313535383834393631353034383630393133313636373739373036343338343439323832393933303035323637333639323934333632227d5d2c5b7b226368616c6c656e6765223a2234353039353034393330323536323535343131393236383637313334353333333239313134363638313432373638373731393230353534303634313438393938363735343239313635363538222c22726573706f6e7365223a22393336393931353133333435303130313231393235313537343333343534373437383634383339333836323232333634353838333734333831383936313236303931303534383230343036227d2c7b226368616c6c656e6765223a2231343733373334393839313436393330373736383737383331393434353339313831303238363939313835303638353535393831363035333430333738343937323438343830373439323830222c22726573706f6e7365223a2236303530323032303134333132363733303030383236343730393831303638333135323033343336323336383236313136313235353734303330393630363430363739373437303539393331227d5d2c5b7b226368616c6c656e6765223a2231373434333332343931303131313639333532383136373736373033323837373736393830303531343339383435343530383036363036343732383231363839333639353234383838343434222c22726573706f6e7365223a22363533323634333130303136363432363833343232323132393232353430373731383534313438323539373133373437313832323935313130303137343838303531303730363135393031227d2c7b226368616c6c656e6765223a2231363639303538353730393939393632363434323239373238303230343033353239303839373633303537353838383435343432303033323538393233303237313331333637373034373333222c22726573706f6e7365223a2233323237393134303438353133303736393930373933303930353130333532393836373439333434333137313139393032333836373239383137373632333730303337303734393631383031227d5d2c5b7b226368616c6c656e6765223a2234353935353130353431373431383632353734343433333135363633343832323030343739303232383033323839353331393732353239373035393332333432383231333733313530363434222c22726573706f6e7365223a2233313530383336313530373237353835333139353538383238373634313135363933363739343235303230353033383434303931393733343939333530333537343733343737353331363332227d2c7b226368616c6c656e6765223a2235303937343530393737313531333338363438313830373233323537303636393332373531323032383937313038333539373637383239363636393331393834393737323435323930383039222c22726573706f6e7365223a2234303337343139343431363136373236343038383439373138363736333038313132323036353033303232393835393933323433333237313231383735393338303739303539393633313738227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a2236343339333935353332313830313731393239313735313434323132393130353432353039363738313839333333323734303836303238353738373838373638393930333639393239303337222c22726573706f6e7365223a2232373739383830343733373634363530343134303433363431383036363232303834323436383930353836333337313739363034363333323331313736373939383734363731333831313930227d2c7b226368616c6c656e6765223a2232353231343536393031333634343134333337363631313534343430363031303036383931333736353639383836303238303933313038303138353838313035303834393238313238363631222c22726573706f6e7365223a2233393236363639333834383731393139383438303832393034323437383936303634343832393834323637393833333738313734373930303933353935343336353735383234373030393534227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a2235353034313138353531303433373433323731383830363238333734353033363432383334353938313534373733343535323832303432333330343235313135323537393638393639323735222c22726573706f6e7365223a2234313334323538353736343433303738363231343231303532393836363933323638323230323632323534323539383432363137323132303633303230353833363838383632373233363135227d2c7b226368616c6c656e6765223a2236363538383439303433393030333437393030363433303835383337313837393531303838393435383137343333363734343133313131393138313236333637313737323337303036333935222c22726573706f6e7365223a2236313434313132303738333736333738323735313035343033373338303232393939313934383535393234393939323034393931333334393639323435333635383333393439313832343032227d5d7d2c7b2263686f69636573223a7b22616c706861223a2230303836386639346533626439323237333966663434613833376633643464633934643365373634336433326537346235653030393530393933343032333439222c2262657461223a2234373838663539363764336364396163313961343037616563326563306265643931626565376466646537653832353730623138653531356130313736343039227d2c2270726f6f66223a7b226368616c6c656e6765223a2233393131333932303636393239353839313435393130363434333733393635323638313537393430353338303930313336303835363934363438363430333538343634323130313335343238222c22726573706f6e7365223a22363235343137363237333634323535353835373233323931333037353133353739353534363233393336363133373531393433323530383830363733313236333630373433323133313332227d7d5d2c227369676e6174757265223a7b2268617368223a22436b646c6b4a6f756d6a7a6539586a524d502f4736576a36534d6e384a67504e2f545a766f35767a324777222c2270726f6f66223a7b226368616c6c656e6765223a2236383732333931343731383132393439373838363331383936323032393739303538383435363930323938353730323032313731313830303832343631323535393439323238343239333033222c22726573706f6e7365223a2231343835393736363033363737353732303631343530363137313939313033333531303236303539303034323434383334363837383336363230393430343139393637383036323236303635227d7d7d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000666333623030353764633763303538636130323733653530306465313537316532356230353130636164613766666437643166393131353232333331616538352e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313530323536333100303137343230002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2239306331373466646466623636633231643839623033643033326230613966313435323963616364343562313535343262373530343766643439303639623437222c22686569676874223a312c2274797065223a2242616c6c6f74222c227061796c6f6164223a2236373831633062646361633361393166326434376334386430656632303037336630633937386631666365333364336165633937313264653130666230633461227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(2, 2, 'bc06f0c0abd62642a0359025f358a9b15b6cbee7f55ad2abaa5031be76a698c9', 'UujmZKu3n+h303NEnuM0jsTkxEqs+h1ivZprfsiJ/w4', '\x353265386536363461626237396665383737643337333434396565333334386563346534633434616163666131643632626439613662376563383839666630652e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303731333100313533313530323536333100303137373031002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a227174316e555a666944436d787136222c22656c656374696f6e5f68617368223a22345577755a79624f786d77736976346f6b656243514d2f6a4975634754357a74487a6d7a41544a75637038222c2263726564656e7469616c223a2236623566373230303138343661386562366566303162353937653036626332616639666664626162363530313266356362383161396561313466306335393666222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2264626532353863636332663532386638663164653665306162356637326435363737343536646664383465346333336133366465326264373064636464373130222c2262657461223a2265646139626161356130666438366633316166356265363666616263616334396564333530393237663166366239326663613863633433326637626161393737227d2c7b22616c706861223a2230373136376538373433383336306536323365303736343132343037393338396638306666643339643364373165663530636433386462666134646166333732222c2262657461223a2231393365323764653333663238613363353165326338366331336233393365626439636533313964616663613037623238303164643634626134653737653563227d2c7b22616c706861223a2265316530616631643662333965376335386434393930366536656534303330343764373432633362396235336363303264643333666665323264393931333966222c2262657461223a2233643662643337666663653436303539376239336565373661386331346361316134326637666331666363626566356235646261666262376266366564323961227d2c7b22616c706861223a2237356565313039623036623031346130306362343537653435653031626238383966623430643035613833353438343033386534343937376337616563363537222c2262657461223a2234313464393438353733393334303863646131616633666634306463613637663361386562643533633333373630363338613532386634383665636136383266227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a2233393334303733353737323030343333393837333936383932393138383233353736343135303137313433353538333437333836383938363034323934373030363438313239383832323835222c22726573706f6e7365223a2235333435353433393334333930353433333830383437353034373932363032343036393335343638363433333235393839383932333434383430383337303230303333343431393835323839227d2c7b226368616c6c656e6765223a2235363439323830343232333637353735383634363630353838373735353831393031303335383336343339323230373735393731313038363436333439323331383230343131383939393230222c22726573706f6e7365223a2232313739323134363934383836383239393336333434373431323038383534363231373238303534393234383139353731303832303634383436323739303738323134313034313536363632227d5d2c5b7b226368616c6c656e6765223a2233393938383234383338393239323134303338313636383430333433373832333834383530313936303836303333383937343832343633313838383839363335373436363239353432313635222c22726573706f6e7365223a2232373432373338363836383930343230373336353437383536373039343332373230313239323337323432333131313238393632353735363039363132363430353039343235313037313437227d2c7b226368616c6c656e6765223a2235393530383532363438363639303036323637323939313832323330363034393433303233323331383932373836313739313634353734313436313937373635343439363335373135333835222c22726573706f6e7365223a2231313231353832393936323434333331353433373433343239323532303135363238303533333431343239383837373031353332353236373734333832343536343834333139383237333331227d5d2c5b7b226368616c6c656e6765223a2235333733363835333536373535363633363336353737303733323031373039343234353730353738313737343333383131303831393933363535323832353431323138363735373539313336222c22726573706f6e7365223a2232343037393233313333303134373132393831333139313537373337313331343236303436353938313339373439343030353332363131333234383936333030313134323030353433363231227d2c7b226368616c6c656e6765223a22343131343737373833363939373639353639313431333435353734393335313833303735353536373334303939393039383330353431343737353236313836363432353037373435393931222c22726573706f6e7365223a2236323539373233353639393238373136333038313539303030323834393834333238383139383432333537333137323939313430323830393632373334313733353330353038383339383938227d5d2c5b7b226368616c6c656e6765223a2235313236373436343737303937393330393830303433313338323731353738373936343639343534383230363335343233343437313030393130393533333433333938383936383932343736222c22726573706f6e7365223a2232313137333832333530303735383632383136303139363238353730343730373838353837323232373130373533313838303337303832353530323432373732363432313433303730303837227d2c7b226368616c6c656e6765223a2234303239333134313933373934333331363836393835363436343531323334303934323439373833353739353339343938383937363433373136313932353830333838353536353634333338222c22726573706f6e7365223a2235373138303332313434323538363337393036343633393132313738303834313939313934303037323435323133383733323038353739383939343531303832303735373233333139323832227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a2236323336373137303035353230363338323032333333343931323836313332333535333439303931383033353831313232303536363533323032303534383732373636383336313635373034222c22726573706f6e7365223a2231373736373337323838303234353939303335363739383431353033303035363234343536303535373035333437303739333138313032343238383832363936323039333835383730363733227d2c7b226368616c6c656e6765223a2231363832313538383137333039333433373036303932373839313532393133363631373933343234333532333731383336333938323631363539353834393632383534313531333735333937222c22726573706f6e7365223a2234363433303536333930313230343236363439383239303435313832313532313339333731333234383430383838373439353131303633393830323538313332333432323638303737363436227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a2231313130303635373736333434343231383234333937303637303135343135353435343839363835333133323739333434383934333830323535393435333430313131323939393635303438222c22726573706f6e7365223a2236313536393937333334303839303339323635383938303631333933333835363630343630363133303533353832353237343235383631343537363737343432383931313237393538323237227d2c7b226368616c6c656e6765223a22343935383830323035313533353639323932323531363438303635383136313032343336313236303538313034333230373034393236313836383231373335383738393933353932313437222c22726573706f6e7365223a22373030393331393234343731353237363333343639343431343234383730303234343539383937393332313037363632333031373732333735333330303635363937373733303437323533227d5d7d2c7b2263686f69636573223a7b22616c706861223a2233633133326163656438306562336465356164613038306236633165353565653663373738316437316636663931366235613133353333653866366563336436222c2262657461223a2265343735306233663165346235643733626236626139316135363964623661376664636635663665313361386132616239613436306531303637303433363534227d2c2270726f6f66223a7b226368616c6c656e6765223a2234363036333830383635373038383338313437363135313931383639323330343239353639333334343635393232353135353631383139313830303836313638303037303039333135303232222c22726573706f6e7365223a2231353931313037343934313732323535333034373934333230363232303636353731373830313638303835343732323236313736323634393536373331383732393335343333333532323139227d7d5d2c227369676e6174757265223a7b2268617368223a2249582b7666495a564c6b4e2f43517945757957584f65785147797952676c4f7956745550356e336c657949222c2270726f6f66223a7b226368616c6c656e6765223a2236393830373835323035333238383331313433373130303732323139383435383330343234373732343533313030383738353937363130303233393230313431313939383830373334353439222c22726573706f6e7365223a223333353432323636343235363339313035343531383538373737363238333133333030363632333536303039343139343233323536393431373137353339303530363430313131303839227d7d7d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000626330366630633061626436323634326130333539303235663335386139623135623663626565376635356164326162616135303331626537366136393863392e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313530323536333100303137363536002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2266633362303035376463376330353863613032373365353030646531353731653235623035313063616461376666643764316639313135323233333161653835222c22686569676874223a322c2274797065223a2242616c6c6f74222c227061796c6f6164223a2235326538653636346162623739666538373764333733343439656533333438656334653463343461616366613164363262643961366237656338383966663065227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(2, 3, '8cdb071499ec10a87eba60ed702c52145afe5089e3a001a03be92467e0713d5c', 'rTxo4miVNAKJkm0ah6o8cmW4Uardx9bcSavnNeq+yX4', '\x616433633638653236383935333430323839393236643161383761613363373236356238353161616464633764366463343961626537333565616265633937652e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303731333300313533313530323536333100303137353232002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a227174316e555a666944436d787136222c22656c656374696f6e5f68617368223a22345577755a79624f786d77736976346f6b656243514d2f6a4975634754357a74487a6d7a41544a75637038222c2263726564656e7469616c223a2237396662363431636562323433353564636331393333633761386631666336636439616435316530373936323939393532346434626232383831313135643733222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2233353833636565326163393461303334383661386462386230613038663166333938663765306639303861666635353731396533396265363236663430633534222c2262657461223a2239373337373464343561653561613835396335363031303264393863653561613332666261303134303330613535376534313030313463323038643661373863227d2c7b22616c706861223a2261616437666538623761383436313661346639323563656232353162613536666336336538366330306631653833393536376361313337343064656633343663222c2262657461223a2236633832353531656533313439323931356134663238303862643266303833346633653863356530396363366662333731396230663066656134373135663535227d2c7b22616c706861223a2238646434393562633038373163623161306462633961353032343533646233366137623033336236363733353263376461353233396339303664333133646366222c2262657461223a2233373463623162636430646534353733323834336331346637376437346439346666386639663662313537346661636338613461663366393532623136373961227d2c7b22616c706861223a2265386537363433326366616263373463663335653437333333323632613031663562336134383932303533343761353963323935343131376464616166636631222c2262657461223a2263636163376164666266653136313166346162373036343064366433316465663531626565336363663833383861636134343530303466633964303339303434227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a2236323431353835333538333831313936383532333238393133333232373934303930393239343031303333323932373134323439323635323635303331393836313431333435333736383436222c22726573706f6e7365223a22363534363630363730333130313235313435393136343534353737313439393233343331313037383839353037303834373235323533333637343531303538303735393037383636333730227d2c7b226368616c6c656e6765223a2236333437333739323339333734313335323639373832313436363635393438323739313239303032313230373532363130343737303331353636353131373134383532343037303834343937222c22726573706f6e7365223a22343034353433353233363434313734303433333234333433313430373136393331333834323036353932373735353136353635383538333433363131343634353232303233373434373031227d5d2c5b7b226368616c6c656e6765223a2235313831343332353631303531323233333237373935343733393736363237383037343832303433363531323037343239313334333736363938363839343133373431383839363036353232222c22726573706f6e7365223a2237323133373131303333313334383631323130313238333836333635323730393630303437343438313932353131383635313134313434333335393136343431393239363930343939353639227d2c7b226368616c6c656e6765223a2233363930383631333135323233313034313134353130303333323134353733373732383738383230373134353236383431393933343635383337303032373836343634333532363730383136222c22726573706f6e7365223a2232373236353932333231393531373331313436333634363332383134313933393639353532393631393036363631343438333834333933343338313439333436393739353039303834343333227d5d2c5b7b226368616c6c656e6765223a2233363130363037343030383033303638333836393937333630323439353836383031353534363531393438333334303337343534303635373730393538313434343231363431343537343030222c22726573706f6e7365223a2231363438303537303033303531353739373239363939353131373338353433363039333338383236363833353033373234353532383331383838363436373130333230303537353737313039227d2c7b226368616c6c656e6765223a2232373036323733383633393432383635393730363136353932373835323136363330353830363734343434373638303834353234393237333139353230343735343636383938313034383536222c22726573706f6e7365223a2232303230303534303835333536383234373838363930323134373137363138343036323731353031393639363238383139393233333735363834353633363432343237313737393130333831227d5d2c5b7b226368616c6c656e6765223a2233373339323138363739303136363434323130343939313936353338343438333732373138363235393234393633313234303237313537313635383132383839303537343535323833313236222c22726573706f6e7365223a2236363431393832373532333135373030363536313933303234393330393031353737323937393539333838393533393432373330383131393133323234353631323735383936353233333433227d2c7b226368616c6c656e6765223a2234393736303430373234343032383736323532383738353731323132313338373238373038383832353032363532363032353130323036353233353639323238363339383035363437383134222c22726573706f6e7365223a2235323933363034353933373432303833353332343238363530393835323231303234393631333731303936373132303730323539373230383338363538373730343438363133333533303532227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a2235363530363538343431373737333630303437323939313237343536353032353536363738383536363039323832353638303938373530373639393431353432373338363630323733303032222c22726573706f6e7365223a2231343534313530313633363632373632333938373834393734373830383537363630353332303834323139373139363638333130303035373835383330343534323234333737323238383233227d2c7b226368616c6c656e6765223a2234373536333634353034303636363735353336363839333632363135363437303330383632383533383636343639353138323132343731313139333936393733393536383636313230303135222c22726573706f6e7365223a2233323036383336393838333338383533323833343338303632333638323036353638323232363432333330393437343839333330343537323030323438333331393235313839313837313232227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a2234353034383237353630333633313731343435363934393832373133343434303337393833363831313335373136303436393537303433373031343737323732363135373239393939393936222c22726573706f6e7365223a2235313437323434323934393531343036373635353333353433323637363833373535313439383137373137373033363836333338373333333538383533383338343732363337383639313433227d2c7b226368616c6c656e6765223a22393339313833383531313632333139383835373237353632343935303739313938343236373134363137393439373131363330353637373132353732383739373137333932383437393233222c22726573706f6e7365223a2233373236333132313330323632383831333339333130363937393539393732353632383434313436363639393135313233313337373939303136313235393637323233373435323237363335227d5d7d2c7b2263686f69636573223a7b22616c706861223a2262373962626161323738366237306365326333343563663532393162663336643538313263306363333533333838316361346234376238643430336466396231222c2262657461223a2264336539353130643031353639346364316337313937323136383262333139636231383438643632336335653530393932656663656436633835346534646433227d2c2270726f6f66223a7b226368616c6c656e6765223a2236393235303139303733363439373730353230313731303537363230353732363631383534323739303933303439333733363638363137313033323033313530373032353330373231323830222c22726573706f6e7365223a2233373538303139373133343432333935343537323635303634333230363635373739383331363537343131383130313235353333323732373534353033373331323631323032363332303730227d7d5d2c227369676e6174757265223a7b2268617368223a22797079594a4570594d574e586970794859533448664f6863376a51686547747564695572326534752f3734222c2270726f6f66223a7b226368616c6c656e6765223a2233373035383430343137323937343837323438303235333733323035353134353930353434383835323637323437333438323433363138393538373539303133383530313733313138373430222c22726573706f6e7365223a2232323131313933303335373638323938333930393633303531323631373238383637313834393133393734393031313730333234343933353035393333383239383731363532313232333737227d7d7d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000386364623037313439396563313061383765626136306564373032633532313435616665353038396533613030316130336265393234363765303731336435632e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313530323536333100303137333536002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2262633036663063306162643632363432613033353930323566333538613962313562366362656537663535616432616261613530333162653736613639386339222c22686569676874223a332c2274797065223a2242616c6c6f74222c227061796c6f6164223a2261643363363865323638393533343032383939323664316138376161336337323635623835316161646463376436646334396162653733356561626563393765227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000');


--
-- Data for Name: election_teller; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.election_teller VALUES
	(3, 3, 4, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":3},\"verification\":\"a08ec5b5f37a05f72770aac733dc463438e98d01f5b4c37d33cb76741f8b1a13\",\"encryption\":\"8f3e0c0e0684e26a204ab8b3792357cbf0628de08755a907b2ca9372a9a284a1\"}","signature":{"challenge":"6220050136331605401299125326584402189092115263864715378797308718993218230177","response":"3386915374251164295682344806004624164936731915180693011626424758408102819335"}}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(3, 1, 2, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":1},\"verification\":\"b0d5582ae8bcfb3fde3d184a4210852184c2d7d0404ecc8cbb998aa731c07821\",\"encryption\":\"d5ac1353742c6c08abae0994499a815f553d8469a8949d1f0baf935b09533236\"}","signature":{"challenge":"5832834230307878658905794923679662128724678683395084672174950771190934473515","response":"3590668092236209921528199665668926037774678709260190169401155817326737539380"}}', '{"polynomial":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"1341ecfadf29255c4b6bfa1b9e336d803d92c18f9f894423e22dd669a104760c\",\"beta\":\"43f50f3e5d55ef590b4019456484bd370bdc252d896c12c2763d974edcc63b42\",\"data\":\"167c4ab50055a92b66f62e3f51fdcf4c2a62649b739e6851c24cfa0f0165f054272b18a869b53f7dfc0eb6d44ae05e24d974ddde297586b258953618988c86239414fa6cb607ba1a49543790e838f9d7db0d6f45ad822a254f644155fa63944747ab3373f36343d9dc31f68d4da52ccfbb4547f161243c90dd5ea0771773d34d2e3f12c5e3c71cf70fdfa596a10c7b1f37e8dbab56c0a7661b7b8f0e1f36341f10be7763944a528340e6a9bba93da30d45dbab409a0667231859a3702312068e3d15c2b4ff1122516af1f4b3824659563e63d03987ea7e1ac4b2a8ebce3a10d8e675f0af5364059c9cf882e76b14a6795056d9e2e030aade28518ab54b8253549dbc0f155133358ef04a114ba679b180558c88c65a8b3436ece802a8d7adfd91125accb3a71f0d1accbdd3ffafed6e1aa501035094265c25cbfa3eac530a4bb89accfc85b8fa88934e2d14b8fa49464e8c7796983caf21787ef407c54d345209a3535a6ab360b8945dd00371d02a6f742ce2e08f764d7b6c677ceb216970844932f3ee8e6d2914d61d48332432d49a0c3129d428238dc7d3d3d423d0f52b301b71f8c1709a226194a2d9537b9ec01ae0591772819c67f3b9056be4d88aa3502fd5a8ffd15bd59b3f0e9a281e32ee5469d499fdea5e63a51dfe760f38cf2ff533b6915cf06bdbb59bdc41fee80d50bded136cd0565bfc909ca8a57d1490c2ed0b6da371425cd5\"}","secrets":["{\"algorithm\":\"AES-GCM\",\"alpha\":\"5e5fe1037aedf14f3df414f2ad9b14b3f64d04d59d1ba6d1e650fb7b19aaef10\",\"beta\":\"a7310147cf2f4798fbb99e66349f9db834f428c14191b2f2707d3de45e3acdce\",\"data\":\"e3cf2b000b3996bba77c4e91962e6be44a2f68441426c9573a9ba314b845225669aa869a9e1be19d51b51311eebff110b1c9cf49cc4bdfc74c8597bc1cab3ae36448131108c30c636615d902f4e3ebf6ef761436efd5cc351a7e10ad42ebc28ccc25f237806ebee194d7ef22ef199a0079ff5a1c87d1b53ebf2e7b4d60e88b4b589d76f36ac7686a0f440d21e782014d34cec987b9f13a090052b2d13c349dd5f2bc557d1ff63b2d172590ae88290c06a2be7225616ec7c46ae73eaa35c734c1c4c638f69297af742ec0a357a03e0c4e9bfdc9bd6c6fdf23e24c37ce7d428f645359e8a2a596f666c62b3288fb92d3066f1d8de68bdeaec8470764e0523044a8ba2faa7a9e64d8cedf73780ad0f150d918b725b936521113b2f2cc229220fc4641b09524a36a2d466cdc619ab0c05745187a56f0eefe1a9f9e55a320f810cdc9b24529c9a2493aa8505dfb30fe5c250cc48e4506e2e087fca3658bc405b219047ac35df971267ee22bab402130f86881d70fda6266cf49d4b758d8b8c8b0d70afee6fb0a203e08bed2aa8ba211aba2b629228533653a2e293b4f6d936f0f5c82f7e969fa819cb7ebc45962\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"e81eb70d4651281affb214d709c84661970c8ea4fb05972bae1e7a36f378e9c9\",\"beta\":\"b7ca73ed8c6db4f2d0b76d5f40cd1be56eca07d680ba001901f9ca55f4611384\",\"data\":\"057db702211b2fa8e0182c422280c7cb2740f70b65ccde8862dd7ff5331c955571c4abee0e443281c019ec3039099fe8cfda6bba515771dce418f73f50d8f28b73b897cbf0c40d80065f6fdaa620d9fbcbaf3dafcab58fd23a9c4ce042df569ddb61830602c89912335e8c339f78aafd8a0cf4afcaf3f5c9a91d5669d599d58ac56be44166af962874ab3d55e6c983a7395146e84c0a758945635bd3e3044c22983ede5f057167ba9e7f81a1189aa5a4b29e6629f9022529b7402ad2592c7a63e459c3bfce64efc7536ed6b013a33abaf5b73682dfb42ef11046460dfcb31f95f129e8ebcdfa5bf8f62b88e7b6eb36a1d432a6bf1f78ab3fe824780438d9c4ddfaac7bba64214cfe321329e47acd425df59c64cd16a03c7899adf01789b12b52b06abbee1813529c6663ca34226e0c5fe00af9211dca5cf5d6c7c509b97bc35c61c6d4698adaafd562071497650fa67c7e996b63eca22d26af5c302f11624caed3f565094cd8937ae912d66e1f49752acd894534ba51b1b06f4ede8f30ed1e12a2d09a22d11b610f5ece6f1779f210622db548393e4ede1efd6f06bb5609451af89c28cd4551aa634c98\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"9d5a79e7bd9dc671f0a7f103fbd1adb8c937d1c744a89712b19a063dfdfefc03\",\"beta\":\"c902e8f7f0d4b4a052f87b0b80c004d52f8724cb7e12bcd1f323ca88cf766424\",\"data\":\"bd6ded88cffa7f80a2bf01729deb11ab8f22035a7420752ccfbc8d9342475ddc1100c5f2f8509540421a5d6e18849fd0ef098a3b308c2dc8958a1c3a139afa91d6ededef1c13e06cf2d6f523927132c31342b84490d9db96d7d5349f3434c307d26bc8f16884ee89511119d88397829979d7bf6baf60d77b3793526b83b71950472e1e209fd3e4b29fb62ec891b19dc0e5ada68deff8a7616ad730a49319750ec22869a3ca6df49ec5092a4c69b964be4a229a742099ffb24c1f306805f602a4a87c68fff24544a60416dafbc81f044130909b9c86932251467de325bd07dd6fa441f38af1e2bb30bf8539d12d45404139b5ca0179972f0308a63fbf4f8a0392f83b5b59fdbf1a9885030ce87ee7b55b7df592c9b40fb747e2f4fc6b8c9d70448cfbd7d4bf1e68f3048697d9e3784faa0ef47d5f824e093e18cc13151cce910a50a627d72a67fbc42fe7b99db84348b6d98975ab4c442adb6ba83cbec1a17a529e851f35223fc05715e907cd3f74b3da56579e86c4744ae0a5acf8dff47481562c60fc30d294e9faf3c3a8788a540b20aaf2c994af6786b4c663a72b8aa8222214889a758336f9aa386432\"}"],"coefexps":{"message":"{\"coefexps\":[\"f7f4f0d25a561aa243fdfcaad8b5abe0354df9e318b0a167ed6a0d1f5471cb76\",\"d3eaa75ba4e944e694604bf67066933278ebcef80fa196790c381106e25aa8a4\"]}","signature":{"challenge":"5928350744543861553810779858526344320840162663088282326611797032378749607672","response":"4189653774160227014259537646906347676628879995166801117669253430625794765979"}},"signature":{"challenge":"2807980462669486227671667695290643892639711122691011847857804028288521904402","response":"3058626269090458376221747967029787862397792223039036366499715816606877750859"}}', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(3, 2, 3, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":2},\"verification\":\"10a2e6d3220edbd3ec418f8f477d468ef41291463599aaadca10c81f0a88f95a\",\"encryption\":\"639dc94928f36f1bf4e673a15999844516d9facd5a0936d5c2c35e29ad885aba\"}","signature":{"challenge":"578332310034120858859003276768532259897751415540114390064624689659414922359","response":"3243554585344281620170278547183640983695348333685812971696533056724101394922"}}', '{"polynomial":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"995b7303f16f4a082dd753bf2dd869c3fd3e818969917859d0f229d35092ce0f\",\"beta\":\"00d5a096b6a5d3ab926995da8f2f6a51c3e82833a81332050294635dd2a31d1b\",\"data\":\"8eb0b1a7ae3f2537271bcc2ab8fcbbef11cff115019c07e8ffeb99e7c457bd7cb6c025fcce9efa427323e071bb3332414d471409dd0b35aec6d68c0fe988249f433efe25c7d639713ffd22a882f6a3b8c89f1ff23c67d2600352d4ffe3b1c5ba245c2edb3d7ad2221e0d89b72f2b16f188b269e80818e1734eff0808504b67b239c741a363f994f970350911c66776f7e853fa9ba51280c87677711e75baaae78803d13490462159ffb3fb13d7e42a5bfe926d7b4f0317b5a4e848b918509e5b891a245e58858f11aa57996402ab444b6b84ae0ec377c401f19f4495e3bab15dcd20bcf6fafaf3a1b7fe3ae4d4fd66c0ae06217eafe860fcc69729a9ea95972a56674265fd74a2725dd17d2b632567dfc25a064c7f9eb1e12c619536e739b05fa08514b16112d0ace4990f94285d52e59e65735584bd5149952a12fd72f5d60d7199959690a2c466f5afa347a2e967f85e68cf78cb2c99a497fbcc9abb822147e169ab64f5a83004a2f5ee8604f9dac72bb7426f98513438da6f9419347785f7de353f7684af479996ae2f0bdf0ab72a0b432b3de1ac0ea04da33ce8f276b9ef54268f26759257bf105fb64ae9f064af06adc8bf120c1f71688b7c373387a24ca5bd998dfd6b2da019461caa7b92d3261c47c207091876d6a18d14538eb1e4c858aa53bb7035b7845818f411011ac6ce419edcf65b1f49e3fe1a31541ac6e46145b7c563b2c2\"}","secrets":["{\"algorithm\":\"AES-GCM\",\"alpha\":\"12180d471b925328009263e57044d2fd63e47a37586cac5a4fdd62f06c6af554\",\"beta\":\"d9175053903ec5212cde72a79c98ed8dbea71d368d46d935d298cc46dc5a68ad\",\"data\":\"7a74bfd5695b79b2d111097d8e41602baabb1f58e7dbcad35583398fa06dae2e7a8973005c632e1672e0aee01b83b24a398219bbe65122671aad677eaa65782557757e7882fb272d871b39d895895577db22343f5c49fb92074a55427e0b556896d11486e8e3fe02beb090d71ff71b11ff783fd327d070c447127de5fd132b0c01dbb193a840565473fcecef6c193ac53ddd52d0dd5886ecc39970c3313c0189e0aaabd11f634a864d622897568a19f9eaae35971cd85f69d9160e90435948a643f9ed12a70ed96f2739ea85935cac1b46c3e2ab9c9773693b48304313aeaaf61f66dea0391cfbe7354a850ba6cde3c67a503af8f5989efbd235fdc392502a3e3afb7e0b82f3985dd81589d1bdacff4bc306bc1846954fb317d8c9a866bcf33bdfafefebccd94b11ffc52619576d1c2fb55adbd8ede22aed59c6211accd634edb7389d99e893fb0f2dab029b509600bee332a640826c457845de7f33bfc8bd44f59c5915b23efab011a58d639d1d167f614f530b31cd5b8e0c829f4a0414c778ae8c6105cf0c6ddea0bb797992990170e9dd7610e4fe04d87d9e0ebaaaf9e58237adc732ee72d1643d44\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"d7f398994e3e398fb3ad156f5b8d29ec92993929bed6ca27c2e62bdf4c1f8024\",\"beta\":\"8bc301c30b0935322727bc27364753589864800877259e3e9c460666547f4e1c\",\"data\":\"00587e10157781869eb42288d67c65006c778e24b2ef1cd107a6fb1d6d7e48dd518483dcfd4db71aaebef58c4bd6ccb199c9816aa571d4e3e4e26622aa678d5d7398b239f04beba7bb43942957c690aedde5537c4f37c37f3e05cfbb7fa8bf1954ed3548eb04399d621c043479c32c50ad567fb440bc0cdd4cdacee1a65680847e197d11bec01fb731ee7dcc516ea4550de8b53e3efa8972beb844eb8fce936d5a89fcb5ce3e6a7ab5a42e572a56bcdf1dcd27e142c1e4e348018e254bbf806ce84d0f826cf7a4b2e419ba47b61d89af70426afe76e41171fc58532d96221a058910d96491c0e20f72d81828e7c17d28ed39dd650a305b545d5f5372478d53d5cd7ea8c8fea86c5421deb629796927d6024a15d9685865586a00e8e2a3841746558a50e2c5b91a2c465440ffd89d654a4b9d2bd1c190399cd847d82fce3b723816ec36c1f28ddae28fc9ef66d0ec2f8efb6d483c72939564b8541b10dc0c5d324f5bc9173a2aa93103056d499707f8ca49fb20f05f1c3ab9dc82c31d40ab1dfe2ce23520845bbf409a607fb18a337172f21d21c117f90af45e99a8ec25216457d53bfcba79752a33681dea\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"1321a84bde901e85e2c19a9726259e0deb785e3061bb737c5d2ba16d162a77f9\",\"beta\":\"6f516c6a091a43555e52cf9e188fa5146e5d42c51d41e3f23d9638b6a62b467d\",\"data\":\"5cc4622129cd8b1b2287df1b101f91eb54270d62916881b13540762cd570adbd7312638c13659495c1182489c06087b9dee7bdbbf987e5ed5ccb98bffd1845a49ae6cec62bfa91673a1d90e29b0d3450c4831037944b35212be5150e528be75ac2961acb10e9eb26334b702fc7b81a17791e4194e7d00744c6fe71fe4fac6367ff7178fdc77e2f8bc2aff087a57af6858972e4562323d371a26dbc82713559d400d62676940050d4f7d7342cb36c01178bef7ca934467905934bacd171337900782349ae285b72f9f0711477817eb5d73cb3738ffe3210d67f9b2a675a1f545ace22ee6173439de302cbd090da2ade84a80c9f9f4f757bdc681e77b74abc635c61be8e91e15004132390799a86dca86b111659488662d5d6d3b8e7fbfe38ac6d6a934cc2a8d5fa7202f198ab82f0c02e6219c38fe758cd97559d4ced3d75ab0b2fd0359f91c2850362049baecf501913ff5821158a5bcdb444206b0c5910d5dabfb9d82ba9df4565fdb16b9d9b0ebb0f475edd00d70b715cc3cfb40323779cc136f8aa59a61a86ebd464562015992f78505e40e3c334b1df938db30be7c8475828b953817516b0a2ae8342\"}"],"coefexps":{"message":"{\"coefexps\":[\"cd32f9c1d7f37eaaeffd16ff49d1f520b98e989f6c0b17232e4b0a489f1db7cd\",\"aa71d56c137f53c4efc7bf2c2059a10d36c302d9f020d17a51a547b6619d6d9b\"]}","signature":{"challenge":"4808857460058875403749170399055480600902456947177032238030508549913040875518","response":"6075253997217730441367291799899809118205386719320628638932004063453950226665"}},"signature":{"challenge":"781238764899736183878740705519035119153763689981109086347515777929282528952","response":"6533309357777064326593734334431913936642218991324505769915885319256062441732"}}', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(2, 1, 2, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":1},\"verification\":\"08be234e23fd5126773761f56bd2c9ff5cd5f8cb0a97d4e949686f6f8ffbb341\",\"encryption\":\"4e955ebe4265de75246de69c9e96b3cb0d7dabb90e07fa0ee098277dbe42d86b\"}","signature":{"challenge":"6293585872817838848339637897191302418703328889744127371497516783933524846659","response":"5551836077714815916577825673948714445517761818084331351698791040758360057728"}}', NULL, '{"private_key":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"3303d10e177dab5e36fb224a0e272c6c44de259f5725c67712c78b988ebe3af3\",\"beta\":\"6de51ec5ae5874749c74c3469ba29ac97ad286ae68e3b648a4ff9e3263cabe5e\",\"data\":\"b95ecf473b4e418575218489fa4168ce3ec24f00c152c03d8c679d5ef46321da8a18f88283b536d8875496f21954521ba186a69305f1a7397828be84ddaa5d399db7916407edf1f6eae53ffda1879081ec4dcb46168bb5518efbb1208b9783ee547d12e0ffef26e2aab8451c3ca1dfebdb0a4a3253edf9fbedd4761ab9dd48b9c3c4292a345b9a1581c15e55087d16acdd128b3a8adb9ca71ca4e1125985e4b7f576de6ea4f9b841fac2241b96424a0e40df0eeb3982f1c1ed168d62eefcc0b4b85d89f98904f30a98293a32741822151b78f0f2e8e970eda0c98695784086dc1ff8c666fd39bfe7c7dc980d3c64207ad7673723d60f0a6becbe03cf6ac734dc1b7a39eb77dec8fc57545309d9fa16286ad9c00955dfae06fa52581c276e1c7827a9e9b030717ce32653c11604f1a6407d9367cfa191387c81d50883a0d61c30475bc5407083c984b1fbf2629b7d7be06c014608a3db366f5522fbe2d01003cdf676911484ed3773b4ac7faaa87b2443b082583049150d9845afcb978b41260c091e82a4e685532e01fa950f44d7fbca493e2fe3fd5c7023e7db\"}","public_key":{"pok":{"challenge":"6448534825787023089182819287299722288688281123611542567440039744407653451342","response":"5476185212635064424647740798734831090233853304697628365789445965475077207693"},"public_key":"d9cb97822457d6324c475e108b259a3e7f69bce01fc54c9dd21b27462f6bd699","signature":{"challenge":"2825509086211660788377628983678309042918232269327341806915304974255494038881","response":"7163574302525655879036185276549602392815876440876747863461703213840348807755"}}}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(2, 2, 3, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":2},\"verification\":\"f3650f87e890b42442c2c3f3b47a2cfc89e7e78d0aa384b0da5b0e861933854d\",\"encryption\":\"73e28471df8556406aaace4f8589f6f47f8bfc8b721c3bf418d3e580c496da3a\"}","signature":{"challenge":"4075755583970779215967605347234496177248759704443088735719422575191513442714","response":"3181053491244986133391773736834919391890021696602227173694377302330212117644"}}', NULL, '{"private_key":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"a0d6f1768dd9f4b20a540cca7b207c4baf23a3648ad6eb7068ccda78dde75c70\",\"beta\":\"3f77818c092fce48d9b444725a55e7fbba7519a645bf12ff14257f15099aca05\",\"data\":\"df17cfd92df3e67d6277c5d75e46730ba6ba7f1a68860f2798c1371221be31a2496fdf1c51663f1994cdd2001ed7c017393ee573d887040566a790cfec0136add7304609b1412c228fa08cd0cde8b9abedd46a1b75384127af47e819cee91564d78398b0a28499e5bff01b953559e8e2de8e29c4268c9bd11b98949fa29df10e407282d16119adc3395c62a2f48be67692b0b2e4f54c3c1ee7a8e465f822e76d19385bd57e278f1a291b0c672135b19ab61ac1b6b31e29ee2972e58b4ea362d53a45c8541afa113270cc1d0fdad78f0e515b02339ad4c45968bab396da2a80d1974f401a4a31272fe0e43858f8d80de9096c2d363e9d1316c51aeaac51763f266ce5eb05e4bd9dfec6bba10841383c77add7062d32cd14513d935c718d05d7c5488f993f2baea56c0999b8e3cb5a0d5a025ba6d51b684c3224a151c7247d591f8c3b8be9a83e10b734130ef5b61d4aa6083cd1786a2ca0e4206a9d3cfd57940c3e44bff02f41888aca46bdd06527b54cb382a8d0adfeceb073452daccae7f1548af140b24858efcc2edc022bc480c91e1f961ecf5406f6c8\"}","public_key":{"pok":{"challenge":"5285338873188754979068438015402984832244842008182157673890864654094930372045","response":"2687529086229153963502596044370036038980756774759752564657981277658796819186"},"public_key":"cdc29bc59413925e4d12ab314b3283324afd81bbbf1591cb9f78a89899a70d7f","signature":{"challenge":"2125496197825128609829056305647259910306977169937759324164543445572541211213","response":"6184689575451456967301940441395394565970222823210888303686244662912068394453"}}}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(2, 3, 4, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":3},\"verification\":\"fe4c952815168619add7102d53a4486827df3f888469b426c59d3a7cda9632ba\",\"encryption\":\"f66e2aeade1d88ec799d6b331abe7b010fd0c43e4d5f0c7740ebbec92f00b068\"}","signature":{"challenge":"4388049522835546100283314859911940319460137368262494293312749993126370936407","response":"6491725996614441258104644511056935912563001165631173196415393518984101883264"}}', NULL, '{"private_key":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"d6f21303c341e5dbb7591b8fc45b85c26e6f430aa020aeb6dbfdab296df754d4\",\"beta\":\"60ec12a55c48aa768ba9be8f1913e29e9fc70def376b28ee304d009cc756ee0e\",\"data\":\"59e4f16f5e258d161553fec2f8e1116ff127f7d861ef354cdb510edc5d5e60eec6b5fb1b3fda9daf82db7293c4b9024b634d29dba4fe515df4064fc2517f47a66ac523437cc07debb1aa09452e8df08368078b246b871ab9ef9109e141bec12bda9d79026370a833fb42955e3e7133dcbaf8d76137a7408c874069488d41792358a31551f3ed7516c9532734df81d540e72dfb64cb3a689c00cb6b155defe5adefcc753b26f0aa873729065c2859bb49776ff0bec2319e6a5bc2b6d9ae5c189bd8ff9bd21b80a3b96c976911bc0fa3ca0e846f2bde17b81046d9371be2fa09fceeacad197d617f1d509fc630f639b51af66c7018949b1f94ef8798eac8f7e068f88c2efa08ed85c2fa4796f8f6576966f8350f8bd8094a5dd400815420df4071cdfa68fa646c8f1c7cd86e4d6a6c884c47a6569386bbf6226ff2482ba5d0d13e2d58cda61e64493d1c7b68b4ac878eea9b7f01c70e7976386069b472e9624a3ba90c3ca6e6458727e0011c9178eb3b1a6efcd272ec3b47267fd57676577adc4fd44160a6cb1e6c4c5ae684baf9e8615c3e92336593a8d2c5b24d\"}","public_key":{"pok":{"challenge":"3582854496861885558518429916290710861234884311034620443880269093123836354454","response":"2883709713647189484514167290763712265806774617305794322899673815093442399289"},"public_key":"00a948c91907c7727e0ab74c68f499fe6b887094fb46b5d53ff569fee24d52f7","signature":{"challenge":"4606273290568130593751942703914624158398856939100061083897063792730545247621","response":"1924690089943011876123395106573986028215829188431810285461605152210865539402"}}}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL);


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
-- Data for Name: home_pass; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: identity; Type: TABLE DATA; Schema: plenum; Owner: -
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
	(1, 1, 1, NULL, NULL, NULL, '2026-12-29 21:52:22.377842+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false),
	(2, 1, 2, NULL, NULL, NULL, '2026-12-29 21:52:22.393457+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false),
	(3, 1, 3, NULL, NULL, NULL, '2026-12-29 21:52:22.411842+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false),
	(8, 2, 2, NULL, NULL, NULL, '2026-12-29 21:52:22.659996+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false),
	(9, 2, 3, NULL, NULL, NULL, '2026-12-29 21:52:22.79308+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false),
	(10, 2, 4, NULL, NULL, NULL, '2026-12-29 21:52:22.837349+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false),
	(7, 2, 1, NULL, NULL, NULL, '2026-12-29 21:52:25.889991+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false),
	(14, 3, 2, NULL, NULL, NULL, '2026-12-29 21:52:26.170123+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false),
	(15, 3, 3, NULL, NULL, NULL, '2026-12-29 21:52:26.199393+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false),
	(16, 3, 4, NULL, NULL, NULL, '2026-12-29 21:52:26.222757+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false),
	(20, 4, 2, NULL, NULL, NULL, '2026-12-29 21:52:26.533204+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false),
	(21, 4, 3, NULL, NULL, NULL, '2026-12-29 21:52:26.580547+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false),
	(26, 5, 2, NULL, NULL, NULL, '2026-12-29 21:52:26.760208+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false),
	(27, 5, 3, NULL, NULL, NULL, '2026-12-29 21:52:26.767608+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false),
	(28, 5, 4, NULL, NULL, NULL, '2026-12-29 21:52:26.779611+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false),
	(29, 5, 5, NULL, NULL, NULL, '2026-12-29 21:52:26.786188+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false),
	(30, 5, 6, NULL, NULL, NULL, '2026-12-29 21:52:26.793809+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false),
	(25, 5, 1, NULL, NULL, NULL, '2026-12-29 21:52:26.802363+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false);


--
-- Data for Name: invited_guest; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: item; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.item VALUES
	(1, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}', 'planned', NULL, NULL, '', '2026-12-29 21:52:22.137591+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(1, 2, 2, '2', 'election', NULL, 'Board', '', '', NULL, false, '{"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "repeats": null, "election": {"seats": 2, "method": "limited"}, "majority": null, "question": "Board"}', 'planned', NULL, NULL, '', '2026-12-29 21:52:22.137591+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 1, 1, '1', 'motion', NULL, 'Discharge the board?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Discharge the board?"}', 'planned', NULL, NULL, '', '2026-12-29 21:52:22.537468+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 2, 2, '2', 'election', NULL, 'Treasurer', '', '', NULL, false, '{"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "scottish"}, "majority": null, "question": "Treasurer"}', 'planned', NULL, NULL, '', '2026-12-29 21:52:22.537468+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Buy a boat?"}', 'planned', NULL, NULL, '', '2026-12-29 21:52:26.070274+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 1, 1, '1', 'motion', NULL, 'Roof', 'The roof is mended for 40,000.', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-29 21:52:26.439849+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 2, 2, '2', 'election', NULL, 'Council', '', '', NULL, false, '{"kind": "election", "answers": ["Ann", "Bo", "Cy"], "election": {"seats": 2, "method": "limited"}, "question": "Who sits on the council?"}', 'planned', NULL, NULL, '', '2026-12-29 21:52:26.480561+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}', 'done', NULL, NULL, '', '2026-12-29 21:52:26.682321+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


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
	(5, 23, 'minutesFingerprint', '{"digest":"99af-ec44-6acb-a052-2f1e-bf62-3123-e04f"}'),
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
	('0964e2db-9ec2-4451-89f7-7c0e32fb32d2', '2026-12-29 21:52:27.906584+00', '2026-12-29 21:52:27.906584+00');


--
-- Data for Name: long_clock; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_clock VALUES
	(true, '2026-12-29 21:52:27.90617+00');


--
-- Data for Name: long_form; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: long_incident; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_incident OVERRIDING SYSTEM VALUE VALUES
	(1, 1, '2026-12-29 21:52:22.432829+00', '{"by": "Organiser", "name": "Dora Núñez", "type": "paper", "member": 4, "receivedOn": "2026-12-29"}');


--
-- Data for Name: long_vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_vote VALUES
	(1, 'open', '2027-01-05 21:52:00+00', NULL, '', '{"names": "shown", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2026-12-29 21:52:22.137591+00', false, '2026-12-29 21:52:22.277237+00', NULL, NULL, NULL, 0, '{1}', NULL, 'd8922b18-793a-4bac-9a32-defb8de3c3e5', NULL, NULL),
	(2, 'open', '2027-01-05 21:52:00+00', NULL, '', '{"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2026-12-29 21:52:22.537468+00', false, '2026-12-29 21:52:25.674709+00', NULL, NULL, NULL, 0, '{1}', NULL, 'b6af41d5-93eb-44fe-abb2-c9a99e92a48a', NULL, NULL),
	(3, 'waiting', '2027-01-05 21:52:00+00', NULL, '', '{"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2026-12-29 21:52:26.070274+00', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '8ca4c86f-29f9-4c31-a9f6-57b89d0c0917', NULL, NULL),
	(5, 'over', '2026-12-29 21:52:26.807918+00', NULL, '', '{"names": "shown", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2026-12-29 21:52:26.682321+00', false, '2026-12-29 21:52:26.709215+00', '2026-12-29 21:52:26.807918+00', 'time', NULL, 1, '{1}', NULL, '7628c0eb-0fe3-44f9-bfeb-51544b3bd2e2', NULL, NULL);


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
	(1, NULL, 'member0@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, NULL),
	(2, NULL, 'member1@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, NULL),
	(3, NULL, 'member2@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, NULL),
	(4, NULL, 'member3@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, NULL),
	(5, NULL, 'member4@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, NULL),
	(6, NULL, 'member5@example.org', true, NULL, 1.000000, false, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, NULL);


--
-- Data for Name: member_group; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.member_group OVERRIDING SYSTEM VALUE VALUES
	(1, 'Board', NULL);


--
-- Data for Name: migration; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.migration VALUES
	(1, '2026-12-29 21:52:21.015871+00'),
	(2, '2026-12-29 21:52:21.015871+00'),
	(3, '2026-12-29 21:52:21.015871+00'),
	(4, '2026-12-29 21:52:21.015871+00'),
	(5, '2026-12-29 21:52:21.015871+00'),
	(6, '2026-12-29 21:52:21.015871+00'),
	(7, '2026-12-29 21:52:21.015871+00'),
	(8, '2026-12-29 21:52:21.015871+00'),
	(9, '2026-12-29 21:52:21.015871+00'),
	(10, '2026-12-29 21:52:21.015871+00'),
	(11, '2026-12-29 21:52:21.015871+00'),
	(12, '2026-12-29 21:52:21.015871+00'),
	(13, '2026-12-29 21:52:21.015871+00'),
	(14, '2026-12-29 21:52:21.015871+00'),
	(15, '2026-12-29 21:52:21.015871+00'),
	(16, '2026-12-29 21:52:21.015871+00'),
	(17, '2026-12-29 21:52:21.015871+00'),
	(18, '2026-12-29 21:52:21.015871+00'),
	(19, '2026-12-29 21:52:21.015871+00'),
	(20, '2026-12-29 21:52:21.015871+00'),
	(21, '2026-12-29 21:52:21.015871+00'),
	(22, '2026-12-29 21:52:21.015871+00'),
	(23, '2026-12-29 21:52:21.015871+00'),
	(24, '2026-12-29 21:52:21.015871+00'),
	(25, '2026-12-29 21:52:21.015871+00'),
	(26, '2026-12-29 21:52:21.015871+00'),
	(27, '2026-12-29 21:52:21.015871+00'),
	(28, '2026-12-29 21:52:21.015871+00'),
	(29, '2026-12-29 21:52:21.015871+00'),
	(30, '2026-12-29 21:52:21.015871+00'),
	(31, '2026-12-29 21:52:21.015871+00'),
	(32, '2026-12-29 21:52:21.015871+00'),
	(33, '2026-12-29 21:52:21.015871+00'),
	(34, '2026-12-29 21:52:21.015871+00'),
	(35, '2026-12-29 21:52:21.015871+00'),
	(36, '2026-12-29 21:52:21.015871+00'),
	(37, '2026-12-29 21:52:21.015871+00'),
	(38, '2026-12-29 21:52:21.015871+00'),
	(39, '2026-12-29 21:52:21.015871+00'),
	(40, '2026-12-29 21:52:21.015871+00'),
	(41, '2026-12-29 21:52:21.015871+00'),
	(42, '2026-12-29 21:52:21.015871+00'),
	(43, '2026-12-29 21:52:21.015871+00'),
	(44, '2026-12-29 21:52:21.015871+00'),
	(45, '2026-12-29 21:52:21.015871+00'),
	(46, '2026-12-29 21:52:21.015871+00'),
	(47, '2026-12-29 21:52:21.015871+00'),
	(48, '2026-12-29 21:52:21.015871+00'),
	(49, '2026-12-29 21:52:21.015871+00'),
	(50, '2026-12-29 21:52:21.015871+00'),
	(51, '2026-12-29 21:52:21.015871+00'),
	(52, '2026-12-29 21:52:21.015871+00'),
	(53, '2026-12-29 21:52:21.015871+00'),
	(54, '2026-12-29 21:52:21.015871+00'),
	(55, '2026-12-29 21:52:21.015871+00'),
	(56, '2026-12-29 21:52:21.015871+00'),
	(57, '2026-12-29 21:52:21.015871+00'),
	(58, '2026-12-29 21:52:21.015871+00'),
	(59, '2026-12-29 21:52:21.015871+00'),
	(60, '2026-12-29 21:52:21.015871+00'),
	(61, '2026-12-29 21:52:21.015871+00'),
	(62, '2026-12-29 21:52:21.015871+00'),
	(63, '2026-12-29 21:52:21.015871+00'),
	(64, '2026-12-29 21:52:21.015871+00'),
	(65, '2026-12-29 21:52:21.015871+00'),
	(66, '2026-12-29 21:52:21.015871+00'),
	(67, '2026-12-29 21:52:21.015871+00'),
	(68, '2026-12-29 21:52:21.015871+00'),
	(69, '2026-12-29 21:52:21.015871+00'),
	(70, '2026-12-29 21:52:21.015871+00'),
	(71, '2026-12-29 21:52:21.015871+00'),
	(72, '2026-12-29 21:52:21.015871+00'),
	(73, '2026-12-29 21:52:21.015871+00'),
	(74, '2026-12-29 21:52:21.015871+00'),
	(75, '2026-12-29 21:52:21.015871+00'),
	(76, '2026-12-29 21:52:21.015871+00'),
	(77, '2026-12-29 21:52:21.015871+00'),
	(78, '2026-12-29 21:52:21.015871+00'),
	(79, '2026-12-29 21:52:21.015871+00'),
	(80, '2026-12-29 21:52:21.015871+00'),
	(81, '2026-12-29 21:52:21.015871+00'),
	(82, '2026-12-29 21:52:21.015871+00'),
	(83, '2026-12-29 21:52:21.015871+00'),
	(84, '2026-12-29 21:52:21.015871+00'),
	(85, '2026-12-29 21:52:21.015871+00'),
	(86, '2026-12-29 21:52:21.015871+00'),
	(87, '2026-12-29 21:52:21.015871+00'),
	(88, '2026-12-29 21:52:21.015871+00'),
	(89, '2026-12-29 21:52:21.015871+00'),
	(90, '2026-12-29 21:52:21.015871+00'),
	(91, '2026-12-29 21:52:21.015871+00'),
	(92, '2026-12-29 21:52:21.015871+00'),
	(93, '2026-12-29 21:52:21.015871+00'),
	(94, '2026-12-29 21:52:21.015871+00'),
	(95, '2026-12-29 21:52:21.015871+00'),
	(96, '2026-12-29 21:52:21.015871+00'),
	(97, '2026-12-29 21:52:21.015871+00'),
	(98, '2026-12-29 21:52:21.015871+00'),
	(99, '2026-12-29 21:52:21.015871+00'),
	(100, '2026-12-29 21:52:21.015871+00'),
	(101, '2026-12-29 21:52:21.015871+00'),
	(102, '2026-12-29 21:52:21.015871+00'),
	(103, '2026-12-29 21:52:21.015871+00'),
	(104, '2026-12-29 21:52:21.015871+00'),
	(105, '2026-12-29 21:52:21.015871+00'),
	(106, '2026-12-29 21:52:21.015871+00'),
	(107, '2026-12-29 21:52:21.015871+00'),
	(108, '2026-12-29 21:52:21.015871+00'),
	(109, '2026-12-29 21:52:21.015871+00'),
	(110, '2026-12-29 21:52:21.015871+00'),
	(111, '2026-12-29 21:52:21.015871+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(5, 1, 24, '{"attendance":[],"chairs":["Ada Müller"],"details":{"association":"","kind":"","place":"","timezone":"UTC"},"entitled":6,"finished":"2026-12-29T22:52:28+01:00","format":"plenum-minutes-4","items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Buy a boat?"}],"key":"MCowBQYDK2VwAyEARzB_eTT0ffF7m0saIlnwcey-zvvDnxmQXn668ryhWo4","long":{"closed":"2026-12-29T22:52:26+01:00","ending":"time","incidents":[],"isChairLeftOut":true,"terms":{"endsWhenDecided":false,"isFinal":false,"majority":null,"names":"shown","preset":null,"showsTotals":false,"turnout":null},"text":"","until":"2026-12-29T22:52:26+01:00","voted":{"members":5,"onPaper":0}},"mandates":[],"meeting":{"id":5,"name":"Circular resolution","scheduled":"2026-12-29T22:52:00+01:00","timezone":"Europe/Paris"},"officers":[],"offices":[],"opened":"2026-12-29T22:52:26+01:00","opening":{"call":1,"entitled":6,"needed":0,"present":0,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":1,"name":"Ada Müller"},"closes":"2026-12-29T22:52:26+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":0,"present":0,"presiding":{"member":1,"name":"Ada Müller"},"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"hidden","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":5,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":2,"name":"Ben Ström"},{"holder":null,"id":3,"name":"Cem Yılmaz"},{"holder":null,"id":4,"name":"Dora Núñez"},{"holder":null,"id":5,"name":"Eva Lefèvre"},{"holder":null,"id":6,"name":"Finn O’Neill"}],"ended":"2026-12-29T22:52:26+01:00","ending":"time","id":1,"item":1,"opened":"2026-12-29T22:52:26+01:00","present":5,"question":"Buy a boat?","standing":{"proxies":[],"roll":{"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":5,"votes":[{"answer":0,"by":null,"id":2,"name":"Ben Ström"},{"answer":0,"by":null,"id":3,"name":"Cem Yılmaz"},{"answer":0,"by":null,"id":4,"name":"Dora Núñez"},{"answer":1,"by":null,"id":5,"name":"Eva Lefèvre"},{"answer":1,"by":null,"id":6,"name":"Finn O’Neill"}]}],"previous":null,"roll":{"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724","size":6},"rollChanges":[],"rules":{"call":1,"castingVoteOnly":true,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"source":"","version":1},"seals":[{"hash":"876ff6a952177993b8cc323cf2d1c411723f5a97e8502e0c1e42f12531d1768d","isChanged":false,"line":8},{"hash":"b8e0a5eeae5881ada2527077cabc29156735f03ec95ddde9af291681e6158aab","isChanged":false,"line":10},{"hash":"c85c589662da443c6dbc31811b3416001f8dbc95c84e2e9625955cd152bd60a4","isChanged":false,"line":24}],"version":1}', 'MCowBQYDK2VwAyEARzB_eTT0ffF7m0saIlnwcey-zvvDnxmQXn668ryhWo4', 'JA7KKrd9wWTREX3gGqjkztxCF9xSaa39SRnrewNUgRSV2A3IXZzhRiQPjH-zG6aQwu3rJHQvSIkN9X61_-N4Cw', '2026-12-29 21:52:28.222275+00', false);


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
-- Data for Name: operator_link; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.operator_link VALUES
	('0a0bf26ce6fba3adf56a21f636cc0b83e3bfa04bac2504560d6d31877875257a', '2026-12-29 22:52:21.337819+00');


--
-- Data for Name: organiser; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.organiser OVERRIDING SYSTEM VALUE VALUES
	(1, 'Organiser', '6b763f0963be8771c02b059a4c21e0a9c1cdbfebf679e6b45d8db1309eea91c7', '2026-12-29 21:52:21.337819+00', NULL, 'administrator', NULL, 0, NULL);


--
-- Data for Name: organiser_link; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: organiser_session; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.organiser_session VALUES
	('fec2b9c121e18f2762eac43b1cf4f270819efb605b50116b5213919fe6006089', 1, '2026-12-29 21:52:22.030048+00', '2027-01-28 21:52:22.030048+00', false);


--
-- Data for Name: paper; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 5, 'Buy a boat?', '{Yes,No,Abstain}', 1, '2026-12-29 21:52:26.709215+00', '2026-12-29 21:52:26.807918+00', '2026-12-29 21:52:26.807918+00', 'time', 5, 1, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "presiding": {"name": "Ada Müller", "member": 1}, "represented": 0}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 5, "notVoted": 0, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": []}', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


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
-- Data for Name: provider; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: published_result; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: reading_pass; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.reading_pass VALUES
	('14eb5d005ea5c2f49e9d9808730c7768f2b4b3c99effbee26935e8ad4f1d21f7', 1, 'fec2b9c121e18f2762eac43b1cf4f270819efb605b50116b5213919fe6006089', true, NULL, false),
	('49dbf5a5cc0494cef4e87143d1c0d4c494e61d651a84ad1b85f6cbcd5ae784fd', 2, 'fec2b9c121e18f2762eac43b1cf4f270819efb605b50116b5213919fe6006089', true, NULL, false),
	('aaa74a0895116ae76e3b13a1831601036c8871d6bee0e9dfba5a07bb84c5ff68', 3, 'fec2b9c121e18f2762eac43b1cf4f270819efb605b50116b5213919fe6006089', true, NULL, false),
	('0d0287f4adfeef175ad4361de36a3a7fa583a726eb92e4348095c47dbbe88739', 4, 'fec2b9c121e18f2762eac43b1cf4f270819efb605b50116b5213919fe6006089', true, NULL, false),
	('e91cfd9b980def5bc6e6032da1c9486fbd4190b8512efb0c262d3631e4dc26fe', 5, 'fec2b9c121e18f2762eac43b1cf4f270819efb605b50116b5213919fe6006089', true, NULL, false);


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
	(1, 1, '2026-12-29 21:52:22.277238+00', '\x8e8e5826cce4ce83a216dbe277ff9103db8bc6278dbbadbc13b4bfa4e1790c7f', NULL),
	(1, 3, '2026-12-29 21:52:22.27724+00', '\xcdfea3a6ee78839ac350563f9f8798807bb007c5a9fdb2ae22f5c9a81163a120', NULL),
	(2, 4, '2026-12-29 21:52:25.67471+00', '\x74f8e9385dd3b4b9b1c7c8f5e20579f0280cfb21d89e6fb270e0cb2b3ffdc0f6', NULL),
	(2, 6, '2026-12-29 21:52:25.674712+00', '\xbfd023113497718b7049561f8f623a94da15ef6874ef573961fc15a221d33ec9', NULL),
	(5, 8, '2026-12-29 21:52:26.709216+00', '\x876ff6a952177993b8cc323cf2d1c411723f5a97e8502e0c1e42f12531d1768d', NULL),
	(5, 10, '2026-12-29 21:52:26.709218+00', '\xb8e0a5eeae5881ada2527077cabc29156735f03ec95ddde9af291681e6158aab', NULL),
	(5, 24, '2026-12-29 21:52:28.109101+00', '\xc85c589662da443c6dbc31811b3416001f8dbc95c84e2e9625955cd152bd60a4', NULL);


--
-- Data for Name: sent_plan; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.sent_plan OVERRIDING SYSTEM VALUE VALUES
	(1, 2, 'invitation', '{"text": "", "items": [{"id": 1, "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Discharge the board?"}, "title": "Discharge the board?", "isMoved": false, "candidates": [], "isNominated": false}, {"id": 2, "text": "", "draft": {"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "scottish"}, "majority": null, "question": "Treasurer"}, "title": "Treasurer", "isMoved": false, "candidates": [], "isNominated": false}], "opens": "2026-12-29T22:52:22.58031+01:00", "place": "", "rules": {"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}, "terms": {"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}, "title": "Circular resolution", "until": "2027-01-05T22:52:00+01:00", "chairs": [1], "papers": []}', '{"1": "1", "2": "1", "3": "1", "4": "1", "5": "1", "6": "1"}', 9),
	(2, 3, 'invitation', '{"text": "", "items": [{"id": 1, "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Buy a boat?"}, "title": "Buy a boat?", "isMoved": false, "candidates": [], "isNominated": false}], "opens": "2026-12-29T22:52:26.117018+01:00", "place": "", "rules": {"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}, "terms": {"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}, "title": "Circular resolution", "until": "2027-01-05T22:52:00+01:00", "chairs": [1], "papers": []}', '{"1": "1", "2": "1", "3": "1", "4": "1", "5": "1", "6": "1"}', 12);


--
-- Data for Name: shared_minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: sign_in; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: site_member; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: stay; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.stay VALUES
	(4, 1, NULL, '2026-12-29 21:52:26.378387+00', NULL);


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
	(1, 2, 0, '2026-12-29 21:52:28.109087+00', NULL, NULL),
	(1, 3, 0, '2026-12-29 21:52:28.109087+00', NULL, NULL),
	(1, 4, 0, '2026-12-29 21:52:28.109087+00', NULL, NULL),
	(1, 5, 1, '2026-12-29 21:52:28.109087+00', NULL, NULL),
	(1, 6, 1, '2026-12-29 21:52:28.109087+00', NULL, NULL);


--
-- Data for Name: webhook; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: webhook_event; Type: TABLE DATA; Schema: plenum; Owner: -
--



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
	(1, 1, 1, '0', '2026-12-29 21:52:22.379+00', NULL, NULL, NULL, NULL, NULL),
	(1, 1, 2, '[1, 1, 0]', '2026-12-29 21:52:22.379+00', NULL, NULL, NULL, NULL, NULL),
	(1, 2, 1, '1', '2026-12-29 21:52:22.396+00', NULL, NULL, NULL, NULL, NULL),
	(1, 2, 2, '[0, 0, 1]', '2026-12-29 21:52:22.396+00', NULL, NULL, NULL, NULL, NULL),
	(1, 3, 1, '2', '2026-12-29 21:52:22.413+00', NULL, NULL, NULL, NULL, NULL),
	(1, 3, 2, '[1, 0, 1]', '2026-12-29 21:52:22.413+00', NULL, NULL, NULL, NULL, NULL),
	(1, 4, 1, '0', '2026-12-29 21:52:22.434+00', '2026-12-29', 'Organiser', NULL, NULL, NULL),
	(1, 4, 2, '[1, 1, 0]', '2026-12-29 21:52:22.434+00', '2026-12-29', 'Organiser', NULL, NULL, NULL),
	(4, 2, 1, '0', '2026-12-29 21:52:26.535+00', NULL, NULL, '7f9f319ad94678ce4d9c5d8c26663d44', NULL, NULL),
	(4, 2, 2, '[1, 1, 0]', '2026-12-29 21:52:26.535+00', NULL, NULL, '89f125ae2f183986851861b2ed304040', NULL, NULL),
	(4, 3, 1, '1', '2026-12-29 21:52:26.582+00', NULL, NULL, '7f9f319ad94678ce4d9c5d8c26663d44', NULL, NULL),
	(4, 3, 2, '[1, 0, 1]', '2026-12-29 21:52:26.582+00', NULL, NULL, '89f125ae2f183986851861b2ed304040', NULL, NULL),
	(4, 4, 1, '0', '2026-12-29 21:52:26.595+00', '2026-12-29', 'Organiser', '7f9f319ad94678ce4d9c5d8c26663d44', NULL, NULL),
	(4, 4, 2, '[1, 1, 0]', '2026-12-29 21:52:26.595+00', '2026-12-29', 'Organiser', '89f125ae2f183986851861b2ed304040', NULL, NULL),
	(5, 2, 1, '0', '2026-12-29 21:52:26.76+00', NULL, NULL, NULL, NULL, NULL),
	(5, 3, 1, '0', '2026-12-29 21:52:26.768+00', NULL, NULL, NULL, NULL, NULL),
	(5, 4, 1, '0', '2026-12-29 21:52:26.78+00', NULL, NULL, NULL, NULL, NULL),
	(5, 5, 1, '1', '2026-12-29 21:52:26.786+00', NULL, NULL, NULL, NULL, NULL),
	(5, 6, 1, '1', '2026-12-29 21:52:26.794+00', NULL, NULL, NULL, NULL, NULL),
	(5, 1, 1, '1', '2026-12-29 21:52:26.802+00', NULL, NULL, NULL, NULL, NULL);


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
	(1, 'Circular resolution', '2026-12-29 21:52:00+00', true, 1, 1, ''),
	(2, 'Circular resolution', '2026-12-29 21:52:22.58031+00', true, 1, 1, ''),
	(3, 'Circular resolution', '2026-12-29 21:52:26.117018+00', true, 1, 0, ''),
	(4, 'Annual meeting', '2027-01-19 21:52:00+00', true, 1, 0, ''),
	(5, 'Circular resolution', '2026-12-29 21:52:00+00', true, 1, 3, '');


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
	(1, '2026-12-29 21:52:22.277238+00', 'This meeting is now open', 1, NULL),
	(2, '2026-12-29 21:52:22.277239+00', 'Members on the roll: 6', 1, NULL),
	(3, '2026-12-29 21:52:22.27724+00', 'Fingerprint of the rules and the roll: 2e25-3412-a5da-5bf7-884c-c512-3008-9f0d', 1, NULL),
	(4, '2026-12-29 21:52:25.67471+00', 'This meeting is now open', 2, NULL),
	(5, '2026-12-29 21:52:25.674711+00', 'Members on the roll: 6', 2, NULL),
	(6, '2026-12-29 21:52:25.674712+00', 'Fingerprint of the rules and the roll: b625-0115-6872-c57b-5867-4fd9-fca1-acfd', 2, NULL),
	(7, '2026-12-29 21:52:26.378387+00', 'Member Ada Müller joined the meeting', 4, NULL),
	(8, '2026-12-29 21:52:26.709216+00', 'This meeting is now open', 5, NULL),
	(9, '2026-12-29 21:52:26.709217+00', 'Members on the roll: 6', 5, NULL),
	(10, '2026-12-29 21:52:26.709218+00', 'Fingerprint of the rules and the roll: 4ed9-0fa9-9baf-ce51-c405-e89a-ed8d-5103', 5, NULL),
	(11, '2026-12-29 21:52:28.109088+00', 'A new poll has been posted for Buy a boat?', 5, NULL),
	(12, '2026-12-29 21:52:28.109089+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 5', 5, NULL),
	(13, '2026-12-29 21:52:28.10909+00', 'Question 1 has a rule: Ada Müller is in the chair, and has only a casting vote', 5, NULL),
	(14, '2026-12-29 21:52:28.109091+00', 'Poll has completed', 5, NULL),
	(15, '2026-12-29 21:52:28.109092+00', 'Answer "Yes": 3 votes', 5, NULL),
	(16, '2026-12-29 21:52:28.109093+00', 'Answer "No": 2 votes', 5, NULL),
	(17, '2026-12-29 21:52:28.109094+00', 'Answer "Abstain": 0 votes', 5, NULL),
	(18, '2026-12-29 21:52:28.109095+00', 'Votes for Yes: Ben Ström, Cem Yılmaz, Dora Núñez', 5, NULL),
	(19, '2026-12-29 21:52:28.109096+00', 'Votes for No: Eva Lefèvre, Finn O’Neill', 5, NULL),
	(20, '2026-12-29 21:52:28.109097+00', 'Question 1: 0 of 5 did not vote', 5, NULL),
	(21, '2026-12-29 21:52:28.109098+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 5, NULL),
	(22, '2026-12-29 21:52:28.109099+00', 'Fingerprint of this vote: 0f70-6173-1238-3aab-1efc-72c6-5f9c-af2b', 5, NULL),
	(23, '2026-12-29 21:52:28.1091+00', 'Fingerprint of the minutes: 99af-ec44-6acb-a052-2f1e-bf62-3123-e04f', 5, NULL),
	(24, '2026-12-29 21:52:28.109101+00', 'This meeting is now finished', 5, NULL);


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
	(1, 'BtfaK2nXfzmatu1zNEfsS1jKdMoAhCrsmuX3O_RBJqFErqBy13Z_QQ', 1, 1, NULL, NULL, false),
	(2, 'hAoaelsw9sihmi5zrqlGlxesIOw57lrNa4fU_L5Wt3177IBkds5QMQ', 1, 2, NULL, NULL, false),
	(3, 'RUn7vLVw6-I8b-1kDF1gF6moXSCejAhht_Y3YQLWY6RknnCV2doU7w', 1, 3, NULL, NULL, false),
	(4, 'ISy_d2fFGrTKenzUsItfTlLgUJxSi-cxOxQjc7ngyD8zZmg9qoY8Sg', 1, 4, NULL, NULL, false),
	(5, 'u3nagDIy8mEbLTUiHwmrlLd0XD__iqKfkZb7Zv9Qwp4ORsUlnhWdFg', 1, 5, NULL, NULL, false),
	(6, '88NweN4H8Ru9L4YY_18ro4tBQAMOlwY4FDtaNnHt45jBIBY8etKcQg', 1, 6, NULL, NULL, false),
	(7, 'h4z56XTqNIVnSCPTNu-a8KuyEsvZO3rvjflzUOZcSY9qZbnLDDUVtw', 2, 1, NULL, NULL, false),
	(8, 'l9i7mxW8-UI46IbEELg5PzCTF8DvD8XLUD2AgKPktSW7GuQB7X6wAQ', 2, 2, NULL, NULL, false),
	(9, 'm7Lu2y4Hhw_7hlsoMXAThgiFz7rBNJPVVDjjbjCUfG1sDi4uFw1koQ', 2, 3, NULL, NULL, false),
	(10, 'Gx2BpXyIjlkiOsV4osL8iUxmScJUGFBjozLJaCL-EK9g3ni8bacJQw', 2, 4, NULL, NULL, false),
	(11, 'XBGlmkSUtISTfHbICNIO3Gg9JYrwK-IHuu-Gaqq5o_f5eZQgd4KiNQ', 2, 5, NULL, NULL, false),
	(12, 'wmgNMW1vtfX4kSNerPNOTaCfe3Ed_od_mYK34oQ0c-ElPMT0Vvpl6A', 2, 6, NULL, NULL, false),
	(13, 'Ue-5cH4k3QXDeZbOaUPP__koAGVfbgYj3t6wBUJKi1F3SgZJNZNSJg', 3, 1, NULL, NULL, false),
	(14, '43glm3O1vo5YjccL9HeFgy8pPrxga8b3s3iI4q8I-cBxoEV970QPSg', 3, 2, NULL, NULL, false),
	(15, 'kvYsDIoonAdKrFgHjiiIlfHZtCkYYmQuaEImJp6_YGSnGKT35KTGyg', 3, 3, NULL, NULL, false),
	(16, 'JgqMuDCiGUq0c0JT0wXbRhAKyhpurpmYGo2haarPuERXtHVp1wStXQ', 3, 4, NULL, NULL, false),
	(17, '-_cM3BzD8zknyqyGDU2yy7a22wEpiSZj55rmq04sAQ5yYWRo5cAD0w', 3, 5, NULL, NULL, false),
	(18, 'BIyNCjoNDjSJVynGgQZ56azcYbTa_Fd7YMI28lcmEVVD_5n2wiC5iA', 3, 6, NULL, NULL, false),
	(20, 'wf1G4W95Si89481mCS5l6d3--J1Drm_6MR2SkqH-zGIKn_LquZ7ulw', 4, 2, NULL, NULL, false),
	(21, 'bSOaTERn2S8xfp5YcnJVK09ObGCkjoIPF4HLuSVPe-voIKq79DjNDg', 4, 3, NULL, NULL, false),
	(22, 'E7_teBtiVyJTKbc5YU_QofxPBqi4c6Oz-xG1vNOAuaJWcNswxBTE6A', 4, 4, NULL, NULL, false),
	(23, '9xHpaIpDxhhoKaCeCz08fuwGGIqlGR_7-3oZUiYELAF5YQFnl7CrVw', 4, 5, NULL, NULL, false),
	(24, 'mfxDgFLPqhzBpLZ9usuxFc98ZwZxN6c6eQL9IQsLmMdQUxfFWvUAzA', 4, 6, NULL, NULL, false),
	(19, '70baAvX9OjPO2h21upwCQEISewLp7ai5Gjfb3CSwjyyJcHWkM-gQBw', 4, 1, NULL, NULL, true),
	(25, '0nXacpn5QCrzBD8vIltZdzAFUIG7VbJMFJm875acYrfi6xhOPPZOmg', 5, 1, NULL, NULL, false),
	(26, '8jw6Wzaqb1gR3h4lzohoUtggWS03ckKxYNhID7CWOCdbOitioF2ojA', 5, 2, NULL, NULL, false),
	(27, '8wRwSQZhc4lZHFOcOIBsgNvRxXX-2iy4ovCDjzseDrRRgaVWUHz6jA', 5, 3, NULL, NULL, false),
	(28, 'J_9uh6apSIlOuWb6pO3DGIZJ2fJtKqBtDVkatYrCBqyYYAZp0ZWBNQ', 5, 4, NULL, NULL, false),
	(29, 'JX_rz0K2khNuuYBh_94QB0aEs1SeMgnzePFGlAImj-l-LGCeBUQAeA', 5, 5, NULL, NULL, false),
	(30, 'ZU3CTqo025MjI862jJ4G-PW6tgBQcMvbq6d_8Vmb4eWYzCEDttL4NQ', 5, 6, NULL, NULL, false);


--
-- Name: activity_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.activity_id_seq', 19, true);


--
-- Name: api_token_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.api_token_id_seq', 1, false);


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
-- Name: api_request api_request_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.api_request
    ADD CONSTRAINT api_request_pkey PRIMARY KEY (key);


--
-- Name: api_token api_token_hash_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.api_token
    ADD CONSTRAINT api_token_hash_key UNIQUE (hash);


--
-- Name: api_token api_token_name_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.api_token
    ADD CONSTRAINT api_token_name_key UNIQUE (name);


--
-- Name: api_token api_token_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.api_token
    ADD CONSTRAINT api_token_pkey PRIMARY KEY (id);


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
-- Name: home_pass home_pass_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.home_pass
    ADD CONSTRAINT home_pass_pkey PRIMARY KEY (hash);


--
-- Name: identity identity_member_id_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.identity
    ADD CONSTRAINT identity_member_id_key UNIQUE (member_id);


--
-- Name: identity identity_organiser_id_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.identity
    ADD CONSTRAINT identity_organiser_id_key UNIQUE (organiser_id);


--
-- Name: identity identity_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.identity
    ADD CONSTRAINT identity_pkey PRIMARY KEY (id);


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
-- Name: operator_link operator_link_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.operator_link
    ADD CONSTRAINT operator_link_pkey PRIMARY KEY (hash);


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
-- Name: provider provider_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.provider
    ADD CONSTRAINT provider_pkey PRIMARY KEY (one);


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
-- Name: sign_in sign_in_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.sign_in
    ADD CONSTRAINT sign_in_pkey PRIMARY KEY (member_id, day, account);


--
-- Name: site_member site_member_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.site_member
    ADD CONSTRAINT site_member_pkey PRIMARY KEY (member_id);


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
-- Name: webhook_event webhook_event_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.webhook_event
    ADD CONSTRAINT webhook_event_pkey PRIMARY KEY (meeting_id, type, happened_at);


--
-- Name: webhook webhook_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.webhook
    ADD CONSTRAINT webhook_pkey PRIMARY KEY (one);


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
-- Name: identity_subject; Type: INDEX; Schema: plenum; Owner: -
--

CREATE UNIQUE INDEX identity_subject ON plenum.identity USING btree (subject, issuer, ((member_id IS NULL)));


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
-- Name: member_account; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX member_account ON plenum.member USING btree (lower((account COLLATE "C"))) WHERE (account IS NOT NULL);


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
-- Name: webhook_event_due; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX webhook_event_due ON plenum.webhook_event USING btree (due_at) WHERE (due_at IS NOT NULL);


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
-- Name: api_token note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.api_token REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{hash,organiser_id,created_at,used_at}');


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
-- Name: provider note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.provider REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{one}', '{label,down_since}');


--
-- Name: weight note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.weight REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{changed_by}');


--
-- Name: wording note_delete; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_delete AFTER DELETE ON plenum.wording REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{}');


--
-- Name: api_token note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.api_token REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{hash,organiser_id,created_at,used_at}');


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
-- Name: provider note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.provider REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{one}', '{label,down_since}');


--
-- Name: weight note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.weight REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{changed_by}');


--
-- Name: wording note_insert; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_insert AFTER INSERT ON plenum.wording REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{}');


--
-- Name: api_token note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.api_token REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{hash,organiser_id,created_at,used_at}');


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
-- Name: provider note_update; Type: TRIGGER; Schema: plenum; Owner: -
--

CREATE TRIGGER note_update AFTER UPDATE ON plenum.provider REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{one}', '{label,down_since}');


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
-- Name: api_token api_token_organiser_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.api_token
    ADD CONSTRAINT api_token_organiser_id_fkey FOREIGN KEY (organiser_id) REFERENCES plenum.organiser(id) ON DELETE CASCADE;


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
-- Name: home_pass home_pass_identity_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.home_pass
    ADD CONSTRAINT home_pass_identity_id_fkey FOREIGN KEY (identity_id) REFERENCES plenum.identity(id) ON DELETE CASCADE;


--
-- Name: identity identity_organiser_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.identity
    ADD CONSTRAINT identity_organiser_id_fkey FOREIGN KEY (organiser_id) REFERENCES plenum.organiser(id) ON DELETE CASCADE;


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
-- Name: site_member site_member_member_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.site_member
    ADD CONSTRAINT site_member_member_id_fkey FOREIGN KEY (member_id) REFERENCES plenum.member(member_id) ON DELETE CASCADE;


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


