import type { ISql } from 'postgres'
import { takeSteps } from '../../counting/in-steps.ts'
import type { Steps } from '../../counting/ranked.ts'
import { inSlices } from '../parts/ballot/list.ts'

const maxSilenceMs = 1000

/** Like `inSlices`, for work within a transaction. PostgreSQL ends one from which it hears nothing for long. */
export function pausesIn(tx: ISql): () => Promise<void> {
  const pause = inSlices()
  let heardAt = performance.now()
  return async () => {
    await pause()
    if (performance.now() - heardAt < maxSilenceMs) return
    await tx`select`
    heardAt = performance.now()
  }
}

/** Takes these steps while the server goes on with other work. */
export const withPauses = <Result>(sql: ISql, steps: Steps<Result>): Promise<Result> =>
  takeSteps(steps, pausesIn(sql))
