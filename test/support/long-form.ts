/** Whether tests run in their long form: `node test/run.js --long`. */
export const isLong = process.env['PLENUM_LONG'] === '1'

/** How many of its `usual` cases a costly randomized test plays: with `--quick` it is a tenth. */
export const casesOf = (usual: number): number => (process.env['PLENUM_QUICK'] === '1' ? usual / 10 : usual)
