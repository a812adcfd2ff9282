import { createServer, type Server, type Socket } from 'node:net'
import { LogThrottle } from '../../edge/log/log-throttle.ts'
import type { ZmqConnection } from './zmq-connection.ts'
import type { ConnectionEvents } from './zmq-dialer.ts'

const maxGuests = 1000
const retryMs = 5000
/** Refusals are reported at most this often, because anybody can cause them. */
const refusalsEveryMs = 60_000

export type ListenerHandlers = Readonly<{
  /** Wraps an accepted socket. */
  open(socket: Socket, events: ConnectionEvents): ZmqConnection
  listening(): void
  /** `isAgain` means that a peer was lost earlier, and this may be its reconnect. */
  ready(isAgain: boolean): void
  /** Called when a peer is lost. One that closes cleanly has sent everything, and does not count. */
  lost(): void
  /** Listening failed, or peers were refused. The listener keeps going. */
  failed(reason: string): void
}>

/** Accepts incoming peer connections. */
export class Listener {
  readonly #address: Readonly<{ host: string; port: number }>
  readonly #handlers: ListenerHandlers
  readonly #server: Server
  readonly #guests = new Set<ZmqConnection>()
  #timer: NodeJS.Timeout | null = null
  readonly #refusals: LogThrottle
  #isLost = false
  #isClosed = false

  constructor(
    address: Readonly<{ host: string; port: number }>,
    clock: () => number,
    handlers: ListenerHandlers,
  ) {
    this.#address = address
    this.#refusals = new LogThrottle(refusalsEveryMs, clock)
    this.#handlers = handlers
    this.#server = createServer((socket) => this.#connected(socket))
    this.#server.on('listening', () => (this.#isClosed ? this.#server.close() : handlers.listening()))
    this.#server.on('error', (error) => this.#failed(error))
  }

  get isListening(): boolean {
    return this.#server.listening
  }

  get connections(): Iterable<ZmqConnection> {
    return this.#guests
  }

  listen(): void {
    const { host, port } = this.#address
    this.#server.listen(host === '' ? { port } : { host, port })
  }

  /** Call this at the interval given by `tickMsOf`. */
  tick(): void {
    for (const guest of this.#guests) guest.tick()
  }

  async close(): Promise<void> {
    this.#isClosed = true
    if (this.#timer) clearTimeout(this.#timer)
    for (const guest of this.#guests) guest.close()
    if (this.isListening) await new Promise((resolve) => this.#server.close(resolve))
  }

  #connected(socket: Socket): void {
    if (this.#guests.size >= maxGuests) {
      socket.destroy()
      return this.#refused(`${maxGuests} are connected already`)
    }
    let isReady = false
    const guest = this.#handlers.open(socket, {
      ready: () => {
        isReady = true
        this.#handlers.ready(this.#isLost)
        this.#isLost = false
      },
      ended: ({ fault, message }) => {
        this.#guests.delete(guest)
        if (!isReady) this.#refused(message)
        if (!isReady || fault === 'left') return
        this.#isLost = true
        this.#handlers.lost()
      },
    })
    this.#guests.add(guest)
  }

  #refused(reason: string): void {
    const count = this.#refusals.record()
    if (count !== null) this.#handlers.failed(`could not connect: ${count}, the last because ${reason}`)
  }

  #failed(error: Error): void {
    if (this.isListening || this.#isClosed) return
    this.#timer = setTimeout(() => this.listen(), retryMs)
    this.#handlers.failed(`nobody can connect: ${error.message}`)
  }
}
