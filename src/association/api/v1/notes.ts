// What the schemas of requests check with functions, which JSON Schema cannot read.

import type { JsonSchema } from '@valibot/to-json-schema'
import * as v from 'valibot'
import { groupLimits } from '../../../secretariat/group-data.ts'
import { maxSearch } from '../../data.ts'
import { describeField, editedFields, type MemberField } from '../../list/member-fields.ts'
import { earliestBirth } from '../../list/read-day.ts'
import { maxTitle } from '../../meetings.ts'
import { type FieldNotes, jsonSchemaOf } from './expectation.ts'

const notesByKind: Partial<Record<MemberField['kind'], JsonSchema>> = {
  email: { format: 'idn-email', description: 'One address, such as "ada@example.org". Send null for none.' },
  account: { description: 'A user name or an id. An id is a string too, such as "583231".' },
  day: { format: 'date', description: 'A day such as "2027-03-15".' },
  birthday: { format: 'date', description: `A day from "${earliestBirth}" until today.` },
  weight: {
    pattern: String.raw`^(0|[1-9]\d{0,11})(\.\d{0,5}[1-9])?$`,
    description: 'A decimal such as "2.5", with at most six places and no trailing zeros.',
  },
}

const upTo = (most: number): JsonSchema => jsonSchemaOf(v.pipe(v.string(), v.maxLength(most)))
const filledUpTo = (most: number): JsonSchema => ({ ...upTo(most), minLength: 1 })

const noteOf = (field: MemberField): JsonSchema => ({
  ...('limit' in field && filledUpTo(field.limit)),
  ...notesByKind[field.kind],
})

const time = 'A time with seconds and an offset, such as "2027-03-15T18:00:00+01:00".'
const majority =
  'The name of one of the rules’ majorities, or its terms. `need` is a fraction such as [2, 3].'

export const fieldNotes: FieldNotes = {
  limit: { description: 'From 1 to 100.' },
  cursor: { description: 'The `next` of the page before.' },
  search: upTo(maxSearch),
  ...Object.fromEntries(editedFields.map((name) => [`members.0.${name}`, noteOf(describeField(name))])),
  'members.0.groups.0': { ...filledUpTo(groupLimits.name), description: 'The name of one group.' },
  title: filledUpTo(maxTitle),
  opens: { description: `${time} By default it opens at once.` },
  until: { description: time },
  nominationsUntil: { description: `${time} It needs an election without \`answers\`.` },
  'questions.0.question': { minLength: 1 },
  'questions.0.answers': {
    description: 'The answers of a choice, or the candidates: different strings, none empty.',
  },
  'questions.0.majority': { description: majority },
  'terms.majority': { description: majority },
  'terms.names': {
    description: 'With "shown", the default without a preset, the minutes say by name who voted how.',
  },
  'terms.endsWhenDecided': { description: 'It needs `isFinal`, and no `holdDays`.' },
  'terms.holdDays': { description: 'It cannot go with `endsWhenDecided`.' },
  'terms.endsWhenAllVoted': {
    description: 'It needs `isFinal`, no `endsWhenDecided`, and a vote that is not secret.',
  },
  'terms.byPost': { description: 'It needs `names` to be "secret".' },
  'terms.leastBallots': { description: 'It needs `names` to be "secret", and at least as many voters.' },
  'terms.sharesMayTell': { description: 'It needs `names` to be "totals".' },
  'terms.showsTotals': { description: 'It needs `names` to be "shown".' },
  'terms.paperDays': { description: 'It needs a vote that is not secret.' },
}
