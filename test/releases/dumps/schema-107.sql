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
-- Name: log message_id; Type: DEFAULT; Schema: chat; Owner: -
--

ALTER TABLE ONLY chat.log ALTER COLUMN message_id SET DEFAULT nextval('chat.message_id_sequence'::regclass);


--
-- Data for Name: log; Type: TABLE DATA; Schema: chat; Owner: -
--

INSERT INTO chat.log VALUES
	(1, 7, '2026-12-29 14:13:05.202659', 'Åsa', 'Hej'),
	(2, 7, '2026-12-29 14:13:05.252488', 'Åsa', 'Ça va ?');


--
-- Data for Name: sessions; Type: TABLE DATA; Schema: chat; Owner: -
--

INSERT INTO chat.sessions VALUES
	('HAPgivNrpSx68rrb', 'Åsa', 7);


--
-- Data for Name: acme; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: activity; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: activity_change; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: advance_form; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: advance_question; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: apology; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: assembly; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.assembly VALUES
	(13, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 106, '2026-12-29 14:13:06.007479+00', '2026-12-29 14:13:06.156898+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', '{"format":"plenum-minutes-2","version":1,"previous":null,"key":null,"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-29T15:13:05+01:00","timezone":"Europe/Paris"},"opened":"2026-12-29T15:13:06+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":{"at":"vote","need":[1,2],"atLeast":true,"represented":true},"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false}},"secondCall":null,"secretVotes":true,"latecomersVote":true},"opening":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":0},"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"entitled":6,"chairs":["Member 106"],"offices":[{"name":"Member 107","role":"secretary","from":"2026-12-29T15:13:06+01:00","to":null}],"officers":[{"name":"Member 107","role":"secretary"}],"items":[{"id":1,"kind":"other","text":"Of last year","label":"1","moved":null,"mover":"","notes":"","state":"planned","title":"Accounts","parent":null,"isProposal":false}],"rollChanges":[],"attendance":[{"id":106,"name":"Member 106","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T15:13:06+01:00","went":null}]},{"id":107,"name":"Member 107","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T15:13:06+01:00","went":null}]},{"id":108,"name":"Member 108","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T15:13:06+01:00","went":null}]},{"id":109,"name":"Member 109","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T15:13:06+01:00","went":null}]},{"id":110,"name":"Member 110","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T15:13:06+01:00","went":null}]}],"mandates":[{"note":"By letter","ended":null,"given":"2026-12-29T15:13:06+01:00","holder":"Member 107","source":"chair","principal":"Member 111"}],"polls":[{"id":3,"question":"Accept the accounts?","answers":["Yes","No","Abstain"],"ending":"ended","opened":"2026-12-29T15:13:06+01:00","closes":"2026-12-29T15:18:06+01:00","ended":"2026-12-29T15:13:06+01:00","voters":5,"present":6,"by":{"id":106,"name":"Member 106"},"tally":[4,1,0],"item":null,"votes":[{"id":106,"name":"Member 106","answer":0,"by":null},{"id":107,"name":"Member 107","answer":0,"by":null},{"id":108,"name":"Member 108","answer":0,"by":null},{"id":109,"name":"Member 109","answer":0,"by":null},{"id":110,"name":"Member 110","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"named","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":1},"outcome":{"no":1,"of":5,"yes":4,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[4,1,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":1,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":106,"name":"Member 106","holder":null},{"id":107,"name":"Member 107","holder":null},{"id":108,"name":"Member 108","holder":null},{"id":109,"name":"Member 109","holder":null},{"id":110,"name":"Member 110","holder":null},{"id":111,"name":"Member 111","holder":"Member 107"}],"standing":{"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"proxies":[{"principal":"Member 111","holder":"Member 107","isBarred":false}],"text":""},"superseded":[],"ballots":null},{"id":4,"question":"Discharge the board?","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2026-12-29T15:13:06+01:00","closes":"2026-12-29T15:18:07+01:00","ended":"2026-12-29T15:13:09+01:00","voters":6,"present":6,"by":{"id":106,"name":"Member 106"},"tally":[3,2,0],"item":null,"votes":null,"decision":{"number":2,"kind":"motion","mode":"secret","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":1},"outcome":{"no":2,"of":5,"yes":3,"base":"decided","need":[1,2],"tied":false,"blank":1,"tally":[3,2,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":0,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":106,"name":"Member 106","holder":null},{"id":107,"name":"Member 107","holder":null},{"id":108,"name":"Member 108","holder":null},{"id":109,"name":"Member 109","holder":null},{"id":110,"name":"Member 110","holder":null},{"id":111,"name":"Member 111","holder":"Member 107"}],"standing":{"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"proxies":[{"principal":"Member 111","holder":"Member 107","isBarred":false}],"text":""},"superseded":[],"ballots":{"format":"plenum-ballots-1","meeting":13,"poll":4,"question":"Discharge the board?","answers":["Yes","No","Abstain"],"electors":6,"key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEApKc2ggjNhHdy5rUWQxxCyGPmqF4axAx6X0aYw-4LUt4tSqQxuUGeFpTn2pM-zAZ9oTHir4s4CSPPtFXQ-hjmP01xjndKr1DfCudhANNTfvMh2Q6QscrDeZhPktRlQZ7SbhY0SmZe1ildo59cNky6XBTlh7Y_i5Y74XyexFhxhtp1faWeNXAgjbDoAk25MsJjmf5-t09DpxlUIP-e2lewFHbpIgdNayYGUJKVUmaQXKMRKdwmuQWFyKbiWoVsQnEJv669M70J_VzxBMnWxnSXHzFXEz8fyUnGZFbbdz_ObRNxcRGHaAU1gpNpNlagFYZc6t8ZOQWyceku2iVaLCgE6QIDAQAB","stampKey":"MCowBQYDK2VwAyEAJd00ZJ_zvfYkjatwOLY9WCKUWFiDvAFj6W8mAywlX8g","papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"tally":[3,2,0],"blank":1,"ballots":[{"pk":"BKOj8N9TmfKJXcTnbbaL9avGDoRMmwHyspAyxua2Qs_UhKCaoyyVCiji5BwLMppP-gTuploLU7Xtd4nb5IxWTvQ","prefix":"cZOUp8hhZ2KKvHPKwO7J6MR4hAPMzsVLeBi57tf0TL0","paper":"UM5U4FQqTx99l02TBZMEGED7xj4SqFb4hTkyoZzme1rggrRjOrxjcMOOuuTX4Tji6q09q5IQYG37J1vswTgeb3CI7XK3E3sihX9JU40xRTBZoMKEOVrHIKnMjMi1n0UkdyceQNhO0ntWeS0CnPdwoD8oFdyflFD9qJ5yYrk9FA2yRTwH1QZRI0m1Is1GHu9Di_wVTJ3L4K9k21sMRV_l5puUGkXI0x9iRsJ_x8Y5CeBbc1l3_8RNnM1XFUn7ZAVytUXnwRLCFU8OoNF4a7OPkIt1_heQoZNplHCyr3WrY7zSULAGCNeEltEYySxmGinMHsfh0kH2Wat7vVXC8y9-pA","choice":0,"signature":"m6HUBjxQBwiREOkPRwzuH8cHy0rlIdLnYE8QDIWsZXsrnWtpViUbQHeq8osPagP44xTbgJIphPqP8m32MAlvTA","stamp":"DvjhNsHHrApRTRnHYEBo_iCAlydwK_IXrY1fFDg1avx5UFxlO0bwR3AsGzdqQTXPPNbDdATZnXAg8-IPE-mfAw"},{"pk":"BH5IFLzmf9QWgOCza64CzaS0Wi4vNOmEkXp7KU1GoISgrU2DVUJXMdofrqRwGZo00-P9lIYoPGSZPLePNykicoo","prefix":"1hhgfTRSgGOfjGXViUp47Bd1naoIl6qMSPAIIXTUtaU","paper":"o9syTQJZU31EmyQP_Gj3xclU5ULGJFRQonZJ3Fs4CCecO56wRR10naaXf1S6_CF0OVq4ff1d8C5OXl71oxnxZj0cPO-d5Eo4XyAJKZo48CQo70nralIrICS-vc1_gLIdq40GQdIsDDvXMOO_9prnW9_MeeYCDOhQNKkSbybhGLDM_QkELCDIctihN0Y5vkjK5bNXo8hvFwCYbUijVHPONfdirXKTYydd6xBIUlzZZQ2_eonEAVYLdgyLWFFD71kE-W3Q7Q90Y3NcQgFAH7-Ql_tvTtS8xvINcBSmQyZKVDlvZSPbpn--Frbg8PwpRyUM03Wd9tSw5mmXgc780P_cyQ","choice":1,"signature":"QEyRQ8SysSi76vgtefWa55nAtUnZzE9_aQ2iAd5lOV7bDiIASKvWHn3Uk7p36nLNdi0ofObPJv7PPpE7ln7IJA","stamp":"qV6vOIBNRSrjKUj1ZIoUHnzB1Fxk0Kb-MCHrnoreBI-OLMtFsJyTTGGJjQx3w4bedvi9jbRzGoh7C59uTNE-Bg"},{"pk":"BOUarR0dCE3g0Pk4RU6gxEf9ma7f-hOBcw1WvXY-juQziFQt4mmWVVJuc2Qm8A9fTq_L0xHUQ-RibzxuVXxSV-Y","prefix":"G7PSSWemoVLSTnDOHJcwiP1iCD6Tiiy7L9yzixlFb3g","paper":"EjDO7aANCl-yrQ1D4VEe8k8ylattSYlR_IAe2AgM4bxnlYjiJ4DFX9PHOIXJPi6hYfPVvCjEjye5YvVVTMe6thX6p4zNMT8iEbZPBU8IW21Fq-R1ueiDzWUeXasNaw5_YWEckYfPmKHIBrnPiY6ph3hzC-DsK6ZZVVUKvT9vwMJCQVA5KbzhcKMA25HmM23Ia0Nvqquh2kxu2NlMRBGZcLxYTTZD0zE9lOa9Q4ht6dhDI7mh33btpexWZkhh44zRBTKGQZlvu0fF3BE1U-p2aXbSEqtdkZa1gZSCNcpNs8tEM4Vwb6DJgpDzQwWLR5JAlGh8ApV9sElhBIjE-gKA0w","choice":0,"signature":"inT5KdM0SERUSiVWSBr33xjWEl-nU6GT2ICvXDgCM7XbRyABbjM65SyH8H3xVtCREIVziyvn5KJSQlClfLTykw","stamp":"d8Rc7BLkeZWid8BSb5k8XUOKplzJ_aT-8JXa9OdzB_VirJycshQjUNZVBE-h1rxERVwSLOZpSEmDqD8Eh9wJCA"},{"pk":"BCuYLRplcr9cqj1qCQcwp7wO76YOi9aSB6xtQl71MnBoX5dIOGSphUoGoq-eecZ9NYS4pF3B0n7ePqMRz5ACin4","prefix":"tq1nODeZNXlBKfgtkuLjwC72aYHOWRk9fVpfeiLAp5E","paper":"HR3zekFN86GehY7Yxfet0_M4lBjQU9sufVdrcJqWXfhMhfNw3fbNEEUkQ9pEFryEmghQjukvmTm2Zd6VQeda0Ttmn4vxeHMlQIhSge5MFOB6-3bNpDzhE5PggJcnOzyLYpJyzGxjVZimIU8xTJT-28Dc4QDOC6_W34Ckn7ZJYUFZ7HnzxKKznGVPh3SprxJoNgatWMDXY4DAC9NS4N_gB7yucnNs_zxYW-BjrRDojqARhcJ8QC4Y7gCErjeqmAnjMYfvZtGGoxThKY35cGMuBFj2XfQNlCn0nWJRO9nEMZ94V1DM3RBIa0wmfHjOY5q54bUDm-ivyGr5XppRPUO5Kw","choice":1,"signature":"vVI9RlRNqkQdKqtpu1YcZ60JEz6lsEXL_Z6W6XtMdzZyTA2eBrz2-IrCM-JkvlGp_Xe-H2fmVPYTzOWI2bmm_Q","stamp":"hDiv4Epf7GMe5ruy2P0-Fd_PsPcJJ8Q2kplDEQlBUTDWJf_HFwFjmYQGgiXlPo3UE3ayMhJQfC_XxJEnXC55Dw"},{"pk":"BH6QLCcomJc6lDclcIECbgkZ8LiFsoStcAKmTGA3-3_OmWvYmZMLRSFixFxy5EYNlZEaG-cRjaTHg_bZvfw-8OU","prefix":"GCth3EWTRJTNbqcnxy3MUbOCQ5QsvI-j5eoZHol6Krs","paper":"J7_kJO06OgBt4kDIFU2ChYX5rYICxHjsgf0RcREyV_vp-ydCQVU_w6YYylWYOct5-fVqv066a_6QWfuH33VFClzLd3B8WTzoi1rf7MsTtPZievFwEULffAnKd0ScvYRjoYWA_ShHc7sgXMNfgkl0hkxWcoxCM-oMXBcofP0k__a0IZN5Hl_Zrf4UEH_JqF_ZZuHwpPSxyI8OwowkI0POik93wL2y1V5yg160HlgteVCnnC_cWMqmbaKtINtyDXHGW60DpAoMqnSEMkebvQZHuRV21xeOSKdUDdISs753VWtp-_-WqM0U4E0KnjZQFVeX5ApUgnxMXSZB9A1rAQNEjA","choice":null,"signature":"h1xmXz_5hp5gXAexDXoanNr0p1LInl2aKnoPlV7ZhBeO6sweWNyM21pURcSBeDc7BRqHHC3mpcxcjK37AxfPWA","stamp":"GwVzTe8JYpGMWEPMGag28kUe5HpcGndSBvuIWySGQ8yN9oPePOF97Ngw6jJSro-PYE72jQoYapQONp4hwIU1Bg"},{"pk":"BMWZr-6e1NvasTRhylrypBR1Asls98fwIjG_c3kGhlA-2s4nlJ80S-sXT7hnyw7Lpblfbup1YbkwkBXMNyxoKEk","prefix":"fX-3wwaomMqnPsyIV0mfhD4NRX0HiRFr78oPYMHmMSk","paper":"oV7NrmSlSTR8OcHp_L7UB2KP_PI1ha7FKclXlifXr0sP0kN7lixroc0_-VOLdAu6hTB9Fr-r-mhlDMLF7QtILSdvE5r11Iw3WOu51PAnI5DFlqDJngHWoXhO9uylMevnrN2xuLxWOJjN2ojZN-ci_oWLIrq2Y4nkhB4RUfeOOWguWLWGeXBJvv8jaKLfVoOZasxYC2oVxB9v5AcTyIIlLD8F_-xRKyKjD59v7OJKtlKLUe4P2PEA-6h8sk84oxPnSM1Ieyu6IcDsOMXX9MrLC6Hr443XqKnSnOoqgDPaKlP-y5I4s-3RPDaiW24uRn4vHI0JBheyf_0KR6dfczsYhA","choice":0,"signature":"lj2sLsW68wwCvT-9KYIo-hk5DCNY3mV9pDUWj3ISq1En1NRaYMWd2n1hlMLxk4ueTMh1prAl7koxTRKtNzTZJA","stamp":"QeBiGn2tJ0H50PL9CEEl4xFKMJc7KB01y3MZOVmscPRgWru9cn-z8G2LHLCV4y3grwgcQ2X_TWTJ0J_cmqFqBA"}]}}],"seals":[{"line":70028,"hash":"5fdb3ff1598552e8bb48b43782bedee5c102ac0be56d8cbc418cae13f107c348","isChanged":false},{"line":70029,"hash":"a04423a46417c1bc0a40c37f5cc96f00c61f3d527cfd1a55fc37bec2c0b2382d","isChanged":false},{"line":70051,"hash":"9aa5ab5301b1b074b1678f10dc2d09cabfbdcb3bbc02017a7f21dacaba5548cd","isChanged":false},{"line":70068,"hash":"66722c9b3862210656e0b69837197a21c6a5e1f373654a36170336342bed9d50","isChanged":false}]}', 0),
	(14, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 112, '2026-12-29 14:13:11.175135+00', '2026-12-29 14:13:11.35649+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0);


--
-- Data for Name: association; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: attachment; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: attachment_piece; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: attendance; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.attendance VALUES
	(11, 101, '2026-12-29 14:13:03.978963+00', NULL, '2026-12-29 14:13:04.233627+00'),
	(11, 102, '2026-12-29 14:13:04.167059+00', NULL, '2026-12-29 14:13:04.233627+00'),
	(12, 103, '2026-12-29 14:13:04.746631+00', NULL, '2026-12-29 14:13:04.847336+00'),
	(12, 104, '2026-12-29 14:13:04.825748+00', NULL, '2026-12-29 14:13:04.847336+00'),
	(12, 105, '2026-12-29 14:13:04.893909+00', '2026-12-29 14:13:04.906946+00', '2026-12-29 14:13:04.893909+00'),
	(13, 106, '2026-12-29 14:13:05.689008+00', NULL, '2026-12-29 14:13:06.139139+00'),
	(13, 107, '2026-12-29 14:13:05.760958+00', NULL, '2026-12-29 14:13:06.139139+00'),
	(13, 108, '2026-12-29 14:13:05.812198+00', NULL, '2026-12-29 14:13:06.139139+00'),
	(13, 109, '2026-12-29 14:13:05.856052+00', NULL, '2026-12-29 14:13:06.139139+00'),
	(13, 110, '2026-12-29 14:13:05.891077+00', NULL, '2026-12-29 14:13:06.139139+00'),
	(14, 112, '2026-12-29 14:13:10.863979+00', NULL, '2026-12-29 14:13:11.32431+00'),
	(14, 113, '2026-12-29 14:13:10.920256+00', NULL, '2026-12-29 14:13:11.32431+00'),
	(14, 114, '2026-12-29 14:13:10.952214+00', NULL, '2026-12-29 14:13:11.32431+00'),
	(14, 115, '2026-12-29 14:13:10.996212+00', NULL, '2026-12-29 14:13:11.32431+00'),
	(14, 116, '2026-12-29 14:13:11.137806+00', NULL, '2026-12-29 14:13:11.32431+00');


--
-- Data for Name: ballot; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot VALUES
	(4, '\x003a0b6f1b57ca448f9acdd6d81c848d532f9c43b739518a6880a5626b72db59', '\x7b22706b223a22424b4f6a384e39546d664b4a5863546e6262614c39617647446f524d6d774879737041797875613251735f55684b43616f79795643696a693542774c4d7070502d675475706c6f4c5537587464346e6235497857547651222c22707265666978223a22635a4f55703868685a324b4b7648504b774f374a364d52346841504d7a73564c6542693537746630544c30222c227061706572223a22554d355534465171547839396c303254425a4d4547454437786a34537146623468546b796f5a7a6d653172676772526a4f72786a634d4f4f7575545834546a693671303971354951594733374a317673775467656233434937584b33453373696858394a553430785254425a6f4d4b454f567248494b6e4d6a4d69316e30556b64796365514e684f306e7457655330436e5064776f44386f466479666c464439714a357959726b39464132795254774831515a5249306d314973314748753944695f7756544a334c344b396b3231734d52565f6c35707555476b58493078396952734a5f783859354365426263316c335f38524e6e4d315846556e375a4156797455586e77524c434655384f6f4e463461374f506b4974315f6865516f5a4e706c4843797233577259377a53554c4147434e65456c7445597953786d47696e4d48736668306b483257617437765658433879392d7041222c2263686f696365223a302c227369676e6174757265223a226d364855426a785142776952454f6b5052777a75483863487930726c49644c6e59453851444957735a5873726e5774705669556251486571386f73506167503434785462674a497068507150386d33324d416c765441227d', '\x0ef8e136c1c7ac0a514d19c7604068fe20809727702bf217ad8d5f1438356afc79505c653b46f047702c1b376a4135cf3cd6c37404d99d7020f3e20f13e99f03'),
	(4, '\x00b2ee237af100753c71ab0428150fa2cd43e246341d267576dc5a8c4b9268d3', '\x7b22706b223a2242483549464c7a6d66395157674f437a613634437a615330576934764e4f6d456b5870374b5531476f4953677255324456554a584d646f6672715277475a6f30302d50396c49596f5047535a504c65504e796b69636f6f222c22707265666978223a22316868676654525367474f666a47585669557034374264316e616f496c36714d5350414949585455746155222c227061706572223a226f39737954514a5a553331456d7951505f476a3378636c5535554c474a4652516f6e5a4a33467334434365634f353677525231306e616158663153365f4346304f567134666631643843354f586c37316f786e785a6a3063504f2d6435456f345879414a4b5a6f343843516f37306e72616c49724943532d7663315f674c49647134304751644973444476584d4f4f5f3970726e57395f4d65655943444f68514e4b6b5362796268474c444d5f516b454c434449637469684e305935766b6a4b35624e586f386876467743596255696a5648504f4e66646972584b545979646436784249556c7a5a5a51325f656f6e454156594c6467794c5746464437316b452d5733513751393059334e635167464148372d516c5f7476547453387876494e6342536d51795a4b56446c765a535062706e2d2d46726267385077705279554d3033576439745377356d6d586763373830505f637951222c2263686f696365223a312c227369676e6174757265223a22514579525138537973536937367667746566576135356e4174556e5a7a45395f615132694164356c4f56376244694941534b7657486e33556b377033366e4c4e6469306f664f62504a763750507045376c6e37494a41227d', '\xa95eaf38804d452ae32948f5648a141e7cc1d45c64d0a6fe3021eb9e8ade048f8e2ccb45b09c934c61898d0c77c386de76f8bd8db4731a887b0b9f6e4cd13e06'),
	(4, '\x3b123772958720d27fad71682323add41918c58ed9a55a1741fe3dd78897cf7c', '\x7b22706b223a22424f5561725230644345336730506b3452553667784566396d6137662d684f42637731577658592d6a75517a69465174346d6d5756564a756332516d3841396654715f4c30784855512d5269627a787556587853562d59222c22707265666978223a22473750535357656d6f564c53546e444f484a63776950316943443654696979374c39797a69786c46623367222c227061706572223a22456a444f3761414e436c2d797251314434564565386b38796c61747453596c525f4941653241674d3462786e6c596a694a344446583950484f49584a506936685966505676436a456a79653559765656544d65367468583670347a4e4d54386945625a504255384957323146712d5231756569447a5755655861734e6177355f595745636b5966506d4b484942726e50695936706833687a432d44734b365a5a5656554b76543976774d4a43515641354b627a68634b4d413235486d4d32334961304e7671717568326b7875324e6c4d5242475a634c785954545a44307a45396c4f6139513468743664684449376d6833336274706578575a6b686834347a5242544b47515a6c767530664633424531552d703261586253457174646b5a6131675a53434e63704e733874454d3456776236444a6770447a5177574c52354a416c4768384170563973456c6842496a452d674b413077222c2263686f696365223a302c227369676e6174757265223a22696e54354b644d3053455255536956575342723333786a57456c2d6e5536475432494376584467434d37586252794142626a4d363553794838483378567443524549567a6979766e354b4a53516c436c664c54796b77227d', '\x77c45cec12e47995a277c0526f993c5d438aa65cc9fda4fef095daf4e77307f562ac9c9cb2142350d655044fa1d6bc44455c122ce669484983a83f0487dc0908'),
	(4, '\x3b227922b058e2e49c4d5e0f1e05d5e3c56c70d6d3b9242866c11f1dc471432a', '\x7b22706b223a22424375594c52706c63723963716a3171435163777037774f3736594f6939615342367874516c37314d6e426f583564494f47537068556f476f712d6565635a394e59533470463342306e376550714d527a354143696e34222c22707265666978223a227471316e4f44655a4e586c424b6667746b754c6a774337326159484f57526b396656706665694c41703545222c227061706572223a224852337a656b464e383647656859375978666574305f4d346c426a515539737566566472634a71575866684d68664e773366624e4545556b51397045467279456d6768516a756b766d546d325a643656516564613054746d6e34767865484d6c514968536765354d464f42362d33624e70447a6845355067674a636e4f7a794c59704a797a47786a565a696d49553878544a542d323844633451444f43365f573334436b6e375a4a5955465a37486e7a784b4b7a6e4756506833537072784a6f4e676174574d44585934444143394e53344e5f6742377975636e4e735f7a7859572d426a7252446f6a71415268634a385143345937674345726a65716d416e6a4d5966765a7447476f7854684b59333563474d7542466a325866514e6c436e306e574a524f396e454d5a39345631444d335242496130776d66486a4f59357135346255446d2d6976794772355870705250554f354b77222c2263686f696365223a312c227369676e6174757265223a2276564939526c524e716b51644b717470753159635a36304a457a366c7345584c5f5a36573658744d647a5a795441326542727a322d4972434d2d4a6b766c47705f58652d4832666d565059547a4f574932626d6d5f51227d', '\x8438afe04a5fec631ee6bbb2d8fd3e15dfcfb0f70927c4369299431109415130d625ffc71701639984068225e53e8dd41376b23212507c2fd7c491275c2e790f'),
	(4, '\x9ad996b92a8ff7163cd891dada55a990ca1d23503f8369f80b6cde704c370495', '\x7b22706b223a22424836514c43636f6d4a63366c44636c6349454362676b5a384c6946736f537463414b6d544741332d335f4f6d5776596d5a4d4c52534669784678793545594e6c5a4561472d63526a615448675f625a7666772d384f55222c22707265666978223a224743746833455754524a544e6271636e7879334d55624f435135517376492d6a35656f5a486f6c364b7273222c227061706572223a224a375f6b4a4f30364f674274346b444946553243685958357259494378486a736766305263524579565f76702d7964435156555f77365959796c57594f6374352d66567176303636615f36515766754833335646436c7a4c6433423857547a6f69317266374d735474505a696576467745554c6666416e4b643053637659526a6f5957415f53684863377367584d4e66676b6c30686b7857636f78434d2d6f4d5842636f6650306b5f5f6130495a4e35486c5f5a7266345545485f4a71465f5a5a754877705053787949384f776f776b4930504f696b3933774c32793156357967313630486c67746556436e6e435f63574d716d62614b74494e7479445848475736304470416f4d716e53454d6b656276515a48755256323178654f534b64554464495373373533565774702d5f2d57714d30553445304b6e6a5a514656655835417055676e784d58535a423941317241514e456a41222c2263686f696365223a6e756c6c2c227369676e6174757265223a226831786d587a5f35687035675841657844586f616e4e723070314c496e6c32614b6e6f506c56375a6842654f36737765574e794d323170555263534265446337425271484843336d706378636a4b3337417866505741227d', '\x1b05734def0962918c5843cc19a836f2451ee47a5c1a775206fb885b248643cc8df683de3ce17decd830ea3252ae8f8f604ef68d0a186a940e369e21c0853506'),
	(4, '\xc7f93cdd41917656b0a8077ac38384db066df930e3641c02ae0d5241b0740890', '\x7b22706b223a22424d575a722d3665314e766173545268796c72797042523141736c7339386677496a475f63336b47686c412d3273346e6c4a3830532d73585437686e7977374c70626c666275703159626b776b42584d4e79786f4b456b222c22707265666978223a2266582d337777616f6d4d716e5073794956306d666844344e525830486952467237386f50594d486d4d536b222c227061706572223a226f56374e726d536c535452384f6348705f4c375542324b505f504931686137464b636c586c69665872307350306b4e376c6978726f63305f2d564f4c644175366854423946722d722d6d686c444d4c46375174494c5364764535723131497733574f75353150416e493544466c71444a6e6748576f58684f3975796c4d65766e724e3278754c78574f4a6a4e326f6a5a4e2d63695f6f574c4972713259346e6b684234525566654f4f576775574c57476558424a7676386a614b4c66566f4f5a6173785943326f5678423976354163547949496c4c4438465f2d78524b794b6a44353976374f4a4b746c4b4c55653450325045412d366838736b38346f78506e534d314965797536496344734f4d5858394d724c4336487234343358714b6e536e4f6f71674450614b6c502d79354934732d33525044616957323475526e34764849304a42686579665f304b52366466637a73596841222c2263686f696365223a302c227369676e6174757265223a226c6a32734c7357363877774376542d394b59496f2d686b3544434e59336d5639704455576a3349537131456e314e5261594d5764326e31686c4d4c786b347565544d68317072416c376b6f7854524b744e7a545a4a41227d', '\x41e0621a7dad2741f9d0f2fd084125e3114a30973b281d35cb73193959ac70f4605abbbd727fb3f06d8b1cb095e32de0af081c4365ff4d64c9d09fdc9aa16a04');


--
-- Data for Name: ballot_key; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot_key VALUES
	(4, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100a4a7368208cd847772e6b516431c42c863e6a85e1ac40c7a5f4698c3ee0b52de2d4aa431b9419e1694e7da933ecc067da131e2af8b380923cfb455d0fa18e63f4d718e774aaf50df0ae76100d3537ef321d90e90b1cac379984f92d465419ed26e16344a665ed6295da39f5c364cba5c14e587b63f8b963be17c9ec4587186da757da59e3570208db0e8024db932c26399fe7eb74f43a7195420ff9eda57b01476e922074d6b26065092955266905ca31129dc26b90585c8a6e25a856c427109bfaebd33bd09fd5cf104c9d6c674971f3157133f1fc949c66456db773fce6d13717111876805358293693656a015865ceadf193905b271e92eda255a2c2804e90203010001', NULL, '\x302a300506032b657003210025dd34649ff3bdf6248dab7038b63d582294585883bc0163e96f26032c255fc8', NULL),
	(5, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100dfd09a4271312a3c873a0521549d5559e35f899850d5251dc4590182b143c8109fc1400d61e5026056e5b4cda7c2d8e6456bf84c52a958c8c7bcd5fa2723133d5f32e4285bb5d5b0c19b2cfef85ff8ca4e52283898e5bfc3bfa325dd174927e0d0918916653c6413073fcab99a43902164a11f87c8df8d98f4d9f7f2f38a8590a5c1658c8d5d14bbdda0fe6a461d63721a0c47ae7fbc1eb75b230a2b2bd26fcee63fc8985ca533fa438a1b68839f67f988a6e926bfd09155d6b0722c16248c2de90e6bf335481cf69b66deafe22cbb6ce034d9ae1cbaed62cec1342c6e986bfe8fd8cd7aa32d0466b88e271896031bf831b150a70e35b762b5a3b70781b139970203010001', '\x308204bd020100300d06092a864886f70d0101010500048204a7308204a30201000282010100dfd09a4271312a3c873a0521549d5559e35f899850d5251dc4590182b143c8109fc1400d61e5026056e5b4cda7c2d8e6456bf84c52a958c8c7bcd5fa2723133d5f32e4285bb5d5b0c19b2cfef85ff8ca4e52283898e5bfc3bfa325dd174927e0d0918916653c6413073fcab99a43902164a11f87c8df8d98f4d9f7f2f38a8590a5c1658c8d5d14bbdda0fe6a461d63721a0c47ae7fbc1eb75b230a2b2bd26fcee63fc8985ca533fa438a1b68839f67f988a6e926bfd09155d6b0722c16248c2de90e6bf335481cf69b66deafe22cbb6ce034d9ae1cbaed62cec1342c6e986bfe8fd8cd7aa32d0466b88e271896031bf831b150a70e35b762b5a3b70781b139970203010001028201001b7f91b4601bde489984b364a8f4bbabd397c55c05726aa101a2bde0c4cec321e7bee293c25754b76975c7850cfb8f929b2cecd0d3c722b56874f7054911b227742ed8816ce3266215276f9bd400569ce48a8b8e889a91b9072e90545dac0b4e3fd1e1b9f2ae3ccd69b298c1bd06580b0246198da14c762538d01efaa6997a57545765a124a5fa50dc135c27ff9e90cdd921137f12939b8a1c035a5e762a7496aff2372c9e885e4e417a7ee07cf6a575cd2a67a55c653b949559fac82927949aa99d7c5b49360a69d5b414ff5a9dc06c7eeac1ebeb26da3442f7f2506aa3c9b14b68ad0461cc98d00964f8c29f36be4d89b8d0ec5c4bec4a45f7870d6041be4102818100feb8ee862ccc6a03f11244f91c7d8ff5c387ef0278accd3fbc1294f68bdf98feaeae1f3d5a8c1c11f7149c81bd3f1700929d8125adaff4c81101f61f7413ef184fc009c1f7e166f78c35667cca2a58b1e5ff14a8a83b993dbd3110475384142ccc1135fd120ae1db5b766fa754b485141f6b79cfc5263b18d8797ddf248d79ef02818100e0effc2883b16223b0e7fe22d4b7d93201da8cceef3175e9541cd857d5b6b9c80f9b9be983e91f53c45c0cbb69f2dec1af31d2541d1be82a09e466deda48a4227ffe74bc30c4d4c6b7c3a20ebc071f213ee84b5bc58bbfa26c9cd117f1de69352de82275157d5cc507ba2cf6a92a0add3406ad5853dc78674be02d0c273f02d90281801786b319176825de89547ba45a7a4a629395a9809beeb1e2521791449834a5a7d83062d842d5affe04c9158f721032aaaddff83ea7a519c1a4b87ea7f70ba448a58d0219b5304f574bceded165c6b57c70d6b76cc06508c948011114d564dc8c2aa8e848a072fadb4cbe4a9fb4d61b7879526ee4bebbc237903ee05e4cbcf8670281806cf3d12fce9a1cef2cc13257acb16082d86303d1380abd1247abb11eda65a7973ff81f8cfc57eed4a447f1e2d56ece7702651f7b9e9de5d676f42adfc6db68a54d59f331346e22a21e60a41e7ef4f41f26595e2715889b4a1151e3f5b53205c3bc78b4380230b6beb8ff74c80528581acd186ede59c07091982efda2e55fa00102818100f3537d6eb058a820837a0fddcff25d8647d65981958fecfd32ce46bc2cff38cbbcf7edbba17e53eadde8946ba2dff3cfd25355ad0dbd96db07693c8eaf487a636bd8def4d8765d9f4c70905c1859399a3a391aaa97a7dd1fe4a1707a99b11f97529699a9c546789493356f53a0db112987ad7ee65f37190f798e21517497119f', '\x302a300506032b6570032100ce4f96282202ff1a61ed0b3d805ac58c61c2cdd6febc616c7e6f10a9d5f2618b', '\x302e020100300506032b65700422042059ee28ece7dbe193fcb008c38bc5aa1d7aa23cd2e4f79fb81ffe816532f0407c');


--
-- Data for Name: ban; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ban VALUES
	(12, 105, 103, '2026-12-29 14:13:04.906946+00');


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



--
-- Data for Name: cluster; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.cluster VALUES
	('5e2c567d-312d-4775-894d-d02e6184cf98', '\x1782027234ef463cb8f7fa8a9f82385448397d27df5240c982040533c8f21917');


--
-- Data for Name: code_tries; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(11, 101, 'ask-1', '2026-12-29 14:13:04.233627+00'),
	(11, 101, 'ask-2', '2026-12-29 14:13:04.273656+00'),
	(11, 101, 'ask-3', '2026-12-29 14:13:04.447759+00'),
	(12, 103, 'ask-4', '2026-12-29 14:13:04.847336+00'),
	(12, 103, 'ask-5', '2026-12-29 14:13:04.906946+00'),
	(12, 103, 'ask-6', '2026-12-29 14:13:04.941206+00'),
	(12, 103, 'ask-7', '2026-12-29 14:13:04.964206+00'),
	(13, 106, 'ask-9', '2026-12-29 14:13:06.007479+00'),
	(13, 106, 'ask-10', '2026-12-29 14:13:06.088325+00'),
	(13, 106, 'ask-11', '2026-12-29 14:13:06.139139+00'),
	(13, 106, 'ask-12', '2026-12-29 14:13:06.225075+00'),
	(13, 106, 'ask-13', '2026-12-29 14:13:06.258542+00'),
	(13, 107, 'ask-14', '2026-12-29 14:13:06.290306+00'),
	(13, 106, 'ask-15', '2026-12-29 14:13:06.323355+00'),
	(13, 106, 'ask-16', '2026-12-29 14:13:06.341562+00'),
	(13, 106, 'ask-17', '2026-12-29 14:13:06.390713+00'),
	(13, 106, 'ask-18', '2026-12-29 14:13:06.454134+00'),
	(13, 107, 'ask-19', '2026-12-29 14:13:06.486995+00'),
	(13, 108, 'ask-20', '2026-12-29 14:13:06.53139+00'),
	(13, 109, 'ask-21', '2026-12-29 14:13:06.587269+00'),
	(13, 110, 'ask-22', '2026-12-29 14:13:06.610615+00'),
	(13, 106, 'ask-23', '2026-12-29 14:13:06.642661+00'),
	(13, 106, 'ask-24', '2026-12-29 14:13:06.931984+00'),
	(13, 106, 'ask-31', '2026-12-29 14:13:07.145465+00'),
	(13, 106, 'ask-32', '2026-12-29 14:13:09.720204+00'),
	(14, 112, 'ask-33', '2026-12-29 14:13:11.175135+00'),
	(14, 112, 'ask-34', '2026-12-29 14:13:11.272571+00'),
	(14, 112, 'ask-35', '2026-12-29 14:13:11.32431+00'),
	(14, 112, 'ask-36', '2026-12-29 14:13:11.499694+00'),
	(14, 112, 'ask-37', '2026-12-29 14:13:11.787724+00'),
	(14, 112, 'ask-44', '2026-12-29 14:13:12.241+00');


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



--
-- Data for Name: document; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.document OVERRIDING SYSTEM VALUE VALUES
	(1, 'plan', 13, '2026-12-29 14:13:14.372263+00', NULL);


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
-- Data for Name: elected; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: election; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: election_credential; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: election_event; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: election_teller; Type: TABLE DATA; Schema: plenum; Owner: -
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



--
-- Data for Name: invited_guest; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: item; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.item VALUES
	(13, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-29 14:13:06.088325+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(14, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-29 14:13:11.272571+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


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
	(13, 70055, 'papersKey', '{"number":2,"key":"4156-edde-0913-dd95-42bd-ea73-4a25-cf46"}'),
	(13, 70056, 'stampsKey', '{"number":2,"key":"245a-b76f-3750-0882-f7bc-ad59-d342-a65e"}'),
	(13, 70057, 'votesHeld', '{"people":[{"name":"Member 107","votes":1}]}'),
	(13, 70058, 'digest', '{"digest":"9aa5-ab53-01b1-b074-b167-8f10-dc2d-09ca"}'),
	(13, 70059, 'urnOpened', '{"number":2,"papers":6}'),
	(13, 70060, 'pollEnded', '{}'),
	(13, 70061, 'tally', '{"answer":"Yes","votes":3}'),
	(13, 70062, 'tally', '{"answer":"No","votes":2}'),
	(13, 70063, 'tally', '{"answer":"Abstain","votes":0}'),
	(13, 70064, 'blanks', '{"number":2,"papers":1}'),
	(13, 70065, 'turnout', '{"number":2,"silent":0,"electors":6}'),
	(13, 70066, 'carried', '{"yes":3,"of":5,"percent":60,"needed":3,"base":"decided","abstain":0}'),
	(13, 70067, 'listRoot', '{"number":2,"root":"7f43-aa19-7b27-82f5-2512-2340-55d7-c635-5eb1-fa28-65c5-27e7-46ab-cde5-0c12-bd78","ballots":6,"papers":6}'),
	(13, 70068, 'voteFingerprint', '{"digest":"ed10-00c2-4099-7beb-9910-773c-23cb-4a34"}'),
	(13, 70069, 'minutesFingerprint', '{"digest":"fd4f-5708-4c32-9c66-a16d-ac73-d979-362b"}'),
	(13, 70070, 'finished', '{}'),
	(13, 70071, 'digest', '{"digest":"6672-2c9b-3862-2106-56e0-b698-3719-7a21"}'),
	(13, 70072, 'digest', '{"digest":"cfdd-cd95-ffac-1948-a8f4-d828-5ef5-2eb9"}'),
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
	(14, 70088, 'papersKey', '{"number":1,"key":"d058-6ef1-b7f1-4580-e83f-0be3-1144-8bb8"}'),
	(14, 70089, 'stampsKey', '{"number":1,"key":"04c1-5ccd-95e4-d55f-d3ae-f5e2-4ae4-53df"}'),
	(14, 70090, 'votesHeld', '{"people":[{"name":"Member 113","votes":1}]}'),
	(14, 70091, 'urnOpened', '{"number":1,"papers":6}');


--
-- Data for Name: link_log; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: link_log_said; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: link_request; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: list_link; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: long_backlog; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: long_clock; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: long_form; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: long_incident; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: long_vote; Type: TABLE DATA; Schema: plenum; Owner: -
--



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

INSERT INTO plenum.mandate OVERRIDING SYSTEM VALUE VALUES
	(1, 13, 111, 107, 'chair', 'By letter', 106, '2026-12-29 14:13:06.225075+00', NULL, NULL, false, false, false),
	(2, 14, 117, 113, 'chair', 'By letter', 112, '2026-12-29 14:13:11.499694+00', NULL, NULL, false, false, false);


--
-- Data for Name: meeting_group; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: member; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: member_group; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.member_group OVERRIDING SYSTEM VALUE VALUES
	(1, 'Board', NULL);


--
-- Data for Name: migration; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.migration VALUES
	(1, '2026-12-29 14:13:02.76555+00'),
	(2, '2026-12-29 14:13:02.76555+00'),
	(3, '2026-12-29 14:13:02.76555+00'),
	(4, '2026-12-29 14:13:02.76555+00'),
	(5, '2026-12-29 14:13:02.76555+00'),
	(6, '2026-12-29 14:13:02.76555+00'),
	(7, '2026-12-29 14:13:02.76555+00'),
	(8, '2026-12-29 14:13:02.76555+00'),
	(9, '2026-12-29 14:13:02.76555+00'),
	(10, '2026-12-29 14:13:02.76555+00'),
	(11, '2026-12-29 14:13:02.76555+00'),
	(12, '2026-12-29 14:13:02.76555+00'),
	(13, '2026-12-29 14:13:02.76555+00'),
	(14, '2026-12-29 14:13:02.76555+00'),
	(15, '2026-12-29 14:13:02.76555+00'),
	(16, '2026-12-29 14:13:02.76555+00'),
	(17, '2026-12-29 14:13:02.76555+00'),
	(18, '2026-12-29 14:13:02.76555+00'),
	(19, '2026-12-29 14:13:02.76555+00'),
	(20, '2026-12-29 14:13:02.76555+00'),
	(21, '2026-12-29 14:13:02.76555+00'),
	(22, '2026-12-29 14:13:02.76555+00'),
	(23, '2026-12-29 14:13:02.76555+00'),
	(24, '2026-12-29 14:13:02.76555+00'),
	(25, '2026-12-29 14:13:02.76555+00'),
	(26, '2026-12-29 14:13:02.76555+00'),
	(27, '2026-12-29 14:13:02.76555+00'),
	(28, '2026-12-29 14:13:02.76555+00'),
	(29, '2026-12-29 14:13:02.76555+00'),
	(30, '2026-12-29 14:13:02.76555+00'),
	(31, '2026-12-29 14:13:02.76555+00'),
	(32, '2026-12-29 14:13:02.76555+00'),
	(33, '2026-12-29 14:13:02.76555+00'),
	(34, '2026-12-29 14:13:02.76555+00'),
	(35, '2026-12-29 14:13:02.76555+00'),
	(36, '2026-12-29 14:13:02.76555+00'),
	(37, '2026-12-29 14:13:02.76555+00'),
	(38, '2026-12-29 14:13:02.76555+00'),
	(39, '2026-12-29 14:13:02.76555+00'),
	(40, '2026-12-29 14:13:02.76555+00'),
	(41, '2026-12-29 14:13:02.76555+00'),
	(42, '2026-12-29 14:13:02.76555+00'),
	(43, '2026-12-29 14:13:02.76555+00'),
	(44, '2026-12-29 14:13:02.76555+00'),
	(45, '2026-12-29 14:13:02.76555+00'),
	(46, '2026-12-29 14:13:02.76555+00'),
	(47, '2026-12-29 14:13:02.76555+00'),
	(48, '2026-12-29 14:13:02.76555+00'),
	(49, '2026-12-29 14:13:02.76555+00'),
	(50, '2026-12-29 14:13:02.76555+00'),
	(51, '2026-12-29 14:13:02.76555+00'),
	(52, '2026-12-29 14:13:02.76555+00'),
	(53, '2026-12-29 14:13:02.76555+00'),
	(54, '2026-12-29 14:13:02.76555+00'),
	(55, '2026-12-29 14:13:02.76555+00'),
	(56, '2026-12-29 14:13:02.76555+00'),
	(57, '2026-12-29 14:13:02.76555+00'),
	(58, '2026-12-29 14:13:02.76555+00'),
	(59, '2026-12-29 14:13:02.76555+00'),
	(60, '2026-12-29 14:13:02.76555+00'),
	(61, '2026-12-29 14:13:02.76555+00'),
	(62, '2026-12-29 14:13:02.76555+00'),
	(63, '2026-12-29 14:13:02.76555+00'),
	(64, '2026-12-29 14:13:02.76555+00'),
	(65, '2026-12-29 14:13:02.76555+00'),
	(66, '2026-12-29 14:13:02.76555+00'),
	(67, '2026-12-29 14:13:02.76555+00'),
	(68, '2026-12-29 14:13:02.76555+00'),
	(69, '2026-12-29 14:13:02.76555+00'),
	(70, '2026-12-29 14:13:02.76555+00'),
	(71, '2026-12-29 14:13:02.76555+00'),
	(72, '2026-12-29 14:13:02.76555+00'),
	(73, '2026-12-29 14:13:02.76555+00'),
	(74, '2026-12-29 14:13:02.76555+00'),
	(75, '2026-12-29 14:13:02.76555+00'),
	(76, '2026-12-29 14:13:02.76555+00'),
	(77, '2026-12-29 14:13:02.76555+00'),
	(78, '2026-12-29 14:13:02.76555+00'),
	(79, '2026-12-29 14:13:02.76555+00'),
	(80, '2026-12-29 14:13:02.76555+00'),
	(81, '2026-12-29 14:13:02.76555+00'),
	(82, '2026-12-29 14:13:02.76555+00'),
	(83, '2026-12-29 14:13:02.76555+00'),
	(84, '2026-12-29 14:13:02.76555+00'),
	(85, '2026-12-29 14:13:02.76555+00'),
	(86, '2026-12-29 14:13:02.76555+00'),
	(87, '2026-12-29 14:13:02.76555+00'),
	(88, '2026-12-29 14:13:02.76555+00'),
	(89, '2026-12-29 14:13:02.76555+00'),
	(90, '2026-12-29 14:13:02.76555+00'),
	(91, '2026-12-29 14:13:02.76555+00'),
	(92, '2026-12-29 14:13:02.76555+00'),
	(93, '2026-12-29 14:13:02.76555+00'),
	(94, '2026-12-29 14:13:02.76555+00'),
	(95, '2026-12-29 14:13:02.76555+00'),
	(96, '2026-12-29 14:13:02.76555+00'),
	(97, '2026-12-29 14:13:02.76555+00'),
	(98, '2026-12-29 14:13:02.76555+00'),
	(99, '2026-12-29 14:13:02.76555+00'),
	(100, '2026-12-29 14:13:02.76555+00'),
	(101, '2026-12-29 14:13:02.76555+00'),
	(102, '2026-12-29 14:13:02.76555+00'),
	(103, '2026-12-29 14:13:02.76555+00'),
	(104, '2026-12-29 14:13:02.76555+00'),
	(105, '2026-12-29 14:13:02.76555+00'),
	(106, '2026-12-29 14:13:02.76555+00'),
	(107, '2026-12-29 14:13:02.76555+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(13, 1, 70070, '{"attendance":[{"id":106,"isEntitled":true,"name":"Member 106","stays":[{"came":"2026-12-29T15:13:06+01:00","via":null,"went":null}]},{"id":107,"isEntitled":true,"name":"Member 107","stays":[{"came":"2026-12-29T15:13:06+01:00","via":null,"went":null}]},{"id":108,"isEntitled":true,"name":"Member 108","stays":[{"came":"2026-12-29T15:13:06+01:00","via":null,"went":null}]},{"id":109,"isEntitled":true,"name":"Member 109","stays":[{"came":"2026-12-29T15:13:06+01:00","via":null,"went":null}]},{"id":110,"isEntitled":true,"name":"Member 110","stays":[{"came":"2026-12-29T15:13:06+01:00","via":null,"went":null}]}],"chairs":["Member 106"],"entitled":6,"finished":"2026-12-29T15:13:09+01:00","format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"other","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"planned","text":"Of last year","title":"Accounts"}],"key":"MCowBQYDK2VwAyEA9cw71i81otYjqy1D66ldkNqHWoqL0B3r_kGZ7tPeFI8","mandates":[{"ended":null,"given":"2026-12-29T15:13:06+01:00","holder":"Member 107","note":"By letter","principal":"Member 111","source":"chair"}],"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-29T15:13:05+01:00","timezone":"Europe/Paris"},"officers":[{"name":"Member 107","role":"secretary"}],"offices":[{"from":"2026-12-29T15:13:06+01:00","name":"Member 107","role":"secretary","to":null}],"opened":"2026-12-29T15:13:06+01:00","opening":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":106,"name":"Member 106"},"closes":"2026-12-29T15:18:06+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":1,"of":5,"tally":[4,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-29T15:13:06+01:00","ending":"ended","id":3,"item":null,"opened":"2026-12-29T15:13:06+01:00","present":6,"question":"Accept the accounts?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[4,1,0],"voters":5,"votes":[{"answer":0,"by":null,"id":106,"name":"Member 106"},{"answer":0,"by":null,"id":107,"name":"Member 107"},{"answer":0,"by":null,"id":108,"name":"Member 108"},{"answer":0,"by":null,"id":109,"name":"Member 109"},{"answer":1,"by":null,"id":110,"name":"Member 110"}]},{"answers":["Yes","No","Abstain"],"ballots":{"answers":["Yes","No","Abstain"],"ballots":[{"choice":0,"paper":"UM5U4FQqTx99l02TBZMEGED7xj4SqFb4hTkyoZzme1rggrRjOrxjcMOOuuTX4Tji6q09q5IQYG37J1vswTgeb3CI7XK3E3sihX9JU40xRTBZoMKEOVrHIKnMjMi1n0UkdyceQNhO0ntWeS0CnPdwoD8oFdyflFD9qJ5yYrk9FA2yRTwH1QZRI0m1Is1GHu9Di_wVTJ3L4K9k21sMRV_l5puUGkXI0x9iRsJ_x8Y5CeBbc1l3_8RNnM1XFUn7ZAVytUXnwRLCFU8OoNF4a7OPkIt1_heQoZNplHCyr3WrY7zSULAGCNeEltEYySxmGinMHsfh0kH2Wat7vVXC8y9-pA","pk":"BKOj8N9TmfKJXcTnbbaL9avGDoRMmwHyspAyxua2Qs_UhKCaoyyVCiji5BwLMppP-gTuploLU7Xtd4nb5IxWTvQ","prefix":"cZOUp8hhZ2KKvHPKwO7J6MR4hAPMzsVLeBi57tf0TL0","signature":"m6HUBjxQBwiREOkPRwzuH8cHy0rlIdLnYE8QDIWsZXsrnWtpViUbQHeq8osPagP44xTbgJIphPqP8m32MAlvTA","stamp":"DvjhNsHHrApRTRnHYEBo_iCAlydwK_IXrY1fFDg1avx5UFxlO0bwR3AsGzdqQTXPPNbDdATZnXAg8-IPE-mfAw"},{"choice":1,"paper":"o9syTQJZU31EmyQP_Gj3xclU5ULGJFRQonZJ3Fs4CCecO56wRR10naaXf1S6_CF0OVq4ff1d8C5OXl71oxnxZj0cPO-d5Eo4XyAJKZo48CQo70nralIrICS-vc1_gLIdq40GQdIsDDvXMOO_9prnW9_MeeYCDOhQNKkSbybhGLDM_QkELCDIctihN0Y5vkjK5bNXo8hvFwCYbUijVHPONfdirXKTYydd6xBIUlzZZQ2_eonEAVYLdgyLWFFD71kE-W3Q7Q90Y3NcQgFAH7-Ql_tvTtS8xvINcBSmQyZKVDlvZSPbpn--Frbg8PwpRyUM03Wd9tSw5mmXgc780P_cyQ","pk":"BH5IFLzmf9QWgOCza64CzaS0Wi4vNOmEkXp7KU1GoISgrU2DVUJXMdofrqRwGZo00-P9lIYoPGSZPLePNykicoo","prefix":"1hhgfTRSgGOfjGXViUp47Bd1naoIl6qMSPAIIXTUtaU","signature":"QEyRQ8SysSi76vgtefWa55nAtUnZzE9_aQ2iAd5lOV7bDiIASKvWHn3Uk7p36nLNdi0ofObPJv7PPpE7ln7IJA","stamp":"qV6vOIBNRSrjKUj1ZIoUHnzB1Fxk0Kb-MCHrnoreBI-OLMtFsJyTTGGJjQx3w4bedvi9jbRzGoh7C59uTNE-Bg"},{"choice":0,"paper":"EjDO7aANCl-yrQ1D4VEe8k8ylattSYlR_IAe2AgM4bxnlYjiJ4DFX9PHOIXJPi6hYfPVvCjEjye5YvVVTMe6thX6p4zNMT8iEbZPBU8IW21Fq-R1ueiDzWUeXasNaw5_YWEckYfPmKHIBrnPiY6ph3hzC-DsK6ZZVVUKvT9vwMJCQVA5KbzhcKMA25HmM23Ia0Nvqquh2kxu2NlMRBGZcLxYTTZD0zE9lOa9Q4ht6dhDI7mh33btpexWZkhh44zRBTKGQZlvu0fF3BE1U-p2aXbSEqtdkZa1gZSCNcpNs8tEM4Vwb6DJgpDzQwWLR5JAlGh8ApV9sElhBIjE-gKA0w","pk":"BOUarR0dCE3g0Pk4RU6gxEf9ma7f-hOBcw1WvXY-juQziFQt4mmWVVJuc2Qm8A9fTq_L0xHUQ-RibzxuVXxSV-Y","prefix":"G7PSSWemoVLSTnDOHJcwiP1iCD6Tiiy7L9yzixlFb3g","signature":"inT5KdM0SERUSiVWSBr33xjWEl-nU6GT2ICvXDgCM7XbRyABbjM65SyH8H3xVtCREIVziyvn5KJSQlClfLTykw","stamp":"d8Rc7BLkeZWid8BSb5k8XUOKplzJ_aT-8JXa9OdzB_VirJycshQjUNZVBE-h1rxERVwSLOZpSEmDqD8Eh9wJCA"},{"choice":1,"paper":"HR3zekFN86GehY7Yxfet0_M4lBjQU9sufVdrcJqWXfhMhfNw3fbNEEUkQ9pEFryEmghQjukvmTm2Zd6VQeda0Ttmn4vxeHMlQIhSge5MFOB6-3bNpDzhE5PggJcnOzyLYpJyzGxjVZimIU8xTJT-28Dc4QDOC6_W34Ckn7ZJYUFZ7HnzxKKznGVPh3SprxJoNgatWMDXY4DAC9NS4N_gB7yucnNs_zxYW-BjrRDojqARhcJ8QC4Y7gCErjeqmAnjMYfvZtGGoxThKY35cGMuBFj2XfQNlCn0nWJRO9nEMZ94V1DM3RBIa0wmfHjOY5q54bUDm-ivyGr5XppRPUO5Kw","pk":"BCuYLRplcr9cqj1qCQcwp7wO76YOi9aSB6xtQl71MnBoX5dIOGSphUoGoq-eecZ9NYS4pF3B0n7ePqMRz5ACin4","prefix":"tq1nODeZNXlBKfgtkuLjwC72aYHOWRk9fVpfeiLAp5E","signature":"vVI9RlRNqkQdKqtpu1YcZ60JEz6lsEXL_Z6W6XtMdzZyTA2eBrz2-IrCM-JkvlGp_Xe-H2fmVPYTzOWI2bmm_Q","stamp":"hDiv4Epf7GMe5ruy2P0-Fd_PsPcJJ8Q2kplDEQlBUTDWJf_HFwFjmYQGgiXlPo3UE3ayMhJQfC_XxJEnXC55Dw"},{"choice":null,"paper":"J7_kJO06OgBt4kDIFU2ChYX5rYICxHjsgf0RcREyV_vp-ydCQVU_w6YYylWYOct5-fVqv066a_6QWfuH33VFClzLd3B8WTzoi1rf7MsTtPZievFwEULffAnKd0ScvYRjoYWA_ShHc7sgXMNfgkl0hkxWcoxCM-oMXBcofP0k__a0IZN5Hl_Zrf4UEH_JqF_ZZuHwpPSxyI8OwowkI0POik93wL2y1V5yg160HlgteVCnnC_cWMqmbaKtINtyDXHGW60DpAoMqnSEMkebvQZHuRV21xeOSKdUDdISs753VWtp-_-WqM0U4E0KnjZQFVeX5ApUgnxMXSZB9A1rAQNEjA","pk":"BH6QLCcomJc6lDclcIECbgkZ8LiFsoStcAKmTGA3-3_OmWvYmZMLRSFixFxy5EYNlZEaG-cRjaTHg_bZvfw-8OU","prefix":"GCth3EWTRJTNbqcnxy3MUbOCQ5QsvI-j5eoZHol6Krs","signature":"h1xmXz_5hp5gXAexDXoanNr0p1LInl2aKnoPlV7ZhBeO6sweWNyM21pURcSBeDc7BRqHHC3mpcxcjK37AxfPWA","stamp":"GwVzTe8JYpGMWEPMGag28kUe5HpcGndSBvuIWySGQ8yN9oPePOF97Ngw6jJSro-PYE72jQoYapQONp4hwIU1Bg"},{"choice":0,"paper":"oV7NrmSlSTR8OcHp_L7UB2KP_PI1ha7FKclXlifXr0sP0kN7lixroc0_-VOLdAu6hTB9Fr-r-mhlDMLF7QtILSdvE5r11Iw3WOu51PAnI5DFlqDJngHWoXhO9uylMevnrN2xuLxWOJjN2ojZN-ci_oWLIrq2Y4nkhB4RUfeOOWguWLWGeXBJvv8jaKLfVoOZasxYC2oVxB9v5AcTyIIlLD8F_-xRKyKjD59v7OJKtlKLUe4P2PEA-6h8sk84oxPnSM1Ieyu6IcDsOMXX9MrLC6Hr443XqKnSnOoqgDPaKlP-y5I4s-3RPDaiW24uRn4vHI0JBheyf_0KR6dfczsYhA","pk":"BMWZr-6e1NvasTRhylrypBR1Asls98fwIjG_c3kGhlA-2s4nlJ80S-sXT7hnyw7Lpblfbup1YbkwkBXMNyxoKEk","prefix":"fX-3wwaomMqnPsyIV0mfhD4NRX0HiRFr78oPYMHmMSk","signature":"lj2sLsW68wwCvT-9KYIo-hk5DCNY3mV9pDUWj3ISq1En1NRaYMWd2n1hlMLxk4ueTMh1prAl7koxTRKtNzTZJA","stamp":"QeBiGn2tJ0H50PL9CEEl4xFKMJc7KB01y3MZOVmscPRgWru9cn-z8G2LHLCV4y3grwgcQ2X_TWTJ0J_cmqFqBA"}],"blank":1,"electors":6,"format":"plenum-ballots-1","key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEApKc2ggjNhHdy5rUWQxxCyGPmqF4axAx6X0aYw-4LUt4tSqQxuUGeFpTn2pM-zAZ9oTHir4s4CSPPtFXQ-hjmP01xjndKr1DfCudhANNTfvMh2Q6QscrDeZhPktRlQZ7SbhY0SmZe1ildo59cNky6XBTlh7Y_i5Y74XyexFhxhtp1faWeNXAgjbDoAk25MsJjmf5-t09DpxlUIP-e2lewFHbpIgdNayYGUJKVUmaQXKMRKdwmuQWFyKbiWoVsQnEJv669M70J_VzxBMnWxnSXHzFXEz8fyUnGZFbbdz_ObRNxcRGHaAU1gpNpNlagFYZc6t8ZOQWyceku2iVaLCgE6QIDAQAB","meeting":13,"papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"poll":4,"question":"Discharge the board?","stampKey":"MCowBQYDK2VwAyEAJd00ZJ_zvfYkjatwOLY9WCKUWFiDvAFj6W8mAywlX8g","tally":[3,2,0]},"by":{"id":106,"name":"Member 106"},"closes":"2026-12-29T15:18:07+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"secret","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":1,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-29T15:13:09+01:00","ending":"voted","id":4,"item":null,"opened":"2026-12-29T15:13:06+01:00","present":6,"question":"Discharge the board?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":6,"votes":null}],"previous":null,"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"5fdb3ff1598552e8bb48b43782bedee5c102ac0be56d8cbc418cae13f107c348","isChanged":false,"line":70028},{"hash":"a04423a46417c1bc0a40c37f5cc96f00c61f3d527cfd1a55fc37bec2c0b2382d","isChanged":false,"line":70029},{"hash":"9aa5ab5301b1b074b1678f10dc2d09cabfbdcb3bbc02017a7f21dacaba5548cd","isChanged":false,"line":70051},{"hash":"66722c9b3862210656e0b69837197a21c6a5e1f373654a36170336342bed9d50","isChanged":false,"line":70068},{"hash":"cfddcd95ffac1948a8f4d8285ef52eb94f0413371796d38ff4594792b2dea3d5","isChanged":false,"line":70070}],"version":1}', 'MCowBQYDK2VwAyEA9cw71i81otYjqy1D66ldkNqHWoqL0B3r_kGZ7tPeFI8', '11zjGkxQUHCG0BJn5DMzzzkXYPeEBd6CYIDCQeRVHHiVgPYu66C_9q_H1U6TvSHqgogdfti0N-nM3bR4ogmXAg', '2026-12-29 14:13:10.381608+00', false);


--
-- Data for Name: minutes_note; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes_note OVERRIDING SYSTEM VALUE VALUES
	(1, 13, 1, 'approval', 106, 'Member 106', '', 'MCowBQYDK2VwAyEA9cw71i81otYjqy1D66ldkNqHWoqL0B3r_kGZ7tPeFI8', 'rQIsBqKTWvwG9D7pNVD6vPekPKjRlXszb2eSAUruoqU5ViBMG_ofSUCtX7p6CTQKx0whI8H0JDxEdR8wYJIBCw', '2026-12-29T15:13:10+01:00', NULL);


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

INSERT INTO plenum.office VALUES
	(13, 107, 'Member 107', 'secretary', 106, '2026-12-29 14:13:06.262044+00', NULL, NULL);


--
-- Data for Name: offsite; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: organiser; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: organiser_link; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: organiser_session; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: paper; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.paper VALUES
	(4, 106, 106, '\x9b2674b8d860dc6f6b63ee105c96bbe22af58e2f8697c2e390cf4d937e80002bc085781148f6587a6235253559e30bb7ae16c4d0806640743624477087a85f0fc943dba4e3068a952696a7ae0c5c6b3e93a23ef41386c06400f0afec42fc4d6aa638d406f6b775765be67c897d2bb3f21cc2a0d7040793bf6806f9cd30545157e33da43f342d7548477b870872a1e8f6f1845b65607e504017caba353de51fb28d65357a1b748af148bf0d16a88fa1aab77cfa3eabf99749ec7056b98f5a8271f7be1fd8edc5fc4d2b49752c28380d9b2db26caffa811ed11fa027847db3873db03e457d4d595a082ebb2d894c73bf119e8d6d00cca4868536aa10ec24b39d53', '\x2c8cf09bb90a55793d7ace91eaa319f274871f58e0bd815a0f6b5eb35f39236cfc8aca294a9933c4d06dc04dd02c3d610999314ca6bfc47ceecb423383e1e3df2310b6f486301e5b998fa5aff20fda781417b513384e5483283e04eef601204fa312e768b60e603bb5e0ebd54577d3538720bb9dfb32dc6f6b8a8f2145a6204b5bd863e553896517ffe09682810cdd1c5443818ee28c8b9b018d0257adeaa71229e864a85c5c98c677539539caaafe6060233f1c4734c895b0812eb9c81b6957d95b82e99dba5bd7d1af57b743bd23e9af1b2d1ddda429c08bac160d82938f9f11bfc7d4271df2df8e146f8b0b905c8b26ff41ec65c4cd5575266b0b5ba90ad9', NULL),
	(4, 107, 107, '\x127e1f13779bfb1dac67eab8752d0beb3752196e678327a702dda5a5efde72263dd865bd819976b5f51631fb100bdad8439b1c645c762f75cd2401b8c20d21b923d6533caa555bdab8c26f4c69a2172a06a00b6d4b5ac408870bc56394ef0dd31e778e4d826b497c179f6f8589abfdbed6fe48a521983443cc4a708edd9ac2e9ee5fa7f5da2dc201ec6a7cdcfc9e2833307f04dcd48529a14e6d676ac818cc640663c4f85c9a31d06315f8c48aa5dfacd97df42e2e324c5708f07ef4edfa8796891d051fe60684d1b9bf3b14d930792b1a102670662e6f9d449f432a8675ddd261f329d8de305856015f96ed8a769284b4d9e6b8dae649d60d3cbeb60d2157ba', '\xa137273a26751299dfd7141c9d380e82cbb2b15faf2474f4ee1d69f242c35e52711f10f5d7c88638a03defb2af074a3dd570b6b1f2d419c870cbb851d837dde31deee623fb03e5ea682569e6af3d3121c3216f3b9e822caa3d5814b7589fb91e22ae4abf8d5cb0d79269628789c0c3b53b8bde2c28250bd442018955efb49c30d303cb0ce9ea4760886cd2f9b2ff929be0691404d7ebf18362ea74f46875c43a84368dbc0f016b741949923bfe0c1924573b049b6497a867f22afaa424084739e01e8b823a396c3a259fd6ae5d69a8069f57a213f0cc19a2e74f7ccd3840871472cfb2517adc754ed91fa08e5150f95b4b1de9947d12ff1b33ec04b24df78c8d', NULL),
	(4, 108, 108, '\xa2664241877236ec606b1014d386a3c195b53d7136e7966462a28e5b25eb365826bc4d9ec77a13c2de1d51bfabe7ab25c78d13399169ba37aeed65fb537f2c35e37e0a05951cfb936b797c6954b8fa203eabe2f5acef411aa993aed7452bcc91b8a2ed8c31f3121ed454e0be22d62d35bd120f370441715d95b2bd780ff68b1ed9cdab8bbedf9f044179744d1be9018f0a704ff9a6cd223fdef43410c4fdf9d12e980508f3c97751b80290a1345d7637af4a88cd7ea8bc146cf736116d7ac73df1a2e4fed9d387feb00186e6a91537bcbd4fdb7c7c0f487b9454c8db1ade4165fff957348a7b022739484b095533964c56cb525d34787e9ba51b499f0ba2a819', '\x77ceefc66729ba5f5cd6e0957de0db8ed1afdb3d34c5e5aaa38e8bb550ad2da28cd24c7b3c72f62622f77731887bd55320fda5a39f6243e719fdbc63b6a130b6c485fb551d400d617c4197ffebbb8885cd87ae3a9040e2bd406945dec4af72ee238e4ef5e7a99b6c3da0ff8212df5d2ac35959b008438e0b889edb8643bc0e3f1d4a94a18a135019b1779a4c18af4883231a3896be45d0cdab2b4c75c071a203007e41f2746ab10336cc10e0aacf44f875c1926c092f400b39ec50f48db553cd2ad1412679248075f42d10041ccea66e308594b46b514df080ff4788116ff72440ad186b12ca37392230307be39baf6138f3c15aaf5104606675ec780ddbde4f', NULL),
	(4, 109, 109, '\x510cf3670972eab318a0cabf4eba6344796f2ba1095b353176c6441639f9dfab82d31c7ac6285b1d7c3302b2dfa56ebba0c0ecf4f2c009f3bd7a53c1691530de37fa6d5b9c34e77c6ce60c00ee21fe16b0828a22a5499106e57fd7f3d4f7d0df4470183e4d3ca55bee78306ff41f0416833ff896de27b7a6464478c32d219df5365721d3ec3715a070720d2d93e9d904cb57376ad05e0aa87e0b619fe12735df1e7e5ef67eab660581b18e8d4904a471b2cdeb2b021b425c122b84f34e79902f7f5470232c14bf30c5c7f5461c89ad553216b9b6e7e170e8808920cbb573b335b9c5d793f018eaad3aeaa28ec2b4be3b91d19faa8a2b7c2243dc0ef0bfc38db5', '\x6a5d36a29ee45f5b4f944a2635c1c4da54a78411af933075e90a0a291343496aa766003231272849e23561a4bfc431cb066fb33e0a59a36cc4867bbba08fd225ec1d69d3368fe2b98d9cfd74ff861e4219a54d0279b5a735cfa6e29ed856c90aaf880713b1888843271bdc6147b3c6336685618621b40a0bfc78ab72698d0b9fa8e35db5b1d8157f0508ba390e3d18f3b9a6531e5f71ffcab2486b83886e07551417e4fc90729f71e49681050ecc45510f92d6ff74bc09f4399debafa2b9cb17f7d01ff4597342a0958506831565b29c350b392f7bfe770e261dc46370897c546e4a3a7f707efe303c687d56521395c4a808642c9c084f79f3f58d3568da6dd7', NULL),
	(4, 110, 110, '\x05547da947240a8b49766e244e115bab3c53990366903b9b1ff3795ba12cafad9b9c2d198500e9fb56f7fdffe7b786586ed8898799d19546707b187645151cb4346ac5a3cc1e8543dae1ad0dd6644ab8b66fb3fe95828c31284f09b4844911f9db00be67e567553eeb9949801116a520b26ccc2a31c9524736a46cae4089e58a042bab2ee713c4fa8625c0acfe462ed8db1b4f8611135eb3b4d54c5e0fa65f5f136fcd9c93f1d32ff973c871d217f187ea21ce421ab1fbc56d0da6314b02e644e8793501dea894e4e4bebe31a41e17fcd18fde16a9fa449213cf87ebbeea55a50f5d26625f30f996f87897b064df2c105e7a75eb4828efc6050ecd07dcee9c78', '\x59f5e524d6b6a7686dde8ef3e51cb4ee64e25dd13b3447846df04093f09386403f4b04ac10dcc846b6fac4b744db2581bbefc531fe5706012cce329270a8517495663d17916f3d1bb2372795f81ddb67580e54b6a49e1d2c8d10ccc712ff4fd30ca00f14d1f32587f0d19c95ce6cfafda1b31f30cb62a02c89e3d733a6716d811c3f3d98213f093e9e45e3b03328672469152ee1e758010b47f85d44892583b1cdae263ace7c177a3ae8d5271074ed7a231cde5b5a9fc54f1e0d900b7977259a9d239c730da67e259c678a14378068011db6132a4849b4c3a1b3e67a12dccb08757da445669e21b5357c12ce7eb348cf28bd1573352240b34a7e855742bc8355', NULL),
	(4, 111, 107, '\x322a723fed408dd12aec6fe40a6a6fcdd609c94d79a7e9aa57e5192aa5c67052ad4d48b757a6e69516f2e90924947998c0139ff33d47d652361a8ad0bee2b8d8b3e17acd57d686d8044fdb3c7f433eac11aaf282fbd622f0996014d8407b9eaa8f61b833849a6067ed4a4021bc0e7a92941a8c02c93c6cc08a9ddf59b5af5afa015d70302748ffc5f7a43e4ff3057ae3289bf759d756fbdd20bd7730dfd92750e3ed0aa03b13bd361c5eb1c0d17f08882e7de933185c6f1590af53234adc216e7b1a68277df4a1385817ac3a53131326231b53c4fe0ed3c58976e7c968f94e736b46119d3be3c80498260e85085019d6fae865dc87e1007be8bdad17a7f05280', '\x0a4b604626aaf0e5d3283d1082730b4d56d5ba1e46ae5ebcebcaa506204d1b04e24dd5403ab64c014bb17cd66f01c11e6e6098605109ac52b457139c35583937736ac6136a036be1a84e7d694df5845b75b4929f7d5fb929bd9f6f26598eb0d0315114e6912a2c3e2ffd5c8c8d9b8ee0b66ae6ac9d76bbf072e2eabbc4e1ddf7e86bf78fc030f62275dfddc777dd38f0df1c438cff3602a2901b51ecbb0fd9b2cdd3ba0afaa50e937afe4bfeb9a2a488882e729a9fed1fbcb50dfb30474eacd62cf9a50349ac24d7f1a7967cf8646fb3af55086cd50c7e4533a2b59dd5fa0c6c1cd667253ac6db0a12b7d919e287faa73a6c430f9adc9d9edec961712b774c52', NULL),
	(5, 112, 112, '\x6843a471fe012f32a75060dfc6252da4c3bd523432a235c2f0178be10ddb59fb64b6d223b9ad9f4500dbf060ad13e62bc8a353491a7fad9d32f4e7e585fa0267b54371f392e5f197ee9f98a7229a0fb5516c46eb58840ed28bb6d8342a17266b8fd8469b0ed9fb49c5e56f80bce6371e04685e168449177d26d263c797ffe3b51c3256696c7ac059ffd48e052ed0b459f1a60a948a973e48bb91dd5bd77f58a4244904dd5905ae2c7cadafdbcfddf8ff2b378f2b8d36bd593d40562f10e96e8a4c8febdd2ecb1e3eddafbae81b7d306a6233d4cd2623d919760246f0ea08bd8f0f2495435fa469323553405c325498a5f3ae367aa0fa9cbbec7035dec91f19d2', '\x9e89913b856bb97238877adcc568cd14c309b2f0f238f86400cd9bd4ef39f9fcb75c38b47ef218f7b1de7e16160e6e8b7cd873d9d426beaec9b770b82aac8fd23df68068683d58d0bbbd91f720d772906fa1f23cdb9e7db87775d8693d63bd769d3c443c2f56409db310bf3101fa49a9eb91c994c21b6bbbad5f887301731a4f9c243f91c982a9009802dbd268f8afb91a906a4e373de89efc3d795ee22a04b8260e3a046b13aeabb0531a937b9d425a35fca22f02de87728617db0ad03fe2f5c3b5b52607504ce43a74d47c38bcce2f5ffe7ed0d68eaef8c6a5a28f0d3597bb20fccd7c8e3ad47886caabbcfb9a08cb1d4a9a0f9ab399a782db9cbd5007f2f0', NULL),
	(5, 113, 113, '\x96e9707717ea0eaf785a9c0b00477a8009313f1b1a743430519385d68e6d2f32205f631ee8afeaacdde2e6e36b6d4d46e96f67ccd57597568dd2ea9031d9b7321b539e60b3b6db3972dadb65585bf525c2bbf0feb63b284e85c1a796d1856a3975308eef64b463654d96c9386de93b59cad153983a49d9be8169aadf32cd9b6e64727434cfb0f79dc5718bf78005e7ef70e94207ff6a3788fe1df5d0da024da6a625b368d5b2426f6e2f2162b7b3d5edee16dc3634ccc99ee8e6dfb81b101bada1cadbfc193bd3b67f50e718cf3b673540299b8990821f267af369c92962e2ef80581ce68fef53d17b3ec0db6ad47b3c5bbb4a0e4f0e93dacfc3e73fdcee37e4', '\xa6a1a5e1b7c17185cac9481d61738c918c6c9abc011e09116de6be1c951c1d66282b4fbb14c01449a078ac95cede3d5274b5d7e14ec163c2d9a1ee37122c9e94bd19bdb2ff28f750f67b735f5d03732419cfd90a74555e40cebd750b3885b266a936f2ce0327dc3bf061176651e8f909e3b09e7df8521a1c957e082a0d6293a4d4db881308add86d813a79258771185092739be9f94612b33536bb26f19ec9f6b9df41e559dab6549da2367ca9d523ee990d18b65b30e199209f987145ba53c23893673e326c73b19d3764a075f8827a2f381a978d09cec02e7eac17516964eeb80a19a5b8be37fa20a571bcde38c472820ccb180aae89236ee243198defa973', NULL),
	(5, 114, 114, '\xd7f5854a326b8560eddbff9c4bed25b3a208da0174c207b71ff23b2b28ed60435a89111a1bd44ef97eada132ff1c3ef7e20c5f26ad4d39ca61c43658b192e52d9c31b39baed4311cb684a697610fdcdf9ea50b6c5696bb776e538bf83945bb67defa271958dcf8354690c97a5e31ae6a1d771877ccd0009e6bffea490f3669800428577254e10fcb86440a85c53a670ef5c846a7ce90303ae54f2e566df4bed0f1d715a156656695d14688c361a8de9abeadfe33a1e6ae789f0b44ba935f24569d2a33ba180fd860764fd919ef18817b4ca0daa285a39a427b0cf87d1a8a1ef4d2d17357875ceedd8946719eb35331f9c8bf760dd62fe252a5d664277aec3ccd', '\x837cdbfe83a979110faccfa985f7ef25466920773eff26c276928e78884698bd5da76deff720f76ece3c8729966b03917c72e625849d76ef55fc540e9bb16973f1490ae20679c41b12fc21ee78238bc28f59213b67c8d6ead10235c2e62db0b5bfe470ba0aaa710d5b7efbce8054919c5636e224112f7fe5e5826bbdace1c328e91b69750f450dd404e250207853ca9f2eb8c66e5d3ccf7df0641c1860457b5f42984c5e0d128bb097ff607c463018b8c4a35f1fb41af35ca838e6c077a4913fdcaf87bb7d0744429a13c3b77390846807de5350c2814a7435d5422b24e86126ec35de1b90a4803dafe99b93317ee87619a3255acdec27df825c964ba3241937', NULL),
	(5, 115, 115, '\x3785cfa43559bf68517c718b7ef338d5d0e0b1275b9a228ba7107e70f9716a6e88e3a96f57c1f6d1195c5ac13a6e829a9a7af63b56ce2e6a6361418910e10006943bf8d71eaa33df7a5e4c951109caa89c283e826788a333270fcb3dd38b92c918d573d6f2335f0d4312da28aa51d353f69d9b97127ebdcdfe2d2ac29dc69701cac462095757ae391c39bf2a4d538d207c928637a704262a4f04365defeb5520ded2f7c68a5c9ab5269cdc71c47ba723072c61eef5981bdeeb56377a4cbf763155b02f2d581e9c71da86d9ca677903b6e43b39880ccfdebe127069397ec5d281e73078653baa5a17eae7dc5902a94b459e7e0a511ed4356c4894f39c019d30a6', '\x5afdad8d44177b31e1a896511b9e8a81c9aecda1aa39045c3ae787b904d2e7431d5541378f5322efe4ca1dcc0ac0c4c373db8ce36afe9c7d4b9497b526ca6f715376bb77ecaa50a9013118ac6081256e069f3ddcce16398757c79d6e2d0d00a47683a3665fb6aaf14ab47d021f271e407ca6d66c3b7b8c95b9ca79679837ac7735071599bc15a30bc42f1f07527cbc708f60866b5242db5e5c8eda1f53ce607184ba38bbf84290c430e8f5099e3ff4bb04ac76e35852f2dd7a9eae00737bdcff746207b18d9c9da7bb20042a821641b614f91408f0a97027589e3e63e26018056b292ca75d33358c5b63b39f2754b56b0eb1f31fc32ccae2e25a12ff7d14f33d', NULL),
	(5, 116, 116, '\x98e72393ea256af1f0ffe94c1aae18a5e11d075ac639c6460b7f116b39b636875e34b5ad8de02ad1aae856f7d2e08574279f07b4e2f57eacaa36694925f742e96531332b53095beae041d8b84e15d69d95df0615d4babc68c93ba71129c1ee2621785245d517b387ab8569fad2b2fc478de6161e5f16f67b67ce00e07dc0dca0a30c0dafda7e6b1d708f4c3010727a9a93f98a41046c53f9583a424f6353dc75628e51dde4e45b6f0254e698e2b426c1fc48f15ba09c5a33ddeb7aad83567ee72a12a1006e27c296e38242c76e772544206d041499e76dbeb2a22fd3b66244ca25efab4dfc0050a955ddeb4658c90cb0ec976ab24681c8e05fa288b8fac903f9', '\x21b46afe9107aa48608e563c708cb63ccff5ae5abf32d3548e4d0498f699bf2beee926ab831913ea5e519db9a9d2167c17c1b25a30612275e3a6ddadbdf84391d42c2985247743ccb492fdab011d33a0ab66f348879275bda687c7e3ffd63deaf46f8244bf7300ce0de1d9b29cadacc59d1c656889eb2571243bfe54649fd5dc2f0ddbaaba65f81f018082413439b8e578f3bc1a053ac2090fbc440a68c0becd74d26287f11bc915786590cbd13f9cd9b9bef65da443d69ff36da6fbd877e30bdd395b4c80832793427cbea4f6654117c1ca44dc95ff63a3fd98bdb7ffd122431482c985147d27057caac53ae0ee57c30e4607379af94eaf86bad022ee549aed', NULL),
	(5, 117, 113, '\xc4e744a7a7e8cff9f0057d069ac37b80c49ebe097160c204774309e065922eae494651501c0b3b4f3fe46f0d5d8452d98087d0a9b7ef164bc03d21faaddfa38034d4ab0b32430f5dd32da6d3aad795abbfffc0b2c1f42218f7b4145f60ff61aa24b6abcc162bbe6dd2781ae9b973d48951958729c1e0802fc4dff08c838c3732508d2274cae619379126617dd2085c7a13ef2600d8bc7f69e4ceff1f31fba85bd2720347830f1a68579983e057a792883d756daa3049b8c3f7d5fcf1df44dbbe674f7cc33417338d031f84c1f8ec486708c286eae160a3af307941031eeebfc67ad445e3df5cf04637a77bb3f33facd7a819274a247d9bf99bca019b3d93c190', '\x207ab333a8330205d6fd16a318e68601ca61d80d4917806d4843af3b4406dac787cbd18bb477923919ebaa62a646cf413472b35e9dd8710da1051cfbd9595e742f920a0cc34bbc126b2bd0d1d1ffbd6f5147febdccc00b87affd3367abf4f230e33dfbe87a5e44dc215ffbef4611446f0376243f5a4f71225542b8a75b42aebfc70c441733c66acee1281bc76f8ddb1d39c1fe08f9798db2ed98c09af03b5c620612b0fb8ae62b60dcbaddc8168ba7580a749c4c94a6cf20d05fd12ce362e2673c9751fa4766b2bcdc228fcf47df6b64bbc367c274c045c95737a8c282fff798de53fb7b2e893a6818590e9927040f33af3a06bcda5b9ec9fc32d9135730b9b7', NULL);


--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 11, 'Tea, or “café”?', '{Tea,Café}', 101, '2026-12-29 14:13:04.273656+00', '2026-12-29 14:18:04.273656+00', '2026-12-29 14:13:04.408661+00', 'voted', 2, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 12, 'Tea, or “café”?', '{Tea,Café}', 103, '2026-12-29 14:13:04.941206+00', '2026-12-29 14:18:04.941206+00', NULL, NULL, NULL, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 13, 'Accept the accounts?', '{Yes,No,Abstain}', 106, '2026-12-29 14:13:06.390713+00', '2026-12-29 14:18:06.390713+00', '2026-12-29 14:13:06.642661+00', 'ended', 6, 1, 'motion', 'named', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 1, "of": 5, "yes": 4, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 1, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 1, "tiebreak": null}', NULL, NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 13, 'Discharge the board?', '{Yes,No,Abstain}', 106, '2026-12-29 14:13:06.931984+00', '2026-12-29 14:18:07.145465+00', '2026-12-29 14:13:09.388787+00', 'voted', 6, 2, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 1, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 0, "tiebreak": null}', '2026-12-29 14:13:07.145465+00', NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 14, 'Discharge the board?', '{Yes,No,Abstain}', 112, '2026-12-29 14:13:11.787724+00', '2026-12-29 14:18:12.241+00', NULL, NULL, NULL, 1, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', NULL, '2026-12-29 14:13:12.241+00', NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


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



--
-- Data for Name: reminded; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: request; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.request VALUES
	(13, 1, 107, NULL, 'speak', 'On the accounts', '2026-12-29 14:13:06.290306+00', '2026-12-29 14:13:06.323355+00', NULL, '2026-12-29 14:13:06.323355+00', '2026-12-29 14:13:06.341562+00', 106);


--
-- Data for Name: restore; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: roll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.roll VALUES
	(13, 106, 'Member 106', false, NULL, NULL, 1.000000, false, false),
	(13, 107, 'Member 107', false, NULL, NULL, 1.000000, false, false),
	(13, 108, 'Member 108', false, NULL, NULL, 1.000000, false, false),
	(13, 109, 'Member 109', false, NULL, NULL, 1.000000, false, false),
	(13, 110, 'Member 110', false, NULL, NULL, 1.000000, false, false),
	(13, 111, 'Member 111', false, NULL, NULL, 1.000000, false, false),
	(14, 112, 'Member 112', false, NULL, NULL, 1.000000, false, false),
	(14, 113, 'Member 113', false, NULL, NULL, 1.000000, false, false),
	(14, 114, 'Member 114', false, NULL, NULL, 1.000000, false, false),
	(14, 115, 'Member 115', false, NULL, NULL, 1.000000, false, false),
	(14, 116, 'Member 116', false, NULL, NULL, 1.000000, false, false),
	(14, 117, 'Member 117', false, NULL, NULL, 1.000000, false, false);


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
	(13, 70028, '2026-12-29 14:13:06.139139+00', '\x5fdb3ff1598552e8bb48b43782bedee5c102ac0be56d8cbc418cae13f107c348', NULL),
	(13, 70029, '2026-12-29 14:13:06.13914+00', '\xa04423a46417c1bc0a40c37f5cc96f00c61f3d527cfd1a55fc37bec2c0b2382d', NULL),
	(13, 70051, '2026-12-29 14:13:06.642667+00', '\x9aa5ab5301b1b074b1678f10dc2d09cabfbdcb3bbc02017a7f21dacaba5548cd', NULL),
	(13, 70068, '2026-12-29 14:13:09.388795+00', '\x66722c9b3862210656e0b69837197a21c6a5e1f373654a36170336342bed9d50', NULL),
	(13, 70070, '2026-12-29 14:13:09.720205+00', '\xcfddcd95ffac1948a8f4d8285ef52eb94f0413371796d38ff4594792b2dea3d5', NULL),
	(14, 70079, '2026-12-29 14:13:11.32431+00', '\x6e8b1e6819871ae8a4123bac2d7ce1e435f4dcecc35a2bd279925768f98fa51a', NULL),
	(14, 70080, '2026-12-29 14:13:11.324311+00', '\xba312f44cb2bd6b3b176fc22c809094ba0dacf1ae4f54ed751b40e22e114b3ee', NULL),
	(14, 70083, '2026-12-29 14:13:11.482367+00', '\xe4516fec6b248249af120540539b44465310cd1b6b15b0eea5aa102168fd2ca2', NULL);


--
-- Data for Name: sent_plan; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: shared_minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: stay; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.stay VALUES
	(13, 106, NULL, '2026-12-29 14:13:06.007479+00', NULL),
	(13, 107, NULL, '2026-12-29 14:13:06.007479+00', NULL),
	(13, 108, NULL, '2026-12-29 14:13:06.007479+00', NULL),
	(13, 109, NULL, '2026-12-29 14:13:06.007479+00', NULL),
	(13, 110, NULL, '2026-12-29 14:13:06.007479+00', NULL),
	(14, 112, NULL, '2026-12-29 14:13:11.175135+00', NULL),
	(14, 113, NULL, '2026-12-29 14:13:11.175135+00', NULL),
	(14, 114, NULL, '2026-12-29 14:13:11.175135+00', NULL),
	(14, 115, NULL, '2026-12-29 14:13:11.175135+00', NULL),
	(14, 116, NULL, '2026-12-29 14:13:11.175135+00', NULL);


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

INSERT INTO plenum.urn VALUES
	(5, '\x0afbf46a263450f6ed01e040b581f3a373872a37fae03226bf3ed6e265d055f5', '\x7b22706b223a22424c626c64514674594463556a6a686b4f6c415073587138415067596f52636c77786569553939796d6d577832365f4f36567659593568324b345654357842464c4f7471306b51576b376f52655352777978414e797149222c22707265666978223a22343845456c4464596548706f50573166456d46546a4475526b486b2d7139424f535a6b4264664e7a2d4867222c227061706572223a2255675247335a6a356a53774d53545070462d6a69654867694e6d556e373842485455387556664f564f514f51617074706d304e326b71704e482d58335f37576361776e465f6b43695f6b714c35744b326b374750466558736b6879346c312d7a7047454f65372d7a5a44596642414166424d716f3278424264673745756f32595a354e386865455265515859532d574246416649505f5143576f4d32514c48533451346b514a4555783571654d746c39777239524b533543573036714630456e4734594a436237536878773959634c5445413753436e5f4a6f51706269492d5570536b327a654e4776677777643545693936766333524b4c766644656d374d4643514e61454b4f3870796c726e624a4c54566b646c515f6567366a4c70436f35614c364353773937366979655f4a646f68775765785372542d59707a4a39615766475158457872552d7658337a726c73596730767177222c2263686f696365223a312c227369676e6174757265223a226e6c464a56346c786535566c715442676638754a594f756251656731464547745167644c6272426c3537367449424e526856363674624d7a4a3132546369475f4b774c58345450734441764f54524d7a356436357177227d'),
	(5, '\x50a3cd3e91ac316a6880d997afc049f0b3aa564efb6d9ce5d259c6682d67cd4d', '\x7b22706b223a22424d554935447143525565322d5168517957376b7337684a4f4d575955796748476f3078576f74524c396d4d412d4367706e3933673961663948425143316d44477a58346b37466a6b3270506537545f5f324763455955222c22707265666978223a226b704b717930707a4a594c597248694555414548745665434641516954325272414b5655486f5a514f6273222c227061706572223a22706d6e6b485a6841744a5a58483249345f4c5243375f305f524973464b526e5042534e4e637572465043394c54643453683767657a55746f6a46304b5037427952556f6c4e38774d5552345f4c534a5f462d46786255794e4567345354687467526e3661495174354d69706c7231474e47684a4a4c474563775857686c717873446839316b376b4c6e766964457163654c7944665355434a634574484f744f36553379694b6e367a3663645f5438726231307576414a6a2d48776a6f66307a74524758303859786a61714647525064517650717a48344459347275493748694e6b41704243557333664c6e69333136534d55664e4832677a377845546e336a4f62786f764c6f396a32375873636e58586e746b395f393642316c33767444436e764a444c683461544e713636684e72757374566f377732504477556b4732537551374672634c5a616633306c4a47695a504578315241222c2263686f696365223a302c227369676e6174757265223a224f4b397853334633576d324b784f4546655864326c6d63667a443244796f44504d4c7331635968626d353737772d43735031764635597445584961527653677a37594c647548496241324644633053585f38534f7941227d');


--
-- Data for Name: vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.vote VALUES
	(1, 101, 1, '2026-12-29 14:13:04.325491+00', NULL, NULL),
	(1, 102, 1, '2026-12-29 14:13:04.377681+00', NULL, NULL),
	(2, 103, 0, '2026-12-29 14:13:04.964206+00', NULL, NULL),
	(3, 106, 0, '2026-12-29 14:13:06.454134+00', NULL, NULL),
	(3, 107, 0, '2026-12-29 14:13:06.486995+00', NULL, NULL),
	(3, 108, 0, '2026-12-29 14:13:06.53139+00', NULL, NULL),
	(3, 109, 0, '2026-12-29 14:13:06.587269+00', NULL, NULL),
	(3, 110, 1, '2026-12-29 14:13:06.610615+00', NULL, NULL);


--
-- Data for Name: weight; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: wording; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: written_vote; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: auth_user; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.auth_user VALUES
	(101, 'member-19667ad3-1', '', '', '', false),
	(102, 'member-19667ad3-2', '', '', '', false),
	(103, 'member-03bade74-1', '', '', '', false),
	(104, 'member-03bade74-2', '', '', '', false),
	(105, 'member-03bade74-3', '', '', '', false),
	(106, 'member-5c263818-1', '', '', '', false),
	(107, 'member-5c263818-2', '', '', '', false),
	(108, 'member-5c263818-3', '', '', '', false),
	(109, 'member-5c263818-4', '', '', '', false),
	(110, 'member-5c263818-5', '', '', '', false),
	(111, 'member-5c263818-6', '', '', '', false),
	(112, 'member-20f92fe9-1', '', '', '', false),
	(113, 'member-20f92fe9-2', '', '', '', false),
	(114, 'member-20f92fe9-3', '', '', '', false),
	(115, 'member-20f92fe9-4', '', '', '', false),
	(116, 'member-20f92fe9-5', '', '', '', false),
	(117, 'member-20f92fe9-6', '', '', '', false);


--
-- Data for Name: country; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.country VALUES
	('SE', 'Sweden');


--
-- Data for Name: membership_meeting; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meeting VALUES
	(11, 'Meeting', '2026-12-29 14:13:03.812+00', true, 1, 2, ''),
	(12, 'Meeting', '2026-12-29 14:13:04.661+00', true, 1, 1, ''),
	(13, 'Meeting', '2026-12-29 14:13:05.623+00', false, 1, 2, ''),
	(14, 'Meeting', '2026-12-29 14:13:10.816+00', false, 1, 1, '');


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
	(70001, '2026-12-29 14:13:03.978963+00', 'Member Member 101 joined the meeting', 11, NULL),
	(70002, '2026-12-29 14:13:04.167059+00', 'Member Member 102 joined the meeting', 11, NULL),
	(70003, '2026-12-29 14:13:04.233627+00', 'This meeting is now open', 11, NULL),
	(70004, '2026-12-29 14:13:04.233628+00', 'Anything sent from now on will be part of the permanent record', 11, NULL),
	(70005, '2026-12-29 14:13:04.257475+00', 'Grüße, 你好
=1+1', 11, 101),
	(70006, '2026-12-29 14:13:04.273656+00', 'A new poll has been posted for Tea, or “café”?', 11, NULL),
	(70007, '2026-12-29 14:13:04.304694+00', 'Grüße, 你好
=1+1', 11, 102),
	(70008, '2026-12-29 14:13:04.325491+00', 'Member 101 voted Café', 11, NULL),
	(70009, '2026-12-29 14:13:04.377681+00', 'Member 102 voted Café', 11, NULL),
	(70010, '2026-12-29 14:13:04.408661+00', 'All attendees have voted, poll has completed.', 11, NULL),
	(70011, '2026-12-29 14:13:04.408662+00', 'Answer "Tea": 0 votes', 11, NULL),
	(70012, '2026-12-29 14:13:04.408663+00', 'Answer "Café": 2 votes', 11, NULL),
	(70013, '2026-12-29 14:13:04.447759+00', 'This meeting is now finished', 11, NULL),
	(70014, '2026-12-29 14:13:04.746631+00', 'Member Member 103 joined the meeting', 12, NULL),
	(70015, '2026-12-29 14:13:04.825748+00', 'Member Member 104 joined the meeting', 12, NULL),
	(70016, '2026-12-29 14:13:04.847336+00', 'This meeting is now open', 12, NULL),
	(70017, '2026-12-29 14:13:04.847337+00', 'Anything sent from now on will be part of the permanent record', 12, NULL),
	(70018, '2026-12-29 14:13:04.893909+00', 'Member Member 105 joined the meeting', 12, NULL),
	(70019, '2026-12-29 14:13:04.906946+00', 'User Member 105 has been disconnected by Member 103', 12, NULL),
	(70020, '2026-12-29 14:13:04.941206+00', 'A new poll has been posted for Tea, or “café”?', 12, NULL),
	(70021, '2026-12-29 14:13:04.964206+00', 'Member 103 voted Tea', 12, NULL),
	(70022, '2026-12-29 14:13:05.081632+00', 'mark 798a589a-0c85-4686-9410-ce8c2605cf74', 12, 103),
	(70023, '2026-12-29 14:13:05.689008+00', 'Member Member 106 joined the meeting', 13, NULL),
	(70024, '2026-12-29 14:13:05.760958+00', 'Member Member 107 joined the meeting', 13, NULL),
	(70025, '2026-12-29 14:13:05.812198+00', 'Member Member 108 joined the meeting', 13, NULL),
	(70026, '2026-12-29 14:13:05.856052+00', 'Member Member 109 joined the meeting', 13, NULL),
	(70027, '2026-12-29 14:13:05.891077+00', 'Member Member 110 joined the meeting', 13, NULL),
	(70028, '2026-12-29 14:13:06.139139+00', 'This meeting is now open', 13, NULL),
	(70029, '2026-12-29 14:13:06.13914+00', 'Anything sent from now on will be part of the permanent record', 13, NULL),
	(70030, '2026-12-29 14:13:06.213384+00', 'Members on the roll: 6', 13, NULL),
	(70031, '2026-12-29 14:13:06.213385+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70032, '2026-12-29 14:13:06.213386+00', 'Fingerprint of the rules and the roll: 957c-6509-f678-36b3-ab5e-b78a-ee64-9328', 13, NULL),
	(70033, '2026-12-29 14:13:06.225075+00', 'Member 111 gave Member 107 a proxy (recorded by Member 106: By letter)', 13, NULL),
	(70034, '2026-12-29 14:13:06.258542+00', 'Member 107 is secretary', 13, NULL),
	(70035, '2026-12-29 14:13:06.323355+00', 'Member 107 has the floor', 13, NULL),
	(70036, '2026-12-29 14:13:06.390713+00', 'A new poll has been posted for Accept the accounts?', 13, NULL),
	(70037, '2026-12-29 14:13:06.390714+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70038, '2026-12-29 14:13:06.390715+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70039, '2026-12-29 14:13:06.390716+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70040, '2026-12-29 14:13:06.454134+00', 'Member 106 voted Yes', 13, NULL),
	(70041, '2026-12-29 14:13:06.486995+00', 'Member 107 voted Yes', 13, NULL),
	(70042, '2026-12-29 14:13:06.53139+00', 'Member 108 voted Yes', 13, NULL),
	(70043, '2026-12-29 14:13:06.587269+00', 'Member 109 voted Yes', 13, NULL),
	(70044, '2026-12-29 14:13:06.610615+00', 'Member 110 voted No', 13, NULL),
	(70045, '2026-12-29 14:13:06.642661+00', 'Poll has completed', 13, NULL),
	(70046, '2026-12-29 14:13:06.642662+00', 'Answer "Yes": 4 votes', 13, NULL),
	(70047, '2026-12-29 14:13:06.642663+00', 'Answer "No": 1 vote', 13, NULL),
	(70048, '2026-12-29 14:13:06.642664+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70049, '2026-12-29 14:13:06.642665+00', 'Question 1: 1 of 6 did not vote', 13, NULL),
	(70050, '2026-12-29 14:13:06.642666+00', 'Carried: 4 of 5 (80.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70051, '2026-12-29 14:13:06.642667+00', 'Fingerprint of this vote: b7af-f248-5f1b-0f26-008f-cf01-a1f3-d46b', 13, NULL),
	(70052, '2026-12-29 14:13:06.931984+00', 'A new poll has been posted for Discharge the board?', 13, NULL),
	(70053, '2026-12-29 14:13:06.931985+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70054, '2026-12-29 14:13:06.931986+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70055, '2026-12-29 14:13:06.931987+00', 'Question 2 is a secret ballot; its papers are signed by key 4156-edde-0913-dd95-42bd-ea73-4a25-cf46', 13, NULL),
	(70056, '2026-12-29 14:13:06.931988+00', 'Ballots of question 2 are stamped by key 245a-b76f-3750-0882-f7bc-ad59-d342-a65e', 13, NULL),
	(70057, '2026-12-29 14:13:06.931989+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70058, '2026-12-29 14:13:06.942731+00', 'Digest up to here: 9aa5-ab53-01b1-b074-b167-8f10-dc2d-09ca', 13, NULL),
	(70059, '2026-12-29 14:13:07.145465+00', 'The urn of question 2 is open; papers given out: 6', 13, NULL),
	(70060, '2026-12-29 14:13:09.388787+00', 'Poll has completed', 13, NULL),
	(70061, '2026-12-29 14:13:09.388788+00', 'Answer "Yes": 3 votes', 13, NULL),
	(70062, '2026-12-29 14:13:09.388789+00', 'Answer "No": 2 votes', 13, NULL),
	(70063, '2026-12-29 14:13:09.38879+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70064, '2026-12-29 14:13:09.388791+00', 'Question 2: blank papers: 1', 13, NULL),
	(70065, '2026-12-29 14:13:09.388792+00', 'Question 2: 0 of 6 did not vote', 13, NULL),
	(70066, '2026-12-29 14:13:09.388793+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70067, '2026-12-29 14:13:09.388794+00', 'The list of question 2 has the root 7f43-aa19-7b27-82f5-2512-2340-55d7-c635-5eb1-fa28-65c5-27e7-46ab-cde5-0c12-bd78; ballots: 6, papers: 6', 13, NULL),
	(70068, '2026-12-29 14:13:09.388795+00', 'Fingerprint of this vote: ed10-00c2-4099-7beb-9910-773c-23cb-4a34', 13, NULL),
	(70069, '2026-12-29 14:13:09.720204+00', 'Fingerprint of the minutes: fd4f-5708-4c32-9c66-a16d-ac73-d979-362b', 13, NULL),
	(70070, '2026-12-29 14:13:09.720205+00', 'This meeting is now finished', 13, NULL),
	(70071, '2026-12-29 14:13:10.064084+00', 'Digest up to here: 6672-2c9b-3862-2106-56e0-b698-3719-7a21', 13, NULL),
	(70072, '2026-12-29 14:13:10.149616+00', 'Digest up to here: cfdd-cd95-ffac-1948-a8f4-d828-5ef5-2eb9', 13, NULL),
	(70073, '2026-12-29 14:13:10.149617+00', 'Minutes: …/meeting/13/KEY/minutes (KEY stands for your own key)', 13, NULL),
	(70074, '2026-12-29 14:13:10.863979+00', 'Member Member 112 joined the meeting', 14, NULL),
	(70075, '2026-12-29 14:13:10.920256+00', 'Member Member 113 joined the meeting', 14, NULL),
	(70076, '2026-12-29 14:13:10.952214+00', 'Member Member 114 joined the meeting', 14, NULL),
	(70077, '2026-12-29 14:13:10.996212+00', 'Member Member 115 joined the meeting', 14, NULL),
	(70078, '2026-12-29 14:13:11.137806+00', 'Member Member 116 joined the meeting', 14, NULL),
	(70079, '2026-12-29 14:13:11.32431+00', 'This meeting is now open', 14, NULL),
	(70080, '2026-12-29 14:13:11.324311+00', 'Anything sent from now on will be part of the permanent record', 14, NULL),
	(70081, '2026-12-29 14:13:11.482365+00', 'Members on the roll: 6', 14, NULL),
	(70082, '2026-12-29 14:13:11.482366+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70083, '2026-12-29 14:13:11.482367+00', 'Fingerprint of the rules and the roll: e04a-dacd-1f74-8dc5-0a49-eb20-7593-7c7e', 14, NULL),
	(70084, '2026-12-29 14:13:11.499694+00', 'Member 117 gave Member 113 a proxy (recorded by Member 112: By letter)', 14, NULL),
	(70085, '2026-12-29 14:13:11.787724+00', 'A new poll has been posted for Discharge the board?', 14, NULL),
	(70086, '2026-12-29 14:13:11.787725+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70087, '2026-12-29 14:13:11.787726+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 14, NULL),
	(70088, '2026-12-29 14:13:11.787727+00', 'Question 1 is a secret ballot; its papers are signed by key d058-6ef1-b7f1-4580-e83f-0be3-1144-8bb8', 14, NULL),
	(70089, '2026-12-29 14:13:11.787728+00', 'Ballots of question 1 are stamped by key 04c1-5ccd-95e4-d55f-d3ae-f5e2-4ae4-53df', 14, NULL),
	(70090, '2026-12-29 14:13:11.787729+00', 'Votes held for others, to be cast on Plenum''s page: Member 113 1', 14, NULL),
	(70092, '2026-12-29 14:13:14.344212+00', 'mark a55869ca-790d-4336-8621-021c068e0d5c', 14, 112),
	(70091, '2026-12-29 14:13:12.241+00', 'The urn of question 1 is open; papers given out: 6', 14, NULL);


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
	(5003, 'eLr8SQfcLoE58L9jekx-6ABs0lLaRN2F7CkC-0keZRzlgFuKpEQ9Qg', 11, 101, NULL, NULL, true),
	(5004, 'ATgpMIm5I2hHIZzHUmZpCMFa0iHsedCguAaKfMmGWDTdjfiQYO93Mg', 11, 102, NULL, NULL, true),
	(5005, 'teQ_gmnLuPzzxIvUACaIEEAguAukE0XX6Wt6jWgu6jbFZlRhv7z2_g', 12, 103, NULL, NULL, true),
	(5006, '07OYnDVHDp-w8JMLrTcw_ahodkT5aHL0Ivp1mCOpqLVIYxVqbUpR0w', 12, 104, NULL, NULL, true),
	(5007, 'GptzWKHzqLiZgTRzZL2PHnfpbCbUCWBDGQMYkWpfQF8_SzqkmJKB5A', 12, 105, NULL, NULL, false),
	(5008, 'y2gFqX9VpyT-_cDjj706q7Pev-DiqLKxHFtbP7wHEsqGVTlrw2Hmdw', 13, 106, NULL, NULL, true),
	(5009, 'jwaQgTnE7nHrs_kRNR7ZcF7rSIL8_I32hrojY5QH0KNPwwU0QqobCg', 13, 107, NULL, NULL, true),
	(5010, 'pKONHb08_3QYBBZsId84J0WkR46ImrBEPeK7Tptcr3JqHeriSwDNBw', 13, 108, NULL, NULL, true),
	(5011, '5KfaZwGVNKPAFuoXIL-lu3htx5lOiI0Jlvl_YEEzoc7c5WZIu08E0Q', 13, 109, NULL, NULL, true),
	(5012, 'Sg5YemMzIX5rpZcxNPFioRj7rA9aT9fbKsavSzhWXgRpyJyYoHhRcQ', 13, 110, NULL, NULL, true),
	(5013, 'TGF6US7C1JySlAgTSYhST5b_1H_bfMDWEnoXlAKWVo31iRTlhyfk-A', 13, 111, NULL, NULL, true),
	(5014, 'vXoGvd6lX97gwyn_iW8Cxou-X0snSYf2lzeNIC_F-KZCWVN9Lf1row', 14, 112, NULL, NULL, true),
	(5015, 'onzVFsCEKRJr8TbGEPn8Hwa8GiqnnzYRFrzl3EfIT9UpbuVdOMUeOw', 14, 113, NULL, NULL, true),
	(5016, 'XUck7ryr8w5OXA6m0H5u9xtb-i0bKppgpIJmftEaaNJrkpIkfTfcfQ', 14, 114, NULL, NULL, true),
	(5017, '_qU-csA9TD8nZ4a5dx54fwAxkIQUIZeCQxpPn640V73zU1KltQ1mRw', 14, 115, NULL, NULL, true),
	(5018, 'Z-Sw5L00009MzF66huuLjtHwnpLIb9xrCbLIe2iofIdgqAqEo7cyMA', 14, 116, NULL, NULL, true),
	(5019, 't22DtKVFl2aS94VI0LjG5d4r01ifiaeBTFuA3U6WXexGQZOp4s6W9A', 14, 117, NULL, NULL, true);


--
-- Name: message_id_sequence; Type: SEQUENCE SET; Schema: chat; Owner: -
--

SELECT pg_catalog.setval('chat.message_id_sequence', 2, true);


--
-- Name: activity_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.activity_id_seq', 1, false);


--
-- Name: attachment_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.attachment_id_seq', 1, false);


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

SELECT pg_catalog.setval('plenum.document_number_seq', 1, true);


--
-- Name: link_log_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.link_log_id_seq', 1, false);


--
-- Name: link_request_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.link_request_id_seq', 1, false);


--
-- Name: long_incident_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.long_incident_id_seq', 1, false);


--
-- Name: mandate_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.mandate_id_seq', 2, true);


--
-- Name: member_group_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.member_group_id_seq', 1, true);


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

SELECT pg_catalog.setval('plenum.sent_plan_id_seq', 1, false);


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
-- Name: log_room; Type: INDEX; Schema: chat; Owner: -
--

CREATE INDEX log_room ON chat.log USING btree (room, message_id);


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


