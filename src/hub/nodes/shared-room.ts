import type { Millis } from '../telling.ts'
import type { OwnedRoom, OwnerHalf, SharedRoomDeps } from './contracts.ts'
import { type Item, type DirectMessage, type ItemBatch, isSnapshotFor } from './messages.ts'
import type { NodeRoom } from './nodes.ts'
import { Owner } from './owner.ts'
import { Pending } from './pending.ts'
import { RecordWatch } from './record-watch.ts'
import type { Following, Role } from './role.ts'
import * as timing from './timing.ts'

const maxPending = 20_000

/**
 * The owner half of a room that several nodes may have open. The database decides which node owns it. The
 * followers forward their clients' jobs to it and update their views from its stream. If it dies, another
 * node takes over; unconfirmed jobs are resent and take effect once.
 */
export class SharedRoom<View, Job extends object, Fact, Answer> implements OwnerHalf<Job>, NodeRoom {
  readonly #deps: SharedRoomDeps<View, Job, Fact, Answer>
  #role: Role<View, Job, Fact, Answer> = { type: 'finding' }
  /** Empty if this node owns the room. */
  readonly #pending: Pending<Job>
  #isSendDue = false
  readonly #record: RecordWatch<View>
  /** Nodes that asked to attach while the owner was unknown. */
  readonly #asking = new Set<number>()
  readonly #leave: () => void
  #unlisten: (() => void) | null = null
  /** When the owner was last heard from. */
  #reachedAt: Millis
  /**
   * Ticks since the owner was last heard from, except while the database was down, when no other node would do better.
   * Counted rather than measured, because a suspended process receives nothing.
   */
  #lonelyTicks = 0
  /** Consecutive ticks in which the room had clients only on other nodes. */
  #elsewhereTicks = 0
  #isFinding = false
  #draining = false
  #closed = false

  constructor(deps: SharedRoomDeps<View, Job, Fact, Answer>) {
    this.#deps = deps
    this.#reachedAt = deps.clock()
    this.#pending = new Pending(() => deps.nodes.nextNumber(), this.#reachedAt)
    this.#record = new RecordWatch(deps)
    this.#leave = deps.nodes.register(deps.name, this)
    void this.#find(false)
  }

  get isOwner(): boolean {
    return this.#role.type === 'owning'
  }

  get followers(): number[] {
    return this.#role.type === 'owning' ? this.#role.owner.listeners : []
  }

  /** Whether deadlines must wait, because jobs submitted before them may still arrive. */
  get isCatchingUp(): boolean {
    return this.#role.type === 'owning' && this.#role.owner.isCatchingUp
  }

  get queued(): number {
    return this.#room?.queued ?? this.#pending.size
  }

  get full(): boolean {
    return this.#room?.full ?? this.#pending.size >= maxPending
  }

  get stalled(): boolean {
    return this.#room?.stalled ?? this.#deps.clock() - this.#reachedAt > timing.stalledMs
  }

  get draining(): boolean {
    return this.#draining
  }

  push(...jobs: Job[]): void {
    if (this.#closed) return
    if (this.#room) return this.#room.push(...jobs)
    this.#keep(jobs)
    if (this.#isSendDue) return
    this.#isSendDue = true
    // While the owner is busy with earlier jobs these would wait anyway, and each message costs time in three
    // processes.
    if (this.#pending.size > jobs.length) setTimeout(() => this.#send(), timing.gatherMs)
    else setImmediate(() => this.#send())
  }

  wake(): void {
    this.#room?.wake()
  }

  async followRecord(end: number): Promise<void> {
    const role = this.#role
    if (role.type !== 'following' || this.#closed) return
    const { nodes, replica } = this.#deps
    if (!this.#hears(role))
      return await this.#record.read(end, role.term, (view) => {
        if (this.#role !== role || this.#closed) return
        role.mark = nodes.nextNumber()
        this.#repairGap(role)
        replica.reload(view, false)
      })
    if (role.seq !== null && this.#record.staysBehind(end)) this.#repairGap(role)
  }

  async drain(): Promise<void> {
    this.#draining = true
    this.#send()
    await this.#pending.empty()
    await this.#room?.drain()
  }

  /** Releases the room, so that another node may take it over immediately. */
  close(): void {
    if (this.#closed) return
    this.#closed = true
    this.#leave()
    this.#unlisten?.()
    const role = this.#role
    const { nodes, name, hooks } = this.#deps
    if (role.type === 'owning') {
      role.owner.flush()
      role.owner.room.close()
      nodes.release(name, role.owner.term, role.owner.listeners)
    }
    if (role.type === 'following') nodes.send(role.owner, name, { type: 'detach' })
    hooks.dropped(this.#pending.takeAll().map(([, job]) => job))
  }

  receive(from: number, message: DirectMessage): void {
    const role = this.#role
    switch (role.type) {
      case 'owning':
        return role.owner.receive(from, message)
      case 'following':
      case 'finding':
        // The sender believes that this node is the owner, and may be right: the answer to our claim may have been
        // lost.
        if (message.type === 'attach') this.#asking.add(from)
        if (message.type === 'attachAgain' && role.type === 'following') role.seq = null
        if (message.type === 'attach' || message.type === 'attachAgain') void this.#find(false)
    }
  }

  nodeLost(node: number, isGone: boolean): void {
    const role = this.#role
    if (role.type === 'following' && role.owner === node) void this.#find(false)
    if (role.type === 'owning') role.owner.lost(node, isGone)
  }

  nodeBack(node: number): void {
    if (this.#role.type === 'owning') this.#role.owner.back(node)
  }

  moved(): void {
    // In-flight work may still be committed, and discovers the outcome by itself.
    if (this.#room?.queued === 0) this.#giveWay()
  }

  missed(): void {
    const role = this.#role
    if (role.type === 'following') this.#attach(role)
    if (role.type === 'owning') role.owner.missed()
  }

  tick(): void {
    const role = this.#role
    if (role.type === 'owning') {
      role.owner.tick()
      return this.#leaveToOthers(role.owner)
    }
    const { clock, nodes, isEmpty, forget, unreachable } = this.#deps
    if (this.#pending.size === 0 && this.#asking.size === 0 && isEmpty()) {
      this.close()
      return forget()
    }
    const now = clock()
    if (role.type === 'finding') return void this.#find(false)
    const silence = nodes.silence(role.owner)
    const isHeard = this.#hears(role)
    if (isHeard && role.seq !== null) this.#reachedAt = now
    this.#lonelyTicks = isHeard || this.#isFinding ? 0 : this.#lonelyTicks + 1
    // The room is taken only from an owner that hangs: one that cannot be reached still serves its own members.
    const isCutOff = !nodes.isConnected || nodes.isAwake(role.owner)
    if (isCutOff && this.#lonelyTicks > timing.lonelyTicks) unreachable()
    if (!isHeard)
      return void this.#find(!isCutOff && Math.min(silence, now - role.since) > timing.forceAfterMs)
    const isWanted = this.#pending.size > 0 && silence > timing.worriedMs
    if (isWanted || (role.seq === null && now - role.askedAt > timing.timeoutMs)) void this.#find(false)
    if (role.seq !== null && this.#pending.isLate(now)) this.#attach(role)
  }

  #hears({ owner }: Following): boolean {
    return this.#deps.nodes.isConnected && this.#deps.nodes.silence(owner) < timing.timeoutMs
  }

  /**
   * Releases the room if all its clients are on other nodes, as after this node's restart. That saves each
   * line a round trip to the owner.
   */
  #leaveToOthers({ listeners, room }: Owner<View, Job, Fact, Answer>): void {
    const { isEmpty, forget } = this.#deps
    if (!isEmpty() || listeners.length === 0) this.#elsewhereTicks = 0
    else if (++this.#elsewhereTicks % timing.elsewhereTicks === 0)
      room
        .alone(async () => {
          if (this.#closed || !isEmpty()) return
          this.close()
          forget()
        })
        // The room has already been released.
        .catch(() => undefined)
  }

  /** Another node has taken the room over. */
  #giveWay(): void {
    const role = this.#role
    if (role.type !== 'owning' || this.#closed || this.#deps.interrupt?.()) return
    this.#role = { type: 'finding' }
    this.#reachedAt = this.#deps.clock()
    this.#lonelyTicks = 0
    role.owner.room.close()
    // The followers still hear from this node, and would not look for the new owner in time.
    role.owner.missed()
    void this.#find(false)
  }

  /** Queues jobs for the room's owner, except those that the next owner finds out by itself. */
  #keep(jobs: readonly Job[]): void {
    this.#pending.push(jobs.filter((job) => !this.#deps.codec.isForOwner(job)))
  }

  get #room(): OwnedRoom<View, Job> | null {
    return this.#role.type === 'owning' ? this.#role.owner.room : null
  }

  /** Looks up the room's owner, claiming the room if it is free. `forced` claims it regardless. */
  async #find(forced: boolean): Promise<void> {
    if (this.#isFinding || this.#closed) return
    this.#isFinding = true
    const { nodes, name } = this.#deps
    try {
      const { owner, term } = await nodes.claim(name, forced)
      if (this.#closed) return
      if (owner === nodes.number) this.#own(term)
      else this.#follow(owner, term)
    } catch {
      this.#lonelyTicks = 0
      // The lookup is retried, and the database poller reports the outage.
    } finally {
      this.#isFinding = false
    }
  }

  #own(term: number): void {
    if (this.#role.type === 'owning') return
    if (this.#role.type === 'following') this.#deps.nodes.counted('room_takeovers')
    if (this.#deps.interrupt?.()) return this.#deps.nodes.release(this.#deps.name, term, [...this.#asking])
    this.#unlisten?.()
    this.#unlisten = null
    const { replica, open, hooks, codec, nodes } = this.#deps
    const owner: Owner<View, Job, Fact, Answer> = new Owner({
      ...this.#deps,
      term,
      hooks: { ...hooks, dropped: (jobs) => this.#dropped(owner, jobs) },
      open: (hooks) => open(hooks, replica.view !== null),
      moved: () => this.#giveWay(),
    })
    this.#role = { type: 'owning', owner }
    owner.room.push(
      ...this.#pending.takeAll().map(([n, job]) => codec.withOrigin(job, { node: nodes.number, n })),
    )
    owner.room.wake()
    for (const node of this.#asking) owner.receive(node, { type: 'attach', mark: 0 })
    this.#asking.clear()
  }

  /** Passes this node's dropped jobs to the new owner; other nodes resend their own. */
  #dropped(owner: Owner<View, Job, Fact, Answer>, jobs: readonly Job[]): void {
    const own = jobs.filter((job) => !owner.isForeign(job))
    if (this.#closed) return this.#deps.hooks.dropped(own)
    this.#keep(own)
  }

  #follow(owner: number, term: number): void {
    const role = this.#role
    if (role.type === 'owning') return
    const { clock, nodes, name } = this.#deps
    const isKnown = role.type === 'following' && role.owner === owner && role.term === term
    const now = { since: clock(), askedAt: clock() }
    const next: Following = isKnown ? role : { type: 'following', owner, term, seq: null, mark: 0, ...now }
    this.#role = next
    this.#asking.clear()
    if (this.#unlisten) {
      if (next.seq === null) this.#attach(next)
      return
    }
    this.#unlisten = nodes.listen(name, {
      heard: (seq, batch) => this.#hear(seq, batch),
      back: () => {
        if (this.#role.type === 'following') this.#attach(this.#role)
      },
    })
  }

  /** Requests a snapshot. It will include everything published before it. */
  #attach(role: Following): void {
    if (this.#deps.interrupt?.()) return
    const { nodes, name, clock } = this.#deps
    role.seq = null
    role.askedAt = clock()
    nodes.send(role.owner, name, { type: 'attach', mark: role.mark })
  }

  #repairGap(role: Following): void {
    this.#deps.nodes.counted('room_gaps')
    this.#attach(role)
  }

  #hear(seq: number, { from, term, items }: ItemBatch): void {
    const role = this.#role
    if (role.type !== 'following' || term < role.term) return
    if (term > role.term) return this.#follow(from, term)
    // Terms start again once a room's claim is purged, so another node's stream can have the same one.
    if (from !== role.owner) return
    if (role.seq === null) {
      const { number } = this.#deps.nodes
      const view = items.findIndex((item) => isSnapshotFor(item, number, role.mark))
      if (view === -1) return
      role.seq = seq
      for (const item of items.slice(view)) this.#take(item)
      return
    }
    if (seq <= role.seq) return
    if (seq > role.seq + 1 || items.length === 0) return this.#repairGap(role)
    role.seq = seq
    for (const item of items) this.#take(item)
  }

  #take(item: Item): void {
    const { replica, hooks, nodes, codec } = this.#deps
    switch (item.type) {
      case 'facts': {
        const facts = item.facts.map(codec.factFrom)
        replica.onFacts(facts)
        return hooks.published(facts)
      }
      case 'view':
        if (item.to === null || nodes.number in item.to) this.#see(item.view, item.to === null)
        return
      case 'finished':
        if (item.to !== nodes.number) return
        return this.#pending.finished(item.jobs, this.#deps.clock())
      case 'answer':
      case 'notDone': {
        const job = item.to === nodes.number ? this.#pending.get(item.n) : undefined
        if (job) this.#answer(item, job)
      }
    }
  }

  #answer(item: Item & { type: 'answer' | 'notDone' }, job: Job): void {
    const { codec, hooks } = this.#deps
    if (item.type === 'answer') return hooks.answer([codec.answerTo(item.answer, job)])
    if (item.how === 'absent') return hooks.absent([job])
    if (item.how === 'refused') return hooks.refused([job], codec.refusal(item.text))
    hooks.unavailable([job], new Error('the owner of the room does not reach the database'))
  }

  /** Applies the owner's snapshot, and sends jobs for whatever it lacks about our connections. */
  #see(packed: unknown, wasReloaded: boolean): void {
    if (!wasReloaded && this.#deps.interrupt?.()) return
    const { replica, codec, clock, missing } = this.#deps
    const view = packed === null ? null : codec.viewFrom(packed, clock())
    replica.reload(view, wasReloaded)
    if (wasReloaded) return this.push(...(view ? missing(view) : []))
    this.#reachedAt = clock()
    // Joins go before commands: the owner ignores clients that it considers lost.
    this.#pending.restart(view ? missing(view) : [])
    this.#send()
  }

  /** Forwards the unsent jobs to the owner. */
  #send(): void {
    this.#isSendDue = false
    const role = this.#role
    if (role.type !== 'following' || role.seq === null) return
    const { codec, nodes, name } = this.#deps
    const { after, upTo, jobs } = this.#pending.takeUnsent()
    if (jobs.length === 0) return
    const packed = jobs.map(([n, job]) => [n, codec.job(job)] as const)
    nodes.send(role.owner, name, { type: 'do', after, upTo, jobs: packed })
  }
}
