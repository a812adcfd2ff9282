// The entries in the words of the short minutes.

import { backingText } from '../../long/participation/nomination-words.ts'
import { editionOf } from '../../minutes/edition.ts'
import type { MinutesItem } from '../../minutes/facts.ts'
import { isLate } from '../../minutes/announced-words.ts'
import { amendedMotion, isAmendment } from '../../parts/agenda/tree.ts'
import { announcement, markOn } from '../minutes/announced.ts'
import { asides, type Block, type Heading, lines, type Piece, written } from '../minutes/block.ts'
import { changesOf } from '../minutes/changes.ts'
import { decidedWords } from '../minutes/decisions.ts'
import type { Entry } from '../minutes/entries.ts'
import { fateBlocks, originBlocks, taskBlocks } from '../minutes/follow-up.ts'
import { isPutIn } from '../minutes/joint.ts'
import { participationTexts } from '../minutes/long.ts'
import { nominees } from '../minutes/nominees.ts'
import { printEntries } from '../minutes/print-entries.ts'
import { noteBlock, notesOn } from '../minutes/timed-notes.ts'
import type { Vote } from '../minutes/votes.ts'
import { reasonTexts } from '../minutes/wording.ts'
import { warningReader } from '../warnings/reader.ts'
import { hasManyDeclarations, usualManner } from './terms.ts'
import type { ShortWording } from './texts.ts'
import { voteBlocks } from './votes.ts'
import { sinceSentTexts } from '../minutes/since-sent.ts'
import { textBeforeCorrection } from '../../voting/words.ts'

/** Typed text without a label. Plain text indents it, so that it cannot pass for a decision. */
export const typed = (text: string): Block[] =>
  written('', text).flatMap((block): Block[] => {
    if (block.type !== 'text') return [block]
    return block.pieces.some((piece) => piece.text !== '') ? [{ ...block, isContinued: true }] : []
  })

const isMarkedLate = (item: MinutesItem, { facts, votes }: ShortWording): boolean =>
  !isAmendment(item) && markOn(facts, item, votes)?.how === 'added'

function headingOf(item: MinutesItem, wording: ShortWording): Heading {
  const { facts, t, short } = wording
  const isOnlyQuestion = facts.long !== undefined && facts.items.length === 1
  const title =
    item.label === ''
      ? t('labelled', { label: t('proposal'), text: item.title })
      : `${item.label} ${item.title}`
  return {
    type: facts.items.some(({ id }) => id === item.parent) ? 'part' : 'item',
    number: '',
    title: isOnlyQuestion ? item.title : title,
    ...(isMarkedLate(item, wording) && { aside: short('late') }),
  }
}

function backingTexts(
  { mover, seconder = '', submitter }: MinutesItem,
  { t, short }: ShortWording,
): string[] {
  const names = [
    ...(mover === '' ? [] : [short('moved', { name: mover })]),
    ...(submitter ? [`${t('labelled', { label: t('submitter'), text: submitter })}.`] : []),
    ...(seconder === '' ? [] : [short('seconded', { name: seconder })]),
  ]
  return names.length > 0 ? [names.join(' ')] : []
}

const contextWords = 4

/** Keeps a few words around each change. */
function withoutUnchanged(pieces: readonly Piece[]): Piece[] {
  return pieces.map((piece, n) => {
    const words = piece.text.split(/(?<=\s)/)
    if (piece.mark !== 'same' || words.length <= 3 * contextWords) return piece
    const before = n === 0 ? '' : words.slice(0, contextWords).join('')
    const after = n === pieces.length - 1 ? '' : ` ${words.slice(-contextWords).join('')}`
    return { ...piece, text: `${before}…${after}` }
  })
}

function amendmentBlocks(item: MinutesItem, wording: ShortWording): Block[] {
  const { short } = wording
  const { mover, original, title, text, moved } = item
  const label = mover === '' ? short('amendment') : short('amendmentBy', { name: mover })
  const others = lines(backingTexts({ ...item, mover: '' }, wording))
  if (original === undefined) return [...written(label, [title, text].filter(Boolean).join('\n')), ...others]
  return [{ type: 'text', label, pieces: withoutUnchanged(changesOf(original, moved ?? text)) }, ...others]
}

/** Whether a decision prints these words of an item. Rivals in a choice are all printed before it. */
function isPrintedAtVote(words: string, item: MinutesItem, votes: readonly Vote[]): boolean {
  return votes.some((vote) => {
    const { decision } = vote.poll
    if (!decision?.outcome) return false
    if (isPutIn(vote, item)) return decision.kind === 'motion' && decidedWords(vote).includes(words)
    return vote.item === item && textBeforeCorrection({ ...decision, text: decidedWords(vote) }) === words
  })
}

function nominationBlocks(item: MinutesItem, { facts, votes, t }: ShortWording): Block[] {
  if (!facts.long)
    return nominees(
      item,
      votes.filter((vote) => vote.item === item),
      t,
    )
  const nominated = facts.long.nominations?.items.find((one) => one.item === item.id)?.nominees ?? []
  return lines(
    nominated.flatMap((one) => {
      const text = backingText(one, participationTexts(t.language))
      return text === '' ? [] : t('labelled', { label: one.name, text })
    }),
  )
}

function openingBlocks(item: MinutesItem, wording: ShortWording): Block[] {
  if (isAmendment(item)) return amendmentBlocks(item, wording)
  const { facts, votes, t } = wording
  const moved = item.moved ?? item.text
  const papers = (facts.papers ?? []).filter((paper) => paper.item === item.id).map(({ name }) => name)
  const textBlocks = item.kind === 'motion' ? written(t('asMoved'), moved) : typed(moved)
  const isInChoice =
    editionOf(facts).quotesAllRivals &&
    votes.some((vote) => isPutIn(vote, item) && vote.poll.decision?.wordings)
  const blocks = [
    ...(isLate(item) ? [] : announcement(facts, item, votes, t)),
    ...lines(backingTexts(item, wording)),
    ...originBlocks(item, t),
    ...(isPrintedAtVote(moved, item, votes) && !isInChoice ? [] : textBlocks),
    ...asides(papers.length > 0 ? [t('labelled', { label: t('attached'), text: papers.join(', ') })] : []),
    ...asides(sinceSentTexts(item.approves, t).slice(0, wording.isForOutsiders ? 1 : undefined)),
    ...nominationBlocks(item, wording),
  ]
  // The joint decision names a sub-item of which there is nothing else to say.
  const isOnlyInJointVote =
    blocks.length === 0 &&
    item.notes === '' &&
    notesOn(facts, item).length === 0 &&
    !facts.items.some(({ parent }) => parent === item.id) &&
    !isMarkedLate(item, wording) &&
    !votes.some((vote) => vote.item === item) &&
    isPrintedAtVote(item.title, item, votes)
  return isOnlyInJointVote ? [] : [headingOf(item, wording), ...blocks]
}

function endBlocks(item: MinutesItem, { facts, votes, t }: ShortWording): Block[] {
  // The decision itself says that a second reading follows.
  const isResult = (block: Block): boolean => block.type === 'lines' && block.look === 'result'
  if (!facts.long) return fateBlocks(facts, item, votes, t).filter((block) => !isResult(block))
  const seats = facts.long.nominations?.items.find((one) => one.item === item.id)?.emptySeats ?? 0
  return lines(item.state === 'withdrawn' ? [reasonTexts(t.language)('nobodyStood', { seats })] : [])
}

export const votesAmong = (entries: readonly Entry[]): Vote[] =>
  entries.flatMap((entry) => (entry.type === 'vote' ? entry.vote : []))

/** The items among `headings` open with their title alone. */
export function itemBlocks(
  entries: readonly Entry[],
  wording: ShortWording,
  headings: readonly MinutesItem[] = [],
): Block[] {
  const { facts, votes, t, short } = wording
  const printed = votesAmong(entries)
  const terms = {
    usualManner: usualManner(printed),
    hasManyDeclarations: hasManyDeclarations(printed),
    common: warningReader(facts, wording).atAll(printed),
  }
  const headed = new Set<MinutesItem | undefined>()

  function blocksOf(entry: Entry): Block[] {
    const { type, item } = entry
    switch (type) {
      case 'opening': {
        const blocks = headings.includes(item) ? [headingOf(item, wording)] : openingBlocks(item, wording)
        if (blocks.length > 0) headed.add(item)
        return blocks
      }
      case 'report':
        return typed(item.notes)
      case 'lastText': {
        const isNews = (item.moved ?? item.text) !== item.text && !isPrintedAtVote(item.text, item, votes)
        return written(t('asAmended'), isNews && !isAmendment(item) ? item.text : '')
      }
      case 'fate':
        return endBlocks(item, wording)
      case 'task':
        return taskBlocks(item, t)
      case 'note':
        return [noteBlock(entry.note, wording)]
      case 'vote': {
        const isMarked = item !== undefined && isMarkedLate(item, wording)
        return voteBlocks(entry.vote, wording, { ...terms, isMarked })
      }
    }
  }

  function back(item: MinutesItem | undefined): Block[] {
    if (!item) return [{ type: 'item', number: '', title: t('otherVotes') }]
    const heading = headingOf(item, wording)
    return [headed.has(item) ? { ...heading, type: 'part', aside: short('continued') } : heading]
  }

  const headedBy = (item: MinutesItem): MinutesItem =>
    facts.items.find(({ id }) => id === amendedMotion(item)) ?? item
  return printEntries(entries, { blocksOf, back, headedBy })
}
