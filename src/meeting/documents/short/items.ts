// The entries in the words of the short minutes.

import { backingText } from '../../long/participation/nomination-words.ts'
import { isDecided } from '../../minutes/acts/of-polls.ts'
import type { MinutesItem } from '../../minutes/facts.ts'
import { isLate } from '../../minutes/announced-words.ts'
import { sittingDay } from '../../minutes/sittings.ts'
import { isNumbered } from '../../parts/agenda/standing/paragraphs.ts'
import { descendantsOf, isAmendment } from '../../parts/agenda/tree.ts'
import { ownQuestion } from '../decision/decision.ts'
import { announcement } from '../minutes/announced.ts'
import { asides, type Block, lines, withFullStop, written } from '../minutes/block.ts'
import { breakBlocks } from '../minutes/breaks.ts'
import { oldAndNewBlocks } from '../minutes/changes.ts'
import { amendedHeading, amendmentsLackingIn, decidedWords } from '../minutes/decisions.ts'
import type { Entry } from '../minutes/entries.ts'
import { fateBlocks, originBlocks, taskBlocks } from '../minutes/follow-up.ts'
import { isPutIn, jointResults } from '../minutes/joint.ts'
import { participationTexts } from '../minutes/long.ts'
import { nominees } from '../minutes/nominees.ts'
import { printEntries } from '../minutes/print-entries.ts'
import { recommendationText } from '../minutes/recommendation.ts'
import { substitutionText } from '../minutes/substitutions.ts'
import { noteBlock, notesOn } from '../minutes/timed-notes.ts'
import type { Vote } from '../minutes/votes.ts'
import { reasonTexts } from '../minutes/wording.ts'
import { formatsOf } from '../record/formats.ts'
import { warningReader } from '../warnings/reader.ts'
import { amendmentAsSent, amendmentText, followsFromAmendments, withNumbersCited } from './amendments.ts'
import { hasNoHeading, headingOf, isTitleQuoted, lateAside } from './headings.ts'
import { hasManyDeclarations, usualManner } from './terms.ts'
import type { ShortWording } from './texts.ts'
import { voteBlocks } from './votes.ts'
import { sinceSentTexts } from '../minutes/since-sent.ts'
import { lackOf } from '../../voting/verdict.ts'
import { isProposal, textBeforeCorrection } from '../../voting/words.ts'
import { endsWithApologies, isApologies } from '../../voting/item-kinds.ts'
import { apologiesText, itemForApologies } from './people.ts'
import { formalActText } from '../minutes/formal-acts.ts'

/** Typed text without a label. Plain text indents it, so that it cannot pass for a decision. */
export const typed = (text: string): Block[] =>
  written('', text).flatMap((block): Block[] => {
    if (block.type !== 'text') return [block]
    return block.pieces.some((piece) => piece.text !== '') ? [{ ...block, isContinued: true }] : []
  })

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

function amendmentBlocks(item: MinutesItem, wording: ShortWording): Block[] {
  const { short } = wording
  const amendment = `${short('amendment')} ${item.label}`.trim()
  const label = item.mover === '' ? amendment : short('amendmentBy', { amendment, name: item.mover })
  return [
    ...written(label, amendmentText(item, wording)),
    ...written(wording.t('asMoved'), amendmentAsSent(item, wording)),
    ...lines(item.asMoved ? [wording.t('overtaken.reworded')] : []),
    ...lines(backingTexts({ ...item, mover: '' }, wording)),
    ...typed(recommendationText(item, wording.t)),
  ]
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
  if (!facts.long) return nominees(item, votes, t)
  const nominated = facts.long.nominations?.items.find((one) => one.item === item.id)?.nominees ?? []
  return lines(
    nominated.flatMap((one) => {
      const text = backingText(one, participationTexts(t.language))
      return text === '' ? [] : t('labelled', { label: one.name, text })
    }),
  )
}

/** An item's text as it was moved, unless its decision and its amendments give that. */
function textBlocks(item: MinutesItem, wording: ShortWording): Block[] {
  const { votes, t } = wording
  const moved = item.moved ?? item.text
  if (moved === '' && isTitleQuoted(item, wording)) {
    const isPutByTitle = votes.some(
      (vote) => vote.item === item && vote.isOnWhole && ownQuestion(vote) === '',
    )
    return isPutByTitle ? [] : written(t('asMoved'), item.title)
  }
  const isInChoice = votes.some((vote) => isPutIn(vote, item) && vote.poll.decision?.wordings)
  const words = followsFromAmendments(item, wording) || isNumbered(moved) ? item.text : moved
  if (isPrintedAtVote(words, item, votes) && !isInChoice) return []
  return item.kind === 'motion' ? written(t('asMoved'), withNumbersCited(item, moved, wording)) : typed(moved)
}

const isMovedAfterNotes = (item: MinutesItem): boolean => item.notes !== '' && !isAmendment(item)

/** An outsider does not know how a decision looks, so an extract labels what was only typed. */
function reportBlocks(item: MinutesItem, wording: ShortWording): Block[] {
  return [
    ...(wording.reader === 'extract' ? written(wording.t('notes'), item.notes) : typed(item.notes)),
    ...lines(isMovedAfterNotes(item) ? backingTexts(item, wording) : []),
  ]
}

/** For an extract. The fate of a motion or an election says this already. */
function undecidedTexts(item: MinutesItem, { facts, votes, reader, short }: ShortWording): string[] {
  if (reader !== 'extract' || isProposal(item) || item.kind === 'election') return []
  const family = [item, ...descendantsOf(facts.items, item.id)]
  const hasDecision = votes.some(
    (vote) => isDecided(vote.poll) && family.some((one) => vote.item === one || isPutIn(vote, one)),
  )
  return hasDecision ? [] : [short('noDecision')]
}

function apologyTexts(item: MinutesItem, wording: ShortWording): string[] {
  const { facts, t, short } = wording
  if (!isApologies(item.title) || item !== itemForApologies(wording)) return []
  const text = apologiesText(wording)
  if (text !== '') return [withFullStop(t('labelled', { label: t('apologies'), text }))]
  const hasEntries = notesOn(facts, item).length > 0 || descendantsOf(facts.items, item.id).length > 0
  return endsWithApologies(item.title) && !hasEntries ? [short('noApologies')] : []
}

function openingBlocks(item: MinutesItem, wording: ShortWording): Block[] {
  if (isAmendment(item)) return amendmentBlocks(item, wording)
  const { facts, votes, t } = wording
  const papers = (facts.papers ?? []).filter((paper) => paper.item === item.id).map(({ name }) => name)
  const heading = headingOf(item, wording)
  const blocks = [
    ...(isLate(item) ? [] : announcement(facts, item, t)),
    ...lines(isMovedAfterNotes(item) ? [] : backingTexts(item, wording)),
    ...originBlocks(item, t),
    ...textBlocks(item, wording),
    ...typed(recommendationText(item, t)),
    ...asides(papers.length > 0 ? [t('labelled', { label: t('attached'), text: papers.join(', ') })] : []),
    ...asides(sinceSentTexts(item.approves, t).slice(0, wording.isForOutsiders ? 1 : undefined)),
    ...nominationBlocks(item, wording),
    ...lines(apologyTexts(item, wording)),
  ]
  if (hasNoHeading(item, wording)) return blocks
  // The joint decision names a sub-item of which there is nothing else to say.
  const isOnlyInJointVote =
    blocks.length === 0 &&
    item.notes === '' &&
    notesOn(facts, item).length === 0 &&
    !facts.items.some(({ parent }) => parent === item.id) &&
    !heading.aside &&
    !votes.some((vote) => vote.item === item) &&
    isPrintedAtVote(item.title, item, votes)
  return isOnlyInJointVote ? [] : [heading, ...blocks]
}

function endBlocks(item: MinutesItem, { facts, votes, t }: ShortWording): Block[] {
  // The decision itself says that a second reading follows.
  const isResult = (block: Block): boolean => block.type === 'lines' && block.look === 'result'
  if (!facts.long) return fateBlocks(facts, item, votes, t).filter((block) => !isResult(block))
  const seats = facts.long.nominations?.items.find((one) => one.item === item.id)?.emptySeats ?? 0
  return lines(item.state === 'withdrawn' ? [reasonTexts(t.language)('nobodyStood', { seats })] : [])
}

/** The decision itself follows the last of the motions that were put together. */
function blocTexts(item: MinutesItem, { votes, short }: ShortWording): string[] {
  return jointResults(item, votes).flatMap(({ vote: { poll }, verdict }) => {
    const { kind, census, outcome = null } = poll.decision ?? {}
    if (kind !== 'motion' || !census || verdict === 'put') return []
    return short('enBloc', { verdict: lackOf(census, outcome).lacks ? 'put' : verdict })
  })
}

/** The head of an extract has only the span of a meeting of several days. */
function dayTexts({ poll }: Vote, { facts, reader, t, short }: ShortWording): string[] {
  const day = reader === 'extract' && sittingDay(facts, poll)
  return day ? [short('sittingDay', { day: formatsOf(t).date(day) })] : []
}

export const votesAmong = (entries: readonly Entry[]): Vote[] =>
  entries.flatMap((entry) => (entry.type === 'vote' ? entry.vote : []))

/** The items among `headings` open with their title and text alone. */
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
        const blocks = headings.includes(item)
          ? [headingOf(item, wording), ...textBlocks(item, wording)]
          : openingBlocks(item, wording)
        if (blocks.length > 0) headed.add(item)
        return blocks
      }
      case 'report':
        return reportBlocks(item, wording)
      case 'lastText': {
        if (amendmentsLackingIn(item, votes).length > 0) return []
        const isNews = (item.moved ?? item.text) !== item.text && !isPrintedAtVote(item.text, item, votes)
        const words = isNews && !isAmendment(item) ? withNumbersCited(item, item.text, wording) : ''
        return [...written(t(amendedHeading(facts, item, votes)), words), ...oldAndNewBlocks(item, t)]
      }
      case 'fate':
        return [
          ...lines(headed.has(item) ? blocTexts(item, wording) : []),
          ...endBlocks(item, wording),
          ...lines(undecidedTexts(item, wording)),
        ]
      case 'task':
        return taskBlocks(item, t)
      case 'note':
        return [noteBlock(entry.note, wording)]
      case 'formalAct':
        return lines([formalActText(entry.act, facts, wording)])
      case 'substitution':
        return lines([substitutionText(entry.substitution, facts, wording)])
      case 'break':
        return breakBlocks(entry.pause, wording)
      case 'vote': {
        const isMarked = item !== undefined && lateAside(item, wording) !== ''
        return [
          ...voteBlocks(entry.vote, wording, { ...terms, isMarked }),
          ...asides(dayTexts(entry.vote, wording)),
        ]
      }
    }
  }

  function back(item: MinutesItem | undefined): Block[] {
    if (!item) return [{ type: 'item', number: '', title: t('otherVotes') }]
    const heading = headingOf(item, wording)
    return [headed.has(item) ? { ...heading, type: 'part', aside: short('continued') } : heading]
  }

  const headedBy = (item: MinutesItem): MinutesItem =>
    facts.items.find(({ id }) => id === item.parent && (isAmendment(item) || hasNoHeading(item, wording))) ??
    item
  return printEntries(entries, { blocksOf, back, headedBy })
}
