import type { ISql } from 'postgres'
import type { Place } from './remote.ts'

export type Offsite = Place &
  Readonly<{
    recipient: string
    copiedAt: Date | null
    activity: string | null
    nextAt: Date
    failure: string | null
    now: Date
  }>

/** Null if no place is set. An organiser's backup has the row without its address. */
export async function readOffsite(sql: ISql): Promise<Offsite | null> {
  const [row] = await sql<Offsite[]>`
    select url, region, login, password, recipient, copied_at "copiedAt", activity, next_at "nextAt", failure, now()
    from plenum.offsite where url <> ''`
  return row ?? null
}

/** Has the next backup sent at once. */
export async function restartOffsite(sql: ISql): Promise<void> {
  await sql`update plenum.offsite set copied_at = null, next_at = now(), failure = null`
}
