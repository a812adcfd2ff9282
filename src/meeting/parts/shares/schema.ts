export const weightTables = `
  alter table plenum.roll add column weight numeric(18, 6) not null default 1 check (weight >= 0);
  -- What a chair has set before the opening. It goes before the weight in plenum.member.
  create table plenum.weight (
    meeting_id bigint not null,
    member_id bigint not null,
    weight numeric(18, 6) not null check (weight >= 0),
    changed_by bigint not null,
    primary key (meeting_id, member_id)
  )`
