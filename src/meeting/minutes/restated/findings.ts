// What a verifier says of the statements in minutes.

import * as v from 'valibot'
import { printable } from '../../../edge/text/printable.ts'
import type { MinutesCheck, Note } from '../facts.ts'
import { statementFields } from './statements.ts'

const id = v.exactOptional(v.pipe(v.number(), v.safeInteger()))
const text = v.exactOptional(v.string())

export const StatementFields = v.strictObject({
  field: v.picklist(statementFields),
  value: v.string(),
  id,
  name: text,
  under: id,
  user: id,
  isVoteless: v.exactOptional(v.literal(true)),
  weight: text,
  was: text,
  isAfterSending: v.exactOptional(v.literal(true)),
})

/** A line for each statement, even if a later one has replaced it. */
export const tellStatements = (notes: readonly Note[]): MinutesCheck[] =>
  notes.flatMap(({ name: by, restated = [] }) =>
    restated.map(({ field, id: number, name, was, value }) => {
      const subject = [field, number, name && printable(name), was && printable(was)]
        .filter(Boolean)
        .join(' ')
      return {
        check: 'restated',
        ok: null,
        text: `Restated by ${printable(by)}, and not proven: ${subject} is ${printable(value)}`,
      }
    }),
  )
