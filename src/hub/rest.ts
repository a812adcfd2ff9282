/** A shorter pass is not worth a delay. */
const longPassMs = 2
/** A pass to fewer sockets is long only if the process was held up. */
export const manySockets = 100
const restPerPass = 3
const maxRestMs = 25

/**
 * The pause that a large room takes after it has written to all its sockets. Most of a broadcast's CPU goes into the
 * kernel's writes, however short they are, so what arrives during the pause shares one.
 */
export class Rest {
  readonly #clock: () => number
  #endsAt = -Infinity
  #timer: NodeJS.Timeout | null = null

  /** `clock` gives milliseconds. */
  constructor(clock: () => number) {
    this.#clock = clock
  }

  /** Returns the function to call at the pass's end, with the number of sockets that got the same frames. */
  beginPass(): (sockets: number) => void {
    const begun = this.#clock()
    return (sockets) => {
      const now = this.#clock()
      const passMs = now - begun
      if (sockets >= manySockets && passMs > longPassMs)
        this.#endsAt = now + Math.min(restPerPass * passMs, maxRestMs)
    }
  }

  /** Calls `pass` when the rest is over, which may be at once. It replaces a pass that waits. */
  whenOver(pass: () => void): void {
    this.cancel()
    const leftMs = this.#endsAt - this.#clock()
    if (leftMs > 0) this.#timer = setTimeout(pass, leftMs)
    else pass()
  }

  /** Drops the pass that waits, if there is one. */
  cancel(): void {
    if (this.#timer) clearTimeout(this.#timer)
    this.#timer = null
  }
}
