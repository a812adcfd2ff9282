import type { Socket as NetSocket } from 'node:net'
import { WebSocket } from 'ws'
import { idsOfNode } from './connection-id.ts'
import type { ConnectionLimits } from '../http/connection-limits.ts'
import { frameEnd, pingFrame } from './frame.ts'
import type { Keepalive } from './keepalive.ts'
import { mayWriteNow, scheduleWrite, untilDrained, writeTogether } from './write-scheduler.ts'
import { receiverOf, takeInParts } from './receiver.ts'

/** How a connection ended: the client closed it cleanly (close frame without a code or with 1000), or anything else. */
export type Ending = 'left' | 'lost'

/** A door's view of a websocket connection. */
export interface Socket {
  readonly id: number
  /** The client's address, for display. */
  readonly remote: string
  /** The id of the upgrade request, for the log. */
  readonly request: string
  /** The negotiated websocket subprotocol; '' for none. */
  readonly protocol: string
  /** Sends whole websocket frames in one write. Past 1 MiB unread the connection is destroyed as too slow. */
  write(frames: readonly Buffer[]): void
  /** Bytes written but still buffered in this process. */
  readonly unsentBytes: number
  /**
   * Raises the backlog limit by `bytes` until the client has caught up, for example for a long list on
   * joining.
   */
  allowBacklog(bytes: number): void
  /** Resolves when nearly all written data has left this process, or when the connection is gone. */
  drained(): Promise<void>
  /** Stops reading until `resume`. Data already received is still delivered. */
  pause(): void
  resume(): void
  /** Sends what was written, then ends the connection: by a close frame with `code`, or without one (browsers: 1006). */
  end(code: number | null): void
  /** Ends the TCP connection at once. */
  destroy(): void
}

/** A door's callbacks for a connection. */
export interface SocketHandlers {
  /** `data` may be a view of a larger buffer. Text frames are not validated as UTF-8. */
  frame(data: Buffer, isBinary: boolean): void
  /**
   * If defined, it receives long or fragmented messages in chunks, and `frame` receives the rest. Only the
   * door buffers them then.
   */
  part?(data: Buffer): void
  /** Called once, whichever side ended the connection. */
  ended(how: Ending): void
}

/** What all connections of a process share. */
export type SocketDeps = {
  clock: () => number
  keepalive: Keepalive
  connectionLimits: ConnectionLimits
  /** The ping interval; undefined means the server's default. */
  pingMs?: number | undefined
  onSlow: (socket: Socket) => void
  onError: (error: unknown) => void
}

/** How many bytes a reader may be behind before it counts as slow. */
export const maxUnread = 1024 * 1024
const lingerMs = 2000
/** Larger writes are chunked, and interleaved with those of other sockets. */
const maxAtOnce = 16 * 1024
const chunkBytes = 64 * 1024
/** A timed ping waits behind all that is written. So a long write has pings in it, which a slow reader answers as it goes. */
const bytesPerPing = 2 * chunkBytes
/** Bytes processed from one client before yielding. Each frame counts as at least `minFrame`. */
const maxInTurn = 64 * 1024
const minFrame = 4 * 1024
const closeNormal = 1000
const closeWithoutCode = 1005
const closeBrokenProtocol = 1002

/** The class that `ws` instantiates for an upgrade. Once `live` is set, all events go there. */
export class Connection extends WebSocket {
  live: LiveSocket | null = null

  override emit(event: string | symbol, ...values: unknown[]): boolean {
    return this.live ? this.live.heard(event, values) : super.emit(event, ...values)
  }

  /**
   * `ws` calls this to answer the client's close frame, and without `data` on protocol errors. An exceeded limit gets
   * no close frame: after one, the stock page never reconnects.
   */
  override close(code?: number, data?: string | Buffer): void {
    const isAnswer = code === undefined || data !== undefined
    // Do not echo the client's reason: it may contain arbitrary bytes.
    if (isAnswer || code === closeBrokenProtocol) super.close(code)
    else this.terminate()
  }

  /** Starts the closing handshake from our side. */
  sendClose(code: number): void {
    super.close(code)
  }
}

type Backlog = { frames: Buffer[]; bytes: number; whenDone: (() => void)[] }

let lastId = 0

/** Allocates future connection ids from this node's range. */
export function numberConnections(node: number): void {
  lastId = Math.max(lastId, node * idsOfNode)
}

/**
 * A server-side `ws` connection. It bypasses the sender of `ws`, so that a frame built once serves every
 * socket. This is safe while compression is off, because `ws` then writes only control frames. To save memory
 * on thousands of idle sockets, it has no event listeners.
 */
export class LiveSocket implements Socket {
  readonly id = ++lastId
  readonly remote: string
  readonly request: string
  readonly protocol: string
  /** Clock times in whole milliseconds, because small integers need no heap allocation. */
  lastSeen: number
  pingAt = 0
  readonly #raw: Connection
  readonly #net: NetSocket
  readonly #deps: SocketDeps
  #handlers: SocketHandlers | null = null
  #open = true
  #allowance = 0
  /** Extra backlog allowance that takes effect with the next write. */
  #granted = 0
  #inTurn = 0
  #chunkedSincePing = 0
  /** A chunked write in progress and the frames queued behind it, or null. */
  #backlog: Backlog | null = null

  /** Construct it in the connection's 'open' event, and call `handle` in the same event. */
  constructor(raw: Connection, caller: { address: string; request: string }, deps: SocketDeps) {
    this.remote = caller.address
    this.request = caller.request
    this.protocol = raw.protocol
    this.#raw = raw
    this.#net = (raw as unknown as { _socket: NetSocket })._socket
    this.#deps = deps
    this.lastSeen = Math.trunc(deps.clock())
    raw.live = this
    deps.keepalive.add(this)
    deps.connectionLimits.opened(this.#net, this.remote)
    // Otherwise the adapter's listeners, added right after this call, would keep its request alive as long as the
    // connection.
    queueMicrotask(() => raw.removeAllListeners())
  }

  get unsentBytes(): number {
    return this.#net.writableLength + (this.#backlog?.bytes ?? 0)
  }

  handle(handlers: SocketHandlers): void {
    this.#handlers = handlers
    if (!handlers.part) return
    takeInParts(receiverOf(this.#raw), (data) => {
      this.lastSeen = Math.trunc(this.#deps.clock())
      if (this.#open) this.#guarded(() => this.#handlers?.part?.(data))
    })
  }

  get pingMs(): number | undefined {
    return this.#deps.pingMs
  }

  get isPaused(): boolean {
    return this.#raw.isPaused
  }

  pause(): void {
    this.#raw.pause()
  }

  resume(): void {
    // Time spent paused does not count against the client.
    this.lastSeen = Math.trunc(this.#deps.clock())
    this.#raw.resume()
  }

  write(frames: readonly Buffer[]): void {
    const raw = this.#raw
    // Even an empty write would count against the limit of writes in one turn.
    if (frames.length === 0 || !this.#open || raw.readyState !== raw.OPEN) return
    if (this.#tooSlow) return this.#cutSlow()
    // Apply the grant only now: the check above resets the allowance of a client that has caught up.
    this.#allowance += this.#granted
    this.#granted = 0
    let bytes = 0
    for (const { length } of frames) bytes += length
    const backlog = this.#backlog
    if (backlog) {
      backlog.frames.push(...frames)
      backlog.bytes += bytes
    } else if (bytes <= maxAtOnce && mayWriteNow()) writeTogether(this.#net, frames)
    else {
      this.#backlog = { frames: [...frames], bytes, whenDone: [] }
      scheduleWrite(this)
    }
  }

  /** Writes the next chunk. It must end on a frame boundary, because `ws` may write between chunks. */
  writeChunk(): { bytes: number; again: boolean } {
    const backlog = this.#backlog
    const net = this.#net
    if (!backlog || net.destroyed) return { bytes: 0, again: false }
    if (net.writableNeedDrain) {
      net.once('drain', () => scheduleWrite(this))
      return { bytes: 0, again: false }
    }
    const part: Buffer[] = []
    let bytes = 0
    while (bytes < chunkBytes) {
      const [first] = backlog.frames
      if (!first) break
      let end = bytes + first.length <= chunkBytes ? first.length : 0
      while (end < first.length && bytes + end < chunkBytes) end = frameEnd(first, end)
      part.push(end === first.length ? first : first.subarray(0, end))
      bytes += end
      if (end < first.length) backlog.frames[0] = first.subarray(end)
      else backlog.frames.shift()
    }
    backlog.bytes -= bytes
    writeTogether(this.#net, part)
    this.#chunkedSincePing += bytes
    if (this.#chunkedSincePing >= bytesPerPing) this.ping()
    if (backlog.frames.length > 0) return { bytes, again: true }
    this.#endBacklog()
    return { bytes, again: false }
  }

  #endBacklog(): void {
    const { whenDone = [] } = this.#backlog ?? {}
    this.#backlog = null
    for (const done of whenDone) done()
  }

  allowBacklog(bytes: number): void {
    this.#granted += bytes
  }

  async drained(): Promise<void> {
    const backlog = this.#backlog
    if (backlog) await new Promise<void>((resolve) => backlog.whenDone.push(resolve))
    if (this.#open) await untilDrained(this.#net)
  }

  end(code: number | null): void {
    if (!this.#open) return
    this.#open = false
    const end = (): void => {
      if (code === null) this.#net.end()
      else this.#raw.sendClose(code)
    }
    if (this.#backlog) this.#backlog.whenDone.push(end)
    else end()
    setTimeout(() => this.#raw.terminate(), lingerMs).unref()
  }

  destroy(): void {
    this.#open = false
    this.#raw.terminate()
  }

  ping(): void {
    this.#chunkedSincePing = 0
    if (this.#open && this.#raw.readyState === this.#raw.OPEN) writeTogether(this.#net, [pingFrame])
  }

  /** Handles a connection event. An error is always followed by 'close', which does the work. */
  heard(event: string | symbol, values: readonly unknown[]): true {
    if (event === 'close') this.#close(values[0] as number)
    else this.lastSeen = Math.trunc(this.#deps.clock())
    if (event !== 'close') this.#yieldAfter((values[0] as Buffer | undefined)?.length ?? 0)
    if (event === 'message') this.#receive(values[0] as Buffer, values[1] as boolean)
    // Pongs for a flood of pings pile up like any other unread output.
    else if (event === 'ping' && this.#tooSlow) this.#cutSlow()
    return true
  }

  /** One segment may hold ten thousand frames, so yield to the event loop after `maxInTurn` bytes. */
  #yieldAfter(bytes: number): void {
    this.#inTurn += Math.max(bytes, minFrame)
    const isEnough = this.#inTurn >= maxInTurn
    if (isEnough) this.#inTurn = 0
    receiverOf(this.#raw)._allowSynchronousEvents = !isEnough
  }

  #receive(data: Buffer, isBinary: boolean): void {
    if (this.#open) this.#guarded(() => this.#handlers?.frame(data, isBinary))
  }

  #close(code: number): void {
    this.#open = false
    this.#endBacklog()
    this.#deps.keepalive.remove(this)
    this.#deps.connectionLimits.closed(this.remote)
    const how = code === closeNormal || code === closeWithoutCode ? 'left' : 'lost'
    this.#guarded(() => this.#handlers?.ended(how))
  }

  get #tooSlow(): boolean {
    const unread = this.unsentBytes
    if (unread <= maxUnread) this.#allowance = 0
    return unread > maxUnread + this.#allowance
  }

  #cutSlow(): void {
    this.#deps.onSlow(this)
    this.#raw.terminate()
  }

  #guarded(handle: () => void): void {
    try {
      handle()
    } catch (error) {
      this.#deps.onError(error)
      this.#raw.terminate()
    }
  }
}
