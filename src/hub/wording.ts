/** The convener's own words in an invitation: before the agenda, after it, and at the end. Each may be empty. */
export type Wording = Readonly<{ opening: string; closing: string; signature: string }>

/** In characters. */
export const wordingLimits = { opening: 5000, closing: 5000, signature: 500 } as const
