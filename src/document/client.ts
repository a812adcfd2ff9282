import { binaryFrame } from '../edge/sockets/frame.ts'
import { owned } from '../edge/network/growing-buffer.ts'
import type { Metrics } from '../edge/metrics/metrics.ts'
import type { Ending, Socket, SocketHandlers } from '../edge/sockets/socket.ts'
import { TokenBucket } from '../hub/rate.ts'
import type { Format } from '../hub/subscriber.ts'
import type { Access } from './access.ts'
import type { Budget, Holder } from './budget.ts'
import type { Audience, Listener } from './announce.ts'
import type { Permissions } from './draft.ts'
import { Fragmenter, Reassembler } from './fragments.ts'
import {
  type Command,
  errorMessage,
  type Fault,
  fault,
  faults,
  type Init,
  openingHead,
  parseCommand,
  parseInit,
  parseInitHead,
  type TooLong,
  tooLongFault,
  type Version,
} from './protocol.ts'
import type { Sender } from './rules.ts'

export type DocumentClientDeps = {
  maxMessage: number
  budget: Budget
  metrics: Metrics
  clock: () => number
  /**
   * Authorizes and joins a client once its id is known. The rest of its init message may still be arriving.
   */
  join: (client: DocumentClient) => void
}

/** What a client needs of the document that it is in. */
export type DocumentClientRoom = {
  /** `cost` is the memory charge that `client.answered` releases afterwards. */
  command: (client: DocumentClient, command: Command | TooLong, cost: number) => void
  /** Closes the connection after pending output, sending `fault` unless it is null. */
  dismiss: (client: DocumentClient, fault: Fault | null) => void
  /** The client has left the document; `how` is the reason for the log. */
  left: (client: DocumentClient, how: string) => void
}

const initWithinMs = 30_000
/** Timeout for receiving a message. It is renewed if at least `minInTime` bytes arrived within it. */
const messageWithinMs = 60_000
const minInTime = 1024 * 1024
const maxUnanswered = 10_000
const maxEarlyBytes = 1024 * 1024
const maxTimerMs = 2 ** 31 - 1
/** Inbound rate limit in bytes; each frame counts as at least `minFrame`. Over the limit, reading pauses. */
const burst = 4 * 1024 * 1024
const perSecond = 4 * 1024 * 1024
const minFrame = 512

/** A queued message's memory cost: its buffer plus object overhead. */
const costOf = (bytes: Buffer): number => bytes.buffer.byteLength + 512

/** One connection at the document door, from the upgrade to its end. */
export class DocumentClient implements SocketHandlers, Holder, Listener, Sender {
  readonly socket: Socket
  /** The offset up to which the client has the document; null once it is live. */
  behind: number | null = null
  audiences: readonly Audience[] = []
  readonly #deps: DocumentClientDeps
  readonly #reassembler: Reassembler
  readonly #pace = new TokenBucket(burst, perSecond)
  #init: Init | null = null
  #access: Access | null = null
  #room: DocumentClientRoom | null = null
  /** Fragments the initial document message until it is sent. `#begun` says whether sending has started. */
  #fragmenter: Fragmenter | null = null
  #begun = false
  /** Whether the init message is complete, and the callback for when it is. */
  #initIsWhole = false
  #whenWhole: (() => void) | null = null
  /** Messages received after init but before the client is live; null afterwards. */
  #early: Buffer[] | null = []
  #earlyCost = 0
  #initCost = 0
  #arrivingBytes = 0
  #unanswered = { commands: 0, cost: 0 }
  #timer: NodeJS.Timeout | null
  #expiry: NodeJS.Timeout | null = null
  /** Timer for the message that is being received. */
  #arriving: NodeJS.Timeout | null = null
  #arrived = 0
  /** The reasons why reading is paused. */
  readonly #pauses = new Set<'access' | 'pace'>()
  #resting: NodeJS.Timeout | null = null
  #open = true
  /** How the socket ended; null until it has. */
  #ending: Ending | null = null

  constructor(socket: Socket, deps: DocumentClientDeps) {
    this.socket = socket
    this.#deps = deps
    this.#reassembler = new Reassembler(deps.maxMessage)
    this.#timer = setTimeout(() => this.fail(fault('no init message came in time')), initWithinMs)
  }

  /** False once the connection has ended or is closing. */
  get open(): boolean {
    return this.#open
  }

  /** Only available after `join` was called. */
  get init(): Init {
    if (!this.#init) throw new Error('no init message has come yet')
    return this.#init
  }

  get user(): string | null {
    return this.#access?.user ?? null
  }

  get permissions(): Permissions {
    return this.#access?.permissions ?? { read: false, write: false, admin: false }
  }

  get version(): Version {
    return this.init.version
  }

  get format(): Format {
    return this.version === 3 ? 'v1' : 'stock'
  }

  /** The largest frame that the client accepts. */
  get maxFrameBytes(): number {
    return this.init.maxFrameBytes
  }

  part(data: Buffer): void {
    if (!this.#open) return
    this.#spend(data.length)
    const refused = this.#reassembler.part(data)
    this.#hold()
    if (refused) return this.fail(refused)
    this.#await(data.length)
    if (!this.#init && this.#open) this.#lookForInit()
  }

  frame(data: Buffer): void {
    if (!this.#open) return
    this.#spend(data.length)
    const joined = this.#reassembler.push(data)
    this.#hold()
    if (!this.#open) return
    if (joined.type === 'incomplete') {
      this.#await(data.length)
      if (!this.#init) this.#lookForInit()
      return
    }
    if (this.#arriving) clearInterval(this.#arriving)
    this.#arriving = null
    switch (joined.type) {
      case 'fault':
        return this.fail(joined)
      case 'tooLong':
        if (!this.#room || this.#early) return this.fail(tooLongFault(joined.limit))
        return this.#take(joined, 0)
      case 'message':
        return this.#message(owned(joined.bytes))
    }
  }

  ended(how: Ending): void {
    this.#ending = how
    this.#close()
    this.#room?.dismiss(this, null)
  }

  /** Grants access. `whole`, which joins the room, is called once the init message is complete. */
  grant(access: Access, whole: () => void): void {
    this.#access = access
    if (this.#initIsWhole) whole()
    else this.#whenWhole = whole
    this.#goOn('access')
    const { leftMs } = access
    // An expiry beyond the timer's range is not enforced.
    if (leftMs !== null && leftMs <= maxTimerMs)
      this.#expiry = setTimeout(() => this.fail(faults.denied), leftMs)
  }

  /** Applies a change of the user, unless it is applied already. Losing read access ends the connection. */
  permit(permissions: Permissions, changedAt: number): void {
    if (!this.#access || this.#access.changedAt === changedAt) return
    this.#access = { ...this.#access, permissions, changedAt }
    if (!permissions.read) this.fail(faults.denied)
  }

  /** Sets the client's room, its document's number and the starting offset. Its commands are queued until it is live. */
  attach(room: DocumentClientRoom, number: string, offset: number): void {
    this.#room = room
    this.behind = offset
    this.#fragmenter = new Fragmenter(openingHead(this.init, number, offset), this.maxFrameBytes)
    // Release the id and data, which may be large and are no longer needed.
    const none = Buffer.alloc(0)
    this.#init = { ...this.init, id: none, data: none }
  }

  /** Nothing to do: the document is sent next. */
  joined(): void {}

  /** Sends the next part of the initial document message. */
  send(data: Buffer): void {
    const frames = this.#fragmenter?.push(data)
    if (!frames) return
    this.#begun = true
    // Allow this backlog, so that an error message can still follow the part.
    this.socket.allowBacklog(frames.length)
    this.socket.write([frames])
  }

  /** Ends that message, after which `frames` are sent. */
  finish(data: Buffer, frames: readonly Buffer[]): void {
    const last = this.#fragmenter?.end(data)
    this.#fragmenter = null
    if (!last) return
    this.socket.allowBacklog(data.length)
    this.socket.write([last])
    if (frames.length > 0) this.socket.write(frames)
  }

  /** The document has been sent: start processing commands, beginning with the queued ones. */
  live(): void {
    const early = this.#early ?? []
    this.#early = null
    const held = this.#earlyCost + this.#initCost
    this.#earlyCost = 0
    this.#initCost = 0
    this.#deps.budget.change(this, -held)
    for (const bytes of early) if (this.#open) this.#command(bytes)
  }

  /** A command is done or dropped. */
  answered(cost: number): void {
    this.#unanswered.commands--
    this.#unanswered.cost -= cost
    this.#deps.budget.change(this, -cost)
  }

  /** The memory budget is exceeded, and this client holds the most. */
  shed(): void {
    this.fail(fault('the server is too busy'))
  }

  /** Sends the error and ends the connection. */
  fail(fault: Fault): void {
    if (!this.#open) return
    this.#deps.metrics.rejected(fault.text)
    if (this.#room) return this.#room.dismiss(this, fault)
    this.#say(fault)
    this.close()
  }

  /** Called when the room removes the client. */
  end(fault: Fault | null): void {
    if (fault) this.#say(fault)
    this.#room?.left(this, fault?.text ?? this.#ending ?? 'dismissed')
    this.close()
  }

  /** Closes the connection without an error message, so the client reconnects. */
  close(): void {
    this.#close()
    this.socket.end(null)
  }

  /** Authenticates a new client before buffering more than the start of its first message. */
  #lookForInit(): void {
    const head = parseInitHead(this.#reassembler.begun)
    if (head === null) return
    if (head.type === 'fault') return this.fail(head)
    this.#init = { ...head, id: Buffer.from(head.id), data: Buffer.alloc(0) }
    this.#pause('access')
    this.#deps.join(this)
  }

  #message(bytes: Buffer): void {
    if (!this.#initIsWhole) return this.#wholeInit(bytes)
    if (!this.#early) return this.#command(bytes)
    const cost = costOf(bytes)
    this.#early.push(bytes)
    this.#earlyCost += cost
    this.#deps.budget.change(this, cost)
    if (this.#earlyCost > maxEarlyBytes) this.fail(fault('too much came before the document was open'))
  }

  #wholeInit(bytes: Buffer): void {
    const init = parseInit(bytes)
    if (init.type === 'fault') return this.fail(init)
    const isKnown = this.#init !== null
    this.#init = init
    this.#initIsWhole = true
    if (this.#timer) clearTimeout(this.#timer)
    this.#timer = null
    this.#initCost = costOf(bytes)
    this.#deps.budget.change(this, this.#initCost)
    if (!this.#open) return
    if (!isKnown) return this.#deps.join(this)
    const whole = this.#whenWhole
    this.#whenWhole = null
    whole?.()
  }

  #command(bytes: Buffer): void {
    const command = parseCommand(bytes)
    if (command.type === 'fault') this.fail(command)
    else this.#take(command, costOf(bytes))
  }

  #take(command: Command | TooLong, cost: number): void {
    const unanswered = this.#unanswered
    unanswered.commands++
    unanswered.cost += cost
    this.#deps.budget.change(this, cost)
    this.#room?.command(this, command, cost)
    const max = 2 * (this.#deps.maxMessage + minFrame)
    if (unanswered.commands > maxUnanswered || unanswered.cost > max)
      this.fail(fault('too much is unanswered'))
  }

  /** Charges the incomplete message's memory to the budget. */
  #hold(): void {
    const held = this.#reassembler.heldBytes - this.#arrivingBytes
    this.#arrivingBytes = this.#reassembler.heldBytes
    this.#deps.budget.change(this, held)
  }

  /** Enforces progress on an incomplete message. */
  #await(bytes: number): void {
    this.#arrived += bytes
    if (this.#arriving || !this.#open) return
    this.#arrived = bytes
    this.#arriving = setInterval(() => {
      if (this.#arrived < minInTime) this.fail(fault('a message was not complete in time'))
      this.#arrived = 0
    }, messageWithinMs)
  }

  #spend(bytes: number): void {
    const ms = this.#pace.spend(Math.max(bytes, minFrame), this.#deps.clock())
    if (ms === 0 || this.#resting) return
    this.#pause('pace')
    const rest = (ms: number): void => {
      this.#resting = setTimeout(() => {
        const left = this.#pace.spend(0, this.#deps.clock())
        if (left > 0) return rest(left)
        this.#resting = null
        this.#goOn('pace')
      }, ms)
    }
    rest(ms)
  }

  #pause(why: 'access' | 'pace'): void {
    this.#pauses.add(why)
    this.socket.pause()
  }

  #goOn(why: 'access' | 'pace'): void {
    if (this.#pauses.delete(why) && this.#pauses.size === 0 && this.#open) this.socket.resume()
  }

  /** Sends a fault, after finishing any partly sent message: the client cannot parse it otherwise. */
  #say(fault: Fault): void {
    if (this.#begun) this.finish(Buffer.alloc(0), [])
    this.socket.write([binaryFrame([errorMessage(fault)])])
  }

  #close(): void {
    if (!this.#open) return
    this.#open = false
    for (const timer of [this.#timer, this.#expiry, this.#resting]) if (timer) clearTimeout(timer)
    if (this.#arriving) clearInterval(this.#arriving)
    this.#early = []
    this.#reassembler.clear()
    const held = this.#arrivingBytes + this.#earlyCost + this.#initCost
    this.#initCost = 0
    this.#arrivingBytes = 0
    this.#earlyCost = 0
    this.#deps.budget.change(this, -held)
  }
}
