// The agendas and acts of short meetings, and the commands by which a chair does each act.

import { houseRules } from './assembly.ts'
import {
  type Act,
  ballotOf,
  type Item,
  type Meeting,
  type Question,
  questionOf,
  sideWords,
  standingOn,
  textOf,
  placeOf,
} from './reference-meeting.ts'

/** All are in the hall, and all are needed for the quorum. */
export const voters = 13

const majority = { base: 'decided', tie: 'fails' }
export const rules = {
  ...houseRules,
  quorum: { at: 'vote', persons: voters, represented: true },
  majorities: {
    ordinary: { ...majority, need: [1, 2], atLeast: false },
    twoThirds: { ...majority, need: [2, 3], atLeast: true },
  },
}

export const [motion, first, second, rival, amendment] = [1, 2, 3, 4, 5]

/** A motion with two clauses, a rival and an amendment, which have these texts. Their titles are equal unless given. */
export function motionWith(texts: readonly string[], titles: readonly string[] = []): Meeting {
  const roles = ['motion', 'clause', 'clause', 'rival', 'amendment'] as const
  const items = roles.map((role, n): Item => ({
    ...{ id: n + 1, parent: n === 0 ? null : motion, role, title: titles[n] ?? 'Pond', text: texts[n] },
    ...(role === 'amendment' && { state: 'unmoved' }),
  }))
  return { items, votes: [] }
}

export const rivals = [2, 3, 4]

/** Three rivals under a heading, which have these texts and one title. */
export function rivalsWith(texts: readonly string[]): Meeting {
  const items = rivals.map((id, n): Item => ({ id, parent: 1, role: 'rival', title: 'Hut', text: texts[n] }))
  return { items: [{ id: 1, parent: null, role: 'heading', title: 'Hut', text: '' }, ...items], votes: [] }
}

/** `narrow` is more than half, and less than two thirds. */
export const [narrow, wide, lost] = [
  [7, 6],
  [10, 3],
  [4, 9],
]

export const put = (items: number[], tally: number[]): Act => ({ type: 'put', items, tally })
export const putWithoutQuorum = (items: number[], tally: number[]): Act => ({
  type: 'put',
  items,
  tally,
  lacksQuorum: true,
})

const everyItem = [motion, first, second, rival, amendment]
/** The second clause is like the first, so it is left out of some acts. */
const eachRole = [motion, first, rival, amendment]

/** Each kind of act, on the items where it can change most. */
export const mainActs: readonly Act[] = [
  ...everyItem.flatMap((id) => [put([id], narrow), put([id], lost)]),
  put([first, second], narrow),
  putWithoutQuorum([motion], [9, 3]),
  ...eachRole.map((item): Act => ({ type: 'repeat', item, tally: lost })),
  { type: 'repeat', item: motion, tally: wide },
  ...eachRole.map((id): Act => ({ type: 'declare', items: [id], isCarried: true })),
  ...eachRole.map((item): Act => ({ type: 'demand', item })),
  ...[motion, first, amendment].map((id): Act => ({ type: 'cancel', items: [id] })),
  ...everyItem.map((item): Act => ({ type: 'annul', item })),
  ...[motion, first, amendment].map((item): Act => ({ type: 'withdraw', item })),
  ...[motion, first].map((item): Act => ({ type: 'postpone', item })),
  { type: 'terms', item: motion, majority: 'twoThirds' },
  { type: 'terms', item: first, majority: 'ordinary' },
]

export const allActs: readonly Act[] = [
  ...mainActs,
  put([first, second], lost),
  put([], narrow),
  put([], lost),
  putWithoutQuorum([amendment], [9, 3]),
  { type: 'repeat', item: null, tally: lost },
  { type: 'declare', items: [motion], isCarried: false },
  { type: 'cancel', items: [rival] },
  { type: 'annul', item: null },
  { type: 'withdraw', item: rival },
  ...[rival, amendment].map((item): Act => ({ type: 'postpone', item })),
  { type: 'terms', item: amendment, majority: 'twoThirds' },
]

export const actsOnRivals: readonly Act[] = [
  put(rivals, [7, 3, 2, 1]),
  put(rivals, [2, 9, 1, 1]),
  put(rivals, [4, 3, 3, 3]),
  put(rivals, [2, 2, 2, 7]),
  putWithoutQuorum(rivals, [1, 1, 9, 1]),
  ...[2, 3].flatMap((id) => [put([id], narrow), put([id], lost)]),
  { type: 'cancel', items: rivals },
  ...[2, 3].map((item): Act => ({ type: 'annul', item })),
  { type: 'terms', item: 1, majority: 'twoThirds' },
]

/** An act, after what it needs: an amendment is moved when it is first dealt with, and a postponed item is taken up to be put. */
export function stepsOf(meeting: Meeting, act: Act): Act[] {
  const question = questionOf(meeting, act)
  const ids = question?.items ?? ('item' in act && act.item !== null ? [act.item] : [])
  const item = ids.length === 1 ? meeting.items[ids[0] - 1] : undefined
  if (item?.state === 'unmoved') return [{ type: 'move', item: item.id }, act]
  return item?.state === 'postponed' && question ? [{ type: 'resume', item: item.id }, act] : [act]
}

/** A motion whose title is its wording gets no text. */
export const commandsToPrepare = ({ items }: Meeting): object[] =>
  items
    .filter(({ state }) => state !== 'unmoved')
    .map(({ role, parent, title, text }) => ({
      ...{ type: 'item', kind: role === 'heading' ? 'other' : 'motion', parent, title },
      text: text === title ? '' : text,
      ...(parent !== null && { relation: role }),
    }))

/** `polls` has the id of each of the meeting's votes, and `leaver` is who goes out to break the quorum. */
type Ids = { polls: readonly number[]; leaver: number }

function nameOf(meeting: Meeting, id: number): string {
  const { title, text } = meeting.items[id - 1]
  return title === text ? textOf(meeting, id) : title
}

function newPoll(meeting: Meeting, question: Question, { polls }: Ids): object {
  const { purpose, items, repeats, lacksQuorum } = ballotOf(meeting, question)
  const item = items.length === 1 ? items[0] : 1
  const isChoice = purpose === 'choice'
  return {
    ...{ type: 'newpoll', kind: isChoice ? 'choice' : 'motion', purpose, minutes: 5 },
    ...{
      item,
      question: purpose === 'side' ? sideWords : nameOf(meeting, item),
    },
    ...(items.length > 1 && { items }),
    ...(purpose === 'side' && { text: sideWords }),
    ...(isChoice && { answers: ['Sell', 'Mend', 'Rebuild', 'None'] }),
    ...(repeats !== undefined && { repeats: polls[repeats] }),
    ...(lacksQuorum && { anyway: true }),
  }
}

/** The command that an act stands or falls with. */
export function commandOf(meeting: Meeting, act: Act, ids: Ids): object {
  switch (act.type) {
    case 'put':
    case 'repeat':
    case 'cancel':
      return { ...newPoll(meeting, questionOf(meeting, act), ids), manner: 'hands' }
    case 'declare':
      return { ...newPoll(meeting, act, ids), declared: { result: act.isCarried ? 'carried' : 'rejected' } }
    case 'demand':
      return { type: 'demandcount', poll: ids.polls[placeOf(meeting, act.item)], name: 'Bo' }
    case 'annul': {
      const target = act.item === null ? { poll: ids.polls[placeOf(meeting, act.item)] } : { item: act.item }
      return { type: 'annul', ...target, reason: 'A slip' }
    }
    case 'move': {
      const { parent, title, text } = meeting.items[act.item - 1]
      return { type: 'amend', item: parent, title, text, original: meeting.items[parent - 1].text }
    }
    case 'withdraw':
      return { type: 'item', item: act.item, state: 'withdrawn' }
    case 'postpone':
      return { type: 'item', item: act.item, state: 'postponed' }
    case 'resume':
      return { type: 'item', item: act.item, state: 'planned' }
    case 'terms':
      return {
        type: 'item',
        item: act.item,
        draft: { question: nameOf(meeting, act.item), majority: act.majority },
      }
  }
}

/** Somebody goes out for a vote without a quorum, and comes back after it. */
export const commandsAround = (act: Act, { leaver }: Ids): object[] =>
  'lacksQuorum' in act ? [null, 'paper'].map((way) => ({ type: 'checkin', user: leaver, way })) : []

/** Ends the vote that an act has started. */
export function commandsToEnd(act: Act, poll: number): object[] {
  if (act.type === 'cancel') return [{ type: 'abortpoll', poll }]
  if (!('tally' in act)) return []
  const papers = act.tally.reduce((sum, hands) => sum + hands)
  const tally = act.tally.length === 2 ? [...act.tally, 0] : act.tally
  return [
    { type: 'papercount', poll, totals: { papers, tally } },
    { type: 'confirmcount', poll, version: 1 },
  ]
}

/** The chair confirms a motion's text whenever another vote has come to carry its amendment. */
export const commandsToConfirm = (before: Meeting, now: Meeting): object[] =>
  now.items.flatMap(({ id, role, parent, text }) => {
    const isNew =
      role === 'amendment' && standingOn(now, id)?.isCarried && placeOf(now, id) !== placeOf(before, id)
    return isNew ? { type: 'item', item: parent, text } : []
  })
