export const declaredMigration = `
  alter table plenum.poll drop constraint poll_manner_check,
    add constraint poll_manner_check check (manner in ('hands', 'paper', 'assent', 'declared')),
    add declared jsonb,
    -- Set for a declaration once the next item has begun.
    add demands_closed_at timestamptz;
  -- Who has demanded a count of a declared outcome: a member, or somebody whom an officer has named.
  create table plenum.count_demand (
    id integer generated always as identity primary key,
    meeting_id bigint not null,
    poll_id integer not null references plenum.poll on delete cascade,
    member_id bigint,
    name text not null,
    recorded_by text,
    demanded_at timestamptz not null default now()
  );
  create index count_demand_poll on plenum.count_demand (poll_id)`
