/**
 * Engine.IO, which carries Socket.IO: packets of a digit and a text, each a websocket frame, or several as the body of an HTTP
 * request or answer. Revision 3 is spoken by socket.io-client 1 and 2, revision 4 by 3 and 4
 * (github.com/socketio/engine.io-protocol).
 */
export type Revision = 3 | 4

/** In the order of their digits. */
const packetTypes = ['open', 'close', 'ping', 'pong', 'message', 'upgrade', 'noop'] as const

export type Packet = Readonly<{ type: (typeof packetTypes)[number]; data: string }>

/** The packet that a text frame is; null where it is none. */
export function readPacket(text: string): Packet | null {
  const type = packetTypes[text.charCodeAt(0) - 48]
  return type ? { type, data: text.slice(1) } : null
}

export const packetText = ({ type, data }: Packet): string => `${packetTypes.indexOf(type)}${data}`

/** The client starts the heartbeat in revision 3, the server in revision 4. Both times are in milliseconds. */
export const heartbeat = { pingInterval: 20_000, pingTimeout: 20_000 } as const

/** The first packet of a session. `upgrades`: where it can go on, which is nowhere for a websocket. */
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

/** The body of an answer to a client that polls, with its type. */
export type Payload = Readonly<{ type: string; body: string | Uint8Array<ArrayBuffer> }>

/**
 * One packet as such a body. In revision 3 it is text only for clients that ask for it (`b64=1`): others may take any text for
 * the answer to a request of their own, and ask again at once, for ever. There it is a zero, the digits of its length as bytes,
 * 255, and then the packet.
 *
 * @param packet of ASCII, or its length would be counted otherwise by some clients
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
 * The messages that a client has posted while it polled, without the other packets. In revision 3 the length of each packet stands
 * before it, counted as JavaScript counts; what does not fit is left out.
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
