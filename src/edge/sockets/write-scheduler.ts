import type { Socket } from 'node:net'
import { tryWrite } from './try-write.ts'

/** A socket with more data than may be written in one go. */
export type ChunkWriter = {
  /** Writes one chunk. Returns the byte count, and whether to call it again. */
  writeChunk: () => { bytes: number; again: boolean }
}

const perTurn = 1024 * 1024
/** A socket write costs the kernel about 9 microseconds, however short it is. */
const writesPerTurn = 1000
/** Scheduling the budget's reset costs as much as a write, so it is only done after this many writes. */
const fewWrites = 50
const minCost = Math.ceil(perTurn / writesPerTurn)
const waiting: ChunkWriter[] = []
let writesLeft = writesPerTurn
let isRenewing = false

/** Takes one write from this event-loop turn's budget. If it returns false, use `scheduleWrite`. */
export function mayWriteNow(): boolean {
  if (!isRenewing && writesLeft <= writesPerTurn - fewWrites) {
    isRenewing = true
    setImmediate(() => {
      isRenewing = false
      writesLeft = writesPerTurn
    })
  }
  return writesLeft-- > 0
}

/**
 * Queues a socket for chunked round-robin writing, with a shared budget per turn of the event loop. The
 * kernel copies only a few GB/s, so a large broadcast would otherwise block everybody else.
 */
export function scheduleWrite(writer: ChunkWriter): void {
  if (waiting.push(writer) === 1) setImmediate(writeChunk)
}

function writeChunk(): void {
  let left = perTurn
  while (left > 0) {
    const [writer] = waiting
    if (!writer) return
    const { bytes, again } = writer.writeChunk()
    left -= Math.max(bytes, minCost)
    // Push before shifting, so that the queue is never empty while there is work.
    if (again) waiting.push(writer)
    waiting.shift()
  }
  if (waiting.length > 0) setImmediate(writeChunk)
}

/** Up to this size, copying pieces into one buffer costs less than a vectored write through the stream. */
const maxJoinedBytes = 4000

/** Writes several pieces to a connection in one write, after everything written to it before. */
export function writeTogether(net: Socket, pieces: readonly Buffer[]): void {
  const whole = pieces.length === 1 ? pieces[0] : joinIfSmall(pieces)
  if (whole) {
    if (whole.length === 0) return
    const rest = tryWrite(net, whole)
    if (rest) net.write(rest)
    return
  }
  net.cork()
  for (const piece of pieces) net.write(piece)
  net.uncork()
}

function joinIfSmall(pieces: readonly Buffer[]): Buffer | undefined {
  const bytes = pieces.reduce((sum, { length }) => sum + length, 0)
  return bytes <= maxJoinedBytes ? Buffer.concat(pieces, bytes) : undefined
}

/** Resolves when a connection can accept more data, or has ended. */
export async function untilDrained(net: Socket): Promise<void> {
  if (!net.writableNeedDrain) return
  await new Promise<void>((resolve) => {
    const done = (): void => {
      net.off('drain', done)
      net.off('close', done)
      resolve()
    }
    net.once('drain', done)
    net.once('close', done)
  })
}
