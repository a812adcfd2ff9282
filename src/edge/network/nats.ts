import {
  connect,
  type ConnectionOptions,
  credsAuthenticator,
  errors,
  type NatsConnection,
} from '@nats-io/transport-node'

/** A NATS server's address and credentials. */
export type NatsOptions = Readonly<{
  host: string
  port: number
  user: string | null
  password: string | null
  /** The text of a `.creds` file. */
  credentials: string | null
  /** The CA and client certificate in PEM; null if we do not require TLS. The server may still require it. */
  tls: Readonly<{ ca?: string; cert?: string; key?: string }> | null
  /** The ping interval. Two missed pongs end the connection. */
  pingMs: number
}>

const dialMs = 10_000

/** Takes the text of a credentials file. The library wants each line ended, and no spaces at its end. */
export function authenticatorOf(credentials: string): ReturnType<typeof credsAuthenticator> {
  const lines = credentials.split('\n').map((line) => `${line.trim()}\n`)
  return credsAuthenticator(new TextEncoder().encode(lines.join('')))
}

/**
 * Opens one connection for publishing and subscribing. Automatic reconnection is off: the library would
 * discard messages published meanwhile, and leak memory on each attempt.
 *
 * @throws Error with a readable message, without the password
 */
export async function dialNats(options: NatsOptions): Promise<NatsConnection> {
  const { host, port, credentials, tls, pingMs } = options
  const { logins, name } = loginsOf(options)
  let refusal: unknown
  for (const login of logins)
    try {
      return await connect({
        servers: host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`,
        name: 'plenum',
        reconnect: false,
        ignoreClusterUpdates: true,
        timeout: dialMs,
        pingInterval: pingMs,
        maxPingOut: 2,
        ...login,
        ...(credentials !== null && { authenticator: authenticatorOf(credentials) }),
        ...(tls !== null && { tls }),
      })
    } catch (error) {
      // The library has one error for a wrong login and for one that came too late.
      if (!(error instanceof errors.AuthorizationError) || /timeout/i.test(error.message)) throw error
      refusal = error
    }
  throw new Error(`the message bus refuses ${credentials === null ? name : 'the credentials'}`, {
    cause: refusal,
  })
}

/** The rejections of each connection's unanswered flushes. */
const unanswered = new WeakMap<NatsConnection, Set<(error: Error) => void>>()

/**
 * Resolves when the server has answered everything sent so far, and rejects if the connection ends first. The library's
 * own `flush` would never settle then.
 */
export function flushed(connection: NatsConnection): Promise<void> {
  const waiting = unanswered.get(connection) ?? watchEnd(connection)
  return new Promise((resolve, reject) => {
    waiting.add(reject)
    void connection
      .flush()
      .then(resolve, reject)
      .finally(() => waiting.delete(reject))
  })
}

/** One reaction serves all flushes: racing each against `closed()` would hold memory until the connection ends. */
function watchEnd(connection: NatsConnection): Set<(error: Error) => void> {
  const waiting = new Set<(error: Error) => void>()
  unanswered.set(connection, waiting)
  void connection.closed().then((error) => {
    for (const reject of waiting) reject(error || new Error('the connection has ended'))
  })
  return waiting
}

type Login = Pick<ConnectionOptions, 'user' | 'pass' | 'token'>

/** The ways to sign in, in the order in which they are tried, and what to call them in an error. */
function loginsOf({ user, password }: NatsOptions): { logins: Login[]; name: string } {
  const name = 'the user or the password'
  if (user !== null && password) return { logins: [{ user, pass: password }], name }
  // A name alone is a token, as in NATS's own clients, or else a user who has no password.
  if (user !== null) return { logins: [{ token: user }, { user, pass: '' }], name: 'the token or the user' }
  return password ? { logins: [{ token: password }], name: 'the token' } : { logins: [{}], name }
}
