import { preferredLanguage } from '../../edge/language.ts'
import { catalogue } from '../../texts/catalogue.ts'
import english from '../../texts/en/record.json' with { type: 'json' }
import ofLines from '../../texts/en/lines.json' with { type: 'json' }
import { languages } from '../../texts/languages.ts'
import type { Texts } from '../../texts/texts.ts'

/** The page's texts in one language. Members' messages are not translated. */
export type Words = Texts<typeof english>

const wordsIn = catalogue('record', english)

export const lineWordsIn = catalogue('lines', ofLines)

/** The page's words in the language that Accept-Language prefers; English by default. */
export const chooseWords = (accepted: string): Words => wordsIn(preferredLanguage(accepted, languages))
