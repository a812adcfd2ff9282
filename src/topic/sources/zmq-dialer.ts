import { lookup } from 'node:dns/promises'
import { connect, type Socket } from 'node:net'
import pLimit from 'p-limit'
import { describePlace } from '../../edge/network/place.ts'
import { turn } from '../../edge/process/turns.ts'
import type { Endpoint } from '../../edge/network/bus-url.ts'
import type { ZmqConnection } from './zmq-connection.ts'
import { ZmtpError, type ZmtpFault } from './zmtp-error.ts'

/** The bounds of the reconnect backoff. */
const retryMs = { min: 100, max: 5000 } as const
/** A peer that refuses us, or speaks another protocol, is retried less often. */
const minRetryMs: Readonly<Record<ZmtpFault, number>> = { left: 0, broken: 0, refused: 5000, old: 60_000 }

/**
 * Limits concurrent DNS lookups. They share four threads with file I/O, which hundreds of slow, dead names
 * would block.
 */
const lookups = pLimit(2)

/** A connection's lifecycle callbacks. */
export type ConnectionEvents = Readonly<{ ready(): void; ended(error: ZmtpError): void }>

export type DialerHandlers = Readonly<{
  /** Wraps a socket that is still connecting. */
  open(socket: Socket, events: ConnectionEvents): ZmqConnection
  /** `isAgain` means that this is a reconnect, so messages may have been missed. */
  ready(isAgain: boolean): void
  /** Reports a failure, which will be retried. `isNew` means that the reason differs from the last one. */
  failed(failure: Readonly<{ error: ZmtpError; wasReady: boolean; isNew: boolean }>): void
}>

/** Maintains a connection to one endpoint, reconnecting forever. */
export class Dialer {
  readonly #endpoint: Endpoint
  readonly #handlers: DialerHandlers
  #connection: ZmqConnection | null = null
  #timer: NodeJS.Timeout | null = null
  #retryMs: number = retryMs.min
  #attempts = 0
  #reason: string | null = null
  #isLost = false
  #isClosed = false

  constructor(endpoint: Endpoint, handlers: DialerHandlers) {
    this.#endpoint = endpoint
    this.#handlers = handlers
  }

  /** The endpoint, formatted for messages. */
  get place(): string {
    return describePlace(this.#endpoint)
  }

  /** Null while there is no connection. It may not be ready yet. */
  get connection(): ZmqConnection | null {
    return this.#connection
  }

  /** Whether any attempt has failed, or any connection has ended. */
  get hasFailed(): boolean {
    return this.#attempts > 0
  }

  async dial(): Promise<void> {
    const { host, port } = this.#endpoint
    let addresses: { address: string }[]
    try {
      addresses = await lookups(async () => (this.#isClosed ? [] : lookup(host, { all: true })))
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException
      return this.#ended(
        new ZmtpError('broken', `the name of the message bus cannot be looked up: ${code ?? String(error)}`),
        false,
      )
    }
    // Pace the connects: hundreds at once would block the event loop.
    await turn()
    if (this.#isClosed) return
    // Addresses are tried in turn, because one may be dead.
    const { address } = addresses[this.#attempts % addresses.length] ?? { address: host }
    let isReady = false
    this.#connection = this.#handlers.open(connect({ host: address, port }), {
      ready: () => {
        isReady = true
        this.#handlers.ready(this.#isLost)
        this.#isLost = false
      },
      ended: (error) => this.#ended(error, isReady),
    })
  }

  /** Call this at the interval given by `tickMsOf`. */
  tick(): void {
    this.#connection?.tick()
    if (!this.#connection?.isReady) return
    // The connection has survived until a tick, so reset the backoff.
    this.#retryMs = retryMs.min
    this.#reason = null
  }

  close(): void {
    this.#isClosed = true
    if (this.#timer) clearTimeout(this.#timer)
    this.#connection?.close()
    this.#connection = null
  }

  #ended(error: ZmtpError, wasReady: boolean): void {
    this.#connection = null
    if (this.#isClosed) return
    this.#attempts++
    if (wasReady) this.#isLost = true
    const isNew = error.message !== this.#reason
    this.#reason = error.message
    const wait = Math.max(this.#retryMs, minRetryMs[error.fault])
    this.#retryMs = Math.min(this.#retryMs * 2, retryMs.max)
    this.#timer = setTimeout(() => void this.dial(), wait * (0.75 + Math.random() / 2))
    this.#handlers.failed({ error, wasReady, isNew })
  }
}
