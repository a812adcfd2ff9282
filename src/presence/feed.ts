import type { PresenceEvent } from './store/store.ts'

export type LogReaderDeps = Readonly<{
  domain: string
  /** The last event that the consumer already has. */
  after: number
  /** Reads the stored events after `after`, in order. */
  read: (domain: string, after: number) => Promise<readonly PresenceEvent[]>
  /** Gets each event once, in order. */
  take: (events: readonly PresenceEvent[]) => void
  /** Backpressure: resolves when the consumer can take more. */
  ready?: () => Promise<void>
  /** Called if the feed closes before the reader does. */
  ended?: () => void
  onError: (error: unknown) => void
}>

/** Follows a domain's log from a given event. */
export class LogReader {
  readonly #deps: LogReaderDeps
  #at: number
  #isReading = false
  #isAsked = false
  #closed = false

  constructor(deps: LogReaderDeps) {
    this.#deps = deps
    this.#at = deps.after
  }

  get domain(): string {
    return this.#deps.domain
  }

  /** Offers newly committed events. If they are not the next in sequence, the log is read instead. */
  offer(events: readonly PresenceEvent[]): void {
    if (this.#isReading || events[0]?.seq !== this.#at + 1) return this.poke()
    this.#take(events)
  }

  /** Checks the log for new events. */
  poke(): void {
    this.#isAsked = true
    if (!this.#isReading) void this.#read()
  }

  /** Stops delivering events. */
  close(): void {
    this.#closed = true
  }

  /** Like `close`, but also notifies the consumer. */
  end(): void {
    this.close()
    this.#deps.ended?.()
  }

  #take(events: readonly PresenceEvent[]): void {
    this.#at = events.at(-1)?.seq ?? this.#at
    if (!this.#closed) this.#deps.take(events)
  }

  async #read(): Promise<void> {
    const { domain, read, ready, onError } = this.#deps
    this.#isReading = true
    try {
      while (this.#isAsked && !this.#closed) {
        this.#isAsked = false
        await ready?.()
        const events = await read(domain, this.#at)
        if (events.length === 0) continue
        this.#take(events)
        // There may be more events than one read returns.
        this.#isAsked = true
      }
    } catch (error) {
      onError(error)
    } finally {
      this.#isReading = false
    }
  }
}

const lookEveryMs = 2000

/** Distributes committed events to this process's log readers. */
export class Feed {
  readonly #readers = new Set<LogReader>()
  #timer: NodeJS.Timeout | null = null

  /** Starts following the log. Returns the function that stops it. */
  follow(deps: LogReaderDeps): () => void {
    const reader = new LogReader(deps)
    this.#readers.add(reader)
    // Poll as a fallback for lost bus messages and commits with an unknown outcome.
    this.#timer ??= setInterval(() => this.poke(), lookEveryMs)
    reader.poke()
    return () => {
      reader.close()
      this.#readers.delete(reader)
      if (this.#readers.size === 0) this.#rest()
    }
  }

  /** These events of one domain have just been stored. */
  offer(events: readonly PresenceEvent[]): void {
    for (const reader of this.#readers) if (reader.domain === events[0]?.domain) reader.offer(events)
  }

  poke(): void {
    for (const reader of this.#readers) reader.poke()
  }

  close(): void {
    for (const reader of Array.from(this.#readers)) reader.end()
    this.#readers.clear()
    this.#rest()
  }

  #rest(): void {
    if (this.#timer) clearInterval(this.#timer)
    this.#timer = null
  }
}
