import type { Sql } from 'postgres'
import { Batcher } from '../hub/batcher.ts'
import type { ByeReason } from './commands.ts'
import type { Endpoints, Target } from './endpoint.ts'
import type { PresenceHub } from './hub.ts'
import type { Network } from './network.ts'
import { type Audience, findNodes } from './store/people.ts'

/** Limit of events whose nodes are looked up in one query: each may have 1,000 targets. */
const maxLookups = 50
/** Limit of events that wait for that query, which would pile up while the database hangs. */
const maxWaiting = 1000

/** A connection as reported to applications. */
export type ConnectionReport = Readonly<{
  sid: string
  client: string
  since: string
  address: string
  node: number
  /** Whether its websocket is lost, but it may still reconnect within the grace period. */
  lost: boolean
}>

export type Sending = Readonly<{
  domain: string
  targets: readonly Target[]
  /** JSON text of `[name, ...arguments]`. */
  event: string
  /** The sid of a connection that is left out. */
  except: string | null
  /** The event's unique id. */
  id: string
  /** How long to wait for recipients to confirm; null asks for no confirmation. */
  confirmMs: number | null
}>

/**
 * `delivered` counts the connections that the event was written to, and `confirmed` those that acknowledged
 * it.
 */
type Sent = { delivered: number; confirmed?: number }

/** A request to all nodes, which each applies to its own connections. */
export type ReachMessage =
  | Readonly<{ type: 'send'; sending: Sending }>
  | Readonly<{ type: 'kick'; domain: string; targets: readonly Target[]; reason: ByeReason }>
  | Readonly<{ type: 'connections'; domain: string; user: string }>

/**
 * Operates on users' connections across the cluster. `silent` in a result counts the nodes that did not
 * answer in time.
 */
export class Reach {
  readonly #hub: PresenceHub
  readonly #endpoints: Endpoints
  readonly #network: Network<ReachMessage>
  readonly #nodes: Batcher<Audience, number[] | null>
  readonly #onFailed: (error: unknown) => void
  #waiting = 0
  /** How many events applications have sent here. */
  sent = 0

  constructor(
    hub: PresenceHub,
    endpoints: Endpoints,
    network: Network<ReachMessage>,
    sql: Sql,
    onFailed: (error: unknown) => void,
  ) {
    this.#nodes = new Batcher((audiences) => findNodes(sql, audiences), maxLookups)
    this.#onFailed = onFailed
    this.#hub = hub
    this.#endpoints = endpoints
    this.#network = network
  }

  /**
   * Delivers an event, and waits only for the nodes that have rows for its targets. All nodes get it: a page that moves
   * to another node after a lookup would miss it, and be told that it had missed nothing.
   */
  async send(event: Omit<Sending, 'id'>): Promise<Sent & { silent: number }> {
    const sending = { id: `${this.#network.number}.${++this.sent}`, ...event }
    const [own, { answers, silent }] = await Promise.all([
      this.#send(sending),
      this.#network.ask(
        { type: 'send', sending },
        { timeoutMs: sending.confirmMs ?? 0, concerned: () => this.#nodesOf(sending) },
      ),
    ])
    const all = [own, ...(answers as Sent[])]
    const sum = (count: (sent: Sent) => number): number => all.reduce((total, sent) => total + count(sent), 0)
    return {
      delivered: sum(({ delivered }) => delivered),
      ...(sending.confirmMs !== null && { confirmed: sum(({ confirmed = 0 }) => confirmed) }),
      silent,
    }
  }

  /** `kicked`: how many connections were ended. */
  async kick(
    domain: string,
    targets: readonly Target[],
    reason: ByeReason,
  ): Promise<{ kicked: number; silent: number }> {
    const own = this.#hub.kick(domain, targets, reason)
    const { answers, silent } = await this.#network.ask({ type: 'kick', domain, targets, reason })
    return { kicked: (answers as number[]).reduce((sum, count) => sum + count, own), silent }
  }

  async connections(domain: string, user: string): Promise<ConnectionReport[]> {
    const { answers } = await this.#network.ask({ type: 'connections', domain, user })
    return [...this.#connections(domain, user), ...(answers as ConnectionReport[][]).flat()]
  }

  /** Handles another node's request and returns the answer. */
  hear(message: ReachMessage): unknown {
    switch (message.type) {
      case 'send':
        return this.#send(message.sending)
      case 'kick':
        return this.#hub.kick(message.domain, message.targets, message.reason)
      case 'connections':
        return this.#connections(message.domain, message.user)
    }
  }

  async #nodesOf({ domain, targets }: Audience): Promise<number[] | null> {
    if (this.#waiting >= maxWaiting) return null
    this.#waiting++
    const nodes = await this.#nodes.ask({ domain, targets }).catch(this.#onFailed)
    this.#waiting--
    return nodes ?? null
  }

  async #send(sending: Sending): Promise<Sent> {
    const { confirmMs } = sending
    const told = this.#hub.send(sending)
    const delivered = told.size
    if (confirmMs === null) return { delivered }
    let confirmed = 0
    const ends: (() => void)[] = []
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, confirmMs)
      const end = (): void => {
        clearTimeout(timer)
        resolve()
      }
      if (delivered === 0) end()
      for (const [endpoint, n] of told)
        ends.push(
          endpoint.await(n, () => {
            if (++confirmed === delivered) end()
          }),
        )
    })
    // Cancel the remaining waits: many clients never acknowledge.
    for (const end of ends) end()
    return { delivered, confirmed }
  }

  #connections(domain: string, user: string): ConnectionReport[] {
    return Array.from(
      this.#endpoints.ofUser({ domain, user }),
      ({ sid, identity, since, address, grace }) => ({
        sid,
        client: identity.client,
        since: new Date(since).toISOString(),
        address,
        node: this.#network.number,
        lost: grace !== null,
      }),
    )
  }
}
