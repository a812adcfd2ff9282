import type { ISql } from 'postgres'
import { withoutDirections } from '../../hub/text.ts'

/** Who has agreed to stand at a meeting so far, by item. An item for which nobody has is left out. */
export async function readStandingNames(sql: ISql, meeting: number): Promise<Map<number, string[]>> {
  const rows = await sql<{ item: number; names: string[] }[]>`
    select i.id item, json_agg(one ->> 'name' order by n) names
    from plenum.item i, jsonb_array_elements(i.candidates) with ordinality listed(one, n)
    where i.meeting_id = ${meeting} and one ->> 'stands' = 'true' group by i.id`
  return new Map(rows.map(({ item, names }) => [item, names.map(withoutDirections)]))
}
