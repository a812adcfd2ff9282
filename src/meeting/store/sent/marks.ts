// Marks what was not on the agenda at the opening, unless an incident tells it. The marks are sealed with the facts.

import { announcedWords, isLate } from '../../minutes/announced-words.ts'
import type { ItemMark, MinutesFacts, MinutesItem, MinutesPoll } from '../../minutes/facts.ts'
import { pollsOnWhole } from '../../minutes/standings.ts'
import {
  guessNamesItem,
  guessGoesBeyond,
  guessStaysWithin,
} from '../../parts/agenda/standing/adapter/guess-announced.ts'
import { motionsAbove } from '../../parts/agenda/standing/relations.ts'
import { ancestorsOf, isAmendment } from '../../parts/agenda/tree.ts'
import { isLastBusiness } from '../../voting/item-kinds.ts'
import { isProposal, proposedText, wordsIn } from '../../voting/words.ts'
import { type Aspect, itemDifferences } from './item-differences.ts'
import type { Announced } from './opened-agenda.ts'

type Facts = Pick<MinutesFacts, 'items' | 'polls' | 'standings' | 'incidents'>

/** `told` are the polls whose other words are an incident. */
type Meeting = Facts &
  Announced &
  Readonly<{ onWhole: ReadonlySet<MinutesPoll>; told: readonly MinutesPoll[] }>

const isOn = ({ item, decision }: MinutesPoll, { id }: MinutesItem): boolean =>
  decision !== undefined &&
  decision.purpose !== 'side' &&
  (item === id || decision.items?.includes(id) === true)

const isValid = ({ decision, annulled }: MinutesPoll): boolean => Boolean(decision?.outcome) && !annulled

/** A question on a late item is not: that item is marked itself. */
function isBeyondAgenda({ items, onWhole, told }: Meeting, poll: MinutesPoll): boolean {
  const { item: id, question, decision } = poll
  if (!decision || decision.items || told.includes(poll)) return false
  // A side question is about the proceedings, unless it resolves words on an item that announces none.
  if (decision.purpose === 'side' && (id === null || !decision.text)) return false
  const put = { question, ...wordsIn(decision) }
  const announced = items.filter((one) => one.label !== '' && !isLate(one))
  if (id === null)
    return announced.length > 0 && !announced.some((one) => guessStaysWithin(announcedWords(one), put))
  const item = announced.find((one) => one.id === id)
  if (!item || isAmendment(item)) return false
  // "Any other business" announces not even a subject.
  if (item.kind !== 'motion') return item.kind !== 'election' && isLastBusiness(item.title)
  return !put.purpose && !onWhole.has(poll) && guessGoesBeyond(item, announcedWords(item), put)
}

/** A purpose and a text were compared as they were put. Without a text, it is the question that is decided. */
function isPutAsPart({ polls, parts, onWhole }: Meeting, item: MinutesItem): boolean {
  const putsItsWords = (poll: MinutesPoll): boolean =>
    Boolean(poll.decision?.items ?? (poll.decision?.purpose && poll.decision.text)) ||
    (onWhole.has(poll) && (proposedText(item) !== undefined || guessNamesItem(item, poll)))
  return (
    parts.includes(item.id) && polls.filter((poll) => isOn(poll, item) && isValid(poll)).every(putsItsWords)
  )
}

/** What was announced of an item, as far as the minutes print it neither as its words nor as moved. */
function unprintedWords(item: MinutesItem): { title: string; text: string } {
  const { title, text } = announcedWords(item)
  const printed = [
    { title: item.title, words: item.text },
    { title: item.movedTitle ?? item.moved ?? item.title, words: item.moved ?? item.text },
  ]
  const differs = (aspect: Aspect): boolean =>
    printed.every((one) => itemDifferences({ title, words: text }, one).includes(aspect))
  return { title: differs('title') ? title : '', text: differs('words') ? text : '' }
}

/** A motion can be put on an item of any kind. */
const onlyElects = ({ polls }: Meeting, item: MinutesItem): boolean =>
  item.kind === 'election' &&
  polls
    .filter((poll) => isOn(poll, item))
    .every(({ decision }) => decision?.election ?? decision?.bloc ?? decision?.outcome?.declared?.winners)

/** A late sub-item needs no notice if it decides nothing, as a task or a report, or only a part of an announced motion. */
function lateMark(meeting: Meeting, item: MinutesItem): ItemMark[] {
  const above = ancestorsOf(meeting.items, item)
  const decides = ['motion', 'election'].includes(item.kind) || meeting.polls.some((poll) => isOn(poll, item))
  if ((above.length > 0 && !decides) || isPutAsPart(meeting, item)) return []
  const announced = above.find((one) => !isLate(one))
  if (!announced) return [{ how: 'added' }]
  const mark = { how: 'added', under: announced.label } as const
  if (isLastBusiness(announced.title)) return [{ ...mark, within: 'otherBusiness' }]
  if (isLastBusiness(announcedWords(announced).title)) return [mark]
  const isOffice = meeting.elections.includes(announced.id) && onlyElects(meeting, item)
  return [{ ...mark, within: isOffice ? 'election' : 'item' }]
}

function marksOn(meeting: Meeting, item: MinutesItem): ItemMark[] {
  const { items, polls, told } = meeting
  // One under a withdrawn or proposed item has no number, and can be put all the same.
  if (item.label === '' && polls.some((poll) => poll.item === item.id)) return [{ how: 'unnumbered' }]
  if (isLate(item)) return lateMark(meeting, item)
  const { title, text } = unprintedWords(item)
  if (title + text === '') return []
  const isTold = [item, ...motionsAbove(items, item)].some((one) =>
    told.some((poll) => isOn(poll, one) && isValid(poll)),
  )
  // The text of any other item only explains it, and no question is compared with that.
  if (isTold) return isProposal(item) || text === '' ? [] : [{ how: 'reworded', title: '', text }]
  return [{ how: 'reworded', title, text }]
}

export function findUnannounced(
  facts: Facts,
  announced: Announced,
): Pick<MinutesFacts, 'unannounced' | 'unannouncedItems'> {
  const { items, polls, incidents = [] } = facts
  const numbers = incidents.flatMap((one) =>
    one.type === 'putDiffers' && one.what === 'words' ? one.number : [],
  )
  const told = polls.filter(({ decision }) => decision && numbers.includes(decision.number))
  const meeting = { ...facts, ...announced, onWhole: pollsOnWhole(facts), told }
  const unannounced = polls.filter((poll) => isBeyondAgenda(meeting, poll)).map(({ id }) => id)
  const unannouncedItems = items.flatMap((item) =>
    marksOn(meeting, item).map((mark) => ({ item: item.id, ...mark })),
  )
  return {
    ...(unannounced.length > 0 && { unannounced }),
    ...(unannouncedItems.length > 0 && { unannouncedItems }),
  }
}
