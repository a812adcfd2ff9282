import { connect, isIP } from 'node:net'
import type { Socket } from 'node:net'
import * as tls from 'node:tls'
import { describePlace, isSocket, socketPath } from '../edge/network/place.ts'
import type { DatabaseHost } from '../edge/network/place.ts'
import type { Tls } from './tls.ts'

/** Length and code of the message with which PostgreSQL's protocol asks for TLS. */
const sslRequest = Buffer.from([0, 0, 0, 8, 4, 210, 22, 47])

/** A connection error. It has a `code`, like Node's and SQL errors. */
export class ConnectError extends Error {
  readonly code: string
  constructor(code: string, message: string, options?: ErrorOptions) {
    super(message, options)
    this.code = code
  }
}

/**
 * Connects to one server and negotiates TLS, stopping before PostgreSQL's startup message. postgres.js could
 * do this, but it hangs if all of several hosts are down, and checks certificates against "localhost" if the
 * host is an IP address.
 *
 * @param timeoutSeconds overall timeout; 0 means none
 */
export async function connectTo(place: DatabaseHost, mode: Tls, timeoutSeconds: number): Promise<Socket> {
  const encryption: Tls = isSocket(place) ? { type: 'disable' } : mode
  const deadline = new Deadline(timeoutSeconds, place)
  try {
    const raw = await openSocket(place, deadline)
    if (encryption.type === 'disable') return raw
    if (!(await offersTls(raw, place))) {
      if (encryption.type === 'prefer') return raw
      raw.destroy()
      throw new ConnectError(
        'TLS_NOT_OFFERED',
        `${describePlace(place)} does not offer TLS: turn it on there, or set sslmode=disable`,
      )
    }
    try {
      return await encrypt(raw, place, encryption, deadline)
    } catch (error) {
      if (encryption.type !== 'prefer') throw error
      return await openSocket(place, deadline)
    }
  } finally {
    deadline.clear()
  }
}

/** Destroys the current socket on timeout. */
class Deadline {
  readonly #timer: NodeJS.Timeout | null = null
  readonly #error: ConnectError
  #socket: Socket | null = null
  #over = false

  constructor(seconds: number, place: DatabaseHost) {
    this.#error = new ConnectError(
      'CONNECT_TIMEOUT',
      `${describePlace(place)} does not answer in time: is that machine up, and does a firewall let this one through?`,
    )
    if (seconds > 0) this.#timer = setTimeout(() => this.#end(), seconds * 1000)
  }

  watch<T extends Socket>(socket: T): T {
    this.#socket = socket
    if (this.#over) socket.destroy(this.#error)
    return socket
  }

  clear(): void {
    if (this.#timer) clearTimeout(this.#timer)
  }

  #end(): void {
    this.#over = true
    this.#socket?.destroy(this.#error)
  }
}

async function openSocket(place: DatabaseHost, deadline: Deadline): Promise<Socket> {
  const socket = connect(isSocket(place) ? { path: socketPath(place) } : place)
  // Between our last listener and the driver's first one an error must not end the process.
  socket.on('error', () => {})
  await until(deadline.watch(socket), 'connect', place).catch((error: unknown) => {
    throw isSocket(place) ? explained(error, place) : unreachable(error, place)
  })
  return socket
}

/** For a Unix socket, explains what is missing: the system's error names only the path. */
function explained(error: unknown, place: DatabaseHost): unknown {
  const path = socketPath(place)
  switch (codeOf(error)) {
    case 'ENOENT':
      return new ConnectError(
        'ENOENT',
        `there is no socket ${path} (ENOENT): is PostgreSQL up, on this port, and is that its folder (unix_socket_directories)?`,
        { cause: error },
      )
    case 'EACCES':
    case 'EPERM':
      return new ConnectError(
        'EACCES',
        `no right to connect to the socket ${path} (EACCES): the rights on it (unix_socket_permissions) and on its folder do not let this user`,
        { cause: error },
      )
    case 'ECONNREFUSED':
      return new ConnectError(
        'ECONNREFUSED',
        `nobody listens on the socket ${path} (ECONNREFUSED): is PostgreSQL up?`,
        { cause: error },
      )
    default:
      return error
  }
}

/** Adds host, port and advice to an error: the runtimes name only an address, or nothing. */
function unreachable(error: unknown, place: DatabaseHost): unknown {
  const code = codeOf(error)
  const where = describePlace(place)
  const words: Readonly<Record<string, string>> = {
    ECONNREFUSED: `nobody listens at ${where} (ECONNREFUSED): is PostgreSQL up, on this port, and does it listen there (listen_addresses)?`,
    ENOTFOUND: `the name ${place.host} is not known here (ENOTFOUND): is it written right, and does this machine resolve it?`,
    EAI_AGAIN: `the name ${place.host} cannot be resolved now (EAI_AGAIN): does this machine's DNS answer?`,
    ETIMEDOUT: `${where} does not answer (ETIMEDOUT): is that machine up, and does a firewall let this one through?`,
    EHOSTUNREACH: `there is no way to ${where} (EHOSTUNREACH): is that machine up, and does a firewall let this one through?`,
    ENETUNREACH: `there is no way to ${where} (ENETUNREACH): has this machine an address and a route of that network?`,
    ECONNRESET: `${where} ended the connection (ECONNRESET): is it PostgreSQL that listens there, and what does its log say?`,
  }
  const text = typeof code === 'string' ? words[code] : undefined
  return text === undefined ? error : new ConnectError(code as string, text, { cause: error })
}

const codeOf = (error: unknown): unknown => (error instanceof Error && 'code' in error ? error.code : null)

async function offersTls(socket: Socket, place: DatabaseHost): Promise<boolean> {
  socket.write(sslRequest)
  const answer = await until(socket, 'data', place).catch((error: unknown) => {
    throw unreachable(error, place)
  })
  const text = Buffer.isBuffer(answer) ? answer.toString('latin1') : ''
  if (text === 'S' || text === 'N') return text === 'S'
  // Extra bytes could be plaintext that a man in the middle injects ahead of the TLS handshake.
  socket.destroy()
  throw new ConnectError('08P01', `${describePlace(place)} answered the question for TLS with something else`)
}

async function encrypt(
  raw: Socket,
  place: DatabaseHost,
  mode: Exclude<Tls, { type: 'disable' }>,
  deadline: Deadline,
): Promise<Socket> {
  const verifies = mode.type === 'verify-ca' || mode.type === 'verify-full'
  const socket = tls.connect({
    socket: raw,
    ...(isIP(place.host) ? {} : { servername: place.host }),
    ...(verifies && mode.ca !== null ? { ca: mode.ca } : {}),
    ...mode.client,
    rejectUnauthorized: verifies,
    // Without a server name (an IP address cannot be one), Node would check against "localhost".
    checkServerIdentity: (_name, certificate) =>
      mode.type === 'verify-full' ? tls.checkServerIdentity(place.host, certificate) : undefined,
  })
  socket.on('error', () => {})
  try {
    await until(deadline.watch(socket), 'secureConnect', place)
    return socket
  } catch (error) {
    raw.destroy()
    const { code = 'TLS_FAILED', message } = error as Error & { code?: string }
    throw new ConnectError(code, `TLS with ${describePlace(place)}: ${message}`, { cause: error })
  }
}

/** Resolves to the event's argument, or rejects with the error that ended the socket first. */
function until(socket: Socket, event: string, place: DatabaseHost): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const settle = (): void => {
      socket.off(event, happened)
      socket.off('error', failed)
      socket.off('close', closed)
    }
    const happened = (argument: unknown): void => {
      settle()
      resolve(argument)
    }
    const failed = (error: Error): void => {
      settle()
      reject(error)
    }
    const closed = (): void => {
      failed(unreachable(new ConnectError('ECONNRESET', 'closed'), place) as Error)
    }
    socket.on(event, happened)
    socket.on('error', failed)
    socket.on('close', closed)
  })
}
