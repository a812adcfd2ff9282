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
-- Name: log message_id; Type: DEFAULT; Schema: chat; Owner: -
--

ALTER TABLE ONLY chat.log ALTER COLUMN message_id SET DEFAULT nextval('chat.message_id_sequence'::regclass);


--
-- Data for Name: log; Type: TABLE DATA; Schema: chat; Owner: -
--

INSERT INTO chat.log VALUES
	(1, 7, '2027-01-02 07:50:01.657142', 'Åsa', 'Hej'),
	(2, 7, '2027-01-02 07:50:01.714847', 'Åsa', 'Ça va ?');


--
-- Data for Name: sessions; Type: TABLE DATA; Schema: chat; Owner: -
--

INSERT INTO chat.sessions VALUES
	('nFCidiQxQ9w5YI6b', 'Åsa', 7);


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
	(14, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 112, '2027-01-02 07:50:10.351912+00', '2027-01-02 07:50:10.446886+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0, '[{"id": 1, "kind": "other", "text": "Of last year", "draft": null, "title": "Accounts", "whole": "Of last year", "parent": null, "candidates": []}]'),
	(13, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 106, '2027-01-02 07:50:02.119575+00', '2027-01-02 07:50:02.306639+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', '{"format":"plenum-minutes-2","edition":3,"version":1,"previous":null,"key":null,"meeting":{"id":13,"name":"Meeting","scheduled":"2027-01-02T08:50:01+01:00","timezone":"Europe/Paris"},"standings":{"votes":[{"poll":3,"purpose":"side","items":[]},{"poll":4,"purpose":"side","items":[]}],"undecided":[]},"unannounced":[3,4],"incidents":[{"at":"2027-01-02T08:50:02+01:00","by":"Member 106","how":"entered","name":"Member 111","type":"proxyRecorded","holder":"Member 107","member":111}],"opened":"2027-01-02T08:50:02+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":{"at":"vote","need":[1,2],"atLeast":true,"represented":true},"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false}},"secondCall":null,"secretVotes":true,"latecomersVote":true},"opening":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":0},"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"entitled":6,"offices":[{"name":"Member 107","role":"secretary","from":"2027-01-02T08:50:02+01:00","to":null}],"officers":[{"name":"Member 107","role":"secretary"}],"items":[{"id":1,"kind":"other","text":"Of last year","label":"1","moved":null,"mover":"","notes":"","state":"planned","title":"Accounts","parent":null,"isProposal":false}],"rollChanges":[],"attendance":[{"id":106,"name":"Member 106","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:50:02+01:00","went":null}]},{"id":107,"name":"Member 107","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:50:02+01:00","went":null}]},{"id":108,"name":"Member 108","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:50:02+01:00","went":null}]},{"id":109,"name":"Member 109","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:50:02+01:00","went":null}]},{"id":110,"name":"Member 110","isEntitled":true,"stays":[{"via":null,"came":"2027-01-02T08:50:02+01:00","went":null}]}],"mandates":[{"note":"By letter","ended":null,"given":"2027-01-02T08:50:02+01:00","holder":"Member 107","source":"chair","holderId":107,"principal":"Member 111","principalId":111}],"polls":[{"id":3,"question":"Accept the accounts?","answers":["Yes","No","Abstain"],"ending":"ended","opened":"2027-01-02T08:50:02+01:00","closes":"2027-01-02T08:55:02+01:00","ended":"2027-01-02T08:50:03+01:00","voters":5,"present":6,"by":{"id":106,"name":"Member 106"},"tally":[4,1,0],"item":null,"votes":[{"id":106,"name":"Member 106","answer":0,"by":null},{"id":107,"name":"Member 107","answer":0,"by":null},{"id":108,"name":"Member 108","answer":0,"by":null},{"id":109,"name":"Member 109","answer":0,"by":null},{"id":110,"name":"Member 110","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"named","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":1},"outcome":{"no":1,"of":5,"yes":4,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[4,1,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":1,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":106,"name":"Member 106","holder":null},{"id":107,"name":"Member 107","holder":null},{"id":108,"name":"Member 108","holder":null},{"id":109,"name":"Member 109","holder":null},{"id":110,"name":"Member 110","holder":null},{"id":111,"name":"Member 111","holder":"Member 107"}],"standing":{"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"proxies":[{"principal":"Member 111","holder":"Member 107","isBarred":false}],"text":""},"superseded":[],"ballots":null},{"id":4,"question":"Discharge the board?","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2027-01-02T08:50:05+01:00","closes":"2027-01-02T08:55:05+01:00","ended":"2027-01-02T08:50:07+01:00","voters":6,"present":6,"by":{"id":106,"name":"Member 106"},"tally":[3,2,0],"item":null,"votes":null,"decision":{"number":2,"kind":"motion","mode":"secret","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":1},"outcome":{"no":2,"of":5,"yes":3,"base":"decided","need":[1,2],"tied":false,"blank":1,"tally":[3,2,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":0,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":106,"name":"Member 106","holder":null},{"id":107,"name":"Member 107","holder":null},{"id":108,"name":"Member 108","holder":null},{"id":109,"name":"Member 109","holder":null},{"id":110,"name":"Member 110","holder":null},{"id":111,"name":"Member 111","holder":"Member 107"}],"standing":{"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"proxies":[{"principal":"Member 111","holder":"Member 107","isBarred":false}],"text":""},"superseded":[],"ballots":{"format":"plenum-ballots-1","meeting":13,"poll":4,"question":"Discharge the board?","answers":["Yes","No","Abstain"],"electors":6,"key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAu6JC6olTY64vlo_lVdU94QvtWNsF8bR_XMAVnwmKqF57mZOKndUF6RY0rv3cmW-o5vp9ACO_GO8DvjRxzMYJKJSmdSjQ02an_WvI41q5-nQsDigx-Rn9SXesRcKDUPGo0iR0aW56K2ZzMw7BmiE5UD0sgqx_hEhfH4bahiT81hg4wE0jalnqB_-S0_s4_IJF7HbLrOS08pjZO7udNhbYXkQQJEXUJfpc3qqAhi3wANbWHeXh7YW4tg8KiYibMisq0AH5NeGUukEpTTpFlnpS5-5dGPutOg-zl4BmnRkUPcutDj6tMqSNNFC9JMnIjkHKVJEPnCvZaknV4muo51A6XwIDAQAB","stampKey":"MCowBQYDK2VwAyEAgsrMQYHZ_9KvGqI7FnLSk_1W95mDOJc_ZdAmlIou248","papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"tally":[3,2,0],"blank":1,"ballots":[{"pk":"BDJCUKXQCXRr1VfU-uwjwEIOZU8bW5eV-d6R4jDtUFbQ9aAVTjC7Eth9hC_nGnnnrdag5uHFzsX2O5ZEk4Lp5Tk","prefix":"ZbeYoXV-4-luPjav00Xtao7tItvHa0l9ZzDD-uux24E","paper":"j0FhxLA53855cuxPMMtAnI8L_R87O4oT_z1RI7-GK16ZRvQ8d2FSOfyt1O41OTWJZQNZdVUTmOj9F3LiZdmMSik-jBN3q_-ulAKt5IvoekdskBMuMymccaEE1h_nEfImoDG2TWntfUUBMAeqFZliWLxt1JIybKJjSWbrmkmlI_59QlIUC9shmb0SyyAHcE4iQSxp-IxCRx2FOU14FoDFFupkUgXAPDz8P_dCiaMtKMQorSxNtiYRMNUE7vWbEgzs2y9rFDltCaT6oMboEbYNWXHrjSfzwYR7HsDNrsbt7LXZ81yxvyPEX66mmoohLP9Z8bLaQwqCWRCV648c0sqZUg","choice":0,"signature":"BX8r7LSxhhLoEytk2GPbM1e-cwQN-j3lqDf1zRH3Hu3m3qFbMtMO1Cf3DRIO9T-w0UKfbCuM9tqEQ49rBVZ9ng","stamp":"UxUj4QHiqMhbykQUBxS3sXAwga1O9bChqK5ik0Nmvi9ktZVbFYg2lmhmSJwhpPao6bngYghFwGqVBArR4BrhAg"},{"pk":"BJprrHPZKCF4jWl23pVNP69TEO52NXtCMlIdrvZm9DRpFdl_YDubv4eGL4ECjYr6Dz5xpzD4RzOFO9sGV5ESPiA","prefix":"A0zVD_4OaRQEipZ5I1x0DhGqxpkee_3bZZAnn6NZwCs","paper":"lJ38CEWQOAi1jW3GBcz3_R7v01vbnVTzEUp8HunLAMmsV58MrvIdP41AKhPCg8jT9ZaBroTVeXOLmuK-VHz5vkrjTc3LSbr0VWIvjdgrG31TY-FxoNnKuTPYcARAEuOdX9lNqoCxl5g-cnhI5FLlXNZJ3rpaturjDtZlPj6gnGwXS5zw8zg28Qv1wGoNEGRDN6ce6RJaNFPKNTAI6KyJPtTTk9_C7QFOmtKI7oLRJOeVvOOHlaYXxHIhlR37ocQ6CJfXbRq93CZg-8NNhMbOsZxNvuGvH5Kkz42WlDu5Dht2hbCXmXKW83zblztRRq6PKy5KGFAgi7ZkBP-NB_3_iw","choice":1,"signature":"eW1m4kFnIk8hmqrAgaJilyCb-nxUrNDnhgZFNEz0XfH2weDq3FoXG5sgX4hpUscuawh87LSP0Ui8f0_BYkkfPg","stamp":"1LLd4qpwpkhrtYTNvW4paLRXDIV2jvCHgmo3DRWG99Rj_yDpuzZTHbSMxOm48cbiEIEDKh-gO8FaCs1gy3FyBQ"},{"pk":"BByUY3GpuFBzqwJ7VOpSZHZR2LpM8mBWSZG7XshSMrGiJnzMTKkEo0_JPtcjv3Pf5SfTqmfwFLRSv8hL58glyWs","prefix":"BDPAVRlB-E0Upb85RreGYtRjWVjK17V-rX5iiUKWnRw","paper":"iY7Qd1_uFHj08jY4YYtdoRdkKOLERQ69ppKAJggZhaxksZtAVICDR240kqrZH7ODtPelnjLG1WuFwTsCrjeGetIefBq8pWrtdnZiVt8f5rL-0zCt-G38bOYxHFbbSlsAGbyyb3d6eH_3tZBDCLSu6hhDz8FVDElIQOwOQ5TuGebsx6DeyKGaE-ENHCq6I7QugeZUc4fmReSGb37zt52F0wcmUCmk_4aXTPxnxIlWdEk0bvabchKVkpd9aLkMIvwZCisZw6rSdHUR4W8aJp_c4SuXvbRHHze9hPyJ7petRR0qUOsNj528T_OUzu8mu5adInTYT1z5k7pqnaMl31RkcA","choice":null,"signature":"BQ1j-bvUS945a8EP78DSE30As1nrvn2Ikzle3wz45RMwJnahxqQuKIjugqwlb7nD-VimdzTgt1XtJKjzXyziyQ","stamp":"bIXi45ksV_avd9tLcLiXWlA7beqeoDL7Quj3bhrlp8J2NpDk4421RnJCIzIu5V0rE8ddvk--u9r6aT-iL0EVBw"},{"pk":"BL-iSgwvrpiB728BRYf4YypTPpM5VrKhYdEa52pi0gpG1HhTmXog2RNII1WvpBIQRY6_bbmRSIQQaq7qNjXqVjY","prefix":"b5PCgtGtS4QSIJl9aGDj_9dWLpXWFpcz6Rd5kIknHi4","paper":"AKS76r4S9D407PWmnJg1BJS4LKGuzcP_z70_Kxxe9dEn00d112fBcYj9jbLfkirJH2Ulrv_dEwfzj06yIwbWc_jES5bIHcjKZr_KrSlEoqEKc5A-absUP64l0sYcPAAaWRili1dhSMRc1q5CThtt7dwnjFxOhafjnweRlccpn3V5xfpDcCcqNf8XlC6grP5Ec6OsP9Ur0UYO_6B-xDryH1ETUScs4pVG24riVsW8A3J3JrppPEZWWOBr9VccMXKRKMPuh2FpCbNzhircxaBby2GpuGro4Tgm4peV660i6qhnJdxsu6JjggyiiTUQetpk4vkykbrmt2VNhZo2ncIdOg","choice":0,"signature":"j92GaYaAThU2mrMkZuyu2kYwRA6y9eDPiegNfMfIfO26oCwleyZcDShEN9nW6ozflPtIyTT5eYJ9Q2Wb3uuKjQ","stamp":"GFjp3POXniZHwvPrquYaTV8n6kqKoGwmiz7KvZ0YpbgOPaURdrSE45sB9m3dBK5pOsyqRcVo98bWk7b05htEDA"},{"pk":"BLXPEnEdeRnJ6e5LazmTcg9ki-noUPfS66j64DWgSvA14tedKw-cym5vEsWKjzsTdnELOMHSmfsCquXd-KlZ2bY","prefix":"y2vI4JA2-h_DcGpVd8SdI5XdAfkf2ihxz4m2ag3q8TY","paper":"sCQ-PeQr-FctlxsG-bW3XNh16J92YSpyLNRbhQLSXx74f0pvSfZXrlYbX_njNONK-cPJn-eoUSO4zaCUKF2mtMVbdQsP0Ok7eeXhC1utli_OjLZdKCpz36FX-Kvsb_ePwF1Ta8eTCo7Xk1fqfaDV5xqY8RwyG_QTNzV9J5BgfK0Zh0vHw07m_suaP040IxSC1h-FrGl43JQrXaNMeK6BJLOa45SZ4gpoLJ7wl39GDKlHmg430r68tJhhx0OzOFTdxS9bSAINaCKEUibpH0Z3rJfYEugW20cXT7Uu_hRCRCAfN8hAZdz9YvIWropHUHuTNYLA2pjiHcO8snbdBcZtOA","choice":0,"signature":"SUzwrd6OLNm365bazz5wSamnjqJ27-cH-lH4x58B55BCdquI9b3UUn8NgMSmJlyCKPqqtUGCBrDyNDg0m5E3TA","stamp":"xEX87Etk2yBsEh8pgIcPYVubzrQqXsNWBfI1SZ5g-w7j0f0K5-22Qsfkz1WwuAFwdTdfe3U3qOw8NRfgsU6ACQ"},{"pk":"BJZGwSPV8dVwXEgE3PanoQUio0l7o8en3JCRDDHK0jQc0NHsTqIx4RvPvveHIzb0iWaE4A5fSUn2ZtFVy51HvOE","prefix":"YsKdIbpCEZhQH7zHoA8g0Hqt3ZWClRwJ2cMTUQ4tpQI","paper":"bYEM_9J1-Wxm7HnXlljaJRlHT_gZVVuu_4GQIv0LTy7jY5sZA0gEer9_yq9fdKSAUp-KA2bB0oTilz3QFg8V-gH5xVOb0YO2BrDpvKk5OJJFwLa7lOYNzhbuR-WEJjiPtGPi5TIZqTZSrMci6OSmiTY6lAuDHKeMyYSVUYq1Rlj02z11D2YJW_3lA2IeUcLmGDbU-JFj-8p_YvLvUr8ccMPHnp-Iv8dgK36EovdFk7RtVG8euA-SD59WXLHz3m_fzCrZTPPx2y5t62ZPZmTJ-my1DU97rhZP5H16nVZy6ehbjlfhARTt-4H5cdK_EE3yICvi0F5cKJT8S_tF2i4iuw","choice":1,"signature":"qs0uB0Q3_4laqRQcFehyp3R4T76LAkGUFUJTPbqtbPZ1J9lqaFZVrqA0KUSSadAkWP3J60_NVVBlGN-MGo2pJg","stamp":"b5wTId45pOZG8tfAoeuQyn-SHZRXNS9S16RrUgqoC3BhDt57UgQjKQOoHSvc00QrdEUnSYkQTOIewbwOAsjlCw"}]}}],"seals":[{"line":70028,"hash":"f78c6cc8f69a5c5df33e85e1fe898ec0c4debf2dd040b43246bb63a9fc28fe28","isChanged":false},{"line":70029,"hash":"56914596f83cc99a3a1f165931bf514815a73cc5d6e895358e17fb72958ef47d","isChanged":false},{"line":70051,"hash":"df046a605eb62c7e5345842c8622106cb4a0fb7f92b35b2d42b21d8a93554e91","isChanged":false},{"line":70068,"hash":"e2a1cc1765a52a326c4b7327ed1112cab4e7b2341e82851d1963b8c50bd815fe","isChanged":false}],"chairs":["Member 106"],"acts":[{"at":"2027-01-02T08:50:02+01:00","by":"Member 106","byId":106,"kind":"proxyEntered","member":111,"name":"Member 111","holder":"Member 107","incident":0,"toldAt":[4]}]}', 0, '[{"id": 1, "kind": "other", "text": "Of last year", "draft": null, "title": "Accounts", "whole": "Of last year", "parent": null, "candidates": []}]');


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
	(11, 101, '2027-01-02 07:50:00.565745+00', NULL, '2027-01-02 07:50:00.805434+00', NULL),
	(11, 102, '2027-01-02 07:50:00.786872+00', NULL, '2027-01-02 07:50:00.805434+00', NULL),
	(12, 103, '2027-01-02 07:50:01.238676+00', NULL, '2027-01-02 07:50:01.339201+00', NULL),
	(12, 104, '2027-01-02 07:50:01.326678+00', NULL, '2027-01-02 07:50:01.339201+00', NULL),
	(12, 105, '2027-01-02 07:50:01.359582+00', '2027-01-02 07:50:01.370327+00', '2027-01-02 07:50:01.359582+00', NULL),
	(13, 106, '2027-01-02 07:50:01.95172+00', NULL, '2027-01-02 07:50:02.268758+00', NULL),
	(13, 107, '2027-01-02 07:50:02.004264+00', NULL, '2027-01-02 07:50:02.268758+00', NULL),
	(13, 108, '2027-01-02 07:50:02.029845+00', NULL, '2027-01-02 07:50:02.268758+00', NULL),
	(13, 109, '2027-01-02 07:50:02.067725+00', NULL, '2027-01-02 07:50:02.268758+00', NULL),
	(13, 110, '2027-01-02 07:50:02.098185+00', NULL, '2027-01-02 07:50:02.268758+00', NULL),
	(14, 112, '2027-01-02 07:50:10.136322+00', NULL, '2027-01-02 07:50:10.428363+00', NULL),
	(14, 113, '2027-01-02 07:50:10.228173+00', NULL, '2027-01-02 07:50:10.428363+00', NULL),
	(14, 114, '2027-01-02 07:50:10.242503+00', NULL, '2027-01-02 07:50:10.428363+00', NULL),
	(14, 115, '2027-01-02 07:50:10.280718+00', NULL, '2027-01-02 07:50:10.428363+00', NULL),
	(14, 116, '2027-01-02 07:50:10.323378+00', NULL, '2027-01-02 07:50:10.428363+00', NULL);


--
-- Data for Name: ballot; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot VALUES
	(4, '\x19998640f540c01935aaa1bd8138121acc7679fc71588665af22b2a598d901a6', '\x7b22706b223a2242444a43554b585143585272315666552d75776a7745494f5a553862573565562d643652346a44745546625139614156546a43374574683968435f6e476e6e6e72646167357548467a7358324f355a456b344c7035546b222c22707265666978223a225a6265596f58562d342d6c75506a617630305874616f37744974764861306c395a7a44442d757578323445222c227061706572223a226a304668784c413533383535637578504d4d74416e49384c5f5238374f346f545f7a315249372d474b31365a52765138643246534f667974314f34314f54574a5a514e5a645655546d4f6a3946334c695a646d4d53696b2d6a424e33715f2d756c414b743549766f656b64736b424d754d796d636361454531685f6e4566496d6f44473254576e74665555424d416571465a6c69574c7874314a4979624b4a6a535762726d6b6d6c495f3539516c4955433973686d6230537979414863453469515378702d497843527832464f553134466f44464675706b5567584150447a38505f644369614d744b4d516f7253784e746959524d4e55453776576245677a733279397246446c74436154366f4d626f4562594e575848726a53667a775952374873444e72736274374c585a38317978767950455836366d6d6f6f684c50395a38624c615177714357524356363438633073715a5567222c2263686f696365223a302c227369676e6174757265223a2242583872374c537868684c6f4579746b324750624d31652d6377514e2d6a336c714466317a5248334875336d337146624d744d4f314366334452494f39542d7730554b666243754d397471455134397242565a396e67227d', '\x531523e101e2a8c85bca44140714b7b1703081ad4ef5b0a1a8ae62934366be2f64b5955b158836966866489c21a4f6a8e9b9e0620845c06a95040ad1e01ae102'),
	(4, '\x345ed21ec93c47601e9a8943054d6e62f8f05b77f10a53ec60facc3ea0de7937', '\x7b22706b223a22424a70727248505a4b4346346a576c323370564e50363954454f35324e5874434d6c496472765a6d3944527046646c5f59447562763465474c3445436a597236447a3578707a4434527a4f464f39734756354553506941222c22707265666978223a2241307a56445f344f6152514569705a35493178304468477178706b65655f33625a5a416e6e364e5a774373222c227061706572223a226c4a3338434557514f4169316a57334742637a335f523776303176626e56547a4555703848756e4c414d6d735635384d72764964503431414b68504367386a54395a6142726f545665584f4c6d754b2d56487a35766b726a5463334c53627230565749766a64677247333154592d46786f4e6e4b755450596341524145754f6458396c4e716f43786c35672d636e684935464c6c584e5a4a337270617475726a44745a6c506a36676e47775853357a77387a67323851763177476f4e454752444e36636536524a614e46504b4e544149364b794a507454546b395f433751464f6d744b49376f4c524a4f6556764f4f486c615958784849686c5233376f635136434a66586252713933435a672d384e4e684d624f735a784e7675477648354b6b7a3432576c44753544687432686243586d584b5738337a626c7a7452527136504b79354b4746416769375a6b42502d4e425f335f6977222c2263686f696365223a312c227369676e6174757265223a226557316d346b466e496b38686d71724167614a696c7943622d6e7855724e446e68675a464e457a30586648327765447133466f5847357367583468705573637561776838374c53503055693866305f42596b6b665067227d', '\xd4b2dde2aa70a6486bb584cdbd6e2968b4570c85768ef087826a370d1586f7d463ff20e9bb36531db48cc4e9b8f1c6e21081032a1fa03bc15a0acd60cb717205'),
	(4, '\x60e715154170c37eec59bd340a0391d0bcb3f8314e4dcbba911bb380c593cb31', '\x7b22706b223a2242427955593347707546427a71774a37564f70535a485a52324c704d386d4257535a4737587368534d7247694a6e7a4d544b6b456f305f4a5074636a7633506635536654716d6677464c52537638684c3538676c795773222c22707265666978223a224244504156526c422d45305570623835527265475974526a57566a4b3137562d7258356969554b576e5277222c227061706572223a226959375164315f7546486a30386a5934595974646f52646b4b4f4c455251363970704b414a67675a6861786b735a744156494344523234306b71725a48374f447450656c6e6a4c473157754677547343726a6547657449656642713870577274646e5a695674386635724c2d307a43742d473338624f597848466262536c7341476279796233643665485f33745a4244434c5375366868447a38465644456c49514f774f513554754765627378364465794b4761452d454e484371364937517567655a556334666d526553476233377a743532463077636d55436d6b5f3461585450786e78496c5764456b306276616263684b566b706439614c6b4d4976775a4369735a7736725364485552345738614a705f633453755876625248487a65396850794a3770657452523071554f734e6a353238545f4f557a75386d75356164496e545954317a356b3770716e614d6c3331526b6341222c2263686f696365223a6e756c6c2c227369676e6174757265223a224251316a2d6276555339343561384550373844534533304173316e72766e32496b7a6c6533777a3435524d774a6e6168787151754b496a756771776c62376e442d56696d647a5467743158744a4b6a7a58797a697951227d', '\x6c85e2e3992c57f6af77db4b70b8975a503b6dea9ea032fb42e8f76e1ae5a7c2763690e4e38db546724223322ee55d2b13c75dbe4fbebbdafa693fa22f411507'),
	(4, '\xab152c38081f188ab93a6b117334025bc37c9f1369e35fceedbae389e995205d', '\x7b22706b223a22424c2d69536777767270694237323842525966345979705450704d3556724b68596445613532706930677047314868546d586f6732524e4949315776704249515259365f62626d5253495151617137714e6a5871566a59222c22707265666978223a22623550436774477453345153494a6c396147446a5f3964574c7058574670637a365264356b496b6e486934222c227061706572223a22414b533736723453394434303750576d6e4a6731424a53344c4b47757a63505f7a37305f4b7878653964456e303064313132664263596a396a624c666b69724a4832556c72765f644577667a6a30367949776257635f6a455335624948636a4b5a725f4b72536c456f71454b6335412d616273555036346c30735963504141615752696c69316468534d526331713543546874743764776e6a46784f6861666a6e7765526c6363706e33563578667044634363714e6638586c4336677250354563364f73503955723055594f5f36422d78447279483145545553637334705647323472695673573841334a334a72707050455a57574f4272395663634d584b524b4d50756832467043624e7a6869726378614262793247707547726f3454676d34706556363630693671686e4a64787375364a6a67677969695455516574706b34766b796b62726d7432564e685a6f326e6349644f67222c2263686f696365223a302c227369676e6174757265223a226a39324761596141546855326d724d6b5a757975326b597752413679396544506965674e664d6649664f32366f43776c65795a63445368454e396e57366f7a666c5074497954543565594a39513257623375754b6a51227d', '\x1858e9dcf3979e2647c2f3ebaae61a4d5f27ea4a8aa06c268b3ecabd9d18a5b80e3da51176b484e39b01f66ddd04ae693accaa45c568f7c6d693b6f4e61b440c'),
	(4, '\xb399756f467cfeab6e0a4fe5ab810cf22863ecc141276641412d110c0a6afe5f', '\x7b22706b223a22424c5850456e456465526e4a3665354c617a6d546367396b692d6e6f5550665336366a363444576753764131347465644b772d63796d35764573574b6a7a7354646e454c4f4d48536d667343717558642d4b6c5a326259222c22707265666978223a2279327649344a41322d685f4463477056643853644935586441666b66326968787a346d3261673371385459222c227061706572223a227343512d506551722d4663746c7873472d625733584e6831364a3932595370794c4e526268514c53587837346630707653665a58726c5962585f6e6a4e4f4e4b2d63504a6e2d656f55534f347a6143554b46326d744d566264517350304f6b3765655868433175746c695f4f6a4c5a644b43707a333646582d4b7673625f65507746315461386554436f37586b316671666144563578715938527779475f51544e7a56394a354267664b305a683076487730376d5f737561503034304978534331682d4672476c34334a517258614e4d654b36424a4c4f613435535a3467706f4c4a37776c333947444b6c486d67343330723638744a686878304f7a4f465464785339625341494e61434b455569627048305a33724a66594575675732306358543755755f685243524341664e3868415a647a3959764957726f7048554875544e594c4132706a6948634f38736e626442635a744f41222c2263686f696365223a302c227369676e6174757265223a2253557a777264364f4c4e6d33363562617a7a357753616d6e6a714a32372d63482d6c483478353842353542436471754939623355556e384e674d536d4a6c79434b50717174554743427244794e4467306d3545335441227d', '\xc445fcec4b64db206c121f2980870f615b9bceb42a5ec35605f235499e60fb0ee3d1fd0ae7edb642c7e4cf55b0b8017075375f7b7537a8ec3c3517e0b14e8009'),
	(4, '\xce0f1157210f575d4c4d009b11be1e3f5bef3306b60fd5617cb8b8cf4dc13653', '\x7b22706b223a22424a5a477753505638645677584567453350616e6f5155696f306c376f38656e334a43524444484b306a5163304e4873547149783452765076766548497a6230695761453441356653556e325a74465679353148764f45222c22707265666978223a2259734b6449627043455a685148377a486f41386730487174335a57436c52774a32634d5455513474705149222c227061706572223a226259454d5f394a312d57786d37486e586c6c6a614a526c48545f675a565675755f3447514976304c5479376a5935735a413067456572395f79713966644b534155702d4b41326242306f54696c7a3351466738562d67483578564f6230594f3242724470764b6b354f4a4a46774c61376c4f594e7a686275522d57454a6a6950744750693554495a71545a53724d6369364f536d695459366c417544484b654d7959535655597131526c6a30327a31314432594a575f336c4132496555634c6d474462552d4a466a2d38705f59764c7655723863634d50486e702d49763864674b3336456f7664466b3752745647386575412d5344353957584c487a336d5f667a43725a545050783279357436325a505a6d544a2d6d79314455393772685a50354831366e565a79366568626a6c6668415254742d34483563644b5f4545337949437669304635634b4a5438535f7446326934697577222c2263686f696365223a312c227369676e6174757265223a2271733075423051335f346c617152516346656879703352345437364c416b475546554a545062717462505a314a396c7161465a56727141304b5553536164416b5750334a36305f4e5656426c474e2d4d476f32704a67227d', '\x6f9c1321de39a4e646f2d7c0a1eb90ca7f921d9457352f52d7a46b520aa80b70610ede7b5204232903a81d2bdcd3442b7445274989104ce21ec1bc0e02c8e50b');


--
-- Data for Name: ballot_key; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot_key VALUES
	(4, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100bba242ea895363ae2f968fe555d53de10bed58db05f1b47f5cc0159f098aa85e7b99938a9dd505e91634aefddc996fa8e6fa7d0023bf18ef03be3471ccc6092894a67528d0d366a7fd6bc8e35ab9fa742c0e2831f919fd4977ac45c28350f1a8d22474696e7a2b6673330ec19a2139503d2c82ac7f84485f1f86da8624fcd61838c04d236a59ea07ff92d3fb38fc8245ec76cbace4b4f298d93bbb9d3616d85e44102445d425fa5cdeaa80862df000d6d61de5e1ed85b8b60f0a89889b322b2ad001f935e194ba41294d3a45967a52e7ee5d18fbad3a0fb39780669d19143dcbad0e3ead32a48d3450bd24c9c88e41ca54910f9c2bd96a49d5e26ba8e7503a5f0203010001', NULL, '\x302a300506032b657003210082cacc4181d9ffd2af1aa23b1672d293fd56f7998338973f65d026948a2edb8f', NULL),
	(5, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100f21e5cac4c38d4b0cfc04aff8729661680abfe76ccc4f7f89ba4e93441ca7bb782b854d87a79e64643cc6cebe0f91eda15547bcf6f49ed36d229b97b6aac2dff6e32cc25d52062e2494590fbe45f8bead72138e3bc0df9d8e87cee79d1c9d1bca942911e8283bbd6d00b3805496ee87040b4a44b5aabc5989a7a87f5c8c937a6d96b80324176d1bbeaadcec33f3ff48ae283329e8a1b094d7e3186a43f3dee2bc29cfdf4ed68e10fa7b0eb1f22bd5da35b46cca3c98f3013095196e19a74da843dc439d347191117335a6724bcbf6a294f4fb3cad7f58e0d342f2dc432b44950e73c10cf56fece8492f2e347809c9d1bf8f1c343ead640fe99d55c621f46ef0f0203010001', '\x308204bd020100300d06092a864886f70d0101010500048204a7308204a30201000282010100f21e5cac4c38d4b0cfc04aff8729661680abfe76ccc4f7f89ba4e93441ca7bb782b854d87a79e64643cc6cebe0f91eda15547bcf6f49ed36d229b97b6aac2dff6e32cc25d52062e2494590fbe45f8bead72138e3bc0df9d8e87cee79d1c9d1bca942911e8283bbd6d00b3805496ee87040b4a44b5aabc5989a7a87f5c8c937a6d96b80324176d1bbeaadcec33f3ff48ae283329e8a1b094d7e3186a43f3dee2bc29cfdf4ed68e10fa7b0eb1f22bd5da35b46cca3c98f3013095196e19a74da843dc439d347191117335a6724bcbf6a294f4fb3cad7f58e0d342f2dc432b44950e73c10cf56fece8492f2e347809c9d1bf8f1c343ead640fe99d55c621f46ef0f020301000102820100228e056e970cf558ac0dd1a6591aa6209d5f44034883995b0de64cb227419d6e8f657cc123445fd7b4b8144385e98811afec4d79f41ecf90276675111179b406e47f5e20cd78c0797338f926e4c26381b20fb7c2d3855b1c83471bf1f43da2dabe2815f60e17d1a87d80b1ba1a1a38bf973c861b8b1140de35633a219b4a67254ddab32c57384616a86ebb16817276d41a25094f4b5e00ff6ea2567fad4cbedf6965abec41e5eb6eba88b57ed9d6b6b1fd782da6c301fab2e73ff3c48553e1addadfbbfbad0a1cf5bd74867162bc830b06ff40e818d875d4c038dc406f2ea6fe43391d484d6b325bc2d0864dd91195fb6d27151a29948e285e2e5f63e6a24e2102818100fea9bd33ef6f8e1772869a23bc263ecf181144a5aa45d908001e8c535d5c3fc14a9617357ceb1f86636c945f7879afadbed4975acf71e46dfeb2a0a44809918fb42bd077692e64b08de640db26e8b0e51677dd7583e5e31d238245bc402bbc426ed316c6efd51eac56a87baf820e49294ebb56883025ee06a5c46e69086a3af302818100f363c375265d9b9ed11f435e776ebb4884bf90cbc00c51e1000d1245f9f49dd7fa4733ea28de51313a487f8f671c49e987007241fd1f82e8642237ea16606feb40c8cbdec6cdd357df993166ee19b68ac7d58a71f6ce4586c33153cbee789ded877fb2b9077dc5fcf3bbfa3b484054d52109f365501734a7674f4a3d18018a75028180290fa751236f224307954a6f2e9c200e763bfa8c97aad176a7c6452bffe6aae4f8a8c0af40280d1a3717bfc8b0fd35e556daa258e30fe31c15302a14b304cff292c369c6873012ce20e31a5bfba71336acebc0ca7cece934be8ff7bc85c0478792a4f88c350970fbaab159d80fa94c049c0c3ac494b6d8ed3b7733b23dc81b1f028181008b2d6d43bc60a2f0ba5cca4566be67521cb6feb1c46c471606d572b199318c6148b916b2bc140511c56657ab4527240cea2a132c30f6a80103e19d5fbad402abe02bf288bdde4d105ec8573ba8c4036270cb6793abb26087a36ebda04c09a52582ea3ee517a79064096c60b72da5bbdcf43ba0773ac94a4ec000d34f043f3d510281807130a7422b7fa0f997c3dc285ffd719722fbdd89e3c50b4f3ea90f3857b47b5410f6c5a3dbf2447cd54b6bfedb4eb4a0ab12776892d01e4cee5d69f04fb6de1955e6a1dc4181935cecb262e1bc084535048974c2c002bc2bd8a48291cc6028a8207553f09705d819bfcf9b247bb74be92c462326462fcd8b66bef318fc3002bf', '\x302a300506032b65700321004ce22385e5c1bb1c47dfd71d03d094fdd04c2efde831cdddc406c05c9dc8485a', '\x302e020100300506032b657004220420d81f6b7d00b589fb5cf26cee20894e20ff09da15d935141621d8b73476e60d37');


--
-- Data for Name: ban; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ban VALUES
	(12, 105, 103, '2027-01-02 07:50:01.370327+00');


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
	('9176143c-f9ad-4226-a970-24824e620ba3', '\x0e9fc54a079d484f879c46d5cfdb21f64f6da6dd49af49d2aef99a82144016e0');


--
-- Data for Name: code_tries; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(11, 101, 'ask-1', '2027-01-02 07:50:00.805434+00'),
	(11, 101, 'ask-2', '2027-01-02 07:50:00.857106+00'),
	(11, 101, 'ask-3', '2027-01-02 07:50:01.006405+00'),
	(12, 103, 'ask-4', '2027-01-02 07:50:01.339201+00'),
	(12, 103, 'ask-5', '2027-01-02 07:50:01.370327+00'),
	(12, 103, 'ask-6', '2027-01-02 07:50:01.412811+00'),
	(12, 103, 'ask-7', '2027-01-02 07:50:01.448428+00'),
	(13, 106, 'ask-9', '2027-01-02 07:50:02.119575+00'),
	(13, 106, 'ask-10', '2027-01-02 07:50:02.212124+00'),
	(13, 106, 'ask-11', '2027-01-02 07:50:02.268758+00'),
	(13, 106, 'ask-12', '2027-01-02 07:50:02.506828+00'),
	(13, 106, 'ask-13', '2027-01-02 07:50:02.550639+00'),
	(13, 107, 'ask-14', '2027-01-02 07:50:02.598249+00'),
	(13, 106, 'ask-15', '2027-01-02 07:50:02.611191+00'),
	(13, 106, 'ask-16', '2027-01-02 07:50:02.662779+00'),
	(13, 106, 'ask-17', '2027-01-02 07:50:02.701731+00'),
	(13, 106, 'ask-18', '2027-01-02 07:50:02.969287+00'),
	(13, 107, 'ask-19', '2027-01-02 07:50:02.985789+00'),
	(13, 108, 'ask-20', '2027-01-02 07:50:03.00383+00'),
	(13, 109, 'ask-21', '2027-01-02 07:50:03.024786+00'),
	(13, 110, 'ask-22', '2027-01-02 07:50:03.046992+00'),
	(13, 106, 'ask-23', '2027-01-02 07:50:03.078812+00'),
	(13, 106, 'ask-24', '2027-01-02 07:50:05.202886+00'),
	(13, 106, 'ask-31', '2027-01-02 07:50:05.704423+00'),
	(13, 106, 'ask-32', '2027-01-02 07:50:08.150909+00'),
	(14, 112, 'ask-33', '2027-01-02 07:50:10.351912+00'),
	(14, 112, 'ask-34', '2027-01-02 07:50:10.395346+00'),
	(14, 112, 'ask-35', '2027-01-02 07:50:10.428363+00'),
	(14, 112, 'ask-36', '2027-01-02 07:50:10.582582+00'),
	(14, 112, 'ask-37', '2027-01-02 07:50:12.601641+00'),
	(14, 112, 'ask-44', '2027-01-02 07:50:12.951231+00');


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
	(1, 'plan', 13, '2027-01-02 07:50:15.075662+00', NULL);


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
	(13, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2027-01-02 07:50:02.212124+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(14, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2027-01-02 07:50:10.395346+00', '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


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
	(13, 70052, 'pollOpened', '{"question":"Discharge the board?"}'),
	(13, 70053, 'census', '{"here":6,"entitled":6,"percent":100,"represented":1,"needed":3,"quorum":"met"}'),
	(13, 70054, 'byMajority', '{"number":2,"electors":6,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(13, 70055, 'papersKey', '{"number":2,"key":"3092-0aec-24c0-1f94-7fde-1582-bcab-974a"}'),
	(13, 70056, 'stampsKey', '{"number":2,"key":"ef34-2499-8f54-19bc-c7c4-3ccc-8bdf-f1bb"}'),
	(13, 70057, 'votesHeld', '{"people":[{"name":"Member 107","votes":1}]}'),
	(13, 70058, 'digest', '{"digest":"df04-6a60-5eb6-2c7e-5345-842c-8622-106c"}'),
	(13, 70059, 'urnOpened', '{"number":2,"papers":6}'),
	(13, 70060, 'pollEnded', '{}'),
	(13, 70061, 'tally', '{"answer":"Yes","votes":3}'),
	(13, 70062, 'tally', '{"answer":"No","votes":2}'),
	(13, 70063, 'tally', '{"answer":"Abstain","votes":0}'),
	(13, 70064, 'blanks', '{"number":2,"papers":1}'),
	(13, 70065, 'turnout', '{"number":2,"silent":0,"electors":6}'),
	(13, 70066, 'carried', '{"yes":3,"of":5,"percent":60,"needed":3,"base":"decided","abstain":0}'),
	(13, 70067, 'listRoot', '{"number":2,"root":"1e95-57ca-8e23-22a8-0c92-7833-bc9e-7d29-d336-9bed-ec62-e09b-4f7f-0fe5-11b8-e6e6","ballots":6,"papers":6}'),
	(13, 70068, 'voteFingerprint', '{"digest":"3adc-936d-67de-b2d6-2b72-6ceb-adfa-e677"}'),
	(13, 70069, 'minutesFingerprint', '{"digest":"4fca-3d94-ea4f-61a6-a050-b25e-a399-578e"}'),
	(13, 70070, 'finished', '{}'),
	(13, 70071, 'digest', '{"digest":"e2a1-cc17-65a5-2a32-6c4b-7327-ed11-12ca"}'),
	(13, 70072, 'digest', '{"digest":"922a-f950-f64a-2037-645e-87a3-c3cc-490e"}'),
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
	(14, 70088, 'papersKey', '{"number":1,"key":"8419-4e74-47c9-7728-3c86-1547-3ee0-f206"}'),
	(14, 70089, 'stampsKey', '{"number":1,"key":"fa75-2aea-584c-9e26-6fd6-1144-e2b6-e858"}'),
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
	(1, 13, '2027-01-02 07:50:02.506828+00', '{"by": "Member 106", "how": "entered", "name": "Member 111", "type": "proxyRecorded", "holder": "Member 107", "member": 111}', '{"byId": 106}'),
	(2, 14, '2027-01-02 07:50:10.582582+00', '{"by": "Member 112", "how": "entered", "name": "Member 117", "type": "proxyRecorded", "holder": "Member 113", "member": 117}', '{"byId": 112}');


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
	(1, 13, 111, 107, 'chair', 'By letter', 106, '2027-01-02 07:50:02.506828+00', NULL, NULL, false, false, false, false, false),
	(2, 14, 117, 113, 'chair', 'By letter', 112, '2027-01-02 07:50:10.582582+00', NULL, NULL, false, false, false, false, false);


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
	(1, '2027-01-02 07:49:59.286776+00'),
	(2, '2027-01-02 07:49:59.286776+00'),
	(3, '2027-01-02 07:49:59.286776+00'),
	(4, '2027-01-02 07:49:59.286776+00'),
	(5, '2027-01-02 07:49:59.286776+00'),
	(6, '2027-01-02 07:49:59.286776+00'),
	(7, '2027-01-02 07:49:59.286776+00'),
	(8, '2027-01-02 07:49:59.286776+00'),
	(9, '2027-01-02 07:49:59.286776+00'),
	(10, '2027-01-02 07:49:59.286776+00'),
	(11, '2027-01-02 07:49:59.286776+00'),
	(12, '2027-01-02 07:49:59.286776+00'),
	(13, '2027-01-02 07:49:59.286776+00'),
	(14, '2027-01-02 07:49:59.286776+00'),
	(15, '2027-01-02 07:49:59.286776+00'),
	(16, '2027-01-02 07:49:59.286776+00'),
	(17, '2027-01-02 07:49:59.286776+00'),
	(18, '2027-01-02 07:49:59.286776+00'),
	(19, '2027-01-02 07:49:59.286776+00'),
	(20, '2027-01-02 07:49:59.286776+00'),
	(21, '2027-01-02 07:49:59.286776+00'),
	(22, '2027-01-02 07:49:59.286776+00'),
	(23, '2027-01-02 07:49:59.286776+00'),
	(24, '2027-01-02 07:49:59.286776+00'),
	(25, '2027-01-02 07:49:59.286776+00'),
	(26, '2027-01-02 07:49:59.286776+00'),
	(27, '2027-01-02 07:49:59.286776+00'),
	(28, '2027-01-02 07:49:59.286776+00'),
	(29, '2027-01-02 07:49:59.286776+00'),
	(30, '2027-01-02 07:49:59.286776+00'),
	(31, '2027-01-02 07:49:59.286776+00'),
	(32, '2027-01-02 07:49:59.286776+00'),
	(33, '2027-01-02 07:49:59.286776+00'),
	(34, '2027-01-02 07:49:59.286776+00'),
	(35, '2027-01-02 07:49:59.286776+00'),
	(36, '2027-01-02 07:49:59.286776+00'),
	(37, '2027-01-02 07:49:59.286776+00'),
	(38, '2027-01-02 07:49:59.286776+00'),
	(39, '2027-01-02 07:49:59.286776+00'),
	(40, '2027-01-02 07:49:59.286776+00'),
	(41, '2027-01-02 07:49:59.286776+00'),
	(42, '2027-01-02 07:49:59.286776+00'),
	(43, '2027-01-02 07:49:59.286776+00'),
	(44, '2027-01-02 07:49:59.286776+00'),
	(45, '2027-01-02 07:49:59.286776+00'),
	(46, '2027-01-02 07:49:59.286776+00'),
	(47, '2027-01-02 07:49:59.286776+00'),
	(48, '2027-01-02 07:49:59.286776+00'),
	(49, '2027-01-02 07:49:59.286776+00'),
	(50, '2027-01-02 07:49:59.286776+00'),
	(51, '2027-01-02 07:49:59.286776+00'),
	(52, '2027-01-02 07:49:59.286776+00'),
	(53, '2027-01-02 07:49:59.286776+00'),
	(54, '2027-01-02 07:49:59.286776+00'),
	(55, '2027-01-02 07:49:59.286776+00'),
	(56, '2027-01-02 07:49:59.286776+00'),
	(57, '2027-01-02 07:49:59.286776+00'),
	(58, '2027-01-02 07:49:59.286776+00'),
	(59, '2027-01-02 07:49:59.286776+00'),
	(60, '2027-01-02 07:49:59.286776+00'),
	(61, '2027-01-02 07:49:59.286776+00'),
	(62, '2027-01-02 07:49:59.286776+00'),
	(63, '2027-01-02 07:49:59.286776+00'),
	(64, '2027-01-02 07:49:59.286776+00'),
	(65, '2027-01-02 07:49:59.286776+00'),
	(66, '2027-01-02 07:49:59.286776+00'),
	(67, '2027-01-02 07:49:59.286776+00'),
	(68, '2027-01-02 07:49:59.286776+00'),
	(69, '2027-01-02 07:49:59.286776+00'),
	(70, '2027-01-02 07:49:59.286776+00'),
	(71, '2027-01-02 07:49:59.286776+00'),
	(72, '2027-01-02 07:49:59.286776+00'),
	(73, '2027-01-02 07:49:59.286776+00'),
	(74, '2027-01-02 07:49:59.286776+00'),
	(75, '2027-01-02 07:49:59.286776+00'),
	(76, '2027-01-02 07:49:59.286776+00'),
	(77, '2027-01-02 07:49:59.286776+00'),
	(78, '2027-01-02 07:49:59.286776+00'),
	(79, '2027-01-02 07:49:59.286776+00'),
	(80, '2027-01-02 07:49:59.286776+00'),
	(81, '2027-01-02 07:49:59.286776+00'),
	(82, '2027-01-02 07:49:59.286776+00'),
	(83, '2027-01-02 07:49:59.286776+00'),
	(84, '2027-01-02 07:49:59.286776+00'),
	(85, '2027-01-02 07:49:59.286776+00'),
	(86, '2027-01-02 07:49:59.286776+00'),
	(87, '2027-01-02 07:49:59.286776+00'),
	(88, '2027-01-02 07:49:59.286776+00'),
	(89, '2027-01-02 07:49:59.286776+00'),
	(90, '2027-01-02 07:49:59.286776+00'),
	(91, '2027-01-02 07:49:59.286776+00'),
	(92, '2027-01-02 07:49:59.286776+00'),
	(93, '2027-01-02 07:49:59.286776+00'),
	(94, '2027-01-02 07:49:59.286776+00'),
	(95, '2027-01-02 07:49:59.286776+00'),
	(96, '2027-01-02 07:49:59.286776+00'),
	(97, '2027-01-02 07:49:59.286776+00'),
	(98, '2027-01-02 07:49:59.286776+00'),
	(99, '2027-01-02 07:49:59.286776+00'),
	(100, '2027-01-02 07:49:59.286776+00'),
	(101, '2027-01-02 07:49:59.286776+00'),
	(102, '2027-01-02 07:49:59.286776+00'),
	(103, '2027-01-02 07:49:59.286776+00'),
	(104, '2027-01-02 07:49:59.286776+00'),
	(105, '2027-01-02 07:49:59.286776+00'),
	(106, '2027-01-02 07:49:59.286776+00'),
	(107, '2027-01-02 07:49:59.286776+00'),
	(108, '2027-01-02 07:49:59.286776+00'),
	(109, '2027-01-02 07:49:59.286776+00'),
	(110, '2027-01-02 07:49:59.286776+00'),
	(111, '2027-01-02 07:49:59.286776+00'),
	(112, '2027-01-02 07:49:59.286776+00'),
	(113, '2027-01-02 07:49:59.286776+00'),
	(114, '2027-01-02 07:49:59.286776+00'),
	(115, '2027-01-02 07:49:59.286776+00'),
	(116, '2027-01-02 07:49:59.286776+00'),
	(117, '2027-01-02 07:49:59.286776+00'),
	(118, '2027-01-02 07:49:59.286776+00'),
	(119, '2027-01-02 07:49:59.286776+00'),
	(120, '2027-01-02 07:49:59.286776+00'),
	(121, '2027-01-02 07:49:59.286776+00'),
	(122, '2027-01-02 07:49:59.286776+00'),
	(123, '2027-01-02 07:49:59.286776+00'),
	(124, '2027-01-02 07:49:59.286776+00'),
	(125, '2027-01-02 07:49:59.286776+00'),
	(126, '2027-01-02 07:49:59.286776+00'),
	(127, '2027-01-02 07:49:59.286776+00'),
	(128, '2027-01-02 07:49:59.286776+00'),
	(129, '2027-01-02 07:49:59.286776+00'),
	(130, '2027-01-02 07:49:59.286776+00'),
	(131, '2027-01-02 07:49:59.286776+00'),
	(132, '2027-01-02 07:49:59.286776+00'),
	(133, '2027-01-02 07:49:59.286776+00'),
	(134, '2027-01-02 07:49:59.286776+00'),
	(135, '2027-01-02 07:49:59.286776+00'),
	(136, '2027-01-02 07:49:59.286776+00'),
	(137, '2027-01-02 07:49:59.286776+00'),
	(138, '2027-01-02 07:49:59.286776+00'),
	(139, '2027-01-02 07:49:59.286776+00'),
	(140, '2027-01-02 07:49:59.286776+00'),
	(141, '2027-01-02 07:49:59.286776+00'),
	(142, '2027-01-02 07:49:59.286776+00'),
	(143, '2027-01-02 07:49:59.286776+00'),
	(144, '2027-01-02 07:49:59.286776+00'),
	(145, '2027-01-02 07:49:59.286776+00'),
	(146, '2027-01-02 07:49:59.286776+00'),
	(147, '2027-01-02 07:49:59.286776+00'),
	(148, '2027-01-02 07:49:59.286776+00'),
	(149, '2027-01-02 07:49:59.286776+00'),
	(150, '2027-01-02 07:49:59.286776+00'),
	(151, '2027-01-02 07:49:59.286776+00'),
	(152, '2027-01-02 07:49:59.286776+00'),
	(153, '2027-01-02 07:49:59.286776+00'),
	(154, '2027-01-02 07:49:59.286776+00'),
	(155, '2027-01-02 07:49:59.286776+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(13, 1, 70070, '{"acts":[{"at":"2027-01-02T08:50:02+01:00","by":"Member 106","byId":106,"holder":"Member 107","incident":0,"kind":"proxyEntered","member":111,"name":"Member 111","toldAt":[4]}],"attendance":[{"id":106,"isEntitled":true,"name":"Member 106","stays":[{"came":"2027-01-02T08:50:02+01:00","via":null,"went":null}]},{"id":107,"isEntitled":true,"name":"Member 107","stays":[{"came":"2027-01-02T08:50:02+01:00","via":null,"went":null}]},{"id":108,"isEntitled":true,"name":"Member 108","stays":[{"came":"2027-01-02T08:50:02+01:00","via":null,"went":null}]},{"id":109,"isEntitled":true,"name":"Member 109","stays":[{"came":"2027-01-02T08:50:02+01:00","via":null,"went":null}]},{"id":110,"isEntitled":true,"name":"Member 110","stays":[{"came":"2027-01-02T08:50:02+01:00","via":null,"went":null}]}],"chairs":["Member 106"],"edition":3,"entitled":6,"finished":"2027-01-02T08:50:08+01:00","format":"plenum-minutes-2","incidents":[{"at":"2027-01-02T08:50:02+01:00","by":"Member 106","holder":"Member 107","how":"entered","member":111,"name":"Member 111","type":"proxyRecorded"}],"items":[{"id":1,"isProposal":false,"kind":"other","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"planned","text":"Of last year","title":"Accounts"}],"key":"MCowBQYDK2VwAyEA0pDfLzNpqvZLlupMaKMp1tbWJ_54Wa3q7KwJgD0KpOM","mandates":[{"ended":null,"given":"2027-01-02T08:50:02+01:00","holder":"Member 107","holderId":107,"note":"By letter","principal":"Member 111","principalId":111,"source":"chair"}],"meeting":{"id":13,"name":"Meeting","scheduled":"2027-01-02T08:50:01+01:00","timezone":"Europe/Paris"},"officers":[{"name":"Member 107","role":"secretary"}],"offices":[{"from":"2027-01-02T08:50:02+01:00","name":"Member 107","role":"secretary","to":null}],"opened":"2027-01-02T08:50:02+01:00","opening":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":106,"name":"Member 106"},"closes":"2027-01-02T08:55:02+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":1,"of":5,"tally":[4,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2027-01-02T08:50:03+01:00","ending":"ended","id":3,"item":null,"opened":"2027-01-02T08:50:02+01:00","present":6,"question":"Accept the accounts?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[4,1,0],"voters":5,"votes":[{"answer":0,"by":null,"id":106,"name":"Member 106"},{"answer":0,"by":null,"id":107,"name":"Member 107"},{"answer":0,"by":null,"id":108,"name":"Member 108"},{"answer":0,"by":null,"id":109,"name":"Member 109"},{"answer":1,"by":null,"id":110,"name":"Member 110"}]},{"answers":["Yes","No","Abstain"],"ballots":{"answers":["Yes","No","Abstain"],"ballots":[{"choice":0,"paper":"j0FhxLA53855cuxPMMtAnI8L_R87O4oT_z1RI7-GK16ZRvQ8d2FSOfyt1O41OTWJZQNZdVUTmOj9F3LiZdmMSik-jBN3q_-ulAKt5IvoekdskBMuMymccaEE1h_nEfImoDG2TWntfUUBMAeqFZliWLxt1JIybKJjSWbrmkmlI_59QlIUC9shmb0SyyAHcE4iQSxp-IxCRx2FOU14FoDFFupkUgXAPDz8P_dCiaMtKMQorSxNtiYRMNUE7vWbEgzs2y9rFDltCaT6oMboEbYNWXHrjSfzwYR7HsDNrsbt7LXZ81yxvyPEX66mmoohLP9Z8bLaQwqCWRCV648c0sqZUg","pk":"BDJCUKXQCXRr1VfU-uwjwEIOZU8bW5eV-d6R4jDtUFbQ9aAVTjC7Eth9hC_nGnnnrdag5uHFzsX2O5ZEk4Lp5Tk","prefix":"ZbeYoXV-4-luPjav00Xtao7tItvHa0l9ZzDD-uux24E","signature":"BX8r7LSxhhLoEytk2GPbM1e-cwQN-j3lqDf1zRH3Hu3m3qFbMtMO1Cf3DRIO9T-w0UKfbCuM9tqEQ49rBVZ9ng","stamp":"UxUj4QHiqMhbykQUBxS3sXAwga1O9bChqK5ik0Nmvi9ktZVbFYg2lmhmSJwhpPao6bngYghFwGqVBArR4BrhAg"},{"choice":1,"paper":"lJ38CEWQOAi1jW3GBcz3_R7v01vbnVTzEUp8HunLAMmsV58MrvIdP41AKhPCg8jT9ZaBroTVeXOLmuK-VHz5vkrjTc3LSbr0VWIvjdgrG31TY-FxoNnKuTPYcARAEuOdX9lNqoCxl5g-cnhI5FLlXNZJ3rpaturjDtZlPj6gnGwXS5zw8zg28Qv1wGoNEGRDN6ce6RJaNFPKNTAI6KyJPtTTk9_C7QFOmtKI7oLRJOeVvOOHlaYXxHIhlR37ocQ6CJfXbRq93CZg-8NNhMbOsZxNvuGvH5Kkz42WlDu5Dht2hbCXmXKW83zblztRRq6PKy5KGFAgi7ZkBP-NB_3_iw","pk":"BJprrHPZKCF4jWl23pVNP69TEO52NXtCMlIdrvZm9DRpFdl_YDubv4eGL4ECjYr6Dz5xpzD4RzOFO9sGV5ESPiA","prefix":"A0zVD_4OaRQEipZ5I1x0DhGqxpkee_3bZZAnn6NZwCs","signature":"eW1m4kFnIk8hmqrAgaJilyCb-nxUrNDnhgZFNEz0XfH2weDq3FoXG5sgX4hpUscuawh87LSP0Ui8f0_BYkkfPg","stamp":"1LLd4qpwpkhrtYTNvW4paLRXDIV2jvCHgmo3DRWG99Rj_yDpuzZTHbSMxOm48cbiEIEDKh-gO8FaCs1gy3FyBQ"},{"choice":null,"paper":"iY7Qd1_uFHj08jY4YYtdoRdkKOLERQ69ppKAJggZhaxksZtAVICDR240kqrZH7ODtPelnjLG1WuFwTsCrjeGetIefBq8pWrtdnZiVt8f5rL-0zCt-G38bOYxHFbbSlsAGbyyb3d6eH_3tZBDCLSu6hhDz8FVDElIQOwOQ5TuGebsx6DeyKGaE-ENHCq6I7QugeZUc4fmReSGb37zt52F0wcmUCmk_4aXTPxnxIlWdEk0bvabchKVkpd9aLkMIvwZCisZw6rSdHUR4W8aJp_c4SuXvbRHHze9hPyJ7petRR0qUOsNj528T_OUzu8mu5adInTYT1z5k7pqnaMl31RkcA","pk":"BByUY3GpuFBzqwJ7VOpSZHZR2LpM8mBWSZG7XshSMrGiJnzMTKkEo0_JPtcjv3Pf5SfTqmfwFLRSv8hL58glyWs","prefix":"BDPAVRlB-E0Upb85RreGYtRjWVjK17V-rX5iiUKWnRw","signature":"BQ1j-bvUS945a8EP78DSE30As1nrvn2Ikzle3wz45RMwJnahxqQuKIjugqwlb7nD-VimdzTgt1XtJKjzXyziyQ","stamp":"bIXi45ksV_avd9tLcLiXWlA7beqeoDL7Quj3bhrlp8J2NpDk4421RnJCIzIu5V0rE8ddvk--u9r6aT-iL0EVBw"},{"choice":0,"paper":"AKS76r4S9D407PWmnJg1BJS4LKGuzcP_z70_Kxxe9dEn00d112fBcYj9jbLfkirJH2Ulrv_dEwfzj06yIwbWc_jES5bIHcjKZr_KrSlEoqEKc5A-absUP64l0sYcPAAaWRili1dhSMRc1q5CThtt7dwnjFxOhafjnweRlccpn3V5xfpDcCcqNf8XlC6grP5Ec6OsP9Ur0UYO_6B-xDryH1ETUScs4pVG24riVsW8A3J3JrppPEZWWOBr9VccMXKRKMPuh2FpCbNzhircxaBby2GpuGro4Tgm4peV660i6qhnJdxsu6JjggyiiTUQetpk4vkykbrmt2VNhZo2ncIdOg","pk":"BL-iSgwvrpiB728BRYf4YypTPpM5VrKhYdEa52pi0gpG1HhTmXog2RNII1WvpBIQRY6_bbmRSIQQaq7qNjXqVjY","prefix":"b5PCgtGtS4QSIJl9aGDj_9dWLpXWFpcz6Rd5kIknHi4","signature":"j92GaYaAThU2mrMkZuyu2kYwRA6y9eDPiegNfMfIfO26oCwleyZcDShEN9nW6ozflPtIyTT5eYJ9Q2Wb3uuKjQ","stamp":"GFjp3POXniZHwvPrquYaTV8n6kqKoGwmiz7KvZ0YpbgOPaURdrSE45sB9m3dBK5pOsyqRcVo98bWk7b05htEDA"},{"choice":0,"paper":"sCQ-PeQr-FctlxsG-bW3XNh16J92YSpyLNRbhQLSXx74f0pvSfZXrlYbX_njNONK-cPJn-eoUSO4zaCUKF2mtMVbdQsP0Ok7eeXhC1utli_OjLZdKCpz36FX-Kvsb_ePwF1Ta8eTCo7Xk1fqfaDV5xqY8RwyG_QTNzV9J5BgfK0Zh0vHw07m_suaP040IxSC1h-FrGl43JQrXaNMeK6BJLOa45SZ4gpoLJ7wl39GDKlHmg430r68tJhhx0OzOFTdxS9bSAINaCKEUibpH0Z3rJfYEugW20cXT7Uu_hRCRCAfN8hAZdz9YvIWropHUHuTNYLA2pjiHcO8snbdBcZtOA","pk":"BLXPEnEdeRnJ6e5LazmTcg9ki-noUPfS66j64DWgSvA14tedKw-cym5vEsWKjzsTdnELOMHSmfsCquXd-KlZ2bY","prefix":"y2vI4JA2-h_DcGpVd8SdI5XdAfkf2ihxz4m2ag3q8TY","signature":"SUzwrd6OLNm365bazz5wSamnjqJ27-cH-lH4x58B55BCdquI9b3UUn8NgMSmJlyCKPqqtUGCBrDyNDg0m5E3TA","stamp":"xEX87Etk2yBsEh8pgIcPYVubzrQqXsNWBfI1SZ5g-w7j0f0K5-22Qsfkz1WwuAFwdTdfe3U3qOw8NRfgsU6ACQ"},{"choice":1,"paper":"bYEM_9J1-Wxm7HnXlljaJRlHT_gZVVuu_4GQIv0LTy7jY5sZA0gEer9_yq9fdKSAUp-KA2bB0oTilz3QFg8V-gH5xVOb0YO2BrDpvKk5OJJFwLa7lOYNzhbuR-WEJjiPtGPi5TIZqTZSrMci6OSmiTY6lAuDHKeMyYSVUYq1Rlj02z11D2YJW_3lA2IeUcLmGDbU-JFj-8p_YvLvUr8ccMPHnp-Iv8dgK36EovdFk7RtVG8euA-SD59WXLHz3m_fzCrZTPPx2y5t62ZPZmTJ-my1DU97rhZP5H16nVZy6ehbjlfhARTt-4H5cdK_EE3yICvi0F5cKJT8S_tF2i4iuw","pk":"BJZGwSPV8dVwXEgE3PanoQUio0l7o8en3JCRDDHK0jQc0NHsTqIx4RvPvveHIzb0iWaE4A5fSUn2ZtFVy51HvOE","prefix":"YsKdIbpCEZhQH7zHoA8g0Hqt3ZWClRwJ2cMTUQ4tpQI","signature":"qs0uB0Q3_4laqRQcFehyp3R4T76LAkGUFUJTPbqtbPZ1J9lqaFZVrqA0KUSSadAkWP3J60_NVVBlGN-MGo2pJg","stamp":"b5wTId45pOZG8tfAoeuQyn-SHZRXNS9S16RrUgqoC3BhDt57UgQjKQOoHSvc00QrdEUnSYkQTOIewbwOAsjlCw"}],"blank":1,"electors":6,"format":"plenum-ballots-1","key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAu6JC6olTY64vlo_lVdU94QvtWNsF8bR_XMAVnwmKqF57mZOKndUF6RY0rv3cmW-o5vp9ACO_GO8DvjRxzMYJKJSmdSjQ02an_WvI41q5-nQsDigx-Rn9SXesRcKDUPGo0iR0aW56K2ZzMw7BmiE5UD0sgqx_hEhfH4bahiT81hg4wE0jalnqB_-S0_s4_IJF7HbLrOS08pjZO7udNhbYXkQQJEXUJfpc3qqAhi3wANbWHeXh7YW4tg8KiYibMisq0AH5NeGUukEpTTpFlnpS5-5dGPutOg-zl4BmnRkUPcutDj6tMqSNNFC9JMnIjkHKVJEPnCvZaknV4muo51A6XwIDAQAB","meeting":13,"papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"poll":4,"question":"Discharge the board?","stampKey":"MCowBQYDK2VwAyEAgsrMQYHZ_9KvGqI7FnLSk_1W95mDOJc_ZdAmlIou248","tally":[3,2,0]},"by":{"id":106,"name":"Member 106"},"closes":"2027-01-02T08:55:05+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"secret","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":1,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2027-01-02T08:50:07+01:00","ending":"voted","id":4,"item":null,"opened":"2027-01-02T08:50:05+01:00","present":6,"question":"Discharge the board?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":6,"votes":null}],"previous":null,"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"f78c6cc8f69a5c5df33e85e1fe898ec0c4debf2dd040b43246bb63a9fc28fe28","isChanged":false,"line":70028},{"hash":"56914596f83cc99a3a1f165931bf514815a73cc5d6e895358e17fb72958ef47d","isChanged":false,"line":70029},{"hash":"df046a605eb62c7e5345842c8622106cb4a0fb7f92b35b2d42b21d8a93554e91","isChanged":false,"line":70051},{"hash":"e2a1cc1765a52a326c4b7327ed1112cab4e7b2341e82851d1963b8c50bd815fe","isChanged":false,"line":70068},{"hash":"922af950f64a2037645e87a3c3cc490e12c481a72558a5b3450beac26f9204ea","isChanged":false,"line":70070}],"standings":{"undecided":[],"votes":[{"items":[],"poll":3,"purpose":"side"},{"items":[],"poll":4,"purpose":"side"}]},"unannounced":[3,4],"version":1}', 'MCowBQYDK2VwAyEA0pDfLzNpqvZLlupMaKMp1tbWJ_54Wa3q7KwJgD0KpOM', 'dm5t450zgCsMglJDXTNBNPGw2BFmPwbdyWs5ovBbg-u26xpl07Kr7_SyH3zNFh0MZkdV7sjMoewm30AQ8NGBDw', '2027-01-02 07:50:09.636913+00', false, NULL, false, NULL);


--
-- Data for Name: minutes_note; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes_note OVERRIDING SYSTEM VALUE VALUES
	(1, 13, 1, 'approval', 106, 'Member 106', '', 'MCowBQYDK2VwAyEA0pDfLzNpqvZLlupMaKMp1tbWJ_54Wa3q7KwJgD0KpOM', 'I0zbmABapC9Z98l2L-9_tFZeU1nA31G1qAlZE_MGfCF-8301TeBWHDzBhlFw4YvLTIgVScTm-da5gWR2S-gBAQ', '2027-01-02T08:50:09+01:00', NULL, '2027-01-02 07:50:09.845968+00');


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
	(13, 107, 'Member 107', 'secretary', 106, '2027-01-02 07:50:02.563186+00', NULL, NULL);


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
	(4, 106, 106, '\x48b424b56d188e5e301ce8b13fdc00f093c76a4a4f24d0a44bc0124fd99de18e03836d093ea35bf110db8a69b256eb8bff6574041aa9c7f6f9ea33678a08d40bff0a469e1cf70a57676d3fa3bf5d885465c806fff1cd27cc54f36326f7f4990c2eee9b0c5258e464d048364486fa17a49f99704c6e44d7d5b703413729da5e78727f6bf22ca91c55a69234db791445505f53b6ea3ec5b9afcdd9592708f830094e00c7fc695a2b9e827e95f12addf3627e59e99dff8a49b87ffebd65950e42db1ab1c61687183dbff3d2eabc3006ad6066b55aa83ad532632337c3591de4c5c83bd0be678b624e84d44e2f0a6b4e22fa71343254f7e9f1393387cbe5ce5c8c5a', '\x49dcceef147d15c705d37551eb2e10008dedd3fcc0b651b6253f7a98ae2a1ca6721650b644b0a0c15a2ddc18214d82be04f27e43c0bec34934809406b9b484d18fd7c3792d46bcb7d9992ab3545154cd229939cb5e87abaff33dcd35a940660f6b9343753b47296e6cbb02faf290420b8627636c9c09669fe96cc28afebbfd49e97b6b7445e4456f982903e254008cc46b36615104d63e9b99b1e08625c4363649385c33f13a9458438b21fbfd6dd253b7c674f4fd81cff201c0e304a3ebae78a82f4d96703169355ed2eb1d6257adce8a581a0b7609c8c86f36eff4cd699b048ffd11c4b68a3d60d952b9d2d89425fb897c29326b49178aca0e476a4e953f95', NULL),
	(4, 107, 107, '\x5289dba2ec9c1de341d28649faf4f3fb8842d7d7ef6ea0b205443951574e165a3aa91841bed2efd22e72ceb239af16b6160993d9c1dbbc5c1d6a6e0a803cf9203f848406982e594732894e05fd4b0e11ece751580f5623ddc2cb938137022389cf73d153be71c92d953220c32d9cfa5edd43a337fb72907dfe138091c9b2c1235bfcf01eab627ed68ec19e52bfe9100ea06b3c83dd012bd2ae77c81d76ce16046f79f74a73599a1da50259aec12a6071e65c857112be337e4c6967b81b7abfa3448d6613fad706f7f7084d307fb27baa12a3d32c0a056c38b218f7a26161ff9b5e3b65d004a75460a6ac7965f0d82eed9ab98906d3d2a3e446075ec36f3d261b', '\xb7c92c3ee5ae8dbd53192c8db759090c752293b9294be7082bed96a76cf66ce9afb432ea4210526b06c204138bbbf7b601fd4af0b3c4a254807724de26f3c28c67e9bf8ea807d05678f5018b63cba62eeb43ccb116a6095285030c62cba755268f595a7aeb93a98ebdcbb4d16bf733b82602fd42ff6db32881d0aa24a8cb5d08aee1f4411306f745ac8eed14efd8e0621399a50ddc9585759f595de63b4c6ceb8ad78ba232cb16146a4193024987a0ed81e6b4498ece8c8a482babd379edd503206ee752cc7a0c63dcf6fd9a6fc09f21ad247c83d9d664700c427a2bdf3080c7d54cc11beeec0beafdb50153b016133118c9ce4e42c9b638f057728a94942edd', NULL),
	(4, 108, 108, '\x6e4d176c38c123f74f125c76ad36297e03a77a653ddaa6dce5433aa03cbc60c49173f62a0e93633f3b58ec93dceb1203c63d4ed11bd6841a00a46aec838192f14c2e98a10cd83c2acf7dda3ffecc1ac8093fc817e36c0f8729a5c66dc2a6ef181ad9138023ae84dc4bacd9bfa763f8d0dd1be2881ad7240dedb7882c427b82a12e87879c16e4c8eb38961cf6f624b8d65c86ed8648e81677008bcda534367a513c281a35ea1583dffd4e741970e0ea008bd553c5e46d0cb23dbd823fbaa96281a5fb40e7467e1e9a82dc7a8cc76dee8ba3eb3a658a66abd975be5d74d40fd3460a7959c3da858d89aad2d095d02a0c47e90ad2cae7b09a1799bc81584759ba93', '\x48313a10ff9890a80f3c18183a9077a9529037e6667face05b24140a743a194589e996df5dc2ad6cd02c1e3f624281ddc781255b6eb2ec899a4175aa900d419c8056f2123f02d311d716935a1bb273ba443e7400f8aaaf2f28f2b671f6d16dc09a4f226112fdd214d9efe1dff5c59dd3aa401a9948c2bee0f69688753c272919ec19debb7a77b2a3adf287c8751a5e14929400f768931686229a12ba248b6135c1702af07fa1dee7a5d6ba68cf0c58e026ee1db028f3f31acf24565669560cec33c8f6e3e8fb942d5f7c95cd0910abfbf29558d9ed627c056aa324c10d9ab3d52f88c96b2a6763baf6ec9104bfa4edf8ab4830a6bf4911c9237fb99cc767644c', NULL),
	(4, 109, 109, '\x3d6b5d06884b9b2955ec8ef5253a465686844b6ac68474cbc2b7c6ac5752fa1b30e81b35568d0b2fdf44f1a93a3290e0ea7ebc78aaafd2f5642919a0bd65822101dcfa5ad98e4f3a1ef6939040a1a6d65e83afae277e2015d53c2de92e1041deb587c91071a5e7c01f797f149559c2c81b0028d5945f9f3205974f2d7ed0e23b45b6808e0cbaa5f29e8285c4bf8768eb99c69479a55d184d3c991db320147ce8ef54bd087832f78c607f7d0bdfabe63faab9a200dda19b34f75a017e49a14c16c28738e94d75be4051e61d7851c13ec7d21678a3b6fa9c2a5e7030d314d44d92854ce1d6804213925823062a8e99553afc83d929fec2308d47a5d00a06e9f08d', '\x813c1db6ed0ab18bc1982fbc05dd3d43e0cd210b5c21f315232f4dfd8250319fec575b19ab31d43ed1de194c6fe106d3bde46587799d63360a584f7991a6eaa19a2c78e0f6d0ba2d3b2badefcf086ac1f03c3a6f79c98019185c4ffb81ae9c727e2df1992eb4932311df4171d066711abde794193707da9da027ad6da3f2deebb245d17b94699b8c53f965c30b6b7e09e4508a4b832fc3992119954894cbdb9fc0008f0afc80bfe0e270fe9c29d946a9a4761676dc8a55dfb93227c19841dd7f9c0e36a3e2db2600fc291f6067e261d866557763141d74cb9867d7a2a5e9ba5b90fc643101977e9494b29139cff8e16fffbd566b2a5b68c1441b8c40d8bea9be', NULL),
	(4, 110, 110, '\x29c8b15756d76d57b8d0d42f910e16847d42bc2e37f353b46a512117bcd7d04391820367e377c73a2b0f130d96bbee22f5882a9ebe628344c615605145ead960f2ceea6b6f1c4cfec9f9365490275b25e0645f1a37a8d1b48fa6319c887a39e861f3b0e4f5e7b51bd7a16bc2d716ae139190a7927cda14dc1399753ad80909bb12dd2d4082c15ce7fb84f02f770c4dd45168ca67760e6ed65f22ac7dda41e9fc60ac7028e7d0f2295b492b991ca5013ca36dec58c2e6e8c42f5c9c266ac3c6e68a46a756b93e94de3322c2596932d0f77e5545dac43938a820e692866f6367251bac6b572ec2ccdc0b3d884d4ef7c78a76e4194bc1798ecdce74a53713456fba', '\xafbbf3548cbfb516bcbe2212688b66c8a9cd9a4c71ba199140e4522874e89e1eaa4dbc74bfc183b27f3e87b4aa01b1dc1e7b4352d4c29fe3b87282915b3c006c4eea445208ea9322f9e0f1f52057be78c2e07b7d6e82cfd7fa5d034a16e5cb8d6e5682c8ff10f498d396f997b944a0c8e591d06e64a6d53bd546154c5a1798d966f9293c23e59de551120f5aef563e355c6bf5e00d05ac1aaffab69c269798823ed2f4d12e45b3b667a46a892bb008842b6d009d34576a7ec3e0a716c48581667a14f2dfa4d6f8c5e51009e481f17e756cea5102607abc6050a98739006d085bcd0c55a63ef25162dcdd0b13a663f34e8c2edb54775146e71dffe937bca896f5', NULL),
	(4, 111, 107, '\x2a7f5e6b2128f87267373b82be37e65b679f2509e55c02a127e79bda372c777ed23e198beea0bd0ac6e5a8db5349b9dc26ac3829f5ff80bf21e547af10d53ba6baeed48d54de60a3615bb4368a09f10ef93e46ef9e8570f9979b947898d56844c85b6460dc875661ea65f4b396296b0e9649518a833a44c4fdbdd1ad2b64a82531d4b1ef0a896792281fa2d994618a0409608ef37b08f9beb5a245bf1ec8058b822e0aa3515876c7b9ef461c4f544580b95a2eddfb5386b7c94e4d768e5d2827f2d60cf4813f7dbcc2d2e0af92bcf32d7392c231da6f4f2f6bf8487cd13130c4898e3c2765703b08a1813a777f0857399ea70c64330cd259f48b0e6ca982b7ba', '\x253330c991a2875c2a6fadb890e136662eb8c11cdb53fc411f5a1e2e2c162dd8697f9c6d2cbe1e3ca7c605585caf2681663177cfbb4d25e8798d65aa68c1849475a1e86c7977b88cf277369a8a6e2097e2b6f27956d881ba8d18d88b2af563599fa80970592d880b3afc0691ac0da9fd11a8391c1995a2bc6a3ed7a01ff72c41db99a2e9fad8ad85a560ea63ead02ca033116594f6e3b52a5002bb9fa73355db4491f48be50f1ac8ec6698448d7c0380cd07ab2e3a902143da89b0cee86f17c44d846aea57bcf248ef346d62856b44c8c8ff5413bf8d1818172fe4131d8ef4dec52f4e549b20af41f4f2aaf978ce06aa8d8bbf1df46204529fb639b174a4f642', NULL),
	(5, 112, 112, '\x25f339868a90a24aa4538a0f9dffea2e69188671b5749ba38f63b4fcc1724d4c58c6ba9205547e0355315c88d4e7976e15a4969ddf530c280584908fe69821699cc74bd64d923bcd92935cafe804fc0ad4acee51fb61a8232ffcf6b94231a4abef892d93f7871003fa8272d0a1ee7dca095c60e3d0e820a96d9120e7e554a2c434c07b2ddca12250d938f290c6a2d8c2336f731cd93c6d6d64538da76bc4e9bc207f504fddf0b31eddf7883dc33cfb067ce3d96e07c17f3f8423bb88daca66db48baa792eb14a88737fb5533875639586a6f8accfa0a31c489bdd0d6b94a711ad6e9b970367a835423225c399aca6105a7a841f0342df226de91ffd0a1ea9772', '\xa6e35571b9d59665266942116b2e1f061bae67ccbeba925e932b192e689ef6155d1496af30c9c499ab41ff74bbb757a5dc09a2861baf096a22ab9e9926d02e77c6a74d54c569d11c68655882266c19e1403e37cc87d3b4fb37cc3f2d442a76648769bc546fa3905e44f5f93750b211063b936473afbba6f79dd4f706a065a20e5c2cfd46d40c71f10c9816adda4da870fb61ccb2f18fde90b0e739b764bd6eaddd10bbbe0d282505f838c1586371905c77d7a181ec20099f9ee489d11626b274e5fcaff47236096081fb9f3667aa63ca219bef63a5531092d8b1f0eca4e69f8fe18cbeac49ee36be3cedd66c5db021753d6397d20ae4380914ab59d4ced022f4', NULL),
	(5, 113, 113, '\x91ab29f15be7ef9dcdce0e05ea66252eb05597cc07cbe51b9b58abdb50d9529aaaf2c2cb5fe514188dc247fb3a88615777029203d90cc84b872ee2d57e368e5f6f2009e3135ab4b6df97e0b4660efdf3a02241536129368958320c6d7024aeb46bd0c6079832b765730019d500914796dfe3ff671dcf462cbdd9123a7ed912463fdabacb672c1203704f2786a8c1ea98ddeaddb01df205c23681155ab2861e494869c72cb2f35f93ba2d0f181180f97f7b4ac0b439eecd98b0a6f35bd5a1003c9939d4c453d3c9b7e6421dd0d253ce31bd9b4f272761aa31347dd7838fc28948f86200673314b15808d1d4cb803e7b3736fd2c0b60ad1b4ad76c81eea44ccfa2', '\x804f9f39bdbd3f95e9a0b93465cef921af40369e54d2d7693c623d9495d87fbeb86cdefb55c34737737c64ec52c23da6da8e7268645a62288145a6202808b3e5a7fab25ea7ea144ce100425ac2ed21057f9ab6bad0c22e81a8052da000dcdbca92bceb88e9cd965ff034c2c67afc2daeee173119a95ff25b9ca713d5ebcd61142a9850449fcc3f2c7a10f2aaaf64eb5bec9566fd5e57ecc8251c9ef0a8cdfdc5e36afe4896814147a811b9cc462f074e0ce37ed98cec3e8f205fc2d1b73a77f0fb13bbbf78c8867fc0c103bbf8262f1af901bf1c0e57e239372ec3d5c5a3e93a898b89ba5e31ab59e8ece331cf8e7816b0ae028823cdeada166bd18622d903a7', NULL),
	(5, 114, 114, '\x757223faa4ca7dcfc4a4ae62c4cc1c07fed3a6db2d0680923733dd9e208ab3d7de6207c08eb0df7315a48ce04f637ba6c8e36776adedca65ddde96be8b1be731f8061f5da7f6802c9f77f0d5ecd011c12383d20702f1a2eea28550006232bea0b0520d03f125264adb684bea74cab37c6c0c0a7fd59ea53b554912e9cd8c3ec402a7ebe8d5054c8327beae20de960f0e641c29c0f0ed82291e0d1b365e05d131c084fd402ba056cc687e5bda51242765a1cf1a7be414a5955ccd4dcf0664fe1d0593a894aadc6c94b6c39e6c954dd705e3695df61ed765a293bca18a97de9b8a1e9c87b79b68cac2187c8ac0084b1a2e1c320a57545b4eb4324979be7b59f8af', '\xa95eee2e89cf20a4580d61984f47625c73a4315d827e072e6a44472e33989a83ab1dd69d546da534dd43c4c8db3eacd8776fd37872f9b5c4c316d7472cde9d5708a3f3dd28d39b230b3f5644703a0045ef76bddc7db966749e79fc6279b5ca4bceec0994f8862633c33821bba4dcc187869b44c96936f02de79469c791bd737374ea66434aeb89942bacd7458fc89fe131cbd4b0cd09de5f9f2370e635dc16461e9ba85c579d04994f6152f56724b66163a978f8b64b41c34c49b736380712645ed512f4e719bc37625a543b1c0a2f64be3e82d00bb8bae72a858e84c4677a1edc580f83fe6fe31c3ee19000a3da295567238730bfa845de0659e22d2fb63e95', NULL),
	(5, 115, 115, '\x3dc06e9015a41e088c2c5bf4ca0ca9f604646a6a6123d39987c173f05b0c74508f6c616813958a02e2d5f54e9078648b1e0b5ae55d52c2650cdfd436aaf25a80b88430293831302c24f87680a7eb3cc13cb9c68244a2888e68e34861ae4e107e9990dd53caeed3be71c181b7938067f760fcb7235d95263b476eb25e3de4646438abd741573544b1228e9ed198a8937db2c4bef6019fe3ca2c868c9ba00a614581c19960e607a4030c6afb027cd82b4efc81f3ec92648c0299b768fa76862db1dc93d17e2ef064da3ecf4049f3d19c984197bdd83630d619057caaa21c4cfe40b7fc93a315816c0d3753f0b352bd29b4fda1529d1cb15f17a75cb5580ee09065', '\xa6746381d51bf22896079347ee94900633b130954a5b3654ac406ba2fb00bf5e7a115b047b7356b718b4cdf55abf04c6f870df81fa43e4a254c768f50b4b0fc4307582e7f90ea5aae6e193e79b070fb2156c65a72f597fbf0fde4a8c8c722204d8bb411a13ea883f44ffe7a412e9e1c88385b60dec9c12dff8b4b680f87eb68e8944c25fc9723284e6535445c65ec93c5791e7801c66bb519cc2ae939c074c64743d7fb0e8979102ccf1e9e13047280ddbe99672444f0f9eaa94789a934a52548be402be3bc5fb538f7682c4cdc8165e6c710fa3b20d44ec131195725c7ecb801ff23643b291e8d5da6371bde0239cd3d59d0e369f6eeec8fe84c0cb52c80027', NULL),
	(5, 116, 116, '\xa52f859b6bf72e44a6978c53330a99649e9a5741c12ef37700adaa1341eb2304c242462f45b52d0850a8d80fa46ff645376acc7fe34c13e3baf95bfc65f071004af5240ff585785599efd44413f7138e9b287a4a8c094332affdc0b7b781ded1f687a70eb9d882b0000404f20e2352f8b540436fadbe44d44118a4d79e1d4b1514f625d3214890ed1ba55ed303975a73c838a66d672b8a85cd8129f344bd5cad7ccf27efd05abea50de13c7525fd67f7c34a35a547b8bb9ccc9282aaf7e2d66479bc64e4ca7d9eee2167a7a263ecd34cb63957c44489ce185c7ebcadd4968268e3b00e19943f5279fa9c440559f7422457ea1351435c08f3c4c47ff81d4aa99c', '\x55c1f725ed59866b4f53e2965e2adb079d130c587b4b5ddc2b031d12194247c08e8128bbc4cf77683bb46a3f33827305ed8cefb303394502fd0134aa34539154b2b150e869ceb2ee9e497520cba597784fe8f6a4e6764e898613c3cf4ade2a2ffb58ac827c0317b54e4faca057e6bcc954f3393b31d22e024e023020d81f81e12f7da8373b5e00882345283910365fd62873d6deb06509f09bf5fef55dd830849110fa7e80c96148fd15d54f725dad91795ca9ecc36740207555d9ba7c067f803be73c198740a3afa74e0dc3dcec0c9b2b7e588a720751c15d7d2441fbbb49a3ba1a86e8cb231414eb1869d9cf2f1eb0ced6bb2a8430cc89ae1df4c5456c0ec4', NULL),
	(5, 117, 113, '\x0575a1c609ec9af843824def9066ecd7b079e4d9a3ac69978e27f129120299da1a5a1565fa63009fa35735bdb16e44d10560e642f7e0d7c7cef3a251100505fadeaed7c7cea313cd0b2155657431ef664651c02733e09fa7a5bda688ac6225f10ab8df4e94b03cd1b07d7c16d5f8ae1c251b1c3340c6d0746263d76c1fc4e3a02fd5002bce4f584b030e13848e6bde039bde6850d4e6da7bc72a3d70d72ee33d4cfe817afcf101cc9686adbf67c363580b12b226be643528df6739292a333c78e3d01fd54bbc95616669f3371486f48236efd1457b8c60934e3081358d5fa997e4e4458d3cdbe31ee04bb6045505135ffc5e9b98f011fa67b06ce1f12429613b', '\x33b37389ed628a5ac7dbebc009b51e893959107eac62036c11b5494944c1885514436a93ccf4e3aed8c6b2d69a3075860deb68686e4dada2dae36e9d64e3909fbb15420f183156a1bc46ef288c515f2ba3caaa0b4c3b5c69980a558ae4f77d91a32bc82be54d9389c398a55ec2ec681a562dda58c4d21ca64f8d86cb3053c917be21b3b449eedd2676c2f19bf301a473e3c8813b953ea0ff5dde4f798411976a1b9f4c0b0780f402dad402cab78139df56d6384de9a64335ad4f17a9cd86a04a9b5cfdd688b805fdbb4142d3826b4f1c930b5c9c1ca955876781f0ace992d4595e06da6115c520daa5ace40bcb36017f714ba1465c0df142196632ea41562e7b', NULL);


--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 11, 'Tea, or “café”?', '{Tea,Café}', 101, '2027-01-02 07:50:00.857106+00', '2027-01-02 07:55:00.857106+00', '2027-01-02 07:50:00.99304+00', 'voted', 2, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 12, 'Tea, or “café”?', '{Tea,Café}', 103, '2027-01-02 07:50:01.412811+00', '2027-01-02 07:55:01.412811+00', NULL, NULL, NULL, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 13, 'Accept the accounts?', '{Yes,No,Abstain}', 106, '2027-01-02 07:50:02.701731+00', '2027-01-02 07:55:02.701731+00', '2027-01-02 07:50:03.078812+00', 'ended', 6, 1, 'motion', 'named', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 1, "of": 5, "yes": 4, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 1, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 1, "tiebreak": null}', NULL, NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 13, 'Discharge the board?', '{Yes,No,Abstain}', 106, '2027-01-02 07:50:05.202886+00', '2027-01-02 07:55:05.704423+00', '2027-01-02 07:50:07.964547+00', 'voted', 6, 2, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 1, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 0, "tiebreak": null}', '2027-01-02 07:50:05.704423+00', NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 14, 'Discharge the board?', '{Yes,No,Abstain}', 112, '2027-01-02 07:50:12.601641+00', '2027-01-02 07:55:12.951231+00', NULL, NULL, NULL, 1, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', NULL, '2027-01-02 07:50:12.951231+00', NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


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
	(13, 1, 107, NULL, 'speak', 'On the accounts', '2027-01-02 07:50:02.598249+00', '2027-01-02 07:50:02.611191+00', NULL, '2027-01-02 07:50:02.611191+00', '2027-01-02 07:50:02.662779+00', 106);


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
	(13, 70028, '2027-01-02 07:50:02.268758+00', '\xf78c6cc8f69a5c5df33e85e1fe898ec0c4debf2dd040b43246bb63a9fc28fe28', NULL),
	(13, 70029, '2027-01-02 07:50:02.268759+00', '\x56914596f83cc99a3a1f165931bf514815a73cc5d6e895358e17fb72958ef47d', NULL),
	(13, 70051, '2027-01-02 07:50:03.078818+00', '\xdf046a605eb62c7e5345842c8622106cb4a0fb7f92b35b2d42b21d8a93554e91', NULL),
	(13, 70068, '2027-01-02 07:50:07.964555+00', '\xe2a1cc1765a52a326c4b7327ed1112cab4e7b2341e82851d1963b8c50bd815fe', NULL),
	(13, 70070, '2027-01-02 07:50:08.15091+00', '\x922af950f64a2037645e87a3c3cc490e12c481a72558a5b3450beac26f9204ea', NULL),
	(14, 70079, '2027-01-02 07:50:10.428363+00', '\x92dc689f888802688d396fd90bdd34c59f19271659e587ca55c798b927442287', NULL),
	(14, 70080, '2027-01-02 07:50:10.428364+00', '\x3a286f32b860b6597c1259a1066ed06d8c86098b2516e6b77a1e0bb1a09a3807', NULL);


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
	(13, 106, NULL, '2027-01-02 07:50:02.119575+00', NULL),
	(13, 107, NULL, '2027-01-02 07:50:02.119575+00', NULL),
	(13, 108, NULL, '2027-01-02 07:50:02.119575+00', NULL),
	(13, 109, NULL, '2027-01-02 07:50:02.119575+00', NULL),
	(13, 110, NULL, '2027-01-02 07:50:02.119575+00', NULL),
	(14, 112, NULL, '2027-01-02 07:50:10.351912+00', NULL),
	(14, 113, NULL, '2027-01-02 07:50:10.351912+00', NULL),
	(14, 114, NULL, '2027-01-02 07:50:10.351912+00', NULL),
	(14, 115, NULL, '2027-01-02 07:50:10.351912+00', NULL),
	(14, 116, NULL, '2027-01-02 07:50:10.351912+00', NULL);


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
	(5, '\x748103b7fbd770befd7ce7b6309a6fcdd8a56ff1390ff9c9372ab648bbaed7a7', '\x7b22706b223a2242436a336f5971375844685846702d50725a4948544e51304f376f5631527a54755f33356939617a36506a35584f4b3947696b73586d39664b6c396450733574666173654f7a5a51594376455f4a565a424d6335437855222c22707265666978223a224c5355754162636c4d7a70765a55434c36614f6249346f5f315559727571797a383768366e7a676341476f222c227061706572223a224d48346d7430726f70304e5536467030724179715477704a4a5a3233506e315064717a45622d5f41417778755a6f693777634433447a6a49336b747835536e41715758736d376a35364d704f483632474b78323679454c4258426c355930516e5356765063697a6650453157394b2d6443487574576f6f4b4679316e6c45656c304447346f67614f6570786d5964355f4b6476416f504f43652d494a625337497a4a7136464236522d76372d486241327a753731335156484d585963596b5971496153594537393630545f6f61334d7a7a485147644334704c75793764684739776d417566685f46486b4f4368596b496930433258664875383176504141456d4c62466d705a7749654954587a6e674841444b46454b796b44465646644d61567758657a4737443062523933766c3668553563656f564258496e6c355f39783955725f3061556b3372486b6c733349384b3231742d77222c2263686f696365223a312c227369676e6174757265223a226353465f7570324447683968526263794e725335412d6443314c30706f6e725030626a753369557042747751554c6a4f6e4232315f355f4e41753831643566664b3635444b35714b59656279386c4a79643073384b51227d'),
	(5, '\xb1ecd344e0f049d781d342fabf3fc838246b372ba26db586037adff6c4d812c9', '\x7b22706b223a22424d645052623155346f50556f45546b4d78644d7a7855536d746f6c54773834617056576b5a776939414348773436424c33774c4a4d6d535746345773483368614b52416679374d6c636e6a634a6c316651385a4a7a30222c22707265666978223a22575572446754555658497873665a75573632723538493544444f556576614858425864345546745257766b222c227061706572223a223666784c53742d676e4b334375315243654856414f676e2d654f43733139685061584841717a53675244664e475130574a6f655f704831464d75373958327243307a5645713468514767655a794b4b6653454a6c7a306c7631596c504b3168395f594c2d7648554664714e62307758685f515337596a6f7a45782d446c4d3634794d346937497338455364476250546f3969584b564e4b55653956656d5371524c4c4650784964317134535a6451614776687855445763672d417a31614f74745174695975425453566d384e484263676d3375584535735458355f574d65563762495944435150616d666c67336a557850326f415070625a38517471545654435f684444546559346148336d34484f786d70756a6f52395a386e66486473633768496251736678635a454934695469624435696e625f4b6a303252314a517945374e446c306348705746324437565a6f307a74314967222c2263686f696365223a302c227369676e6174757265223a225656475a354169524e5462716647434c434a3761365f6d566d362d39785a6c516d4a48386145483679793056375373744f6952385678643737614c6977692d676d4271503878754a49766e75374f6358476f77685651227d');


--
-- Data for Name: visitor; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.vote VALUES
	(1, 101, 1, '2027-01-02 07:50:00.975898+00', NULL, NULL),
	(1, 102, 1, '2027-01-02 07:50:00.98661+00', NULL, NULL),
	(2, 103, 0, '2027-01-02 07:50:01.448428+00', NULL, NULL),
	(3, 106, 0, '2027-01-02 07:50:02.969287+00', NULL, NULL),
	(3, 107, 0, '2027-01-02 07:50:02.985789+00', NULL, NULL),
	(3, 108, 0, '2027-01-02 07:50:03.00383+00', NULL, NULL),
	(3, 109, 0, '2027-01-02 07:50:03.024786+00', NULL, NULL),
	(3, 110, 1, '2027-01-02 07:50:03.046992+00', NULL, NULL);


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
	(101, 'member-cfd3cc5a-1', '', '', '', false),
	(102, 'member-cfd3cc5a-2', '', '', '', false),
	(103, 'member-a9d55dc7-1', '', '', '', false),
	(104, 'member-a9d55dc7-2', '', '', '', false),
	(105, 'member-a9d55dc7-3', '', '', '', false),
	(106, 'member-4d060c1e-1', '', '', '', false),
	(107, 'member-4d060c1e-2', '', '', '', false),
	(108, 'member-4d060c1e-3', '', '', '', false),
	(109, 'member-4d060c1e-4', '', '', '', false),
	(110, 'member-4d060c1e-5', '', '', '', false),
	(111, 'member-4d060c1e-6', '', '', '', false),
	(112, 'member-cbc1e958-1', '', '', '', false),
	(113, 'member-cbc1e958-2', '', '', '', false),
	(114, 'member-cbc1e958-3', '', '', '', false),
	(115, 'member-cbc1e958-4', '', '', '', false),
	(116, 'member-cbc1e958-5', '', '', '', false),
	(117, 'member-cbc1e958-6', '', '', '', false);


--
-- Data for Name: country; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.country VALUES
	('SE', 'Sweden');


--
-- Data for Name: membership_meeting; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meeting VALUES
	(11, 'Meeting', '2027-01-02 07:50:00.372+00', true, 1, 2, ''),
	(12, 'Meeting', '2027-01-02 07:50:01.155+00', true, 1, 1, ''),
	(13, 'Meeting', '2027-01-02 07:50:01.882+00', false, 1, 2, ''),
	(14, 'Meeting', '2027-01-02 07:50:10.065+00', false, 1, 1, '');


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
	(70001, '2027-01-02 07:50:00.565745+00', 'Member Member 101 joined the meeting', 11, NULL),
	(70002, '2027-01-02 07:50:00.786872+00', 'Member Member 102 joined the meeting', 11, NULL),
	(70003, '2027-01-02 07:50:00.805434+00', 'This meeting is now open', 11, NULL),
	(70004, '2027-01-02 07:50:00.805435+00', 'Anything sent from now on will be part of the permanent record', 11, NULL),
	(70005, '2027-01-02 07:50:00.846724+00', 'Grüße, 你好
=1+1', 11, 101),
	(70006, '2027-01-02 07:50:00.857106+00', 'A new poll has been posted for Tea, or “café”?', 11, NULL),
	(70007, '2027-01-02 07:50:00.939527+00', 'Grüße, 你好
=1+1', 11, 102),
	(70008, '2027-01-02 07:50:00.975898+00', 'Member 101 voted Café', 11, NULL),
	(70009, '2027-01-02 07:50:00.98661+00', 'Member 102 voted Café', 11, NULL),
	(70010, '2027-01-02 07:50:00.99304+00', 'All attendees have voted, poll has completed.', 11, NULL),
	(70011, '2027-01-02 07:50:00.993041+00', 'Answer "Tea": 0 votes', 11, NULL),
	(70012, '2027-01-02 07:50:00.993042+00', 'Answer "Café": 2 votes', 11, NULL),
	(70013, '2027-01-02 07:50:01.006405+00', 'This meeting is now finished', 11, NULL),
	(70014, '2027-01-02 07:50:01.238676+00', 'Member Member 103 joined the meeting', 12, NULL),
	(70015, '2027-01-02 07:50:01.326678+00', 'Member Member 104 joined the meeting', 12, NULL),
	(70016, '2027-01-02 07:50:01.339201+00', 'This meeting is now open', 12, NULL),
	(70017, '2027-01-02 07:50:01.339202+00', 'Anything sent from now on will be part of the permanent record', 12, NULL),
	(70018, '2027-01-02 07:50:01.359582+00', 'Member Member 105 joined the meeting', 12, NULL),
	(70019, '2027-01-02 07:50:01.370327+00', 'User Member 105 has been disconnected by Member 103', 12, NULL),
	(70020, '2027-01-02 07:50:01.412811+00', 'A new poll has been posted for Tea, or “café”?', 12, NULL),
	(70021, '2027-01-02 07:50:01.448428+00', 'Member 103 voted Tea', 12, NULL),
	(70022, '2027-01-02 07:50:01.546831+00', 'mark 00843e98-f0c9-42ef-b449-f7d8a1eff428', 12, 103),
	(70023, '2027-01-02 07:50:01.95172+00', 'Member Member 106 joined the meeting', 13, NULL),
	(70024, '2027-01-02 07:50:02.004264+00', 'Member Member 107 joined the meeting', 13, NULL),
	(70025, '2027-01-02 07:50:02.029845+00', 'Member Member 108 joined the meeting', 13, NULL),
	(70026, '2027-01-02 07:50:02.067725+00', 'Member Member 109 joined the meeting', 13, NULL),
	(70027, '2027-01-02 07:50:02.098185+00', 'Member Member 110 joined the meeting', 13, NULL),
	(70028, '2027-01-02 07:50:02.268758+00', 'This meeting is now open', 13, NULL),
	(70029, '2027-01-02 07:50:02.268759+00', 'Anything sent from now on will be part of the permanent record', 13, NULL),
	(70030, '2027-01-02 07:50:02.438133+00', 'Members on the roll: 6', 13, NULL),
	(70031, '2027-01-02 07:50:02.438134+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70032, '2027-01-02 07:50:02.438135+00', 'Fingerprint of the rules and the roll: 957c-6509-f678-36b3-ab5e-b78a-ee64-9328', 13, NULL),
	(70033, '2027-01-02 07:50:02.506828+00', 'Member 111 gave Member 107 a proxy (recorded by Member 106: By letter)', 13, NULL),
	(70034, '2027-01-02 07:50:02.550639+00', 'Member 107 is secretary', 13, NULL),
	(70035, '2027-01-02 07:50:02.611191+00', 'Member 107 has the floor', 13, NULL),
	(70036, '2027-01-02 07:50:02.701731+00', 'A new poll has been posted for Accept the accounts?', 13, NULL),
	(70037, '2027-01-02 07:50:02.701732+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70038, '2027-01-02 07:50:02.701733+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70039, '2027-01-02 07:50:02.701734+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70040, '2027-01-02 07:50:02.969287+00', 'Member 106 voted Yes', 13, NULL),
	(70041, '2027-01-02 07:50:02.985789+00', 'Member 107 voted Yes', 13, NULL),
	(70042, '2027-01-02 07:50:03.00383+00', 'Member 108 voted Yes', 13, NULL),
	(70043, '2027-01-02 07:50:03.024786+00', 'Member 109 voted Yes', 13, NULL),
	(70044, '2027-01-02 07:50:03.046992+00', 'Member 110 voted No', 13, NULL),
	(70045, '2027-01-02 07:50:03.078812+00', 'Poll has completed', 13, NULL),
	(70046, '2027-01-02 07:50:03.078813+00', 'Answer "Yes": 4 votes', 13, NULL),
	(70047, '2027-01-02 07:50:03.078814+00', 'Answer "No": 1 vote', 13, NULL),
	(70048, '2027-01-02 07:50:03.078815+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70049, '2027-01-02 07:50:03.078816+00', 'Question 1: 1 of 6 did not vote', 13, NULL),
	(70050, '2027-01-02 07:50:03.078817+00', 'Carried: 4 of 5 (80.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70051, '2027-01-02 07:50:03.078818+00', 'Fingerprint of this vote: b7af-f248-5f1b-0f26-008f-cf01-a1f3-d46b', 13, NULL),
	(70052, '2027-01-02 07:50:05.202886+00', 'A new poll has been posted for Discharge the board?', 13, NULL),
	(70053, '2027-01-02 07:50:05.202887+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70054, '2027-01-02 07:50:05.202888+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70055, '2027-01-02 07:50:05.202889+00', 'Question 2 is a secret ballot; its papers are signed by key 3092-0aec-24c0-1f94-7fde-1582-bcab-974a', 13, NULL),
	(70056, '2027-01-02 07:50:05.20289+00', 'Ballots of question 2 are stamped by key ef34-2499-8f54-19bc-c7c4-3ccc-8bdf-f1bb', 13, NULL),
	(70057, '2027-01-02 07:50:05.202891+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70058, '2027-01-02 07:50:05.240655+00', 'Digest up to here: df04-6a60-5eb6-2c7e-5345-842c-8622-106c', 13, NULL),
	(70059, '2027-01-02 07:50:05.704423+00', 'The urn of question 2 is open; papers given out: 6', 13, NULL),
	(70060, '2027-01-02 07:50:07.964547+00', 'Poll has completed', 13, NULL),
	(70061, '2027-01-02 07:50:07.964548+00', 'Answer "Yes": 3 votes', 13, NULL),
	(70062, '2027-01-02 07:50:07.964549+00', 'Answer "No": 2 votes', 13, NULL),
	(70063, '2027-01-02 07:50:07.96455+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70064, '2027-01-02 07:50:07.964551+00', 'Question 2: blank papers: 1', 13, NULL),
	(70065, '2027-01-02 07:50:07.964552+00', 'Question 2: 0 of 6 did not vote', 13, NULL),
	(70066, '2027-01-02 07:50:07.964553+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70067, '2027-01-02 07:50:07.964554+00', 'The list of question 2 has the root 1e95-57ca-8e23-22a8-0c92-7833-bc9e-7d29-d336-9bed-ec62-e09b-4f7f-0fe5-11b8-e6e6; ballots: 6, papers: 6', 13, NULL),
	(70068, '2027-01-02 07:50:07.964555+00', 'Fingerprint of this vote: 3adc-936d-67de-b2d6-2b72-6ceb-adfa-e677', 13, NULL),
	(70069, '2027-01-02 07:50:08.150909+00', 'Fingerprint of the minutes: 4fca-3d94-ea4f-61a6-a050-b25e-a399-578e', 13, NULL),
	(70070, '2027-01-02 07:50:08.15091+00', 'This meeting is now finished', 13, NULL),
	(70071, '2027-01-02 07:50:09.501031+00', 'Digest up to here: e2a1-cc17-65a5-2a32-6c4b-7327-ed11-12ca', 13, NULL),
	(70072, '2027-01-02 07:50:09.545307+00', 'Digest up to here: 922a-f950-f64a-2037-645e-87a3-c3cc-490e', 13, NULL),
	(70073, '2027-01-02 07:50:09.545308+00', 'Minutes: …/meeting/13/KEY/minutes (KEY stands for your own key)', 13, NULL),
	(70074, '2027-01-02 07:50:10.136322+00', 'Member Member 112 joined the meeting', 14, NULL),
	(70075, '2027-01-02 07:50:10.228173+00', 'Member Member 113 joined the meeting', 14, NULL),
	(70076, '2027-01-02 07:50:10.242503+00', 'Member Member 114 joined the meeting', 14, NULL),
	(70077, '2027-01-02 07:50:10.280718+00', 'Member Member 115 joined the meeting', 14, NULL),
	(70078, '2027-01-02 07:50:10.323378+00', 'Member Member 116 joined the meeting', 14, NULL),
	(70079, '2027-01-02 07:50:10.428363+00', 'This meeting is now open', 14, NULL),
	(70080, '2027-01-02 07:50:10.428364+00', 'Anything sent from now on will be part of the permanent record', 14, NULL),
	(70081, '2027-01-02 07:50:10.55635+00', 'Members on the roll: 6', 14, NULL),
	(70082, '2027-01-02 07:50:10.556351+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70083, '2027-01-02 07:50:10.556352+00', 'Fingerprint of the rules and the roll: e04a-dacd-1f74-8dc5-0a49-eb20-7593-7c7e', 14, NULL),
	(70084, '2027-01-02 07:50:10.582582+00', 'Member 117 gave Member 113 a proxy (recorded by Member 112: By letter)', 14, NULL),
	(70091, '2027-01-02 07:50:12.951231+00', 'The urn of question 1 is open; papers given out: 6', 14, NULL),
	(70085, '2027-01-02 07:50:12.601641+00', 'A new poll has been posted for Discharge the board?', 14, NULL),
	(70086, '2027-01-02 07:50:12.601642+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70087, '2027-01-02 07:50:12.601643+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 14, NULL),
	(70088, '2027-01-02 07:50:12.601644+00', 'Question 1 is a secret ballot; its papers are signed by key 8419-4e74-47c9-7728-3c86-1547-3ee0-f206', 14, NULL),
	(70089, '2027-01-02 07:50:12.601645+00', 'Ballots of question 1 are stamped by key fa75-2aea-584c-9e26-6fd6-1144-e2b6-e858', 14, NULL),
	(70090, '2027-01-02 07:50:12.601646+00', 'Votes held for others, to be cast on Plenum''s page: Member 113 1', 14, NULL),
	(70092, '2027-01-02 07:50:15.035662+00', 'mark 0d3337a2-851e-4943-9059-f68de1abd394', 14, 112);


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
	(5003, 'lcN6Nd3ENsbHzYhi6XflsH9awe4OJgNAvuemfLU9MJDpUOzcfqGKWQ', 11, 101, NULL, NULL, true),
	(5004, '7LYEtZkpJ8xUfIyawoaxeT_3TDrDImcpHvlN_7doZL0Kv5Xwated1w', 11, 102, NULL, NULL, true),
	(5005, 'ppbPsR834UNw73wbPkVupdIw7G64PyRfnreL6MvaRwoFCQpetTK8Dw', 12, 103, NULL, NULL, true),
	(5006, '6CEpYPsZ9jA9MzRH15MaiiVy67c_l6DcI_j1G0P6OIHfg-LJsJWVFQ', 12, 104, NULL, NULL, true),
	(5007, 'iT0urdhEdiyLgxN-AOTowALaJomzRrQmSWrL8ogaemhYpkfe1gtfyQ', 12, 105, NULL, NULL, false),
	(5008, '7L84pnHisYfStgxL5NspjgACBSmKUP645mO6oTT_rsl7JEUazFyIQw', 13, 106, NULL, NULL, true),
	(5009, '8vrdTMmzlRlfhSKgyZnFm1bJwwqlcu6DZYgzkoMk4ml5Ix4RWt4jBw', 13, 107, NULL, NULL, true),
	(5010, 'QNtOMYPCUxlEgsQaMVEFodZcTTLMCsLixdXfNvaUWnLju6pyY0w1tg', 13, 108, NULL, NULL, true),
	(5011, 'GdZy-Cm_-L2N0U1uBTpRVMId8EjS_K66duWbQ1SH11YtKUihbZcEkA', 13, 109, NULL, NULL, true),
	(5012, 'rXdXSFBSH5PGyzbuH1nsjz5iKwPP4RdfKdO1thJ-afonJXuW7uxVsA', 13, 110, NULL, NULL, true),
	(5013, '5PZNWYcj5t_Peyb_g52oZxUwP29v4C2nR3Il2I0UOMCwHoiZC9Q4TA', 13, 111, NULL, NULL, true),
	(5014, 'zINJxJc2VxqracPC6EY-sVEt81E8SNTePO2O1TmLIAFpGpTXUXFkVQ', 14, 112, NULL, NULL, true),
	(5015, 'c4AqWAblk2jpSRFIuU4lEISqC_RFHQbNw79sIxX_Yt4DfovjqjJ0cg', 14, 113, NULL, NULL, true),
	(5016, 'ftMBLVrVsVtjTLvAjzu6JnGcTOtbxJDYxQY730yXbnhkhMpXSOATjw', 14, 114, NULL, NULL, true),
	(5017, '7OP__AuOkpghTeYw43miw-m01AygC7Ii8ChsHP7nj-U4uNwNrbv7oQ', 14, 115, NULL, NULL, true),
	(5018, 'x3MJBZ1GelHjCX7o5E4A_ZVpOixC7gBx3m2UYMDIFBr7rUDQtQnXzg', 14, 116, NULL, NULL, true),
	(5019, 'ZBCuVFezEIYBiWiuC1OE6oQF5lIHOsXHiWdAPLDSwCNheU0lYL2Sog', 14, 117, NULL, NULL, true);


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


