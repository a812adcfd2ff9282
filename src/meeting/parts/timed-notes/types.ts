import type { TimedNote } from './data.ts'

export type TimedNoteTypes = {
  command:
    | { note?: number; item?: number | null; text: string; base?: Record<string, number> }
    | { hands: true }
  fact: { type: 'noted'; note: TimedNote }
  state: readonly TimedNote[]
  stored: readonly TimedNote[]
  write: TimedNote & { by: string }
}
