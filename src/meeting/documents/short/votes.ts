// A vote in the short minutes: its one wording, and what differs from the terms in the head.

import { isDeepStrictEqual } from 'node:util'
import { isShortFor } from '../../../edge/text/shortened.ts'
import { undated } from '../../../edge/text/undated.ts'
import { catalogue } from '../../../texts/catalogue.ts'
import postInEnglish from '../../../texts/en/post.json' with { type: 'json' }
import { languages } from '../../../texts/languages.ts'
import type { AttachedMinutes } from '../../minutes/facts.ts'
import { isAmendment } from '../../parts/agenda/tree.ts'
import { proposedText, textBeforeCorrection } from '../../voting/words.ts'
import { ownQuestion, resultOf } from '../decision/decision.ts'
import { electedIn } from '../minutes/acceptance.ts'
import { restatedVoteTexts } from '../minutes/afterwards.ts'
import { announcementMarks } from '../minutes/announced.ts'
import { asides, type Block, cautions } from '../minutes/block.ts'
import { groupsOf } from '../minutes/named-votes.ts'
import { listedNominees } from '../minutes/nominees.ts'
import { nameByPlaces } from '../minutes/changes.ts'
import { incidentTexts } from '../warnings/sentences.ts'
import { withNumbersCited } from './amendments.ts'
import { questionOnAmended } from '../minutes/titles.ts'
import { answerText } from '../minutes/verdict.ts'
import { itemAsPut, type Vote } from '../minutes/votes.ts'
import { warningReader } from '../warnings/reader.ts'
import type { Notes, Warning } from '../warnings/warning.ts'
import { asideOf, hasNoHeading, isTitledByWords, isTitleQuoted } from './headings.ts'
import { isForFrenchCoOwners } from './law.ts'
import { awayTexts } from './people.ts'
import { hasAdvanceVotes, mannerSaid, openManner } from './terms.ts'
import type { ShortWording } from './texts.ts'

export type VotePrinting = Readonly<{
  usualManner: string | null
  /** Set if the head says that outcomes without figures were declared. */
  hasManyDeclarations: boolean
  /** The notes that the head has. */
  common: Notes
  /** Set if an aside says that the item was not announced. */
  isMarked: boolean
}>

/** Names every voter who did not say yes. */
function opponentTexts({ poll }: Vote, { facts, t }: ShortWording): string[] {
  if (!isForFrenchCoOwners(facts)) return []
  const { answers, decision } = poll
  // Unless each name is put by itself, a vote for a loser is one against the winner.
  const favoured = decision?.election?.method === 'each' ? answers : electedIn(poll)
  const unnamed = [
    ...favoured.map((name) => t('forName', { name })),
    ...answers.flatMap((answer, n) => (decision?.roles?.[n] === 'yes' ? answerText(answer, t) : [])),
    t('hall.inTotals'),
  ]
  return groupsOf(poll, t, facts)
    .filter(([label, names]) => names.length > 0 && !unnamed.includes(label))
    .map(([label, names]) => t('labelled', { label, text: names.join(', ') }))
}

/** A vote that has no outcome: it was cancelled, still runs, or had no rules. */
function undecidedText({ poll }: Vote, { t, short, facts }: ShortWording): string {
  const { id, question, answers, tally, ending } = poll
  if (facts.incidents?.some((one) => one.type === 'urnLost' && one.poll === id))
    return incidentTexts(t.language)('urnLost', { question })
  if (ending === null || ending === 'aborted')
    return short(ending === null ? 'running' : 'cancelled', { question })
  const counts = answers
    .map((answer, n) => `${answerText(answer, t)} ${t.number(tally?.[n] ?? 0)}`)
    .join(', ')
  return short('strawPoll', { question, counts })
}

/** A box at its item tells of it, or nobody had voted. Hands may have been raised without an entry. */
function needsNoLine({ poll }: Vote, { facts: { acts = [], polls } }: ShortWording): boolean {
  const { kind, boxedAt = [] } = acts.find(({ former }) => former === poll.id) ?? {}
  if (kind === 'stoppedUnseen') return poll.voters === 0 && !poll.decision?.manner
  return poll.item !== null && polls.some(({ id, item }) => item === poll.item && boxedAt.includes(id))
}

const postTexts = catalogue('post', postInEnglish)
const maxDayLength = 40

/** The day of the earlier minutes, if these are the words with which Plenum moves their approval, in any language. */
function usualApprovalIn(words: string, { title }: AttachedMinutes): { day: string; name: string } | null {
  for (const t of languages.map((language) => postTexts(language)))
    for (const name of [title, undated(title, words)]) {
      const [before = '', after = ''] = t('approval.text', { title: name, day: '\n' }).split('\n')
      const day = words.slice(before.length, words.length - after.length)
      if (words === before + day + after && day.length <= maxDayLength && /\d{4}$/.test(day))
        return { day, name: t('approval.title', { day }) }
    }
  return null
}

/** The question, unless it only names its item. The desk puts an amendment by one word and its quoted name. */
function questionOf(vote: Vote): string {
  const { item, poll } = vote
  const [, quoted = ''] = /^\p{L}+ [“„«”]\s?(.+?)\s?[”“»]?$/u.exec(poll.question) ?? []
  const names = item
    ? [item.title, ...languages.flatMap((language) => nameByPlaces(item, language) ?? [])]
    : []
  const isUsual = names.some((name) =>
    isShortFor(item && isAmendment(item) && quoted ? quoted : poll.question, name),
  )
  return isUsual && poll.item !== null ? '' : ownQuestion(vote)
}

/** The words put, less what the lines above them say. A vote without words of its own has decided its question. */
function wordsOf(vote: Vote, words: string, wording: ShortWording): string {
  const { item, poll, carriedItems } = vote
  if (words === '') {
    if (poll.decision?.kind !== 'motion' || poll.decision.bloc) return ''
    const needsTitle = item && (isTitledByWords(item, wording) || isTitleQuoted(item, wording))
    return questionOf(vote) || (needsTitle ? item.title : '')
  }
  if (item && isAmendment(item) && words === item.text) return ''
  const correction = (poll.decision?.outcome?.carried && poll.decision.correction) || ''
  const moved = textBeforeCorrection({ text: words, correction }) ?? words
  const approval = item?.approves && usualApprovalIn(moved, item.approves)
  if (approval) {
    const needsName = !item.title.includes(approval.day)
    return needsName ? `${approval.name}\n${correction}`.trim() : correction
  }
  const isListOfTitles =
    carriedItems.length > 1 && carriedItems.every((one) => proposedText(one) === undefined)
  if (isListOfTitles) return words.replaceAll('\n', wording.t.sign(';'))
  return item ? withNumbersCited(item, words, wording) : words
}

function figuresOf(vote: Vote, figures: string, wording: ShortWording, printing: VotePrinting): string {
  const manner = openManner(vote)
  if (manner === null || manner === printing.usualManner) return figures
  const hasAdvance = String(hasAdvanceVotes(vote))
  return wording.short('byManner', { manner: mannerSaid(manner, [vote]), hasAdvance, figures })
}

/** The remark that would only repeat the list of nominees above. */
function nomineesAgain({ item, poll }: Vote, { facts, votes, t }: ShortWording): string[] {
  if (!item || facts.long) return []
  const listed = listedNominees(item, votes, t).map(({ name }) => name)
  const isSame = isDeepStrictEqual(new Set(listed), new Set(poll.answers))
  return isSame ? [t('declared.among', { names: t.list(poll.answers) })] : []
}

const withoutCommon = (warnings: readonly Warning[], common: readonly Warning[]): Warning[] =>
  warnings.filter(({ lead }) => !common.some((one) => one.lead === lead))

export function voteBlocks(vote: Vote, wording: ShortWording, printing: VotePrinting): Block[] {
  const { facts, votes, t, short } = wording
  const { decision } = vote.poll
  const restated = restatedVoteTexts(vote, t, wording.reader)
  if (!decision?.outcome)
    return [
      ...asides([
        ...(facts.long || needsNoLine(vote, wording) ? [] : [undecidedText(vote, wording)]),
        ...restated,
      ]),
      ...cautions(warningReader(facts, wording).at(vote).warnings),
    ]
  const { outcome, remarks, warnings, isAdopted, ...result } = resultOf(vote, {
    ...wording,
    hasManyDeclarations: printing.hasManyDeclarations,
  })
  const words = wordsOf(vote, result.words, wording)
  const question = questionOf({ ...vote, item: vote.item && itemAsPut(vote, vote.item) })
  const isInHeading = vote.item && question === questionOnAmended(vote.item, votes)
  const saidApart = [
    ...restated,
    ...nomineesAgain(vote, wording),
    ...printing.common.sentences,
    ...(printing.isMarked ? announcementMarks(facts, vote, t, wording.reader) : []),
    ...warningReader(facts, wording).divisions(),
  ]
  const aside =
    vote.item && vote.poll.item !== null && hasNoHeading(vote.item, wording)
      ? asideOf(vote.item, wording)
      : ''
  const details = [
    `${figuresOf(vote, result.figures, wording, printing)} ${aside}`.trim(),
    remarks.filter((remark) => !saidApart.includes(remark)).join(' '),
    ...awayTexts(vote, wording),
    ...(wording.reader === 'extract' ? [] : opponentTexts(vote, wording)),
    ...restated,
  ].filter(Boolean)
  const isAccepted = decision.outcome.declared?.result === 'accepted' && words === '' && details.length === 0
  return [
    ...asides(
      question === '' || question === words || isInHeading
        ? []
        : [t('labelled', { label: short('question'), text: question })],
    ),
    isAccepted
      ? { type: 'lines', texts: [`${outcome}.`] }
      : { type: 'outcome', outcome, words, details, isAdopted },
    ...cautions(withoutCommon(warnings, printing.common.warnings)),
  ]
}
