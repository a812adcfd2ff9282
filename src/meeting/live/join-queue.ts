import { setTimeout as wait } from 'node:timers/promises'
import type { Sql } from 'postgres'
import type { Retry } from '../../db/contention.ts'
import { isRefused } from '../../db/failure.ts'
import { describeError } from '../../db/pool.ts'
import type { AuthThrottle } from '../../edge/http/auth-throttle.ts'
import { BatchLimit } from '../../hub/batch-limit.ts'
import type { Log } from '../events.ts'
import type { Client } from './client.ts'
import { closeCodes, disconnects } from '../model/disconnects.ts'
import type { Meeting } from '../model/view.ts'
import type { Joining } from './room.ts'
import { type Credential, refusal, screenRefusal } from '../commands/attendance.ts'
import { findVisitors } from '../store/credentials.ts'
import { isCopy } from '../../db/backup/restored.ts'

/** A request to join. `first` is the highest line id that the client already has. */
export type JoinRequest = { client: Client; meeting: number; key: string; first: number }

const maxGatherMs = 500
const lookUpEveryMs = 20
/** This many requests within `lookUpEveryMs` count as a join storm. */
const minStorm = 5
/** Batching stops at this many requests, because all are greeted in one turn of the event loop. */
const maxGathered = 250

type JoinQueueDeps = {
  sql: Sql
  retry: Retry
  clock: () => number
  log: Log
  authThrottle: AuthThrottle
  joinWindowMs: number | null
  utcOffset: () => number
  viewOf: (meeting: number) => Meeting | null
  join: (meeting: number, joining: readonly Joining[]) => void
  /** A long vote has no room. */
  joinLong: (client: Client, credential: Credential, key: string) => void
}

/**
 * Looks up the credentials of joining clients in batches: requests during a lookup, or within 20 ms of it,
 * share the next. Refused clients are answered here and never reach a room.
 */
export class JoinQueue {
  readonly #deps: JoinQueueDeps
  /** Meetings with a join batch in progress, each with its next batch. */
  readonly #busy = new Map<number, Joining[]>()
  #waiting: JoinRequest[] = []
  readonly #batchLimit = new BatchLimit()
  #looking = false
  #closed = false

  constructor(deps: JoinQueueDeps) {
    this.#deps = deps
  }

  ask(request: JoinRequest): void {
    if (this.#closed) return request.client.close()
    this.#waiting.push(request)
    if (!this.#looking) void this.#lookUp()
  }

  /** Disconnects the waiting clients. Their pages reconnect. */
  close(): void {
    this.#closed = true
    for (const { client } of this.#waiting.splice(0)) client.close()
    for (const others of this.#busy.values()) for (const { client } of others.splice(0)) client.close()
  }

  async #lookUp(): Promise<void> {
    this.#looking = true
    while (this.#waiting.length > 0) {
      const requests = this.#batchLimit.of(this.#waiting)
      this.#waiting = this.#waiting.slice(requests.length)
      try {
        const { sql, retry } = this.#deps
        if (await isCopy(sql)) {
          for (const { client } of requests)
            client.disconnect(disconnects.restoredCopy, this.#deps.utcOffset())
          continue
        }
        const credentials = await retry(() => findVisitors(sql, requests))
        this.#batchLimit.done()
        const joining = new Map<number, Joining[]>()
        for (const [index, request] of requests.entries()) {
          const one = this.#judge(request, credentials[index] ?? null)
          if (!one) continue
          if (one.client.isScreen) {
            this.#deps.join(request.meeting, [one])
            continue
          }
          const others = joining.get(request.meeting)
          if (others) others.push(one)
          else joining.set(request.meeting, [one])
        }
        for (const [meeting, those] of joining) {
          const next = this.#busy.get(meeting)
          if (next) next.push(...those)
          else this.#join(meeting, those)
        }
      } catch (error) {
        // Split the batch: one client's failed lookup must not keep out the others.
        if (isRefused(error) && this.#batchLimit.refused(requests.length)) {
          this.#waiting.unshift(...requests)
          continue
        }
        this.#deps.log({ level: 'warn', event: 'entryFailed', error: describeError(error) })
        for (const { client } of requests)
          if (isRefused(error)) client.disconnect(disconnects.refused, this.#deps.utcOffset())
          else client.close(closeCodes.notLookedUp)
      }
      await this.#gather()
    }
    this.#looking = false
  }

  /** Waits for more requests, and keeps waiting during a storm: each batch of joins costs a write to every attendee. */
  async #gather(): Promise<void> {
    for (let waitedMs = 0; waitedMs < maxGatherMs; waitedMs += lookUpEveryMs) {
      const before = this.#waiting.length
      await wait(lookUpEveryMs)
      if (this.#waiting.length - before < minStorm || this.#waiting.length >= maxGathered) return
    }
  }

  /**
   * Joins a batch. Requests for the same meeting that arrive while it runs, or within the same time again
   * afterwards, form the next batch: a thousand simultaneous joins then need only a few announcements.
   */
  #join(meeting: number, joining: readonly Joining[]): void {
    const begun = this.#deps.clock()
    const others: Joining[] = []
    this.#busy.set(meeting, others)
    let undecided = joining.length
    const next = (): void => {
      this.#busy.delete(meeting)
      const present = others.filter(({ client }) => client.open)
      if (present.length > 0) this.#join(meeting, present)
    }
    const decided = (): void => {
      if (--undecided === 0) setTimeout(next, Math.min(this.#deps.clock() - begun, maxGatherMs))
    }
    for (const { client } of joining) client.whenDecided(decided)
    this.#deps.join(meeting, joining)
  }

  /** Authorizes a request. Returns null if the client was refused, has disconnected, or needs no room. */
  #judge({ client, meeting, key, first }: JoinRequest, found: Credential | null): Joining | null {
    if (!client.open) return null
    if (this.#closed) {
      client.close()
      return null
    }
    const { log, authThrottle, utcOffset, viewOf, joinWindowMs } = this.#deps
    if (found?.isLong && !found.banned && !client.isScreen) {
      this.#deps.joinLong(client, found, key)
      return null
    }
    const credential = found?.isLong ? null : found
    const view = viewOf(meeting)
    const refused = client.isScreen
      ? screenRefusal(credential, view)
      : refusal(credential, view, joinWindowMs, { subscriber: client.socket.id, first })
    // The room refuses those who wait, because it shows them to the chairs.
    if (credential && (!refused || refused === disconnects.waiting)) return { client, first, credential }
    const reason = refused ?? disconnects.notAllowed
    const { remote: address, request } = client.socket
    log({ level: 'info', event: 'refused', meeting, address, request, reason })
    const tell = (): void => client.disconnect(reason, utcOffset())
    if (reason === disconnects.notAllowed) authThrottle.refuse(address, tell, () => client.close())
    else authThrottle.turnAway(address, tell)
    return null
  }
}
