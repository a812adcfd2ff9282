import type { ISql, PendingQuery, Row } from 'postgres'
import type { Place, SentFile } from './remote.ts'

/** What is known of the files at the place. */
export type Inventory = Readonly<{
  /** The backups that were listed or sent at the last attempt. */
  known?: readonly string[]
  /** The last backup that was read back. */
  checked?: string
  /** The last one that was sent, while it cannot be read back. */
  unchecked?: (SentFile & { reason: string }) | null
  /** The last one that another server has sent, and when that was noticed. */
  foreign?: { file: string; at: string }
  /** Set once the bucket has shown that it keeps versions. */
  hasVersions?: boolean
  /** A warning if deleted ones stay as hidden versions. */
  undeleted?: string | null
  /** Why backups with a finished vote's secrets are still there after an attempt to delete them. */
  keptSecrets?: string | null
}>

export type Offsite = Place &
  Readonly<{
    recipient: string
    copiedAt: Date | null
    activity: string | null
    milestone: string | null
    inventory: Inventory
    nextAt: Date
    failure: string | null
    now: Date
  }>

/** SQL for the time of the next attempt. No pause lasts 45 minutes, so a longer one means that the clock was set back. */
export const nextAttempt = (sql: ISql): PendingQuery<Row[]> =>
  sql`case when next_at > now() + interval '45 minutes' then now() else next_at end`

/** Null if no place is set. An organiser's backup has the row without its address. */
export async function readOffsite(sql: ISql): Promise<Offsite | null> {
  const [row] = await sql<Offsite[]>`
    select url, region, login, password, recipient, copied_at "copiedAt", activity, ${nextAttempt(sql)} "nextAt", failure, now(),
      milestone, inventory
    from plenum.offsite where url <> ''`
  return row ?? null
}

/** Has the next backup sent at once. */
export async function restartOffsite(sql: ISql): Promise<void> {
  await sql`update plenum.offsite set copied_at = null, next_at = now(), failure = null, inventory = '{}'`
}
