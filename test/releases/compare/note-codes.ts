// Warnings and remarks reach a program as sentences. Their keys in a build's own texts serve as codes, so that wording may change.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'

export type CodeOf = (sentence: string) => string

/** A text with fewer fixed letters could match another's sentence. */
const minLetters = 9

/** The parts of a message between its arguments, which may be nested. */
function fixedParts(message: string): string[] {
  const flatter = message.replaceAll(/\{[^{}]*\}/g, '\n')
  return flatter === message ? message.split('\n') : fixedParts(flatter)
}

const escaped = (text: string): string => text.replaceAll(/[$()*+.?[\\\]^|]/g, '\\$&')

/** A sentence that no text of the checkout matches is its own code. */
export function readNoteCodes(checkout: string): CodeOf {
  const patterns = ['warnings', 'minutes', 'reasons', 'outcomes']
    .map((name) => readFileSync(join(checkout, `src/texts/en/${name}.json`), 'utf8'))
    .flatMap((file) => Object.entries<string>(JSON.parse(file)))
    .map(([code, message]) => {
      const parts = fixedParts(message)
      return {
        code,
        letters: parts.join('').length,
        pattern: new RegExp(`${parts.map(escaped).join('.*')}$`),
      }
    })
    .filter(({ letters }) => letters >= minLetters)
    .toSorted((one, other) => other.letters - one.letters)
  return (sentence) => patterns.find(({ pattern }) => pattern.test(sentence))?.code ?? sentence
}
