// Enters what stands in the agenda: each item's outcome, and what follows from it.

import { isDeepStrictEqual } from 'node:util'
import { carriesAmendment, outcomeOf, standing } from './outcome.ts'
import { knownVotes } from './standing/adapter/known-votes.ts'
import { allClausesOf } from './standing/relations.ts'
import { type WhatStands, whatStands } from './standing/what-stands.ts'
import { amendedMotion } from './tree.ts'
import type { Agenda, Count, Item } from './types.ts'

export function whatStandsOn(agenda: Agenda): WhatStands {
  const byPoll = new Map(agenda.flatMap(({ counts = [] }) => counts.map((count) => [count.poll, count])))
  const votes = [...byPoll.values()].sort((one, other) => one.poll - other.poll)
  return whatStands(agenda, knownVotes(agenda, votes))
}

/** The polls that have carried an amendment of this motion, and stand. */
export function amendingPolls(agenda: Agenda, motion: Item, { votes }: WhatStands): number[] {
  const replaced = new Set(votes.flatMap(({ poll, replacedBy }) => (replacedBy === undefined ? [] : poll)))
  return agenda
    .filter((one) => amendedMotion(one) === motion.id)
    .flatMap((one) => standing(one.counts).filter((count) => carriesAmendment(one, count)))
    .flatMap(({ poll }) => (replaced.has(poll) ? [] : poll))
}

const everAmendedMotions = (agenda: Agenda): Set<number | null> =>
  new Set(agenda.filter(({ counts }) => counts?.some(({ carried }) => carried)).map(amendedMotion))

/** Those of a motion's `unconfirmed` amendments that one of these polls has carried, in the order of the polls. */
function stillUnconfirmed(agenda: Agenda, { unconfirmed = [] }: Item, polls: readonly number[]): number[] {
  const counts = agenda
    .filter(({ id }) => unconfirmed.includes(id))
    .flatMap(({ id, counts = [] }) => counts.map(({ poll }) => ({ id, poll })))
    .filter(({ poll }) => polls.includes(poll))
  return [...new Set(counts.toSorted((one, other) => one.poll - other.poll).map(({ id }) => id))]
}

/** An election is about its item, and a stored question without a purpose may be. */
const isAbout = ({ id }: Item, { purpose, items }: Count): boolean =>
  !purpose || (purpose !== 'side' && (items?.includes(id) ?? true))

/** The clauses that a vote has decided with their motion, whether they were put or not. */
const clausesInWholes = (agenda: Agenda): Item[] =>
  agenda.flatMap((motion) =>
    standing(motion.counts).some((count) => count.purpose && isAbout(motion, count))
      ? allClausesOf(agenda, motion)
      : [],
  )

/** An item that does not change stays the same object, by which changes of the agenda are found. */
export function withResults(agenda: Agenda): Agenda {
  if (agenda.every(({ counts }) => !counts)) return agenda
  const stands = whatStandsOn(agenda)
  const settled = new Set(clausesInWholes(agenda))
  const everAmended = everAmendedMotions(agenda)
  return agenda.map((item) => {
    const { decidedBy: _, unconfirmed: __, ...rest } = item
    const counts = item.counts?.filter((count) => isAbout(item, count)) ?? []
    const own = stands.byItem.get(item.id)
    const amending = item.amended ? amendingPolls(agenda, item, stands) : []
    const next = {
      ...rest,
      voted: standing(counts).length > 0 || settled.has(item),
      amended: amending.length > 0,
      // Clients merge fields, and would keep a list that is left out.
      ...(everAmended.has(item.id) && { unconfirmed: stillUnconfirmed(agenda, item, amending) }),
      ...(counts.length > 0 && { outcome: outcomeOf(item, counts, own) }),
      ...(own && { decidedBy: own.poll }),
    }
    return isDeepStrictEqual(next, item) ? item : next
  })
}

/** Returns the agenda after a question has ended, or after its tie was decided. */
export function votedOn(agenda: Agenda, count: Count): Agenda {
  const counted = agenda.map((one) =>
    one.id === count.item || count.items?.includes(one.id)
      ? { ...one, counts: [...(one.counts ?? []).filter(({ poll }) => poll !== count.poll), count] }
      : one,
  )
  const amended = amendedMotion(agenda.find(({ id }) => id === count.item))
  const isAmended = (one: Item): boolean =>
    one.id === amended && amendingPolls(counted, one, whatStandsOn(counted)).includes(count.poll)
  const withAmendment = (one: Item): Item => ({
    ...one,
    amended: true,
    unconfirmed: [...(one.unconfirmed ?? []), count.item],
  })
  return withResults(counted.map((one) => (isAmended(one) ? withAmendment(one) : one)))
}
