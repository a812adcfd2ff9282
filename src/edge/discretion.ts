import type { Context } from 'hono'

const discreet = new WeakSet<Context>()

/** Keeps this request out of the log entirely, at every level. */
export const beDiscreet = (c: Context): void => void discreet.add(c)

export const isDiscreet = (c: Context): boolean => discreet.has(c)
