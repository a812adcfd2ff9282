import type { IncomingMessage, Server, ServerResponse } from 'node:http'
import type { Server as TlsServer } from 'node:https'
import type { Hono } from 'hono'
import { progressEvent } from '../edge/http/request-body.ts'
import type { AttachedApp, OwnApp } from '../app.ts'
import type { ServerConfig } from './settings/server-flags.ts'
import type { ConnectionLimits, Progress } from '../edge/http/connection-limits.ts'
import { createHttpServer, toTls } from '../edge/http/http.ts'
import { listen, type Place } from '../edge/network/listen.ts'
import type { PassedSockets } from '../edge/network/passed-sockets.ts'
import type { ListenerName, Refusals } from '../edge/http/refusals.ts'
import type { Certificate } from '../edge/network/tls.ts'

type AnyServer = Server | TlsServer
type Opened = Readonly<{ server: AnyServer; address: string }>

/**
 * The apps to serve: `app` with its websockets on -listen, the admin and profiling apps, and the doors' own.
 */
export type ListenerOptions = AttachedApp & {
  admin: Hono
  profiles: Hono
  /** For -httplisten; null without -domain. */
  plain: Hono | null
  own: readonly OwnApp[]
  passed: PassedSockets
  certificate: Certificate | null
  connectionLimits: ConnectionLimits
  refusals: Refusals
}

/** Each open listener's address, formatted for display. */
export type Addresses = Readonly<{ listen: string } & Partial<Record<ListenerName, string>>>

/** The sockets that this process listens on. */
export class Listeners {
  readonly #config: ServerConfig
  readonly #options: ListenerOptions
  readonly #stops: (() => Promise<void>)[] = []
  /** The public servers: those of -listen and of the doors. */
  readonly #servers: AnyServer[] = []
  #certificate: Certificate | 'later' | null

  constructor(config: ServerConfig, options: ListenerOptions) {
    this.#config = config
    this.#options = options
    this.#certificate = config.domain ? 'later' : options.certificate
  }

  /** Opens all listeners and returns their addresses. Throws `ListenError`. */
  async open(): Promise<Addresses> {
    const { listen, adminListen, profileListen } = this.#config
    const { app, attach, admin, profiles, own } = this.#options
    const members = await this.#openPublic('listen', { app, attach }, this.#places('listen', listen))
    const ofDoors: Record<string, readonly Opened[]> = {}
    for (const { listener, address, ...served } of own)
      ofDoors[listener] = await this.#openPublic(listener, served, [address])
    const httplisten = await this.#openPlain()
    const adminlisten = await this.#open('adminlisten', admin, this.#places('admin', adminListen))
    const profilelisten = await this.#open('profilelisten', profiles, this.#places('profile', profileListen))
    return { listen: describe(members), ...named({ httplisten, adminlisten, profilelisten, ...ofDoors }) }
  }

  /** Updates the timeout for receiving request headers. */
  limit({ requestTimeoutMs }: Pick<ServerConfig, 'requestTimeoutMs'>): void {
    for (const server of this.#servers) server.headersTimeout = requestTimeoutMs
  }

  /** Sets the certificate for new connections to the TLS servers. */
  certify(certificate: Certificate): void {
    this.#certificate = certificate
    for (const server of this.#servers)
      if ('setSecureContext' in server) server.setSecureContext(toTls(certificate))
  }

  /** Stops accepting connections. */
  async close(): Promise<void> {
    for (const stop of this.#stops) await stop()
  }

  /** Sockets passed by systemd override the flag's address. */
  #places(name: keyof PassedSockets, address: ServerConfig['listen'] | null): readonly Place[] {
    const passed = this.#options.passed[name].map((descriptor): Place => ({ type: 'passed', descriptor }))
    return passed.length > 0 || !address ? passed : [address]
  }

  async #openPublic(
    listener: ListenerName,
    { app, attach }: AttachedApp,
    places: readonly Place[],
  ): Promise<Opened[]> {
    const opened = await this.#open(listener, app, places, this.#certificate)
    for (const { server } of opened) {
      this.#servers.push(server)
      this.#limitConnections(server, listener)
      if (this.#config.domain)
        server.prependListener('request', (_: IncomingMessage, response: ServerResponse) =>
          response.setHeader('strict-transport-security', 'max-age=31536000'),
        )
      attach(server)
    }
    return opened
  }

  async #openPlain(): Promise<Opened[]> {
    const [{ domain }, { plain }] = [this.#config, this.#options]
    const opened = domain && plain ? await this.#open('httplisten', plain, [domain.httpListen]) : []
    for (const { server } of opened) {
      this.#servers.push(server)
      this.#limitConnections(server, 'httplisten')
    }
    return opened
  }

  async #open(
    listener: ListenerName,
    serves: Hono,
    places: readonly Place[],
    certificate: Certificate | 'later' | null = null,
  ): Promise<Opened[]> {
    const { socketMode, requestTimeoutMs } = this.#config
    const opened: Opened[] = []
    for (const place of places) {
      const server = createHttpServer(serves, { listener, certificate, refusals: this.#options.refusals })
      server.headersTimeout = requestTimeoutMs
      const { address, close } = await listen(server, place, { socketMode, flag: `-${listener}` })
      this.#stops.push(close)
      opened.push({ server, address })
    }
    return opened
  }

  #limitConnections(server: AnyServer, listener: ListenerName): void {
    const { connectionLimits } = this.#options
    // Even with TLS, this is the TCP connection, before the handshake.
    server.on('connection', (socket) => connectionLimits.connected(socket, listener))
    server.on('request', (request: IncomingMessage, response: ServerResponse) => {
      const { socket } = request
      connectionLimits.requested(socket, () => progressOf(request, response))
      request.on(progressEvent, () => connectionLimits.requested(socket))
      // The time for the next request starts with the answer. A client that reuses the connection would otherwise be cut off.
      response.on('finish', () => connectionLimits.requested(socket))
    })
    server.on('upgrade', ({ socket }: IncomingMessage) => connectionLimits.requested(socket))
    // The connection limits cut off stalled clients; a long body that arrives steadily needs no timeout.
    server.requestTimeout = 0
  }
}

function progressOf(request: IncomingMessage, response: ServerResponse): Progress {
  // A client cannot send while its body waits unread, for the check of its key or for memory.
  const isHeldUp = !response.headersSent && request.readableLength >= request.readableHighWaterMark
  if (!request.complete && !isHeldUp) return 'asking'
  if (!response.headersSent) return 'owed'
  return response.writableFinished ? 'answered' : 'asking'
}

const describe = (opened: readonly Opened[]): string => opened.map(({ address }) => address).join(', ')

/** Returns the addresses of the open listeners, by name. */
function named(
  listeners: Readonly<Record<string, readonly Opened[]>>,
): Partial<Record<ListenerName, string>> {
  const open = Object.entries(listeners).filter(([, opened]) => opened.length > 0)
  return Object.fromEntries(open.map(([name, opened]) => [name, describe(opened)]))
}
