import type { Message } from './message.ts'

/**
 * What is kept of a topic: `kept` from the index `begin` on. To take the first one out of a long array moves all others, so that this is
 * done for many at once.
 */
type History = { kept: Message[]; begin: number; lost: number }

const sizeOf = ({ kept, begin }: History): number => kept.length - begin

/** Whether a topic is one of those that somebody wants. */
export type Wants = (topic: string) => boolean

/** Sorting out what is dropped is worth a look at all that is kept when so much of it is. */
const minDropped = 1000
/** So much of the memory may be taken by what was let go. */
const droppedShare = 0.2
/** A step of looking for what is missing: there may be as many topics as messages. */
const topicsAtOnce = 500

/** Stands where a message was. */
const gone: Message = {
  position: 0,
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
 * The newest messages, up to so many bytes. Topics of which there are many give theirs first, so that the few of others stay. It
 * knows of each topic what was let go, and so whether what it has is complete.
 */
export class Ring {
  readonly #keep: number
  readonly #maxBytes: number
  readonly #topics = new Map<string, History>()
  /** By their positions; dropped ones stay for a while. */
  #messages: Message[] = []
  /** Index before which there is nothing any more. */
  #oldest = 0
  /** Index from which on everything is there; before it each topic has what it may keep. */
  #recent = 0
  #dropped = 0
  #droppedBytes = 0
  /** Total size of the messages, including dropped ones. */
  #bytes = 0
  /** The highest position of what was let go of topics of which nothing is left. */
  #forgotten = 0
  /** The highest position of what was let go at all. */
  #lost = 0
  /** How many look through the topics just now, in steps. */
  #lookers = 0

  /** `keep`: so many messages of a topic stay, whatever others have, as long as all of these have room. */
  constructor(keep: number, maxBytes: number) {
    this.#keep = keep
    this.#maxBytes = maxBytes
  }

  get size(): number {
    return this.#messages.length - this.#oldest - this.#dropped
  }

  /** In memory, about. */
  get bytes(): number {
    return this.#bytes
  }

  get newest(): Message | null {
    return this.#oldest < this.#messages.length ? (this.#messages.at(-1) ?? null) : null
  }

  /** Takes up a message whose position is above all others. */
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

  /** Forgets everything. Nothing is complete that begins before `position`. */
  restart(position: number): void {
    this.#messages = []
    this.#topics.clear()
    this.#bytes = this.#oldest = this.#recent = this.#dropped = this.#droppedBytes = 0
    this.#forgotten = this.#lost = position
  }

  /** Finds out, in steps, whether something may be missing after `position` of the topics that are wanted. */
  *isLacking(position: number, wants: Wants): Generator<undefined, boolean> {
    if (position >= this.#lost) return false
    let looked = 0
    this.#lookers++
    try {
      // What loses something between two steps is looked at once more: it goes to the end.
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
   * The messages after `position`, up to `end`, by topics that are wanted, up to the first with which they have `maxBytes` or more, of
   * `maxLooked` that are looked at. `upTo`: the position of the last that was looked at. `isAll`: nothing is left before `end`.
   */
  read(
    position: number,
    wants: Wants,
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

  /** Those that came near `at` (milliseconds since 1970), at most `count` before and as many after that: the nearest first. */
  *around(at: number, count: number): Generator<Message> {
    // Between two of them it may be tidied up, into another list.
    const messages = this.#messages
    let after = this.#index((message) => message.at >= at)
    let before = after - 1
    for (let left = count; left > 0; left--) {
      const next = [messages[before--], messages[after++]]
      for (const message of next) if (message && !message.dropped) yield message
    }
  }

  /** The position before which all came before `at`. */
  before(at: number): number {
    return this.#messages[this.#index((message) => message.at >= at) - 1]?.position ?? 0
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

  /** Lets go of messages until the rest is small enough, and sorts out what was let go when that is worth it. */
  #tidy(): void {
    // First what topics have beyond what they may keep, the oldest of it first.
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

  /** Lets go of a message where its topic has more than `keep`, of which it is the oldest. */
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
    // To change the order costs more than all else here: nobody else asks for it.
    if (!isLeft || this.#lookers > 0) this.#topics.delete(topic)
    if (isLeft && this.#lookers > 0) this.#topics.set(topic, history)
  }
}

const isKept = ({ dropped }: Message): boolean => !dropped

/** Gives a message a body of its own where most of what it came with is gone: that would be kept alive by it. */
function keepAlone(message: Message): void {
  const { body, chunk } = message
  if (chunk.kept * 2 >= chunk.bytes) return
  message.body = Buffer.allocUnsafeSlow(body.length)
  message.body.set(body)
  chunk.kept -= body.length
  message.chunk = { bytes: body.length, kept: body.length }
}
