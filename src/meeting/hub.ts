import type { Sql } from 'postgres'
import type { Retry } from '../db/contention.ts'
import type { AuthThrottle } from '../edge/http/auth-throttle.ts'
import type { Metrics } from '../edge/metrics/metrics.ts'
import type { Nodes } from '../hub/nodes/nodes.ts'
import { PageCache } from '../hub/page-cache.ts'
import { Registry } from '../hub/registry.ts'
import { listDecisions } from './documents/decision-list.ts'
import type { Log } from './events.ts'
import { JoinQueue, type JoinRequest } from './live/join-queue.ts'
import type { MeetingState } from './model/view.ts'
import type { CastJob, OpenJob } from './commands/jobs.ts'
import type { Signer } from './minutes/sign.ts'
import { Poller } from './poller.ts'
import { closeCodes } from './model/disconnects.ts'
import { LongSockets } from './live/long-sockets.ts'
import { VoteClock } from './long/clock.ts'
import { MeetingRoom } from './live/room.ts'
import { type Together, writeTogether } from './store/meeting-store.ts'
import type { Zone } from './store/site.ts'
import { hidesLosses } from './parts/ballot/hidden-connections.ts'

export type HubDeps = {
  sql: Sql
  /** Creates a separate `Retry` for a caller that runs transactions in sequence. */
  retrier: () => Retry
  clock: () => number
  log: Log
  metrics: Metrics
  authThrottle: AuthThrottle
  graceMs: number
  closeAfterMs: number
  pollMs: number
  isOutOfService: () => Promise<boolean>
  joinWindowMs: number | null
  ratePerSecond: () => number
  crowd: number | null
  signer: Signer | null
  publicUrl: string | null
  version: string
  /** A write was refused because another process serves the meetings. */
  onFenced: () => void
  nodes: Nodes | null
}

type StatusPerson = { uid: number; name: string; admin: boolean; remote: string }

/** One meeting's data for pgeu-system's status page. */
export type MeetingStatus = {
  id: number
  state: MeetingState
  members: StatusPerson[]
  disconnectedmembers: StatusPerson[]
}

export type MeetingOverview = {
  id: number
  name: string
  state: MeetingState
  here: number
  away: number
  pollUnderWay: boolean
  queuedCommands: number
  /** The ids of banned members, as `plenum unban` takes them. */
  banned: number[]
}

/** This process's meetings by id, for as long as it serves them. */
export class MeetingHub {
  readonly #deps: HubDeps
  readonly #rooms = new Registry<number, MeetingRoom>((id, forget) => this.#newRoom(id, forget))
  readonly #joins: JoinQueue
  readonly #poller: Poller
  readonly #voteClock: VoteClock
  readonly #longSockets: LongSockets
  readonly #epoch: string
  readonly #pages: PageCache
  readonly #together: Together
  readonly #retryReading: Retry
  #zone: Zone = { timezone: 'UTC', utcOffset: 0 }
  #closed = false

  /**
   * `epoch` is the lease's (see `Lease`). Writes carry it, so that they fail once another process has taken
   * over.
   */
  constructor(epoch: string, deps: HubDeps) {
    this.#epoch = epoch
    this.#deps = deps
    this.#pages = new PageCache(deps.clock)
    this.#together = writeTogether(deps.sql)
    this.#retryReading = deps.retrier()
    this.#voteClock = new VoteClock({ ...deps, listDecisions })
    this.#longSockets = new LongSockets({
      ...deps,
      retry: deps.retrier(),
      server: () => ({ ...deps, ...this.#zone }),
    })
    this.#joins = new JoinQueue({
      ...deps,
      retry: deps.retrier(),
      utcOffset: () => this.#zone.utcOffset,
      viewOf: (meeting) => this.#rooms.all.get(meeting)?.view ?? null,
      join: (meeting, joining) => this.#rooms.open(meeting).join(joining),
      joinLong: (client, credential, key) => this.#longSockets.join(client, credential, key),
    })
    deps.nodes?.serve('meeting', (name) => {
      if (!this.#closed) this.#rooms.open(Number(name.slice(name.indexOf('.') + 1)))
    })
    // The first poll reopens the meetings that were in progress when the previous process ended.
    this.#poller = new Poller({
      ...deps,
      retry: deps.retrier(),
      rooms: () => this.#rooms.all,
      open: (meeting) => this.#rooms.open(meeting),
      onZone: (zone) => {
        this.#zone = zone
      },
    })
  }

  /** Resolves when the rooms of the meetings that were in progress have been reopened. */
  get ready(): Promise<void> {
    return this.#poller.ready
  }

  /** Whether the last poll of the site's tables failed. */
  get databaseFails(): boolean {
    return this.#poller.failing
  }

  /** Queues a join request. A refused client is told why. */
  join(request: JoinRequest): void {
    this.#joins.ask(request)
  }

  /** Casts ballots into a meeting's ballot box (the urn), or opens it. */
  cast(meeting: number, job: CastJob | OpenJob): void {
    if (!this.#closed) this.#rooms.open(meeting).cast(job)
  }

  /** How many meetings have a room here. */
  get size(): number {
    return this.#rooms.all.size
  }

  status(): MeetingStatus[] {
    return Array.from(this.#rooms.all.values()).flatMap(({ view }) => {
      if (!view) return []
      const isHidden = hidesLosses(view, this.#deps.clock())
      const members: StatusPerson[] = []
      const disconnectedmembers: StatusPerson[] = []
      for (const { id, name, admin, remote, presence } of view.attendees.values())
        (presence.type === 'here' || isHidden ? members : disconnectedmembers).push({
          uid: id,
          name,
          admin,
          remote,
        })
      for (const { id, name, admin, remote } of view.departed.values())
        disconnectedmembers.push({ uid: id, name, admin, remote })
      return [{ id: view.id, state: view.state, members, disconnectedmembers }]
    })
  }

  /** What an operator sees of each meeting, without naming anybody. */
  overview(): MeetingOverview[] {
    return Array.from(this.#rooms.all.values()).flatMap(({ view, queued }) => {
      if (!view) return []
      const { id, name, state, poll, attendees, banned } = view
      const people = { here: 0, away: 0 }
      for (const { presence } of attendees.values()) people[presence.type]++
      return [
        {
          id,
          name,
          state,
          ...people,
          pollUnderWay: poll !== null,
          queuedCommands: queued,
          banned: [...banned],
        },
      ]
    })
  }

  /** The numbers of meetings in each state, of their attendees, and of queued commands. */
  stats(): {
    meetings: Record<MeetingState, number>
    people: { here: number; away: number }
    queuedCommands: number
  } {
    const meetings = { pending: 0, open: 0, finished: 0, closed: 0 }
    const people = { here: 0, away: 0 }
    for (const { view, isOwner } of this.#rooms.all.values()) {
      // With several nodes only the owner counts a meeting.
      if (!view || !isOwner) continue
      meetings[view.state]++
      for (const { presence } of view.attendees.values()) people[presence.type]++
    }
    return { meetings, people, queuedCommands: this.#rooms.queued }
  }

  /** Finishes in-flight work, then closes. */
  async drain(): Promise<void> {
    this.#joins.close()
    await this.#rooms.drain()
    this.close(closeCodes.stopping)
  }

  /** Ends all connections silently: the stock page reconnects to the process that serves the meetings next. */
  close(code: number = closeCodes.forNow): void {
    this.#closed = true
    this.#joins.close()
    this.#poller.close()
    this.#voteClock.close()
    this.#longSockets.close(code)
    this.#rooms.close((room) => room.close(code))
  }

  #newRoom(id: number, forget: () => void): MeetingRoom {
    return new MeetingRoom(id, {
      retryReading: this.#retryReading,
      ...this.#deps,
      retry: this.#deps.retrier(),
      epoch: this.#epoch,
      zone: () => this.#zone,
      pages: this.#pages,
      together: this.#together,
      onIdle: forget,
      onFailed: forget,
    })
  }
}
