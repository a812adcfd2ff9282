import { Heartbeat, onOffline, onWake } from '../../kit/heartbeat.ts'

/** The server treats a close frame without a code, or with 1000, as leaving permanently. */
const lostCode = 4000
/** The first retry comes well within the grace period for lost connections. */
const firstWaitMs = 250
const maxWaitMs = 15_000

export type LineDeps = {
  url: string
  /** The first frame of each connection. If it cannot be built, the next connection is tried. */
  hello: () => Promise<object>
  heard: (frame: unknown) => void
  /** Called while disconnected: a new attempt is scheduled or under way. */
  changed: (phase: 'connecting' | 'waiting') => void
}

/** A websocket that reconnects until it is ended. */
export class Line {
  readonly #deps: LineDeps
  readonly #end = new AbortController()
  readonly #heartbeat: Heartbeat
  #socket: WebSocket | null = null
  #isIn = false
  #retry: ReturnType<typeof setTimeout> | undefined
  #failures = 0

  constructor(deps: LineDeps) {
    this.#deps = deps
    this.#heartbeat = new Heartbeat({
      // Unwatching nobody has no effect, but is acknowledged.
      ask: () => this.say({ type: 'unwatch', id: 'alive', users: [] }),
      awaits: () => false,
      lost: () => this.lose(),
    })
  }

  start(): void {
    const { signal } = this.#end
    this.#heartbeat.start(signal)
    onWake(() => {
      this.retryNow()
      this.#heartbeat.check()
    }, signal)
    onOffline(() => this.lose(), signal)
    this.#connect()
  }

  retryNow(): void {
    if (this.#retry !== undefined) this.#connect()
  }

  /** Marks the join as complete: from now on, whatever is sent either arrives or the connection is lost. */
  joined(): void {
    this.#isIn = true
    this.#failures = 0
    this.#heartbeat.joined()
  }

  get isIn(): boolean {
    return this.#isIn
  }

  say(frame: object): void {
    if (this.#socket?.readyState === WebSocket.OPEN) this.#socket.send(JSON.stringify(frame))
  }

  /** Drops this connection and reconnects, after `waitMs` or the usual backoff. */
  lose(waitMs?: number): void {
    const socket = this.#socket
    if (!socket) return
    this.#lost(waitMs)
    socket.close(lostCode)
  }

  /** Ends the connection without reconnecting. */
  end(): void {
    this.#end.abort()
    clearTimeout(this.#retry)
    this.#heartbeat.ended()
    const socket = this.#socket
    this.#socket = null
    socket?.close()
  }

  #connect(): void {
    clearTimeout(this.#retry)
    this.#retry = undefined
    this.#deps.changed('connecting')
    this.#heartbeat.began()
    const socket = new WebSocket(this.#deps.url, 'plenum.v1')
    this.#socket = socket
    const hello = this.#deps.hello()
    // It is awaited once the connection is open.
    hello.catch(() => undefined)
    const isOurs = (): boolean => this.#socket === socket
    socket.addEventListener('open', () => {
      hello.then(
        (frame) => isOurs() && this.say(frame),
        () => isOurs() && this.lose(),
      )
    })
    socket.addEventListener('message', ({ data }) => {
      if (!isOurs()) return
      this.#heartbeat.heard()
      this.#deps.heard(JSON.parse(String(data)))
    })
    socket.addEventListener('close', () => {
      if (isOurs()) this.#lost()
    })
  }

  #lost(waitMs?: number): void {
    this.#socket = null
    this.#isIn = false
    this.#heartbeat.ended()
    const wait = Math.min(maxWaitMs, firstWaitMs * 2 ** this.#failures++) * (0.5 + Math.random() / 2)
    this.#retry = setTimeout(() => this.#connect(), waitMs ?? wait)
    this.#deps.changed('waiting')
  }
}
