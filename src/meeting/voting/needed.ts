// What a question needs: its majority and its quorum. The desk imports this file to judge as the server does, so it
// must import nothing server-only.

import { chosenMajority } from './usual-rules.ts'
import { neededOf } from '../../counting/majority.ts'
import { boundOf, millionths, reaches } from '../../counting/shares.ts'
import type { Census, QuestionTerms } from '../assembly/data.ts'
import type { Fraction, Majority, Rules } from '../assembly/rules.ts'
import type { Terms } from '../assembly/terms.ts'

/** More than half of the papers that name somebody. */
export const moreThanHalf: Majority = { base: 'decided', need: [1, 2], atLeast: false, tie: 'fails' }

/** The majority that decides a question; null for a plurality, undefined if the rules have no majority of that name. */
export function majorityFor(
  { majorities }: Rules,
  terms: Pick<Terms, 'kind' | 'majority' | 'election' | 'office'> & { bloc?: unknown },
): Majority | null | undefined {
  const { majority, election } = terms
  const chosen = chosenMajority<Majority>(majorities, terms)
  if (majority !== null) return chosen
  const usual = chosen === null && election?.method === 'single' ? moreThanHalf : chosen
  if (!usual || !election?.by || (election.by === 'shares') === countsShares(usual)) return usual
  const { and: _, ...first } = usual
  return { ...first, by: election.by }
}

/** At a long vote nobody is present, and all on the voting list are electors. So a part of those present is a part of them all. */
export function ofAll(majority: Majority | null | undefined): Majority | null {
  if (!majority) return null
  const named = <One extends Pick<Majority, 'base'>>(one: One): One =>
    one.base === 'present' ? { ...one, base: 'entitled' } : one
  return { ...named(majority), ...(majority.and && { and: named(majority.and) }) }
}

/** The number of members that the meeting's quorum asks for. `base` is the number that it is a share of. */
export function quorumOf({ quorum, call }: Pick<Rules, 'quorum' | 'call'>, base: number): number {
  if (!quorum || call === 2) return 0
  const { need, atLeast = true, persons = 0, by } = quorum
  return Math.max(persons, need && by !== 'shares' ? neededOf(base, { need, atLeast }) : 0)
}

/** The quorum for a question with this majority. `here` is the number of members who count towards it. */
export function quorumFor(
  majority: Majority | null,
  census: Census,
  here: number,
): Pick<Census, 'needed' | 'quorate' | 'shares'> {
  const { entitled, members = entitled, call, needed, quorate, shares } = census
  const stricter = membersIn(
    (call === 2 ? majority?.quorumAtSecondCall : majority?.quorum) ?? { persons: 0 },
    members,
  )
  const isShort = here < stricter
  // The meeting's quorum may hold since the opening, with fewer here than it asked for.
  const byHeads = {
    needed: isShort && quorate ? stricter : Math.max(stricter, needed),
    quorate: quorate && !isShort,
  }
  const part = call === 2 ? majority?.sharesQuorumAtSecondCall : majority?.sharesQuorum
  if (!part || !shares) return byHeads
  const own = boundOf(millionths(shares.entitled), part, true)
  const hasShares = reaches(sharesCounted(census), own)
  const isOwn = (!hasShares && quorate) || !shares.quorum || reaches(millionths(own.limit), shares.quorum)
  return {
    ...byHeads,
    quorate: byHeads.quorate && hasShares,
    shares: isOwn ? { ...shares, quorum: own } : shares,
  }
}

export const membersIn = (amount: Fraction | { persons: number }, entitled: number): number =>
  'persons' in amount ? amount.persons : neededOf(entitled, { need: amount, atLeast: true })

type Asked = Pick<QuestionTerms, 'majority' | 'census'> & { barred: { length: number } }

/** How many on the roll may vote on a question, present or not. */
export const entitledIn = ({ census, barred }: Asked): number =>
  census.entitled - barred.length + (census.barredGuests ?? 0) - (census.presiding ? 1 : 0)

/** How many votes must be cast on a question; null if any number will do. */
export function leastCastIn(
  asked: Asked & { election?: QuestionTerms['election'] | undefined },
): number | null {
  const amount = asked.election?.leastCast ?? asked.majority?.leastCast
  const least = asked.census.turnout?.members
  return amount ? Math.max(membersIn(amount, entitledIn(asked)), least ?? 0) : (least ?? null)
}

export const hasSharesQuorum = (majority: Majority | null | undefined): boolean =>
  (majority?.sharesQuorum ?? majority?.sharesQuorumAtSecondCall) !== undefined

export const countsShares = (majority: Majority | null | undefined): boolean =>
  majority?.by === 'shares' || majority?.and?.by === 'shares'

/** Whether the votes on a question have their weights. */
export const isWeighed = ({
  majority,
  election,
}: Pick<QuestionTerms, 'majority'> & { election?: QuestionTerms['election'] | undefined }): boolean =>
  majority ? countsShares(majority) : election?.by === 'shares'

/** Whether the minutes need the weights of a question's electors: for its majority, or for its least turnout. */
export const needsWeights = (
  asked: Parameters<typeof isWeighed>[0] & Pick<QuestionTerms, 'census'>,
): boolean => isWeighed(asked) || asked.census.turnout?.shares !== undefined

/** Whether one count of heads cannot decide by this majority. */
export const hasThresholds = (majority: Majority | null | undefined): majority is Majority =>
  majority?.by === 'shares' || majority?.and !== undefined

export const usesShares = ({ quorum, majorities }: Rules): boolean =>
  quorum?.by === 'shares' ||
  Object.values(majorities).some((one) => countsShares(one) || hasSharesQuorum(one))

/** Returns the shares that count towards the quorum, in millionths. */
export const sharesCounted = ({ shares, presentAlone }: Pick<Census, 'shares' | 'presentAlone'>): bigint =>
  shares
    ? millionths(shares.present) +
      (presentAlone ? 0n : millionths(shares.represented)) +
      millionths(shares.advance ?? '0')
    : 0n

/** Whether those who are here now make a quorum. */
export const isQuorate = (census: Omit<Census, 'quorate' | 'call'>): boolean =>
  countedIn(census) >= census.needed &&
  (!census.shares?.quorum || reaches(sharesCounted(census), census.shares.quorum))

/** Returns the number of members who count towards the quorum. */
export const countedIn = ({
  present,
  represented,
  advance = 0,
  presentAlone,
}: Pick<Census, 'present' | 'represented' | 'advance' | 'presentAlone'>): number =>
  present + (presentAlone ? 0 : represented) + advance
