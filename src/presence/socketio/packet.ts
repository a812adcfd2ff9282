import { tryJson } from '../../edge/text/json.ts'
import { frameBounds } from '../protocol.ts'

/**
 * Socket.IO packets, carried in Engine.IO messages: protocols 4 and 5, which differ in how a connection begins
 * (github.com/socketio/socket.io-protocol).
 */
export type SocketPacket = Readonly<{ namespace: string }> &
  (
    | Readonly<{ type: 'connect'; data: unknown }>
    | Readonly<{ type: 'disconnect' }>
    /** `ack` is the id of the acknowledgement that the client wants; `text` is the JSON of name and values. */
    | Readonly<{ type: 'event'; ack: number | null; name: string; values: readonly unknown[]; text: string }>
    /** Acknowledgements, which we never request, and events with binary attachments. */
    | Readonly<{ type: 'ignored' }>
  )

const mainNamespace = '/'

/** Parses an Engine.IO message; null if it is malformed. */
export function readSocketPacket(message: string): SocketPacket | null {
  const [whole, type, namespace = mainNamespace, number] =
    /^(?:([0-3])|[56]\d{1,3}-)(?:(\/[^,]*)(?:,|$))?(\d{1,15})?/.exec(message) ?? []
  if (whole === undefined) return null
  const rest = message.slice(whole.length)
  const json = rest === '' ? undefined : tryJson(rest, frameBounds)
  if (json === undefined && rest !== '') return null
  // Protocol 4 clients append their query to the namespace.
  const name = { namespace: namespace.replace(/\?.*/s, '') }
  if (type === '0') return { ...name, type: 'connect', data: json }
  if (type === '1') return { ...name, type: 'disconnect' }
  if (type !== '2') return { ...name, type: 'ignored' }
  if (!Array.isArray(json) || typeof json[0] !== 'string') return null
  const [event, ...values] = json as [string, ...unknown[]]
  return {
    ...name,
    type: 'event',
    ack: number === undefined ? null : Number(number),
    name: event,
    values,
    text: rest,
  }
}

const prefix = (digit: number, namespace: string): string =>
  namespace === mainNamespace ? `4${digit}` : `4${digit}${namespace},`

/** Encoders of Socket.IO packets as Engine.IO messages. `json` must be one complete JSON value. */
export const frames = {
  /** `sid` is sent in protocol 5 only. Without it, those clients mistake the server for an older version. */
  connected: (sid: string | null): string => (sid === null ? '40' : `40${JSON.stringify({ sid })}`),
  event: (name: string, json: string): string => `42[${JSON.stringify(name)},${json}]`,
  acknowledged: (ack: number): string => `43${ack}[]`,
  /** Refuses a connection to a namespace. Protocol 5 needs `isObject`. */
  refused: (text: string, isObject: boolean, namespace = mainNamespace): string =>
    `${prefix(4, namespace)}${JSON.stringify(isObject ? { message: text } : text)}`,
  /** Clients do not reconnect automatically after this. */
  disconnected: '41',
} as const
