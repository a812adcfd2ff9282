// The one wording of a decision. The minutes, an extract, the list, mails, the public page, the API and webhooks print it.

import type { Language } from '../../../texts/languages.ts'
import type { MinutesFacts } from '../../minutes/facts.ts'
import { allClausesOf } from '../../parts/agenda/standing/relations.ts'
import { decidedWords, decisionRows, isAdopted, isFirstReading } from '../minutes/decisions.ts'
import { isPutIn } from '../minutes/joint.ts'
import { subjectOf, type Vote, votesOf } from '../minutes/votes.ts'
import { warningReader } from '../warnings/reader.ts'
import type { Warning } from '../warnings/warning.ts'
import { figuresText } from './figures.ts'
import { outcomeText, verdictCode, winnersOf } from './outcome.ts'
import { remarksOn } from './remarks.ts'
import { type DecisionWording, decisionWording, type Reader } from './texts.ts'
import { enteredTexts } from '../minutes/afterwards.ts'

/** What one vote came to. */
export type VoteResult = Readonly<{
  /** A code, such as `carried` or `elected`. */
  verdict: string
  /** Whether it is in force. */
  isAdopted: boolean
  /** Such as "Resolved", or "Elected: Di Holm, who accepted". */
  outcome: string
  /** The words that were put; empty if the subject says all. */
  words: string
  figures: string
  remarks: string[]
  warnings: Warning[]
}>

export type Decision = VoteResult &
  Readonly<{
    /** Absent for an item that was postponed or not decided, or for which nobody stood. */
    vote?: Vote
    /** The number of its item, if it has one. */
    label: string
    place: string[]
    /** For programs. People get `name`, which has the item's headings too. */
    subject: string
    name: string
    /** The result as the full version and released fields have it. It can name voters, so it is empty for the public. */
    sentence: string
  }>

/** It also gets the warnings of `steps`, unless it has one of the same kind. */
export function resultOf(
  vote: Vote,
  votes: readonly Vote[],
  wording: DecisionWording,
  steps: readonly Vote[] = [],
): VoteResult {
  const { facts, reader } = wording
  const { warningsAt } = warningReader(facts)
  const warnings = warningsAt(facts, vote, wording)
  for (const warning of steps.flatMap((step) => warningsAt(facts, step, wording)))
    if (warnings.every(({ lead }) => lead !== warning.lead)) warnings.push(warning)
  return {
    verdict: verdictCode(vote),
    isAdopted: winnersOf(vote).length > 0 || (isAdopted(vote) && !isFirstReading(vote)),
    outcome: outcomeText(vote, wording),
    words: decidedWords(vote),
    figures: figuresText(vote, wording),
    remarks: remarksOn(vote, votes, wording),
    warnings: reader === 'public' ? warnings.map(({ lead }) => ({ lead, detail: '' })) : warnings,
  }
}

/** The question, unless it only repeats the title of its item. */
export const ownQuestion = (vote: Vote): string =>
  vote.poll.item !== null && subjectOf(vote) === vote.item?.title ? '' : vote.poll.question

function withoutVote(
  sentence: string,
  verdict: 'nobody' | 'postponed' | 'none',
  { facts, outcomes }: DecisionWording,
): VoteResult {
  const remarks = facts.long ? [sentence] : []
  return {
    verdict,
    isAdopted: false,
    outcome: outcomes(verdict === 'none' ? 'undecided' : verdict),
    words: '',
    figures: '',
    remarks,
    warnings: [],
  }
}

/** A list has no row for a clause, so its warnings go with the motion that it has shaped. */
function clauseVotesOf({ item, isOnWhole }: Vote, votes: readonly Vote[], { items }: MinutesFacts): Vote[] {
  const clauses = item && isOnWhole ? allClausesOf(items, item) : []
  return votes.filter(
    (one) =>
      one.whole === 'included' && clauses.some((clause) => one.item === clause || isPutIn(one, clause)),
  )
}

/** The decisions that stand, in the order of the agenda. If they were typed up, the last remark says so. `facts` are those of `printedFacts()`. */
export function decisionsOf(facts: MinutesFacts, language: Language, reader: Reader): Decision[] {
  const wording = decisionWording(facts, language, reader)
  const votes = votesOf(facts)
  const { t } = wording
  return decisionRows(facts, votes, t).map(
    ({ place, subject, name, result, vote, item = vote?.item, verdict, staysOpen }) => {
      const decided = vote
        ? { vote, ...resultOf(vote, votes, wording, clauseVotesOf(vote, votes, facts)) }
        : withoutVote(result, verdict ?? 'nobody', wording)
      return {
        ...decided,
        remarks: [
          ...decided.remarks,
          ...(staysOpen ? [t('open.stays', { title: staysOpen })] : []),
          ...enteredTexts(facts, wording),
        ],
        label: item?.label ?? '',
        place,
        subject,
        name,
        sentence: wording.isForOutsiders ? '' : result,
      }
    },
  )
}
