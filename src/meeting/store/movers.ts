import type { ISql } from 'postgres'
import { withoutDirections } from '../../hub/text.ts'

type Movers = { item: number; mover: string; seconder: string }

/** Who has moved and seconded each motion that names one of them. */
export async function readMovers(sql: ISql, meeting: number): Promise<Movers[]> {
  const rows = await sql<Movers[]>`
    select id item, mover, coalesce(seconder, '') seconder from plenum.item
    where meeting_id = ${meeting} and kind = 'motion' and (mover <> '' or seconder <> '')`
  return rows.map(({ item, mover, seconder }) => ({
    item,
    mover: withoutDirections(mover),
    seconder: withoutDirections(seconder),
  }))
}
