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
