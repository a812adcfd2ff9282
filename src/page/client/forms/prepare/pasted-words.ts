// The lines of a pasted motion, and the title, wording and background that their ticks give.

import { shortened } from '../../../../edge/text/shortened.ts'
import { maxTitle } from '../../../../meeting/parts/agenda/invitation/items.ts'
import {
  findMotion,
  formula,
  hasLabel,
  namesMover,
  splitAtMovers,
  splitAtReason,
} from '../../../../meeting/parts/agenda/invitation/labels.ts'
import type { PlacedLine } from '../../../../meeting/parts/agenda/invitation/outline.ts'
import { listLength, wholeLines } from './pasted-wraps.ts'

export type Words = Readonly<{ title: string; text: string; background: string }>

/** `role` is what a label says of the line. */
type ReadLine = Readonly<{ words: string; role: 'title' | 'wording' | 'reason' | 'movers' | 'unlabelled' }>

export type MotionLine = ReadLine & Readonly<{ key: string; isTicked: boolean }>

/** By the keys of a motion's lines. */
export type Ticks = Readonly<Record<string, boolean>>

export type Motion = Readonly<{
  /** Such as "Motion 4". */
  name: string
  lines: readonly MotionLine[]
  /** Set if only its length suggests that the wording's line runs on. */
  mayEndEarlier: boolean
}>

type Pasted = Pick<PlacedLine, 'title' | 'text' | 'written'>

const joined = (...parts: string[]): string => parts.filter((part) => part !== '').join('\n')

/** An item's own line, without its number, and its text. A title that was cut stands whole in the text. */
export function allWordsOf({ title, text, written }: Pasted): string {
  if (title.endsWith(' …') && text.startsWith(title.slice(0, -2))) return text
  const isOpen = written.endsWith(':') || (written.endsWith(',') && text !== '')
  return joined(isOpen ? title + written.slice(-1) : title, text)
}

export const titleFrom = (wording: string): string => shortened(wording.replace(/\s+/g, ' ').trim(), maxTitle)

/** The first `count` lines have the role `leading`. "Reason:" labels the rest of its line, or else the next one. */
function withRoles(lines: readonly string[], leading: ReadLine['role'], count: number): ReadLine[] {
  let isReasonNext = false
  return lines.flatMap((line, at) => {
    const [moved, reason] = splitAtReason(line)
    const [words, movers] = at < count && namesMover(moved) ? [moved, ''] : splitAtMovers(moved)
    const role = at < count ? leading : 'unlabelled'
    const parts: ReadLine[] = [
      { words, role: isReasonNext ? 'reason' : role },
      { words: movers, role: 'movers' },
      { words: reason, role: 'reason' },
    ]
    isReasonNext = reason === '' && hasLabel(line, 'reason')
    return parts.filter((part) => part.words !== '')
  })
}

/** Only a labelled wording's own line and its list are ticked beforehand, and nothing beside an unlabelled line. */
export function readMotion(item: Pasted, ticks: Ticks = {}): Motion {
  const all = allWordsOf(item)
  const labelled = findMotion(all)
  const above = wholeLines(labelled?.above ?? all).lines
  const below = wholeLines(labelled?.wording ?? '', labelled?.column)
  const wordingLength = 1 + listLength(below.lines)
  const lines = [...withRoles(above, 'title', 1), ...withRoles(below.lines, 'wording', wordingLength)]
  const isLabelled = lines.every(({ role }) => role !== 'unlabelled')
  return {
    name: labelled?.name ?? '',
    mayEndEarlier: below.guessed.some((at) => at < wordingLength),
    lines: lines.map((line, at) => {
      const key = `${at} ${line.words}`
      return { ...line, key, isTicked: ticks[key] ?? (isLabelled && line.role === 'wording') }
    }),
  }
}

/** Whether a person has still to say which lines are voted on. */
export function isUnsettled({ lines, mayEndEarlier }: Motion, ticks: Ticks = {}): boolean {
  if (lines.length < 2) return false
  if (!lines.some(({ isTicked }) => isTicked)) return true
  const isAnswered = lines.every(({ key }) => key in ticks)
  return !isAnswered && (mayEndEarlier || lines.some(({ role }) => role === 'unlabelled'))
}

const wordsIn = (lines: readonly MotionLine[]): string => joined(...lines.map(({ words }) => words))

/** The ticked lines are the wording, and the others background. The title is empty if a labelled wording comes first. */
export function motionWords({ name, lines }: Motion): Words {
  const ticked = lines.filter(({ isTicked }) => isTicked)
  const resolved = ticked.length > 0 ? ticked : lines.slice(0, 1)
  const head = lines.find(({ role }) => role === 'title')
  const heading = [head?.words.replace(/ ?:$/, ''), name].filter(Boolean).join(': ')
  const title = titleFrom(heading)
  const rest = lines.filter((line) => !resolved.includes(line) && (line !== head || title !== heading))
  const text = wordsIn(resolved)
  return {
    title,
    text: resolved[0] !== head && formula.test(text) ? text.charAt(0).toUpperCase() + text.slice(1) : text,
    background: wordsIn(rest),
  }
}
