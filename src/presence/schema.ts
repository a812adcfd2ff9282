import { fencedState, lockSpace, type Migrations } from '../db/schema.ts'
import type { DoorSchema } from '../hub/door.ts'

/** The namespace of the locks that serialize a domain's changes. The second integer is the domain's hash. */
const domainLockSpace = lockSpace + 4

/**
 * After this many seconds without a heartbeat, a process counts as dead even if it holds its lock: it is
 * suspended.
 */
const stoppedSeconds = 15

/** The time that nodes have to rewrite their devices after a database failover. */
const takeoverSeconds = 60

/** Sequence numbers skipped after a failover, so that those of announced but lost events are never reused. */
const lostNumbers = 1_000_000_000

const migrations: Migrations = {
  // Reachability: a row for each device of a person on each node where it is connected. The transaction that writes a
  // person's first row, or deletes their last, also writes the event. Names are compared bytewise.
  12: `
  -- Which of its histories the database is in. A standby that takes over begins another one, and so does a backup that is restored:
  -- either may lack what was committed last. Amazon Aurora has no such function; its copies share what they store.
  create function plenum.presence_timeline() returns integer language plpgsql volatile as $$
  begin
    return ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::integer;
  exception when object_not_in_prerequisite_state or feature_not_supported then
    return 0;
  end $$;

  -- A process, for as long as others take it for living. One that was taken for dead gets another number.
  create table plenum.presence_node (
    number integer generated always as identity primary key,
    -- Its number in plenum.node, whose lock says that it lives; null: it serves alone.
    member integer,
    beat_at timestamptz not null default now(),
    timeline integer not null default plenum.presence_timeline()
  ) with (fillfactor = 50);
  create table plenum.presence (
    domain text collate "C" not null,
    user_id text collate "C" not null,
    client text collate "C" not null,
    node integer not null,
    since timestamptz not null default now(),
    -- Set where the node is no more: who has not come back by then is gone.
    expires_at timestamptz,
    primary key (domain, user_id, client, node)
  );
  create index presence_expires on plenum.presence (expires_at) where expires_at is not null;
  -- Numbered without a gap in each domain, but for a takeover: no number ever names two events. The last one is never deleted.
  create table plenum.presence_event (
    domain text collate "C" not null,
    seq bigint not null,
    at timestamptz not null,
    kind text not null,
    user_id text collate "C" not null,
    client text collate "C",
    why text,
    timeline integer not null default plenum.presence_timeline(),
    primary key (domain, seq)
  );
  create index presence_event_at on plenum.presence_event (at);
  -- How far the application has been told.
  create table plenum.presence_reader (
    domain text collate "C" primary key,
    seq bigint not null,
    -- The process that tells it, until then.
    holder text,
    held_until timestamptz
  );
  create table plenum.presence_session (
    id bigint generated always as identity primary key,
    domain text collate "C" not null,
    user_id text collate "C" not null,
    client text collate "C" not null,
    hash text not null unique,
    domestic_hash text not null,
    -- Good for a moment after it was renewed.
    old_hash text unique,
    old_domestic_hash text,
    -- Whoever has the old token finds the new one by it.
    salt text,
    remember boolean not null,
    login_at timestamptz not null default now(),
    renewed_at timestamptz not null default now(),
    active_at timestamptz not null default now(),
    ended_at timestamptz
  );
  create index presence_session_user on plenum.presence_session (domain, user_id);
  create index presence_session_ended on plenum.presence_session (ended_at) where ended_at is not null;
  -- JWTs that were issued before are good no more; client '' is each of the user's.
  create table plenum.presence_cutoff (
    domain text collate "C" not null,
    user_id text collate "C" not null,
    client text collate "C" not null,
    at timestamptz not null default now(),
    primary key (domain, user_id, client)
  );
  create index presence_cutoff_at on plenum.presence_cutoff (at);

  -- Two people whose browsers find each other, or two devices; client '' is each of a user's. a is before b.
  create table plenum.presence_link (
    token text primary key,
    domain text collate "C" not null,
    a_user text collate "C" not null,
    a_client text collate "C" not null,
    b_user text collate "C" not null,
    b_client text collate "C" not null,
    -- By what each knows the other, as JSON.
    a_query text not null,
    b_query text not null,
    -- The side ('a' or 'b') whose token allows it; null: the application has made it, or both sides may have it.
    asker text,
    unique (domain, a_user, a_client, b_user, b_client),
    check ((a_user, a_client) < (b_user, b_client))
  );
  create index presence_link_b on plenum.presence_link (domain, b_user);

  -- Each statement below sees what the last holder of the lock has committed, so that 'first' and 'last' are exact, and events are
  -- committed in the order of their numbers. Of a link that has ended the token is returned, and seq 0.
  create function plenum.presence_apply(
    me integer, of_domain text, arrived_users text[], arrived_clients text[],
    gone_users text[], gone_clients text[], gone_nodes integer[], gone_why text[]
  ) returns table (domain text, seq bigint, at timestamptz, kind text, user_id text, client text, why text, link text)
  language plpgsql volatile as $$
  #variable_conflict use_column
  declare
    now_timeline integer := plenum.presence_timeline();
    last_seq bigint;
  begin
    perform pg_advisory_xact_lock(${domainLockSpace}, hashtext(of_domain));
    perform from plenum.presence_node n where n.number = me and n.timeline = now_timeline for key share;
    if not found then
      raise exception 'this process was taken for dead' using errcode = '${fencedState}';
    end if;
    select e.seq + case e.timeline when now_timeline then 0 else ${lostNumbers} end into last_seq
    from plenum.presence_event e where e.domain = of_domain order by e.seq desc limit 1;
    return query
      with gone as materialized (
        select * from unnest(gone_users, gone_clients, gone_nodes, gone_why) g (user_id, client, node, why)),
      old as materialized (
        select p.user_id, p.client, p.node from plenum.presence p
        where p.domain = of_domain and p.user_id = any(arrived_users || gone_users)),
      inserted as (
        insert into plenum.presence as known (domain, user_id, client, node)
        select of_domain, a.user_id, a.client, me from unnest(arrived_users, arrived_clients) a (user_id, client)
        on conflict do nothing returning known.user_id, known.client),
      deleted as (
        delete from plenum.presence p using gone g
        where p.domain = of_domain and p.user_id = g.user_id and p.client = g.client and p.node = g.node
          -- What a process has that lives is its own.
          and (p.node = me or not exists (
            select from plenum.presence_node n where n.number = p.node and n.timeline = now_timeline))
        returning p.user_id, p.client, p.node, g.why),
      present as materialized (
        select o.user_id, o.client from old o
        where not exists (
          select from deleted d where d.user_id = o.user_id and d.client = o.client and d.node = o.node)
        union select i.user_id, i.client from inserted i),
      -- In this order nobody is seen with a device while they are offline.
      changes (rank, kind, user_id, client, why) as (
        select 1, 'userOnline', i.user_id, null, null from inserted i
        where not exists (select from old o where o.user_id = i.user_id) group by i.user_id
        union all
        select 2, 'clientOnline', i.user_id, i.client, null from inserted i
        where not exists (select from old o where o.user_id = i.user_id and o.client = i.client)
        union all
        select 3, 'clientOffline', d.user_id, d.client, min(d.why) from deleted d
        where not exists (select from present p where p.user_id = d.user_id and p.client = d.client)
        group by d.user_id, d.client
        union all
        select 4, 'userOffline', d.user_id, null, min(d.why) from deleted d
        where not exists (select from present p where p.user_id = d.user_id) group by d.user_id),
      stored as (
        insert into plenum.presence_event (domain, seq, at, kind, user_id, client, why, timeline)
        select of_domain, coalesce(last_seq, 0) + row_number() over (order by c.rank, c.user_id, c.client),
          clock_timestamp(), c.kind, c.user_id, c.client, c.why, now_timeline
        from changes c returning *)
      select s.domain, s.seq, s.at, s.kind, s.user_id, s.client, s.why, null::text from stored s
      where plenum.require_rows('plenum.presence_event', (select count(*) from stored), (select count(*) from changes))
      order by s.seq;
    if cardinality(gone_users) > 0 then
      return query
        delete from plenum.presence_link l
        where l.domain = of_domain and (l.a_user = any(gone_users) or l.b_user = any(gone_users)) and (
          not exists (select from plenum.presence p where p.domain = of_domain and p.user_id = l.a_user
            and l.a_client in ('', p.client))
          or not exists (select from plenum.presence p where p.domain = of_domain and p.user_id = l.b_user
            and l.b_client in ('', p.client)))
        returning of_domain, 0::bigint, now(), null::text, null::text, null::text, null::text, l.token;
    end if;
  end $$;

  -- Links two who are there. Returns the link that there is then: null where one of them is not, '' where one has too many.
  create function plenum.presence_connect(
    of_domain text, new_token text, of_a_user text, of_a_client text, of_b_user text, of_b_client text,
    of_a_query text, of_b_query text, of_asker text, most_people integer, most_between integer
  ) returns text language plpgsql volatile as $$
  declare
    found_token text;
  begin
    -- Nobody goes meanwhile.
    perform pg_advisory_xact_lock(${domainLockSpace}, hashtext(of_domain));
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

  -- To be called each second: says that this process lives, and buries those that do not. Returns what has expired.
  create function plenum.presence_sweep(me integer, grace interval)
  returns setof plenum.presence language plpgsql volatile as $$
  declare
    now_timeline integer := plenum.presence_timeline();
    dead record;
  begin
    update plenum.presence_node n set beat_at = now() where n.number = me and n.timeline = now_timeline;
    if not found then
      raise exception 'this process was taken for dead' using errcode = '${fencedState}';
    end if;
    -- Locks are lost and had again when the database restarts: hence two beats more.
    for dead in
      delete from plenum.presence_node n
      where n.number <> me and (n.timeline <> now_timeline or n.beat_at < now() - interval '2 seconds' and (
        n.member is null or n.beat_at < now() - interval '${stoppedSeconds} seconds' or not plenum.node_lives(n.member)))
      returning n.number, n.beat_at, n.timeline
    loop
      -- A statement of its own, which sees what the dead one has written last.
      update plenum.presence p
      set expires_at = case when dead.timeline <> now_timeline then now() + interval '${takeoverSeconds} seconds'
        else greatest(dead.beat_at + grace + interval '2 seconds', now() + grace - interval '2 seconds') end
      where p.node = dead.number;
    end loop;
    return query select p.* from plenum.presence p where p.expires_at <= now() order by p.expires_at limit 1000;
  end $$;

  -- This process ends, and its people may come back elsewhere.
  create function plenum.presence_leave(me integer, grace interval) returns void language plpgsql volatile as $$
  begin
    delete from plenum.presence_node n where n.number = me;
    if found then
      update plenum.presence p set expires_at = now() + grace where p.node = me;
    end if;
  end $$`,
  // A plan is cached until its table is analyzed, and a burst of clients arrives faster than that. With joins that were
  // planned for an empty table, 1,000 departures took 6 s. Here the planner has no choice: each device is found by its
  // key.
  23: `
  create or replace function plenum.presence_apply(
    me integer, of_domain text, arrived_users text[], arrived_clients text[],
    gone_users text[], gone_clients text[], gone_nodes integer[], gone_why text[]
  ) returns table (domain text, seq bigint, at timestamptz, kind text, user_id text, client text, why text, link text)
  language plpgsql volatile set enable_seqscan = off set jit = off set plan_cache_mode = force_generic_plan as $$
  #variable_conflict use_column
  declare
    now_timeline integer := plenum.presence_timeline();
    last_seq bigint;
    gone record;
    were_deleted boolean[] := '{}';
  begin
    perform pg_advisory_xact_lock(${domainLockSpace}, hashtext(of_domain));
    perform from plenum.presence_node n where n.number = me and n.timeline = now_timeline for key share;
    if not found then
      raise exception 'this process was taken for dead' using errcode = '${fencedState}';
    end if;
    select e.seq + case e.timeline when now_timeline then 0 else ${lostNumbers} end into last_seq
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
  end $$`,
  // What Socket.IO clients post while nodes do not hear each other. A row matters for seconds.
  26: `
  create unlogged table plenum.presence_posted (
    name bytea not null,
    sealed text not null,
    at timestamptz not null default now()
  )`,
}

/** The tables of the presence door. */
export const presenceSchema: DoorSchema = { migrations }
