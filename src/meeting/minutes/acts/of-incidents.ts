// The acts of which an incident tells. Most incidents tell of none, and are only in the full version of the minutes.

import type { Incident, IncidentType, Represented } from '../../incidents/kinds.ts'
import { isSlip } from '../changed-words.ts'
import type { MinutesFacts, MinutesPoll } from '../facts.ts'
import { postalCountIn } from '../postal.ts'
import type { Act, FoundAct, IncidentIds } from './data.ts'
import type { ActKind } from './kinds.ts'
import { endsAlikeUnder } from './same-outcome.ts'
import { isDelegate, pollsSatOut } from './substitutes.ts'

type Of<Type extends IncidentType> = Extract<Incident, { type: Type }>

/** What the store knows about an incident besides its fields. */
export type IncidentSetting = IncidentIds & Pick<Act, 'afterPoll' | 'duringPoll' | 'isBeforeOpening'>

type Meeting = Pick<
  MinutesFacts,
  'items' | 'polls' | 'long' | 'attendance' | 'circumstances' | 'incidents' | 'rollChanges'
>
type Finder<Type extends IncidentType> = (
  incident: Of<Type>,
  facts: Meeting,
  setting: IncidentSetting,
) => FoundAct[]
type Member = Readonly<{ member: number; name: string }>

const plain = (kind: ActKind) => (): Act[] => [{ kind }]

const ofMember =
  (kind: ActKind) =>
  ({ member, name }: Member): Act[] => [{ kind, member, name }]

const replacedBallots = (count: number | null) => (): Act[] => [{ kind: 'replaced', count }]

const pollsWhere = ({ polls }: Meeting, test: (decision: MinutesPoll['decision']) => unknown): number[] =>
  polls.flatMap(({ id, decision }) => (test(decision) ? id : []))

const inElections =
  (kind: ActKind) =>
  (_: unknown, facts: Meeting): Act[] => [
    { kind, polls: pollsWhere(facts, (decision) => decision?.election) },
  ]

export function rightOf(
  { circumstances }: Meeting,
  member: number,
  hasVote: boolean,
): Pick<Act, 'before' | 'after'> {
  const shares = circumstances?.touched?.weights?.[member] ?? '1'
  return hasVote ? { before: null, after: shares } : { before: shares, after: null }
}

const given = ({ member, name }: Member, facts: Meeting): Act[] => [
  { kind: 'given', member, name, ...rightOf(facts, member, true) },
]

const taken = ({ member, name }: Member, facts: Meeting): Act[] => [
  { kind: 'taken', member, name, ...rightOf(facts, member, false) },
]

/** Whoever is removed or struck off can no longer cast the proxies that they hold. `members` begins with the holder. */
const representedIn = ({ members = [], represented = [] }: Represented): Act[] =>
  represented.map((name, n) => ({ kind: 'holderGone', member: members[n + 1] ?? 0, name }))

/** Empty if the delegate was away, and has lost nothing by it. */
function displaced({ member, name, isContested, items }: Of<'substituted'>, facts: Meeting): Act[] {
  const act: Act = { kind: 'displaced', member, name, ...rightOf(facts, member, false) }
  if (isContested) return [act]
  return items ? [{ ...act, items }] : []
}

/** A delegate who was away at the handover loses their vote in the polls for which they are back. */
function passedOver(
  { member, name, isContested }: Of<'substituted'>,
  facts: Meeting,
  { afterPoll }: IncidentSetting,
): Act[] {
  const polls = isContested ? [] : pollsSatOut(facts, member, afterPoll)
  return polls.length > 0
    ? [{ kind: 'displaced', member, name, polls, ...rightOf(facts, member, false) }]
    : []
}

/** A substitute holds proxies only until the delegate is back, so nobody was shut out when those end. */
function proxiesEnded(incident: Of<'substituted'>, facts: Meeting): Act[] {
  const acts = representedIn(incident)
  if (isDelegate(facts, incident.member)) return acts
  return acts.map((act) => ({ ...act, kind: 'proxyEnded', holder: incident.name }))
}

/** Whoever comes in has got back what an officer last took from them, if anything. */
function givenBack(incident: Of<'substituted'>, facts: Meeting): Act[] {
  const { incidents = [] } = facts
  const { substitute: member, substituteName: name } = incident
  const last = incidents
    .slice(0, incidents.indexOf(incident))
    .findLast((one) => (one.type === 'substituted' || one.type === 'rightChanged') && one.member === member)
  if (last?.type !== 'substituted') return last ? given({ member, name }, facts) : []
  return displaced(last, facts).map((loss) => ({ ...loss, kind: 'given', ...rightOf(facts, member, true) }))
}

function relisted(
  { type, since, cause, members, names }: Of<'voteLost' | 'voteGained'>,
  facts: Meeting,
): FoundAct[] {
  const hasVote = type === 'voteGained'
  const loss = since === 'invitation' ? 'taken' : 'excluded'
  return members.map((member, n) => ({
    kind: hasVote ? 'joined' : loss,
    member,
    name: names[n] ?? '',
    ...rightOf(facts, member, hasVote),
    ...(!hasVote && cause !== 'left' && { wasMember: true }),
  }))
}

const hashesIn = (papers: string): string[] => papers.match(/\([0-9a-f]{16}\)/g) ?? []

function changedPart(incident: Of<'changed'>, facts: Meeting): Act[] {
  const { what, before, after } = incident
  if (what === 'title' || what === 'place') return []
  if (what === 'text' || what === 'question' || what === 'explanation')
    return isSlip(incident) ? [] : [{ kind: 'words' }]
  if (what === 'answers') return [{ kind: 'candidates' }]
  if (what === 'order') return inElections('terms')(incident, facts)
  if (what !== 'papers') return [{ kind: 'terms' }]
  // A further paper takes nothing back of what was sent.
  return hashesIn(before).every((hash) => after.includes(hash)) ? [] : [{ kind: 'papers' }]
}

/** Whoever had no vote lost no answer. An officer's rewording in the meeting is an act of its own. */
function lostInAdvance(
  { cause, members }: Of<'advanceLapsed' | 'advanceLeftOut'>,
  _: Meeting,
  setting: IncidentSetting,
): Act[] {
  if (cause === 'voter' || cause === 'noVote') return []
  const isByMeeting = !setting.isBeforeOpening && ['wording', 'title', 'answers', 'lapsed'].includes(cause)
  return members.map((member) => ({ kind: isByMeeting ? 'advanceLapsed' : 'advanceDropped', member }))
}

/** Without a confirmed count, no envelope is missing from it. */
export const countedEnvelopes = ({ long }: Meeting): number =>
  (long && postalCountIn(long))?.envelopes ?? Infinity

/** By then those who count know what the papers say. Only an incident of 0.5.0 lacks `ticked`. */
function removedEnvelopes(
  { added, removed }: Of<'slipsChanged'>,
  facts: Meeting,
  { ticked }: IncidentSetting,
): Act[] {
  const areFewer = ticked === undefined ? removed > added : countedEnvelopes(facts) < ticked
  return removed > 0 && areFewer ? [{ kind: 'envelopesRemoved' }] : []
}

const finders: { readonly [Type in IncidentType]?: Finder<Type> } = {
  // Whoever sees the totals can extend only the vote that they are losing.
  extended: (_, { long }) => (long?.terms.showsTotals ? [{ kind: 'extended' }] : []),
  restored: plain('restored'),
  restoredDraft: plain('restored'),
  restoredMeeting: plain('restored'),
  restoredComing: plain('restored'),
  restoredResult: plain('restored'),
  countedAnyway: plain('held'),
  candidateDecided: plain('held'),

  copied: ({ fate }) => [{ kind: 'copied', fate }],
  changed: changedPart,
  itemChanged: ({ how }) => (how === 'added' ? [{ kind: 'added' }] : []),
  putDiffers: ({ what, ...change }, { polls }, { isOfFloor, isWorded, preparedMajority }) => {
    const poll = polls.find(({ decision }) => decision?.number === change.number)
    if (preparedMajority && poll && endsAlikeUnder(preparedMajority, poll)) return []
    if (isOfFloor || (what === 'words' && isSlip(change))) return []
    return isWorded ? [{ kind: 'worded' }] : [{ kind: what === 'majority' ? 'terms' : what }]
  },
  chairChanged: (_, facts) => [
    {
      kind: 'castingVote',
      polls: pollsWhere(facts, (decision) => decision?.outcome?.tiebreak?.by === 'chair'),
    },
  ],
  runOffChanged: inElections('candidates'),
  runOffRepeated: plain('runOffRepeated'),
  runOffErased: plain('runOffErased'),

  // What candidates do themselves is the ordinary course.
  candidateDropped: plain('candidates'),
  candidateRenamed: plain('candidates'),
  candidateLeft: plain('candidates'),
  nomineeErased: plain('candidates'),
  standsAgain: plain('candidates'),
  leftOff: ({ cause, by }) => (cause === 'removed' || by ? [{ kind: 'candidates' }] : []),
  withdrew: ({ by }) => (by ? [{ kind: 'candidates' }] : []),
  secondersChanged: inElections('terms'),
  proposerChanged: inElections('terms'),

  voteLost: relisted,
  voteGained: relisted,
  added: given,
  putBack: given,
  struck(incident, facts) {
    if (incident.hasOtherEntry) return ofMember('twinStruck')(incident)
    return incident.vote === 'stays' ? ofMember('taken')(incident) : taken(incident, facts)
  },
  rightChanged: (incident, facts) =>
    incident.isEntitled ? given(incident, facts) : [...taken(incident, facts), ...representedIn(incident)],
  substituted: (incident, facts, setting) => [
    ...displaced(incident, facts),
    ...passedOver(incident, facts, setting),
    ...proxiesEnded(incident, facts),
    ...givenBack(incident, facts),
  ],
  removed(incident, { attendance }) {
    const isGuest = attendance.some(({ id, isEntitled }) => id === incident.member && !isEntitled)
    return [...(isGuest ? [] : ofMember('removed')(incident)), ...representedIn(incident)]
  },
  sharesChanged: ({ members }, _, { shares = [] }) =>
    members.map((member, n) => {
      const [before, after] = shares[n] ?? []
      return { kind: 'reweighed', member, ...(before && after && { before, after }) }
    }),
  weightChanged: ({ member, name, before, after }) => [{ kind: 'reweighed', member, name, before, after }],
  listedTwice: plain('listedTwice'),

  proxyException: ({ member, name, holder }) => [{ kind: 'proxyEntered', member, name, holder }],
  proxyRecorded: ({ member, name, holder, how }) => [
    { kind: how === 'ended' ? 'proxyEnded' : 'proxyEntered', member, name, holder },
  ],
  paper: ofMember('paper'),
  paperTakenBack: ofMember('paperTakenBack'),
  enteredVoteDropped: (incident) => (incident.isOfRecount ? [] : ofMember('enteredVoteDropped')(incident)),
  answerReplaced: ofMember('replaced'),
  seenLinkAnswer: ofMember('replaced'),
  sharedLinkAnswer: ofMember('replaced'),
  ballotReplaced: replacedBallots(1),
  seenLinkBallot: replacedBallots(null),
  sharedLinkBallot: replacedBallots(null),
  advanceLapsed: lostInAdvance,
  advanceLeftOut: lostInAdvance,
  advanceChanged: ({ members }) => members.map((member) => ({ kind: 'advanceKept', member })),

  slipsChanged: removedEnvelopes,
  postCounted: ({ enteredBy, by, witness, envelopes, setAside }) => [
    { kind: 'papersCounted', by: enteredBy, confirmedBy: by, count: envelopes, ...(witness && { witness }) },
    ...(setAside > 0 ? [{ kind: 'envelopesClosed', count: setAside } as const] : []),
  ],
}

/** Only an incident that 0.5.0 has stored names its items by their titles alone. */
function scopeOf(
  incident: Incident,
  facts: Meeting,
  { items }: IncidentSetting,
): Pick<Act, 'items' | 'polls'> {
  if ('number' in incident)
    return { polls: pollsWhere(facts, (decision) => decision?.number === incident.number) }
  if ('item' in incident) return { items: [incident.item] }
  if (items) return { items }
  const titles = 'titles' in incident ? incident.titles : 'question' in incident && [incident.question]
  if (!titles || titles[0] === '') return {}
  return {
    items: [
      ...facts.items.flatMap(({ id, title }) => (titles.includes(title) ? id : [])),
      ...facts.polls.flatMap(({ item, question }) => (item && titles.includes(question) ? item : [])),
    ],
  }
}

export function actsOfIncident(incident: Incident, facts: Meeting, setting: IncidentSetting): FoundAct[] {
  const { shares: _, items: __, isWorded: ___, preparedMajority: _prepared, byId, ...when } = setting
  const { by, reason } = incident as Pick<Act, 'by' | 'reason'>
  const find = finders[incident.type] as Finder<IncidentType> | undefined
  const found = find?.(incident, facts, setting) ?? []
  const scope = found.length > 0 && scopeOf(incident, facts, setting)
  return found.map((act) => ({
    ...when,
    ...scope,
    // That would be the time of a ballot.
    ...(act.kind !== 'replaced' && { at: incident.at }),
    ...(by && { by }),
    ...(by && byId !== undefined && (act.by ?? by) === by && { byId }),
    ...(reason && { reason }),
    ...act,
    // Members may have been told of the change in another way, so it gets no box.
    ...('isSinceLinks' in incident && { kind: 'changedSinceLinks' }),
  }))
}
