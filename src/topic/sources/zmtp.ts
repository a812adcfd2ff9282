import { printable } from '../../edge/text/printable.ts'
import type { SourceFault } from '../source.ts'
import { refusedKey, refusedPassword, ZmtpError } from './zmtp-error.ts'
import { commandOf, frameBits, frameOf, FrameReader, readCommand } from './zmtp-frames.ts'
import type { Box, Mechanism } from './zmtp-security.ts'

/** Our socket type. SUB receives two-part messages; PUB receives one-part subscriptions. */
export type SocketType = 'SUB' | 'PUB'

const partners: Readonly<Record<SocketType, readonly string[]>> = {
  SUB: ['PUB', 'XPUB'],
  PUB: ['SUB', 'XSUB'],
}

/** Callbacks for events from the peer. */
export type ZmtpHandlers = Readonly<{
  /** The handshake is done. */
  ready(): void
  /** The parts are slices of the receive buffer: copy them to keep them for long. */
  message(parts: readonly Buffer[]): void
  dropped(fault: SourceFault): void
  /** Called when the peer has read everything sent before this ping. */
  pong(context: string): void
}>

export type ZmtpOptions = Readonly<{
  type: SocketType
  mechanism: Mechanism
  /** A message with a longer part is dropped without being kept in memory. */
  maxPartBytes: number
}>

const greetingBytes = 64
const signatureBytes = 10
const maxParts = 10
const maxCommandBytes = 64 * 1024
const maxContextBytes = 16

/**
 * One side of a ZMTP 3 connection (RFC 23, RFC 37), without I/O: pass incoming bytes to `receive`, and
 * collect outgoing ones from `takeOut` after every call. It announces version 3.0, whose subscription
 * messages work with ZeroMQ 4.0 and later.
 */
export class ZmtpPeer {
  readonly #type: SocketType
  readonly #mechanism: Mechanism
  readonly #handlers: ZmtpHandlers
  readonly #maxPartBytes: number
  readonly #frames: FrameReader
  #phase: 'greeting' | 'handshake' | 'ready' = 'greeting'
  #greeting = Buffer.alloc(0)
  #minorVersion = 0
  #box: Box | null = null
  /** State of the message that is being received. */
  #parts: Buffer[] = []
  #partCount = 0
  #isTooLarge = false
  /** The pending output. */
  #out: Buffer[] = []

  constructor({ type, mechanism, maxPartBytes }: ZmtpOptions, handlers: ZmtpHandlers) {
    this.#type = type
    this.#mechanism = mechanism
    this.#handlers = handlers
    this.#maxPartBytes = maxPartBytes
    // Allow for CURVE's overhead per part.
    const maxBytes = Math.max(maxPartBytes + (mechanism.name === 'CURVE' ? 33 : 0), maxCommandBytes)
    this.#frames = new FrameReader(maxBytes, (flags, body, isWhole) => this.#frame(flags, body, isWhole))
  }

  /** Whether the other side answers pings, which were added in version 3.1. */
  get answersPings(): boolean {
    return this.#phase === 'ready' && this.#minorVersion > 0
  }

  /** Begins the connection. */
  greet(): void {
    const greeting = Buffer.alloc(greetingBytes)
    greeting[0] = 0xff
    greeting[signatureBytes - 1] = 0x7f
    greeting[signatureBytes] = 3
    greeting.write(this.#mechanism.name, 12, 'latin1')
    greeting[32] = this.#mechanism.isServer ? 1 : 0
    this.#out.push(greeting)
  }

  /** @throws ZmtpError after which the caller should flush the output and close the connection */
  receive(chunk: Buffer): void {
    let rest = chunk
    if (this.#phase === 'greeting') {
      const lacking = greetingBytes - this.#greeting.length
      this.#greeting = Buffer.concat([this.#greeting, chunk.subarray(0, lacking)])
      rest = chunk.subarray(lacking)
      this.#checkGreeting()
    }
    if (rest.length > 0) this.#frames.read(rest)
  }

  /** Queues a message. The handshake must be complete. */
  send(...parts: readonly Uint8Array[]): void {
    const last = parts.length - 1
    for (const [n, part] of parts.entries()) this.#push(n < last ? frameBits.more : 0, part)
  }

  /** Asks for a pong with the same context, which has at most 16 characters. */
  ping(context: string): void {
    // The two zero bytes are the TTL: the peer should never time us out.
    this.#push(frameBits.command, commandOf('PING', Buffer.alloc(2), Buffer.from(context, 'latin1')))
  }

  /** Removes and returns the pending output, which may be empty. */
  takeOut(): Buffer {
    const out = this.#out
    if (out.length === 0) return nothing
    this.#out = []
    return out.length === 1 ? (out[0] as Buffer) : Buffer.concat(out)
  }

  /** The error to report when the peer closes the connection in the current phase. */
  closed(): ZmtpError {
    if (this.#phase === 'ready') return new ZmtpError('left', 'the message bus has closed the connection')
    // ZeroMQ may reject a password or key by closing without an ERROR command.
    if (this.#phase === 'handshake' && this.#mechanism.name !== 'NULL') return this.#refused('400')
    return new ZmtpError(
      'broken',
      'the message bus has closed the connection: it may ask for a password or a key',
    )
  }

  /** Converts a ZAP status code (RFC 27) to an error. */
  #refused(reason: string): ZmtpError {
    if (reason !== '400' || this.#mechanism.name === 'NULL')
      return new ZmtpError('refused', `the message bus refuses us: ${printable(reason)}`)
    return new ZmtpError('refused', this.#mechanism.name === 'PLAIN' ? refusedPassword : refusedKey)
  }

  #push(flags: number, body: Uint8Array): void {
    this.#out.push(this.#box ? frameOf(0, this.#box.seal(flags, body)) : frameOf(flags, body))
  }

  /** Checks the greeting as it arrives: a peer with another protocol may never send all 64 bytes. */
  #checkGreeting(): void {
    const greeting = this.#greeting
    const [first, last, major] = [greeting[0], greeting[signatureBytes - 1], greeting[signatureBytes]]
    if (first !== 0xff || (last !== undefined && (last & 1) === 0) || (major !== undefined && major < 3))
      throw new ZmtpError('old', 'the message bus is no ZeroMQ of version 4.0 or newer')
    if (greeting.length < greetingBytes) return
    const name = greeting.toString('latin1', 12, 32).replace(/\0+$/, '')
    if (name !== this.#mechanism.name)
      throw new ZmtpError(
        'refused',
        `the message bus asks for the mechanism ${printable(name)}, and is offered ${this.#mechanism.name}`,
      )
    this.#minorVersion = major === 3 ? (greeting[11] as number) : 1
    this.#phase = 'handshake'
    const begin = this.#mechanism.begin()
    if (begin) this.#out.push(frameOf(frameBits.command, begin))
  }

  #frame(flags: number, body: Buffer, isWhole: boolean): void {
    if (this.#phase !== 'ready') return this.#handshake(flags, body, isWhole)
    let content = { flags, body }
    if (this.#box) content = isWhole ? this.#box.open(body) : { flags: this.#box.flagsOf(body), body }
    if ((content.flags & frameBits.command) === 0) this.#part(content.flags, content.body, isWhole)
    else this.#command(content.body, isWhole)
  }

  #handshake(flags: number, body: Buffer, isWhole: boolean): void {
    if ((flags & frameBits.command) === 0)
      throw new ZmtpError('broken', 'the message bus sends a message before the end of the handshake')
    checkCommand(body, isWhole)
    const reason = refusalOf(body)
    if (reason !== null) throw this.#refused(reason)
    const { name, data } = readCommand(body)
    const { reply, metadata, refusal } = this.#mechanism.answer(name, data)
    if (reply) this.#out.push(frameOf(frameBits.command, reply))
    if (refusal !== undefined) throw new ZmtpError('refused', refusal)
    if (!metadata) return
    const type = readProperty(metadata, 'socket-type')
    if (type !== null && !partners[this.#type].includes(type))
      throw new ZmtpError(
        'refused',
        `the message bus is a socket of type ${printable(type)}, not ${partners[this.#type][0]}`,
      )
    this.#box = this.#mechanism.box
    this.#phase = 'ready'
    this.#handlers.ready()
  }

  #part(flags: number, body: Buffer, isWhole: boolean): void {
    const wanted = this.#type === 'SUB' ? 2 : 1
    if (++this.#partCount > maxParts)
      throw new ZmtpError('broken', `the message bus sends a message of more than ${maxParts} parts`)
    if (!isWhole || body.length > this.#maxPartBytes) this.#isTooLarge = true
    else if (this.#partCount <= wanted) this.#parts.push(body)
    if ((flags & frameBits.more) !== 0) return
    const parts = this.#parts
    const fault = this.#isTooLarge ? 'large' : this.#partCount === wanted ? null : 'parts'
    this.#parts = []
    this.#partCount = 0
    this.#isTooLarge = false
    if (fault) this.#handlers.dropped(fault)
    else this.#handlers.message(parts)
  }

  #command(body: Buffer, isWhole: boolean): void {
    checkCommand(body, isWhole)
    const { name, data } = readCommand(body)
    if (name === 'PING') {
      const context = data.subarray(2, 2 + maxContextBytes)
      this.#push(frameBits.command, commandOf('PONG', context))
    } else if (name === 'PONG') this.#handlers.pong(data.toString('latin1', 0, maxContextBytes))
    // Other commands are for later versions, and may be ignored.
  }
}

const nothing = Buffer.alloc(0)

function checkCommand(body: Buffer, isWhole: boolean): void {
  if (!isWhole || body.length > maxCommandBytes)
    throw new ZmtpError('broken', `the message bus sends a command of more than ${maxCommandBytes} bytes`)
}

/**
 * The reason in an ERROR command; null for any other command. ZeroMQ 4.3 sends "^RROR" under PLAIN: its source says
 * "\x05E", which is one character in C.
 */
function refusalOf(body: Buffer): string | null {
  const begin = body.toString('latin1', 0, 6)
  const at = begin === '\u0005ERROR' ? 6 : begin.startsWith('^RROR') ? 5 : null
  return at === null ? null : body.toString('latin1', at + 1, at + 1 + (body[at] ?? 0))
}

/** The metadata that we send at the end of the handshake. */
export function metadataOf(type: SocketType): Buffer {
  const [name, value] = ['Socket-Type', type]
  const length = Buffer.alloc(4)
  length.writeUInt32BE(value.length)
  return Buffer.concat([Buffer.from([name.length]), Buffer.from(name), length, Buffer.from(value)])
}

/** Returns a metadata property, or null. `wanted` must be lower case. */
function readProperty(metadata: Buffer, wanted: string): string | null {
  for (let at = 0; at < metadata.length;) {
    const valueAt = at + 1 + (metadata[at] as number) + 4
    const end = valueAt <= metadata.length ? valueAt + metadata.readUInt32BE(valueAt - 4) : Infinity
    if (end > metadata.length)
      throw new ZmtpError('broken', 'what the message bus says of itself cannot be read')
    const name = metadata.toString('latin1', at + 1, valueAt - 4)
    if (name.toLowerCase() === wanted) return metadata.toString('latin1', valueAt, end)
    at = end
  }
  return null
}
