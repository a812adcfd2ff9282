import { steadyNow } from '../kit/clock.ts'
import { randomId } from '../kit/id.ts'
import { Socket } from '../kit/socket.ts'
import type { Vault } from '../kit/vault.ts'
import * as commandQueue from '../kit/talk/command-queue.ts'
import { type DayOf, firstId } from '../kit/talk/log.ts'
import { look } from '../kit/talk/reading.ts'
import { type CommandQueue, furtherVote } from './command-queue.ts'
import { entryQuery, leavingCode, lostCode, retryDelay, subprotocol } from './protocol.ts'
import type { Command, Frame } from './protocol.ts'
import * as states from './state.ts'
import type { Refusal, State } from './state.ts'

/** The interval for checking whether delayed commands can be sent. */
const lookEveryMs = 1000
/** How often a latecomer's page asks whether it has been let in. */
const knockEveryMs = 3000
/** History is rendered once no further page has arrived for this long. */
const historyPauseMs = 200
/**
 * Earlier lines are delayed this long after the reader has scrolled: on a phone each page of them costs several frames.
 */
const browsePauseMs = 300

/**
 * The page's side of a meeting: one websocket at a time, the state, and the command queue. Views are notified once per
 * animation frame, however many messages arrive.
 */
export class MeetingClient {
  state: State
  /** Called if the meeting turns out to be a vote without a sitting. */
  onLongVote: (() => void) | undefined
  /** Called for each command and each new connection, before the server can hear of it. */
  onSending: (() => void) | undefined
  readonly #address: string
  readonly #vault: Vault
  readonly #dayOf: DayOf
  readonly #watchers = new Set<(state: State, before: State) => void>()
  #shown: State
  readonly #socket: Socket
  #knock: ReturnType<typeof setTimeout> | undefined
  #flush: ReturnType<typeof setTimeout> | undefined
  #frames: Frame[] = []
  #isDrawing = false
  #isHeld = false
  /** All times in this class use the monotonic clock. */
  #heardAt = 0
  /** The ids of requests on this connection that were sent only to get an answer. */
  readonly #probes = new Set<string>()
  /** Whether the monotonic clock may have stopped since the server's time was last received. */
  #mayHaveSlept = false
  /** The state whose queue and refusals were last saved to the vault. */
  #kept: State
  /** A token bucket that mirrors the server's rate limit. */
  #tokens = { left: 1, at: 0 }
  /**
   * The last request for earlier lines on this connection. It is repeated at `againAt`, if the server asked for a
   * retry.
   */
  #askedEarlier: { before: number; id: string; againAt: number } | null = null
  #browsedAt = -Infinity
  /** Whether this connection has told the server that the page is asleep. */
  #isAsleep = false
  /** The server's time at the first join since a person opened the page. */
  #since: number | null = null

  /** `address` is the websocket's address without its last segment. */
  constructor(address: string, vault: Vault, dayOf: DayOf) {
    this.#address = address
    this.#vault = vault
    this.#dayOf = dayOf
    this.#socket = new Socket({
      open: () => this.#open(),
      heard: (data) => this.#heard(String(data)),
      closed: (code) => this.#closed(code),
      ping: () => this.#ask(),
      awaits: () => commandQueue.isUnderWay(this.state.queue),
      woke: () => (this.#mayHaveSlept = true),
      lostCode,
      lookout: { address: `${address}/0`, found: (obstacle) => this.#update({ ...this.state, obstacle }) },
    })
    const { queue, refusals } = this.#stored()
    const seen = vault.read<number | null>('seen', null)
    this.state = states.firstState({ queue, refusals, seen, looking: false })
    this.#shown = this.state
    this.#kept = this.state
  }

  /** Returns a function that leaves the meeting for good, for a page that goes on without it. */
  start(): () => void {
    this.#socket.start()
    const timer = setInterval(() => this.#sendDue(), lookEveryMs)
    const tellSleep = (): void => this.#tellSleep()
    document.addEventListener('visibilitychange', tellSleep)
    return () => {
      clearInterval(timer)
      document.removeEventListener('visibilitychange', tellSleep)
      this.leave()
      this.#socket.end()
    }
  }

  /** Shows nothing until `release`, so that views which are not there yet miss no change. */
  hold(): void {
    this.#isHeld = true
  }

  release(): void {
    this.#isHeld = false
    this.#draw()
  }

  /** Calls back with each new state that should be shown. */
  watch(watcher: (state: State, before: State) => void): void {
    this.#watchers.add(watcher)
  }

  /** Sends a command now, or when the server is reachable again. The booth says `as` whom it acts. A refusal ends its `press`. */
  give(command: Command & { as?: number }, id = randomId(), press?: string): string {
    this.#update(states.command(this.state, id, askingFirst(command), steadyNow(), press))
    this.onSending?.()
    this.#sendDue()
    // The form that gave it closes at once. Until the next frame, what was stored before would look like its result.
    this.#show()
    return id
  }

  /** Sends a command that was waiting for the user's confirmation. */
  sendAnyway(id: string): void {
    const queue = commandQueue.resubmitted(
      this.state.queue,
      id,
      randomId(),
      states.momentAt(this.state, steadyNow()),
    )
    this.#update({ ...this.state, queue })
    this.#sendDue()
  }

  discard(id: string): void {
    this.#update({ ...this.state, queue: commandQueue.answered(this.state.queue, id) })
  }

  /** Gives a command again in spite of votes in advance. It keeps its id, for which its form waits. */
  confirm({ key, command }: Refusal): void {
    const known = command && { ...command, advanceKnown: true }
    if (known) this.#update(states.command(this.state, key, known, steadyNow()))
    this.dismissRefusal(key)
    this.#sendDue()
  }

  decline({ key }: Refusal): void {
    const refusals = this.state.refusals.map((one): Refusal =>
      one.key === key ? { ...one, isDeclined: true } : one,
    )
    this.#update({ ...this.state, refusals })
  }

  dismissRefusal(key: string): void {
    const refusals = this.state.refusals.filter((refusal) => refusal.key !== key)
    this.#update({ ...this.state, refusals })
  }

  /** Requests the absent members who have a key (admins only). The answer appears in the state. */
  askAbsent(): void {
    this.#ask({ type: 'absent' })
  }

  /** Searches attendees by name, because in a large meeting the page does not know them all. */
  askPresent(search: string): void {
    this.#ask({ type: 'present', search })
  }

  /** Searches by name among the assembly members whom a chair can select, or who can hold the user's proxy. */
  askMembers(search: string, type: 'members' | 'holders' | 'nominees' = 'members'): void {
    this.#ask({ type, search })
  }

  /** Requests those whose votes the question under way lacks (admins only). The answer appears in the state. */
  askMissing(): void {
    this.#ask({ type: 'missing' })
  }

  /** Requests those whose pages are asleep (admins only). The answer appears in the state. */
  askAsleep(): void {
    this.#ask({ type: 'asleep' })
  }

  /** Drops that answer once nobody renews it. */
  forgetAsleep(): void {
    this.#update({ ...this.state, asleep: null })
  }

  /** Looks a member up for an usher, by name or by the key on their card. The answer appears in the state. */
  askDoor(wanted: { search: string } | { key: string } | { online: true }): void {
    this.#ask({ type: 'door', ...wanted })
  }

  /** Sets whether the user is looking at the end of the log. */
  look(looking: boolean): void {
    this.#update(look(this.state, looking))
  }

  /** The reader is scrolling through the log. */
  browses(): void {
    this.#browsedAt = steadyNow()
  }

  /** Leaves the meeting. Unlike closing the page, this counts as a departure immediately. */
  leave(why?: readonly [words: string, more: string]): void {
    clearTimeout(this.#knock)
    this.#update({ ...this.state, phase: { type: 'left', why } })
    this.#socket.leave(leavingCode)
  }

  /** Tries to connect now, if it is waiting. */
  retryNow(): void {
    this.#socket.retryNow()
  }

  /** Rejoins after leaving or being disconnected, picking up whatever other tabs have stored meanwhile. */
  comeBack(): void {
    this.state = { ...this.state, ...this.#stored() }
    this.#kept = this.state
    this.#since = null
    this.#socket.restart()
  }

  #stored(): { queue: CommandQueue; refusals: readonly Refusal[] } {
    return {
      queue: commandQueue.lost(this.#vault.read<CommandQueue>('outbox', [])),
      refusals: this.#vault.read<readonly Refusal[]>('refused', []),
    }
  }

  #open(): WebSocket {
    clearTimeout(this.#knock)
    if (!states.isInLobby(this.state.phase))
      this.#update({ ...this.state, phase: { type: 'connecting', again: this.state.wasIn } })
    this.#probes.clear()
    this.#askedEarlier = null
    this.#isAsleep = false
    queueMicrotask(() => this.onSending?.())
    return new WebSocket(
      `${this.#address}/${this.state.log.last}?history=newest&crowd=brief&amendments=changes&${entryQuery(this.#since)}`,
      subprotocol,
    )
  }

  #heard(text: string): void {
    // After leaving, ignore all frames, even the rest of a greeting.
    if (this.state.phase.type === 'left') return
    this.#heardAt = steadyNow()
    const frame = JSON.parse(text) as Frame
    if (frame.type === 'longvote') this.onLongVote?.()
    this.#frames.push(frame)
    // A hidden page gets no animation frames, and its timers fire rarely.
    if (document.visibilityState === 'hidden') this.#flush ??= setTimeout(() => this.#take(), 200)
    else if (frame.type === 'messages' && this.state.phase.type === 'in') {
      // More pages of history may follow immediately, and rendering each of them would delay the newest lines.
      clearTimeout(this.#flush)
      this.#flush = setTimeout(() => this.#take(), historyPauseMs)
    } else this.#draw()
  }

  #take(): void {
    clearTimeout(this.#flush)
    this.#flush = undefined
    const frames = this.#frames
    if (frames.length === 0) return
    this.#frames = []
    let { state } = this
    for (const frame of frames) {
      if (frame.type === 'error' && frame.again && this.#askedEarlier?.id === (frame.id ?? ''))
        this.#askedEarlier.againAt = this.#heardAt + lookEveryMs
      if (frame.type === 'error' && frame.id !== undefined && this.#probes.delete(frame.id)) continue
      if (frame.type === 'ack' && this.#probes.delete(frame.data.id)) {
        if (this.#mayHaveSlept) state = states.afterWake(state, this.#heardAt, frame.data.now)
        this.#mayHaveSlept = false
        continue
      }
      if (frame.type === 'welcome') this.#since ??= frame.data.now
      state = states.receive(state, frame, this.#heardAt, this.#dayOf)
    }
    if (state.phase.type === 'in' && this.state.phase.type !== 'in') {
      this.#socket.joined()
      this.#tokens = { left: state.limits.burst - 2, at: steadyNow() }
    }
    this.#update(state)
    this.#tellSleep()
    this.#sendDue()
  }

  /** A phone that is locked, or shows something else, may stop the page at any moment, and still answers pings. */
  #tellSleep(): void {
    const asleep = document.visibilityState === 'hidden'
    if (asleep === this.#isAsleep || this.state.phase.type !== 'in') return
    // A hidden page sends its ballots, so the frame would tell whose they are.
    if (this.state.poll?.phase === 'urn') return
    this.#isAsleep = asleep
    this.#ask({ type: 'sleep', asleep })
  }

  #closed(code: number): void {
    this.#take()
    const wait = retryDelay(this.#socket.failures, Math.random)
    this.#update(states.disconnected(this.state, code, steadyNow() + wait, !navigator.onLine))
    if (this.state.phase.type === 'waiting') this.#socket.retry(wait)
    if (states.isInLobby(this.state.phase)) this.#knock = setTimeout(() => this.comeBack(), knockEveryMs)
  }

  /** Sends a request without side effects, by default an empty message, which the server acknowledges. */
  #ask(question: object = { type: 'message', message: '' }, id = randomId()): void {
    if (!this.#socket.isOpen) return
    this.#probes.add(id)
    this.#socket.say({ ...question, id })
  }

  #sendDue(): void {
    if (this.state.phase.type !== 'in' || !this.#socket.isOpen) return
    const now = steadyNow()
    const { burst, perSecond } = this.state.limits
    const isLimited = perSecond > 0
    const left = this.#tokens.left + ((now - this.#tokens.at) / 1000) * perSecond
    this.#tokens = { left: Math.min(burst - 2, left), at: now }
    const moment = states.momentAt(this.state, now)
    const next = commandQueue.due(this.state.queue, moment) ?? furtherVote(this.state.queue)
    // Half of the burst is reserved for the user's actions.
    if (!next && (!isLimited || this.#tokens.left > burst / 2)) this.#askEarlier(now)
    if (!next || (isLimited && this.#tokens.left < 1)) return
    this.#tokens.left--
    this.#socket.say({ ...next.command, id: next.id })
    this.#update({ ...this.state, queue: commandQueue.sent(this.state.queue, next.id, moment) })
    if (next.command.type === 'vote') this.#sendDue()
  }

  /**
   * Fetches the rest of the record: search and print need it, and a secret vote needs the lines with its keys. It
   * arrives one page at a time, so that a poll never waits behind more than one.
   */
  #askEarlier(now: number): void {
    const before = firstId(this.state.log)
    const asked = this.#askedEarlier
    if (!this.state.hasEarlier || now - this.#browsedAt < browsePauseMs) return
    if (asked?.before === before && now < asked.againAt) return
    this.#askedEarlier = { before, id: randomId(), againAt: Infinity }
    this.#tokens.left--
    this.#ask({ type: 'earlier', before }, this.#askedEarlier.id)
  }

  #update(state: State): void {
    this.state = state
    // Store before sending or rendering, so that typed text is never lost.
    if (state.phase.type !== 'ended') {
      const kept = this.#kept
      this.#kept = state
      if (state.queue !== kept.queue) this.#vault.write('outbox', state.queue.length > 0 ? state.queue : null)
      if (state.refusals !== kept.refusals) {
        const written = state.refusals.filter(({ command }) => states.isWritten(command))
        this.#vault.write('refused', written.length > 0 ? written : null)
      }
    }
    if (document.visibilityState === 'hidden') this.#show()
    else this.#draw()
  }

  #draw(): void {
    if (this.#isDrawing || this.#isHeld) return
    this.#isDrawing = true
    requestAnimationFrame(() => {
      this.#isDrawing = false
      this.#take()
      this.#show()
    })
    // If the page has become hidden, no animation frame will come.
    setTimeout(() => {
      if (!this.#isDrawing || document.visibilityState !== 'hidden') return
      this.#isDrawing = false
      this.#take()
      this.#show()
    }, 300)
  }

  #show(): void {
    const before = this.#shown
    if (before === this.state || this.#isHeld) return
    this.#shown = this.state
    if (this.state.log.last !== before.log.last || this.state.looking !== before.looking) this.#keepSeen()
    for (const watcher of this.#watchers) watcher(this.state, before)
  }

  #keepSeen(): void {
    const { looking, log, seen } = this.state
    this.#vault.write('seen', looking ? log.last : seen)
  }
}

/** These change nothing that was asked in advance, or say for themselves whether to ask. */
const neverAsking = new Set<Command['type']>(['message', 'vote', 'open', 'unopen', 'finish'])

/** Has the server refuse a command that concerns votes in advance, so that the page can ask first. */
function askingFirst(command: Command): Command & { advanceKnown?: boolean } {
  return neverAsking.has(command.type) ? command : { advanceKnown: false, ...command }
}
