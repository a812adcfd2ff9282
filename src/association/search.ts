import type { ISql, PendingQuery, Row } from 'postgres'

const escaped = (letter: string): string => `\\U${(letter.codePointAt(0) ?? 0).toString(16).padStart(8, '0')}`

/**
 * The condition that `text` contains `search`, whatever their case and accents. It spells out both cases of each letter,
 * since `lower()` knows only A to Z under the C locale.
 */
export function contains(sql: ISql, text: PendingQuery<Row[]>, search: string): PendingQuery<Row[]> {
  const letters = Array.from(search.normalize('NFD').replace(/[\u0300-\u036f]/g, ''))
  const pattern = letters
    .map((letter) =>
      [letter, letter.toLowerCase(), letter.toUpperCase()].filter((one) => one.length === letter.length),
    )
    .map((cases) => `[${cases.map(escaped).join('')}]`)
    .join('[\\u0300-\\u036f]*')
  return pattern === '' ? sql`true` : sql`normalize(${text}, nfd) ~ ${pattern}`
}
