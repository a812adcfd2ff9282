import type { Socket } from 'node:net'
import process from 'node:process'

/** A connection is busy after this many short reads in a row, each of which had to wait less than `busyMs`. */
const minStreak = 4
const busyMs = 3
const shortBytes = 32 * 1024
const pauseMs = 8

/**
 * Fields of Node's sockets that their type does not declare. `reading` is false while the stream itself has stopped
 * reading.
 */
type Internals = { _handle?: { reading: boolean; readStop: () => void; readStart: () => void } | null }

/**
 * Reads a busy broker's connection only every `pauseMs`, as a network card coalesces its interrupts: waking up for a
 * message costs more than delivering it. Occasional messages and floods are read immediately. No pause begins right
 * after a request, but an answer that arrives during a pause waits for its end. Call it when the socket has its reader.
 * It does nothing on Deno, whose sockets are built differently.
 */
export function coalesceReads(socket: Socket & Internals): void {
  if ('deno' in process.versions) return
  let streak = 0
  let waitingSince = 0
  let written = 0
  let isStopped = false
  const restart = (): void => {
    isStopped = false
    waitingSince = performance.now()
    if (socket._handle?.reading && !socket.destroyed) socket._handle.readStart()
  }
  socket.on('data', ({ length }: Buffer) => {
    const now = performance.now()
    const { bytesWritten } = socket
    streak = length < shortBytes && now - waitingSince < busyMs && bytesWritten === written ? streak + 1 : 0
    waitingSince = now
    written = bytesWritten
    if (streak < minStreak || isStopped) return
    isStopped = true
    // After `pause` the stream would go on reading into its own buffer.
    socket._handle?.readStop()
    setTimeout(restart, pauseMs)
  })
}
