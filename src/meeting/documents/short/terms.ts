// What holds for all votes of a meeting, and is said once: notice, quorum, manner and majority.

import { isDeepStrictEqual } from 'node:util'
import { inShares, millionths } from '../../../counting/shares.ts'
import type { Census, Majority } from '../../assembly/data.ts'
import { countMistakenAt } from '../../minutes/presence.ts'
import { maxAtTable } from '../../parts/hall/data.ts'
import { isUncounted } from '../../voting/declaration.ts'
import { isSecret, isSimpleMajority } from '../decision/figures.ts'
import { formatsOf } from '../record/formats.ts'
import { shareText, spokenPart } from '../minutes/share.ts'
import type { Vote } from '../minutes/votes.ts'
import type { ShortWording } from './texts.ts'

export function noticeTexts({ facts, t, short }: ShortWording): string[] {
  const { convened, rules, firstCallDate = rules.firstCallDate } = facts
  const { date } = formatsOf(t)
  const days = (convened?.sent?.ways ?? []).map(({ first }) => first).sort()
  const { invitedOn, invitedBy } = convened ?? {}
  const stated = [invitedOn && date(invitedOn), invitedBy].filter(Boolean).join(', ')
  // Whom an invitation from elsewhere has reached, and when, Plenum does not know.
  const sent = stated === '' ? convened?.sent : undefined
  return [
    ...(rules.call === 2
      ? [firstCallDate ? short('firstCall', { day: date(firstCallDate) }) : short('secondCall')]
      : []),
    ...(stated === '' ? [] : [short('statedNotice', { stated })]),
    ...(sent && days[0] ? [short('notice', { day: date(days[0]) })] : []),
    ...(['unreached', 'late', 'outdated'] as const).flatMap((gap) =>
      sent?.[gap] ? [t(`convened.${gap}`, { count: sent[gap] })] : [],
    ),
    ...(convened ? [short('convened')] : []),
  ]
}

const takingPart = ({ present, represented, advance = 0 }: Census): number => present + represented + advance

const needsQuorum = ({ needed, shares }: Census): boolean => needed > 0 || shares?.quorum !== undefined

/** The attendance by which the meeting could decide: that at the opening, unless it grew enough only later. */
function decidingCensus(opening: Census, votes: readonly Vote[]): Census {
  const later = votes.flatMap(({ poll: { decision } }) =>
    decision && !decision.census.class ? decision.census : [],
  )
  if (needsQuorum(opening)) return [opening, ...later].find(({ quorate }) => quorate) ?? opening
  const [first = opening] = later
  return takingPart(first) > takingPart(opening) ? first : opening
}

/** With `isNamed` the head lists those present, and one number is enough. */
export function quorumTexts({ facts, votes, t, short }: ShortWording, isNamed: boolean): string[] {
  const { opening } = facts
  if (!opening) return []
  const census = decidingCensus(opening, votes)
  const { present, represented, advance = 0, entitled, shares } = census
  const countedAt = votes.find(({ poll }) => poll.decision?.census === census)?.poll.opened ?? facts.opened
  const mistaken = countMistakenAt(facts, countedAt)
  const quorum = needsQuorum(opening) ? (census.quorate ? 'met' : 'missed') : 'none'
  const held = [shares?.present, shares?.represented, shares?.advance].map((part = '0') => millionths(part))
  return [
    isNamed && advance === 0
      ? short('quorum', { count: takingPart(census), entitled, quorum })
      : short('attendance', { present, represented, advance, entitled, quorum }),
    ...(mistaken > 0 ? [short('mistaken', { n: mistaken })] : []),
    ...(shares
      ? [
          short('shares', {
            held: t.number(inShares(held.reduce((sum, part) => sum + part))),
            all: t.number(shares.entitled),
          }),
        ]
      : []),
    ...(census.quorate && !opening.quorate ? [short('quorumLater')] : []),
  ]
}

type OpenManner = 'hands' | 'online'

/** How a counted vote was held; null if it was secret, as its figures say that. */
export function openManner({ poll, isWritten }: Vote): OpenManner | null {
  const { decision } = poll
  if (isWritten || !decision?.outcome || isUncounted(decision.outcome) || isSecret(poll)) return null
  return decision.manner === 'hands' ? 'hands' : 'online'
}

/** The words for a manner. Where some of these votes also had a count in the hall, "online" alone would be untrue. */
export function mannerSaid(manner: OpenManner, votes: readonly Vote[]): OpenManner | 'both' {
  const hasHall = votes.some((vote) => openManner(vote) === 'online' && vote.poll.hall)
  return manner === 'online' && hasHall ? 'both' : manner
}

export function usualManner(votes: readonly Vote[]): OpenManner | null {
  const manners = votes.flatMap((vote) => openManner(vote) ?? [])
  if (manners.length === 0) return null
  return manners.filter((manner) => manner === 'hands').length * 2 >= manners.length ? 'hands' : 'online'
}

/** From so many declared outcomes on, the head explains their mark once. */
const manyDeclarations = 4

export const hasManyDeclarations = (votes: readonly Vote[]): boolean =>
  votes.filter(({ poll }) => poll.decision?.outcome?.declared).length >= manyDeclarations

/** The majority of the motions that needed half of something, if they all had the same, and it is not just more yes than no. */
function usualMajority(votes: readonly Vote[]): Majority | null {
  const [first, ...others] = votes
    .flatMap(({ poll: { decision } }) => (decision?.kind === 'motion' ? (decision.majority ?? []) : []))
    .filter(({ need }) => spokenPart(need) === 'half')
  if (!first || isSimpleMajority(first)) return null
  return others.every((one) => isDeepStrictEqual(one, first)) ? first : null
}

/** Who has confirmed their own count. Round a table all can count the hands, so there it is left to the full version. */
function soleCounter({ poll: { hall, decision } }: Vote): string | null {
  const isAtTable = decision?.manner === 'hands' && decision.census.present <= maxAtTable
  return hall && !isAtTable && hall.enteredBy === hall.confirmedBy ? hall.confirmedBy : null
}

/** The manner and the majority of `votes`, which are those that are printed. */
export function votingTexts(votes: readonly Vote[], { t, short }: ShortWording): string[] {
  const manner = usualManner(votes)
  const counted = votes.filter(
    ({ poll: { decision } }) => decision?.outcome && !isUncounted(decision.outcome),
  )
  const isAlways = counted.every((vote) => openManner(vote) === manner)
  const majority = usualMajority(counted)
  const alone = counted.flatMap((vote) => soleCounter(vote) ?? [])
  return [
    ...(manner ? [short('manner', { manner: mannerSaid(manner, votes), isAlways: String(isAlways) })] : []),
    ...Array.from(new Set(alone), (name) =>
      short('countedAlone', { name, n: alone.filter((one) => one === name).length }),
    ),
    ...(hasManyDeclarations(votes) ? [short('declared.means')] : []),
    ...(majority ? [short('majority', { share: shareText(majority, majority.base, t) })] : []),
  ]
}
