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
	(1, 7, '2026-12-29 10:10:59.730895', 'Åsa', 'Hej'),
	(2, 7, '2026-12-29 10:10:59.760256', 'Åsa', 'Ça va ?');


--
-- Data for Name: sessions; Type: TABLE DATA; Schema: chat; Owner: -
--

INSERT INTO chat.sessions VALUES
	('2YJqPIyGPK3gA6dj', 'Åsa', 7);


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
	(13, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 106, '2026-12-29 10:11:00.012143+00', '2026-12-29 10:11:00.084598+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', '{"format":"plenum-minutes-2","version":1,"previous":null,"key":null,"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-29T11:10:59+01:00","timezone":"Europe/Paris"},"opened":"2026-12-29T11:11:00+01:00","finished":null,"rules":{"call":1,"preset":null,"quorum":{"at":"vote","need":[1,2],"atLeast":true,"represented":true},"source":"","version":1,"mandates":{"until":"end","allowed":true,"presence":"suspends","perHolder":2},"firstCall":null,"majorities":{"ordinary":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false}},"secondCall":null,"secretVotes":true,"latecomersVote":true},"opening":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":0},"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"entitled":6,"chairs":["Member 106"],"offices":[{"name":"Member 107","role":"secretary","from":"2026-12-29T11:11:00+01:00","to":null}],"officers":[{"name":"Member 107","role":"secretary"}],"items":[{"id":1,"kind":"other","text":"Of last year","label":"1","moved":null,"mover":"","notes":"","state":"planned","title":"Accounts","parent":null,"isProposal":false}],"rollChanges":[],"attendance":[{"id":106,"name":"Member 106","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T11:11:00+01:00","went":null}]},{"id":107,"name":"Member 107","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T11:11:00+01:00","went":null}]},{"id":108,"name":"Member 108","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T11:11:00+01:00","went":null}]},{"id":109,"name":"Member 109","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T11:11:00+01:00","went":null}]},{"id":110,"name":"Member 110","isEntitled":true,"stays":[{"via":null,"came":"2026-12-29T11:11:00+01:00","went":null}]}],"mandates":[{"principal":"Member 111","holder":"Member 107","source":"chair","note":"By letter","given":"2026-12-29T11:11:00+01:00","ended":null}],"polls":[{"id":3,"question":"Accept the accounts?","answers":["Yes","No","Abstain"],"ending":"ended","opened":"2026-12-29T11:11:00+01:00","closes":"2026-12-29T11:16:00+01:00","ended":"2026-12-29T11:11:00+01:00","voters":5,"present":6,"by":{"id":106,"name":"Member 106"},"tally":[4,1,0],"item":null,"votes":[{"id":106,"name":"Member 106","answer":0,"by":null},{"id":107,"name":"Member 107","answer":0,"by":null},{"id":108,"name":"Member 108","answer":0,"by":null},{"id":109,"name":"Member 109","answer":0,"by":null},{"id":110,"name":"Member 110","answer":1,"by":null}],"decision":{"number":1,"kind":"motion","mode":"named","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":1},"outcome":{"no":1,"of":5,"yes":4,"base":"decided","need":[1,2],"tied":false,"blank":0,"tally":[4,1,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":1,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":106,"name":"Member 106","holder":null},{"id":107,"name":"Member 107","holder":null},{"id":108,"name":"Member 108","holder":null},{"id":109,"name":"Member 109","holder":null},{"id":110,"name":"Member 110","holder":null},{"id":111,"name":"Member 111","holder":"Member 107"}],"standing":{"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"proxies":[{"principal":"Member 111","holder":"Member 107","isBarred":false}],"text":""},"superseded":[],"ballots":null},{"id":4,"question":"Discharge the board?","answers":["Yes","No","Abstain"],"ending":"voted","opened":"2026-12-29T11:11:00+01:00","closes":"2026-12-29T11:16:00+01:00","ended":"2026-12-29T11:11:03+01:00","voters":6,"present":6,"by":{"id":106,"name":"Member 106"},"tally":[3,2,0],"item":null,"votes":null,"decision":{"number":2,"kind":"motion","mode":"secret","roles":["yes","no","abstain"],"majority":{"tie":"chair","base":"decided","need":[1,2],"atLeast":false},"census":{"call":1,"needed":3,"present":5,"quorate":true,"entitled":6,"represented":1},"outcome":{"no":2,"of":5,"yes":3,"base":"decided","need":[1,2],"tied":false,"blank":1,"tally":[3,2,0],"needed":3,"winner":null,"abstain":0,"atLeast":false,"carried":true,"minimum":null,"electors":6,"notVoted":0,"tiebreak":null},"repeats":null,"barred":[]},"electors":[{"id":106,"name":"Member 106","holder":null},{"id":107,"name":"Member 107","holder":null},{"id":108,"name":"Member 108","holder":null},{"id":109,"name":"Member 109","holder":null},{"id":110,"name":"Member 110","holder":null},{"id":111,"name":"Member 111","holder":"Member 107"}],"standing":{"roll":{"size":6,"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe"},"proxies":[{"principal":"Member 111","holder":"Member 107","isBarred":false}],"text":""},"superseded":[],"ballots":{"format":"plenum-ballots-1","meeting":13,"poll":4,"question":"Discharge the board?","answers":["Yes","No","Abstain"],"electors":6,"key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAyT5K0eJVJELfmA55i34SjewDB4oZYHjTogMGVXaTmi-RYFxX_-vf62Ed8jvfW1hQlGU7xvASdAV3kbP3TuW8nIdVoXoW8BV4yn45_3-k46lErT0y7wFVzghyMJuvvFYlGuipRmJOM6O-3K5ITaF1VA9nUmqAV6eBSBlI_EZtguNyNPcExaNR24IoxsMvoudqv-PPEd_3Alj2cM1L7k7Z-YijjVbXFvqE6dkrNRiSVuJqgc-d5Pu3IB0h5gqezT6TiJkmnnt4PgBoGRRF5bqaRR0iiCDuT-NqrTusKfNJDCeVgisn6qi3hkDFivLkKHccRIYwtjiGsf8ZGl1ixCY1eQIDAQAB","stampKey":"MCowBQYDK2VwAyEAcz9O236alpZrjr1Xuk6sSiFHzc5h914uL5MaqcxuIjE","papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"tally":[3,2,0],"blank":1,"ballots":[{"pk":"BKylMXihxqXtvJU3bBWJTrhXdjCRTqGQCVa7ynMxExZRyT_zIrI-ZO_I-iGpo-Lblp-nAouHcsCezSs7gk9nyNc","prefix":"9ILG7Q2mAOejIkcqdRHkXAix77bnwIP2rUlgOiwD4Oo","paper":"Ys2qH6XcEzt8NC3wMmCA0L_LPZ2b_4ZLTJPMpCe-58VlR9gyi8d4zcGGLeKI-XJnDGZZXEzHEFGGmu_b6Jkk9PeQIeVPHwBdojApkNrsjU9wtJEifaCe_haWUTX5HgjsCDIembIN29t56al7QU5n5h709eXmn1-e62DMeSkjgI5j9QDEQyckIKLjfwQe3ItxRd10013mXIVpzha9R1uEZ9XE7CeuO2FgD6SLCy44O9t18gVyUPbv3zoLRuxZEJNq1PkLab1Ayjs4usm-JquKmhTOKfExp9DiPnyWUAnPmDo386WF-1WuAybXYhUEuIdImD9lJDMmOM_nfuir1qPGSA","choice":0,"signature":"un_HX31BA6kBPG_S4BHVRF0_wS4tt4Pf7yY6ir4sSfbV1ZmteyQj1x7NpYiNXSwd48kkpulGh5CSfo5IdDcRxw","stamp":"HWgXOt9JytaB8qGXhWiKgf6vlzc9MgRGdPG3Rp1s32NhM3d9Vc49C3fct6rn8ZRT_IIerVqGs_StyesIWYG8DQ"},{"pk":"BNXx3SKO9SIKVAd7FdVLe4ctTWdrP4pfQdzst7sBq_0swycZX_QfzxWahhVcO3xfINFt-w3-SrlBsAy4vQGeBuc","prefix":"iAcmiGu9nAzEPU1Qmw-U6K4bG9vkWYIGrT_MPBQdiHU","paper":"n9UHxOEJITJ7kjOmuZuHZ7S4CPLBsdJADVS7pbnPA7Q_aE11K0xVIFr5QyBKPutLf_xzS8lCXcOja3bKKA5Igs3YkOlxPjuMtL9pJ5gWCBVuyuzaMkdfkQZhwElkUph151536M8B1PssSOnvhHaf5RrfMjv2Fr14uTjJoq62hz5zS-zLATB_FZbRZdiqi6-pFk6nadWHJLoKt7hMQckidbJMcjauQ27VD68A1Jej2QG9TdqajIaOc9bnSOm3XsBin7bY79TnaCwrxfqHrGzWU3YH30Ua0NOxaGkypDOxfYOzAS2FiNa0_VcY4nRtXoU5eROempOnCP2OszuiYXalaA","choice":0,"signature":"bLDgr7UA9P6X9zULpshgSX8sFo5KK5ref3daSKgZREdwRKn7QuL_uw6yNnd-_Jo_te6np0JQEZxsPswA3ehC3A","stamp":"CRa-ycnglp23ozBiUnjjKU9HLTqcLw9cWgNH-23De_zhG--Di81RKeSv0FfWSIb21ONLcHJT0IOU1gK8EqDJDQ"},{"pk":"BKvNhmQwfObijv1YlVz2j4JSdDUhk0XweZVs1FNQS3r_nCec22-4PILLd6vaoibgSXEz5C5q1uEU0s9TgFEFoTU","prefix":"sUNzz0WEKPD1K7dPdHxQwTyfoEMq9ni3-HfWB69jWSQ","paper":"WXsiRbK5dGrXu_mnbByKaYRQ9joVdtre-VND8RbRaZepSQ6i5rWv2WGZ5Crg_iUrEGShKHpHL4geTMFlARRJgiXE9QH_8FqUb7x54sJOTODMpFM6ibr3b_4Cedf4UEJxHEyPz2s9FLgNUqDK6EWYLNklxSwz0ZYdKG1HSiNO3jm6XzHamtHtJvruBGvEbv0g02vJxdzfkIYMmOr5aPTqVqpe5VnVhwnG3t6I0u5b0E5bCqDVkmPoSLKaSbcb6zrJ1iMY9JO_DNECsJyEwyVEDKE8NqfFx5mtno5TOXmePsFYdJki-_gETB_1kf2UahBMlB0TfyO2raRBpwdYDG01bA","choice":null,"signature":"eSTkkvQMnrM_NKobc3W_X8Ks42w-J9uR0z8vJayl0FIY5rXp4JXs693kx4etJRf7JTnrbNSOgEEInzNYx0U6qQ","stamp":"vQji2cr7b6pgi8RKwtHJjXmM3kA7TGMeHUeK7CPt9tun1WjwMBPtz6ZFtHTjLGlqc6vJalslH-TW8cbu2hgMDw"},{"pk":"BLAxCzrGHKou5dtYTu8e2Io1q7phlr2jKcQXQc2frJUAxqvAZkxxQqx1t7NQjy98Ozd82eR2httiHHnZJ0c5JqM","prefix":"ypt5jbtwR6k1s_5rhDyhA0h6uLkMDlPaC7Laoch338E","paper":"uWsknfNSRtlHsFyqwHMKf-RF09WbnEh9o_RNGOniikfrziimdKl50Cb-WG0BJ_ZspBv5A7DF8qRiUSFV2z70fOzgK7VuLH_H2oH2kMv6Bux_RSTS1qnmbbBe1WJ8Z9Qe_Hput4J79Nm0tASptByYqk8VgxVLGkOr6Dp4AY1Iv4n_l6kUlKMAw-7pORBSTf0Z-r0IWKK-Hb26VzF7QV7O1mq8Ew5dQzehf74-61EgjSlHvB5vyP-aMg1p5DkaEsJ_goNXnvfMQWvI3CV6izIODGHQnAoA8HhD0hGpPdqPnP_hWSNhpt-e6igt15w78Ja10Jv82JzSrxtYC-6UXv8YZg","choice":1,"signature":"Uzx_urnyDWQUXdOPa1u6zOPEF46WGtKIR8QlHcQa4xrHpQn0kntGUzfg5DjNOip3SRV_IFgq-xdAAWf5K4YnDw","stamp":"xti_IaB0NKK40gk4Y3Fkr-PGd9k_LkAGTpwI8-A39pwcjsRyROSuDGlEthqEUqabTTp7dsxjUl3SverNgNoFDw"},{"pk":"BM7gDyL6YQt8QsYBdZJKiOqS2AKpdVHkyVjB76UrxLHEehCgCW0mYqhFJBu1qxBTIjPI1yce5Hfzt29d8pMB8so","prefix":"Ecm5at3-Gv3MUEx5Z_TTdcgetjJL47ms5pN94ez03TE","paper":"AIC_x8ZgGkJ4diXlER5NbIonufYqmQWt6qSgmuez1e4GVZHMqRMLQ1okxwlFVWVcFB1SVI2iDhsEkn3N3qx1Zm1_7xFVQnJCt5xhaha597M942v1GgXCh22XunMrsCw8h7mr5J1RHUJs7rCQBzpsr6FFode93ncnUS9TTEkPe13RBx9PC8b6wuFxD-lhPEs6qPLPkL_xvy8AE_KsZy8Bu3izSg5mN2dbh-IT_TZBKYFum5aTN9g34u22QcB3cMQXJVkxozxHm5b-Nq8u5kAzodaY6r6yc_2Xt9F5mZQ1OaQxgRLS90UEwRvgYUjs5xDi0-ljiYXZGGYRJKdFPvor7Q","choice":1,"signature":"qWRDB5esuebXMfg-XT9rvK9NIKGwNEHnOJhopujCT9k0-FqHruBNwaRyae8YbiwoAjpQ3wPgv6rvJEDgrvnWtA","stamp":"a9qODaSlyz5jE_fN2ERoE0ETvNKjz2HpOeohshRwVadMRGgk06GUmHEdRVNuBLMuF7jiBfDqntMmZZB8JjcTBw"},{"pk":"BEUbdsKMoUSt5SysaRQe3dcUK5_tQv_odkuh1-GTKcRXiFSzJQ9d2N_jRSHM3X98RljCVKXGn682TqVwY_LgA9Y","prefix":"Oiu0XE5KnNrKHyS8zrV7DR4bNL0Q6Guedl6qV0yaK9w","paper":"PY1EhAeEVjLx8LvoBC3b5dOOX4pnchi27ZZOR21X2ZwuAN3VxeKOxCCbU4s4jMAyRXrfZwrDv2MNLO50xok3aww0TR0kmq6Tt_bw-52CU-aE4Ts7ygCiC5BaupSHWYERBpBYL7cf2FqBiYKxuxnCp6IwytIWRYFvzI9DQZE2tkq9aDpKdz5rj2Dz9wZ4ZGdHw8GUmjpBkfxS5i4jRV1VPL-LKBTUz_KJgzui5HC1PuUAgPeSBX3L-4rBwnyYO_KYc6VWsMKCweHy7UiPy8FReC9_Qbngkv-KXDKjDoFdwTC9Scq4IFzR58DHONzvCLMH945wVFGC_8zEQes7fcy3Qg","choice":0,"signature":"J2iqn19WH_Br73sXcCZ0IJPsNTJuXANgnlkszNRgL1NDe7P95QHRqXRVbEkyQuWAiFUcr9nrC-JOFQpG_-zSsg","stamp":"Cjt_6g6iAJ8fZjFj-HO7W9AI_WPm-oQEvHwjYuMXqsOM4vQ_J4gPOu06eHfN6CYgHxxaK7a3xNHhs9R6MzBGDw"}]}}],"seals":[{"line":70028,"hash":"bc38651fa7a276adcdc7ef5bd68783841127996209a5bcc6f34474fed7fa2144","isChanged":false},{"line":70029,"hash":"286142155bda78dcf0f6f99d3ddf738b8ab6771fb60d7a08a39ab77816e2cb70","isChanged":false},{"line":70051,"hash":"d6ad0dace013dbafd9528496bb9803556aa2d282e7d83a6aeb392361b69f773e","isChanged":false},{"line":70068,"hash":"262b9e7231f7d9d603cd25fcd1d8d3be57a0c70ff373cc1c3adcd9c5520c8879","isChanged":false}]}', 0),
	(14, '{"call": 1, "preset": null, "quorum": {"at": "vote", "need": [1, 2], "atLeast": true, "represented": true}, "source": "", "version": 1, "mandates": {"until": "end", "allowed": true, "presence": "suspends", "perHolder": 2}, "firstCall": null, "majorities": {"ordinary": {"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}}, "secondCall": null, "secretVotes": true, "latecomersVote": true}', 112, '2026-12-29 10:11:03.750136+00', '2026-12-29 10:11:03.808818+00', true, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 0}', NULL, 0);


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
	(11, 101, '2026-12-29 10:10:59.081582+00', NULL, '2026-12-29 10:10:59.176279+00'),
	(11, 102, '2026-12-29 10:10:59.164207+00', NULL, '2026-12-29 10:10:59.176279+00'),
	(12, 103, '2026-12-29 10:10:59.434239+00', NULL, '2026-12-29 10:10:59.49088+00'),
	(12, 104, '2026-12-29 10:10:59.481694+00', NULL, '2026-12-29 10:10:59.49088+00'),
	(12, 105, '2026-12-29 10:10:59.516486+00', '2026-12-29 10:10:59.52576+00', '2026-12-29 10:10:59.516486+00'),
	(13, 106, '2026-12-29 10:10:59.913192+00', NULL, '2026-12-29 10:11:00.073352+00'),
	(13, 107, '2026-12-29 10:10:59.938372+00', NULL, '2026-12-29 10:11:00.073352+00'),
	(13, 108, '2026-12-29 10:10:59.957263+00', NULL, '2026-12-29 10:11:00.073352+00'),
	(13, 109, '2026-12-29 10:10:59.982399+00', NULL, '2026-12-29 10:11:00.073352+00'),
	(13, 110, '2026-12-29 10:11:00.005976+00', NULL, '2026-12-29 10:11:00.073352+00'),
	(14, 112, '2026-12-29 10:11:03.649701+00', NULL, '2026-12-29 10:11:03.800209+00'),
	(14, 113, '2026-12-29 10:11:03.687388+00', NULL, '2026-12-29 10:11:03.800209+00'),
	(14, 114, '2026-12-29 10:11:03.698925+00', NULL, '2026-12-29 10:11:03.800209+00'),
	(14, 115, '2026-12-29 10:11:03.723126+00', NULL, '2026-12-29 10:11:03.800209+00'),
	(14, 116, '2026-12-29 10:11:03.74057+00', NULL, '2026-12-29 10:11:03.800209+00');


--
-- Data for Name: ballot; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot VALUES
	(4, '\x00bb8dd64ff461af3ab13cf2d91b6e3ffb39f4377b3ffaeecf844cae6bbd1fb4', '\x7b22706b223a22424b796c4d58696878715874764a55336242574a54726858646a43525471475143566137796e4d7845785a5279545f7a4972492d5a4f5f492d6947706f2d4c626c702d6e416f7548637343657a537337676b396e794e63222c22707265666978223a2239494c473751326d414f656a496b63716452486b584169783737626e7749503272556c674f697744344f6f222c227061706572223a225973327148365863457a74384e4333774d6d4341304c5f4c505a32625f345a4c544a504d7043652d3538566c52396779693864347a6347474c654b492d584a6e44475a5a58457a48454647476d755f62364a6b6b3950655149655650487742646f6a41706b4e72736a553977744a4569666143655f6861575554583548676a73434449656d62494e3239743536616c375155356e356837303965586d6e312d653632444d65536b6a6749356a395144455179636b494b4c6a6677516533497478526431303031336d584956707a686139523175455a395845374365754f3246674436534c437934344f3974313867567955506276337a6f4c5275785a454a4e7131506b4c61623141796a733475736d2d4a71754b6d68544f4b66457870394469506e795755416e506d446f33383657462d3157754179625859685545754964496d44396c4a444d6d4f4d5f6e66756972317150475341222c2263686f696365223a302c227369676e6174757265223a22756e5f485833314241366b4250475f53344248565246305f7753347474345066377959366972347353666256315a6d746579516a3178374e7059694e5853776434386b6b70756c4768354353666f3549644463527877227d', '\x1d68173adf49cad681f2a19785688a81feaf97373d32044674f1b7469d6cdf636133777d55ce3d0b77dcb7aae7f19453fc821ead5a86b3f4adc9eb085981bc0d'),
	(4, '\x0edeaf07d6a7357385603fa8ae51aca23bfab584455cff3e8c35185c164873ff', '\x7b22706b223a22424e587833534b4f3953494b564164374664564c65346374545764725034706651647a7374377342715f30737779635a585f51667a785761686856634f337866494e46742d77332d53726c427341793476514765427563222c22707265666978223a226941636d694775396e417a45505531516d772d55364b34624739766b5759494772545f4d50425164694855222c227061706572223a226e395548784f454a49544a376b6a4f6d755a75485a37533443504c4273644a414456533770626e504137515f614531314b307856494672355179424b5075744c665f787a53386c4358634f6a6133624b4b413549677333596b4f6c78506a754d744c39704a3567574342567579757a614d6b64666b515a6877456c6b5570683135313533364d384231507373534f6e7668486166355272664d6a76324672313475546a4a6f713632687a357a532d7a4c4154425f465a62525a64697169362d70466b366e616457484a4c6f4b7437684d51636b6964624a4d636a61755132375644363841314a656a32514739546471616a49614f6339626e534f6d33587342696e3762593739546e614377727866714872477a575533594833305561304e4f7861476b7970444f7866594f7a41533246694e61305f566359346e5274586f553565524f656d704f6e4350324f737a75695958616c6141222c2263686f696365223a302c227369676e6174757265223a22624c44677237554139503658397a554c7073686753583873466f354b4b35726566336461534b675a52456477524b6e3751754c5f757736794e6e642d5f4a6f5f7465366e70304a51455a787350737741336568433341227d', '\x0916bec9c9e0969db7a330625278e3294f472d3a9c2f0f5c5a0347fb6dc37bfce11bef838bcd5129e4afd057d64886f6d4e34b707253d08394d602bc12a0c90d'),
	(4, '\x1055d96d5f1fd736c846359a3e0855833c104c11483e985a5fb27a78d7fc848d', '\x7b22706b223a22424b764e686d5177664f62696a7631596c567a326a344a53644455686b305877655a567331464e515333725f6e43656332322d3450494c4c643676616f6962675358457a354335713175455530733954674645466f5455222c22707265666978223a2273554e7a7a3057454b5044314b37645064487851775479666f454d71396e69332d4866574236396a575351222c227061706572223a225758736952624b3564477258755f6d6e6242794b61595251396a6f56647472652d564e4438526252615a657053513669357257763257475a354372675f695572454753684b4870484c346765544d466c4152524a676958453951485f384671556237783534734a4f544f444d70464d3669627233625f34436564663455454a78484579507a327339464c674e5571444b364557594c4e6b6c7853777a305a59644b47314853694e4f336a6d36587a48616d7448744a76727542477645627630673032764a78647a666b49594d6d4f7235615054715671706535566e5668776e47337436493075356230453562437144566b6d506f534c4b6153626362367a724a31694d59394a4f5f444e4543734a794577795645444b45384e71664678356d746e6f35544f586d6550734659644a6b692d5f674554425f316b6632556168424d6c42305466794f327261524270776459444730316241222c2263686f696365223a6e756c6c2c227369676e6174757265223a226553546b6b76514d6e724d5f4e4b6f626333575f58384b733432772d4a397552307a38764a61796c3046495935725870344a58733639336b783465744a5266374a546e72624e534f674545496e7a4e59783055367151227d', '\xbd08e2d9cafb6faa608bc44ac2d1c98d798cde403b4c631e1d478aec23edf6dba7d568f03013edcfa645b474e32c696a73abc96a5b251fe4d6f1c6eeda180c0f'),
	(4, '\x5d06b68e662bfa939fdc3b21197df6d6b7b5978e4f55f35b699c38dd76cb19ff', '\x7b22706b223a22424c4178437a7247484b6f75356474595475386532496f31713770686c72326a4b63515851633266724a5541787176415a6b78785171783174374e516a7939384f7a6438326552326874746948486e5a4a3063354a714d222c22707265666978223a22797074356a62747752366b31735f35726844796841306836754c6b4d446c506143374c616f636833333845222c227061706572223a227557736b6e664e5352746c487346797177484d4b662d5246303957626e4568396f5f524e474f6e69696b66727a69696d644b6c353043622d574730424a5f5a7370427635413744463871526955534656327a3730664f7a674b3756754c485f48326f48326b4d76364275785f5253545331716e6d6262426531574a385a3951655f48707574344a37394e6d307441537074427959716b38566778564c476b4f72364470344159314976346e5f6c366b556c4b4d41772d37704f5242535466305a2d723049574b4b2d48623236567a46375156374f316d713845773564517a65686637342d363145676a536c487642357679502d614d67317035446b6145734a5f676f4e586e76664d5157764933435636697a494f444748516e416f413848684430684770506471506e505f6857534e6870742d653669677431357737384a6131304a7638324a7a5372787459432d3655587638595a67222c2263686f696365223a312c227369676e6174757265223a22557a785f75726e794457515558644f50613175367a4f50454634365747744b495238516c486351613478724870516e306b6e7447557a666735446a4e4f6970335352565f494667712d786441415766354b34596e4477227d', '\xc6d8bf21a07434a2b8d20938637164afe3c677d93f2e40064e9c08f3e037f69c1c8ec47244e4ae0c6944b61a8452a69b4d3a7b76cc63525dd2bdeacd80da050f'),
	(4, '\xd9c6a1c9424623ce382fcccdc66b9bfcf577f649fdadc930042c4da6152ccc1e', '\x7b22706b223a22424d376744794c365951743851735942645a4a4b694f715332414b706456486b79566a4237365572784c4845656843674357306d597168464a42753171784254496a5049317963653548667a7432396438704d4238736f222c22707265666978223a2245636d356174332d4776334d554578355a5f545464636765746a4a4c34376d7335704e3934657a30335445222c227061706572223a224149435f78385a67476b4a346469586c4552354e62496f6e756659716d515774367153676d75657a31653447565a484d71524d4c51316f6b78776c46565756634642315356493269446873456b6e334e337178315a6d315f37784656516e4a43743578686168613539374d39343276314767584368323258756e4d727343773868376d72354a315248554a7337724351427a7073723646466f646539336e636e5553395454456b5065313352427839504338623677754678442d6c685045733671504c506b4c5f7876793841455f4b735a7938427533697a5367356d4e326462682d49545f545a424b5946756d3561544e3967333475323251634233634d51584a566b786f7a78486d35622d4e713875356b417a6f64615936723679635f3258743946356d5a51314f61517867524c53393055457752766759556a7335784469302d6c6a6959585a474759524a4b644650766f723751222c2263686f696365223a312c227369676e6174757265223a227157524442356573756562584d66672d58543972764b394e494b47774e45486e4f4a686f70756a4354396b302d4671487275424e77615279616538596269776f416a705133775067763672764a45446772766e577441227d', '\x6bda8e0da4a5cb3e6313f7cdd84468134113bcd2a3cf61e939ea21b2147055a74c446824d3a19498711d45536e04b32e17b8e205f0ea9ed32665907c26371307'),
	(4, '\xf641baa8d10399274f90b9aa68d9aaeaa3f439bf4a040c3d272b297e12bf95df', '\x7b22706b223a224245556264734b4d6f5553743553797361525165336463554b355f7451765f6f646b7568312d47544b6352586946537a4a513964324e5f6a5253484d33583938526c6a43564b58476e36383254715677595f4c67413959222c22707265666978223a224f6975305845354b6e4e724b487953387a725637445234624e4c305136477565646c3671563079614b3977222c227061706572223a225059314568416545566a4c78384c766f4243336235644f4f5834706e63686932375a5a4f52323158325a7775414e335678654b4f78434362553473346a4d4179525872665a77724476324d4e4c4f3530786f6b33617777305452306b6d713654745f62772d353243552d61453454733779674369433542617570534857594552427042594c3763663246714269594b7875786e437036497779744957525946767a493944515a4532746b71396144704b647a35726a32447a39775a345a476448773847556d6a70426b6678533569346a52563156504c2d4c4b4254557a5f4b4a677a75693548433150755541675065534258334c2d347242776e79594f5f4b5963365657734d4b437765487937556950793846526543395f51626e676b762d4b58444b6a446f4664775443395363713449467a52353844484f4e7a76434c4d4839343577564647435f387a4551657337666379335167222c2263686f696365223a302c227369676e6174757265223a224a3269716e313957485f42723733735863435a30494a50734e544a7558414e676e6c6b737a4e52674c314e4465375039355148527158525662456b79517557416946556372396e72432d4a4f465170475f2d7a537367227d', '\x0a3b7fea0ea2009f1f663163f873bb5bd008fd63e6fa8404bc7c2362e317aac38ce2f43f27880f3aed3a7877cde826201f1c5a2bb6b7c4d1e1b3d47a3330460f');


--
-- Data for Name: ballot_key; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ballot_key VALUES
	(4, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100c93e4ad1e2552442df980e798b7e128dec03078a196078d3a203065576939a2f91605c57ffebdfeb611df23bdf5b585094653bc6f01274057791b3f74ee5bc9c8755a17a16f01578ca7e39ff7fa4e3a944ad3d32ef0155ce0872309bafbc56251ae8a946624e33a3bedcae484da175540f67526a8057a781481948fc466d82e37234f704c5a351db8228c6c32fa2e76abfe3cf11dff70258f670cd4bee4ed9f988a38d56d716fa84e9d92b35189256e26a81cf9de4fbb7201d21e60a9ecd3e938899269e7b783e0068191445e5ba9a451d228820ee4fe36aad3bac29f3490c2795822b27eaa8b78640c58af2e428771c448630b63886b1ff191a5d62c42635790203010001', NULL, '\x302a300506032b6570032100733f4edb7e9a96966b8ebd57ba4eac4a2147cdce61f75e2e2f931aa9cc6e2231', NULL),
	(5, '\x30820122300d06092a864886f70d01010105000382010f003082010a0282010100deac33156ba5f452dbd0828fc531fd4884c2ae7ebdb6ba1b5b4c5be279ebd5e1692a13b4f2d639c355ffc28905d63edf393e4a712b761ce45cdc214a5945eace1f1491fb08047d489da2651d7ab59809800e3fd447a7e47effcbdd82abec9980318067b95ad7f44e997f9c19107a460c4e93b04d4bced28d3d2e5d5447b51cdd0b4318e1c2d4656e260f45c02096dfcfd372d378e6d5be228c56089c006ecda5e86026c81f48708fdb8b9ca315b58c5a44312e918ee7654a01bd1449bd081050229aac1ad23f6b029a9d4e92ad812d3f3b97923da34626dfee52e66e3a332d9b93704d945725509cc9ad735d2e2eda8af9fbade715665bc008e553a8f71ce2c50203010001', '\x308204be020100300d06092a864886f70d0101010500048204a8308204a40201000282010100deac33156ba5f452dbd0828fc531fd4884c2ae7ebdb6ba1b5b4c5be279ebd5e1692a13b4f2d639c355ffc28905d63edf393e4a712b761ce45cdc214a5945eace1f1491fb08047d489da2651d7ab59809800e3fd447a7e47effcbdd82abec9980318067b95ad7f44e997f9c19107a460c4e93b04d4bced28d3d2e5d5447b51cdd0b4318e1c2d4656e260f45c02096dfcfd372d378e6d5be228c56089c006ecda5e86026c81f48708fdb8b9ca315b58c5a44312e918ee7654a01bd1449bd081050229aac1ad23f6b029a9d4e92ad812d3f3b97923da34626dfee52e66e3a332d9b93704d945725509cc9ad735d2e2eda8af9fbade715665bc008e553a8f71ce2c502030100010282010002c1ee5e6b8a7562ec805b572a0e680694ae4fb87e168f36a850c95db76f363cdb2f5903210d23b5fcc3db4614bb394b4ccb611639b25c5ba2d2c241fb7371022a0f91f408b1c8bd01138bc4387e019dffb393df94b863f39d13573db76dbcaa8225a0899c4b978c233ce68660efdc4f03821982d5244d599cd259c4bb6d00c21481a095e5faaf34b9572065f8841c5f84edd0d651c13f36473bcddf3d467b0cddb2ccae4309595ab5b9e0e84c082ea88f75e56dadfe0988d90f9c76c3d7c15a33d5fef12b35e1883d7d3e6fcb435566012f622db8a59713d78199292fd47e0f04771a0546cd9ebeb2ef72c15a0ff1bf95a3ba7ecea3671de3904369a7a47c1902818100f1ff85840c7cff497a07ac7f0870c7fa174d990b976ff5c6052586095d858dc7c9bb89fd7a354dda1cb84120a06f295c1c389eb7d9bd262ae9447db927a2a1c92f35e972c372d6ffe767ea8f7277566d3db1b329540d834df794bc20936dd6e123e8af365005db19ce739eecf88980e8d876d4e3d7bb6001c9518303754983e302818100eb8e6dca6b56a58a925689a43a7102a0f6a55d75b3f754afc946df3b37808d29f6e0edb5ea7710c67009289b85a6f11432cdc31551132e3011226ff6cfa628a45a28f665c529b5c938fc628cb99c3d9b0cba09e194b4c063da87f42e4d09e26d6ebc3464139551941d7f7287abf6a9e674c17e40d54236827b3541f9342fcf3702818100b13a2d11f4036702ecb7ca008eb1ea02a226563b4300dfc1d1eb152aaeaf2c92708f4413baf866b7a1e8dee9821566f8ea421d1b0fff928042adc255634d9ba6b748885b60002eace3501b5c4abc533355c75a2a9e3ff7359667fb0ef069b4c0d587872a03990648f405811293424082466560ac2c46319d9d4e70e08b78f779028180617bb630192fe89e6a6569dd0f5a898df7c503e29c31f5583262242c2b9205d9a214000c531627591830921f9ab635faf7f37392b4d4cd3e9338bf41533a1e83b5d451f4581e24df3bb82748b9dfd11703b352378b052ac1a844af6721f6bf402e9db0c8e1d9dfc2fe5a2a19bfaefb2d269095215ba06552a68ea9d8ea22070d02818100f1a0e13159c128ce01f91983592dfd5392a777fc525cf0b0b15d41a25f548b5642ff0bc8678184d92e24d54a072380f0a9c1c716d91d8f0abb0d361d8ef8d7cb59d8b1f8dd8f94b843db8060563675580201663e69dda653f4afc392193d028ff6df192495e773f854a50ac8b3d4a5cc78d795a107098b386182bb190acd0d7e', '\x302a300506032b65700321001f2506f2278933daacce90c3abece06eede6fb1c738a5eab34d49f7a5d4141f9', '\x302e020100300506032b657004220420aea684a7e589183feabe3e58e420ff75c031f2dcb336a22f28c7b9b9ceb20442');


--
-- Data for Name: ban; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.ban VALUES
	(12, 105, 103, '2026-12-29 10:10:59.52576+00');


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
	('a9ccf170-4431-49fb-813a-80a8e4f82410', '\x55d31ba7287043798699e0ab3ce6d0eaf1629bca298949fc8197fcdbd52e8408');


--
-- Data for Name: code_tries; Type: TABLE DATA; Schema: plenum; Owner: -
--



--
-- Data for Name: command; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.command VALUES
	(11, 101, 'ask-1', '2026-12-29 10:10:59.176279+00'),
	(11, 101, 'ask-2', '2026-12-29 10:10:59.198667+00'),
	(11, 101, 'ask-3', '2026-12-29 10:10:59.265394+00'),
	(12, 103, 'ask-4', '2026-12-29 10:10:59.49088+00'),
	(12, 103, 'ask-5', '2026-12-29 10:10:59.52576+00'),
	(12, 103, 'ask-6', '2026-12-29 10:10:59.543384+00'),
	(12, 103, 'ask-7', '2026-12-29 10:10:59.557391+00'),
	(13, 106, 'ask-9', '2026-12-29 10:11:00.012143+00'),
	(13, 106, 'ask-10', '2026-12-29 10:11:00.044209+00'),
	(13, 106, 'ask-11', '2026-12-29 10:11:00.073352+00'),
	(13, 106, 'ask-12', '2026-12-29 10:11:00.149927+00'),
	(13, 106, 'ask-13', '2026-12-29 10:11:00.172218+00'),
	(13, 107, 'ask-14', '2026-12-29 10:11:00.188246+00'),
	(13, 106, 'ask-15', '2026-12-29 10:11:00.203339+00'),
	(13, 106, 'ask-16', '2026-12-29 10:11:00.245517+00'),
	(13, 106, 'ask-17', '2026-12-29 10:11:00.301762+00'),
	(13, 106, 'ask-18', '2026-12-29 10:11:00.322187+00'),
	(13, 107, 'ask-19', '2026-12-29 10:11:00.341544+00'),
	(13, 108, 'ask-20', '2026-12-29 10:11:00.358168+00'),
	(13, 109, 'ask-21', '2026-12-29 10:11:00.370644+00'),
	(13, 110, 'ask-22', '2026-12-29 10:11:00.38888+00'),
	(13, 106, 'ask-23', '2026-12-29 10:11:00.407852+00'),
	(13, 106, 'ask-24', '2026-12-29 10:11:00.714238+00'),
	(13, 106, 'ask-31', '2026-12-29 10:11:00.900435+00'),
	(13, 106, 'ask-32', '2026-12-29 10:11:03.184967+00'),
	(14, 112, 'ask-33', '2026-12-29 10:11:03.750136+00'),
	(14, 112, 'ask-34', '2026-12-29 10:11:03.768806+00'),
	(14, 112, 'ask-35', '2026-12-29 10:11:03.800209+00'),
	(14, 112, 'ask-36', '2026-12-29 10:11:03.876977+00'),
	(14, 112, 'ask-37', '2026-12-29 10:11:04.083554+00'),
	(14, 112, 'ask-44', '2026-12-29 10:11:04.268251+00');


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
	(1, 'plan', 13, '2026-12-29 10:11:06.413438+00', NULL);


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
	(13, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-29 10:11:00.044209+00', '[]', NULL, NULL, NULL, NULL, NULL),
	(14, 1, 1, '1', 'other', NULL, 'Accounts', 'Of last year', '', NULL, false, NULL, 'planned', NULL, NULL, '', '2026-12-29 10:11:03.768806+00', '[]', NULL, NULL, NULL, NULL, NULL);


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
	(13, 70052, 'digest', '{"digest":"d6ad-0dac-e013-dbaf-d952-8496-bb98-0355"}'),
	(13, 70053, 'pollOpened', '{"question":"Discharge the board?"}'),
	(13, 70054, 'census', '{"here":6,"entitled":6,"percent":100,"represented":1,"needed":3,"quorum":"met"}'),
	(13, 70055, 'byMajority', '{"number":2,"electors":6,"bound":"above","numerator":1,"denominator":2,"base":"decided"}'),
	(13, 70056, 'papersKey', '{"number":2,"key":"2f41-8ffe-53e2-8950-a40f-b977-f451-ebb5"}'),
	(13, 70057, 'stampsKey', '{"number":2,"key":"1b74-cb7c-e095-42a9-84ab-78da-7a54-70bc"}'),
	(13, 70058, 'votesHeld', '{"people":[{"name":"Member 107","votes":1}]}'),
	(13, 70059, 'urnOpened', '{"number":2,"papers":6}'),
	(13, 70060, 'pollEnded', '{}'),
	(13, 70061, 'tally', '{"answer":"Yes","votes":3}'),
	(13, 70062, 'tally', '{"answer":"No","votes":2}'),
	(13, 70063, 'tally', '{"answer":"Abstain","votes":0}'),
	(13, 70064, 'blanks', '{"number":2,"papers":1}'),
	(13, 70065, 'turnout', '{"number":2,"silent":0,"electors":6}'),
	(13, 70066, 'carried', '{"yes":3,"of":5,"percent":60,"needed":3,"base":"decided","abstain":0}'),
	(13, 70067, 'listRoot', '{"number":2,"root":"8515-1197-4e18-4a3d-6480-3e4c-9f01-69c0-4cca-7fdc-42c6-5d6e-e1f6-a706-deb6-1ee5","ballots":6,"papers":6}'),
	(13, 70068, 'voteFingerprint', '{"digest":"77a4-4bf7-787f-b24b-96c2-74ef-4dea-5eae"}'),
	(13, 70069, 'minutesFingerprint', '{"digest":"d1ac-1362-2169-2495-9fb0-5dfd-6fe3-4d3d"}'),
	(13, 70070, 'finished', '{}'),
	(13, 70071, 'digest', '{"digest":"262b-9e72-31f7-d9d6-03cd-25fc-d1d8-d3be"}'),
	(13, 70072, 'digest', '{"digest":"a734-6a99-f7fd-8669-894c-33b0-a024-ec12"}'),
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
	(14, 70088, 'papersKey', '{"number":1,"key":"6e54-df42-aec0-acf6-b690-d354-cec2-b724"}'),
	(14, 70089, 'stampsKey', '{"number":1,"key":"319c-3852-cc6a-93d6-df60-845c-a1b7-f707"}'),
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
	(1, 13, 111, 107, 'chair', 'By letter', 106, '2026-12-29 10:11:00.149927+00', NULL, NULL, false, false),
	(2, 14, 117, 113, 'chair', 'By letter', 112, '2026-12-29 10:11:03.876977+00', NULL, NULL, false, false);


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
	(1, '2026-12-29 10:10:58.481965+00'),
	(2, '2026-12-29 10:10:58.481965+00'),
	(3, '2026-12-29 10:10:58.481965+00'),
	(4, '2026-12-29 10:10:58.481965+00'),
	(5, '2026-12-29 10:10:58.481965+00'),
	(6, '2026-12-29 10:10:58.481965+00'),
	(7, '2026-12-29 10:10:58.481965+00'),
	(8, '2026-12-29 10:10:58.481965+00'),
	(9, '2026-12-29 10:10:58.481965+00'),
	(10, '2026-12-29 10:10:58.481965+00'),
	(11, '2026-12-29 10:10:58.481965+00'),
	(12, '2026-12-29 10:10:58.481965+00'),
	(13, '2026-12-29 10:10:58.481965+00'),
	(14, '2026-12-29 10:10:58.481965+00'),
	(15, '2026-12-29 10:10:58.481965+00'),
	(16, '2026-12-29 10:10:58.481965+00'),
	(17, '2026-12-29 10:10:58.481965+00'),
	(18, '2026-12-29 10:10:58.481965+00'),
	(19, '2026-12-29 10:10:58.481965+00'),
	(20, '2026-12-29 10:10:58.481965+00'),
	(21, '2026-12-29 10:10:58.481965+00'),
	(22, '2026-12-29 10:10:58.481965+00'),
	(23, '2026-12-29 10:10:58.481965+00'),
	(24, '2026-12-29 10:10:58.481965+00'),
	(25, '2026-12-29 10:10:58.481965+00'),
	(26, '2026-12-29 10:10:58.481965+00'),
	(27, '2026-12-29 10:10:58.481965+00'),
	(28, '2026-12-29 10:10:58.481965+00'),
	(29, '2026-12-29 10:10:58.481965+00'),
	(30, '2026-12-29 10:10:58.481965+00'),
	(31, '2026-12-29 10:10:58.481965+00'),
	(32, '2026-12-29 10:10:58.481965+00'),
	(33, '2026-12-29 10:10:58.481965+00'),
	(34, '2026-12-29 10:10:58.481965+00'),
	(35, '2026-12-29 10:10:58.481965+00'),
	(36, '2026-12-29 10:10:58.481965+00'),
	(37, '2026-12-29 10:10:58.481965+00'),
	(38, '2026-12-29 10:10:58.481965+00'),
	(39, '2026-12-29 10:10:58.481965+00'),
	(40, '2026-12-29 10:10:58.481965+00'),
	(41, '2026-12-29 10:10:58.481965+00'),
	(42, '2026-12-29 10:10:58.481965+00'),
	(43, '2026-12-29 10:10:58.481965+00'),
	(44, '2026-12-29 10:10:58.481965+00'),
	(45, '2026-12-29 10:10:58.481965+00'),
	(46, '2026-12-29 10:10:58.481965+00'),
	(47, '2026-12-29 10:10:58.481965+00'),
	(48, '2026-12-29 10:10:58.481965+00'),
	(49, '2026-12-29 10:10:58.481965+00'),
	(50, '2026-12-29 10:10:58.481965+00'),
	(51, '2026-12-29 10:10:58.481965+00'),
	(52, '2026-12-29 10:10:58.481965+00'),
	(53, '2026-12-29 10:10:58.481965+00'),
	(54, '2026-12-29 10:10:58.481965+00'),
	(55, '2026-12-29 10:10:58.481965+00'),
	(56, '2026-12-29 10:10:58.481965+00'),
	(57, '2026-12-29 10:10:58.481965+00'),
	(58, '2026-12-29 10:10:58.481965+00'),
	(59, '2026-12-29 10:10:58.481965+00'),
	(60, '2026-12-29 10:10:58.481965+00'),
	(61, '2026-12-29 10:10:58.481965+00'),
	(62, '2026-12-29 10:10:58.481965+00'),
	(63, '2026-12-29 10:10:58.481965+00'),
	(64, '2026-12-29 10:10:58.481965+00'),
	(65, '2026-12-29 10:10:58.481965+00'),
	(66, '2026-12-29 10:10:58.481965+00'),
	(67, '2026-12-29 10:10:58.481965+00'),
	(68, '2026-12-29 10:10:58.481965+00'),
	(69, '2026-12-29 10:10:58.481965+00'),
	(70, '2026-12-29 10:10:58.481965+00'),
	(71, '2026-12-29 10:10:58.481965+00'),
	(72, '2026-12-29 10:10:58.481965+00'),
	(73, '2026-12-29 10:10:58.481965+00'),
	(74, '2026-12-29 10:10:58.481965+00'),
	(75, '2026-12-29 10:10:58.481965+00'),
	(76, '2026-12-29 10:10:58.481965+00'),
	(77, '2026-12-29 10:10:58.481965+00'),
	(78, '2026-12-29 10:10:58.481965+00'),
	(79, '2026-12-29 10:10:58.481965+00'),
	(80, '2026-12-29 10:10:58.481965+00'),
	(81, '2026-12-29 10:10:58.481965+00'),
	(82, '2026-12-29 10:10:58.481965+00'),
	(83, '2026-12-29 10:10:58.481965+00'),
	(84, '2026-12-29 10:10:58.481965+00'),
	(85, '2026-12-29 10:10:58.481965+00'),
	(86, '2026-12-29 10:10:58.481965+00'),
	(87, '2026-12-29 10:10:58.481965+00'),
	(88, '2026-12-29 10:10:58.481965+00'),
	(89, '2026-12-29 10:10:58.481965+00'),
	(90, '2026-12-29 10:10:58.481965+00'),
	(91, '2026-12-29 10:10:58.481965+00'),
	(92, '2026-12-29 10:10:58.481965+00'),
	(93, '2026-12-29 10:10:58.481965+00'),
	(94, '2026-12-29 10:10:58.481965+00'),
	(95, '2026-12-29 10:10:58.481965+00'),
	(96, '2026-12-29 10:10:58.481965+00'),
	(97, '2026-12-29 10:10:58.481965+00'),
	(98, '2026-12-29 10:10:58.481965+00'),
	(99, '2026-12-29 10:10:58.481965+00'),
	(100, '2026-12-29 10:10:58.481965+00');


--
-- Data for Name: minutes; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes VALUES
	(13, 1, 70070, '{"attendance":[{"id":106,"isEntitled":true,"name":"Member 106","stays":[{"came":"2026-12-29T11:11:00+01:00","via":null,"went":null}]},{"id":107,"isEntitled":true,"name":"Member 107","stays":[{"came":"2026-12-29T11:11:00+01:00","via":null,"went":null}]},{"id":108,"isEntitled":true,"name":"Member 108","stays":[{"came":"2026-12-29T11:11:00+01:00","via":null,"went":null}]},{"id":109,"isEntitled":true,"name":"Member 109","stays":[{"came":"2026-12-29T11:11:00+01:00","via":null,"went":null}]},{"id":110,"isEntitled":true,"name":"Member 110","stays":[{"came":"2026-12-29T11:11:00+01:00","via":null,"went":null}]}],"chairs":["Member 106"],"entitled":6,"finished":"2026-12-29T11:11:03+01:00","format":"plenum-minutes-2","items":[{"id":1,"isProposal":false,"kind":"other","label":"1","moved":null,"mover":"","notes":"","parent":null,"state":"planned","text":"Of last year","title":"Accounts"}],"key":"MCowBQYDK2VwAyEAoUaNNrihQdnxeskOZkz3iSyzc3mayJgZmJhc6ejsycU","mandates":[{"ended":null,"given":"2026-12-29T11:11:00+01:00","holder":"Member 107","note":"By letter","principal":"Member 111","source":"chair"}],"meeting":{"id":13,"name":"Meeting","scheduled":"2026-12-29T11:10:59+01:00","timezone":"Europe/Paris"},"officers":[{"name":"Member 107","role":"secretary"}],"offices":[{"from":"2026-12-29T11:11:00+01:00","name":"Member 107","role":"secretary","to":null}],"opened":"2026-12-29T11:11:00+01:00","opening":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":0},"polls":[{"answers":["Yes","No","Abstain"],"ballots":null,"by":{"id":106,"name":"Member 106"},"closes":"2026-12-29T11:16:00+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"named","number":1,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":0,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":1,"notVoted":1,"of":5,"tally":[4,1,0],"tiebreak":null,"tied":false,"winner":null,"yes":4},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-29T11:11:00+01:00","ending":"ended","id":3,"item":null,"opened":"2026-12-29T11:11:00+01:00","present":6,"question":"Accept the accounts?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[4,1,0],"voters":5,"votes":[{"answer":0,"by":null,"id":106,"name":"Member 106"},{"answer":0,"by":null,"id":107,"name":"Member 107"},{"answer":0,"by":null,"id":108,"name":"Member 108"},{"answer":0,"by":null,"id":109,"name":"Member 109"},{"answer":1,"by":null,"id":110,"name":"Member 110"}]},{"answers":["Yes","No","Abstain"],"ballots":{"answers":["Yes","No","Abstain"],"ballots":[{"choice":0,"paper":"Ys2qH6XcEzt8NC3wMmCA0L_LPZ2b_4ZLTJPMpCe-58VlR9gyi8d4zcGGLeKI-XJnDGZZXEzHEFGGmu_b6Jkk9PeQIeVPHwBdojApkNrsjU9wtJEifaCe_haWUTX5HgjsCDIembIN29t56al7QU5n5h709eXmn1-e62DMeSkjgI5j9QDEQyckIKLjfwQe3ItxRd10013mXIVpzha9R1uEZ9XE7CeuO2FgD6SLCy44O9t18gVyUPbv3zoLRuxZEJNq1PkLab1Ayjs4usm-JquKmhTOKfExp9DiPnyWUAnPmDo386WF-1WuAybXYhUEuIdImD9lJDMmOM_nfuir1qPGSA","pk":"BKylMXihxqXtvJU3bBWJTrhXdjCRTqGQCVa7ynMxExZRyT_zIrI-ZO_I-iGpo-Lblp-nAouHcsCezSs7gk9nyNc","prefix":"9ILG7Q2mAOejIkcqdRHkXAix77bnwIP2rUlgOiwD4Oo","signature":"un_HX31BA6kBPG_S4BHVRF0_wS4tt4Pf7yY6ir4sSfbV1ZmteyQj1x7NpYiNXSwd48kkpulGh5CSfo5IdDcRxw","stamp":"HWgXOt9JytaB8qGXhWiKgf6vlzc9MgRGdPG3Rp1s32NhM3d9Vc49C3fct6rn8ZRT_IIerVqGs_StyesIWYG8DQ"},{"choice":0,"paper":"n9UHxOEJITJ7kjOmuZuHZ7S4CPLBsdJADVS7pbnPA7Q_aE11K0xVIFr5QyBKPutLf_xzS8lCXcOja3bKKA5Igs3YkOlxPjuMtL9pJ5gWCBVuyuzaMkdfkQZhwElkUph151536M8B1PssSOnvhHaf5RrfMjv2Fr14uTjJoq62hz5zS-zLATB_FZbRZdiqi6-pFk6nadWHJLoKt7hMQckidbJMcjauQ27VD68A1Jej2QG9TdqajIaOc9bnSOm3XsBin7bY79TnaCwrxfqHrGzWU3YH30Ua0NOxaGkypDOxfYOzAS2FiNa0_VcY4nRtXoU5eROempOnCP2OszuiYXalaA","pk":"BNXx3SKO9SIKVAd7FdVLe4ctTWdrP4pfQdzst7sBq_0swycZX_QfzxWahhVcO3xfINFt-w3-SrlBsAy4vQGeBuc","prefix":"iAcmiGu9nAzEPU1Qmw-U6K4bG9vkWYIGrT_MPBQdiHU","signature":"bLDgr7UA9P6X9zULpshgSX8sFo5KK5ref3daSKgZREdwRKn7QuL_uw6yNnd-_Jo_te6np0JQEZxsPswA3ehC3A","stamp":"CRa-ycnglp23ozBiUnjjKU9HLTqcLw9cWgNH-23De_zhG--Di81RKeSv0FfWSIb21ONLcHJT0IOU1gK8EqDJDQ"},{"choice":null,"paper":"WXsiRbK5dGrXu_mnbByKaYRQ9joVdtre-VND8RbRaZepSQ6i5rWv2WGZ5Crg_iUrEGShKHpHL4geTMFlARRJgiXE9QH_8FqUb7x54sJOTODMpFM6ibr3b_4Cedf4UEJxHEyPz2s9FLgNUqDK6EWYLNklxSwz0ZYdKG1HSiNO3jm6XzHamtHtJvruBGvEbv0g02vJxdzfkIYMmOr5aPTqVqpe5VnVhwnG3t6I0u5b0E5bCqDVkmPoSLKaSbcb6zrJ1iMY9JO_DNECsJyEwyVEDKE8NqfFx5mtno5TOXmePsFYdJki-_gETB_1kf2UahBMlB0TfyO2raRBpwdYDG01bA","pk":"BKvNhmQwfObijv1YlVz2j4JSdDUhk0XweZVs1FNQS3r_nCec22-4PILLd6vaoibgSXEz5C5q1uEU0s9TgFEFoTU","prefix":"sUNzz0WEKPD1K7dPdHxQwTyfoEMq9ni3-HfWB69jWSQ","signature":"eSTkkvQMnrM_NKobc3W_X8Ks42w-J9uR0z8vJayl0FIY5rXp4JXs693kx4etJRf7JTnrbNSOgEEInzNYx0U6qQ","stamp":"vQji2cr7b6pgi8RKwtHJjXmM3kA7TGMeHUeK7CPt9tun1WjwMBPtz6ZFtHTjLGlqc6vJalslH-TW8cbu2hgMDw"},{"choice":1,"paper":"uWsknfNSRtlHsFyqwHMKf-RF09WbnEh9o_RNGOniikfrziimdKl50Cb-WG0BJ_ZspBv5A7DF8qRiUSFV2z70fOzgK7VuLH_H2oH2kMv6Bux_RSTS1qnmbbBe1WJ8Z9Qe_Hput4J79Nm0tASptByYqk8VgxVLGkOr6Dp4AY1Iv4n_l6kUlKMAw-7pORBSTf0Z-r0IWKK-Hb26VzF7QV7O1mq8Ew5dQzehf74-61EgjSlHvB5vyP-aMg1p5DkaEsJ_goNXnvfMQWvI3CV6izIODGHQnAoA8HhD0hGpPdqPnP_hWSNhpt-e6igt15w78Ja10Jv82JzSrxtYC-6UXv8YZg","pk":"BLAxCzrGHKou5dtYTu8e2Io1q7phlr2jKcQXQc2frJUAxqvAZkxxQqx1t7NQjy98Ozd82eR2httiHHnZJ0c5JqM","prefix":"ypt5jbtwR6k1s_5rhDyhA0h6uLkMDlPaC7Laoch338E","signature":"Uzx_urnyDWQUXdOPa1u6zOPEF46WGtKIR8QlHcQa4xrHpQn0kntGUzfg5DjNOip3SRV_IFgq-xdAAWf5K4YnDw","stamp":"xti_IaB0NKK40gk4Y3Fkr-PGd9k_LkAGTpwI8-A39pwcjsRyROSuDGlEthqEUqabTTp7dsxjUl3SverNgNoFDw"},{"choice":1,"paper":"AIC_x8ZgGkJ4diXlER5NbIonufYqmQWt6qSgmuez1e4GVZHMqRMLQ1okxwlFVWVcFB1SVI2iDhsEkn3N3qx1Zm1_7xFVQnJCt5xhaha597M942v1GgXCh22XunMrsCw8h7mr5J1RHUJs7rCQBzpsr6FFode93ncnUS9TTEkPe13RBx9PC8b6wuFxD-lhPEs6qPLPkL_xvy8AE_KsZy8Bu3izSg5mN2dbh-IT_TZBKYFum5aTN9g34u22QcB3cMQXJVkxozxHm5b-Nq8u5kAzodaY6r6yc_2Xt9F5mZQ1OaQxgRLS90UEwRvgYUjs5xDi0-ljiYXZGGYRJKdFPvor7Q","pk":"BM7gDyL6YQt8QsYBdZJKiOqS2AKpdVHkyVjB76UrxLHEehCgCW0mYqhFJBu1qxBTIjPI1yce5Hfzt29d8pMB8so","prefix":"Ecm5at3-Gv3MUEx5Z_TTdcgetjJL47ms5pN94ez03TE","signature":"qWRDB5esuebXMfg-XT9rvK9NIKGwNEHnOJhopujCT9k0-FqHruBNwaRyae8YbiwoAjpQ3wPgv6rvJEDgrvnWtA","stamp":"a9qODaSlyz5jE_fN2ERoE0ETvNKjz2HpOeohshRwVadMRGgk06GUmHEdRVNuBLMuF7jiBfDqntMmZZB8JjcTBw"},{"choice":0,"paper":"PY1EhAeEVjLx8LvoBC3b5dOOX4pnchi27ZZOR21X2ZwuAN3VxeKOxCCbU4s4jMAyRXrfZwrDv2MNLO50xok3aww0TR0kmq6Tt_bw-52CU-aE4Ts7ygCiC5BaupSHWYERBpBYL7cf2FqBiYKxuxnCp6IwytIWRYFvzI9DQZE2tkq9aDpKdz5rj2Dz9wZ4ZGdHw8GUmjpBkfxS5i4jRV1VPL-LKBTUz_KJgzui5HC1PuUAgPeSBX3L-4rBwnyYO_KYc6VWsMKCweHy7UiPy8FReC9_Qbngkv-KXDKjDoFdwTC9Scq4IFzR58DHONzvCLMH945wVFGC_8zEQes7fcy3Qg","pk":"BEUbdsKMoUSt5SysaRQe3dcUK5_tQv_odkuh1-GTKcRXiFSzJQ9d2N_jRSHM3X98RljCVKXGn682TqVwY_LgA9Y","prefix":"Oiu0XE5KnNrKHyS8zrV7DR4bNL0Q6Guedl6qV0yaK9w","signature":"J2iqn19WH_Br73sXcCZ0IJPsNTJuXANgnlkszNRgL1NDe7P95QHRqXRVbEkyQuWAiFUcr9nrC-JOFQpG_-zSsg","stamp":"Cjt_6g6iAJ8fZjFj-HO7W9AI_WPm-oQEvHwjYuMXqsOM4vQ_J4gPOu06eHfN6CYgHxxaK7a3xNHhs9R6MzBGDw"}],"blank":1,"electors":6,"format":"plenum-ballots-1","key":"MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAyT5K0eJVJELfmA55i34SjewDB4oZYHjTogMGVXaTmi-RYFxX_-vf62Ed8jvfW1hQlGU7xvASdAV3kbP3TuW8nIdVoXoW8BV4yn45_3-k46lErT0y7wFVzghyMJuvvFYlGuipRmJOM6O-3K5ITaF1VA9nUmqAV6eBSBlI_EZtguNyNPcExaNR24IoxsMvoudqv-PPEd_3Alj2cM1L7k7Z-YijjVbXFvqE6dkrNRiSVuJqgc-d5Pu3IB0h5gqezT6TiJkmnnt4PgBoGRRF5bqaRR0iiCDuT-NqrTusKfNJDCeVgisn6qi3hkDFivLkKHccRIYwtjiGsf8ZGl1ixCY1eQIDAQAB","meeting":13,"papers":[{"id":106,"name":"Member 106"},{"id":107,"name":"Member 107"},{"id":108,"name":"Member 108"},{"id":109,"name":"Member 109"},{"id":110,"name":"Member 110"},{"id":111,"name":"Member 111"}],"poll":4,"question":"Discharge the board?","stampKey":"MCowBQYDK2VwAyEAcz9O236alpZrjr1Xuk6sSiFHzc5h914uL5MaqcxuIjE","tally":[3,2,0]},"by":{"id":106,"name":"Member 106"},"closes":"2026-12-29T11:16:00+01:00","decision":{"barred":[],"census":{"call":1,"entitled":6,"needed":3,"present":5,"quorate":true,"represented":1},"kind":"motion","majority":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"},"mode":"secret","number":2,"outcome":{"abstain":0,"atLeast":false,"base":"decided","blank":1,"carried":true,"electors":6,"minimum":null,"need":[1,2],"needed":3,"no":2,"notVoted":0,"of":5,"tally":[3,2,0],"tiebreak":null,"tied":false,"winner":null,"yes":3},"repeats":null,"roles":["yes","no","abstain"]},"electors":[{"holder":null,"id":106,"name":"Member 106"},{"holder":null,"id":107,"name":"Member 107"},{"holder":null,"id":108,"name":"Member 108"},{"holder":null,"id":109,"name":"Member 109"},{"holder":null,"id":110,"name":"Member 110"},{"holder":"Member 107","id":111,"name":"Member 111"}],"ended":"2026-12-29T11:11:03+01:00","ending":"voted","id":4,"item":null,"opened":"2026-12-29T11:11:00+01:00","present":6,"question":"Discharge the board?","standing":{"proxies":[{"holder":"Member 107","isBarred":false,"principal":"Member 111"}],"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"text":""},"superseded":[],"tally":[3,2,0],"voters":6,"votes":null}],"previous":null,"roll":{"hash":"a66fd7721aca77606d940b799cf2213cecbb199ce0b764751bae3ab459912cfe","size":6},"rollChanges":[],"rules":{"call":1,"firstCall":null,"latecomersVote":true,"majorities":{"ordinary":{"atLeast":false,"base":"decided","need":[1,2],"tie":"chair"}},"mandates":{"allowed":true,"perHolder":2,"presence":"suspends","until":"end"},"preset":null,"quorum":{"at":"vote","atLeast":true,"need":[1,2],"represented":true},"secondCall":null,"secretVotes":true,"source":"","version":1},"seals":[{"hash":"bc38651fa7a276adcdc7ef5bd68783841127996209a5bcc6f34474fed7fa2144","isChanged":false,"line":70028},{"hash":"286142155bda78dcf0f6f99d3ddf738b8ab6771fb60d7a08a39ab77816e2cb70","isChanged":false,"line":70029},{"hash":"d6ad0dace013dbafd9528496bb9803556aa2d282e7d83a6aeb392361b69f773e","isChanged":false,"line":70051},{"hash":"262b9e7231f7d9d603cd25fcd1d8d3be57a0c70ff373cc1c3adcd9c5520c8879","isChanged":false,"line":70068},{"hash":"a7346a99f7fd8669894c33b0a024ec12e27440bf9a1a642206d00fc070c37a56","isChanged":false,"line":70070}],"version":1}', 'MCowBQYDK2VwAyEAoUaNNrihQdnxeskOZkz3iSyzc3mayJgZmJhc6ejsycU', 'rH-q7bmAr7YcJwOgweC-pEqaZhAc86UwEcdwLH_MFumOzhv2IEWeGPdWOMTCI9Q-99Mik44_ftHARziu9vjyCQ', '2026-12-29 10:11:03.407145+00', false);


--
-- Data for Name: minutes_note; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.minutes_note OVERRIDING SYSTEM VALUE VALUES
	(1, 13, 1, 'approval', 106, 'Member 106', '', 'MCowBQYDK2VwAyEAoUaNNrihQdnxeskOZkz3iSyzc3mayJgZmJhc6ejsycU', '3Df6UqwSjP8HB_nN0I5saoAz7qfVANCh63G5VCKgh7DoBiSJpfZ1gKnq-Ozg_v8F_Ohl4UA8LPOROHi6z8ygCw', '2026-12-29T11:11:03+01:00', NULL);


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
	(13, 107, 'Member 107', 'secretary', 106, '2026-12-29 10:11:00.174267+00', NULL, NULL);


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
	(4, 106, 106, '\xb1cfe3c0bb2b656fe708847815867794f1818762c83bd3d939a42069e8afcf5ec9e3eadf9fb5045c25c46af17942181ffb004fb6966a25042b9488454f8de66de04260619218cf140fbb00634020f59e5f1047f1898d622137be64c676ae19ebe4b24a9a138664ae6706136d1d957da71882b30bec11005a62e73e6d7fedfe6f4d9ad9998efebc389130cd3958e0b11fa5e4df7ff32536f1025f6d90bc45262db8842d8c560dcc33b5cb82a9288350999c675d694f107e76a25de31512ba8e31a2581fcb71564aa19c930d188f0c0bf46119ce1601ed9e7772d7e20b14739bec6f71fddec3e036b970aa5bc85efedfab0d68947aca26d6e72b6e09b5091f1ed5', '\x5b7f809cb873a5c73d4319db765e2b0d66efd7a8efcf7453580642b4bf48cd4f31c329e17df427235bde819dec88ee0255b1730ee830862169f61a40913e79ec93e8d7c3baa145510063dfb2d2761597ecf94671abc29f97120643ffd080c42f411e2b6d3b6734ffe6ee20fc68a50e491e9fddd63c41c603977db6ad0aed98d5806a7845897daee5c42e32dc7b4d28840b2a461de8e7e9f6a9ec1c64761574fa92659c4e15ff70e75edcce6662d3463948fcc3f8e3639cefddc3dbad9762cd7a97cbde7f43ac5d9544729d10106ee8e9ead174d8bc25f2eb1f1cee17c4873f1e5391f78ea829b7b1757eb8d735961bafef61b4e49a571c013df5608acb098525', NULL),
	(4, 107, 107, '\x43004e8c36eaa8de5f5dd2f03b4a1d77542d45ef0d2039ed168fcb30ebd32da889fd0f809d694dbe43da6ec4eff05a4573cea70ebb882e16221149b7d26593f695085da1b9af8743acf5f3d3fe360aa0a54c7577e7fb9b36f9dbf89c374040c8b5e266124c1388c2ee42f61b2a60b4ffe60ae0c8574b6dd765dde85f89a6199dfd3abd8b06a33f004990e52220d584b37d1185a8612f578dd27c0a4c362db4241763fb1b16de7b193e358e2489870a3954c888e8e1c82a08b032943f37e2969b41bfbc9fd3f5c2b03dfdecce0aa6bb855cb24f55679fc0462bacd9e3f7f3f88da7f108105721dcd721d064880abadc5602c19b48286087cefb23012b98a57e4f', '\x74c6b8805c705fe40f79ec8df548d14be66ea0eec84a2a1ab3e3e82bdd87b891c10c4cfc6a8313497fff3a0f6949b68b90a75dc1faec9c1758e6a3458e747a103cd11ce2980dadcc1aa65e064c2ea6c5183dd6759794f64dd202b96e4bb4670b84376d2a2b297f7cc2820a7e8cc8d40773b1391e98e4a603294982834456c6dd54743571275977a2ffc9c728f9a3b1766c60ea64f40ad55a39d66a012fc16ff04ecf5ecc473ec176d56c77d8c0a035003b67c34b00083028e72a28c087dc948a64f975f211c5d61ff9184ed9dfe9f2665773d1d0c8ac8f70ee6a221ad00f9170fa0505574f2e2cff9861f2bb905e392a62b37b8b9537cd6063a2517f6f42c180', NULL),
	(4, 108, 108, '\xc72ebaf5c1e24c463f68c0a6633e73fb75c7dc191f43557980be04d33be68f15ee526ba9ab9f04a7c5ea262c1259c4fd2c90788ed94c2f9e0acd84df216793bbda336e20235994e9b051b3f332426d1e51caa2250ad8b675b360397064abd2ba99391865ac16586166c5defe7ccb663058a307709a51d9da7fd698a74614307c07962b3d51d66eff30a3e496969ffd4a77fd9541c4831dd04474ba2a5637414e335f9978133795a8ad86ffecd28e794f9de07689dead9e3e8a146626f6b3ba4a0857ac83743a0fc9f03765681a747c4826cf658c579cbd3d44b172271cce5e8850f4d8dbec234f5674b020198706c373e289f6f4501b7ed98259cef4b6d505b6', '\x7ed9cb0f8e3ca6ce6857e928d02f02f7de1f3a4840f9c9f3e824f0a4d0404c9efb1239b22a2cb31c00ea946e81eef54bb72ad7019d047a6cb23c52bc2de7733484e8e97b85c907bcddf635e3bb7edcce7f7049c37a643244eadbbd85c5fa8202f90399f6e5b45f6a5682cc11437ed5713e6552b826266e6cdf86fedeafbaedc2eae7fb9d650113dc831713b902b8f3b0ac51b84580757c3848441e8cdfa55d62c015237f0ab5eb37695b7f54d9c1588d9d4c17ef73d20feb0163dd4307b874a1a21ce140a4a3ddf1831db300d01856ff31779114c19114703d8a948cb9b27d63f29c2f1acfd236e26ff39360fc29a14d487ee8cfec8e1cef60ca41a30e2fe552', NULL),
	(4, 109, 109, '\x1535c66e857922b0156b11374cfd4798b5778c3535a6aec50f150d226e9da2a699bba4ac036168a0a3f51fd3f6572739cae630bed67edafbb95bc29c19cc1209621d1f5a96643789ec5f41ed7ffaa21c9d8e44e6870d933b18c2289639e23591ad06605c9c13c2ee116efc653a8cd70d3fed8698e6f72fdc14764d5b9d9d320189f6a1339ef8a278062ee736c4fdb0be6f62ab7acb2c7c007c6982a2eaa51286dfa06b03c464ba5d032cfafbcfd9054711ba41e3318bfeb355ed7d653f47d9d0fff661b995c95a7eb2efdca8c08c29ca0298350b7042192672afa64afc65bd21de8843ef119756c836a5b847384e72b2de9d63e075dd1bc1638123558bbebb56', '\x9af3431d2773a7e7a8b3fa2cfaefe70c9e79d9fe0d5704d0d30654b3762fd68b72395188d50c097f642e704667babbfcc8d81221042ea5d5aabb614782caded79127bd9d624e41c01191acd6ce18a4ef59d824f989b9d7022df14912ec4172aeb0d97e9d5beeeab7a69aaae709b1886d04e9eed73b6706a60b72bb34a31e7a11cfd8b517307afcd0462e053f786aac74a6c391af0cfe23b856fb6a3bcbb44889912d1c11318a04bb985e934d53651a17ed24d1b176cfc9a05e64a8c028c66afaf17f00df03437893a1599b89a47e779d597491db181a8a58d4990ef6cd3c384aed85a27463db06a5b4486aa5883776fe934acc92577e888abf42b5d582afb45d', NULL),
	(4, 110, 110, '\x8e4b159d16d17712301ee4bf7b05c0e5e0c7652b8f40ce87846a97d7a705aaa41fc03e94dfb10525ff667a629459756fbab1b88490749ae52458f6d1703f3904e0a00be9f1ae6d253d01886a1b6b752e5ad95621167d97e4ca584f94b1337e0e0c106449a6be02dfffec6b646730bf9a852f300aa2ceb0b4c49ce0d48a339a01a34a92ee1900080a3df9a1e10be50906804973d59d072270fd9c3e6f0375f08b266d4cefce91ade5ede6dde59114679b649163473c6fd47fa4b5ea75698ab0ff90d17ab1e84e79fada4c66d4f32ce915b23ffe02aed77f4a91d6f8bdf4d9a9d07334153c5ca8d7eabe9cecfc388660489ea97fb40b1ace6f0d8f874bcf7de75e', '\x3b3899a845d7acc20e71891cfc9a3d00e36e1d492102bafabdc2cde161211b10682fe06bb63f5feee29eee4aebc1e63040f7196997403d3f239af91d7e7c3ce3108a9be77f3c802c77d39683925a0f503899e47c322a750180f4e61e3455e9db28558bb52cebbe96652524ccd9ccc8df82867a175f3d80682d7773ad4328be8d61fc6bf085628f20ba7e2fd5e0f9ee6ab89790cb67f0fdafd911b173e3960416c267a1ff484dfbcaeba91ca1192d39cad22f3c9ee79530a29e0c74403acd24fed055c99f10c07ef616566863bd48511670585dc6c3c17231821cc5a7f0b1ff118454c71df64a81e3120c7221636e919b4e2ad4936267f03a039360c815dd0f0c', NULL),
	(4, 111, 107, '\x4c96b2b082faad4699fa00e03abfd9566f704c10bb8879aa2553531ea4c51b2fb21b96e02cc772c1bf700d0fdb0fb40bf2397f224fb3851d1650cfc0ba90fe78cd5a31072bd9bdee463debab6308c431f79ec4efcc10acd7fcee6bc64182a0294727176bdbf52208a0ddc38b6e2123375784adac91953e614844d89e4a00baf0e9799f567e794e283deeddefb2ceee12c30cce982ffe8433a5ef775a6effcd220627fcf1377025aad8c4486bc1066e980d10bd326423dfd5b925d9a9940744dd200a8735216cb0674c7a264cb16e29bd551892b5a2ab5e91939317dce86e19dec21ae572d6372cd75afa07e3e7b59f844a22322c4622a4165922b3ae83c771df', '\x213e69b6ee78381fb08b4f876f6570f4cf2dfe0e73f6849cf896a9961e292eee36e1347c1b31dfc156044825afd664d1a0198d4bfa7fecf78f24df0b66323a3f8aa3c4de888451f97c0e210d0b26783dae15c233fdf3a5425685e60d7421d7d08fe3e228a042c4f35c114eb6ae70716dc7c3e14d58307348d5cef85b977486b1a77587916c76451a6ae4271f9ae66f2740744f9fb9bbfc9b1f47aa1f019c2041f39f38e77f24db217fadb68b4e18d9f5fa7657b7d0cba98af1b1963e8fbbb5958a0fcc80b5fc95f48a11e0cddcc9f2a9a441e0d164642f47eeddc50b5658aa686dde03daa8770e83e9f66b5bd98c176c3f119ebfaeaf6d55ba91c0be55983cc0', NULL),
	(5, 112, 112, '\x64e3c7f7838b517425de26bcc22ebb641ecd118ac0fd8020002be47612d4c756e8ee6fe8a7070601a190b0bc9b7a23126e695404fefc367336e319844d6a335df074e403bd133924974630963e1215b5f87cca67ac2d193123b5b7110510eef3030acfe2475d07d5db53162502014b59c9bb34ede635cc93a15577413f7d32db9843d83abb409baf1b3c0407e6d1f9bd223395e6f4c58f46cd2e96d87cc14070507d09504357872be1b6b39dfb6ff2681bfb4b901fb149ab70031eacd353fbea1fcf325cfdee8d16fd4a3a2f43c30c3fca9df4f5a46c6c0878fd3e4fd1b56346e1969e8ca3038d7afbec8a176ab23afdce0ec9b94f7e794cfd13b395e4ea2ef1', '\xbcc17192f3951212668020d72861df337554eb820d05adf7358ba6f8e3fd181355618e501a8690718bde84dbfc04ce691b8a3001967fde187d3a203583c02068933abc8259251157daead93db2e1e19e9999f98c6612473cb55eefcd8e24ccfbbce92dc92d83dc0215e7bfdc75f381aa8052f47a457e70c94fe8a7edf14fcdb0d15f2523e90d2a30dc01bbb1db0951fa7cbf3bf47fd9abdc5ef33847829edb90bff5cfdb84933f0a61776ee8afd8b7db8f1989eba08ade624e080cd5b3fa1a3ea97a026740afcd8bd2fb4b8dd455f58efd97d4911095436a390e25b3cd1b159de374dda9aeaf168cc3502e973321d013093067def01ea756ff3ad836c327c1e0', NULL),
	(5, 113, 113, '\x36f7327230c2d69dc3f9630e1ab94454e9f458adf2c073977a34126a684f70227c2e111b1edde24fb9b181a3b7b975acea63e2f7f9c214b082c3eaa762dbab5abb73f6831f570a0e77065f2687aa2757cb244f80bfca4f7a7bca694a3fd0e1996fd7e080cd35b18e4725293b8f8fccc1c2b3a258562ba84deefcdbe4597b64269b2d64da91f35c12cf980fdd2a7191a6b16d8e3e9371b1c95e3887a28cb97f06d398037ec2c1d2614f51cb12c65de5ce11499accc63d530b41ee3b5f6cb8ecceca87826806ef72e115330ab0b5f7586103f0308291957943bce943af157f91560ec454383c601a973f9a6ea63c0bd7a3bdbfafc3373c0b18ea0727e48f66dfbb', '\x8a51edb02cc3b1a89eb38d1c66328bf77b116fcca4f56d0fada10143b110a20a99abbc4cda0764b6b8bd47bfe421f221e6347a4941db0cc8c3e15906a50160538882da943c9bf4f820996b00ee1bb4127aec856827376b7ed7cd4479fcc223a95b96ba40add3473c97a1291dc4e1c47626a8910f9ac5d436f4056c0a2141c3b9711bbbcbc0c211bb57d8b81418d8a9100f7b9a4f713c0b2e01158b957a6cbda9d23861e30c5aafdded0cbfd4755ab5e6916d1d4cb289e0c595217996766de09476c070a318e3ecb63bf2947326a45ddbd752d9c229b4fc1ae1d737326505eb63e200226f0f953b08e06892a0fdb150bc1b149bf31957220906f091b765202f99', NULL),
	(5, 114, 114, '\x64240269107872abe205295b8f87bfbdde022116885587d9cd51d82d8a7c9149c1824c97a514fb60d68b2beddd725550e9668193903e0c4dfd94a50e9873cfdb5d3889c2268fb98b5d0737f7c900a51e0405011805c3319b1fd450ed32abab1766e9393a1ec66d93c9b8e399663d5f0dec8e2be4647ce3bd483cdc2b377dac14de6f43f9db0bc5a3e654a592c3d832bd40ef2ed1757dec44eb2b30656d58651dc16280b1387afe148034743606974308c5cbd41cb0ad356c6c859781d62cda324915c290ba1da74061dda5f085f85ed10fa7a6d802d25481f5ff41d07c96001e7713921a3d20f8d3d1b00dab2fb6a716f6a45408485c29c1d0f802f1e6ed9f9f', '\x5e6efdd8c1430122deb4297c07107f8c01b7a9c89654030c38c85ceb0071084a572e0a0f3c949e4686afe460a02dd9f1e8fefb0a728993186be631dc056c4e2066e9a0fadf0ae04d338acfbe8957dbb8454b9d19e8384033fc51c9d7cf0a16429f66c6e2cca908bed6643a41993e99c367238fbff10a43f2fc30ff8af6be94a362a95a09b4534c6a36e739e1387d2a9b80f3f03cd183d82cde544e451c7f20ecef2cd5da5678e0fafe693f78c62227c8271e3a7f2a2c88b232818772be89a5c65fe763a5c13a2f5abd3a62baebecaece37e16fcfe2d20487711639ba770e0a63ebef433fefebe418911673aa1a5797859729112f5297208f5794f62b34b29d45', NULL),
	(5, 115, 115, '\x31d8482752d817f710f8a8e3adc926f463188103f40259377dbf75a04607cd9bc0d2e06f5aa6eddb7134be781914e436bcb597f945e2892f2aa2e8a578a0658b920187fbac0cc705fff31e2f7c1c9baad7a06e1dcc27806c29748a4830a1df91ebc42cd2d3b1656e4a954201965d6ca485297548c9f2e13d66f8e91ea7a53ed7e11fa0a336772de892072f8b6acd2d34d1f22186820185e57da8b4f4adf1ba965e2cce752eb054902adbcaf7faf79afcead7b044171f2d9b0f375f28ed24cbcdb9f74c1b5afddd40ec5cf786b9cbe3fe501cf30ce3d19c9f18aa8ecdbf0290889119afc1aee2cbd55715fb7a8a32e33989062699a750d68547d45fbe1cedd52f', '\x1766acddc4a205b170f506d0aa2b3ff5f7a24791783b1babb5ff9f897560117fecc7409cd61f140f7630401ef1ec7f863b57cf0caef1ffb71ca4ff20f66fc7254b507dc1e6b584ef91eb5bfccc7270a07350428d4199014ab2dc82cd30e7a83f6d9c7897ee0befa9f8f6603b87ea0b9719c232380567289ba28e540e3f864a34090529ddb677dc34d113d08f2cf2702967d83a6ab3e6d254b5108398932a670feb4d812696cde6bdc80790e5c379d705b1ba4a48ba1d4c340420a63474d7cda62902a65e080ffe300d0212479de04b8e10b8ef6dace19f20ee9e6d3251aada3d40a736ad7ddbdb87ac6f2b42d0ee6afa2307150b5a795c94a3311c97e6c2c576', NULL),
	(5, 116, 116, '\x6b678f3bc73a92fbc98de55aa678e413d9347145ad1cb8013ded7ad23d056b0ddd1d6f8bdf461859a65735fae64122b8b05cd21e94a3756ce27d6b3a00e82f6382d1665c77a040f0865c48b0556c6a796d71803c9feadd373cfbe478dbb7d8136ee33f9e1ec3c3932362159b3c6852ec82ef40b634507ce65ea4bc8338827bcabffd6383e3224b5f3b894312e1ab3d204078355dc65382b963365c4ee2ddb7fa93d85c5ee41de02fddf0ac2f43e95f7200af62c80c51ddc2007932fba36fd95345872750d199ee8f32c44d04d826f99250e731b17c6a5ec2016471efe0beeb5aeda388dc0b3d9b1c01eee8cb5e7ee9e584a4f1a736a304fd7da35d7954f08858', '\x302af545460eda3787312ae7e6705e24d593debd0c130f2e9b320b81e87cb4f27e340ac4754e1912707ef606c675d77c692c591c62352bc11f71644b36b2c90dd100b798e2462019b7b7505c418be1dcecf14091cb80dda4ffba58c8f60582fcdbc18b51563f76b7bff5c59a0f7cd6080d7bff3e9e553e7304708a4a738001824b94c4739bc072116f8ec148423ae614086742e48f78aa20252ae9b637228d1ab530dbce5c0d146da4d1076ed517cee2b490154098cf98ea827e337845d1f86b2dde264ae625cc1a3cb3e2b5236aef04d88de45b01619bfa7d85d183fcf9d18d9a9c015d8657c827dc580ad92d1aed2d65e9204382536cddca26a32077c32ea8', NULL),
	(5, 117, 113, '\x7841023bbb93cd4314273d7f05b2df4b01f168a6c977025ed3f732719e0b6cb9d2e33349d52caf935fbbe9df12af97c4d5b4b4975896a12dc07c09249daf862f2c46a1064ca70f483b9e0069496d2f9924ddf0c4c38cdbc87283d394b33de465d12545054f83229d9319ffc5655a6efa7d78eda4ae71bed6612517dcee1202e320cb1b6efd55d6fd53167a717451db40771ba4f9665d1610e1af12723a209c4abe78a94ec0b7ec5b1f589181c062e59325273b0b2485af98e2849c794d5b2e3d0fcf9a83c41bdef364c9cc72985abf818fb23dd30c8c503b4cec7a46654b33f497f47b7c6a984b8dd14a09124e1fba0cd62d82cc8b49b20ce480a5b5a352534e', '\x02ce57e2cdc22a86448863edc21d91d266c6fa9d8034377987971df29bb266de79a4a3022309df1ab99e13be991358a51cc95f86526047968f52cf5b77c0c30d628f5efea0e68332ba43dd8ff4f91cfe9b87b90f7a311e6f2066639b0f734f1d64fcf997a6133502a83a0d373836af6d4172667703e30c110c9d255b7a9ab067721ebd098bab40ab7fcb95b9414180fc7c93622cd284266dfbbc4e238a76a0a8504325ef1030ee9701a6d90ec9e5443c40cddd5dd6d004b4f2c7c6a968d48e19a2890c70ada3edfa4be9c649186a4896e7572288645674543ca6ef5fa9f5f2b788199ed94235d1320e608c2bd6f79879a252a7062d164202aaabf96d0b8b7956', NULL);


--
-- Data for Name: poll; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.poll OVERRIDING SYSTEM VALUE VALUES
	(1, 11, 'Tea, or “café”?', '{Tea,Café}', 101, '2026-12-29 10:10:59.198667+00', '2026-12-29 10:15:59.198667+00', '2026-12-29 10:10:59.246569+00', 'voted', 2, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 12, 'Tea, or “café”?', '{Tea,Café}', 103, '2026-12-29 10:10:59.543384+00', '2026-12-29 10:15:59.543384+00', NULL, NULL, NULL, NULL, 'plain', 'named', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 13, 'Accept the accounts?', '{Yes,No,Abstain}', 106, '2026-12-29 10:11:00.301762+00', '2026-12-29 10:16:00.301762+00', '2026-12-29 10:11:00.407852+00', 'ended', 6, 1, 'motion', 'named', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 1, "of": 5, "yes": 4, "base": "decided", "need": [1, 2], "tied": false, "blank": 0, "tally": [4, 1, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 1, "tiebreak": null}', NULL, NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 13, 'Discharge the board?', '{Yes,No,Abstain}', 106, '2026-12-29 10:11:00.714238+00', '2026-12-29 10:16:00.900435+00', '2026-12-29 10:11:03.036007+00', 'voted', 6, 2, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', '{"no": 2, "of": 5, "yes": 3, "base": "decided", "need": [1, 2], "tied": false, "blank": 1, "tally": [3, 2, 0], "needed": 3, "winner": null, "abstain": 0, "atLeast": false, "carried": true, "minimum": null, "electors": 6, "notVoted": 0, "tiebreak": null}', '2026-12-29 10:11:00.900435+00', NULL, NULL, NULL, NULL, NULL, false, '{"text": "", "change": 0, "during": null, "mandates": [1]}', '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 14, 'Discharge the board?', '{Yes,No,Abstain}', 112, '2026-12-29 10:11:04.083554+00', '2026-12-29 10:16:04.268251+00', NULL, NULL, NULL, 1, 'motion', 'secret', '{yes,no,abstain}', '{"tie": "chair", "base": "decided", "need": [1, 2], "atLeast": false}', NULL, '{"call": 1, "needed": 3, "present": 5, "quorate": true, "entitled": 6, "represented": 1}', NULL, '2026-12-29 10:11:04.268251+00', NULL, NULL, NULL, NULL, NULL, false, NULL, '[]', 5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);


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
	(13, 1, 107, NULL, 'speak', 'On the accounts', '2026-12-29 10:11:00.188246+00', '2026-12-29 10:11:00.203339+00', NULL, '2026-12-29 10:11:00.203339+00', '2026-12-29 10:11:00.245517+00', 106);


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
	(13, 70028, '2026-12-29 10:11:00.073352+00', '\xbc38651fa7a276adcdc7ef5bd68783841127996209a5bcc6f34474fed7fa2144', NULL),
	(13, 70029, '2026-12-29 10:11:00.073353+00', '\x286142155bda78dcf0f6f99d3ddf738b8ab6771fb60d7a08a39ab77816e2cb70', NULL),
	(13, 70051, '2026-12-29 10:11:00.407858+00', '\xd6ad0dace013dbafd9528496bb9803556aa2d282e7d83a6aeb392361b69f773e', NULL),
	(13, 70068, '2026-12-29 10:11:03.036015+00', '\x262b9e7231f7d9d603cd25fcd1d8d3be57a0c70ff373cc1c3adcd9c5520c8879', NULL),
	(13, 70070, '2026-12-29 10:11:03.184968+00', '\xa7346a99f7fd8669894c33b0a024ec12e27440bf9a1a642206d00fc070c37a56', NULL),
	(14, 70079, '2026-12-29 10:11:03.800209+00', '\x87d0be113f87c59c05e65c2da72a306d7a834fafafb07d8dc7a7876efbdb7245', NULL),
	(14, 70080, '2026-12-29 10:11:03.80021+00', '\x33ca84de04f164eab9317a7efa13bd4a2fb711da608066fcacfeaaad58e09e68', NULL);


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
	(13, 106, NULL, '2026-12-29 10:11:00.012143+00', NULL),
	(13, 107, NULL, '2026-12-29 10:11:00.012143+00', NULL),
	(13, 108, NULL, '2026-12-29 10:11:00.012143+00', NULL),
	(13, 109, NULL, '2026-12-29 10:11:00.012143+00', NULL),
	(13, 110, NULL, '2026-12-29 10:11:00.012143+00', NULL),
	(14, 112, NULL, '2026-12-29 10:11:03.750136+00', NULL),
	(14, 113, NULL, '2026-12-29 10:11:03.750136+00', NULL),
	(14, 114, NULL, '2026-12-29 10:11:03.750136+00', NULL),
	(14, 115, NULL, '2026-12-29 10:11:03.750136+00', NULL),
	(14, 116, NULL, '2026-12-29 10:11:03.750136+00', NULL);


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
	(5, '\x1e8b40db9e100f5674892c454118d81bf22dffdc2075cbacf602cb00f8fd9d39', '\x7b22706b223a22424b4e623533654c53594935327132394d2d4c564f74645372663952334f5a5534675557726173452d31335a4d6a397355414e6f4d396a41595831334454474c6c306d64494f795636496878716b43786c3066595f4251222c22707265666978223a2277496c43474a58335a65746f734663626e6d5f46726b4867394473426f4a4a2d354d786448737070784938222c227061706572223a22565535563273796d4a583247445542333659783073364e4a4f76325846746c58493462417a7a796436726a753531695f3833747152664b627737542d5861702d7762394a3251725233326b4f35735f4f42516d316e5431757353584e30465378594e504e636d44326f755a646a7836464d3677306d355f715077627a4c393368766f4c5a73686f467a753963766d4a334d693163574b79485333525572724c67744f5779504939654b395255544a66474d4d2d2d346b4e322d6b674a79374c5945363162313463396a4935386849494e314d4b365230487763734a526e724f344c443943415a46493851466f6f563631666745626730395a4c6261326675303552437676746636627350307553635577774e68656376634b42386337506445434e774f5175576d6f7042355a526c466974494b7365714c426a4a443366476f3775346f446479515270436a5650385f49733673493477222c2263686f696365223a312c227369676e6174757265223a224975514750644a335a6f78564350624b3670457650696f50436967437a5653646e5f54716c34675171757932372d7031684b38666d3251695667494f657353617241356d4877726467536646686a427566646e527151227d'),
	(5, '\x4e98872f247ddf3cb603ad5dc53f7ba0040c52df108a6b229a98eb3d895749c4', '\x7b22706b223a2242504f4f497141517570614361436d36522d5067445859776148373866697667367a34415845385147596a2d7835714a33436a6e3231654e4f306a6e416b706a3669725952337a4b4874496146306f4454464f76456951222c22707265666978223a22726f4e645a75767937643446595045386179396766727178556338597130554e5855676874764c4c356249222c227061706572223a224a4d4c626f364c36464e6b4e61487572444a7663514841774c48424b436947353635336a506b345a62686b49614c6b7942426367474a734c6848553039504865766552365650564d33536a67692d4f4d43362d505f3547497074756c4a7a78362d6864375254624c5f65527371656877365f727257456b526a72783770524d324a5534586c627968493575753854506456384741745164786e554d6b4a714f497144645955714e4d61654931596b374b4233503947356b5030555061504148632d5a487a4b6b6e58343263634b376a61435f596e48795138776b7a337a326562785f363763417246326a59396a70526938314e4967535a6b745f30776a353346546a4d5a6a754d4c7878746448306d5a7851565f62765478326f61414c37415a666641627856334e6b50695673524f537351684f614c466f6f4961787058424b4b696f5f5f7835627273647045314e4f376772584877222c2263686f696365223a302c227369676e6174757265223a22335269463841415862347345317364576c3174647351684b4a766677334c32625344524738504931546a54554e3161493031683169516e68724f4e4e7a4136346e485939733976734773613748667a35454742393441227d');


--
-- Data for Name: vote; Type: TABLE DATA; Schema: plenum; Owner: -
--

INSERT INTO plenum.vote VALUES
	(1, 101, 1, '2026-12-29 10:10:59.219087+00', NULL, NULL),
	(1, 102, 1, '2026-12-29 10:10:59.240211+00', NULL, NULL),
	(2, 103, 0, '2026-12-29 10:10:59.557391+00', NULL, NULL),
	(3, 106, 0, '2026-12-29 10:11:00.322187+00', NULL, NULL),
	(3, 107, 0, '2026-12-29 10:11:00.341544+00', NULL, NULL),
	(3, 108, 0, '2026-12-29 10:11:00.358168+00', NULL, NULL),
	(3, 109, 0, '2026-12-29 10:11:00.370644+00', NULL, NULL),
	(3, 110, 1, '2026-12-29 10:11:00.38888+00', NULL, NULL);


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
	(101, 'member-f9a4f817-1', '', '', '', false),
	(102, 'member-f9a4f817-2', '', '', '', false),
	(103, 'member-9b003ebe-1', '', '', '', false),
	(104, 'member-9b003ebe-2', '', '', '', false),
	(105, 'member-9b003ebe-3', '', '', '', false),
	(106, 'member-6823d06d-1', '', '', '', false),
	(107, 'member-6823d06d-2', '', '', '', false),
	(108, 'member-6823d06d-3', '', '', '', false),
	(109, 'member-6823d06d-4', '', '', '', false),
	(110, 'member-6823d06d-5', '', '', '', false),
	(111, 'member-6823d06d-6', '', '', '', false),
	(112, 'member-8d385718-1', '', '', '', false),
	(113, 'member-8d385718-2', '', '', '', false),
	(114, 'member-8d385718-3', '', '', '', false),
	(115, 'member-8d385718-4', '', '', '', false),
	(116, 'member-8d385718-5', '', '', '', false),
	(117, 'member-8d385718-6', '', '', '', false);


--
-- Data for Name: country; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.country VALUES
	('SE', 'Sweden');


--
-- Data for Name: membership_meeting; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.membership_meeting VALUES
	(11, 'Meeting', '2026-12-29 10:10:58.99+00', true, 1, 2, ''),
	(12, 'Meeting', '2026-12-29 10:10:59.389+00', true, 1, 1, ''),
	(13, 'Meeting', '2026-12-29 10:10:59.879+00', false, 1, 2, ''),
	(14, 'Meeting', '2026-12-29 10:11:03.6+00', false, 1, 1, '');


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
	(70001, '2026-12-29 10:10:59.081582+00', 'Member Member 101 joined the meeting', 11, NULL),
	(70002, '2026-12-29 10:10:59.164207+00', 'Member Member 102 joined the meeting', 11, NULL),
	(70003, '2026-12-29 10:10:59.176279+00', 'This meeting is now open', 11, NULL),
	(70004, '2026-12-29 10:10:59.17628+00', 'Anything sent from now on will be part of the permanent record', 11, NULL),
	(70005, '2026-12-29 10:10:59.191475+00', 'Grüße, 你好
=1+1', 11, 101),
	(70006, '2026-12-29 10:10:59.198667+00', 'A new poll has been posted for Tea, or “café”?', 11, NULL),
	(70007, '2026-12-29 10:10:59.212229+00', 'Grüße, 你好
=1+1', 11, 102),
	(70008, '2026-12-29 10:10:59.219087+00', 'Member 101 voted Café', 11, NULL),
	(70009, '2026-12-29 10:10:59.240211+00', 'Member 102 voted Café', 11, NULL),
	(70010, '2026-12-29 10:10:59.246569+00', 'All attendees have voted, poll has completed.', 11, NULL),
	(70011, '2026-12-29 10:10:59.24657+00', 'Answer "Tea": 0 votes', 11, NULL),
	(70012, '2026-12-29 10:10:59.246571+00', 'Answer "Café": 2 votes', 11, NULL),
	(70013, '2026-12-29 10:10:59.265394+00', 'This meeting is now finished', 11, NULL),
	(70014, '2026-12-29 10:10:59.434239+00', 'Member Member 103 joined the meeting', 12, NULL),
	(70015, '2026-12-29 10:10:59.481694+00', 'Member Member 104 joined the meeting', 12, NULL),
	(70016, '2026-12-29 10:10:59.49088+00', 'This meeting is now open', 12, NULL),
	(70017, '2026-12-29 10:10:59.490881+00', 'Anything sent from now on will be part of the permanent record', 12, NULL),
	(70018, '2026-12-29 10:10:59.516486+00', 'Member Member 105 joined the meeting', 12, NULL),
	(70019, '2026-12-29 10:10:59.52576+00', 'User Member 105 has been disconnected by Member 103', 12, NULL),
	(70020, '2026-12-29 10:10:59.543384+00', 'A new poll has been posted for Tea, or “café”?', 12, NULL),
	(70021, '2026-12-29 10:10:59.557391+00', 'Member 103 voted Tea', 12, NULL),
	(70022, '2026-12-29 10:10:59.672361+00', 'mark 3d2621a6-6f0f-4791-9f5f-c80e76a7897b', 12, 103),
	(70023, '2026-12-29 10:10:59.913192+00', 'Member Member 106 joined the meeting', 13, NULL),
	(70024, '2026-12-29 10:10:59.938372+00', 'Member Member 107 joined the meeting', 13, NULL),
	(70025, '2026-12-29 10:10:59.957263+00', 'Member Member 108 joined the meeting', 13, NULL),
	(70026, '2026-12-29 10:10:59.982399+00', 'Member Member 109 joined the meeting', 13, NULL),
	(70027, '2026-12-29 10:11:00.005976+00', 'Member Member 110 joined the meeting', 13, NULL),
	(70028, '2026-12-29 10:11:00.073352+00', 'This meeting is now open', 13, NULL),
	(70029, '2026-12-29 10:11:00.073353+00', 'Anything sent from now on will be part of the permanent record', 13, NULL),
	(70030, '2026-12-29 10:11:00.128732+00', 'Members on the roll: 6', 13, NULL),
	(70031, '2026-12-29 10:11:00.128733+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70032, '2026-12-29 10:11:00.128734+00', 'Fingerprint of the rules and the roll: 957c-6509-f678-36b3-ab5e-b78a-ee64-9328', 13, NULL),
	(70033, '2026-12-29 10:11:00.149927+00', 'Member 111 gave Member 107 a proxy (recorded by Member 106: By letter)', 13, NULL),
	(70034, '2026-12-29 10:11:00.172218+00', 'Member 107 is secretary', 13, NULL),
	(70035, '2026-12-29 10:11:00.203339+00', 'Member 107 has the floor', 13, NULL),
	(70036, '2026-12-29 10:11:00.301762+00', 'A new poll has been posted for Accept the accounts?', 13, NULL),
	(70037, '2026-12-29 10:11:00.301763+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70038, '2026-12-29 10:11:00.301764+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70039, '2026-12-29 10:11:00.301765+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70040, '2026-12-29 10:11:00.322187+00', 'Member 106 voted Yes', 13, NULL),
	(70041, '2026-12-29 10:11:00.341544+00', 'Member 107 voted Yes', 13, NULL),
	(70042, '2026-12-29 10:11:00.358168+00', 'Member 108 voted Yes', 13, NULL),
	(70043, '2026-12-29 10:11:00.370644+00', 'Member 109 voted Yes', 13, NULL),
	(70044, '2026-12-29 10:11:00.38888+00', 'Member 110 voted No', 13, NULL),
	(70045, '2026-12-29 10:11:00.407852+00', 'Poll has completed', 13, NULL),
	(70046, '2026-12-29 10:11:00.407853+00', 'Answer "Yes": 4 votes', 13, NULL),
	(70047, '2026-12-29 10:11:00.407854+00', 'Answer "No": 1 vote', 13, NULL),
	(70048, '2026-12-29 10:11:00.407855+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70049, '2026-12-29 10:11:00.407856+00', 'Question 1: 1 of 6 did not vote', 13, NULL),
	(70050, '2026-12-29 10:11:00.407857+00', 'Carried: 4 of 5 (80.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70051, '2026-12-29 10:11:00.407858+00', 'Fingerprint of this vote: b7af-f248-5f1b-0f26-008f-cf01-a1f3-d46b', 13, NULL),
	(70052, '2026-12-29 10:11:00.443193+00', 'Digest up to here: d6ad-0dac-e013-dbaf-d952-8496-bb98-0355', 13, NULL),
	(70053, '2026-12-29 10:11:00.714238+00', 'A new poll has been posted for Discharge the board?', 13, NULL),
	(70054, '2026-12-29 10:11:00.714239+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 13, NULL),
	(70055, '2026-12-29 10:11:00.71424+00', 'Question 2 needs more than 1/2 of the yes and no votes; may vote: 6', 13, NULL),
	(70056, '2026-12-29 10:11:00.714241+00', 'Question 2 is a secret ballot; its papers are signed by key 2f41-8ffe-53e2-8950-a40f-b977-f451-ebb5', 13, NULL),
	(70057, '2026-12-29 10:11:00.714242+00', 'Ballots of question 2 are stamped by key 1b74-cb7c-e095-42a9-84ab-78da-7a54-70bc', 13, NULL),
	(70058, '2026-12-29 10:11:00.714243+00', 'Votes held for others, to be cast on Plenum''s page: Member 107 1', 13, NULL),
	(70059, '2026-12-29 10:11:00.900435+00', 'The urn of question 2 is open; papers given out: 6', 13, NULL),
	(70060, '2026-12-29 10:11:03.036007+00', 'Poll has completed', 13, NULL),
	(70061, '2026-12-29 10:11:03.036008+00', 'Answer "Yes": 3 votes', 13, NULL),
	(70062, '2026-12-29 10:11:03.036009+00', 'Answer "No": 2 votes', 13, NULL),
	(70063, '2026-12-29 10:11:03.03601+00', 'Answer "Abstain": 0 votes', 13, NULL),
	(70064, '2026-12-29 10:11:03.036011+00', 'Question 2: blank papers: 1', 13, NULL),
	(70065, '2026-12-29 10:11:03.036012+00', 'Question 2: 0 of 6 did not vote', 13, NULL),
	(70066, '2026-12-29 10:11:03.036013+00', 'Carried: 3 of 5 (60.0 %), 3 needed of the yes and no votes; abstentions: 0', 13, NULL),
	(70067, '2026-12-29 10:11:03.036014+00', 'The list of question 2 has the root 8515-1197-4e18-4a3d-6480-3e4c-9f01-69c0-4cca-7fdc-42c6-5d6e-e1f6-a706-deb6-1ee5; ballots: 6, papers: 6', 13, NULL),
	(70068, '2026-12-29 10:11:03.036015+00', 'Fingerprint of this vote: 77a4-4bf7-787f-b24b-96c2-74ef-4dea-5eae', 13, NULL),
	(70069, '2026-12-29 10:11:03.184967+00', 'Fingerprint of the minutes: d1ac-1362-2169-2495-9fb0-5dfd-6fe3-4d3d', 13, NULL),
	(70070, '2026-12-29 10:11:03.184968+00', 'This meeting is now finished', 13, NULL),
	(70071, '2026-12-29 10:11:03.313195+00', 'Digest up to here: 262b-9e72-31f7-d9d6-03cd-25fc-d1d8-d3be', 13, NULL),
	(70072, '2026-12-29 10:11:03.353229+00', 'Digest up to here: a734-6a99-f7fd-8669-894c-33b0-a024-ec12', 13, NULL),
	(70073, '2026-12-29 10:11:03.35323+00', 'Minutes: …/meeting/13/KEY/minutes (KEY stands for your own key)', 13, NULL),
	(70074, '2026-12-29 10:11:03.649701+00', 'Member Member 112 joined the meeting', 14, NULL),
	(70075, '2026-12-29 10:11:03.687388+00', 'Member Member 113 joined the meeting', 14, NULL),
	(70076, '2026-12-29 10:11:03.698925+00', 'Member Member 114 joined the meeting', 14, NULL),
	(70077, '2026-12-29 10:11:03.723126+00', 'Member Member 115 joined the meeting', 14, NULL),
	(70078, '2026-12-29 10:11:03.74057+00', 'Member Member 116 joined the meeting', 14, NULL),
	(70079, '2026-12-29 10:11:03.800209+00', 'This meeting is now open', 14, NULL),
	(70080, '2026-12-29 10:11:03.80021+00', 'Anything sent from now on will be part of the permanent record', 14, NULL),
	(70081, '2026-12-29 10:11:03.864912+00', 'Members on the roll: 6', 14, NULL),
	(70082, '2026-12-29 10:11:03.864913+00', 'Present or represented: 5 of 6 (83.3 %), 0 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70083, '2026-12-29 10:11:03.864914+00', 'Fingerprint of the rules and the roll: e04a-dacd-1f74-8dc5-0a49-eb20-7593-7c7e', 14, NULL),
	(70084, '2026-12-29 10:11:03.876977+00', 'Member 117 gave Member 113 a proxy (recorded by Member 112: By letter)', 14, NULL),
	(70091, '2026-12-29 10:11:04.268251+00', 'The urn of question 1 is open; papers given out: 6', 14, NULL),
	(70085, '2026-12-29 10:11:04.083554+00', 'A new poll has been posted for Discharge the board?', 14, NULL),
	(70086, '2026-12-29 10:11:04.083555+00', 'Present or represented: 6 of 6 (100.0 %), 1 of them represented; at least 3 are needed: there is a quorum', 14, NULL),
	(70087, '2026-12-29 10:11:04.083556+00', 'Question 1 needs more than 1/2 of the yes and no votes; may vote: 6', 14, NULL),
	(70088, '2026-12-29 10:11:04.083557+00', 'Question 1 is a secret ballot; its papers are signed by key 6e54-df42-aec0-acf6-b690-d354-cec2-b724', 14, NULL),
	(70089, '2026-12-29 10:11:04.083558+00', 'Ballots of question 1 are stamped by key 319c-3852-cc6a-93d6-df60-845c-a1b7-f707', 14, NULL),
	(70090, '2026-12-29 10:11:04.083559+00', 'Votes held for others, to be cast on Plenum''s page: Member 113 1', 14, NULL),
	(70092, '2026-12-29 10:11:06.326739+00', 'mark e93e23c5-bea3-4d92-8531-4998b01ca4cb', 14, 112);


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
	(5003, 'gG_ZvvBlZPirfinlBCc6TVlBgs6mj8B4Gfe7o0nFGGiogxaBkJ8ExQ', 11, 101, NULL, NULL, true),
	(5004, '7gWoBkR_tK9u121rouP2iVTsGxEJnkrprlvBNpmiCHYEPaCmZxDqrQ', 11, 102, NULL, NULL, true),
	(5005, 'INIh2TK62HbOZ8g5oR_wbIIi0qS1G-oSAsDqk325O3M-Wvit60EZGg', 12, 103, NULL, NULL, true),
	(5006, '_JzUopHyK4iNbVlKJZPAbAN85PMxAk6l7GzvJFTyLwN0mkcddQKJ2Q', 12, 104, NULL, NULL, true),
	(5007, 'qUYh25EQVOhC3VLfxEFqhR3U0SvIhwIWB4k3YBkD8T9HvLZetOjbMg', 12, 105, NULL, NULL, false),
	(5008, '4_JXZWuFYEpC_uA5kuDFe1P0ytFe7f3v-LCpY3GR4T4LFcLcjw27Wg', 13, 106, NULL, NULL, true),
	(5009, 'xaXtiKh9SdYYHAGgs66UdERLEpzewSMP-asNM7XGe8ANgdqOWnlf5Q', 13, 107, NULL, NULL, true),
	(5010, 'aEuF_lXBSrpjWjBBoZ0XdETYN4SKUtkyiJcXv3ibp90_IPTMjFFcrg', 13, 108, NULL, NULL, true),
	(5011, 'AN8aGzXAHDav8zX4nczcq8f5OwNKQDDlDqYpJJ0aVybtqR0TuDfNCQ', 13, 109, NULL, NULL, true),
	(5012, '9roTF3HIuc34wf7WEFYACwThinOIo2mnTE3H4DlU1hNt7i6jFMBfYg', 13, 110, NULL, NULL, true),
	(5013, 'InTFDacaMuxukbPby7Zt_NIHERPTScs5S5ad1zO9FqYYRG2tR-h9wQ', 13, 111, NULL, NULL, true),
	(5014, 'UAUC9uu1QZJihX8p-zh6HcDKA1ap16MyoOr_otCMcgpcZTzchT-F0g', 14, 112, NULL, NULL, true),
	(5015, 'rrPpXMAEYTUwoI9J3lUcKDZ2O1a876F3u3gUlMxM5Qr0596BaRrX9g', 14, 113, NULL, NULL, true),
	(5016, 'AcbcCYaoscprzCk2rJbSydLXxUMV9fxdEWyijc5kPnEaZ8RDkoVtLA', 14, 114, NULL, NULL, true),
	(5017, 'TCEaiP3kv7pwW0NKG_ZTf0QzTYHT-dg_x8HsS0h-xzZidlsu0byVjQ', 14, 115, NULL, NULL, true),
	(5018, 'JGkhTrLvQrOioCtFNkCci3xRL-B0yJCrohV4LQ6xXYwju1qL1sa-5g', 14, 116, NULL, NULL, true),
	(5019, '_mwtgVjFIDs-hzoUhTy4BumsS9X6Q3YmyuJvaja3hgs5g3WcyirDXg', 14, 117, NULL, NULL, true);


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


