// What stands in a set of minutes. It is sealed with their facts, so no later rule can change what they say.

import {
  type AskedItem,
  type AskedVote,
  hasUnknownWords,
  knownVotes,
} from '../parts/agenda/standing/adapter/known-votes.ts'
import { readAsReleased } from '../parts/agenda/standing/adapter/released.ts'
import type { Departure, Standings, VoteStanding } from '../parts/agenda/standing/data.ts'
import { whatStands } from '../parts/agenda/standing/what-stands.ts'
import { lackOf } from '../voting/verdict.ts'
import { wordsIn } from '../voting/words.ts'
import type { MinutesFacts, MinutesPoll } from './facts.ts'

type Meeting = Pick<MinutesFacts, 'items' | 'polls'>

function askedVote({ id: poll, item, question, decision, annulled, ending }: MinutesPoll): AskedVote[] {
  if (!decision || ending === null) return []
  const { kind, bloc, repeats, census, outcome } = decision
  return [
    {
      ...{ poll, item, question, kind, bloc, repeats, ...wordsIn(decision) },
      carried: outcome?.carried ?? null,
      winner: outcome?.winner ?? null,
      declared: outcome?.declared,
      ...lackOf(census, outcome),
      isAnnulled: !outcome || Boolean(annulled),
      ...(!outcome && { isStopped: true }),
    },
  ]
}

/** Each item has the text that it had at its first vote that stands. */
const askedItems = ({ items, polls }: Meeting): AskedItem[] =>
  items.map((item) => {
    const first = polls.find((poll) => poll.item === item.id && poll.decision?.outcome && !poll.annulled)
    return { ...item, text: first?.standing?.text ?? item.text }
  })

function departuresOf(meeting: Meeting, { poll, items, replacedBy }: VoteStanding): Departure[] {
  const own = meeting.polls.find(({ id }) => id === poll)
  const { outcome, wordings, majority } = own?.decision ?? {}
  const [vote] = own ? askedVote(own) : []
  if (!vote || !outcome || replacedBy !== undefined) return []
  const isByMostVotes =
    wordings?.[outcome.winner ?? -1] && outcome.carried && !majority && outcome.yes <= outcome.no
  const isCountStopped =
    outcome.declared &&
    meeting.polls.some(({ decision, ending }) => decision?.repeats === poll && ending === 'aborted')
  const approval = meeting.items.find(({ id, approves }) => approves && items.includes(id))
  return [
    ...(isByMostVotes ? (['byMostVotes'] as const) : []),
    ...(isCountStopped ? (['countStopped'] as const) : []),
    ...(approval && hasUnknownWords(approval, vote) ? (['wordsUnknown'] as const) : []),
  ]
}

/** What stands by today's rules. */
export function findStandings(meeting: Meeting): Standings {
  const items = askedItems(meeting)
  const { votes, undecided } = whatStands(items, knownVotes(items, meeting.polls.flatMap(askedVote)))
  const withDepartures = (vote: VoteStanding): VoteStanding => {
    const departures = departuresOf(meeting, vote)
    return departures.length > 0 ? { ...vote, departures } : vote
  }
  return { votes: votes.map(withDepartures), undecided }
}

/** A long vote seals none, as each of its questions is its item's only vote. Nor did meetings before 0.6.0. */
export function standingsOf(facts: Meeting & Pick<MinutesFacts, 'standings' | 'restated'>): Standings {
  const sealed = facts.restated?.sealed ?? facts
  return sealed.standings ?? readAsReleased(askedItems(sealed), sealed.polls.flatMap(askedVote))
}

/** The polls that have put an item by itself and in its own words, and are not annulled. */
export function pollsOnWhole(facts: Meeting & Pick<MinutesFacts, 'standings'>): Set<MinutesPoll> {
  const onItems = new Set(
    standingsOf(facts).votes.flatMap(({ poll, items }) => (items.length > 0 ? poll : [])),
  )
  return new Set(
    facts.polls.filter(({ id, decision }) => onItems.has(id) && !decision?.items && !decision?.wordings),
  )
}
