import compile from 'icu-minify/compile'
import { translation } from './files.ts'
import type { Language } from './languages.ts'
import { type Catalogue, type Compiled, type Texts, textsOf } from './texts.ts'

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
      const message = messages.get(key)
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
