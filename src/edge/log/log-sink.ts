import { fstatSync, writeSync, writevSync } from 'node:fs'
import { Socket } from 'node:net'
import process from 'node:process'
import { isatty } from 'node:tty'

/** Limit of bytes buffered for a slow reader. */
const defaultMaxBytes = 1024 * 1024
const retryMs = 50
/** How long `print` waits for a blocked reader. */
const maxWaitMs = 1000

/** The kernel takes no more than 1,024 lines in one write (IOV_MAX). */
const maxAtOnce = 256

/** Writes as much as it can and returns the byte count. Throws EAGAIN instead of blocking. */
type WriteSome = (lines: readonly Uint8Array[]) => number

/**
 * Pipes and sockets that we made non-blocking. If these objects were garbage-collected, their descriptors would be
 * closed.
 */
const held = new Set<Socket>()

/**
 * Writes the log to a descriptor without blocking: a full pipe, a full disk or a closed reader loses entries and
 * nothing else. (Under Deno `process.stderr` blocks the whole process until its reader reads, and under both runtimes
 * it ends the process when the reader is gone.)
 */
export class LogSink {
  readonly #writeSome: WriteSome
  readonly #maxBytes: number
  readonly #onRecovered: (gap: { lost: number; reason: string }) => void
  readonly #queue: Buffer[] = []
  /** The bytes in `#queue`, and how many bytes of its first entry have been written. */
  #queuedBytes = 0
  #writtenBytes = 0
  #lost = 0
  #untold = { lost: 0, reason: '' }
  /** Whether a line was only partly written. */
  #torn = false
  #writing = false
  /** Lines are batched until the next microtask, so a hundred simultaneous joins cost one write. */
  #isGathering = false
  #timer: NodeJS.Timeout | null = null

  /** `onRecovered` is called when writing works again, with the number of entries lost. */
  constructor(
    descriptor: number,
    onRecovered: (gap: { lost: number; reason: string }) => void,
    maxBytes: number = defaultMaxBytes,
  ) {
    this.#writeSome = withoutWaiting(descriptor)
    this.#onRecovered = onRecovered
    this.#maxBytes = maxBytes
    process.on('exit', () => this.#pump())
  }

  /** How many entries could not be written since the start. */
  get lost(): number {
    return this.#lost
  }

  /** Queues a newline-terminated line. It is written in a microtask, or later if the reader is slow. */
  write(line: string): void {
    const bytes = Buffer.from(line)
    if (this.#isGathering && this.#queuedBytes + bytes.length > this.#maxBytes / 2) this.#pump()
    if (this.#queuedBytes + bytes.length > this.#maxBytes) return this.#lose('the reader does not keep up')
    this.#queue.push(bytes)
    this.#queuedBytes += bytes.length
    if (this.#timer || this.#writing || this.#isGathering) return
    this.#isGathering = true
    queueMicrotask(() => {
      if (this.#isGathering) this.#pump()
    })
  }

  /** Resolves when everything has been written, or after this many milliseconds. */
  async flushed(milliseconds: number): Promise<void> {
    for (let waited = 0; this.#queue.length > 0 && waited < milliseconds; waited += retryMs)
      await new Promise((resolve) => setTimeout(resolve, retryMs))
  }

  #pump(): void {
    this.#timer = null
    this.#isGathering = false
    this.#writing = true
    try {
      while (this.#queue.length > 0) if (!this.#writeNext()) return this.#retry()
    } finally {
      this.#writing = false
    }
  }

  #retry(): void {
    this.#timer = setTimeout(() => this.#pump(), retryMs).unref()
  }

  /** Returns false if the write would block. */
  #writeNext(): boolean {
    try {
      if (this.#torn) {
        this.#writeSome([Buffer.from('\n')])
        this.#torn = false
      }
      const [first, ...others] = this.#queue.slice(0, maxAtOnce)
      if (first) this.#written(this.#writeSome([first.subarray(this.#writtenBytes), ...others]))
    } catch (error) {
      if (codeOf(error) === 'EAGAIN') return false
      this.#torn ||= this.#writtenBytes > 0
      this.#shift()
      this.#lose(codeOf(error))
    }
    return true
  }

  #written(bytes: number): void {
    this.#writtenBytes += bytes
    while (this.#queue[0] && this.#writtenBytes >= this.#queue[0].length) {
      const rest = this.#writtenBytes - this.#queue[0].length
      this.#shift()
      this.#writtenBytes = rest
    }
    if (this.#queuedBytes <= this.#maxBytes / 2) this.#tell()
  }

  #shift(): void {
    this.#queuedBytes -= this.#queue.shift()?.length ?? 0
    this.#writtenBytes = 0
  }

  #lose(reason: string): void {
    this.#lost++
    this.#untold = { lost: this.#untold.lost + 1, reason }
  }

  #tell(): void {
    const gap = this.#untold
    this.#untold = { lost: 0, reason: '' }
    if (gap.lost > 0) this.#onRecovered(gap)
  }
}

/**
 * Synchronously writes a command's output or a fatal message. A closed pipe, as in `plenum help | head -1`,
 * is not a failure. Returns the error code, or null.
 */
export function print(descriptor: number, text: string): string | null {
  let rest = Buffer.from(text)
  for (let waited = 0; rest.length > 0;) {
    try {
      rest = rest.subarray(writeSync(descriptor, rest))
    } catch (error) {
      const code = codeOf(error)
      if (code === 'EPIPE') return null
      if (code !== 'EAGAIN' || waited >= maxWaitMs) return code
      waited += retryMs
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, retryMs)
    }
  }
  return null
}

function withoutWaiting(descriptor: number): WriteSome {
  if (descriptor === process.stderr.fd && isatty(descriptor)) return throughTerminal()
  const stat = fstatSync(descriptor)
  // Wrapping the descriptor in a Socket makes it non-blocking. Regular files have no reader to wait for.
  if (stat.isFIFO() || stat.isSocket())
    held.add(new Socket({ fd: descriptor, readable: false, writable: true }).unref())
  return (lines) => writevSync(descriptor, lines)
}

/**
 * A terminal can be paused (Ctrl+S) or closed. The descriptor stays blocking for other programs, which expect
 * that.
 */
function throughTerminal(): WriteSome {
  const { stderr } = process
  stderr.on('error', () => undefined)
  // Both runtimes block on terminal writes by default.
  const { _handle: handle } = stderr as { _handle?: { setBlocking?: (blocking: boolean) => void } }
  handle?.setBlocking?.(false)
  return (lines) => {
    if (stderr.writableLength > 0) throw Object.assign(new Error('it is halted'), { code: 'EAGAIN' })
    const bytes = Buffer.concat(lines)
    stderr.write(bytes)
    return bytes.length
  }
}

function codeOf(error: unknown): string {
  const code: unknown = error instanceof Error && 'code' in error ? error.code : null
  return typeof code === 'string' ? code : 'unknown error'
}
