import type { PartStore } from '../../store/part-store.ts'
import { storedLack } from '../agenda/store.ts'

export const declaredStore: PartStore<'declared'> = {
  stored: (sql) => sql`coalesce((
    select json_agg(json_build_object('item', q.item_id, 'items', q.items, 'question', q.question, 'answers', q.answers, 'kind', q.kind,
      'repeats', q.repeats, 'text', q.text, 'wordings', q.wordings, 'bloc', q.bloc, 'manner', q.manner, 'declared', q.declared,
      'poll', q.id, 'purpose', q.purpose, 'hasQuorum', ${storedLack(sql)} is null,
      'counted', case when q.outcome is not null then json_build_object('carried', q.outcome -> 'carried',
        'winner', q.outcome -> 'winner', 'elected', q.outcome #> '{election,elected}', 'lacks', ${storedLack(sql)}) end,
      'isMistyped', q.annulled ->> 'isMistyped' is not null,
      'openTo', case when q.declared is not null and q.demands_closed_at is null then json_build_object(
        'barred', array(select e.member_id from plenum.elector e where e.poll_id = q.id and e.barred order by 1),
        'only', q.census #> '{class,members}') end,
      'demands', array(select json_build_object('member', d.member_id, 'name', d.name)
        from plenum.count_demand d where d.poll_id = q.id order by d.id)) order by q.id)
    from plenum.poll q where q.meeting_id = m.id and q.number is not null and q.ended_at is not null), '[]')`,

  async write(tx, meeting, change) {
    const { count } =
      change.type === 'demandsClosed'
        ? await tx`
          update plenum.poll set demands_closed_at = now()
          where meeting_id = ${meeting} and declared is not null and demands_closed_at is null
            and id <> all(${change.except as number[]}::bigint[])`
        : await tx`
          insert into plenum.count_demand (meeting_id, poll_id, member_id, name, recorded_by)
          values (${meeting}, ${change.poll}, ${change.member}, ${change.name}, ${change.recordedBy})`
    if (change.type === 'countDemanded')
      await tx`select plenum.require_rows('plenum.count_demand', ${count}, 1)`
  },
}
