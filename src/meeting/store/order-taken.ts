import type { ISql } from 'postgres'
import type { MinutesFacts, MinutesItem } from '../minutes/facts.ts'

/** Reads from the record in which order the items were first called. An item keeps its number from the opening on. */
export async function readOrderTaken(
  sql: ISql,
  meeting: number,
  items: readonly MinutesItem[],
): Promise<Pick<MinutesFacts, 'taken'>> {
  const called = await sql<{ label: string }[]>`
    select "values" ->> 'item' label from plenum.line where meeting_id = ${meeting} and code = 'itemBegun'
    group by 1 order by min(line_id)`
  const places = called
    .map(({ label }) => items.findIndex((item) => item.label === label))
    .filter((place) => place >= 0)
  const isInOrder = places.every((place, n) => place > (places[n - 1] ?? -1))
  return isInOrder ? {} : { taken: places.flatMap((place) => items[place]?.id ?? []) }
}
