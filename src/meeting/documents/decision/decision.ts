// The one wording of a decision. The minutes, an extract, the list, mails, the public page, the API and webhooks print it.

import type { Language } from '../../../texts/languages.ts'
import type { MinutesFacts } from '../../minutes/facts.ts'
import { allClausesOf, motionsAbove } from '../../parts/agenda/standing/relations.ts'
import { amendedMotion } from '../../parts/agenda/tree.ts'
import { isDecided } from '../../minutes/acts/of-polls.ts'
import { decidedWords, decisionRows, isAdopted, isFirstReading, isStep } from '../minutes/decisions.ts'
import { isPutIn } from '../minutes/joint.ts'
import { itemAsPut, subjectOf, type Vote, votesOf } from '../minutes/votes.ts'
import { warningReader } from '../warnings/reader.ts'
import type { Notes, Warning } from '../warnings/warning.ts'
import { figuresText } from './figures.ts'
import { outcomeText, verdictCode } from './outcome.ts'
import { winnersOf } from '../minutes/acceptance.ts'
import { remarksOn } from './remarks.ts'
import { type DecisionWording, decisionWording, type Reader } from './texts.ts'
import { correctionTexts, enteredTexts } from '../minutes/afterwards.ts'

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
  /** Those of the remarks that say what officers did. */
  actRemarks?: string[]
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
    hasCorrection: boolean
  }>

const forReader = (warnings: Warning[], reader: Reader): Warning[] =>
  reader === 'public' ? warnings.map(({ lead }) => ({ lead, detail: '' })) : warnings

/** A motion that was put by its title alone was decided in those words, which a restated title no longer shows. */
function titleIfRestated(vote: Vote): string {
  const asPut = vote.item && itemAsPut(vote, vote.item)
  return asPut && asPut !== vote.item && ownQuestion({ ...vote, item: asPut }) === '' ? asPut.title : ''
}

/** What holds only of an amendment's vote names that amendment, or it would be read as a doubt about the vote on the motion. */
function besideOwn({ item }: Vote, notes: Notes, own: Notes, { t }: DecisionWording): Notes {
  if (item?.kind !== 'amendment') return notes
  const named = (text: string): string =>
    t('labelled', { label: t('amendment', { label: item.label }), text })
  return {
    sentences: notes.sentences.map((one) => (own.sentences.includes(one) ? one : named(one))),
    warnings: notes.warnings.map((one) =>
      own.warnings.some(({ lead }) => lead === one.lead) ? one : { ...one, lead: named(one.lead) },
    ),
  }
}

/** It also gets the notes of `steps`, unless it has the same. */
export function resultOf(vote: Vote, wording: DecisionWording, steps: readonly Vote[] = []): VoteResult {
  const { facts, reader } = wording
  const { at } = warningReader(facts, wording)
  const { warnings, ...own } = at(vote)
  const ofSteps = steps.map((step) => besideOwn(step, at(step), at(vote), wording))
  const sentences = [...new Set([own, ...ofSteps].flatMap((notes) => notes.sentences))]
  for (const warning of ofSteps.flatMap((notes) => notes.warnings))
    if (warnings.every(({ lead }) => lead !== warning.lead)) warnings.push(warning)
  return {
    verdict: verdictCode(vote),
    isAdopted: winnersOf(vote).length > 0 || (isAdopted(vote) && !isFirstReading(vote)),
    outcome: outcomeText(vote, wording),
    words: decidedWords(vote, titleIfRestated(vote)),
    figures: figuresText(vote, wording),
    remarks: remarksOn(vote, sentences, wording),
    actRemarks: sentences,
    warnings: forReader(warnings, reader),
  }
}

/** The question, unless it only repeats the title of its item. */
export const ownQuestion = (vote: Vote): string =>
  vote.poll.item !== null && subjectOf(vote) === vote.item?.title ? '' : vote.poll.question

/** `voided` are the item's votes that were stopped or annulled. */
function withoutVote(
  sentence: string,
  verdict: 'nobody' | 'postponed' | 'none',
  voided: readonly Vote[],
  wording: DecisionWording,
): VoteResult {
  const { facts, outcomes, reader } = wording
  const warnings = voided.flatMap((vote) => warningReader(facts, wording).at(vote).warnings)
  const remarks = facts.long ? [sentence] : []
  return {
    verdict,
    isAdopted: false,
    outcome: outcomes(verdict === 'none' ? 'undecided' : verdict),
    words: '',
    figures: '',
    remarks,
    warnings: forReader(warnings, reader),
  }
}

/** A list has no row for a clause, an amendment or a round without a winner, so their notes go with the decision that they have shaped. */
function stepsOf({ poll, item, isOnWhole }: Vote, votes: readonly Vote[], facts: MinutesFacts): Vote[] {
  if (item && poll.decision?.election)
    return votes.filter((one) => one.item === item && one.poll.id < poll.id && isStep(one))
  if (!item || !isOnWhole) return []
  const clauses = allClausesOf(facts.items, item)
  const isOnClause = (one: Vote): boolean =>
    clauses.some((clause) => one.item === clause || isPutIn(one, clause))
  const isOnAmendment = (one: Vote): boolean =>
    [item, ...clauses].some(({ id }) => id === amendedMotion(one.item))
  return votes.filter((one) => isOnClause(one) || isOnAmendment(one))
}

/** A plain item that is put by its title shows voters its text. The minutes have that above the outcome, but a list does not. */
function textOnBallot(vote: Vote): string {
  const { decision, standing } = vote.poll
  const isPutAsItStands =
    decision?.purpose === 'motion' && decision.kind === 'motion' && decision.text === undefined
  const isByTitle =
    vote.isOnWhole &&
    vote.item?.kind === 'other' &&
    ownQuestion({ ...vote, item: itemAsPut(vote, vote.item) }) === ''
  return isPutAsItStands && isByTitle ? (standing?.text ?? '') : ''
}

/** What several decisions repeat, and a mail says once. */
export type SharedNotes = Notes & Readonly<{ divisions: string[] }>

export function sharedNotesOf(facts: MinutesFacts, language: Language, reader: Reader): SharedNotes {
  const wording = decisionWording(facts, language, reader)
  const { atAll, divisions } = warningReader(facts, wording)
  const { sentences, warnings } = atAll(votesOf(facts))
  return {
    sentences: [...sentences, ...enteredTexts(facts, wording)],
    warnings: forReader(warnings, reader),
    divisions: divisions(),
  }
}

const isCorrected = (vote: Vote | undefined): boolean => Boolean(vote?.restated?.corrections.length)

/** The decisions that stand, in the order of the agenda. If they were typed up, the last remark says so. `facts` are those of `printedFacts()`. */
export function decisionsOf(facts: MinutesFacts, language: Language, reader: Reader): Decision[] {
  const wording = decisionWording(facts, language, reader)
  const votes = votesOf(facts)
  const { t } = wording
  const rows = decisionRows(facts, votes, t)
  // A correction of an amendment or of an annulled vote has no row of its own, and goes with its item.
  const unlisted = votes.filter((one) => isCorrected(one) && rows.every(({ vote }) => vote !== one))
  return rows.map(({ place, subject, name, result, vote, item = vote?.item, verdict, staysOpen }) => {
    const decided = vote
      ? { vote, ...resultOf(vote, wording, stepsOf(vote, votes, facts)) }
      : withoutVote(
          result,
          verdict ?? 'nobody',
          votes.filter((one) => item && one.item === item && !isDecided(one.poll)),
          wording,
        )
    const hidden = unlisted.filter(
      (one) => item && one.item && [one.item, ...motionsAbove(facts.items, one.item)].includes(item),
    )
    return {
      ...decided,
      words: decided.words || (vote ? textOnBallot(vote) : ''),
      remarks: [
        ...decided.remarks,
        ...hidden.flatMap((one) => correctionTexts(one, t, reader)),
        ...(staysOpen ? [t('open.stays', { title: staysOpen })] : []),
        ...enteredTexts(facts, wording),
      ],
      hasCorrection: [vote, ...hidden].some(isCorrected),
      label: item?.label ?? '',
      place,
      subject,
      name,
      sentence: wording.isForOutsiders ? '' : result,
    }
  })
}
