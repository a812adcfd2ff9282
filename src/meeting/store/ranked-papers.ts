import type { ISql } from 'postgres'
import { writeBlt } from '../../counting/blt.ts'
import type { Piles } from '../../counting/method.ts'
import { papersIn } from '../../counting/ranks.ts'
import { withoutDirections } from '../../hub/text.ts'
import { contestedSeats } from '../../counting/ranked.ts'

type Row = {
  question: string
  answers: string[]
  seats: number
  reopen: boolean | null
  withdrawn: number[] | null
  piles: Piles | null
}

/** The ballots of a meeting's ranked elections, by poll. */
export async function readPiles(sql: ISql, meeting: number): Promise<ReadonlyMap<number, Piles>> {
  const rows = await sql<{ id: number; piles: Piles }[]>`
    select id, outcome -> 'election' -> 'piles' piles from plenum.poll
    where meeting_id = ${meeting} and outcome -> 'election' ? 'piles'`
  return new Map(rows.map(({ id, piles }) => [id, piles]))
}

/** Reads the papers of a ranked election as a BLT file; null unless the meeting has counted such a poll. */
export async function readRankedPapers(
  sql: ISql,
  meeting: number,
  poll: number,
): Promise<{ blt: string } | null> {
  const [row] = await sql<Row[]>`
    select question, answers, election -> 'seats' seats, election -> 'withdrawn' withdrawn,
      election -> 'reopen' reopen, outcome -> 'election' -> 'piles' piles
    from plenum.poll where id = ${poll} and meeting_id = ${meeting}`
  if (!row?.piles) return null
  const [title, names] = [withoutDirections(row.question), row.answers.map(withoutDirections)]
  const withdrawn = row.withdrawn ?? []
  const seats = contestedSeats({
    candidates: names.length,
    seats: row.seats,
    reopen: row.reopen === true,
    withdrawn,
  })
  return { blt: writeBlt({ title, names, seats, withdrawn, ...papersIn(row.piles) }) }
}
