import * as v from 'valibot'
import type { Rejection } from '../../../hub/rejection.ts'
import { withoutDirections } from '../../../hub/text.ts'
import type { Assembly } from '../../model/assembly.ts'
import type { Change } from '../../model/change.ts'
import { atMost, foldText, idField, textField } from '../../model/fields.ts'
import { systemLine } from '../../model/lines.ts'
import type { MemberId } from '../../model/member.ts'
import { changeIn } from '../../model/part.ts'
import { invalid, missing, notPermitted, refuse } from '../../model/rejections.ts'
import type { Attendee, InAssembly } from '../../model/view.ts'
import { maxAnswer } from '../../voting/poll-fields.ts'
import { isEntitled } from '../../voting/roll.ts'
import { isAtDesk } from '../agenda/agenda.ts'
import type { DeclaredTypes, EndedQuestion } from './types.ts'

/** Everybody is told of each, and the minutes name them all. */
const maxDemands = 100

export const DemandFields = v.object({
  poll: idField(invalid('poll')),
  name: v.exactOptional(
    v.pipe(
      textField(missing('name')),
      v.transform((given) => foldText(withoutDirections(given))),
      v.nonEmpty(missing('name')),
      atMost(maxAnswer),
    ),
  ),
})

/** The declarations of which a count can still be demanded. */
export const openDeclarations = ({ parts, decided }: Assembly): EndedQuestion[] =>
  parts.declared.filter(({ poll, openTo }) => openTo && decided.has(poll))

/** Whether somebody would cast a vote in the count, their own or by proxy. */
function wouldVote(
  { roll, valid, mandates }: Assembly,
  { openTo }: EndedQuestion,
  person: MemberId,
): boolean {
  if (!roll || !openTo || openTo.barred.includes(person)) return false
  const principals = mandates.heldBy(person).filter((principal) => valid.has(principal))
  return [person, ...principals].some(
    (member) =>
      isEntitled(roll, member) && !openTo.barred.includes(member) && (openTo.only?.includes(member) ?? true),
  )
}

/** A voter demands a count. With `name`, the desk records that somebody in the hall has. */
export function demandCount(
  meeting: InAssembly,
  by: Attendee,
  { poll, name }: DeclaredTypes['command'],
): Change | Rejection {
  const { assembly, state } = meeting
  if (state !== 'open') return refuse('notOpen')
  const declared = openDeclarations(assembly).find((one) => one.poll === poll)
  const number = assembly.questions.get(poll)
  if (!declared || number === undefined) return refuse('nothingDeclared')
  if (name && !isAtDesk(meeting, by)) return notPermitted
  if (!name && !wouldVote(assembly, declared, by.id)) return refuse('mayNotVote')
  if (declared.demands.some((one) => (name ? one.name === name : one.member === by.id)))
    return changeIn('declared', [])
  if (declared.demands.length >= maxDemands) return refuse('enoughDemands')
  const sender = withoutDirections(by.name)
  const demand = name
    ? { member: null, name, recordedBy: sender }
    : { member: by.id, name: sender, recordedBy: null }
  const line = name
    ? systemLine('demandRecorded', { number, name, by: sender })
    : systemLine('countDemanded', { number, name: sender })
  const demanded = { type: 'countDemanded', poll, ...demand } as const
  return changeIn('declared', [line], demanded, demanded)
}
