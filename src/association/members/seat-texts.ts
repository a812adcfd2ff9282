import { catalogue } from '../../texts/catalogue.ts'
import english from '../../texts/en/seats.json' with { type: 'json' }
import { languages } from '../../texts/languages.ts'

export const seatTextsIn = catalogue('seats', english)

/** A title without the words that Plenum puts before a due office, in any language: "Chair" of "Election: Chair". */
export function subjectOf(title: string): string {
  const prefixes = languages.map((language) => seatTextsIn(language)('due.election', { name: '' }))
  return title.slice(prefixes.find((prefix) => title.startsWith(prefix))?.length).trim()
}
