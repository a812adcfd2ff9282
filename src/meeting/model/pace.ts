// The least milliseconds between two updates of a figure that changes often, in a meeting of `size`.

/** For everybody: at most 1,000 frames a second, so that a vote's cost does not grow with the square of the meeting. */
export const paceForAll = (size: number): number => Math.max(100, size)

/** For admins and screens, who are few. */
export const paceForFew = (size: number): number => Math.min(1000, paceForAll(size))
