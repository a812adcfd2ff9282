import { textFrame } from '../../edge/sockets/frame.ts'
import type { Socket } from '../../edge/sockets/socket.ts'
import { withMemberText } from '../../hub/json-text.ts'
import type { ByeReason, PeerNews, Telling, Wire } from '../commands.ts'
import type { Revision } from './engine.ts'
import { frames } from './packet.ts'

/** Legacy clients show a refusal's reason only if the connection stays open briefly. */
const partingMs = 2000

/** The sid in a peer's name, as a client repeats it in `to`. */
export const sidOfPeer = (name: unknown): unknown => (typeof name === 'string' ? name.split('.', 1)[0] : name)

/** A revision 4 client may answer a refusal with another CONNECT, on the same websocket or on a new one. */
export type Retry = Readonly<{
  /** Whether this websocket has had a refusal. */
  wasRefused: boolean
  /** Awaits the next CONNECT on this websocket; null if it has had enough. */
  listen: (() => void) | null
}>

/** The Socket.IO wire format of one connection, which keeps submergence's event names and fields. */
export class SocketIoWire implements Wire {
  readonly name = 'old'
  readonly #revision: Revision
  readonly #retry: Retry
  #sid = ''

  constructor(revision: Revision, retry: Retry) {
    this.#revision = revision
    this.#retry = retry
  }

  encode(telling: Telling): Buffer[] {
    if (telling.type === 'welcome') this.#sid = telling.sid
    return textsOf(telling, this.#revision, this.#sid).map(textFrame)
  }

  end(socket: Socket, reason: ByeReason): void {
    switch (reason) {
      case 'refused':
      case 'crowded':
        return this.#refuse(socket)
      case 'unreadable':
        if (this.#revision === 3) return this.#refuse(socket)
        // No CONNECT has come. A refused client is to stay away; any other may have lost it, and has to reconnect.
        return this.#retry.wasRefused ? part(socket, [frames.disconnected]) : socket.end(null)
      case 'logout':
      case 'kicked':
        return part(socket, [frames.disconnected])
      // These clients reconnect only after what looks like a network failure.
      case 'stopping':
      case 'expired':
      case 'elsewhere':
        return socket.end(null)
    }
  }

  #refuse(socket: Socket): void {
    const refused = frames.refused('not authorized', this.#revision === 4)
    if (this.#revision === 3) return part(socket, [refused, frames.disconnected])
    // A DISCONNECT would end the attempt that the client's handler of this error has begun.
    if (!this.#retry.listen) return part(socket, [refused])
    socket.write([textFrame(refused)])
    this.#retry.listen()
  }
}

function part(socket: Socket, texts: readonly string[]): void {
  socket.write(texts.map(textFrame))
  setTimeout(() => socket.end(null), partingMs).unref()
}

function textsOf(telling: Telling, revision: Revision, sid: string): string[] {
  switch (telling.type) {
    case 'welcome':
      return [frames.connected(revision === 4 ? telling.sid : null)]
    case 'event':
      return [frames.event('event', telling.event)]
    case 'peer':
      return peerTexts(telling, revision === 3 ? `.${sid.slice(-6)}` : '')
    case 'notLinked':
      return [peerEvent({ error: telling.error }, telling.queryJson)]
    case 'reply': {
      if (telling.id === null) return []
      const fields = { _id: Number(telling.id), status: String(telling.status) }
      return [frames.event('reply', withMemberText(fields, 'content', telling.contentJson))]
    }
    case 'error':
      return telling.id === null ? [] : [refusedAction(telling.id, telling.rejection)]
    // The submergence client mistakes an error without a query for a new peer, and offers it a connection.
    case 'peerError':
    case 'presence':
    case 'linked':
    case 'ack':
      return []
  }
}

const event = (name: string, value: object): string => frames.event(name, JSON.stringify(value))

const peerEvent = (fields: object, queryJson: string): string =>
  frames.event('peer', withMemberText(fields, 'query', queryJson))

function refusedAction(id: string, { text, again }: { text: string; again: boolean }): string {
  return event('reply', { _id: Number(id), status: again ? '429' : '400', content: { error: text } })
}

/**
 * These clients learn of departures from WebRTC; any message about a departed peer would make them connect to it.
 *
 * `suffix` gives peers other names on each connection. After a reconnect they make new offers, and the submergence
 * client would apply one from a known name to the channel that it still has, which breaks that channel permanently.
 */
function peerTexts(news: PeerNews, suffix: string): string[] {
  if (!('init' in news || 'signal' in news)) return []
  const { token, queryJson } = news
  const from = news.from + suffix
  if ('init' in news) return [peerEvent({ token, from, init: true }, queryJson)]
  const { signal } = news
  if ('sdp' in signal) return [peerEvent({ token, from, sdp: signal.sdp }, queryJson)]
  return 'ice' in signal ? [peerEvent({ token, from, ICE: signal.ice }, queryJson)] : []
}
