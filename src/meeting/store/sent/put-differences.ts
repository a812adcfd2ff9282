// Says how a question differs from what its item had at the opening. What the meeting itself has changed is no difference.

import { isDeepStrictEqual } from 'node:util'
import * as v from 'valibot'
import { differingPassages } from '../../../edge/text/differing.ts'
import { foldText } from '../../../hub/text.ts'
import { activityTextsIn } from '../../../secretariat/activity/field-words.ts'
import { catalogue } from '../../../texts/catalogue.ts'
import english from '../../../texts/en/incidents.json' with { type: 'json' }
import type { Language } from '../../../texts/languages.ts'
import type { Majority, QuestionTerms } from '../../assembly/data.ts'
import type { Rules } from '../../assembly/rules.ts'
import { decisionFields } from '../../assembly/terms.ts'
import type { Happening } from '../../incidents/kinds.ts'
import type { Roll } from '../../model/assembly.ts'
import type { MemberId } from '../../model/member.ts'
import { standing } from '../../parts/agenda/outcome.ts'
import { guessNamesItem } from '../../parts/agenda/standing/adapter/guess-announced.ts'
import { allClausesOf, clausesOf, motionsAbove, relationOf } from '../../parts/agenda/standing/relations.ts'
import { hasSentences } from '../../parts/agenda/standing/sentences.ts'
import {
  carriedAmendments,
  isStruck,
  wordsAsMoved,
  wordsOfWhole,
} from '../../parts/agenda/standing/wording.ts'
import { ancestorsOf, isAmendment } from '../../parts/agenda/tree.ts'
import type { Agenda, Item } from '../../parts/agenda/types.ts'
import { isSameQuestion } from '../../voting/asked.ts'
import { isBarredBy, rollOfClass } from '../../voting/franchise.ts'
import { termsOfClass } from '../../voting/repeat.ts'
import { draftFor, isBarLeftToDesk, settingFor } from '../../voting/item-terms.ts'
import { namesOn } from '../../voting/marks.ts'
import { majorityFor } from '../../voting/needed.ts'
import { isUncontested } from '../../voting/uncontested.ts'
import { proposedText, textBeforeCorrection } from '../../voting/words.ts'
import { differenceTexts, fullTitleOf, isSecret } from './differences.ts'
import { type Aspect, itemDifferences, type Offer } from './item-differences.ts'
import { leftByMeeting, type LeftItem, type OpenedItem, openedMotionAbove } from './left-by-meeting.ts'
import { resolvesWords } from '../../voting/motion-majorities.ts'

export const incidentTextsIn = catalogue('incidents', english)

export type PutQuestion = QuestionTerms & Readonly<{ question: string; answers: readonly string[] }>

/** A candidacy that has ended since the opening. */
export type Withdrawal = Readonly<{ item: number; member: MemberId | null; name: string; isOwn: boolean }>

export type Setting = Readonly<{
  opened: readonly OpenedItem[]
  agenda: Agenda
  rules: Rules
  withdrawals: readonly Withdrawal[]
  /** Those among `membersNamedBy` who have a vote, and the substitutes who have one. */
  entitled: Roll
  language: Language
  /** Whether the question says that the chair was asked for its words. */
  wasChairAsked?: true | undefined
}>

type Difference = Pick<Extract<Happening, { type: 'putDiffers' }>, 'what' | 'before' | 'after'> & {
  isWorded?: true
  preparedMajority?: Majority
}

const ifValid = <Schema extends v.GenericSchema>(schema: Schema) => v.fallback(v.optional(schema), undefined)
const Texts = v.array(v.string())

/** A draft is stored unchecked. A term that no question could have is taken as not prepared. */
const PreparedFields = v.object({
  kind: ifValid(decisionFields.kind),
  question: ifValid(v.string()),
  text: ifValid(v.string()),
  answers: ifValid(Texts),
  wordings: ifValid(Texts),
  bloc: ifValid(Texts),
  mode: ifValid(v.string()),
  manner: ifValid(v.string()),
  majority: ifValid(decisionFields.majority.wrapped),
  election: ifValid(decisionFields.election.wrapped),
  barred: ifValid(decisionFields.barred.wrapped),
  class: ifValid(decisionFields.class.wrapped),
})
type Prepared = v.InferOutput<typeof PreparedFields>

/** A question, and one item that it is about: as it `was` at the opening, and as it `is`. */
type Subject = Readonly<{
  put: PutQuestion
  was: OpenedItem
  is: Item
  prepared: Prepared
  left: readonly LeftItem[]
}>
type Comparison = Setting & Subject

/** One aspect as it was planned and as it is put, and how an incident words a difference in it. */
type Sides = Readonly<{ planned: Offer; put: Offer; told: Difference }>

const sides = <Name extends Aspect>(
  aspect: Name,
  [planned, put]: Offer[Name][],
  told: Difference,
): Sides[] => [{ planned: { [aspect]: planned }, put: { [aspect]: put }, told }]

function passages(what: Difference['what'], planned: string, put: string): Difference {
  const [before, after] = differingPassages(foldText(planned), foldText(put))
  return { what, before: before || '–', after: after || '–' }
}

const wordSides = (planned: string, put: string): Sides[] =>
  sides('words', [planned, put], passages('words', planned, put))

/** A clause that is made during the meeting has the terms of its motion. Any other late item is marked as such. */
function subjectsOf(
  put: PutQuestion,
  { opened: kept, agenda, rules }: Pick<Setting, 'opened' | 'agenda' | 'rules'>,
): Subject[] {
  if (put.purpose === 'side') return []
  const left = leftByMeeting(kept, agenda)
  const opened = kept.map((one) => ({ parent: left.find(({ id }) => id === one.id)?.parent ?? null, ...one }))
  function asOpened(is: Item): OpenedItem | undefined {
    const motion = openedMotionAbove(opened, agenda, is)
    const part = left.find(({ id }) => id === is.id)
    const isClause = motion && (part ?? motionsAbove(agenda, is).find(({ id }) => id === motion.id))
    const late = isClause && { ...is, parent: motion.id, title: '', text: part?.original ?? '', draft: null }
    return opened.find(({ id }) => id === is.id) ?? late
  }
  const ids = put.items ?? (typeof put.item === 'number' ? [put.item] : null)
  return agenda
    .filter(({ id }) =>
      ids ? ids.includes(id) : opened.some((one) => one.id === id && guessNamesItem(one, put)),
    )
    .flatMap((is) => {
      const was = asOpened(is)
      if (!was) return []
      // An amendment can be accepted by its mover, whatever terms its motion has.
      const draft = isAmendment(was) ? was.draft : draftFor(opened, was, settingFor(put, rules))
      return { put, was, is, left, prepared: v.parse(PreparedFields, draft ?? {}) }
    })
}

/** The clauses that a vote on the whole resolves without a vote of their own, and whose terms have changed since the opening. */
function clausesWithin(whole: Subject, setting: Pick<Setting, 'opened' | 'agenda' | 'rules'>): Subject[] {
  const { put, is } = whole
  const { agenda } = setting
  if (put.purpose !== 'motion') return []
  const items = allClausesOf(agenda, is)
    .filter(
      (clause) =>
        clause.decidedBy === undefined &&
        ![clause, ...motionsAbove(agenda, clause).slice(0, -1)].some(isStruck),
    )
    .map(({ id }) => id)
  return subjectsOf({ ...put, items }, setting).filter(
    (clause) => !isDeepStrictEqual(clause.was.draft, clause.is.draft),
  )
}

/** A counter-motion from the floor takes the place of the motion above it. So it needs that one's terms, and so do its own parts and rivals. */
function counteredBy(put: PutQuestion, setting: Pick<Setting, 'opened' | 'agenda' | 'rules'>): Subject[] {
  const { agenda, opened } = setting
  const item = agenda.find(({ id }) => id === (put.items?.[0] ?? put.item))
  if (item?.kind !== 'motion' || put.isMajorityChosen === undefined) return []
  const upwards = [item, ...ancestorsOf(agenda, item)]
  const end = upwards.findIndex(
    (one) => relationOf(agenda, one) === 'independent' || opened.some(({ id }) => id === one.id),
  )
  const rival = upwards.slice(0, end).findLast((one) => relationOf(agenda, one) === 'rival')
  return rival?.parent ? subjectsOf({ ...put, items: [rival.parent] }, setting) : []
}

/** The members whose names a difference in the voters can need. */
export function membersNamedBy(
  put: PutQuestion,
  setting: Pick<Setting, 'opened' | 'agenda' | 'rules'>,
): MemberId[] {
  const prepared = subjectsOf(put, setting)
    .flatMap((one) => [one, ...clausesWithin(one, setting)])
    .concat(counteredBy(put, setting))
    .map((one) => one.prepared)
  return [{ barred: put.barred, class: put.census.class }, ...prepared].flatMap((terms) => [
    ...(terms.barred ?? []),
    ...(terms.class?.members ?? []),
  ])
}

/** A run-off, or a round for seats that are left, is meant to have fewer names and other terms. Yes or no on a leader is not. */
function isLaterRound({ put, is }: Comparison): boolean {
  const isYesOrNo = put.kind === 'motion' && !put.bloc
  return standing(is.counts).some(
    ({ kind, bloc, declared, poll, purpose, wordings }) =>
      (kind !== 'motion' || bloc) &&
      purpose !== 'side' &&
      !(isYesOrNo && wordings) &&
      !(declared && poll === put.repeats),
  )
}

function nameSides({ was, is, opened, agenda }: Comparison): Sides[] {
  if (isAmendment(is) || opened.every(({ id }) => id !== is.id)) return []
  const titles = [was.title, is.title].map(foldText)
  return [
    ...sides('title', titles, passages('words', was.title, is.title)),
    ...sides(
      'heading',
      [was.parent, is.parent],
      passages('words', fullTitleOf(opened, was), fullTitleOf(agenda, is)),
    ),
  ]
}

/** An item that was moved under another heading is told as that. */
function relationSides({ was, is, opened, agenda, language }: Comparison): Sides[] {
  if (was.parent !== is.parent) return []
  const planned = relationOf(opened, was)
  const t = incidentTextsIn(language)
  return sides('relation', [planned, relationOf(agenda, is)], {
    what: 'majority',
    before: t('putDiffers.relation', { relation: planned }),
    after: t('putDiffers.relation', { relation: 'independent' }),
  })
}

/** The words that the item should have by now: empty if it was announced without any, and null if nobody can tell. */
function plannedWords({ put, was, is, agenda, prepared, left }: Comparison): string | null {
  const item = left.find(({ id }) => id === was.id)
  if (!item || item.isWorkedIn) return null
  const lateAmendments = agenda.filter((one) => isAmendment(one) && left.every(({ id }) => id !== one.id))
  const whole = wordsOfWhole([...left, ...lateAmendments], item)
  if (clausesOf(left, item).length > 0 && !put.items) return whole
  const hasWords = proposedText(was) !== undefined || carriedAmendments(agenda, is).length > 0
  return hasWords ? item.text : (prepared.text ?? '')
}

/**
 * The text from which the desk asks the chair to word a motion, or null if it does not ask. That is the whole that its
 * clauses leave, or the text as moved if amendments overlap: "Pay 50", if both "Pay 45" and "Pay 40 now" were carried.
 */
function startOfChairsWords(
  { put, is, agenda, wasChairAsked }: Comparison,
  planned: string | null,
): string | null {
  if (!wasChairAsked || put.kind !== 'motion' || put.items) return null
  if (planned !== null)
    return clausesOf(agenda, is).length > 0 && planned === wordsOfWhole(agenda, is) ? planned : null
  const carried = carriedAmendments(agenda, is)
  const overlap = carried.length > 0 && carried.every(({ original }) => original !== undefined)
  return overlap ? wordsAsMoved(agenda, is) : null
}

const offered = ({
  answers = [],
  wordings,
}: Pick<Prepared, 'wordings'> & { answers?: readonly string[] | undefined }): string =>
  answers
    .map((answer, n) => [answer, wordings?.[n]].filter(Boolean).join(': '))
    .toSorted()
    .join('; ')

function textSides(comparison: Comparison): Sides[] {
  const { put, is, prepared, agenda } = comparison
  const text = (put.items ? undefined : textBeforeCorrection(put)) || is.text || is.title
  // The wordings of a choice were compared when that was put.
  const wasOffered = standing(is.counts).some(({ items, wordings }) => !items && wordings?.includes(text))
  if (put.kind === 'election' || put.bloc || isLaterRound(comparison) || wasOffered) return []
  if (prepared.kind === 'choice' && prepared.answers?.length && !put.items)
    return wordSides(offered(prepared), offered(put))
  const planned = plannedWords(comparison)
  const start = startOfChairsWords(comparison, planned)
  if (start !== null)
    return sides('words', [start, text], { ...passages('words', start, text), isWorded: true })
  if (planned === null) return []
  if (put.wordings && !put.items) {
    const further = put.wordings.filter((words) => words !== '' && !hasSentences(planned, words))
    return further.length > 0 ? wordSides(planned, further.join('; ')) : []
  }
  if (prepared.text === text) return []
  // Without a text, the question says all.
  const isOwn = put.item !== is.id || put.repeats !== null || isSameQuestion(is.title, put.question, null)
  return planned !== '' || isOwn || carriedAmendments(agenda, is).length > 0
    ? wordSides(planned, text)
    : wordSides(prepared.question ?? '', put.question)
}

function majoritySides({ put, prepared, rules, language }: Comparison): Sides[] {
  const { kind = put.kind, majority, election } = prepared
  const isUsualMotion = majority === null && kind === 'motion' && put.kind === 'motion' && !put.bloc
  if (!majority && !isUsualMotion) return []
  const planned = majorityFor(rules, { kind, majority: majority ?? null, ...(election && { election }) })
  const isLeftToChair = put.isMajorityChosen !== undefined && resolvesWords(put)
  if (!planned || (isLeftToChair && isDeepStrictEqual(planned, rules.majorities['ordinary']))) return []
  const needed = (one: Majority | null): string =>
    incidentTextsIn(language)('putDiffers.need', {
      reach: one ? (one.atLeast ? 'atLeast' : 'above') : 'most',
      part: one?.need.join('/') ?? '',
    })
  const [before, after] =
    needed(planned) === needed(put.majority)
      ? differenceTexts(planned, put.majority, activityTextsIn(language))
      : [needed(planned), needed(put.majority)]
  return sides('majority', [planned, put.majority], {
    ...passages('majority', before, after),
    ...(isLeftToChair && { preparedMajority: planned }),
  })
}

function countingSides(comparison: Comparison): Sides[] {
  const { put, prepared, language } = comparison
  const { election } = prepared
  if (put.isMajorityChosen && resolvesWords(put)) return majoritySides(comparison)
  // Those who stand unopposed can be elected together, by a motion.
  if (isLaterRound(comparison) || (election && put.bloc && put.bloc.length <= election.seats)) return []
  if (!election || !put.election) return majoritySides(comparison)
  // Or the desk asks yes or no for each of them.
  const isUnopposed = put.election.method === 'each' && isUncontested(election, namesOn(put))
  const planned = {
    method: isUnopposed ? 'each' : election.method,
    seats: Math.min(election.seats, namesOn(put).length),
  }
  const now = { method: put.election.method, seats: put.election.seats }
  const told = passages('majority', ...differenceTexts(planned, now, activityTextsIn(language)))
  return [...sides('counting', [planned, now], told), ...majoritySides(comparison)]
}

function secrecySides({ put, prepared, language }: Comparison): Sides[] {
  const t = incidentTextsIn(language)
  return sides(
    'isSecret',
    [prepared, put].map(isSecret),
    passages('majority', t('putDiffers.secret'), t('putDiffers.open')),
  )
}

function candidateSides(comparison: Comparison): Sides[] {
  const { put, was, is, prepared, withdrawals } = comparison
  const names = put.bloc ?? (put.election && namesOn(put))
  if (!names || isLaterRound(comparison)) return []
  const standingIn = ({ candidates }: OpenedItem): string[] =>
    candidates.flatMap(({ name, stands }) => (stands ? name : []))
  const { answers = [], election, bloc = [] } = prepared
  const announced =
    was.candidates.length > 0 ? standingIn(was) : election ? namesOn({ answers, election }) : bloc
  const ended = new Map(withdrawals.filter(({ item }) => item === is.id).map((one) => [one.name, one]))
  // A name that the desk has typed and taken back during the meeting may be a slip.
  const members = [...ended.values()].flatMap(({ name, member }) => (member === null ? [] : name))
  const stayed = [...announced, ...members].filter((name) => !ended.get(name)?.isOwn)
  const planned = [...new Set([...stayed, ...standingIn(is)].map(foldText))].filter(Boolean)
  return sides('candidates', [planned, names], {
    what: 'candidates',
    before: planned.join(', '),
    after: names.join(', '),
  })
}

function voterSides({ put, is, agenda, prepared, entitled, language }: Comparison): Sides[] {
  const t = incidentTextsIn(language)
  const votersBy = (barred: readonly MemberId[], only?: Prepared['class']) => {
    const members = Array.from(only ? rollOfClass(entitled, only) : entitled)
    const names = members.filter((one) => isBarredBy(barred, one)).map(([, { name }]) => name)
    const others = members.filter((one) => !isBarredBy(barred, one)).map(([id, { name }]) => [id, name])
    const voters = only ? `${only.name} (${members.length})` : t('putDiffers.all')
    return {
      voting: [only !== undefined, others],
      text: names.length > 0 ? t('putDiffers.without', { voters, names: t.list(names) }) : voters,
    }
  }
  const planned = votersBy(prepared.barred ?? (isBarLeftToDesk(agenda, is) ? put.barred : []), prepared.class)
  const now = votersBy(put.barred, put.census.class && termsOfClass(put.census.class))
  return sides('voters', [planned.voting, now.voting], {
    what: 'voters',
    before: planned.text,
    after: now.text,
  })
}

const termSides = (comparison: Comparison): Sides[] => [
  ...countingSides(comparison),
  ...secrecySides(comparison),
  ...voterSides(comparison),
]

function sidesOf(comparison: Comparison): Sides[] {
  return [
    ...nameSides(comparison),
    ...textSides(comparison),
    ...candidateSides(comparison),
    ...relationSides(comparison),
    ...termSides(comparison),
    ...clausesWithin(comparison, comparison).flatMap((clause) => termSides({ ...comparison, ...clause })),
  ]
}

export function putDifferences(put: PutQuestion, setting: Setting): Difference[] {
  const all = subjectsOf(put, setting)
    .flatMap((subject) => sidesOf({ ...setting, ...subject }))
    .concat(counteredBy(put, setting).flatMap((subject) => termSides({ ...setting, ...subject, put })))
    .filter((one) => itemDifferences(one.planned, one.put).length > 0)
    .map(({ told }) => told)
  return all.filter((one, n) => all.findIndex((other) => isDeepStrictEqual(one, other)) === n)
}
