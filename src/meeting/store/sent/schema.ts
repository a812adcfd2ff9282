export const sentTables = `
  -- Each plan that members were sent before the opening, and the plan of a copy's source. "voters" has their weights by id.
  -- "last_entry" is the newest entry of the activity log at that time.
  create table plenum.sent_plan (
    id bigint generated always as identity primary key,
    meeting_id bigint not null,
    since text not null check (since in ('invitation', 'source')),
    plan jsonb not null,
    voters jsonb not null,
    last_entry bigint not null
  );
  create index sent_plan_meeting on plenum.sent_plan (meeting_id, id);
  -- Each printed form of a long vote, with the version of each of its questions.
  create table plenum.long_form (
    meeting_id bigint not null,
    code text not null,
    versions jsonb not null,
    primary key (meeting_id, code)
  );
  -- What the activity log said about the voters when a meeting or vote was finished.
  create table plenum.circumstances (
    meeting_id bigint primary key,
    facts jsonb not null
  )`

export const toldLosses = `
  -- Who was told before the opening that they have lost their vote, and on how many questions. 0 stands for all.
  create table plenum.told_loss (
    meeting_id bigint not null,
    member_id bigint not null,
    questions integer not null,
    primary key (meeting_id, member_id)
  )`

export const openedAgenda = `
  -- The items as they were at the opening. Each question is compared with them.
  alter table plenum.assembly add column opened_agenda jsonb`

export const sentDifferences = `
  -- Set if the plan is that of the row before. Then "voters" has only those who differ from it, and null for each who is gone.
  alter table plenum.sent_plan add is_difference boolean not null default false`

export const sentAnnouncements = `
  -- "is_links_only": no agenda went with the links. "kept_at" is null for what earlier releases have kept.
  alter table plenum.sent_plan add is_links_only boolean not null default false, add kept_at timestamptz`

export const actTable = `
  -- The acts of officers that are no incident: a stopped or annulled vote, a count that is entered again, a tick that is taken back.
  create table plenum.act (
    meeting_id bigint not null,
    id bigint generated always as identity,
    act jsonb not null,
    done_at timestamptz not null default now(),
    primary key (meeting_id, id)
  );
  -- The ids of what an incident names only in words. Earlier releases kept none.
  alter table plenum.long_incident add ids jsonb`
