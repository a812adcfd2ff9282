import { preferredLanguage } from '../../../edge/http/language.ts'
import { catalogue } from '../../../texts/catalogue.ts'
import english from '../../../texts/en/record.json' with { type: 'json' }
import ofLines from '../../../texts/en/lines.json' with { type: 'json' }
import ofWorkings from '../../../texts/en/workings.json' with { type: 'json' }
import { type Language, languages } from '../../../texts/languages.ts'
import type { Catalogue, Texts, Values } from '../../../texts/texts.ts'

/** The page's texts in one language. Members' messages are not translated. */
export type Words = Texts<typeof english>

const wordsIn = catalogue('record', english)

const linesIn = catalogue('lines', ofLines)
/** The terms, arithmetic and keys of an assembly's votes. Only the transcript shows them, so pages do not load them. */
const workingsIn = catalogue<Catalogue>('workings', ofWorkings)

export function lineWordsIn(language: Language): Texts<Catalogue> {
  const [lines, workings] = [linesIn(language), workingsIn(language)]
  const say = (key: string, values?: Values): string =>
    lines.has(key) ? lines(key, values) : workings(key, values)
  return Object.assign(say, workings, {
    has: (key: string): key is string => lines.has(key) || workings.has(key),
  })
}

/** The page's words in the language that Accept-Language prefers; English by default. */
export const chooseWords = (accepted: string): Words => wordsIn(preferredLanguage(accepted, languages))
