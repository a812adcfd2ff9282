// A typed or pasted agenda, with what somebody has corrected in its preview.

import { useMemo, useState } from 'preact/hooks'
import type { ItemData } from '../../../../meeting/parts/agenda/data.ts'
import {
  type Invitation,
  maxInvitationBytes,
  readInvitation,
} from '../../../../meeting/parts/agenda/invitation/invitation.ts'
import {
  itemsOf,
  withGuesses,
  withPossiblePlaces,
} from '../../../../meeting/parts/agenda/invitation/levels.ts'
import {
  outlineOf,
  type Place,
  type PlacedLine,
} from '../../../../meeting/parts/agenda/invitation/outline.ts'
import { pairUp } from '../../../../meeting/parts/agenda/invitation/replace.ts'
import { parentIndexes } from '../../../../meeting/parts/agenda/tree.ts'
import type { Kind } from '../../../../meeting/voting/item-kinds.ts'
import { termsFor } from '../../../../meeting/voting/item-terms.ts'
import { t } from '../rules/texts.ts'
import { hasTitleApart, mayBeProposal } from './pasted-motion.ts'

/** The items travel in one frame, and a larger one ends the connection. */
export const maxCommandBytes = 60_000
/** The preview has controls for each line. */
const maxLines = 1000

type Correction = Readonly<{ place?: Place; kind?: Kind; majority?: string; isTitleResolved?: boolean }>

/** `key` stays the same while other lines are typed. */
export type PastedLine = PlacedLine & Readonly<{ key: string }>

/** `isOwnMajority`: it is not the one that the title suggests, and so has to be stored. */
export type PastedItem = PastedLine &
  Readonly<{
    level: number
    kind: Kind
    majority: string | null
    isOwnMajority: boolean
    isUnsure: boolean
    /** Null unless it is a motion with further lines. */
    isTitleResolved: boolean | null
  }>

/** `fault` is a sentence that says why nothing can be taken. */
type Reading = Readonly<{ invitation: Invitation | null; lines: readonly PastedLine[]; fault: string | null }>

export type PastedAgenda = Reading &
  Readonly<{ items: readonly PastedItem[]; correct: (key: string, correction: Correction) => void }>

const unread = (fault: string | null): Reading => ({ invitation: null, lines: [], fault })

function understand(text: string): Reading {
  if (text.trim() === '') return unread(null)
  if (text.length >= maxInvitationBytes) return unread(t('paste.tooMuch'))
  const read = readInvitation(text)
  if ('doubt' in read) {
    const starts = read.starts.map((text) => t('quoted', { text })).join(', ')
    if (read.doubt === 'several') return unread(t('paste.several', { starts }))
    return unread(read.doubt === 'long' ? t('paste.tooMuch') : t('paste.none'))
  }
  const times = new Map<string, number>()
  const lines = outlineOf(text, read).map((line) => {
    times.set(line.title, (times.get(line.title) ?? 0) + 1)
    return { ...line, key: `${times.get(line.title)} ${line.title}` }
  })
  return lines.length > maxLines ? unread(t('paste.tooMuch')) : { invitation: read, lines, fault: null }
}

export const bytesOf = (items: readonly PastedItem[], more?: object): number =>
  new Blob([
    JSON.stringify([
      items.map(({ title, text, kind, level, majority }) => ({ title, text, kind, level, majority })),
      more,
    ]),
  ]).size

function correctedItems(
  lines: readonly PastedLine[],
  corrections: Readonly<Record<string, Correction>>,
  majorities: object,
  replaced: readonly ItemData[],
): PastedItem[] {
  const guessed = withGuesses(itemsOf(lines))
  const parents = parentIndexes(guessed)
  const planned = guessed.map((item, at) => {
    const above = parents[at] ?? -1
    // The sub-items of what is made a motion are its clauses, or its ballot would lack their words.
    const isClause = item.kind === 'other' && corrections[guessed[above]?.key ?? '']?.kind === 'motion'
    const { kind = isClause ? 'motion' : item.kind, majority } = corrections[item.key] ?? {}
    return { ...item, kind, id: at + 1, parent: above + 1, draft: { majority } }
  })
  const twins = pairUp(replaced, planned)
  return planned.map((item, at) => {
    // An item that stays keeps its kind, and what was chosen for its heading.
    const twin = twins[at]
    const wasTitleResolved = twin?.text ? !hasTitleApart(twin) : mayBeProposal(item)
    const { majority, isTitleResolved = wasTitleResolved } = corrections[item.key] ?? {}
    const hasChoice = (twin ?? item).kind === 'motion' && hasTitleApart(item)
    const { majority: usual } = termsFor(planned, { ...item, draft: null }, { majorities })
    const suggested = typeof usual === 'string' ? usual : 'ordinary'
    const hasMajority = item.kind === 'motion' || suggested !== 'ordinary'
    const isDoubtful = item.isUnsure || (item.matter !== null && suggested === 'ordinary')
    return {
      ...item,
      text: hasChoice && isTitleResolved ? `${item.title}\n${item.text}` : item.text,
      isTitleResolved: hasChoice ? isTitleResolved : null,
      majority: hasMajority ? (majority ?? suggested) : null,
      isOwnMajority: hasMajority && majority !== undefined && majority !== suggested,
      isUnsure: isDoubtful && majority === undefined,
    }
  })
}

export function usePastedAgenda(
  text: string,
  majorities: object,
  replaced: readonly ItemData[] = [],
): PastedAgenda {
  const reading = useMemo(() => understand(text), [text])
  const [corrections, setCorrections] = useState<Readonly<Record<string, Correction>>>({})
  const lines = withPossiblePlaces(
    reading.lines.map((line) => ({ ...line, place: corrections[line.key]?.place ?? line.place })),
  )
  const items = correctedItems(lines, corrections, majorities, replaced)
  return {
    invitation: reading.invitation,
    lines,
    items,
    fault: bytesOf(items) > maxCommandBytes ? t('paste.tooMuch') : reading.fault,
    correct: (key, correction) =>
      setCorrections((before) => ({ ...before, [key]: { ...before[key], ...correction } })),
  }
}
