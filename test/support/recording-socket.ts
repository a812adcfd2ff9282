import type { Socket } from '../../src/edge/sockets/socket.ts'
import { readServerFrames } from './raw-connection.ts'

/** A fake connection that records what is written to it, and how it is closed. */
export class RecordingSocket implements Socket {
  static #last = 0
  readonly id = ++RecordingSocket.#last
  readonly remote = '192.0.2.1'
  readonly request = 'r'
  readonly protocol: string
  readonly unsentBytes: number = 0
  /** The close code; null if it was closed without one, and undefined while it is open. */
  endedBy: number | null | undefined = undefined
  #written: Buffer[] = []

  constructor(protocol = '') {
    this.protocol = protocol
  }

  /** Returns the bytes written since the last call. */
  bytes(): Buffer {
    return Buffer.concat(this.#written.splice(0))
  }

  /** The texts of the frames that were written since the last call. */
  heard(): string[] {
    const frames = readServerFrames(this.bytes()).frames
    return frames.map(({ payload }) => payload.toString())
  }

  write(frames: readonly Buffer[]): void {
    this.#written.push(...frames)
  }

  end(code: number | null): void {
    this.endedBy = code
  }

  destroy(): void {
    this.endedBy = null
  }

  drained(): Promise<void> {
    return Promise.resolve()
  }

  allowBacklog(): void {}
  pause(): void {}
  resume(): void {}
}
