// What the API sends of the activity log. The page imports this file.

/** An entry in the reader's language. `sentence` follows the `actor`. */
export type ShownEntry = Readonly<{
  id: number
  at: string
  act: string
  actor: string
  sentence: string
  /** Of the meeting or vote, as it was called then. */
  title: string | null
  /** Its reason, who was told, and the values before and after. */
  lines: string[]
  /** The number of changed rows that `lines` leave out. */
  more: number
}>

export type ActivityPage = Readonly<{ entries: ShownEntry[]; hasMore: boolean }>
