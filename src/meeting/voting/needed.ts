// What a question needs: its majority and its quorum. The desk imports this file to judge as the server does, so it
// must import nothing server-only.

import { neededOf } from '../../counting/majority.ts'
import { millionths } from '../../counting/shares.ts'
import type { Census } from '../assembly/data.ts'
import type { Majority, Rules } from '../assembly/rules.ts'
import type { Terms } from '../assembly/terms.ts'

/** More than half of the papers that name somebody. */
const moreThanHalf: Majority = { base: 'decided', need: [1, 2], atLeast: false, tie: 'fails' }

/** The majority that decides a question; null for a plurality, undefined if the rules have no majority of that name. */
export function majorityFor(
  { majorities }: Rules,
  { kind, majority, election }: Pick<Terms, 'kind' | 'majority' | 'election'>,
): Majority | null | undefined {
  if (majority === null) {
    if (election?.method === 'single') return moreThanHalf
    // A vote on each name is treated like a motion.
    return kind === 'motion' || election?.method === 'each' ? majorities['ordinary'] : null
  }
  // The name could be an inherited property, such as `constructor`.
  return typeof majority === 'string'
    ? Object.hasOwn(majorities, majority)
      ? majorities[majority]
      : undefined
    : majority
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
  { entitled, members = entitled, call, needed, quorate }: Census,
  here: number,
): Pick<Census, 'needed' | 'quorate'> {
  const own = (call === 2 ? majority?.quorumAtSecondCall : majority?.quorum) ?? { persons: 0 }
  const stricter = 'persons' in own ? own.persons : neededOf(members, { need: own, atLeast: true })
  const isShort = here < stricter
  // The meeting's quorum may hold since the opening, with fewer here than it asked for.
  return { needed: isShort && quorate ? stricter : Math.max(stricter, needed), quorate: quorate && !isShort }
}

export const countsShares = (majority: Majority | null | undefined): boolean =>
  majority?.by === 'shares' || majority?.and?.by === 'shares'

/** Whether one count of heads cannot decide by this majority. */
export const hasThresholds = (majority: Majority | null | undefined): majority is Majority =>
  majority?.by === 'shares' || majority?.and !== undefined

export const usesShares = ({ quorum, majorities }: Rules): boolean =>
  quorum?.by === 'shares' || Object.values(majorities).some(countsShares)

type Obstacle = 'electionByShares' | 'mostVotesByShares' | 'secretByShares'

/** What keeps a question from being counted by shares, or null. `areEqual` says whether all have the same weight. */
export function obstacleTo(
  rules: Rules,
  terms: Pick<Terms, 'kind' | 'mode' | 'manner' | 'majority' | 'election'>,
  areEqual: () => boolean,
): Obstacle | null {
  const majority = majorityFor(rules, terms)
  const { kind, mode, manner } = terms
  const isNameless = manner ? manner !== 'assent' : mode === 'secret'
  if (kind === 'election' && hasThresholds(majority)) return 'electionByShares'
  // Without a majority heads are counted, which nobody expects where an ordinary motion is decided by shares.
  if (
    kind !== 'motion' &&
    terms.majority === null &&
    countsShares(rules.majorities['ordinary']) &&
    !areEqual()
  )
    return kind === 'election' ? 'electionByShares' : 'mostVotesByShares'
  return countsShares(majority) && isNameless && !areEqual() ? 'secretByShares' : null
}

/** Returns the shares that count towards the quorum, in millionths. */
export const sharesCounted = ({ shares, presentAlone }: Pick<Census, 'shares' | 'presentAlone'>): bigint =>
  shares ? millionths(shares.present) + (presentAlone ? 0n : millionths(shares.represented)) : 0n
