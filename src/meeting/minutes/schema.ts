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

/** What minutes need to tell what happened, rather than how it was in the end. */
export const minutesHistory = `
  -- changed_at is null for a change whose time was not kept.
  create table plenum.roll_change (
    id bigint generated always as identity primary key,
    meeting_id bigint not null,
    member_id bigint not null,
    entitled boolean not null,
    reason text not null,
    changed_at timestamptz default now()
  );
  create index roll_change_meeting on plenum.roll_change (meeting_id);
  insert into plenum.roll_change (meeting_id, member_id, entitled, reason, changed_at)
  select meeting_id, member_id, not struck, reason, null from plenum.roll where reason is not null
  order by meeting_id, name, member_id;
  -- The names, as on the day, of those who are not on the roll.
  create table plenum.guest (
    meeting_id bigint not null,
    member_id bigint not null,
    name text not null,
    primary key (meeting_id, member_id)
  );
  -- standing: the last change of the roll, the valid mandates and the item's text when the poll ended; null if the
  -- record has no fingerprint of it. superseded: its outcomes before each casting vote or lot.
  alter table plenum.poll add column standing jsonb, add column superseded jsonb not null default '[]';
  -- The facts when the meeting was last finished, as its record has their fingerprint.
  alter table plenum.assembly add column closing text;
  -- The text that the meeting began with, if it was changed since.
  alter table plenum.item add column moved_text text;
  alter table plenum.office drop constraint office_role_check,
    add constraint office_role_check check (role in ('chair', 'secretary', 'teller', 'checker'))`

/** written: the reports of a write-up, and the code of the version that it replaces. */
export const minutesWriteUps = `
  alter table plenum.minutes_note add column written jsonb, drop constraint minutes_note_kind_check,
    add constraint minutes_note_kind_check check (kind in ('correction', 'approval', 'writeup'))`

/** What a register asks about those elected, where it is not what the list of members says. item_id is 0 outside the agenda. */
export const electedTable = `
  create table plenum.elected (
    meeting_id bigint not null,
    item_id integer not null,
    name text not null,
    born_on date,
    residence text not null,
    primary key (meeting_id, item_id, name)
  )`

export const decisionTable = `
  -- False until plenum.decision has what these minutes and their notes say. A migration can reset it to derive the rows again.
  alter table plenum.minutes add is_listed boolean not null default false;
  create index minutes_unlisted on plenum.minutes (meeting_id) where not is_listed;
  -- day: at the meeting's place. result: the minutes' sentences, by language.
  create table plenum.decision (
    meeting_id bigint not null,
    version integer not null,
    place integer not null,
    decided_at timestamptz not null,
    day date not null,
    subject text not null,
    wording text not null,
    verdict text not null,
    score text not null,
    result jsonb not null,
    is_corrected boolean not null,
    words tsvector not null,
    primary key (meeting_id, place),
    foreign key (meeting_id, version) references plenum.minutes on delete cascade
  );
  create index decision_order on plenum.decision (decided_at desc, meeting_id desc, place);
  create index decision_words on plenum.decision using gin (words) with (fastupdate = off)`

export const approvedInFull = `
  -- Set for minutes that were approved before there was a short form. Their readers get the full version, which is what was approved.
  alter table plenum.minutes add was_approved_in_full boolean not null default false;
  update plenum.minutes m set was_approved_in_full = true where exists (
    select from plenum.minutes_note n where n.meeting_id = m.meeting_id and n.version = m.version and n.kind = 'approval')`
