import type { ISql } from 'postgres'
import { usualRules } from '../voting/usual-rules.ts'
import type { Rules } from '../assembly/rules.ts'

/** All of a meeting's rules, as the meeting door has checked them; null if it has none. */
export async function readRules(sql: ISql, meeting: number): Promise<Rules | null> {
  const [row] = await sql<{ rules: Rules }[]>`
    select rules from plenum.assembly where meeting_id = ${meeting}`
  return row?.rules ?? null
}

/** Makes a new meeting an assembly. */
export async function giveUsualRules(tx: ISql, meeting: number): Promise<void> {
  await tx`
    insert into plenum.assembly (meeting_id, rules, changed_by)
    values (${meeting}, ${JSON.stringify(usualRules satisfies Rules)}::text::jsonb, 0)`
}

/** Gives a new meeting the rules of another, without a second call and what else belonged to that day. */
export async function copyRules(tx: ISql, from: number, meeting: number): Promise<void> {
  const old = await readRules(tx, from)
  if (!old) return
  const { firstCallDate: _date, association: _association, participation: _participation, ...lasting } = old
  const rules: Rules = { ...lasting, call: 1, firstCall: null }
  await tx`update plenum.assembly set rules = ${JSON.stringify(rules)}::text::jsonb where meeting_id = ${meeting}`
}
