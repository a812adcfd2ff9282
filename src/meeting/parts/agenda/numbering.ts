// Keeps the numbers of a long motion's paragraphs with the motion and its amendments. Until the opening they follow its text.

import { renumbered } from './standing/numbers.ts'
import { asRanges, hasNumbers, isNumbered, type NumberedText, numbersOf } from './standing/paragraphs.ts'
import { numberedText } from './standing/work-in.ts'
import { amendedMotion } from './tree.ts'
import type { Agenda, Item } from './types.ts'

/** The text from which a motion's numbers follow. One that an earlier release has amended is counted as it was moved. */
const countedText = (motion: Item): NumberedText =>
  motion.numbers ? motion : { text: motion.original ?? motion.text }

function withOwnNumbers(motion: Item): Item {
  if (motion.kind !== 'motion' || motion.numbers) return motion
  const counted = countedText(motion)
  if (!isNumbered(counted.text) && !isNumbered(motion.text)) return motion
  return {
    ...motion,
    numbers: renumbered(counted, motion.text),
    ...(motion.original && { originalNumbers: asRanges(numbersOf(counted)) }),
  }
}

/** Gives numbers to the long motions and their amendments that lack them. Any other item stays the same object. */
export function withNumbers(agenda: Agenda): Agenda {
  const numbered = agenda.map(withOwnNumbers)
  return numbered.map((item) => {
    const motion = item.original && !item.numbers && agenda.find(({ id }) => id === amendedMotion(item))
    if (!motion || !item.original || !numbered[agenda.indexOf(motion)]?.numbers) return item
    return { ...item, numbers: renumbered(countedText(motion), item.original) }
  })
}

/** Leaves an item and its amendments to be numbered anew. */
export const withNumbersCleared = (agenda: Agenda, id: number): Agenda =>
  agenda.map((item) =>
    item.numbers && (item.id === id || amendedMotion(item) === id) ? { ...item, numbers: '' } : item,
  )

/** What a motion's numbers become when it gets this text during the meeting. */
export function numbersAfterEdit(
  agenda: Agenda,
  known: Item,
  text: string,
): Pick<Item, 'numbers' | 'originalNumbers'> {
  const motion = withOwnNumbers(known)
  if (motion.kind !== 'motion' || !hasNumbers(motion)) return {}
  const { numbers = '' } = numberedText(agenda, motion, text)
  const isFirstAmended = motion.amended && motion.original === undefined
  const originalNumbers = isFirstAmended ? motion.numbers : motion.originalNumbers
  return { numbers, ...(originalNumbers && { originalNumbers }) }
}
