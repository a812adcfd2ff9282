import * as v from 'valibot'
import { idField } from '../../model/fields.ts'
import { fault, invalid, missing } from '../../model/rejections.ts'

const poll = idField(invalid('poll'))
const notCounted = fault('notCounted')
const amount = v.pipe(v.number(notCounted), v.safeInteger(notCounted), v.minValue(0, notCounted))
const amounts = v.array(amount, invalid('totals'))
const marks = v.array(idField(invalid('vote')), invalid('vote'))

export const CheckIn = v.object({
  type: v.literal('checkin'),
  user: idField(missing('user')),
  way: v.nullable(v.picklist(['device', 'booth', 'paper'], invalid('way'))),
  wasMistake: v.exactOptional(v.boolean(invalid('wasMistake'))),
  fewAgree: v.exactOptional(v.boolean(invalid('fewAgree'))),
})

export const ByHand = v.object({
  type: v.literal('byhand'),
  poll,
  user: idField(missing('user')),
  undo: v.exactOptional(v.boolean(invalid('undo'))),
})

const NamedVote = v.object(
  { member: idField(invalid('votes')), answer: v.union([idField(invalid('vote')), marks], invalid('vote')) },
  invalid('votes'),
)

export const EnterCount = v.object({
  type: v.literal('papercount'),
  poll,
  votes: v.exactOptional(v.array(NamedVote, invalid('votes'))),
  totals: v.exactOptional(
    v.object(
      { papers: amount, tally: amounts, against: v.exactOptional(amounts), blank: v.optional(amount, 0) },
      invalid('totals'),
    ),
  ),
  rankings: v.exactOptional(v.array(marks, invalid('rankings'))),
  invalid: v.exactOptional(amount),
})

export const GoneField = v.object({
  gone: v.exactOptional(v.array(idField(invalid('gone')), invalid('gone'))),
})

export const ConfirmCount = v.object({
  type: v.literal('confirmcount'),
  poll,
  version: idField(invalid('version')),
  ...GoneField.entries,
})

export const Assent = v.object({ type: v.picklist(['adopt', 'object']), poll })

/** An usher looks for a part of a name, for the key on a card, or for all who have come `online`. */
export const DoorFields = v.object({
  search: v.optional(v.pipe(v.string(invalid('search')), v.maxLength(200, invalid('search'))), ''),
  key: v.exactOptional(v.pipe(v.string(invalid('key')), v.regex(/^[\w-]{1,200}$/, invalid('key')))),
  online: v.exactOptional(v.boolean(invalid('online'))),
})
