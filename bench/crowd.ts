import type { ChildProcess } from 'node:child_process'
import type { Target } from './client.ts'
import { Histogram } from '../src/edge/metrics/histogram.ts'
import { forkWorker } from './worker.ts'

/**
 * `path` may contain `{first}`. Guests with the same `room` get the same lines. `historyEnd` is an id that the history
 * must reach, or -1 if the server sends none. With `wantsAcks` it speaks `plenum.v1`, and gives each line an id.
 */
export type Guest = {
  index: number
  path: string
  room: number
  first: number
  historyEnd: number
  wantsAcks?: boolean
}

export type Work =
  | { do: 'connect'; target: Target; clients: Guest[]; atOnce: number; returns: boolean }
  | { do: 'speak'; speakers: number[]; atOnce: number; everyMs: number; length: number; seconds: number }
  | { do: 'pump'; inFlight: number; length: number; seconds: number }
  | { do: 'command'; client: number; command: string }
  | { do: 'commandAll'; commands: string[]; lines: number }
  | { do: 'measure'; after: Record<number, number> }
  | { do: 'pause'; clients: number[] }
  | { do: 'awaitReturn'; seconds: number }
  | { do: 'report'; expected: Record<number, Expected>; except: number[] }
  | { do: 'close' }

/** The lines that a client should have received: their count, the sum of their ids, and the highest id. */
export type Expected = { count: number; sum: number; last: number }

export type Answer = {
  /** Microseconds on a clock that all processes share. */
  times?: { startedAt: number; firstFrameAt: number; joinedAt: number }[]
  refused?: number
  said?: number
  seconds?: number
  report?: Report
}

export type Report = {
  delivered: number
  lost: number
  repeated: number
  /** Connections that ended since the measurement began. */
  ended: number
  bytes: number
  latencies: number[]
}

/** Many clients in a separate process. Figures are keyed by room, which is 0 if all are in one room. */
export class Crowd {
  readonly #child: ChildProcess
  readonly #open = new Map<number, { resolve: (answer: Answer) => void; reject: (error: Error) => void }>()
  readonly #target: Target
  #lastNumber = 0

  constructor(target: Target) {
    this.#target = target
    this.#child = forkWorker('bench/crowd-worker.ts')
    this.#child.on(
      'message',
      ({ number, answer, error }: { number: number; answer?: Answer; error?: string }) => {
        const open = this.#open.get(number)
        this.#open.delete(number)
        if (answer) open?.resolve(answer)
        else open?.reject(new Error(error))
      },
    )
    this.#child.on('exit', () => {
      for (const { reject } of this.#open.values()) reject(new Error('a crowd has ended'))
    })
  }

  get pid(): number {
    return this.#child.pid ?? -1
  }

  /**
   * Connects all clients, `atOnce` at a time, and waits for their history. Returns the total seconds, and each client's
   * milliseconds to the first frame and to completion.
   */
  async connect(
    clients: Guest[],
    options: { atOnce?: number; returns?: boolean } = {},
  ): Promise<{ seconds: number; first: number[]; all: number[] }> {
    const { atOnce = 100, returns = false } = options
    const { times = [], refused } = await this.#ask({
      do: 'connect',
      target: this.#target,
      clients,
      atOnce,
      returns,
    })
    if (refused) throw new Error(`${refused} of ${clients.length} were refused, or got no history`)
    return summary(times)
  }

  /** Open loop: each speaker sends `perSecond` lines a second, each of `length` characters. */
  async speak(speakers: number[], perSecond: number, length: number, seconds: number): Promise<number> {
    const everyMs = 1000 / perSecond
    const { said = 0 } = await this.#ask({ do: 'speak', speakers, atOnce: 1, everyMs, length, seconds })
    return said
  }

  /** Like `speak`, but all speakers send at the same instant. */
  async speakAtOnce(speakers: number[], perSecond: number, length: number, seconds: number): Promise<number> {
    const everyMs = 1000 / perSecond
    const atOnce = speakers.length
    const { said = 0 } = await this.#ask({ do: 'speak', speakers, atOnce, everyMs, length, seconds })
    return said
  }

  /**
   * Closed loop: each client sends its next line when one of its `inFlight` lines comes back. Returns how
   * many came back.
   */
  async pump(inFlight: number, length: number, seconds: number): Promise<number> {
    const { said = 0 } = await this.#ask({ do: 'pump', inFlight, length, seconds })
    return said
  }

  async command(client: number, command: object): Promise<void> {
    await this.#ask({ do: 'command', client, command: JSON.stringify(command) })
  }

  /**
   * All clients send a command at once, taking `commands` in turn, and wait until they have counted `lines` lines. Returns
   * the seconds until the last line arrived.
   */
  async commandAll(commands: readonly object[], lines: number): Promise<number> {
    const texts = commands.map((command) => JSON.stringify(command))
    const { seconds = 0 } = await this.#ask({ do: 'commandAll', commands: texts, lines })
    if (seconds <= 0) throw new Error(`no line followed ${texts[0]}`)
    return seconds
  }

  /** Starts counting the lines with ids above `after`, per room. */
  async measure(after: Record<number, number>): Promise<void> {
    await this.#ask({ do: 'measure', after })
  }

  async pause(clients: number[]): Promise<void> {
    await this.#ask({ do: 'pause', clients })
  }

  /** Waits until all clients have reconnected. `at` is when the last one did (microseconds). */
  async awaitReturn(seconds: number): Promise<{ at: number; missing: number }> {
    const { times = [], refused = 0 } = await this.#ask({ do: 'awaitReturn', seconds })
    return { at: Math.max(...times.map(({ joinedAt }) => joinedAt)), missing: refused }
  }

  async report(
    expected: Record<number, Expected>,
    except: number[] = [],
  ): Promise<Omit<Report, 'latencies'> & { p50: number; p99: number }> {
    const { report } = await this.#ask({ do: 'report', expected, except })
    if (!report) throw new Error('the crowd did not report')
    const { latencies, ...counts } = report
    const histogram = new Histogram(latencies)
    return { ...counts, p50: histogram.quantile(0.5) ?? 0, p99: histogram.quantile(0.99) ?? 0 }
  }

  async close(): Promise<void> {
    await this.#ask({ do: 'close' })
    this.#child.disconnect()
  }

  #ask(order: Work): Promise<Answer> {
    const number = ++this.#lastNumber
    return new Promise((resolve, reject) => {
      this.#open.set(number, { resolve, reject })
      this.#child.send({ number, order }, (error) => error && reject(error))
    })
  }
}

function summary(times: Exclude<Answer['times'], undefined>): {
  seconds: number
  first: number[]
  all: number[]
} {
  const begun = Math.min(...times.map(({ startedAt }) => startedAt))
  const end = Math.max(...times.map(({ joinedAt }) => joinedAt))
  return {
    seconds: (end - begun) / 1e6,
    first: times.map(({ startedAt, firstFrameAt }) => (firstFrameAt - startedAt) / 1000),
    all: times.map(({ startedAt, joinedAt }) => (joinedAt - startedAt) / 1000),
  }
}
