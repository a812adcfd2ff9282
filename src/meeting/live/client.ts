import type { MemberId } from '../model/member.ts'
import { textOf } from '../../edge/sockets/frame.ts'
import type { Metrics } from '../../edge/metrics/metrics.ts'
import { hashOf } from '../../edge/tokens/secret.ts'
import type { Ending, Socket, SocketHandlers } from '../../edge/sockets/socket.ts'
import { EarlyQueue } from '../../hub/early-queue.ts'
import { burst, RateLimit } from '../../hub/rate.ts'
import { isRejection, type Rejection } from '../../hub/rejection.ts'
import { withPage } from '../parts/ballot/state.ts'
import type { Listening } from '../../hub/telling.ts'
import type { Format } from '../../hub/subscriber.ts'
import { closeCodeOf, closeCodes, type DisconnectWord, toldText } from '../model/disconnects.ts'
import type { Audience } from '../model/telling.ts'
import {
  ackFrame,
  disconnectFrame,
  errorFrame,
  parseRequest,
  type Question,
  type Request,
  subprotocol,
} from '../commands/protocol.ts'
import type { PageEntry } from '../model/facts.ts'
import type { Command, V1Command } from '../commands/commands.ts'
import { refuse } from '../model/rejections.ts'

export type ClientDeps = { ratePerSecond: () => number; clock: () => number; metrics: Metrics }

/** What a client needs of the room that it is in, or about to join. */
export type ClientRoom = {
  /** Fields that a command has here without being given them. */
  implied?: object
  /** `id`: the command's id, if the client wants an answer. `as`: the member for whom a booth gives it. */
  command: (client: Client, command: Command | V1Command | Question, id: string | null, as?: MemberId) => void
  /** Sends the client a frame, in order with the room's broadcasts. */
  send: (client: Client, frame: Buffer) => void
  ended: (client: Client, how: Ending) => void
  joined: (client: Client, arrival: string) => void
  /** The room has removed the client, with a disconnect message or silently. */
  dismissed: (client: Client, word: DisconnectWord | null) => void
}

/** The options given in a connection's URL. */
export type Visit = {
  screenKey?: string
  isBooth?: boolean
  page?: string | null
  wantsNewestFirst?: boolean
  wantsBrief?: boolean
  wantsChanges?: boolean
  entry?: PageEntry | undefined
  openedAt?: number
}

const maxEarlyLength = 64 * 1024
const tooFast = refuse('tooFast')
const notText = refuse('notText')

/**
 * One connection at the meeting door, from the upgrade to its end. Frames sent before it has joined are queued, and
 * never parsed if it does not join.
 */
export class Client implements SocketHandlers, Listening<Audience, DisconnectWord> {
  readonly socket: Socket
  readonly format: Format
  /** Whether it is a display that shows the meeting without attending. */
  readonly isScreen: boolean
  /** The member key that a screen uses; '' for other clients. Never show or log it. */
  readonly screenKey: string
  /** Set if the screen is the booth, which has a key of its own: the hash of that. */
  readonly booth: string | undefined
  /**
   * Whether its history starts with the newest lines. Once it has joined, it gets every line that it misses.
   */
  wantsNewestFirst: boolean
  /** Whether in a crowd it does without the lines that list voters and proxies. */
  readonly wantsBrief: boolean
  readonly wantsChanges: boolean
  readonly entry: PageEntry | undefined
  readonly openedAt: number | undefined
  /** Whether its page has said that it is hidden. */
  isAsleep = false
  behind: number | null = null
  audiences: readonly Audience[] = []
  /** How the connection ended; null while it has not. */
  ending: Ending | null = null
  readonly #deps: ClientDeps
  /** The address of the member's own page, with the key; null if unknown or not needed. Never log it. */
  readonly #page: string | null
  /** Created with the first command: most people only listen. */
  #rate: RateLimit | null = null
  /** Unparsed frames received before joining; null afterwards. */
  #early: EarlyQueue<string | null> | null = new EarlyQueue(maxEarlyLength)
  #room: ClientRoom | null = null
  #who: { member: MemberId; first: number } = { member: -1, first: 0 }
  #onDecided: (() => void) | null = null
  #open = true

  constructor(
    socket: Socket,
    deps: ClientDeps,
    {
      screenKey = '',
      isBooth = false,
      page = null,
      wantsNewestFirst = false,
      wantsBrief = false,
      wantsChanges = false,
      entry,
      openedAt,
    }: Visit = {},
  ) {
    this.socket = socket
    this.format = socket.protocol === subprotocol ? 'v1' : 'stock'
    this.isScreen = screenKey !== ''
    this.screenKey = screenKey
    this.booth = isBooth ? hashOf(screenKey) : undefined
    this.wantsNewestFirst = wantsNewestFirst && this.format === 'v1'
    this.wantsBrief = wantsBrief && this.format === 'v1'
    this.wantsChanges = wantsChanges
    this.entry = this.format === 'v1' ? entry : undefined
    this.openedAt = openedAt
    this.#deps = deps
    this.#page = this.format === 'stock' ? page : null
  }

  /** False once the connection has ended or is being closed. */
  get open(): boolean {
    return this.#open
  }

  /** The client's member id, once a room is assigned. */
  get member(): MemberId {
    return this.#who.member
  }

  /** The highest line id that the client had when it connected. */
  get first(): number {
    return this.#who.first
  }

  frame(data: Buffer, isBinary: boolean): void {
    this.#receive(textOf(data, isBinary))
  }

  ended(how: Ending): void {
    this.ending = how
    this.#open = false
    this.#decided()
    this.#room?.ended(this, how)
  }

  send(frame: Buffer): void {
    if (this.#room) this.#room.send(this, frame)
    else this.socket.write([frame])
  }

  /** Replies that the command with this id was not executed, or may be sent again. */
  reply(rejection: Rejection, id: string | null): void {
    this.#deps.metrics.rejected(rejection.reason)
    this.send(errorFrame(withPage(rejection, this.#page), id, this.format === 'v1'))
  }

  /** Acknowledges that the command with this id was executed and is durable. */
  acknowledge(id: string): void {
    this.send(ackFrame(id, Date.now()))
  }

  /** Sets the member, and the room that decides on the join and is notified when the connection ends. */
  assign(room: ClientRoom, who: { member: MemberId; first: number }): void {
    this.#room = room
    this.#who = who
  }

  /** `callback` is called once it has joined or has ended. */
  whenDecided(callback: () => void): void {
    this.#onDecided = callback
  }

  /** Starts forwarding commands to the room, beginning with the queued ones. */
  joined(arrival: string): void {
    const early = this.#early
    this.wantsNewestFirst = false
    this.#room?.joined(this, arrival)
    this.#decided()
    for (const text of early?.items ?? []) this.#receive(text)
    if (early?.overflowed) this.reply(tooFast, null)
  }

  /**
   * Ends the connection permanently, with a disconnect message. `utcOffset` is the offset of the record's
   * times, in seconds.
   */
  disconnect(word: DisconnectWord, utcOffset: number): void {
    const [date = '', time = ''] = new Date(Date.now() + utcOffset * 1000).toISOString().split(/[T.]/)
    this.socket.write([disconnectFrame(toldText(word), { date, time }, this.format === 'v1')])
    this.close(closeCodeOf(word))
  }

  /** Called when the room removes the client. */
  end(word: DisconnectWord | null): void {
    if (this.#room) this.#room.dismissed(this, word)
    else this.close()
  }

  /** Ends the connection silently, so the stock page reconnects. Clients of `plenum.v1` get a close frame with `code`. */
  close(code: number = closeCodes.forNow): void {
    this.#open = false
    this.#decided()
    this.socket.end(this.format === 'v1' ? code : null)
  }

  #decided(): void {
    this.#early = null
    const tell = this.#onDecided
    this.#onDecided = null
    tell?.()
  }

  #receive(text: string | null): void {
    if (!this.#open) return
    if (this.#early !== null) return this.#early.push(text, text?.length ?? 0)
    this.#rate ??= new RateLimit(burst, this.#deps.ratePerSecond)
    const isInTime = this.#rate.pass(this.#deps.clock())
    const isV1 = this.format === 'v1'
    if (!isInTime && !isV1) return this.reply(tooFast, null)
    const { id, command, as }: Request =
      text === null
        ? { id: null, command: notText }
        : parseRequest(text, isV1, this.booth !== undefined, this.#room?.implied)
    if (!isInTime) this.reply(tooFast, id)
    else if (command === null) {
      if (id !== null) this.acknowledge(id)
    } else if (isRejection(command)) this.reply(command, id)
    else if (command.type === 'sleep') {
      this.isAsleep = command.asleep
      if (id !== null) this.acknowledge(id)
    } else this.#room?.command(this, this.#endsPoll(command) ? { type: 'endByMessage' } : command, id, as)
  }

  #endsPoll(command: Command | V1Command | Question): boolean {
    const isEnd = command.type === 'say' && command.text === '/end'
    return isEnd && this.format === 'stock' && this.audiences.includes('admins')
  }
}
