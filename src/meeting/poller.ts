import type { Sql } from 'postgres'
import type { Retry } from '../db/contention.ts'
import { isRefused } from '../db/failure.ts'
import { Outage } from '../db/outage.ts'
import { describeError } from '../db/pool.ts'
import type { Metrics } from '../edge/metrics/metrics.ts'
import { LogThrottle } from '../edge/log/log-throttle.ts'
import { forgetCommands } from '../hub/forget.ts'
import { formRequestKeys } from '../secretariat/form-requests.ts'
import type { Nodes } from '../hub/nodes/nodes.ts'
import { runInBatches } from '../hub/batch-limit.ts'
import type { Log } from './events.ts'
import type { MeetingRoom } from './live/room.ts'
import { findVisitors } from './store/credentials.ts'
import { readRecordEnds } from './store/follow.ts'
import { readMeeting } from './store/load.ts'
import { readSite, type SiteLook, type Watched, type Zone } from './store/site.ts'
import { rememberedMs } from './model/view.ts'
import { isCopy } from '../db/backup/restored.ts'

const maxBackoffMs = 5000
/** The site numbers its meetings from 1. */
const noMeeting = 0
const forgetEveryMs = 3_600_000
const keyTables = [{ table: 'plenum.command', rememberedMs }, formRequestKeys] as const
/** Minimum interval between `notFollowed` log entries. */
const unfollowedEveryMs = 60_000

type PollerDeps = {
  sql: Sql
  retry: Retry
  clock: () => number
  log: Log
  metrics: Metrics
  pollMs: number
  nodes: Nodes | null
  rooms: () => ReadonlyMap<number, MeetingRoom>
  /** Returns a meeting's room, opening it if necessary. */
  open: (meeting: number) => MeetingRoom
  onZone: (zone: Zone) => void
}

/**
 * Polls every `pollMs` for pgeu-system's changes and passes them to the rooms (docs/clients/protocol.md, Presence).
 * It also opens rooms for active meetings that have none.
 */
export class Poller {
  readonly #deps: PollerDeps
  #timer: NodeJS.Timeout | null = null
  readonly #unfollowed: LogThrottle
  readonly #outage: Outage
  #forgotAt = -Infinity
  #closed = false

  /** Resolves after the first poll, even if that failed. */
  readonly ready: Promise<void>

  constructor(deps: PollerDeps) {
    this.#deps = deps
    this.#unfollowed = new LogThrottle(unfollowedEveryMs, deps.clock)
    this.#outage = new Outage({ ...deps, door: 'meetings' })
    this.ready = this.#look()
    void this.ready.then(() => this.#prepareTakeover()).then(() => this.#goOn())
  }

  /** Whether the last poll failed. */
  get failing(): boolean {
    return this.#outage.failures > 0
  }

  close(): void {
    this.#closed = true
    if (this.#timer) clearTimeout(this.#timer)
  }

  #schedule(): void {
    if (this.#closed) return
    const { pollMs } = this.#deps
    const wait = Math.min(pollMs * 2 ** this.#outage.failures, Math.max(maxBackoffMs, pollMs))
    this.#timer = setTimeout(() => void this.#look().then(() => this.#goOn()), wait)
  }

  /**
   * PostgreSQL needs 20 ms to prepare a connection's first load of a meeting. A takeover should not have to
   * wait for that.
   */
  async #prepareTakeover(): Promise<void> {
    const { sql, nodes } = this.#deps
    // Errors are ignored: the next poll reports an outage, and a real load reports a refusal.
    if (nodes && !this.#closed && !this.failing) await readMeeting(sql, noMeeting).catch(() => undefined)
  }

  /** Does the background work that joining clients need not wait for. */
  async #goOn(): Promise<void> {
    try {
      if (!this.#closed && !this.failing) {
        await this.#followRecords()
        await this.#followScreens()
        await this.#forget()
      }
    } catch (error) {
      if (!this.#closed) this.#outage.failed(error)
    }
    this.#schedule()
  }

  async #look(): Promise<void> {
    const { rooms, open, onZone } = this.#deps
    const asked = new Map(Array.from(rooms(), ([id, room]) => [id, { room, revision: room.revision }]))
    const owned = Array.from(rooms()).filter(([, { isOwner }]) => isOwner)
    const watched = owned.map(([id, room]) => ({ id, fingerprint: room.siteFingerprint }))
    try {
      // A room would end its poll, and record who has left.
      const opensRooms = !(await isCopy(this.#deps.sql))
      const { reports, live, zone } = await this.#read(watched)
      if (this.#closed) return
      this.#outage.answered()
      onZone(zone)
      for (const report of reports) {
        const about = asked.get(report.id)
        // A room that was replaced meanwhile counts revisions afresh, so the report does not apply to it.
        if (!about || rooms().get(report.id) !== about.room) continue
        if (report.site !== undefined) about.room.followSite(report, about.revision)
      }
      if (opensRooms) for (const id of live) open(id).wake()
    } catch (error) {
      if (!this.#closed) this.#outage.failed(error)
    }
  }

  /** Reads the changes of all watched meetings, normally in one query. */
  async #read(watched: readonly Watched[]): Promise<SiteLook> {
    const { sql, retry, nodes, rooms } = this.#deps
    const known = { meetings: Array.from(rooms().keys()), node: nodes?.number ?? null }
    const looks: SiteLook[] = []
    const look = async (part: readonly Watched[]): Promise<void> => {
      looks.push(await retry(() => readSite(sql, part, known)))
    }
    // Split a refused query, so that one unreadable meeting does not block the others.
    await runInBatches(watched, look, ({ id }, error) => this.#notFollowed(id, error))
    // Even without a result for any room, ask which other meetings are in progress.
    if (looks.length === 0) await look([])
    return { ...(looks.at(-1) as SiteLook), reports: looks.flatMap(({ reports }) => reports) }
  }

  /** Passes the end of the record to each room whose meeting another node owns. */
  async #followRecords(): Promise<void> {
    const { sql, retry, rooms } = this.#deps
    const followed = Array.from(rooms()).flatMap(([id, { isOwner }]) => (isOwner ? [] : [id]))
    const look = async (part: readonly number[]): Promise<void> => {
      const ends = await retry(() => readRecordEnds(sql, part))
      // They catch up one at a time, so that a bus outage does not exhaust the pool for the meetings owned
      // here.
      for (const [id, end] of ends) await rooms().get(id)?.followRecord(end)
    }
    await runInBatches(followed, look, (id, error) => this.#notFollowed(id, error))
  }

  /**
   * Rechecks the screens' keys. Their holders need not be attendees, so the main poll does not cover them.
   */
  async #followScreens(): Promise<void> {
    const { sql, retry, rooms } = this.#deps
    const screens = Array.from(rooms(), ([meeting, room]) =>
      room.screens.map(([client, key]) => ({ meeting, key, client, room })),
    ).flat()
    const look = async (part: readonly (typeof screens)[number][]): Promise<void> => {
      const credentials = await retry(() => findVisitors(sql, part))
      for (const [n, { room, client }] of part.entries()) room.followScreen(client, credentials[n] ?? null)
    }
    await runInBatches(screens, look, ({ meeting }, error) => this.#notFollowed(meeting, error))
  }

  #notFollowed(meeting: number, error: unknown): void {
    const count = this.#unfollowed.record()
    if (count !== null)
      this.#deps.log({ level: 'warn', event: 'notFollowed', meeting, count, error: describeError(error) })
  }

  /** Deletes expired idempotency keys at startup and then hourly, including those of inactive meetings. */
  async #forget(): Promise<void> {
    const { sql, retry, clock, log } = this.#deps
    if (clock() - this.#forgotAt < forgetEveryMs) return
    const told = { level: 'warn', event: 'commandsNotForgotten', door: 'meetings' } as const
    try {
      const isClosed = (): boolean => this.#closed
      for (const keys of keyTables) {
        const refused = await forgetCommands(sql, { ...keys, retry, isClosed })
        if (refused) log({ ...told, count: refused.count, error: describeError(refused.error) })
      }
    } catch (error) {
      // A refusal is not an outage, so it is only logged.
      if (!isRefused(error)) throw error
      log({ ...told, error: describeError(error) })
    }
    this.#forgotAt = clock()
  }
}
