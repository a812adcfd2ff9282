import { Broadcaster, type Entry, sharesOf } from './broadcaster.ts'
import { recover } from './recovery.ts'
import { Rest } from './rest.ts'
import type { Recent } from './tail.ts'
import type { Greeting, Sized, Listening, Millis, Telling, ToAll } from './telling.ts'
import { Throttle } from './throttle.ts'

/** `upTo`: the record's end position before the commit that joins the subscriber. */
type Joining<One> = Greeting & { one: One; upTo: number; arrival: string }

/** Totals that change often, such as a poll's tally. Several may share a name, each with its own pace. */
export type Sums<View, Told> = Readonly<{
  of: string
  /** The least interval between two tellings, in a room of this size. */
  everyMs: (subscribers: number) => number
  tell: (view: View, now: Millis) => readonly Told[]
}>

/** The rules that a door supplies for the listening half of its rooms. */
export type ReplicaRules<View, Fact, Audience extends string, Word, One, Item extends Sized = string> = {
  /** The only way in which a view changes. */
  apply: (view: View, fact: Fact, now: Millis) => void
  /** A subscriber's audiences. Subscribers with equal audiences must get the identical array. */
  audiences: (view: View, one: One) => readonly Audience[]
  /** Whether a subscriber receives the record; the default is yes. One that does not is never behind. */
  readsRecord?: (one: One) => boolean
  /** Set where a client waits for each broadcast before it sends more, so that a rest would slow it down. */
  neverRests?: true
  /** Whether the fact changes who is in the room, or in which audience. */
  changesAudience: (fact: Fact) => boolean
  /** What to send for a fact that has already been applied to the view. */
  tell: (view: View, fact: Fact, now: Millis) => readonly Telling<Audience, Word, One, Item>[]
  sums: readonly Sums<View, Telling<Audience, Word, One, Item>>[]
  /** The position at which the record ends, according to the view. */
  newest: (view: View) => number
  /** After a reload: undefined if the subscriber stays, else its disconnect message, or null to end it silently. */
  dismissal: (view: View, one: One) => Word | null | undefined
  /** The disconnect message for a room that no longer exists. */
  gone: Word
  /** Whether two views look the same to all subscribers, apart from their lines. */
  looksSame: (before: View, view: View) => boolean
  /** What to send after the view was reloaded. */
  reloaded: (before: View, view: View, now: Millis) => readonly Telling<Audience, Word, One, Item>[]
}

/** A part of the record from the database; `last`: the position that it goes up to. */
type Page = { frame: Buffer; last: number }

export type ReplicaDeps<One, Item extends Sized = string> = {
  clock: () => Millis
  /** Keeps the newest part of the record in memory. */
  tail: Recent<Item>
  fannedOut: (milliseconds: number, deliveries: number) => void
  /** Reads a page of the record for a subscriber, from `after` to about `upTo`. */
  read: (one: One, after: number, upTo: number) => Promise<Page>
  sendPage: (one: One, page: Page) => void
  /** Sends the rest from memory; `items` may be empty. */
  sendTail: (one: One, items: readonly Item[]) => void
  /** Called for each item that is broadcast while the subscriber is still recovering. */
  late?: (one: One, id: number, item: Item) => void
  /** Called when a subscriber has recovered and is live. */
  live?: (one: One) => void
  onFailedRead: (one: One, error: unknown) => void
  /** Called for an unexpected error during recovery. */
  onError: (error: unknown, one: One) => void
}

/** Minimum interval between broadcasts of a reloaded view that has not changed. */
const tellReloadedEveryMs = 10_000

/**
 * The listening half of a room: its view and its subscribers. It is the only place that changes the view and that
 * sends. Both follow from facts, which the owner half publishes once they are durable.
 */
export class Replica<
  View,
  Fact,
  Audience extends string,
  Word,
  One extends Listening<Audience, Word>,
  Item extends Sized = string,
> {
  readonly #rules: ReplicaRules<View, Fact, Audience, Word, One, Item>
  readonly #deps: ReplicaDeps<One, Item>
  /** By the ids of their sockets. */
  readonly #subscribers = new Map<number, One>()
  /** Connections whose join the owner has yet to decide. */
  readonly #waiting = new Map<number, One>()
  /** Subscribers that are still catching up on the record. */
  readonly #recovering = new Set<One>()
  readonly #broadcaster: Broadcaster<Audience>
  /** Unflushed entries that a newer one may replace, by `newestOf`. */
  readonly #newest = new Map<string, Entry<Audience>>()
  readonly #tail: Recent<Item>
  readonly #sums: readonly { of: string; throttle: Throttle }[]
  #view: View | null
  #toldReloadedAt = -Infinity

  /** `view`: the initial view, for a room that needs no loading. */
  constructor(
    rules: ReplicaRules<View, Fact, Audience, Word, One, Item>,
    deps: ReplicaDeps<One, Item>,
    view: View | null = null,
  ) {
    this.#rules = rules
    this.#deps = deps
    this.#view = view
    this.#tail = deps.tail
    if (view) this.#tail.restart(rules.newest(view))
    const flushed = (milliseconds: number, deliveries: number): void => {
      if (this.#newest.size > 0) this.#newest.clear()
      deps.fannedOut(milliseconds, deliveries)
    }
    const rest = rules.neverRests ? null : new Rest(deps.clock)
    this.#broadcaster = new Broadcaster(this.#subscribers, flushed, rest)
    this.#sums = rules.sums.map(({ of, everyMs, tell }) => ({
      of,
      throttle: new Throttle(
        () => everyMs(this.#subscribers.size),
        deps.clock,
        () => {
          if (this.#view) this.#send(tell(this.#view, deps.clock()))
        },
      ),
    }))
  }

  /** The room's state; null before it is loaded, or if the room does not exist. */
  get view(): View | null {
    return this.#view
  }

  /** Whether there are no subscribers and no pending joins. */
  get isEmpty(): boolean {
    return this.#subscribers.size === 0 && this.#waiting.size === 0
  }

  get subscribers(): ReadonlyMap<number, One> {
    return this.#subscribers
  }

  /** The connections whose join is pending, by the ids of their sockets. */
  get waiting(): ReadonlyMap<number, One> {
    return this.#waiting
  }

  /** Registers a pending join, so that the fact which grants it can refer to the socket's id. */
  expect(one: One): void {
    this.#waiting.set(one.socket.id, one)
  }

  /** Whether the connection has joined, or is waiting to. */
  knows(subscriber: number): boolean {
    return this.#subscribers.has(subscriber) || this.#waiting.has(subscriber)
  }

  /** Removes a pending join and returns its connection; undefined if the owner has already decided. */
  forget(subscriber: number): One | undefined {
    const one = this.#waiting.get(subscriber)
    this.#waiting.delete(subscriber)
    return one
  }

  /**
   * Adds a subscriber without waiting for a fact. Unless its `behind` is null it recovers: from the database as far as
   * `upTo`, then from memory.
   */
  subscribe(one: One, upTo: number): void {
    this.#broadcaster.flush()
    this.#subscribers.set(one.socket.id, one)
    this.#place(one)
    if (one.behind !== null) void this.#recover(one, upTo)
  }

  /** Applies the facts of one commit in order, and announces them. */
  onFacts(facts: readonly Fact[]): void {
    const { apply, tell, changesAudience } = this.#rules
    const joining: Joining<One>[] = []
    const lines: (Telling<Audience, Word, One, Item> & { type: 'line' })[] = []
    const now = this.#deps.clock()
    for (const fact of facts) {
      const view = this.#view
      if (!view) return
      // Queued frames go to the subscribers and audiences as they were before this fact.
      if (changesAudience(fact)) this.#broadcaster.flush()
      apply(view, fact, now)
      for (const telling of tell(view, fact, now)) {
        if (telling.type === 'line') lines.push(telling)
        if (telling.type !== 'join') {
          this.#perform(telling)
          continue
        }
        const { subscriber, arrival, greet, again } = telling
        const one = this.forget(subscriber)
        if (one) joining.push({ one, upTo: this.#rules.newest(view), arrival, ...greet(one, this.#tail) })
        else if (again && this.#subscribers.has(subscriber))
          this.#perform({ type: 'one', subscriber, stock: null, v1: again() })
      }
    }
    if (joining.length > 0) this.#join(joining, lines)
  }

  /**
   * Replaces the view (null if the room no longer exists) and sends what may have been missed. With `tellsSame` it
   * occasionally sends an unchanged view too.
   */
  reload(view: View | null, tellsSame = true): void {
    const { newest, dismissal, looksSame, reloaded, gone } = this.#rules
    const before = this.#view
    this.#broadcaster.flush()
    this.#view = view
    if (!view) {
      for (const id of Array.from(this.#subscribers.keys())) this.end(id, gone)
      return
    }
    this.#tail.restart(newest(view))
    for (const [id, one] of Array.from(this.#subscribers)) {
      const word = dismissal(view, one)
      if (word !== undefined) {
        this.end(id, word)
        continue
      }
      this.#place(one)
      if (before && newest(before) !== newest(view)) this.#miss(view, one, newest(before))
    }
    if (!before) return
    // Throttled: while reads work and writes fail, every command causes a reload.
    const now = this.#deps.clock()
    const isNews = tellsSame && now - this.#toldReloadedAt >= tellReloadedEveryMs
    if (!isNews && looksSame(before, view)) return
    this.#toldReloadedAt = now
    this.#send(reloaded(before, view, now))
  }

  /** Removes a subscriber and ends its connection, with the disconnect message `word` or silently. */
  end(subscriber: number, word: Word | null): void {
    const one = this.#subscribers.get(subscriber)
    if (!one) return
    this.#broadcaster.flush()
    this.#subscribers.delete(subscriber)
    one.end(word)
  }

  /** Sends a connection a frame of its own, after all that is queued for it. */
  sendTo(one: One, frame: Buffer): void {
    if (this.#subscribers.has(one.socket.id)) this.#broadcaster.sendTo(one.socket, frame)
    else one.socket.write([frame])
  }

  /** Writes all queued frames to the sockets now. */
  flush(): void {
    this.#broadcaster.flush()
  }

  /** Sends throttled totals at once, and flushes. */
  finish(): void {
    for (const { throttle } of this.#sums) throttle.finish()
    this.#broadcaster.flush()
  }

  /** Writes what is queued, and stops sending. Returns the subscribers and the pending joins. */
  close(): { subscribers: One[]; waiting: One[] } {
    for (const { throttle } of this.#sums) throttle.stop()
    this.#broadcaster.flush()
    const subscribers = Array.from(this.#subscribers.values())
    const waiting = Array.from(this.#waiting.values())
    this.#subscribers.clear()
    this.#waiting.clear()
    return { subscribers, waiting }
  }

  #send(tellings: readonly Telling<Audience, Word, One, Item>[]): void {
    for (const telling of tellings) this.#perform(telling)
  }

  #perform(telling: Telling<Audience, Word, One, Item>): void {
    switch (telling.type) {
      case 'all':
        return this.#tellAll(telling)
      case 'one': {
        const one = this.#subscribers.get(telling.subscriber)
        const frame = one?.format === 'v1' ? telling.v1 : telling.stock
        if (one && frame) this.#broadcaster.sendTo(one.socket, frame)
        return
      }
      case 'line':
        return this.#tellLine(telling)
      case 'audience': {
        const one = this.#subscribers.get(telling.subscriber)
        if (one) this.#place(one)
        return
      }
      case 'end':
        return this.end(telling.subscriber, telling.word)
      case 'sums':
        for (const { of, throttle } of this.#sums)
          if (of === telling.of) throttle[telling.soon ? 'soon' : 'now']()
        return
      case 'missed':
        if (this.#view) this.#missAll(this.#view, telling.after)
        return
      case 'gone':
        return this.reload(null)
      case 'join':
        throw new Error('only a fact lets somebody join')
    }
  }

  #tellAll(told: ToAll<Audience>): void {
    const { to, stock, v1, except, newestOf, lastOf, isLong } = told
    // The common case.
    if (!except && newestOf === undefined && !lastOf && !isLong) return this.#broadcaster.send(to, stock, v1)
    if (isLong) this.#broadcaster.flush()
    const socket = except && this.#subscribers.get(except.subscriber)?.socket
    const entry = this.#broadcaster.sendExcept(to, stock, v1, socket ? { socket, frame: except.frame } : null)
    for (const name of lastOf ?? []) this.#newest.delete(name)
    if (newestOf !== undefined) {
      const older = this.#newest.get(newestOf)
      if (older) this.#broadcaster.withdraw(older)
      this.#newest.set(newestOf, entry)
    }
    if (isLong) this.#broadcaster.flush()
  }

  #tellLine(line: Telling<Audience, Word, One, Item> & { type: 'line' }): void {
    const { id, item } = line
    const { late } = this.#deps
    if (late) for (const one of this.#recovering) late(one, id, item)
    this.#tellAll(line)
    if (id > this.#tail.newest) this.#tail.append(id, item)
    // The line arrived out of order: the tail would replay it in the wrong place.
    else if (this.#view) this.#tail.restart(this.#rules.newest(this.#view))
  }

  #missAll(view: View, after: number): void {
    this.#broadcaster.flush()
    this.#tail.restart(this.#rules.newest(view))
    for (const one of this.#subscribers.values()) this.#miss(view, one, after)
  }

  /** Starts a subscriber's recovery from position `after`, unless it is already recovering. */
  #miss(view: View, one: One, after: number): void {
    if (one.behind !== null || this.#rules.readsRecord?.(one) === false) return
    one.behind = after
    this.#place(one)
    void this.#recover(one, this.#rules.newest(view))
  }

  #place(one: One): void {
    if (this.#view) one.audiences = this.#rules.audiences(this.#view, one)
  }

  /** Flushes to existing subscribers, then sends each newcomer its greeting, followed by this commit's lines. */
  #join(
    joining: readonly Joining<One>[],
    lines: readonly (Telling<Audience, Word, One, Item> & { type: 'line' })[],
  ): void {
    this.#broadcaster.flush()
    const shareOf = sharesOf(lines)
    for (const { one, upTo, arrival, frames, behind } of joining) {
      const { socket } = one
      one.behind = behind
      this.#place(one)
      this.#subscribers.set(socket.id, one)
      socket.allowBacklog(frames.reduce((sum, { length }) => sum + length, 0))
      socket.write(behind === null ? [...frames, ...shareOf(one).bytes] : frames)
      if (behind !== null) void this.#recover(one, upTo)
      one.joined(arrival)
    }
  }

  async #recover(one: One, upTo: number): Promise<void> {
    const { read, sendPage, sendTail, live, onFailedRead, onError } = this.#deps
    this.#recovering.add(one)
    try {
      await recover(one, {
        upTo,
        tail: this.#tail,
        isHere: () => this.#subscribers.get(one.socket.id) === one,
        read: (after) => read(one, after, upTo),
        sendPage: (page) => {
          this.#broadcaster.flush()
          sendPage(one, page)
        },
        sendTail: (items) => {
          this.#broadcaster.flush()
          sendTail(one, items)
        },
        onLive: () => {
          this.#place(one)
          // Removed right away: items later in this turn reach it by broadcast.
          this.#recovering.delete(one)
          live?.(one)
        },
        onFailedRead: (error) => onFailedRead(one, error),
      })
    } catch (error) {
      onError(error, one)
    }
    this.#recovering.delete(one)
  }
}
