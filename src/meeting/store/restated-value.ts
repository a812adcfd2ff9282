import type { ISql } from 'postgres'
import { type Statement, type Subject, valueIn } from '../minutes/restated/statements.ts'
import { statementsOf } from './restated-tasks.ts'

/** The last that a write-up has said of one subject, for those who do not need the whole minutes. */
export async function readRestatedValue(
  sql: ISql,
  meeting: number,
  subject: Subject,
): Promise<string | undefined> {
  const [found] = await sql<{ statements: Statement[] }[]>`
    select ${statementsOf(sql)} statements from membership_meeting m where m.id = ${meeting}`
  return valueIn(found?.statements.toReversed() ?? [], subject.field, subject.id)
}
