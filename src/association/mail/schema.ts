export const mailLimits = `
  -- limited_at: when the provider last named its limit. doubted: hashes of the addresses for which it has named some
  -- limit since it last took a mail.
  alter table plenum.mail_server add per_day integer check (per_day > 0), add limited_at timestamptz,
    add doubted integer[] not null default '{}';
  -- The mails of the last 24 hours, and those on their way.
  create table plenum.mail_sent (
    claim uuid primary key,
    sent_at timestamptz not null default now()
  );
  create index mail_sent_time on plenum.mail_sent (sent_at)`

export const organisersMail = `
  alter table plenum.organiser add email text;
  -- A mail goes to a member or to an organiser.
  alter table plenum.post alter member_id drop not null, add organiser_id integer references plenum.organiser on delete cascade;
  create unique index post_organiser on plenum.post (organiser_id, occurrence) where organiser_id is not null;
  alter table plenum.link_request add is_organisers boolean not null default false;
  -- Signs an organiser in beside their own link, for as long as the address to which it went is theirs.
  create table plenum.organiser_link (
    hash text primary key,
    organiser_id integer not null references plenum.organiser on delete cascade,
    address text not null,
    expires_at timestamptz not null
  )`

export const mailRefusals = `
  -- The mails that were refused since the server last took one. queue and id name the row in plenum.invitation or
  -- plenum.post. address is a hash, and pattern the answer without what differs from mail to mail.
  create table plenum.mail_refusal (
    queue text not null,
    id bigint not null,
    key_id integer,
    address integer not null,
    pattern text not null,
    primary key (queue, id)
  );
  -- No warning about off-site backups is mailed before this time.
  alter table plenum.mail_server add offsite_warn_at timestamptz`

/** The mail server's row in a backup that an organiser downloads. After its restore, mails wait until the password is typed again. */
export const withoutPassword = {
  password: `''`,
  trouble: `case when t.password = '' then t.trouble else '{"kind":"restored","answer":""}' end`,
  next_at: `case when t.password = '' then t.next_at else '9999-01-01' end`,
}
