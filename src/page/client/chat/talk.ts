import { steadyNow } from '../kit/clock.ts'
import { randomId } from '../kit/id.ts'
import type { Obstacle } from '../kit/lookout.ts'
import { Socket } from '../kit/socket.ts'
import { emptyLog, linesAfter } from '../kit/talk/log.ts'
import type { DayOf, LogLine } from '../kit/talk/log.ts'
import * as commandQueue from '../kit/talk/command-queue.ts'
import type { Entry, Moment, CommandQueue } from '../kit/talk/command-queue.ts'
import { extended, look } from '../kit/talk/reading.ts'
import type { Reading } from '../kit/talk/reading.ts'
import type { Vault } from '../kit/vault.ts'
import { addLines } from './lines.ts'
import type { Line } from './lines.ts'

/** A message that the server has not acknowledged yet. */
export type MessageCommand = { type: 'message'; message: string }

/** A permanently refused line. `text` is the server's error. */
export type Refusal = { key: string; text: string; message: string }

export type Talk = Reading & {
  phase: 'connecting' | 'in' | 'waiting' | 'refused'
  user: string | null
  queue: CommandQueue<MessageCommand>
  refusals: readonly Refusal[]
  /** The server's latest error that was not about a line. */
  error: string | null
  /** The final close code, or 0 if there is none yet. */
  code: number
  /** What keeps the websocket from opening, if that is known. */
  obstacle: Obstacle | null
  /** Whether the history is complete, so that further lines are new. */
  live: boolean
}

type Frame = Partial<Omit<Line, 'id'>> & {
  /** A line's number or, in a refusal, the id that the page gave its message. */
  id?: number | string
  authenticated?: boolean
  /** The server's current time. */
  now?: number
  ack?: string
  live?: boolean
  error?: string
  again?: boolean
}

const firstLines = 500
/** The maximum number of lines kept on the page. */
const maxLines = 5000
/** The page does not reconnect after these close codes (docs/clients/chat.md). */
export const badRequestCode = 4400
export const refusedCode = 4500
const finalCodes = [badRequestCode, 4401, refusedCode]
/** Nobody expects a message to be posted after a longer wait. The server can detect duplicates for days. */
const freshFor = (): number => 3_600_000
const lookEveryMs = 1000

const names = { queue: 'outbox', refusals: 'refused', seen: 'seen' }

/** The per-tab state of an entry. Other tabs send it on their own connections. */
type OfTab = Pick<Entry<MessageCommand>, 'onWire' | 'waitUntil' | 'tries'>

/** The page's chat client: one websocket at a time, and the lines received. */
export class ChatClient {
  talk: Talk
  readonly #address: URL
  readonly #vault: Vault
  readonly #dayOf: DayOf
  readonly #changed: (talk: Talk, news: readonly LogLine[]) => void
  readonly #socket: Socket
  /** The entries that this tab sends: its own and those it found on joining. Every tab shows all pending entries. */
  readonly #own = new Map<string, OfTab>()
  /** The server clock's lead over the page's. It is null after a sleep, during which the page's clock may stop. */
  #ahead: number | null = null
  /** Lines that arrived in this turn, to be rendered together. */
  #arrived: Line[] = []
  #showing = false

  /** `changed` is called on each change, with the new lines. */
  constructor(
    { page, key, vault, dayOf }: { page: URL; key: string; vault: Vault; dayOf: DayOf },
    changed: (talk: Talk, news: readonly LogLine[]) => void,
  ) {
    this.#address = new URL('ws/chat', page)
    this.#address.protocol = page.protocol.replace('http', 'ws')
    this.#address.search = new URLSearchParams({ session_key: key, ids: '1' }).toString()
    this.#vault = vault
    this.#dayOf = dayOf
    this.#changed = changed
    // An entry's age is unknown if the page that wrote it did not know the server's time.
    const left = vault.read<CommandQueue<MessageCommand>>(names.queue, [])
    if (left.length > 0)
      vault.write(
        names.queue,
        left.map((entry) => ({ ...entry, asks: entry.asks || entry.madeAt === null })),
      )
    this.talk = {
      phase: 'connecting',
      user: null,
      log: emptyLog,
      seen: vault.read<number | null>(names.seen, null),
      looking: false,
      unseen: 0,
      queue: this.#queue(),
      refusals: this.#refusals(),
      error: null,
      code: 0,
      obstacle: null,
      live: false,
    }
    this.#socket = new Socket({
      open: () => this.#open(),
      heard: (data) => this.#heard(JSON.parse(String(data)) as Frame),
      closed: (code) => this.#closed(code),
      ping: () => this.#socket.say({ ping: true }),
      awaits: () => commandQueue.isUnderWay(this.talk.queue),
      woke: () => (this.#ahead = null),
      // That request does not need the key.
      lookout: {
        address: new URL(this.#address.pathname, this.#address).href,
        found: (obstacle) => this.#update({ obstacle }),
      },
    })
  }

  start(): void {
    this.#socket.start()
    this.#vault.watch(names.queue, () => this.#update({ queue: this.#queue() }))
    this.#vault.watch(names.refusals, () => this.#update({ refusals: this.#refusals() }))
    setInterval(() => this.#sendDue(), lookEveryMs)
  }

  retryNow(): void {
    this.#socket.retryNow()
  }

  say(message: string): void {
    const id = randomId()
    this.#own.set(id, commandQueue.untried)
    this.#change((queue) => commandQueue.enqueue(queue, id, { type: 'message', message }, this.#now()))
    this.#sendDue()
  }

  /** Sends an entry that was waiting for confirmation. It keeps its id, so it is posted only once. */
  sendAnyway(id: string): void {
    this.#own.set(id, commandQueue.untried)
    this.#change((queue) => commandQueue.resubmitted(queue, id, id, this.#now()))
    this.#sendDue()
  }

  discard(id: string): void {
    this.#change((queue) => commandQueue.answered(queue, id))
  }

  dismissRefusal(key: string): void {
    this.#keepRefusals(this.#refusals().filter((refusal) => refusal.key !== key))
  }

  /** Sets whether the user is looking at the end of the log. */
  look(looking: boolean): void {
    if (looking === this.talk.looking) return
    this.#update(look(this.talk, looking))
  }

  #now(): Moment {
    const steady = steadyNow()
    return { steady, server: this.#ahead === null ? null : steady + this.#ahead }
  }

  #open(): WebSocket {
    this.#update({ phase: 'connecting' })
    const address = new URL(this.#address)
    const { last } = this.talk.log
    if (last > 0) address.searchParams.set('after', String(last))
    else address.searchParams.set('limit', String(firstLines))
    return new WebSocket(address)
  }

  #heard({ authenticated, now, ack, live, error, again, id, time = '', user = '', message }: Frame): void {
    if (now !== undefined) this.#ahead = now - steadyNow()
    if (authenticated) this.#joined(user)
    else if (ack !== undefined) {
      // The line has already arrived. Show it just as its pending entry disappears.
      this.#show()
      this.discard(ack)
      this.#sendDue()
    } else if (live) {
      this.#show()
      this.#update({ live: true })
    } else if (error !== undefined) this.#refused(typeof id === 'string' ? id : null, error, again)
    else if (typeof id === 'number' && message !== undefined) {
      this.#arrived.push({ id, time, user, message })
      // A long history arrives as thousands of frames, but is rendered only a few times.
      if (!this.#showing) setTimeout(() => this.#show(), 30)
      this.#showing = true
    }
  }

  #joined(user: string): void {
    this.#socket.joined()
    this.#change((queue) => commandQueue.joined(queue, this.#now(), freshFor), {
      phase: 'in',
      user,
      error: null,
    })
    for (const { id } of this.talk.queue) if (!this.#own.has(id)) this.#own.set(id, commandQueue.untried)
    this.#sendDue()
  }

  #refused(id: string | null, text: string, again = false): void {
    if (id === null) return this.#update({ error: text })
    const entry = this.talk.queue.find((one) => one.id === id)
    // It was discarded meanwhile.
    if (!entry) return
    if (again) this.#change((queue) => commandQueue.again(queue, id, this.#now(), freshFor))
    else {
      const refusal = { key: id, text, message: entry.command.message }
      this.#keepRefusals([...this.#refusals(), refusal])
      this.discard(id)
    }
    this.#sendDue()
  }

  #sendDue(): void {
    if (this.talk.phase !== 'in' || !this.#socket.isOpen) return
    const now = this.#now()
    const next = commandQueue.due(
      this.talk.queue.filter(({ id }) => this.#own.has(id)),
      now,
    )
    if (!next) return
    this.#socket.say({ message: next.command.message, id: next.id })
    this.#change((queue) => commandQueue.sent(queue, next.id, now))
  }

  #show(): void {
    this.#showing = false
    const before = this.talk.log
    const arrived = this.#arrived
    this.#arrived = []
    const log = addLines(before, arrived, maxLines, this.#dayOf)
    if (log === before) return
    const others = ({ from }: LogLine): boolean => from !== this.talk.user
    this.#update(extended(this.talk, log, others), linesAfter(log, before.last))
  }

  #closed(code: number): void {
    this.#show()
    // Entries in flight are resent; the server ignores duplicates.
    this.#change((queue) => commandQueue.lost(queue))
    if (finalCodes.includes(code)) return this.#update({ phase: 'refused', code })
    this.#socket.retry()
    this.#update({ phase: 'waiting', live: false })
  }

  #queue(): CommandQueue<MessageCommand> {
    return this.#vault
      .read<CommandQueue<MessageCommand>>(names.queue, [])
      .map((entry) => ({ ...entry, ...(this.#own.get(entry.id) ?? commandQueue.untried) }))
  }

  /** Stores the queue before showing it, so that it survives a reload. Other tabs may have changed it meanwhile. */
  #change(
    change: (queue: CommandQueue<MessageCommand>) => CommandQueue<MessageCommand>,
    more: Partial<Talk> = {},
  ): void {
    const before = this.#queue()
    const queue = change(before)
    for (const { id, onWire, waitUntil, tries } of queue)
      if (this.#own.has(id)) this.#own.set(id, { onWire, waitUntil, tries })
    if (queue.length > 0 || before.length > 0) this.#vault.write(names.queue, queue.length > 0 ? queue : null)
    this.#update({ ...more, queue: this.#queue() })
  }

  #refusals(): readonly Refusal[] {
    return this.#vault.read<readonly Refusal[]>(names.refusals, [])
  }

  #keepRefusals(refusals: readonly Refusal[]): void {
    this.#vault.write(names.refusals, refusals.length > 0 ? refusals : null)
    this.#update({ refusals: this.#refusals() })
  }

  #update(change: Partial<Talk>, news: readonly LogLine[] = []): void {
    const before = this.talk
    this.talk = { ...before, ...change }
    const { looking, log, seen } = this.talk
    if (log !== before.log || looking !== before.looking)
      this.#vault.write(names.seen, looking ? log.last : seen)
    this.#changed(this.talk, news)
  }
}
