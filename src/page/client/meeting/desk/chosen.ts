// An item's next terms: the prepared ones, what the server has kept of its votes, and what the chair has chosen here since.

import { ancestorsOf } from '../../../../meeting/voting/ancestors.ts'
import {
  type Chosen,
  chosenIn,
  isSecrecyOrBar,
  onlyTerms,
  passedDown,
  type TermName,
} from '../../../../meeting/voting/chosen-terms.ts'
import { isProposal } from '../../../../meeting/voting/words.ts'
import { isAlike } from '../../forms/rules/rules.ts'
import { termsOf } from '../../forms/terms/terms.ts'
import type { Item } from '../../live/assembly/items.ts'
import type { Draft } from '../../live/protocol.ts'
import type { State, UnstartedChoices } from '../../live/state.ts'
import type { Review } from './phase.ts'
import { withStoredAnswer } from '../../forms/terms/asked-majority.ts'
import { givenByServer, withChosen } from '../../forms/terms/next-terms.ts'

const wordsOf = ({ title, text }: Item): string => JSON.stringify([title, text])

/** A choice holds until its term is edited or put to a vote. A question holds only for the item's words. */
function unstartedOn(state: State, item: Item): Chosen {
  const kept = state.unstarted?.[item.id]
  if (!kept) return {}
  const base = chosenIn(givenByServer(state, item))
  return onlyTerms(
    kept.chosen,
    (name) => isAlike(kept.base[name], base[name]) && (name !== 'question' || kept.words === wordsOf(item)),
  )
}

/**
 * Forgets a choice that a vote has taken up, or it would hold again once its term is edited back to what it was.
 * Returns the same object if there is none.
 */
export function withoutStarted(
  state: State,
  unstarted: UnstartedChoices | undefined,
): UnstartedChoices | undefined {
  return state.agenda.reduce((all, { id }) => {
    const [kept, next] = [all?.[id], state.nextTerms?.[id]]
    if (!kept || !next) return all
    const chosen = onlyTerms(
      kept.chosen,
      (name) => !isAlike(kept.chosen[name], next[name]) || isAlike(kept.base[name], next[name]),
    )
    return isAlike(chosen, kept.chosen) ? all : { ...all, [id]: { ...kept, chosen } }
  }, unstarted)
}

function withChoicesAbove(state: State, item: Item, terms: Draft): Draft {
  const above = isProposal(item) ? ancestorsOf(state.agenda, item) : []
  return above.reduce(
    (own, one) => withChosen(state, own, passedDown(chosenIn(own), unstartedOn(state, one))),
    terms,
  )
}

/** The terms for an item's next vote, wherever it is put. */
export function nextTerms(state: State, item: Item, prepared: Draft = termsOf(item, state)): Draft {
  const offered = withChoicesAbove(state, item, givenByServer(state, item, prepared))
  return withStoredAnswer(state, item, withChosen(state, offered, unstartedOn(state, item)))
}

/** The items that a question puts themselves. A later round, such as a run-off, and a side question put none. */
function itemsPut({ agenda }: State, { purpose, item, items, repeats, election }: Draft): Item[] {
  const ids = purpose === 'side' ? [] : (items ?? [item])
  return agenda.filter(
    ({ id, voted, outcome }) => ids.includes(id) && (!voted || (repeats ? outcome?.isDeclared : !election)),
  )
}

/** Where a later round keeps its secrecy and bars: by the result that it follows. Null for any other question. */
function roundOf(state: State, terms: Draft): `after ${number}` | null {
  const isRound = terms.purpose !== 'side' && Boolean(terms.item) && itemsPut(state, terms).length === 0
  return isRound ? `after ${state.result?.id ?? 0}` : null
}

/** A repeat or a later round begins as its vote was put, with what the chair has chosen since. */
export function withUnstarted(state: State, asPut: Draft): Draft {
  const round = roundOf(state, asPut)
  if (round) return withChosen(state, asPut, state.unstarted?.[round]?.chosen ?? {})
  return itemsPut(state, asPut).reduce(
    (terms, item) => withChosen(state, terms, unstartedOn(state, item)),
    asPut,
  )
}

const chosenInReview = ({ terms, majority }: Review): Chosen =>
  chosenIn({ ...terms, ...(majority && { majority, isMajorityChosen: true }) })

/** The choices once the chair has changed a review from `before` to `after`. */
export function unstartedAfter(state: State, before: Review, after: Review): UnstartedChoices {
  const [was, is] = [chosenInReview(before), chosenInReview(after)]
  const unstarted = { ...state.unstarted }
  if (before.terms.item !== after.terms.item) return unstarted
  const round = roundOf(state, after.terms)
  if (round) unstarted[round] = { chosen: onlyTerms(is, isSecrecyOrBar), base: {}, words: '' }
  for (const item of itemsPut(state, after.terms)) {
    const given = givenByServer(state, item)
    const fits = (name: TermName): boolean =>
      isSecrecyOrBar(name) || (after.terms.kind === given.kind && (name !== 'question' || !after.terms.items))
    const changed = onlyTerms(is, (name) => fits(name) && !isAlike(was[name], is[name]))
    const chosen = { ...unstartedOn(state, item), ...changed }
    if (chosen.question?.trim() === '') delete chosen.question
    unstarted[item.id] = { chosen, base: chosenIn(given), words: wordsOf(item) }
  }
  return unstarted
}
