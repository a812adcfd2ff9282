import { isDeepStrictEqual } from 'node:util'
import type { ISql } from 'postgres'
import * as v from 'valibot'
import { type Majority, MajorityChoice } from '../assembly/rules.ts'
import { type PreparedItem, storedMajority } from '../voting/item-terms.ts'
import { chosenMajority } from '../voting/usual-rules.ts'

/** The special majority that somebody has chosen for each item, or for one above it. */
export async function readPreparedMajorities(sql: ISql, meeting: number): Promise<Map<number, Majority>> {
  const [stored] = await sql<{ majorities: Record<string, Majority>; items: PreparedItem[] }[]>`
    select rules -> 'majorities' majorities,
      to_json(array(select json_build_object('id', id, 'parent', parent_id, 'kind', kind, 'title', title, 'draft', draft)
        from plenum.item where meeting_id = ${meeting})) items
    from plenum.assembly where meeting_id = ${meeting}`
  const { majorities = {}, items = [] } = stored ?? {}
  const prepared = new Map<number, Majority>()
  for (const item of items) {
    // A draft is stored unchecked.
    const read = v.safeParse(MajorityChoice, storedMajority(items, item))
    const majority = read.success && chosenMajority<Majority>(majorities, { majority: read.output })
    if (majority && !isDeepStrictEqual(majority, majorities['ordinary'])) prepared.set(item.id, majority)
  }
  return prepared
}
