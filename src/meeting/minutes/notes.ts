import type { Note } from './facts.ts'
import { canonical, sha256 } from './sign.ts'

/**
 * What is signed of a note (docs/verify.md): it names the minutes that it is about, by their SHA-256, and the note before it.
 * So none can be changed, left out, or put elsewhere.
 */
export const noteText = (
  minutes: string,
  before: string | null,
  note: Omit<Note, 'key' | 'signature'>,
): string => {
  const { kind, name, text, added } = note
  const previous = before === null ? null : sha256(before)
  return canonical({ format: 'plenum-note-1', minutes, previous, kind, name, text, added })
}

/** The `noteText` of each note, chained to the one before it. */
export function noteTexts(minutes: string, notes: readonly Note[]): string[] {
  const texts: string[] = []
  for (const note of notes) texts.push(noteText(minutes, texts.at(-1) ?? null, note))
  return texts
}
