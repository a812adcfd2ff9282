import { parseJson } from '../../edge/text/json.ts'
import { textFrame, textOf } from '../../edge/sockets/frame.ts'
import type { Socket, SocketHandlers } from '../../edge/sockets/socket.ts'
import { elementTexts } from '../../hub/json-text.ts'
import { reject } from '../../hub/rejection.ts'
import type { Accept, PresenceClient, Visit } from '../commands.ts'
import { frameBounds, maxFrame, parseCommand } from '../protocol.ts'
import { heartbeat, openPacket, packetText, readPacket, type Revision } from './engine.ts'
import { frames, readSocketPacket, type SocketPacket } from './packet.ts'
import type { Polls } from './polls.ts'
import type { Tickets } from './ticket.ts'
import { sidOfPeer, SocketIoWire } from './wire.ts'

/** The parameters of the upgrade request. */
export type UpgradeRequest = Readonly<{
  revision: Revision
  /** The ticket of a client that polled first; null if it starts with the websocket. */
  ticket: string | null
  visit: Visit
  /** The `_domestic` query parameter. */
  domestic: string | null
}>

export type SocketIoDeps = Readonly<{
  accept: Accept
  polls: Polls
  tickets: Tickets
}>

/** Limit of the CONNECTs on one websocket, which would otherwise stay open without a credential. */
const maxAttempts = 3

/**
 * One socket.io-client websocket. Versions 1 and 2 use Engine.IO revision 3; versions 3 and 4 use revision 4.
 */
export class SocketIoClient implements SocketHandlers {
  readonly #socket: Socket
  readonly #request: UpgradeRequest
  readonly #deps: SocketIoDeps
  #client: PresenceClient
  /** The client first leaves polling, then identifies itself if its protocol has that step, then joins. */
  #phase: 'polling' | 'connecting' | 'in'
  #heartbeat: NodeJS.Timeout | null = null

  constructor(socket: Socket, request: UpgradeRequest, deps: SocketIoDeps) {
    this.#socket = socket
    this.#request = request
    this.#deps = deps
    const { revision, ticket } = request
    this.#client = this.#accept(1)
    this.#phase = 'polling'
    if (ticket !== null) return
    this.#write(openPacket(deps.tickets.issue(Date.now()), [], revision, maxFrame))
    this.#begin()
  }

  frame(data: Buffer, isBinary: boolean): void {
    // Binary frames are attachments of events that we ignore.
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
        return this.#socket.end(null)
      case 'pong':
      case 'noop':
      case 'open':
        return
    }
  }

  /** These clients close the transport in good order whenever they drop it. Only a DISCONNECT means leaving. */
  ended(): void {
    if (this.#heartbeat) clearInterval(this.#heartbeat)
    if (this.#request.ticket !== null) this.#deps.polls.unfollow(this.#request.ticket)
    this.#client.ended('lost')
  }

  #accept(attempt: number): PresenceClient {
    const { revision, visit } = this.#request
    const listen = (): void => {
      this.#phase = 'connecting'
      this.#client = this.#accept(attempt + 1)
    }
    const retry = { wasRefused: attempt > 1, listen: attempt < maxAttempts ? listen : null }
    return this.#deps.accept(this.#socket, new SocketIoWire(revision, retry), visit)
  }

  /** Starts the protocol on the websocket, after polling or without it. */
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
    // The CONNECT may have been posted, to any node, or may follow on the websocket.
    if (ticket !== null) this.#deps.polls.follow(ticket, (message) => this.#message(message))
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
    else if (type === 'disconnect') this.#client.receive({ id: null, command: { type: 'leave' } })
    else if (type === 'event') this.#event(packet)
  }

  /** `auth` is the client's `auth` option. */
  #join(auth: unknown): void {
    this.#phase = 'in'
    const { domestic } = this.#request
    const { token, client } = textsOf(auth)
    const command = parseCommand({ type: 'hello', token, client, domestic }, '{}')
    this.#client.receive({ id: null, command })
  }

  #event({ ack, name, values, text }: Extract<SocketPacket, { type: 'event' }>): void {
    if (ack !== null) this.#write(frames.acknowledged(ack))
    const fields = fieldsOf(name, values[0])
    const _id = fields?.['_id']
    const id = Number.isSafeInteger(_id) && Number(_id) >= 0 ? String(_id) : null
    // Only links and actions have a value that is passed on as text.
    const [, value = 'null'] = name === 'peer' ? [] : elementTexts(text)
    const source = name === 'link' ? `{"query":${value}}` : value
    this.#client.receive({ id, command: fields ? parseCommand(fields, source) : unknown })
  }

  #write(text: string): void {
    this.#socket.write([textFrame(text)])
  }
}

const unknown = reject('Unknown command')

/** Maps a submergence event to the fields of a `plenum.v1` command; null for other events. */
function fieldsOf(name: string, value: unknown): Readonly<Record<string, unknown>> | null {
  if (name === 'link') return { type: name, query: value }
  const fields = typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {}
  if (name === 'action') return { ...fields, type: name }
  if (name !== 'peer') return null
  const { token, to, sdp, ICE } = fields
  return {
    type: name,
    token,
    to: sidOfPeer(to),
    ...(sdp !== undefined && { sdp }),
    ...(ICE !== undefined && { ice: readIce(ICE) }),
  }
}

/** These clients send a candidate as JSON text. Anything else is returned unchanged. */
function readIce(ice: unknown): unknown {
  try {
    return parseJson(String(ice), frameBounds)
  } catch {
    return ice
  }
}

/** The string-valued fields of `auth`. */
function textsOf(auth: unknown): Readonly<Record<string, string | undefined>> {
  if (typeof auth !== 'object' || auth === null) return {}
  return Object.fromEntries(Object.entries(auth).filter(([, value]) => typeof value === 'string'))
}
