// What the chair does with an amendment whose words have changed since it was moved.

import { isRejection, type Rejection } from '../../../hub/rejection.ts'
import { type SystemLine, systemLine } from '../../model/lines.ts'
import { refuse } from '../../model/rejections.ts'
import { amendmentOf, usualTitle } from './amendment.ts'
import { changeItem, isOn, itemOf, noItem, type Patch } from './items.ts'
import { isOvertaken, leastAgainstPresent, presentText, withMoversSentences } from './standing/clashes.ts'
import { sentencesIn } from './standing/sentences.ts'
import { amendedMotion } from './tree.ts'
import type { Agenda, Item, Overtaking } from './types.ts'

const statementsIn = (text: string): string[] => sentencesIn(text.replaceAll(/[!?]/g, '.'))

/**
 * Whether a text other than the mover's strikes or changes a sentence that the amendment leaves alone, or brings more
 * sentences than it does. Unlike in a clash, an end that is in doubt counts as one, so that less can be changed.
 */
function goesBeyond(amendment: Item, present: string, text: string): boolean {
  if (text === withMoversSentences(present, amendment)) return false
  const had = statementsIn(present)
  const moved = statementsIn(leastAgainstPresent(present, amendment))
  const worded = statementsIn(text)
  const countNew = (sentences: string[]): number => sentences.filter((one) => !had.includes(one)).length
  return countNew(worded) > countNew(moved) || had.some((one) => moved.includes(one) && !worded.includes(one))
}

function rewording(
  agenda: Agenda,
  [amendment, motion]: [Item, Item],
  words: Readonly<{ text: string; original: string }>,
  asked: number | null,
): Patch | Rejection {
  if (motion.amended) return refuse('textUnconfirmed')
  const fields = amendmentOf(agenda, { ...words, item: motion.id }, asked)
  if (isRejection(fields)) return fields
  if (goesBeyond(amendment, words.original, words.text)) return refuse('beyondAmendment')
  const { title, text, original = '' } = amendment
  const hasUsualTitle = title === usualTitle(motion, original, text)
  return {
    ...words,
    title: hasUsualTitle ? fields.title : title,
    asMoved: amendment.asMoved ?? { title, text, original },
  }
}

/** `asked` is the item being voted on. */
export function settleOvertaken(
  agenda: Agenda,
  command: Overtaking,
  asked: number | null,
): { agenda: Agenda; lines: SystemLine[] } | Rejection {
  const amendment = itemOf(agenda, command.item)
  const motion = itemOf(agenda, amendedMotion(amendment))
  if (!amendment || !motion || !isOn(amendment)) return noItem
  if (!isOvertaken(presentText(agenda, motion), amendment)) return refuse('notOvertaken')
  const patch =
    command.type === 'fall'
      ? ({ state: 'withdrawn', hasFallen: true } as const)
      : rewording(agenda, [amendment, motion], { text: command.text, original: command.original }, asked)
  if (isRejection(patch)) return patch
  const after = changeItem(agenda, amendment.id, patch, { asked, isFixed: true })
  if (isRejection(after)) return after
  const code = command.type === 'fall' ? 'amendmentFell' : 'amendmentReworded'
  return { agenda: after, lines: amendment.label ? [systemLine(code, { item: amendment.label })] : [] }
}

/** After an annulment or an edit, an amendment that has not been put is as it was moved, unless its words are still gone. */
export function withOvertakenRestored(agenda: Agenda, motion: Item): Agenda {
  const present = presentText(agenda, motion)
  return agenda.map((item) => {
    const { asMoved, ...rest } = item
    const hasFallen = item.hasFallen === true && item.state === 'withdrawn'
    if (amendedMotion(item) !== motion.id || item.voted || !(asMoved || hasFallen)) return item
    const restored = {
      ...rest,
      ...asMoved,
      ...(hasFallen && { hasFallen: false, state: 'planned' as const }),
    }
    return isOvertaken(present, restored) ? item : restored
  })
}
