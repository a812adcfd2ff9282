import type { ISql } from 'postgres'
import type { Rules } from '../assembly/rules.ts'
import { readRules } from '../preparation/rules.ts'
import { storeRules } from './assembly.ts'

/** Makes a new meeting one round a table. `quorum` is a number of members, 0 for none, or null to keep that of its rules. */
export async function seatAtTable(tx: ISql, meeting: number, quorum: number | null): Promise<void> {
  await tx`update plenum.details set at_table = true where meeting_id = ${meeting}`
  const rules = await readRules(tx, meeting)
  if (!rules) return
  const { at = 'vote', represented = true } = rules.quorum ?? {}
  const chosen: Rules['quorum'] = quorum ? { at, represented, persons: quorum } : null
  await storeRules(tx, meeting, quorum === null ? rules : { ...rules, quorum: chosen }, 0)
}
