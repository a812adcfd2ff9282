import { availableParallelism } from 'node:os'
import pLimit, { type LimitFunction } from 'p-limit'
import { Fault } from '../../../belenios/fault.ts'
import type * as make from '../../../belenios/make.ts'
import { onServer } from '../../../db/threads/threaded.ts'
import { unpack } from '../../../edge/text/unpack.ts'
import { keepAcrossThreads } from '../../../edge/threads/errors.ts'
import { Thread } from '../../../edge/threads/thread.ts'

// The arithmetic of secret elections takes seconds, and runs in threads.

/** thread.ts, as bundled by the build. */
declare const PLENUM_THREAD: Readonly<{ packed: string }>

type Functions = typeof make
type Name = keyof Functions
type Outcome<One extends Name> = Promise<Awaited<ReturnType<Functions[One]>>>

export type Arithmetic = Readonly<{ compute: (name: Name, args: unknown[]) => Promise<unknown> }>

keepAcrossThreads('Fault', Fault)

/** All pools take an idle thread from here, so a small election needs only one. */
const threads = new Set<Thread<Arithmetic>>()

/** Up to `count` threads, of which each computes one thing at a time. */
export class ThreadPool {
  readonly #limit: LimitFunction

  constructor(count: number) {
    this.#limit = pLimit(count)
  }

  /** Calls a function of belenios/make.ts. A `Fault` stays one. */
  run<One extends Name>(name: One, ...args: Parameters<Functions[One]>): Outcome<One> {
    return this.#limit(() => {
      const thread =
        [...threads].find(({ isIdle }) => isIdle) ??
        new Thread<Arithmetic>(() => unpack(PLENUM_THREAD.packed))
      threads.add(thread)
      return thread.use((channel) => channel.call('compute', name, args))
    }) as Outcome<One>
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
export const inThread = onServer(
  'inThread',
  <One extends Name>(name: One, ...args: Parameters<Functions[One]>): Outcome<One> =>
    (name === 'checkBallot' ? forBallots : forOthers).run(name, ...args),
)
