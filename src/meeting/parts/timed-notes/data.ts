/** A sentence that an officer has minuted. It decides nothing. */
export type TimedNote = {
  id: number
  /** Null between items. */
  item: number | null
  /** Empty once it is struck out. */
  text: string
  /** The result of a show of hands, whose question is `text`. */
  hands?: { yes: number; no: number }
}

export const timedNoteLimits = { notes: 200, characters: 500 }
