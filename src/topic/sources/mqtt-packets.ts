/** The MQTT 3.1.1 packet types that a topic reader needs, with their flags (section 2.2). */
export const kind = {
  connect: 0x10,
  connectAck: 0x20,
  publish: 0x30,
  publishAck: 0x40,
  subscribe: 0x82,
  subscribeAck: 0x90,
  unsubscribe: 0xa2,
  ping: 0xc0,
  disconnect: 0xe0,
} as const

/** `kind` without its flags. The body is null if it exceeded the limit and was skipped. */
export type Packet = Readonly<{ kind: number; flags: number; body: Buffer | null }>

/** Parses packets from a byte stream with arbitrary chunk boundaries. */
export class PacketReader {
  readonly #maxBytes: number
  #parts: Buffer[] = []
  #length = 0
  /** The bytes needed before parsing is tried again. */
  #needed = 2
  #skipped = 0

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes
  }

  /** @throws Error if the data is not MQTT */
  read(chunk: Buffer): Packet[] {
    const skipped = Math.min(this.#skipped, chunk.length)
    this.#skipped -= skipped
    this.#parts.push(chunk.subarray(skipped))
    this.#length += chunk.length - skipped
    if (this.#length < this.#needed) return []
    const data = this.#parts.length === 1 && this.#parts[0] ? this.#parts[0] : Buffer.concat(this.#parts)
    const packets: Packet[] = []
    let at = 0
    for (let next = this.#next(data, at); next; next = this.#next(data, at)) {
      packets.push(next.packet)
      at = next.end
    }
    this.#skipped += Math.max(0, at - data.length)
    this.#parts = [data.subarray(at)]
    this.#length = Math.max(0, data.length - at)
    return packets
  }

  /**
   * Parses the packet at `at`, or returns null if it is incomplete. For a skipped packet, `end` may lie
   * beyond `data`.
   */
  #next(data: Buffer, at: number): { packet: Packet; end: number } | null {
    let length = 0
    let body = at + 1
    for (let shift = 0, more = true; more; shift += 7, body++) {
      const byte = data[body]
      if (shift > 21) throw new Error('the message bus does not speak MQTT')
      if (byte === undefined) {
        this.#needed = Math.max(2, data.length - at + 1)
        return null
      }
      length |= (byte & 0x7f) << shift
      more = byte > 0x7f
    }
    const end = body + length
    const first = data[at] ?? 0
    const packet = { kind: first & 0xf0, flags: first & 0x0f }
    if (length > this.#maxBytes) return { packet: { ...packet, body: null }, end }
    if (end > data.length) {
      this.#needed = end - at
      return null
    }
    return { packet: { ...packet, body: data.subarray(body, end) }, end }
  }
}

/** Encodes a packet. String parts are prefixed with their length. */
export function packet(first: number, ...parts: (string | Buffer)[]): Buffer {
  const body = Buffer.concat(parts.map((part) => (typeof part === 'string' ? text(part) : part)))
  const length: number[] = []
  for (let rest = body.length; rest > 0 || length.length === 0; rest >>>= 7)
    length.push((rest & 0x7f) | (rest > 0x7f ? 0x80 : 0))
  return Buffer.concat([Buffer.from([first, ...length]), body])
}

export function twoBytes(number: number): Buffer {
  return Buffer.from([number >> 8, number & 0xff])
}

/**
 * Parses a PUBLISH packet. `id` is null if it needs no acknowledgement.
 *
 * @throws Error if it is truncated
 */
export function readPublish(
  flags: number,
  body: Buffer,
): { topic: Buffer; payload: Buffer; id: Buffer | null } {
  const end = body.length < 2 ? Infinity : 2 + body.readUInt16BE(0)
  const begin = (flags & 0x06) === 0 ? end : end + 2
  if (begin > body.length) throw new Error('the message bus does not speak MQTT')
  return {
    topic: body.subarray(2, end),
    payload: body.subarray(begin),
    id: begin === end ? null : body.subarray(end, begin),
  }
}

/** The packet identifier of a response; 0 if it has none. */
export function questionOf({ kind: of, body }: Packet): number {
  return of === kind.connectAck || !body || body.length < 2 ? 0 : body.readUInt16BE(0)
}

/** The sizes of the properties that an MQTT 5 CONNACK can have. All others are prefixed with their length. */
const propertyBytes: Readonly<Record<number, number>> = {
  ...{ 0x11: 4, 0x13: 2, 0x21: 2, 0x22: 2, 0x27: 4 },
  ...{ 0x24: 1, 0x25: 1, 0x28: 1, 0x29: 1, 0x2a: 1 },
}
const receiveMaximum = 0x21
const userProperty = 0x26

/** How many unconfirmed publications an MQTT 5 CONNACK allows (section 3.2.2.3). */
export function receiveMaximumOf(body: Buffer): number {
  let at = 2
  // Skip the length of the properties: they fill the rest.
  while ((body[at] ?? 0) > 0x7f) at++
  for (at++; at < body.length;) {
    const name = body.readUInt8(at++)
    if (name === receiveMaximum) return Math.max(1, body.readUInt16BE(at))
    if (name === userProperty) at += 2 + body.readUInt16BE(at)
    at += propertyBytes[name] ?? 2 + body.readUInt16BE(at)
  }
  return 0xffff
}

function text(of: string): Buffer {
  const bytes = Buffer.from(of)
  return Buffer.concat([twoBytes(bytes.length), bytes])
}
