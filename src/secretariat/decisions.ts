// The list of decisions. The meeting door derives its rows from the minutes, and the association door shows them.
import type { ISql, PendingQuery, Row } from 'postgres'
import { plain } from '../edge/text/search-text.ts'
import { hashOf } from '../edge/tokens/secret.ts'
import { catalogue } from '../texts/catalogue.ts'
import english from '../texts/en/decisions.json' with { type: 'json' }
import { newKey } from './site-tables.ts'

export const decisionTextsIn = catalogue('decisions', english)

/** PostgreSQL's stemmers. Any other language is searched by the beginnings of its words alone. */
const stemmers: Readonly<Record<string, string>> = {
  en: 'english',
  de: 'german',
  fr: 'french',
  es: 'spanish',
  sv: 'swedish',
}

export const stemmerOf = (sql: ISql, language: string): PendingQuery<Row[]> =>
  sql`${stemmers[language] ?? 'simple'}::text::regconfig`

/** Case and accents are removed here, because the database may have no locale or extension for that. 1,450 is one word. */
export const wordsOf = (text: string): string[] =>
  plain(text)
    .replace(/(?<=\d)[,.' ](?=\d{3}\b)/g, '')
    .match(/\p{L}{1,60}|\p{N}{1,60}/gu) ?? []

/** The words by which a text is found. German and Swedish join words, so "Beitrag" has to find "Jahresbeitrag". */
export function indexWords(text: string, language: string): string {
  const endsOf = (word: string): string[] =>
    ['de', 'sv'].includes(language) && /^[a-z]+$/.test(word)
      ? Array.from(word, (_, n) => word.slice(n)).slice(3, -3)
      : []
  return [...new Set(wordsOf(text).flatMap((word) => [word, ...endsOf(word)]))].join(' ')
}

/** SQL for whether decision `d` has each word of `search`, in another form or as the beginning of a word. */
export function hasWords(sql: ISql, search: string, language: string): PendingQuery<Row[]> {
  const words = [...new Set(wordsOf(search))]
  return words.reduce(
    (others, word) => sql`${others}
      and d.words @@ (to_tsquery('simple', ${`${word}:*`}) || plainto_tsquery(${stemmerOf(sql, language)}, ${word}))`,
    words.length > 0 || search === '' ? sql`true` : sql`false`,
  )
}

/** Returns what stands in for a key to shared minutes, for an hour; null if they are not shared. */
export async function giveMinutesPass(tx: ISql, meeting: number): Promise<string | null> {
  const pass = newKey()
  await tx`delete from plenum.minutes_pass where expires_at < now()`
  const { count } = await tx`
    insert into plenum.minutes_pass (hash, meeting_id, expires_at)
    select ${hashOf(pass)}, meeting_id, now() + interval '1 hour' from plenum.shared_minutes
    where meeting_id = ${meeting} for key share`
  return count > 0 ? pass : null
}
