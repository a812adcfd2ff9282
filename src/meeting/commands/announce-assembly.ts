import type { Assembly } from '../model/assembly.ts'
import type { MemberId } from '../model/member.ts'
import type { Paper } from '../model/secret.ts'
import type { Member, Telling } from '../model/telling.ts'
import { isInAssembly, type Meeting } from '../model/view.ts'
import {
  assemblyFrame,
  countersignFrame,
  mandatesFrame,
  paperFrame,
  pollEndFrame,
  votesFrame,
} from './protocol.ts'
import { unsignedFor } from '../parts/ballot/frames.ts'
import { isWhole } from '../parts/ballot/state.ts'
import type { AssemblyFact, BallotFact, Fact } from '../model/facts.ts'
import { assemblyData, mandatesIn, votesIn } from '../assembly/frames.ts'
import type { WallAt } from '../model/part.ts'
import { packParts } from '../assembly/parts.ts'
import { tellBooth, visitFrame } from './booth.ts'
import { greeterOfParts, tellOne, tellParts } from './tell-parts.ts'
import { questionOf } from '../model/poll.ts'
import { boundTo } from '../voting/ledger.ts'

/** Sends these members, by default all attendees, their votes in the current question. */
function tellVotes(meeting: Meeting, members: Iterable<MemberId> = meeting.attendees.keys()): Telling[] {
  const question = questionOf(meeting.poll)
  if (!question) return []
  const votesOf = votesIn(meeting, question)
  return Array.from(new Set(members)).flatMap((member) =>
    tellOne(meeting, member, () => votesFrame(votesOf(member))),
  )
}

/** Sends these members the mandates that they gave or hold. Chairs get all mandates. */
function tellMandates(meeting: Meeting, members: Iterable<MemberId>): Telling[] {
  const { attendees } = meeting
  const mandatesOf = mandatesIn(meeting)
  let all: Buffer | undefined
  return Array.from(new Set(members)).flatMap((member) =>
    tellOne(meeting, member, () =>
      attendees.get(member)?.admin
        ? (all ??= mandatesFrame(mandatesOf('all')))
        : mandatesFrame(mandatesOf(member)),
    ),
  )
}

/**
 * Returns the extra frames that a fact causes for `plenum.v1` clients in an assembly. A null fact means that the
 * meeting was reloaded, so anything may have changed.
 */
export function tellAssembly(meeting: Meeting, fact: Fact | null, wallAt: WallAt): Telling[] {
  return [...tellRules(meeting, fact), ...tellParts(meeting, fact, wallAt), ...tellBooth(meeting, fact)]
}

function tellRules(meeting: Meeting, fact: Fact | null): Telling[] {
  const { assembly, attendees } = meeting
  if (!assembly) return []
  if (!fact)
    return [
      ...tellMandates(meeting, attendees.keys()),
      ...tellVotes(meeting),
      ...tellSigners(meeting),
      ...papersIn(meeting).flatMap((paper) => tellPaper(meeting, paper)),
    ]
  /** The holders of these members' votes: which votes they may cast depends on who is present. */
  const holdersOf = (members: readonly MemberId[]): MemberId[] =>
    members.flatMap((member) => assembly.mandates.get(member)?.holder ?? [])
  if (fact.type === 'assembly') return tellFact(meeting, assembly, fact.fact)
  if (fact.type === 'pollOpened') return tellVotes(meeting)
  if (fact.type === 'part' && fact.part === 'hall') {
    const moved = fact.fact.type === 'checkedIn' ? [fact.fact.member] : fact.fact.added
    const sums: Telling[] = fact.fact.type === 'checkedIn' ? [] : [{ type: 'sums', of: 'poll', soon: false }]
    // The booth may have asked for a paper just before its voter was checked in otherwise, and now back.
    const toBooth = fact.fact.type === 'checkedIn' && fact.fact.way === 'booth'
    const papers = toBooth ? papersIn(meeting).filter(({ by }) => moved.includes(by)) : []
    return [
      ...tellVotes(meeting, [...moved, ...holdersOf(moved)]),
      ...papers.flatMap((paper) => tellPaper(meeting, paper)),
      ...sums,
    ]
  }
  if (fact.type === 'part' && fact.part === 'sittings' && fact.fact.type === 'back')
    return tellVotes(meeting, [fact.fact.member, ...holdersOf([fact.fact.member])])
  if (fact.type === 'voted') {
    const concerned = fact.votes.flatMap(({ member, by = member }) => [member, by])
    return tellVotes(meeting, concerned)
  }
  if (fact.type !== 'joined' && fact.type !== 'departed' && fact.type !== 'attendeesChanged') return []
  const members = fact.people.map((one) => ('member' in one ? one.member : one.id))
  if (fact.type !== 'attendeesChanged') return tellVotes(meeting, holdersOf(members))
  return [...tellMandates(meeting, members), ...tellVotes(meeting, [...members, ...holdersOf(members)])]
}

const papersIn = ({ poll }: Meeting): Paper[] => Array.from(poll?.secret?.papers.values() ?? [])

const frameOfPaper = ({ poll }: Meeting, { member, signed, more, countersigned }: Paper): Buffer =>
  paperFrame({
    ...{ poll: poll?.id ?? 0, for: member, signed },
    ...(more && { more: more.map(({ signed }) => signed) }),
    ...(countersigned && { countersigned: countersigned.map(({ signed }) => signed ?? '') }),
  })

const isForBooth = ({ assembly }: Meeting, { by }: Paper): boolean => assembly?.parts.hall.get(by) === 'booth'

/** Sends a paper to the member who drew it, or to the booth too, once it has all required signatures. */
function tellPaper(meeting: Meeting, paper: Paper): Telling[] {
  if (!isWhole(paper)) return []
  const frame = (): Buffer => frameOfPaper(meeting, paper)
  const told = tellOne(meeting, paper.by, frame)
  return isForBooth(meeting, paper) ? [...told, { type: 'all', to: 'booth', stock: null, v1: frame() }] : told
}

/** Returns what the booth gets after a screen's initial frames. */
export function greetBooth(meeting: Meeting): Buffer[] {
  if (!isInAssembly(meeting)) return []
  const papers = papersIn(meeting).filter((paper) => isWhole(paper) && isForBooth(meeting, paper))
  return [visitFrame(meeting), ...papers.map((paper) => frameOfPaper(meeting, paper))]
}

/** Sends countersigning tellers their unsigned papers. `only` restricts this to the papers of these members. */
function tellSigners(meeting: Meeting, only?: readonly MemberId[]): Telling[] {
  const unsignedOf = unsignedFor(meeting, only)
  return (meeting.poll?.signers ?? []).flatMap(({ member }) => {
    const data = unsignedOf(member)
    return data ? tellOne(meeting, member, () => countersignFrame(data)) : []
  })
}

/** Returns the frames for a fact about a secret vote. */
function tellBallot(meeting: Meeting, fact: BallotFact): Telling[] {
  switch (fact.type) {
    case 'paperDrawn': {
      const { member, by } = fact.paper
      return [
        ...tellPaper(meeting, fact.paper),
        ...tellSigners(meeting, [member]),
        ...tellVotes(meeting, [member, by]),
        { type: 'sums', of: 'poll', soon: true },
      ]
    }
    case 'papersSigned': {
      const { papers } = meeting.poll?.secret ?? {}
      const signed = fact.papers.flatMap(({ member }) => papers?.get(member) ?? [])
      return [
        ...signed.flatMap((paper) => tellPaper(meeting, paper)),
        { type: 'sums', of: 'poll', soon: true },
      ]
    }
    case 'ballotsCast':
      return [{ type: 'sums', of: 'poll', soon: true }]
    case 'tellerJoined':
    case 'urnClosed':
    case 'urnOpened':
      return [{ type: 'sums', of: 'poll', soon: false }]
  }
}

function tellFact(meeting: Meeting, assembly: Assembly, fact: AssemblyFact): Telling[] {
  const { result, attendees } = meeting
  switch (fact.type) {
    case 'counted': {
      const data = assemblyData(assembly)
      if (!data) return []
      return [{ type: 'all', to: 'everyone', stock: null, v1: assemblyFrame(data), newestOf: 'assembly' }]
    }
    case 'mandated': {
      // Holders, who may have many mandates, and chairs are updated by `mandatesTold`.
      const changed = [...fact.given, ...fact.ended]
      const principals = changed.map(({ principal }) => principal)
      const holders = changed.map(({ holder }) => holder)
      return [
        ...tellMandates(
          meeting,
          principals.filter((member) => !attendees.get(member)?.admin),
        ),
        ...tellVotes(meeting, [...principals, ...holders]),
      ]
    }
    case 'mandatesTold': {
      const admins = Array.from(attendees.values()).flatMap(({ id, admin }) => (admin ? [id] : []))
      return tellMandates(meeting, [...fact.holders, ...admins])
    }
    case 'electorsJoined':
      return [
        ...tellVotes(
          meeting,
          fact.members.flatMap((member) => [member, assembly.mandates.get(member)?.holder ?? member]),
        ),
        { type: 'sums', of: 'poll', soon: true },
      ]
    case 'paperDrawn':
    case 'papersSigned':
    case 'ballotsCast':
    case 'tellerJoined':
    case 'urnClosed':
    case 'urnOpened':
      return tellBallot(meeting, fact)
    case 'pollExtended':
      return [{ type: 'sums', of: 'poll', soon: false }]
    case 'annulled':
    case 'tieBroken':
      return result && (fact.type === 'tieBroken' || fact.poll === result.id)
        ? [{ type: 'all', to: 'everyone', stock: null, v1: pollEndFrame(result) }]
        : []
    // Attendees who joined before the roll was read have not been sent their mandates.
    case 'rollRead': {
      const given = Array.from(assembly?.mandates.values() ?? [])
      return given.length === 0
        ? []
        : tellMandates(
            meeting,
            given.flatMap(({ principal, holder }) => [principal, holder]),
          )
    }
    case 'attendanceFound':
    case 'timeUp':
    case 'rulesSet':
    case 'advanceRead':
    case 'adminsRead':
    case 'unopened':
    case 'rollChanged':
    case 'quorumRecorded':
      return []
  }
}

/** An age differs by a little each time that it is read. Clients see only whether the meeting is adjourned. */
function withoutAges(key: string, value: unknown): unknown {
  if (key === 'adjournedAgoMs') return value !== null
  return key.endsWith('AgoMs') ? undefined : value
}

/** Serializes the assembly's visible state, apart from votes. */
export const pictureOfAssembly = (meeting: Meeting): Buffer =>
  Buffer.concat([
    mandatesFrame(mandatesIn(meeting)('all')),
    Buffer.from(JSON.stringify(meeting.assembly ? packParts(meeting.assembly.parts, 0) : null, withoutAges)),
  ])

/** Returns a screen's initial assembly frames, which contain no names. */
export function greetScreenInAssembly(meeting: Meeting, wallAt: WallAt, wantsChanges?: boolean): Buffer[] {
  const data = meeting.assembly && assemblyData(meeting.assembly)
  return [...(data ? [assemblyFrame(data)] : []), ...greeterOfParts(meeting, wallAt)(null, wantsChanges)]
}

/** Returns a builder of a joining member's assembly frames: those after `welcome`, and those after the poll. */
export function greeterInAssembly(
  meeting: Meeting,
  wallAt: WallAt,
): (
  member: MemberId,
  format: Member['format'],
  wantsChanges?: boolean,
) => { before: Buffer[]; after: Buffer[] } {
  const { assembly, attendees, poll } = meeting
  const data = assembly && assemblyData(assembly)
  if (!assembly) return () => ({ before: [], after: [] })
  const mandatesOf = mandatesIn(meeting)
  const greetOfParts = greeterOfParts(meeting, wallAt)
  const question = questionOf(poll)
  const votesOf = question && votesIn(meeting, question)
  const unsignedOf = poll?.signers && unsignedFor(meeting)
  const papers = poll?.secret?.papers
  const drawnBy = (member: MemberId): Paper[] =>
    poll && papers ? boundTo(poll.ledger, member).flatMap((of) => papers.get(of) ?? []) : []
  return (member, format, wantsChanges) => {
    if (format === 'stock') return { before: [], after: [] }
    const unsigned = unsignedOf?.(member)
    return {
      before: [
        ...(data ? [assemblyFrame(data)] : []),
        mandatesFrame(mandatesOf(attendees.get(member)?.admin ? 'all' : member)),
        ...greetOfParts(member, wantsChanges),
      ],
      after: [
        ...(votesOf ? [votesFrame(votesOf(member))] : []),
        ...(unsigned ? [countersignFrame(unsigned)] : []),
        // The page may have been away when its papers were sent.
        ...drawnBy(member)
          .filter(isWhole)
          .map((paper) => frameOfPaper(meeting, paper)),
      ],
    }
  }
}
