// Adds to the refusal of a field what that field takes.

import type * as v from 'valibot'
import { Refusal, UnknownField } from '../../refusal.ts'

/** The field that helps with a refusal which names none. */
const fieldsByCode: ReadonlyMap<string, string> = new Map([
  ['invalidMajority', 'majority'],
  ['invalidAnswer', 'answers'],
  ['secretFewVoters', 'terms.leastBallots'],
  ['noGroup', 'group'],
  ['noMailServer', 'sendsMail'],
])

/** Runs `work`, which checks something against `fields`. */
export async function explaining<Result>(
  fields: v.GenericSchema,
  work: () => Result | Promise<Result>,
): Promise<Result> {
  try {
    return await work()
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    const { status, code, message, values } = error
    const field = ['invalid', 'missing'].includes(code) ? values['field'] : fieldsByCode.get(code)
    if (typeof field !== 'string') throw error
    const { expectationOf, jsonSchemaOf, knownBeside } = await import('./expectation.ts')
    const { fieldNotes } = await import('./notes.ts')
    const schema = jsonSchemaOf(fields, fieldNotes)
    // The checks of a vote's plan name a question's field or a term without its path.
    const paths = 'place' in values ? [`questions.0.${field}`, field] : [field, `terms.${field}`]
    const expected =
      error instanceof UnknownField
        ? knownBeside(schema, field)
        : paths.map((path) => expectationOf(schema, path)).find(Boolean)
    throw expected
      ? new Refusal(
          status,
          code,
          `${message}${fieldsByCode.has(code) ? `: see ${field}` : ''}. ${expected}`,
          values,
        )
      : error
  }
}
