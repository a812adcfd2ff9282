const firstMs = 100
const lastMs = 5000

/**
 * The reconnect delay in milliseconds after `failures` consecutive failures: exponential from 100 ms to 5 s.
 * Jitter takes off up to half, so that clients disconnected together do not return together.
 */
export function backoffMs(failures: number): number {
  const maxMs = Math.min(firstMs * 2 ** Math.max(0, failures - 1), lastMs)
  return maxMs * (1 - Math.random() / 2)
}
