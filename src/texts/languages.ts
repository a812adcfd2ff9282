import names from './languages.json' with { type: 'json' }

export type Language = keyof typeof names

/** Each language's name in that language. */
export const languageNames: Readonly<Record<Language, string>> = names

/** English comes first: it is the source of the others, and what a reader of none of them gets. */
export const languages = Object.keys(names) as [Language, ...Language[]]

/** These have every message. Any other language may be partial, and shows English where it lacks one. */
export const completeLanguages: readonly Language[] = ['en', 'de', 'fr', 'sv', 'es']

/** Returns the reader's first language that Plenum speaks, ignoring regions, or else English. */
export function languageOf(wanted: readonly string[]): Language {
  for (const tag of wanted) {
    const language = tag.toLowerCase().split(/[-_]/)[0]
    const found = languages.find((one) => one === language)
    if (found !== undefined) return found
  }
  return languages[0]
}
