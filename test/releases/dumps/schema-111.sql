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
-- Name: log message_id; Type: DEFAULT; Schema: chat; Owner: -
--

ALTER TABLE ONLY chat.log ALTER COLUMN message_id SET DEFAULT nextval('chat.message_id_sequence'::regclass);


--
-- Data for Name: log; Type: TABLE DATA; Schema: chat; Owner: -
--

INSERT INTO chat.log VALUES
	(1, 7, '2026-12-29 21:52:10.693345', 'Åsa', 'Hej'),
	(2, 7, '2026-12-29 21:52:10.737766', 'Åsa', 'Ça va ?');


--
-- Data for Name: sessions; Type: TABLE DATA; Schema: chat; Owner: -
--

INSERT INTO chat.sessions VALUES
	('VnkohQrK8ibZ7qUW', 'Åsa', 7);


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
	(13, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 106, '2026-12-29 21:52:11.11222+00', '2026-12-29 21:52:11.198524+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', '{"format":"plenum-minutes-2","version":1,"previous":null,"key":null,"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-29T22:52:10+01:00","timezone":"Europe/Paris"},"opened":"2026-12-29T22:52:11+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":{"at":"vote","need":[1,2],"atLeast":true,"represented":true},"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false}},"secondCall":null,"secretVotes":true,"latecomersVote":true},"opening":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":0},"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"entitled":6,"chairs":["Member 106"],"offices":[{"name":"Member 107","role":"secretary","from":"2026-12-29T22:52:11+01:00","to":null}],"officers":[{"name":"Member 107","role":"secretary"}],"items":[{"id":1,"kind":"other","text":"Of last year","label":"1","moved":null,"mover":"","notes":"","state":"planned","title":"Accounts","parent":null,"isProposal":false}],"rollChanges":[],"attendance":[{"id":106,"name":"Member 106","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T22:52:11+01:00","went":null}]},{"id":107,"name":"Member 107","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T22:52:11+01:00","went":null}]},{"id":108,"name":"Member 108","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T22:52:11+01:00","went":null}]},{"id":109,"name":"Member 109","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T22:52:11+01:00","went":null}]},{"id":110,"name":"Member 110","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T22:52:11+01:00","went":null}]}],"mandates":[{"note":"By letter","ended":null,"given":"2026-12-29T22:52:11+01:00","holder":"Member 107","source":"chair","principal":"Member 111"}],"polls":[{"id":3,"question":"Accept the accounts?","answers":["Yes","No","Abstain"],"ending":"ended","opened":"2026-12-29T22:52:11+01:00","closes":"2026-12-29T22:57:11+01:00","ended":"2026-12-29T22:52:11+01:00","voters":5,"present":6,"by":{"id":106,"name":"Member 106"},"tally":[4,1,0],"item":null,"votes":[{"id":106,"name":"Member 106","answer":0,"by":null},{"id":107,"name":"Member 107","answer":0,"by":null},{"id":108,"name":"Member 108","answer":0,"by":null},{"id":109,"name":"Member 109","answer":0,"by":null},{"id":110,"name":"Member 110","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"named","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":1},"outcome":{"no":1,"of":5,"yes":4,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[4,1,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":1,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":106,"name":"Member 106","holder":null},{"id":107,"name":"Member 107","holder":null},{"id":108,"name":"Member 108","holder":null},{"id":109,"name":"Member 109","holder":null},{"id":110,"name":"Member 110","holder":null},{"id":111,"name":"Member 111","holder":"Member 107"}],"standing":{"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"proxies":[{"principal":"Member 111","holder":"Member 107","isBarred":false}],"text":""},"superseded":[],"ballots":null},{"id":4,"question":"Discharge the board?","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2026-12-29T22:52:12+01:00","closes":"2026-12-29T22:57:12+01:00","ended":"2026-12-29T22:52:14+01:00","voters":6,"present":6,"by":{"id":106,"name":"Member 106"},"tally":[3,2,0],"item":null,"votes":null,"decision":{"number":2,"kind":"motion","mode":"secret","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":1},"outcome":{"no":2,"of":5,"yes":3,"base":"decided","need":[1,2],"tied":false,"blank":1,"tally":[3,2,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":0,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":106,"name":"Member 106","holder":null},{"id":107,"name":"Member 107","holder":null},{"id":108,"name":"Member 108","holder":null},{"id":109,"name":"Member 109","holder":null},{"id":110,"name":"Member 110","holder":null},{"id":111,"name":"Member 111","holder":"Member 107"}],"standing":{"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"proxies":[{"principal":"Member 111","holder":"Member 107","isBarred":false}],"text":""},"superseded":[],"ballots":{"format":"plenum-ballots-1","meeting":13,"poll":4,"question":"Discharge the board?","answers":["Yes","No","Abstain"],"electors":6,"key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEA2RzSydB_9eCZMPNkclDqupHf-oKpF5wJok5MhQQM2rlWaKeQnPe1lGNXHMjHeXwkllihWmwPHXgE-9MSG3GzemeotPwY1i4X1UIwptj1X1o1o6hXU_hQn1R_6OlVQuppQadYmnkVtPQVE2At6BocR58FZz8MBdbKcPRpgPtwag4AKIJ3vZ217mjk8MPA4OvQeM6GIzf6mQt7Hp11KUo-paAcrygSGH-Qs-soWLOxX-US4o7fTphQ1YIPw_4gZAv_TI5G7ynjAUVA9RXEtBdgP2ABp46xS1K8hqg8b2-g0oHidzY-QG6SbKV1SVj65dlyJux7TQfQ2XuXXJT4FABJLwIDAQAB","stampKey":"MCowBQYDK2VwAyEAV6qPgbiPIRUU_Wt2b45RFhV4lKi-AfgV78GU8eihlxQ","papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"tally":[3,2,0],"blank":1,"ballots":[{"pk":"BByDMj-by_bcQ5rvbXH4ok0x-E0LzYwmN2QAsYah76U1UjO0Z5pnaiiyug0wGZVEP-DZuF-TQonjRBQqL_SKw2A","prefix":"C-mc7wFSKdFNnm2t0H_NRF_dkhVPDGMZxZR1Y-RomQE","paper":"hnGPCXOK30CAkvlLjsfYKrY85CamegoUlOoCGOq-BkTcbZj2ctBHETEgV3bwQCX44p7S363nQjYaNW7yf1SLytww7prapvMphofLdjD0p5VlFCXD3_tnAGdt5ZwAaaAUgvhsEVqJfBlaNdfsuULUbmTJ29sVkEropDTTxmvCDMiU_-eUVGYZ-J5wXYTIggHYPHedwMY5x-GiIpcjRRgLRO9vExFj5elmtabQ8HYV_B4z4zXwC9BdZP8Qk6JTvVoQVCT2B-eAAPVbmIkVA9onb6txIzE3yHuVUl43VnWXhnyTmI_rsE5Y3iJmKYWQCHjqycjJEvLQQ8GUQVU5wDtjgw","choice":0,"signature":"aHcsFvxBrhngRVnrW0HgmUN3Yqdmy7fyJw2duuNePVbVuKr1bAa3Bz1Rb7VGOuOEkAUW6EUrrmZ6PIuaUSXTpA","stamp":"nCT02wNWg7d12n0nFSmxC-_McbwT7UT2gJEcW_wW7K9Oj663LYrjsUMcNTiH1dpLqmwv183Ah2goDckAL3D9Dg"},{"pk":"BGfZ_s3htfDDwJix44JLq39Q_bkmFMwRTE3idXBuYJYGbwGZn9hGbHVuy5MlZf_iymCKZ5lxkNeQRlS2ttvsDno","prefix":"_gwxcL2fi6ym82r8HxMWC8-xbyfv-CU5wyd0G6xvn9k","paper":"K_vthLpouKjGnyb6mhKoLoSSDhwBDH2V7EfryT7X4oe9HtialohbclYfFV6l5K7ePoRBs3lelmM89w77q1rYdlB4auEXiWIO_SCklQ-aSOff9rJTmZBPGBx9mqY766nHCle1MHAXTqfq8BYxe5Ik5cZak1BIung3RipezRVNqqqOOB5LIvpqQhMiqu1qKt_uMgMR80-S8cCEVHB5Sulk8-5CeMLfjDWfRN9nPnZpWcv_BD-rQDbD6xm13reCXxY3GSjhV7PIs3-YJZgJ-JWVBRReifmQ2bhxG7S_qI912aXhPd6989WJ06_X7bMpOSNY7NCra1njvDLuKdJKaTcIpA","choice":0,"signature":"cwkvKk-4KKZcOfk52jm7DP2tPYjRjZRZWMy0RwcV7xlHs50Bq_6VvQllLr8RxBMr_oPO3ifz5X_NcH1KqZg30g","stamp":"Enyn_Ov3_yIfhNKD1QEpsRHzjNo_mb2n2sLOVvYewD0xG5M01rQ2HctuUydsVjIV82pCqmCHeN7bAprumPxqCg"},{"pk":"BBP6Unek5lL_3QUNFMqZXtyFHb9IyqNeeIn6gBpwfeXin4jJJblNcoAOIM7u4r6tlj9GbvL_mbd2FqtLm1XKXaw","prefix":"25B_i9sEkjXQjxQ5vSAmiTPORwd7USYLjIx29Us7RHk","paper":"iuYwgwh2Vksc3SYJSsGtXXLxzogCmPHLL4IerShdZPSyoBW0lNmTlTF4bo11qndE7Nnt1lnwuEvRegn0RSIemHMhnXysFpx2pVoPzZvYZDuG9EgsZd6MiXq3d2K8mRfYtipJ-ENOWAyGCWvyXxfdumugbe8hiQCzuVHpb5uTb0dmwOvhxArvUJpW5_U-s3_ZXmgJk4TIAc8THewphjxWWNhvCqorgQGYbML3P1chJzFgh_rHwcJXwB7LJ2VMyaiarG28TWa-KMlG-IRYyaPME_SJNvvW6Kb69VAGqY-qrOzo_R_Bx7OjrNX8smc7fbbMJX2b04hnXzk1pYhO96aDmw","choice":1,"signature":"UOJ1wr4t1kfnDKvxzCLwE5ugs26XyIn7bGA0FwJnWrBkTXekL7aG4fLsmiuojV5ptstkCl4r1D07yomHizpchg","stamp":"ZJxObFtgHrWP9YKmlISv4KhBWtyLxwQAH3Xrfr732mia6pG6Dov-qjVBgTJhV6RwNOxe4ZR4yKl-ChOMLBSIAA"},{"pk":"BKKlBAb9AwatplMIE8DaLiPImN7dOCFqnGaRT3RlxnSpTGOsNd-e50iP45QgYLOjHHAMfvzh_YAv-ajyBqsOAjw","prefix":"PPp7H-IqPPryUh_yCNTGDXD_pBZKZUr9diBN_F7KPdA","paper":"PHemPWE1Vrr6xJnKjlYpkhtNIc605KFP6OSNJsCSE9PcB-exf8MBxFpb5jnZNsH4BT2Zyz31J7sftMksoxtF0luLkKw4DGPDT4FOrHscoi_TGPWEnXLxe719Rim7J1_P4XJ2N_wU_oTVyYe68vQZmZ3gC0anwNUiS5kOzmzhXklrqjnVAcA_Ed_C2H1z382XIA9wBgTKoSgdHUmRSD2ZxAWl4HO0KmWyq7hmOeHIpyoI8U9hxUYemll6yavCz-2yIxMZ1iM8mot1YHGVKRPHMoc94CqQxS8w9cvDNxVeIuVitj7RanLx6DR0usvFiWawiw6m_djP08hxnOFEueET8A","choice":null,"signature":"HMEKQuMPKOr9OGIMtbBP--XshQ8WlzUWqY3SBfigMDy2EkpTVIMgX-jHGqxdHyqGEmuQhKwcjDYbOapleo8ccg","stamp":"J5wc-qON7EWEg38GaMGJfheYYqSqMuaLrv67XUcEZg_CVG7t7EGml-UftcOgBCqVBPu_eLie0UgWzsBd0G79Aw"},{"pk":"BD3t0Aj5Hjc-kI9Hq7NqRX7YCExlpopedNhBVNyabBTBZwvSaEyfMAfj6dC_WXRJMRuu9Lq3LXo7jlS_U0eEjKA","prefix":"zSjKGIA12qnJWhpKLYgKpNKWZvhqgrpdkPLdEhdm6vk","paper":"npHe3M-vioADD7EbE730yLUj846VAJorWePfzArEVrM5Rj-Xrz8KNgoOK8Odpdo6l8H1ABMWgRptXHrXlKCDiNm6gppbL9YE0Jtx-EMMCPUDzSI9Jcbmsg1pABAL_0YfB6VkXJtl0sWjozGcthjGeotTsmyiO1k__5azU28frwJhkMAYsBf3JZHIiQuE_vyMGUPLVBlmj1M1cEexHfRQ3wZicCYOmSCA4GG5JaoZ6zrZ3o4v9ktw9yKzcIbXPR8iAMpD8aSax1QPJgcyKCmtFtJHyzLTAGdzNGyVyst2xdYWr7msQIfijM87cBvdVlUpjTuT7T-GD7uNs2WZhhlefA","choice":0,"signature":"MUts5iTtpAyh5yQwpRWRm3b6UXistGIWgYRgRuHvAVel_ePlKdD7Ygx0dTqwBPVKyIYy_1RA6JW78ekNrY8Hbg","stamp":"9_3hflQhI9T1PffpGliUHiIwza-SjIRnLbn3xGNlAIoVCASimDoJKSHd46ehIdSTsDXLmi7CB5D6HGsNjaM5DQ"},{"pk":"BN5J2ewgvuOgLoFQt_SFXz6ui9303TVny1D72Dl_C0WMM4a-UcD6r7cwgFKHqIjC9BBWWl_wZbke1yroY2Sadlw","prefix":"FK27yjU-EiEsbhgW8wh8FvgwQt7AJHxwVOj4G6A77CY","paper":"eadh4P1VD7SuaP5jJ_YYY-YcwmIhXcniq32WkNuIFerD1Wxjv7YE4qUcCP5dt_-T0YmeFteFZGGCjoVh3Nh3YsqxMy_UjvcuOgWSq9sF9qpSkgr-AD_EJn9w7bN8l_u9kCp9Zp5qMKWcvdME5064Zz_vT0vA5xk0ZOtL7ORRE0ErO-IRDF2M0sRVus5vhuoPLx3Pvgsar-b139hdHys61VKOqxPglkiWKc4cqz9r6Y7ZIRRZv2Yp9ELfK_H2U-SjGCKhdtHpZnqq5hvHUKx7z_cDoNGsHfRaQrJ8ID4mW7QJSWUAbJkt3ndU-PxgmhqoSgQg_bq6_eztOt2xB03sVw","choice":1,"signature":"iGFM9ADQAcqZb--atY46bgbrSmgX9iojuzBQb-fcslLA1AEO1J88gbMzo8-4GaCOxCDHzR2D_TLMXnAsKdimrA","stamp":"UNqZ6V9at7Zz4MoUoGZ5_Fgn8skhcflFjAsvwk7dDValmnU6-vMqggQaQNrmchk5d7hmpvBzaH4slgxf7ShRAg"}]}}],"seals":[{"line":70028,"hash":"f35aedb45242d6d79eeafa271a693f29dfdf0650847b7bfe6ea50c9e6eafa4cb","isChanged":false},{"line":70029,"hash":"6a53420c266c4764a937cce14a27c072f37568beb61bd54a1b63bde92292c1f8","isChanged":false},{"line":70032,"hash":"189b3fd73e89571116170cd071cbb22ac48d5fb2b0bc097d9c0cdf8a425276cc","isChanged":false},{"line":70051,"hash":"3d3639b0c92fa2aa257618495be6e27e09d007e5cf98c7fed972a3a61f6dd1a8","isChanged":false},{"line":70068,"hash":"cf64a31735521be0ceb9286d4735edb06ac452a0248d9a826d0a8055a434950a","isChanged":false}]}', 0),
	(14, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 112, '2026-12-29 21:52:15.57428+00', '2026-12-29 21:52:15.670607+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0);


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
	(11, 101, '2026-12-29 21:52:09.773593+00', NULL, '2026-12-29 21:52:10.075505+00'),
	(11, 102, '2026-12-29 21:52:10.06306+00', NULL, '2026-12-29 21:52:10.075505+00'),
	(12, 103, '2026-12-29 21:52:10.365056+00', NULL, '2026-12-29 21:52:10.422091+00'),
	(12, 104, '2026-12-29 21:52:10.412371+00', NULL, '2026-12-29 21:52:10.422091+00'),
	(12, 105, '2026-12-29 21:52:10.447952+00', '2026-12-29 21:52:10.457075+00', '2026-12-29 21:52:10.447952+00'),
	(13, 106, '2026-12-29 21:52:10.905568+00', NULL, '2026-12-29 21:52:11.175524+00'),
	(13, 107, '2026-12-29 21:52:10.950502+00', NULL, '2026-12-29 21:52:11.175524+00'),
	(13, 108, '2026-12-29 21:52:10.965017+00', NULL, '2026-12-29 21:52:11.175524+00'),
	(13, 109, '2026-12-29 21:52:11.000208+00', NULL, '2026-12-29 21:52:11.175524+00'),
	(13, 110, '2026-12-29 21:52:11.098913+00', NULL, '2026-12-29 21:52:11.175524+00'),
	(14, 112, '2026-12-29 21:52:15.476158+00', NULL, '2026-12-29 21:52:15.655105+00'),
	(14, 113, '2026-12-29 21:52:15.510626+00', NULL, '2026-12-29 21:52:15.655105+00'),
	(14, 114, '2026-12-29 21:52:15.522543+00', NULL, '2026-12-29 21:52:15.655105+00'),
	(14, 115, '2026-12-29 21:52:15.545985+00', NULL, '2026-12-29 21:52:15.655105+00'),
	(14, 116, '2026-12-29 21:52:15.56848+00', NULL, '2026-12-29 21:52:15.655105+00');


--
-- Data for Name: ballot; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot VALUES
	(4, '\x12616efe8c7415b79d0ebc2261d2adfb1b27a54b17f4207d41cf80d67d16c9ba', '\x7b22706b223a22424279444d6a2d62795f626351357276625848346f6b30782d45304c7a59776d4e3251417359616837365531556a4f305a35706e6169697975673077475a5645502d445a75462d54516f6e6a524251714c5f534b773241222c22707265666978223a22432d6d63377746534b64464e6e6d327430485f4e52465f646b68565044474d5a785a5231592d526f6d5145222c227061706572223a22686e475043584f4b333043416b766c4c6a7366594b7259383543616d65676f556c4f6f43474f712d426b5463625a6a3263744248455445675633627751435834347037533336336e516a59614e5737796631534c797477773770726170764d70686f664c646a44307035566c46435844335f746e41476474355a774161614155677668734556714a66426c614e64667375554c55626d544a323973566b45726f70445454786d7643444d69555f2d65555647595a2d4a3577585954496767485950486564774d5935782d47694970636a5252674c524f39764578466a35656c6d74616251384859565f42347a347a5877433942645a5038516b364a5476566f5156435432422d6541415056626d496b5641396f6e62367478497a453379487556556c3433566e5758686e79546d495f727345355933694a6d4b59575143486a7179636a4a45764c5151384755515655357744746a6777222c2263686f696365223a302c227369676e6174757265223a22614863734676784272686e6752566e72573048676d554e335971646d793766794a77326475754e6550566256754b723162416133427a3152623756474f754f456b41555736455572726d5a3650497561555358547041227d', '\x9c24f4db035683b775da7d271529b10befcc71bc13ed44f680911c5bfc16ecaf4e8faeb72d8ae3b1431c353887d5da4baa6c2fd7cdc08768280dc9002f70fd0e'),
	(4, '\x366698b6a7da76be879620d8da10a78a5d5b557ebceaa0f90a0bf0288b6252f8', '\x7b22706b223a224247665a5f73336874664444774a697834344a4c713339515f626b6d464d77525445336964584275594a59476277475a6e3968476248567579354d6c5a665f69796d434b5a356c786b4e6551526c533274747673446e6f222c22707265666978223a225f677778634c32666936796d3832723848784d5743382d78627966762d43553577796430473678766e396b222c227061706572223a224b5f7674684c706f754b6a476e7962366d684b6f4c6f535344687742444832563745667279543758346f6539487469616c6f6862636c59664656366c354b3765506f524273336c656c6d4d383977373771317259646c4234617545586957494f5f53436b6c512d61534f666639724a546d5a4250474278396d71593736366e48436c65314d48415854716671384259786535496b35635a616b314249756e6733526970657a52564e7171714f4f42354c4976707151684d69717531714b745f754d674d5238302d53386343455648423553756c6b382d3543654d4c666a445766524e396e506e5a705763765f42442d725144624436786d31337265435878593347536a685637504973332d594a5a674a2d4a57564252526569666d51326268784737535f7149393132615868506436393839574a30365f5837624d704f534e59374e437261316e6a76444c754b644a4b615463497041222c2263686f696365223a302c227369676e6174757265223a2263776b764b6b2d344b4b5a634f666b35326a6d374450327450596a526a5a525a574d79305277635637786c4873353042715f365676516c6c4c72385278424d725f6f504f3369667a35585f4e6348314b715a67333067227d', '\x127ca7fcebf7ff221f84d283d50129b111f38cda3f99bda7dac2ce56f61ec03d311b9334d6b4361dcb6e53276c563215f36a42aa608778dedb029aee98fc6a0a'),
	(4, '\x3cebd5ee27a47cd7e734c61a8906ed65eb994e5a0654f4b09475d9b36582a6e4', '\x7b22706b223a2242425036556e656b356c4c5f3351554e464d715a587479464862394979714e6565496e3667427077666558696e346a4a4a626c4e636f414f494d3775347236746c6a394762764c5f6d6264324671744c6d31584b586177222c22707265666978223a223235425f693973456b6a58516a7851357653416d6954504f527764375553594c6a4978323955733752486b222c227061706572223a226975597767776832566b73633353594a5373477458584c787a6f67436d50484c4c344965725368645a5053796f4257306c4e6d546c544634626f3131716e6445374e6e74316c6e777545765265676e30525349656d484d686e5879734670783270566f507a5a76595a447547394567735a64364d6958713364324b386d5266597469704a2d454e4f574179474357767958786664756d7567626538686951437a75564870623575546230646d774f766878417276554a7057355f552d73335f5a586d674a6b3454494163385448657770686a7857574e687643716f7267514759624d4c33503163684a7a4667685f724877634a587742374c4a32564d79616961724732385457612d4b4d6c472d4952597961504d455f534a4e767657364b62363956414771592d71724f7a6f5f525f4278374f6a724e5838736d63376662624d4a5832623034686e587a6b317059684f393661446d77222c2263686f696365223a312c227369676e6174757265223a22554f4a3177723474316b666e444b76787a434c77453575677332365879496e376247413046774a6e5772426b5458656b4c37614734664c736d69756f6a5635707473746b436c347231443037796f6d48697a70636867227d', '\x649c4e6c5b601eb58ff582a69484afe0a8415adc8bc704001f75eb7ebef7da689aea91ba0e8bfeaa354181326157a47034ec5ee19478c8a97e0a138c2c148800'),
	(4, '\x5670ce33c07bb3cdaec6bc2cce455233906d5cce676c4aa88e6a78a582bbfdc2', '\x7b22706b223a22424b4b6c4241623941776174706c4d49453844614c6950496d4e37644f4346716e4761525433526c786e537054474f734e642d653530695034355167594c4f6a4848414d66767a685f5941762d616a794271734f416a77222c22707265666978223a2250507037482d49715050727955685f79434e54474458445f70425a4b5a5572396469424e5f46374b506441222c227061706572223a225048656d5057453156727236784a6e4b6a6c59706b68744e49633630354b4650364f534e4a73435345395063422d657866384d4278467062356a6e5a4e7348344254325a797a33314a377366744d6b736f787446306c754c6b4b7734444750445434464f724873636f695f54475057456e584c786537313952696d374a315f5034584a324e5f77555f6f5456795965363876515a6d5a33674330616e774e556953356b4f7a6d7a68586b6c72716a6e564163415f45645f433248317a33383258494139774267544b6f53676448556d525344325a7841576c34484f304b6d57797137686d4f65484970796f4938553968785559656d6c6c36796176437a2d327949784d5a31694d386d6f7431594847564b5250484d6f63393443715178533877396376444e78566549755669746a3752616e4c783644523075737646695761776977366d5f646a50303868786e4f4645756545543841222c2263686f696365223a6e756c6c2c227369676e6174757265223a22484d454b51754d504b4f72394f47494d746242502d2d5873685138576c7a555771593353426669674d447932456b705456494d67582d6a484771786448797147456d7551684b77636a4459624f61706c656f38636367227d', '\x279c1cfaa38dec4584837f0668c1897e179862a4aa32e68baefebb5d4704660fc2546eedec41a697e51fb5c3a0042a9504fbbf78b89ed14816cec05dd06efd03'),
	(4, '\xb382852bc5331d9eef6464cb7f50489d8a5c5e226a465e67f890736f0cb79c3f', '\x7b22706b223a224244337430416a35486a632d6b49394871374e71525837594345786c706f7065644e6842564e7961624254425a777653614579664d41666a3664435f5758524a4d527575394c71334c586f376a6c535f553065456a4b41222c22707265666978223a227a536a4b4749413132716e4a5768704b4c59674b704e4b575a766871677270646b504c644568646d36766b222c227061706572223a226e704865334d2d76696f41444437456245373330794c556a38343656414a6f72576550667a41724556724d35526a2d58727a384b4e676f4f4b384f6470646f366c38483141424d5767527074584872586c4b4344694e6d36677070624c395945304a74782d454d4d435055447a5349394a63626d736731704142414c5f3059664236566b584a746c3073576a6f7a476374686a47656f7454736d79694f316b5f5f35617a5532386672774a686b4d4159734266334a5a4849695175455f76794d4755504c56426c6d6a314d31634565784866525133775a696343594f6d534341344747354a616f5a367a725a336f3476396b747739794b7a6349625850523869414d704438615361783151504a6763794b436d7446744a48797a4c544147647a4e477956797374327864595772376d73514966696a4d383763427664566c55706a54755437542d474437754e7332575a68686c656641222c2263686f696365223a302c227369676e6174757265223a224d557473356954747041796835795177705257526d336236555869737447495767595267527548764156656c5f65506c4b64443759677830645471774250564b794959795f315241364a573738656b4e725938486267227d', '\xf7fde17e542123d4f53df7e91a58941e2230cdaf928c84672db9f7c46365008a150804a2983a092921dde3a7a121d493b035cb9a2ec20790fa1c6b0d8da3390d'),
	(4, '\xe3700ff83e9fe8acd0a63d018f5fa477580e93b4b12889d6ab300c31eeda0d7a', '\x7b22706b223a22424e354a3265776776754f674c6f4651745f5346587a3675693933303354566e7931443732446c5f4330574d4d34612d556344367237637767464b4871496a4339424257576c5f775a626b653179726f59325361646c77222c22707265666978223a22464b3237796a552d45694573626867573877683846766777517437414a487877564f6a3447364137374359222c227061706572223a226561646834503156443753756150356a4a5f5959592d5963776d496858636e69713332576b4e7549466572443157786a763759453471556343503564745f2d5430596d65467465465a4747436a6f5668334e6833597371784d795f556a7663754f67575371397346397170536b67722d41445f454a6e397737624e386c5f75396b4370395a7035714d4b576376644d45353036345a7a5f765430764135786b305a4f744c374f5252453045724f2d49524446324d307352567573357668756f504c78335076677361722d6231333968644879733631564b4f717850676c6b69574b633463717a39723659375a4952525a7632597039454c664b5f4832552d536a47434b68647448705a6e717135687648554b78377a5f63446f4e47734866526151724a384944346d5737514a53575541624a6b74336e64552d5078676d68716f536751675f6271365f657a744f743278423033735677222c2263686f696365223a312c227369676e6174757265223a226947464d394144514163715a622d2d617459343662676272536d675839696f6a757a4251622d6663736c4c413141454f314a383867624d7a6f382d344761434f784344487a5232445f544c4d586e41734b64696d7241227d', '\x50da99e95f5ab7b673e0ca14a06679fc5827f2c92171f9458c0b2fc24edd0d56a59a753afaf32a82041a40dae672193977b866a6f073687e2c960c5fed285102');


--
-- Data for Name: ballot_key; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot_key VALUES
	(4, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100d91cd2c9d07ff5e09930f3647250eaba91dffa82a9179c09a24e4c85040cdab95668a7909cf7b59463571cc8c7797c249658a15a6c0f1d7804fbd3121b71b37a67a8b4fc18d62e17d54230a6d8f55f5a35a3a85753f8509f547fe8e95542ea6941a7589a7915b4f41513602de81a1c479f05673f0c05d6ca70f46980fb706a0e00288277bd9db5ee68e4f0c3c0e0ebd078ce862337fa990b7b1e9d75294a3ea5a01caf2812187f90b3eb2858b3b15fe512e28edf4e9850d5820fc3fe20640bff4c8e46ef29e3014540f515c4b417603f6001a78eb14b52bc86a83c6f6fa0d281e277363e406e926ca5754958fae5d97226ec7b4d07d0d97b975c94f81400492f0203010001', NULL, '\x302a300506032b657003210057aa8f81b88f211514fd6b766f8e5116157894a8be01f815efc194f1e8a19714', NULL),
	(5, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100d8090b52b3e79a826eb26982a81b17315365733756754d3f65c6bc5083495a3647e46b11717e783959543270cba1cdaa18b7531566d018611f3b043b1a2937583eff1974add3c22a37f9e3ceb1ea8136664b7725485ecc3aa2b1fbe2ec5edb42bcee0f0b90f971d5ba508f1701e676162f151ecc0f8bf24554befbfe7fe0d00019acb256c227071888288dd77f7f12c0674cf0d6a3e84ebdb224933abe829b83e9ff30b898a5f96de3ab6886e513e30ab35ea8c6b46365fd59c324468b28f85c2786561a3a45fc44ca6d99cf481ee5842d00a57f03794f8bd9288c8acdbe155551df124ab2d3b2122fa01a0ebdcf86a107032028eed4348d688b0ce13cc0f9f50203010001', '\x308204bd020100300d06092a864886f70d0101010500048204a7308204a30201000282010100d8090b52b3e79a826eb26982a81b17315365733756754d3f65c6bc5083495a3647e46b11717e783959543270cba1cdaa18b7531566d018611f3b043b1a2937583eff1974add3c22a37f9e3ceb1ea8136664b7725485ecc3aa2b1fbe2ec5edb42bcee0f0b90f971d5ba508f1701e676162f151ecc0f8bf24554befbfe7fe0d00019acb256c227071888288dd77f7f12c0674cf0d6a3e84ebdb224933abe829b83e9ff30b898a5f96de3ab6886e513e30ab35ea8c6b46365fd59c324468b28f85c2786561a3a45fc44ca6d99cf481ee5842d00a57f03794f8bd9288c8acdbe155551df124ab2d3b2122fa01a0ebdcf86a107032028eed4348d688b0ce13cc0f9f50203010001028201005176af9f6319bdc8db8749842c71f2bff5ebb693b2758f488dcf702988283bed6614bb4f1b960e2dca0296f6b3c2f2f3e65812eb6a16a46ad34504e6688a0c45a993b67caa23c4fef896b191bac36c302048eac7d34f7401d461fb52e9c1273b36552ab538d8e75529e9c0db732afd72861497c56943637b4366b54d95d9277580697ca44986659bec0fd518dd3a1d85e7025e051ff369a7992638795de6743a114f73c9b96d3bad895db397367da0884ced713a2b4b2560eca90975144175e503cf0726692116707bac45954a02ac17fcbc8012c28b82ba4ae3203c2665ef8b5f400601360fd7520e65e5639c4c44f1be1a18c36353905b46f708d7dce18d4d02818100fc860acd199f1c99d298c20618ce7b0aaee7ca6f26dfca7e24ba419c7d97caccfca9e72ef7233b061b494274cecda57bdf0cf2c1ad49642dac47a8d406cc7c9f0fbdb94fae20d6ad84d967fb61e2abd2f8590ee8d35c550a6ef486b2011f93f6dc598e10ff48100b803a24e95508a883a9afe4acec056ad98f3adfffe9d2ccff02818100db0268744940ba652ae3ae5998cbcedef421d909eaa552db579cea6aa196ab20828ef1a93bd69e6e075a515c8925670682f67fc624c9784915748a5f92d3bbd309428edfe796a76c77b2a8569cc7d23323ae828cc142744c21ef5f7d77ef2121a4db936616b0ac25d902b35c9ad7bd64085a41d1ada5c7bc69917adcf9ded50b02818064835e2d41338a08d840a18a17b9a8541a467cd73d5bfa97b73ac3feec26cd3c469dc23d7975767af9c57144594495c7f6828ae5f879abfc5a04b3f8a13427ae906f6e217f27e70b6e43b315e662790e2278206d2024325d52c8d60c68520f6d454c08364fc6794c7a9faa2d8e01424215fac344e93546d08e285b1cdc0f623502818100974b909154d18c72bb30528fbec87cfef4b435556e6e0b514fb32d15c0cf6f24a44ccf9153af2dff60c0fa17ecfe93afa1e55bdbac2a2a1882e3e17ba8d8f096177d8d6a0c78bcec67bc5a228b685743d0d08b8b652edd5c82ccf4b09e9be9cd6e2fea21ca66fe659f0708955ebacf313dbbec60478f90ee0e17dc42afb34a850281804048aa42b3a4be1e736b0d3609fba3243dd00a11a49945d3c832aef1f40361349903a687ed6cc404d91b6fc9f59f4811a8c2a05e40f77c7bc6da4cdcd93cc5dcc4d7083c91ea7c206d3858f6644320234abde5f108e1d0d5f61bfa92d29e0041aed0d018bd6014903f69e30114735598f942742a9798a613f5270636fa493803', '\x302a300506032b6570032100ba02101d3a3ae7dae8b9b6470e98a52e73241fa03a79928f277ae26e43070274', '\x302e020100300506032b657004220420d8139f6fcec67096ffe0469fd35e9f46644c7e16d3f249639317a791d44dbdb3');


--
-- Data for Name: ban; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ban VALUES
	(12, 105, 103, '2026-12-29 21:52:10.457075+00');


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
	('c3ed689c-5fb4-4a8f-ab89-35b46f232474', '\x706734978dd84c7294266197d181367eca0dd4b51c0e4f8a8188273b9e6cab4d');


--
-- Data for Name: code_tries; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(11, 101, 'ask-1', '2026-12-29 21:52:10.075505+00'),
	(11, 101, 'ask-2', '2026-12-29 21:52:10.125386+00'),
	(11, 101, 'ask-3', '2026-12-29 21:52:10.205695+00'),
	(12, 103, 'ask-4', '2026-12-29 21:52:10.422091+00'),
	(12, 103, 'ask-5', '2026-12-29 21:52:10.457075+00'),
	(12, 103, 'ask-6', '2026-12-29 21:52:10.489432+00'),
	(12, 103, 'ask-7', '2026-12-29 21:52:10.509215+00'),
	(13, 106, 'ask-9', '2026-12-29 21:52:11.11222+00'),
	(13, 106, 'ask-10', '2026-12-29 21:52:11.148252+00'),
	(13, 106, 'ask-11', '2026-12-29 21:52:11.175524+00'),
	(13, 106, 'ask-12', '2026-12-29 21:52:11.259279+00'),
	(13, 106, 'ask-13', '2026-12-29 21:52:11.280974+00'),
	(13, 107, 'ask-14', '2026-12-29 21:52:11.296384+00'),
	(13, 106, 'ask-15', '2026-12-29 21:52:11.313631+00'),
	(13, 106, 'ask-16', '2026-12-29 21:52:11.327479+00'),
	(13, 106, 'ask-17', '2026-12-29 21:52:11.351223+00'),
	(13, 106, 'ask-18', '2026-12-29 21:52:11.375386+00'),
	(13, 107, 'ask-19', '2026-12-29 21:52:11.389357+00'),
	(13, 108, 'ask-20', '2026-12-29 21:52:11.405445+00'),
	(13, 109, 'ask-21', '2026-12-29 21:52:11.425354+00'),
	(13, 110, 'ask-22', '2026-12-29 21:52:11.436891+00'),
	(13, 106, 'ask-23', '2026-12-29 21:52:11.454488+00'),
	(13, 106, 'ask-24', '2026-12-29 21:52:12.230002+00'),
	(13, 106, 'ask-31', '2026-12-29 21:52:12.588226+00'),
	(13, 106, 'ask-32', '2026-12-29 21:52:14.963739+00'),
	(14, 112, 'ask-33', '2026-12-29 21:52:15.57428+00'),
	(14, 112, 'ask-34', '2026-12-29 21:52:15.621393+00'),
	(14, 112, 'ask-35', '2026-12-29 21:52:15.655105+00'),
	(14, 112, 'ask-36', '2026-12-29 21:52:15.717702+00'),
	(14, 112, 'ask-37', '2026-12-29 21:52:16.067333+00'),
	(14, 112, 'ask-44', '2026-12-29 21:52:16.252218+00');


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
	(1, 'plan', 13, '2026-12-29 21:52:18.332214+00', NULL);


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



--
-- Data for Name: invited_guest; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: item; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.item VALUES
	(13, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-29 21:52:11.148252+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(14, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-29 21:52:15.621393+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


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
	(13, 70055, 'papersKey', '{"number":2,"key":"8d91-8d4e-eaa6-3708-0b7f-8989-f78e-0eb9"}'),
	(13, 70056, 'stampsKey', '{"number":2,"key":"9c8d-871e-4ea4-463a-da08-ff06-ce15-cfd3"}'),
	(13, 70057, 'votesHeld', '{"people":[{"name":"Member 107","votes":1}]}'),
	(13, 70058, 'digest', '{"digest":"3d36-39b0-c92f-a2aa-2576-1849-5be6-e27e"}'),
	(13, 70059, 'urnOpened', '{"number":2,"papers":6}'),
	(13, 70060, 'pollEnded', '{}'),
	(13, 70061, 'tally', '{"answer":"Yes","votes":3}'),
	(13, 70062, 'tally', '{"answer":"No","votes":2}'),
	(13, 70063, 'tally', '{"answer":"Abstain","votes":0}'),
	(13, 70064, 'blanks', '{"number":2,"papers":1}'),
	(13, 70065, 'turnout', '{"number":2,"silent":0,"electors":6}'),
	(13, 70066, 'carried', '{"yes":3,"of":5,"percent":60,"needed":3,"base":"decided","abstain":0}'),
	(13, 70067, 'listRoot', '{"number":2,"root":"3dac-d92e-0369-0eb1-2e23-04a3-f535-e946-8b4c-3625-3133-4de6-93ce-3d2a-aa95-3fcd","ballots":6,"papers":6}'),
	(13, 70068, 'voteFingerprint', '{"digest":"898a-04ad-892b-e2f4-9d11-1807-6083-133d"}'),
	(13, 70069, 'minutesFingerprint', '{"digest":"72b0-af5f-a315-b642-fd80-e560-7705-4095"}'),
	(13, 70070, 'finished', '{}'),
	(13, 70071, 'digest', '{"digest":"cf64-a317-3552-1be0-ceb9-286d-4735-edb0"}'),
	(13, 70072, 'digest', '{"digest":"ac25-9d1e-2d3d-40e6-dace-8c84-806a-dc6a"}'),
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
	(14, 70088, 'papersKey', '{"number":1,"key":"91ff-66cc-37fb-a9df-89fc-a8f6-0491-b32f"}'),
	(14, 70089, 'stampsKey', '{"number":1,"key":"ad88-8b92-f54e-fe5a-e4ab-368c-eca4-5894"}'),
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
	(1, 13, 111, 107, 'chair', 'By letter', 106, '2026-12-29 21:52:11.259279+00', NULL, NULL, false, false, false),
	(2, 14, 117, 113, 'chair', 'By letter', 112, '2026-12-29 21:52:15.717702+00', NULL, NULL, false, false, false);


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
	(1, '2026-12-29 21:52:08.732197+00'),
	(2, '2026-12-29 21:52:08.732197+00'),
	(3, '2026-12-29 21:52:08.732197+00'),
	(4, '2026-12-29 21:52:08.732197+00'),
	(5, '2026-12-29 21:52:08.732197+00'),
	(6, '2026-12-29 21:52:08.732197+00'),
	(7, '2026-12-29 21:52:08.732197+00'),
	(8, '2026-12-29 21:52:08.732197+00'),
	(9, '2026-12-29 21:52:08.732197+00'),
	(10, '2026-12-29 21:52:08.732197+00'),
	(11, '2026-12-29 21:52:08.732197+00'),
	(12, '2026-12-29 21:52:08.732197+00'),
	(13, '2026-12-29 21:52:08.732197+00'),
	(14, '2026-12-29 21:52:08.732197+00'),
	(15, '2026-12-29 21:52:08.732197+00'),
	(16, '2026-12-29 21:52:08.732197+00'),
	(17, '2026-12-29 21:52:08.732197+00'),
	(18, '2026-12-29 21:52:08.732197+00'),
	(19, '2026-12-29 21:52:08.732197+00'),
	(20, '2026-12-29 21:52:08.732197+00'),
	(21, '2026-12-29 21:52:08.732197+00'),
	(22, '2026-12-29 21:52:08.732197+00'),
	(23, '2026-12-29 21:52:08.732197+00'),
	(24, '2026-12-29 21:52:08.732197+00'),
	(25, '2026-12-29 21:52:08.732197+00'),
	(26, '2026-12-29 21:52:08.732197+00'),
	(27, '2026-12-29 21:52:08.732197+00'),
	(28, '2026-12-29 21:52:08.732197+00'),
	(29, '2026-12-29 21:52:08.732197+00'),
	(30, '2026-12-29 21:52:08.732197+00'),
	(31, '2026-12-29 21:52:08.732197+00'),
	(32, '2026-12-29 21:52:08.732197+00'),
	(33, '2026-12-29 21:52:08.732197+00'),
	(34, '2026-12-29 21:52:08.732197+00'),
	(35, '2026-12-29 21:52:08.732197+00'),
	(36, '2026-12-29 21:52:08.732197+00'),
	(37, '2026-12-29 21:52:08.732197+00'),
	(38, '2026-12-29 21:52:08.732197+00'),
	(39, '2026-12-29 21:52:08.732197+00'),
	(40, '2026-12-29 21:52:08.732197+00'),
	(41, '2026-12-29 21:52:08.732197+00'),
	(42, '2026-12-29 21:52:08.732197+00'),
	(43, '2026-12-29 21:52:08.732197+00'),
	(44, '2026-12-29 21:52:08.732197+00'),
	(45, '2026-12-29 21:52:08.732197+00'),
	(46, '2026-12-29 21:52:08.732197+00'),
	(47, '2026-12-29 21:52:08.732197+00'),
	(48, '2026-12-29 21:52:08.732197+00'),
	(49, '2026-12-29 21:52:08.732197+00'),
	(50, '2026-12-29 21:52:08.732197+00'),
	(51, '2026-12-29 21:52:08.732197+00'),
	(52, '2026-12-29 21:52:08.732197+00'),
	(53, '2026-12-29 21:52:08.732197+00'),
	(54, '2026-12-29 21:52:08.732197+00'),
	(55, '2026-12-29 21:52:08.732197+00'),
	(56, '2026-12-29 21:52:08.732197+00'),
	(57, '2026-12-29 21:52:08.732197+00'),
	(58, '2026-12-29 21:52:08.732197+00'),
	(59, '2026-12-29 21:52:08.732197+00'),
	(60, '2026-12-29 21:52:08.732197+00'),
	(61, '2026-12-29 21:52:08.732197+00'),
	(62, '2026-12-29 21:52:08.732197+00'),
	(63, '2026-12-29 21:52:08.732197+00'),
	(64, '2026-12-29 21:52:08.732197+00'),
	(65, '2026-12-29 21:52:08.732197+00'),
	(66, '2026-12-29 21:52:08.732197+00'),
	(67, '2026-12-29 21:52:08.732197+00'),
	(68, '2026-12-29 21:52:08.732197+00'),
	(69, '2026-12-29 21:52:08.732197+00'),
	(70, '2026-12-29 21:52:08.732197+00'),
	(71, '2026-12-29 21:52:08.732197+00'),
	(72, '2026-12-29 21:52:08.732197+00'),
	(73, '2026-12-29 21:52:08.732197+00'),
	(74, '2026-12-29 21:52:08.732197+00'),
	(75, '2026-12-29 21:52:08.732197+00'),
	(76, '2026-12-29 21:52:08.732197+00'),
	(77, '2026-12-29 21:52:08.732197+00'),
	(78, '2026-12-29 21:52:08.732197+00'),
	(79, '2026-12-29 21:52:08.732197+00'),
	(80, '2026-12-29 21:52:08.732197+00'),
	(81, '2026-12-29 21:52:08.732197+00'),
	(82, '2026-12-29 21:52:08.732197+00'),
	(83, '2026-12-29 21:52:08.732197+00'),
	(84, '2026-12-29 21:52:08.732197+00'),
	(85, '2026-12-29 21:52:08.732197+00'),
	(86, '2026-12-29 21:52:08.732197+00'),
	(87, '2026-12-29 21:52:08.732197+00'),
	(88, '2026-12-29 21:52:08.732197+00'),
	(89, '2026-12-29 21:52:08.732197+00'),
	(90, '2026-12-29 21:52:08.732197+00'),
	(91, '2026-12-29 21:52:08.732197+00'),
	(92, '2026-12-29 21:52:08.732197+00'),
	(93, '2026-12-29 21:52:08.732197+00'),
	(94, '2026-12-29 21:52:08.732197+00'),
	(95, '2026-12-29 21:52:08.732197+00'),
	(96, '2026-12-29 21:52:08.732197+00'),
	(97, '2026-12-29 21:52:08.732197+00'),
	(98, '2026-12-29 21:52:08.732197+00'),
	(99, '2026-12-29 21:52:08.732197+00'),
	(100, '2026-12-29 21:52:08.732197+00'),
	(101, '2026-12-29 21:52:08.732197+00'),
	(102, '2026-12-29 21:52:08.732197+00'),
	(103, '2026-12-29 21:52:08.732197+00'),
	(104, '2026-12-29 21:52:08.732197+00'),
	(105, '2026-12-29 21:52:08.732197+00'),
	(106, '2026-12-29 21:52:08.732197+00'),
	(107, '2026-12-29 21:52:08.732197+00'),
	(108, '2026-12-29 21:52:08.732197+00'),
	(109, '2026-12-29 21:52:08.732197+00'),
	(110, '2026-12-29 21:52:08.732197+00'),
	(111, '2026-12-29 21:52:08.732197+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(13, 1, 70070, '{"attendance":[{"id":106,"isEntitled":true,"name":"Member 106","stays":[{"came":"2026-12-29T22:52:11+01:00","via":null,"went":null}]},{"id":107,"isEntitled":true,"name":"Member 107","stays":[{"came":"2026-12-29T22:52:11+01:00","via":null,"went":null}]},{"id":108,"isEntitled":true,"name":"Member 108","stays":[{"came":"2026-12-29T22:52:11+01:00","via":null,"went":null}]},{"id":109,"isEntitled":true,"name":"Member 109","stays":[{"came":"2026-12-29T22:52:11+01:00","via":null,"went":null}]},{"id":110,"isEntitled":true,"name":"Member 110","stays":[{"came":"2026-12-29T22:52:11+01:00","via":null,"went":null}]}],"chairs":["Member 106"],"entitled":6,"finished":"2026-12-29T22:52:14+01:00","format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"other","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"planned","text":"Of last year","title":"Accounts"}],"key":"MCowBQYDK2VwAyEAQ0uMIYdCg_t08zB_VENj6f_bdTAdHd1jULDAyD0PyGM","mandates":[{"ended":null,"given":"2026-12-29T22:52:11+01:00","holder":"Member 107","note":"By letter","principal":"Member 111","source":"chair"}],"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-29T22:52:10+01:00","timezone":"Europe/Paris"},"officers":[{"name":"Member 107","role":"secretary"}],"offices":[{"from":"2026-12-29T22:52:11+01:00","name":"Member 107","role":"secretary","to":null}],"opened":"2026-12-29T22:52:11+01:00","opening":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":106,"name":"Member 106"},"closes":"2026-12-29T22:57:11+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":1,"of":5,"tally":[4,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-29T22:52:11+01:00","ending":"ended","id":3,"item":null,"opened":"2026-12-29T22:52:11+01:00","present":6,"question":"Accept the accounts?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[4,1,0],"voters":5,"votes":[{"answer":0,"by":null,"id":106,"name":"Member 106"},{"answer":0,"by":null,"id":107,"name":"Member 107"},{"answer":0,"by":null,"id":108,"name":"Member 108"},{"answer":0,"by":null,"id":109,"name":"Member 109"},{"answer":1,"by":null,"id":110,"name":"Member 110"}]},{"answers":["Yes","No","Abstain"],"ballots":{"answers":["Yes","No","Abstain"],"ballots":[{"choice":0,"paper":"hnGPCXOK30CAkvlLjsfYKrY85CamegoUlOoCGOq-BkTcbZj2ctBHETEgV3bwQCX44p7S363nQjYaNW7yf1SLytww7prapvMphofLdjD0p5VlFCXD3_tnAGdt5ZwAaaAUgvhsEVqJfBlaNdfsuULUbmTJ29sVkEropDTTxmvCDMiU_-eUVGYZ-J5wXYTIggHYPHedwMY5x-GiIpcjRRgLRO9vExFj5elmtabQ8HYV_B4z4zXwC9BdZP8Qk6JTvVoQVCT2B-eAAPVbmIkVA9onb6txIzE3yHuVUl43VnWXhnyTmI_rsE5Y3iJmKYWQCHjqycjJEvLQQ8GUQVU5wDtjgw","pk":"BByDMj-by_bcQ5rvbXH4ok0x-E0LzYwmN2QAsYah76U1UjO0Z5pnaiiyug0wGZVEP-DZuF-TQonjRBQqL_SKw2A","prefix":"C-mc7wFSKdFNnm2t0H_NRF_dkhVPDGMZxZR1Y-RomQE","signature":"aHcsFvxBrhngRVnrW0HgmUN3Yqdmy7fyJw2duuNePVbVuKr1bAa3Bz1Rb7VGOuOEkAUW6EUrrmZ6PIuaUSXTpA","stamp":"nCT02wNWg7d12n0nFSmxC-_McbwT7UT2gJEcW_wW7K9Oj663LYrjsUMcNTiH1dpLqmwv183Ah2goDckAL3D9Dg"},{"choice":0,"paper":"K_vthLpouKjGnyb6mhKoLoSSDhwBDH2V7EfryT7X4oe9HtialohbclYfFV6l5K7ePoRBs3lelmM89w77q1rYdlB4auEXiWIO_SCklQ-aSOff9rJTmZBPGBx9mqY766nHCle1MHAXTqfq8BYxe5Ik5cZak1BIung3RipezRVNqqqOOB5LIvpqQhMiqu1qKt_uMgMR80-S8cCEVHB5Sulk8-5CeMLfjDWfRN9nPnZpWcv_BD-rQDbD6xm13reCXxY3GSjhV7PIs3-YJZgJ-JWVBRReifmQ2bhxG7S_qI912aXhPd6989WJ06_X7bMpOSNY7NCra1njvDLuKdJKaTcIpA","pk":"BGfZ_s3htfDDwJix44JLq39Q_bkmFMwRTE3idXBuYJYGbwGZn9hGbHVuy5MlZf_iymCKZ5lxkNeQRlS2ttvsDno","prefix":"_gwxcL2fi6ym82r8HxMWC8-xbyfv-CU5wyd0G6xvn9k","signature":"cwkvKk-4KKZcOfk52jm7DP2tPYjRjZRZWMy0RwcV7xlHs50Bq_6VvQllLr8RxBMr_oPO3ifz5X_NcH1KqZg30g","stamp":"Enyn_Ov3_yIfhNKD1QEpsRHzjNo_mb2n2sLOVvYewD0xG5M01rQ2HctuUydsVjIV82pCqmCHeN7bAprumPxqCg"},{"choice":1,"paper":"iuYwgwh2Vksc3SYJSsGtXXLxzogCmPHLL4IerShdZPSyoBW0lNmTlTF4bo11qndE7Nnt1lnwuEvRegn0RSIemHMhnXysFpx2pVoPzZvYZDuG9EgsZd6MiXq3d2K8mRfYtipJ-ENOWAyGCWvyXxfdumugbe8hiQCzuVHpb5uTb0dmwOvhxArvUJpW5_U-s3_ZXmgJk4TIAc8THewphjxWWNhvCqorgQGYbML3P1chJzFgh_rHwcJXwB7LJ2VMyaiarG28TWa-KMlG-IRYyaPME_SJNvvW6Kb69VAGqY-qrOzo_R_Bx7OjrNX8smc7fbbMJX2b04hnXzk1pYhO96aDmw","pk":"BBP6Unek5lL_3QUNFMqZXtyFHb9IyqNeeIn6gBpwfeXin4jJJblNcoAOIM7u4r6tlj9GbvL_mbd2FqtLm1XKXaw","prefix":"25B_i9sEkjXQjxQ5vSAmiTPORwd7USYLjIx29Us7RHk","signature":"UOJ1wr4t1kfnDKvxzCLwE5ugs26XyIn7bGA0FwJnWrBkTXekL7aG4fLsmiuojV5ptstkCl4r1D07yomHizpchg","stamp":"ZJxObFtgHrWP9YKmlISv4KhBWtyLxwQAH3Xrfr732mia6pG6Dov-qjVBgTJhV6RwNOxe4ZR4yKl-ChOMLBSIAA"},{"choice":null,"paper":"PHemPWE1Vrr6xJnKjlYpkhtNIc605KFP6OSNJsCSE9PcB-exf8MBxFpb5jnZNsH4BT2Zyz31J7sftMksoxtF0luLkKw4DGPDT4FOrHscoi_TGPWEnXLxe719Rim7J1_P4XJ2N_wU_oTVyYe68vQZmZ3gC0anwNUiS5kOzmzhXklrqjnVAcA_Ed_C2H1z382XIA9wBgTKoSgdHUmRSD2ZxAWl4HO0KmWyq7hmOeHIpyoI8U9hxUYemll6yavCz-2yIxMZ1iM8mot1YHGVKRPHMoc94CqQxS8w9cvDNxVeIuVitj7RanLx6DR0usvFiWawiw6m_djP08hxnOFEueET8A","pk":"BKKlBAb9AwatplMIE8DaLiPImN7dOCFqnGaRT3RlxnSpTGOsNd-e50iP45QgYLOjHHAMfvzh_YAv-ajyBqsOAjw","prefix":"PPp7H-IqPPryUh_yCNTGDXD_pBZKZUr9diBN_F7KPdA","signature":"HMEKQuMPKOr9OGIMtbBP--XshQ8WlzUWqY3SBfigMDy2EkpTVIMgX-jHGqxdHyqGEmuQhKwcjDYbOapleo8ccg","stamp":"J5wc-qON7EWEg38GaMGJfheYYqSqMuaLrv67XUcEZg_CVG7t7EGml-UftcOgBCqVBPu_eLie0UgWzsBd0G79Aw"},{"choice":0,"paper":"npHe3M-vioADD7EbE730yLUj846VAJorWePfzArEVrM5Rj-Xrz8KNgoOK8Odpdo6l8H1ABMWgRptXHrXlKCDiNm6gppbL9YE0Jtx-EMMCPUDzSI9Jcbmsg1pABAL_0YfB6VkXJtl0sWjozGcthjGeotTsmyiO1k__5azU28frwJhkMAYsBf3JZHIiQuE_vyMGUPLVBlmj1M1cEexHfRQ3wZicCYOmSCA4GG5JaoZ6zrZ3o4v9ktw9yKzcIbXPR8iAMpD8aSax1QPJgcyKCmtFtJHyzLTAGdzNGyVyst2xdYWr7msQIfijM87cBvdVlUpjTuT7T-GD7uNs2WZhhlefA","pk":"BD3t0Aj5Hjc-kI9Hq7NqRX7YCExlpopedNhBVNyabBTBZwvSaEyfMAfj6dC_WXRJMRuu9Lq3LXo7jlS_U0eEjKA","prefix":"zSjKGIA12qnJWhpKLYgKpNKWZvhqgrpdkPLdEhdm6vk","signature":"MUts5iTtpAyh5yQwpRWRm3b6UXistGIWgYRgRuHvAVel_ePlKdD7Ygx0dTqwBPVKyIYy_1RA6JW78ekNrY8Hbg","stamp":"9_3hflQhI9T1PffpGliUHiIwza-SjIRnLbn3xGNlAIoVCASimDoJKSHd46ehIdSTsDXLmi7CB5D6HGsNjaM5DQ"},{"choice":1,"paper":"eadh4P1VD7SuaP5jJ_YYY-YcwmIhXcniq32WkNuIFerD1Wxjv7YE4qUcCP5dt_-T0YmeFteFZGGCjoVh3Nh3YsqxMy_UjvcuOgWSq9sF9qpSkgr-AD_EJn9w7bN8l_u9kCp9Zp5qMKWcvdME5064Zz_vT0vA5xk0ZOtL7ORRE0ErO-IRDF2M0sRVus5vhuoPLx3Pvgsar-b139hdHys61VKOqxPglkiWKc4cqz9r6Y7ZIRRZv2Yp9ELfK_H2U-SjGCKhdtHpZnqq5hvHUKx7z_cDoNGsHfRaQrJ8ID4mW7QJSWUAbJkt3ndU-PxgmhqoSgQg_bq6_eztOt2xB03sVw","pk":"BN5J2ewgvuOgLoFQt_SFXz6ui9303TVny1D72Dl_C0WMM4a-UcD6r7cwgFKHqIjC9BBWWl_wZbke1yroY2Sadlw","prefix":"FK27yjU-EiEsbhgW8wh8FvgwQt7AJHxwVOj4G6A77CY","signature":"iGFM9ADQAcqZb--atY46bgbrSmgX9iojuzBQb-fcslLA1AEO1J88gbMzo8-4GaCOxCDHzR2D_TLMXnAsKdimrA","stamp":"UNqZ6V9at7Zz4MoUoGZ5_Fgn8skhcflFjAsvwk7dDValmnU6-vMqggQaQNrmchk5d7hmpvBzaH4slgxf7ShRAg"}],"blank":1,"electors":6,"format":"plenum-ballots-1","key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEA2RzSydB_9eCZMPNkclDqupHf-oKpF5wJok5MhQQM2rlWaKeQnPe1lGNXHMjHeXwkllihWmwPHXgE-9MSG3GzemeotPwY1i4X1UIwptj1X1o1o6hXU_hQn1R_6OlVQuppQadYmnkVtPQVE2At6BocR58FZz8MBdbKcPRpgPtwag4AKIJ3vZ217mjk8MPA4OvQeM6GIzf6mQt7Hp11KUo-paAcrygSGH-Qs-soWLOxX-US4o7fTphQ1YIPw_4gZAv_TI5G7ynjAUVA9RXEtBdgP2ABp46xS1K8hqg8b2-g0oHidzY-QG6SbKV1SVj65dlyJux7TQfQ2XuXXJT4FABJLwIDAQAB","meeting":13,"papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"poll":4,"question":"Discharge the board?","stampKey":"MCowBQYDK2VwAyEAV6qPgbiPIRUU_Wt2b45RFhV4lKi-AfgV78GU8eihlxQ","tally":[3,2,0]},"by":{"id":106,"name":"Member 106"},"closes":"2026-12-29T22:57:12+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"secret","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":1,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-29T22:52:14+01:00","ending":"voted","id":4,"item":null,"opened":"2026-12-29T22:52:12+01:00","present":6,"question":"Discharge the board?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":6,"votes":null}],"previous":null,"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"f35aedb45242d6d79eeafa271a693f29dfdf0650847b7bfe6ea50c9e6eafa4cb","isChanged":false,"line":70028},{"hash":"6a53420c266c4764a937cce14a27c072f37568beb61bd54a1b63bde92292c1f8","isChanged":false,"line":70029},{"hash":"189b3fd73e89571116170cd071cbb22ac48d5fb2b0bc097d9c0cdf8a425276cc","isChanged":false,"line":70032},{"hash":"3d3639b0c92fa2aa257618495be6e27e09d007e5cf98c7fed972a3a61f6dd1a8","isChanged":false,"line":70051},{"hash":"cf64a31735521be0ceb9286d4735edb06ac452a0248d9a826d0a8055a434950a","isChanged":false,"line":70068},{"hash":"ac259d1e2d3d40e6dace8c84806adc6a741250b81086c24f9c6e78d40d9d1d21","isChanged":false,"line":70070}],"version":1}', 'MCowBQYDK2VwAyEAQ0uMIYdCg_t08zB_VENj6f_bdTAdHd1jULDAyD0PyGM', 'TvhXK61Zpce0MIg8hddYreDz97I8t_FEjKRkEOt5gomx49M7q2sof-QiizDOrHiX6AqF0m1atfn8DQOVzdvbDg', '2026-12-29 21:52:15.253148+00', false);


--
-- Data for Name: minutes_note; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes_note OVERRIDING SYSTEM VALUE VALUES
	(1, 13, 1, 'approval', 106, 'Member 106', '', 'MCowBQYDK2VwAyEAQ0uMIYdCg_t08zB_VENj6f_bdTAdHd1jULDAyD0PyGM', 'sRBR2DPRhSGmQ07FnIrSoo87GXYxVYiphl0sM7nCy0ryUgDf2uW6urt6jp9DEuLcmoiNORdrwmw7TdvpTvIrBQ', '2026-12-29T22:52:15+01:00', NULL);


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
	(13, 107, 'Member 107', 'secretary', 106, '2026-12-29 21:52:11.284578+00', NULL, NULL);


--
-- Data for Name: offsite; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: operator_link; Type: TABLE DATA; Schema: plenum; Owner: -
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
	(4, 106, 106, '\x0c768e97013f782e78d983962a0ee19e27a96ed3f305c5813d01139e3f6e001ae4ff1bc671739fbe3a7a5f9015baad72b87fb2dddc3694779d7b9100d8d8c6d831ec4e9ac9472a87e742c971df17d2033585ddfa96a3f63d43c882a00b562ce074943a55fcd037c791ceb61de6156c14cb41280feef2b1ccd1d073dbee728681ff33e331d1eb05a602e9e5e118050d6ad56eea84917d62fb9b6368f02c0d6245e657f81b2f6911963b735cc9ce41e724af831d2ae24777e701aa0cde4cafb1395a1d7f2159aaec3248c25b0e52d41d7f694e99d80e7667e77aa21c238de7a7bfff7d181bb74a780129d874b60d5ea340a70c7923aafefc471948a5b003dbe8c4', '\xb6c6639e76d6ffe8827b423f752a2f8ac26824e3766b447a48cb07ac32266a43a92f5407bed69fafb1c8f353d845678ca4abf456378ab0ec7da5fa1922374410f2d64c77ed2ce19695c376346da3e29220f16da655749ecf4f19bbd8926573fd785aca815a7c8a9b3fa93c6699ffab762a52c8ba54fc46e5b8367d5358b278e6370f1a52c531ebad0788978edec172290ef4c7f1149d9c8d2dd2cd867d9c0977100515f1eeeddf298c998b823049701e4e8a62914d3bdc74d26775e2ade333fd19530b89d05f323cfc326c9eeb7fdc46da6061d14f57de7ac9121e1ba8dbe8cc64096db65eafcb7b1d11991bdfe35f156ba8319d40ce48c08cf67c44fa9959c2', NULL),
	(4, 107, 107, '\x80bead86198e3b3e9a0931d8fb42ed0b011523c18368249c368fe52164012449184d27189d00192c7fc585be8ddb3f1c744c14d278f66a3c9ce7da91fc03b98b471e79272fe0b5713302185d86db80666d0dc731bb23b6e65a939eab131fe6c578edbbd71e46195a5b169711f4b61bdb8690c0ded6b4f3c9cc5c42f2cfd69522f87fd6d120e5c14d9d2473a7c560326db6b6da4011e28d114be3d01f4975a9aea52b2bd8d071aade34b4acbeb990000f671942441c5cd87fad45407253d68303002b0f9875b94067bfc0d7e3d8fcacb5d6fde83c97a545e3625c477d1404da10bcbed260c2452130fcb14f9280a3b61e0957312d4c29e1d0f76c32954cf139ca', '\x38da9d367411dd0e51b420e3da959d76eb53f4644b04cf6d370b5dde97eb9841d386c5cfbb78f3b46e61b163ab162f2b17a73cd21d244b407369e1bbe50ab7b8bc58daab0519f6761e0405170f430b60f9322684c1b2e09e1ea7bd80db0d8bda0e8a11cced12db555b76392e01e60108c7c24d627fd8695f8b5c9f7e8d46e32e96c4fbebcb6f63e18e398ffcf891a94407521c25b0c3f69c6c8e25a1e8011bd921e056b897b99bedab9448dbc7937b906010aee84954e7a4174cdb528624491d623b220c44c404c24e83d88c49f4968c4c1a3c39de43378d95f1f8289c499e5a119116b0223e411470c48af962da8bbfa1f3ecebe20d52e0b13db89eb6b7afbb', NULL),
	(4, 108, 108, '\xae413f147f8c82ae1a8fd7e6ef1d2325d29894f5f2db4508af27f73bcdd9842451035d4b305e23630c987d111ff4dbfb127dadb2a929201c96532c3c4b32d949384781c53cf8e17861847c2b444533cf1917fd0d99e9010ed722d00d8fd385f9d8366135e669556d5e4696f644956b386c4639a831fbf47c6522b103d6016a300d756f2f881549a8e1e9e92f80e2ea995bc8528ba33faf8bd2079868d4b7875de1be31bb359d581aa6e78ad32a219cfd80a4faee5d56d5887eb373454d057ddbc81dc81878eb0b73f4594894c17b9a00a28bcfa6e1a10c56d50e5389c29cf4dfa11dd703cbe958d29a5ee58dd77646eaa39e613801ace36d510b2d12d2ffd282', '\x4b3d12aed867c414355d377d869c12ea3de7ecb96a79f1dba8893b6d8fc381c29a9c4b90764361083bc4db6387be1c4252a9f0f0d3e27db209a77ca00df39816f346b3611b18d98416e424b5809c11e3f746332a3099744e0bf29642ba7e3fe20f2f2019a411a405117e8eedad7d8e62e9ff46658aab43eaa6d7a8535fc1565dbd75736b232fb2eb8c1b7ed7097b6842877ce2ce66bba0a358588dc09052d672c2a9258ffaa494c208a00c3525afbe817b1a909ff2ee985b803d183ef60b7f78f0c508809d8f9813c77fb56ef499d7e2337ac14388789cd95a706a5bfdd4f07097c19f910eb63560e2c5a43543efb2f7b2f280b1fb97e589ec4a908c6df8631e', NULL),
	(4, 109, 109, '\x1c50ca2fedc2b9dadcd04daf87525d127db5d1d7dcbb1aed957f9ffba20fce3ba8148be9fabeda0774d5fb8de22d32346297a3674372081d0cdefabc5179de8fb0e0e9297e4572fb2b2ba2c746de914b779dbcfdb9a3b146a08aa1fa2828d4d249042735b6279e6b28b0a0e106d6bffad102350a1ecc26dc12c4b10616c680a5aa7c37f04c4d3998623ea2936b6b4d7414ad7bc5306e620a2d394bbbb2ceff6ecd96db0a6970c52b7b4ecb8a7e8bec4579f1a121a229027d0f5c560b8836d83fae78afced2585a7cf39a2d03810c1e2230cca57eb3b64eb4116bc361e94d08d42adfdb3111dd1379b3a8980e183d86ea92048a39b6a92864b7c82f766a6a0e57', '\xd0ef3c67d46e84e816824190c1433a78d11e980403404d7f02ff75ab8be6f9ab6fbb3d7502542bcaa4a2888c716a2de240ed951fa46fd8df439437a4578df4cf2f0a165c3b6192887bee0b9b2962729d697344839df6e66b0aa8e6c9b61d676f718ee20c5b90c0b9c87954038227ed558d9990561095a66e1740864378200addf3f946d3bc637148886cfa9929b04daf192fb7c0d70592275c363039b00428fa72c4e071a91b0acb700b5e178249a84c921ae1b1f2b8f783a9a267669449e0b4502ee74f03d80b60a2e37b3ad7c2fba0a496497d4f9ec4780c9443d623404dd9c5864c949a708280cfa0c9383f418b5a0ab26efc56a32211297579c21da1c38b', NULL),
	(4, 110, 110, '\x726481b994c147995d62545012bc4b43ce9aa5d5818122595cf154785f86de9fba3ecc90ef362c87f9a885cc77230931a14c5cfcd6f0b7d52b026bd91414f3cc837928404ea827eb5d72ace3fc8b5e8ea97aa9d782c9fb5899534d33ac6d259638442e98167a3812eb10f1e52055ba1533a3fbb4a74b86502e09acdfd4e2e55211d3723978c4e1e02ed4543099ad2d1eee92b379df8dbbdf31ee2694ecf37c698c314b767b601efba6f0dff5e8f0b791c0927dea6787e3297c591057328948b3c16015d3b953f718880cf48d789e4272b29c61938f6447b21d267c6c45a7322598ec5ba36d5591835f13e7fa229f94cabe29cb6bbb8bcecffa886778735586b9', '\x7ac60b9c88daf43ffd56c437d536ebaf58faae54d2714287e81d252975fc312cbd3b00b1e7c9b0b3025d22ed7cd219538ad7d8803d555554414435161b4d03a7cb80d0301f125ac511b49a1a89189589a5c00304af6fd9f3d43cdee78714b218485793a6de1d64ec504bbb84e1b68be699462b139f2492b7aef5447572433dac9f46da6508dc507a0891a675cded7a634f88e1f03601839cbec4a279e3eec7c0ba8ff91e7fdbad710f8a72dfc5e3cdf785c93fde31a311029338b07bb2769815102d4e45ed7280eb85d643a5ced73c5d022ebd02578745c163e098bb56c5f06cb15da0d1eacc416549dff610dc21ad36374167d6da9d92068313d37bc96eefcf', NULL),
	(4, 111, 107, '\x195cd5094631327b2d2f828e216a29cbf9e1137814e09c7467e3a966c073b61fe649f1de34181bcc198c8e7f5e096f220168671f491293d6d48e483f423b957d4526abd0c7977abef1acd2856e7523f8cea1f01e9dd8f7a8c281678c5f9c3d55875d584f6e56a5b99f02558a37beb4366fc2bdcee8d73661b5a993ea3c9a76845ecd84cf3662709fd35e6c70f363974b2b00ae082abca0f6d53f40c2f8a25bb18c7e55f18b9773bc1a4bf4b817093a09ac0434a1ff1647e035886c456f812c28ddf9813d63654f09cf4678c067b387d96f6238de0b72071600d6fcfb3f4fb2bbce9fecdab7351c102c9e2e6fda8ff1ae451f534be9aad9959a432e1412142610', '\x9e3b9d9fe1d74a0ddcbda24b87788f121ff20fd46c975e0a6a854e0e27e207844918e5c2eb1be790de62a8a4f77e0559fe71d09005d8b23cbfd9dd9209250ec4b68bba105ab230f2288df02662167b50e115f6faef8144864f0ea33092e730043fd47a9d59cdd5d436665cd7ea9a74d356c1b40fbc5d32dab5f3ec901beac85c0e5cb96035aa5a72ea550627835d697c02e4d6a7c8ecd16a30f7047f5cabd0a1e20497284692a2dbeea8e555b4b28343a0cb40c2ddcb92161439b3894df5694c603bf6855b668e4f488147528556441f24e4828655c40cb124cb575e428a70311cb65d73ec929d7e6191e8607cbc6f260555dae82f636661bdab345f26124fdd', NULL),
	(5, 112, 112, '\xc8ef1de7a7f0360b5e92e38fc04556d616712d08699ba5f645e28bc98c5f97d51a952bf96354469786b35dc36ad64a22d6f76c77169c6829ebd422840a9d3d343574aa9212c535fb9e62d1d0b74624d130ff5e0c8f6467036853553b9926141c607c9e719c256056eb12fb399ee9d539a7eb202b5deb037d577f22dd0205c82539f48a3a0c88b5d5ff5a76465e9e70395356526829c28d63d4cf5f8fe050f3fd04a5ad828dc677d66ebcd5483e5fc9545c232738496f8bcd03a109d1c5edddcd237d232790648b078dd417da2efb9bb8ec40f25db6d0f28118bea49daa7acd0278432bd599cb917640327e6f173ac6a6ee9842199fba8df870c4a61cec6fbca0', '\x4a5596cbc8ed01f6f816f27663222c8e1df58cf489c750996c2f5fb502d70a995d776e7e2fe52e96405a653c92d64a6f80d28c02c6658a348351e78a27564aebd17a9b3a7e76c9657404a5b05fd0a8e33948705f289524304d01bc3515f86cb9de863c885423f9cc780b2b11601fd25fed944096375085e1a000c1ec371e53b7363b42589f0b3bfa642709cca2f02faea945dd036084628108f09d9ee25a3265f1844aae715281f484383d09b447c5f50f7f65e70ecf3a752a6204eb0b7063b2a00762b7e73992ab75eb5f90675497f3605193184f811f38aa521ee44ddf6ab469624d7daf65030a34e63a9af2b6e10adb388d4c78d251c265478655e727e75d', NULL),
	(5, 113, 113, '\x15dc76d01d5ac391f853b234353dc5ab12b8656f2cf6686a2d8bbf3b37af337fcc58946669652e89a9f4ecb24e42bc96f6f7245f3e8cf5bf0a3804d5efb713bf5a5ee4f5f5a85fa3a47dda6430f30304db8eb05abcf345f6e5daa7879a9f541ab870f3e022bd0b8585968fdd169e03feab00412020625b9ecf13eb3c61bfa783b2f722ca0d853dc18c5abb3b33c774a77c16f5de394ed0f885fe1f1f12c633c32d02d574a9496a4e4dc50bf0dbe8e843db2a73e7fad62ac52f59818f7bf1b31696e61b0b981afb687a14cb0439e8c93a34c2f0c982ec05f4756505720ac88834a9b46c63276615f4bf8408daa2c576fb617c579b7527540fbb4ae01e01777862', '\x0e27a9039c6f5bc9b7905ef1f8859f264458f14e514932687a7a1f768d852dfd604b3864e925d3c2c4bc6fd5418f315b90f09386119f55aaa1a48efb590cb9cef3eac993eeb36059e8e18e01d484a3634e8e5767460064f9272cc98cd5c57558b7248b3d9a3cdd2d0773e43774022945b74f993f76c313e1bc416c20cf09bd0da06d41e6bec19751c6a3259095d5544f4ede0d34052021f07005e1f1cfc0b2b173c99695290fb17af6410d85376efec6f097fdbbe8fd7119583d905bfae416a1f677b9f0a9265f52227dbc2ef199317c02afeaf496d462c05d025434b813a3a321a98b37504bd48ba166d7640ffff56a1441a209bdc01fe7f8ba0a145e23c940', NULL),
	(5, 114, 114, '\x8533d8ae6e095e882926f965d27d07d7aeba3718666f2df8957276f3973e5ab40ddc25c8c300fc4674be0451cf02d657eba4d443de01227dd996f12d93522195e2f919deec34bab4244f512e90d01209baebd0594b2afa5429b8da12e1cb0a4da95ebdf93235475ddcff9727599c45c4834b0d552fa898c0952531705b653ac55e22362130f9909e2a7614db126bc8fa18768277d0a10cdf5b3f4df6e6098288d045eba3654751e275dd193cfefe395909c3cd8ba740a8e1a3475e6b2196993d3fb94c21b42799d3be71405d3d78edc62f4733dc39353d030ad43cabbecd96ed598cfe66914ba2b0428ee043c626e381fe44a45dffcda5a17e66b64f01387937', '\x273e4cd59a296a3e7c53766b3484e44921bb5910800ca645a0428bae3e5d78156725d407964bca0f3d2a320491e00dce4d10185d33c733fb614ddffecd90eef02d6f4428b677eabfa3dbe1219edfdd96afd60195ac59a9d65fc269a7c711195d5ffa71d437110e554ad7bf9267fad0430d2daced04f1c08bb35072d366aa18c201191c663417e5818f3f95996e6a0aadd24fc993e0d4f2d07ad7215cab9ea59c9faca2e174e79268e36db00d8da790c2e4158c5f84bdc88f5015b21329de48b39f039d04d1be5b30d521e40bded6da53688049049ac940c81f430b278f24b07d5ced6773878febd495373bdd98d0bbe3b646ee27e55f36f632473d045832194a', NULL),
	(5, 115, 115, '\x03814c0768539239faa3199c417b0674883142b701689ffcdf94816ea4f5069e619554f46ba11e5b573ad543acb9fcfa2083b9fe1dd339f7d6e2384c4a5933585418fdf445169a5a5ef9ddf4ac1569c71f3a969fade07bbe7a118add1e058cb2f99f80096599ecd24e550a2e678e03ed763a59fbf8d3c45448c9485a35564754c8f7c8300faf0bcb365935aefe22b3ff72a1e6b6cc8696c5217b62d5214a8443d108de9ff838697ddf24b4f0423ae8033fa91512b18802b1b311970f6111b8e95d93f5cc0ad9d5495a1d2248c31a5dfc204b5a63801748ca6142c260136bd9431f9905c7d82114c643af43b3ef4c0d9771b6b554ceca98c861b43b7114419f94', '\x7879ddec8a4952f3f69209642fc48a4009b3629e2cde41dae37367658a9bdc8b226861af6efd71f3ad148fcb5a086346a45fc9c4cf9b0d866124534d46196568e373e8d796adea1471386fbb3d8cf7413ee25697397332b979e71ef63fc2186e6deff82b2c890345de88cd86c7321bbf60dc765294a1d07e7a9a421c6c7fd4c7f8d9724a65bd39ee89c23248d2c036bc8790e1402c2270c7c658c2b9ec1aad9da87e56d9b55d309d89ce662d844bbdcec1f95e60ea1afb60d9d14d36dbd799d21a3540bb6bd12451d92249617226145d51a7c733ebed20e0f41b5bd2111e18ccf2ead1c64920282856a05a8d98d8a560957844ef4dc68fbd6d4ac9483b9f92bd', NULL),
	(5, 116, 116, '\x0607905886a3b25aa7200340ecc038fd9fdc4061c99aa9641cfd065be316bad6676ae5457c080f3b6c03fbd07a6bddea7cf9543ee1336984885add427cdaa218753f22a78d6da7a77a4a5bb9b1be06e1ccef792323c08ecfcc35d0dc5d61e2eab1f0cbefe5ede1afe4eb48770c795d0c64d451f7ac4c4c0c15b52f675e86e1ab7e4f2382ea7bec498f448584032b8e89dea4a6d42a6bd24358a2e1da5cb1f46d706a33257d1666bd41811f675faaff8176d72a0ed6d854320026e0af41a1c80a88efbe41dea2fc73c88a109d5020e85cc84cb7cc705590ac4e8e2023fe56598031e6ff065781630d0bfaf7e47cbcfb4253c271cecfb5b844dcfbd3bb6af034ba', '\x182a9ef83e269816519778ee15878d5eae641edccf601ec4ba124e01cd1201e1c7c4790a0f516fbcb1c994d1c27c7bc07aef374d318f4507f22fb8eae9e5bf2ffbcfef24a8b84687604ea01c3371b4a27fe64e94221e3b08d42f4b0e104ee87a7ffff737ffc8d6ffa2c276930849b097782faae36f18cf1bc1fde9d5a21dc7e997053804ef5dc8b0f227c534f1057d98740dc6c9465d1a7ce72954141d82e2e5b4ab32e2408a454c5e53bebc55219e621ca1733bdeb4a009bd71031f0b8f1ba5d8eabe8dd7ef3982e2dfe61bb5bdea403f3fcf3345917c190b42c18aa9faaa9a0d50b5b7bdd96a6c0882f567a270821c46be59bfc7ba6700ff9ce22d392a0f33', NULL),
	(5, 117, 113, '\x610b1cb2a7f927d3ad821d9437c786a34b0e8f8abf7612b5c0899f73c100701cc2c6a5161a2abca56059fde4700c6347f55e702a3b3b07ab55241ad9f5e001d3b0568f441882bdc7e63d116ef5f87b051cdb47a587ff93f622c5cdf1f3d6fb2109b1e08a051f56c9e6d4e1eed8e7f3c6d24398ad9102c9413f575c34ca160078d8d205bf6bdd098b9b79f40e6802f27a93e680ea0091d10f128236e5a69017f98d0cf6ccdcc5afa130bf8556f136cc2a4e563e1a39bd1b974694ceeda82f653d25591dcd4f61aa376a60c43ce97d15038ce74a953ad651c61224dcefb72144ee40630fb6662d37b8e4fb9f6af8a63254f46635a554eec8ea38a68fca5adb230f', '\x7e78535d14909585f78568da75d75d4c695ca21d9fcd0e0a574ae5c238e100a45016731ffabca9af4e65ada36819e271fdcfe230a2b6c808f01b6af90f137e9e22e3db005f0d6495f085c8bf8687691effefdf94d3614c4c9686cb7ef833b84a69478cc816d07f3ef9ffa251632e26829efeafdd7da683ba4c6dc67909412e896d7201cbf5c3f2352ca90ff8f387a99407b9f71aa67b45fa40373a9e02452e8e37ae15699b469cfb40e929bbab25ccd68b73409b0eb1ab6975b0a7b12ef12dd84075a0da38b89cc3ead84be8440ac58033fadc1ac2c6770a2f7b0d2ba7951058d6a246e4d52c54c71e1228d11e2845bf2c1c20751fa812fb9acd9e9c9463fe56', NULL);


--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 11, 'Tea, or “café”?', '{Tea,Café}', 101, '2026-12-29 21:52:10.125386+00', '2026-12-29 21:57:10.125386+00', '2026-12-29 21:52:10.182779+00', 'voted', 2, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 12, 'Tea, or “café”?', '{Tea,Café}', 103, '2026-12-29 21:52:10.489432+00', '2026-12-29 21:57:10.489432+00', NULL, NULL, NULL, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 13, 'Accept the accounts?', '{Yes,No,Abstain}', 106, '2026-12-29 21:52:11.351223+00', '2026-12-29 21:57:11.351223+00', '2026-12-29 21:52:11.454488+00', 'ended', 6, 1, 'motion', 'named', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 1, "of": 5, "yes": 4, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 1, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 1, "tiebreak": null}', NULL, NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 13, 'Discharge the board?', '{Yes,No,Abstain}', 106, '2026-12-29 21:52:12.230002+00', '2026-12-29 21:57:12.588226+00', '2026-12-29 21:52:14.800691+00', 'voted', 6, 2, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 1, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 0, "tiebreak": null}', '2026-12-29 21:52:12.588226+00', NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 14, 'Discharge the board?', '{Yes,No,Abstain}', 112, '2026-12-29 21:52:16.067333+00', '2026-12-29 21:57:16.252218+00', NULL, NULL, NULL, 1, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', NULL, '2026-12-29 21:52:16.252218+00', NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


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



--
-- Data for Name: reminded; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: request; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.request VALUES
	(13, 1, 107, NULL, 'speak', 'On the accounts', '2026-12-29 21:52:11.296384+00', '2026-12-29 21:52:11.313631+00', NULL, '2026-12-29 21:52:11.313631+00', '2026-12-29 21:52:11.327479+00', 106);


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
	(13, 70028, '2026-12-29 21:52:11.175524+00', '\xf35aedb45242d6d79eeafa271a693f29dfdf0650847b7bfe6ea50c9e6eafa4cb', NULL),
	(13, 70029, '2026-12-29 21:52:11.175525+00', '\x6a53420c266c4764a937cce14a27c072f37568beb61bd54a1b63bde92292c1f8', NULL),
	(13, 70032, '2026-12-29 21:52:11.240207+00', '\x189b3fd73e89571116170cd071cbb22ac48d5fb2b0bc097d9c0cdf8a425276cc', NULL),
	(13, 70051, '2026-12-29 21:52:11.454494+00', '\x3d3639b0c92fa2aa257618495be6e27e09d007e5cf98c7fed972a3a61f6dd1a8', NULL),
	(13, 70068, '2026-12-29 21:52:14.800699+00', '\xcf64a31735521be0ceb9286d4735edb06ac452a0248d9a826d0a8055a434950a', NULL),
	(13, 70070, '2026-12-29 21:52:14.96374+00', '\xac259d1e2d3d40e6dace8c84806adc6a741250b81086c24f9c6e78d40d9d1d21', NULL),
	(14, 70079, '2026-12-29 21:52:15.655105+00', '\x820314e6fb8c75d1102bf2fe520f1d8ec47011eb3ad36e9cda68519da08d95f2', NULL),
	(14, 70080, '2026-12-29 21:52:15.655106+00', '\xfa911147a3d0f51decf1f8052f7818c2facb0b421bfa035ae474036b8a1a9eca', NULL),
	(14, 70083, '2026-12-29 21:52:15.711787+00', '\x694aa09909e1e7ea8f768f3443c9e42f6a1e53214f6495c2cca4a5f7ba6ef0f9', NULL);


--
-- Data for Name: sent_plan; Type: TABLE DATA; Schema: plenum; Owner: -
--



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
	(13, 106, NULL, '2026-12-29 21:52:11.11222+00', NULL),
	(13, 107, NULL, '2026-12-29 21:52:11.11222+00', NULL),
	(13, 108, NULL, '2026-12-29 21:52:11.11222+00', NULL),
	(13, 109, NULL, '2026-12-29 21:52:11.11222+00', NULL),
	(13, 110, NULL, '2026-12-29 21:52:11.11222+00', NULL),
	(14, 112, NULL, '2026-12-29 21:52:15.57428+00', NULL),
	(14, 113, NULL, '2026-12-29 21:52:15.57428+00', NULL),
	(14, 114, NULL, '2026-12-29 21:52:15.57428+00', NULL),
	(14, 115, NULL, '2026-12-29 21:52:15.57428+00', NULL),
	(14, 116, NULL, '2026-12-29 21:52:15.57428+00', NULL);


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
	(5, '\xb1cd6db0eb7374a4bd3dc954e21afbe2f957bb1553784b2c34854cb538d3569a', '\x7b22706b223a22425055596b42666e78312d61594e5844553052494941655272306a335a56355234574747456c47367a6f7967307543747342395373672d595478306f4a625a4f5253516e45376c33536d6f37754b4e6d415875396d7945222c22707265666978223a2267487a7a6450564e42654d5a6d56727544344643523044754d41333747446466496f633747324373315873222c227061706572223a2250317050624a395179556e30567763734a4e4c39504138793353565463355135665244506550546b6353576a5464705872454a493172675f4c434f68515f724b515a62623531466b503668304835534b4366557051316a6d3676582d3145697532454f6f5567546769726d3377302d453067396d69326a41366d6c326f767244585f6c4e6a7247714e48737a41784a5f68767a3142556b772d4a695165466e343046726c695f74684446754d463752655f64536d4249524b6f763245646b4a304f3737547437304742486431666c4f456d414167384f534c4c5657506b4a756c4f79306773306b634d6e57654973774158632d6b6251586d73674e7550394f2d4a6d5638783664423874327a6f646b6250743241674f767a4267353358566c637a35317846334748786455723174584368522d30693659346d5458357547745678483238577269627a78446f3466696f39434a6d3467222c2263686f696365223a302c227369676e6174757265223a224b5957684b464854762d43364f634159514c316d7a625f5f326655747552464f4d68546569344c556a436c4a513559326456394a3765313571514d5a35744a4650334a4c71346835366e4a54716d5138697736713441227d'),
	(5, '\xfbbcb0cf7e04e30808280ecb1f01d9fb48b5c6d260617e26c2a65c8e8ec0666a', '\x7b22706b223a22424a366e61307933614b58665847646f526b5f35726e45704f34777874394857544479785141527a474d534433584c30474967585452394472796f4137504d54322d4c4c6d744e4d33714c3156576a3031447345724438222c22707265666978223a22386444674d717074766254566e6d59586f7972576170376b39565f6c6d43304f42317775354c4f4a6e7138222c227061706572223a224154534571744a33563463396f70756a7671635a596b2d4d665f65374b787036356f59684c48314661614f4f794a75584d2d63387633544b365072664679306c44764844734145715353306a516a6859585844375f375f505842705361575f56675146506a32636c37705a355136656a31444469574644436d4f70537862747a4e7569465741706f6b48497876426d4f4b654439784f6f5166767a78796d2d754866714d69516f4245646753766a6d4c496f346d6653475a5377546263474339444e6178436d375545474c5069776876586455626846362d6450336d6e3765736e454e764156344c4171784f5733417569596336574a316656716771697569354b3074516d386b635f365668336c795647556a31667543675a456d676c6763335a71306c4347415f6d72476241376c356436645f535a4c6f53737a574d544944426679736e6148596c435a6567346f6e483934506c67222c2263686f696365223a312c227369676e6174757265223a22694a315f644f635a336c51423374426367504a775f506a706b67557775795f57536e455773586b4962713641366c4e75383053624d375254726c6232516952437239642d315f31624361743839614962733244423341227d');


--
-- Data for Name: vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.vote VALUES
	(1, 101, 1, '2026-12-29 21:52:10.168775+00', NULL, NULL),
	(1, 102, 1, '2026-12-29 21:52:10.168775+00', NULL, NULL),
	(2, 103, 0, '2026-12-29 21:52:10.509215+00', NULL, NULL),
	(3, 106, 0, '2026-12-29 21:52:11.375386+00', NULL, NULL),
	(3, 107, 0, '2026-12-29 21:52:11.389357+00', NULL, NULL),
	(3, 108, 0, '2026-12-29 21:52:11.405445+00', NULL, NULL),
	(3, 109, 0, '2026-12-29 21:52:11.425354+00', NULL, NULL),
	(3, 110, 1, '2026-12-29 21:52:11.436891+00', NULL, NULL);


--
-- Data for Name: webhook; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: webhook_event; Type: TABLE DATA; Schema: plenum; Owner: -
--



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
	(101, 'member-9a714ed8-1', '', '', '', false),
	(102, 'member-9a714ed8-2', '', '', '', false),
	(103, 'member-61581c0b-1', '', '', '', false),
	(104, 'member-61581c0b-2', '', '', '', false),
	(105, 'member-61581c0b-3', '', '', '', false),
	(106, 'member-ced69e17-1', '', '', '', false),
	(107, 'member-ced69e17-2', '', '', '', false),
	(108, 'member-ced69e17-3', '', '', '', false),
	(109, 'member-ced69e17-4', '', '', '', false),
	(110, 'member-ced69e17-5', '', '', '', false),
	(111, 'member-ced69e17-6', '', '', '', false),
	(112, 'member-8e80b0e9-1', '', '', '', false),
	(113, 'member-8e80b0e9-2', '', '', '', false),
	(114, 'member-8e80b0e9-3', '', '', '', false),
	(115, 'member-8e80b0e9-4', '', '', '', false),
	(116, 'member-8e80b0e9-5', '', '', '', false),
	(117, 'member-8e80b0e9-6', '', '', '', false);


--
-- Data for Name: country; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.country VALUES
	('SE', 'Sweden');


--
-- Data for Name: membership_meeting; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meeting VALUES
	(11, 'Meeting', '2026-12-29 21:52:09.56+00', true, 1, 2, ''),
	(12, 'Meeting', '2026-12-29 21:52:10.326+00', true, 1, 1, ''),
	(13, 'Meeting', '2026-12-29 21:52:10.851+00', false, 1, 2, ''),
	(14, 'Meeting', '2026-12-29 21:52:15.44+00', false, 1, 1, '');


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
	(70001, '2026-12-29 21:52:09.773593+00', 'Member Member 101 joined the meeting', 11, NULL),
	(70002, '2026-12-29 21:52:10.06306+00', 'Member Member 102 joined the meeting', 11, NULL),
	(70003, '2026-12-29 21:52:10.075505+00', 'This meeting is now open', 11, NULL),
	(70004, '2026-12-29 21:52:10.075506+00', 'Anything sent from now on will be part of the permanent record', 11, NULL),
	(70005, '2026-12-29 21:52:10.112222+00', 'Grüße, 你好
=1+1', 11, 101),
	(70006, '2026-12-29 21:52:10.125386+00', 'A new poll has been posted for Tea, or “café”?', 11, NULL),
	(70007, '2026-12-29 21:52:10.136215+00', 'Grüße, 你好
=1+1', 11, 102),
	(70008, '2026-12-29 21:52:10.168775+00', 'Member 101 voted Café', 11, NULL),
	(70009, '2026-12-29 21:52:10.168776+00', 'Member 102 voted Café', 11, NULL),
	(70010, '2026-12-29 21:52:10.182779+00', 'All attendees have voted, poll has completed.', 11, NULL),
	(70011, '2026-12-29 21:52:10.18278+00', 'Answer "Tea": 0 votes', 11, NULL),
	(70012, '2026-12-29 21:52:10.182781+00', 'Answer "Café": 2 votes', 11, NULL),
	(70013, '2026-12-29 21:52:10.205695+00', 'This meeting is now finished', 11, NULL),
	(70014, '2026-12-29 21:52:10.365056+00', 'Member Member 103 joined the meeting', 12, NULL),
	(70015, '2026-12-29 21:52:10.412371+00', 'Member Member 104 joined the meeting', 12, NULL),
	(70016, '2026-12-29 21:52:10.422091+00', 'This meeting is now open', 12, NULL),
	(70017, '2026-12-29 21:52:10.422092+00', 'Anything sent from now on will be part of the permanent record', 12, NULL),
	(70018, '2026-12-29 21:52:10.447952+00', 'Member Member 105 joined the meeting', 12, NULL),
	(70019, '2026-12-29 21:52:10.457075+00', 'User Member 105 has been disconnected by Member 103', 12, NULL),
	(70020, '2026-12-29 21:52:10.489432+00', 'A new poll has been posted for Tea, or “café”?', 12, NULL),
	(70021, '2026-12-29 21:52:10.509215+00', 'Member 103 voted Tea', 12, NULL),
	(70022, '2026-12-29 21:52:10.618299+00', 'mark 6a025376-07d7-41a5-83be-cfcb5a45a936', 12, 103),
	(70023, '2026-12-29 21:52:10.905568+00', 'Member Member 106 joined the meeting', 13, NULL),
	(70024, '2026-12-29 21:52:10.950502+00', 'Member Member 107 joined the meeting', 13, NULL),
	(70025, '2026-12-29 21:52:10.965017+00', 'Member Member 108 joined the meeting', 13, NULL),
	(70026, '2026-12-29 21:52:11.000208+00', 'Member Member 109 joined the meeting', 13, NULL),
	(70027, '2026-12-29 21:52:11.098913+00', 'Member Member 110 joined the meeting', 13, NULL),
	(70028, '2026-12-29 21:52:11.175524+00', 'This meeting is now open', 13, NULL),
	(70029, '2026-12-29 21:52:11.175525+00', 'Anything sent from now on will be part of the permanent record', 13, NULL),
	(70030, '2026-12-29 21:52:11.240205+00', 'Members on the roll: 6', 13, NULL),
	(70031, '2026-12-29 21:52:11.240206+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70032, '2026-12-29 21:52:11.240207+00', 'Fingerprint of the rules and the roll: 957c-6509-f678-36b3-ab5e-b78a-ee64-9328', 13, NULL),
	(70033, '2026-12-29 21:52:11.259279+00', 'Member 111 gave Member 107 a proxy (recorded by Member 106: By letter)', 13, NULL),
	(70034, '2026-12-29 21:52:11.280974+00', 'Member 107 is secretary', 13, NULL),
	(70035, '2026-12-29 21:52:11.313631+00', 'Member 107 has the floor', 13, NULL),
	(70036, '2026-12-29 21:52:11.351223+00', 'A new poll has been posted for Accept the accounts?', 13, NULL),
	(70037, '2026-12-29 21:52:11.351224+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70038, '2026-12-29 21:52:11.351225+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70039, '2026-12-29 21:52:11.351226+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70040, '2026-12-29 21:52:11.375386+00', 'Member 106 voted Yes', 13, NULL),
	(70041, '2026-12-29 21:52:11.389357+00', 'Member 107 voted Yes', 13, NULL),
	(70042, '2026-12-29 21:52:11.405445+00', 'Member 108 voted Yes', 13, NULL),
	(70043, '2026-12-29 21:52:11.425354+00', 'Member 109 voted Yes', 13, NULL),
	(70044, '2026-12-29 21:52:11.436891+00', 'Member 110 voted No', 13, NULL),
	(70045, '2026-12-29 21:52:11.454488+00', 'Poll has completed', 13, NULL),
	(70046, '2026-12-29 21:52:11.454489+00', 'Answer "Yes": 4 votes', 13, NULL),
	(70047, '2026-12-29 21:52:11.45449+00', 'Answer "No": 1 vote', 13, NULL),
	(70048, '2026-12-29 21:52:11.454491+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70049, '2026-12-29 21:52:11.454492+00', 'Question 1: 1 of 6 did not vote', 13, NULL),
	(70050, '2026-12-29 21:52:11.454493+00', 'Carried: 4 of 5 (80.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70051, '2026-12-29 21:52:11.454494+00', 'Fingerprint of this vote: b7af-f248-5f1b-0f26-008f-cf01-a1f3-d46b', 13, NULL),
	(70052, '2026-12-29 21:52:12.230002+00', 'A new poll has been posted for Discharge the board?', 13, NULL),
	(70053, '2026-12-29 21:52:12.230003+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70054, '2026-12-29 21:52:12.230004+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70055, '2026-12-29 21:52:12.230005+00', 'Question 2 is a secret ballot; its papers are signed by key 8d91-8d4e-eaa6-3708-0b7f-8989-f78e-0eb9', 13, NULL),
	(70056, '2026-12-29 21:52:12.230006+00', 'Ballots of question 2 are stamped by key 9c8d-871e-4ea4-463a-da08-ff06-ce15-cfd3', 13, NULL),
	(70057, '2026-12-29 21:52:12.230007+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70058, '2026-12-29 21:52:12.258267+00', 'Digest up to here: 3d36-39b0-c92f-a2aa-2576-1849-5be6-e27e', 13, NULL),
	(70059, '2026-12-29 21:52:12.588226+00', 'The urn of question 2 is open; papers given out: 6', 13, NULL),
	(70060, '2026-12-29 21:52:14.800691+00', 'Poll has completed', 13, NULL),
	(70061, '2026-12-29 21:52:14.800692+00', 'Answer "Yes": 3 votes', 13, NULL),
	(70062, '2026-12-29 21:52:14.800693+00', 'Answer "No": 2 votes', 13, NULL),
	(70063, '2026-12-29 21:52:14.800694+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70064, '2026-12-29 21:52:14.800695+00', 'Question 2: blank papers: 1', 13, NULL),
	(70065, '2026-12-29 21:52:14.800696+00', 'Question 2: 0 of 6 did not vote', 13, NULL),
	(70066, '2026-12-29 21:52:14.800697+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70067, '2026-12-29 21:52:14.800698+00', 'The list of question 2 has the root 3dac-d92e-0369-0eb1-2e23-04a3-f535-e946-8b4c-3625-3133-4de6-93ce-3d2a-aa95-3fcd; ballots: 6, papers: 6', 13, NULL),
	(70068, '2026-12-29 21:52:14.800699+00', 'Fingerprint of this vote: 898a-04ad-892b-e2f4-9d11-1807-6083-133d', 13, NULL),
	(70069, '2026-12-29 21:52:14.963739+00', 'Fingerprint of the minutes: 72b0-af5f-a315-b642-fd80-e560-7705-4095', 13, NULL),
	(70070, '2026-12-29 21:52:14.96374+00', 'This meeting is now finished', 13, NULL),
	(70071, '2026-12-29 21:52:15.136579+00', 'Digest up to here: cf64-a317-3552-1be0-ceb9-286d-4735-edb0', 13, NULL),
	(70072, '2026-12-29 21:52:15.193358+00', 'Digest up to here: ac25-9d1e-2d3d-40e6-dace-8c84-806a-dc6a', 13, NULL),
	(70073, '2026-12-29 21:52:15.193359+00', 'Minutes: …/meeting/13/KEY/minutes (KEY stands for your own key)', 13, NULL),
	(70074, '2026-12-29 21:52:15.476158+00', 'Member Member 112 joined the meeting', 14, NULL),
	(70075, '2026-12-29 21:52:15.510626+00', 'Member Member 113 joined the meeting', 14, NULL),
	(70076, '2026-12-29 21:52:15.522543+00', 'Member Member 114 joined the meeting', 14, NULL),
	(70077, '2026-12-29 21:52:15.545985+00', 'Member Member 115 joined the meeting', 14, NULL),
	(70078, '2026-12-29 21:52:15.56848+00', 'Member Member 116 joined the meeting', 14, NULL),
	(70079, '2026-12-29 21:52:15.655105+00', 'This meeting is now open', 14, NULL),
	(70080, '2026-12-29 21:52:15.655106+00', 'Anything sent from now on will be part of the permanent record', 14, NULL),
	(70081, '2026-12-29 21:52:15.711785+00', 'Members on the roll: 6', 14, NULL),
	(70082, '2026-12-29 21:52:15.711786+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70083, '2026-12-29 21:52:15.711787+00', 'Fingerprint of the rules and the roll: e04a-dacd-1f74-8dc5-0a49-eb20-7593-7c7e', 14, NULL),
	(70084, '2026-12-29 21:52:15.717702+00', 'Member 117 gave Member 113 a proxy (recorded by Member 112: By letter)', 14, NULL),
	(70091, '2026-12-29 21:52:16.252218+00', 'The urn of question 1 is open; papers given out: 6', 14, NULL),
	(70085, '2026-12-29 21:52:16.067333+00', 'A new poll has been posted for Discharge the board?', 14, NULL),
	(70086, '2026-12-29 21:52:16.067334+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70087, '2026-12-29 21:52:16.067335+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 14, NULL),
	(70088, '2026-12-29 21:52:16.067336+00', 'Question 1 is a secret ballot; its papers are signed by key 91ff-66cc-37fb-a9df-89fc-a8f6-0491-b32f', 14, NULL),
	(70089, '2026-12-29 21:52:16.067337+00', 'Ballots of question 1 are stamped by key ad88-8b92-f54e-fe5a-e4ab-368c-eca4-5894', 14, NULL),
	(70090, '2026-12-29 21:52:16.067338+00', 'Votes held for others, to be cast on Plenum''s page: Member 113 1', 14, NULL),
	(70092, '2026-12-29 21:52:18.299926+00', 'mark 443317e9-bbef-41d5-8446-a50d66b0fdb4', 14, 112);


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
	(5003, 'oA9gB7IgXoaoyfRAFVOROxGA50QUvI9PqsfyOasiofq6Tw9cBFbwzg', 11, 101, NULL, NULL, true),
	(5004, 'WT-kbTkU404hSShBaPOsI0Y-nifGNi7eHz90_QAPaHa6FdAV9wBTrg', 11, 102, NULL, NULL, true),
	(5005, 'Prt1kVf8mPle045v49AwV7U-fd79Vf-dn3BuPb6GNCYRekp28vuKKw', 12, 103, NULL, NULL, true),
	(5006, 'MpXK9yfybMAaKMKCH7kewJr0QB0obY3j-QgnUDkOKDHtiSuiyZOHKg', 12, 104, NULL, NULL, true),
	(5007, 'O5qPXja-AQgrEmFxxhOZ6i0WjLGSOmNisjvca_559CJbhA5DvGGKTQ', 12, 105, NULL, NULL, false),
	(5008, '1OZMkg401cZxuSzN4YrWgmHcJwQqgbM-wxrPGGqrhpI7oezz2b7sXA', 13, 106, NULL, NULL, true),
	(5009, 'Yi-RcIIQX2OoIxueXO-kZC0744E2ZOZgDjhvm_7MPn2pyEH0IQRJxA', 13, 107, NULL, NULL, true),
	(5010, 'v7peTpIwuqpx3KTCS83IQHbwDn6578Ig6F5CGGuxu6fu23x976NBqw', 13, 108, NULL, NULL, true),
	(5011, 'fCguuwXTDjDRRUYgliLz-vCMNhq-npXlGObxQTOrXcao3nEpZ-QDXQ', 13, 109, NULL, NULL, true),
	(5012, 'xnsJB7WJ0wXlfKJpivISZ7JyM4jrt_1e3ep2gQhafTjwnV8A7-yCvg', 13, 110, NULL, NULL, true),
	(5013, 'JO0ENfM6tvkzR07nRdAEiqk6uVwAB4nnIu6M1NxZWXQbyGPj2C3RYg', 13, 111, NULL, NULL, true),
	(5014, 'OSEpubYTF_2UcegUf5q5qPpCsIkJAYQ3C37zgMxdGi_GO2uMtjqCaA', 14, 112, NULL, NULL, true),
	(5015, 'CVFar1TbQkCXpNBfYQWLwx4NQMqtHkRCHra-nqsV_yFvJ6_s5ASoeA', 14, 113, NULL, NULL, true),
	(5016, 'RfR1h8c4ymfX2tuRxo4C9K4wejzniEjwRGsokpxI3Okn2GrTFXKDeA', 14, 114, NULL, NULL, true),
	(5017, 'LRIbqRnsiiHWYPyEQRsX-q74xr0BX7yfNmJ8NdZ6TYxHxVuJ_eYZbg', 14, 115, NULL, NULL, true),
	(5018, 'UI1HXViuyKJJ9F_m-FAWsegk_OTLCMQRBN8bu3bWv30ewUU6g_F_Nw', 14, 116, NULL, NULL, true),
	(5019, 'AvYbRewySJbQT5upWwzvOeBOGpsonBRMAODrBrOdfZuqcZv08MrXNA', 14, 117, NULL, NULL, true);


--
-- Name: message_id_sequence; Type: SEQUENCE SET; Schema: chat; Owner: -
--

SELECT pg_catalog.setval('chat.message_id_sequence', 2, true);


--
-- Name: activity_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.activity_id_seq', 1, false);


--
-- Name: api_token_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.api_token_id_seq', 1, false);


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


