import { type Cursor, cursorText, isSameOrigin, type Origin, parseCursor } from './cursor.ts'
import { type BodyOptions, type Chunk, isDigest, isKey, keyOf, type Message, readBody } from './message.ts'
import type { Replay } from './reader.ts'
import { Ring, type Wants } from './ring.ts'
import type { SourceMessage, SourceStream } from './source.ts'

/** Where a reader begins: after `from`, or with what comes from now on where that is null. */
export type Beginning = Readonly<{ from: number | null; replay: Exclude<Replay, 'live'> }>

export type TimelineOptions = BodyOptions & {
  /** Messages a topic. */
  keep: number
  maxBytes: number
  /** Tells this process from all others, before and beside it. */
  process: string
  /** Milliseconds since 1970. */
  now: () => number
}

/** Two nodes may have heard two publishers in different order, but not that much. */
const overlapMs = 2000
/** So many messages before and after its time are looked at for one that another node had: their clocks differ. */
const searched = 2000
/** A step of that: each is parsed, and named by what it is. */
const searchedAtOnce = 50
/** What is kept of a message besides its text, in bytes, about. */
const overhead = 300

/** What has come from the bus, in its order, and how far back that is complete. */
export class Timeline {
  readonly ring: Ring
  readonly #options: TimelineOptions
  #origin: Origin
  #position = 0
  /** Where the origin's own positions begin here: what came before it has lower ones, so that none is that of two messages. */
  #base = 0
  /** Something may be missing up to this position, and up to this time. */
  #gap: { position: number; at: number }
  /** Something is missing from the newest message of a stream on, up to the next one. */
  #lacksNext = false
  #cursor: { position: number; text: string } | null = null

  constructor(options: TimelineOptions) {
    this.#options = options
    this.#origin = { type: 'process', tag: options.process }
    this.#gap = { position: 0, at: options.now() }
    this.ring = new Ring(options.keep, options.maxBytes)
  }

  /** The position of the newest message, or of a gap after it. */
  get position(): number {
    return this.#position
  }

  /** Says whose positions follow. Returns whether all that was known is of no use any more: it is another stream. */
  begin(stream: SourceStream | null): boolean {
    const origin: Origin = stream
      ? { type: 'stream', tag: stream.tag }
      : { type: 'process', tag: this.#options.process }
    if (isSameOrigin(origin, this.#origin)) return false
    const isOther = this.ring.newest !== null
    this.#origin = origin
    this.#base = this.#position
    this.ring.restart(this.#base)
    this.gap()
    return isOther
  }

  /** Messages may be missing up to here. */
  gap(): void {
    this.#cursor = null
    // In a stream nobody but the broker gives positions.
    if (this.#origin.type === 'stream') this.#lacksNext = true
    else this.#gap = { position: ++this.#position, at: this.#options.now() }
  }

  /** Takes up what the bus has brought; null for what of a stream has come before. */
  append(
    topic: string,
    body: Buffer,
    chunk: Chunk,
    { id, sequence }: Pick<SourceMessage, 'id' | 'sequence'>,
  ): Message | null {
    const isPlaced = this.#origin.type === 'stream' && sequence !== null
    const position = isPlaced ? this.#base + sequence : this.#position + 1
    if (position <= this.#position) return null
    const at = Math.max(this.#options.now(), this.ring.newest?.at ?? 0)
    if (this.#lacksNext) this.#gap = { position: position - 1, at }
    this.#lacksNext = false
    this.#position = position
    const key = id !== null && isKey(id) ? id : null
    const bytes = overhead + topic.length + body.length
    const message: Message = {
      position,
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
    if (this.#cursor?.position === this.#position) return this.#cursor.text
    const { newest } = this.ring
    const text = cursorText({ ...this.#cursorOf(newest), position: this.#position - this.#base })
    this.#cursor = { position: this.#position, text }
    return text
  }

  /**
   * Finds out, in steps, where a reader begins that has read up to the cursor `after`, and whether all is there that it wants of the
   * rest.
   */
  *place(after: string, wants: Wants): Generator<undefined, Beginning> {
    const cursor = parseCursor(after)
    if (cursor && isSameOrigin(cursor.origin, this.#origin)) {
      const from = this.#base + cursor.position
      // Another node may have read more of a stream; nobody has read more of this process than there is.
      if (cursor.origin.type === 'stream' || from <= this.#position)
        return { from, replay: (yield* this.#isComplete(from, wants)) ? 'exact' : 'gap' }
    } else if (cursor?.origin.type === 'process' && this.#origin.type === 'process') {
      const found = yield* this.#find(cursor)
      if (found) {
        const begin = (isDigest(cursor.key) ? Math.min(found.at, cursor.at) : found.at) - overlapMs
        const from = this.ring.before(begin)
        const isWhole = (yield* this.#isComplete(from, wants)) && begin >= this.#gap.at
        return { from, replay: isWhole ? 'overlap' : 'gap' }
      }
    }
    return { from: null, replay: 'gap' }
  }

  *#isComplete(position: number, wants: Wants): Generator<undefined, boolean> {
    const isLacking = yield* this.ring.isLacking(position, wants)
    return !isLacking && !this.#lacksNext && position >= this.#gap.position
  }

  /**
   * The message that another process has named. What is named by what it is may have been said several times: it has to have come at
   * about that time, and the first of them leaves nothing out.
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
      // What came before this origin has none of its positions.
      position: Math.max(0, (message?.position ?? 0) - this.#base),
      at: message?.at ?? 0,
      key: isNamed ? keyOf(message) : '',
    }
  }
}
