import { invitedTo, nameIn } from './names.ts'
import type { Assembly } from '../model/assembly.ts'
import type { ByHolder } from '../model/by-holder.ts'
import { type Change, changeOf } from '../model/change.ts'
import { listLines, type SystemLine, systemLine } from '../model/lines.ts'
import { isAdjourned, type InAssembly, type Meeting } from '../model/view.ts'
import type { MandateWrite } from '../model/writes.ts'
import type { Mandate } from '../assembly/data.ts'
import type { MemberId } from '../model/member.ts'
import type { Rejection } from '../../hub/rejection.ts'
import { hasArrived, representedBy } from './census.ts'
import { heldVotes, partiesOf } from './lines.ts'
import type { Rules } from '../assembly/rules.ts'
import { type Entitlements, findFew, isEntitled } from './roll.ts'
import { refuse } from '../model/rejections.ts'
import { holdsAll, isTooLateForProxy } from './proxy-limits.ts'
import { votesUsedBy } from './ledger.ts'
import { isOrganiser } from '../../secretariat/organiser-id.ts'

/** `waiver` is a chair's reason for recording the mandate even against the rules. */
export type AskedMandate = MandateWrite & { waiver?: string }

/** What holds for an exception. Chains stay forbidden, as a vote would get lost in one. */
const waivedRules = { allowed: true, perHolder: null, guests: true, until: 'end' } as const

export const storedMandates = ({ mandates, resting }: Pick<Assembly, 'mandates' | 'resting'>): Mandate[] => [
  ...mandates.values(),
  ...resting.values(),
]

/**
 * Why somebody may not hold another member's vote; null if they may. There are no chains: a principal cannot be a
 * holder, nor a holder a principal. `besides`: members whose votes the holder has in another way.
 */
export function mandateRefusal(
  rules: Rules['mandates'],
  mandates: Pick<ByHolder<unknown>, 'has' | 'heldBy'>,
  { principal, holder, holderName }: Pick<Mandate, 'principal' | 'holder' | 'holderName'>,
  besides: readonly MemberId[] = [],
): Rejection | null {
  if (!rules.allowed) return refuse('noProxies')
  const isChain = mandates.has(holder) || mandates.heldBy(principal).length > 0
  if (holder === principal || isChain) return refuse('proxyChain')
  const held = new Set([...mandates.heldBy(holder), ...besides])
  held.delete(principal)
  return holdsAll(rules, held.size) ? refuse('tooManyProxies', { name: holderName }) : null
}

/**
 * Returns the mandates that the rules and the roll allow, preferring the oldest. The rules may have changed since they
 * were given, and the roll is not final before the opening.
 */
export function allowedMandates<Given extends { holder: MemberId; isException?: boolean }>(
  rules: Rules['mandates'],
  roll: Entitlements | null,
  mandates: ReadonlyMap<MemberId, Given>,
): Map<MemberId, Given> {
  const valid = new Map<MemberId, Given>()
  if (!roll) return valid
  const held = new Map<MemberId, number>()
  for (const [principal, mandate] of mandates) {
    const { holder } = mandate
    if (mandate.isException) {
      if (isEntitled(roll, principal)) valid.set(principal, mandate)
      continue
    }
    const others = held.get(holder) ?? 0
    if (
      holdsAll(rules, others) ||
      !isEntitled(roll, principal) ||
      !(rules.guests || isEntitled(roll, holder))
    )
      continue
    held.set(holder, others + 1)
    valid.set(principal, mandate)
  }
  return valid
}

/** Ends the mandates that are invalid once the roll is fixed. Returns null if there are none. */
export function endInvalid({ mandates, valid }: Assembly): Change | null {
  if (mandates.size === valid.size) return null
  const ended = Array.from(mandates.values()).filter(({ principal }) => !valid.has(principal))
  const lines = listLines(heldVotes(ended), (people) => systemLine('proxiesEnded', { people }))
  return changeOf(
    {
      lines,
      assembly: {
        mandates: ended.map(({ principal }) => ({
          ...{ principal, holder: null, source: 'operator', note: '', by: 0 },
        })),
      },
    },
    { type: 'mandated', given: [], ended },
  )
}

/** Finds those whom a member could appoint, present or not. */
export function findHolders(
  { assembly, banned }: InAssembly,
  member: MemberId,
  search: string,
): ReturnType<typeof findFew> | Rejection {
  const { roll, rules } = assembly
  if (!rules.mandates.allowed) return refuse('noProxies')
  if (!roll || !isEntitled(roll, member)) return refuse('notOnRoll')
  const fit = [...invitedTo(assembly), ...roll].filter(
    ([id]) => id !== member && !banned.has(id) && (rules.mandates.guests === true || isEntitled(roll, id)),
  )
  return findFew(fit, search)
}

/** Why these rules do not let a mandate be given now; null if they do. */
function refusalByRules(
  { state, attendees, poll }: Meeting,
  { roll, mandates }: Assembly,
  rules: Rules['mandates'],
  mandate: Mandate,
): Rejection | null {
  const { holder, holderName } = mandate
  if (!rules.guests && !(roll && isEntitled(roll, holder)))
    return refuse('holderNotOnRoll', { name: holderName })
  const besides = [...(poll ? votesUsedBy(poll, holder) : []), ...representedBy(attendees, holderName)]
  const isLate = isTooLateForProxy(rules, state)
  return mandateRefusal(rules, mandates, mandate, besides) ?? (isLate ? refuse('proxyTooLate') : null)
}

/** An exception is made in everybody's sight, and not once votes are coming in. */
function exceptionRefusal(meeting: Meeting, assembly: Assembly, mandate: Mandate): Rejection | null {
  if (meeting.state !== 'open') return refuse('notOpen')
  if (meeting.poll) return refuse('pollUnderWay')
  return refusalByRules(meeting, assembly, { ...assembly.rules.mandates, ...waivedRules }, mandate)
}

/** Gives a mandate, replacing any older one, or revokes it. */
export function changeMandate(
  meeting: Meeting,
  assembly: Assembly,
  { waiver, ...asked }: AskedMandate,
): Change | Rejection {
  const { rules, roll, mandates, resting } = assembly
  const { attendees } = meeting
  const { principal, holder, source, note, by, toChair } = asked
  const before = mandates.get(principal) ?? resting.get(principal)
  const principalName = roll?.get(principal)?.name
  const lineOf = (what: 'proxy' | 'revocation', parties: ReturnType<typeof partiesOf>): SystemLine => {
    if (source === 'self' && by !== principal) return systemLine('proxyDeclined', parties)
    if (source === 'self') return systemLine(what === 'proxy' ? 'proxyGiven' : 'proxyRevoked', parties)
    const recorded = { ...parties, by: attendees.get(by)?.name ?? '' }
    return note ? systemLine(`${what}Noted`, { ...recorded, note }) : systemLine(`${what}Recorded`, recorded)
  }
  if (holder === null) {
    if (!before) return changeOf({ lines: [] })
    return changeOf(
      {
        lines: [lineOf('revocation', partiesOf(before))],
        assembly: { mandates: [asked] },
      },
      { type: 'mandated', given: [], ended: [before] },
    )
  }
  if (!roll) return refuse('rollNotRead')
  const holderName = nameIn(meeting, holder)
  if (principalName === undefined || !isEntitled(roll, principal))
    return source === 'self' ? refuse('notOnRoll') : refuse('noMember')
  if (holderName === undefined) return refuse('noMember')
  const mandate = { principal, principalName, holder, holderName, source, ...(toChair && { toChair }) }
  const breach = refusalByRules(meeting, assembly, rules.mandates, mandate)
  const isKnown = before?.holder === holder && before.toChair === toChair && !before.isResting
  if (isKnown && (before.isException || breach?.code !== 'holderNotOnRoll')) return changeOf({ lines: [] })
  const refused = breach && waiver ? exceptionRefusal(meeting, assembly, mandate) : breach
  if (refused) return refused
  if (attendees.get(principal)?.proxyName)
    return source === 'self' ? refuse('ownSiteProxy') : refuse('siteProxy', { name: principalName })
  if (breach && waiver) {
    const reasoned = { by: attendees.get(by)?.name ?? '', reason: waiver }
    return changeOf(
      {
        lines: [systemLine('proxyException', { ...partiesOf(mandate), ...reasoned })],
        assembly: {
          mandates: [{ ...asked, exception: { name: principalName, holder: holderName, ...reasoned } }],
        },
      },
      { type: 'mandated', given: [{ ...mandate, isException: true }], ended: before ? [before] : [] },
    )
  }
  // The minutes have no line from before the opening, so the note names the organiser.
  const signed = isOrganiser(by) ? [note, attendees.get(by)?.name].filter(Boolean).join(' – ') : note
  return changeOf(
    {
      lines: [lineOf('proxy', partiesOf(mandate))],
      assembly: { mandates: [{ ...asked, note: signed }] },
    },
    { type: 'mandated', given: [mandate], ended: before ? [before] : [] },
  )
}

/**
 * Revokes the mandates of joining members, if the rules end a mandate when its principal arrives. A reconnection or a
 * second connection is not an arrival.
 */
export function revokeOnJoin(meeting: Meeting, joining: readonly MemberId[]): Change | null {
  const { assembly, attendees } = meeting
  if (assembly?.rules.mandates.presence !== 'revokes') return null
  const wasThere = (member: MemberId): boolean => hasArrived(attendees.get(member)) && !isAdjourned(meeting)
  const ended = joining.flatMap((member) =>
    wasThere(member) ? [] : (assembly.mandates.get(member) ?? assembly.resting.get(member) ?? []),
  )
  if (ended.length === 0) return null
  return changeOf(
    {
      lines: ended.map((one) => systemLine('proxyRevoked', partiesOf(one))),
      assembly: {
        mandates: ended.map(({ principal }) => ({
          ...{ principal, holder: null, source: 'self', note: '', by: principal },
        })),
      },
    },
    { type: 'mandated', given: [], ended },
  )
}
