import type { ISql, PendingQuery, Row } from 'postgres'
import type { PartStore } from '../../store/part-store.ts'
import type { SittingsTypes } from './types.ts'

/** SQL for the time of the last business in assembly `y`. */
const activeAt = (sql: ISql): PendingQuery<Row[]> => sql`greatest(y.roll_fixed_at, y.stayed_at,
  (select max(greatest(started_at, ended_at)) from plenum.item where meeting_id = y.meeting_id),
  (select max(called_at) from plenum.request where meeting_id = y.meeting_id),
  (select max(greatest(opened_at, ended_at)) from plenum.poll where meeting_id = y.meeting_id),
  (select max(resumed_at) from plenum.adjournment where meeting_id = y.meeting_id),
  (select min(came) from plenum.check_in where meeting_id = y.meeting_id and came > y.silence_noted_at))`

function statementFor(tx: ISql, meeting: number, write: SittingsTypes['write']): PendingQuery<Row[]> {
  switch (write.type) {
    case 'adjourned': {
      const { by = null, minutes = null } = write.stated ?? {}
      // The select still sees the time that the update clears.
      return tx`
        with cleared as (
          update plenum.assembly set silent_since = null, silence_noted_at = null where meeting_id = ${meeting})
        insert into plenum.adjournment (meeting_id, adjourned_at, stated_by)
        select meeting_id, least(silent_since + ${minutes}::int * interval '1 minute', now()), ${by}::text
        from plenum.assembly where meeting_id = ${meeting}`
    }
    case 'resumed':
      return tx`update plenum.adjournment set resumed_at = now() where meeting_id = ${meeting} and resumed_at is null`
    case 'attended':
      return tx`
        update plenum.adjournment set attendance = ${JSON.stringify(write.attendance)}::text::jsonb
        where meeting_id = ${meeting}
          and adjourned_at = (select max(adjourned_at) from plenum.adjournment where meeting_id = ${meeting})`
    case 'fellSilent':
      return tx`
        update plenum.assembly y set silent_since = coalesce(silent_since, ${activeAt(tx)}), silence_noted_at = now()
        where meeting_id = ${meeting}`
    case 'stayed':
      return tx`
        update plenum.assembly set silent_since = null, silence_noted_at = null, stayed_at = now() where meeting_id = ${meeting}`
  }
}

export const sittingsStore: PartStore<'sittings'> = {
  stored: (sql) => sql`(
    select json_build_object('adjournments', j.adjournments, 'attendance', j.attendance,
      'doubted', array(select member_id from plenum.check_in
        where meeting_id = m.id and went is null and came < y.silence_noted_at order by member_id),
      'arrived', '[]'::json,
      'checkedInAgoMs', array(select json_build_array(member_id, extract(epoch from now() - came) * 1000) from plenum.check_in
        where meeting_id = m.id and went is null and j.adjourned_at is not null order by came, member_id),
      'adjournedAgoMs', extract(epoch from now() - j.adjourned_at) * 1000,
      'activeAgoMs', case when active_at > coalesce(y.silence_noted_at, '-infinity') then extract(epoch from now() - active_at) * 1000 end,
      'silentAgoMs', extract(epoch from now() - y.silent_since) * 1000)
    from plenum.assembly y, lateral (select ${activeAt(sql)} active_at) business,
      (select count(*) adjournments, (array_agg(attendance order by adjourned_at desc))[1] attendance,
        max(adjourned_at) filter (where resumed_at is null) adjourned_at
      from plenum.adjournment where meeting_id = m.id) j
    where y.meeting_id = m.id)`,

  async write(tx, meeting, write) {
    const { count } = await statementFor(tx, meeting, write)
    await tx`select plenum.require_rows('plenum.adjournment', ${count}, 1)`
  },
}
