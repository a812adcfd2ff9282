import type { ISql } from 'postgres'
import type { Rules } from '../assembly/rules.ts'
import { readRules } from '../preparation/rules.ts'
import { storeRules } from './assembly.ts'

/** Makes a new meeting one round a table. `quorum` is a number of members, or 0 for none. Null keeps what its rules have. */
export async function seatAtTable(
  tx: ISql,
  meeting: number,
  { quorum, castingVote }: Readonly<{ quorum: number | null; castingVote: boolean | null }>,
): Promise<void> {
  await tx`update plenum.details set at_table = true where meeting_id = ${meeting}`
  const rules = await readRules(tx, meeting)
  if (!rules) return
  const { at = 'vote', represented = true } = rules.quorum ?? {}
  const chosen: Rules['quorum'] = quorum ? { at, represented, persons: quorum } : null
  const { ordinary } = rules.majorities
  const majorities: Rules['majorities'] =
    ordinary && castingVote !== null
      ? { ...rules.majorities, ordinary: { ...ordinary, tie: castingVote ? 'chair' : 'fails' } }
      : rules.majorities
  await storeRules(tx, meeting, { ...rules, majorities, ...(quorum !== null && { quorum: chosen }) }, 0)
}
