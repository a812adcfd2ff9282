/** An entry of the organisers' log. `at` is in UTC, as a line has it; a null `organiser` is the command line. */
export type Entry = Readonly<{
  id: number
  at: string
  action: string
  member: string | null
  members: number | null
  organiser: string | null
}>

/** State, stored state and write are the id of the last entry that the record has. */
export type LinkLogTypes = {
  command: never
  fact: { type: 'linkLogSaid'; upTo: number }
  state: number
  stored: number
  write: number
}
