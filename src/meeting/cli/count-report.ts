// What `plenum count` prints. Candidates are numbered from 1 here, as in the file.
import type { BallotFile, Elections } from '../../counting/ballot-file.ts'
import { decimal, sum } from '../../counting/decimal.ts'
import type { RankedCount, SettledTie, Stage, Tie } from '../../counting/ranked.ts'
import { printable } from '../../edge/text/printable.ts'

export type Counted = Readonly<{
  file: BallotFile
  /** Its number, if the file has several. */
  question: number | null
  method: string
  seats: number
  count: RankedCount
  /** The lines whose papers have equal ranks, and count only up to these. */
  overvotes: readonly number[]
  /** The lines whose papers do not rank every name, where the method needs that. */
  voided: readonly number[]
}>

/** `questions` is the number of those in the file. */
type Report = Omit<Elections, 'elections'> & Readonly<{ questions: number; counts: readonly Counted[] }>

const numbers = (candidates: readonly number[]): number[] => candidates.map((one) => one + 1)

function totalsOf({ papers, places, withdrawn }: BallotFile): { papers: string; blank: string } {
  const total = (some: typeof papers): string => decimal(sum(some.map(({ weight }) => weight)), places)
  const blank = papers.filter(({ paper }) =>
    paper.every((rank, one) => rank === 0 || withdrawn.includes(one)),
  )
  return { papers: total(papers), blank: total(blank) }
}

export function asJson({ counts, notes, warnings }: Report): string {
  const [only, ...others] = counts.map(fieldsOf)
  return JSON.stringify({
    ...(others.length === 0 ? only : { questions: [only, ...others] }),
    notes,
    warnings,
  })
}

function fieldsOf({ file, method, seats, count, overvotes, voided }: Counted): object {
  const { stages, pairs, points, order, tie } = count
  const { papers, blank } = totalsOf(file)
  return {
    method,
    title: file.title,
    candidates: file.names,
    withdrawn: numbers(file.withdrawn),
    seats,
    papers: Number(papers),
    blank: Number(blank),
    elected: numbers(count.elected).sort((a, b) => a - b),
    tie: tie && { ...tie, among: numbers(tie.among) },
    settled: count.settled.map((one) => ({ ...one, among: numbers(one.among), picked: one.picked + 1 })),
    stages: stages.map(({ votes }) => votes),
    steps: stages.map(({ step, candidate, quota, exhausted, elected }) => ({
      step,
      candidate: candidate === null ? null : candidate + 1,
      quota,
      exhausted,
      elected: numbers(elected),
    })),
    ...(pairs && { pairs }),
    ...(points && { points, void: voided }),
    ...(order && { order: numbers(order) }),
    overvotes,
  }
}

/** Lines up the columns: the last to the left, the others to the right. */
function table(rows: readonly (readonly string[])[]): string[] {
  const width = (column: number): number => Math.max(...rows.map((row) => row[column]?.length ?? 0))
  const widths = (rows[0] ?? []).map((_, column) => width(column))
  return rows.map((row) =>
    `  ${row.map((cell, column) => (column < row.length - 1 ? cell.padStart(widths[column]!) : cell)).join('  ')}`.trimEnd(),
  )
}

const stakes: Record<Tie['for'], string> = {
  exclusion: 'who is excluded',
  surplus: 'whose surplus is transferred first',
  seat: 'who is elected',
}

const grounds: Record<SettledTie['by'], string> = {
  'earlier-stage': 'by an earlier stage',
  lot: 'by lot',
  order: 'as the first in the file, since every choice elects the same candidates',
}

export function asText({ counts, questions, notes, warnings }: Report): string {
  const several =
    questions > 1 ? [`The file has ${questions} questions, and each is an election of its own.`] : []
  // A warning comes last, where the result is looked for.
  return [[...several, ...notes], ...counts.map(linesOf), warnings.map((text) => `Warning: ${text}`)]
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n')
}

const maxNamed = 20

function remarkOn(what: string, lines: readonly number[], effect: string): string[] {
  const more = lines.length > maxNamed ? ` and ${lines.length - maxNamed} more` : ''
  const where = `${lines.length === 1 ? 'line' : 'lines'} ${lines.slice(0, maxNamed).join(', ')}${more}`
  return lines.length > 0 ? [`${what}: ${lines.length} (${where}). Such a paper ${effect}.`] : []
}

function linesOf({ file, question, method, seats, count, overvotes, voided }: Counted): string[] {
  const name = (one: number): string => `${printable(file.names[one] ?? '')} (${one + 1})`
  const list = (some: readonly number[]): string => some.map(name).join(', ')
  const standing = file.names.map((_, one) => one).filter((one) => !file.withdrawn.includes(one))

  function stageLines(stage: Stage, index: number): string[] {
    const { step, candidate, votes, quota, exhausted, elected } = stage
    const whose = candidate === null ? '' : name(candidate)
    const what = {
      first: 'first preferences',
      surplus: `the surplus of ${whose}`,
      exclusion: `${whose} is excluded`,
      balance: 'the surpluses of the elected',
    }[step]
    const isOut = (one: number): boolean =>
      count.stages.slice(0, index + 1).some((past) => past.step === 'exclusion' && past.candidate === one)
    const rows = standing
      .filter((one) => !isOut(one))
      .map((one) => [votes[one] ?? '', `${name(one)}${elected.includes(one) ? ': elected' : ''}`])
    return [
      '',
      `Stage ${index + 1}: ${what}; quota ${quota}`,
      ...table([...rows, [exhausted, 'with nobody']]),
    ]
  }

  const { pairs, points, order = [], settled, tie, elected } = count
  const pairLines = pairs && [
    '',
    'Votes that prefer the candidate of the row to that of the column, best first:',
    ...table([
      [...order.map((one) => `(${one + 1})`), ''],
      ...order.map((a) => [...order.map((b) => (a === b ? '-' : (pairs[a]?.[b] ?? ''))), name(a)]),
    ]),
  ]
  const { papers, blank } = totalsOf(file)
  const title = [question && `Question ${question}`, file.title && printable(file.title)]
    .filter(Boolean)
    .join(': ')
  const lots = numbers(settled.filter(({ by }) => by === 'lot').map(({ picked }) => picked))
  return [
    ...(title === '' ? [] : [title]),
    `Method: ${method}. Seats: ${seats}. Papers: ${papers}, of which blank: ${blank}.`,
    ...(file.withdrawn.length > 0 ? [`Withdrawn: ${list(file.withdrawn)}`] : []),
    ...remarkOn(
      'Overvotes',
      overvotes,
      'counts up to its first equal ranks, and is blank if it begins with them',
    ),
    ...remarkOn('Void', voided, 'does not give every name a rank of its own'),
    ...count.stages.flatMap(stageLines),
    ...(pairLines ?? []),
    ...(points ? ['', 'Points:', ...table(order.map((one) => [points[one] ?? '', name(one)]))] : []),
    '',
    ...settled.map(
      (one) => `Tie of ${list(one.among)} on ${stakes[one.for]}: ${name(one.picked)}, ${grounds[one.by]}.`,
    ),
    `Elected${tie ? ' so far' : ''}: ${list(elected) || 'nobody'}`,
    ...(!tie && elected.length < seats ? [`Seats that stay empty: ${seats - elected.length}`] : []),
    ...(tie
      ? [
          `The count stops at a tie of ${list(tie.among)}: ${points ? 'a run-off or ' : ''}a lot must decide ${stakes[tie.for]}.`,
          `Draw it, and count again with ${question ? `-question ${question} ` : ''}-lots ${[...lots, 'NUMBER'].join(',')}`,
        ]
      : []),
  ]
}
