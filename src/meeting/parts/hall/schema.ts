/** Each stay in the hall, and the hall's part of a question. A change of the way begins a new stay. */
export const hallTables = `
  create table plenum.check_in (
    meeting_id bigint not null,
    member_id bigint not null,
    way text not null check (way in ('device', 'paper')),
    checked_by bigint not null,
    came timestamptz not null default clock_timestamp(),
    went timestamptz,
    primary key (meeting_id, member_id, came)
  );
  create unique index check_in_present on plenum.check_in (meeting_id, member_id) where went is null;
  alter table plenum.poll
    add column manner text check (manner in ('hands', 'paper', 'assent')),
    add column hall jsonb;
  alter table plenum.office
    drop constraint office_role_check,
    add constraint office_role_check check (role in ('chair', 'secretary', 'teller', 'checker', 'usher'))`

/** Who has undone a check-in as a mistake, and the running poll, if its hall was still to be counted. */
export const undoneCheckIns = `
  alter table plenum.check_in add undone_by bigint, add undone_before bigint`

export const hallTotalsColumn = `alter table plenum.poll add hall_totals boolean`
