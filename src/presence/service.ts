import { readCluster } from '../db/claims.ts'
import { describeError } from '../db/pool.ts'
import { refusalEveryMs, LogThrottle } from '../edge/log/log-throttle.ts'
import type { DoorHub, Node, Ownership } from '../hub/door.ts'
import type { Nodes } from '../hub/nodes/nodes.ts'
import { Access } from './access.ts'
import { Endpoints } from './endpoint.ts'
import type { Log, PresenceStats } from './events.ts'
import { Feed } from './feed.ts'
import type { PresenceConfig } from './flags.ts'
import { Hooks } from './hooks.ts'
import { type MoveMessage, PresenceHub } from './hub.ts'
import type { CrowdMessage, LinkMessage } from './link-messages.ts'
import { Links } from './links.ts'
import { Network } from './network.ts'
import { Reach, type ReachMessage } from './reach.ts'
import { Registrar } from './registrar.ts'
import { Requests } from './requests.ts'
import { type Detour, Polls, type Posted } from './socketio/polls.ts'
import { Tickets } from './socketio/ticket.ts'
import { readBounds, readEvents, readOnline } from './store/log.ts'
import { keepPosted, takePosted } from './store/posted.ts'
import type { Changes } from './store/store.ts'
import { Watchers } from './watchers.ts'
import { Webhook } from './webhook.ts'

type Message =
  | LinkMessage
  | CrowdMessage
  | ReachMessage
  | MoveMessage
  | Posted
  | Readonly<{ type: 'stored'; events: Changes['events'] }>

type OnFailed = (error: unknown) => void
type Parts = {
  access: Access
  endpoints: Endpoints
  hooks: Hooks
  webhook: Webhook | null
  tickets: Tickets
  /** Reports a failed database query. */
  onFailed: OnFailed
}

/** The running presence door and its components. */
export class PresenceService implements DoorHub<PresenceStats> {
  readonly hub: PresenceHub
  readonly reach: Reach
  readonly links: Links
  readonly feed = new Feed()
  /** State for Socket.IO clients. */
  readonly tickets: Tickets
  readonly polls: Polls
  readonly #network: Network<Message>
  readonly #registrar: Registrar
  readonly #webhook: Webhook | null
  readonly #log: Log
  #changes = 0

  private constructor(
    node: Node,
    config: PresenceConfig,
    { access, endpoints, hooks, webhook, tickets, onFailed }: Parts,
    nodes: Nodes | null,
  ) {
    const { sql, clock } = node
    this.#log = node.log
    this.#webhook = webhook
    this.#network = new Network<Message>(nodes, (message) => this.#hear(message))
    this.tickets = tickets
    const detour: Detour = {
      keep: ({ ticket, messages }) => keepPosted(sql, ticket, messages).catch(onFailed),
      take: (ticket) =>
        takePosted(sql, ticket).catch((error: unknown) => {
          onFailed(error)
          return []
        }),
    }
    this.polls = new Polls(this.#network, nodes && detour, clock)
    this.links = new Links(sql, endpoints, this.#network, clock)
    this.#registrar = new Registrar({
      ...{ sql, clock, retrier: node.retrier, log: this.#log },
      onFailed: () => node.metrics.databaseFailed(),
      member: nodes?.number ?? null,
      told: (changes) => this.#told(changes),
    })
    const watchers = new Watchers({
      feed: this.feed,
      read: (domain, after) => readEvents(sql, domain, after),
      lastSeq: async (domain) => (await readBounds(sql, domain)).last,
      readOnline: (domain, users) => readOnline(sql, domain, users),
      onError: onFailed,
    })
    const requests = new Requests({
      sql,
      clock,
      log: this.#log,
      access,
      endpoints,
      watchers,
      links: this.links,
      hooks,
      config,
      onFailed,
    })
    this.hub = new PresenceHub({
      ...{ node, config, access, endpoints, watchers, hooks, requests, onFailed },
      registrar: this.#registrar,
      links: this.links,
      network: this.#network,
    })
    this.reach = new Reach(this.hub, endpoints, this.#network, sql, onFailed)
  }

  static async open(node: Node, config: PresenceConfig, { nodes }: Ownership): Promise<PresenceService> {
    const { sql, clock, log } = node
    const endpoints = new Endpoints()
    const access = await Access.open(sql, endpoints, config, clock, log)
    const hooks = new Hooks({ secret: config.hookSecret, clock, log })
    const { webhook: url } = config.hooks
    const tickets = new Tickets((await readCluster(sql)).secret)
    const onFailed = failureReporter(node)
    // Open the webhook last, because it starts delivering at once.
    const webhook =
      url === null
        ? null
        : await Webhook.open({ url, hooks, sql, clock, defaultDomain: config.domain, onFailed })
    return new PresenceService(node, config, { access, endpoints, hooks, webhook, tickets, onFailed }, nodes)
  }

  stats(): PresenceStats {
    return {
      ...this.hub.stats(),
      devices: this.#registrar.size,
      changes: this.#changes,
      sent: this.reach.sent,
    }
  }

  trouble(): null {
    return null
  }

  announce(): void {
    this.#log({ level: 'info', event: 'presenceServing' })
  }

  /** Ends all connections. Clients have a grace period to reconnect, here or elsewhere. */
  async drain(): Promise<void> {
    await this.close()
  }

  async close(): Promise<void> {
    this.hub.close()
    this.feed.close()
    await Promise.all([this.#registrar.close(), this.#webhook?.close()])
    this.#network.close()
  }

  /** Distributes the changes committed by this node. */
  #told({ events, closed }: Changes): void {
    this.links.closed(closed)
    if (events.length === 0) return
    this.#changes += events.length
    this.feed.offer(events)
    this.#webhook?.offer(events)
    this.#network.tellAll({ type: 'stored', events })
  }

  /** Dispatches a message or request from another node. */
  #hear(message: Message): unknown {
    switch (message.type) {
      case 'stored':
        this.#webhook?.heard(message.events[0]?.domain ?? '')
        return this.feed.offer(message.events)
      case 'send':
      case 'kick':
      case 'connections':
        return this.reach.hear(message)
      case 'posted':
        return this.polls.hear(message)
      case 'move':
        return this.hub.move(message)
      case 'crowd':
        return this.links.youngest(message.parties)
      case 'linked':
      case 'closed':
      case 'introduce':
      case 'gone':
      case 'renamed':
      case 'signal':
      case 'unreached':
        return this.links.hear(message)
    }
  }
}

/** Counts database failures, and logs one occasionally. */
function failureReporter({ log: write, clock, metrics }: Node): OnFailed {
  const log: Log = write
  const failures = new LogThrottle(refusalEveryMs, clock)
  return (error) => {
    metrics.databaseFailed()
    const count = failures.record()
    if (count !== null) log({ level: 'warn', event: 'presenceStale', count, error: describeError(error) })
  }
}
