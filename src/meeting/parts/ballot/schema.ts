/** The schema for sealed urns. `private_key` is the key that opened the urn after the vote. */
export const sealedUrns = `
  alter table plenum.poll
    add column seal text check (seal in ('tellers')),
    add column urn_closed_at timestamptz;
  create table plenum.teller_key (
    poll_id integer not null references plenum.poll on delete cascade,
    member_id bigint not null,
    name text not null,
    public_key text not null,
    private_key text,
    primary key (poll_id, member_id)
  )`

/**
 * The schema for countersigned papers. `countersigned` holds what each teller was asked to sign, and their
 * signature.
 */
export const countersignedPapers = `
  alter table plenum.poll add column signers jsonb;
  alter table plenum.teller_key add column signing_key text;
  alter table plenum.paper add column countersigned jsonb`

/** Records whether a chair has ended a secret vote. Its urn then stays open for ballots in flight. */
export const lastCalls = `
  alter table plenum.poll add column last_call boolean not null default false`
