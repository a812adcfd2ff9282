export const tokenTables = `
  -- organiser_id is the administrator who made it, or null for the command line.
  create table plenum.api_token (
    id integer generated always as identity primary key,
    name text not null unique,
    hash text not null unique,
    may_write boolean not null,
    organiser_id integer references plenum.organiser on delete cascade,
    created_at timestamptz not null default now(),
    used_at timestamptz
  );
  select plenum.watch_table('plenum.api_token', '{id}', '{hash,organiser_id,created_at,used_at}');
  -- A request that has made a vote. It outlives the vote, so that a late repetition does not send an erased one again.
  create table plenum.api_request (
    key text primary key,
    body_hash text not null,
    meeting integer not null,
    mailed integer not null
  )`

export const tokenScopeColumns = `
  alter table plenum.api_token add reads_groups boolean not null default true, add reads_members boolean not null default false`
