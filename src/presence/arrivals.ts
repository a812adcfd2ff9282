import { LRUCache } from 'lru-cache'
import { RateLimit } from '../hub/rate.ts'
import { type Endpoint, Endpoints } from './endpoint.ts'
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

  constructor(endpoints: Endpoints, node: Pick<Node, 'clock' | 'ratePerSecond'>) {
    this.#endpoints = endpoints
    this.#node = node
  }

  /** Why this user may not open a connection now, or null. */
  refusal(who: Key): 'crowded' | 'too fast' | null {
    const known = new Set([...this.#endpoints.ofUser(who), ...this.coming.ofUser(who)])
    if (known.size - this.#lost(who).length >= maxOfUser) return 'crowded'
    const { clock, ratePerSecond } = this.#node
    const perSecond = (): number => Math.min(rate.perSecond, ratePerSecond())
    const name = `${who.domain}\0${who.user}`
    const ofUser = this.#rates.get(name) ?? new RateLimit(rate.burst, perSecond)
    this.#rates.set(name, ofUser)
    return ofUser.pass(clock()) ? null : 'too fast'
  }

  /** The user's oldest lost connection, if it must be evicted to make room. */
  surplus(who: Key): Endpoint | null {
    const lost = this.#lost(who)
    return lost.length >= maxOfUser ? (lost[0] ?? null) : null
  }

  #lost(who: Key): Endpoint[] {
    return Array.from(this.#endpoints.ofUser(who)).filter(({ grace }) => grace !== null)
  }
}
