// Pages load this file, so it imports nothing.

/** A long vote ends at most this many days after its opening. */
export const maxVoteDays = 366
