import { textFrame } from '../../edge/frame.ts'
import type { Socket } from '../../edge/socket.ts'
import type { PeerNews, Telling, Wire } from '../commands.ts'
import type { Revision } from './engine.ts'
import { frames } from './packet.ts'

/** Legacy clients show a refusal's reason only if the connection stays open briefly. */
const partingMs = 2000

/** The Socket.IO wire formats, which keep submergence's event names and fields. */
const wires: Record<Revision, Wire> = { 3: wireOf(3), 4: wireOf(4) }

export const socketIoWire = (revision: Revision): Wire => wires[revision]

function wireOf(revision: Revision): Wire {
  return {
    name: 'old',
    encode: (telling) => textsOf(telling, revision).map(textFrame),
    end(socket, reason) {
      switch (reason) {
        case 'refused':
        case 'crowded':
        case 'unreadable':
          return part(socket, [frames.refused('not authorized', revision === 4), frames.disconnected])
        case 'logout':
        case 'kicked':
          return part(socket, [frames.disconnected])
        // These clients reconnect only after what looks like a network failure.
        case 'stopping':
        case 'expired':
        case 'elsewhere':
          return socket.end(null)
      }
    },
  }
}

function part(socket: Socket, texts: readonly string[]): void {
  socket.write(texts.map(textFrame))
  setTimeout(() => socket.end(null), partingMs).unref()
}

function textsOf(telling: Telling, revision: Revision): string[] {
  switch (telling.type) {
    case 'welcome':
      return [frames.connected(revision === 4 ? telling.sid : null)]
    case 'event':
      return [frames.event('event', telling.event)]
    case 'peer':
      return peerTexts(telling)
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
    // The submergence client takes an error without a query for a new peer, and offers it a connection.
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

/** These clients learn of departures from WebRTC; any message about a departed peer would make them connect to it. */
function peerTexts(news: PeerNews): string[] {
  const { token, query } = news
  if ('init' in news) return [event('peer', { token, query, from: news.from, init: true })]
  if (!('signal' in news)) return []
  const { from, signal } = news
  if ('sdp' in signal) return [event('peer', { token, query, from, sdp: signal.sdp })]
  return 'ice' in signal ? [event('peer', { token, query, from, ICE: signal.ice })] : []
}
