import assert from 'node:assert/strict'
import { Difference } from './frame-oracle.ts'
import { fc } from './fast-check.ts'
import { seed } from './random.ts'

const lanes = 12
const shrinkMs = 60_000

/**
 * Checks a property in concurrent lanes with separate seeds. On a failure the others stop while the value is shrunk.
 * `predicate` gets a timeout. PLENUM_MODEL_AGAIN replays a printed failure: name, seed and path. Returns whether all
 * runs were done.
 */
export async function always<T>(
  name: string,
  runs: number,
  values: fc.Arbitrary<T>,
  predicate: (value: T, timeoutMs: number) => Promise<void>,
): Promise<boolean> {
  const [only, failedSeed, path] = process.env['PLENUM_MODEL_AGAIN']?.split('/') ?? []
  if (only !== undefined && only !== name) return false
  const parameters: fc.Parameters<[T]>[] =
    only === undefined
      ? Array.from({ length: lanes }, (_, lane) => ({ seed: seed + lane, numRuns: Math.ceil(runs / lanes) }))
      : [{ seed: Number(failedSeed), path: path ?? '', numRuns: 1 }]
  let failed: { lane: number; until: number } | undefined
  const check = (parameter: fc.Parameters<[T]>, lane: number): Promise<fc.RunDetails<[T]>> => {
    const hasStopped = (): boolean =>
      failed !== undefined && (failed.lane !== lane || Date.now() > failed.until)
    const property = fc.property(values, async (value) => {
      if (hasStopped()) return
      try {
        // The first failing lane may have been slowed down by the others; from then on it runs alone.
        await predicate(value, failed ? 1500 : 10_000)
      } catch (error) {
        if (hasStopped()) return
        failed ??= { lane, until: Date.now() + shrinkMs }
        throw error
      }
    })
    return new Promise((resolve, reject) => {
      const plugins = [() => ({ onAllRunsComplete: resolve })]
      fc.assert(property, { ...parameter, noDefaultPlugins: true, plugins }).catch(reject)
    })
  }
  for (const details of await Promise.all(parameters.map(check))) {
    if (!details.failed) continue
    const { errorInstance: error, seed, counterexamplePath, numShrinks } = details
    if (!(error instanceof Difference)) throw error
    const again = `PLENUM_MODEL_AGAIN=${name}/${seed}/${counterexamplePath}`
    assert.fail(
      `the server is not as the model (shrunk ${numShrinks} times; again by ${again})\n${error.message}`,
    )
  }
  return only === undefined
}
