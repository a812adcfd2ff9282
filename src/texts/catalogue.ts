import compile from 'icu-minify/compile'
import { translation } from './files.ts'
import type { Language } from './languages.ts'
import { type Catalogue, type Compiled, type Texts, textsOf } from './texts.ts'

/** Messages that stand in for a language's own, by the name of their catalogue. */
type StandIns = Readonly<Record<string, Catalogue>>

let standIns: readonly Partial<Record<Language, StandIns>>[] = []

/**
 * Runs `write` with other messages in place of today's: the first set that has a message gives it.
 * `write` must be synchronous, as all catalogues share the sets meanwhile.
 */
export function withStandIns<Result>(sets: typeof standIns, write: () => Result): Result {
  const before = standIns
  standIns = sets
  try {
    return write()
  } finally {
    standIns = before
  }
}

/** The server's way to a catalogue, in any language. `name` is that of its files. Messages are compiled on first use. */
export function catalogue<English extends Catalogue>(
  name: string,
  english: English,
): (language: Language) => Texts<English> {
  const opened = new Map<Language, Texts<English>>()
  const open = (language: Language): Texts<English> => {
    const messages = new Map(Object.entries({ ...english, ...translation(language, name) }))
    const compiled = new Map<string, Compiled>()
    return textsOf(language, (key) => {
      const message = standIns.map((set) => set[language]?.[name]?.[key]).find(Boolean) ?? messages.get(key)
      if (message === undefined) return undefined
      if (!compiled.has(message)) compiled.set(message, compile(message))
      return compiled.get(message)
    })
  }
  return (language) => {
    const texts = opened.get(language) ?? open(language)
    opened.set(language, texts)
    return texts
  }
}
