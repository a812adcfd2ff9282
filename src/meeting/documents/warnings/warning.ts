import type { Reader } from '../decision/texts.ts'
import type { Vote } from '../minutes/votes.ts'
import type { Wording } from '../minutes/wording.ts'

/** `lead` names nobody, and is fit for the public. `detail` says what was done, by whom and to whom, and may be empty. */
export type Warning = Readonly<{ lead: string; detail: string }>

/** The full version has no `reader`. */
export type NoteWording = Wording & Readonly<{ reader?: Reader }>

export type Notes = Readonly<{ sentences: string[]; warnings: Warning[] }>

export type WarningReader = Readonly<{
  at: (vote: Vote) => Notes
  /** What stands at each of several decisions. A document prints that once, in its head. */
  atAll: (votes: readonly Vote[]) => Notes
  /** The sentences that quote a divided motion at each of its parts. */
  divisions: () => string[]
  /** For the full version: the acts that it has nowhere else. */
  otherActs: () => string[]
  /** For the full version: who has made the difference from what was sent that this incident has found. */
  doneBy: (incident: number) => string[]
}>
