import type { SharedHooks } from '../../hub/nodes/contracts.ts'
import type { Nodes } from '../../hub/nodes/nodes.ts'
import { SharedRoom } from '../../hub/nodes/shared-room.ts'
import { Mailbox } from '../../hub/mailbox.ts'
import type { TokenBucket } from '../../hub/rate.ts'
import { RoomClosed } from '../../hub/room-rules.ts'
import type { LocalHalfDeps, OwnerHalf } from '../owner-half.ts'
import type { Job } from '../rules.ts'
import { roomOf } from '../store/claims.ts'
import type { Fact, View } from '../view.ts'
import { documentCodec, type PackedFact, type Request, unpackFact } from './codec.ts'
import { RequestQueue } from './request-queue.ts'
import { DocumentOwner, leavesOf } from './owner.ts'

type Deps = LocalHalfDeps & {
  id: string
  cluster: Readonly<{ nodes: Nodes; pace: TokenBucket }>
  replica: { readonly isEmpty: boolean }
  /** Ends the document's connections on this node, and closes this half. */
  close: () => void
  /** A long append could not be read. It must call `close`. */
  onFailedRead: (error: unknown) => void
}

/** One item from the owner, to be processed after the earlier ones. */
type Step = () => Promise<void> | void

/** The document's owner has changed or cannot be reached: it is not known whether the request was done. */
export class OwnerLost extends RoomClosed {}

const pingMs = 2000
/** This is long enough to take a document from a halted owner. */
const maxTicksWithoutOwner = 15
const maxSteps = 10_000
const readBytes = 1024 * 1024

/**
 * The owner half of a document that several nodes may have open. It lasts as long as one owner's unbroken stream. After
 * a takeover or a gap an answer may be missing, and an append that was sent again would be refused although it is
 * stored. So the connections end instead, and clients resume by position.
 */
export class SharedHalf implements OwnerHalf {
  readonly #deps: Deps
  readonly #shared: SharedRoom<View, Request, PackedFact, Request>
  readonly #requests = new RequestQueue((request) => this.#shared.push(request))
  /** Keeps the owner's stream in order while a long append is read. */
  readonly #steps: Mailbox<Step>
  readonly #timer = setInterval(() => this.#tick(), pingMs)
  #owner: DocumentOwner | null = null
  /** Whether another node's snapshot has arrived. */
  #isFollowing = false
  /** How many calls of `alone` are in progress. */
  #working = 0
  #ticks = 0
  #draining = false
  #closed = false

  constructor(deps: Deps) {
    this.#deps = deps
    const { replica, clock, close } = deps
    const { nodes, pace } = deps.cluster
    this.#steps = new Mailbox<Step>({
      consume: (steps) => this.#run([...steps]),
      onError: deps.onFailedRead,
      limit: maxSteps,
    })
    const followers = (): number[] => this.#shared.followers
    this.#shared = new SharedRoom({
      name: roomOf(deps.id),
      nodes,
      clock,
      codec: documentCodec,
      replica: {
        get view() {
          return replica.view
        },
        onFacts: (facts) => this.#queue(() => this.#apply(facts)),
        reload: (view) => {
          this.#isFollowing = true
          this.#queue(() => replica.reload(view))
        },
      },
      hooks: this.#hooks(),
      open: (stream) => (this.#owner = new DocumentOwner({ ...deps, stream, followers, pace })),
      // A view arrives before any client joins, so any keys of this node in it belong to ended connections.
      missing: (view) => leavesOf(view.owned.keys(), nodes.number),
      lost: (_view, node) => leavesOf(this.#owner?.senders ?? [], node),
      // An owner without clients keeps the document: handing it over would disconnect the followers' clients.
      isEmpty: () => !this.#owner && this.#isUnused,
      forget: close,
      unreachable: close,
      interrupt: () => {
        if (this.#owner || this.#isFollowing) close()
        return this.#closed
      },
    })
  }

  get queued(): number {
    return this.#owner?.queued ?? this.#requests.size
  }

  get full(): boolean {
    return this.queued >= this.#deps.maxQueued
  }

  get draining(): boolean {
    return this.#draining
  }

  push(job: Job): void {
    if (this.#owner) this.#owner.room.push(job)
    else if (job.type === 'command') this.#requests.command(job)
    // If this fails, the node is no longer a follower, and the owner removes all of its keys.
    else this.#requests.request(job, () => undefined)
  }

  /** Keeps the room open during `work`. Other nodes cannot be excluded: the owner orders the individual requests. */
  async alone<Result>(work: () => Promise<Result>): Promise<Result> {
    if (this.#draining) throw new OwnerLost('this node is about to end')
    this.#working++
    try {
      return await work()
    } finally {
      this.#working--
      this.#shared.wake()
    }
  }

  /**
   * The answer follows all earlier facts, so the view includes everything that any node has already sent to a client.
   */
  async load(offset: number): Promise<View | null> {
    await this.#ask({ type: 'load', offset })
    return this.#deps.replica.view
  }

  async remove(): Promise<void> {
    await this.alone(() => this.#ask({ type: 'delete' }))
  }

  /** On a follower the facts reach only this node's clients. */
  publish(facts: readonly Fact[]): void {
    if (this.#owner) return this.#owner.room.publish(facts)
    this.#deps.replica.onFacts(facts)
    this.#deps.hooks.published(facts)
  }

  async drain(): Promise<void> {
    this.#draining = true
    if (this.#owner) return await this.#owner.drain()
    // This is answered after all earlier commands. If it fails, their senders find out when they reconnect.
    if (this.#isFollowing && this.#requests.size > 0) await this.load(0).catch(() => null)
    this.#deps.replica.finish()
  }

  close(): void {
    this.#closed = true
    clearInterval(this.#timer)
    this.#steps.close()
    this.#requests.close(new OwnerLost("the document's owner has changed, or does not answer"))
    this.#shared.close()
  }

  get #isUnused(): boolean {
    return this.#deps.replica.isEmpty && this.#working === 0 && this.queued === 0
  }

  #ask(request: Request): Promise<void> {
    return new Promise((resolve, reject: (error: unknown) => void) =>
      this.#requests.request(request, (error) => (error === null ? resolve() : reject(error))),
    )
  }

  #hooks(): SharedHooks<View, Request, PackedFact, Request> {
    const answer = (requests: readonly Request[], error: unknown = null): void => {
      const step = (): void => requests.forEach((request) => this.#requests.answered(request, error))
      if (this.#owner) step()
      else this.#queue(step)
    }
    const closeIfIdle = (): void => {
      if (this.#isUnused && this.#shared.followers.length === 0) this.#deps.close()
    }
    return {
      answer,
      absent: answer,
      refused: answer,
      unavailable: answer,
      // `close` has failed these requests.
      dropped: () => undefined,
      published: () => undefined,
      reloaded: () => undefined,
      idle: () => {
        if (this.#deps.replica.isEmpty) setImmediate(closeIfIdle)
      },
    }
  }

  /** Pings let either side detect that the other has closed the room, in case the bus lost that message. */
  #tick(): void {
    if (this.#owner) for (const node of this.#owner.overdue()) this.#shared.receive(node, { type: 'detach' })
    else if (this.#isFollowing) this.#shared.push({ type: 'ping', node: this.#deps.cluster.nodes.number })
    else if (++this.#ticks > maxTicksWithoutOwner) this.#deps.close()
  }

  #queue(step: Step): void {
    if (this.#steps.full) this.#deps.close()
    else this.#steps.push(step)
  }

  async #run(steps: readonly Step[]): Promise<number> {
    for (const step of steps) if (!this.#closed) await step()
    return steps.length
  }

  async #apply(packed: readonly PackedFact[]): Promise<void> {
    const { replica, hooks } = this.#deps
    const { view } = replica
    if (!view) return
    const facts: Fact[] = []
    for (const fact of packed)
      facts.push(fact.type === 'appendedLong' ? await this.#read(view, fact) : unpackFact(fact))
    await hooks.prepare?.(facts)
    this.publish(facts)
  }

  async #read(view: View, { by, at, length }: PackedFact & { type: 'appendedLong' }): Promise<Fact> {
    const data = Buffer.alloc(length)
    for (let from = 0; from < length; from += readBytes)
      data.set(await this.#deps.store.read(view, at + from, at + Math.min(from + readBytes, length)), from)
    return { type: 'appended', by, at, data }
  }
}
