// When desk and table ask which majority a motion needs, and what they send. No words of the motion take part.

import { majoritiesForMotions, resolvesWords } from '../../../../meeting/voting/motion-majorities.ts'
import { ancestorsOf } from '../../../../meeting/voting/ancestors.ts'
import { isHeading, type Item } from '../../live/assembly/items.ts'
import type { Majority, Rules } from '../../live/assembly/protocol.ts'
import type { Draft } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { isAlike } from '../rules/rules.ts'
import { termsOf, termsToPut } from './terms.ts'
import { mightAllMiss } from './unanimity.ts'

/** The name of one of the rules' majorities, or a majority in full. */
export type MajorityAnswer = string | Majority

type Setting = Pick<State, 'agenda' | 'assembly' | 'details'>

export const inFull = ({ majorities }: Rules, answer: MajorityAnswer): Majority | undefined =>
  typeof answer === 'string' ? majorities[answer] : answer

/** The option that an answer stands for. A result has its majority in full, and no name for it. */
export const optionFor = (
  rules: Rules,
  options: readonly MajorityAnswer[],
  answer: MajorityAnswer | null | undefined,
): MajorityAnswer | undefined =>
  options.find((one) => isAlike(one, answer)) ??
  options.find((one) => answer && isAlike(inFull(rules, one), answer))

/** These options, and those of `others` that are not among them. */
export function withOptions(
  rules: Rules,
  options: readonly MajorityAnswer[],
  others: readonly (MajorityAnswer | null | undefined)[],
): MajorityAnswer[] {
  const all = [...options]
  for (const other of others) if (other && !optionFor(rules, all, other)) all.push(other)
  return all
}

function itemDecided({ agenda }: Setting, { purpose, item, items }: Draft): Item | undefined {
  return purpose === 'side' ? undefined : agenda.find(({ id }) => id === (items?.[0] ?? item))
}

/** A stored vote on an amendment may lack a purpose, and the desk can repeat that vote. */
export const isAsked = (state: Setting, terms: Draft): boolean =>
  resolvesWords(terms) && itemDecided(state, terms)?.kind !== 'amendment'

function specialMajorityOf(state: Setting, item: Item | undefined): MajorityAnswer | null {
  const rules = state.assembly?.rules
  const majority = item && termsOf(item, state).majority
  return majority && rules && !optionFor(rules, ['ordinary'], majority) ? majority : null
}

/** The special majority that was chosen beforehand for what a question decides. */
export const preparedMajority = (state: Setting, terms: Draft): MajorityAnswer | null =>
  specialMajorityOf(state, itemDecided(state, terms))

/**
 * An item's terms with the answer that somebody has given beforehand, by storing a special majority on the item or its
 * heading. What it has from another motion is still asked about: a further decision seldom needs what that one needs.
 */
export function withStoredAnswer(state: Setting, item: Item, terms: Draft): Draft {
  const rules = state.assembly?.rules
  const isOfMotion = terms.kind !== 'election' && item.kind !== 'amendment'
  const stored = isOfMotion && specialMajorityOf(state, item)
  if (!rules || !stored || !optionFor(rules, [stored], terms.majority)) return terms
  const isOfOtherMotion = ancestorsOf(state.agenda, item).some(
    (above) => !isHeading(above) && optionFor(rules, [stored], specialMajorityOf(state, above)),
  )
  return isOfOtherMotion ? terms : { ...terms, isMajorityChosen: true }
}

/** Empty if the question is not asked about, or only one answer is possible. */
export function majorityOptions(state: Setting, terms: Draft): MajorityAnswer[] {
  const rules = state.assembly?.rules
  if (!rules || !isAsked(state, terms)) return []
  const named = majoritiesForMotions(rules.majorities)
  const options = withOptions(rules, named, [preparedMajority(state, terms), terms.majority])
  return options.length > 1 ? options : []
}

/** Whether nothing can be said yet of the majority that an item needs. */
export function isLeftToChair(state: Setting, item: Item): boolean {
  const terms = termsToPut(item, state)
  return !terms.majority && majorityOptions(state, terms).length > 0
}

export const answerIn = ({ majority, isMajorityChosen }: Draft): MajorityAnswer | undefined =>
  isMajorityChosen && majority ? majority : undefined

/** The terms as they are sent. Even without an answer they have the flag, so that the server does not go by the title. */
export function withAnswer(state: Setting, given: Draft, answer: MajorityAnswer | undefined): Draft {
  const { isMajorityChosen: _, ...terms } = given
  if (!isAsked(state, terms)) return terms.kind === 'choice' ? { ...terms, isMajorityChosen: false } : terms
  return {
    ...terms,
    majority: answer ?? terms.majority ?? 'ordinary',
    isMajorityChosen: answer !== undefined,
  }
}

/** Nobody dissolves an association or changes its purpose unawares, and these would make every agreement ask. */
const unmistakable: readonly MajorityAnswer[] = ['dissolution', 'purpose']

/** A count always waits for the answer. What nobody opposes waits only if the answer could matter. */
export function awaitsAnswer(
  state: Setting,
  terms: Draft,
  way: 'counted' | 'unopposed' = terms.manner === 'assent' ? 'unopposed' : 'counted',
): boolean {
  const { assembly } = state
  const options = majorityOptions(state, terms)
  if (!assembly || terms.isMajorityChosen || options.length === 0) return false
  // Those who have voted in advance may be against.
  if (way === 'counted' || assembly.advanceVoters) return true
  return options
    .filter((one) => !unmistakable.includes(one))
    .map((one) => inFull(assembly.rules, one))
    .some((majority) => !majority || mightAllMiss(majority, assembly, terms))
}
