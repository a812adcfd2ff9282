import type postgres from 'postgres'
import type { ISql, PendingQuery, Row } from 'postgres'
import { nameSearch, readingsOf } from '../edge/text/search-text.ts'

type Person = { id: number; text: string }

/**
 * Runs `nameSearch()` on a query of ids and texts, and returns the ids that fit, or null for an empty search. SQL cannot
 * fold letters in every encoding, so it only drops the plain ASCII texts that lack the search's first word.
 */
export async function findPeople(
  sql: ISql,
  people: PendingQuery<Row[]>,
  search: string,
): Promise<number[] | null> {
  if (search.trim() === '') return null
  const fits = nameSearch(search)
  const [plain = null, spelled = null] = readingsOf(search).map(([word = '']) =>
    /^[ -~]+$/.test(word) ? word : null,
  )
  const ids: number[] = []
  const query: Promise<Person[]> = sql<Person[]>`
    select id, text from (${people}) p (id, text), lower(text collate "C") lowered
    where text ~ '[^ -&(-~]' or strpos(lowered, ${plain}::text) > 0 or strpos(lowered, ${spelled}::text) > 0`
  await (query as postgres.PendingQuery<Person[]>).forEach(({ id, text }) => {
    if (fits(text)) ids.push(id)
  })
  return ids
}

/** SQL for whether `id` is among what `findPeople()` has returned. */
export const isFound = (sql: ISql, id: PendingQuery<Row[]>, ids: number[] | null): PendingQuery<Row[]> =>
  ids === null ? sql`true` : sql`${id} in (select unnest(${ids}::bigint[]))`
