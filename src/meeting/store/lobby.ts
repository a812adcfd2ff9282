import { setAllowRejoin } from './credentials.ts'
import type { PartStore } from './part-store.ts'

/** Only admissions are stored. A page that waits keeps asking, so the list fills again after a restart. */
export const lobbyStore: PartStore<'lobby'> = {
  stored: (sql) => sql`'[]'::json`,
  write: (tx, meeting, { admitted }) => setAllowRejoin(tx, meeting, [admitted], true),
}
