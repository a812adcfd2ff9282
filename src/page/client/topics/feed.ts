import { writeExactly } from './exact-json.ts'

/** A message of the bus, as the server has sent it. */
export type Message = {
  /** The cursor for resuming after this message. */
  cursor: string
  topic: string
  /** Any JSON, from `parseExactly`. */
  body: unknown
  /** The frame's length in characters, as an estimate of its memory use. */
  size: number
}

/** `number` is a running row number. A gap marks missing messages. */
export type Row = { number: number; at: number } & ({ type: 'message'; message: Message } | { type: 'gap' })

const maxRows = 500
const maxCharacters = 16_000_000

/** The newest messages. Times are in milliseconds since 1970. */
export class Feed {
  /** Oldest first. The list is replaced on every change. */
  rows: readonly Row[] = []
  /** The number of messages received. */
  count = 0
  #number = 0
  #size = 0

  add(news: readonly Message[], at: number): void {
    if (news.length === 0) return
    this.count += news.length
    this.#append(news.map((message) => ({ type: 'message', message, at, number: ++this.#number })))
  }

  /** Marks a gap: messages are missing here. */
  tellGap(at: number): void {
    if (this.rows.at(-1)?.type === 'message') this.#append([{ type: 'gap', at, number: ++this.#number }])
  }

  /** Empties the feed when the filter changes. */
  clear(): void {
    this.rows = []
    this.count = 0
    this.#size = 0
  }

  #append(rows: readonly Row[]): void {
    const all = [...this.rows, ...rows]
    for (const row of rows) this.#size += sizeOf(row)
    let first = 0
    for (; all.length - first > maxRows || (this.#size > maxCharacters && first < all.length - 1); first++)
      this.#size -= sizeOf(all[first])
    this.rows = first > 0 ? all.slice(first) : all
  }
}

const sizeOf = (row: Row | undefined): number => (row?.type === 'message' ? row.message.size : 0)

/** Returns a case-insensitive search of topics and bodies. Gaps are shown only without a search term. */
export function createSearch(): (rows: readonly Row[], wanted: string) => readonly Row[] {
  const texts = new WeakMap<Message, string>()
  const textOf = (message: Message): string => {
    const known = texts.get(message)
    if (known !== undefined) return known
    const text = `${message.topic}\n${writeExactly(message.body)}`.toLowerCase()
    texts.set(message, text)
    return text
  }
  return (rows, wanted) => {
    const words = wanted
      .toLowerCase()
      .split(/\s+/)
      .filter((word) => word !== '')
    if (words.length === 0) return rows
    return rows.filter(
      (row) => row.type === 'message' && words.every((word) => textOf(row.message).includes(word)),
    )
  }
}

const meteredSeconds = 10

/** Measures messages per second over the last ten seconds, on the monotonic clock. */
export class Meter {
  readonly #counts = new Map<number, number>()
  #since: number | null = null

  add(count: number, now: number): void {
    const second = Math.floor(now / 1000)
    this.#since ??= second
    this.#counts.set(second, (this.#counts.get(second) ?? 0) + count)
    for (const old of this.#counts.keys()) if (old <= second - meteredSeconds) this.#counts.delete(old)
  }

  perSecond(now: number): number {
    const second = Math.floor(now / 1000)
    let sum = 0
    for (const [at, count] of this.#counts) if (at > second - meteredSeconds) sum += count
    const seconds = Math.min(meteredSeconds, second - (this.#since ?? second) + 1)
    return sum / seconds
  }
}
