import { catalogue } from '../../texts/catalogue.ts'
import english from '../../texts/en/seats.json' with { type: 'json' }
import { languages } from '../../texts/languages.ts'

export const seatTextsIn = catalogue('seats', english)

/** The usual ways of saying the same by hand. After "des" an office is in the genitive. */
const electionOf =
  /^(?:wahl des (.+?)e?s?|(?:election of(?: the)?|wahl der|élection d(?:u|es|e la)|elección de(?:l| la)?|val av) (.+))$/iu

/** A title without the words that say "election of", in any language: "Chair" of "Election: Chair". */
export function subjectOf(title: string): string {
  const prefixes = languages.map((language) => seatTextsIn(language)('due.election', { name: '' }))
  return title
    .slice(prefixes.find((prefix) => title.startsWith(prefix))?.length)
    .trim()
    .replace(electionOf, '$1$2')
}
