import { LRUCache } from 'lru-cache'
import { RateLimit } from '../../hub/rate.ts'
import { ticketSeconds } from './ticket.ts'

/** How long a client waits to hear that there is nothing. */
const holdMs = 250
/** Limit of polls per ticket: a client without a websocket by then will not get one. */
const maxPolls = 40
const ttl = ticketSeconds * 1000
/** With one ticket: clients say who they are, for each namespace that they want. */
const maxMessages = 20
/** What a message takes besides its text. */
const overhead = 200
/** Rate limit for all clients of a node together: anybody can post, and each post reaches all nodes. */
const posts = { burst: 1000, perSecond: 500 }

type Poll = { count: number; isProbed: boolean; answer: () => void }

/** What a client has posted, for the node that gets its websocket. */
export type Posted = Readonly<{ type: 'posted'; ticket: string; messages: readonly string[] }>

/**
 * What a node knows of clients that still poll, by their tickets. Their next request may come to any other node: so nothing but speed
 * depends on it, except for what they have posted.
 */
export class Polls {
  readonly #polls = new LRUCache<string, Poll>({ max: 10_000, ttl })
  readonly #posted = new LRUCache<string, readonly string[]>({
    maxSize: 4 * 1024 * 1024,
    sizeCalculation: (messages) => messages.reduce((sum, { length }) => sum + length + overhead, overhead),
    ttl,
  })
  readonly #others: { ask: (posted: Posted) => Promise<unknown> }
  readonly #clock: () => number
  readonly #rate = new RateLimit(posts.burst, () => posts.perSecond)

  constructor(others: { ask: (posted: Posted) => Promise<unknown> }, clock: () => number) {
    this.#others = others
    this.#clock = clock
  }

  /** Resolves when the client is to be answered: with whether it may go on like this. */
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

  /** The client has a websocket here, and waits for the end of its polling to go on there. */
  probed(ticket: string): void {
    const poll = this.#pollOf(ticket)
    poll.isProbed = true
    poll.answer()
  }

  /**
   * Resolves when each node has what a client has posted: it does not go on to its websocket before. False where that is too much, of
   * one client or of all: then it is to begin anew.
   */
  async post(ticket: string, messages: readonly string[]): Promise<boolean> {
    const count = (this.#posted.get(ticket)?.length ?? 0) + messages.length
    if (count > maxMessages || !this.#rate.pass(this.#clock())) return false
    const posted = { type: 'posted', ticket, messages } as const
    this.hear(posted)
    await this.#others.ask(posted)
    return true
  }

  /** Keeps what a client has posted to another node. */
  hear({ ticket, messages }: Posted): void {
    this.#posted.set(ticket, [...(this.#posted.get(ticket) ?? []), ...messages])
  }

  /** Gives away what was posted with this ticket. */
  messagesOf(ticket: string): readonly string[] {
    const messages = this.#posted.get(ticket) ?? []
    this.#posted.delete(ticket)
    return messages
  }

  #pollOf(ticket: string): Poll {
    const found = this.#polls.get(ticket)
    if (found) return found
    const poll = { count: 0, isProbed: false, answer: () => undefined }
    this.#polls.set(ticket, poll)
    return poll
  }
}
