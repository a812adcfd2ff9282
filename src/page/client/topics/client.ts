import { steadyNow, wallNow } from '../kit/clock.ts'
import { Line } from '../kit/line.ts'
import {
  type Arrival,
  type Connection,
  connectByEvents,
  connectByWebSocket,
  type Ending,
  type Replay,
} from './connection.ts'
import { Feed, type Message, Meter, type Row } from './feed.ts'
import { askedOf, hasExpired } from './filter.ts'

export type Transport = 'websocket' | 'events'

export type State = {
  phase: 'connecting' | 'in' | 'waiting' | 'refused'
  way: Transport
  /** Whether the server is connected to its message bus; null while that is unknown. */
  isSourceUp: boolean | null
  /** The reason for not reconnecting, or null. */
  ending: Exclude<Ending, 'lost'> | null
  /** The server's errors for refused patterns. */
  refusals: readonly string[]
  patterns: readonly string[]
  /** The active patterns, once the server has reported them. Permissions may narrow the requested ones. */
  served: readonly string[] | null
  rows: readonly Row[]
  count: number
  perSecond: number
}

const drawMs = 100
const maxArrived = 500
const maxPlaces = 5
const maxAwayMs = 600_000
const maxFailuresPerTransport = 2

/**
 * Chooses the transport after consecutive failures. It starts with websocket unless only events have ever worked, and
 * switches after every two failures.
 */
export function chooseTransport(failures: number, worked: ReadonlySet<Transport>): Transport {
  const first = worked.has('events') && !worked.has('websocket') ? 'events' : 'websocket'
  const other = first === 'websocket' ? 'events' : 'websocket'
  return Math.floor(failures / maxFailuresPerTransport) % 2 === 0 ? first : other
}

/** The page's feed client: one connection at a time, and the messages received. */
export class FeedClient {
  state: State
  readonly #page: string
  readonly #token: string | null
  readonly #changed: (state: State) => void
  readonly #line: Line
  readonly #feed = new Feed()
  readonly #meter = new Meter()
  readonly #worked = new Set<Transport>()
  #connection: Connection | null = null
  #last: string | null = null
  #lastAt = 0
  /** The cursors of the last few minutes. A new filter replays from the oldest, rather than all history. */
  readonly #places: string[] = []
  /** The messages received since the last render. */
  #arrived: Message[] = []
  #isDrawing = false

  /** `changed` is called at most ten times a second. */
  constructor(
    { page, token, patterns }: { page: string; token: string | null; patterns: readonly string[] },
    changed: (state: State) => void,
  ) {
    this.#page = page
    this.#token = token
    this.#changed = changed
    this.state = {
      phase: 'connecting',
      way: 'websocket',
      isSourceUp: null,
      ending: null,
      refusals: [],
      patterns,
      served: null,
      rows: [],
      count: 0,
      perSecond: 0,
    }
    this.#line = new Line(() => this.#open(), {
      closed: () => {
        this.#line.retry()
        this.#update({ phase: 'waiting', isSourceUp: null })
      },
      ping: () => this.#connection?.ask(),
      // Server-sent events rely on the next tick.
      canPing: () => this.state.way === 'websocket',
    })
  }

  start(): void {
    this.#line.start()
    setInterval(() => this.#draw(), 1000)
    setInterval(() => {
      if (this.#last !== null) this.#places.push(this.#last)
      if (this.#places.length > maxPlaces) this.#places.shift()
    }, 60_000)
  }

  retryNow(): void {
    this.#line.retryNow()
  }

  /** Changes the patterns, first replaying matches from the last few minutes in which the page was open. */
  filter(patterns: readonly string[]): void {
    if (patterns.join(' ') === this.state.patterns.join(' ')) return
    this.#arrived = []
    this.#feed.clear()
    this.#last = this.#places[0] ?? null
    this.#update({ patterns, refusals: [], served: null })
    this.#line.restart()
  }

  #open(): Connection {
    const way = chooseTransport(this.#line.failures, this.#worked)
    const connect = way === 'websocket' ? connectByWebSocket : connectByEvents
    // A night's backlog may be too much for a phone to fetch. Only the wall clock reveals a sleep.
    if (this.#last !== null && wallNow() - this.#lastAt > maxAwayMs) {
      this.#last = null
      this.#tellGap()
    }
    this.#update({ phase: 'connecting', way, ending: null })
    this.#connection = connect(
      { page: this.#page, patterns: askedOf(this.state.patterns), after: this.#last, token: this.#token },
      (arrival) => this.#heard(arrival),
    )
    return this.#connection
  }

  #heard(arrival: Arrival): void {
    if (arrival.type !== 'away' && arrival.type !== 'ended') this.#line.heard()
    switch (arrival.type) {
      case 'message':
        this.#arrived.push(arrival.message)
        this.#goOnFrom(arrival.message.cursor)
        // A background page renders only once a minute.
        if (this.#arrived.length >= maxArrived) this.#take()
        return this.#draw()
      case 'tick':
        return this.#goOnFrom(arrival.cursor)
      case 'sign':
        return
      case 'served':
        return this.#update({ served: arrival.patterns })
      case 'joined':
        return this.#joined(arrival.replay)
      case 'source':
        if (arrival.hasGap) this.#tellGap()
        return this.#update({ isSourceUp: arrival.isUp })
      case 'refusal':
        // Every new connection repeats the refusal.
        return this.#update({ refusals: Array.from(new Set([...this.state.refusals, arrival.text])) })
      case 'away':
        this.#line.away()
        return this.#update({ phase: 'waiting', isSourceUp: null })
      case 'ended':
        return this.#ended(arrival.ending)
    }
  }

  #joined(replay: Replay): void {
    this.#worked.add(this.state.way)
    this.#line.joined()
    if (replay === 'gap') this.#tellGap()
    if (replay === 'overlap' || replay === 'gap') {
      this.#take()
      this.#feed.expectRepeats()
    }
    this.#update({ phase: 'in' })
  }

  #goOnFrom(cursor: string): void {
    if (this.#places.length === 0) this.#places.push(cursor)
    // Before the replay, the server's cursor is its own position, not this page's.
    if (this.state.phase !== 'in' && this.#last !== null) return
    this.#last = cursor
    this.#lastAt = wallNow()
  }

  #tellGap(): void {
    this.#take()
    this.#feed.tellGap(wallNow())
    this.#draw()
  }

  #ended(ending: Ending): void {
    if (ending === 'lost') return this.#line.lose()
    this.#line.drop()
    const isLate = ending === 'token' && this.#token !== null && hasExpired(this.#token, wallNow())
    this.#update({ phase: 'refused', ending: isLate ? 'expired' : ending, isSourceUp: null })
  }

  #update(change: Partial<State>): void {
    this.state = { ...this.state, ...change }
    this.#draw()
  }

  #take(): void {
    const before = this.#feed.count
    this.#feed.add(this.#arrived, wallNow())
    this.#arrived = []
    this.#meter.add(this.#feed.count - before, steadyNow())
  }

  #draw(): void {
    if (this.#isDrawing) return
    this.#isDrawing = true
    setTimeout(() => {
      this.#isDrawing = false
      this.#take()
      const { rows, count } = this.#feed
      this.state = { ...this.state, rows, count, perSecond: this.#meter.perSecond(steadyNow()) }
      this.#changed(this.state)
    }, drawMs)
  }
}
