import { type Happening, kindOf } from '../incidents/kinds.ts'
import type { LongFacts, MinutesFacts, MinutesPoll, Note } from './facts.ts'
import { isWriteUp } from './versions.ts'
import { hasNewFields } from '../parts/ballot/published.ts'
import { hasSharesQuorum, hasThresholds } from '../voting/needed.ts'
import { termKinds, termNames } from '../voting/term-kinds.ts'

type Content = Omit<MinutesFacts, 'format'>

/** Whether a question is counted by terms that the second format does not have. */
function hasNewTerms({ decision }: MinutesPoll): boolean {
  if (!decision) return false
  const { election, majority, census } = decision
  if (election && (hasNewFields(election) || hasThresholds(majority))) return true
  return hasSharesQuorum(majority) || (majority?.leastCast ?? census.class ?? census.presiding) !== undefined
}

/** What a verifier of the second format would misread, or pass over in silence: a test for each such thing. */
const sinceThird: readonly ((facts: Content) => boolean)[] = [
  ({ rules, voteless }) =>
    rules.quorumBase !== undefined || rules.votingAge !== undefined || voteless !== undefined,
  ({ polls }) => polls.some(hasNewTerms),
  ({ convened, details }) => convened !== undefined || details?.register !== undefined,
  ({ polls }) => polls.some(({ annulled, decision }) => annulled ?? decision?.bloc),
  ({ long }) => long !== undefined,
  ({ advanceVoters }) => advanceVoters !== undefined,
]

/** The third format knows an outage only at a closing time, and no reason for counting in spite of it. */
function hasNewIncident({ incidents, until }: LongFacts): boolean {
  return incidents.some((one, n) => {
    if (kindOf(one.type).isDifference || one.type === 'copied') return false
    if (one.type === 'countedAnyway') return one.reason !== undefined
    if (one.type === 'paper') return one.defersEnd === true
    if (kindOf(one.type).keepsFormat) return false
    if (one.type !== 'outage')
      return !['extended', 'added', 'spare', 'abandoned', 'calledOff'].includes(one.type)
    const end = incidents.slice(n).find((later) => later.type === 'extended')?.from ?? until
    return Date.parse(one.until) < Date.parse(end)
  })
}

/** Without tellers, the archive alone proves all but an invalid ranking. */
const needsProofs = ({ long, polls }: Content): boolean =>
  long?.archive?.proofs !== undefined &&
  (long.archive.tellers.length > 0 || polls.some(({ decision }) => decision?.outcome?.unread))

/**
 * The same for a verifier of the third format. A fact that no count depends on, such as a paper's hash, does not belong
 * here: every verifier checks that it is signed and sealed.
 */
const sinceFourth: readonly ((facts: Content) => boolean)[] = [
  ({ body, rules }) => (body ?? rules.memberDays) !== undefined,
  (facts) => hasTermOf(4, facts),
  ({ polls }) =>
    polls.some(({ decision }) => decision?.election?.method === 'borda' || decision?.election?.openTie),
  ({ long, polls }) => long !== undefined && polls.some(({ decision }) => decision?.census.presiding),
  ({ polls }) =>
    polls.some(
      ({ answers, decision }) => decision?.election?.reopen && decision.election.seats >= answers.length,
    ),
  ({ long }) => long !== undefined && hasNewIncident(long),
  needsProofs,
  ({ polls }) => polls.some(({ decision }) => decision?.election?.withdrawn),
  ({ long }) =>
    long?.nominations?.items.some(({ nominees }) => nominees.some((one) => one.proposer ?? one.seconders)) ===
    true,
  ({ long }) => long?.nominations?.items.some(({ emptySeats }) => emptySeats) === true,
  ({ incidents = [] }) => incidents.some((one) => one.type === 'advanceLeftOut' && one.cause !== 'noVote'),
]

/** A verifier of the fourth format would find other successors. */
const hasLaterFacts = (incident?: Happening): boolean =>
  incident?.type === 'passedOver' && (incident.unavailable ?? incident.byRunOff) !== undefined

/** A verifier of the fifth format passes over only winners and the tied, and knows no later round after any other passing. */
function needsSixth(incidents: readonly Happening[]): boolean {
  const passings = incidents.filter((one) => one.type === 'passedOver')
  return (
    passings.some(({ hadNoSeat }) => hadNoSeat) ||
    (passings.some(({ runOff }) => runOff) && passings.some(({ heldIn }) => heldIn !== undefined))
  )
}

/** Whether the hall gave totals in an open vote. A verifier of the fifth format would ask for names. */
export const hasHandsBesideVotes = ({ hall, decision }: MinutesPoll): boolean =>
  hall?.totals !== undefined && decision !== undefined && !decision.manner && decision.mode !== 'secret'

function hasTermOf(format: number, { long }: Content): boolean {
  return termNames.some((name) => termKinds[name].format === format && long?.terms[name])
}

function oldestFormat(facts: Content): MinutesFacts['format'] {
  if (
    facts.polls.some(
      ({ decision }) => decision?.manner === 'declared' || decision?.outcome?.election?.stoodDown,
    )
  )
    return 'plenum-minutes-6'
  if (hasTermOf(6, facts) || needsSixth(facts.long?.incidents ?? [])) return 'plenum-minutes-6'
  if (facts.polls.some(hasHandsBesideVotes)) return 'plenum-minutes-6'
  if (facts.incidents?.some(({ type }) => type === 'proxyException')) return 'plenum-minutes-6'
  if (hasTermOf(5, facts) || facts.long?.incidents.some(hasLaterFacts)) return 'plenum-minutes-5'
  if (sinceFourth.some((isUsed) => isUsed(facts))) return 'plenum-minutes-4'
  return sinceThird.some((isUsed) => isUsed(facts)) ? 'plenum-minutes-3' : 'plenum-minutes-2'
}

/** Gives facts the oldest format that can hold them, so that older verifiers check all that they understand. */
export const withFormat = (facts: Content): MinutesFacts => ({ format: oldestFormat(facts), ...facts })

/** The format of the whole file. Facts keep theirs, as they are signed, when reports are written up later. */
export function fileFormat(
  { format, long }: Pick<MinutesFacts, 'format'> & { long?: { incidents: readonly Happening[] } },
  notes: readonly Pick<Note, 'kind' | 'incident' | 'restated' | 'poll'>[],
): MinutesFacts['format'] {
  // Older verifiers would call these notes damaged.
  if (notes.some(({ restated }) => restated?.some(({ field }) => field === 'wording')))
    return 'plenum-minutes-8'
  if (notes.some(({ restated, poll }) => (restated ?? poll) !== undefined)) return 'plenum-minutes-7'
  const incidents = [...(long?.incidents ?? []), ...notes.flatMap(({ incident }) => incident ?? [])]
  if (format === 'plenum-minutes-6' || needsSixth(incidents)) return 'plenum-minutes-6'
  if (format === 'plenum-minutes-5' || notes.some(({ incident }) => hasLaterFacts(incident)))
    return 'plenum-minutes-5'
  if (format === 'plenum-minutes-4' || notes.some(({ kind }) => kind === 'supplement'))
    return 'plenum-minutes-4'
  return notes.some(isWriteUp) ? 'plenum-minutes-3' : format
}
