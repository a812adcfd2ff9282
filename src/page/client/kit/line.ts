import { Heartbeat, onOffline, onWake } from './heartbeat.ts'

/** One connection. It reports nothing once it is closed. */
type Wire = { close: () => void }

export type LineDeps = {
  /** Sends something that the server answers at once. */
  ping: () => void
  /** Whether this connection can be pinged; by default it can. */
  canPing?: () => boolean
  /** Whether an answer is outstanding, so that silence is suspicious sooner. */
  awaits?: () => boolean
  /** Called when the machine may have slept, before the connection is checked. */
  woke?: () => void
  /**
   * Called when the connection has ended; another one follows only if this calls `retry`. `code` is the close code, and
   * `waitMs` what was given to `lose`.
   */
  closed: (code: number, waitMs?: number) => void
  /** The wait before the first retry, which doubles with each failure. */
  firstWaitMs?: number
  /** Whether it pings seldom, and so notices a dead connection later. */
  isPatient?: boolean
}

/** The close code of a connection that ended without a close frame (RFC 6455, 7.4.1). */
const abnormalCode = 1006
const maxWaitMs = 15_000

/**
 * One connection at a time, of any transport. It notices a dead one, also after a sleep or a change of network, and
 * opens the next. For a websocket use `Socket`.
 */
export class Line {
  readonly #open: () => Wire
  readonly #deps: LineDeps
  readonly #end = new AbortController()
  readonly #heartbeat: Heartbeat
  #wire: Wire | null = null
  #phase: 'off' | 'joining' | 'in' | 'waiting' = 'off'
  #retry: ReturnType<typeof setTimeout> | undefined
  #failures = 0

  constructor(open: () => Wire, deps: LineDeps) {
    this.#open = open
    this.#deps = deps
    this.#heartbeat = new Heartbeat({
      ask: deps.ping,
      awaits: deps.awaits ?? (() => false),
      lost: () => this.lose(),
      isPatient: deps.isPatient ?? false,
    })
  }

  get isIn(): boolean {
    return this.#phase === 'in'
  }

  /** The number of retries since the last join. */
  get failures(): number {
    return this.#failures
  }

  start(): void {
    const { signal } = this.#end
    this.#heartbeat.start(signal)
    onWake(() => {
      this.#deps.woke?.()
      this.retryNow()
      if (this.#deps.canPing?.() ?? true) this.#heartbeat.check()
    }, signal)
    onOffline(() => this.lose(), signal)
    this.#connect()
  }

  /** Begins anew with another connection, also after an ending that was not retried. */
  restart(): void {
    this.#failures = 0
    this.#connect()
  }

  /** Connects again after `waitMs`, by default after an exponential backoff with jitter. */
  retry(waitMs?: number): void {
    const backoff = Math.min(maxWaitMs, (this.#deps.firstWaitMs ?? 500) * 2 ** this.#failures++)
    this.#phase = 'waiting'
    this.#retry = setTimeout(() => this.#connect(), waitMs ?? backoff * (0.5 + Math.random() / 2))
  }

  /** Connects now, if it is waiting. */
  retryNow(): void {
    if (this.#phase === 'waiting') this.#connect()
  }

  cancelRetry(): void {
    clearTimeout(this.#retry)
    if (this.#phase === 'waiting') this.#phase = 'off'
  }

  /** Records that something arrived from the server. */
  heard(): void {
    this.#heartbeat.heard()
  }

  /** Marks the join as complete: from now on, whatever is sent either arrives or the connection is lost. */
  joined(): void {
    this.#failures = 0
    // A page may work through the frames of a connection that has ended.
    if (!this.#wire) return
    this.#phase = 'in'
    this.#heartbeat.joined()
  }

  /** Records that the transport is reconnecting by itself. */
  away(): void {
    this.#phase = 'waiting'
    this.#heartbeat.ended()
  }

  /** Gives this connection up, without waiting for a closing handshake that may never be answered. */
  lose(waitMs?: number): void {
    this.closed(abnormalCode, waitMs)
  }

  /** Records that the connection has ended. */
  closed(code: number, waitMs?: number): void {
    if (!this.#wire) return
    this.drop()
    this.#deps.closed(code, waitMs)
  }

  /** Closes the connection, without a word to `closed`. */
  drop(): void {
    clearTimeout(this.#retry)
    this.#wire?.close()
    this.#wire = null
    this.#phase = 'off'
    this.#heartbeat.ended()
  }

  /** Stops for good. */
  end(): void {
    this.#end.abort()
    this.drop()
  }

  #connect(): void {
    this.drop()
    this.#phase = 'joining'
    this.#heartbeat.began()
    this.#wire = this.#open()
  }
}
