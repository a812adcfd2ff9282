import { writeSync } from 'node:fs'
import type { Socket } from 'node:net'

/** A socket with more to write than may go at once. */
export type Pourer = {
  /** Writes a part; returns how many bytes, and whether it is to be asked again. */
  pour: () => { bytes: number; again: boolean }
}

const perTurn = 1024 * 1024
/** A write to a socket costs the kernel some 9 µs, however short it is. */
const writesPerTurn = 1000
/** To hear of the end of a turn costs one more: the few writes of several turns count as those of one. */
const fewWrites = 50
const minCost = Math.ceil(perTurn / writesPerTurn)
const waiting: Pourer[] = []
let writesLeft = writesPerTurn
let isRenewing = false

/** Whether one more socket may be written to at once in this turn of the event loop; else it is for `pourLater`. */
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
 * Has sockets write what is long in parts, each in its turn and all of them only so much in one turn of the event loop: the
 * kernel copies at some GB/s, so that a long message for many people, or a short one for thousands, would take that long for
 * everybody else.
 */
export function pourLater(pourer: Pourer): void {
  if (waiting.push(pourer) === 1) setImmediate(pour)
}

function pour(): void {
  let left = perTurn
  while (left > 0) {
    const [pourer] = waiting
    if (!pourer) return
    const { bytes, again } = pourer.pour()
    left -= Math.max(bytes, minCost)
    // The first one goes last, so that this function is called as long as there is one.
    if (again) waiting.push(pourer)
    waiting.shift()
  }
  if (waiting.length > 0) setImmediate(pour)
}

/** Hands several pieces to a connection in one write, behind all that was written to it before. */
export function writeTogether(net: Socket, pieces: readonly Buffer[]): void {
  const only = pieces[0]
  if (only && pieces.length === 1) {
    const sent = writeDirectly(net, only)
    if (sent < only.length) net.write(sent === 0 ? only : only.subarray(sent))
    return
  }
  net.cork()
  for (const piece of pieces) net.write(piece)
  net.uncork()
}

/** What Node's sockets have beyond their type. Deno's have no descriptor, and on Windows it is -1. */
type Internals = { encrypted?: boolean; _handle?: { fd?: number } | null }

/**
 * Gives the kernel what it takes at once, and returns how many bytes that were. The stream would make a request object and a
 * callback for each write, which is all that a broadcast costs beside the system call.
 */
function writeDirectly(net: Socket & Internals, bytes: Buffer): number {
  // The descriptor of a TLS socket is that of the connection below it: these bytes would go unencrypted.
  if (net.encrypted || !net.writable || net.writableLength > 0) return 0
  // It is asked for each time, because the number of a closed connection is given to the next one.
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
