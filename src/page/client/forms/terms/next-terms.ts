// An item's prepared terms, with what the server has kept of its votes.

import { type Chosen, chosenIn, namesOf } from '../../../../meeting/voting/chosen-terms.ts'
import { isRanked } from '../../../../meeting/voting/ranks.ts'
import type { Item } from '../../live/assembly/items.ts'
import type { Draft } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { isAlike } from '../rules/rules.ts'
import { termsOf, termsToPut, withSeats } from './terms.ts'
import type { ItemPatch } from '../../live/assembly/protocol.ts'

export function withChosen(state: State, given: Draft, chosen: Chosen): Draft {
  const { secrecy, barred, class: voters, seats, method, majority, question = given.question } = chosen
  const terms: Draft = { ...given, question, minutes: chosen.minutes ?? given.minutes, ...majority }
  if (secrecy) {
    delete terms.mode
    delete terms.manner
    delete terms.seal
    delete terms.signers
    Object.assign(terms, secrecy)
  }
  if (barred && !isAlike(barred, chosenIn(given).barred)) {
    delete terms.barredGroup
    terms.barred = barred
  }
  if (voters) terms.class = voters
  if (voters === null) delete terms.class
  if (!terms.election || !(method ?? seats)) return terms
  const election = { ...(method ?? terms.election), seats: seats ?? terms.election.seats }
  if (isRanked(election.method)) terms.majority = null
  return withSeats({ ...terms, election }, election.seats, state.assembly?.rules)
}

export const givenByServer = (state: State, item: Item, prepared = termsToPut(item, state)): Draft =>
  withChosen(state, prepared, state.nextTerms?.[item.id] ?? {})

/** What an item's form shows after a vote that does not stand. The question follows the words, which that form can change. */
export function withKeptTerms(state: State, item: Item, prepared: Draft): Draft {
  const { isMajorityChosen: _, ...terms } = givenByServer(state, item, prepared)
  return { ...terms, question: prepared.question }
}

/** Names the kept terms that a form has changed. The server would miss one that has only gone back to how it was prepared. */
export function editedAgainstKept(state: State, item: Item, terms: Draft): Pick<ItemPatch, 'edited'> {
  const shown = chosenIn(withKeptTerms(state, item, termsOf(item, state)))
  const saved = chosenIn(terms)
  const edited = namesOf(state.nextTerms?.[item.id] ?? {}).filter(
    (name) => !isAlike(shown[name], saved[name]),
  )
  return edited.length > 0 ? { edited } : {}
}
