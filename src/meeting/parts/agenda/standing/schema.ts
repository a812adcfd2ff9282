/** Adds what a vote is on, and what a sub-item is to the item above it. */
export const purposesMigration = `
  -- Both are null for a question that names no purpose.
  alter table plenum.poll add purpose text check (purpose in ('motion', 'clause', 'amendment', 'choice', 'side')),
    add subjects jsonb;
  -- "separately": the motion's clauses stand alone, and the whole is not put.
  alter table plenum.item add relation text check (relation in ('clause', 'rival', 'independent')), add separately boolean;
  -- Set for minutes that were sealed before, and that today's rules may read differently.
  alter table plenum.minutes add rereading text check (rereading in ('possible', 'found'));
  update plenum.minutes set is_listed = false, rereading = 'possible'
  where meeting_id in (select meeting_id from plenum.poll where item_id is not null)
    and meeting_id not in (select meeting_id from plenum.long_vote)`

/** Members have answered these sub-items on the terms that 0.5.0 showed them. Inheriting others would void their votes. */
export const answeredKeepTerms = `
  update plenum.item i set draft = coalesce(draft, '{"question": ""}') || '{"inherits": false}'
  where kind = 'motion' and parent_id is not null
    and exists (select from plenum.written_vote where meeting_id = i.meeting_id and item_id = i.id)
    and meeting_id not in (select meeting_id from plenum.minutes union all select meeting_id from plenum.long_vote)`

/**
 * Every meeting that 0.5.0 has sent or opened keeps its terms too: forms may still be in the post. An open meeting
 * compares its questions with the agenda of its opening, which needs the same terms.
 */
export const sentKeepTerms = `
  update plenum.item set draft = '{"question": "", "inherits": false}'
  where kind = 'motion' and parent_id is not null and draft is null
    and meeting_id in (select meeting_id from plenum.sent_plan where kept_at is null
      union all select meeting_id from plenum.assembly where roll_fixed_at is not null)
    and meeting_id not in (select meeting_id from plenum.minutes union all select meeting_id from plenum.long_vote);
  update plenum.assembly y set opened_agenda = (
    select jsonb_agg(case when was ->> 'draft' is null and i.draft -> 'inherits' = 'false'
      then was || '{"draft": {"question": "", "inherits": false}}' else was end order by place)
    from jsonb_array_elements(opened_agenda) with ordinality opened (was, place)
      left join plenum.item i on i.meeting_id = y.meeting_id and i.id = (was ->> 'id')::int)
  where opened_agenda <> '[]' and meeting_id in (select meeting_id from plenum.item where draft -> 'inherits' = 'false')`

/**
 * 0.5.0 had no clauses. A sub-item stays a decision of its own if members were asked it in advance beside its motion, or if
 * that motion was put without it. One that has been carried still waits for its motion.
 */
export const askedApartStayIndependent = `
  update plenum.item i set relation = 'independent'
  from plenum.item above join plenum.assembly y using (meeting_id)
  where above.meeting_id = i.meeting_id and above.id = i.parent_id
    and i.kind = 'motion' and above.kind = 'motion' and i.relation is null
    and i.meeting_id not in (select meeting_id from plenum.minutes union all select meeting_id from plenum.long_vote)
    and not exists (select from plenum.poll where meeting_id = i.meeting_id and (item_id = i.id or i.id = any(items))
      and annulled is null and outcome ->> 'carried' = 'true')
    and (exists (select from plenum.written_vote where meeting_id = i.meeting_id and item_id in (i.id, above.id))
      or (y.rules -> 'advance' is not null and y.roll_fixed_at is null
        and exists (select from plenum.sent_plan where meeting_id = i.meeting_id and kept_at is null))
      or exists (select from plenum.poll where meeting_id = i.meeting_id and item_id = above.id
        and purpose is null and items is null and annulled is null and (ended_at is null or outcome is not null)));
  -- An open meeting compares its questions with the agenda of its opening.
  update plenum.assembly y set opened_agenda = (
    select jsonb_agg(case when was ->> 'relation' is null and i.relation = 'independent'
      then was || '{"relation": "independent"}' else was end order by place)
    from jsonb_array_elements(opened_agenda) with ordinality opened (was, place)
      left join plenum.item i on i.meeting_id = y.meeting_id and i.id = (was ->> 'id')::int)
  where opened_agenda <> '[]' and meeting_id in (select meeting_id from plenum.item where relation = 'independent')`

/** Marks the minutes in which 0.6.0 may have guessed a clause. Earlier minutes seal no standings, and were checked before. */
export const rereadGuessedClauses = `
  update plenum.minutes set is_listed = false, rereading = 'possible'
  where meeting_id in (select meeting_id from plenum.item where parent_id is not null and relation is null)
    and meeting_id in (select meeting_id from plenum.poll where purpose is null)
    and strpos(facts, '"standings":{') > 0`

/** Pages took a motion without a text for the heading of the motions under it. A single rival can only compete with it. */
export const keepHeadings = `
  alter table plenum.item add was_heading boolean;
  update plenum.item set was_heading = true
  where kind = 'motion' and text = '' and (meeting_id, id) in (
    select meeting_id, parent_id from plenum.item where kind = 'motion' and relation <> 'clause'
    group by 1, 2 having count(*) > 1 or bool_or(relation = 'independent'))
    and (meeting_id, id) not in (select meeting_id, item_id from plenum.poll where item_id is not null and items is null and purpose = 'motion')`
