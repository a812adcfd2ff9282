export const postalTables = `
  create table plenum.postal_slip (
    meeting_id bigint not null,
    member_id bigint not null,
    -- Whether the last entry of the count includes its envelope.
    is_opened boolean not null default false,
    primary key (meeting_id, member_id)
  );
  create table plenum.postal_count (
    meeting_id bigint primary key,
    version integer not null,
    envelopes integer not null,
    -- Null once the vote has been counted, or given up.
    counts jsonb,
    entered_by text not null,
    -- Null for an organiser.
    entered_by_chair bigint,
    is_confirmed boolean not null default false
  )`
