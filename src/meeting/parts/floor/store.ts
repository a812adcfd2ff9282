import type { ISql, Row, RowList } from 'postgres'
import type { PartStore } from '../../store/part-store.ts'
import { isInHall, type WaitingRequest } from './data.ts'

const fields = (sql: ISql) =>
  sql`'number', r.number, 'user', r.member_id, 'name', coalesce(p.fullname, g.name), 'kind', r.kind, 'note', r.note`

/** The tables of the floor (see schema.ts). */
export const floorStore: PartStore<'floor'> = {
  stored: (sql) => sql`(
    select json_build_object(
      'last', coalesce(max(r.number), 0),
      'requests', coalesce(json_agg(json_strip_nulls(json_build_object(${fields(sql)}, 'debate', r.item_id)) order by r.number)
        filter (where r.called_at is null and r.ended_at is null), '[]'),
      'speech', (json_agg(json_build_object('request', json_build_object(${fields(sql)}),
          'leftMs', r.left_ms - coalesce(extract(epoch from now() - r.running_since) * 1000, 0),
          'isPaused', r.running_since is null))
        filter (where r.called_at is not null and r.ended_at is null)) -> 0,
      'turns', coalesce((select json_agg(json_build_array(t.member_id, t.item_id, t.count)) from (
        select s.member_id, s.item_id, count(*) from plenum.request s
        where s.meeting_id = m.id and s.called_at is not null and s.kind <> 'order'
        group by s.member_id, s.item_id) t), '[]'),
      'guests', coalesce(jsonb_agg(distinct jsonb_build_array(g.name, g.member_id)) filter (where g.name is not null), '[]'),
      'isOpen', coalesce((select f.open from plenum.floor f where f.meeting_id = m.id), true),
      'seconds', (select f.seconds from plenum.floor f where f.meeting_id = m.id),
      'hands', (select json_build_object('question', f.question, 'shown', coalesce((
          select json_agg(json_build_array(h.member_id, h.yes)) from plenum.hand h where h.meeting_id = m.id), '[]'))
        from plenum.floor f where f.meeting_id = m.id and f.question is not null))
    from plenum.request r left join membership_member p on p.user_id = r.member_id
      left join plenum.guest g on g.meeting_id = r.meeting_id and g.member_id = r.member_id and g.member_id < 0
    where r.meeting_id = m.id and coalesce(p.fullname, g.name) is not null)`,

  async write(tx, meeting, { requests = [], ended, called, time, isOpen, seconds, question, hand }) {
    const changed = async (table: string, rows: RowList<Row[]>, expected = 1): Promise<void> => {
      await tx`select plenum.require_rows(${table}::text, ${rows.count}::bigint, ${expected}::bigint)`
    }
    const insert = ({ number, user, kind, note, debate }: WaitingRequest) => tx`
      insert into plenum.request (meeting_id, number, member_id, kind, note, item_id)
      values (${meeting}, ${number}, ${user}, ${kind}, ${note}, ${debate ?? null})
      on conflict (meeting_id, number) do nothing`
    for (const request of requests) await changed('plenum.request', await insert(request))
    for (const { user, name } of requests.filter((one) => isInHall(one.user)))
      await tx`
        insert into plenum.guest (meeting_id, member_id, name) values (${meeting}, ${user}, ${name})
        on conflict do nothing`
    // End the old speech first, because there can be only one speaker.
    if (ended)
      await changed(
        'plenum.request',
        await tx`
          update plenum.request set ended_at = now(), ended_by = ${ended.by}
          where meeting_id = ${meeting} and number = any(${ended.requests}::int[]) and ended_at is null`,
        ended.requests.length,
      )
    if (called) {
      // Chairs can also call members who have not asked to speak.
      await insert(called.request)
      await changed(
        'plenum.request',
        await tx`
          update plenum.request set called_at = now(), item_id = ${called.item}, left_ms = ${called.leftMs}, running_since = now()
          where meeting_id = ${meeting} and number = ${called.request.number}`,
      )
    }
    if (time)
      await changed(
        'plenum.request',
        await tx`
          update plenum.request set left_ms = ${time.leftMs}, running_since = case when ${!time.isPaused} then now() end
          where meeting_id = ${meeting} and number = ${time.request}`,
      )
    if (isOpen !== undefined)
      await changed(
        'plenum.floor',
        await tx`
          insert into plenum.floor (meeting_id, open) values (${meeting}, ${isOpen})
          on conflict (meeting_id) do update set open = excluded.open`,
      )
    if (seconds !== undefined)
      await changed(
        'plenum.floor',
        await tx`
          insert into plenum.floor (meeting_id, seconds) values (${meeting}, ${seconds})
          on conflict (meeting_id) do update set seconds = excluded.seconds`,
      )
    if (question !== undefined) {
      await tx`delete from plenum.hand where meeting_id = ${meeting}`
      await changed(
        'plenum.floor',
        await tx`
          insert into plenum.floor (meeting_id, question) values (${meeting}, ${question})
          on conflict (meeting_id) do update set question = excluded.question`,
      )
    }
    if (hand)
      await changed(
        'plenum.hand',
        await tx`
          insert into plenum.hand (meeting_id, member_id, yes) values (${meeting}, ${hand.user}, ${hand.isYes})
          on conflict (meeting_id, member_id) do update set yes = excluded.yes`,
      )
  },
}
