import type { PartStore } from '../../store/part-store.ts'

export const officeStore: PartStore<'office'> = {
  stored: (sql) => sql`coalesce((
    select json_agg(json_strip_nulls(json_build_object('user', f.member_id, 'name', f.name, 'role', f.role, 'replaced', f.replaced))
      order by f.from_at, f.member_id)
    from plenum.office f where f.meeting_id = m.id and f.to_at is null), '[]')`,

  async write(tx, meeting, changes) {
    for (const { user, name, role, appointed, by, replaced } of changes) {
      const rows = appointed
        ? await tx`
          insert into plenum.office (meeting_id, member_id, name, role, appointed_by, replaced)
          values (${meeting}, ${user}, ${name}, ${role}, ${by}, ${replaced ? JSON.stringify(replaced) : null}::text::jsonb)
          on conflict (meeting_id, member_id, role) where to_at is null do update set replaced = excluded.replaced returning member_id`
        : await tx`
          update plenum.office set to_at = now()
          where meeting_id = ${meeting} and member_id = ${user} and role = ${role} and to_at is null returning member_id`
      await tx`select plenum.require_rows('plenum.office', ${rows.length}, 1)`
    }
  },
}
