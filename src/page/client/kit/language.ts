import { readersLanguage } from './files.ts'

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
