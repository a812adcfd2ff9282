// The list of decisions. The meeting door derives its rows from the minutes, and the association door shows them.
import type { ISql, PendingQuery, Row } from 'postgres'
import { asPass, passPrefix } from '../access/find-caller.ts'
import { hashOf } from '../edge/tokens/secret.ts'
import { catalogue } from '../texts/catalogue.ts'
import english from '../texts/en/decisions.json' with { type: 'json' }
import type { Language } from '../texts/languages.ts'
import type { Figures } from './result-data.ts'
import { newKey } from './site-tables.ts'
import { queryOf } from './decision-search.ts'

export const decisionTextsIn = catalogue('decisions', english)

/** Says who could vote. */
export const bodyText = (
  { group, isOfAll }: Readonly<{ group: string | null; isOfAll: boolean }>,
  language: Language,
): string => group ?? decisionTextsIn(language)(isOfAll ? 'body.all' : 'body.some')

/** The verdict in a word, for the field `outcome` of programs. */
export function verdictWord(verdict: string, figures: Figures | null, language: Language): string {
  const t = decisionTextsIn(language)
  const outcome = t('verdict', { verdict })
  return figures?.isDeclared ? t('declared', { outcome }) : outcome
}

/** SQL for whether a search finds decision `d`. */
export const hasWords = (sql: ISql, search: string, language: string): PendingQuery<Row[]> =>
  search === '' ? sql`true` : sql`d.words @@ ${queryOf(search, language)}::text::tsquery`

/** SQL for the meetings whose rows are missing or out of date. What tells of their decisions waits for the clock. */
export const unlistedMeetings = (sql: ISql): PendingQuery<Row[]> =>
  sql`select meeting_id from plenum.minutes where not is_listed`

/** Returns what stands in for a key to shared minutes, for an hour; null if they are not shared. */
export async function giveMinutesPass(tx: ISql, meeting: number): Promise<string | null> {
  const pass = asPass(passPrefix, newKey())
  await tx`delete from plenum.minutes_pass where expires_at < now()`
  const { count } = await tx`
    insert into plenum.minutes_pass (hash, meeting_id, expires_at)
    select ${hashOf(pass)}, meeting_id, now() + interval '1 hour' from plenum.shared_minutes
    where meeting_id = ${meeting} for key share`
  return count > 0 ? pass : null
}
