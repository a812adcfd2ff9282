import type { MissingData } from '../../src/meeting/assembly/data.ts'
import type { IncomingMessage } from 'node:http'
import type { Socket } from 'node:net'
import { WebSocket } from 'ws'
import type { RawData } from 'ws'
import type {
  AssemblyData,
  CountersignData,
  MandatesData,
  PaperData,
  PartEvents,
  VotesData,
} from '../../src/meeting/assembly/data.ts'
import { Deadline, scaledTimeout } from './timeouts.ts'
import { once } from 'node:events'
import type { DoorData } from '../../src/meeting/parts/hall/data.ts'

export interface Line {
  id: number
  time: string
  date: string
  from: number
  fromname: string
  color: string
  message: string
  code?: string
  values?: object
}

export interface Person {
  id: number
  name: string
  color: string
}

export interface PollState {
  question: string
  answers: string[]
  tally: number[]
  voted: number[] | null
  // Only plenum.v1 has these fields.
  id?: number
  closesAt?: number
  now?: number
}

export interface MeetingFacts {
  id: number
  name: string
  state: 'pending' | 'open' | 'finished' | 'closed'
  admins: number[]
}

export interface PollResult {
  id: number
  question: string
  answers: string[]
  tally: number[] | null
  ending: 'voted' | 'time' | 'finished' | 'aborted'
}

export interface Welcome {
  version: string
  now: number
  timezone: string
  utcOffset: number
  /** Null for a screen. */
  you: Person | null
  meeting: MeetingFacts
  vote: number | null
  result: PollResult | null
  graceSeconds: number
  rememberedSeconds: number
  limits: Record<string, number>
}

export type Frame =
  | { type: 'message'; data: Line }
  | { type: 'messages'; data: Line[] }
  | { type: 'adduser'; data: Person }
  | { type: 'removeuser'; data: Person }
  | { type: 'users'; data: { users: Person[] } }
  | { type: 'status'; data: { isopen: boolean; isfinished: boolean } }
  | { type: 'poll'; data: PollState | null }
  | { type: 'error'; msg: string; id?: string; again?: true; code?: string; values?: object }
  | { type: 'disconnect'; data: Line }
  // Only plenum.v1 has these frames.
  | { type: 'welcome'; data: Welcome }
  | { type: 'meeting'; data: MeetingFacts }
  | { type: 'pollend'; data: PollResult }
  | { type: 'ack'; data: { id: string; now: number } }
  | { type: 'earlier'; data: { lines: Line[]; more: boolean } }
  | { type: 'here'; data: { count: number } }
  | { type: 'present'; data: { count: number; people: Person[] } }
  | { type: 'absent'; data: { count: number; people: { id: number; name: string }[] } }
  | { type: 'asleep'; data: { count: number; people: { id: number; name: string }[] } }
  | { type: 'assembly'; data: AssemblyData }
  | { type: 'mandates'; data: MandatesData }
  | { type: 'missing'; data: MissingData | null }
  | { type: 'members'; data: { count: number; people: { id: number; name: string }[] } }
  | { type: 'votes'; data: VotesData }
  | { type: 'guest'; data: PartEvents['guest'] }
  | { type: 'details'; data: PartEvents['details'] }
  | { type: 'lobby'; data: PartEvents['lobby'] }
  | { type: 'hall'; data: PartEvents['hall'] }
  | { type: 'checkin'; data: PartEvents['checkin'] }
  | { type: 'papercount'; data: PartEvents['papercount'] }
  | { type: 'door'; data: DoorData }
  | { type: 'paper'; data: PaperData }
  | { type: 'countersign'; data: CountersignData }

export type FrameOf<T extends Frame['type']> = Extract<Frame, { type: T }>

/** Anything a client can connect to: a Plenum, or a stand-in for one. */
export interface Target {
  /** The server's certificate, if it is self-signed. */
  readonly certificate?: Buffer
  /** The name in that certificate, if it is not the address. */
  readonly servername?: string
  socketUrl(path: string): string
}

export interface JoinOptions {
  first?: number | string
  headers?: Record<string, string>
  protocols?: string[]
  /** If false, the client never answers a ping. */
  autoPong?: boolean
}

/** A websocket connection to a meeting that records everything it receives. */
export class Member {
  readonly frames: Frame[] = []
  readonly ws: WebSocket
  /** Each type has its own cursor in `frames`, so that waiting for one type never skips another. */
  readonly #cursors = new Map<string, number>()
  readonly #wakers = new Set<() => void>()
  readonly #closed: Promise<{ code: number; reason: string }>
  #isClosed = false
  #socket: Socket | undefined

  constructor(ws: WebSocket) {
    this.ws = ws
    ws.on('upgrade', (response: IncomingMessage) => {
      this.#socket = response.socket
      this.#socket.unref() // a test that fails before it closes this must not keep its process alive
    })
    ws.on('message', (data) => {
      this.frames.push(parseFrame(data))
      this.#wake()
    })
    ws.on('error', () => {}) // 'close' follows, and opening reports it
    this.#closed = new Promise((resolve) => {
      ws.on('close', (code, reason) => {
        this.#isClosed = true
        resolve({ code, reason: String(reason) })
        this.#wake()
      })
    })
  }

  get isClosed(): boolean {
    return this.#isClosed
  }

  /** Settles with the close code that a browser would show; 1006 when there was no close frame. */
  get closed(): Promise<{ code: number; reason: string }> {
    this.#socket?.ref()
    return this.#closed
  }

  /** Sends an object as JSON, a string or bytes as they are. */
  send(frame: object | string | Buffer): void {
    this.ws.send(typeof frame === 'string' || Buffer.isBuffer(frame) ? frame : JSON.stringify(frame))
  }

  say(message: string): void {
    this.send({ type: 'message', message })
  }

  /**
   * Waits for the next frame of a type that satisfies the predicate: the first one that no earlier `next` for
   * that type has consumed or skipped. It may have arrived already.
   */
  async next<T extends Frame['type']>(
    type: T,
    predicate: (frame: FrameOf<T>) => boolean = () => true,
    milliseconds = 5000,
  ): Promise<FrameOf<T>> {
    const deadline = new Deadline(milliseconds)
    let cursor = this.#cursors.get(type) ?? 0
    for (;;) {
      while (cursor < this.frames.length) {
        const frame = this.frames[cursor++]!
        if (!isOfType(frame, type) || !predicate(frame)) continue
        this.#cursors.set(type, cursor)
        return frame
      }
      const { left } = deadline
      if (left <= 0) throw new Error(`no ${type} within ${milliseconds} ms${this.#seen()}`)
      if (this.#isClosed) throw new Error(`no ${type} before the connection ended${this.#seen()}`)
      await this.#change(left)
    }
  }

  /** Waits for the line of the record with this text, in `message` frames and in history. */
  async line(text: string, milliseconds = 5000): Promise<Line> {
    const deadline = new Deadline(milliseconds)
    for (;;) {
      const found = this.lines().find((line) => line.message === text)
      if (found) return found
      const { left } = deadline
      if (left <= 0 || this.#isClosed) throw new Error(`no line '${text}'${this.#seen()}`)
      await this.#change(left)
    }
  }

  /** Waits for this many more pings of the server. */
  async pinged(times: number, milliseconds = 15_000): Promise<void> {
    const signal = AbortSignal.timeout(scaledTimeout(milliseconds))
    for (let n = 0; n < times; n++) await once(this.ws, 'ping', { signal })
  }

  /**
   * Waits until everything the server has written has arrived, even while a meeting command is in progress.
   */
  async caughtUp(): Promise<void> {
    // Nothing else may keep the test's process alive until then.
    this.#socket?.ref()
    // Frames are written at the end of a turn, but a pong in the middle of one. So the second pong follows
    // all frames of the first one's turn.
    for (let turn = 0; turn < 2; turn++) {
      const answered = new Promise((resolve) => this.ws.once('pong', resolve))
      this.ws.ping()
      await Promise.race([answered, this.#closed])
    }
    this.#socket?.unref()
  }

  /** All received lines of the record, in order of arrival. */
  lines(): Line[] {
    return this.frames.flatMap((frame) =>
      frame.type === 'message' ? [frame.data] : frame.type === 'messages' ? frame.data : [],
    )
  }

  texts(): string[] {
    return this.lines().map((line) => line.message)
  }

  /** Closes with a close frame: without a code (1005) as the stock page's button does, or with one. */
  async close(code?: number): Promise<void> {
    this.ws.close(code)
    await this.closed
  }

  /**
   * Closes the TCP connection without a close frame, as when a network is lost. `rst` uses a reset instead of
   * FIN.
   */
  async reset(how: 'fin' | 'rst' = 'fin'): Promise<void> {
    // Unix sockets cannot be reset, and a socket that is shutting down refuses a reset and never reports its
    // close.
    const canReset = this.ws.readyState === WebSocket.OPEN && this.#socket?.remoteAddress
    if (how === 'rst' && canReset) this.#socket?.resetAndDestroy()
    else this.ws.terminate()
    await this.closed
  }

  #wake(): void {
    for (const wake of this.#wakers) wake()
  }

  #change(milliseconds: number): Promise<void> {
    return new Promise((resolve) => {
      const wake = () => {
        clearTimeout(timer)
        this.#wakers.delete(wake)
        resolve()
      }
      const timer = setTimeout(wake, milliseconds)
      this.#wakers.add(wake)
    })
  }

  #seen(): string {
    const end = this.#isClosed ? '\n  (connection ended)' : ''
    return `; frames seen:\n  ${this.frames.map((frame) => JSON.stringify(frame)).join('\n  ')}${end}`
  }
}

/** Thrown when the server answers the upgrade with an HTTP status. */
export class UpgradeRefused extends Error {
  readonly status: number
  constructor(status: number) {
    super(`the upgrade was answered with ${status}`)
    this.status = status
  }
}

/** Connects to a meeting. Resolves when the websocket is open, which is before the member has joined. */
export async function join(
  target: Target,
  meetingId: number | string,
  key: string | undefined,
  options: JoinOptions = {},
): Promise<Member> {
  return connect(target, `/ws/meeting/${meetingId}/${key ?? ''}/${options.first ?? 0}`, options)
}

/** Connects to any path. */
export function connect(target: Target, path: string, options: JoinOptions = {}): Promise<Member> {
  return new Promise((resolve, reject) => {
    const ws = new WebSocket(target.socketUrl(path), options.protocols ?? [], {
      headers: options.headers ?? {},
      autoPong: options.autoPong ?? true,
      ...(target.certificate ? { ca: target.certificate, servername: target.servername } : {}),
    })
    const member = new Member(ws)
    ws.once('open', () => resolve(member))
    ws.once('error', reject)
    ws.once('unexpected-response', (request, response) => {
      reject(new UpgradeRefused(response.statusCode ?? 0))
      request.destroy()
    })
  })
}

function isOfType<T extends Frame['type']>(frame: Frame, type: T): frame is FrameOf<T> {
  return frame.type === type
}

/** Parses the data from the `ws` package, which is a Buffer even for fragmented messages. */
export function parseFrame(data: RawData): Frame {
  return JSON.parse((data as Buffer).toString()) as Frame
}
