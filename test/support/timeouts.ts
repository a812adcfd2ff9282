import { readFileSync, renameSync, writeFileSync } from 'node:fs'

// Timeouts in tests catch hangs, not slowness. They are written as generous values for a quiet machine, and scaled by a
// factor that the runner measures and writes to a file, which every test process reads.

/** Even a quiet machine may pause a process briefly, and a timeout that is never reached costs nothing. */
const minFactor = 3
const maxFactor = 40
/** A hang is reported after this time at the latest, unless the wait is for work that takes long by itself. */
const maxMs = 60_000
const readEveryMs = 200

let known = { factor: minFactor, at: -Infinity }

/** Scales a timeout for a quiet machine to the current load, in whole milliseconds. */
export function scaledTimeout(milliseconds: number): number {
  return Math.ceil(Math.min(milliseconds * factor(), maxFor(milliseconds)))
}

/**
 * Returns how many times slower than a quiet machine this one is now, from 1 to 5. Tests stretch the server's own timers
 * by it, and these have to fire within `maxMs`.
 */
export function slowness(): number {
  return Math.min(5, factor() / minFactor)
}

/** The time for which this process has waited. While it works, as for many ballots at once, it cannot hear an answer. */
const waitedMs = (): number => performance.nodeTiming.idleTime

/** A deadline that is extended while the machine is slow, and runs down at normal speed otherwise. */
export class Deadline {
  readonly #latest: number
  /** The remaining time, in milliseconds of an unloaded machine. */
  #left: number
  #at = waitedMs()

  constructor(milliseconds: number) {
    this.#left = milliseconds
    this.#latest = this.#at + maxFor(milliseconds)
  }

  /** The milliseconds left at the current load; 0 once the deadline has passed. */
  get left(): number {
    const now = waitedMs()
    const times = factor()
    this.#left -= (now - this.#at) / times
    this.#at = now
    return Math.max(0, Math.min(this.#left * times, this.#latest - now))
  }

  get isOver(): boolean {
    return this.left === 0
  }
}

/** Tells all tests that read `file` how many times slower than a quiet machine this one is. */
export function publishSlowness(file: string, slowness: number): void {
  const factor = Math.min(maxFactor, minFactor * slowness)
  writeFileSync(`${file}.new`, String(factor))
  renameSync(`${file}.new`, file)
}

const maxFor = (milliseconds: number): number => Math.max(maxMs, milliseconds * 2)

function factor(): number {
  const file = process.env['PLENUM_TEST_SLOWNESS_FILE']
  if (!file || performance.now() - known.at < readEveryMs) return known.factor
  let read = NaN
  try {
    read = Number(readFileSync(file, 'utf8'))
  } catch {
    // the run is ending
  }
  known = { factor: read || known.factor, at: performance.now() }
  return known.factor
}
