// A motion's background is frozen by the first vote in advance. Before the opening, only the database knows of those votes.

import type { ISql } from 'postgres'

export class BackgroundFrozen extends Error {}

/** Throws if storing these items would change a background on which a vote in advance stands. */
export async function guardBackgrounds(
  tx: ISql,
  meeting: number,
  items: readonly { id: number; background?: string }[],
): Promise<void> {
  const given = items.flatMap(({ id, background }) => (background === undefined ? [] : { id, background }))
  if (given.length === 0) return
  const frozen = await tx`
    select from jsonb_to_recordset(${JSON.stringify(given)}::text::jsonb) given(id integer, background text)
      join plenum.item i on i.meeting_id = ${meeting} and i.id = given.id
    where given.background <> coalesce(i.background, '') and exists (select from plenum.written_vote
      where meeting_id = i.meeting_id and item_id = i.id and version is not null and fate is distinct from 'lapsed')`
  if (frozen.count > 0) throw new BackgroundFrozen('members have voted in advance on this background')
}
