import type { ISql } from 'postgres'
import { isCopy } from '../../db/backup/restored.ts'
import { describeError } from '../../db/pool.ts'
import { SetupError } from '../../db/schema.ts'
import { doors } from '../../doors.ts'
import type { Log } from '../../edge/log/log.ts'
import type { Door, SecretPeriod } from '../../hub/door.ts'
import { type AutoBackups, secretPeriodsIn } from '../auto-backups.ts'
import { contentsOf } from '../backup-contents.ts'
import { ownerOf } from '../backup-shelf.ts'
import { rememberBackups } from '../kept-backups.ts'
import { hasEndedSince, replacedBy } from '../secret-backups.ts'
import { caveatsOf, dated, isDue } from './plan.ts'
import { type Inventory, nextAttempt, type Offsite } from './store.ts'
import { Transfer } from './transfer.ts'

type Deps = Readonly<{ sql: ISql; backups: AutoBackups; log: Log; stopping: AbortSignal }>

/** The pause before a backup is read back again, or its deletion is tried again. */
const retryMs = 15 * 60_000

/** Sends a backup off-site if one is due. A failure is stored and logged, and stops nothing else. */
export async function sendIfDue(place: Offsite, deps: Deps): Promise<void> {
  const { sql, log, stopping } = deps
  if (place.nextAt > place.now || (await isCopy(sql))) return
  const activity = await readMark(sql, 'activity')
  const milestone = await readMark(sql, 'milestone')
  const periods = await secretPeriodsIn(sql)
  const needsBackup =
    place.failure !== null ||
    milestone !== place.milestone ||
    isDue(place, activity) ||
    hasEndedSince(place.copiedAt ?? place.now, periods)
  const { unchecked } = place.inventory
  const isRetryDue = place.now.getTime() - place.nextAt.getTime() >= retryMs
  if (!needsBackup && !(isRetryDue && (unchecked ?? needsDeleting(place.inventory, periods)))) return
  const owner = ownerOf(await contentsOf(sql))
  // Of several nodes one gets the row. If it dies, nobody repeats its attempt at once.
  const [claim] = await sql<{ until: string }[]>`
    update plenum.offsite set next_at = now() + interval '40 minutes'
    where ${nextAttempt(sql)} <= now() and url = ${place.url} and recipient = ${place.recipient} returning next_at::text "until"`
  if (!claim) return
  const settle = async (minutes: number, outcome: Record<string, string | Date | null>): Promise<void> => {
    await sql`
      update plenum.offsite set ${sql(outcome)}, next_at = now() + make_interval(mins => ${minutes})
      where next_at = ${claim.until}::text::timestamptz`
  }
  const save = (inventory: Inventory): Promise<unknown> => sql`
    update plenum.offsite set inventory = ${JSON.stringify(inventory)}::text::jsonb where next_at = ${claim.until}::text::timestamptz`
  const remember = (names: readonly string[], areOthersGone: boolean): Promise<void> =>
    rememberBackups(sql, { place: 'offsite', location: place.url }, names.map(dated), areOthersGone)
  const transfer = new Transfer(place, owner, { stopping, periods, save, remember, log })
  try {
    // The listing comes first, so that a place which is down costs no backup.
    await transfer.survey()
    if (!needsBackup && unchecked) await transfer.readBack(unchecked)
    const file = needsBackup ? await send(transfer, deps.backups) : null
    if (file === null) {
      await transfer.forget()
      return await settle(1, { failure: place.failure })
    }
    await settle(1, { failure: null, copied_at: place.now, activity, milestone })
    for (const reason of caveatsOf(transfer.inventory))
      log({ level: 'warn', event: 'offsiteDoubtful', reason })
    log({ level: 'info', event: 'offsiteSent', file })
  } catch (error) {
    if (stopping.aborted) return await settle(0, { failure: place.failure })
    const reason = describeError(error)
    await settle(15, { failure: reason })
    log({ level: 'error', event: 'offsiteFailed', reason })
  }
}

function needsDeleting(
  { checked, known = [], keptSecrets }: Inventory,
  periods: readonly SecretPeriod[],
): boolean {
  if (checked === undefined) return false
  return Boolean(keptSecrets) || replacedBy(dated(checked).made, known.map(dated), periods).length > 0
}

/** Returns the file's name, or null if no backup can be made at this moment. */
async function send(transfer: Transfer, backups: AutoBackups): Promise<string | null> {
  const made = await backups.forOffsite()
  if (!made && backups.isFailing) throw new SetupError('no backup could be made to send')
  return made && (await transfer.send(made))
}

async function readMark(sql: ISql, mark: 'activity' | 'milestone'): Promise<string> {
  return (await Promise.all(doors.map(async ({ schema }: Door) => await schema[mark]?.(sql)))).join()
}
