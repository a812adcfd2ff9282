import { mainDoor } from '../../doors.ts'
import { readSourceUrl, type SourceUrl } from '../../edge/network/bus-url.ts'
import type { NatsBusOptions } from '../../hub/nats-bus.ts'
import { contents, flag, type Values, withReason } from '../../config/flag.ts'

/** The transport between nodes: their database, or NATS servers. */
export type BusConfig = 'postgres' | Omit<NatsBusOptions, 'prefix' | 'pingMs'>

/** The server's flags for several nodes. */
export const busFlags = {
  bus: flag({
    secret: true,
    value: 'BUS',
    default: '',
    help: `serve ${mainDoor.rooms} with other nodes, connected by this bus: postgres, or nats://host`,
    meaning:
      `Serve ${mainDoor.rooms} ` +
      'together with other processes on the same database. They exchange events over this bus: `postgres` uses the database itself, and `nats://user:password@host:port,…` (`tls://` for TLS) uses a NATS server ([how](../operator/nodes.md))',
    takes: 'postgres, or the URL of servers of NATS (nats://host:port,host:port)',
    parse: (text) => (text === '' ? null : withReason(() => parseBus(text))),
  }),
  'bus-ca': flag({
    ...contents,
    help: "CA certificates for verifying the bus's certificate, in PEM",
    meaning:
      "CA certificates in PEM for verifying the bus's certificate. By default the runtime's CAs are trusted",
    takes: 'a file with certificates in PEM',
  }),
  'bus-cert': flag({
    ...contents,
    help: 'client certificate to present to the bus, in PEM',
    meaning: 'With `-bus-key`: the client certificate to present to the bus, in PEM',
    takes: 'a file with a certificate in PEM',
  }),
  'bus-key': flag({
    ...contents,
    help: 'key for -bus-cert, in PEM, without a passphrase',
    meaning: 'The key for `-bus-cert`, in PEM, without a passphrase',
    takes: 'a file with the key of -bus-cert in PEM',
  }),
  'bus-creds': flag({
    ...contents,
    help: 'NATS credentials file for -bus',
    meaning: 'A NATS credentials file for `-bus`, as written by `nsc`',
    takes: 'a file with credentials of NATS',
  }),
  node: flag({
    value: 'NAME',
    default: '',
    help: "with -bus: this node's display name (default: its host and port)",
    meaning: "With `-bus`: this node's display name. Defaults to its host and port",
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
