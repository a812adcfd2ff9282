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
    was_heading boolean,
    attached_at timestamp with time zone,
    background text,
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
    tag text,
    is_fate_inherited boolean DEFAULT false NOT NULL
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
	(1, '2027-01-02 07:50:25.904315+00', 'organiser', 'Organiser', 'meetingAdded', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 5, 0, 0, 1),
	(2, '2027-01-02 07:50:26.279219+00', 'organiser', 'Organiser', 'planChanged', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 3, 0, 0, 1),
	(19, '2027-01-02 07:50:38.025415+00', 'organiser', 'Organiser', 'released', 5, 'Circular resolution', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(3, '2027-01-02 07:50:27.336798+00', 'organiser', 'Organiser', 'papersChanged', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(4, '2027-01-02 07:50:27.410823+00', 'organiser', 'Organiser', 'papersChanged', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(5, '2027-01-02 07:50:27.506459+00', 'organiser', 'Organiser', 'released', 1, 'Circular resolution', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(6, '2027-01-02 07:50:28.855467+00', 'organiser', 'Organiser', 'paperEntered', 1, 'Circular resolution', NULL, 4, NULL, NULL, 0, 0, 0, 1),
	(7, '2027-01-02 07:50:29.012294+00', 'organiser', 'Organiser', 'meetingAdded', 2, 'Circular resolution', NULL, NULL, NULL, NULL, 5, 0, 0, 1),
	(8, '2027-01-02 07:50:29.25508+00', 'organiser', 'Organiser', 'planChanged', 2, 'Circular resolution', NULL, NULL, NULL, NULL, 3, 0, 0, 1),
	(9, '2027-01-02 07:50:29.519416+00', 'organiser', 'Organiser', 'released', 2, 'Circular resolution', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(10, '2027-01-02 07:50:34.182664+00', 'organiser', 'Organiser', 'meetingAdded', 3, 'Circular resolution', NULL, NULL, NULL, NULL, 5, 0, 0, 1),
	(11, '2027-01-02 07:50:34.373788+00', 'organiser', 'Organiser', 'planChanged', 3, 'Circular resolution', NULL, NULL, NULL, NULL, 2, 0, 0, 1),
	(12, '2027-01-02 07:50:34.61689+00', 'organiser', 'Organiser', 'released', 3, 'Circular resolution', NULL, NULL, NULL, NULL, 0, 0, 0, 1),
	(13, '2027-01-02 07:50:35.73456+00', 'organiser', 'Organiser', 'meetingAdded', 4, 'Annual meeting', NULL, NULL, NULL, NULL, 4, 0, 0, 1),
	(14, '2027-01-02 07:50:36.590712+00', 'organiser', 'Organiser', 'papersChanged', 4, 'Annual meeting', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(15, '2027-01-02 07:50:36.660084+00', 'organiser', 'Organiser', 'papersChanged', 4, 'Annual meeting', NULL, NULL, NULL, NULL, 1, 0, 0, 1),
	(16, '2027-01-02 07:50:37.017023+00', 'organiser', 'Organiser', 'paperEntered', 4, 'Annual meeting', NULL, 4, NULL, NULL, 0, 0, 0, 1),
	(17, '2027-01-02 07:50:37.603045+00', 'organiser', 'Organiser', 'meetingAdded', 5, 'Circular resolution', NULL, NULL, NULL, NULL, 5, 0, 0, 1),
	(18, '2027-01-02 07:50:37.868055+00', 'organiser', 'Organiser', 'planChanged', 5, 'Circular resolution', NULL, NULL, NULL, NULL, 2, 0, 0, 1);


--
-- Data for Name: activity_change; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.activity_change VALUES
	(1, 'assembly', '1', NULL, 1, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(7, 'assembly', '2', NULL, 2, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(1, 'membership_meeting', '1', 'Circular resolution', 1, NULL, NULL, '{"name": "Circular resolution", "allmembers": true, "dateandtime": "2027-01-02T08:50:00+01:00"}'),
	(1, 'long_vote', '1', NULL, 1, NULL, NULL, '{"text": "", "until": "2027-01-09T08:50:00+01:00"}'),
	(1, 'details', '1', NULL, 1, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": ""}'),
	(1, 'membership_meeting_meetingadmins', '1 1', NULL, 1, 1, NULL, '{}'),
	(2, 'item', '1 1', 'Buy a boat?', 1, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}, "mover": "", "notes": "", "state": "planned", "title": "Buy a boat?", "position": 1, "proposed": false, "candidates": []}'),
	(2, 'item', '1 2', 'Board', 1, NULL, NULL, '{"kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "election": {"seats": 2, "method": "limited"}, "question": "Board"}, "mover": "", "notes": "", "state": "planned", "title": "Board", "position": 2, "proposed": false, "candidates": []}'),
	(7, 'membership_meeting', '2', 'Circular resolution', 2, NULL, NULL, '{"name": "Circular resolution", "allmembers": true, "dateandtime": "2027-01-03T08:50:00+01:00"}'),
	(2, 'long_vote', '1', NULL, 1, NULL, '{}', '{"terms": {"names": "shown", "isFinal": false, "showsTotals": false, "endsWhenDecided": false}}'),
	(3, 'attachment', '1', 'Statutes.pdf', 1, NULL, NULL, '{"name": "Statutes.pdf", "bytes": 288, "sha256": "e58cb46fde2ff3c6cd357c84c7c536fb6da591dbab19c48aac0af9e123773c70", "is_late": false, "added_at": "2027-01-02T08:50:27.352827+01:00", "meeting_id": 1, "is_filed_later": false}'),
	(4, 'attachment', '2', 'Kostenübersicht.pdf', 1, NULL, NULL, '{"name": "Kostenübersicht.pdf", "bytes": 296, "sha256": "faedc9202fe2f2121132eac699b0d4750e14d6c0c35aefe89a77dd53b2ff9d80", "is_late": false, "item_id": 1, "added_at": "2027-01-02T08:50:27.428081+01:00", "meeting_id": 1, "is_filed_later": false}'),
	(10, 'membership_meeting', '3', 'Circular resolution', 3, NULL, NULL, '{"name": "Circular resolution", "allmembers": true, "dateandtime": "2027-01-03T08:50:00+01:00"}'),
	(7, 'long_vote', '2', NULL, 2, NULL, NULL, '{"text": "", "until": "2027-01-09T08:50:00+01:00"}'),
	(17, 'membership_meeting', '5', 'Circular resolution', 5, NULL, NULL, '{"name": "Circular resolution", "allmembers": true, "dateandtime": "2027-01-02T08:50:00+01:00"}'),
	(17, 'long_vote', '5', NULL, 5, NULL, NULL, '{"text": "", "until": "2027-01-09T08:50:00+01:00"}'),
	(7, 'details', '2', NULL, 2, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": ""}'),
	(7, 'membership_meeting_meetingadmins', '2 1', NULL, 2, 1, NULL, '{}'),
	(8, 'item', '2 1', 'Discharge the board?', 2, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Discharge the board?"}, "mover": "", "notes": "", "state": "planned", "title": "Discharge the board?", "position": 1, "proposed": false, "candidates": []}'),
	(8, 'item', '2 2', 'Treasurer', 2, NULL, NULL, '{"kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "election": {"seats": 1, "method": "scottish"}, "question": "Treasurer"}, "mover": "", "notes": "", "state": "planned", "title": "Treasurer", "position": 2, "proposed": false, "candidates": []}'),
	(10, 'details', '3', NULL, 3, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": ""}'),
	(8, 'long_vote', '2', NULL, 2, NULL, '{}', '{"terms": {"names": "secret", "isFinal": false, "showsTotals": false, "endsWhenDecided": false}}'),
	(10, 'assembly', '3', NULL, 3, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(17, 'assembly', '5', NULL, 5, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(13, 'membership_meeting', '4', 'Annual meeting', 4, NULL, NULL, '{"name": "Annual meeting", "allmembers": true, "dateandtime": "2027-01-23T08:50:00+01:00"}'),
	(13, 'details', '4', NULL, 4, NULL, NULL, '{"kind": "", "place": "", "at_table": false, "call_url": "", "register": "", "timezone": "UTC", "association": ""}'),
	(5, 'item', '1 1', 'Buy a boat?', 1, NULL, '{"draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}}', '{"draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}}'),
	(13, 'assembly', '4', NULL, 4, NULL, NULL, '{"rules": {"call": 1, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secretVotes": true, "latecomersVote": true}}'),
	(13, 'membership_meeting_meetingadmins', '4 1', NULL, 4, 1, NULL, '{}'),
	(10, 'long_vote', '3', NULL, 3, NULL, NULL, '{"text": "", "until": "2027-01-09T08:50:00+01:00"}'),
	(10, 'membership_meeting_meetingadmins', '3 1', NULL, 3, 1, NULL, '{}'),
	(11, 'item', '3 1', 'Buy a boat?', 3, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}, "mover": "", "notes": "", "state": "planned", "title": "Buy a boat?", "position": 1, "proposed": false, "candidates": []}'),
	(11, 'long_vote', '3', NULL, 3, NULL, '{}', '{"terms": {"names": "secret", "isFinal": false, "showsTotals": false, "endsWhenDecided": false}}'),
	(14, 'attachment', '3', 'Statutes.pdf', 4, NULL, NULL, '{"name": "Statutes.pdf", "bytes": 288, "sha256": "872e4c3c8d81ecd689770d2830a148d7e7bc5fa1cd9aa340a0eb679ddf1d2771", "is_late": false, "added_at": "2027-01-02T08:50:36.618184+01:00", "meeting_id": 4, "is_filed_later": false}'),
	(15, 'attachment', '4', 'Kostenübersicht.pdf', 4, NULL, NULL, '{"name": "Kostenübersicht.pdf", "bytes": 296, "sha256": "fda54751ad8e8f1044c440f983d513394332ad6996088b4d6b9175b569df3610", "is_late": false, "item_id": 1, "added_at": "2027-01-02T08:50:36.671826+01:00", "meeting_id": 4, "is_filed_later": false}'),
	(18, 'item', '5 1', 'Buy a boat?', 5, NULL, NULL, '{"kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "question": "Buy a boat?"}, "mover": "", "notes": "", "state": "planned", "title": "Buy a boat?", "position": 1, "proposed": false, "candidates": []}'),
	(18, 'long_vote', '5', NULL, 5, NULL, '{}', '{"terms": {"names": "shown", "isFinal": false, "showsTotals": false, "endsWhenDecided": false}}'),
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
	(2, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2027-01-02 07:50:29.012294+00', '2027-01-02 07:50:32.572725+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0, '[{"id": 1, "kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Discharge the board?"}, "title": "Discharge the board?", "whole": "Discharge the board?", "parent": null, "candidates": []}, {"id": 2, "kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "scottish"}, "majority": null, "question": "Treasurer"}, "title": "Treasurer", "whole": "Treasurer", "parent": null, "candidates": []}]'),
	(3, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2027-01-02 07:50:34.182664+00', NULL, NULL, NULL, NULL, 0, NULL),
	(1, '{"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 0, '2027-01-02 07:50:25.904315+00', '2027-01-02 07:50:27.506459+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0, '[{"id": 1, "kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Buy a boat?"}, "title": "Buy a boat?", "whole": "Buy a boat?", "parent": null, "candidates": []}, {"id": 2, "kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "repeats": null, "election": {"seats": 2, "method": "limited"}, "majority": null, "question": "Board"}, "title": "Board", "whole": "Board", "parent": null, "candidates": []}]'),
	(4, '{"call": 1, "preset": "fr-copro", "quorum": null, "source": "France, loi du 10 juillet 1965: article 17-1 A (postal votes; a yes to an amended motion counts as absent), 22 (votes are shares; three proxies), 24 (majority of the votes cast), 25 (majority of all shares), 26 (most owners and two thirds of all shares); décret du 17 mars 1967: article 9 bis (forms are due three clear days before), 14-1 (a form gives way to the owner or their proxy). Left out: the second votes of articles 25-1 and 26-1, which the chair puts; cutting an owner of more than half down to the others’ sum; more than three proxies within 10 % of the votes; charges of a part of the building; moving the last day for forms off a weekend or holiday; the owners’ addresses and lots in the attendance sheet.", "advance": {"days": 3, "form": "fr-copro", "quorum": true, "amended": "yesLapses", "byHolder": true, "otherNames": "stand", "replacedBy": "attending"}, "version": 1, "mandates": {"until": "end", "guests": true, "allowed": true, "presence": "suspends", "perHolder": 3}, "elections": {"order": "name", "method": "each"}, "firstCall": null, "majorities": {"ordinary": {"by": "shares", "tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "article25": {"by": "shares", "tie": "fails", "base": "entitled", "need": [1, 2], "atLeast": false}, "article26": {"and": {"by": "shares", "base": "entitled", "need": [2, 3], "atLeast": true}, "tie": "fails", "base": "entitled", "need": [1, 2], "atLeast": false}, "toBeElected": {"by": "shares", "tie": "fails", "base": "entitled", "need": [1, 2], "atLeast": false}}, "noticeDays": 21, "secondCall": null, "signatures": ["chair", "secretary", "teller", "teller"], "latecomersVote": true}', 1, '2027-01-02 07:50:36.206911+00', NULL, NULL, NULL, NULL, 0, NULL),
	(5, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "latecomersVote": true, "castingVoteOnly": true}', 0, '2027-01-02 07:50:37.603045+00', '2027-01-02 07:50:38.025415+00', true, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "represented": 0}', '{"format":"plenum-minutes-4","edition":3,"version":1,"previous":null,"key":null,"meeting":{"id":5,"name":"Circular resolution","scheduled":"2027-01-02T08:50:00+01:00","timezone":"Europe/Paris"},"details":{"association":"","kind":"","place":"","timezone":"UTC"},"long":{"text":"","terms":{"names":"shown","preset":null,"isFinal":false,"turnout":null,"majority":null,"showsTotals":false,"endsWhenDecided":false},"until":"2027-01-02T08:50:38+01:00","voted":{"members":5,"onPaper":0},"closed":"2027-01-02T08:50:38+01:00","ending":"time","incidents":[],"isChairLeftOut":true},"opened":"2027-01-02T08:50:38+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":{"at":"vote","need":[1,2],"atLeast":true,"represented":true},"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"statutes":{"tie":"fails","base":"decided","need":[2,3],"atLeast":true}},"secondCall":null,"latecomersVote":true,"castingVoteOnly":true},"opening":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":6,"represented":0},"roll":{"size":6,"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724"},"entitled":6,"offices":[],"officers":[],"items":[{"id":1,"kind":"motion","text":"","label":"1","moved":null,"mover":"","notes":"","state":"done","title":"Buy a boat?","parent":null,"isProposal":false}],"rollChanges":[],"attendance":[],"mandates":[],"polls":[{"id":1,"question":"Buy a boat?","answers":["Yes","No","Abstain"],"ending":"time","opened":"2027-01-02T08:50:38+01:00","closes":"2027-01-02T08:50:38+01:00","ended":"2027-01-02T08:50:38+01:00","voters":5,"present":5,"by":{"id":1,"name":"Ada Müller"},"tally":[3,2,0],"item":1,"votes":[{"id":2,"name":"Ben Ström","answer":0,"by":null},{"id":3,"name":"Cem Yılmaz","answer":0,"by":null},{"id":4,"name":"Dora Núñez","answer":0,"by":null},{"id":5,"name":"Eva Lefèvre","answer":1,"by":null},{"id":6,"name":"Finn O’Neill","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"hidden","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":0,"present":0,"quorate":true,"entitled":6,"presiding":{"name":"Ada Müller","member":1},"represented":0},"outcome":{"no":2,"of":5,"yes":3,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[3,2,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":5,"notVoted":0,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":2,"name":"Ben Ström","holder":null},{"id":3,"name":"Cem Yılmaz","holder":null},{"id":4,"name":"Dora Núñez","holder":null},{"id":5,"name":"Eva Lefèvre","holder":null},{"id":6,"name":"Finn O’Neill","holder":null}],"standing":{"roll":{"size":6,"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724"},"proxies":[],"text":""},"superseded":[],"ballots":null}],"seals":[{"line":8,"hash":"1d6e25d87227fd79f2a60cf8c0ed5084ee7f7a109853358345f0fab0c49281f0","isChanged":false},{"line":10,"hash":"ac3558a79eae209eb913ee44386dface60bc947b123a75c1c16fef74ba965db2","isChanged":false}],"chairs":["Ada Müller"],"acts":[]}', 0, '[{"id": 1, "kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Buy a boat?"}, "title": "Buy a boat?", "whole": "Buy a boat?", "parent": null, "candidates": []}]');


--
-- Data for Name: association; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.association VALUES
	(true, '', 'en', NULL, 'http://127.0.0.1:29037', '2027-01-02 07:50:23.034792+00', false, '', '', '');


--
-- Data for Name: attachment; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.attachment OVERRIDING SYSTEM VALUE VALUES
	(1, 1, NULL, 'Statutes.pdf', 'e58cb46fde2ff3c6cd357c84c7c536fb6da591dbab19c48aac0af9e123773c70', '2027-01-02 07:50:27.352827+00', 288, false, false),
	(2, 1, 1, 'Kostenübersicht.pdf', 'faedc9202fe2f2121132eac699b0d4750e14d6c0c35aefe89a77dd53b2ff9d80', '2027-01-02 07:50:27.428081+00', 296, false, false),
	(3, 4, NULL, 'Statutes.pdf', '872e4c3c8d81ecd689770d2830a148d7e7bc5fa1cd9aa340a0eb679ddf1d2771', '2027-01-02 07:50:36.618184+00', 288, false, false),
	(4, 4, 1, 'Kostenübersicht.pdf', 'fda54751ad8e8f1044c440f983d513394332ad6996088b4d6b9175b569df3610', '2027-01-02 07:50:36.671826+00', 296, false, false);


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
	(4, 1, '2027-01-02 07:50:36.017325+00', NULL, NULL, NULL);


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
	('d6950dad-9983-48ac-975b-17e86cb7048c', '\x43db8e8e5e6144d09e7b9cad4a594921db4117c42f6743d8b9d456b3b1e0161b');


--
-- Data for Name: code_tries; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(4, 1, 'ask-45', '2027-01-02 07:50:36.206911+00'),
	(4, 1, 'ask-46', '2027-01-02 07:50:36.274513+00'),
	(4, 1, 'ask-47', '2027-01-02 07:50:36.325186+00'),
	(4, 1, 'ask-48', '2027-01-02 07:50:36.486862+00');


--
-- Data for Name: comment; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: count_demand; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: decision; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.decision VALUES
	(5, 1, 0, '2027-01-02 07:50:38+00', '2027-01-02', 'Buy a boat?', '', 'carried', '3–2', '{"de": "Angenommen: 3 dafür, 2 dagegen. Nötig: 3 von 5 Ja- und Nein-Stimmen.", "en": "Carried: 3 for, 2 against. It needed 3 of the 5 yes and no votes.", "es": "Aprobada: 3 a favor, 2 en contra. Se necesitaban 3 de 5 votos a favor o en contra.", "fr": "Adopté : 3 pour, 2 contre. Il fallait 3 voix sur 5 suffrages exprimés.", "sv": "Bifallet: 3 för, 2 emot. Det krävdes 3 av 5 ja- och nejröster."}', false, '''a'' ''boat'' ''bui'' ''buy'' ''circular'' ''resolu'' ''resolution''', '{"bars": [{"name": "Yes", "count": "3", "isOut": false, "hasWon": false}, {"name": "No", "count": "2", "isOut": false, "hasWon": false}, {"name": "Abstain", "count": "0", "isOut": false, "hasWon": false}], "code": "a7a0-c291-0f63-f441-9c2d-7e5a-01b9-b829", "unit": "votes", "turnout": {"of": "voters", "count": 5, "entitled": 5}, "hasRunOff": false}', '{"name": "Buy a boat?", "poll": 1, "member": {"de": {"words": "", "figures": "3 dafür, 2 dagegen", "outcome": "Angenommen", "remarks": [], "warnings": []}, "en": {"words": "", "figures": "3 for, 2 against", "outcome": "Carried", "remarks": [], "warnings": []}, "es": {"words": "", "figures": "3 a favor, 2 en contra", "outcome": "Aprobada", "remarks": [], "warnings": []}, "fr": {"words": "", "figures": "3 pour, 2 contre", "outcome": "Adopté", "remarks": [], "warnings": []}, "sv": {"words": "", "figures": "3 för, 2 emot", "outcome": "Bifallet", "remarks": [], "warnings": []}}, "public": {"de": {"words": "", "figures": "3 dafür, 2 dagegen", "outcome": "Angenommen", "remarks": [], "warnings": []}, "en": {"words": "", "figures": "3 for, 2 against", "outcome": "Carried", "remarks": [], "warnings": []}, "es": {"words": "", "figures": "3 a favor, 2 en contra", "outcome": "Aprobada", "remarks": [], "warnings": []}, "fr": {"words": "", "figures": "3 pour, 2 contre", "outcome": "Adopté", "remarks": [], "warnings": []}, "sv": {"words": "", "figures": "3 för, 2 emot", "outcome": "Bifallet", "remarks": [], "warnings": []}}, "shared": {"member": {"de": {"warnings": [], "divisions": [], "sentences": []}, "en": {"warnings": [], "divisions": [], "sentences": []}, "es": {"warnings": [], "divisions": [], "sentences": []}, "fr": {"warnings": [], "divisions": [], "sentences": []}, "sv": {"warnings": [], "divisions": [], "sentences": []}}, "public": {"de": {"warnings": [], "divisions": [], "sentences": []}, "en": {"warnings": [], "divisions": [], "sentences": []}, "es": {"warnings": [], "divisions": [], "sentences": []}, "fr": {"warnings": [], "divisions": [], "sentences": []}, "sv": {"warnings": [], "divisions": [], "sentences": []}}}}');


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
	(2, 'voting', 'Ed25519', 3, 2, 2, '{"version":1,"description":"","name":"Circular resolution","group":"Ed25519","public_key":"285b576abd3bafce0d88cc88df5a2d7efd988206fef0ed34603eca0b97378126","questions":[{"answers":["Yes","No","Abstain"],"blank":true,"min":1,"max":1,"question":"Discharge the board?"},{"type":"NonHomomorphic","value":{"answers":["Ann","Bo","Cy"],"question":"Treasurer"}}],"uuid":"CtFcuk6f7aSHRr"}', 'Rxx+qc9sOk2V2qKXBnBYOdJMf/mj2LMOm9J/xL83HMk', 1798876232, '1276226822789530284934436957037397318832881320844115476176754030376048591174', true, NULL, NULL, NULL, '0063e22a-544f-4d38-8ea4-9dafcfaf0e5d', 'CtFcuk6f7aSHRr', '{"pok":{"challenge":"1785116278176194867651922141238000371089086628722664379068071591102882409520","response":"505635785969386053674010593948627254232923973719711678636620453256129405649"},"public_key":"70ba65a31452532719b3dfa7b26f2a7c522e4f284a951d9383ea83901c22852f"}', NULL, NULL, NULL, '[["Single",{"pok":{"challenge":"1785116278176194867651922141238000371089086628722664379068071591102882409520","response":"505635785969386053674010593948627254232923973719711678636620453256129405649"},"public_key":"70ba65a31452532719b3dfa7b26f2a7c522e4f284a951d9383ea83901c22852f"}],["Pedersen",{"threshold":2,"certs":[{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":1},\"verification\":\"695f370cc776c4c695b0ec8ab31a09f5ef13fb1453a7bca3c4a19d809ad8d2f7\",\"encryption\":\"bedab1f3acb3d279a7c0893c57403acf71d87a6192a84aa9f13277d18da776ff\"}","signature":{"challenge":"3364701184428765654218202927752385584650563737718253929977138690766089363193","response":"5553394131934489941470112887203193722856931582988219533716386794823016912828"}},{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":2},\"verification\":\"5706acbcfcd8b16f30f99ad8791454fde529aa78bed38c3f35505a39cc5b27f1\",\"encryption\":\"927b8d7ff2069e5ed318b0ac342ea9a575bd90f90ec64c5375ed4843101d4fef\"}","signature":{"challenge":"3353869466529431362235636884132227340704445340423903567708745887780017408211","response":"4714585893770845964470604790146299751113933496854320581175007170473222087718"}},{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":3},\"verification\":\"31051aaa61f60017dccb84c1b38c032fa58030aa66bab0382e1fd264c5156b4e\",\"encryption\":\"fa9780d7c60e8db77b67256d0ef350e8da00e9e1ede6a0f56ef5e1b48033185d\"}","signature":{"challenge":"1579717866727344067031798535394562120329447919763871821657650046327633000952","response":"3967797532234440091470610827664503290336297579328986056456929497197596474844"}}],"coefexps":[{"message":"{\"coefexps\":[\"6a2cd2fa5f445f225874c004254578d4772f46b06789ebb7ff97d332a70e0a3c\",\"d48b49a7752d7f7bebbac49b261f7ceacd06711fcb23b1faddb4110f46bd650c\"]}","signature":{"challenge":"2451158933111599325682879070705923153146888988641735871596884703297574633555","response":"5821351839503361157924812261594321182118152367301890191484819762149920596945"}},{"message":"{\"coefexps\":[\"542d988fef0e695501de5b494db1080b541d3a2e36cd3971f24ad6a613a80988\",\"08ae47f419f6eaa10da6c3270f409e7ff56fbce5aa23095f993a177f7f259ad9\"]}","signature":{"challenge":"5407045631629595894698618503828464304482273562567746377575329028716806020361","response":"2194105946269156367814534942021995386514233760835642414254390283537071980535"}},{"message":"{\"coefexps\":[\"78d94318562db8eba957b595bee942003cfc3daddcc4ab0f522b39e114ff7a3d\",\"caf1eb25f5efbb8252b2b7256dd1e3739b7ff6093183acd8dd432bc8d102be52\"]}","signature":{"challenge":"2662432558029878059699759633762845617659858588107679099141443976931600410996","response":"6320657287755942786310238959459853962709675025761898475165276827193496875888"}}],"signatures":[{"challenge":"545019598411950267666104847175998740031933830479272553233218798062963255860","response":"5306583825299580719356630503723310954650627043900111797083259088586052665708"},{"challenge":"2839366081244278998357958430345021708576920479196770153359191214376077623458","response":"5902558332487525752376387445203142964725312716482280640332744932780607535441"},{"challenge":"7001507829129952527475221647401489250632094898164219018477073839836964815294","response":"4244800504106434284404412970246006210954046443732611832288146134413730970119"}],"verification_keys":[{"pok":{"challenge":"555214632139168913384922521419235336268692571313865698785953257062800197266","response":"3572402564935951080604938333533886168731000031839036834348404581777215898871"},"public_key":"96f048fc2d9fdc46b401343fd1ea78df984a9e582fd384b695b7de78de7b3394","signature":{"challenge":"5093667407556643803500444020300171338149872430504656799473888308999449555749","response":"3192629746977396411006095979944915515068500444872075890497584409171682495981"}},{"pok":{"challenge":"5511865249203587123389367025030573419066003056591416492047482552479335133538","response":"2554421287750451167607634519318383233779102444373382028250573920772788724015"},"public_key":"344ba2cf0ce7a8d9c042b4a5c65b6861b40640741f6c4a129a4ca873d73cc894","signature":{"challenge":"4332347003162182351774339682227915185918544772799034336357235875845409330801","response":"1974684229800280654592684120484182337000818192372459684482349935125754537129"}},{"pok":{"challenge":"6764445495402830731540403650526942199959974680559890239914723433011571052515","response":"6149441725719607711611716534326413225533340909090748560999765094848157417756"},"public_key":"b66d2e57107a8c9cb4a150e7ace35bcbce408119e51b3788c792c7f05c9f789d","signature":{"challenge":"6520044658089320594454062866034867667074062645286986733769678837266759673463","response":"6823562152871926789930587293806516611932385582098521043052257601856548487414"}}]}]]', false, NULL, NULL, NULL, NULL, NULL, 0, '2027-01-02 07:50:32.415574+00'),
	(3, 'keys', 'Ed25519', 3, 2, 2, NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, 'e969bc40-6c41-49d3-bef8-d0d41fd578af', NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, 'polynomial 2  2027-01-02T07:50:34.593Z', '2027-01-02 07:50:35.216694+00', '2027-01-02 08:20:35.216694+00', 0, '2027-01-02 07:50:35.65568+00');


--
-- Data for Name: election_credential; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.election_credential VALUES
	(2, '8f868b7130c7d5f1827c900c367a4afd952122371c292ba06a5a6572fd27147e', '4udPN-vVNB2k-yNNFW-n8ftFo', NULL, NULL, NULL, NULL, 0),
	(2, '71925c37a5ea2545430f9d916a8b617d6b17653c646005f958d13325f93181d6', 'CPNrG-eDWDVv-BzXdG-y8cEgD', NULL, NULL, NULL, NULL, 0),
	(2, 'eeb19a7cc84a68d08633363906d8a2e7199e51c02656ad33774d5dcf9ce5da19', 'b98hg-ZV6nXD-AAxQs-MbZHPa', NULL, NULL, NULL, NULL, 0),
	(2, 'b0b157030927b3d9be10c31157531c070cce9391958fccdfdf7c1d44dfd66eef', 'rqXe1-wmQq5E-gNLZY-fvtBvM', NULL, NULL, NULL, NULL, 0),
	(2, 'ce569fda515e5f91b3842b610a60ba2cc2cb1c93c7fc7bac351908f18f1e9a56', '8rs2v-zvLUgL-d4iUF-1bVuXf', NULL, NULL, NULL, NULL, 0),
	(2, '1c822a817ac57c7a9b43bd54292b4668479e56c4b6c333ebaec310b4721591b6', 'fWk9H-iPZUr5-VFrPe-wY2RFB', NULL, 4, NULL, NULL, 0),
	(2, '7e61248a1ccc3b6c485193bc5f185a5bf4d6e8d02e52e969a37f507e7baa6cf9', 'fz82w-StdFbp-A7ukH-GkDGKr', NULL, 5, NULL, NULL, 0),
	(2, 'b5a3dce61d183199077d3ef2dc15626dc584bb4db93cde72734a2eb7352f7c94', 'BzkTv-UWfs1u-Hra4R-YFTJJp', NULL, 6, NULL, NULL, 0),
	(2, 'd2c7075fc6bbf4249ce0aaf7041d231a8910feced0ecc28103e1458510533ede', 'quGTh-Zs8crx-Q7hEY-rfAkbw', NULL, 1, 'rXIL4LUT4uYGjp5F6QdbxSw03kS5NxFec1sz3e4ImWo', '2027-01-02 07:50:33.518+00', 1),
	(2, 'feea10ea4a04ed783cb282265c1c3dd90a3e6caaaf2c1c7db8c32f0924a2016e', 'Xjc8z-D833Rh-Rq1zo-t5JXhZ', NULL, 2, '/CtC8LxQ1ULvnQpSM+CRmEyUo1R5EpFGxOeB03fAnko', '2027-01-02 07:50:33.768+00', 1),
	(2, '74ca0cc0e4d79be5c8202c62a015bc1f0daab932c27e4dad1fbb51d8b75515ac', 'ixP12-wELsNA-ZdD7w-mj9m1k', NULL, 3, '1esXQANqXDrXETSRe1OsVVBlJHtiJtronOPG+AVr1cA', '2027-01-02 07:50:34.013+00', 1);


--
-- Data for Name: election_event; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.election_event VALUES
	(2, 0, 'b40d2a3a71ae1a61a689f6b1a94720aa47010bc7f63e3c85c3251fc8a2771865', NULL, '\x42454c454e494f530000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303030343600313533313631323631313000303035373034002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b2276657273696f6e223a312c2274696d657374616d70223a2231373938383736323332227d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000343731633765613963663663336134643935646161323937303637303538333964323463376666396133643862333065396264323766633462663337316363392e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303035373400313533313631323631313000303137353232002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b2276657273696f6e223a312c226465736372697074696f6e223a22222c226e616d65223a2243697263756c6172207265736f6c7574696f6e222c2267726f7570223a2245643235353139222c227075626c69635f6b6579223a2232383562353736616264336261666365306438386363383864663561326437656664393838323036666566306564333436303365636130623937333738313236222c227175657374696f6e73223a5b7b22616e7377657273223a5b22596573222c224e6f222c224162737461696e225d2c22626c616e6b223a747275652c226d696e223a312c226d6178223a312c227175657374696f6e223a224469736368617267652074686520626f6172643f227d2c7b2274797065223a224e6f6e486f6d6f6d6f7270686963222c2276616c7565223a7b22616e7377657273223a5b22416e6e222c22426f222c224379225d2c227175657374696f6e223a22547265617375726572227d7d5d2c2275756964223a2243744663756b3666376153485272227d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000376461343865646566333563656666633331393439613462356634623339646661666137343961343639636564383939333738613166346431323632656238382e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030313132353000313533313631323631313000303137363737002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000005b5b2253696e676c65222c7b22706f6b223a7b226368616c6c656e6765223a2231373835313136323738313736313934383637363531393232313431323338303030333731303839303836363238373232363634333739303638303731353931313032383832343039353230222c22726573706f6e7365223a22353035363335373835393639333836303533363734303130353933393438363237323534323332393233393733373139373131363738363336363230343533323536313239343035363439227d2c227075626c69635f6b6579223a2237306261363561333134353235333237313962336466613762323666326137633532326534663238346139353164393338336561383339303163323238353266227d5d2c5b22506564657273656e222c7b227468726573686f6c64223a322c226365727473223a5b7b226d657373616765223a227b5c22636f6e746578745c223a7b5c2267726f75705c223a5c22456432353531395c222c5c2273697a655c223a332c5c227468726573686f6c645c223a322c5c22696e6465785c223a317d2c5c22766572696669636174696f6e5c223a5c22363935663337306363373736633463363935623065633861623331613039663565663133666231343533613762636133633461313964383039616438643266375c222c5c22656e6372797074696f6e5c223a5c22626564616231663361636233643237396137633038393363353734303361636637316438376136313932613834616139663133323737643138646137373666665c227d222c227369676e6174757265223a7b226368616c6c656e6765223a2233333634373031313834343238373635363534323138323032393237373532333835353834363530353633373337373138323533393239393737313338363930373636303839333633313933222c22726573706f6e7365223a2235353533333934313331393334343839393431343730313132383837323033313933373232383536393331353832393838323139353333373136333836373934383233303136393132383238227d7d2c7b226d657373616765223a227b5c22636f6e746578745c223a7b5c2267726f75705c223a5c22456432353531395c222c5c2273697a655c223a332c5c227468726573686f6c645c223a322c5c22696e6465785c223a327d2c5c22766572696669636174696f6e5c223a5c22353730366163626366636438623136663330663939616438373931343534666465353239616137386265643338633366333535303561333963633562323766315c222c5c22656e6372797074696f6e5c223a5c22393237623864376666323036396535656433313862306163333432656139613537356264393066393065633634633533373565643438343331303164346665665c227d222c227369676e6174757265223a7b226368616c6c656e6765223a2233333533383639343636353239343331333632323335363336383834313332323237333430373034343435333430343233393033353637373038373435383837373830303137343038323131222c22726573706f6e7365223a2234373134353835383933373730383435393634343730363034373930313436323939373531313133393333343936383534333230353831313735303037313730343733323232303837373138227d7d2c7b226d657373616765223a227b5c22636f6e746578745c223a7b5c2267726f75705c223a5c22456432353531395c222c5c2273697a655c223a332c5c227468726573686f6c645c223a322c5c22696e6465785c223a337d2c5c22766572696669636174696f6e5c223a5c22333130353161616136316636303031376463636238346331623338633033326661353830333061613636626162303338326531666432363463353135366234655c222c5c22656e6372797074696f6e5c223a5c22666139373830643763363065386462373762363732353664306566333530653864613030653965316564653661306635366566356531623438303333313835645c227d222c227369676e6174757265223a7b226368616c6c656e6765223a2231353739373137383636373237333434303637303331373938353335333934353632313230333239343437393139373633383731383231363537363530303436333237363333303030393532222c22726573706f6e7365223a2233393637373937353332323334343430303931343730363130383237363634353033323930333336323937353739333238393836303536343536393239343937313937353936343734383434227d7d5d2c22636f656665787073223a5b7b226d657373616765223a227b5c22636f6566657870735c223a5b5c22366132636432666135663434356632323538373463303034323534353738643437373266343662303637383965626237666639376433333261373065306133635c222c5c22643438623439613737353264376637626562626163343962323631663763656163643036373131666362323362316661646462343131306634366264363530635c225d7d222c227369676e6174757265223a7b226368616c6c656e6765223a2232343531313538393333313131353939333235363832383739303730373035393233313533313436383838393838363431373335383731353936383834373033323937353734363333353535222c22726573706f6e7365223a2235383231333531383339353033333631313537393234383132323631353934333231313832313138313532333637333031383930313931343834383139373632313439393230353936393435227d7d2c7b226d657373616765223a227b5c22636f6566657870735c223a5b5c22353432643938386665663065363935353031646535623439346462313038306235343164336132653336636433393731663234616436613631336138303938385c222c5c22303861653437663431396636656161313064613663333237306634303965376666353666626365356161323330393566393933613137376637663235396164395c225d7d222c227369676e6174757265223a7b226368616c6c656e6765223a2235343037303435363331363239353935383934363938363138353033383238343634333034343832323733353632353637373436333737353735333239303238373136383036303230333631222c22726573706f6e7365223a2232313934313035393436323639313536333637383134353334393432303231393935333836353134323333373630383335363432343134323534333930323833353337303731393830353335227d7d2c7b226d657373616765223a227b5c22636f6566657870735c223a5b5c22373864393433313835363264623865626139353762353935626565393432303033636663336461646463633461623066353232623339653131346666376133645c222c5c22636166316562323566356566626238323532623262373235366464316533373339623766663630393331383361636438646434333262633864313032626535325c225d7d222c227369676e6174757265223a7b226368616c6c656e6765223a2232363632343332353538303239383738303539363939373539363333373632383435363137363539383538353838313037363739303939313431343433393736393331363030343130393936222c22726573706f6e7365223a2236333230363537323837373535393432373836333130323338393539343539383533393632373039363735303235373631383938343735313635323736383237313933343936383735383838227d7d5d2c227369676e617475726573223a5b7b226368616c6c656e6765223a22353435303139353938343131393530323637363636313034383437313735393938373430303331393333383330343739323732353533323333323138373938303632393633323535383630222c22726573706f6e7365223a2235333036353833383235323939353830373139333536363330353033373233333130393534363530363237303433393030313131373937303833323539303838353836303532363635373038227d2c7b226368616c6c656e6765223a2232383339333636303831323434323738393938333537393538343330333435303231373038353736393230343739313936373730313533333539313931323134333736303737363233343538222c22726573706f6e7365223a2235393032353538333332343837353235373532333736333837343435323033313432393634373235333132373136343832323830363430333332373434393332373830363037353335343431227d2c7b226368616c6c656e6765223a2237303031353037383239313239393532353237343735323231363437343031343839323530363332303934383938313634323139303138343737303733383339383336393634383135323934222c22726573706f6e7365223a2234323434383030353034313036343334323834343034343132393730323436303036323130393534303436343433373332363131383332323838313436313334343133373330393730313139227d5d2c22766572696669636174696f6e5f6b657973223a5b7b22706f6b223a7b226368616c6c656e6765223a22353535323134363332313339313638393133333834393232353231343139323335333336323638363932353731333133383635363938373835393533323537303632383030313937323636222c22726573706f6e7365223a2233353732343032353634393335393531303830363034393338333333353333383836313638373331303030303331383339303336383334333438343034353831373737323135383938383731227d2c227075626c69635f6b6579223a2239366630343866633264396664633436623430313334336664316561373864663938346139653538326664333834623639356237646537386465376233333934222c227369676e6174757265223a7b226368616c6c656e6765223a2235303933363637343037353536363433383033353030343434303230333030313731333338313439383732343330353034363536373939343733383838333038393939343439353535373439222c22726573706f6e7365223a2233313932363239373436393737333936343131303036303935393739393434393135353135303638353030343434383732303735383930343937353834343039313731363832343935393831227d7d2c7b22706f6b223a7b226368616c6c656e6765223a2235353131383635323439323033353837313233333839333637303235303330353733343139303636303033303536353931343136343932303437343832353532343739333335313333353338222c22726573706f6e7365223a2232353534343231323837373530343531313637363037363334353139333138333833323333373739313032343434333733333832303238323530353733393230373732373838373234303135227d2c227075626c69635f6b6579223a2233343462613263663063653761386439633034326234613563363562363836316234303634303734316636633461313239613463613837336437336363383934222c227369676e6174757265223a7b226368616c6c656e6765223a2234333332333437303033313632313832333531373734333339363832323237393135313835393138353434373732373939303334333336333537323335383735383435343039333330383031222c22726573706f6e7365223a2231393734363834323239383030323830363534353932363834313230343834313832333337303030383138313932333732343539363834343832333439393335313235373534353337313239227d7d2c7b22706f6b223a7b226368616c6c656e6765223a2236373634343435343935343032383330373331353430343033363530353236393432313939393539393734363830353539383930323339393134373233343333303131353731303532353135222c22726573706f6e7365223a2236313439343431373235373139363037373131363131373136353334333236343133323235353333333430393039303930373438353630393939373635303934383438313537343137373536227d2c227075626c69635f6b6579223a2262363664326535373130376138633963623461313530653761636533356263626365343038313139653531623337383863373932633766303563396637383964222c227369676e6174757265223a7b226368616c6c656e6765223a2236353230303434363538303839333230353934343534303632383636303334383637363637303734303632363435323836393836373333373639363738383337323636373539363733343633222c22726573706f6e7365223a2236383233353632313532383731393236373839393330353837323933383036353136363131393332333835353832303938353231303433303532323537363031383536353438343837343134227d7d5d7d5d5d0000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000386165306431316432333061343235343764373530303839373036353664336462383336353665636535343237396136396438396263353764366530646637622e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303133343200313533313631323631313000303137303531002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000005b2231633832326138313761633537633761396234336264353432393262343636383437396535366334623663333333656261656333313062343732313539316236222c2237313932356333376135656132353435343330663964393136613862363137643662313736353363363436303035663935386431333332356639333138316436222c2237346361306363306534643739626535633832303263363261303135626331663064616162393332633237653464616431666262353164386237353531356163222c2237653631323438613163636333623663343835313933626335663138356135626634643665386430326535326539363961333766353037653762616136636639222c2238663836386237313330633764356631383237633930306333363761346166643935323132323337316332393262613036613561363537326664323731343765222c2262306231353730333039323762336439626531306333313135373533316330373063636539333931393538666363646664663763316434346466643636656566222c2262356133646365363164313833313939303737643365663264633135363236646335383462623464623933636465373237333461326562373335326637633934222c2263653536396664613531356535663931623338343262363130613630626132636332636231633933633766633762616333353139303866313866316539613536222c2264326337303735666336626266343234396365306161663730343164323331613839313066656365643065636332383130336531343538353130353333656465222c2265656231396137636338346136386430383633333336333930366438613265373139396535316330323635366164333337373464356463663963653564613139222c2266656561313065613461303465643738336362323832323635633163336464393061336536636161616632633163376462386333326630393234613230313665225d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000623861643363663135633962346531373331653664306239643032326363653962663432333335343132313365323162393236633061353238353630623030642e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303033353600313533313631323631313000303137313234002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e223a2234373163376561396366366333613464393564616132393730363730353833396432346337666639613364386233306539626432376663346266333731636339222c227472757374656573223a2237646134386564656633356365666663333139343961346235663462333964666166613734396134363963656438393933373861316634643132363265623838222c2263726564656e7469616c73223a2238616530643131643233306134323534376437353030383937303635366433646238333635366563653534323739613639643839626335376436653064663762227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000623430643261336137316165316136316136383966366231613934373230616134373031306263376636336533633835633332353166633861323737313836352e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303031353000313533313631323631313000303137323632002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22686569676874223a302c2274797065223a225365747570222c227061796c6f6164223a2262386164336366313563396234653137333165366430623964303232636365396266343233333534313231336532316239323663306135323835363062303064227d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(2, 1, '21617a6780026dfe699f00651aee2965bef6122d18711a9ffae7c1231ad20374', 'rXIL4LUT4uYGjp5F6QdbxSw03kS5NxFec1sz3e4ImWo', '\x616437323062653062353133653265363036386539653435653930373562633532633334646534346239333731313565373335623333646465653038393936612e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303731333100313533313631323631313000303137313735002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a2243744663756b3666376153485272222c22656c656374696f6e5f68617368223a225278782b716339734f6b325632714b58426e42594f644a4d662f6d6a324c4d4f6d394a2f784c3833484d6b222c2263726564656e7469616c223a2264326337303735666336626266343234396365306161663730343164323331613839313066656365643065636332383130336531343538353130353333656465222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2234363132306230633330363439386466323736653130316533343639333135636165386333363866373464666331303537656464646361646332356333636537222c2262657461223a2237313438633133313930613837393537356561333139336632393561356230326530373335373432306361653839613131366564383133353565356137346638227d2c7b22616c706861223a2237663834666663313666653561623166383566633535376231343433613930356433613838636534616433393039316638333462393435316630336262303366222c2262657461223a2236616331343561353564363539373730613634373237356234653739626239303663376530616464666235366434346334636234336438313766366631346431227d2c7b22616c706861223a2230316335656166393034383961316633386437303265323563336238343432343864663461626564376166356637323835353238643035373466613761326531222c2262657461223a2261306331633036636234663766386530643531656232346236633065363961653239323236333137663236336533653135376565363761343931656662333431227d2c7b22616c706861223a2237333464353136363636386134343362303166393434643061326234316565633061346661386137353537653262343066366136353632333664366364383636222c2262657461223a2264353238613335646336623930336338633964663537376338656535653261613833326135323333643066333735663539386262336136616137333662306638227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a2234333832323030343530383834333638363630393232363938333335303136353530333535353830323730393934333232313530373037313136373335333837383231333235373235343233222c22726573706f6e7365223a2233373636323333353633333633363138363334393738363536333330353935343733383933353833343035393434313531353239383031333937353933313838383636313539323439373436227d2c7b226368616c6c656e6765223a2232353038383539313937343735323238363434383334363339353137383435383132343336373834313432383236373536363735313333323738353739383732373230353332353130353830222c22726573706f6e7365223a2234333631383432373333393738373733353732333430383430313533373631323136343631343235323433353032393435383639333931333332333738363830343635303534363133393733227d5d2c5b7b226368616c6c656e6765223a2233343735333836393933303834343633383636393839363834363135383730313536393034363231343031353736353938383639343238373933353930363438383437343736363132353031222c22726573706f6e7365223a2237313738303834383332393235373336343135333431323632303932383735383133343539323630303735383334353835303531383832333936333733313434333138323432303232333937227d2c7b226368616c6c656e6765223a22393333353935333130303539333537313736313838393337383135363731313233313236353032373531353535323231393737353931363138383836313732383034383031383033393833222c22726573706f6e7365223a2234333934373638393436383639333831333738343831363634353935393333353430333235313132333631323036353133333039393533333532303738303039323537333536353634333932227d5d2c5b7b226368616c6c656e6765223a22333439303732343339393930313131393936373531303039353339313532323435353734363235383335363434353037323732323439363530343031323738383238373535303639373531222c22726573706f6e7365223a2233323833303135383738313331313633313235373939383932333831363735323639383731383536343030363034343030363932373234333033393335323834313738323138313635383134227d2c7b226368616c6c656e6765223a2234333335323334373133373434303138343735383038393831383337393238303935343232383638313339303535333032323834313137363031373736323834343834343130323530323737222c22726573706f6e7365223a2234333930323838303432313831313733333334373335353135303530323436373030353538343536393532363337303835393336373738353732393435343438373338383035323537383638227d5d2c5b7b226368616c6c656e6765223a22333035343834373736353034313737383235373933343430343336373931393933393138313936373833363230343639313739373839343134353031323238343935353536343732373631222c22726573706f6e7365223a2233333738313039363239323539393936343337303832393930383335353732373236313536363536343132393039363238323238333237353530393630373730323831353831383233333533227d2c7b226368616c6c656e6765223a2235363936333430353139353031303039383933333832303430343236363138323139383437393731373234393030353439373539363933363530333631303836343334313634383337343331222c22726573706f6e7365223a2236353139323932393431333339313131383934383637333235303132363539313031383536323631373730353738363138373939333939373635373133343735303735373537363032383137227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a2233313037383538383333373837383633373033313135383435333631343932393033363330333038353837363830373230353934303133323732353931383537313330323330353131363339222c22726573706f6e7365223a2234353736373336393438363838373339333435363037383537353939323432363439383633313035373832313734373837343233343833343333353936383933383832323130313332323737227d2c7b226368616c6c656e6765223a22313135323439343934353731353636313530353737323435353538373536313832323635373230333638383839333531333836303933303334313634343934373134393833393535363934222c22726573706f6e7365223a2234323537323933393433363730323433393639333439343633373138363835313235353838363338353034393935393837333335393135383230343434353938383332383037343835313538227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a2234393930373431373536323139313535343934393833353839333034373137353631333037323738343032343030333538363431313939333233333930393637303431313238313430303433222c22726573706f6e7365223a2231373231353432313632383731333732343332303734393430333138363235343437323136383438393132353435343035373933343639313230373230333435323337313630333230363237227d2c7b226368616c6c656e6765223a2237313132373031373132313433353637343937333038383734303131383330323434333134383738333239303331383630353636383038393332323339363839323037393232303430353334222c22726573706f6e7365223a2234393039363436353137393836323935373238323735303639313531363834353538343730323036333536373037333339383734323239373531363234383639303032393931353134333439227d5d7d2c7b2263686f69636573223a7b22616c706861223a2239643963316566633230316364366532316232343838326434346633363961316638363035383437653233653332326464613538303263386263663330623337222c2262657461223a2235383139313961656139636562303332383734306235633662356463326432393963333335376462346138626563363730396661363365383266303034663861227d2c2270726f6f66223a7b226368616c6c656e6765223a2234353436373232313635393430303731333831373537303838303133373232323336363533313436383835383035383337303031363339363030383937363631323134333038353037353831222c22726573706f6e7365223a22383138313533323630393337383936373730393137353432323435383731333132323731303438323931343133363335333430373436393032343632323636323733383632373535383332227d7d5d2c227369676e6174757265223a7b2268617368223a22322b662f4753516f344b6b68717a69385237487a31505443375a6b45786a4a5655326931326e3838363955222c2270726f6f66223a7b226368616c6c656e6765223a2236373833303838323737313932393638393139303532303434303533323731373235343332373634303134353039353938313532323234373032323838363339333136343530353531333532222c22726573706f6e7365223a2234383836393834323734363438383433303531313735303237303836383037363235333130393030353534363937313934353133343839323839373731323532363333373337393831343839227d7d7d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000323136313761363738303032366466653639396630303635316165653239363562656636313232643138373131613966666165376331323331616432303337342e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313631323631313000303137313437002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2262343064326133613731616531613631613638396636623161393437323061613437303130626337663633653363383563333235316663386132373731383635222c22686569676874223a312c2274797065223a2242616c6c6f74222c227061796c6f6164223a2261643732306265306235313365326536303638653965343565393037356263353263333464653434623933373131356537333562333364646565303839393661227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(2, 2, '501f8d2a9f5a182390de9cb078370a1104d802ff7d0e93049283474d6e721dea', '/CtC8LxQ1ULvnQpSM+CRmEyUo1R5EpFGxOeB03fAnko', '\x666332623432663062633530643534326566396430613532333365303931393834633934613335343739313239313436633465373831643337376330396534612e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303731333100313533313631323631313000303136373534002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a2243744663756b3666376153485272222c22656c656374696f6e5f68617368223a225278782b716339734f6b325632714b58426e42594f644a4d662f6d6a324c4d4f6d394a2f784c3833484d6b222c2263726564656e7469616c223a2266656561313065613461303465643738336362323832323635633163336464393061336536636161616632633163376462386333326630393234613230313665222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2235646230323331336666646666343130356439336332663333663164633263303433663833616235376462343565636438386133383963613837393939326233222c2262657461223a2264393934306133613262666337626635666534303561646661613863353164663835326131663636623065353437366533616432666331643732663065363665227d2c7b22616c706861223a2238653064333366373731636439653638613065353136396465396365646534356132363933363130636463313032326438336131373364643432653336326638222c2262657461223a2231623831633733646139633932643737376137656639643631303931663636396564333538303162356335616333616238653332316435376162336132646464227d2c7b22616c706861223a2265366163383532656338303235613436373365613139323461346666653661356566356131323164616539666364303634653062376262326136386363313734222c2262657461223a2262646234336132646665613336636533353638303639623264323434323632626433646237633264373262376366303534346538303735343734366564366334227d2c7b22616c706861223a2264313237376634646136636663336663393565326339376465666466336164396239343261653338663436376239663636363032333634343762633861376137222c2262657461223a2265353031376435346232326439323930613661366663663864396330613164326361393562316565366465616538313639656330323335363337633638373962227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a2235323933393033393834393530393437323132323230353036393630393833343539383030363334323434333539323935353939323738373833393533323330313239373033313830323139222c22726573706f6e7365223a2236303337363536373435333539393035313339363439353135363633333733353334373739353835333438393532353636303936393831363836303638303838393936333832343934373133227d2c7b226368616c6c656e6765223a22363234343430373932363731333237313936303734323435343131303235383138393237373430303338303032333531373435323734313535393334313735313830303439303136303834222c22726573706f6e7365223a2237303638343431333037343236323736383136323339303437383337323131343831363036353337393137313835333231373633303531363531303935333634333439353636383731393332227d5d2c5b7b226368616c6c656e6765223a2233333839373937363833333535313734353537363733373935343235313335363536383135393834393237323437333538313931383831393431373739313736333637303938313236333237222c22726573706f6e7365223a2232363535383936353634323632393538383230313439323430323036323033393836333637373138353333373731343932383132313931393434373638343730373935383832303439383033227d2c7b226368616c6c656e6765223a2235363931373838303235333637353131313930303238303033343635343738343431353536323333353136393336353039323636363035313039303234323130353132373835353032333638222c22726573706f6e7365223a2235373331393037313837363034393231333430373237343534353437323935363335303632343635383135393137303730363239343230343834373033303732373430323137393334333835227d5d2c5b7b226368616c6c656e6765223a2233303635373235343739363837353738323738303437323934313831373730303835313932383330383334323133313737323435383532323139343835393237313738373635303331313734222c22726573706f6e7365223a2234303337393233303637383333313337353631383837303435363831393930323434343638393330313830333137303433303231343138393935343231383436393932393433303833393031227d2c7b226368616c6c656e6765223a2235353637333333303435373332383632363134393330303337303430363531373838383438333736353333343133393534333531323034363837323133313830303430303531333231363438222c22726573706f6e7365223a2235303137393237373530333937323630353936303639303431373434393630353333323232353231343034313232323535313130333338333433323439353636353036313436313337343538227d5d2c5b7b226368616c6c656e6765223a2231303232343238313536333031313134323132323535363836353732343235383537373432333736323930333936353939333733343439343330313239373630323636323335393335333136222c22726573706f6e7365223a22383438343435313737353631303234393532393032343433383134323234303238323831353232313039363535353434343634393038323831363739323239363236393830383737353430227d2c7b226368616c6c656e6765223a2232313632333336363237363332323730383931333638313736323034333438393239393638393835363235323637383834373733363337303335373034313535313938353132353836393434222c22726573706f6e7365223a2232313232303832343536343933303436333133393339383936393035353534343431363236353235323730383433373634363538333036303837393131393333333237353536333834373232227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a22373732363434383235383138313138313034353434393733313838393931383035343038393333363037353634383833393131363431313031303836303830333836303132353437353336222c22726573706f6e7365223a2236383139373237343839363732313239383037333334353639303330343139353137323733353439333236373031383635303137303431313933363637363039313735393434333035333435227d2c7b226368616c6c656e6765223a2234323330323033373236363635303834363230363938383438393034343931363035383730393739383239303032363830313636303534333338393432373539353233333035353731303537222c22726573706f6e7365223a2235363236363632393833383239333939383936313234363231373836353631313933323036333839343730323635323830343039313937303736303231323531343032383432313833323135227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a2233333933373935313733353132383532343738383039373932343139313931313334303536313138323537353038373239313034393632373932303531333037373838303139383138393031222c22726573706f6e7365223a2231333830363836393630383134343730353436363034333334323234323236333833313630393638333330353031303335333831343836343938363630393438353932383130363734373139227d2c7b226368616c6c656e6765223a2231313139363238313933383731323139303438333037393033343031343039323635353835343635383038353837373236393631393339373033353837303331393732383739333436393435222c22726573706f6e7365223a2231353633333436333539333830343233383431343431363838323439323331343434343330383136393233343631323339363533393339373032343033383437383637323435343937333637227d5d7d2c7b2263686f69636573223a7b22616c706861223a2232663538616335346430656131303163626137393265633862333532353230643936313466353665376536623565346664656664363762613030316332626630222c2262657461223a2231316336376465653664333933353961376435356265383365396237343737663634323665356433363535323064326137663631663834306465303965366231227d2c2270726f6f66223a7b226368616c6c656e6765223a22363730353735373433383639363539383539303033313732333431323531393334363436303231383434343835303737363831393734303031373231393339313739363439353339303739222c22726573706f6e7365223a22343938363339363839333430393135323839303237323035353839343334393839353231323134353631373039383632313831393435343535353830353533373330343930363132343436227d7d5d2c227369676e6174757265223a7b2268617368223a226165554d617645386f594764586a6e426c54304c444b3474717635527273324f374d6f6a7234324d384134222c2270726f6f66223a7b226368616c6c656e6765223a2231383833303731333836373531323736373433333135333835393534313931323631323235323035313738303535343833303732383935303739313937353938373339393931363637363930222c22726573706f6e7365223a2236393534383033353939373536343233343335383533373636363237393037373530343231313236373931333133373832393631333038383538373638393133373633393937323438313339227d7d7d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000353031663864326139663561313832333930646539636230373833373061313130346438303266663764306539333034393238333437346436653732316465612e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313631323631313000303137313536002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2232313631376136373830303236646665363939663030363531616565323936356265663631323264313837313161396666616537633132333161643230333734222c22686569676874223a322c2274797065223a2242616c6c6f74222c227061796c6f6164223a2266633262343266306263353064353432656639643061353233336530393139383463393461333534373931323931343663346537383164333737633039653461227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000'),
	(2, 3, '9379e9183c6179e42b3d8aeb4036d677e2c524670c4caa18b2d30d40b35f4ac3', '1esXQANqXDrXETSRe1OsVVBlJHtiJtronOPG+AVr1cA', '\x643565623137343030333661356333616437313133343931376235336163353535303635323437623632323664616538396365336336663830353662643563302e646174612e6a736f6e0000000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303731333400313533313631323631313000303137303134002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22656c656374696f6e5f75756964223a2243744663756b3666376153485272222c22656c656374696f6e5f68617368223a225278782b716339734f6b325632714b58426e42594f644a4d662f6d6a324c4d4f6d394a2f784c3833484d6b222c2263726564656e7469616c223a2237346361306363306534643739626535633832303263363261303135626331663064616162393332633237653464616431666262353164386237353531356163222c22616e7377657273223a5b7b2263686f69636573223a5b7b22616c706861223a2232666132623333323365646335646436633537326134643632313731346438373639363462643765333632313539376163613166663266333066306536656531222c2262657461223a2238313532353935626337376336653563633938326630323231313637303162383465363432306363633439633962366661353432356164373133656530663364227d2c7b22616c706861223a2263623565363735316662323830393564633738613339333133623638343236323136373831646364393332303164623266393230646535313865366236653635222c2262657461223a2262363530363430383732646364666666376339643261343733303938633435383439383334643665643363346562623938616234323530323130363466363032227d2c7b22616c706861223a2237613138376664393961643234656164623239396435633832316138316163336634333432623836393933646431353639343638643963353831373136633930222c2262657461223a2232353066326365353930376466656662633562383933643733333661336532333963363739356432346361383361303764333064366438663730666536396130227d2c7b22616c706861223a2232656130323830333234623630343863333631313363636536343835336563653064363266623665306134643839363333316334386462356635633663343432222c2262657461223a2263376461383665303237653138386263333735333230396333653734383639396164386531666332313531653539356538366661373764393638623463643730227d5d2c22696e646976696475616c5f70726f6f6673223a5b5b7b226368616c6c656e6765223a22343833383731313132373337383430373936393439363330343437323435393435303134323931383438383730303630393437313137323538383633303039343132353731363539303631222c22726573706f6e7365223a2237323235353939393930333931323131383134323630353335393634363338333234333439383430343731353730323736373836393135313333393330333536343434313333353233383531227d2c7b226368616c6c656e6765223a2231343437353431373337393037323238303837303736353630343535373233393738363334313932303230343134353030363334313636373034303834373532323435353831363832383437222c22726573706f6e7365223a2234323230363837303035383931353434363831343437333532313536393833323433343538313630373231303237373531323732343939363739383635303030303534343436333930333731227d5d2c5b7b226368616c6c656e6765223a22393034303134393335333134333734303633343631333338373930393030363438343730383735353835383434303531353636313530313438383031343632303139343537313135373239222c22726573706f6e7365223a2232363035313332323230343034373335373933343234373631383231323737353438343539383233353839363133383733373931313830393333373838333932393734353638313432333438227d2c7b226368616c6c656e6765223a2235353533333633383431373937323135323238313932353631323336353737363331323633393532383932333937363039363238313334353836313433363938343331313734393435383635222c22726573706f6e7365223a2231393637353237373637373032303039363631313038303334323532393532373231333439343031373431363738393337373831383939343130333834323133353935393634333638373837227d5d2c5b7b226368616c6c656e6765223a2231393630373333333234333139353833363934393235323338373730383435303630313733383432313732303939363739343538333534353839323238333633383330303238303335343639222c22726573706f6e7365223a2234303835323233323130323930313930343136393332323330373036353538343231313938373038393136363236323238373836373530323938373630393438373233373436393439373637227d2c7b226368616c6c656e6765223a2231313236303938383732383030373639343334343531333332373835343831383638353830373739323133373434353930333235353236313733323839343734313836333631323739373233222c22726573706f6e7365223a2233313834393134303132383030353934353031353439383134323138343130313330323633393535323033383139373238333438353432333338353235303434383732383730353438343732227d5d2c5b7b226368616c6c656e6765223a2232353637303439353631343131363135323534373639373737333239323231303533393931333832303633353134383436383834343930373830333338333735393835393630363932353033222c22726573706f6e7365223a2234323138343137323839333438393131333132343937373631383030303936303431343036343739393238323535353233353037373737303737383533353232303039313631313830363839227d2c7b226368616c6c656e6765223a2233363535313737323337363233373930333430373434353432323237323531313731383637343632323939333839353138363738353030363932303436353332383133363531393039323033222c22726573706f6e7365223a2235323036323932363637313032333832303432343436323835343139363739303536343532383837393534313532323136353436323039363235373537353339373337343736393137323133227d5d5d2c226f766572616c6c5f70726f6f66223a5b7b226368616c6c656e6765223a2232343330353232393837333739363434393433343234373736363037353739323032343835363932323635303531343336323436313831373233333030393532333231303133353438333434222c22726573706f6e7365223a2235333035323339363737363636333732303636363531323738373937343436373136343531333631363237343036373031303033353030303634303332353632383033333931373732303236227d2c7b226368616c6c656e6765223a2232343535383235323632363232373434353935353736323838383733313634343133393137383936393537373738393533363433383738363235353632393232373738313938383236333039222c22726573706f6e7365223a2232343739323338353931303732323839323133313036343939363734313739343931313932323037343133393532363736363530373030383737353139333339353234343134353136383034227d5d2c22626c616e6b5f70726f6f66223a5b7b226368616c6c656e6765223a2234323933303132393338303839313639343637373632383732393133363239363330353936373232393933353531343333333135333634313930333237323531363234303834353133393133222c22726573706f6e7365223a2231383739343737313735373239333135363435363833393532383639383331323936343736343232353032333835333033333230353831383638323533303736323737393632313731363533227d2c7b226368616c6c656e6765223a2232363331313530393838363132363532393535353336323035323233353730393432303538353135353530343433323839373638303839373230373633383532393132323330383132333238222c22726573706f6e7365223a2235373731323638383232303839373739303630343837353836323139393233323332323633393332343531363930343634373033383834343138373735303936343331343832303539343837227d5d7d2c7b2263686f69636573223a7b22616c706861223a2234376535303663616637643962346366363365306431623763393230633665613464306134393763303733333030643965313164346130303863366233386636222c2262657461223a2264636535663463326533336531653036663361353433313038386661336630306433346462646561336339626661336661323138303335313938323239396435227d2c2270726f6f66223a7b226368616c6c656e6765223a2233313437393232373034313535313337323432333337333930393935353737343631383236353137393335303636333037313037383838303932393532373535383139343030333238383639222c22726573706f6e7365223a2231303632343133343831313533303336393530333238333436333335353835373435363433363332323232353031363138363033353137383037333231353936353639393234323036353734227d7d5d2c227369676e6174757265223a7b2268617368223a225971724354504e6a467a384a7a52704567503848647544416f6f586155496d54637a532b715447756e4f59222c2270726f6f66223a7b226368616c6c656e6765223a2235313835373037393939323837343638393831353630323837393632383833383333353236383237373138323230333736383532313634373539373935393530383638343233313837373039222c22726573706f6e7365223a2236393034313330323332333434333236323931333235383835313032353835383234353830313530303136353731383536383838393634343635383333303239393231393334343036363831227d7d7d000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000393337396539313833633631373965343262336438616562343033366436373765326335323436373063346361613138623264333064343062333566346163332e6576656e742e6a736f6e00000000000000000000000000000000000000000000000000303030303634340030303030303030003030303030303000303030303030303032363500313533313631323631313000303137333134002030000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000007b22706172656e74223a2235303166386432613966356131383233393064653963623037383337306131313034643830326666376430653933303439323833343734643665373231646561222c22686569676874223a332c2274797065223a2242616c6c6f74222c227061796c6f6164223a2264356562313734303033366135633361643731313334393137623533616335353530363532343762363232366461653839636533633666383035366264356330227d00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000');


--
-- Data for Name: election_teller; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.election_teller VALUES
	(3, 3, 4, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":3},\"verification\":\"bd0206b20a45ea5ece85238ba4ace56c179282cea3bd064c37323ce3721a4f2c\",\"encryption\":\"b347ae11a7341b767f90bf8a0542e0ac1884aeba1fc20f868913bec7b0b9fca5\"}","signature":{"challenge":"729096684732314191857788576984393990442706728453169737466338235118773680518","response":"4345000133752251494915349782827430799860513989529715741703463799794266633135"}}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(3, 1, 2, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":1},\"verification\":\"a84b56e1c2f15f9acb530ef89e072b4a4e2b7cf48f2175817834d828af681f47\",\"encryption\":\"51c7b82ffc5cf6f553c950b7b11e5b8d4cba6a0adb1b0b11d01a146967138d42\"}","signature":{"challenge":"7126975875588411741380695021943723908685127604203087831857768096495040763248","response":"713812880019142349541082267187111597539123470392402512971596105831389976646"}}', '{"polynomial":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"fa98d3d45bc5a9a13dae21a68bcb32c094a0b11e79b5f34ffcd3e4181ff6f996\",\"beta\":\"6e92c97d99b342e8b60c6ce215c60f4eb274d498f82ae88849011308ee33452a\",\"data\":\"30093d0fcc07426d2072031165fafefac225d797f6af8131fc78b73a225140f1b77cd5a45c08b351f5ee4b71c292be5ecb15d7072811f6a0f8165985bbf14501cf75d8b516132e881f2d64399d7c892bef58b365b1d2786c2c4871048ed6673ce32c312002d5905ebc8a9b1f0ae5bbe311153639484a3ebf0cf0723f615839dda45473b0c5bdd0823a213147e183cffb8b24c1ff5fd2b186fae9775c099aa3ad508c5b7ad5f353d57031b04c6539da80e1ec8be8f4710db50da98dfab4cd408dc47c7206d11d204e94e043b423dea11fc351bde57c9e00b8f30b3435d02a9a41fc27b6f99a9369cb82a50ae886d24c0fc010d3026ee3c375f0e4f8fa00936e8f0971999947d53990511ca8d103a62a2d9a355d07f633632daa3360f6057296c92af4015d71b01d0c0c5836759374e1b284c24391d21e2fd8a1fcd849d355a184966d0a19ba8063a7815a9a364b073afb6bf6bbb8ce8a5d727a7efff0ca69feb5b2f84ee4de45a58222185f3c8d388c69bc4789833e14d32618dcc52212a0a1b532df54eb28049461c39e6e97ef82f3fef63b176e8e3d851994e1aaf140505d49bc4cfe260087bfa68e42a6caf2c0c1d7e1ecef14c6bb4b2ba492d4de2dc592ac0a7c8b8f5fcc3f6767c8f15698fac5adcb2b1b950e50e7e4aaabfd1bdbc2b8e565638284d92d870cb3b82ac6531b80d8e6261f45e5cb33953ccb84a4b78ac43b790cbed0ab\"}","secrets":["{\"algorithm\":\"AES-GCM\",\"alpha\":\"a77b5d2039dc638a02b3bb1fc6a66b55ed34a7a44782bf7e51695cb1dbe57dc7\",\"beta\":\"800af30059a1b5ec9f9c8caf703d388935b90cb073bf327ad0111ec140c92503\",\"data\":\"c56c0f68c382fae1a37ffdf59f4443984e02f658cbb06d9b82636326d37c3841828fe52cbaf49945035ef94f7fbc77afd11c332baf3aaa6f822c8ed32ed6866ef7df9cc39bdad532a7165082bf291bcd454d4803b0bd0d62298e7dc4c54b1ccd71630be4718a6b334df3bf83057d6f4b0e6dd6d61569874579314560c82ea795deac363d843e1c3043eecb33233544c3234c27ecf3739d7b6e2296e4a60d053033e241e1eefd8c6d3fe889e8783f76e0a7fa53753583a4d9562d62f0809ad9f8a05504563b0d663ce5852cb62adcf38bbc8034fec00af070ce17f7e808c44b38c8ef55ef76ad5a538c29b0c9e40f03871497a4a7758d99723a0d08bfab51dc1d7adf81c4d544f8fbab4dd6c4202d119036671f56af69bd519f3e179aabdee09b4c2a84b109fcd10ca9a0035e14d7d8d8ebff9bd8ee29da652d15aef6fe694ee903b091f50b1b46dbbcbd5fd273c2570add6f2468f3662e107b59b001f0694cfee021c96073d38e928372ca5ec2ac48e351cc9fc0a6665556a7fc67da30b11f1909bee723864b7ef51a109c20d956d9ee4eded3432d25926ee592a48296716a7663ddeb2a848cc6eaf99c76\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"a7b44f9f170befd3b0bf88bae5c524e3992c25098c86e20137133ac6a38e628d\",\"beta\":\"c764269fc8f3313c1d91613599e3a1e621fb17e2cc35375b2ed66fed3f9c3093\",\"data\":\"fa4bddf8959349aa30b7290f0f7501cb97d40108ec7271d8505a242ffe0aae8d7df065e17b14c9e34f0e5500710bd6bf6dcd00eee79a8de8450bcffa795eb308394d73bbe2a681a21e03a78e06d91c748e02a0e7e4ed644f8354dec537fcb3e2797d39bc3756ff6d7fb36d8c6c6082739bdde1ace0390ec87b538969cdac380e508fc2dac003bc6cb26ff56a5d160f0a185ded03444502b02a99a0726e63e470736d07f7a76272c2a7263368d823023db6fcddbf154d61406aea50318049e2750aeab1a7bccfd360a7a596a82fc5e89dca090af5141f0a02025a4ff36d776340f57fb40939f691b6f9dab87a5badf61e047ded0a36ce2e6a1cb2971edbe468eabe8bc76d8519a6f581b9d6f958638afaffd9ec17327ee141067d1ffb6879714d5045d60915302edfedee237bfe3e620baa3a4accabf803c03fd94d62f216d4550abfd693e35693ecd0d7b8009a11de72eafd74cf90b085dc25628af48ee5177f85cdf87a2baab7d06db2f938ceaef6d7f1d1f9b963cad04c52bfa8ba0ffe2d452a04c6c336e6d29389f288ce680375de47af78b75d90ffb61769d75ac1378280d907d1f391eb55354453eb\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"5e7d75182e8e86d3cea0a356b9e742dc3e9a701c78ee7ff75d5c158781ee2bc9\",\"beta\":\"750da659acf114a35b46cdc43993fcb41bcb2e41f27eca1d04f40b81d0a11df8\",\"data\":\"2234d42357fee4537e7bbc3965acaa2dde758e50028c7c96543507a738ebd43779d4d2d1ec6c2d964df0892acf3b3898d2d9bbad27115e6c09d737fb8de3e5b52f8c2b0c406386e2bac01e0618a588db601662b0451dcd67811d26addf8a2d7f35f2754deccb50d0422f4f193999032f62220798d46f56415ef36eaf58c7915d7430a887d2819a1f051ac5adc1749d18c1f5fc2d5ab04c30e45b9a304d13d4ea2973a3257490533197cb50fa41935a8927067a7b112f573f1004993ea1e6ae1cb6317b82287074f7be2666309930c6aa7fb705069ad0a7bff0338c318777f11078a8c9d71db0a256c4718cedd75b940d49e96386415e7b1ae31b6b756ecef012afb7d28f148223b43bd6ba56d42fb03d65725aaa7021847395a97181e69c68fd06cff521435c9c2edd8725ea50f193b62d4754c82bb51dd8faff8a38047ab2f4ace0804d543e365882979218d67f127d7dd093f00153240b67cec5181c9054c8a59d84cd621fb45984d6b94b8bd4140521b5badb5027b8c664dec99a85222286cc48c8230fce7469290b43363b662e2388b80eba96c508e456100c29346c7d44802b0d87c3a97bdbb3a0\"}"],"coefexps":{"message":"{\"coefexps\":[\"2cae534050117e99d25b768161c8c4323a9acff0ad9df2d3953101b1b64b42df\",\"bf2075d8d7e797b462bc6c21500df0e03457b6c98985712287b7a5725125b706\"]}","signature":{"challenge":"6451739897663374119019722402351202062323894832226105695705149277616444856893","response":"4034096271487194861408631732680958210234666773337584889285814428328758575174"}},"signature":{"challenge":"1098002074118553584053794243967727767922901369452980630002309129226943722472","response":"5918694920840169083772543660191299741056660709430747205869342450960997805762"}}', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(3, 2, 3, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":2},\"verification\":\"5769890a3e712242e731a1a182e634ba06664ed6846a4da537bbb7f72b4d8f0f\",\"encryption\":\"46a5c45d42f4e2fd3de67e9966cdbdcbbc586679d0f05b02ef3b01124e33825e\"}","signature":{"challenge":"724895238601816269746802288923104996502502311943949572913398142275366534786","response":"6258368702829338171044971214795472189134273436285844126794958213068283904818"}}', '{"polynomial":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"be8d10656f02c1cfdadee97dcf192ed2b5698f08c8defe28527dfa8fec644110\",\"beta\":\"44b7429abd16e983601d230457b3935d94653a8b5a83c6a0c23cd66b211a153d\",\"data\":\"aafcacf254974672b34211132ea0410fa0ad160ffba398af75239446a07405134869623999fbb57f5c909e5c53ea39c00f68d2e38a5b2f522154d212d98884f412b37970bcfc18d2b28a265c55ba774e6ce53de6aa8c16d2eea7b70f64878dcb1c650a2a77bf61f614c8b2163ada1d1f6c0e244d48bb84008ca5d60ffe181a7eec164361278dfb2981d508666e20f0331ae421118e86c3c57ab702ece9d8c5fd24ee13219f634dadf92cce04d1c7721515d8fa1250b3cad5a0d68de67f5c864bf1e7cc5c5ecd912715ce6b43691c2a4d81327baebfeee20e244cb7847262c72c49fd86762fd182e5fd4d055d463f44f3179dba3b2fe63770558ac38a1755895dc5d16d8b93ebe00e6005612402af76b2dee813c35a873acb25448652a59a23d2e6dc8d7f66a1c02bd6a8d879d8dad462e5daa120176ce3ffbda32f6d8bd192f6ecca3ccfcf0b405a566660d3e96419a60c3aa8d514f7ac73eb660d6839303457dc6d8a69dfbfc2c1ade75c066b2ec24c66f3ecf359a8649ce7a9f3516075cba7b5fd9b6c17f2c807675df42b1c3e079ab7ffea7ea90a1ca8504fa1a9d5a9cf074174673704739375203d3f948d5577506286b644d9158bd4b0792a6a8e80d304f113415da2f2caec632fac7ca65b31f4c71d148e18ebad8951a78d07e2039b73ba5b8722f33b657c48b3856c372f4493e900cf79a3bc99882cc38d17af052f4334db391461\"}","secrets":["{\"algorithm\":\"AES-GCM\",\"alpha\":\"3363e3e57c8eb686544c0eca96495536ca8200e19b700c8f136d081a595c30b8\",\"beta\":\"9bccaa5acb1d5a2b10cc2c6968fd3240360651bbda928d7240ac78de788262b2\",\"data\":\"c0adafb59636f2d7204313199e2f56f6eea569a49b2b1fd9a9a5f8bc99bd520bf2f6d91f5069f49ab3dec76b3d4eb7e43404ada4e89529f0651ac7c832d67f1c6d5bcbe4f63e22206fff61867d399215dc3a0a7f3f3e0ccf1d29d24d850fdf2ac88da321bf75e2c48dfd617ee58f685239d16a61768acad690ba22a448d0c23319f6aa4493e53dae9bce569ac231e693b630909e57816b6a7c1073160b019b7bfea27d9fc9918fe9c15def4af139b77b551d96c72bdd3523eb70dbc4d0e83bec48932f6756d62b09ce109f8dfacfa0da12b2f7516ebbf0416bb3cb81966e628eb9e49c2762e99b574b963509eb72b4bd5e1ac1cfced0c7e6c39ec05edf5e0a0e6268de724c218b42e010305ad883df42f3c55f6a389cfe53653dcae3635a00305c0266a386e69bf37918bb6af03e210b15c10e73c79db1c405132cde4009f0d8f21077381debe6de31b974483a83509c183735dab0f97eb5e4ff6f5dece123efb247c784866f7a85ed39cd81e7e4e26c93449803e899dccc3217f5fd0db393c9dff2ae5efdfed260e4ec87b9dc493c4969e7af9c6022bf894fc45b0c525108f221daac185c175a658da684\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"ab22842783c1426f0d51c6de58edb6f3566d467aa5e70d5dec635429ddb18dbd\",\"beta\":\"a15fda2ccf9de738e94b0792332adf6823876a384a0a696903c5813e4d36e0e2\",\"data\":\"6f9901bba048552bf66800b6d1add769bf8648d6b6700e60c92d09019c164f9ccc2a9ec387d9907281c6cfc72456153ad2d6d08501b448a6b533a0c2a64bc191e24e77daa28e6068fba2e15f447ef3a4ce99b02e8728621ec4a0ccf1026765705ec9078e3a0d158f2f3f025a2392912dd2a2b3d108feb9cc6927586f4c6ba0f3ce685d0eac10f4f02c079ef851de4b8e1915505fc45d7269c5b97361e88567cd5c60fee2183cc129df4ee085b0347a08994aaad6561dbb022a94457353a9c63c48fd92fbf2c5bde2cdb2b10f859ae55315d03f1ad3e9ce134a0d26a0174d00bc1378309335992711cef5e3d4fa6e7abc3aaf09ec249b09192e008384b85b42a5f5177db84561a588f5d0665fcec737e3dbbf86e2069e3ca38d98ce8c4ad9a4be8add9831b52c8dff64653721cb3e534676cfeda2cf394cc4e646fb62c6ead1afc5fa56654b59bb606fc13f7150fd8fbcaf6288ed20b6057d8a7342d6b369cfd24fba97d41d8767a3050b6593058fbf3458b386c35532a4b0a3ba9e54184b9a9a0c09284d2cc20b370ed0df63539fd42b4af2e046b42294feb437070f4b5ffabd82675c6aae265ee07a7a62\"}","{\"algorithm\":\"AES-GCM\",\"alpha\":\"d9bf33a9d76080809870e31a0e41b37a2fb6ce7ed0b811c3f3d1c1e16b66053a\",\"beta\":\"48d13e80e6113b8fad8ba126c7051f550980000dcd36685694bf913da3ff0f65\",\"data\":\"e161a517f498eb842e0b55b6464261d7c9caa62d0b47ebd12fcec112c086c6ae451612bd40dfaef04e34fbd384819a831ec49b706261e04037617f932e8b4af6d7ca62f8b9c1b3f5066ec0d534a5d3e7595f1e431df28ea3429eb1b46a88162237ba45cc473f7bbcbb26313591cae190252f77eb41e41ce1084010effc3841c6986cbc7cb10c1f70dbdcbf962b8ceebfb9c660d1ca041c86b9f1a844bac79cc4d1af9dbcb30d389eb6476b05adec9cf41fb35625a8a6a8f1684e9bdb134b0ac9670363516ae4e8a9fe58ae34f0b6aa3412c5518d5ac1eb8fc3bdc89bd278054e4277349cb89c300c6fdcabbdb891550e5c359a7806dcf86d8ce12cc99ce2603fe23664b9dc7ed675c5aa7c7aac918b64f7324d9a3e74e004ed161acfc9dcfd3ea1ff4fb622d2c5fd672c1ca63a3596a961e0b2472a25a1a881b773cd34eb4dce9ed6cae16a47b7b8a0e27f12ccab9ec79f7e6e5884369dd75589d8dbf150be69b2e09549ddb59c271992d45f338fced7cbdae8b1c4098fd3733f7db5197471e92c5190c13b3b66f8f557c07d544c8f60b5bdebe20e3089f28abe1d5bfc9ed75065605980030e62faaa8d66\"}"],"coefexps":{"message":"{\"coefexps\":[\"b6cbb673dc2230b0f20d44c6707a66acbb438147d128bbdebb83d7ce846df5d2\",\"b4c8facd5746489984a27fcabb6114020409a78d5b34c003b9d40b37fff32967\"]}","signature":{"challenge":"5135941673059176552627830873150667736633563871812725570343340910953841129948","response":"1036201883343030949829821692529107269198689693979317581099829155672760821657"}},"signature":{"challenge":"3273725255354201395578339778242753686061746734916406505038030458089029951505","response":"587937668743453984451059887156249911584626518772818403207175186277162046096"}}', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(2, 1, 2, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":1},\"verification\":\"695f370cc776c4c695b0ec8ab31a09f5ef13fb1453a7bca3c4a19d809ad8d2f7\",\"encryption\":\"bedab1f3acb3d279a7c0893c57403acf71d87a6192a84aa9f13277d18da776ff\"}","signature":{"challenge":"3364701184428765654218202927752385584650563737718253929977138690766089363193","response":"5553394131934489941470112887203193722856931582988219533716386794823016912828"}}', NULL, '{"private_key":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"c97357b739a317014d673f3a0f03ec697f13c4857115012c04769e47641c468f\",\"beta\":\"a46cc4682a304750e618c59cd775b1470743b2bd9463a23049fd4a5f065387ee\",\"data\":\"6807221ac8ce0dadfe24081b682700e6752cd3893f971524eb65dc14b90b79ba3e2ab5fda3a75785d34f18ab32d059c1a873b8fbb4a35109853a9c7dc419f53029a7a098b92ccdf34c762b7c0028c85ff2993ca1134ad0d6c224cdc516dd7d21c3924905516b81948a6dc9dcd033e2b91d9b727a1bcdfd67bd1765b3168fde03f64be817eeb16a4d3103de7b76e2076be02fc3855112c761d924bd218720d64b9939d523d88e7116171e686b505b4a45542f646e5c27703c071d613a89928234a3fedb1cf03c0b73c28eb463278cb9409fb964d5566608e7567a8483ea14f8362ea74d4fff3d8092d118c08d6d37cc669be5ffa0a32abf5c5480d106cc83437f3f68b75bdedb04b6c5f55dab5d1a32b375bd8e56c34a3f69f88837fe19d8147065c800b2db2ae9143ec7cb835a868932db7c08454f9d359938b7486d94c16395ecb710bade0856318b48e53dde4b4e0ce8beab8f402e451367f575faf0822ea476ec7584477316e8f1b28f3c08d1ce24602d673390090e95e11d22cc91981ac6a7c02fde4e5b9c42f1f172329f898d5fbf247b20e2b3418b56\"}","public_key":{"pok":{"challenge":"555214632139168913384922521419235336268692571313865698785953257062800197266","response":"3572402564935951080604938333533886168731000031839036834348404581777215898871"},"public_key":"96f048fc2d9fdc46b401343fd1ea78df984a9e582fd384b695b7de78de7b3394","signature":{"challenge":"5093667407556643803500444020300171338149872430504656799473888308999449555749","response":"3192629746977396411006095979944915515068500444872075890497584409171682495981"}}}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(2, 2, 3, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":2},\"verification\":\"5706acbcfcd8b16f30f99ad8791454fde529aa78bed38c3f35505a39cc5b27f1\",\"encryption\":\"927b8d7ff2069e5ed318b0ac342ea9a575bd90f90ec64c5375ed4843101d4fef\"}","signature":{"challenge":"3353869466529431362235636884132227340704445340423903567708745887780017408211","response":"4714585893770845964470604790146299751113933496854320581175007170473222087718"}}', NULL, '{"private_key":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"c22411096714fdb20ecbba614f31b678373aa8cf493dc46f057328cd1341a056\",\"beta\":\"dac716782786f1a435377a4332a4b63159d4d722ae90f4f81f313f75139622ec\",\"data\":\"14c210bd54a02069786c4455fb4ce26f52e674f8115d3b73d599bfabfa3dee6394991684353d4b28c7a0d011da6cb82c7daad1b4180f5eb7cda912b72533a1ccc6cc0a44672adfea5690ecb246233f4f5bb25abe8ce5106cfa2955b679b1045d2be96a1fddbabdbd8b226c7dfea824bb768cba355e82711ad8acaf5d3923807b949cbff5bf7f040d387b1a5337d128a21a798c435a1f159180b999807d41bcc46de76859d0dde6b1523a2303ae05c1078fe62260b1ac70d5f1ed9922322bb592def98d1c2d521239532277756e659172d928b64078d5ed06e5f9864f86abe43c9140cb79f595794ea29867e4c96c0dfe39aaeb529394eff9fb9b71ad7ba5cf38baa7b2b7ded41bb127766676a9c00ce2e92b70a4073d7dd642e271403a4c8652eb6239612ef8beb2c1b84e44efb72f5f41ca4a544355b41100e3d49df6c34586fa539a1c73d7e556b84d91cd51b366859e7f390d2a026597add58b6c7708112fb521549415f13a71c66f2d2faf38105c25991e21d6f5544f7bf3722a6b9c52c3040f8cf6e9b5866cacaadf29f30801629a063d2d725772d1ac\"}","public_key":{"pok":{"challenge":"5511865249203587123389367025030573419066003056591416492047482552479335133538","response":"2554421287750451167607634519318383233779102444373382028250573920772788724015"},"public_key":"344ba2cf0ce7a8d9c042b4a5c65b6861b40640741f6c4a129a4ca873d73cc894","signature":{"challenge":"4332347003162182351774339682227915185918544772799034336357235875845409330801","response":"1974684229800280654592684120484182337000818192372459684482349935125754537129"}}}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL),
	(2, 3, 4, '{"message":"{\"context\":{\"group\":\"Ed25519\",\"size\":3,\"threshold\":2,\"index\":3},\"verification\":\"31051aaa61f60017dccb84c1b38c032fa58030aa66bab0382e1fd264c5156b4e\",\"encryption\":\"fa9780d7c60e8db77b67256d0ef350e8da00e9e1ede6a0f56ef5e1b48033185d\"}","signature":{"challenge":"1579717866727344067031798535394562120329447919763871821657650046327633000952","response":"3967797532234440091470610827664503290336297579328986056456929497197596474844"}}', NULL, '{"private_key":"{\"algorithm\":\"AES-GCM\",\"alpha\":\"acec05efecc493c8c219e09edf5fedd7707797f232dcecae9704b1de1683cf44\",\"beta\":\"4560a6abff089614c7530d2d87fc901fe4fb14593ba5a22ce54edd7a2ff04056\",\"data\":\"4c349e8ff2dd8ec39209f1e3c8768405d4b433c097d060aab4549d820896e543f2a8bf93d36bdb79d1d5d40f52a25f1e297bd4f571e31ba0c221f10f9a60d47bf10ea81eaccb9cb5facf7e43aad28c48420b6944590d8ba88e8e4d22c38baac56aea99df61163163462a1a4b7c6a4a8493797d3ab9cb698144c01ea54e26777ebdc57ff676a502c284342259bc4eb99a1cb3940fbbbbadb141cb1c2fe53d9804333b1d24fb9c5db4d4e61077ce9a18b58519fc340e548888fa7f757a74d7f70ce57247c32c9ccb29ef79bac5456aef09a5939eb2014928cf6ce27583c6f6d6a2ce6e6d1c3fc371c00f4bb076080347c517b82b05412dace9cd43e7c7671a13bc373c156c19dc0e931b20efe12127a31c5086525390c1d4bc4df696c51d1a63f822c205d4ab18ff93af1aac209371660fc569f1efd08d24d30071101c155ad2e92722aeedb98093ea7636bad8c90dbfd031abb4cd6be7668f141a465a203b9e4bcf6101c76e282c144bcf44aa3935f73f9145a402665be4cdf70ce34819ecd41b9bc2f7d956af91c4c3787286ca8c36673e60177badea0808c154\"}","public_key":{"pok":{"challenge":"6764445495402830731540403650526942199959974680559890239914723433011571052515","response":"6149441725719607711611716534326413225533340909090748560999765094848157417756"},"public_key":"b66d2e57107a8c9cb4a150e7ace35bcbce408119e51b3788c792c7f05c9f789d","signature":{"challenge":"6520044658089320594454062866034867667074062645286986733769678837266759673463","response":"6823562152871926789930587293806516611932385582098521043052257601856548487414"}}}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL);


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
	(1, 1, 1, NULL, NULL, NULL, '2027-01-02 07:50:28.593233+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(2, 1, 2, NULL, NULL, NULL, '2027-01-02 07:50:28.715163+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(3, 1, 3, NULL, NULL, NULL, '2027-01-02 07:50:28.770062+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(8, 2, 2, NULL, NULL, NULL, '2027-01-02 07:50:29.893477+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(9, 2, 3, NULL, NULL, NULL, '2027-01-02 07:50:30.43374+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(10, 2, 4, NULL, NULL, NULL, '2027-01-02 07:50:30.725771+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(7, 2, 1, NULL, NULL, NULL, '2027-01-02 07:50:33.506328+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(14, 3, 2, NULL, NULL, NULL, '2027-01-02 07:50:34.951013+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(15, 3, 3, NULL, NULL, NULL, '2027-01-02 07:50:35.066326+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(16, 3, 4, NULL, NULL, NULL, '2027-01-02 07:50:35.195237+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(20, 4, 2, NULL, NULL, NULL, '2027-01-02 07:50:36.718607+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(21, 4, 3, NULL, NULL, NULL, '2027-01-02 07:50:36.935153+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(26, 5, 2, NULL, NULL, NULL, '2027-01-02 07:50:38.319128+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(27, 5, 3, NULL, NULL, NULL, '2027-01-02 07:50:38.344+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(28, 5, 4, NULL, NULL, NULL, '2027-01-02 07:50:38.371935+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(29, 5, 5, NULL, NULL, NULL, '2027-01-02 07:50:38.386385+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(30, 5, 6, NULL, NULL, NULL, '2027-01-02 07:50:38.403013+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL),
	(25, 5, 1, NULL, NULL, NULL, '2027-01-02 07:50:38.428466+00', NULL, NULL, NULL, NULL, false, 0, NULL, NULL, false, 0, NULL, NULL, NULL, false, NULL);


--
-- Data for Name: invited_guest; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: item; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.item VALUES
	(1, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}', 'planned', NULL, NULL, '', '2027-01-02 07:50:26.279219+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(1, 2, 2, '2', 'election', NULL, 'Board', '', '', NULL, false, '{"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "repeats": null, "election": {"seats": 2, "method": "limited"}, "majority": null, "question": "Board"}', 'planned', NULL, NULL, '', '2027-01-02 07:50:26.279219+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 1, 1, '1', 'motion', NULL, 'Discharge the board?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Discharge the board?"}', 'planned', NULL, NULL, '', '2027-01-02 07:50:29.25508+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 2, 2, '2', 'election', NULL, 'Treasurer', '', '', NULL, false, '{"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "scottish"}, "majority": null, "question": "Treasurer"}', 'planned', NULL, NULL, '', '2027-01-02 07:50:29.25508+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Buy a boat?"}', 'planned', NULL, NULL, '', '2027-01-02 07:50:34.373788+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 1, 1, '1', 'motion', NULL, 'Roof', 'The roof is mended for 40,000.', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2027-01-02 07:50:36.325186+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 2, 2, '2', 'election', NULL, 'Council', '', '', NULL, false, '{"kind": "election", "answers": ["Ann", "Bo", "Cy"], "election": {"seats": 2, "method": "limited"}, "question": "Who sits on the council?"}', 'planned', NULL, NULL, '', '2027-01-02 07:50:36.486862+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 1, 1, '1', 'motion', NULL, 'Buy a boat?', '', '', NULL, false, '{"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}, "question": "Buy a boat?"}', 'done', NULL, NULL, '', '2027-01-02 07:50:37.868055+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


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
	(5, 23, 'minutesFingerprint', '{"digest":"d93d-2a05-28e6-6a82-48f0-f879-636d-2b6a"}'),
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
	('e5c0647a-ebc8-4c6d-910d-dc279ca058bf', '2027-01-02 07:50:38.547964+00', '2027-01-02 07:50:38.547964+00');


--
-- Data for Name: long_clock; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_clock VALUES
	(true, '2027-01-02 07:50:38.545348+00');


--
-- Data for Name: long_form; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: long_incident; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_incident OVERRIDING SYSTEM VALUE VALUES
	(1, 1, '2027-01-02 07:50:28.855467+00', '{"by": "Organiser", "name": "Dora Núñez", "type": "paper", "member": 4, "receivedOn": "2027-01-02"}', NULL);


--
-- Data for Name: long_vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.long_vote VALUES
	(1, 'open', '2027-01-09 07:50:00+00', NULL, '', '{"names": "shown", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2027-01-02 07:50:26.279219+00', false, '2027-01-02 07:50:27.506459+00', NULL, NULL, NULL, 0, '{1}', NULL, 'c5995c29-6824-47ee-bf7b-da971c84c54d', NULL, NULL),
	(2, 'open', '2027-01-09 07:50:00+00', NULL, '', '{"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2027-01-02 07:50:29.25508+00', false, '2027-01-02 07:50:32.572725+00', NULL, NULL, NULL, 0, '{1}', NULL, '703bb3ac-3a35-435a-af2d-b47076f6c313', NULL, NULL),
	(3, 'waiting', '2027-01-09 07:50:00+00', NULL, '', '{"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2027-01-02 07:50:34.373788+00', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '35391dc0-e460-4ce2-8e85-10ebb38014ec', NULL, NULL),
	(5, 'over', '2027-01-02 07:50:38.456701+00', NULL, '', '{"names": "shown", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}', '2027-01-02 07:50:37.868055+00', false, '2027-01-02 07:50:38.025415+00', '2027-01-02 07:50:38.456701+00', 'time', NULL, 1, '{1}', NULL, 'fe90d1ca-5c3b-432d-afce-330c0b589f36', NULL, NULL);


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
	(1, '2027-01-02 07:50:22.372731+00'),
	(2, '2027-01-02 07:50:22.372731+00'),
	(3, '2027-01-02 07:50:22.372731+00'),
	(4, '2027-01-02 07:50:22.372731+00'),
	(5, '2027-01-02 07:50:22.372731+00'),
	(6, '2027-01-02 07:50:22.372731+00'),
	(7, '2027-01-02 07:50:22.372731+00'),
	(8, '2027-01-02 07:50:22.372731+00'),
	(9, '2027-01-02 07:50:22.372731+00'),
	(10, '2027-01-02 07:50:22.372731+00'),
	(11, '2027-01-02 07:50:22.372731+00'),
	(12, '2027-01-02 07:50:22.372731+00'),
	(13, '2027-01-02 07:50:22.372731+00'),
	(14, '2027-01-02 07:50:22.372731+00'),
	(15, '2027-01-02 07:50:22.372731+00'),
	(16, '2027-01-02 07:50:22.372731+00'),
	(17, '2027-01-02 07:50:22.372731+00'),
	(18, '2027-01-02 07:50:22.372731+00'),
	(19, '2027-01-02 07:50:22.372731+00'),
	(20, '2027-01-02 07:50:22.372731+00'),
	(21, '2027-01-02 07:50:22.372731+00'),
	(22, '2027-01-02 07:50:22.372731+00'),
	(23, '2027-01-02 07:50:22.372731+00'),
	(24, '2027-01-02 07:50:22.372731+00'),
	(25, '2027-01-02 07:50:22.372731+00'),
	(26, '2027-01-02 07:50:22.372731+00'),
	(27, '2027-01-02 07:50:22.372731+00'),
	(28, '2027-01-02 07:50:22.372731+00'),
	(29, '2027-01-02 07:50:22.372731+00'),
	(30, '2027-01-02 07:50:22.372731+00'),
	(31, '2027-01-02 07:50:22.372731+00'),
	(32, '2027-01-02 07:50:22.372731+00'),
	(33, '2027-01-02 07:50:22.372731+00'),
	(34, '2027-01-02 07:50:22.372731+00'),
	(35, '2027-01-02 07:50:22.372731+00'),
	(36, '2027-01-02 07:50:22.372731+00'),
	(37, '2027-01-02 07:50:22.372731+00'),
	(38, '2027-01-02 07:50:22.372731+00'),
	(39, '2027-01-02 07:50:22.372731+00'),
	(40, '2027-01-02 07:50:22.372731+00'),
	(41, '2027-01-02 07:50:22.372731+00'),
	(42, '2027-01-02 07:50:22.372731+00'),
	(43, '2027-01-02 07:50:22.372731+00'),
	(44, '2027-01-02 07:50:22.372731+00'),
	(45, '2027-01-02 07:50:22.372731+00'),
	(46, '2027-01-02 07:50:22.372731+00'),
	(47, '2027-01-02 07:50:22.372731+00'),
	(48, '2027-01-02 07:50:22.372731+00'),
	(49, '2027-01-02 07:50:22.372731+00'),
	(50, '2027-01-02 07:50:22.372731+00'),
	(51, '2027-01-02 07:50:22.372731+00'),
	(52, '2027-01-02 07:50:22.372731+00'),
	(53, '2027-01-02 07:50:22.372731+00'),
	(54, '2027-01-02 07:50:22.372731+00'),
	(55, '2027-01-02 07:50:22.372731+00'),
	(56, '2027-01-02 07:50:22.372731+00'),
	(57, '2027-01-02 07:50:22.372731+00'),
	(58, '2027-01-02 07:50:22.372731+00'),
	(59, '2027-01-02 07:50:22.372731+00'),
	(60, '2027-01-02 07:50:22.372731+00'),
	(61, '2027-01-02 07:50:22.372731+00'),
	(62, '2027-01-02 07:50:22.372731+00'),
	(63, '2027-01-02 07:50:22.372731+00'),
	(64, '2027-01-02 07:50:22.372731+00'),
	(65, '2027-01-02 07:50:22.372731+00'),
	(66, '2027-01-02 07:50:22.372731+00'),
	(67, '2027-01-02 07:50:22.372731+00'),
	(68, '2027-01-02 07:50:22.372731+00'),
	(69, '2027-01-02 07:50:22.372731+00'),
	(70, '2027-01-02 07:50:22.372731+00'),
	(71, '2027-01-02 07:50:22.372731+00'),
	(72, '2027-01-02 07:50:22.372731+00'),
	(73, '2027-01-02 07:50:22.372731+00'),
	(74, '2027-01-02 07:50:22.372731+00'),
	(75, '2027-01-02 07:50:22.372731+00'),
	(76, '2027-01-02 07:50:22.372731+00'),
	(77, '2027-01-02 07:50:22.372731+00'),
	(78, '2027-01-02 07:50:22.372731+00'),
	(79, '2027-01-02 07:50:22.372731+00'),
	(80, '2027-01-02 07:50:22.372731+00'),
	(81, '2027-01-02 07:50:22.372731+00'),
	(82, '2027-01-02 07:50:22.372731+00'),
	(83, '2027-01-02 07:50:22.372731+00'),
	(84, '2027-01-02 07:50:22.372731+00'),
	(85, '2027-01-02 07:50:22.372731+00'),
	(86, '2027-01-02 07:50:22.372731+00'),
	(87, '2027-01-02 07:50:22.372731+00'),
	(88, '2027-01-02 07:50:22.372731+00'),
	(89, '2027-01-02 07:50:22.372731+00'),
	(90, '2027-01-02 07:50:22.372731+00'),
	(91, '2027-01-02 07:50:22.372731+00'),
	(92, '2027-01-02 07:50:22.372731+00'),
	(93, '2027-01-02 07:50:22.372731+00'),
	(94, '2027-01-02 07:50:22.372731+00'),
	(95, '2027-01-02 07:50:22.372731+00'),
	(96, '2027-01-02 07:50:22.372731+00'),
	(97, '2027-01-02 07:50:22.372731+00'),
	(98, '2027-01-02 07:50:22.372731+00'),
	(99, '2027-01-02 07:50:22.372731+00'),
	(100, '2027-01-02 07:50:22.372731+00'),
	(101, '2027-01-02 07:50:22.372731+00'),
	(102, '2027-01-02 07:50:22.372731+00'),
	(103, '2027-01-02 07:50:22.372731+00'),
	(104, '2027-01-02 07:50:22.372731+00'),
	(105, '2027-01-02 07:50:22.372731+00'),
	(106, '2027-01-02 07:50:22.372731+00'),
	(107, '2027-01-02 07:50:22.372731+00'),
	(108, '2027-01-02 07:50:22.372731+00'),
	(109, '2027-01-02 07:50:22.372731+00'),
	(110, '2027-01-02 07:50:22.372731+00'),
	(111, '2027-01-02 07:50:22.372731+00'),
	(112, '2027-01-02 07:50:22.372731+00'),
	(113, '2027-01-02 07:50:22.372731+00'),
	(114, '2027-01-02 07:50:22.372731+00'),
	(115, '2027-01-02 07:50:22.372731+00'),
	(116, '2027-01-02 07:50:22.372731+00'),
	(117, '2027-01-02 07:50:22.372731+00'),
	(118, '2027-01-02 07:50:22.372731+00'),
	(119, '2027-01-02 07:50:22.372731+00'),
	(120, '2027-01-02 07:50:22.372731+00'),
	(121, '2027-01-02 07:50:22.372731+00'),
	(122, '2027-01-02 07:50:22.372731+00'),
	(123, '2027-01-02 07:50:22.372731+00'),
	(124, '2027-01-02 07:50:22.372731+00'),
	(125, '2027-01-02 07:50:22.372731+00'),
	(126, '2027-01-02 07:50:22.372731+00'),
	(127, '2027-01-02 07:50:22.372731+00'),
	(128, '2027-01-02 07:50:22.372731+00'),
	(129, '2027-01-02 07:50:22.372731+00'),
	(130, '2027-01-02 07:50:22.372731+00'),
	(131, '2027-01-02 07:50:22.372731+00'),
	(132, '2027-01-02 07:50:22.372731+00'),
	(133, '2027-01-02 07:50:22.372731+00'),
	(134, '2027-01-02 07:50:22.372731+00'),
	(135, '2027-01-02 07:50:22.372731+00'),
	(136, '2027-01-02 07:50:22.372731+00'),
	(137, '2027-01-02 07:50:22.372731+00'),
	(138, '2027-01-02 07:50:22.372731+00'),
	(139, '2027-01-02 07:50:22.372731+00'),
	(140, '2027-01-02 07:50:22.372731+00'),
	(141, '2027-01-02 07:50:22.372731+00'),
	(142, '2027-01-02 07:50:22.372731+00'),
	(143, '2027-01-02 07:50:22.372731+00'),
	(144, '2027-01-02 07:50:22.372731+00'),
	(145, '2027-01-02 07:50:22.372731+00'),
	(146, '2027-01-02 07:50:22.372731+00'),
	(147, '2027-01-02 07:50:22.372731+00'),
	(148, '2027-01-02 07:50:22.372731+00'),
	(149, '2027-01-02 07:50:22.372731+00'),
	(150, '2027-01-02 07:50:22.372731+00'),
	(151, '2027-01-02 07:50:22.372731+00'),
	(152, '2027-01-02 07:50:22.372731+00'),
	(153, '2027-01-02 07:50:22.372731+00'),
	(154, '2027-01-02 07:50:22.372731+00'),
	(155, '2027-01-02 07:50:22.372731+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(5, 1, 24, '{"acts":[],"attendance":[],"chairs":["Ada Müller"],"details":{"association":"","kind":"","place":"","timezone":"UTC"},"edition":3,"entitled":6,"finished":"2027-01-02T08:50:38+01:00","format":"plenum-minutes-4","items":[{"id":1,"isProposal":false,"kind":"motion","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"done","text":"","title":"Buy a boat?"}],"key":"MCowBQYDK2VwAyEANAmVahqpYxocPSXbOqO0TSHrWVeACA1GrCvb9TZPDqM","long":{"closed":"2027-01-02T08:50:38+01:00","ending":"time","incidents":[],"isChairLeftOut":true,"terms":{"endsWhenDecided":false,"isFinal":false,"majority":null,"names":"shown","preset":null,"showsTotals":false,"turnout":null},"text":"","until":"2027-01-02T08:50:38+01:00","voted":{"members":5,"onPaper":0}},"mandates":[],"meeting":{"id":5,"name":"Circular resolution","scheduled":"2027-01-02T08:50:00+01:00","timezone":"Europe/Paris"},"officers":[],"offices":[],"opened":"2027-01-02T08:50:38+01:00","opening":{"call":1,"entitled":6,"needed":0,"present":0,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":1,"name":"Ada Müller"},"closes":"2027-01-02T08:50:38+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":0,"present":0,"presiding":{"member":1,"name":"Ada Müller"},"quorate":true,"represented":0},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"hidden","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":5,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":2,"name":"Ben Ström"},{"holder":null,"id":3,"name":"Cem Yılmaz"},{"holder":null,"id":4,"name":"Dora Núñez"},{"holder":null,"id":5,"name":"Eva Lefèvre"},{"holder":null,"id":6,"name":"Finn O’Neill"}],"ended":"2027-01-02T08:50:38+01:00","ending":"time","id":1,"item":1,"opened":"2027-01-02T08:50:38+01:00","present":5,"question":"Buy a boat?","standing":{"proxies":[],"roll":{"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":5,"votes":[{"answer":0,"by":null,"id":2,"name":"Ben Ström"},{"answer":0,"by":null,"id":3,"name":"Cem Yılmaz"},{"answer":0,"by":null,"id":4,"name":"Dora Núñez"},{"answer":1,"by":null,"id":5,"name":"Eva Lefèvre"},{"answer":1,"by":null,"id":6,"name":"Finn O’Neill"}]}],"previous":null,"roll":{"hash":"dd5cf90b906a0a35fb3209917e566e05d64643f593e29d19a9cac66cb085c724","size":6},"rollChanges":[],"rules":{"call":1,"castingVoteOnly":true,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"statutes":{"atLeast":true,"base":"decided","need":[2,3],"tie":"fails"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"source":"","version":1},"seals":[{"hash":"1d6e25d87227fd79f2a60cf8c0ed5084ee7f7a109853358345f0fab0c49281f0","isChanged":false,"line":8},{"hash":"ac3558a79eae209eb913ee44386dface60bc947b123a75c1c16fef74ba965db2","isChanged":false,"line":10},{"hash":"a7a0c2910f63f4419c2d7e5a01b9b829311dee773e4baa1aff3f1abfa4dd3d67","isChanged":false,"line":24}],"version":1}', 'MCowBQYDK2VwAyEANAmVahqpYxocPSXbOqO0TSHrWVeACA1GrCvb9TZPDqM', 'lk_vNdPtZ_klJ3hqSaenSmHpVMqy1Ps6mjzqIlopNthbwbxWu5u3E7cq02cfHBQV8K-kKZpyv1FuChWKHCcZCQ', '2027-01-02 07:50:39.609084+00', true, NULL, false, NULL);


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
	('838ee7a5604f1960721112a2946b7ed35d423919f4fbbdaf9d5907d6750f411d', '2027-01-02 08:50:23.034792+00');


--
-- Data for Name: organiser; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.organiser OVERRIDING SYSTEM VALUE VALUES
	(1, 'Organiser', 'ec650645e886626baa58ad674a1dee20c2316adcf56a904d9688208cf95f8562', '2027-01-02 07:50:23.034792+00', NULL, 'administrator', NULL, 0, NULL);


--
-- Data for Name: organiser_link; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: organiser_session; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.organiser_session VALUES
	('51cf88ff671f55bac9b307d9797e16e6f9432ea02cebc77b60560da2986ee092', 1, '2027-01-02 07:50:25.785988+00', '2027-02-01 07:50:25.785988+00', false);


--
-- Data for Name: paper; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 5, 'Buy a boat?', '{Yes,No,Abstain}', 1, '2027-01-02 07:50:38.025415+00', '2027-01-02 07:50:38.456701+00', '2027-01-02 07:50:38.456701+00', 'time', 5, 1, 'motion', 'hidden', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 0, "present": 0, "quorate": true, "entitled": 6, "presiding": {"name": "Ada Müller", "member": 1}, "represented": 0}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 5, "notVoted": 0, "tiebreak": null}', NULL, 1, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": []}', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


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
	('298492bcd326843dfafb3dda31167e28f2794b11c0166c94200dfaee6aa0e4ca', 1, '51cf88ff671f55bac9b307d9797e16e6f9432ea02cebc77b60560da2986ee092', true, NULL, false),
	('ba34266e7a554535b1a31daab0a0204847050444bb7a6677ffadce4ee83630f8', 2, '51cf88ff671f55bac9b307d9797e16e6f9432ea02cebc77b60560da2986ee092', true, NULL, false),
	('27dcee7ffd2486b9071f5b27adede5e0da361526f370922e6f089b5fd73f6248', 3, '51cf88ff671f55bac9b307d9797e16e6f9432ea02cebc77b60560da2986ee092', true, NULL, false),
	('dc926426a229b0be23b9265b00b162b875386c653c2d5d01f277e7acfb9ace96', 4, '51cf88ff671f55bac9b307d9797e16e6f9432ea02cebc77b60560da2986ee092', true, NULL, false),
	('c2f0c38cc92e4fffb045dccc0fddc5e064e7f795e914cd780fbbf799f359885f', 5, '51cf88ff671f55bac9b307d9797e16e6f9432ea02cebc77b60560da2986ee092', true, NULL, false);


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
	(1, 1, '2027-01-02 07:50:27.50646+00', '\x3999648441e45f9e6b1613572e4740585407bf75e73d73ab7119030d584b5ae1', NULL),
	(1, 3, '2027-01-02 07:50:27.506462+00', '\xc73debf9c1ffef6ec176cad5cc2607ab2083080bb5f2739cd6775f219b678697', NULL),
	(2, 4, '2027-01-02 07:50:32.572726+00', '\xc8d82e6144fc5a21af27f50439911634201f1c3f0e256d2668f39493631ee96b', NULL),
	(2, 6, '2027-01-02 07:50:32.572728+00', '\x9d6e59e8ca16422bf57b2e8e58da92deb3f45bec4878c14b07d540ffe97bcd61', NULL),
	(5, 8, '2027-01-02 07:50:38.025416+00', '\x1d6e25d87227fd79f2a60cf8c0ed5084ee7f7a109853358345f0fab0c49281f0', NULL),
	(5, 10, '2027-01-02 07:50:38.025418+00', '\xac3558a79eae209eb913ee44386dface60bc947b123a75c1c16fef74ba965db2', NULL),
	(5, 24, '2027-01-02 07:50:38.597228+00', '\xa7a0c2910f63f4419c2d7e5a01b9b829311dee773e4baa1aff3f1abfa4dd3d67', NULL);


--
-- Data for Name: sent_plan; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.sent_plan OVERRIDING SYSTEM VALUE VALUES
	(1, 2, 'invitation', '{"text": "", "items": [{"id": 1, "kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Discharge the board?"}, "title": "Discharge the board?", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}, {"id": 2, "kind": "election", "text": "", "draft": {"kind": "election", "mode": "hidden", "roles": null, "barred": [], "answers": ["Ann", "Bo", "Cy"], "minutes": 1, "repeats": null, "election": {"seats": 1, "method": "scottish"}, "majority": null, "question": "Treasurer"}, "title": "Treasurer", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}], "opens": "2027-01-02T08:50:29.49295+01:00", "place": "", "rules": {"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}, "terms": {"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}, "title": "Circular resolution", "until": "2027-01-09T08:50:00+01:00", "chairs": [1], "papers": []}', '{"1": "1", "2": "1", "3": "1", "4": "1", "5": "1", "6": "1"}', 9, false, false, '2027-01-02 07:50:29.519416+00'),
	(2, 3, 'invitation', '{"text": "", "items": [{"id": 1, "kind": "motion", "text": "", "draft": {"kind": "motion", "mode": "hidden", "roles": ["yes", "no", "abstain"], "barred": [], "answers": ["Yes", "No", "Abstain"], "minutes": 1, "repeats": null, "majority": null, "question": "Buy a boat?"}, "title": "Buy a boat?", "parent": null, "isMoved": false, "relation": null, "candidates": [], "isNominated": false}], "opens": "2027-01-02T08:50:34.593319+01:00", "place": "", "rules": {"call": 1, "preset": null, "quorum": null, "source": "", "version": 1, "mandates": {"until": "end", "allowed": false, "presence": "suspends", "perHolder": 1}, "firstCall": null, "majorities": {"ordinary": {"tie": "fails", "base": "decided", "need": [1, 2], "atLeast": false}, "statutes": {"tie": "fails", "base": "decided", "need": [2, 3], "atLeast": true}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}, "terms": {"names": "secret", "preset": null, "isFinal": false, "turnout": null, "majority": null, "showsTotals": false, "endsWhenDecided": false}, "title": "Circular resolution", "until": "2027-01-09T08:50:00+01:00", "chairs": [1], "papers": []}', '{"1": "1", "2": "1", "3": "1", "4": "1", "5": "1", "6": "1"}', 12, false, false, '2027-01-02 07:50:34.61689+00');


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
	(4, 1, NULL, '2027-01-02 07:50:36.017325+00', NULL);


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
	(1, 2, 0, '2027-01-02 07:50:38.597214+00', NULL, NULL),
	(1, 3, 0, '2027-01-02 07:50:38.597214+00', NULL, NULL),
	(1, 4, 0, '2027-01-02 07:50:38.597214+00', NULL, NULL),
	(1, 5, 1, '2027-01-02 07:50:38.597214+00', NULL, NULL),
	(1, 6, 1, '2027-01-02 07:50:38.597214+00', NULL, NULL);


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
	(1, 1, 1, '0', '2027-01-02 07:50:28.618+00', NULL, NULL, NULL, NULL, NULL, false),
	(1, 1, 2, '[1, 1, 0]', '2027-01-02 07:50:28.618+00', NULL, NULL, NULL, NULL, NULL, false),
	(1, 2, 1, '1', '2027-01-02 07:50:28.72+00', NULL, NULL, NULL, NULL, NULL, false),
	(1, 2, 2, '[0, 0, 1]', '2027-01-02 07:50:28.72+00', NULL, NULL, NULL, NULL, NULL, false),
	(1, 3, 1, '2', '2027-01-02 07:50:28.787+00', NULL, NULL, NULL, NULL, NULL, false),
	(1, 3, 2, '[1, 0, 1]', '2027-01-02 07:50:28.787+00', NULL, NULL, NULL, NULL, NULL, false),
	(1, 4, 1, '0', '2027-01-02 07:50:28.868+00', '2027-01-02', 'Organiser', NULL, NULL, NULL, false),
	(1, 4, 2, '[1, 1, 0]', '2027-01-02 07:50:28.868+00', '2027-01-02', 'Organiser', NULL, NULL, NULL, false),
	(4, 2, 1, '0', '2027-01-02 07:50:36.722+00', NULL, NULL, '7f9f319ad94678ce4d9c5d8c26663d44', NULL, NULL, false),
	(4, 2, 2, '[1, 1, 0]', '2027-01-02 07:50:36.722+00', NULL, NULL, '89f125ae2f183986851861b2ed304040', NULL, NULL, false),
	(4, 3, 1, '1', '2027-01-02 07:50:36.959+00', NULL, NULL, '7f9f319ad94678ce4d9c5d8c26663d44', NULL, NULL, false),
	(4, 3, 2, '[1, 0, 1]', '2027-01-02 07:50:36.959+00', NULL, NULL, '89f125ae2f183986851861b2ed304040', NULL, NULL, false),
	(4, 4, 1, '0', '2027-01-02 07:50:37.021+00', '2027-01-02', 'Organiser', '7f9f319ad94678ce4d9c5d8c26663d44', NULL, NULL, false),
	(4, 4, 2, '[1, 1, 0]', '2027-01-02 07:50:37.021+00', '2027-01-02', 'Organiser', '89f125ae2f183986851861b2ed304040', NULL, NULL, false),
	(5, 2, 1, '0', '2027-01-02 07:50:38.323+00', NULL, NULL, NULL, NULL, NULL, false),
	(5, 3, 1, '0', '2027-01-02 07:50:38.345+00', NULL, NULL, NULL, NULL, NULL, false),
	(5, 4, 1, '0', '2027-01-02 07:50:38.373+00', NULL, NULL, NULL, NULL, NULL, false),
	(5, 5, 1, '1', '2027-01-02 07:50:38.389+00', NULL, NULL, NULL, NULL, NULL, false),
	(5, 6, 1, '1', '2027-01-02 07:50:38.404+00', NULL, NULL, NULL, NULL, NULL, false),
	(5, 1, 1, '1', '2027-01-02 07:50:38.442+00', NULL, NULL, NULL, NULL, NULL, false);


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
	(1, 'Circular resolution', '2027-01-02 07:50:00+00', true, 1, 1, ''),
	(2, 'Circular resolution', '2027-01-02 07:50:29.49295+00', true, 1, 1, ''),
	(3, 'Circular resolution', '2027-01-02 07:50:34.593319+00', true, 1, 0, ''),
	(4, 'Annual meeting', '2027-01-23 07:50:00+00', true, 1, 0, ''),
	(5, 'Circular resolution', '2027-01-02 07:50:00+00', true, 1, 3, '');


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
	(1, '2027-01-02 07:50:27.50646+00', 'This meeting is now open', 1, NULL),
	(2, '2027-01-02 07:50:27.506461+00', 'Members on the roll: 6', 1, NULL),
	(3, '2027-01-02 07:50:27.506462+00', 'Fingerprint of the rules and the roll: 2e25-3412-a5da-5bf7-884c-c512-3008-9f0d', 1, NULL),
	(4, '2027-01-02 07:50:32.572726+00', 'This meeting is now open', 2, NULL),
	(5, '2027-01-02 07:50:32.572727+00', 'Members on the roll: 6', 2, NULL),
	(6, '2027-01-02 07:50:32.572728+00', 'Fingerprint of the rules and the roll: b625-0115-6872-c57b-5867-4fd9-fca1-acfd', 2, NULL),
	(7, '2027-01-02 07:50:36.017325+00', 'Member Ada Müller joined the meeting', 4, NULL),
	(8, '2027-01-02 07:50:38.025416+00', 'This meeting is now open', 5, NULL),
	(9, '2027-01-02 07:50:38.025417+00', 'Members on the roll: 6', 5, NULL),
	(10, '2027-01-02 07:50:38.025418+00', 'Fingerprint of the rules and the roll: 4ed9-0fa9-9baf-ce51-c405-e89a-ed8d-5103', 5, NULL),
	(11, '2027-01-02 07:50:38.597215+00', 'A new poll has been posted for Buy a boat?', 5, NULL),
	(12, '2027-01-02 07:50:38.597216+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 5', 5, NULL),
	(13, '2027-01-02 07:50:38.597217+00', 'Question 1 has a rule: Ada Müller is in the chair, and has only a casting vote', 5, NULL),
	(14, '2027-01-02 07:50:38.597218+00', 'Poll has completed', 5, NULL),
	(15, '2027-01-02 07:50:38.597219+00', 'Answer "Yes": 3 votes', 5, NULL),
	(16, '2027-01-02 07:50:38.59722+00', 'Answer "No": 2 votes', 5, NULL),
	(17, '2027-01-02 07:50:38.597221+00', 'Answer "Abstain": 0 votes', 5, NULL),
	(18, '2027-01-02 07:50:38.597222+00', 'Votes for Yes: Ben Ström, Cem Yılmaz, Dora Núñez', 5, NULL),
	(19, '2027-01-02 07:50:38.597223+00', 'Votes for No: Eva Lefèvre, Finn O’Neill', 5, NULL),
	(20, '2027-01-02 07:50:38.597224+00', 'Question 1: 0 of 5 did not vote', 5, NULL),
	(21, '2027-01-02 07:50:38.597225+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 5, NULL),
	(22, '2027-01-02 07:50:38.597226+00', 'Fingerprint of this vote: 0f70-6173-1238-3aab-1efc-72c6-5f9c-af2b', 5, NULL),
	(23, '2027-01-02 07:50:38.597227+00', 'Fingerprint of the minutes: d93d-2a05-28e6-6a82-48f0-f879-636d-2b6a', 5, NULL),
	(24, '2027-01-02 07:50:38.597228+00', 'This meeting is now finished', 5, NULL);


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
	(1, '7WG_HfFY8elu0iIYoiqs4-AGkUY-a8br75HIZcSftDbkMLbU_9cDDg', 1, 1, NULL, NULL, false),
	(2, 'ASEAfwIqv3o_adSBhLPo_Q4xo3pVJqWcWoEp1C2ZI2qV0uosvRBBKA', 1, 2, NULL, NULL, false),
	(3, '43VZEpj5-82BakHGL1NsjaCS-lrSOvV8eE7uQzkYX1JixfBWw798yQ', 1, 3, NULL, NULL, false),
	(4, 'WygBAwlR05CNGWGsMwm9eOHPfyUJECitkV00Rki0E6YDRKvj389kPA', 1, 4, NULL, NULL, false),
	(5, '9BZdhtAV2E4LPPak-szN24fFNvUfQjGce4L_zIWrn1_qV7GtVF6-OA', 1, 5, NULL, NULL, false),
	(6, 'jmIUgDaJncI1yksFV51YsMksk7FN2XYmN787LUq3SsZoOkEOBrriCw', 1, 6, NULL, NULL, false),
	(7, 'RDWpZ4EHnOICq7lqfwVqOQZULcsWhb3Ssd6MoLJLrf9hi3uLFpaztg', 2, 1, NULL, NULL, false),
	(8, 'jrXpzNFkG__ZLMHxQY8rJcl5N5p58ABYDp8YeEXEY-UDLW8HPAZxWw', 2, 2, NULL, NULL, false),
	(9, 'lk2FkP7y9CTsbq3YSaLaQLY95Osf-jb38F6GKwicYVZtgwlRi0z29w', 2, 3, NULL, NULL, false),
	(10, 'SceMBfjSWcFijZIkUUwHaipgCXpUEhk4M29FLdtE3awlt5tSLii5jA', 2, 4, NULL, NULL, false),
	(11, 'TKrmoWKUcmQKVkd9J449EAbfywW23b_dM-D0-FNI010ejxDWO5knww', 2, 5, NULL, NULL, false),
	(12, 'jI5KhMz7CzlNRj6429CvV4xJe14_5NU-jCnDqrfxkBcvf6eufn2yGQ', 2, 6, NULL, NULL, false),
	(13, 'vrf8_uXMoqdpMOxFFIEjHJ5Ykd9QoJGu0UwBJth2VDD-IisH1vmrXQ', 3, 1, NULL, NULL, false),
	(14, 'wqb4eQOuCmsLbDJjxGU11zBA1joB-rGwSRXGJdlV8Jm9FJ8fJjTxOA', 3, 2, NULL, NULL, false),
	(15, 'HRkqEzK-81zrWGJYgE3tkLQLs-VjJSDZT9XqN_g4Pw6R6LZ7q9ikyA', 3, 3, NULL, NULL, false),
	(16, 'S8Gs49_Hqfi1HAYvgn39yM0-wocLa9V6zu2k_9_dOpIJpacgCoeRfg', 3, 4, NULL, NULL, false),
	(17, '32PgnFWhZrNeHjTc9fox6ZXcA5Vx7-IgKldYbW8LcV8n2oV5eGwOSw', 3, 5, NULL, NULL, false),
	(18, 'CSQ39TcIikiZy6bKsFbhQ8VFyU9tH-OVGj6h7LVQ5wke8WQwys_3gA', 3, 6, NULL, NULL, false),
	(20, 'zhxEczr1fyrrHIHnEiWCBBw9JHKu5mq7XCKxRTgukK2hvoNGiiECtg', 4, 2, NULL, NULL, false),
	(21, 'mdOJ0diKVCF4WPuLAKR8mT3lqyCyKzpkWsx-sxI90d3YfcqyFGXY7Q', 4, 3, NULL, NULL, false),
	(22, 'qm4xokALTlgLOyFIN7mrBrVDPOViBQCfqiJ3-mOrPML0m-zG0b8IdA', 4, 4, NULL, NULL, false),
	(23, 'vXF3jNaL-f5F8go6XJdSZm9oEdKmIOfJOGKmNF89lHGfdBiyJcASYQ', 4, 5, NULL, NULL, false),
	(24, '0lTXlwmhcy6apUJaq1w6a1lqzlLU3zC0y0hWTkfSKZ-PU3jvTalC1Q', 4, 6, NULL, NULL, false),
	(19, 'qWWsOP3suxYzEUSaJbMKEmYdYlNSUpoinqOUMJweO-1GHxrWAYmWWg', 4, 1, NULL, NULL, true),
	(25, 'q8ZHgobnJwco4j3fTLVu4V865RxFmezd95VEgXYxi72F1ML6qsRYCA', 5, 1, NULL, NULL, false),
	(26, 'mDf04VGW3XExJEJ9HMY07lCDCQ-jqoisuQImeNjuVJm3L3U1R9GR9A', 5, 2, NULL, NULL, false),
	(27, 'QC5LguHWtGnc1WESFYqTxkfH6gJm7x_Iy9Q3dATs5DoJAIaecvTGrw', 5, 3, NULL, NULL, false),
	(28, 'PSUJGaQpCO5LFIB0ZKcfHXcKmlcgOSWD0YCICi4HQRbZEKI2Vpn_6Q', 5, 4, NULL, NULL, false),
	(29, '_S5Comp3JkkoBl5JhNvi6EEgXfk4H2qEH1IN5az91LicoFKRIKvbMQ', 5, 5, NULL, NULL, false),
	(30, '8j-ZXtvWi9wqxKSL-krwzwRYZY8DVw4smjxT6DwqnhsAb3F-EBzfCQ', 5, 6, NULL, NULL, false);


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


