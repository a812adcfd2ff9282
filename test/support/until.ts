import { setTimeout as wait } from 'node:timers/promises'
import { Deadline } from './timeouts.ts'

/**
 * Polls until `look` returns true, for conditions that no frame announces. After the scaled timeout it fails, naming
 * `what`.
 */
export async function until(
  what: string,
  look: () => boolean | Promise<boolean>,
  milliseconds = 5000,
): Promise<void> {
  for (const deadline = new Deadline(milliseconds); !(await look()); await wait(15))
    if (deadline.isOver) throw new Error(`not within ${milliseconds} ms of a quiet machine: ${what}`)
}
