// Timeouts in tests catch hangs, not slowness. A test names what is ample on a fast, quiet machine, and gets a fixed
// multiple of it. A timeout that is never reached costs nothing, so do not use these for a wait that is meant to run out.

/** Enough for a machine that is three times slower, on which a test gets a quarter of a core. */
const factor = 12
/** A hang is reported after this time at the latest, unless the wait is for work that takes long by itself. */
const maxMs = 120_000

/** Turns a timeout for a fast, quiet machine into one for any machine, in whole milliseconds. */
export function scaledTimeout(milliseconds: number): number {
  return Math.ceil(Math.min(milliseconds * factor, Math.max(maxMs, milliseconds * 2)))
}

/** The end of a scaled timeout that begins now. */
export class Deadline {
  readonly #end: number

  constructor(milliseconds: number) {
    this.#end = performance.now() + scaledTimeout(milliseconds)
  }

  /** The milliseconds left; 0 once the deadline has passed. */
  get left(): number {
    return Math.max(0, this.#end - performance.now())
  }

  get isOver(): boolean {
    return this.left === 0
  }
}
