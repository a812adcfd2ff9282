// What a reader needs beside a vote's outcome and figures: why it came out so, and what became of it.

import { decisionTextsIn } from '../../../secretariat/decisions.ts'
import type { Language } from '../../../texts/languages.ts'
import type { MinutesFacts, MinutesItem } from '../../minutes/facts.ts'
import { reasonText, type Reason } from '../../voting/reason-words.ts'
import { reasonsFor } from '../../voting/reasons.ts'
import { acceptanceText, winnersOf } from '../minutes/acceptance.ts'
import { restatedVoteTexts } from '../minutes/afterwards.ts'
import { announcementMarks } from '../minutes/announced.ts'
import { isFirstReading, itemsToReadAgain } from '../minutes/decisions.ts'
import { standingTexts } from '../minutes/standing.ts'
import { barredProxyTexts } from '../minutes/vote.ts'
import type { Vote } from '../minutes/votes.ts'
import { reasonTexts } from '../minutes/wording.ts'
import { lastStageRemarks, majorityRemarks, papersRemarks } from './figures.ts'
import { commonAnswer, countedOutcomeText } from './outcome.ts'
import type { DecisionWording } from './texts.ts'
import { noQuorumTexts } from '../minutes/no-quorum.ts'

/** The figures or the majority say these already. */
const saidElsewhere = new Set<Reason['type']>(['needed', 'minimum', 'declared', 'declared.words'])

function reasonRemarks(
  { poll, passings, hasRunOff }: Vote,
  { t, outcomes, reader }: DecisionWording,
): string[] {
  const { decision, answers } = poll
  if (!decision?.outcome) return []
  return reasonsFor({ ...decision, answers, passings, hasRunOff }, decision.outcome).flatMap((reason) => {
    if (saidElsewhere.has(reason.type)) return []
    if (reader === 'public' && reason.type === 'tiebreak.entered') return []
    if (reader === 'public' && reason.type === 'tiebreak') return outcomes('tiebreak', reason.values)
    return reasonText(reason, reasonTexts(t.language))
  })
}

/** That a winner declined or is not eligible rests on an officer's word. */
function passingRemarks({ passings }: Vote, { outcomes, reader }: DecisionWording): string[] {
  if (reader === 'public') return []
  const hasReason = reader === 'member' ? 'true' : 'withheld'
  return passings
    .filter(({ cause }) => cause !== 'otherOffice')
    .map(({ by, name, reason }) => outcomes('passedOverBy', { by, name, reason, hasReason }))
}

/** Who could not vote, and whether the meeting could decide. */
function electorateRemarks({ poll }: Vote, { t, outcomes, isForOutsiders }: DecisionWording): string[] {
  if (!poll.decision) return []
  const { census, barred, outcome } = poll.decision
  const barredText = isForOutsiders
    ? outcomes('barred', { n: barred.length })
    : t('barred', { names: t.list(barred) })
  return [
    ...(census.class ? [t('ofClass', { name: census.class.name })] : []),
    ...(barred.length > 0 ? [barredText] : []),
    ...(isForOutsiders ? [] : barredProxyTexts(poll, t)),
    ...noQuorumTexts(census, outcome, poll.voters, outcomes),
  ]
}

/** Names those who lost, where no figures do. */
function rivalRemarks(vote: Vote, { t }: DecisionWording): string[] {
  const { decision, answers, annulled } = vote.poll
  if (annulled) return []
  const names = decision?.bloc ?? (decision?.outcome?.declared?.winners ? answers : [])
  const hasLosers = names.length > Math.max(winnersOf(vote).length, decision?.kind === 'choice' ? 1 : 0)
  return hasLosers ? [t('declared.among', { names: t.list(names) })] : []
}

function demandRemarks({ poll: { demands } }: Vote, { t, isForOutsiders }: DecisionWording): string[] {
  if (!demands) return []
  if (isForOutsiders) return [reasonTexts(t.language)('demanded')]
  return [t('declared.demanded', { names: t.list(demands.map(({ name }) => name)) })]
}

function laterRemarks(vote: Vote, { t, outcomes }: DecisionWording): string[] {
  const ofItem = ({ title }: MinutesItem, text: string): string => t('labelled', { label: title, text })
  return [
    ...(commonAnswer(vote) ? [] : acceptanceText(vote, t)),
    ...(isFirstReading(vote)
      ? [t('open.reading')]
      : itemsToReadAgain(vote).map((item) => ofItem(item, t('open.reading')))),
    ...(vote.repeatedIn === undefined
      ? vote.putAgain.map(({ item }) => ofItem(item, outcomes('repeated')))
      : [outcomes('repeated')]),
  ]
}

function annulmentRemarks(vote: Vote, wording: DecisionWording): string[] {
  const { annulled } = vote.poll
  if (!annulled) return []
  const { outcomes, isForOutsiders } = wording
  const was = outcomes('void', { outcome: countedOutcomeText(vote, wording) })
  return annulled.replacedBy || isForOutsiders
    ? [was]
    : [outcomes('annulledBy', { by: annulled.by, reason: annulled.reason }), was]
}

/** A vote that repeats an erased run-off decides nothing. */
export function repetitionRemarks({ long }: MinutesFacts, language: Language): string[] {
  const erased = long?.incidents.find((one) => one.type === 'runOffErased')
  return erased ? [decisionTextsIn(language)('repetition', erased)] : []
}

/** `ofActs` are the plain sentences on what officers did. */
export function remarksOn(vote: Vote, ofActs: readonly string[], wording: DecisionWording): string[] {
  const { t, facts } = wording
  const isWithheld =
    !vote.poll.decision?.outcome?.declared && vote.poll.decision?.outcome?.tally.includes(null)
  return [
    ...repetitionRemarks(facts, t.language),
    ...annulmentRemarks(vote, wording),
    ...papersRemarks(vote, wording),
    ...lastStageRemarks(vote, wording),
    ...majorityRemarks(vote, wording),
    ...reasonRemarks(vote, wording),
    ...passingRemarks(vote, wording),
    ...(isWithheld ? [t('withheld')] : []),
    ...rivalRemarks(vote, wording),
    ...electorateRemarks(vote, wording),
    ...ofActs,
    ...demandRemarks(vote, wording),
    ...laterRemarks(vote, wording),
    ...standingTexts(vote, t),
    ...(vote.isWritten ? [] : announcementMarks(facts, vote, t, wording.reader)),
    ...restatedVoteTexts(vote, t, wording.reader),
  ]
}
