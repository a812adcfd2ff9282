import type { Sql } from 'postgres'

type Table = { name: string; columns: string[]; instants: string[]; dates: string[] }

/** The condition for the rows whose times may move. Signed minutes and sealed lines would no longer verify. */
function unsignedRows({ name, columns }: Table): string {
  const finished = '(select meeting_id from plenum.minutes)'
  if (name === 'plenum.seal' || name === 'public.membership_meetingmessagelog')
    return 'meeting_id not in (select meeting_id from plenum.seal)'
  if (name === 'public.membership_meeting') return `id not in ${finished}`
  const meeting = columns.find((column) => column === 'meeting_id' || column === 'vote_id')
  if (meeting) return `(${meeting} in ${finished}) is not true`
  if (columns.includes('poll_id'))
    return `(poll_id in (select id from plenum.poll where meeting_id in ${finished})) is not true`
  return 'true'
}

/**
 * Moves the stored times by the same amount, as if the server had stopped just now and not at `stoppedAt`. So on any
 * day no deadline has passed, no session has expired, and there was no outage. The columns come from the catalog, so
 * that those of later releases move too.
 */
export async function moveTimes(sql: Sql, stoppedAt: string): Promise<void> {
  const [then, now] = [Date.parse(stoppedAt), Date.now()]
  const interval = `interval '${(now - then) / 1000} seconds'`
  const days = Math.floor(now / 86_400_000) - Math.floor(then / 86_400_000)
  const tables = await sql<Table[]>`
    select format('%I.%I', table_schema, table_name) as name, json_agg(column_name) as columns,
      coalesce(json_agg(quote_ident(column_name)) filter (where udt_name = 'timestamptz'), '[]') as instants,
      coalesce(json_agg(quote_ident(column_name)) filter (where udt_name = 'date'), '[]') as dates
    from information_schema.columns join information_schema.tables using (table_schema, table_name)
    where table_schema in ('plenum', 'public') and table_type = 'BASE TABLE' and table_name <> 'migration'
      and is_generated = 'NEVER'
    group by 1 having bool_or(udt_name in ('timestamptz', 'date'))`
  // A restore has run the later migrations already. Where they wrote the current time, it is right as it is.
  const migrated = '(select applied_at from plenum.migration)'
  for (const table of tables) {
    const changes = [
      ...table.instants.map(
        (at) => `${at} = case when ${at} in ${migrated} then ${at} else ${at} + ${interval} end`,
      ),
      ...table.dates.map((day) => `${day} = ${day} + ${days}`),
    ]
    await sql.unsafe(`update ${table.name} set ${changes.join()} where ${unsignedRows(table)}`)
  }
  await sql`
    update plenum.long_incident
    set incident = incident || jsonb_build_object('receivedOn', (incident ->> 'receivedOn')::date + ${days}::int)
    where incident ? 'receivedOn' and meeting_id not in (select meeting_id from plenum.minutes)`
  for (const field of ['from', 'until'])
    await sql`
      update plenum.long_incident
      set incident = incident || jsonb_build_object(${field}::text, (incident ->> ${field}::text)::timestamptz + ${sql.unsafe(interval)})
      where incident ->> 'type' = 'outage' and meeting_id not in (select meeting_id from plenum.minutes)`
}
