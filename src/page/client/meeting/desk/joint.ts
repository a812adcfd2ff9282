// Sets up one vote on several sub-items.

import { canBeJoined, jointWords } from '../../../../meeting/parts/agenda/joint-words.ts'
import { descendantsOf, subItemsOf } from '../../../../meeting/parts/agenda/tree.ts'
import { termsOf, withKind } from '../../forms/terms/terms.ts'
import { t } from '../../forms/terms/texts.ts'
import type { Item } from '../../live/assembly/items.ts'
import { fold } from '../../live/prepared.ts'
import type { Draft } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { itemWith, nameOf } from './order.ts'

function gistOf(item: Item, state: State): string {
  const { majority, mode, hallTotals, barred, class: voters } = termsOf(item, state)
  return JSON.stringify([majority ?? 'ordinary', mode, hallTotals ?? true, barred, voters])
}

/** The undecided sub-items that one vote can take: no headings, and only those with the terms of the first. */
export function joinableItems(state: State, parent: Item): Item[] {
  const { agenda } = state
  const isHeading = ({ id, kind }: Item): boolean =>
    subItemsOf(agenda, id).some((one) => one.kind === kind || kind === 'other')
  const open = descendantsOf(agenda, parent.id).filter(
    (item) =>
      canBeJoined(item) &&
      !item.voted &&
      !item.proposed &&
      item.state !== 'withdrawn' &&
      item.state !== 'postponed' &&
      !isHeading(item) &&
      termsOf(item, state).kind === 'motion',
  )
  const gists = open.map((item) => gistOf(item, state))
  return open.filter((_, n) => gists[n] === gists[0])
}

/** The terms with these sub-items. In a choice they are the first answers, and those that the chair has added follow. */
export function withItems({ agenda, limits }: State, given: Draft, ids: number[]): Draft {
  const { items: former = [], text: _, wordings: __, ...terms } = given
  if (terms.kind !== 'motion' && terms.kind !== 'choice') return terms
  const items = ids.flatMap((id) => itemWith(agenda, id) ?? [])
  const names = items.map((item) => fold(Array.from(nameOf(item)).slice(0, limits.answer).join('')))
  const answers = terms.kind === 'choice' ? [...names, ...terms.answers.slice(former.length)] : terms.answers
  return { ...terms, answers, items: ids, ...jointWords({ kind: terms.kind, answers }, items) }
}

/** Null unless the item has several to take together, or to choose among. */
export function jointTerms(state: State, parent: Item, kind: 'motion' | 'choice'): Draft | null {
  const items = joinableItems(state, parent).filter((item) => kind === 'motion' || item.kind === 'motion')
  const [first, second] = items
  if (!first || !second) return null
  const terms = {
    ...termsOf(first, state),
    item: parent.id,
    question: t(`joint.${kind}`, { title: parent.title }),
  }
  const asked =
    kind === 'choice'
      ? { ...withKind(terms, kind, state.assembly?.rules), answers: [t('joint.none')] }
      : terms
  return withItems(
    state,
    asked,
    items.map(({ id }) => id),
  )
}
