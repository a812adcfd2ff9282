import { existsSync, readFileSync } from 'node:fs'
import type { Catalogue } from './texts.ts'

/** Reads a translation from its folder. In the bundle, build/texts.js puts the files' contents in place of this module. */
export function translation(language: string, name: string): Catalogue {
  const file = new URL(`${language}/${name}.json`, import.meta.url)
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Catalogue) : {}
}
