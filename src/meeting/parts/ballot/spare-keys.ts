import { type BallotKeys, makeBallotKeys } from './sign.ts'

/** Generates the next secret vote's keys in advance, because finding primes is slow. */
export class SpareKeys {
  #spare: Promise<BallotKeys> | null = null

  prepare(): void {
    if (this.#spare) return
    const spare = makeBallotKeys()
    this.#spare = spare
    spare.catch(() => {
      this.#spare = null
    })
  }

  /** Each set of keys is handed out only once. */
  async take(): Promise<BallotKeys> {
    this.prepare()
    const spare = this.#spare
    this.#spare = null
    return await (spare ?? makeBallotKeys())
  }
}
