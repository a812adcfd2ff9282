// Sets up one vote on several sub-items.

import { canBeJoined, jointWords } from '../../../../meeting/parts/agenda/joint-words.ts'
import { descendantsOf, subItemsOf } from '../../../../meeting/parts/agenda/tree.ts'
import { termsOf, withKind } from '../../forms/terms/terms.ts'
import { optionFor } from '../../forms/terms/asked-majority.ts'
import { t } from '../../forms/terms/texts.ts'
import { isHeading, type Item } from '../../live/assembly/items.ts'
import { fold } from '../../live/prepared.ts'
import type { Command, Draft } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { hasClauses, isSettled, itemWith, nameOf } from './order.ts'
import { nextTerms } from './chosen.ts'
import { purposeOf, relationOf, wholeOf } from '../../../../meeting/parts/agenda/standing/relations.ts'
import { isTitledByWording, titleOf } from '../../../../meeting/parts/agenda/standing/wording.ts'
import { shortened } from '../../../../edge/text/shortened.ts'
import { maxTitle } from '../../../../meeting/parts/agenda/invitation/items.ts'

function gistOf(item: Item, state: State): string {
  const { majority, mode, manner, hallTotals, barred = [], class: voters } = nextTerms(state, item)
  const rules = state.assembly?.rules
  // A vote has its majority in full.
  const named = rules && optionFor(rules, ['ordinary', ...Object.keys(rules.majorities)], majority)
  return JSON.stringify([
    named ?? majority ?? 'ordinary',
    mode,
    manner === 'paper',
    hallTotals ?? true,
    barred,
    voters,
  ])
}

/** Rivals exclude each other, and a clause goes only with others of its motion. The ballot has each title, so none may be outdated. */
function takenTogether(agenda: readonly Item[], open: readonly Item[]): Item[] {
  const items = open.filter((item) => relationOf(agenda, item) !== 'rival' && titleOf(item) === item.title)
  const wholes = items.map((item) => wholeOf(agenda, item))
  return items.filter((_, n) => wholes[n] === wholes[0])
}

/** The rivals under an item, with that item if it proposes something itself. Without rivals, a heading's motions can become such. */
function chosenAmong(agenda: readonly Item[], parent: Item, open: readonly Item[]): Item[] {
  if (wholeOf(agenda, parent)) return []
  const motions = open.filter((item) => item.kind === 'motion' && item.parent === parent.id)
  const rivals = motions.filter((item) => relationOf(agenda, item) === 'rival')
  if (rivals.length === 0) return isHeading(parent) && !hasClauses(agenda, parent) ? motions : []
  const competes = !isHeading(parent) && !parent.voted && !parent.separately && parent.state !== 'withdrawn'
  return competes && !hasClauses(agenda, parent) ? [parent, ...rivals] : rivals
}

/** The undecided sub-items that one vote can take: no headings, and only those with the terms of the first. */
export function joinableItems(state: State, parent: Item, kind: Draft['kind'] = 'motion'): Item[] {
  const { agenda } = state
  const hasParts = (item: Item): boolean =>
    subItemsOf(agenda, item.id).some((one) => one.kind === item.kind || item.kind === 'other')
  const open = descendantsOf(agenda, parent.id).filter(
    (item) =>
      canBeJoined(item) &&
      !isSettled(agenda, item) &&
      !item.proposed &&
      item.state !== 'withdrawn' &&
      item.state !== 'postponed' &&
      !hasParts(item) &&
      termsOf(item, state).kind === 'motion',
  )
  const items = kind === 'choice' ? chosenAmong(agenda, parent, open) : takenTogether(agenda, open)
  const gists = items.map((item) => gistOf(item, state))
  return items.filter((_, n) => gists[n] === gists[0])
}

/** A command, after those that make rivals of the sub-items that it chooses among. */
export function withRivals(command: Command, { agenda }: State): Command[] {
  if (command.type !== 'newpoll' || command.purpose !== 'choice') return [command]
  const others = agenda.filter(
    ({ id, relation }) => command.items?.includes(id) && id !== command.item && relation !== 'rival',
  )
  return [...others.map(({ id }): Command => ({ type: 'item', item: id, relation: 'rival' })), command]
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

const isAdvisedAgainst = ({ recommends }: Item): boolean => recommends === 'reject' || recommends === 'refer'

/** Null unless the item has several to take together, or to choose among. */
export function jointTerms(state: State, parent: Item, kind: 'motion' | 'choice'): Draft | null {
  const items = joinableItems(state, parent, kind)
  const [first, second] = items
  if (!first || !second) return null
  const title = isTitledByWording(parent) ? t('item.label', { label: parent.label }) : titleOf(parent)
  const terms: Draft = {
    ...nextTerms(state, first),
    ...(items.some((one) => !nextTerms(state, one).isMajorityChosen) && { isMajorityChosen: false }),
    item: parent.id,
    purpose: kind === 'choice' ? kind : (purposeOf(state.agenda, first) ?? kind),
    question: t(`joint.${kind}`, { title: shortened(title, maxTitle) }),
  }
  const asked =
    kind === 'choice'
      ? { ...withKind(terms, kind, state.assembly?.rules), answers: [t('joint.none')] }
      : terms
  // Whoever follows a recommendation must not adopt what it advises against.
  const ids = items.filter((one) => kind === 'choice' || !isAdvisedAgainst(one)).map(({ id }) => id)
  return withItems(state, asked, ids)
}
