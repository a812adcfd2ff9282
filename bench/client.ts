import { connect, type Socket } from 'node:net'
import type { Histogram } from '../src/edge/metrics/histogram.ts'
import type { Guest } from './crowd.ts'

export type Target = { port: number } | { socketPath: string }

/** The latency histogram and callbacks shared by all clients of a process. */
export type Listeners = {
  latencies: Histogram
  /** Called when the whole history has arrived. */
  joined: (client: Client) => void
  /** Called when one of this client's own lines has come back. */
  returned: (client: Client) => void
  /** The connection is gone. */
  gone: (client: Client) => void
  /** With this the clients speak `plenum.v1`. It gets all frames but lines and lists of users, and must not keep them. */
  event?: (client: Client, frame: Buffer) => void
}

const request = (path: string, isV1: boolean): string =>
  `GET ${path} HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n` +
  (isV1 ? 'Sec-WebSocket-Protocol: plenum.v1\r\n' : '') +
  'Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n'

/** Byte positions that distinguish `{"type":"message","data":{"id":` from `{"type":"messages"`. */
const typeAt = 9
const afterMessage = 16
const messageIdAt = 31
const idMark = Buffer.from('{"id":')
/**
 * The chat's `{"time":` is recognized by its third letter (`{"live":` shares the second). Its lines end with
 * `","id":` and the id.
 */
const chatAt = 4
const chatIdMark = Buffer.from('","id":')
const [quote, letterM, letterS, letterT, letterU, hash, at, zero, newline] = [
  0x22, 0x6d, 0x73, 0x74, 0x75, 0x23, 0x40, 0x30, 0x0a,
]
/** In the first byte of a frame. */
const [continuation, ping, opcodeBits, finalBit] = [0x0, 0x9, 0xf, 0x80]
/**
 * A benchmark client's line ends with `#IIIIII@TTTTTTTTTTTTTTTT"}}`: the client's number and the send time
 * (microseconds).
 */
const indexDigits = 6
const timeDigits = 16
const tail = 3

/** All sockets of the process share this buffer: each read is handled before the next. */
const readBuffer = Buffer.allocUnsafe(256 * 1024)

export const microseconds = (): number => Number(process.hrtime.bigint() / 1000n)

/** A line of `length` characters that encodes its sender and send time. */
export function stampedText(index: number, length: number): string {
  const stamp = `#${String(index).padStart(indexDigits, '0')}@${String(microseconds()).padStart(timeDigits, '0')}`
  return 'x'.repeat(Math.max(0, length - stamp.length)) + stamp
}

/**
 * A websocket client that parses as little as possible: it reads line ids and timestamps directly from the
 * bytes, without parsing JSON. It costs about as much as the kernel's share of receiving.
 */
export class Client {
  readonly index: number
  readonly path: string
  readonly room: number
  readonly target: Target
  readonly #listeners: Listeners
  #socket: Socket | null = null
  #upgraded = false
  #rest: Buffer | null = null
  /** Bytes of a frame that can be skipped. */
  #skip = 0
  /** The beginning of a message that comes in several frames, unless it is skipped. */
  #fragments: Buffer[] | null = null
  #seen = 0
  /** With a long history, the join is complete when this line arrives. */
  readonly #historyEnd: number
  #joined = false
  readonly #wantsAcks: boolean
  #said = 0
  /** The highest id seen. The client requests the history after it. */
  cursor: number
  /** When it began to connect, and when the first frame and the whole history arrived (microseconds). */
  startedAt = 0
  firstFrameAt = 0
  joinedAt = 0
  /** When the newest line arrived (microseconds). */
  heardAt = 0
  /** Lines with ids above `after`: how many and the sum of their ids. */
  after: number
  count = 0
  sum = 0
  repeated = 0
  bytes = 0
  connects = 0

  constructor(given: Guest & { target: Target }, listeners: Listeners) {
    this.index = given.index
    this.path = given.path
    this.room = given.room
    this.target = given.target
    this.cursor = given.first
    this.after = given.first
    this.#historyEnd = given.historyEnd
    this.#wantsAcks = given.wantsAcks ?? false
    this.#listeners = listeners
  }

  get isJoined(): boolean {
    return this.#joined
  }

  connect(): void {
    this.connects++
    this.startedAt = microseconds()
    this.#upgraded = false
    this.#joined = false
    this.#rest = null
    this.#skip = 0
    this.#fragments = null
    const where =
      'port' in this.target ? { port: this.target.port, host: '127.0.0.1' } : { path: this.target.socketPath }
    const socket = connect({
      ...where,
      onread: {
        buffer: readBuffer,
        callback: (bytes, buffer) => {
          this.#read((buffer as Buffer).subarray(0, bytes))
          return true
        },
      },
    })
    const isV1 = this.#wantsAcks || this.#listeners.event !== undefined
    socket.once('connect', () =>
      socket.write(request(this.path.replace('{first}', String(this.cursor)), isV1)),
    )
    socket.on('error', () => undefined)
    socket.once('close', () => {
      if (this.#socket !== socket) return
      this.#socket = null
      this.#joined = false
      this.#listeners.gone(this)
    })
    this.#socket = socket
  }

  /** Sends one JSON command in a frame whose mask is zero. */
  send(command: string): void {
    const payload = Buffer.from(command)
    const long = payload.length >= 126
    const header = Buffer.alloc(long ? 8 : 6)
    header[0] = 0x81
    header[1] = 0x80 | (long ? 126 : payload.length)
    if (long) header.writeUInt16BE(payload.length, 2)
    this.#socket?.write(Buffer.concat([header, payload]))
  }

  say(length: number): void {
    const id = this.#wantsAcks ? `"id":"${this.#said++}",` : ''
    this.send(`{"type":"message",${id}"message":"${stampedText(this.index, length)}"}`)
  }

  pause(): void {
    this.#socket?.pause()
  }

  /** Closes with a close frame, as a page does when its member leaves. */
  leave(): void {
    const socket = this.#socket
    this.#socket = null
    socket?.end(Buffer.from([0x88, 0x80, 0, 0, 0, 0]))
  }

  close(): void {
    const socket = this.#socket
    this.#socket = null
    socket?.destroy()
  }

  measure(after: number): void {
    this.after = after
    this.count = 0
    this.sum = 0
    this.repeated = 0
    this.bytes = 0
  }

  #read(chunk: Buffer): void {
    this.bytes += chunk.length
    let data = this.#rest ? Buffer.concat([this.#rest, chunk]) : chunk
    this.#rest = null
    if (!this.#upgraded) {
      const end = data.indexOf('\r\n\r\n')
      if (end < 0) {
        this.#rest = Buffer.from(data)
        return
      }
      if (data.toString('latin1', 9, 12) !== '101') {
        this.#socket?.destroy()
        return
      }
      this.#upgraded = true
      this.#seen = 0
      data = data.subarray(end + 4)
      // A bare server sends no history.
      if (this.#historyEnd < 0) this.#markJoined()
    }
    const { cursor } = this
    let from = 0
    if (this.#skip > 0) {
      from = Math.min(this.#skip, data.length)
      this.#skip -= from
    }
    while (data.length - from >= 2) {
      const short = (data[from + 1] ?? 0) & 0x7f
      const header = short < 126 ? 2 : short === 126 ? 4 : 10
      if (data.length - from < header) break
      const length =
        short < 126
          ? short
          : short === 126
            ? data.readUInt16BE(from + 2)
            : data.readUInt32BE(from + 2) * 2 ** 32 + data.readUInt32BE(from + 6)
      const start = from + header
      const end = start + length
      if (end > data.length) {
        // User lists can be long, so they are skipped.
        if (
          ((data[from] ?? 0) & opcodeBits) !== continuation &&
          data.length - start > afterMessage &&
          data[start + typeAt] !== letterM &&
          data[start + chatAt] !== letterM &&
          (!this.#listeners.event || data[start + typeAt] === letterU)
        ) {
          this.#begin()
          this.#skip = end - data.length
          from = data.length
        }
        break
      }
      this.#take(data, from, start, end)
      from = end
    }
    if (this.cursor > cursor) this.heardAt = microseconds()
    if (from < data.length) this.#rest = Buffer.from(data.subarray(from))
  }

  #begin(): void {
    if (this.#seen++ === 0) this.firstFrameAt = microseconds()
  }

  #take(data: Buffer, frame: number, start: number, end: number): void {
    const opcode = (data[frame] ?? 0) & opcodeBits
    if (opcode === ping) {
      // Reply with a pong that has the same payload and a zero mask.
      const words = data.subarray(start, end)
      this.#socket?.write(Buffer.concat([Buffer.from([0x8a, 0x80 | words.length, 0, 0, 0, 0]), words]))
      return
    }
    this.#begin()
    const isFinal = ((data[frame] ?? 0) & finalBit) !== 0
    if (opcode !== continuation) {
      if (isFinal) return this.#message(data, start, end)
      this.#fragments = []
    }
    this.#fragments?.push(Buffer.from(data.subarray(start, end)))
    if (!isFinal || !this.#fragments) return
    const whole = Buffer.concat(this.#fragments)
    this.#fragments = null
    this.#message(whole, 0, whole.length)
  }

  #message(data: Buffer, start: number, end: number): void {
    if (data[start + chatAt] === letterM) {
      const id = data.lastIndexOf(chatIdMark, end)
      this.#line(readNumber(data, id + chatIdMark.length))
      this.#stamped(data, id - timeDigits)
      if (!this.#joined && this.cursor >= this.#historyEnd) this.#markJoined()
      return
    }
    // The chat's `{"authenticated":true}`.
    if (data[start + chatAt] === letterT && this.cursor >= this.#historyEnd) this.#markJoined()
    // The third letter tells `message` from `meeting`, `members` and `mandates`.
    if (data[start + typeAt] !== letterM || data[start + typeAt + 2] !== letterS) {
      if (data[start + typeAt] !== letterU) this.#listeners.event?.(this, data.subarray(start, end))
      return
    }
    if (data[start + afterMessage] === quote) {
      this.#line(readNumber(data, start + messageIdAt))
      // pgeu-meetingserver ends each message with a newline.
      this.#stamped(data, end - (data[end - 1] === newline ? 1 : 0) - tail - timeDigits)
    } else if (data[start + afterMessage] === letterS) {
      let found = start - 1
      while ((found = data.indexOf(idMark, found + 1)) >= 0 && found < end)
        this.#line(readNumber(data, found + idMark.length))
      if (!this.#joined && this.cursor >= this.#historyEnd) this.#markJoined()
    }
  }

  /** `time` is the offset of the timestamp in a benchmark line. */
  #stamped(data: Buffer, time: number): void {
    if (data[time - 1] !== at || data[time - 2 - indexDigits] !== hash) return
    this.#listeners.latencies.add((microseconds() - readNumber(data, time)) / 1000)
    if (readNumber(data, time - 1 - indexDigits) === this.index) this.#listeners.returned(this)
  }

  #markJoined(): void {
    this.#joined = true
    this.joinedAt = microseconds()
    this.#listeners.joined(this)
  }

  #line(id: number): void {
    if (id <= this.cursor) this.repeated++
    else this.cursor = id
    if (id <= this.after) return
    this.count++
    this.sum += id
  }
}

function readNumber(data: Buffer, from: number): number {
  let value = 0
  for (let i = from; ; i++) {
    const digit = (data[i] ?? 0) - zero
    if (digit < 0 || digit > 9) return value
    value = value * 10 + digit
  }
}
