import { parseArgs } from 'node:util'
import { UsageError } from '../../config/flag.ts'
import { type BallotFile, BrokenFile, type Elections, shown } from '../../counting/ballot-file.ts'
import { isBlt, readBlt } from '../../counting/blt.ts'
import { sum } from '../../counting/decimal.ts'
import { isPrefLib, readPrefLib } from '../../counting/preflib.ts'
import {
  atOnce,
  hasEqualRanks,
  type RankedTerms,
  ranksEach,
  standingIn,
  upToOvervote,
} from '../../counting/ranked.ts'
import { type RankedMethodName, rankedMethods } from '../../counting/ranked-methods.ts'
import { countedBy } from '../../counting/ranked-names.ts'
import { decisivePairs, endsOtherwise, type Similar } from '../../counting/split-votes.ts'
import type { Reading } from '../../counting/table.ts'
import { WrongLot } from '../../counting/ties.ts'
import { printable } from '../../edge/text/printable.ts'
import { decodeText, encodingAdvice, FileError, isEncoding, mib } from '../../edge/files/text-file.ts'
import type { LocalCommand } from '../../hub/door.ts'
import { isArchive, WorkbookError } from '../../workbook/types.ts'
import { asJson, asText, type Counted } from './count-report.ts'

type Input = Readonly<{
  path: string
  encoding: string | undefined
  method: RankedMethodName
  seats: number | null
  unranked: NonNullable<RankedTerms['unranked']>
  lots: number[]
  /** Groups of similar names that are different people. */
  distinct: number[][]
  /** Which of a file's questions, from 1. Null means all. */
  question: number | null
  reading: Reading
  json: boolean
}>

const maxBytes = 16 * mib
const methodNames = Object.keys(rankedMethods) as RankedMethodName[]
const usage = `count takes FILE -method ${methodNames.join('|')}, and perhaps -seats N, -unranked last|no-opinion, -lots N,N, -distinct N,N, -question N, -best lowest|highest, -weights HEADING, -ignore HEADING, -encoding NAME and -json`
const text = { type: 'string' } as const
const options = {
  method: text,
  seats: text,
  unranked: text,
  lots: text,
  distinct: { ...text, multiple: true },
  question: text,
  best: text,
  weights: text,
  ignore: { ...text, multiple: true },
  encoding: text,
  json: { type: 'boolean' },
} as const

function split(
  args: readonly string[],
): ReturnType<typeof parseArgs<{ options: typeof options; allowPositionals: true }>> {
  try {
    // A flag takes one dash or two, like those of the server.
    return parseArgs({
      args: args.map((arg) => arg.replace(/^-(?=[a-z])/, '--')),
      allowPositionals: true,
      options,
    })
  } catch (error) {
    throw new UsageError(usage, { cause: error })
  }
}

function parse(args: readonly string[]): Input {
  const { values, positionals } = split(args)
  const {
    seats,
    lots,
    distinct = [],
    question,
    best,
    weights,
    ignore,
    encoding,
    unranked = 'last',
    json = false,
  } = values
  const [path, ...others] = positionals
  const method = methodNames.find((name) => name === values.method)
  if (path === undefined || others.length > 0 || !method) throw new UsageError(usage)
  if (seats !== undefined && !/^[1-9]\d{0,5}$/.test(seats))
    throw new UsageError('-seats takes a number from 1')
  if (unranked !== 'last' && unranked !== 'no-opinion')
    throw new UsageError('-unranked takes last or no-opinion')
  if (values.unranked !== undefined && countedBy[method] !== 'pairs')
    throw new UsageError(
      `-unranked does not apply to ${method}: a paper ${rankedMethods[method].ranksAll ? 'ranks all names' : 'ends with its last rank'}`,
    )
  if (lots !== undefined && !/^\d+(?:,\d+)*$/.test(lots))
    throw new UsageError("-lots takes candidates' numbers with commas between them, one for each lot")
  if (distinct.some((numbers) => !/^\d+(?:,\d+)+$/.test(numbers)))
    throw new UsageError("-distinct takes two or more candidates' numbers with commas between them")
  if (question !== undefined && !/^[1-9]\d{0,2}$/.test(question))
    throw new UsageError('-question takes a number from 1')
  if (best !== undefined && best !== 'lowest' && best !== 'highest')
    throw new UsageError('-best takes lowest or highest')
  if (encoding !== undefined && !isEncoding(encoding))
    throw new UsageError('-encoding takes the name of an encoding, such as windows-1252 or windows-1250')
  const reading: Reading = {
    ...(best && { best }),
    ...(weights !== undefined && { weights }),
    ...(ignore && { ignore }),
  }
  const listed = (numbers?: string): number[] => numbers?.split(',').map((one) => Number(one) - 1) ?? []
  return {
    path,
    encoding,
    method,
    seats: seats === undefined ? null : Number(seats),
    unranked,
    lots: listed(lots),
    distinct: distinct.map(listed),
    question: question === undefined ? null : Number(question),
    reading,
    json,
  }
}

async function readElections(bytes: Uint8Array, { path, encoding, reading }: Input): Promise<Elections> {
  if (isArchive(bytes) && bytes.length <= maxBytes)
    return (await import('./count-workbook.ts')).readWorkbookOfPapers(bytes, reading)
  const content = decodeText(bytes, { maxBytes, encoding })
  const read = isPrefLib(content) ? readPrefLib : isBlt(content) || /\.blt$/i.test(path) ? readBlt : null
  if (!read) {
    const [{ rowsOf }, { readTable }] = await Promise.all([
      import('../../counting/table-csv.ts'),
      import('../../counting/table.ts'),
    ])
    return readTable(rowsOf(content), reading)
  }
  if (Object.keys(reading).length > 0)
    throw new UsageError(
      '-best, -weights and -ignore are for tables, and this file lists its papers in order',
    )
  return { elections: [read(content)], notes: [], warnings: [] }
}

/** The elections that are to be counted: all, or the one that was asked for. */
function chosenOf(
  elections: readonly BallotFile[],
  { question, lots, distinct }: Input,
): readonly BallotFile[] {
  if (question === null) {
    if (elections.length > 1 && lots.length + distinct.length > 0)
      throw new UsageError(
        `${lots.length > 0 ? '-lots' : '-distinct'} needs -question, since the file has several`,
      )
    return elections
  }
  const chosen = elections[question - 1]
  if (!chosen) throw new UsageError(`-question takes a number from 1 to ${elections.length} here`)
  return [chosen]
}

const doubtOf = ({ names }: BallotFile, pair: Similar): string =>
  `${pair.map((one) => shown(names[one] ?? '')).join(' and ')} may be one person`

/** The papers that are not blank, and lack a rank. If most are so, the names or the method must be wrong. */
function voidIn({ papers, names }: BallotFile, standing: readonly number[]): BallotFile['papers'] {
  const marked = papers.filter(({ paper }) => standing.some((one) => paper[one]))
  const lacking = marked.filter(({ paper }) => !ranksEach(paper, standing))
  const votes = (some: typeof papers): bigint => sum(some.map(({ weight }) => weight))
  const [first] = lacking
  if (!first || votes(lacking) * 2n <= votes(marked)) return lacking
  const name = names[standing.find((one) => !first.paper[one]) ?? -1]
  throw new BrokenFile(
    first.line,
    `most papers would be void, since this method needs a rank of its own for every name. This one has ${name ? `none for ${shown(name)}` : 'equal ranks'}`,
  )
}

function countFile(read: BallotFile, { method, unranked, lots, ...input }: Input): Omit<Counted, 'question'> {
  const { names, withdrawn, places } = read
  const seats = input.seats ?? read.seats ?? 1
  const { equalRanks, ranksAll } = rankedMethods[method]
  const overvotes: number[] = []
  const papers = read.papers.map((one) => {
    if (equalRanks || ranksAll || !hasEqualRanks(one.paper)) return one
    // A name that is level only with one who has withdrawn is a clear choice.
    const paper = one.paper.map((rank, name) => (withdrawn.includes(name) ? 0 : rank))
    if (hasEqualRanks(paper)) overvotes.push(one.line)
    return { ...one, paper: upToOvervote(paper) }
  })
  if (overvotes.length * 4 > papers.length && read.papers.every(({ paper }) => Math.max(...paper) < 2))
    throw new UsageError('these papers have ticks, and no ranks. -method schulze elects by the most ticks')
  const terms = { candidates: names.length, seats, withdrawn, places, unranked, lots }
  const similar = (read.similar ?? []).filter(
    ([a, b]) => !input.distinct.some((group) => group.includes(a) && group.includes(b)),
  )
  const decisive = decisivePairs(similar, rankedMethods[method], terms, papers)
  if (decisive)
    throw new UsageError(
      `${decisive.map((pair) => doubtOf(read, pair)).join('; ')}, and the result depends on that. If so, spell them alike. If not, give ${decisive.map(([a, b]) => `-distinct ${a + 1},${b + 1}`).join(' ')}`,
    )
  const voided = ranksAll ? voidIn(read, standingIn(terms)).map(({ line }) => line) : []
  const count = atOnce(rankedMethods[method].count(terms, papers))
  for (const { doubt, lines, ...rival } of read.rivals ?? []) {
    const kept = papers.filter(({ line }) => !lines?.has(line))
    if (endsOtherwise(count, () => atOnce(rankedMethods[method].count({ ...terms, ...rival }, kept))))
      throw new UsageError(`${doubt} The result depends on it.`)
  }
  return { file: { ...read, papers, similar }, method, seats, count, overvotes, voided }
}

/** `plenum count`: counts ranked papers from a file. */
export const countCommand: LocalCommand<Input> = {
  name: 'count',
  args: 'FILE',
  help: 'count ranked ballots in BLT, PrefLib, CSV or xlsx (-method)',
  manual: `Counts the ranked ballots in a BLT or PrefLib file, or in a CSV or xlsx file with a row for each paper, such as a form exports. It says how it has read a table: -best highest makes the highest number the best, -weights HEADING names a column of weights, and -ignore HEADING leaves a column out. Each question of a table is counted by itself, or only that of -question N. If FILE is -, it reads standard input. A file that is not UTF-8 and has no byte order mark needs -encoding NAME, such as windows-1252. -method is required, and is one of ${methodNames.join(', ')}. -seats N overrides the file's number of seats; for a table the default is one. For schulze, -unranked last (the default) or no-opinion says how to read a candidate without a rank. For borda, a paper that does not rank every name is void. Similar names stop the count if the result depends on whether they are one person; -distinct N,N says that they are not. With -json the output is one JSON object. A tie that needs a lot stops the count: draw it, and give the numbers of those drawn as -lots N,N. It exits with 0 if the count is complete, 1 if it has stopped at a tie, and 2 if the file cannot be counted. It needs neither settings nor a database.`,
  parse,
  async run(input, { read }) {
    try {
      const { elections, ...remarks } = await readElections(read(input.path, maxBytes), input)
      const counts = chosenOf(elections, input).map((file) => ({
        ...countFile(file, input),
        question: elections.length > 1 ? elections.indexOf(file) + 1 : null,
      }))
      const doubts = counts.flatMap(({ file }) => file.similar?.map((pair) => doubtOf(file, pair)) ?? [])
      const rivals = counts.flatMap(({ file }) => file.rivals?.map(({ doubt }) => doubt) ?? [])
      const warnings = [...new Set(doubts)]
        .map((doubt) => `${doubt}. If so, spell them alike, and count again.`)
        .concat([...new Set(rivals)], remarks.warnings)
      const report = { ...remarks, warnings, questions: elections.length, counts }
      return {
        text: input.json ? asJson(report) : asText(report),
        status: counts.some(({ count }) => count.tie) ? 1 : 0,
      }
    } catch (error) {
      if (error instanceof FileError && error.fault === 'encoding')
        return { text: `${printable(input.path)} ${error.message}, or ${encodingAdvice}`, status: 2 }
      if (error instanceof FileError || error instanceof WorkbookError)
        return { text: `${printable(input.path)} ${error.message}`, status: 2 }
      if (error instanceof WrongLot) return { text: `-lots: ${error.message}`, status: 2 }
      if (!(error instanceof BrokenFile || error instanceof UsageError)) throw error
      return { text: `${printable(input.path)}: ${error.message}`, status: 2 }
    }
  },
}
