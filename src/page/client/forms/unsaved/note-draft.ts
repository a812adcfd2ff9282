import { trimAroundCells, withoutControls, withPlainSigns } from '../../../../hub/controls.ts'
import { mergeText } from '../../kit/merge-text.ts'

/** Notes as they are typed. `base` is the stored text that they include, and `sent` one that may have been stored since. */
export type NoteDraft = { text: string; base: string; sent?: string }

/** By item, the notes that the server has not confirmed. */
export type NoteDrafts = Readonly<Record<number, NoteDraft | string>>

/** A text that the server stores unchanged, so that the page knows it again. */
export const asStored = (text: string): string =>
  trimAroundCells(withPlainSigns(withoutControls(text)).replace(/\p{Cs}/gu, '\ufffd'))

/** The draft with what has been stored meanwhile. Earlier releases kept the text alone. */
export function rebaseDraft(draft: NoteDraft | string, stored: string | undefined): NoteDraft {
  // The notes arrive after the rest of the agenda.
  if (stored === undefined) return typeof draft === 'string' ? { text: draft, base: '' } : draft
  if (typeof draft === 'string')
    return { text: draft.includes(stored) ? draft : mergeText('', draft, stored), base: stored }
  const { text, base, sent } = draft
  if (stored === base) return draft
  // Somebody may have written on after a save whose answer was lost.
  const wasStored =
    sent !== undefined && (stored === sent || (stored.startsWith(sent) && !base.startsWith(sent)))
  return { text: mergeText(wasStored ? sent : base, text, stored), base: stored }
}
