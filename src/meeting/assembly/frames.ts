import { nameIn } from '../voting/names.ts'
import type { Assembly } from '../model/assembly.ts'
import { mandatesOf } from '../model/by-holder.ts'
import { inShares } from '../../counting/shares.ts'
import { weightOf } from '../voting/weights.ts'
import { countsShares } from '../voting/needed.ts'
import type { MemberId } from '../model/member.ts'
import type { Poll } from '../model/poll.ts'
import type { Question } from '../model/question.ts'
import type { Meeting } from '../model/view.ts'
import { tally } from '../rules/poll.ts'
import { ballotData } from '../ballot/frames.ts'
import { peopleIn, standingOf } from '../voting/census.ts'
import type { AssemblyData, Mandate, MandatesData, QuestionData, VotesData } from './data.ts'
import { termsOf } from './question.ts'
import { hallData, isInHall, namelessIn } from '../hall/voters.ts'

const none = { mandates: mandatesOf<Mandate>() }

/**
 * Returns the tally shown during voting. A hidden vote shows only the total: `isV1` clients have a field for it, and
 * the stock page adds up the tally.
 */
export function shownTally(poll: Poll, { mode }: Question, isV1: boolean): number[] | null {
  if (mode === 'named') return tally(poll)
  const cast = poll.assembly?.secret?.urn.size ?? poll.votes.size
  return isV1 ? null : poll.answers.map((_, index) => (index === 0 ? cast : 0))
}

export function questionData(
  { votes }: Poll,
  question: Question,
  audience: 'admins' | 'members',
): QuestionData {
  const cast = (question.secret?.urn.size ?? votes.size) + namelessIn(question).length
  return {
    ...termsOf(question),
    cast,
    electors: question.electors.size,
    ...ballotData(question, audience),
    ...hallData(question),
  }
}

/** Returns null until the roll is known. */
export function assemblyData({ rules, isFixed, told, census }: Assembly): AssemblyData | null {
  const counted = told ?? census
  return counted && { rules, ...counted, forecast: !isFixed }
}

/** Returns a lookup of all mandates, or of those that a member gave or holds. */
export function mandatesIn(meeting: Meeting): (member: MemberId | 'all') => MandatesData {
  const { mandates } = meeting.assembly ?? none
  const people = peopleIn(meeting)
  const ownOf = (member: MemberId): Mandate[] =>
    [member, ...mandates.heldBy(member)].flatMap((principal) => mandates.get(principal) ?? [])
  return (member) =>
    (member === 'all' ? Array.from(mandates.values()) : ownOf(member)).map((mandate) => ({
      ...mandate,
      counts: standingOf(people, mandate.principal) === mandate.holder,
    }))
}

/** Returns a lookup of a member's open and cast votes in the current question, like `mandatesIn`. */
export function votesIn(
  meeting: Meeting,
  { id, votes }: Poll,
  question: Question,
): (member: MemberId) => VotesData {
  const { assembly } = meeting
  const { electors, casters, secret } = question
  const { mandates } = assembly ?? none
  const people = peopleIn(meeting, question)
  /** Who has cast this vote or drawn its paper. It stays theirs, whatever happens to the mandate. */
  const userOf = (of: MemberId): MemberId | undefined =>
    secret ? secret.papers.get(of)?.by : votes.has(of) ? (casters.get(of) ?? of) : undefined
  const nameOf = (member: MemberId): string => nameIn(meeting, member) ?? ''
  const heldBy = (holder: MemberId): MemberId[] => [
    ...mandates.heldBy(holder).filter((of) => userOf(of) === holder || standingOf(people, of) === holder),
    ...(secret?.papers ?? casters)
      .heldBy(holder)
      .filter((of) => of !== holder && mandates.get(of)?.holder !== holder),
  ]
  return (member) => ({
    poll: id,
    votes: [member, ...heldBy(member)]
      .filter((of) => electors.has(of))
      .map((of) => {
        const weight = countsShares(question.majority) && {
          weight: inShares(weightOf(assembly?.roll ?? null, of)),
        }
        const vote = { for: of, name: nameOf(of), ...weight }
        const user = userOf(of)
        if (isInHall(question, of) || (user === undefined && people.hall?.get(member) === 'paper'))
          return { ...vote, state: 'hall', answer: votes.get(of) ?? null }
        if (user === undefined) return { ...vote, state: 'open', answer: null }
        if (user !== member) return { ...vote, state: 'taken', answer: null, by: nameOf(user) }
        return { ...vote, state: secret ? 'drawn' : 'cast', answer: votes.get(of) ?? null }
      }),
  })
}
