/** A browser is several busy processes. More browsers only make each other slow. */
const browserPlaces = 2

type JobNeeds = { hasBrowser: boolean; changesNetwork?: boolean }

/** Chromium fails its requests with ERR_NETWORK_CHANGED when the machine gains or loses an address, even on loopback. */
function mayStart(job: JobNeeds, running: readonly JobNeeds[]): boolean {
  const browsers = running.filter(({ hasBrowser }) => hasBrowser).length
  if (job.changesNetwork && browsers > 0) return false
  return (
    !job.hasBrowser || (browsers < browserPlaces && !running.some(({ changesNetwork }) => changesNetwork))
  )
}

/** Runs the jobs in their order, `places` at a time. A job is passed over while it may not start. */
export async function runInPlaces<Job extends JobNeeds>(
  jobs: readonly Job[],
  places: number,
  run: (job: Job) => Promise<void>,
): Promise<void> {
  const waiting = new Set(jobs)
  const running = new Map<Job, Promise<void>>()
  while (waiting.size > 0) {
    const next = [...waiting].find((job) => mayStart(job, [...running.keys()]))
    if (next && running.size < places) {
      waiting.delete(next)
      const ended = run(next).finally(() => running.delete(next))
      running.set(next, ended)
    } else await Promise.race(running.values())
  }
  await Promise.all(running.values())
}
