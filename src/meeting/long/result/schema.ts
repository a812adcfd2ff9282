export const resultColumns = `
  alter table plenum.long_vote drop constraint long_vote_phase_check, add constraint long_vote_phase_check
    check (phase in ('draft', 'waiting', 'open', 'collecting', 'interrupted', 'counting', 'counted', 'over')),
    -- When the clock announces a result that is held.
    add column held_until timestamptz,
    -- It settles ties for a freed seat. Taking a step back, or restoring a backup, thus draws no new lot.
    add column seat_lot uuid not null default gen_random_uuid();
  alter table plenum.minutes_note drop constraint minutes_note_kind_check,
    add constraint minutes_note_kind_check check (kind in ('correction', 'approval', 'writeup', 'supplement'));
  -- The long vote whose result this item of a meeting reports.
  alter table plenum.item add column vote_id bigint`
