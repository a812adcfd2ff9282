// Refuses tables of numbers that are probably not the ranks of one election.
import { BrokenFile, shown } from './ballot-file.ts'
import { hasEqualRanks, type Ranks } from './ranked.ts'
import { countsFromOne } from './table-cells.ts'
import type { Column } from './table-columns.ts'

const sampleRows = 200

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

/** `columns` are those of one question among `all`, and `lines` those of its papers. Throws `BrokenFile`. */
export function refuseDoubtful(
  columns: readonly Column[],
  all: readonly Column[],
  papers: readonly Ranks[],
  lines: readonly number[],
): void {
  const refuse = (doubt: string, row = 0): never => {
    throw new BrokenFile(lines[row] ?? 1, `${doubt}. To count the ranks as they stand, give -best lowest`)
  }
  // BetterVoting writes this column after a ranked race. Its other races have points.
  const next = all[all.findIndex(({ cells }) => cells === columns.at(-1)?.cells) + 1]
  if (next?.heading === 'overvote_rank') {
    const row = papers.findIndex((paper, at) => {
      const overvote = Number(next.cells[at])
      return overvote > 0 && !hasEqualRanks(paper) && paper.some((rank) => rank >= overvote)
    })
    if (row >= 0)
      refuse('this paper goes on after its "overvote_rank". Empty its ranks from that one on', row)
  } else if (
    all[0]?.heading === 'ballot_id' &&
    all[1]?.heading === 'precinct' &&
    !papers.every(countsFromOne)
  )
    refuse(
      'these numbers may be points. If so, give -best highest',
      papers.findIndex((one) => !countsFromOne(one)),
    )
  else if (columns.some(({ question }) => question === null)) {
    const doubt = strayIn(columns, papers.slice(0, sampleRows))
    if (doubt) refuse(doubt, papers.findIndex(hasEqualRanks))
  }
}
