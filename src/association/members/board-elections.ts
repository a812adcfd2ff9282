// Relates elections to the groups whose seats they fill, and stores which groups have followed them.

import type { ISql } from 'postgres'
import { groupOfMeeting } from '../../access/group-scope.ts'
import { hasIncident, readElectionResults } from '../../meeting/api.ts'
import type { OfficeHolder, Succession } from '../data.ts'
import { isMemberOn } from '../roll.ts'
import { todayIn } from '../list/dates.ts'
import { readSettings, today } from '../settings.ts'
import { guessGroup } from './elected-group.ts'
import { awaitsUpdate, type Contender, type Elections, yearOf } from './seat-data.ts'
import { subjectOf } from './seat-texts.ts'
import { readNamedGroups, readSeats } from './seats.ts'
import { otherHolders, proposeRows } from './succession.ts'

/** The groups in which a plain list of members has moved a winner since the minutes. Programs enter a result so. */
async function readGroupsEnteredByList(
  sql: ISql,
  meeting: number,
  winners: readonly Contender[],
): Promise<number[]> {
  const groups = await sql<{ id: number }[]>`
    select distinct split_part(c.key, ' ', 1)::int id
    from plenum.activity_change c join plenum.activity a on a.id = c.activity_id
    where c.subject = 'group_member' and c.member = any(${winners.flatMap(({ member }) => member ?? [])}::bigint[])
      and a.act = 'groupChanged' and a.done_at > (select max(made_at) from plenum.minutes where meeting_id = ${meeting})
      and not exists (select from plenum.activity_change
        where activity_id = a.id and subject = 'seat' and (after is not null or member = c.member))`
  return groups.map(({ id }) => id)
}

/** Null if the meeting or vote has no minutes. */
export async function readElections(sql: ISql, meeting: number): Promise<Elections | null> {
  const results = await readElectionResults(sql, meeting)
  if (!results) return null
  const { contenders, ...about } = results
  const present = await sql<{ id: number }[]>`
    select member_id id from plenum.member
    where member_id = any(${contenders.flatMap(({ member }) => member ?? [])}::bigint[]) and ${isMemberOn(sql, today(sql))}`
  const all = contenders.map((one) => ({
    ...one,
    member: present.find(({ id }) => id === one.member)?.id ?? null,
    subject: subjectOf(one.title),
  }))
  const [groups, seats] = [await readNamedGroups(sql), await readSeats(sql)]
  const latest = todayIn((await readSettings(sql)).zone)
  // A meeting's day can lie ahead of the association's, and no seat begins in the future.
  const winners = all
    .filter(({ hasWon }) => hasWon)
    .map((one) => ({ ...one, day: one.day > latest ? latest : one.day }))
  const entered = await sql<{ id: number; winners: string[] }[]>`
    select group_id id, winners from plenum.seating where meeting_id = ${about.meeting}`
  const listed = await readGroupsEnteredByList(sql, about.meeting, winners)
  const enteredIn = (group: number): string[] | null =>
    entered.find(({ id }) => id === group)?.winners ??
    (listed.includes(group) ? winners.map(({ key }) => key) : null)
  const items = [...new Set(all.map(({ item }) => item))]
  const groupOf = new Map(
    items.map((item) => {
      const own: Contender[] = all.filter((one) => one.item === item)
      return [item, guessGroup(own, groups, seats, yearOf(about.day))]
    }),
  )
  return {
    ...about,
    winners,
    losers: all.filter(({ hasWon }) => !hasWon),
    groups: groups.map((group) => ({
      ...group,
      items: items.filter((item) => groupOf.get(item) === group),
      entered: enteredIn(group.id),
    })),
  }
}

/** Records that a person has updated a group, and which winners they were shown. */
export async function storeSeating(
  tx: ISql,
  group: number,
  { meeting, winners }: Readonly<{ meeting: number; winners: readonly string[] }>,
): Promise<void> {
  await tx`
    insert into plenum.seating (meeting_id, group_id, winners)
    values (${meeting}, ${group}, ${JSON.stringify(winners)}::text::jsonb)
    on conflict (meeting_id, group_id) do update set winners = excluded.winners`
}

const askedDays = 90

/** The elections by all members that are recent, or that a group has followed and a winner has left. The oldest comes first. */
export async function readRecentElections(sql: ISql): Promise<Elections[]> {
  const recent = await sql<{ id: number }[]>`
    select id from membership_meeting m where id in (
      select meeting_id from plenum.minutes n where made_at > now() - make_interval(days => ${askedDays})
        and exists (select from plenum.decision where meeting_id = n.meeting_id and verdict = 'elected')
      union select meeting_id from plenum.seating s where ${hasIncident(sql, sql`s.meeting_id`, ['passedOver'])})
      and ${groupOfMeeting(sql, sql`m.id`)} is null
    order by dateandtime, id`
  const found = new Map<number, Elections>()
  for (const { id } of recent) {
    const elections = await readElections(sql, id)
    if (elections) found.set(elections.meeting, elections)
  }
  return [...found.values()]
}

/** The form's proposal for the board, for programs. */
export async function readSuccession(sql: ISql, meeting: number): Promise<Succession> {
  const own = await readElections(sql, meeting)
  const others = (await readRecentElections(sql)).filter((one) => one.meeting !== own?.meeting)
  const succession: Succession = { earlier: [], leaving: [] }
  const add = (list: OfficeHolder[], one: OfficeHolder): unknown =>
    list.some(({ id }) => id === one.id) || list.push(one)
  for (const elections of own ? [...others, own] : others) {
    const board = elections.groups.find(({ isBoard }) => isBoard)
    if (!board || (elections !== own && !awaitsUpdate(elections, board))) continue
    const seats = await readSeats(sql, board.id)
    const rows = proposeRows(elections, board, seats)
    for (const { member, joins, winner } of elections === own ? [] : rows)
      if (joins && member !== null && seats.every((seat) => seat.member !== member))
        add(succession.earlier, { id: member, name: winner.name, office: winner.title })
    for (const { seat, leaves, reason, office } of otherHolders(elections, board, seats, rows)) {
      // A program cannot be asked about a loser whose seat has no year.
      if (
        !(leaves ?? (reason === 'lost' && office === '')) ||
        own?.winners.some(({ member }) => member === seat.member)
      )
        continue
      const lost = elections.losers.find(({ member }) => member === seat.member)
      add(succession.leaving, { id: seat.member, name: seat.name, office: lost?.title ?? seat.office })
    }
  }
  return succession
}
