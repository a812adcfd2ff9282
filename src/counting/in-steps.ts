// Rules are plain functions, and a ranked count deep inside one can take seconds. This lets such a count pause all the same.
import { atOnce, type Steps } from './ranked.ts'

/** The results that the running `inSteps` has already, in the order in which its work asks for them. */
let ready: Iterator<unknown> | null = null

class Unfinished extends Error {
  readonly steps: Steps<unknown>

  constructor(steps: Steps<unknown>) {
    super('a count has to be made first')
    this.steps = steps
  }
}

/** The result of these steps. Outside `inSteps` they are all taken at once. */
export function resultOf<Result>(steps: Steps<Result>): Result {
  if (!ready) return atOnce(steps)
  const { done, value } = ready.next()
  if (done) throw new Unfinished(steps)
  return value as Result
}

/**
 * Runs `work`, which must be pure. If it comes to a `resultOf`, it is broken off, the steps are taken with a `pause` after
 * each, and it is run again. Work without a count returns its result at once.
 */
export function inSteps<Result>(
  work: () => Result,
  pause: () => Promise<unknown>,
  results: readonly unknown[] = [],
): Result | Promise<Result> {
  ready = results.values()
  try {
    return work()
  } catch (error) {
    if (!(error instanceof Unfinished)) throw error
    return takeSteps(error.steps, pause).then((result) => inSteps(work, pause, [...results, result]))
  } finally {
    ready = null
  }
}

/** Takes the steps with a `pause` before each. */
async function takeSteps<Result>(steps: Steps<Result>, pause: () => Promise<unknown>): Promise<Result> {
  for (;;) {
    await pause()
    const { done, value } = steps.next()
    if (done) return value
  }
}
