import type { Source, SourceOptions } from '../source.ts'
import { readSourceUrl, type SourceForm, type SourceUrl as AnySourceUrl } from '../../edge/network/bus-url.ts'

export { describeSource } from '../../edge/network/bus-url.ts'

type Opener = (url: AnySourceUrl, options: SourceOptions) => Source

const amqp = {
  parameters: ['exchange', 'bind', 'queue', 'stream'],
  load: async (): Promise<Opener> => (await import('./amqp.ts')).openAmqp,
}

const nats = {
  defaultPort: 4222,
  parameters: ['subject', 'stream', 'domain'],
  load: async (): Promise<Opener> => (await import('./nats.ts')).openNats,
}

const mqtt = {
  parameters: ['filter'],
  load: async (): Promise<Opener> => (await import('./mqtt.ts')).openMqtt,
}

const redis = {
  defaultPort: 6379,
  parameters: ['channel', 'stream', 'maxlen'],
  load: async (): Promise<Opener> => (await import('./redis.ts')).openRedis,
}

/** The supported buses by URL scheme. Each one's library is loaded lazily. */
const buses = {
  local: {
    defaultPort: null,
    parameters: [],
    load: async (): Promise<Opener> => (await import('./local.ts')).openLocal,
  },
  zmq: {
    defaultPort: 0,
    isHostOptional: true,
    parameters: ['bind', 'prefix', 'publish'],
    load: async (): Promise<Opener> => (await import('./zmq.ts')).openZmq,
  },
  amqp: { defaultPort: 5672, ...amqp },
  amqps: { defaultPort: 5671, ...amqp },
  nats,
  tls: nats,
  mqtt: { defaultPort: 1883, ...mqtt },
  mqtts: { defaultPort: 8883, ...mqtt },
  redis,
  rediss: redis,
} as const satisfies Readonly<Record<string, SourceForm & { load: () => Promise<Opener> }>>

export type SourceUrl = AnySourceUrl<keyof typeof buses>

/** @throws Error whose message contains no value of the URL, neither its password nor another part */
export function parseSourceUrl(text: string): SourceUrl {
  const url = readSourceUrl(text, buses)
  const fault = faultOf(url)
  if (fault !== null) throw new Error(fault)
  return url
}

/** Finds parameters with which nothing would ever arrive, and for which no broker gives a useful error. */
function faultOf({ parameters }: SourceUrl): string | null {
  for (const name of ['filter', 'subject', 'bind'])
    if (/[#>*+],|,[#>*+]/.test(parameters.get(name) ?? ''))
      return `the parameter "${name}" takes one pattern, not a list`
  const levels = parameters.get('filter')?.split('/') ?? []
  const isMisplaced = (level: string, at: number): boolean =>
    /[+#]/.test(level) && level !== '+' && (level !== '#' || at < levels.length - 1)
  if (parameters.get('filter') === '' || levels.some(isMisplaced))
    return 'the parameter "filter" takes one filter of MQTT: + is a whole level, and # is the last one'
  const maxLength = parameters.get('maxlen')
  if (maxLength !== undefined && !/^[1-9]\d{0,14}$/.test(maxLength))
    return 'the parameter "maxlen" takes a number of entries, 1 or more'
  for (const name of ['maxlen', 'domain'])
    if (parameters.has(name) && !parameters.has('stream')) return `the parameter "${name}" goes with "stream"`
  return null
}

/** Creates the source for a URL. The caller must start it. */
export async function openSource(url: SourceUrl, options: SourceOptions): Promise<Source> {
  const open = await buses[url.scheme].load()
  return open(url, options)
}
