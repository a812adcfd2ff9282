import { nextTick } from 'node:process'
import { codeOf } from '../../db/pool.ts'
import { movedState } from '../../db/schema.ts'
import type { Millis, Origin } from '../telling.ts'
import { CatchUp } from './catch-up.ts'
import type { RoomCodec, OwnedRoom, SharedHooks } from './contracts.ts'
import type { Item, DirectMessage, JobFailure } from './messages.ts'
import type { Nodes } from './nodes.ts'
import * as timing from './timing.ts'

/** A job that another node has forwarded carries its origin under this key. A WeakMap costs the garbage collector too much. */
const originKey = Symbol('origin')
type Marked = { [originKey]?: Origin }
const originOf = (job: Marked): Origin | undefined => job[originKey]

/** The highest sequence number of this process. A room whose release has failed is opened again in the same term. */
let highestSeq = 0

export type OwnerDeps<View, Job, Fact, Answer> = {
  name: string
  term: number
  nodes: Nodes
  clock: () => Millis
  codec: RoomCodec<View, Job, Fact, Answer>
  hooks: SharedHooks<View, Job, Fact, Answer>
  open: (hooks: SharedHooks<View, Job, Fact, Answer>) => OwnedRoom<View, Job>
  moved: () => void
  replica: { readonly view: View | null }
  lost: (view: View, node: number) => readonly Job[]
}

/**
 * The cluster side of a room that this node owns: it runs the followers' jobs and streams the results to them
 * in order.
 */
export class Owner<View, Job extends object, Fact, Answer> {
  readonly room: OwnedRoom<View, Job>
  readonly term: number
  readonly #deps: OwnerDeps<View, Job, Fact, Answer>
  /** The nodes that have the room open, each with the highest job number that it has sent since it attached. */
  readonly #listeners = new Map<number, number>()
  /** Unresponsive followers, which must attach again when they return. */
  readonly #silent = new Set<number>()
  /** Followers waiting for a snapshot, each with the mark of its request. */
  readonly #shown = new Map<number, number>()
  readonly #catchUp: CatchUp
  #items: Item[] = []
  #seq = 0
  /** Whether anything was published since the last tick. */
  #hasTold = false

  constructor(deps: OwnerDeps<View, Job, Fact, Answer>) {
    this.#deps = deps
    this.term = deps.term
    this.#catchUp = new CatchUp({
      clock: deps.clock,
      isCutOff: () => this.#isCutOff,
      afterQueued: (work) => this.#afterQueued(work),
    })
    this.room = deps.open(this.#hooks())
  }

  /** Whether followers may hold jobs that are long overdue. A draining room leaves these to the next owner. */
  get isCatchingUp(): boolean {
    return this.room.draining || this.#catchUp.isUnderWay
  }

  /** The nodes that have the room open. */
  get listeners(): number[] {
    return Array.from(this.#listeners.keys())
  }

  /** Whether a job belongs to another node, which resends it if it is not done here. */
  isForeign(job: Job): boolean {
    return originOf(job) !== undefined
  }

  receive(from: number, message: DirectMessage): void {
    const { nodes, name, codec } = this.#deps
    switch (message.type) {
      case 'attach':
        // Nothing was published while nobody listened. A former follower may still be subscribed, and must see a gap.
        if (this.#listeners.size === 0) this.#seq = ++highestSeq
        this.#listeners.set(from, 0)
        return this.#show(from, message.mark)
      case 'detach':
        this.#listeners.delete(from)
        return this.#takeForLost(from)
      case 'do': {
        // The sender will resend these jobs to the next owner.
        if (this.room.draining) return
        const taken = this.#listeners.get(from)
        // The sender attached only to an earlier owner, was considered lost, or an earlier message went
        // missing. It must attach again, so that a member's commands never precede their join.
        if (taken === undefined || message.after > taken)
          return nodes.send(from, name, { type: 'attachAgain' })
        if (message.after < taken) return
        this.#listeners.set(from, message.upTo)
        const jobs = message.jobs.map(([n, packed]) => {
          const origin = { node: from, n }
          const job: Job & Marked = codec.withOrigin(codec.jobFrom(packed), origin)
          job[originKey] = origin
          return job
        })
        return this.room.push(...jobs)
      }
      case 'attachAgain':
        return
    }
  }

  /** Drops an unresponsive follower. Unless it is dead, it must attach again and report its connections. */
  lost(node: number, isGone: boolean): void {
    if (this.#listeners.delete(node)) this.#silent.add(node)
    if (isGone) this.#silent.delete(node)
    this.#takeForLost(node)
  }

  /** Called when that node is responsive again. */
  back(node: number): void {
    const { nodes, name } = this.#deps
    if (this.#silent.delete(node)) nodes.send(node, name, { type: 'attachAgain' })
  }

  /** Asks all listening nodes to attach again, because they may have missed something. */
  missed(): void {
    const { nodes, name } = this.#deps
    for (const node of this.#listeners.keys()) nodes.send(node, name, { type: 'attachAgain' })
  }

  /** Repeats the current sequence number, so that followers detect a lost last message. */
  tick(): void {
    if (this.#hasTold && this.#listeners.size > 0 && this.#items.length === 0) this.#publish([])
    this.#hasTold = false
    this.#catchUp.tick()
  }

  flush(): void {
    if (this.#items.length === 0) return
    this.#seq++
    highestSeq = Math.max(highestSeq, this.#seq)
    this.#hasTold = true
    this.#publish(this.#items.splice(0))
  }

  get #isCutOff(): boolean {
    const { nodes } = this.#deps
    const isUnheard = (node: number): boolean => !nodes.isConnected || nodes.silence(node) > timing.worriedMs
    return this.#silent.size > 0 || this.#shown.size > 0 || this.listeners.some(isUnheard)
  }

  /**
   * Treats all of that node's connections as lost: first those in the view, and then those whose joins are still
   * queued.
   */
  #takeForLost(node: number): void {
    const { replica, lost } = this.#deps
    const take = (): void => {
      // A node that has attached again reports its connections itself.
      if (replica.view && !this.#listeners.has(node)) this.room.push(...lost(replica.view, node))
    }
    take()
    this.#afterQueued(take)
    this.room.wake()
  }

  #afterQueued(work: () => void): void {
    // Only a room that is being released rejects this.
    this.room.alone(async () => work()).catch(() => undefined)
  }

  #publish(items: readonly Item[]): void {
    const { nodes, name, term } = this.#deps
    nodes.tell(name, this.#seq, { from: nodes.number, term, items }).catch(() => this.missed())
  }

  #tell(item: Item): void {
    if (this.#listeners.size === 0) return
    // This runs after the promises of a commit, and before the broadcast: other nodes do not wait for our sockets.
    if (this.#items.push(item) === 1) nextTick(() => this.flush())
  }

  #tellOrigins(jobs: readonly Job[], item: (to: number, n: number) => Item): void {
    if (this.#listeners.size === 0) return
    for (const job of jobs) {
      const origin = originOf(job)
      if (origin) this.#tell(item(origin.node, origin.n))
    }
  }

  #finished(jobs: readonly Job[]): void {
    if (this.#listeners.size === 0) return
    const byNode = new Map<number, number[]>()
    for (const job of jobs) {
      const origin = originOf(job)
      if (!origin) continue
      const others = byNode.get(origin.node)
      if (others) others.push(origin.n)
      else byNode.set(origin.node, [origin.n])
    }
    for (const [to, jobs] of byNode) this.#tell({ type: 'finished', to, jobs })
  }

  /**
   * Sends a node a snapshot after the queued jobs. Concurrent requests share one, since all nodes ask after a
   * takeover and all receive every message. On failure they ask again.
   */
  #show(to: number, mark: number): void {
    const isQueued = this.#shown.size > 0
    this.#shown.set(to, mark)
    if (isQueued) return
    const { codec, clock, moved } = this.#deps
    this.room
      .alone(async () => {
        const view = await this.room.load()
        const to = Object.fromEntries(this.#shown)
        this.#shown.clear()
        this.#catchUp.restart()
        this.#tell({ type: 'view', to, view: view && codec.view(view, clock()) })
      })
      .catch((error: unknown) => {
        this.#shown.clear()
        if (codeOf(error) === movedState) moved()
      })
  }

  #hooks(): SharedHooks<View, Job, Fact, Answer> {
    const { codec, clock, hooks, moved } = this.#deps
    const notDone = (jobs: readonly Job[], how: JobFailure, text = ''): void =>
      this.#tellOrigins(jobs, (to, n) => ({ type: 'notDone', to, n, how, text }))
    return {
      ...hooks,
      published: (facts) => {
        const told = this.#listeners.size === 0 ? [] : facts.map(codec.fact).filter((one) => one !== null)
        if (told.length > 0) this.#tell({ type: 'facts', facts: told })
        hooks.published(facts)
      },
      reloaded: (view) => {
        this.#tell({ type: 'view', to: null, view: codec.view(view, clock()) })
        hooks.reloaded(view)
      },
      answer: (answers) => {
        for (const one of answers) {
          const answer = codec.answer(one)
          if (answer !== null)
            this.#tellOrigins([codec.jobOf(one)], (to, n) => ({ type: 'answer', to, n, answer }))
        }
        hooks.answer(answers)
      },
      absent: (jobs) => {
        notDone(jobs, 'absent')
        hooks.absent(jobs)
      },
      refused: (jobs, error) => {
        notDone(jobs, 'refused', codec.explain(error))
        hooks.refused(jobs, error)
      },
      unavailable: (jobs, error) => {
        notDone(jobs, 'unavailable')
        hooks.unavailable(jobs, error)
      },
      finished: (jobs) => this.#finished(jobs),
      moved,
      idle: () => {
        if (this.#listeners.size === 0) hooks.idle()
      },
    }
  }
}
