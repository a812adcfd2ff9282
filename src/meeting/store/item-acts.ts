import type { ISql } from 'postgres'
import type { MinutesItem, TimedItemAct } from '../minutes/facts.ts'
import { isAmendment, subItemsOf } from '../parts/agenda/tree.ts'
import { moment } from './record.ts'

/** Leaves out what is the usual course, or is sealed as the item's `moved` text. */
function actsToSeal(
  item: MinutesItem,
  acts: readonly TimedItemAct[],
  items: readonly MinutesItem[],
): TimedItemAct[] {
  if (isAmendment(item)) return []
  const isLate = acts.some(({ type }) => type === 'added')
  return acts.filter((act) => {
    if (act.type !== 'reworded') return true
    // Clauses are compared with the announced text, even if that was empty.
    const textMatters = act.text !== '' || subItemsOf(items, item.id).length > 0
    return !isLate && (act.title !== item.title || (textMatters && act.text !== (item.moved ?? item.text)))
  })
}

/** The items with their acts, oldest first. */
export async function withItemActs(
  sql: ISql,
  meeting: number,
  items: readonly MinutesItem[],
): Promise<MinutesItem[]> {
  const rows = await sql<{ item: number; acts: TimedItemAct[] }[]>`
    select item_id item, jsonb_agg(act || jsonb_build_object('at', ${moment(sql, 'acted_at')}) order by id) acts
    from plenum.item_act where meeting_id = ${meeting} and not act ? 'number' group by item_id`
  return items.map((item) => {
    const acts = actsToSeal(item, rows.find((row) => row.item === item.id)?.acts ?? [], items)
    return acts.length > 0 ? { ...item, acts } : item
  })
}
