export const timedNoteTable = `
  create table plenum.timed_note (
    meeting_id bigint not null,
    id integer not null,
    item_id integer,
    -- Empty once it is struck out.
    text text not null,
    hands jsonb,
    noted_by text not null,
    noted_at timestamptz not null default now(),
    corrected_by text,
    -- The item and the poll that had ended last. The minutes' times have only seconds, and cannot tell the order.
    after_item integer,
    after_poll bigint,
    primary key (meeting_id, id)
  )`
