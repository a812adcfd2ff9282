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
-- Name: act; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.act (
    meeting_id bigint NOT NULL,
    id bigint NOT NULL,
    act jsonb NOT NULL,
    done_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: act_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.act ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.act_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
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
    untold integer DEFAULT 0 NOT NULL,
    actor_id bigint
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
    used_at timestamp with time zone,
    reads_groups boolean DEFAULT true NOT NULL,
    reads_members boolean DEFAULT false NOT NULL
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
    record_after bigint DEFAULT 0 NOT NULL,
    opened_agenda jsonb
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
    postal_address text DEFAULT ''::text NOT NULL,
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
    attended_at timestamp with time zone,
    acted_at timestamp with time zone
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
    undone_by bigint,
    undone_before bigint,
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
-- Name: count_demand; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.count_demand (
    id integer NOT NULL,
    meeting_id bigint NOT NULL,
    poll_id integer NOT NULL,
    member_id bigint,
    name text NOT NULL,
    recorded_by text,
    demanded_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: count_demand_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.count_demand ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.count_demand_id_seq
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
    figures jsonb,
    worded jsonb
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
    typed_up_by text,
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
-- Name: form_request; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.form_request (
    id text NOT NULL,
    made integer,
    meeting_id bigint,
    member_id bigint,
    done_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: former_identity; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.former_identity (
    subject text NOT NULL,
    issuer text NOT NULL,
    member_id integer NOT NULL,
    ended_at timestamp with time zone NOT NULL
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
    client text,
    claim text,
    shown_as text NOT NULL,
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
-- Name: import_left_out; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.import_left_out (
    checksum bigint NOT NULL,
    is_caption boolean NOT NULL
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
    minutes_first_sent_at timestamp with time zone,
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
    is_task boolean,
    follow_up jsonb,
    followed_up_at timestamp with time zone,
    origin jsonb,
    relation text,
    separately boolean,
    CONSTRAINT item_kind_check CHECK ((kind = ANY (ARRAY['report'::text, 'motion'::text, 'amendment'::text, 'election'::text, 'other'::text]))),
    CONSTRAINT item_relation_check CHECK ((relation = ANY (ARRAY['clause'::text, 'rival'::text, 'independent'::text]))),
    CONSTRAINT item_state_check CHECK ((state = ANY (ARRAY['planned'::text, 'now'::text, 'done'::text, 'withdrawn'::text, 'postponed'::text])))
);


--
-- Name: item_act; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.item_act (
    meeting_id bigint NOT NULL,
    item_id integer NOT NULL,
    id bigint NOT NULL,
    member_id bigint,
    act jsonb NOT NULL,
    acted_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: item_act_id_seq; Type: SEQUENCE; Schema: plenum; Owner: -
--

ALTER TABLE plenum.item_act ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME plenum.item_act_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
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
-- Name: lockout; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.lockout (
    member_id integer,
    organiser_id integer,
    account text NOT NULL,
    cause text NOT NULL,
    noted_on date DEFAULT CURRENT_DATE NOT NULL,
    CONSTRAINT lockout_check CHECK ((num_nonnulls(member_id, organiser_id) = 1))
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
    incident jsonb NOT NULL,
    ids jsonb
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
    is_exception boolean DEFAULT false NOT NULL,
    is_resting boolean DEFAULT false NOT NULL,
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
    listed_as text,
    is_board boolean DEFAULT false NOT NULL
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
    is_listed boolean DEFAULT false NOT NULL,
    rewording text,
    was_approved_in_full boolean DEFAULT false NOT NULL,
    rereading text,
    CONSTRAINT minutes_rereading_check CHECK ((rereading = ANY (ARRAY['possible'::text, 'found'::text]))),
    CONSTRAINT minutes_rewording_check CHECK ((rewording = ANY (ARRAY['possible'::text, 'found'::text])))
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
    made_at timestamp with time zone DEFAULT clock_timestamp(),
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
-- Name: namesake; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.namesake (
    member_id integer NOT NULL,
    other_id integer NOT NULL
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
    CONSTRAINT office_role_check CHECK ((role = ANY (ARRAY['chair'::text, 'secretary'::text, 'teller'::text, 'checker'::text, 'usher'::text, 'signer'::text])))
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
    office jsonb,
    annulled jsonb,
    totals jsonb,
    held jsonb,
    advance jsonb,
    text text,
    wordings text[],
    items integer[],
    declared jsonb,
    demands_closed_at timestamp with time zone,
    hall_totals boolean,
    purpose text,
    subjects jsonb,
    correction text,
    CONSTRAINT poll_check CHECK (((ended_at IS NULL) = (ending IS NULL))),
    CONSTRAINT poll_ending_check CHECK ((ending = ANY (ARRAY['voted'::text, 'time'::text, 'ended'::text, 'finished'::text, 'aborted'::text]))),
    CONSTRAINT poll_kind_check CHECK ((kind = ANY (ARRAY['plain'::text, 'motion'::text, 'choice'::text, 'election'::text]))),
    CONSTRAINT poll_manner_check CHECK ((manner = ANY (ARRAY['hands'::text, 'paper'::text, 'assent'::text, 'declared'::text]))),
    CONSTRAINT poll_mode_check CHECK ((mode = ANY (ARRAY['named'::text, 'hidden'::text, 'secret'::text]))),
    CONSTRAINT poll_purpose_check CHECK ((purpose = ANY (ARRAY['motion'::text, 'clause'::text, 'amendment'::text, 'choice'::text, 'side'::text]))),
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
-- Name: postal_count; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.postal_count (
    meeting_id bigint NOT NULL,
    version integer NOT NULL,
    envelopes integer NOT NULL,
    counts jsonb,
    entered_by text NOT NULL,
    entered_by_chair bigint,
    is_confirmed boolean DEFAULT false NOT NULL,
    is_shared boolean DEFAULT false NOT NULL
);


--
-- Name: postal_slip; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.postal_slip (
    meeting_id bigint NOT NULL,
    member_id bigint NOT NULL,
    is_opened boolean DEFAULT false NOT NULL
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
    down_cause text,
    evidence text DEFAULT 'probe'::text NOT NULL,
    is_provoked boolean DEFAULT false NOT NULL,
    flooded_at timestamp with time zone,
    usual_faults jsonb,
    client text,
    CONSTRAINT provider_evidence_check CHECK ((evidence = ANY (ARRAY['probe'::text, 'signIn'::text, 'refuted'::text]))),
    CONSTRAINT provider_one_check CHECK (one)
);


--
-- Name: published_result; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.published_result (
    meeting_id bigint NOT NULL,
    code text NOT NULL,
    has_words boolean DEFAULT false NOT NULL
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
    is_difference boolean DEFAULT false NOT NULL,
    is_links_only boolean DEFAULT false NOT NULL,
    kept_at timestamp with time zone,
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
-- Name: short_outage; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.short_outage (
    meeting_id bigint NOT NULL,
    since timestamp with time zone NOT NULL,
    until timestamp with time zone NOT NULL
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
-- Name: timed_note; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.timed_note (
    meeting_id bigint NOT NULL,
    id integer NOT NULL,
    item_id integer,
    text text NOT NULL,
    hands jsonb,
    noted_by text NOT NULL,
    noted_at timestamp with time zone DEFAULT now() NOT NULL,
    corrected_by text,
    after_item integer,
    after_poll bigint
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
-- Name: unswept_activity; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.unswept_activity (
    one boolean DEFAULT true NOT NULL,
    CONSTRAINT unswept_activity_one_check CHECK (one)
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
-- Name: visitor; Type: TABLE; Schema: plenum; Owner: -
--

CREATE TABLE plenum.visitor (
    meeting_id bigint NOT NULL,
    name text NOT NULL,
    came timestamp with time zone DEFAULT clock_timestamp() NOT NULL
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
    tries integer DEFAULT 0 NOT NULL,
    incident_id bigint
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
-- Data for Name: act; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: activity; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.activity OVERRIDING SYSTEM VALUE VALUES
	(1, '2027-01-01 21:04:12.38404+00', 'organiser', 'Organiser', 'meetingAdded', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 5, 0, 0, 1),
	(2, '2027-01-01 21:04:12.764218+00', 'organiser', 'Organiser', 'planChanged', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 3, 0, 0, 1),
	(19, '2027-01-01 21:04:24.514539+00', 'organiser', 'Organiser', 'released', 5, 'Circular resolution', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(3, '2027-01-01 21:04:13.791752+00', 'organiser', 'Organiser', 'papersChanged', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(4, '2027-01-01 21:04:13.98979+00', 'organiser', 'Organiser', 'papersChanged', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(5, '2027-01-01 21:04:14.193612+00', 'organiser', 'Organiser', 'released', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(6, '2027-01-01 21:04:15.170272+00', 'organiser', 'Organiser', 'paperEntered', 1, 'Circular resolution', NULL, 4, NULL, NULL, 0, 0, 0, 1),
	(7, '2027-01-01 21:04:15.38756+00', 'organiser', 'Organiser', 'meetingAdded', 2, 'Circular resolution', NULL, NULL, NULL, NULL, 5, 0, 0, 1),
	(8, '2027-01-01 21:04:15.665165+00', 'organiser', 'Organiser', 'planChanged', 2, 'Circular resolution', NULL, NULL, NULL, NULL, 3, 0, 0, 1),
	(9, '2027-01-01 21:04:16.065794+00', 'organiser', 'Organiser', 'released', 2, 'Circular resolution', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(10, '2027-01-01 21:04:20.717758+00', 'organiser', 'Organiser', 'meetingAdded', 3, 'Circular resolution', NULL, NULL, NULL, NULL, 5, 0, 0, 1),
	(11, '2027-01-01 21:04:21.009312+00', 'organiser', 'Organiser', 'planChanged', 3, 'Circular resolution', NULL, NULL, NULL, NULL, 2, 0, 0, 1),
	(12, '2027-01-01 21:04:21.361782+00', 'organiser', 'Organiser', 'released', 3, 'Circular resolution', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(13, '2027-01-01 21:04:22.295924+00', 'organiser', 'Organiser', 'meetingAdded', 4, 'Annual meeting', NULL, NULL, NULL, NULL, 4, 0, 0, 1),
	(14, '2027-01-01 21:04:23.080348+00', 'organiser', 'Organiser', 'papersChanged', 4, 'Annual meeting', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(15, '2027-01-01 21:04:23.165179+00', 'organiser', 'Organiser', 'papersChanged', 4, 'Annual meeting', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(16, '2027-01-01 21:04:23.528514+00', 'organiser', 'Organiser', 'paperEntered', 4, 'Annual meeting', NULL, 4, NULL, NULL, 0, 0, 0, 1),
	(17, '2027-01-01 21:04:23.974894+00', 'organiser', 'Organiser', 'meetingAdded', 5, 'Circular resolution', NULL, NULL, NULL, NULL, 5, 0, 0, 1),
	(18, '2027-01-01 21:04:24.26938+00', 'organiser', 'Organiser', 'planChanged', 5, 'Circular resolution', NULL, NULL, NULL, NULL, 2, 0, 0, 1);


--
-- Data for Name: activity_change; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.activity_change VALUES
	(1, 'assembly', '1', NULL, 1, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(13, 'assembly', '4', NULL, 4, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(1, 'membership_meeting', '1', 'Circular resolution', 1, NULL, NULL, '{"name": "Circular resolution", "allmembers": true, "dateandtime": "2027-01-01T22:04:00+01:00"}'),
	(1, 'long_vote', '1', NULL, 1, NULL, NULL, '{"text": "", "until": "2027-01-08T22:04:00+01:00"}'),
	(13, 'membership_meeting', '4', 'Annual meeting', 4, NULL, NULL, '{"name": "Annual meeting", "allmembers": true, "dateandtime": "2027-01-22T22:04:00+01:00"}'),
	(18, 'long_vote', '5', NULL, 5, NULL, '{}', '{"terms": {"names": "shown", "isFinal": false, "showsTotals": false, "endsWhenDecided": false}}'),
	(1, 'details', '1', NULL, 1, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": ""}'),
	(1, 'membership_meeting_meetingadmins', '1 1', NULL, 1, 1, NULL, '{}'),
	(2, 'item', '1 1', 'Buy a boat?', 1, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}, "mover": "", "notes": "", "state": "planned", "title": "Buy a boat?", "position": 1, "proposed": false, "candidates": []}'),
	(2, 'item', '1 2', 'Board', 1, NULL, NULL, '{"kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "election": {"seats": 2, "method": "limited"}, "question": "Board"}, "mover": "", "notes": "", "state": "planned", "title": "Board", "position": 2, "proposed": false, "candidates": []}'),
	(2, 'long_vote', '1', NULL, 1, NULL, '{}', '{"terms": {"names": "shown", "isFinal": false, "showsTotals": false, "endsWhenDecided": false}}'),
	(3, 'attachment', '1', 'Statutes.pdf', 1, NULL, NULL, '{"name": "Statutes.pdf", "bytes": 288, "sha256": "e58cb46fde2ff3c6cd357c84c7c536fb6da591dbab19c48aac0af9e123773c70", "is_late": false, "added_at": "2027-01-01T22:04:13.829212+01:00", "meeting_id": 1, "is_filed_later": false}'),
	(4, 'attachment', '2', 'Kostenübersicht.pdf', 1, NULL, NULL, '{"name": "Kostenübersicht.pdf", "bytes": 296, "sha256": "faedc9202fe2f2121132eac699b0d4750e14d6c0c35aefe89a77dd53b2ff9d80", "is_late": false, "item_id": 1, "added_at": "2027-01-01T22:04:14.120885+01:00", "meeting_id": 1, "is_filed_later": false}'),
	(13, 'details', '4', NULL, 4, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": ""}'),
	(13, 'membership_meeting_meetingadmins', '4 1', NULL, 4, 1, NULL, '{}'),
	(15, 'attachment', '4', 'Kostenübersicht.pdf', 4, NULL, NULL, '{"name": "Kostenübersicht.pdf", "bytes": 296, "sha256": "fda54751ad8e8f1044c440f983d513394332ad6996088b4d6b9175b569df3610", "is_late": false, "item_id": 1, "added_at": "2027-01-01T22:04:23.177875+01:00", "meeting_id": 4, "is_filed_later": false}'),
	(17, 'assembly', '5', NULL, 5, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(17, 'membership_meeting', '5', 'Circular resolution', 5, NULL, NULL, '{"name": "Circular resolution", "allmembers": true, "dateandtime": "2027-01-01T22:04:00+01:00"}'),
	(17, 'long_vote', '5', NULL, 5, NULL, NULL, '{"text": "", "until": "2027-01-08T22:04:00+01:00"}'),
	(17, 'details', '5', NULL, 5, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": ""}'),
	(17, 'membership_meeting_meetingadmins', '5 1', NULL, 5, 1, NULL, '{}'),
	(18, 'item', '5 1', 'Buy a boat?', 5, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}, "mover": "", "notes": "", "state": "planned", "title": "Buy a boat?", "position": 1, "proposed": false, "candidates": []}'),
	(7, 'membership_meeting', '2', 'Circular resolution', 2, NULL, NULL, '{"name": "Circular resolution", "allmembers": true, "dateandtime": "2027-01-02T22:04:00+01:00"}'),
	(5, 'item', '1 1', 'Buy a boat?', 1, NULL, '{"draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}}', '{"draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}}'),
	(7, 'assembly', '2', NULL, 2, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(7, 'details', '2', NULL, 2, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": ""}'),
	(7, 'long_vote', '2', NULL, 2, NULL, NULL, '{"text": "", "until": "2027-01-08T22:04:00+01:00"}'),
	(7, 'membership_meeting_meetingadmins', '2 1', NULL, 2, 1, NULL, '{}'),
	(8, 'item', '2 1', 'Discharge the board?', 2, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Discharge the board?"}, "mover": "", "notes": "", "state": "planned", "title": "Discharge the board?", "position": 1, "proposed": false, "candidates": []}'),
	(8, 'item', '2 2', 'Treasurer', 2, NULL, NULL, '{"kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "election": {"seats": 1, "method": "scottish"}, "question": "Treasurer"}, "mover": "", "notes": "", "state": "planned", "title": "Treasurer", "position": 2, "proposed": false, "candidates": []}'),
	(8, 'long_vote', '2', NULL, 2, NULL, '{}', '{"terms": {"names": "secret", "isFinal": false, "showsTotals": false, "endsWhenDecided": false}}'),
	(10, 'assembly', '3', NULL, 3, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(10, 'membership_meeting', '3', 'Circular resolution', 3, NULL, NULL, '{"name": "Circular resolution", "allmembers": true, "dateandtime": "2027-01-02T22:04:00+01:00"}'),
	(10, 'long_vote', '3', NULL, 3, NULL, NULL, '{"text": "", "until": "2027-01-08T22:04:00+01:00"}'),
	(10, 'details', '3', NULL, 3, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": ""}'),
	(10, 'membership_meeting_meetingadmins', '3 1', NULL, 3, 1, NULL, '{}'),
	(11, 'item', '3 1', 'Buy a boat?', 3, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}, "mover": "", "notes": "", "state": "planned", "title": "Buy a boat?", "position": 1, "proposed": false, "candidates": []}'),
	(11, 'long_vote', '3', NULL, 3, NULL, '{}', '{"terms": {"names": "secret", "isFinal": false, "showsTotals": false, "endsWhenDecided": false}}'),
	(14, 'attachment', '3', 'Statutes.pdf', 4, NULL, NULL, '{"name": "Statutes.pdf", "bytes": 288, "sha256": "872e4c3c8d81ecd689770d2830a148d7e7bc5fa1cd9aa340a0eb679ddf1d2771", "is_late": false, "added_at": "2027-01-01T22:04:23.107435+01:00", "meeting_id": 4, "is_filed_later": false}'),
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
	(2, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2027-01-01 21:04:15.38756+00', '2027-01-01 21:04:19.228391+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0, '[{"id": 1, "kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Discharge the board?"}, "title": "Discharge the board?", "whole": "Discharge the board?", "parent": null, "candidates": []}, {"id": 2, "kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "scottish"}, "majority": null, "question": "Treasurer"}, "title": "Treasurer", "whole": "Treasurer", "parent": null, "candidates": []}]'),
	(3, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2027-01-01 21:04:20.717758+00', NULL, NULL, NULL, NULL, 0, NULL),
	(1, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2027-01-01 21:04:12.38404+00', '2027-01-01 21:04:14.193612+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0, '[{"id": 1, "kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Buy a boat?"}, "title": "Buy a boat?", "whole": "Buy a boat?", "parent": null, "candidates": []}, {"id": 2, "kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "repeats": null, "election": {"seats": 2, "method": "limited"}, "majority": null, "question": "Board"}, "title": "Board", "whole": "Board", "parent": null, "candidates": []}]'),
	(4, '{"call": 1, "preset": "fr-copro", "quorum": null, "source": "France, loi du 10 juillet 1965: article 17-1 A (postal votes; a yes to an amended motion counts as absent), 22 (votes are shares; three proxies), 24 (majority of the votes cast), 25 (majority of all shares), 26 (most owners and two thirds of all shares); décret du 17 mars 1967: article 9 bis (forms are due three clear days before), 14-1 (a form gives way to the owner or their proxy). Left out: the second votes of articles 25-1 and 26-1, which the chair puts; cutting an owner of more than half down to the others’ sum; more than three proxies within 10 % of the votes; charges of a part of the building; moving the last day for forms off a weekend or holiday; the owners’ addresses and lots in the attendance sheet.", "advance": {"days": 3, "form": "fr-copro", "quorum": true, "amended": "yesLapses", "byHolder": true, "otherNames": "stand", "replacedBy": "attending"}, "version": 1, "mandates": {"until": "end", "guests": true, "allowed": true, "presence": "suspends", "perHolder": 3}, "elections": {"order": "name", "method": "each"}, "firstCall": null, "majorities": {"ordinary": {"by": "shares", "tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "article25": {"by": "shares", "tie": "fails", "base": "entitled", "need": [1, 2], "atLeast": false}, "article26": {"and": {"by": "shares", "base": "entitled", "need": [2, 3], "atLeast": true}, "tie": "fails", "base": "entitled", "need": [1, 2], "atLeast": false}, "toBeElected": {"by": "shares", "tie": "fails", "base": "entitled", "need": [1, 2], "atLeast": false}}, "noticeDays": 21, "secondCall": null, "signatures": ["chair", "secretary", "teller", "teller"], "latecomersVote": true}', 1, '2027-01-01 21:04:22.742321+00', NULL, NULL, NULL, NULL, 0, NULL),
	(5, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true, "castingVoteOnly": true}', 0, '2027-01-01 21:04:23.974894+00', '2027-01-01 21:04:24.514539+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', '{"format":"plenum-minutes-4","edition":2,"version":1,"previous":null,"key":null,"meeting":{"id":5,"name":"Circular resolution","scheduled":"2027-01-01T22:04:00+01:00","timezone":"Europe/Paris"},"details":{"association":"","kind":"","place":"","timezone":"UTC"},"long":{"text":"","terms":{"names":"shown","preset":null,"isFinal":false,"turnout":null,"majority":null,"showsTotals":false,"endsWhenDecided":false},"until":"2027-01-01T22:04:25+01:00","voted":{"members":5,"onPaper":0},"closed":"2027-01-01T22:04:25+01:00","ending":"time","incidents":[],"isChairLeftOut":true},"opened":"2027-01-01T22:04:24+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":{"at":"vote","need":[1,2],"atLeast":true,"represented":true},"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"latecomersVote":true,"castingVoteOnly":true},"opening":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":6,"represented":0},"roll":{"size":6,"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724"},"entitled":6,"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"","label":"1","moved":null,"mover":"","notes":"","state":"done","title":"Buy a boat?","parent":null,"isProposal":false}],"rollChanges":[],"attendance":[],"mandates":[],"polls":[{"id":1,"question":"Buy a boat?","answers":["Yes","No","Abstain"],"ending":"time","opened":"2027-01-01T22:04:24+01:00","closes":"2027-01-01T22:04:25+01:00","ended":"2027-01-01T22:04:25+01:00","voters":5,"present":5,"by":{"id":1,"name":"Ada Müller"},"tally":[3,2,0],"item":1,"votes":[{"id":2,"name":"Ben Ström","answer":0,"by":null},{"id":3,"name":"Cem Yılmaz","answer":0,"by":null},{"id":4,"name":"Dora Núñez","answer":0,"by":null},{"id":5,"name":"Eva Lefèvre","answer":1,"by":null},{"id":6,"name":"Finn O’Neill","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":6,"presiding":{"name":"Ada Müller","member":1},"represented":0},"outcome":{"no":2,"of":5,"yes":3,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[3,2,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":5,"notVoted":0,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":2,"name":"Ben Ström","holder":null},{"id":3,"name":"Cem Yılmaz","holder":null},{"id":4,"name":"Dora Núñez","holder":null},{"id":5,"name":"Eva Lefèvre","holder":null},{"id":6,"name":"Finn O’Neill","holder":null}],"standing":{"roll":{"size":6,"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724"},"proxies":[],"text":""},"superseded":[],"ballots":null}],"seals":[{"line":8,"hash":"a8b51361648ace8b1a3e1d8a06496b521e2031a0490455d366a2f2a968ce3229","isChanged":false},{"line":10,"hash":"87a67579e9f595dd9b5a6e45cae193e5cb9ccfc99072445e51f061a2dec8e205","isChanged":false}],"chairs":["Ada Müller"],"acts":[]}', 0, '[{"id": 1, "kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Buy a boat?"}, "title": "Buy a boat?", "whole": "Buy a boat?", "parent": null, "candidates": []}]');


--
-- Data for Name: association; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.association VALUES
	(true, '', 'en', NULL, 'http://127.0.0.1:27980', '2027-01-01 21:04:09.839268+00', false, '', '', '');


--
-- Data for Name: attachment; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.attachment OVERRIDING SYSTEM VALUE VALUES
	(1, 1, NULL, 'Statutes.pdf', 'e58cb46fde2ff3c6cd357c84c7c536fb6da591dbab19c48aac0af9e123773c70', '2027-01-01 21:04:13.829212+00', 288, false, false),
	(2, 1, 1, 'Kostenübersicht.pdf', 'faedc9202fe2f2121132eac699b0d4750e14d6c0c35aefe89a77dd53b2ff9d80', '2027-01-01 21:04:14.120885+00', 296, false, false),
	(3, 4, NULL, 'Statutes.pdf', '872e4c3c8d81ecd689770d2830a148d7e7bc5fa1cd9aa340a0eb679ddf1d2771', '2027-01-01 21:04:23.107435+00', 288, false, false),
	(4, 4, 1, 'Kostenübersicht.pdf', 'fda54751ad8e8f1044c440f983d513394332ad6996088b4d6b9175b569df3610', '2027-01-01 21:04:23.177875+00', 296, false, false);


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
	(4, 1, '2027-01-01 21:04:22.56809+00', NULL, NULL, NULL);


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
	('182ccba3-39c7-4f11-b2cf-4ed1d39d9a0a', '\x739e7932d12e40e188d9c18eb1d02d90dc475f3a9bd54610a4a96bde3a056b64');


--
-- Data for Name: code_tries; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(4, 1, 'ask-45', '2027-01-01 21:04:22.742321+00'),
	(4, 1, 'ask-46', '2027-01-01 21:04:22.82935+00'),
	(4, 1, 'ask-47', '2027-01-01 21:04:22.910846+00'),
	(4, 1, 'ask-48', '2027-01-01 21:04:22.979922+00');


--
-- Data for Name: comment; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: count_demand; Type: TABLE DATA; Schema: plenum; Owner: -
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
	(1, '', '', '', 'UTC', '', '', NULL, '{}', false, NULL),
	(2, '', '', '', 'UTC', '', '', NULL, '{}', false, NULL),
	(3, '', '', '', 'UTC', '', '', NULL, '{}', false, NULL),
	(4, '', '', '', 'UTC', '', '', NULL, '{}', false, NULL),
	(5, '', '', '', 'UTC', '', '', NULL, '{}', false, NULL);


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
	(2, 'voting', 'Ed25519', 3, 2, 2, '{"version":1,"description":"","name":"Circular resolution","group":"Ed25519","public_key":"09af51116e22175bfadf94d226387fb09a58515453181df436b8a0bd6680db8d","questions":[{"answers":["Yes","No","Abstain"],"blank":true,"min":1,"max":1,"question":"Discharge the board?"},{"type":"NonHomomorphic","value":{"answers":["Ann","Bo","Cy"],"question":"Treasurer"}}],"uuid":"Abn1BAnUukMAwu"}', '4enKNt7yAq4yh/y4mguQozcXO2yLoYhFUTPPy3cjr9k', 1798837459, '3502303465189302607133727972393768652068280010019707880713535323569220047437', true, NULL, NULL, NULL, 'a167acfb-7ee1-4eae-968a-aa4884fc314e', 'Abn1BAnUukMAwu', '{"pok":{"challenge":"5690031758417035724226576334351581527524041338730435631781319127771691775382","response":"1110953694157854996613267479523750362837108146998049076261100957381713246326"},"public_key":"ad7c2085934631133debad84a71e3d624cd55655f5bd8c05334eb0a304eb30d9"}', NULL, NULL, NULL, '[["Single",{"pok":{"challenge":"5690031758417035724226576334351581527524041338730435631781319127771691775382","response":"1110953694157854996613267479523750362837108146998049076261100957381713246326"},"public_key":"ad7c2085934631133debad84a71e3d624cd55655f5bd8c05334eb0a304eb30d9"}],["Pedersen",{"threshold":2,"certs":[{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":1},\"verification\":\"82642eebf9273004798a0f49e7e7bacda6030fa86b55ce856a5aeabcf4a44897\",\"encryption\":\"8f9e7b30ba60fa095443668c30a354474913f150b7dfefb097554951d25703a1\"}","signature":{"challenge":"2526330464441693498526958471903391159395054582274849432606845057515436829958","response":"4237587384682153582615633953365048746701227047477319048971484411156505420541"}},{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":2},\"verification\":\"41b63eb7b670c90622110167af8cfec8967c877c86f5e8df202e4723b9789425\",\"encryption\":\"f34b411cd3e833d66a694971f1484e601fea2d277afdc5c2421f2efffed4a91d\"}","signature":{"challenge":"3181182826446990172037206805219552402888136455178852295273159729911969433276","response":"3893862084354599994711054661183553624888318132657156046147518410334744912574"}},{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":3},\"verification\":\"4287906d66b3663e8351ceb9793b69fd2c45461420161cf439149d21b44b570a\",\"encryption\":\"ac74e377569fde2338c839546e99882d2ae30c02f1605c97e0734d02c8d31de0\"}","signature":{"challenge":"5344864131352962633459054571382835016626431258349494690592732602250436407792","response":"2990844049919084598869718875423708150401568203464824387198555110404343144283"}}],"coefexps":[{"message":"{\"coefexps\":[\"7e674e8cefa8140cb070de3bd5d20bec4d65128812130036a54b5430756327cc\",\"0f6bcd3dc2323432d9a2a364242f6eaf429aff2585faf8c14528c494d1e722df\"]}","signature":{"challenge":"7120409468777239727280216352359245241519472222173107810486800420016045814488","response":"5958808561006910743609407442403161828701715303074580231813300329956783902225"}},{"message":"{\"coefexps\":[\"7183e707b1c18ebd2bd1be5bd7125eb37315f6ed43aa5ece0e6bde77c3cc9254\",\"977458576c1ee97029d7b3987c0f7e136ae932d868c04ae849ae63ff2489a195\"]}","signature":{"challenge":"1475633990098856765269556777965326804235593617799992724269965214034865666316","response":"4403371097408407585965280200151650291062614151393222344871200144196006220969"}},{"message":"{\"coefexps\":[\"5df62aee4cf497c782ec1e42361dbfd35d2409392213f828669248c18b881db7\",\"09d5c5ee0ef49c1d1dd53f4db03a65517d5235ab10334234fb1fe58e379a1941\"]}","signature":{"challenge":"6411826982594614344511435496504267776969243594711876873308069679282242491004","response":"3732568041289180572628836187068624390881317003297408576741461781515149310585"}}],"signatures":[{"challenge":"5996076090952464798590465382630490364203107661036786952775495543418598902977","response":"6848098136178184697580949270438275243530223572773101428701662674550557936940"},{"challenge":"6440091345585273918140477691596737764970183144438685082178168174178768743479","response":"7126333541342136691681349165927660128943719859358013437564512238418972192477"},{"challenge":"6263398327559692917208613773038439373474929187672905543622512703836240427680","response":"3916256434988372302397465995085641093825628889508258784060234774109997892038"}],"verification_keys":[{"pok":{"challenge":"7219533618419493399327749271719661258149484517075808834972989693152291098793","response":"4188337609808763066542522593112516842347934825554941319904748565242282680948"},"public_key":"9bd232325acfebe46f58641865d78e86752623ac1e8f4837ba6b090814da5a6d","signature":{"challenge":"1573978332137650764242735490920531017157475452648426067843644584619974282930","response":"1548907281110969941119451416209971407391168391261678320688564186733527453078"}},{"pok":{"challenge":"5432794042824327920793556347554501418021323273026814216271966851906504959353","response":"1242724948463649346822291793846520926191913264251525265417814271706254964411"},"public_key":"4ee95bb1d6a6188b0a4dd1564b56645558fc08c3f81abbbc3c7d6df1dc2cea57","signature":{"challenge":"5346810368481525469745868783551652004300000087828442759050059903641254144898","response":"1572334428150487146876816219070395396969907978227871948905454780289895195095"}},{"pok":{"challenge":"3518127052049940514856870998715247506344221658460149761243514612156031625005","response":"2646262471896440563439657683147762548791658798439880807095566425204561318775"},"public_key":"4b8f5c99015eb5f6e6c42af70e0d7d159718942995d5b8640180043fcfb4e457","signature":{"challenge":"6041804228363907789091791047034645028643017340049896233728743137456820610835","response":"4915984256524327734238787775787105123478454088525347264119221828076242502988"}}]}]]', false, NULL, NULL, NULL, NULL, NULL, 0, '2027-01-01 21:04:19.142438+00'),
	(3, 'keys', 'Ed25519', 3, 2, 2, NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, 'fb2de9d4-6294-46f6-8595-b4034389e51d', NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, 'polynomial 2  2027-01-01T21:04:21.336Z', '2027-01-01 21:04:21.869418+00', '2027-01-01 21:34:21.869418+00', 0, '2027-01-01 21:04:22.21157+00');


--
-- Data for Name: election_credential; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.election_credential VALUES
	(2, 'f33cde0ddda9e351e082e322485441a8aff81672c20e87cccf505df001d60924', 'x6C6i-yqD1jh-KukiM-NEJjPx', NULL, NULL, NULL, NULL, 0),
	(2, '75598e746a1e5a9cf8b0f4dd9233b1fecbc1e2a8451e32fe41158c4cb1d2b86f', 'gj6fw-XAVDqd-ihnpJ-X8v7cX', NULL, NULL, NULL, NULL, 0),
	(2, '7899206f4bf698f6e55033dffbae1883d3007131d8179b805434ab2e47be9c9f', '7iDjY-GtFLkg-Jwor8-aTtfKd', NULL, NULL, NULL, NULL, 0),
	(2, '21ed241fae4cd0e8bb3fc26f9f79e045bb70be378286a1815799fcb6c4f07fc4', 'rNfix-AKFNq7-CVPGf-anYCLg', NULL, NULL, NULL, NULL, 0),
	(2, '1d4524b3fa8daac85bd99f5de07613cc71755f5cd3f11098be6792107b7e4d74', 'rFzqc-7bwBzW-dhSg5-vTdPhM', NULL, NULL, NULL, NULL, 0),
	(2, 'eb4214388373071743e3abdaa6212acf6b3fc490f1805a5333f6f5bb49df845b', 'V3bv1-EPJPgJ-jNewa-Q1uZqw', NULL, 4, NULL, NULL, 0),
	(2, '18ae1704b42c90d32c16fbd019595651114db62f27862ff8eb41071a37a0ed97', 'HCW7r-gDiFpg-AyVu3-n6zEwN', NULL, 5, NULL, NULL, 0),
	(2, '9d829a2ec66252c022f8b42b72224e9cbf647825251c6773cf278e8fa967b5d0', 'QtmUZ-nrvJah-1LJ5G-5nKr9u', NULL, 6, NULL, NULL, 0),
	(2, 'ed5d31e4a05717f04c17cd4c74710f5f178dc6d0b2e9f678635b08dcf6ff6cc4', 'tWMew-CEtNVw-8b6BZ-zwGgkN', NULL, 1, '0zHem6iRB5q0KR/VJNNvMUpkLpSBhjhWxfynpY8HCTc', '2027-01-01 21:04:20.006+00', 1),
	(2, '4c2e991142e5faf3e8100ce44b1f6a3a4b3f61499af62d76811da67621126533', 'KMFix-JRb4Eg-5JXLg-G3hDxt', NULL, 2, 'aZXIq9qmV7NisYwPC+LxSvQq8BoNf076ydj3ZykNflc', '2027-01-01 21:04:20.304+00', 1),
	(2, '0838b9c8c08d4afff1d5f09a08d08f1d456e86e4225fd3d75ccd1bef4eba0c33', 'wB99k-x3XxDN-s5iCR-xsVgYL', NULL, 3, 'Kw+yRrN6ROsJBcXX2sSroWR9FXz3qqVUeb1DmqT3mHs', '2027-01-01 21:04:20.526+00', 1);


--
-- Data for Name: election_event; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.election_event VALUES
	(2, 0, 'defb31486e48654ea315927049aaf77028edd92fca37b9c29f12565cfb01170f', NULL, '\x42454c454e494f530000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303030343600313533313630313233323300303035373034002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b2276657273696f6e223a312c2274696d657374616d70223a2231373938383337343539227d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000653165396361333664656632303261653332383766636238396130623930613333373137336236633862613138383435353133336366636237373233616664392e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303035373400313533313630313233323300303137343131002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b2276657273696f6e223a312c226465736372697074696f6e223a22222c226e616d65223a2243697263756c6172207265736f6c7574696f6e222c2267726f7570223a2245643235353139222c227075626c69635f6b6579223a2230396166353131313665323231373562666164663934643232363338376662303961353835313534353331383164663433366238613062643636383064623864222c227175657374696f6e73223a5b7b22616e7377657273223a5b22596573222c224e6f222c224162737461696e225d2c22626c616e6b223a747275652c226d696e223a312c226d6178223a312c227175657374696f6e223a224469736368617267652074686520626f6172643f227d2c7b2274797065223a224e6f6e486f6d6f6d6f7270686963222c2276616c7565223a7b22616e7377657273223a5b22416e6e222c22426f222c224379225d2c227175657374696f6e223a22547265617375726572227d7d5d2c2275756964223a2241626e3142416e55756b4d417775227d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000323262373135316336636236323365353634333537396637346638343432653839636464376136333431613861656161656634623332306436646230376338322e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030313132353300313533313630313233323300303137323531002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000005b5b2253696e676c65222c7b22706f6b223a7b226368616c6c656e6765223a2235363930303331373538343137303335373234323236353736333334333531353831353237353234303431333338373330343335363331373831333139313237373731363931373735333832222c22726573706f6e7365223a2231313130393533363934313537383534393936363133323637343739353233373530333632383337313038313436393938303439303736323631313030393537333831373133323436333236227d2c227075626c69635f6b6579223a2261643763323038353933343633313133336465626164383461373165336436323463643535363535663562643863303533333465623061333034656233306439227d5d2c5b22506564657273656e222c7b227468726573686f6c64223a322c226365727473223a5b7b226d657373616765223a227b5c22636f6e746578745c223a7b5c2267726f75705c223a5c22456432353531395c222c5c2273697a655c223a332c5c227468726573686f6c645c223a322c5c22696e6465785c223a317d2c5c22766572696669636174696f6e5c223a5c22383236343265656266393237333030343739386130663439653765376261636461363033306661383662353563653835366135616561626366346134343839375c222c5c22656e6372797074696f6e5c223a5c22386639653762333062613630666130393534343336363863333061333534343734393133663135306237646665666230393735353439353164323537303361315c227d222c227369676e6174757265223a7b226368616c6c656e6765223a2232353236333330343634343431363933343938353236393538343731393033333931313539333935303534353832323734383439343332363036383435303537353135343336383239393538222c22726573706f6e7365223a2234323337353837333834363832313533353832363135363333393533333635303438373436373031323237303437343737333139303438393731343834343131313536353035343230353431227d7d2c7b226d657373616765223a227b5c22636f6e746578745c223a7b5c2267726f75705c223a5c22456432353531395c222c5c2273697a655c223a332c5c227468726573686f6c645c223a322c5c22696e6465785c223a327d2c5c22766572696669636174696f6e5c223a5c22343162363365623762363730633930363232313130313637616638636665633839363763383737633836663565386466323032653437323362393738393432355c222c5c22656e6372797074696f6e5c223a5c22663334623431316364336538333364363661363934393731663134383465363031666561326432373761666463356332343231663265666666656434613931645c227d222c227369676e6174757265223a7b226368616c6c656e6765223a2233313831313832383236343436393930313732303337323036383035323139353532343032383838313336343535313738383532323935323733313539373239393131393639343333323736222c22726573706f6e7365223a2233383933383632303834333534353939393934373131303534363631313833353533363234383838333138313332363537313536303436313437353138343130333334373434393132353734227d7d2c7b226d657373616765223a227b5c22636f6e746578745c223a7b5c2267726f75705c223a5c22456432353531395c222c5c2273697a655c223a332c5c227468726573686f6c645c223a322c5c22696e6465785c223a337d2c5c22766572696669636174696f6e5c223a5c22343238373930366436366233363633653833353163656239373933623639666432633435343631343230313631636634333931343964323162343462353730615c222c5c22656e6372797074696f6e5c223a5c22616337346533373735363966646532333338633833393534366539393838326432616533306330326631363035633937653037333464303263386433316465305c227d222c227369676e6174757265223a7b226368616c6c656e6765223a2235333434383634313331333532393632363333343539303534353731333832383335303136363236343331323538333439343934363930353932373332363032323530343336343037373932222c22726573706f6e7365223a2232393930383434303439393139303834353938383639373138383735343233373038313530343031353638323033343634383234333837313938353535313130343034333433313434323833227d7d5d2c22636f656665787073223a5b7b226d657373616765223a227b5c22636f6566657870735c223a5b5c22376536373465386365666138313430636230373064653362643564323062656334643635313238383132313330303336613534623534333037353633323763635c222c5c22306636626364336463323332333433326439613261333634323432663665616634323961666632353835666166386331343532386334393464316537323264665c225d7d222c227369676e6174757265223a7b226368616c6c656e6765223a2237313230343039343638373737323339373237323830323136333532333539323435323431353139343732323232313733313037383130343836383030343230303136303435383134343838222c22726573706f6e7365223a2235393538383038353631303036393130373433363039343037343432343033313631383238373031373135333033303734353830323331383133333030333239393536373833393032323235227d7d2c7b226d657373616765223a227b5c22636f6566657870735c223a5b5c22373138336537303762316331386562643262643162653562643731323565623337333135663665643433616135656365306536626465373763336363393235345c222c5c22393737343538353736633165653937303239643762333938376330663765313336616539333264383638633034616538343961653633666632343839613139355c225d7d222c227369676e6174757265223a7b226368616c6c656e6765223a2231343735363333393930303938383536373635323639353536373737393635333236383034323335353933363137373939393932373234323639393635323134303334383635363636333136222c22726573706f6e7365223a2234343033333731303937343038343037353835393635323830323030313531363530323931303632363134313531333933323232333434383731323030313434313936303036323230393639227d7d2c7b226d657373616765223a227b5c22636f6566657870735c223a5b5c22356466363261656534636634393763373832656331653432333631646266643335643234303933393232313366383238363639323438633138623838316462375c222c5c22303964356335656530656634396331643164643533663464623033613635353137643532333561623130333334323334666231666535386533373961313934315c225d7d222c227369676e6174757265223a7b226368616c6c656e6765223a2236343131383236393832353934363134333434353131343335343936353034323637373736393639323433353934373131383736383733333038303639363739323832323432343931303034222c22726573706f6e7365223a2233373332353638303431323839313830353732363238383336313837303638363234333930383831333137303033323937343038353736373431343631373831353135313439333130353835227d7d5d2c227369676e617475726573223a5b7b226368616c6c656e6765223a2235393936303736303930393532343634373938353930343635333832363330343930333634323033313037363631303336373836393532373735343935353433343138353938393032393737222c22726573706f6e7365223a2236383438303938313336313738313834363937353830393439323730343338323735323433353330323233353732373733313031343238373031363632363734353530353537393336393430227d2c7b226368616c6c656e6765223a2236343430303931333435353835323733393138313430343737363931353936373337373634393730313833313434343338363835303832313738313638313734313738373638373433343739222c22726573706f6e7365223a2237313236333333353431333432313336363931363831333439313635393237363630313238393433373139383539333538303133343337353634353132323338343138393732313932343737227d2c7b226368616c6c656e6765223a2236323633333938333237353539363932393137323038363133373733303338343339333733343734393239313837363732393035353433363232353132373033383336323430343237363830222c22726573706f6e7365223a2233393136323536343334393838333732333032333937343635393935303835363431303933383235363238383839353038323538373834303630323334373734313039393937383932303338227d5d2c22766572696669636174696f6e5f6b657973223a5b7b22706f6b223a7b226368616c6c656e6765223a2237323139353333363138343139343933333939333237373439323731373139363631323538313439343834353137303735383038383334393732393839363933313532323931303938373933222c22726573706f6e7365223a2234313838333337363039383038373633303636353432353232353933313132353136383432333437393334383235353534393431333139393034373438353635323432323832363830393438227d2c227075626c69635f6b6579223a2239626432333233323561636665626534366635383634313836356437386538363735323632336163316538663438333762613662303930383134646135613664222c227369676e6174757265223a7b226368616c6c656e6765223a2231353733393738333332313337363530373634323432373335343930393230353331303137313537343735343532363438343236303637383433363434353834363139393734323832393330222c22726573706f6e7365223a2231353438393037323831313130393639393431313139343531343136323039393731343037333931313638333931323631363738333230363838353634313836373333353237343533303738227d7d2c7b22706f6b223a7b226368616c6c656e6765223a2235343332373934303432383234333237393230373933353536333437353534353031343138303231333233323733303236383134323136323731393636383531393036353034393539333533222c22726573706f6e7365223a2231323432373234393438343633363439333436383232323931373933383436353230393236313931393133323634323531353235323635343137383134323731373036323534393634343131227d2c227075626c69635f6b6579223a2234656539356262316436613631383862306134646431353634623536363435353538666330386333663831616262626333633764366466316463326365613537222c227369676e6174757265223a7b226368616c6c656e6765223a2235333436383130333638343831353235343639373435383638373833353531363532303034333030303030303837383238343432373539303530303539393033363431323534313434383938222c22726573706f6e7365223a2231353732333334343238313530343837313436383736383136323139303730333935333936393639393037393738323237383731393438393035343534373830323839383935313935303935227d7d2c7b22706f6b223a7b226368616c6c656e6765223a2233353138313237303532303439393430353134383536383730393938373135323437353036333434323231363538343630313439373631323433353134363132313536303331363235303035222c22726573706f6e7365223a2232363436323632343731383936343430353633343339363537363833313437373632353438373931363538373938343339383830383037303935353636343235323034353631333138373735227d2c227075626c69635f6b6579223a2234623866356339393031356562356636653663343261663730653064376431353937313839343239393564356238363430313830303433666366623465343537222c227369676e6174757265223a7b226368616c6c656e6765223a2236303431383034323238333633393037373839303931373931303437303334363435303238363433303137333430303439383936323333373238373433313337343536383230363130383335222c22726573706f6e7365223a2234393135393834323536353234333237373334323338373837373735373837313035313233343738343534303838353235333437323634313139323231383238303736323432353032393838227d7d5d7d5d5d0000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000336364623638353161323230663630356230373366663333636133313962633265313333663732353633636366313633616531313935353062383036346531612e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303133343200313533313630313233323300303137303434002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000005b2230383338623963386330386434616666663164356630396130386430386631643435366538366534323235666433643735636364316265663465626130633333222c2231386165313730346234326339306433326331366662643031393539353635313131346462363266323738363266663865623431303731613337613065643937222c2231643435323462336661386461616338356264393966356465303736313363633731373535663563643366313130393862653637393231303762376534643734222c2232316564323431666165346364306538626233666332366639663739653034356262373062653337383238366131383135373939666362366334663037666334222c2234633265393931313432653566616633653831303063653434623166366133613462336636313439396166363264373638313164613637363231313236353333222c2237353539386537343661316535613963663862306634646439323333623166656362633165326138343531653332666534313135386334636231643262383666222c2237383939323036663462663639386636653535303333646666626165313838336433303037313331643831373962383035343334616232653437626539633966222c2239643832396132656336363235326330323266386234326237323232346539636266363437383235323531633637373363663237386538666139363762356430222c2265623432313433383833373330373137343365336162646161363231326163663662336663343930663138303561353333336636663562623439646638343562222c2265643564333165346130353731376630346331376364346337343731306635663137386463366430623265396636373836333562303864636636666636636334222c2266333363646530646464613965333531653038326533323234383534343161386166663831363732633230653837636363663530356466303031643630393234225d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000383566303665653765666666633332383634613933323665303431656630636436323932646566376232313636396634393138313764396266303931303665352e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303033353600313533313630313233323300303137323331002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e223a2265316539636133366465663230326165333238376663623839613062393061333337313733623663386261313838343535313333636663623737323361666439222c227472757374656573223a2232326237313531633663623632336535363433353739663734663834343265383963646437613633343161386165616165663462333230643664623037633832222c2263726564656e7469616c73223a2233636462363835316132323066363035623037336666333363613331396263326531333366373235363363636631363361653131393535306238303634653161227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000646566623331343836653438363534656133313539323730343961616637373032386564643932666361333762396332396631323536356366623031313730662e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303031353000313533313630313233323300303137343034002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22686569676874223a302c2274797065223a225365747570222c227061796c6f6164223a2238356630366565376566666663333238363461393332366530343165663063643632393264656637623231363639663439313831376439626630393130366535227d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(2, 1, 'fe94d0d043352e4d675be20770870f581f6de3ee3f7d0e93e615f6a743b7ebe8', '0zHem6iRB5q0KR/VJNNvMUpkLpSBhjhWxfynpY8HCTc', '\x643333316465396261383931303739616234323931666435323464333666333134613634326539343831383633383536633566636137613538663037303933372e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303731333200313533313630313233323300303136373136002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a2241626e3142416e55756b4d417775222c22656c656374696f6e5f68617368223a2234656e4b4e74377941713479682f79346d6775516f7a63584f32794c6f596846555450507933636a72396b222c2263726564656e7469616c223a2265643564333165346130353731376630346331376364346337343731306635663137386463366430623265396636373836333562303864636636666636636334222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2236346332353230313163393465363730336231613733316361323732623962376564306135376464636433343466613664346132326437333435636131353733222c2262657461223a2237356262656239343237323438653736343632396665653437316131356163666462373430316130313964323339343764303830623762636437363265383561227d2c7b22616c706861223a2263303134333135396539663536353835316237313665616639646662656138346566613936363638623934343539343130303763353230393262343865626530222c2262657461223a2265333536633364303432313164633631663739363736333332376232643433343563613134663164306233613934333437383933316234363035333439393331227d2c7b22616c706861223a2265646462343130386535356666663132316566623561333865373136333734333738356433326130653934313933336165626337383032373665333533653466222c2262657461223a2230306132376338323433623261313961396134346462353166366537623536646461373265353961643237653330623763363436616236383631333433366231227d2c7b22616c706861223a2237343166323164393666633338653739616438333335333534363763373866633766616161373438383662313766636435643137373431626530613436346366222c2262657461223a2232666661343034646164373238616263613662386433363436323433656163356138363033393937356464363334386532623130646666396466653762313731227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a22373034393431333737343033363439383338333338373034353635353533353131353932383835363637313933313732323232353137373639383937373834303130343533333532393633222c22726573706f6e7365223a22333133383337373934393734303333313431363138373536323532383439353534363932313332383338363735383838393131383932363032323232383538353637323830353339313430227d2c7b226368616c6c656e6765223a2232383535303939303036343834313437383936383334323533323337333637323635333530303837363738323636313439363130323639353736333632353135393139353431323034383730222c22726573706f6e7365223a2236323937333736393032333939333832343933373935373039313838303930303535383535313832333733373236373737343338383739373932303937353631363030323332323734363631227d5d2c5b7b226368616c6c656e6765223a2232343831383834313130323833363736313039323430393639383236343935303432393535333230393530343432343032363530383039333435393533383337373533353537393037303639222c22726573706f6e7365223a2232313237393438363137333630323331323238303130333836333238313439303434333533383039353733343339393532383838393236333037313735303539383939373733363532383232227d2c7b226368616c6c656e6765223a223234373735373636363836303333373739323436393233303338373335313932393831363937383630313232393332353933373432303636303832373539363036313130313136383632222c22726573706f6e7365223a2235323532323134333130323238393536353337363637313632363138323638383039393930303436303934313939373430343039333236383031313037383932323134373038343236353033227d5d2c5b7b226368616c6c656e6765223a2236333834323435343736353031383035313839343630313831323736383331323038333535343530383331313630373337333739393935343934373430303036383638313231363431393334222c22726573706f6e7365223a2234323934343738343339333739323030383632323637373432323631303338323538303933313730313939343633373635323737313332363637303634343332303039313337303234313435227d2c7b226368616c6c656e6765223a2233353435303636353531333135333439313233343532323837373831393834313134363730313536353432383735323534313431323632303339343231313536393935303631373839343538222c22726573706f6e7365223a2232363138323234333331303934343338323930353237333032393934373439393133333636373939383334373739373636313436313033303337383833333335373634313539383436393633227d5d2c5b7b226368616c6c656e6765223a2235363338333433303234323535363837353930313037313734313435323730343536343334353330303537373838313232353232333236363634383437383437393332373034393637303630222c22726573706f6e7365223a2234343333313833303636393231363934323733363834353533303730333137373332393737353738383135363935333039343431353430323037373831313137313735303032303632313634227d2c7b226368616c6c656e6765223a2233363832373038343136373833393839383530303831353135343238353635393134383636323836333036373333383937313537343133363033373235353030323238393331353935313833222c22726573706f6e7365223a2233303437323938313338333232303531333831343330393337393237333833353530393033303338393934313539303933383130343436343933363937333432313231323534323831373832227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a2232363035353735353934313037333936393333313937363531313035313736303838323132383339373032333031323732353433383332313739343533373937383236383938383934323931222c22726573706f6e7365223a2233383538373833393533393937333737373133323837383034363638313230373533323834373233353337373536393332353330303836333135383738343734323935303430383236303537227d2c7b226368616c6c656e6765223a2236333930363238353235383136353531323736353839373932363936373932383838373135333736313838373230363435313937383934393430303738303231313931313533373932313935222c22726573706f6e7365223a2231343136363434323535313638323634323031363538353733333132303233303638323937363839313730393935313831363438303336373731313736343534343535333436323532353638227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a2234333437373938393235333633323134343937353234363838363239323838363038323135383736353535343637313231383536313138303936343735333337373533343536373136313536222c22726573706f6e7365223a2231373937333838343237313932383937333438383030333639323233393535343236383133383732353132313631353036353638363236303737323936373933333237363538363138373335227d2c7b226368616c6c656e6765223a2236303439363936363037393738323130353435393031393835363533353830313933383736313638353738333333373038313039333337373431313434303935333136393936393033313530222c22726573706f6e7365223a2233363930383539373232383330313639303930393739323831323638393132373830323331353835393131333636373637383731383139333834333833383437303835373135393539353030227d5d7d2c7b2263686f69636573223a7b22616c706861223a2237373863636131616266393039306437396666346335623833623839316665343166333431643135393761633236623566346432343636326363623532306261222c2262657461223a2237636161633238643566626538313465646234363363323637393431373839633461333135333135393134393663383461303265366365613962636635653666227d2c2270726f6f66223a7b226368616c6c656e6765223a2234303034383738373130353635373338313535363330373230323134303733393737353636373637313538343237393436343133363131373331393339303138343731373834373737303531222c22726573706f6e7365223a2236363033333636383432383638323437373839383439373730393532383239363536343839313634303434303736333831363535323238373731393733353138343135383532323736343932227d7d5d2c227369676e6174757265223a7b2268617368223a22376a6d655476632f54327a44683370374432727041385972707a6d58774f61505351414d39706f39434941222c2270726f6f66223a7b226368616c6c656e6765223a2231313034353435343233393734373539313731393330383334343430343138393738333038343430323531323833323137323634303133333337373938323735343539393236393331313533222c22726573706f6e7365223a2231363431323734363430373135363739393235363538313334313632303531313131383631303134383231393731313531383935313031373939323331333533343736313139373636363732227d7d7d0000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000666539346430643034333335326534643637356265323037373038373066353831663664653365653366376430653933653631356636613734336237656265382e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313630313233323300303137353130002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2264656662333134383665343836353465613331353932373034396161663737303238656464393266636133376239633239663132353635636662303131373066222c22686569676874223a312c2274797065223a2242616c6c6f74222c227061796c6f6164223a2264333331646539626138393130373961623432393166643532346433366633313461363432653934383138363338353663356663613761353866303730393337227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(2, 2, 'bcc9d28bd78fb872e4012e7b959842dad0d73d93587acc4cf1c65f81a5794e7e', 'aZXIq9qmV7NisYwPC+LxSvQq8BoNf076ydj3ZykNflc', '\x363939356338616264616136353762333632623138633066306265326631346166343261663031613064376634656661633964386637363732393064376535372e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303731333100313533313630313233323300303137353535002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a2241626e3142416e55756b4d417775222c22656c656374696f6e5f68617368223a2234656e4b4e74377941713479682f79346d6775516f7a63584f32794c6f596846555450507933636a72396b222c2263726564656e7469616c223a2234633265393931313432653566616633653831303063653434623166366133613462336636313439396166363264373638313164613637363231313236353333222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2230343862316634323435336231343837313330346465646636643836336435663362663331623739373836386337636566366339646266306262363962633763222c2262657461223a2263383634336137646135383432313364653930393432303063373766623130393137633364376361666436313361663362626235396133356666346233623531227d2c7b22616c706861223a2266366239613462616234323135326165383133636533323865336430653035643339313661616437396665626338303333663734363561373565623236373839222c2262657461223a2230343333386634643463316361313365383131313437393730396465333935623066346132396130633666643637356364383735313862353531643039633661227d2c7b22616c706861223a2232346661383230343232346439316334333564353961373635376532656562653434396530346632373736323132646438643430613534393837646366656335222c2262657461223a2233373437373462656337316162666239323438643031313637303763393964623739336266373938613736613866353238306634356134653161616663623666227d2c7b22616c706861223a2230313261313466376163663635373863653366373332393238343539663237636438646662626631323435663461383738666532633335613362636364626635222c2262657461223a2236663033306334633535346530333931626264326465306536656464343163373439326232326263373134633865636464343866643263313464346163633934227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a2232353034353036363430303836343434323730383531343135323439333935363038353738323831363230353139373035393837383135323634303635303332353634373138383036313035222c22726573706f6e7365223a22363030313633383336343833343833323038303332313231363232343234353336303838333130383132333939343639353638333739323733313236303435353439393337393639393133227d2c7b226368616c6c656e6765223a2232383831373234353935323136393532303534373432363631323130373334363632333031313234333932323834323339383939313233303330333931393431303831343939353032363438222c22726573706f6e7365223a2234383039363135363731313936333439353938333637353338373637373434353433373435383436393637393735343437333335333436343736373333363235383930393134343230343834227d5d2c5b7b226368616c6c656e6765223a2233363533373039383633383638363236343037313033393433333238353034333638323735363438343335323538333730313034383032333434383535383236383032373032313831313436222c22726573706f6e7365223a2232323531353535383330373532363632393835373432383933353433383835383834383431303030363334303337353630343038383330363437343931363630353433323334313133303838227d2c7b226368616c6c656e6765223a22333938313234303938373735313634323435333330393739353139313439323234343439313031363536323338363539353836393930303437353731373539303437333538373932383434222c22726573706f6e7365223a2237313535313437333535303731353839323830323336343739343437313037343834363330333038353532313633363438313233333736323934373439393736333731373236333936333739227d5d2c5b7b226368616c6c656e6765223a2236353136353739363830363733353335343631313832303736333230393235353932323434313938383537373735393533383832373438383435383935333731383734383037343137343834222c22726573706f6e7365223a2236393135343031363632303438383231373337393536383031333433393631303430383235373832363536303832363132383837393437303134343638343432353137303639373134323736227d2c7b226368616c6c656e6765223a2236393131363833303631323630373038333430313939323130303832323132383333373839373633373132363933383138313430393831393239373538303532383736333537323938393133222c22726573706f6e7365223a2233383135393232383134353635323239373334373838333339343338343935303332333332323030353033343532363330333037343038343730333430303633303536343630323737333238227d5d2c5b7b226368616c6c656e6765223a2235333239323031373938353839383635383839373637393030353035303232393736363133323935303835343539303538373334393432373634373634333237383338373235353333323238222c22726573706f6e7365223a2233333430303335383535343230373130323530333532303933393632373535313535363431393136383032383139313832323639363937343639373733373736353533333335343936323736227d2c7b226368616c6c656e6765223a2235343134363031353636323932343334353037383433323536343930303431373337353239303739363237363632313230303937323231383535333332313638303731363939363935333139222c22726573706f6e7365223a2236383132303132313431383830313438353434353438393033323532383230383533373536363336323337383437303933393036313434303132323731303033353836383436303537393138227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a2234333238303930343736333137323737303332393233343139313537373635303733363439313637323430313139313932303134333436323632333330393334303531393334343831393534222c22726573706f6e7365223a22323530383234363838343630343035353938343334373638343534323839333034363636333233363134313239343730393531333137383236363338323534353537323935303134333636227d2c7b226368616c6c656e6765223a2237313738323536373431323432353338383431333435343330303435333735333135373332303336323830303330343739383335333835313534303636373734393330363430363339393337222c22726573706f6e7365223a22323930323635303132393137363532313832363535353833333934333530343137343734383032363738333932373631353738313738383635363934343431363738343030313235303338227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a2232343437333330353335313936363932303839353535323732373135393637343731313837353537373838393038313034373331383337313937343138353238373936363437303639363438222c22726573706f6e7365223a2231383433383733333030393835323439313733383532353037313133313833373837363634353932393631353737373231333632363735363134323334313137343835333433373638363732227d2c7b226368616c6c656e6765223a2232343535393037363533383733313432393833333632323038343835363534333335303432323436343737323732373035343533333736313237323432363034353932363730313834313031222c22726573706f6e7365223a2233373932333535363332303230393939353835353030333930373337343433393239343430393438373130303438373430313536313839363131383330303533363230363931343336383731227d5d7d2c7b2263686f69636573223a7b22616c706861223a2261363130643761613834626262333633383531373730313863366235313938666436396662373433373961663565316163353636393537653063343238633531222c2262657461223a2261333165343235393738336464613536326538316365366537643834303062323139646264353566343465303134646363666336393037366130633831353030227d2c2270726f6f66223a7b226368616c6c656e6765223a22343830393939393231383137313638323136343736313931393831333034363130383037363237383538323231343131343930383139373138363931393634353033353334313433303235222c22726573706f6e7365223a2236303338393530343732333035323830313930303136333432363039383730353136373130313938333631323435363730303831323232373338383232333437383633383332323136373638227d7d5d2c227369676e6174757265223a7b2268617368223a224666696d74564744446a75387050775a434f6d644b745a75537a6636756e7270427a363039687675494338222c2270726f6f66223a7b226368616c6c656e6765223a2233353930393737353137313535373436343131383739383034333634303739373335383032363833393630333937313531363634343331313138353636393639383532373738333832343537222c22726573706f6e7365223a2231303937373433343436383035323733383938343332393434383539383131333936323431373135323437383337363935373632363538393537373938303339343739393838373933323537227d7d7d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000626363396432386264373866623837326534303132653762393539383432646164306437336439333538376163633463663163363566383161353739346537652e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313630313233323300303137363632002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2266653934643064303433333532653464363735626532303737303837306635383166366465336565336637643065393365363135663661373433623765626538222c22686569676874223a322c2274797065223a2242616c6c6f74222c227061796c6f6164223a2236393935633861626461613635376233363262313863306630626532663134616634326166303161306437663465666163396438663736373239306437653537227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(2, 3, 'eaa355c915908a9fab9b5cab4ea9daeb97f1de337baf4e11b5a54072399608d9', 'Kw+yRrN6ROsJBcXX2sSroWR9FXz3qqVUeb1DmqT3mHs', '\x326230666232343662333761343465623039303563356437646163346162613136343764313537636637616161353534373962643433396161346637393837622e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303731323600313533313630313233323300303137343635002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a2241626e3142416e55756b4d417775222c22656c656374696f6e5f68617368223a2234656e4b4e74377941713479682f79346d6775516f7a63584f32794c6f596846555450507933636a72396b222c2263726564656e7469616c223a2230383338623963386330386434616666663164356630396130386430386631643435366538366534323235666433643735636364316265663465626130633333222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2261393036383065376237666530383639643438393835383062346230613937393466323066306130616463613435356666393035396438616431323932636463222c2262657461223a2232303835323334393135356136333166623565303463646636393061616632663766363638336632636437396233633761343163623232343666353866313530227d2c7b22616c706861223a2235616465343836326430663530613464353939353233646339346661643535356230333430646330326235613561303861373766623563336630643937616536222c2262657461223a2236386333303139613036636338396330623132613333616537303734636264653834383134636237313862643161643439343866333536306366396261626131227d2c7b22616c706861223a2235623331653632336366353364363364616332396464326338653764656632653430343430393433663030653434666639343839653239616432363461383064222c2262657461223a2235646539396330313235613164643432373963383436396432333736313761643335356332616232646430656563636137656230626262336634333965346363227d2c7b22616c706861223a2233303632653737623939316463393237616632366635396631356437303038386233346636366237623630323365623037633533663133623261333633636362222c2262657461223a2264363338343438666630336366353163643363633439663561323236633731656533383330626133303931313561636434366631316261333439373762323335227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a2235393831313030333137383435363436353431383631383435313131303834333030363838343130363530353137343639333930373337323630313734333038323737383732373032343835222c22726573706f6e7365223a2233303737383835353130323336383438313436393230353537383432343633303839343533363337303533313533343231353136303939333832353533333131353730393431333834313738227d2c7b226368616c6c656e6765223a2232333230313938313439393537303138373637303138383335373730313931343837383639363533393932343235323637383038323036383338373131373236353237303135323435333531222c22726573706f6e7365223a2231373938393932383833303237303035393937373933343337373737373037373730323838383030383933323731353331323931373038393235333333303336303339363838363335363033227d5d2c5b7b226368616c6c656e6765223a2232303039313131383238343131343231323534363231363431343236303337363338303032383230313439363232323030363033373137313231313136323231383733333931373635373032222c22726573706f6e7365223a2231363132343332323339303930373936313836353635353330383235303938323738323333343231393730343037323436333837393232393732323639363232303837303638383832333835227d2c7b226368616c6c656e6765223a2233323234333239363231393734313036333231313135383131353133323432393034363130383235323138333139313533333530353836353138333732313430333239393530313935323631222c22726573706f6e7365223a2233303235363239363431383034393239373033353433373336343539373634363036373430343230333332383837323832373931373237313533363139373736373138363539343537383830227d5d2c5b7b226368616c6c656e6765223a2236313438323435383932333437353738323838373934373432353139323036303935353033333136373936303039363437373335393734323135313437373631393937363032323133373731222c22726573706f6e7365223a2233333034393838393537303431373533323238393433323936323332313530323536393134353332313839313733393833333133313232373337383835323030343030393132353435323635227d2c7b226368616c6c656e6765223a22373538363237373632383531393438353839343439333133323832333837383138333931343836363833363133343630323436373938343734343838373732313434373331383330333531222c22726573706f6e7365223a223830353535363236313039333734343933353531383938333335343335303432383039363131323237383332343533323239333634353934303731393637313931373936363238383038227d5d2c5b7b226368616c6c656e6765223a2235383432363834343237343435303838363038353031313030383730393138303534333839363137383039323333353737313739323731313532353934373436333339373736313135383038222c22726573706f6e7365223a2234383835353534333535303131373537353333333536303730383038363337343538313634363934363634303432383433303430313138373735303532343433393035333432323130393839227d2c7b226368616c6c656e6765223a2234363431383132303134343438373439363732353139383335393430333435363832313036313934323034373839363533333938303539303035343838303432303737383635393134373230222c22726573706f6e7365223a2237313734343336323033343537353938303437313532333033313230323534383837383139333532303333353737363237323336383837353234363536343731353735313639353237383036227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a2234303739313131393836303938303834353639343132353139333533303834383339323037373039363831363338373033373735363339353638333235343930333434353630373539393239222c22726573706f6e7365223a2236383832393637343839373932313230323335333537323832323330353834393730303937393132363432383336333635393830393732393434313530373532393938363437343437333230227d2c7b226368616c6c656e6765223a2232303238363034353433373435363235383036323532343031353433333732353238333732383536343935313538373531333536313937393235303239313633373133373133323539323737222c22726573706f6e7365223a2234313137343434343135313135383035373137333336353431383539363930393933333733343535313735323236323330383130353439363933333635313533303834373436383838363533227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a22313932313636333034353438343338353539343732333133333938333732333136363130303831363037323235323239323132313831383330303433303437343830383530393432383936222c22726573706f6e7365223a2235373133343139353230363937323635303634353737323132373230333134303433373633333139333835363136333732363335373033373631303034333838333333343732323632313235227d2c7b226368616c6c656e6765223a223532393236373339343333313037353830373235393936343633323438343337303938333538373338383339363931373236343237383231363038393937303331313334323836383838222c22726573706f6e7365223a2234343731393733323031383637313634313637393939343138303432323739353435363739353138383335343231363136323536333235373433373736373131333333373136333137373137227d5d7d2c7b2263686f69636573223a7b22616c706861223a2265656564333865383761666331643138616432616230333038313737353231613762653535376431383732316162396564663565363436353235643066633935222c2262657461223a2264623435373863346239386637666266626433333564333337343731646633346139353936366638333335356465653836363739663738653961613135313033227d2c2270726f6f66223a7b226368616c6c656e6765223a22313339323538343839313339343834303835383434303137303636393239353835323732333634333439313837323730323037323530353332353837383038383034323931323839373638222c22726573706f6e7365223a2235313133303837353639303235343237343434323137383637353037353235353137373234333438343534393935323037373736363639393138363233343435383738343835353237303936227d7d5d2c227369676e6174757265223a7b2268617368223a2270794f6a523633535568334d5232303867654168396959533254525a746144706e7a72354b72535543526b222c2270726f6f66223a7b226368616c6c656e6765223a22373138313130303733323636363139383831313435383835313139323838333730373739323735353637363731393539323636303233363037353632383138393437373537393832393239222c22726573706f6e7365223a2231333039303730363032313631393034313637363133323135313138393530343535383335353934363039393236313231383633313138373339343238353635333735333330333834353033227d7d7d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000656161333535633931353930386139666162396235636162346561396461656239376631646533333762616634653131623561353430373233393936303864392e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313630313233323300303137373730002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2262636339643238626437386662383732653430313265376239353938343264616430643733643933353837616363346366316336356638316135373934653765222c22686569676874223a332c2274797065223a2242616c6c6f74222c227061796c6f6164223a2232623066623234366233376134346562303930356335643764616334616261313634376431353763663761616135353437396264343339616134663739383762227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000');


--
-- Data for Name: election_teller; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.election_teller VALUES
	(3, 3, 4, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":3},\"verification\":\"ee0d04f100d50f087a8970d66b58f510ab2595abea203e99278a83cefdf09c67\",\"encryption\":\"b3004da25ea19581c11422117175966dc58f4c30cbf0181633d9f58cd9a9281d\"}","signature":{"challenge":"3926452356559398583751439436121140854824316156997212709563062680038129502986","response":"823349198399891142427330534058099275493924562082757732754050197504889680315"}}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(3, 1, 2, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":1},\"verification\":\"b6ce341027c8069d6b56f7f024041061530fa1ff565806ba5a2e07276fc18348\",\"encryption\":\"5e318573c08862f99c334a17be44b790416d8c6185dc54fcc936936d618296eb\"}","signature":{"challenge":"781726477956518154535645730677778340236981442860696400742090229181191445699","response":"6923993576319529216464176412742749318965102560311177716440313501493041671137"}}', '{"polynomial":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"7953ea736a3a10d69d701d485609a9eb1c34c379b7f1f65219f5854b16833b1f\",\"beta\":\"0d2854ac3640efc8750df62535ba1d8445a88d5139008becd9c631c48e2a4128\",\"data\":\"0774639345732b6028630da476b762361c58cc6e8f3e3584b1d19235cba0f2f626d15ec15254e15431d768d4488dc7af79696ed4575e940acfd0a888d2cec5662be850faaf3c87451c1e958327f96fe4251a4dcaf52a6fdba78531a4f641fcb82653a5d454867d2ee476ad5f6f1049a76ac8f9d5707c4d8f9806cff353ac1e33479280fd5898f5477ca2b0eb623430074260931aa0e62bd1d7146d052287383ade5543f396c321785ff92017993eed62280ecb613cf81b54d31275d5dd4994dd924d2b481093f29bc120ab8f93da221477099cc059f817ffeaa87b3cbbbb370eb2d9e8c79639d6e1bee13bb7cadda84cf6583c6c7f67aaee95737130510ca947cdaa27d709c7aa1330e369a17a86abdb14a712ef5a55d40e6bd65c52f511abdca64f0bcc92d31b6ba581efbfdcdd922a2842665a0c02810f8e7689f6b27c21a4f926d1d6acba4efd3972b47b9910be796df0aac06f2bc062015056f0393bc8696f6989d6280e05dd0a113ac28f869c8c83a44e9285053bc71bb51ee97a77fde2604112a0ab63a1de7d2f2f6c7e7365cab9eac4cfb9857d786e01c47dcad44633baa1497245aa012db3aa7aecbedca7269baf647a70b9799ac8b9f6dac731afaed5083edc5db7b9cb9bad5cd4c1addfe5865fdccd1070fc76f41b6bc14c1c50fcc415cb1137643124d535081cb558e6209f4bb6bb8e0284761fcff95a292b66d331daa9fab2c4\"}","secrets":["{\"algorithm\":\"AES-GCM\",\"alpha\":\"dacf4801e7493a0cc5bed1a07505c8269a185081ac01fb8fb793cfaa6e81d5ed\",\"beta\":\"9313ed1c5db63e96bd917df83c184e82beca510176ab947000143343d20c92f0\",\"data\":\"e0b55aa0bd28968e5947bd67325e10f6d1b0634cd1fea1399f7e0ffdbc4626f1b8a834ba0393535d115a0f08164368104566368fbdf732a58dca8061842b8db9b4d7c2ce4979ace346828bd70a70a5f2ae7bfe9d4894d6fb59e290f4f4dce769b7d2c108bb635b1d1a33e6a6cfc1536075b651407e0c7eb1cdfa911369e44060db4f4830234372c28aad509ea28e57176659555e706a52426974a6d6d82a0d332175917a8c52b51ab9633aa0c27f212c2c594c4e7552825af32a27103cb2b9c874a34e886184144deca472b60031b55708e30beaa3306a4a680e1d20264b9254c83763c003b286cb1da5a77043961d984295fdedded24490ea9048eb8ef233655e74376bddac4c98c5465766c79c57867473ae50542427d703f53e57e1198258967052e0cd7c64b7b7c01dbd26d5ee8d6efe908914ba8c4502350fd656b33ef8cf50ed42fba2def963305d2eb163d6b84def11a65a3f011d1e15b059e1793fee87c1e089b537978f5d1e3659e3bdebe647da5b4b17697b404f8afdd5e0cee41ddf8c8c3a66e75cb3a5bf0affdf4446ad5cfed83e8ff672805a4d9656119110b5e9605648a4b6db7a31\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"12dc3596e39267fab7802cfa1834f012cd18fc38dbe2c276e6575f6d511e0258\",\"beta\":\"635950b3d3f2095200034d4dbd73e3a881123060448386c41a9fa0e10e1935ac\",\"data\":\"c02a73d9c0d7808c0c62538837dafde116c6c43cecb029272454db736c9e91f99c774b075eb608ba92bfc590f68dab487065d36bbbf237272387b02db318d6de711e738aaf5d3eff1b0285a1f92c409a9d10fa9f8af1cdc5bbb4eb5d1132ccc676adf62ca8b096a1a0d721d9d21b50f1d741d9f2f28e37cc07eae8fc52cf8c90c4607a18b86854ef3246fe7c375162633c2d493256f55c7d51e836e8703b84e2b183a697cc06739318d6abfd04d165b09e9445fa59b82ac4a07a152ccd6d4afa8b5305f7ec3ffcdf53e16031d0d3b1f9f3ee67110f9a2b3d27532c9b3da84302be96040bc643dabf04163d5429f4825e95d2a168a60fa2efde5b1ac733e683e07e690979feb5b1a154177c8812574d0c8d2566202e6ed58153be615df9ef028641526de7dec19f0f4a5f9e00a44dea9763cbf9c488f16e186db27f86a8237140c4251fb7e8610021addcedf5df22c56552bd632aedde2ec22a2c66eaaddcb7a790bbd4dba4448549763d4ea3217d8c2669b6a39f30682a403320ceeb2d8c7490876f5fc4b6fea5d3dc841637b3b97537796141cdaa285d1760e07f27beba7a0fa3ca71aea8230d30f5e511\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"98a19470a6a0458d1d86bd0b7bdce35b411728ab1ee1287be082b932c000129c\",\"beta\":\"eaca9381e16374a96676f0efd382027209089454f6581b0102d1452f4b01fc18\",\"data\":\"f83ab96879d11ba5706a6b967a2a2ca82d6837698b1fc524e9abb1072f05aca49075c354dde91cc384e4dc122d2a8749c83641a85e38e35704b3a38b9651ba5a0026ca1c06432f7ca2234eeacffc97a0a751720bd62414cc874eec55aa591427842e05c6d78c3d098d9d26306d8a04ec1e87194b49e2c329164fd1ad77e69bc867f062b7449a8f30933d98387d74ad07bb8699ff41066d554e948d22b7d6eaa31526fd695afc8c0c37050b0d817bbe91614424be518f47124b2434509e8d1f9f9a5fdb84d92039684cd6956b386c7d778cb2791e44913e6c1cb94899fdd39cea949e642cb23c7f0314400af2f90376cb744e1e6340d6280bdc3dd236229ba5abbffa836d3c408fd088f458d74c486460c1141ff33a8caf8cb1b735b2fc40bdf764f43e932611c67b0b862e84a280a5994959e694605545fdee9c320d70797b0e44f9f0d5bace767661dd0de6de4d40bc3b246a94effeedd734a7b2a23013b38180f967e485a77c3c96b0c8ce9559001667c3324411c1ee5d6480095393f4926fec53b6029192c73f4ef3f6887475c8e040f35e9a07aba5c1ba64f7beaae89171677f906715bddfecaf2cbd\"}"],"coefexps":{"message":"{\"coefexps\":[\"3cf3467c4f60b1c7e7d7326bece9aa1aa87d8ed85706f2157fabd50d5879c2c7\",\"5772ce0e04a72a84e7d3f3e17f2fc830c1dd8f1004199c54d697779ba9a7e2e7\"]}","signature":{"challenge":"6448237668694343557918324304875966820912829520081262936986045682105229128583","response":"7022898930525719481760092669421983907426304027352900425657433112583787937265"}},"signature":{"challenge":"6902195589224229169804440182218257882518574674640002143291247707494443550528","response":"3566132156043627027644205767484569865985008360775030614536054597122336150453"}}', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(3, 2, 3, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":2},\"verification\":\"ee589bb1d677f23d11b3ac31d7853fbc6ea2590a2d5feba978e7dab37a12b576\",\"encryption\":\"3025f34966c235d3075e6b22bafda8fdea050033457de252d9eed300250bce02\"}","signature":{"challenge":"2833224205817601607706743984759201027520422373594717774180233244798925882989","response":"3480527928100725448320364633599269036136742339265002049645548199957156611839"}}', '{"polynomial":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"91d0bbb7ff51500eb24cb488a141aa2c24c9785b6aadc2a6f3966077114c05ac\",\"beta\":\"b272a6a243f14831c886e39c5a7ff50a635f383316a40e0ba281a852af680243\",\"data\":\"efb9eb3dd0def1462e7cd8fe662295f54f9af0ea518e3ebbd78bd76429534bd1b098e7fe035bfa191547cdc82650ba04e61d19d0106cc83a039feeafed5f34f62acb78ebb0db332b46d260963a4de30949431669f268e4979f607f84e86e5342fd0dbbf0123aeae0286a48244fb995d761edb5f294ff7008a6aaf2090f55fe7fba4013f972c28a8223587185c6a302f778bb29e9914e7ec5cd9677976d6bf65b2752903b9c802ed296ac5b58faee18a3699d76f3c5c728d6d7368b6a41d4b803994e3c48f1ff5e0ba8058105f0e5d82a5f3b768da9bfab9068e88d472548980518fdf57b02674bfb9d8a1c8ec01ad1ce7e1c5af2ba109678d8c42b34cb11560f3c3fa9d8d8b44c38e6c392cf8e967b35eaa989731c200cf640c07bebd7e107508720ad13b67a2a17832d8d93288a5b218d045cf3ea63914643b078eac7a44c970da7d855c9431ec57437a6e45c5efc0ee1411ecd36b3d90724c7b45dc92ae1cf813bf6e13738b19485c443074e5eb18397de4a37feadc11ede9fb0ab815ad4d901610b51b9356567e65cb949f09aaafedf34b13a469c83ecb09c7940134cb87b2e72f2060a770b95134d768c1249d1d7ff0624a73c3473a3f0d9a2b84768ba71e176501ebf8cce54ad1e50f4a503f4514b3324e94c35a03f0ae89ee2deffab5b93a3e9890d4914bbf4c4b6ada2233ba157d57b791cf66ca9579992b8fe5766b30bc568fff033\"}","secrets":["{\"algorithm\":\"AES-GCM\",\"alpha\":\"51e9ea7636b1044165bf74c84ea7ef300b5c1defde0419d47a2866b49cf3ebdf\",\"beta\":\"2ce75b0f9845d8344cd6fac2ed65b46af63c878624b5211ea311d30f0a4cb874\",\"data\":\"ec4fed3f9a13a5f38307d7f5d7f755a82d433f462da299f533cede65f34481c1bc377fafa5545bf9e242132e73ce5902fa1c50a9b64796688d562ba97d19d26f40fece6de3ade03dfc9a7586fb4619fc3429e36f40ed6ecbb88f2a15fe57cbee9ca2d7ab20bcf78b0dd38eb10b92faeabbe9e22f591a67202405b8516e877fea27f5eb6e1fbd4c739888b614bf8fbc5c1ac9854eaa501751e525b0225e7e2aa5eab2a198caa0aa09ffe81bb608497955f108abb6870f66ebfaf1fc02da99eb96fedbc220165d1f3733fb01d5169ef19f6f12d1dfd28b478ca311f0b7fb892ae9f9a7ccd8d0ad987d71576cf6548854a9a6755f487fbef4228c01c4e0501ba33b29d6b0d49266f3a97b14ef03ec85a4bda135f68cc97240a53c73d8e9bca5db04472f70eef4bbf70af6523859d798a02362b6e3b549b17f95529dbf711343f7ca87ded02cfe362d1679e26d8d3c70d53d98ab0d6e1b2144dec9fe3b333a6c52a45af75401d7a5ba24476103cdfe2da35016e3aeb9bed2ac697ccdc577dea9665afe1744ab8eef86552870efb59713f94a727af6ceced185991c55d2b26be86ffa6bbf4d970a331467160387\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"da6a1c4968ac151160aff5749c4faf8455396fbf3b768c126d93983122a8a233\",\"beta\":\"7011df3fc68621eb7e06edf386016e6717fa3edb2ed25cd5503cc36047d6d9e5\",\"data\":\"c165b32fa5f25972e92592728b19021ede68aedf9a837b75e0464cfe5a4e88bf850be836a9ec4dc155a980663675fff54fbf1b60055b6fe6feaad086a2c71d5295164e905cba97352e6a7aab54f2b52ab33a349d4503be190be65d3e6fe5bd44889c66ee5ccfe265fbbe28bd5d91eaa3c7612393de53a1a6438f1a6fc7ef36b0b617aee6a5ae9d6fc2993241aa100a3c4cdd1ad46015e0b384bfd5a150fe82a5350dfd40226db2039e5232c7821f03d92e0d26c944cb794e2368ff0b897eec5f40c94979b5817729ded08c405a21f4d9746283830ae56f385adcbcf53b0a1327da5022bd7089a0cc88a569362968259798db59f4f718c0f147fe816f3c847e947fff437a8c8e631ece43f1349ed6522a6e011aa3329dfaaf3897b5ed857cc845308b60470052cfc0ebe87dac62e6db42a4862dec51d0118ef260a5a115f616d6f72d6ad6fbfbd79bb43cd7c38232c51d1907db263111b3d6c45585204b8d2484b386f7c9bd71826b015b4f04dac4a77ff39f115113496f1a7414845a47c623396ec9e892083b7359f948fef29d1f51c4881c69336af93e2a6905a8f1b34e1360586cd53b05bf2dfb6e01\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"5199646b9fb0b23b059d2a117c3712e1a170accef5a6b212c35a3c8da8db6cab\",\"beta\":\"ec8359a14dd07ae60e2d36266c02a14305d10129c80340c0dcaa08bf9fb6521d\",\"data\":\"494326a9108f859253490a2d188dad9c053dc6106082af2f1cc3be25c36d5a99e24364e9699f481447bec2e3325d3c053ff2242903523103ef626a4e046a93e1e150101ee8cdf614afb83e2f5886d75d85561f6f6534674a81073a8ccbcdc84c4e29fc84816ba41dd1b106cdcd8dc46c142c88e0e04bc7960190e3361f171a701e4478cae7502437dd51021bdc388c1fe99be131a3f3cce8de6bcdf3757bf0304481f7415def23decd98c7835cb2063ce2082802505d9f3bbebc1f12265bf8a3cec865da3917ec1b32c18ff0aba22335973a4ffed5d9dd3b8a99f45ef2102775cf12db036d3bbfab2141df7e8f005c3f10cad00203c0abf02526e9727b35706f5d8ec99a5f885697c3285cd7525a1f9a51e428e83cb9b4a1c046fef7fcf0a2b0654460fe2086f7a5a85631ca4dfe2353ddacabf9bf8444e7bf3d15341c5174ce95cb6b9aa0aee48d0ad7635b53df99c2ebe5f29b9175b2bae2e60de95caf52758885e71910b0867ce46a63913b0579f0c6170d49af2e0650d04c245bf798776e7cf225ad7dcbb9c56c403d254febc65dd583c8449173e9c2a54313b8cbad50e378985087277ad1fdd093e4\"}"],"coefexps":{"message":"{\"coefexps\":[\"834aa23066667a904ee26ebc02c25be50ea0c03d967199455af739059f4e3a02\",\"98ebf478ce42fc4904bbaec4c78764409eed57300a933ec9948967eb14cb1518\"]}","signature":{"challenge":"3422081808827484726279938391913891856968966717778525006203167177574518166787","response":"7059528530772551322599845835388967951027484388694548303500469240680435564121"}},"signature":{"challenge":"6956899554302955343930189510752753355793897538320115827617925709238853566607","response":"6241995529474985084601325254678593684772302701239893609037198540137783552975"}}', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(2, 1, 2, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":1},\"verification\":\"82642eebf9273004798a0f49e7e7bacda6030fa86b55ce856a5aeabcf4a44897\",\"encryption\":\"8f9e7b30ba60fa095443668c30a354474913f150b7dfefb097554951d25703a1\"}","signature":{"challenge":"2526330464441693498526958471903391159395054582274849432606845057515436829958","response":"4237587384682153582615633953365048746701227047477319048971484411156505420541"}}', NULL, '{"private_key":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"6896b494361539b7fa99e856ce91cbafe543fa344f5ecbce9c5dec49f3bfd259\",\"beta\":\"f0c77444d42b6955cf438989de72f5de1c9976ec0ed719e3f9ab8096498b89e5\",\"data\":\"5029e62bda636b38d1167e2b924fb9822e26f085d2081f8724b6379b6dcbc1806dbf671037b511594c21df52f05c26c7f2d1301c51941158f66d8cc42ed30f70d9332660bcc7a6eb715ccf4edf087a16ebc928aa94371c3394e7fc1ac24ff0e9611d5842326c7e12adb052fa9945178859f69c7e1a61c1238a653742860c349eb25fa67ebb1831643c8440f8c3109347f014074b03029e1ddb3769899c6450dbb19c3e6b4f44c3a71349f94252787d15dd7ca096d99aad9c3203c57d595c3dcfdcb0e372038c7b5a32b5e2923c9f27df3bf6dad496a9dc12e12801d47902681ed55278f1a23349550dbac5ebb3b1ff0cdfd843e965b9a46aac3dae0a0dadd344e9d4ef7fc642c9e7c71ce784a26183a828acc14332ddda6f9f75d7468b2c72a4c8f2c39d5fe9a8c0c79c93bd7a61acfc2a6d8a4711c0df31356b77c08163d13bfcd159946ccc179bc808cee74a36b5dd834b94b8869f1637877be723a0e343b176c0e9f4ecaaaa573ba000120acb1fa5103489334316faa036516f97029d53d701240842916a7e92fd30817b34376251ca6fd2fc235a94befe\"}","public_key":{"pok":{"challenge":"7219533618419493399327749271719661258149484517075808834972989693152291098793","response":"4188337609808763066542522593112516842347934825554941319904748565242282680948"},"public_key":"9bd232325acfebe46f58641865d78e86752623ac1e8f4837ba6b090814da5a6d","signature":{"challenge":"1573978332137650764242735490920531017157475452648426067843644584619974282930","response":"1548907281110969941119451416209971407391168391261678320688564186733527453078"}}}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(2, 2, 3, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":2},\"verification\":\"41b63eb7b670c90622110167af8cfec8967c877c86f5e8df202e4723b9789425\",\"encryption\":\"f34b411cd3e833d66a694971f1484e601fea2d277afdc5c2421f2efffed4a91d\"}","signature":{"challenge":"3181182826446990172037206805219552402888136455178852295273159729911969433276","response":"3893862084354599994711054661183553624888318132657156046147518410334744912574"}}', NULL, '{"private_key":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"7fc8ba4b8b1a9a070b86f5ec6ce9be090d8d86ba0393a9aa83764108b316dcdc\",\"beta\":\"6a511213639756c1ddffd24315664adc58e9841aa12ca576f08ebabbd727501e\",\"data\":\"72c314b618ddadcee77b5086d5714ec4d7589c7d44cf9599ef2766ac22c1f743748d5991f4ba5c77c348964285d8db13d845aca203c5fbfbcdb22601f5d53cee98915841f0ad115008610fa1c226227b8e2717b9187671eead481c14b5967ff5a46ed297bb883de687646c3f8137154729e0681df698dc42654585aba1c4e96e99aa8f60646b6338de9203a24f558a91288b701c4fd64e5c9329de7a17edc6ca1896c7295d4c74af75ace295bae4121e890fd239bbce2b50f056a8c4b9c5ff1ed52889ba4883380ebbe6651a1283275095a251e53b2a330d7fffab4e7024aa0883cf27b6d563d08f40dfb66f6f1151865b0c28d54c620afa6308df2120782ea2d7f23844081392f8eb46ec1a853cccada7d734aa192ee88eb5f500a0b43a5adcd9cf7eaeb03e4f15259b1468f1fe0a30e5b8252e235b38de389c388fff852aecf7236fc63daa450c9d8162b4f65fc8f2195ea43c6b9153c7b66c38675160265e2900c895874592d9d25ee20a40b00a1a9bf6853dbb63bbf60e5567ba7cf89410b70d165ca3f42e796e54c7a73ed2c04d9c83faf9859f001047\"}","public_key":{"pok":{"challenge":"5432794042824327920793556347554501418021323273026814216271966851906504959353","response":"1242724948463649346822291793846520926191913264251525265417814271706254964411"},"public_key":"4ee95bb1d6a6188b0a4dd1564b56645558fc08c3f81abbbc3c7d6df1dc2cea57","signature":{"challenge":"5346810368481525469745868783551652004300000087828442759050059903641254144898","response":"1572334428150487146876816219070395396969907978227871948905454780289895195095"}}}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(2, 3, 4, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":3},\"verification\":\"4287906d66b3663e8351ceb9793b69fd2c45461420161cf439149d21b44b570a\",\"encryption\":\"ac74e377569fde2338c839546e99882d2ae30c02f1605c97e0734d02c8d31de0\"}","signature":{"challenge":"5344864131352962633459054571382835016626431258349494690592732602250436407792","response":"2990844049919084598869718875423708150401568203464824387198555110404343144283"}}', NULL, '{"private_key":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"a276daa33c98907113d6e00e3b3800b821ed1f80d896f36bcbc466c499e0390b\",\"beta\":\"01b63d604ace13fec6946f1649c0d03b1aa782b5764c7f24e928e77477d67b9f\",\"data\":\"90fa7e56eb25c75485e7223d08b8484107d4df6edae854898b0f6b22072441a7c19f32ad46aeeaa03fc92c0330bccfaf1991c611720b876b2e2087e8bedec27548ad30d9f204df81d8cf4048905882c7a15fc8e7fd048c3268b16fdbcb60fb5a6cec52d54b183585535a1add6f6f8e8e59a0011e5ee1fe594f932b2b9a066e3ef9a3587bc70711db496125dd5dcab188bb52f201b2dc63239126017f6f5bc2d1063a17306bb779b33387a9541211cf8f1f345159bd753ba023d3d233e464443dce6b16d6d326b91cd9537f0511ad28c225a7b6af17c5198c0c88086dac2fdaf7661e7cc01762cd62a3342ce5e5c4c9398222d050b97af04461223ef9f3fe273115be4f7418fd8304faff2b46d6fdd5108e2804353394a1d06f3bc5f73bcb4a682d10f45d42403756cab4d7a585ddfe094012dc824e316839907e53bb9d87422e675836bc89b9b9d4dc7bbc1c7baf79fe2a9237fa88fc2be14bc3aa2064b5f65ef94a87dc54918575dce2258a6de70a8de6c59ce1f3af1fbcad3bbd436b675d543fe3540bac133279dfb8395933863cda89c4133d70dcf6150947\"}","public_key":{"pok":{"challenge":"3518127052049940514856870998715247506344221658460149761243514612156031625005","response":"2646262471896440563439657683147762548791658798439880807095566425204561318775"},"public_key":"4b8f5c99015eb5f6e6c42af70e0d7d159718942995d5b8640180043fcfb4e457","signature":{"challenge":"6041804228363907789091791047034645028643017340049896233728743137456820610835","response":"4915984256524327734238787775787105123478454088525347264119221828076242502988"}}}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL);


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
-- Data for Name: form_request; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: former_identity; Type: TABLE DATA; Schema: plenum; Owner: -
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
-- Data for Name: import_left_out; Type: TABLE DATA; Schema: plenum; Owner: -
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
	(1, 1, 1, NULL, NULL, NULL, '2027-01-01 21:04:14.941598+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(2, 1, 2, NULL, NULL, NULL, '2027-01-01 21:04:15.039532+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(3, 1, 3, NULL, NULL, NULL, '2027-01-01 21:04:15.097425+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(8, 2, 2, NULL, NULL, NULL, '2027-01-01 21:04:16.589137+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(9, 2, 3, NULL, NULL, NULL, '2027-01-01 21:04:17.396253+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(10, 2, 4, NULL, NULL, NULL, '2027-01-01 21:04:17.571207+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(7, 2, 1, NULL, NULL, NULL, '2027-01-01 21:04:20.003622+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(14, 3, 2, NULL, NULL, NULL, '2027-01-01 21:04:21.638827+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(15, 3, 3, NULL, NULL, NULL, '2027-01-01 21:04:21.732893+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(16, 3, 4, NULL, NULL, NULL, '2027-01-01 21:04:21.839875+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(20, 4, 2, NULL, NULL, NULL, '2027-01-01 21:04:23.222864+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(21, 4, 3, NULL, NULL, NULL, '2027-01-01 21:04:23.469836+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(26, 5, 2, NULL, NULL, NULL, '2027-01-01 21:04:24.949443+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(27, 5, 3, NULL, NULL, NULL, '2027-01-01 21:04:24.989436+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(28, 5, 4, NULL, NULL, NULL, '2027-01-01 21:04:25.039095+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(29, 5, 5, NULL, NULL, NULL, '2027-01-01 21:04:25.079412+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(30, 5, 6, NULL, NULL, NULL, '2027-01-01 21:04:25.121229+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(25, 5, 1, NULL, NULL, NULL, '2027-01-01 21:04:25.189287+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL);


--
-- Data for Name: invited_guest; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: item; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.item VALUES
	(1, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}', 'planned', NULL, NULL, '', '2027-01-01 21:04:12.764218+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(1, 2, 2, '2', 'election', NULL, 'Board', '', '', NULL, false, '{"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "repeats": null, "election": {"seats": 2, "method": "limited"}, "majority": null, "question": "Board"}', 'planned', NULL, NULL, '', '2027-01-01 21:04:12.764218+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 1, 1, '1', 'motion', NULL, 'Discharge the board?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Discharge the board?"}', 'planned', NULL, NULL, '', '2027-01-01 21:04:15.665165+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 2, 2, '2', 'election', NULL, 'Treasurer', '', '', NULL, false, '{"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "scottish"}, "majority": null, "question": "Treasurer"}', 'planned', NULL, NULL, '', '2027-01-01 21:04:15.665165+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Buy a boat?"}', 'planned', NULL, NULL, '', '2027-01-01 21:04:21.009312+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 1, 1, '1', 'motion', NULL, 'Roof', 'The roof is mended for 40,000.', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2027-01-01 21:04:22.910846+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 2, 2, '2', 'election', NULL, 'Council', '', '', NULL, false, '{"kind": "election", "answers": ["Ann", "Bo", "Cy"], "election": {"seats": 2, "method": "limited"}, "question": "Who sits on the council?"}', 'planned', NULL, NULL, '', '2027-01-01 21:04:22.979922+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}', 'done', NULL, NULL, '', '2027-01-01 21:04:24.26938+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


--
-- Data for Name: item_act; Type: TABLE DATA; Schema: plenum; Owner: -
--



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
	(5, 23, 'minutesFingerprint', '{"digest":"99fb-484e-df45-f0b7-8dc0-f714-1fc2-042f"}'),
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
-- Data for Name: lockout; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: long_backlog; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_backlog VALUES
	('6a3704be-fa9b-42e2-a35e-4838d10bb9ef', '2027-01-01 21:04:25.372855+00', '2027-01-01 21:04:25.372855+00');


--
-- Data for Name: long_clock; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_clock VALUES
	(true, '2027-01-01 21:04:25.370436+00');


--
-- Data for Name: long_form; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: long_incident; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_incident OVERRIDING SYSTEM VALUE VALUES
	(1, 1, '2027-01-01 21:04:15.170272+00', '{"by": "Organiser", "name": "Dora Núñez", "type": "paper", "member": 4, "receivedOn": "2027-01-01"}', NULL);


--
-- Data for Name: long_vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_vote VALUES
	(1, 'open', '2027-01-08 21:04:00+00', NULL, '', '{"names": "shown", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2027-01-01 21:04:12.764218+00', false, '2027-01-01 21:04:14.193612+00', NULL, NULL, NULL, 0, '{1}', NULL, 'bf542b37-0c2f-4ce6-876b-b49124c6451e', NULL, NULL),
	(2, 'open', '2027-01-08 21:04:00+00', NULL, '', '{"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2027-01-01 21:04:15.665165+00', false, '2027-01-01 21:04:19.228391+00', NULL, NULL, NULL, 0, '{1}', NULL, 'eabbf98c-9ea1-4c75-8191-1aadf06c7133', NULL, NULL),
	(3, 'waiting', '2027-01-08 21:04:00+00', NULL, '', '{"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2027-01-01 21:04:21.009312+00', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '53bafeb0-e6c2-42bd-a2b0-95d27df61307', NULL, NULL),
	(5, 'over', '2027-01-01 21:04:25.219548+00', NULL, '', '{"names": "shown", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2027-01-01 21:04:24.26938+00', false, '2027-01-01 21:04:24.514539+00', '2027-01-01 21:04:25.219548+00', 'time', NULL, 1, '{1}', NULL, '3e252903-764e-46dc-a91c-acf9a6dbe265', NULL, NULL);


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
	(1, 'Board', NULL, true);


--
-- Data for Name: migration; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.migration VALUES
	(1, '2027-01-01 21:04:08.37802+00'),
	(2, '2027-01-01 21:04:08.37802+00'),
	(3, '2027-01-01 21:04:08.37802+00'),
	(4, '2027-01-01 21:04:08.37802+00'),
	(5, '2027-01-01 21:04:08.37802+00'),
	(6, '2027-01-01 21:04:08.37802+00'),
	(7, '2027-01-01 21:04:08.37802+00'),
	(8, '2027-01-01 21:04:08.37802+00'),
	(9, '2027-01-01 21:04:08.37802+00'),
	(10, '2027-01-01 21:04:08.37802+00'),
	(11, '2027-01-01 21:04:08.37802+00'),
	(12, '2027-01-01 21:04:08.37802+00'),
	(13, '2027-01-01 21:04:08.37802+00'),
	(14, '2027-01-01 21:04:08.37802+00'),
	(15, '2027-01-01 21:04:08.37802+00'),
	(16, '2027-01-01 21:04:08.37802+00'),
	(17, '2027-01-01 21:04:08.37802+00'),
	(18, '2027-01-01 21:04:08.37802+00'),
	(19, '2027-01-01 21:04:08.37802+00'),
	(20, '2027-01-01 21:04:08.37802+00'),
	(21, '2027-01-01 21:04:08.37802+00'),
	(22, '2027-01-01 21:04:08.37802+00'),
	(23, '2027-01-01 21:04:08.37802+00'),
	(24, '2027-01-01 21:04:08.37802+00'),
	(25, '2027-01-01 21:04:08.37802+00'),
	(26, '2027-01-01 21:04:08.37802+00'),
	(27, '2027-01-01 21:04:08.37802+00'),
	(28, '2027-01-01 21:04:08.37802+00'),
	(29, '2027-01-01 21:04:08.37802+00'),
	(30, '2027-01-01 21:04:08.37802+00'),
	(31, '2027-01-01 21:04:08.37802+00'),
	(32, '2027-01-01 21:04:08.37802+00'),
	(33, '2027-01-01 21:04:08.37802+00'),
	(34, '2027-01-01 21:04:08.37802+00'),
	(35, '2027-01-01 21:04:08.37802+00'),
	(36, '2027-01-01 21:04:08.37802+00'),
	(37, '2027-01-01 21:04:08.37802+00'),
	(38, '2027-01-01 21:04:08.37802+00'),
	(39, '2027-01-01 21:04:08.37802+00'),
	(40, '2027-01-01 21:04:08.37802+00'),
	(41, '2027-01-01 21:04:08.37802+00'),
	(42, '2027-01-01 21:04:08.37802+00'),
	(43, '2027-01-01 21:04:08.37802+00'),
	(44, '2027-01-01 21:04:08.37802+00'),
	(45, '2027-01-01 21:04:08.37802+00'),
	(46, '2027-01-01 21:04:08.37802+00'),
	(47, '2027-01-01 21:04:08.37802+00'),
	(48, '2027-01-01 21:04:08.37802+00'),
	(49, '2027-01-01 21:04:08.37802+00'),
	(50, '2027-01-01 21:04:08.37802+00'),
	(51, '2027-01-01 21:04:08.37802+00'),
	(52, '2027-01-01 21:04:08.37802+00'),
	(53, '2027-01-01 21:04:08.37802+00'),
	(54, '2027-01-01 21:04:08.37802+00'),
	(55, '2027-01-01 21:04:08.37802+00'),
	(56, '2027-01-01 21:04:08.37802+00'),
	(57, '2027-01-01 21:04:08.37802+00'),
	(58, '2027-01-01 21:04:08.37802+00'),
	(59, '2027-01-01 21:04:08.37802+00'),
	(60, '2027-01-01 21:04:08.37802+00'),
	(61, '2027-01-01 21:04:08.37802+00'),
	(62, '2027-01-01 21:04:08.37802+00'),
	(63, '2027-01-01 21:04:08.37802+00'),
	(64, '2027-01-01 21:04:08.37802+00'),
	(65, '2027-01-01 21:04:08.37802+00'),
	(66, '2027-01-01 21:04:08.37802+00'),
	(67, '2027-01-01 21:04:08.37802+00'),
	(68, '2027-01-01 21:04:08.37802+00'),
	(69, '2027-01-01 21:04:08.37802+00'),
	(70, '2027-01-01 21:04:08.37802+00'),
	(71, '2027-01-01 21:04:08.37802+00'),
	(72, '2027-01-01 21:04:08.37802+00'),
	(73, '2027-01-01 21:04:08.37802+00'),
	(74, '2027-01-01 21:04:08.37802+00'),
	(75, '2027-01-01 21:04:08.37802+00'),
	(76, '2027-01-01 21:04:08.37802+00'),
	(77, '2027-01-01 21:04:08.37802+00'),
	(78, '2027-01-01 21:04:08.37802+00'),
	(79, '2027-01-01 21:04:08.37802+00'),
	(80, '2027-01-01 21:04:08.37802+00'),
	(81, '2027-01-01 21:04:08.37802+00'),
	(82, '2027-01-01 21:04:08.37802+00'),
	(83, '2027-01-01 21:04:08.37802+00'),
	(84, '2027-01-01 21:04:08.37802+00'),
	(85, '2027-01-01 21:04:08.37802+00'),
	(86, '2027-01-01 21:04:08.37802+00'),
	(87, '2027-01-01 21:04:08.37802+00'),
	(88, '2027-01-01 21:04:08.37802+00'),
	(89, '2027-01-01 21:04:08.37802+00'),
	(90, '2027-01-01 21:04:08.37802+00'),
	(91, '2027-01-01 21:04:08.37802+00'),
	(92, '2027-01-01 21:04:08.37802+00'),
	(93, '2027-01-01 21:04:08.37802+00'),
	(94, '2027-01-01 21:04:08.37802+00'),
	(95, '2027-01-01 21:04:08.37802+00'),
	(96, '2027-01-01 21:04:08.37802+00'),
	(97, '2027-01-01 21:04:08.37802+00'),
	(98, '2027-01-01 21:04:08.37802+00'),
	(99, '2027-01-01 21:04:08.37802+00'),
	(100, '2027-01-01 21:04:08.37802+00'),
	(101, '2027-01-01 21:04:08.37802+00'),
	(102, '2027-01-01 21:04:08.37802+00'),
	(103, '2027-01-01 21:04:08.37802+00'),
	(104, '2027-01-01 21:04:08.37802+00'),
	(105, '2027-01-01 21:04:08.37802+00'),
	(106, '2027-01-01 21:04:08.37802+00'),
	(107, '2027-01-01 21:04:08.37802+00'),
	(108, '2027-01-01 21:04:08.37802+00'),
	(109, '2027-01-01 21:04:08.37802+00'),
	(110, '2027-01-01 21:04:08.37802+00'),
	(111, '2027-01-01 21:04:08.37802+00'),
	(112, '2027-01-01 21:04:08.37802+00'),
	(113, '2027-01-01 21:04:08.37802+00'),
	(114, '2027-01-01 21:04:08.37802+00'),
	(115, '2027-01-01 21:04:08.37802+00'),
	(116, '2027-01-01 21:04:08.37802+00'),
	(117, '2027-01-01 21:04:08.37802+00'),
	(118, '2027-01-01 21:04:08.37802+00'),
	(119, '2027-01-01 21:04:08.37802+00'),
	(120, '2027-01-01 21:04:08.37802+00'),
	(121, '2027-01-01 21:04:08.37802+00'),
	(122, '2027-01-01 21:04:08.37802+00'),
	(123, '2027-01-01 21:04:08.37802+00'),
	(124, '2027-01-01 21:04:08.37802+00'),
	(125, '2027-01-01 21:04:08.37802+00'),
	(126, '2027-01-01 21:04:08.37802+00'),
	(127, '2027-01-01 21:04:08.37802+00'),
	(128, '2027-01-01 21:04:08.37802+00'),
	(129, '2027-01-01 21:04:08.37802+00'),
	(130, '2027-01-01 21:04:08.37802+00'),
	(131, '2027-01-01 21:04:08.37802+00'),
	(132, '2027-01-01 21:04:08.37802+00'),
	(133, '2027-01-01 21:04:08.37802+00'),
	(134, '2027-01-01 21:04:08.37802+00'),
	(135, '2027-01-01 21:04:08.37802+00'),
	(136, '2027-01-01 21:04:08.37802+00'),
	(137, '2027-01-01 21:04:08.37802+00'),
	(138, '2027-01-01 21:04:08.37802+00'),
	(139, '2027-01-01 21:04:08.37802+00'),
	(140, '2027-01-01 21:04:08.37802+00'),
	(141, '2027-01-01 21:04:08.37802+00'),
	(142, '2027-01-01 21:04:08.37802+00'),
	(143, '2027-01-01 21:04:08.37802+00'),
	(144, '2027-01-01 21:04:08.37802+00'),
	(145, '2027-01-01 21:04:08.37802+00'),
	(146, '2027-01-01 21:04:08.37802+00'),
	(147, '2027-01-01 21:04:08.37802+00'),
	(148, '2027-01-01 21:04:08.37802+00'),
	(149, '2027-01-01 21:04:08.37802+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(5, 1, 24, '{"acts":[],"attendance":[],"chairs":["Ada Müller"],"details":{"association":"","kind":"","place":"","timezone":"UTC"},"edition":2,"entitled":6,"finished":"2027-01-01T22:04:25+01:00","format":"plenum-minutes-4","items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Buy a boat?"}],"key":"MCowBQYDK2VwAyEAhtnc7YIECeoTIQyDSx8XUJ67ebYGIGRR5404E-o1QxY","long":{"closed":"2027-01-01T22:04:25+01:00","ending":"time","incidents":[],"isChairLeftOut":true,"terms":{"endsWhenDecided":false,"isFinal":false,"majority":null,"names":"shown","preset":null,"showsTotals":false,"turnout":null},"text":"","until":"2027-01-01T22:04:25+01:00","voted":{"members":5,"onPaper":0}},"mandates":[],"meeting":{"id":5,"name":"Circular resolution","scheduled":"2027-01-01T22:04:00+01:00","timezone":"Europe/Paris"},"officers":[],"offices":[],"opened":"2027-01-01T22:04:24+01:00","opening":{"call":1,"entitled":6,"needed":0,"present":0,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":1,"name":"Ada Müller"},"closes":"2027-01-01T22:04:25+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":0,"present":0,"presiding":{"member":1,"name":"Ada Müller"},"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"hidden","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":5,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":2,"name":"Ben Ström"},{"holder":null,"id":3,"name":"Cem Yılmaz"},{"holder":null,"id":4,"name":"Dora Núñez"},{"holder":null,"id":5,"name":"Eva Lefèvre"},{"holder":null,"id":6,"name":"Finn O’Neill"}],"ended":"2027-01-01T22:04:25+01:00","ending":"time","id":1,"item":1,"opened":"2027-01-01T22:04:24+01:00","present":5,"question":"Buy a boat?","standing":{"proxies":[],"roll":{"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":5,"votes":[{"answer":0,"by":null,"id":2,"name":"Ben Ström"},{"answer":0,"by":null,"id":3,"name":"Cem Yılmaz"},{"answer":0,"by":null,"id":4,"name":"Dora Núñez"},{"answer":1,"by":null,"id":5,"name":"Eva Lefèvre"},{"answer":1,"by":null,"id":6,"name":"Finn O’Neill"}]}],"previous":null,"roll":{"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724","size":6},"rollChanges":[],"rules":{"call":1,"castingVoteOnly":true,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"source":"","version":1},"seals":[{"hash":"a8b51361648ace8b1a3e1d8a06496b521e2031a0490455d366a2f2a968ce3229","isChanged":false,"line":8},{"hash":"87a67579e9f595dd9b5a6e45cae193e5cb9ccfc99072445e51f061a2dec8e205","isChanged":false,"line":10},{"hash":"675a0048d72ec918e4358e0b78bb1fb2a4f4005dcfc17ddec1d28ce4f219e97a","isChanged":false,"line":24}],"version":1}', 'MCowBQYDK2VwAyEAhtnc7YIECeoTIQyDSx8XUJ67ebYGIGRR5404E-o1QxY', 'tmh5SI1kH8JfmgSeq-Z2FhLCITYv9eqzr5WQcrYWqzLcCMEpHbwk6YqHcwOmO3X-b9ymWYNqJGH1Z6e1d_79Dg', '2027-01-01 21:04:26.19521+00', false, NULL, false, NULL);


--
-- Data for Name: minutes_note; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: minutes_pass; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: namesake; Type: TABLE DATA; Schema: plenum; Owner: -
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
	('2c29e9436f24a6514c8d92babbd2e66c325d954860de76df5d2f143a6451dcd5', '2027-01-01 22:04:09.839268+00');


--
-- Data for Name: organiser; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.organiser OVERRIDING SYSTEM VALUE VALUES
	(1, 'Organiser', '459fa3673f2410f02af3ec8ba4f49f56b0ceb52cf262eb9e3b894c3310a5137d', '2027-01-01 21:04:09.839268+00', NULL, 'administrator', NULL, 0, NULL);


--
-- Data for Name: organiser_link; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: organiser_session; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.organiser_session VALUES
	('e556c6ed803721e7e5e210fd8df19d0b88deb39f5663543973595a24f6ff8596', 1, '2027-01-01 21:04:12.300578+00', '2027-01-31 21:04:12.300578+00', false);


--
-- Data for Name: paper; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 5, 'Buy a boat?', '{Yes,No,Abstain}', 1, '2027-01-01 21:04:24.514539+00', '2027-01-01 21:04:25.219548+00', '2027-01-01 21:04:25.219548+00', 'time', 5, 1, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "presiding": {"name": "Ada Müller", "member": 1}, "represented": 0}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 5, "notVoted": 0, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": []}', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


--
-- Data for Name: post; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: postal_count; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: postal_slip; Type: TABLE DATA; Schema: plenum; Owner: -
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
	('c71f2450abd204318f235abfb4492efc87257387ad752a0a2101297158b62539', 1, 'e556c6ed803721e7e5e210fd8df19d0b88deb39f5663543973595a24f6ff8596', true, NULL, false),
	('be585e5f94c6e1fb04abd21754cf6e8dc9e0c0962724e8595403de68917590a7', 2, 'e556c6ed803721e7e5e210fd8df19d0b88deb39f5663543973595a24f6ff8596', true, NULL, false),
	('2b23575c10a2f12e75555035a9142fa57e958373f69c24e4c4308bc9f0125932', 3, 'e556c6ed803721e7e5e210fd8df19d0b88deb39f5663543973595a24f6ff8596', true, NULL, false),
	('cfc7e61c548be87a1566ff8b8799e86af0f57db94fe185bcd6a036ce4be1b190', 4, 'e556c6ed803721e7e5e210fd8df19d0b88deb39f5663543973595a24f6ff8596', true, NULL, false),
	('695abf8cb9b87ac9d74a4058f09bb89b78bc81e424d40bad51dd616ed86f46a7', 5, 'e556c6ed803721e7e5e210fd8df19d0b88deb39f5663543973595a24f6ff8596', true, NULL, false);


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
	(1, 1, '2027-01-01 21:04:14.193613+00', '\xcce94ad33b9c0e23b4e4290d72fa0fba6364bc44980b40ff4a6406524feac4d3', NULL),
	(1, 3, '2027-01-01 21:04:14.193615+00', '\x751cfae4f6d6f603e73efbcee0bf2e3f8f42117c83263dc11cf13f036b1d4d0c', NULL),
	(2, 4, '2027-01-01 21:04:19.228392+00', '\xfbe4700bc01e092ce6d917122b26e2df2a038183990d1e4177fa626a48e9362c', NULL),
	(2, 6, '2027-01-01 21:04:19.228394+00', '\x46993f10b0b850525f9549cdbe9b4b927d992637e9d291f3abab6eb63d2a27b9', NULL),
	(5, 8, '2027-01-01 21:04:24.51454+00', '\xa8b51361648ace8b1a3e1d8a06496b521e2031a0490455d366a2f2a968ce3229', NULL),
	(5, 10, '2027-01-01 21:04:24.514542+00', '\x87a67579e9f595dd9b5a6e45cae193e5cb9ccfc99072445e51f061a2dec8e205', NULL),
	(5, 24, '2027-01-01 21:04:25.450646+00', '\x675a0048d72ec918e4358e0b78bb1fb2a4f4005dcfc17ddec1d28ce4f219e97a', NULL);


--
-- Data for Name: sent_plan; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.sent_plan OVERRIDING SYSTEM VALUE VALUES
	(1, 2, 'invitation', '{"text": "", "items": [{"id": 1, "kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Discharge the board?"}, "title": "Discharge the board?", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 2, "kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "scottish"}, "majority": null, "question": "Treasurer"}, "title": "Treasurer", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}], "opens": "2027-01-01T22:04:16.029794+01:00", "place": "", "rules": {"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}, "terms": {"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}, "title": "Circular resolution", "until": "2027-01-08T22:04:00+01:00", "chairs": [1], "papers": []}', '{"1": "1", "2": "1", "3": "1", "4": "1", "5": "1", "6": "1"}', 9, false, false, '2027-01-01 21:04:16.065794+00'),
	(2, 3, 'invitation', '{"text": "", "items": [{"id": 1, "kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Buy a boat?"}, "title": "Buy a boat?", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}], "opens": "2027-01-01T22:04:21.3364+01:00", "place": "", "rules": {"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}, "terms": {"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}, "title": "Circular resolution", "until": "2027-01-08T22:04:00+01:00", "chairs": [1], "papers": []}', '{"1": "1", "2": "1", "3": "1", "4": "1", "5": "1", "6": "1"}', 12, false, false, '2027-01-01 21:04:21.361782+00');


--
-- Data for Name: shared_minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: short_outage; Type: TABLE DATA; Schema: plenum; Owner: -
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
	(4, 1, NULL, '2027-01-01 21:04:22.56809+00', NULL);


--
-- Data for Name: suspended_key; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: teller_key; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: timed_note; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: told_loss; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: unswept_activity; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: urn; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: visitor; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.vote VALUES
	(1, 2, 0, '2027-01-01 21:04:25.450632+00', NULL, NULL),
	(1, 3, 0, '2027-01-01 21:04:25.450632+00', NULL, NULL),
	(1, 4, 0, '2027-01-01 21:04:25.450632+00', NULL, NULL),
	(1, 5, 1, '2027-01-01 21:04:25.450632+00', NULL, NULL),
	(1, 6, 1, '2027-01-01 21:04:25.450632+00', NULL, NULL);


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
	(1, 1, 1, '0', '2027-01-01 21:04:14.983+00', NULL, NULL, NULL, NULL, NULL),
	(1, 1, 2, '[1, 1, 0]', '2027-01-01 21:04:14.983+00', NULL, NULL, NULL, NULL, NULL),
	(1, 2, 1, '1', '2027-01-01 21:04:15.048+00', NULL, NULL, NULL, NULL, NULL),
	(1, 2, 2, '[0, 0, 1]', '2027-01-01 21:04:15.048+00', NULL, NULL, NULL, NULL, NULL),
	(1, 3, 1, '2', '2027-01-01 21:04:15.107+00', NULL, NULL, NULL, NULL, NULL),
	(1, 3, 2, '[1, 0, 1]', '2027-01-01 21:04:15.107+00', NULL, NULL, NULL, NULL, NULL),
	(1, 4, 1, '0', '2027-01-01 21:04:15.185+00', '2027-01-01', 'Organiser', NULL, NULL, NULL),
	(1, 4, 2, '[1, 1, 0]', '2027-01-01 21:04:15.185+00', '2027-01-01', 'Organiser', NULL, NULL, NULL),
	(4, 2, 1, '0', '2027-01-01 21:04:23.231+00', NULL, NULL, '7f9f319ad94678ce4d9c5d8c26663d44', NULL, NULL),
	(4, 2, 2, '[1, 1, 0]', '2027-01-01 21:04:23.231+00', NULL, NULL, '89f125ae2f183986851861b2ed304040', NULL, NULL),
	(4, 3, 1, '1', '2027-01-01 21:04:23.476+00', NULL, NULL, '7f9f319ad94678ce4d9c5d8c26663d44', NULL, NULL),
	(4, 3, 2, '[1, 0, 1]', '2027-01-01 21:04:23.476+00', NULL, NULL, '89f125ae2f183986851861b2ed304040', NULL, NULL),
	(4, 4, 1, '0', '2027-01-01 21:04:23.563+00', '2027-01-01', 'Organiser', '7f9f319ad94678ce4d9c5d8c26663d44', NULL, NULL),
	(4, 4, 2, '[1, 1, 0]', '2027-01-01 21:04:23.563+00', '2027-01-01', 'Organiser', '89f125ae2f183986851861b2ed304040', NULL, NULL),
	(5, 2, 1, '0', '2027-01-01 21:04:24.954+00', NULL, NULL, NULL, NULL, NULL),
	(5, 3, 1, '0', '2027-01-01 21:04:24.992+00', NULL, NULL, NULL, NULL, NULL),
	(5, 4, 1, '0', '2027-01-01 21:04:25.044+00', NULL, NULL, NULL, NULL, NULL),
	(5, 5, 1, '1', '2027-01-01 21:04:25.084+00', NULL, NULL, NULL, NULL, NULL),
	(5, 6, 1, '1', '2027-01-01 21:04:25.127+00', NULL, NULL, NULL, NULL, NULL),
	(5, 1, 1, '1', '2027-01-01 21:04:25.199+00', NULL, NULL, NULL, NULL, NULL);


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
	(1, 'Circular resolution', '2027-01-01 21:04:00+00', true, 1, 1, ''),
	(2, 'Circular resolution', '2027-01-01 21:04:16.029794+00', true, 1, 1, ''),
	(3, 'Circular resolution', '2027-01-01 21:04:21.3364+00', true, 1, 0, ''),
	(4, 'Annual meeting', '2027-01-22 21:04:00+00', true, 1, 0, ''),
	(5, 'Circular resolution', '2027-01-01 21:04:00+00', true, 1, 3, '');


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
	(1, '2027-01-01 21:04:14.193613+00', 'This meeting is now open', 1, NULL),
	(2, '2027-01-01 21:04:14.193614+00', 'Members on the roll: 6', 1, NULL),
	(3, '2027-01-01 21:04:14.193615+00', 'Fingerprint of the rules and the roll: 2e25-3412-a5da-5bf7-884c-c512-3008-9f0d', 1, NULL),
	(4, '2027-01-01 21:04:19.228392+00', 'This meeting is now open', 2, NULL),
	(5, '2027-01-01 21:04:19.228393+00', 'Members on the roll: 6', 2, NULL),
	(6, '2027-01-01 21:04:19.228394+00', 'Fingerprint of the rules and the roll: b625-0115-6872-c57b-5867-4fd9-fca1-acfd', 2, NULL),
	(7, '2027-01-01 21:04:22.56809+00', 'Member Ada Müller joined the meeting', 4, NULL),
	(8, '2027-01-01 21:04:24.51454+00', 'This meeting is now open', 5, NULL),
	(9, '2027-01-01 21:04:24.514541+00', 'Members on the roll: 6', 5, NULL),
	(10, '2027-01-01 21:04:24.514542+00', 'Fingerprint of the rules and the roll: 4ed9-0fa9-9baf-ce51-c405-e89a-ed8d-5103', 5, NULL),
	(11, '2027-01-01 21:04:25.450633+00', 'A new poll has been posted for Buy a boat?', 5, NULL),
	(12, '2027-01-01 21:04:25.450634+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 5', 5, NULL),
	(13, '2027-01-01 21:04:25.450635+00', 'Question 1 has a rule: Ada Müller is in the chair, and has only a casting vote', 5, NULL),
	(14, '2027-01-01 21:04:25.450636+00', 'Poll has completed', 5, NULL),
	(15, '2027-01-01 21:04:25.450637+00', 'Answer "Yes": 3 votes', 5, NULL),
	(16, '2027-01-01 21:04:25.450638+00', 'Answer "No": 2 votes', 5, NULL),
	(17, '2027-01-01 21:04:25.450639+00', 'Answer "Abstain": 0 votes', 5, NULL),
	(18, '2027-01-01 21:04:25.45064+00', 'Votes for Yes: Ben Ström, Cem Yılmaz, Dora Núñez', 5, NULL),
	(19, '2027-01-01 21:04:25.450641+00', 'Votes for No: Eva Lefèvre, Finn O’Neill', 5, NULL),
	(20, '2027-01-01 21:04:25.450642+00', 'Question 1: 0 of 5 did not vote', 5, NULL),
	(21, '2027-01-01 21:04:25.450643+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 5, NULL),
	(22, '2027-01-01 21:04:25.450644+00', 'Fingerprint of this vote: 0f70-6173-1238-3aab-1efc-72c6-5f9c-af2b', 5, NULL),
	(23, '2027-01-01 21:04:25.450645+00', 'Fingerprint of the minutes: 99fb-484e-df45-f0b7-8dc0-f714-1fc2-042f', 5, NULL),
	(24, '2027-01-01 21:04:25.450646+00', 'This meeting is now finished', 5, NULL);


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
	(1, 'G8TTO2Kr4ohBH2abI2jQGV9aqZjRl-9oGxF6dasvuXSoW7q80mZCsw', 1, 1, NULL, NULL, false),
	(2, 'kQt6DDEuLNXpaaHLjaa0cVFxqEzuSqJq633IZj8A5_A2MCGfdGwwxA', 1, 2, NULL, NULL, false),
	(3, 'x0mF5P90lcqU3nW0JyX1iXvhtAdnbfF2_Jnt9o_agf0v1cHzJNahKw', 1, 3, NULL, NULL, false),
	(4, 'khjCLe09WExTV-kAYyA-w63p3S-xQdeoU4jkQ_StXBv_mrVF0qPfLw', 1, 4, NULL, NULL, false),
	(5, 'LsXg5XxHF21LYHtyC5BYJuONGaQvTJMs5xuyHCZh0cTBEjYDpbG5Wg', 1, 5, NULL, NULL, false),
	(6, 'HoYG_u4_Qfm6vOqIkiYFx7vZYYqNJ_NUj2FRcHQXx_gbbYS8EoIptA', 1, 6, NULL, NULL, false),
	(7, 'zvHAPHowUWzC1ov8VoMbW0hJoScvyeBydBnNH6PHqhA26pznjBqYAQ', 2, 1, NULL, NULL, false),
	(8, 'u8k0dTOFuc974wFn6MDaVPeVAljQBL2vaFkx8ajVo8Lqljx3ADqUDg', 2, 2, NULL, NULL, false),
	(9, 'GadRwDU18U21lNSqbUEO8e0ShEpj5sBHIJ37E_NKRJspxaZDGTS7Vg', 2, 3, NULL, NULL, false),
	(10, 'suWLrN2myhzN--3V0dTkf24s_Fo8ugrtazKryhZn5GTbwqMOVLkoMg', 2, 4, NULL, NULL, false),
	(11, '0F4IUjKxYSY2vUkt0ULTzg6IdmC5__M9M3dL5REEO_cX6mJtX64rYw', 2, 5, NULL, NULL, false),
	(12, 'nc3l87t-878hw5L-VDzh3D45AwHLKLNu4t1K3nywtWZwP2BENrIW2Q', 2, 6, NULL, NULL, false),
	(13, 'zLtSoBCN8Ez7uKsvnVeWzhPtuzD4uHjhDNldebwovcfyIPVyvXip8g', 3, 1, NULL, NULL, false),
	(14, 'u2AJ0WRyv-JRkEEFsRpVEehbOwYzAx3vB5gr-Qscyyc3OXwqMnEr5g', 3, 2, NULL, NULL, false),
	(15, 'GAiH1ogtGEGonkN6ay2MJEFFx8e-VoWt3IASdQD0y8CqcNquKY-6Zg', 3, 3, NULL, NULL, false),
	(16, 'LneqHj3GTWTNXBM44IpUaBTH8KXvcJjYdYXzzBJZ7PJLr03DUbPrgg', 3, 4, NULL, NULL, false),
	(17, 'nEEd2W8wnyfYz4omd1JJiytWgp94KkaMLMXJewAKNJu0zfqswBHnvg', 3, 5, NULL, NULL, false),
	(18, '10ntMBrSsG3za_3DxXgsRiAKdYDcYWwgz4XONgDNOlcuxX2B79mH-w', 3, 6, NULL, NULL, false),
	(20, 'zZ416MV1Aa-LuTFkI9XKACmGYwjC-xPPUTdPJxMbeir8m5lw12wG4A', 4, 2, NULL, NULL, false),
	(21, 'C1T62QdxZ0WcAmXSJZEpYlD20n_KCTZYVXXN-zf5hjD0lgbisTAeiw', 4, 3, NULL, NULL, false),
	(22, 'MmgNJK633dKoYtJGBJUlkE67qJJMmJsQo_nwVaxg1qPb-ezigcMlJA', 4, 4, NULL, NULL, false),
	(23, '7cBnyG2h1FcJs_ZZVbC6fUnpXXHbPpnzO3i50z-v81BEGTMaCgapoQ', 4, 5, NULL, NULL, false),
	(24, 'En-P2briqzvY05D5yvjTZhdDD5mQmITpVbuIiBvERe8GptKPMo7nkg', 4, 6, NULL, NULL, false),
	(19, 'b0V8nUceNEiX2aA4kvpIjmvg51QRhdmoo6_0a5GIJeKVqOL9iFFedQ', 4, 1, NULL, NULL, true),
	(25, 'G-_3vQwIdMSbvuOwe9TPxNjZQAcp4Cx1C36LWmsfTwaai7j59LIAVg', 5, 1, NULL, NULL, false),
	(26, 'YpQByGuZU4hgJNWd0u1n-PL05pPiDX0T3eBgLpWKxYT4VsXbcVKT-Q', 5, 2, NULL, NULL, false),
	(27, 'fXu8rrgGvBGv5hG7u9O6Ag9UhAFBFaSoQvIla3XQ6YN4Ukqfn2pNHw', 5, 3, NULL, NULL, false),
	(28, 'z3QR9MDotziOV8VOT8CyzgdOYZFBc0rIMxav8EgwoyFQ30tMSUN26Q', 5, 4, NULL, NULL, false),
	(29, '9zfHH0e6GBQBf4qqaCL2v7_WVMm0WNKFCxNWEXbN2mlweIbBQ6mlXw', 5, 5, NULL, NULL, false),
	(30, 'icO1jNIRnPz6VvlGl5_pyrzDkwJLzHkOXqHsMEalAwxGKtsKSCITdQ', 5, 6, NULL, NULL, false);


--
-- Name: act_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.act_id_seq', 1, false);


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
-- Name: count_demand_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.count_demand_id_seq', 1, false);


--
-- Name: document_number_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.document_number_seq', 1, false);


--
-- Name: item_act_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.item_act_id_seq', 1, false);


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
-- Name: act act_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.act
    ADD CONSTRAINT act_pkey PRIMARY KEY (meeting_id, id);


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
-- Name: count_demand count_demand_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.count_demand
    ADD CONSTRAINT count_demand_pkey PRIMARY KEY (id);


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
-- Name: form_request form_request_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.form_request
    ADD CONSTRAINT form_request_pkey PRIMARY KEY (id);


--
-- Name: former_identity former_identity_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.former_identity
    ADD CONSTRAINT former_identity_pkey PRIMARY KEY (subject, issuer, member_id);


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
-- Name: import_left_out import_left_out_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.import_left_out
    ADD CONSTRAINT import_left_out_pkey PRIMARY KEY (checksum);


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
-- Name: item_act item_act_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.item_act
    ADD CONSTRAINT item_act_pkey PRIMARY KEY (meeting_id, item_id, id);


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
-- Name: lockout lockout_member_id_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.lockout
    ADD CONSTRAINT lockout_member_id_key UNIQUE (member_id);


--
-- Name: lockout lockout_organiser_id_key; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.lockout
    ADD CONSTRAINT lockout_organiser_id_key UNIQUE (organiser_id);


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
-- Name: namesake namesake_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.namesake
    ADD CONSTRAINT namesake_pkey PRIMARY KEY (member_id, other_id);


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
-- Name: postal_count postal_count_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.postal_count
    ADD CONSTRAINT postal_count_pkey PRIMARY KEY (meeting_id);


--
-- Name: postal_slip postal_slip_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.postal_slip
    ADD CONSTRAINT postal_slip_pkey PRIMARY KEY (meeting_id, member_id);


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
-- Name: short_outage short_outage_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.short_outage
    ADD CONSTRAINT short_outage_pkey PRIMARY KEY (meeting_id, since);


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
-- Name: timed_note timed_note_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.timed_note
    ADD CONSTRAINT timed_note_pkey PRIMARY KEY (meeting_id, id);


--
-- Name: told_loss told_loss_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.told_loss
    ADD CONSTRAINT told_loss_pkey PRIMARY KEY (meeting_id, member_id);


--
-- Name: unswept_activity unswept_activity_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.unswept_activity
    ADD CONSTRAINT unswept_activity_pkey PRIMARY KEY (one);


--
-- Name: urn urn_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.urn
    ADD CONSTRAINT urn_pkey PRIMARY KEY (poll_id, hash);


--
-- Name: visitor visitor_pkey; Type: CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.visitor
    ADD CONSTRAINT visitor_pkey PRIMARY KEY (meeting_id, name);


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
-- Name: count_demand_poll; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX count_demand_poll ON plenum.count_demand USING btree (poll_id);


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

CREATE INDEX identity_subject ON plenum.identity USING btree (subject, issuer);


--
-- Name: invitation_due; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX invitation_due ON plenum.invitation USING btree (due_at, key_id) WHERE (due_at IS NOT NULL);


--
-- Name: invitation_meeting; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX invitation_meeting ON plenum.invitation USING btree (meeting_id);


--
-- Name: invitation_member; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX invitation_member ON plenum.invitation USING btree (member_id);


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
-- Name: mandate_resting; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX mandate_resting ON plenum.mandate USING btree (meeting_id) WHERE is_resting;


--
-- Name: mandate_valid; Type: INDEX; Schema: plenum; Owner: -
--

CREATE UNIQUE INDEX mandate_valid ON plenum.mandate USING btree (meeting_id, principal_id) WHERE (ended_at IS NULL);


--
-- Name: member_account; Type: INDEX; Schema: plenum; Owner: -
--

CREATE INDEX member_account ON plenum.member USING btree (lower((account COLLATE "C"))) WHERE (account IS NOT NULL);


--
-- Name: member_group_board; Type: INDEX; Schema: plenum; Owner: -
--

CREATE UNIQUE INDEX member_group_board ON plenum.member_group USING btree (is_board) WHERE is_board;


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

CREATE TRIGGER note_delete AFTER DELETE ON plenum.assembly REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{changed_by,changed_at,roll_fixed_at,quorate,opening,closing,record_after,opened_agenda}');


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

CREATE TRIGGER note_delete AFTER DELETE ON plenum.item REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,id}', '{started_at,ended_at,whole_at,label,is_task,follow_up,followed_up_at,origin}');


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

CREATE TRIGGER note_delete AFTER DELETE ON plenum.mandate REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{granted_by,ended_by,unsaid,told_void,is_exception,is_resting}');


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

CREATE TRIGGER note_delete AFTER DELETE ON plenum.provider REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{one}', '{label,down_since,down_cause,evidence,is_provoked,flooded_at,usual_faults}');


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

CREATE TRIGGER note_insert AFTER INSERT ON plenum.assembly REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{changed_by,changed_at,roll_fixed_at,quorate,opening,closing,record_after,opened_agenda}');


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

CREATE TRIGGER note_insert AFTER INSERT ON plenum.item REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,id}', '{started_at,ended_at,whole_at,label,is_task,follow_up,followed_up_at,origin}');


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

CREATE TRIGGER note_insert AFTER INSERT ON plenum.mandate REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{granted_by,ended_by,unsaid,told_void,is_exception,is_resting}');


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

CREATE TRIGGER note_insert AFTER INSERT ON plenum.provider REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{one}', '{label,down_since,down_cause,evidence,is_provoked,flooded_at,usual_faults}');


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

CREATE TRIGGER note_update AFTER UPDATE ON plenum.assembly REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{changed_by,changed_at,roll_fixed_at,quorate,opening,closing,record_after,opened_agenda}');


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

CREATE TRIGGER note_update AFTER UPDATE ON plenum.item REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{meeting_id,id}', '{started_at,ended_at,whole_at,label,is_task,follow_up,followed_up_at,origin}');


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

CREATE TRIGGER note_update AFTER UPDATE ON plenum.mandate REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{id}', '{granted_by,ended_by,unsaid,told_void,is_exception,is_resting}');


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

CREATE TRIGGER note_update AFTER UPDATE ON plenum.provider REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN ((current_setting('plenum.activity'::text, true) <> ''::text)) EXECUTE FUNCTION plenum.note_changes('{one}', '{label,down_since,down_cause,evidence,is_provoked,flooded_at,usual_faults}');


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
-- Name: count_demand count_demand_poll_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.count_demand
    ADD CONSTRAINT count_demand_poll_id_fkey FOREIGN KEY (poll_id) REFERENCES plenum.poll(id) ON DELETE CASCADE;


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
-- Name: lockout lockout_organiser_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.lockout
    ADD CONSTRAINT lockout_organiser_id_fkey FOREIGN KEY (organiser_id) REFERENCES plenum.organiser(id) ON DELETE CASCADE;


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
-- Name: namesake namesake_member_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.namesake
    ADD CONSTRAINT namesake_member_id_fkey FOREIGN KEY (member_id) REFERENCES plenum.member(member_id) ON DELETE CASCADE;


--
-- Name: namesake namesake_other_id_fkey; Type: FK CONSTRAINT; Schema: plenum; Owner: -
--

ALTER TABLE ONLY plenum.namesake
    ADD CONSTRAINT namesake_other_id_fkey FOREIGN KEY (other_id) REFERENCES plenum.member(member_id) ON DELETE CASCADE;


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


