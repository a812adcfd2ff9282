import type { ISql } from 'postgres'
import { isCopy } from '../../db/backup/restored.ts'
import { describeError } from '../../db/pool.ts'
import { SetupError } from '../../db/schema.ts'
import { doors } from '../../doors.ts'
import type { Log } from '../../edge/log/log.ts'
import type { Door } from '../../hub/door.ts'
import type { AutoBackups } from '../auto-backups.ts'
import { contentsOf } from '../backup-contents.ts'
import { ownerOf } from '../backup-shelf.ts'
import { withEncrypted } from './age.ts'
import { isDue, nameOf, namesIn, prefixOf, surplusOf } from './plan.ts'
import { Remote } from './remote.ts'
import { nextAttempt, type Offsite } from './store.ts'

type Deps = Readonly<{ sql: ISql; backups: AutoBackups; log: Log; stopping: AbortSignal }>

/** Sends a backup off-site if one is due. A failure is stored and logged, and stops nothing else. */
export async function sendIfDue(place: Offsite, deps: Deps): Promise<void> {
  const { sql, log, stopping } = deps
  if (place.nextAt > place.now || (await isCopy(sql))) return
  const activity = (
    await Promise.all(doors.map(async ({ schema }: Door) => await schema.activity?.(sql)))
  ).join()
  if (place.failure === null && !isDue(place, activity)) return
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
  try {
    const file = await send(place, deps)
    if (file === null) return await settle(1, { failure: place.failure })
    await settle(1, { failure: null, copied_at: place.now, activity })
    log({ level: 'info', event: 'offsiteSent', file })
  } catch (error) {
    if (stopping.aborted) return await settle(0, { failure: place.failure })
    const reason = describeError(error)
    await settle(15, { failure: reason })
    log({ level: 'error', event: 'offsiteFailed', reason })
  }
}

/** Returns the file's name, or null if no backup can be made at this moment. */
async function send(place: Offsite, { sql, backups, stopping }: Deps): Promise<string | null> {
  const remote = new Remote(place, stopping)
  const owner = ownerOf(await contentsOf(sql))
  // The listing comes first, so that a place which is down costs no backup.
  const earlier = namesIn(await remote.list(prefixOf(owner)), owner)
  const made = await backups.forOffsite()
  if (!made && backups.isFailing) throw new SetupError('no backup could be made to send')
  if (!made) return null
  const name = nameOf(owner, place.now)
  await withEncrypted(made.path, place.recipient, (upload) =>
    remote.put(name, `${prefixOf(owner)}unfinished`, upload),
  )
  for (const old of surplusOf(earlier, name)) await remote.remove(old)
  return name
}
