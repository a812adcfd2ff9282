import { NotConfirmed, NotPublished } from '../source.ts'
import type { Endpoint } from '../../edge/network/bus-url.ts'
import { Dialer, type DialerHandlers } from './zmq-dialer.ts'

/** A message's timeout, covering both connection and confirmation. */
const timeoutMs = 5000
/** Limit of queued messages, and of data that the relay has not read yet, in bytes. */
const maxBytes = 16 * 1024 * 1024
/** An upper estimate of a message's memory overhead. */
const overheadBytes = 500

type Waiting = {
  readonly parts: readonly Buffer[]
  /** The number of the ping sent after it; null until it is sent. */
  ping: number | null
  readonly timer: NodeJS.Timeout
  readonly settle: (error: NotPublished | null) => void
}

/**
 * Publishes to a relay: a ZeroMQ subscriber that forwards what it receives. ZeroMQ has no acknowledgements,
 * but a pong proves that the peer has read everything before the ping.
 */
export class ZmqPublisher {
  readonly #dialer: Dialer
  /** In arrival order. */
  readonly #waiting = new Set<Waiting>()
  #waitingBytes = 0
  #pings = 0
  #isFlushing = false

  /** `trouble` is called with the relay's `host:port` and the error. */
  constructor(
    relay: Endpoint,
    { open, trouble }: Pick<DialerHandlers, 'open'> & { trouble: (place: string, reason: string) => void },
  ) {
    this.#dialer = new Dialer(relay, {
      open,
      ready: () => this.#flush(),
      failed: ({ error, isNew }) => {
        if (isNew) trouble(this.#dialer.place, error.message)
        this.#settle(
          ({ ping }) => ping !== null,
          'the connection was lost before the message bus has confirmed',
        )
      },
    })
  }

  start(): void {
    void this.#dialer.dial()
  }

  tick(): void {
    this.#dialer.tick()
  }

  /** @throws NotPublished */
  publish(topic: string, body: Buffer): Promise<void> {
    return new Promise((resolve, reject) => {
      const parts = [Buffer.from(topic), body]
      const bytes = overheadBytes + body.length
      if (this.#waitingBytes + bytes > maxBytes)
        return reject(new NotPublished('too much waits for the message bus', true))
      this.#waitingBytes += bytes
      const waiting: Waiting = {
        parts,
        ping: null,
        timer: setTimeout(
          () => this.#settle((one) => one === waiting, 'the message bus has not confirmed'),
          timeoutMs,
        ),
        settle: (error) => {
          this.#waitingBytes -= bytes
          if (error) reject(error)
          else resolve()
        },
      }
      this.#waiting.add(waiting)
      if (this.#isFlushing) return
      this.#isFlushing = true
      setImmediate(() => this.#flush())
    })
  }

  /** Called when the peer has read everything sent before this ping. */
  confirmed(context: string): void {
    const confirmed = Number(context)
    this.#settle(({ ping }) => ping !== null && ping <= confirmed, null)
  }

  close(): void {
    this.#dialer.close()
    this.#settle(() => true, 'the source is closed')
  }

  /** Sends one turn's messages as a batch, confirmed by one ping. */
  #flush(): void {
    this.#isFlushing = false
    const { connection } = this.#dialer
    if (!connection?.isReady || connection.unsentBytes > maxBytes) return
    const ping = ++this.#pings
    const messages = []
    for (const waiting of this.#waiting) {
      if (waiting.ping !== null) continue
      waiting.ping = ping
      messages.push(waiting.parts)
    }
    if (!connection.send(messages, String(ping))) this.confirmed(String(ping))
  }

  #settle(isMeant: (waiting: Waiting) => boolean, reason: string | null): void {
    for (const waiting of this.#waiting) {
      if (!isMeant(waiting)) continue
      this.#waiting.delete(waiting)
      clearTimeout(waiting.timer)
      waiting.settle(reason === null ? null : new NotConfirmed(reason))
    }
  }
}
