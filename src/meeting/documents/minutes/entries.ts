// A meeting as one sequence. The minutes, the full version and an extract print the same entries, each in its own words.

import { isLate } from '../../minutes/announced-words.ts'
import type {
  Adjournment,
  MinutedNote,
  MinutesFacts,
  MinutesItem,
  Substitution,
} from '../../minutes/facts.ts'
import { isPutAfter, type Pause, pausesIn } from '../../minutes/sittings.ts'
import { descendantsOf, isAmendment } from '../../parts/agenda/tree.ts'
import { isPutIn } from './joint.ts'
import { substitutionsIn } from './substitutions.ts'
import { notesAfter, notesOn } from './timed-notes.ts'
import { byItem, type Vote } from './votes.ts'
import { type FormalAct, formalActsOn } from './formal-acts.ts'

/**
 * An item begins with its `opening` and the secretary's `report`. `lastText` comes before the vote on the whole, and `fate` after
 * the last vote. A vote or a note between the items has no `item`.
 */
export type Entry =
  | Readonly<{ type: 'opening' | 'report' | 'lastText' | 'fate' | 'task'; item: MinutesItem }>
  | Readonly<{ type: 'note'; item: MinutesItem | undefined; note: MinutedNote }>
  | Readonly<{ type: 'formalAct'; item: MinutesItem; act: FormalAct }>
  | Readonly<{ type: 'vote'; item: MinutesItem | undefined; vote: Vote }>
  | Readonly<{ type: 'substitution'; item: undefined; substitution: Substitution }>
  | Readonly<{ type: 'break'; item: undefined; pause: Pause }>

/** The polls' ids serve as the clock: what happened between two polls has a fraction. */
type Timed = Readonly<{ time: number; entries: Entry[]; isSubItem?: boolean }>

const noteDelay = 0.5
const itemDelay = 0.75
const justBefore = 0.125

/** Whether it is a part of a division that was taken back, and nothing else has happened to it. */
function isUnusedPart(facts: MinutesFacts, item: MinutesItem): boolean {
  const { id, acts, state, notes } = item
  if (state !== 'withdrawn' || !isLate(item) || !acts?.some(({ type }) => type === 'undivided')) return false
  return notes === '' && notesOn(facts, item).length === 0 && facts.items.every(({ parent }) => parent !== id)
}

/** An item without a number was never on the agenda. */
export function printedItems(facts: MinutesFacts): MinutesItem[] {
  const voted = new Set(facts.polls.map(({ item, standing }) => item ?? standing?.during))
  return facts.items.filter(
    (item) =>
      (item.label !== '' && !isUnusedPart(facts, item)) || item.isProposal === true || voted.has(item.id),
  )
}

/** The items that stand under no other. */
export function mainItems(facts: MinutesFacts): MinutesItem[] {
  const items = printedItems(facts)
  const ids = new Set<number | null | undefined>(items.map(({ id }) => id))
  return items.filter(({ parent }) => !ids.has(parent))
}

/** Sorts the items that were called by that order. One that was never called keeps its place. The order of typing up says nothing. */
function inOrderTaken(siblings: readonly MinutesItem[], facts: MinutesFacts): MinutesItem[] {
  const { taken, items } = facts
  if (!taken || facts.typedUp) return [...siblings]
  const rankOf = (item: MinutesItem): number => {
    const ids = new Set([item, ...descendantsOf(items, item.id)].map(({ id }) => id))
    return taken.findIndex((id) => ids.has(id))
  }
  const ranks = new Map(siblings.map((item) => [item, rankOf(item)]))
  const called = siblings
    .filter((item) => ranks.get(item) !== -1)
    .sort((one, other) => (ranks.get(one) ?? 0) - (ranks.get(other) ?? 0))
  return siblings.map((item) => (ranks.get(item) === -1 ? item : (called.shift() ?? item)))
}

const inOrder = (events: Timed[]): Timed[] => events.sort((one, other) => one.time - other.time)

/** Breaks a sub-item off where the item above it was put, so that no vote is printed before an earlier one. */
function brokenAt(times: readonly number[], subItem: Timed): Timed[] {
  const { entries } = subItem
  const next = times.find((time) => time > subItem.time) ?? Infinity
  const later = entries.find((entry) => entry.type === 'vote' && entry.vote.poll.id > next)
  if (later?.type !== 'vote') return [subItem]
  const at = entries.indexOf(later)
  return [
    { ...subItem, entries: entries.slice(0, at) },
    ...brokenAt(times, { ...subItem, time: later.vote.poll.id, entries: entries.slice(at) }),
  ]
}

type Interlude = Pick<Adjournment, 'afterItem' | 'afterPoll'> & { time: number; entry: Entry }

/** The breaks and substitutions, in the order of their times. */
const interludesOf = (facts: MinutesFacts): Interlude[] =>
  [
    ...pausesIn(facts).map((pause): Interlude => ({
      ...pause,
      time: Date.parse(pause.at),
      entry: { type: 'break', item: undefined, pause },
    })),
    ...substitutionsIn(facts).map((substitution): Interlude => ({
      ...substitution.replaces,
      time: substitution.at ? Date.parse(substitution.at) : Infinity,
      entry: { type: 'substitution', item: undefined, substitution },
    })),
  ].sort((one, other) => one.time - other.time)

/** It stands after all that had happened by then, and may interrupt an item. */
function withInterlude(entries: Entry[], interlude: Interlude): Entry[] {
  const { time, afterItem } = interlude
  const isLaterVote = (entry: Entry | undefined): boolean =>
    entry?.type === 'vote' && isPutAfter(interlude, entry.vote.poll)
  const limit = entries.some(isLaterVote) ? entries.findIndex(isLaterVote) : entries.length
  const last = entries
    .slice(0, limit)
    .findLastIndex(({ type, item }) =>
      type === 'opening' ? item.id === afterItem : ['vote', 'break', 'substitution'].includes(type),
    )
  const next = entries.findIndex(
    (entry, place) =>
      place > last &&
      (entry.type === 'opening' ||
        isLaterVote(entry.type === 'lastText' ? entries[place + 1] : entry) ||
        (entry.type === 'note' && Date.parse(entry.note.at) > time)),
  )
  const place = next === -1 ? entries.length : next
  return entries.toSpliced(place, 0, interlude.entry)
}

export function entriesOf(facts: MinutesFacts, votes: readonly Vote[]): Entry[] {
  const items = printedItems(facts)
  const votesOn = byItem(votes)
  const jointVotes = votes.filter(({ poll }) => poll.decision?.items)

  const notesBetween = (earlier: MinutesItem | null): Entry[] =>
    notesAfter(facts, items, earlier).map((note) => ({ type: 'note', item: undefined, note }))

  function firstVoteTime(item: MinutesItem): number | undefined {
    const times = [item, ...descendantsOf(items, item.id)].flatMap((one) => [
      ...(votesOn.get(one) ?? []).map(({ poll }) => poll.id),
      ...jointVotes.filter((vote) => isPutIn(vote, one)).map(({ poll }) => poll.id - justBefore),
    ])
    return times.length > 0 ? Math.min(...times) : undefined
  }

  /** An item without a vote follows the one before it. Only amendments can overtake each other. */
  function timedItems(siblings: readonly MinutesItem[]): Timed[] {
    let previous = 0
    const firsts = siblings.map(firstVoteTime)
    return siblings.map((item, place) => {
      const first = firsts[place]
      // An item that only waits for a joint vote does not hold back the amendments of those after it.
      const isWaiting = first !== undefined && !Number.isInteger(first)
      const time = isWaiting
        ? Math.min(...firsts.slice(place).flatMap((one) => one ?? []))
        : (first ?? Math.floor(previous) + itemDelay)
      previous = Math.max(previous, time)
      const isSubItem = !isAmendment(item)
      return { time: isSubItem ? previous : time, entries: entriesOn(item), isSubItem }
    })
  }

  const timedVotes = (item: MinutesItem | undefined): Timed[] =>
    (votesOn.get(item) ?? []).map((vote) => ({ time: vote.poll.id, entries: [{ type: 'vote', item, vote }] }))

  function entriesOn(item: MinutesItem): Entry[] {
    const children = items.filter(({ parent }) => parent === item.id)
    const subItems = children.filter((one) => !isAmendment(one) && !one.isTask)
    const breaks = timedVotes(item).map(({ time }) => time)
    const firstVote = firstVoteTime(item) ?? Infinity
    const events = inOrder([
      ...formalActsOn(facts, item).map((act): Timed => {
        const { afterPoll = 0 } = act
        return {
          time: afterPoll < firstVote ? 0 : afterPoll + noteDelay,
          entries: [{ type: 'formalAct', item, act }],
        }
      }),
      ...notesOn(facts, item).map((note): Timed => ({
        time: (note.afterPoll ?? 0) + noteDelay,
        entries: [{ type: 'note', item, note }],
      })),
      ...timedItems(children.filter(isAmendment)),
      ...timedItems(inOrderTaken(subItems, facts)).flatMap((subItem) => brokenAt(breaks, subItem)),
      ...timedVotes(item),
    ])
    const end = events.findLastIndex(({ isSubItem }) => !isSubItem) + 1
    const debate = events.slice(0, end).flatMap(({ entries }) => entries)
    const rest = [
      ...children.filter(({ isTask }) => isTask).flatMap(entriesOn),
      ...events.slice(end).flatMap(({ entries }) => entries),
      ...notesBetween(item),
    ]
    // The head has the time of the close, so an item with business of its own needs no such sentence.
    const isFormal = children.length === 0 && !votesOn.has(item) && item.kind === 'other'
    if (isFormal && facts.finishedDuring?.item === item.id)
      rest.push({ type: 'formalAct', item, act: { type: 'finished' } })
    if (item.isTask && !votesOn.has(item)) return [{ type: 'task', item }, ...debate, ...rest]
    const final = debate.findLastIndex(
      (one) => one.item === item && one.type === 'vote' && one.vote.isOnWhole,
    )
    return [
      { type: 'opening', item },
      { type: 'report', item },
      ...debate.toSpliced(final === -1 ? debate.length : final, 0, { type: 'lastText', item }),
      { type: 'fate', item },
      ...rest,
    ]
  }

  const events = inOrder([...timedItems(inOrderTaken(mainItems(facts), facts)), ...timedVotes(undefined)])
  const all = [...notesBetween(null), ...events.flatMap(({ entries }) => entries)]
  return interludesOf(facts).reduce(withInterlude, all)
}
