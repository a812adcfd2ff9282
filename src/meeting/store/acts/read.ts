// Reads what officers did, and weighs it for the minutes.

import type { ISql } from 'postgres'
import { deskIdOf } from '../../../secretariat/organiser-id.ts'
import type { Act, FoundAct } from '../../minutes/acts/data.ts'
import type { WeighedFacts } from '../../minutes/acts/effect.ts'
import { listActs, shortenedList } from '../../minutes/acts/list.ts'
import type { IncidentSetting } from '../../minutes/acts/of-incidents.ts'
import { type Absence, actsOfAbsence } from '../../minutes/acts/returns.ts'
import { weighActs } from '../../minutes/acts/weigh.ts'
import type { MinutesPoll } from '../../minutes/facts.ts'
import { isBoardsDischarge } from '../../voting/item-kinds.ts'
import { isMinuted } from '../long-facts.ts'
import { moment } from '../record.ts'
import { readFormerBoard } from '../sent/circumstances.ts'
import { maxNamed } from '../sent/name-touches.ts'
import { readNames } from '../sent/touched-votes.ts'
import { withCauses } from './causes.ts'
import { readMovedVotes, readSeenLinks } from './ways.ts'

/** The activity log has the actor of a request at the time of its transaction. A long vote's polls exist only from its count. */
async function readSettings(
  sql: ISql,
  { meeting, long, incidents }: WeighedFacts,
): Promise<IncidentSetting[]> {
  if (!(long?.incidents ?? incidents)?.length) return []
  const rows = await sql<{ setting: IncidentSetting }[]>`
    with polls as materialized (select id, opened_at, ended_at from plenum.poll where meeting_id = ${meeting.id} and ${!long}),
      actors as materialized (
        select distinct on (done_at) done_at, actor_id * case actor_type when 'chair' then 1 else ${deskIdOf(1)}::int end id
        from plenum.activity where meeting = ${meeting.id} and actor_type in ('chair', 'organiser'))
    select jsonb_strip_nulls(jsonb_build_object('byId', actors.id,
      'isBeforeOpening', nullif(happened_at <= roll_fixed_at, false),
      'afterPoll', (select max(id) from polls where ended_at < happened_at),
      'duringPoll', (select max(id) from polls where happened_at between opened_at and coalesce(ended_at, 'infinity'))))
      || coalesce(i.ids, '{}') setting
    from plenum.long_incident i join plenum.assembly using (meeting_id) left join actors on done_at = happened_at
    where ${isMinuted(sql, meeting.id)} order by i.id`
  return rows.map(({ setting }) => setting)
}

async function readStored(sql: ISql, meeting: number): Promise<FoundAct[]> {
  const rows = await sql<{ act: FoundAct; at: string }[]>`
    select act, ${moment(sql, 'done_at')} "at" from plenum.act where meeting_id = ${meeting} order by id`
  return rows.map(({ act, at }) => ({ ...act, at }))
}

/** An act has the time of its transaction, as do the start and the end of the poll in which it was done. */
async function readAbsences(sql: ISql, meeting: number): Promise<Absence[]> {
  const rows = await sql<{ absence: Absence }[]>`
    select act - 'kind' || jsonb_build_object('at', ${moment(sql, 'done_at')}, 'polls', array(
      select id from plenum.poll where meeting_id = ${meeting} and ended_at >= done_at and opened_at < back order by id)) absence
    from plenum.act, lateral (
      select min(came) back from (
        select member_id, came from plenum.stay where meeting_id = ${meeting}
        union all select member_id, came from plenum.check_in where meeting_id = ${meeting} and undone_by is null) arrivals
      where member_id = (act ->> 'member')::bigint and came > done_at) returned
    where meeting_id = ${meeting} and act ->> 'kind' = 'markedGone' and back is not null order by id`
  return rows.map(({ absence }) => absence)
}

/** Leaving the board matters only where it has left somebody a vote on their discharge. */
async function readRegroupedBoard(
  sql: ISql,
  { meeting, circumstances, items, polls, bars }: WeighedFacts,
): Promise<Act[]> {
  if (!circumstances?.formerBoard) return []
  const discharges = items.filter(({ title }) => isBoardsDischarge(title)).map(({ id }) => id)
  const former = await readFormerBoard(sql, meeting.id)
  return former.map((one) => ({
    kind: 'regrouped',
    ...one,
    items: discharges,
    polls: polls.flatMap(({ id }) => (bars.get(id)?.includes(one.member) ? [] : id)),
    isBeforeOpening: true,
  }))
}

async function withNames(sql: ISql, meeting: number, acts: FoundAct[]): Promise<FoundAct[]> {
  const unnamed = acts.flatMap(({ member, name }) => (name === undefined ? (member ?? []) : []))
  if (unnamed.length === 0) return acts
  const names = await readNames(sql, meeting, unnamed)
  return acts.map((act) =>
    act.member === undefined ? act : { name: names.get(act.member) ?? '...', ...act },
  )
}

async function readBars(sql: ISql, polls: readonly MinutesPoll[]): Promise<WeighedFacts['bars']> {
  const ids = polls.flatMap(({ id, decision }) => (decision?.barred.length ? id : []))
  if (ids.length === 0) return new Map()
  const rows = await sql<{ poll: number; members: number[] }[]>`
    select poll_id::int poll, json_agg(member_id) members from plenum.elector where poll_id = any(${ids}::int[]) and barred group by 1`
  return new Map(rows.map(({ poll, members }) => [poll, members]))
}

export async function readActs(sql: ISql, sealed: Omit<WeighedFacts, 'bars'>): Promise<Act[]> {
  const facts = { ...sealed, bars: await readBars(sql, sealed.polls) }
  const { id } = facts.meeting
  const found = [
    ...listActs(facts, await readSettings(sql, facts), await readStored(sql, id)),
    ...(await readRegroupedBoard(sql, facts)),
    ...(await readMovedVotes(sql, facts)),
    ...(await readAbsences(sql, id)).flatMap((absence) => actsOfAbsence(facts, absence)),
    ...(await readSeenLinks(sql, id)),
  ]
  const acts = await withCauses(sql, facts, await withNames(sql, id, found))
  return shortenedList(weighActs(facts, acts), maxNamed)
}
