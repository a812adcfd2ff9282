// What outlasts the minutes of a meeting that is erased.
import type { ISql } from 'postgres'
import { readMadeRunOffs, readRunOffs } from '../long/run-offs.ts'
import { digestText } from '../parts/ballot/texts.ts'
import { readRounds } from '../store/elected.ts'
import { readStoredMinutes } from '../store/minutes.ts'
import { readSeals } from '../store/seals.ts'
import { electedOf } from './minutes/elected.ts'
import { threaded } from '../../db/threads/threaded.ts'

export async function readCheckCode(sql: ISql, meeting: number): Promise<string | null> {
  const last = (await readSeals(sql, meeting)).at(-1)
  return last ? digestText(last.hash) : null
}

/** Keeps the title, winners and ties of a run-off that is about to be erased. They go with the last round of their election. */
export const keepSettledTies = threaded(
  'keepSettledTies',
  async (tx: ISql, meeting: number): Promise<void> => {
    const rounds = await readRounds(tx, meeting)
    const others =
      await tx`select from plenum.long_vote where meeting_id = any(${rounds}::bigint[]) and meeting_id <> ${meeting}`
    if (others.count === 0) {
      await tx`delete from plenum.erased_run_off where meeting = any(${rounds}::bigint[])`
      return
    }
    const [first] = await tx<{ id: number }[]>`
    select run_off_of::int id from plenum.long_vote where meeting_id = ${meeting} and run_off_of is not null and opened_at is not null`
    const minutes = first && (await readStoredMinutes(tx, meeting))
    if (!first || !minutes) return
    const ties = await readRunOffs(tx, meeting)
    const contests = (await readMadeRunOffs(tx, first.id))
      .filter((one) => one.meeting === meeting && one.state === 'held')
      .map(({ id, answers, election }) => ({ id, answers, election, tie: ties.find((tie) => tie.id === id) }))
    // Its further rounds now follow the round before it.
    await tx`update plenum.long_vote set run_off_of = ${first.id} where run_off_of = ${meeting}`
    await tx`update plenum.erased_run_off set run_off_of = ${first.id} where run_off_of = ${meeting}`
    const winners = minutes.wrong.length === 0 ? electedOf(minutes) : []
    await tx`
    insert into plenum.erased_run_off (meeting, run_off_of, title, code, contests, winners)
    values (${meeting}, ${first.id}, ${minutes.facts.meeting.name}, ${await readCheckCode(tx, meeting)},
      ${JSON.stringify(contests)}::text::jsonb, ${JSON.stringify(winners)}::text::jsonb)`
  },
)
