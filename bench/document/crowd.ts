import type { ChildProcess } from 'node:child_process'
import { forkWorker } from '../worker.ts'
import type { Door } from './client.ts'
import type { Spread } from './times.ts'

export type Work =
  | { do: 'connect'; door: Door; ids: string[]; atOnce: number }
  | { do: 'teach'; seconds: number; size: number; mean: number; deviation: number }
  | { do: 'pipeline'; client: number; perSecond: number; size: number; seconds: number }
  | { do: 'pump'; client: number; inFlight: number; size: number; seconds: number }
  | { do: 'alone'; clients: number[]; count: number; size: number }
  | { do: 'fill'; client: number; bytes: number; piece: number }
  | { do: 'measure' }
  /** The worker reports once every client's document has this length. */
  | { do: 'report'; length: number }
  | { do: 'close' }

export type Answer = {
  refused?: number
  length?: number
  milliseconds?: number[]
  rounds?: number[][]
  seconds?: number
  report?: Report
}

export type Report = {
  delivered: number
  lost: number
  repeated: number
  refused: number
  ended: number
  /** The distinct checksums of the clients' documents. There is only one if all agree. */
  checksums: number[]
  spread: Spread
}

/** Clients of documents in a process of their own. */
export class DocumentCrowd {
  readonly #child: ChildProcess
  readonly #open = new Map<number, { resolve: (answer: Answer) => void; reject: (error: Error) => void }>()
  readonly #door: Door
  #lastNumber = 0

  constructor(door: Door) {
    this.#door = door
    this.#child = forkWorker('bench/document/worker.ts')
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

  /** Opens a document for each id. Returns the milliseconds taken, and the longest document's length. */
  async connect(ids: string[], atOnce = 100): Promise<{ milliseconds: number; length: number }> {
    const answer = await this.#ask({ do: 'connect', door: this.#door, ids, atOnce })
    if (answer.refused) throw new Error(`${answer.refused} of ${ids.length} were refused`)
    return { milliseconds: answer.milliseconds?.[0] ?? NaN, length: answer.length ?? NaN }
  }

  /** Makes all clients change the document at intervals. Returns its final length. */
  async teach(given: { seconds: number; size: number; mean: number; deviation: number }): Promise<number> {
    return (await this.#ask({ do: 'teach', ...given })).length ?? NaN
  }

  async pipeline(given: Omit<Extract<Work, { do: 'pipeline' }>, 'do'>): Promise<Taken> {
    return takenOf(await this.#ask({ do: 'pipeline', ...given }))
  }

  async pump(given: Omit<Extract<Work, { do: 'pump' }>, 'do'>): Promise<Taken> {
    return takenOf(await this.#ask({ do: 'pump', ...given }))
  }

  /** Sends one append at a time, rotating through the clients. Returns each client's latencies in milliseconds. */
  async alone(clients: number[], count: number, size: number): Promise<number[][]> {
    return (await this.#ask({ do: 'alone', clients, count, size })).rounds ?? []
  }

  async fill(client: number, bytes: number, piece: number): Promise<void> {
    await this.#ask({ do: 'fill', client, bytes, piece })
  }

  async measure(): Promise<void> {
    await this.#ask({ do: 'measure' })
  }

  async report(length: number): Promise<Report> {
    const { report } = await this.#ask({ do: 'report', length })
    if (!report) throw new Error('the crowd did not report')
    return report
  }

  async close(): Promise<void> {
    await this.#ask({ do: 'close' })
    this.#child.disconnect()
  }

  #ask(order: Work): Promise<Answer> {
    const number = ++this.#lastNumber
    return new Promise((resolve, reject) => {
      this.#open.set(number, { resolve, reject })
      this.#child.send({ number, order })
    })
  }
}

/** The accepted appends per second, and each one's latency. */
export type Taken = { perSecond: number; milliseconds: number[] }

function takenOf({ milliseconds = [], seconds = NaN }: Answer): Taken {
  return { perSecond: milliseconds.length / seconds, milliseconds }
}
