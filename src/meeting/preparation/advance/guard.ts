// The one check around every act that could touch votes in advance. It knows no act: it compares each stored answer with
// what is asked afterwards.

import type { ISql, PendingQuery, Row } from 'postgres'
import { completeEarlier, readPresentForm } from './forms.ts'
import { type Asked, changeOf, type Wording, wordingOf } from '../../voting/asked.ts'
import type { Happening, NewIncident } from '../../incidents/kinds.ts'
import { recordIncident } from '../../incidents/store.ts'
import { holdMeetingWrites } from '../meeting-tables.ts'
import type { Rules } from '../../assembly/rules.ts'

/** The act is rolled back. It concerns `votes` answers, of which `lapsing` would count for nothing. */
export class AdvanceAffected extends Error {
  readonly values: { votes: number; lapsing: number }

  constructor(votes: number, lapsing: number) {
    super(`this concerns ${votes} votes in advance, of which ${lapsing} would lapse`)
    this.values = { votes, lapsing }
  }
}

/**
 * The answers to one version of an item that share a `fate` (see the column), and whose members all have a vote or all have
 * none. `isPut`: a vote on the item runs or stands.
 */
type Group = {
  item: number
  version: string
  asked: Asked
  fate: string | null
  members: number[]
  hasVote: boolean
  isPut: boolean
}

const readGroups = (tx: ISql, meeting: number): Promise<Group[]> => tx<Group[]>`
  select w.*, asked, exists (select from plenum.poll where meeting_id = ${meeting} and item_id = w.item
    and ending is distinct from 'aborted' and annulled is null) "isPut"
  from (select item_id item, version, fate,
        case when roll_fixed_at is null
          then member_id in (select member_id from plenum.invited(${meeting}::bigint) where not is_voteless)
          else member_id in (select member_id from plenum.roll where meeting_id = ${meeting} and not struck) end "hasVote",
        json_agg(member_id order by member_id) members
      from plenum.written_vote join plenum.assembly using (meeting_id) where meeting_id = ${meeting} group by 1, 2, 3, 4) w
    join plenum.advance_question q on q.meeting_id = ${meeting} and q.version = w.version
  order by abs(item), w.version`

type Setting = {
  begins: string
  isOpened: boolean
  isOver: boolean
  papers: { name: string; sha256: string; item: number | null }[]
}

/** Undefined unless the meeting has votes in advance, or forms of an earlier release. */
async function readSetting(tx: ISql, meeting: number): Promise<Setting | undefined> {
  const [setting] = await tx<Setting[]>`
    select to_json(dateandtime) begins, roll_fixed_at is not null "isOpened", state > 1 "isOver", to_json(array(
      select json_build_object('name', name, 'sha256', sha256, 'item', item_id) from plenum.attachment where meeting_id = m.id)) papers
    from membership_meeting m join plenum.assembly on meeting_id = m.id
    where m.id = ${meeting} and (exists (select from plenum.advance_question where meeting_id = m.id)
      or exists (select from plenum.advance_form where meeting_id = m.id and printed is null))`
  return setting
}

/** The id of a deleted item is given again, so its answers get a negative one. They return to an item that asks the very same. */
async function followItems(tx: ISql, meeting: number, present: ReadonlyMap<number, Wording>): Promise<void> {
  await tx`
    update plenum.written_vote set item_id = (select least(min(item_id), 0) from plenum.written_vote where meeting_id = ${meeting}) - item_id
    where meeting_id = ${meeting} and item_id > 0 and item_id not in (select id from plenum.item where meeting_id = ${meeting})`
  for (const { item, version, asked } of await readGroups(tx, meeting)) {
    const twin = item < 0 && Array.from(present).find(([, now]) => changeOf(asked, now.asked) === null)
    if (twin)
      await tx`
        update plenum.written_vote set item_id = ${twin[0]}
        where meeting_id = ${meeting} and item_id = ${item} and version = ${version} and member_id not in (
          select member_id from plenum.written_vote where meeting_id = ${meeting} and item_id = ${twin[0]})`
  }
}

type News = Extract<NewIncident, { titles: string[] }>

/** Once the meeting is open, an amended item is judged when it is put (meeting/voting/advance.ts). */
function judge(
  group: Group,
  now: Wording | 'removed' | 'rules',
  { isOpened, isOver }: Setting,
): [string | null, News] | null {
  const { asked, members } = group
  const about = { members, votes: members.length, titles: [asked.title] }
  if (group.isPut) return null
  // Stored answers with this mark were taken though their item was not offered. They are judged when it is put.
  if (group.version.startsWith('own:') && group.item > 0 && !isOver) return null
  if (typeof now === 'string') return ['lapsed', { type: 'advanceLapsed', cause: now, ...about }]
  if (isOver) return ['lapsed', { type: 'advanceLapsed', cause: 'unput', ...about }]
  if (isOpened && group.fate !== 'lapsed') return null
  if (!group.hasVote) return ['lapsed', { type: 'advanceLapsed', cause: 'voter', ...about }]
  const change = changeOf(asked, now.asked)
  if (!change) return [null, { type: 'advanceRestored', ...about }]
  if (change.rule === 'lapse') return ['lapsed', { type: 'advanceLapsed', cause: change.cause, ...about }]
  return [
    now.version,
    { type: 'advanceChanged', cause: change.cause, rule: asked.election ? 'names' : change.rule, ...about },
  ]
}

type Review = { item: number; news: News }[]

/** Stores the fate of all answers, and returns what is new. */
async function review(tx: ISql, meeting: number, setting: Setting): Promise<Review> {
  const form = await readPresentForm(tx, meeting)
  const present = new Map(form?.items.map((one) => [one.item, wordingOf(one, form.rules)]))
  await followItems(tx, meeting, present)
  const found: Review = []
  for (const group of await readGroups(tx, meeting)) {
    const now = present.get(group.item) ?? (form ? 'removed' : 'rules')
    const [fate = null, news] = judge(group, now, setting) ?? []
    if (!news || fate === group.fate) continue
    await tx`
      update plenum.written_vote set fate = ${fate}
      where meeting_id = ${meeting} and item_id = ${group.item} and member_id = any(${group.members}::int[])`
    found.push({ item: group.item, news })
  }
  return found
}

/** Like news is merged, so that a member gets one mail of it. */
function newsIn(found: Review): News[] {
  const merged = new Map<string, News>()
  for (const { item, news } of found) {
    const key = JSON.stringify(news, ['type', 'cause', 'rule'])
    const { members = [], titles = [], votes = 0, ids } = merged.get(key) ?? {}
    merged.set(key, {
      ...news,
      members: [...new Set([...members, ...news.members])],
      titles: [...new Set([...titles, ...news.titles])],
      votes: votes + news.votes,
      ids: { items: [...new Set([...(ids?.items ?? []), item])] },
    })
  }
  return [...merged.values()]
}

/** The date and the papers of the whole meeting are no part of a question. The answers stand, and their members are told. */
function noticesOf(before: Setting, after: Setting, members: number[]): Happening[] {
  const gone = before.papers.filter(
    ({ item, sha256 }) => item === null && !after.papers.some((one) => one.sha256 === sha256),
  )
  const notices = gone.map(({ name }): Happening => ({ type: 'advancePaperRemoved', members, name }))
  if (before.begins !== after.begins)
    notices.push({ type: 'advanceMoved', members, from: before.begins, until: after.begins })
  return members.length > 0 ? notices : []
}

const votesIn = (news: readonly News[], type: News['type']): number =>
  news.reduce((sum, one) => sum + (one.type === type ? one.votes : 0), 0)

/** True confirms whatever an act does to votes in advance, and false asks first. A program that says neither has null. */
export type AdvanceKnown = boolean | null

/** `isCostly`: a member who can still vote may lose their answer. */
export type AdvanceEffect = AdvanceAffected['values'] & { isCostly: boolean }

const noEffect: AdvanceEffect = { votes: 0, lapsing: 0, isCostly: false }

/** This does not look at the choices, because a refusal would then tell whether somebody has voted yes. */
const isCostly = (news: News): boolean =>
  (news.type === 'advanceLapsed' && news.cause !== 'voter') ||
  (news.type === 'advanceChanged' && news.rule === 'yesLapses')

function requireKnown({ votes, lapsing, isCostly }: AdvanceEffect, isKnown: AdvanceKnown): void {
  const mayGoOn = isKnown ?? !isCostly
  if (votes > 0 && !mayGoOn) throw new AdvanceAffected(votes, lapsing)
}

/**
 * Does the act, and records an incident for what it does to votes in advance. If that has to be confirmed first, it
 * throws `AdvanceAffected` instead. `hasNews` says whether anything was recorded.
 */
export async function guardAdvance<Result>(
  tx: ISql,
  meeting: number,
  isKnown: AdvanceKnown,
  act: () => Promise<Result>,
): Promise<{ result: Result; hasNews: boolean; effect: AdvanceEffect }> {
  await holdMeetingWrites(tx, meeting)
  const before = await readSetting(tx, meeting)
  if (before) await completeEarlier(tx, meeting)
  // What an earlier release did to the answers is not this act's doing.
  const earlier = before && !before.isOver ? newsIn(await review(tx, meeting, before)) : []
  const result = await act()
  const after = await readSetting(tx, meeting)
  if (!after || (before?.isOver && after.isOver)) return { result, hasNews: false, effect: noEffect }
  const news = newsIn(await review(tx, meeting, after))
  const standing = (await readGroups(tx, meeting)).flatMap(({ fate, members }) =>
    fate === 'lapsed' ? [] : members,
  )
  const notices = noticesOf(before ?? after, after, [...new Set(standing)])
  const lapsing = votesIn(news, 'advanceLapsed')
  const losesPaper = notices.some(({ type }) => type === 'advancePaperRemoved')
  const votes = lapsing + (losesPaper ? standing.length : votesIn(news, 'advanceChanged'))
  const effect = { votes, lapsing, isCostly: news.some(isCostly) }
  requireKnown(effect, isKnown)
  for (const incident of [...earlier, ...news, ...notices]) await recordIncident(tx, meeting, incident)
  return { result, hasNews: earlier.length + news.length > 0, effect }
}

/** Guards all coming meetings at once, for an act on the list of members. */
export async function guardAllAdvance<Result>(
  tx: ISql,
  isKnown: AdvanceKnown,
  act: () => Promise<Result>,
): Promise<{ result: Result; effect: AdvanceEffect }> {
  const unopened = await tx<{ id: number; rules: Rules }[]>`
    select meeting_id::int id, rules from plenum.assembly where roll_fixed_at is null order by 1`
  const coming = unopened.filter(({ rules }) => rules.advance)
  const total = { ...noEffect }
  const guardFrom = async (n: number): Promise<Result> => {
    const meeting = coming[n]
    if (!meeting) return await act()
    const { result, effect } = await guardAdvance(tx, meeting.id, true, () => guardFrom(n + 1))
    total.votes += effect.votes
    total.lapsing += effect.lapsing
    total.isCostly ||= effect.isCostly
    return result
  }
  const result = await guardFrom(0)
  requireKnown(total, isKnown)
  return { result, effect: total }
}

export async function hasAdvanceVotes(tx: ISql, meeting: number, item: number | null): Promise<boolean> {
  const found = await tx`
    select from plenum.written_vote where meeting_id = ${meeting} and item_id = ${item} and version is not null limit 1`
  return found.count > 0
}

/** SQL for the members who would lose a vote in advance if meeting `m` were erased. */
export const losingAdvance = (sql: ISql): PendingQuery<Row[]> => sql`
  select distinct member_id from plenum.written_vote where meeting_id = m.id and m.state = 0 and version is not null
    and fate is distinct from 'lapsed' and not exists (select from plenum.long_vote where meeting_id = m.id)`
