// What follows by itself from the last result. Both are derived from the state, so a restart cannot lose them.

import { isRejection } from '../../../hub/rejection.ts'
import { both, type Change } from '../../model/change.ts'
import { systemLine } from '../../model/lines.ts'
import type { InAssembly } from '../../model/view.ts'
import { become, withOffices } from '../agenda/agenda.ts'
import { undoResult } from '../agenda/annul.ts'
import { changeItem, itemOf } from '../agenda/items.ts'
import { amendedMotion } from '../agenda/tree.ts'
import { isByCount } from './subjects.ts'

/** No member gives or takes the roles that go with a replaced election. */
const nobody = { id: 0 }

/** Annuls the declaration that the last question has counted. */
export function replaceDeclaration(meeting: InAssembly): Change | null {
  const { parts, decided, questions } = meeting.assembly
  const count = parts.declared.at(-1)
  if (!count?.repeats || !isByCount(count) || !decided.has(count.poll) || !decided.has(count.repeats))
    return null
  if (!parts.declared.some(({ poll, declared }) => declared && poll === count.repeats)) return null
  const undone = undoResult(meeting, count.repeats, {
    by: '',
    reason: '',
    replacedBy: questions.get(count.poll) ?? 0,
  })
  if (isRejection(undone)) return null
  const changed = withOffices(meeting, nobody, undone)
  return isRejection(changed) ? null : both(undone.change, changed)
}

/**
 * Gives a motion the text of the amendment that its mover has just accepted. The chair has to confirm the text instead if
 * another amendment must be worked in too, or if votes in advance depend on it.
 */
export function applyAccepted({ assembly, result }: InAssembly): Change | null {
  if (result?.outcome?.declared?.result !== 'accepted' || result.annulled) return null
  const { agenda } = assembly.parts
  const amendment = itemOf(agenda, result.item ?? null)
  const motion = itemOf(agenda, amendedMotion(amendment))
  if (!amendment || !motion?.amended || amendment.original !== motion.text) return null
  const carried = agenda.filter(
    (one) => amendedMotion(one) === motion.id && one.outcome?.verdict === 'carried',
  )
  const lacksOthers = carried.length > 1 && motion.text === (motion.original ?? motion.text)
  if (lacksOthers || assembly.advance.given.some(({ item }) => item === motion.id)) return null
  const after = changeItem(agenda, motion.id, { text: amendment.text }, { asked: null, isFixed: true })
  const changed = become(agenda, after, [systemLine('itemAmended', { item: motion.label })])
  return isRejection(changed) ? null : changed
}
