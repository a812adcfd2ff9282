import { wallNow } from '../../kit/clock.ts'
import { Line } from '../../kit/line.ts'
import { hasExpired } from '../filter.ts'
import type * as api from './api.ts'
import { Repeats } from './repeats.ts'
import {
  type Arrival,
  chooseTransport,
  type Connection,
  connectByEvents,
  connectByWebSocket,
  type Ending,
  type Received,
  type Replay,
  type Transport,
} from './transports.ts'

/** What the module's client and the page each add to a reader. */
export type ReaderDeps = {
  parse: (json: string) => unknown
  changed: (state: api.State, before: api.State) => void
  received: (message: Received) => void
  /** Messages may be lost for good. */
  missed: () => void
  /** The server's words for a pattern that it refuses. */
  refused: (text: string) => void
  answered?: (answer: Arrival & { type: 'answer' }) => void
  /** Called when the cursor moves. */
  moved?: (cursor: string) => void
  /** Whether the next connection shall leave out what was missed. */
  skipsBacklog?: () => boolean
}

/** One connection to the topics at a time, of either transport. It resumes at its cursor, and leaves repeats out. */
export class Reader {
  state: api.State = { phase: 'connecting' }
  cursor: string | null
  transport: Transport = 'websocket'
  readonly #options: api.Options & { url: string }
  readonly #deps: ReaderDeps
  readonly #line: Line
  readonly #worked = new Set<Transport>()
  #repeats = new Repeats()
  #patterns: readonly string[]
  #connection: Connection | null = null
  #token: string | null = null
  /** What this connection has said before its join. */
  #told = { topics: [] as readonly string[], isSourceUp: true }

  constructor(options: api.Options & { url: string }, deps: ReaderDeps) {
    this.#options = options
    this.#deps = deps
    this.#patterns = options.topics ?? []
    this.cursor = options.after ?? null
    this.#line = new Line(() => this.#open(), {
      closed: () => {
        this.#line.retry()
        this.#change({ phase: 'waiting' })
      },
      // Unsubscribing from nothing has no effect, but is acknowledged.
      ping: () => this.say({ type: 'unsubscribe', id: 'alive', topics: [] }),
      // Server-sent events rely on the next tick.
      canPing: () => this.transport === 'websocket',
    })
  }

  start(): void {
    this.#line.start()
  }

  follow(topics: readonly string[], after = this.cursor): void {
    if (after !== this.cursor) this.#repeats = new Repeats()
    this.#patterns = topics
    this.cursor = after
    this.#line.restart()
  }

  /** Connects anew, by websocket first. */
  tryWebSocket(): void {
    this.#worked.clear()
    this.#line.restart()
  }

  /** Sends a command, if the transport allows it. */
  say(command: object): void {
    this.#connection?.say?.(command)
  }

  retryNow(): void {
    this.#line.retryNow()
  }

  end(ending: api.Ending): void {
    if (this.state.phase === 'ended') return
    this.#line.end()
    this.#change({ phase: 'ended', ending })
  }

  #open(): { close: () => void } {
    const mayFallBack = typeof EventSource === 'function' && this.#patterns.length > 0
    this.transport = mayFallBack ? chooseTransport(this.#line.failures, this.#worked) : 'websocket'
    if (this.cursor !== null && this.#deps.skipsBacklog?.()) {
      this.cursor = null
      this.#deps.missed()
    }
    this.#told = { topics: [], isSourceUp: true }
    this.#change({ phase: 'connecting' })
    let isClosed = false
    this.#connection = null
    const connect = async (): Promise<void> => {
      const { url, token = null } = this.#options
      const given = typeof token === 'function' ? await token() : token
      if (isClosed) return
      this.#token = given
      const open = this.transport === 'websocket' ? connectByWebSocket : connectByEvents
      const { parse } = this.#deps
      const request = { url, patterns: this.#patterns, after: this.cursor, token: given, parse }
      this.#connection = open(request, (arrival) => this.#heard(arrival))
    }
    connect().catch(() => isClosed || this.#line.lose())
    return {
      close: () => {
        isClosed = true
        this.#connection?.close()
      },
    }
  }

  #heard(arrival: Arrival): void {
    if (arrival.type !== 'away' && arrival.type !== 'ended') this.#line.heard()
    switch (arrival.type) {
      case 'message':
        return this.#received(arrival.message)
      case 'tick':
        return this.#goOnFrom(arrival.cursor)
      case 'sign':
        return
      case 'served':
        return this.#tell({ topics: arrival.patterns })
      case 'joined':
        return this.#joined(arrival.replay)
      case 'source':
        if (arrival.hasGap) this.#deps.missed()
        return this.#tell({ isSourceUp: arrival.isUp })
      case 'answer':
        return this.#deps.answered?.(arrival)
      case 'refusal':
        return this.#deps.refused(arrival.text)
      case 'away':
        this.#line.away()
        return this.#change({ phase: 'waiting' })
      case 'ended':
        return this.#ended(arrival.ending)
    }
  }

  #received(message: Received): void {
    this.#goOnFrom(message.cursor)
    if (this.#repeats.isNew(message.cursor)) this.#deps.received(message)
  }

  #goOnFrom(cursor: string): void {
    // Before the replay, the server's cursor is its own position, not this reader's.
    if (this.state.phase !== 'online' && this.cursor !== null) return
    this.cursor = cursor
    this.#deps.moved?.(cursor)
  }

  #tell(news: Partial<{ topics: readonly string[]; isSourceUp: boolean }>): void {
    this.#told = { ...this.#told, ...news }
    if (this.state.phase === 'online') this.#change({ phase: 'online', ...this.#told })
  }

  #joined(replay: Replay): void {
    this.#worked.add(this.transport)
    this.#line.joined()
    if (replay === 'overlap' || replay === 'gap') this.#repeats.expect()
    this.#change({ phase: 'online', ...this.#told })
    if (replay === 'gap') this.#deps.missed()
  }

  #ended(ending: Ending): void {
    const isLate = ending === 'expired' || (ending === 'token' && hasExpired(this.#token ?? '', wallNow()))
    if (ending === 'lost' || (isLate && typeof this.#options.token === 'function')) this.#line.lose()
    else this.end(isLate ? 'expired' : ending)
  }

  #change(state: api.State): void {
    const before = this.state
    this.state = state
    this.#deps.changed(state, before)
  }
}
