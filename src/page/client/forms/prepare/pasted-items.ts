// The items of a pasted agenda, with what somebody has corrected in its preview.

import type { ItemData } from '../../../../meeting/parts/agenda/data.ts'
import type { Invitation } from '../../../../meeting/parts/agenda/invitation/invitation.ts'
import { itemsOf, withGuesses } from '../../../../meeting/parts/agenda/invitation/levels.ts'
import { outlineOf } from '../../../../meeting/parts/agenda/invitation/outline.ts'
import { pairUp } from '../../../../meeting/parts/agenda/invitation/replace.ts'
import type { Kind } from '../../../../meeting/voting/item-kinds.ts'
import { withLastText } from './pasted-end.ts'
import { type Choices, type PastedLine, placeLines } from './pasted-lines.ts'
import { motionWords, titleFrom, type Words } from './pasted-words.ts'

/** An edit holds while the pasted words are still `read`, so that it never hides words that are pasted later. */
type Edit = Readonly<{ read: string; typed: string }>

export type Correction = Choices & Readonly<{ majority?: string } & Partial<Record<keyof Words, Edit>>>
export type Corrections = Readonly<Record<string, Correction>>

export type PastedItem = PastedLine &
  Words &
  Readonly<{
    level: number
    kind: Kind
    read: Words
    /** What its fields show. A motion without a title is named by its wording. */
    typed: Words
    /** The item of the agenda that stays in its place, with its kind and its terms. */
    twin: ItemData | undefined
    /** Empty unless somebody has chosen one. */
    majority: string
  }>

export function keyedLines(text: string, invitation: Invitation): PastedLine[] {
  const times = new Map<string, number>()
  return withLastText(outlineOf(text, invitation)).map((line) => {
    times.set(line.title, (times.get(line.title) ?? 0) + 1)
    return { ...line, key: `${times.get(line.title)} ${line.title}` }
  })
}

function readWords(item: PastedLine, kind: Kind): Words {
  if (kind === 'motion') return motionWords(item)
  const { title, text, isHeading } = item
  return isHeading ? { title, text: '', background: text } : { title, text, background: '' }
}

const linesIn = ({ title, text, background = '' }: Pick<ItemData, keyof Words>): string =>
  [...new Set(`${title}\n${text}\n${background}`.trim().split(/\n+/))].sort().join('\n')

/** An item that stays keeps its words if only its title is pasted, or the same lines as before. */
function wordsBeside(twin: ItemData | undefined, read: Words): Words {
  if (!twin) return read
  const { title, text, background = '' } = twin
  if (![read.title, linesIn(twin)].includes(linesIn(read)))
    return { ...read, background: read.background || background }
  return { title: read.title, text: text || (twin.kind === 'motion' ? title : ''), background }
}

function edited(read: Words, correction: Correction): Words {
  const valueOf = (field: keyof Words): string => {
    const edit = correction[field]
    return edit?.read === read[field] ? edit.typed : read[field]
  }
  return { title: valueOf('title'), text: valueOf('text'), background: valueOf('background') }
}

const titleOf = ({ title, text }: Words): string => title.trim() || titleFrom(text)

/** A heading passes its majority to the motions below it. */
export const takesMajority = ({ kind, isHeading = false }: PastedLine): boolean =>
  kind === 'motion' || isHeading

/** `replaced` is the agenda that these items are to replace. */
export function correctedAgenda(
  pasted: readonly PastedLine[],
  corrections: Corrections,
  replaced: readonly ItemData[] = [],
): { lines: PastedLine[]; items: PastedItem[] } {
  const lines = placeLines(pasted, ({ key, title }) => ({
    ...(replaced.some((one) => one.title === title && one.kind === 'motion') && { kind: 'motion' }),
    ...corrections[key],
  }))
  const placed = itemsOf(lines)
  const guessed = withGuesses(placed).map((item, at) => ({
    ...item,
    kind: item.isHeading ? 'other' : (corrections[item.key]?.kind ?? placed[at]?.kind ?? item.kind),
  }))
  const twins = pairUp(
    replaced,
    guessed.map((item) => ({ ...item, title: titleOf(readWords(item, item.kind)) })),
  )
  const items = guessed.map((item, at): PastedItem => {
    const twin = twins[at]
    const correction = corrections[item.key] ?? {}
    const kind = twin && twin.kind !== 'amendment' ? twin.kind : item.kind
    const read = wordsBeside(twin, readWords(item, kind))
    const typed = edited(read, correction)
    const worded = { ...item, ...typed, title: titleOf(typed) || item.title, kind, read, typed, twin }
    return { ...worded, majority: takesMajority(worded) ? (correction.majority ?? '') : '' }
  })
  return { lines, items }
}

export type SentItem = Pick<PastedItem, 'title' | 'text' | 'kind' | 'level'> &
  Readonly<{ background?: string; relation?: 'independent'; majority?: string }>

/** Without a relation, the server would make a motion a clause of the motion above it. */
export function sentFields(item: PastedItem): SentItem {
  const { title, text, background, kind, level, twin, majority } = item
  const isOneLine = kind === 'motion' && text === title && !twin?.text
  return {
    ...{ title, text: isOneLine ? '' : text, kind, level },
    ...(background !== (twin?.background ?? '') && { background }),
    ...(kind === 'motion' && level > 1 && !twin && { relation: 'independent' }),
    ...(majority !== '' && { majority }),
  }
}
