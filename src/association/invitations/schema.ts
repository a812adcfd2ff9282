export const invitationTables = `
  -- What became of a row of membership_membermeetingkey. It goes when the key is replaced.
  create table plenum.invitation (
    key_id integer primary key,
    meeting_id bigint not null,
    member_id integer not null,
    code text unique,
    exported_at timestamptz,
    printed_at timestamptz,
    used_at timestamptz,
    -- The last mail that the mail server took.
    sent_at timestamptz,
    sent_to text,
    -- Set while a mail waits. The node that is sending it has its claim here, and keeps moving the time ahead.
    due_at timestamptz,
    claim uuid,
    is_reminder boolean not null default false,
    tries integer not null default 0,
    -- The mail server's answer, if the last try failed.
    refusal text
  );
  create index invitation_meeting on plenum.invitation (meeting_id);
  create index invitation_due on plenum.invitation (due_at, key_id) where due_at is not null;
  -- next_at: no node begins a mail before then. trouble: why the server could not be used at the last try.
  create table plenum.mail_server (
    one boolean primary key default true check (one),
    sender text not null,
    host text not null,
    port integer not null,
    security text not null check (security in ('starttls', 'tls', 'none')),
    username text not null,
    password text not null,
    per_hour integer not null check (per_hour > 0),
    next_at timestamptz not null default now(),
    trouble jsonb
  );
  -- How many short codes were tried in the current minute, on all nodes together.
  create table plenum.code_tries (
    one boolean primary key default true check (one),
    minute timestamptz not null,
    tries integer not null
  )`

export const conveningTables = `
  -- What an invitation says that can change afterwards. The body is not checked until it runs.
  create function plenum.notice_of(meeting bigint) returns jsonb language plpgsql stable as $$
  begin
    return (
      select jsonb_build_object('title', m.name, 'begins', extract(epoch from m.dateandtime)::bigint,
        'place', coalesce(d.place, ''), 'call', coalesce(d.call_url, ''),
        'agenda', (select coalesce(jsonb_agg(jsonb_build_array(label, title, encode(sha256(convert_to(text, 'UTF8')), 'base64')) order by position), '[]')
          from plenum.item where meeting_id = m.id and label <> '' and not proposed and state <> 'withdrawn'))
      from membership_meeting m left join plenum.details d on d.meeting_id = m.id where m.id = meeting);
  end $$;
  -- Each version of it that has gone out, from 0. The first keeps the UID of the event in members' calendars.
  create table plenum.notice (
    meeting_id bigint not null,
    version integer not null,
    told jsonb not null,
    uid text,
    primary key (meeting_id, version)
  );
  -- When a version first went to somebody in each way. It outlasts their link. address: that of a mail, or empty.
  create table plenum.delivery (
    meeting_id bigint not null,
    member_id integer not null,
    version integer not null,
    way text not null check (way in ('mail', 'letter', 'link')),
    address text not null default '',
    sent_at timestamptz not null default now(),
    primary key (meeting_id, member_id, version, way, address)
  );
  insert into plenum.notice (meeting_id, version, told)
  select meeting_id, 0, coalesce(plenum.notice_of(meeting_id), '{}') from plenum.invitation group by meeting_id
  having count(coalesce(sent_at, printed_at, exported_at)) > 0;
  insert into plenum.delivery (meeting_id, member_id, version, way, address, sent_at)
  select meeting_id, member_id, 0, went.way, went.address, min(went.at) from plenum.invitation,
    lateral (values ('mail', coalesce(sent_to, ''), sent_at), ('letter', '', printed_at), ('link', '', exported_at)) went (way, address, at)
  where went.at is not null group by 1, 2, 4, 5;
  -- The convener's own words: before the agenda, after it, and at the end.
  create table plenum.wording (
    meeting_id bigint primary key,
    opening text not null default '',
    closing text not null default '',
    signature text not null default ''
  );
  -- occasion: what the last mail is about, if it is no invitation or reminder. minutes_sent: their version.
  alter table plenum.invitation add column occasion text check (occasion in ('change', 'minutes')),
    add column minutes_sent integer`

export const postTables = `
  -- Mails beside a link's invitation (db/post.ts). A row stays, so that its mail is not asked for again. The columns from
  -- due_at on are those of plenum.invitation.
  create table plenum.post (
    id bigint generated always as identity primary key,
    -- Null for a mail with all links of the member.
    meeting_id bigint,
    member_id integer not null,
    kind text not null,
    occurrence text,
    details jsonb not null,
    is_bulk boolean not null default false,
    due_at timestamptz,
    claim uuid,
    tries integer not null default 0,
    unconfirmed integer not null default 0,
    blocked_at timestamptz,
    refusal text,
    sent_at timestamptz,
    unique (meeting_id, member_id, kind, occurrence)
  );
  create index post_due on plenum.post (is_bulk, due_at, id) where due_at is not null;
  -- Which kind of mail has the next turn.
  alter table plenum.mail_server add lane integer not null default 0;
  -- The long votes whose own reminder has been queued.
  create table plenum.reminded (meeting_id bigint primary key);
  -- Who has asked for their links in the last day. address and caller are hashes.
  create table plenum.link_request (
    id bigint generated always as identity primary key,
    address text not null,
    caller text not null,
    asked_at timestamptz not null default now(),
    is_answered boolean not null default false
  );
  -- Opens the list of a member's votes and meetings, for as long as the address is theirs.
  create table plenum.list_link (
    hash text primary key,
    member_id integer not null,
    address text not null,
    expires_at timestamptz not null
  );
  -- Such a pass also lets its organiser run a vote in writing. It never stands in a page's address.
  alter table plenum.reading_pass add may_act boolean not null default false;
  -- The end of a long vote is part of its notice.
  create or replace function plenum.notice_of(meeting bigint) returns jsonb language plpgsql stable as $$
  begin
    return (
      select jsonb_build_object('title', m.name, 'begins', extract(epoch from m.dateandtime)::bigint,
        'place', coalesce(d.place, ''), 'call', coalesce(d.call_url, ''),
        'agenda', (select coalesce(jsonb_agg(jsonb_build_array(label, title, encode(sha256(convert_to(text, 'UTF8')), 'base64')) order by position), '[]')
          from plenum.item where meeting_id = m.id and label <> '' and not proposed and state <> 'withdrawn'))
        || coalesce((select jsonb_build_object('until', extract(epoch from until)::bigint) from plenum.long_vote where meeting_id = m.id), '{}')
      from membership_meeting m left join plenum.details d on d.meeting_id = m.id where m.id = meeting);
  end $$`

/** Takes the answers out of waiting receipts that must not tell them. */
export const silentReceipts = `
  update plenum.post p set details = details || jsonb_build_object('answers',
    (select jsonb_agg(a || '{"marks": null}' order by n) from jsonb_array_elements(details -> 'answers') with ordinality told(a, n)))
  where kind = 'receipt' and jsonb_array_length(details -> 'answers') > 0 and coalesce(
    (select terms ->> 'names' = 'totals' from plenum.long_vote where meeting_id = p.meeting_id),
    exists (select from plenum.item
      where meeting_id = p.meeting_id and (draft ->> 'mode' = 'hidden' or draft ->> 'manner' = 'hands')))`

/** The invitations that have gone out are taken to have said what holds at the upgrade. */
export const wholeNotice = `
  create or replace function plenum.notice_of(meeting bigint) returns jsonb language plpgsql stable as $$
  begin
    return (
      select jsonb_build_object('title', m.name, 'begins', extract(epoch from m.dateandtime)::bigint,
        'place', coalesce(d.place, ''), 'call', coalesce(d.call_url, ''), 'terms', plenum.told_terms(m.id),
        'papers', (select coalesce(jsonb_agg(id order by id), '[]') from plenum.attachment where meeting_id = m.id),
        'agenda', (select coalesce(jsonb_agg(jsonb_build_array(label, title, encode(sha256(convert_to(text, 'UTF8')), 'base64')) order by position), '[]')
          from plenum.item where meeting_id = m.id and label <> '' and not proposed and state <> 'withdrawn'))
        || coalesce((select jsonb_build_object('until', extract(epoch from until)::bigint,
            'nominations', extract(epoch from nominations_until)::bigint, 'text', encode(sha256(convert_to(text, 'UTF8')), 'base64'))
          from plenum.long_vote where meeting_id = m.id), '{}')
      from membership_meeting m left join plenum.details d on d.meeting_id = m.id where m.id = meeting);
  end $$;
  update plenum.notice set told = coalesce(plenum.notice_of(meeting_id), '{}') || told`

/** The invitation to a long vote names who is in charge. */
export const chairsInNotice = `
  alter function plenum.notice_of rename to notice_without_chairs;
  create function plenum.notice_of(meeting bigint) returns jsonb language plpgsql stable as $$
  begin
    return plenum.notice_without_chairs(meeting) || coalesce((
      select jsonb_build_object('chairs', array(select member_id from membership_meeting_meetingadmins where meeting_id = meeting order by 1))
      from plenum.long_vote where meeting_id = meeting), '{}');
  end $$;
  update plenum.notice set told = coalesce(plenum.notice_of(meeting_id), '{}') || told`

export const minutesFirstSent = `
  -- The meeting that approves the minutes is told of each change since then, even if they were sent again.
  alter table plenum.invitation add minutes_first_sent_at timestamptz;
  update plenum.invitation set minutes_first_sent_at = sent_at where occasion = 'minutes' and minutes_sent is not null`
