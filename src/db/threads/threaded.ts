// Declares the functions that run in a thread (docs/decisions/threads-borrow-connections.md). The build finds them by
// the name that follows `threaded…(`, and bundles their files into the threads' program.

import { parentPort } from 'node:worker_threads'
import type { ISql } from 'postgres'
import { unpack } from '../../edge/text/unpack.ts'
import { Channel } from '../../edge/threads/channel.ts'
import { Thread } from '../../edge/threads/thread.ts'
import type { Retry } from '../contention.ts'
import { borrowerOffer, borrowSql } from './borrower.ts'
import { chooseThread, type RunningJob } from './choice.ts'
import { lend, lenderOffer } from './lender.ts'
import type { ServerOffer, ThreadOffer } from './protocol.ts'

/** The threads' program. Without it, as in a thread or a unit test, a job runs in place. */
declare const PLENUM_JOBS: Readonly<{ packed: string }> | undefined
/** The packed translations. The file has them once, and a thread gets them with its program. */
declare const PLENUM_TEXTS: Readonly<Record<string, string>>

const maxThreads = 3

export type Database<Sql extends ISql> = Readonly<{ sql: Sql; retry: Retry }>
type Job<Sql extends ISql, Args extends unknown[], Result> = (
  database: Database<Sql>,
  meeting: number,
  ...args: Args
) => Promise<Result>

export const withoutRetry: Retry = (work) => work()

const jobs = new Map<string, unknown>()
const services = new Map<string, unknown>()
/** Set in a thread. */
let server: Channel<ServerOffer> | null = null

function callByName(functions: Map<string, unknown>, name: string, args: unknown[]): Promise<unknown> {
  const found = functions.get(name)
  if (typeof found !== 'function') throw new Error(`${name} is not declared in this thread`)
  return found(...args) as Promise<unknown>
}

const readScript = (): string =>
  `${unpack(PLENUM_JOBS?.packed ?? '')};const PLENUM_TEXTS = ${JSON.stringify(PLENUM_TEXTS)}`
const serverOffer: ServerOffer = {
  ...lenderOffer,
  runService: (name, args) => callByName(services, name, args),
}
const threads = Array.from({ length: maxThreads }, () => ({
  thread: new Thread<ThreadOffer>(readScript, serverOffer),
  jobs: new Set<RunningJob>(),
}))

/** Like `threaded`, for work on a pool. The caller's `retry` runs around each of its statements and transactions. */
export function threadedWithRetry<Sql extends ISql, Args extends unknown[], Result>(
  name: string,
  job: Job<Sql, Args, Result>,
): Job<Sql, Args, Result> {
  jobs.set(name, job)
  if (typeof PLENUM_JOBS === 'undefined') return job
  return async ({ sql, retry }, meeting, ...args) => {
    const running = { meeting, begunAt: performance.now() }
    const chosen = chooseThread(threads, running)
    chosen.jobs.add(running)
    try {
      return (await chosen.thread.use((channel) =>
        lend({ sql, retry, channel }, (loan) => channel.call('runJob', name, loan, meeting, args)),
      )) as Result
    } finally {
      chosen.jobs.delete(running)
    }
  }
}

/**
 * Makes `work` run in a thread, within its caller's transaction. The other arguments and the result are copied, so they
 * have to be plain data, and should not grow with the voting list. Call this at the top level of a file.
 */
export function threaded<
  Sql extends ISql,
  About extends number | { meeting: number },
  Args extends unknown[],
  Result,
>(name: string, work: (sql: Sql, about: About, ...args: Args) => Promise<Result>): typeof work {
  const job = threadedWithRetry(name, ({ sql }: Database<Sql>, _meeting, about: About, ...args: Args) =>
    work(sql, about, ...args),
  )
  return (sql, about, ...args) =>
    job({ sql, retry: withoutRetry }, typeof about === 'number' ? about : about.meeting, about, ...args)
}

/** Makes `service` run in the server's own thread, also when a job calls it. */
export function onServer<Args extends unknown[], Result>(
  name: string,
  service: (...args: Args) => Promise<Result>,
): (...args: Args) => Promise<Result> {
  services.set(name, service)
  return (...args) => (server ? (server.call('runService', name, args) as Promise<Result>) : service(...args))
}

/** The program of a thread. `loaders` import the file of each job. */
export function serveJobs(loaders: Readonly<Record<string, () => Promise<unknown>>>): void {
  if (!parentPort) throw new Error('only a thread serves jobs')
  const offer: ThreadOffer = {
    ...borrowerOffer,
    async runJob(name, loan, meeting, args) {
      if (!jobs.has(name)) await loaders[name]?.()
      return await callByName(jobs, name, [
        { sql: borrowSql(channel, loan), retry: withoutRetry },
        meeting,
        ...args,
      ])
    },
  }
  const channel = new Channel<ServerOffer>(parentPort, offer)
  server = channel
}
