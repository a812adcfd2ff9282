// Puts a corrected name wherever the facts name that person. Typed words, such as a motion's, stay as they are.

import { fieldsWith } from '../../parts/agenda/item-fields.ts'
import type { MinutesFacts, MinutesPoll } from '../facts.ts'
import type { Statement } from './statements.ts'

const personFields = new Set([
  ...['name', 'by', 'holder', 'principal', 'chairs', 'clerks', 'guestSpeakers', 'barred', 'bloc'],
  ...fieldsWith('name'),
  ...['submitter', 'proposer', 'owner', 'enteredBy', 'confirmedBy', 'correctedBy'],
])

/** These have names of things, or are evidence that is printed as it was sealed. */
const keptFields = new Set([
  'meeting',
  'papers',
  'rules',
  'class',
  'ballots',
  'links',
  'circumstances',
  'incidents',
])

export const candidatesOf = ({ decision, answers }: MinutesPoll): string[] =>
  decision?.bloc ?? (decision?.election ? answers.slice(0, decision.election.reopen ? -1 : undefined) : [])

export function respell(facts: MinutesFacts, changes: readonly Statement[]): MinutesFacts {
  const names = changes.filter(({ field }) => field === 'name')
  if (names.length === 0) return facts
  const namesakes = new Set<number | undefined>(facts.namesakes?.map(({ id }) => id))
  const byId = new Map<unknown, string>(names.map(({ id, value }) => [id, value]))
  // Where the facts have no id, a name that two members share could be the other's.
  const byName = new Map(names.filter(({ id }) => !namesakes.has(id)).map(({ name, value }) => [name, value]))
  const spelt = (name: string): string => byName.get(name) ?? name

  function visit(value: unknown, field: string, id?: unknown): unknown {
    if (typeof value === 'string') {
      if (field === 'name' && id !== undefined) return byId.get(id) ?? value
      return personFields.has(field) ? spelt(value) : value
    }
    if (typeof value !== 'object' || value === null || keptFields.has(field)) return value
    if (Array.isArray(value)) return value.map((one) => visit(one, field))
    const own = 'id' in value ? value.id : undefined
    return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, visit(one, key, own)]))
  }

  const polls = facts.polls.map((poll) =>
    poll.decision?.election ? { ...poll, answers: poll.answers.map(spelt) } : poll,
  )
  return visit({ ...facts, polls }, '') as MinutesFacts
}
