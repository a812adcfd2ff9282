/** The event `sitting`. `isAsked`: its recipient counts as present only after `back`. */
export type SittingData = { isAdjourned: boolean; isAsked?: true }

/** The event `silence`. Nothing has happened `since` then, and so many are still checked in from before. */
export type SilenceData = { since: number; checkedIn: number } | null
