import { type PackedError, packError, unpackError } from './errors.ts'

/** The functions that one thread offers to another. Their arguments and results are plain data. */
export type Offer = Readonly<Record<string, (...args: never[]) => unknown>>

/** A call without an `id` gets no reply. */
type Call = Readonly<{ id?: number; name: string; args: unknown[] }>
type Reply = Readonly<{ id: number; result?: unknown; error?: PackedError }>

type Port = {
  postMessage(message: unknown): void
  on(event: 'message', listener: (message: Call | Reply) => void): unknown
}

/** One end of the connection between two threads. Each can call what the other offers, and calls begin in their order. */
export class Channel<Theirs extends Offer> {
  readonly #port: Port
  readonly #own: Offer
  readonly #waiting = new Map<number, { resolve: (result: never) => void; reject: (error: Error) => void }>()
  #lastId = 0
  #closedBy: Error | null = null

  constructor(port: Port, own: Offer) {
    this.#port = port
    this.#own = own
    port.on('message', (message) => ('name' in message ? void this.#answer(message) : this.#settle(message)))
  }

  call<Name extends keyof Theirs & string>(
    name: Name,
    ...args: Parameters<Theirs[Name]>
  ): Promise<Awaited<ReturnType<Theirs[Name]>>> {
    return new Promise((resolve, reject) => {
      if (this.#closedBy) throw this.#closedBy
      const id = ++this.#lastId
      this.#post({ id, name, args })
      this.#waiting.set(id, { resolve, reject })
    })
  }

  /** Calls a function that has no result and does not fail. */
  tell<Name extends keyof Theirs & string>(name: Name, ...args: Parameters<Theirs[Name]>): void {
    this.#post({ name, args })
  }

  /** Fails all calls, present and future. */
  close(error: Error): void {
    this.#closedBy ??= error
    for (const { reject } of this.#waiting.values()) reject(error)
    this.#waiting.clear()
  }

  #post(message: Call | Reply): void {
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread is no window
    if (!this.#closedBy) this.#port.postMessage(message)
  }

  async #answer({ id, name, args }: Call): Promise<void> {
    try {
      const offered = this.#own[name]
      if (!offered) throw new Error(`this thread does not offer ${name}`)
      const result = await offered(...(args as never[]))
      if (id !== undefined) this.#post({ id, result })
    } catch (error) {
      if (id === undefined) throw error
      this.#post({ id, error: packError(error) })
    }
  }

  #settle({ id, result, error }: Reply): void {
    const waiting = this.#waiting.get(id)
    this.#waiting.delete(id)
    if (error) waiting?.reject(unpackError(error))
    else waiting?.resolve(result as never)
  }
}
