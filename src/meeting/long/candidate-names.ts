// The term `oneOffice` knows a candidate by their name on the ballot. So a typed name must mean one person in all elections.

import type { ISql } from 'postgres'
import { nameKeys } from '../../edge/text/search-text.ts'
import { namesOn } from '../voting/marks.ts'
import { isSameCandidate } from '../voting/seats.ts'
import type { Question } from './questions.ts'
import type { Vote } from './read.ts'
import { refused } from './refused.ts'

type Office = Pick<Question, 'item' | 'terms' | 'candidates' | 'isClosed'>

/** A nominated member's name is not typed: it comes from the list, with the number of a namesake. */
type BallotName = Readonly<{ item: number; name: string; isTyped: boolean }>

function namesIn({ item, terms, candidates, isClosed }: Office): BallotName[] {
  if (isClosed === false) return candidates.map(({ name, user }) => ({ item, name, isTyped: user === null }))
  return terms.election ? namesOn(terms).map((name) => ({ item, name, isTyped: true })) : []
}

function indexNames(names: readonly BallotName[]): Map<string, Set<BallotName>> {
  const index = new Map<string, Set<BallotName>>()
  for (const one of names)
    for (const key of nameKeys(one.name)) index.set(key, (index.get(key) ?? new Set<BallotName>()).add(one))
  return index
}

async function requireNoNamesakes(sql: ISql, meeting: number, names: readonly string[]): Promise<void> {
  const [shared] = await sql<{ name: string }[]>`
    select min(name) as name from plenum.invited(${meeting}::bigint)
    where lower(name) in (select lower(unnest(${names as string[]}::text[])))
    group by lower(name) having count(*) > 1 order by 1 limit 1`
  if (shared) throw refused('sharedName', shared)
}

/** Throws if a name that is new in `offices` could give one person two seats, or cost a namesake theirs. */
export async function requireClearNames(sql: ISql, stored: Vote, offices: readonly Office[]): Promise<void> {
  const entryOf = ({ item, name }: BallotName): string => `${item} ${name}`
  const checked = new Set(stored.terms.oneOffice ? stored.questions.flatMap(namesIn).map(entryOf) : [])
  const all = offices.flatMap(namesIn)
  const index = indexNames(all)
  const repeated: string[] = []
  for (const { item, name } of all.filter((one) => one.isTyped && !checked.has(entryOf(one)))) {
    const alike = nameKeys(name)
      .flatMap((key) => [...(index.get(key) ?? [])])
      .filter((one) => one.item !== item)
    const other = alike.find((one) => !isSameCandidate(one.name, name))
    if (other) throw refused('twoSpellings', { name, other: other.name })
    if (alike.length > 0) repeated.push(name)
  }
  if (repeated.length > 0) await requireNoNamesakes(sql, stored.meeting, repeated)
}
