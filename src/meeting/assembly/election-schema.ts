/** The extra columns of polls and votes for elections. */
export const electionColumns = `
  alter table plenum.poll
    add column election jsonb,
    drop constraint poll_kind_check,
    add constraint poll_kind_check check (kind in ('plain', 'motion', 'choice', 'election'));
  -- A number for each name on the paper, in place of an answer: 1 is a mark, -1 a no.
  alter table plenum.vote
    alter column answer drop not null,
    add column choices smallint[],
    add constraint vote_choice_check check ((answer is null) <> (choices is null))`

/** Adds the names that a motion elects, the role that an election gives, and who annulled a question and why. */
export const blocAndAnnulment = `
  alter table plenum.poll add column bloc text[],
    add column office text check (office in ('chair', 'secretary')),
    add column annulled jsonb`
