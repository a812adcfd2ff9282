import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto'

const timeBytes = 4
const randomPart = 6
const signatureBytes = 16
/** In characters of base64url. */
const length = Math.ceil(((timeBytes + randomPart + signatureBytes) * 4) / 3)

/** How long a client has from its first request to its websocket. */
export const ticketSeconds = 30

/**
 * The session ids of clients that still poll. Any node with the key can verify one, so requests may go to different
 * nodes and none keeps state. A ticket gives no rights.
 */
export class Tickets {
  readonly #key: Buffer

  /** `secret` is the cluster's. It has other uses, so a separate key is derived from it. */
  constructor(secret: Buffer) {
    this.#key = createHmac('sha256', secret).update('tickets of socket.io').digest()
  }

  /** `now` is wall-clock time in milliseconds. */
  issue(now: number): string {
    const head = Buffer.alloc(timeBytes)
    head.writeUInt32BE(Math.trunc(now / 1000))
    const signed = Buffer.concat([head, randomBytes(randomPart)])
    return Buffer.concat([signed, this.#sign(signed)]).toString('base64url')
  }

  /** Whether the ticket is authentic and recent. The same tolerance applies to the future, for clock skew. */
  isGood(ticket: string, now: number): boolean {
    if (ticket.length !== length) return false
    const bytes = Buffer.from(ticket, 'base64url')
    const signed = bytes.subarray(0, timeBytes + randomPart)
    const signature = bytes.subarray(signed.length)
    if (signature.length !== signatureBytes || !timingSafeEqual(signature, this.#sign(signed))) return false
    return Math.abs(now / 1000 - signed.readUInt32BE()) <= ticketSeconds
  }

  #sign(signed: Buffer): Buffer {
    return createHmac('sha256', this.#key).update(signed).digest().subarray(0, signatureBytes)
  }
}
