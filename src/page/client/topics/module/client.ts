import { isInBrowser } from '../../kit/heartbeat.ts'
import { askServer } from '../../kit/lookout.ts'
import { hasEnded, Refusal } from '../../kit/module/refusal.ts'
import { socketUrl } from '../../kit/module/server-url.ts'
import { parseExactly, writeExactly } from '../exact-json.ts'
import type * as api from './api.ts'
import { Publications } from './publications.ts'
import { Reader } from './reader.ts'
import type { Received } from './transports.ts'

export { Refusal }

const messageOf = ({ topic, body, cursor, text }: Received): api.Message => ({
  topic,
  body,
  cursor,
  get json() {
    return writeExactly((parseExactly(text) as { body: unknown }).body)
  },
})

/** The module's entry point: see api.ts. */
export const connect: typeof api.connect = (options = {}) => {
  const url = socketUrl(options.url, import.meta.url, 'ws/topics')
  const publications = new Publications()
  /** Whether server-sent events were given up to try a websocket, which a publication needs. */
  let triesWebSocket = false

  function sendDue(): void {
    if (reader.state.phase !== 'online' || !publications.hasUnsent) return
    if (reader.transport === 'websocket') publications.send((command) => reader.say(command))
    else if (triesWebSocket)
      publications.lost(new Refusal('blocked', 'Publishing needs a websocket, and none gets through'))
    else {
      triesWebSocket = true
      return reader.tryWebSocket()
    }
    triesWebSocket = false
  }

  function changed(state: api.State, before: api.State): void {
    if (state.phase === 'online') sendDue()
    else publications.lost(state.phase === 'ended' ? hasEnded(state.ending) : undefined)
    // Server-sent events tell only a page of the same origin why they are refused.
    if (isInBrowser && state.phase === 'waiting' && before.phase === 'connecting')
      void askServer(url).then((finding) => finding === 'origin' && reader.end(finding))
    topics.onstate?.(reader.state)
  }

  const reader: Reader = new Reader(
    { ...options, url },
    {
      parse: JSON.parse,
      changed,
      received: (message) => topics.onmessage?.(messageOf(message)),
      missed: () => topics.ongap?.(),
      refused: (text) => topics.onerror?.(text),
      answered: (answer) => publications.answered(answer),
    },
  )
  const topics: api.Topics = {
    get state() {
      return reader.state
    },
    get cursor() {
      return reader.cursor
    },
    onstate: null,
    onmessage: null,
    ongap: null,
    onerror: null,
    follow(patterns, after) {
      if (reader.state.phase !== 'ended') reader.follow(patterns, after)
    },
    async publish(topic, body) {
      if (reader.state.phase === 'ended') throw hasEnded(reader.state.ending)
      const taken = publications.add(topic, body)
      sendDue()
      await taken
    },
    retryNow: () => reader.retryNow(),
    leave: () => reader.end('left'),
  }
  reader.start()
  return topics
}
