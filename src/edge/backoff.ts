const firstMs = 100
const lastMs = 5000

/**
 * How long to wait, in milliseconds, before a connection is tried again after `failures` in a row: 100 ms, then twice as long
 * each time, up to 5 s. Up to half of it is taken off at random, so that many who were cut at once do not come at once.
 */
export function backoffMs(failures: number): number {
  const maxMs = Math.min(firstMs * 2 ** Math.max(0, failures - 1), lastMs)
  return maxMs * (1 - Math.random() / 2)
}
