// Reads a typed or pasted agenda, with what is corrected in its preview.

import { useMemo, useState } from 'preact/hooks'
import type { ItemData } from '../../../../meeting/parts/agenda/data.ts'
import { maxInvitationBytes } from '../../../../meeting/parts/agenda/invitation/invitation.ts'
import { withPossiblePlaces } from '../../../../meeting/parts/agenda/invitation/levels.ts'
import { t } from '../rules/texts.ts'
import {
  type Correction,
  type Corrections,
  correctedAgenda,
  type PastedItem,
  sentFields,
} from './pasted-items.ts'
import type { PastedLine } from './pasted-lines.ts'
import type { DraftField } from '../../kit/drafts/use-draft.ts'
import { readPasted } from './pasted-inner.ts'
import { type Member, memberFinder } from './pasted-names.ts'
import {
  keyedLines,
  type Outline,
  pastedOutline,
  type Row,
  unseenRows,
  withTickChanged,
} from './pasted-starts.ts'

/** The items travel in one frame, and a larger one ends the connection. */
export const maxCommandBytes = 60_000
/** The preview is worked out anew at each key press. */
const maxLines = 1000

/** `fault` is a sentence that says why nothing can be taken. */
type Reading = Readonly<{ outline: Outline; fault: string | null }>

/** The question which lines begin an item. It is open by itself while it has doubts. */
type Starts = Readonly<{
  rows: readonly Row[]
  isRead: boolean
  isOpen: boolean
  hasDoubts: boolean
  open: () => void
  tick: (row: Row) => void
  answer: () => void
}>

export type PastedAgenda = Readonly<{
  lines: readonly PastedLine[]
  /** The agenda's lines, with any that were left out of it by hand. The letter stands around them. */
  within: readonly PastedLine[]
  items: readonly PastedItem[]
  fault: string | null
  starts: Starts
  corrections: Corrections
  correct: (key: string, correction: Correction) => void
}>

const unread = (fault: string | null): Reading => ({
  outline: { lines: [], rows: new Map(), isRead: false },
  fault,
})

function understand(pasted: string): Reading {
  if (pasted.trim() === '') return unread(null)
  if (pasted.length >= maxInvitationBytes) return unread(t('paste.tooMuch'))
  const { text, read } = readPasted(pasted)
  const doubt = 'doubt' in read && read.doubt
  if (doubt === 'source') return unread(t('paste.none'))
  const outline = doubt !== 'long' && pastedOutline(text, 'doubt' in read ? null : read, maxLines)
  if (!outline) return unread(t('paste.tooMuch'))
  return outline.lines.length > 0 ? { outline, fault: null } : unread(t('paste.none'))
}

export const bytesOf = (items: readonly PastedItem[], more?: object): number =>
  new Blob([JSON.stringify([items.map(sentFields), more])]).size

export function usePastedAgenda(
  text: string,
  [corrections, setCorrections]: DraftField<Corrections>,
  members: readonly Member[],
  replaced: readonly ItemData[] = [],
): PastedAgenda {
  const { outline, fault } = useMemo(() => understand(text), [text])
  const find = useMemo(() => memberFinder(members), [members])
  const [openedFor, openFor] = useState<Outline | null>(null)
  const ticked = keyedLines(outline, corrections)
  const { lines, items } = correctedAgenda(ticked, corrections, find, replaced)
  const unseen = unseenRows(outline, corrections)
  const arrange = (tried: Corrections): PastedLine[] =>
    correctedAgenda(keyedLines(outline, tried), tried, find, replaced).lines
  const correct = (key: string, correction: Correction): void =>
    setCorrections((before) => ({ ...before, [key]: { ...before[key], ...correction } }))
  return {
    lines,
    within: [...withPossiblePlaces(ticked), ...lines].filter(({ place }) => place !== 'out'),
    items,
    corrections,
    fault: bytesOf(items) > maxCommandBytes ? t('paste.tooMuch') : fault,
    starts: {
      rows: [...outline.rows.values()],
      isRead: outline.isRead,
      isOpen: unseen.length > 0 || openedFor === outline,
      hasDoubts: unseen.length > 0,
      open: () => openFor(outline),
      tick: (row) => setCorrections((before) => withTickChanged(outline, before, row, arrange)),
      answer() {
        const seen = unseen.map(({ key }) => [key, { ...corrections[key], isSeen: true }] as const)
        setCorrections({ ...corrections, ...Object.fromEntries(seen) })
        openFor(null)
      },
    },
    correct,
  }
}
