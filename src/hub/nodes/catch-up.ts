import type { Millis } from '../telling.ts'
import * as timing from './timing.ts'

type CatchUpDeps = {
  clock: () => Millis
  /** Whether some follower's jobs may currently be unable to reach the owner. */
  isCutOff: () => boolean
  /** Runs `work` after the jobs that are queued. */
  afterQueued: (work: () => void) => void
}

/**
 * Tracks whether a room's owner may still receive jobs that were submitted long ago: after a takeover, after its
 * process was suspended, and while a follower is unresponsive. Deadlines wait for these jobs, but not forever.
 */
export class CatchUp {
  readonly #deps: CatchUpDeps
  #isOver = false
  /**
   * Ticks since the start, and since the last disturbance. Time is counted in ticks because a suspended process
   * receives nothing.
   */
  #ticks = 0
  #calmTicks = 0
  #tickedAt: Millis

  constructor(deps: CatchUpDeps) {
    this.#deps = deps
    this.#tickedAt = deps.clock()
  }

  get isUnderWay(): boolean {
    return this.#ticks < timing.maxCatchUpTicks && (!this.#isOver || this.#isDisturbed)
  }

  /** A follower is about to send its jobs again. */
  restart(): void {
    this.#isOver = false
    this.#calmTicks = 0
  }

  tick(): void {
    if (this.#isDisturbed) this.restart()
    this.#tickedAt = this.#deps.clock()
    if (this.#isOver) return
    this.#ticks++
    if (++this.#calmTicks !== timing.calmTicks) return
    this.#deps.afterQueued(() => {
      if (this.#calmTicks < timing.calmTicks) return
      this.#isOver = true
      this.#ticks = 0
    })
  }

  /**
   * When a process wakes up, its timers run before it reads pending input, and a deadline's timer may run before the
   * tick.
   */
  get #isDisturbed(): boolean {
    return this.#deps.clock() - this.#tickedAt > timing.suspendedMs || this.#deps.isCutOff()
  }
}
