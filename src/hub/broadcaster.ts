import { maxUnread, type Socket } from '../edge/sockets/socket.ts'
import type { Rest } from './rest.ts'
import type { Format, Subscriber } from './subscriber.ts'

/** A message's bytes, or a function that fragments it for a subscriber's frame limit; null sends nothing. */
export type Frame = Buffer | ((maxFrameBytes: number) => Buffer) | null

/** A frame that one subscriber gets instead of the common one; null sends nothing. */
type Exception = Readonly<{ socket: Socket; frame: Buffer | null }>

export type Entry<Audience extends string> = {
  readonly to: Audience | 'everyone' | null
  stock: Frame
  v1: Frame
  readonly except: Exception | null
}

/**
 * A longer share is added to the backlog that a subscriber may have, unless it is already behind by `maxUnread`. The names
 * behind a large vote, or a long change of a document, would otherwise cut off everybody on a slow line.
 */
const longBytes = 256 * 1024
const fullWriteBytes = 16 * 1024

/**
 * Collects a room's frames in order and hands each socket its share in one write, at the end of the event-loop turn or of
 * the room's rest. An audience shares the same bytes. Call `flush` before changing subscribers or their audiences, so that
 * a frame goes to those who were subscribed when it was sent, and before writing to a socket directly.
 */
export class Broadcaster<Audience extends string> {
  readonly #subscribers: ReadonlyMap<unknown, Subscriber<Audience>>
  readonly #flushed: (milliseconds: number, deliveries: number) => void
  readonly #rest: Rest | null
  #queue: Entry<Audience>[] = []
  #scheduled: NodeJS.Immediate | null = null

  /**
   * `flushed` receives how long each flush took (milliseconds), and how many frames it handed to sockets. Without `rest`
   * nothing waits beyond its turn.
   */
  constructor(
    subscribers: ReadonlyMap<unknown, Subscriber<Audience>>,
    flushed: (milliseconds: number, deliveries: number) => void,
    rest: Rest | null = null,
  ) {
    this.#subscribers = subscribers
    this.#flushed = flushed
    this.#rest = rest
  }

  /** `v1` is for subscribers of that format, `stock` for the others; null sends nothing. */
  send(to: Audience | 'everyone', stock: Frame, v1 = stock): void {
    this.#push({ to, stock, v1, except: null })
  }

  /** Like `send`, but one subscriber gets another frame. Returns the entry, for `withdraw`. */
  sendExcept(to: Audience | 'everyone', stock: Frame, v1: Frame, except: Exception | null): Entry<Audience> {
    return this.#push({ to, stock, v1, except })
  }

  /** Sends to one socket, in order with the broadcasts. */
  sendTo(socket: Socket, frame: Buffer): void {
    this.#push({ to: null, stock: null, v1: null, except: { socket, frame } })
  }

  /** Cancels an entry that has not been flushed. Its exception is still delivered. */
  withdraw(entry: Entry<Audience>): void {
    entry.stock = null
    entry.v1 = null
  }

  flush(): void {
    if (this.#scheduled) clearImmediate(this.#scheduled)
    this.#scheduled = null
    this.#rest?.cancel()
    const queue = this.#queue
    if (queue.length === 0) return
    this.#queue = []
    const begun = performance.now()
    const exceptions = exceptionsOf(queue)
    // An answer to one member must not cost a look at each of thousands.
    const deliveries = hasBroadcast(queue) ? this.#writeAll(queue, exceptions) : writeOwn(exceptions)
    this.#flushed(performance.now() - begun, deliveries)
  }

  /** Returns the number of frames written. */
  #writeAll(queue: readonly Entry<Audience>[], exceptions: ReadonlyMap<Socket, Exceptions>): number {
    const passed = this.#rest?.beginPass()
    const shareOf = sharesOf(queue)
    let deliveries = 0
    let sockets = 0
    for (const subscriber of this.#subscribers.values()) {
      const { socket } = subscriber
      const share = shareOf(subscriber)
      const own = exceptions.size > 0 && exceptions.get(socket)
      const { bytes, frames } = own ? replace(share, own) : share
      const length = share.bytes[0]?.length ?? 0
      if (length > longBytes && socket.unsentBytes <= maxUnread) socket.allowBacklog(length)
      if (bytes.length === 0) continue
      socket.write(bytes)
      sockets++
      deliveries += frames
    }
    passed?.(sockets)
    return deliveries
  }

  #push(entry: Entry<Audience>): Entry<Audience> {
    this.#queue.push(entry)
    this.#scheduled ??= setImmediate(() => this.#endTurn())
    return entry
  }

  #endTurn(): void {
    this.#scheduled = null
    if (this.#rest && gainsByWaiting(this.#queue)) this.#rest.whenOver(() => this.flush())
    else this.flush()
  }
}

const hasBroadcast = (queue: readonly Entry<string>[]): boolean => queue.some(({ to }) => to !== null)

/** Frames for single sockets share no write, and a long write costs by its bytes, as when all vote at once. */
function gainsByWaiting(queue: readonly Entry<string>[]): boolean {
  let bytes = 0
  for (const { v1, stock } of queue) {
    const frame = v1 ?? stock
    if (Buffer.isBuffer(frame)) bytes += frame.length
  }
  return bytes < fullWriteBytes && hasBroadcast(queue)
}

/** What an audience gets in a flush; `ends`: the byte offset at which each entry ends. */
type Share = { bytes: Buffer[]; frames: number; ends: number[] }

/** The frames that a subscriber gets instead of the entries at these queue indexes. */
type Exceptions = { at: number; frame: Buffer | null }[]

function exceptionsOf(queue: readonly Entry<string>[]): Map<Socket, Exceptions> {
  const exceptions = new Map<Socket, Exceptions>()
  for (let at = 0; at < queue.length; at++) {
    const except = queue[at]?.except
    if (!except) continue
    const known = exceptions.get(except.socket)
    if (known) known.push({ at, frame: except.frame })
    else exceptions.set(except.socket, [{ at, frame: except.frame }])
  }
  return exceptions
}

/** Writes a queue that has no broadcasts, and returns the number of frames. */
function writeOwn(exceptions: ReadonlyMap<Socket, Exceptions>): number {
  let deliveries = 0
  for (const [socket, own] of exceptions) {
    socket.write(own.flatMap(({ frame }) => frame ?? []))
    deliveries += own.length
  }
  return deliveries
}

type Addressed<Audience extends string> = Omit<Entry<Audience>, 'except'>

/** Returns a function that gives a subscriber's share of `queue`. Subscribers of the same kind get the very same bytes. */
export function sharesOf<Audience extends string>(
  queue: readonly Addressed<Audience>[],
): (subscriber: Subscriber<Audience>) => Share {
  const shares = new Map<readonly Audience[], Map<number, Share>>()
  // Without fragmenting, all subscribers of a format share the same bytes.
  const isCut = queue.some(({ stock, v1 }) => typeof stock === 'function' || typeof v1 === 'function')
  return ({ audiences, format, maxFrameBytes = 0 }) => {
    const kind = (isCut ? maxFrameBytes * 2 : 0) + Number(format === 'v1')
    const known = shares.get(audiences)?.get(kind)
    if (known) return known
    const share = join(queue, audiences, format, maxFrameBytes)
    shares.set(audiences, (shares.get(audiences) ?? new Map<number, Share>()).set(kind, share))
    return share
  }
}

function join<Audience extends string>(
  queue: readonly Addressed<Audience>[],
  audiences: readonly Audience[],
  format: Format,
  maxFrameBytes: number,
): Share {
  const ends: number[] = []
  const frames: Buffer[] = []
  let end = 0
  for (const { to, stock, v1 } of queue) {
    const frame = format === 'v1' ? v1 : stock
    const isFor = frame !== null && to !== null && (to === 'everyone' || audiences.includes(to))
    const own = isFor ? (typeof frame === 'function' ? frame(maxFrameBytes) : frame) : null
    if (own) {
      frames.push(own)
      end += own.length
    }
    ends.push(end)
  }
  return { bytes: frames.length > 1 ? [Buffer.concat(frames)] : frames, frames: frames.length, ends }
}

const noBytes = Buffer.alloc(0)

/** The share of a subscriber with exceptions: slices of the common bytes, with its own frames in between. */
function replace({ bytes, frames, ends }: Share, own: Exceptions): { bytes: Buffer[]; frames: number } {
  const all = bytes[0] ?? noBytes
  const parts: Buffer[] = []
  let from = 0
  for (const { at, frame } of own) {
    const begin = ends[at - 1] ?? 0
    const end = ends[at] ?? begin
    if (begin > from) parts.push(all.subarray(from, begin))
    if (end > begin) frames--
    if (frame) {
      parts.push(frame)
      frames++
    }
    from = end
  }
  if (from < all.length) parts.push(all.subarray(from))
  return { bytes: parts, frames }
}
