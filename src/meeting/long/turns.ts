import pLimit from 'p-limit'

/**
 * Requests about written votes take turns, so that a last-minute rush leaves database connections to the meetings.
 */
export const inTurn = pLimit(2)

/** Beyond this many, a request is told to try again. */
export const maxWaiting = 10_000
