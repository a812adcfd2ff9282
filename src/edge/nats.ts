import { connect, credsAuthenticator, errors, type NatsConnection } from '@nats-io/transport-node'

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

/**
 * Opens one connection for publishing and subscribing. Automatic reconnection is off: the library would
 * discard messages published meanwhile, and leak memory on each attempt.
 *
 * @throws Error with a readable message, without the password
 */
export async function dialNats(options: NatsOptions): Promise<NatsConnection> {
  const { host, port, user, password, credentials, tls, pingMs } = options
  try {
    return await connect({
      servers: host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`,
      name: 'plenum',
      reconnect: false,
      ignoreClusterUpdates: true,
      timeout: dialMs,
      pingInterval: pingMs,
      maxPingOut: 2,
      ...(user !== null && { user, pass: password ?? '' }),
      ...(credentials !== null && {
        authenticator: credsAuthenticator(new TextEncoder().encode(credentials)),
      }),
      ...(tls !== null && { tls }),
    })
  } catch (error) {
    if (!(error instanceof errors.AuthorizationError)) throw error
    throw new Error(
      `the message bus refuses ${credentials === null ? 'the user or the password' : 'the credentials'}`,
      {
        cause: error,
      },
    )
  }
}
