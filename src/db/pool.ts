import type { Socket } from 'node:net'
import postgres from 'postgres'
import type { Sql } from 'postgres'
import { tryWrite } from '../edge/sockets/try-write.ts'
import { ConnectError, connectTo } from './connect.ts'
import type { DatabaseHost, DatabaseOptions, SessionAttrs } from './conninfo.ts'
import { readFairly } from './fair-reading.ts'

export type PoolOptions = Readonly<{
  /** Maximum number of connections. */
  max: number
  /** Time zone of every session; null leaves it to the connection string and the server. */
  timezone: string | null
  /** Timeout for each statement and for idle transactions. 0 means none, whatever the connection string says. */
  statementTimeoutMs?: number
  /**
   * Timeout for each lock wait. Unlike the statement timeout, it also covers commits. The default, 0, means
   * none.
   */
  lockTimeoutMs?: number
  /** Set if a large result must not hold up the process's other sockets. */
  readsFairly?: boolean
  /** Called when a connection opens (1) or closes (-1). */
  onConnection?: (change: 1 | -1) => void
  /** Called for each NOTIFY that the pool's connections receive. */
  onNotify?: (channel: string, payload: string) => void
}>

const defaultStatementTimeoutMs = 10_000
/** The server counts as lost after this multiple of the statement timeout without a response. */
const silenceFactor = 1.5
const maxRetrySeconds = 1
const keepAliveSeconds = 60

/**
 * Opens a pool. It connects lazily, and reconnects within a second of a loss. It ignores the environment,
 * which `options` already reflects.
 */
export function openPool(options: DatabaseOptions, pool: PoolOptions): Sql {
  const statementTimeoutMs = pool.statementTimeoutMs ?? defaultStatementTimeoutMs
  const parameters = sessionParameters(options, { ...pool, statementTimeoutMs })
  const watched = parameters.get('statement_timeout') === String(statementTimeoutMs) && statementTimeoutMs > 0
  const silenceMs = watched ? statementTimeoutMs * silenceFactor : null
  const library = {
    // For messages only: `socket` does the connecting.
    host: [options.hosts.map(({ host }) => host).join(',')],
    port: [options.hosts[0]?.port],
    database: options.database,
    user: options.user,
    // A function, so that the library neither shows it in `sql.options` nor looks for PGPASSWORD.
    password: (mechanism?: 'SCRAM') => passwordFor(mechanism, options.password ?? ''),
    connection: {
      application_name: options.applicationName,
      // The server accepts `options` only in the startup message.
      ...(options.parameters['options'] === undefined ? {} : { options: options.parameters['options'] }),
    },
    setup: setupStatement(parameters),
    max: pool.max,
    // Not just `options.connectTimeoutSeconds`: with 0, an unresponsive server could block a connection.
    connect_timeout: options.connectTimeoutSeconds || defaultStatementTimeoutMs / 1000,
    idle_timeout: null,
    max_lifetime: null, // a session may hold an advisory lock
    keep_alive: keepAliveSeconds,
    // A statement waits for a free connection, not behind one that may wait for a lock. Those of one transaction are
    // still sent together.
    max_pipeline: 1,
    scheduler: false,
    backoff: (failures: number) => Math.min(0.05 * 2 ** failures, maxRetrySeconds),
    onnotice: () => {},
    onnotify: pool.onNotify,
    // The library would take these from the environment.
    min: 0,
    queue_timeout: 0,
    query_timeout: 0,
    ssl: false,
    sslnegotiation: null,
    channel_binding: 'disable',
    require_auth: 'password,md5,gss,sspi,scram-sha-256,none',
    target_session_attrs: 'any',
    prepare: true,
    debug: false,
    // Built-in types have fixed OIDs, so sessions need not fetch them.
    fetch_types: false,
    // Dates, booleans and bytes are sent with their type, so that a statement cannot take them for something else.
    infer: true,
    types: { bigint: wholeNumbers },
    publications: 'alltables',
  }
  // The library's types lack `socket`, and lists of hosts.
  const open = (socket: () => Promise<Socket>, changes?: { max: number }): Sql =>
    postgres({ ...library, ...changes, socket } as unknown as postgres.Options<{
      bigint: postgres.PostgresType
    }>)
  const dial = async (place: DatabaseHost): Promise<Socket> => {
    const socket = await connectTo(place, options.tls, options.connectTimeoutSeconds)
    pool.onConnection?.(1)
    socket.once('close', () => pool.onConnection?.(-1))
    return watchSilence(pool.readsFairly ? readFairly(socket) : socket, silenceMs)
  }
  const probe = async (place: DatabaseHost): Promise<Session> => {
    const sql = open(() => dial(place), { max: 1 })
    try {
      return await readSession(sql)
    } finally {
      await sql.end({ timeout: 1 })
    }
  }
  return open(() => dialFirst(options, dial, probe))
}

/** The statement timeout in milliseconds: the connection string's `statement_timeout`, if that is a number. */
export function statementTimeoutMs({ parameters }: DatabaseOptions): number {
  const given = Object.entries(parameters).find(([name]) => name.toLowerCase() === 'statement_timeout')
  const ms = Number(given?.[1])
  return ms > 0 ? ms : defaultStatementTimeoutMs
}

/**
 * Prepares a password for authentication. For SCRAM, PostgreSQL and its clients apply SASLprep (RFC 4013),
 * and fall back to the raw password if that fails.
 */
async function passwordFor(mechanism: 'SCRAM' | undefined, password: string): Promise<string> {
  if (mechanism !== 'SCRAM' || isAscii(password)) return password
  // Loaded lazily: its tables take longer to load than connecting does, and ASCII does not need them.
  const { saslprep } = await import('@mongodb-js/saslprep')
  try {
    return saslprep(password) || password
  } catch {
    return password
  }
}

const isAscii = (text: string): boolean => Buffer.byteLength(text) === text.length

/** Parses bigint, the type of ids, as a number. Unsafe integers throw instead of being rounded. */
const wholeNumbers = {
  to: 20,
  from: [20],
  serialize: String,
  parse(text: string): number {
    const number = Number(text)
    if (Number.isSafeInteger(number)) return number
    throw new UnreadableNumber('a number of the database is above 2^53, as an id cannot be')
  },
}

/** A database value too large for a JavaScript number. Retrying does not help. */
export class UnreadableNumber extends Error {
  readonly code = 'NUMBER_TOO_LARGE'
}

type Session = { standby: boolean; readOnly: boolean }

async function readSession(sql: Sql): Promise<Session> {
  const [session] = await sql<Session[]>`
    select pg_is_in_recovery() standby, current_setting('transaction_read_only')::boolean as "readOnly"`
  if (!session) throw new Error('the server did not say what it is')
  return session
}

/** Tries the hosts in order, then all of them again if `prefer-standby` found no standby. */
async function dialFirst(
  { hosts, targetSessionAttrs }: DatabaseOptions,
  dial: (place: DatabaseHost) => Promise<Socket>,
  probe: (place: DatabaseHost) => Promise<Session>,
): Promise<Socket> {
  const errors: unknown[] = []
  const rounds = targetSessionAttrs === 'prefer-standby' ? (['standby', null] as const) : [targetSessionAttrs]
  for (const attrs of rounds) {
    for (const place of hosts) {
      try {
        if (attrs === null || suits(await probe(place), attrs)) return await dial(place)
        errors.push(new ConnectError('25006', `no server is ${attrs}`))
      } catch (error) {
        errors.push(error)
      }
    }
  }
  const last = errors.at(-1)
  if (errors.length === 1) throw last
  const messages = new Set(errors.map(messageOf))
  throw new ConnectError(codeOf(last) ?? 'ECONNREFUSED', [...messages].join('; '), { cause: last })
}

function suits({ standby, readOnly }: Session, attrs: SessionAttrs): boolean {
  switch (attrs) {
    case 'read-write':
      return !readOnly
    case 'read-only':
      return readOnly
    case 'primary':
      return !standby
    case 'standby':
    case 'prefer-standby':
      return standby
  }
}

/**
 * Session settings that override the server, database, role and connection string: those that affect wire
 * formats, and some that could end a session or transaction unexpectedly. Settings unknown to an older server
 * are skipped.
 */
const pinned: Readonly<Record<string, string>> = {
  datestyle: 'ISO, MDY',
  intervalstyle: 'postgres',
  bytea_output: 'hex',
  extra_float_digits: '1',
  standard_conforming_strings: 'on',
  array_nulls: 'on',
  // Each statement needs a fresh snapshot, to see what other processes have committed meanwhile.
  default_transaction_isolation: 'read committed',
  // Our connections may be idle, and migrations may take long.
  idle_session_timeout: '0',
  transaction_timeout: '0',
  exit_on_error: 'off',
  // Release a vanished machine's locks after 8 s, instead of the hours that TCP takes by default.
  tcp_keepalives_idle: '4',
  tcp_keepalives_interval: '2',
  tcp_keepalives_count: '2',
  tcp_user_timeout: '8000',
}

/** Session settings other than `pinned`, keyed by lower-case name because the server ignores case. */
function sessionParameters(
  { parameters }: DatabaseOptions,
  { timezone, statementTimeoutMs, lockTimeoutMs = 0 }: PoolOptions & { statementTimeoutMs: number },
): Map<string, string> {
  const limit = String(statementTimeoutMs)
  const limits: [string, string][] = [
    ['statement_timeout', limit],
    ['lock_timeout', String(lockTimeoutMs)],
    ['idle_in_transaction_session_timeout', limit],
  ]
  return new Map([
    // PostgreSQL can take seconds to compile a query whose rows it overestimates, and which runs in milliseconds.
    ['jit', 'off'],
    ...limits,
    ...Object.entries(parameters).map(([name, value]): [string, string] => [name.toLowerCase(), value]),
    ...(statementTimeoutMs === 0 ? limits : []),
    ...(timezone === null ? [] : [['timezone', timezone] as [string, string]]),
  ])
}

/**
 * The statement that initializes each session. Startup parameters would not do: PgBouncer accepts few of
 * them, and a reused session was started with another client's.
 */
function setupStatement(parameters: ReadonlyMap<string, string>): string {
  const wanted = Array.from(parameters).filter(([name]) => name !== 'options' && !(name in pinned))
  const set = ([name, value]: readonly [string, string]): string =>
    `pg_catalog.set_config(${literal(name)}, ${literal(value)}, false)`
  const rows = Object.entries(pinned).map(([name, value]) => `(${literal(name)}, ${literal(value)})`)
  return `select ${wanted.map(set).join(', ')};
    select pg_catalog.set_config(name, value, false) from (values ${rows.join(', ')}) pinned(name, value)
    where pg_catalog.current_setting(name, true) is not null`
}

/** Quotes an SQL string literal, independently of `standard_conforming_strings`. */
const literal = (text: string): string => `E'${text.replaceAll('\\', '\\\\').replaceAll("'", "''")}'`

/**
 * Destroys a connection that gets no response within `silenceMs` of a write. Otherwise an unreachable machine
 * would block each statement for the 15 minutes that TCP retries.
 */
function watchSilence(socket: Socket, silenceMs: number | null): Socket {
  if (silenceMs === null) return socket
  let isWaiting = false
  let timer: NodeJS.Timeout | undefined
  const expire = (): void => {
    timer = undefined
    if (isWaiting)
      socket.destroy(new ConnectError('CONNECTION_SILENT', 'the database server does not answer any more'))
  }
  const write = socket.write.bind(socket) as (bytes: Buffer, callback: unknown) => boolean
  socket.write = (bytes: Buffer, callback?: unknown): boolean => {
    // Restarting a timer is cheaper than setting and clearing one for each statement.
    if (!timer) timer = setTimeout(expire, silenceMs).unref()
    else if (!isWaiting) timer.refresh()
    isWaiting = true
    const rest = callback ? bytes : tryWrite(socket, bytes)
    return rest === null || write(rest, callback)
  }
  socket.on('data', () => (isWaiting = false))
  socket.on('close', () => clearTimeout(timer))
  return socket
}

/** Gives an error's code and message in one line, for logs: no statement, no parameters, no stack. */
export function describeError(error: unknown): string {
  // The library has one code for every lost connection.
  if (codeOf(error) === 'CONNECTION_CLOSED' && error instanceof Error && codeOf(error.cause) !== null)
    return describeError(error.cause)
  const code = codeOf(error)
  const message = messageOf(error)
  return (code === null || message.includes(code) ? message : `${code}: ${message}`)
    .replace(/\s+/g, ' ')
    .trim()
}

/** The SQLSTATE of a PostgreSQL error, or the code of a connection error; null for any other error. */
export function codeOf(error: unknown): string | null {
  const code: unknown = error instanceof Error && 'code' in error ? error.code : null
  return typeof code === 'string' ? code : null
}

function messageOf(error: unknown): string {
  // A name with several addresses fails with one error for each, and no message of its own.
  if (error instanceof AggregateError && error.message === '')
    return [...new Set(error.errors.map(messageOf))].join('; ')
  if (!(error instanceof Error)) return 'an unknown error'
  return error.message || error.name
}
