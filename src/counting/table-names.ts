// Names as voters type them: a second spelling must not split a candidate's votes.
import { BrokenFile, shown } from './ballot-file.ts'
import type { Similar } from './split-votes.ts'

export const folded = (name: string): string =>
  name
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s\p{Cf}]/gu, '')

/** For each name, the most frequent of those that differ from it only in case or spaces. */
export function spellingsOf(typed: readonly string[]): Map<string, string> {
  const counts = new Map<string, number>()
  for (const name of typed) counts.set(name, (counts.get(name) ?? 0) + 1)
  const rising = Array.from(counts).sort(([a, m], [b, n]) => m - n || (a < b ? 1 : -1))
  const usual = new Map(rising.map(([name]) => [folded(name), name]))
  return new Map(rising.map(([name]) => [name, usual.get(folded(name)) ?? name]))
}

type Forms = { name: string; words: string[]; initials: string; slips: string[] }

/** A name's words without accents, and what remains of it when one letter is dropped. */
function formsOf(name: string): Forms {
  const bare = name
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\u0300-\u036f'’]/g, '')
  const words = bare.split(/[\s.,*_()!-]+/).filter(Boolean)
  const slips = Array.from(
    bare.slice(0, 40).matchAll(/(?<=\p{L})\p{L}/gu),
    ({ index }) => bare.slice(0, index) + bare.slice(index + 1),
  )
  const initials = words.map(([letter]) => letter).join('')
  return { name, words: words.sort(), initials, slips: bare.length > 3 ? [bare, ...slips] : [bare] }
}

/** Whether a name is short for another, as "Berg", "A. Berg", "Alex" and "AB" are for "Alexa Berg". */
function isShortFor({ words }: Forms, long: Forms): boolean {
  const rest = long.words.filter((word) => !words.includes(word))
  const begins = (word: string): boolean => /\D$/.test(word) && rest.some((one) => one.startsWith(word))
  return words.join() === long.initials || words.every((word) => long.words.includes(word) || begins(word))
}

/**
 * Finds similar names that no paper has together.
 *
 * @throws BrokenFile if they differ only in accents, punctuation or the order of their words
 */
export function similarNames(
  names: readonly string[],
  orders: readonly string[][],
  lines: readonly number[],
): Similar[] {
  const forms = names.map(formsOf)
  return forms.flatMap((a, at) =>
    forms.slice(at + 1).flatMap((b, after): Similar[] => {
      const isPart = isShortFor(a, b) || isShortFor(b, a)
      if (!isPart && !a.slips.some((one) => b.slips.includes(one))) return []
      if (orders.some((order) => order.includes(a.name) && order.includes(b.name))) return []
      if (a.words.join() !== b.words.join()) return [[at, at + 1 + after]]
      const doubt = `${shown(a.name)} and ${shown(b.name)} may be one person`
      const line = lines[orders.findIndex((order) => order.includes(a.name))] ?? 1
      throw new BrokenFile(line, `${doubt}. Spell them alike, or add a word that tells them apart`)
    }),
  )
}
