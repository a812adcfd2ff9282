// What each kind of incident means for a decision: it touches votes, it always stands at decisions, or only the full version has it.

import type { Incident, IncidentType } from '../../../incidents/kinds.ts'
import type { Touch, TouchKind } from './touch.ts'

type Of<Type extends IncidentType> = Extract<Incident, { type: Type }>

/** What always stands at a decision. Its lead is the message `always.LEAD`. */
export type Irregularity = Readonly<{
  lead:
    | 'words'
    | 'papers'
    | 'terms'
    | 'candidates'
    | 'voters'
    | 'listedTwice'
    | 'added'
    | 'castingVote'
    | 'restored'
    | 'held'
    | 'extended'
    | 'runOffRepeated'
    | 'runOffErased'
    | 'countedAlone'
    | 'envelopesRemoved'
  /** Which decisions it concerns. Without any of these it concerns all. */
  title?: string
  item?: number
  number?: number
  only?: 'elections' | 'castingVotes' | 'seenTotals'
  /** The detail is this change, or else the incident's own sentence. A null leaves the lead alone. */
  change?: Readonly<{ before: string; after: string }> | null
}>

type Weight<Type extends IncidentType> =
  | 'full'
  | Readonly<{ touches: (incident: Of<Type>) => Touch[] }>
  | Readonly<{ always: (incident: Of<Type>) => Irregularity | null }>

type OfMember = Readonly<{ member: number; name: string; at: string; by?: string }>

const touchOf = (kind: TouchKind, { member, name, by, at }: OfMember, more: Partial<Touch> = {}): Touch[] => [
  { kind, member, name, at, ...(by && { by }), ...more },
]

const one = (kind: TouchKind) => ({ touches: (incident: OfMember): Touch[] => touchOf(kind, incident) })

/** Whoever is removed or struck off can no longer cast the proxies that they hold. `members` begins with them. */
function withRepresented(
  kind: TouchKind,
  incident: OfMember & { members?: number[]; represented?: string[] },
): Touch[] {
  const { members = [], represented = [] } = incident
  const principals = members
    .slice(1)
    .flatMap((member, n) => touchOf('holderGone', { ...incident, member, name: represented[n] ?? '' }))
  return [...touchOf(kind, incident), ...principals]
}

const several = (kind: TouchKind) => ({
  touches: ({ members, names, item, question }: Of<'voteLost' | 'voteGained'>): Touch[] =>
    members.map((member, n) => ({
      kind,
      member,
      name: names[n] ?? '',
      ...(item ? { items: [item] } : question && { titles: [question] }),
    })),
})

const secretBallots = (count: number | null) => ({
  touches: ({ at }: Incident): Touch[] => [{ kind: 'replaced', count, at }],
})

const everywhere = (lead: Irregularity['lead']) => ({ always: (): Irregularity => ({ lead }) })

const otherCandidates = {
  always: ({ question }: { question: string }): Irregularity => ({ lead: 'candidates', title: question }),
}

/** Since 0.6.0, a difference from what was sent has the id of its item. */
const onItem = ({
  item,
  question,
}: {
  item?: number
  question: string
}): Pick<Irregularity, 'title' | 'item'> => ({
  ...(question && { title: question }),
  ...(item && { item }),
})

const sentCandidates = {
  always: (incident: Of<'candidateDropped' | 'candidateRenamed'>): Irregularity => ({
    lead: 'candidates',
    ...onItem(incident),
  }),
}

/** The incident has each name as "Ada (2 → 3)". */
function reweighed({ members, names }: Of<'sharesChanged'>): Touch[] {
  return members.map((member, n) => {
    const [, name = names[n] ?? '', formerWeight] = /^(.*) \(([\d.]+) → [\d.]+\)$/s.exec(names[n] ?? '') ?? []
    return { kind: 'reweighed', member, name, ...(formerWeight && { formerWeight }) }
  })
}

const hashesIn = (papers: string): string[] => papers.match(/\([0-9a-f]{16}\)/g) ?? []

function changedPart(incident: Of<'changed'>): Irregularity | null {
  const { what, before, after } = incident
  const about = { change: { before, after }, ...onItem(incident) }
  if (what === 'title' || what === 'place') return null
  if (what === 'text' || what === 'question' || what === 'explanation') return { lead: 'words', ...about }
  if (what === 'answers') return { lead: 'candidates', ...about }
  if (what === 'order') return { lead: 'terms', only: 'elections', ...about }
  // Several fields side by side are for the full version.
  const isList = [before, after].some((side) => side.includes('; '))
  if (what !== 'papers') return { lead: 'terms', ...about, ...(isList && { change: null }) }
  // A further paper takes nothing back of what was sent.
  return hashesIn(before).every((hash) => after.includes(hash)) ? null : { lead: 'papers', change: null }
}

const weights: { readonly [Type in IncidentType]: Weight<Type> } = {
  // The period. What holds the count matters once it is counted anyway.
  overdue: 'full',
  unopened: 'full',
  noChair: 'full',
  late: 'full',
  outage: 'full',
  // Whoever sees the totals can extend only the vote that they are losing.
  extended: { always: () => ({ lead: 'extended', only: 'seenTotals', change: null }) },

  // The server and its mail
  restored: everywhere('restored'),
  restoredDraft: everywhere('restored'),
  restoredMeeting: everywhere('restored'),
  restoredComing: everywhere('restored'),
  restoredResult: everywhere('restored'),
  providerDown: 'full',
  signInLimited: 'full',
  slowInvitations: 'full',
  unsent: 'full',
  // Its members are among the sealed touches. Older minutes have only this number: see `olderTouches`.
  uninvited: 'full',

  // What was sent, against what opens
  copied: 'full',
  changed: { always: changedPart },
  itemChanged: {
    always: (incident) =>
      incident.how === 'added' ? { lead: 'added', ...onItem(incident), change: null } : null,
  },
  timeMoved: 'full',
  candidateDropped: sentCandidates,
  candidateRenamed: sentCandidates,
  chairChanged: { always: () => ({ lead: 'castingVote', only: 'castingVotes' }) },
  voteLost: several('taken'),
  voteGained: several('given'),
  sharesChanged: { touches: reweighed },
  formsOutdated: 'full',

  // What is asked
  notice: 'full',
  runOff: 'full',
  runOffChanged: { always: () => ({ lead: 'candidates', only: 'elections' }) },
  runOffRepeated: everywhere('runOffRepeated'),
  runOffErased: everywhere('runOffErased'),
  paperAdded: 'full',
  commentHidden: 'full',

  // Voters and their answers
  added: one('given'),
  paper: one('paper'),
  paperTakenBack: one('paperTakenBack'),
  // It comes with `paper`, and tells how that was counted.
  paperVoid: 'full',
  paperReplaced: 'full',
  answerReplaced: one('replaced'),
  ballotReplaced: secretBallots(1),
  seenLinkAnswer: one('replaced'),
  seenLinkBallot: secretBallots(null),
  sharedLinkAnswer: one('replaced'),
  sharedLinkBallot: secretBallots(null),
  listedTwice: { always: () => ({ lead: 'listedTwice' }) },
  struck: {
    touches: (incident) =>
      touchOf('taken', incident, incident.vote === 'stays' ? { isStillCounted: true } : {}),
  },
  putBack: one('given'),
  proxyException: { touches: (incident) => touchOf('proxyEntered', incident, { holder: incident.holder }) },

  // The officers of a meeting
  removed: { touches: (incident) => withRepresented('removed', incident) },
  enteredVoteDropped: {
    touches: (incident) => touchOf('enteredVoteDropped', incident, { number: incident.number }),
  },
  enteredVoteChanged: 'full',
  letBack: 'full',
  proxyRecorded: {
    touches: (incident) =>
      touchOf(incident.how === 'ended' ? 'proxyEnded' : 'proxyEntered', incident, {
        holder: incident.holder,
      }),
  },
  rightChanged: {
    touches: (incident) =>
      incident.isEntitled ? touchOf('given', incident) : withRepresented('taken', incident),
  },
  weightChanged: { touches: (incident) => touchOf('reweighed', incident, { formerWeight: incident.before }) },
  electionAnnulled: 'full',
  // `putDiffers` tells if the name had been sent.
  candidacyEnded: 'full',
  putDiffers: {
    always: ({ what, number, before, after }) => ({
      lead: what === 'majority' ? 'terms' : what,
      number,
      change: { before, after },
    }),
  },

  // Votes in advance
  advanceLapsed: {
    touches: ({ members, titles, at }) =>
      members.map((member) => ({ kind: 'advanceDropped', member, titles, at })),
  },
  advanceChanged: 'full',
  advanceRestored: 'full',
  advanceLeftOut: {
    touches: ({ members, number }) => members.map((member) => ({ kind: 'advanceDropped', member, number })),
  },
  advanceMoved: 'full',
  advancePaperRemoved: 'full',

  // Candidates. What they do themselves is the ordinary course.
  outsiderNominated: 'full',
  nominationEntered: 'full',
  secondTakenBack: 'full',
  secondersChanged: { always: () => ({ lead: 'terms', only: 'elections' }) },
  proposerChanged: { always: () => ({ lead: 'terms', only: 'elections' }) },
  nominationsMoved: 'full',
  // `changed` tells of it too.
  electionReworded: 'full',
  leftOff: {
    always: ({ cause, by, item }) => (cause === 'removed' || by ? { lead: 'candidates', item } : null),
  },
  candidateLeft: otherCandidates,
  nomineeErased: otherCandidates,
  withdrew: { always: ({ by, item }) => (by ? { lead: 'candidates', item } : null) },
  standsAgain: { always: ({ item }) => ({ lead: 'candidates', item }) },
  candidateActed: 'full',
  candidateDecided: everywhere('held'),

  // Tellers and keys
  newCode: 'full',
  newTellers: 'full',
  newSetup: 'full',
  tellerRefused: 'full',
  tellerStands: 'full',
  spare: 'full',
  wrongDecryption: 'full',
  decryptionDropped: 'full',

  // The end
  collecting: 'full',
  collected: 'full',
  endedEarly: 'full',
  awaitsPost: 'full',
  postEntered: 'full',
  // By then those who count know what the papers say.
  slipsChanged: { always: ({ added, removed }) => (removed > added ? { lead: 'envelopesRemoved' } : null) },
  postCounted: {
    always: ({ enteredBy, by, isLinkSeen }) =>
      enteredBy === by || isLinkSeen ? { lead: 'countedAlone' } : null,
  },
  fewBallots: 'full',
  held: 'full',
  countedAnyway: everywhere('held'),
  abandoned: 'full',
  calledOff: 'full',

  // The result. A decision's own wording has its changed seats.
  counted: 'full',
  postponed: 'full',
  organiserStands: 'full',
  announced: 'full',
  announcedByClock: 'full',
  passedOver: 'full',
  reinstated: 'full',
  officesUnsettled: 'full',
  reported: 'full',
}

/** Minutes from a later release may have a kind that is unknown here. */
const weightOf = ({ type }: Incident): Weight<IncidentType> =>
  (weights[type] as Weight<IncidentType> | undefined) ?? 'full'

export function touchesIn(incident: Incident): Touch[] {
  const weight = weightOf(incident)
  return weight !== 'full' && 'touches' in weight ? weight.touches(incident) : []
}

export function irregularityIn(incident: Incident): Irregularity | null {
  const weight = weightOf(incident)
  return weight !== 'full' && 'always' in weight ? weight.always(incident) : null
}
