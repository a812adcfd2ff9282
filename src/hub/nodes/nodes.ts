import { setTimeout as wait } from 'node:timers/promises'
import type { AwakeNode, Claim } from '../../db/claims.ts'
import type { Metrics } from '../../edge/metrics/metrics.ts'
import type { Bus } from '../bus.ts'
import type { Millis } from '../telling.ts'
import { AwakeNodes } from './awake.ts'
import type { NodesCounter, NodesStats } from './figures.ts'
import {
  type Heartbeat,
  type DirectMessage,
  parseHeartbeat,
  parseEnvelope,
  parseItemBatch,
  type ItemBatch,
  wire,
} from './messages.ts'
import { EncryptedBus } from './encrypted-bus.ts'

/** The database operations for room ownership. */
export type NodeClaims = {
  claim: (room: string, forced: boolean) => Promise<Claim>
  release: (room: string, term: number) => Promise<void>
  gone: (nodes: readonly number[]) => Promise<number[]>
  awake: () => Promise<AwakeNode[]>
  owned: () => Promise<Set<string>>
}

/** A room that this node owns or follows. None of these methods throws. */
export type NodeRoom = {
  receive: (from: number, message: DirectMessage) => void
  /** A node is unresponsive, or dead (`isGone`). Its connections count as lost. */
  nodeLost: (node: number, isGone: boolean) => void
  /** An unresponsive node is sending heartbeats again. */
  nodeBack: (node: number) => void
  /** Whether this node believes that it owns the room. */
  readonly isOwner: boolean
  /** The database says that this node no longer owns the room. */
  moved: () => void
  /** Called twice a second. */
  tick: () => void
  /** Bus messages may have been lost. */
  missed: () => void
}

export type NodesDeps = {
  bus: Bus
  /** 32 bytes, which only nodes of the same database know. */
  key: Buffer
  /** This node's number and display name. */
  number: number
  name: string
  /** Extra figures for the heartbeat. */
  figures: () => Pick<Heartbeat, 'version' | 'connections'>
  metrics: Pick<Metrics<NodesCounter>, 'counted'>
  claims: NodeClaims
  clock: () => Millis
  /** Called with null when this node hears the others, and with the reason when it does not. */
  onBus: (lost: string | null) => void
  /** Called when the liveness and ownership check in the database fails. */
  onError: (error: unknown) => void
}

/** A node, and whether it has been heard from recently. */
export type NodeReport = Heartbeat & { isHeard: boolean }

const tickMs = 500
/** A node that is silent this long counts as lost. Shorter than the stock page's reconnect delay. */
const silentMs = 1900
const lookEveryTicks = 4
/** An unavailable database must not keep this process from exiting. */
const maxReleaseMs = 1000
const beats = 'nodes'
/** Job counter of the whole process; it keeps counting when the lease is lost and regained. */
let lastJob = 0
const inboxOf = (node: number): string => `node.${node}`

/**
 * This node's view of the cluster: which nodes are alive, and the messages between them. The bus may lose messages;
 * only the database decides which node owns a room.
 */
export class Nodes {
  readonly number: number
  readonly #deps: NodesDeps
  readonly #encryptedBus: EncryptedBus
  readonly #rooms = new Map<string, NodeRoom>()
  readonly #openers = new Map<string, (room: string, from: number) => void>()
  /** The other nodes' last heartbeats, with their arrival times; null for one that has only sent a message so far. */
  readonly #heard = new Map<number, { at: Millis; beat: Heartbeat | null; isSilent: boolean }>()
  readonly #awake = new AwakeNodes()
  readonly #ends: (() => void)[]
  readonly #timer: NodeJS.Timeout
  /** Room releases in progress. */
  readonly #releasing = new Set<Promise<void>>()
  #busSince: Millis | null = null
  /** The last call of `onBus`; undefined before the first. */
  #trouble: string | null | undefined
  #ticks = 0
  #tickedAt: Millis
  #seq = 0
  #looking = false

  constructor(deps: NodesDeps) {
    this.#deps = deps
    this.number = deps.number
    this.#tickedAt = deps.clock()
    this.#encryptedBus = new EncryptedBus(deps.bus, {
      wire,
      sender: deps.number,
      key: deps.key,
      dropped: (reason) => deps.metrics.counted('bus_messages_dropped', { reason }),
    })
    this.#ends = [
      this.#encryptedBus.subscribe(beats, {
        heard: ({ body }) => this.#beat(body),
        // Nodes send nothing to a node that they do not know, so it must not wait for its first tick.
        back: () => this.#sendBeat(),
        lost: () => undefined,
      }),
      this.#encryptedBus.subscribe(inboxOf(deps.number), {
        heard: ({ body }) => this.#receive(body),
        back: () => {
          this.#busSince = deps.clock()
          this.#report(null)
          for (const room of this.#rooms.values()) room.missed()
        },
        lost: (reason) => {
          this.#busSince = null
          this.#report(reason)
        },
      }),
    ]
    this.#timer = setInterval(() => this.#tick(), tickMs)
  }

  /** Whether the bus is connected. */
  get isConnected(): boolean {
    return this.#busSince !== null
  }

  /** Why this node does not hear all the others; null if it does. */
  get trouble(): string | null {
    return this.#trouble ?? null
  }

  /** Whether other nodes are at work, and this one hears none of them. */
  get isIsolated(): boolean {
    const { size, unheard } = this.#awake
    return size > 0 && (!this.isConnected || unheard.length === size)
  }

  /** Whether the database shows the node at work. If it is silent then, the bus is to blame, and it keeps its rooms. */
  isAwake(node: number): boolean {
    return this.#awake.has(node)
  }

  stats(): NodesStats {
    const owned = this.#owned
    return {
      isConnected: this.isConnected && this.trouble === null,
      nodes: this.list().filter(({ isHeard }) => isHeard).length,
      rooms: { owned, followed: this.#rooms.size - owned },
    }
  }

  /** All nodes that are not known to be gone, by their numbers. */
  list(): NodeReport[] {
    return [{ ...this.#ownBeat(), isHeard: true }, ...this.others()].sort((a, b) => a.number - b.number)
  }

  /** The other nodes that are not known to be gone. Unlike `list`, it does not count this node's rooms. */
  others(): NodeReport[] {
    const others: NodeReport[] = []
    for (const { beat, isSilent } of this.#heard.values())
      if (beat) others.push({ isHeard: !isSilent, ...beat })
    return others
  }

  /** Increments a counter on behalf of a room. */
  counted(what: Exclude<NodesCounter, 'bus_messages_dropped'>): void {
    this.#deps.metrics.counted(what, {})
  }

  /** Rooms whose names begin with `kind` and a dot are opened by `open`, once another node asks for one. */
  serve(kind: string, open: (room: string, from: number) => void): void {
    this.#openers.set(kind, open)
  }

  /** Registers a room for messages and node events. Returns the function that unregisters it. */
  register(name: string, room: NodeRoom): () => void {
    this.#rooms.set(name, room)
    return () => {
      if (this.#rooms.get(name) === room) this.#rooms.delete(name)
    }
  }

  /** Returns a strictly increasing job number, which owners use to detect duplicates. */
  nextNumber(): number {
    return ++lastJob
  }

  claim(room: string, forced: boolean): Promise<Claim> {
    return this.#deps.claims.claim(room, forced)
  }

  /**
   * Releases a room and tells its followers to look up the owner. If that fails, the claim lapses when this
   * node stops.
   */
  release(room: string, term: number, listeners: readonly number[]): void {
    const release = async (): Promise<void> => {
      await this.#deps.claims.release(room, term)
      await Promise.all(listeners.map((node) => this.#post(node, room, { type: 'attachAgain' })))
    }
    const released = release()
      .catch(() => undefined)
      .finally(() => this.#releasing.delete(released))
    this.#releasing.add(released)
  }

  /**
   * Releases a room that is not open here, if this node still has its claim. The `listeners` then look up the owner
   * again.
   */
  async disown(room: string, listeners: readonly number[]): Promise<void> {
    if (this.#rooms.has(room)) return
    const { term } = await this.claim(room, false)
    if (!this.#rooms.has(room)) return this.release(room, term, listeners)
    for (const node of listeners) this.send(node, room, { type: 'attachAgain' })
  }

  /** Whether the other node is responsive. Rooms are notified when that changes. */
  isHeard(node: number): boolean {
    return this.#heard.get(node)?.isSilent === false
  }

  /** Time since a node's last heartbeat, counted only while the bus has been connected. */
  silence(node: number): Millis {
    if (this.#busSince === null) return 0
    return this.#deps.clock() - Math.max(this.#busSince, this.#heard.get(node)?.at ?? 0)
  }

  /** Sends without confirmation. The caller detects a loss when the expected response does not come. */
  send(to: number, room: string, message: DirectMessage): void {
    this.#post(to, room, message).catch(() => undefined)
  }

  /** Publishes to all followers of the room. Rejects if they may have missed it. */
  tell(room: string, seq: number, batch: ItemBatch): Promise<void> {
    return this.#encryptedBus.publish(room, { seq, body: JSON.stringify(batch) })
  }

  /** Subscribes to a room owner's stream. Returns the unsubscribe function. */
  listen(
    room: string,
    listener: { heard: (seq: number, batch: ItemBatch) => void; back: () => void },
  ): () => void {
    return this.#encryptedBus.subscribe(room, {
      heard({ seq, body }) {
        const batch = parseItemBatch(body)
        if (batch && seq !== null) listener.heard(seq, batch)
      },
      back: () => listener.back(),
      lost: () => undefined,
    })
  }

  /** Publishes a JSON value to all subscribers of `topic`. Rejects if some may have missed it. */
  async publish(topic: string, value: unknown): Promise<void> {
    const body = JSON.stringify({ from: this.number, value })
    await this.#encryptedBus.publish(topic, { seq: ++this.#seq, body })
  }

  /** Subscribes to `topic`, including this node's own messages. Returns the unsubscribe function. */
  subscribe(topic: string, heard: (from: number, value: unknown) => void): () => void {
    return this.#encryptedBus.subscribe(topic, {
      heard({ body }) {
        const { from, value } = JSON.parse(body) as { from: number; value: unknown }
        heard(from, value)
      },
      back: () => undefined,
      lost: () => undefined,
    })
  }

  /** Resolves when the other nodes know which rooms they may take over. */
  async close(): Promise<void> {
    clearInterval(this.#timer)
    for (const end of this.#ends) end()
    await Promise.race([Promise.all(this.#releasing), wait(maxReleaseMs, undefined, { ref: false })])
  }

  async #post(to: number, room: string, message: DirectMessage): Promise<void> {
    const body = JSON.stringify({ from: this.number, room, letter: message })
    await this.#encryptedBus.publish(inboxOf(to), { seq: ++this.#seq, body })
  }

  get #owned(): number {
    return Array.from(this.#rooms.values()).filter(({ isOwner }) => isOwner).length
  }

  #ownBeat(): Heartbeat {
    const { number, name, figures } = this.#deps
    return { number, name, ...figures(), rooms: this.#owned }
  }

  #sendBeat(): void {
    const body = JSON.stringify(this.#ownBeat())
    this.#encryptedBus.publish(beats, { seq: ++this.#seq, body }).catch(() => undefined)
  }

  #beat(body: string): void {
    const beat = parseHeartbeat(body)
    if (!beat || beat.number === this.number) return
    const node = beat.number
    // A newcomer does not know this node either.
    if (!this.#heard.get(node)?.beat) this.#sendBeat()
    const wasSilent = this.#heard.get(node)?.isSilent ?? false
    this.#heard.set(node, { at: this.#deps.clock(), beat, isSilent: false })
    if (wasSilent) for (const room of this.#rooms.values()) room.nodeBack(node)
  }

  #receive(body: string): void {
    const envelope = parseEnvelope(body)
    if (!envelope) return
    const { from, room, letter: message } = envelope
    // A node may die before its first heartbeat, and its connections must count as lost then too.
    if (!this.#heard.has(from)) this.#heard.set(from, { at: this.#deps.clock(), beat: null, isSilent: false })
    if (!this.#rooms.has(room) && message.type === 'attach')
      this.#openers.get(room.slice(0, room.indexOf('.')))?.(room, from)
    this.#rooms.get(room)?.receive(from, message)
  }

  #tick(): void {
    const now = this.#deps.clock()
    // If this process was suspended it received nothing, and must not mistake the other nodes for silent.
    if (this.#busSince !== null && now - this.#tickedAt > silentMs) this.#busSince = now
    this.#tickedAt = now
    this.#sendBeat()
    for (const [node, other] of this.#heard)
      if (!other.isSilent && this.silence(node) > silentMs) {
        other.isSilent = true
        this.#tellLost(node, false)
      }
    for (const room of Array.from(this.#rooms.values())) room.tick()
    if (this.#looking || ++this.#ticks % lookEveryTicks > 0) return
    this.#looking = true
    this.#look()
      .catch((error: unknown) => this.#deps.onError(error))
      .finally(() => (this.#looking = false))
  }

  #tellLost(node: number, isGone: boolean): void {
    for (const room of Array.from(this.#rooms.values())) room.nodeLost(node, isGone)
  }

  #report(trouble: string | null): void {
    if (trouble === this.#trouble) return
    this.#trouble = trouble
    this.#deps.onBus(trouble)
  }

  async #findUnheard(): Promise<void> {
    const { claims, clock } = this.#deps
    // The answer ages while it is under way, above all if this process is suspended.
    const askedAt = clock()
    const awake = (await claims.awake()).map(({ node, idleMs }) => ({
      node,
      idleMs: idleMs + clock() - askedAt,
    }))
    this.#awake.see(awake, clock(), (node) => this.silence(node))
    if (!this.isConnected) return
    const { unheard } = this.#awake
    const reason = `the database shows node ${unheard.join(' and ')} at work, but the bus brings nothing from there: do all nodes have the same -bus, and does it connect them?`
    this.#report(unheard.length === 0 ? null : reason)
  }

  /** Checks in the database whether unresponsive nodes are dead or cut off, and whether we still own our rooms. */
  async #look(): Promise<void> {
    const { claims } = this.#deps
    await this.#findUnheard()
    const silent = Array.from(this.#heard).flatMap(([node, { isSilent }]) => (isSilent ? [node] : []))
    const gone = silent.length === 0 ? [] : await claims.gone(silent)
    for (const node of gone) {
      this.#heard.delete(node)
      this.#tellLost(node, true)
    }
    const believed = Array.from(this.#rooms).filter(([, { isOwner }]) => isOwner)
    if (believed.length === 0) return
    const owned = await claims.owned()
    for (const [name, room] of believed) if (!owned.has(name) && room.isOwner) room.moved()
  }
}
