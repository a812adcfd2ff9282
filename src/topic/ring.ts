import type { Message } from './message.ts'

/**
 * A topic's retained messages are `kept` from index `begin`. Shifting a long array is slow, so evicted
 * entries are removed in bulk.
 */
type History = { kept: Message[]; begin: number; lost: number }

const sizeOf = ({ kept, begin }: History): number => kept.length - begin

/** A topic filter. */
export type TopicFilter = (topic: string) => boolean

/** The array's dead prefix is cut off only once it is longer than this. */
const minDropped = 1000
/** The share of memory that evicted messages may occupy before compaction. */
const droppedShare = 0.2
/** Topics checked for losses per step: there may be as many topics as messages. */
const topicsAtOnce = 500

/** A tombstone for an evicted message. */
const gone: Message = {
  position: 0,
  entry: undefined,
  topic: '',
  body: Buffer.alloc(0),
  chunk: { bytes: 0, kept: 0 },
  state: 'bad',
  key: null,
  at: 0,
  bytes: 0,
  dropped: true,
  uses: 0,
  frames: null,
}

/**
 * The newest messages, up to a byte limit. Busy topics are evicted first, so that quiet ones keep their
 * messages. Evictions are tracked per topic, to tell whether a replay is complete.
 */
export class Ring {
  readonly #keep: number
  readonly #maxBytes: number
  readonly #topics = new Map<string, History>()
  /** Ordered by position. Evicted messages stay until compaction. */
  #messages: Message[] = []
  /** The index of the oldest retained message. */
  #oldest = 0
  /** From this index on, nothing has been evicted. Before it, topics are trimmed to `keep`. */
  #recent = 0
  #dropped = 0
  #droppedBytes = 0
  /** Total size of the messages, including dropped ones. */
  #bytes = 0
  /** The highest evicted position among topics with no messages left. */
  #forgotten = 0
  /** The highest evicted position overall. */
  #lost = 0
  /** The number of `isLacking` scans in progress. */
  #lookers = 0

  /** Each topic retains `keep` messages regardless of other topics, as long as they all fit in `maxBytes`. */
  constructor(keep: number, maxBytes: number) {
    this.#keep = keep
    this.#maxBytes = maxBytes
  }

  get size(): number {
    return this.#messages.length - this.#oldest - this.#dropped
  }

  /** The approximate memory size. */
  get bytes(): number {
    return this.#bytes
  }

  get newest(): Message | null {
    return this.#oldest < this.#messages.length ? (this.#messages.at(-1) ?? null) : null
  }

  /** Appends a message, whose position must be the highest so far. */
  append(message: Message): void {
    const known = this.#topics.get(message.topic)
    const history = known ?? { kept: [], begin: 0, lost: 0 }
    if (!known) this.#topics.set(message.topic, history)
    history.kept.push(message)
    this.#messages.push(message)
    this.#bytes += message.bytes
    const begin = this.#messages[this.#recent]?.position ?? 0
    if (sizeOf(history) > this.#keep && (history.kept[history.begin]?.position ?? begin) < begin)
      this.#dropOldest(message.topic, history)
    this.#tidy()
  }

  /** Clears the ring. Replays from before `position` count as incomplete. */
  restart(position: number): void {
    this.#messages = []
    this.#topics.clear()
    this.#bytes = this.#oldest = this.#recent = this.#dropped = this.#droppedBytes = 0
    this.#forgotten = this.#lost = position
  }

  /** Checks incrementally whether any wanted topic may have lost messages after `position`. */
  *isLacking(position: number, wants: TopicFilter): Generator<undefined, boolean> {
    if (position >= this.#lost) return false
    let looked = 0
    this.#lookers++
    try {
      // A topic that loses a message between steps moves to the map's end, so it is visited again.
      for (const [topic, { lost }] of this.#topics) {
        if (lost > position && wants(topic)) return true
        if (++looked % topicsAtOnce === 0) yield
      }
    } finally {
      this.#lookers--
    }
    return position < this.#forgotten
  }

  /**
   * Reads the wanted messages after `position` and up to `end`. It stops once it has `maxBytes` or has
   * scanned `maxLooked`. `upTo` is the last position scanned; `isAll` says that none remain up to `end`.
   */
  read(
    position: number,
    wants: TopicFilter,
    { end = Infinity, maxBytes, maxLooked }: { end?: number; maxBytes: number; maxLooked: number },
  ): { messages: Message[]; upTo: number; isAll: boolean } {
    const messages: Message[] = []
    let bytes = 0
    let upTo = position
    const begin = this.#indexAfter(position)
    for (let at = begin; at < this.#messages.length && at < begin + maxLooked && bytes < maxBytes; at++) {
      const message = this.#messages[at] as Message
      if (message.position > end) return { messages, upTo, isAll: true }
      upTo = message.position
      if (message.dropped || !wants(message.topic)) continue
      messages.push(message)
      bytes += message.body.length
    }
    return { messages, upTo, isAll: upTo >= (this.newest?.position ?? 0) }
  }

  /** Yields up to `count` messages on each side of the time `at` (Unix milliseconds), working outwards. */
  *around(at: number, count: number): Generator<Message> {
    // Compaction may replace the array between yields.
    const messages = this.#messages
    let after = this.#index((message) => message.at >= at)
    let before = after - 1
    for (let left = count; left > 0; left--) {
      const next = [messages[before--], messages[after++]]
      for (const message of next) if (message && !message.dropped) yield message
    }
  }

  /** The position of the last message before those that are later, or 0. */
  before(isLater: (message: Message) => boolean): number {
    return this.#messages[this.#index(isLater) - 1]?.position ?? 0
  }

  #indexAfter(position: number): number {
    return this.#index((message) => message.position > position)
  }

  /** The index of the first message that satisfies `isThere`, which must hold for all later ones too. */
  #index(isThere: (message: Message) => boolean): number {
    let low = this.#oldest
    let high = this.#messages.length
    while (low < high) {
      const middle = (low + high) >> 1
      if (isThere(this.#messages[middle] as Message)) high = middle
      else low = middle + 1
    }
    return low
  }

  /** Evicts messages until the rest fits, and compacts when that is worthwhile. */
  #tidy(): void {
    // First evict from topics with more than `keep` messages, oldest first.
    for (; this.#isTooLarge && this.#recent < this.#messages.length; this.#recent++)
      this.#drop(this.#messages[this.#recent] as Message, this.#keep)
    // Then the oldest of all.
    for (; this.#oldest < this.#messages.length; this.#oldest++) {
      const message = this.#messages[this.#oldest] as Message
      if (this.#isTooLarge) this.#drop(message, 0)
      if (!message.dropped) break
      this.#messages[this.#oldest] = gone
      this.#bytes -= message.bytes
      this.#droppedBytes -= message.bytes
      this.#dropped--
    }
    if (this.#oldest > minDropped && this.#oldest * 2 > this.#messages.length) this.#cut()
    if (this.#droppedBytes > this.#maxBytes * droppedShare || this.#dropped * 2 > this.#messages.length)
      this.#compact()
  }

  get #isTooLarge(): boolean {
    return this.#bytes - this.#droppedBytes > this.#maxBytes * (1 - droppedShare)
  }

  #cut(): void {
    this.#messages = this.#messages.slice(this.#oldest)
    this.#recent = Math.max(0, this.#recent - this.#oldest)
    this.#oldest = 0
  }

  #compact(): void {
    this.#cut()
    const old = this.#messages.slice(0, this.#recent).filter(isKept)
    for (const message of old) keepAlone(message)
    this.#messages = old.concat(this.#messages.slice(this.#recent).filter(isKept))
    this.#recent = old.length
    this.#bytes -= this.#droppedBytes
    this.#dropped = this.#droppedBytes = 0
  }

  /** Evicts a topic's oldest message if the topic has more than `keep`. */
  #drop({ topic, dropped }: Message, keep: number): void {
    const history = dropped ? undefined : this.#topics.get(topic)
    if (history && sizeOf(history) > keep) this.#dropOldest(topic, history)
  }

  #dropOldest(topic: string, history: History): void {
    const message = history.kept[history.begin]
    if (!message) return
    history.kept[history.begin++] = gone
    if (history.begin * 2 > history.kept.length) {
      history.kept = history.kept.slice(history.begin)
      history.begin = 0
    }
    message.dropped = true
    this.#dropped++
    this.#droppedBytes += message.bytes
    message.chunk.kept -= message.body.length
    history.lost = message.position
    this.#lost = Math.max(this.#lost, message.position)
    const isLeft = sizeOf(history) > 0
    if (!isLeft) this.#forgotten = Math.max(this.#forgotten, message.position)
    // Reordering the map costs more than everything else here, so do it only during a scan.
    if (!isLeft || this.#lookers > 0) this.#topics.delete(topic)
    if (isLeft && this.#lookers > 0) this.#topics.set(topic, history)
  }
}

const isKept = ({ dropped }: Message): boolean => !dropped

/** Copies a body out of a mostly evicted shared buffer, so that the buffer can be freed. */
function keepAlone(message: Message): void {
  const { body, chunk } = message
  if (chunk.kept * 2 >= chunk.bytes) return
  message.body = Buffer.allocUnsafeSlow(body.length)
  message.body.set(body)
  chunk.kept -= body.length
  message.chunk = { bytes: body.length, kept: body.length }
}
