import type { TransactionSql } from 'postgres'
import { withoutDirections } from '../../hub/text.ts'
import { giveSpare } from './secret/setup.ts'
import { systemLine } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import { entitledWithWeights } from '../parts/shares/store.ts'
import { addition } from './phases.ts'
import { writeChange } from './lines.ts'
import { findElector, type Vote } from './read.ts'
import { takeStep } from './steps.ts'

/** `id` is 0 for an organiser. */
export type Officer = Readonly<{ id: MemberId; name: string }>

/** Adds somebody who has a link and the right to vote, and was not on the list at the opening. */
export async function addElector(
  tx: TransactionSql,
  vote: Vote,
  { member, reason }: { member: MemberId; reason: string },
  by: Officer,
): Promise<void> {
  const { meeting } = vote
  const [known] = await tx<{ name: string; weight: string }[]>`
    select name, trim_scale(weight)::text weight from (${entitledWithWeights(tx, meeting)}) e
    where member_id = ${member} and not is_voteless`
  const name = known ? withoutDirections(known.name) : null
  const isListed = (await findElector(tx, vote, member)) !== null
  const step = addition(vote, { member, name, isListed, reason }, by.name)
  if (!step || !known || name === null) return
  await writeChange(tx, meeting, {
    lines: [systemLine('enrolled', { by: by.name, name, reason })],
    assembly: { roll: { member, name, entitled: true, reason, by: by.id, weight: known.weight } },
  })
  await takeStep(tx, vote, step)
  if (vote.terms.names === 'secret' && member !== vote.chair)
    await giveSpare(tx, meeting, { id: member, name, weight: known.weight })
}
