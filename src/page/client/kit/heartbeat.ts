import { steadyNow, wallNow } from './clock.ts'

type Connection = {
  /** Sends something that the server answers at once. */
  ask: () => void
  /** Whether an answer is outstanding. */
  awaits: () => boolean
  /** Called when the connection should be considered lost. */
  lost: () => void
  /** Whether nobody waits for this connection, so that fewer pings matter more than early notice. */
  isPatient?: boolean
}

/** The page pings the server after this much silence, and sooner while it awaits an answer. */
const silenceMs = { default: 6500, patient: 25_000, awaiting: 5000 }
/** The timeout for the answer: normally, and after the network may have been down. */
const answerMs = { default: 5500, patient: 10_000, awake: 5000 }
/** The timeout for connecting, and then between frames until the join is complete. */
const joinMs = { default: 20_000, awake: 10_000 }
/** A frame that arrives this soon after waking may have been sent before the sleep. */
const staleMs = 500
const lookEveryMs = 1000
/** The default signal, for pages that stay connected as long as they are open. */
const never = new AbortController().signal

/** The doors' modules also run on Node and Deno. */
export const isInBrowser = typeof document !== 'undefined'

function everyLook(look: () => void, ends: AbortSignal): void {
  const timer = setInterval(look, lookEveryMs)
  ends.addEventListener('abort', () => clearInterval(timer))
}

/**
 * Detects within 15 seconds (40 if it is patient) that a connection is dead although the browser shows it as open, as
 * after a sleep or a network change. Pages cannot see the server's pings, so any frame counts as a sign of life, and
 * silence triggers a probe. All times are monotonic.
 */
export class Heartbeat {
  readonly #connection: Connection
  readonly #clock: () => number
  #phase: 'off' | 'joining' | 'in' = 'off'
  #heardAt = 0
  /** The start and timeout of the current wait for the server, or null if nothing is awaited. */
  #awaited: { since: number; limitMs: number } | null = null
  #isLate = false
  /** Whether a possibly stale frame arrived, so that another probe is needed. */
  #isDoubtful = false

  /** `clock` returns milliseconds, and must not depend on the wall clock. */
  constructor(connection: Connection, clock: () => number = steadyNow) {
    this.#connection = connection
    this.#clock = clock
  }

  start(ends = never): void {
    everyLook(() => this.look(), ends)
  }

  /** Records the start of a connection attempt. */
  began(): void {
    this.#phase = 'joining'
    this.#isDoubtful = false
    this.heard()
  }

  /** Marks the join as complete. From now on the server answers pings. */
  joined(): void {
    this.heard()
    this.#phase = 'in'
    this.#awaited = null
  }

  /** Records that something arrived from the server. */
  heard(): void {
    const now = this.#clock()
    this.#isLate = false
    const { since, limitMs } = this.#awaited ?? { since: -Infinity, limitMs: 0 }
    if (this.#phase === 'in' && limitMs === answerMs.awake && now - since < staleMs) {
      this.#isDoubtful = true
      return
    }
    this.#heardAt = now
    this.#isDoubtful = false
    this.#awaited = this.#phase === 'joining' ? { since: this.#heardAt, limitMs: joinMs.default } : null
  }

  /** Records that the connection has ended. */
  ended(): void {
    this.#phase = 'off'
  }

  /** Demands a prompt sign of life, after the machine, the page or the network may have been suspended. */
  check(): void {
    if (this.#phase === 'off') return
    const limitMs = this.#phase === 'joining' ? joinMs.awake : answerMs.awake
    // Further checks do not restart the deadline of the first.
    if (this.#awaited?.limitMs === limitMs) return
    this.#await(limitMs)
  }

  /** Call this about once a second. Background tabs get fewer timer ticks. */
  look(): void {
    if (this.#phase === 'off') return
    const now = this.#clock()
    if (this.#awaited === null) {
      const pace = this.#connection.isPatient ? 'patient' : 'default'
      const max = silenceMs[this.#connection.awaits() ? 'awaiting' : pace]
      if (now - this.#heardAt > max) this.#await(answerMs[pace])
      return
    }
    if (this.#isDoubtful && now - this.#awaited.since >= staleMs) {
      this.#isDoubtful = false
      this.#connection.ask()
    }
    if (now - this.#awaited.since <= this.#awaited.limitMs) return
    // The page may have been suspended, in which case queued frames arrive after this turn.
    if (this.#isLate) this.#connection.lost()
    else this.#isLate = true
  }

  #await(limitMs: number): void {
    this.#awaited = { since: this.#clock(), limitMs }
    this.#isLate = false
    this.#isDoubtful = false
    if (this.#phase === 'in') this.#connection.ask()
  }
}

/**
 * A gap this large between two checks, or between the two clocks, means that the machine slept or its clock was set.
 */
const gapMs = 5000

/**
 * Calls back when the machine, the page or the network may have been suspended. The monotonic clock can stop during
 * sleep, so only the wall clock reveals it. That looks the same as a clock change, so `callback` must be harmless when
 * nothing happened.
 */
export function onWake(callback: () => void, ends = never): void {
  let [steady, wall] = [steadyNow(), wallNow()]
  everyLook(() => {
    const passed = steadyNow() - steady
    const apart = Math.abs(wallNow() - wall - passed)
    steady += passed
    wall = wallNow()
    // Timers fire rarely in a hidden page.
    const isLate = passed > lookEveryMs + gapMs && (!isInBrowser || document.visibilityState === 'visible')
    if (isLate || apart > gapMs) callback()
  }, ends)
  if (!isInBrowser) return
  const until = { signal: ends }
  for (const event of ['online', 'focus']) window.addEventListener(event, callback, until)
  // Chromium fires this event when it resumes a frozen page.
  document.addEventListener('resume', callback, until)
  const shown = (): void => {
    if (document.visibilityState === 'visible') callback()
  }
  document.addEventListener('visibilitychange', shown, until)
  const restored = ({ persisted }: PageTransitionEvent): void => {
    if (persisted) callback()
  }
  window.addEventListener('pageshow', restored, until)
}

/** Calls back when the network is down. Data in flight may still arrive if only a cable is being swapped. */
export function onOffline(callback: () => void, ends = never): void {
  if (!isInBrowser) return
  const offline = (): void => {
    setTimeout(() => {
      if (!navigator.onLine && !ends.aborted) callback()
    }, 1500)
  }
  window.addEventListener('offline', offline, { signal: ends })
}
