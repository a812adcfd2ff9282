// Says what each vote was on. A question with a purpose passes through. One that an earlier release has stored without
// a purpose is read as it was then: by its words, and by the votes that follow it, until the minutes seal it.

import { type Purpose, type PutWords, isProposal } from '../../../../voting/words.ts'
import { carriesPlace } from '../../joint-words.ts'
import { ancestorsOf, isAmendment } from '../../tree.ts'
import { type RelatedItem, wholeOf } from '../relations.ts'
import type { KnownVote } from '../what-stands.ts'
import { isNamedByQuestion, votesOnWhole } from './guess-whole.ts'

/** A question that has ended. `lacks` says why it may not replace another. */
export type AskedVote = PutWords & {
  poll: number
  item: number | null
  question: string
  kind: 'motion' | 'choice' | 'election'
  bloc?: readonly string[] | null | undefined
  repeats: number | null
  carried: boolean | null
  winner: number | null
  lacks?: 'quorum' | 'turnout'
  declared?: object | null | undefined
  isAnnulled: boolean
  /** Set if it has no result. It then counts as annulled too. */
  isStopped?: true
}

export type AskedItem = RelatedItem & { title: string; text: string; approves?: unknown }

const electsPeople = ({ kind, bloc }: AskedVote): boolean => kind === 'election' || Boolean(bloc)

/** The questions without a purpose that have put this item itself. A choice among wordings has, and so has a later vote on its winner. */
function guessOnItem(item: AskedItem, votes: readonly AskedVote[]): AskedVote[] {
  const own = votes.filter((vote) => vote.item === item.id && vote.purpose !== 'side' && !vote.isStopped)
  const choices = own.filter(({ wordings, items }) => wordings && !items)
  const putsWinner = (vote: AskedVote): boolean =>
    choices.some(
      ({ poll, wordings, winner }) => poll < vote.poll && vote.text && vote.text === wordings?.[winner ?? -1],
    )
  return [...votesOnWhole(item, own), ...choices, ...own.filter(putsWinner)]
}

type Subject = Pick<KnownVote, 'purpose' | 'items' | 'motion'>

const idsNamed = ({ items, item, purpose }: AskedVote): readonly number[] =>
  items ?? (item === null || purpose === 'side' ? [] : [item])

function namedSubject(items: readonly AskedItem[], vote: AskedVote, purpose: Purpose): Subject {
  const ids = idsNamed(vote)
  const first = items.find(({ id }) => id === ids[0])
  return { purpose, items: ids, motion: purpose === 'clause' ? (first?.parent ?? null) : null }
}

/** `isDecidedLater` says whether a later vote has put an item itself. */
function guessedSubject(
  items: readonly AskedItem[],
  vote: AskedVote,
  isOnItem: boolean,
  isDecidedLater: (item: AskedItem) => boolean,
): Subject {
  const ids = vote.items ?? (isOnItem ? idsNamed(vote) : [])
  const item = items.find(({ id }) => id === (ids[0] ?? vote.item))
  if (electsPeople(vote)) return { purpose: 'election', items: ids, motion: null }
  if (!item || ids.length === 0) {
    const isPart = item?.kind === 'motion' && Boolean(vote.text) && item.text.includes(vote.text ?? '')
    const waits = isPart && isDecidedLater(item)
    return { purpose: waits ? 'clause' : 'side', items: [], motion: waits ? item.id : null }
  }
  if (isAmendment(item)) return { purpose: 'amendment', items: ids, motion: null }
  const laterMotion = (): AskedItem | undefined =>
    ancestorsOf(items, item).find((above) => above.kind === 'motion' && isDecidedLater(above))
  const motion = item.relation ? wholeOf(items, item) : isProposal(item) ? laterMotion() : undefined
  return {
    purpose: vote.wordings ? 'choice' : motion ? 'clause' : 'motion',
    items: ids,
    motion: motion?.id ?? null,
  }
}

function resultsOf(vote: AskedVote): (boolean | null)[] {
  if (vote.lacks === 'turnout') return []
  return vote.items?.map((_, place) => carriesPlace(vote, place)) ?? [vote.carried]
}

/** `votes` are in the order in which they were put. One that names no purpose and was stopped is left out. */
export function knownVotes(items: readonly AskedItem[], votes: readonly AskedVote[]): KnownVote[] {
  const guessed = new Set(votes.flatMap(({ purpose, item }) => (purpose ? [] : [item])))
  const onItems = new Set(items.flatMap((item) => (guessed.has(item.id) ? guessOnItem(item, votes) : [])))
  const isOnItem = (vote: AskedVote): boolean => (vote.purpose ? vote.purpose !== 'side' : onItems.has(vote))
  const lastOn = new Map(
    votes.flatMap((vote) =>
      isOnItem(vote) && !vote.items && !vote.isAnnulled ? [[vote.item, vote.poll]] : [],
    ),
  )
  return votes.flatMap((vote): KnownVote[] => {
    const { poll, purpose, repeats, isStopped, isAnnulled, lacks } = vote
    if (isStopped && !purpose) return []
    const subject = purpose
      ? namedSubject(items, vote, purpose)
      : guessedSubject(items, vote, isOnItem(vote), ({ id }) => (lastOn.get(id) ?? 0) > poll)
    const end = isStopped ? 'stopped' : isAnnulled ? 'annulled' : 'completed'
    const includesClauses = purpose !== undefined
    const isDeclared = Boolean(vote.declared)
    return [
      {
        poll,
        ...subject,
        repeats,
        end,
        hasQuorum: !lacks,
        isDeclared,
        results: resultsOf(vote),
        includesClauses,
      },
    ]
  })
}

/** Whether a question names neither a purpose nor words, and is not the one that this item is usually put with. */
export const hasUnknownWords = (item: AskedItem, vote: AskedVote): boolean =>
  !vote.purpose && !vote.text && !isNamedByQuestion(item, vote.question)
