/** The additional tables and columns for an assembly's minutes. */
export const minutesTables = `
  -- Who was here when the meeting was opened.
  alter table plenum.assembly add column opening jsonb;
  -- What the record was like up to a line (docs/verify.md). changed_at: when it was found that this is not so any more.
  create table plenum.seal (
    meeting_id bigint not null,
    line_id bigint not null,
    t timestamptz not null,
    hash bytea not null,
    changed_at timestamptz,
    primary key (meeting_id, line_id)
  );
  -- One each time that a meeting was finished. facts: as they were signed, to the byte.
  create table plenum.minutes (
    meeting_id bigint not null,
    version integer not null,
    line_id bigint not null,
    facts text not null,
    key text,
    signature text,
    made_at timestamptz not null default now(),
    primary key (meeting_id, version)
  );
  -- What was added to minutes later; nothing of it is ever changed. Who approves them signs what stood there then.
  create table plenum.minutes_note (
    id bigint generated always as identity primary key,
    meeting_id bigint not null,
    version integer not null,
    kind text not null check (kind in ('correction', 'approval')),
    member_id bigint not null,
    name text not null,
    text text not null,
    key text,
    signature text,
    -- As it was signed, in the zone of the record.
    added text not null
  )`
