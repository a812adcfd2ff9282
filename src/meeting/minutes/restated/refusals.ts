// Why an edit of the minutes cannot be saved.

import { isSameName } from '../../../edge/text/search-text.ts'
import { isAtMost } from '../../../hub/text.ts'
import { isDay } from '../../model/fields.ts'
import type { MinutesFacts } from '../facts.ts'
import { presentIn } from '../presence.ts'
import { castersIn, deviceVoters } from './attendance.ts'
import { type Circulation, type WhyFixed, whyFixed } from './correctable.ts'
import { fieldName, type Fields } from './fields.ts'
import { atPlace, heldOf } from './held.ts'
import type { Statement, StatementField } from './statements.ts'

export type Reason =
  | 'tooLong'
  | 'empty'
  | 'invalid'
  | 'future'
  | 'endsEarly'
  | 'datedBack'
  | 'hasVoted'
  | 'otherPerson'
  | 'number'
  | `fixed.${WhyFixed}`

export const maxLengthOf = (field: StatementField): number =>
  ['correction', 'guests', 'note', 'wording'].includes(field) ? 10_000 : 200

const isTime = (value: string): boolean => /^([01]\d|2[0-3]):[0-5]\d$/.test(value)

const forms: Partial<Record<StatementField, (value: string) => boolean>> = {
  day: (value) => isDay(value) && value >= '1900',
  due: isDay,
  start: isTime,
  end: isTime,
  about: (value) => /^[1-9]\d{0,6}$/.test(value),
  presence: (value) => value === 'present' || value === 'apologies',
  nominee: (value) => value === 'mistake',
}

const required: readonly StatementField[] = ['day', 'chair', 'secretary', 'name', 'title', 'note', 'wording']

export function faultOfForm({ field, value }: Statement): Reason | null {
  if (value === '') return required.includes(field) ? 'empty' : null
  if (!isAtMost(value, maxLengthOf(field))) return 'tooLong'
  return forms[field]?.(value) === false ? 'invalid' : null
}

export function faultOfWording(
  sealed: MinutesFacts,
  circulation: Circulation,
  { field, id }: Statement,
): Reason | null {
  const poll = field === 'wording' && sealed.polls.find((one) => one.id === id)
  const why = poll && whyFixed(sealed, poll, circulation)
  return why ? `fixed.${why}` : null
}

/** Checks a statement against what members did on their devices. */
export function faultOfEvidence(sealed: MinutesFacts, { field, id = 0, value }: Statement): Reason | null {
  if (field === 'presence') return value !== 'present' && deviceVoters(sealed).has(id) ? 'hasVoted' : null
  const isOfTime = field === 'day' || field === 'start' || field === 'end'
  if (!isOfTime || value === '' || value === heldOf(sealed)[field]) return null
  const local = atPlace(sealed)
  const votes = sealed.polls.filter((poll) => castersIn(poll).length > 0).map(({ opened }) => local(opened))
  const inAdvance = (sealed.advanceVoters ?? []).filter(({ enteredBy }) => !enteredBy)
  const isContradicted = {
    day:
      value !== (votes[0]?.slice(0, 10) ?? value) ||
      inAdvance.some(({ at }) => local(at).slice(0, 10) > value),
    start: value > (votes[0]?.slice(11, 16) ?? value),
    end: value < (votes.at(-1)?.slice(11, 16) ?? value),
  }
  return isContradicted[field] ? 'datedBack' : null
}

function faultOfTime(sealed: MinutesFacts, after: MinutesFacts, field: StatementField): Reason | null {
  const { day, start, end } = heldOf(after)
  const finished = atPlace(sealed)(sealed.finished ?? sealed.opened)
  if (field === 'day') return day > finished.slice(0, 10) ? 'future' : null
  const ranPastMidnight = day < finished.slice(0, 10) && end === heldOf(sealed).end
  return end !== '' && end < start && !ranPastMidnight ? 'endsEarly' : null
}

/** Checks a statement against the rest of the minutes, as they would be `after` the edit. */
export function faultInMinutes(after: MinutesFacts, fields: Fields, statement: Statement): Reason | null {
  const { field, value, name } = statement
  const { sealed = after, about = null } = after.restated ?? {}
  if (field === 'day' || field === 'start' || field === 'end') return faultOfTime(sealed, after, field)
  if (field === 'name' && value !== name) {
    // A candidate who was typed by hand may be a member, but not another of the candidates.
    const areRivals = (other = ''): boolean =>
      sealed.polls.some(({ answers }) => answers.includes(other) && answers.includes(name ?? ''))
    const isTaken = Array.from(fields).some(
      ([key, other]) =>
        key !== fieldName(statement) &&
        isSameName(other.name ?? '', value) &&
        other.name !== name &&
        (areRivals(other.name) || (statement.id !== undefined && other.field === 'presence')),
    )
    return isTaken ? 'otherPerson' : null
  }
  if (about === null || (field !== 'about' && field !== 'presence')) return null
  const named = presentIn(after).filter(({ isEntitled }) => isEntitled).length
  return about < named || about > sealed.entitled + (sealed.voteless ?? 0) ? 'number' : null
}
