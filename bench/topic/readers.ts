import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { microseconds } from '../client.ts'
import { forkWorker } from '../worker.ts'

/** A server's websocket endpoint. `{n}` stands for the reader's number. */
export type Endpoint = Readonly<{
  port: number
  path: string
  protocol: string
  /** The frames to send after connecting. */
  hello: readonly string[]
  /** Whether to read server-sent events, which are one-way. */
  isEvents?: true
}>

export type Order =
  | (Endpoint & { do: 'connect'; count: number; atOnce: number })
  | { do: 'pause'; count: number }
  | { do: 'retryRefused'; port: number; path: string; count: number; seconds: number }
  | { do: 'measure' }
  | { do: 'count'; expected: number; except: number }

export type Count = {
  delivered: number
  repeated: number
  ended: number
  p50: number
  p99: number
  /** The time until the last message arrived. */
  seconds: number
}

/** Precedes a message's number and timestamp. */
export const mark = '#@'
export const markLength = 26

/** A JSON string of about `length` bytes, with a number and its creation time. */
export function stampedBody(number: number, length: number): string {
  const stamp = `${mark}${String(number).padStart(8, '0')}${String(microseconds()).padStart(16, '0')}`
  return `"${stamp}${'x'.repeat(Math.max(0, length - stamp.length - 2))}"`
}

/** Many readers of topics in a process of their own. */
export class Readers {
  readonly #child: ChildProcess
  readonly #exited = new AbortController()

  constructor() {
    this.#child = forkWorker('bench/topic/readers-worker.ts')
    this.#child.once('exit', () => this.#exited.abort(new Error('the readers have ended')))
  }

  /** Returns how many seconds it took until all were connected. */
  async connect(endpoint: Endpoint, count: number, atOnce = 100): Promise<number> {
    return (await this.#ask({ do: 'connect', ...endpoint, count, atOnce })) as number
  }

  /** Stops the first `count` readers from reading. */
  async pause(count: number): Promise<void> {
    await this.#ask({ do: 'pause', count })
  }

  /**
   * Makes `count` more clients request a websocket and retry as soon as they are refused. Returns the total attempts.
   */
  async retryRefused(port: number, path: string, count: number, seconds: number): Promise<number> {
    return (await this.#ask({ do: 'retryRefused', port, path, count, seconds })) as number
  }

  /** Starts the measurement. */
  async measure(): Promise<void> {
    await this.#ask({ do: 'measure' })
  }

  /** Counts once everything has arrived or traffic stops, ignoring the first `except` readers. */
  async count(expected: number, except = 0): Promise<Count> {
    return (await this.#ask({ do: 'count', expected, except })) as Count
  }

  close(): void {
    this.#child.kill('SIGKILL')
  }

  async #ask(order: Order): Promise<Count | number> {
    const answered = once(this.#child, 'message', this.#exited) as Promise<
      [{ answer?: Count | number; error?: string }]
    >
    this.#child.send(order)
    const [{ answer, error }] = await answered
    if (answer === undefined) throw new Error(error)
    return answer
  }
}
