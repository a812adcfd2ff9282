import {
  NotPublished,
  type Source,
  type SourceHandlers,
  type SourceMessage,
  type SourceOptions,
} from '../source.ts'
import type { SourceUrl } from '../../edge/network/bus-url.ts'

/**
 * `local:`: a bus within this process, for demonstrations, for tests, and for setups where only the door's own users
 * publish.
 */
export function openLocal(_url: SourceUrl, options: SourceOptions): Source {
  return new LocalSource(options)
}

class LocalSource implements Source {
  readonly #maxBodyBytes: number
  #handlers: SourceHandlers | null = null
  #isPaused = false
  /** What was published in this turn. */
  #batch: SourceMessage[] = []

  constructor({ maxBodyBytes }: SourceOptions) {
    this.#maxBodyBytes = maxBodyBytes
  }

  start(handlers: SourceHandlers): void {
    this.#handlers = handlers
    queueMicrotask(() => this.#handlers?.up(null))
  }

  pause(): void {
    this.#isPaused = true
  }

  resume(): void {
    this.#isPaused = false
    this.#flush()
  }

  /** Rejects while paused instead of buffering, so the publisher must retry. */
  async publish(topic: string, body: Buffer): Promise<void> {
    if (!this.#handlers) throw new NotPublished('the bus is closed', true)
    if (this.#isPaused) throw new NotPublished('readers cannot follow', true)
    if (body.length > this.#maxBodyBytes)
      throw new NotPublished(`the message has ${body.length} bytes; ${this.#maxBodyBytes} are allowed`, false)
    if (this.#batch.push({ topic, body, id: null, sequence: null }) === 1) setImmediate(() => this.#flush())
  }

  connections(): { up: number; wanted: number } {
    return { up: this.#handlers ? 1 : 0, wanted: 1 }
  }

  async stop(): Promise<void> {
    this.#handlers = null
  }

  #flush(): void {
    if (this.#isPaused || this.#batch.length === 0) return
    const batch = this.#batch
    this.#batch = []
    this.#handlers?.messages(batch)
  }
}
