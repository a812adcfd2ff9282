import { randomId } from '../kit/id.ts'
import type { Obstacle } from '../kit/lookout.ts'
import { emptyLog, linesAfter } from '../kit/talk/log.ts'
import type { DayOf, LogLine } from '../kit/talk/log.ts'
import * as commandQueue from '../kit/talk/command-queue.ts'
import type { Entry, CommandQueue } from '../kit/talk/command-queue.ts'
import { extended, look } from '../kit/talk/reading.ts'
import type { Reading } from '../kit/talk/reading.ts'
import type { Vault } from '../kit/vault.ts'
import { addLines } from './lines.ts'
import type { Ending, Line, State } from './module/api.ts'
import { ChatConnection, type MessageCommand } from './module/connection.ts'

/** A permanently refused line. `text` is the server's error. */
export type Refusal = { key: string; text: string; message: string }

export type Talk = Reading & {
  phase: 'connecting' | 'in' | 'waiting' | 'refused'
  user: string | null
  queue: CommandQueue<MessageCommand>
  refusals: readonly Refusal[]
  /** The server's latest error that was not about a line. */
  error: string | null
  /** Why it does not reconnect, if so. */
  ending: Ending | null
  /** What keeps the websocket from opening, if that is known. */
  obstacle: Obstacle | null
  /** Whether the history is complete, so that further lines are new. */
  live: boolean
}

/** The maximum number of lines kept on the page. */
const maxLines = 5000

const names = { queue: 'outbox', refusals: 'refused', seen: 'seen' }

/** The per-tab state of an entry. Other tabs send it on their own connections. */
type OfTab = Pick<Entry<MessageCommand>, 'onWire' | 'waitUntil' | 'tries'>

/** What the page adds to the module's connection: the lines received, and an outbox that its tabs share. */
export class ChatClient {
  talk: Talk
  readonly #vault: Vault
  readonly #dayOf: DayOf
  readonly #changed: (talk: Talk, news: readonly LogLine[]) => void
  readonly #connection: ChatConnection
  /** The entries that this tab sends: its own and those it found on joining. Every tab shows all pending entries. */
  readonly #own = new Map<string, OfTab>()
  /** Lines that arrived in this turn, to be rendered together. */
  #arrived: Line[] = []
  #showing = false

  /** `changed` is called on each change, with the new lines. */
  constructor(
    { page, key, vault, dayOf }: { page: URL; key: string; vault: Vault; dayOf: DayOf },
    changed: (talk: Talk, news: readonly LogLine[]) => void,
  ) {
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
      ending: null,
      obstacle: null,
      live: false,
    }
    const ownQueue = (): CommandQueue<MessageCommand> => this.talk.queue.filter(({ id }) => this.#own.has(id))
    this.#connection = new ChatConnection(
      { url: new URL('ws/chat', page).href.replace(/^http/, 'ws'), key },
      {
        outbox: {
          get queue() {
            return ownQueue()
          },
          change: (by) => this.#change(by),
          settle: (id, refusal) => this.#settle(id, refusal?.message),
        },
        changed: (state) => this.#follow(state),
        heard: (line) => this.#heard(line),
        complained: (error) => this.#update({ error }),
        obstructed: (obstacle) => this.#update({ obstacle }),
      },
    )
  }

  start(): void {
    this.#connection.start()
    this.#vault.watch(names.queue, () => this.#update({ queue: this.#queue() }))
    this.#vault.watch(names.refusals, () => this.#update({ refusals: this.#refusals() }))
  }

  retryNow(): void {
    this.#connection.retryNow()
  }

  say(message: string): void {
    const id = randomId()
    this.#own.set(id, commandQueue.untried)
    this.#change((queue) =>
      commandQueue.enqueue(queue, id, { type: 'message', message }, this.#connection.now),
    )
    this.#connection.sendDue()
  }

  /** Sends an entry that was waiting for confirmation. It keeps its id, so it is posted only once. */
  sendAnyway(id: string): void {
    this.#own.set(id, commandQueue.untried)
    this.#change((queue) => commandQueue.resubmitted(queue, id, id, this.#connection.now))
    this.#connection.sendDue()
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

  #follow(state: State): void {
    this.#show()
    if (state.phase === 'ended') this.#update({ phase: 'refused', ending: state.ending })
    else if (state.phase !== 'online') this.#update({ phase: state.phase, live: false })
    else if (state.isLive) this.#update({ live: true })
    else {
      for (const { id } of this.talk.queue) if (!this.#own.has(id)) this.#own.set(id, commandQueue.untried)
      this.#update({ phase: 'in', user: state.user, error: null })
    }
  }

  #heard(line: Line): void {
    this.#arrived.push(line)
    // A long history arrives as thousands of frames, but is rendered only a few times.
    if (!this.#showing) setTimeout(() => this.#show(), 30)
    this.#showing = true
  }

  /** `text` is the server's refusal. */
  #settle(id: string, text: string | undefined): void {
    // The line has already arrived. Show it just as its pending entry disappears.
    this.#show()
    // It may have been discarded meanwhile.
    const entry = this.talk.queue.find((one) => one.id === id)
    if (entry && text !== undefined)
      this.#keepRefusals([...this.#refusals(), { key: id, text, message: entry.command.message }])
    this.discard(id)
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

  #queue(): CommandQueue<MessageCommand> {
    return this.#vault
      .read<CommandQueue<MessageCommand>>(names.queue, [])
      .map((entry) => ({ ...entry, ...(this.#own.get(entry.id) ?? commandQueue.untried) }))
  }

  /** Stores the queue before showing it, so that it survives a reload. Other tabs may have changed it meanwhile. */
  #change(change: (queue: CommandQueue<MessageCommand>) => CommandQueue<MessageCommand>): void {
    const before = this.#queue()
    const queue = change(before)
    for (const { id, onWire, waitUntil, tries } of queue)
      if (this.#own.has(id)) this.#own.set(id, { onWire, waitUntil, tries })
    if (queue.length > 0 || before.length > 0) this.#vault.write(names.queue, queue.length > 0 ? queue : null)
    this.#update({ queue: this.#queue() })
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
