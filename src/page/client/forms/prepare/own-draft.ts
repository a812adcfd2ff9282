import { handedDownTerms, termsFor } from '../../../../meeting/voting/item-terms.ts'
import type { Item } from '../../live/assembly/items.ts'
import type { Draft } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { termsSettingOf, usualQuestion } from '../terms/terms.ts'

type Fields = Record<string, unknown>

/** What holds where nothing is set. These values also lift a term that an item would inherit. */
const defaults: Fields = { majority: 'ordinary', mode: 'named', hallTotals: true, barred: [], class: null }

const spelledOut = (terms: Fields, fields: readonly string[]): Fields =>
  Object.fromEntries(
    fields
      .map((field) => [field, terms[field] ?? defaults[field]])
      .filter(([, value]) => value !== undefined),
  ) as Fields

/**
 * The draft to store for these terms. It has only what differs from what the item would get anyway, so that the rest
 * follows its title, the board and the items above it.
 */
export function ownDraft(terms: Draft, item: Item, state: State): Fields {
  const own: Fields = { ...terms, question: terms.question === usualQuestion(item) ? '' : terms.question }
  // An election inherits nothing, and has other defaults.
  if (item.kind === 'election' || terms.election) return own
  const given = termsFor(state.agenda, { ...item, draft: null }, termsSettingOf(state))
  const left = handedDownTerms.filter(
    (fields) => JSON.stringify(spelledOut(own, fields)) === JSON.stringify(spelledOut(given, fields)),
  )
  const set = handedDownTerms.filter((fields) => !left.includes(fields)).flat()
  // Even the ordinary majority is stored once it is chosen: a choice would go by the most votes, and a program by the title.
  const isChosen = terms.kind === 'choice' || (Boolean(terms.majority) && !given['majority'])
  const isLeft = (field: string): boolean =>
    left.flat().includes(field) && !(field === 'majority' && isChosen)
  return {
    ...Object.fromEntries(Object.entries(own).filter(([field]) => !isLeft(field))),
    ...spelledOut(own, set),
    inherits: true,
  }
}
