import type { LiveSocket } from './socket.ts'

/**
 * Pings each socket every `pingMs`, or at its door's own interval, and closes those that stay silent for two and a half
 * intervals (docs/clients/protocol.md, Keep-alive and limits). Pings are spread over the interval.
 */
export class Keepalive {
  readonly #sockets = new Set<LiveSocket>()
  readonly #pingMs: number
  readonly #clock: () => number
  readonly #everyMs: number
  readonly #timer: NodeJS.Timeout
  readonly #whenEmpty: (() => void)[] = []
  #sweptAt: number

  constructor(deps: { pingMs: number; clock: () => number }) {
    this.#pingMs = deps.pingMs
    this.#clock = deps.clock
    this.#sweptAt = deps.clock()
    this.#everyMs = Math.min(1000, deps.pingMs / 4)
    this.#timer = setInterval(() => this.#sweep(), this.#everyMs)
  }

  add(socket: LiveSocket): void {
    socket.pingAt = Math.trunc(this.#clock() + this.#pingMsOf(socket))
    this.#sockets.add(socket)
  }

  remove(socket: LiveSocket): void {
    this.#sockets.delete(socket)
    if (this.#sockets.size === 0) for (const resolve of this.#whenEmpty.splice(0)) resolve()
  }

  /** Total bytes buffered for clients. */
  get unsentBytes(): number {
    let bytes = 0
    for (const socket of this.#sockets) bytes += socket.unsentBytes
    return bytes
  }

  /** Resolves when no socket is left. */
  emptied(): Promise<void> {
    if (this.#sockets.size === 0) return Promise.resolve()
    return new Promise((resolve) => this.#whenEmpty.push(resolve))
  }

  close(): void {
    clearInterval(this.#timer)
  }

  #pingMsOf(socket: LiveSocket): number {
    return socket.pingMs ?? this.#pingMs
  }

  #sweep(): void {
    const now = this.#clock()
    // If this process was suspended (sleep, SIGSTOP), the peers' pongs are waiting in the kernel, so that
    // time does not count against them.
    const slept = now - this.#sweptAt > 4 * this.#everyMs
    const pause = slept ? now - this.#sweptAt : 0
    this.#sweptAt = now
    for (const socket of this.#sockets) {
      if (slept) socket.lastSeen += Math.trunc(pause)
      // A paused socket is not read, so its silence means nothing.
      if (socket.isPaused) continue
      const pingMs = this.#pingMsOf(socket)
      if (now - socket.lastSeen > pingMs * 2.5) socket.destroy()
      else if (now >= socket.pingAt) {
        socket.ping()
        socket.pingAt = Math.trunc(now + pingMs)
      }
    }
  }
}
