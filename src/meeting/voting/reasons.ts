// Why a question came out as it did. Pages, mails and minutes all take this from here, so it imports nothing server-only.

import type { Reason } from './reason-words.ts'
import type { Election, Majority, Outcome, Role } from '../assembly/data.ts'
import type { ThresholdResult } from './data.ts'
import { namesOn } from './marks.ts'
import { lacksTurnout } from './verdict.ts'
import { declaredReason } from './declaration.ts'
import { isByPoints, isRanked } from './ranks.ts'
import { type Passing, passingReasons } from './seats.ts'
import { crossedReasons } from './answer-roles.ts'

type Asked = Readonly<{
  kind?: string | undefined
  answers: readonly string[]
  roles?: readonly Role[] | null | undefined
  election?: Election | undefined
  /** The winners who were passed over after the count. */
  passings?: readonly Passing[] | undefined
  /** Set once a run-off has been held for its empty seats. */
  hasRunOff?: boolean | undefined
  /** Set if nobody has said which majority it needs, as nobody was against. */
  wasMajorityMoot?: boolean | undefined
  /** Who is still to decide a tie. It is left out once nobody can. */
  awaited?: Majority['tie'] | undefined
}>

const when = (isSo: boolean | undefined, reason: Reason): Reason[] => (isSo ? [reason] : [])

const namesAt = ({ answers }: Asked, indexes: readonly number[]): string[] =>
  indexes.map((n) => answers[n] ?? '')

export const thresholdReason = ({ by, yes, of, reach, limit, met }: ThresholdResult): Reason => ({
  type: 'threshold',
  values: { by, reach, met: String(met) },
  decimals: { yes, of, limit },
})

export function reasonsFor(asked: Asked, outcome: Outcome): Reason[] {
  if (outcome.assent) return []
  if (outcome.declared) return [declaredReason(outcome.declared), ...seatReasons(asked, outcome)]
  const explain = outcome.election ? electionReasons : majorityReasons
  const elected = namesAt(asked, outcome.election?.elected ?? [])
  if (asked.passings?.length)
    return [
      { type: 'firstCount', values: { n: elected.length }, names: elected },
      ...reasonsFor({ ...asked, passings: [] }, outcome).filter(
        ({ type }) => type !== 'empty' && type !== 'runOff',
      ),
      ...passingReasons(asked.passings),
    ]
  return [
    ...crossedReasons(asked),
    ...(lacksTurnout(outcome) ? quorumReasons(outcome) : explain(asked, outcome)),
    ...seatReasons(asked, outcome),
  ]
}

function quorumReasons({ leastCast: heads, leastShares: shares }: Outcome): Reason[] {
  const reasons: Reason[] = []
  if (heads?.met === false)
    reasons.push({ type: 'fewVoters', values: { cast: heads.cast, needed: heads.needed } })
  if (shares?.met === false)
    reasons.push({ type: 'fewShares', decimals: { cast: shares.cast, needed: shares.needed } })
  return reasons
}

function majorityReasons(asked: Asked, outcome: Outcome): Reason[] {
  const { base, of, needed, minimum, thresholds, tied } = outcome
  if (asked.wasMajorityMoot && !thresholds) return []
  if (of === 0 && !thresholds) return [{ type: 'nobodyVoted' }]
  const counted = base === 'decided' && asked.kind !== 'motion' ? 'cast' : (base ?? '')
  return [
    ...(thresholds?.map(thresholdReason) ??
      when(base !== null && !tied, { type: 'needed', values: { n: needed, of, base: counted } })),
    ...when(minimum !== null, { type: 'minimum', values: { n: minimum?.needed ?? 0 } }),
    ...tieReasons(asked, outcome),
  ]
}

function tieReasons(asked: Asked, { tiebreak, carried, yes, no, needed, shares, tally }: Outcome): Reason[] {
  if (tiebreak)
    return [
      { type: 'tiebreak', values: { by: tiebreak.by, name: tiebreak.name } },
      ...(tiebreak.enteredBy
        ? [{ type: 'tiebreak.entered', values: { name: tiebreak.enteredBy } } as const]
        : []),
    ]
  if (carried) return []
  if (carried === null && asked.awaited) return [{ type: asked.awaited === 'lot' ? 'tie.lot' : 'tie.chair' }]
  if (carried === null) return [{ type: 'tie.unbroken' }]
  if (asked.kind === 'motion') return when(yes > 0 && yes === no && needed === yes + 1, { type: 'tie.fails' })
  const votes = (shares?.tally ?? tally).map(Number)
  const names = asked.answers.filter((_, n) => votes[n] !== 0 && votes[n] === Math.max(...votes))
  return when(names.length > 1, { type: 'tie.answers', names })
}

function electionReasons(asked: Asked, { election, tied, base, of, blank }: Outcome): Reason[] {
  if (!election) return []
  const { elected, drawn, runOff, ranked, counts, thresholds, stoodDown = [] } = election
  if (of === blank) return [{ type: 'nobodyVoted' }]
  const equal = asked.hasRunOff ? 'equalAtFirst' : 'equal'
  if (ranked) {
    const lots = ranked.settled
      .filter(({ by }) => by === 'lot')
      .map((tie): Reason => ({
        type: 'ranked.lot',
        values: { pick: tie.for },
        names: namesAt(asked, [tie.picked]),
      }))
    if (!ranked.tie) return lots
    const { method, openTie } = asked.election ?? {}
    const type = isByPoints(method) ? equal : (`ranked.tie.${openTie ? 'open' : ranked.tie.for}` as const)
    return [...lots, { type, names: namesAt(asked, ranked.tie.among) }]
  }
  const losers = [...namesOn(asked).keys()].filter(
    (n) => !elected.includes(n) && !asked.election?.withdrawn?.includes(n),
  )
  const bars = new Set(losers.flatMap((n) => counts[n]?.needed ?? []))
  const needed = base && !thresholds && bars.size === 1 && !election.reopened ? Math.max(...bars) : 0
  const isShort = !tied && losers.length > 0 && elected.length < (asked.election?.seats ?? 0)
  return [
    ...when(isShort, { type: 'short', values: { needed }, names: namesAt(asked, losers) }),
    ...when(stoodDown.length > 0, { type: 'stoodDown', names: namesAt(asked, stoodDown) }),
    ...when(drawn.length > 0, { type: 'byLot', names: namesAt(asked, drawn) }),
    ...when(runOff.length > 0, { type: tied ? equal : 'runOff', names: namesAt(asked, runOff) }),
  ]
}

function seatReasons(asked: Asked, { election }: Outcome): Reason[] {
  if (!asked.election || !election || (election.ranked?.tie && asked.awaited)) return []
  const { seats, method, withdrawn = [] } = asked.election
  const [standing, empty] = [namesOn(asked).length, seats - election.elected.length]
  return [
    ...when(standing < seats, { type: 'fewNames', values: { n: standing, seats } }),
    ...when(withdrawn.length > 0, {
      type: 'passedOver',
      values: { method: isRanked(method) && !isByPoints(method) ? 'ranked' : method },
      names: namesAt(asked, withdrawn),
    }),
    ...when(empty > 0 && !asked.hasRunOff, { type: 'empty', values: { n: empty } }),
    ...when(election.reopened, { type: 'reopened' }),
  ]
}
