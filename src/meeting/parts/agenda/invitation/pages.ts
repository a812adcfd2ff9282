// Text that is copied from a PDF has the foot of each page, and the head of the next, in the middle of the agenda.

const named =
  /^(?:(?:page|seite|sida|sid\.|p[aá]gina|p[aá]g\.) \d{1,2}(?: ?(?:\p{L}{1,4}|[/(]) ?\d{1,2}\)?)?|[-–] \d{1,2} [-–])$/iu
/** "Sivu 1/2" in any language, but "Round 1 of 2" too. */
const counted = /^(?:\p{L}{1,10} )?\d{1,2} ?(?:\p{L}{1,4}|[/(]) ?\d{1,2}\)?$/u

/** A foot or a head has no more lines than this. */
const maxLines = 3

/** Empties each page number, and the lines beside it that repeat the letterhead or come on other pages too. */
export function withoutPageBreaks(raws: readonly string[]): string[] {
  const texts = raws.map((raw) => raw.trim())
  const times = new Map<string, number>()
  for (const text of texts) times.set(text, (times.get(text) ?? 0) + 1)
  const letterhead = texts.find((text) => text !== '') ?? ''
  const isRepeated = (text = ''): boolean =>
    /^\p{L}.{7}/u.test(text) &&
    ((times.get(text) ?? 0) > 1 ||
      (letterhead.length > 7 && text !== letterhead && text.startsWith(letterhead)))
  const beside = (at: number, step: 1 | -1): number[] => {
    const near = Array.from({ length: maxLines }, (_, n) => at + step * (n + 1)).filter((one) => texts[one])
    const end = near.findIndex((one) => !isRepeated(texts[one]))
    return end === -1 ? near : near.slice(0, end)
  }
  const kept = [...raws]
  for (const [at, text] of texts.entries()) {
    if (!named.test(text) && !counted.test(text)) continue
    const repeated = [...beside(at, -1), ...beside(at, 1)]
    if (named.test(text) || repeated.length > 0) for (const one of [at, ...repeated]) kept[one] = ''
  }
  return kept
}
