// Puts what earlier meetings have left open on a new agenda.

import { isRejection, type Rejection } from '../../../hub/rejection.ts'
import type { Origin } from './data.ts'
import { fieldsWith, pickFields } from './item-fields.ts'
import { addItem, changeItem, isOn, itemOf, removeItem } from './items.ts'
import { decidingCount, isCarried } from './outcome.ts'
import { draftFor, handedDown, termsFor, type TermsSetting } from '../../voting/item-terms.ts'
import { motionsAbove, relationOf, rivalsOf } from './standing/relations.ts'
import {
  clausesLeft,
  hasFailed,
  isTitledByWording,
  textWithClauses,
  titleOf,
  topicsOf,
  withHeadings,
  wordingOf,
} from './standing/wording.ts'
import { unconfirmedOf, workIn } from './standing/work-in.ts'
import { isStillOpen, keptOpenAs } from './still-open.ts'
import { ancestorsOf, isAmendment } from './tree.ts'
import type { Agenda, Item } from './types.ts'
import { proposedText } from '../../voting/words.ts'
import { replacesTitle, retitled } from './standing/titles.ts'

/** An item, with the agenda and the title of its meeting. `name` has its headings, and `majority` takes the place of its draft's. */
export type LeftOpen = Readonly<{
  matter: string
  name?: string
  meetingTitle: string
  item: Item
  agenda: Agenda
  majority?: unknown
}>

/** The words that await their second reading, if any. */
export function firstReadingOf(item: Item): string | undefined {
  if (keptOpenAs(item) !== 'reading') return item.origin?.carried
  const last = decidingCount(item)
  if (last?.items?.includes(item.id)) return proposedText(item) ?? item.title
  if (item.outcome?.verdict === 'chosen')
    return last?.wordings?.[last.winner ?? -1] ?? item.outcome.names.join()
  return (
    item.outcome?.words || (item.kind === 'motion' && item.text) || last?.text || last?.question || item.text
  )
}

const isOfText = ({ original }: Item, motion: Item): boolean =>
  original === undefined || original === motion.text || original === wordingOf(motion)

/** Only a single amendment that was moved by editing gives the whole text. Others have to be put again. */
function asAmended(agenda: Agenda, motion: Item): { item: Item; amendments: Item[] } {
  const amendments = unconfirmedOf(agenda, motion)
  const [only, other] = amendments
  if (only?.original === undefined || other || !isOfText(only, motion)) return { item: motion, amendments }
  return {
    item: { ...motion, text: workIn(motion, [only]).text, original: motion.original ?? motion.text },
    amendments: [],
  }
}

/** A title that was a motion's only wording follows the words of its first reading. */
function titleLeft(item: Item): string {
  const title = titleOf(item)
  if (keptOpenAs(item) !== 'reading' || item.text !== '') return title
  const words = firstReadingOf(item) ?? ''
  return (replacesTitle(words, title) && retitled(title, title, words)) || title
}

/** An item's name on another agenda. A task that was taken up before has its heading already. */
export function nameOutside(agenda: Agenda, left: Item): string {
  const { item } = asAmended(agenda, left)
  return withHeadings(item.isTask && item.origin ? [] : topicsOf(agenda, item), titleLeft(item))
}

/** A motion can come with another title, or without a heading. The majority that the old ones suggested goes with it, unless its new name suggests the same. */
export function withMajorityOfTitle(matter: LeftOpen, setting: TermsSetting): LeftOpen {
  const { item, agenda } = matter
  const isRetitled = [item, ...ancestorsOf(agenda, item)].some(
    (one) => titleOf(asAmended(agenda, one).item) !== one.title,
  )
  const losesHeading = topicsOf(agenda, item).length < ancestorsOf(agenda, item).length
  if (!isRetitled && !losesHeading) return matter
  const { majority } = termsFor(agenda, item, setting)
  const renamed = { ...item, title: nameOutside(agenda, item), parent: null, draft: null }
  // A stored majority passes for one that somebody has chosen.
  return majority === termsFor([], renamed, setting)['majority'] ? matter : { majority, ...matter }
}

function carriedFields(item: Item): Partial<Item> {
  const filled = fieldsWith('carriedOver').filter((field) => item[field])
  return pickFields(item, filled)
}

/** The fields that are carried over, with the words and terms as the earlier meeting left them. */
function copiedFields(item: Item, agenda: Agenda): Partial<Item> {
  const { kind, text, draft } = item
  const title = titleLeft(item)
  const { items: _, answers, ...terms } = draft ?? {}
  if (keptOpenAs(item) === 'reading') {
    const kept = Object.entries(terms).filter(([field]) => [...handedDown, 'inherits'].includes(field))
    // It comes as one text, without the items under it.
    const { separately: __, wasHeading: ___, ...carried } = carriedFields(item)
    return {
      ...carried,
      kind: 'motion',
      title,
      text: firstReadingOf(item) ?? text,
      draft: kept.length > 0 ? { question: '', ...Object.fromEntries(kept) } : null,
    }
  }
  return {
    ...carriedFields(item),
    title,
    text:
      item.outcome?.whole && item.outcome.words
        ? item.outcome.words
        : textWithClauses(
            agenda.map((one) => asAmended(agenda, one).item),
            item,
            text,
          ),
    draft: draft && (kind === 'election' ? terms : { ...terms, answers }),
  }
}

/** Whether an item is a clause of a motion that stays open, and so is not offered by itself. */
export const goesWithMotion = (item: Item, agenda: Agenda): boolean =>
  !isAmendment(item) && motionsAbove(agenda, item).some((motion) => takesClauses(motion, agenda))

/** A sub-item whose stored vote has no purpose is a decision of its own, unless a vote on its motion has followed. */
const isResolvedAlone = ({ outcome }: Item): boolean => outcome?.verdict === 'carried' && !outcome.whole

/** A rival that is still in the running goes with the item above it. One that is open itself is offered by itself. */
const isUndecidedRival = (item: Item, parent: Item, agenda: Agenda): boolean =>
  item.parent === parent.id &&
  relationOf(agenda, item) === 'rival' &&
  isOn(item) &&
  !hasFailed(item) &&
  ![item, ...rivalsOf(agenda, item)].some(isCarried) &&
  !isStillOpen(item, agenda)

/** Rivals that come without the item above them need a heading, or each could be resolved. */
function headingOfRivals(
  { item, agenda }: LeftOpen,
  matters: readonly LeftOpen[],
): Partial<Item> | undefined {
  const parent = itemOf(agenda, item.parent)
  if (!parent || !matters.some((other) => rivalsOf(agenda, item).includes(other.item))) return undefined
  const terms = termsFor(agenda, parent, { majorities: {} })
  return {
    title: nameOutside(agenda, parent),
    draft: Object.keys(terms).length > 0 ? { question: '', ...terms } : null,
  }
}

/** The words of a first reading have their clauses in them. */
const takesClauses = (motion: Item, agenda: Agenda): boolean =>
  isStillOpen(motion, agenda) && keptOpenAs(motion) !== 'reading'

function takenFields({ matter, meetingTitle, item, agenda, majority }: LeftOpen): Partial<Item> {
  const copied = copiedFields(
    majority ? { ...item, draft: { ...(item.draft ?? { question: '', inherits: true }), majority } } : item,
    agenda,
  )
  const { status: _, by: __, ...followUp } = item.followUp ?? {}
  const carried = firstReadingOf(item)
  const origin: Origin = { matter, meeting: meetingTitle, ...(carried !== undefined && { carried }) }
  return { ...copied, origin, followUp, ...(item.isTask && { isTask: true, state: 'done' }) }
}

/** A title that was a motion's only wording moves into its text, since a name has headings and can be cut. */
function withName(fields: Partial<Item>, name: string | undefined): Partial<Item> {
  const { kind, title = '', text, wasHeading } = fields
  if (!name || name === title) return fields
  return { ...fields, title: name, ...(kind === 'motion' && !text && !wasHeading && { text: title }) }
}

const isBareHeading = ({ parent, kind, text, isTask }: Item): boolean =>
  parent === null && kind === 'other' && text === '' && !isTask

/** Adds the items before the item `before`. The tasks stand under one `tasksTitle`, also if that heading was itself postponed. */
export function takeUp(
  known: Agenda,
  matters: readonly LeftOpen[],
  { tasksTitle, before, firstId }: Readonly<{ tasksTitle: string; before: number | null; firstId: number }>,
): Agenda | Rejection {
  const added: (Partial<Item> & Pick<Item, 'id'>)[] = []
  function add(fields: Partial<Item>): number {
    const id = firstId + added.length
    added.push({ ...fields, id })
    return id
  }
  let heading = known.find(({ title, parent }) => title === tasksTitle && parent === null)?.id
  const newIds = new Map<Item | undefined, number>()
  /** Adds what an item needs to be decided: its clauses and rivals, and the amendments that are not in its text. */
  function addWithParts(old: Item, fields: (item: Item) => Partial<Item>, from: Agenda): number {
    const { item, amendments } = asAmended(from, old)
    const id = add(fields(item))
    for (const amendment of amendments)
      add({ ...carriedFields(amendment), ...pickFields(amendment, ['original']), draft: null, parent: id })
    const clauses = takesClauses(old, from) || goesWithMotion(old, from) ? clausesLeft(from, item) : []
    for (const clause of clauses.filter((one) => !hasFailed(one) && !isResolvedAlone(one)))
      addWithParts(clause, (one) => ({ ...copiedFields(one, from), parent: id, relation: 'clause' }), from)
    const rivals = takesClauses(old, from) ? from.filter((one) => isUndecidedRival(one, old, from)) : []
    for (const rival of rivals)
      addWithParts(rival, (one) => ({ ...copiedFields(one, from), parent: id, relation: 'rival' }), from)
    return id
  }
  const oldHeading = itemOf(known, heading ?? null)?.origin
    ? undefined
    : matters.find(({ item }) => isBareHeading(item) && item.title === tasksTitle)
  for (const matter of matters) {
    const { item, agenda, name } = matter
    if (item.isTask || matter === oldHeading) heading ??= add({ title: tasksTitle })
    if (matter === oldHeading) continue
    const oldParent = itemOf(agenda, item.parent)
    const ofRivals = newIds.has(oldParent) ? undefined : headingOfRivals(matter, matters)
    // A wording that stays behind is no heading, so the first of its rivals takes its place.
    const takesPlace = ofRivals && oldParent && isTitledByWording(oldParent)
    if (ofRivals && !takesPlace) newIds.set(oldParent, add(ofRivals))
    const above = newIds.get(oldParent)
    const fields = (one: Item): Partial<Item> => {
      if (above !== undefined && !item.isTask)
        return { ...takenFields({ ...matter, item: one }), parent: above, relation: relationOf(agenda, item) }
      // Apart from its agenda, it needs its headings and the terms that it had from them.
      const alone = { ...one, draft: draftFor(agenda, one, { majorities: {} }) }
      const parent = item.isTask ? (heading ?? null) : null
      return { ...withName(takenFields({ ...matter, item: alone }), name), parent }
    }
    const id = addWithParts(item, fields, agenda)
    newIds.set(item, id)
    if (takesPlace) newIds.set(oldParent, id)
  }
  let agenda = known
  for (const { id, state, ...fields } of added) {
    const next = addItem(agenda, { ...fields, before: fields.parent ? null : before }, null, false, id)
    if (isRejection(next)) return next
    agenda = next.map((one) => (one.id === id && state ? { ...one, state } : one))
  }
  return agenda.map((one) =>
    oldHeading && one.id === heading ? { ...one, ...takenFields(oldHeading), text: one.text } : one,
  )
}

/** Moves what was taken up to the items that have held its place, and removes those. `places` has their ids by matter. */
export function inTheirPlaces(agenda: Agenda, places: ReadonlyMap<string, number>): Agenda | Rejection {
  let after: Agenda | Rejection = agenda
  for (const { id, origin, parent } of agenda) {
    const held = itemOf(agenda, places.get(origin?.matter ?? '') ?? null)
    if (parent !== null || held?.parent !== null || held.text || agenda.some((one) => one.parent === held.id))
      continue
    after = changeItem(after, id, { before: held.id }, { asked: null, isFixed: false })
    if (!isRejection(after)) after = removeItem(after, held.id)
    if (isRejection(after)) return after
  }
  return after
}
