/** A long vote opens at its meeting's time. Its questions are items of the agenda, and become polls when it is counted. */
export const longTables = `
  create table plenum.long_vote (
    meeting_id bigint primary key,
    phase text not null default 'draft'
      check (phase in ('draft', 'waiting', 'open', 'interrupted', 'counting', 'over')),
    until timestamptz not null,
    nominations_until timestamptz,
    text text not null default '',
    -- Null for the usual terms.
    terms jsonb,
    planned_at timestamptz not null default now(),
    -- Set when a vote is cast that may have decided it.
    has_news boolean not null default false,
    opened_at timestamptz,
    closed_at timestamptz,
    ending text check (ending in ('time', 'decided', 'calledOff'))
  );
  create index long_vote_running on plenum.long_vote (until) where phase <> 'over';
  create table plenum.long_incident (
    id bigint generated always as identity primary key,
    meeting_id bigint not null,
    happened_at timestamptz not null default now(),
    incident jsonb not null
  );
  create index long_incident_meeting on plenum.long_incident (meeting_id);
  -- The answers of a long vote, and those given before a meeting. received_on and entered_by: for one on paper.
  create table plenum.written_vote (
    meeting_id bigint not null,
    member_id bigint not null,
    item_id integer not null,
    choice jsonb not null,
    cast_at timestamptz not null default now(),
    received_on date,
    entered_by text,
    primary key (meeting_id, member_id, item_id)
  );
  -- When a server last looked for long votes that are due. A gap around a closing time is an outage.
  create table plenum.long_clock (
    one boolean primary key default true check (one),
    seen_at timestamptz not null
  )`

/** What officers and candidates can correct while a vote runs. */
export const correctionTables = `
  alter table plenum.long_vote drop constraint long_vote_phase_check, add constraint long_vote_phase_check
    check (phase in ('draft', 'waiting', 'open', 'collecting', 'interrupted', 'counting', 'over'));
  -- Set in place of struck for a voter whose secret ballot cannot be taken out. They remain in the base of the count.
  alter table plenum.roll add column struck_too_late boolean not null default false;
  -- The indexes of the names that were withdrawn after the opening, and when that list last changed.
  alter table plenum.item add column withdrawals jsonb;
  -- When a member last stood, changed their statement or withdrew.
  create table plenum.candidacy (
    meeting_id bigint not null,
    member_id bigint not null,
    item_id integer not null,
    changed_at timestamptz not null,
    primary key (meeting_id, member_id, item_id)
  )`

/** A term that is unset or off is left out, so a release that adds one changes nothing that members were told. */
export const toldTerms = `
  -- The rules and terms that an invitation states: for a long vote, all its terms.
  create function plenum.told_terms(meeting bigint) returns jsonb language sql stable as $$
    select coalesce(jsonb_object_agg(key, jsonb_strip_nulls(value)), '{}')
    from plenum.assembly y left join plenum.long_vote l using (meeting_id), jsonb_each(case when l.phase is null
      then jsonb_build_object('motionDays', y.rules ->> 'motionDays', 'advance', y.rules -> 'advance',
        'proxies', y.rules #> '{mandates,allowed}', 'perHolder', y.rules #> '{mandates,perHolder}', 'guests', y.rules #> '{mandates,guests}')
      else (coalesce(l.terms, '{"names":"shown"}') - 'preset') || jsonb_build_object('castingVoteOnly', y.rules -> 'castingVoteOnly') end)
    where meeting_id = meeting and value not in ('null', 'false', '0')
  $$`

export const commentTable = `
  create table plenum.comment (
    id bigint generated always as identity primary key,
    meeting_id bigint not null,
    -- Null for an organiser.
    member_id bigint,
    name text not null,
    is_officer boolean not null,
    text text not null,
    tag text,
    -- Who has hidden it, and why. Its text is then empty.
    hidden jsonb,
    written_at timestamptz not null default now(),
    -- When the mail is due that bundles it with others.
    mail_at timestamptz not null
  );
  create index comment_meeting on plenum.comment (meeting_id)`
