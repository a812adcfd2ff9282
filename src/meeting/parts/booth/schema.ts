/** The key of a meeting's booth, and each time that it was opened for somebody. */
export const boothTables = `
  create table plenum.booth (meeting_id bigint primary key, key_hash text not null);
  create table plenum.booth_visit (
    id integer generated always as identity primary key,
    meeting_id bigint not null,
    poll_id integer not null references plenum.poll on delete cascade,
    member_id bigint not null,
    opened_by bigint not null,
    closed boolean not null default false
  );
  create index booth_visit_poll on plenum.booth_visit (poll_id);
  alter table plenum.check_in
    drop constraint check_in_way_check,
    add constraint check_in_way_check check (way in ('device', 'paper', 'booth'))`
