import type { Note } from './facts.ts'
import { canonical, sha256 } from './sign.ts'

/**
 * Returns the signed text of a note (docs/member/verify.md). It includes the minutes' SHA-256 and the previous note, so that
 * no note can be changed, omitted or moved.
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
