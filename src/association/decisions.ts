// Reads the list of decisions, and says which member may read which minutes.
import type { ISql, PendingQuery, Row } from 'postgres'
import { coversMeeting, groupOfMeeting, type Scope } from '../access/group-scope.ts'
import {
  bodyOf,
  decisionDay,
  decisionName,
  readCheckCode,
  readLaterRounds,
  wordedFor,
} from '../meeting/api.ts'
import { lexemesOf } from '../secretariat/decision-search.ts'
import { bodyText, decisionTextsIn, hasWords, verdictWord } from '../secretariat/decisions.ts'
import { bareDecision, type Figures, type WordedDecision } from '../secretariat/result-data.ts'
import type { Language } from '../texts/languages.ts'
import type { Decision, DecisionPage } from './data.ts'
import { hasReachedMembers, isForAll } from './outlines.ts'
import { readSettings } from './settings.ts'

/** With `member`, only what they may read is listed. A `limit` of null is none. */
type Wanted = Readonly<{
  language: Language
  limit: number | null
  search?: string
  from?: number
  /** The `next` of the page before. */
  cursor?: string | undefined
  member?: number
  meeting?: number
  scope?: Scope
  /** With false, only what all members have decided is listed. */
  readsGroups?: boolean
  /** With true, a meeting that was opened again is listed as it was last finished. */
  hasReopened?: boolean
}>

/** SQL for a table of the keys, without those of trials that their members had no part in. */
const readersKeys = (sql: ISql): PendingQuery<Row[]> => sql`(
  select * from membership_membermeetingkey k
    where (exists (select from plenum.long_vote where meeting_id = k.meeting_id) or ${hasReachedMembers(sql, () => sql`k.meeting_id`)}
      or exists (select from plenum.stay where meeting_id = k.meeting_id and member_id = k.member_id)))`

export const keysOf = (sql: ISql, member: number): PendingQuery<Row[]> =>
  sql`(select * from ${readersKeys(sql)} k where member_id = ${member})`

/** Leaves a row for a meeting that is about to be erased, for those who could see it. `by` is null for the command line. */
export async function leaveStub(tx: ISql, meeting: number, by: string | null): Promise<void> {
  const { language } = await readSettings(tx)
  const code = await readCheckCode(tx, meeting)
  const [{ title }] = await tx<
    [{ title: string }]
  >`select name title from membership_meeting where id = ${meeting}`
  const words = lexemesOf([title, code].join(' '), language)
  await tx`
    insert into plenum.erased_meeting (meeting, title, decided_at, day, code, erased_by, body, of_group, is_of_all, is_shared, readers, words)
    select m.id, m.name, coalesce(d.decided_at, least(m.dateandtime, now())), coalesce(d.day, plenum.meeting_day(m.id)), ${code}, ${by},
      ${bodyOf(tx, tx`m.id`)}, ${groupOfMeeting(tx, tx`m.id`)}, m.allmembers, m.id in (select meeting_id from plenum.shared_minutes),
      array(select member_id from ${readersKeys(tx)} k join plenum.member using (member_id) where meeting_id = m.id),
      array_to_tsvector(${words}::text[])
    from membership_meeting m left join plenum.decision d on d.meeting_id = m.id and d.place = 0 where m.id = ${meeting}`
}

export const wasErased = async (sql: ISql, meeting: number): Promise<boolean> =>
  (await sql`select from plenum.erased_meeting where meeting = ${meeting}::bigint`).count > 0

type Erasure = Readonly<{ by: string | null; code: string | null }>

function erasureText({ by, code }: Erasure, t: ReturnType<typeof decisionTextsIn>): string {
  const who = by === null ? t('erased.byCommand') : t('erased.by', { by })
  return code === null ? who : `${who} ${t('erased.code', { code })}`
}

/** A cursor has the time in microseconds, the meeting and the place of a decision, so it outlasts changes of the list. */
export const cursorPattern = /^-?\d{1,18}_\d{1,9}_\d{1,9}$/

const decidedAt = (sql: ISql): PendingQuery<Row[]> =>
  sql`(extract(epoch from d.decided_at) * 1000000)::bigint`

/** SQL for whether row `d`, with this meeting and negated place, is listed after the cursor. */
function isAfter(sql: ISql, cursor: string | undefined, position: PendingQuery<Row[]>): PendingQuery<Row[]> {
  if (cursor === undefined) return sql`true`
  const [time = '', meeting, place] = cursor.split('_')
  return sql`(${decidedAt(sql)}, ${position}) < (${time}::text::bigint, ${Number(meeting)}::int, ${-Number(place)}::int)`
}

export async function readDecisions(sql: ISql, wanted: Wanted): Promise<DecisionPage> {
  const { decisions, next } = await readDecisionsWithCursor(sql, wanted)
  return { decisions, hasMore: next !== null }
}

/** The newest meeting comes first, with its decisions in the order of its agenda. Only a search finds notes. */
export async function readDecisionsWithCursor(
  sql: ISql,
  {
    language,
    limit,
    search = '',
    from = 0,
    cursor,
    member,
    meeting,
    scope = {},
    readsGroups = true,
    hasReopened = false,
  }: Wanted,
): Promise<Pick<DecisionPage, 'decisions'> & { next: string | null }> {
  const t = decisionTextsIn(language)
  const isShared = () => sql`d.meeting_id in (select meeting_id from plenum.shared_minutes)`
  const settings = await readSettings(sql)
  const fetched = limit === null ? null : from + limit + 1
  const rows = await sql<
    (Omit<Decision, 'outcome' | 'body' | 'result' | 'decision'> & {
      worded: WordedDecision | null
      results: Record<string, string> & { en: string }
      score: string
      at: Date
      micros: string
      erasure: Erasure | null
      group: string | null
      isOfAll: boolean
      figures: Figures | null
    })[]
  >`
    (select m.id meeting, m.name title, ${isForAll(sql)} "isOfAll", ${bodyOf(sql, sql`m.id`)} "group",
      ${isShared()} "isShared", d.place, to_json(${decisionDay(sql)}) as day,
      d.is_corrected "isCorrected", d.subject, ${decisionName(sql)} as name, d.wording, d.verdict, d.score, d.result results, d.decided_at "at", null::json erasure,
      ${decidedAt(sql)}::text micros, d.figures, ${wordedFor(sql, 'member', language)} worded
    from plenum.decision d join membership_meeting m on m.id = d.meeting_id
    where (m.state > 1 or ${hasReopened}) and ${hasWords(sql, search, settings.language)} and (d.verdict <> 'noted' or ${search !== ''})
      and ${member === undefined ? sql`true` : sql`(${isShared()} or d.meeting_id in (select meeting_id from ${keysOf(sql, member)} k))`}
      and ${readsGroups ? sql`true` : isForAll(sql)} and ${meeting === undefined ? sql`true` : sql`m.id = ${meeting}`}
      and ${coversMeeting(sql, scope, sql`m.id`)} and ${isAfter(sql, cursor, sql`d.meeting_id, -d.place`)}
    order by d.decided_at desc, d.meeting_id desc, d.place limit ${fetched})
    union all select meeting::int, title, is_of_all, body, is_shared, 0, to_json(day), false, title, title, '', 'erased', '', '{}', decided_at,
      json_build_object('by', erased_by, 'code', code), ${decidedAt(sql)}::text, null, null
    from plenum.erased_meeting d where ${meeting === undefined} and (${readsGroups} or is_of_all) and ${hasWords(sql, search, settings.language)}
      and ${member === undefined ? sql`true` : sql`(is_shared or ${member} = any(readers))`}
      and ${scope.group === undefined ? sql`true` : sql`of_group = ${scope.group}`} and ${isAfter(sql, cursor, sql`meeting, 0`)}
    order by "at" desc, meeting desc, place offset ${from} limit ${limit === null ? null : limit + 1}`
  const rounds = await readLaterRounds(
    sql,
    rows.map(({ meeting }) => meeting),
  )
  const laterChanges = (row: Pick<Decision, 'meeting' | 'subject' | 'isCorrected'>): string[] => {
    const round = rounds.find((one) => one.meeting === row.meeting && one.office === row.subject)
    return [
      ...(round ? [t('runOff', { title: round.title })] : []),
      ...(row.isCorrected ? [t('corrected')] : []),
    ]
  }
  const decisions = rows
    .slice(0, limit ?? rows.length)
    .map(({ results, score, group, isOfAll, figures, erasure, worded, at: _at, micros: _micros, ...row }) => {
      const sentence = erasure ? erasureText(erasure, t) : (results[language] ?? results.en)
      const outcome = `${verdictWord(row.verdict, figures, language)} ${score}`.trim()
      const decision = worded ?? bareDecision(outcome, row.wording, sentence)
      const changes = erasure ? [] : laterChanges(row)
      return {
        ...row,
        result: [sentence, ...changes].join(' '),
        outcome,
        body: bodyText({ group, isOfAll }, language),
        decision: { ...decision, remarks: [...decision.remarks, ...changes] },
      }
    })
  const last = rows.length > decisions.length ? rows[decisions.length - 1] : undefined
  return { decisions, next: last ? [last.micros, last.meeting, last.place].join('_') : null }
}
