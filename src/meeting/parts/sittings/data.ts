/** The event `sitting`. */
export type SittingData = { isAdjourned: boolean }
