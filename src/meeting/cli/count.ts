import { parseArgs } from 'node:util'
import { UsageError } from '../../config/flag.ts'
import { type BallotFile, BrokenFile, type Elections } from '../../counting/ballot-file.ts'
import { isBlt, readBlt } from '../../counting/blt.ts'
import { isPrefLib, readPrefLib } from '../../counting/preflib.ts'
import { atOnce, hasEqualRanks, type RankedTerms, upToOvervote } from '../../counting/ranked.ts'
import { type RankedMethodName, rankedMethods } from '../../counting/ranked-methods.ts'
import { countedBy } from '../../counting/ranked-names.ts'
import type { Reading } from '../../counting/table.ts'
import { WrongLot } from '../../counting/ties.ts'
import { printable } from '../../edge/text/printable.ts'
import { decodeText, FileError, mib } from '../../edge/files/text-file.ts'
import type { LocalCommand } from '../../hub/door.ts'
import { isArchive, WorkbookError } from '../../workbook/types.ts'
import { asJson, asText, type Counted } from './count-report.ts'

type Input = Readonly<{
  path: string
  method: RankedMethodName
  seats: number | null
  unranked: NonNullable<RankedTerms['unranked']>
  lots: number[]
  /** Which of a file's questions, from 1. Null means all. */
  question: number | null
  reading: Reading
  json: boolean
}>

const maxBytes = 16 * mib
const methodNames = Object.keys(rankedMethods) as RankedMethodName[]
const usage = `count takes FILE -method ${methodNames.join('|')}, and perhaps -seats N, -unranked last|no-opinion, -lots N,N, -question N, -best lowest|highest, -weights HEADING, -ignore HEADING and -json`
const text = { type: 'string' } as const
const options = {
  method: text,
  seats: text,
  unranked: text,
  lots: text,
  question: text,
  best: text,
  weights: text,
  ignore: { ...text, multiple: true },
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
  const { seats, lots, question, best, weights, ignore, unranked = 'last', json = false } = values
  const [path, ...others] = positionals
  const method = methodNames.find((name) => name === values.method)
  if (path === undefined || others.length > 0 || !method) throw new UsageError(usage)
  if (seats !== undefined && !/^[1-9]\d{0,5}$/.test(seats))
    throw new UsageError('-seats takes a number from 1')
  if (unranked !== 'last' && unranked !== 'no-opinion')
    throw new UsageError('-unranked takes last or no-opinion')
  if (values.unranked !== undefined && countedBy[method] !== 'pairs')
    throw new UsageError(`-unranked does not apply to ${method}: a paper ends with its last rank`)
  if (lots !== undefined && !/^\d+(?:,\d+)*$/.test(lots))
    throw new UsageError("-lots takes candidates' numbers with commas between them, one for each lot")
  if (question !== undefined && !/^[1-9]\d{0,2}$/.test(question))
    throw new UsageError('-question takes a number from 1')
  if (best !== undefined && best !== 'lowest' && best !== 'highest')
    throw new UsageError('-best takes lowest or highest')
  const reading: Reading = {
    ...(best && { best }),
    ...(weights !== undefined && { weights }),
    ...(ignore && { ignore }),
  }
  const drawn = lots?.split(',').map((number) => Number(number) - 1) ?? []
  return {
    path,
    method,
    seats: seats === undefined ? null : Number(seats),
    unranked,
    lots: drawn,
    question: question === undefined ? null : Number(question),
    reading,
    json,
  }
}

async function readElections(bytes: Uint8Array, { path, reading }: Input): Promise<Elections> {
  if (isArchive(bytes) && bytes.length <= maxBytes)
    return (await import('./count-workbook.ts')).readWorkbookOfPapers(bytes, reading)
  const content = decodeText(bytes, { maxBytes }).text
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
function chosenOf(elections: readonly BallotFile[], { question, lots }: Input): readonly BallotFile[] {
  if (question === null) {
    if (elections.length > 1 && lots.length > 0)
      throw new UsageError('-lots needs -question, since the file has several')
    return elections
  }
  const chosen = elections[question - 1]
  if (!chosen) throw new UsageError(`-question takes a number from 1 to ${elections.length} here`)
  return [chosen]
}

function countFile(read: BallotFile, { method, unranked, lots, ...input }: Input): Omit<Counted, 'question'> {
  const { names, withdrawn, places } = read
  const seats = input.seats ?? read.seats ?? 1
  const overvotes: number[] = []
  const papers = read.papers.map((one) => {
    if (rankedMethods[method].equalRanks || !hasEqualRanks(one.paper)) return one
    // A name that is level only with one who has withdrawn is a clear choice.
    const paper = one.paper.map((rank, name) => (withdrawn.includes(name) ? 0 : rank))
    if (hasEqualRanks(paper)) overvotes.push(one.line)
    return { ...one, paper: upToOvervote(paper) }
  })
  const terms = { candidates: names.length, seats, withdrawn, places, unranked, lots }
  const count = atOnce(rankedMethods[method].count(terms, papers))
  return { file: { ...read, papers }, method, seats, count, overvotes }
}

/** `plenum count`: counts ranked papers from a file. */
export const countCommand: LocalCommand<Input> = {
  name: 'count',
  args: 'FILE',
  help: 'count ranked ballots in BLT, PrefLib, CSV or xlsx (-method)',
  manual: `Counts the ranked ballots in a BLT or PrefLib file, or in a CSV or xlsx file with a row for each paper, such as a form exports. It says how it has read a table: -best highest makes the highest number the best, -weights HEADING names a column of weights, and -ignore HEADING leaves a column out. Each question of a table is counted by itself, or only that of -question N. If FILE is -, it reads standard input. -method is required, and is one of ${methodNames.join(', ')}. -seats N overrides the file's number of seats; for a table the default is one. For schulze, -unranked last (the default) or no-opinion says how to read a candidate without a rank. With -json the output is one JSON object. A tie that needs a lot stops the count: draw it, and give the numbers of those drawn as -lots N,N. It exits with 0 if the count is complete, 1 if it has stopped at a tie, and 2 if the file cannot be counted. It needs neither settings nor a database.`,
  parse,
  async run(input, { read }) {
    try {
      const { elections, ...remarks } = await readElections(read(input.path, maxBytes), input)
      const counts = chosenOf(elections, input).map((file) => ({
        ...countFile(file, input),
        question: elections.length > 1 ? elections.indexOf(file) + 1 : null,
      }))
      const report = { ...remarks, questions: elections.length, counts }
      return {
        text: input.json ? asJson(report) : asText(report),
        status: counts.some(({ count }) => count.tie) ? 1 : 0,
      }
    } catch (error) {
      if (error instanceof FileError || error instanceof WorkbookError)
        return { text: `${printable(input.path)} ${error.message}`, status: 2 }
      if (error instanceof WrongLot) return { text: `-lots: ${error.message}`, status: 2 }
      if (!(error instanceof BrokenFile || error instanceof UsageError)) throw error
      return { text: `${printable(input.path)}: ${error.message}`, status: 2 }
    }
  },
}
