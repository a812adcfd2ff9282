// Finds what meetings have left open. Nothing is ticked off in an earlier meeting: the last one that had a matter decides.

import type { ISql, PendingQuery, Row, TransactionSql } from 'postgres'
import { groupOfMeeting } from '../../access/group-scope.ts'
import { shortened } from '../../edge/text/shortened.ts'
import { maxTitle } from '../parts/agenda/invitation/items.ts'
import { isRejection, type Rejection } from '../../hub/rejection.ts'
import type { Statement } from '../minutes/restated/statements.ts'
import { agenda as agendaPart } from '../parts/agenda/agenda.ts'
import { difference, lastBusinessOf, nextItemId } from '../parts/agenda/items.ts'
import { isStillOpen, keptOpenAs, type OpenReason } from '../parts/agenda/still-open.ts'
import { agendaStore } from '../parts/agenda/store.ts'
import {
  firstReadingOf,
  goesWithMotion,
  type LeftOpen,
  nameOutside,
  takeUp,
  withMajorityOfTitle,
  inTheirPlaces,
} from '../parts/agenda/take-up.ts'
import type { Agenda } from '../parts/agenda/types.ts'
import { readAssembly } from './assembly.ts'
import { attachMinutes, listUnapproved } from './planned-items.ts'
import { meetingsStating, statementsOf, withRestatedTasks } from './restated-tasks.ts'
import { codeOf } from './states.ts'
import { withoutDirections } from '../../hub/text.ts'

type Fragment = PendingQuery<Row[]>

/** `isComing`: it has not been opened, and its day has not passed. */
type MeetingRow = { meeting: number; meetingTitle: string; state: number; isComing: boolean; agenda: Agenda }
type Appearance = LeftOpen & MeetingRow

export type OpenItem = Readonly<{
  matter: string
  meeting: number
  meetingTitle: string
  reason: OpenReason
  title: string
  /** The title with its headings, which it gets on the next agenda. */
  name: string
  text: string
  owner: string | null
  due: string | null
}>

/** SQL for the matter of item `i`. */
const matterOf = (sql: ISql): Fragment => sql`coalesce(i.origin ->> 'matter', i.meeting_id || '.' || i.id)`

/** SQL that is equal for meetings `m` of one body: a group, all members, or the very same people. */
const bodyKey = (sql: ISql): Fragment => sql`coalesce('group ' || ${groupOfMeeting(sql, sql`m.id`)},
  case when m.allmembers then 'all' end,
  (select string_agg(member_id::text, ' ' order by member_id) from membership_meeting_members where meeting_id = m.id))`

/** The items of the meetings `m` that `condition` picks, in the order in which those were opened. */
async function readAppearances(sql: ISql, condition: Fragment): Promise<Appearance[]> {
  const rows = await sql<(MeetingRow & { statements: Statement[] })[]>`
    select m.id meeting, m.name "meetingTitle", m.state, ${agendaStore.stored(sql)} agenda, ${statementsOf(sql)} statements,
      m.state = ${codeOf('pending')} and m.dateandtime > now() - interval '1 day' "isComing"
    from membership_meeting m left join plenum.assembly y on y.meeting_id = m.id
    where m.id in (select meeting_id from plenum.item where state = 'postponed' or follow_up is not null
        union all ${meetingsStating(sql, { field: 'task' })})
      and not exists (select from plenum.long_vote where meeting_id = m.id) and ${condition}
    order by y.roll_fixed_at, m.id`
  return rows.flatMap(({ statements, ...row }) => {
    const agenda = withRestatedTasks(agendaPart.build(row.agenda, 0), statements)
    return agenda.map((item) => ({
      ...row,
      agenda,
      item,
      matter: item.origin?.matter ?? `${row.meeting}.${item.id}`,
    }))
  })
}

const wasOpened = ({ state }: Appearance): boolean => state !== codeOf('pending')

function lastIfOpen(all: readonly Appearance[]): Appearance[] {
  const last = new Map(all.map((one) => [one.matter, one]))
  return all
    .filter(({ item, agenda }) => isStillOpen(item, agenda) && !goesWithMotion(item, agenda))
    .filter((one) => last.get(one.matter) === one)
    .map((one) => ({ ...one, name: shortened(nameOutside(one.agenda, one.item), maxTitle) }))
}

/** What the body of a meeting, or a group, has left open, and has on no coming agenda. */
export async function readOffered(
  sql: ISql,
  to: { meeting: number } | { group: number },
): Promise<Appearance[]> {
  const meeting = 'meeting' in to ? to.meeting : null
  const body =
    'group' in to
      ? sql`${`group ${to.group}`}`
      : sql`(select ${bodyKey(sql)} from membership_meeting m where m.id = ${meeting})`
  const all = await readAppearances(sql, sql`${bodyKey(sql)} = ${body}`)
  const unapproved = await listUnapproved(sql)
  return lastIfOpen(all.filter((one) => wasOpened(one) || one.isComing || one.meeting === meeting)).filter(
    ({ state, item: { approves } }) =>
      state > codeOf('open') && (approves === undefined || unapproved.includes(approves)),
  )
}

export function describeOpenItem({
  matter,
  meeting,
  meetingTitle,
  item,
  name = item.title,
}: Appearance): OpenItem {
  const { owner = null, due = null } = item.followUp ?? {}
  const carried = firstReadingOf(item)
  const reason = item.isTask ? 'task' : carried === undefined ? 'postponed' : 'reading'
  return {
    matter,
    meeting,
    meetingTitle,
    reason,
    title: item.title,
    name,
    text: withoutDirections(carried ?? item.text),
    owner,
    due,
  }
}

/** The open items that a member looks after. */
export async function readOwnedItems(sql: ISql, member: number): Promise<OpenItem[]> {
  const owned = await readAppearances(
    sql,
    sql`m.id in (select meeting_id from plenum.item where follow_up ->> 'user' = ${String(member)}
      union all ${meetingsStating(sql, { user: member })})`,
  ).then((some) => some.filter(({ item }) => item.followUp?.user === member))
  if (owned.length === 0) return []
  const all = await readAppearances(
    sql,
    sql`(m.id = any(${owned.map(({ meeting }) => meeting)}::int[]) or m.id in (
      select meeting_id from plenum.item i where follow_up is not null and ${matterOf(sql)} = any(${owned.map(({ matter }) => matter)}::text[])))`,
  )
  return lastIfOpen(all.filter(wasOpened))
    .filter(({ item }) => item.followUp?.user === member)
    .map(describeOpenItem)
}

/** A second reading begins with the majority by which the first was carried, unless that was the ordinary one. */
async function withMajorityUsed(sql: ISql, matter: LeftOpen): Promise<LeftOpen> {
  const { item } = matter
  const poll = item.decidedBy
  if (keptOpenAs(item) !== 'reading' || poll === undefined) return matter
  const [special] = await sql<{ majority: unknown }[]>`
    select o.majority from plenum.poll o join plenum.assembly y using (meeting_id)
    where o.id = ${poll} and o.majority not in ('null', y.rules #> '{majorities,ordinary}')
      and (o.is_majority_chosen or ${!item.draft?.['majority']})`
  return special ? { ...matter, majority: special.majority } : matter
}

/** Adds these to a meeting that has not been opened. Call `holdMeetingWrites` first. */
export async function planOpenItems(
  tx: TransactionSql,
  meeting: number,
  matters: readonly LeftOpen[],
  tasksTitle: string,
  places: ReadonlyMap<string, number> = new Map(),
): Promise<Rejection | null> {
  const assembly = await readAssembly(tx, meeting)
  const known = assembly?.parts?.agenda ?? []
  const setting = { majorities: assembly?.rules.majorities ?? {} }
  const taken = await Promise.all(
    matters.map((matter) => withMajorityUsed(tx, withMajorityOfTitle(matter, setting))),
  )
  const added = takeUp(known, taken, {
    tasksTitle,
    before: lastBusinessOf(known)?.id ?? null,
    firstId: nextItemId(assembly ?? {}),
  })
  const agenda = isRejection(added) ? added : inTheirPlaces(added, places)
  if (isRejection(agenda)) return agenda
  await agendaStore.write(tx, meeting, difference(known, agenda))
  for (const { id, origin } of agenda) {
    const approves = matters.find(({ matter }) => matter === origin?.matter)?.item.approves
    if (approves !== undefined) await attachMinutes(tx, meeting, [id], approves)
  }
  await forgetErasedOwners(tx)
  return null
}

/** In meetings that have not been opened, the items of erased members have no owner. */
export async function forgetErasedOwners(tx: ISql): Promise<void> {
  await tx`
    update plenum.item set follow_up = follow_up - 'user' - 'owner'
    where meeting_id in (select id from membership_meeting where state = ${codeOf('pending')}) and (follow_up ->> 'user')::bigint > 0
      and (follow_up ->> 'user')::bigint not in (select member_id from plenum.member)`
}
