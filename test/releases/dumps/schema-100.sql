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
      else case when whole = to_jsonb(gone) then '"…"' else whole end end;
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
-- Name: log message_id; Type: DEFAULT; Schema: chat; Owner: -
--

ALTER TABLE ONLY chat.log ALTER COLUMN message_id SET DEFAULT nextval('chat.message_id_sequence'::regclass);


--
-- Data for Name: log; Type: TABLE DATA; Schema: chat; Owner: -
--

INSERT INTO chat.log VALUES
	(1, 7, '2026-12-29 09:59:26.759821', 'Åsa', 'Hej'),
	(2, 7, '2026-12-29 09:59:26.76891', 'Åsa', 'Ça va ?');


--
-- Data for Name: sessions; Type: TABLE DATA; Schema: chat; Owner: -
--

INSERT INTO chat.sessions VALUES
	('a2aw5D_UuCOAPZfn', 'Åsa', 7);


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
-- Data for Name: assembly; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.assembly VALUES
	(13, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 106, '2026-12-29 09:59:26.957382+00', '2026-12-29 09:59:27.008128+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', '{"format":"plenum-minutes-2","version":1,"previous":null,"key":null,"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-29T10:59:26+01:00","timezone":"Europe/Paris"},"opened":"2026-12-29T10:59:26+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":{"at":"vote","need":[1,2],"atLeast":true,"represented":true},"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false}},"secondCall":null,"secretVotes":true,"latecomersVote":true},"opening":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":0},"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"entitled":6,"chairs":["Member 106"],"offices":[{"name":"Member 107","role":"secretary","from":"2026-12-29T10:59:27+01:00","to":null}],"officers":[{"name":"Member 107","role":"secretary"}],"items":[{"id":1,"kind":"other","text":"Of last year","label":"1","moved":null,"mover":"","notes":"","state":"planned","title":"Accounts","parent":null,"isProposal":false}],"rollChanges":[],"attendance":[{"id":106,"name":"Member 106","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T10:59:26+01:00","went":null}]},{"id":107,"name":"Member 107","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T10:59:26+01:00","went":null}]},{"id":108,"name":"Member 108","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T10:59:26+01:00","went":null}]},{"id":109,"name":"Member 109","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T10:59:26+01:00","went":null}]},{"id":110,"name":"Member 110","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T10:59:26+01:00","went":null}]}],"mandates":[{"principal":"Member 111","holder":"Member 107","source":"chair","note":"By letter","given":"2026-12-29T10:59:27+01:00","ended":null}],"polls":[{"id":3,"question":"Accept the accounts?","answers":["Yes","No","Abstain"],"ending":"ended","opened":"2026-12-29T10:59:27+01:00","closes":"2026-12-29T11:04:27+01:00","ended":"2026-12-29T10:59:27+01:00","voters":5,"present":6,"by":{"id":106,"name":"Member 106"},"tally":[4,1,0],"item":null,"votes":[{"id":106,"name":"Member 106","answer":0,"by":null},{"id":107,"name":"Member 107","answer":0,"by":null},{"id":108,"name":"Member 108","answer":0,"by":null},{"id":109,"name":"Member 109","answer":0,"by":null},{"id":110,"name":"Member 110","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"named","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":1},"outcome":{"no":1,"of":5,"yes":4,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[4,1,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":1,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":106,"name":"Member 106","holder":null},{"id":107,"name":"Member 107","holder":null},{"id":108,"name":"Member 108","holder":null},{"id":109,"name":"Member 109","holder":null},{"id":110,"name":"Member 110","holder":null},{"id":111,"name":"Member 111","holder":"Member 107"}],"standing":{"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"proxies":[{"principal":"Member 111","holder":"Member 107","isBarred":false}],"text":""},"superseded":[],"ballots":null},{"id":4,"question":"Discharge the board?","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2026-12-29T10:59:27+01:00","closes":"2026-12-29T11:04:27+01:00","ended":"2026-12-29T10:59:29+01:00","voters":6,"present":6,"by":{"id":106,"name":"Member 106"},"tally":[3,2,0],"item":null,"votes":null,"decision":{"number":2,"kind":"motion","mode":"secret","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":1},"outcome":{"no":2,"of":5,"yes":3,"base":"decided","need":[1,2],"tied":false,"blank":1,"tally":[3,2,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":0,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":106,"name":"Member 106","holder":null},{"id":107,"name":"Member 107","holder":null},{"id":108,"name":"Member 108","holder":null},{"id":109,"name":"Member 109","holder":null},{"id":110,"name":"Member 110","holder":null},{"id":111,"name":"Member 111","holder":"Member 107"}],"standing":{"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"proxies":[{"principal":"Member 111","holder":"Member 107","isBarred":false}],"text":""},"superseded":[],"ballots":{"format":"plenum-ballots-1","meeting":13,"poll":4,"question":"Discharge the board?","answers":["Yes","No","Abstain"],"electors":6,"key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAoGCw7X9-EET2fYDhidChGzYqvzwGi_YT6bWek8exsbqNHG4EAs8yg5wop7LEhO3s1D36EJkcqpjkg8Rqa2kk0Gr-7M1Witmga_AAvM3Q6GOdwftM_gKDZpGf-zVTgLY6FHJNb19Q3hkxgtLQPlOyVsBkMp_2dRESybesneKOGaK-MU13YaY8LD9LArJcUy4tu1FJGYHhzQLE-1F-8ldFoVX2f0Iqd7OBN0anYO__EYTBMGfrCNZhP6QBURI7oXPrPN-Yjj-BfTzVpLlA_dsq4VPFB3hKiHkKPl7eRyzzVcmPxwhXR4fkNn3OavRwJ_TxKEKO2slr6G6A_-l4ERETrQIDAQAB","stampKey":"MCowBQYDK2VwAyEAqhSPqu5HJUqtRSKeQ7GaHec8Dq5wCJa3ZCzE1GLX0pA","papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"tally":[3,2,0],"blank":1,"ballots":[{"pk":"BJDvFM3wa4S1xy5Ch_JPCrgh3jKNT4lKknNphtTk7hKTNIOsy0Asfule59GJNhT6WqDk8gEJkXw8EioW-YAf79Q","prefix":"R51Sm3V5yPKM8BvEySI46RuFp10qAXLoybaa4EBaafc","paper":"JKYPaPaLeTmK4Wgd5-2xAeCPPFmOhF0lTZAkNwEc4aT01Qxhof_ddqpjAYsBCw4MMEtiIz2wW-eqNSyY6m6ADXNfqAVYhTWB6dGnogHVYE_vJGbDRyfXs-9oDJLziA0p0RbjTuoHkJxswC9QMK_hQ1ZPCtnQ4VBeiaCQeoOeysCPqejpC7S4xwsYVl_7wBDkwcS23z_BGI0rgBiBDZ7rWYkObdVF2at7D4hh58jlMQnOVqM5A97c7coL161VU3QhChuPDY4BgvjAbJgne2e35sFzLvr0SbsbvXvcNEtoDwJqDZp9XcpmmUMPYp8z9GaiB9X_h9Bx7fDqzkaHE68uRg","choice":1,"signature":"W7hdX1cbq_MSiBZ4CXMeI4BX94vRFkBNN7bpOLAxROGJdGwyCFpn-E3Tkxw8Sn0tE8mfBuE8be0_g42BcbaGIg","stamp":"TQwkd2saJWJHq8ggj3IwuJfPp7Hf2SNaY01t6XWGgGLij4GBOdsK4wrYQmSae-YXyLa0_U00HbWsPG9c4DPuBg"},{"pk":"BM02kWvxdeAoVW_QWnj-n9wsAs11ZrDD_PayYkQlz5w1OBSt_YYzF0ls_tDilyGJyD-YzSD088zYVrtgrrj8HeM","prefix":"xMO-86w31bgVv4oSXf6qN_IV0wD0e43N_tZMenerTkA","paper":"CDLS62HRY_HNOYK-xozA3xlldC9X2qoeBVOPqDj944JJVU6XxrGXGnQqSDWSA4ophitUXpp7wB87V2GUyAwQTi5LdvTcqNOIEu_itF4gEHNrqWUUlDdqEyAImpHssdRf_gxOmr5XiPHNFN4ajgfEHyOTlvb76gAULLBlKQQBZDnTjaCNRbtyDRGyC31IE2-pnEqYLuOwjRCi_PCT0wyhJpwEUcHyjsdVX6tWf-x-ZY3kjP8pq0AUH6i9JjKCY9qT-gunhOJkRfPcggn9j-VMZPZxnWJTxkhiTgAM1_nsEou3A51sXEGKv44cqNKYDsZ8UjSEcPGspAsKaRF-w3UO_g","choice":0,"signature":"2qCxcblqn2rTaOrahPwCuyktGZdB47UE9-6em1L-2N8xvudzlu46LyNMRKCRExSVj8vr99kk_dorijCPG1beww","stamp":"X1mHDyaEb6T32WLvw9JX7xFonYX4UXxkcfgc1Vz4xf5u3Qh9pQ_VlPhTD4uoXq9Br3nAHDj6DmzbmHSBBSOVDA"},{"pk":"BB4prDLH0IzR6pwWNI-JIKbAZwShtptAOVQ_9V9Pn_PqMv1iPUrZR119xpBHW-jztu2gfuVWlHxltRepxryS5Y0","prefix":"M53yk5Fj8aUA_1W5AetVjN1L5sU4gKPg_hy2XhNEXRg","paper":"gBEUv6IY15e6dUAAtA8VkD4iENu9clvBUOneD6jyuYZoaBe1qK6yt9I9jDBNjJijA5LRV5nioBce2lCuf6KjPrIqLkkiOzskAn_Y_XVn6HVtjqLyDZEarjCYaxpCCAkH8mcnRsUszq07p2VJhj25qse7P4nJLWGZP8B7pHvnOA_uO9bkzSdbz65Ao0fFYtRPEAzBldfRVsrDco8BXBQj1QFikvIWmuKXrvdpcBiASvtWqZ7_-9YLMBJbAQ6j56FzX92GjC2vohGiH7dyvheD-i1P_TZGKrAwkr723FlEcsgHk399BxREyLf7T1a6VOy3g6q6jLJJ_NQw49omt_uM_w","choice":1,"signature":"qw6oYFkMYphojcNG0T2a72k_wqkxwn6I_5X8jnxWXs2otdGNM1zoMoryDFuuSi85mEdkgwont1pn7PDGuMuF_w","stamp":"r3FllxkOMerkOFuOZtUIgEyiLzAGOtrwudOg4XANPp2M7CuLIP_EROdNB7WteYecCCxDwqu1TyoXBikZm0pmBw"},{"pk":"BN05TKCJFRgtAc7zEywQk5_dZj-I4zjWUgfMTrNFgRxAH9pnqOgY3ZvW3l1yAM9yAp8DD--yZrtJ8V5wt-PeJcw","prefix":"Wun0DWM8uFfxh0fun34-f2d8KFpQEcjqBkG7WR1VyR4","paper":"YKvRg5OAmR3uHVw57Zdtiz-zE7mFVqrF8NB59GRcwT0VTtGD6pI_PZ7ANlc9X9yJdDDlQG_rOVRsoqP9ztDiTJ1Ucbq4u68AejybPy-T4h3v2RUEqTNp2ZA3dqHJkBTCaXAmvwncOAIV7uWmQ8cWOp7Grov8JSdC-6SL4wY71di3ioWuUHb6tmWaPWmbjx0ee8dRmTd5eylxrts1mGsNoXySwlX6ewoqU_p2OYnbqfk68AaZmgOda0OJq-X47qE3Hm9xuBI2q8UoAl6U6QhyXMYz90Gjld38NV7QCuyKJAD1VNQ2Dp0_DZLDtOiimu5nZ69LXwHdjbGXIDdQm0meBA","choice":null,"signature":"bv1O_voC4qFdY7zs9RPp7zG19cBNsP3Dh4_VZRrIE2kngX2q7RfWuEnHYaYcB8LWnekYcjGLPCljSc9w7peZnQ","stamp":"QXgSUoOrem4kaslh5n2xks4Qy4rN-jjc0Z7dO-XAQBl-XEBkrdXfzv8F-rA6rGIS60fGUQm-mSv-LY4l4-ydAQ"},{"pk":"BEBzjo77CnL1ajEjM7BGsdzaXa31dbx7ixaF-pr71MtP1XerEedINica7ympSBXl0eNiIxScd7dvnRub08k7BC0","prefix":"Um2duPZ2uh5zkIFrAINXTT8dqIR6VyjrxrlFx1yjaiw","paper":"B69SiHrXx5uZXnaMcxoi2w-Mh0gLpd-K2I0cBEUiCJLV9QaREIn6YGammNY-OaNo9Xe83qpxYiXMVSWK1YddMHULBearQS5i_V7daNVn-Df2L_NEabzulJE8C96gE3V1w0vjPu3kWNzUL7TjhF4s6-XQ1W0Pz8bqEWtlpK1P74RDvXaSdLfNfOmhkV_jxbBdwN26zEW6cDEAd3hBWBp-LY6wawrFk4fRmRYBiFgo-R13QXv7eCpdvtklyB1utL1wDXJOgYkjwB1oUK7oKqqQjyugMcXNVnxNGb2yDnWwKXKtKQ6WvAjrlp0J9EbqmtygUoka5TXhFsOhky48YeTlnw","choice":0,"signature":"pV-gUZAvOjWRJGCW85AEgz9ryJ5sTg5SWydpOJgU8dDVopatcSiFG8w1IAFYB3SX6t2YL6LgAiIFnxq_jzPrbA","stamp":"WQRQBiaSShs8VIfNA6U5KEq7bwL3LPNHtzvaLzxT8oXiljUjNVusUauoASszcELFTl80h8Xq_MtOtsWxNPeCDQ"},{"pk":"BBYeHrOlaWWzhQZWIQHCn0cPpkFKxO0Gs8h_Srx-mCMfP_zLuy9j11H7i9EQAYtIDh_F0SpmKf8wFO0NV3gffjM","prefix":"R9MwTYJgaX2ouKbsxUbCzCegFvm86J-IxuPUJMRnVWo","paper":"LVxWnIFfr3CR-w1itU3GZyoBNznorIP3ZpzpxCngEtx4uFNGaEoIw_x3AUocGbQS5Xa8zfj-IjcPFR3PK7GZ9WjcWtzGW28a8643mbX2mRSLL8RjPrYoDoTMptjkiYS9Q9I-8I5A26eehOsc70YrKeUhAnfxOKVBrhVGq6D08EFIsL7GuRTdvIhyAw8ZCmqPm4R_DHTeI85-es9B6nUOD7K4U3p3R8oFqIsBwNgKLMMAaSdAcDFRfn1uOqrZM_Jd_Y2xITWgVw_2sOhnTa4F1Y_HNlYwhsQp8GZrRqquM9-pMbCrogLmCwRLGBSIVfkmRVJNkix_ae9OvXUebTMkHA","choice":0,"signature":"MZR0GZbJRdqOI6Ur7Erdbh3edf7cGSDVVmMTB3nEl7nPdetEqotHpxMxRS8le71iX7qj05nt1lD6jxqxVHl69A","stamp":"OiAgz2QGrob0cbcUoCauqMBcJl1zHCvwNFi47JM4ye1oar38N8SAGi3CoXKpc3KhMGxQVH9-wibV1Vdj7tdCBA"}]}}],"seals":[{"line":70028,"hash":"43e1c6c2e7defa435bc858e167104e67d295f695aeac57547d38303d9ac89c18","isChanged":false},{"line":70029,"hash":"9a009726bcc3cd43dcaaa4d613f7910138987de30823f4b7deed4b5f5ebf8f93","isChanged":false},{"line":70051,"hash":"c3e759dd26b16fa6bc1979e774088feb5bd9361fae8da2654e30e9ed71fc4559","isChanged":false},{"line":70068,"hash":"c0c1798865edd431f3f5cf88a788f7a6c6d7abc9138cd4d1443b9a3b4d8bb71b","isChanged":false}]}', 0),
	(14, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 112, '2026-12-29 09:59:29.90869+00', '2026-12-29 09:59:29.941677+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0);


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
	(11, 101, '2026-12-29 09:59:26.140542+00', NULL, '2026-12-29 09:59:26.287193+00'),
	(11, 102, '2026-12-29 09:59:26.273993+00', NULL, '2026-12-29 09:59:26.287193+00'),
	(12, 103, '2026-12-29 09:59:26.482459+00', NULL, '2026-12-29 09:59:26.540245+00'),
	(12, 104, '2026-12-29 09:59:26.534175+00', NULL, '2026-12-29 09:59:26.540245+00'),
	(12, 105, '2026-12-29 09:59:26.559464+00', '2026-12-29 09:59:26.565162+00', '2026-12-29 09:59:26.559464+00'),
	(13, 106, '2026-12-29 09:59:26.873676+00', NULL, '2026-12-29 09:59:26.999865+00'),
	(13, 107, '2026-12-29 09:59:26.8952+00', NULL, '2026-12-29 09:59:26.999865+00'),
	(13, 108, '2026-12-29 09:59:26.903612+00', NULL, '2026-12-29 09:59:26.999865+00'),
	(13, 109, '2026-12-29 09:59:26.925855+00', NULL, '2026-12-29 09:59:26.999865+00'),
	(13, 110, '2026-12-29 09:59:26.947788+00', NULL, '2026-12-29 09:59:26.999865+00'),
	(14, 112, '2026-12-29 09:59:29.825865+00', NULL, '2026-12-29 09:59:29.938073+00'),
	(14, 113, '2026-12-29 09:59:29.839964+00', NULL, '2026-12-29 09:59:29.938073+00'),
	(14, 114, '2026-12-29 09:59:29.861732+00', NULL, '2026-12-29 09:59:29.938073+00'),
	(14, 115, '2026-12-29 09:59:29.883846+00', NULL, '2026-12-29 09:59:29.938073+00'),
	(14, 116, '2026-12-29 09:59:29.905581+00', NULL, '2026-12-29 09:59:29.938073+00');


--
-- Data for Name: ballot; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot VALUES
	(4, '\x18267b75ab3c9cbdf650a9f8a3385d4e11816a4461f4fc5ab6f58c09cc07a625', '\x7b22706b223a22424a4476464d33776134533178793543685f4a5043726768336a4b4e54346c4b6b6e4e706874546b37684b544e494f737930417366756c653539474a4e6854365771446b3867454a6b58773845696f572d594166373951222c22707265666978223a22523531536d33563579504b4d3842764579534934365275467031307141584c6f7962616134454261616663222c227061706572223a224a4b59506150614c65546d4b34576764352d32784165435050466d4f6846306c545a416b4e77456334615430315178686f665f646471706a415973424377344d4d457469497a3277572d65714e537959366d364144584e6671415659685457423664476e6f67485659455f764a47624452796658732d396f444a4c7a694130703052626a54756f486b4a7873774339514d4b5f6851315a5043746e513456426569614351656f4f657973435071656a704337533478777359566c5f377742446b77635332337a5f424749307267426942445a377257596b4f62645646326174374434686835386a6c4d516e4f56714d354139376337636f4c3136315655335168436875504459344267766a41624a676e653265333573467a4c76723053627362765876634e45746f44774a71445a70395863706d6d554d505970387a394761694239585f68394278376644717a6b6148453638755267222c2263686f696365223a312c227369676e6174757265223a225737686458316362715f4d5369425a3443584d654934425839347652466b424e4e3762704f4c4178524f474a644777794346706e2d4533546b787738536e307445386d66427545386265305f67343242636261474967227d', '\x4d0c24776b1a256247abc8208f7230b897cfa7b1dfd9235a634d6de975868062e28f818139db0ae30ad842649a7be617c8b6b4fd4d341db5ac3c6f5ce033ee06'),
	(4, '\x4135ddc6cead640a25ba8fd790c405c5dd30a9265672e55a430ce23a49cce7a0', '\x7b22706b223a22424d30326b5776786465416f56575f51576e6a2d6e397773417331315a7244445f506179596b516c7a3577314f4253745f59597a46306c735f7444696c79474a79442d597a53443038387a595672746772726a3848654d222c22707265666978223a22784d4f2d383677333162675676346f53586636714e5f4956307744306534334e5f745a4d656e6572546b41222c227061706572223a2243444c5336324852595f484e4f594b2d786f7a4133786c6c6443395832716f6542564f5071446a3934344a4a5655365878724758476e51715344575341346f7068697455587070377742383756324755794177515469354c64765463714e4f4945755f697446346745484e72715755556c446471457941496d704873736452665f67784f6d7235586950484e464e34616a67664548794f546c766237366741554c4c426c4b5151425a446e546a61434e52627479445247794333314945322d706e4571594c754f776a5243695f504354307779684a707745556348796a73645658367457662d782d5a59336b6a50387071304155483669394a6a4b43593971542d67756e684f4a6b5266506367676e396a2d564d5a505a786e574a54786b68695467414d315f6e73456f7533413531735845474b76343463714e4b5944735a38556a5345635047737041734b6152462d7733554f5f67222c2263686f696365223a302c227369676e6174757265223a223271437863626c716e327254614f72616850774375796b74475a644234375545392d36656d314c2d324e38787675647a6c7534364c794e4d524b4352457853566a38767239396b6b5f646f72696a4350473162657777227d', '\x5f59870f26846fa4f7d962efc3d257ef11689d85f8517c6471f81cd55cf8c5fe6edd087da50fd594f8530f8ba85eaf41af79c01c38fa0e6cdb9874810523950c'),
	(4, '\x8d754b07696c4160816aab3d3b228ee2de44dd15dec60bfc4626c7813f27bd44', '\x7b22706b223a224242347072444c4830497a52367077574e492d4a494b62415a775368747074414f56515f395639506e5f50714d7631695055725a5231313978704248572d6a7a74753267667556576c48786c7452657078727953355930222c22707265666978223a224d3533796b35466a386155415f315735416574566a4e314c35735534674b50675f68793258684e45585267222c227061706572223a2267424555763649593135653664554141744138566b443469454e7539636c7642554f6e6544366a7975595a6f61426531714b3679743949396a44424e6a4a696a41354c5256356e696f426365326c437566364b6a507249714c6b6b694f7a736b416e5f595f58566e364856746a714c79445a4561726a43596178704343416b48386d636e527355737a7130377032564a686a32357173653750346e4a4c57475a503842377048766e4f415f754f39626b7a5364627a3635416f3066465974525045417a426c64665256737244636f38425842516a315146696b7649576d754b58727664706342694153767457715a375f2d39594c4d424a624151366a3536467a583932476a4332766f68476948376479766865442d6931505f545a474b7241776b72373233466c45637367486b33393942785245794c663754316136564f7933673671366a4c4a4a5f4e517734396f6d745f754d5f77222c2263686f696365223a312c227369676e6174757265223a227177366f59466b4d5970686f6a634e473054326137326b5f77716b78776e36495f3558386a6e78575873326f7464474e4d317a6f4d6f727944467575536938356d45646b67776f6e7431706e37504447754d75465f77227d', '\xaf716597190e31eae4385b8e66d508804ca22f30063adaf0b9d3a0e1700d3e9d8cec2b8b20ffc444e74d07b5ad79879c082c43c2abb54f2a170629199b4a6607'),
	(4, '\x94696842ab3d042b4e9163db89c6445417fa7a8b8eb92698dded186b1466f9d0', '\x7b22706b223a22424e3035544b434a465267744163377a457977516b355f645a6a2d49347a6a575567664d54724e46675278414839706e714f6759335a7657336c3179414d397941703844442d2d795a72744a38563577742d50654a6377222c22707265666978223a2257756e3044574d3875466678683066756e33342d663264384b46705145636a71426b473757523156795234222c227061706572223a22594b765267354f416d52337548567735375a6474697a2d7a45376d4656717246384e42353947526377543056547447443670495f505a37414e6c63395839794a6444446c51475f724f5652736f7150397a744469544a31556362713475363841656a796250792d54346833763252554571544e70325a41336471484a6b4254436158416d76776e634f4149563775576d513863574f703747726f76384a5364432d36534c3477593731646933696f577555486236746d576150576d626a783065653864526d54643565796c78727473316d47734e6f587953776c583665776f71555f70324f596e6271666b363841615a6d674f6461304f4a712d583437714533486d3978754249327138556f416c365536516879584d597a3930476a6c6433384e5637514375794b4a414431564e51324470305f445a4c44744f69696d75356e5a36394c587748646a624758494464516d306d654241222c2263686f696365223a6e756c6c2c227369676e6174757265223a226276314f5f766f433471466459377a7339525070377a47313963424e7350334468345f565a52724945326b6e675832713752665775456e485961596342384c576e656b59636a474c50436c6a536339773770655a6e51227d', '\x4178125283ab7a6e246ac961e67db192ce10cb8acdfa38dcd19edd3be5c040197e5c4064add5dfceff05fab03aac6212eb47c65109be992bfe2d8e25e3ec9d01'),
	(4, '\xa05f0d5bb532b515738d7dc56738adc65920f9d3278a87c76a86d3ea94f8f1a8', '\x7b22706b223a224245427a6a6f3737436e4c31616a456a4d37424773647a615861333164627837697861462d707237314d745031586572456564494e69636137796d705342586c30654e6949785363643764766e52756230386b37424330222c22707265666978223a22556d326475505a327568357a6b49467241494e58545438647149523656796a7278726c467831796a616977222c227061706572223a2242363953694872587835755a586e614d63786f6932772d4d6830674c70642d4b3249306342455569434a4c563951615245496e365947616d6d4e592d4f614e6f39586538337170785969584d5653574b315964644d48554c42656172515335695f563764614e566e2d4466324c5f4e4561627a756c4a453843393667453356317730766a5075336b574e7a554c37546a68463473362d5851315730507a3862714557746c704b31503734524476586153644c664e664f6d686b565f6a78624264774e32367a45573663444541643368425742702d4c593677617772466b3466526d5259426946676f2d523133515876376543706476746b6c79423175744c317744584a4f67596b6a7742316f554b376f4b7171516a7975674d63584e566e784e47623279446e57774b584b744b51365776416a726c70304a394562716d747967556f6b613554586846734f686b7934385965546c6e77222c2263686f696365223a302c227369676e6174757265223a2270562d67555a41764f6a57524a47435738354145677a3972794a357354673553577964704f4a6755386444566f70617463536946473877314941465942335358367432594c364c67416949466e78715f6a7a50726241227d', '\x5904500626924a1b3c5487cd03a539284abb6f02f72cf347b73bda2f3c53f285e2963523355bac51aba8012b337042c54e5f3487c5eafccb4eb6c5b134f7820d'),
	(4, '\xc8a49ec9cde740b308e45b98060d7e6de93728159cac0ef4bc7c63d6bc7d92ac', '\x7b22706b223a224242596548724f6c6157577a68515a57495148436e306350706b464b784f30477338685f5372782d6d434d66505f7a4c7579396a31314837693945514159744944685f463053706d4b663877464f304e56336766666a4d222c22707265666978223a2252394d7754594a676158326f754b6273785562437a43656746766d38364a2d49787550554a4d526e56576f222c227061706572223a224c5678576e494666723343522d773169745533475a796f424e7a6e6f724950335a707a7078436e674574783475464e4761456f49775f783341556f6347625153355861387a666a2d496a6350465233504b37475a39576a6357747a4757323861383634336d6258326d52534c4c38526a5072596f446f544d70746a6b695953395139492d3849354132366565684f7363373059724b655568416e66784f4b5642726856477136443038454649734c374775525464764968794177385a436d71506d34525f444854654938352d65733942366e554f44374b345533703352386f4671497342774e674b4c4d4d416153644163444652666e31754f71725a4d5f4a645f5932784954576756775f32734f686e5461344631595f484e6c59776873517038475a72527171754d392d704d6243726f674c6d4377524c4742534956666b6d52564a4e6b69785f6165394f7658556562544d6b4841222c2263686f696365223a302c227369676e6174757265223a224d5a5230475a624a5264714f4936557237457264626833656466376347534456566d4d5442336e456c376e5064657445716f744870784d785253386c653731695837716a30356e74316c44366a78717856486c363941227d', '\x3a2020cf6406ae86f471b714a026aea8c05c265d731c2bf03458b8ec9338c9ed686abdfc37c4801a2dc2a172a97372a1306c50547f7ec226d5d55763eed74204');


--
-- Data for Name: ballot_key; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot_key VALUES
	(4, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100a060b0ed7f7e1044f67d80e189d0a11b362abf3c068bf613e9b59e93c7b1b1ba8d1c6e0402cf32839c28a7b2c484edecd43dfa10991caa98e483c46a6b6924d06afeeccd568ad9a06bf000bccdd0e8639dc1fb4cfe028366919ffb355380b63a14724d6f5f50de193182d2d03e53b256c064329ff6751112c9b7ac9de28e19a2be314d7761a63c2c3f4b02b25c532e2dbb51491981e1cd02c4fb517ef25745a155f67f422a77b3813746a760efff1184c13067eb08d6613fa40151123ba173eb3cdf988e3f817d3cd5a4b940fddb2ae153c507784a88790a3e5ede472cf355c98fc708574787e4367dce6af47027f4f128428edac96be86e80ffe978111113ad0203010001', NULL, '\x302a300506032b6570032100aa148faaee47254aad45229e43b19a1de73c0eae700896b7642cc4d462d7d290', NULL),
	(5, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100f41e044aaa3fbee9ee883d3a71ea1fddb962f4cdd04c005baff820c5f055ab86280b206b78ff7dfb7e40fe828d63c36eb675a38cd377649116bd22bc0d87aa41bcc13a884c84a72db4d861c4066352a8bf3cc263c374d1d0d4b1447b5eaf6fcac60abb59feeee77cb0f543a05528a26f64356a54459594bef02b78c203e7863f6a934beccda6f4a8e981e8ea92bf9fef8b71c7c6de2212876fe6be0b6b12b748a1b848da0dd7e28cf54850c3d8d1063c516911579e40d4608a4254da92f349e87f6cc8071e1ae0c9b4eaa5b0a227ee3ae1498806d3c0325fb7c6146c9879b9c2ce08f64e2b1784057df5a043a1ab9aa7a92c6c73c61bac94b7099226f264ca090203010001', '\x308204bf020100300d06092a864886f70d0101010500048204a9308204a50201000282010100f41e044aaa3fbee9ee883d3a71ea1fddb962f4cdd04c005baff820c5f055ab86280b206b78ff7dfb7e40fe828d63c36eb675a38cd377649116bd22bc0d87aa41bcc13a884c84a72db4d861c4066352a8bf3cc263c374d1d0d4b1447b5eaf6fcac60abb59feeee77cb0f543a05528a26f64356a54459594bef02b78c203e7863f6a934beccda6f4a8e981e8ea92bf9fef8b71c7c6de2212876fe6be0b6b12b748a1b848da0dd7e28cf54850c3d8d1063c516911579e40d4608a4254da92f349e87f6cc8071e1ae0c9b4eaa5b0a227ee3ae1498806d3c0325fb7c6146c9879b9c2ce08f64e2b1784057df5a043a1ab9aa7a92c6c73c61bac94b7099226f264ca090203010001028201000567b92400e33aa5705cf27d5118fde76fcee69c8936dd96c3ba647360bcd34555ad0bcb38998a05796ead93f9d6df27cf4dd61d863cbe3967ca96190074173eaf93f1b6237acb3ed588f6320271ccc0d790c28a4f8e1b1ece1b9cb54498be0aa2a6effad6a61d58a326064c016d1ace0933aec68781e6458ba26c60f9c4f4b1aa4d207465d71b9ab010f10ebb901e3c9ff38d7a40e765eff6fcbe23bd0c60b3bf0aa6d38835c653271f1576d479ff8954932553d8fba3cd9332f5371c8cced3f5481ef455df5b7545cd6e6bfd984191a250374f8edc370f9ff0945674a42863a170492e7f189ff3af3d47310b928cd1f780ca9c7941ffbf40520d1e2f55868102818100fcc0de516aadc9fd8c067b24c24c22b7f29a5194ff84a1c0623413c441c4cbeb93e3a7525051ec5208c2835f2696b33ef137249842950abfbdbb94a127e4aec16d29fd11f8b1a8c378fd337260e0ef29abf0da76a2f62787126aee4fa0232b230fde15b49c2b412e4fd2848c67961ef0c164b9fc0e32e033f0c77bca3fc6d26102818100f740c001e768c2c291bfe4741c8c815678e576d42d64e42dd489850e9f1d066bf8a4a6a633872c479e2b4467048a191a1cbcad53909dc3cdbff5a98ad756c3ce27ae865b3c02ed25b6c8c3c313bc521759d21eab58ae9b0b10e64fb04ce49172dff75c187123c9f999d4477fa05628cb8acc2cf5f36b8168c116b30cd2fce8a902818100c135e63cb2a1db10b8e3936b0c240b3e367404fd333e7e2f84626ee1cdacd47d66f5d5c834a20b56c25f7ef1539c4bb547cb716bfb29d7a7af301f73f9fcf421e482fe73a87a9699a67957c48d8e2504e3ed1ff324abaa97b45a8d85ccd2557d5df9d4f9d58fb329e5d6f580270738ebadca83e9cc28d3fea086bd7863bc66c102818100c4730edbb468792e2cada1af5bab8b6c103c8950860cbe7b677e2858f8b51010238b76d960e18a9e109ee20754050172ccd860829fc9a9f4450bc43c8b61e5cb5b9e002467271013420a7bf7f82b4db23dec83efb25370deb6fbb6df26090943938daeffc08d26020a662eb4c9c90b3ac5b9fa1324e80af7174b98d19ca5d39902818100da3c545a93166ade1b5adda1504b65ec01c58efd65a2a6129f7d2116a091978c4a98ef8aff75cdf0af7489928499a3a3a7c646eb9098cf50a83f12f9211b9ce4389573346670e348a5a6e33394ab68df633f49eb8f060eab7b1cab7877279f4400b8566f60c26f21b64d55141575d6ddc6f400318bec8e62967e732f463bf1d4', '\x302a300506032b657003210041493a34c1840b1cc86c6b16b0131bae2f9463656f7898b16ece09ffd0ede686', '\x302e020100300506032b657004220420dae83be332a853f93e229bbf44d731cd275cc9a8fe0385871840af0a9787f8c1');


--
-- Data for Name: ban; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ban VALUES
	(12, 105, 103, '2026-12-29 09:59:26.565162+00');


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
	('eb27f4dc-d7e0-4f14-b8a5-cafe34ad50bf', '\xf9e003db294c4828ac816fc84334c745338b7b40a2484105ba626a1c2aa8bd89');


--
-- Data for Name: code_tries; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(11, 101, 'ask-1', '2026-12-29 09:59:26.287193+00'),
	(11, 101, 'ask-2', '2026-12-29 09:59:26.319711+00'),
	(11, 101, 'ask-3', '2026-12-29 09:59:26.35146+00'),
	(12, 103, 'ask-4', '2026-12-29 09:59:26.540245+00'),
	(12, 103, 'ask-5', '2026-12-29 09:59:26.565162+00'),
	(12, 103, 'ask-6', '2026-12-29 09:59:26.581513+00'),
	(12, 103, 'ask-7', '2026-12-29 09:59:26.597885+00'),
	(13, 106, 'ask-9', '2026-12-29 09:59:26.957382+00'),
	(13, 106, 'ask-10', '2026-12-29 09:59:26.986902+00'),
	(13, 106, 'ask-11', '2026-12-29 09:59:26.999865+00'),
	(13, 106, 'ask-12', '2026-12-29 09:59:27.051481+00'),
	(13, 106, 'ask-13', '2026-12-29 09:59:27.063642+00'),
	(13, 107, 'ask-14', '2026-12-29 09:59:27.080273+00'),
	(13, 106, 'ask-15', '2026-12-29 09:59:27.097002+00'),
	(13, 106, 'ask-16', '2026-12-29 09:59:27.110971+00'),
	(13, 106, 'ask-17', '2026-12-29 09:59:27.133621+00'),
	(13, 106, 'ask-18', '2026-12-29 09:59:27.176942+00'),
	(13, 107, 'ask-19', '2026-12-29 09:59:27.187709+00'),
	(13, 108, 'ask-20', '2026-12-29 09:59:27.204039+00'),
	(13, 109, 'ask-21', '2026-12-29 09:59:27.22495+00'),
	(13, 110, 'ask-22', '2026-12-29 09:59:27.237044+00'),
	(13, 106, 'ask-23', '2026-12-29 09:59:27.256114+00'),
	(13, 106, 'ask-24', '2026-12-29 09:59:27.425087+00'),
	(13, 106, 'ask-31', '2026-12-29 09:59:27.575848+00'),
	(13, 106, 'ask-32', '2026-12-29 09:59:29.678027+00'),
	(14, 112, 'ask-33', '2026-12-29 09:59:29.90869+00'),
	(14, 112, 'ask-34', '2026-12-29 09:59:29.92337+00'),
	(14, 112, 'ask-35', '2026-12-29 09:59:29.938073+00'),
	(14, 112, 'ask-36', '2026-12-29 09:59:29.961958+00'),
	(14, 112, 'ask-37', '2026-12-29 09:59:30.124959+00'),
	(14, 112, 'ask-44', '2026-12-29 09:59:30.251681+00');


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
	(1, 'plan', 13, '2026-12-29 09:59:32.289599+00', NULL);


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
	(13, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-29 09:59:26.986902+00', '[]', NULL, NULL, NULL, NULL, NULL),
	(14, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-29 09:59:29.92337+00', '[]', NULL, NULL, NULL, NULL, NULL);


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
	(13, 70052, 'digest', '{"digest":"c3e7-59dd-26b1-6fa6-bc19-79e7-7408-8feb"}'),
	(13, 70053, 'pollOpened', '{"question":"Discharge the board?"}'),
	(13, 70054, 'census', '{"here":6,"entitled":6,"percent":100,"represented":1,"needed":3,"quorum":"met"}'),
	(13, 70055, 'byMajority', '{"number":2,"electors":6,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(13, 70056, 'papersKey', '{"number":2,"key":"2795-9bcb-b7fa-9f47-7731-38c5-8b13-7be0"}'),
	(13, 70057, 'stampsKey', '{"number":2,"key":"6f98-6b3e-7303-530f-dde9-7f9e-b168-53d4"}'),
	(13, 70058, 'votesHeld', '{"people":[{"name":"Member 107","votes":1}]}'),
	(13, 70059, 'urnOpened', '{"number":2,"papers":6}'),
	(13, 70060, 'pollEnded', '{}'),
	(13, 70061, 'tally', '{"answer":"Yes","votes":3}'),
	(13, 70062, 'tally', '{"answer":"No","votes":2}'),
	(13, 70063, 'tally', '{"answer":"Abstain","votes":0}'),
	(13, 70064, 'blanks', '{"number":2,"papers":1}'),
	(13, 70065, 'turnout', '{"number":2,"silent":0,"electors":6}'),
	(13, 70066, 'carried', '{"yes":3,"of":5,"percent":60,"needed":3,"base":"decided","abstain":0}'),
	(13, 70067, 'listRoot', '{"number":2,"root":"e07a-8f9f-4638-3503-882e-f3a1-71c8-fec9-4453-84a3-174e-bb2a-965c-13f7-d0d9-b171","ballots":6,"papers":6}'),
	(13, 70068, 'voteFingerprint', '{"digest":"276e-3a44-ad3f-41dd-2be2-ebb7-3359-d5b3"}'),
	(13, 70069, 'minutesFingerprint', '{"digest":"4c96-07db-0a4a-0f00-5138-edd2-e19b-82a0"}'),
	(13, 70070, 'finished', '{}'),
	(13, 70071, 'digest', '{"digest":"c0c1-7988-65ed-d431-f3f5-cf88-a788-f7a6"}'),
	(13, 70072, 'digest', '{"digest":"3483-339c-cbfd-efc2-a270-00c7-0f24-74ff"}'),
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
	(14, 70088, 'papersKey', '{"number":1,"key":"b2dc-2573-38f2-1ad0-f64d-ee4a-39c6-7ca3"}'),
	(14, 70089, 'stampsKey', '{"number":1,"key":"ae61-7013-ea82-4c10-e597-2c24-ff70-59e9"}'),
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
	(1, 13, 111, 107, 'chair', 'By letter', 106, '2026-12-29 09:59:27.051481+00', NULL, NULL, false, false),
	(2, 14, 117, 113, 'chair', 'By letter', 112, '2026-12-29 09:59:29.961958+00', NULL, NULL, false, false);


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
	(1, '2026-12-29 09:59:25.608983+00'),
	(2, '2026-12-29 09:59:25.608983+00'),
	(3, '2026-12-29 09:59:25.608983+00'),
	(4, '2026-12-29 09:59:25.608983+00'),
	(5, '2026-12-29 09:59:25.608983+00'),
	(6, '2026-12-29 09:59:25.608983+00'),
	(7, '2026-12-29 09:59:25.608983+00'),
	(8, '2026-12-29 09:59:25.608983+00'),
	(9, '2026-12-29 09:59:25.608983+00'),
	(10, '2026-12-29 09:59:25.608983+00'),
	(11, '2026-12-29 09:59:25.608983+00'),
	(12, '2026-12-29 09:59:25.608983+00'),
	(13, '2026-12-29 09:59:25.608983+00'),
	(14, '2026-12-29 09:59:25.608983+00'),
	(15, '2026-12-29 09:59:25.608983+00'),
	(16, '2026-12-29 09:59:25.608983+00'),
	(17, '2026-12-29 09:59:25.608983+00'),
	(18, '2026-12-29 09:59:25.608983+00'),
	(19, '2026-12-29 09:59:25.608983+00'),
	(20, '2026-12-29 09:59:25.608983+00'),
	(21, '2026-12-29 09:59:25.608983+00'),
	(22, '2026-12-29 09:59:25.608983+00'),
	(23, '2026-12-29 09:59:25.608983+00'),
	(24, '2026-12-29 09:59:25.608983+00'),
	(25, '2026-12-29 09:59:25.608983+00'),
	(26, '2026-12-29 09:59:25.608983+00'),
	(27, '2026-12-29 09:59:25.608983+00'),
	(28, '2026-12-29 09:59:25.608983+00'),
	(29, '2026-12-29 09:59:25.608983+00'),
	(30, '2026-12-29 09:59:25.608983+00'),
	(31, '2026-12-29 09:59:25.608983+00'),
	(32, '2026-12-29 09:59:25.608983+00'),
	(33, '2026-12-29 09:59:25.608983+00'),
	(34, '2026-12-29 09:59:25.608983+00'),
	(35, '2026-12-29 09:59:25.608983+00'),
	(36, '2026-12-29 09:59:25.608983+00'),
	(37, '2026-12-29 09:59:25.608983+00'),
	(38, '2026-12-29 09:59:25.608983+00'),
	(39, '2026-12-29 09:59:25.608983+00'),
	(40, '2026-12-29 09:59:25.608983+00'),
	(41, '2026-12-29 09:59:25.608983+00'),
	(42, '2026-12-29 09:59:25.608983+00'),
	(43, '2026-12-29 09:59:25.608983+00'),
	(44, '2026-12-29 09:59:25.608983+00'),
	(45, '2026-12-29 09:59:25.608983+00'),
	(46, '2026-12-29 09:59:25.608983+00'),
	(47, '2026-12-29 09:59:25.608983+00'),
	(48, '2026-12-29 09:59:25.608983+00'),
	(49, '2026-12-29 09:59:25.608983+00'),
	(50, '2026-12-29 09:59:25.608983+00'),
	(51, '2026-12-29 09:59:25.608983+00'),
	(52, '2026-12-29 09:59:25.608983+00'),
	(53, '2026-12-29 09:59:25.608983+00'),
	(54, '2026-12-29 09:59:25.608983+00'),
	(55, '2026-12-29 09:59:25.608983+00'),
	(56, '2026-12-29 09:59:25.608983+00'),
	(57, '2026-12-29 09:59:25.608983+00'),
	(58, '2026-12-29 09:59:25.608983+00'),
	(59, '2026-12-29 09:59:25.608983+00'),
	(60, '2026-12-29 09:59:25.608983+00'),
	(61, '2026-12-29 09:59:25.608983+00'),
	(62, '2026-12-29 09:59:25.608983+00'),
	(63, '2026-12-29 09:59:25.608983+00'),
	(64, '2026-12-29 09:59:25.608983+00'),
	(65, '2026-12-29 09:59:25.608983+00'),
	(66, '2026-12-29 09:59:25.608983+00'),
	(67, '2026-12-29 09:59:25.608983+00'),
	(68, '2026-12-29 09:59:25.608983+00'),
	(69, '2026-12-29 09:59:25.608983+00'),
	(70, '2026-12-29 09:59:25.608983+00'),
	(71, '2026-12-29 09:59:25.608983+00'),
	(72, '2026-12-29 09:59:25.608983+00'),
	(73, '2026-12-29 09:59:25.608983+00'),
	(74, '2026-12-29 09:59:25.608983+00'),
	(75, '2026-12-29 09:59:25.608983+00'),
	(76, '2026-12-29 09:59:25.608983+00'),
	(77, '2026-12-29 09:59:25.608983+00'),
	(78, '2026-12-29 09:59:25.608983+00'),
	(79, '2026-12-29 09:59:25.608983+00'),
	(80, '2026-12-29 09:59:25.608983+00'),
	(81, '2026-12-29 09:59:25.608983+00'),
	(82, '2026-12-29 09:59:25.608983+00'),
	(83, '2026-12-29 09:59:25.608983+00'),
	(84, '2026-12-29 09:59:25.608983+00'),
	(85, '2026-12-29 09:59:25.608983+00'),
	(86, '2026-12-29 09:59:25.608983+00'),
	(87, '2026-12-29 09:59:25.608983+00'),
	(88, '2026-12-29 09:59:25.608983+00'),
	(89, '2026-12-29 09:59:25.608983+00'),
	(90, '2026-12-29 09:59:25.608983+00'),
	(91, '2026-12-29 09:59:25.608983+00'),
	(92, '2026-12-29 09:59:25.608983+00'),
	(93, '2026-12-29 09:59:25.608983+00'),
	(94, '2026-12-29 09:59:25.608983+00'),
	(95, '2026-12-29 09:59:25.608983+00'),
	(96, '2026-12-29 09:59:25.608983+00'),
	(97, '2026-12-29 09:59:25.608983+00'),
	(98, '2026-12-29 09:59:25.608983+00'),
	(99, '2026-12-29 09:59:25.608983+00'),
	(100, '2026-12-29 09:59:25.608983+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(13, 1, 70070, '{"attendance":[{"id":106,"isEntitled":true,"name":"Member 106","stays":[{"came":"2026-12-29T10:59:26+01:00","via":null,"went":null}]},{"id":107,"isEntitled":true,"name":"Member 107","stays":[{"came":"2026-12-29T10:59:26+01:00","via":null,"went":null}]},{"id":108,"isEntitled":true,"name":"Member 108","stays":[{"came":"2026-12-29T10:59:26+01:00","via":null,"went":null}]},{"id":109,"isEntitled":true,"name":"Member 109","stays":[{"came":"2026-12-29T10:59:26+01:00","via":null,"went":null}]},{"id":110,"isEntitled":true,"name":"Member 110","stays":[{"came":"2026-12-29T10:59:26+01:00","via":null,"went":null}]}],"chairs":["Member 106"],"entitled":6,"finished":"2026-12-29T10:59:29+01:00","format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"other","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"planned","text":"Of last year","title":"Accounts"}],"key":"MCowBQYDK2VwAyEA0BRwMP-p8gdJG7fR1ujhJbT6s8BQUvgsyWEVqfGYjcQ","mandates":[{"ended":null,"given":"2026-12-29T10:59:27+01:00","holder":"Member 107","note":"By letter","principal":"Member 111","source":"chair"}],"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-29T10:59:26+01:00","timezone":"Europe/Paris"},"officers":[{"name":"Member 107","role":"secretary"}],"offices":[{"from":"2026-12-29T10:59:27+01:00","name":"Member 107","role":"secretary","to":null}],"opened":"2026-12-29T10:59:26+01:00","opening":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":106,"name":"Member 106"},"closes":"2026-12-29T11:04:27+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":1,"of":5,"tally":[4,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-29T10:59:27+01:00","ending":"ended","id":3,"item":null,"opened":"2026-12-29T10:59:27+01:00","present":6,"question":"Accept the accounts?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[4,1,0],"voters":5,"votes":[{"answer":0,"by":null,"id":106,"name":"Member 106"},{"answer":0,"by":null,"id":107,"name":"Member 107"},{"answer":0,"by":null,"id":108,"name":"Member 108"},{"answer":0,"by":null,"id":109,"name":"Member 109"},{"answer":1,"by":null,"id":110,"name":"Member 110"}]},{"answers":["Yes","No","Abstain"],"ballots":{"answers":["Yes","No","Abstain"],"ballots":[{"choice":1,"paper":"JKYPaPaLeTmK4Wgd5-2xAeCPPFmOhF0lTZAkNwEc4aT01Qxhof_ddqpjAYsBCw4MMEtiIz2wW-eqNSyY6m6ADXNfqAVYhTWB6dGnogHVYE_vJGbDRyfXs-9oDJLziA0p0RbjTuoHkJxswC9QMK_hQ1ZPCtnQ4VBeiaCQeoOeysCPqejpC7S4xwsYVl_7wBDkwcS23z_BGI0rgBiBDZ7rWYkObdVF2at7D4hh58jlMQnOVqM5A97c7coL161VU3QhChuPDY4BgvjAbJgne2e35sFzLvr0SbsbvXvcNEtoDwJqDZp9XcpmmUMPYp8z9GaiB9X_h9Bx7fDqzkaHE68uRg","pk":"BJDvFM3wa4S1xy5Ch_JPCrgh3jKNT4lKknNphtTk7hKTNIOsy0Asfule59GJNhT6WqDk8gEJkXw8EioW-YAf79Q","prefix":"R51Sm3V5yPKM8BvEySI46RuFp10qAXLoybaa4EBaafc","signature":"W7hdX1cbq_MSiBZ4CXMeI4BX94vRFkBNN7bpOLAxROGJdGwyCFpn-E3Tkxw8Sn0tE8mfBuE8be0_g42BcbaGIg","stamp":"TQwkd2saJWJHq8ggj3IwuJfPp7Hf2SNaY01t6XWGgGLij4GBOdsK4wrYQmSae-YXyLa0_U00HbWsPG9c4DPuBg"},{"choice":0,"paper":"CDLS62HRY_HNOYK-xozA3xlldC9X2qoeBVOPqDj944JJVU6XxrGXGnQqSDWSA4ophitUXpp7wB87V2GUyAwQTi5LdvTcqNOIEu_itF4gEHNrqWUUlDdqEyAImpHssdRf_gxOmr5XiPHNFN4ajgfEHyOTlvb76gAULLBlKQQBZDnTjaCNRbtyDRGyC31IE2-pnEqYLuOwjRCi_PCT0wyhJpwEUcHyjsdVX6tWf-x-ZY3kjP8pq0AUH6i9JjKCY9qT-gunhOJkRfPcggn9j-VMZPZxnWJTxkhiTgAM1_nsEou3A51sXEGKv44cqNKYDsZ8UjSEcPGspAsKaRF-w3UO_g","pk":"BM02kWvxdeAoVW_QWnj-n9wsAs11ZrDD_PayYkQlz5w1OBSt_YYzF0ls_tDilyGJyD-YzSD088zYVrtgrrj8HeM","prefix":"xMO-86w31bgVv4oSXf6qN_IV0wD0e43N_tZMenerTkA","signature":"2qCxcblqn2rTaOrahPwCuyktGZdB47UE9-6em1L-2N8xvudzlu46LyNMRKCRExSVj8vr99kk_dorijCPG1beww","stamp":"X1mHDyaEb6T32WLvw9JX7xFonYX4UXxkcfgc1Vz4xf5u3Qh9pQ_VlPhTD4uoXq9Br3nAHDj6DmzbmHSBBSOVDA"},{"choice":1,"paper":"gBEUv6IY15e6dUAAtA8VkD4iENu9clvBUOneD6jyuYZoaBe1qK6yt9I9jDBNjJijA5LRV5nioBce2lCuf6KjPrIqLkkiOzskAn_Y_XVn6HVtjqLyDZEarjCYaxpCCAkH8mcnRsUszq07p2VJhj25qse7P4nJLWGZP8B7pHvnOA_uO9bkzSdbz65Ao0fFYtRPEAzBldfRVsrDco8BXBQj1QFikvIWmuKXrvdpcBiASvtWqZ7_-9YLMBJbAQ6j56FzX92GjC2vohGiH7dyvheD-i1P_TZGKrAwkr723FlEcsgHk399BxREyLf7T1a6VOy3g6q6jLJJ_NQw49omt_uM_w","pk":"BB4prDLH0IzR6pwWNI-JIKbAZwShtptAOVQ_9V9Pn_PqMv1iPUrZR119xpBHW-jztu2gfuVWlHxltRepxryS5Y0","prefix":"M53yk5Fj8aUA_1W5AetVjN1L5sU4gKPg_hy2XhNEXRg","signature":"qw6oYFkMYphojcNG0T2a72k_wqkxwn6I_5X8jnxWXs2otdGNM1zoMoryDFuuSi85mEdkgwont1pn7PDGuMuF_w","stamp":"r3FllxkOMerkOFuOZtUIgEyiLzAGOtrwudOg4XANPp2M7CuLIP_EROdNB7WteYecCCxDwqu1TyoXBikZm0pmBw"},{"choice":null,"paper":"YKvRg5OAmR3uHVw57Zdtiz-zE7mFVqrF8NB59GRcwT0VTtGD6pI_PZ7ANlc9X9yJdDDlQG_rOVRsoqP9ztDiTJ1Ucbq4u68AejybPy-T4h3v2RUEqTNp2ZA3dqHJkBTCaXAmvwncOAIV7uWmQ8cWOp7Grov8JSdC-6SL4wY71di3ioWuUHb6tmWaPWmbjx0ee8dRmTd5eylxrts1mGsNoXySwlX6ewoqU_p2OYnbqfk68AaZmgOda0OJq-X47qE3Hm9xuBI2q8UoAl6U6QhyXMYz90Gjld38NV7QCuyKJAD1VNQ2Dp0_DZLDtOiimu5nZ69LXwHdjbGXIDdQm0meBA","pk":"BN05TKCJFRgtAc7zEywQk5_dZj-I4zjWUgfMTrNFgRxAH9pnqOgY3ZvW3l1yAM9yAp8DD--yZrtJ8V5wt-PeJcw","prefix":"Wun0DWM8uFfxh0fun34-f2d8KFpQEcjqBkG7WR1VyR4","signature":"bv1O_voC4qFdY7zs9RPp7zG19cBNsP3Dh4_VZRrIE2kngX2q7RfWuEnHYaYcB8LWnekYcjGLPCljSc9w7peZnQ","stamp":"QXgSUoOrem4kaslh5n2xks4Qy4rN-jjc0Z7dO-XAQBl-XEBkrdXfzv8F-rA6rGIS60fGUQm-mSv-LY4l4-ydAQ"},{"choice":0,"paper":"B69SiHrXx5uZXnaMcxoi2w-Mh0gLpd-K2I0cBEUiCJLV9QaREIn6YGammNY-OaNo9Xe83qpxYiXMVSWK1YddMHULBearQS5i_V7daNVn-Df2L_NEabzulJE8C96gE3V1w0vjPu3kWNzUL7TjhF4s6-XQ1W0Pz8bqEWtlpK1P74RDvXaSdLfNfOmhkV_jxbBdwN26zEW6cDEAd3hBWBp-LY6wawrFk4fRmRYBiFgo-R13QXv7eCpdvtklyB1utL1wDXJOgYkjwB1oUK7oKqqQjyugMcXNVnxNGb2yDnWwKXKtKQ6WvAjrlp0J9EbqmtygUoka5TXhFsOhky48YeTlnw","pk":"BEBzjo77CnL1ajEjM7BGsdzaXa31dbx7ixaF-pr71MtP1XerEedINica7ympSBXl0eNiIxScd7dvnRub08k7BC0","prefix":"Um2duPZ2uh5zkIFrAINXTT8dqIR6VyjrxrlFx1yjaiw","signature":"pV-gUZAvOjWRJGCW85AEgz9ryJ5sTg5SWydpOJgU8dDVopatcSiFG8w1IAFYB3SX6t2YL6LgAiIFnxq_jzPrbA","stamp":"WQRQBiaSShs8VIfNA6U5KEq7bwL3LPNHtzvaLzxT8oXiljUjNVusUauoASszcELFTl80h8Xq_MtOtsWxNPeCDQ"},{"choice":0,"paper":"LVxWnIFfr3CR-w1itU3GZyoBNznorIP3ZpzpxCngEtx4uFNGaEoIw_x3AUocGbQS5Xa8zfj-IjcPFR3PK7GZ9WjcWtzGW28a8643mbX2mRSLL8RjPrYoDoTMptjkiYS9Q9I-8I5A26eehOsc70YrKeUhAnfxOKVBrhVGq6D08EFIsL7GuRTdvIhyAw8ZCmqPm4R_DHTeI85-es9B6nUOD7K4U3p3R8oFqIsBwNgKLMMAaSdAcDFRfn1uOqrZM_Jd_Y2xITWgVw_2sOhnTa4F1Y_HNlYwhsQp8GZrRqquM9-pMbCrogLmCwRLGBSIVfkmRVJNkix_ae9OvXUebTMkHA","pk":"BBYeHrOlaWWzhQZWIQHCn0cPpkFKxO0Gs8h_Srx-mCMfP_zLuy9j11H7i9EQAYtIDh_F0SpmKf8wFO0NV3gffjM","prefix":"R9MwTYJgaX2ouKbsxUbCzCegFvm86J-IxuPUJMRnVWo","signature":"MZR0GZbJRdqOI6Ur7Erdbh3edf7cGSDVVmMTB3nEl7nPdetEqotHpxMxRS8le71iX7qj05nt1lD6jxqxVHl69A","stamp":"OiAgz2QGrob0cbcUoCauqMBcJl1zHCvwNFi47JM4ye1oar38N8SAGi3CoXKpc3KhMGxQVH9-wibV1Vdj7tdCBA"}],"blank":1,"electors":6,"format":"plenum-ballots-1","key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAoGCw7X9-EET2fYDhidChGzYqvzwGi_YT6bWek8exsbqNHG4EAs8yg5wop7LEhO3s1D36EJkcqpjkg8Rqa2kk0Gr-7M1Witmga_AAvM3Q6GOdwftM_gKDZpGf-zVTgLY6FHJNb19Q3hkxgtLQPlOyVsBkMp_2dRESybesneKOGaK-MU13YaY8LD9LArJcUy4tu1FJGYHhzQLE-1F-8ldFoVX2f0Iqd7OBN0anYO__EYTBMGfrCNZhP6QBURI7oXPrPN-Yjj-BfTzVpLlA_dsq4VPFB3hKiHkKPl7eRyzzVcmPxwhXR4fkNn3OavRwJ_TxKEKO2slr6G6A_-l4ERETrQIDAQAB","meeting":13,"papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"poll":4,"question":"Discharge the board?","stampKey":"MCowBQYDK2VwAyEAqhSPqu5HJUqtRSKeQ7GaHec8Dq5wCJa3ZCzE1GLX0pA","tally":[3,2,0]},"by":{"id":106,"name":"Member 106"},"closes":"2026-12-29T11:04:27+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"secret","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":1,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-29T10:59:29+01:00","ending":"voted","id":4,"item":null,"opened":"2026-12-29T10:59:27+01:00","present":6,"question":"Discharge the board?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":6,"votes":null}],"previous":null,"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"43e1c6c2e7defa435bc858e167104e67d295f695aeac57547d38303d9ac89c18","isChanged":false,"line":70028},{"hash":"9a009726bcc3cd43dcaaa4d613f7910138987de30823f4b7deed4b5f5ebf8f93","isChanged":false,"line":70029},{"hash":"c3e759dd26b16fa6bc1979e774088feb5bd9361fae8da2654e30e9ed71fc4559","isChanged":false,"line":70051},{"hash":"c0c1798865edd431f3f5cf88a788f7a6c6d7abc9138cd4d1443b9a3b4d8bb71b","isChanged":false,"line":70068},{"hash":"3483339ccbfdefc2a27000c70f2474ff22e6a599ef2453584b986c60f511fa7e","isChanged":false,"line":70070}],"version":1}', 'MCowBQYDK2VwAyEA0BRwMP-p8gdJG7fR1ujhJbT6s8BQUvgsyWEVqfGYjcQ', 'f-CoWRtOy39SeK-OjLg2OLBQwKmm7ze-N8IH8H4JmvfL8NmqGZnHG4uQJ8lP-rNmsLUwKhgwXf64jCXE0hT5DA', '2026-12-29 09:59:29.734275+00', false);


--
-- Data for Name: minutes_note; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes_note OVERRIDING SYSTEM VALUE VALUES
	(1, 13, 1, 'approval', 106, 'Member 106', '', 'MCowBQYDK2VwAyEA0BRwMP-p8gdJG7fR1ujhJbT6s8BQUvgsyWEVqfGYjcQ', 'HWZLs3cgqvDJ68zdrFnGbWlFAtImzyGZXn1rMTT1TeGjSsVy_HcxY0vX-fvKvniDihVCO2nymnV6ykNqYikmAw', '2026-12-29T10:59:29+01:00', NULL);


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
	(13, 107, 'Member 107', 'secretary', 106, '2026-12-29 09:59:27.06579+00', NULL, NULL);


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
	(4, 106, 106, '\x84264d301b7d70953911eaaa1a19c412a393890762ab07b922d4a05ac6773cc2e12f3d17fd7cf1cce8725c11050f886b594fa9c1eda798d8715f2c8c089282b5b262dc0198bfb0a3882ab1ae0062cea99b8ff6a5f573ee69cedba6bb8df631d56bb500551b0204d9327080179f2292af4850f01dfeb3bed8682465f58f23c8dff99e17f94adb1058bbc134ca6c250cb91fc4a0ec204be1f51e25ea1ff0df2d71daf3b586990142881517e50839cf268c3b0179854630b10d35c39384a1cf0191496c133c0e3ec0f21de8fc70ede3548e4f1f12e55a06bcb3cb006034defb851d72a60bf307de548a0cb65c2f0e69337fe9040c00841bc700fa024fada0276a5d', '\x091715fbe59f5a70005b9cb7691b7c8474bccfe6febd7d04f901e676c21f3b3a421f3e8d713787fe9d2baa7d845ec2ae503eb1715f7196121b2bdd15cfab409e96f58de9d7015d879a59fa8166b1b096114ee3e8dbf28d0c35f4db7131e79dd388c19a43ffe25de12a088a573b1d4fe711db69ca74861cab6fe1791c87fd763ec3afc6dffd8338ddb4892b3ff172d5c9e9b500824c5290e87eeb551597e8a4bbcdaa865eaab866751215f8bc4ccb1e8820124736c6cf6783da84a812afb0f9414137de2fe6fdd4bb8867fedc4b39dadd79725e5b229f95f59151f059145129f4364c5171d795595a24e116c227196552ade7b2dd696cc4a8565df521dccc6f9d', NULL),
	(4, 107, 107, '\x46da557dedfe2661c87f20641d2f7bda827bb095ad32bca650402d028d5207e14c1f89c303b13e9fdd551f3850852c5381fa3b49fdb424c0a79fb28be5a85c63750fc9c55bcc019946998f67e85df8d8cc0d9c9bead34c002161b855c373f0740f2bfded335d01b4b265e6b71048726e9f47ea38e879210569dcd3f39d208bc88f144bd1dd50e8b28981082192f5ccb0d45e2cb411cd14d1ef821a831f01c43aa5cb41ed940e8fe29bc71893ee271fdeb1576572cc32ae2066506f6d1e182d20bc64b6c0f9a8bb3939a8b43bcc492fad2880c6c5a265c317905ca1285b2a6f06af4b34b1709ab9175499e7ea3cf186289de745481246ef207fbdd22686cf974a', '\x73136433f31d5e5082bfb94e8daf0ef2b2635e2a4ea799f7af68e247afed6f660159febe2bd71e8324eae891820f7998cdb969057677b00abe5e44fb0952c21de259099b7eaf53db491a4c3ae3affb763896eebbd96d7777d3f1b947ac4e8c5744771125917d2fec977edb9c65e9ca03ceab38c7f9b62ba77a351d21086e56e28b4be8fe73330c9d01caf1a464442edd2c08c74a9c26940a0f0811525210e1001e383408d77e0895a190506624db4244418dc568fe603ff64f6b6cb49b0db81283dde6a063f92da8ada15aabc236786d21b80e02c235a6ac579a04294ad50b9e933941f249f40831055b2eed2a5e7f08aeb190079770c1bc967f0cf1163f68f6', NULL),
	(4, 108, 108, '\x98ff7a91b6fc7d1d6e0d00442cd4b34e079eee5ca12f13e3608f87883e9952bb5f98600441f10c5c12d012783911bdc325461b8f7710e6f437b5e6c20eb9bac1cf8b982896ea45f9c7f46770116f59baef0d5f48d6acf648ae383421880ec2571a8e0ad61c56d1710f0a1ca6fb927332190c96e9784984fa5ea25b5c594cbd46de72494f6e5813e6e9e59c455447a056926486309581b559ac78c8a1367cdb54f34b481c096bba204be790a2c6571096aebcfa3f8b4ee3a36e25b5c434d243922c624193a4f2f182340aa585c07a4f3b5c12209ab44ce636de7d03fad9a905e5ce73ed26bfdeb17acac12ae2c0d409224bfda5c5c3efde0df621fa6ad682a97f', '\x88a3b0c32cbdb3c41ac7fd863cdf2168d7d9e42d0395fcd4792ac8e2ac50fc0b3f49b0c2ab488f717c156d53d9050dc39206da420a5387cb906f8545b522fcc4c93d7f4f0c4fe945227ce838ccd67ecbff1aa96b89defaa3641d5b363340d825292ab695c4b3787c2c1e98ad58f452f12b7de2c28324b9504d9d7be4b55312f18ebab3cb47ab4d684f103ca99c9214c4213af8056c1594fa2fad438044c926d62514bd839546a3bb083d463b7305d4572e7a4a61606beb676f3a6092a6122d76d0e0db789209b4ddee7e5b5a8112e71a2c8c2a252f3e7fa2c7b90e2d0ea07b928b5ecd5a65be52590b64f962d1a43df53f82212c42294e9dbed603d43291531c', NULL),
	(4, 109, 109, '\x9d2bb8842a5d711ed475d0cd0b1502f49fd1dd7ba60379ee055181e264603e11724049268708547bd1aa8e10d09bf59eaa20ff224bcba6d7f5eced44ef05fb38c166f267b215261e34e9ede539f25e7a761f038c070c10057a38ffad647347f83ac51886a0188890165172d9a20249eb148655369ed7565ce529f85529f11bf011aed927072054151c06f32f4c179770c89ac833cd7b00b862040d26c4129882c557f6dd931acc1dffabf02a9891e614e4fde0124200a916e75467368c176cc136c6495783e0647d7cc05567373a034741b809d24a8f256446f1ad8605021140bc27ebff82ffe342eb89a6b61ee28e5318cd3a75cac124326ee1993889863e93', '\x82737ff8d68540cc645fc10fc2205963c73b2f6540daeb4989045e8cbcb4d6471a83eb08abde7e01d57d2a388e64dfdcd1fbde9c48461418cbcf94f72eb3faca3b9afaaa1a0c77e36a49f239169d2b9045e6716b7dcb49320c4cf5e44e28b51fb188aac72bbad48d4d02898978a87f7a83b0e4189a5ef45a1433c047ccb711336d3d5400aa5144d7ab89715933c9bbaba2d3cf0e1c5f480a3d354b79d9c8669757a44e2633574821c42d5302024bf317e63f5b53ae19808e8ddf7ae07dc8f1657bb705b8871cf566d0fe6d42932d539728be1dfbf3e7db61a6b03fbba198a0df71c3c63e89a874cedbe4ec3b4c1e711a63bea10eff5957df8e68a12e1c412970', NULL),
	(4, 110, 110, '\x45314cf55a2160da4fb5f4cc09fd0ef823c3e92bcbd49fa58550904e08ba1f716e375487a40787bd84890cbcc0ad063c6d161eb4486873cffa3a4b277ecb25b50f61f4f483a53a38e5c7809eabcb15440873c7429883e6fd08cba242e33d56759932f790a4ef4886722fbd905ea40cc5b1214e1caa72c4f635474671dd64521b01dcd89c766512978177f103d8a9505653a2f49147ee1b328ace6d0f4149f741398232826fb96dd9906d53f1f28924d60cd9191ed9ff0fc29ca3d51bd15182faf54621dfa98703bfaf12b59ac11a50992d6e62c2b43423c4e5706e7e080acb5db0224c2f6ab8e3d2e93e1ef26830f6ee68fa1805b502e1383bb97f43b3fdfd66', '\xa0320f0f37ece66e4cf81b4711156450fd3f290fbc68a8ca113e25354e432fd42da53473db713a5fdf825589d3acc124bf39b822d3350d4326e2d039d74acf26bfac2d0ee4ec96326889f5b1a1982982bd7099c4f48c4dc799f6556595e5acec2536e536845dd3956bc4a7def904a306d087200f4ba85e507de97c4d39ba29e41acf9507401cc6bf86dbd2b5c462c687f67fb7e0e706793c9c6c08c315d368fd7cd0b1112677b030eb0457ea7da629ee1a359673cb74c6eafb746f75776e6698207c64599daa31a070c76cf6931dab8bb2e001a5611028cd7a30ac2a394d6ee4de5c709adcf7f6189d30a323a6d5cb7ae571d3a5c7e80f71fd719d782851cc70', NULL),
	(4, 111, 107, '\x077897a50b89398be0e27e8f77a42f5447cae7b3a7bcedc92028f5db63f6e13b7df5117b8b287a595183ef7fd0745afda4ed6066364550b2e6a1fdf85cbf773aee718496b2e5945006348c3d9854dd18dd7310672e401ce816211e3e5f144f9fbe7b31de782744996f1c3c18f4dbdb8634ff209e742a0c512ca826acd2bdf947620a54e1dfa153a75076dbf801ec5c723d9f7b595d44bd192377592f5d49ba3e60c2098ba664d3bd44527560b333bbd6841463121e04b2cc388ce6258fd57da2b2a1859d4c655290a95ff97f21a6b1d09fab3db36ec2957b72b05a172def8823eea9290131e81639fde353628092b00bd96eb2004caec46557b837f4102194e8', '\x8e0ca7a3e7e28a46770c19687df0485c9e5a18b0fbc8d73b86c5dc4063ace4e2bba6a40678ec88e957f0cee666f59266978279837f9b81f4e70361ed17598e316c7e34bb3b74027818bb6e66f349aadcd11994795aa95d8415a1dce28fb822465cd2fd1d66b44ffa70969cd7057589219a700ff885bab4aa9cccf96cb96158a0277b378d4b4ad2e767fd0cbe9f19153ec3fb29e9f71963f133f4ff80dad40f096cfca343b3d4cf865578cef74f35b5abecd93fed361356138ffb927a0aa4caf4bbb8739c7401fc91d9c9c251db34d907150110cec742f8fee63a3f0a2e06aa5383be753271f3bdfa47864f81e630d214f280e3a53dc56be16451c5857706415a', NULL),
	(5, 112, 112, '\x2230c9f6a2978cdd6a959e0a85a879e675c688ac31669142228e3ad4f03934ec0d22d583a4b9bdf222b1b27e32f036c9f4f53aaa9b67793ebc5921d72655186367b2950ad3fc2d6e1f062c6249da5c1e7ae4040afff7bdc0478c9683a23a1d543087841f6a28b481c3b8723f9e72c9639e908a7b18003607a29941da50174e0a04f77cefc93528773a1d7db011bfc7346e30692c1bf42a131b4ecd249e9c5a1df2e25e51d896f80fb7fc59bd609e27338ae5184093ed541e29239046b7ffcff63d040424a4848605f70c09d16bc86fc38a30d26f6a2420df9d7726f44c7e95726a3c404ec369a767a3cf131e37763d7cda15df8206199e5c4e0e74298c149672', '\xb78bbbfa8f8348fa242cf7934bdb6c940b63f15ba689a862ae8d2fba253dbb8c8650327fb20f3aa0b1fbd2a9b414a6436eb069e6eebcf1e338a90d3f02aab28d8355c4cda00e9c13268624ac743e0907410ab39d56c5a400d830d7993eebf158520a686065b02968b76e6e1dc2e2d167fcd136adb71894ce4122b8e30e98179d9f8137fc7d808c3cd338b8feb17fae30d290c7d48f3ddeed765e8f62f19f18101d350dace6658e7174dccc51e2c60ca836e46245f8c065a637b04996bd17e22586861bb16fc4eb47d785efd6e0b55e7d099c04b2ca94b16c8a8ded9f583c5c8c2cd1f7b64ac41674942b491a5cb4b26c68c398ab37aa365901db8f496f6f83cd', NULL),
	(5, 113, 113, '\x8c774bd62ef9424ff3ab02e04388631dbdb5b66b3c9f02da5dc622a5921ab1a630d6c390095cc59baa6ae7d8d45caff15397a117d5640152048db8a273ab252a316ac5ff4591e7663a59f6d4caf0254ff2f88b61feb347ddf5b89f570e5715bea9e3fc91e00fe15568483f05d807be6b06e77905cfa5efdb518be8fe43375eb343e569763bb302575e9489c4156a62403c7a6046fb8ef27018e41695a16950559fa3191f8a78925c682f4fc16a2a03879d7bdc0ffac43b5695ce6b791621be22e5d92aa0a6fd618a98944847f5e32b08d8f91fcf62a556a39003586f70b811a00f6f977fb5e6d3703bba782c96d0ece9d942d86f353f69a80b2049a420219890', '\x2a1c03b9ac3bc3e6ad4808dfd53e570bcba48ce324b3125863ad099ecc021b47de6e6f4c52f0752036abda37156ef8baf55f74f99f6f908d7f1368b838eb3b34720002f07e20822cc1e0d5578e701cb0f6f023959ee2bcdd9dcdf0ed2949a88577e60e580fdb5b41966349cb0238abce15f744cf4e2918e98f610fc778b7f2b43f81ded7d263a6ebe0909cd9b4b2a5b647fba8da88ddb93930eae26ee89ef395a4084ff762e417843e8f708c2adb3882d60f0517635847d70a53574acc2d26b9b44bc1d6337ad3e20420da3778f4af46bc5fbf025d50fd8f57c49984dac6765a066d7a75f40d6212ec43769e6d2cb078ad2e4c5c8b9bd906bdf12ae21b5b17c5', NULL),
	(5, 114, 114, '\xa17e7760574c87a6dca0464685be12c973696355003846e616a4d1b33ad716a8516ad53f5f5ff98f98d20e449a98f9463e64dc6d6c67fd1025566eb43804258b8572f874a13f3ba20e45d96eaa7ddd70adf8fc2b95afe9aabb89d5593f9872b0284c3aca2ba7128e6c52c36fa74318f250e3370ad79974342c6c67ceb9a45ad2037ec7fd09be73d36e85ac13963da1575bce81db784e652aaac5ce497ea7db71862c0d85e1bfd153d7033fd2fed03787c5f4ce0a34ee33a107c48c4dc36072193c8dc23cba21a17fdcf114a3ce9230340edd0d9bdb9b9dd5f64a22d0cd61429b634fd681e577ff6f23e6a334684f125f689274c5bd96c29e92b728ad0e0ca927', '\x04ee9e90cca4fdb78d25dae8b3e93cc3c4785fad234fea917632b60889cf36da507e23f94e702b1d850bc363db7cd49f440c5817dd12a8b3f36febf3904a8c71ed5a8d77fd0392806be40a67c654be6b46092989c885b036ee716131e3f0d07764ddf4cd39cda1351f0af53af0d2f56ecc438bce3c62a9da17e5e73388db1dc771e4fc2a013e8514aef1366a9937b0f4ebfe2ae27f362070c1722e7db118bf858e4063eaf35fa3a858b962e926699ace7691396e3fd979fdbb345bb5078845228c75e47c4bf55567bc92bbaddadde56b91e6e3fd31ce743d7799fc1c67700433feee5a23a31c990f88e28ccb70b6731e23a95de8587eeda5407cdd17ee0f2765', NULL),
	(5, 115, 115, '\xccf191321cf135d8d6d4bf29a0f63b0f530c41045398f8c80787728c189a72959bdc5073350bc6f69c3e554a6baed9a4189c35f281ecaa0a69e4f1bab43e2ef3dd42c790536e5f44dd8b1f262557f5a7ff59ed8e375823eaad8058c7f37d49dac1ec278a8aa6c8d9b0447fe72895b2451b7e26a328ea904c95d98687f31e91163b9dd65c53dd01f18248c2e12408dba7a3adedfccee4d9fde0ec4a1aae0edeb3a190e81c9c5f3a9d24cf4faf98b43679a43b4486096c5ae6959bb54e3f31dd9e7a9b2a0a1b55a2319d7b3230e0ea9c80a1460eb516c4f2155ca9db7afc2e085573c0657c3ece76d792df160c1155b31ff2658e0f090ad205408fbe43429b1e70', '\x754f62ed4a762386de01abbd420fbd18bafc1ff507bf154b2d60c3b7396cfd23836292a8452adcc30eb643e54e89334c7f1118ee5b9c0b734152047e812ea554be753e54719dc416aa0ddccbc491e5e31b6232fd11602060e7ed1aa8095089f8640882292b352c244f936087dfb1d6901ffc5fe0e7829d659fa0597b41b8415956575af8875ca380cedde1f22aba11f801732786ff18169a027fa8dfb9dd89f9defbba30b8ba346489ac06bd88ff983e21bd888a982f109912428b86c516b9ebe0c36ba0f28d2fb7e259baa06ddeee5c40ccd5b1448c70d1f1b1859943bc061df0117ce8779ebbfde0dffc251164c2298c6bf1400bc596635b42cae1376ae15b', NULL),
	(5, 116, 116, '\x8dc184997932115f2dfe9caa65377b85697207cef6e2c6384e629056f061d659211382b75999b8f38086eb0a011a2621d076666ce6a628fc71e33958c32ef0466043fd7d8c3eea9e35791c3df51ca31d67b6fa3ebf019b7331b868a02501301d9d6c0eeaa78a80f6cdab51ce94b58d623851294d389dd3327b2aab589f6b9d0fc9fae6de0542ad54a8093e63fa075542bc2fa3945931c33ec3dcf39a865d1c9d0f44b11553ef9acfba8989670f5307ab05fa3c86c8739ebd35127ece745d933eaa69cc24bbbc26352a5ad5ae4d60552042f8e3a96f29e80fdf15f35d2195a49ee9e39370524438c3d05eaa3298c4c4e02697b209fb47df9959488919ac0558e6', '\x489687cc55adb89634c9cc3c99199ca1f49489a016e3f70e9ecff8d226fcfc85e77dbe66bc3c7bbb92daa12d8664422411e7d60e441265638e77a9accbe30c721748281dc5a115e341948ad7458fc85ae9a912596f92f1276bc4230184f84e88869cedb7608fdb60f57d7c0056dfd60c66f8530223d1f5dd89e0a584f2f9dd4c7f2643b2a470ccd008aa5c5045f0fbc4a5b1960d92beabce18b518dcdd56e063d9da72c6776d7cae5df53ffda82262731c1581f533fa99c157df01e67d38bf42a2d85e6f3d5a14d9ddb85d1913eab875769d02e20bf88359194e9a51906e50baf78006ae563e602a795c6d588c82eac6c4c1d187ed28b1f797f201cee0670514', NULL),
	(5, 117, 113, '\x5ba1983146a42d07daf4ec532b9f06cd9fd4be2b93d537b050a0db238fb6bde3b94230d1dd04ac810770ed9b75555121e4efe4af0645b8398d73e66fcbd7bbbb385a03cf8eaa425fab9822035e6db53613c17df59017cf85cf136d88a7506e746f1690b3a7f9d33c405bc18e61282590ec22bce263782a1c81d6aaa91c0cacf756e10657eb6546ce480511cbd597187a44d901ee53292a44aec88a9639926938b2c25f4915cd7125c49361cfd92f82ac95570df1fe537ac59182890844a436c04a843dbacba46d432ebb21c88373d0f3f041ee12381ccc70e7625a2fea7d51cdc9bb6babfa00b126c8055bf0a58873d81eaf1d8654f3fd89fa240505ae7ae38a', '\xa19bb4b6c1034ae791c75aec1a3b8c685a7c6c2c329f84378bda5c42807dd4068809199ba4c48f7e9f6f8f76eb74555a0d4690075fa67c83b6c17419b171e7521fc7c28c727b37e98705d9ffcfc6f73b4cec6c9f11d56908a5a8515ed737946b4be54f7ed3f53d7a0dd8d1d1725e1b661d8063ef876ed38cbaaea2e2808a5a9c33687fdd8dd2230b3d2c67814bd9f5ec8f201d96dd269750d4772e1b4cd10e8d4a17172b0571b8a9707378f98d5f7dcbde6f01300aba78b77b690ce41eb184c50014bdba6cd5668a56c1c9b80ad364bd5f533b01cae2e1ea1059ed458ead264d1ca64938269ccb0070755048c78154f43b25e4e5c2bed1901df2d1a996425b1c', NULL);


--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 11, 'Tea, or “café”?', '{Tea,Café}', 101, '2026-12-29 09:59:26.319711+00', '2026-12-29 10:04:26.319711+00', '2026-12-29 09:59:26.344563+00', 'voted', 2, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 12, 'Tea, or “café”?', '{Tea,Café}', 103, '2026-12-29 09:59:26.581513+00', '2026-12-29 10:04:26.581513+00', NULL, NULL, NULL, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 13, 'Accept the accounts?', '{Yes,No,Abstain}', 106, '2026-12-29 09:59:27.133621+00', '2026-12-29 10:04:27.133621+00', '2026-12-29 09:59:27.256114+00', 'ended', 6, 1, 'motion', 'named', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 1, "of": 5, "yes": 4, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 1, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 1, "tiebreak": null}', NULL, NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 13, 'Discharge the board?', '{Yes,No,Abstain}', 106, '2026-12-29 09:59:27.425087+00', '2026-12-29 10:04:27.575848+00', '2026-12-29 09:59:29.646109+00', 'voted', 6, 2, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 1, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 0, "tiebreak": null}', '2026-12-29 09:59:27.575848+00', NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 14, 'Discharge the board?', '{Yes,No,Abstain}', 112, '2026-12-29 09:59:30.124959+00', '2026-12-29 10:04:30.251681+00', NULL, NULL, NULL, 1, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', NULL, '2026-12-29 09:59:30.251681+00', NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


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



--
-- Data for Name: reminded; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: request; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.request VALUES
	(13, 1, 107, NULL, 'speak', 'On the accounts', '2026-12-29 09:59:27.080273+00', '2026-12-29 09:59:27.097002+00', NULL, '2026-12-29 09:59:27.097002+00', '2026-12-29 09:59:27.110971+00', 106);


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
	(13, 70028, '2026-12-29 09:59:26.999865+00', '\x43e1c6c2e7defa435bc858e167104e67d295f695aeac57547d38303d9ac89c18', NULL),
	(13, 70029, '2026-12-29 09:59:26.999866+00', '\x9a009726bcc3cd43dcaaa4d613f7910138987de30823f4b7deed4b5f5ebf8f93', NULL),
	(13, 70051, '2026-12-29 09:59:27.25612+00', '\xc3e759dd26b16fa6bc1979e774088feb5bd9361fae8da2654e30e9ed71fc4559', NULL),
	(13, 70068, '2026-12-29 09:59:29.646117+00', '\xc0c1798865edd431f3f5cf88a788f7a6c6d7abc9138cd4d1443b9a3b4d8bb71b', NULL),
	(13, 70070, '2026-12-29 09:59:29.678028+00', '\x3483339ccbfdefc2a27000c70f2474ff22e6a599ef2453584b986c60f511fa7e', NULL),
	(14, 70079, '2026-12-29 09:59:29.938073+00', '\x796c59f8187d58cbc4213eb5f5e8fbbd0914132a11b8524fcc0035d60901bd9e', NULL),
	(14, 70080, '2026-12-29 09:59:29.938074+00', '\x42bb5ce71461accfec3591af4f74fe41d6b0dd66a6fdc3feb561a645036b566a', NULL),
	(14, 70083, '2026-12-29 09:59:29.956532+00', '\x3c9d1d8decaf273375bd842893e589e1b007662847a03a9b21d83425d4f44cb9', NULL);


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
	(13, 106, NULL, '2026-12-29 09:59:26.957382+00', NULL),
	(13, 107, NULL, '2026-12-29 09:59:26.957382+00', NULL),
	(13, 108, NULL, '2026-12-29 09:59:26.957382+00', NULL),
	(13, 109, NULL, '2026-12-29 09:59:26.957382+00', NULL),
	(13, 110, NULL, '2026-12-29 09:59:26.957382+00', NULL),
	(14, 112, NULL, '2026-12-29 09:59:29.90869+00', NULL),
	(14, 113, NULL, '2026-12-29 09:59:29.90869+00', NULL),
	(14, 114, NULL, '2026-12-29 09:59:29.90869+00', NULL),
	(14, 115, NULL, '2026-12-29 09:59:29.90869+00', NULL),
	(14, 116, NULL, '2026-12-29 09:59:29.90869+00', NULL);


--
-- Data for Name: suspended_key; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: teller_key; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: urn; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.urn VALUES
	(5, '\xc13eea7bd3b28213820c967ca29c7fe84f6fbcdb3fdf5ecf7ece93939f43c5fc', '\x7b22706b223a2242444461364b426a544a48466b4d466131776d4436783738564f6177466d6e394f33614f62394c3343714d7a63756934366a2d784d6d69683369624f57354b316a306a4c6f6d55506169727a6d6b47616b46562d354245222c22707265666978223a224c37304449385a5951786157555f545539726d76424e574c4d7779724954644953666562787461576a6459222c227061706572223a2233423963786a6f53706b584d70694b484d6d4f5f6c5f6471694b3974697445313467696b335775506d4159326650567a32335972764d35354c70634e486f414943385472726a36624b785a323464674643364676657068586e414f7068744879513371416738457343427a5a4247594e516d4e76564f42395242526c48702d766f794c3731634738754d69374f323672766a435a375a5977467056356652777553494a386d4937537a676f7157325f634769594464572d6f42737674654c6f7a6751452d6f5459787270725a777153316e6651327474627342742d334b45383373366a7a5f322d553739524277346947336b66553846573738455474707a5a6f493764586b5f654d4a37724a654445723350703233517053704c4e4f4e382d6e722d3152664f4d386f6b7258686434633041435755346e4b4e766d6e75654e46416f35694745433255494d71414b315f645f36655041222c2263686f696365223a312c227369676e6174757265223a226f48624e6475616a704b4e774242796c6b517a3768677a5f34667275496473304d56587a6158397142374c5735456c51556f65426c7876706d365f376e63776d5832484a664235654a34745471565749734433356251227d'),
	(5, '\xee4d41706e837196929fb340678d20f23058133985342e94d52499a37c6deceb', '\x7b22706b223a22424470344c63515a314b74386e6a51766475644a76596b5345414b4e50655434596d53596f346b35735f4759793672446561446e35334e5044375f66334c6d656d62464e367878577370517745425863795a53584b5659222c22707265666978223a223231584c69416e757942327468624b38373165484459696f64717a47527070347671456f723859596c7973222c227061706572223a2268696a59505759517473426555513679456f4d494a6770764774617979764d753447305649687932416b31795f34464b564b49626d436c32506f32652d6c683259416d3237595a707570434336484d59724e30436b66424f6547345462564738423146325445446d786d4a616e394d625532774f416837723070536e576f425276677759704757354c565657634b7652635556435162356a4336386f4f48613235686a63444d4d706254483165416b725838716f42555048724c784a6f586e3546374175523259516171704337574c426452794d47767664355779392d6c4462467a7259745068674d53686c523276302d706949647346746a586b6f4e326d677257716d69346a78467541446555697562426c70703150626a4f306c766b77464e325a345379494a4f574f67434461637a53734f6d4b444e3131755a55595f4b6434494d745441494b4750696d70665f5f7074313041222c2263686f696365223a302c227369676e6174757265223a2271584e7a56536958725858665455454241356868377331554a6b6977767350664743444b2d525576575f30426f62476f48306c485532596b473954634468533867717369316b42694e4851724f684570544b76372d51227d');


--
-- Data for Name: vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.vote VALUES
	(1, 101, 1, '2026-12-29 09:59:26.330693+00', NULL, NULL),
	(1, 102, 1, '2026-12-29 09:59:26.337005+00', NULL, NULL),
	(2, 103, 0, '2026-12-29 09:59:26.597885+00', NULL, NULL),
	(3, 106, 0, '2026-12-29 09:59:27.176942+00', NULL, NULL),
	(3, 107, 0, '2026-12-29 09:59:27.187709+00', NULL, NULL),
	(3, 108, 0, '2026-12-29 09:59:27.204039+00', NULL, NULL),
	(3, 109, 0, '2026-12-29 09:59:27.22495+00', NULL, NULL),
	(3, 110, 1, '2026-12-29 09:59:27.237044+00', NULL, NULL);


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
	(101, 'member-fccd8779-1', '', '', '', false),
	(102, 'member-fccd8779-2', '', '', '', false),
	(103, 'member-c85ceec6-1', '', '', '', false),
	(104, 'member-c85ceec6-2', '', '', '', false),
	(105, 'member-c85ceec6-3', '', '', '', false),
	(106, 'member-a5165ac1-1', '', '', '', false),
	(107, 'member-a5165ac1-2', '', '', '', false),
	(108, 'member-a5165ac1-3', '', '', '', false),
	(109, 'member-a5165ac1-4', '', '', '', false),
	(110, 'member-a5165ac1-5', '', '', '', false),
	(111, 'member-a5165ac1-6', '', '', '', false),
	(112, 'member-aabf3294-1', '', '', '', false),
	(113, 'member-aabf3294-2', '', '', '', false),
	(114, 'member-aabf3294-3', '', '', '', false),
	(115, 'member-aabf3294-4', '', '', '', false),
	(116, 'member-aabf3294-5', '', '', '', false),
	(117, 'member-aabf3294-6', '', '', '', false);


--
-- Data for Name: country; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.country VALUES
	('SE', 'Sweden');


--
-- Data for Name: membership_meeting; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meeting VALUES
	(11, 'Meeting', '2026-12-29 09:59:26.026+00', true, 1, 2, ''),
	(12, 'Meeting', '2026-12-29 09:59:26.433+00', true, 1, 1, ''),
	(13, 'Meeting', '2026-12-29 09:59:26.85+00', false, 1, 2, ''),
	(14, 'Meeting', '2026-12-29 09:59:29.807+00', false, 1, 1, '');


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
	(70001, '2026-12-29 09:59:26.140542+00', 'Member Member 101 joined the meeting', 11, NULL),
	(70002, '2026-12-29 09:59:26.273993+00', 'Member Member 102 joined the meeting', 11, NULL),
	(70003, '2026-12-29 09:59:26.287193+00', 'This meeting is now open', 11, NULL),
	(70004, '2026-12-29 09:59:26.287194+00', 'Anything sent from now on will be part of the permanent record', 11, NULL),
	(70005, '2026-12-29 09:59:26.31612+00', 'Grüße, 你好
=1+1', 11, 101),
	(70006, '2026-12-29 09:59:26.319711+00', 'A new poll has been posted for Tea, or “café”?', 11, NULL),
	(70007, '2026-12-29 09:59:26.32551+00', 'Grüße, 你好
=1+1', 11, 102),
	(70008, '2026-12-29 09:59:26.330693+00', 'Member 101 voted Café', 11, NULL),
	(70009, '2026-12-29 09:59:26.337005+00', 'Member 102 voted Café', 11, NULL),
	(70010, '2026-12-29 09:59:26.344563+00', 'All attendees have voted, poll has completed.', 11, NULL),
	(70011, '2026-12-29 09:59:26.344564+00', 'Answer "Tea": 0 votes', 11, NULL),
	(70012, '2026-12-29 09:59:26.344565+00', 'Answer "Café": 2 votes', 11, NULL),
	(70013, '2026-12-29 09:59:26.35146+00', 'This meeting is now finished', 11, NULL),
	(70014, '2026-12-29 09:59:26.482459+00', 'Member Member 103 joined the meeting', 12, NULL),
	(70015, '2026-12-29 09:59:26.534175+00', 'Member Member 104 joined the meeting', 12, NULL),
	(70016, '2026-12-29 09:59:26.540245+00', 'This meeting is now open', 12, NULL),
	(70017, '2026-12-29 09:59:26.540246+00', 'Anything sent from now on will be part of the permanent record', 12, NULL),
	(70018, '2026-12-29 09:59:26.559464+00', 'Member Member 105 joined the meeting', 12, NULL),
	(70019, '2026-12-29 09:59:26.565162+00', 'User Member 105 has been disconnected by Member 103', 12, NULL),
	(70020, '2026-12-29 09:59:26.581513+00', 'A new poll has been posted for Tea, or “café”?', 12, NULL),
	(70021, '2026-12-29 09:59:26.597885+00', 'Member 103 voted Tea', 12, NULL),
	(70022, '2026-12-29 09:59:26.702962+00', 'mark d12b7573-2566-433c-ab23-3bbf2001d1fd', 12, 103),
	(70023, '2026-12-29 09:59:26.873676+00', 'Member Member 106 joined the meeting', 13, NULL),
	(70024, '2026-12-29 09:59:26.8952+00', 'Member Member 107 joined the meeting', 13, NULL),
	(70025, '2026-12-29 09:59:26.903612+00', 'Member Member 108 joined the meeting', 13, NULL),
	(70026, '2026-12-29 09:59:26.925855+00', 'Member Member 109 joined the meeting', 13, NULL),
	(70027, '2026-12-29 09:59:26.947788+00', 'Member Member 110 joined the meeting', 13, NULL),
	(70028, '2026-12-29 09:59:26.999865+00', 'This meeting is now open', 13, NULL),
	(70029, '2026-12-29 09:59:26.999866+00', 'Anything sent from now on will be part of the permanent record', 13, NULL),
	(70030, '2026-12-29 09:59:27.038044+00', 'Members on the roll: 6', 13, NULL),
	(70031, '2026-12-29 09:59:27.038045+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70032, '2026-12-29 09:59:27.038046+00', 'Fingerprint of the rules and the roll: 957c-6509-f678-36b3-ab5e-b78a-ee64-9328', 13, NULL),
	(70033, '2026-12-29 09:59:27.051481+00', 'Member 111 gave Member 107 a proxy (recorded by Member 106: By letter)', 13, NULL),
	(70034, '2026-12-29 09:59:27.063642+00', 'Member 107 is secretary', 13, NULL),
	(70035, '2026-12-29 09:59:27.097002+00', 'Member 107 has the floor', 13, NULL),
	(70036, '2026-12-29 09:59:27.133621+00', 'A new poll has been posted for Accept the accounts?', 13, NULL),
	(70037, '2026-12-29 09:59:27.133622+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70038, '2026-12-29 09:59:27.133623+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70039, '2026-12-29 09:59:27.133624+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70040, '2026-12-29 09:59:27.176942+00', 'Member 106 voted Yes', 13, NULL),
	(70041, '2026-12-29 09:59:27.187709+00', 'Member 107 voted Yes', 13, NULL),
	(70042, '2026-12-29 09:59:27.204039+00', 'Member 108 voted Yes', 13, NULL),
	(70043, '2026-12-29 09:59:27.22495+00', 'Member 109 voted Yes', 13, NULL),
	(70044, '2026-12-29 09:59:27.237044+00', 'Member 110 voted No', 13, NULL),
	(70045, '2026-12-29 09:59:27.256114+00', 'Poll has completed', 13, NULL),
	(70046, '2026-12-29 09:59:27.256115+00', 'Answer "Yes": 4 votes', 13, NULL),
	(70047, '2026-12-29 09:59:27.256116+00', 'Answer "No": 1 vote', 13, NULL),
	(70048, '2026-12-29 09:59:27.256117+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70049, '2026-12-29 09:59:27.256118+00', 'Question 1: 1 of 6 did not vote', 13, NULL),
	(70050, '2026-12-29 09:59:27.256119+00', 'Carried: 4 of 5 (80.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70051, '2026-12-29 09:59:27.25612+00', 'Fingerprint of this vote: b7af-f248-5f1b-0f26-008f-cf01-a1f3-d46b', 13, NULL),
	(70052, '2026-12-29 09:59:27.272143+00', 'Digest up to here: c3e7-59dd-26b1-6fa6-bc19-79e7-7408-8feb', 13, NULL),
	(70053, '2026-12-29 09:59:27.425087+00', 'A new poll has been posted for Discharge the board?', 13, NULL),
	(70054, '2026-12-29 09:59:27.425088+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70055, '2026-12-29 09:59:27.425089+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70056, '2026-12-29 09:59:27.42509+00', 'Question 2 is a secret ballot; its papers are signed by key 2795-9bcb-b7fa-9f47-7731-38c5-8b13-7be0', 13, NULL),
	(70057, '2026-12-29 09:59:27.425091+00', 'Ballots of question 2 are stamped by key 6f98-6b3e-7303-530f-dde9-7f9e-b168-53d4', 13, NULL),
	(70058, '2026-12-29 09:59:27.425092+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70059, '2026-12-29 09:59:27.575848+00', 'The urn of question 2 is open; papers given out: 6', 13, NULL),
	(70060, '2026-12-29 09:59:29.646109+00', 'Poll has completed', 13, NULL),
	(70061, '2026-12-29 09:59:29.64611+00', 'Answer "Yes": 3 votes', 13, NULL),
	(70062, '2026-12-29 09:59:29.646111+00', 'Answer "No": 2 votes', 13, NULL),
	(70063, '2026-12-29 09:59:29.646112+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70064, '2026-12-29 09:59:29.646113+00', 'Question 2: blank papers: 1', 13, NULL),
	(70065, '2026-12-29 09:59:29.646114+00', 'Question 2: 0 of 6 did not vote', 13, NULL),
	(70066, '2026-12-29 09:59:29.646115+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70067, '2026-12-29 09:59:29.646116+00', 'The list of question 2 has the root e07a-8f9f-4638-3503-882e-f3a1-71c8-fec9-4453-84a3-174e-bb2a-965c-13f7-d0d9-b171; ballots: 6, papers: 6', 13, NULL),
	(70068, '2026-12-29 09:59:29.646117+00', 'Fingerprint of this vote: 276e-3a44-ad3f-41dd-2be2-ebb7-3359-d5b3', 13, NULL),
	(70069, '2026-12-29 09:59:29.678027+00', 'Fingerprint of the minutes: 4c96-07db-0a4a-0f00-5138-edd2-e19b-82a0', 13, NULL),
	(70070, '2026-12-29 09:59:29.678028+00', 'This meeting is now finished', 13, NULL),
	(70071, '2026-12-29 09:59:29.707234+00', 'Digest up to here: c0c1-7988-65ed-d431-f3f5-cf88-a788-f7a6', 13, NULL),
	(70072, '2026-12-29 09:59:29.72085+00', 'Digest up to here: 3483-339c-cbfd-efc2-a270-00c7-0f24-74ff', 13, NULL),
	(70073, '2026-12-29 09:59:29.720851+00', 'Minutes: …/meeting/13/KEY/minutes (KEY stands for your own key)', 13, NULL),
	(70074, '2026-12-29 09:59:29.825865+00', 'Member Member 112 joined the meeting', 14, NULL),
	(70075, '2026-12-29 09:59:29.839964+00', 'Member Member 113 joined the meeting', 14, NULL),
	(70076, '2026-12-29 09:59:29.861732+00', 'Member Member 114 joined the meeting', 14, NULL),
	(70077, '2026-12-29 09:59:29.883846+00', 'Member Member 115 joined the meeting', 14, NULL),
	(70078, '2026-12-29 09:59:29.905581+00', 'Member Member 116 joined the meeting', 14, NULL),
	(70079, '2026-12-29 09:59:29.938073+00', 'This meeting is now open', 14, NULL),
	(70080, '2026-12-29 09:59:29.938074+00', 'Anything sent from now on will be part of the permanent record', 14, NULL),
	(70081, '2026-12-29 09:59:29.95653+00', 'Members on the roll: 6', 14, NULL),
	(70082, '2026-12-29 09:59:29.956531+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70083, '2026-12-29 09:59:29.956532+00', 'Fingerprint of the rules and the roll: e04a-dacd-1f74-8dc5-0a49-eb20-7593-7c7e', 14, NULL),
	(70084, '2026-12-29 09:59:29.961958+00', 'Member 117 gave Member 113 a proxy (recorded by Member 112: By letter)', 14, NULL),
	(70085, '2026-12-29 09:59:30.124959+00', 'A new poll has been posted for Discharge the board?', 14, NULL),
	(70086, '2026-12-29 09:59:30.12496+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70087, '2026-12-29 09:59:30.124961+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 14, NULL),
	(70088, '2026-12-29 09:59:30.124962+00', 'Question 1 is a secret ballot; its papers are signed by key b2dc-2573-38f2-1ad0-f64d-ee4a-39c6-7ca3', 14, NULL),
	(70089, '2026-12-29 09:59:30.124963+00', 'Ballots of question 1 are stamped by key ae61-7013-ea82-4c10-e597-2c24-ff70-59e9', 14, NULL),
	(70090, '2026-12-29 09:59:30.124964+00', 'Votes held for others, to be cast on Plenum''s page: Member 113 1', 14, NULL),
	(70091, '2026-12-29 09:59:30.251681+00', 'The urn of question 1 is open; papers given out: 6', 14, NULL),
	(70092, '2026-12-29 09:59:32.282099+00', 'mark dbd7a8c8-095e-4a17-9d7e-e7e916fe77e9', 14, 112);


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
	(5003, 'GJw4pxiLeOYezEHwYKN0uOdQqRm9F1en0f5Ks9AxQxs9HR2g5oV74A', 11, 101, NULL, NULL, true),
	(5004, 'lEHimPw8I8c4vmvuzoqBJNqs57n3griUHXWmrrIhkqdHOIy6zL6fmw', 11, 102, NULL, NULL, true),
	(5005, 'HHHo3c4P2FzZTmwzXGwdOFlWJvZphMa3eBgl26yxcJ70UoYWSVASQw', 12, 103, NULL, NULL, true),
	(5006, 'cHdK0gtCRD1XAhc0QVLONZab5XExFLaZAta7Z8vpNPHyyWyipn_UIg', 12, 104, NULL, NULL, true),
	(5007, 'CeZ-9TebkC5doWMC8Ddfm4M8obZNJGSYuqNhaW4krdL6Xujd-jko1Q', 12, 105, NULL, NULL, false),
	(5008, 'UcUyKWkqRgeqM2hZQVeHaTbXnd2-HzT9UpLpGI7JkigNR0AuUZqxgg', 13, 106, NULL, NULL, true),
	(5009, '1B1tD-ESZruix7HKz_PqdFeUYS6Qwznxv5KmXSE-m_evqBsX6lvEUw', 13, 107, NULL, NULL, true),
	(5010, 'dpcUUuFhNlDn3IYA3JJ7O6BzScG3WnKhi0r-f0UmUV4NaOu_IkW0BA', 13, 108, NULL, NULL, true),
	(5011, 'yuFe1qxPsMylz7O871mdNsp5qir6jpPr7IG3Zpo6OgiSGmWfhvDuhw', 13, 109, NULL, NULL, true),
	(5012, 'gGpobktP89m3M4cOdwra_TDbUiWcBuysklS-PV0hR2IT1-Ozq0y5cA', 13, 110, NULL, NULL, true),
	(5013, 'v7tYZ1_O_XrlRdajkhMY1pMDmBqeTJVDKhoaVzXfLViJ9aRXw_PGzg', 13, 111, NULL, NULL, true),
	(5014, 'uCshI1VY54aRjj0TeUUNZ7WCrhYYFu573hW40VuZVpSbIfKKbMUJ8g', 14, 112, NULL, NULL, true),
	(5015, 'HRf34WUhS0vvg43UuulcyoNJCwZ7OJyUA_Yl1ylIHE-RV0-DO6kmKQ', 14, 113, NULL, NULL, true),
	(5016, 'tSyIje7QVfZ7e0LjZyeZaAlQvs8WGgQFQQHkq7EInmiEcLBaOzTNwA', 14, 114, NULL, NULL, true),
	(5017, 'IPSB7MDhpjYQivq0mVqDWg87cgzkNPlvIoMedJYuoBM-kHBowbd7EA', 14, 115, NULL, NULL, true),
	(5018, 'AiALFlP6KM7I_jXPfSNLIOgMBp3W_yi3pFIwVmaK7SX3stK6N2Bypw', 14, 116, NULL, NULL, true),
	(5019, 'xcOzAhLEdDsneg4MOhm_Pkr9QvPr9Twg9J0Pgp6lKdAAsZTqO8RGOQ', 14, 117, NULL, NULL, true);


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


