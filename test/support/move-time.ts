import type { Sql } from 'postgres'
import { holdMeetingWrites } from '../../src/meeting/preparation/meeting-tables.ts'

/**
 * Returns a tag that runs a statement under the meeting's lock. Use it to change a meeting's times while a server runs:
 * the server may be in the middle of a step that depends on them, or take the same rows in another order.
 */
export function moveTime(sql: Sql, meeting: number) {
  return async (statement: TemplateStringsArray, ...values: (string | number)[]): Promise<void> => {
    await sql.begin(async (tx) => {
      await holdMeetingWrites(tx, meeting)
      await tx(statement, ...values)
    })
  }
}
