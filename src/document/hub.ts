import type { Sql } from 'postgres'
import type { Retry } from '../db/contention.ts'
import { isRefused, isSchemaFault } from '../db/failure.ts'
import { codeOf, describeError } from '../db/pool.ts'
import { fencedState } from '../db/schema.ts'
import { type AuthThrottle, isGuessable } from '../edge/http/auth-throttle.ts'
import type { JwtKey } from '../edge/tokens/jwt.ts'
import { stackOf } from '../edge/log/log.ts'
import type { Metrics } from '../edge/metrics/metrics.ts'
import { PageCache } from '../hub/page-cache.ts'
import { Registry } from '../hub/registry.ts'
import { Mailbox } from '../hub/mailbox.ts'
import { BatchLimit } from '../hub/batch-limit.ts'
import type { Nodes } from '../hub/nodes/nodes.ts'
import type { Log, Secret } from './events.ts'
import { type Access, permissionsOf, resolveAccess, type Unknown } from './access.ts'
import type { Budget } from './budget.ts'
import type { DocumentClient } from './client.ts'
import { DocumentCluster } from './nodes/cluster.ts'
import { OwnerLost } from './nodes/shared-half.ts'
import { type Fault, faults } from './protocol.ts'
import { Quota } from './quota.ts'
import { Retention } from './retention.ts'
import { DocumentRoom, refusedOpening } from './room.ts'
import { addToken, findUsers, type TokenDraft, updateUser } from './store/access.ts'
import { createDocument, findDocument, readBytes, type Store } from './store/documents.ts'
import { Webhook, type WebhookOptions } from './webhook.ts'

export type DocumentHubDeps = {
  sql: Sql
  /** Creates a separate `Retry` for a caller that runs transactions in sequence. */
  retrier: () => Retry
  clock: () => number
  log: Log
  metrics: Metrics
  budget: Budget
  authThrottle: AuthThrottle<Secret>
  /** The JWT signing key. If it is set, only tokens and JWTs are accepted. */
  jwtKey: JwtKey | null
  maxMessage: number
  maxSize: number
  /** Limit of the total size of anonymously created documents, in bytes. */
  maxTotal: number
  /** How long an unused document is kept; null means forever. */
  expirationMs: number | null
  webhook: WebhookOptions | null
  /** A write was refused because another process serves the documents. */
  onFenced: () => void
  nodes: Nodes | null
}

type QueuedJob =
  | { type: 'join'; client: DocumentClient }
  | { type: 'checkUsers' }
  | { type: 'update'; user: string; letters: string; done: () => void; failed: (error: unknown) => void }

const maxWaiting = 20_000
const maxAtOnce = 500
const dumpBytes = 1024 * 1024

/** The documents of this process by id, while it serves them. */
export class DocumentHub {
  readonly #deps: DocumentHubDeps
  readonly #store: Store
  readonly #rooms = new Registry<string, DocumentRoom>((id, forget) => this.#newRoom(id, forget))
  readonly #pages = new PageCache(null)
  /** All connected clients that have sent an init message. */
  readonly #clients = new Set<DocumentClient>()
  /** Joins and changes of access rights share one queue, so that they are ordered. */
  readonly #queue: Mailbox<QueuedJob>
  /** Splits refused batches, so that one client's failed lookup does not keep out the others. */
  readonly #batchLimit = new BatchLimit()
  readonly #webhook: Webhook | null
  /** Retries work that belongs to no document: tokens, users and background tasks. */
  readonly #retry: Retry
  /** Retries reads; shared by all documents. */
  readonly #retryReading: Retry
  readonly #quota: Quota
  readonly #retention: Retention
  readonly #cluster: DocumentCluster | null
  #isCheckQueued = false
  #closed = false

  /**
   * `epoch` is the lease's epoch (see `Lease`). Writes carry it, so that they fail once another process has taken over.
   */
  constructor(epoch: string, deps: DocumentHubDeps) {
    this.#deps = deps
    this.#store = { sql: deps.sql, epoch }
    this.#retry = deps.retrier()
    this.#retryReading = deps.retrier()
    this.#quota = new Quota(deps.maxTotal)
    const onFailed = (error: unknown): void => this.#failed(error)
    const checkUsers = (): void => {
      if (this.#isCheckQueued) return
      this.#isCheckQueued = true
      this.#queue.push({ type: 'checkUsers' })
    }
    const cluster = deps.nodes && new DocumentCluster(deps.nodes, { ...deps, quota: this.#quota, checkUsers })
    this.#cluster = cluster
    this.#retention = new Retention({
      ...deps,
      cluster,
      store: this.#store,
      retry: this.#retry,
      quota: this.#quota,
      used: () => Array.from(this.#rooms.all.values()),
      onFailed,
    })
    this.#webhook =
      deps.webhook &&
      new Webhook(deps.webhook, { ...deps, cluster, store: this.#store, retry: deps.retrier(), onFailed })
    this.#queue = new Mailbox<QueuedJob>({
      consume: (jobs) => this.#consume(jobs),
      onError: (error) =>
        deps.log({ level: 'error', event: 'unexpected', where: 'document desk', error: stackOf(error) }),
      limit: maxWaiting,
    })
  }

  /** Queues the join of a client that has sent its init message. */
  join(client: DocumentClient): void {
    if (this.#closed || this.#queue.full) return client.close()
    this.#clients.add(client)
    this.#queue.push({ type: 'join', client })
  }

  /** The connection has ended. */
  left(client: DocumentClient): void {
    this.#clients.delete(client)
  }

  stats(): { rooms: number; queued: number } {
    return { rooms: this.#rooms.all.size, queued: this.#queue.size + this.#rooms.queued }
  }

  /** Returns false if the document already exists. */
  async createDocument(id: string, contents: Buffer): Promise<boolean> {
    return await this.#guarded(() => this.#make(id, () => createDocument(this.#store, id, contents, null)))
  }

  async deleteDocument(id: string): Promise<void> {
    await this.#guarded(() => this.#rooms.open(id).remove())
  }

  async hasDocument(id: string): Promise<boolean> {
    return await this.#guarded(async () => (await this.#find(id)) !== null)
  }

  /** The document's current length and bytes; null if it does not exist. */
  async dumpDocument(id: string): Promise<{ length: number; pages: AsyncGenerator<Buffer> } | null> {
    const { sql } = this.#deps
    const retry = this.#retryReading
    const found = await this.#guarded(() => this.#find(id))
    if (!found) return null
    const { number, length } = found
    const pages = async function* (): AsyncGenerator<Buffer> {
      for (let at = 0; at < length; at += dumpBytes) {
        const end = Math.min(at + dumpBytes, length)
        const page = await retry(() => readBytes(sql, number, at, end))
        if (page.length !== end - at) throw new Error('the document was deleted')
        yield page
      }
    }
    return { length, pages: pages() }
  }

  /** Returns false if the token, or the document to be created with it, already exists. */
  async addToken(draft: TokenDraft): Promise<boolean> {
    const add = (): Promise<boolean> => addToken(this.#store, draft)
    return await this.#guarded(
      draft.contents === null ? () => this.#retry(add) : () => this.#make(draft.document, add),
    )
  }

  /** Changes the permissions of a user's tokens and JWTs, including on open connections. */
  async updateUser(user: string, letters: string): Promise<void> {
    await this.#guarded(
      () =>
        new Promise<void>((done, failed) => {
          if (this.#closed) return failed(new Error('the documents are not served here now'))
          this.#queue.push({ type: 'update', user, letters, done, failed })
        }),
    )
  }

  /** Stores and sends pending work, then ends all connections. */
  async drain(): Promise<void> {
    for (const job of this.#queue.close()) this.#drop(job)
    await this.#rooms.drain()
    const numbers = Array.from(this.#rooms.all.values()).flatMap(({ number }) => number ?? [])
    this.close()
    await this.#retention.touch(numbers)
    await this.#webhook?.flushed()
  }

  /** Ends all connections silently: clients reconnect to the process that serves the documents next. */
  close(): void {
    this.#closed = true
    for (const job of this.#queue.close()) this.#drop(job)
    this.#retention.close()
    this.#cluster?.close()
    this.#webhook?.close()
    this.#rooms.close((room) => room.close())
    for (const client of this.#clients) client.close()
    this.#clients.clear()
  }

  #drop(job: QueuedJob): void {
    if (job.type === 'join') job.client.close()
    if (job.type === 'update') job.failed(new Error('the documents are not served here now'))
  }

  async #consume(jobs: readonly QueuedJob[]): Promise<number> {
    const [first] = jobs
    if (first && first.type !== 'join') {
      await (first.type === 'update' ? this.#update(first) : this.#checkUsers())
      return 1
    }
    const clients: DocumentClient[] = []
    for (const job of jobs) {
      if (job.type !== 'join' || clients.length === maxAtOnce) break
      clients.push(job.client)
    }
    await this.#retention.counted
    return await this.#resolve(this.#batchLimit.of(clients))
  }

  /** Resolves the clients' access. Returns how many were handled: 0 to retry with a smaller batch. */
  async #resolve(clients: readonly DocumentClient[]): Promise<number> {
    const { sql, jwtKey, log } = this.#deps
    try {
      const ids = clients.map(({ init }) => init.id)
      const found = await this.#retry(() => resolveAccess(sql, ids, jwtKey))
      this.#batchLimit.done()
      for (const [index, client] of clients.entries()) {
        const access = found[index]
        if (!access || !client.open) continue
        if (this.#closed) client.close()
        else this.#answer(client, access)
      }
    } catch (error) {
      if (isRefused(error) && this.#batchLimit.refused(clients.length)) return 0
      this.#failed(error)
      log({ level: 'warn', event: 'entryFailed', error: describeError(error) })
      for (const client of clients)
        if (isRefused(error)) client.fail(refusedOpening(error))
        else client.close()
    }
    return clients.length
  }

  #answer(client: DocumentClient, access: Access | Fault | Unknown): void {
    const { authThrottle, log } = this.#deps
    const { remote: address, request } = client.socket
    const short = isGuessable(client.init.id)
    // During a lockout, close without revealing whether the token was right. The client reconnects.
    if (short && authThrottle.lockedMs('token', address) !== null) return client.close()
    if (access.type === 'access') {
      if (short && access.user !== null) authThrottle.proven('token', address)
      return client.grant(access, () => this.#rooms.open(access.document).join(client))
    }
    const fault = access.type === 'fault' ? access : faults.denied
    const reason = access.type === 'unknown' && access.reason ? `${fault.text}: ${access.reason}` : fault.text
    log({ level: 'info', event: 'documentRefused', document: '', address, request, reason })
    const tell = (): void => client.fail(fault)
    // A known token, such as an expired one, does not count as a guess.
    if (access.type === 'fault') return tell()
    if (!short) return authThrottle.refuse(address, tell, () => client.close())
    authThrottle.failed('token', address)
    tell()
  }

  async #update(job: Extract<QueuedJob, { type: 'update' }>): Promise<void> {
    try {
      const changedAt = await this.#retry(() => updateUser(this.#store, job.user, job.letters))
      for (const client of this.#clients)
        if (client.user === job.user) client.permit(permissionsOf(job.letters), changedAt)
      void this.#cluster?.tell({ type: 'users' })
      job.done()
    } catch (error) {
      job.failed(error)
    }
  }

  /** Applies other nodes' changes to the users connected here. A failed check is retried soon. */
  async #checkUsers(): Promise<void> {
    this.#isCheckQueued = false
    const users = new Set(Array.from(this.#clients).flatMap(({ user }) => user ?? []))
    if (users.size === 0) return
    try {
      const changes = await findUsers(this.#deps.sql, Array.from(users))
      for (const client of this.#clients) {
        const change = client.user === null ? undefined : changes.get(client.user)
        if (change) client.permit(permissionsOf(change.permissions), change.changedAt)
      }
    } catch (error) {
      this.#failed(error)
    }
  }

  /** Runs `make`, which creates a document. With several nodes, only the database decides which one was first. */
  #make(id: string, make: () => Promise<boolean>): Promise<boolean> {
    return this.#cluster ? this.#retry(make) : this.#rooms.open(id).make(make)
  }

  #newRoom(id: string, forget: () => void): DocumentRoom {
    const room = new DocumentRoom(id, {
      ...this.#deps,
      store: this.#store,
      retry: this.#deps.retrier(),
      retryReading: this.#retryReading,
      quota: this.#quota,
      pages: this.#pages,
      cluster: this.#cluster,
      onUse: (number, used) => this.#use(number, used),
      onFailed: (error) => this.#failed(error),
      onIdle: forget,
    })
    if (this.#closed) room.close()
    return room
  }

  #use(number: string, used: boolean): void {
    if (this.#closed) return
    this.#webhook?.use(number, used)
    if (!used) void this.#retention.touch([number])
  }

  async #find(id: string): ReturnType<typeof findDocument> {
    return await this.#retryReading(() => findDocument(this.#deps.sql, id))
  }

  async #guarded<Result>(work: () => Promise<Result>): Promise<Result> {
    try {
      return await work()
    } catch (error) {
      if (!(error instanceof OwnerLost)) this.#failed(error)
      throw error
    }
  }

  #failed(error: unknown): void {
    if (!isRefused(error) || isSchemaFault(error)) this.#deps.metrics.databaseFailed()
    if (codeOf(error) === fencedState && !this.#closed) this.#deps.onFenced()
  }
}
