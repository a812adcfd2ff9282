import { getHeapStatistics, setFlagsFromString } from 'node:v8'
import { Worker, type WorkerOptions } from 'node:worker_threads'
import { Channel, type Offer } from './channel.ts'

/** A thread that has had nothing to do for this long gives its memory back. */
const idleMs = 30_000

/** The code of the error with which work fails if its thread dies. */
export const threadEndedCode = 'THREAD_ENDED'

/**
 * A thread may keep as much as the process may, so the limit fails no work that fits the runtime's. The young generation, which a
 * busy thread fills, is smaller than Node's usual one.
 */
function heapLimits(): WorkerOptions {
  // At a stated limit, Deno 2.9 drops a message's handler without any event, so its job would hold its locks for ever.
  if ('Deno' in globalThis) return {}
  const maxOldGenerationSizeMb = Math.ceil(getHeapStatistics().heap_size_limit / 2 ** 20)
  return { resourceLimits: { maxOldGenerationSizeMb, maxYoungGenerationSizeMb: 12 } }
}

let jobs = 0

/**
 * By itself V8 lets the heap of a thread that counts grow to four times what it holds. Its flag is the whole process's, and
 * costs a busy room a tenth more CPU, so it is set only while a thread works.
 */
function countJobs(change: 1 | -1): void {
  jobs += change
  if (!('Deno' in globalThis)) setFlagsFromString(`--heap-growing-percent=${jobs > 0 ? 25 : 0}`)
}

/** Runs a program with `require`, which Deno lacks. Given the program itself, Node would parse it twice, to see if it is a module. */
const starter = `import('node:module').then(({ createRequire }) => {
  const load = createRequire('file:///')
  load('node:vm').compileFunction(load('node:worker_threads').workerData, ['require'], { filename: '[thread]' })(load)
})`

type Running<Theirs extends Offer> = Readonly<{ worker: Worker; channel: Channel<Theirs> }>

/** A thread that starts when it is needed, and again after it has died. While idle it does not keep the process alive. */
export class Thread<Theirs extends Offer> {
  readonly #script: () => string
  readonly #own: Offer
  #running: Running<Theirs> | null = null
  #users = 0
  #idleTimer: NodeJS.Timeout | undefined

  /** Its program is given as text. A thread that read the program's file would need a permission, and break in an upgrade. */
  constructor(script: () => string, own: Offer = {}) {
    this.#script = script
    this.#own = own
  }

  get isIdle(): boolean {
    return this.#users === 0
  }

  async use<Result>(work: (channel: Channel<Theirs>) => Promise<Result>): Promise<Result> {
    clearTimeout(this.#idleTimer)
    this.#running ??= this.#start()
    this.#running.worker.ref()
    this.#users++
    countJobs(1)
    try {
      return await work(this.#running.channel)
    } finally {
      countJobs(-1)
      if (--this.#users === 0) this.#rest()
    }
  }

  #start(): Running<Theirs> {
    const worker = new Worker(starter, { eval: true, workerData: this.#script(), ...heapLimits() })
    const running = { worker, channel: new Channel<Theirs>(worker, this.#own) }
    worker.on('error', (error: Error) => this.#end(running, error.message))
    worker.on('exit', (status) => this.#end(running, `its exit status was ${status}`))
    return running
  }

  #rest(): void {
    const running = this.#running
    if (!running) return
    running.worker.unref()
    this.#idleTimer = setTimeout(() => this.#end(running, 'it was idle'), idleMs).unref()
  }

  #end(running: Running<Theirs>, cause: string): void {
    if (this.#running !== running) return
    this.#running = null
    running.channel.close(Object.assign(new Error(`a thread has ended: ${cause}`), { code: threadEndedCode }))
    void running.worker.terminate()
  }
}
