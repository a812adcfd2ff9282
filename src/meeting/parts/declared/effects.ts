// What a count does to a declaration, and an accepted amendment to its motion. What follows a result is derived from the
// state, so a restart cannot lose it.

import { isRejection } from '../../../hub/rejection.ts'
import { both, type Change } from '../../model/change.ts'
import { systemLine } from '../../model/lines.ts'
import type { InAssembly } from '../../model/view.ts'
import { withActs } from '../agenda/acts.ts'
import { become, withOffices } from '../agenda/agenda.ts'
import { undoResult } from '../agenda/annul.ts'
import { changeItem, itemOf } from '../agenda/items.ts'
import { amendedMotion } from '../agenda/tree.ts'
import { wordingOf } from '../agenda/standing/wording.ts'
import { isByCount } from './subjects.ts'
import type { EndedQuestion } from './types.ts'

/** No member gives or takes the roles that go with a replaced election. */
const nobody = { id: 0 }

type Replacing = Readonly<{ number: number; repeats: number | null; hasQuorum: boolean }>

/** The declaration that stands, and that this count takes up again. A count without a quorum leaves one that had it. */
function declarationBefore({ assembly }: InAssembly, count: Replacing): EndedQuestion | undefined {
  const earlier = assembly.parts.declared.find(({ poll, declared }) => declared && poll === count.repeats)
  if (!earlier || !assembly.decided.has(earlier.poll)) return undefined
  return count.hasQuorum || !earlier.hasQuorum ? earlier : undefined
}

function annulFor(meeting: InAssembly, { poll }: EndedQuestion, { number }: Replacing): Change | null {
  const undone = undoResult(meeting, poll, { by: '', reason: '', replacedBy: number })
  if (isRejection(undone)) return null
  const changed = withOffices(meeting, nobody, undone)
  return isRejection(changed) ? null : both(undone.change, changed)
}

/** Annuls the declaration that the last question has counted. Cancelling a demanded count does not keep it either. */
export function replaceDeclaration(meeting: InAssembly): Change | null {
  const { parts, decided, questions } = meeting.assembly
  const last = parts.declared.at(-1)
  if (!last || !isByCount(last)) return null
  const count = { ...last, number: questions.get(last.poll) ?? 0 }
  const declaration = declarationBefore(meeting, count)
  if (!declaration) return null
  // An election has no purpose. The demand for its count lapses once the meeting has gone on.
  const isDemanded = declaration.demands.length > 0 && (last.purpose !== null || declaration.openTo !== null)
  return decided.has(last.poll) || isDemanded ? annulFor(meeting, declaration, count) : null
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
  if (!amendment || !motion?.amended) return null
  if (amendment.original !== motion.text && amendment.original !== wordingOf(motion)) return null
  const carried = agenda.filter(
    (one) => amendedMotion(one) === motion.id && one.outcome?.verdict === 'carried',
  )
  const lacksOthers = carried.length > 1 && motion.text === (motion.original ?? motion.text)
  if (lacksOthers || assembly.advance.given.some(({ item }) => item === motion.id)) return null
  const after = changeItem(agenda, motion.id, { text: amendment.text }, { asked: null, isFixed: true })
  const { id: item, label, mover: by, title, text } = motion
  const changed = withActs(become(agenda, after, [systemLine('itemAmended', { item: label })]), [
    { item, member: null, act: { type: 'reworded', by, title, text } },
  ])
  return isRejection(changed) ? null : changed
}
