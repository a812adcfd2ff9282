// The figures of a vote in one line, and its majority where that is not the usual one.

import { isDeepStrictEqual } from 'node:util'
import type { Majority, Outcome } from '../../assembly/data.ts'
import { endsAlikeUnder } from '../../minutes/acts/same-outcome.ts'
import type { MinutesPoll } from '../../minutes/facts.ts'
import { isAgreement } from '../../voting/declaration.ts'
import { isBlankAbstention } from '../../voting/parts.ts'
import { baseOf, needsText, spokenPart } from '../minutes/share.ts'
import { answerText } from '../minutes/verdict.ts'
import type { Vote } from '../minutes/votes.ts'
import { capitalised } from '../warnings/sentences.ts'
import type { DecisionWording } from './texts.ts'
import { majoritiesForMotions, resolvesWords } from '../../voting/motion-majorities.ts'

type Count = number | string | null | undefined

/** Whether one threshold of heads is all that a majority has. */
const isPlain = ({ and, minimum, leastCast, by }: Majority): boolean =>
  !and && !minimum && !leastCast && by !== 'shares'

const isMoreThanHalf = (majority: Majority): boolean =>
  isPlain(majority) && spokenPart(majority.need) === 'half' && !majority.atLeast

/** More yes than no. */
export const isSimpleMajority = (majority: Majority): boolean =>
  isMoreThanHalf(majority) && majority.base === 'decided'

/** A chair's choice is named if it is a special majority, or if two thirds or that for the statutes would have turned the outcome. */
function isChoiceNotable(poll: MinutesPoll, { facts }: DecisionWording): boolean {
  const { decision } = poll
  const { majorities } = facts.rules
  if (decision?.isMajorityChosen === undefined || !decision.outcome || !resolvesWords(decision)) return false
  if (!isDeepStrictEqual(decision.majority, majorities.ordinary)) return true
  const { carried, yes, no, thresholds = [] } = decision.outcome
  const isNarrow = yes < no * 2 || thresholds.some((one) => Number(one.yes) * 3 < Number(one.of) * 2)
  if (carried !== true || majoritiesForMotions(majorities).length < 2) return false
  const statutes = majorities['statutes']
  return isNarrow || (statutes !== undefined && endsAlikeUnder(statutes, poll) === false)
}

/** More than half, of whatever base, needs no mention as long as it gives what a reader expects from the figures. */
function unusualMajority(poll: MinutesPoll, wording: DecisionWording): Majority | null {
  const { facts } = wording
  const { majority, outcome, kind } = poll.decision ?? {}
  if (majority && isChoiceNotable(poll, wording)) return majority
  if (!majority || !outcome || isSimpleMajority(majority)) return null
  // The remarks have each threshold with its figures.
  if (outcome.thresholds && isDeepStrictEqual(majority, facts.rules.majorities.ordinary)) return null
  if (!isMoreThanHalf(majority)) return majority
  if (kind === 'election') return null
  const isExpected = outcome.carried === outcome.yes > outcome.no || outcome.of === 0
  return isExpected ? null : majority
}

/** Such a majority has a name that everybody knows. */
const hasName = (majority: Majority): boolean =>
  isSimpleMajority(majority) ||
  (isPlain(majority) &&
    majority.base === 'decided' &&
    majority.atLeast &&
    ['twoThirds', 'threeQuarters'].includes(spokenPart(majority.need)))

/** The sentences on a majority that is too intricate for the line of figures. */
export function majorityRemarks({ poll }: Vote, wording: DecisionWording): string[] {
  const majority = unusualMajority(poll, wording)
  if (!majority || hasName(majority)) return []
  const { election } = poll.decision ?? {}
  const second = majority.and && baseOf(majority.and, election)
  return needsText(majority, baseOf(majority, election), wording.t, second)
}

const hasCommas = ({ answers }: MinutesPoll): boolean => answers.some((answer) => answer.includes(','))

/** Each answer with its votes, the highest first. */
function answerCounts(poll: MinutesPoll, outcome: Outcome, { t, figureTexts }: DecisionWording): string {
  const { shares, election, tally } = outcome
  const { election: terms } = poll.decision ?? {}
  const written = (count: Count): string => (count === null || count === undefined ? '–' : t.number(count))
  const counts: readonly Count[] = election?.ranked?.points ?? shares?.tally ?? tally
  const isYesOrNo = terms?.method === 'each'
  // A number after "Plan 2" or "15 %" would read as a part of it.
  const needsBrackets = poll.answers.some((answer) => /[\d%€$£]\W?$/u.test(answer))
  const each = poll.answers
    .map((answer, n) => ({
      name: terms ? answer : answerText(answer, t),
      count: tally[n] === null ? null : counts[n],
      against: shares ? shares.against?.[n] : election?.counts[n]?.no,
    }))
    .sort((one, other) => Number(other.count ?? -1) - Number(one.count ?? -1))
    .map(({ name, count, against }) =>
      isYesOrNo && count !== null
        ? figureTexts('forName', { name, yes: written(count), no: written(against) })
        : `${name} ${needsBrackets ? `(${written(count)})` : written(count)}`,
    )
    .join(isYesOrNo || hasCommas(poll) ? figureTexts.sign(';') : ', ')
  if (election?.ranked) return figureTexts('ranked', { method: terms?.method ?? '', counts: each })
  return shares ? figureTexts('inShares', { counts: each }) : each
}

/** The last stage of a ranked count, where a loser had as many first preferences as a winner. */
export function lastStageRemarks({ poll }: Vote, { t, figureTexts }: DecisionWording): string[] {
  const { election, shares, tally = [] } = poll.decision?.outcome ?? {}
  const { elected = [], stages = [] } = election?.ranked ?? {}
  const last = stages.slice(1).at(-1)
  if (!last || tally.includes(null)) return []
  const firsts = (shares?.tally ?? tally).map(Number)
  const fewest = Math.min(...firsts.filter((_, name) => elected.includes(name)))
  if (firsts.every((votes, name) => elected.includes(name) || votes < fewest)) return []
  const counts = poll.answers
    .map((name, n) => ({ name, votes: Number(last.votes[n]) }))
    .filter(({ votes }) => votes > 0)
    .sort((one, other) => other.votes - one.votes)
    .map(({ name, votes }) => `${name} ${t.number(votes)}`)
  return [figureTexts('lastStage', { counts: counts.join(t.sign(';')) })]
}

/** Where each may mark several names, the figures do not show how many voted. */
export function papersRemarks({ poll }: Vote, { facts, figureTexts }: DecisionWording): string[] {
  const { election, outcome } = poll.decision ?? {}
  if (!outcome || outcome.declared || facts.long) return []
  if (election?.method !== 'limited' || election.seats === 1) return []
  const n = outcome.electors - outcome.notVoted + (poll.hall?.invalid ?? 0)
  return [figureTexts('papers', { n, seats: election.seats })]
}

/** A long vote has its turnout in the head. */
function countSilent({ hall }: MinutesPoll, { notVoted }: Outcome, { facts }: DecisionWording): number {
  return facts.long ? 0 : notVoted - (hall?.invalid ?? 0)
}

function countedText(poll: MinutesPoll, outcome: Outcome, wording: DecisionWording): string {
  const { figureTexts } = wording
  const { decision, hall } = poll
  const { yes, no, abstain, blank, unread = 0 } = outcome
  const invalid = unread + ((hall ?? poll.totals?.post)?.invalid ?? 0)
  const silent = countSilent(poll, outcome, wording)
  const counts = [
    decision?.kind === 'motion'
      ? figureTexts('forAndAgainst', { yes, no })
      : answerCounts(poll, outcome, wording),
    ...(decision?.kind === 'motion' && abstain > 0 ? [figureTexts('abstained', { n: abstain })] : []),
    ...(blank > 0
      ? [figureTexts(isBlankAbstention(poll.decision) ? 'abstained' : 'blank', { n: blank })]
      : []),
    ...(invalid > 0 ? [figureTexts('invalid', { n: invalid })] : []),
    ...(silent > 0 ? [figureTexts('notVoted', { n: silent })] : []),
  ].join(decision?.kind !== 'motion' && hasCommas(poll) ? figureTexts.sign(';') : ', ')
  if (!isSecret(poll)) return counts
  const venue = decision?.manner === 'paper' ? wording.venue : 'hall'
  return venue === 'hall'
    ? figureTexts('secret', { counts })
    : figureTexts('secretOnPaper', { counts, venue })
}

export const isSecret = ({ decision }: MinutesPoll): boolean =>
  decision?.mode === 'secret' || decision?.manner === 'paper'

export const isAgreed = ({ decision, answers }: MinutesPoll): boolean =>
  isAgreement(decision?.outcome?.declared, answers)

function mannerOrCounts(poll: MinutesPoll, outcome: Outcome, wording: DecisionWording): string {
  const { figureTexts, reader, hasManyDeclarations } = wording
  const { declared, assent } = outcome
  if (assent) return poll.decision?.bloc ? figureTexts('acclaimed') : ''
  if (!declared) return countedText(poll, outcome, wording)
  if (declared.result === 'accepted' && !declared.words) return ''
  const mark = hasManyDeclarations ? '' : figureTexts(isAgreed(poll) ? 'agreed' : 'declared')
  if (declared.result === 'disposed' && poll.decision?.purpose) return mark
  // The chair's words can name voters, as in "with Bo against". They are public only where they are the outcome itself.
  // An extract keeps them, as a register may need "unanimously".
  const words = reader !== 'public' || declared.result === 'disposed' ? declared.words : undefined
  return words ? chairsWords(words, wording) : mark
}

/** Where the head says who declared outcomes, "Unanimously" is enough. Anything longer could pass for a count, and is quoted. */
function chairsWords(words: string, { figureTexts, hasManyDeclarations }: DecisionWording): string {
  if (!hasManyDeclarations) return figureTexts('declared.words', { words })
  const isPlain = /^[\p{L}’']+( [\p{L}’']+)?$/u.test(words)
  return isPlain ? capitalised(words) : figureTexts('declared.quoted', { words })
}

export function figuresText({ poll }: Vote, wording: DecisionWording): string {
  const outcome = poll.decision?.outcome
  if (!outcome) return ''
  const figures = mannerOrCounts(poll, outcome, wording)
  const majority = unusualMajority(poll, wording)
  if (!majority || !hasName(majority)) return figures
  const part = spokenPart(majority.need)
  if (part === 'half') return figures && wording.figureTexts('needingSimple', { figures })
  if (figures !== '') return wording.figureTexts('needing', { figures, part })
  return outcome.assent || outcome.declared?.result === 'accepted'
    ? ''
    : wording.figureTexts('needed', { part })
}
