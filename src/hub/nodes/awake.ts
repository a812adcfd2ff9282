import type { AwakeNode } from '../../db/claims.ts'
import type { Millis } from '../telling.ts'

/** A node that talks to the database for this long after its last heartbeat is not merely slow. */
const unheardMs = 3000

/**
 * The other nodes that the database shows at work, and those of them that the bus does not carry here. Silence alone
 * does not tell a node that hangs, which must lose its rooms, from one that serves its members well and must keep them.
 */
export class AwakeNodes {
  /** When each was first seen at work. */
  #since = new Map<number, Millis>()
  #unheard: readonly number[] = []

  /** The nodes that are at work and not heard. */
  get unheard(): readonly number[] {
    return this.#unheard
  }

  get size(): number {
    return this.#since.size
  }

  has(node: number): boolean {
    return this.#since.has(node)
  }

  /** Takes the database's latest list. `silence` says for how long a node has not been heard. */
  see(awake: readonly AwakeNode[], now: Millis, silence: (node: number) => Millis): void {
    this.#since = new Map(awake.map(({ node }) => [node, this.#since.get(node) ?? now]))
    this.#unheard = awake
      .filter(({ node, idleMs }) => {
        const silent = Math.min(silence(node), now - (this.#since.get(node) ?? now))
        return silent - idleMs > unheardMs
      })
      .map(({ node }) => node)
  }
}
