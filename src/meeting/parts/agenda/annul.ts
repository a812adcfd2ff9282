import type { Rejection } from '../../../hub/rejection.ts'
import { withoutDirections } from '../../../hub/text.ts'
import { type Change, changeOf } from '../../model/change.ts'
import { type SystemLine, systemLine } from '../../model/lines.ts'
import type { Attendee, InAssembly } from '../../model/view.ts'
import { isTypedUp } from '../details/typed-up.ts'
import { refuse } from '../../model/rejections.ts'
import type { Annulment } from '../../assembly/data.ts'
import { annulmentLine } from '../../voting/lines.ts'
import { itemOf, noItem } from './items.ts'
import { carriesAmendment, electedBy, isCarried, standing } from './outcome.ts'
import { withOvertakenRestored } from './overtaken.ts'
import { amendingPolls, whatStandsOn, withResults } from './results.ts'
import { motionsAbove } from './standing/relations.ts'
import { carriedAmendments } from './standing/wording.ts'
import type { Agenda, Annulling, Item } from './types.ts'
import { amendedMotion, isAmendment } from './tree.ts'

/** The item as if this poll had not been held. Those whom only it had elected are asked anew if they are elected again. */
function without(item: Item, poll: number): Item {
  const counts = (item.counts ?? []).map((count) =>
    count.poll === poll ? { ...count, isAnnulled: true } : count,
  )
  const elected = standing(counts).flatMap(electedBy)
  const candidates = item.candidates.map((one) => {
    const { accepts: _, ...unasked } = one
    return elected.includes(one.name) ? one : unasked
  })
  return { ...item, candidates, counts }
}

/**
 * A motion as it was moved. One change cannot be taken out of a text that a chair has worded, so the amendments that
 * still stand have to be confirmed once more.
 */
const asMoved = (agenda: Agenda, motion: Item, amended: boolean): Item => ({
  ...motion,
  text: motion.original ?? motion.text,
  ...(motion.originalNumbers && { numbers: motion.originalNumbers }),
  amended,
  unconfirmed: carriedAmendments(agenda, motion).map(({ id }) => id),
})

function withMotionRestored(agenda: Agenda, id: number, amended: boolean): Agenda {
  const restored = agenda.map((one) => (one.id === id ? asMoved(agenda, one, amended) : one))
  const motion = itemOf(restored, id)
  return motion ? withOvertakenRestored(restored, motion) : restored
}

/** Whether this poll has amended a clause, whose new words an amendment of the motion has made its own. */
function isTakenOver(agenda: Agenda, poll: number): boolean {
  const amendment = agenda.find(({ decidedBy }) => decidedBy === poll)
  if (!amendment || !isAmendment(amendment) || !isCarried(amendment)) return false
  return motionsAbove(agenda, amendment)
    .slice(1)
    .flatMap((motion) => carriedAmendments(agenda, motion))
    .some(({ text, decidedBy = 0 }) => decidedBy > poll && text.includes(amendment.text))
}

type UndoneResult = { change: Change; agenda: Agenda; lines: SystemLine[] }

/** Annuls a question's result, and undoes what it has done to the agenda. `lines` follow those of `change`. */
export function annul(
  meeting: InAssembly,
  by: Attendee,
  { reason, isSlip, isMistyped, ...named }: Annulling,
): UndoneResult | Rejection {
  const { agenda } = meeting.assembly.parts
  if (meeting.poll) return refuse('pollUnderWay')
  if (named.item !== undefined && !itemOf(agenda, named.item)) return noItem
  const item = itemOf(agenda, named.item ?? null)
  const last = standing(item?.counts).at(-1)
  // A side question is annulled by its poll.
  const poll = named.poll ?? (last?.purpose ? item?.decidedBy : last?.poll) ?? 0
  if (isTakenOver(agenda, poll)) return refuse('amendedSince')
  const slip =
    isMistyped && isTypedUp(meeting) && !meeting.assembly.wasFinished
      ? { slipBy: by.id, isMistyped }
      : isSlip && poll === meeting.result?.id && { slipBy: by.id }
  return undoResult(meeting, poll, { by: withoutDirections(by.name), reason, ...slip })
}

export function undoResult(
  { assembly }: InAssembly,
  poll: number,
  annulled: Annulment,
): UndoneResult | Rejection {
  const { agenda } = assembly.parts
  const number = assembly.questions.get(poll)
  if (number === undefined || !assembly.decided.has(poll)) return refuse('nothingToAnnul')
  const decided = agenda.filter(({ counts }) => counts?.some((count) => count.poll === poll))
  const [item] = decided
  const parent = itemOf(agenda, amendedMotion(item))
  if (parent?.voted) return refuse('motionDecided')
  const count = item?.counts?.find((one) => one.poll === poll)
  const clause = count?.purpose === 'clause' ? itemOf(agenda, count.items?.[0] ?? count.item) : undefined
  if (itemOf(agenda, clause?.parent ?? null)?.voted) return refuse('wholeDecided')
  const undone = withResults(agenda.map((one) => (decided.includes(one) ? without(one, poll) : one)))
  const [before, after] = [agenda, undone].map((one) =>
    parent ? amendingPolls(one, parent, whatStandsOn(one)) : [],
  )
  // A declaration has ceased to stand with the result of its count, but its words are still in the motion.
  const isOverruled = annulled.replacedBy !== undefined && item && count && carriesAmendment(item, count)
  const motion = isOverruled || before?.join() !== after?.join() ? parent : undefined
  const lines = [systemLine('annulled', { number }), annulmentLine(number, annulled)]
  return {
    change: changeOf(
      { lines, assembly: { annul: { poll, annulled, motion: motion?.id ?? null } } },
      { type: 'annulled', poll, annulled },
    ),
    agenda: motion ? withMotionRestored(undone, motion.id, Boolean(after?.length)) : undone,
    lines:
      motion && (motion.original ?? motion.text) !== motion.text
        ? [systemLine('itemRestored', { item: motion.label })]
        : [],
  }
}
