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
	(1, 7, '2026-12-29 14:23:02.97936', 'Åsa', 'Hej'),
	(2, 7, '2026-12-29 14:23:03.01963', 'Åsa', 'Ça va ?');


--
-- Data for Name: sessions; Type: TABLE DATA; Schema: chat; Owner: -
--

INSERT INTO chat.sessions VALUES
	('RDHmxntSZtzPt1pz', 'Åsa', 7);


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
	(13, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 106, '2026-12-29 14:23:03.685603+00', '2026-12-29 14:23:04.211111+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', '{"format":"plenum-minutes-2","version":1,"previous":null,"key":null,"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-29T15:23:03+01:00","timezone":"Europe/Paris"},"opened":"2026-12-29T15:23:04+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":{"at":"vote","need":[1,2],"atLeast":true,"represented":true},"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false}},"secondCall":null,"secretVotes":true,"latecomersVote":true},"opening":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":0},"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"entitled":6,"chairs":["Member 106"],"offices":[{"name":"Member 107","role":"secretary","from":"2026-12-29T15:23:04+01:00","to":null}],"officers":[{"name":"Member 107","role":"secretary"}],"items":[{"id":1,"kind":"other","text":"Of last year","label":"1","moved":null,"mover":"","notes":"","state":"planned","title":"Accounts","parent":null,"isProposal":false}],"rollChanges":[],"attendance":[{"id":106,"name":"Member 106","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T15:23:03+01:00","went":null}]},{"id":107,"name":"Member 107","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T15:23:03+01:00","went":null}]},{"id":108,"name":"Member 108","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T15:23:03+01:00","went":null}]},{"id":109,"name":"Member 109","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T15:23:03+01:00","went":null}]},{"id":110,"name":"Member 110","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T15:23:03+01:00","went":null}]}],"mandates":[{"note":"By letter","ended":null,"given":"2026-12-29T15:23:04+01:00","holder":"Member 107","source":"chair","principal":"Member 111"}],"polls":[{"id":3,"question":"Accept the accounts?","answers":["Yes","No","Abstain"],"ending":"ended","opened":"2026-12-29T15:23:04+01:00","closes":"2026-12-29T15:28:04+01:00","ended":"2026-12-29T15:23:04+01:00","voters":5,"present":6,"by":{"id":106,"name":"Member 106"},"tally":[4,1,0],"item":null,"votes":[{"id":106,"name":"Member 106","answer":0,"by":null},{"id":107,"name":"Member 107","answer":0,"by":null},{"id":108,"name":"Member 108","answer":0,"by":null},{"id":109,"name":"Member 109","answer":0,"by":null},{"id":110,"name":"Member 110","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"named","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":1},"outcome":{"no":1,"of":5,"yes":4,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[4,1,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":1,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":106,"name":"Member 106","holder":null},{"id":107,"name":"Member 107","holder":null},{"id":108,"name":"Member 108","holder":null},{"id":109,"name":"Member 109","holder":null},{"id":110,"name":"Member 110","holder":null},{"id":111,"name":"Member 111","holder":"Member 107"}],"standing":{"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"proxies":[{"principal":"Member 111","holder":"Member 107","isBarred":false}],"text":""},"superseded":[],"ballots":null},{"id":4,"question":"Discharge the board?","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2026-12-29T15:23:05+01:00","closes":"2026-12-29T15:28:06+01:00","ended":"2026-12-29T15:23:08+01:00","voters":6,"present":6,"by":{"id":106,"name":"Member 106"},"tally":[3,2,0],"item":null,"votes":null,"decision":{"number":2,"kind":"motion","mode":"secret","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":1},"outcome":{"no":2,"of":5,"yes":3,"base":"decided","need":[1,2],"tied":false,"blank":1,"tally":[3,2,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":0,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":106,"name":"Member 106","holder":null},{"id":107,"name":"Member 107","holder":null},{"id":108,"name":"Member 108","holder":null},{"id":109,"name":"Member 109","holder":null},{"id":110,"name":"Member 110","holder":null},{"id":111,"name":"Member 111","holder":"Member 107"}],"standing":{"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"proxies":[{"principal":"Member 111","holder":"Member 107","isBarred":false}],"text":""},"superseded":[],"ballots":{"format":"plenum-ballots-1","meeting":13,"poll":4,"question":"Discharge the board?","answers":["Yes","No","Abstain"],"electors":6,"key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAn8Ihs0lFDl5oO1Spp7ky6tjhwJJTnkn6WXgSg5Jhg169r2Vie1DMzmfOWu7RSQQIZKuUGriZVYwZzAXNcLuT7bBaRgDe1PBV_tvpV8mruGFIpKe4M8ARpqijawCovQCt51j61XcsEa0xHLeXrzBeqwyqkbUBwPfmjcVC5IXR9MVsosNEOMGymPoVO9mNsJFL2SrWLT3Y-tIuIMrhlOB3fCjnlzuFt_1XUXnsyESm6vqNTi3ZIPl-AlIXfUP0GbtAE-qJVurQCHxxi8F7F6xB4D61cnszoUNPMXlSAiQBtkZc9gDzjDsEf5hLLDC8sz-NAiz1b-ocAnCllJ_uSulH8QIDAQAB","stampKey":"MCowBQYDK2VwAyEAKE8y7GFyA4TIHN5BlC5MpltsgnP_ifxafWBV6HDsEaQ","papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"tally":[3,2,0],"blank":1,"ballots":[{"pk":"BB5vf5lWHnf6-opIrgfu2PypLVJdm5UyEvqGEqIR8uwF1CDU5T0JkGPXTWvStRe9-xsRq1E3rc7BAXn4MiN5D3g","prefix":"JzZUtY1SFbU8wCpMR4ZtD3Z2OvEZnsRfa2FHbgDFtQM","paper":"PNLcK-OCSJNxsIdCu79aozOZfQ5_3h7hJqaAQ5NTX8tTgrAcUemrq3BDzWhbA6cT6l4PxGjXERLnkiMZ1WGLdIdG9IOzI-EzzTz8GdgQis0b5PQsqWXsaNCSbOUGqB45BA5gzMFiccprfFIZzuV2LRhcvT2kpqgVewu7UUubP3EiF-V1XCW1CPW6de6hakUs55907TfDusTcDode6cqVFfKwGjll6KMOwFpiLQgvOIuzO4rqYrXYgo55EJWn7_lL0si3CvBuKxPedXn48iKcoaD9u6tLj0nyOxKicJIpk4q_dirynM1TsvYnzzPlCz5kIi3X-hq42WaPxDgKNacWTQ","choice":1,"signature":"BEMP5Xtl8L6z18JtPqyNeKhZ97e0L_jFuPbr3f2SQkzjSIebpesfJlza_C5w8LCyheBDXPhb9SmtbMQ2Ley6gw","stamp":"FIvyuO6g17Cu4F7sNU40pWCTO39xb3_suEMUkWRBWcH1DusZnwZEHgNPtLOFIIb3WCk93C62febiV46w0JzZDA"},{"pk":"BAoacgznddUv1n0HROkLcf8c_Git21RTB0FglFsyEPorDs0q6exKJvMTrFiPNRso_HHK8Sx9kdr4xWmcjWiZd1Q","prefix":"0l2aV2_NZE3ScOIK9LoVi0CI0IDWmG40Hji36cMaNcE","paper":"AWnY7l_xWQwfIdLUy6hGOBIHbpYy-UQvIzoMUaSfT3bR5Qoid3SZdw4nhgVG9B8W5WjCkWpl2G1FB-VKXy09kpE5oEUQ_apwAvb4zYoNqy650FD1YEd8Bc08nOvDgtXFFJVhRH4-XYmtvqSUQOSt5UgT0a97isLwT-mQdpAM2aAhLNmzvw7W3N6CtJriGTo7YbbZVwiP9ZUXA7NPDPmGJ7grDtL1qvpeu5b_AzvQlptO3PxkBbUOAtNVeBO5wMfwATHjQzAqmaG2KrsQWE-d86U8Hq1FLZXu9tJ8UJ6Qpqyp-4Wc9DgJVpuwZGBCqBSNK9glGQGLuEoAFgXXpMyP1g","choice":0,"signature":"A7fjcVzwk4_aNs48d1u0-0RuoCdAkIdhoLJqBwurzBfSl9ZQkwuUcG85RiAuuN7PJCKpuR-c1UE2OSygcjveGg","stamp":"amSEVnMmVVU_EQrcIITPv4Ev1qxZiKRbYY43Xli8QNtL9Cdc8qbS3FVsnxZ1Z681N4GE0z5I_dI8BraZfJL8Cg"},{"pk":"BPVPvDAtJIYdQfivdLYFZ0g2M6b6tsq8BiX1tununxsLNkf1LPAo08bK0D85AHWrv4QQgz0_VhVTyXeqy8rnHh8","prefix":"7CCWn0PLSByqqn1RjSCI0BJHWTqkY24w2FtoRZQ3ZAY","paper":"TDJtGrYusTp0CF7D7Sa3GaTUhg3zx5wGIcXPEW44W2kJdweu7j-Pvb4cenqX3ryvye2zxBKkyS487W77QnldS5RZItn9hyq4-Ybue8A-luD75kf28WJJEW7rnKfbisg8otp8XOEqSJUesjtSVDmotumqZX0e6kkQfvBj3s5QlHc5f9ateegECT2KazHnd4w_iRcfMNF1hmYAY5O2RyCEy_TrScX-JNNZYRgi9Oik-DJO0DYvinUCoPLmMMOmAyIaHKN1KM5AOeKVIBOI5Y5uM1yWd5saaQJW-ZjrU9zqhqOdL_Zy_SGCFlzOjOVZKVM2S11NphBnP98YcXMrfgFNVg","choice":0,"signature":"I3y8ZGNmNAjoUGQB4mmKVecHO2RYzuXWGqBQlijHuJOm2haaqobR9JzNH6P_t20YUAcDX-s7vBrQ7gs6hBmx1A","stamp":"LTtxCM7w1nRXvqYYLCCn1Hc1FAmJAx_aQNNIgzRJmNsfEngjfXwDjp6OEnHS7winwTbRwuMp91LaTBcieyboAw"},{"pk":"BNG2lDzSoWRvL_KhE5TmnY_pVAGwPoXRxIDJz4p6VktXFG4GHLs2m58DjHthKXdnzfEIKZ-iH9dBJXzm3XzTXJw","prefix":"ki1aWwkAd_Xpcl3VXVfVaQjSdjkvZG3XYCGxk4z0Aho","paper":"VaXMmEa_plb6sYKXZzxaMHr61jgHFzFcmBmHaQqZTLDSHwqrD3ok8-aVQgByKo4IBRA3YlvCefPX4oyoH51xkH4764--p5N_3bpVZXT5JRzfIZ7e8oIJRvIM70cmP0qxGVysVn3NKxIEKzduyG2TlX9IMzB67Pr2dF1LvCAtuWK6Vywz4PVhPtDYt8CMTTXcyhGieORaWF1mruCkhaE_yMe5KZdYnafDxQBg6srYDmblw2JVvCR1BrWSe8ZY1hfco3Gvw2zONXQ0hDu3VO-IfQJx77IQlhaPIP0HXeEC8K9dgCtTv40bJ1antGZF9KKoZiVVDLB47Kmw0z5TYAITRA","choice":1,"signature":"EWLI8O5d5_atIpYMkDt9w-BGw4o-DJlVuJqqiqZIcSVLYU9X2L6juZjN4-atgbamLg6UBCHZfBwTdaIIfyI8wQ","stamp":"FFNce_VKoVzCpIxv9iTMG-OaE6jSVwkRFr85s50xZnsnt6n7av0Ri_ddNSSydx53fyMj0KbH--Y2ssZmKrBZBQ"},{"pk":"BCsXpzMpyQ_wOlyhzZBuZA86u_i_XUR3UuqDBSkzRbDSs7vMEY-fgBNuF21YuuJtvKGyCXfNLiYJ5xNzu0381DE","prefix":"aKn3NYt6b7HVq7vrwaraiLp-qlEjhFZ1xMrZTJ22Wbs","paper":"HxyAtp2FoGSizslidxY_BEQRlNEJOG30DsA307JOVswgyQ2oMc1JmMPSCrkEuD-rlfz-xzwkvzVHSfSaceXO0MN39_ADinZ7GNfMwqDCUE5eNTGhAhHOzDQTDs09J9Qf02GuBLrJDwMkBOYkzHnaVxk9IrF3htQ0y-2tiVobtXrWlWKmKTT5iINk5g4z_Jj7COwDcCPkjOkwuiBN0KfK9wpE5IdvjKntBftXV3H-3bTfcHxRcFkGNZYUD0d5gCxUH82RUh7yvbTYsvVzO80hwoz1TTVhEnPl-kUYG789myj0NYSMPn7SY_KQLM82_vkPws91w0abjl6zCge80V5wMg","choice":null,"signature":"et9RYnvPL7lDvzHJ3E8QGM-TpkLdtMscEnImmQrqGVtAjUhcYuCaJb4Zvrg4F_aZDkjAbYozWSOw2QMPb7qUpQ","stamp":"ovYqlgDWvigvymPTAssamxDsQTj16MVQeYILmCrVxowFX2YhOuqyLNOXprQKu9ckeIi9TBMTmLyXQFgN1YNoAw"},{"pk":"BMDuxZ0cIGCt0p7w6bZ5emBar_MIXrZJc1vk1IcnHQhDMtPLRL9gzhJd5nofR-ptoPdnWoCzLZVJeKpva0nBU18","prefix":"QOAQaM7Hg8DFHWS1V_tj3W-KlyctQpWUm9hV1nTJYUs","paper":"lIfFkH_xMTspwVNMwVBhbeSjxJGdlOlji04OXpzSvBRQIGPdYo3zmm19Ki3LN8fUgQglCQsopjVg4xccoeCdt7JeM9KabHIFo7pVHImQt5U1vLg0WgdTK8sq9so2H6pw0tBl8hvMZ750GK26MzDA2yEnZcZgziFblFPJZlFbpxZ6RMQCeVLZMq7Zhoh9Kv9GDtJNlM9CaWBLIQ4o0SPJwQ57f0zBlIAj1VGQCkFC938cM_9kn3sp_MKzV_dYQbpoMHvD7JaSgXP7VhPLG8oxZqthkXVH0tZnI7oiEewItrOb9pI4uIRUbTsadK4kpFy2RzevhE0Raa9s7Yhg7UXDrg","choice":0,"signature":"aTX6GHHiL9biol187biatWlgsuiti6zxnWSoRO8C2uJKFYyWyNnexnJQ9iUml5Xo9WwxaHVFysBKi9MKWYLymA","stamp":"pqD9uPYmUk9rca7FPb_1upHdE28LzcgPgP8cDdAx-f9nZPW7cTTIjIueqG5gXLRZGPhhpI4QnZD9Gp1G1oDiDQ"}]}}],"seals":[{"line":70028,"hash":"57f6f0b996f8834e04a5b6fc5bd7b73ca483afc650b25aace239d86a090c3691","isChanged":false},{"line":70029,"hash":"49240d304cc99e615840a4ba88a57172815341bc54921f2dbf68702f7774fb98","isChanged":false},{"line":70032,"hash":"39df576544b4dfd6221c6f8ae02998102730bbfe2ff6796ca07b925e22a2ea4c","isChanged":false},{"line":70051,"hash":"0ba568f3046285adcd482cce38496ce138d0964fed19bc467487217898df9fe2","isChanged":false},{"line":70068,"hash":"b4617b3ee13b4bd0f5d8594cde4c84e201e5707ed0ab064745e90644cfa5f91f","isChanged":false}]}', 0),
	(14, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 112, '2026-12-29 14:23:10.635354+00', '2026-12-29 14:23:10.758951+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0);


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
	(11, 101, '2026-12-29 14:23:01.167357+00', NULL, '2026-12-29 14:23:01.560454+00'),
	(11, 102, '2026-12-29 14:23:01.49622+00', NULL, '2026-12-29 14:23:01.560454+00'),
	(12, 103, '2026-12-29 14:23:02.392822+00', NULL, '2026-12-29 14:23:02.539711+00'),
	(12, 104, '2026-12-29 14:23:02.522791+00', NULL, '2026-12-29 14:23:02.539711+00'),
	(12, 105, '2026-12-29 14:23:02.592048+00', '2026-12-29 14:23:02.627274+00', '2026-12-29 14:23:02.592048+00'),
	(13, 106, '2026-12-29 14:23:03.475121+00', NULL, '2026-12-29 14:23:04.113802+00'),
	(13, 107, '2026-12-29 14:23:03.537057+00', NULL, '2026-12-29 14:23:04.113802+00'),
	(13, 108, '2026-12-29 14:23:03.568492+00', NULL, '2026-12-29 14:23:04.113802+00'),
	(13, 109, '2026-12-29 14:23:03.606186+00', NULL, '2026-12-29 14:23:04.113802+00'),
	(13, 110, '2026-12-29 14:23:03.653959+00', NULL, '2026-12-29 14:23:04.113802+00'),
	(14, 112, '2026-12-29 14:23:10.469474+00', NULL, '2026-12-29 14:23:10.738084+00'),
	(14, 113, '2026-12-29 14:23:10.541951+00', NULL, '2026-12-29 14:23:10.738084+00'),
	(14, 114, '2026-12-29 14:23:10.568278+00', NULL, '2026-12-29 14:23:10.738084+00'),
	(14, 115, '2026-12-29 14:23:10.60251+00', NULL, '2026-12-29 14:23:10.738084+00'),
	(14, 116, '2026-12-29 14:23:10.628159+00', NULL, '2026-12-29 14:23:10.738084+00');


--
-- Data for Name: ballot; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot VALUES
	(4, '\x0e442ef2cd76b533f5d264736deb092fd4906bb0ed647de393929a732b3390d2', '\x7b22706b223a224242357666356c57486e66362d6f704972676675325079704c564a646d355579457671474571495238757746314344553554304a6b47505854577653745265392d787352713145337263374241586e344d694e35443367222c22707265666978223a224a7a5a5574593153466255387743704d52345a7444335a324f76455a6e735266613246486267444674514d222c227061706572223a22504e4c634b2d4f43534a4e7873496443753739616f7a4f5a6651355f336837684a71614151354e54583874546772416355656d72713342447a57686241366354366c345078476a5845524c6e6b694d5a3157474c6449644739494f7a492d457a7a547a3847646751697330623550517371575873614e4353624f554771423435424135677a4d4669636370726646495a7a7556324c5268637654326b70716756657775375555756250334569462d5631584357314350573664653668616b5573353539303754664475735463446f64653663715646664b77476a6c6c364b4d4f774670694c5167764f49757a4f34727159725859676f3535454a576e375f6c4c30736933437642754b78506564586e3438694b636f6144397536744c6a306e794f784b69634a49706b34715f646972796e4d31547376596e7a7a506c437a356b496933582d687134325761507844674b4e6163575451222c2263686f696365223a312c227369676e6174757265223a2242454d503558746c384c367a31384a745071794e654b685a393765304c5f6a467550627233663253516b7a6a53496562706573664a6c7a615f433577384c4379686542445850686239536d74624d51324c6579366777227d', '\x148bf2b8eea0d7b0aee05eec354e34a560933b7f716f7fecb8431491644159c1f50eeb199f06441e034fb4b3852086f758293ddc2eb67de6e2578eb0d09cd90c'),
	(4, '\x16f9bf22f74ec8a1b92cce95a19f8b78cc4d13315952f98b80f56843d5de70fa', '\x7b22706b223a2242416f6163677a6e64645576316e3048524f6b4c636638635f47697432315254423046676c46737945506f72447330713665784b4a764d54724669504e52736f5f48484b385378396b64723478576d636a57695a643151222c22707265666978223a22306c326156325f4e5a453353634f494b394c6f5669304349304944576d473430486a693336634d614e6345222c227061706572223a2241576e59376c5f785751776649644c55793668474f424948627059792d555176497a6f4d556153665433625235516f696433535a6477346e686756473942385735576a436b57706c32473146422d564b587930396b7045356f4555515f617077417662347a596f4e717936353046443159456438426330386e4f764467745846464a56685248342d58596d7476715355514f5374355567543061393769734c77542d6d516470414d326141684c4e6d7a76773757334e3643744a726947546f375962625a56776950395a555841374e5044506d474a37677244744c31717670657535625f417a76516c70744f3350786b4262554f41744e5665424f35774d66774154486a517a41716d6147324b72735157452d6438365538487131464c5a587539744a38554a3651707179702d3457633944674a567075775a4742437142534e4b39676c4751474c75456f4146675858704d79503167222c2263686f696365223a302c227369676e6174757265223a224137666a63567a776b345f614e733438643175302d3052756f4364416b4964686f4c4a71427775727a4266536c395a516b7775556347383552694175754e37504a434b7075522d63315545324f537967636a76654767227d', '\x6a648456732655553f110adc2084cfbf812fd6ac5988a45b618e375e58bc40db4bf4275cf2a6d2dc556c9f167567af35378184d33e48fdd23c06b6997c92fc0a'),
	(4, '\x19ec8d1d5bf8b1ebc1537d69904b9c723263d23a4c781de434d3091e810015c1', '\x7b22706b223a2242505650764441744a49596451666976644c59465a3067324d366236747371384269583174756e756e78734c4e6b66314c50416f3038624b304438354148577276345151677a305f56685654795865717938726e486838222c22707265666978223a22374343576e30504c53427971716e31526a53434930424a485754716b593234773246746f525a51335a4159222c227061706572223a2254444a7447725975735470304346374437536133476154556867337a78357747496358504557343457326b4a64776575376a2d5076623463656e7158337279767965327a78424b6b7953343837573737516e6c645335525a49746e39687971342d5962756538412d6c754437356b663238574a4a455737726e4b6662697367386f747038584f4571534a5565736a745356446d6f74756d715a583065366b6b516676426a337335516c48633566396174656567454354324b617a486e6434775f695263664d4e4631686d594159354f3252794345795f54725363582d4a4e4e5a59526769394f696b2d444a4f30445976696e55436f504c6d4d4d4f6d41794961484b4e314b4d35414f654b5649424f49355935754d3179576435736161514a572d5a6a7255397a7168714f644c5f5a795f534743466c7a4f6a4f565a4b564d325331314e7068426e5039385963584d726667464e5667222c2263686f696365223a302c227369676e6174757265223a22493379385a474e6d4e416a6f55475142346d6d4b566563484f3252597a755857477142516c696a48754a4f6d32686161716f6252394a7a4e4836505f7432305955416344582d7337764272513767733668426d783141227d', '\x2d3b7108cef0d67457bea6182c20a7d47735140989031fda40d34883344998db1f1278237d7c038e9e8e1271d2ef08a7c136d1c2e329f752da4c17227b26e803'),
	(4, '\x49c5ee393a91ec2c7be01016628de820c9ccb778fbd7fd0b27b12f892f3188a4', '\x7b22706b223a22424e47326c447a536f5752764c5f4b684535546d6e595f7056414777506f58527849444a7a347036566b745846473447484c73326d3538446a4874684b58646e7a6645494b5a2d69483964424a587a6d33587a54584a77222c22707265666978223a226b69316157776b41645f5870636c33565856665661516a53646a6b765a473358594347786b347a3041686f222c227061706572223a225661584d6d45615f706c623673594b585a7a78614d487236316a6748467a46636d426d486151715a544c44534877717244336f6b382d6156516742794b6f344942524133596c764365665058346f796f483531786b48343736342d2d70354e5f336270565a5854354a527a66495a3765386f494a5276494d3730636d5030717847567973566e334e4b7849454b7a6475794732546c5839494d7a4236375072326446314c7643417475574b365679777a34505668507444597438434d5454586379684769654f52615746316d7275436b6861455f794d65354b5a64596e6166447851426736737259446d626c77324a56764352314272575365385a59316866636f33477677327a4f4e58513068447533564f2d4966514a78373749516c6861504950304858654543384b396467437454763430624a31616e74475a46394b4b6f5a695656444c4234374b6d77307a3554594149545241222c2263686f696365223a312c227369676e6174757265223a2245574c49384f3564355f61744970594d6b447439772d424777346f2d444a6c56754a717169715a496353564c59553958324c366a755a6a4e342d61746762616d4c6736554243485a6642775464614949667949387751227d', '\x14535c7bf54aa15cc2a48c6ff624cc1be39a13a8d257091116bf39b39d31667b27b7a9fb6afd118bf75d3524b2771e777f2323d0a6c7fbe636b2c6662ab05905'),
	(4, '\x72aec4d965756d5343dfacfe1cf463456d6418cb50bc07f23d739981a2ec7bc3', '\x7b22706b223a2242437358707a4d7079515f774f6c79687a5a42755a413836755f695f585552335575714442536b7a526244537337764d45592d6667424e754632315975754a74764b47794358664e4c69594a35784e7a75303338314445222c22707265666978223a22614b6e334e597436623748567137767277617261694c702d716c456a68465a31784d725a544a3232576273222c227061706572223a2248787941747032466f4753697a736c696478595f424551526c4e454a4f4733304473413330374a4f567377677951326f4d63314a6d4d505343726b4575442d726c667a2d787a776b767a5648536653616365584f304d4e33395f4144696e5a37474e664d77714443554535654e5447684168484f7a445154447330394a39516630324775424c724a44774d6b424f596b7a486e6156786b394972463368745130792d327469566f62745872576c574b6d4b54543569494e6b3567347a5f4a6a37434f77446343506b6a4f6b777569424e304b664b39777045354964766a4b6e74426674585633482d336254666348785263466b474e5a595544306435674378554838325255683779766254597376567a4f383068776f7a3154545668456e506c2d6b5559473738396d796a304e59534d506e3753595f4b514c4d38325f766b5077733931773061626a6c367a43676538305635774d67222c2263686f696365223a6e756c6c2c227369676e6174757265223a2265743952596e76504c376c44767a484a33453851474d2d54706b4c64744d7363456e496d6d517271475674416a556863597543614a62345a76726734465f615a446b6a4162596f7a57534f7732514d50623771557051227d', '\xa2f62a9600d6be282fca63d302cb1a9b10ec4138f5e8c55079820b982ad5c68c055f66213aeab22cd397a6b40abbd7247888bd4c131398bc9740580dd5836803'),
	(4, '\xc32e3c758c112f6a8a9cc068f7f52e1c9e857d6b6bd9f5d712590524c2fffb6a', '\x7b22706b223a22424d4475785a3063494743743070377736625a35656d4261725f4d4958725a4a6331766b3149636e485168444d74504c524c39677a684a64356e6f66522d70746f50646e576f437a4c5a564a654b707661306e42553138222c22707265666978223a22514f4151614d37486738444648575331565f746a33572d4b6c796374517057556d396856316e544a595573222c227061706572223a226c4966466b485f784d54737077564e4d775642686265536a784a47646c4f6c6a6930344f58707a537642525149475064596f337a6d6d31394b69334c4e3866556751676c4351736f706a5667347863636f65436474374a654d394b61624849466f37705648496d5174355531764c6730576764544b38737139736f32483670773074426c3868764d5a373530474b32364d7a44413279456e5a635a677a6946626c46504a5a6c466270785a36524d514365564c5a4d71375a686f68394b76394744744a4e6c4d39436157424c4951346f3053504a7751353766307a426c49416a31564751436b4643393338634d5f396b6e3373705f4d4b7a565f64595162706f4d487644374a6153675850375668504c47386f785a7174686b58564830745a6e49376f694565774974724f62397049347549525562547361644b346b70467932527a6576684530526161397337596867375558447267222c2263686f696365223a302c227369676e6174757265223a2261545836474848694c3962696f6c31383762696174576c677375697469367a786e57536f524f384332754a4b46597957794e6e65786e4a513969556d6c35586f39577778614856467973424b69394d4b57594c796d41227d', '\xa6a0fdb8f626524f6b71aec53dbff5ba91dd136f0bcdc80f80ff1c0dd031f9ff6764f5bb7134c88c8b9ea86e605cb45918f861a48e109d90fd1a9d46d680e20d');


--
-- Data for Name: ballot_key; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot_key VALUES
	(4, '\x30820122300d06092a864886f70d01010105000382010f003082010a02820101009fc221b349450e5e683b54a9a7b932ead8e1c092539e49fa597812839261835ebdaf65627b50ccce67ce5aeed149040864ab941ab899558c19cc05cd70bb93edb05a4600ded4f055fedbe957c9abb86148a4a7b833c011a6a8a36b00a8bd00ade758fad5772c11ad311cb797af305eab0caa91b501c0f7e68dc542e485d1f4c56ca2c34438c1b298fa153bd98db0914bd92ad62d3dd8fad22e20cae194e0777c28e7973b85b7fd575179ecc844a6eafa8d4e2dd920f97e0252177d43f419bb4013ea8956ead0087c718bc17b17ac41e03eb5727b33a1434f317952022401b6465cf600f38c3b047f984b2c30bcb33f8d022cf56fea1c0270a5949fee4ae947f10203010001', NULL, '\x302a300506032b6570032100284f32ec61720384c81cde41942e4ca65b6c8273ff89fc5a7d6055e870ec11a4', NULL),
	(5, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100dd299db413c6dff864fd610bfaec52fa3e366b47b8764aea2dce2634be4b0e734e168ad80fde5413e63078338d1b361be35939863630973b8468796fb35b06a036a499f47981e520f891199188650148cca5c24a0a883cf50d31eb706f0f017472f712a27cd1a001710d5a45183bebcecf90ac96a25593b0c2ddcc266f2576473dd9b37806d7884a42a2f8a019b14e947ed899e21769aac02b14f6708cd6313ee60d3701add61c379ef2102ea07cb93d5071db288610c75f5543431ac12b8a807ccfb264c6fe5c13b80d6d9f34b5eff4c8727500a6993df7cf5a193e07cb25925ad601209617a75c57c8fe58f91991f3d12c28a5cbda06921a138b7dde83cd810203010001', '\x308204be020100300d06092a864886f70d0101010500048204a8308204a40201000282010100dd299db413c6dff864fd610bfaec52fa3e366b47b8764aea2dce2634be4b0e734e168ad80fde5413e63078338d1b361be35939863630973b8468796fb35b06a036a499f47981e520f891199188650148cca5c24a0a883cf50d31eb706f0f017472f712a27cd1a001710d5a45183bebcecf90ac96a25593b0c2ddcc266f2576473dd9b37806d7884a42a2f8a019b14e947ed899e21769aac02b14f6708cd6313ee60d3701add61c379ef2102ea07cb93d5071db288610c75f5543431ac12b8a807ccfb264c6fe5c13b80d6d9f34b5eff4c8727500a6993df7cf5a193e07cb25925ad601209617a75c57c8fe58f91991f3d12c28a5cbda06921a138b7dde83cd81020301000102820100116587424d9e728a704e368aa9d49a53d51e347ade258eefc405dfdf3cfb3c322179b836f5eb9607412f7d9b077dd518253e64de1be7df53870f2d433633622e6ad1f08ac89e893a9a56d6912a2e90c6ec531b18f622609221953449023166dac53ace6051eb6ed7c22febd27ccd24d7be1fca15a8c40cc3a6166a8b38e9b457919403fe99c47fe1d36ca9e158acd86498f922d21ee7706a044d64355c95202dc0da171e047d9a9c2ed0c80c626624e012c5766549a4dd07716901316c1d84852f7a6e896d5ef5df348e1e1894d2bf20a2fa32507db61d46c7717a053e5e39c43d8955a5d0dcc1f99d87b749c9b649a93ee8c3633c0e3567e94983aa9109a63902818100f0da3dbf034bb1a4c1f69cdd747a7df325e0fa38d0c68c80d56e0c9f5d205bf71f9878cb95c4235ebde64dbed3705d3f4e90b1a1c503fd00597c21d7994017e762e334fae4bfee245c62e6f485cace4f19ccf0607966438c8e804d70c5ea6255ba45193ba7c2b62cd8bf5edaf3853ecb9c189c1317442caa0099d8b725ee6b1902818100eb125d3102400843cb8c31f25a517f4c1ec2dbc46dac323b33bd3f417ebe6480fcc8edf4110cbf229096526d97ff908d511d8bbd76db8e9f322ea6ee22e373b48e8635a685ba5931a9c0749e3c36c89d244dd150b077e327142b64f574b4b08456be65a48f4160d373d2ad83beb965465c056ff4fd801ef6e1d78e8889952aa902818100917d037772e23278b7c1e497d1587ce477a922fd56ffd8b7aa3543e2b03a6fd3237ed2d907aae742bfab72a326cde545ec8b7301a924f39b5672a96eb6e004907d278a455410ac25c2b8eb92218f94782bb9a42a62aae77aec498c7de6cfe27eae7a36f7d62ac428eaf50eb36c0ebd13f942d464a3d546b59a8f545dadc80b6102818100aef95660ba7a0b2cdb8019557a211b8dff7fafb200a8a2232b19fcd1b593e69f9489c3855e838c6a2011a47d6b1c91ee7ea86d71b3dd2dc615c65ffef5fd340cfbe1ae61ab3cd05385357a18a65d68ea7f316552986844aebbf6a90983bb5380ce489ec3e4d6174a8df60dadf8f36b0cfa4619d5d433dfd888b6b8a3ad3559310281800a74a5b6b333b1eab986b55d62340435dcd9da16aa204cfe5eb2649e2fd13d473c807b5ffd6c44b874693cffb4d8364ca85dfb0ae1b51b012c2aaa75bb52ae79ac24c14ce063ce6a10c962a7a4c820aa6781f4b1a260a93ded9e2a2b3d3255b262811ecefd391cba39e7598d99a7465fda998383e9ecbb9cadf29f88f0eb0ca7', '\x302a300506032b6570032100125a45e2db40ddcb13a1ae849b2d17ab1c92009a137208593a1c9f137bed3585', '\x302e020100300506032b65700422042057b7b2365b9b22e206906919101d7158eb126ce7eabda8c34eee4ed7e857557d');


--
-- Data for Name: ban; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ban VALUES
	(12, 105, 103, '2026-12-29 14:23:02.627274+00');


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
	('4f2ce05a-bc58-492b-aee0-59c3fde45aa2', '\x8b6625915946447f841646c871c614dd25a9789f79f34df89d5d67112d6d73ee');


--
-- Data for Name: code_tries; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(11, 101, 'ask-1', '2026-12-29 14:23:01.560454+00'),
	(11, 101, 'ask-2', '2026-12-29 14:23:01.681118+00'),
	(11, 101, 'ask-3', '2026-12-29 14:23:01.9261+00'),
	(12, 103, 'ask-4', '2026-12-29 14:23:02.539711+00'),
	(12, 103, 'ask-5', '2026-12-29 14:23:02.627274+00'),
	(12, 103, 'ask-6', '2026-12-29 14:23:02.700224+00'),
	(12, 103, 'ask-7', '2026-12-29 14:23:02.728221+00'),
	(13, 106, 'ask-9', '2026-12-29 14:23:03.685603+00'),
	(13, 106, 'ask-10', '2026-12-29 14:23:04.026246+00'),
	(13, 106, 'ask-11', '2026-12-29 14:23:04.113802+00'),
	(13, 106, 'ask-12', '2026-12-29 14:23:04.423157+00'),
	(13, 106, 'ask-13', '2026-12-29 14:23:04.481126+00'),
	(13, 107, 'ask-14', '2026-12-29 14:23:04.524404+00'),
	(13, 106, 'ask-15', '2026-12-29 14:23:04.571414+00'),
	(13, 106, 'ask-16', '2026-12-29 14:23:04.623202+00'),
	(13, 106, 'ask-17', '2026-12-29 14:23:04.666079+00'),
	(13, 106, 'ask-18', '2026-12-29 14:23:04.741129+00'),
	(13, 107, 'ask-19', '2026-12-29 14:23:04.775706+00'),
	(13, 108, 'ask-20', '2026-12-29 14:23:04.81035+00'),
	(13, 109, 'ask-21', '2026-12-29 14:23:04.831806+00'),
	(13, 110, 'ask-22', '2026-12-29 14:23:04.867792+00'),
	(13, 106, 'ask-23', '2026-12-29 14:23:04.914741+00'),
	(13, 106, 'ask-24', '2026-12-29 14:23:05.888261+00'),
	(13, 106, 'ask-31', '2026-12-29 14:23:06.317549+00'),
	(13, 106, 'ask-32', '2026-12-29 14:23:09.13275+00'),
	(14, 112, 'ask-33', '2026-12-29 14:23:10.635354+00'),
	(14, 112, 'ask-34', '2026-12-29 14:23:10.669024+00'),
	(14, 112, 'ask-35', '2026-12-29 14:23:10.738084+00'),
	(14, 112, 'ask-36', '2026-12-29 14:23:10.828104+00'),
	(14, 112, 'ask-37', '2026-12-29 14:23:11.072123+00'),
	(14, 112, 'ask-44', '2026-12-29 14:23:11.424043+00');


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
	(1, 'plan', 13, '2026-12-29 14:23:13.592471+00', NULL);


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
	(13, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-29 14:23:04.026246+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(14, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-29 14:23:10.669024+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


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
	(13, 70055, 'papersKey', '{"number":2,"key":"580a-8a9d-913a-dd3a-785a-8f63-98f6-4056"}'),
	(13, 70056, 'stampsKey', '{"number":2,"key":"7c4c-533c-049f-36eb-8e2b-49b0-8566-5bec"}'),
	(13, 70057, 'votesHeld', '{"people":[{"name":"Member 107","votes":1}]}'),
	(13, 70058, 'digest', '{"digest":"0ba5-68f3-0462-85ad-cd48-2cce-3849-6ce1"}'),
	(13, 70059, 'urnOpened', '{"number":2,"papers":6}'),
	(13, 70060, 'pollEnded', '{}'),
	(13, 70061, 'tally', '{"answer":"Yes","votes":3}'),
	(13, 70062, 'tally', '{"answer":"No","votes":2}'),
	(13, 70063, 'tally', '{"answer":"Abstain","votes":0}'),
	(13, 70064, 'blanks', '{"number":2,"papers":1}'),
	(13, 70065, 'turnout', '{"number":2,"silent":0,"electors":6}'),
	(13, 70066, 'carried', '{"yes":3,"of":5,"percent":60,"needed":3,"base":"decided","abstain":0}'),
	(13, 70067, 'listRoot', '{"number":2,"root":"dde9-bb3f-eb40-0eea-cbb3-9423-096e-c2c8-f7b5-3def-5a2c-542c-3995-96d0-a79b-acf3","ballots":6,"papers":6}'),
	(13, 70068, 'voteFingerprint', '{"digest":"94d1-e7c7-66b0-9720-8d5b-1980-fcae-d236"}'),
	(13, 70069, 'minutesFingerprint', '{"digest":"4a15-721b-e3cb-0734-e48b-1219-5768-9777"}'),
	(13, 70070, 'finished', '{}'),
	(13, 70071, 'digest', '{"digest":"b461-7b3e-e13b-4bd0-f5d8-594c-de4c-84e2"}'),
	(13, 70072, 'digest', '{"digest":"7d7d-b784-b13a-cd80-f792-9915-3272-3ecb"}'),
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
	(14, 70088, 'papersKey', '{"number":1,"key":"0e11-5fba-cd88-a3f7-ed9a-e625-253a-9332"}'),
	(14, 70089, 'stampsKey', '{"number":1,"key":"c5ea-21b6-80a2-fa4e-ae76-4f2f-b12c-0ee5"}'),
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
	(1, 13, 111, 107, 'chair', 'By letter', 106, '2026-12-29 14:23:04.423157+00', NULL, NULL, false, false, false),
	(2, 14, 117, 113, 'chair', 'By letter', 112, '2026-12-29 14:23:10.828104+00', NULL, NULL, false, false, false);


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
	(1, '2026-12-29 14:22:59.344565+00'),
	(2, '2026-12-29 14:22:59.344565+00'),
	(3, '2026-12-29 14:22:59.344565+00'),
	(4, '2026-12-29 14:22:59.344565+00'),
	(5, '2026-12-29 14:22:59.344565+00'),
	(6, '2026-12-29 14:22:59.344565+00'),
	(7, '2026-12-29 14:22:59.344565+00'),
	(8, '2026-12-29 14:22:59.344565+00'),
	(9, '2026-12-29 14:22:59.344565+00'),
	(10, '2026-12-29 14:22:59.344565+00'),
	(11, '2026-12-29 14:22:59.344565+00'),
	(12, '2026-12-29 14:22:59.344565+00'),
	(13, '2026-12-29 14:22:59.344565+00'),
	(14, '2026-12-29 14:22:59.344565+00'),
	(15, '2026-12-29 14:22:59.344565+00'),
	(16, '2026-12-29 14:22:59.344565+00'),
	(17, '2026-12-29 14:22:59.344565+00'),
	(18, '2026-12-29 14:22:59.344565+00'),
	(19, '2026-12-29 14:22:59.344565+00'),
	(20, '2026-12-29 14:22:59.344565+00'),
	(21, '2026-12-29 14:22:59.344565+00'),
	(22, '2026-12-29 14:22:59.344565+00'),
	(23, '2026-12-29 14:22:59.344565+00'),
	(24, '2026-12-29 14:22:59.344565+00'),
	(25, '2026-12-29 14:22:59.344565+00'),
	(26, '2026-12-29 14:22:59.344565+00'),
	(27, '2026-12-29 14:22:59.344565+00'),
	(28, '2026-12-29 14:22:59.344565+00'),
	(29, '2026-12-29 14:22:59.344565+00'),
	(30, '2026-12-29 14:22:59.344565+00'),
	(31, '2026-12-29 14:22:59.344565+00'),
	(32, '2026-12-29 14:22:59.344565+00'),
	(33, '2026-12-29 14:22:59.344565+00'),
	(34, '2026-12-29 14:22:59.344565+00'),
	(35, '2026-12-29 14:22:59.344565+00'),
	(36, '2026-12-29 14:22:59.344565+00'),
	(37, '2026-12-29 14:22:59.344565+00'),
	(38, '2026-12-29 14:22:59.344565+00'),
	(39, '2026-12-29 14:22:59.344565+00'),
	(40, '2026-12-29 14:22:59.344565+00'),
	(41, '2026-12-29 14:22:59.344565+00'),
	(42, '2026-12-29 14:22:59.344565+00'),
	(43, '2026-12-29 14:22:59.344565+00'),
	(44, '2026-12-29 14:22:59.344565+00'),
	(45, '2026-12-29 14:22:59.344565+00'),
	(46, '2026-12-29 14:22:59.344565+00'),
	(47, '2026-12-29 14:22:59.344565+00'),
	(48, '2026-12-29 14:22:59.344565+00'),
	(49, '2026-12-29 14:22:59.344565+00'),
	(50, '2026-12-29 14:22:59.344565+00'),
	(51, '2026-12-29 14:22:59.344565+00'),
	(52, '2026-12-29 14:22:59.344565+00'),
	(53, '2026-12-29 14:22:59.344565+00'),
	(54, '2026-12-29 14:22:59.344565+00'),
	(55, '2026-12-29 14:22:59.344565+00'),
	(56, '2026-12-29 14:22:59.344565+00'),
	(57, '2026-12-29 14:22:59.344565+00'),
	(58, '2026-12-29 14:22:59.344565+00'),
	(59, '2026-12-29 14:22:59.344565+00'),
	(60, '2026-12-29 14:22:59.344565+00'),
	(61, '2026-12-29 14:22:59.344565+00'),
	(62, '2026-12-29 14:22:59.344565+00'),
	(63, '2026-12-29 14:22:59.344565+00'),
	(64, '2026-12-29 14:22:59.344565+00'),
	(65, '2026-12-29 14:22:59.344565+00'),
	(66, '2026-12-29 14:22:59.344565+00'),
	(67, '2026-12-29 14:22:59.344565+00'),
	(68, '2026-12-29 14:22:59.344565+00'),
	(69, '2026-12-29 14:22:59.344565+00'),
	(70, '2026-12-29 14:22:59.344565+00'),
	(71, '2026-12-29 14:22:59.344565+00'),
	(72, '2026-12-29 14:22:59.344565+00'),
	(73, '2026-12-29 14:22:59.344565+00'),
	(74, '2026-12-29 14:22:59.344565+00'),
	(75, '2026-12-29 14:22:59.344565+00'),
	(76, '2026-12-29 14:22:59.344565+00'),
	(77, '2026-12-29 14:22:59.344565+00'),
	(78, '2026-12-29 14:22:59.344565+00'),
	(79, '2026-12-29 14:22:59.344565+00'),
	(80, '2026-12-29 14:22:59.344565+00'),
	(81, '2026-12-29 14:22:59.344565+00'),
	(82, '2026-12-29 14:22:59.344565+00'),
	(83, '2026-12-29 14:22:59.344565+00'),
	(84, '2026-12-29 14:22:59.344565+00'),
	(85, '2026-12-29 14:22:59.344565+00'),
	(86, '2026-12-29 14:22:59.344565+00'),
	(87, '2026-12-29 14:22:59.344565+00'),
	(88, '2026-12-29 14:22:59.344565+00'),
	(89, '2026-12-29 14:22:59.344565+00'),
	(90, '2026-12-29 14:22:59.344565+00'),
	(91, '2026-12-29 14:22:59.344565+00'),
	(92, '2026-12-29 14:22:59.344565+00'),
	(93, '2026-12-29 14:22:59.344565+00'),
	(94, '2026-12-29 14:22:59.344565+00'),
	(95, '2026-12-29 14:22:59.344565+00'),
	(96, '2026-12-29 14:22:59.344565+00'),
	(97, '2026-12-29 14:22:59.344565+00'),
	(98, '2026-12-29 14:22:59.344565+00'),
	(99, '2026-12-29 14:22:59.344565+00'),
	(100, '2026-12-29 14:22:59.344565+00'),
	(101, '2026-12-29 14:22:59.344565+00'),
	(102, '2026-12-29 14:22:59.344565+00'),
	(103, '2026-12-29 14:22:59.344565+00'),
	(104, '2026-12-29 14:22:59.344565+00'),
	(105, '2026-12-29 14:22:59.344565+00'),
	(106, '2026-12-29 14:22:59.344565+00'),
	(107, '2026-12-29 14:22:59.344565+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(13, 1, 70070, '{"attendance":[{"id":106,"isEntitled":true,"name":"Member 106","stays":[{"came":"2026-12-29T15:23:03+01:00","via":null,"went":null}]},{"id":107,"isEntitled":true,"name":"Member 107","stays":[{"came":"2026-12-29T15:23:03+01:00","via":null,"went":null}]},{"id":108,"isEntitled":true,"name":"Member 108","stays":[{"came":"2026-12-29T15:23:03+01:00","via":null,"went":null}]},{"id":109,"isEntitled":true,"name":"Member 109","stays":[{"came":"2026-12-29T15:23:03+01:00","via":null,"went":null}]},{"id":110,"isEntitled":true,"name":"Member 110","stays":[{"came":"2026-12-29T15:23:03+01:00","via":null,"went":null}]}],"chairs":["Member 106"],"entitled":6,"finished":"2026-12-29T15:23:09+01:00","format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"other","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"planned","text":"Of last year","title":"Accounts"}],"key":"MCowBQYDK2VwAyEAOcKkvfKyv_xeAbK3aLwi8nZOlrdfLDubcy2cupxfBPA","mandates":[{"ended":null,"given":"2026-12-29T15:23:04+01:00","holder":"Member 107","note":"By letter","principal":"Member 111","source":"chair"}],"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-29T15:23:03+01:00","timezone":"Europe/Paris"},"officers":[{"name":"Member 107","role":"secretary"}],"offices":[{"from":"2026-12-29T15:23:04+01:00","name":"Member 107","role":"secretary","to":null}],"opened":"2026-12-29T15:23:04+01:00","opening":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":106,"name":"Member 106"},"closes":"2026-12-29T15:28:04+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":1,"of":5,"tally":[4,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-29T15:23:04+01:00","ending":"ended","id":3,"item":null,"opened":"2026-12-29T15:23:04+01:00","present":6,"question":"Accept the accounts?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[4,1,0],"voters":5,"votes":[{"answer":0,"by":null,"id":106,"name":"Member 106"},{"answer":0,"by":null,"id":107,"name":"Member 107"},{"answer":0,"by":null,"id":108,"name":"Member 108"},{"answer":0,"by":null,"id":109,"name":"Member 109"},{"answer":1,"by":null,"id":110,"name":"Member 110"}]},{"answers":["Yes","No","Abstain"],"ballots":{"answers":["Yes","No","Abstain"],"ballots":[{"choice":1,"paper":"PNLcK-OCSJNxsIdCu79aozOZfQ5_3h7hJqaAQ5NTX8tTgrAcUemrq3BDzWhbA6cT6l4PxGjXERLnkiMZ1WGLdIdG9IOzI-EzzTz8GdgQis0b5PQsqWXsaNCSbOUGqB45BA5gzMFiccprfFIZzuV2LRhcvT2kpqgVewu7UUubP3EiF-V1XCW1CPW6de6hakUs55907TfDusTcDode6cqVFfKwGjll6KMOwFpiLQgvOIuzO4rqYrXYgo55EJWn7_lL0si3CvBuKxPedXn48iKcoaD9u6tLj0nyOxKicJIpk4q_dirynM1TsvYnzzPlCz5kIi3X-hq42WaPxDgKNacWTQ","pk":"BB5vf5lWHnf6-opIrgfu2PypLVJdm5UyEvqGEqIR8uwF1CDU5T0JkGPXTWvStRe9-xsRq1E3rc7BAXn4MiN5D3g","prefix":"JzZUtY1SFbU8wCpMR4ZtD3Z2OvEZnsRfa2FHbgDFtQM","signature":"BEMP5Xtl8L6z18JtPqyNeKhZ97e0L_jFuPbr3f2SQkzjSIebpesfJlza_C5w8LCyheBDXPhb9SmtbMQ2Ley6gw","stamp":"FIvyuO6g17Cu4F7sNU40pWCTO39xb3_suEMUkWRBWcH1DusZnwZEHgNPtLOFIIb3WCk93C62febiV46w0JzZDA"},{"choice":0,"paper":"AWnY7l_xWQwfIdLUy6hGOBIHbpYy-UQvIzoMUaSfT3bR5Qoid3SZdw4nhgVG9B8W5WjCkWpl2G1FB-VKXy09kpE5oEUQ_apwAvb4zYoNqy650FD1YEd8Bc08nOvDgtXFFJVhRH4-XYmtvqSUQOSt5UgT0a97isLwT-mQdpAM2aAhLNmzvw7W3N6CtJriGTo7YbbZVwiP9ZUXA7NPDPmGJ7grDtL1qvpeu5b_AzvQlptO3PxkBbUOAtNVeBO5wMfwATHjQzAqmaG2KrsQWE-d86U8Hq1FLZXu9tJ8UJ6Qpqyp-4Wc9DgJVpuwZGBCqBSNK9glGQGLuEoAFgXXpMyP1g","pk":"BAoacgznddUv1n0HROkLcf8c_Git21RTB0FglFsyEPorDs0q6exKJvMTrFiPNRso_HHK8Sx9kdr4xWmcjWiZd1Q","prefix":"0l2aV2_NZE3ScOIK9LoVi0CI0IDWmG40Hji36cMaNcE","signature":"A7fjcVzwk4_aNs48d1u0-0RuoCdAkIdhoLJqBwurzBfSl9ZQkwuUcG85RiAuuN7PJCKpuR-c1UE2OSygcjveGg","stamp":"amSEVnMmVVU_EQrcIITPv4Ev1qxZiKRbYY43Xli8QNtL9Cdc8qbS3FVsnxZ1Z681N4GE0z5I_dI8BraZfJL8Cg"},{"choice":0,"paper":"TDJtGrYusTp0CF7D7Sa3GaTUhg3zx5wGIcXPEW44W2kJdweu7j-Pvb4cenqX3ryvye2zxBKkyS487W77QnldS5RZItn9hyq4-Ybue8A-luD75kf28WJJEW7rnKfbisg8otp8XOEqSJUesjtSVDmotumqZX0e6kkQfvBj3s5QlHc5f9ateegECT2KazHnd4w_iRcfMNF1hmYAY5O2RyCEy_TrScX-JNNZYRgi9Oik-DJO0DYvinUCoPLmMMOmAyIaHKN1KM5AOeKVIBOI5Y5uM1yWd5saaQJW-ZjrU9zqhqOdL_Zy_SGCFlzOjOVZKVM2S11NphBnP98YcXMrfgFNVg","pk":"BPVPvDAtJIYdQfivdLYFZ0g2M6b6tsq8BiX1tununxsLNkf1LPAo08bK0D85AHWrv4QQgz0_VhVTyXeqy8rnHh8","prefix":"7CCWn0PLSByqqn1RjSCI0BJHWTqkY24w2FtoRZQ3ZAY","signature":"I3y8ZGNmNAjoUGQB4mmKVecHO2RYzuXWGqBQlijHuJOm2haaqobR9JzNH6P_t20YUAcDX-s7vBrQ7gs6hBmx1A","stamp":"LTtxCM7w1nRXvqYYLCCn1Hc1FAmJAx_aQNNIgzRJmNsfEngjfXwDjp6OEnHS7winwTbRwuMp91LaTBcieyboAw"},{"choice":1,"paper":"VaXMmEa_plb6sYKXZzxaMHr61jgHFzFcmBmHaQqZTLDSHwqrD3ok8-aVQgByKo4IBRA3YlvCefPX4oyoH51xkH4764--p5N_3bpVZXT5JRzfIZ7e8oIJRvIM70cmP0qxGVysVn3NKxIEKzduyG2TlX9IMzB67Pr2dF1LvCAtuWK6Vywz4PVhPtDYt8CMTTXcyhGieORaWF1mruCkhaE_yMe5KZdYnafDxQBg6srYDmblw2JVvCR1BrWSe8ZY1hfco3Gvw2zONXQ0hDu3VO-IfQJx77IQlhaPIP0HXeEC8K9dgCtTv40bJ1antGZF9KKoZiVVDLB47Kmw0z5TYAITRA","pk":"BNG2lDzSoWRvL_KhE5TmnY_pVAGwPoXRxIDJz4p6VktXFG4GHLs2m58DjHthKXdnzfEIKZ-iH9dBJXzm3XzTXJw","prefix":"ki1aWwkAd_Xpcl3VXVfVaQjSdjkvZG3XYCGxk4z0Aho","signature":"EWLI8O5d5_atIpYMkDt9w-BGw4o-DJlVuJqqiqZIcSVLYU9X2L6juZjN4-atgbamLg6UBCHZfBwTdaIIfyI8wQ","stamp":"FFNce_VKoVzCpIxv9iTMG-OaE6jSVwkRFr85s50xZnsnt6n7av0Ri_ddNSSydx53fyMj0KbH--Y2ssZmKrBZBQ"},{"choice":null,"paper":"HxyAtp2FoGSizslidxY_BEQRlNEJOG30DsA307JOVswgyQ2oMc1JmMPSCrkEuD-rlfz-xzwkvzVHSfSaceXO0MN39_ADinZ7GNfMwqDCUE5eNTGhAhHOzDQTDs09J9Qf02GuBLrJDwMkBOYkzHnaVxk9IrF3htQ0y-2tiVobtXrWlWKmKTT5iINk5g4z_Jj7COwDcCPkjOkwuiBN0KfK9wpE5IdvjKntBftXV3H-3bTfcHxRcFkGNZYUD0d5gCxUH82RUh7yvbTYsvVzO80hwoz1TTVhEnPl-kUYG789myj0NYSMPn7SY_KQLM82_vkPws91w0abjl6zCge80V5wMg","pk":"BCsXpzMpyQ_wOlyhzZBuZA86u_i_XUR3UuqDBSkzRbDSs7vMEY-fgBNuF21YuuJtvKGyCXfNLiYJ5xNzu0381DE","prefix":"aKn3NYt6b7HVq7vrwaraiLp-qlEjhFZ1xMrZTJ22Wbs","signature":"et9RYnvPL7lDvzHJ3E8QGM-TpkLdtMscEnImmQrqGVtAjUhcYuCaJb4Zvrg4F_aZDkjAbYozWSOw2QMPb7qUpQ","stamp":"ovYqlgDWvigvymPTAssamxDsQTj16MVQeYILmCrVxowFX2YhOuqyLNOXprQKu9ckeIi9TBMTmLyXQFgN1YNoAw"},{"choice":0,"paper":"lIfFkH_xMTspwVNMwVBhbeSjxJGdlOlji04OXpzSvBRQIGPdYo3zmm19Ki3LN8fUgQglCQsopjVg4xccoeCdt7JeM9KabHIFo7pVHImQt5U1vLg0WgdTK8sq9so2H6pw0tBl8hvMZ750GK26MzDA2yEnZcZgziFblFPJZlFbpxZ6RMQCeVLZMq7Zhoh9Kv9GDtJNlM9CaWBLIQ4o0SPJwQ57f0zBlIAj1VGQCkFC938cM_9kn3sp_MKzV_dYQbpoMHvD7JaSgXP7VhPLG8oxZqthkXVH0tZnI7oiEewItrOb9pI4uIRUbTsadK4kpFy2RzevhE0Raa9s7Yhg7UXDrg","pk":"BMDuxZ0cIGCt0p7w6bZ5emBar_MIXrZJc1vk1IcnHQhDMtPLRL9gzhJd5nofR-ptoPdnWoCzLZVJeKpva0nBU18","prefix":"QOAQaM7Hg8DFHWS1V_tj3W-KlyctQpWUm9hV1nTJYUs","signature":"aTX6GHHiL9biol187biatWlgsuiti6zxnWSoRO8C2uJKFYyWyNnexnJQ9iUml5Xo9WwxaHVFysBKi9MKWYLymA","stamp":"pqD9uPYmUk9rca7FPb_1upHdE28LzcgPgP8cDdAx-f9nZPW7cTTIjIueqG5gXLRZGPhhpI4QnZD9Gp1G1oDiDQ"}],"blank":1,"electors":6,"format":"plenum-ballots-1","key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAn8Ihs0lFDl5oO1Spp7ky6tjhwJJTnkn6WXgSg5Jhg169r2Vie1DMzmfOWu7RSQQIZKuUGriZVYwZzAXNcLuT7bBaRgDe1PBV_tvpV8mruGFIpKe4M8ARpqijawCovQCt51j61XcsEa0xHLeXrzBeqwyqkbUBwPfmjcVC5IXR9MVsosNEOMGymPoVO9mNsJFL2SrWLT3Y-tIuIMrhlOB3fCjnlzuFt_1XUXnsyESm6vqNTi3ZIPl-AlIXfUP0GbtAE-qJVurQCHxxi8F7F6xB4D61cnszoUNPMXlSAiQBtkZc9gDzjDsEf5hLLDC8sz-NAiz1b-ocAnCllJ_uSulH8QIDAQAB","meeting":13,"papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"poll":4,"question":"Discharge the board?","stampKey":"MCowBQYDK2VwAyEAKE8y7GFyA4TIHN5BlC5MpltsgnP_ifxafWBV6HDsEaQ","tally":[3,2,0]},"by":{"id":106,"name":"Member 106"},"closes":"2026-12-29T15:28:06+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"secret","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":1,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-29T15:23:08+01:00","ending":"voted","id":4,"item":null,"opened":"2026-12-29T15:23:05+01:00","present":6,"question":"Discharge the board?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":6,"votes":null}],"previous":null,"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"57f6f0b996f8834e04a5b6fc5bd7b73ca483afc650b25aace239d86a090c3691","isChanged":false,"line":70028},{"hash":"49240d304cc99e615840a4ba88a57172815341bc54921f2dbf68702f7774fb98","isChanged":false,"line":70029},{"hash":"39df576544b4dfd6221c6f8ae02998102730bbfe2ff6796ca07b925e22a2ea4c","isChanged":false,"line":70032},{"hash":"0ba568f3046285adcd482cce38496ce138d0964fed19bc467487217898df9fe2","isChanged":false,"line":70051},{"hash":"b4617b3ee13b4bd0f5d8594cde4c84e201e5707ed0ab064745e90644cfa5f91f","isChanged":false,"line":70068},{"hash":"7d7db784b13acd80f792991532723ecbcc45e04c7a337e29167f829fe996059f","isChanged":false,"line":70070}],"version":1}', 'MCowBQYDK2VwAyEAOcKkvfKyv_xeAbK3aLwi8nZOlrdfLDubcy2cupxfBPA', 'ITNpGZSJUtFcxMSscGZ6kzo2bZLRLCyeFCOlwGw0LCQzb975ifDdoaR53_Y44YFMN9kccnRnYOK34G1QSORlBw', '2026-12-29 14:23:09.679858+00', false);


--
-- Data for Name: minutes_note; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes_note OVERRIDING SYSTEM VALUE VALUES
	(1, 13, 1, 'approval', 106, 'Member 106', '', 'MCowBQYDK2VwAyEAOcKkvfKyv_xeAbK3aLwi8nZOlrdfLDubcy2cupxfBPA', 'SgF-Qooox1BVA3Zrl5qlpzsQ0CeODDHWClS8A0pGim1J8mESrPM7Oabi2HZXA6wpcsPZlWy-4WE4rsmjuGiDDA', '2026-12-29T15:23:09+01:00', NULL);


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
	(13, 107, 'Member 107', 'secretary', 106, '2026-12-29 14:23:04.49633+00', NULL, NULL);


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
	(4, 106, 106, '\x4d380b97f29482dc14f523a584196d9e1401a0406ad611ee613dc8e2119d3133f6088681801fa9d5304ad441956cdc1e6131d4b42e004c8ca8e7f2c2a599bd2a865b814a6389e47f3b80dc28491bb289545ecb2b8858070064f46c1cb00434718d397ccf8ccbdc361a50bf40f298d99d288778268ad449d0709c1d27edb938c2671e82de75f300f1ddd7b275f6b094dc9631f03d81214dc6b93d2c46d99ac860e9d811cdd556fe4153b064cdbf2686359255d74a39cf80b323981687387f3936106a7a3c8ea796bde002a76b716880eea2fbb92d2736394b3de22cc2483e76bcfb85d69626708e115d2dcf8cd419dd26babe29498c5d339afc0f913e7716f7dc', '\x5406e0d3fa0a43b53084412bae23b2fb21d72d4d1613821c324cc1ba0bc8474c4ca35f64d4b9cf5d2b770e1345bb2b9124afac277049a6a8bdfb4ae99a3ed59ae158529fa91faaf347c65978b663dc5e372cb76789770caf357bf3a2fd0a1669831a368c96f5d50a12571dfb9478ce200aaa862a6276662dda415bcda8b800e366fb0400508f430afe7ee99d32fcec0e1115430f40b8fbff6a3c9d8c05e5a4316e249e086f18e756ff70561bd150556626ba76eb23efbd03e6e9f5f2e1f89cf36961690856ea5ecbfd9e3b7b4c1b470a717f2a6563b896ec3c3ecdc3174576a7f2e901dbbc386d9f4efd7f7aa59c33526cd915c438c5dc27c24ec69750cf90ac', NULL),
	(4, 107, 107, '\x3d19cd7ed8aae37c20756ad1c6d60c9fd9a6d122388ee770dce94570b212f04bd771e6c742af2751bac9f05b0976c2660be645d2fb83939ed953ffb9c0808d7f2a355dc2a08945eb19048f02039693dc438a592b7f7d943a8cf72aecfdeec86fc811577fd739f8907a333bb45170aac23caba51d7f4f8353b95ef37944723d3273b4dcceeb7b8187731063959fd23be6e0f258ab869e3f18e4babb6394f3dea10004978e14738bc1e1ee6c7ea1a418c591468b2ad1f6897c1ac7ecaedb333b4371024e6d0ea1a6c409215b4a4872233c60afbe5976e6e1823cbf57420b268867b9e2a9e24ef0ceb9095b5253dd01cb8c3ab53d060d0f9b8a581083a0165b14cd', '\x74f8f26ed89854fedfbec3fabca62041c36a3c6d02bda2c5c75b993c06c9726376a28f9950f809e285d234117cb359256c653938fe5a71f40755ed8eef0d7fc9fe44a993329c145c28af8281f8f75030d4d613b8c02012f2ff9d12d72af9a6ce83cdf39ef1d328df9586deb56bac3f5309666c1e37b6c504e25fc1b8ed83afb7f738b3e1ef73ed32112d1f33806edd485552bb03d235ee45f765233f7d6f6f041c9256b5b5b8ab97616002c05e64f2bbdfe65364e25ee9a4075bc673a6932c16afd662a51ff785c5d555eaade24d854995671db98ee188848f4844fa2998821f52153e253e5da0a1a27d12ed0e938c2a85ffb2030c0c04e988b4cca0554bf9a2', NULL),
	(4, 108, 108, '\x65ab3f9a3de3462141b649946807ff06e73afacf107a2bb3db006830af0d37172550a9adc770299f69705e6cc14232afb99df5aa817b95f5edac3765203a59e6eead1ea3816349797b9988d696530de5a6c2e8df6dcc8867dd78d4152ee7fd2a58d1dfb287eeae17525b5539133bcf6e48287aa97ad53de59b5e0eeda31d30fab9d95a7bb8ca195ecf0416ec71910b7ba74f0af07ae4ab4240b26cc0771d078aad02030d932b74cdc4d69e292aa118f72a7c8fc9719409b6ab21799b51b7ab2c93fd5a8ee11b3c1d0cfff26ac4545990ebf1d5a38887775c7f92618cbdfa444bb20d5466f92f101f65d0d389ce5d64b46ebf1140644f4ed2fde3e38f017b3321', '\x241d24595f2622464da3dba9ad8b90e3d7c6e46dfd748580c97333f990f8b062a71d78f035131730fa2835b6d09ef37fe004f7c4f4366fda1f1452d6dc78c3b3e27a03c65bd31223ab8e39ff89f50ac81aa58d0941a437cb8ba028e9ec9cd58e98150b39312373e762770afd8a71fe1111dd8b1d9a7d4bed4b51cc358e1b34ef2c854e77f52b9a5526b88c8990c12b9a702c0ea4fd7bd1278975fa80fdc74aaa5c2217fc4d5def22c1181d4c0268d998de65f64d5f0b1e90fc7a55f365d4a1ce066b01abc00572b416157a8d0084e3b2ab15d5b7109784f09bcad132536dbcc29b0d847a0f590f699b76810e5f2d9228bb5b746e70a7e27aa9289cf00758c62a', NULL),
	(4, 109, 109, '\x179888396399f7c186d8c06b07ebcdc19fb359a30f4b803429296ac456f564f5f64c9440cc96a825892714f68d5a6b29b3d434baa3a25ee0760991663e93eb210a2d23d9333e158839e92d0c5c3d70f1a740e7b0de098cdb05412ce753402d288a724b78031c288463641f24e8fcfced5ea8c4e627f9c5666ae370f1985f4684265f0378f9a605e9882f9b319478d5de0765601f6e9534ec056d2b5050100ef42c876a92dc1dc4ee10f58b8fec05e0e3157db03ff0d4f719e5ed9436fd01811589686b3c4e24667dd6454f50d9effbdbe198248934b2d0af42222beebf651ab2166345d6ef28ef847e7d5c652b465d3360191a4366db93d579f4a42213059ca5', '\x78b5f565c1bfc0ccbd7d85ead1d082be89c09e7855514ba57191f923c3e106fe225616553c5130379a37b11b08866939ccac585a18cb35189bdee448562c47d04bd5a0ef4d16515237e93be719bae920e89e8c768180200d931c96d8e3162cf6b39de285ee777dfb292eecf4bd19256515bcec195aa69bb92893787025385e158d65a3d74759b7ed36a19ba7823e3f6d9efd7e0ff06eebbddab8ca847853aef8c83f29c26389fa4e7363aeb8077519f9f24cae6d176628e00860a7b5a55aebbb637a28306cd9b5e679ea42be68ce131befc12b4aec59323b921430eeae23d4c39800ca9bf86c220e5b8338c46ae51d0a96fd33bb22690f9b0b5bf03cbf01ea49', NULL),
	(4, 110, 110, '\x16288619d93e5aede4ef32846729d620a5c8abb68937e0a6f7f08aded5e266ff6d537d2b67ab7f33ce6a1b525de61787ec8c29f784aba49380e8ba8073f30beac9efbbf5391d25ae4a770f47a78b0de7bcaf9ad9aa260a5f864a4ef23a92aa2044a651e4c71d2760cc5878ee71b97cec58f5fa238f5a8d3d1175c2a2b3d26e05638b1a242e31ff5658645a0b684218cbce0a4f3968db001a806581260e0c559b508a3625b21db9a7fe2d0313a3436cbb4c56af20388c6b8e1d66f75f2cc3a3f00938fa6412192bfd389da00840b648a35da9477ab055c99f8858aa15c90d6475e6e6d59e1cbb3b7b7e26368ed3f9651e60647477756c6299f3f8a5f07617983d', '\x5a221b10982c0f4a6c5fdfbf38d17fe83d9f42b2156bcaf1e6579a3fadeeb38a27126fa3908c1eac0cebb630748592696ef22de38f3e8b2fe247c75c096d40918cc5ce2ab3889c2358b2b791a8a99fba5398865441708ae7913521e54a494f67a95246a1d1b3e0a6283774173a1348d12b70c5acb26978eaa6ab2dc3bfb2c72c975153a2517a088ae3d6c80c35c3b2891e7ed1f7f8b75beacb6b9ebd079e1fce7d64d2392d358183d1b70eeea0e687206db3f9b4cac0caafd5dbad668c6ffa78062898a71bdd6bea490aa17d5f2b1c838f06d13fb4c39ac71b023b016f901d455f1b207463f937b06fdc84505efacb2b26add465acf89e8be34e89fc4394a3db', NULL),
	(4, 111, 107, '\x45dcebc6f0c1628e94149863e385f4b95d559c8b9f1477be89613c23c9bf609cbe8b56b29b351c47e19404875fecf13a18e7283605084ff207333de3cabeda79f7127419416bc51c8501c99492a92b6a8d6303d88baaf22e5ed63ad2bf5a15dc96005d815cac736530053d9797cf93b63a43ed93f3ff21afcc0ce57550a0a3f4c12d66823b67228ce81072ce3013f590bc75b5df8bd450f617475043206fd8d273c3630217dea5ff8501246c3157cc87300b063e9eed281f6931714c053fe23c1e7d3c05f195284d9f6e6d12816496fa2f8a40f96176c4143e2de4503e40700d41ca90666eb665841c711df20824c248d0a887c8deadc2f1d0def874d788bd0c', '\x985b5e850413b9074fa9addde6602982c0d8ab963e3aa5b8fe835412d6edb94e512e55519203a06169a6aa2630a71086da96506403cb83d0635c14b2aa7ffb375e6f0c828a6a2a485bf0a7795268886cea2e2969b076d8c3b30ac4c2f7b072d0f7767e7c439bc67542d3f8f363b12be324d694ef250efa74e3944e6f3532dc984d98d5e7678dd1c30d17b1dd1a2c37fa602400b1825c44db775b742a3e2bc7d318bb97946d1a03887c1a171725faae052ef06a954953f341ce2bbd87774901c157ad34dd7994e5fe5f73ddd167e1c2d01527841644a7e32e8f47f2e6cdf992329721dcc5d43d904fe2b7c2b5b710aa22d2db08cdd1836175e131ab23904af4c6', NULL),
	(5, 112, 112, '\x7812791c2358d7c7164954d4539a092dc42be8898825239293994057e814e26fb7f3ebee761ea2f8f725005c04be2e3f71e568913a315d367e0b4d0030e76067b299fafc44d20115d30da4b1e7d40e3fbef60810dcd2dce7a19322d68cf93b5b6c1f64b13ff4c3dfb976cb224360dd8a9081c7ebbaaf6f6fe3faa0e33f1a02434ded1cfde78a0ec2f21cfb7940c820d675d76bab2931c8eee5dde5c012cdb4ac83b53e31dd375e8ed9b111cc0f41d3496c7b9407206d5effd48fb817949bcc534caf445d98039226584541840b5198b1849174b5af29b857d86f6a9a57fddff715cc133ed3c7046a75a8217edc7e96e1f60a2fc534fe8d0bfbaff64927908fda', '\x58b1712e852431152a3c8647336269d6ce61af933970b479d35a7c202dc9acff0390953fc4270ca1c2f7b7dfee939e425a677250c32d97f8d58e0413afb8050ea9a5c804d24e7937b847d1e7b96021c8bb80dd875346a96c6e5b6e6baf53b24af9dcfec00ed1ff336257115137e426408727b21009d85095f6cb2b80227803d558afbcd46faebeffc2298cfdc6996f2bd13e53c3d0099077fcee2dfe4ee606da0dbcaef9e4f0e0113dd544e541d5d097822c66a8ef62d5257e3c5701e32936c535a6da8a17940436bcf11d154985d4dec05d0bd9130bc904e50cff2b84d438f4a77407b2ce7d81d16ed889b9e4b34c6f5d5ea9e68e3da1ce412fe76777ae9c49', NULL),
	(5, 113, 113, '\xcfa325dcc8043b4077eebb73c8e7330bbb5798e6b213fd0b5e37deeb67a367958e9a8081ab769cb4d224895c996318fe31e6779bf96354ac1cf6d6c63ab2f7ea7bdb15985c9572849776cc2f4e801fadc06ad42d7847af0eac7a72c360da631856da3bde2ee3e0dd6ab1a40643daf244a7e41457e6434d562d2b3600b91e5309012cecc2b66ef7b05958edf43c906d4aa26e644490e56dc67f74280d22777709c4836af13e69e404dff18b39d7d18a96ab6ccd5fb399f7cf8eb5f66a2e4d8b37666e38d2bfb929562f31acc2a6a9ae6a3b523e221893397e06e97fe4341a55f651deccf3e22cfe715f9341126cdf187922b08bdbaa933bf023d7dea8d47dce1b', '\xd1086c35d8a1d8fdc53f3af68f314fd82affbb3fbf1a6d1a7fa34a82b4928c55744d9ea4380ba8213f0b3866aac26f3d9952d85080231ad9ece1f48a7db106f30551e0e70a7711cc5ea37152ef49099cb4fb29d22f673c30c0fdc60c9d8ebf64ca660cc2b0df96570400a6d391b848142b9b99d11cebc539c9163b203bb752a01f237632c4755c11a6c743661f0d91a0462764f51b17f625456b32801bed8cd72dad6c3668021909a956d62990af2337c456dbda1efb9da802a1eb1ccc956a262dbafa93a300fadb7d50ba72af9201149b8edcfd939162b2af30c4773156c9de6caf69f7d9b845832ae2f2fbb477bf4ab9e083fa821f778828355695a3ca098a', NULL),
	(5, 114, 114, '\xa7150c8e970d5af5b55efcda12d7f30c8b3686494d7a18a8c7d5481c2e6d38b70e770fd35bef678922666f23592f0050548cffe6df7968380b468050bfa3141cd299d4f69f4b49a2b055bf5429b81e74d4239ae7185bf57d619df7a83ad2ad45a374b983ee3c2119e15e3b3db7fc1de258b9063a59e15818a90e9ca41e46fc1155525deb5bba5d4573f081b2face76a26a68bbab24d8431285313f0eccbd14f4a6c2aef346523a919dcecd5006197481a81dd3a722774f12a980d8237d6d9c834a37d80afbc1214a52f8069944565d2a2f0356e2d27266672340885befe3cac5e418c598b5c26aff2f1a3146142428bc6e56d289dacad65c000cb8dabb4163cc', '\x5503fd3fe0b8b64b4dae5de18b33777c591877e7d5bfdf2c5926a49c35a6eaa34c2eedba89db795e5d544177ce8aaaae9c379e0885855e75851c447dd7c8b1b866163bd8f2a21ced0e3322ec282820402bf423a8c02de6927adf5a49a130aca38f5e395707be12f937f0b1ca0b0050c3a7c72d0a6d3aa13632471e162851a123d99023797ba299a793479e025dbab285c1d6d0fe1d5fe41ee3ae9ce92de9f98b4da2cbbb0cc7885eae39cab9f7ae156d486870b92b8f94cca92ae6bf5548202013698a741f7a9ad4359acf39bfbb10d126d41b2cc0562e399c56bbc7e7f79539a80ac2afa610a0fc8cf53f9dcc6e94ba7d949a48843388fb100dc06fed90d542', NULL),
	(5, 115, 115, '\x8437c5b3c2a27d287a0a604ebffbe9a9d16936d33fd3ebe510787d9695e03072cfb29bb4990ab86b0e9f34f389e1d8c7b6d8293e5930ce44d1d8884c9b7eb9e68c6ce8cee69a2af24581dfd2e9db9f47b27d8b7e57572d2242fcb3ad8e179530906b8f6fb371f5143054d9dd5e68bcf914c900499a1b836349573b32a5365e1e5204a3471d669a1369e50de9ae8dc7903d7d569075738ecbb82deff0eef668a990529f9403c5c4d7c6aa3a657740be2bd98f5237cdb6bb8292cddd8b3e2d1fe877fa130a8b4c8e4c7bd7f8dd0a00740fb6fee0fb91a6693cfbaf9e5fb45d24cd1ff253a5091ec18de6a737c3e7f16c12d965f39c07ce9833ab9197252e1cb43b', '\x18ac6408207d0eec47994b4c7af4a0755593c7dddf536398d35b53ea88933c692f15261e6e82fa4dbadb3ad1597de520d732817138124da1b77a4ef884a6247583abffb7e5713b9402ef6446be2e8a976dffb9890ac8201d28be64370e0efe082cbc5c71c011335e94e0fe6a61f070b4381de6834e5cc7acc18899ecf06b2debf39429f2a067a17a1be98cfd76723c87466b311ab51e4596d9059a3634251d50d535f02ff74d05e2b2f69a951468c86837f26f79b24311f3e4cd5e1c422d5ea7a787128d85efeeb2f61d9f6f889eb874b71cd1e943193da7390ac09ae1514ac039521ba847d1bc76db2e45acfac1cb98b9446e9fc40ddf77c4dea7ad6d0e1969', NULL),
	(5, 116, 116, '\x0a1cea25b248d1d1f17d5828ba386abf3ad68a81a9480a9c61ae81dd47361c80670b21ef0dc13e7d8ae519bb68eda41fc39cf5d0025f2dd6823ba12d6ac05b3f9570bf6695f764b971ce92edde8c5c34fbfedd8147432d6c79b24cfe3d7aca6e790bed7fda3c691626f7cb6755f5634f94c0798f12498e6c22bf2bd2a8dae5a2b561673b47e7f050102079868e872606eb71c68a7d257abbaf3baf22072aa7ae771c02004d9f4bcf7b3e705bf6c7b58d651c2296e5efb959c5a190a3316816e5dbac0a98af56a02107ed53d76cc73829d8f93f6b2ff6b1befeb4b09edb334d479b898805c7555cb4e099cb4618d7768a36528c7578f9ccb545de4c02939ad074', '\x7bdabcd6b251bf79dbccde4ba99bad6a403ab2c7b21b7b74306a796a668078bdc8cf15c4fa0ab240728c73c947cf41206c47bc08586b1128bf7235c8f50008d43fa1263266fcf709ae441547eec6f75273feee18a111e53f3c9841b7d84f86590fbb49a4814b12a97a5cec759e8e7c2903901dc4a8eb5a496985b5c525d1c937ec7cc66f366581ade4f544b13f6781c164ac7d51146cfd8fce671f244c5ec73203ce4ba47040ce3e8833e3d0e044104e0b6979d0602ab115f171f1b962f6bda5c8b8092081a70a135662ed9591f48b0241e8bfa75a1e3899a32febb810c811d9b65973569f10f98cbb566d17910fefc4ca5805000b2d99f21de6079e86af5b18', NULL),
	(5, 117, 113, '\x22c317bbbfe43161ce56ee922d5f98b8523f2fa734b3355134b353938ae6ff3d09521f2272ef9fe3a8f984258d27f01240653196e12230bdeef15f9e493230c67133fc656621576a8fd693332fa6acbd3a6f40ea5cac1d48510314e4b7c7859d08bc4f43b7510764048fabbbc8f7da115724fe252f829ac7e7fe0c3e7d366ce2ac7c133b012f8a8c9c9bde02ef85860708fe603a812e9e83fcc3abf144dc3cb7f73332cdf00f37bd83e89ee4e2640cf53b6970f11ffa34550b1c229bfb437016e1548c1925d8ef096860f79b8dff95ae435bf4b2e52d7794847414407a99ee96ae5ff9a53da02b480be52f06518481add9f89b43bafa7ff72a3deaede034e0b5', '\x1fcf7ab8bb873f3fe38bf77dfa1cd155bdd4c784a84613f5cc0f4ab869c3f6399131f514337a98c43b8d8ba53c84489520e119c3726393d849290675551e318caf3e0257e46b318ea05e5dd7752271825d892291a5506bd0caed80363e361fe306895e29a5b7230d4c99f273f48cf45172222b28d9e20d8b18a23372fff1c96a67178fb5ad8555eab23f8ab35d10d25ab1245501c6f5e3d8cf5802a1468f229962bd98c208f365593797d04b4d6cfe3459ff9e9f3b2488b3512b7e4064227fd6816f389f01d539d596ba6ac00fe2ad43709104c2b06cd50ff1c6b5997892eba26bb0f5de50072da5d77a1453238e994b730b72d2a4e1c63c40d64b1910ba0c3c', NULL);


--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 11, 'Tea, or “café”?', '{Tea,Café}', 101, '2026-12-29 14:23:01.681118+00', '2026-12-29 14:28:01.681118+00', '2026-12-29 14:23:01.881839+00', 'voted', 2, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 12, 'Tea, or “café”?', '{Tea,Café}', 103, '2026-12-29 14:23:02.700224+00', '2026-12-29 14:28:02.700224+00', NULL, NULL, NULL, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 13, 'Accept the accounts?', '{Yes,No,Abstain}', 106, '2026-12-29 14:23:04.666079+00', '2026-12-29 14:28:04.666079+00', '2026-12-29 14:23:04.914741+00', 'ended', 6, 1, 'motion', 'named', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 1, "of": 5, "yes": 4, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 1, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 1, "tiebreak": null}', NULL, NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 13, 'Discharge the board?', '{Yes,No,Abstain}', 106, '2026-12-29 14:23:05.888261+00', '2026-12-29 14:28:06.317549+00', '2026-12-29 14:23:08.663963+00', 'voted', 6, 2, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 1, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 0, "tiebreak": null}', '2026-12-29 14:23:06.317549+00', NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 14, 'Discharge the board?', '{Yes,No,Abstain}', 112, '2026-12-29 14:23:11.072123+00', '2026-12-29 14:28:11.424043+00', NULL, NULL, NULL, 1, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', NULL, '2026-12-29 14:23:11.424043+00', NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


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
	(13, 1, 107, NULL, 'speak', 'On the accounts', '2026-12-29 14:23:04.524404+00', '2026-12-29 14:23:04.571414+00', NULL, '2026-12-29 14:23:04.571414+00', '2026-12-29 14:23:04.623202+00', 106);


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
	(13, 70028, '2026-12-29 14:23:04.113802+00', '\x57f6f0b996f8834e04a5b6fc5bd7b73ca483afc650b25aace239d86a090c3691', NULL),
	(13, 70029, '2026-12-29 14:23:04.113803+00', '\x49240d304cc99e615840a4ba88a57172815341bc54921f2dbf68702f7774fb98', NULL),
	(13, 70032, '2026-12-29 14:23:04.360226+00', '\x39df576544b4dfd6221c6f8ae02998102730bbfe2ff6796ca07b925e22a2ea4c', NULL),
	(13, 70051, '2026-12-29 14:23:04.914747+00', '\x0ba568f3046285adcd482cce38496ce138d0964fed19bc467487217898df9fe2', NULL),
	(13, 70068, '2026-12-29 14:23:08.663971+00', '\xb4617b3ee13b4bd0f5d8594cde4c84e201e5707ed0ab064745e90644cfa5f91f', NULL),
	(13, 70070, '2026-12-29 14:23:09.132751+00', '\x7d7db784b13acd80f792991532723ecbcc45e04c7a337e29167f829fe996059f', NULL),
	(14, 70079, '2026-12-29 14:23:10.738084+00', '\x73ecfa1410a9fea1be3deedc97e93b788e8c89fe0c122d34313b4c2834ef99cf', NULL),
	(14, 70080, '2026-12-29 14:23:10.738085+00', '\xfc2083290be0f9a396557a59a8447d4f9afe62f6a90912110f04006c6ade4529', NULL),
	(14, 70084, '2026-12-29 14:23:10.828104+00', '\x8c0ded93f6d7e08f65cd87d0938b59560b23ab051a8c24f8322996b94bdf3a83', NULL);


--
-- Data for Name: sent_plan; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: shared_minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: site_member; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: stay; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.stay VALUES
	(13, 106, NULL, '2026-12-29 14:23:03.685603+00', NULL),
	(13, 107, NULL, '2026-12-29 14:23:03.685603+00', NULL),
	(13, 108, NULL, '2026-12-29 14:23:03.685603+00', NULL),
	(13, 109, NULL, '2026-12-29 14:23:03.685603+00', NULL),
	(13, 110, NULL, '2026-12-29 14:23:03.685603+00', NULL),
	(14, 112, NULL, '2026-12-29 14:23:10.635354+00', NULL),
	(14, 113, NULL, '2026-12-29 14:23:10.635354+00', NULL),
	(14, 114, NULL, '2026-12-29 14:23:10.635354+00', NULL),
	(14, 115, NULL, '2026-12-29 14:23:10.635354+00', NULL),
	(14, 116, NULL, '2026-12-29 14:23:10.635354+00', NULL);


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
	(5, '\x7ede574cd7a45e16e22d0daecccbd9a8121e714d19cbe58423b024055e5e3698', '\x7b22706b223a22424f552d4944516d486b46676f355a4171615256774771504879394b30772d344d316d3537533942304d32596769576877664b73594d47574e4e342d39507a57354563334f79776d667453454677596647616f75787149222c22707265666978223a2278744d43384b366d6f64316d6c507444374b7945654e74564336376f75796f65514b554d654d6c502d736b222c227061706572223a226766646f69645455636a4f414433664459783765452d32565165325554574559563776726f2d544b3773372d68304f764579517a574932674b454d73394330525830786f456f56596d4433326d345a78495a6867443836315a66306268396f774a443567426c77654e4741737a48516d4b477547366156486e74674a314f4a5136666f5a495249746f764b37684d6b386d323041556272794d5673576c45592d4b396c7864576b77764352325a6a4c465a6d723251726430487761697a676373666b4457543461657556336d56705077542d6666664f5777574a4d396d4a654f4f674c70623043394a75654570465155616e6c4e477a567935516b6b53423444614b50436c6e6856584e5041764b527a755f355f4e68524770776957443949546e6a4743735152334143697a755454584d734a5f3979376b4a65356e3133786845774d565366706f6741355173765369464732425a67222c2263686f696365223a312c227369676e6174757265223a227a69374756615275494b68706b615a4a527747414c6248596c70376f554d59526579767a38446a5a424573636d69354e61553356736d352d33442d2d2d6e556977426542316a4e546f35535f4d595f545a42585f7167227d'),
	(5, '\xedce7b5bbad3c84e1d7b2d7f056c83a6b35c777f8da1f4c1250c3ab63b3f82e2', '\x7b22706b223a22424a72597555446f6c673764533874666d667a6b7677786a644d4947716941456165545538564d715042514e5a7a47486d434467324b356179756e6272327a31504b4a447a7353593167476d50794b5537466278513163222c22707265666978223a227271793663367633586571624467765a675651366965486a6e756a39456f324f424a782d785972374f6c41222c227061706572223a22764a5a664176424f49413664696e5435546e4a67354b7934535845766f6576374a64525869365430766739554c6b445143395347774c564e6e416835454a4d71323556786d397674694561516238675a793446323773515359763757737967456f4e3643385546466b76396a7335616e675374586a366c6b3034396f684571464a77794c4654337a362d6754656666546932657268344f76755355636c5a3631334e39545848746f7356634e527951434453654c4f3168507948434e527965767a53387958614146626e7668767a47474d63347a2d66436e784c7830364a43467342654a303461334c415f6d6d722d54374e6b765a4b727573544248706354616c705f424c506c343332415a757242505670385a2d79575a326d464449766747766a74586b693875714c676b3939584337794c716c6a5a6f57796430776943764637473155674d6c5a6c475673634466583078625741222c2263686f696365223a302c227369676e6174757265223a225f5865385f73374d716832706666386e7a4354646942446e70326b566c44386f375730464d4d496c3675505f68324652377a71766b6c766158634b6549594456492d577a31765f7662566b366b663567696c44386451227d');


--
-- Data for Name: vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.vote VALUES
	(1, 101, 1, '2026-12-29 14:23:01.785376+00', NULL, NULL),
	(1, 102, 1, '2026-12-29 14:23:01.851955+00', NULL, NULL),
	(2, 103, 0, '2026-12-29 14:23:02.728221+00', NULL, NULL),
	(3, 106, 0, '2026-12-29 14:23:04.741129+00', NULL, NULL),
	(3, 107, 0, '2026-12-29 14:23:04.775706+00', NULL, NULL),
	(3, 108, 0, '2026-12-29 14:23:04.81035+00', NULL, NULL),
	(3, 109, 0, '2026-12-29 14:23:04.831806+00', NULL, NULL),
	(3, 110, 1, '2026-12-29 14:23:04.867792+00', NULL, NULL);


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
	(101, 'member-60ff9a97-1', '', '', '', false),
	(102, 'member-60ff9a97-2', '', '', '', false),
	(103, 'member-3ba2fdd0-1', '', '', '', false),
	(104, 'member-3ba2fdd0-2', '', '', '', false),
	(105, 'member-3ba2fdd0-3', '', '', '', false),
	(106, 'member-186e75a9-1', '', '', '', false),
	(107, 'member-186e75a9-2', '', '', '', false),
	(108, 'member-186e75a9-3', '', '', '', false),
	(109, 'member-186e75a9-4', '', '', '', false),
	(110, 'member-186e75a9-5', '', '', '', false),
	(111, 'member-186e75a9-6', '', '', '', false),
	(112, 'member-d472d68c-1', '', '', '', false),
	(113, 'member-d472d68c-2', '', '', '', false),
	(114, 'member-d472d68c-3', '', '', '', false),
	(115, 'member-d472d68c-4', '', '', '', false),
	(116, 'member-d472d68c-5', '', '', '', false),
	(117, 'member-d472d68c-6', '', '', '', false);


--
-- Data for Name: country; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.country VALUES
	('SE', 'Sweden');


--
-- Data for Name: membership_meeting; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meeting VALUES
	(11, 'Meeting', '2026-12-29 14:23:00.913+00', true, 1, 2, ''),
	(12, 'Meeting', '2026-12-29 14:23:02.279+00', true, 1, 1, ''),
	(13, 'Meeting', '2026-12-29 14:23:03.36+00', false, 1, 2, ''),
	(14, 'Meeting', '2026-12-29 14:23:10.296+00', false, 1, 1, '');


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
	(70001, '2026-12-29 14:23:01.167357+00', 'Member Member 101 joined the meeting', 11, NULL),
	(70002, '2026-12-29 14:23:01.49622+00', 'Member Member 102 joined the meeting', 11, NULL),
	(70003, '2026-12-29 14:23:01.560454+00', 'This meeting is now open', 11, NULL),
	(70004, '2026-12-29 14:23:01.560455+00', 'Anything sent from now on will be part of the permanent record', 11, NULL),
	(70005, '2026-12-29 14:23:01.65146+00', 'Grüße, 你好
=1+1', 11, 101),
	(70006, '2026-12-29 14:23:01.681118+00', 'A new poll has been posted for Tea, or “café”?', 11, NULL),
	(70007, '2026-12-29 14:23:01.748223+00', 'Grüße, 你好
=1+1', 11, 102),
	(70008, '2026-12-29 14:23:01.785376+00', 'Member 101 voted Café', 11, NULL),
	(70009, '2026-12-29 14:23:01.851955+00', 'Member 102 voted Café', 11, NULL),
	(70010, '2026-12-29 14:23:01.881839+00', 'All attendees have voted, poll has completed.', 11, NULL),
	(70011, '2026-12-29 14:23:01.88184+00', 'Answer "Tea": 0 votes', 11, NULL),
	(70012, '2026-12-29 14:23:01.881841+00', 'Answer "Café": 2 votes', 11, NULL),
	(70013, '2026-12-29 14:23:01.9261+00', 'This meeting is now finished', 11, NULL),
	(70014, '2026-12-29 14:23:02.392822+00', 'Member Member 103 joined the meeting', 12, NULL),
	(70015, '2026-12-29 14:23:02.522791+00', 'Member Member 104 joined the meeting', 12, NULL),
	(70016, '2026-12-29 14:23:02.539711+00', 'This meeting is now open', 12, NULL),
	(70017, '2026-12-29 14:23:02.539712+00', 'Anything sent from now on will be part of the permanent record', 12, NULL),
	(70018, '2026-12-29 14:23:02.592048+00', 'Member Member 105 joined the meeting', 12, NULL),
	(70019, '2026-12-29 14:23:02.627274+00', 'User Member 105 has been disconnected by Member 103', 12, NULL),
	(70020, '2026-12-29 14:23:02.700224+00', 'A new poll has been posted for Tea, or “café”?', 12, NULL),
	(70021, '2026-12-29 14:23:02.728221+00', 'Member 103 voted Tea', 12, NULL),
	(70022, '2026-12-29 14:23:02.843864+00', 'mark 2718fc6b-07f8-44c6-b496-5812b8e911dc', 12, 103),
	(70023, '2026-12-29 14:23:03.475121+00', 'Member Member 106 joined the meeting', 13, NULL),
	(70024, '2026-12-29 14:23:03.537057+00', 'Member Member 107 joined the meeting', 13, NULL),
	(70025, '2026-12-29 14:23:03.568492+00', 'Member Member 108 joined the meeting', 13, NULL),
	(70026, '2026-12-29 14:23:03.606186+00', 'Member Member 109 joined the meeting', 13, NULL),
	(70027, '2026-12-29 14:23:03.653959+00', 'Member Member 110 joined the meeting', 13, NULL),
	(70028, '2026-12-29 14:23:04.113802+00', 'This meeting is now open', 13, NULL),
	(70029, '2026-12-29 14:23:04.113803+00', 'Anything sent from now on will be part of the permanent record', 13, NULL),
	(70030, '2026-12-29 14:23:04.360224+00', 'Members on the roll: 6', 13, NULL),
	(70031, '2026-12-29 14:23:04.360225+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70032, '2026-12-29 14:23:04.360226+00', 'Fingerprint of the rules and the roll: 957c-6509-f678-36b3-ab5e-b78a-ee64-9328', 13, NULL),
	(70033, '2026-12-29 14:23:04.423157+00', 'Member 111 gave Member 107 a proxy (recorded by Member 106: By letter)', 13, NULL),
	(70034, '2026-12-29 14:23:04.481126+00', 'Member 107 is secretary', 13, NULL),
	(70035, '2026-12-29 14:23:04.571414+00', 'Member 107 has the floor', 13, NULL),
	(70036, '2026-12-29 14:23:04.666079+00', 'A new poll has been posted for Accept the accounts?', 13, NULL),
	(70037, '2026-12-29 14:23:04.66608+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70038, '2026-12-29 14:23:04.666081+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70039, '2026-12-29 14:23:04.666082+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70040, '2026-12-29 14:23:04.741129+00', 'Member 106 voted Yes', 13, NULL),
	(70041, '2026-12-29 14:23:04.775706+00', 'Member 107 voted Yes', 13, NULL),
	(70042, '2026-12-29 14:23:04.81035+00', 'Member 108 voted Yes', 13, NULL),
	(70043, '2026-12-29 14:23:04.831806+00', 'Member 109 voted Yes', 13, NULL),
	(70044, '2026-12-29 14:23:04.867792+00', 'Member 110 voted No', 13, NULL),
	(70045, '2026-12-29 14:23:04.914741+00', 'Poll has completed', 13, NULL),
	(70046, '2026-12-29 14:23:04.914742+00', 'Answer "Yes": 4 votes', 13, NULL),
	(70047, '2026-12-29 14:23:04.914743+00', 'Answer "No": 1 vote', 13, NULL),
	(70048, '2026-12-29 14:23:04.914744+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70049, '2026-12-29 14:23:04.914745+00', 'Question 1: 1 of 6 did not vote', 13, NULL),
	(70050, '2026-12-29 14:23:04.914746+00', 'Carried: 4 of 5 (80.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70051, '2026-12-29 14:23:04.914747+00', 'Fingerprint of this vote: b7af-f248-5f1b-0f26-008f-cf01-a1f3-d46b', 13, NULL),
	(70052, '2026-12-29 14:23:05.888261+00', 'A new poll has been posted for Discharge the board?', 13, NULL),
	(70053, '2026-12-29 14:23:05.888262+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70054, '2026-12-29 14:23:05.888263+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70055, '2026-12-29 14:23:05.888264+00', 'Question 2 is a secret ballot; its papers are signed by key 580a-8a9d-913a-dd3a-785a-8f63-98f6-4056', 13, NULL),
	(70056, '2026-12-29 14:23:05.888265+00', 'Ballots of question 2 are stamped by key 7c4c-533c-049f-36eb-8e2b-49b0-8566-5bec', 13, NULL),
	(70057, '2026-12-29 14:23:05.888266+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70058, '2026-12-29 14:23:05.934326+00', 'Digest up to here: 0ba5-68f3-0462-85ad-cd48-2cce-3849-6ce1', 13, NULL),
	(70059, '2026-12-29 14:23:06.317549+00', 'The urn of question 2 is open; papers given out: 6', 13, NULL),
	(70060, '2026-12-29 14:23:08.663963+00', 'Poll has completed', 13, NULL),
	(70061, '2026-12-29 14:23:08.663964+00', 'Answer "Yes": 3 votes', 13, NULL),
	(70062, '2026-12-29 14:23:08.663965+00', 'Answer "No": 2 votes', 13, NULL),
	(70063, '2026-12-29 14:23:08.663966+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70064, '2026-12-29 14:23:08.663967+00', 'Question 2: blank papers: 1', 13, NULL),
	(70065, '2026-12-29 14:23:08.663968+00', 'Question 2: 0 of 6 did not vote', 13, NULL),
	(70066, '2026-12-29 14:23:08.663969+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70067, '2026-12-29 14:23:08.66397+00', 'The list of question 2 has the root dde9-bb3f-eb40-0eea-cbb3-9423-096e-c2c8-f7b5-3def-5a2c-542c-3995-96d0-a79b-acf3; ballots: 6, papers: 6', 13, NULL),
	(70068, '2026-12-29 14:23:08.663971+00', 'Fingerprint of this vote: 94d1-e7c7-66b0-9720-8d5b-1980-fcae-d236', 13, NULL),
	(70069, '2026-12-29 14:23:09.13275+00', 'Fingerprint of the minutes: 4a15-721b-e3cb-0734-e48b-1219-5768-9777', 13, NULL),
	(70070, '2026-12-29 14:23:09.132751+00', 'This meeting is now finished', 13, NULL),
	(70071, '2026-12-29 14:23:09.557951+00', 'Digest up to here: b461-7b3e-e13b-4bd0-f5d8-594c-de4c-84e2', 13, NULL),
	(70072, '2026-12-29 14:23:09.600679+00', 'Digest up to here: 7d7d-b784-b13a-cd80-f792-9915-3272-3ecb', 13, NULL),
	(70073, '2026-12-29 14:23:09.60068+00', 'Minutes: …/meeting/13/KEY/minutes (KEY stands for your own key)', 13, NULL),
	(70074, '2026-12-29 14:23:10.469474+00', 'Member Member 112 joined the meeting', 14, NULL),
	(70075, '2026-12-29 14:23:10.541951+00', 'Member Member 113 joined the meeting', 14, NULL),
	(70076, '2026-12-29 14:23:10.568278+00', 'Member Member 114 joined the meeting', 14, NULL),
	(70077, '2026-12-29 14:23:10.60251+00', 'Member Member 115 joined the meeting', 14, NULL),
	(70078, '2026-12-29 14:23:10.628159+00', 'Member Member 116 joined the meeting', 14, NULL),
	(70079, '2026-12-29 14:23:10.738084+00', 'This meeting is now open', 14, NULL),
	(70080, '2026-12-29 14:23:10.738085+00', 'Anything sent from now on will be part of the permanent record', 14, NULL),
	(70081, '2026-12-29 14:23:10.822516+00', 'Members on the roll: 6', 14, NULL),
	(70082, '2026-12-29 14:23:10.822517+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70083, '2026-12-29 14:23:10.822518+00', 'Fingerprint of the rules and the roll: e04a-dacd-1f74-8dc5-0a49-eb20-7593-7c7e', 14, NULL),
	(70084, '2026-12-29 14:23:10.828104+00', 'Member 117 gave Member 113 a proxy (recorded by Member 112: By letter)', 14, NULL),
	(70092, '2026-12-29 14:23:13.51267+00', 'mark 9e9111d2-aa12-4d70-bec1-39c2c02bfddd', 14, 112),
	(70085, '2026-12-29 14:23:11.072123+00', 'A new poll has been posted for Discharge the board?', 14, NULL),
	(70086, '2026-12-29 14:23:11.072124+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70087, '2026-12-29 14:23:11.072125+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 14, NULL),
	(70088, '2026-12-29 14:23:11.072126+00', 'Question 1 is a secret ballot; its papers are signed by key 0e11-5fba-cd88-a3f7-ed9a-e625-253a-9332', 14, NULL),
	(70089, '2026-12-29 14:23:11.072127+00', 'Ballots of question 1 are stamped by key c5ea-21b6-80a2-fa4e-ae76-4f2f-b12c-0ee5', 14, NULL),
	(70090, '2026-12-29 14:23:11.072128+00', 'Votes held for others, to be cast on Plenum''s page: Member 113 1', 14, NULL),
	(70091, '2026-12-29 14:23:11.424043+00', 'The urn of question 1 is open; papers given out: 6', 14, NULL);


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
	(5003, 'ihm4w5kaVjsz3dXgolaerQ8BxBFFK6_aqf58W5l6G26DPAqnzgpcfA', 11, 101, NULL, NULL, true),
	(5004, 'bTXMq0iVEXrBcyDJcOjpZ0zgF2-MbyJ4hJ0d9VFX35953g3ljXigzQ', 11, 102, NULL, NULL, true),
	(5005, '8udLI_Kv9vmgYjvHlq3D-ZgbyMiDYNg_qX6KnTopbK5_0HHl3rzivA', 12, 103, NULL, NULL, true),
	(5006, 'HxcdjY2HMV5DhwLpeFxKgBuNQJiwxCkP5HAgZDH7y9ziYgGyjboYvQ', 12, 104, NULL, NULL, true),
	(5007, 'kgCVpXBHqc19CHb18VXnejTc1LgWV9JSJ84Jm6g_sjS0mW53lfSKKQ', 12, 105, NULL, NULL, false),
	(5008, 'az2Oo49cFyXbiZjN1OCeEHp8oaKk8JM_F0BBKt_0B-B_xPDlXjeO8Q', 13, 106, NULL, NULL, true),
	(5009, 'i7ktxlGbb44BCnhb5nSU37-51syttI_gKchfMNnNuqJAwx1R4swBkQ', 13, 107, NULL, NULL, true),
	(5010, 'iS9skNDo8nmz2kcsswSa3EQ5NIN9uannvMetu2VcCjtBHeD4-ZUapg', 13, 108, NULL, NULL, true),
	(5011, 'RazQiFSN5mSzrExdkX96mB6NbQipvAKI8bi8McIphUBcGHkBUT4SYg', 13, 109, NULL, NULL, true),
	(5012, 'wc7J7shS1KbKKAFtSIdgeYQDGLQ67ogGILKypR29bP8I6J-ylLZSOQ', 13, 110, NULL, NULL, true),
	(5013, 'ZZHzVK_wxogajb0zMgaOTPYcdJEmBUvrUX3cgx3EWM7WVb8GmJnEfQ', 13, 111, NULL, NULL, true),
	(5014, 'SZkw-6leJiG-qmijlsUGFjLP23jwPEAYlDoOXy3QzJziJYQAvDmxlg', 14, 112, NULL, NULL, true),
	(5015, 'kb02dfhbjFQfXIPKWCtsisYRir9D6D3GjY5m5pi_BX8hAZt16hoRpA', 14, 113, NULL, NULL, true),
	(5016, 'CDO1APGQdCuEY8ilDjVPGs0XkIv8QMN2aY0LSYtVqbf6bgSGP78OAQ', 14, 114, NULL, NULL, true),
	(5017, 'WoirmDZhVztFyF84wfRt1laRihluufFEXkU2LDvSEgCZkwZ5V7zV7Q', 14, 115, NULL, NULL, true),
	(5018, 'mtaJyiGQU6jB9B8w8kj8ChSiMCwvSTgtiViT8KbgIwLAarcx7PG5Tw', 14, 116, NULL, NULL, true),
	(5019, 'KfItCdulcYv5wcDvPuP1oW4ZzG2eU8COmrY3G5JBBR8dDomrWD7ieg', 14, 117, NULL, NULL, true);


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


