// The timing constants for the nodes of a shared room. Safety depends on none of them.

/** How long a follower gathers jobs while the owner is busy with its earlier ones. */
export const gatherMs = 2
/** How long a follower waits for a heartbeat, or for a snapshot. */
export const timeoutMs = 2000
/** After this long without the owner's heartbeat the database is consulted, if somebody is waiting. */
export const worriedMs = 700
/** After this long without an owner, clients are told to try again. */
export const stalledMs = 5000
/** After this long without its heartbeat a node loses its rooms, unless the database shows it at work. */
export const forceAfterMs = 10_000
/** The same duration as `forceAfterMs`, in ticks. */
export const lonelyTicks = 20
/** After this many ticks with clients only on other nodes, the room is handed over. */
export const elsewhereTicks = 4
/** A process that has not ticked for this long was suspended. */
export const suspendedMs = 1000
/** Followers have this many ticks, which are at least 2 s, to send their jobs again before a deadline is applied. */
export const calmTicks = 5
/** Deadlines wait for at most this many ticks. By then a follower that is cut off has sent its members away. */
export const maxCatchUpTicks = 30
