import type { ISql } from 'postgres'
import * as v from 'valibot'
import { withoutDirections } from '../../hub/text.ts'
import { byLastName } from '../model/last-name.ts'
import type { Candidate } from '../parts/agenda/data.ts'
import { maxNames } from '../voting/marks.ts'

/** A draft is checked only when its question is put, so it may hold anything. */
const Draft = v.object({
  question: v.fallback(v.pipe(v.string(), v.trim()), ''),
  answers: v.fallback(v.pipe(v.array(v.string()), v.maxLength(maxNames)), []),
  roles: v.fallback(v.nullable(v.array(v.picklist(['yes', 'no', 'abstain']))), null),
})

type Names = Readonly<{ association: string; meeting: string; takesNames: boolean }>
type StoredItem = Names & Readonly<{ title: string; draft: unknown; candidates: Candidate[] }>
export type PreparedBallot = Names & v.InferOutput<typeof Draft>

/** What an item would ask if it were put now; null if the meeting has no such item. */
export async function readPreparedBallot(
  sql: ISql,
  id: number,
  item: number,
): Promise<PreparedBallot | null> {
  const [row] = await sql<StoredItem[]>`
    select coalesce(d.association, '') association, m.name meeting, i.title,
      case when jsonb_typeof(i.draft) = 'object' and (i.kind <> 'election' or i.draft ->> 'kind' = 'election') then i.draft else '{}' end draft,
      case when i.kind = 'election' then i.candidates else '[]' end candidates, i.nominations_closed is not true "takesNames"
    from plenum.item i join membership_meeting m on m.id = i.meeting_id left join plenum.details d using (meeting_id)
    where i.meeting_id = ${id} and i.id = ${item}`
  if (!row) return null
  const { question, answers, roles } = v.parse(Draft, row.draft)
  const standing = row.candidates.flatMap(({ name, stands }) => (stands ? name : [])).sort(byLastName)
  return {
    association: row.association,
    meeting: withoutDirections(row.meeting),
    takesNames: row.takesNames,
    question: withoutDirections(question || row.title),
    answers: (standing.length > 0 ? standing : answers).filter(Boolean).map(withoutDirections),
    roles,
  }
}
