// What the form proposes about a vote's secrecy, where its author has not chosen. Pure functions.

import type { Person } from '../../../../association/data.ts'
import type { LongTerms } from '../../../../meeting/long/data.ts'
import { followsLaw } from '../../../../meeting/long/presets.ts'
import { usualLeastBallots } from '../../../../meeting/long/secret/data.ts'
import { isWeighed, majorityFor } from '../../../../meeting/voting/needed.ts'
import { electionOf } from '../../forms/terms/terms.ts'
import { type Edited, type EditedQuestion, withTerm, withTerms } from './edited.ts'

const isContested = ({ terms: { election, answers }, nominations }: EditedQuestion): boolean =>
  election !== undefined && (nominations !== null || answers.filter(Boolean).length > election.seats)

/** Whether a question or the quorum counts shares, and the voters' shares differ. */
export function countsUnequalShares({ questions, rules, terms }: Edited, voters: readonly Person[]): boolean {
  const isByShares = ({ terms: draft }: EditedQuestion): boolean => {
    const kind = draft.election ? 'election' : draft.kind === 'choice' ? 'choice' : 'motion'
    const election = electionOf(draft, rules)
    const named = draft.majority ?? (kind === 'motion' || followsLaw(terms) ? terms.majority : null)
    const majority = majorityFor(rules, { kind, majority: named, ...(election && { election }) })
    return isWeighed({ majority: majority ?? null, election })
  }
  const hasSharesQuorum = terms.turnout !== null && 'by' in terms.turnout && terms.turnout.by === 'shares'
  return (
    (hasSharesQuorum || questions.some(isByShares)) && new Set(voters.map(({ weight }) => weight)).size > 1
  )
}

export const countOffline = (voters: readonly Person[]): number =>
  voters.filter(({ isOffline }) => isOffline).length

/** "An election" is taken for contested from the start, so that its terms do not change while names are typed. */
function withProposedNames(edited: Edited, voters: readonly Person[]): Edited {
  const { terms, questions, madeAs, isSecrecyProposed } = edited
  if (!isSecrecyProposed || terms.names === 'secret' || followsLaw(terms)) return edited
  if (madeAs !== 'election' && !questions.some(isContested)) return edited
  if (countsUnequalShares(edited, voters)) return edited
  const leavesOut = questions.some(({ terms: { barred = [], class: only } }) => barred.length > 0 || only)
  // The least number of ballots has to be reached online.
  const hasEnough = voters.length - countOffline(voters) >= usualLeastBallots
  // Where it cannot be secret, the minutes at least do not say who voted for whom.
  const names = hasEnough && !leavesOut ? 'secret' : 'totals'
  return names === terms.names ? edited : { ...edited, terms: withNames(terms, names) }
}

/** A stored secret vote keeps what it says about the post. */
function withProposedPost(edited: Edited, voters: readonly Person[]): Edited {
  const { terms, seen } = edited
  const isUndecided = terms.names === 'secret' && terms.byPost === undefined && seen?.terms.names !== 'secret'
  return isUndecided && countOffline(voters) > 0 && !countsUnequalShares(edited, voters)
    ? { ...edited, terms: withTerm(terms, 'byPost', true) }
    : edited
}

/** Whether ballots come by post is asked anew after each change of secrecy. */
export const withNames = ({ byPost: _byPost, ...terms }: LongTerms, names: LongTerms['names']): LongTerms =>
  withTerms(terms, { names })

/** The vote as its form shows and stores it. `voters` are those who have a vote. */
export const withProposals = (edited: Edited, voters: readonly Person[]): Edited =>
  withProposedPost(withProposedNames(edited, voters), voters)

/** What to keep of a change to the vote that was `shown`: a proposal is not kept, so that it goes on following the facts. */
export const withoutProposals = (changed: Edited, shown: Edited, typed: Edited): Edited =>
  changed.terms === shown.terms ? { ...changed, terms: typed.terms } : changed
