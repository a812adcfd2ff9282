// What holds for all votes of a meeting, and is said once: notice, quorum, manner and majority.

import { isDeepStrictEqual } from 'node:util'
import { inShares, millionths } from '../../../counting/shares.ts'
import type { Census, Majority } from '../../assembly/data.ts'
import type { MinutesFacts } from '../../minutes/facts.ts'
import { countMistakenAt, presentIn } from '../../minutes/presence.ts'
import { breakBefore } from '../../minutes/sittings.ts'
import { maxAtTable } from '../../parts/hall/data.ts'
import { countedIn } from '../../voting/census.ts'
import { isUncounted } from '../../voting/declaration.ts'
import { isAgreed, isSecret, isSimpleMajority } from '../decision/figures.ts'
import { formatsOf } from '../record/formats.ts'
import { shareText, spokenPart } from '../minutes/share.ts'
import type { Vote } from '../minutes/votes.ts'
import { isUnderGermanLaw } from './law.ts'
import { hasCrowd } from './people.ts'
import type { ShortWording } from './texts.ts'
import { finalCensus } from '../../voting/verdict.ts'
import { withoutQuorum } from '../minutes/votes.ts'
import { printedItems } from '../minutes/entries.ts'

export function noticeTexts({ facts, reader, t, short }: ShortWording): string[] {
  const { convened, rules, firstCallDate = rules.firstCallDate } = facts
  const { date } = formatsOf(t)
  const days = (convened?.sent?.ways ?? []).map(({ first }) => first).sort()
  const { invitedOn, invitedBy, held = 'hall' } = convened ?? {}
  const stated = [invitedOn && date(invitedOn), invitedBy].filter(Boolean).join(', ')
  // Whom an invitation from elsewhere has reached, and when, Plenum does not know.
  const sent = stated === '' ? convened?.sent : undefined
  const isUnderItem =
    reader !== 'extract' && printedItems(facts).some(({ id }) => id === facts.convenedDuring?.item)
  return [
    ...(held !== 'hall' ? [short('held', { held })] : []),
    ...(rules.call === 2
      ? [firstCallDate ? short('firstCall', { day: date(firstCallDate) }) : short('secondCall')]
      : []),
    ...(stated === '' ? [] : [short('statedNotice', { stated })]),
    ...(sent && days[0] ? [short('notice', { day: date(days[0]) })] : []),
    ...(['unreached', 'late', 'outdated'] as const).flatMap((gap) =>
      sent?.[gap] ? [t(`convened.${gap}`, { count: sent[gap] })] : [],
    ),
    ...(convened && !isUnderItem ? [t('formal.convened')] : []),
  ]
}

const takingPart = ({ present, represented, advance = 0 }: Census): number => present + represented + advance

const needsQuorum = ({ needed, shares }: Census): boolean => needed > 0 || shares?.quorum !== undefined

/** The attendance by which the meeting could decide: that at the opening, unless it was mistaken or grew enough only later. */
function decidingCensus(opening: Census, { facts, votes, reader }: ShortWording): Census {
  const isOfFirstSitting = needsQuorum(opening) || reader === 'extract'
  const later = votes
    .filter(({ poll }) => !isOfFirstSitting || !breakBefore(facts, poll))
    .flatMap(({ poll: { decision } }) =>
      decision && !decision.census.class ? finalCensus(decision.census, decision.outcome) : [],
    )
  const [first = opening] = later
  const wasTickedLate = facts.typedUp !== undefined && first.present > opening.present
  const wasMistaken = countMistakenAt(facts.restated?.sealed ?? facts, facts.opened) > 0
  // A quorum can hold since the opening, and then still rests on the mistake.
  const mayRestOnIt =
    needsQuorum(opening) && first.quorate && (first.shares ?? countedIn(first) < first.needed)
  const start = (wasMistaken || wasTickedLate) && !mayRestOnIt ? first : opening
  if (needsQuorum(opening)) return [start, ...later].find(({ quorate }) => quorate) ?? start
  return later.reduce((most, one) => (takingPart(one) > takingPart(most) ? one : most), start)
}

const isCounted = ({ poll: { decision } }: Vote): boolean =>
  Boolean(decision?.outcome) && !isUncounted(decision?.outcome)

const usualOfficers = 3

/** Where nothing depends on the number, often only the officers are marked present. */
const wasAttendanceTaken = (opening: Census, { facts, votes, reader }: ShortWording): boolean =>
  (reader === 'extract' && opening.present > usualOfficers) ||
  needsQuorum(opening) ||
  opening.shares !== undefined ||
  votes.some(isCounted) ||
  hasCrowd(facts) ||
  isUnderGermanLaw(facts)

/** Where the head lists those present, one number is enough. */
const listsNames = ({ facts, reader }: ShortWording): boolean => reader !== 'extract' && !hasCrowd(facts)

const votersPresent = (facts: MinutesFacts): number =>
  presentIn(facts).filter(({ isEntitled }) => isEntitled).length

/** Whether a correction has only put some members in the place of as many others, so that no figure changes. */
function keepsFigures({ shares, advance }: Census, facts: MinutesFacts): boolean {
  if (!facts.restated || shares || advance) return false
  const { sealed, changes, about, decisions } = facts.restated
  const inProxies = facts.mandates.flatMap(({ principalId, holderId }) => [principalId, holderId])
  return (
    about === null &&
    votersPresent(facts) === votersPresent(sealed) &&
    !changes.some(({ field, id }) => field === 'presence' && inProxies.includes(id)) &&
    Object.values(decisions).every(({ shortfalls }) => shortfalls.length === 0)
  )
}

/** Nothing is counted again after a correction, so quorum and shares stay as they were sealed. */
function attendanceTexts(opening: Census, wording: ShortWording): string[] {
  const { facts, short } = wording
  const { restated } = facts
  if (!restated?.hasAttendance || keepsFigures(opening, facts))
    return wasAttendanceTaken(opening, wording) ? censusTexts(opening, wording) : []
  const n = votersPresent(facts)
  const text = censusTexts(opening, wording).join(' ')
  return [
    ...(restated.about === null && !listsNames(wording) ? [short('attended', { n })] : []),
    ...(needsQuorum(opening) || opening.shares ? [short('firstRecorded', { text })] : []),
  ]
}

export function quorumTexts(wording: ShortWording): string[] {
  const { facts, votes, reader, short } = wording
  const { opening } = facts
  if (!opening) return []
  const censuses = [opening, ...votes.flatMap(({ poll }) => poll.decision?.census ?? [])]
  const isAsked = reader === 'extract' || isUnderGermanLaw(facts)
  return [
    ...attendanceTexts(opening, wording),
    ...(isAsked && !censuses.some(needsQuorum) ? [short('alwaysQuorate')] : []),
  ]
}

/** In typing up, a wrong tick is only a slip, unless the quorum, proxies or shares could depend on it. */
function withoutMistyped(census: Census, mistaken: number, { facts }: ShortWording): Census {
  const present = census.present - mistaken
  const isHarmless = present >= census.needed && census.represented === 0 && !census.shares
  return facts.typedUp && isHarmless ? { ...census, present } : census
}

function censusTexts(opening: Census, wording: ShortWording): string[] {
  const { facts, votes, t, short } = wording
  const recorded = decidingCensus(opening, wording)
  const poll = votes.find(
    ({ poll: { decision } }) => finalCensus(decision?.census, decision?.outcome) === recorded,
  )?.poll
  const mistaken = countMistakenAt(facts.restated?.sealed ?? facts, (poll ?? facts).opened, poll)
  const census = withoutMistyped(recorded, mistaken, wording)
  const { present, represented, advance = 0, entitled, shares } = census
  const quorum = needsQuorum(opening) ? (census.quorate ? 'met' : 'missed') : 'none'
  const count = quorum !== 'none' ? countedIn(census) : takingPart(census)
  const held = [shares?.present, shares?.represented, shares?.advance].map((part = '0') => millionths(part))
  const lacking = withoutQuorum(votes).length
  const hasAbsentVoters = advance > 0 || (represented > 0 && quorum === 'none')
  return [
    listsNames(wording) && !hasAbsentVoters
      ? short('quorum', { count, entitled, quorum })
      : short('attendance', { present, represented, advance, entitled, quorum }),
    ...(mistaken > 0 && census === recorded ? [short('mistaken', { n: mistaken })] : []),
    ...(shares
      ? [
          short('shares', {
            held: t.number(inShares(held.reduce((sum, part) => sum + part))),
            all: t.number(shares.entitled),
          }),
        ]
      : []),
    ...(census.quorate && !opening.quorate ? [short('quorumLater')] : []),
    ...(quorum === 'met' && lacking > 0 ? [short('quorumNotAlways', { n: lacking })] : []),
  ]
}

type OpenManner = 'hands' | 'online'

/** How a counted vote was held; null if it was secret, as its figures say that. */
export function openManner({ poll, isWritten }: Vote): OpenManner | null {
  const { decision } = poll
  if (isWritten || !decision?.outcome || isUncounted(decision.outcome) || isSecret(poll)) return null
  const { hall, electors, notVoted } = decision.outcome
  const isAllInHall = hall?.cast === electors - notVoted - (poll.advance?.voters.length ?? 0)
  return decision.manner === 'hands' || isAllInHall ? 'hands' : 'online'
}

/** The words for a manner. Where some of these votes also had a count in the hall, "electronically" alone would be untrue. */
export function mannerSaid(manner: OpenManner, votes: readonly Vote[]): OpenManner | 'both' {
  const hasHall = votes.some((vote) => openManner(vote) === 'online' && vote.poll.hall)
  return manner === 'online' && hasHall ? 'both' : manner
}

export function usualManner(votes: readonly Vote[]): OpenManner | null {
  const manners = votes.flatMap((vote) => openManner(vote) ?? [])
  if (manners.length === 0) return null
  return manners.filter((manner) => manner === 'hands').length * 2 >= manners.length ? 'hands' : 'online'
}

export const hasAdvanceVotes = ({ poll }: Vote): boolean => (poll.advance?.voters.length ?? 0) > 0

/** That a mover has accepted an amendment is no outcome of the chair's. */
function isDeclared({ poll }: Vote): boolean {
  const declared = poll.decision?.outcome?.declared
  return declared !== undefined && declared.result !== 'accepted'
}

/** Fewer are exceptions, and are marked where they stand. */
const manyDeclarations = 4

export const hasManyDeclarations = (votes: readonly Vote[]): boolean =>
  votes.filter(isDeclared).length >= manyDeclarations

function declarationTexts(votes: readonly Vote[], wording: ShortWording): string[] {
  const { short } = wording
  if (!hasManyDeclarations(votes)) return []
  if (votes.filter(isDeclared).every(({ poll }) => isAgreed(poll)))
    return [wording.figureTexts('agreed.many')]
  const isAlways = votes.filter(({ poll }) => isUncounted(poll.decision?.outcome)).every(isDeclared)
  return [short('declared', { isAlways: String(isAlways) })]
}

function majorityTexts(counted: readonly Vote[], { t, short }: ShortWording): string[] {
  const majority = usualMajority(counted)
  if (!majority) return []
  const isAlways = counted.every(
    ({ poll: { decision } }) => decision?.kind !== 'motion' || isDeepStrictEqual(decision.majority, majority),
  )
  return [short('majority', { share: shareText(majority, majority.base, t), isAlways: String(isAlways) })]
}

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

/** Where others were tellers too, the title would hide that one of them counted alone. */
function tellerTexts(counted: readonly Vote[], { facts, reader, short, venue }: ShortWording): string[] {
  const alone = counted.flatMap((vote) => soleCounter(vote) ?? [])
  const appointed = (facts.offices ?? facts.officers).flatMap(({ role, name }) =>
    role === 'teller' ? name : [],
  )
  const counters = counted.flatMap(({ poll: { hall } }) => (hall ? [hall.enteredBy, hall.confirmedBy] : []))
  const hasOneTeller = new Set([...appointed, ...counters]).size === 1
  const isAmongOfficers = appointed.length > 0 && reader !== 'extract'
  if (hasOneTeller && isAmongOfficers) return []
  // Whoever has typed the figures need not have counted.
  const isTeller = appointed.length > 0
  return Array.from(new Set(alone), (name) =>
    hasOneTeller
      ? short(isTeller ? 'teller' : 'countsEntered', { name })
      : short('countedAlone', { name, venue, n: alone.filter((one) => one === name).length }),
  )
}

/** The manner and the majority of `votes`, which are those that are printed. */
export function votingTexts(votes: readonly Vote[], wording: ShortWording): string[] {
  const { short } = wording
  const manner = usualManner(votes)
  const counted = votes.filter(isCounted)
  const isAlways = counted.every((vote) => openManner(vote) === manner)
  const hasAdvance = counted.some((vote) => openManner(vote) === manner && hasAdvanceVotes(vote))
  return [
    ...(manner
      ? [
          short('manner', {
            manner: mannerSaid(manner, votes),
            isAlways: String(isAlways),
            hasAdvance: String(hasAdvance),
          }),
        ]
      : []),
    ...tellerTexts(counted, wording),
    ...declarationTexts(votes, wording),
    ...majorityTexts(counted, wording),
  ]
}
