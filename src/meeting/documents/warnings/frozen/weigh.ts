// Finds the touched votes of one question, and whether they could have changed it. It never reads `poll.votes`.

import { millionths } from '../../../../counting/shares.ts'
import type { Outcome } from '../../../assembly/data.ts'
import type { Attendee, MinutesFacts, MinutesPoll } from '../../../minutes/facts.ts'
import { type Amount, type Stakes, whatCouldDiffer } from '../../../voting/margin.ts'
import type { Deciding } from '../../../voting/outcome.ts'
import { couldQuorumDiffer } from '../../../voting/quorum-margin.ts'
import { isRanked } from '../../../voting/ranks.ts'
import type { Vote } from '../../minutes/votes.ts'
import { reaching, usesWeights } from './scope.ts'
import type { Touch, TouchKind } from './touch.ts'
import { byMember, headsOf, touchesOf } from './touches.ts'

/** What the touched votes could have changed. It is `unknown` where that cannot be computed. */
export type Doubt = 'result' | 'turnout' | 'quorum' | 'objection' | 'unknown'

/** One member's touches, or one touch of several members. `weight` is null if the facts lack it. */
type Stake = Readonly<{ touches: Touch[]; place: keyof Stakes; isInQuorum: boolean; weight: bigint | null }>

type Decision = NonNullable<MinutesPoll['decision']>

/** These take nothing from a member who was there for the whole vote. */
const endedByPresence: ReadonlySet<TouchKind> = new Set([
  'proxyEntered',
  'proxyEnded',
  'proxyLost',
  'removed',
  'holderGone',
  'uninvited',
  'advanceDropped',
])

const isOfRight = ({ kind }: Touch): boolean => kind === 'given' || kind === 'taken'

const wasThroughout = (attendee: Attendee | undefined, { opened, ended }: MinutesPoll): boolean =>
  attendee?.stays.some(
    ({ came, went, via, undone }) =>
      via === null &&
      !undone &&
      Date.parse(came) <= Date.parse(opened) &&
      (went === null || Date.parse(went) >= Date.parse(ended ?? opened)),
  ) === true

/** In a meeting, a right that was taken and given back before a question is put is as it was. */
function withoutUndone(touches: Touch[], { opened }: MinutesPoll): Touch[] {
  const ofRight = touches.filter(isOfRight)
  const last = ofRight.at(-1)
  const isUndone = last?.at && last.kind !== ofRight[0]?.kind && Date.parse(last.at) < Date.parse(opened)
  return isUndone ? touches.filter((touch) => !isOfRight(touch)) : touches
}

function stakesAt(facts: MinutesFacts, poll: MinutesPoll, { census, barred }: Decision): Stake[] {
  const members = byMember(touchesOf(facts).filter(reaching(facts, poll)))
  if (members.length === 0) return []
  const isLong = facts.long !== undefined
  const touched = new Set(members.map(([first]) => first?.member))
  const electors =
    poll.electors && new Map(poll.electors.filter(({ id }) => touched.has(id)).map((one) => [one.id, one]))
  const attendees = new Map(facts.attendance.map((one) => [one.id, one]))
  const inClass = census.class?.members && new Set(census.class.members)
  const weights = facts.circumstances?.touched?.weights ?? {}
  const withoutVote = new Set([...barred, census.presiding?.name])

  return members.flatMap((all): Stake[] => {
    const { member = NaN, name = '', weight: ofAll } = all[0] ?? {}
    const elector = electors?.get(member)
    const attendee = attendees.get(member)
    const isThere = elector?.holder === null && wasThroughout(attendee, poll)
    const touches = (isLong ? all : withoutUndone(all, poll)).filter(
      ({ kind }) => !isThere || !endedByPresence.has(kind),
    )
    const has = (kind: TouchKind): boolean => touches.some((touch) => touch.kind === kind)
    const right = touches.findLast(isOfRight)
    const isOutside =
      !elector && (withoutVote.has(name) || (!Number.isNaN(member) && inClass?.has(member) === false))
    const isTaken = (right?.kind === 'taken' && !right.isStillCounted) || (isOutside && has('regrouped'))
    if (touches.length === 0 || (isOutside && !isTaken)) return []

    const mayBeElector = elector !== undefined || !electors || Number.isNaN(member)
    const isAbsent = !mayBeElector || (has('uninvited') && (isLong || !elector))
    const place = isTaken && !elector ? 'unlisted' : isAbsent ? 'absent' : 'counted'
    const countsSinceOpening =
      facts.rules.quorum?.at === 'opening' && (attendee !== undefined || has('proxyEntered'))
    const weight = ofAll ?? elector?.weight ?? weights[member] ?? attendee?.weight
    return [
      {
        touches,
        place,
        isInQuorum: place === 'counted' || (place === 'absent' && countsSinceOpening),
        weight: weight === undefined ? null : millionths(weight),
      },
    ]
  })
}

const amountOf = (stakes: readonly Stake[]): Amount => ({
  heads: BigInt(stakes.reduce((all, { touches }) => all + headsOf(touches), 0)),
  shares: stakes.reduce((all, { weight }) => all + (weight ?? 0n), 0n),
})

/** The shares that a member has had beyond their present ones are off the list. */
function sharesTaken({ touches, weight }: Stake): bigint {
  const most = touches.reduce(
    (high, { formerWeight = '0' }) => (millionths(formerWeight) > high ? millionths(formerWeight) : high),
    0n,
  )
  return weight !== null && most > weight ? most - weight : 0n
}

function amountsOf(stakes: readonly Stake[]): Stakes {
  const at = (place: keyof Stakes): Amount => amountOf(stakes.filter((stake) => stake.place === place))
  const { heads, shares } = at('unlisted')
  return {
    counted: at('counted'),
    absent: at('absent'),
    unlisted: { heads, shares: stakes.reduce((all, stake) => all + sharesTaken(stake), shares) },
  }
}

/** Where a winner was passed over, the places after theirs decide too. */
function termsToTry({ poll, passings }: Vote, decision: Decision): Deciding[] {
  const terms = { ...decision, answers: poll.answers }
  const { election } = decision
  if (!election || passings.length === 0) return [terms]
  const passed = passings.map(({ name }) => poll.answers.indexOf(name))
  return [
    terms,
    { ...terms, election: { ...election, withdrawn: [...(election.withdrawn ?? []), ...passed] } },
  ]
}

function doubtOf(
  facts: MinutesFacts,
  vote: Vote,
  decision: Decision,
  outcome: Outcome,
  stakes: readonly Stake[],
): Doubt | null {
  const isUnsized = ({ touches, weight }: Stake): boolean =>
    touches[0]?.count === null || (weight === null && usesWeights(vote.poll))
  const amounts = amountsOf(stakes)
  const turnout = facts.long?.terms.turnout
  const hasTotals = !isRanked(decision.election?.method) && !outcome.tally.includes(null)
  for (const terms of hasTotals ? termsToTry(vote, decision) : []) {
    const doubt = whatCouldDiffer({ terms, outcome, turnout }, amounts)
    if (doubt) return doubt
  }
  const setting = { ...decision, rules: facts.rules, opening: facts.opening }
  const attending = amountOf(stakes.filter(({ isInQuorum }) => isInQuorum))
  if (!facts.long && couldQuorumDiffer(setting, { ...amounts, attending })) return 'quorum'
  return !hasTotals || stakes.some(isUnsized) ? 'unknown' : null
}

/** Whether the votes in advance that gave way to their members' mere attendance could have changed a count. */
export function couldReplacedVotesDecide(facts: MinutesFacts, vote: Vote): boolean {
  const { decision, advance, annulled } = vote.poll
  const outcome = decision?.outcome
  if (!decision || !outcome || annulled || outcome.declared || outcome.assent) return false
  if (!advance?.replaced.length) return false
  if (!decision.manner && facts.rules.advance?.replacedBy !== 'attending') return false
  const weights = new Map(facts.advanceVoters?.map(({ id, weight }) => [id, weight]))
  const stakes = advance.replaced.map((member): Stake => {
    const weight = weights.get(member)
    return {
      touches: [{ kind: 'advanceDropped', member }],
      place: 'absent',
      isInQuorum: false,
      weight: weight === undefined ? null : millionths(weight),
    }
  })
  return doubtOf(facts, vote, decision, outcome, stakes) !== null
}

/** The touches that have kept somebody who came from objecting to an outcome without figures. One objection is enough. */
function silencing({ opened, attendance }: MinutesFacts, stakes: readonly Stake[]): Touch[] {
  const hasCome = (member?: number): boolean => attendance.some(({ id }) => id === member)
  return stakes.flatMap(({ touches, place }) =>
    touches.filter(({ kind, member, at = opened }) =>
      kind === 'taken'
        ? place === 'unlisted' && hasCome(member) && Date.parse(at) > Date.parse(opened)
        : kind === 'removed' || kind === 'holderGone',
    ),
  )
}

/** Null if no touched vote could have changed it. */
export function weigh(facts: MinutesFacts, vote: Vote): { doubt: Doubt; touches: Touch[] } | null {
  const { decision } = vote.poll
  const outcome = decision?.outcome
  if (!decision || !outcome) return null
  const stakes = stakesAt(facts, vote.poll, decision)
  if (outcome.declared || outcome.assent) {
    const touches = silencing(facts, stakes)
    return touches.length > 0 ? { doubt: 'objection', touches } : null
  }
  const doubt = stakes.length > 0 && doubtOf(facts, vote, decision, outcome, stakes)
  return doubt ? { doubt, touches: stakes.flatMap(({ touches }) => touches) } : null
}
