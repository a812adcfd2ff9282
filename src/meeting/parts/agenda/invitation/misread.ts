// Signs that items are not the agenda that the writer meant.
import type { Invited } from './items.ts'
import { isBusiness, isLabel, isMonth, isUnfinished, mentionsAgenda } from './words.ts'

/** The numbers in a title that look like those of items. "Wahl des 2. Vorsitzenden" and "4. Mai" have none. */
const numbersIn = (title: string): number[] =>
  Array.from(
    title.matchAll(/(?<=^|\s)(?:(?:TOP |(?<=^|[,;:–] )§ ?)(\d\d?)[.:)]?|\(?(\d\d?)[.)]) (?=\p{L})/gu),
  )
    .filter(
      ({ 0: mark, index }) =>
        !isUnfinished(title.slice(0, index).trimEnd()) && !isMonth(title.slice(index + mark.length)),
    )
    .map(([, named, bare]) => Number(named ?? bare))

/** Whether a title holds several items, as in a sentence or in two columns. */
export function isCrowded(items: readonly Invited[]): boolean {
  const own = new Set(items.map(({ number }) => number))
  const afterLast = (items.at(-1)?.number ?? Number.NaN) + 1
  return items.some(({ title, number }, at) => {
    const inside = numbersIn(title)
    if (number !== null) return inside.some((one) => !own.has(one) && [number + 1, afterLast].includes(one))
    const [, caption = ''] = /^([^:]*):[^,;]+[,;][^,;]+[,;]/.exec(title) ?? []
    const counts = inside.includes(2) && (inside.includes(1) || (items.length === 1 && inside.includes(3)))
    return at === 0 && (counts || mentionsAgenda(caption))
  })
}

/** The section "Agenda" of a letter whose sections were taken for items. An agenda's own item of that name is none. */
export function nestedAgenda(items: readonly Invited[]): Invited | undefined {
  const opening = items.findIndex(({ title }) => isBusiness(title))
  return items.find(({ title, text }, at) => {
    const hasBegun = opening !== -1 && opening <= at
    const parts = text.split('\n').filter((part) => part.trim() !== '')
    return isLabel(title) && parts.length > 1 && (!hasBegun || parts.filter(isBusiness).length > 1)
  })
}
