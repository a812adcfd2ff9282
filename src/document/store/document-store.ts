import type { Retry } from '../../db/contention.ts'
import { isRefused } from '../../db/failure.ts'
import { Conflict, type RoomStore } from '../../hub/room-rules.ts'
import { costOf, type Quota } from '../quota.ts'
import type { Write } from '../rules.ts'
import { type View, viewOf } from '../view.ts'
import { checkFence, ownedBy } from './claims.ts'
import {
  createDocument,
  deleteDocument,
  findDocument,
  openDocument,
  readBytes,
  type Store,
  writeDocument,
} from './documents.ts'

type Deps = {
  store: Store
  id: string
  /** This node's number; null if the process runs standalone. */
  node: number | null
  /** Retries loading, creating and deleting. `retryReading` is shared by all documents. */
  retry: Retry
  retryReading: Retry
  quota: Quota
}

/** The document that was opened no longer exists. */
export class DocumentGone extends Conflict {}

/** The database holds fewer bytes of a document than its recorded length; reconnecting would not help. */
export class BytesMissing extends Error {}

/**
 * One document's store, as used by its room. Writes to an anonymously created document are charged to the
 * quota.
 */
export class DocumentStore implements RoomStore<View, Write, null> {
  readonly #deps: Deps
  /** The store for operations reserved to the document's owner. Any node may create and read. */
  readonly #owned: Store

  constructor(deps: Deps) {
    this.#deps = deps
    const { store, id, node } = deps
    this.#owned = node === null ? store : ownedBy(store, id, node)
  }

  /** Rejects as a write would if another process has taken over. */
  async checkFence(): Promise<void> {
    await this.#deps.retry(() => checkFence(this.#owned))
  }

  async load(): Promise<View | null> {
    const { id, retry } = this.#deps
    const stored = await retry(() => openDocument(this.#owned, id))
    return stored && viewOf(stored)
  }

  async commit({ data, keys, quotaBytes }: Write, view: View, retry: Retry): Promise<null> {
    const { quota } = this.#deps
    const { number, length, counted } = view
    const write = (): Promise<boolean> =>
      retry(() => writeDocument(this.#owned, number, { length, data, keys, quotaBytes }))
    // This cannot fail: nothing else has run since the decision checked the quota.
    if (counted) quota.take(quotaBytes)
    const isDone = await (counted ? this.#settled(quotaBytes, write) : write())
    if (!isDone) throw conflictOf(await this.#find().catch(() => undefined))
    return null
  }

  /** Creates the document. Returns false if it exists, or `full` if it is `counted` and exceeds the quota. */
  async create(data: Buffer, counted: boolean): Promise<boolean | 'full'> {
    const { store, id, retry, quota } = this.#deps
    const bytes = counted ? costOf(data.length) : null
    const create = (): Promise<boolean> => retry(() => createDocument(store, id, data, bytes))
    if (bytes === null) return await create()
    if (!quota.take(bytes)) return 'full'
    return await this.#settled(bytes, create)
  }

  /** Deletes the document if it exists. */
  async delete(): Promise<void> {
    const { id, retry, quota } = this.#deps
    try {
      quota.gone(await retry(() => deleteDocument(this.#owned, id)))
    } catch (error) {
      quota.gone(null)
      throw error
    }
  }

  /** Reads the bytes from `begin` to `end`. Throws `Conflict`, `BytesMissing`, or the database's error. */
  async read({ number }: View, begin: number, end: number): Promise<Buffer> {
    const { store, retryReading } = this.#deps
    const bytes = await retryReading(() => readBytes(store.sql, number, begin, end))
    if (bytes.length === end - begin) return bytes
    const found = await this.#find()
    if (found?.number === number && found.length >= end) throw new BytesMissing('bytes of it are missing')
    throw conflictOf(found)
  }

  async #find(): ReturnType<typeof findDocument> {
    const { store, id, retryReading } = this.#deps
    return await retryReading(() => findDocument(store.sql, id))
  }

  /**
   * Runs `write`, which returns whether it stored anything, and settles the quota reservation accordingly.
   */
  async #settled(bytes: number, write: () => Promise<boolean>): Promise<boolean> {
    const { quota } = this.#deps
    try {
      const isDone = await write()
      quota.settle(bytes, isDone ? 'stored' : 'notStored')
      return isDone
    } catch (error) {
      quota.settle(bytes, isRefused(error) ? 'notStored' : 'unknown')
      throw error
    }
  }
}

/** `found` is the document's current row: null if it was deleted, undefined if the lookup failed. */
const conflictOf = (found: object | null | undefined): Conflict =>
  found === null ? new DocumentGone('it is gone') : new Conflict('it has changed')
