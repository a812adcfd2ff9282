import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { unlink } from 'node:fs/promises'
import { createInterface } from 'node:readline'
import type { Stage } from '../../../hub/door.ts'
import { Fault } from './fault.ts'
import { directFront, type Front } from './front.ts'
import { until } from './wait.ts'

const keptLines = 5

type Place = Parameters<Stage['launch']>[0]

/** The server of a rehearsal: a process that can be killed and started again. */
export class OwnServer {
  /** Bypasses the web server. */
  readonly direct: Front
  readonly #admin: Front
  readonly #stage: Stage
  readonly #place: Place
  #child: ChildProcess | null = null
  #ready = false
  /** The server's latest messages about problems. */
  #words: string[] = []
  #residentBytes = 0

  constructor(stage: Stage, place: Place) {
    this.#stage = stage
    this.#place = place
    this.direct = directFront(place.socket)
    this.#admin = directFront(place.admin)
  }

  get isReady(): boolean {
    return this.#ready
  }

  /** The highest memory use observed. */
  get residentBytes(): number {
    return this.#residentBytes
  }

  /** Resolves when the server is ready. Otherwise throws `Fault` with the server's message. */
  async start(): Promise<void> {
    const child = this.#stage.launch(this.#place)
    this.#child = child
    this.#words = []
    let ended: string | null = null
    child.once('error', (error) => (ended = error.message))
    child.once('exit', (code, signal) => {
      ended ??= `status ${code ?? signal}`
      this.#ready = false
    })
    if (child.stderr) createInterface(child.stderr).on('line', (line) => this.#hear(line))
    await until(
      () => `the server does not become ready; it says: ${this.#words.join(' ')}`,
      async () => {
        if (ended !== null)
          throw new Fault(`the server has ended (${ended}); it says: ${this.#words.join(' ') || 'nothing'}`)
        const answer = await this.#admin.ask('/readyz').catch(() => null)
        return answer?.status === 200
      },
      this.#stage.signal,
    )
    this.#ready = true
  }

  /** Kills the server, simulating a crash. */
  async kill(): Promise<void> {
    const child = this.#child
    this.#child = null
    this.#ready = false
    if (!child?.pid || child.exitCode !== null || child.signalCode !== null) return
    const exited = once(child, 'exit')
    child.kill('SIGKILL')
    await exited
  }

  /** Kills the server and removes its socket, unless the socket belongs to another rehearsal. */
  async remove(): Promise<void> {
    await this.kill()
    const isAnswered = await this.direct.ask('/').then(
      () => true,
      () => false,
    )
    if (!isAnswered) await unlink(this.#place.socket).catch(() => undefined)
  }

  /** Samples the server's memory use. */
  async measure(): Promise<void> {
    const { body } = await this.#admin.ask('/metrics')
    const [, bytes = '0'] = /^process_resident_memory_bytes (\S+)$/m.exec(body) ?? []
    this.#residentBytes = Math.max(this.#residentBytes, Number(bytes))
  }

  #hear(line: string): void {
    const entry = parse(line)
    if (entry && !/^(warn|error)$/.test(String(entry['level']))) return
    this.#words = [...this.#words, line].slice(-keptLines)
  }
}

function parse(line: string): Record<string, unknown> | null {
  try {
    return JSON.parse(line) as Record<string, unknown>
  } catch {
    return null
  }
}
