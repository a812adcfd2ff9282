import type { Retry } from '../db/contention.ts'
import { explainRefusal, isRefused, whereRefused } from '../db/failure.ts'
import { describeError } from '../db/pool.ts'
import { stackOf } from '../edge/log/log.ts'
import type { Metrics } from '../edge/metrics/metrics.ts'
import { refusalEveryMs, LogThrottle } from '../edge/log/log-throttle.ts'
import type { Page, PageCache } from '../hub/page-cache.ts'
import { Replica } from '../hub/replica.ts'
import { Conflict, RoomClosed, type RoomHooks } from '../hub/room-rules.ts'
import { announcer, type Audience, prepare } from './announce.ts'
import { ByteTail } from './byte-tail.ts'
import type { DocumentClient, DocumentClientRoom } from './client.ts'
import type { Log } from './events.ts'
import { Message } from './message.ts'
import type { DocumentCluster } from './nodes/cluster.ts'
import { SharedHalf } from './nodes/shared-half.ts'
import { LocalHalf, type LocalHalfDeps, type OwnerHalf } from './owner-half.ts'
import { type Command, type Fault, fault, faults, keysHead, type TooLong } from './protocol.ts'
import type { Quota } from './quota.ts'
import {
  type Answer,
  batch,
  decide,
  fullFault,
  type Job,
  type Limits,
  refusedBy,
  tooLargeFault,
  type Write,
} from './rules.ts'
import { hashOfId } from './store/claims.ts'
import { BytesMissing, DocumentGone, DocumentStore } from './store/document-store.ts'
import type { Store } from './store/documents.ts'
import { type Fact, isAboutKeys, type View } from './view.ts'

export type DocumentRoomDeps = {
  store: Store
  /** Retries this document's transactions, from clients and the management API. */
  retry: Retry
  /** Retries reads; shared by all documents. */
  retryReading: Retry
  clock: () => number
  log: Log
  metrics: Metrics
  maxSize: number
  quota: Quota
  maxTotal: number
  /** Shared by all documents. */
  pages: PageCache
  cluster: DocumentCluster | null
  /** Called when the document gains its first client or loses its last. */
  onUse: (number: string, used: boolean) => void
  /** A write or a read failed, or was refused. */
  onFailed: (error: unknown) => void
  /** Called when the room has no clients and no pending work, so it may be discarded. */
  onIdle: () => void
}

type Hooks = RoomHooks<View, Job, Write, null, Fact, Answer>

const maxQueued = 100_000
const pageBytes = 1024 * 1024

let lastInstance = 0

/**
 * An open document in this process. It connects the owner and listening halves to clients, the store and the
 * log. If a write's outcome is unknown, all connections close, and clients reconnect with their offsets.
 */
export class DocumentRoom implements DocumentClientRoom {
  readonly id: string
  readonly #deps: DocumentRoomDeps
  readonly #store: DocumentStore
  readonly #replica: Replica<View, Fact, Audience, Fault, DocumentClient, Buffer>
  readonly #room: OwnerHalf
  readonly #instance = ++lastInstance
  readonly #refusals: LogThrottle
  /** The message with all keys for joining clients, cached until a key changes. */
  #keys: Message | null = null
  #readsFail = false
  #closed = false

  constructor(id: string, deps: DocumentRoomDeps) {
    this.id = id
    this.#deps = deps
    const { clock, metrics, retry, cluster } = deps
    this.#refusals = new LogThrottle(refusalEveryMs, clock)
    this.#store = new DocumentStore({ ...deps, id, node: cluster?.nodes.number ?? null })
    this.#replica = new Replica<View, Fact, Audience, Fault, DocumentClient, Buffer>(announcer, {
      clock,
      tail: new ByteTail(),
      fannedOut: (milliseconds, deliveries) => metrics.fannedOut(milliseconds, deliveries),
      read: (_client, from) => this.#read(from),
      sendPage: (client, { frame }) => client.send(frame),
      sendTail: (client, parts) => this.#finish(client, parts),
      live: (client) => client.live(),
      onFailedRead: (client, error) => this.#readFailed(client, error),
      onError: (error, client) => this.#cannotRead(client, error),
    })
    const half = {
      rules: {
        batch,
        decide: (view, run) => decide(view, run, this.#limits(view)),
        facts: (_view, { facts }) => facts,
        due: () => null,
        nextDue: () => null,
      },
      store: this.#store,
      replica: this.#replica,
      hooks: this.#hooks(),
      retry,
      clock,
      maxQueued,
      onUnknown: 'close',
    } satisfies LocalHalfDeps
    const ends = { close: () => this.close(), onFailedRead: (error: unknown) => this.#cannotFollow(error) }
    this.#room = cluster ? new SharedHalf({ ...half, ...ends, id, cluster }) : new LocalHalf(half)
  }

  get queued(): number {
    return this.#room.queued
  }

  /** The document's number, if somebody has it open. */
  get number(): string | null {
    return this.#replica.subscribers.size > 0 ? (this.#replica.view?.number ?? null) : null
  }

  /** Joins a client whose init message and access are known. */
  join(client: DocumentClient): void {
    this.#room.alone(() => this.#join(client)).catch(() => client.close())
  }

  /** Runs `make`, which creates the document, in queue order and returns its result. */
  async make(make: () => Promise<boolean>): Promise<boolean> {
    return await this.#room.alone(() => this.#deps.retry(make))
  }

  /** Deletes the document; its clients are notified and disconnected. */
  async remove(): Promise<void> {
    await this.#room.remove()
  }

  command(client: DocumentClient, command: Command | TooLong, cost: number): void {
    if (this.#room.draining || this.#closed) return client.answered(cost)
    this.#room.push({ type: 'command', subscriber: client.socket.id, sender: client, command, cost })
    if (this.#room.full) client.fail(fault('the document is too busy'))
  }

  dismiss(client: DocumentClient, fault: Fault | null): void {
    if (this.#replica.subscribers.has(client.socket.id)) this.#replica.end(client.socket.id, fault)
    else client.close()
  }

  left(client: DocumentClient, how: string): void {
    this.#log('documentEnded', client, how)
    const { subscribers, view } = this.#replica
    if (subscribers.size === 0 && view) this.#deps.onUse(view.number, false)
    this.#room.push({ type: 'leave', subscriber: client.socket.id })
  }

  /** Stops accepting commands, and resolves when the queued ones are stored and sent. */
  async drain(): Promise<void> {
    await this.#room.drain()
  }

  /** Closes all connections without an error message, so the clients reconnect. */
  close(): void {
    if (this.#closed) return
    this.#closed = true
    this.#room.close()
    for (const subscriber of Array.from(this.#replica.subscribers.keys())) this.#replica.end(subscriber, null)
    this.#deps.onIdle()
  }

  #hooks(): Hooks {
    const { metrics, onFailed, log } = this.#deps
    const drop = (jobs: readonly Job[]): void => {
      for (const job of jobs) if (job.type === 'command') job.sender.answered(job.cost)
    }
    const notStored = (error: unknown): void => {
      onFailed(error)
      log({ level: 'warn', event: 'documentNotStored', error: describeError(error) })
    }
    return {
      prepare: (facts) => prepare(facts, this.#replica.subscribers, () => !this.#closed),
      answer: (answers) => this.#answer(answers),
      // Clients may have sent commands before they learned of the deletion.
      absent: drop,
      refused: (jobs, error) => {
        this.#refused(jobs, error)
        drop(jobs)
      },
      // This room's failure policy closes it instead.
      unavailable: () => undefined,
      dropped: drop,
      committed: (milliseconds, { appends, data }) =>
        metrics.committed(milliseconds, { document_appends: appends, document_bytes: data.length }),
      published: (facts) => {
        if (facts.some(isAboutKeys)) this.#keys = null
      },
      databaseFailed: notStored,
      // The `refused` hook already reports this, with the number of jobs.
      notStored: () => undefined,
      invalidated: (error) => (error instanceof Conflict ? this.#invalidateView(error) : this.close()),
      reloaded: () => undefined,
      fenced: (error) => {
        notStored(error)
        this.close()
      },
      idle: () => {
        if (this.#replica.subscribers.size === 0) setImmediate(() => this.#forgetIfIdle())
      },
      failed: (error) => {
        this.#unexpected('document', error)
        this.close()
      },
    }
  }

  #limits({ counted }: View): Limits {
    const { maxSize, maxTotal, quota } = this.#deps
    return { maxSize, maxTotal, left: counted ? quota.left : Infinity }
  }

  async #join(client: DocumentClient): Promise<void> {
    try {
      const opened = await this.#open(client)
      if (!client.open) return
      if ('fault' in opened) {
        this.#log('documentRefused', client, opened.fault.text)
        return client.fail(opened.fault)
      }
      const { view, offset } = opened
      if (this.#closed || view !== this.#replica.view) throw new RoomClosed()
      if (this.#replica.subscribers.size === 0) this.#deps.onUse(view.number, true)
      client.attach(this, view.number, offset)
      this.#log('documentEntered', client)
      this.#replica.subscribe(client, offset)
    } catch (error) {
      if (error instanceof RoomClosed) {
        this.#log('documentRefused', client, 'not served here')
        return client.close()
      }
      this.#deps.onFailed(error)
      this.#deps.log({ level: 'warn', event: 'entryFailed', error: describeError(error) })
      if (isRefused(error)) client.fail(refusedOpening(error))
      else client.close()
    }
  }

  /** Loads or creates the document, as the client's init message requests. */
  async #open(client: DocumentClient): Promise<{ view: View; offset: number } | { fault: Fault }> {
    const { maxSize, maxTotal } = this.#deps
    const { init, user, permissions } = client
    const { mode, data, offset } = init
    if (mode === 'create' && !permissions.write) return { fault: faults.denied }
    const known = await this.#room.load(offset)
    if (known && mode === 'create') return { fault: faults.exists }
    if (known) return offset > known.length ? { fault: faults.offset } : { view: known, offset }
    if (mode === 'open') return { fault: faults.missing }
    if (!permissions.write) return { fault: faults.denied }
    if (data.length > maxSize) return { fault: tooLargeFault(maxSize) }
    const isNew = await this.#store.create(data, user === null)
    if (isNew === 'full') return { fault: fullFault(maxTotal) }
    // With several nodes others may create the document first, or append to it before it is loaded here.
    if (!isNew && mode === 'create') return { fault: faults.exists }
    const has = isNew ? data.length : offset
    const view = await this.#room.load(has)
    if (!view) return { fault: faults.missing }
    return has > view.length ? { fault: faults.offset } : { view, offset: has }
  }

  /**
   * Reads up to one page from offset `from`. Rejects with a database error, or with `Conflict` or
   * `BytesMissing` if the stored document does not match the view.
   */
  async #read(from: number): Promise<Page> {
    const { view } = this.#replica
    if (!view) throw new Error('the document is not open')
    const begin = from - (from % pageBytes)
    // Stored bytes beyond the view's length are about to be broadcast anyway.
    const end = Math.min(begin + pageBytes, view.length)
    const key = `${this.#instance} ${view.number} ${begin} ${end}`
    const page = await this.#deps.pages.get(key, async () => ({
      frame: await this.#store.read(view, begin, end),
      last: end,
      full: end === begin + pageBytes,
    }))
    this.#readsFail = false
    return { ...page, frame: page.frame.subarray(from - begin) }
  }

  /** A failed read is retried, unless the database refused it. */
  #readFailed(client: DocumentClient, error: unknown): void {
    this.#deps.onFailed(error)
    if (!this.#readsFail) this.#logRead(error)
    this.#readsFail = true
    if (isRefused(error)) this.dismiss(client, faults.unreadable)
  }

  #cannotRead(client: DocumentClient, error: unknown): void {
    if (error instanceof Conflict) return this.#invalidateView(error)
    if (error instanceof BytesMissing) {
      this.#logRead(error)
      return this.dismiss(client, faults.unreadable)
    }
    this.#unexpected('document entry', error)
    client.socket.destroy()
  }

  /** Handles a long append from the owner that this node could not read. */
  #cannotFollow(error: unknown): void {
    if (error instanceof Conflict) return this.#invalidateView(error)
    this.#deps.onFailed(error)
    this.#logRead(error)
    this.close()
  }

  /** Sends the rest of the document, then its keys. */
  #finish(client: DocumentClient, parts: readonly Buffer[]): void {
    const { view } = this.#replica
    if (!view) throw new Error('the document is not open')
    this.#keys ??= new Message(
      keysHead,
      Buffer.concat(Array.from(view.keys.values(), ({ encoded }) => encoded)),
    )
    const keys = view.keys.size > 0 ? [this.#keys.framesFor(client.maxFrameBytes)] : []
    client.finish(Buffer.concat(parts), keys)
  }

  #answer(answers: readonly Answer[]): void {
    for (const answer of answers) {
      if (answer.type === 'leaving') this.#room.push({ type: 'leave', subscriber: answer.subscriber })
      else answer.job.sender.answered(answer.job.cost)
    }
  }

  /** Notifies the senders that their jobs were not done, and that a retry would not help. */
  #refused(jobs: readonly Job[], error: unknown): void {
    const { onFailed, log } = this.#deps
    onFailed(error)
    const count = this.#refusals.record(jobs.length)
    const told = { level: 'warn', event: 'documentWriteRefused', document: shortName(this.id) } as const
    if (count !== null) log({ ...told, count, error: describeError(error), ...whereRefused(error) })
    const length = this.#replica.view?.length ?? 0
    this.#room.publish(refusedBy(jobs, fault(explainRefusal(error)), length))
  }

  /** Handles a stored document that was deleted or written to by somebody else. */
  #invalidateView(error: Conflict): void {
    if (this.#closed) return
    this.#deps.log({ level: 'warn', event: 'documentDistrusted', reason: error.message })
    if (error instanceof DocumentGone) {
      this.#deps.quota.gone(null)
      this.#room.publish([{ type: 'deleted' }])
    }
    this.close()
  }

  #forgetIfIdle(): void {
    if (this.#replica.subscribers.size === 0 && this.#room.queued === 0 && !this.#closed) this.#deps.onIdle()
  }

  #logRead(error: unknown): void {
    this.#deps.log({ level: 'warn', event: 'documentReadFailed', error: describeError(error) })
  }

  #unexpected(where: string, error: unknown): void {
    this.#deps.log({ level: 'error', event: 'unexpected', where, error: stackOf(error) })
  }

  #log(event: 'documentEntered', client: DocumentClient): void
  #log(event: 'documentEnded' | 'documentRefused', client: DocumentClient, how: string): void
  #log(
    event: 'documentEntered' | 'documentEnded' | 'documentRefused',
    { socket }: DocumentClient,
    how = '',
  ): void {
    const { remote: address, request } = socket
    const common = { level: 'info', document: shortName(this.id), address, request } as const
    if (event === 'documentEntered') this.#deps.log({ event, ...common })
    else if (event === 'documentEnded') this.#deps.log({ event, ...common, how })
    else this.#deps.log({ event, ...common, reason: how })
  }
}

/** A document's name in the log. */
const shortName = (id: string): string => hashOfId(id).slice(0, 12)

/** The error for a client when the database permanently refuses to open or create the document. */
export const refusedOpening = (error: unknown): Fault => fault(explainRefusal(error, faults.unreadable.text))
