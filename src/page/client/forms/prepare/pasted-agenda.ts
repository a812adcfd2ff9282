// Reads a typed or pasted agenda, with what is corrected in its preview.

import { useMemo } from 'preact/hooks'
import type { ItemData } from '../../../../meeting/parts/agenda/data.ts'
import {
  type Invitation,
  maxInvitationBytes,
} from '../../../../meeting/parts/agenda/invitation/invitation.ts'
import { t } from '../rules/texts.ts'
import {
  type Correction,
  type Corrections,
  correctedAgenda,
  keyedLines,
  type PastedItem,
  sentFields,
} from './pasted-items.ts'
import type { PastedLine } from './pasted-lines.ts'
import type { DraftField } from '../../kit/drafts/use-draft.ts'
import { readPasted } from './pasted-inner.ts'
import { type Member, memberFinder } from './pasted-names.ts'

/** The items travel in one frame, and a larger one ends the connection. */
export const maxCommandBytes = 60_000
/** The preview is worked out anew at each key press. */
const maxLines = 1000

/** `fault` is a sentence that says why nothing can be taken. */
type Reading = Readonly<{ invitation: Invitation | null; lines: readonly PastedLine[]; fault: string | null }>

export type PastedAgenda = Reading &
  Readonly<{
    items: readonly PastedItem[]
    corrections: Corrections
    correct: (key: string, correction: Correction) => void
  }>

const unread = (fault: string | null): Reading => ({ invitation: null, lines: [], fault })

function understand(pasted: string): Reading {
  if (pasted.trim() === '') return unread(null)
  if (pasted.length >= maxInvitationBytes) return unread(t('paste.tooMuch'))
  const { text, read } = readPasted(pasted)
  if ('doubt' in read) {
    const starts = read.starts.map((start) => t('quoted', { text: start })).join(', ')
    if (read.doubt === 'several') return unread(t('paste.several', { starts }))
    return unread(read.doubt === 'long' ? t('paste.tooMuch') : t('paste.none'))
  }
  const lines = keyedLines(text, read)
  return lines.length > maxLines ? unread(t('paste.tooMuch')) : { invitation: read, lines, fault: null }
}

export const bytesOf = (items: readonly PastedItem[], more?: object): number =>
  new Blob([JSON.stringify([items.map(sentFields), more])]).size

export function usePastedAgenda(
  text: string,
  [corrections, setCorrections]: DraftField<Corrections>,
  members: readonly Member[],
  replaced: readonly ItemData[] = [],
): PastedAgenda {
  const reading = useMemo(() => understand(text), [text])
  const find = useMemo(() => memberFinder(members), [members])
  const { lines, items } = correctedAgenda(reading.lines, corrections, find, replaced)
  return {
    invitation: reading.invitation,
    lines,
    items,
    corrections,
    fault: bytesOf(items) > maxCommandBytes ? t('paste.tooMuch') : reading.fault,
    correct: (key, correction) =>
      setCorrections((before) => ({ ...before, [key]: { ...before[key], ...correction } })),
  }
}
