export const advanceTables = `
  -- Each wording of a question that somebody has answered before a meeting. version: its hash.
  create table plenum.advance_question (
    meeting_id bigint not null,
    version text not null,
    asked jsonb not null,
    primary key (meeting_id, version)
  );
  -- Null in a long vote, whose questions cannot change.
  alter table plenum.written_vote add column version text;
  -- held: the votes in advance while the question runs. advance: what has become of them when it was counted.
  alter table plenum.poll add column held jsonb, add column advance jsonb`

export const advanceFates = `
  -- Null while its question is as it was answered. Otherwise 'lapsed', or the amended version of which its member was told.
  alter table plenum.written_vote add column fate text;
  -- Each version of the form that was printed. The empty code stands for the forms of earlier releases, which name none.
  create table plenum.advance_form (
    meeting_id bigint not null,
    code text not null,
    printed jsonb,
    printed_at timestamptz not null default now(),
    primary key (meeting_id, code)
  );
  insert into plenum.advance_form (meeting_id, code)
  select meeting_id, '' from plenum.assembly where rules -> 'advance' is not null and roll_fixed_at is null
    and meeting_id not in (select meeting_id from plenum.long_vote)`

export const inheritedLapses = `
  -- Set if its fate came from terms that its item inherits, while the item itself stayed as it was.
  alter table plenum.written_vote add is_fate_inherited boolean not null default false`
