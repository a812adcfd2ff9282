import type { ISql, PendingQuery, Row } from 'postgres'
import { deskPasses, hasPowerEnded, chairsWithDesk } from '../../access/find-caller.ts'
import { agendaStore } from '../parts/agenda/store.ts'
import type { Agenda } from '../parts/agenda/types.ts'
import type { Details } from '../parts/details/data.ts'
import { detailsStore } from '../parts/details/store.ts'
import { guestsStore } from '../parts/guests/store.ts'
import type { Invited } from '../parts/guests/types.ts'
import { hallStore } from '../parts/hall/store.ts'
import { officeStore } from '../parts/office/store.ts'
import { entitledWithWeights } from '../parts/shares/store.ts'
import type { Mandate } from '../assembly/data.ts'
import { withoutDirections } from '../../hub/text.ts'
import type { Rules } from '../assembly/rules.ts'
import type { SiteState } from '../commands/site.ts'
import { advanceVoters } from './advance.ts'
import { mandateFrom, namedAdmins, validMandates } from './assembly.ts'
import { isProxyForbidden } from './credentials.ts'
import { hashOfKey } from './keys.ts'
import { unsaidEntries } from './link-log.ts'
import type { Entry } from '../parts/link-log/types.ts'
import { codeOf, stateOf } from './states.ts'

/**
 * SQL condition for active meetings: somebody attends, a poll is running, or it is finished but not yet
 * closed.
 */
const isLive = (sql: ISql): PendingQuery<Row[]> => sql`
  m.meetingtype = 1 and (m.state = ${codeOf('finished')}
    or exists (select from plenum.attendance t where t.meeting_id = m.id and t.left_at is null)
    or exists (select from plenum.poll o where o.meeting_id = m.id and o.ended_at is null))`

/** SQL condition that no other live node owns meeting `m`. */
const isFree = (sql: ISql, node: number | null): PendingQuery<Row[]> =>
  node === null
    ? sql``
    : sql`and not exists (select from plenum.room r
        where r.name = 'meeting.' || m.id and r.node <> ${node} and plenum.node_lives(r.node))`

/** The record's time zone. `utcOffset` is its current offset east of UTC, in seconds. */
export type Zone = { timezone: string; utcOffset: number }

/**
 * One meeting's state on the site, with its fingerprint. `site` is undefined if nothing changed, and null if
 * there is no such web meeting.
 */
export type SiteReport = { id: number; fingerprint: string; site: SiteState | undefined }

/** A meeting to poll, with its last known fingerprint or ''. */
export type Watched = Readonly<{ id: number; fingerprint: string }>

/** The result of polling the site. `live` lists active meetings that have no room yet. */
export type SiteLook = { reports: SiteReport[]; live: number[]; zone: Zone }

type SiteRow = {
  timezone: string
  utc_offset: number
  live: number[]
  id: number | null
  known: string
  fingerprint: string
  /** Set while the meeting is finished, even if nothing has changed. */
  finished_admins: number[] | null
  details: {
    name: string
    state: number
    admins: number[]
    organisers: { member: number; key: string; name: string }[]
    banned: number[]
    linkLog: Entry[] | null
    keys: {
      member: number
      key: string
      name: string
      allowRejoin: boolean
      proxyName: string | null
      isProxyForbidden: boolean
    }[]
    assembly: {
      rules: Rules
      listMark: string | null
      listDigest?: string
      mandates: Mandate[]
      agenda: Agenda | null
      details: Details | null
      guests: Invited
      admins: number[]
      advanceVoters: number[] | null
    } | null
  } | null
}

/**
 * Reads, in one query: the changes to each meeting in `watched`, the active meetings that are neither known
 * here nor owned by another node, and the session's time zone.
 */
export async function readSite(
  sql: ISql,
  watched: readonly Watched[],
  known: Readonly<{ meetings: readonly number[]; node: number | null }>,
): Promise<SiteLook> {
  const rows = await sql<SiteRow[]>`
    select current_setting('timezone') timezone, extract(timezone from now())::int utc_offset, one.live, s.*
    from (
      select coalesce(json_agg(m.id), '[]') live from membership_meeting m
      where m.id <> all (${known.meetings as number[]}::bigint[]) and ${isLive(sql)}
        ${isFree(sql, known.node)}) one
    left join (${watched.length > 0 ? news(sql, watched) : noNews(sql)}) s on true`
  const { timezone = 'UTC', utc_offset: utcOffset = 0, live = [] } = rows[0] ?? {}
  const reports: SiteReport[] = []
  for (const row of rows) {
    const assembly = row.details?.assembly
    if (row.id !== null && assembly?.listMark) assembly.listDigest = await readListDigest(sql, row.id)
    reports.push(...reportsOf(await withoutEndedPowers(sql, row)))
  }
  return { reports, live, zone: { timezone, utcOffset } }
}

/**
 * SQL for a value that changes whenever the list of meeting `m` may have, and costs far less than reading that list.
 * It has several of the last acts, as they need not commit in the order of their ids.
 */
const listMark = (sql: ISql): PendingQuery<Row[]> => sql`(
  select concat_ws(' ', count(*), sum(member_id), array(select id from plenum.activity order by id desc limit 20))
  from membership_membermeetingkey where meeting_id = m.id)`

/** `rollDigest` makes the same of a room's roll. */
async function readListDigest(sql: ISql, meeting: number): Promise<string> {
  const [{ digest }] = await sql<[{ digest: string }]>`
    select encode(sha256(convert_to(coalesce(
      string_agg(concat_ws(' ', member_id, name, is_voteless::text, trim_scale(weight)), ',' order by member_id), ''), 'UTF8')), 'hex') digest
    from (${entitledWithWeights(sql, meeting)}) people`
  return digest
}

/** A chair whose link has lost its powers may still be connected to a finished meeting, and must not reopen it. */
async function withoutEndedPowers(sql: ISql, row: SiteRow): Promise<SiteRow> {
  const { id, finished_admins } = row
  if (id === null || finished_admins === null) return row
  const powerless: number[] = []
  for (const admin of finished_admins) if (await hasPowerEnded(sql, id, admin)) powerless.push(admin)
  if (powerless.length === 0) return row
  // The site's fingerprint does not cover these powers, so the row may have come without its details.
  const [{ fingerprint, details } = row] = await sql<SiteRow[]>`${news(sql, [{ id, fingerprint: '' }])}`
  return {
    ...row,
    fingerprint: [fingerprint, ...powerless].join(),
    details: details && { ...details, admins: details.admins.filter((admin) => !powerless.includes(admin)) },
  }
}

/** An empty result for when no meeting is watched, which saves planning the full query. */
const noNews = (sql: ISql): PendingQuery<Row[]> =>
  sql`select null::bigint id, '' known, '' fingerprint, null::json finished_admins, null::json details where false`

/** SQL for each watched meeting's fingerprint, with details only if that has changed. */
function news(sql: ISql, watched: readonly Watched[]): PendingQuery<Row[]> {
  const ids = watched.map(({ id }) => id)
  const fingerprints = watched.map(({ fingerprint }) => fingerprint)
  // The subselects hide the arrays' lengths. A planner that sees one meeting finds its kept plan too dear, and plans every poll anew.
  // That plan may be from before the meeting filled, when a join of keys and attendance would read all keys for each attendee.
  // `limit 1` keeps the planner from computing the details of other meetings.
  return sql`
    select w.id, w.known, f.fingerprint, d.finished_admins, case when f.fingerprint <> w.known then d.details end details
    from unnest((select ${ids}::bigint[]), (select ${fingerprints}::text[])) w(id, known)
    left join lateral (
      select json_build_object('name', m.name, 'state', m.state,
        'admins', coalesce((select json_agg(a.member_id order by a.member_id)
          from ${chairsWithDesk(sql)} a where a.meeting_id = m.id), '[]'),
        'organisers', array(select json_build_object('member', o.member, 'key', o.key, 'name', o.name)
          from ${deskPasses(sql)} o where o.meeting = m.id order by o.member),
        'banned', coalesce((select json_agg(b.member_id order by b.member_id)
          from plenum.ban b where b.meeting_id = m.id), '[]'),
        'linkLog', case when m.state = ${codeOf('open')} then ${unsaidEntries(sql)} end,
        'keys', coalesce((select json_agg(json_build_object('member', k.member_id, 'key', ${hashOfKey(sql)}, 'name', p.fullname,
            'allowRejoin', k.allowrejoin, 'proxyName', k.proxyname, 'isProxyForbidden', ${isProxyForbidden(sql)}) order by k.member_id)
          from membership_membermeetingkey k join membership_member p on p.user_id = k.member_id
          where k.meeting_id = m.id and k.member_id = any (array(
            select member_id from plenum.attendance where meeting_id = m.id and left_at is null))), '[]'),
        'assembly', (select json_build_object('rules', y.rules, 'mandates', ${validMandates(sql)}, 'admins', ${namedAdmins(sql)},
            'details', ${detailsStore.stored(sql)}, 'guests', ${guestsStore.stored(sql)},
            'advanceVoters', case when y.roll_fixed_at is null then ${advanceVoters(sql)} end,
            'listMark', (select ${listMark(sql)} from plenum.association where y.roll_fixed_at is null),
            'office', (select ${officeStore.stored(sql)} from plenum.association where y.roll_fixed_at is null),
            'hall', (select ${hallStore.stored(sql)} from plenum.association where y.roll_fixed_at is null),
            'parties', (select array(select distinct unnest(array[principal_id, holder_id]) from plenum.mandate where meeting_id = m.id order by 1)
              from plenum.association where y.roll_fixed_at is null),
            'agenda', case when m.state = ${codeOf('pending')} then ${agendaStore.stored(sql)} end)
          from plenum.assembly y where y.meeting_id = m.id)) details,
        case when m.state = ${codeOf('finished')} then to_json(array(
          select member_id from ${chairsWithDesk(sql)} a where a.meeting_id = m.id order by 1)) end finished_admins
      from membership_meeting m where m.id = w.id and m.meetingtype = 1 limit 1) d on true
    cross join lateral (select coalesce(md5(d.details::text), 'gone') fingerprint) f`
}

/** Returns nothing for the row without a meeting, which carries only the global fields. */
function reportsOf({ id, known, fingerprint, details }: SiteRow): SiteReport[] {
  if (id === null) return []
  if (fingerprint === known) return [{ id, fingerprint, site: undefined }]
  if (!details) return [{ id, fingerprint, site: null }]
  const { name, state, admins, banned, keys, assembly, linkLog, organisers } = details
  for (const one of organisers) {
    admins.push(one.member)
    keys.push({ ...one, allowRejoin: false, proxyName: null, isProxyForbidden: false })
  }
  return [
    {
      id,
      fingerprint,
      site: {
        name: withoutDirections(name),
        state: stateOf(state),
        admins: new Set(admins),
        banned: new Set(banned),
        keys: new Map(
          keys.map(({ member, name, proxyName, isProxyForbidden, ...key }) => [
            member,
            {
              ...key,
              name: withoutDirections(name),
              proxyName: proxyName && withoutDirections(proxyName),
              ...(isProxyForbidden && { isProxyForbidden }),
            },
          ]),
        ),
        ...(linkLog?.length && { linkLog }),
        ...(assembly && { assembly: { ...assembly, mandates: assembly.mandates.map(mandateFrom) } }),
      },
    },
  ]
}
