import { type Cursor, cursorText, isLaterEntry, isSameOrigin, type Origin, parseCursor } from './cursor.ts'
import { type BodyOptions, type Chunk, isDigest, isKey, keyOf, type Message, readBody } from './message.ts'
import type { Replay } from './reader.ts'
import { Ring, type TopicFilter } from './ring.ts'
import type { SourceMessage, SourceStream } from './source.ts'

/** Where a reader starts: after position `from`, or with new messages if that is null. */
export type StartPosition = Readonly<{ from: number | null; replay: Exclude<Replay, 'live'> }>

export type TimelineOptions = BodyOptions & {
  /** Messages retained per topic. */
  keep: number
  maxBytes: number
  /** This process's unique id, across nodes and restarts. */
  process: string
  /** Milliseconds since 1970. */
  now: () => number
}

/**
 * The replay overlap between nodes. It covers their receiving different publishers' messages in different
 * orders.
 */
const overlapMs = 2000
/** Messages searched on each side of another node's cursor time, because clocks differ. */
const searched = 2000
/** Messages per step of that search; each must be parsed and hashed. */
const searchedAtOnce = 50
/** The approximate memory overhead per message, in bytes. */
const overhead = 300

/** The bus's messages in order, and how far back they are complete. */
export class Timeline {
  readonly ring: Ring
  /** Whether the source is held back, so that silence does not show a quiet bus. */
  isPaused = false
  readonly #options: TimelineOptions
  #origin: Origin
  #position = 0
  /** The offset added to the origin's positions, which keeps positions unique when the origin changes. */
  #base = 0
  /** Something may be missing up to this position, and up to this time. */
  #gap: { position: number; at: number }
  /** A stream has a gap between the newest message and the next one to arrive. */
  #lacksNext = false
  #link: 'never up' | 'up' | 'down' = 'never up'
  /** When the newest message arrived, or else when this process started. */
  #heardAt: number

  constructor(options: TimelineOptions) {
    this.#options = options
    this.#origin = { type: 'process', tag: options.process }
    this.#heardAt = options.now()
    this.#gap = { position: 0, at: this.#heardAt }
    this.ring = new Ring(options.keep, options.maxBytes)
  }

  /** The position of the newest message, or of a gap after it. */
  get position(): number {
    return this.#position
  }

  /** Sets the origin of future positions. Returns true if a change of origin discarded retained messages. */
  begin(stream: SourceStream | null, reserved = 0): boolean {
    const origin: Origin = stream
      ? { type: 'stream', tag: stream.tag }
      : { type: 'process', tag: this.#options.process }
    if (this.#link === 'never up' && !this.ring.newest) this.#gap.at = this.#options.now()
    this.#link = 'up'
    if (isSameOrigin(origin, this.#origin)) return false
    const isOther = this.ring.newest !== null
    this.#origin = origin
    // Readers may be waiting beyond a backfill that the previous stream never finished, so the new stream starts above
    // it.
    this.#base = this.#position = Math.max(this.#position, reserved)
    this.ring.restart(this.#base)
    this.gap()
    return isOther
  }

  /** The source is down until the next `begin`. */
  end(): void {
    if (this.#link === 'up') this.#link = 'down'
  }

  /** Messages may be missing up to here. */
  gap(): void {
    // Only the broker assigns a stream's positions, so a gap cannot take one.
    if (this.#origin.type === 'stream') this.#lacksNext = true
    else this.#gap = { position: ++this.#position, at: this.#options.now() }
  }

  /** Appends a bus message. Returns null for a stream message that was already received. */
  append(
    topic: string,
    body: Buffer,
    chunk: Chunk,
    { id, sequence, entry }: Pick<SourceMessage, 'id' | 'sequence' | 'entry'>,
  ): Message | null {
    const isPlaced = this.#origin.type === 'stream' && sequence !== null
    const position = isPlaced ? this.#base + sequence : this.#position + 1
    if (position <= this.#position) return null
    const at = Math.max(this.#options.now(), this.ring.newest?.at ?? 0)
    if (this.#lacksNext) this.#gap = { position: position - 1, at }
    this.#lacksNext = false
    this.#position = position
    this.#heardAt = at
    const key = id !== null && isKey(id) ? id : null
    const bytes = overhead + topic.length + body.length
    const message: Message = {
      position,
      entry,
      topic,
      body,
      chunk,
      state: 'unread',
      key,
      at,
      bytes,
      dropped: false,
      uses: 0,
      frames: null,
    }
    this.ring.append(message)
    return message
  }

  /** The cursor after a message, whose body must have been read. */
  readonly cursorAt = (message: Message): string => cursorText(this.#cursorOf(message))

  /** The cursor of a reader that is up to date. */
  get cursor(): string {
    return cursorText({
      ...this.#cursorOf(this.ring.newest),
      position: this.#position - this.#base,
      ...(this.#link === 'up' && !this.isPaused && { quietUntil: this.#options.now() }),
    })
  }

  /**
   * Incrementally resolves the cursor `after` to a start position, and checks whether the wanted messages
   * since then are complete.
   */
  *place(after: string, wants: TopicFilter): Generator<undefined, StartPosition> {
    const cursor = parseCursor(after)
    if (cursor && isSameOrigin(cursor.origin, this.#origin)) {
      if (cursor.entry !== undefined) return yield* this.#placeEntry(cursor.entry, wants)
      const from = this.#base + cursor.position
      // A stream cursor may be ahead of this node, but a valid cursor of this process cannot be.
      if (cursor.origin.type === 'stream' || from <= this.#position)
        return { from, replay: (yield* this.#isComplete(from, wants)) ? 'exact' : 'gap' }
    } else if (cursor?.origin.type === 'process' && this.#origin.type === 'process')
      return yield* this.#placeForeign(cursor, wants)
    return { from: null, replay: 'gap' }
  }

  /** Places the id of a Redis entry among those that this node has read. */
  *#placeEntry(id: string, wants: TopicFilter): Generator<undefined, StartPosition> {
    // Ids ascend only since the last gap: a stream that is made again may begin anew.
    const since = this.#gap.position
    const from = this.ring.before(
      ({ position, entry }) => position > since && entry !== undefined && isLaterEntry(entry.id, id),
    )
    const isKnown = from > since && !isLaterEntry(id, this.ring.newest?.entry?.id ?? '0-0')
    return { from, replay: isKnown && (yield* this.#isComplete(from, wants)) ? 'exact' : 'gap' }
  }

  /** Places another process's cursor by its message, or by its time if this process does not have that message. */
  *#placeForeign(cursor: Cursor, wants: TopicFilter): Generator<undefined, StartPosition> {
    const found = cursor.key === '' ? null : yield* this.#find(cursor)
    const at = found && !isDigest(cursor.key) ? found.at : Math.min(found?.at ?? Infinity, cursor.at)
    const begin = at - overlapMs
    const from = this.ring.before((message) => message.at >= begin)
    const isLacking = yield* this.ring.isLacking(from, wants)
    const isUp = this.#link === 'up'
    const isWhole =
      begin >= this.#gap.at
        ? found !== null || (cursor.key === '' && isUp)
        : // This process did not listen then, but the other one did, and heard nothing more until this one had begun.
          isUp && (cursor.quietUntil ?? 0) - overlapMs >= this.#gap.at
    return { from, replay: isWhole && !isLacking ? 'overlap' : 'gap' }
  }

  *#isComplete(position: number, wants: TopicFilter): Generator<undefined, boolean> {
    const isLacking = yield* this.ring.isLacking(position, wants)
    return !isLacking && !this.#lacksNext && position >= this.#gap.position
  }

  /**
   * Finds the message in another process's cursor. A content hash may match several, so this takes the
   * earliest near the cursor's time, which skips nothing.
   */
  *#find({ at, key }: Cursor): Generator<undefined, Message | null> {
    let found: Message | null = null
    let looked = 0
    for (const message of this.ring.around(at, searched)) {
      if (++looked % searchedAtOnce === 0) yield
      readBody(message, this.#options)
      if (keyOf(message) !== key) continue
      if (!isDigest(key)) return message
      if (Math.abs(message.at - at) < overlapMs && message.position < (found?.position ?? Infinity))
        found = message
    }
    return found
  }

  #cursorOf(message: Message | null): Cursor {
    const origin = this.#origin
    if (message) readBody(message, this.#options)
    const isNamed = message && origin.type === 'process'
    return {
      origin,
      // Messages from an earlier origin map to position 0.
      position: Math.max(0, (message?.position ?? 0) - this.#base),
      at: message?.at ?? this.#heardAt,
      key: isNamed ? keyOf(message) : '',
      ...(message?.entry?.isLocal && { entry: message.entry.id }),
    }
  }
}
