import { keyIndex, pgeuSchema, siteTables } from '../secretariat/site-tables.ts'
import { tokenScopeColumns, tokenTables } from './tokens/schema.ts'
import { eventIncidentColumn, webhookTables } from './webhooks/schema.ts'
import type { DoorSchema } from '../hub/door.ts'
import { activityTables, unsweptActivity, watchSiteTables } from './activity/schema.ts'
import { memberLookups } from './invitations/lookups.ts'
import {
  chairsInNotice,
  minutesFirstSent,
  conveningTables,
  invitationTables,
  postTables,
  silentReceipts,
  wholeNotice,
} from './invitations/schema.ts'
import { isOwn, rememberedUrl } from './settings.ts'
import { mailLimits, mailRefusals, organisersMail, withoutPassword } from './mail/schema.ts'
import { votesAsUses } from '../secretariat/link-use.ts'
import {
  accountColumn,
  boardColumn,
  groupTables,
  importTables,
  leftOutTable,
  namesakeTable,
  officesColumn,
  seatTables,
} from './members/schema.ts'
import { printable } from '../edge/text/printable.ts'
import { bindingTables, providerHealthColumns, signInTables } from './sign-in/schema.ts'

// The site's tables are not referenced: this runs on a site's database too, where these tables stay empty.
const tables = `
  -- Its one row marks the database as Plenum's own. url: where the server that started last has its pages.
  create table plenum.association (
    one boolean primary key default true check (one),
    name text not null default '',
    language text not null default 'en',
    zone text,
    url text,
    created_at timestamptz not null default now()
  );
  create table plenum.organiser (
    id integer generated always as identity primary key,
    name text not null unique,
    link_hash text not null unique,
    linked_at timestamptz not null default now()
  );
  create table plenum.organiser_session (
    hash text primary key,
    organiser_id integer not null references plenum.organiser on delete cascade,
    created_at timestamptz not null default now(),
    expires_at timestamptz not null
  );
  -- Beside each row of membership_member. left_on: the last day of the membership.
  create table plenum.member (
    member_id integer primary key,
    number text unique deferrable initially deferred,
    email text,
    entitled boolean not null default true,
    left_on date,
    weight numeric(18, 6) not null default 1 check (weight >= 0)
  );
  -- Who could have seen members' links. Without a member it is about all of them, and without a meeting too.
  create table plenum.link_log (
    id bigint generated always as identity primary key,
    action text not null,
    meeting_id bigint,
    member_id bigint,
    -- Null for the command line.
    organiser text,
    done_at timestamptz not null default now()
  );
  create index link_log_meeting on plenum.link_log (meeting_id);
  -- Beside each row of membership_meeting.
  create table plenum.scheduled (
    meeting_id bigint primary key,
    zone text not null
  );
  create table plenum.attachment (
    id integer generated always as identity primary key,
    meeting_id bigint not null,
    -- Null for a paper of the whole meeting.
    item_id integer,
    name text not null,
    body bytea not null,
    added_at timestamptz not null default now()
  );
  create index attachment_meeting on plenum.attachment (meeting_id)`

const papers = `
  -- plenum.details has a meeting's zone.
  drop table plenum.scheduled;
  -- Uncompressed, so that a piece can be read without the rest.
  alter table plenum.attachment alter body set storage external;
  -- The id of a removed item is given again. Its papers stay, for the whole meeting.
  create function plenum.detach_papers() returns trigger language plpgsql as $$
  begin
    update plenum.attachment set item_id = null where meeting_id = old.meeting_id and item_id = old.id;
    return null;
  end $$;
  create trigger detach_papers after delete on plenum.item for each row execute function plenum.detach_papers()`

const guests = `
  -- Beside a row of membership_member that is never paid up, and has a key to this one meeting.
  create table plenum.invited_guest (
    member_id integer primary key,
    meeting_id bigint not null,
    email text
  );
  create index invited_guest_meeting on plenum.invited_guest (meeting_id)`

const suspendedKeys = `
  -- A row that was taken out of membership_membermeetingkey, and may come back.
  create table plenum.suspended_key (
    meeting_id bigint not null,
    member_id integer not null,
    key_id integer not null,
    key text not null,
    allowrejoin boolean not null,
    primary key (meeting_id, member_id)
  );
  -- The member's address when the link was mailed, or exported for a mail merge.
  alter table plenum.invitation add column address text;
  update plenum.invitation set address = sent_to;
  -- How many members an entry is about, if it names none and is not about all.
  alter table plenum.link_log add column members integer`

const passes = `
  -- Stands in for a key in the address of a meeting's documents, for as long as an organiser is signed in.
  create table plenum.reading_pass (
    hash text primary key,
    meeting_id bigint not null,
    session text not null references plenum.organiser_session on delete cascade
  )`

const saidAndPrivate = `
  -- A meeting's record has the entries of plenum.link_log up to this one, but for those from before it was made.
  create table plenum.link_log_said (
    meeting_id bigint primary key,
    entry_id bigint not null
  );
  alter table plenum.association add column mails_only boolean not null default false;
  -- The link was mailed while links were only mailed.
  alter table plenum.invitation add column is_private boolean not null default false`

const mailTries = `
  -- unconfirmed: how often the mail was handed over without an answer. blocked_at: when the server first would not have it.
  alter table plenum.invitation add column unconfirmed integer not null default 0, add column blocked_at timestamptz`

const certificateWarning = `
  -- When the next mail about an ending certificate may go.
  alter table plenum.mail_server add warn_at timestamptz`

const unlisted = `
  -- Has no vote only because an imported list lacked them.
  alter table plenum.member add is_unlisted boolean not null default false`

const particulars = `
  -- street: with the house number. town: the place of residence.
  alter table plenum.member add born_on date, add street text, add postcode text, add town text, add country text`

const voteless = `
  -- Has no vote, and is a member all the same. Without this mark, who has no vote is taken to have left.
  alter table plenum.member add is_voteless boolean not null default false;
  -- Had no vote at the opening. Such a row begins as struck.
  alter table plenum.roll add is_voteless boolean not null default false;
  create table plenum.board (member_id integer primary key);
  -- The members who are invited to a meeting, with a vote or without. On a site's database these are the entitled.
  create function plenum.invited(meeting bigint) returns table (member_id bigint, name text, is_voteless boolean)
  language plpgsql stable as $$
  declare
    day date := plenum.meeting_day(meeting);
    latest_birth date := day - make_interval(years => (
      select (y.rules ->> 'votingAge')::int from plenum.assembly y where y.meeting_id = meeting));
    chosen integer[];
  begin
    if latest_birth is null then
      return query select e.member_id, e.name, false from plenum.entitled(meeting) e;
    else
      return query select e.member_id, e.name, coalesce(l.born_on > latest_birth, false)
        from plenum.entitled(meeting) e left join plenum.member l on l.member_id = e.member_id;
    end if;
    if not (select m.allmembers from membership_meeting m where m.id = meeting) then
      chosen := array(select c.member_id from membership_meeting_members c where c.meeting_id = meeting);
    end if;
    return query select p.user_id::bigint, p.fullname::text, true
      from plenum.member l join membership_member p on p.user_id = l.member_id
      where l.is_voteless and not l.entitled and not l.is_unlisted and coalesce(l.left_on >= day, true)
        and (chosen is null or l.member_id in (select unnest(chosen)));
  end $$`

/** The same function, which asks the meeting door for the voting age. */
const invitedByAge = `
  create or replace function plenum.invited(meeting bigint) returns table (member_id bigint, name text, is_voteless boolean)
  language plpgsql stable as $$
  declare
    day date := plenum.meeting_day(meeting);
    latest_birth date := day - make_interval(years => plenum.voting_age(meeting));
    chosen integer[];
  begin
    if latest_birth is null then
      return query select e.member_id, e.name, false from plenum.entitled(meeting) e;
    else
      return query select e.member_id, e.name, coalesce(l.born_on > latest_birth, false)
        from plenum.entitled(meeting) e left join plenum.member l on l.member_id = e.member_id;
    end if;
    if not (select m.allmembers from membership_meeting m where m.id = meeting) then
      chosen := array(select c.member_id from membership_meeting_members c where c.meeting_id = meeting);
    end if;
    return query select p.user_id::bigint, p.fullname::text, true
      from plenum.member l join membership_member p on p.user_id = l.member_id
      where l.is_voteless and not l.entitled and not l.is_unlisted and coalesce(l.left_on >= day, true)
        and (chosen is null or l.member_id in (select unnest(chosen)));
  end $$`

const paperPieces = `
  -- start: the position of the piece's first byte in its paper.
  create table plenum.attachment_piece (
    attachment_id integer not null references plenum.attachment on delete cascade,
    start integer not null,
    body bytea not null,
    primary key (attachment_id, start)
  );
  alter table plenum.attachment_piece alter body set storage external;
  insert into plenum.attachment_piece
    select id, start, substring(body from start + 1 for 131072)
    from plenum.attachment, generate_series(0, octet_length(body) - 1, 131072) start;
  alter table plenum.attachment add bytes integer;
  update plenum.attachment set bytes = octet_length(body);
  -- A change of type rewrites the table, and so frees the disk. Dropping the column would not.
  alter table plenum.attachment alter bytes set not null, alter body type text using encode(sha256(body), 'hex');
  alter table plenum.attachment rename body to sha256`

/** A member who is in charge of a long vote, and not among its chosen voters, is invited without a vote. */
const invitedInCharge = `
  create or replace function plenum.invited(meeting bigint) returns table (member_id bigint, name text, is_voteless boolean)
  language plpgsql stable as $$
  declare
    day date := plenum.meeting_day(meeting);
    latest_birth date := day - make_interval(years => plenum.voting_age(meeting));
    chosen integer[];
  begin
    if latest_birth is null then
      return query select e.member_id, e.name, false from plenum.entitled(meeting) e;
    else
      return query select e.member_id, e.name, coalesce(l.born_on > latest_birth, false)
        from plenum.entitled(meeting) e left join plenum.member l on l.member_id = e.member_id;
    end if;
    if not (select m.allmembers from membership_meeting m where m.id = meeting) then
      chosen := array(select c.member_id from membership_meeting_members c where c.meeting_id = meeting);
    end if;
    return query select p.user_id::bigint, p.fullname::text, true
      from plenum.member l join membership_member p on p.user_id = l.member_id
      where l.is_voteless and not l.entitled and not l.is_unlisted and coalesce(l.left_on >= day, true)
        and (chosen is null or l.member_id in (select unnest(chosen)));
    if chosen is not null and exists (select from plenum.long_vote v where v.meeting_id = meeting) then
      return query select p.user_id::bigint, p.fullname::text, true
        from membership_meeting_meetingadmins a join plenum.member l on l.member_id = a.member_id
          join membership_member p on p.user_id = l.member_id
        where a.meeting_id = meeting and a.member_id <> all(chosen)
          and (l.entitled or (l.is_voteless and not l.is_unlisted)) and coalesce(l.left_on >= day, true);
    end if;
  end $$`

/** What the site's tables lack. */
export const associationSchema: DoorSchema = {
  migrations: {
    29: tables,
    30: papers,
    31: invitationTables,
    33: guests,
    37: `${suspendedKeys}; ${passes}`,
    38: `${saidAndPrivate}; ${mailTries}`,
    39: certificateWarning,
    40: unlisted,
    43: particulars,
    44: conveningTables,
    47: voteless,
    52: postTables,
    59: invitedByAge,
    // A mail about an outage that still waits becomes the mail of its incident.
    61: `
  update plenum.post p set kind = 'incident', details = jsonb_build_object('kind', 'incident', 'reader', 'officer', 'id',
      (select max(id) from plenum.long_incident where meeting_id = p.meeting_id and incident ->> 'type' = 'outage'))
    where kind = 'outage' and due_at is not null`,
    65: invitedInCharge,
    67: silentReceipts,
    70: paperPieces,
    71: `
  -- It was added after the opening. The times cannot tell that of two transactions that overlap.
  alter table plenum.attachment add is_late boolean not null default false;
  update plenum.attachment a set is_late = true from plenum.assembly y
    where y.meeting_id = a.meeting_id and a.added_at > y.roll_fixed_at`,
    73: `${mailLimits}; ${wholeNotice}; ${votesAsUses}`,
    78: groupTables,
    83: `
  -- The meetings whose minutes every member may read.
  create table plenum.shared_minutes (meeting_id bigint primary key);
  -- Stands in for a key in the address of such minutes, for a member who was not invited.
  create table plenum.minutes_pass (
    hash text primary key,
    meeting_id bigint not null references plenum.shared_minutes on delete cascade,
    expires_at timestamptz not null
  )`,
    84: organisersMail,
    85: `
  -- Such a pass also opens the desk until the opening, as this row of membership_member, which has the organiser's name.
  alter table plenum.reading_pass add member_id integer, add unique (meeting_id, member_id)`,
    87: `
  -- The organiser's first page compares the last of each.
  create index minutes_made on plenum.minutes (made_at);
  create index link_log_backup on plenum.link_log (done_at) where action = 'backup'`,
    89: chairsInNotice,
    93: `
  -- It was filed after the end, as a scan of the signed minutes is, and is no part of what was decided.
  alter table plenum.attachment add is_filed_later boolean not null default false`,
    91: mailRefusals,
    107: `
  -- code is the check code of the minutes whose result an organiser has published.
  create table plenum.published_result (meeting_id bigint primary key, code text not null)`,
    95: activityTables,
    97: `
  -- What stays among the decisions of a meeting or vote that members knew of. erased_by is null for the command line.
  create table plenum.erased_meeting (
    meeting bigint primary key,
    title text not null,
    decided_at timestamptz not null,
    day date not null,
    code text,
    erased_by text,
    body text,
    of_group integer,
    is_of_all boolean not null,
    is_shared boolean not null,
    readers integer[] not null,
    words tsvector not null
  )`,
    100: memberLookups,
    113: unsweptActivity,
    110: `${tokenTables}; ${webhookTables}`,
    134: `${tokenScopeColumns}; ${eventIncidentColumn}`,
    103: `
  alter table plenum.reading_pass add may_edit boolean not null default false`,
    105: importTables,
    108: accountColumn,
    109: `
  alter table plenum.association add privacy text not null default '', add imprint text not null default ''`,
    111: signInTables,
    114: providerHealthColumns,
    135: bindingTables,
    138: namesakeTable,
    115: leftOutTable,
    132: boardColumn,
    122: `
  alter table plenum.activity add actor_id bigint;
  select plenum.watch_table('plenum.mandate', '{id}', '{granted_by,ended_by,unsaid,told_void,is_exception,is_resting}'),
    plenum.watch_table('plenum.item', '{meeting_id,id}', '{started_at,ended_at,whole_at,label,is_task,follow_up,followed_up_at,origin}')`,
    124: `
  -- Whether the preview of a published result had the words that were put.
  alter table plenum.published_result add has_words boolean not null default false`,
    127: `
  select plenum.watch_table('plenum.assembly', '{meeting_id}',
    '{changed_by,changed_at,roll_fixed_at,quorate,opening,closing,record_after,opened_agenda}')`,
    133: `
  alter table plenum.association add postal_address text not null default ''`,
    140: `
  -- The requests of forms that have acted. id: a hash of the form's id, the caller and the request. made: the new row's id.
  create table plenum.form_request (
    id text primary key,
    made integer,
    meeting_id bigint,
    member_id bigint,
    done_at timestamptz not null default now()
  )`,
    145: minutesFirstSent,
    160: `
  -- Whether the preview of a published result had the stages or pairs of its ranked counts.
  alter table plenum.published_result add has_counts boolean not null default false`,
    161: seatTables,
    162: `
  -- An administrator has said that they remain an organiser, although they are no longer a member.
  alter table plenum.organiser add stays_on boolean not null default false`,
    163: `
  -- It has at most one row. The pieces are like those of a meeting's papers.
  create table plenum.club_rules (
    id integer generated always as identity primary key,
    name text not null,
    dated_on date not null,
    bytes integer not null
  );
  create table plenum.club_rules_piece (
    attachment_id integer not null references plenum.club_rules on delete cascade,
    start integer not null,
    body bytea not null,
    primary key (attachment_id, start)
  )`,
    165: officesColumn,
    168: `
  select plenum.watch_table('plenum.assembly', '{meeting_id}',
    '{changed_by,changed_at,roll_fixed_at,quorate,opening,closing,record_after,opened_agenda,deleted_item}')`,
    173: `
  select plenum.watch_table('plenum.assembly', '{meeting_id}',
    '{changed_by,changed_at,roll_fixed_at,quorate,opening,closing,record_after,opened_agenda,deleted_item,silent_since,silence_noted_at,stayed_at}')`,
    175: `
  select plenum.watch_table('plenum.assembly', '{meeting_id}',
    '{changed_by,changed_at,roll_fixed_at,quorate,opening,closing,record_after,opened_agenda,deleted_item,silent_since,silence_noted_at,stayed_at,opened_board}')`,
    // Earlier counts have dated their voters' sign-ins back, and left the true order in these tables' files.
    183: `
  insert into plenum.owed_rewrite (table_name)
  select unnest(array['plenum.identity', 'plenum.sign_in', 'plenum.activity', 'membership_membermeetingkey'])
  where exists (select from plenum.long_vote) and exists (select from plenum.sign_in union all select from plenum.identity)`,
    187: `
  select plenum.watch_table('plenum.assembly', '{meeting_id}',
    '{changed_by,changed_at,roll_fixed_at,quorate,opening,closing,record_after,opened_agenda,deleted_item,silent_since,silence_noted_at,stayed_at,opened_board,former_board}')`,
  },
  belongs: isOwn,
  publicUrl: rememberedUrl,
  async finished(sql) {
    if (!(await isOwn(sql))) return ''
    const [counts] = await sql`
      select count(*) as meetings, (select count(*) from plenum.minutes) as minutes
      from membership_meeting where state > 1`
    return JSON.stringify(counts)
  },
  async activity(sql) {
    const [counts] = await sql`
      select (select max(id) from plenum.link_log where action <> 'backup') as acts, (select count(*) from plenum.delivery) as deliveries`
    return JSON.stringify(counts)
  },
  // The first delivery of each notice, and each batch of invitations that an organiser asks for.
  async milestone(sql) {
    const [counts] = await sql`
      select (select count(*) from plenum.notice n
          where exists (select from plenum.delivery d where d.meeting_id = n.meeting_id and d.version = n.version)) as notices,
        (select max(id) from plenum.link_log where action in ('mailed', 'printed', 'exported') and member_id is null) as batch`
    return JSON.stringify(counts)
  },
  async unfinished(sql) {
    const { describeRestoredTokens } = await import('./tokens/store.ts')
    const { describeWaitingEvents } = await import('./webhooks/queue.ts')
    const [{ mails }] = await sql<[{ mails: number }]>`
      select ((select count(due_at) from plenum.post) + (select count(due_at) from plenum.invitation)
        + (select count(*) from plenum.link_request where not is_answered))::int mails`
    const published = await sql<{ name: string }[]>`
      select name from plenum.published_result join membership_meeting on id = meeting_id order by id`
    return [
      ...(mails > 0 ? [{ text: `mails that wait: ${mails}`, isAtStake: true }] : []),
      ...(await describeWaitingEvents(sql)),
      ...(await describeRestoredTokens(sql)),
      ...published.map(({ name }) => ({
        text: `the result of ${printable(name)} is public, even if it was withdrawn since then`,
        isAtStake: false,
      })),
    ]
  },
  // Other systems may know the ids of lost meetings. The gap grows with the time, so that a second restore of the same
  // backup also passes the ids that followed the first.
  async resume(tx, since) {
    await tx`
      select setval(ids, nextval(ids) + 100 + greatest(0, extract(epoch from now() - ${since}::text::timestamptz) / 60)::int)
      from pg_get_serial_sequence('membership_meeting', 'id') ids`
  },
  noteBackup: async (sql) => await (await import('./link-log.ts')).noteBackup(sql),
  withheld: { 'plenum.mail_server': withoutPassword },
  outside: {
    find: async (sql) => ((await isOwn(sql)) ? [{ schema: null, tables: siteTables }] : []),
    create: (sql) => sql.unsafe(`${pgeuSchema}; ${keyIndex}; ${watchSiteTables}`),
  },
}
