// The items in the full version.

import type { MinutesFacts, MinutesItem } from '../../minutes/facts.ts'
import { digestText } from '../../parts/ballot/texts.ts'
import { amendedMotion } from '../../parts/agenda/tree.ts'
import { type Block, cautions, type Heading, lines, written } from './block.ts'
import { breakBlocks } from './breaks.ts'
import { changeBlocks, nameByPlaces, numberedBlocks, oldAndNewBlocks, withSealedNumbers } from './changes.ts'
import { adoptedText, amendedHeading, amendmentsLackingIn, isAdopted } from './decisions.ts'
import { type Entry, entriesOf } from './entries.ts'
import { nominations } from './long.ts'
import { fateBlocks, originBlocks, taskBlocks } from './follow-up.ts'
import { printEntries } from './print-entries.ts'
import { recommendationText } from './recommendation.ts'
import { substitutionText } from './substitutions.ts'
import { noteBlock } from './timed-notes.ts'
import { voteBlocks } from './vote.ts'
import type { Vote } from './votes.ts'
import type { MinutesTexts, Wording } from './wording.ts'
import { announcement } from './announced.ts'
import { jointOutcomes } from './joint.ts'
import { nominees } from './nominees.ts'
import { warningReader } from '../warnings/reader.ts'
import { sinceSentTexts } from './since-sent.ts'
import { decidedTitle } from './titles.ts'
import { formalActText } from './formal-acts.ts'

/** Each item as it was dealt with. `others` are the votes of no item. */
export function agenda(
  facts: MinutesFacts,
  votes: readonly Vote[],
  wording: Wording,
): { items: Block[]; others: Block[] } {
  const { t } = wording
  const { long } = facts
  const votesOn = (item: MinutesItem): Vote[] => votes.filter((vote) => vote.item === item)
  const opening = (item: MinutesItem): Block[] => [
    headingOf(
      facts,
      { ...item, title: nameByPlaces(item, t.language) ?? decidedTitle(facts, item, votes, t) },
      t,
    ),
    ...announcement(facts, item, t),
    ...lines(item.mover === '' ? [] : [t('labelled', { label: t('mover'), text: item.mover })]),
    ...lines(item.submitter ? [t('labelled', { label: t('submitter'), text: item.submitter })] : []),
    ...lines(item.seconder ? [t('labelled', { label: t('seconder'), text: item.seconder })] : []),
    ...originBlocks(item, t),
    ...written(t('movedTitle'), item.movedTitle ?? ''),
    ...movedText(item, votesOn(item), t),
    ...written(t('background'), item.background ?? ''),
    ...written('', recommendationText(item, t)),
    ...lines(item.backgroundSent === undefined ? [] : [t('background.changed')]),
    ...written(t('background.sent'), item.backgroundSent ?? ''),
    ...lines(item.presentWordingSent === undefined ? [] : [t('presentWording.changed')]),
    ...written(t('presentWording.sent'), item.presentWordingSent ?? ''),
    ...lines(
      item.approves
        ? [t('attached.minutes', { title: item.approves.title, code: digestText(item.approves.code) })]
        : [],
    ),
    ...lines(sinceSentTexts(item.approves, t)),
    ...(long ? nominations(long, item, wording) : nominees(item, votes, t)),
  ]
  function blocksOf(entry: Entry): Block[] {
    switch (entry.type) {
      case 'opening':
        return opening(entry.item)
      case 'report':
        return written(t('notes'), entry.item.notes)
      case 'lastText':
        return lastText(facts, entry.item, votes, t)
      case 'fate':
        return [...lines(jointOutcomes(entry.item, votes, t)), ...fateBlocks(facts, entry.item, votes, t)]
      case 'task':
        return taskBlocks(entry.item, t)
      case 'note':
        return [noteBlock(entry.note, wording)]
      case 'formalAct':
        return lines([formalActText(entry.act, facts, wording)])
      case 'substitution':
        return lines([substitutionText(entry.substitution, facts, wording)])
      case 'break':
        return breakBlocks(entry.pause, wording)
      case 'vote': {
        const { sentences, warnings } = warningReader(facts, wording).at(entry.vote)
        return [...voteBlocks(entry.vote, wording), ...lines(sentences), ...cautions(warnings)]
      }
    }
  }
  const back = (item: MinutesItem | undefined): Block[] =>
    item
      ? [
          {
            type: 'part',
            number: t('backTo', { label: item.label }),
            title: nameByPlaces(item, t.language) ?? item.title,
          },
        ]
      : []
  const entries = entriesOf(facts, votes)
  const isOutside = ({ type, item }: Entry): boolean => type === 'vote' && !item
  const onAgenda = entries.filter((entry) => !isOutside(entry))
  return {
    items: [...written('', long?.text ?? ''), ...printEntries(onAgenda, { blocksOf, back })],
    others: entries.filter(isOutside).flatMap(blocksOf),
  }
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

function movedText(item: MinutesItem, votes: readonly Vote[], t: MinutesTexts): Block[] {
  const { kind, text, moved, original, asMoved } = item
  const first = moved ?? asMoved?.text ?? text
  if (original !== undefined)
    return [
      ...(text === first && !asMoved
        ? []
        : changeBlocks(t('asMoved'), { ...(asMoved ?? item), text: first }, t)),
      ...lines(asMoved ? [t('overtaken.reworded')] : []),
      ...changeBlocks(t('change'), item, t),
    ]
  if (first === text && votes.some((vote) => adoptedText(vote) === text))
    return numberedBlocks(t('asMovedAndDecided'), item, text)
  if (kind === 'motion') return numberedBlocks(t('asMoved'), item, first)
  return written(first === text ? '' : t('asMoved'), first)
}

function lastText(facts: MinutesFacts, item: MinutesItem, votes: readonly Vote[], t: MinutesTexts): Block[] {
  const labels = amendmentsLackingIn(item, votes).map(({ label }) => label)
  if (labels.length === 0) return [...amendedText(facts, item, votes, t), ...oldAndNewBlocks(item, t)]
  if ((item.moved ?? item.text) === item.text) return []
  return written(
    t('beforeAmendments', { n: labels.length, labels: t.list(labels) }),
    withSealedNumbers(item, item.text),
  )
}

function amendedText(
  facts: MinutesFacts,
  item: MinutesItem,
  votes: readonly Vote[],
  t: MinutesTexts,
): Block[] {
  if ((item.moved ?? item.text) === item.text || item.original !== undefined) return []
  const adopted = votes.filter(isAdopted)
  const last = adopted.findLast((vote) => vote.item === item && vote.isOnWhole)?.poll
  if (last?.decision?.outcome?.carried === true && (last.standing?.text ?? item.text) === item.text)
    return written(t('asDecided'), withSealedNumbers(item, item.text))
  const amendments = facts.items.filter((one) => amendedMotion(one) === item.id)
  const isAmended = adopted.some((vote) =>
    amendments.some((one) => (vote.isOnWhole && vote.item === one) || vote.carriedItems.includes(one)),
  )
  return written(
    t(isAmended ? amendedHeading(facts, item, votes) : 'asReworded'),
    withSealedNumbers(item, item.text),
  )
}
