// What acts have done to one question: whose vote differs by them, and where it stood at the count. It reads no answer.

import { millionths } from '../../../counting/shares.ts'
import { allClausesOf } from '../../parts/agenda/standing/relations.ts'
import { ancestorsOf } from '../../parts/agenda/tree.ts'
import type { Stakes } from '../../voting/margin.ts'
import { needsWeights } from '../../voting/needed.ts'
import type { Attendee, MinutesFacts, MinutesPoll } from '../facts.ts'
import type { FoundAct } from './data.ts'
import { type ActKind, isOfClass } from './kinds.ts'

/** `bars` has the ids of those who were barred from each poll. The minutes have only their names. */
export type WeighedFacts = Omit<MinutesFacts, 'format'> & { bars: ReadonlyMap<number, readonly number[]> }

/** The acts on one member's vote, or one act on `heads` votes. A size that is unknown is null. */
export type Effect = Readonly<{
  acts: FoundAct[]
  place: keyof Stakes
  isInQuorum: boolean
  heads: number | null
  shares: bigint | null
}>

export const usesWeights = ({ decision }: MinutesPoll): boolean =>
  decision !== undefined && (needsWeights(decision) || decision.census.shares?.quorum !== undefined)

/** The items whose words a poll puts, and those above them. An amendment is no part of its motion. */
function itemsPutBy({ items }: WeighedFacts, { item, decision }: MinutesPoll): number[] {
  const own = items.filter(({ id }) => id === item || decision?.items?.includes(id))
  const hasClauses = decision?.purpose === 'motion' && !decision.items
  return own
    .flatMap((one) => [
      one,
      ...(one.kind === 'amendment' ? [] : ancestorsOf(items, one)),
      ...(hasClauses ? allClausesOf(items, one) : []),
    ])
    .map(({ id }) => id)
}

const ofLinks: ReadonlySet<ActKind> = new Set(['readdressed', 'accountChanged', 'linksExported', 'replaced'])
const unsent: readonly ActKind[] = ['uninvited', 'notReinvited']
const lostInAdvance: ReadonlySet<ActKind> = new Set(['advanceDropped', 'advanceLapsed'])

/** Whether an act concerns this poll, and came in time for it. */
export function reaching(facts: WeighedFacts, poll: MinutesPoll): (act: FoundAct) => boolean {
  const { id, decision, advance, hall, electors } = poll
  const ownItems = decision?.purpose === 'side' ? [] : itemsPutBy(facts, poll)
  const inAdvance = new Set<number | undefined>(advance && [...advance.voters, ...advance.lapsed])
  const isAllInHall =
    Boolean(decision?.manner) || (hall !== undefined && hall.voters.length === electors?.length)
  // A link can also give a proxy.
  const usesLinks =
    !isAllInHall || inAdvance.size > 0 || facts.mandates.some(({ source }) => source === 'self')
  return ({ kind, member, items, polls, afterPoll = 0 }) => {
    if (polls?.includes(id) === false || items?.some((item) => ownItems.includes(item)) === false)
      return false
    if (isOfClass(kind, 'irregular')) return true
    if (afterPoll >= id && !polls) return false
    if (ofLinks.has(kind)) return usesLinks
    if (lostInAdvance.has(kind)) return !inAdvance.has(member)
    if (kind === 'advanceKept' || (kind === 'paper' && !facts.long)) return inAdvance.has(member)
    return kind !== 'reweighed' || usesWeights(poll)
  }
}

/** These take nothing from a member who was there for the whole vote. */
const endedByPresence: ReadonlySet<ActKind> = new Set([
  'proxyEntered',
  'proxyEnded',
  'proxyLost',
  ...unsent,
  ...lostInAdvance,
])

const wasThroughout = (attendee: Attendee | undefined, { opened, ended }: MinutesPoll): boolean =>
  attendee?.stays.some(
    ({ came, went, via, undone }) =>
      via === null &&
      !undone &&
      Date.parse(came) <= Date.parse(opened) &&
      (went === null || Date.parse(went) >= Date.parse(ended ?? opened)),
  ) === true

/** Whether one officer has entered a member's only proxies, and taken them back, all before the opening. */
function isMistypedProxy(acts: readonly FoundAct[], { mandates }: WeighedFacts): boolean {
  const [first] = acts
  return (
    first?.kind === 'proxyEntered' &&
    acts.at(-1)?.kind === 'proxyEnded' &&
    acts.every(({ byId, isBeforeOpening }) => isBeforeOpening && byId === first.byId) &&
    mandates.every(({ principalId, source }) => principalId !== first.member || source === 'chair')
  )
}

/** One member's acts, less those that had changed nothing by the time that the question was put. */
function withEffect(
  acts: FoundAct[],
  facts: WeighedFacts,
  poll: MinutesPoll,
  { isElector, isThere }: Record<'isElector' | 'isThere', boolean>,
): FoundAct[] {
  const wasBefore = ({ duringPoll, isBeforeOpening }: FoundAct): boolean =>
    facts.long ? isBeforeOpening === true : duringPoll !== poll.id
  const ofRight = acts.filter((act) => act.after !== undefined && wasBefore(act))
  const isAsBefore = ofRight.length > 1 && ofRight[0]?.before === ofRight.at(-1)?.after
  const firstLoss = acts.find(({ kind }) => lostInAdvance.has(kind))
  const wasEntered = acts.some(({ kind }) => kind === 'enteredVoteDropped')
  const ofProxy = acts.filter((act) => act.holder !== undefined && wasBefore(act))
  const inQuorum = facts.rules.quorum?.at === 'opening' && ofProxy.findLast((act) => act.isBeforeOpening)
  const replacedProxies = isMistypedProxy(ofProxy, facts)
    ? ofProxy
    : ofProxy.slice(0, -1).filter((act) => act !== inQuorum)
  return acts.filter((act) => {
    if (replacedProxies.includes(act)) return false
    if (isAsBefore && ofRight.includes(act)) return false
    // Whoever could vote all the same was let back in.
    if (act.kind === 'removed' || act.kind === 'holderGone') return !isElector || !wasBefore(act)
    if (isThere && endedByPresence.has(act.kind)) return false
    return lostInAdvance.has(act.kind) ? act === firstLoss : act.kind !== 'checkInUndone' || !wasEntered
  })
}

function effectOfUnnamed(act: FoundAct): Effect {
  const { kind, after, change, count = change?.votes ?? null, weight } = act
  const isAbsent = unsent.includes(kind) || kind === 'ticksTakenBack' || kind === 'advanceLapsed'
  const place = after === null ? 'unlisted' : isAbsent ? 'absent' : 'counted'
  const shares = weight === undefined ? null : millionths(weight)
  return { acts: [act], place, isInQuorum: place === 'counted' && !change, heads: count, shares }
}

/** `acts` are those that reach the poll, the oldest first. */
export function effectsOn(facts: WeighedFacts, poll: MinutesPoll, acts: readonly FoundAct[]): Effect[] {
  const byMember = new Map<number, FoundAct[]>()
  for (const act of acts)
    if (act.member !== undefined && !byMember.get(act.member)?.push(act)) byMember.set(act.member, [act])
  const concerned = <One extends { id: number }>(all: readonly One[] = []): Map<number, One> =>
    new Map(all.filter(({ id }) => byMember.has(id)).map((one) => [one.id, one]))
  const electors = concerned(poll.electors)
  const attendees = concerned(facts.attendance)
  const { census } = poll.decision ?? {}
  const barred = new Set(facts.bars.get(poll.id))
  const inClass = census?.class && new Set(census.class.members)

  const named = [...byMember].flatMap(([member, all]): Effect[] => {
    const elector = electors.get(member)
    const attendee = attendees.get(member)
    const own = withEffect(all, facts, poll, {
      isElector: elector !== undefined,
      isThere: elector?.holder === null && wasThroughout(attendee, poll),
    })
    const has = (kind: ActKind): boolean => own.some((act) => act.kind === kind)
    const isBarred = barred.has(member) || census?.presiding?.member === member
    const isOutside = !elector && (isBarred || inClass?.has(member) === false)
    const hasLostVote =
      own.findLast(({ after }) => after !== undefined)?.after === null || (isOutside && has('regrouped'))
    if (own.length === 0 || (isOutside && !hasLostVote) || (barred.has(member) && has('displaced'))) return []

    const hasMissed = has('missedWhileGone') || has('holderMissedWhileGone')
    const isAbsent = facts.long ? unsent.some(has) && !has('paper') : !elector || hasMissed
    // The vote of a displaced delegate is in the count, and their substitute has decided it.
    const ifLost = has('displaced') ? 'counted' : 'unlisted'
    const place = hasLostVote && !elector ? ifLost : isAbsent ? 'absent' : 'counted'
    const countsSinceOpening =
      facts.rules.quorum?.at === 'opening' && (attendee !== undefined || has('proxyEntered'))
    const weight = elector?.weight ?? facts.circumstances?.touched?.weights?.[member] ?? attendee?.weight
    return [
      {
        acts: own,
        place,
        isInQuorum:
          place === 'counted' ||
          (hasMissed && elector !== undefined) ||
          (place === 'absent' && countsSinceOpening),
        heads: 1,
        shares: weight === undefined ? null : millionths(weight),
      },
    ]
  })
  return [...named, ...acts.filter(({ member }) => member === undefined).map(effectOfUnnamed)]
}
