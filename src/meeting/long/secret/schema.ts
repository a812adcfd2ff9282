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
