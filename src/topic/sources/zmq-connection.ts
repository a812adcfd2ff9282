import type { Socket } from 'node:net'
import type { SourceFault } from '../source.ts'
import { coalesceReads } from './coalesce-reads.ts'
import { ZmtpError } from './zmtp-error.ts'
import { type ZmtpOptions, ZmtpPeer } from './zmtp.ts'

/** A connection's callbacks. None is called after `ended`. */
export type ConnectionHandlers = Readonly<{
  ready(): void
  /** The parts of each message from one read. */
  messages(batch: readonly (readonly Buffer[])[]): void
  dropped(fault: SourceFault, count: number): void
  pong(context: string): void
  ended(error: ZmtpError): void
}>

/** How long a peer may be silent during the handshake. */
const handshakeMs = 5000
/** Ticks of silence before a ping, and before closing the connection. */
const silentTicks = { ping: 10, end: 30 } as const
const maxUnsentBytes = 1024 * 1024

export type ConnectionOptions = ZmtpOptions & Readonly<{ pingMs: number; subscription: Buffer | null }>

/** The interval at which `tick` must be called so that peers are pinged after `pingMs` of silence. */
export const tickMsOf = (pingMs: number): number => pingMs / silentTicks.ping

/**
 * A TCP connection to a ZeroMQ peer, including the handshake. Silence is counted in calls of `tick`, so time
 * does not count while this process is blocked.
 */
export class ZmqConnection {
  readonly #socket: Socket
  readonly #peer: ZmtpPeer
  readonly #handlers: ConnectionHandlers
  #phase: 'opening' | 'ready' | 'ended' = 'opening'
  #quietTicks = 0
  readonly #handshakeTicks: number
  #isPaused = false
  /** The messages from the current read. */
  #batch: (readonly Buffer[])[] = []
  readonly #dropped = { large: 0, parts: 0 }

  /** With a subscription, the connection is ready once the peer has received it. */
  constructor(socket: Socket, options: ConnectionOptions, handlers: ConnectionHandlers) {
    this.#socket = socket
    this.#handshakeTicks = Math.ceil(handshakeMs / tickMsOf(options.pingMs))
    this.#handlers = handlers
    this.#peer = new ZmtpPeer(options, {
      ready: () => this.#greeted(options.subscription),
      message: (parts) => {
        this.#begin()
        this.#batch.push(parts)
      },
      dropped: (fault) => {
        this.#dropped[fault]++
      },
      pong: (context) => {
        this.#begin()
        handlers.pong(context)
      },
    })
    socket.setNoDelay(true)
    socket.setKeepAlive(true, 60_000)
    socket.on('data', (chunk: Buffer) => this.#received(chunk))
    coalesceReads(socket)
    socket.on('error', (error) =>
      this.#end(new ZmtpError('broken', `the message bus cannot be reached: ${error.message}`)),
    )
    socket.on('close', () => this.#end(this.#peer.closed()))
    this.#peer.greet()
    this.#flush()
  }

  get isReady(): boolean {
    return this.#phase === 'ready'
  }

  /** Bytes buffered for the peer. */
  get unsentBytes(): number {
    return this.#socket.writableLength
  }

  /**
   * Sends messages in one write; the connection must be ready. Returns whether `pong` will confirm them with
   * `context`. Older peers do not answer pings.
   */
  send(messages: readonly (readonly Buffer[])[], context: string): boolean {
    for (const parts of messages) this.#peer.send(...parts)
    const { answersPings } = this.#peer
    if (answersPings) this.#peer.ping(context)
    this.#flush()
    return answersPings
  }

  pause(): void {
    this.#isPaused = true
    this.#socket.pause()
  }

  resume(): void {
    this.#isPaused = false
    this.#quietTicks = 0
    this.#socket.resume()
  }

  tick(): void {
    // A paused socket is not read, so its silence means nothing.
    if (this.#isPaused || this.#phase === 'ended') return
    this.#quietTicks++
    if (this.#phase === 'opening') {
      if (this.#quietTicks >= this.#handshakeTicks)
        this.#end(new ZmtpError('broken', 'the message bus does not answer'))
    } else if (this.#peer.answersPings) {
      if (this.#quietTicks >= silentTicks.end)
        this.#end(new ZmtpError('broken', 'the message bus has gone silent'))
      else if (this.#quietTicks % silentTicks.ping === 0) this.send([], '')
    }
  }

  /** Closes the connection without calling `ended`. */
  close(): void {
    this.#phase = 'ended'
    this.#socket.destroy()
  }

  #greeted(subscription: Buffer | null): void {
    if (subscription) this.#peer.send(subscription)
    if (subscription && this.#peer.answersPings) this.#peer.ping('')
    else this.#begin()
  }

  #begin(): void {
    if (this.#phase !== 'opening') return
    this.#phase = 'ready'
    this.#handlers.ready()
  }

  #received(chunk: Buffer): void {
    if (this.#phase === 'ended') return
    this.#quietTicks = 0
    let failure: ZmtpError | null = null
    try {
      this.#peer.receive(chunk)
    } catch (error) {
      if (!(error instanceof ZmtpError)) throw error
      failure = error
    }
    this.#deliver()
    this.#flush()
    if (this.unsentBytes > maxUnsentBytes)
      failure ??= new ZmtpError('broken', 'the message bus does not read what it is answered')
    if (failure) this.#end(failure)
  }

  #deliver(): void {
    const batch = this.#batch
    if (batch.length > 0) {
      this.#batch = []
      this.#handlers.messages(batch)
    }
    for (const fault of ['large', 'parts'] as const) {
      const count = this.#dropped[fault]
      this.#dropped[fault] = 0
      if (count > 0) this.#handlers.dropped(fault, count)
    }
  }

  #flush(): void {
    const out = this.#peer.takeOut()
    if (out.length === 0 || this.#phase === 'ended') return
    this.#socket.write(out)
  }

  #end(error: ZmtpError): void {
    if (this.#phase === 'ended') return
    this.#phase = 'ended'
    // A refused peer gets the reason first; a silent one might never read what is pending.
    if (error.fault === 'refused') this.#socket.destroySoon()
    else this.#socket.destroy()
    this.#handlers.ended(error)
  }
}
