import { isDeepStrictEqual } from 'node:util'
import { majoritiesForMotions } from '../../voting/motion-majorities.ts'
import { isSameQuestion } from '../../voting/asked.ts'
import type { Census } from '../../assembly/data.ts'
import type { MinutesFacts, MinutesItem, MinutesPoll, RestatedDecision } from '../../minutes/facts.ts'
import { type Passing, passingsOn } from '../../voting/seats.ts'
import { standingsOf } from '../../minutes/standings.ts'
import type { Departure, WholeFate } from '../../parts/agenda/standing/data.ts'
import { carriesPlace, jointWords, withoutRepeatedTitles } from '../../parts/agenda/joint-words.ts'
import { finalCensus } from '../../voting/verdict.ts'
import { hadLatecomers } from './no-quorum.ts'
import { namingIn } from './namesakes.ts'

/** A poll with its place in the minutes. */
export type Vote = Readonly<{
  poll: MinutesPoll
  /** A question has its number in the record. A plain poll has its place, with a letter if a question has that number. */
  number: string
  /** The item that it was put on, or during. */
  item: MinutesItem | undefined
  /** The number of the item that was under way, if it names none itself. */
  addedUnder?: string | undefined
  /** Whether it stands, and has put that item itself: not a part of it, other words or a side question. */
  isOnWhole: boolean
  /** Those of its several items that its count has carried. */
  carriedItems: readonly MinutesItem[]
  /** The attendance at the question before, or at the opening. */
  censusBefore: Census | null
  /** The numbers of the vote that this one takes up again, and of the one that takes this up. */
  repeats: number | undefined
  repeatedIn: number | undefined
  /** Whether a run-off was held for all seats that it left empty, so that those are not told. */
  hasRunOff?: boolean
  /** Nobody is asked which majority an unopposed motion needs, so the minutes must not claim that it was the ordinary one. */
  wasMajorityMoot?: boolean
  /** Whether more have voted than attended at its start, as when phones wake. */
  hadLatecomers?: boolean
  /** The names of those whom the chair found to have gone before it. */
  gone?: readonly string[]
  /** The desk counts them in the turnout, and the minutes do not. */
  hasInvalidPapers?: boolean
  /** The number of the earlier vote that stands in its place, as only that one had a quorum. */
  yieldsTo: number | undefined
  /** Set for a clause, which resolves nothing by itself. */
  whole: WholeFate | undefined
  departures: readonly Departure[]
  /** The items that a later vote has put again, where one of the two took several. */
  putAgain: readonly { item: MinutesItem; number: number }[]
  /** The words of a joint motion as they are printed: without items that were put again, and without repeated titles. */
  wordsLeft?: string
  /** Whether its words go beyond what was announced. */
  isUnannounced: boolean
  /** Whether it is a question of a long vote, which is its item's only vote and has no attendance. */
  isWritten: boolean
  /** Its winners who were passed over. */
  passings: readonly Passing[]
  restated?: RestatedDecision | undefined
}>

function isRunOffOf({ decision }: MinutesPoll, next: MinutesPoll | undefined): boolean {
  const empty = (decision?.election?.seats ?? 0) - (decision?.outcome?.election?.elected.length ?? 0)
  return empty > 0 && (next?.decision?.election?.seats ?? 0) >= empty
}

const isVoid = ({ decision, annulled }: MinutesPoll): boolean => !decision?.outcome || annulled !== undefined

/** The round of an election that follows this one, if it was held again after a void try. It then names only that try. */
function roundAfterVoid(polls: readonly MinutesPoll[], poll: MinutesPoll): number | undefined {
  function standingAfter({ id }: MinutesPoll): MinutesPoll | undefined {
    const next = polls.findLast(({ decision }) => decision?.repeats === id)
    return next && isVoid(next) ? standingAfter(next) : next
  }
  return poll.decision?.election && !isVoid(poll) ? standingAfter(poll)?.id : undefined
}

function wasMajorityMoot({ decision }: MinutesPoll, { rules }: MinutesFacts): boolean {
  if (decision?.isMajorityChosen !== false || decision.kind !== 'motion' || decision.bloc) return false
  const isUnopposed = decision.outcome?.carried === true && decision.outcome.no === 0
  return (
    isUnopposed &&
    isDeepStrictEqual(decision.majority, rules.majorities.ordinary) &&
    majoritiesForMotions(rules.majorities).length > 1
  )
}

function goneBefore({ decision }: MinutesPoll, facts: MinutesFacts): string[] {
  const gone = new Set(decision?.outcome?.attendance?.gone)
  if (gone.size === 0) return []
  const named = namingIn(facts)
  return facts.attendance.flatMap(({ id, name }) => (gone.has(id) ? named(name, id) : []))
}

export function votesOf(facts: MinutesFacts): Vote[] {
  const { polls, items, opening, long, unannounced = [] } = facts
  const taken = new Set(polls.map(({ decision }) => decision?.number))
  const numbers = new Map(polls.map(({ id, decision }) => [id, decision?.number]))
  const byId = new Map(items.map((item) => [item.id, item]))
  const standings = new Map(standingsOf(facts).votes.map((vote) => [vote.poll, vote]))
  let census = opening
  const votes = polls.map((poll, n): Vote => {
    const { decision, item, standing } = poll
    const {
      items: decided = [],
      replacedBy = roundAfterVoid(polls, poll) ?? -1,
      replacedItems = [],
      whole,
      departures = [],
    } = standings.get(poll.id) ?? {}
    const censusBefore = census
    census = finalCensus(decision?.census ?? census, decision?.outcome)
    return {
      poll,
      number: decision ? `${decision.number}` : `${n + 1}${taken.has(n + 1) ? 'a' : ''}`,
      item: byId.get(item ?? standing?.during ?? -1),
      addedUnder: item === null ? byId.get(standing?.during ?? -1)?.label : undefined,
      isOnWhole: decided.length > 0 && !decision?.items && !decision?.wordings,
      carriedItems: (decision?.items ?? []).flatMap((id, place) =>
        decision?.outcome && carriesPlace({ ...decision.outcome, kind: decision.kind }, place)
          ? (byId.get(id) ?? [])
          : [],
      ),
      censusBefore,
      repeats: numbers.get(decision?.repeats ?? -1),
      repeatedIn: replacedBy > poll.id ? numbers.get(replacedBy) : undefined,
      hasRunOff: isRunOffOf(
        poll,
        polls.find(({ id }) => id === replacedBy),
      ),
      wasMajorityMoot: wasMajorityMoot(poll, facts),
      hadLatecomers: decision !== undefined && hadLatecomers(decision.census, decision.outcome, poll.voters),
      gone: goneBefore(poll, facts),
      hasInvalidPapers: Boolean(poll.hall?.invalid),
      yieldsTo: replacedBy < poll.id ? numbers.get(replacedBy) : undefined,
      whole,
      departures,
      putAgain: replacedItems.flatMap(({ item: id, by }) => {
        const [again, number] = [byId.get(id), numbers.get(by)]
        return again && number !== undefined ? { item: again, number } : []
      }),
      isUnannounced: unannounced.includes(poll.id),
      isWritten: long !== undefined,
      passings: passingsOn(item, long?.incidents ?? []),
      restated: facts.restated?.decisions[poll.id],
    }
  })
  return votes.map((vote) => withWordsOnce(withWordsLeft(vote), items))
}

function withWordsOnce(vote: Vote, items: readonly MinutesItem[]): Vote {
  const { text, items: ids } = vote.poll.decision ?? {}
  return ids && text ? { ...vote, wordsLeft: withoutRepeatedTitles(vote.wordsLeft ?? text, items) } : vote
}

/** An item with the title under which a vote has put it. What was decided never goes by a restated one. */
export function itemAsPut({ restated }: Vote, item: MinutesItem): MinutesItem {
  const change = restated?.putAs.find(({ field, id }) => field === 'title' && id === item.id)
  return change ? { ...item, title: change.sealed } : item
}

function withWordsLeft(vote: Vote): Vote {
  const left = vote.carriedItems.filter((item) => vote.putAgain.every((again) => again.item !== item))
  if (left.length === 0 || left.length === vote.carriedItems.length) return vote
  const asPut = left.map((item) => itemAsPut(vote, item))
  return { ...vote, wordsLeft: jointWords({ answers: [] }, asPut).text ?? '' }
}

/** The votes of each item. Those of none are under `undefined`. */
export function byItem(votes: readonly Vote[]): ReadonlyMap<MinutesItem | undefined, readonly Vote[]> {
  const groups = new Map<MinutesItem | undefined, Vote[]>()
  for (const vote of votes) if (!groups.get(vote.item)?.push(vote)) groups.set(vote.item, [vote])
  return groups
}

/** The votes that are not annulled. */
export const standing = (votes: readonly Vote[]): Vote[] => votes.filter(({ poll }) => !poll.annulled)

/** The votes that have a result, and had no quorum. */
export const withoutQuorum = (votes: readonly Vote[]): Vote[] =>
  standing(votes).filter(
    ({ poll: { decision } }) => decision?.outcome && !finalCensus(decision.census, decision.outcome).quorate,
  )

/** What was voted on. The desk's usual question adds only "do you agree?" to the item's title, which minutes leave out. */
export const subjectOf = ({ poll, item }: Pick<Vote, 'poll' | 'item'>): string =>
  item && isSameQuestion(item.title, poll.question, null) ? item.title : poll.question
