import type { AgendaData, DeskData, ItemData, MoverNews } from '../../../../meeting/parts/agenda/data.ts'
import { isAmendment, levelOf, maxLevels } from '../../../../meeting/parts/agenda/tree.ts'
import {
  allClausesOf,
  motionsAbove,
  rivalsOf,
  wholeOf,
} from '../../../../meeting/parts/agenda/standing/relations.ts'
import { unpacked } from '../../../../meeting/parts/agenda/standing/unpacked.ts'
import type { NumberedText } from '../../../../meeting/parts/agenda/standing/paragraphs.ts'
import type { PresentMotion } from '../../../../meeting/parts/agenda/standing/passages.ts'
import { titleOf } from '../../../../meeting/parts/agenda/standing/wording.ts'
import { fold } from '../prepared.ts'

/** Only chairs and secretaries get notes and prepared questions. */
export type Item = ItemData & Partial<DeskData> & MoverNews

/** A text, and the one that it is a change of. A motion's is shown whole. */
export type ShownWords = Pick<Item, 'text' | 'original'> &
  Partial<Pick<Item, 'kind'>> &
  NumberedText & {
    /** The long motion into which an open amendment would go. */
    present?: PresentMotion
  }

/** Applies an update of items or their order to the agenda. */
export function takeItems(known: readonly Item[], data: AgendaData): readonly Item[] {
  const all = new Map(known.map((item) => [item.id, item]))
  for (const { storedMajority: majority, ...item } of unpacked(data)) {
    if (majority !== undefined) item.draft = { ...item.draft, majority }
    all.set(item.id, { ...all.get(item.id), ...item } as Item)
  }
  return (data.order ?? known.map(({ id }) => id)).flatMap((id) => all.get(id) ?? [])
}

/** A motion as it is once this amended text is confirmed. */
export const withText = (motion: Item, text: string): Item => ({
  ...motion,
  text,
  original: motion.original ?? motion.text,
})

/** Whether an item proposes nothing beside the motions under it. A motion without a text proposes its title. */
export const isHeading = ({ kind, text, wasHeading }: Item): boolean =>
  kind !== 'motion' || (wasHeading === true && text === '')

/** A motion without a background has that of its heading, or of the motion that it is a part of. */
export function backgroundOf(agenda: readonly Item[], item: Item): string | undefined {
  const above = agenda.find(({ id }) => id === item.parent)
  const isShared = above && item.kind === 'motion' && (isHeading(above) || item.relation === 'clause')
  return item.background || (isShared ? above.background : undefined)
}

/** While a rival is resolved, neither this item nor its clauses are put. */
export const hasLostToRival = (agenda: readonly Item[], item: Item): boolean =>
  [item, ...motionsAbove(agenda, item)]
    .flatMap((one) => rivalsOf(agenda, one))
    .some(({ outcome }) => outcome?.verdict === 'carried' || outcome?.verdict === 'chosen')

/** Whether a motion's vote was stopped, or only clauses of it were put. A clause shares the fate of its motion. */
export function isLeftUndecided(agenda: readonly Item[], item: Item): boolean {
  const { voted, state, outcome } = item
  if (voted || state === 'withdrawn' || state === 'postponed' || wholeOf(agenda, item)) return false
  if (hasLostToRival(agenda, item)) return false
  return outcome?.verdict === 'undecided' || allClausesOf(agenda, item).some((clause) => clause.voted)
}

/** The text that stands below an item's name. It is empty if the name has all its words. */
export const textBelow = (item: Item): ShownWords =>
  item.kind === 'motion' && titleOf(item) === fold(item.text) ? { text: '' } : item

/** The word for an item that is off the agenda. */
export function droppedAs({
  state,
  hasFallen,
  isDeclined,
}: Item): 'postponed' | 'fallen' | 'declined' | 'withdrawn' {
  if (state === 'postponed') return state
  return hasFallen ? 'fallen' : isDeclined ? 'declined' : 'withdrawn'
}

/** Among members, only its mover is shown what was declined. */
export const isListedFor = ({ isDeclined, mover }: Item, name: string | undefined): boolean =>
  !isDeclined || mover === name

/** The classes that indent an item in a list of these items. */
export const indentOf = (items: readonly Item[], item: Item): string =>
  ['', 'under'][levelOf(items, item) - 1] ?? 'under deep'

export const takesSubItems = (agenda: readonly Item[], item: Item): boolean =>
  !isAmendment(item) &&
  !item.isTask &&
  !item.proposed &&
  item.state !== 'withdrawn' &&
  levelOf(agenda, item) < maxLevels
