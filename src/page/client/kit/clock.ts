/**
 * Monotonic time in milliseconds, used for all durations, timeouts and countdowns: a laptop's wall clock can be minutes
 * off, and jumps when corrected. Most browsers stop this clock during sleep, so anything that must be right afterwards
 * is requested again: see `onWake`.
 */
export const steadyNow = (): number => performance.now()

/** This machine's wall-clock time in Unix milliseconds. Use it for display, never for durations. */
// oxlint-disable-next-line no-restricted-properties -- here alone
export const wallNow = (): number => Date.now()
