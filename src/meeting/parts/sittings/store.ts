import type { ISql, PendingQuery, Row } from 'postgres'
import type { PartStore } from '../../store/part-store.ts'
import type { SittingsTypes } from './types.ts'

function statementFor(tx: ISql, meeting: number, write: SittingsTypes['write']): PendingQuery<Row[]> {
  switch (write.type) {
    case 'adjourned':
      return tx`insert into plenum.adjournment (meeting_id, adjourned_at) values (${meeting}, now())`
    case 'resumed':
      return tx`update plenum.adjournment set resumed_at = now() where meeting_id = ${meeting} and resumed_at is null`
    case 'attended':
      return tx`
        update plenum.adjournment set attendance = ${JSON.stringify(write.attendance)}::text::jsonb
        where meeting_id = ${meeting}
          and adjourned_at = (select max(adjourned_at) from plenum.adjournment where meeting_id = ${meeting})`
  }
}

export const sittingsStore: PartStore<'sittings'> = {
  stored: (sql) => sql`(
    select json_build_object('adjournments', count(*),
      'attendance', (array_agg(j.attendance order by j.adjourned_at desc))[1],
      'adjournedAgoMs', extract(epoch from now() - max(j.adjourned_at) filter (where j.resumed_at is null)) * 1000)
    from plenum.adjournment j where j.meeting_id = m.id)`,

  async write(tx, meeting, write) {
    const { count } = await statementFor(tx, meeting, write)
    await tx`select plenum.require_rows('plenum.adjournment', ${count}, 1)`
  },
}
