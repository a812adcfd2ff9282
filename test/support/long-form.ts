/** Whether tests run in their long form: `node test/run.js --long`. */
export const isLong = process.env['PLENUM_LONG'] === '1'

/** Whether this is a run of `--quick`, in which the costliest randomized tests play fewer cases. */
export const isQuick = process.env['PLENUM_QUICK'] === '1'
