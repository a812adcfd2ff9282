const steps = [1, 2, 5, 10]

/**
 * The end of an axis that begins at 0: the least of 1, 2, 5, 10, 20 … times `unit` that is not below `max`, and half of which can
 * be said. `min` is the shortest axis, so that what is next to nothing does not look like much.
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
