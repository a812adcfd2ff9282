import { rollState } from '../model/assembly.ts'

/** The tables of an assembly. They do not reference the site's tables (see `src/meeting/schema.ts`). */
export const assemblyTables = `
  create table plenum.assembly (
    meeting_id bigint primary key,
    rules jsonb not null,
    -- 0 is the operator.
    changed_by bigint not null,
    changed_at timestamptz not null default now(),
    roll_fixed_at timestamptz,
    -- What the record said last; null before it has said anything of a quorum.
    quorate boolean
  );
  -- Names as on the day: the member may be gone from the site when the record is read.
  create table plenum.roll (
    meeting_id bigint not null,
    member_id bigint not null,
    name text not null,
    struck boolean not null default false,
    reason text,
    changed_by bigint,
    primary key (meeting_id, member_id)
  );
  -- Every coming and going; plenum.attendance keeps the last one.
  create table plenum.stay (
    meeting_id bigint not null,
    member_id bigint not null,
    via text,
    came timestamptz not null default now(),
    went timestamptz,
    primary key (meeting_id, member_id, came)
  );
  create table plenum.mandate (
    id bigint generated always as identity primary key,
    meeting_id bigint not null,
    principal_id bigint not null,
    holder_id bigint not null,
    source text not null check (source in ('self', 'chair', 'operator')),
    note text,
    granted_by bigint not null,
    granted_at timestamptz not null default now(),
    ended_by bigint,
    ended_at timestamptz
  );
  create unique index mandate_valid on plenum.mandate (meeting_id, principal_id) where ended_at is null;
  alter table plenum.poll
    add column number integer,
    add column kind text not null default 'plain' check (kind in ('plain', 'motion', 'choice')),
    add column mode text not null default 'named' check (mode in ('named', 'hidden', 'secret')),
    add column roles text[],
    add column majority jsonb,
    add column repeats integer,
    add column census jsonb,
    add column outcome jsonb,
    add column urn_opened_at timestamptz,
    drop constraint poll_ending_check,
    add constraint poll_ending_check check (ending in ('voted', 'time', 'ended', 'finished', 'aborted'));
  create unique index poll_number on plenum.poll (meeting_id, number) where number is not null;
  -- holder_id: who held the vote when the question was put, or when they came, where the member was not there.
  create table plenum.elector (
    poll_id integer not null references plenum.poll on delete cascade,
    member_id bigint not null,
    holder_id bigint,
    barred boolean not null default false,
    primary key (poll_id, member_id)
  );
  alter table plenum.vote add column by_id bigint;
  -- Secret ballots. Nothing here may tell who has cast what: no times, no sequences, no order but that of hashes.
  create table plenum.ballot_key (
    poll_id integer primary key references plenum.poll on delete cascade,
    public_key bytea not null,
    private_key bytea,
    stamp_public bytea not null,
    stamp_private bytea
  );
  create table plenum.paper (
    poll_id integer not null references plenum.poll on delete cascade,
    member_id bigint not null,
    drawn_by bigint not null,
    blinded bytea not null,
    signed bytea not null,
    primary key (poll_id, member_id)
  );
  create table plenum.urn (
    poll_id integer not null references plenum.poll on delete cascade,
    hash bytea not null,
    body bytea not null,
    primary key (poll_id, hash)
  );
  create table plenum.ballot (
    poll_id integer not null references plenum.poll on delete cascade,
    hash bytea not null,
    body bytea not null,
    stamp bytea not null,
    primary key (poll_id, hash)
  );
  -- How many could vote: of a question that is decided by rules its electors.
  create or replace function plenum.electorate(poll integer) returns integer language sql stable as $$
    select case
      when (select o.number from plenum.poll o where o.id = poll) is not null
      then (select count(*)::integer from plenum.elector e where e.poll_id = poll and not e.barred)
      else (select count(*)::integer from (
        select a.member_id from plenum.attendance a join plenum.poll o on o.meeting_id = a.meeting_id
        where o.id = poll and a.left_at is null
        union
        select v.member_id from plenum.vote v where v.poll_id = poll) member)
      end
  $$;
  -- Who may vote in a meeting, by the site's own rule. Its list of a meeting's members is looked at only where it counts.
  create function plenum.entitled(meeting bigint) returns table (member_id bigint, name text)
  language plpgsql stable as $$
  declare
    day date;
    everybody boolean;
  begin
    select m.dateandtime::date, m.allmembers into day, everybody from membership_meeting m where m.id = meeting;
    if everybody then
      return query select p.user_id::bigint, p.fullname::text from membership_member p where p.paiduntil >= day;
      return;
    end if;
    if not has_table_privilege('membership_meeting_members', 'SELECT') then
      raise exception 'The roll cannot be read: GRANT SELECT ON membership_meeting_members TO %', quote_ident(current_user)
        using errcode = '${rollState}';
    end if;
    return query select p.user_id::bigint, p.fullname::text
      from membership_member p join membership_meeting_members l on l.member_id = p.user_id
      where l.meeting_id = meeting and p.paiduntil >= day;
  end $$`

/** This column marks the operator's mandate changes that are not in the record yet. */
export const unsaidMandates =
  'alter table plenum.mandate add column if not exists unsaid boolean not null default false'
