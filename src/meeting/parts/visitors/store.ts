import type { PartStore } from '../../store/part-store.ts'

export const visitorsStore: PartStore<'visitors'> = {
  stored: (sql) => sql`array(select v.name from plenum.visitor v where v.meeting_id = m.id order by v.came)`,

  async write(tx, meeting, { name, present }) {
    const { count } = present
      ? await tx`insert into plenum.visitor (meeting_id, name) values (${meeting}, ${name})`
      : await tx`delete from plenum.visitor where meeting_id = ${meeting} and name = ${name}`
    await tx`select plenum.require_rows('plenum.visitor', ${count}, 1)`
  },
}
