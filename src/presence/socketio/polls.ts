import { LRUCache } from 'lru-cache'
import { RateLimit } from '../../hub/rate.ts'
import { ticketSeconds } from './ticket.ts'

/** How long a poll is held before its empty response. */
const holdMs = 250
/** Limit of polls per ticket: a client without a websocket by then will not get one. */
const maxPolls = 40
const ttl = ticketSeconds * 1000
/** Limit of posted messages per ticket. Clients post one CONNECT per namespace. */
const maxMessages = 20
/** The memory overhead per message. */
const overhead = 200
/** Rate limit for all clients of a node together: anybody can post, and each post reaches all nodes. */
const posts = { burst: 1000, perSecond: 500 }
/** Rate limit of the posts that this node writes to the database. */
const detours = { burst: 200, perSecond: 50 }

type Poll = { count: number; isProbed: boolean; isRefused: boolean; answer: () => void }

/** What a client has posted, for the node that gets its websocket. */
export type Posted = Readonly<{ type: 'posted'; ticket: string; messages: readonly string[] }>

/** The other nodes. `silent` counts those that did not confirm. */
type Others = { ask: (posted: Posted) => Promise<{ silent: number }>; readonly isTroubled?: boolean }

/** The way through the database, to nodes that the bus does not reach. Neither function rejects. */
export type Detour = Readonly<{
  keep: (posted: Posted) => Promise<void>
  take: (ticket: string) => Promise<readonly string[]>
}>

/**
 * This node's state for polling clients, by ticket. Their next request may reach any node, so only the posted
 * messages, which are replicated, matter for correctness.
 */
export class Polls {
  readonly #polls = new LRUCache<string, Poll>({ max: 10_000, ttl })
  readonly #posted = new LRUCache<string, readonly string[]>({
    maxSize: 4 * 1024 * 1024,
    sizeCalculation: (messages) => messages.reduce((sum, { length }) => sum + length + overhead, overhead),
    ttl,
  })
  /** The websockets at this node that have taken over from polling, by ticket. */
  readonly #followers = new Map<string, (message: string) => void>()
  readonly #others: Others
  readonly #detour: Detour | null
  readonly #detourRate = new RateLimit(detours.burst, () => detours.perSecond)
  readonly #clock: () => number
  readonly #rate = new RateLimit(posts.burst, () => posts.perSecond)

  /** `detour` is null for a node that serves alone. */
  constructor(others: Others, detour: Detour | null, clock: () => number) {
    this.#detour = detour
    this.#others = others
    this.#clock = clock
  }

  /** Holds a poll until it should be answered. Returns false if the client has polled too often. */
  async hold(ticket: string): Promise<boolean> {
    const poll = this.#pollOf(ticket)
    poll.count++
    if (poll.count > maxPolls) return false
    if (!poll.isProbed)
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, holdMs).unref()
        poll.answer = () => {
          clearTimeout(timer)
          resolve()
        }
      })
    return true
  }

  /** Notes that a ticket was refused. Returns true, once, if its client has polled here without a websocket. */
  refuse(ticket: string): boolean {
    const poll = this.#polls.get(ticket, { allowStale: true })
    if (!poll || poll.isProbed || poll.isRefused) return false
    poll.isRefused = true
    return true
  }

  /** The client has probed a websocket here. Answer its poll at once, so that it can upgrade. */
  probed(ticket: string): void {
    const poll = this.#pollOf(ticket)
    poll.isProbed = true
    poll.answer()
  }

  /**
   * Replicates posted messages to all nodes; the client waits for this before upgrading. Returns false if a
   * per-client or global limit is exceeded, and the client must start over.
   */
  async post(ticket: string, messages: readonly string[]): Promise<boolean> {
    const count = (this.#posted.get(ticket)?.length ?? 0) + messages.length
    if (count > maxMessages || !this.#rate.pass(this.#clock())) return false
    const posted = { type: 'posted', ticket, messages } as const
    this.hear(posted)
    const { silent } = await this.#others.ask(posted)
    const mayBeMissed = silent > 0 || this.#others.isTroubled
    if (mayBeMissed && this.#detourRate.pass(this.#clock())) await this.#detour?.keep(posted)
    return true
  }

  /** Keeps what a client has posted to another node. */
  hear({ ticket, messages }: Posted): void {
    const take = this.#followers.get(ticket)
    if (take) for (const message of messages) take(message)
    else this.#posted.set(ticket, [...(this.#posted.get(ticket) ?? []), ...messages])
  }

  /** Hands over the messages posted with this ticket, and those that a slow bus or the database brings later. */
  follow(ticket: string, take: (message: string) => void): void {
    const messages = this.#posted.get(ticket) ?? []
    this.#posted.delete(ticket)
    for (const message of messages) take(message)
    // With a CONNECT at hand nothing is missing.
    if (messages.length > 0) return
    this.#followers.set(ticket, (message) => {
      this.unfollow(ticket)
      take(message)
    })
    void this.#followDetour(ticket)
  }

  /** One look is enough: a client upgrades only after its post was answered. */
  async #followDetour(ticket: string): Promise<void> {
    const messages = (await this.#detour?.take(ticket)) ?? []
    if (this.#followers.has(ticket)) this.hear({ type: 'posted', ticket, messages })
  }

  unfollow(ticket: string): void {
    this.#followers.delete(ticket)
  }

  #pollOf(ticket: string): Poll {
    const found = this.#polls.get(ticket)
    if (found) return found
    const poll = { count: 0, isProbed: false, isRefused: false, answer: () => undefined }
    this.#polls.set(ticket, poll)
    return poll
  }
}
