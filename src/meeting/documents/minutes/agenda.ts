import type { MinutesFacts, MinutesItem } from '../../minutes/facts.ts'
import { digestText } from '../../parts/ballot/texts.ts'
import { type Block, type Heading, lines, written } from './block.ts'
import { changesOf } from './changes.ts'
import { adoptedText, isFirstReading, itemsToReadAgain } from './decisions.ts'
import { nominations } from './long.ts'
import { followUpBlocks, originBlocks, taskBlocks } from './follow-up.ts'
import { amongVotes, isBefore, noteBlock, notesAfter, notesOn } from './timed-notes.ts'
import { voteBlocks } from './vote.ts'
import { byItem, type Vote } from './votes.ts'
import type { MinutesTexts, Wording } from './wording.ts'
import { amendedMotion, descendantsOf, subItemsOf } from '../../parts/agenda/tree.ts'
import { announcement } from './announced.ts'
import { jointOutcomes } from './joint.ts'
import { nominees } from './nominees.ts'

/**
 * Each item as it was dealt with: as moved, each amendment and its vote, as decided, its vote, the notes, its sub-items. `others` are
 * the votes of no item.
 */
export function agenda(
  facts: MinutesFacts,
  votes: readonly Vote[],
  wording: Wording,
): { items: Block[]; others: Block[] } {
  const { t } = wording
  const { long } = facts
  const votesOn = byItem(votes)
  const items = printedItems(facts)
  const between = (item: MinutesItem | null): Block[] =>
    notesAfter(facts, items, item).map((note) => noteBlock(note, wording))
  const blocksOf = (item: MinutesItem): Block[] => {
    const own = votesOn.get(item) ?? []
    const notes = notesOn(facts, item)
    const firstVote = votes.find((vote) => vote.item === item || vote.item?.parent === item.id)
    const early = notes.filter((note) => !firstVote || isBefore(note, firstVote))
    const later = notes.slice(early.length)
    const children = items.filter(({ parent }) => parent === item.id)
    if (item.isTask && own.length === 0)
      return [
        ...taskBlocks(item, t),
        ...notes.map((note) => noteBlock(note, wording)),
        ...children.flatMap(blocksOf),
        ...between(item),
      ]
    const amendments = items.filter((one) => amendedMotion(one) === item.id).flatMap(blocksOf)
    const isTakenInParts = descendantsOf(items, item.id).some(
      (one) => one.kind === item.kind && votesOn.has(one),
    )
    const joint = jointOutcomes(item, votes, t)
    const decided = [
      ...amendedText(item, own, t),
      ...lines(joint),
      ...amongVotes(later, own, (vote) => voteBlocks(vote, wording), wording),
      ...lines(fateOf(item, own, facts.finished !== null && !isTakenInParts && joint.length === 0, t)),
      ...followUpBlocks(item, own.some(isFirstReading) || votes.flatMap(itemsToReadAgain).includes(item), t),
      ...written(t('notes'), item.notes),
      ...children.filter(({ isTask }) => isTask).flatMap(blocksOf),
    ]
    const back: Block = { type: 'part', number: t('backTo', { label: item.label }), title: item.title }
    return [
      headingOf(facts, item, t),
      ...announcement(items, item, votes, t),
      ...lines(item.mover === '' ? [] : [t('labelled', { label: t('mover'), text: item.mover })]),
      ...lines(item.submitter ? [t('labelled', { label: t('submitter'), text: item.submitter })] : []),
      ...lines(item.seconder ? [t('labelled', { label: t('seconder'), text: item.seconder })] : []),
      ...originBlocks(item, t),
      ...written(t('movedTitle'), item.movedTitle ?? ''),
      ...movedText(item, own, t),
      ...lines(
        item.approves
          ? [t('attached.minutes', { title: item.approves.title, code: digestText(item.approves.code) })]
          : [],
      ),
      ...(long ? nominations(long, item, wording) : nominees(item, own, t)),
      ...early.map((note) => noteBlock(note, wording)),
      ...amendments,
      ...(amendments.length > 0 && decided.length > 0 ? [back] : []),
      ...decided,
      ...subItemsOf(items, item.id).flatMap(blocksOf),
      ...between(item),
    ]
  }
  return {
    items: [...written('', long?.text ?? ''), ...between(null), ...mainItems(facts).flatMap(blocksOf)],
    others: (votesOn.get(undefined) ?? []).flatMap((vote) => voteBlocks(vote, wording)),
  }
}

/** An item without a number was never on the agenda. */
export function printedItems({ items, polls }: MinutesFacts): MinutesItem[] {
  const voted = new Set(polls.map(({ item, standing }) => item ?? standing?.during))
  return items.filter(({ id, label, isProposal }) => label !== '' || isProposal === true || voted.has(id))
}

/** The items that stand under no other. */
export function mainItems(facts: MinutesFacts): MinutesItem[] {
  const items = printedItems(facts)
  const ids = new Set<number | null | undefined>(items.map(({ id }) => id))
  return items.filter(({ parent }) => !ids.has(parent))
}

export function headingOf(
  { long }: MinutesFacts,
  { label, kind, title }: MinutesItem,
  t: MinutesTexts,
): Heading {
  if (long) return { type: 'item', number: t('long.question', { label }), title }
  const isAmendment = kind === 'amendment'
  const number = label === '' ? t('proposal') : t(isAmendment ? 'amendment' : 'item', { label })
  return { type: isAmendment ? 'part' : 'item', number, title }
}

function movedText(
  { kind, text, moved, original }: MinutesItem,
  votes: readonly Vote[],
  t: MinutesTexts,
): Block[] {
  const first = moved ?? text
  if (original !== undefined)
    return [{ type: 'text', label: t('change'), pieces: changesOf(original, first) }]
  if (first === text && votes.some((vote) => adoptedText(vote) === text))
    return written(t('asMovedAndDecided'), text)
  return written(kind === 'motion' || first !== text ? t('asMoved') : '', first)
}

function amendedText(item: MinutesItem, votes: readonly Vote[], t: MinutesTexts): Block[] {
  if ((item.moved ?? item.text) === item.text) return []
  const last = votes.findLast(({ isOnWhole }) => isOnWhole)?.poll
  const isDecided =
    last?.decision?.outcome?.carried === true && (last.standing?.text ?? item.text) === item.text
  return written(t(isDecided ? 'asDecided' : 'asAmended'), item.text)
}

/** What became of an item that no vote has decided. */
function fateOf(item: MinutesItem, votes: readonly Vote[], isOver: boolean, t: MinutesTexts): string[] {
  const { id, state, label, kind } = item
  if (state === 'postponed' || state === 'withdrawn') return [t(label === '' ? 'declined' : state)]
  const isForVote = kind === 'motion' || kind === 'amendment' || kind === 'election'
  return isOver && isForVote && !votes.some(({ poll }) => poll.item === id) ? [t('noVote')] : []
}
