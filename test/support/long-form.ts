/** Whether tests run in their long form: `node test/run.js --long`. */
export const isLong = process.env['PLENUM_LONG'] === '1'
