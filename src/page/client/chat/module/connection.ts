import { steadyNow } from '../../kit/clock.ts'
import type { Obstacle } from '../../kit/lookout.ts'
import type { Outbox } from '../../kit/module/outbox.ts'
import { Refusal } from '../../kit/module/refusal.ts'
import { Socket } from '../../kit/socket.ts'
import * as commandQueue from '../../kit/talk/command-queue.ts'
import type { Ending, Line, Options, State } from './api.ts'

export type MessageCommand = { type: 'message'; message: string }

/** What the module's client and the page each add to a connection. */
export type ConnectionDeps = {
  outbox: Outbox<MessageCommand>
  changed: (state: State) => void
  heard: (line: Line) => void
  /** An error of the server that is not about a line. */
  complained?: (text: string) => void
  obstructed: (obstacle: Obstacle | null) => void
}

type Frame = Partial<Omit<Line, 'id'>> & {
  /** A line's number or, in a refusal, the id that this side gave its message. */
  id?: number | string
  authenticated?: boolean
  room?: number
  /** The server's current time. */
  now?: number
  ack?: string
  live?: boolean
  error?: string
  again?: boolean
}

const firstLines = 500
/** The close codes after which no reconnect follows (docs/clients/chat.md). */
const endings: Readonly<Record<number, Ending>> = { 4400: 'options', 4401: 'key', 4500: 'database' }
/** Nobody expects a message to be posted after a longer wait. The server can detect duplicates for days. */
const freshFor = (): number => 3_600_000
const lookEveryMs = 1000

/** One websocket to a room at a time. It resumes after the last line, and sends what its outbox has. */
export class ChatConnection {
  state: State = { phase: 'connecting' }
  readonly #address: URL
  readonly #limit: number
  readonly #deps: ConnectionDeps
  readonly #socket: Socket
  #sending: ReturnType<typeof setInterval> | undefined
  /** The highest id of a line; null until the place in the room is known. */
  #last: number | null
  /** Whether this connection's history is read only to find that place. */
  #skipsHistory = false
  /** The server clock's lead over this one. It is null after a sleep, during which this clock may stop. */
  #ahead: number | null = null

  constructor({ url, key, limit = firstLines, after }: Options & { url: string }, deps: ConnectionDeps) {
    this.#address = new URL(url)
    this.#address.search = new URLSearchParams({ session_key: key, ids: '1' }).toString()
    this.#limit = limit
    this.#last = after ?? null
    this.#deps = deps
    this.#socket = new Socket({
      open: () => this.#open(),
      heard: (data) => this.#heard(JSON.parse(String(data)) as Frame),
      closed: (code) => this.#closed(code),
      ping: () => this.#socket.say({ ping: true }),
      awaits: () => commandQueue.isUnderWay(deps.outbox.queue),
      woke: () => (this.#ahead = null),
      // That request does not need the key.
      lookout: { address: url, found: deps.obstructed },
    })
  }

  get now(): commandQueue.Moment {
    const steady = steadyNow()
    return { steady, server: this.#ahead === null ? null : steady + this.#ahead }
  }

  start(): void {
    this.#socket.start()
    this.#sending = setInterval(() => this.sendDue(), lookEveryMs)
  }

  retryNow(): void {
    this.#socket.retryNow()
  }

  end(ending: Ending): void {
    if (this.state.phase === 'ended') return
    clearInterval(this.#sending)
    this.#socket.leave()
    this.#socket.end()
    this.#change({ phase: 'ended', ending })
  }

  sendDue(): void {
    if (this.state.phase !== 'online' || !this.#socket.isOpen) return
    const { now } = this
    const next = commandQueue.due(this.#deps.outbox.queue, now)
    if (!next) return
    this.#socket.say({ message: next.command.message, id: next.id })
    this.#deps.outbox.change((queue) => commandQueue.sent(queue, next.id, now))
  }

  #open(): WebSocket {
    this.#change({ phase: 'connecting' })
    const address = new URL(this.#address)
    this.#skipsHistory = this.#last === null && this.#limit === 0
    if (this.#last !== null) address.searchParams.set('after', String(this.#last))
    else address.searchParams.set('limit', String(this.#limit || 1))
    return new WebSocket(address)
  }

  #heard(frame: Frame): void {
    const { authenticated, now, ack, live, error, id, time = '', user = '', room = 0, message } = frame
    if (now !== undefined) this.#ahead = now - steadyNow()
    if (authenticated) this.#joined(user, room)
    else if (live) this.#caughtUp()
    else if (ack !== undefined) this.#deps.outbox.settle(ack)
    else if (error !== undefined) this.#refused(error, frame)
    else if (typeof id === 'number' && message !== undefined) {
      // A line that an application has written may come after one with a higher id.
      this.#last = Math.max(this.#last ?? 0, id)
      if (!this.#skipsHistory) this.#deps.heard({ id, time, user, message })
      return
    }
    this.sendDue()
  }

  #joined(user: string, room: number): void {
    this.#socket.joined()
    this.#deps.outbox.change((queue) => commandQueue.joined(queue, this.now, freshFor))
    this.#change({ phase: 'online', user, room, isLive: false })
  }

  #caughtUp(): void {
    this.#last ??= 0
    this.#skipsHistory = false
    if (this.state.phase === 'online') this.#change({ ...this.state, isLive: true })
  }

  #refused(text: string, { id, again }: Frame): void {
    const { outbox, complained } = this.#deps
    if (typeof id !== 'string') complained?.(text)
    else if (again) outbox.change((queue) => commandQueue.again(queue, id, this.now, freshFor))
    else outbox.settle(id, new Refusal('refused', text))
  }

  #closed(code: number): void {
    // Entries in flight are resent; the server ignores duplicates.
    this.#deps.outbox.change(commandQueue.lost)
    const ending = endings[code]
    if (ending) return this.end(ending)
    this.#socket.retry()
    this.#change({ phase: 'waiting' })
  }

  #change(state: State): void {
    this.state = state
    this.#deps.changed(state)
  }
}
