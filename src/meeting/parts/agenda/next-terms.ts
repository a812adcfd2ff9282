// What was chosen for an item's votes stays chosen for its next one. The item's draft stays as it was prepared and announced.

import { isDeepStrictEqual } from 'node:util'
import type { QuestionResult } from '../../assembly/data.ts'
import {
  type Chosen,
  chosenIn,
  isSecrecyOrBar,
  namesOf,
  type NextTerms,
  onlyTerms,
  passedDown,
  type TermName,
} from '../../voting/chosen-terms.ts'
import { isRanked } from '../../voting/ranks.ts'
import { termsPut } from '../../voting/repeat.ts'
import { isProposal } from '../../voting/words.ts'
import { type Prepared, preparedTerms, type TermsAct } from './terms-acts.ts'
import { ancestorsOf } from './tree.ts'
import type { Item } from './types.ts'

export type PastVote = QuestionResult & { id: number; question: string; answers: string[] }

/** `votes` are in the order in which they were put. */
export type History = Readonly<{
  votes: readonly PastVote[]
  acts: readonly (TermsAct & { item: number })[]
}>

/** `numbers` has, for each term, the question at which it was last chosen, or after which it was last edited. */
type Kept = Readonly<{ chosen: Chosen; numbers: Partial<Record<TermName, number>> }>

const repeatedBy = ({ votes }: History, { repeats }: PastVote): PastVote | undefined =>
  votes.find(({ id }) => id === repeats)

function isLaterRound(history: History, vote: PastVote): boolean {
  const repeated = repeatedBy(history, vote)
  if (history.acts.some(({ type, number }) => type === 'laterRound' && number === vote.number)) return true
  if (!repeated) return false
  const stands = Boolean(repeated.outcome) && !repeated.annulled && !repeated.declared
  return stands || isLaterRound(history, repeated)
}

function chosenFor({ acts }: History, item: Item, vote: PastVote): Chosen {
  const fitted = acts.filter((act) => act.type === 'electionChosen').find((act) => act.number === vote.number)
  const terms = {
    ...termsPut(vote, 0),
    ...(fitted && { election: fitted.election, majority: fitted.majority }),
  }
  const kind = terms.election || vote.bloc ? 'election' : vote.kind
  const fits = kind === (item.kind === 'election' ? item.kind : (item.draft?.['kind'] ?? 'motion'))
  const wasChosen: Partial<Record<TermName, boolean>> = {
    // Only a vote on devices has a time that somebody chooses.
    minutes: !vote.manner && vote.minutes !== undefined,
    secrecy: vote.manner !== 'assent' && vote.manner !== 'declared',
    majority: kind === 'motion' ? vote.isMajorityChosen !== false : !vote.bloc || fitted !== undefined,
    // A correction is a part of the question.
    question: !vote.items && !vote.correction,
  }
  return onlyTerms(chosenIn(terms), (name) => (fits || isSecrecyOrBar(name)) && (wasChosen[name] ?? true))
}

/** A repeat begins with the terms of its vote as that was put, so only what differs from those was chosen for it. */
function newlyChosen(history: History, item: Item, vote: PastVote): Chosen {
  const chosen = chosenFor(history, item, vote)
  const repeated = repeatedBy(history, vote)
  if (!repeated) return chosen
  const [was, is] = [chosenIn(termsPut(repeated, 0)), chosenIn(termsPut(vote, 0))]
  return onlyTerms(chosen, (name) => isSecrecyOrBar(name) || !isDeepStrictEqual(was[name], is[name]))
}

function keptOn(history: History, item: Item): Kept {
  const edits = history.acts.filter((act) => act.type === 'termsEdited').filter((act) => act.item === item.id)
  const numbers: Kept['numbers'] = {}
  for (const { terms, number } of edits) for (const name of terms) numbers[name] = number
  const edited = { ...numbers }
  const chosen: Chosen = {}
  for (const vote of history.votes) {
    const isOwn = vote.purpose !== 'side' && (vote.items ?? [vote.item]).includes(item.id)
    if (!isOwn || isLaterRound(history, vote)) continue
    const terms = newlyChosen(history, item, vote)
    const isEdited = (name: TermName): boolean => (edited[name] ?? 0) >= vote.number
    // A ranked count takes no majority.
    if (terms.method && isRanked(terms.method.method) && isEdited('majority')) delete terms.method
    const left = onlyTerms(terms, (name) => !isEdited(name))
    for (const name of namesOf(left)) numbers[name] = vote.number
    Object.assign(chosen, left)
  }
  return { chosen, numbers }
}

function nextTermsOf(prepared: Prepared, history: History, item: Item): Chosen {
  const own = keptOn(history, item)
  const undecided = isProposal(item) ? ancestorsOf(prepared.agenda, item).filter(({ voted }) => !voted) : []
  const next = { ...own.chosen }
  for (const above of undecided) {
    const { chosen, numbers } = keptOn(history, above)
    const later = onlyTerms(chosen, (name) => (numbers[name] ?? 0) > (own.numbers[name] ?? 0))
    Object.assign(next, passedDown({ ...preparedTerms(prepared, item), ...next }, later))
  }
  return next
}

export const nextTermsIn = (prepared: Prepared, history: History): NextTerms =>
  Object.fromEntries(
    prepared.agenda
      .map((item) => [item.id, nextTermsOf(prepared, history, item)] as const)
      .filter(([, chosen]) => namesOf(chosen).length > 0),
  )
