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

export const electedRoles = `
  alter table plenum.office drop constraint office_role_check,
    add constraint office_role_check check (role in ('chair', 'secretary', 'teller', 'checker', 'usher', 'signer'));
  -- One role, or a list of them.
  alter table plenum.poll drop constraint poll_office_check, alter office type jsonb using to_jsonb(office);
  -- For an organiser: their last command since the opening.
  alter table plenum.attendance add acted_at timestamptz`
