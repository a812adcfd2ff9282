// Reads the list of decisions, and says which member may read which minutes.
import type { ISql, PendingQuery, Row } from 'postgres'
import { isBanned } from '../access/find-caller.ts'
import { coversMeeting, type Scope } from '../access/group-scope.ts'
import { bodyOf, isConvened } from '../meeting/api.ts'
import { decisionTextsIn, hasWords } from '../secretariat/decisions.ts'
import type { Language } from '../texts/languages.ts'
import type { Decision, DecisionPage } from './data.ts'
import { readSettings } from './settings.ts'

/** With `member`, only what they may read is listed. A `limit` of null is none. */
type Wanted = Readonly<{
  language: Language
  limit: number | null
  search?: string
  from?: number
  member?: number
  scope?: Scope
}>

/** SQL for a table of a member's keys, without those of meetings that have banned them, or of trials that they had no part in. */
export const keysOf = (sql: ISql, member: number): PendingQuery<Row[]> => sql`(
  select * from membership_membermeetingkey k where member_id = ${member}
    and not ${isBanned(sql)}
    and (exists (select from plenum.long_vote where meeting_id = k.meeting_id) or ${isConvened(sql, sql`k.meeting_id`)}
      or exists (select from plenum.stay where meeting_id = k.meeting_id and member_id = k.member_id)))`

/** The newest meeting comes first, with its decisions in the order of its agenda. One that was opened again is left out. */
export async function readDecisions(
  sql: ISql,
  { language, limit, search = '', from = 0, member, scope = {} }: Wanted,
): Promise<DecisionPage> {
  const t = decisionTextsIn(language)
  const isShared = () => sql`d.meeting_id in (select meeting_id from plenum.shared_minutes)`
  const rows = await sql<
    (Omit<Decision, 'outcome' | 'body' | 'result'> & {
      results: Record<string, string> & { en: string }
      score: string
      group: string | null
      isOfAll: boolean
    })[]
  >`
    select m.id meeting, m.name title, m.allmembers "isOfAll", ${bodyOf(sql, sql`m.id`)} "group",
      ${isShared()} "isShared", d.place, to_json(d.day) as day,
      d.is_corrected "isCorrected", d.subject, d.wording, d.verdict, d.score, d.result results
    from plenum.decision d join membership_meeting m on m.id = d.meeting_id
    where m.state > 1 and ${hasWords(sql, search, (await readSettings(sql)).language)}
      and ${member === undefined ? sql`true` : sql`(${isShared()} or d.meeting_id in (select meeting_id from ${keysOf(sql, member)} k))`}
      and ${coversMeeting(sql, scope, sql`m.id`)}
    order by d.decided_at desc, d.meeting_id desc, d.place offset ${from} limit ${limit === null ? null : limit + 1}`
  const decisions = rows.slice(0, limit ?? rows.length).map(({ results, score, group, isOfAll, ...row }) => ({
    ...row,
    result: (results[language] ?? results.en) + (row.isCorrected ? ` ${t('corrected')}` : ''),
    outcome: `${t('verdict', { verdict: row.verdict })} ${score}`.trim(),
    body: group ?? t(isOfAll ? 'body.all' : 'body.some'),
  }))
  return { decisions, hasMore: rows.length > decisions.length }
}
