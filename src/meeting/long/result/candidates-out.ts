// Who on a ballot can no longer take a seat.

import type { ISql } from 'postgres'
import { withoutDirections } from '../../../hub/text.ts'
import { readSeatChanges } from '../../incidents/store.ts'
import { passingsOn } from '../../voting/seats.ts'
import { hasDeparted } from '../amend.ts'
import { readVote, type Vote } from '../read.ts'
import { readMadeRunOffs } from '../run-offs.ts'

/** The candidates who have left or been erased. A typed name has no member, so it stands for those of that name on the voting list. */
export async function readDepartedNames(
  sql: ISql,
  { meeting, zone, questions }: Vote,
  item: number,
): Promise<string[]> {
  const question = questions.find((one) => one.item === item)
  const departed: string[] = []
  for (const [n, name] of question?.terms.answers.entries() ?? []) {
    const candidate = question?.candidates[n]
    const members = candidate
      ? sql`select ${candidate.user}::bigint member_id where ${candidate.user !== null}`
      : sql`select member_id from plenum.roll where meeting_id = ${meeting} and lower(name) = lower(${name})`
    const found = await sql<{ isGone: boolean | null }[]>`
      select e.member_id is null or ${hasDeparted(sql, zone)} "isGone"
      from (${members}) c left join plenum.member e using (member_id)`
    if (found.length > 0 && found.every(({ isGone }) => isGone)) departed.push(withoutDirections(name))
  }
  return departed
}

/** Those who withdrew from a run-off of this item, even one that decided nothing, or were passed over in one that is announced. */
export async function readRunOffDropouts(sql: ISql, meeting: number, item: number): Promise<string[]> {
  const names: string[] = []
  for (const runOff of await readMadeRunOffs(sql, meeting)) {
    if (runOff.id !== item) continue
    const terms = (await readVote(sql, runOff.meeting))?.questions.find((one) => one.item === item)?.terms
    const withdrawn = terms?.answers.filter((_, n) => terms.election?.withdrawn?.includes(n)) ?? []
    const changes = runOff.state === 'held' ? await readSeatChanges(sql, runOff.meeting) : []
    names.push(
      ...withdrawn.map(withoutDirections),
      ...passingsOn(item, changes).map(({ name }) => name),
      ...(await readRunOffDropouts(sql, runOff.meeting, item)),
    )
  }
  return names
}
