// Proposes an invitation's own words for a meeting that is moved.

const dateOf = (when: string): Date => new Date(`${when.slice(0, 10)}T00:00Z`)

const ordinalEndings: Partial<Record<Intl.LDMLPluralRule, string>> = { one: 'st', two: 'nd', few: 'rd' }

/** The usual ways of writing a day, those with a year first. Each day has them in the same order. */
function spellingsOf(date: Date, language: string): string[] {
  const locales = language === 'en' ? ['en-GB', 'en-US'] : [language]
  const written = (locale: string, options: Intl.DateTimeFormatOptions): string =>
    date.toLocaleDateString(locale, { ...options, timeZone: 'UTC' })
  const inWords = (year?: 'numeric'): string[] => {
    const plain = locales.map((locale) => written(locale, { day: 'numeric', month: 'long', year }))
    const ending =
      ordinalEndings[new Intl.PluralRules('en', { type: 'ordinal' }).select(date.getUTCDate())] ?? 'th'
    return language === 'en' ? [...plain, ...plain.map((one) => one.replace(/\d+/, `$&${ending}`))] : plain
  }
  const inDigits = (['2-digit', 'numeric'] as const).map((digits) =>
    written(locales[0] ?? language, { day: digits, month: digits, year: 'numeric' }),
  )
  return [...inWords('numeric'), ...inDigits, date.toISOString().slice(0, 10), ...inWords()]
}

const weekdayOf = (date: Date, language: string): string =>
  date.toLocaleDateString(language, { weekday: 'long', timeZone: 'UTC' })

const literal = (text: string): string => text.replace(/[.]/g, '\\.').replace(/ /g, '\\s')

/** The text with the new day wherever it names the former one, and with the new weekday where that stands before it. */
export function redatedText(text: string, formerWhen: string, when: string, language: string): string {
  const [former, next] = [dateOf(formerWhen), dateOf(when)]
  if (Number.isNaN(next.getTime())) return text
  const [was, is] = [spellingsOf(former, language), spellingsOf(next, language)]
  const weekday = `(?:${weekdayOf(former, language)}(,?\\s(?:\\p{L}{2,3}\\s)?))?`
  // The same day of another year is another day.
  const day = `(?<!\\d)(${was.map(literal).join('|')})(?!\\d|\\p{L}|(?:,| de)? \\d{4}(?!-))`
  return text.replace(new RegExp(weekday + day, 'gu'), (_, between: string | undefined, found: string) => {
    const lead = between === undefined ? '' : weekdayOf(next, language) + between
    return lead + (is[was.indexOf(found.replace(/\s/g, ' '))] ?? found)
  })
}
