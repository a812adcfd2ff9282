import { isInBrowser } from './heartbeat.ts'
import { Line, type LineDeps } from './line.ts'
import { lookOut, type Obstacle } from './lookout.ts'

export type SocketDeps = LineDeps & {
  /** Makes the websocket of each attempt. */
  open: () => WebSocket
  /** `isCurrent` says whether this connection is still the socket's, for whoever answers later. */
  opened?: (isCurrent: () => boolean) => void
  heard: (data: unknown) => void
  /** The close code for a connection that is given up, where the server takes a plain close as leaving. */
  lostCode?: number
  /** In a browser: where to ask over HTTP while no websocket opens, and whom to tell what is in the way. */
  lookout?: { address: string; found: (obstacle: Obstacle | null) => void }
}

/** A websocket that reconnects. */
export class Socket extends Line {
  #socket: WebSocket | null = null
  #wasOpen = false
  /** Identifies the lookout that runs until a websocket opens; null if there is none. */
  #watch: object | null = null

  constructor(deps: SocketDeps) {
    super(() => this.#open(deps), deps)
  }

  get isOpen(): boolean {
    return this.#socket?.readyState === WebSocket.OPEN
  }

  /** Sends a binary frame, if the connection is open. */
  send(bytes: Uint8Array<ArrayBuffer>): void {
    if (this.isOpen) this.#socket?.send(bytes)
  }

  /** Sends a frame of JSON, if the connection is open. */
  say(frame: object): void {
    if (this.isOpen) this.#socket?.send(JSON.stringify(frame))
  }

  /** Begins the closing handshake, which tells the server that this end leaves; `closed` is called at its end. */
  leave(code?: number): void {
    this.cancelRetry()
    this.#watch = null
    this.#socket?.close(code)
  }

  #lookOut({ lookout }: SocketDeps): void {
    if (!lookout || this.#watch || !isInBrowser) return
    const watch = (this.#watch = {})
    const isWanted = (): boolean => this.#watch === watch
    void lookOut({ ...lookout, wasOpen: this.#wasOpen, isWanted, back: () => this.restart() })
  }

  #open(deps: SocketDeps): { close: () => void } {
    const { open, opened, heard, lostCode, lookout } = deps
    this.#lookOut(deps)
    const socket = open()
    socket.binaryType = 'arraybuffer'
    this.#socket = socket
    const isCurrent = (): boolean => this.#socket === socket
    socket.addEventListener('open', () => {
      if (!isCurrent()) return
      this.#wasOpen = true
      this.#watch = null
      lookout?.found(null)
      opened?.(isCurrent)
    })
    socket.addEventListener('message', ({ data }) => {
      if (!isCurrent()) return
      this.heard()
      heard(data)
    })
    socket.addEventListener('close', ({ code }) => {
      if (isCurrent()) this.closed(code)
    })
    return {
      close: () => {
        this.#socket = null
        socket.close(lostCode)
      },
    }
  }
}
