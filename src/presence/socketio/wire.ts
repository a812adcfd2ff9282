import { textFrame } from '../../edge/frame.ts'
import type { Socket } from '../../edge/socket.ts'
import type { ByeReason, PeerNews, Telling, Wire } from '../commands.ts'
import type { Revision } from './engine.ts'
import { frames } from './packet.ts'

/** Legacy clients show a refusal's reason only if the connection stays open briefly. */
const partingMs = 2000

/** The sid in a peer's name, as a client repeats it in `to`. */
export const sidOfPeer = (name: unknown): unknown => (typeof name === 'string' ? name.split('.', 1)[0] : name)

/** The Socket.IO wire format of one connection, which keeps submergence's event names and fields. */
export class SocketIoWire implements Wire {
  readonly name = 'old'
  readonly #revision: Revision
  #sid = ''

  constructor(revision: Revision) {
    this.#revision = revision
  }

  encode(telling: Telling): Buffer[] {
    if (telling.type === 'welcome') this.#sid = telling.sid
    return textsOf(telling, this.#revision, this.#sid).map(textFrame)
  }

  end(socket: Socket, reason: ByeReason): void {
    switch (reason) {
      case 'refused':
      case 'crowded':
      case 'unreadable':
        return part(socket, [frames.refused('not authorized', this.#revision === 4), frames.disconnected])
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
      return [event('peer', { error: telling.error, query: telling.query })]
    case 'reply':
      return telling.id === null
        ? []
        : [
            event('reply', {
              _id: Number(telling.id),
              status: String(telling.status),
              content: telling.content,
            }),
          ]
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
  const { token, query } = news
  const from = news.from + suffix
  if ('init' in news) return [event('peer', { token, query, from, init: true })]
  const { signal } = news
  if ('sdp' in signal) return [event('peer', { token, query, from, sdp: signal.sdp })]
  return 'ice' in signal ? [event('peer', { token, query, from, ICE: signal.ice })] : []
}
