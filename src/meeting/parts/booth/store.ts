import type { PartStore } from '../../store/part-store.ts'

export const boothStore: PartStore<'booth'> = {
  stored: (sql) => sql`(
    select json_build_object('key', (select b.key_hash from plenum.booth b where b.meeting_id = m.id),
      'at', min(v.member_id) filter (where not v.closed),
      'visited', coalesce(json_agg(v.member_id order by v.id), '[]'))
    from plenum.poll o join plenum.booth_visit v on v.poll_id = o.id
    where o.meeting_id = m.id and o.ended_at is null)`,

  async write(tx, meeting, write) {
    if ('key' in write) {
      const { count } = await tx`
        insert into plenum.booth (meeting_id, key_hash) values (${meeting}, ${write.key})
        on conflict (meeting_id) do update set key_hash = excluded.key_hash`
      await tx`select plenum.require_rows('plenum.booth', ${count}, 1)`
      return
    }
    const { count } =
      'closed' in write
        ? await tx`update plenum.booth_visit set closed = true where poll_id = ${write.closed} and not closed`
        : await tx`
            insert into plenum.booth_visit (meeting_id, poll_id, member_id, opened_by)
            values (${meeting}, ${write.poll}, ${write.member}, ${write.by})`
    await tx`select plenum.require_rows('plenum.booth_visit', ${count}, 1)`
  },
}
