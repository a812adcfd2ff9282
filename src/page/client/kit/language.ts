import { readersLanguage } from './files.ts'

/** Returns the reader's first offered language, ignoring regions, or else the first one offered. */
export function chooseLanguage<Language extends string>(
  wanted: readonly string[],
  offered: readonly [Language, ...Language[]],
): Language {
  for (const tag of wanted) {
    const language = tag.toLowerCase().split(/[-_]/)[0]
    const found = offered.find((one) => one === language)
    if (found !== undefined) return found
  }
  return offered[0]
}

/** Returns the reader's first locale for this language, for formatting dates. Some systems report invalid tags. */
export function chooseTag(wanted: readonly string[], language: string): string {
  const isOne = (tag: string): boolean => {
    try {
      return Intl.DateTimeFormat.supportedLocalesOf(tag).length > 0
    } catch {
      return false
    }
  }
  const found = wanted.find((tag) => tag.toLowerCase().split('-')[0] === language && isOne(tag))
  return found ?? language
}

export const readersTag = (): string => chooseTag(navigator.languages, readersLanguage())

const languages = ['en', 'de', 'fr', 'sv'] as const

/** The languages that the pages support. */
export type Language = (typeof languages)[number]

/** Returns the texts in the reader's first supported language, or else in English. `tag` is for dates and times. */
export function chooseTexts<Texts>(
  catalogues: Readonly<Record<Language, Texts>>,
  wanted: readonly string[],
): { texts: Texts; language: Language; tag: string } {
  const language = chooseLanguage(wanted, languages)
  return { texts: catalogues[language], language, tag: chooseTag(wanted, language) }
}

/** Creates a value on first use. */
function lazy<T>(make: () => T): () => T {
  let made: T | undefined
  return () => (made ??= make())
}

/**
 * A language's number and plural formats, for its catalogue. Formats are slow to create, and a reader needs only one
 * language.
 */
export function speak(language: string) {
  const rules = lazy(() => new Intl.PluralRules(language))
  const numbers = lazy(() => new Intl.NumberFormat(language))
  const percents = lazy(() => new Intl.NumberFormat(language, { style: 'percent', maximumFractionDigits: 1 }))
  const lists = lazy(() => new Intl.ListFormat(language))
  return {
    number: (n: number) => numbers().format(n),
    percent: (part: number) => percents().format(part),
    list: (items: readonly string[]) => lists().format(items),
    /** `n` with its noun in the right form; # stands for the number. */
    plural: (n: number, one: string, other: string) =>
      (rules().select(n) === 'one' ? one : other).replaceAll('#', numbers().format(n)),
  }
}
