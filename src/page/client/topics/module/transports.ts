import { parametersOf, prefixMark, splitPatterns } from '../filter.ts'

export type Transport = 'websocket' | 'events'

/** A message as it has come. `text` is its frame, or its event's data. */
export type Received = { cursor: string; topic: string; body: unknown; text: string }

type Parse = (json: string) => unknown

/** The completeness of the replay after a cursor (docs/clients/topic.md). */
export type Replay = 'live' | 'exact' | 'overlap' | 'gap'

/** The reason for a disconnect. Only `lost` is retried; the others need a new token, origin or patterns. */
export type Ending = 'lost' | 'token' | 'expired' | 'origin' | 'patterns'

/** An event from a connection of either transport. */
export type Arrival =
  | { type: 'message'; message: Received }
  /** A cursor to resume from while there are no messages. */
  | { type: 'tick'; cursor: string }
  /** A mere sign of life. */
  | { type: 'sign' }
  /** The active patterns. Permissions may narrow the requested ones. */
  | { type: 'served'; patterns: readonly string[] }
  /** Messages arrive from now on. */
  | { type: 'joined'; replay: Replay }
  | { type: 'source'; isUp: boolean; hasGap: boolean }
  /** The answer to another command than the subscription. */
  | { type: 'answer'; id: string; error?: string; again?: boolean; isBusy?: boolean }
  /** The server's error for a refused part of the request. */
  | { type: 'refusal'; text: string }
  /** The browser is reconnecting automatically. */
  | { type: 'away' }
  | { type: 'ended'; ending: Ending }

export type Request = {
  /** The websocket's URL. */
  url: string
  patterns: readonly string[]
  after: string | null
  token: string | null
  parse: Parse
}

export type Connection = {
  /** Sends a command, if the transport allows it. */
  say?: (command: object) => void
  /** No events follow this call. */
  close: () => void
}

/** Opens a connection. `heard` is never called before this returns. */
export type Connect = (request: Request, heard: (arrival: Arrival) => void) => Connection

type Served = { topics?: readonly string[]; prefixes?: readonly string[] }

type Frame = {
  type: string
  cursor?: string
  topic?: string
  body?: unknown
  msg?: string
  id?: string
  again?: boolean
  code?: string
  data?: Served & {
    cursor?: string
    source?: string
    state?: string
    gap?: boolean
    id?: string
    replay?: Replay
  }
}

const subscription = 'feed'
const expiredCode = 4003
const tokenCode = 4520
const maxFailuresPerTransport = 2

/**
 * Chooses the transport after consecutive failures. It starts with websocket unless only events have ever worked, and
 * switches after every two failures.
 */
export function chooseTransport(failures: number, worked: ReadonlySet<Transport>): Transport {
  const first = worked.has('events') && !worked.has('websocket') ? 'events' : 'websocket'
  const other = first === 'websocket' ? 'events' : 'websocket'
  return Math.floor(failures / maxFailuresPerTransport) % 2 === 0 ? first : other
}

const sourceOf = (state: string | undefined, hasGap = false): Arrival => ({
  type: 'source',
  isUp: state === 'up',
  hasGap,
})

const servedBy = ({ topics = [], prefixes = [] }: Served): Arrival => ({
  type: 'served',
  patterns: [...topics, ...prefixes.map((prefix) => prefixMark + prefix)],
})

/** Parses a `plenum.v1` frame. */
export function readFrame(text: string, parse: Parse): Arrival[] {
  const {
    type,
    cursor = '',
    topic = '',
    body,
    msg = '',
    id,
    again = false,
    code,
    data = {},
  } = parse(text) as Frame
  switch (type) {
    case 'message':
      return [{ type, message: { cursor, topic, body, text } }]
    case 'tick':
      return [{ type, cursor }]
    case 'welcome':
      return [sourceOf(data.source), { type: 'tick', cursor: data.cursor ?? '' }]
    case 'source':
      return [sourceOf(data.state, data.gap)]
    case 'ack':
      return data.id === subscription
        ? [servedBy(data), { type: 'joined', replay: data.replay ?? 'live' }]
        : [{ type: 'answer', id: data.id ?? '' }]
    case 'error': {
      if (id !== undefined && id !== subscription)
        return [{ type: 'answer', id, error: msg, again, isBusy: code === 'busy' }]
      const refusal = { type: 'refusal', text: msg } as const
      // The whole subscription was refused, but the connection stays open.
      return id === subscription ? [refusal, { type: 'joined', replay: 'live' }] : [refusal]
    }
    default:
      return [{ type: 'sign' }]
  }
}

/** Connects by websocket. Browsers hide the reason for a refusal, so it is fetched from the same address. */
export const connectByWebSocket: Connect = ({ url, patterns, after, token, parse }, heard) => {
  const socket = new WebSocket(url, 'plenum.v1')
  let isClosed = false
  const say = (command: object): void => socket.send(JSON.stringify(command))
  socket.addEventListener('open', () => {
    if (token !== null) say({ type: 'token', token })
    say({
      type: 'subscribe',
      id: subscription,
      ...splitPatterns(patterns),
      ...(after === null ? {} : { after }),
    })
  })
  socket.addEventListener('message', ({ data }) => {
    if (!isClosed) for (const arrival of readFrame(String(data), parse)) heard(arrival)
  })
  socket.addEventListener('close', ({ code }) => {
    if (isClosed) return
    const ending = code === expiredCode ? 'expired' : code === tokenCode ? 'token' : 'lost'
    heard({ type: 'ended', ending })
  })
  return {
    say: (command) => socket.readyState === WebSocket.OPEN && say(command),
    close() {
      isClosed = true
      socket.close()
    },
  }
}

/** Parses a server-sent event. `name` is `message` for unnamed events. */
export function readEvent(name: string, id: string, data: string, parse: Parse): Arrival[] {
  switch (name) {
    case 'message': {
      const { topic, body } = parse(data) as { topic: string; body: unknown }
      return [{ type: 'message', message: { cursor: id, topic, body, text: data } }]
    }
    case 'tick':
      return [{ type: 'tick', cursor: id }]
    case 'replay':
      return [
        ...(id === '' ? [] : [{ type: 'tick', cursor: id } as const]),
        { type: 'joined', replay: data as Replay },
      ]
    case 'topics':
      return [servedBy(JSON.parse(data) as Served)]
    case 'source': {
      const { state, gap } = JSON.parse(data) as { state: string; gap?: boolean }
      return [sourceOf(state, gap)]
    }
    default:
      return [{ type: 'sign' }]
  }
}

/** Connects by server-sent events, for networks that block websockets. */
export const connectByEvents: Connect = ({ url, patterns, after, token, parse }, heard) => {
  const address = new URL('../topics/events', url.replace(/^ws/, 'http'))
  address.search = new URLSearchParams([
    ...parametersOf(patterns),
    ...(after === null ? [] : [['after', after]]),
    ...(token === null ? [] : [['token', token]]),
  ]).toString()
  const source = new EventSource(address)
  let isClosed = false
  for (const name of ['message', 'tick', 'topics', 'replay', 'source'])
    source.addEventListener(name, (event) => {
      const { lastEventId, data } = event as MessageEvent<string>
      if (!isClosed) for (const arrival of readEvent(name, lastEventId, data, parse)) heard(arrival)
    })
  source.addEventListener('error', () => {
    if (isClosed) return
    if (source.readyState !== EventSource.CLOSED) return heard({ type: 'away' })
    void whyRefused(address).then((arrivals) => {
      if (!isClosed) arrivals.forEach(heard)
    })
  })
  return {
    close() {
      isClosed = true
      source.close()
    },
  }
}

const refusalMs = 8000

/** An `EventSource` gives up on any status but 200, without revealing the status. */
async function whyRefused(address: URL): Promise<Arrival[]> {
  const asking = new AbortController()
  const limit = setTimeout(() => asking.abort(), refusalMs)
  try {
    // oxlint-disable-next-line no-restricted-globals -- `request` would wait for the end of a stream
    const answer = await fetch(address, { cache: 'no-store', signal: asking.signal })
    if (![400, 401, 403].includes(answer.status)) return [{ type: 'ended', ending: 'lost' }]
    const text = (await answer.text()).trim()
    if (answer.status === 400)
      return [
        { type: 'refusal', text },
        { type: 'ended', ending: 'patterns' },
      ]
    return [{ type: 'ended', ending: text.includes('origin not allowed') ? 'origin' : 'token' }]
  } catch {
    return [{ type: 'ended', ending: 'lost' }]
  } finally {
    // If the request succeeds after all, its response never ends.
    asking.abort()
    clearTimeout(limit)
  }
}
