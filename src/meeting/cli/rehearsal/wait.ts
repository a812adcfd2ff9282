import { setTimeout as wait } from 'node:timers/promises'
import { Fault } from './fault.ts'

const lookEveryMs = 20
/** A machine with other work may be slow without being broken. */
const timeoutMs = 120_000

/** Waits for a condition. Throws a `Fault` that names `what` on timeout, and an error if `signal` aborts. */
export async function until(
  what: string | (() => string),
  isSo: () => boolean | Promise<boolean>,
  signal: AbortSignal,
): Promise<void> {
  const deadline = performance.now() + timeoutMs
  while (!(await isSo())) {
    if (performance.now() > deadline)
      throw new Fault(`${typeof what === 'string' ? what : what()}: not within ${timeoutMs / 1000} s`)
    await wait(lookEveryMs, undefined, { signal })
  }
}
