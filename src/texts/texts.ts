import format from 'icu-minify/format'
import type { Language } from './languages.ts'

/** A catalogue as its file has it: ICU messages by key. */
export type Catalogue = Readonly<Record<string, string>>

export type Compiled = Parameters<typeof format>[0]
export type Values = Readonly<Record<string, string | number>>

/** One catalogue in one language. Calling it gives a message with its values filled in. */
export type Texts<English extends Catalogue> = {
  (key: keyof English & string, values?: Values): string
  readonly language: Language
  has: (key: string) => key is keyof English & string
  /** A decimal that is given as a text keeps all its digits. */
  number: (n: number | string) => string
  percent: (part: number) => string
  list: (items: readonly string[]) => string
  /** A colon or a semicolon with its spaces, to stand between two texts. */
  sign: (sign: ':' | ';') => string
}

/** Formats are slow to create, so each is made once. */
function kept<Options, Format>(
  Make: new (locales?: string | string[], options?: Options) => Format,
): (locales?: Intl.LocalesArgument, options?: Options) => Format {
  const made = new Map<string, Format>()
  return (locales, options) => {
    const key = JSON.stringify([locales, options])
    const found = made.get(key) ?? new Make(locales as string, options)
    made.set(key, found)
    return found
  }
}

const formatters = {
  getDateTimeFormat: kept<Intl.DateTimeFormatOptions, Intl.DateTimeFormat>(Intl.DateTimeFormat),
  getNumberFormat: kept<Intl.NumberFormatOptions, Intl.NumberFormat>(Intl.NumberFormat),
  getPluralRules: kept<Intl.PluralRulesOptions, Intl.PluralRules>(Intl.PluralRules),
}
const listFormat = kept<Intl.ListFormatOptions, Intl.ListFormat>(Intl.ListFormat)

/** `find` returns a compiled message, or undefined if the catalogue has no such key. */
export function textsOf<English extends Catalogue>(
  language: Language,
  find: (key: string) => Compiled | undefined,
): Texts<English> {
  const say = (key: string, values: Values = {}): string =>
    format(find(key) ?? key, language, values, { formatters }) as string
  return Object.assign(say, {
    language,
    has: (key: string): key is keyof English & string => find(key) !== undefined,
    number: (n: number | string) =>
      formatters.getNumberFormat(language, { maximumFractionDigits: 6 }).format(n as number),
    percent: (part: number) =>
      formatters.getNumberFormat(language, { style: 'percent', maximumFractionDigits: 1 }).format(part),
    list: (items: readonly string[]) => listFormat(language).format(items),
    sign: (sign: ':' | ';') => `${language === 'fr' ? '\u00a0' : ''}${sign} `,
  })
}
