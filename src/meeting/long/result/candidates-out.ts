// Who on a ballot can no longer take a seat.

import type { ISql } from 'postgres'
import { withoutDirections } from '../../../hub/text.ts'
import { readSeatChanges } from '../../incidents/store.ts'
import { passingsOn } from '../../voting/seats.ts'
import { readVote } from '../read.ts'
import { readMadeRunOffs } from '../run-offs.ts'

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
