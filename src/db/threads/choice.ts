export type RunningJob = Readonly<{ meeting: number; begunAt: number }>

/** A thread with a job that is older takes no other meeting's work, if that can be helped. */
const longJobMs = 1000

/**
 * Chooses the thread for a meeting's job. No job waits for another's end, as its caller may hold a lock. One meeting's jobs
 * stay together, so that a large vote fills only one thread, and short ones share the first, so that no other has to start.
 */
export function chooseThread<One extends { jobs: ReadonlySet<RunningJob> }>(
  threads: readonly One[],
  { meeting, begunAt }: RunningJob,
): One {
  return (
    threads.find(({ jobs }) => [...jobs].some((job) => job.meeting === meeting)) ??
    threads.find(({ jobs }) => [...jobs].every((job) => begunAt - job.begunAt < longJobMs)) ??
    threads.reduce((best, one) => (one.jobs.size < best.jobs.size ? one : best))
  )
}
