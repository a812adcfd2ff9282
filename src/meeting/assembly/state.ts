import type { Census, Mandate } from './data.ts'
import type { MemberId } from '../rules/member.ts'
import type { Millis } from '../../hub/telling.ts'
import type { Poll } from '../rules/poll.ts'
import type { Meeting } from '../rules/view.ts'
import { withSignature } from '../ballot/countersign.ts'
import { censusOf } from './census.ts'
import { lookAtAll, lookAtSome, noStandings, type Standings } from './electors.ts'
import type { AssemblyFact, BallotFact } from './facts.ts'
import { allowedMandates } from './mandate.ts'
import { buildParts, packParts, type PartStates, type StoredParts } from './parts.ts'
import { isEntitled, type PackedRoll, packRoll, type Roll, rollOf } from './roll.ts'
import type { Rules } from './rules.ts'

export type MandateChanges = { given: Mandate[]; ended: Mandate[] }

/** The state of a meeting that decides by rules. */
export type Assembly = {
  rules: Rules
  /** The roll is null until it has been read. */
  roll: Roll | null
  /** Until it is fixed, the roll shows who would be on it if the meeting opened now. */
  isFixed: boolean
  /** All mandates, keyed by principal. */
  mandates: Map<MemberId, Mandate>
  /** The mandates that the rules and the roll allow. Only these count. */
  valid: Map<MemberId, Mandate>
  /** The operator's changes that were loaded with `mandates`, and are not in the record yet. */
  unsaid: MandateChanges
  /** The number of each question that was put, keyed by poll id. */
  questions: Map<number, number>
  /** The last recorded quorum state, or null if there is none yet. */
  recorded: boolean | null
  /** This is null until there is a roll. */
  census: Census | null
  /** The census last sent to clients, and when it was sent. */
  told: Census | null
  toldAt: Millis
  /** The principals whose holder could vote for them now. */
  counting: Set<MemberId>
  /** The holders whose mandates changed since the last update to holders and chairs, and that update's time. */
  untold: Set<MemberId>
  mandatesToldAt: Millis
  /** The time since which the recorded quorum state has been out of date. */
  crossedAt: Millis | null
  standings: Standings
  /** The meeting's revision at the last change that the site could also have made. */
  revision: number
  parts: PartStates
}

/** The stored form of an assembly. */
export type StoredAssembly = Pick<Assembly, 'rules' | 'isFixed' | 'recorded'> & {
  roll: PackedRoll | null
  mandates: Mandate[]
  unsaid?: MandateChanges
  questions: [poll: number, number: number][]
  parts?: StoredParts
}

export function buildAssembly(stored: StoredAssembly, revision: number, now: Millis): Assembly {
  const { rules, isFixed, recorded, roll, mandates, questions } = stored
  const assembly = {
    ...{ rules, isFixed, recorded, revision },
    roll: roll && rollOf(roll),
    mandates: new Map(mandates.map((mandate) => [mandate.principal, mandate])),
    unsaid: stored.unsaid ?? { given: [], ended: [] },
    questions: new Map(questions),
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
  const { rules, isFixed, recorded, roll, mandates, questions, census, told } = assembly
  return {
    ...{ rules, isFixed, recorded, census, told },
    roll: roll && packRoll(roll),
    mandates: Array.from(mandates.values()),
    questions: Array.from(questions),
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
    members.flatMap((member) => [member, mandates.get(member)?.holder, valid.get(member)?.holder]),
  )
  const concerned = new Map<MemberId, Mandate>()
  for (const mandate of mandates.values())
    if (holders.has(mandate.holder)) concerned.set(mandate.principal, mandate)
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
  const sums = { entitled, present: present.size, represented: represented.size }
  assembly.census = roll && censusOf(rules, sums, rules.quorum?.at === 'opening' && recorded === true)
  const isNews = recorded !== null && assembly.census !== null && assembly.census.quorate !== recorded
  assembly.crossedAt = isNews ? (assembly.crossedAt ?? now) : null
}

const noAssembly = {
  isFixed: false,
  recorded: null,
  roll: null,
  mandates: [],
  questions: [],
} satisfies Partial<StoredAssembly>

/** Applies a fact to the running secret vote. */
function applyToBallot(poll: Poll | null, fact: BallotFact, now: Millis): void {
  const question = poll?.assembly
  if (!poll || !question?.secret) return
  const { secret, electors } = question
  switch (fact.type) {
    case 'paperDrawn': {
      // Repeated requests for the same paper must not delay the opening of the urn.
      const isNew = !secret.papers.has(fact.paper.member)
      secret.papers.set(fact.paper.member, fact.paper)
      if (isNew && secret.papers.size === electors.size) question.completeAt = now
      return
    }
    case 'papersSigned':
      for (const { member, signed } of fact.papers) {
        const paper = secret.papers.get(member)
        if (paper) secret.papers.set(member, withSignature(paper, fact.place, signed))
      }
      if (secret.papers.size === electors.size) question.completeAt = now
      return
    case 'tellerJoined':
      secret.tellers = [
        ...(secret.tellers ?? []).filter(({ member }) => member !== fact.teller.member),
        fact.teller,
      ].sort((one, other) => one.member - other.member)
      if (secret.papers.size === electors.size) question.completeAt = now
      return
    case 'urnOpened':
    case 'urnClosed':
      secret.phase = fact.type === 'urnOpened' ? 'urn' : 'closed'
      poll.endsAt = now + fact.endsInMs
      return
    case 'ballotsCast':
      for (const ballot of fact.ballots) secret.urn.set(ballot.hash, ballot)
  }
}

/** Updates only the members concerned: a roll may have thousands. */
function changeRoll(
  meeting: Meeting,
  assembly: Assembly,
  { member, name, entitled }: Extract<AssemblyFact, { type: 'rollChanged' }>,
  now: Millis,
): void {
  const { roll, standings } = assembly
  if (!roll) return
  standings.entitled += Number(entitled) - Number(isEntitled(roll, member))
  roll.set(member, { name, struck: !entitled })
  countAssembly(meeting, now, judgeMandates(assembly, [member]))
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
    case 'rollChanged':
      return changeRoll(meeting, assembly, fact, now)
    case 'mandated': {
      for (const { principal } of fact.ended) assembly.mandates.delete(principal)
      for (const mandate of fact.given) assembly.mandates.set(mandate.principal, mandate)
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
      for (const member of fact.members) poll?.assembly?.electors.add(member)
      return countAssembly(meeting, now, fact.members)
    case 'pollExtended':
      if (poll) moveDeadline(poll, now + fact.endsInMs, fact.isLastCall)
      return
    case 'paperDrawn':
    case 'papersSigned':
    case 'tellerJoined':
    case 'urnOpened':
    case 'urnClosed':
    case 'ballotsCast':
      return applyToBallot(poll, fact, now)
    case 'tieBroken':
      if (meeting.result) meeting.result = { ...meeting.result, outcome: fact.outcome }
  }
}

function moveDeadline(poll: Poll, endsAt: Millis, isLastCall = false): void {
  poll.endsAt = endsAt
  const secret = poll.assembly?.secret
  // More time for a teller's key does not change why the urn was closed.
  if (secret?.phase === 'urn') secret.isLastCall = isLastCall
}
