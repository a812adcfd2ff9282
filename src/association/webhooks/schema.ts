export const webhookTables = `
  -- Nothing from before "since" is told, and nothing of groups from before groups_since. The address is not stored.
  create table plenum.webhook (
    one boolean primary key default true check (one),
    since timestamptz not null default now(),
    groups_since timestamptz,
    failing_since timestamptz,
    failed_at timestamptz,
    failure text
  );
  -- due_at is null once it is delivered, outdated or given up. The row stays, so that it is not queued again.
  create table plenum.webhook_event (
    meeting_id bigint not null,
    type text not null,
    happened_at timestamptz not null,
    due_at timestamptz default now(),
    tries integer not null default 0,
    primary key (meeting_id, type, happened_at)
  );
  create index webhook_event_due on plenum.webhook_event (due_at) where due_at is not null`

export const eventIncidentColumn = `
  -- The row of plenum.long_incident that a notice tells.
  alter table plenum.webhook_event add incident_id bigint`
