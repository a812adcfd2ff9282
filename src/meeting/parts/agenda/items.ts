import { isLastBusiness, seatsIn } from '../../voting/item-kinds.ts'
import { maxWords } from '../../voting/words.ts'
import { isDeepStrictEqual } from 'node:util'
import { isRejection, type Rejection } from '../../../hub/rejection.ts'
import type { MemberId } from '../../model/member.ts'
import type { DeskData, ItemData, ItemNews, ItemState } from './data.ts'
import { isCarried, lessDeclined } from './outcome.ts'
import { fieldsWith, pickFields, publicFields, storedFields } from './item-fields.ts'
import type { Agenda, Changed, Item, ItemPatch } from './types.ts'
import { refuse } from '../../model/rejections.ts'
import {
  amendedMotion,
  ancestorsOf,
  descendantsOf,
  isAmendment,
  levelOf,
  maxLevels,
  subItemsOf,
} from './tree.ts'
import { namingPlaces } from './standing/change.ts'
import { editsByLine } from './standing/packed.ts'
import { numbersAfterEdit, withNumbersCleared } from './numbering.ts'
import { allClausesOf, counterMotionsOf, motionsAbove, rivalsOf, wholeOf } from './standing/relations.ts'

/** A requested change to an item. Omitted fields stay unchanged. */
export type Patch = Omit<ItemPatch, 'item' | 'base' | 'itemStamp' | 'keepsRivals' | 'edited'> &
  Pick<Item, 'original' | 'numbers' | 'asMoved' | 'hasFallen' | 'isDeclined'>

export const maxItems = 400
/** Maximum total length of item texts, in characters. They are sent on joining. An amendment counts by its changed words. */
const maxTexts = 300_000
/** Maximum length of the content that only chairs and secretaries see, in characters. */
const maxNotes = 200_000
/** Limits for members' proposals that wait for an answer. */
const maxProposed = { items: 150, texts: maxTexts / 2 }
/** A declined proposal stays on the agenda, so members cannot fill that beyond this. The rest is reserved for the chair. */
const maxByProposals = { items: maxItems - 50, texts: maxTexts - 50_000 }

const textFields = fieldsWith('limited')
const deskFields = fieldsWith('deskOnly')

export const noItem = refuse('noItem')
export const wasVotedOn = refuse('votedOn')
export const underVote = refuse('voteUnderWay')
export const noMotion = refuse('noMotion')
const tooMany = refuse('tooManyItems', { max: maxItems })
const tooLong = refuse('textsTooLong', { max: maxTexts })
const notesTooLong = refuse('notesTooLong', { max: maxNotes })
const tooManyProposed = refuse('tooManyProposals')
const unconfirmed = refuse('textUnconfirmed')
const amendmentsFirst = refuse('amendmentFirst')

export const blank: Omit<Item, 'id'> = {
  ...{ label: '', kind: 'other', parent: null, title: '', text: '', mover: '', proposed: false },
  ...{ state: 'planned', voted: false, amended: false, candidates: [], notes: '', draft: null, by: null },
}

export const itemOf = (agenda: Agenda, id: number | null): Item | undefined =>
  agenda.find((item) => item.id === id)

export const itemNow = (agenda: Agenda): Item | undefined => agenda.find(({ state }) => state === 'now')

/** Whether the item is really on the agenda: neither merely proposed nor withdrawn. */
export const isOn = ({ proposed, state }: Item): boolean => !proposed && state !== 'withdrawn'

const placesByItem = new WeakMap<Item, Pick<ItemData, 'places'>>()

/** Every join asks this of each item. */
function placesIn(item: Item): Pick<ItemData, 'places'> {
  if (!isAmendment(item) || item.original === undefined) return {}
  return placesByItem.getOrInsertComputed(item, () => ({ places: namingPlaces(item) }))
}

export function itemData(item: Item): ItemData {
  const { draft } = item
  const open = { ...pickFields(item, publicFields), ...placesIn(item) }
  const titled = item.kind === 'election' ? seatsIn(item.title) : 1
  const { seats } = (draft?.['election'] ?? (titled > 1 ? { seats: titled } : {})) as { seats?: unknown }
  const shown = typeof seats === 'number' ? { ...open, seats } : open
  return item.outcome ? { ...shown, outcome: lessDeclined(item.outcome, item.candidates) } : shown
}
export const deskData = (item: Item): DeskData => pickFields(item, ['id', ...deskFields])

/** The changed fields of each item; unchanged items are left out. */
function newsOf(before: Agenda, items: readonly Item[], dataOf: (item: Item) => ItemNews): ItemNews[] {
  return items.flatMap((item) => {
    const known = itemOf(before, item.id)
    const old = new Map<string, unknown>(known ? Object.entries(dataOf(known)) : [])
    const changed = Object.entries(dataOf(item)).filter(
      ([field, value]) => !old.has(field) || !isDeepStrictEqual(old.get(field), value),
    )
    return changed.length === 0 ? [] : [{ id: item.id, ...Object.fromEntries(changed) }]
  })
}

/** The stored fields in which an item differs from its former self: all that it has, if it is new. */
export const changedFields = (known: Item | undefined, item: Item): (keyof Item)[] =>
  storedFields.filter((field) => !isDeepStrictEqual(known?.[field], item[field]))

export function difference(before: Agenda, after: Agenda): Changed {
  const order = after.map(({ id }) => id)
  const items = after.filter((item) => !before.includes(item))
  const isMoved = order.length !== before.length || before.some(({ id }, index) => order[index] !== id)
  const [shown, forDesk] = [newsOf(before, items, itemData), newsOf(before, items, deskData)]
  const fields = Object.fromEntries(
    items.map((item) => [item.id, changedFields(itemOf(before, item.id), item)]),
  )
  return { known: before.map(({ id }) => id), items, fields, order, isMoved, shown, forDesk }
}

export const changedBy = (agenda: Agenda, { items, order }: Pick<Changed, 'items' | 'order'>): Agenda =>
  order.flatMap((id) => itemOf(items, id) ?? itemOf(agenda, id) ?? [])

/** Places an item before another one or at the end, and each item after the one that it stands under. */
function placed(agenda: Agenda, item: Item, before: number | null): Agenda {
  const others = agenda.filter(({ id }) => id !== item.id)
  const at = others.findIndex(({ id }) => id === before)
  const all = at === -1 ? [...others, item] : others.toSpliced(at, 0, item)
  return descendantsOf(all, null)
}

const lastPartOf = ({ label }: Item): number => Number(label.split('.').at(-1))
const firstPartsOf = ({ label }: Item): string => label.replace(/\.?\d+$/, '')
const highestOf = (items: Agenda): number => Math.max(0, ...items.map(lastPartOf))

/**
 * Numbers the items. Moving renumbers them only before the opening; afterwards new items get the next number. An amendment
 * always keeps its number under its motion, since delegations agree on it by that.
 */
function labelled(agenda: Agenda, isFixed: boolean): Agenda {
  const counts = new Map<number | null, number>()
  const labels = new Map<number, string>()
  const keepsNumber = (item: Item): boolean =>
    isAmendment(item) && item.label !== '' && firstPartsOf(item) === itemOf(agenda, item.parent)?.label
  const taken = new Set(agenda.filter(keepsNumber).map((item) => `${item.parent}.${lastPartOf(item)}`))
  // It goes by labels, since an item that was moved under another has kept its own.
  const last = (parent: number | null): number =>
    highestOf(agenda.filter((item) => firstPartsOf(item) === (parent === null ? '' : labels.get(parent))))
  function numberOf(item: Item): number {
    const { parent } = item
    if (keepsNumber(item)) return lastPartOf(item)
    const isAppended = isAmendment(item) && !isFixed
    let number = isAppended
      ? highestOf(agenda.filter((one) => one.parent === parent))
      : (counts.get(parent) ?? (isFixed ? last(parent) : 0))
    do number++
    while (taken.has(`${parent}.${number}`))
    taken.add(`${parent}.${number}`)
    if (!isAppended) counts.set(parent, number)
    return number
  }
  const next = (item: Item): string => {
    const { parent } = item
    if (parent === null) return `${numberOf(item)}`
    return labels.get(parent) ? `${labels.get(parent)}.${numberOf(item)}` : ''
  }
  return agenda.map((item) => {
    const keeps = isFixed && item.label !== ''
    const label = keeps ? item.label : isOn(item) ? next(item) : ''
    labels.set(item.id, label)
    return label === item.label ? item : { ...item, label }
  })
}

const sumOf = (items: readonly Item[], lengthOf: (item: Item) => number): number =>
  items.reduce((sum, item) => sum + lengthOf(item), 0)
const asText = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value))
const lengthIn = (item: Item, fields: readonly (keyof Item)[]): number =>
  fields.reduce((sum, field) => sum + asText(item[field] ?? '').length, 0)
const lengths = new WeakMap<Item, number>()

function textOf(item: Item): number {
  const { original, text } = item
  if (!isAmendment(item) || !original) return lengthIn(item, textFields)
  const length =
    lengths.get(item) ??
    editsByLine(original, text).reduce(
      (sum, { from, to, added }) => sum + to - from + added.length,
      lengthIn({ ...item, text: '', original: '' }, textFields),
    )
  lengths.set(item, length)
  return length
}

const notesOf = (item: Item): number => lengthIn(item, deskFields)

/** Adds a member's proposal, which awaits a chair's acceptance. */
export function proposeItem(
  agenda: Agenda,
  patch: Patch,
  by: MemberId,
  isFixed: boolean,
  id: number,
): Agenda | Rejection {
  const after = addItem(agenda, patch, by, isFixed, id)
  if (isRejection(after)) return after
  const exceeds = (items: Agenda, max: typeof maxProposed): boolean =>
    items.length > max.items || sumOf(items, textOf) > max.texts
  const waiting = after.filter(({ proposed }) => proposed)
  return exceeds(waiting, maxProposed) || exceeds(after, maxByProposals) ? tooManyProposed : after
}

/** What is withdrawn or declined still takes room, and one member must not use up that of all. */
export function hasProposedLittle(agenda: Agenda, member: MemberId): boolean {
  const own = agenda.filter(({ by, label }) => by === member && label === '')
  return own.length < 10 && sumOf(own, textOf) <= maxWords
}

/** Reports of votes, and motions that are accepted before the opening, go before this item. */
export const lastBusinessOf = (agenda: Agenda): Item | undefined =>
  subItemsOf(agenda, null).find(
    ({ by, state, title }) => by === null && state === 'planned' && isLastBusiness(title),
  )

/**
 * The item before which a member's proposal goes as it comes onto the agenda of an open meeting: the last one that no
 * member has proposed, if that is still to come and is neither a report nor there to be decided.
 */
function closingItemFor(agenda: Agenda, { by, label, parent }: Item): Item | undefined {
  if (by === null || label !== '' || parent !== null) return undefined
  const last = subItemsOf(agenda, null).findLast((one) => one.by === null && !isDropped(one.state))
  const isClosing =
    last?.kind === 'other' && last.state === 'planned' && subItemsOf(agenda, last.id).length === 0
  return isClosing ? last : undefined
}

/** No item gets the id of one that was deleted: a draft, or a command that is under way, may still name that. */
export const nextItemId = ({
  deletedItem = 0,
  parts,
}: {
  deletedItem?: number
  parts?: { agenda?: Agenda }
}): number => Math.max(deletedItem, ...(parts?.agenda ?? []).map(({ id }) => id)) + 1

/** Adds an item to the end, or before another one. */
export function addItem(
  agenda: Agenda,
  { before = null, state = 'planned', ...patch }: Patch,
  by: MemberId | null,
  isFixed: boolean,
  id: number,
): Agenda | Rejection {
  if (agenda.length >= maxItems) return tooMany
  const item = { ...blank, ...patch, state, id, by, proposed: by !== null }
  return checked(agenda, item, before, isFixed)
}

/** The meeting has to know from the first clause on whether a vote on the whole will follow. */
function changesProcedure(agenda: Agenda, motion: Item, separately: boolean | undefined): boolean {
  if (separately === undefined || separately === (motion.separately ?? false)) return false
  const together = { ...motion, separately: false }
  const ifTogether = agenda.map((one) => (one === motion ? together : one))
  return allClausesOf(ifTogether, together).some(({ voted }) => voted)
}

/** Edits an item, moves it, or sets whether it will be dealt with. `asked` is the item being voted on. */
export function changeItem(
  agenda: Agenda,
  id: number,
  { before, ...patch }: Patch,
  {
    asked,
    isFixed,
    keepsRivals,
  }: { asked: number | null; isFixed: boolean; keepsRivals?: boolean | undefined },
): Agenda | Rejection {
  const known = itemOf(agenda, id)
  if (!known) return noItem
  const { separately, text, state } = patch
  const isOther = fieldsWith('frozen').some((field) => patch[field] !== undefined)
  if (isOther && asked === id) return underVote
  if (isOther && known.voted) return wasVotedOn
  // A rival that has lost must not be put as a decision of its own.
  const isRecast = (['kind', 'parent', 'relation'] as const).some(
    (field) => field in patch && patch[field] !== known[field],
  )
  const winner = isRecast ? rivalsOf(agenda, known).find(isCarried) : undefined
  if (winner) return refuse('rivalStands', { item: winner.label })
  if (changesProcedure(agenda, known, separately)) return refuse('clausesBegun')
  if (known.proposed && state === 'planned' && isAmendment(known)) {
    if (asked === known.parent) return underVote
    if (itemOf(agenda, known.parent)?.voted) return wasVotedOn
  }
  const item = {
    ...known,
    ...patch,
    ...(known.amended && text !== undefined && { original: known.original ?? known.text }),
    ...(isFixed && text !== undefined && numbersAfterEdit(agenda, known, text)),
    ...(known.isDeclined && state !== undefined && state !== 'withdrawn' && { isDeclined: false }),
    ...(known.hasFallen && state !== undefined && { hasFallen: patch.hasFallen ?? false }),
    // Setting a proposal's state takes it up.
    proposed: known.proposed && state === undefined,
    amended: known.amended && text === undefined,
  }
  const isMotion = known.proposed && known.kind === 'motion'
  const last = isFixed ? closingItemFor(agenda, item) : isMotion && lastBusinessOf(agenda)
  const sibling = agenda.slice(agenda.indexOf(known) + 1).find((one) => one.parent === item.parent)
  const next = (state === 'planned' && last ? last : sibling)?.id ?? null
  const kept = keepsRivals ? counterMotionsOf(agenda, known) : []
  const followers = followersOf(agenda, known, item.state).filter((one) => !kept.includes(one))
  if (followers.some((one) => one.id === asked)) return underVote
  const followed = agenda.map((one) => (followers.includes(one) ? { ...one, state: item.state } : one))
  const after = checked(followed, item, before === undefined ? next : before, isFixed)
  const isCountedAnew = isAmendment(item)
    ? item.parent !== known.parent
    : !isFixed && item.text !== known.text
  return isCountedAnew && !isRejection(after) ? withNumbersCleared(after, id) : after
}

const isDropped = (state: ItemState): boolean => state === 'withdrawn' || state === 'postponed'

/** The sub-items that are withdrawn, postponed or brought back with an item: those that were not dealt with. */
function followersOf(agenda: Agenda, item: Item, state: ItemState): Item[] {
  if (state === item.state || ![state, item.state].some(isDropped)) return []
  const following = isDropped(item.state) ? [item.state] : ['planned', 'now']
  return descendantsOf(agenda, item.id).filter(
    (one) => !isAmendment(one) && !one.voted && following.includes(one.state),
  )
}

/** Takes an item off an agenda that is still being planned, and all that stands under it. */
export function removeItem(agenda: Agenda, id: number): Agenda | Rejection {
  if (!itemOf(agenda, id)) return noItem
  const below = descendantsOf(agenda, id)
  return labelled(
    agenda.filter((item) => item.id !== id && !below.includes(item)),
    false,
  )
}

/** Returns why an item cannot stand under its parent, or null. */
function parentRefusal(agenda: Agenda, item: Item): Rejection | null {
  const above = ancestorsOf(agenda, item)
  const [parent] = above
  if (isAmendment(item) && parent?.kind !== 'motion') return noMotion
  if (item.kind !== 'motion' && agenda.some((one) => amendedMotion(one) === item.id)) return noMotion
  if (above.some(({ id }) => id === item.id)) return refuse('itemCircle')
  return item.parent === null || parent ? null : noItem
}

/** Returns the agenda with this item placed, or a rejection. */
function checked(agenda: Agenda, item: Item, before: number | null, isFixed: boolean): Agenda | Rejection {
  const misplaced = parentRefusal(agenda, item)
  if (misplaced) return misplaced
  // A motion that comes under a decided one is a further decision.
  const whole = item.voted ? undefined : wholeOf(agenda, item)
  const isLate = whole?.decidedBy !== undefined
  if (isLate && item.relation) return refuse('wholeDecided')
  const all = placed(agenda, isLate ? { ...item, relation: 'independent' } : item, before)
  if (all.some((one) => !isAmendment(one) && levelOf(all, one) > maxLevels))
    return refuse('itemTooDeep', { max: maxLevels })
  return lengthRefusal(agenda, all) ?? labelled(all, isFixed)
}

/** Returns why an agenda cannot grow to `all`, or null. */
function lengthRefusal(agenda: Agenda, all: Agenda): Rejection | null {
  const isTooLong = (lengthOf: (item: Item) => number, max: number): boolean =>
    sumOf(all, lengthOf) > Math.max(max, sumOf(agenda, lengthOf))
  if (isTooLong(textOf, maxTexts)) return tooLong
  return isTooLong(notesOf, maxNotes) ? notesTooLong : null
}

const isToCome = (item: Item): boolean => item.state === 'planned' && isOn(item) && !isAmendment(item)

/** Closes what ends with the item that was left: the sub-items that it has decided, and the items whose last it was. */
function closeAround(agenda: Agenda, left: Item, stillOpen: readonly Item[]): Agenda {
  const closing = new Set(descendantsOf(agenda, left.id).filter((one) => isToCome(one) && one.voted))
  for (const above of isAmendment(left) ? [] : ancestorsOf(agenda, left)) {
    const waiting = descendantsOf(agenda, above.id).filter((one) => isToCome(one) && !closing.has(one))
    if (isToCome(above) && waiting.every(({ voted }) => voted))
      for (const one of [above, ...waiting]) closing.add(one)
  }
  return agenda.map((one) => (closing.has(one) && !stillOpen.includes(one) ? { ...one, state: 'done' } : one))
}

/**
 * Moves on to an item, or to none. The previous item is closed, unless the new one stands
 * under it, or the chair goes back from it before any vote.
 */
export function goTo(agenda: Agenda, id: number | null, isAsking: boolean): Agenda | Rejection {
  const next = itemOf(agenda, id)
  if (id !== null && !next) return noItem
  if (isAsking) return underVote
  const at = agenda.findIndex(({ state }) => state === 'now')
  // From the last item, an earlier one that was skipped is the way on.
  const now = agenda[at]
  const scope = next && ancestorsOf(agenda, now).includes(next) ? descendantsOf(agenda, next.id) : agenda
  const isWayOn =
    next?.state === 'planned' && !agenda.slice(at).some((one) => isToCome(one) && scope.includes(one))
  const isBack = next !== undefined && agenda.indexOf(next) < at && !isWayOn
  const moved = agenda.map((item): Item => {
    if (item.id === id) return { ...item, state: 'now', proposed: false }
    if (item.state !== 'now') return item
    const isLeftOpen =
      ancestorsOf(agenda, next).includes(item) || (isBack && !item.voted && !isAmendment(item))
    return { ...item, state: isLeftOpen ? 'planned' : 'done' }
  })
  const after = now ? closeAround(moved, now, ancestorsOf(moved, next)) : moved
  const begun = itemOf(after, id)
  const closing = begun && closingItemFor(after, begun)
  return labelled(closing ? placed(after, begun, closing.id) : after, true)
}

/**
 * Returns the item for a question that names none: the current one, unless it is a motion or amendment. A side
 * question, such as one about a break, must not count as the vote on those.
 */
export function defaultItem(agenda: Agenda): number | null {
  const now = itemNow(agenda)
  return !now || now.kind === 'motion' || now.kind === 'amendment' ? null : now.id
}

/**
 * Returns why no question can be put on an item now, or null. `names` are an election's candidates, who must all be
 * standing if anybody is.
 */
export function putRefusal(agenda: Agenda, id: number, names: readonly string[] = []): Rejection | null {
  const item = itemOf(agenda, id)
  if (!item || !isOn(item)) return noItem
  if (item.amended) return unconfirmed
  const standing = item.candidates.flatMap(({ name, stands }) => (stands ? [name] : []))
  const absent = item.candidates.length > 0 && names.find((name) => !standing.includes(name))
  if (absent) return refuse('noCandidate', { name: absent })
  const isOpen = (one: Item): boolean => isOn(one) && !one.voted && one.state !== 'postponed'
  return agenda.some((one) => amendedMotion(one) === id && isOpen(one)) ? amendmentsFirst : null
}

/** The item of a running vote that stands in the way of changing item `id`. */
export function itemAsked(
  agenda: Agenda,
  poll: { item?: number | null; items?: number[] } | null,
  id: number,
): number | null {
  const item = itemOf(agenda, id)
  const asked = [poll?.item, ...(poll?.items ?? [])]
  // The ballot of a motion has the words of its clauses, and that of a clause says whether the whole will follow.
  const related = item ? [...motionsAbove(agenda, item), ...allClausesOf(agenda, item)] : []
  if (related.some((one) => asked.includes(one.id))) return id
  const concerned = [id, amendedMotion(item), ...descendantsOf(agenda, id).map((one) => one.id)]
  return concerned.find((one) => one !== null && asked.includes(one)) ?? null
}
