// Attendance cancels a vote in advance, and an officer can record it falsely. Only the member knows, so they are told.
import type { ISql } from 'postgres'
import { askForMail } from '../../secretariat/post.ts'
import { readIncidents } from '../incidents/store.ts'
import type { MemberId } from '../model/member.ts'

/** `given` have answered its item in advance. `advance` says whose answers it has counted, and whose had lapsed. */
type CountedPoll = Readonly<{
  number: number
  given: MemberId[]
  advance: { voters: MemberId[]; lapsed: MemberId[] } | null
}>

/** Call it when a meeting is finished, so that a member gets one mail for all questions. */
export async function tellOfCancelledAdvance(tx: ISql, meeting: number): Promise<void> {
  const polls = await tx<CountedPoll[]>`
    select o.number, o.advance, json_agg(w.member_id) given
    from plenum.poll o join plenum.written_vote w using (meeting_id, item_id)
    where meeting_id = ${meeting} and o.outcome is not null and o.annulled is null
      and w.version is not null and w.fate is distinct from 'lapsed' group by o.id`
  if (polls.length === 0) return
  const leftOut = await readIncidents(tx, meeting, 'advanceLeftOut')
  const cancelled = polls.flatMap(({ number, given, advance }) => {
    const told = leftOut.filter((one) => one.number === number).flatMap(({ members }) => members)
    const explained = new Set([...told, ...(advance?.voters ?? []), ...(advance?.lapsed ?? [])])
    return given.filter((member) => !explained.has(member))
  })
  if (cancelled.length > 0)
    await askForMail(tx, meeting, [...new Set(cancelled)], {
      kind: 'memo',
      item: 'cancelled advance',
      text: 'advanceCancelled',
      values: {},
    })
}
