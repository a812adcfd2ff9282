// After the meeting the secretary writes its reports up. Each write-up is a signed note, and makes a new version of the
// minutes. The facts stay as they were sealed, so the digest of the evening proves them in every version.

import type { MinutesFacts, Note, Report } from './facts.ts'
import { sha256 } from './hashes.ts'
import { noteTexts } from './notes.ts'

export const isWriteUp = ({ kind }: Pick<Note, 'kind'>): boolean => kind === 'writeup'

export const isApproved = (notes: readonly Note[]): boolean => notes.some(({ kind }) => kind === 'approval')

/** The code of each version, oldest first. `minutes`, the SHA-256 of the facts, is that of the evening's. */
export function versionCodes(minutes: string, notes: readonly Note[]): string[] {
  const texts = noteTexts(minutes, notes)
  return [minutes, ...notes.flatMap((note, n) => (isWriteUp(note) ? [sha256(texts[n] ?? '')] : []))]
}

export const newestCode = (minutes: string, notes: readonly Note[]): string =>
  versionCodes(minutes, notes).at(-1) ?? minutes

/** The text of each item that these notes have written up, by its id. */
export const writtenUp = (notes: readonly Note[]): Map<number, string> =>
  new Map(notes.flatMap(({ reports = [] }) => reports.map(({ item, text }) => [item, text] as const)))

/** The facts with the reports as they were written up, and with the supplements. These are for reading: no signature covers them. */
export function withReports(facts: MinutesFacts, notes: readonly Note[]): MinutesFacts {
  const texts = writtenUp(notes)
  const later = notes.flatMap(({ incident, added }) => (incident ? [{ ...incident, at: added }] : []))
  return {
    ...facts,
    ...(facts.long && { long: { ...facts.long, incidents: [...facts.long.incidents, ...later] } }),
    items: facts.items.map((item) => ({ ...item, notes: texts.get(item.id) ?? item.notes })),
  }
}

export const countCorrections = (notes: readonly Note[]): number =>
  notes.filter(({ kind }) => kind === 'correction' || kind === 'supplement').length

/** Why the write-ups are no line of versions; null if they are one. */
export function faultOfVersions(
  { items }: Pick<MinutesFacts, 'items'>,
  minutes: string,
  notes: readonly Note[],
): string | null {
  const codes = versionCodes(minutes, notes)
  for (const [n, note] of notes.filter(isWriteUp).entries()) {
    if (note.replaces !== codes[n]) return `Version ${n + 2} does not name the one before it`
    if (isApproved(notes.slice(0, notes.indexOf(note))))
      return `Version ${n + 2} was written after an approval`
    if (note.reports?.some(({ item }) => !items.some(({ id }) => id === item)))
      return `Version ${n + 2} has a report on an item that the meeting did not have`
  }
  return null
}

/**
 * The write-ups that go over into the minutes of a meeting that was finished again. What was noted on an item since is
 * added, so that neither text is lost.
 */
export function carriedOver(before: MinutesFacts, notes: readonly Note[], after: MinutesFacts): Report[] {
  return [...writtenUp(notes)].flatMap(([item, text]) => {
    const [was = '', is] = [before, after].map(({ items }) => items.find(({ id }) => id === item)?.notes)
    if (is === undefined) return []
    const added = is.startsWith(was) ? is.slice(was.length).trim() : is
    return [{ item, text: [text, text.endsWith(added) ? '' : added].filter(Boolean).join('\n\n') }]
  })
}
