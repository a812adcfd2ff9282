import { LRUCache } from 'lru-cache'
import { RateLimit } from '../hub/rate.ts'
import { type Endpoint, Endpoints, nameOf } from './endpoint.ts'
import type { Node } from '../hub/door.ts'
import type { Key } from './store/store.ts'

/** Limit of one user's connections to this process, so that a looping page cannot use them all. */
const maxOfUser = 50
/**
 * Rate limit of one person's arrivals, if `-rate` is set: each is written and reported to the application. The burst
 * lets them open all their tabs twice.
 */
const rate = { burst: 100, perSecond: 1 }
const maxRemembered = 10_000

/** Enforces the per-user connection and arrival limits. */
export class Arrivals {
  /** Endpoints that are authenticated but not yet welcomed. */
  readonly coming = new Endpoints()
  readonly #endpoints: Endpoints
  readonly #node: Pick<Node, 'clock' | 'ratePerSecond'>
  readonly #rates = new LRUCache<string, RateLimit>({ max: maxRemembered })
  readonly #perSecond = (): number => Math.min(rate.perSecond, this.#node.ratePerSecond())

  constructor(endpoints: Endpoints, node: Pick<Node, 'clock' | 'ratePerSecond'>) {
    this.#endpoints = endpoints
    this.#node = node
  }

  /** Why this user may not open a connection now, or null. */
  refusal(who: Key): 'crowded' | 'too fast' | null {
    let open = 0
    for (const { isIn } of this.coming.ofUser(who)) if (!isIn) open++
    for (const { isIn, grace } of this.#endpoints.ofUser(who)) if (isIn && grace === null) open++
    if (open >= maxOfUser) return 'crowded'
    const name = nameOf(who)
    const ofUser = this.#rates.get(name) ?? new RateLimit(rate.burst, this.#perSecond)
    this.#rates.set(name, ofUser)
    return ofUser.pass(this.#node.clock()) ? null : 'too fast'
  }

  /** The user's oldest lost connection, if it must be evicted to make room. */
  surplus(who: Key): Endpoint | null {
    const all = this.#endpoints.ofUser(who)
    if (all.size < maxOfUser) return null
    const lost = Array.from(all).filter(({ grace }) => grace !== null)
    return lost.length >= maxOfUser ? (lost[0] ?? null) : null
  }
}
