import compile from 'icu-minify/compile'
import { type Catalogue, type Compiled, type Texts, textsOf } from '../../../texts/texts.ts'
import { importTexts, readersLanguage } from './files.ts'
import { awaitQuietly } from './unready.ts'

/** Set by build/pages.js. Unit tests run without a build, and get English. */
declare const BUILT_AS: 'page' | 'part' | undefined

/** Each file of texts adds its catalogues here, under names such as `de/desk`. */
declare const pageTexts: Readonly<Record<string, Readonly<Record<string, Compiled>>>>

// No module that has words runs before they are there. `loadPart` does the same for a part.
if (typeof BUILT_AS !== 'undefined' && BUILT_AS === 'page')
  await awaitQuietly((failed) => importTexts('page', failed))

/** A catalogue in the reader's language. The build puts the catalogue's name in the place of its English file. */
export function catalogue<English extends Catalogue>(english: English): Texts<English> {
  if (typeof BUILT_AS === 'undefined')
    return textsOf('en', (key) => (Object.hasOwn(english, key) ? compile(english[key] ?? '') : undefined))
  const language = readersLanguage()
  const messages = pageTexts[`${language}/${english as unknown as string}`] ?? {}
  return textsOf(language, (key) => (Object.hasOwn(messages, key) ? messages[key] : undefined))
}
