// Amendments that change the same sentence. Pages import this file, so it must import nothing server-only.

import { diffArrays } from 'diff'
import { amendedMotion, type TreeItem } from '../tree.ts'
import { asAmended, type Edit } from './amended.ts'
import { changedLinesIn } from './passages.ts'
import { unconfirmedOf, workIn } from './work-in.ts'

type Amendment = Readonly<{ text: string; original?: string | undefined }>

type AgendaItem = TreeItem & {
  title: string
  text: string
  original?: string
  state: string
  unconfirmed?: readonly number[]
}

/** A letter, a day's number or consonants alone, as in "z. B.", "1. Januar" and "bzw.". */
const abbreviation = /(?:^|[^\p{L}\d])(?:\p{L}|[12]?\d|3[01]|[b-df-hj-np-tv-xz]+)$/iu

/** Sentences, and the signs and spaces between them. Where an end is in doubt there is none, so that more amendments compete. */
function sentencesOf(text: string): string[] {
  const parts: string[] = []
  let start = 0
  for (const { 0: signs, index } of text.matchAll(/[.!?]?\n+|[.!?] +(?=[^\p{Ll}\d§ ])|[.!?]$/gu)) {
    if (signs.startsWith('. ') && abbreviation.test(text.slice(start, index))) continue
    parts.push(text.slice(start, index), signs)
    start = index + signs.length
  }
  return [...parts, text.slice(start)]
}

/** The same, but an end that is in doubt counts as one. */
const shortestSentencesOf = (text: string): string[] => text.split(/([.!?;](?:\s+|$)|\n+)/)

function sentenceEdits(before: string, after: string, split = sentencesOf): Edit[] {
  const edits: Edit[] = []
  let at = 0
  for (const { value, added, removed } of diffArrays(split(before), split(after))) {
    const text = value.join('')
    if ((added || removed) && edits.at(-1)?.to !== at) edits.push({ from: at, to: at, added: '' })
    if (!added) at += text.length
    const edit = edits.at(-1)
    if (edit && added) edit.added += text
    if (edit && removed) edit.to = at
  }
  return edits
}

const wholeSentencesOf = (text: string): string[] => sentencesOf(text).filter((one) => /[^.!?\s]/.test(one))

const known = new WeakMap<Amendment, readonly string[]>()

/** The sentences that an amendment changes or strikes. */
function sentencesChangedBy(amendment: Amendment): readonly string[] {
  const { original = '', text } = amendment
  const sentences =
    known.get(amendment) ??
    sentenceEdits(original, text).flatMap(({ from, to }) => wholeSentencesOf(original.slice(from, to)))
  known.set(amendment, sentences)
  return sentences
}

/** The place of the first sentence that an amendment changes. */
export function positionOf({ original = '', text }: Amendment): number {
  let same = 0
  while (same < original.length && original[same] === text[same]) same++
  return sentencesOf(`${original.slice(0, same)}X`).length
}

export const areCompeting = (one: Amendment, other: Amendment): boolean =>
  sentencesChangedBy(one).some((sentence) => sentencesChangedBy(other).includes(sentence))

/** The other amendments of its motion that change one of its sentences, and are still on the agenda or proposed. */
export function competitorsOf<Item extends AgendaItem>(items: readonly Item[], amendment: Item): Item[] {
  const motion = amendedMotion(amendment)
  if (motion === null) return []
  return items.filter(
    (one) =>
      one !== amendment &&
      amendedMotion(one) === motion &&
      one.state !== 'withdrawn' &&
      areCompeting(one, amendment),
  )
}

/** A motion's text with all that was carried, whether the chair has confirmed that yet or not. */
export const presentText = (items: readonly AgendaItem[], motion: AgendaItem): string =>
  workIn(motion, unconfirmedOf(items, motion)).text

/** Whether words that an amendment changes have changed since it was moved. Then a person has to word it, or let it fall. */
export function isOvertaken(present: string, amendment: Amendment): boolean {
  const { original, text } = amendment
  if (!original || original === present) return false
  const sentences = new Set(sentencesOf(present))
  return (
    sentencesChangedBy(amendment).some((one) => !sentences.has(one)) ||
    asAmended(present, { original, text }) === null
  )
}

/** The text in which an amendment is shown. If its words have gone, that is the one it was moved on, until a person words it. */
export const shownIn = (present: string, amendment: Amendment): string =>
  isOvertaken(present, amendment) ? (amendment.original ?? present) : present

/** The present text as an amendment would leave it. A change to a sentence that has changed is left out, for a person to word. */
export function againstPresent(present: string, amendment: Amendment): string {
  const { original = present, text } = amendment
  const merged = isOvertaken(present, amendment) ? null : asAmended(present, { original, text })
  return merged ?? withoutClashes(present, amendment)
}

/** The present text with all changes of an amendment, in as few of the mover's words as can be. It may mix two wordings, so it is only to compare with. */
export function leastAgainstPresent(present: string, { original = present, text }: Amendment): string {
  return (
    asAmended(present, { original, text }) ??
    withMoversSentences(present, { original, text }, shortestSentencesOf)
  )
}

const edited = (text: string, edits: readonly Edit[]): string =>
  edits
    .toSorted((one, other) => one.from - other.from || one.to - other.to)
    .reduceRight((words, { from, to, added }) => words.slice(0, from) + added + words.slice(to), text)

/** The present text, with each sentence that an amendment changes as it was moved. */
export function withMoversSentences(
  present: string,
  { original = present, text }: Amendment,
  split = sentencesOf,
): string {
  const own = sentenceEdits(original, text, split)
  const others = sentenceEdits(original, present, split).filter((other) =>
    own.every(({ from, to }) => other.to <= from || to <= other.from),
  )
  return edited(original, [...others, ...own])
}

/** The present text, with only those changes of an amendment that touch no changed sentence. */
function withoutClashes(present: string, { original = present, text }: Amendment): string {
  const others = sentenceEdits(original, present)
  const own = sentenceEdits(original, text).filter(({ from, to }) =>
    others.every((other) => other.to < from || to < other.from),
  )
  return edited(original, [...others, ...own])
}

/** Where `againstPresent` has the paragraphs that a person has to word. If they are gone, that is the whole text. */
export function placeToWord(present: string, amendment: Amendment): { from: number; to: number } {
  const start = againstPresent(present, amendment)
  const { from, to } = changedLinesIn(withMoversSentences(present, amendment), start)
  return from < to ? { from, to } : { from: 0, to: start.length }
}
