import { isDeepStrictEqual } from 'node:util'
import { isByPairs, isByPoints, isRanked } from '../../voting/ranks.ts'
import type { MinutesPoll } from '../../minutes/facts.ts'
import { acceptanceText } from './acceptance.ts'
import { advanceTexts } from './advance.ts'
import { restatedVoteTexts } from './afterwards.ts'
import { type Block, lines, written } from './block.ts'
import { censusText, quorumText } from './census.ts'
import { counts } from './counts.ts'
import { rankedBlocks } from './ranked.ts'
import { isUncounted } from '../../voting/declaration.ts'
import { baseOf, membersText, needsText } from './share.ts'
import { spanText } from './times.ts'
import { verdictText } from './verdict.ts'
import { subjectOf, type Vote } from './votes.ts'
import { type MinutesTexts, reasonTexts, type Wording } from './wording.ts'
import { isBlankAbstention } from '../../voting/parts.ts'
import { boothTexts, hallTexts } from './hall.ts'
import { partsTable } from './parts.ts'
import { postalTexts } from './postal.ts'
import { standingTexts } from './standing.ts'
import { nameThresholds } from './shares.ts'
import { isClerk } from '../../../secretariat/organiser-id.ts'
import { finalCensus } from '../../voting/verdict.ts'

export const voteHeading = ({ poll, number, item, isWritten }: Vote, t: MinutesTexts): Block => ({
  type: 'part',
  number: isWritten ? t('long.question', { label: item?.label ?? number }) : t('vote', { number }),
  title: poll.annulled
    ? t('annulledTitle', { question: subjectOf({ poll, item }) })
    : subjectOf({ poll, item }),
})

/** One vote: how it was held, who could take part, its numbers, and its result. */
export function voteBlocks(vote: Vote, wording: Wording): Block[] {
  const { t } = wording
  const { poll, isWritten } = vote
  const terms = [
    ...(isWritten ? [] : howHeld(vote, wording)),
    ...(vote.wasMajorityMoot ? [] : rule(poll, t)),
    ...specialRules(vote, t),
    ...electorate(vote, t),
    ...turnout(vote, t),
    ...advanceTexts(poll, t),
    ...hallTexts(poll, wording),
    ...postalTexts(poll, t),
    ...boothTexts(poll, t),
  ]
  const result = resultOf(vote, t)
  // What its mover has accepted was no vote. An annulled one needs its number.
  const isAccepted = poll.decision?.outcome?.declared?.result === 'accepted' && !poll.annulled
  return [
    ...(isWritten || isAccepted ? [] : [voteHeading(vote, t)]),
    // A vote of no item stands under a heading that says so.
    ...lines(vote.isUnannounced && vote.item ? [t('late.words')] : []),
    ...wordsPut(vote, t),
    { type: 'lines', texts: [terms.join(' ')], look: 'terms' },
    ...partsTable(poll, t),
    ...counts(poll, t),
    ...nameThresholds(poll, t),
    ...rankedBlocks(poll, t),
    ...(result === null ? [] : [{ type: 'lines', texts: [result], look: 'result' } satisfies Block]),
    ...lines([...standingTexts(vote, t), ...acceptanceText(vote, t), ...restatedVoteTexts(vote, t, 'full')]),
  ]
}

/** The words of a vote, unless they are printed above it as its item's text. */
function wordsPut({ poll, item }: Vote, t: MinutesTexts): Block[] {
  const { text = poll.standing?.text ?? '', wordings = [] } = poll.decision ?? {}
  return [
    ...(text === item?.text ? [] : written(t('asPut'), text)),
    ...wordings.flatMap((wording, n) => written(poll.answers[n] ?? '', wording)),
  ]
}

function howHeld({ poll, repeats }: Vote, { t, times, venue }: Wording): string[] {
  const { decision, ballots, by, opened, ended } = poll
  const manner = decision?.manner
    ? t('manner', { manner: decision.manner, venue })
    : t(`mode.${decision?.mode ?? 'plain'}`)
  const putBy = isClerk(by.id) ? 'putByClerk' : 'putBy'
  const tellers = ballots?.tellers?.map(({ name }) => name) ?? []
  return [
    // The result says that it was declared.
    ...(decision?.manner === 'declared' ? [] : [manner]),
    ...(tellers.length > 0 ? [t('sealedBy', { names: t.list(tellers) })] : []),
    t(times.areOfTyping ? 'later.enteredBy' : putBy, {
      name: by.name ?? t('someone'),
      span: spanText(times, opened, ended, '…'),
    }),
    ...(repeats === undefined ? [] : [t('repeats', { number: repeats })]),
  ]
}

function rule({ decision, answers }: MinutesPoll, t: MinutesTexts): string[] {
  if (!decision) return []
  const { majority, election } = decision
  if (decision.manner === 'declared') {
    const names = decision.bloc ?? (decision.kind === 'motion' || decision.wordings ? [] : answers)
    const isUsual = !majority || (majority.base === 'decided' && majority.need[0] * 2 === majority.need[1])
    return [
      ...(names.length > 0 ? [t('declared.among', { names: t.list(names) })] : []),
      ...(isUsual ? [] : needsText(majority, majority.base, t, majority.and?.base)),
    ]
  }
  const paper = election ? [t('election', { seats: election.seats, method: election.method })] : []
  if (decision.bloc) paper.push(t('blocOf', { names: t.list(decision.bloc) }))
  if (election && isRanked(election.method)) {
    const byPairs = election.unranked === 'no-opinion' ? 'apart' : 'last'
    return [
      ...paper,
      t('unranked', {
        reading: isByPairs(election.method) ? byPairs : isByPoints(election.method) ? 'voids' : 'passedOver',
      }),
    ]
  }
  return [
    ...paper,
    ...(majority
      ? needsText(majority, baseOf(majority, election), t, majority.and && baseOf(majority.and, election))
      : [t('mostVotes')]),
  ]
}

function specialRules({ poll: { decision, answers }, isWritten }: Vote, t: MinutesTexts): string[] {
  const { election, census } = decision ?? {}
  const { perPaper } = census?.shares ?? {}
  return [
    ...(election?.by === 'shares' ? [t('weighs')] : []),
    ...(perPaper ? [t('severalPapers', { shares: t.number(perPaper) })] : []),
    ...(election?.reopen ? [t('mayReopen', { answer: answers.at(-1) ?? '' })] : []),
    ...(election?.leastCast ? [t('leastCast', { members: membersText(election.leastCast, t) })] : []),
    ...(election?.dropsLast ? [t('dropsLast')] : []),
    ...(election?.openTie ? [t('openTie')] : []),
    ...(census?.class
      ? [t(isWritten ? 'long.classVotes' : 'classVotes', { name: census.class.name, count: census.entitled })]
      : []),
    ...(census?.presiding ? [t('castingOnly', { name: census.presiding.name })] : []),
  ]
}

export function barredProxyTexts({ standing }: MinutesPoll, t: MinutesTexts): string[] {
  const uncast = (standing?.proxies ?? []).flatMap(({ principal, isBarred }) => (isBarred ? [principal] : []))
  return uncast.length > 0 ? [t('barredProxies', { names: t.list(uncast) })] : []
}

/** The attendance is stated only if it has changed, or is too small. */
function electorate(
  { poll, censusBefore, isWritten, hadLatecomers, gone = [] }: Vote,
  t: MinutesTexts,
): string[] {
  const { decision } = poll
  if (!decision) return []
  const { barred } = decision
  const census = finalCensus(decision.census, decision.outcome)
  const isNews = !isWritten && (!census.quorate || !isDeepStrictEqual(census, censusBefore))
  const quorum =
    hadLatecomers && !census.quorate
      ? t('quorum.missedAtStart', { needed: census.shares?.quorum ? 0 : census.needed })
      : quorumText(census, t)
  return [
    ...(gone.length > 0 ? [t('hadGone', { names: t.list(gone) })] : []),
    ...(isNews ? [t(hadLatecomers ? 'atVoteStart' : 'atVote', { census: censusText(census, t) })] : []),
    ...(isNews && (census.needed > 0 || census.shares?.quorum) ? [quorum] : []),
    ...(barred.length > 0 ? [t('barred', { names: t.list(barred) })] : []),
    ...barredProxyTexts(poll, t),
  ]
}

/** Accounts for each vote that is not in the result. */
function turnout({ poll, isWritten, hasInvalidPapers }: Vote, t: MinutesTexts): string[] {
  const { voters, present, ending, decision, ballots } = poll
  if (ending === null || ending === 'aborted' || isUncounted(decision?.outcome)) return []
  const { blank = 0, unread = 0 } = decision?.outcome ?? {}
  const notCast = ballots ? ballots.papers.length - ballots.ballots.length : 0
  return [
    ...(present === null
      ? []
      : [
          t(hasInvalidPapers ? 'turnout.valid' : 'turnout', {
            cast: voters,
            electors: isWritten ? present : (decision?.outcome?.electors ?? present),
          }),
        ]),
    ...(ending === 'voted' || isWritten ? [] : [t(`ending.${ending}`)]),
    ...(notCast > 0 ? [t('notCast', { count: notCast })] : []),
    ...(blank > 0
      ? [t(isBlankAbstention(poll.decision) ? 'hall.abstained' : 'blanks', { count: blank })]
      : []),
    ...(unread > 0 ? [t('void', { count: unread })] : []),
  ]
}

function resultOf(vote: Vote, t: MinutesTexts): string | null {
  const { ending } = vote.poll
  if (ending === null) return t('underWay')
  if (ending === 'aborted') return t('aborted')
  return verdictText(vote.poll, t, reasonTexts(t.language), vote)
}
