// Reads minutes as 0.5.0 did, which sealed no standings. Approved minutes rest on this, so it must not change.
// No vote waits for another here, and one is replaced only by its repeat, or item by item where one of two took several.

import { carriesPlace } from '../../joint-words.ts'
import type { Standings, VoteStanding } from '../data.ts'
import { votesOnWhole } from './guess-whole.ts'
import type { AskedItem, AskedVote } from './known-votes.ts'

type ItemsVote = AskedVote & { ids: number[] }

function standingOf(vote: ItemsVote, all: readonly ItemsVote[]): VoteStanding {
  const { poll, ids, items } = vote
  const rivals = all.filter((later) => later.poll > poll && (later.items ?? items))
  const replacedItems = ids.flatMap((item) => {
    const by = rivals.find((later) => later.ids.includes(item))?.poll
    return by === undefined ? [] : [{ item, by }]
  })
  const carried = ids.filter((id) => items && carriesPlace(vote, items.indexOf(id)))
  const deciding = carried.length > 0 ? carried : ids
  const polls = replacedItems.filter(({ item }) => deciding.includes(item)).map(({ by }) => by)
  const byItems = polls.length > 0 && polls.length === deciding.length ? Math.max(...polls) : undefined
  const replacedBy = all.findLast(({ repeats }) => repeats === poll)?.poll ?? byItems
  return {
    poll,
    purpose: ids.length > 0 ? 'motion' : 'side',
    items: ids,
    ...(replacedBy !== undefined && { replacedBy }),
    ...(replacedItems.length > 0 && { replacedItems }),
  }
}

export function readAsReleased(items: readonly AskedItem[], votes: readonly AskedVote[]): Standings {
  const counted = votes.filter(({ isStopped }) => !isStopped)
  const onWhole = new Set(
    items.flatMap((item) =>
      votesOnWhole(
        item,
        counted.filter((vote) => vote.item === item.id),
      ),
    ),
  )
  const valid = counted
    .filter(({ isAnnulled }) => !isAnnulled)
    .map((vote) => {
      const own = vote.items ?? (onWhole.has(vote) ? [vote.item] : [])
      return { ...vote, ids: items.flatMap(({ id }) => (own.includes(id) ? id : [])) }
    })
  return { votes: valid.map((vote) => standingOf(vote, valid)), undecided: [] }
}
