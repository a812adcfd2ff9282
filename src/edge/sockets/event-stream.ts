import type { ServerResponse } from 'node:http'
import type { Socket as NetSocket } from 'node:net'
import type { HttpBindings } from '@hono/node-server'
import type { Context } from 'hono'
import type { ConnectionLimits } from '../http/connection-limits.ts'
import type { Log } from '../log/log.ts'
import {
  mayWriteNow,
  type ChunkWriter,
  scheduleWrite,
  untilDrained,
  writeTogether,
} from './write-scheduler.ts'
import type { Caller } from '../http/remote.ts'
import { maxUnread } from './socket.ts'

const chunkBytes = 64 * 1024
const lingerMs = 2000

export type EventStreamDeps = Readonly<{
  connectionLimits: ConnectionLimits
  /** Called when the stream is dropped because its reader is too slow. */
  onSlow: (stream: EventStream) => void
  /** Called once, whichever side ended the stream. */
  ended: () => void
}>

export const eventHeaders = {
  'content-type': 'text/event-stream; charset=utf-8',
  'cache-control': 'no-store',
  // Otherwise nginx would buffer the events.
  'x-accel-buffering': 'no',
} as const

/**
 * Answers a request with server-sent events. Returns null if the request is pipelined behind another, or the
 * client has disconnected.
 */
export function openEventStream(
  c: Context,
  headers: Readonly<Record<string, string>>,
  {
    connectionLimits,
    callerOf,
    log,
  }: { connectionLimits: ConnectionLimits; callerOf: (c: Context) => Caller; log: Log },
  ended: () => void,
): EventStream | null {
  const { outgoing } = c.env as HttpBindings
  if (!outgoing.socket || outgoing.socket.destroyed) return null
  return new EventStream(outgoing, { ...headers, ...eventHeaders }, callerOf(c), {
    connectionLimits,
    onSlow: ({ remote, request }) => log({ level: 'warn', event: 'slowReader', address: remote, request }),
    ended,
  })
}

/**
 * An open-ended response of server-sent events. It writes to the socket without chunked encoding, so that all
 * clients can share the same bytes. It counts against the websocket limits.
 */
export class EventStream implements ChunkWriter {
  readonly remote: string
  readonly request: string
  readonly #net: NetSocket
  readonly #deps: EventStreamDeps
  readonly #waiting: Buffer[] = []
  #waitingBytes = 0
  #whenFlushed: (() => void)[] = []
  #open = true

  /** `response` must not have been written to. Its headers are sent at once. */
  constructor(
    response: ServerResponse,
    headers: Readonly<Record<string, string>>,
    caller: Caller,
    deps: EventStreamDeps,
  ) {
    this.remote = caller.address
    this.request = caller.request
    this.#deps = deps
    this.#net = response.socket as NetSocket
    const { connectionLimits } = deps
    response.useChunkedEncodingByDefault = false
    response.writeHead(200, { ...headers, connection: 'close' })
    response.flushHeaders()
    connectionLimits.opened(this.#net, this.remote)
    this.#net.setNoDelay(true)
    // Further requests on this connection could never be answered, and would pile up.
    this.#net.on('data', () => this.destroy())
    this.#net.once('close', () => {
      this.#open = false
      this.#endBacklog()
      connectionLimits.closed(this.remote)
      deps.ended()
    })
  }

  get unsentBytes(): number {
    return this.#net.writableLength + this.#waitingBytes
  }

  write(frames: readonly Buffer[]): void {
    if (frames.length === 0 || !this.#open) return
    if (this.unsentBytes > maxUnread) {
      this.#deps.onSlow(this)
      return this.destroy()
    }
    if (this.#waiting.length === 0 && mayWriteNow()) return writeTogether(this.#net, frames)
    if (this.#waiting.length === 0) scheduleWrite(this)
    this.#waiting.push(...frames)
    for (const { length } of frames) this.#waitingBytes += length
  }

  writeChunk(): { bytes: number; again: boolean } {
    const net = this.#net
    if (net.destroyed) return { bytes: 0, again: false }
    if (net.writableNeedDrain) {
      net.once('drain', () => scheduleWrite(this))
      return { bytes: 0, again: false }
    }
    let bytes = 0
    let count = 0
    while (bytes < chunkBytes && count < this.#waiting.length) bytes += this.#waiting[count++]?.length ?? 0
    this.#waitingBytes -= bytes
    writeTogether(this.#net, this.#waiting.splice(0, count))
    if (this.#waiting.length > 0) return { bytes, again: true }
    this.#endBacklog()
    return { bytes, again: false }
  }

  async drained(): Promise<void> {
    if (this.#waiting.length > 0) await new Promise<void>((resolve) => this.#whenFlushed.push(resolve))
    if (this.#open) await untilDrained(this.#net)
  }

  /** Sends what was written, then ends the connection. Event streams have no close codes. */
  end(_code?: number | null): void {
    if (!this.#open) return
    this.#open = false
    if (this.#waiting.length > 0) this.#whenFlushed.push(() => this.#net.end())
    else this.#net.end()
    setTimeout(() => this.#net.destroy(), lingerMs).unref()
  }

  destroy(): void {
    this.#open = false
    this.#net.destroy()
  }

  #endBacklog(): void {
    const done = this.#whenFlushed
    this.#whenFlushed = []
    for (const call of done) call()
  }
}
