// Tells the columns of a table apart by what stands in them, and groups them into questions.
import { BrokenFile, shown } from './ballot-file.ts'
import {
  countsFromOne,
  isNoteHeading,
  isNumber,
  isSurelyRank,
  isTime,
  isUnranked,
  mostly,
  namesIn,
  rankIn,
  wordsInAll,
} from './table-cells.ts'

/** `values` are its different cells that say something. A form writes headings as "question [label]". */
export type Column = Readonly<{
  heading: string
  question: string | null
  label: string
  cells: readonly string[]
  values: readonly string[]
}>

/**
 * `ranks`: a column for each name, with ranks in it. `choices`: a column for each rank, with names in it. `list`: one
 * column with whole rankings.
 */
export type Question = Readonly<{
  title: string | null
  layout: 'ranks' | 'choices' | 'list'
  columns: readonly Column[]
}>

export function columnOf(heading: string, cells: readonly string[]): Column {
  const open = heading.endsWith(']') ? heading.lastIndexOf('[') : -1
  const values = Array.from(new Set(cells)).filter((cell) => !isUnranked(cell))
  // BetterVoting writes "question!!label".
  const [, question, label] = /^(.+?)!!([^!].*)$/.exec(heading) ?? []
  if (question && label) return { heading, question, label, cells, values }
  return open < 0
    ? { heading, question: null, label: heading, cells, values }
    : {
        heading,
        question: heading.slice(0, open).trim(),
        label: heading.slice(open + 1, -1).trim(),
        cells,
        values,
      }
}

/** Splits columns wherever two neighbours do not belong together. */
function runsOf(columns: readonly Column[], goesOn: (run: Column[], next: Column) => boolean): Column[][] {
  const runs: Column[][] = []
  for (const column of columns) {
    const run = runs.at(-1)
    if (run && goesOn(run, column)) run.push(column)
    else runs.push([column])
  }
  return runs
}

const hasTimes = ({ values }: Column): boolean => mostly(values, isTime)

/** Whether a column holds ranks. A single sure one is enough: slips must be named, and not cost a name its column. */
const hasRanks = ({ values }: Column): boolean =>
  values.some((value) => isNumber(value) || isSurelyRank(value)) ||
  mostly(values, (value) => rankIn(value) !== null)

function hasLists({ values }: Column): boolean {
  const names = values.flatMap(namesIn)
  const isRepeated = values.length === 1 ? values[0]?.endsWith(';') : new Set(names).size < names.length
  return isRepeated === true && values.some((value) => namesIn(value).length > 1)
}

/** A column's cells without those of empty rows. */
const cellsOfPapers = ({ cells }: Column, columns: readonly Column[]): string[] =>
  cells.filter((_, row) => columns.some((one) => one.cells[row] !== ''))

/** The numbers of a form's answers, or of voters: they rise from row to row, and soon beyond any rank. */
function isSerial(column: Column, columns: readonly Column[]): boolean {
  const cells = cellsOfPapers(column, columns)
  const rises = cells.every(
    (cell, row) => isNumber(cell) && (row === 0 || Number(cell) > Number(cells[row - 1])),
  )
  return (
    rises &&
    (columns.slice(1, 2).some(hasTimes) || (cells.length > 2 && Number(cells.at(-1)) > columns.length))
  )
}

/** Names that look like ranks, as "Member 12" does, differ from row to row, and have no like in another column. */
const isPersonal = (column: Column, columns: readonly Column[]): boolean =>
  !column.values.some((value) => isNumber(value) || isSurelyRank(value)) &&
  !columns.some((other) => other !== column && other.values.some((value) => value === column.values[0])) &&
  column.values.length === cellsOfPapers(column, columns).length

export const overlap = (run: readonly Column[], { values }: Column): boolean => {
  const known = new Set(run.flatMap((one) => one.values))
  return values.some((value) => known.has(value))
}

const wordsOf = ({ label }: Column): string[] => label.toLowerCase().match(/\p{L}+|\d+\p{L}*/gu) ?? []

/** Sorts columns by the ranks in the words that tell their headings apart, if each has one. */
function byRank(run: readonly Column[]): Column[] {
  const words = run.map(wordsOf)
  const shared = new Set(words[0]?.filter((word) => words.every((others) => others.includes(word))))
  const ranked = run.map((one) => ({
    one,
    rank: rankIn(one.label) ?? 0,
    own: rankIn(
      wordsOf(one)
        .filter((word) => !shared.has(word))
        .join(' '),
    ),
  }))
  if (ranked.every(({ own, rank }) => own ?? rank))
    ranked.sort((a, b) => (a.own ?? a.rank) - (b.own ?? b.rank))
  return ranked.map(({ one }) => one)
}

/** Brings the columns whose headings differ only in their rank together, the best first. */
function gathered(columns: readonly Column[]): Column[] {
  const groups: { stem: string | null; run: Column[] }[] = []
  for (const column of columns) {
    const rank = rankIn(column.label)
    const stem =
      rank === null
        ? null
        : [column.question, ...wordsOf(column).filter((word) => rankIn(word) === null)].join()
    const run = groups.findLast((group) => stem !== null && group.stem === stem)?.run
    if (run?.every(({ label }) => rankIn(label) !== rank)) run.push(column)
    else groups.push({ stem, run: [column] })
  }
  return groups.flatMap(({ run }) => byRank(run))
}

/** The runs of columns that hold names, under headings such as "First choice" or "Rang 2". */
function choicesIn(columns: readonly Column[]): Column[][] {
  const hasNames = ({ values }: Column): boolean =>
    !values.some((value) => isNumber(value) || isSurelyRank(value) || isTime(value))
  const numberedIn = (order: readonly Column[]): Column[][] =>
    runsOf(order, (run, next) => rankIn(next.label) === run.length + 1 && rankIn(run[0]?.label ?? '') === 1)
  // Headings that are worded unevenly may be in order as they stand.
  const [standing, sorted] = [numberedIn(columns), numberedIn(gathered(columns))]
  const numbered = sorted.length < standing.length ? sorted : standing
  // In a language whose ordinals are not known, the headings share a word, and the columns share their names.
  const worded = runsOf(columns, (run, next) => {
    const isAlike =
      next.question === run[0]?.question && wordsInAll([...run, next].map(({ label }) => label)).length > 0
    return isAlike && (overlap(run, next) || (run.length > 1 && next.values.length === 0))
  })
  const [sure, likely] = [numbered, worded.map(byRank)].map((runs) =>
    runs.filter((run) => run.length > 1 && run.every(hasNames) && (run[0]?.values.length ?? 0) > 0),
  )
  const taken = new Set(sure?.flat())
  return [...(sure ?? []), ...(likely ?? []).filter((run) => !run.some((one) => taken.has(one)))]
}

/** Whether every paper counts 1, 2, 3 in these columns, with no rank twice and none left out. */
function isNumberedAlone(columns: readonly Column[]): boolean {
  const rows = columns[0]?.cells ?? []
  return (
    columns.some(({ values }) => values.length > 0) &&
    rows.every((_, row) => countsFromOne(columns.map(({ cells }) => rankIn(cells[row] ?? '') ?? 0)))
  )
}

/**
 * Headings need not name the question. Then a second one shows in the papers: each counts from 1 again at the same column.
 * With fewer papers than `least` that may be chance.
 */
function byNumbering(columns: readonly Column[], least: number): (readonly Column[])[] {
  const rows = columns[0]?.cells ?? []
  const hasTwoFirsts = (row: number): boolean =>
    columns.filter(({ cells }) => rankIn(cells[row] ?? '') === 1).length > 1
  const restarting = rows.filter((_, row) => hasTwoFirsts(row)).length
  const headed = runsOf(columns, (run, next) => sharedStart([...run.slice(0, 1), next]) !== null)
  if (restarting > 0 && headed.every((run) => run.length > 1 && isNumberedAlone(run))) return headed
  if (restarting < least || restarting * 2 <= rows.length) return [columns]
  const cut = columns.findLastIndex(
    (_, end) => end > 1 && end < columns.length - 1 && isNumberedAlone(columns.slice(0, end)),
  )
  if (cut < 0) return [columns]
  const rest = byNumbering(columns.slice(cut), 1)
  return rest.every(isNumberedAlone) ? [columns.slice(0, cut), ...rest] : [columns]
}

/** The start that these headings share before a colon or a dash, as in "Chair: Ada"; null if there is none. */
function sharedStart(columns: readonly Column[]): string | null {
  const [first, ...others] = columns.map(({ heading }) => /^(.+?)(?::| [-–]) /.exec(heading)?.[1] ?? null)
  return others.every((one) => one === first) ? (first ?? null) : null
}

/** Columns that share wordings which are no ranks are a question too, which must not be left out in silence. */
function refuseUnread(columns: readonly Column[], line: number): void {
  const texts = columns.filter((one) => one.values.length > 1)
  const isAlike = (run: Column[], next: Column): boolean =>
    next.question === run[0]?.question && overlap(run, next)
  const [first] = runsOf(texts, isAlike).find((run) => run.length > 1) ?? []
  if (first)
    throw new BrokenFile(
      line,
      `${shown(first.values[0] ?? '')} under ${shown(first.heading)} is not a rank. Replace such words by 1, 2, 3; if they are names, head their columns 1, 2, 3; or leave the columns out with -ignore`,
    )
}

/** The questions of a table, in the order of their columns. `line` is that of the headings. */
export function questionsIn(all: readonly Column[], line: number): Question[] {
  const [first] = all
  const columns = all.filter(
    (one) => !hasTimes(one) && !isNoteHeading(one.heading) && !(one === first && isSerial(one, all)),
  )
  const lists = columns.filter(hasLists)
  const choices = choicesIn(columns.filter((one) => !lists.includes(one)))
  const others = columns.filter((one) => !lists.includes(one) && !choices.some((run) => run.includes(one)))
  const grids = runsOf(
    others,
    (run, next) => next.question !== null && next.question === run[0]?.question,
  ).filter((run) => (run.length > 1 || run[0]?.heading.includes(`!!${run[0].label}`)) && run.some(hasRanks))
  const loose = others.filter((one) => !grids.some((run) => run.includes(one)))
  const lost = loose.find((one) => isSurelyRank(one.label) && choices.some((run) => overlap(run, one)))
  if (lost)
    throw new BrokenFile(
      line,
      `${shown(lost.heading)} does not follow the other ranks. Head the columns 1, 2, 3, or leave it out with -ignore`,
    )
  const isForm = all.some(hasTimes)
  const hasWords = loose.some(({ values }) => values.some((value) => !isNumber(value) && isSurelyRank(value)))
  const isCandidate = (one: Column): boolean => {
    // Outside a form a column without ranks is a name that nobody has ranked.
    if (one.values.length === 0) return !isForm
    // In a form, a comment may be a number too.
    if (isForm && one.values.filter((value) => rankIn(value) === null).length > 2)
      return mostly(one.cells, (cell) => /^\d$/.test(cell))
    return hasRanks(one) && !isPersonal(one, loose) && !(isForm && hasWords && one.values.every(isNumber))
  }
  const isAlone = lists.length + choices.length + grids.length === 0
  const bare = loose.filter((one) => isCandidate(one) || (isAlone && !isForm && one.cells.length < 2))
  const isQuestion = bare.length > 1 && (isAlone || bare.some(hasRanks))
  refuseUnread(
    loose.filter((one) => !bare.includes(one)),
    line,
  )
  const named = (layout: Question['layout'], run: readonly Column[]): Question => ({
    title: run[0]?.question || null,
    layout,
    columns: run,
  })
  const parts = isQuestion ? byNumbering(bare, isForm ? 2 : 4) : []
  const questions = [
    ...lists.map((one): Question => ({ title: one.heading, layout: 'list', columns: [one] })),
    ...choices.map((run) => ({ ...named('choices', run), title: run[0]?.question ?? sharedStart(run) })),
    ...grids.map((run) => named('ranks', run)),
    ...parts.map((run): Question => {
      const title = parts.length > 1 ? sharedStart(run) : null
      const cut = (one: Column): Column => ({
        ...one,
        label: one.heading.slice(title?.length).replace(/^(?::| [-–]) /, ''),
      })
      return { title, layout: 'ranks', columns: run.map(cut) }
    }),
  ]
  const placeOf = ({ columns: [one] }: Question): number => all.findIndex(({ cells }) => cells === one?.cells)
  return questions.sort((one, other) => placeOf(one) - placeOf(other))
}
