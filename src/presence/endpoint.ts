import { randomUUID } from 'node:crypto'
import type { Identity } from './access.ts'
import type { Client } from './client.ts'
import type { ByeReason, Telling } from './commands.ts'
import type { Introduction } from './link-messages.ts'
import type { Link } from './store/links.ts'

/** An event kept for replay after a reconnect. */
type Told = Readonly<{ n: number; event: string; at: number; id: string | null }>

const maxKept = 256
const maxKeptBytes = 256 * 1024
const maxMissed = 256
const noLinks: ReadonlyMap<string, Link> = new Map()

/** Limit of unread signals, so that others cannot get a slow reader cut off by sending long ones. */
const maxUnreadSignals = 256 * 1024

/** A connection's id contains its node's number, so that the id is enough to route to it. */
const nodeBytes = 4
/** One buffer serves all new sids. */
const bytes = Buffer.alloc(21)

/** Creates a connection id for the node with this number: 28 characters of Base64url. */
export function newSid(node: number): string {
  bytes.writeUInt32BE(node)
  // 122 random bits. randomUUID caches entropy; randomBytes fetches it on every call.
  bytes.write(randomUUID().replaceAll('-', ''), nodeBytes, 'hex')
  return bytes.toString('base64url')
}

/** The node number encoded in a sid. */
export const nodeOfSid = (sid: string): number =>
  Buffer.from(sid.slice(0, 8), 'base64url').subarray(0, nodeBytes).readUInt32BE()

/** A key with which a page can resume at any node. It starts with the sid. */
export const newResumeKey = (sid: string): string => `${sid}.${randomUUID()}`

/** The sid in a resume key; null if the key is malformed. */
export const sidOfKey = (key: string): string | null => /^([\w-]{28})\./.exec(key)?.[1] ?? null

/** The state handed over when a page resumes at another node. */
export type Moved = Readonly<{
  sid: string
  n: number
  kept: readonly Told[]
  number: number | null
  introduced: readonly string[]
  missed: readonly Telling[]
}>

/**
 * A user's reachable page. It outlives its websocket for a grace period, and buffers messages for the
 * websocket that resumes it.
 */
export class Endpoint {
  readonly sid: string
  readonly since = Date.now()
  readonly address: string
  /** Only `Endpoints.identify` changes it. */
  identity: Identity
  /** Null while its websocket is lost, or waits for its welcome. */
  client: Client | null = null
  /** The secret with which the next websocket resumes this endpoint. */
  resumeKey = ''
  /** Whether the join has finished. `expelled` holds a kick that arrived before then. */
  isIn = false
  expelled: ByeReason | null = null
  /** The grace period's timer; null while connected. */
  grace: NodeJS.Timeout | null = null
  /** The sequence number of its last event. */
  n = 0
  /** Its position in the cluster-wide order of connections; null until assigned. */
  number: number | null = null
  /** Most endpoints never have a link, so these are made on first use. */
  #links: Map<string, Link> | null = null
  #crowds: Map<string, number> | null = null
  #introduced: Set<string> | null = null
  /** Its previous sid, if it could not be handed over. */
  former: string | null = null
  /** Introductions deferred until it has its number. */
  readonly unheard: Introduction[] = []
  /** Peer messages received while its websocket was lost. */
  #missed: Telling[] = []
  #missedLength = 0
  #kept: Told[] = []
  #keptBytes = 0
  #got = 0
  #awaited: { n: number; got: () => void }[] = []

  constructor(sid: string, identity: Identity, address: string) {
    this.sid = sid
    this.identity = identity
    this.address = address
  }

  /** Its links, by token. */
  get links(): ReadonlyMap<string, Link> {
    return this.#links ?? noLinks
  }

  /** For each link whose other side has too many connections: the number of the oldest one that it is introduced to. */
  get crowds(): Map<string, number> {
    return (this.#crowds ??= new Map())
  }

  /** The peers that it has been introduced to, each as link token and sid. */
  get introduced(): Set<string> {
    return (this.#introduced ??= new Set())
  }

  addLink(link: Link): void {
    this.#links ??= new Map()
    this.#links.set(link.token, link)
  }

  deleteLink(token: string): void {
    this.#links?.delete(token)
    this.#crowds?.delete(token)
  }

  /**
   * Buffers and sends an event (JSON text). `id` deduplicates it across nodes. Returns false during the grace
   * period.
   */
  tell(event: string, now: number, id: string | null = null): boolean {
    const told = { n: ++this.n, event, at: now, id }
    this.#kept.push(told)
    this.#keptBytes += event.length
    while (this.#kept.length > maxKept || this.#keptBytes > maxKeptBytes) this.#drop()
    this.client?.tell({ type: 'event', n: told.n, event })
    return this.grace === null
  }

  /** Sends a peer message, or buffers it until the next websocket. */
  say(telling: Telling): void {
    if (this.client) this.client.tell(telling)
    else if (this.#missed.length < maxMissed) this.#missed.push(telling)
  }

  /** Like `say`, for a signal of size `length`. Returns whether there was room for it. */
  hear(telling: Telling, length: number): boolean {
    const waiting = this.client ? this.client.socket.unsentBytes : this.#missedLength
    if (waiting + length > maxUnreadSignals) return false
    if (!this.client) this.#missedLength += length
    this.say(telling)
    return true
  }

  /** Removes and returns the buffered peer messages. */
  missed(): readonly Telling[] {
    const missed = this.#missed
    this.#missed = []
    this.#missedLength = 0
    return missed
  }

  /** Exports the state for the node at which the page resumes. */
  move(): Moved {
    const { sid, n, number } = this
    return {
      sid,
      n,
      number,
      kept: this.#kept,
      introduced: Array.from(this.introduced),
      missed: this.#missed.map(withBothQueries),
    }
  }

  /** Imports the state from another node, deduplicating events that both nodes received. */
  goOn({ n, number, kept, introduced, missed }: Moved, now: number): void {
    const known = new Set(kept.map(({ id }) => id))
    const own = this.#kept.filter(({ id }) => id === null || !known.has(id))
    this.n = n
    this.number = number
    this.#kept = kept.map((told) => ({ ...told, at: now }))
    this.#keptBytes = kept.reduce((sum, { event }) => sum + event.length, 0)
    this.#missed.push(...missed.map(withBothQueries))
    for (const pair of introduced) this.introduced.add(pair)
    for (const { event, id } of own) this.tell(event, now, id)
  }

  /** The events after number `n`; null if some are no longer buffered. */
  after(n: number): readonly Told[] | null {
    const first = this.#kept[0]?.n ?? this.n + 1
    return n <= this.n && n >= first - 1 ? this.#kept.filter((told) => told.n > n) : null
  }

  /** The buffered recent events. */
  get kept(): readonly Told[] {
    return this.#kept
  }

  /** Records the client's acknowledgement of all events up to `n`. */
  got(n: number): void {
    this.#got = Math.max(this.#got, Math.min(n, this.n))
    while ((this.#kept[0]?.n ?? Infinity) <= this.#got) this.#drop()
    const done = this.#awaited.filter((awaited) => awaited.n <= this.#got)
    this.#awaited = this.#awaited.filter((awaited) => awaited.n > this.#got)
    for (const { got } of done) got()
  }

  /** Calls `got` when the client acknowledges event `n`. Returns a function that cancels the wait. */
  await(n: number, got: () => void): () => void {
    const awaited = { n, got }
    if (n <= this.#got) got()
    else this.#awaited.push(awaited)
    return () => {
      this.#awaited = this.#awaited.filter((other) => other !== awaited)
    }
  }

  /** Drops events older than `time`. A connection that missed them would have timed out by now. */
  forget(time: number): void {
    while ((this.#kept[0]?.at ?? Infinity) < time) this.#drop()
  }

  #drop(): void {
    this.#keptBytes -= this.#kept.shift()?.event.length ?? 0
  }
}

/** A recipient: all connections of a person, those of one device, or a single one. */
export type Target = Readonly<{ user: string; client?: string | undefined; sid?: string | undefined }>

/** The endpoints of a process. */
export class Endpoints {
  readonly #bySid = new Map<string, Endpoint>()
  readonly #byUser = new Map<string, Set<Endpoint>>()
  /** For each credential in use, all endpoints of its user. */
  readonly #byCredential = new Map<string, Set<Endpoint>>()

  get size(): number {
    return this.#bySid.size
  }

  [Symbol.iterator](): Iterator<Endpoint> {
    return this.#bySid.values()
  }

  add(endpoint: Endpoint): void {
    const name = nameOf(endpoint.identity)
    this.#bySid.set(endpoint.sid, endpoint)
    const known = this.#byUser.get(name)
    const ofUser = (known ?? new Set<Endpoint>()).add(endpoint)
    if (!known) this.#byUser.set(name, ofUser)
    const { credential } = endpoint.identity
    if (credential !== null) this.#byCredential.set(credential, ofUser)
  }

  /** Switches an endpoint to another credential of the same user. */
  identify(endpoint: Endpoint, identity: Identity): void {
    const { credential } = endpoint.identity
    endpoint.identity = identity
    this.#release(credential)
    if (this.#bySid.has(endpoint.sid)) this.add(endpoint)
  }

  #release(credential: string | null): void {
    if (credential === null) return
    for (const { identity } of this.#byCredential.get(credential) ?? nobody)
      if (identity.credential === credential) return
    this.#byCredential.delete(credential)
  }

  /** A welcomed endpoint with this credential. */
  withCredential(credential: string): Endpoint | null {
    for (const endpoint of this.#byCredential.get(credential) ?? nobody)
      if (endpoint.isIn && endpoint.identity.credential === credential) return endpoint
    return null
  }

  /** A welcomed endpoint of this device. */
  ofDevice(who: Identity): Endpoint | null {
    for (const endpoint of this.ofUser(who))
      if (endpoint.isIn && endpoint.identity.client === who.client) return endpoint
    return null
  }

  /** Returns whether the endpoint was present. */
  delete(endpoint: Endpoint): boolean {
    const name = nameOf(endpoint.identity)
    const known = this.#byUser.get(name)
    known?.delete(endpoint)
    if (known?.size === 0) this.#byUser.delete(name)
    this.#release(endpoint.identity.credential)
    return this.#bySid.delete(endpoint.sid)
  }

  get(sid: string): Endpoint | undefined {
    return this.#bySid.get(sid)
  }

  ofUser(who: Readonly<{ domain: string; user: string }>): ReadonlySet<Endpoint> {
    return this.#byUser.get(nameOf(who)) ?? nobody
  }

  /** The distinct endpoints that match any of `targets`. */
  find(domain: string, targets: readonly Target[]): Set<Endpoint> {
    const found = new Set<Endpoint>()
    for (const { user, client, sid } of targets)
      for (const endpoint of this.ofUser({ domain, user }))
        if (
          (client ?? endpoint.identity.client) === endpoint.identity.client &&
          (sid ?? endpoint.sid) === endpoint.sid
        )
          found.add(endpoint)
    return found
  }
}

const nobody: ReadonlySet<Endpoint> = new Set()

/** A user's key in maps. */
export const nameOf = ({ domain, user }: Readonly<{ domain: string; user: string }>): string =>
  `${domain}\0${user}`

/** Nodes of version 0.1 hand over, and expect, the news of a peer with a parsed `query`. */
function withBothQueries(telling: Telling): Telling {
  if (telling.type !== 'peer') return telling
  const { query, queryJson = JSON.stringify(query) } = telling as { query?: unknown; queryJson?: string }
  return Object.assign({ query: JSON.parse(queryJson) as unknown }, telling, { queryJson })
}
