import { setTimeout as wait } from 'node:timers/promises'
import { codeOf } from '../db/pool.ts'
import type { Socket } from '../edge/sockets/socket.ts'
import { turn } from '../edge/process/turns.ts'
import type { Recent } from './tail.ts'

const retryMs = 1000

/** A subscriber that still needs the record after position `behind`; null if it is up to date. */
export type Recovering = { readonly socket: Socket; behind: number | null }

/**
 * Sends a recovering subscriber the record up to position `upTo`, page by page and as fast as it reads, then the rest
 * from memory. The subscriber is then live, and `behind` is null. A read that fails in the database is retried; any
 * other error rejects.
 */
export async function recover<Item extends { readonly length: number }, Page extends { last: number }>(
  subscriber: Recovering,
  record: {
    upTo: number
    tail: Recent<Item>
    isHere: () => boolean
    /** Reads the page after a position; its `last` is the position at which it ends. */
    read: (after: number) => Promise<Page>
    sendPage: (page: Page) => void
    /** Sends the items from memory. It must flush pending broadcasts first, or the subscriber gets them twice. */
    sendTail: (items: Item[]) => void
    /** Called in the same turn in which the subscriber has caught up. */
    onLive?: () => void
    onFailedRead: (error: unknown) => void
  },
): Promise<void> {
  const { socket } = subscriber
  const { upTo, tail, isHere } = record
  const isInMemory = (after: number): boolean => after >= upTo && tail.covers(after)
  while (isHere() && subscriber.behind !== null) {
    if (isInMemory(subscriber.behind)) {
      record.sendTail(tail.since(subscriber.behind))
      subscriber.behind = null
      record.onLive?.()
      return
    }
    try {
      const page = await record.read(subscriber.behind)
      if (!isHere()) return
      record.sendPage(page)
      subscriber.behind = page.last
    } catch (error) {
      // An error without a code is a bug, not a database failure.
      if (codeOf(error) === null) throw error
      record.onFailedRead(error)
      await wait(retryMs)
    }
    await socket.drained()
    // While it waited for its turn, a busy room would push the rest out of memory.
    if (!isInMemory(subscriber.behind)) await turn()
  }
}
