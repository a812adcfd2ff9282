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
