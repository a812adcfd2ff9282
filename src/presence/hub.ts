import { setTimeout as wait } from 'node:timers/promises'
import { LRUCache } from 'lru-cache'
import { codeOf } from '../db/pool.ts'
import { KeyUnknown } from '../edge/tokens/jwks.ts'
import type { Refused } from '../edge/tokens/jwt.ts'
import { stackOf } from '../edge/log/log.ts'
import type { Socket } from '../edge/sockets/socket.ts'
import type { Node } from '../hub/door.ts'
import type { Access, Identity } from './access.ts'
import { readEvents } from './actions.ts'
import { Arrivals } from './arrivals.ts'
import { Client, type ClientDeps } from './client.ts'
import type { ByeReason, Hello, PresenceClient, Visit, Wire } from './commands.ts'
import {
  Endpoint,
  type Endpoints,
  type Moved,
  newResumeKey,
  newSid,
  nodeOfSid,
  sidOfKey,
  type Target,
} from './endpoint.ts'
import type { Log, PresenceStats } from './events.ts'
import type { PresenceConfig } from './flags.ts'
import type { Hooks } from './hooks.ts'
import type { Links } from './links.ts'
import type { Network } from './network.ts'
import type { Sending } from './reach.ts'
import type { Registrar } from './registrar.ts'
import type { Requests } from './requests.ts'
import type { Key, Why } from './store/store.ts'
import { Upkeep } from './upkeep.ts'
import type { Watchers } from './watchers.ts'
import { welcomeOf } from './welcome.ts'

/**
 * How long (ms), and up to how many, clients kicked while disconnected are remembered, so that they can be notified
 * when they reconnect.
 */
const expelled = { ttl: 600_000, max: 10_000 }
/** How long a joining client waits for the application's greeting. */
const greetWithinMs = 2000
/** How long a second tab waits for its links before the welcome, and between two attempts to load them. */
const linksWithinMs = 1000

export type PresenceHubDeps = Readonly<{
  node: Node
  config: PresenceConfig
  access: Access
  endpoints: Endpoints
  registrar: Registrar
  watchers: Watchers
  links: Links
  hooks: Hooks
  requests: Requests
  network: Network<MoveMessage>
  /** Reports a failed database query. */
  onFailed: (error: unknown) => void
}>

/** Requests the handover of a page that resumed at another node. `n` is the last event that it has. */
export type MoveMessage = Readonly<{ type: 'move'; key: string; n: number; who: Key }>

/** Manages this process's presence clients. */
export class PresenceHub {
  readonly #deps: PresenceHubDeps
  readonly #log: Log
  readonly #clients = new Set<Client>()
  readonly #resumable = new Map<string, Endpoint>()
  /** The reasons of kicks during the grace period, by resume key. */
  readonly #expelled = new LRUCache<string, ByeReason>(expelled)
  readonly #arrivals: Arrivals
  readonly #clientDeps: ClientDeps
  readonly #upkeep: Upkeep
  #delivered = 0
  #closed = false

  constructor(deps: PresenceHubDeps) {
    this.#deps = deps
    this.#log = deps.node.log
    this.#arrivals = new Arrivals(deps.endpoints, deps.node)
    const hub: ClientDeps['hub'] = {
      join: (client, hello) => this.#guard(() => this.#join(client, hello)),
      command: (client, endpoint, id, command) => deps.requests.do(client, endpoint, id, command),
      left: (client, endpoint, why) => this.#left(client, endpoint, why),
    }
    this.#clientDeps = { ...deps.node, hub }
    const { coming } = this.#arrivals
    this.#upkeep = new Upkeep({
      ...deps,
      ...deps.node,
      coming,
      expel: (endpoint) => this.#expel(endpoint, 'logout'),
    })
  }

  /** Accepts a new connection: see `Accept`. */
  readonly accept = (socket: Socket, wire: Wire, visit: Visit): PresenceClient => {
    const client = new Client(socket, wire, visit, this.#clientDeps)
    this.#clients.add(client)
    return client
  }

  stats(): Pick<PresenceStats, 'connections' | 'lost' | 'watching' | 'delivered'> {
    const connections = { v1: 0, old: 0 }
    let watching = 0
    let lost = 0
    for (const { wire, isWatching } of this.#clients) {
      connections[wire.name]++
      if (isWatching) watching++
    }
    for (const { grace } of this.#deps.endpoints) if (grace) lost++
    return { connections, lost, watching, delivered: this.#delivered }
  }

  /**
   * Sends an event to the matching local endpoints. Returns the connected ones, each with the event's
   * sequence number.
   */
  send({ domain, targets, event, except, id }: Sending): Map<Endpoint, number> {
    const told = new Map<Endpoint, number>()
    const now = this.#deps.node.clock()
    for (const endpoint of this.#deps.endpoints.find(domain, targets))
      if (endpoint.sid !== except && endpoint.tell(event, now, id)) told.set(endpoint, endpoint.n)
    this.#delivered += told.size
    return told
  }

  /** Ends the matching local connections, and returns their number. */
  kick(domain: string, targets: readonly Target[], reason: ByeReason): number {
    const found = this.#deps.endpoints.find(domain, targets)
    for (const endpoint of this.#arrivals.coming.find(domain, targets)) found.add(endpoint)
    if (reason === 'logout') for (const { user } of targets) this.#deps.access.noteLogout(domain, user)
    for (const endpoint of found) this.#expel(endpoint, reason)
    return found.size
  }

  /** Ends all connections. Clients have a grace period to reconnect, here or elsewhere. */
  close(): void {
    if (this.#closed) return
    this.#closed = true
    this.#upkeep.close()
    for (const client of this.#clients) client.end('stopping')
    for (const { grace } of this.#deps.endpoints) if (grace) clearTimeout(grace)
  }

  #guard(work: () => Promise<void>): void {
    work().catch((error: unknown) =>
      this.#log({ level: 'error', event: 'unexpected', where: 'presence', error: stackOf(error) }),
    )
  }

  async #join(client: Client, hello: Hello): Promise<void> {
    const { access } = this.#deps
    const { logouts } = access
    let identity: Identity | Refused
    try {
      identity = await access.identify(hello, client.visit)
    } catch (error) {
      // Do not refuse on a temporary failure: a refused client never retries.
      if (!(error instanceof KeyUnknown)) return this.#unavailable(client, error)
      this.#deps.node.metrics.counted('presence_refused', { reason: 'keys' })
      this.#logRefusal(client, error.message)
      return client.cut()
    }
    if (!client.open) return
    if ('refused' in identity) return this.#refuse(client, identity.refused)
    if (access.isLoggedOutSince(identity, logouts)) return await this.#join(client, hello)
    const reason = this.#expelled.get(hello.resume?.key ?? '')
    if (reason) return client.end(reason)
    const resumed = hello.resume && this.#resume(client, identity, hello.resume)
    // The new token may grant fewer rights than the old one.
    if (resumed) await this.#deps.links.endForbidden(resumed).catch(this.#deps.onFailed)
    else await this.#joinAs(client, identity, hello.resume)
    if (client.open && hello.watch.length > 0) this.#deps.requests.watch(client, identity, null, hello.watch)
  }

  async #joinAs(client: Client, identity: Identity, resume: Hello['resume']): Promise<void> {
    const refusal = this.#arrivals.refusal(identity)
    if (refusal) {
      this.#deps.node.metrics.counted('presence_refused', { reason: refusal })
      return refusal === 'crowded' ? client.end(refusal) : client.cut()
    }
    const surplus = this.#arrivals.surplus(identity)
    if (surplus) this.#remove(surplus, 'lost')
    const endpoint = new Endpoint(newSid(this.#deps.network.number), identity, client.socket.remote)
    this.#arrivals.coming.add(endpoint)
    try {
      await this.#attach(client, endpoint, resume)
    } catch (error) {
      // Otherwise the user would stay online forever.
      this.#remove(endpoint, 'lost')
      client.cut()
      throw error
    } finally {
      this.#arrivals.coming.delete(endpoint)
    }
  }

  async #attach(client: Client, endpoint: Endpoint, resume: Hello['resume']): Promise<void> {
    const { identity } = endpoint
    // If it resumes from another node, the connect hook may already have run there.
    const former = resume && this.#formerNode(resume.key)
    if (former === null) await this.#greet(endpoint)
    if (!client.open) return
    // Add it before others can see it, so that events sent meanwhile are buffered for after the welcome.
    this.#deps.endpoints.add(endpoint)
    try {
      await this.#deps.registrar.hold(identity)
    } catch (error) {
      this.#deps.endpoints.delete(endpoint)
      return this.#unavailable(client, error)
    }
    const sibling = this.#deps.endpoints.ofDevice(identity)
    const drawn = sibling ? this.#registerPatiently(endpoint) : this.#deps.links.register(endpoint)
    try {
      if (!sibling) await drawn
      // If the sibling tab has the same rights and no links, this tab has none either.
      else if (sibling.links.size > 0 || sibling.identity.links !== identity.links) {
        this.#deps.links.inherit(endpoint, sibling)
        await Promise.race([drawn, wait(linksWithinMs)])
      }
    } catch (error) {
      this.#remove(endpoint, 'lost')
      return this.#unavailable(client, error)
    }
    const found = former !== null && resume ? await this.#fetch(former, identity, resume) : null
    const moved = typeof found === 'string' ? null : found
    if (typeof found === 'string') endpoint.expelled = found
    else if (moved) endpoint.goOn(moved, this.#deps.node.clock())
    else if (former !== null) await this.#greet(endpoint)
    endpoint.isIn = true
    if (endpoint.expelled) client.end(endpoint.expelled)
    if (!client.open) return this.#remove(endpoint, endpoint.expelled ? 'kick' : 'lost')
    this.#welcome(client, endpoint, moved && resume ? resume.n : 0, moved !== null)
    if (moved) this.#deps.links.goOn(endpoint, moved.sid)
    this.#guard(async () => {
      const number = await drawn
      if (number !== null && endpoint.number === null)
        this.#deps.links.begin(endpoint, number, resume && !moved ? sidOfKey(resume.key) : null)
    })
  }

  /** Loads a second tab's links and number, however long the database is down. Null if the tab ends before that. */
  async #registerPatiently(endpoint: Endpoint): Promise<number | null> {
    const { endpoints, links, onFailed } = this.#deps
    while (!this.#closed && endpoints.get(endpoint.sid)) {
      try {
        return await links.register(endpoint)
      } catch (error) {
        onFailed(error)
        await wait(linksWithinMs)
      }
    }
    return null
  }

  /** The node that issued this resume key, if that is another, responsive node. */
  #formerNode(key: string): number | null {
    const sid = sidOfKey(key)
    if (sid === null) return null
    const node = nodeOfSid(sid)
    return node !== this.#deps.network.number && this.#deps.network.hears(node) ? node : null
  }

  /**
   * Fetches a page's state from its former node, or the reason why it was kicked there. Null if it cannot
   * resume.
   */
  async #fetch(
    node: number,
    identity: Identity,
    { key, n }: { key: string; n: number },
  ): Promise<Moved | ByeReason | null> {
    const { domain, user, client } = identity
    const { answers } = await this.#deps.network.ask(
      { type: 'move', key, n, who: { domain, user, client } },
      { node },
    )
    return (answers[0] ?? null) as Moved | ByeReason | null
  }

  /** Hands an endpoint over to the node at which its page has already reconnected. */
  move({ key, n, who }: MoveMessage): Moved | ByeReason | null {
    const endpoint = this.#resumable.get(key)
    if (!endpoint || !isSame(endpoint.identity, who)) return this.#expelled.get(key) ?? null
    const { client } = endpoint
    if (!endpoint.after(n)) {
      client?.end('elsewhere')
      return null
    }
    const moved = endpoint.move()
    endpoint.client = null
    client?.end('elsewhere')
    this.#remove(endpoint, 'lost', true)
    return moved
  }

  /** Asks the application's connect hook for the initial events. */
  async #greet(endpoint: Endpoint): Promise<void> {
    const { hooks, config, node } = this.#deps
    const url = config.hooks.connect
    if (url === null) return
    const { domain, user, client, domestic } = endpoint.identity
    const who = { domain, user, client, domestic, sid: endpoint.sid }
    const answer = await hooks.ask('connect', url, JSON.stringify(who), greetWithinMs).catch(() => null)
    for (const event of answer ? readEvents(answer) : []) endpoint.tell(event, node.clock())
  }

  /** Resumes a local endpoint if the identity matches and all missed events are still buffered. */
  #resume(client: Client, identity: Identity, { key, n }: { key: string; n: number }): Endpoint | null {
    const endpoint = this.#resumable.get(key)
    const missed = endpoint?.after(n)
    if (!endpoint || !isSame(endpoint.identity, identity)) return null
    const old = endpoint.client
    if (!missed) {
      // The old websocket is dead, even if that has not been detected yet.
      old?.end('elsewhere')
      return null
    }
    if (endpoint.grace) clearTimeout(endpoint.grace)
    endpoint.grace = null
    endpoint.client = null
    old?.end('elsewhere')
    this.#deps.endpoints.identify(endpoint, identity)
    this.#welcome(client, endpoint, n, true)
    return endpoint
  }

  #welcome(client: Client, endpoint: Endpoint, after: number, resumed: boolean): void {
    this.#resumable.delete(endpoint.resumeKey)
    endpoint.resumeKey = newResumeKey(endpoint.sid)
    this.#resumable.set(endpoint.resumeKey, endpoint)
    client.welcome(endpoint, welcomeOf(endpoint, after, resumed, this.#deps))
  }

  #logRefusal({ socket }: Client, reason: string): void {
    this.#log({
      level: 'info',
      event: 'presenceRefused',
      address: socket.remote,
      request: socket.request,
      reason,
    })
  }

  #refuse(client: Client, reason: string): void {
    const { authThrottle, metrics } = this.#deps.node
    metrics.counted('presence_refused', { reason: 'credential' })
    this.#logRefusal(client, reason)
    authThrottle.refuse(
      client.socket.remote,
      () => client.end('refused'),
      () => client.cut(),
    )
  }

  #unavailable(client: Client, error: unknown): void {
    // A data error, such as a name that the database cannot store, would recur on a retry.
    if (codeOf(error)?.startsWith('22'))
      return this.#refuse(client, 'the database cannot store a name of the credential')
    this.#deps.onFailed(error)
    client.cut()
  }

  #left(client: Client, endpoint: Endpoint | null, why: Why): void {
    this.#clients.delete(client)
    if (!endpoint) return
    if (client.isWatching) this.#deps.watchers.unwatch(client, endpoint.identity.domain, client.watched)
    // Another websocket has taken its place.
    if (endpoint.client !== client) return
    endpoint.client = null
    const { graceMs } = this.#deps.config
    if (this.#closed) return
    if (why === 'lost' && graceMs > 0) endpoint.grace = setTimeout(() => this.#remove(endpoint, why), graceMs)
    else this.#remove(endpoint, why)
  }

  #remove(endpoint: Endpoint, why: Why, isMoved = false): void {
    if (!this.#deps.endpoints.delete(endpoint)) return
    if (endpoint.grace) clearTimeout(endpoint.grace)
    this.#resumable.delete(endpoint.resumeKey)
    this.#deps.links.left(endpoint, { isMoved })
    this.#deps.registrar.release(endpoint.identity, why)
  }

  #expel(endpoint: Endpoint, reason: ByeReason): void {
    if (!endpoint.isIn) endpoint.expelled = reason
    else if (endpoint.client) endpoint.client.end(reason)
    else {
      // Only kicks are remembered: a user who was logged out may have logged in again.
      if (reason === 'kicked') this.#expelled.set(endpoint.resumeKey, reason)
      this.#remove(endpoint, 'kick')
    }
  }
}

const isSame = (one: Key, other: Key): boolean =>
  one.domain === other.domain && one.user === other.user && one.client === other.client
