// Lets members say no to candidates who have no rivals, as the desk does. Pure functions.

import type { Rules } from '../../../../meeting/assembly/data.ts'
import { isRanked } from '../../../../meeting/voting/ranks.ts'
import { isUncontested, onEachName } from '../../../../meeting/voting/uncontested.ts'
import { isAlike } from '../../forms/rules/rules.ts'
import { offersNo } from '../../forms/terms/proposed-ballot.ts'
import { electionOf, withKind, withSeats } from '../../forms/terms/terms.ts'
import { tidy } from '../../live/prepared.ts'
import type { Draft } from '../../live/protocol.ts'
import type { EditedQuestion } from './edited.ts'

/** Somebody has chosen a ranked count, or a preset that cites it. */
const lacksNo = (terms: Draft, rules: Rules): boolean =>
  terms.election?.method !== 'each' && !isRanked(terms.election?.method) && offersNo(terms, rules)

/** Whether each name gets a yes or a no in place of the form's method, which returns if a rival is added. */
export function asksEach({ terms, nominations, isMethodChosen }: EditedQuestion, rules: Rules): boolean {
  if (!terms.election || nominations || isMethodChosen) return false
  return isUncontested(terms.election, tidy(terms).answers) && lacksNo(terms, rules)
}

export function electionToStore(question: EditedQuestion, rules: Rules): Draft['election'] {
  const election = electionOf(question.terms, rules)
  return election && asksEach(question, rules) ? onEachName(election) : election
}

/** Nobody knows yet whether nominees will have rivals, so the ballot offers to re-open the nominations. */
export function withNominations(question: EditedQuestion, isOn: boolean, rules: Rules): EditedQuestion {
  const { terms } = question
  if (!terms.election) return question
  const { reopen: _, ...election } = terms.election
  return {
    ...question,
    nominations: isOn ? { nominees: [], struck: [] } : null,
    terms: lacksNo(terms, rules)
      ? { ...terms, election: { ...election, ...(isOn && { reopen: true }) } }
      : terms,
  }
}

/** Stored questions as the form holds them. Saving them again changes no ballot, unless the names change. */
export function asEntered(stored: readonly EditedQuestion[], rules: Rules): EditedQuestion[] {
  const shared = stored.find(({ terms }) => terms.election && terms.election.method !== 'each')?.terms
  return stored.map((question) => {
    const { terms } = question
    if (asksEach(question, rules)) return { ...question, isMethodChosen: true }
    if (terms.election?.method !== 'each') return question
    const usual = shared ?? withKind(terms, 'election', rules)
    const { election = terms.election, majority } = withSeats(usual, terms.election.seats, rules)
    const entered = { ...question, terms: { ...terms, election } }
    const isSame = isAlike([electionToStore(entered, rules), majority], [terms.election, terms.majority])
    return isSame ? entered : question
  })
}
