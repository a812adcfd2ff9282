import { steadyNow, wallNow } from '../kit/clock.ts'
import { parseExactly } from './exact-json.ts'
import { Feed, type Message, Meter, type Row } from './feed.ts'
import { askedOf } from './filter.ts'
import type { Ending, State as ModuleState } from './module/api.ts'
import { Reader } from './module/reader.ts'
import type { Transport } from './module/transports.ts'

export type State = {
  phase: 'connecting' | 'in' | 'waiting' | 'refused'
  way: Transport
  /** Whether the server is connected to its message bus; null while that is unknown. */
  isSourceUp: boolean | null
  /** The reason for not reconnecting, or null. */
  ending: Exclude<Ending, 'left'> | null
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

/** What the page adds to the module's reader: the messages received, at a pace that it can draw. */
export class FeedClient {
  state: State
  readonly #page: string
  readonly #token: string | null
  readonly #changed: (state: State) => void
  readonly #feed = new Feed()
  readonly #meter = new Meter()
  #reader: Reader | null = null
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
  }

  start(): void {
    this.#connect(null)
    setInterval(() => this.#draw(), 1000)
    setInterval(() => {
      if (this.#reader?.cursor) this.#places.push(this.#reader.cursor)
      if (this.#places.length > maxPlaces) this.#places.shift()
    }, 60_000)
  }

  retryNow(): void {
    this.#reader?.retryNow()
  }

  /** Changes the patterns, first replaying matches from the last few minutes in which the page was open. */
  filter(patterns: readonly string[]): void {
    if (patterns.join(' ') === this.state.patterns.join(' ')) return
    this.#arrived = []
    this.#feed.clear()
    this.#update({ patterns, refusals: [], served: null })
    const after = this.#places[0] ?? null
    if (this.state.phase === 'refused') this.#connect(after)
    else this.#reader?.follow(askedOf(patterns), after)
  }

  #connect(after: string | null): void {
    const options = {
      url: new URL('ws/topics', this.#page).href.replace(/^http/, 'ws'),
      topics: askedOf(this.state.patterns),
      ...(after !== null && { after }),
      ...(this.#token !== null && { token: this.#token }),
    }
    const reader: Reader = new Reader(options, {
      parse: parseExactly,
      changed: (state) => this.#follow(state, reader.transport),
      missed: () => this.#tellGap(),
      // Every new connection repeats the refusal.
      refused: (text) => this.#update({ refusals: Array.from(new Set([...this.state.refusals, text])) }),
      received: ({ text, ...message }) => this.#received({ ...message, size: text.length }),
      moved: (cursor) => {
        if (this.#places.length === 0) this.#places.push(cursor)
        this.#lastAt = wallNow()
      },
      // A night's backlog may be too much for a phone to fetch. Only the wall clock reveals a sleep.
      skipsBacklog: () => wallNow() - this.#lastAt > maxAwayMs,
    })
    this.#reader = reader
    reader.start()
  }

  #follow(state: ModuleState, way: Transport): void {
    if (state.phase === 'online')
      this.#update({ phase: 'in', served: state.topics, isSourceUp: state.isSourceUp })
    else if (state.phase !== 'ended')
      this.#update({ phase: state.phase, way, ending: null, isSourceUp: null })
    else if (state.ending !== 'left')
      this.#update({ phase: 'refused', ending: state.ending, isSourceUp: null })
  }

  #received(message: Message): void {
    this.#arrived.push(message)
    // A background page renders only once a minute.
    if (this.#arrived.length >= maxArrived) this.#take()
    this.#draw()
  }

  #tellGap(): void {
    this.#take()
    this.#feed.tellGap(wallNow())
    this.#draw()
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
