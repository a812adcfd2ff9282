import { Line, type LineDeps } from './line.ts'

export type SocketDeps = LineDeps & {
  /** Makes the websocket of each attempt. */
  open: () => WebSocket
  /** `isCurrent` says whether this connection is still the socket's, for whoever answers later. */
  opened?: (isCurrent: () => boolean) => void
  heard: (data: unknown) => void
  /** The close code for a connection that is given up, where the server takes a plain close as leaving. */
  lostCode?: number
}

/** A websocket that reconnects. */
export class Socket extends Line {
  #socket: WebSocket | null = null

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
    this.#socket?.close(code)
  }

  #open({ open, opened, heard, lostCode }: SocketDeps): { close: () => void } {
    const socket = open()
    socket.binaryType = 'arraybuffer'
    this.#socket = socket
    const isCurrent = (): boolean => this.#socket === socket
    socket.addEventListener('open', () => {
      if (isCurrent()) opened?.(isCurrent)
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
