import * as v from 'valibot'
import { readFields } from '../../../hub/json.ts'
import type { Rejection } from '../../../hub/rejection.ts'
import { withoutDirections } from '../../../hub/text.ts'
import type { PartEvent } from '../../assembly/data.ts'
import type { Change } from '../../model/change.ts'
import { atMost, foldText, textField } from '../../model/fields.ts'
import { systemLine } from '../../model/lines.ts'
import { changeIn, type Part } from '../../model/part.ts'
import { invalid, missing, refuse } from '../../model/rejections.ts'
import type { Attendee, InAssembly } from '../../model/view.ts'
import { tellOfficers } from '../hall/frames.ts'
import { hasOffice } from '../office/data.ts'
import { visitorLimits } from './data.ts'
import type { VisitorMark } from './types.ts'

export const VisitorFields = v.object({
  name: v.pipe(
    textField(missing('name')),
    v.transform((name) => foldText(withoutDirections(name))),
    v.nonEmpty(missing('name')),
    atMost(visitorLimits.characters),
  ),
  present: v.optional(v.boolean(invalid('present')), true),
})

function markVisitor({ assembly, state }: InAssembly, by: Attendee, mark: VisitorMark): Change | Rejection {
  if (state === 'finished') return refuse('alreadyFinished')
  const { present } = mark
  const isSame = (other: string): boolean => other.toLowerCase() === mark.name.toLowerCase()
  const listed = assembly.parts.visitors
  if (listed.some(isSame) === present) return changeIn('visitors', [])
  const name = listed.find(isSame) ?? mark.name
  if (present && listed.length >= visitorLimits.names)
    return refuse('tooManyVisitors', { max: visitorLimits.names })
  // A member who was listed here would have no vote, and nobody would notice.
  if (present && Array.from(assembly.roll?.values() ?? []).some((one) => isSame(one.name)))
    return refuse('visitorOnRoll', { name })
  const names = present ? [...listed, name] : listed.filter((one) => one !== name)
  const line = systemLine(present ? 'visitorListed' : 'visitorUnlisted', { by: by.name, name })
  return changeIn('visitors', [line], { name, present }, { type: 'visitorsChanged', names })
}

const eventOf = ({ assembly }: InAssembly): PartEvent => ({ type: 'visitors', data: assembly.parts.visitors })

/** Guests who are marked present by name alone. They have no key, no vote and no place in the quorum. */
export const visitors: Part<'visitors'> = {
  commands: { visitor: { for: 'usher', read: (json) => readFields(VisitorFields, json) } },
  decide: markVisitor,
  build: (names = []) => names,
  pack: (names) => names,
  apply({ assembly }, fact) {
    if (fact.type === 'part' && fact.part === 'visitors') assembly.parts.visitors = fact.fact.names
  },
  tell(meeting, fact) {
    const part = fact.type === 'part' && fact.part
    const hasNewReaders = part === 'office' || fact.type === 'attendeesChanged'
    const isNews = part === 'visitors' || (hasNewReaders && meeting.assembly.parts.visitors.length > 0)
    return isNews ? tellOfficers(meeting, ['usher'], eventOf(meeting)) : []
  },
  greet: (meeting) => (member) => {
    const { visitors: names, office } = meeting.assembly.parts
    if (member === null || names.length === 0) return []
    return meeting.attendees.get(member)?.admin || hasOffice(office, member, 'usher')
      ? [eventOf(meeting)]
      : []
  },
}
