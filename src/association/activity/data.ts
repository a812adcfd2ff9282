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
  /** Its reason, what it has changed in sentences, and who was told. Pages and mails show these. */
  details: string[]
  /** The same with each change as a field and its values, for programs that were written against it. */
  lines: string[]
  /** The number of changed rows that both leave out. */
  more: number
}>

export type ActivityPage = Readonly<{ entries: ShownEntry[]; hasMore: boolean }>
