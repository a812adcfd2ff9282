export const signInTables = `
  -- The provider of the server that started last. down_since: set while it does not answer.
  create table plenum.provider (
    one boolean primary key default true check (one),
    issuer text not null,
    label text not null,
    claim text not null,
    is_only_way boolean not null,
    down_since timestamptz
  );
  select plenum.watch_table('plenum.provider', '{one}', '{label,down_since}');
  -- Binds an account at a provider to one person. way: how they were matched.
  create table plenum.identity (
    id uuid primary key default gen_random_uuid(),
    issuer text not null,
    subject text not null,
    member_id integer unique,
    organiser_id integer unique references plenum.organiser on delete cascade,
    way text not null check (way in ('account', 'address', 'connected')),
    bound_on date not null default current_date,
    check (num_nonnulls(member_id, organiser_id) = 1)
  );
  create unique index identity_subject on plenum.identity (subject, issuer, (member_id is null));
  -- Opens the page of a member who has signed in.
  create table plenum.home_pass (
    hash text primary key,
    identity_id uuid not null references plenum.identity on delete cascade,
    expires_at timestamptz not null
  );
  -- For the member's own page. It has days, because times would have the order of secret ballots.
  create table plenum.sign_in (
    member_id integer not null,
    day date not null,
    account text not null,
    times integer not null default 1,
    primary key (member_id, day, account)
  );
  -- The organisers' links that a command has printed. These work with -signin-only too.
  create table plenum.operator_link (
    hash text primary key,
    expires_at timestamptz not null
  );
  alter table plenum.organiser add account text;
  alter table plenum.organiser_session add by_sign_in boolean not null default false;
  alter table plenum.invitation add by_sign_in boolean not null default false`

export const providerHealthColumns = `
  -- evidence: what shows the outage. is_provoked: strangers have used up the provider's rate limit.
  -- flooded_at: when most codes last let nobody in. usual_faults: what a probe gets while the provider works.
  alter table plenum.provider
    add down_cause text,
    add evidence text not null default 'probe' check (evidence in ('probe', 'signIn', 'refuted')),
    add is_provoked boolean not null default false,
    add flooded_at timestamptz,
    add usual_faults jsonb;
  update plenum.provider set down_cause = 'no answer' where down_since is not null;
  select plenum.watch_table('plenum.provider', '{one}', '{label,down_since,down_cause,evidence,is_provoked,flooded_at,usual_faults}')`

export const bindingTables = `
  -- A binding holds for the client and the claim that made it. Older ones get those with which the server next starts.
  alter table plenum.provider add client text;
  alter table plenum.identity add client text, add claim text, add shown_as text;
  update plenum.identity i set claim = (select p.claim from plenum.provider p where p.issuer = i.issuer),
    shown_as = coalesce(
      (select s.account from plenum.sign_in s where s.member_id = i.member_id order by day desc limit 1),
      (select m.account from plenum.member m where m.member_id = i.member_id and way = 'account'),
      (select o.account from plenum.organiser o where o.id = i.organiser_id), subject);
  alter table plenum.identity alter shown_as set not null;
  -- An account stays bound to a former member's entry beside the present one.
  drop index plenum.identity_subject;
  create index identity_subject on plenum.identity (subject, issuer);
  create index invitation_member on plenum.invitation (member_id);
  -- Bindings that have ended, so that an account cannot vote again as somebody else.
  create table plenum.former_identity (
    subject text not null,
    issuer text not null,
    member_id integer not null,
    ended_at timestamptz not null,
    primary key (subject, issuer, member_id)
  );
  -- The last account that fitted a person, and did not get in as them.
  create table plenum.lockout (
    member_id integer unique,
    organiser_id integer unique references plenum.organiser on delete cascade,
    account text not null,
    cause text not null,
    noted_on date not null default current_date,
    check (num_nonnulls(member_id, organiser_id) = 1)
  )`
