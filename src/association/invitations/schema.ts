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
