// A motion's background and present wording are frozen by the first vote in advance. Before the opening, only the database knows of those votes.

import type { ISql } from 'postgres'
import { directionMarks } from '../../../hub/text.ts'

export class BackgroundFrozen extends Error {}

/** Throws if storing these items would change either for a motion on which a vote in advance stands. */
export async function guardBackgrounds(
  tx: ISql,
  meeting: number,
  items: readonly { id: number; background?: string; presentWording?: string }[],
): Promise<void> {
  const given = items.flatMap(({ id, background, presentWording: wording }) =>
    (background ?? wording) === undefined ? [] : { id, background, wording },
  )
  if (given.length === 0) return
  const frozen = await tx`
    select from jsonb_to_recordset(${JSON.stringify(given)}::text::jsonb) given(id integer, background text, wording text)
      join plenum.item i on i.meeting_id = ${meeting} and i.id = given.id
    where (given.background <> regexp_replace(coalesce(i.background, ''), ${directionMarks}, '', 'g')
      or given.wording <> coalesce(i.present_wording, '')) and exists (select from plenum.written_vote
      where meeting_id = i.meeting_id and item_id = i.id and version is not null and fate is distinct from 'lapsed')`
  if (frozen.count > 0) throw new BackgroundFrozen('members have voted in advance on this background')
}
