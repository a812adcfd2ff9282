import type { MinutesFacts, Note } from './facts.ts'
import { canonical, isSignedBy, sha256 } from './hashes.ts'

/**
 * Returns the signed text of a note (docs/clients/minutes-file.md). It includes the minutes' SHA-256 and the previous note, so that
 * no note can be changed, moved, or left out before another. Nothing shows that the last ones are missing.
 */
export const noteText = (
  minutes: string,
  before: string | null,
  note: Omit<Note, 'key' | 'signature'>,
): string => {
  const { kind, name, text, added, reports, replaces, incident, restated, poll } = note
  const previous = before === null ? null : sha256(before)
  return canonical({
    format: 'plenum-note-1',
    minutes,
    previous,
    kind,
    name,
    text,
    added,
    reports,
    replaces,
    incident,
    restated,
    poll,
  })
}

/** The `noteText` of each note, chained to the one before it. */
export function noteTexts(minutes: string, notes: readonly Note[]): string[] {
  const texts: string[] = []
  for (const note of notes) texts.push(noteText(minutes, texts.at(-1) ?? null, note))
  return texts
}

/** The number of the first note that the minutes' own key has not signed; null if there is none, or no key. */
export function forgedNote(
  { key }: Pick<MinutesFacts, 'key'>,
  minutes: string,
  notes: readonly Note[],
): number | null {
  if (key === null) return null
  const texts = noteTexts(minutes, notes)
  const index = notes.findIndex(
    (note, n) => note.key !== key || !isSignedBy(texts[n] ?? '', { key, signature: note.signature ?? '' }),
  )
  return index < 0 ? null : index + 1
}
