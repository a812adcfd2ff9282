/** What the count of a long vote stores for its minutes. */
export const countColumns = `
  -- The totals of a question whose votes are not stored with it.
  alter table plenum.poll add column totals jsonb;
  -- The turnout of a secret vote, and what names its archive.
  alter table plenum.long_vote add column secret jsonb`

export const partedAnswers = `
  -- choice is null once a vote that gives only totals is counted or called off. tag is the sender's name for the answer.
  alter table plenum.written_vote alter column choice drop not null, add column tag text;
  update plenum.written_vote w set choice = null from plenum.long_vote l
  where l.meeting_id = w.meeting_id and l.terms ->> 'names' = 'totals'
    and exists (select from plenum.poll where meeting_id = l.meeting_id);
  update plenum.long_vote set terms = terms || '{"showsTotals": false}' where terms ->> 'names' = 'totals' and opened_at is null`

export const chairColumn = `
  -- The member who has only a casting vote, or 0 for nobody. It is fixed at the opening.
  alter table plenum.long_vote add column chair_id bigint;
  -- A vote that has opened finishes as it began, with every answer that it has confirmed.
  update plenum.long_vote set chair_id = 0 where opened_at is not null`

export const backlogTable = `
  -- For each server process, when its oldest unfinished request arrived. It is written around closing times.
  create table plenum.long_backlog (
    node uuid primary key,
    oldest_at timestamptz not null,
    seen_at timestamptz not null
  )`

export const incidentIndex = `
  drop index plenum.long_incident_meeting;
  create index long_incident_type on plenum.long_incident (meeting_id, (incident ->> 'type'));
  -- Until now the clock left signs of life only while a vote was open, so an older sign tells of no outage.
  insert into plenum.long_clock (seen_at) select min(opened_at) from plenum.long_vote where phase = 'open' having count(*) > 0
    on conflict (one) do update set seen_at = greatest(long_clock.seen_at, excluded.seen_at);
  delete from plenum.long_clock where not exists (select from plenum.long_vote where phase = 'open')`

export const inChargeColumn = `
  -- Who was in charge at the opening. The minutes name them as chairs, and a tie may follow the vote of the only one.
  alter table plenum.long_vote add column in_charge bigint[]`
