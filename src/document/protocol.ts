/**
 * The messages of Zwibbler's collaboration protocol, versions 2 and 3 (docs/clients/document.md). All integers are unsigned and
 * big-endian; byte 0 of each frame is its type, byte 1 says whether more of the message follows.
 */
import { headerOf, writeBinaryHeader } from '../edge/sockets/frame.ts'
export type Version = 2 | 3

export const types = {
  init: 0x01,
  append2: 0x02,
  setKey: 0x03,
  broadcast: 0x04,
  append3: 0x05,
  error: 0x80,
  appendAnswer: 0x81,
  keys: 0x82,
  setKeyAnswer: 0x83,
  more: 0xff,
} as const

/** Both append forms are accepted from clients of either version. */
export const appendTypes: ReadonlySet<number> = new Set([types.append2, types.append3])

/** The error sent to a client before its connection ends, or when a request cannot be carried out. */
export type Fault = Readonly<{ type: 'fault'; code: 0 | 1 | 2 | 3 | 4; text: string }>

export const fault = (text: string): Fault => ({ type: 'fault', code: 0, text })

export const faults = {
  missing: { type: 'fault', code: 1, text: 'does not exist' },
  exists: { type: 'fault', code: 2, text: 'already exists' },
  offset: { type: 'fault', code: 3, text: 'invalid offset' },
  denied: { type: 'fault', code: 4, text: 'access denied' },
  /** The database permanently refuses to read or write the document. */
  unreadable: fault('The database refuses this document: please tell the organisers'),
} as const satisfies Record<string, Fault>

/** What to do with the document that the init message names. */
export type Mode = 'openOrCreate' | 'open' | 'create'

export type Init = Readonly<{
  type: 'init'
  version: Version
  /** The largest frame that the client accepts. */
  maxFrameBytes: number
  mode: Mode
  /** Whether the first append shall have the document's generation. Zwibbler's clients never ask for it. */
  wantsGeneration: boolean
  offset: number
  /** A document id, token or JWT. */
  id: Buffer
  data: Buffer
}>

export type Append = Readonly<{ type: 'append'; offset: number; data: Buffer }>
export type SetKey = Readonly<{
  type: 'setKey'
  request: number
  /** Whether it is stored with the document, or ends with the connection. */
  stored: boolean
  oldVersion: number
  newVersion: number
  name: Buffer
  value: Buffer
}>
export type Broadcast = Readonly<{ type: 'broadcast'; data: Buffer }>
export type Command = Append | SetKey | Broadcast

export type Key = Readonly<{ name: Buffer; value: Buffer; version: number }>

/** The reference server's frame size for clients that specify none. */
const defaultFrameBytes = 102_400
/**
 * The supported frame size limits. They are few, because frames are built for each. A client gets the largest
 * that fits its request, or else the smallest.
 */
const maxFrameClasses = [262_144, defaultFrameBytes, 65_536, 16_384, 4096] as const
/** The frame size that every client must accept. */
export const minFrameBytes = 4096
/** Limit of a broadcast, which carries transient data such as pointer positions. */
const maxBroadcast = 64 * 1024
const maxIdLengths = { 2: 255, 3: 1024 } as const

/** A message of the type `kind` that was longer than `limit`. */
export type TooLong = Readonly<{ type: 'tooLong'; kind: number; limit: number }>

/** The error for a message over `limit` bytes. The connection may stay open. */
export const tooLongFault = (limit: number): Fault =>
  fault(`a message of more than ${limit} bytes is not taken`)

const tooShort = fault('the message is shorter than its fields')

const broadcastHead = 6

/** The size limit for a message type, given the overall `limit`. */
export const maxLengthOf = (kind: number, limit: number): number =>
  kind === types.broadcast ? Math.min(broadcastHead + maxBroadcast, limit) : limit

const classOf = (maxFrameBytes: number): number =>
  maxFrameBytes === 0
    ? defaultFrameBytes
    : (maxFrameClasses.find((max) => max <= maxFrameBytes) ?? minFrameBytes)

/** Parses a client's first message up to its id. Returns null if more bytes are needed. */
export function parseInitHead(bytes: Buffer): (Omit<Init, 'data'> & { length: number }) | Fault | null {
  const [kind] = bytes
  if (kind === undefined) return null
  if (kind !== types.init) return fault('the first message has to be init')
  if (bytes.length < 4) return null
  const version = bytes.readUInt16BE(2)
  if (version !== 2 && version !== 3) return fault('protocol versions 2 and 3 are understood')
  const at = version === 2 ? { offset: 9, length: 17, id: 18 } : { offset: 13, length: 21, id: 25 }
  if (bytes.length < at.id) return null
  const length = version === 2 ? bytes.readUInt8(at.length) : bytes.readUInt32BE(at.length)
  if (length < 1 || length > maxIdLengths[version])
    return fault(`an id has 1 to ${maxIdLengths[version]} bytes in version ${version}`)
  if (bytes.length < at.id + length) return null
  const maxFrameBytes = bytes.readUInt32BE(4)
  return {
    type: 'init',
    version,
    maxFrameBytes: classOf(maxFrameBytes),
    mode: modeOf(bytes.readUInt8(8)),
    wantsGeneration: version === 3 && bytes.readUInt32BE(9) !== 0,
    offset: readOffset(bytes, at.offset),
    id: bytes.subarray(at.id, at.id + length),
    length: at.id + length,
  }
}

/** Parses a client's first message. */
export function parseInit(bytes: Buffer): Init | Fault {
  const head = parseInitHead(bytes)
  if (head === null) return tooShort
  if (head.type === 'fault') return head
  const { length, ...init } = head
  return { ...init, data: bytes.subarray(length) }
}

/** Parses any later message. Both append forms are accepted from all clients. */
export function parseCommand(bytes: Buffer): Command | Fault {
  switch (bytes[0]) {
    case types.append2:
      if (bytes.length < 10) return tooShort
      return { type: 'append', offset: readOffset(bytes, 2), data: bytes.subarray(10) }
    case types.append3:
      if (bytes.length < 14) return tooShort
      return { type: 'append', offset: readOffset(bytes, 6), data: bytes.subarray(14) }
    case types.broadcast:
      // The length field is ignored, so broadcasts with a wrong one are still relayed.
      return bytes.length < 6 ? tooShort : { type: 'broadcast', data: bytes.subarray(6) }
    case types.setKey:
      return parseSetKey(bytes)
    case types.init:
      return fault('the document is open already')
    case undefined:
    default:
      return fault('a message of an unknown type')
  }
}

function parseSetKey(bytes: Buffer): SetKey | Fault {
  if (bytes.length < 17) return tooShort
  const nameEnd = 17 + bytes.readUInt32BE(13)
  if (bytes.length < nameEnd + 4) return tooShort
  const valueEnd = nameEnd + 4 + bytes.readUInt32BE(nameEnd)
  if (bytes.length < valueEnd) return tooShort
  return {
    type: 'setKey',
    request: bytes.readUInt16BE(2),
    stored: bytes[4] !== 0,
    oldVersion: bytes.readUInt32BE(5),
    newVersion: bytes.readUInt32BE(9),
    name: bytes.subarray(17, nameEnd),
    value: bytes.subarray(nameEnd + 4, valueEnd),
  }
}

const modeOf = (byte: number): Mode => (byte === 1 ? 'open' : byte === 2 ? 'create' : 'openOrCreate')

/** Offsets beyond the safe integers become Infinity: no document is that long. */
function readOffset(bytes: Buffer, at: number): number {
  const offset = bytes.readUInt32BE(at) * 2 ** 32 + bytes.readUInt32BE(at + 4)
  return offset > Number.MAX_SAFE_INTEGER ? Infinity : offset
}

/** Writes 64 bits in two halves, which avoids a BigInt. */
function writeOffset(bytes: Buffer, offset: number, at: number): void {
  bytes.writeUInt32BE(Math.floor(offset / 2 ** 32), at)
  bytes.writeUInt32BE(offset % 2 ** 32, at + 4)
}

/** A zeroed buffer from Node's pool. An unpooled small buffer costs more to collect than to use. */
const zeros = (length: number): Buffer => Buffer.allocUnsafe(length).fill(0)

const appendHeadLength = (version: Version): number => (version === 2 ? 10 : 14)

/** The header of an append in the given protocol version. */
export function appendHead(version: Version, offset: number): Buffer {
  return writeAppendHead(Buffer.allocUnsafe(appendHeadLength(version)), 0, version, offset)
}

/** The header of the append that answers `init`. `number` is the document's primary key, which no other has had. */
export function openingHead({ version, wantsGeneration }: Init, number: string, offset: number): Buffer {
  const head = appendHead(version, offset)
  // 0 stands for no generation.
  if (wantsGeneration) head.writeUInt32BE(Number(number) % 2 ** 32 || 1, 2)
  return head
}

/** The most data that an append can have and still fit into a frame of any client. */
export const maxShortAppend = minFrameBytes - appendHeadLength(3)

/** The whole websocket frame of a short append. This is the hot path, so it allocates once. */
export function appendFrame(version: Version, offset: number, data: Buffer): Buffer {
  const length = appendHeadLength(version) + data.length
  const frame = Buffer.allocUnsafe(headerOf(length) + length)
  writeBinaryHeader(frame, 0, length)
  frame.set(data, frame.length - data.length)
  return writeAppendHead(frame, headerOf(length), version, offset)
}

function writeAppendHead(bytes: Buffer, at: number, version: Version, offset: number): Buffer {
  bytes[at] = version === 2 ? types.append2 : types.append3
  const offsetAt = at + appendHeadLength(version) - 8
  for (let zero = at + 1; zero < offsetAt; zero++) bytes[zero] = 0
  writeOffset(bytes, offset, offsetAt)
  return bytes
}

/** The header of a broadcast. */
export function broadcastHeadOf(data: Buffer): Buffer {
  const head = zeros(broadcastHead)
  head[0] = types.broadcast
  head.writeUInt32BE(data.length, 2)
  return head
}

export function errorMessage({ code, text }: Fault): Buffer {
  return Buffer.concat([Buffer.from([types.error, 0, 0, code]), Buffer.from(text)])
}

export const appendResults = { refused: 0, accepted: 1, notPermitted: 2 } as const

export function appendAnswer(result: keyof typeof appendResults, length: number): Buffer {
  const message = zeros(12)
  message[0] = types.appendAnswer
  message[3] = appendResults[result]
  writeOffset(message, length, 4)
  return message
}

export function setKeyAnswer(done: boolean, request: number): Buffer {
  const message = Buffer.from([types.setKeyAnswer, 0, 0, Number(done), 0, 0])
  message.writeUInt16BE(request, 4)
  return message
}

/** A key's encoded size in a message, in bytes. */
export const encodedLength = ({ name, value }: Pick<Key, 'name' | 'value'>): number =>
  12 + name.length + value.length

/** Encodes keys in wire format, concatenated in an unpooled buffer. */
export function encodeKeys(keys: readonly Key[]): Buffer {
  const size = keys.reduce((sum, key) => sum + encodedLength(key), 0)
  const bytes = Buffer.allocUnsafeSlow(size)
  let at = 0
  for (const { name, value, version } of keys) {
    at = bytes.writeUInt32BE(version, at)
    at = bytes.writeUInt32BE(name.length, at)
    at += name.copy(bytes, at)
    at = bytes.writeUInt32BE(value.length, at)
    at += value.copy(bytes, at)
  }
  return bytes
}

/** The header of a keys message. */
export const keysHead = Buffer.from([types.keys, 0])
