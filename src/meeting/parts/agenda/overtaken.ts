// What the chair does with an amendment whose paragraph has changed since it was moved.

import { isRejection, type Rejection } from '../../../hub/rejection.ts'
import { type SystemLine, systemLine } from '../../model/lines.ts'
import { refuse } from '../../model/rejections.ts'
import { amendmentOf, usualTitle } from './amendment.ts'
import { changeItem, isOn, itemOf, noItem, type Patch } from './items.ts'
import { goesBeyond, isOvertaken } from './standing/amended.ts'
import { besideCarried } from './standing/wording.ts'
import { presentText } from './standing/work-in.ts'
import { amendedMotion } from './tree.ts'
import type { Agenda, Item, Overtaking } from './types.ts'

function rewording(
  agenda: Agenda,
  [amendment, motion]: [Item, Item],
  words: Readonly<{ text: string; original: string }>,
  asked: number | null,
): Patch | Rejection {
  if (motion.amended) return refuse('textUnconfirmed')
  const fields = amendmentOf(agenda, { ...words, item: motion.id }, asked)
  if (isRejection(fields)) return fields
  if (goesBeyond(words.original, besideCarried(agenda, motion, amendment), words.text))
    return refuse('beyondAmendment')
  const { title, text, original = '', numbers } = amendment
  const hasUsualTitle = title === usualTitle(motion, original, text)
  return {
    ...words,
    title: hasUsualTitle ? fields.title : title,
    ...(numbers && { numbers: '' }),
    asMoved: amendment.asMoved ?? { title, text, original, ...(numbers && { numbers }) },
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
  if (!isOvertaken(presentText(agenda, motion), besideCarried(agenda, motion, amendment)))
    return refuse('notOvertaken')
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

/** After an annulment or an edit, an amendment that has not been put is as it was moved, unless its paragraph still differs. */
export function withOvertakenRestored(agenda: Agenda, motion: Item): Agenda {
  const present = presentText(agenda, motion)
  return agenda.map((item) => {
    const { asMoved, ...rest } = item
    const hasFallen = item.hasFallen === true && item.state === 'withdrawn'
    if (amendedMotion(item) !== motion.id || item.voted || !(asMoved || hasFallen)) return item
    const restored = {
      ...rest,
      ...(asMoved && item.numbers && { numbers: '' }),
      ...asMoved,
      ...(hasFallen && { hasFallen: false, state: 'planned' as const }),
    }
    return isOvertaken(present, besideCarried(agenda, motion, restored)) ? item : restored
  })
}
