/** A form that takes the place of a tab until it is sent or left. */
export type Sheet = { type: 'proxy' | 'propose' | 'request' } | { type: 'amend' | 'nominate'; item: number }

export type Open = (sheet: Sheet) => void
