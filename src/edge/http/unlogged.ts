import type { Context } from 'hono'

const unlogged = new WeakSet<Context>()

/** Keeps this request out of the log entirely, at every level. */
export const suppressLogging = (c: Context): void => void unlogged.add(c)

export const isLoggingSuppressed = (c: Context): boolean => unlogged.has(c)
