/** Somebody who opens their link earlier than this before the meeting is only looking, and keeps their proxy. */
export const arrivingMs = 3 * 3_600_000
