import { resolve } from 'node:path'
import { type DatabaseOptions, parseDatabaseUrl } from '../../db/conninfo.ts'
import { collide, type ListenAddress } from '../../edge/network/address.ts'
import { type LogLevel, logLevels } from '../../edge/log/events.ts'
import type { LogFormat } from '../../edge/log/log.ts'
import { type AllowedOrigins, noOrigins, parseOrigins } from '../../edge/http/origin.ts'
import type { CertificateFiles } from '../../edge/network/tls.ts'
import { type BusConfig, busFlags, toBus } from './bus-flags.ts'
import { type DomainConfig, domainFlags, toDomain } from './domain-flags.ts'
import {
  file,
  flag,
  listener,
  oneOf,
  onOff,
  optionalListener,
  parseDecimal,
  seconds,
  UsageError,
  type Values,
  wholeNumber,
  withReason,
} from '../../config/flag.ts'

/** The configuration that is independent of the doors. */
export type ServerConfig = Readonly<{
  origins: AllowedOrigins
  behindProxy: boolean
  trustedHops: number
  /** If null, only doors that need no database are served. */
  database: DatabaseOptions | null
  /** The absolute path of the folder whose PostgreSQL has that database; null if it is the operator's. */
  data: string | null
  /** The absolute path of the folder for the backups that make themselves; null if none are made. */
  backups: string | null
  listen: ListenAddress
  socketMode: number
  /** The certificate files for `listen`; null means plain HTTP. */
  tls: CertificateFiles | null
  /** Null unless the server gets its own certificate for `listen`. */
  domain: DomainConfig | null
  adminListen: ListenAddress | null
  profileListen: ListenAddress | null
  /** Additional host names accepted for status, health and profile requests. */
  adminHosts: readonly string[]
  /** Whether an association's own server shows status and metrics to forwarded requests. */
  publicStatus: boolean
  pingMs: number
  pollMs: number
  /** Commands per second per connection; 0 means no limit. */
  ratePerSecond: number
  maxConnections: number
  maxPerAddress: number
  maxPending: number
  requestTimeoutMs: number
  /** IANA name; null leaves it to the database's session. */
  timezone: string | null
  /** The transport between nodes; null if this process serves all rooms alone. */
  bus: BusConfig | null
  /** This node's display name; null means its host and port. */
  node: string | null
  /** The brand file; null if pages are unbranded. */
  brand: string | null
  /** The file of links listed at `/`; null if there is none. */
  home: string | null
  logLevel: LogLevel
  /** `auto` picks the format by the log's destination. */
  logFormat: LogFormat | 'auto'
}>

const maxRate = 1_000_000
const maxHops = 100
const maxConnections = 1_000_000

const logFormats = [
  'auto',
  'json',
  'plain',
  'journal',
] as const satisfies readonly ServerConfig['logFormat'][]

/** The server's own flags, except `lastFlags`. */
export const serverFlags = {
  origin: flag<AllowedOrigins | null>({
    value: 'ORIGIN',
    default: null,
    live: true,
    help: 'origins of the pages that may connect, comma-separated, or * for all',
    meaning:
      'Origins of the pages that may connect: one or several, comma-separated, or `*` for all. `https://*.example.org` matches any single label in place of `*`. Scheme, host and port are compared; a path or a trailing slash is ignored. A request without `Origin` is allowed, because browsers always send that header',
    takes: 'an origin like https://www.example.org, several separated by commas, or *',
    parse: (text) => withReason(() => parseOrigins(text)),
  }),
  behindproxy: flag({
    ...onOff,
    help: "take the client's address from X-Forwarded-For",
    meaning:
      "Take the client's address from the last entry of `X-Forwarded-For`. The address is shown, logged and used to throttle guessing, but never to grant access",
  }),
  trustedhops: flag({
    ...wholeNumber(1, maxHops),
    default: '1',
    help: 'with -behindproxy: the number of your own proxies',
    meaning:
      "With `-behindproxy`: the number of your own proxies, and thus which entry, counted from the end, is the client's address",
  }),
  dburl: flag({
    secret: true,
    value: 'URL',
    default: 'postgres:///postgresqleu',
    help: 'PostgreSQL database, as a URL or as keywords (host=... dbname=...); none serves only topics',
    meaning:
      "The database, in lib/pq's format: a URL or `keyword=value` pairs, which override the `PG*` variables and `~/.pgpass`. The host defaults to the Unix socket in `/var/run/postgresql`, and the user to the operating system user; over TCP, `sslmode` defaults to `require`. With `none` there is no database: only what works without one is served (`-topic`), and `-origin` is not needed",
    takes: 'a PostgreSQL URL (postgres://user@host/database) or keywords (host=... dbname=...)',
    parse: (text, { env, host }) =>
      text === 'none' ? null : withReason(() => parseDatabaseUrl(text, env, host)),
  }),
  data: flag({
    ...file,
    value: 'DIR',
    filled: true,
    help: 'folder with a PostgreSQL of its own, the signing key and the settings; instead of -dburl',
    meaning:
      'Runs everything from [one folder](../operator/install.md): a PostgreSQL of its own, the signing key, and the file `settings`, which `-config` defaults to. `-origin` defaults to the address of `-listen`. The first start makes the folder, and does what `init` does',
    takes: 'a folder',
    parse(text): string | null {
      const path = file.parse(text)
      return path === null ? null : resolve(path)
    },
  }),
  backups: flag({
    ...file,
    value: 'DIR',
    filled: true,
    help: 'folder for backups: daily, at a stop, after a meeting, before an upgrade; or none',
    meaning:
      'The folder in which Plenum [makes backups by itself](../operator/backup.md): daily, at a stop, after each meeting and before a migration. With `-data` it defaults to `backups` in that folder. `none` turns them off',
    takes: 'a folder, or none',
    parse(text): string | null {
      const path = file.parse(text)
      return path === null || text === 'none' ? null : resolve(path)
    },
  }),
  listen: flag({
    ...listener,
    default: '127.0.0.1:8199',
    help: 'host:port, or the path of a Unix socket',
    meaning:
      '`host:port`, `:port` for all addresses, or the path of a Unix socket. If systemd passes sockets (`LISTEN_FDS`), they are used instead',
  }),
  socketmode: flag({
    value: 'MODE',
    default: '0660',
    help: 'permissions of a Unix socket, in octal',
    meaning: "Permissions of a Unix socket's file, in octal",
    takes: 'permissions in octal, for example 0660',
    parse: parseMode,
  }),
  ...domainFlags,
  tlscert: flag({
    ...file,
    live: true,
    help: 'certificate and its chain, in PEM; enables TLS on -listen (https, wss)',
    meaning:
      'With `-tlskey`: enables TLS (1.2 or newer) on `-listen`, for setups without a proxy. The file holds the certificate in PEM, followed by its chain',
    takes: 'a file with a certificate in PEM',
  }),
  tlskey: flag({
    ...file,
    live: true,
    help: 'key for -tlscert, in PEM, without a passphrase',
    meaning: 'The key for `-tlscert`, in PEM, without a passphrase',
    takes: 'a file with the key of -tlscert in PEM',
  }),
  adminlisten: flag({
    ...optionalListener,
    help: 'where status and health are served, instead of on -listen',
    meaning:
      'Where `/__meetingstatus`, `/status`, `/metrics`, `/livez`, `/readyz` and `/healthz` are served, instead of on `-listen`',
  }),
  adminhosts: flag({
    value: 'NAMES',
    default: '',
    live: true,
    help: 'additional host names, comma-separated, for the status page and for profiles',
    meaning:
      'Host names, comma-separated, under which browsers may read status and metrics, and anybody profiles, in addition to IP addresses, `localhost`, and the hosts of `-origin` and of the listeners ([why](../operator/monitoring.md))',
    takes: 'names of hosts, separated by commas, without scheme and port',
    parse: parseHosts,
  }),
  publicstatus: flag({
    ...onOff,
    live: true,
    help: 'show status and metrics to other machines, also through a proxy or a tunnel',
    meaning:
      "On an association's own server, answer `/status`, `/__meetingstatus` and `/metrics` also to [other machines and forwarded requests](../operator/monitoring.md#who-may-read-them), and with `-domain` on `-listen`. The status pages show members' names and addresses, so let the proxy ask for a password",
  }),
  profilelisten: flag({
    ...optionalListener,
    help: 'where profiles are served, without authentication',
    meaning:
      'Where profiles for Chrome DevTools are served, without authentication: `/debug/pprof/profile?seconds=30` (CPU) and `/debug/pprof/heap`',
  }),
  ping: flag({
    ...seconds(0.1),
    default: '30',
    help: 'interval between pings to a client',
    meaning:
      'Interval between pings to a client. A client that is silent for two and a half intervals is disconnected',
  }),
  poll: flag({
    ...seconds(0.1),
    default: '2',
    help: 'interval between checks for changes made on the site',
    meaning: 'Interval between checks for changes made on the site',
  }),
  rate: flag({
    value: 'N',
    default: '5',
    live: true,
    help: 'commands per second that a client may send; 0 means no limit',
    meaning: 'Commands per second that a client may send, after a burst of 20; 0 means no limit',
    takes: 'a number of commands a second, 0 for no limit',
    parse: (text) => parseDecimal(text, 0, maxRate),
  }),
  maxconnections: flag({
    ...wholeNumber(0, maxConnections),
    default: '20000',
    live: true,
    help: 'maximum number of websockets in total; 0 means no limit',
    meaning:
      'Maximum number of websockets in total. Further ones get 503, and their pages retry. 0 means no limit',
  }),
  maxperaddress: flag({
    ...wholeNumber(0, maxConnections),
    default: '1000',
    live: true,
    help: 'maximum websockets per address (IPv6: per /64), except this machine; 0 means no limit',
    meaning:
      "Maximum number of websockets per address (for IPv6, per /64 network). Without `-behindproxy` it also limits an address's connections that are not websockets. It does not apply to this machine's own addresses, where a proxy may be connecting on behalf of all clients. 0 means no limit",
  }),
  maxpending: flag({
    ...wholeNumber(1, maxConnections),
    default: '5000',
    live: true,
    help: 'maximum connections that are not (yet) websockets; above it the oldest is closed',
    meaning:
      'Maximum number of connections that are not, or not yet, websockets. Above it, the connection that has gone longest without a request is closed, so set it higher than the number that may arrive at the same moment',
  }),
  requesttimeout: flag({
    ...seconds(0.1),
    default: '10',
    live: true,
    help: 'how long a connection may take to send a request',
    meaning:
      'How long a connection may take to send a request, or each 16 KiB of an upload with a valid link, key or session. It may take six times as long to read 16 KiB of a response',
  }),
  timezone: flag({
    value: 'NAME',
    default: '',
    help: "the site's TIME_ZONE, for displayed times and the roll (default: the database session's)",
    meaning:
      "The site's `TIME_ZONE`, for example `Europe/Prague`. Members see all times in it, and it decides on which day a meeting is, and so who is paid up and on the roll. Defaults to the database session's time zone",
    takes: 'the name of a time zone, for example Europe/Prague',
    parse: parseTimezone,
  }),
  ...busFlags,
  brand: flag({
    ...file,
    live: true,
    help: 'JSON file with the name, logo and accent color that the pages show; reloaded on SIGHUP',
    meaning:
      'A JSON file with the name, logo and accent color that the pages show ([how](../operator/settings.md#name-logo-and-color)). The file and the logo are read again on SIGHUP',
    takes: 'a JSON file with the name of your association',
  }),
  home: flag({
    ...file,
    help: 'file with the public list shown at /; each line is an address and its label, or plain text',
    meaning:
      "A text file with the list that the page at `/` shows to every visitor. Each line is either an address (`/…` or `https://…`) followed by a space and its label, or text to show above the lines that follow. The file is read on every request. Do not put anybody's key in it",
    takes: 'a text file',
  }),
} as const

/** Flags listed after the doors' flags. */
export const lastFlags = {
  loglevel: flag({
    ...oneOf(logLevels),
    value: 'LEVEL',
    default: 'info',
    help: `minimum level to log (${logLevels.join(', ')})`,
    meaning: `Minimum level to log, one of ${logLevels.map((level) => `\`${level}\``).join(', ')}`,
  }),
  logformat: flag({
    ...oneOf(logFormats),
    value: 'FORMAT',
    default: 'auto',
    help: "json, plain or journal (plain with priorities); auto chooses by the log's destination",
    meaning:
      "`json`; `plain`, for human readers; or `journal`, which is `plain` with priorities for journald. `auto` chooses by the log's destination",
  }),
  config: flag({
    ...file,
    help: 'file of NAME=value lines, for variables not set in the environment; reloaded on SIGHUP',
    meaning:
      "A file that sets these variables and `PG*`, one `NAME=value` per line as in systemd's EnvironmentFile. Variables set in the environment take precedence. The file is read again on SIGHUP",
    takes: 'a file of NAME=value lines',
  }),
} as const

/** Builds the server config from flag values. `servesPages` makes -origin required. */
export function toServerConfig(
  values: Values<typeof serverFlags & typeof lastFlags>,
  { servesPages }: { servesPages: boolean },
): ServerConfig {
  if (servesPages && values.origin === null)
    throw new UsageError(`-origin is required and takes ${serverFlags.origin.takes}`)
  return {
    origins: values.origin ?? noOrigins,
    behindProxy: values.behindproxy,
    trustedHops: values.trustedhops,
    database: values.dburl,
    data: values.data,
    backups: values.backups,
    listen: values.listen,
    socketMode: values.socketmode,
    tls: readFiles(values),
    domain: toDomain(values),
    adminListen: values.adminlisten,
    profileListen: values.profilelisten,
    adminHosts: values.adminhosts,
    publicStatus: values.publicstatus,
    pingMs: values.ping,
    pollMs: values.poll,
    ratePerSecond: values.rate,
    maxConnections: values.maxconnections,
    maxPerAddress: values.maxperaddress,
    maxPending: values.maxpending,
    requestTimeoutMs: values.requesttimeout,
    timezone: values.timezone,
    bus: toBus(values),
    node: values.node,
    brand: values.brand,
    home: values.home,
    logLevel: values.loglevel,
    logFormat: values.logformat,
  }
}

type ServerValues = Values<typeof serverFlags>

function readFiles({
  tlscert: cert,
  tlskey: key,
}: Pick<ServerValues, 'tlscert' | 'tlskey'>): CertificateFiles | null {
  if (cert && key) return { cert, key }
  if (!cert && !key) return null
  const [given, missing] = cert ? (['tlscert', 'tlskey'] as const) : (['tlskey', 'tlscert'] as const)
  throw new UsageError(`-${missing} takes ${serverFlags[missing].takes}: -${given} is not given without it`)
}

/** The server's own listeners, by flag. */
export const serverListeners = ({
  listen,
  domain,
  adminListen,
  profileListen,
}: ServerConfig): (readonly [flag: string, address: ListenAddress | null])[] => [
  ['-listen', listen],
  ['-httplisten', domain?.httpListen ?? null],
  ['-adminlisten', adminListen],
  ['-profilelisten', profileListen],
]

/** Throws `UsageError` if two listen addresses conflict. */
export function checkListeners(
  listeners: readonly (readonly [flag: string, address: ListenAddress | null])[],
): void {
  for (const [index, [name, address]] of listeners.entries()) {
    for (const [otherName, other] of listeners.slice(index + 1))
      if (address && other && collide(address, other))
        throw new UsageError(`${name} and ${otherName} take different addresses, but are given the same`)
  }
}

function parseMode(text: string): number {
  if (!/^(?:0o?)?[0-7]{3}$/.test(text)) throw new Error('not octal')
  return Number.parseInt(text.slice(-3), 8)
}

function parseHosts(text: string): string[] {
  const hosts = text.split(',').map((host) => host.trim().toLowerCase())
  const given = hosts.filter((host) => host !== '')
  if (
    given.some(
      (host) => !/^[a-z0-9_]([a-z0-9_-]*[a-z0-9_])?(\.[a-z0-9_]([a-z0-9_-]*[a-z0-9_])?)*$/.test(host),
    )
  )
    throw new Error('no name of a host')
  return given
}

function parseTimezone(text: string): string | null {
  if (text === '') return null
  // Refuse offsets: PostgreSQL reads them as POSIX does, with the sign reversed.
  if (!/^[a-z]/i.test(text)) throw new Error('not a name')
  return Intl.DateTimeFormat('en', { timeZone: text }) && text
}

/** An address, as `describeAddress` writes it, that no other machine reaches: a Unix socket, or loopback. */
const isLocal = (address: string): boolean => /^(?:[/@]|descriptor |127\.|localhost:|\[::1\])/.test(address)

/** A warning if others can read who is in the meetings; otherwise null. `listening` has the addresses of -listen. */
export function statusExposure({
  tls,
  domain,
  publicStatus,
  adminListen,
  adminApart,
  listening,
  hidesStatus,
}: Pick<ServerConfig, 'tls' | 'domain' | 'publicStatus' | 'adminListen'> & {
  adminApart: boolean
  listening: readonly string[]
  hidesStatus: boolean
}): string | null {
  if (adminApart)
    return adminListen?.type === 'tcp' && ['', '0.0.0.0', '::'].includes(adminListen.host)
      ? 'status and metrics are open to every network of this machine: give -adminlisten the one address that needs them'
      : null
  if (publicStatus)
    return "with -publicstatus everybody who reaches this server reads members' names and addresses in its status pages, unless your proxy asks for a password"
  return !domain && !hidesStatus && (tls || !listening.every(isLocal))
    ? 'status and metrics are on -listen for everybody who reaches it: give them an address of their own by -adminlisten'
    : null
}
