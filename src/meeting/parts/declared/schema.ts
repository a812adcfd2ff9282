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

/** Cancelling the count of an office annuls its declaration while the demand is open. One that was cancelled earlier must not. */
export const withoutCancelledDemands = `
  update plenum.poll d set demands_closed_at = now()
  where declared is not null and purpose is null and annulled is null and demands_closed_at is null
    and id in (select repeats from plenum.poll where ended_at is not null and outcome is null)`
