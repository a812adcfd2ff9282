/** Whether tests run in their long form: `node test/run.ts --long`. */
export const isLong = process.env['PLENUM_LONG'] === '1'

/** Whether this is a plain `npm test`. Its few random cases need not reach every situation. */
export const isQuick = process.env['PLENUM_QUICK'] === '1'

/** Whether this is a run of `--all`, which has time for the costlier form of a check. */
export const isAll = process.env['PLENUM_ALL'] === '1'

/** Returns how many of its `usual` cases a costly randomized test runs: a tenth in a plain `npm test`. */
export const casesOf = (usual: number): number => (isQuick ? Math.ceil(usual / 10) : usual)
