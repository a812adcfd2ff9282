/** A meeting's details. Others may write them too: the poller tells the room. */
export const detailsTable = `
  create table plenum.details (
    meeting_id bigint primary key,
    association text not null default '',
    kind text not null default '',
    place text not null default '',
    timezone text not null default '',
    -- Pages make a link of it.
    call_url text not null default '' check (call_url = '' or call_url ~* '^https?://')
  )`

/** convened: the chair's statement, with their name and what was known of the invitation then. */
export const conveningColumns = `
  alter table plenum.details add column register text not null default '', add column convened jsonb`
