// What a cell or a heading says. A number is found in any language; ordinal words are known in a few.

const ordinals = [
  'first|erst|premi[eè]r|första|primer|prim|eerst',
  'second|zweit|deuxième|andra|segund|tweed',
  'third|dritt|troisième|tredje|tercer|terz|derd',
  'fourth|viert|quatrième|fjärde|cuart|quart|vierd',
  'fifth|fünft|cinquième|femte|quint|vijfd',
  'sixth|sechst|sixième|sjätte|sext|sest|zesd',
  'seventh|sieb(?:en)?t|septième|sjunde|s[eé]ptim|settim|zevend',
  'eighth|acht[e]|huitième|åttonde|octav|ottav|achtst',
  'ninth|neunt|neuvième|nionde|noven|negend',
  'tenth|zehnt|dixième|tionde|décim|decim|tiend',
]
const rankWords =
  'choi[cx]e?|rank|rang|pr[eéä]f[eé]ren\\p{L}*|pla[ct][eszt]+|wahl|wunsch|val|handsval|opci[oó]n|lugar|puesto|scelta|keuze|priorit\\p{L}*'
const ordinalWords = ordinals.map(
  (stems) => new RegExp(`(?<!\\p{L})(?:${stems})(?:[aeo]|e[rsn])?(?:${rankWords})?(?!\\p{L})`, 'iu'),
)
const rankWord = new RegExp(`(?:${rankWords})(?!\\p{L})`, 'iu')

const maxWording = 60

export const isUnranked = (cell: string): boolean =>
  /^(?:|[-–—]+|0(?:[.,]0*)?|no (?:opinion|answer)|skipped|under ?vote|n\/a)$/i.test(cell)

export const isNumber = (cell: string): boolean => /^\d+(?:[.,]0*)?$/.test(cell)

/** The rank in "2", "2nd choice", "Rang 2" or "Second choice"; null if there is none, or more than one number. */
export function rankIn(text: string): number | null {
  if (isNumber(text)) return Number.parseInt(text, 10)
  if (text.length > maxWording || text.includes('@')) return null
  const digits = /^(?:[^\d]*[^\d-])?(\d{1,3})\D*$/.exec(text)?.[1]
  if (digits !== undefined) return Number(digits)
  return /\d/.test(text) ? null : ordinalWords.findIndex((word) => word.test(text)) + 1 || null
}

/** Whether a text can be nothing but a rank. "Option 2" may as well be a name. */
export const isSurelyRank = (text: string): boolean =>
  rankIn(text) !== null && (/^\d+\S{0,4}$/.test(text) || rankWord.test(text))

/** A date, a time of day, or both, in any order of their parts. */
export const isTime = (cell: string): boolean =>
  cell.length <= maxWording && /\d[-/.] ?\d\d?[-/.] ?\d|\d:\d\d/.test(cell)

export const isWeightHeading = (heading: string): boolean =>
  /^(?:(?:vote |voting )?weights?|count|votes|shares|(?:stimm(?:en)?)?gewicht|anzahl|stimmen|anteile|poids|voix|tantièmes|vikt|antal|röster|andelar|peso|votos|cuotas?)$/i.test(
    heading,
  )

/** Whether a heading is that of a note about the paper, whose numbers are no ranks. */
export const isNoteHeading = (heading: string): boolean =>
  /^(?:precinct|district|(?:wahl|stimm)bezirk|overvote.?rank|has.?duplicate.?rank|(?:ballot|voter|precinct)[ _]?(?:id|number|style|portion)|(?:contest|tabulator|batch|record|collector|respon\w+|.*cvr)[ _]?id|cast vote record|last ?page|total(?: points| score)?)$/i.test(
    heading,
  )

/** Whether a paper counts 1, 2, 3, with no rank twice and none left out. */
export function countsFromOne(paper: readonly number[]): boolean {
  const ranks = paper.filter(Boolean)
  return new Set(ranks).size === ranks.length && Math.max(0, ...ranks) === ranks.length
}

/** The names of a ranking that a form has written into one cell, as "Ada;Bo;Cy;". */
export const namesIn = (cell: string): string[] =>
  cell
    .split(/[;>]/)
    .map((name) => name.trim())
    .filter(Boolean)

export const mostly = <T>(values: readonly T[], is: (value: T) => boolean): boolean =>
  values.filter(is).length * 2 > values.length

/** The words that all of these texts have. */
export function wordsInAll(texts: readonly string[]): string[] {
  const [first = [], ...others] = texts.map((text): string[] => text.toLowerCase().match(/\p{L}{3,}/gu) ?? [])
  return first.filter((word) => others.every((words) => words.includes(word)))
}
