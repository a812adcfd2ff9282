import { isSameQuestion } from '../../voting/asked.ts'
import type { Census } from '../../assembly/data.ts'
import type { MinutesFacts, MinutesItem, MinutesPoll } from '../../minutes/facts.ts'
import { type Passing, passingsOn } from '../../voting/seats.ts'
import { pollsOnWhole } from '../../minutes/item-polls.ts'
import { carriesPlace } from '../../parts/agenda/joint-words.ts'

/** A poll with its place in the minutes. */
export type Vote = Readonly<{
  poll: MinutesPoll
  /** A question has its number in the record. A plain poll has its place, with a letter if a question has that number. */
  number: string
  /** The item that it was put on, or during. */
  item: MinutesItem | undefined
  /** Whether it stands, and has put that item itself: not a part of it, other words or a side question. */
  isOnWhole: boolean
  /** Those of its several items that its count has carried. */
  carriedItems: readonly MinutesItem[]
  /** The attendance at the question before, or at the opening. */
  censusBefore: Census | null
  /** The numbers of the vote that this one takes up again, and of the one that takes this up. */
  repeats: number | undefined
  repeatedIn: number | undefined
  /** The items that a later vote has put again, where one of the two took several. */
  putAgain: readonly { item: MinutesItem; number: number }[]
  /** Whether its words go beyond what was announced. */
  isUnannounced: boolean
  /** Whether it is a question of a long vote, which is its item's only vote and has no attendance. */
  isWritten: boolean
  /** Its winners who were passed over. */
  passings: readonly Passing[]
}>

export function votesOf({ polls, items, opening, long, unannounced = [] }: MinutesFacts): Vote[] {
  const decisions = polls.flatMap(({ decision }) => decision ?? [])
  const taken = new Set(decisions.map(({ number }) => number))
  const repeats = new Map(
    polls.flatMap(({ decision, annulled }) =>
      decision?.outcome && !annulled ? [[decision.repeats, decision.number]] : [],
    ),
  )
  const numbers = new Map(polls.map(({ id, decision }) => [id, decision?.number]))
  const byId = new Map(items.map((item) => [item.id, item]))
  const onWhole = new Set(items.flatMap((item) => pollsOnWhole(item, polls)))
  let census = opening
  const votes = polls.map((poll, n): Vote => {
    const { decision, item, standing } = poll
    const censusBefore = census
    census = decision?.census ?? census
    return {
      poll,
      number: decision ? `${decision.number}` : `${n + 1}${taken.has(n + 1) ? 'a' : ''}`,
      item: byId.get(item ?? standing?.during ?? -1),
      isOnWhole: onWhole.has(poll),
      carriedItems: (decision?.items ?? []).flatMap((id, place) =>
        decision?.outcome && carriesPlace({ ...decision.outcome, kind: decision.kind }, place)
          ? (byId.get(id) ?? [])
          : [],
      ),
      censusBefore,
      repeats: numbers.get(decision?.repeats ?? -1),
      repeatedIn: repeats.get(poll.id),
      putAgain: [],
      isUnannounced: unannounced.includes(poll.id),
      isWritten: long !== undefined,
      passings: passingsOn(item, long?.incidents ?? []),
    }
  })
  if (!decisions.some((decision) => decision.items)) return votes
  return votes.map((vote, n) => withLaterVotes(vote, votes.slice(n + 1), items))
}

function decidesItem({ poll: { decision, annulled }, item, isOnWhole }: Vote, { id }: MinutesItem): boolean {
  if (!decision?.outcome || annulled) return false
  return decision.items?.includes(id) ?? (isOnWhole && item?.id === id)
}

/** A vote counts as repeated once all that it has carried, or else all that it has put, was put again. */
function withLaterVotes(vote: Vote, later: readonly Vote[], items: readonly MinutesItem[]): Vote {
  const rivals = later.filter(({ poll }) => poll.decision?.items ?? vote.poll.decision?.items)
  const decided = items.filter((item) => decidesItem(vote, item))
  const putAgain = decided.flatMap((item) => {
    const number = rivals.find((one) => decidesItem(one, item))?.poll.decision?.number
    return number === undefined ? [] : [{ item, number }]
  })
  if (putAgain.length === 0) return vote
  const deciding = vote.carriedItems.length > 0 ? vote.carriedItems : decided
  const numbers = putAgain.filter(({ item }) => deciding.includes(item)).map(({ number }) => number)
  const last = numbers.length === deciding.length ? Math.max(...numbers) : undefined
  return { ...vote, putAgain, repeatedIn: vote.repeatedIn ?? last }
}

/** The votes of each item. Those of none are under `undefined`. */
export function byItem(votes: readonly Vote[]): ReadonlyMap<MinutesItem | undefined, readonly Vote[]> {
  const groups = new Map<MinutesItem | undefined, Vote[]>()
  for (const vote of votes) if (!groups.get(vote.item)?.push(vote)) groups.set(vote.item, [vote])
  return groups
}

/** The votes that are not annulled. */
export const standing = (votes: readonly Vote[]): Vote[] => votes.filter(({ poll }) => !poll.annulled)

/** What was voted on. The desk's usual question adds only "do you agree?" to the item's title, which minutes leave out. */
export const subjectOf = ({ poll, item }: Pick<Vote, 'poll' | 'item'>): string =>
  item && isSameQuestion(item.title, poll.question, null) ? item.title : poll.question
