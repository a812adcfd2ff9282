// Works carried amendments into a motion's text, for the desk, the screen and the minutes' comparison alike.

import type { ItemOutcome } from '../data.ts'
import { amendedMotion, type TreeItem } from '../tree.ts'
import { asAmended, stepsIn } from './amended.ts'
import type { Run } from './comparison.ts'
import { renumbered } from './numbers.ts'
import { hasNumbers, type NumberedText, numbersOf, paragraphsOf } from './paragraphs.ts'
import { type NumberedAmendment, numbersChangedBy } from './passages.ts'

type Amendment = { text: string; original?: string }

type AgendaItem = TreeItem &
  Amendment & {
    title: string
    numbers?: string
    unconfirmed?: readonly number[]
    outcome?: ItemOutcome
    asMoved?: NumberedAmendment
  }

/**
 * Applies each amendment once, in this order, to a text that has the `confirmed` ones. `toWord` are those that a person
 * has to word, as their paragraph has changed or they give no whole text.
 */
export function workIn<Item extends Amendment>(
  motion: { title: string; text: string },
  amendments: readonly Item[],
  confirmed: readonly Amendment[] = [],
): { text: string; toWord: Item[] } {
  let text = motion.text || motion.title
  const toWord: Item[] = []
  for (const [n, one] of amendments.entries()) {
    const original = one.original === '' ? motion.title : one.original
    const carried = [...confirmed, ...amendments.slice(0, n)]
    const amended = asAmended(text, { text: one.text, original, carried })
    if (amended === null) toWord.push(one)
    else text = amended
  }
  return { text, toWord }
}

/** The carried amendments that are not yet in a motion's text. */
export const unconfirmedOf = <Item extends { id: number }>(
  items: readonly Item[],
  { unconfirmed = [] }: { unconfirmed?: readonly number[] },
): Item[] => unconfirmed.flatMap((id) => items.filter((one) => one.id === id))

const confirmedOf = (items: readonly AgendaItem[], { id, unconfirmed = [] }: AgendaItem): AgendaItem[] =>
  items.filter(
    (one) => amendedMotion(one) === id && one.outcome?.verdict === 'carried' && !unconfirmed.includes(one.id),
  )

/** What the chair is asked to confirm. */
export const withUnconfirmed = <Item extends AgendaItem>(
  items: readonly Item[],
  motion: Item,
): { text: string; toWord: Item[] } =>
  workIn(motion, unconfirmedOf(items, motion), confirmedOf(items, motion))

/** A motion's text with all that was carried, whether the chair has confirmed that yet or not. */
export const presentText = (items: readonly AgendaItem[], motion: AgendaItem): string =>
  withUnconfirmed(items, motion).text

/** The different texts on which a motion's amendments were moved. */
function textsAmended(items: readonly AgendaItem[], { id }: AgendaItem): NumberedText[] {
  const amendments = items.filter((one) => amendedMotion(one) === id && one.numbers)
  const texts = new Map(amendments.map(({ original = '', numbers }) => [original, numbers]))
  return Array.from(texts, ([text, numbers]) => ({ text, numbers }))
}

/** The struck paragraphs that a reworded amendment brings back, with the numbers that it was moved on. */
function paragraphsWordedBack(present: NumberedText, { text, asMoved }: AgendaItem): NumberedText[] {
  if (!asMoved?.original) return []
  const left = numbersOf(present)
  const struck = numbersChangedBy(asMoved).filter((number) => !left.includes(number))
  const numbers = numbersOf({ text, numbers: renumbered({ ...asMoved, text: asMoved.original }, text) })
  return paragraphsOf(text).flatMap((words, n) =>
    struck.includes(numbers[n] ?? '') ? { text: words, numbers: numbers[n] } : [],
  )
}

/** The `presentText` with its numbers, or a text that is `edited` from it. A short motion has none. */
export function numberedText(
  items: readonly AgendaItem[],
  motion: AgendaItem,
  edited?: string,
): NumberedText {
  if (!hasNumbers(motion)) return { text: edited ?? presentText(items, motion) }
  let known: NumberedText = { text: motion.text, numbers: motion.numbers }
  function follow(text: string, steps?: Run[], wordedBack: NumberedText[] = []): void {
    if (text !== known.text)
      known = {
        text,
        numbers: renumbered(known, text, [...wordedBack, ...textsAmended(items, motion)], steps),
      }
  }
  // By the amendments' own steps, or a paragraph that is added beside a struck one would take its number.
  const unconfirmed = unconfirmedOf(items, motion)
  for (const [n, one] of unconfirmed.entries()) {
    const amendment = { ...one, carried: [...confirmedOf(items, motion), ...unconfirmed.slice(0, n)] }
    const text = asAmended(known.text, amendment)
    if (text !== null) follow(text, stepsIn(known.text, amendment), paragraphsWordedBack(known, one))
  }
  follow(edited ?? known.text)
  return known
}
