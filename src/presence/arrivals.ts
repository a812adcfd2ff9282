import { LRUCache } from 'lru-cache'
import { RateLimit } from '../hub/rate.ts'
import { type Endpoint, Endpoints } from './endpoint.ts'
import type { Node } from '../hub/door.ts'
import type { Key } from './store/store.ts'

/** Connections of one person at this process: one page in a loop must not take all that there are. */
const maxOfUser = 50
/**
 * Rate limit of one person's arrivals, if `-rate` is set: each is written and reported to the application. The burst
 * lets them open all their tabs twice.
 */
const rate = { burst: 100, perSecond: 1 }
const maxRemembered = 10_000

/** Says who may have one connection more. */
export class Arrivals {
  /** Those that come, from their credential to the welcome. */
  readonly coming = new Endpoints()
  readonly #endpoints: Endpoints
  readonly #node: Pick<Node, 'clock' | 'ratePerSecond'>
  readonly #rates = new LRUCache<string, RateLimit>({ max: maxRemembered })

  constructor(endpoints: Endpoints, node: Pick<Node, 'clock' | 'ratePerSecond'>) {
    this.#endpoints = endpoints
    this.#node = node
  }

  /** Why somebody cannot have one now, if that is so. */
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

  /** Which of somebody's lost connections has to give way to the next, if one has to: the oldest. */
  surplus(who: Key): Endpoint | null {
    const lost = this.#lost(who)
    return lost.length >= maxOfUser ? (lost[0] ?? null) : null
  }

  #lost(who: Key): Endpoint[] {
    return Array.from(this.#endpoints.ofUser(who)).filter(({ grace }) => grace !== null)
  }
}
