// Ranks the sections of the manual for a question in a volunteer's own words.
import { stemmer } from '@orama/stemmers/english'

/** A passage is a paragraph, an item of a list or a row of a table, as plain text. */
export type HelpSection = Readonly<{
  target: string
  title: string
  heading: string
  passages: readonly string[]
}>
export type HelpMatch = Readonly<{ section: HelpSection; passage: string; score: number }>
export type HelpSearch = (question: string) => HelpMatch[]

const fillerWords = new Set(
  'a an and are at be by can did do does for has have how i if in is it me my of on or our s t that the to was we what with you your'.split(
    ' ',
  ),
)

/** Everyday words, and the manual's word for each. Both the question and the manual are read through these. */
const synonyms: readonly (readonly [RegExp, string])[] = [
  [/\be-?mail/g, 'mail'],
  [/\bcall(s|ed|ing)? (it |the vote )?off\b/g, '$& cancel'],
  [/\bdelet/g, 'eras'],
  [/\b(agm|egm|(annual )?general (meeting|assembly))s?\b/g, 'call meeting'],
  [/\b(postal|absentee) (vot|ballot)\w*|\bvot\w+ by (post|letter)\b/g, 'paper answer'],
  [/\bnew (secretary|treasurer)\b/g, 'add organiser'],
  [/\bhandover\b/g, 'hand over'],
  [/\bsomeone\b/g, 'somebody'],
  [/\badmins?\b/g, 'administrator'],
]

function stemsOf(text: string): Set<string> {
  const unified = synonyms.reduce((sofar, [word, usual]) => sofar.replace(word, usual), text.toLowerCase())
  const words = unified.match(/[\p{L}\d]+/gu) ?? []
  return new Set(words.filter((word) => !fillerWords.has(word)).map((word) => stemmer(word)))
}

/**
 * Returns a search that gives each matching section once, with its best passage, the best section first.
 * A word counts for more if it is rare, or stands in the heading or in the passage's first sentence.
 */
export function indexHelp(sections: readonly HelpSection[]): HelpSearch {
  const entries = sections.flatMap((section) =>
    section.passages.map((passage) => ({
      section,
      passage,
      all: stemsOf(`${section.heading} ${passage}`),
      heading: stemsOf(section.heading),
      lead: stemsOf(passage.split(/[.:?] /)[0] ?? ''),
    })),
  )
  const rarityOf = (stem: string): number =>
    Math.log(entries.length / (1 + entries.filter(({ all }) => all.has(stem)).length))

  return (question) => {
    const asked = Array.from(stemsOf(question), (stem) => ({ stem, rarity: rarityOf(stem) }))
    const weightIn = (stems: ReadonlySet<string>): number =>
      asked.reduce((sum, { stem, rarity }) => sum + (stems.has(stem) ? rarity : 0), 0)
    const densityIn = (stems: ReadonlySet<string>): number => weightIn(stems) / Math.sqrt(1 + stems.size)
    const best = new Map<HelpSection, HelpMatch>()
    for (const { section, passage, all, heading, lead } of entries) {
      const score = weightIn(all) + densityIn(heading) + densityIn(lead)
      if (score > (best.get(section)?.score ?? 0)) best.set(section, { section, passage, score })
    }
    return [...best.values()].sort((a, b) => b.score - a.score)
  }
}
