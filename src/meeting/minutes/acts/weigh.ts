// Decides at which decisions each act is told. That is sealed with it, so no later rule changes what was approved.

import { sum } from '../../../counting/decimal.ts'
import { millionths } from '../../../counting/shares.ts'
import { isUncounted } from '../../voting/declaration.ts'
import { type Amount, type Stakes, whatCouldDiffer } from '../../voting/margin.ts'
import type { Deciding } from '../../voting/outcome.ts'
import { couldQuorumDiffer } from '../../voting/quorum-margin.ts'
import { keepsFirstPreferences } from '../../voting/ranked-margin.ts'
import { isRanked } from '../../voting/ranks.ts'
import { passingsOn } from '../../voting/seats.ts'
import type { MinutesPoll } from '../facts.ts'
import { wereAllPresent } from './all-present.ts'
import type { Act, FoundAct } from './data.ts'
import { type Effect, effectsOn, reaching, usesWeights, type WeighedFacts } from './effect.ts'
import { isOfClass } from './kinds.ts'
import { isDecided } from './of-polls.ts'

const amountOf = (effects: readonly Effect[]): Amount => ({
  heads: sum(effects.map(({ heads }) => BigInt(heads ?? 1))),
  shares: sum(effects.map(({ shares }) => shares ?? 0n)),
})

/** The shares that a member has had beyond their present ones are off the list. */
function sharesTaken({ acts, shares }: Effect): bigint {
  if (shares === null) return 0n
  const former = acts.flatMap(({ kind, before }) =>
    kind === 'reweighed' && before ? millionths(before) : [],
  )
  return former.reduce((most, one) => (one > most ? one : most), shares) - shares
}

function stakesOf(effects: readonly Effect[]): Stakes {
  const at = (place: keyof Stakes): Amount => amountOf(effects.filter((effect) => effect.place === place))
  const { heads, shares } = at('unlisted')
  const unlisted = { heads, shares: shares + sum(effects.map(sharesTaken)) }
  return { counted: at('counted'), absent: at('absent'), unlisted }
}

/** Where a winner was passed over, the places after theirs decide too. */
function termsToTry({ long }: WeighedFacts, { item, answers }: MinutesPoll, terms: Deciding): Deciding[] {
  const { election } = terms
  const passed = passingsOn(item, long?.incidents ?? []).map(({ name }) => answers.indexOf(name))
  if (!election || passed.length === 0) return [terms]
  return [
    terms,
    { ...terms, election: { ...election, withdrawn: [...(election.withdrawn ?? []), ...passed] } },
  ]
}

/** Whether these votes could have changed the result, the turnout or the quorum. What cannot be computed could. */
function couldMatter(facts: WeighedFacts, poll: MinutesPoll, effects: readonly Effect[]): boolean {
  const { decision, answers } = poll
  const outcome = decision?.outcome
  if (!decision || !outcome || effects.length === 0) return false
  const { long, rules, opening } = facts
  const stakes = stakesOf(effects)
  const attending = amountOf(effects.filter(({ isInQuorum }) => isInQuorum))
  const census = { ...decision.census, ...outcome.attendance?.census }
  if (!long && couldQuorumDiffer({ ...decision, census, rules, opening }, { ...stakes, attending }))
    return true
  if (isUncounted(outcome)) return false
  if (outcome.tally.includes(null)) return true
  if (effects.some(({ heads, shares }) => heads === null || (shares === null && usesWeights(poll))))
    return true
  // Without a meeting, the turnout counts too, and a winner can be passed over.
  if (isRanked(decision.election?.method))
    return long !== undefined || !keepsFirstPreferences({ terms: { ...decision, answers }, outcome }, stakes)
  return termsToTry(facts, poll, { ...decision, answers }).some((terms) =>
    whatCouldDiffer({ terms, outcome, turnout: long?.terms.turnout }, stakes),
  )
}

/** A vote that was given back, or whose ballot counts all the same, was not taken. */
function takingsIn({ acts }: Effect): FoundAct[] {
  const hasLostVote = acts.findLast(({ after }) => after !== undefined)?.after === null
  return acts.filter(
    ({ kind }) => isOfClass(kind, 'byMargin') && ((kind !== 'taken' && kind !== 'displaced') || hasLostVote),
  )
}

/** Whether it has kept somebody who came from demanding a count. One demand is enough. */
const isSilencing = ({ kind, member, isBeforeOpening }: FoundAct, { attendance }: WeighedFacts): boolean =>
  kind === 'removed' ||
  kind === 'holderGone' ||
  (kind === 'taken' && !isBeforeOpening && attendance.some(({ id }) => id === member))

function weighAt(
  facts: WeighedFacts,
  poll: MinutesPoll,
  all: readonly FoundAct[],
): Record<'told' | 'boxed', FoundAct[]> {
  const acts = all.filter(reaching(facts, poll))
  const irregular = acts.filter(({ kind }) => isOfClass(kind, 'irregular'))
  // An annulment may be what the meeting was opened again for.
  if (!isDecided(poll))
    return {
      told: [],
      boxed: irregular.filter(
        ({ kind, former }) => former === poll.id || (kind === 'reopened' && poll.annulled),
      ),
    }
  const weighed = acts.filter(({ kind }) => isOfClass(kind, 'ordinary') || isOfClass(kind, 'byMargin'))
  const effects = effectsOn(facts, poll, weighed)
  const takings = effects.filter((effect) => takingsIn(effect).length > 0)
  const withoutCount = isUncounted(poll.decision?.outcome) ? takings.flatMap(takingsIn) : []
  const byMargin = new Set(
    couldMatter(facts, poll, takings)
      ? takings.flatMap(takingsIn)
      : withoutCount.filter((act) => isSilencing(act, facts)),
  )
  const plain = couldMatter(facts, poll, effects) ? effects.flatMap((effect) => effect.acts) : withoutCount
  const excused = irregular.filter(({ kind }) => kind === 'noneInvited' && wereAllPresent(facts, all))
  return {
    told: [
      ...excused,
      ...acts.filter(({ kind }) => isOfClass(kind, 'always')),
      ...plain.filter((act) => !byMargin.has(act)),
    ],
    boxed: [...byMargin, ...irregular.filter((act) => !excused.includes(act))],
  }
}

/** The acts in their order, as they are sealed. */
export function weighActs(facts: WeighedFacts, found: readonly FoundAct[]): Act[] {
  const sealed = new Map<FoundAct, Act>()
  for (const act of found) {
    const { change: _change, leaning: _leaning, ticked: _ticked, wasMember: _wasMember, ...shown } = act
    sealed.set(act, shown)
  }
  const place = (acts: readonly FoundAct[], field: 'toldAt' | 'boxedAt', poll: number): void => {
    for (const act of acts.flatMap((one) => sealed.get(one) ?? [])) act[field] = [...(act[field] ?? []), poll]
  }
  for (const poll of found.length > 0 ? facts.polls : []) {
    const { told, boxed } = weighAt(facts, poll, found)
    place(told, 'toldAt', poll.id)
    place(boxed, 'boxedAt', poll.id)
  }
  return [...sealed.values()]
}
