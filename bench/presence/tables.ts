import type { Stage } from '../stage.ts'

/** Scenarios share a database, so one that counts rows or events must first delete those of the others. */
export async function clearPresence({ sql }: Stage): Promise<void> {
  // The first server makes the tables.
  if ((await sql`select where to_regclass('plenum.presence') is not null`).length === 0) return
  await sql`truncate plenum.presence, plenum.presence_event, plenum.presence_link`
}
