// The names under which the browser keeps what an officer has typed, until the server has it.

export const notesName = 'notes'
export const decisionsName = 'table.decisions'
export const unrecordedName = 'table.unrecorded'
export const entryPrefix = 'entry.'
/** A finished meeting tells a page nothing, so the agenda's headings are kept beside the texts. */
export const headingsName = 'headings'

/** A person in a meeting. Their key or pass may be replaced, as by a new sign-in. */
export const ownerName = (meeting: number, person: number): string => `meeting ${meeting}, member ${person}`

export const isKeptByDesk = (name: string): boolean =>
  name === notesName || name === headingsName || name.startsWith(entryPrefix) || name.startsWith('table.')
