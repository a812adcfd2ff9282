export const sittingTables = `
  create table plenum.adjournment (
    meeting_id bigint not null,
    adjourned_at timestamptz not null,
    -- The chair who has given that time afterwards.
    stated_by text,
    resumed_at timestamptz,
    -- The highest attendance in the sitting that follows.
    attendance jsonb,
    primary key (meeting_id, adjourned_at)
  );
  -- Set from an adjournment until the member has arrived again.
  alter table plenum.attendance add is_not_back boolean not null default false;
  -- The last business before six silent hours, when those had passed, and when a chair last said that everybody had stayed.
  alter table plenum.assembly add silent_since timestamptz, add silence_noted_at timestamptz, add stayed_at timestamptz`
