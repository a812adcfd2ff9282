// Guesses by their words which of the questions under an item have put the item itself. Sealed minutes are read by these
// guesses, so they must not change.

import { isSameQuestion } from '../../../../voting/asked.ts'
import { proposedText, putsOtherWords, type PutWords } from '../../../../voting/words.ts'

type ItemVote = PutWords & {
  poll: number
  question: string
  repeats: number | null
  carried: boolean | null
  isAnnulled?: boolean
}

type VotedItem = { kind: string; title: string; text: string; approves?: unknown }

/** A repeat or a run-off asks what its first round asked, however it is worded. */
function firstQuestion(vote: ItemVote, votes: readonly ItemVote[]): string {
  const earlier = votes.find(({ poll }) => poll === vote.repeats && poll < vote.poll)
  return earlier ? firstQuestion(earlier, votes) : vote.question
}

/**
 * Those of an item's counted votes that have put the item itself: they name its text, or ask by its title. If none does,
 * it is the first question, unless the item may have been taken clause by clause.
 */
function findOnWhole<Vote extends ItemVote>(item: VotedItem, votes: readonly Vote[]): Vote[] {
  const possible = votes.filter((vote) => !putsOtherWords(vote, item.text))
  const certain = possible.filter(
    (vote) => Boolean(vote.text) || isSameQuestion(item.title, firstQuestion(vote, votes), null),
  )
  const [first] = votes
  if (certain.length > 0 || !first) return certain
  const others = votes.filter((vote) => firstQuestion(vote, votes) !== first.question)
  const own = possible.filter((vote) => !others.includes(vote))
  // A bare approval of minutes has no clauses.
  if (item.approves && proposedText(item) === undefined) return own
  const isQuoted = item.text !== first.question && item.text.includes(first.question)
  const isContested = own.some(({ carried }) => carried) && others.some(({ carried }) => !carried)
  return others.length > 0 && (isQuoted || isContested) ? [] : own
}

/** The votes that stand and have put the item itself. An annulled one can still show that another question was a side question. */
export function votesOnWhole<Vote extends ItemVote>(item: VotedItem, votes: readonly Vote[]): Vote[] {
  const standing = votes.filter(({ isAnnulled }) => !isAnnulled)
  const isTelling = ({ text, question }: Vote, place: number): boolean =>
    place === 0 &&
    text === undefined &&
    proposedText(item) !== undefined &&
    (isSameQuestion(item.title, question, null) || standing.some((vote) => vote.question === question))
  const known = votes.filter((vote, place) => !vote.isAnnulled || isTelling(vote, place))
  return findOnWhole(item, known).filter(({ isAnnulled }) => !isAnnulled)
}

export const isNamedByQuestion = ({ title, text }: VotedItem, question: string): boolean =>
  question === text || isSameQuestion(title, question, null)
