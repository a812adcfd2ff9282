// Pages import this file.

/** The names of the guests who are marked present by name alone. The `visitors` event goes to chairs and ushers. */
export type VisitorsData = readonly string[]

export const visitorLimits = { names: 200, characters: 200 } as const
