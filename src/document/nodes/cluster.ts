import type { Sql } from 'postgres'
import type { Nodes } from '../../hub/nodes/nodes.ts'
import { forceAfterMs } from '../../hub/nodes/timing.ts'
import { TokenBucket } from '../../hub/rate.ts'
import type { Quota } from '../quota.ts'
import { findClaims } from '../store/claims.ts'

type Deps = {
  sql: Sql
  clock: () => number
  quota: Quota
  /** Called when another node may have changed a user's permissions. */
  checkUsers: () => void
}

/** Both notices only speed things up: a node also reads the same information from the database. */
type Notice = { type: 'users' } | { type: 'quota'; bytes: number }

/** Background work that one node does for all. */
type Task = 'purge' | 'webhook'

const topic = 'documents'
const reportQuotaMs = 100
const checkUsersMs = 2000
const busBytesPerSecond = 8 * 1024 * 1024
const busBurst = 1024 * 1024

/** What the nodes share beyond single documents: permissions, the quota, and who does the background work. */
export class DocumentCluster {
  readonly nodes: Nodes
  /** Limits the bytes that this node's documents send to their followers. */
  readonly pace = new TokenBucket(busBurst, busBytesPerSecond)
  readonly #deps: Deps
  readonly #timers: readonly NodeJS.Timeout[]
  readonly #unsubscribe: () => void
  /** The node that holds each task, and when this node learned of it. */
  readonly #leaders = new Map<Task, { node: number; since: number }>()

  constructor(nodes: Nodes, deps: Deps) {
    this.nodes = nodes
    this.#deps = deps
    const { quota, checkUsers } = deps
    // A room's name does not reveal its document's id, so the requesting node has to own it. It retries on failure.
    nodes.serve('document', (room, from) => void nodes.disown(room, [from]).catch(() => undefined))
    this.#unsubscribe = nodes.subscribe(topic, (from, value) => {
      if (from === nodes.number) return
      const notice = value as Notice
      if (notice.type === 'users') checkUsers()
      else quota.changedElsewhere(notice.bytes)
    })
    const reportQuota = (): void => {
      const bytes = quota.takeUnreported()
      if (bytes !== 0) void this.tell({ type: 'quota', bytes })
    }
    this.#timers = [setInterval(reportQuota, reportQuotaMs), setInterval(checkUsers, checkUsersMs)]
  }

  /** Notifies the other nodes. It never rejects, because they read the database anyway. */
  async tell(notice: Notice): Promise<void> {
    await this.nodes.publish(topic, notice).catch(() => undefined)
  }

  /** Whether this node does the task now. It takes the task from a node that is dead or hangs. Rejects on database errors. */
  async leads(task: Task): Promise<boolean> {
    const { nodes } = this
    const known = this.#leaders.get(task)
    const now = this.#deps.clock()
    const silence =
      known && !nodes.isAwake(known.node) ? Math.min(nodes.silence(known.node), now - known.since) : 0
    const isForced = known?.node !== nodes.number && silence > forceAfterMs
    const { owner } = await nodes.claim(`documents.${task}`, isForced)
    if (owner !== known?.node) this.#leaders.set(task, { node: owner, since: now })
    return owner === nodes.number
  }

  /** Releases the claims whose earlier release failed: otherwise their documents would count as open forever. */
  async releaseUnused(): Promise<void> {
    for (const room of await findClaims(this.#deps.sql, this.nodes.number)) await this.nodes.disown(room, [])
  }

  close(): void {
    this.#unsubscribe()
    for (const timer of this.#timers) clearInterval(timer)
  }
}
