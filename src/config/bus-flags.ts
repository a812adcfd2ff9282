import { mainDoor } from '../doors.ts'
import { readSourceUrl, type SourceUrl } from '../edge/bus-url.ts'
import type { NatsBusOptions } from '../hub/nats-bus.ts'
import { contents, flag, type Values, withReason } from './flag.ts'

/** The transport between nodes: their database, or NATS servers. */
export type BusConfig = 'postgres' | Omit<NatsBusOptions, 'prefix' | 'pingMs'>

/** The server's flags for several nodes. */
export const busFlags = {
  bus: flag({
    secret: true,
    value: 'BUS',
    default: '',
    help: `serve ${mainDoor.rooms} with other nodes, which tell each other by this: postgres, or nats://host`,
    meaning:
      `Serve ${mainDoor.rooms} ` +
      'together with other processes on the same database, which tell each other what happens by this: `postgres` is by the database itself, `nats://user:password@host:port,…` (`tls://` with TLS) by a server of NATS ([how](operations.md#several-nodes))',
    takes: 'postgres, or the URL of servers of NATS (nats://host:port,host:port)',
    parse: (text) => (text === '' ? null : withReason(() => parseBus(text))),
  }),
  'bus-ca': flag({
    ...contents,
    help: "who has signed the bus's certificate, in PEM",
    meaning: "Certificates in PEM of who has signed that of the bus; without it the runtime's are believed",
    takes: 'a file with certificates in PEM',
  }),
  'bus-cert': flag({
    ...contents,
    help: 'certificate in PEM that the bus is shown',
    meaning: 'With `-bus-key`: the certificate in PEM that the bus is shown',
    takes: 'a file with a certificate in PEM',
  }),
  'bus-key': flag({
    ...contents,
    help: 'its key in PEM, without a passphrase',
    meaning: 'Its key in PEM, without a passphrase',
    takes: 'a file with the key of -bus-cert in PEM',
  }),
  'bus-creds': flag({
    ...contents,
    help: 'credentials file of NATS for -bus',
    meaning: 'A credentials file of NATS for `-bus`, as `nsc` writes it',
    takes: 'a file with credentials of NATS',
  }),
  node: flag({
    value: 'NAME',
    default: '',
    help: "this node's name for people, with -bus (its host and port when not given)",
    meaning: "This node's name for people, with `-bus`. Without it, its host and port",
    takes: 'a name of at most 64 letters, digits and signs of "_.:-"',
    parse: parseNodeName,
  }),
} as const

function parseBus(text: string): 'postgres' | SourceUrl {
  if (text === 'postgres') return text
  const form = { defaultPort: 4222, parameters: [] }
  return readSourceUrl(text, { nats: form, tls: form })
}

/** Builds the bus config from the flags; null if this process serves alone. */
export function toBus(values: Values<typeof busFlags>): BusConfig | null {
  const { bus, 'bus-ca': ca, 'bus-cert': cert, 'bus-key': key, 'bus-creds': credentials } = values
  if (bus === null || bus === 'postgres') return bus
  const { endpoints: servers, user, password, scheme } = bus
  const tls = { ...(ca !== null && { ca }), ...(cert !== null && { cert }), ...(key !== null && { key }) }
  const isSecure = scheme === 'tls' || Object.keys(tls).length > 0
  return { servers, user, password, credentials, tls: isSecure ? tls : null }
}

function parseNodeName(text: string): string | null {
  if (!/^[\w.:-]{0,64}$/.test(text)) throw new Error('no name')
  return text === '' ? null : text
}
