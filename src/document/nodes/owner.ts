import { setTimeout as wait } from 'node:timers/promises'
import { isRefused } from '../../db/failure.ts'
import { codeOf } from '../../db/pool.ts'
import { movedState } from '../../db/schema.ts'
import { nodeOf } from '../../edge/sockets/connection-id.ts'
import type { OwnedRoom, SharedHooks } from '../../hub/nodes/contracts.ts'
import type { TokenBucket } from '../../hub/rate.ts'
import { RoomClosed } from '../../hub/room-rules.ts'
import { LocalHalf, type LocalHalfDeps } from '../owner-half.ts'
import type { Fact, View } from '../view.ts'
import {
  carriedBytes,
  type CommandPart,
  joinCommand,
  type PackedFact,
  packFact,
  type Request,
  snapshotBytes,
} from './codec.ts'

type Deps = LocalHalfDeps & {
  /** Receives everything that is sent to the followers. */
  stream: SharedHooks<View, Request, PackedFact, Request>
  followers: () => readonly number[]
  /** Limits the bytes that all documents of this node put on the bus. */
  pace: TokenBucket
}

/** A message with fewer bytes never waits for the bus, so that a flooded document does not slow the others. */
const unpacedBytes = 16 * 1024
const maxMissedPings = 5

/** A document that this node owns: it executes all nodes' requests, and streams its facts to the followers. */
export class DocumentOwner implements OwnedRoom<View, Request> {
  /** This node's own clients push their jobs here. */
  readonly room: LocalHalf
  readonly #deps: Deps
  /** The clients of other nodes that have sent commands, each with the bytes of an incomplete one. */
  readonly #senders = new Map<number, Buffer | null>()
  #missedPings = new Map<number, number>()

  constructor(deps: Deps) {
    this.#deps = deps
    const { hooks, stream, followers } = deps
    this.room = new LocalHalf({
      ...deps,
      hooks: {
        ...hooks,
        prepare: (facts) => this.#prepare(facts),
        published(facts) {
          hooks.published(facts)
          if (followers().length > 0) stream.published(facts.map(packFact))
        },
        moved: () => stream.moved?.(),
        idle: stream.idle,
      },
    })
  }

  get queued(): number {
    return this.room.queued
  }

  get full(): boolean {
    return this.room.full
  }

  get stalled(): boolean {
    return this.room.stalled
  }

  get draining(): boolean {
    return this.room.draining
  }

  push(...requests: Request[]): void {
    for (const request of requests) this.#take(request)
  }

  /** Makes the room check whether it is idle. A closed room does not need to. */
  wake(): void {
    this.room.alone(() => Promise.resolve()).catch(() => undefined)
  }

  /** Returns the view for a snapshot. Only a request reads the database, because a failure can be reported to it. */
  async load(): Promise<View | null> {
    const { replica } = this.#deps
    if (replica.view) await this.#pace(snapshotBytes(replica.view))
    return replica.view
  }

  alone<Result>(work: () => Promise<Result>): Promise<Result> {
    return this.room.alone(work)
  }

  drain(): Promise<void> {
    return this.room.drain()
  }

  close(): void {
    this.room.close()
  }

  /** The clients of other nodes that may hold keys, including keys from commands that are still queued. */
  get senders(): Iterable<number> {
    return this.#senders.keys()
  }

  /** Counts one ping interval, and returns the followers that have not pinged for too long. */
  overdue(): number[] {
    const followers = this.#deps.followers()
    this.#missedPings = new Map(followers.map((node) => [node, (this.#missedPings.get(node) ?? 0) + 1]))
    return followers.filter((node) => (this.#missedPings.get(node) ?? 0) > maxMissedPings)
  }

  #take(request: Request): void {
    switch (request.type) {
      case 'command':
        return this.#command(request)
      case 'load':
        return this.#answerAfter(
          request,
          this.room.alone(() => this.#load(request.offset)),
        )
      case 'delete':
        return this.#answerAfter(request, this.room.remove())
      case 'leave':
        this.#senders.delete(request.subscriber)
        this.room.push(request)
        return this.#answer(request)
      case 'ping':
        this.#missedPings.delete(request.node)
        return this.#answer(request)
    }
  }

  #command(part: CommandPart): void {
    const { subscriber, permissions, head, length, at, bytes } = part
    const data = at === 0 ? Buffer.alloc(length) : this.#senders.get(subscriber)
    // The client was declared lost in the middle of its command, and its node is about to disconnect it.
    if (!data) return this.#answer(part)
    const isWhole = at + data.write(bytes, at, 'base64') === length
    this.#senders.set(subscriber, isWhole ? null : data)
    if (!isWhole) return this.#answer(part)
    const sender = { permissions, answered: () => this.#answer(part) }
    this.room.push({ type: 'command', subscriber, sender, command: joinCommand(head, data), cost: length })
  }

  async #load(offset: number): Promise<void> {
    const { replica, store, stream } = this.#deps
    const before = replica.view
    const view = await this.room.load()
    if (view && !before) {
      await this.#pace(snapshotBytes(view))
      stream.reloaded(view)
    }
    // A client that is ahead of this node may have its data from a newer owner, and must not be refused permanently.
    if (view && offset > view.length) await store.checkFence()
  }

  #prepare(facts: readonly Fact[]): Promise<void> | null {
    const { hooks } = this.#deps
    const prepare = (): Promise<void> | null => hooks.prepare?.(facts) ?? null
    const paced = this.#pace(facts.reduce((sum, fact) => sum + carriedBytes(fact), 0))
    return paced ? paced.then(() => prepare() ?? undefined) : prepare()
  }

  /** Waits until this many bytes may be sent to the followers; null if no wait is needed. */
  #pace(bytes: number): Promise<void> | null {
    const { followers, pace, clock } = this.#deps
    const ms = bytes < unpacedBytes || followers().length === 0 ? 0 : pace.spend(bytes, clock())
    return ms === 0 ? null : wait(ms)
  }

  #answer(request: Request): void {
    const { stream } = this.#deps
    stream.answer([request])
    stream.finished?.([request])
  }

  #answerAfter(request: Request, work: Promise<void>): void {
    const { stream } = this.#deps
    work.then(
      () => this.#answer(request),
      (error: unknown) => {
        // In both cases the room ends on all nodes, which fails their requests.
        if (error instanceof RoomClosed) return
        if (codeOf(error) === movedState) return stream.moved?.()
        if (isRefused(error)) stream.refused([request], error)
        else stream.unavailable([request], error)
        stream.finished?.([request])
      },
    )
  }
}

/** The requests that remove the keys of the `subscribers` that are on `node`. */
export const leavesOf = (subscribers: Iterable<number>, node: number): Request[] =>
  Array.from(subscribers)
    .filter((subscriber) => nodeOf(subscriber) === node)
    .map((subscriber) => ({ type: 'leave', subscriber }))
