import { rewind } from '../parts/agenda/agenda.ts'
import type { Assembly } from '../model/assembly.ts'
import type { GivenWeights } from '../parts/shares/protocol.ts'
import { both, type Change, change, changeOf } from '../model/change.ts'
import { type SystemLine, systemLine } from '../model/lines.ts'
import { type Attendee, isAdjourned, type Meeting } from '../model/view.ts'
import { appointHolder } from './chair-proxies.ts'
import { changeRoll, type RollChange } from './change-roll.ts'
import type { Census, Tiebreak } from './data.ts'
import type { MemberId } from '../model/member.ts'
import { isRejection, type Rejection } from '../../hub/rejection.ts'
import { censusLine } from '../voting/lines.ts'
import { changeMandate } from '../voting/mandate.ts'
import { afterTiebreak } from '../voting/lots.ts'
import { parseRules, type Rules } from './rules.ts'
import { type BaseStamps, erasesUnseen } from '../../hub/base-stamps.ts'
import { refuse } from '../model/rejections.ts'
import { verdictOf } from '../voting/verdict.ts'
import { chairBehind } from '../parts/office/presiding.ts'
import type { Presiding } from '../parts/office/data.ts'

type Checked<Fields> = Fields | Rejection

/** The commands specific to assemblies. As elsewhere, a chair's command carries its own validation error. */
export type AssemblyCommand =
  | { type: 'setRules'; rules: Checked<Rules> }
  | ({ type: 'setRules' } & RulesChange)
  | { type: 'changeRoll'; change: Checked<RollChange> }
  | { type: 'setWeights'; given: Checked<{ weights: GivenWeights }> }
  | { type: 'census' }
  | { type: 'unopen' }
  | { type: 'delegate'; holder: MemberId | 'chair' | null }
  | { type: 'decline'; principal: MemberId }
  | {
      type: 'mandate'
      mandate: Checked<{
        principal: MemberId
        holder: MemberId | 'chair' | null
        note: string
        waiver?: string
      }>
    }
  | { type: 'breakTie'; tiebreak: Checked<{ poll: number; answer: number; by: Tiebreak['by'] }> }

type RulesChange = { changed: unknown; base: BaseStamps }

export const noRules = refuse('noRules')
const noMember = refuse('noMember')

/** Decides one of these commands. The permission of `by` has already been checked. */
export function decideAssembly(meeting: Meeting, by: Attendee, command: AssemblyCommand): Change | Rejection {
  if (command.type === 'setRules')
    return setRules(meeting, by, 'base' in command ? changedRules(meeting, command) : command.rules)
  const { assembly } = meeting
  if (!assembly) return noRules
  switch (command.type) {
    case 'changeRoll':
      return changeRoll(meeting, assembly, by, command.change)
    case 'setWeights':
      return setWeights(meeting, assembly, by, command.given)
    case 'census':
      return isAdjourned(meeting) ? refuse('adjourned') : sayCensus(assembly)
    case 'unopen':
      return unopen(meeting, assembly, by)
    case 'delegate':
      return appointHolder(meeting, assembly, {
        principal: by.id,
        holder: command.holder,
        ...{ source: 'self', note: '', by: by.id },
      })
    case 'decline':
      if (assembly.mandates.get(command.principal)?.holder !== by.id) return refuse('notHeld')
      if (meeting.state !== 'pending') return refuse('alreadyOpen')
      return changeMandate(meeting, assembly, {
        principal: command.principal,
        holder: null,
        source: 'self',
        note: '',
        by: by.id,
      })
    case 'mandate':
      if (isRejection(command.mandate)) return command.mandate
      return appointHolder(meeting, assembly, { ...command.mandate, source: 'chair', by: by.id })
    case 'breakTie':
      return decideTie(meeting, by, command.tiebreak)
  }
}

/** A rule that has a stamp and is not sent is removed. */
function changedRules({ assembly }: Meeting, { changed, base }: RulesChange): Checked<Rules> {
  if (typeof changed !== 'object' || changed === null) return refuse('rulesNotObject')
  const stored = assembly?.rules ?? {}
  const sent = { ...Object.fromEntries(Object.keys(base).map((rule) => [rule, undefined])), ...changed }
  if (erasesUnseen(sent, stored, base)) return refuse('textChanged')
  const merged = Object.entries({ ...stored, ...sent }).filter(([, value]) => value !== undefined)
  return parseRules(Object.fromEntries(merged))
}

function setRules({ assembly, state }: Meeting, by: Attendee, rules: Checked<Rules>): Change | Rejection {
  if (isRejection(rules)) return rules
  if (assembly?.isFixed || state !== 'pending') return refuse('rulesFixed')
  const write = { lines: [], assembly: { rules: { rules, by: by.id }, readRoll: 'forecast' } } as const
  return changeOf({ ...write, lines: [] }, { type: 'rulesSet', rules })
}

/** Takes the opening back, so that rules, roll and agenda can be prepared again. The record begins with the next one. */
function unopen({ state, poll, result }: Meeting, assembly: Assembly, by: Attendee): Change | Rejection {
  if (state !== 'open') return refuse('notOpen')
  const wasAdjourned = assembly.parts.sittings.adjournments > 0
  if (poll || result || assembly.wasFinished || wasAdjourned) return refuse('openingStands')
  const undone = change(
    {
      lines: [systemLine('unopened', { by: by.name })],
      state: { from: 'open', to: 'pending' },
      assembly: { unopened: { by: by.name } },
    },
    { type: 'assembly', fact: { type: 'unopened' } },
    { type: 'stateChanged', state: 'pending' },
  )
  return both(undone, rewind(assembly.parts.agenda))
}

function setWeights(
  { state }: Meeting,
  { roll, isFixed }: Assembly,
  by: Attendee,
  given: Checked<{ weights: GivenWeights }>,
): Change | Rejection {
  if (isRejection(given)) return given
  if (isFixed || state !== 'pending') return refuse('weightsFixed')
  if (!roll) return refuse('rollNotRead')
  if (!given.weights.every(({ user }) => roll.has(user))) return noMember
  return changeOf({
    lines: [],
    assembly: { weights: { given: given.weights, by: by.id }, readRoll: 'forecast' },
  })
}

/** Before the opening, this only rereads the roll, because the site's data may have changed. */
function sayCensus({ census, isFixed }: Assembly): Change {
  if (!isFixed || !census) return changeOf({ lines: [] }, { type: 'rollRead', people: null, isFixed: false })
  return recordCensus(census)
}

/** Records the attendance and the quorum state. `opening` holds the lines that precede them when the meeting opens. */
export function recordCensus(census: Census, opening: readonly SystemLine[] | null = null): Change {
  const { quorate } = census
  return changeOf(
    {
      lines: [...(opening ?? []), censusLine(census)],
      assembly: { quorate, ...(opening && { opening: census }) },
    },
    { type: 'quorumRecorded', quorate },
  )
}

/** Whose casting vote somebody at the desk would enter: the chair's, or their own if the chair is barred. A clerk has none. */
function castingVoter(meeting: Meeting, by: Attendee): Presiding | null {
  const barred = meeting.result?.barred ?? []
  if (barred.includes(by.id)) return null
  const chair = chairBehind(meeting, by)
  if (chair && !barred.includes(chair.id)) return chair
  return by.isOrganiser ? null : by
}

/** Whether the last question is tied, and somebody present may break the tie. */
export function isTieOpen(meeting: Meeting): boolean {
  const { result, attendees } = meeting
  const { kind, outcome, majority, annulled } = result ?? {}
  // A tied election can also be decided by a new vote.
  if (!kind || !outcome || verdictOf({ kind, annulled }, outcome).type !== 'tied') return false
  const isOpenTo = (one: Attendee): boolean => one.admin && castingVoter(meeting, one) !== null
  return majority?.tie === 'lot' || Array.from(attendees.values()).some(isOpenTo)
}

function decideTie(
  meeting: Meeting,
  by: Attendee,
  asked: Checked<{ poll: number; answer: number; by: Tiebreak['by'] }>,
): Change | Rejection {
  if (isRejection(asked)) return asked
  const { result, poll } = meeting
  const { outcome, roles } = result ?? {}
  if (result?.id !== asked.poll || !outcome?.tied || outcome.tiebreak || result.annulled)
    return refuse('notTied')
  if (result.election) {
    // The active poll may be the repeat of this vote.
    if (poll) return refuse('pollUnderWay')
    // The lot is drawn in public. In a meeting the server never draws one itself.
    if (asked.by !== 'lot') return refuse('lotDecides')
    if (!outcome.election?.runOff.includes(asked.answer)) return refuse('invalid', { field: 'vote' })
  } else {
    if (asked.by !== result.majority?.tie)
      return asked.by === 'lot' ? refuse('chairDecides') : refuse('lotDecides')
    if (asked.by === 'chair' && result.barred?.includes(by.id)) return refuse('mayNotVote')
    const role = roles?.[asked.answer]
    if (role !== 'yes' && role !== 'no') return refuse('invalid', { field: 'vote' })
  }
  const decider = asked.by === 'chair' ? castingVoter(meeting, by) : by
  if (!decider) return refuse('noCastingVoter')
  const isOwn = decider.id === by.id
  const tiebreak = {
    answer: asked.answer,
    by: asked.by,
    name: decider.name,
    ...(!isOwn && { enteredBy: by.name }),
  }
  const entered = isOwn ? [] : [systemLine('castingVoteEntered', { by: by.name, name: decider.name })]
  const { outcome: decided, lines } = afterTiebreak(result, outcome, tiebreak)
  return changeOf(
    { lines: [...entered, ...lines], assembly: { outcome: { poll: asked.poll, outcome: decided } } },
    { type: 'tieBroken', outcome: decided },
  )
}
