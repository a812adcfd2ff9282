import type { Socket as NetSocket } from 'node:net'
import type { ListenerName } from './refusals.ts'
import { transportOf } from '../network/tls.ts'
import { clientAddress, clientNetwork, type ProxyTrust } from './remote.ts'

/**
 * An HTTP connection's state: waiting for the client to send or read, waiting for our response, or fully
 * answered.
 */
export type Progress = 'asking' | 'owed' | 'answered'

/** `asking` is the socket that carried the request: with TLS, the TLS socket rather than the TCP one. */
type Pending = {
  since: number
  network: string | null
  listener: ListenerName
  asking: NetSocket
  progress: () => Progress
}

/** Why a connection was cut. */
type Cut = 'too slow' | 'too many pending' | 'too many pending from this address'
type OnCut = (reason: Cut, cut: Readonly<{ listener: ListenerName; peer: string }>) => void

/**
 * Timeout multiplier for clients with unread data: the kernel buffers megabytes for a slow reader, and
 * reports no progress until a third of them is gone.
 */
const readerTimeoutFactor = 6

export type Limits = Readonly<{
  /** Total number of websockets; 0 means no limit. */
  maxConnections: number
  /** Websockets per client, and separately its other connections; 0 means no limit. */
  maxPerAddress: number
  /** Connections that are not (yet) websockets. */
  maxPending: number
  /** How long such a connection may take to send a request. */
  requestTimeoutMs: number
}>

/**
 * Limits what unauthenticated clients can hold open: connections that never send or finish a request, and the
 * number of websockets. A refused client may retry; the stock page does.
 */
export class ConnectionLimits {
  readonly #proxy: ProxyTrust
  #limits: Limits
  readonly #clock: () => number
  readonly #onCut: OnCut
  readonly #pending = new Map<NetSocket, Pending>()
  readonly #pendingPerNetwork = new Map<string, number>()
  readonly #perNetwork = new Map<string, number>()
  #connections = 0
  #timer: NodeJS.Timeout

  /** `onCut` reports each dropped connection and its peer, except idle keep-alive connections. */
  constructor(limits: Limits & ProxyTrust, clock: () => number, onCut: OnCut) {
    this.#proxy = limits
    this.#limits = limits
    this.#clock = clock
    this.#onCut = onCut
    this.#timer = this.#sweeping()
  }

  /** Applies new limits. Only the request timeout affects existing connections. */
  limit(limits: Limits): void {
    this.#limits = limits
    clearInterval(this.#timer)
    this.#timer = this.#sweeping()
  }

  /**
   * Registers a new connection, before any TLS handshake. It is dropped if its client has too many. If there
   * are too many in total, the longest-idle one is dropped.
   */
  connected(socket: NetSocket, listener: ListenerName): void {
    // A non-websocket upgrade is parsed again, which reports its connection a second time.
    if (this.#pending.has(socket)) return
    const { maxPending, maxPerAddress } = this.#limits
    // Behind a proxy, the client's address is unknown until the request arrives.
    const network = this.#proxy.behindProxy
      ? null
      : clientNetwork(clientAddress(socket.remoteAddress, undefined, this.#proxy))
    this.#pending.set(socket, { since: this.#clock(), network, listener, asking: socket, progress: asking })
    count(this.#pendingPerNetwork, network, 1)
    const ofClient = (): number => (network === null ? 0 : (this.#pendingPerNetwork.get(network) ?? 0))
    const tooMany = (): boolean =>
      this.#pending.size > maxPending || (maxPerAddress > 0 && ofClient() > maxPerAddress)
    if (!tooMany()) return
    this.#forgetEnded()
    if (!tooMany()) return
    if (this.#pending.size > maxPending) this.#cut(this.#longestIdle() ?? socket, 'too many pending')
    else this.#cut(socket, 'too many pending from this address')
  }

  /**
   * Restarts a connection's timeout because it sent or read something. `progress` reports its state from now
   * on.
   */
  requested(asking: NetSocket, progress?: () => Progress): void {
    const pending = this.#pending.get(transportOf(asking))
    if (!pending) return
    pending.since = this.#clock()
    pending.asking = asking
    pending.progress = progress ?? pending.progress
  }

  /** Why another websocket from `address` must be refused; null if it is allowed. */
  refusal(address: string): 'too many connections' | 'too many connections from this address' | null {
    const { maxConnections, maxPerAddress } = this.#limits
    if (maxConnections > 0 && this.#connections >= maxConnections) return 'too many connections'
    const network = clientNetwork(address)
    // Local addresses are exempt: they may be a proxy that was not configured as one.
    if (network === null || maxPerAddress === 0) return null
    if ((this.#perNetwork.get(network) ?? 0) < maxPerAddress) return null
    return 'too many connections from this address'
  }

  /** The connection has become a websocket. */
  opened(socket: NetSocket, address: string): void {
    this.#forget(transportOf(socket))
    this.#connections++
    count(this.#perNetwork, clientNetwork(address), 1)
  }

  closed(address: string): void {
    this.#connections--
    count(this.#perNetwork, clientNetwork(address), -1)
  }

  get connections(): number {
    return this.#connections
  }

  get maxPerAddress(): number {
    return this.#limits.maxPerAddress
  }

  get maxPending(): number {
    return this.#limits.maxPending
  }

  get pending(): number {
    this.#forgetEnded()
    return this.#pending.size
  }

  close(): void {
    clearInterval(this.#timer)
  }

  #sweeping(): NodeJS.Timeout {
    return setInterval(() => this.#sweep(), Math.min(1000, this.#limits.requestTimeoutMs / 4))
  }

  #longestIdle(): NetSocket | null {
    let found: NetSocket | null = null
    let earliest = Infinity
    for (const [socket, { since }] of this.#pending) {
      if (since >= earliest) continue
      found = socket
      earliest = since
    }
    return found
  }

  #forget(socket: NetSocket): void {
    const pending = this.#pending.get(socket)
    if (!pending) return
    this.#pending.delete(socket)
    count(this.#pendingPerNetwork, pending.network, -1)
  }

  #forgetEnded(): void {
    for (const socket of this.#pending.keys()) if (socket.destroyed) this.#forget(socket)
  }

  #sweep(): void {
    this.#forgetEnded()
    const now = this.#clock()
    const { requestTimeoutMs } = this.#limits
    for (const [socket, { since, asking, progress }] of this.#pending) {
      if (now - since < requestTimeoutMs || progress() === 'owed') continue
      if (asking.writableLength === 0 || now - since >= readerTimeoutFactor * requestTimeoutMs)
        this.#cut(socket, 'too slow')
    }
  }

  #cut(socket: NetSocket, reason: Cut): void {
    // Idle keep-alive connections are normal, so they are not reported.
    const pending = this.#pending.get(socket)
    if (pending && pending.progress() !== 'answered')
      this.#onCut(reason, { listener: pending.listener, peer: socket.remoteAddress ?? 'unix' })
    this.#forget(socket)
    socket.destroy()
  }
}

const asking = (): Progress => 'asking'

function count(counts: Map<string, number>, network: string | null, change: 1 | -1): void {
  if (network === null) return
  const now = (counts.get(network) ?? 0) + change
  if (now > 0) counts.set(network, now)
  else counts.delete(network)
}
