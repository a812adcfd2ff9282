import pLimit from 'p-limit'
import type { Page } from '../../hub/page-cache.ts'
import type { Client } from './client.ts'
import type { Meeting } from '../model/view.ts'
import { earlierFrame, messagesFrame } from '../commands/protocol.ts'
import type { MeetingRoomDeps } from './room-deps.ts'
import { readingOf } from '../commands/crowd.ts'
import { type PageQuery, readPage } from '../store/page.ts'

type HistoryDeps = Pick<MeetingRoomDeps, 'sql' | 'pages' | 'retryReading'> & {
  meeting: number
  view: () => Meeting | null
  /** Changes with each load of the view, which may find a different record, for example after a failover. */
  generation: () => string | null
  onRead: () => void
}

/** Reading earlier lines uses at most one connection for all meetings: commits and joins need the others. */
const inTurn = pLimit(1)

/** Reads a meeting's stored lines for its clients, a page at a time. Both methods reject with the database's errors. */
export class History {
  readonly #deps: HistoryDeps

  constructor(deps: HistoryDeps) {
    this.#deps = deps
  }

  /**
   * The next page for a client that has the lines up to id `after`: up to about `upTo`, or to the newest line once
   * `upTo` is passed. A new client that wants the newest lines first gets these (docs/clients/plenum-v1.md, earlier).
   */
  async next(client: Client, after: number, upTo: number): Promise<Page> {
    if (client.wantsNewestFirst && upTo > 0) {
      const { frame } = await this.#read(client, { after, upTo, from: 'newest' })
      // A join always ends with a `messages` frame.
      return { frame: Buffer.concat([frame, messagesFrame('')]), last: upTo, full: false }
    }
    const end = after < upTo ? upTo : (this.#deps.view()?.lastLine.id ?? upTo)
    return await this.#read(client, { after, upTo: end, from: 'oldest' })
  }

  /** The frame with the last lines before id `before`. */
  async earlier(client: Client, before: number): Promise<Buffer> {
    // Ids beyond the meeting's last line belong to other meetings, and the query might scan them all.
    const upTo = Math.min(before - 1, this.#deps.view()?.lastLine.id ?? 0)
    return (await this.#read(client, { after: 0, upTo, from: 'aligned' })).frame
  }

  async #read(client: Client, range: Omit<PageQuery, 'reading' | 'hasCodes'>): Promise<Page> {
    const { sql, pages, retryReading, meeting, view, generation, onRead } = this.#deps
    const { format } = client
    const reading = readingOf(view(), client)
    const isForward = range.from === 'oldest'
    // A crowd's arrivals and votes are thousands of lines that its members do not get.
    const upTo = Math.min(range.upTo, reading === 'all' ? Infinity : (view()?.crowd.lastCommon ?? Infinity))
    const start = `${range.from} ${isForward ? range.after : upTo}`
    const page = await pages.get(`${meeting} ${generation()} ${start} ${reading} ${format}`, async () => {
      const query = { ...range, upTo, reading, hasCodes: format === 'v1' }
      const read = () => retryReading(() => readPage(sql, meeting, query))
      const { json, last, full } = await (range.from === 'aligned' ? inTurn(read) : read())
      const frame = isForward ? messagesFrame(json) : earlierFrame(json, full)
      return { frame, last: full ? last : range.upTo, full }
    })
    onRead()
    return page
  }
}
