/**
 * Engine.IO, the transport of Socket.IO. A packet is a type digit plus text, sent as one websocket frame or
 * batched in an HTTP body. socket.io-client 1 and 2 speak revision 3; versions 3 and 4 speak revision 4
 * (github.com/socketio/engine.io-protocol).
 */
export type Revision = 3 | 4

/** In the order of their digits. */
const packetTypes = ['open', 'close', 'ping', 'pong', 'message', 'upgrade', 'noop'] as const

export type Packet = Readonly<{ type: (typeof packetTypes)[number]; data: string }>

/** Parses a text frame; null if it is not a packet. */
export function readPacket(text: string): Packet | null {
  const type = packetTypes[text.charCodeAt(0) - 48]
  return type ? { type, data: text.slice(1) } : null
}

export const packetText = ({ type, data }: Packet): string => `${packetTypes.indexOf(type)}${data}`

/** The client starts the heartbeat in revision 3, the server in revision 4. Both times are in milliseconds. */
export const heartbeat = { pingInterval: 20_000, pingTimeout: 20_000 } as const

/**
 * The first packet of a session. `upgrades` lists the transports to upgrade to; it is empty on a websocket.
 */
export const openPacket = (
  sid: string,
  upgrades: readonly 'websocket'[],
  revision: Revision,
  maxPayload: number,
): string =>
  packetText({
    type: 'open',
    data: JSON.stringify({ sid, upgrades, ...heartbeat, ...(revision === 4 && { maxPayload }) }),
  })

/** A polling response's body and content type. */
export type Payload = Readonly<{ type: string; body: string | Uint8Array<ArrayBuffer> }>

/**
 * Encodes one packet as a polling response. Revision 3 uses text only on request (`b64=1`): other clients may
 * mistake text for the answer to their own POST, and poll in a tight loop. The binary form is a zero, the
 * length's digits as bytes, 255, and the packet.
 *
 * @param packet must be ASCII, because clients disagree on the length of other text
 */
export function payloadOf(packet: string, revision: Revision, asText: boolean): Payload {
  if (revision === 4) return { type: 'text/plain; charset=UTF-8', body: packet }
  const length = String(packet.length)
  if (asText) return { type: 'text/plain; charset=UTF-8', body: `${length}:${packet}` }
  const digits = Array.from(length, Number)
  const body = Uint8Array.from([0, ...digits, 255, ...new TextEncoder().encode(packet)])
  return { type: 'application/octet-stream', body }
}

/**
 * Extracts the message packets from a polling POST. In revision 3 each packet is prefixed with its length in
 * UTF-16 units; parsing stops at a malformed prefix.
 */
export function readPayload(body: string, revision: Revision): string[] {
  const packets = revision === 4 ? body.split('\u001e') : []
  for (let at = 0; revision === 3 && at < body.length;) {
    const colon = body.indexOf(':', at)
    const length = Number(body.slice(at, colon))
    if (colon < 0 || !(length > 0)) break
    at = colon + 1 + length
    packets.push(body.slice(colon + 1, at))
  }
  return packets.flatMap((text) => {
    const packet = readPacket(text)
    return packet?.type === 'message' ? packet.data : []
  })
}
