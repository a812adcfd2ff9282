import type { Millis } from '../telling.ts'
import * as timing from './timing.ts'

type CatchUpDeps = {
  clock: () => Millis
  /** Whether jobs of some follower may be unable to reach the owner now. */
  isCutOff: () => boolean
  /** Runs `work` after the jobs that are queued. */
  afterQueued: (work: () => void) => void
}

/**
 * Whether a room's owner may still get jobs that were given long ago: after a takeover, after its process was
 * suspended, and while a follower is not heard. Deadlines wait for these, but not for ever.
 */
export class CatchUp {
  readonly #deps: CatchUpDeps
  #isOver = false
  /** Ticks since it began, and since the last disturbance. They are counted: a suspended process hears nothing. */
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

  /** When a process wakes its timers run before it reads what has come, and a deadline's may run before the tick. */
  get #isDisturbed(): boolean {
    return this.#deps.clock() - this.#tickedAt > timing.suspendedMs || this.#deps.isCutOff()
  }
}
