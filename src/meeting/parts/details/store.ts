import { invitedBoard } from '../../preparation/groups.ts'
import type { ISql, PendingQuery, Row } from 'postgres'
import { readConvening } from '../../preparation/convening.ts'
import type { PartStore } from '../../store/part-store.ts'
import type { Convened } from './data.ts'

/** Keeps the facts of the invitation as they are now, without names. They change when a member is erased. */
async function writeStatement(tx: ISql, meeting: number, statement: Convened): Promise<void> {
  const {
    ways = [],
    members = 0,
    unreached = 0,
    late = 0,
    outdated = 0,
    noticeDays = null,
  } = (await readConvening(tx, meeting)) ?? {}
  const sent = { ways, members, unreached, late, outdated, noticeDays }
  const convened: Convened = { ...statement, ...(ways.length > 0 && { sent }) }
  const { count } = await tx`
    update plenum.details set convened = ${JSON.stringify(convened)}::text::jsonb where meeting_id = ${meeting}`
  await tx`select plenum.require_rows('plenum.details', ${count}, 1)`
}

const todayThere = (sql: ISql): PendingQuery<Row[]> =>
  sql`(now() at time zone coalesce(plenum.known_zone(d.timezone), current_setting('timezone')))::date`

export const detailsStore: PartStore<'details'> = {
  stored: (sql) => sql`(
    select jsonb_build_object('association', d.association, 'kind', d.kind, 'place', d.place, 'timezone', d.timezone,
      'call', d.call_url, 'begins', round(extract(epoch from m.dateandtime) * 1000))
      || jsonb_strip_nulls(jsonb_build_object('register', nullif(d.register, ''), 'convened', d.convened - 'name' - 'sent',
        'isAtTable', nullif(d.at_table, false), 'typedUpBy', d.typed_up_by,
        'isPast', (select true from plenum.association where plenum.meeting_day(m.id) < ${todayThere(sql)})))
      || coalesce((select jsonb_build_object('papers', jsonb_agg(jsonb_build_object('id', f.id, 'item', f.item_id, 'name', f.name)
        order by f.id)) from plenum.attachment f where f.meeting_id = m.id and not f.is_filed_later having count(*) > 0), '{}')
      || jsonb_strip_nulls(jsonb_build_object('board', ${invitedBoard(sql)}))
      || coalesce((select jsonb_build_object('motions', jsonb_build_object('lastDay', last_day,
          'isOver', last_day < ${todayThere(sql)}))
        from (select plenum.meeting_day(m.id) - (a.rules ->> 'motionDays')::int last_day from plenum.assembly a
          where a.meeting_id = m.id and a.rules -> 'motionDays' is not null) due), '{}')
      || case when d.unseen = '{}' then '{}' else jsonb_build_object('unseen', d.unseen) end
    from plenum.details d where d.meeting_id = m.id)`,

  // Only the given fields are written, because somebody else may just have changed the others.
  async write(tx, meeting, given) {
    await tx`insert into plenum.details (meeting_id) values (${meeting}) on conflict do nothing`
    if ('convened' in given) return await writeStatement(tx, meeting, { ...given.convened, name: given.by })
    const {
      association = null,
      register = null,
      kind = null,
      place = null,
      timezone = null,
      call = null,
      seen = null,
      typedUpBy = null,
    } = given
    const { count } = await tx`
      update plenum.details set association = coalesce(${association}, association), kind = coalesce(${kind}, kind),
        place = coalesce(${place}, place), timezone = coalesce(${timezone}, timezone), call_url = coalesce(${call}, call_url),
        register = coalesce(${register}, register), unseen = array_remove(unseen, ${seen}::text),
        typed_up_by = coalesce(${typedUpBy}, typed_up_by)
      where meeting_id = ${meeting}`
    await tx`select plenum.require_rows('plenum.details', ${count}, 1)`
  },
}
