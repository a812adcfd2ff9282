/** A vote that runs at the upgrade has its period from the earliest time at which it can have had a key or an answer. */
export const secretPeriodTable = `
  -- When the database held the key of a secret vote, or the answers of one that has only totals.
  create table plenum.secret_period (
    -- Under another name than meeting_id, so that the row outlasts an erased vote, as its backups do.
    vote_id bigint primary key,
    since timestamptz not null,
    until timestamptz,
    -- Set only in an organiser's download, which withholds such answers.
    are_answers_lost boolean not null default false
  );
  insert into plenum.secret_period (vote_id, since)
  select meeting_id, case when e.statement is null then coalesce(opened_at, now()) else least(planned_at, opened_at) end
  from plenum.long_vote l left join plenum.election e using (meeting_id)
  where phase <> 'over' and (e.server_key is not null or (terms ->> 'names' = 'totals'
    and exists (select from plenum.written_vote where meeting_id = l.meeting_id and choice is not null)))`

/** A vote that was over at the upgrade has its period until its first minutes, by when its secrets had been deleted. */
export const pastSecretPeriods = `
  insert into plenum.secret_period (vote_id, since, until)
  select meeting_id, case when e.statement is null then coalesce(opened_at, planned_at) else least(planned_at, opened_at) end,
    coalesce((select min(made_at) from plenum.minutes where meeting_id = l.meeting_id),
      case when phase = 'over' then closed_at end, now())
  from plenum.long_vote l left join plenum.election e using (meeting_id)
  where phase in ('counted', 'over') and (e.meeting_id is not null or (terms ->> 'names' = 'totals' and opened_at is not null))
  on conflict do nothing`

/**
 * A node of 0.9.0 could open or count a vote beside newer ones, without recording that. The earliest and the latest possible
 * time then stand for the true ones.
 */
export const unrecordedSecretPeriods = `
  do $$ begin
    -- Another database may lack membership_meeting.
    if not exists (select from plenum.long_vote) then return; end if;
    insert into plenum.secret_period (vote_id, since)
    select meeting_id, coalesce(case when e.statement is null then opened_at else least(planned_at, opened_at) end, now())
    from plenum.long_vote l left join plenum.election e using (meeting_id)
    where e.uuid is not null
      or (terms ->> 'names' = 'totals' and exists (select from plenum.written_vote where meeting_id = l.meeting_id))
    on conflict do nothing;
    update plenum.secret_period set are_answers_lost = false,
      until = coalesce((select min(made_at) from plenum.minutes where meeting_id = vote_id), now())
    from plenum.long_vote l join membership_meeting m on m.id = l.meeting_id
    where vote_id = l.meeting_id and secret_period.until is null and (l.phase in ('counted', 'over') or m.state > 1);
  end $$`

/** SQL for the choices of row `t` in a download. */
export const withheldChoice = `
  case when t.meeting_id not in (select meeting_id from plenum.long_vote where terms ->> 'names' = 'totals') then t.choice end`

/** SQL for whether a download withholds answers that the vote of row `t` needs for its count. */
export const losesAnswers = `
  t.until is null and exists (select from plenum.long_vote l join plenum.written_vote using (meeting_id)
    where meeting_id = t.vote_id and l.terms ->> 'names' = 'totals' and l.ending is distinct from 'calledOff')`
