/**
 * The connection for publishing, opened on first use and again after it has ended. What a client publishes can make a
 * broker close or block a connection, so it never goes over the one that all readers depend on.
 */
export class PublishingConnection<Connection extends { close(): unknown }> {
  readonly #open: (ended: () => void) => Promise<Connection>
  #current: Promise<Connection> | null = null
  #isClosed = false

  /** `open` calls `ended` when its connection has ended. */
  constructor(open: (ended: () => void) => Promise<Connection>) {
    this.#open = open
  }

  get(): Promise<Connection> {
    if (this.#isClosed) return Promise.reject(new Error('the connection has ended'))
    if (this.#current) return this.#current
    const ended = (): void => {
      if (this.#current === opening) this.#current = null
    }
    const opening = this.#open(ended)
    opening.catch(ended)
    return (this.#current = opening)
  }

  close(): void {
    this.#isClosed = true
    this.#current?.then((connection) => connection.close()).catch(() => undefined)
  }
}

/** The most topics whose accepted size is remembered. */
const maxKnown = 1000

/**
 * Orders publications for a broker that refuses one by closing the connection or channel, which also fails all that are
 * sent with it. A publication is sent alone, unless the broker has accepted one of that size on the same topic.
 */
export class PublishingQueue {
  /** How many publications may be unconfirmed at a time. */
  maxUnconfirmed = Infinity
  readonly #waitMs: number
  readonly #accepted = new Map<string, number>()
  readonly #unconfirmed = new Set<Promise<unknown>>()
  #turn: Promise<unknown> = Promise.resolve()

  /** A publication that has waited for `waitMs` is not sent: its publisher has been told of a failure by then. */
  constructor(waitMs: number) {
    this.#waitMs = waitMs
  }

  /** Calls `send` in the publication's turn. If it is alone, nothing else can have caused a refusal. */
  add(topic: string, bytes: number, send: (isAlone: boolean) => Promise<void>): Promise<void> {
    const deadline = performance.now() + this.#waitMs
    return new Promise((resolve, reject) => {
      const take = async (): Promise<void> => {
        const isAlone = (): boolean => bytes > (this.#accepted.get(topic) ?? -1)
        while (this.#unconfirmed.size >= (isAlone() ? 1 : this.maxUnconfirmed))
          await Promise.race(this.#unconfirmed)
        if (performance.now() > deadline) return reject(new Error('the message bus is busy'))
        const wasAlone = isAlone()
        const settled = this.#remember(topic, bytes, send(wasAlone))
          .then(resolve, reject)
          .finally(() => this.#unconfirmed.delete(settled))
        this.#unconfirmed.add(settled)
        if (wasAlone) await settled
      }
      this.#turn = this.#turn.then(take).catch(reject)
    })
  }

  async #remember(topic: string, bytes: number, sent: Promise<void>): Promise<void> {
    try {
      await sent
    } catch (error) {
      // The broker's rules may have changed.
      this.#accepted.delete(topic)
      throw error
    }
    if (this.#accepted.size >= maxKnown) this.#accepted.clear()
    this.#accepted.set(topic, Math.max(bytes, this.#accepted.get(topic) ?? 0))
  }
}
