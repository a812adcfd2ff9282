import { relationOf, rivalsOf } from '../../../../meeting/parts/agenda/standing/relations.ts'
import { type MajorityDoubt, majorityDoubt } from '../../../../meeting/voting/majority-doubt.ts'
import { isHeading, type Item } from '../../live/assembly/items.ts'
import type { Draft } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'

/** A simple majority that comes from the item above, or from being placed there, is no answer about these words. */
function hasAnswer(agenda: readonly Item[], { draft, parent }: Item): boolean {
  if (draft?.['majority'] !== 'ordinary') return Boolean(draft?.['majority'])
  const above = agenda.find(({ id }) => id === parent)
  return !above || (isHeading(above) && !above.voted && !above.draft?.['majority'])
}

/**
 * What has to be asked before a vote on an item that has no majority stored. The words of its rivals count too, and those
 * of the motion that it was divided from: "Two years" changes the rules if it counters "Rule 5 is changed to three years".
 */
export function doubtOn(
  { agenda, assembly }: Pick<State, 'agenda' | 'assembly'>,
  item: Item,
  { question = '', text = item.text, items = [] }: Partial<Draft> = {},
): MajorityDoubt | null {
  const joined = agenda.filter(({ id }) => items.includes(id))
  if ((joined.length > 0 ? joined : [item]).every((one) => hasAnswer(agenda, one))) return null
  const divided = agenda.filter(({ id }) => id === item.parent && relationOf(agenda, item) === 'clause')
  const related = [...joined, ...divided, ...rivalsOf(agenda, item)].flatMap((one) => [one.title, one.text])
  return majorityDoubt(
    { kind: 'motion', title: item.title, text: [question, text, ...related].join('\n') },
    assembly?.rules.majorities ?? {},
  )
}

/** The same for a question as it would start. Amendments, clauses and side questions are not asked about. */
export function doubtAtVote(state: Pick<State, 'agenda' | 'assembly'>, terms: Draft): MajorityDoubt | null {
  const { kind, purpose } = terms
  const item = state.agenda.find(({ id }) => id === terms.item)
  const isOnMotion = purpose === 'choice' || (kind === 'motion' && purpose === 'motion')
  return item && isOnMotion ? doubtOn(state, item, terms) : null
}

/** The same for a form before the opening. An answer that waited for the desk would drop the votes in advance. */
export function doubtInPreparation(state: State, item: Item): MajorityDoubt | null {
  const isMotion = item.kind === 'motion' && relationOf(state.agenda, item) !== 'clause'
  return isMotion && state.meeting?.state === 'pending' ? doubtOn(state, item) : null
}

/** The draft that stores an answer. */
export const withAnswer = (draft: Item['draft'], majority: string): Record<string, unknown> => ({
  question: '',
  ...draft,
  majority,
  inherits: true,
})

/** Leaves the majority for the chair to choose. */
export const withOpenMajority = (state: Pick<State, 'agenda' | 'assembly'>, terms: Draft): Draft =>
  terms.majority === 'ordinary' && doubtAtVote(state, terms) ? { ...terms, majority: null } : terms
