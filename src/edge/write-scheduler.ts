import { writeSync } from 'node:fs'
import type { Socket } from 'node:net'
import process from 'node:process'

/** A socket with more to write than may go at once. */
export type ChunkWriter = {
  /** Writes a part; returns how many bytes, and whether it is to be asked again. */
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

/** Hands several pieces to a connection in one write, behind all that was written to it before. */
export function writeTogether(net: Socket, pieces: readonly Buffer[]): void {
  const only = pieces[0]
  if (only && pieces.length === 1) {
    const sent = isDeno ? 0 : writeDirectly(net, only)
    if (sent < only.length) net.write(sent === 0 ? only : only.subarray(sent))
    return
  }
  net.cork()
  for (const piece of pieces) net.write(piece)
  net.uncork()
}

/** Some versions of Deno give a descriptor, and their `writeSync` takes that number for another file. */
const isDeno = 'deno' in process.versions

/** What Node's sockets have beyond their type. On Windows the descriptor is -1. */
type Internals = { encrypted?: boolean; _handle?: { fd?: number } | null }

/**
 * Writes straight to the descriptor and returns the number of bytes accepted. This avoids the stream's
 * request object and callback, a broadcast's only cost besides the system call.
 */
function writeDirectly(net: Socket & Internals, bytes: Buffer): number {
  // The descriptor of a TLS socket is that of the connection below it: these bytes would go unencrypted.
  if (net.encrypted || !net.writable || net.writableLength > 0) return 0
  // Never cache this: descriptor numbers are reused after a connection closes.
  const descriptor = net._handle?.fd ?? -1
  if (descriptor < 0) return 0
  try {
    return writeSync(descriptor, bytes)
  } catch {
    // The kernel's buffer is full, or the connection is broken: the stream finds the same, and waits or reports it.
    return 0
  }
}

/** Resolves when a connection takes more, or has ended. */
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
