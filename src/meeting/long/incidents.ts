import type { ISql } from 'postgres'
import type { Happening, Incident } from './data.ts'
import { instantOf } from './read.ts'

export async function noteIncident(tx: ISql, meeting: number, incident: Happening): Promise<void> {
  await tx`
    insert into plenum.long_incident (meeting_id, incident) values (${meeting}, ${JSON.stringify(incident)}::text::jsonb)`
}

/** The oldest comes first. */
export async function readIncidents(sql: ISql, meeting: number): Promise<Incident[]> {
  const rows = await sql<{ incident: Incident }[]>`
    select incident || jsonb_build_object('at', ${instantOf(sql, sql`happened_at`)}) incident
    from plenum.long_incident where meeting_id = ${meeting} order by id`
  return rows.map(({ incident }) => incident)
}
