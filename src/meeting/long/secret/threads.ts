import { availableParallelism } from 'node:os'
import { Worker } from 'node:worker_threads'
import pLimit, { type LimitFunction } from 'p-limit'
import { Fault } from '../../../belenios/fault.ts'
import type * as make from '../../../belenios/make.ts'

// The arithmetic of secret elections takes seconds, and runs in threads.

/** thread.ts, as bundled by the build. A thread that read the program's file would need a permission, and break in an upgrade. */
declare const PLENUM_THREAD: Readonly<{ script: string }>

type Functions = typeof make
type Name = keyof Functions
type Outcome<One extends Name> = Promise<Awaited<ReturnType<Functions[One]>>>

export type Call = Readonly<{ name: Name; args: readonly unknown[] }>
export type Reply = Readonly<{ result: unknown } | { fault: string } | { error: string }>

/** A thread that has had nothing to do for this long gives its memory back. */
const idleMs = 30_000

function ask(worker: Worker, call: Call): Promise<Reply> {
  return new Promise<Reply>((resolve, reject) => {
    worker.once('message', resolve)
    worker.once('error', reject)
    worker.once('exit', () => reject(new Error('a thread has ended in the middle of its work')))
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread is no window
    worker.postMessage(call)
  }).finally(() => ['message', 'error', 'exit'].forEach((event) => worker.removeAllListeners(event)))
}

/** Up to `count` threads, which start when they are needed. Those that are idle do not keep the process alive. */
export class ThreadPool {
  readonly #limit: LimitFunction
  readonly #idle = new Map<Worker, NodeJS.Timeout>()

  constructor(count: number) {
    this.#limit = pLimit(count)
  }

  /** Calls a function of belenios/make.ts. A `Fault` stays one. */
  async run<One extends Name>(name: One, ...args: Parameters<Functions[One]>): Outcome<One> {
    const reply = await this.#limit(() => this.#call({ name, args }))
    if ('fault' in reply) throw new Fault(reply.fault)
    if ('error' in reply) throw new Error(`${name} has failed in its thread: ${reply.error}`)
    return reply.result as Awaited<Outcome<One>>
  }

  async #call(call: Call): Promise<Reply> {
    const [worker = new Worker(PLENUM_THREAD.script, { eval: true })] = this.#idle.keys()
    this.#wake(worker)
    worker.ref()
    const reply = await ask(worker, call).catch((error: unknown) => {
      void worker.terminate()
      throw error
    })
    worker.unref()
    const end = (): void => {
      this.#wake(worker)
      void worker.terminate()
    }
    this.#idle.set(worker, setTimeout(end, idleMs).unref())
    return reply
  }

  #wake(worker: Worker): void {
    clearTimeout(this.#idle.get(worker))
    this.#idle.delete(worker)
  }
}

// Ballots leave a core to the meetings, and never wait for a count.
const forBallots = new ThreadPool(Math.max(1, Math.min(4, availableParallelism() - 1)))
const forOthers = new ThreadPool(2)

/**
 * Calls a function of belenios/make.ts in one of the server's threads.
 *
 * @throws Fault
 */
export async function inThread<One extends Name>(
  name: One,
  ...args: Parameters<Functions[One]>
): Outcome<One> {
  return await (name === 'checkBallot' ? forBallots : forOthers).run(name, ...args)
}
