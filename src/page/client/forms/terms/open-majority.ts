import { relationOf, rivalsOf } from '../../../../meeting/parts/agenda/standing/relations.ts'
import { type MajorityDoubt, majorityDoubt } from '../../../../meeting/voting/majority-doubt.ts'
import type { Item } from '../../live/assembly/items.ts'
import type { Draft } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'

/**
 * What has to be asked before a vote on an item that has no majority stored. The words of its rivals count too, and those
 * of the motion that it was divided from: "Two years" changes the rules if it counters "Rule 5 is changed to three years".
 */
export function doubtOn(
  { agenda, assembly }: State,
  item: Item,
  { question = '', text = item.text, items = [] }: Partial<Draft> = {},
): MajorityDoubt | null {
  const joined = agenda.filter(({ id }) => items.includes(id))
  if ([item, ...joined].some(({ draft }) => draft?.['majority'])) return null
  const divided = agenda.filter(({ id }) => id === item.parent && relationOf(agenda, item) === 'clause')
  const related = [...joined, ...divided, ...rivalsOf(agenda, item)].flatMap((one) => [one.title, one.text])
  return majorityDoubt(
    { kind: 'motion', title: item.title, text: [question, text, ...related].join('\n') },
    assembly?.rules.majorities ?? {},
  )
}
