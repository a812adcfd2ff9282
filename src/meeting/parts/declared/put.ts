import { isSecretBallot } from '../../voting/data.ts'
import type { Rejection } from '../../../hub/rejection.ts'
import type { Assembly } from '../../model/assembly.ts'
import { refuse } from '../../model/rejections.ts'
import { itemOf } from '../agenda/items.ts'
import { namesIn } from '../agenda/on-ballot.ts'
import { termsSettingOf } from '../agenda/desk-data.ts'
import { draftFor } from '../../voting/item-terms.ts'
import { amendedMotion, isAmendment } from '../agenda/tree.ts'
import type { Item } from '../agenda/types.ts'
import { asksAgain, couldOverrule, idsDecided, isByCount, itemsTouched } from './subjects.ts'
import type { EndedQuestion, QuestionSubject } from './types.ts'

type KnownVotes = Pick<Assembly, 'parts' | 'decided' | 'advance' | 'rules'>

/** The declaration that a count on this subject would replace. */
export function findReplaced(
  { parts, decided }: KnownVotes,
  subject: QuestionSubject,
): EndedQuestion | undefined {
  if (!isByCount(subject)) return undefined
  return parts.declared.findLast(
    (one) => one.declared && decided.has(one.poll) && asksAgain(parts.agenda, one, subject),
  )
}

/** Asking for objections is no count, so it neither replaces a declaration nor answers a demand. */
function assentRefusal({ parts, decided }: KnownVotes, subject: QuestionSubject): Rejection | null {
  const earlier = parts.declared.filter((one) => one.declared && asksAgain(parts.agenda, one, subject))
  if (earlier.some(({ demands }) => demands.length > 0)) return refuse('countedBefore')
  return earlier.some(({ poll }) => decided.has(poll)) ? refuse('decidedBefore') : null
}

/** Somebody who stands for a free seat, and whom a declared election does not name. They may have stood since the desk sent it. */
function candidatePassedOver(item: Item, { declared, answers, bloc }: QuestionSubject): string | undefined {
  const elects = declared?.result === (bloc ? 'carried' : 'elected')
  return elects ? namesIn(item).find((name) => !(bloc ?? answers).includes(name)) : undefined
}

/** Why this cannot be declared, or cannot be counted in place of a declaration; otherwise null. */
export function declarationRefusal(assembly: KnownVotes, subject: QuestionSubject): Rejection | null {
  if (subject.manner === 'assent') return assentRefusal(assembly, subject)
  const { agenda, declared: ended } = assembly.parts
  const item = itemOf(agenda, subject.item)
  const motion = itemOf(agenda, amendedMotion(item))
  const replaced = findReplaced(assembly, subject)
  if (replaced && replaced.item !== null && idsDecided(replaced).join() !== idsDecided(subject).join())
    return refuse('decidedBefore')
  if ((replaced ?? subject.declared) && motion?.voted) return refuse('motionDecided')
  if (!subject.declared) return null
  if (subject.declared.result === 'accepted') {
    if (!motion || (subject.text ?? item?.text) !== item?.text)
      return refuse('invalid', { field: 'declared' })
    if (motion.amended) return refuse('textUnconfirmed')
  }
  const passed = item && candidatePassedOver(item, subject)
  if (passed) return refuse('candidatePassed', { name: passed })
  const touched = itemsTouched(agenda, subject)
  // A mover can accept an amendment of a motion that will be decided in secret.
  const drafts = touched.map((one) =>
    isAmendment(one) ? one.draft : draftFor(agenda, one, termsSettingOf(assembly)),
  )
  if (drafts.some(isSecretBallot)) return refuse('secretPrepared')
  if (
    assembly.advance.given.some(
      (given) => given.votes.length > 0 && touched.some(({ id }) => id === given.item),
    )
  )
    return refuse('advanceToCount')
  const counts = ended.filter(
    (one) => (isByCount(one) && !(one.isMistyped && one.manner === 'hands')) || one.demands.length > 0,
  )
  if (counts.some((one) => couldOverrule(agenda, one, subject))) return refuse('countedBefore')
  const isDecided = ended.some((one) => assembly.decided.has(one.poll) && asksAgain(agenda, one, subject))
  return isDecided ? refuse('decidedBefore') : null
}
