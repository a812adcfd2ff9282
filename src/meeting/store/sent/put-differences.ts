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
import type { MemberId } from '../../model/member.ts'
import { itemOf } from '../../parts/agenda/items.ts'
import { standing } from '../../parts/agenda/outcome.ts'
import { knownVotes } from '../../parts/agenda/standing/adapter/known-votes.ts'
import { amendedMotion, ancestorsOf, isAmendment } from '../../parts/agenda/tree.ts'
import type { Agenda, Count, Item } from '../../parts/agenda/types.ts'
import { isSameQuestion } from '../../voting/asked.ts'
import { isBoardsDischarge } from '../../voting/item-kinds.ts'
import { namesOn } from '../../voting/marks.ts'
import { majorityFor } from '../../voting/needed.ts'
import { isUncontested } from '../../voting/uncontested.ts'
import { isProposal, proposedText, wordsIn } from '../../voting/words.ts'
import { differenceTexts } from './differences.ts'

export const incidentTextsIn = catalogue('incidents', english)

export type OpenedItem = Pick<Item, 'id' | 'kind' | 'title' | 'text' | 'draft' | 'candidates'>
export type PutQuestion = QuestionTerms & Readonly<{ question: string; answers: readonly string[] }>

/** A candidacy that has ended since the opening. */
export type Withdrawal = Readonly<{ item: number; member: MemberId | null; name: string; isOwn: boolean }>

export type Setting = Readonly<{
  opened: readonly OpenedItem[]
  agenda: Agenda
  rules: Rules
  withdrawals: readonly Withdrawal[]
  /** The names of those among `membersNamedBy` who have a vote. */
  entitled: ReadonlyMap<MemberId, string>
  language: Language
}>

type Difference = Pick<Extract<Happening, { type: 'putDiffers' }>, 'what' | 'before' | 'after'>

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

const preparedFor = ({ draft }: OpenedItem): Prepared => v.parse(PreparedFields, draft ?? {})

/** A question, and one item that it is about: as it `was` at the opening, and as it `is`. */
type Comparison = Setting & Readonly<{ put: PutQuestion; was: OpenedItem; is: Item; prepared: Prepared }>

function differing(what: Difference['what'], planned: string, put: string): Difference[] {
  const [before, after] = differingPassages(foldText(planned), foldText(put))
  return before === after ? [] : [{ what, before: before || '–', after: after || '–' }]
}

/** The items that a question is put on. One that is put on none can still name an item by its title or its text. */
const itemsAsked = (
  { item, items, question, text }: PutQuestion,
  opened: readonly OpenedItem[],
): OpenedItem[] =>
  opened.filter((one) => {
    if (item !== undefined && item !== null) return (items ?? [item]).includes(one.id)
    return (
      isSameQuestion(one.title, question, null) || (one.text !== '' && [question, text].includes(one.text))
    )
  })

/** The members whose names a difference in the voters can need. */
export function membersNamedBy(put: PutQuestion, opened: readonly OpenedItem[]): MemberId[] {
  const prepared = itemsAsked(put, opened).map(preparedFor)
  return [{ barred: put.barred, class: put.census.class }, ...prepared].flatMap((terms) => [
    ...(terms.barred ?? []),
    ...(terms.class?.members ?? []),
  ])
}

/** Whether it puts the item itself, by the rule that the minutes use, and not a clause or a side question. */
function isOnWhole({ put, is, prepared, agenda }: Comparison): boolean {
  const { kind, question, answers, repeats, bloc = null, purpose } = put
  if (purpose) return purpose !== 'side'
  if (put.item !== is.id || question === prepared.question) return true
  const count: Count = {
    ...{ poll: Infinity, item: is.id, kind, question, answers, repeats, bloc, ...wordsIn(put) },
    ...{ carried: null, winner: null, elected: null, office: null, isAnnulled: false },
  }
  const known = knownVotes(agenda, [...(is.counts ?? []), count]).at(-1)
  return known?.purpose === 'election' || known?.items.length !== 0
}

/** A run-off, or a round for seats that are left, is meant to have fewer names and other terms. */
const isLaterRound = ({ put, is }: Comparison): boolean =>
  standing(is.counts).some(
    ({ kind, bloc, declared, poll }) => (kind !== 'motion' || bloc) && !(declared && poll === put.repeats),
  )

/**
 * A motion's text as its carried amendments leave it. Null if only the chair can work them in: one is no whole text, or
 * two have changed the same text.
 */
function amendedText({ was, is, agenda }: Comparison): string | null {
  const carried = agenda.filter((one) => amendedMotion(one) === is.id && one.outcome?.verdict === 'carried')
  // An amendment does not excuse what was rewritten before it.
  if (foldText(is.original ?? is.text) !== foldText(was.text)) return was.text
  return carried.reduce<string | null>((text, one) => (one.original === text ? one.text : null), was.text)
}

function wordDifferences(comparison: Comparison): Difference[] {
  const { put, was, is, prepared } = comparison
  const titles = isAmendment(is) ? [] : differing('words', was.title, is.title)
  if (put.kind === 'election' || put.bloc || isLaterRound(comparison)) return titles
  const offered = ({
    answers = [],
    wordings,
  }: Pick<Prepared, 'wordings'> & { answers?: readonly string[] | undefined }): string =>
    answers
      .map((answer, n) => [answer, wordings?.[n]].filter(Boolean).join(': '))
      .toSorted()
      .join('; ')
  if (prepared.kind === 'choice' && prepared.answers?.length && !put.items)
    return [...titles, ...differing('words', offered(prepared), offered(put))]
  // Rival wordings have their own mark in the minutes.
  if (put.wordings && !put.items) return titles
  const text = (put.items ? undefined : put.text) || is.text
  if (prepared.text === text) return titles
  const planned = proposedText(was) === undefined ? prepared.text : amendedText(comparison)
  if (planned === null) return titles
  if (planned) return [...titles, ...differing('words', planned, text)]
  // Without a text, the question says all.
  const isOwn = put.item !== is.id || put.repeats !== null || isSameQuestion(is.title, put.question, null)
  return prepared.question && !isOwn
    ? [...titles, ...differing('words', prepared.question, put.question)]
    : titles
}

function majorityDifferences({ put, prepared, rules, language }: Comparison): Difference[] {
  const { kind = put.kind, majority, election } = prepared
  const isUsualMotion = majority === null && kind === 'motion' && put.kind === 'motion' && !put.bloc
  if (!majority && !isUsualMotion) return []
  const planned = majorityFor(rules, { kind, majority: majority ?? null, ...(election && { election }) })
  if (!planned || isDeepStrictEqual(planned, put.majority)) return []
  const needed = (one: Majority | null): string =>
    incidentTextsIn(language)('putDiffers.need', {
      reach: one ? (one.atLeast ? 'atLeast' : 'above') : 'most',
      part: one?.need.join('/') ?? '',
    })
  const [before, after] =
    needed(planned) === needed(put.majority)
      ? differenceTexts(planned, put.majority, activityTextsIn(language))
      : [needed(planned), needed(put.majority)]
  return differing('majority', before, after)
}

function countingDifferences(comparison: Comparison): Difference[] {
  const { put, prepared, language } = comparison
  const { election } = prepared
  // Those who stand unopposed can be elected together, by a motion.
  if (isLaterRound(comparison) || (election && put.bloc && put.bloc.length <= election.seats)) return []
  if (!election || !put.election) return majorityDifferences(comparison)
  // Or the desk asks yes or no for each of them.
  const isUnopposed = put.election.method === 'each' && isUncontested(election, namesOn(put))
  const [before, after] = differenceTexts(
    { method: isUnopposed ? 'each' : election.method, seats: Math.min(election.seats, namesOn(put).length) },
    { method: put.election.method, seats: put.election.seats },
    activityTextsIn(language),
  )
  return [...differing('majority', before, after), ...majorityDifferences(comparison)]
}

function secrecyDifferences({ put, prepared, language }: Comparison): Difference[] {
  const isSecret = ({ mode, manner }: Pick<Prepared, 'mode' | 'manner'>): boolean =>
    mode === 'secret' || manner === 'paper'
  const t = incidentTextsIn(language)
  return isSecret(prepared) && !isSecret(put)
    ? differing('majority', t('putDiffers.secret'), t('putDiffers.open'))
    : []
}

/** A further name is a nomination from the floor, so only a missing one is a difference. */
function candidateDifferences(comparison: Comparison): Difference[] {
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
  if (planned.every((name) => names.includes(name))) return []
  return [{ what: 'candidates', before: planned.join(', '), after: names.join(', ') }]
}

function voterDifferences({ put, is, agenda, prepared, entitled, language }: Comparison): Difference[] {
  // The desk itself bars the board from its discharge, and an amendment follows its motion.
  const isLeftToDesk =
    isAmendment(is) || [is, ...ancestorsOf(agenda, is)].some(({ title }) => isBoardsDischarge(title))
  const t = incidentTextsIn(language)
  const votersBy = (barred: readonly MemberId[], only?: { name: string; members?: readonly MemberId[] }) => {
    const [within, without] = [only && new Set(only.members), new Set(barred)]
    const members = [...entitled].filter(([id]) => within?.has(id) !== false)
    const names = members.flatMap(([id, name]) => (without.has(id) ? name : []))
    const voters = only ? `${only.name} (${members.length})` : t('putDiffers.all')
    return {
      voting: [only !== undefined, members.filter(([id]) => !without.has(id))],
      text: names.length > 0 ? t('putDiffers.without', { voters, names: t.list(names) }) : voters,
    }
  }
  const planned = votersBy(prepared.barred ?? (isLeftToDesk ? put.barred : []), prepared.class)
  const now = votersBy(put.barred, put.census.class)
  return isDeepStrictEqual(planned.voting, now.voting)
    ? []
    : [{ what: 'voters', before: planned.text, after: now.text }]
}

function itemDifferences(comparison: Comparison): Difference[] {
  const { put, was } = comparison
  const isWhole = isOnWhole(comparison)
  // A clause of a motion needs that motion's terms. A side question does not.
  if (!isWhole && !(isProposal(was) && put.text)) return []
  return [
    ...(isWhole ? [...wordDifferences(comparison), ...candidateDifferences(comparison)] : []),
    ...countingDifferences(comparison),
    ...secrecyDifferences(comparison),
    ...voterDifferences(comparison),
  ]
}

/** Items that came after the opening have none: the minutes mark them as late. */
export function putDifferences(put: PutQuestion, setting: Setting): Difference[] {
  const all = itemsAsked(put, setting.opened).flatMap((was) => {
    const is = itemOf(setting.agenda, was.id)
    return is ? itemDifferences({ ...setting, put, was, is, prepared: preparedFor(was) }) : []
  })
  return all.filter((one, n) => all.findIndex((other) => isDeepStrictEqual(one, other)) === n)
}
