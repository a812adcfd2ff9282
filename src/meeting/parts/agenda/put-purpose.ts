// Checks that a question's purpose fits its items, and gives it their words.

import { isDeepStrictEqual } from 'node:util'
import { isRejection, type Rejection } from '../../../hub/rejection.ts'
import type { Assembly } from '../../model/assembly.ts'
import type { QuestionDraft } from '../../model/question.ts'
import { refuse } from '../../model/rejections.ts'
import {
  areWordsTooLong,
  maxWords,
  type PutWords,
  textBeforeCorrection,
  withCorrection,
} from '../../voting/words.ts'
import { settingFor, termsFor } from '../../voting/item-terms.ts'
import { termsSettingOf } from './desk-data.ts'
import { hasOtherTerms } from './joint-vote.ts'
import { isOn, itemOf, noItem, putRefusal } from './items.ts'
import { decidingCount, isCarried } from './outcome.ts'
import { isOvertaken } from './standing/amended.ts'
import { presentText } from './standing/work-in.ts'
import { allClausesOf, clausesOf, motionsAbove, purposeOf, rivalsOf, wholeOf } from './standing/relations.ts'
import { besideCarried, topicsOf, isRewritten, titleOf, wordsOfWhole } from './standing/wording.ts'
import { amendedMotion, isAmendment } from './tree.ts'
import type { Agenda, Item } from './types.ts'

/** The items that a question decides on. */
export function itemsPut(agenda: Agenda, { purpose, item = null, items }: QuestionDraft): Item[] {
  if (!purpose || purpose === 'side') return []
  return (items ?? [item]).flatMap((id) => itemOf(agenda, id) ?? [])
}

const areRivals = (agenda: Agenda, one: Item, other: Item): boolean => rivalsOf(agenda, one).includes(other)

/** A rival would be resolved by itself, whatever became of the motion that the item above it is part of. */
function isRivalOfClause(agenda: Agenda, item: Item): boolean {
  const parent = itemOf(agenda, item.parent)
  return parent !== undefined && areRivals(agenda, item, parent) && wholeOf(agenda, parent) !== undefined
}

function fitsItems(
  agenda: Agenda,
  { purpose, kind, wordings }: QuestionDraft,
  items: readonly Item[],
): boolean {
  const [first, ...others] = items
  if (!first || items.some((item) => isRivalOfClause(agenda, item))) return false
  if (purpose === 'choice')
    return (
      kind === 'choice' &&
      items.every((item) => purposeOf(agenda, item) === 'motion') &&
      (others.length > 0 ? others.every((item) => areRivals(agenda, first, item)) : wordings !== undefined)
    )
  // An item of its own can be decided by a choice that resolves no words, such as one of a day.
  const isPlainChoice = purpose === 'motion' && others.length === 0 && !wordings
  return (
    (kind === 'motion' || isPlainChoice) &&
    items.every((item) => purposeOf(agenda, item) === purpose) &&
    (purpose !== 'clause' || others.every(({ parent }) => parent === first.parent)) &&
    !items.some((item) => items.some((other) => areRivals(agenda, item, other)))
  )
}

function fits(
  { agenda, declared: ended }: Assembly['parts'],
  draft: QuestionDraft,
  items: readonly Item[],
): boolean {
  const { purpose, election, bloc, repeats, wordings } = draft
  if (election ?? bloc) return false
  // A vote that repeats another on no item of its own would replace it.
  const decidesItem = agenda.some(({ decidedBy }) => decidedBy === repeats)
  const repeated = ended.find(({ poll }) => poll === repeats)?.purpose ?? (decidesItem ? 'motion' : 'side')
  if (purpose === 'side') return !draft.items && !wordings && repeated === 'side'
  return fitsItems(agenda, draft, items)
}

/** Why an item cannot be put now, beside the others of this vote. */
function orderRefusal(agenda: Agenda, item: Item, all: readonly Item[]): Rejection | null {
  const above = motionsAbove(agenda, item)
  if (!above.every(isOn)) return noItem
  if (above.some(({ voted }) => voted)) return refuse(isAmendment(item) ? 'motionDecided' : 'wholeDecided')
  const rival = [item, ...above]
    .flatMap((one) => rivalsOf(agenda, one))
    .find((one) => isCarried(one) && !all.includes(one))
  if (rival) return refuse('rivalStands', { item: rival.label })
  if ([item, ...above].some((one) => isRewritten(agenda, one))) return refuse('clauseRewritten')
  if (item.separately) return refuse('decidedSeparately')
  // A count takes the place of a declaration, and so annuls it.
  if (isAmendment(item) && isCarried(item) && !decidingCount(item)?.declared) return refuse('decidedBefore')
  const motion = itemOf(agenda, amendedMotion(item))
  if (
    motion &&
    !isCarried(item) &&
    isOvertaken(presentText(agenda, motion), besideCarried(agenda, motion, item))
  )
    return refuse('amendmentOvertaken', { item: item.label })
  const clauses = allClausesOf(agenda, item).filter((one) => isOn(one) && one.state !== 'postponed')
  return clauses.map(({ id }) => putRefusal(agenda, id)).find(Boolean) ?? null
}

/** The whole must not resolve a clause on other terms than the clause's own, unless that has had its vote. */
function clauseRefusal(assembly: Assembly, motion: Item, draft: QuestionDraft): Rejection | null {
  const { agenda } = assembly.parts
  const termsOf = (item: Item): object => termsFor(agenda, item, settingFor(draft, termsSettingOf(assembly)))
  const clause = allClausesOf(agenda, motion).find(
    (one) =>
      isOn(one) &&
      one.state !== 'postponed' &&
      one.decidedBy === undefined &&
      !isDeepStrictEqual(termsOf(one), termsOf(motion)) &&
      hasOtherTerms(assembly, one, draft),
  )
  return clause ? refuse('clauseFirst', { item: clause.label }) : null
}

/** Without a text, the question itself is what is decided. */
function wordsPut(agenda: Agenda, item: Item, draft: QuestionDraft): PutWords | Rejection {
  const { kind, text, correction, items } = draft
  if (kind !== 'motion' || items) return {}
  if (isAmendment(item))
    return text && text !== item.text ? refuse('motionChanged') : item.text ? { text: item.text } : {}
  // After an amendment, a title alone would leave open which wording was put.
  const hasParts = clausesOf(agenda, item).length > 0 || agenda.some((one) => amendedMotion(one) === item.id)
  const hasWords = item.kind === 'motion' && (item.text !== '' || hasParts)
  const moved = textBeforeCorrection(draft) || (hasWords ? wordsOfWhole(agenda, item) : '')
  const { text: words = '' } = withCorrection(correction ? moved || item.title : moved, correction)
  if (areWordsTooLong({ text: words })) return refuse('jointTooLong', { max: maxWords })
  return words === '' ? {} : { text: words }
}

/** The words and the names with which a question is stored. It adds nothing to an election. */
export function putWithPurpose(assembly: Assembly, draft: QuestionDraft): PutWords | Rejection {
  const { parts } = assembly
  const { agenda } = parts
  const { purpose } = draft
  const items = itemsPut(agenda, draft)
  const approvesMinutes = draft.kind === 'motion' && !draft.items && items[0]?.approves !== undefined
  if (draft.correction && !approvesMinutes) return refuse('invalid', { field: 'correction' })
  if (!purpose) return {}
  if (!fits(parts, draft, items)) return refuse('purposeUnfit')
  const [first] = items
  if (!first) return { purpose }
  const refusal = items.map((item) => orderRefusal(agenda, item, items)).find(Boolean)
  const words = refusal ?? clauseRefusal(assembly, first, draft) ?? wordsPut(agenda, first, draft)
  if (isRejection(words)) return words
  const subjects = items.map((item) => ({
    id: item.id,
    title: titleOf(item),
    headings: topicsOf(agenda, item),
  }))
  return { purpose, subjects, ...words }
}
