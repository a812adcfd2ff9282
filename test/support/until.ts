import { setTimeout as wait } from 'node:timers/promises'
import { Deadline } from './timeouts.ts'

// Most looks are queries, so a long wait looks less often.
const firstPauseMs = 15
const longestPauseMs = 60

/**
 * Polls until `look` returns true, for conditions that no frame announces. After the scaled timeout it fails, naming
 * `what`.
 */
export async function until(
  what: string,
  look: () => boolean | Promise<boolean>,
  milliseconds = 5000,
): Promise<void> {
  const deadline = new Deadline(milliseconds)
  for (let pauseMs = firstPauseMs; !(await look()); pauseMs = Math.min(pauseMs + 5, longestPauseMs)) {
    if (deadline.isOver) throw new Error(`not within ${milliseconds} ms of a quiet machine: ${what}`)
    await wait(pauseMs)
  }
}
