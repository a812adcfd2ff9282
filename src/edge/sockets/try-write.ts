import { writeSync } from 'node:fs'
import type { Socket } from 'node:net'
import process from 'node:process'

/** Some versions of Deno expose a descriptor, but their `writeSync` interprets that number as another file. */
const isDeno = 'deno' in process.versions

/** Fields of Node's sockets that their type does not declare. On Windows the descriptor is -1. */
type Internals = { encrypted?: boolean; _handle?: { fd?: number } | null }

/**
 * Writes straight to the descriptor and returns the bytes that are left for `net.write`, or null. This avoids
 * the stream's request object and callback, a broadcast's only cost besides the system call.
 */
export function tryWrite(net: Socket & Internals, bytes: Buffer): Buffer | null {
  // A TLS socket has the descriptor of its underlying connection, so these bytes would be sent unencrypted.
  if (isDeno || net.encrypted || !net.writable || net.writableLength > 0) return bytes
  // Never cache this: descriptor numbers are reused after a connection closes.
  const descriptor = net._handle?.fd ?? -1
  if (descriptor < 0) return bytes
  try {
    const sent = writeSync(descriptor, bytes)
    return sent < bytes.length ? bytes.subarray(sent) : null
  } catch {
    // The kernel's buffer is full or the connection is broken. The stream hits the same condition, and waits or reports
    // it.
    return bytes
  }
}
