/** With --tiny a scenario takes all its steps with a few clients and short times. Its figures then mean nothing. */
export const isTiny = process.argv.includes('--tiny')

/** A scenario's size: the one that is measured, or the one of its tiny form. */
export const sized = <T>(full: T, tiny: T): T => (isTiny ? tiny : full)

/** A time that is only there to be measured or to let things settle. The tiny form takes a tenth of it. */
export const shortened = (time: number): number => sized(time, time / 10)
