import { describeError } from '../../db/pool.ts'
import type { LinkHandlers } from './reconnecting-source.ts'

type Held = Readonly<{ skipped: number | null; pass: () => void }>

/**
 * Detects whether a stream was trimmed ahead of its reader, in streams whose positions also jump for harmless reasons.
 * Messages are held while the broker is queried, so that a gap is reported at the right position.
 */
export class JumpCheck {
  readonly #handlers: Pick<LinkHandlers, 'gap' | 'lost'>
  readonly #oldest: () => Promise<number>
  readonly #held: Held[] = []

  /** `oldest` asks the broker for the first position that it still has. */
  constructor(handlers: Pick<LinkHandlers, 'gap' | 'lost'>, oldest: () => Promise<number>) {
    this.#handlers = handlers
    this.#oldest = oldest
  }

  /** Calls `pass` in the message's turn. `skipped` is the first position that it has jumped over, if any. */
  take(skipped: number | null, pass: () => void): void {
    if (skipped === null && this.#held.length === 0) pass()
    else if (this.#held.push({ skipped, pass }) === 1)
      this.#release().catch((error: unknown) => this.#handlers.lost(describeError(error)))
  }

  async #release(): Promise<void> {
    while (this.#held.length > 0) {
      // An answer applies only to the messages that arrived before the query.
      const { length } = this.#held
      const oldest = this.#held.some(({ skipped }) => skipped !== null) ? await this.#oldest() : 0
      for (const { skipped, pass } of this.#held.splice(0, length)) {
        if (skipped !== null && skipped < oldest) this.#handlers.gap()
        pass()
      }
    }
  }
}
