// Pages load this file, so it imports nothing.

/** A long vote ends at most this many days after its opening. */
export const maxVoteDays = 366

/** Each mail and ballot reads the voters anew, so a larger body is told its majority as a fraction instead of a number. */
export const maxCounted = 100
