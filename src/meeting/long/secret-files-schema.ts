/** Statistics keep samples of a column's values. Giving a column its own type again removes them, and takes no superuser. */
export const withoutSecretsInFiles = `
  do $$
  declare
    secret record;
    has_samples boolean := false;
  begin
    for secret in
      select relname, attname, format_type(atttypid, atttypmod) type_name
      from pg_attribute join pg_class c on c.oid = attrelid
      where relnamespace = 'plenum'::regnamespace and relname || '.' || attname in (
        'election.server_key', 'election_credential.secret', 'election_credential.code', 'election_credential.cast_at',
        'election_teller.polynomial', 'election_teller.output', 'postal_count.counts', 'written_vote.choice',
        'post.occurrence', 'post.details', 'ballot_key.private_key', 'ballot_key.stamp_private', 'urn.hash', 'urn.body')
    loop
      has_samples := has_samples or exists (
        select from pg_stats where schemaname = 'plenum' and tablename = secret.relname and attname = secret.attname);
      execute format('alter table plenum.%1$I alter %2$I type %3$s, alter %2$I set statistics 0',
        secret.relname, secret.attname, secret.type_name);
    end loop;
    if exists (select from plenum.secret_period) or exists (select from plenum.ballot_key) then
      insert into plenum.owed_rewrite (table_name)
      select 'pg_catalog.pg_statistic' where has_samples
      union all select unnest(array['plenum.urn', 'plenum.ballot_key']) where exists (select from plenum.ballot_key)
      union all select unnest(array['plenum.election', 'plenum.election_credential', 'plenum.election_teller',
          'plenum.postal_count', 'plenum.written_vote', 'plenum.post', 'plenum.invitation'])
        where exists (select from plenum.secret_period);
    end if;
  end $$`
