import { codeOf } from '../../db/pool.ts'
import { movedState } from '../../db/schema.ts'
import type { Millis } from '../telling.ts'
import type { Crossing, OwnedRoom, SharedHooks } from './crossing.ts'
import type { Item, Letter, NotDone } from './messages.ts'
import type { Nodes } from './nodes.ts'

type Origin = Readonly<{ node: number; n: number }>

export type OwnerDeps<View, Job, Fact, Answer> = {
  name: string
  term: number
  nodes: Nodes
  clock: () => Millis
  crossing: Crossing<View, Job, Fact, Answer>
  hooks: SharedHooks<View, Job, Fact, Answer>
  open: (hooks: SharedHooks<View, Job, Fact, Answer>) => OwnedRoom<View, Job>
  moved: () => void
}

/** A room that this node owns, as other nodes see it: does what they ask for, and tells them what becomes of it, in order. */
export class Owner<View, Job extends object, Fact, Answer> {
  readonly room: OwnedRoom<View, Job>
  readonly term: number
  readonly #deps: OwnerDeps<View, Job, Fact, Answer>
  /** The nodes that have the room open, each with the highest number of a job that it has sent since it attached. */
  readonly #listeners = new Map<number, number>()
  /** Those of them that were lost, and are to attach anew when they are back. */
  readonly #silent = new Set<number>()
  /** Those that are about to be told how the room is. */
  readonly #shown = new Set<number>()
  /** Where jobs have come from that are done for other nodes. */
  readonly #origins = new WeakMap<Job, Origin>()
  #items: Item[] = []
  #flushing: NodeJS.Immediate | null = null
  #seq = 0
  /** Whether something was told since the last tick. */
  #hasTold = false

  constructor(deps: OwnerDeps<View, Job, Fact, Answer>) {
    this.#deps = deps
    this.term = deps.term
    this.room = deps.open(this.#hooks())
  }

  /** The nodes that have the room open. */
  get listeners(): number[] {
    return Array.from(this.#listeners.keys())
  }

  /** Whether a job is another node's, which asks for it again if it is not done here. */
  isForeign(job: Job): boolean {
    return this.#origins.has(job)
  }

  letter(from: number, letter: Letter): void {
    const { nodes, name, crossing } = this.#deps
    switch (letter.type) {
      case 'attach':
        this.#listeners.set(from, 0)
        return this.#show(from)
      case 'detach':
        this.#listeners.delete(from)
        return this.room.wake()
      case 'do': {
        // The next owner is asked for them.
        if (this.room.draining) return
        const taken = this.#listeners.get(from)
        // It has asked an earlier owner alone, its connections are taken for lost, or something before that was lost on the way:
        // what a member does must not come before their being here.
        if (taken === undefined || letter.after > taken)
          return nodes.send(from, name, { type: 'attachAgain' })
        if (letter.after < taken) return
        this.#listeners.set(from, letter.upTo)
        const jobs = letter.jobs.map(([n, packed]) => {
          const job = crossing.jobFrom(packed)
          this.#origins.set(job, { node: from, n })
          return job
        })
        return this.room.push(...jobs)
      }
      case 'attachAgain':
        return
    }
  }

  /** That node is silent: its connections are taken for lost, and it has to say anew which it has; or it is no more. */
  lost(node: number, isGone: boolean): void {
    if (this.#listeners.delete(node)) this.#silent.add(node)
    if (isGone) this.#silent.delete(node)
  }

  /** That node is heard again. */
  back(node: number): void {
    const { nodes, name } = this.#deps
    if (this.#silent.delete(node)) nodes.send(node, name, { type: 'attachAgain' })
  }

  /** Asks all listening nodes to attach again, because they may have missed something. */
  missed(): void {
    const { nodes, name } = this.#deps
    for (const node of this.#listeners.keys()) nodes.send(node, name, { type: 'attachAgain' })
  }

  /** Says again how far it is: by that the loss of the last that was told is found out. */
  tick(): void {
    if (this.#hasTold && this.#listeners.size > 0 && this.#items.length === 0) this.#publish([])
    this.#hasTold = false
  }

  flush(): void {
    if (this.#flushing) clearImmediate(this.#flushing)
    this.#flushing = null
    if (this.#items.length === 0) return
    this.#seq++
    this.#hasTold = true
    this.#publish(this.#items.splice(0))
  }

  #publish(items: readonly Item[]): void {
    const { nodes, name, term } = this.#deps
    nodes.tell(name, this.#seq, { from: nodes.number, term, items }).catch(() => this.missed())
  }

  #tell(item: Item): void {
    if (this.#listeners.size === 0) return
    this.#items.push(item)
    this.#flushing ??= setImmediate(() => this.flush())
  }

  #tellOrigins(jobs: readonly Job[], item: (to: number, n: number) => Item | null): void {
    if (this.#listeners.size === 0) return
    for (const job of jobs) {
      const origin = this.#origins.get(job)
      const told = origin ? item(origin.node, origin.n) : null
      if (told) this.#tell(told)
    }
  }

  #finished(jobs: readonly Job[]): void {
    const byNode = new Map<number, number[]>()
    this.#tellOrigins(jobs, (to, n) => {
      const others = byNode.get(to)
      if (others) others.push(n)
      else byNode.set(to, [n])
      return null
    })
    for (const [to, jobs] of byNode) this.#tell({ type: 'finished', to, jobs })
  }

  /**
   * Tells a node how the room is, after all that is queued, together with others that ask meanwhile: after a takeover all do, and
   * each hears what is told to any. Where that fails they ask again.
   */
  #show(to: number): void {
    this.#shown.add(to)
    if (this.#shown.size > 1) return
    const { crossing, clock, moved } = this.#deps
    this.room
      .alone(async () => {
        const view = await this.room.load()
        const to = Array.from(this.#shown)
        this.#shown.clear()
        this.#tell({ type: 'view', to, view: view && crossing.view(view, clock()) })
      })
      .catch((error: unknown) => {
        this.#shown.clear()
        if (codeOf(error) === movedState) moved()
      })
  }

  #hooks(): SharedHooks<View, Job, Fact, Answer> {
    const { crossing, clock, hooks, moved } = this.#deps
    const notDone = (jobs: readonly Job[], how: NotDone, text = ''): void =>
      this.#tellOrigins(jobs, (to, n) => ({ type: 'notDone', to, n, how, text }))
    return {
      ...hooks,
      published: (facts) => {
        const told = facts.filter(crossing.isForAll)
        if (told.length > 0) this.#tell({ type: 'facts', facts: told })
        hooks.published(facts)
      },
      reloaded: (view) => {
        this.#tell({ type: 'view', to: null, view: crossing.view(view, clock()) })
        hooks.reloaded(view)
      },
      answer: (answers) => {
        for (const one of answers) {
          const answer = crossing.answer(one)
          if (answer !== null)
            this.#tellOrigins([crossing.jobOf(one)], (to, n) => ({ type: 'answer', to, n, answer }))
        }
        hooks.answer(answers)
      },
      absent: (jobs) => {
        notDone(jobs, 'absent')
        hooks.absent(jobs)
      },
      refused: (jobs, error) => {
        notDone(jobs, 'refused', crossing.explain(error))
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
