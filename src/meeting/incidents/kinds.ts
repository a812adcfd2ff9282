// Whatever the losing side of a vote could object to is an incident. This table has every kind, and says who learns of it.
// Its sentence is in texts/*/incidents.json, under its type. Pages import this file, so it imports nothing server-only.

import type { IncidentIds } from '../minutes/acts/data.ts'
import { makesUpFor, outagesHold, type Period, type Span } from './outages.ts'

/** `concerned` are the incident's `member` or `members`. `chairs` are the people in charge. */
export type Audience = 'all' | 'voters' | 'concerned' | 'chairs' | 'tellers'

/** Officers see every incident, and so does anyone who reads the minutes, unless it `tellsAnswer`. */
type Kind<Fields> = Readonly<{
  /** Which members find it on the vote's page. */
  shown?: 'all' | 'concerned'
  mailed?: readonly Audience[]
  /** Whether it holds the count. A function gets all incidents of this kind. */
  holds?: true | ((all: readonly Fields[], period: Period) => boolean)
  /** Set for an officer's answer to the holds that came before it. */
  lifts?: true
  /** Set if it says how what opened differs from what was sent. No count depends on it. */
  isDifference?: true
  /** Set if it is about a meeting, and not about its votes in advance. */
  isOfMeeting?: true
  /** Set if it shows how its member's answer was counted. Minutes that name no voters leave it out. */
  tellsAnswer?: true
}>

const kind = <Fields>(entry: Kind<Fields>): Kind<Fields> => entry

/** The name of the officer who acted. */
type By = { by: string }
type Reasoned = By & { reason: string }
type Member = { member: number; name: string }
/** `answer` is the index of the name on the ballot. `revote` says whether those who had voted could still respond. */
type Candidate = {
  item: number
  question: string
  answer: number
  name: string
  revote: 'freely' | 'once' | 'ended'
}
/** So many `votes` of these members, on the items with these titles. */
type Answers = { members: number[]; votes: number; titles: string[] }

/** Set for the holder of proxies. `members` are the holder and those whom they represent. */
export type Represented = { members?: number[]; represented?: string[] }

/** The id that the item has at the opening. One that was removed has none, and nor have incidents from before 0.6.0. */
type OfItem = { item?: number }
type Nomination = { question: string; name: string }
export type LeftOffCause = 'unaccepted' | 'unproposed' | 'unseconded' | 'ineligible' | 'declined' | 'removed'
/** `nominee` and `proposer` are members' ids. `seconders` is their number. */
type LeftOff = { item: number; nominee: number | null; proposer: number | null; seconders: number }

/** What a count cannot know: who can no longer take a seat, and to whom a run-off gives one. Each is set only if it has mattered. */
export type LaterFacts = { unavailable?: string[]; byRunOff?: string[] }
/** Who takes the free seats, who is still tied for one, and whom each lot on the way has picked. */
export type Succession = LaterFacts & {
  successors: string[]
  tied: string[]
  lots: string[]
  /** Who is in a run-off, as nobody has enough votes. */
  runOff?: string[]
  /** The name neither held a seat nor was tied for one. */
  hadNoSeat?: true
}
/** `isHeld`: it would give a held result away, so members learn of it only with that result. */
type Seat = Reasoned & {
  item: number
  question: string
  name: string
  isHeld?: true
  isByCandidate?: true
  /** Plenum takes an officer's entry back or repeats it, to fill the seats afresh. The entry stays in force. */
  isRedone?: true
}
/** Set by the term `oneOffice`: the question of the seat that is held, and its vote if that is another round. */
type OtherOffice = { office?: string; heldIn?: number }
/** What the opening is compared with: an invitation, or the vote of which this is a copy or a run-off. */
export type Since = 'invitation' | 'source'
/** `isSinceLinks`: Plenum has sent no invitation, and compares with the last download of links. */
type PlanChange = OfItem & { since: Since; question: string; isSinceLinks?: true }
export type LossCause = 'left' | 'voteless' | 'terms' | 'uninvited' | 'question'
type Voters = OfItem & {
  since: Since
  cause: LossCause
  question: string
  members: number[]
  names: string[]
}
const toConcerned = { shown: 'concerned', mailed: ['concerned'] } as const
const byOfficer = { mailed: ['concerned'], isOfMeeting: true } as const

/** `from` and `until` are times, and `receivedOn` is a day. No field may tell how somebody voted. */
export const incidentKinds = {
  // The period
  overdue: kind<Span>({ mailed: ['chairs'] }),
  unopened: kind<{ cause: string }>({ shown: 'all', mailed: ['chairs'] }),
  noChair: kind<object>({ shown: 'all', mailed: ['chairs'] }),
  late: kind<Span & { isShort: boolean }>({
    shown: 'all',
    mailed: ['chairs'],
    holds: (all) => all.some(({ isShort }) => isShort),
  }),
  outage: kind<Span>({ shown: 'all', mailed: ['chairs'], holds: outagesHold }),
  extended: kind<Span & By>({ shown: 'all', mailed: ['voters'], lifts: true }),

  // The server and its mail
  restored: kind<Span & { stood: 'running' | 'ended' | 'counting' | 'keyless'; isSecret: boolean }>({
    shown: 'all',
    mailed: ['all', 'chairs'],
    holds: (all) => all.some(({ stood }) => stood !== 'counting'),
  }),
  restoredDraft: kind<Span>({ shown: 'all', mailed: ['chairs'] }),
  restoredMeeting: kind<Span>({ shown: 'all', mailed: ['all', 'chairs'], isOfMeeting: true }),
  urnLost: kind<{ poll: number; question: string }>({ shown: 'all', isOfMeeting: true }),
  restoredComing: kind<Span>({ shown: 'all', mailed: ['all', 'chairs'], isOfMeeting: true }),
  // `gaps` are several short outages within the span.
  providerDown: kind<Span & { provider: string; locksOut: boolean; gaps?: Span[] }>({
    shown: 'all',
    mailed: ['chairs'],
    holds: (all, period) =>
      outagesHold(
        all.filter(({ locksOut }) => locksOut).flatMap((one) => one.gaps ?? [one]),
        period,
      ),
  }),
  signInLimited: kind<{ from: string }>({ shown: 'all', mailed: ['chairs'] }),
  slowInvitations: kind<{ count: number }>({ mailed: ['chairs'] }),
  unsent: kind<{ count: number; until: string }>({ shown: 'all', holds: true }),
  uninvited: kind<{ count: number }>({ shown: 'all' }),

  // What was sent, against what opens
  copied: kind<{ title: string; fate: 'calledOff' | 'decided' | 'open' }>({}),
  changed: kind<PlanChange & { what: string; before: string; after: string }>({
    shown: 'all',
    isDifference: true,
  }),
  itemChanged: kind<PlanChange & { how: 'added' | 'removed' }>({
    shown: 'all',
    isDifference: true,
  }),
  timeMoved: kind<Span & { edge: 'opens' | 'until' }>({ shown: 'all', isDifference: true }),
  candidateDropped: kind<OfItem & Nomination & { since: Since; members: number[] }>({
    shown: 'all',
    mailed: ['concerned'],
    isDifference: true,
  }),
  candidateRenamed: kind<OfItem & Nomination & { former: string; members: number[] }>({
    shown: 'all',
    mailed: ['concerned'],
    isDifference: true,
  }),
  // `members` were in charge before.
  chairChanged: kind<{ since: Since; members: number[]; former: string[]; names: string[] }>({
    shown: 'all',
    mailed: ['concerned'],
    isDifference: true,
  }),
  voteLost: kind<Voters>({ ...toConcerned, isDifference: true }),
  voteGained: kind<Voters>({ isDifference: true }),
  sharesChanged: kind<Voters>({ ...toConcerned, isDifference: true }),
  formsOutdated: kind<object>({ mailed: ['chairs'], isDifference: true }),

  // What is asked
  notice: kind<By & { text: string }>({ shown: 'all', mailed: ['all'] }),
  runOff: kind<{ title: string; until: string }>({}),
  runOffChanged: kind<object>({ shown: 'all', mailed: ['chairs'] }),
  runOffRepeated: kind<{ title: string; fate: 'failed' | 'tied' }>({ shown: 'all' }),
  runOffErased: kind<{ title: string; code: string }>({ shown: 'all' }),
  paperAdded: kind<By & { file: string; sha256: string }>({ shown: 'all', mailed: ['voters'] }),
  commentHidden: kind<Reasoned & { member: number | null; name: string }>({ mailed: ['concerned'] }),

  // Voters and their answers
  added: kind<Member & Reasoned>({ mailed: ['concerned'] }),
  paper: kind<Member & By & { receivedOn: string; defersEnd?: true }>({}),
  paperTakenBack: kind<Member & Reasoned>({ shown: 'concerned', mailed: ['concerned'] }),
  paperVoid: kind<Member & By & { questions: string[] }>({ ...toConcerned, tellsAnswer: true }),
  paperReplaced: kind<Member & { questions: string[] }>({}),
  // These two are mailed to former addresses too, by `watchReplacement`.
  answerReplaced: kind<Member>({ shown: 'concerned' }),
  ballotReplaced: kind<object>({}),
  seenLinkAnswer: kind<Member>({ shown: 'concerned' }),
  seenLinkBallot: kind<object>({}),
  sharedLinkAnswer: kind<Member>({ ...toConcerned }),
  sharedLinkBallot: kind<object>({}),
  // `entries` are the ids of one person on the voting list. `member` is one of them.
  // With `isJoined` an organiser has joined them. Without, an import of 0.5.0 has.
  // It holds no count, as an organiser can cause it, and could then call off a vote that has ended.
  listedTwice: kind<Member & { entries: number[]; isJoined?: true }>({
    shown: 'concerned',
    mailed: ['concerned', 'chairs'],
  }),
  struck: kind<Member & Reasoned & { vote: 'none' | 'leftOut' | 'stays'; hasOtherEntry?: true }>({
    shown: 'concerned',
    mailed: ['concerned'],
  }),
  putBack: kind<Member & Reasoned>({ shown: 'concerned', mailed: ['concerned'] }),
  proxyException: kind<Member & Reasoned & { holder: string }>({ ...toConcerned, isOfMeeting: true }),

  // The officers of a meeting
  removed: kind<Member & By & Represented & { isFinal: boolean }>(byOfficer),
  // Only after a reopening. `members` are those of the elected `names` who are members.
  electionAnnulled: kind<Reasoned & { question: string; names: string[]; members: number[] }>(byOfficer),
  // `number` is that of the question. `isOfRecount`: another officer's entry lacks it, and no check-in was undone.
  enteredVoteDropped: kind<Member & By & { number: number; question?: string; isOfRecount?: true }>(
    byOfficer,
  ),
  enteredVoteChanged: kind<Member & By & { number: number; question: string }>(byOfficer),
  // Only if it has changed the verdict or the quorum of the question `number`.
  takenOut: kind<Member & By & Represented & { number: number; question: string }>(byOfficer),
  letBack: kind<Member & By>(byOfficer),
  // `holder` is the new one, or the last one of a proxy that is ended. Before the opening, the proxy's own mail tells it.
  proxyRecorded: kind<
    Member & By & { holder: string; how: 'entered' | 'moved' | 'ended'; isBeforeOpening?: true }
  >(byOfficer),
  rightChanged: kind<Member & Reasoned & Represented & { isEntitled: boolean }>(byOfficer),
  // `member` is the delegate, and `members` also has the other parties to the proxies that end. `answered` are the
  // titles of the `items` on which the delegate has voted in advance. `isContested`: they were present, or had a proxy.
  substituted: kind<
    Member &
      By &
      Represented & {
        substitute: number
        substituteName: string
        isContested: boolean
        holder?: string
        answered?: string[]
        items?: number[]
      }
  >(byOfficer),
  weightChanged: kind<Member & By & { before: string; after: string }>(byOfficer),
  // `member` is null for a name that was only typed. `declined` is the answer of somebody who was elected.
  candidacyEnded: kind<
    Nomination & By & { item: number; member: number | null; how: 'withdrawn' | 'declined' }
  >(byOfficer),
  // `number` is that of the question. `majority` stands for all terms of the count.
  putDiffers: kind<
    By & {
      number: number
      what: 'words' | 'majority' | 'candidates' | 'voters'
      before: string
      after: string
    }
  >({}),

  // Votes in advance
  advanceLapsed: kind<Answers & { cause: string }>(toConcerned),
  advanceChanged: kind<Answers & { cause: string; rule: string }>(toConcerned),
  advanceRestored: kind<Answers>(toConcerned),
  advanceLeftOut: kind<{ members: number[]; title: string; number: number; question: string; cause: string }>(
    toConcerned,
  ),
  advanceMoved: kind<Span & { members: number[] }>(toConcerned),
  advancePaperRemoved: kind<{ members: number[]; name: string }>(toConcerned),

  // Candidates
  outsiderNominated: kind<Nomination & { backer: string }>({ mailed: ['chairs'] }),
  nominationEntered: kind<
    Nomination & By & { act: string; backer: string; members: number[]; receivedOn?: string; reason?: string }
  >(toConcerned),
  secondTakenBack: kind<Nomination & { backer: string; members: number[] }>(toConcerned),
  secondersChanged: kind<By & { before: number; seconders: number }>({ shown: 'all', mailed: ['all'] }),
  proposerChanged: kind<By & { isNeeded: boolean }>({ shown: 'all', mailed: ['all'] }),
  nominationsMoved: kind<Span & By & { deadline: 'nominating' | 'accepting' }>({ shown: 'all' }),
  electionReworded: kind<By & { former: string; question: string; members: number[] }>(toConcerned),
  leftOff: kind<Nomination & LeftOff & Partial<Reasoned> & { cause: LeftOffCause; members: number[] }>(
    toConcerned,
  ),
  candidateLeft: kind<Nomination & { members?: number[] }>({ shown: 'all', mailed: ['chairs', 'concerned'] }),
  nomineeErased: kind<{ question: string; members: number[] }>({
    shown: 'all',
    mailed: ['chairs', 'concerned'],
  }),
  withdrew: kind<Candidate & Partial<Reasoned>>({ shown: 'all', mailed: ['all'] }),
  candidateActed: kind<By & { hasOther: boolean }>({
    shown: 'all',
    holds: (all) => all.some(({ hasOther }) => hasOther),
  }),
  candidateDecided: kind<By>({ shown: 'all', mailed: ['all'] }),
  standsAgain: kind<Candidate & Reasoned>({ shown: 'all', mailed: ['all'] }),

  // Tellers and keys
  newCode: kind<Member>({ mailed: ['tellers'] }),
  // `members` are the former tellers and the new ones. Without tellers `threshold` is 0.
  newTellers: kind<By & { members: number[]; former: string[]; names: string[]; threshold: number }>({
    mailed: ['concerned'],
  }),
  newSetup: kind<{ code: string }>({ shown: 'all', mailed: ['tellers', 'chairs'] }),
  tellerRefused: kind<Member & { cause: string }>({ mailed: ['tellers', 'chairs'] }),
  tellerStands: kind<Member>({ shown: 'all', mailed: ['chairs'] }),
  spare: kind<Member>({}),
  wrongDecryption: kind<object>({ shown: 'all', mailed: ['tellers', 'chairs'] }),
  decryptionDropped: kind<Member>({ shown: 'all', mailed: ['concerned'] }),

  // The end
  endedEarly: kind<By & { cause: 'allVoted' | 'decided' }>({ shown: 'all' }),
  collecting: kind<{ until: string }>({ shown: 'all', mailed: ['chairs'] }),
  collected: kind<By>({}),
  awaitsPost: kind<object>({ mailed: ['chairs'] }),
  // From then on officers know the postal totals, also if the vote is never counted.
  postEntered: kind<By & { version: number }>({}),
  slipsChanged: kind<Reasoned & { added: number; removed: number }>({}),
  // `by` has confirmed it. `isLinkSeen`: one of the two was in charge, and an organiser has seen their link.
  // `isEncrypted`: the archive has a ballot for each envelope.
  postCounted: kind<
    By & {
      enteredBy: string
      envelopes: number
      setAside: number
      isEncrypted?: true
      isLinkSeen?: true
      witness?: string
    }
  >({}),
  fewBallots: kind<{ ballots: number; least: number }>({ shown: 'all', holds: true }),
  held: kind<object>({ mailed: ['chairs'] }),
  countedAnyway: kind<By & { reason?: string }>({ shown: 'all', lifts: true }),
  abandoned: kind<Reasoned>({ shown: 'all' }),
  calledOff: kind<Reasoned>({ lifts: true }),

  // The result
  counted: kind<{ until: string }>({ mailed: ['chairs'] }),
  postponed: kind<{ until: string }>({ shown: 'all', mailed: ['chairs'] }),
  organiserStands: kind<{ name: string }>({ shown: 'all' }),
  announced: kind<By>({}),
  announcedByClock: kind<object>({}),
  restoredResult: kind<Span>({ shown: 'all', mailed: ['chairs'] }),
  passedOver: kind<Seat & Succession & OtherOffice & { cause: 'declined' | 'ineligible' | 'otherOffice' }>({
    shown: 'all',
    mailed: ['all'],
  }),
  reinstated: kind<Seat & Pick<Succession, 'successors'> & { cause?: 'otherOffice' }>({
    shown: 'all',
    mailed: ['all'],
  }),
  officesUnsettled: kind<object>({ shown: 'all', mailed: ['chairs'] }),
  // A meeting has this one. `code` is the check code of the long vote.
  reported: kind<By & { label: string; title: string; code: string }>({}),
}

export type IncidentType = keyof typeof incidentKinds

/** An incident before it is stored. */
export type Happening = {
  [Type in IncidentType]: { type: Type } & ((typeof incidentKinds)[Type] extends Kind<infer Fields>
    ? Fields
    : never)
}[IncidentType]

/** The `ids` are stored apart, and reach no page. */
export type NewIncident = Happening & { ids?: IncidentIds }

export type Incident = Happening & { at: string }

export const kindOf = (type: IncidentType): Kind<Happening> => incidentKinds[type] as Kind<Happening>

export const typesWhere = (test: (one: Kind<Happening>) => boolean): IncidentType[] =>
  (Object.keys(incidentKinds) as IncidentType[]).filter((type) => test(kindOf(type)))

function lifts(answer: Incident, held: Incident): boolean {
  if (answer.type !== 'extended') return true
  // More time does not answer this one, and the candidate could give it.
  if (held.type === 'candidateActed') return false
  return !('from' in held && 'until' in held) || makesUpFor({ from: answer.at, until: answer.until }, held)
}

/** Those of these voters who are not struck off, or whose secret ballot counts all the same. */
export const countingEntries = (entries: readonly number[], incidents: readonly Incident[]): number[] =>
  entries.filter((entry) => {
    const last = incidents.findLast(
      (one) => (one.type === 'struck' || one.type === 'putBack') && one.member === entry,
    )
    return last?.type !== 'struck' || last.vote === 'stays'
  })

/** Whether this tells of a voter who still has several entries that count. */
export const isStillListedTwice = (incident: Incident, incidents: readonly Incident[]): boolean =>
  incident.type === 'listedTwice' && countingEntries(incident.entries, incidents).length > 1

/** The incidents that keep a vote from being counted until an officer extends it, counts anyway, or calls it off. */
export function holdsAmong(incidents: readonly Incident[], period: Period): Incident[] {
  if (incidents.some(({ type }) => type === 'counted')) return []
  const answers = incidents.flatMap((one, place) => (kindOf(one.type).lifts ? [{ one, place }] : []))
  const unanswered = incidents.filter(
    (held, n) => !answers.some(({ one, place }) => place > n && lifts(one, held)),
  )
  return unanswered.filter(({ type }) => {
    const { holds } = kindOf(type)
    return (
      holds === true ||
      holds?.(
        incidents.filter((one) => one.type === type),
        period,
      )
    )
  })
}
