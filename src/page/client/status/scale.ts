const steps = [1, 2, 5, 10]

/**
 * Returns the end of an axis from 0: the smallest of 1, 2, 5, 10, 20 … times `unit` that covers `max` and whose half
 * makes a good label. `min` keeps tiny values from looking large.
 */
export function axisEnd(max: number, min: number, unit = 1): number {
  const wanted = Math.max(max, min) / unit
  const power = 10 ** Math.floor(Math.log10(wanted))
  const step = steps.find((step) => step * power >= wanted * (1 - 1e-9)) ?? 10
  return step * power * unit
}

/** Like `axisEnd`, for bytes: a power of two. */
export const bytesAxisEnd = (max: number, min: number): number =>
  2 ** Math.ceil(Math.log2(Math.max(max, min)))
