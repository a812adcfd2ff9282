/** The event `sitting`. `isAsked`: its recipient counts as present only after `back`. */
export type SittingData = { isAdjourned: boolean; isAsked?: true }
