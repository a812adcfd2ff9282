import { isRefused, isSchemaFault, whereRefused } from '../../db/failure.ts'
import { describeError } from '../../db/pool.ts'
import { stackOf } from '../../edge/log/log.ts'
import { refusalEveryMs, LogThrottle } from '../../edge/log/log-throttle.ts'
import type { Ending } from '../../edge/sockets/socket.ts'
import type { OwnerHalf } from '../../hub/nodes/contracts.ts'
import type { Rejection } from '../../hub/rejection.ts'
import { Replica } from '../../hub/replica.ts'
import { Conflict, type RoomHooks } from '../../hub/room-rules.ts'
import { Tail } from '../../hub/tail.ts'
import type { Client, ClientRoom } from './client.ts'
import { explain } from './codec.ts'
import { closeCodes, type DisconnectWord, disconnects } from '../model/disconnects.ts'
import { History } from './history.ts'
import type { Audience } from '../model/telling.ts'
import type { Meeting } from '../model/view.ts'
import type { Write } from '../model/writes.ts'
import { isQuestion, linesIn, messageFrames, type Question } from '../commands/protocol.ts'
import { Questions } from './queries.ts'
import { busy, notPermitted, refusedAs, unavailable } from '../model/rejections.ts'
import type { MeetingRoomDeps } from './room-deps.ts'
import { announcer, greetScreen } from '../commands/announce.ts'
import { greetBooth } from '../commands/announce-assembly.ts'
import type { MemberId } from '../model/member.ts'
import { type Server, serverOf } from '../commands/server.ts'
import type { Credential } from '../commands/attendance.ts'
import type { Answer, CastJob, Job, JoinJob, OpenJob, ScreenJob } from '../commands/jobs.ts'
import type { Command, V1Command } from '../commands/commands.ts'
import { linesFor, readingOf } from '../commands/crowd.ts'
import type { Fact } from '../model/facts.ts'
import { isUrgent, markInTime } from '../commands/in-time.ts'
import { siteFingerprint } from '../commands/view.ts'
import { Screens } from './screens.ts'
import { connected, minGraceMs, nameOf, openOwnerHalf } from './owner-half.ts'
import { type Committed, MeetingStore } from '../store/meeting-store.ts'
import { readAbsent, readPresent } from '../store/people.ts'
import type { SiteReport } from '../store/site.ts'
import { ownersOfKey, readNamesakes } from '../parts/hall/store.ts'
import { readOfferedGroups } from '../preparation/groups.ts'
import { hidesConnections, hidesLosses } from '../parts/ballot/hidden-connections.ts'

/** An authorized client about to join. `first` is the highest line id that it already has. */
export type Joining = { client: Client; credential: Credential; first: number }

const maxQueued = 20_000

const isJoin = (job: Job): job is JoinJob | ScreenJob => job.type === 'join' || job.type === 'screen'

/** One meeting in this process. It connects the owner and listening halves to clients, store and log. */
export class MeetingRoom implements ClientRoom {
  readonly id: number
  readonly #deps: MeetingRoomDeps
  readonly #store: MeetingStore
  readonly #replica: Replica<Meeting, Fact, Audience, DisconnectWord, Client>
  readonly #room: OwnerHalf<Job> & { readonly isOwner?: boolean }
  readonly #server: Server
  readonly #screens = new Screens((subscriber, word) => this.#replica.end(subscriber, word))
  readonly #refusals: LogThrottle
  readonly #questions: Questions
  #readsFail = false

  constructor(id: number, deps: MeetingRoomDeps) {
    this.id = id
    this.#deps = deps
    const { sql, epoch, clock, retry, nodes, together } = deps
    this.#refusals = new LogThrottle(refusalEveryMs, clock)
    const history = new History({
      sql,
      pages: deps.pages,
      retryReading: deps.retryReading,
      meeting: id,
      view: () => this.view,
      generation: () => this.#store.generation,
      onRead: () => (this.#readsFail = false),
    })
    this.#questions = new Questions({
      earlier: (client, before) => history.earlier(client, before),
      absent: () => deps.retryReading(() => readAbsent(sql, id)),
      present: (search, skip) => deps.retryReading(() => readPresent(sql, id, search, skip)),
      owners: (key) => deps.retryReading(() => ownersOfKey(sql, id, key)),
      groups: () => deps.retryReading(() => readOfferedGroups(sql, id)),
      namesakes: () => deps.retryReading(() => readNamesakes(sql, id)),
      clients: () => this.#replica.subscribers.values(),
      failed: (error) => this.#logFailedRead(error),
    })
    this.#server = serverOf({ ...deps, wallClock: Date.now })
    this.#replica = new Replica<Meeting, Fact, Audience, DisconnectWord, Client>(announcer(this.#server), {
      clock,
      tail: new Tail(clock),
      fannedOut: (milliseconds, deliveries) => deps.metrics.fannedOut(milliseconds, deliveries),
      read: (client, after, upTo) => history.next(client, after, upTo),
      sendPage: ({ socket }, { frame }) => socket.write([frame]),
      sendTail: (client, lines) =>
        client.socket.write(
          messageFrames(linesIn(client.format, linesFor(readingOf(this.view, client), lines))),
        ),
      onFailedRead: (client, error) => this.#readFailed(client, error),
      onError: (error) => this.#fail(error),
    })
    const graceMs = nodes ? Math.max(deps.graceMs, minGraceMs) : deps.graceMs
    const owner = nodes && { room: nameOf(id), node: nodes.number }
    const tables = { sql, retry, epoch, meeting: id, clock, graceMs, crowd: deps.crowd, owner, together }
    this.#store = new MeetingStore(tables, () => connected(this.#replica, this.view, nodes))
    this.#room = openOwnerHalf({
      meeting: id,
      ...deps,
      timing: deps,
      store: this.#store,
      replica: this.#replica,
      hooks: this.#hooks(),
      maxQueued,
      forget: deps.onIdle,
      unreachable: () => {
        this.close(closeCodes.forNow)
        deps.onIdle()
      },
    })
  }

  /** Whether this node owns the meeting. */
  get isOwner(): boolean {
    return this.#room.isOwner ?? true
  }

  /** The meeting's view; null until it is loaded. */
  get view(): Meeting | null {
    return this.#replica.view
  }

  /** The number of queued jobs. */
  get queued(): number {
    return this.#room.queued
  }

  /** Increases with every change to state that the site can also change. */
  get revision(): number {
    return this.view?.revision ?? 0
  }

  /** The fingerprint of the last applied site state; '' if the view has changed since. */
  get siteFingerprint(): string {
    return this.view ? siteFingerprint(this.view) : ''
  }

  join(joining: readonly Joining[]): void {
    if (this.#room.full || (!this.isOwner && this.#room.stalled))
      return joining.forEach(({ client }) => client.close())
    const jobs = joining.map(({ client, credential, first }): JoinJob | ScreenJob => {
      const { id: subscriber, remote } = client.socket
      client.assign(this, { member: credential.id, first })
      this.#replica.expect(client)
      return {
        type: client.isScreen ? 'screen' : 'join',
        subscriber,
        first,
        entry: client.entry,
        openedAt: client.openedAt,
        credential,
        remote,
        get gone() {
          return !client.open
        },
      }
    })
    this.#room.push(...jobs)
  }

  send(client: Client, frame: Buffer): void {
    this.#replica.sendTo(client, frame)
  }

  ended(client: Client, how: Ending): void {
    const { member } = client
    const subscriber = client.socket.id
    // Log the disconnect now; its effects may be committed later.
    if (this.#replica.subscribers.has(subscriber)) this.#logEnd(client, how)
    if (client.isScreen) {
      this.#replica.end(subscriber, null)
      return this.#room.wake()
    }
    this.#room.push({ type: 'ended', subscriber, member, how })
  }

  command(client: Client, command: Command | V1Command | Question, id: string | null, as?: MemberId): void {
    // While draining, drop the command unacknowledged, as if it had arrived after the disconnect.
    if (this.#room.draining) return
    const { booth } = client
    const acting = booth !== undefined && as !== undefined && !isQuestion(command) && { booth, member: as }
    if (client.isScreen && !acting) return client.reply(notPermitted, id)
    if (this.#room.full) return client.reply(busy, id)
    if (this.#room.stalled && (this.isOwner || !isUrgent(command, this.view, this.#deps.clock())))
      return client.reply(unavailable, id)
    if (isQuestion(command)) return void this.#questions.answer(client, this.view, command, id)
    const job = { type: 'command', subscriber: client.socket.id, member: client.member, command, id } as const
    this.#pushInTime(acting ? { ...job, ...acting } : job)
  }

  /** Casts anonymous ballots into the urn, or opens it. A dropped job gets no answer. */
  cast(job: CastJob | OpenJob): void {
    if (!this.#room.draining && !this.#room.full) this.#pushInTime(job)
  }

  #pushInTime(job: Job): void {
    const { nodes, clock } = this.#deps
    this.#room.push(nodes ? markInTime(job, this.view, clock) : job)
  }

  /** Syncs the view with `report`, which was requested when the room was at `revision`. */
  followSite({ site, fingerprint }: SiteReport, revision: number): void {
    this.#room.push({ type: 'site', site, fingerprint, revision })
  }

  /** Catches up if another node owns the meeting, whose record ends at line `end`. Rejects if the database fails. */
  async followRecord(end: number): Promise<void> {
    await this.#room.followRecord?.(end)
  }

  /** The screens that show the meeting, each with its key. */
  get screens(): readonly (readonly [Client, string])[] {
    return this.#screens.keys
  }

  /** Rechecks a screen against its key's current `credential`. */
  followScreen(client: Client, credential: Credential | null): void {
    this.#screens.follow(client, credential, this.view)
  }

  /** Queues a check for due work. */
  wake(): void {
    this.#room.wake()
  }

  /** Stops accepting commands, and resolves when all queued work has been done and sent. */
  async drain(): Promise<void> {
    await this.#room.drain()
  }

  /** Closes the room and all connections, without a disconnect message. `plenum.v1` clients get `code`. */
  close(code: number): void {
    this.#room.close()
    const { subscribers, waiting } = this.#replica.close()
    for (const client of [...waiting, ...subscribers]) client.close(code)
  }

  joined(client: Client, arrival: string): void {
    if (this.view && hidesConnections(this.view)) return
    const { member, ending, socket } = client
    const { remote: address, request } = socket
    this.#deps.log({ level: 'info', event: 'entered', meeting: this.id, member, address, request, arrival })
    // The connection ended while the join was being committed.
    if (ending !== null) this.#logEnd(client, ending)
  }

  dismissed(client: Client, word: DisconnectWord | null): void {
    this.#screens.ended(client)
    if (client.ending === null) this.#logEnd(client, word ?? 'dismissed')
    if (word) client.disconnect(word, this.#deps.zone().utcOffset)
    else client.close()
  }

  #logEnd({ member, socket }: Client, how: string): void {
    if (this.view && hidesLosses(this.view, this.#deps.clock())) return
    const { remote: address, request } = socket
    this.#deps.log({ level: 'info', event: 'ended', meeting: this.id, member, address, request, how })
  }

  #hooks(): RoomHooks<Meeting, Job, Write, Committed, Fact, Answer> {
    const { log, metrics, onFenced, onIdle } = this.#deps
    const meeting = this.id
    return {
      answer: (answers) => this.#answer(answers),
      absent: (jobs) => this.#refuseJoins(jobs, disconnects.notAllowed),
      refused: (jobs, error) => {
        this.#refuseJoins(jobs, disconnects.refused)
        this.#giveUp(jobs, refusedAs(explain(error)))
      },
      // Joining clients are disconnected, and their pages retry.
      unavailable: (jobs) => this.#giveUp(jobs, unavailable),
      dropped: (jobs) => {
        for (const job of jobs) if (isJoin(job)) this.#replica.forget(job.subscriber)?.close()
      },
      committed: (milliseconds, write, { lines }) =>
        // The metrics must not reveal when secret ballots arrive.
        write.ballot?.put ||
        metrics.committed(milliseconds, { lines: lines.length, votes: write.votes?.cast.length ?? 0 }),
      published: (facts) => {
        for (const fact of facts) {
          if (fact.type === 'stateChanged')
            log({ level: 'info', event: 'stateChanged', meeting, state: fact.state })
          if (fact.type === 'banned') this.#screens.banned(fact.members)
        }
      },
      databaseFailed: () => metrics.databaseFailed(),
      notStored: (error) => this.#logRefused(error),
      invalidated(error) {
        const reason = error instanceof Conflict ? error.message : describeError(error)
        log({ level: 'warn', event: 'viewDistrusted', meeting, reason })
      },
      reloaded: () => log({ level: 'info', event: 'viewReadAnew', meeting }),
      fenced: onFenced,
      idle: () => {
        if (this.#replica.subscribers.size > 0 || (this.view?.attendees.size ?? 0) > 0) return
        this.#room.close()
        onIdle()
      },
      failed: (error) => this.#fail(error),
    }
  }

  /** Sends answers after the facts, so that a line arrives before its acknowledgement. */
  #answer(answers: readonly Answer[]): void {
    for (const answer of answers) {
      if (answer.type === 'cast') {
        answer.job.settled?.(answer.results)
        continue
      }
      if (!('subscriber' in answer.job)) continue
      const { subscriber } = answer.job
      switch (answer.type) {
        case 'done':
          this.#replica.subscribers.get(subscriber)?.acknowledge(answer.id)
          break
        case 'rejected':
          this.#replica.subscribers.get(subscriber)?.reply(answer.rejection, answer.job.id)
          break
        case 'shown':
          this.#show(answer.job)
          break
        case 'refused':
          this.#refuseJoins([answer.job], answer.text)
          break
        case 'dropped':
          this.#replica.forget(subscriber)
          break
      }
    }
  }

  #show({ subscriber }: ScreenJob): void {
    const client = this.#replica.forget(subscriber)
    const { view } = this
    if (!client || !view) return
    this.#screens.begun(client)
    this.#replica.subscribe(client, view.lastLine.id)
    const frames = greetScreen(this.#server, view, client.format, this.#deps.clock(), client.wantsChanges)
    client.socket.allowBacklog(frames.reduce((sum, { length }) => sum + length, 0))
    client.socket.write(frames)
    if (client.booth !== undefined) client.socket.write(greetBooth(view))
    client.joined('screen')
  }

  #refuseJoins(jobs: readonly Job[], text: DisconnectWord): void {
    for (const job of jobs) {
      const client = isJoin(job) ? this.#replica.forget(job.subscriber) : undefined
      if (client?.open) this.#refuse(client, text)
    }
  }

  #refuse(client: Client, reason: DisconnectWord): void {
    const { remote: address, request } = client.socket
    this.#deps.log({ level: 'info', event: 'refused', meeting: this.id, address, request, reason })
    client.disconnect(reason, this.#deps.zone().utcOffset)
  }

  /** Fails jobs that were not done. */
  #giveUp(jobs: readonly Job[], rejection: Rejection): void {
    for (const job of jobs) {
      if (isJoin(job)) this.#replica.forget(job.subscriber)?.close()
      if (job.type === 'ended') this.#replica.end(job.subscriber, null)
      if (job.type !== 'command') continue
      const client = this.#replica.subscribers.get(job.subscriber)
      if (client?.open) client.reply(rejection, job.id)
    }
  }

  #readFailed(client: Client, error: unknown): void {
    this.#logFailedRead(error)
    if (!isRefused(error) || !client.open) return
    this.#replica.flush()
    this.#refuse(client, disconnects.refused)
  }

  #logFailedRead(error: unknown): void {
    if (!this.#readsFail)
      this.#deps.log({ level: 'warn', event: 'readFailed', meeting: this.id, error: describeError(error) })
    this.#readsFail = true
  }

  #logRefused(error: unknown): void {
    const { log, metrics } = this.#deps
    if (isSchemaFault(error)) metrics.databaseFailed()
    const count = this.#refusals.record()
    if (count === null) return
    const told = { level: 'warn', event: 'notStored', meeting: this.id, count } as const
    log({ ...told, error: describeError(error), ...whereRefused(error) })
  }

  #fail(error: unknown): void {
    this.#deps.log({ level: 'error', event: 'roomFailed', meeting: this.id, error: stackOf(error) })
    this.close(closeCodes.forNow)
    this.#deps.onFailed()
  }
}
