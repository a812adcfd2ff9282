import { nameIn } from '../voting/names.ts'
import type { Assembly } from '../model/assembly.ts'
import { mandatesOf } from '../model/by-holder.ts'
import { inShares } from '../../counting/shares.ts'
import { isWeighed } from '../voting/needed.ts'
import { papersFor, papersInAll, papersInHall, perPaperIn } from '../voting/several-papers.ts'
import type { MemberId } from '../model/member.ts'
import type { Poll, Question } from '../model/poll.ts'
import type { Meeting } from '../model/view.ts'
import { ballotData } from '../parts/ballot/frames.ts'
import { isNotBack, peopleIn, standingOf } from '../voting/census.ts'
import type { AssemblyData, Mandate, MandatesData, QuestionData, VotesData } from './data.ts'
import { termsOf, tally, namelessIn } from '../voting/poll.ts'
import { papersIn } from '../voting/totals.ts'
import { storedMandates } from '../voting/mandate.ts'
import { cancelledByAttending } from '../voting/advance.ts'
import { rightTo } from '../voting/right.ts'
import { votesUsedBy } from '../voting/ledger.ts'

const none = { mandates: mandatesOf<Mandate>(), resting: new Map<MemberId, Mandate>() }

/**
 * Returns the tally shown during voting. A hidden vote shows only the total: `isV1` clients have a field for it, and
 * the stock page adds up the tally.
 */
export function shownTally(poll: Poll, isV1: boolean): number[] | null {
  if (poll.mode === 'named') return tally(poll)
  const cast = poll.secret?.urn.size ?? poll.ledger.cast.length
  return isV1 ? null : poll.answers.map((_, index) => (index === 0 ? cast : 0))
}

export function questionData(question: Question, audience: 'admins' | 'members'): QuestionData {
  const { ledger, secret, hall, census } = question
  const expected = (secret?.phase ?? 'papers') === 'papers' ? (question.expected?.size ?? 0) : 0
  const isConfirmed = hall?.confirmedBy !== undefined
  return {
    ...termsOf(question),
    // This is sent with every vote, and a class can have thousands.
    ...(census.class && { census: { ...census, class: { name: census.class.name } } }),
    cast: (secret?.urn.size ?? ledger.cast.length) + namelessIn(question).length,
    electors: papersInAll(question),
    ...(expected > 0 && { expected }),
    ...ballotData(question, audience),
    ...(ledger.inHall > 0 && {
      hall: { voters: papersInHall(question), cast: isConfirmed ? papersIn(hall.count) : 0, isConfirmed },
    }),
  }
}

/** Returns null until the roll is known. */
export function assemblyData({
  rules,
  isFixed,
  told,
  census,
  standings: { voteless },
  advance: { voters },
}: Assembly): AssemblyData | null {
  const counted = told ?? census
  return (
    counted && {
      rules,
      ...counted,
      forecast: !isFixed,
      ...(voteless > 0 && { voteless }),
      ...(voters.size > 0 && { advanceVoters: voters.size }),
    }
  )
}

/** Returns a lookup of all mandates, or of those that a member gave or holds. */
export function mandatesIn(meeting: Meeting): (member: MemberId | 'all') => MandatesData {
  const { mandates } = meeting.assembly ?? none
  const people = peopleIn(meeting)
  const ownOf = (member: MemberId): Mandate[] =>
    [member, ...mandates.heldBy(member)].flatMap(
      (principal) => mandates.get(principal) ?? meeting.assembly?.resting.get(principal) ?? [],
    )
  return (member) =>
    (member === 'all' ? storedMandates(meeting.assembly ?? none) : ownOf(member)).map((mandate) => ({
      ...mandate,
      counts: standingOf(people, mandate.principal) === mandate.holder,
      ...(meeting.state === 'pending' &&
        meeting.assembly?.roll &&
        !people.mandates.has(mandate.principal) && { isVoid: true as const }),
    }))
}

/** Returns a lookup of a member's open and cast votes in a question, like `mandatesIn`. */
export function votesIn(meeting: Meeting, question: Question): (member: MemberId) => VotesData {
  const { id, ledger } = question
  const { mandates } = meeting.assembly ?? none
  const nameOf = (member: MemberId): string => nameIn(meeting, member) ?? ''
  const isCancelled = cancelledByAttending(meeting, question)
  /** A vote that a holder has used stays theirs, whatever happens to the mandate. */
  const hasUsed = (holder: MemberId, of: MemberId): boolean => {
    const entry = ledger.entries.get(of)
    return entry?.by === holder && entry.state !== 'open'
  }
  const heldBy = (holder: MemberId): MemberId[] => [
    ...mandates
      .heldBy(holder)
      .filter((of) => hasUsed(holder, of) || rightTo(meeting, question, of).voter === holder),
    ...votesUsedBy(question, holder).filter(
      (of) => hasUsed(holder, of) && mandates.get(of)?.holder !== holder,
    ),
  ]
  return (member) => ({
    poll: id,
    votes: [member, ...heldBy(member)].flatMap((of): VotesData['votes'] => {
      const entry = ledger.entries.get(of)
      if (!entry || (entry.by === null && isNotBack(meeting, member))) return []
      const { state, by, isInAdvance } = rightTo(meeting, question, of)
      const isAdvanceCancelled = entry.state === 'open' && isCancelled(of)
      const vote = {
        for: of,
        name: nameOf(of),
        ...(isWeighed(question) && { weight: inShares(entry.weight) }),
        ...(perPaperIn(question) !== null && { papers: papersFor(question, entry.weight) }),
        ...(isInAdvance && { isInAdvance }),
        ...(isAdvanceCancelled && { isAdvanceCancelled }),
      }
      if (state === 'hall' || state === 'forHall') return [{ ...vote, state: 'hall', answer: entry.choice }]
      if (by !== null && by !== member) return [{ ...vote, state: 'taken', answer: null, by: nameOf(by) }]
      return [{ ...vote, state: entry.state, answer: entry.choice }]
    }),
  })
}
