// Holds a question of a long vote against the vote's terms. There is no attendance, and so no quorum to compare.

import { sum } from '../../counting/decimal.ts'
import { millionths } from '../../counting/shares.ts'
import { entitledIn, isWeighed } from '../voting/needed.ts'
import type { Ballot, Electorate } from '../voting/outcome.ts'
import { ballotsFor, pooledElectorate } from '../voting/pooled.ts'
import { lotsIn } from '../voting/ranks.ts'
import { postalPapersIn } from '../voting/totals.ts'
import { leastTurnout } from '../voting/turnout.ts'
import type { LongFacts, MinutesFacts, MinutesPoll } from './facts.ts'
import { canonical } from './hashes.ts'

/** What is wrong, or null. `texts` are the record's system lines. */
export function faultOfWritten(
  { terms, ending: ofVote }: LongFacts,
  { chairs, rules }: Pick<MinutesFacts, 'chairs' | 'rules'>,
  { decision, standing, electors, votes, totals, present, ending }: MinutesPoll,
  texts: readonly string[],
): string | null {
  if (ofVote === 'calledOff')
    return ending === 'aborted' ? null : 'it was counted in a vote that was called off'
  if (ending === 'aborted') return terms.names === 'secret' ? null : 'only a secret vote can be given up'
  if (!decision || !standing) return 'its terms or its voting list are missing'
  const { census, number, barred, mode, outcome } = decision
  const isNamed = terms.names === 'shown'
  if (
    (isNamed ? !electors || totals : electors || !totals) ||
    (mode === 'secret') !== (terms.names === 'secret')
  )
    return 'its votes are not shown as the terms of the vote say'
  if (totals && totals.voted.members - postalPapersIn(totals.post) < (terms.leastBallots ?? 0))
    return 'it was counted with fewer ballots than the terms demand'
  const inClass = census.class && new Set(census.class.members)
  const { presiding } = census
  const hasAll =
    (!presiding || rules.castingVoteOnly === true) &&
    census.entitled === Math.min(inClass?.size ?? Infinity, standing.roll.size) &&
    present === entitledIn(decision) &&
    census.present + census.represented === 0 &&
    (electors ?? []).every(({ id }) => id !== presiding?.member && inClass?.has(id) !== false) &&
    barred.every((name) => texts.includes(`${name} may not vote on question ${number}`))
  if (!hasAll) return 'those who could vote are not those of the voting list'
  if (canonical(leastTurnout(terms.turnout, decision)) !== canonical({ turnout: census.turnout }))
    return 'its least turnout is not that of the terms'
  const { ranked, drawn = [] } = outcome?.election ?? {}
  if (decision.election?.openTie && (ranked ? lotsIn(ranked) : drawn).length > 0)
    return 'a lot was drawn, though its terms leave a tie open'
  const { by, name = '', answer } = outcome?.tiebreak ?? {}
  const isOwn = presiding
    ? isNamed && name === presiding.name
    : chairs.includes(name) && votes?.some((one) => one.name === name && one.answer === answer)
  return by === 'chair' && !isOwn ? "its tie is not decided by the chair's own vote" : null
}

/** What to count for a question that has only totals; null if those who could vote cannot have cast them. */
export function fromTotals({
  answers,
  decision,
  totals,
  voters,
  present,
}: MinutesPoll): { ballots: Ballot[]; electorate: Electorate } | null {
  const ballots = decision && totals && ballotsFor({ ...decision, answers }, totals)
  if (!ballots) return null
  const electorate = pooledElectorate(decision, totals)
  const papers = sum(ballots.map(({ papers = 1n }) => papers))
  const shares = sum(ballots.map(({ weight }) => weight))
  const { members, shares: voted } = totals.voted
  const { perPaper } = decision.census.shares ?? {}
  const isRight =
    members === voters &&
    members <= (present ?? 0) &&
    (perPaper === undefined ? papers === BigInt(members) : papers * millionths(perPaper) === shares) &&
    shares <= electorate.shares &&
    (voted === undefined ||
      (isWeighed(decision) && !totals.unread
        ? millionths(voted) === shares
        : millionths(voted) <= electorate.shares))
  return isRight ? { ballots, electorate } : null
}

/** Each name on a ballot that came from nominations needs its backers. The proposer is no seconder. */
export function faultOfNominations(
  { terms, nominations }: LongFacts,
  { item, answers, decision }: MinutesPoll,
): string | null {
  const nominees = nominations?.items.find((one) => one.item === item)?.nominees
  if (!nominees || !(terms.seconders || terms.needsProposer)) return null
  const valid = nominees.filter(
    ({ proposer, seconders = [] }) =>
      (proposer !== undefined || !terms.needsProposer) &&
      new Set(seconders.map(({ member }) => member).filter((id) => id !== proposer?.member)).size >=
        (terms.seconders ?? 0),
  )
  return canonical(valid.map(({ name }) => name)) ===
    canonical(decision?.election?.reopen ? answers.slice(0, -1) : answers)
    ? null
    : 'the names on the ballot are not those that were nominated and seconded'
}

/** Holds a question against the voters who were struck off and the names that were withdrawn. */
export function faultOfIncidents(
  { incidents, terms }: LongFacts,
  { item, decision, electors }: MinutesPoll,
): string | null {
  const [struck, withdrawn] = [new Set<number>(), new Set<number>()]
  for (const one of incidents) {
    // A secret ballot that is cast keeps its voter on the list, which the minutes have if it is never counted.
    if (one.type === 'struck' && !(one.vote === 'stays' && terms.names === 'secret')) struck.add(one.member)
    if (one.type === 'putBack') struck.delete(one.member)
    if (one.type === 'withdrew' && one.item === item) withdrawn.add(one.answer)
    if (one.type === 'standsAgain' && one.item === item) withdrawn.delete(one.answer)
  }
  if (electors?.some(({ id }) => struck.has(id))) return 'somebody who was struck off could vote'
  return canonical([...withdrawn].sort((a, b) => a - b)) === canonical(decision?.election?.withdrawn ?? [])
    ? null
    : 'the names that were passed over are not those that were withdrawn'
}
