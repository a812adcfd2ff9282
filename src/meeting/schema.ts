import { openingColumns } from './assembly/opening-schema.ts'
import { type Migrations, outdatedState } from '../db/schema.ts'
import { weightTables } from './parts/shares/schema.ts'
import type { ForeignTables } from '../db/rights.ts'
import { meetingLockSpace } from './preparation/meeting-tables.ts'
import { checkSite, noteZone } from './cli/site-check.ts'
import { entitledByMember } from './assembly/entitled.ts'
import {
  actTable,
  openedAgenda,
  sentAnnouncements,
  sentDifferences,
  sentTables,
  toldLosses,
} from './store/sent/schema.ts'
import type { Trial } from '../db/trial.ts'
import type { DoorSchema } from '../hub/door.ts'
import { itemActs, itemCandidates, itemNominations, itemOriginal, itemTables } from './parts/agenda/schema.ts'
import { countersignedPapers, lastCalls, sealedUrns } from './parts/ballot/schema.ts'
import { assemblyTables, unsaidMandates } from './assembly/schema.ts'
import { floorTables } from './parts/floor/schema.ts'
import { sittingTables } from './parts/sittings/schema.ts'
import { timedNoteTable } from './parts/timed-notes/schema.ts'
import {
  answeredKeepTerms,
  askedApartStayIndependent,
  keepHeadings,
  purposesMigration,
  rereadGuessedClauses,
  sentKeepTerms,
} from './parts/agenda/standing/schema.ts'
import { declaredMigration, withoutCancelledDemands } from './parts/declared/schema.ts'
import {
  approvedInFull,
  decisionTable,
  electedTable,
  minutesHistory,
  minutesTables,
  minutesWriteUps,
} from './minutes/schema.ts'
import { officeTables, electedRoles } from './parts/office/schema.ts'
import { conveningColumns, detailsTable } from './parts/details/schema.ts'
import { zoneFunctions } from './parts/details/zones.ts'
import { blocAndAnnulment, electionColumns } from './assembly/election-schema.ts'
import { boothTables } from './parts/booth/schema.ts'
import {
  backlogTable,
  chairColumn,
  countColumns,
  inChargeColumn,
  incidentIndex,
  partedAnswers,
} from './long/count-schema.ts'
import {
  countedCodes,
  electionTables,
  refusalColumn,
  reminderColumns,
  signatureColumns,
} from './long/secret/schema.ts'
import {
  losesAnswers,
  pastSecretPeriods,
  secretPeriodTable,
  unrecordedSecretPeriods,
  withheldChoice,
} from './long/secret-period-schema.ts'
import { postalTables } from './long/secret/postal-schema.ts'
import { commentTable, correctionTables, longTables, toldTerms } from './long/schema.ts'
import { advanceFates, advanceTables, inheritedLapses } from './long/advance/schema.ts'
import { hallTables, hallTotalsColumn, undoneCheckIns } from './parts/hall/schema.ts'
import { resultColumns } from './long/result/schema.ts'
import { withoutSecretsInFiles } from './long/secret-files-schema.ts'

// The pgeu tables are not referenced: a foreign key would put triggers on tables that belong to the site, and stop it
// from deleting a meeting.
const migrations: Migrations = {
  1: `
  create table plenum.attendance (
    meeting_id integer not null,
    member_id integer not null,
    entered_at timestamptz not null default now(),
    left_at timestamptz,
    primary key (meeting_id, member_id)
  );
  create index attendance_present on plenum.attendance (meeting_id) where left_at is null;
  create table plenum.ban (
    meeting_id integer not null,
    member_id integer not null,
    banned_by integer not null,
    banned_at timestamptz not null default now(),
    primary key (meeting_id, member_id)
  );
  create table plenum.poll (
    id integer generated always as identity primary key,
    meeting_id integer not null,
    question text not null,
    answers text[] not null,
    opened_by integer not null,
    opened_at timestamptz not null default now(),
    closes_at timestamptz not null,
    ended_at timestamptz,
    ending text check (ending in ('voted', 'time', 'finished', 'aborted')),
    check ((ended_at is null) = (ending is null))
  );
  create unique index poll_under_way on plenum.poll (meeting_id) where ended_at is null;
  create index poll_meeting on plenum.poll (meeting_id, ended_at);
  create table plenum.vote (
    poll_id integer not null references plenum.poll on delete cascade,
    member_id integer not null,
    answer integer not null,
    cast_at timestamptz not null default now(),
    primary key (poll_id, member_id)
  )`,
  // A write whose connection is lost may still be waiting in the database, or not have been read yet. A reload of the
  // meeting waits here for the former; the latter fails because its generation (`reading`) is outdated. Generations are
  // kept in the lease table, so that a role which does not own the schema needs no new right.
  2: `
  create function plenum.fence(expected bigint, meeting integer, reading bigint) returns boolean
  language plpgsql volatile as $$
  begin
    perform plenum.fence(expected);
    perform pg_advisory_xact_lock(${meetingLockSpace}, meeting);
    if not exists (select from plenum.lease where door = 'meeting ' || meeting and epoch = reading) then
      raise exception 'the meeting has been read anew since' using errcode = '${outdatedState}';
    end if;
    return true;
  end $$;
  create function plenum.begin_reading(expected bigint, meeting integer) returns bigint
  language plpgsql volatile as $$
  declare
    reading bigint;
  begin
    perform plenum.fence(expected);
    perform pg_advisory_xact_lock(${meetingLockSpace}, meeting);
    insert into plenum.lease as known (door, epoch) values ('meeting ' || meeting, 1)
      on conflict (door) do update set epoch = known.epoch + 1
      returning known.epoch into reading;
    return reading;
  end $$`,
  3: `
  create table plenum.command (
    meeting_id integer not null,
    member_id integer not null,
    id text not null,
    done_at timestamptz not null default now(),
    primary key (meeting_id, member_id, id)
  )`,
  // The site's ids may be bigint. A process running an older version keeps using the functions that it knows.
  7: `
  alter table plenum.attendance alter meeting_id type bigint, alter member_id type bigint;
  alter table plenum.ban alter meeting_id type bigint, alter member_id type bigint, alter banned_by type bigint;
  alter table plenum.poll alter meeting_id type bigint, alter opened_by type bigint;
  alter table plenum.vote alter member_id type bigint;
  alter table plenum.command alter meeting_id type bigint, alter member_id type bigint;
  create function plenum.fence(expected bigint, meeting bigint, reading bigint) returns boolean
  language plpgsql volatile as $$
  begin
    perform plenum.fence(expected);
    -- Of two meetings with one lock the one waits for the other's commit, no more.
    perform pg_advisory_xact_lock(${meetingLockSpace}, (meeting % 2147483648)::integer);
    if not exists (select from plenum.lease where door = 'meeting ' || meeting and epoch = reading) then
      raise exception 'the meeting has been read anew since' using errcode = '${outdatedState}';
    end if;
    return true;
  end $$;
  create function plenum.begin_reading(expected bigint, meeting bigint) returns bigint
  language plpgsql volatile as $$
  declare
    reading bigint;
  begin
    perform plenum.fence(expected);
    perform pg_advisory_xact_lock(${meetingLockSpace}, (meeting % 2147483648)::integer);
    insert into plenum.lease as known (door, epoch) values ('meeting ' || meeting, 1)
      on conflict (door) do update set epoch = known.epoch + 1
      returning known.epoch into reading;
    return reading;
  end $$`,
  // An attendance row has only the last stay, and a poll's electorate is known only while it runs. These
  // columns capture both for the record at the time.
  10: `
  alter table plenum.attendance add column attended_at timestamptz;
  alter table plenum.poll add column present integer;
  create function plenum.electorate(poll integer) returns integer language sql stable as $$
    select count(*)::integer from (
      select a.member_id from plenum.attendance a join plenum.poll o on o.meeting_id = a.meeting_id
      where o.id = poll and a.left_at is null
      union
      select v.member_id from plenum.vote v where v.poll_id = poll) member
  $$`,
  13: assemblyTables,
  14: `${officeTables}; ${itemTables}`,
  15: minutesTables,
  16: electionColumns,
  17: floorTables,
  18: unsaidMandates,
  19: itemCandidates,
  20: sealedUrns,
  21: countersignedPapers,
  22: lastCalls,
  24: minutesHistory,
  25: 'alter table plenum.poll add column minutes integer',
  27: `${itemOriginal}; ${detailsTable}`,
  28: `
  create table plenum.line (
    meeting_id bigint not null,
    line_id bigint not null,
    code text not null,
    "values" json not null,
    primary key (meeting_id, line_id)
  )`,
  32: hallTables,
  34: weightTables,
  35: itemNominations,
  36: zoneFunctions,
  42: minutesWriteUps,
  45: electedTable,
  46: boothTables,
  48: conveningColumns,
  49: blocAndAnnulment,
  50: openingColumns,
  51: longTables,
  53: countColumns,
  54: electionTables,
  55: advanceTables,
  56: chairColumn,
  57: backlogTable,
  58: `
  create function plenum.voting_age(meeting bigint) returns integer language sql stable as $$
    select (rules ->> 'votingAge')::int from plenum.assembly where meeting_id = meeting
  $$`,
  60: `${incidentIndex}; ${inChargeColumn}`,
  62: advanceFates,
  63: `
  -- For an officer who was elected: those whom they replaced.
  alter table plenum.office add column replaced jsonb`,
  64: correctionTables,
  66: partedAnswers,
  72: toldTerms,
  74: countedCodes,
  75: signatureColumns,
  76: reminderColumns,
  77: `
  create function plenum.member_days(meeting bigint) returns integer language sql stable as $$
    select (case when l.meeting_id is null then y.rules else l.terms end ->> 'memberDays')::int
    from plenum.assembly y left join plenum.long_vote l on l.meeting_id = y.meeting_id where y.meeting_id = meeting
  $$`,
  79: commentTable,
  80: resultColumns,
  81: `
  -- The vote whose undecided seats this one fills. That vote may have been erased.
  alter table plenum.long_vote add column run_off_of bigint`,
  82: decisionTable,
  86: `
  -- What the organiser made it as. The next vote of that kind begins with its terms.
  alter table plenum.long_vote add column made_as text check (made_as in ('board', 'members', 'election'))`,
  88: `
  -- Whether its principal was last told that the proxy cannot be used.
  alter table plenum.mandate add column told_void boolean not null default false`,
  98: `
  -- What an erased run-off has settled. repeated_in is the vote that a program got when it asked for the run-off again.
  create table plenum.erased_run_off (
    meeting bigint primary key,
    run_off_of bigint not null,
    title text not null,
    code text not null,
    contests jsonb not null,
    winners jsonb not null,
    repeated_in bigint
  )`,
  90: refusalColumn,
  96: sentTables,
  104: `${toldLosses};
  -- The title that a member gave their motion, once it has another.
  alter table plenum.item add column moved_title text`,
  99: entitledByMember,
  101: `
  -- The clock lists these again, with their notes and with today's index.
  update plenum.minutes set is_listed = false`,
  102: `
  -- approves is the earlier meeting whose minutes the item attaches. That one may have been erased since.
  alter table plenum.item add seconder text, add approves bigint;
  create index item_approves on plenum.item (approves) where approves is not null;
  alter table plenum.mandate add to_chair boolean not null default false;
  alter table plenum.details add at_table boolean not null default false;
  create table plenum.apology (
    meeting_id bigint not null,
    member_id bigint not null,
    sent_at timestamptz not null default now(),
    primary key (meeting_id, member_id)
  )`,
  106: `
  -- What can be published of it. Null for a note, and if the minutes are not valid.
  alter table plenum.decision add figures jsonb;
  update plenum.minutes set is_listed = false`,
  112: `
  -- The words that a vote has put. Null if nobody has named them.
  alter table plenum.poll add text text, add wordings text[];
  -- Set for minutes that may have been printed with a text as resolved by a vote that had not put it.
  alter table plenum.minutes add rewording text check (rewording in ('possible', 'found'));
  update plenum.minutes set is_listed = false, rewording = 'possible' where meeting_id in (
    select meeting_id from plenum.poll where item_id is not null group by meeting_id, item_id having count(distinct question) > 1)`,
  116: `
  -- The clock lists these again, and says where a usual word was counted as something else.
  update plenum.minutes set is_listed = false where meeting_id in (select meeting_id from plenum.poll where roles is not null)`,
  117: `
  -- A proxy that rests has ended, but follows the next chair who may hold it.
  alter table plenum.mandate add is_exception boolean not null default false, add is_resting boolean not null default false;
  create index mandate_resting on plenum.mandate (meeting_id) where is_resting;
  create table plenum.visitor (
    meeting_id bigint not null,
    name text not null,
    came timestamptz not null default clock_timestamp(),
    primary key (meeting_id, name)
  );
  -- Outages of the sign-in that are too short for an incident, until they add up to one.
  create table plenum.short_outage (
    meeting_id bigint not null,
    since timestamptz not null,
    until timestamptz not null,
    primary key (meeting_id, since)
  )`,
  118: `
  -- follow_up: whether an item stays open, with its owner and day. origin: the earlier meeting's item that it takes up.
  alter table plenum.item add is_task boolean, add follow_up jsonb, add followed_up_at timestamptz, add origin jsonb;
  ${timedNoteTable}`,
  119: electedRoles,
  120: itemActs,
  121: declaredMigration,
  123: approvedInFull,
  125: `
  -- Its wording, by reader and language. Null for a note, and for minutes without a valid decision.
  alter table plenum.decision add worded jsonb;
  update plenum.minutes set is_listed = false`,
  126: openedAgenda,
  136: sentDifferences,
  128: postalTables,
  // Outcomes without figures can have a note, and the public summary counts annulled votes.
  129: 'update plenum.minutes set is_listed = false',
  130: undoneCheckIns,
  131: hallTotalsColumn,
  // 0.5.0 listed these with warnings that nobody had approved.
  137: 'update plenum.minutes set is_listed = false where was_approved_in_full',
  // 0.5.0 listed published results without the figures from which their remarks come.
  139: 'update plenum.minutes set is_listed = false',
  141: purposesMigration,
  142: sentAnnouncements,
  143: answeredKeepTerms,
  144: `
  -- typed_up_by: who has entered the meeting after its day. made_at is null for the notes of earlier releases.
  alter table plenum.details add typed_up_by text;
  alter table plenum.poll add correction text;
  alter table plenum.minutes_note add made_at timestamptz;
  alter table plenum.minutes_note alter made_at set default clock_timestamp()`,
  146: actTable,
  147: `
  -- Set once a second person has entered the count, which is then nobody's own.
  alter table plenum.postal_count add is_shared boolean not null default false`,
  148: sentKeepTerms,
  149: askedApartStayIndependent,
  150: inheritedLapses,
  151: rereadGuessedClauses,
  152: keepHeadings,
  153: `
  -- When the minutes that the item approves were attached. An earlier invitation did not carry them.
  alter table plenum.item add attached_at timestamptz`,
  154: 'alter table plenum.item add background text',
  // A meeting's first row gets the notes that a mail says once.
  155: 'update plenum.minutes set is_listed = false',
  156: `
  alter table plenum.poll add awaits_sleepers boolean not null default false, add is_time_up boolean not null default false;
  -- Set if no question waits for the member: they chose to leave, or a chair went on without them.
  alter table plenum.attendance add is_gone boolean not null default false`,
  // When the database last refused to store a vote. It is null once that outage is recorded.
  157: 'alter table plenum.long_clock add refused_at timestamptz',
  158: 'alter table plenum.poll add is_majority_chosen boolean',
  // A ranked count in words, by language.
  159: 'alter table plenum.decision add ranked jsonb',
  164: 'alter table plenum.poll drop awaits_sleepers',
  // The highest id of an item that has been deleted from the agenda.
  167: 'alter table plenum.assembly add deleted_item integer not null default 0',
  169: secretPeriodTable,
  170: `
  alter table plenum.item add as_moved jsonb, add has_fallen boolean,
    add recommends text check (recommends in ('', 'accept', 'reject', 'refer')), add recommended_by text, add recommended_for text;
  -- The speaking time that the chair has set. 0 is no limit.
  alter table plenum.floor add seconds integer`,
  171: `
  -- After a substitution: the member who first had the place that this one has, or had last.
  alter table plenum.roll add place_of bigint;
  alter table plenum.roll_change add replaces bigint, add former_weight numeric(18, 6), add after_item integer, add after_poll integer`,
  172: sittingTables,
  174: `
  -- The members who were on the board at the opening, or null if there were none.
  alter table plenum.assembly add opened_board integer[]`,
  176: pastSecretPeriods,
  // A meeting that is open at the upgrade keeps the board that it has then.
  177: `
  update plenum.assembly set opened_board = (
    select array_agg(member_id) from plenum.group_member where group_id = (select id from plenum.member_group where is_board))
  where opened_board is null and roll_fixed_at is not null and meeting_id not in (select meeting_id from plenum.minutes)`,
  178: `
  -- When a member last took back their vote in advance.
  create table plenum.taken_back (
    meeting_id bigint not null,
    member_id bigint not null,
    taken_at timestamptz not null,
    primary key (meeting_id, member_id)
  )`,
  179: 'alter table plenum.poll add awaits_sleepers boolean not null default true',
  181: unrecordedSecretPeriods,
  // A count that is entered already keeps its rule: after a restore, tellers who have signed its tally accept no other.
  182: `
  -- Up to this many envelopes are encrypted into the box, however many of their papers are valid.
  alter table plenum.postal_count add encrypts_up_to integer not null default 0`,
  184: withoutSecretsInFiles,
  185: 'alter table plenum.poll drop awaits_sleepers',
  186: `
  alter table plenum.poll add finding jsonb, add left_out jsonb;
  alter table plenum.assembly add former_board integer[]`,
  188: 'alter table plenum.item add numbers text, add original_numbers text, add is_declined boolean, add present_wording text',
  189: withoutCancelledDemands,
}

const site: ForeignTables = {
  of: 'pgeu-system',
  alternative: 'for an association without pgeu-system, "plenum init" sets up an empty database',
  needs: [
    ...[
      'membership_meeting',
      'membership_member',
      'membership_meeting_meetingadmins',
      'membership_membermeetingkey',
      'membership_meetingmessagelog',
    ].map((object) => ({ object, privilege: 'SELECT' })),
    { object: 'membership_meeting', privilege: 'UPDATE', columns: 'state' },
    { object: 'membership_membermeetingkey', privilege: 'UPDATE', columns: 'allowrejoin' },
    { object: 'membership_meetingmessagelog', privilege: 'INSERT' },
  ],
  sometimesRead: ['membership_meeting_members'],
  ids: [
    ['membership_meeting', 'id'],
    ['membership_member', 'user_id'],
    ['membership_meeting_meetingadmins', 'meeting_id'],
    ['membership_meeting_meetingadmins', 'member_id'],
    ['membership_membermeetingkey', 'id'],
    ['membership_membermeetingkey', 'meeting_id'],
    ['membership_membermeetingkey', 'member_id'],
    ['membership_meetingmessagelog', 'id'],
    ['membership_meetingmessagelog', 'meeting_id'],
    ['membership_meetingmessagelog', 'sender_id'],
  ],
  serials: [['membership_meetingmessagelog', 'id']],
}

const trial: Trial = async (tx, attempt) => {
  const [meeting] = await tx<{ id: number; member: number | null }[]>`
    select m.id, (select min(k.member_id) from membership_membermeetingkey k where k.meeting_id = m.id) member
    from membership_meeting m where m.meetingtype = 1 order by m.id desc limit 1`
  const { id = null, member = null } = meeting ?? {}
  await attempt(
    'a line of the record (membership_meetingmessagelog)',
    (tx) => tx`
      with stored as (
        insert into membership_meetingmessagelog (t, message, meeting_id, sender_id)
        select now(), 'plenum check tries to write', id, ${member}::bigint from membership_meeting
        where id = ${id}::bigint returning id)
      select plenum.require_rows('membership_meetingmessagelog', count(*), ${id === null ? 0 : 1}) from stored`,
  )
  await attempt(
    "a meeting's state (membership_meeting)",
    (tx) => tx`
      with stored as (update membership_meeting set state = state where id = ${id}::bigint returning id)
      select plenum.require_rows('membership_meeting', count(*), ${id === null ? 0 : 1}) from stored`,
  )
  await attempt(
    "a member's leave to return (membership_membermeetingkey)",
    (tx) => tx`
      with stored as (
        update membership_membermeetingkey set allowrejoin = allowrejoin
        where meeting_id = ${id}::bigint and member_id = ${member}::bigint returning id)
      select plenum.require_rows('membership_membermeetingkey', count(*), ${member === null ? 0 : 1}) from stored`,
  )
  await attempt(
    'table plenum.ban',
    (tx) => tx`
      with stored as (
        insert into plenum.ban (meeting_id, member_id, banned_by) values (-1, -1, -1) returning member_id)
      select plenum.require_rows('plenum.ban', count(*), 1) from stored`,
  )
}

/** The tables of the meetings: our own, and those of the site. */
export const meetingSchema: DoorSchema = {
  migrations,
  foreign: site,
  trial,
  exposure: async (sql) => await (await import('./store/ballot.ts')).ballotExposure(sql),
  withheld: {
    // Without tellers this key opens every ballot, and the same file says whose each is.
    'plenum.election': { server_key: 'null' },
    // Once the ballots are decrypted, the count needs no key, and must not go on without the postal ones.
    'plenum.postal_count': {
      counts:
        "case when t.meeting_id in (select meeting_id from plenum.election where stage = 'done') then t.counts end",
    },
    'plenum.written_vote': { choice: withheldChoice },
    'plenum.secret_period': { are_answers_lost: losesAnswers },
  },
  fleeting: {
    tables: ['plenum.urn'],
    columns: { 'plenum.ballot_key': { private_key: 'null', stamp_private: 'null' } },
  },
  mendRestored: async (tx) => await (await import('./long/restored.ts')).abortKeylessBallots(tx),
  secretPeriods: async (sql) => await (await import('./long/secret-period.ts')).readSecretPeriods(sql),
  async secretsAtHand(sql) {
    const [table] = await sql`select where to_regclass('plenum.ballot_key') is not null`
    const running = table
      ? await sql`select from plenum.ballot_key where private_key is not null limit 1`
      : []
    return running.length > 0 ? 'a secret vote is under way, and its private keys are in the database' : null
  },
  // Not the clock's signs of life, which go on while nothing happens.
  async activity(sql) {
    const [{ activity }] = await sql<[{ activity: string }]>`
      with running as (select id meeting_id from membership_meeting where state < 2)
      select md5(row(
        (select row(count(*), sum(extract(epoch from cast_at))) from plenum.written_vote join running using (meeting_id)),
        (select count(*) from plenum.election_event join running using (meeting_id)),
        (select row(count(*), sum(member_id)) from plenum.postal_slip join running using (meeting_id)),
        (select sum(version) from plenum.postal_count join running using (meeting_id)),
        (select sum(hashtext(t::text)) from plenum.election_teller t join running using (meeting_id)),
        (select sum(hashtext(candidates::text)) from plenum.item join running using (meeting_id)),
        (select row(count(*), count(hidden)) from plenum.comment),
        (select string_agg(phase, '' order by meeting_id) from plenum.long_vote),
        (select max(id) from plenum.long_incident), (select max(id) from membership_meetingmessagelog),
        (select count(*) from plenum.minutes))::text) activity`
    return activity
  },
  unfinished: async (tx, since) => await (await import('./long/restored.ts')).describeUnfinished(tx, since),
  resume: async (tx, since) => await (await import('./long/restored.ts')).resumeVotes(tx, since),
  pitfalls: checkSite,
  notes: noteZone,
}
