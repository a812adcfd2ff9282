/** How a vote is cast: over the member's connection, anonymously into the box of a secret vote, or in the hall. */
export type Channel = 'online' | 'box' | 'hall'
