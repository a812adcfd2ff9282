import { textFrame, textOf } from '../../edge/frame.ts'
import type { Ending, Socket, SocketHandlers } from '../../edge/socket.ts'
import { reject } from '../../hub/rejection.ts'
import type { Accept, PresenceClient, Visit } from '../commands.ts'
import { maxFrame, parseCommand } from '../protocol.ts'
import { heartbeat, openPacket, packetText, readPacket, type Revision } from './engine.ts'
import { frames, readSocketPacket, type SocketPacket } from './packet.ts'
import type { Polls } from './polls.ts'
import type { Tickets } from './ticket.ts'
import { socketIoWire } from './wire.ts'

/** What the request for a websocket has said. */
export type UpgradeRequest = Readonly<{
  revision: Revision
  /** The ticket of a client that polled first; null if it starts with the websocket. */
  ticket: string | null
  visit: Visit
  /** `_domestic` of the address. */
  domestic: string | null
}>

export type SocketIoDeps = Readonly<{
  accept: Accept
  polls: Polls
  tickets: Tickets
}>

/** One websocket of socket.io-client: 1 and 2 by revision 3 of Engine.IO, 3 and 4 by revision 4. */
export class SocketIoClient implements SocketHandlers {
  readonly #socket: Socket
  readonly #request: UpgradeRequest
  readonly #deps: SocketIoDeps
  readonly #client: PresenceClient
  /** The client first leaves polling, then identifies itself if its protocol has that step, then joins. */
  #phase: 'polling' | 'connecting' | 'in'
  #heartbeat: NodeJS.Timeout | null = null

  constructor(socket: Socket, request: UpgradeRequest, deps: SocketIoDeps) {
    this.#socket = socket
    this.#request = request
    this.#deps = deps
    const { revision, ticket, visit } = request
    this.#client = deps.accept(socket, socketIoWire(revision), visit)
    this.#phase = 'polling'
    if (ticket !== null) return
    this.#write(openPacket(deps.tickets.issue(Date.now()), [], revision, maxFrame))
    this.#begin()
  }

  frame(data: Buffer, isBinary: boolean): void {
    // It belongs to an event that was not listened to.
    if (isBinary) return
    const text = textOf(data, false)
    const packet = text === null ? null : readPacket(text)
    if (!packet) return this.#socket.destroy()
    switch (packet.type) {
      case 'ping':
        if (packet.data === 'probe' && this.#request.ticket !== null)
          this.#deps.polls.probed(this.#request.ticket)
        return this.#write(packetText({ type: 'pong', data: packet.data }))
      case 'upgrade':
        return this.#begin()
      case 'message':
        return this.#message(packet.data)
      case 'close':
        return this.#leave()
      case 'pong':
      case 'noop':
      case 'open':
        return
    }
  }

  ended(how: Ending): void {
    if (this.#heartbeat) clearInterval(this.#heartbeat)
    this.#client.ended(how)
  }

  /** It is done with polling, or never did. */
  #begin(): void {
    if (this.#phase !== 'polling') return
    this.#phase = 'connecting'
    const { revision, ticket } = this.#request
    if (revision === 3) this.#join(null)
    else
      this.#heartbeat = setInterval(
        () => this.#write(packetText({ type: 'ping', data: '' })),
        heartbeat.pingInterval,
      ).unref()
    if (ticket === null) return
    const messages = this.#deps.polls.messagesOf(ticket)
    for (const message of messages) this.#message(message)
    // In revision 4 it has said who it is by then, and would wait for an answer for ever: so it is to say it again.
    if (revision === 4 && messages.length === 0) this.#socket.end(null)
  }

  #message(message: string): void {
    const packet = this.#phase === 'polling' ? null : readSocketPacket(message)
    if (!packet) return this.#socket.destroy()
    const { type, namespace } = packet
    if (namespace !== '/') {
      if (type === 'connect')
        this.#write(frames.refused('Invalid namespace', this.#request.revision === 4, namespace))
    } else if (type === 'connect') {
      if (this.#phase === 'connecting') this.#join(packet.data)
    } else if (this.#phase !== 'in') this.#socket.destroy()
    else if (type === 'disconnect') this.#leave()
    else if (type === 'event') this.#event(packet)
  }

  /** `auth`: what the client has in its options under this name. */
  #join(auth: unknown): void {
    this.#phase = 'in'
    const { domestic } = this.#request
    const { token, client } = textsOf(auth)
    const command = parseCommand({ type: 'hello', token, client, domestic })
    this.#client.receive({ id: null, command })
  }

  #event({ ack, name, values }: Extract<SocketPacket, { type: 'event' }>): void {
    if (ack !== null) this.#write(frames.acknowledged(ack))
    const fields = fieldsOf(name, values[0])
    const _id = fields?.['_id']
    const id = Number.isSafeInteger(_id) && Number(_id) >= 0 ? String(_id) : null
    this.#client.receive({ id, command: fields ? parseCommand(fields) : unknown })
  }

  #leave(): void {
    if (this.#phase === 'in') this.#client.receive({ id: null, command: { type: 'leave' } })
    else this.#socket.end(null)
  }

  #write(text: string): void {
    this.#socket.write([textFrame(text)])
  }
}

const unknown = reject('Unknown command')

/** What an event of submergence asks for, with the names that `plenum.v1` has for it; null for any other event. */
function fieldsOf(name: string, value: unknown): Readonly<Record<string, unknown>> | null {
  if (name === 'link') return { type: name, query: value }
  const fields = typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {}
  if (name === 'action') return { ...fields, type: name }
  if (name !== 'peer') return null
  const { token, to, sdp, ICE } = fields
  return {
    type: name,
    token,
    to,
    ...(sdp !== undefined && { sdp }),
    ...(ICE !== undefined && { ice: readIce(ICE) }),
  }
}

/** A candidate is JSON text there; what is none is left as it is, and is refused for that. */
function readIce(ice: unknown): unknown {
  try {
    return JSON.parse(String(ice))
  } catch {
    return ice
  }
}

/** What of `auth` may say who it is. */
function textsOf(auth: unknown): Readonly<Record<string, string | undefined>> {
  if (typeof auth !== 'object' || auth === null) return {}
  return Object.fromEntries(Object.entries(auth).filter(([, value]) => typeof value === 'string'))
}
