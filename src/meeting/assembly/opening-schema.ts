export const openingColumns = `
  -- The last line before an opening was taken back. The permanent record begins after it.
  alter table plenum.assembly add record_after bigint not null default 0;
  -- What the meeting was made with, and no chair has looked at yet: 'rules', 'agenda'.
  alter table plenum.details add unseen text[] not null default '{}'`
