/** No column holds a choice or a teller's key. The server's key and the private credentials are null once they have served. */
export const electionTables = `
  create table plenum.election (
    meeting_id bigint primary key,
    stage text not null check (stage in
      ('keys', 'ready', 'voting', 'tallying', 'shuffling', 'decrypting', 'finishing', 'done', 'abandoned')),
    group_name text not null default 'Ed25519',
    -- Both are 0 if the server alone holds the key.
    tellers integer not null,
    threshold integer not null,
    -- Raised when the tellers' exchange begins again.
    attempt integer not null default 1,
    -- The rest is set at the opening. seconds: the Unix time that all files of the archive have.
    description text,
    fingerprint text,
    seconds bigint,
    server_key text,
    is_ranked boolean not null default false,
    -- The shares that a weight of 1 stands for. Null if each ballot has that weight.
    per_paper numeric,
    -- The text of the archive's result.
    result text
  );
  create table plenum.election_teller (
    meeting_id bigint not null,
    place integer not null,
    member_id bigint not null,
    certificate text,
    polynomial text,
    output text,
    -- The hashes of what they have added to the archive.
    shuffle text,
    decryption text,
    primary key (meeting_id, place)
  );
  -- A spare has no member. shares: the weight that its member must have, or null for any. code: of the last ballot.
  create table plenum.election_credential (
    meeting_id bigint not null,
    credential text not null,
    secret text,
    shares numeric,
    member_id bigint,
    code text,
    cast_at timestamptz,
    ballots integer not null default 0,
    primary key (meeting_id, credential),
    unique (meeting_id, member_id)
  );
  -- The archive is the bytes of these rows, in their order. code: a ballot's tracking code.
  create table plenum.election_event (
    meeting_id bigint not null,
    height integer not null,
    hash text not null,
    code text,
    bytes bytea not null,
    primary key (meeting_id, height),
    unique (meeting_id, code)
  )`

/** Set at the end, when members are parted from their ballots: the tracking codes of the ballots that count. */
export const countedCodes = `alter table plenum.election add codes text[]`

/** A teller whose certificate is older than these columns does not sign, so their election finishes as it began. */
export const signatureColumns = `
  alter table plenum.election
    -- Decides the order of names that are drawn by lot, so that the opening draws what the tellers have signed.
    add lot uuid not null default gen_random_uuid(),
    -- These, the server's key and the credentials are made when the tellers are asked to sign, or else at the opening.
    add uuid text, add trustee text,
    -- The set-up that they sign, its code, and a hash of all that it was made from.
    add statement text, add setup_code text, add basis text,
    -- Set at the opening: the archive's list of trustees, and whether there is a file of proofs.
    add trustees text, add has_proofs boolean not null default false,
    add tally_event text, add server_proofs text;
  alter table plenum.election_teller
    add signs boolean not null default false,
    -- Three signatures, and the second proofs of their decryption.
    add setup text, add tally text, add shuffle_proof text, add decryption_proof text`

export const reminderColumns = `
  alter table plenum.election
    -- The round that the tellers were last called for, and when it is due.
    add round text, add round_due timestamptz,
    add remind_at timestamptz, add reminders integer not null default 0,
    add watched_at timestamptz not null default '-infinity'`

/** The clock looks at each election at once, to replace an unfinished set-up that does not state its shares. */
export const refusalColumn = `
  -- Why the teller has stopped, until their next step.
  alter table plenum.election_teller add refusal text;
  update plenum.election set watched_at = '-infinity' where stage = 'keys'`
