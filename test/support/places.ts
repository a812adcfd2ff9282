/** A browser is several busy processes. More browsers only make each other slow. */
const browserPlaces = 2

/** Runs the jobs in their order, `places` at a time. A job with a browser is passed over while it has no place. */
export async function runInPlaces<Job extends { hasBrowser: boolean }>(
  jobs: readonly Job[],
  places: number,
  run: (job: Job) => Promise<void>,
): Promise<void> {
  const waiting = new Set(jobs)
  const running = new Map<Job, Promise<void>>()
  while (waiting.size > 0) {
    const browsers = [...running.keys()].filter(({ hasBrowser }) => hasBrowser).length
    const next = [...waiting].find(({ hasBrowser }) => !hasBrowser || browsers < browserPlaces)
    if (next && running.size < places) {
      waiting.delete(next)
      const ended = run(next).finally(() => running.delete(next))
      running.set(next, ended)
    } else await Promise.race(running.values())
  }
  await Promise.all(running.values())
}
