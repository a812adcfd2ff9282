// The fields of the form in which minutes are edited. What has no field here cannot be restated.

import { isAmendment } from '../../parts/agenda/tree.ts'
import type { Attendee, MinutesFacts, MinutesItem, Note } from '../facts.ts'
import { sha256 } from '../hashes.ts'
import { sealedWords } from './correctable.ts'
import { candidatesOf } from './spelling.ts'
import type { Statement, StatementField } from './statements.ts'
import { sealedValues } from './values.ts'

/** Somebody on the meeting's voting list. */
export type Listed = Pick<Attendee, 'id' | 'name' | 'isVoteless' | 'weight'>

type Place = Omit<Statement, 'value'>

/** Each field has the statement that is in force, or else the sealed value. */
export type Fields = ReadonlyMap<string, Statement>

export const taskFields = ['task', 'owner', 'due'] as const

/** A task that is still to be added has no id, only the item that it goes `under`. */
export function fieldName({ field, id, name, under }: Place): string {
  const isByName = name !== undefined && (id === undefined || field === 'nominee')
  return [field, id ?? (under && `under${under}`), isByName && sha256(name).slice(0, 12)]
    .filter(Boolean)
    .join('-')
}

/** The field for a correction of the minutes as a whole. That is stored as a note of its own. */
export const generalCorrection: Statement = { field: 'correction', value: '' }

export const reportName = (item: number): string => `item-${item}`

const nomineesOf = ({ acts = [] }: MinutesItem): string[] =>
  acts.flatMap((act) => ('name' in act ? act.name : []))

/** Only the desk's own entry can be a mistake: not what a member did, and nobody who was on a ballot. */
function mayBeMistake({ polls }: MinutesFacts, { id, acts = [] }: MinutesItem, name: string): boolean {
  return (
    !polls.some((poll) => poll.item === id && [...poll.answers, ...candidatesOf(poll)].includes(name)) &&
    !acts.some((act) => 'name' in act && act.name === name && (act.isOwn ?? act.proposer === act.by))
  )
}

function placesOn(facts: MinutesFacts, item: MinutesItem): Place[] {
  const { id, kind, isTask, mover, followUp } = item
  const own = (...fields: StatementField[]): Place[] => fields.map((field) => ({ field, id }))
  const wasPut = facts.polls.some((poll) => (poll.item ?? poll.standing?.during) === id)
  if (isTask && !wasPut) return own(...taskFields)
  // An amendment's title is printed as its words.
  if (isAmendment(item)) return own('mover', 'seconder')
  return [
    ...own('title'),
    ...(kind === 'motion' || mover !== '' || (wasPut && kind !== 'election') ? own('mover', 'seconder') : []),
    ...(followUp?.status === 'open' || item.state === 'postponed' ? own('owner', 'due') : []),
    ...nomineesOf(item)
      .filter((name) => mayBeMistake(facts, item, name))
      .map((name): Place => ({ field: 'nominee', id, name })),
    ...(item.label === '' ? [] : taskFields.map((field) => ({ field, under: id }))),
  ]
}

function placesOfPeople(facts: MinutesFacts, roll: readonly Listed[], stated: readonly Statement[]): Place[] {
  const {
    attendance,
    apologies = [],
    chairs,
    clerks = [],
    officers,
    guestSpeakers = [],
    mandates,
    items,
    polls,
  } = facts
  const came = [...attendance, ...apologies].map(({ id, name }) => ({ id, name }))
  const people = [...new Map([...came, ...roll].map((one) => [one.id, one])).values()]
  const printed = new Set([
    ...[...came, ...officers, ...stated].flatMap(({ name }) => name ?? []),
    ...[chairs, clerks, guestSpeakers, items.flatMap(nomineesOf), polls.flatMap(candidatesOf)].flat(),
    ...mandates.flatMap(({ principal, holder }) => [principal, holder]),
  ])
  const known = new Set(people.map(({ name }) => name))
  return [
    ...people.map((one): Place => ({ field: 'presence', ...one })),
    ...people
      .filter(({ name }) => printed.has(name))
      .map(({ id, name }): Place => ({ field: 'name', id, name })),
    ...[...printed].filter((name) => !known.has(name)).map((name): Place => ({ field: 'name', name })),
  ]
}

function placesIn(facts: MinutesFacts, roll: readonly Listed[], stated: readonly Statement[]): Place[] {
  const corrections = facts.polls
    .filter(({ decision }) => decision?.outcome)
    .flatMap((poll): Place[] => [
      { field: 'correction', id: poll.id },
      { field: 'wording', id: poll.id, was: sealedWords(facts, poll) },
    ])
  // A long vote has no sitting, and all its titles and names were on the ballot.
  if (facts.long) return corrections
  const addedTasks = stated.filter(({ under }) => facts.items.some(({ id }) => id === under))
  return [
    ...(['day', 'start', 'end', 'place', 'chair', 'secretary', 'about', 'guests'] as const).map((field) => ({
      field,
    })),
    ...placesOfPeople(facts, roll, stated),
    ...facts.items.flatMap((item) => placesOn(facts, item)),
    ...addedTasks.flatMap(({ id = 0 }) => taskFields.map((field) => ({ field, id }))),
    ...(facts.timedNotes ?? []).filter(({ hands }) => !hands).map(({ id }): Place => ({ field: 'note', id })),
    ...corrections,
  ]
}

export function fieldsOf(facts: MinutesFacts, notes: readonly Note[], roll: readonly Listed[]): Fields {
  const stated = notes.flatMap(({ restated = [] }) => restated)
  const last = new Map(stated.map((one) => [fieldName(one), one]))
  const sealedValue = sealedValues(facts)
  return new Map(
    placesIn(facts, roll, stated).map((place) => {
      const name = fieldName(place)
      return [name, last.get(name) ?? { ...place, value: sealedValue(place) }]
    }),
  )
}
