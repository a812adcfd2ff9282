// What speaks against the way in which a table was read.
import { BrokenFile, type Rival, shown } from './ballot-file.ts'
import { isError } from './error-cells.ts'
import { hasEqualRanks, type Ranks } from './ranked.ts'
import { countsFromOne, isNumber, isSurelyRank, mostly, namesIn, rankIn } from './table-cells.ts'
import { type Column, overlap, type Question } from './table-columns.ts'
import type { Row } from './table-csv.ts'

/** One question as it was read. `unused` columns are left out unasked, and the rows `above` are title and headings. */
type Table = Question &
  Readonly<Record<'all' | 'unused', readonly Column[]>> &
  Readonly<{ names: string[]; ranks: Ranks[]; lines: number[]; above: Row[]; best: string | undefined }>

const sampleRows = 200
const asTheyStand = 'To count the ranks as they stand, give -best lowest'
const points =
  /(?<![a-z])(?:points|1 (?:point|star)|pts?|scores?|stars|^rate|rating|punkte?|sterne|puntos?|poäng|(?:[2-9]|10|higher|highest) ?(?:[=:(–-]|is) ?(?:best|better|highest|most)|1 ?(?:[=:(–-]|is) ?(?:worst|lowest|least))\b/i
const weight = /^n$|\b(?:ballots|papers|voters|votes|count|freq\w*|times|qty|quantity|weight|shares)\b/i
const lastPlace = /\b(?:last|least|worst|backup|against|letzte|dernier|sista)\b/i
const voter = /^(?:(?:voter|member|user|ballot|your |full )[ _]?(?:id|name|number|no\.?)?|id|name|token)$/i
const subject = /^(?:[ck]andida\w+|nominees?|options?|office|race|contest)(?:[ _](?:id|name))?$/i
const noName =
  /^\W*(?:none|nobody|no one|n\.?a|nan|null|blan[kc]o?|empty|skip|(?:un|not )ranked|abst[ae]\p{L}+|no (?:\w+ )?(?:preference|choice|vote|selection)|.*write.?ins?|invalid|spoil\w+|yes|no|true|false|ja|nein|nej|oui|non|enthaltung|ungültig|keine(?:r| .+)?|aucun|ninguno|ingen|avstår|\?)\W*$/iu
const noPaper = /^(?:totals?|sum(?:me)?|invalid|spoil(?:ed|t)|rejected|revoked|ungültig|survey preview)$/i

/**
 * People tell their favourites apart, and leave the rest level. So most papers that share their best number, and have a
 * single worst one, were probably numbered the other way round.
 */
export function seemsReversed(papers: readonly Ranks[]): boolean {
  let [levelAtTop, levelAtBottom] = [0, 0]
  for (const paper of papers) {
    const given = paper.filter(Boolean)
    const [top = 0, bottom = 0] = [Math.min(...given), Math.max(...given)].map(
      (end) => given.filter((rank) => rank === end).length,
    )
    // The names without a number are level at the bottom.
    const below = paper.length - given.length || bottom
    if (top > below) levelAtTop++
    if (top < below) levelAtBottom++
  }
  return levelAtTop >= 2 && levelAtTop > 2 * levelAtBottom && levelAtTop * 4 >= papers.length
}

/** Ticked boxes are exported like a ranking, but always in the order of the form. */
function seemTicked(papers: readonly Ranks[]): boolean {
  const pairs = new Set(
    papers.flatMap((paper) =>
      paper.flatMap((rank, at) => (rank > 1 ? `${paper.indexOf(rank - 1)},${at}` : [])),
    ),
  )
  const isTurned = Array.from(pairs).some((pair) => pairs.has(pair.split(',').reverse().join()))
  return !isTurned && new Set(papers.map(String)).size > 3 && mostly(papers, (paper) => paper.includes(0))
}

/** Equal ranks that come only from the columns at one end are those of a district, or of a second question. */
function strayIn(columns: readonly Column[], papers: readonly Ranks[]): string | null {
  const level = papers.filter(hasEqualRanks).length
  if (level < 2 || papers.length < 3) return null
  const restartsAt = (at: number, paper: Ranks): boolean =>
    countsFromOne(paper.slice(0, at)) && (paper.includes(1, at) || !paper.slice(at).some(Boolean))
  const second = columns.slice(0, -1).find((_, at) => at > 1 && papers.every((one) => restartsAt(at, one)))
  if (second)
    return `the papers count from 1 again at ${shown(second.heading)}. If another question begins there, write the headings as "Chair [Ada]"`
  if (level * 2 < papers.length) return null
  for (const [from, to] of [[1], [0, -1], [2], [0, -2], [1, -1]]) {
    const rest = columns.slice(from, to)
    const stray = columns.filter((one) => !rest.includes(one)).map(({ heading }) => shown(heading))
    const sound = papers.filter((paper) => countsFromOne(paper.slice(from, to))).length
    if (rest.length > stray.length && sound >= papers.length * 0.9)
      return `the papers count 1, 2, 3 only without ${stray.join(' and ')}. Give -ignore or -weights with the heading of a column that is no candidate's`
  }
  return null
}

const isWordedRank = (cell: string): boolean => !isNumber(cell) && isSurelyRank(cell) && !points.test(cell)
const isRankHeading = (label: string): boolean => isSurelyRank(label) && /^\S+(?: \S+)?$/.test(label)

/** Numbers are believed to be ranks if the papers count from 1, and nothing calls them points. */
function doubtOfRanks({ columns, names, ranks, lines, all, above }: Table): string | null {
  // BetterVoting writes this column after a ranked race. Its other races have points.
  const next = all[all.findIndex(({ cells }) => cells === columns.at(-1)?.cells) + 1]
  if (next?.heading === 'overvote_rank') {
    const ends = next.cells.map((cell) => Number(cell) || Infinity)
    const row = ranks.findIndex((paper, at) => !hasEqualRanks(paper) && Math.max(...paper) >= ends[at]!)
    return row < 0 ? null : `line ${lines[row]} goes on after its "overvote_rank". Empty those ranks`
  }
  if (names.every(isRankHeading) && names.some((name) => rankIn(name) === 1))
    return 'both the headings and the cells are ranks, and neither has names'
  const marked = ranks.filter((paper) => paper.some(Boolean))
  const zerosIn = (row: number): number => columns.filter(({ cells }) => /^0\b/.test(cells[row]!)).length
  const zeros = ranks.flatMap((paper, row) => (paper.some(Boolean) ? zerosIn(row) : []))
  if (mostly(zeros, (count) => count === 1) && !ranks.some((paper) => paper.includes(names.length)))
    return 'most papers have a 0. If that is the best, add 1 to each number. They may be points too: -best highest'
  const isUneven = !ranks.every(countsFromOne)
  if (isUneven && ranks.length > 1 && names.every((_, n) => countsFromOne(ranks.map((one) => one[n] || -1))))
    return 'the columns count 1, 2, 3. Give each paper a row, and each candidate a column'
  const stray = columns.some((one) => one.question === null) && strayIn(columns, ranks.slice(0, sampleRows))
  const title = above.slice(0, -1).flatMap(({ cells }) => cells)
  const isWorded = columns.some(({ values }) => values.some(isWordedRank))
  const arePoints =
    columns.every(({ heading, values }) => [...title, heading, ...values].some((one) => points.test(one))) ||
    (mostly(zeros, Boolean) &&
      mostly(marked, (paper) => Math.max(...paper) > paper.filter(Boolean).length)) ||
    (isUneven && all[0]?.heading === 'ballot_id' && all[1]?.heading === 'precinct') ||
    mostly(marked, (paper) => !paper.includes(1)) ||
    (!stray && seemsReversed(ranks))
  const advice = 'these numbers may be points, so that higher means better. If so, give -best highest'
  return arePoints && !isWorded ? advice : stray || null
}

/** Cells are believed to be names if none is built of others, and no heading is one of them. */
function doubtOfNames({ layout, columns, names, ranks, above }: Table): string | null {
  const [{ heading, label, values }, later] = [columns[0]!, columns.slice(1)]
  const isName = (text: string): boolean => names.includes(text.trim())
  const built = names.find((name, at) => {
    const part = name.split(/\(?\d+[x).]?|[|\n>;:#/]/).find((one) => one !== name && isName(one))
    if (part) return !ranks.some((paper) => paper[at] && paper[names.indexOf(part.trim())])
    return /=|[*^] ?\d+$/.test(name) || name.split(/[,&+]| and /).filter(isName).length > 1
  })
  // In "5 Ada>Bo", only the first names begin with a number.
  const isCounted = names.every((name, at) =>
    ranks.every((one) => !one[at] || /^\d/.test(name) === (one[at] === 1)),
  )
  if (built ?? isCounted)
    return `${shown(built ?? values[0] ?? '')} is more than a name. Numbers of papers need a column "count", and equal ranks a column for each candidate`
  const isUnheaded = !above.at(-1)?.cells.includes(heading)
  const isApart = isUnheaded && values.length > 1 && later.length > 1 && !overlap(later, columns[0]!)
  if (isApart || !mostly(namesIn(heading), (one) => !isName(one))) return 'the table needs a row of headings'
  if (layout === 'list')
    return isRankHeading(label) || seemTicked(ranks) ? `${shown(heading)} may hold ticked boxes` : null
  const upper = columns.slice(0, names.length - 1)
  const last = upper.find((one) => !rankIn(one.label) && lastPlace.test(one.label))
  if (last || (isRankHeading(label) && rankIn(label) !== 1))
    return `the place of ${shown(last?.heading ?? heading)} is not clear. Head the columns 1, 2, 3`
  return !rankIn(label) && names.length < columns.length ? `${shown(values[0] ?? '')} may be a rating` : null
}

/** @throws BrokenFile */
export function refuseDoubtful(table: Table): void {
  const { layout, columns, ranks, unused, above, best } = table
  const numbers = [...columns, ...unused].filter(({ cells }) => cells.some((one) => /^[\d.,]+$/.test(one)))
  const isVoter = (one: Column): boolean => columns.includes(one) && voter.test(one.label)
  // Weights would not fill the gap in 1, 2, 3 on every paper.
  const completesRanks = (one: Column): boolean =>
    layout === 'ranks' && columns.includes(one) && ranks.every(countsFromOne)
  const odd = numbers.find((one) => (weight.test(one.label) || isVoter(one)) && !completesRanks(one))
  const side = unused.find(({ heading, values }) => subject.test(heading) && values.length > 1)
  const doubt =
    (odd && `${shown(odd.heading)} may hold weights, or voters' numbers. Name it with -weights or -ignore`) ??
    (side && `by ${shown(side.heading)}, the rows are not the papers of one election`) ??
    (layout === 'ranks' ? !best && doubtOfRanks(table) : doubtOfNames(table))
  if (doubt) throw new BrokenFile(above.at(-1)?.line ?? 1, best ? doubt : `${doubt}. ${asTheyStand}`)
}

/** Rows that may not count: all but a voter's first, all but their last, and those marked as no paper or not sent. */
function rivalRows({ heading, cells, values }: Column, lines: readonly number[]): Rival[] {
  const keyed = cells.map((cell, row) => [cell.toLowerCase(), row] as const)
  const without = (why: string, is: (cell: string, row: number) => boolean): Rival[] => {
    const some = lines.filter((_, row) => is(...keyed[row]!))
    const doubt = `By ${shown(heading)}, line ${some[0]} ${why}. Delete the rows that do not count, or give -ignore with that heading.`
    return some.length > 0 && some.length < lines.length ? [{ doubt, lines: new Set(some) }] : []
  }
  const isVoters = values.length > 1 && (voter.test(heading) || mostly(values, (one) => one.includes('@')))
  const repeats = (isVoters ? [new Map(keyed.toReversed()), new Map(keyed)] : []).flatMap((kept) =>
    without(
      'is one of several from one voter',
      (one, row) => !/^-?$|^anonym/.test(one) && kept.get(one) !== row,
    ),
  )
  const isStatus = /^(?:submitdate|date submitted|finished|valid)$/i.test(heading)
  const invalid = isStatus ? /^(?:|0|no|false)$/ : noPaper
  return [...repeats, ...without('may be no valid paper', (cell) => invalid.test(cell))]
}

/** The other readings that a count has to try. */
export function rivalsOf({ layout, columns, names, ranks, unused, lines, best }: Table): Rival[] {
  const rivals = unused.flatMap((one) => rivalRows(one, lines))
  if (layout === 'ranks' || best === 'lowest') return rivals
  // In any language, a word for "nobody" fills the end of papers, and no name follows it.
  const twice = new Set(columns.at(-1)?.cells.filter((cell, row) => cell === columns.at(-2)?.cells[row]))
  const isLast = (at: number): boolean => ranks.every((one) => !one[at] || one[at] === Math.max(...one))
  const words = names.filter((name, at) => noName.test(name.slice(0, 60)) || (twice.has(name) && isLast(at)))
  // Such words are the options if no others are ranked. Under other headings they may be a yes or no to each name.
  const arePlaces = layout === 'list' || columns.every(({ label }) => rankIn(label))
  if (words.length === names.length && arePlaces) return rivals
  const doubt = `${words.map(shown).join(', ')} may be no candidate. If so, empty those cells. ${asTheyStand}.`
  return words.length > 0 ? [...rivals, { doubt, withdrawn: words.map((one) => names.indexOf(one)) }] : rivals
}

/** Warns of what is counted although no voter may have written it: a spreadsheet's error, and a rule across the table. */
export function oddCellWarnings({ columns, lines }: Table): string[] {
  const linesWith = (test: (row: number) => boolean): number[] => lines.filter((_, row) => test(row))
  const where = ([first, ...more]: number[]): string =>
    `line ${first}${more.length > 0 ? ` and ${more.length} more` : ''}`
  const faulty = columns.filter(({ values }) => values.some(isError))
  const errors = linesWith((row) => faulty.some(({ cells }) => isError(cells[row] ?? '')))
  const rules = linesWith((row) => columns.every(({ cells }) => /^[-–—]+$/.test(cells[row] ?? '')))
  const error = faulty[0]?.values.find(isError)
  const warnings: string[] = []
  if (error)
    warnings.push(
      `A spreadsheet's error such as ${shown(error)} is no rank (${where(errors)}). Correct it, and count again.`,
    )
  if (rules.length > 0)
    warnings.push(
      `A row of dashes is counted as a blank paper (${where(rules)}). Delete it if it is no paper.`,
    )
  return warnings
}
