import type { StoredAdvance } from '../model/advance.ts'
import type { Assembly, MandateChanges } from '../model/assembly.ts'
import { mandatesOf } from '../model/by-holder.ts'
import { sharesIn, weightOf } from '../voting/weights.ts'
import { usesShares } from '../voting/needed.ts'
import type { AssemblyFact, BallotFact } from '../model/facts.ts'
import type { StoredParts } from '../model/parts.ts'
import type { Poll } from '../model/poll.ts'
import { isAdjourned, type Meeting } from '../model/view.ts'
import type { Mandate } from './data.ts'
import type { MemberId } from '../model/member.ts'
import type { Millis } from '../../hub/telling.ts'
import { withSignature } from '../parts/ballot/countersign.ts'
import { censusOf } from '../voting/census.ts'
import { lookAtAll, lookAtSome, noStandings } from '../voting/standings.ts'
import { allowedMandates, storedMandates } from '../voting/mandate.ts'
import { buildParts, packParts } from './parts.ts'
import { enrolled, isEntitled, type PackedRoll, packRoll, rollOf } from '../voting/roll.ts'
import { enterDrawn, enter } from '../voting/ledger.ts'

/** The stored form of an assembly. */
export type StoredAssembly = Pick<
  Assembly,
  'rules' | 'isFixed' | 'recorded' | 'wasFinished' | 'deletedItem'
> & {
  roll: PackedRoll | null
  mandates: Mandate[]
  admins?: readonly MemberId[]
  unsaid?: MandateChanges
  questions: [poll: number, number: number][]
  decided?: number[]
  advance?: StoredAdvance | null
  parts?: StoredParts
}

const advanceOf = (stored: StoredAdvance | null = null): Assembly['advance'] => ({
  voters: new Set(stored?.voters),
  given: stored?.given ?? [],
})

export function buildAssembly(stored: StoredAssembly, revision: number, now: Millis): Assembly {
  const { rules, isFixed, recorded, roll, questions } = stored
  const mandates = stored.mandates.filter(({ isResting }) => !isResting)
  const assembly = {
    ...{ rules, isFixed, recorded, revision },
    ...(stored.deletedItem && { deletedItem: stored.deletedItem }),
    ...(stored.wasFinished && { wasFinished: true }),
    roll: roll && rollOf(roll),
    mandates: mandatesOf(mandates),
    forChair: mandatesOf(mandates.filter(({ toChair }) => toChair)),
    resting: new Map(stored.mandates.filter(({ isResting }) => isResting).map((one) => [one.principal, one])),
    admins: stored.admins ?? [],
    unsaid: stored.unsaid ?? { given: [], ended: [] },
    questions: new Map(questions),
    decided: new Set(stored.decided),
    advance: advanceOf(stored.advance),
    census: null,
    told: null,
    toldAt: -Infinity,
    counting: new Set<MemberId>(),
    untold: new Set<MemberId>(),
    mandatesToldAt: -Infinity,
    crossedAt: null,
    standings: noStandings(),
    parts: buildParts(stored.parts, now),
  }
  return { ...assembly, valid: allowedMandates(rules.mandates, assembly.roll, assembly.mandates) }
}

/** The form of an assembly that is sent to other nodes. */
export type PackedAssembly = StoredAssembly & Pick<Assembly, 'census' | 'told'>

export function packAssembly(assembly: Assembly, now: Millis): PackedAssembly {
  const { rules, isFixed, recorded, roll, questions, census, told, advance } = assembly
  return {
    ...{ rules, isFixed, recorded, census, told },
    ...(assembly.deletedItem && { deletedItem: assembly.deletedItem }),
    ...(assembly.wasFinished && { wasFinished: true }),
    roll: roll && packRoll(roll),
    mandates: storedMandates(assembly),
    ...(assembly.admins.length > 0 && { admins: assembly.admins }),
    questions: Array.from(questions),
    decided: Array.from(assembly.decided),
    ...(advance.voters.size > 0 && { advance: { ...advance, voters: Array.from(advance.voters) } }),
    parts: packParts(assembly.parts, now),
  }
}

export const unpackAssembly = ({ census, told, ...stored }: PackedAssembly, now: Millis): Assembly => ({
  ...buildAssembly(stored, 0, now),
  census,
  told,
})

/**
 * Revalidates the mandates that these members gave or hold, and all others of the same holders: when one ends, the next
 * may become valid. Returns the members and the principals of these mandates.
 */
function judgeMandates({ rules, roll, mandates, valid }: Assembly, members: readonly MemberId[]): MemberId[] {
  const holders = new Set(
    members.flatMap((member) => [
      member,
      mandates.get(member)?.holder ?? member,
      valid.get(member)?.holder ?? member,
    ]),
  )
  const concerned = new Map<MemberId, Mandate>()
  for (const holder of holders)
    for (const principal of mandates.heldBy(holder))
      concerned.set(principal, mandates.get(principal) as Mandate)
  const judged = [...members, ...concerned.keys()]
  for (const member of judged) valid.delete(member)
  for (const [principal, mandate] of allowedMandates(rules.mandates, roll, concerned))
    valid.set(principal, mandate)
  return judged
}

/** Updates the counts for these members, or for everybody if none are given. */
export function countAssembly(meeting: Meeting, now: Millis, members?: readonly MemberId[]): void {
  const { assembly } = meeting
  if (!assembly) return
  if (members) lookAtSome(meeting, assembly, members)
  else {
    assembly.valid = allowedMandates(assembly.rules.mandates, assembly.roll, assembly.mandates)
    lookAtAll(meeting, assembly)
  }
  const { rules, roll, recorded, standings } = assembly
  const { entitled, present, represented } = standings
  const shares = roll && usesShares(rules) && { shares: sharesIn(roll, assembly) }
  const base = roll && rules.quorumBase === 'members' && { members: roll.size }
  const advance = standings.advance.size > 0 && { advance: standings.advance.size }
  const sums = {
    entitled,
    present: present.size,
    represented: represented.size,
    ...advance,
    ...shares,
    ...base,
  }
  assembly.census = roll && censusOf(rules, sums, rules.quorum?.at === 'opening' && recorded === true)
  const isNews = recorded !== null && assembly.census !== null && assembly.census.quorate !== recorded
  assembly.crossedAt = isNews && !isAdjourned(meeting) ? (assembly.crossedAt ?? now) : null
}

const noAssembly = {
  isFixed: false,
  recorded: null,
  roll: null,
  mandates: [],
  questions: [],
} satisfies Partial<StoredAssembly>

/** Applies a fact to the running secret vote. */
function applyToBallot({ poll, awaited }: Meeting, fact: BallotFact, now: Millis): void {
  if (!poll?.secret) return
  const { secret } = poll
  switch (fact.type) {
    case 'paperDrawn': {
      // Repeated requests for the same paper must not delay the opening of the urn.
      const isNew = !secret.papers.has(fact.paper.member)
      secret.papers.set(fact.paper.member, fact.paper)
      enterDrawn(poll.ledger, fact.paper)
      awaited.voters.delete(fact.paper.member)
      if (isNew && awaited.voters.size === 0) poll.completeAt = now
      return
    }
    case 'papersSigned':
      for (const { member, signed } of fact.papers) {
        const paper = secret.papers.get(member)
        if (paper) secret.papers.set(member, withSignature(paper, fact.place, signed))
      }
      if (awaited.voters.size === 0) poll.completeAt = now
      return
    case 'tellerJoined':
      secret.tellers = [
        ...(secret.tellers ?? []).filter(({ member }) => member !== fact.teller.member),
        fact.teller,
      ].sort((one, other) => one.member - other.member)
      if (awaited.voters.size === 0) poll.completeAt = now
      return
    case 'urnOpened':
    case 'urnClosed':
      secret.phase = fact.type === 'urnOpened' ? 'urn' : 'closed'
      poll.endsAt = now + fact.endsInMs
      delete poll.isTimeUp
      return
    case 'ballotsCast':
      for (const ballot of fact.ballots) secret.urn.set(ballot.hash, ballot)
  }
}

/** Updates only the members concerned: a roll may have thousands. */
function changeRoll(
  meeting: Meeting,
  assembly: Assembly,
  { member, name, entitled, weight, place }: Extract<AssemblyFact, { type: 'rollChanged' }>,
  now: Millis,
): void {
  const { roll, standings } = assembly
  if (!roll) return
  standings.entitled += Number(entitled) - Number(isEntitled(roll, member))
  if (roll.get(member)?.isVoteless) standings.voteless -= Number(entitled) - Number(isEntitled(roll, member))
  const known = { ...roll.get(member), ...(place !== undefined && { place }) }
  if (weight !== undefined) delete known.weight
  roll.set(member, { ...known, ...enrolled(name, !entitled, weight) })
  countAssembly(meeting, now, judgeMandates(assembly, [member]))
}

function keepMandate({ mandates, forChair, resting }: Assembly, mandate: Mandate): void {
  if (mandate.isResting) resting.set(mandate.principal, mandate)
  else {
    mandates.set(mandate.principal, mandate)
    if (mandate.toChair) forChair.set(mandate.principal, mandate)
  }
}

/** Applies an assembly fact to the view. */
export function applyToAssembly(meeting: Meeting, fact: AssemblyFact, now: Millis): void {
  if (fact.type === 'rulesSet') {
    const { rules } = fact
    const revision = ++meeting.revision
    if (meeting.assembly) Object.assign(meeting.assembly, { rules, revision, told: null })
    else meeting.assembly = buildAssembly({ ...noAssembly, rules }, revision, now)
    return countAssembly(meeting, now)
  }
  const { assembly, poll } = meeting
  if (!assembly) return
  switch (fact.type) {
    case 'rollRead':
      assembly.roll = fact.people && rollOf(fact.people)
      assembly.isFixed = fact.isFixed
      assembly.told = null
      return countAssembly(meeting, now)
    case 'advanceRead':
      assembly.advance = advanceOf(fact.advance)
      assembly.told = null
      return countAssembly(meeting, now)
    case 'adminsRead':
      assembly.admins = fact.admins
      return
    case 'unopened':
      Object.assign(assembly, {
        roll: null,
        isFixed: false,
        recorded: null,
        told: null,
        revision: ++meeting.revision,
      })
      assembly.parts.minutes = null
      meeting.lacksOpening = true
      return countAssembly(meeting, now)
    case 'rollChanged':
      return changeRoll(meeting, assembly, fact, now)
    case 'mandated': {
      for (const kept of [assembly.mandates, assembly.forChair, assembly.resting])
        for (const { principal } of fact.ended) kept.delete(principal)
      for (const mandate of fact.given) keepMandate(assembly, mandate)
      for (const { holder } of [...fact.given, ...fact.ended]) assembly.untold.add(holder)
      assembly.revision = ++meeting.revision
      const principals = [...fact.ended, ...fact.given].map(({ principal }) => principal)
      const isUnsaid = ({ principal }: Mandate): boolean => !principals.includes(principal)
      const { given, ended } = assembly.unsaid
      assembly.unsaid = { given: given.filter(isUnsaid), ended: ended.filter(isUnsaid) }
      return countAssembly(meeting, now, judgeMandates(assembly, principals))
    }
    case 'quorumRecorded':
      assembly.recorded = fact.quorate
      return countAssembly(meeting, now, [])
    case 'counted':
      assembly.told = fact.census
      assembly.toldAt = now
      return
    case 'mandatesTold':
      assembly.untold.clear()
      assembly.mandatesToldAt = now
      return
    case 'electorsJoined':
      if (poll) for (const member of fact.members) enter(poll, member, weightOf(assembly.roll, member))
      return countAssembly(meeting, now, fact.members)
    case 'timeUp':
      if (poll) poll.isTimeUp = true
      return
    case 'attendanceFound':
      if (poll) poll.finding = fact.finding
      return
    case 'pollExtended':
      if (poll) moveDeadline(poll, now + fact.endsInMs, fact.isLastCall)
      return
    case 'paperDrawn':
    case 'papersSigned':
    case 'tellerJoined':
    case 'urnOpened':
    case 'urnClosed':
    case 'ballotsCast':
      return applyToBallot(meeting, fact, now)
    case 'annulled':
      assembly.decided.delete(fact.poll)
      if (meeting.result?.id === fact.poll) meeting.result = { ...meeting.result, annulled: fact.annulled }
      return
    case 'tieBroken':
      if (meeting.result) meeting.result = { ...meeting.result, outcome: fact.outcome }
  }
}

function moveDeadline(poll: Poll, endsAt: Millis, isLastCall = false): void {
  poll.endsAt = endsAt
  delete poll.isTimeUp
  delete poll.loadedAt
  const secret = poll.secret
  // More time for a teller's key does not change why the urn was closed.
  if (secret?.phase === 'urn') secret.isLastCall = isLastCall
}
