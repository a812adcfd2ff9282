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
-- Name: log message_id; Type: DEFAULT; Schema: chat; Owner: -
--

ALTER TABLE ONLY chat.log ALTER COLUMN message_id SET DEFAULT nextval('chat.message_id_sequence'::regclass);


--
-- Data for Name: log; Type: TABLE DATA; Schema: chat; Owner: -
--

INSERT INTO chat.log VALUES
	(1, 7, '2027-01-01 21:03:56.10675', 'Åsa', 'Hej'),
	(2, 7, '2027-01-01 21:03:56.15008', 'Åsa', 'Ça va ?');


--
-- Data for Name: sessions; Type: TABLE DATA; Schema: chat; Owner: -
--

INSERT INTO chat.sessions VALUES
	('fxo_Pakq-5h_OSGL', 'Åsa', 7);


--
-- Data for Name: acme; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: act; Type: TABLE DATA; Schema: plenum; Owner: -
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
	(14, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 112, '2027-01-01 21:04:01.335185+00', '2027-01-01 21:04:01.424648+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0, '[{"id": 1, "kind": "other", "text": "Of last year", "draft": null, "title": "Accounts", "whole": "Of last year", "parent": null, "candidates": []}]'),
	(13, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 106, '2027-01-01 21:03:56.439234+00', '2027-01-01 21:03:56.569876+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', '{"format":"plenum-minutes-2","edition":2,"version":1,"previous":null,"key":null,"meeting":{"id":13,"name":"Meeting","scheduled":"2027-01-01T22:03:56+01:00","timezone":"Europe/Paris"},"standings":{"votes":[{"poll":3,"purpose":"side","items":[]},{"poll":4,"purpose":"side","items":[]}],"undecided":[]},"unannounced":[3,4],"incidents":[{"at":"2027-01-01T22:03:56+01:00","by":"Member 106","how":"entered","name":"Member 111","type":"proxyRecorded","holder":"Member 107","member":111}],"opened":"2027-01-01T22:03:56+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":{"at":"vote","need":[1,2],"atLeast":true,"represented":true},"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false}},"secondCall":null,"secretVotes":true,"latecomersVote":true},"opening":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":0},"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"entitled":6,"offices":[{"name":"Member 107","role":"secretary","from":"2027-01-01T22:03:56+01:00","to":null}],"officers":[{"name":"Member 107","role":"secretary"}],"items":[{"id":1,"kind":"other","text":"Of last year","label":"1","moved":null,"mover":"","notes":"","state":"planned","title":"Accounts","parent":null,"isProposal":false}],"rollChanges":[],"attendance":[{"id":106,"name":"Member 106","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:03:56+01:00","went":null}]},{"id":107,"name":"Member 107","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:03:56+01:00","went":null}]},{"id":108,"name":"Member 108","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:03:56+01:00","went":null}]},{"id":109,"name":"Member 109","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:03:56+01:00","went":null}]},{"id":110,"name":"Member 110","isEntitled":true,"stays":[{"via":null,"came":"2027-01-01T22:03:56+01:00","went":null}]}],"mandates":[{"note":"By letter","ended":null,"given":"2027-01-01T22:03:56+01:00","holder":"Member 107","source":"chair","holderId":107,"principal":"Member 111","principalId":111}],"polls":[{"id":3,"question":"Accept the accounts?","answers":["Yes","No","Abstain"],"ending":"ended","opened":"2027-01-01T22:03:56+01:00","closes":"2027-01-01T22:08:56+01:00","ended":"2027-01-01T22:03:57+01:00","voters":5,"present":6,"by":{"id":106,"name":"Member 106"},"tally":[4,1,0],"item":null,"votes":[{"id":106,"name":"Member 106","answer":0,"by":null},{"id":107,"name":"Member 107","answer":0,"by":null},{"id":108,"name":"Member 108","answer":0,"by":null},{"id":109,"name":"Member 109","answer":0,"by":null},{"id":110,"name":"Member 110","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"named","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":1},"outcome":{"no":1,"of":5,"yes":4,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[4,1,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":1,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":106,"name":"Member 106","holder":null},{"id":107,"name":"Member 107","holder":null},{"id":108,"name":"Member 108","holder":null},{"id":109,"name":"Member 109","holder":null},{"id":110,"name":"Member 110","holder":null},{"id":111,"name":"Member 111","holder":"Member 107"}],"standing":{"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"proxies":[{"principal":"Member 111","holder":"Member 107","isBarred":false}],"text":""},"superseded":[],"ballots":null},{"id":4,"question":"Discharge the board?","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-01T22:03:57+01:00","closes":"2027-01-01T22:08:57+01:00","ended":"2027-01-01T22:03:59+01:00","voters":6,"present":6,"by":{"id":106,"name":"Member 106"},"tally":[3,2,0],"item":null,"votes":null,"decision":{"number":2,"kind":"motion","mode":"secret","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":1},"outcome":{"no":2,"of":5,"yes":3,"base":"decided","need":[1,2],"tied":false,"blank":1,"tally":[3,2,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":0,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":106,"name":"Member 106","holder":null},{"id":107,"name":"Member 107","holder":null},{"id":108,"name":"Member 108","holder":null},{"id":109,"name":"Member 109","holder":null},{"id":110,"name":"Member 110","holder":null},{"id":111,"name":"Member 111","holder":"Member 107"}],"standing":{"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"proxies":[{"principal":"Member 111","holder":"Member 107","isBarred":false}],"text":""},"superseded":[],"ballots":{"format":"plenum-ballots-1","meeting":13,"poll":4,"question":"Discharge the board?","answers":["Yes","No","Abstain"],"electors":6,"key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAlLdKn4XCKJ5qIuhxz7VoUawiThn4be5LaH7XtL-9Eulp1GpPZuGfHZFYK-iHBp46yzzDJoTvNpUl2InB3A3-RIx4uvOqOhRZ0vC09FhrnpVueYhUgMsA1lJlwCWFmgrNkfZZMEAplWmQR8KtmZfSSvo-RABALGtWi7Xe7mHqSVCbq_Dwd_Ua613gC9z3mbz04xGc8N4jBxLnlAVoev-LohyQFYGJDN6X0-B2w_yeKqoDkiDNGG4MDNk7roOiyW2Y0QzSs26yDDK9lcnuwqaokLZiees6mSJJerHwBxLUH2qe_8sVuX4T_nFb_oR6E9yLkK8h1ryFkuTPJwkTU7xr7wIDAQAB","stampKey":"MCowBQYDK2VwAyEAuWnw8PJVl7U6zDWZItGy6wxpEMmFwafqlFlrpQgKWjc","papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"tally":[3,2,0],"blank":1,"ballots":[{"pk":"BNQxads5f-PJl80a9p-9RhNRPAX7-x06y2DlXI6RZ9FMFxxG5mmi5NqAFOgu5wfhysaEb3N7P6LoBzexyKIOcOo","prefix":"Kqda0UejllGuBElgfJIKAAI5sxWvt6Pc9ThTRc2op3c","paper":"LCBMablxjseo1Acu6F4My_0qaiXyyi_5A4QiVpmV47xbN10XQIdYQW8Pem3JpH1ZngDi2FFyKVhFBiMhHFFLoGdiANoeVlmqAkRPdNSmXWiqp9kp0makbHz4bhp1MN1oKfUXq80oBoYSsk1Dcxinw7IiZCipTaj8ugV5DgPd_bB7h_ydS3LWju7HbahwblGSyq0hHMexI2G6e-w1Xlz99hAoVmZnhQkDevacSNdCvJEZdJqyPHS0LWHeesfB1vxjanOiFOgXPIterVaxGSE-C7IeAn6GXx1QJi0QoUvtSpVQfKC6zS2koMMWPxrzIHf5bRSvBmb2M3yw8rZPjj--lw","choice":null,"signature":"LPAo8qp4vFlR5zWvI22SX4wdZo4bRdmRQ2LOlBIgHa5kegi3_0-p-ZBajJwpRmgDueN8LLz-avQvlpTdAc1iWg","stamp":"SVuaEbHI7GJ_lwtXtidXk21xeZ-iW06DMoVKs1fzz8iq3tqmeB0AfqdvxnXjk178ek1usgm_Qs-M529Q74TpBg"},{"pk":"BNgbMQjgJNbDtmtMyxH7HEDHd8IRvepBRTxr2UCkoP12psPl6TSBSMI0RS1zMlh-_h2KXkwdSc6Y48rBLEr3JFg","prefix":"rv8kBjnQJk1T2BvJNwCZKRCZBKRJrho8xsgVypBlQSI","paper":"c13Jozx3xcMArkhHSD91ra9t0bomuz3S4KXwUqPEE23Bv_V7nwkRv0raIBApprnPWp0tgYs5lwO9FNPeiyNpjcs7zNi2otdm5oYi4y-nJo7nKApn9fn975XLcVjbRvvgtO7V5icw6ajznKGjyqVDvwIouy-oOXKk0J7r-1TUfyzG7YzTApWjfD4fV7nJ1lv0Y16kzrWcbXEEXtlzi1xKhV85dkLRFQ3olPs-z1h9PIqDZxINNTRAZOkjfqY39c9oLVlMmcr5vuPH7mVRpV08XMqM5pNrEM3wi02281KKokszOOPOoUdDD2tO4Eq0dpSxWnpdeUki_F5Fwe7DFj31Cg","choice":0,"signature":"_Twxz75Vm_4p2eHuKraaCwkeI5D6TCCSRYGP_asxq3AbC6T5IeCbzR7mXAz91UoZjfu0bAaELREC868IQ20Y6A","stamp":"Xtu05mGH_lRLymXMWqhcTnViMc1tuJqB5MWk4JGYnnloK5NYUsY0hK2kw0HGu87GpTQ5KMJ1Hl8ZNl4zOR-LCw"},{"pk":"BDI0PaYulTXh1IlWAuD5WYbJEnF-ZXn3F56l6NJrUdZ-cOks9loWTWY1RlWrgZtcFObd7DZp5eNla0cIrdYBkEU","prefix":"EDAXaJd2uqgOBK1L_wNniB5c74ybSEGc8pvNRVFwdy0","paper":"RUrewJAYR1XC6eZOe3OQHywJ9BG-CJHwQvy6lSQpcwkwRu6a80KuJHPPYMmNUF1zlfPbCjSnOZT4Uo4iHl6MFpWxUqSHUnpxWVbP_7Z0j_YjhSCLgcpwcreIH97DgYF8QdMtLyvwekvNWSTDYOmWlVFqEPkU3Ag3KkhGzpmqARYpoYNFOXWYcDc6uDijk0WL8EDeJvqOYZBmw95YwA1MkI5Rtk4fyHbVAPLbVz8xJVklfB6swIDheilkfY1h4P9hprXfMCdy7ntAyBe5Q9062LQpqXer-RItwTBpVRd952JI1pH9FpUlnfXCEumPvhwmyVWvfya3IYHZoOBZTng4Ng","choice":0,"signature":"DlY_Mgh2mF31AqnEERfpQVgTLA-tM0_KkzW85fKdkcVe8P1vVZvJjqRbNftePjl1THIlGBKPhuKa2cXyqYGH3Q","stamp":"rtUF7IMHyVe7-Es7NOvYF4kwyfbS4Sy4S1vzy4mmjTOflp_YjorUePGhBgOxkAket7l_5nG6Twj3dE_UphQDDw"},{"pk":"BBSfxTXSuWvYvzCfPfqizbS5ByGec-KOLDowlaJeWVJNGt_BFvQ5r9Q647XdYi2mcbVSQwYiEmOvP5dhuGlbfBc","prefix":"VaTCpyDssOSVZNpfdO51FH1Jn9ZyWPZh6c_nxgSkwDA","paper":"Si1nb2YVxbk3OvoTLhOnStzqvgkqvhLiRX6XDPDSmbALFUUSb0mewBeb3uKEYnzpEUsj7g9lvtVjBZ2RQzuB9sfxbrvvjikEuPR9SmXyj7-6ntKW6G0ARf9K7sk2kwOYwydYJW1yXU0trUB-wCsHNgkhZP_YeO3pbI3oBtqjfAGzcDSV1RDjV74ARkfxjcPGu3e29OB3DCjvjHTgdTu_Rg5DKCl60_NKmV6DG86SgLe90-rrcgPAy73jh6oc9l-w4TFU3n4YnX6XP_-DApKxbrCL7VesFxjoVgzDdsvGHmtg0QnxlckNfJaPrv4_QJ1xt677lWdUw6bCuxhyEJ75SQ","choice":1,"signature":"bfpAeRkaEqNTVjUuLNETHNhABaVAtu8E04q9BayluIcWywNeGTqkXKu5qXJd587_d9CXXQ90xTRG1DgRNzpxPA","stamp":"-jlMm8NUPE_rotPppPbCkD8PAzdTldwJD59_Gl0J8ItWlQ2qb9xdgxYXqCzYOvjHesnQxbzUQFcsET1qAxwmCw"},{"pk":"BJjIW-mo-Jk58yhJbk4b37h6DLqll6CCmAH8EhL_zZnmBdo-l1DdKvz6mHPw4UDfmce0XIZItZxQGi7CmkpHyLc","prefix":"BnLlf82c9RC8WFmi658oRvN7GmfYZqYj_5CrfEgVG1w","paper":"d_AYRH_KuOol2CPdQy4Cy0maquPTIKXW54WxxAPTDY38KxhznaUW7oIzwcLGBGNaLXB1A-OwaSmyjTU1YWrrkYHZjo11U4lXp7IqFFR081efTy02-2veSMZA3cw-09jCeiPjQTVMldiT71CxA7WKhGetS85N_BghkH-nhW8tNw_-_6Ejr1MvQN21CMHrXjs8skOQQfbP8RR9apG6WfovYFOcfvddyMJEIbTgAC0i20oz3_aesodJ8i59j8Ti3Ba1iRU8B3ulssqcoIezL0LXvpRVCi0oIZ66EsZHsNLbnrvA6Mm9lVL1kPOc-5zqDN8tUyPRnKB1UfVTHGKVqCPtQg","choice":0,"signature":"VIwxnnZo4sjxvpYnLiPy9Y3V3gWBH3Ym10fyewCfCX6vOqpCWezRztg2Ngh9wLQwyohxvCaFj6vRxXnBltyzlw","stamp":"zbjC6SIy15uu2-EXi6B9YiqrnEDLhRfj6Kh6dXDMkkdVm7uF2SKIiKHw3rF_UQ8SCEIwmVcj6jkdaMO8pW3nDA"},{"pk":"BArm7Q5VqyV9QbJCOPic0Qfa9scsGFu9cZsY2gAHkIHPSBvu_1Oyvimo-SIcc-6x3WApercPM6-uUg4O4VlmOnY","prefix":"-DmHtbNxoXNpsUIfujlm1H7mwJQGCrnwbj623Qgd0qM","paper":"blZsItcAES-dijanuRJMYJMyYRg2oS_AYj9gwxEnJOAgMSzM1O9OsbeAvrvUV648VxshTLtZTsSm7oDN8kgR69SXE3_qfL3rLvNU1xS6tL7NEadI73S2TXMRdVyQeATH-a-CfT2AzodsqMgiDfE6zXKMbRtkQaTzc6jTeRwooU65tMn_4Kh_HTY31n-nCy2gRmuMQbPBAGaKZZQRAmZfNGYyucKExZ11PYXNGkP9B_mxw0-3z3pGs7CPibuq9JSIi1fjIPiWqyCYkMmG0jHJANRuPK1lCg8A9UU4_2CuXQC8rJymWIuD2LxsW1KAoakEAHnlAD_6V9LCw0_LrLCQEQ","choice":1,"signature":"665ZdQF95mszGaKkrT9GocP3qnS2QOjTMOwXyeT9M__ky09qoquMT6XYc5jITP_uaqvPw6ViiYtfco9MutQzAA","stamp":"d25rVTB_ba0sigTtD5iwEOYIaFw-nRVgMzA7IlnRTHQ6kqbs34Dm3Q3TDbU56pW_N0yqVfcqV5jchCUt-qIRBQ"}]}}],"seals":[{"line":70028,"hash":"8bf6a04219b356df62b5036960dfb8d6b5d5802a6e2aa5f0610fe5e1b6c2e140","isChanged":false},{"line":70029,"hash":"d67a45c53d9c44a24539c35999821d0f5f1e8bbdd6999cb07497e04e21ef9b9f","isChanged":false},{"line":70032,"hash":"55904b66423f8da0e43f3980f464607ae1579fcb4041a2f7024ce5554874e84d","isChanged":false},{"line":70051,"hash":"fe572071a3972ac5a28b96449ea14aa78a08001411e2e660178abaeaabfb90a0","isChanged":false},{"line":70068,"hash":"c634073c91b6fd54b242b0f9f98acd5592754464745772e9b54ea0277c6c1e13","isChanged":false}],"chairs":["Member 106"],"acts":[{"at":"2027-01-01T22:03:56+01:00","by":"Member 106","byId":106,"kind":"proxyEntered","member":111,"name":"Member 111","holder":"Member 107","incident":0,"toldAt":[4]}]}', 0, '[{"id": 1, "kind": "other", "text": "Of last year", "draft": null, "title": "Accounts", "whole": "Of last year", "parent": null, "candidates": []}]');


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
	(11, 101, '2027-01-01 21:03:55.181268+00', NULL, '2027-01-01 21:03:55.353393+00', NULL),
	(11, 102, '2027-01-01 21:03:55.338737+00', NULL, '2027-01-01 21:03:55.353393+00', NULL),
	(12, 103, '2027-01-01 21:03:55.765621+00', NULL, '2027-01-01 21:03:55.863588+00', NULL),
	(12, 104, '2027-01-01 21:03:55.856816+00', NULL, '2027-01-01 21:03:55.863588+00', NULL),
	(12, 105, '2027-01-01 21:03:55.889583+00', '2027-01-01 21:03:55.897704+00', '2027-01-01 21:03:55.889583+00', NULL),
	(13, 106, '2027-01-01 21:03:56.311905+00', NULL, '2027-01-01 21:03:56.535944+00', NULL),
	(13, 107, '2027-01-01 21:03:56.350652+00', NULL, '2027-01-01 21:03:56.535944+00', NULL),
	(13, 108, '2027-01-01 21:03:56.379575+00', NULL, '2027-01-01 21:03:56.535944+00', NULL),
	(13, 109, '2027-01-01 21:03:56.402952+00', NULL, '2027-01-01 21:03:56.535944+00', NULL),
	(13, 110, '2027-01-01 21:03:56.426587+00', NULL, '2027-01-01 21:03:56.535944+00', NULL),
	(14, 112, '2027-01-01 21:04:01.189552+00', NULL, '2027-01-01 21:04:01.415224+00', NULL),
	(14, 113, '2027-01-01 21:04:01.247779+00', NULL, '2027-01-01 21:04:01.415224+00', NULL),
	(14, 114, '2027-01-01 21:04:01.260502+00', NULL, '2027-01-01 21:04:01.415224+00', NULL),
	(14, 115, '2027-01-01 21:04:01.283848+00', NULL, '2027-01-01 21:04:01.415224+00', NULL),
	(14, 116, '2027-01-01 21:04:01.32176+00', NULL, '2027-01-01 21:04:01.415224+00', NULL);


--
-- Data for Name: ballot; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot VALUES
	(4, '\x29e791833188307155fca298dce76515f1e4643f6df1aca613b27a5da896026a', '\x7b22706b223a22424e517861647335662d504a6c38306139702d3952684e52504158372d7830367932446c584936525a39464d46787847356d6d69354e7141464f6775357766687973614562334e3750364c6f427a6578794b494f634f6f222c22707265666978223a224b7164613055656a6c6c477542456c67664a494b414149357378577674365063395468545263326f703363222c227061706572223a224c43424d61626c786a73656f314163753646344d795f30716169587979695f354134516956706d56343778624e3130585149645951573850656d334a7048315a6e674469324646794b56684642694d684846464c6f476469414e6f65566c6d71416b5250644e536d5857697170396b70306d616b62487a34626870314d4e316f4b6655587138306f426f5953736b31446378696e773749695a43697054616a3875675635446750645f624237685f796453334c576a75374862616877626c475379713068484d657849324736652d7731586c7a393968416f566d5a6e68516b4465766163534e6443764a455a644a7179504853304c574865657366423176786a616e4f69464f675850497465725661784753452d43374965416e3647587831514a6930516f55767453705651664b43367a53326b6f4d4d575078727a4948663562525376426d62324d33797738725a506a6a2d2d6c77222c2263686f696365223a6e756c6c2c227369676e6174757265223a224c50416f3871703476466c52357a577649323253583477645a6f346252646d5251324c4f6c4249674861356b656769335f302d702d5a42616a4a7770526d674475654e384c4c7a2d617651766c705464416331695767227d', '\x495b9a11b1c8ec627f970b57b62757936d71799fa25b4e8332854ab357f3cfc8aadedaa6781d007ea76fc675e3935efc7a4d6eb209bf42cf8ce76f50ef84e906'),
	(4, '\x51708680148c40a44b4b0ea4d9a471d43a4622d2a4545eeae110e3147bd11123', '\x7b22706b223a22424e67624d516a674a4e6244746d744d79784837484544486438495276657042525478723255436b6f5031327073506c36545342534d49305253317a4d6c682d5f68324b586b776453633659343872424c4572334a4667222c22707265666978223a227276386b426a6e514a6b31543242764a4e77435a4b52435a424b524a72686f38787367567970426c515349222c227061706572223a226331334a6f7a783378634d41726b6848534439317261397430626f6d757a3353344b58775571504545323342765f56376e776b52763072614942417070726e5057703074675973356c774f39464e506569794e706a6373377a4e69326f74646d356f596934792d6e4a6f376e4b41706e39666e393735584c63566a6252767667744f37563569637736616a7a6e4b476a797156447677496f75792d6f4f584b6b304a37722d31545566797a4737597a544170576a6644346656376e4a316c76305931366b7a7257636258454558746c7a6931784b68563835646b4c524651336f6c50732d7a316839504971445a78494e4e5452415a4f6b6a667159333963396f4c566c4d6d63723576755048376d565270563038584d714d35704e72454d33776930323238314b4b6f6b737a4f4f504f6f5564444432744f3445713064705378576e706465556b695f46354677653744466a33314367222c2263686f696365223a302c227369676e6174757265223a225f5477787a3735566d5f3470326548754b72616143776b654935443654434353525947505f6173787133416243365435496543627a52376d58417a3931556f5a6a667530624161454c52454338363849513230593641227d', '\x5edbb4e66187fe544bca65cc5aa85c4e756231cd6db89a81e4c5a4e091989e79682b935852c63484ada4c341c6bbcec6a5343928c2751e5f19365e33391f8b0b'),
	(4, '\x6c58b70f60dcb66b311363a4f757d197776818c382f61ef8ecc8e80c79aac1c1', '\x7b22706b223a2242444930506159756c54586831496c57417544355759624a456e462d5a586e334635366c364e4a7255645a2d634f6b73396c6f5754575931526c5772675a7463464f626437445a7035654e6c61306349726459426b4555222c22707265666978223a2245444158614a64327571674f424b314c5f774e6e6942356337347962534547633870764e52564677647930222c227061706572223a2252557265774a41595231584336655a4f65334f514879774a3942472d434a4877517679366c53517063776b775275366138304b754a485050594d6d4e5546317a6c665062436a536e4f5a5434556f3469486c364d4670577855715348556e7078575662505f375a306a5f596a6853434c6763707763726549483937446759463851644d744c797677656b764e57535444594f6d576c56467145506b55334167334b6b68477a706d71415259706f594e464f585759634463367544696a6b30574c384544654a76714f595a426d773935597741314d6b493552746b34667948625641504c62567a38784a566b6c664236737749446865696c6b6659316834503968707258664d436479376e74417942653551393036324c5170715865722d524974775442705652643935324a49317048394670556c6e66584345756d507668776d79565776667961334959485a6f4f425a546e67344e67222c2263686f696365223a302c227369676e6174757265223a22446c595f4d6768326d46333141716e4545526670515667544c412d744d305f4b6b7a573835664b646b63566538503176565a764a6a7152624e667465506a6c315448496c47424b5068754b6132635879715947483351227d', '\xaed505ec8307c957bbf84b3b34ebd8178930c9f6d2e12cb84b5bf3cb89a68d339f969fd88e8ad478f1a10603b190091eb7b97fe671ba4f08f7744fd4a614030f'),
	(4, '\xa4884187d8a64939ddddff3a12a63ab3cd0c9a7df8f9194b1ceb3f94ca579e2f', '\x7b22706b223a22424253667854585375577659767a4366506671697a62533542794765632d4b4f4c446f776c614a6557564a4e47745f424676513572395136343758645969326d6362565351775969456d4f765035646875476c62664263222c22707265666978223a225661544370794473734f53565a4e7066644f35314648314a6e395a7957505a6836635f6e7867536b774441222c227061706572223a225369316e6232595678626b334f766f544c684f6e53747a7176676b7176684c6952583658445044536d62414c4655555362306d657742656233754b45596e7a704555736a3767396c7674566a425a3252517a754239736678627276766a696b4575505239536d58796a372d366e744b57364730415266394b37736b326b774f59777964594a573179585530747255422d774373484e676b685a505f59654f33706249336f4274716a6641477a634453563152446a56373441526b66786a63504775336532394f423344436a766a4854676454755f526735444b436c36305f4e4b6d56364447383653674c6539302d7272636750417937336a68366f63396c2d7734544655336e34596e583658505f2d4441704b786272434c3756657346786a6f56677a4464737647486d746730516e786c636b4e664a61507276345f514a3178743637376c5764557736624375786879454a37355351222c2263686f696365223a312c227369676e6174757265223a226266704165526b6145714e54566a55754c4e4554484e68414261564174753845303471394261796c7549635779774e654754716b584b753571584a643538375f643943585851393078545247314467524e7a70785041227d', '\xfa394c9bc3543c4feba2d3e9a4f6c2903f0f03375395dc090f9f7f1a5d09f08b56950daa6fdc5d831617a82cd83af8c77ac9d0c5bcd440572c113d6a031c260b'),
	(4, '\xd246d9ca0fc9f56c78e09005bfa7062a7ec03ac9e68cf02bbc87be828d70a349', '\x7b22706b223a22424a6a49572d6d6f2d4a6b353879684a626b346233376836444c716c6c3643436d41483845684c5f7a5a6e6d42646f2d6c3144644b767a366d485077345544666d63653058495a49745a7851476937436d6b7048794c63222c22707265666978223a22426e4c6c663832633952433857466d693635386f52764e37476d66595a71596a5f35437266456756473177222c227061706572223a22645f415952485f4b754f6f6c324350645179344379306d6171755054494b58573534577878415054445933384b78687a6e615557376f497a77634c4742474e614c584231412d4f7761536d796a545531595772726b59485a6a6f313155346c58703749714646523038316566547930322d327665534d5a413363772d30396a436569506a5154564d6c646954373143784137574b684765745338354e5f4267686b482d6e685738744e775f2d5f36456a72314d76514e3231434d4872586a7338736b4f5151666250385252396170473657666f7659464f6366766464794d4a45496254674143306932306f7a335f6165736f644a386935396a38546933426131695255384233756c737371636f49657a4c304c58767052564369306f495a363645735a48734e4c626e727641364d6d396c564c316b504f632d357a71444e3874557950526e4b42315566565448474b56714350745167222c2263686f696365223a302c227369676e6174757265223a22564977786e6e5a6f34736a787670596e4c69507939593356336757424833596d3130667965774366435836764f71704357657a527a7467324e676839774c5177796f6878764361466a36765278586e426c74797a6c77227d', '\xcdb8c2e92232d79baedbe1178ba07d622aab9c40cb8517e3e8a87a7570cc9247559bbb85d9228888a1f0deb17f510f12084230995723ea391d68c3bca56de70c'),
	(4, '\xe3816bbc5eb784429de7ccc1bf4b46c4cd47343f9d141a6527a9910c3921e366', '\x7b22706b223a224241726d375135567179563951624a434f506963305166613973637347467539635a7359326741486b494850534276755f314f7976696d6f2d534963632d367833574170657263504d362d755567344f34566c6d4f6e59222c22707265666978223a222d446d4874624e786f584e7073554966756a6c6d3148376d774a514743726e77626a36323351676430714d222c227061706572223a22626c5a734974634145532d64696a616e75524a4d594a4d79595267326f535f41596a39677778456e4a4f41674d537a4d314f394f73626541767276555636343856787368544c745a5473536d376f444e386b67523639535845335f71664c33724c764e5531785336744c374e456164493733533254584d5264567951654154482d612d43665432417a6f6473714d6769446645367a584b4d6252746b5161547a63366a546552776f6f553635744d6e5f344b685f48545933316e2d6e43793267526d754d516250424147614b5a5a5152416d5a664e47597975634b45785a31315059584e476b5039425f6d7877302d337a3370477337435069627571394a53496931666a49506957717943596b4d6d47306a484a414e5275504b316c43673841395555345f32437558514338724a796d57497544324c787357314b416f616b4541486e6c41445f3656394c4377305f4c724c43514551222c2263686f696365223a312c227369676e6174757265223a223636355a64514639356d737a47614b6b725439476f635033716e5332514f6a544d4f7758796554394d5f5f6b793039716f71754d5436585963356a4954505f75617176507736566969597466636f394d7574517a4141227d', '\x776e6b55307f6dad2c8a04ed0f98b010e608685c3e9d156033303b2259d14c743a92a6ecdf80e6dd0dd30db539ea95bf374caa55f72a5798dc84252dfaa21105');


--
-- Data for Name: ballot_key; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot_key VALUES
	(4, '\x30820122300d06092a864886f70d01010105000382010f003082010a028201010094b74a9f85c2289e6a22e871cfb56851ac224e19f86dee4b687ed7b4bfbd12e969d46a4f66e19f1d91582be887069e3acb3cc32684ef369525d889c1dc0dfe448c78baf3aa3a1459d2f0b4f4586b9e956e79885480cb00d65265c025859a0acd91f65930402995699047c2ad9997d24afa3e4400402c6b568bb5deee61ea49509babf0f077f51aeb5de00bdcf799bcf4e3119cf0de230712e79405687aff8ba21c901581890cde97d3e076c3fc9e2aaa039220cd186e0c0cd93bae83a2c96d98d10cd2b36eb20c32bd95c9eec2a6a890b66279eb3a9922497ab1f00712d41f6a9effcb15b97e13fe715bfe847a13dc8b90af21d6bc8592e4cf27091353bc6bef0203010001', NULL, '\x302a300506032b6570032100b969f0f0f25597b53acc359922d1b2eb0c6910c985c1a7ea94596ba5080a5a37', NULL),
	(5, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100bb8359401b1bdaa251e5aec1e94de6fb8b12f1398cc7d12335cf7a8e0b8233f32f23fac0f3042aa8d6c6e5f29c6e109023ebcc90de423c15697b1290e511cbeb5693ebe1b6f497b5c9ca0529ba4261cd538d4501d46f332cdf3c076c0da87fe0368fffe07a5b9dced5aaeaf1038802cc61a0688c429a57a5389f9f7bb6135e406d1f0d7cd97181db7aafc94e228382a43d33cc821419be4b08eb402d0a94a8cbf74755693328c222eab889b3e39229d8bf9b9aa27a34b81167b50e2959b3cec83d0668420ed128e91555318b018d9f56e407db74242ee350cff2cd461e2442c49fb19501c784e145f5cf618d8ac6041a8452cb944ec6911d3ac68e0b2f22dded0203010001', '\x308204be020100300d06092a864886f70d0101010500048204a8308204a40201000282010100bb8359401b1bdaa251e5aec1e94de6fb8b12f1398cc7d12335cf7a8e0b8233f32f23fac0f3042aa8d6c6e5f29c6e109023ebcc90de423c15697b1290e511cbeb5693ebe1b6f497b5c9ca0529ba4261cd538d4501d46f332cdf3c076c0da87fe0368fffe07a5b9dced5aaeaf1038802cc61a0688c429a57a5389f9f7bb6135e406d1f0d7cd97181db7aafc94e228382a43d33cc821419be4b08eb402d0a94a8cbf74755693328c222eab889b3e39229d8bf9b9aa27a34b81167b50e2959b3cec83d0668420ed128e91555318b018d9f56e407db74242ee350cff2cd461e2442c49fb19501c784e145f5cf618d8ac6041a8452cb944ec6911d3ac68e0b2f22dded0203010001028201000e39cccf9c3ee4bb63d3350ae9144bedd1834261c7587179665fb3408b86f941fdd590f48a7b4a713cba223fe1b647f367864022cd79e0ed0eef935d02c3f2e08bd4f5144eb907b976f1a8aa9dc2e3809c521f662023bf922bed75f2b0a693ed02b6b206e9c1819b6b82680898e7fcae5cc9baa4c978c42578c2436b33490ce15cdb76b85a278baf00f71e5cccf8801bfa1a12919f608d55a08c58cf43d093a552d48062ccd2467773b1f3ed8303191b43cefd506a3fa84d8a78b47ffc58476e9818fa7bbdb2a423c9827704dc51c2acdabd759bcc16d7b5c8c53c9f372bff7ba63864b2aaf7cae1667abb4a7257d0db5b6d39e9d49d506e0b3a84a30c63a75102818100fa64e77d190c0f6f62a7865ea66ca3c6dc4f172cf4de1c6a8b5607b2434e564da673b258f4686a45b73590ae70105490388a7a7b7de0325cd9a7fa808591ae6d6228e3286983bd881b02c07760c43a8b9d70b6c0d6a2e21f8d19f58f00f29d84bf3ecf772507e3fef97c894cfaff392eeee29d5c5e4e20496775f7a29c5e947702818100bfb60d16913cfc479b523bbb34f7ec056cf069c369ad137371bdedf1c98c5fc854da0fd7c07252d50ec7931a19e2d4bfeef50ee20388e8b507a76388a80bb05fd27177ad195663040208457304bebc654187445a3e605a5683911964201e2631c8c2f1753b974197a63a737af7df57a10397dc4c32d4dc2985060a12d808adbb028181009d51b87fc8b4e31dc08630ce5711faf47e86d2b0d44898e1f8195d4c8b2d34dc24b09c65776a031b3a38d56643d27ecefe37432d43b110f3756d2cde830d3ce24cc213b6d854854876700c2cf50755215311f640c29a24285ea6e8b9a886c6a118e785c1fdea2f3d8bd2cb112ac220537493bcfac3e5a2337c6589e9090603910281807fffe03b3a1bbae1608e063d973f1502065b7a7233a390821ae651f186bd47d26cfcef69012013b817571f1b653f33073757bd69202d101a9692a77d3d9e1853d2215a6363b06f09e5057ac131e0dbcecb72b22b82cc3864dd114b1fb3e60d605e07f2c970512c454182734a1e27abcd60a5cb3bc110a832bc936cb46a33593302818100d2ac24a56a74370ba7353629354b4b833f8b64e7e3ee97787f1642336a3d060540f99b78c3019eecda689d8302cbe26677206242191e447b9d4323cd2a5f70c402d93d3be44f29fbc62bf6f63b0153641f08823dbaeb07bfc61aa3f7a50b089537240ece57ff354c7b9f8cf6e9183cf17d52cb5503e34d401ebdebbd2ec08550', '\x302a300506032b65700321009f24e9481a375e60bd2a3d6cf9bb6d9ada2fa6b22a244b273af4540c08228105', '\x302e020100300506032b65700422042081ddf06452a2529cb144a5aa09a1266076e91318c48e59a72caf06626f38b1c4');


--
-- Data for Name: ban; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ban VALUES
	(12, 105, 103, '2027-01-01 21:03:55.897704+00');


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
	('cd66a75d-2ecd-46df-bf60-d3cc0efd7a01', '\xf594fc45df7342338f080448c29843335b91cbecd5a243439a6919f57a7d4f31');


--
-- Data for Name: code_tries; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(11, 101, 'ask-1', '2027-01-01 21:03:55.353393+00'),
	(11, 101, 'ask-2', '2027-01-01 21:03:55.386238+00'),
	(11, 101, 'ask-3', '2027-01-01 21:03:55.466911+00'),
	(12, 103, 'ask-4', '2027-01-01 21:03:55.863588+00'),
	(12, 103, 'ask-5', '2027-01-01 21:03:55.897704+00'),
	(12, 103, 'ask-6', '2027-01-01 21:03:55.920365+00'),
	(12, 103, 'ask-7', '2027-01-01 21:03:55.936523+00'),
	(13, 106, 'ask-9', '2027-01-01 21:03:56.439234+00'),
	(13, 106, 'ask-10', '2027-01-01 21:03:56.48651+00'),
	(13, 106, 'ask-11', '2027-01-01 21:03:56.535944+00'),
	(13, 106, 'ask-12', '2027-01-01 21:03:56.675512+00'),
	(13, 106, 'ask-13', '2027-01-01 21:03:56.713647+00'),
	(13, 107, 'ask-14', '2027-01-01 21:03:56.740788+00'),
	(13, 106, 'ask-15', '2027-01-01 21:03:56.754777+00'),
	(13, 106, 'ask-16', '2027-01-01 21:03:56.774035+00'),
	(13, 106, 'ask-17', '2027-01-01 21:03:56.800449+00'),
	(13, 106, 'ask-18', '2027-01-01 21:03:56.964081+00'),
	(13, 107, 'ask-19', '2027-01-01 21:03:56.993238+00'),
	(13, 108, 'ask-20', '2027-01-01 21:03:57.007657+00'),
	(13, 109, 'ask-21', '2027-01-01 21:03:57.023613+00'),
	(13, 110, 'ask-22', '2027-01-01 21:03:57.037769+00'),
	(13, 106, 'ask-23', '2027-01-01 21:03:57.059869+00'),
	(13, 106, 'ask-24', '2027-01-01 21:03:57.528787+00'),
	(13, 106, 'ask-31', '2027-01-01 21:03:57.783091+00'),
	(13, 106, 'ask-32', '2027-01-01 21:04:00.102325+00'),
	(14, 112, 'ask-33', '2027-01-01 21:04:01.335185+00'),
	(14, 112, 'ask-34', '2027-01-01 21:04:01.383825+00'),
	(14, 112, 'ask-35', '2027-01-01 21:04:01.415224+00'),
	(14, 112, 'ask-36', '2027-01-01 21:04:01.496079+00'),
	(14, 112, 'ask-37', '2027-01-01 21:04:01.931781+00'),
	(14, 112, 'ask-44', '2027-01-01 21:04:02.139635+00');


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



--
-- Data for Name: document; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.document OVERRIDING SYSTEM VALUE VALUES
	(1, 'plan', 13, '2027-01-01 21:04:04.229379+00', NULL);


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



--
-- Data for Name: invited_guest; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: item; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.item VALUES
	(13, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2027-01-01 21:03:56.48651+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(14, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2027-01-01 21:04:01.383825+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


--
-- Data for Name: item_act; Type: TABLE DATA; Schema: plenum; Owner: -
--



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
	(13, 70052, 'digest', '{"digest":"fe57-2071-a397-2ac5-a28b-9644-9ea1-4aa7"}'),
	(13, 70053, 'pollOpened', '{"question":"Discharge the board?"}'),
	(13, 70054, 'census', '{"here":6,"entitled":6,"percent":100,"represented":1,"needed":3,"quorum":"met"}'),
	(13, 70055, 'byMajority', '{"number":2,"electors":6,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(13, 70056, 'papersKey', '{"number":2,"key":"9161-1556-083b-7560-c3e0-3435-1205-a912"}'),
	(13, 70057, 'stampsKey', '{"number":2,"key":"2ecb-b288-65b1-33c3-97e2-0d2d-1317-9d85"}'),
	(13, 70058, 'votesHeld', '{"people":[{"name":"Member 107","votes":1}]}'),
	(13, 70059, 'urnOpened', '{"number":2,"papers":6}'),
	(13, 70060, 'pollEnded', '{}'),
	(13, 70061, 'tally', '{"answer":"Yes","votes":3}'),
	(13, 70062, 'tally', '{"answer":"No","votes":2}'),
	(13, 70063, 'tally', '{"answer":"Abstain","votes":0}'),
	(13, 70064, 'blanks', '{"number":2,"papers":1}'),
	(13, 70065, 'turnout', '{"number":2,"silent":0,"electors":6}'),
	(13, 70066, 'carried', '{"yes":3,"of":5,"percent":60,"needed":3,"base":"decided","abstain":0}'),
	(13, 70067, 'listRoot', '{"number":2,"root":"f918-f780-d989-2e01-40d4-f9ce-56f2-f238-56ec-782b-275e-358e-558f-2b61-a85a-fabb","ballots":6,"papers":6}'),
	(13, 70068, 'voteFingerprint', '{"digest":"85c2-7719-0228-207e-7828-212e-704f-e84d"}'),
	(13, 70069, 'minutesFingerprint', '{"digest":"3800-b6ad-0ed6-4485-c482-5ae7-2954-2555"}'),
	(13, 70070, 'finished', '{}'),
	(13, 70071, 'digest', '{"digest":"c634-073c-91b6-fd54-b242-b0f9-f98a-cd55"}'),
	(13, 70072, 'digest', '{"digest":"b2df-9f47-ecd5-548a-f0bd-3f01-7035-8874"}'),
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
	(14, 70088, 'papersKey', '{"number":1,"key":"c10e-b929-c3ef-a75e-f2f7-9cce-373a-7259"}'),
	(14, 70089, 'stampsKey', '{"number":1,"key":"7904-54d9-aceb-7818-c7e1-f26e-b9b4-b600"}'),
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
-- Data for Name: lockout; Type: TABLE DATA; Schema: plenum; Owner: -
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

INSERT INTO plenum.long_incident OVERRIDING SYSTEM VALUE VALUES
	(1, 13, '2027-01-01 21:03:56.675512+00', '{"by": "Member 106", "how": "entered", "name": "Member 111", "type": "proxyRecorded", "holder": "Member 107", "member": 111}', '{"byId": 106}'),
	(2, 14, '2027-01-01 21:04:01.496079+00', '{"by": "Member 112", "how": "entered", "name": "Member 117", "type": "proxyRecorded", "holder": "Member 113", "member": 117}', '{"byId": 112}');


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
	(1, 13, 111, 107, 'chair', 'By letter', 106, '2027-01-01 21:03:56.675512+00', NULL, NULL, false, false, false, false, false),
	(2, 14, 117, 113, 'chair', 'By letter', 112, '2027-01-01 21:04:01.496079+00', NULL, NULL, false, false, false, false, false);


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
	(1, 'Board', NULL, true);


--
-- Data for Name: migration; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.migration VALUES
	(1, '2027-01-01 21:03:53.937026+00'),
	(2, '2027-01-01 21:03:53.937026+00'),
	(3, '2027-01-01 21:03:53.937026+00'),
	(4, '2027-01-01 21:03:53.937026+00'),
	(5, '2027-01-01 21:03:53.937026+00'),
	(6, '2027-01-01 21:03:53.937026+00'),
	(7, '2027-01-01 21:03:53.937026+00'),
	(8, '2027-01-01 21:03:53.937026+00'),
	(9, '2027-01-01 21:03:53.937026+00'),
	(10, '2027-01-01 21:03:53.937026+00'),
	(11, '2027-01-01 21:03:53.937026+00'),
	(12, '2027-01-01 21:03:53.937026+00'),
	(13, '2027-01-01 21:03:53.937026+00'),
	(14, '2027-01-01 21:03:53.937026+00'),
	(15, '2027-01-01 21:03:53.937026+00'),
	(16, '2027-01-01 21:03:53.937026+00'),
	(17, '2027-01-01 21:03:53.937026+00'),
	(18, '2027-01-01 21:03:53.937026+00'),
	(19, '2027-01-01 21:03:53.937026+00'),
	(20, '2027-01-01 21:03:53.937026+00'),
	(21, '2027-01-01 21:03:53.937026+00'),
	(22, '2027-01-01 21:03:53.937026+00'),
	(23, '2027-01-01 21:03:53.937026+00'),
	(24, '2027-01-01 21:03:53.937026+00'),
	(25, '2027-01-01 21:03:53.937026+00'),
	(26, '2027-01-01 21:03:53.937026+00'),
	(27, '2027-01-01 21:03:53.937026+00'),
	(28, '2027-01-01 21:03:53.937026+00'),
	(29, '2027-01-01 21:03:53.937026+00'),
	(30, '2027-01-01 21:03:53.937026+00'),
	(31, '2027-01-01 21:03:53.937026+00'),
	(32, '2027-01-01 21:03:53.937026+00'),
	(33, '2027-01-01 21:03:53.937026+00'),
	(34, '2027-01-01 21:03:53.937026+00'),
	(35, '2027-01-01 21:03:53.937026+00'),
	(36, '2027-01-01 21:03:53.937026+00'),
	(37, '2027-01-01 21:03:53.937026+00'),
	(38, '2027-01-01 21:03:53.937026+00'),
	(39, '2027-01-01 21:03:53.937026+00'),
	(40, '2027-01-01 21:03:53.937026+00'),
	(41, '2027-01-01 21:03:53.937026+00'),
	(42, '2027-01-01 21:03:53.937026+00'),
	(43, '2027-01-01 21:03:53.937026+00'),
	(44, '2027-01-01 21:03:53.937026+00'),
	(45, '2027-01-01 21:03:53.937026+00'),
	(46, '2027-01-01 21:03:53.937026+00'),
	(47, '2027-01-01 21:03:53.937026+00'),
	(48, '2027-01-01 21:03:53.937026+00'),
	(49, '2027-01-01 21:03:53.937026+00'),
	(50, '2027-01-01 21:03:53.937026+00'),
	(51, '2027-01-01 21:03:53.937026+00'),
	(52, '2027-01-01 21:03:53.937026+00'),
	(53, '2027-01-01 21:03:53.937026+00'),
	(54, '2027-01-01 21:03:53.937026+00'),
	(55, '2027-01-01 21:03:53.937026+00'),
	(56, '2027-01-01 21:03:53.937026+00'),
	(57, '2027-01-01 21:03:53.937026+00'),
	(58, '2027-01-01 21:03:53.937026+00'),
	(59, '2027-01-01 21:03:53.937026+00'),
	(60, '2027-01-01 21:03:53.937026+00'),
	(61, '2027-01-01 21:03:53.937026+00'),
	(62, '2027-01-01 21:03:53.937026+00'),
	(63, '2027-01-01 21:03:53.937026+00'),
	(64, '2027-01-01 21:03:53.937026+00'),
	(65, '2027-01-01 21:03:53.937026+00'),
	(66, '2027-01-01 21:03:53.937026+00'),
	(67, '2027-01-01 21:03:53.937026+00'),
	(68, '2027-01-01 21:03:53.937026+00'),
	(69, '2027-01-01 21:03:53.937026+00'),
	(70, '2027-01-01 21:03:53.937026+00'),
	(71, '2027-01-01 21:03:53.937026+00'),
	(72, '2027-01-01 21:03:53.937026+00'),
	(73, '2027-01-01 21:03:53.937026+00'),
	(74, '2027-01-01 21:03:53.937026+00'),
	(75, '2027-01-01 21:03:53.937026+00'),
	(76, '2027-01-01 21:03:53.937026+00'),
	(77, '2027-01-01 21:03:53.937026+00'),
	(78, '2027-01-01 21:03:53.937026+00'),
	(79, '2027-01-01 21:03:53.937026+00'),
	(80, '2027-01-01 21:03:53.937026+00'),
	(81, '2027-01-01 21:03:53.937026+00'),
	(82, '2027-01-01 21:03:53.937026+00'),
	(83, '2027-01-01 21:03:53.937026+00'),
	(84, '2027-01-01 21:03:53.937026+00'),
	(85, '2027-01-01 21:03:53.937026+00'),
	(86, '2027-01-01 21:03:53.937026+00'),
	(87, '2027-01-01 21:03:53.937026+00'),
	(88, '2027-01-01 21:03:53.937026+00'),
	(89, '2027-01-01 21:03:53.937026+00'),
	(90, '2027-01-01 21:03:53.937026+00'),
	(91, '2027-01-01 21:03:53.937026+00'),
	(92, '2027-01-01 21:03:53.937026+00'),
	(93, '2027-01-01 21:03:53.937026+00'),
	(94, '2027-01-01 21:03:53.937026+00'),
	(95, '2027-01-01 21:03:53.937026+00'),
	(96, '2027-01-01 21:03:53.937026+00'),
	(97, '2027-01-01 21:03:53.937026+00'),
	(98, '2027-01-01 21:03:53.937026+00'),
	(99, '2027-01-01 21:03:53.937026+00'),
	(100, '2027-01-01 21:03:53.937026+00'),
	(101, '2027-01-01 21:03:53.937026+00'),
	(102, '2027-01-01 21:03:53.937026+00'),
	(103, '2027-01-01 21:03:53.937026+00'),
	(104, '2027-01-01 21:03:53.937026+00'),
	(105, '2027-01-01 21:03:53.937026+00'),
	(106, '2027-01-01 21:03:53.937026+00'),
	(107, '2027-01-01 21:03:53.937026+00'),
	(108, '2027-01-01 21:03:53.937026+00'),
	(109, '2027-01-01 21:03:53.937026+00'),
	(110, '2027-01-01 21:03:53.937026+00'),
	(111, '2027-01-01 21:03:53.937026+00'),
	(112, '2027-01-01 21:03:53.937026+00'),
	(113, '2027-01-01 21:03:53.937026+00'),
	(114, '2027-01-01 21:03:53.937026+00'),
	(115, '2027-01-01 21:03:53.937026+00'),
	(116, '2027-01-01 21:03:53.937026+00'),
	(117, '2027-01-01 21:03:53.937026+00'),
	(118, '2027-01-01 21:03:53.937026+00'),
	(119, '2027-01-01 21:03:53.937026+00'),
	(120, '2027-01-01 21:03:53.937026+00'),
	(121, '2027-01-01 21:03:53.937026+00'),
	(122, '2027-01-01 21:03:53.937026+00'),
	(123, '2027-01-01 21:03:53.937026+00'),
	(124, '2027-01-01 21:03:53.937026+00'),
	(125, '2027-01-01 21:03:53.937026+00'),
	(126, '2027-01-01 21:03:53.937026+00'),
	(127, '2027-01-01 21:03:53.937026+00'),
	(128, '2027-01-01 21:03:53.937026+00'),
	(129, '2027-01-01 21:03:53.937026+00'),
	(130, '2027-01-01 21:03:53.937026+00'),
	(131, '2027-01-01 21:03:53.937026+00'),
	(132, '2027-01-01 21:03:53.937026+00'),
	(133, '2027-01-01 21:03:53.937026+00'),
	(134, '2027-01-01 21:03:53.937026+00'),
	(135, '2027-01-01 21:03:53.937026+00'),
	(136, '2027-01-01 21:03:53.937026+00'),
	(137, '2027-01-01 21:03:53.937026+00'),
	(138, '2027-01-01 21:03:53.937026+00'),
	(139, '2027-01-01 21:03:53.937026+00'),
	(140, '2027-01-01 21:03:53.937026+00'),
	(141, '2027-01-01 21:03:53.937026+00'),
	(142, '2027-01-01 21:03:53.937026+00'),
	(143, '2027-01-01 21:03:53.937026+00'),
	(144, '2027-01-01 21:03:53.937026+00'),
	(145, '2027-01-01 21:03:53.937026+00'),
	(146, '2027-01-01 21:03:53.937026+00'),
	(147, '2027-01-01 21:03:53.937026+00'),
	(148, '2027-01-01 21:03:53.937026+00'),
	(149, '2027-01-01 21:03:53.937026+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(13, 1, 70070, '{"acts":[{"at":"2027-01-01T22:03:56+01:00","by":"Member 106","byId":106,"holder":"Member 107","incident":0,"kind":"proxyEntered","member":111,"name":"Member 111","toldAt":[4]}],"attendance":[{"id":106,"isEntitled":true,"name":"Member 106","stays":[{"came":"2027-01-01T22:03:56+01:00","via":null,"went":null}]},{"id":107,"isEntitled":true,"name":"Member 107","stays":[{"came":"2027-01-01T22:03:56+01:00","via":null,"went":null}]},{"id":108,"isEntitled":true,"name":"Member 108","stays":[{"came":"2027-01-01T22:03:56+01:00","via":null,"went":null}]},{"id":109,"isEntitled":true,"name":"Member 109","stays":[{"came":"2027-01-01T22:03:56+01:00","via":null,"went":null}]},{"id":110,"isEntitled":true,"name":"Member 110","stays":[{"came":"2027-01-01T22:03:56+01:00","via":null,"went":null}]}],"chairs":["Member 106"],"edition":2,"entitled":6,"finished":"2027-01-01T22:04:00+01:00","format":"plenum-minutes-2","incidents":[{"at":"2027-01-01T22:03:56+01:00","by":"Member 106","holder":"Member 107","how":"entered","member":111,"name":"Member 111","type":"proxyRecorded"}],"items":[{"id":1,"isProposal":false,"kind":"other","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"planned","text":"Of last year","title":"Accounts"}],"key":"MCowBQYDK2VwAyEAfV0KHk_oGfqijha2o81v6y_Z77fmSQSpeWLQFLTrIxk","mandates":[{"ended":null,"given":"2027-01-01T22:03:56+01:00","holder":"Member 107","holderId":107,"note":"By letter","principal":"Member 111","principalId":111,"source":"chair"}],"meeting":{"id":13,"name":"Meeting","scheduled":"2027-01-01T22:03:56+01:00","timezone":"Europe/Paris"},"officers":[{"name":"Member 107","role":"secretary"}],"offices":[{"from":"2027-01-01T22:03:56+01:00","name":"Member 107","role":"secretary","to":null}],"opened":"2027-01-01T22:03:56+01:00","opening":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":106,"name":"Member 106"},"closes":"2027-01-01T22:08:56+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":1,"of":5,"tally":[4,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2027-01-01T22:03:57+01:00","ending":"ended","id":3,"item":null,"opened":"2027-01-01T22:03:56+01:00","present":6,"question":"Accept the accounts?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[4,1,0],"voters":5,"votes":[{"answer":0,"by":null,"id":106,"name":"Member 106"},{"answer":0,"by":null,"id":107,"name":"Member 107"},{"answer":0,"by":null,"id":108,"name":"Member 108"},{"answer":0,"by":null,"id":109,"name":"Member 109"},{"answer":1,"by":null,"id":110,"name":"Member 110"}]},{"answers":["Yes","No","Abstain"],"ballots":{"answers":["Yes","No","Abstain"],"ballots":[{"choice":null,"paper":"LCBMablxjseo1Acu6F4My_0qaiXyyi_5A4QiVpmV47xbN10XQIdYQW8Pem3JpH1ZngDi2FFyKVhFBiMhHFFLoGdiANoeVlmqAkRPdNSmXWiqp9kp0makbHz4bhp1MN1oKfUXq80oBoYSsk1Dcxinw7IiZCipTaj8ugV5DgPd_bB7h_ydS3LWju7HbahwblGSyq0hHMexI2G6e-w1Xlz99hAoVmZnhQkDevacSNdCvJEZdJqyPHS0LWHeesfB1vxjanOiFOgXPIterVaxGSE-C7IeAn6GXx1QJi0QoUvtSpVQfKC6zS2koMMWPxrzIHf5bRSvBmb2M3yw8rZPjj--lw","pk":"BNQxads5f-PJl80a9p-9RhNRPAX7-x06y2DlXI6RZ9FMFxxG5mmi5NqAFOgu5wfhysaEb3N7P6LoBzexyKIOcOo","prefix":"Kqda0UejllGuBElgfJIKAAI5sxWvt6Pc9ThTRc2op3c","signature":"LPAo8qp4vFlR5zWvI22SX4wdZo4bRdmRQ2LOlBIgHa5kegi3_0-p-ZBajJwpRmgDueN8LLz-avQvlpTdAc1iWg","stamp":"SVuaEbHI7GJ_lwtXtidXk21xeZ-iW06DMoVKs1fzz8iq3tqmeB0AfqdvxnXjk178ek1usgm_Qs-M529Q74TpBg"},{"choice":0,"paper":"c13Jozx3xcMArkhHSD91ra9t0bomuz3S4KXwUqPEE23Bv_V7nwkRv0raIBApprnPWp0tgYs5lwO9FNPeiyNpjcs7zNi2otdm5oYi4y-nJo7nKApn9fn975XLcVjbRvvgtO7V5icw6ajznKGjyqVDvwIouy-oOXKk0J7r-1TUfyzG7YzTApWjfD4fV7nJ1lv0Y16kzrWcbXEEXtlzi1xKhV85dkLRFQ3olPs-z1h9PIqDZxINNTRAZOkjfqY39c9oLVlMmcr5vuPH7mVRpV08XMqM5pNrEM3wi02281KKokszOOPOoUdDD2tO4Eq0dpSxWnpdeUki_F5Fwe7DFj31Cg","pk":"BNgbMQjgJNbDtmtMyxH7HEDHd8IRvepBRTxr2UCkoP12psPl6TSBSMI0RS1zMlh-_h2KXkwdSc6Y48rBLEr3JFg","prefix":"rv8kBjnQJk1T2BvJNwCZKRCZBKRJrho8xsgVypBlQSI","signature":"_Twxz75Vm_4p2eHuKraaCwkeI5D6TCCSRYGP_asxq3AbC6T5IeCbzR7mXAz91UoZjfu0bAaELREC868IQ20Y6A","stamp":"Xtu05mGH_lRLymXMWqhcTnViMc1tuJqB5MWk4JGYnnloK5NYUsY0hK2kw0HGu87GpTQ5KMJ1Hl8ZNl4zOR-LCw"},{"choice":0,"paper":"RUrewJAYR1XC6eZOe3OQHywJ9BG-CJHwQvy6lSQpcwkwRu6a80KuJHPPYMmNUF1zlfPbCjSnOZT4Uo4iHl6MFpWxUqSHUnpxWVbP_7Z0j_YjhSCLgcpwcreIH97DgYF8QdMtLyvwekvNWSTDYOmWlVFqEPkU3Ag3KkhGzpmqARYpoYNFOXWYcDc6uDijk0WL8EDeJvqOYZBmw95YwA1MkI5Rtk4fyHbVAPLbVz8xJVklfB6swIDheilkfY1h4P9hprXfMCdy7ntAyBe5Q9062LQpqXer-RItwTBpVRd952JI1pH9FpUlnfXCEumPvhwmyVWvfya3IYHZoOBZTng4Ng","pk":"BDI0PaYulTXh1IlWAuD5WYbJEnF-ZXn3F56l6NJrUdZ-cOks9loWTWY1RlWrgZtcFObd7DZp5eNla0cIrdYBkEU","prefix":"EDAXaJd2uqgOBK1L_wNniB5c74ybSEGc8pvNRVFwdy0","signature":"DlY_Mgh2mF31AqnEERfpQVgTLA-tM0_KkzW85fKdkcVe8P1vVZvJjqRbNftePjl1THIlGBKPhuKa2cXyqYGH3Q","stamp":"rtUF7IMHyVe7-Es7NOvYF4kwyfbS4Sy4S1vzy4mmjTOflp_YjorUePGhBgOxkAket7l_5nG6Twj3dE_UphQDDw"},{"choice":1,"paper":"Si1nb2YVxbk3OvoTLhOnStzqvgkqvhLiRX6XDPDSmbALFUUSb0mewBeb3uKEYnzpEUsj7g9lvtVjBZ2RQzuB9sfxbrvvjikEuPR9SmXyj7-6ntKW6G0ARf9K7sk2kwOYwydYJW1yXU0trUB-wCsHNgkhZP_YeO3pbI3oBtqjfAGzcDSV1RDjV74ARkfxjcPGu3e29OB3DCjvjHTgdTu_Rg5DKCl60_NKmV6DG86SgLe90-rrcgPAy73jh6oc9l-w4TFU3n4YnX6XP_-DApKxbrCL7VesFxjoVgzDdsvGHmtg0QnxlckNfJaPrv4_QJ1xt677lWdUw6bCuxhyEJ75SQ","pk":"BBSfxTXSuWvYvzCfPfqizbS5ByGec-KOLDowlaJeWVJNGt_BFvQ5r9Q647XdYi2mcbVSQwYiEmOvP5dhuGlbfBc","prefix":"VaTCpyDssOSVZNpfdO51FH1Jn9ZyWPZh6c_nxgSkwDA","signature":"bfpAeRkaEqNTVjUuLNETHNhABaVAtu8E04q9BayluIcWywNeGTqkXKu5qXJd587_d9CXXQ90xTRG1DgRNzpxPA","stamp":"-jlMm8NUPE_rotPppPbCkD8PAzdTldwJD59_Gl0J8ItWlQ2qb9xdgxYXqCzYOvjHesnQxbzUQFcsET1qAxwmCw"},{"choice":0,"paper":"d_AYRH_KuOol2CPdQy4Cy0maquPTIKXW54WxxAPTDY38KxhznaUW7oIzwcLGBGNaLXB1A-OwaSmyjTU1YWrrkYHZjo11U4lXp7IqFFR081efTy02-2veSMZA3cw-09jCeiPjQTVMldiT71CxA7WKhGetS85N_BghkH-nhW8tNw_-_6Ejr1MvQN21CMHrXjs8skOQQfbP8RR9apG6WfovYFOcfvddyMJEIbTgAC0i20oz3_aesodJ8i59j8Ti3Ba1iRU8B3ulssqcoIezL0LXvpRVCi0oIZ66EsZHsNLbnrvA6Mm9lVL1kPOc-5zqDN8tUyPRnKB1UfVTHGKVqCPtQg","pk":"BJjIW-mo-Jk58yhJbk4b37h6DLqll6CCmAH8EhL_zZnmBdo-l1DdKvz6mHPw4UDfmce0XIZItZxQGi7CmkpHyLc","prefix":"BnLlf82c9RC8WFmi658oRvN7GmfYZqYj_5CrfEgVG1w","signature":"VIwxnnZo4sjxvpYnLiPy9Y3V3gWBH3Ym10fyewCfCX6vOqpCWezRztg2Ngh9wLQwyohxvCaFj6vRxXnBltyzlw","stamp":"zbjC6SIy15uu2-EXi6B9YiqrnEDLhRfj6Kh6dXDMkkdVm7uF2SKIiKHw3rF_UQ8SCEIwmVcj6jkdaMO8pW3nDA"},{"choice":1,"paper":"blZsItcAES-dijanuRJMYJMyYRg2oS_AYj9gwxEnJOAgMSzM1O9OsbeAvrvUV648VxshTLtZTsSm7oDN8kgR69SXE3_qfL3rLvNU1xS6tL7NEadI73S2TXMRdVyQeATH-a-CfT2AzodsqMgiDfE6zXKMbRtkQaTzc6jTeRwooU65tMn_4Kh_HTY31n-nCy2gRmuMQbPBAGaKZZQRAmZfNGYyucKExZ11PYXNGkP9B_mxw0-3z3pGs7CPibuq9JSIi1fjIPiWqyCYkMmG0jHJANRuPK1lCg8A9UU4_2CuXQC8rJymWIuD2LxsW1KAoakEAHnlAD_6V9LCw0_LrLCQEQ","pk":"BArm7Q5VqyV9QbJCOPic0Qfa9scsGFu9cZsY2gAHkIHPSBvu_1Oyvimo-SIcc-6x3WApercPM6-uUg4O4VlmOnY","prefix":"-DmHtbNxoXNpsUIfujlm1H7mwJQGCrnwbj623Qgd0qM","signature":"665ZdQF95mszGaKkrT9GocP3qnS2QOjTMOwXyeT9M__ky09qoquMT6XYc5jITP_uaqvPw6ViiYtfco9MutQzAA","stamp":"d25rVTB_ba0sigTtD5iwEOYIaFw-nRVgMzA7IlnRTHQ6kqbs34Dm3Q3TDbU56pW_N0yqVfcqV5jchCUt-qIRBQ"}],"blank":1,"electors":6,"format":"plenum-ballots-1","key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAlLdKn4XCKJ5qIuhxz7VoUawiThn4be5LaH7XtL-9Eulp1GpPZuGfHZFYK-iHBp46yzzDJoTvNpUl2InB3A3-RIx4uvOqOhRZ0vC09FhrnpVueYhUgMsA1lJlwCWFmgrNkfZZMEAplWmQR8KtmZfSSvo-RABALGtWi7Xe7mHqSVCbq_Dwd_Ua613gC9z3mbz04xGc8N4jBxLnlAVoev-LohyQFYGJDN6X0-B2w_yeKqoDkiDNGG4MDNk7roOiyW2Y0QzSs26yDDK9lcnuwqaokLZiees6mSJJerHwBxLUH2qe_8sVuX4T_nFb_oR6E9yLkK8h1ryFkuTPJwkTU7xr7wIDAQAB","meeting":13,"papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"poll":4,"question":"Discharge the board?","stampKey":"MCowBQYDK2VwAyEAuWnw8PJVl7U6zDWZItGy6wxpEMmFwafqlFlrpQgKWjc","tally":[3,2,0]},"by":{"id":106,"name":"Member 106"},"closes":"2027-01-01T22:08:57+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"secret","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":1,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2027-01-01T22:03:59+01:00","ending":"voted","id":4,"item":null,"opened":"2027-01-01T22:03:57+01:00","present":6,"question":"Discharge the board?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":6,"votes":null}],"previous":null,"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"8bf6a04219b356df62b5036960dfb8d6b5d5802a6e2aa5f0610fe5e1b6c2e140","isChanged":false,"line":70028},{"hash":"d67a45c53d9c44a24539c35999821d0f5f1e8bbdd6999cb07497e04e21ef9b9f","isChanged":false,"line":70029},{"hash":"55904b66423f8da0e43f3980f464607ae1579fcb4041a2f7024ce5554874e84d","isChanged":false,"line":70032},{"hash":"fe572071a3972ac5a28b96449ea14aa78a08001411e2e660178abaeaabfb90a0","isChanged":false,"line":70051},{"hash":"c634073c91b6fd54b242b0f9f98acd5592754464745772e9b54ea0277c6c1e13","isChanged":false,"line":70068},{"hash":"b2df9f47ecd5548af0bd3f01703588744db6d6c4bb6dd63aba00e857004c5958","isChanged":false,"line":70070}],"standings":{"undecided":[],"votes":[{"items":[],"poll":3,"purpose":"side"},{"items":[],"poll":4,"purpose":"side"}]},"unannounced":[3,4],"version":1}', 'MCowBQYDK2VwAyEAfV0KHk_oGfqijha2o81v6y_Z77fmSQSpeWLQFLTrIxk', 'X0PhWGbK64Y5gUZorciozByv6hl-imcpOtj-tN8U-KmjdgUOvOxhWnL-apcXEWx_9UTvQeDdSCppiEIkimVGCg', '2027-01-01 21:04:00.872078+00', false, NULL, false, NULL);


--
-- Data for Name: minutes_note; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes_note OVERRIDING SYSTEM VALUE VALUES
	(1, 13, 1, 'approval', 106, 'Member 106', '', 'MCowBQYDK2VwAyEAfV0KHk_oGfqijha2o81v6y_Z77fmSQSpeWLQFLTrIxk', 'rEg45N2V2c3WPmLwKAhfrH8ZF0TOkXRHVQZLTNhjYjNLUPDpYKBejXBRP6DLFJNSde7rrBDtVIdqEgvIrfp4Cg', '2027-01-01T22:04:00+01:00', NULL, '2027-01-01 21:04:00.972961+00');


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

INSERT INTO plenum.office VALUES
	(13, 107, 'Member 107', 'secretary', 106, '2027-01-01 21:03:56.719619+00', NULL, NULL);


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
	(4, 106, 106, '\x76c2f699c7781c063bbdd6f316d615c570e57bfdded85de858693982e804cc9a9a32d3f01a83fe01651a405caa40979fb5695b64918f297f63a98759e334a9e71314c80e96eb6a7cf97c0f804f349bd980a93bbce9f18e115c166529c4e0f43c62a688623d655f664d5a7d21e715d311ac583af110309750a9b4489a8cf0856edb816f48d8ad0ff64b24ea781473329036e8027354f3926227b1982a3e11eafa509603b1c71a1e1c3eac19c42a4d23a51b1e24e910876954954fb54d01f0700ee41a7a6e0017fa5ecfb2e989d43037eb0d1049fa3424e52fe002b9b7e9d9db20a6b08318140888c44766169a42b73fa2f9087bc24fec4aeb8d90adc0118df2e6', '\x8eea71e6c0c09bcbd86a690f1098720fd77306d5b2d3a23245f39a79aa95e8c95bed0e14883e2f9df7de0abbfc504b694ddc5c469460e5166105c854d9cdb28b72992153b954301671f201fe483f5fa906b1ccb0037377ff27eb92ea965ba8b7f0035fac51d8cc36c043222500f18314cde2a07b5fa3406e8c881564848ef3ba45425d7cea94363e9c0bdbed62b159367f15b61dcd3714ee413789517ed9b130cbac4a98172ede42555a319e8450a9a6460e39d44e26d497c4f547e3a284f9dd0220abd52e2f58f67ad7321ff526b46907d12dda498b56d360983c48d1d8f3543b21548fe9c2557f563bcc47979fedc27d9a9241d3a25e271d513cc1481a05cf', NULL),
	(4, 107, 107, '\x34e89fd49f0fbb330b1cfe76bad65080085e2d7bc78a2f2eca21fa2ca203f71e8d63d8a57f335c9254bbe08c2270111c6cd271121d1906420f95b27cac10d3fe953f95a2dd6e572ad196228fb733f0548399f95456719edf75d4bf349d0fd750c50bc8038872792f63adcb22e08c0cdc39cb5ac589f4361b53bce501bad19fba6f092aa193d1503d98ec5621dfeba96d3997977245285d89208838ed2be6fa7c70359841c2653da2a00c4a23767cbe36c47ea13902b6a9caf5da5355ec5f78f9749fa80f4a05de51934df863f9fcdc1d7d12a9f38644e6971fc9376de8bc25edf7b02e8c2540087cf0d78d2f992a050219d7657be6e4a9ff5914127c52fcf86c', '\x0553075fcf5072e368d072e4b79adf958de701f3cfbb2d4b366fe3fe196a70265692e47eccda43d58182efc493abef0a39181b36c48d59c801260112117c9f37dd88a48777ae54d6c9845b4be575de4deeedbc8c873bcf5f24db8464b842e0dfa068fa520f8ea262446fe2966ee89db9d96edca9f6b1309929a273d6151ed44aa7fb1580be7c4c19f93dfb42cbb78c2a0af5e0f0a11776d1bcec92cd042a83f58b8b146a15d3f03cb984574f870d3088f22dd41a2b581cfb1a94937cd1a9f89bd638ff06755f7f74fe202e3ff8c014c1cd7b2b430c1719792b172309d51661a0221f9909690ec7d58d926278f23b16ef023d3eb7196ef18ccfc78c0d1a857f9e', NULL),
	(4, 108, 108, '\x90e853bc43c7d5be7d8202661cc1a9bd83970589b63ac787f5b3f5bc4408b0d7b14b4f105c4fc5da6552e22afc75ff4ebb187efd6408cab527941254f718a6bf726f971c1f080498529c70a6654ecc3b9546290a161d8dfd59cd407b2b22bd9c0d6b3cf62161c27fa15532daf013d71bff82b3e80f220dc68e6cc4105106b7cc62bb359be2c113901e83a2fae0e5c9df20b53e4e532d5c1685ae6e61907783780f0814cf23af350f55b78b57abe3d14ef830b2872d9f6615c85b7fce343db5da4dd1a3a94387ed1c1c2350649d317686cf21d911972febad95963c2772442d73a52e4cb0f0a0cc3af3d0af7672e8fe16be241e7887621040a578dbb0b200125f', '\x19f154b466320c914db6756ff010442757d9d9674ac03e92c188595c001a638077bb3a155cdbcf6aa21cecc4a2c855e93f7ca717887f5fe8803105c916662d6ac0ca2ed7c15895830668acf0ea5e148039fd974e05650e1664e47e7b7133526c2f538075daf861789f30b63bf65f97d6d5855319d392db2c5d8a8fd497cdc5a46421a5222c4f2dd21dc72a1e860e2b06cee4feb45bc5c3938d3178c1f607a51429c55efb4c3474a95f169ba43136ff88e88ed5eba1b01c4b76e0e82c6436740fa1ea5170656cfb0c47b2a9db032279a7445e170b0e8b85a6cabe73650d181b16ed6fca293b4661209519e523465edc97481b15dd21f9997f138751ad7e267936', NULL),
	(4, 109, 109, '\x5b32553bccae2c4e7696239665ee01158d305d5a00abbc2959c7e27789c644fc32a55bc99cf35064fb3dc021a2e02552e97d48e78cb2a1f284c79ed7b0698e7a9b9adb50dec3c2c97d96b6f59e3cfdbd1cd4d20fb785e0ba6e2572c081c37e295c86421b982140fda2d9763edfc2d9a15e742f291bce4f6a532ba3bb3d9dc6653062fabfb8ec1bab836440d58fdc69921f913a681b98a4edbd32522056cc3d4149151e71882e9a685871217daf36c08b8bcbc1d4aafd179f0538869272817b2c40e636d10e47e03e9e55ac461c11551abd5991e053ae15a53523eb193a56f0b4ad453f27c37ef3eb4c12336c7149eded5fbded6320504551dd22200b5d33f894', '\x5fff26e4beeca7de7f174a3aa6292edd134c481722c4b7d02a286676fcb5fb0ccc5582e51686e54b2783177a3f410db7713a304dec6bcac8967e677eafde7953fad14c11fd82bae478d8e11ad8e3778aa14324a0c0f70468eb7003518ccb3863f6aae004a43ae36aba1855765cf1ee3cdc88d03c15e7a86767f8ac238091451fff976bd4b933e7cf24f11a07fe144dda44bb3613371bd1a9cb1d7c9883b51a89cc959b219f1df4cc2b67a6d58c85b038d3d597f0deb6864a08983a61eba95ccfc7bb8273ba0ef6cd8cdeb3373ec2a729bea37aa1d0b08713368a51ab487a373c7606cd4f209af356cfd898f09be32441eb0669378a4a533447ed88df304c5212', NULL),
	(4, 110, 110, '\x2bfa4228f0e44d6497365c981e4ac496c1520af7423a22e1ca34279af006f7d4f374cdc0272fab8a8b46957ba016de76cc4972ca1d39e2736270901a93d751d9cd0b4aa874793c817eb6d3cb442e305855641cd9e2c10f4c0bdc321d3319069277ddf467d82d51537814af352776083e9ad2bad9cceb5aaddfeae07709426742cc502698c37077fa36a792b139570d862ec4d17b08e75bb9cd877fc4be9d46dc9cee968d264449ccff221c8f358337278b1ae806d43c998e9c8125e6b705a98dfd5b38ee28398e07f316d1c4c3311075f9ec21e311fd387ab7c73bc223d4c0c2a028c1846dac7100b833671cb273938a855c765d95cca40c3697aec601a88c62', '\x2df5282fc4881ee0f80d1ac29d69773de4772f3e01aa6718d2832442a032e125c59abd30acd1e5631bce87d6ecddcbe124ab1d5bdb424fc2665f64e9711489999527c6cd5d948f3bf0303f9741bfdcecdfb587c7e9e3fa3501c1462d2d17fc843611ce65e8c9b5a015c297e79c19b57878cd202494bbb6f0b1e0a6125e8a21e64f969ae332d779718de16c600f74e3995b95367ef81656f1cf2010abcfbe25d25c84a4bc71f3413a5f2bc1eddb1e2b314c4a2ee8f543c03ca1f39902e90dd23c321664b69a88cac519cc4c6a40858893450d29cc03bb6a7f4e6e4813b6bdf1328b66fe7431e824a5a758beba8c9bd34a84af044ff441ed382eaeb16a14ef8364', NULL),
	(4, 111, 107, '\x61997f49813f5b402a8a06e8228bad444f5e547fbb55921c8798ec76e017cb5ef7268b41d1fe9e14d402d32a1a7cff69c570f350e8486dee1e62c01cad0a7ba5cc36d8e370005d156c0f2e8a10da3cb60b686640cf93bd74dde02c15f0245713f27d0146e86f19dbee2668749a23c2974166ae70fe48cc35e16306adf9bb09afe6e1ad22f1ea93db1c8cc77ae98a1dfdaba3c3bedbdd21e8208c3381adea254e80b36fbc1bee0e7d8b268e4f04aa25d20a126bc303b50020c9e89564c7a454dd03a1ae737a5d6d4ac4580f921940089b89164125c1527b21111fe737b8041453fecff50fc038e028e88f27e030fc44d156933144158f1639c86e40a4f330109d', '\x4dccb38b2865d2ba50d3397d21cc2a55abad6b18ff6a44b26d6e846cf4babbf517869e7f44cc402bc6f4ef266043c31042c40d9de50cb086f6327d682c81376158c08f2d06f333b6634a016a58f185d2aa67bc6cac6ae857a450c6543d38251889c8105e21cf0b899723c3aae65637dd98f66fa11bb19d894084505d7ccc814c43508c23b8f3e996794ce712c8992826bc7b95f1043cbf2af4b1e6da7ea6053cbd086cee7ddb041ebdb01f90361b2eb43bc1b34f0fec67c0fbcf91261257c8d52dc1484ad60f6b8ed80392c45da21416ade50f70e1bd8620d49d51db67707059ab877d55ecec73021fcfeddb339bffe6ca4d7ec95bce9bb055a53d30f81d3e46', NULL),
	(5, 112, 112, '\x9683e68d9b4b7462450f23cb842127afff23e7a5bfb0339de3b955876bd8bbd333e7968d514aa160594e9d4ebc3423fbe2bedbe181c21f81532c03a76eb031d509c0390825559caf7f8bad9b81a88bd90f9131c6f41a224593e0835d4cb26f211427c86b9c7e00d833aabab1f16c8e4ff3a813f04c8cb64f15347b4971031faa3cd48ca2eb0ca8a2fab541bea2ec1fee591ddd5ad3222be9818f11ee56ec99641858277b0cac07701b5f6983db1821e51220965b61384d2cb8d2b000aeb74d48def5c306ce366a24a1abd4271efdbfd3e45ef3214d0fc12499f6756c2261a3ac5d97037cf35ea14c9e8e42636b319602e1cc4569b2491cb194bf9163739103d3', '\x5b81f11551fc2b2c812e0f28a7bf4525abc02a7451b13f4cc951f96f2038c44a5b85a8f85932e673047d50e46855235f65abfce9b583f87cd3f4686195b23a3af656370585907ccbb446e03bb2fee88e87b32bbd2c599346f008425470497affc614e8f2f63ddc3422dcc31b4c3ef1db86ca3903c29029d1cbd980af4e976f5541b81af82673b8209f150d7de59448a0b4b8d94ec679ed9418935e32cd76722185a7526270d8b025da3194d344b90350ac8a0f6bb2619c8f6dbc856d5532c88512a6afe17061265b5e9f0c2be0d0916cb3968706f7b59b0030a94f30149239f0d216035e1f63a09c5c288830fe398974156f306c8b8b94a0037bff7e0441aa4d', NULL),
	(5, 113, 113, '\x9dac70f68de127bf02d2dc6bc37374729e28659631cfe974b0060655676c0763025c5769ed63555d3dc918aa5da1866a8ef3b482f152864b18a8028e5b5599ecd298a9bff37e40c478cd714e7d07284dcc76a33139d1d1c0da21172140d1c400316c53c2c981b4b71af275957720cff7fb565045c47ea111a268938b689b42bfbfdaa9a0552e5fb77207ccb6bf5f22d5b6349a01c595833e1af01297101eb753d340930ddc87069864dd1cf2c8168dd218f302baa915e400ecb591fde3c3a8c8adfca0237d2ba25d01f9875ae93ae170daf7ae2762fa0bcb0f60a3f878acf0b6abed801de7307aaa05168fec9eb3c39af099e78a38a066008a324bb0a8435e57', '\x4422ca9fa57fddc057512f2b85da3a199d85dca2d41edd8604d94a2844e8501bb346b9e2e1c3ddd79ef2ba9764e4ddf351bc53a9f735969a6c6f4b15fa917e5c31b4cccd53f1f179019db695584a4626455c0ff4098f7e650c1ac6c44886487ddee850bb7a6628a27fd2d263ac24882656141c807d2380799186ad43fb414d534dab284c1b54505a23c5d0f1943a1fc3b21f949c5275f6f1ba3b881dea1c4ed4166dcf5751947020f5254a6bdfcd98e0d3fe3b37463da779efc1cbc4207012e66f32c213afd411f9e29671517adff82789f442b1d51fc20e02cc56479285446002802c0a5e2e378f554e78b09e460a388f6ee80cd4d058559722fca17f705703', NULL),
	(5, 114, 114, '\x90c548834eb828af0a90e24e4e1191371f7a6078de3ecf2180aa97cff325a9b41e129a42d7596378e323988e917b75818e1223195a6f44162a54200a234872c478c8ad7dde8c377f48f32eb1395e59cd577bbe149630c81783ca88deb526a2f104949e3641816745f43f44ec270b32d6bae29d7821221f9381bc2fb6ff4c0ddda732b3e1b0df8bf157bceb2c2723066ca583dcbc83fac60d6ed846b31c9f65f5cb2f9995b4ec95c79a3eba700148b0512deea3a4ed36c1af29dfe5a31d9b46d1c3464bc7f6890b995aa90cc41043ef6847d4f65e896decbf9e39e6ed7189df12b7462540b9628dec69ea0180df609261dff44ab7a33d4f399cf009dbfaf9dfa4', '\x44a1e06a5ca621e125e77e912ebe1642ead8f075005ffa65c80149d438fcd4e9080221a93227b470eceec77dda6687c09f2cf5cfee590e9425252077caa460dcea332bb8729271097109765f6c7c52c069638deeb5db8b744bbefa4b4d4957346fb9a175d6e1e5df601395b43b5f6f3dd51c1290ecb2bf1c0b47881df11ae764297c70d6506dbcbe7dabc42656c46efccbe8ac9fa85d3bed90b4bfe2db527f889fc335727797e868c538e498a09398d054cb37edce54310dea9f06b07f16a2c85015260ab3a0fc62e9c8612d1a39410d855c6a6b093ccb32b298fd8aa0d8472dd4de0de35c0327780cacfa2939eb7cd2c6f103288e78f7a638b02411522a7c10', NULL),
	(5, 115, 115, '\x41dcc07338c72c3ca2ee1434620a6089df2cd44d3a80df59d814d460dbc54f624c9548d6296729d0d9ed580dfbd2c8da28ac95f50ecfc207ba3ddb30405b8b6f846b7f1405e57c3baecd2abcdbf399501faae33e3803264676c77be276520a0eb78259292a4ecb6897d82298eb23819e3222616d3b885e1472fc59dd56a74f914237a001d0dd3f698cab2ec172211e4c75fda6c24b1a71851bb032e1caf6c7a992f790f2fe27fc3d0df2daae114187c70f6d28b638e379700f434b5f752334dedb47c99a1574cd46b0ee2d252eb8669bdc8be2b8ced4afe8ae1ce9f2ee5193ea820cd2e59688bb787e407f50035d5ec5aa6edaed867afe20a78a8aa6fc6d4bfc', '\x80f13186c8a5167b30f0cb8f1f08582f7f5e401b47ec56f08f9abf194f6a7419cae7482391df0989d9a636bd8b93c109a2e4f6f4ad61c8cfa959f6a0b1a3e115f34c9fa0dab8dddb8640f2dfecece7c109262e7a63183bfd712b64268ad6625984f674872a6b3de74b4ad14a8d7e050ab65d090c0eba7f04d2035921d46e91ac3117b8015499f1940960cf51ec7be4ee5cd7176ab018a7418593254fad16a0fe7bb86ac1400e8ee5424eac4894a5ac84e1d5d132b8cc7118f0caa357e55d04307fc8e2dfb20afff4351052765da32d5ec47a09b2d736f7ff5c6ebe5b7ea63b5734c6100803c742e352bc564129eb69a1648583c924fd0afed94e5bbf2238a874', NULL),
	(5, 116, 116, '\x43d5f49dc040ef131a503d3d12d35f115c886c2b8aae65ab900c3133dff5caef0837937a039d8c201b3cdca4e52447b15c06dab8db1a070a368d4addc64e42d5a4b662362b977509dfc8bd086ae315e958c33b0c3df569d04ed83e8dc54442e90b21a8a179d7633b3403b9c7d960cd9ed2231c23a0e6f7364a259f4880c14f8a71b966b54aa455b59fb0ad03fe24a01573ede12558830fba8a5861d7c097e787ba1a37754bcd25e99413a9cc4906ceb6b4c5cee9a4c40d89d7e696e677580ab7ce7cc2d726228e958380c0ddbe0a69a696a9db24665d3a853fed1fb22038fba5d76bbfbb11931afc3e31437307b6eb8ebfb5e74fee69a10b8c67dfa23c16f87d', '\xb96c9b161dcd33e322858bafd93bd074450eaefee36f99bf7da2748d6cb24b55613fd8b92c646405a76bb7be2ceda869a3d9c3e81964f08119edeb1312490cee8873f0c5a70604eacd1d2161196c592c0645d7deb908152fb1651fc84f9c5e8807cd32addc246591c3a5bf8435b653a37928659de1149bfa696407aade79db1fa5116c425aff1b8e9d9e2a5962574f573bc3ec6e9941ff948e197a7653218508f7b377114264b646498c8063dc24ba4d5da74150546dc2c8c907fa670c6154e51727f9270c0f1cea59e1bc7c0629f3094855fee9edba6ac4eca460703822da1849a266487e3021e0d610776a3d511308ca698199b9c9cedbe8efdb49239d4bbc', NULL),
	(5, 117, 113, '\xa852784423d13919da5ff6a593345e1804abcfddc604c6bcdb5d36f95b90d011e6ad254191f03f7510488c0667955cded3a488d5815ee0912a0666a192836c99e4caaace00d00394d085f9f1c19d668c5864788f14e522f7e9c0c606d80a307708e2b75f04fbc1ce0b1f0b827f48a3edd669ce14a1ee31a22534b3989672813a1a57ff8b71a0ef5bd03053fc116e25d2723dcc4ae7344ad4ac2f0815941eb54794b98533f71314972746e82823614678348f1de9728fd2c967d9c1bd682db7de4f9c7e765ff15f3520731cd98963ccda66c70ea767cf2f75d820bb00fcbec867ced06f6e6a029f56e9021b44790ab1c3af5534da1f4f46c22e287d2b710d9620', '\x0235d04a4245711ec31517f5478c6d004d73b0f57c5ec9139f6ab5dda008b9752c72871e26e4da057e1182dc0fd35067102d7e72bc4c09da3c2456b8bbad10609298d20a8a82761b9f807772b36675f2f4e34f9d903867b3b04832376a97b0c74336b24cb52dea7831e6b98665801d7e295682f8749571334bf7b3be97145ebcf951d0902a8e0e07138ee82816b3263cff0034cd535613e398e91ce67beffd7d1fe4e25478e806e19fb0de04f61fec6d47096954fc19576e5fe2e3cac46e1d9016892d217a3fa686f7792979cb3ee67e6da0fb0e7a4afe6d5f5347dedfd97e332cc31c5d7cf02b9ce31c6bda01c9f13fa369f6fb4f2d4069196b33061df03341', NULL);


--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 11, 'Tea, or “café”?', '{Tea,Café}', 101, '2027-01-01 21:03:55.386238+00', '2027-01-01 21:08:55.386238+00', '2027-01-01 21:03:55.448142+00', 'voted', 2, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 12, 'Tea, or “café”?', '{Tea,Café}', 103, '2027-01-01 21:03:55.920365+00', '2027-01-01 21:08:55.920365+00', NULL, NULL, NULL, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 13, 'Accept the accounts?', '{Yes,No,Abstain}', 106, '2027-01-01 21:03:56.800449+00', '2027-01-01 21:08:56.800449+00', '2027-01-01 21:03:57.059869+00', 'ended', 6, 1, 'motion', 'named', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 1, "of": 5, "yes": 4, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 1, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 1, "tiebreak": null}', NULL, NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 13, 'Discharge the board?', '{Yes,No,Abstain}', 106, '2027-01-01 21:03:57.528787+00', '2027-01-01 21:08:57.783091+00', '2027-01-01 21:03:59.932477+00', 'voted', 6, 2, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 1, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 0, "tiebreak": null}', '2027-01-01 21:03:57.783091+00', NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 14, 'Discharge the board?', '{Yes,No,Abstain}', 112, '2027-01-01 21:04:01.931781+00', '2027-01-01 21:09:02.139635+00', NULL, NULL, NULL, 1, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', NULL, '2027-01-01 21:04:02.139635+00', NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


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



--
-- Data for Name: reminded; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: request; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.request VALUES
	(13, 1, 107, NULL, 'speak', 'On the accounts', '2027-01-01 21:03:56.740788+00', '2027-01-01 21:03:56.754777+00', NULL, '2027-01-01 21:03:56.754777+00', '2027-01-01 21:03:56.774035+00', 106);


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
	(13, 70028, '2027-01-01 21:03:56.535944+00', '\x8bf6a04219b356df62b5036960dfb8d6b5d5802a6e2aa5f0610fe5e1b6c2e140', NULL),
	(13, 70029, '2027-01-01 21:03:56.535945+00', '\xd67a45c53d9c44a24539c35999821d0f5f1e8bbdd6999cb07497e04e21ef9b9f', NULL),
	(13, 70032, '2027-01-01 21:03:56.650811+00', '\x55904b66423f8da0e43f3980f464607ae1579fcb4041a2f7024ce5554874e84d', NULL),
	(13, 70051, '2027-01-01 21:03:57.059875+00', '\xfe572071a3972ac5a28b96449ea14aa78a08001411e2e660178abaeaabfb90a0', NULL),
	(13, 70068, '2027-01-01 21:03:59.932485+00', '\xc634073c91b6fd54b242b0f9f98acd5592754464745772e9b54ea0277c6c1e13', NULL),
	(13, 70070, '2027-01-01 21:04:00.102326+00', '\xb2df9f47ecd5548af0bd3f01703588744db6d6c4bb6dd63aba00e857004c5958', NULL),
	(14, 70079, '2027-01-01 21:04:01.415224+00', '\x3eeb108772191170c1ccb4dca28011c9475be0fb72e285a57f1800021ac19a1a', NULL),
	(14, 70080, '2027-01-01 21:04:01.415225+00', '\xdc25e15f1987222d74c6ca7f95d2b44842d56d6a919df1c3dd89fb7467f1472e', NULL);


--
-- Data for Name: sent_plan; Type: TABLE DATA; Schema: plenum; Owner: -
--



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
	(13, 106, NULL, '2027-01-01 21:03:56.439234+00', NULL),
	(13, 107, NULL, '2027-01-01 21:03:56.439234+00', NULL),
	(13, 108, NULL, '2027-01-01 21:03:56.439234+00', NULL),
	(13, 109, NULL, '2027-01-01 21:03:56.439234+00', NULL),
	(13, 110, NULL, '2027-01-01 21:03:56.439234+00', NULL),
	(14, 112, NULL, '2027-01-01 21:04:01.335185+00', NULL),
	(14, 113, NULL, '2027-01-01 21:04:01.335185+00', NULL),
	(14, 114, NULL, '2027-01-01 21:04:01.335185+00', NULL),
	(14, 115, NULL, '2027-01-01 21:04:01.335185+00', NULL),
	(14, 116, NULL, '2027-01-01 21:04:01.335185+00', NULL);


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

INSERT INTO plenum.urn VALUES
	(5, '\x5d2cf3c7f6e55216c4909dcd20b624e3bd0e8b28be6ff8a68500dd479d8804ea', '\x7b22706b223a22424c547032352d7351494845366577466432467a794b7a5a30694c617178786d4b67334a3435426d4b4f6d696b316f79485536376d506441314b6370715956396a63634d656674696c676a4e754c6c674a6d4550524267222c22707265666978223a2231396f56573148785a756131386d577057554f78635230696e76566731774678543772303653674e417734222c227061706572223a22474f64776842777855726a6e43596e344f5150627a6b5664755f417a45564752684b6456573953383958517963336e636f4a684a6b68504742653245776e4c71454872584668335f51585a34597469504c66796971324a785a686b76744f663164744f766c6b754570565f5a666f486b476361756a7343596444443147384f5a2d717a6c534773714d6e68614258524c4a34482d6e375731364e6d74644c6d576d4f396e48527643336e6937694c32635a504a316565556a676350684a7a4f51474c706254754d644b6350524768526f6d385477575444536b536c43375a774e78327170486771514b4d72534d5f327331376c5754636f507a4d74576269525279446c625554477959386955575f6e516870664c7643565068614176785076654b78413939504455743856455971652d4c70574f70684969637431476a6e324d50337a2d576668664a36666d446d7a45596743344241222c2263686f696365223a312c227369676e6174757265223a22767475624b3848567053592d4d582d63497368445457375f4a51517548344a6c32667965356f4456345f4a354449557a5f73445a675131646d38796c5f5245456b4277524872657665636f7074506846715672587067227d'),
	(5, '\xde9f75c18014912663e4a67ed2c263013ade6cf837c80abc8fe4eb2bb4286808', '\x7b22706b223a22425046773032636e6979394b62732d614e535766766e5433367578386244496f6438415f6c384f6b5676734d473655484d7a5245675672306e6453375f4865446150524569313849544559775a625f6f574f6766556c77222c22707265666978223a227543384572697674626f39394f655871764a4f597058615a59584848623064557951525130596347307055222c227061706572223a22544734494e4b47396b7262346f4e737841355a79556e66317877726755432d4d53384a6777536a4c365f32767351723742393857584a3375474f6b7156564a6d49594e6d6544616652775f56454b6c4d4f4c6f526d633658793071494d79364e774c7a6a39464a51505a6f6d337a64674e45302d325846387652766178346e474d35557a6c474a4b6250644374695a78795157485a59587868632d59725752764876346e79714b31743769456d3158564a51485a56736457655a6666374d6564436f736e614d446c6750756e543776357553796f6e7a6d614c66352d745f496e3737475a7a626d52386b5454784c4554674261343648794b6264426a2d786144674d52784349636836305031496977623872624a51772d364a4f30615362353875667031696d424742356c4b70715979704241484b686665494f4e7a6839366c7078795476705249414e6f37326a7434475772616c41222c2263686f696365223a302c227369676e6174757265223a22597853462d6a6648695a31764a444368695265536f76356565775a4f5a51674a345f62566837722d6c4d4a78314e5741394533733259624e475131694f6a522d4d4f5f647a42565653394a7962316b316e4876486441227d');


--
-- Data for Name: visitor; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.vote VALUES
	(1, 101, 1, '2027-01-01 21:03:55.417328+00', NULL, NULL),
	(1, 102, 1, '2027-01-01 21:03:55.436907+00', NULL, NULL),
	(2, 103, 0, '2027-01-01 21:03:55.936523+00', NULL, NULL),
	(3, 106, 0, '2027-01-01 21:03:56.964081+00', NULL, NULL),
	(3, 107, 0, '2027-01-01 21:03:56.993238+00', NULL, NULL),
	(3, 108, 0, '2027-01-01 21:03:57.007657+00', NULL, NULL),
	(3, 109, 0, '2027-01-01 21:03:57.023613+00', NULL, NULL),
	(3, 110, 1, '2027-01-01 21:03:57.037769+00', NULL, NULL);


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
	(101, 'member-3a023227-1', '', '', '', false),
	(102, 'member-3a023227-2', '', '', '', false),
	(103, 'member-271810e5-1', '', '', '', false),
	(104, 'member-271810e5-2', '', '', '', false),
	(105, 'member-271810e5-3', '', '', '', false),
	(106, 'member-dea4c8ee-1', '', '', '', false),
	(107, 'member-dea4c8ee-2', '', '', '', false),
	(108, 'member-dea4c8ee-3', '', '', '', false),
	(109, 'member-dea4c8ee-4', '', '', '', false),
	(110, 'member-dea4c8ee-5', '', '', '', false),
	(111, 'member-dea4c8ee-6', '', '', '', false),
	(112, 'member-1014f61d-1', '', '', '', false),
	(113, 'member-1014f61d-2', '', '', '', false),
	(114, 'member-1014f61d-3', '', '', '', false),
	(115, 'member-1014f61d-4', '', '', '', false),
	(116, 'member-1014f61d-5', '', '', '', false),
	(117, 'member-1014f61d-6', '', '', '', false);


--
-- Data for Name: country; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.country VALUES
	('SE', 'Sweden');


--
-- Data for Name: membership_meeting; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meeting VALUES
	(11, 'Meeting', '2027-01-01 21:03:55.032+00', true, 1, 2, ''),
	(12, 'Meeting', '2027-01-01 21:03:55.69+00', true, 1, 1, ''),
	(13, 'Meeting', '2027-01-01 21:03:56.267+00', false, 1, 2, ''),
	(14, 'Meeting', '2027-01-01 21:04:01.132+00', false, 1, 1, '');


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
	(70001, '2027-01-01 21:03:55.181268+00', 'Member Member 101 joined the meeting', 11, NULL),
	(70002, '2027-01-01 21:03:55.338737+00', 'Member Member 102 joined the meeting', 11, NULL),
	(70003, '2027-01-01 21:03:55.353393+00', 'This meeting is now open', 11, NULL),
	(70004, '2027-01-01 21:03:55.353394+00', 'Anything sent from now on will be part of the permanent record', 11, NULL),
	(70005, '2027-01-01 21:03:55.379006+00', 'Grüße, 你好
=1+1', 11, 101),
	(70006, '2027-01-01 21:03:55.386238+00', 'A new poll has been posted for Tea, or “café”?', 11, NULL),
	(70007, '2027-01-01 21:03:55.397231+00', 'Grüße, 你好
=1+1', 11, 102),
	(70008, '2027-01-01 21:03:55.417328+00', 'Member 101 voted Café', 11, NULL),
	(70009, '2027-01-01 21:03:55.436907+00', 'Member 102 voted Café', 11, NULL),
	(70010, '2027-01-01 21:03:55.448142+00', 'All attendees have voted, poll has completed.', 11, NULL),
	(70011, '2027-01-01 21:03:55.448143+00', 'Answer "Tea": 0 votes', 11, NULL),
	(70012, '2027-01-01 21:03:55.448144+00', 'Answer "Café": 2 votes', 11, NULL),
	(70013, '2027-01-01 21:03:55.466911+00', 'This meeting is now finished', 11, NULL),
	(70014, '2027-01-01 21:03:55.765621+00', 'Member Member 103 joined the meeting', 12, NULL),
	(70015, '2027-01-01 21:03:55.856816+00', 'Member Member 104 joined the meeting', 12, NULL),
	(70016, '2027-01-01 21:03:55.863588+00', 'This meeting is now open', 12, NULL),
	(70017, '2027-01-01 21:03:55.863589+00', 'Anything sent from now on will be part of the permanent record', 12, NULL),
	(70018, '2027-01-01 21:03:55.889583+00', 'Member Member 105 joined the meeting', 12, NULL),
	(70019, '2027-01-01 21:03:55.897704+00', 'User Member 105 has been disconnected by Member 103', 12, NULL),
	(70020, '2027-01-01 21:03:55.920365+00', 'A new poll has been posted for Tea, or “café”?', 12, NULL),
	(70021, '2027-01-01 21:03:55.936523+00', 'Member 103 voted Tea', 12, NULL),
	(70022, '2027-01-01 21:03:56.042976+00', 'mark e712d5ed-016b-4f43-852f-ef79da9bf6ca', 12, 103),
	(70023, '2027-01-01 21:03:56.311905+00', 'Member Member 106 joined the meeting', 13, NULL),
	(70024, '2027-01-01 21:03:56.350652+00', 'Member Member 107 joined the meeting', 13, NULL),
	(70025, '2027-01-01 21:03:56.379575+00', 'Member Member 108 joined the meeting', 13, NULL),
	(70026, '2027-01-01 21:03:56.402952+00', 'Member Member 109 joined the meeting', 13, NULL),
	(70027, '2027-01-01 21:03:56.426587+00', 'Member Member 110 joined the meeting', 13, NULL),
	(70028, '2027-01-01 21:03:56.535944+00', 'This meeting is now open', 13, NULL),
	(70029, '2027-01-01 21:03:56.535945+00', 'Anything sent from now on will be part of the permanent record', 13, NULL),
	(70030, '2027-01-01 21:03:56.650809+00', 'Members on the roll: 6', 13, NULL),
	(70031, '2027-01-01 21:03:56.65081+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70032, '2027-01-01 21:03:56.650811+00', 'Fingerprint of the rules and the roll: 957c-6509-f678-36b3-ab5e-b78a-ee64-9328', 13, NULL),
	(70033, '2027-01-01 21:03:56.675512+00', 'Member 111 gave Member 107 a proxy (recorded by Member 106: By letter)', 13, NULL),
	(70034, '2027-01-01 21:03:56.713647+00', 'Member 107 is secretary', 13, NULL),
	(70035, '2027-01-01 21:03:56.754777+00', 'Member 107 has the floor', 13, NULL),
	(70036, '2027-01-01 21:03:56.800449+00', 'A new poll has been posted for Accept the accounts?', 13, NULL),
	(70037, '2027-01-01 21:03:56.80045+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70038, '2027-01-01 21:03:56.800451+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70039, '2027-01-01 21:03:56.800452+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70040, '2027-01-01 21:03:56.964081+00', 'Member 106 voted Yes', 13, NULL),
	(70041, '2027-01-01 21:03:56.993238+00', 'Member 107 voted Yes', 13, NULL),
	(70042, '2027-01-01 21:03:57.007657+00', 'Member 108 voted Yes', 13, NULL),
	(70043, '2027-01-01 21:03:57.023613+00', 'Member 109 voted Yes', 13, NULL),
	(70044, '2027-01-01 21:03:57.037769+00', 'Member 110 voted No', 13, NULL),
	(70045, '2027-01-01 21:03:57.059869+00', 'Poll has completed', 13, NULL),
	(70046, '2027-01-01 21:03:57.05987+00', 'Answer "Yes": 4 votes', 13, NULL),
	(70047, '2027-01-01 21:03:57.059871+00', 'Answer "No": 1 vote', 13, NULL),
	(70048, '2027-01-01 21:03:57.059872+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70049, '2027-01-01 21:03:57.059873+00', 'Question 1: 1 of 6 did not vote', 13, NULL),
	(70050, '2027-01-01 21:03:57.059874+00', 'Carried: 4 of 5 (80.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70051, '2027-01-01 21:03:57.059875+00', 'Fingerprint of this vote: b7af-f248-5f1b-0f26-008f-cf01-a1f3-d46b', 13, NULL),
	(70052, '2027-01-01 21:03:57.120186+00', 'Digest up to here: fe57-2071-a397-2ac5-a28b-9644-9ea1-4aa7', 13, NULL),
	(70053, '2027-01-01 21:03:57.528787+00', 'A new poll has been posted for Discharge the board?', 13, NULL),
	(70054, '2027-01-01 21:03:57.528788+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70055, '2027-01-01 21:03:57.528789+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70056, '2027-01-01 21:03:57.52879+00', 'Question 2 is a secret ballot; its papers are signed by key 9161-1556-083b-7560-c3e0-3435-1205-a912', 13, NULL),
	(70057, '2027-01-01 21:03:57.528791+00', 'Ballots of question 2 are stamped by key 2ecb-b288-65b1-33c3-97e2-0d2d-1317-9d85', 13, NULL),
	(70058, '2027-01-01 21:03:57.528792+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70059, '2027-01-01 21:03:57.783091+00', 'The urn of question 2 is open; papers given out: 6', 13, NULL),
	(70060, '2027-01-01 21:03:59.932477+00', 'Poll has completed', 13, NULL),
	(70061, '2027-01-01 21:03:59.932478+00', 'Answer "Yes": 3 votes', 13, NULL),
	(70062, '2027-01-01 21:03:59.932479+00', 'Answer "No": 2 votes', 13, NULL),
	(70063, '2027-01-01 21:03:59.93248+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70064, '2027-01-01 21:03:59.932481+00', 'Question 2: blank papers: 1', 13, NULL),
	(70065, '2027-01-01 21:03:59.932482+00', 'Question 2: 0 of 6 did not vote', 13, NULL),
	(70066, '2027-01-01 21:03:59.932483+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70067, '2027-01-01 21:03:59.932484+00', 'The list of question 2 has the root f918-f780-d989-2e01-40d4-f9ce-56f2-f238-56ec-782b-275e-358e-558f-2b61-a85a-fabb; ballots: 6, papers: 6', 13, NULL),
	(70068, '2027-01-01 21:03:59.932485+00', 'Fingerprint of this vote: 85c2-7719-0228-207e-7828-212e-704f-e84d', 13, NULL),
	(70069, '2027-01-01 21:04:00.102325+00', 'Fingerprint of the minutes: 3800-b6ad-0ed6-4485-c482-5ae7-2954-2555', 13, NULL),
	(70070, '2027-01-01 21:04:00.102326+00', 'This meeting is now finished', 13, NULL),
	(70071, '2027-01-01 21:04:00.811841+00', 'Digest up to here: c634-073c-91b6-fd54-b242-b0f9-f98a-cd55', 13, NULL),
	(70072, '2027-01-01 21:04:00.832028+00', 'Digest up to here: b2df-9f47-ecd5-548a-f0bd-3f01-7035-8874', 13, NULL),
	(70073, '2027-01-01 21:04:00.832029+00', 'Minutes: …/meeting/13/KEY/minutes (KEY stands for your own key)', 13, NULL),
	(70074, '2027-01-01 21:04:01.189552+00', 'Member Member 112 joined the meeting', 14, NULL),
	(70075, '2027-01-01 21:04:01.247779+00', 'Member Member 113 joined the meeting', 14, NULL),
	(70076, '2027-01-01 21:04:01.260502+00', 'Member Member 114 joined the meeting', 14, NULL),
	(70077, '2027-01-01 21:04:01.283848+00', 'Member Member 115 joined the meeting', 14, NULL),
	(70078, '2027-01-01 21:04:01.32176+00', 'Member Member 116 joined the meeting', 14, NULL),
	(70079, '2027-01-01 21:04:01.415224+00', 'This meeting is now open', 14, NULL),
	(70080, '2027-01-01 21:04:01.415225+00', 'Anything sent from now on will be part of the permanent record', 14, NULL),
	(70081, '2027-01-01 21:04:01.481085+00', 'Members on the roll: 6', 14, NULL),
	(70082, '2027-01-01 21:04:01.481086+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70083, '2027-01-01 21:04:01.481087+00', 'Fingerprint of the rules and the roll: e04a-dacd-1f74-8dc5-0a49-eb20-7593-7c7e', 14, NULL),
	(70084, '2027-01-01 21:04:01.496079+00', 'Member 117 gave Member 113 a proxy (recorded by Member 112: By letter)', 14, NULL),
	(70091, '2027-01-01 21:04:02.139635+00', 'The urn of question 1 is open; papers given out: 6', 14, NULL),
	(70085, '2027-01-01 21:04:01.931781+00', 'A new poll has been posted for Discharge the board?', 14, NULL),
	(70086, '2027-01-01 21:04:01.931782+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70087, '2027-01-01 21:04:01.931783+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 14, NULL),
	(70088, '2027-01-01 21:04:01.931784+00', 'Question 1 is a secret ballot; its papers are signed by key c10e-b929-c3ef-a75e-f2f7-9cce-373a-7259', 14, NULL),
	(70089, '2027-01-01 21:04:01.931785+00', 'Ballots of question 1 are stamped by key 7904-54d9-aceb-7818-c7e1-f26e-b9b4-b600', 14, NULL),
	(70090, '2027-01-01 21:04:01.931786+00', 'Votes held for others, to be cast on Plenum''s page: Member 113 1', 14, NULL),
	(70092, '2027-01-01 21:04:04.196437+00', 'mark b8c8e4f1-92fd-4d62-af0a-ddd2054d3526', 14, 112);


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
	(5003, 'lGyJXlhtux4qiLXLse8g5AtuLwtLDnnhsRzF5XHWyIXBdeIAQGwU-g', 11, 101, NULL, NULL, true),
	(5004, 'NV-Lw3JWfUnNmtbupx0MMrV77LHkJjHLGpJKQUpF_f7D3k49sbJNvg', 11, 102, NULL, NULL, true),
	(5005, 'O5v8yobEtH_gszjZ4NxCwF0op1VVpc6l5weHatUNVC5UlJx2Ek_orA', 12, 103, NULL, NULL, true),
	(5006, 'zt9fRAJck8brlJzq_TZRA9xI_CGAiie1N5pK3KI5tDx-clvCJmu4-w', 12, 104, NULL, NULL, true),
	(5007, 'PBsrS33nLqKzN9FBRNUtmxHRnmoZiQlnXtjFFerpJG4l_Vugc-H1Fw', 12, 105, NULL, NULL, false),
	(5008, 'XCkWG_25AGeJC6cqjGhx0IWQ0EwrLXTHQznXp5nhFvRVhqka8WywgA', 13, 106, NULL, NULL, true),
	(5009, 'YbJbx80aa_vxDOH-ucTpFckhQ8cIp8ci35pwLIsNJolXP3LlbuZ-hw', 13, 107, NULL, NULL, true),
	(5010, '4Fqg6J5mVORJULM7jGe7SrMOnZ0w1ATd3Ek6x65F4_8P6n4sPujkjg', 13, 108, NULL, NULL, true),
	(5011, 'jiY4YDD_VOoQYcHKBe_UsGfjdeixF4WBhptdrEsT7pbCv6BYqnScNg', 13, 109, NULL, NULL, true),
	(5012, 'AiAzrFUaOvGIMLZvUT3w1pFXUc2u0nx4XwFCA1js0lsTwBVRo_lXig', 13, 110, NULL, NULL, true),
	(5013, 'w600WWV_bQwTHsFCh1-E-qcYm7z3vHZt3yhJevWPKY7_SHlYYj7ENw', 13, 111, NULL, NULL, true),
	(5014, 'hneerr6qAw3m6Iizt56LZKQ3BTpww7ne3kSVXVfu9_JRmcDtWhnELg', 14, 112, NULL, NULL, true),
	(5015, 'yjABBRGcpPlrNqFss0bhFa_suaJtKZyKNvmB_ryi_EtXKsdZH_MbPQ', 14, 113, NULL, NULL, true),
	(5016, '-xlTxuAFJPOLifC8oErX6cJteEeM8wMRRlbKCBMYJeTHbBHoPqqi9w', 14, 114, NULL, NULL, true),
	(5017, 'gMqMa-F4PAhvBK4ACnx_JMQNzLc7YK1P7y8eZmfCBR7-FixUGECzHQ', 14, 115, NULL, NULL, true),
	(5018, 'OPMaQX-SU3MuVGdZ-ZcoZ4JRzO1NJWSrI56In29nIRV56SjCiqJevQ', 14, 116, NULL, NULL, true),
	(5019, 'CCC7ay2gC9xiZmcEMUtdjpI_d2KK6zPkvWvQOgE0vKrBh3JfX7E7Ug', 14, 117, NULL, NULL, true);


--
-- Name: message_id_sequence; Type: SEQUENCE SET; Schema: chat; Owner: -
--

SELECT pg_catalog.setval('chat.message_id_sequence', 2, true);


--
-- Name: act_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.act_id_seq', 1, false);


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
-- Name: count_demand_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.count_demand_id_seq', 1, false);


--
-- Name: document_number_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.document_number_seq', 1, true);


--
-- Name: item_act_id_seq; Type: SEQUENCE SET; Schema: plenum; Owner: -
--

SELECT pg_catalog.setval('plenum.item_act_id_seq', 1, false);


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

SELECT pg_catalog.setval('plenum.long_incident_id_seq', 2, true);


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


