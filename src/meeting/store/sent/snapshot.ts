// Keeps what members were sent before the opening.

import type { ISql, PendingQuery, Row } from 'postgres'
import { isInScope, type MemberScope } from '../../../secretariat/keys/member-scope.ts'
import type { Since } from '../../incidents/kinds.ts'
import { entitledWithWeights } from '../../parts/shares/store.ts'
import { readAttachedVersions } from '../attached-minutes.ts'
import { counterpartsOf } from './counterparts.ts'
import type { KeptSnapshot, Snapshot, Voters, WholePlan } from './differences.ts'
import { tellOfEarlyChanges } from './early-changes.ts'

export type SentSnapshot = KeptSnapshot & Readonly<{ id: string; since: Since; lastEntry: string }>

export async function readWholePlan(sql: ISql, meeting: number): Promise<WholePlan> {
  const [plan] = await sql<[Omit<WholePlan, 'papers'>]>`
    select to_json(m.dateandtime) opens, to_json(l.until) "until", m.name title, coalesce(l.text, '') as text,
      coalesce(d.place, '') place, l.terms, y.rules,
      (select json_agg(member_id order by member_id) from membership_meeting_meetingadmins where meeting_id = l.meeting_id) chairs,
      coalesce((select json_agg(json_build_object('id', id, 'kind', kind, 'parent', parent_id, 'relation', relation,
          'title', title, 'text', text, 'draft', draft,
          'isMoved', proposed_by is not null, 'isNominated', l.until is not null and nominations_closed is not null,
          'candidates', (select coalesce(json_agg(json_build_object('user', one -> 'user', 'stands', one -> 'stands',
            'name', case when one ->> 'user' is null then one ->> 'name' else '' end)), '[]') from jsonb_array_elements(candidates) one))::jsonb
          || jsonb_strip_nulls(jsonb_build_object('background', nullif(background, ''), 'presentWording', nullif(present_wording, ''))) order by position)
        from plenum.item where meeting_id = m.id and not proposed and state <> 'withdrawn'), '[]') items
    from membership_meeting m join plenum.assembly y on y.meeting_id = m.id
      left join plenum.details d on d.meeting_id = m.id left join plenum.long_vote l on l.meeting_id = m.id
    where m.id = ${meeting}`
  const papers = await sql<{ name: string; sha256: string }[]>`
    select name, sha256 from plenum.attachment where meeting_id = ${meeting} and not is_late and not is_filed_later`
  const minutes = Array.from((await readAttachedVersions(sql, meeting)).values(), ({ title, code }) => ({
    name: title,
    sha256: code,
  }))
  return {
    ...plan,
    papers: [...papers, ...minutes].map(({ name, sha256 }) => `${name} (${sha256.slice(0, 16)})`).toSorted(),
  }
}

/** SQL for the `Voters` of a meeting: its voting list once that is fixed, and until then those who would be on it. */
const presentVoters = (
  sql: ISql,
  meeting: number,
  scope: MemberScope = null,
): PendingQuery<Row[]> => sql`coalesce(
  case when (select roll_fixed_at is not null from plenum.assembly where meeting_id = ${meeting})
    then (select jsonb_object_agg(member_id, trim_scale(weight)::text) from plenum.roll where meeting_id = ${meeting} and not struck and ${isInScope(sql, scope)})
    else (select jsonb_object_agg(member_id, trim_scale(weight)::text) from (${entitledWithWeights(sql, meeting, scope)}) e where not is_voteless)
  end, '{}')`

export async function readPresent(sql: ISql, meeting: number, scope: MemberScope = null): Promise<Snapshot> {
  const [{ voters }] = await sql<[{ voters: Voters }]>`select ${presentVoters(sql, meeting, scope)} voters`
  return { plan: await readWholePlan(sql, meeting), voters }
}

async function keep(
  tx: ISql,
  meeting: number,
  since: Since,
  plan: WholePlan,
  votersOf: number,
  isLinksOnly = false,
): Promise<void> {
  // The rows since the last whole one add up to the list that was sent last.
  await tx`
    with present as materialized (select ${JSON.stringify(plan)}::text::jsonb plan, ${presentVoters(tx, votersOf)} voters),
      chain as (
        select id, voters from plenum.sent_plan where meeting_id = ${meeting} and since = ${since} and plan = (select plan from present)
          and is_links_only = ${isLinksOnly} and id >= (select max(id) from plenum.sent_plan where meeting_id = ${meeting} and not is_difference)),
      sent as (select distinct on (key collate "C") key, value from chain, jsonb_each_text(voters) order by key collate "C", id desc),
      kept as (
        select exists (table chain) is_difference, case when not exists (table chain) then voters else (
          select jsonb_object_agg(key, listed.value) from sent full join jsonb_each_text((select voters from present)) listed using (key)
          where sent.value is distinct from listed.value) end voters
        from present offset 0)
    insert into plenum.sent_plan (meeting_id, since, plan, voters, is_difference, last_entry, is_links_only, kept_at)
    select ${meeting}, ${since}, plan, kept.voters, is_difference, (select coalesce(max(id), 0) from plenum.activity), ${isLinksOnly}, now()
    from present, kept where kept.voters is not null`
}

/** What was kept of these members, the oldest first. */
export async function readSent(
  sql: ISql,
  meeting: number,
  scope: MemberScope = null,
): Promise<SentSnapshot[]> {
  const ids = scope?.map(String)
  const voters = ids
    ? sql`(select coalesce(jsonb_object_agg(member, voters -> member), '{}') from unnest(${ids}::text[]) member where voters ? member)`
    : sql`voters`
  return await sql<SentSnapshot[]>`
    select id::text, since, plan, ${voters} voters, is_difference "isDifference", last_entry::text "lastEntry" from plenum.sent_plan
    where meeting_id = ${meeting} and ${ids ? sql`(not is_difference or voters ?| ${ids}::text[])` : sql`true`} order by sent_plan.id`
}

/**
 * The ids of the plans that announce nothing: links alone, and those of which all who were invited have had a later one.
 * A long vote has none, as its links lead to its questions, and its printed forms stay in use.
 */
export async function readUnheeded(sql: ISql, meeting: number): Promise<string[]> {
  const rows = await sql<{ id: string }[]>`
    with last_sent as (
      select max(sent_at) sent_at from plenum.delivery join membership_membermeetingkey using (meeting_id, member_id)
      where meeting_id = ${meeting} and way <> 'link' group by member_id)
    select id::text from plenum.sent_plan
    where meeting_id = ${meeting} and meeting_id not in (select meeting_id from plenum.long_vote)
      and (is_links_only or id < (select max(id) from plenum.sent_plan
        where meeting_id = ${meeting} and not is_links_only and kept_at <= (select min(sent_at) from last_sent)))`
  return rows.map(({ id }) => id)
}

/** The titles of the items that this version of the invitation lacked. */
export async function readNewItems(sql: ISql, meeting: number, version: number): Promise<string[]> {
  const [sent] = await sql<Pick<Snapshot, 'plan'>[]>`
    select plan from plenum.sent_plan where meeting_id = ${meeting} and since = 'invitation' and coalesce(kept_at, '-infinity') <= (
      select min(sent_at) from plenum.delivery where meeting_id = ${meeting} and version = ${version} and way <> 'link')
    order by id desc limit 1`
  if (!sent) return []
  const { items } = await readWholePlan(sql, meeting)
  const known = new Set(counterpartsOf(sent.plan.items, items).values())
  return items.filter((item) => !known.has(item)).map(({ title }) => title)
}

/** Call it whenever members are told of a meeting or vote. After the opening it does nothing. */
export async function keepSent(tx: ISql, meeting: number, { isLinksOnly = false } = {}): Promise<void> {
  const [unopened] =
    await tx`select from plenum.assembly where meeting_id = ${meeting} and roll_fixed_at is null`
  if (!unopened) return
  await tellOfEarlyChanges(tx, meeting)
  await keep(tx, meeting, 'invitation', await readWholePlan(tx, meeting), meeting, isLinksOnly)
}

/**
 * Keeps a new copy or run-off as it was made, with its source's voters. If the source has decided nothing, all that it was
 * compared with counts too: otherwise copying would hide a change.
 */
export async function keepSource(tx: ISql, source: number, copy: number): Promise<void> {
  await tx`
    insert into plenum.sent_plan (meeting_id, since, plan, voters, is_difference, last_entry)
    select ${copy}, 'source', plan, voters, is_difference, last_entry from plenum.sent_plan join plenum.long_vote using (meeting_id)
    where meeting_id = ${source} and coalesce(ending, 'calledOff') = 'calledOff' order by id`
  await keep(tx, copy, 'source', await readWholePlan(tx, copy), source)
}

/** What was sent before an upgrade is taken to be what is planned now. */
export async function keepSentEarlier(sql: ISql): Promise<void> {
  const meetings = await sql<{ id: number }[]>`
    select meeting_id::int id from plenum.assembly y where roll_fixed_at is null
      and exists (select from plenum.delivery where meeting_id = y.meeting_id)
      and not exists (select from plenum.sent_plan where meeting_id = y.meeting_id and since = 'invitation')`
  for (const { id } of meetings) await keepSent(sql, id)
}
