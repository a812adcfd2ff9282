// Changes the roll after the opening: by a correction, or by giving a delegate's place to a substitute.

import { inShares } from '../../counting/shares.ts'
import { isRejection, type Rejection } from '../../hub/rejection.ts'
import { isOrganiser } from '../../secretariat/organiser-id.ts'
import type { Assembly, Roll } from '../model/assembly.ts'
import { type Change, changeOf } from '../model/change.ts'
import { listLines, systemLine } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import { questionOf } from '../model/poll.ts'
import { refuse } from '../model/rejections.ts'
import { type Attendee, mayHaveAdjourned, type Meeting } from '../model/view.ts'
import type { MandateWrite } from '../model/writes.ts'
import { heldVotes } from '../voting/lines.ts'
import { newcomersTo } from '../voting/names.ts'
import { usesShares } from '../voting/needed.ts'
import { occupantOf, placeOf } from '../voting/roll.ts'
import { stakesOfDelegate } from '../voting/substitution.ts'
import { weightOf } from '../voting/weights.ts'

export type RollChange = {
  member: MemberId
  entitled: boolean
  reason: string
  weight?: string
  /** The delegate whose place the member takes. */
  replaces?: MemberId
  /** The chair knows what ends with that. */
  confirmed?: boolean
}

type Setting = Readonly<{ meeting: Meeting; assembly: Assembly; roll: Roll; by: Attendee }>
type NamedChange = RollChange & { name: string }

/** A member whose name is unknown here was never in the meeting, and is no newcomer. */
export function changeRoll(
  meeting: Meeting,
  assembly: Assembly,
  by: Attendee,
  asked: RollChange | Rejection,
): Change | Rejection {
  const { attendees, departed, poll } = meeting
  const { roll, isFixed } = assembly
  if (isRejection(asked)) return asked
  if (!roll || !isFixed) return refuse('rollNotFixed')
  // A question fixes the number of entitled members.
  if (questionOf(poll)) return refuse('rollDuringVote')
  const { member, entitled, replaces } = asked
  const enrolled = roll.get(member)
  const known =
    enrolled ?? attendees.get(member) ?? departed.get(member) ?? new Map(newcomersTo(assembly)).get(member)
  if (!known || isOrganiser(member) || (!enrolled && !entitled)) return refuse('noMember')
  const setting = { meeting, assembly, roll, by }
  const named = { ...asked, name: known.name }
  return replaces === undefined ? correct(setting, named) : substitute(setting, named, replaces)
}

function correct(
  { assembly, roll, by }: Setting,
  { member, name, entitled, reason, weight }: NamedChange,
): Change | Rejection {
  const enrolled = roll.get(member)
  if (enrolled && weight !== undefined) return refuse('weightsFixed')
  if (!enrolled && weight === undefined && usesShares(assembly.rules)) return refuse('weightMissing')
  // Nothing changes.
  if (enrolled && enrolled.struck === !entitled) return changeOf({ lines: [] })
  const occupant = entitled ? occupantOf(roll, member) : undefined
  if (occupant) return refuse('placeTaken', { name, occupant: occupant.name })
  const line = systemLine(entitled ? 'enrolled' : 'struck', { by: by.name, name, reason })
  const weighed = weight !== undefined && { weight }
  const lines = [line, ...(weighed ? [systemLine('weighed', { name, shares: weighed.weight })] : [])]
  return changeOf(
    { lines, assembly: { roll: { member, name, entitled, reason, by: by.id, ...weighed } } },
    { type: 'rollChanged', member, name, entitled, ...weighed },
  )
}

function substitute(
  { meeting, assembly, roll, by }: Setting,
  { member, name, reason, confirmed }: NamedChange,
  replaces: MemberId,
): Change | Rejection {
  const delegate = roll.get(replaces)
  if (!delegate) return refuse('noMember')
  if (delegate.struck) return refuse('delegateHasNoVote', { name: delegate.name })
  if (roll.get(member)?.struck === false) return refuse('substituteHasVote', { name })
  const { isPresent, proxies, answered } = stakesOfDelegate(meeting, assembly, replaces)
  if (isPresent && mayHaveAdjourned(meeting)) return refuse('longSilence')
  if (!confirmed && (isPresent || proxies.length + answered.length > 0))
    return refuse('substitutionAffects', {
      present: isPresent ? delegate.name : 'none',
      proxies: proxies.map((one) => `${one.principalName} → ${one.holderName}`).join(', ') || 'none',
      titles: answered.map(({ title }) => title).join('; ') || 'none',
      ...(delegate.place === member && { isHandedBack: 'true' }),
    })
  const taken = { place: placeOf(roll, replaces), weight: inShares(weightOf(roll, replaces)) }
  const mandates = proxies.map(({ principal }): MandateWrite => ({
    principal,
    holder: null,
    source: 'chair',
    note: '',
    by: by.id,
  }))
  const lines = [
    systemLine('substituted', { by: by.name, name, delegate: delegate.name }),
    ...(usesShares(assembly.rules) ? [systemLine('weighed', { name, shares: taken.weight })] : []),
    ...listLines(heldVotes(proxies), (people) => systemLine('proxiesEnded', { people })),
  ]
  return changeOf(
    {
      lines,
      assembly: { roll: { member, name, entitled: true, reason, by: by.id, replaces, ...taken }, mandates },
    },
    { type: 'mandated', given: [], ended: proxies },
    { type: 'rollChanged', member: replaces, name: delegate.name, entitled: false },
    { type: 'rollChanged', member, name, entitled: true, ...taken },
  )
}
