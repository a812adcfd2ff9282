import type { ISql } from 'postgres'
import type { Wording } from '../hub/wording.ts'

/** An organiser types these words, or the desk takes them from a pasted invitation. */
export async function storeWording(
  sql: ISql,
  meeting: number,
  { opening, closing, signature }: Wording,
): Promise<void> {
  await sql`
    insert into plenum.wording (meeting_id, opening, closing, signature) values (${meeting}, ${opening}, ${closing}, ${signature})
    on conflict (meeting_id) do update
      set opening = excluded.opening, closing = excluded.closing, signature = excluded.signature`
}
