import { randomUUID } from 'node:crypto'
import type { Identity } from './access.ts'
import type { Client } from './client.ts'
import type { ByeReason, Telling } from './commands.ts'
import type { LinkMessage } from './links.ts'
import type { Link } from './store/links.ts'

/** An event that a connection was told, or is to be told once it is back. */
type Told = Readonly<{ n: number; event: string; at: number; id: string | null }>

const maxKept = 256
const maxKeptBytes = 256 * 1024
const maxMissed = 256

/** Limit of unread signals, so that others cannot get a slow reader cut off by sending long ones. */
const maxUnreadSignals = 256 * 1024

/** A connection's id contains its node's number, so that the id is enough to route to it. */
const nodeBytes = 4
const sidBytes = 21

/** A new id of a connection to the node with this number: 28 characters of Base64url. */
export function newSid(node: number): string {
  const bytes = Buffer.alloc(sidBytes)
  bytes.writeUInt32BE(node)
  // 122 random bits. It keeps randomness in store, which randomBytes asks for each time.
  bytes.write(randomUUID().replaceAll('-', ''), nodeBytes, 'hex')
  return bytes.toString('base64url')
}

/** The number of the node that has given out this id, if any has. */
export const nodeOfSid = (sid: string): number =>
  Buffer.from(sid.slice(0, 8), 'base64url').subarray(0, nodeBytes).readUInt32BE()

/** By which a page can come back, to any node: begins with its name. */
export const newResumeKey = (sid: string): string => `${sid}.${randomUUID()}`

/** What the page was called that comes back with this key; null where it is none. */
export const sidOfKey = (key: string): string | null => /^([\w-]{28})\./.exec(key)?.[1] ?? null

/** What goes along with a page that comes back to another node. */
export type Moved = Readonly<{
  sid: string
  n: number
  kept: readonly Told[]
  number: number | null
  introduced: readonly string[]
  missed: readonly Telling[]
}>

/**
 * A page of somebody that can be reached. It outlives its websocket for a moment: what it is told meanwhile is kept, and a
 * websocket that comes back for it gets that.
 */
export class Endpoint {
  readonly sid: string
  readonly since = new Date()
  readonly address: string
  identity: Identity
  /** Null while its websocket is lost, or waits for its welcome. */
  client: Client | null = null
  /** By which the next websocket can show that it is the same page. */
  resumeKey = ''
  /** Whether others can see it yet; and why it is to end as soon as they could. */
  isIn = false
  expelled: ByeReason | null = null
  /** Until it counts as gone; null while its websocket is there. */
  grace: NodeJS.Timeout | null = null
  /** How many events it was told. */
  n = 0
  /** Its place among all connections, from the oldest on; null until that is known. */
  number: number | null = null
  readonly links = new Map<string, Link>()
  /** For each link whose other side has too many connections: the number of the oldest one that it is introduced to. */
  readonly crowds = new Map<string, number>()
  /** What it was called at a node that is no more. */
  former: string | null = null
  /** The connections that it was asked to find, or that have found it, each with its link's token. */
  readonly introduced = new Set<string>()
  /** What it was told of links before it had its number. */
  readonly unheard: LinkMessage[] = []
  /** What others said while its websocket was lost. */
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

  /**
   * `event`: JSON text; `id`: by which two nodes know that they were given the same one. Returns whether it is written, or will be in a
   * moment.
   */
  tell(event: string, now: number, id: string | null = null): boolean {
    const told = { n: ++this.n, event, at: now, id }
    this.#kept.push(told)
    this.#keptBytes += event.length
    while (this.#kept.length > maxKept || this.#keptBytes > maxKeptBytes) this.#drop()
    this.client?.tell({ type: 'event', n: told.n, event })
    return this.grace === null
  }

  /** What others say to find it. Without a websocket it waits for the next one, if that comes in time. */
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

  /** What was said while there was no websocket, once. */
  missed(): readonly Telling[] {
    const missed = this.#missed
    this.#missed = []
    this.#missedLength = 0
    return missed
  }

  /** What the node needs that it comes back to. */
  move(): Moved {
    const { sid, n, number } = this
    return { sid, n, number, kept: this.#kept, introduced: Array.from(this.introduced), missed: this.#missed }
  }

  /** Goes on where it was at another node; what both were told counts once. */
  goOn({ n, number, kept, introduced, missed }: Moved, now: number): void {
    const known = new Set(kept.map(({ id }) => id))
    const own = this.#kept.filter(({ id }) => id === null || !known.has(id))
    this.n = n
    this.number = number
    this.#kept = kept.map((told) => ({ ...told, at: now }))
    this.#keptBytes = kept.reduce((sum, { event }) => sum + event.length, 0)
    this.#missed.push(...missed)
    for (const pair of introduced) this.introduced.add(pair)
    for (const { event, id } of own) this.tell(event, now, id)
  }

  /** What it was told after the event `n`; null where some of that is not known any more. */
  after(n: number): readonly Told[] | null {
    const first = this.#kept[0]?.n ?? this.n + 1
    return n <= this.n && n >= first - 1 ? this.#kept.filter((told) => told.n > n) : null
  }

  /** What it was told last, as far as that is known. */
  get kept(): readonly Told[] {
    return this.#kept
  }

  /** It has all up to the event `n`. */
  got(n: number): void {
    this.#got = Math.max(this.#got, Math.min(n, this.n))
    while ((this.#kept[0]?.n ?? Infinity) <= this.#got) this.#drop()
    const done = this.#awaited.filter((awaited) => awaited.n <= this.#got)
    this.#awaited = this.#awaited.filter((awaited) => awaited.n > this.#got)
    for (const { got } of done) got()
  }

  /** Calls `got` once it says that it has all up to the event `n`, unless what is returned is called before. */
  await(n: number, got: () => void): () => void {
    const awaited = { n, got }
    if (n <= this.#got) got()
    else this.#awaited.push(awaited)
    return () => {
      this.#awaited = this.#awaited.filter((other) => other !== awaited)
    }
  }

  /** Forgets what was told before `time`: a connection that has not got it would be known to be lost by now. */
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
    if (known) known.add(endpoint)
    else this.#byUser.set(name, new Set([endpoint]))
  }

  /** Returns whether it was there. */
  delete(endpoint: Endpoint): boolean {
    const name = nameOf(endpoint.identity)
    const known = this.#byUser.get(name)
    known?.delete(endpoint)
    if (known?.size === 0) this.#byUser.delete(name)
    return this.#bySid.delete(endpoint.sid)
  }

  get(sid: string): Endpoint | undefined {
    return this.#bySid.get(sid)
  }

  ofUser(who: Readonly<{ domain: string; user: string }>): ReadonlySet<Endpoint> {
    return this.#byUser.get(nameOf(who)) ?? nobody
  }

  /** Each that one of `targets` means, once. */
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
const nameOf = ({ domain, user }: Readonly<{ domain: string; user: string }>): string => `${domain}\0${user}`
