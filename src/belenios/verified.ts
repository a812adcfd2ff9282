import { type Event, readArchive } from './archive.ts'
import { Audit } from './audit.ts'
import { type Check, stepsOf, workOf } from './checks.ts'
import { Fault } from './fault.ts'
import { paced, type Progress } from './work.ts'

/** Runs checks elsewhere, `count` at a time. */
export type Threads = Readonly<{ count: number; run: (election: string, check: Check) => Promise<unknown> }>

type Job = Readonly<{ event?: Event; check: Check; steps: number }>

const placed = (error: unknown, event: Event | undefined): unknown =>
  error instanceof Fault && event
    ? new Fault(`event ${event.height} (${event.type}): ${error.message}`)
    : error

/**
 * Follows an archive to its end, and runs every check but those of the events whose hashes are `checked`.
 *
 * @throws Fault, which names the first event that has one; Unknown
 */
export async function verified(
  bytes: Uint8Array,
  progress?: Progress,
  threads?: Threads,
  checked?: ReadonlySet<string>,
): Promise<Audit> {
  const archive = readArchive(bytes)
  const jobs: Job[] = []
  let audit: Audit | undefined
  let [event] = archive.events
  try {
    audit = new Audit(archive)
    for (event of archive.events) {
      for (const check of audit.take(event))
        if (!checked?.has(event.hash)) jobs.push({ event, check, steps: stepsOf(check) })
      await progress?.(0, 1)
    }
  } catch (error) {
    // An earlier event may have a fault too, and be the cause of this one.
    if (audit && error instanceof Fault) await runJobs(audit, jobs, progress, threads)
    throw placed(error, event)
  }
  await runJobs(audit, jobs, progress, threads)
  return audit
}

export async function runJobs(
  audit: Audit,
  jobs: readonly Job[],
  progress?: Progress,
  threads?: Threads,
): Promise<void> {
  const election = audit.election.text
  const all = jobs.reduce((sum, { steps }) => sum + steps, 0)
  const failures: { at: number; error: unknown }[] = []
  let [next, done] = [0, 0]
  async function lane(): Promise<void> {
    while (next < jobs.length && failures.length === 0) {
      const at = next++
      const { event, check, steps } = jobs[at] as Job
      try {
        const found = await (threads
          ? threads.run(election, check)
          : paced(workOf(election, check), steps, (step) => progress?.(done + step, all)))
        if (check.type === 'result') audit.result = found as Audit['result']
        done += steps
        await progress?.(done, all)
      } catch (error) {
        failures.push({ at, error: placed(error, event) })
      }
    }
  }
  await Promise.all(Array.from({ length: threads?.count ?? 1 }, lane))
  const [first] = failures.sort((one, other) => one.at - other.at)
  if (first) throw first.error
}
