// "Treasurer: Ann, Bo" and "Treasurer" name the same election, so the minutes need not quote the longer title.

import type { MinutesFacts, MinutesPoll, RestatedValue } from '../facts.ts'
import { candidatesOf } from './spelling.ts'

/** Each word between spaces of its own, so that a name is found only as whole words. */
const spaced = (text: string): string =>
  (text.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? []).map((word) => ` ${word} `).join('')

const listOfNames = /#(?: (?:and|or|und|oder|et|ou|och|eller|y|e|o|u) #)*/g

/** Whether a change has taken all candidates' names out of a title, and nothing else. */
export function cutsOnlyCandidates(
  facts: MinutesFacts,
  { field, id, sealed, value }: RestatedValue,
): boolean {
  if (field !== 'title') return false
  const polls = facts.polls.filter(({ item }) => item === id)
  // A title may be all the words of a motion.
  if (polls.some((poll) => candidatesOf(poll).length === 0)) return false
  const { acts = [] } = facts.items.find((item) => item.id === id) ?? {}
  const marked = [...polls.flatMap(candidatesOf), ...acts.flatMap((act) => ('name' in act ? act.name : []))]
    .map(spaced)
    .filter(Boolean)
    .toSorted((one, other) => other.length - one.length)
    .reduce((title, name) => title.replaceAll(name, '#'), spaced(sealed))
  return marked.includes('#') && marked.replaceAll(listOfNames, '') === spaced(value)
}

/** The desk's questions quote the title. */
export const withCutTitle = (poll: MinutesPoll, { id, sealed, value }: RestatedValue): MinutesPoll =>
  poll.item === id ? { ...poll, question: poll.question.replace(sealed, () => value) } : poll
