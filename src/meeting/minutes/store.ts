import type { PartStore } from '../store/part-store.ts'

/** Seals are written outside the room's commits (src/meeting/store/seals.ts). */
export const minutesStore: PartStore<'minutes'> = {
  stored: (sql) => sql`(
    select json_build_object('line', s.line_id, 'hash', encode(s.hash, 'hex'))
    from plenum.seal s where s.meeting_id = m.id order by s.t desc, s.line_id desc limit 1)`,
  write: () => Promise.resolve(),
}
