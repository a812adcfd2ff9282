/**
 * The agenda. `id` numbers items in order of creation, and is used in all references. `position` is an item's place,
 * and `label` its displayed number, such as 3 or 3.1.
 */
export const itemTables = `
  create table plenum.item (
    meeting_id bigint not null,
    id integer not null,
    position integer not null,
    label text not null,
    kind text not null check (kind in ('report', 'motion', 'amendment', 'election', 'other')),
    -- The motion that an amendment would change.
    parent_id integer,
    title text not null,
    text text not null default '',
    mover text not null default '',
    -- The member who has proposed it; \`proposed\`: it was not taken up yet.
    proposed_by bigint,
    proposed boolean not null default false,
    -- A question that is ready to be put, as the fields of newpoll.
    draft jsonb,
    state text not null default 'planned' check (state in ('planned', 'now', 'done', 'withdrawn', 'postponed')),
    -- When it was begun first, and when it ended last.
    started_at timestamptz,
    ended_at timestamptz,
    notes text not null default '',
    -- Amendments that were carried later are not in the text yet.
    whole_at timestamptz not null default now(),
    primary key (meeting_id, id)
  );
  -- The item on which a question was put.
  alter table plenum.poll add column item_id integer`

/** Adds an item's candidates, in the form in which the agenda sends them. */
export const itemCandidates = "alter table plenum.item add column candidates jsonb not null default '[]'"

/** Adds the text that an item's text is a change of. */
export const itemOriginal = 'alter table plenum.item add column original_text text'

/** Adds whether an election's nominations are closed; null until a chair has said so. */
export const itemNominations = 'alter table plenum.item add column nominations_closed boolean'

/** Adds votes on several sub-items, and the acts that minutes tell under an item. */
export const itemActs = `
  -- The sub-items that a vote has taken together, or chosen among.
  alter table plenum.poll add items integer[];
  -- Nominations, and what was added or reworded after the opening. The member is the nominee.
  create table plenum.item_act (
    meeting_id bigint not null,
    item_id integer not null,
    id bigint generated always as identity,
    member_id bigint,
    act jsonb not null,
    acted_at timestamptz not null default now(),
    primary key (meeting_id, item_id, id)
  )`
