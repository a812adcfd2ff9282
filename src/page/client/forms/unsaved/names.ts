// The names under which a desk keeps something in the vault of its link.

/** Only earlier releases have written these entries, and `notes`. */
export const entryPrefix = 'entry.'
/** A finished meeting tells a page nothing, so the agenda's headings are kept beside the texts. */
export const headingsName = 'headings'
/** The ids of the person and the meeting, by which such a page finds its drafts. */
export const writerName = 'table.writer'

/** A person in a meeting. Their key or pass may be replaced, as by a new sign-in. */
export const ownerName = (meeting: number, person: number): string => `meeting ${meeting}, member ${person}`

export const isKeptByDesk = (name: string): boolean =>
  name === 'notes' || name === headingsName || name.startsWith(entryPrefix) || name.startsWith('table.')
