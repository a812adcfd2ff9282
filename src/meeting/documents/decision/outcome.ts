// What a vote has decided, as a code and in a few words.

import { lacksTurnout, verdictOf } from '../../voting/verdict.ts'
import { winnersOf } from '../minutes/acceptance.ts'
import { adoptedText, decidedWords, isAdopted, isFirstReading } from '../minutes/decisions.ts'
import { answerText } from '../minutes/verdict.ts'
import { itemAsPut, type Vote } from '../minutes/votes.ts'
import { type MotionOutcome, outcomeWord } from './outcome-word.ts'
import type { DecisionWording } from './texts.ts'

/** The code that the list of decisions stores, and that the API gives. */
export function verdictCode(vote: Vote): string {
  const { poll, repeatedIn } = vote
  const { decision, annulled } = poll
  if (isFirstReading(vote)) return 'firstReading'
  if (winnersOf(vote).length > 0) return 'elected'
  // A further round of an election fills the other seats, and unseats nobody.
  if (repeatedIn !== undefined) return 'repeated'
  if (!decision?.outcome || lacksTurnout(decision.outcome) || vote.yieldsTo !== undefined) return 'none'
  const { type } = verdictOf({ ...decision, annulled }, decision.outcome)
  if (type === 'elected' || type === 'bloc') return 'nobody'
  return type === 'assented' ? 'carried' : type
}

/** What all winners have said to their election; null if they differ, or one was not asked. */
export function commonAnswer(vote: Vote): 'accepted' | 'declined' | null {
  const answers = new Set(
    winnersOf(vote).map((winner) => vote.item?.acceptances?.find(({ name }) => name === winner)?.accepts),
  )
  const [only] = answers
  if (answers.size !== 1 || only === undefined) return null
  return only ? 'accepted' : 'declined'
}

/** An annulled vote has no standing, but its purpose still says what it was on. */
const isClause = ({ whole, poll }: Vote): boolean =>
  whole !== undefined || (poll.annulled !== undefined && poll.decision?.purpose === 'clause')

/** A vote with a purpose resolves the words on its ballot, even if they are only its question. */
function putAs(vote: Vote): MotionOutcome['on'] {
  const { poll, item, isOnWhole, carriedItems, departures } = vote
  if (isClause(vote)) return 'clause'
  if (!isAdopted(vote)) return 'step'
  const { purpose, text } = poll.decision ?? {}
  const approvesReports = carriedItems.length > 0 && carriedItems.every(({ kind }) => kind === 'report')
  const isBareReport =
    purpose !== undefined &&
    item?.kind === 'report' &&
    (text || poll.question) === itemAsPut(vote, item).title
  const approvesMinutes = Boolean(item?.approves) && !departures.includes('wordsUnknown')
  if (approvesReports || (isOnWhole && (isBareReport || approvesMinutes))) return 'approval'
  if (adoptedText(vote) !== '') return 'motion'
  return vote.isWritten || (purpose && purpose !== 'amendment') ? 'title' : 'step'
}

const carriedWord = (vote: Vote, wording: DecisionWording): string =>
  isFirstReading(vote)
    ? wording.outcomes('firstReading')
    : outcomeWord({ verdict: 'carried', on: putAs(vote) }, wording.outcomes)

function carriedText(vote: Vote, wording: DecisionWording): string {
  const outcome = vote.poll.decision?.correction ? wording.t('approvedCorrected') : carriedWord(vote, wording)
  return vote.poll.decision?.outcome?.assent ? wording.outcomes('unopposed', { outcome }) : outcome
}

export function outcomeText(vote: Vote, wording: DecisionWording): string {
  const { annulled } = vote.poll
  if (vote.yieldsTo !== undefined) return wording.outcomes('undecided')
  if (!annulled) return countedOutcomeText(vote, wording)
  return wording.outcomes(annulled.replacedBy ? 'replaced' : 'annulled')
}

/** What the count has given, even if it was annulled later. */
export function countedOutcomeText(vote: Vote, wording: DecisionWording): string {
  const { t, outcomes } = wording
  const { annulled: _, ...counted } = vote.poll
  const { answers, decision } = counted
  const outcome = decision?.outcome
  if (!outcome || lacksTurnout(outcome)) return outcomes('undecided')
  if (outcome.declared?.result === 'accepted') return outcomes('accepted')
  const verdict = verdictOf(decision, outcome)
  switch (verdict.type) {
    case 'carried':
    case 'assented':
      return carriedText(vote, wording)
    case 'rejected':
    case 'disposed': {
      const how = decision.purpose && outcome.declared?.words
      return outcomeWord({ verdict: verdict.type, on: putAs(vote), how }, outcomes)
    }
    case 'chosen':
      if (decidedWords(vote) !== '') return carriedText(vote, wording)
      return outcomes('chosen', { answer: answerText(answers[verdict.answer] ?? '', t) })
    case 'elected':
    case 'bloc': {
      const winners = winnersOf({ ...vote, poll: counted })
      if (winners.length === 0) return outcomes('nobody')
      return outcomes('elected', {
        names: t.list(winners),
        n: winners.length,
        answer: commonAnswer(vote) ?? 'none',
      })
    }
    case 'tied':
    case 'none':
    case 'annulled':
      return outcomes('undecided')
  }
}
