/** The history of a meeting's offices. Names are stored as they were on the day, as on the roll. */
export const officeTables = `
  create table plenum.office (
    meeting_id bigint not null,
    member_id bigint not null,
    name text not null,
    role text not null check (role in ('secretary', 'teller', 'checker')),
    appointed_by bigint not null,
    from_at timestamptz not null default clock_timestamp(),
    to_at timestamptz
  );
  create unique index office_held on plenum.office (meeting_id, member_id, role) where to_at is null`
