/** Tables for requests to speak and speakers; the site's tables are not referenced (see `src/meeting/schema.ts`). */
export const floorTables = `
  create table plenum.request (
    meeting_id bigint not null,
    -- Counted over the meeting, in the order in which they came.
    number integer not null,
    member_id bigint not null,
    -- Of the agenda, when they got the floor.
    item_id integer,
    kind text not null check (kind in ('speak', 'order', 'reply', 'question')),
    note text not null,
    asked_at timestamptz not null default now(),
    -- Since then they have the floor.
    called_at timestamptz,
    -- How long they may still speak: from running_since on, or from when it is set again. Null where there is no limit.
    left_ms integer,
    running_since timestamptz,
    ended_at timestamptz,
    ended_by bigint,
    primary key (meeting_id, number)
  );
  create unique index request_open on plenum.request (meeting_id, member_id, kind) where ended_at is null;
  create unique index request_speech on plenum.request (meeting_id) where called_at is not null and ended_at is null;
  create table plenum.floor (
    meeting_id bigint primary key,
    open boolean not null default true,
    -- Of a show of hands that goes on.
    question text
  );
  create table plenum.hand (
    meeting_id bigint not null,
    member_id bigint not null,
    yes boolean not null,
    primary key (meeting_id, member_id)
  )`
